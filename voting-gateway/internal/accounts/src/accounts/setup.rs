//! Links for setting a password, after an invitation or a reset request.
//!
//! The token follows the `#` of the link. It works once, for a day, and until a newer one is issued:
//!
//! ```text
//!   8 bytes   the account's id
//!  16 bytes   random; the account stores only a hash
//! ```

use std::time::Duration;

use data_encoding::{BASE64URL_NOPAD, HEXLOWER};
use serde::{Deserialize, Serialize};
use voting_core::seams::StoreError;
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::{constant_time_eq, random_bytes, sha256_hex};

use super::service::People;
use super::{Account, AccountError, PasswordRule, check_password};

/// Lifetime of a link.
const LINK_TTL: Duration = Duration::from_secs(24 * 3600);
/// Bytes of the id.
const ID_BYTES: usize = 8;
/// Bytes that cannot be guessed.
const SECRET_BYTES: usize = 16;

/// The stored part of an account's link.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SetupToken {
    hash: String,
    ends_at: Timestamp,
}

impl Account {
    /// Whether `token` is the account's newest token and has not expired.
    fn accepts(&self, token: &str, now: Timestamp) -> bool {
        let is_newest = |setup: &&SetupToken| constant_time_eq(setup.hash.as_bytes(), sha256_hex(token).as_bytes());
        self.setup.as_ref().filter(is_newest).is_some_and(|setup| now < setup.ends_at)
    }
}

impl People {
    /// Issues a token and invalidates the previous one. Returns `None` if the account does not exist.
    pub async fn issue_setup_token(&self, email: &str, now: Timestamp) -> Result<Option<String>, AccountError> {
        let secret = random_bytes::<SECRET_BYTES>()?;
        let Some(account) = self.find(email).await? else { return Ok(None) };
        let id = HEXLOWER.decode(account.id.as_bytes()).unwrap_or_default();
        let token = BASE64URL_NOPAD.encode(&[id.as_slice(), &secret].concat());
        let setup = SetupToken { hash: sha256_hex(&token), ends_at: now.saturating_add(LINK_TTL) };
        let updated = self.change(email, |account| {
            account.setup = Some(setup.clone());
            true
        });
        Ok(updated.await?.map(|_| token))
    }

    /// Returns the account that a valid token belongs to.
    async fn holder_of(&self, token: &str, now: Timestamp) -> Result<Option<Account>, StoreError> {
        let Ok(bytes) = BASE64URL_NOPAD.decode(token.as_bytes()) else { return Ok(None) };
        let Some(id) = bytes.get(..ID_BYTES).filter(|_| bytes.len() == ID_BYTES + SECRET_BYTES) else { return Ok(None) };
        let account = self.with_id(&HEXLOWER.encode(id)).await?;
        Ok(account.filter(|account| account.accepts(token, now)))
    }

    /// Sets a password and consumes the token. Returns `None` if the token is invalid.
    pub async fn set_password(&self, token: &str, password: &str, now: Timestamp) -> Result<Option<Account>, AccountError> {
        check_password(password, PasswordRule::Strong)?;
        let Some(account) = self.holder_of(token, now).await? else { return Ok(None) };
        self.replace_password(&account.email, password, |account| account.accepts(token, now)).await
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeSet;
    use std::sync::Arc;

    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;

    use super::*;

    const EMAIL: &str = "ada@example.com";
    const PASSWORD: &str = "correct horse battery";

    fn at(hours: u64) -> Timestamp {
        Timestamp::from_millis(1_700_000_000_000).unwrap().saturating_add(Duration::from_secs(hours * 3600))
    }

    #[tokio::test]
    async fn a_link_is_good_once_for_a_day_and_until_there_is_a_newer_one() {
        let accounts = People::new(Arc::new(MemoryStore::new(Arc::new(ManualClock::default()))));
        assert_eq!(accounts.issue_setup_token(EMAIL, at(0)).await.unwrap(), None, "nobody has that address");
        accounts.invite(EMAIL, "Ada", BTreeSet::new()).await.unwrap().unwrap();
        for password in ["", PASSWORD] {
            assert!(
                accounts.authenticate(accounts.hash_permit().await, EMAIL, password).await.unwrap().is_none(),
                "there is no password yet"
            );
        }
        let draw = async |hours| accounts.issue_setup_token(EMAIL, at(hours)).await.unwrap().unwrap();
        let set = async |token: &str, hours| accounts.set_password(token, PASSWORD, at(hours)).await.unwrap().is_some();
        let (older, newer) = (draw(0).await, draw(1).await);
        assert_eq!(newer.len(), 32);
        assert!(!set(&older, 1).await && !set(&newer, 25).await);
        let changed = format!("{}{}", &newer[..31], if newer.ends_with('A') { 'B' } else { 'A' });
        for wrong in ["", "%", &newer[..31], &changed, &format!("{newer}AAAA")] {
            assert!(!set(wrong, 1).await, "{wrong}");
        }
        assert!(matches!(accounts.set_password(&newer, "too short", at(1)).await, Err(AccountError::Password)));
        assert!(set(&newer, 24).await, "a mistake uses nothing up");
        assert!(!set(&newer, 24).await, "once");
        assert!(accounts.authenticate(accounts.hash_permit().await, EMAIL, PASSWORD).await.unwrap().is_some());
    }

    #[tokio::test]
    async fn of_two_who_use_a_link_at_once_one_sets_the_password() {
        let accounts = People::new(Arc::new(MemoryStore::new(Arc::new(ManualClock::default()))));
        accounts.invite(EMAIL, "Ada", BTreeSet::new()).await.unwrap().unwrap();
        let token = accounts.issue_setup_token(EMAIL, at(0)).await.unwrap().unwrap();
        let set = |password: &'static str| accounts.set_password(&token, password, at(0));
        let (one, other) = tokio::join!(set("the password of one"), set("the password of another"));
        assert_eq!([one.unwrap(), other.unwrap()].iter().flatten().count(), 1);
    }
}
