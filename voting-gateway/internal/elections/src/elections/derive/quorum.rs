//! Finds and mends a quorum of weight that an older program put into a question by head, where it counts heads like the ballots.

use voting_api::VoteDifference;
use voting_core::count::bylaws::{Bar, Condition, Measure};
use voting_core::count::{Comparison, QuorumOf, Thresholds};
use voting_core::election::Charter;

use super::sheet::{Sheet, with_sheets};
use super::words::difference;

/// Returns the condition that was meant, if a question has such a quorum.
pub(super) fn intended_quorum(sheet: &Sheet) -> Option<Condition> {
    let stated = sheet.contest.thresholds;
    if !sheet.question.is_by_head || stated.quorum_of() != QuorumOf::Weight {
        return None;
    }
    let quorum = Thresholds { quorum_percent: stated.quorum_percent, ..Thresholds::default() };
    quorum.with_quorum_of(QuorumOf::Weight).conditions(false).pop()
}

/// States such a quorum as a condition, as a new question does.
pub(super) fn with_intended_quorum(mut sheet: Sheet) -> Sheet {
    let Some(condition) = intended_quorum(&sheet) else { return sheet };
    sheet.contest.thresholds = Thresholds { quorum_percent: 0, ..sheet.contest.thresholds }.with_quorum_of(QuorumOf::Voters);
    if !sheet.bylaws.conditions.contains(&condition) {
        sheet.bylaws.conditions.push(condition);
    }
    sheet
}

/// Does that for every question.
pub(super) fn with_intended_quorums(charter: Charter) -> Charter {
    let sheets = Sheet::all(&charter);
    if sheets.iter().all(|sheet| intended_quorum(sheet).is_none()) {
        return charter;
    }
    let mended: Vec<Sheet> = sheets.into_iter().map(with_intended_quorum).collect();
    with_sheets(charter, &mended)
}

/// Whether an older program may have written this for a quorum of weight. It wrote a percentage, and left out the unit.
fn may_have_lost_its_unit(condition: &Condition) -> bool {
    let percentage = Bar::share(Comparison::AtLeast, condition.needs.numerator(), 100);
    *condition == Condition::new(Measure::Turnout, percentage)
}

/// Warns of each question that still has such a quorum, or may have had one.
#[must_use]
pub fn quorums_of_heads(charter: &Charter) -> Vec<VoteDifference> {
    let mut sentences = Vec::new();
    for sheet in Sheet::all(charter) {
        if intended_quorum(&sheet).is_some() {
            sentences.push(difference("result-change-quorum-of-heads", &[("title", &sheet.contest.title)]));
        } else if sheet.question.is_by_head && sheet.bylaws.conditions.iter().any(may_have_lost_its_unit) {
            sentences.push(difference("result-change-quorum-without-unit", &[("title", &sheet.contest.title)]));
        }
    }
    sentences
}
