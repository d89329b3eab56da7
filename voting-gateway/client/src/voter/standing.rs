//! Asking the gateway what a voter is entitled to.

use http::Method;
use voting_api::full::StandingBallot;
use voting_api::{EntitlementModel, ParsedElection};
use voting_core::ElectionId;
use voting_core::ballot::{proxy_sequence, split_sequence};
use voting_core::election::Terms;

use super::Voter;
use super::meeting::ballots_in;
use crate::error::{Error, Result};
use crate::problem::Problem;

/// What the gateway says about one voter. It is only asked if the election has audiences or paper.
#[derive(Debug)]
pub(super) enum Standing {
    Unasked,
    Known(EntitlementModel),
    /// It does not know the voter. That matters only to a new ballot.
    Refused(Box<Problem>),
}

/// What the gateway says about one ballot, in a vote or in an election with proxies.
#[derive(Debug)]
pub(super) enum Seat {
    /// It is an ordinary election, or the gateway does not know who asks.
    Unasked,
    Entitled(StandingBallot),
    NotEntitled,
}

impl Voter {
    /// Asks whether this ballot may be cast. What `election` says about the caller is replaced by what holds for that ballot.
    pub(super) async fn seat(&self, election: &mut ParsedElection, home: ElectionId) -> Result<Seat> {
        if election.full.meeting.is_none() && election.full.proxies.is_none() {
            return Ok(if self.proxy == 0 { Seat::Unasked } else { Seat::NotEntitled });
        }
        // A number beyond the voter's own range would name somebody else's proxy.
        election.full.least_sequence =
            election.full.least_sequence.map(|least| proxy_sequence(self.proxy, split_sequence(least).1));
        let standing = match self.standing_in(home).await {
            Err(Error::Refused(problem)) if self.proxy == 0 && problem.status < 500 && !problem.is_busy() => {
                election.full.my_sequence = None;
                return Ok(Seat::Unasked);
            }
            standing => standing?,
        };
        let ballot = ballots_in(&standing, &self.election.to_string()).find(|ballot| ballot.proxy == self.proxy).cloned();
        let last = ballot.as_ref().map_or(0, |ballot| split_sequence(ballot.last_sequence).1);
        election.my_key = self.key_in(&standing)?;
        election.full.my_sequence = Some(proxy_sequence(self.proxy, last));
        election.full.my_weight = election.full.my_weight.filter(|_| self.proxy == 0);
        Ok(ballot.map_or(Seat::NotEntitled, Seat::Entitled))
    }

    pub(super) async fn entitlement(&self, terms: &Terms) -> Result<Standing> {
        if self.proxy > 0 || (terms.audiences().is_empty() && terms.paper().is_none()) {
            return Ok(Standing::Unasked);
        }
        let path = format!("/elections/{}/entitlement", self.election);
        let answer = match &self.credential {
            Some(key) => self.client.discreet(Method::GET, format!("{path}?key={}", key.public())).fetch().await,
            None => self.client.get(&path).await,
        };
        match answer {
            Err(Error::Refused(problem)) if problem.status < 500 && !problem.is_busy() => Ok(Standing::Refused(problem)),
            answer => answer.map(Standing::Known),
        }
    }
}
