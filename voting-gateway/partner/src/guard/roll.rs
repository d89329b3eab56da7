//! The roll that a partner has pinned, and whether the ledger keeps to it.

use std::collections::{BTreeMap, BTreeSet};

use voting_api::GuardAlarmKind;
use voting_core::ids::{Digest, ElectionId, Pseudonym};
use voting_core::seams::StoreError;

use super::storage::Storage;

/// The names of all stored rolls begin with this.
pub(super) const NAME_PREFIX: &str = "roll-";

/// Each voter's weight and groups, as a certification states them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Voters(pub(super) BTreeMap<Pseudonym, u64>);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    Kept,
    /// The ledger has room for voters whom home has yet to name.
    Incomplete,
    Broken(GuardAlarmKind),
}

impl Voters {
    /// Returns these voters together with the new ones in `offered`, if a roll of `size` has room for them. Nobody's entry changes.
    pub(super) fn extended(&self, offered: &BTreeMap<Pseudonym, u64>, size: u64) -> Option<Self> {
        let mut all = offered.clone();
        all.extend(&self.0);
        (all.len() == self.0.len() || all.len() as u64 <= size).then_some(Self(all))
    }

    /// Whether `later` differs only by the voters that it adds.
    pub(super) fn is_part_of(&self, later: &Self) -> bool {
        !self.0.is_empty() && self.0.iter().all(|(voter, entitlement)| later.0.get(voter) == Some(entitlement))
    }

    /// Holds the ledger's certifications and paper marks against the roll. `size` is what the ledger declares.
    pub(super) fn judge(&self, claims: &BTreeSet<(Pseudonym, u64)>, size: u64) -> Verdict {
        let mut strangers: BTreeSet<&Pseudonym> = BTreeSet::new();
        for (voter, claimed) in claims {
            match self.0.get(voter) {
                Some(pinned) if pinned != claimed => return Verdict::Broken(GuardAlarmKind::ChangedWeight),
                Some(_) => {}
                None => strangers.extend([voter]),
            }
        }
        match strangers.len() {
            0 => Verdict::Kept,
            strangers if (self.0.len() + strangers) as u64 <= size => Verdict::Incomplete,
            _ => Verdict::Broken(GuardAlarmKind::UnknownVoter),
        }
    }

    pub(super) async fn load(storage: &Storage, id: ElectionId, stored: Option<Digest>) -> Result<Self, StoreError> {
        let Some(stored) = stored else { return Ok(Self::default()) };
        borsh::from_slice(&storage.parts(id, &name_of(stored), None).await?).map(Self).map_err(damaged)
    }

    /// Stores the voters beside any earlier ones, and returns what names them.
    pub(super) async fn store(&self, storage: &Storage, id: ElectionId) -> Result<Digest, StoreError> {
        let bytes = borsh::to_vec(&self.0).map_err(damaged)?;
        let stored = Digest::of_parts("voting/pinned-roll/v1", &[&bytes]);
        storage.put_parts(id, &name_of(stored), 0, &bytes).await.map(|_| stored)
    }
}

pub(super) fn name_of(stored: Digest) -> String {
    format!("{NAME_PREFIX}{stored}")
}

fn damaged(error: std::io::Error) -> StoreError {
    StoreError::Damaged(format!("a pinned roll: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listed<T: FromIterator<(Pseudonym, u64)>>(voters: &[(u8, u64)]) -> T {
        voters.iter().map(|(voter, weight)| (Pseudonym([*voter; 32]), *weight)).collect()
    }

    #[test]
    fn a_pinned_roll_grows_only_as_far_as_the_ledger_declares() {
        let pinned = Voters(listed(&[(1, 1), (2, 1)]));
        assert_eq!(pinned.extended(&listed(&[(1, 9), (2, 1), (3, 5)]), 3), Some(Voters(listed(&[(1, 1), (2, 1), (3, 5)]))));
        assert_eq!(pinned.extended(&listed(&[(1, 1), (3, 1)]), 2), None);
    }

    #[test]
    fn claims_must_be_those_of_the_roll() {
        let judge = |claims: &[(u8, u64)], size| Voters(listed(&[(1, 1), (2, 4)])).judge(&listed(claims), size);
        assert_eq!(judge(&[(2, 4)], 2), Verdict::Kept);
        assert_eq!(judge(&[(1, 4)], 2), Verdict::Broken(GuardAlarmKind::ChangedWeight));
        assert_eq!(judge(&[(1, 1 | 1 << 32)], 2), Verdict::Broken(GuardAlarmKind::ChangedWeight));
        assert_eq!(judge(&[(3, 1)], 2), Verdict::Broken(GuardAlarmKind::UnknownVoter));
        assert_eq!(judge(&[(3, 1)], 3), Verdict::Incomplete);
    }
}
