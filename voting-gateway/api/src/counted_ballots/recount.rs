//! Finds the command that counts a file of ballots as its election did, and says what such a count cannot know.

use voting_core::count::bylaws::{Base, Condition, Measure};
use voting_core::count::findings::{Findings, Reason};
use voting_core::count::{CountMethodId, Edition, Lot, Roll};
use voting_core::entry::Wording;
use voting_core::report::{command_as_counted, command_for, command_under};
use voting_core::state::ElectionState;

/// Returns the roll that a question's conditions refer to. In a meeting, that is either all members or those present.
#[must_use]
pub fn roll(election: &ElectionState, at: usize) -> Roll {
    let is_of_all = !election.terms().bylaws(at).is_empty() && refers_to(election, at, &[Base::Entitled, Base::RootOfEntitled]);
    if is_of_all { election.members_in(at) } else { election.roll_of(at) }
}

/// Whether a count of a question's ballots needs a file of rules. No option can give a question's own rules, or say that a
/// voter had several marks.
#[must_use]
pub fn needs_rules(election: &ElectionState, at: usize) -> bool {
    let contest = &election.rules().contests[at];
    let has_several_marks = contest.method == CountMethodId::Plurality && contest.max > 1;
    has_several_marks || !election.terms().bylaws(at).is_empty()
}

/// Returns the command for a file of ballots and a file of rules. It names the latter only if the count [needs it](needs_rules).
#[must_use]
pub fn command(election: &ElectionState, at: usize, files: (&str, &str), is_weighted: bool) -> String {
    if !needs_rules(election, at) {
        return plain_command(election, at, files.0, is_weighted);
    }
    let bylaws = election.terms().bylaws(at);
    let withdrawn: Vec<u16> = election.determinations().withdrawn_in(at as u16).collect(); // an election has far fewer contests
    let bylaws = bylaws.without_people(&withdrawn);
    let contest = &election.rules().contests[at];
    let command = command_under(files, (contest, bylaws.as_ref()), election.findings(at), roll(election, at), is_weighted);
    as_counted(&command, election, at)
}

/// Returns the command for a question that needs no file of rules.
#[must_use]
pub fn plain_command(election: &ElectionState, at: usize, file: &str, is_weighted: bool) -> String {
    as_counted(&command_for(file, &election.rules().contests[at], roll(election, at), is_weighted), election, at)
}

/// Says what the conditions need, if neither a file of ballots nor an option of its count can give it.
#[must_use]
pub fn not_in_file(election: &ElectionState, at: usize, is_weighted: bool) -> Option<String> {
    let bylaws = election.terms().bylaws(at);
    let rules = election.terms().rules_for(at, &election.rules().contests[at]);
    let has_weights = election.roll_weight().is_some_and(|weight| weight != election.roll_size());
    let in_other_unit = |condition: &Condition| match rules.counts_heads(condition) {
        true => is_weighted && condition.measure.needs_ballots(),
        false => has_weights && rules.is_in_other_unit(condition),
    };
    let needs_attendees = refers_to(election, at, &[Base::Present]) && roll(election, at).voters != election.entitled_in(at).voters;
    let what = if !bylaws.groups().is_empty() {
        "who is in which group"
    } else if needs_attendees || bylaws.conditions.iter().any(|condition| condition.measure == Measure::Attendance) {
        "who attended"
    } else if bylaws.conditions.iter().any(in_other_unit) {
        "both the heads and the weights"
    } else {
        return None;
    };
    Some(format!("the rules depend on {what}, which a file of ballots does not show"))
}

/// Says why a count of the file may differ from the certified one, if somebody was left out for having won another question.
/// A file can leave them out only as withdrawn, which takes their votes out of a majority or threshold too.
#[must_use]
pub fn why_it_differs(certified: &Findings) -> Option<String> {
    for passed in &certified.passed_over {
        if let Reason::OtherOffice { question } = &passed.reason {
            let name = &passed.who.name;
            return Some(format!(
                "{name} was left out for having won “{question}”, but a count of a file can only treat them as withdrawn"
            ));
        }
    }
    None
}

/// Says which names have been corrected, if any, because a count of the file shows only the original ones.
#[must_use]
pub fn corrected_names(election: &ElectionState, at: usize) -> Option<String> {
    let question = at as u16; // an election has far fewer contests
    let options = (0_u16..).take(election.rules().contests[at].options.len()).map(|option| Wording::Option { question, option });
    let people = (0_u16..).take(election.terms().bylaws(at).candidates.len()).map(|person| Wording::Person { question, person });
    let mut changes = Vec::new();
    for place in options.chain(people) {
        let names = election.original_wording(&place).zip(election.wording(&place));
        if let Some((original, corrected)) = names.filter(|(original, corrected)| original != corrected) {
            changes.push(format!("`{original}` was corrected to `{corrected}`"));
        }
    }
    if changes.is_empty() {
        return None;
    }
    Some(format!("{}; the export has the names as the ballots did, and so will its count", changes.join(", and ")))
}

/// Returns the names of those who have withdrawn from closed lists. No format can mark them.
#[must_use]
pub fn withdrawn_from_lists(election: &ElectionState, contest: usize) -> Vec<&str> {
    let people = &election.terms().bylaws(contest).candidates;
    let withdrawn = election.determinations().withdrawn_in(contest as u16); // an election has far fewer contests
    withdrawn.filter_map(|person| people.get(usize::from(person))).map(|person| person.name.as_str()).collect()
}

/// Adds who left a closed list, the election's lot, and its edition where that matters.
fn as_counted(command: &str, election: &ElectionState, at: usize) -> String {
    let bylaws = election.terms().bylaws(at);
    let names = withdrawn_from_lists(election, at);
    let lot = election.lot_seed().map(|seed| Lot { seed, contest: at as u16 }); // an election has far fewer contests
    let matters = Edition::matters_for(&election.rules().contests[at], bylaws);
    command_as_counted(command, &names, lot, if matters { election.edition() } else { Edition::LATEST })
}

fn refers_to(election: &ElectionState, at: usize, bases: &[Base]) -> bool {
    let rules = election.terms().rules_for(at, &election.rules().contests[at]);
    rules.conditions().iter().filter_map(Condition::base).any(|base| bases.contains(&base))
}
