//! A meeting's further rules, as the API and the ledger state them.

use voting_api::full::Fields;
use voting_api::{MeetingRules, QuorumStatus};
use voting_core::entry::Procedure;
use voting_core::state::{ElectionState, QuorumCount};
use voting_gateway_base::problem::Problem;

/// Returns a meeting's further rules. Those that it does not have are left out.
pub fn rules(meeting: &ElectionState) -> MeetingRules {
    let procedure = meeting.proceedings().procedure();
    let rules = Fields::<MeetingRules> {
        casting_vote: procedure.has_casting_vote.then_some(true),
        second_call_quorum: procedure.second_call.map(Into::into),
        outside_holders: procedure.allows_representatives.then_some(true),
    };
    rules.build()
}

/// Checks the rules of a request, and returns them as the ledger has them.
pub fn procedure(rules: MeetingRules) -> Result<Procedure, Problem> {
    let second_call = rules.second_call_quorum.map(|rule| rule.quorum()).transpose();
    let mut procedure = Procedure::default();
    procedure.has_casting_vote = rules.casting_vote.unwrap_or(false);
    procedure.second_call =
        second_call.map_err(|error| Problem::invalid_field("rules.second_call_quorum", error).translated("reason-quorum", &[]))?;
    procedure.allows_representatives = rules.outside_holders.unwrap_or(false);
    Ok(procedure)
}

pub fn quorum_status(count: QuorumCount) -> QuorumStatus {
    QuorumStatus { counted: count.counted.into(), needed: count.needed.into(), met: count.is_met() }
}
