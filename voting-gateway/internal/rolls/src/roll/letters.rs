//! Tracks which voters have been sent a paper letter, as reported by the organisers.
//!
//! The store holds one mark per sent letter, derived from the voter and their link. So a new link or a later bounce makes a
//! letter due. Marks of removed voters are ignored.

use std::collections::BTreeSet;

use futures_util::future::try_join_all;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Store, StoreError, StoreKey};
use voting_gateway_base::store::{BUCKETS, RecordKind};

use super::Voter;
use super::contact::{ContactMethod, LetterMark, MARK_BYTES};
use super::directory::Person;
use super::reach::Reach;
use super::service::Rolls;

/// The path of a bucket's marks.
pub const LETTERS_PATH: &str = RecordKind::Letters.prefix();

fn key_of(election: ElectionId, bucket: char) -> Result<StoreKey, StoreError> {
    RecordKind::Letters.key(&[&election, &bucket])
}

/// Returns the marks of all sent letters as they are stored, by bucket.
async fn sent_letters(store: &dyn Store, election: ElectionId) -> Result<Vec<Vec<u8>>, StoreError> {
    let records = BUCKETS.chars().map(async |bucket| store.get(&key_of(election, bucket)?).await);
    let records = try_join_all(records).await?;
    Ok(records.into_iter().flatten().map(|found| found.value).collect())
}

impl Rolls {
    /// Returns the number of voters per contact method. Without mail, every voter needs a letter.
    pub async fn reach(&self, election: ElectionId, sends_mail: bool) -> Result<Reach, StoreError> {
        let directory = self.directories.get(self.store.as_ref(), election).await?;
        let sent_letters = sent_letters(self.store.as_ref(), election).await?;
        let state = self.ledgers.chains().election(election);
        let struck = state.as_ref().map_or(0, |state| state.determinations().struck().voters);
        let secret = if struck > 0 { self.keyring.load(election).await? } else { None };
        let is_struck = |label: &str| match (&state, &secret) {
            (Some(state), Some(secret)) => state.determinations().is_struck(&secret.pseudonym(label)),
            _ => false,
        };
        Ok(self.reaches.get(election, &directory, sent_letters, sends_mail, struck, |directory, letters, sends_mail| {
            Reach::count(directory, letters, sends_mail, is_struck)
        }))
    }

    /// Whether any letter is marked as sent.
    pub async fn has_letters_out(&self, election: ElectionId) -> Result<bool, StoreError> {
        Ok(sent_letters(self.store.as_ref(), election).await?.iter().any(|marks| !marks.is_empty()))
    }

    /// Whether a letter with a voter's current code is marked as sent.
    pub async fn is_letter_out(&self, election: ElectionId, voter: &Voter) -> Result<bool, StoreError> {
        let mark = LetterMark::of(voter);
        let bucket = BUCKETS.chars().nth(mark.bucket()).unwrap_or('0');
        let found = self.store.get(&key_of(election, bucket)?).await?;
        Ok(found.is_some_and(|found| found.value.as_chunks::<MARK_BYTES>().0.contains(&mark.0)))
    }

    /// Marks all needed letters as sent, or clears all marks.
    pub async fn mark_letters(&self, election: ElectionId, are_out: bool, sends_mail: bool) -> Result<Reach, StoreError> {
        let directory = self.directories.get(self.store.as_ref(), election).await?;
        let needs_one = |person: &&Person| person.contact.without_mail(sends_mail) == ContactMethod::Letter;
        let marks: BTreeSet<LetterMark> =
            directory.people().iter().filter(|_| are_out).filter(needs_one).map(|person| person.mark).collect();
        let store = self.store.as_ref();
        let written = BUCKETS.chars().enumerate().map(async |(place, bucket)| {
            let here = marks.iter().filter(|mark| mark.bucket() == place).flat_map(|mark| mark.0);
            // The last writer wins, having read the newest roll.
            store.put(key_of(election, bucket)?, here.collect(), Condition::Any, None).await
        });
        try_join_all(written).await?;
        self.reach(election, sends_mail).await
    }
}
