//! What all proceedings have in common: people's text is tidied, and what is out of order is refused with advice for the chair.

use voting_api::AmendmentStatus;
use voting_api::codes::Code;
use voting_core::election::{MAX_TITLE_BYTES, Phase};
use voting_core::entry::Decision;
use voting_core::ids::ItemId;
use voting_core::state::{ElectionState, LedgerState};
use voting_core::text::{check_line, check_paragraph, tidied};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::text::paragraphs;
use voting_gateway_elections::agenda::{Business, Item, Moved};
use voting_wording::Language;

pub(super) fn item_id(id: &str) -> Result<ItemId, Problem> {
    id.parse().map_err(|_| Code::NoItem.into())
}

/// Tidies a text of one line, such as a title or a name.
pub(super) fn line(field: &str, text: &str) -> Result<String, Problem> {
    line_within(field, text, MAX_TITLE_BYTES)
}

pub(super) fn line_within(field: &str, text: &str, max_bytes: usize) -> Result<String, Problem> {
    let text = tidied(text).into_owned();
    check_line(&text, max_bytes).map_err(|reason| malformed(field, reason))?;
    Ok(text)
}

/// Tidies a text that may be empty, or have several lines.
pub(super) fn passage(field: &str, text: &str, max_bytes: usize) -> Result<String, Problem> {
    let text = paragraphs(text);
    check_paragraph(&text, max_bytes).map_err(|reason| malformed(field, reason))?;
    Ok(text)
}

pub(super) fn invalid(field: &str, id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::InvalidProceeding, id, values).about(field)
}

/// Refuses a text or a time in the words of the library that has checked it.
pub(super) fn malformed(field: &str, reason: impl std::fmt::Display) -> Problem {
    Problem::about_field(Code::InvalidProceeding, field, reason)
}

/// Refuses those who are named as elected, with a message that lists people.
pub(super) fn wrong_choice<const N: usize>(id: &str, values: impl Fn(Language) -> [(&'static str, String); N]) -> Problem {
    Problem::worded_by(Code::InvalidProceeding, id, values).about("elected")
}

pub(super) fn out_of_order(id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::OutOfOrder, id, values)
}

pub(super) fn check_not_over(meeting: &ElectionState) -> Result<(), Problem> {
    if meeting.phase() > Phase::Open {
        return Err(Problem::new(Code::WrongPhase, "the meeting is over, so its record can no longer be changed"));
    }
    Ok(())
}

/// Accepts a meeting from its opening to its close, also while it is adjourned.
pub(super) fn check_open(meeting: &ElectionState) -> Result<(), Problem> {
    if meeting.phase() < Phase::Open {
        return Err(Problem::new(Code::WrongPhase, "the meeting has not begun: open it first"));
    }
    check_not_over(meeting)
}

pub(super) fn check_sitting(meeting: &ElectionState) -> Result<(), Problem> {
    check_open(meeting)?;
    if meeting.proceedings().is_adjourned() {
        return Err(Problem::new(Code::Adjourned, "the meeting is adjourned: resume it first"));
    }
    Ok(())
}

pub(super) fn check_nobody_is_voting(state: &LedgerState, meeting: &ElectionState) -> Result<(), Problem> {
    match state.votes_of(meeting).find(|vote| vote.phase() == Phase::Open && vote.is_called()) {
        Some(vote) => {
            let detail = format!("members are still voting on `{}`: close or cancel that vote first", vote.definition().title);
            Err(Problem::new(Code::VoteInProgress, detail))
        }
        None => Ok(()),
    }
}

pub(super) fn already_decided(decision: &Decision) -> Problem {
    let detail = format!("`{}` has been declared decided: if that was a mistake, take the decision back first", decision.title);
    Problem::new(Code::AlreadyDecided, detail)
}

/// Refuses an item or an amendment on which a decision stands in place of a ballot.
pub(super) fn check_undecided(business: &Business<'_>) -> Result<(), Problem> {
    business.decision().map_or(Ok(()), |decision| Err(already_decided(decision)))
}

pub(super) fn check_not_being_amended(item: &Item<'_>) -> Result<(), Problem> {
    let Some(moved) = item.pending() else { return Ok(()) };
    let id = match moved.own.ballots().last().map(ElectionState::phase) {
        None => "refusal-amendment-undecided",
        Some(Phase::Open) => "refusal-amendment-open",
        Some(Phase::Published) => "refusal-amendment-tied",
        Some(Phase::Tallied) => "refusal-amendment-counted",
        Some(_) if moved.own.ballots().any(ElectionState::may_have_open_tie) => "refusal-amendment-maybe-tied",
        Some(_) => "refusal-amendment-closed",
    };
    Err(out_of_order(id, &[("title", item.title())]))
}

/// Refuses to decide an amendment anew once the meeting has built on its outcome.
pub(super) fn check_unsettled(item: &Item<'_>, moved: &Moved<'_>) -> Result<(), Problem> {
    if moved.is_unsettled {
        return Ok(());
    }
    if moved.status == AmendmentStatus::Withdrawn {
        return Err(out_of_order("refusal-amendment-withdrawn", &[]));
    }
    check_undecided(&item.own)?;
    if item.is_waiting() {
        return Err(out_of_order("refusal-amendment-built-on", &[]));
    }
    Err(out_of_order("refusal-amendments-final", &[("title", item.title())]))
}
