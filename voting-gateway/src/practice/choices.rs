//! How simulated voters answer a question.
//!
//! Each question has a favourite, whom about seven in ten put first. So motions are carried and seats are filled, yet no result is
//! unanimous, which would hold it back.

use voting_core::ballot::Selection;
use voting_core::count::Lot;
use voting_core::election::{BallotForm, Contest};
use voting_core::ids::Digest;
use voting_core::ranking::Ranking;

/// The option that means *for* in a motion.
const FOR: u16 = 0;

/// Returns the answer of the voter with this number, which is at least 1. `seed` stands for the election.
pub(super) fn answer(contest: &Contest, seed: Digest, voter: u16) -> Selection {
    let mut order = preferences(contest, seed, voter);
    let wanted = if contest.method.form() == BallotForm::Marks { contest.seats.min(contest.max) } else { contest.max };
    order.truncate(usize::from(wanted.max(contest.min)));
    if order.len() < usize::from(contest.min.max(1)) || (contest.allow_blank && voter % 10 == 9) {
        return Selection::Blank;
    }
    match contest.method.form() {
        BallotForm::Ranking => Selection::Ranking(Ranking::strict(order)),
        BallotForm::Marks => {
            order.sort_unstable();
            Selection::Marks(order)
        }
        BallotForm::Scores => {
            let falling = (0_u16..).map(|place| contest.max_score.saturating_sub(place));
            let mut scores: Vec<(u16, u16)> = order.into_iter().zip(falling).collect();
            scores.sort_unstable();
            Selection::Scores(scores)
        }
    }
}

/// Returns the options that stand, in the voter's order. Every fourth voter puts the favourite last.
fn preferences(contest: &Contest, seed: Digest, voter: u16) -> Vec<u16> {
    let standing: Vec<u16> = (0_u16..).take(contest.options.len()).filter(|option| !contest.withdrawn.contains(option)).collect();
    let drawn = Lot { seed, contest: 0 }.order(standing.iter().copied());
    let candidate = drawn.into_iter().find(|option| Some(*option) != contest.thresholds.reopen());
    let favourite = if contest.thresholds.is_motion() { Some(FOR) } else { candidate };
    let mut order = Lot { seed, contest: voter }.order(standing);
    order.sort_by_key(|option| (Some(*option) == favourite) == voter.is_multiple_of(4));
    order
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use voting_core::election::CountMethodId;

    use super::*;

    #[test]
    fn every_method_gets_valid_answers_that_differ() {
        for method in CountMethodId::ALL {
            let plain = Contest::new("Board", method, ["a", "b", "c", "d", "e"]);
            let strict = Contest { min: 2, max: 3, allow_blank: false, withdrawn: vec![1], ..plain.clone() };
            for contest in [plain, strict] {
                let answers: BTreeSet<_> = (1..24).map(|voter| answer(&contest, Digest([7; 32]), voter)).collect();
                assert!(
                    answers.len() > 1 && answers.iter().all(|answer| answer.check(&contest).is_ok()),
                    "{contest:?}: {answers:?}"
                );
            }
        }
    }

    #[test]
    fn a_motion_has_two_thirds_of_the_roll_and_some_against() {
        let plain = Contest::new("Buy a boat", CountMethodId::Plurality, ["For", "Against"]);
        let motion = Contest { thresholds: plain.thresholds.as_motion(), allow_blank: true, ..plain };
        let count =
            |option| (1..24).filter(|voter| answer(&motion, Digest([7; 32]), *voter) == Selection::Marks(vec![option])).count();
        assert_eq!([count(0), count(1)], [16, 5]);
    }
}
