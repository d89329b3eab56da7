//! Refuses a decision that the count contradicts, and says what the chair can do instead.

use voting_api::OpenTie;
use voting_core::declared::{Contradiction, Judgement, Moment, judge, vote_of};
use voting_core::election::Entitlement;
use voting_core::entry::{Decision, Ruling};
use voting_core::state::ElectionState;
use voting_core::text::join_with_and;

use super::order::{invalid, out_of_order};
use crate::agenda::Outline;
use crate::problem::Problem;

/// Checks a decision that takes the place of a ballot. No hand may be raised for the `instructed`.
pub(super) fn check_in_hall(outline: &Outline<'_>, decision: &Decision, instructed: &[Entitlement]) -> Result<(), Problem> {
    // The ledger refuses everything then, and says how many are missing.
    if outline.meeting.quorum().is_some_and(|quorum| !quorum.is_met()) {
        return Ok(());
    }
    let Some(contradiction) = contradiction_of(outline, decision, instructed)? else { return Ok(()) };
    let with = |advice: &str| format!("{contradiction}. {advice}");
    Err(match &contradiction {
        Contradiction::NobodyPresent => out_of_order(with("Check in those who are here")),
        Contradiction::TooManyHands { .. } if !instructed.is_empty() => {
            invalid("hands", with("A proxy cannot raise a hand for a member who has voted early. Count again"))
        }
        Contradiction::TooManyHands { .. } => invalid("hands", with("Check the others in, or count again")),
        Contradiction::NoQuorum(_) => out_of_order(with("Check more members in, or cancel the vote")),
        Contradiction::Missed { is_counted: true, .. } => invalid("hands", with("Record it as rejected, or count again")),
        Contradiction::Missed { .. } => out_of_order(with("Check more members in, or record it as rejected")),
        Contradiction::Reached => invalid("hands", with("Check the outcome, or count again")),
        Contradiction::NeedsBallot => out_of_order(with("Put it to the vote")),
        Contradiction::NoTie if decision.hands.is_some() => invalid("hands", with("Record a show of hands, or count again")),
        Contradiction::NoTie | Contradiction::NotAChoice => out_of_order(with("Record a show of hands")),
        Contradiction::Limit(_) | Contradiction::NotStanding(_) => invalid("elected", with("Name others, or put it to the vote")),
    })
}

/// Checks the casting vote on a tie of ballots.
pub(super) fn check_on_tie(outline: &Outline<'_>, decision: &Decision, tie: OpenTie) -> Result<(), Problem> {
    if contradiction_of(outline, decision, &[])?.is_none() {
        return Ok(());
    }
    let Some(tie) = outline.without_barred(tie) else {
        return Err(out_of_order("all who are tied hold another office: members must vote again"));
    };
    let choice = format!("choose {} of {}", tie.seats, join_with_and(&tie.candidates));
    let named = if let Ruling::Elected(names) = &decision.ruling { names.len() } else { 0 };
    Err(match tie.seat_names {
        _ if named == usize::from(tie.seats) => invalid("elected", format!("the rules do not let these win together; {choice}")),
        Some(names) => invalid("elected", format!("{choice}, in the order of the seats: {}", names.join(", "))),
        None => invalid("elected", choice),
    })
}

/// Refuses to give somebody a second office, and then asks the count.
fn contradiction_of(
    outline: &Outline<'_>,
    decision: &Decision,
    instructed: &[Entitlement],
) -> Result<Option<Contradiction>, Problem> {
    let meeting = outline.meeting;
    let vote = outline.state.election(vote_of(meeting, decision)).map(|vote| &**vote);
    let vote = vote.filter(|vote| vote.meeting_id() == Some(meeting.id()));
    let barred = match vote {
        Some(vote) => check_offices(outline, vote, decision)?,
        None => Vec::new(),
    };
    match judge(meeting, vote, decision, Moment::Now { barred: &barred, instructed }) {
        Judgement::Contradicts(contradiction) => Ok(Some(contradiction)),
        Judgement::Agrees | Judgement::Unchecked(_) => Ok(None),
    }
}

/// Returns the candidates who hold another office.
fn check_offices(outline: &Outline<'_>, vote: &ElectionState, decision: &Decision) -> Result<Vec<String>, Problem> {
    let barred = outline.barred(vote, decision.contest);
    if let Ruling::Elected(names) = &decision.ruling {
        outline.check_offices_known(vote, decision.contest)?;
        if let Some(holder) = barred.iter().find(|holder| names.contains(&holder.candidate.name)) {
            let name = &holder.candidate.name;
            let office = &holder.office;
            return Err(invalid("elected", format!("`{name}` is already elected to `{office}`, and may hold only one office")));
        }
    }
    Ok(barred.into_iter().map(|holder| holder.candidate.name).collect())
}
