//! States a decision without ballots, and the rules that it had to meet. A ballot states its own.

use voting_api::motions::is_proposal;
use voting_api::{DecisionModel, UncheckedBecause};
use voting_core::count::internal::QuestionRules;
use voting_core::count::{Edition, RequiredMajority};
use voting_core::state::ElectionState;
use voting_gateway_mail::template::own_rules::{Place, read_back};
use voting_gateway_statements::counted::with_detail;
use voting_gateway_statements::declared::sentence;
use voting_wording::Language;

use crate::elections::derive::standing;
use crate::elections::outcome::seat_names;

/// States the outcome and how it was reached, with the seat of each winner if the seats have names. `vote` is as for [`decision_rules`].
pub fn decision_sentence(decision: &DecisionModel, vote: Option<&ElectionState>, words: Language) -> String {
    let mut decision = decision.clone();
    if let Some(vote) = vote
        && takes_place_of_ballot(&decision)
    {
        for (name, seat) in decision.elected.iter_mut().zip(seat_names(vote.terms().bylaws(0))) {
            *name = with_detail(name, Some(&seat));
        }
    }
    sentence(words, &decision)
}

/// `vote` is the decision's subject, if that was set up as a vote. A simple majority goes without saying, unless it is in doubt.
pub fn decision_rules(decision: &DecisionModel, vote: Option<&ElectionState>, words: Language) -> Vec<String> {
    if !takes_place_of_ballot(decision) {
        return Vec::new();
    }
    let mut rules = vote.map(|vote| special_rules(vote, words)).unwrap_or_default();
    let elects = vote.is_some_and(|vote| !vote.rules().contests.iter().any(is_proposal)) || !decision.elected.is_empty();
    let is_in_doubt = decision.unchecked.is_some_and(|because| because != UncheckedBecause::Rule);
    if rules.is_empty() && is_in_doubt && !elects {
        rules.push(words.text("result-rule-more-for"));
    }
    if let Some(first) = rules.first_mut() {
        *first = words.labelled("result-rule-label", first);
    }
    rules
}

/// A casting vote only adds to a ballot, and a vote can be changed once its decision is taken back.
const fn takes_place_of_ballot(decision: &DecisionModel) -> bool {
    decision.contest.is_none() && decision.retracted_at.is_none()
}

fn special_rules(vote: &ElectionState, words: Language) -> Vec<String> {
    let charter = standing(vote);
    let completed = charter.rules();
    let Some(contest) = completed.contests.first() else { return Vec::new() };
    let rules = charter.terms.rules_for(0, contest);
    let mut bylaws = rules.bylaws.clone();
    let is_usual = bylaws.is_empty() && is_proposal(contest) && contest.thresholds.required() == Some(RequiredMajority::SIMPLE);
    if !is_usual {
        bylaws.conditions = rules.conditions();
    }
    // Early voters count for nothing here, as the latest edition says of the attendance.
    read_back(Edition::LATEST, QuestionRules { bylaws: &bylaws, ..rules }, Place::FirstInVote, words)
}
