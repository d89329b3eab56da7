//! Counts a contest without a ledger, for tests.

use voting_core::Digest;
use voting_core::count::bylaws::Bylaws;
use voting_core::count::internal::{Crowd, Figures, Question, QuestionRules};
use voting_core::count::{Edition, Lot, Outcome, Roll};
use voting_core::election::Contest;
use voting_core::tally::{ContestReport, ContestTally};

/// Those who may vote. Each has one vote.
pub(crate) const ROLL: Roll = Roll { voters: 100, weight: Some(100) };

/// Counts a contest without bylaws, by the latest edition.
pub(crate) fn counted(rules: &Contest, tally: &ContestTally) -> (ContestReport, Outcome) {
    let counted = asked(rules, tally, |question| question.count());
    (ContestReport::of(rules, tally, &counted.outcome, counted.verdict), counted.outcome)
}

/// Puts something else to the same count.
pub(crate) fn asked<T>(rules: &Contest, tally: &ContestTally, ask: impl FnOnce(&Question<'_>) -> T) -> T {
    let crowd = Crowd { voted: tally.ballots, present: ROLL.weight, entitled: ROLL.weight, ahead: 0 };
    let figures = Figures { heads: crowd, weight: crowd, ..tally.figures(rules, Bylaws::none()) };
    let lot = Lot { seed: Digest::ZERO, contest: 0 };
    ask(&Question::new(QuestionRules::plain(rules), Edition::LATEST, &rules.settings(), &figures, lot))
}
