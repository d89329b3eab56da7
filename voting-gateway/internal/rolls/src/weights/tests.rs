//! Compares the check with trying every ballot, and runs it on rolls that organisations have.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::CountMethodId;

use super::Exposure::{Hidden, Revealed, Undecided};
use super::search::Limits;
use super::*;

const SHARES: [u64; 12] = [48211, 20533, 9107, 7750, 3318, 1502, 977, 405, 230, 96, 41, 12];

fn contest(method: CountMethodId, options: usize, (min, max): (u16, u16), max_score: u16) -> Contest {
    Contest { min, max, max_score, ..Contest::new("Which?", method, (0..options).map(|option| option.to_string())) }
}

fn motion() -> Contest {
    contest(CountMethodId::Plurality, 2, (1, 1), 0)
}

fn approval(options: usize) -> Contest {
    contest(CountMethodId::Approval, options, (1, options as u16), 0)
}

fn scores(options: usize, max_score: u16) -> Contest {
    contest(CountMethodId::Score, options, (1, options as u16), max_score)
}

/// Voters, given as pairs of a weight and how many have it.
fn crowds(crowds: &[(u64, usize)]) -> Weights {
    crowds.iter().flat_map(|&(weight, voters)| std::iter::repeat_n(weight, voters)).collect()
}

/// Weights that are scattered over a range without a pattern.
fn scattered(voters: u64, least: u64, range: u64) -> Vec<u64> {
    let mut effort = Effort::new(0);
    let mut digit = || (0..32).fold(0, |bits, _| bits * 2 + effort.round(0.5));
    (0..voters).map(|_| least + digit() % range).collect()
}

fn examine(weights: &Weights, contest: &Contest, options: &[u64], blank: u64) -> Exposure {
    let tally = ContestTally { options: options.to_vec(), blank, ..ContestTally::default() };
    weights.in_result(&[Form::of(contest, Bylaws::none())], &[tally])[0]
}

/// The sums if each voter marks the option that `choice` gives for their place.
fn sums_of(weights: &[u64], options: usize, choice: impl Fn(usize) -> usize) -> Vec<u64> {
    let mut sums = vec![0; options];
    weights.iter().enumerate().for_each(|(place, weight)| sums[choice(place)] += weight);
    sums
}

#[test]
fn twelve_shareholders_are_revealed() {
    let weights: Weights = SHARES.into_iter().collect();
    let sums = sums_of(&SHARES, 2, |place| usize::from([0, 3, 4, 8, 11].contains(&place)));
    assert_eq!(examine(&weights, &motion(), &sums, 0), Revealed);
    assert_eq!(examine(&weights, &approval(2), &sums, 0), Revealed);
    assert_eq!(examine(&weights, &scores(2, 5), &[300_000, 48_210], 0), Revealed, "the largest gave the second nothing");
    assert_eq!((weights.on_roll(&[motion()]), weights.on_roll(&[approval(5)])), (Revealed, Revealed));
}

#[test]
fn a_sum_can_fix_a_score_in_the_middle() {
    let chair = crowds(&[(100, 1), (1, 15)]);
    assert_eq!(examine(&chair, &scores(1, 5), &[340], 0), Revealed, "only 3 points from the chair fit");
    assert_eq!(chair.on_roll(&[scores(3, 5)]), Revealed);
    assert_eq!(examine(&crowds(&[(100, 1), (1, 40)]), &scores(1, 5), &[340], 0), Hidden, "2 fit as well");
}

#[test]
fn one_voter_is_enough() {
    let odd_one = crowds(&[(2, 5_000), (1, 1)]);
    assert_eq!(examine(&odd_one, &motion(), &[6_001, 4_000], 0), Revealed, "an odd sum includes the only odd weight");
    assert_eq!(odd_one.on_roll(&[motion()]), Revealed);
    let founder = crowds(&[(300, 1), (1, 1_000)]);
    assert_eq!(examine(&founder, &motion(), &[1_001, 299], 0), Revealed);
    assert_eq!(examine(&founder, &motion(), &[1_000, 300], 0), Hidden);
    assert_eq!(examine(&founder, &approval(2), &[1_100, 299], 0), Revealed, "the founder left out the second");
    assert_eq!(founder.on_roll(&[motion()]), Revealed);
}

#[test]
fn sums_that_hide_everybody_one_by_one_can_reveal_together() {
    // The voter of weight 2 fits into the 4 and into the 5. But 2 + 1 + 1 would leave nobody for the 1.
    let three = contest(CountMethodId::Plurality, 3, (1, 1), 0);
    assert_eq!(examine(&[1, 1, 2, 3, 3].into_iter().collect(), &three, &[1, 4, 5], 0), Revealed);
}

#[test]
fn equal_weights_and_common_weights_raise_no_alarm() {
    let many = contest(CountMethodId::Plurality, 12, (1, 1), 0);
    let board = contest(CountMethodId::Approval, 6, (3, 3), 0);
    let contests = [motion(), many.clone(), approval(8), board.clone(), scores(4, 10)];
    let rolls: [&[(u64, usize)]; 6] = [
        &[(1, 12)],
        &[(250, 3)],
        &[(1, 30), (2, 1)],
        &[(1, 300), (2, 50), (10, 5)],
        &[(100, 80), (150, 60), (250, 40)],
        &[(1, 600_000), (2, 300_000), (5, 90_000), (20, 10_000)],
    ];
    for roll in rolls {
        assert_eq!(crowds(roll).on_roll(&contests), Hidden, "{roll:?}");
    }
    assert_eq!(examine(&crowds(&[(7, 12)]), &motion(), &[77, 7], 0), Hidden);
    let club = crowds(&[(1, 600), (2, 300), (5, 100)]);
    assert_eq!(examine(&club, &motion(), &[1_100, 599], 1), Hidden);
    assert_eq!(examine(&club, &many, &[900, 500, 200, 60, 30, 4, 3, 2, 1, 0, 0, 0], 0), Hidden);
    assert_eq!(examine(&club, &approval(4), &[1_700, 800, 3, 0], 0), Hidden);
    assert_eq!(examine(&club, &board, &[1_600, 1_500, 1_000, 700, 200, 70], 10), Hidden);
    assert_eq!(examine(&club, &scores(2, 10), &[12_345, 678], 9), Hidden);
}

#[test]
fn many_different_weights_of_similar_size_hide_each_other() {
    let three = contest(CountMethodId::Plurality, 3, (1, 1), 0);
    for weights in [scattered(150, 300, 1_200), scattered(20_000, 1, 3_000)] {
        let sums = sums_of(&weights, 3, |place| [0, 0, 0, 0, 0, 0, 0, 1, 1, 2][place % 10]);
        let weights: Weights = weights.into_iter().collect();
        assert_eq!(examine(&weights, &three, &sums, 0), Hidden);
        assert_eq!(weights.on_roll(std::slice::from_ref(&three)), Hidden);
    }
}

#[test]
fn a_search_that_reaches_its_bound_is_not_taken_for_safety() {
    let weights = scattered(60, 500_000_000, 500_000_000);
    let sums = sums_of(&weights, 2, |place| place % 2);
    assert_eq!(examine(&weights.into_iter().collect(), &motion(), &sums, 0), Undecided);
    assert_eq!(examine(&crowds(&[(2, 20), (4, 20)]), &motion(), &[61, 59], 0), Undecided, "no ballots give these sums");
}

/// Every valid ballot: a value for each option, and last whether it is blank.
fn ballots(contest: &Contest) -> Vec<Vec<u64>> {
    let (Limits { each, min, max }, options) = (limits(contest), contest.options.len() as u32);
    let ballot = |number: u64| (0..options).map(|option| number / (each + 1).pow(option) % (each + 1)).chain([0]).collect();
    let marked = (0..(each + 1).pow(options)).map(ballot).filter(|ballot: &Vec<u64>| (min..=max).contains(&ballot.iter().sum()));
    marked.chain([(0..=options).map(|place| u64::from(place == options)).collect()]).collect()
}

/// Applies the definition in `sums` to every way in which these voters can have voted.
fn by_trying_all(weights: &[u64], contest: &Contest, sums: &[u64]) -> Exposure {
    let (ballots, Limits { each, max, .. }) = (ballots(contest), limits(contest));
    let mut ways = vec![(Vec::new(), sums.to_vec())];
    for weight in weights {
        let extend = |(cast, missing): &(Vec<usize>, Vec<u64>), number: usize| {
            let missing = missing.iter().zip(&ballots[number]).map(|(missing, value)| missing.checked_sub(value * weight));
            Some(([cast.as_slice(), &[number]].concat(), missing.collect::<Option<_>>()?))
        };
        ways = ways.iter().flat_map(|way| (0..ballots.len()).filter_map(move |number| extend(way, number))).collect();
    }
    ways.retain(|(_, missing)| missing.iter().all(|missing| *missing == 0));
    let all: u64 = weights.iter().sum();
    let is_revealed = |voter: usize| {
        let possible: BTreeSet<usize> = ways.iter().map(|(cast, _)| cast[voter]).collect();
        if max == 1 {
            return possible.len() == 1 && ways.iter().any(|(cast, _)| cast.iter().any(|other| *other != cast[voter]));
        }
        (0..sums.len()).any(|column| {
            let values: BTreeSet<u64> = possible.iter().map(|number| ballots[*number][column]).collect();
            let is_blank = column + 1 == sums.len();
            let is_common = sums[column] == 0 || sums[column] == all * if is_blank { 1 } else { each };
            values.len() == 1 && !is_common && !(is_blank && values.contains(&0))
        })
    };
    let is_weighted = weights.iter().any(|weight| *weight != weights[0]);
    if is_weighted && (0..weights.len()).any(is_revealed) { Revealed } else { Hidden }
}

proptest! {
    #[test]
    fn the_search_agrees_with_trying_every_ballot(kind in 0..7usize, voters in prop::collection::vec((1..5u64, 0..99usize), 2..7)) {
        let marks = |options, limits| contest(CountMethodId::Approval, options, limits, 0);
        let contests = [motion(), marks(3, (1, 1)), marks(2, (0, 1)), approval(2), marks(3, (2, 2)), marks(3, (1, 2)), scores(1, 3)];
        let (contest, mut sums) = (&contests[kind], BTreeMap::new());
        let ballots = ballots(contest);
        for (weight, choice) in &voters {
            for (column, value) in ballots[choice % ballots.len()].iter().enumerate() {
                *sums.entry(column).or_default() += weight * value;
            }
        }
        let (weights, sums): (Vec<u64>, Vec<u64>) = (voters.iter().map(|(weight, _)| *weight).collect(), sums.into_values().collect());
        let (blank, options) = sums.split_last().expect("there is a sum of blank ballots");
        prop_assert_eq!(examine(&weights.iter().copied().collect(), contest, options, *blank), by_trying_all(&weights, contest, &sums));
    }
}
