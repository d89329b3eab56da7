//! Tries likely results on a roll, before anybody has voted.
//!
//! Any two different weights allow some result that reveals a vote: a sum of 1 shows that nobody of weight 2 is in it. A warning
//! for every weighted roll would soon be ignored, so only ordinary results are tried. The real one is examined after the count.

use std::collections::BTreeSet;

use super::Exposure;
use super::search::{Effort, Group, Limits};
use super::sums::Sums;

/// A result to try: the turnout, and the share of the first option.
type Trial = (f64, f64);

pub(super) const ON_ROLL: [Trial; 4] = [(1.0, 0.5), (1.0, 0.75), (0.5, 0.5), (0.5, 0.75)];
pub(super) const IN_HALL: [Trial; 2] = [(1.0, 0.5), (1.0, 0.75)];
/// Voters of a rare weight are placed by chance, so each result is tried several times.
const REPEATS: usize = 3;
/// The most options to try. Votes seldom spread over more, and each costs a share of the search.
const MAX_OPTIONS: usize = 4;

/// Returns the worst exposure of the trials. `ballots` has the limits and the number of options of each contest.
pub(super) fn exposure(
    roll: &[Group],
    trials: &[Trial],
    ballots: impl Iterator<Item = (Limits, usize)>,
    effort: &mut Effort,
) -> Exposure {
    // Where a ballot has several marks or scores, one option stands for all, with its complement as the second.
    let shapes: BTreeSet<_> =
        ballots.map(|(limits, options)| (limits.each, if limits.max == 1 { options.clamp(2, MAX_OPTIONS) } else { 2 })).collect();
    let trials = trials.iter().cycle().take(trials.len() * REPEATS);
    let trials = trials.flat_map(|trial| shapes.iter().map(move |shape| (*trial, *shape)));
    let mut exposures = trials.map(|(trial, shape)| try_result(roll, trial, shape, effort));
    exposures.find(|exposure| *exposure != Exposure::Hidden).unwrap_or(Exposure::Hidden)
}

fn try_result(roll: &[Group], (turnout, share): Trial, (each, options): (u64, usize), effort: &mut Effort) -> Exposure {
    let (mut voting, mut totals) = (Vec::new(), vec![0u64; options]);
    for &Group { weight, voters } in roll {
        let voters = effort.round(voters as f64 * turnout);
        let mut left = voters * each;
        for (option, total) in totals.iter_mut().enumerate() {
            let share = if option == 0 { share } else { 1.0 / (options - option) as f64 };
            let amount = effort.round(left as f64 * share).min(left);
            (*total, left) = (total.saturating_add(amount.saturating_mul(weight)), left - amount);
        }
        voting.extend((voters > 0).then_some(Group { weight, voters }));
    }
    let scored = if each > 1 { 1 } else { options };
    Sums::new(&voting, Limits { each, min: 0, max: each }, &totals[..scored], 0).exposure(effort).unwrap_or(Exposure::Undecided)
}
