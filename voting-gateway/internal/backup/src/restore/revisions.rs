//! What a restore does about revisions, so that it neither undoes a removal nor hides a loss.
//!
//! A subject gets the backup's revision last, and only if the store then holds exactly the backup's records. An interrupted
//! restore therefore still counts as outdated.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_gateway_base::store::revisions::{Revision, Subject};
use voting_gateway_base::store::{Stored, from_json, to_json, was_written};

use super::{Options, RestoreSummary};

/// What became of one of the backup's values.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Restored,
    Same,
    /// The store keeps another value.
    Kept,
    Overwritten,
    /// It was removed after the backup, and stays away.
    LeftOut,
}

/// The subjects that a restore has met.
#[derive(Default)]
pub(super) struct Subjects(BTreeMap<Subject, Comparison>);

struct Comparison {
    /// The revision in the store when the restore first met the subject.
    stored: Revision,
    unchanged: Condition,
    /// `None` if the backup has records without a revision.
    backed_up: Option<Revision>,
    records: u64,
    has_other_values: bool,
    has_written: bool,
}

impl Comparison {
    fn is_store_ahead(&self) -> bool {
        self.stored.is_ahead_of(self.backed_up.as_ref().unwrap_or(&Revision::default()))
    }
}

impl Subjects {
    /// Takes a revision from the backup, where it comes before its records.
    pub(super) async fn hold_back(&mut self, store: &dyn Store, subject: Subject, value: &[u8]) -> Result<(), StoreError> {
        self.meet(store, subject).await?.backed_up = Some(from_json(value)?);
        Ok(())
    }

    /// Whether the store knows better than the backup if a record should exist.
    pub(super) async fn is_store_ahead(&mut self, store: &dyn Store, key: &StoreKey) -> Result<bool, StoreError> {
        let mut is_ahead = false;
        for subject in Subject::of_record(key) {
            is_ahead |= self.meet(store, subject).await?.is_store_ahead();
        }
        Ok(is_ahead)
    }

    /// Notes what became of the backup's `value`, where the store had `present`.
    pub(super) fn note(&mut self, key: &StoreKey, value: &[u8], present: Option<&[u8]>, outcome: Outcome) {
        for subject in Subject::of_record(key) {
            let Some(comparison) = self.0.get_mut(&subject) else { continue };
            comparison.records += 1;
            comparison.has_other_values |= outcome == Outcome::Kept && subject.topic.is_changed_by(present, Some(value));
            comparison.has_written |= matches!(outcome, Outcome::Restored | Outcome::Overwritten);
        }
    }

    /// Writes the revisions, and counts them like the backup's other values.
    pub(super) async fn finish(self, store: &dyn Store, options: Options, done: &mut RestoreSummary) -> Result<(), StoreError> {
        for (subject, comparison) in self.0 {
            let wanted = comparison.backed_up.clone().unwrap_or_default();
            let outcome = if comparison.stored == wanted {
                Outcome::Same
            } else if !is_due(store, subject, &comparison, options).await? {
                Outcome::Kept
            } else if comparison.unchanged == Condition::Absent {
                Outcome::Restored
            } else {
                Outcome::Overwritten
            };
            if !options.dry_run && matches!(outcome, Outcome::Restored | Outcome::Overwritten) {
                let put =
                    Op::Put { key: subject.key()?, value: to_json(&wanted)?, condition: comparison.unchanged, expires_in: None };
                // If a gateway has written meanwhile, its revision stands.
                was_written(store.batch(vec![put]).await)?;
            }
            if comparison.backed_up.is_some() {
                done.count(outcome);
            }
        }
        Ok(())
    }

    async fn meet(&mut self, store: &dyn Store, subject: Subject) -> Result<&mut Comparison, StoreError> {
        Ok(match self.0.entry(subject) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(place) => {
                let (stored, unchanged) = Stored::<Revision>::at(store, subject.key()?).read().await?;
                let stored = stored.unwrap_or_default();
                place.insert(Comparison {
                    stored,
                    unchanged,
                    backed_up: None,
                    records: 0,
                    has_other_values: false,
                    has_written: false,
                })
            }
        })
    }
}

/// Whether the store is to get the backup's revision in place of another.
async fn is_due(store: &dyn Store, subject: Subject, comparison: &Comparison, options: Options) -> Result<bool, StoreError> {
    if comparison.is_store_ahead() {
        // Older values were written over newer ones, and the gateways should notice that.
        return Ok(comparison.has_written);
    }
    if comparison.has_other_values {
        return Ok(false);
    }
    // A restore deletes nothing, so the store may have a record that was removed before the backup.
    Ok(options.dry_run || subject.count(store).await? == comparison.records)
}
