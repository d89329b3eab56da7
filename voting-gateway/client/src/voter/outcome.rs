//! Voting with an answer that says whether the given choices count.
//!
//! ```text
//!  a ballot in doubt? ── settle it ──▶ what counts for this voter now?
//!                                          ├── nothing ────────────────────────── cast ──▶ Recorded
//!                                          ├── an open ballot with these choices ────────▶ Recorded
//!                                          ├── a ballot that can be replaced ──── cast ──▶ Replaced
//!                                          └── any other ballot ─────────────────────────▶ AlreadyVoted
//! ```
//!
//! The wallet keeps nothing from which the choices of a sealed ballot follow. So an earlier one is never taken for the same.

use voting_api::VotingStatus;
use voting_core::ballot::{Selection, SignedBallot, split_sequence};
use voting_core::election::{Phase, RevoteRule};

use super::booth::Booth;
use super::standing::Seat;
use super::{Choice, Vote, Voter};
use crate::error::{Error, Result, VoteError};
use crate::notice::Notice;
use crate::wallet::StoredBallot;

/// What has become of the choices that were given to [`Voter::vote`].
///
/// This type is final, so that a `match` needs no wildcard, which could take a ballot that was not cast for a success.
#[derive(Debug, Clone)]
#[must_use = "an earlier ballot may count instead of these choices"]
pub enum Outcome {
    /// These choices are recorded. If the ballot is not [new](Vote::is_new), an earlier call has cast the same open ballot.
    Recorded(Vote),
    /// These choices are recorded, and count in place of an earlier ballot: the voter's own, or one that their proxy has cast.
    Replaced(Vote),
    /// These choices were not cast. The voter has another ballot, online or on paper, which cannot be replaced.
    AlreadyVoted(Box<EarlierBallot>),
}

/// The ballot that counts instead of the choices that were given.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct EarlierBallot {
    /// The ballot and its verified receipt, if this wallet has them. Otherwise the client has only the gateway's word for it.
    pub vote: Option<Vote>,
    /// Whether it is known to hold other choices. If not, it may hold the same or others: it is sealed, or was cast elsewhere.
    pub is_known_to_differ: bool,
}

impl Voter {
    /// Casts a ballot with one choice for each [question that this voter may answer](Booth::questions), and says whether those
    /// choices count. The receipt is verified.
    ///
    /// After an error, or if the future was dropped, it is safe to call this again, even once voting has ended. A ballot whose
    /// outcome is unknown is sent again first, as it was signed.
    pub async fn vote(&self, choices: impl IntoIterator<Item = Choice>) -> Result<Outcome> {
        let choices: Vec<_> = choices.into_iter().collect();
        let mut settled = None;
        loop {
            let booth = self.booth().await?;
            if booth.election.phase == Phase::Cancelled {
                booth.check_eligible()?; // an earlier receipt must not suggest that the ballot counts
            }
            let selections = booth.selections(&choices)?;
            let Some(doubtful) = self.in_doubt()? else { return Box::pin(booth.vote(selections, settled)).await };
            let replaces = booth.has_ballot() && booth.counted_sequence() != Some(doubtful.ballot.sequence);
            match Box::pin(booth.settle()).await {
                Ok(vote) => settled = Some(Settled { sequence: vote.ballot.ballot.sequence, replaces }),
                Err(error) if self.in_doubt()?.is_some() => return Err(error),
                Err(_) => {} // it was refused, which leaves room for a new one
            }
        }
    }

    fn in_doubt(&self) -> Result<Option<SignedBallot>> {
        Ok(self.wallet.ballots()?.pop().filter(StoredBallot::in_doubt).map(|stored| stored.ballot))
    }
}

/// A ballot that was in doubt, and whose receipt this call has fetched.
#[derive(Clone, Copy)]
struct Settled {
    sequence: u32,
    /// Whether another ballot counted until then.
    replaces: bool,
}

impl Booth {
    async fn settle(self) -> Result<Vote> {
        self.plan(None).await?.carry_out().await
    }

    /// Casts the selections, unless a ballot counts that need not or cannot be replaced. None is in doubt.
    async fn vote(self, selections: Vec<Selection>, settled: Option<Settled>) -> Result<Outcome> {
        if self.check_not_on_paper().is_err() {
            return Ok(Outcome::AlreadyVoted(Box::default()));
        }
        let ballots = self.voter.wallet.ballots()?;
        let (held, is_open) = (self.counted_in_wallet(&ballots).await?, self.election.full.sealing.is_none());
        let settled = settled.filter(|settled| held.as_ref().is_some_and(|vote| vote.ballot.ballot.sequence == settled.sequence));
        let mut held = held.map(|vote| Vote { is_new: settled.is_some(), is_earlier_seal: !is_open, ..vote });
        if let Some(same) = held.take_if(|vote| is_open && vote.ballot.ballot.selections == selections) {
            let replaces = settled.is_some_and(|settled| settled.replaces);
            return Ok(if replaces { Outcome::Replaced(same) } else { Outcome::Recorded(same) });
        }
        let has_ballot = held.is_some() || self.has_ballot();
        let is_final = self.election.phase != Phase::Open
            || self.status() == Some(VotingStatus::AlreadyVoted)
            || (held.is_some() && self.election.revote == RevoteRule::FirstCounts);
        if has_ballot && is_final {
            let earlier = EarlierBallot { is_known_to_differ: is_open && held.is_some(), vote: held };
            return Ok(Outcome::AlreadyVoted(Box::new(earlier)));
        }
        let last = ballots.last().map_or(0, |stored| stored.ballot.ballot.sequence);
        let plan = self.plan_new(Some(selections), last)?;
        match plan.carry_out().await {
            Ok(vote) if has_ballot => Ok(Outcome::Replaced(vote)),
            Ok(vote) => Ok(Outcome::Recorded(vote)),
            // Another device was quicker, or the gateway did not know who asked.
            Err(Error::Refused(problem)) if matches!(problem.code.as_str(), "already_voted" | "voted_in_person") => {
                Ok(Outcome::AlreadyVoted(Box::default()))
            }
            Err(error) => Err(error),
        }
    }

    /// Returns the wallet's newest recorded ballot, unless a restore has lost it or another has replaced it.
    async fn counted_in_wallet(&self, ballots: &[StoredBallot]) -> Result<Option<Vote>> {
        if let Some(missing) = self.missing_ballot(ballots).await? {
            if missing.restore.is_none() {
                return Err(VoteError::Missing(Box::new(missing)).into());
            }
            self.voter.client.notify(Notice::BallotLost { missing: &missing, place: &self.voter.wallet.place() });
            return Ok(None);
        }
        let newest = ballots.iter().rev().find_map(|stored| Some((&stored.ballot, stored.receipt.as_ref()?)));
        let Some((ballot, receipt)) = newest.filter(|(ballot, _)| !self.is_replaced(ballot)) else { return Ok(None) };
        let recorded = self.verify_stored(receipt, ballot)?;
        Ok(Some(Vote { ballot: ballot.clone(), receipt: receipt.clone(), recorded, is_new: false, is_earlier_seal: false }))
    }

    /// Whether the gateway says that a later ballot counts instead of this one: from another device, or from the member in person.
    pub(super) fn is_replaced(&self, signed: &SignedBallot) -> bool {
        match &self.seat {
            _ if self.voter.proxy == 0 => self.own_sequence.is_some_and(|counted| counted > signed.ballot.sequence),
            Seat::Entitled(seat) => seat.in_person || seat.last_sequence > split_sequence(signed.ballot.sequence).1,
            Seat::Unasked | Seat::NotEntitled => false,
        }
    }

    /// The sequence number of the ballot that counts, if this voter has cast it in this capacity.
    const fn counted_sequence(&self) -> Option<u32> {
        if self.voter.proxy == 0 { self.own_sequence } else { self.election.full.my_sequence }
    }

    /// Whether the gateway says that anybody has cast a ballot for the member whom this one is for.
    fn has_ballot(&self) -> bool {
        match &self.seat {
            Seat::Entitled(seat) => seat.voted,
            Seat::Unasked | Seat::NotEntitled => self.voter.proxy == 0 && self.election.standing().voted.is_some(),
        }
    }

    fn status(&self) -> Option<VotingStatus> {
        match &self.seat {
            Seat::Entitled(seat) => seat.standing.as_ref().map(|standing| standing.status),
            Seat::Unasked | Seat::NotEntitled => (self.voter.proxy == 0).then(|| self.election.standing().status),
        }
    }
}
