//! Votes whose figures are held, because they would [reveal individual votes](crate::elections::disclosure).
//!
//! ```text
//!  tallied and held ─┬──────────────────────────────┬─ publish ─▶ published
//!                    └─ announce ─▶ verdict is public ┘
//! ```
//!
//! The ledger can neither cancel a counted vote nor publish a meeting before its votes. So a vote that is never published stays
//! tallied, and its meeting stays closed. The announcement is a [marker](crate::ledger::markers), so that it outlives the store.

use voting_api::{AnnouncedOutcome, AnnouncedVerdict, AnnouncedWinner};
use voting_core::count::asks_a_question;
use voting_core::election::Phase;
use voting_core::ids::{ElectionId, Height};
use voting_core::state::{ElectionState, LedgerState};
use voting_core::tally::{ContestReport, Decision, UnopenedEffect};

use crate::elections::disclosure::Disclosure;
use crate::ledger::markers::Marker;

/// Whether a vote is counted, and waits for the chair.
pub(crate) fn is_held(vote: &ElectionState) -> bool {
    vote.phase() == Phase::Tallied && Disclosure::of(vote).is_some()
}

/// Returns the height at which the chair announced a vote's verdict.
pub(crate) fn announced_at(state: &LedgerState, vote: ElectionId) -> Option<Height> {
    Marker::VERDICT_ONLY.first_act(state, vote).map(|act| act.position.height)
}

/// Returns the outcome of each question of a counted vote.
pub(super) fn verdicts(vote: &ElectionState) -> Vec<AnnouncedVerdict> {
    let reports = vote.report().into_iter().flat_map(|report| &report.contests);
    reports.enumerate().map(|(place, report)| verdict(vote, place, report)).collect()
}

fn verdict(vote: &ElectionState, place: usize, report: &ContestReport) -> AnnouncedVerdict {
    let question = vote.terms().question(place);
    let mut won: Vec<_> =
        report.options.iter().filter(|option| option.elected() && question.reopen != Some(option.option)).collect();
    // The report's order would tell who came first.
    won.sort_by_key(|option| option.option);
    let has_answers = asks_a_question(report.options.iter().map(|option| &option.name));
    let outcome = match won.first() {
        _ if vote.is_withheld(place) || report.counts.ballots == 0 || report.decision() == Decision::NoQuorum => {
            AnnouncedOutcome::Undecided
        }
        Some(winner) if question.is_motion && winner.option == 0 => AnnouncedOutcome::Carried,
        _ if question.is_motion => AnnouncedOutcome::Rejected,
        Some(_) if has_answers => AnnouncedOutcome::Answered,
        None if has_answers => AnnouncedOutcome::Rejected,
        Some(_) => AnnouncedOutcome::Elected,
        None => AnnouncedOutcome::Nobody,
    };
    let winners = won.iter().filter(|_| !question.is_motion).map(|option| AnnouncedWinner::new(option.name.clone(), option.seats));
    let mut verdict = AnnouncedVerdict::new(report.title.clone(), outcome, winners.collect());
    verdict.inconclusive = (vote.unopened_effect(place) == Some(UnopenedEffect::NotRuledOut)).then_some(true);
    verdict
}
