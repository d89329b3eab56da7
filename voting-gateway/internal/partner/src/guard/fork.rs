//! Compares a rival history with the one that the partner stands by.
//!
//! Only blocks with entries of the election matter. A home that has lost other blocks has lost nothing that the partner has signed.

use std::collections::BTreeMap;

use voting_api::full::Fields;
use voting_api::{GuardAlarmKind, GuardLosses};
use voting_core::block::BlockHeader;
use voting_core::entry::Entry;
use voting_core::ids::{BlockHash, ElectionId, Height};
use voting_core::time::Timestamp;

use super::alarms::Alarm;
use super::record::Decrypted;

/// A block with entries of the election.
#[derive(Debug, Clone)]
pub(super) struct Mark {
    pub(super) height: Height,
    hash: BlockHash,
    at: Timestamp,
    ballots: u64,
    keys: u64,
    acts: u64,
    trustee_steps: u64,
}

impl Mark {
    pub(super) fn of(header: &BlockHeader) -> Self {
        Self::new(header.height, header.hash(), header.timestamp)
    }

    const fn new(height: Height, hash: BlockHash, at: Timestamp) -> Self {
        Self { height, hash, at, ballots: 0, keys: 0, acts: 0, trustee_steps: 0 }
    }

    pub(super) fn time_of_ballots(&self) -> Option<Timestamp> {
        (self.ballots > 0).then_some(self.at)
    }

    pub(super) fn count(&mut self, entry: &Entry) {
        match entry {
            Entry::Cast(_) => self.ballots += 1,
            Entry::Certify(signed) => self.keys += signed.content.voters.len() as u64,
            Entry::Replace(_) => self.keys += 1,
            Entry::Trustee(_) => self.trustee_steps += 1,
            _ => self.acts += 1,
        }
    }
}

/// A complete history that does not continue the partner's.
pub(super) struct Rival<'a> {
    pub(super) marks: &'a [Mark],
    pub(super) height: Height,
    /// The block of the last restore that it records.
    pub(super) restored_at: Option<Height>,
}

/// Returns the alarm about what a rival lacks, or `None` if it has every entry.
pub(super) fn compare(
    own: &[Mark],
    rival: &Rival<'_>,
    decrypted: &BTreeMap<ElectionId, Decrypted>,
    now: Timestamp,
) -> Option<Alarm> {
    let shared = own.iter().zip(rival.marks).take_while(|(own, other)| own.hash == other.hash).count();
    let (kept, lost) = own.split_at(shared);
    let (first, last) = lost.first().zip(lost.last())?;
    let kind = if decrypted.values().any(|count| count.fixed_at >= first.height) {
        GuardAlarmKind::SecondHistory
    } else if rival.restored_at.is_some_and(|restored| kept.last().is_none_or(|kept| restored > kept.height)) {
        GuardAlarmKind::Restored
    } else {
        GuardAlarmKind::RolledBack
    };
    let mut losses = Fields::<GuardLosses> { since: first.at.to_string(), ballots: 0, keys: 0, acts: 0, trustee_steps: 0 }.build();
    for mark in lost {
        losses.ballots += mark.ballots;
        losses.keys += mark.keys;
        losses.acts += mark.acts;
        losses.trustee_steps += mark.trustee_steps;
    }
    // A history that merely ends early contradicts nothing yet.
    let is_behind = rival.height < first.height && rival.marks.len() == shared;
    Some(Alarm::new(kind, &[first.hash.0, last.hash.0].concat(), now).with_losses(losses).passing(is_behind))
}

#[cfg(test)]
mod tests {
    use super::super::alarms::Alarms;
    use super::*;

    /// One block with one ballot for each letter. A full stop is a block without entries.
    fn marks(history: &str) -> Vec<Mark> {
        let mark =
            |(height, letter)| Mark { ballots: 1, ..Mark::new(Height(height), BlockHash([letter; 32]), Timestamp::default()) };
        (1..).zip(history.bytes()).filter(|(_, letter)| *letter != b'.').map(mark).collect()
    }

    /// Returns the kind of alarm, the lost ballots, and whether it outlasts its cause.
    fn verdict(own: &str, rival: &str, restored_at: Option<u64>, fixed_at: Option<u64>) -> Option<(GuardAlarmKind, u64, bool)> {
        let count = |at| (ElectionId([0; 16]), Decrypted { ballots_hash: String::new(), fixed_at: Height(at) });
        let rival = Rival { marks: &marks(rival), height: Height(rival.len() as u64), restored_at: restored_at.map(Height) };
        let mut alarms = Alarms::default();
        alarms.raise(&compare(&marks(own), &rival, &fixed_at.map(count).into_iter().collect(), Timestamp::default())?);
        let shown = alarms.shown().remove(0);
        alarms.update(&[]);
        Some((shown.kind, shown.losses.unwrap().ballots, alarms.stopping().is_some()))
    }

    #[test]
    fn losing_the_blocks_of_other_elections_is_no_alarm() {
        assert_eq!(verdict("ab..", "abr", Some(3), Some(2)), None);
    }

    #[test]
    fn a_loss_is_a_restore_only_if_one_is_recorded_after_the_shared_part() {
        assert_eq!(verdict("abcd", "abr", Some(3), None), Some((GuardAlarmKind::Restored, 2, true)));
        assert_eq!(verdict("abcd", "abx", Some(2), None), Some((GuardAlarmKind::RolledBack, 2, true)));
    }

    #[test]
    fn a_history_that_is_only_shorter_may_catch_up() {
        assert_eq!(verdict("ab.d", "ab", None, None), Some((GuardAlarmKind::RolledBack, 1, false)));
        assert_eq!(verdict("ab.d", "abx", None, None), Some((GuardAlarmKind::RolledBack, 1, true)));
    }

    #[test]
    fn losing_a_decrypted_close_is_final_even_with_a_restore() {
        assert_eq!(verdict("abcd", "abr", Some(3), Some(3)), Some((GuardAlarmKind::SecondHistory, 2, true)));
        assert_eq!(verdict("abcd", "abcr", Some(4), Some(3)), Some((GuardAlarmKind::Restored, 1, true)));
    }
}
