//! Test fixtures for elections with secret rankings.

use super::sealed::{SealedChain, trustees};
use super::{Draws, TestChain, definition, key};
use crate::ballot::{Ballot, Selection};
use crate::bundle::BundleWriter;
use crate::election::{Charter, Contest, CountMethodId, ElectionDefinition, RevoteRule, Secrecy, Terms};
use crate::entry::Entry;
use crate::ids::PartitionId;
use crate::ranking::Ranking;
use crate::sealed::{Point, proof_hash};

/// An election of t of n trustees, in which the last ballot counts. It has a summed contest of two options, and a ranked one of
/// `candidates`.
#[must_use]
pub fn charter(number: u8, candidates: u16, (threshold, of): (u16, u16), terms: Terms) -> Charter {
    let names = (1..=candidates).map(|number| format!("Candidate {number}"));
    let contests = vec![
        Contest::new("Motion", CountMethodId::Plurality, ["Yes", "No"]),
        Contest { allow_blank: true, ..Contest::new("Chair", CountMethodId::Schulze, names) },
    ];
    let (secrecy, revote) = (Secrecy::Sealed(trustees(threshold, of, 1)), RevoteRule::LastCounts);
    Charter { definition: ElectionDefinition { contests, secrecy, revote, ..definition(number, &[]) }, terms }
}

/// Opens an election on a new chain, for the voters with the keys [`key`]`(0..voters)`.
///
/// # Panics
/// If the ledger refuses it.
#[must_use]
pub fn open(charter: Charter, voters: u64) -> SealedChain {
    SealedChain::ready_under(TestChain::new(4), charter, voters)
        .and_then(|ready| ready.opened(voters))
        .expect("the ledger takes it")
}

/// The answers to a [`charter`]: a mark, and a ranking or, if that is empty, a blank.
#[must_use]
pub fn answers(mark: u16, ranking: &[u16]) -> Vec<Selection> {
    let ranked = if ranking.is_empty() { Selection::Blank } else { Selection::Ranking(Ranking::strict(ranking.iter().copied())) };
    vec![Selection::Marks(vec![mark]), ranked]
}

impl SealedChain {
    /// Builds a ballot for a [`charter`] whose ranking holds any points, with valid proofs.
    ///
    /// # Panics
    /// If a point is invalid, or the election's key is not fixed.
    #[must_use]
    pub fn cast_points(&self, voter: u64, sequence: u32, points: &[Point]) -> Entry {
        let mut ballot: Ballot = self.prepare(voter, sequence, &answers(0, &[])).ballot().clone();
        let election = self.sealed().seal().expect("the key is fixed").election();
        let row: Vec<_> = points.iter().map(|point| point.decode().expect("it is a point")).collect();
        let (hash, mut draws) = (proof_hash(&election.hash(), &ballot.voter, sequence), Draws::new(&format!("points {voter}")));
        ballot.selections[1] = Selection::Sealed(crate::sealed::mix::seal_any_row(&election.key, (&hash, 1), &row, &mut draws));
        Entry::Cast(ballot.sign(&key(voter)))
    }

    /// Exports the election.
    ///
    /// # Panics
    /// If the chain has no certified last block.
    #[must_use]
    pub fn bundle(&self) -> Vec<u8> {
        let (format, genesis) = (self.election().format(), &self.chain.genesis);
        let mut writer = BundleWriter::in_format(format, Vec::new(), genesis, PartitionId::MAIN, &[], self.id)
            .expect("memory takes it")
            .with_votes(self.election().votes());
        self.chain.blocks.iter().for_each(|block| writer.block(block).expect("the blocks follow each other"));
        writer.finish(&self.chain.state).expect("the last block is certified")
    }
}
