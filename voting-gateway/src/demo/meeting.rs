//! The demonstration's meeting. It is in session, with two votes on its agenda.

use futures_util::future::BoxFuture;
use voting_api::{NO_END, NO_START, VoteTime};
use voting_core::count::{RequiredMajority, Ties};
use voting_core::election::{
    Charter, Contest, CountMethodId, ElectionDefinition, Phase, ProxyRules, Question, Quorum, ResultVisibility, RevoteRule,
    Secrecy, Timing,
};
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::Voter;

use crate::state::GatewayState;

/// Sets up the meeting and opens it, as far as an earlier attempt has not.
pub(super) fn seed<'a>(state: &'a GatewayState, id: ElectionId, members: &'a [Voter]) -> BoxFuture<'a, Result<(), Problem>> {
    Box::pin(async move {
        state.rolls.seed(id, members).await?;
        let secret = state.elections.invitations(id).server_alone();
        if state.ledgers.chains().election(id).is_none() {
            let mut definition = definition(state, id, "Annual meeting", accounts(), secret.clone());
            "A demonstration: check in, and vote on what the chair asks.".clone_into(&mut definition.description);
            let mut charter = Charter::from(definition).into_meeting(Quorum { members: 1, ..Quorum::default() });
            charter.terms = charter.terms.with_proxies(Some(ProxyRules { most_held: 2, most_percent: None, is_either: false }));
            state.elections.create(charter, &[]).await?;
        }
        let meeting = state.meetings.current(id)?;
        if meeting.phase() >= Phase::Open {
            return Ok(());
        }
        let treasurer =
            Contest::new("Who shall be the treasurer?", CountMethodId::Plurality, ["Ada Lovelace", "Grace Hopper", "Alan Turing"]);
        let needs_majority = Question { majority: Some(RequiredMajority::SIMPLE), ..Question::default() };
        let motion = Question { is_motion: true, ..needs_majority.clone() };
        for (contest, question, secrecy) in [(accounts(), motion, Secrecy::Open), (treasurer, needs_majority, secret)] {
            let digest = Digest::of_parts("voting/demo-vote/v1", &[&id.0, contest.title.as_bytes()]);
            let vote = ElectionId::derived(PartitionId::of_election(id), digest);
            let charter = Charter::from(definition(state, vote, &contest.title.clone(), contest, secrecy));
            state.meetings.create_vote(&meeting, charter.with_questions(Vec::new(), vec![question]), VoteTime::Later).await?;
        }
        state.meetings.open(id).await
    })
}

fn accounts() -> Contest {
    let usual = Contest::new("Approve the annual accounts", CountMethodId::Plurality, ["For", "Against"]);
    Contest { thresholds: usual.thresholds.with_ties(Ties::Fail), ..usual }
}

fn definition(state: &GatewayState, id: ElectionId, title: &str, contest: Contest, secrecy: Secrecy) -> ElectionDefinition {
    ElectionDefinition {
        id,
        title: title.to_owned(),
        description: String::new(),
        contests: vec![contest],
        opens_at: NO_START,
        closes_at: NO_END,
        timing: Timing::Officer,
        revote: RevoteRule::FirstCounts,
        secrecy,
        results: ResultVisibility::AfterClose,
        registrar: state.ledgers.registrar(),
        created_by: "Demo Administrator".to_owned(),
    }
}
