//! Schulze's method: an option beats another if the strongest path of pairwise victories to it is stronger than the
//! one back. A victory is as strong as the number who prefer the winner.

use crate::pairwise::{Matrix, order};
use crate::ties::Draw;
use crate::{Amount, Equals, Gaps, Lot, Outcome, Pairs, Profile, RankedMethod, Settings};

/// Schulze's method: the strongest paths decide.
#[derive(Debug, Clone, Copy)]
pub struct Schulze;

impl RankedMethod for Schulze {
    fn equals(&self) -> Equals {
        Equals::Keep
    }

    fn gaps(&self) -> Gaps {
        Gaps::Close
    }

    fn count_with(&self, settings: &Settings, profile: &Profile, seats: u16, lot: Lot) -> Outcome {
        count(settings, profile, seats, lot, |won, _| u128::from(won) << 64)
    }
}

/// Counts as section A.5 of Debian's constitution does: of two victories with as many votes, the one with fewer against it is stronger.
pub(crate) fn debian(settings: &Settings, profile: &Profile, seats: u16, lot: Lot) -> Outcome {
    count(settings, profile, seats, lot, |won, lost| u128::from(won) << 64 | u128::from(!lost))
}

/// `strength` rates a victory by the votes for and against it. Those for it are its upper half.
fn count(settings: &Settings, profile: &Profile, seats: u16, lot: Lot, strength: fn(u64, u64) -> u128) -> Outcome {
    let matrix = Matrix::of(profile, settings.unranked);
    let paths = strongest_paths(profile, &matrix, strength);
    let path = |a: u16, b: u16| paths[usize::from(a) * matrix.size + usize::from(b)];
    let beats = |a: u16, b: u16| path(a, b) > path(b, a);
    let outcome = order(profile, seats, Draw::new(settings, lot), beats);
    let beaten = |a: u16| profile.standing.iter().filter(|b| beats(a, **b)).count() as u64;
    let totals = (0..profile.options).map(|option| Amount::whole(beaten(option))).collect();
    let paths = paths.iter().map(|strength| (strength >> 64) as u64).collect();
    Outcome { totals, pairs: Some(Pairs { preferences: matrix.cells, paths, locked: Vec::new() }), ..outcome }
}

/// A path is as strong as its weakest victory (Floyd and Warshall's algorithm, for the widest path).
fn strongest_paths(profile: &Profile, matrix: &Matrix, strength: fn(u64, u64) -> u128) -> Vec<u128> {
    let (size, standing) = (matrix.size, &profile.standing);
    let mut paths = vec![0u128; size * size];
    for a in standing {
        for b in standing {
            let (won, lost) = (matrix.get(*a, *b), matrix.get(*b, *a));
            if won > lost {
                paths[usize::from(*a) * size + usize::from(*b)] = strength(won, lost);
            }
        }
    }
    for via in standing.iter().map(|via| usize::from(*via)) {
        for from in standing.iter().map(|from| usize::from(*from)) {
            let there = paths[from * size + via];
            if from == via || there == 0 {
                continue;
            }
            for to in standing.iter().map(|to| usize::from(*to)) {
                let onward = paths[via * size + to];
                let path = &mut paths[from * size + to];
                if to != from && to != via {
                    *path = (*path).max(there.min(onward));
                }
            }
        }
    }
    paths
}
