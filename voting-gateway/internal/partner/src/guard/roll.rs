//! The roll that a partner has pinned, and whether the ledger keeps to it.

use std::collections::{BTreeMap, BTreeSet};

use voting_api::GuardAlarmKind;
use voting_core::election::Terms;
use voting_core::ids::{Digest, ElectionId, Pseudonym};
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;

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

/// What the ledger says about a roll.
pub(super) struct Declared<'a> {
    size: u64,
    late: u64,
    weight: Option<u64>,
    terms: &'a Terms,
}

impl<'a> Declared<'a> {
    pub(super) fn of(election: &'a ElectionState) -> Self {
        let late = election.roll_extensions().iter().map(|extension| extension.voters).sum();
        Self { size: election.roll_size(), late, weight: election.roll_weight(), terms: election.terms() }
    }
}

impl Voters {
    /// Returns these voters together with the new ones in `offered`, if a roll of `size` has room for them. Nobody's entry changes.
    pub(super) fn extended(&self, offered: &BTreeMap<Pseudonym, u64>, size: u64) -> Option<Self> {
        let mut all = offered.clone();
        all.extend(&self.0);
        (all.len() == self.0.len() || all.len() as u64 <= size).then_some(Self(all))
    }

    /// Whether this can be the roll that the ledger declares. A shorter one would leave places to be filled in secret, and a longer
    /// one a choice of weights. Late voters may still be missing.
    pub(super) fn fit(&self, declared: &Declared<'_>) -> bool {
        let weights = self.0.values().map(|certified| declared.terms.entitlement(*certified).weight);
        (declared.size.saturating_sub(declared.late)..=declared.size).contains(&(self.0.len() as u64))
            && declared.weight.is_none_or(|most| weights.fold(0, u64::saturating_add) <= most)
    }

    /// Holds the ledger's certifications, paper marks and strikes against the roll. `size` is what the ledger declares.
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
    fn a_roll_is_pinned_only_if_it_has_the_size_and_the_weight_on_the_ledger() {
        let fits = |voters: &[(u8, u64)], late| {
            Voters(listed(voters)).fit(&Declared { size: 2, late, weight: Some(5), terms: &Terms::default() })
        };
        assert!(fits(&[(1, 1), (2, 4)], 0) && fits(&[(1, 1)], 1));
        assert!(!fits(&[(1, 1)], 0), "too short");
        assert!(!fits(&[(1, 1), (2, 1), (3, 1)], 0), "too long");
        assert!(!fits(&[(1, 1), (2, 5)], 0), "too heavy");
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
