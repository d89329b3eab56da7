//! What to tell people about the corrections of an election, and about the one that it replaces or is replaced by.

use voting_client::api::full::Election;
use voting_client::api::{CorrectionModel, ReplacedElection, WordingPlace};
use voting_client::voter::option_named;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Contest, Terms};
use voting_gateway_statements::corrections::correction;
use voting_wording::Language;

use crate::local_time::format_reported_in_full;

/// Describes them in one line each.
pub(crate) fn describe(election: &Election) -> String {
    let successor =
        election.replaced_by.as_ref().map(|id| format!("The election {id} has replaced this one. Ballots count only there.\n"));
    let draft = election.replacement_draft.as_ref().map(|id| format!("The draft {id} is to replace this election.\n"));
    let line = |made: &CorrectionModel| correction(made, &format_reported_in_full(&made.at), Language::ENGLISH) + "\n";
    let corrections = election.corrections.iter().filter(|made| made.carried_from.is_none()).map(line);
    election.replaces.iter().map(replacement).chain(successor).chain(draft).chain(corrections).collect()
}

/// Says that somebody was withdrawn after the announcement.
pub(crate) fn describe_withdrawal(name: &str, at: &str, reason: &str) -> String {
    format!("{name} was left out of the count at {at}: {reason}")
}

/// Returns the newest correction of an option's name. Both indexes count from 0.
pub(crate) fn corrected_name(corrections: &[CorrectionModel], question: usize, option: usize) -> Option<&str> {
    let newest = corrections.iter().rfind(|made| {
        made.place == WordingPlace::Option
            && made.question.map(usize::from) == Some(question)
            && made.option.map(usize::from) == Some(option)
    });
    newest.map(|made| made.corrected.as_str())
}

/// Returns the newest correction of a name on a closed list. `person` is an index among the rules' candidates.
pub(crate) fn corrected_person(corrections: &[CorrectionModel], question: usize, person: usize) -> Option<&str> {
    let newest = corrections
        .iter()
        .rfind(|made| made.question.map(usize::from) == Some(question) && made.person.map(usize::from) == Some(person));
    newest.map(|made| made.corrected.as_str())
}

/// Returns a question and its own rules with the corrected names, for finding the option that somebody has typed.
pub(crate) fn corrected(at: usize, contest: &Contest, bylaws: &Bylaws, corrections: &[CorrectionModel]) -> (Contest, Bylaws) {
    let (mut contest, mut bylaws) = (contest.clone(), bylaws.clone());
    for (index, option) in contest.options.iter_mut().enumerate() {
        if let Some(name) = corrected_name(corrections, at, index) {
            bylaws.rename_option(&option.name, name);
            name.clone_into(&mut option.name);
        }
    }
    (contest, bylaws)
}

/// Returns a question and its own rules as they were announced, and after each correction.
pub(crate) fn versions(at: usize, contest: &Contest, bylaws: &Bylaws, corrections: &[CorrectionModel]) -> Vec<(Contest, Bylaws)> {
    (0..=corrections.len()).map(|made| corrected(at, contest, bylaws, &corrections[..made])).collect()
}

/// Finds an option by any name that it has had. The ledger never gives that name to another option.
pub(crate) fn option_ever_named(at: usize, contest: &Contest, corrections: &[CorrectionModel], typed: &str) -> Option<u16> {
    let all: Vec<Contest> = versions(at, contest, Bylaws::none(), corrections).into_iter().map(|(version, _)| version).collect();
    option_in_any(&all, typed)
}

/// Finds an option in any version of a question. An exact name comes first, because two names may differ only in case.
pub(crate) fn option_in_any(versions: &[Contest], typed: &str) -> Option<u16> {
    for version in versions {
        if let Some(index) = version.options.iter().position(|option| option.name == typed) {
            return u16::try_from(index).ok();
        }
    }
    versions.iter().find_map(|version| option_named(version, typed))
}

/// Writes a corrected name together with the one that was announced.
pub(crate) fn with_original(corrected: &str, original: &str) -> String {
    Language::ENGLISH.say("result-correction-name", &[("new", corrected), ("old", original)])
}

/// Puts the newest correction before an option's name, as the minutes do.
pub(crate) fn mark_name(name: &mut String, corrections: &[CorrectionModel], question: usize, option: usize) {
    if let Some(corrected) = corrected_name(corrections, question, option).filter(|corrected| *corrected != name.as_str()) {
        *name = with_original(corrected, name);
    }
}

/// Marks the corrected names in questions, which come with their indexes. They are then only fit to be shown.
pub(crate) fn marked(mut questions: Vec<(usize, Contest)>, corrections: &[CorrectionModel]) -> Vec<(usize, Contest)> {
    for (at, contest) in &mut questions {
        for (index, option) in contest.options.iter_mut().enumerate() {
            mark_name(&mut option.name, corrections, *at, index);
        }
    }
    questions
}

/// Marks the same names in the questions' own rules, which find their options by name. Also marks the people on closed lists who
/// were corrected or have withdrawn.
pub(crate) fn marked_terms(terms: Terms, election: &Election) -> Terms {
    let mut all = terms.all_bylaws().to_vec();
    for (at, (bylaws, contest)) in all.iter_mut().zip(&election.contests).enumerate() {
        for (index, option) in contest.options.iter().enumerate() {
            if let Some(corrected) = corrected_name(&election.corrections, at, index).filter(|name| *name != option.name) {
                bylaws.rename_option(&option.name, &with_original(corrected, &option.name));
            }
        }
        for (index, person) in bylaws.candidates.iter_mut().enumerate() {
            if let Some(corrected) = corrected_person(&election.corrections, at, index).filter(|name| *name != person.name) {
                person.name = with_original(corrected, &person.name);
            }
            if contest.withdrawn_people.iter().any(|gone| usize::from(gone.option) == contest.options.len() + index) {
                person.name.push_str(" (withdrawn)");
            }
        }
    }
    terms.with_bylaws(all)
}

/// Names a text of an election. `question` counts from 0.
pub(crate) fn place(place: WordingPlace, question: Option<u16>) -> String {
    let number = question.map_or(0, |at| u32::from(at) + 1);
    match place {
        WordingPlace::Title => "the title".to_owned(),
        WordingPlace::Description => "the description".to_owned(),
        WordingPlace::Question => format!("question {number}"),
        WordingPlace::QuestionText => format!("the wording of question {number}"),
        WordingPlace::Option | WordingPlace::OptionDescription => format!("a choice in question {number}"),
        WordingPlace::Person => format!("a name on a list in question {number}"),
        _ => "the wording".to_owned(),
    }
}

fn replacement(earlier: &ReplacedElection) -> String {
    let which = earlier.id.as_ref().map_or_else(|| "an earlier election".to_owned(), |id| format!("the election {id}"));
    let void = if earlier.was_open { " Ballots cast there do not count." } else { "" };
    let known = if earlier.result_may_be_known { " Somebody may have seen its running totals." } else { "" };
    let reason = earlier.reason.as_ref().map(|reason| format!(" Reason: {reason}")).unwrap_or_default();
    format!("This election replaces {which}.{void}{known}{reason}\n")
}
