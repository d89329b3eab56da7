//! Voting in a meeting, and for other members.
//!
//! ```no_run
//! # use voting_client::{Choice, Client, Outcome};
//! # async fn attend(client: Client, link: &str) -> voting_client::Result<()> {
//! let member = client.with_link(link).await?;
//! member.check_in().await?;
//! while let Some(voter) = member.next_question().await? {
//!     println!("{}", voter.question().await?.election.full.title);
//!     for ballot in voter.ballots_to_cast().await? {
//!         let name = ballot.for_member.as_deref().unwrap_or("you");
//!         match ballot.voter.vote([Choice::one("For")]).await? {
//!             Outcome::Recorded(vote) | Outcome::Replaced(vote) => println!("ballot {} is recorded for {name}", vote.code()),
//!             Outcome::AlreadyVoted(_) => println!("an earlier ballot counts for {name}"),
//!         }
//!     }
//! }
//! # Ok(())
//! # }
//! ```
//!
//! A [`Voter`] casts one member's ballot in one election. So each vote and each proxy has a `Voter` of its own, with its own
//! ballots and receipts in the wallet. They all sign with the meeting's key.

use std::sync::Arc;

use voting_api::full::{Meeting, Standing, StandingBallot};
use voting_core::ElectionId;

use super::{Choice, Vote, Voter};
use crate::error::{Result, VoteError};
use crate::meeting::is_over;

/// A ballot that a member may cast: their own, or that of a member whom they represent.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct OpenBallot {
    /// Casts it.
    pub voter: Voter,
    /// The name of the member whom it is for. `None` for one's own.
    pub for_member: Option<String>,
    /// What tells that member from others of the same name, if there are any.
    pub distinction: Option<String>,
    /// Whether it is still to be cast. One's own is, even if a proxy has voted in one's place.
    pub is_due: bool,
    /// Whether a holder cannot cast it, because the member voted early on the same question in an earlier vote.
    pub is_instructed: bool,
}

impl Voter {
    /// Returns this member as a voter in one of the meeting's votes.
    #[must_use]
    pub fn in_vote(&self, vote: ElectionId) -> Self {
        let meeting = Some(self.meeting.unwrap_or(self.election));
        Self { election: vote, meeting, called: None, ..self.clone() }.by_proxy(0)
    }

    /// Returns the voter who casts the ballot of the proxy with this number, or one's own for 0. [`Self::ballots`] lists them.
    #[must_use]
    pub fn by_proxy(&self, proxy: u32) -> Self {
        let (server, Self { election, account, .. }) = (self.client.wallet(), self);
        let wallet = if proxy == 0 { server.voter(*election, account) } else { server.holder(*election, account, proxy) };
        Self { wallet, proxy, ..self.clone() }
    }

    /// Waits until a vote of the meeting is open in which this member has a ballot to cast. Returns them as a voter in it, or
    /// `None` when the meeting is over. It outlasts a restart of the gateway.
    ///
    /// The news of a call brings the vote along, so [`Self::question`] then needs no request.
    pub async fn next_question(&self) -> Result<Option<Self>> {
        let id = self.home().await?;
        let mut meeting: Meeting = self.client.get(&format!("/meetings/{id}?question=true")).await?;
        while !is_over(&meeting) {
            if let Some(voter) = self.due_in(id, &mut meeting).await? {
                return Ok(Some(voter));
            }
            meeting = self.client.await_meeting(format!("/meetings/{id}?after={}&question=true", meeting.height)).await?;
        }
        Ok(None)
    }

    /// Returns this member as a voter in the first open vote in which they have a ballot to cast.
    async fn due_in(&self, id: ElectionId, meeting: &mut Meeting) -> Result<Option<Self>> {
        let called = meeting.question.take();
        let open = meeting.open_votes();
        if open.is_empty() {
            return Ok(None);
        }
        let standing = match &called {
            Some(called) => called.standing.clone(),
            None => self.standing_in(id).await?,
        };
        let due = open.iter().find(|vote| ballots_in(&standing, &vote.id).any(StandingBallot::is_due));
        let Some(vote) = due else { return Ok(None) };
        let called = called.filter(|called| called.election.id == vote.id).map(Arc::from);
        Ok(Some(Self { meeting: Some(id), called, ..self.in_vote(self.client.parse_id(&vote.id)?) }))
    }

    /// Lists the ballots that this member may cast, in an open vote or in an election with proxies.
    pub async fn ballots(&self) -> Result<Vec<OpenBallot>> {
        Ok(self.ballots_by(&self.standing_full().await?))
    }

    pub(super) fn ballots_by(&self, standing: &Standing) -> Vec<OpenBallot> {
        let id = self.election.to_string();
        ballots_in(standing, &id).map(|ballot| self.to_open_ballot(ballot)).collect()
    }

    fn to_open_ballot(&self, ballot: &StandingBallot) -> OpenBallot {
        OpenBallot {
            voter: self.by_proxy(ballot.proxy),
            for_member: ballot.for_member.clone(),
            distinction: ballot.distinction.clone(),
            is_due: ballot.is_due(),
            is_instructed: ballot.proxy > 0 && ballot.instructed == Some(true),
        }
    }

    /// Like [`Self::ballots`], without those that were cast elsewhere. Those that this wallet has signed stay, because it may
    /// still lack their receipts, unless the member has since voted in person.
    pub async fn ballots_to_cast(&self) -> Result<Vec<OpenBallot>> {
        let (standing, id) = (self.standing_full().await?, self.election.to_string());
        let all: Vec<&StandingBallot> = ballots_in(&standing, &id).collect();
        if all.is_empty() {
            let title = self.election().await?.election.full.title;
            return Err(VoteError::NotEntitled { election: self.election, title }.into());
        }
        let mut left = Vec::new();
        for listed in all {
            if listed.proxy > 0 && (listed.in_person || listed.instructed == Some(true)) {
                continue;
            }
            let ballot = self.to_open_ballot(listed);
            if ballot.is_due || ballot.voter.wallet.ballots()?.iter().any(|stored| stored.refused.is_none()) {
                left.push(ballot);
            }
        }
        Ok(left)
    }

    /// Casts the same choices on all [ballots that are left](Self::ballots_to_cast), while the vote is open. Like [`Self::cast`],
    /// it is safe to call again, and may return earlier ballots. To learn whose choices count, [vote](Self::vote) on each.
    pub async fn cast_for_all(&self, choices: impl IntoIterator<Item = Choice>) -> Result<Vec<Vote>> {
        let (choices, mut votes) = (choices.into_iter().collect::<Vec<_>>(), Vec::new());
        for ballot in self.ballots_to_cast().await? {
            votes.push(ballot.voter.cast(choices.clone()).await?);
        }
        Ok(votes)
    }
}

/// Returns a member's ballots in one vote, without those that may answer none of its questions.
pub(super) fn ballots_in<'a>(standing: &'a Standing, vote: &'a str) -> impl Iterator<Item = &'a StandingBallot> {
    let ballots = standing.votes.iter().filter(move |open| open.id == vote).flat_map(|open| &open.ballots);
    ballots.filter(|ballot| ballot.contests.contains(&true))
}
