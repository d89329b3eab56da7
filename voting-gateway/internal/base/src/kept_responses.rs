//! Keeps responses for repetitions. They may hold links, tokens and members' names.
//!
//! So they are ephemeral, which keeps them out of backups, and encrypted. The cipher's key derives from the gateways' secret, the
//! idempotency key and the credential, none of which is stored with them, and from a salt that every erasure deletes.

use std::time::Duration;

use bytes::Bytes;
use voting_core::ids::Digest;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};

use crate::problem::Problem;
use crate::secrets::{decrypt, encrypt, random_bytes};
use crate::store::was_written;

/// Longer than a client goes on retrying, and short enough to bound what the responses take in memory.
pub const RESPONSE_TTL: Duration = Duration::from_secs(15 * 60);
/// Enough for an election with the 1,000 addresses that it lists.
pub const MAX_RESPONSE_BYTES: usize = 256 * 1024;

/// A successful response. Its body is JSON, or empty.
pub struct Answer {
    pub status: u16,
    pub body: Bytes,
}

/// The place of one response, and the key that it is encrypted with.
pub struct Locker {
    place: StoreKey,
    secret: [u8; 32],
}

impl Locker {
    /// Call it before the handler runs, so that an erasure also takes the response of a request that it overtakes.
    pub async fn new(store: &dyn Store, tag: &str, owner: Digest) -> Result<Self, Problem> {
        let salt = salt(store).await?;
        let Digest(secret) = Digest::of_parts("voting/kept-response/v1", &[&owner.0, &salt]);
        Ok(Self { place: StoreKey::new(tag, KeyClass::Ephemeral, "response")?, secret })
    }

    /// Keeps a response, unless it is too large.
    pub async fn put(&self, store: &dyn Store, Answer { status, body }: &Answer) -> Result<(), StoreError> {
        if body.len() > MAX_RESPONSE_BYTES {
            return Ok(());
        }
        let plaintext = [&status.to_be_bytes()[..], &body[..]].concat();
        let sealed = encrypt(&self.secret, "response", &plaintext).map_err(StoreError::Unavailable)?;
        store.put(self.place.clone(), sealed.into_bytes(), Condition::Any, Some(RESPONSE_TTL)).await
    }

    /// Returns the response, if it is still there and was kept for this owner.
    pub async fn get(&self, store: &dyn Store) -> Result<Option<Answer>, StoreError> {
        Ok(store.get(&self.place).await?.and_then(|found| {
            let plaintext = decrypt(&self.secret, "response", std::str::from_utf8(&found.value).ok()?)?;
            let (status, body) = plaintext.split_first_chunk::<2>()?;
            Some(Answer { status: u16::from_be_bytes(*status), body: Bytes::copy_from_slice(body) })
        }))
    }
}

/// Makes every response that has been kept so far unreadable. Their requests are still not carried out again.
pub async fn forget_responses(store: &dyn Store) -> Result<(), StoreError> {
    store.delete(salt_key()?, Condition::Any).await
}

pub async fn salt(store: &dyn Store) -> Result<Vec<u8>, Problem> {
    loop {
        if let Some(found) = store.get(&salt_key()?).await? {
            return Ok(found.value);
        }
        let new = random_bytes::<32>().map_err(Problem::internal)?.to_vec();
        if was_written(store.put(salt_key()?, new.clone(), Condition::Absent, None).await)? {
            return Ok(new);
        }
    }
}

fn salt_key() -> Result<StoreKey, StoreError> {
    StoreKey::new("requests", KeyClass::Ephemeral, "salt")
}
