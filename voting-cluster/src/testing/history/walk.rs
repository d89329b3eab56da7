//! Recomputes eligibility and tallies entry by entry, independently of the ledger's state machine.

use std::collections::{BTreeMap, HashMap};

use rayon::iter::{IntoParallelRefIterator as _, ParallelIterator as _};
use voting_core::ballot::{Ballot, Selection};
use voting_core::block::Block;
use voting_core::crypto::PublicKey;
use voting_core::election::{ElectionDefinition, Phase, RevoteRule, Secrecy};
use voting_core::entry::{Act, Entry, VerifiedEntry};
use voting_core::ids::{BallotHash, ChainId, Digest, ElectionId, EntryHash, Pseudonym};
use voting_core::state::Position;
use voting_core::tally::ElectionTally;

use super::{ElectionTotals, Record, Violation};

/// An election, reconstructed from its entries.
#[derive(Debug)]
struct ReplayedElection {
    definition: ElectionDefinition,
    phase: Phase,
    keys: HashMap<PublicKey, (Pseudonym, u64)>,
    votes: HashMap<Pseudonym, Vote>,
    ballots: u64,
}

#[derive(Debug)]
struct Vote {
    position: Position,
    sequence: u32,
    weight: u64,
    selections: Vec<Selection>,
}

/// The state of one pass over the chain.
#[derive(Debug, Default)]
pub(super) struct Walk {
    pub(super) entries: HashMap<EntryHash, Position>,
    pub(super) ballots: HashMap<BallotHash, Position>,
    elections: BTreeMap<ElectionId, ReplayedElection>,
}

impl Walk {
    pub(super) fn block(&mut self, chain: ChainId, block: &Block) -> Result<(), Violation> {
        for (index, entry) in (0..).zip(entries_of(chain, block)?) {
            let position = Position { height: block.header.height, index };
            if let Some(first) = self.entries.insert(entry.hash(), position) {
                return Err(Violation::Twice { entry: entry.hash(), first, second: position });
            }
            self.entry(entry.entry(), position)?;
        }
        Ok(())
    }

    fn entry(&mut self, entry: &Entry, position: Position) -> Result<(), Violation> {
        match entry {
            Entry::Act(signed) => self.act(signed.content.election, &signed.content.act),
            Entry::Certify(signed) => {
                if let Some(replayed) = self.elections.get_mut(&signed.content.election) {
                    replayed.keys.extend(signed.content.voters.iter().map(|voter| (voter.key, (voter.pseudonym, voter.weight))));
                }
            }
            Entry::Replace(signed) => {
                if let Some(replayed) = self.elections.get_mut(&signed.content.election)
                    && let Some(voter) = replayed.keys.remove(&signed.content.from)
                {
                    replayed.keys.insert(signed.content.to, voter);
                }
            }
            Entry::Cast(signed) => {
                let hash = signed.hash();
                if let Some(replayed) = self.elections.get_mut(&signed.ballot.election) {
                    replayed.cast(&signed.ballot, hash, position)?;
                }
                self.ballots.insert(hash, position);
            }
            Entry::Trustee(_) | Entry::Challenge(_) => {} // change nothing about who votes
            Entry::Prefer(_) | Entry::Change(_) | Entry::Accuse(_) => {} // of no election
        }
        Ok(())
    }

    fn act(&mut self, election: ElectionId, act: &Act) {
        let phase = match act {
            Act::Define(definition) | Act::DefineWithTerms { definition, .. } => {
                let replayed = self.elections.remove(&election);
                let (keys, definition) = (replayed.map(|replayed| replayed.keys).unwrap_or_default(), definition.clone());
                let replayed = ReplayedElection { definition, phase: Phase::Draft, keys, votes: HashMap::new(), ballots: 0 };
                self.elections.insert(election, replayed);
                return;
            }
            Act::Advance { to } => *to,
            Act::Cancel { .. } => Phase::Cancelled,
            // These change nothing about who votes.
            Act::SetRoll { .. } | Act::WeighRoll { .. } | Act::ExtendRoll { .. } | Act::FreezeRoll => return,
            // The histories have no audiences, paper or meetings.
            Act::CountAudiences { .. } | Act::Paper(_) | Act::Attendance(_) | Act::OpenVote { .. } | Act::CallVote => return,
            Act::Tally { .. } | Act::CloseCeremonyPhase | Act::Prolong { .. } | Act::Withdraw { .. } | Act::Restore { .. } => {
                return;
            }
        };
        if let Some(replayed) = self.elections.get_mut(&election) {
            replayed.phase = phase;
        }
    }

    pub(super) fn check_record(&self, record: &Record, root: Digest) -> Result<(), Violation> {
        let (authority, height) = (record.authority.clone(), record.height);
        if record.state_root != root {
            return Err(Violation::StateRoot { authority, height, state: record.state_root, block: root });
        }
        let counts = self.counts();
        let elections = counts.keys().chain(record.counts.keys());
        for election in elections {
            let of = |counts: &BTreeMap<ElectionId, ElectionTotals>| counts.get(election).cloned().unwrap_or_default();
            let (expected, actual) = (of(&counts), of(&record.counts));
            if expected != actual {
                return Err(Violation::Tally {
                    authority,
                    election: *election,
                    height,
                    actual: actual.ballots,
                    actual_voters: actual.voters,
                    expected: expected.ballots,
                    expected_voters: expected.voters,
                });
            }
        }
        Ok(())
    }

    pub(super) fn counts(&self) -> BTreeMap<ElectionId, ElectionTotals> {
        self.elections.iter().map(|(election, replayed)| (*election, replayed.totals())).collect()
    }
}

impl ReplayedElection {
    fn cast(&mut self, ballot: &Ballot, hash: BallotHash, position: Position) -> Result<(), Violation> {
        if self.phase != Phase::Open {
            return Err(Violation::OutOfTime { ballot: hash, position, phase: self.phase });
        }
        let Some((voter, weight)) = self.keys.get(&ballot.voter).copied() else {
            return Err(Violation::NotCertified { ballot: hash, position });
        };
        let vote = Vote { position, sequence: ballot.sequence, weight, selections: ballot.selections.clone() };
        let replaces = self.definition.revote == RevoteRule::LastCounts;
        self.ballots += 1;
        match self.votes.insert(voter, vote) {
            Some(first) if !replaces || ballot.sequence <= first.sequence => {
                Err(Violation::VotedTwice { election: ballot.election, voter, first: first.position, second: position })
            }
            _ => Ok(()),
        }
    }

    /// Returns the totals. A vote that cannot be added is left out, and shows up as a mismatch.
    fn totals(&self) -> ElectionTotals {
        let (ballots, voters) = (self.ballots, self.votes.len() as u64);
        if self.definition.secrecy != Secrecy::Open {
            return ElectionTotals { ballots, voters, tally: ElectionTally::default() };
        }
        let mut tally = ElectionTally::new(&self.definition);
        for vote in self.votes.values() {
            let _ = tally.add(&self.definition, &vote.selections, vote.weight);
        }
        ElectionTotals { ballots, voters, tally }
    }
}

/// Decodes a block's entries and verifies their signatures.
pub(super) fn entries_of(chain: ChainId, block: &Block) -> Result<Vec<VerifiedEntry>, Violation> {
    let verified: Vec<_> = block.entries.par_iter().map(|bytes| VerifiedEntry::verify(bytes.clone(), chain)).collect();
    let entry = |(index, entry): (u32, Result<_, _>)| {
        entry.map_err(|reason| Violation::Entry { position: Position { height: block.header.height, index }, reason })
    };
    (0..).zip(verified).map(entry).collect()
}
