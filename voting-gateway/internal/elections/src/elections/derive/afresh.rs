//! Takes those who have withdrawn off a ballot.

use voting_api::VoteDifference;
use voting_core::election::Charter;
use voting_core::entry::Wording;
use voting_core::state::ElectionState;

use super::sheet::{Sheet, with_sheets};
use super::words::{difference, in_every_language};
use crate::elections::preconditions::check_draft;

/// Puts back the answers that an older program let somebody withdraw. Without them, the other side would always win.
pub(super) fn with_all_answers(mut charter: Charter) -> Charter {
    let sheets = Sheet::all(&charter);
    for (contest, sheet) in charter.definition.contests.iter_mut().zip(sheets) {
        let answers = sheet.answers();
        contest.withdrawn.retain(|option| !answers.contains(option));
    }
    charter
}

/// Leaves out the candidates who have withdrawn. Where a question's rules would not fit without them, they stay on it as withdrawn.
pub(super) fn without_withdrawn(charter: Charter) -> Charter {
    let mut charter = with_all_answers(charter);
    for (at, sheet) in Sheet::all(&charter).into_iter().enumerate() {
        let withdrawn = &sheet.contest.withdrawn;
        if !withdrawn.is_empty() {
            let standing: Vec<u16> = (0_u16..).take(sheet.contest.options.len()).filter(|one| !withdrawn.contains(one)).collect();
            charter = with_sheet_if_valid(charter, at, sheet.with_only(&standing));
        }
    }
    charter
}

/// Names those who have left the closed lists of `source`, unless `new` has them again. No comparison of charters finds them.
pub(crate) fn gone_from_lists(source: &ElectionState, new: &Charter) -> Vec<VoteDifference> {
    let mut named = Vec::new();
    for question in (0..=u16::MAX).take(source.definition().contests.len()) {
        let title = source.wording(&Wording::Question { question }).unwrap_or_default();
        let at = place_of_question(new, title, question.into());
        for person in source.determinations().withdrawn_in(question) {
            let Some(name) = source.wording(&Wording::Person { question, person }) else { continue };
            if new.terms.bylaws(at).labels_of(name).is_none() {
                named.push(in_every_language(|language| {
                    let sentence = language.say("result-change-withdrew", &[("names", name), ("number", "one")]);
                    language.say("result-change-in-question", &[("title", title), ("sentence", &sentence)])
                }));
            }
        }
    }
    named
}

/// Finds a question that used to be at `earlier`. Two questions may share a title, and the organiser may have reordered them.
fn place_of_question(new: &Charter, title: &str, earlier: usize) -> usize {
    let contests = &new.definition.contests;
    if contests.get(earlier).is_some_and(|contest| contest.title == title) {
        return earlier;
    }
    contests.iter().position(|contest| contest.title == title).unwrap_or(earlier)
}

/// Names those whom [`without_withdrawn`] could not leave out.
pub(super) fn still_withdrawn(charter: &Charter) -> Vec<VoteDifference> {
    let mut named = Vec::new();
    for contest in &charter.definition.contests {
        for option in contest.withdrawn.iter().filter_map(|option| contest.options.get(usize::from(*option))) {
            named.push(difference("result-change-still-withdrawn", &[("title", &contest.title), ("name", &option.name)]));
        }
    }
    named
}

/// Replaces one question, unless the charter could then not be announced. No other question is affected either way.
pub(super) fn with_sheet_if_valid(charter: Charter, at: usize, sheet: Sheet) -> Charter {
    let mut sheets = Sheet::all(&charter);
    if let Some(place) = sheets.get_mut(at) {
        *place = sheet;
    }
    let changed = with_sheets(charter.clone(), &sheets);
    // With the nominations' hash, the check would leave contradictions in the rules for later.
    let strict = Charter { definition: changed.definition.clone(), terms: changed.terms.clone().with_nominations(None) };
    if check_draft(&strict).is_ok() { changed } else { charter }
}
