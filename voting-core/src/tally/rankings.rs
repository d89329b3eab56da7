//! The distinct rankings of a tally, with their weights.

use std::io;

use borsh::{BorshDeserialize, BorshSerialize};
use imbl::HashMap;
use imbl::hashmap::Entry;

use super::TallyError;
use crate::ranking::Ranking;

/// The distinct rankings cast in a contest, each with its total weight. Clones share structure, so keeping one per block is
/// cheap.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Rankings(HashMap<Ranking, u64>);

impl Rankings {
    /// Number of distinct rankings.
    #[must_use]
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are no rankings.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns every ranking with its weight, sorted, so the order of casting has no effect.
    #[must_use]
    pub fn sorted(&self) -> Vec<(&Ranking, u64)> {
        let mut sorted: Vec<_> = self.0.iter().map(|(ranking, weight)| (ranking, *weight)).collect();
        sorted.sort_unstable();
        sorted
    }

    /// The caller has checked that the total weight fits a `u64`.
    pub(super) fn add(&mut self, ranking: &Ranking, weight: u64) {
        match self.0.entry(ranking.clone()) {
            Entry::Occupied(mut known) => *known.get_mut() += weight,
            Entry::Vacant(new) => {
                new.insert(weight);
            }
        }
    }

    pub(super) fn remove(&mut self, ranking: &Ranking, weight: u64) -> Result<(), TallyError> {
        let Entry::Occupied(mut known) = self.0.entry(ranking.clone()) else { return Err(TallyError::NotCounted) };
        match known.get().checked_sub(weight) {
            None => return Err(TallyError::NotCounted),
            Some(0) => {
                known.remove();
            }
            Some(left) => *known.get_mut() = left,
        }
        Ok(())
    }

    /// The caller has checked that the total weight fits a `u64`.
    pub(super) fn merge(&mut self, other: &Self) {
        for (ranking, weight) in &other.0 {
            self.add(ranking, *weight);
        }
    }
}

impl BorshSerialize for Rankings {
    fn serialize<W: io::Write>(&self, writer: &mut W) -> io::Result<()> {
        self.sorted().serialize(writer)
    }
}

impl BorshDeserialize for Rankings {
    fn deserialize_reader<R: io::Read>(reader: &mut R) -> io::Result<Self> {
        Ok(Self(Vec::<(Ranking, u64)>::deserialize_reader(reader)?.into_iter().collect()))
    }
}
