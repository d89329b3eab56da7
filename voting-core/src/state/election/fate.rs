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
use crate::election::{MAX_CONTESTS, Phase, Precedence};
use crate::ids::Pseudonym;
use crate::state::Position;

/// What the ledger says of a recorded ballot. For the crates of this workspace only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    /// It is its voter's ballot in the count.
    Counts,
    /// The same key has signed the ballot that is counted instead.
    Replaced,
    /// Another key has signed the ballot that is counted instead.
    ReplacedElsewhere,
    /// A holder cast it, and the member has voted since, in person or through another holder.
    Overruled,
    /// Its voter is marked as having voted on paper, and paper wins.
    ReplacedByPaper,
    /// None of its answers is decrypted, because there are too few like them.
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
    /// A bit for each contest that it leaves out, as it must where its voter is not in the audience.
    absent: u64,
}

const _: () = assert!(MAX_CONTESTS <= u64::BITS as usize);

/// A fate depends on the ballot at this position. For the crates of this workspace only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the ballot in block {}, entry {}, has not been read", .0.height, .0.index)]
pub struct UnreadBallot(pub Position);

impl BallotOrigins {
    /// Notes the ballot that is recorded at a position.
    pub fn note(&mut self, position: Position, ballot: &Ballot) {
        let mut absent = 0;
        for (contest, selection) in (0..u64::BITS).zip(&ballot.selections) {
            absent |= u64::from(selection.is_absent()) << contest;
        }
        self.0.insert(position, Origin { signer: ballot.voter, sequence: ballot.sequence, absent });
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
        let winning_paper = self.paper.as_ref().filter(|paper| paper.precedence() == Precedence::PaperWins && paper.marked() > 0);
        if self.ballots() == self.voted && winning_paper.is_none() {
            return self.fate_in_count(ballot, origins);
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
            return self.fate_in_count(ballot, origins);
        }
        let own = origins.at(ballot)?;
        if origins.at(counted.position)?.signer == own.signer {
            return Ok(Fate::Replaced);
        }
        let is_same_person = self.proxy_number(own.sequence) == self.proxy_number(counted.sequence);
        Ok(if is_same_person { Fate::ReplacedElsewhere } else { Fate::Overruled })
    }

    /// Returns the fate of a ballot that is its voter's in the count.
    fn fate_in_count(&self, ballot: Position, origins: &BallotOrigins) -> Result<Fate, UnreadBallot> {
        if self.phase >= Phase::Closed && self.are_too_few(self.voted) {
            return Ok(Fate::LeftSealed);
        }
        let skipped = &self.headcounts.skipped;
        let contests = 0..self.definition.contests.len();
        if !contests.clone().any(|contest| skipped.contains(&contest)) {
            return Ok(Fate::Counts);
        }
        let absent = origins.at(ballot)?.absent;
        let mut answered = contests.filter(|contest| (absent >> contest) & 1 == 0);
        Ok(if answered.all(|contest| skipped.contains(&contest)) { Fate::LeftSealed } else { Fate::Counts })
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
        let Origin { signer, sequence, .. } = origins.at(ballot)?;
        self.voter_behind(meeting, &signer, sequence).ok_or(UnreadBallot(ballot))
    }
}
