//! A question's own rules in a file. A request may leave to its rules what a draft has in the question, such as the seats.

use voting_api::fitting::{Venue, fill_in, fitted};
use voting_api::full::NewContest;
use voting_api::{OptionModel, RulesDocument};
use voting_ballot_files::rules::RulesFile;
use voting_core::election::CountMethodId;

/// Returns the rules of a question, unless it has none or they cannot be read.
pub(super) fn rules_of(question: &NewContest) -> Option<RulesFile> {
    RulesFile::from_json(&question.rules.as_ref()?.to_value()).ok()
}

/// Gives a question these rules. If it has no options, their candidates or lists become those.
pub fn set_rules(question: &mut NewContest, mut rules: RulesFile) {
    let present = CountMethodId::from(question.method);
    if question.options.is_empty() && question.nominated != Some(true) && question.motion != Some(true) {
        let names = rules.options(rules.contest_method(Some(present)).unwrap_or(present));
        question.options = names.into_iter().map(|name| OptionModel { name, description: String::new() }).collect();
    }
    // A table may only have been there for its names.
    if rules.bylaws.candidates.iter().all(|candidate| candidate.labels.is_empty()) {
        rules.bylaws.candidates.clear();
    }
    question.rules = (rules != RulesFile::default()).then(|| RulesDocument::of(&rules));
}

/// Gives a question what it leaves to its rules, and leaves only the rest in those, as a gateway would. Rules that a gateway would
/// refuse stay as they are.
pub(super) fn spell_out(question: &mut NewContest) {
    let Some(file) = rules_of(question).or_else(|| question.rules.is_none().then(RulesFile::default)) else { return };
    let mut spelt = question.clone();
    fill_in(&mut spelt, &file);
    let Ok(mut bylaws) = fitted(&mut spelt, &file, Venue::Election) else { return };
    // These follow from the number of candidates, and from the steps for ties.
    bylaws.allows_vacancies = false;
    spelt.ties = spelt.ties.filter(|_| bylaws.ties.is_empty());
    spelt.rules = (!bylaws.is_empty()).then(|| RulesDocument::from(&bylaws));
    *question = spelt;
}
