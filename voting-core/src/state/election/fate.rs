//! Says whether a recorded ballot counts, and if not, why. Gateways, partners and verifiers all ask here.
//!
//! The state forgets who signed a ballot. Its callers have the blocks, and supply that as [`BallotOrigins`].

use std::collections::BTreeSet;

use imbl::OrdMap;
use thiserror::Error;

use super::ElectionState;
use super::records::VoterRecord;
use crate::ballot::Ballot;
use crate::crypto::PublicKey;
use crate::election::{Phase, Precedence};
use crate::ids::Pseudonym;
use crate::state::{PaperState, Position};

/// What the ledger says of a recorded ballot. For the crates of this workspace only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    /// It is its voter's ballot in the count.
    Counts,
    /// The same key has signed the ballot that is counted instead.
    Replaced,
    /// Another key has signed the ballot that is counted instead.
    ReplacedElsewhere,
    /// A holder cast it, and the member has voted since.
    ReplacedInPerson,
    /// Its voter is marked as having voted on paper, and paper wins.
    ReplacedByPaper,
    /// The paper is counted alone, because the online ballots are too few to be decrypted.
    LeftSealed,
    /// Its voter has been struck from the roll.
    Struck,
    /// Its election has been cancelled.
    Cancelled,
}

/// Who signed some of a chain's ballots. A copy costs nothing. For the crates of this workspace only.
#[derive(Debug, Clone, Default)]
pub struct BallotOrigins(OrdMap<Position, Origin>);

#[derive(Debug, Clone, Copy)]
struct Origin {
    signer: PublicKey,
    /// It names the proxy, if there is one.
    sequence: u32,
}

/// A fate depends on the ballot at this position. For the crates of this workspace only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the ballot in block {}, entry {}, has not been read", .0.height, .0.index)]
pub struct UnreadBallot(pub Position);

impl BallotOrigins {
    /// Notes the ballot that is recorded at a position.
    pub fn note(&mut self, position: Position, ballot: &Ballot) {
        self.0.insert(position, Origin { signer: ballot.voter, sequence: ballot.sequence });
    }

    /// Whether that ballot has been noted.
    #[must_use]
    pub fn has(&self, position: Position) -> bool {
        self.0.contains_key(&position)
    }

    fn at(&self, position: Position) -> Result<Origin, UnreadBallot> {
        self.0.get(&position).copied().ok_or(UnreadBallot(position))
    }
}

#[doc(hidden)]
impl ElectionState {
    /// Returns the fate of the ballot at a position. `meeting` is [`LedgerState::meeting_of`](crate::LedgerState::meeting_of) this
    /// election.
    ///
    /// # Errors
    /// The ballot that `origins` must have first. That is this one, or the later one that has replaced it.
    pub fn fate_of(&self, meeting: &Self, ballot: Position, origins: &BallotOrigins) -> Result<Fate, UnreadBallot> {
        if self.phase == Phase::Cancelled {
            return Ok(Fate::Cancelled);
        }
        let paper = self.paper.as_ref();
        let is_left_sealed = paper.is_some_and(PaperState::counts_alone) && self.are_too_few(self.voted);
        let unreplaced = if is_left_sealed { Fate::LeftSealed } else { Fate::Counts };
        let winning_paper = paper.filter(|paper| paper.precedence() == Precedence::PaperWins && paper.marked() > 0);
        if self.ballots() == self.voted && winning_paper.is_none() {
            return Ok(unreplaced);
        }
        let (voter, record) = self.voter_at(meeting, ballot, origins)?;
        if self.determinations.is_struck(&voter) {
            return Ok(Fate::Struck);
        }
        if winning_paper.is_some_and(|paper| paper.is_marked(&voter)) {
            return Ok(Fate::ReplacedByPaper);
        }
        // Only a strike and paper leave a voter without a ballot.
        let counted = record.counted.ok_or(UnreadBallot(ballot))?;
        if counted.position == ballot {
            return Ok(unreplaced);
        }
        let own = origins.at(ballot)?;
        if self.proxy_number(own.sequence) > 0 && self.proxy_number(counted.sequence) == 0 {
            return Ok(Fate::ReplacedInPerson);
        }
        let is_same_key = origins.at(counted.position)?.signer == own.signer;
        Ok(if is_same_key { Fate::Replaced } else { Fate::ReplacedElsewhere })
    }

    /// Lists the recorded ballots that are not their voter's in the count. If there are any, this takes a pass over all.
    #[must_use]
    pub fn uncounted_ballots(&self) -> Vec<Position> {
        if self.ballots() == self.voted {
            return Vec::new();
        }
        let counted: BTreeSet<Position> = self.voters.iter().filter_map(|(_, voter)| Some(voter.counted?.position)).collect();
        self.ballots.iter().map(|(_, position)| position).filter(|position| !counted.contains(position)).collect()
    }

    /// Counts the voters of those [`uncounted`](Self::uncounted_ballots) ballots that were [replaced from
    /// elsewhere](Fate::ReplacedElsewhere).
    ///
    /// # Errors
    /// As for [`Self::fate_of`].
    pub fn replaced_elsewhere(&self, meeting: &Self, uncounted: &[Position], origins: &BallotOrigins) -> Result<u64, UnreadBallot> {
        let mut voters = BTreeSet::new();
        for &ballot in uncounted {
            if self.fate_of(meeting, ballot, origins)? == Fate::ReplacedElsewhere {
                voters.insert(self.voter_at(meeting, ballot, origins)?.0);
            }
        }
        Ok(voters.len() as u64)
    }

    fn voter_at(
        &self,
        meeting: &Self,
        ballot: Position,
        origins: &BallotOrigins,
    ) -> Result<(Pseudonym, VoterRecord), UnreadBallot> {
        let Origin { signer, sequence } = origins.at(ballot)?;
        self.voter_behind(meeting, &signer, sequence).ok_or(UnreadBallot(ballot))
    }
}
