//! The constraints that a count method puts on its contest.

use super::limits::{MAX_RANKED_OPTIONS, MAX_SCORE};
use super::{BallotForm, Contest};
use crate::count::Ties;

/// A way in which a contest does not suit its count method. [`DefinitionError::Method`](super::DefinitionError::Method) has only its
/// [reason](Misfit::reason).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Misfit {
    /// A ranking has more than [`MAX_RANKED_OPTIONS`] options.
    TooManyOptions,
    /// The method fills only one seat.
    SeveralSeats,
    /// A ballot may mark several lists.
    SeveralMarks,
    /// The highest score is not between 1 and [`MAX_SCORE`].
    ScoreRange,
    /// There is a highest score, but the method has no scores.
    NeedlessScore,
    /// The thresholds hold a rule that only a [`Question`](super::Question) can state.
    MisplacedRule,
    /// The method takes neither a majority nor a quorum.
    Thresholds,
    /// Ties are to fail, but the method must give out every seat.
    TiesCannotFail,
    /// The quorum is above 100 per cent.
    QuorumRange,
    /// Ties are to fail, but there is also an order for them.
    TiesFailDespiteOrder,
    /// The withdrawn options are out of order, unknown, or all that there are.
    Withdrawn,
}

impl Misfit {
    /// Returns the first constraint that a contest breaks.
    #[must_use]
    pub fn of(contest: &Contest) -> Option<Self> {
        let (method, thresholds, withdrawn, options) =
            (contest.method, contest.thresholds, &contest.withdrawn, contest.options.len());
        let (has_scores, ties_fail) = (method.form() == BallotForm::Scores, thresholds.ties() == Ties::Fail);
        let are_known = withdrawn.is_sorted_by(|a, b| a < b) && withdrawn.last().is_none_or(|last| usize::from(*last) < options);
        let constraints = [
            (Self::TooManyOptions, method.form() == BallotForm::Ranking && options > MAX_RANKED_OPTIONS),
            (Self::SeveralSeats, method.fills_one_seat() && contest.seats != 1),
            (Self::SeveralMarks, method.is_list_method() && contest.max != 1),
            (Self::ScoreRange, has_scores && !(1..=MAX_SCORE).contains(&contest.max_score)),
            (Self::NeedlessScore, !has_scores && contest.max_score != 0),
            (Self::MisplacedRule, thresholds.has_clauses()),
            (Self::Thresholds, thresholds.demands() && !method.takes_thresholds()),
            (Self::TiesCannotFail, ties_fail && method.is_list_method()),
            (Self::QuorumRange, thresholds.quorum_percent > 100),
            (Self::TiesFailDespiteOrder, ties_fail && !contest.settings().tie_order.is_empty()),
            (Self::Withdrawn, !are_known || withdrawn.len() >= options),
        ];
        constraints.into_iter().find_map(|(misfit, is_broken)| is_broken.then_some(misfit))
    }

    /// The field of the contest that must change.
    #[must_use]
    pub const fn field(self) -> &'static str {
        match self {
            Self::TooManyOptions => "options",
            Self::SeveralSeats => "seats",
            Self::SeveralMarks => "max",
            Self::ScoreRange | Self::NeedlessScore => "max_score",
            Self::QuorumRange => "quorum_percent",
            Self::Withdrawn => "withdrawn",
            Self::MisplacedRule | Self::Thresholds | Self::TiesCannotFail | Self::TiesFailDespiteOrder => "method",
        }
    }

    /// The most that the [field](Misfit::field) may have: items for a list, or else its value.
    #[must_use]
    pub const fn limit(self) -> Option<usize> {
        match self {
            Self::TooManyOptions => Some(MAX_RANKED_OPTIONS),
            Self::SeveralSeats | Self::SeveralMarks => Some(1),
            Self::ScoreRange => Some(MAX_SCORE as usize),
            Self::NeedlessScore => Some(0),
            Self::QuorumRange => Some(100),
            Self::MisplacedRule | Self::Thresholds | Self::TiesCannotFail | Self::TiesFailDespiteOrder | Self::Withdrawn => None,
        }
    }

    /// The constraint in words, to follow the name of the method.
    #[must_use]
    pub const fn reason(self) -> &'static str {
        match self {
            Self::TooManyOptions => "has at most 200 options",
            Self::SeveralSeats => "fills one seat; for several, choose a single transferable vote",
            Self::SeveralMarks => "takes one mark per ballot",
            Self::ScoreRange => "needs a highest score (max_score) between 1 and 100",
            Self::NeedlessScore => "has no scores: max_score must be 0",
            Self::MisplacedRule => "has a rule in its thresholds that belongs in the terms of its question",
            Self::Thresholds => "cannot require a majority or a quorum",
            Self::TiesCannotFail => "fills every seat, so ties must be decided by lot",
            Self::QuorumRange => "cannot require a quorum above 100 percent",
            Self::TiesFailDespiteOrder => "cannot both let ties fail and have an order for them",
            Self::Withdrawn => "needs withdrawn options in ascending order, each once, and at least one that stands",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::election::{CountMethodId, DefinitionError, ElectionDefinition};
    use crate::testing::definition;

    #[test]
    fn the_released_error_derives_from_the_misfit() {
        use CountMethodId::{Dhondt, InstantRunoff, Plurality, Score};
        let by = |method| Contest::new("Chair", method, ["Ada", "Bob"]);
        assert_eq!(Misfit::of(&by(Score)), None);
        for (contest, field, limit) in [
            (Contest { seats: 2, max_score: 5, ..by(InstantRunoff) }, "seats", Some(1)),
            (Contest { max: 2, ..by(Dhondt) }, "max", Some(1)),
            (Contest { max_score: 101, ..by(Score) }, "max_score", Some(100)),
            (Contest { max_score: 5, ..by(Plurality) }, "max_score", Some(0)),
            (Contest { withdrawn: vec![2], ..by(Plurality) }, "withdrawn", None),
            (Contest { method: Dhondt, ..Contest::motion("Dues", ["For", "Against"]) }, "method", None),
        ] {
            let (misfit, method) = (Misfit::of(&contest).expect("it does not suit its method"), contest.method);
            assert_eq!((misfit.field(), misfit.limit()), (field, limit));
            let checked = ElectionDefinition { contests: vec![contest], ..definition(1, &[]) }.check();
            assert_eq!(checked, Err(DefinitionError::Method { contest: 0, method, reason: misfit.reason() }));
        }
    }
}
