//! Preconditions that reject an unworkable election before anyone votes.

use std::collections::BTreeSet;

use voting_api::awaits_nominations;
use voting_api::codes::Code;
use voting_core::count::Role;
use voting_core::count::bylaws::{Bylaws, TieStep};
use voting_core::election::{Charter, DefinitionError, ElectionDefinition, Timing};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::{Size, check_guardable, check_mixable, check_weight};
use voting_wording::Language;

use super::motions::check_sides;
use super::namesakes::check_spellings;
use super::outcome::check_offices_are_traceable;
use super::own_rules::{default_option, is_given, needed_labels};

/// Checks that an election can be held with its roll.
pub fn check(election: &ElectionState, roll: Size, now: Timestamp) -> Result<(), Problem> {
    let definition = election.definition();
    check_nominated(definition)?;
    check_labelled(&election.charter())?;
    // A draft may be older than some of the rules.
    election.charter().check()?;
    check_spellings(&election.charter())?;
    check_offices_are_traceable(&election.charter())?;
    check_sides(&election.charter())?;
    check_end(election, now)?;
    check_voters(definition, roll.voters)?;
    check_mixable(election, roll)?;
    check_weight(definition, roll)
}

/// Checks that an election can be held with this many voters.
pub fn check_voters(definition: &ElectionDefinition, voters: u64) -> Result<(), Problem> {
    if voters == 0 {
        return Err(Problem::new(Code::EmptyRoll, "nobody is on the roll: add voters, then announce the election"));
    }
    if let Some(trustees) = definition.secrecy.trustees()
        && voters < trustees.min_ballots
    {
        let detail = format!(
            "the roll has {voters} voters, and the sums of fewer than {} ballots are not decrypted: add voters, or set up the election with a \
             lower `min_ballots`",
            trustees.min_ballots
        );
        return Err(Problem::new(Code::RollBelowMinBallots, detail));
    }
    check_guardable(definition, voters)
}

/// Like [`Charter::check`], for a draft. Nominees have no labels until the organiser gives them some, which may be after nominations
/// have closed. So contradictions in the rules of such a draft are left for the announcement, or for the call of a vote.
pub fn check_draft(charter: &Charter) -> Result<(), DefinitionError> {
    let is_waiting = |contest: usize| charter.definition.contests.get(contest).is_some_and(awaits_nominations);
    match charter.check() {
        Err(DefinitionError::Bylaws { contest, .. }) if is_waiting(contest) || charter.terms.nominations().is_some() => {
            charter.check_acceptable()
        }
        outcome => outcome,
    }
}

/// Refuses a ballot that nominations have filled while its candidates lack the labels that its rules go by. Elsewhere a candidate
/// without labels may be meant to have none, but a nominee who was overlooked would escape every limit. The label of a reserved seat
/// is only for those who stand for it.
pub fn check_labelled(charter: &Charter) -> Result<(), Problem> {
    if charter.terms.nominations().is_none() {
        return Ok(());
    }
    for (at, (contest, bylaws)) in charter.rules().contests.iter().zip(charter.terms.all_bylaws()).enumerate() {
        let roles = contest.roles(bylaws);
        let is_answer =
            |option: u16| roles.get(usize::from(option)) != Some(&Role::Person) || default_option(bylaws, contest) == Some(option);
        let needed = needed_labels(bylaws);
        for label in needed.iter().copied() {
            let standing =
                (0_u16..).zip(&contest.options).filter(|(option, _)| !contest.withdrawn.contains(option) && !is_answer(*option));
            let lacking = standing.filter(|(_, option)| !is_given(bylaws, label) || is_overlooked(bylaws, &option.name, &needed));
            let names: Vec<&str> = lacking.map(|(_, option)| option.name.as_str()).collect();
            if !names.is_empty() {
                let id = if is_only_capped(bylaws, label) { "refusal-label-needed-for-maximum" } else { "refusal-label-needed" };
                let values = |words: Language| {
                    let quoted: Vec<String> = names.iter().map(|name| words.say("flaw-quoted", &[("text", *name)])).collect();
                    [("title", contest.title.clone()), ("label", label.to_owned()), ("names", words.list(&quoted))]
                };
                let problem = Problem::worded_by(Code::InvalidDefinition, id, values);
                return Err(problem.about(&format!("contests[{at}].rules.candidates")));
            }
        }
    }
    Ok(charter.check()?)
}

/// Whether a label serves only maximums, so that a value of one's own has the same effect as none.
fn is_only_capped(bylaws: &Bylaws, label: &str) -> bool {
    let breaks_ties = bylaws.ties.iter().any(|step| matches!(step, TieStep::Lowest(own) if own == label));
    !breaks_ties && bylaws.limits.iter().all(|limit| limit.label != label || limit.at_least == 0 || limit.value.is_some())
}

/// Admission gives a nominee the label of their reserved seat, so that alone does not show that the organiser has seen to them.
fn is_overlooked(bylaws: &Bylaws, name: &str, needed: &BTreeSet<&str>) -> bool {
    let Some(row) = bylaws.labels_of(name) else { return true };
    let is_for_a_seat = |label: &str| !needed.contains(label) && bylaws.limits.iter().any(|limit| limit.label == label);
    !row.labels.is_empty() && row.labels.keys().all(|label| is_for_a_seat(label.as_str()))
}

/// Refuses a ballot that still keeps places for nominees. It needs no store, so not even a lost one lets such a ballot through.
pub fn check_nominated(definition: &ElectionDefinition) -> Result<(), Problem> {
    let Some(waiting) = definition.contests.iter().find(|contest| awaits_nominations(contest)) else { return Ok(()) };
    Err(Problem::worded(Code::NominationsOpen, "refusal-awaits-nominations", &[("title", &waiting.title)]))
}

/// Checks that there is time left to vote.
pub(crate) fn check_end(election: &ElectionState, now: Timestamp) -> Result<(), Problem> {
    if has_ended(election, now) {
        let detail = format!(
            "the election was to end at {}, which has passed: replace the draft with one that ends later, or cancel the election and set \
             up another",
            election.closes_at()
        );
        return Err(Problem::new(Code::TooLate, detail));
    }
    Ok(())
}

/// Whether an election has fixed times and its end has passed.
pub fn has_ended(election: &ElectionState, now: Timestamp) -> bool {
    election.definition().timing == Timing::Fixed && election.closes_at() <= now
}

#[cfg(test)]
mod tests {
    use voting_core::count::bylaws::{Labelled, Limit};

    use super::*;

    #[test]
    fn the_label_of_a_reserved_seat_does_not_excuse_a_nominee_from_the_others() {
        let mut bylaws = Bylaws::default();
        bylaws.limits.push(Limit::at_least("gender", 1).only_for("woman"));
        bylaws.limits.push(Limit::at_most("employer", 1));
        bylaws.candidates.push(Labelled::new("Ada").with("gender", "woman"));
        bylaws.candidates.push(Labelled::new("Bea").with("gender", "woman").with("employer", "Acme"));
        bylaws.candidates.push(Labelled::new("Cyd"));
        let needed = BTreeSet::from(["employer"]);
        assert_eq!(["Ada", "Bea", "Cyd", "Dee"].map(|name| is_overlooked(&bylaws, name, &needed)), [true, false, false, true]);
        assert!(is_only_capped(&bylaws, "employer"));
        bylaws.limits.push(Limit::at_least("employer", 1));
        assert!(!is_only_capped(&bylaws, "employer"), "a value of one's own would then reserve a seat");
    }
}
