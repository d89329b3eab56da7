//! Gives every voter one vote in a charter, unless its rules say otherwise.

use voting_core::count::QuorumOf;
use voting_core::count::bylaws::{Base, Condition, Unit};
use voting_core::election::{Charter, Question};

/// Returns the charter with every question counted by head.
pub fn by_head(Charter { definition, terms }: Charter) -> Charter {
    let questions = (0..definition.contests.len()).map(|at| Question { is_by_head: true, ..terms.question(at).clone() }).collect();
    let audiences = terms.audiences().to_vec();
    Charter { definition, terms: terms.with_questions(audiences, questions) }
}

/// Returns the title of a question whose rules would change their meaning if it were counted by head. That is so for a quorum of
/// weight, and for a condition that goes by weight or asks for a fixed number of votes.
pub fn condition_by_weight(Charter { definition, terms }: &Charter) -> Option<&str> {
    let needs_weights = |at: usize, condition: &Condition| {
        let is_fixed = matches!(condition.base(), None | Some(Base::RootOfEntitled));
        let weighs_votes = condition.measure.needs_ballots() && !condition.counts_heads(terms.question(at).is_by_head);
        weighs_votes && (is_fixed || condition.by == Some(Unit::Weight))
    };
    for (at, contest) in definition.contests.iter().enumerate() {
        let has_quorum = contest.thresholds.quorum_percent > 0;
        let weighs_turnout = has_quorum && contest.thresholds.quorum_in_effect(terms.question(at).is_by_head) == QuorumOf::Weight;
        if weighs_turnout || terms.bylaws(at).conditions.iter().any(|condition| needs_weights(at, condition)) {
            return Some(&contest.title);
        }
    }
    None
}
