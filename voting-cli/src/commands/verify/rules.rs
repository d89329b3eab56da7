//! States the rules under which a meeting's vote was counted, or a decision taken in its place.

use voting_core::state::ElectionState;
use voting_gateway_statements::counted::weights;
use voting_wording::Language;

use crate::decision::{more_for, rules};
use crate::question::own_rules;

/// Returns a question's majority and its other usual rules, for a vote whose result goes on to state the rest.
pub(super) fn usual_rules(vote: &ElectionState, at: usize) -> Vec<String> {
    let Some(contest) = vote.rules().contests.get(at) else { return Vec::new() };
    rules(contest, vote.terms(), at)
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
    let mut lines = vec![more_for()];
    lines.extend(weights(motion.terms(), 0, Language::ENGLISH));
    lines.extend(group(motion, 0));
    lines
}

fn group(vote: &ElectionState, at: usize) -> Option<String> {
    vote.terms().audience_name(at).map(|name| Language::ENGLISH.only_for(name))
}
