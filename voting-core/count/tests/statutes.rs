//! Any majority at its exact boundary, motions, and re-opening nominations.

use proptest::prelude::*;
use voting_count::CountMethodId::{Approval, Borda, InstantRunoff, MeekStv, Plurality, Schulze, ScottishStv, WigmStv};
use voting_count::{
    BallotBox, Comparison, CountMethodId, Majority, MajorityBase, MajorityError, RequiredMajority, Rules, RulesError, Thresholds,
    Ties,
};

use crate::elections::ballots;

const BASES: [MajorityBase; 3] = [MajorityBase::Cast, MajorityBase::WithAbstentions, MajorityBase::Entitled];

fn any_majority() -> impl Strategy<Value = RequiredMajority> {
    let fraction = prop_oneof![1..=12u16, 1..=10_000u16].prop_flat_map(|denominator| (1..=denominator, Just(denominator)));
    (fraction, any::<bool>(), 0..3usize).prop_filter_map("more than all", |((numerator, denominator), is_strict, base)| {
        let comparison = if is_strict { Comparison::MoreThan } else { Comparison::AtLeast };
        RequiredMajority::new(numerator, denominator, comparison, BASES[base]).ok()
    })
}

/// Counts a motion in which each side is one weighted ballot, and `away` is the weight of those who did not vote.
fn is_carried(majority: RequiredMajority, [yes, no, abstain, away]: [u64; 4]) -> bool {
    let mut ballots = BallotBox::new(["For", "Against"]);
    for (weight, answer) in [(yes, &["For"][..]), (no, &["Against"]), (abstain, &[])].into_iter().filter(|(weight, _)| *weight > 0)
    {
        ballots.add_ranking(weight, answer.iter().copied()).unwrap();
    }
    let (thresholds, roll_weight) = (Thresholds::default().with_required(majority).as_motion(), Some(yes + no + abstain + away));
    let rules = Rules { thresholds, ties: Some(Ties::Fail), is_weighted: true, roll_weight, ..Rules::of(Plurality) };
    ballots.count(&rules).unwrap().won(0) == 1
}

proptest! {
    #[test]
    fn a_motion_turns_exactly_where_the_fraction_says(
        majority in any_majority(),
        multiple in prop_oneof![1..20u64, 1..1_000_000_000u64],
        rest in prop_oneof![Just(0), 0..10_000u64],
        abstain in 0..50u64,
        away in 0..50u64,
    ) {
        let (numerator, denominator) = (u64::from(majority.numerator()), u64::from(majority.denominator()));
        let base = multiple * denominator + rest;
        let within = match majority.base() {
            MajorityBase::Cast => 0,
            MajorityBase::WithAbstentions => abstain,
            _ => abstain + away,
        };
        let line = base * numerator / denominator;
        for yes in (line.saturating_sub(1)..=line + 2).filter(|yes| yes + within <= base) {
            let (has, needs) = (yes * denominator, base * numerator);
            let expected = has > needs || (has == needs && majority.comparison() == Comparison::AtLeast);
            prop_assert_eq!(is_carried(majority, [yes, base - within - yes, abstain, away]), expected, "{} of {}", yes, base);
        }
    }

    #[test]
    fn a_majority_survives_text_and_json_and_leaves_other_rules_alone(majority in any_majority()) {
        let sign = if majority.comparison() == Comparison::MoreThan { ">" } else { "" };
        let parsed: RequiredMajority = format!("{sign}{}/{}", majority.numerator(), majority.denominator()).parse().unwrap();
        prop_assert_eq!(parsed.of(majority.base()), majority);
        let before = Thresholds { majority: Majority::Absolute, quorum_percent: 7 }.with_ties(Ties::Fail).with_reopen(2);
        let after = before.with_required(majority);
        prop_assert_eq!((after.required(), after.ties(), after.reopen()), (Some(majority), Ties::Fail, Some(2)));
        prop_assert_eq!(after.with_required(RequiredMajority::ABSOLUTE), before);
        prop_assert_eq!(serde_json::from_value::<Thresholds>(serde_json::to_value(after).unwrap()).unwrap(), after);
    }

    #[test]
    fn any_text_is_a_usable_majority_or_an_error(text in "[0-9]{0,22}[/.,%> a-z≥-]{0,3}[0-9]{0,22}%?|\\PC*") {
        prop_assert!(text.parse::<RequiredMajority>().ok().is_none_or(RequiredMajority::is_canonical));
    }

    /// Whoever has k Droop quotas of first preferences wins k seats, and re-opening nominations is no exception.
    #[test]
    fn reopening_wins_a_seat_per_quota_and_no_vote_is_lost(
        votes in prop::collection::vec((1..60u64, Just(vec![0, 1, 2, 3, 4]).prop_shuffle(), 1..=5usize), 1..8),
        seats in 1..=4u16,
        method in prop::sample::select(vec![ScottishStv, WigmStv, MeekStv]),
    ) {
        let names = ["Ada", "Bob", "Cyd", "Dan", "RON"];
        let mut ballots = BallotBox::new(names);
        for (count, order, length) in &votes {
            ballots.add_ranking(*count, order[..*length].iter().map(|at: &usize| names[*at])).unwrap();
        }
        let thresholds = Thresholds::default().with_reopen(4);
        let outcome = ballots.count(&Rules { seats: Some(seats), thresholds, ..Rules::of(method) }).unwrap().outcome;
        let all: u64 = votes.iter().map(|(count, ..)| count).sum();
        let first: u64 = votes.iter().filter(|(_, order, _)| order[0] == 4).map(|(count, ..)| count).sum();
        prop_assert!(u64::from(outcome.seats[4]) >= first / (all / u64::from(seats + 1) + 2));
        prop_assert!(outcome.seats.iter().sum::<u16>() <= seats && outcome.seats.len() == 5 && outcome.order.len() == 5);
        for round in &outcome.rounds {
            let units: u128 = round.votes.iter().chain([&round.exhausted, &round.lost]).map(|amount| amount.units).sum();
            prop_assert_eq!(units, u128::from(all) * 10u128.pow(round.votes[0].decimals.into()));
        }
    }
}

#[test]
fn majorities_are_read_as_people_write_them() {
    let read = |text: &str| text.parse::<RequiredMajority>().map(|majority| majority.to_string());
    for text in ["3/4", "75%", "75 %", " 6 / 8 ", "at-least-3/4", "At least 75,0 %", ">=3/4"] {
        assert_eq!(read(text).unwrap(), "at least 3/4 of the votes cast", "{text}");
    }
    assert_eq!(
        (read("more than 50%").unwrap().as_str(), read("100%").unwrap().as_str()),
        ("more than half of the votes cast", "all of the votes cast")
    );
    assert_eq!([read("0/4"), read("5/4"), read("1/0"), read("0/0")].map(Result::unwrap_err), [const { MajorityError::Range }; 4]);
    assert_eq!(read(">100%"), Err(MajorityError::MoreThanAll));
    assert!(["", "most", "-1/2", "+1/2", "0.75"].into_iter().all(|text| matches!(read(text), Err(MajorityError::Syntax(_)))));
}

fn seats_won(method: CountMethodId, seats: u16, piles: &[(u64, &[&str])]) -> Result<Vec<u16>, RulesError> {
    let mut ballots = BallotBox::new(["Ada", "Bob", "Cyd", "RON"]);
    piles.iter().for_each(|(count, ranking)| ballots.add_ranking(*count, ranking.iter().copied()).unwrap());
    let rules = Rules { seats: Some(seats), thresholds: Thresholds::default().with_reopen(3), ..Rules::of(method) };
    Ok(ballots.count(&rules)?.outcome.seats)
}

#[test]
fn nobody_who_finishes_behind_reopening_is_elected() {
    let piles: &[(u64, &[&str])] = &[(6, &["Ada", "RON"]), (3, &["Ada", "RON", "Bob"]), (1, &["Ada", "Cyd"])];
    for method in [Approval, Borda, Schulze] {
        assert_eq!(seats_won(method, 3, piles).unwrap(), [1, 0, 0, 2], "{method}");
        assert_eq!(seats_won(method, 1, piles).unwrap(), [1, 0, 0, 0], "{method}");
    }
    assert_eq!(seats_won(InstantRunoff, 1, &[(4, &["Ada"]), (3, &["RON"]), (2, &["Bob", "RON"])]).unwrap(), [0, 0, 0, 1]);
    assert_eq!(seats_won(CountMethodId::Dhondt, 3, piles), Err(RulesError::Reopen(CountMethodId::Dhondt)));
}

#[test]
fn under_stv_its_surplus_passes_to_a_fresh_copy() {
    for method in [ScottishStv, WigmStv, MeekStv] {
        let won = |piles| seats_won(method, 3, piles).unwrap();
        assert_eq!(won(&[(55, &["RON", "Bob"]), (30, &["Ada"]), (9, &["Bob"]), (6, &["Cyd"])]), [1, 0, 0, 2], "{method}");
        assert_eq!(won(&[(80, &["Ada"]), (2, &["Bob"]), (18, &["RON"])]), [1, 0, 0, 2], "a free seat is not a walkover: {method}");
        assert_eq!(won(&[(40, &["Ada"]), (30, &["Bob"]), (20, &["Cyd"]), (10, &["RON"])]), [1, 1, 1, 0], "{method}");
    }
}

#[test]
fn under_stv_a_copy_without_votes_is_not_the_first_to_be_excluded() {
    let ballots = ballots("Ada Bob RON", &[(31, "Ada"), (20, "Bob"), (30, "RON"), (20, "Bob Ada")]);
    for method in [ScottishStv, WigmStv, MeekStv] {
        let rules = Rules { seats: Some(2), thresholds: Thresholds::default().with_reopen(2), ..Rules::of(method) };
        let outcome = ballots.count(&rules).unwrap().outcome;
        let exclusions = outcome.rounds.iter().filter(|round| matches!(round.step, voting_count::Step::Exclude { .. }));
        assert!(exclusions.count() <= 1, "it leaves once, with its copy: {method}");
        assert_eq!(outcome.seats, [1, 1, 0], "{method}");
    }
}
