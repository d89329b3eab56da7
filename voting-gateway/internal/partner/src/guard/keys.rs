//! The partner's keys. That of an election is random, so deleting its record destroys it, and none is used before the continuous copy has it.

use tracing::info;
use voting_core::crypto::SigningKey;
use voting_core::ids::ElectionId;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{decrypt_key, encrypt_key, random_key};

use super::Guard;
use super::record::{Guarded, HomeRecord};
use crate::wire::{KeyAnswer, MAX_VOTERS};

/// The unfinished elections and meetings of one home. Each holds a connection, and its state in memory.
pub(super) const MAX_RUNNING: usize = 30;
/// The stored histories of one home, beyond which it gets no further key.
const MAX_STORED_BYTES: u64 = 2 << 30;
/// The same, beyond which none of them grows. The difference lets the running elections finish.
const MAX_BYTES_OF_HOME: u64 = 6 << 30;
/// That is checked whenever a history has grown by this much.
const BYTES_PER_CHECK: u64 = 8 << 20;
/// Ended elections cost little, but a home must not add them without end.
const MAX_ELECTIONS: usize = 2_000;
const NO_COPY: &str = "its continuous copy is not working, and it guards nothing without one";
/// A copy of a run-off, a replacement or a by-election would not be linked to the earlier election, and only home knows which it is.
const KEY_GONE: &str = "it no longer has a key for this election, perhaps because it was held before a restore; \
                        to hold it anyway, delete the draft, and set it up again in the same way";

impl Guard {
    /// Encrypts a key for the record of a pairing or an election, which `owner` names.
    pub(super) fn seal_key(&self, owner: &str, key: &SigningKey) -> Result<String, Problem> {
        encrypt_key(&self.secret, &purpose(owner), key).map_err(Problem::internal)
    }

    pub(super) fn open_key(&self, owner: &str, sealed: &str) -> Option<SigningKey> {
        decrypt_key(&self.secret, &purpose(owner), sealed)
    }

    pub(super) fn key_of(&self, record: &Guarded) -> Option<SigningKey> {
        self.open_key(&record.id.to_string(), record.sealed_key.as_ref()?)
    }

    /// Answers home's request for a key. Asking again gives the same one.
    pub(super) async fn answer_for_key(&self, home: &HomeRecord, id: ElectionId, voters: u64) -> Result<KeyAnswer, Problem> {
        let refused = |reason: &str| Ok(KeyAnswer::Refused(reason.to_owned()));
        if !home.is_confirmed || home.is_ending {
            return refused("its administrator has not confirmed the pairing, or is ending it");
        }
        if voters > MAX_VOTERS {
            return refused(&format!("it guards elections of at most {MAX_VOTERS} voters"));
        }
        if !self.has_copy() {
            return refused(NO_COPY);
        }
        if let Some(record) = self.storage.find(id).await?
            && self.is_abandoned(&record, home).await?
        {
            self.storage.remove_election(id).await?;
        }
        let record = match self.storage.find(id).await? {
            Some(record) if record.home != home.id => return refused("it guards an election with this id for another pairing"),
            Some(record) => record,
            None => match self.lack_of_room(home).await? {
                Some(reason) => return refused(&reason),
                None => self.make_key(home, id).await?,
            },
        };
        match self.key_of(&record) {
            None => refused(KEY_GONE),
            Some(key) if self.secure().await => Ok(KeyAnswer::Key(key.public())),
            Some(_) => refused(NO_COPY),
        }
    }

    /// Returns why this server takes on no further election of a home.
    pub(super) async fn lack_of_room(&self, home: &HomeRecord) -> Result<Option<String>, Problem> {
        let all = self.storage.elections(|record| record.home == home.id).await?;
        let stored: u64 = all.iter().map(Guarded::stored_bytes).sum();
        Ok(if all.iter().filter(|record| !record.is_over && !record.is_given_up()).count() >= MAX_RUNNING {
            Some(format!("it already guards {MAX_RUNNING} unfinished elections of this server; finish or cancel one"))
        } else if stored >= MAX_STORED_BYTES || all.len() >= MAX_ELECTIONS {
            Some("it has no room for more of this server's elections; end the pairing, and pair again".to_owned())
        } else {
            None
        })
    }

    /// Notes the size of the history that a task holds, and returns whether its home is still within its share.
    pub(super) async fn has_room_for(&self, home: &HomeRecord, id: ElectionId, bytes: u64) -> Result<bool, Problem> {
        let before = self.followed.lock().get_mut(&id).map(|followed| std::mem::replace(&mut followed.bytes, bytes));
        if before.is_some_and(|before| before / BYTES_PER_CHECK == bytes / BYTES_PER_CHECK) {
            return Ok(true);
        }
        let all = self.storage.elections(|record| record.home == home.id).await?;
        let mut followed = self.followed.lock();
        let size = |record: &Guarded| record.stored_bytes().max(followed.get(&record.id).map_or(0, |followed| followed.bytes));
        let has_room = all.iter().map(size).sum::<u64>() <= MAX_BYTES_OF_HOME;
        if let Some(refused) = followed.get_mut(&id).filter(|_| !has_room) {
            refused.bytes = 0;
        }
        Ok(has_room)
    }

    /// Whether a record is all that is left of an announcement that never happened.
    async fn is_abandoned(&self, record: &Guarded, home: &HomeRecord) -> Result<bool, Problem> {
        let is_useless = if record.home == home.id {
            record.sealed_key.is_none()
        } else {
            self.storage.home(&record.home).await?.ended_at.is_some()
        };
        Ok(is_useless && !record.is_announced && !self.followed.lock().contains_key(&record.id))
    }

    async fn make_key(&self, home: &HomeRecord, id: ElectionId) -> Result<Guarded, Problem> {
        let key = random_key().map_err(Problem::internal)?;
        let sealed_key = Some(self.seal_key(&id.to_string(), &key)?);
        let record = Guarded {
            key: Some(key.public()),
            sealed_key,
            ..Guarded::new(id, &home.id, self.clock.now(), self.own_restore().await?)
        };
        self.storage.insert_election(&record).await?;
        info!(election = %id, pairing = home.id, "made half the key of another server's election");
        Ok(record)
    }
}

fn purpose(owner: &str) -> String {
    format!("partner key {owner}")
}
