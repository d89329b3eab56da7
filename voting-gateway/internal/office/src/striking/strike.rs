//! A proposal to strike voters, and whether an election can take it.

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::entry::StruckVoter;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::{Problem, standing};
use voting_gateway_ledger::keyring::ElectionSecret;
use voting_gateway_rolls::proposals::Proposal;

/// A proposal to strike voters from the roll.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Strike {
    pub(super) voters: Vec<Named>,
    /// The public reason.
    pub(super) reason: String,
}

/// A voter, as the roll had them at the time of the request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Named {
    pub(super) label: String,
    pub(super) name: String,
    /// Their weight and groups, as a certification states them.
    pub(super) entitlement: u64,
    /// Whether they can be told by email.
    pub(super) by_mail: bool,
}

impl Proposal for Strike {
    const PATH_PREFIX: &'static str = "strike:";
}

impl Strike {
    /// Returns those who are not struck yet, in the order of their pseudonyms. The order of a request might name them.
    pub(super) fn remaining(&self, election: &ElectionState, secret: &ElectionSecret) -> Vec<StruckVoter> {
        let all = self.voters.iter().map(|voter| StruckVoter::new(secret.pseudonym(&voter.label), voter.entitlement));
        let mut remaining: Vec<_> = all.filter(|voter| !election.determinations().is_struck(&voter.pseudonym)).collect();
        remaining.sort_by_key(|voter| voter.pseudonym);
        remaining
    }

    /// Checks that the ledger would accept it. The ledger's own refusal could not say which voter is in the way.
    pub(super) fn check(&self, election: &ElectionState, secret: &ElectionSecret) -> Result<(), Problem> {
        check_may_strike(election)?;
        for Named { label, .. } in &self.voters {
            let voter = secret.pseudonym(label);
            if election.paper().is_some_and(|paper| paper.is_marked(&voter)) {
                return Err(Problem::worded(Code::InvalidStrike, "refusal-strike-on-paper", &[("label", label)]));
            }
            if election.frozen_roll().is_some() && election.voter(&voter).is_none() {
                return Err(Problem::worded(Code::InvalidStrike, "refusal-strike-not-on-roll", &[("label", label)]));
            }
        }
        let remaining = self.remaining(election, secret);
        if !remaining.is_empty() {
            election.check_strike(&remaining, &self.reason)?;
        }
        Ok(())
    }
}

/// Checks that anybody can be struck from an election's roll now.
pub(super) fn check_may_strike(election: &ElectionState) -> Result<(), Problem> {
    let too_soon = |detail: &str| Err(Problem::new(Code::WrongPhase, detail));
    match election.phase() {
        Phase::Draft | Phase::Ready => too_soon("the election is not announced yet: remove voters from its roll directly"),
        _ if !election.terms().allow_striking() => Err(Code::StrikingNotAnnounced.into()),
        _ if election.determinations().is_roll_final() => Err(Code::RollFinal.into()),
        Phase::Scheduled => too_soon("voters can be struck once voting has opened"),
        Phase::Open | Phase::Closed => Ok(()),
        phase => Err(Problem::new(Code::WrongPhase, format!("{}: nobody can be struck from its roll any more", standing(phase)))),
    }
}
