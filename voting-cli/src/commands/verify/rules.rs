//! States the rules under which a meeting's vote was counted, or a decision taken in its place.

use voting_core::state::ElectionState;

use crate::decision::{BY_HEAD, MORE_FOR};
use crate::question::{conditions, own_rules};

/// Returns a question's majority and its other usual rules, for a vote whose result goes on to state the rest.
pub(super) fn usual_rules(vote: &ElectionState, at: usize) -> Vec<String> {
    let Some(contest) = vote.rules().contests.get(at) else { return Vec::new() };
    let mut lines = conditions(contest, vote.terms().question(at));
    // On its own it would pass for the majority. The question's own rules state both.
    if vote.terms().bylaws(at).conditions.iter().any(|condition| condition.measure.is_per_option()) {
        lines.retain(|line| line != MORE_FOR);
    }
    lines
}

/// Returns all the rules of a question.
pub(super) fn all_rules(vote: &ElectionState, at: usize) -> Vec<String> {
    let Some(contest) = vote.rules().contests.get(at) else { return Vec::new() };
    let terms = vote.terms();
    let mut lines = usual_rules(vote, at);
    lines.extend(group(vote, at));
    lines.extend(own_rules(contest, terms, at, vote.edition()));
    lines
}

/// Returns the rules of an amendment, which has only the voters and the weights of its motion.
pub(super) fn amendment_rules(motion: &ElectionState) -> Vec<String> {
    let mut lines = vec!["an amendment needs more votes for than against".to_owned()];
    if motion.terms().question(0).is_by_head {
        lines.push(BY_HEAD.to_owned());
    }
    lines.extend(group(motion, 0));
    lines
}

fn group(vote: &ElectionState, at: usize) -> Option<String> {
    let name = vote.terms().audience_name(at)?;
    Some(format!("only for: {name}"))
}
