//! The ERS97 rules, each with a count that was worked by hand.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::subsequence;
use voting_count::bylaws::{Bylaws, FurtherMethod, TieStep};
use voting_count::{BallotBox, Count, CountMethodId, Rules, Step, TieBreak, TiePurpose};

const NAMES: [&str; 6] = ["A", "B", "C", "D", "E", "F"];

fn rules(seats: u16) -> (Rules, Bylaws) {
    let mut bylaws = Bylaws::default();
    (bylaws.method, bylaws.allows_vacancies) = (Some(FurtherMethod::Ers97), true);
    (Rules { seats: Some(seats), ..Rules::of(CountMethodId::WigmStv) }, bylaws)
}

/// Reads ballots such as `5 AB, 3 C`.
fn ballots(candidates: usize, cast: &str) -> BallotBox {
    let mut ballots = BallotBox::new(NAMES[..candidates].iter().copied());
    for (count, ranking) in cast.split(", ").map(|ballot| ballot.split_once(' ').unwrap()) {
        ballots.add_ranking(count.parse().unwrap(), (0..ranking.len()).map(|at| &ranking[at..=at])).unwrap();
    }
    ballots
}

fn count(candidates: usize, seats: u16, cast: &str) -> Count {
    let (rules, bylaws) = rules(seats);
    ballots(candidates, cast).count_under(&rules, &bylaws, &[]).unwrap()
}

/// Each stage as `step: votes | exhausted lost | quota | elected`.
fn sheet(count: &Count) -> Vec<String> {
    let names = |options: &[u16]| options.iter().map(|option| count.name(*option)).collect::<String>();
    let stages = count.outcome.rounds.iter().map(|round| {
        let step = match &round.step {
            Step::Surplus { option, value } => format!("{} at {value}", count.name(*option)),
            Step::Exclude { options } => format!("{} out", names(options)),
            _ => "first".to_owned(),
        };
        let votes = round.votes.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
        let line =
            format!("{step}: {votes} | {} {} | {} | {}", round.exhausted, round.lost, round.quota.unwrap(), names(&round.elected));
        line.replace(".00", "").trim_end().to_owned()
    });
    stages.collect()
}

#[test]
fn the_quota_is_rounded_up_to_two_decimals_unless_it_is_exact() {
    assert_eq!(sheet(&count(3, 2, "40 A, 35 B, 25 C")), ["first: 40 35 25 | 0 0 | 33.34 | AB"]);
    assert_eq!(sheet(&count(3, 1, "5 A, 3 B, 2 C")), ["first: 5 3 2 | 0 0 | 5 | A"]);
}

#[test]
fn the_transferable_ballots_share_a_surplus_at_a_truncated_value() {
    // 20 ÷ 30 ballots is 0.66, which leaves 0.20. The 20 ballots for A alone take no share.
    let counted = count(3, 2, "30 AB, 20 A, 15 B, 25 C");
    assert_eq!(sheet(&counted), ["first: 50 15 25 | 0 0 | 30 | A", "A at 0.66: 30 34.80 25 | 0 0.20 | 30 | B"]);
}

#[test]
fn no_ballot_gains_in_value_and_the_vote_required_falls() {
    // 12 votes of the surplus are exhausted. Half of the 48 that stay active elect C, below the quota.
    let counted = count(3, 2, "8 AB, 42 A, 15 B, 25 C");
    assert_eq!(sheet(&counted), ["first: 50 15 25 | 0 0 | 30 | A", "A at 1: 30 23 25 | 12 0 | 30 | C"]);
}

#[test]
fn only_the_last_batch_carries_a_surplus() {
    // A's own 28 ballots would have gone to D.
    let counted = count(4, 2, "28 AD, 12 BAC, 24 C, 26 D");
    assert_eq!(
        sheet(&counted),
        ["first: 28 12 24 26 | 0 0 | 30 |", "B out: 40 0 24 26 | 0 0 | 30 | A", "A at 0.83: 30 0 33.96 26 | 0 0.04 | 30 | C"]
    );
}

#[test]
fn a_surplus_waits_while_it_cannot_save_the_last() {
    // With the surplus of 2, D would only draw level with C.
    let deferred = count(4, 2, "32 AD, 24 B, 18 C, 16 DC");
    assert_eq!(sheet(&deferred), ["first: 32 24 18 16 | 0 0 | 30 | A", "D out: 32 24 34 0 | 0 0 | 30 | C"]);
    assert_eq!(sheet(&count(4, 2, "33 AD, 23 B, 18 C, 16 DC"))[1], "A at 0.09: 30 23 18 18.97 | 0 0.03 | 30 |");
}

#[test]
fn the_last_are_excluded_together_if_they_cannot_overtake_the_next() {
    // The surplus of 4 could lift E above D, but all three together have no more than C.
    let counted = count(5, 2, "34 AE, 24 B, 18 C, 8 DC, 6 EDC");
    assert_eq!(sheet(&counted), ["first: 34 24 18 8 6 | 0 0 | 30 | A", "ED out: 34 24 32 0 0 | 0 0 | 30 | C"]);
    assert_eq!(counted.outcome.order, [0, 2, 1, 3, 4]);
}

#[test]
fn the_quota_falls_until_somebody_is_elected() {
    let counted = count(4, 2, "28 A, 24 B, 23 C, 15 D");
    assert_eq!(
        sheet(&counted),
        ["first: 28 24 23 15 | 0 0 | 30 |", "D out: 28 24 23 0 | 15 0 | 25 | A", "A at 0: 25 24 23 0 | 18 0 | 25 | B"]
    );
}

#[test]
fn an_exclusion_moves_the_most_valuable_batch_first() {
    // E's own 12 ballots elect B, so the 20 at 0.25 pass over B.
    let counted = count(5, 3, "20 AEBC, 20 AD, 27 B, 21 C, 20 D, 12 EB");
    assert_eq!(sheet(&counted)[1..3], ["A at 0.25: 30 27 21 25 17 | 0 0 | 30 |", "E out: 30 39 26 25 0 | 0 0 | 30 | B"]);
}

#[test]
fn nothing_moves_once_the_seats_are_filled() {
    let counted = count(4, 2, "20 ADC, 20 AC, 20 B, 18 C, 12 DB");
    assert_eq!(sheet(&counted)[1..], ["A at 0.25: 30 20 23 17 | 0 0 | 30 |", "D out: 30 32 23 5 | 0 0 | 30 | B"]);
}

#[test]
fn the_first_stage_at_which_they_differed_breaks_a_tie() {
    // B and C are level after stage 3. C was behind in stage 1, and B in stage 2.
    let counted = count(5, 1, "18 A, 10 B, 9 C, 3 DB, 3 DA, 1 DC, 3 EC, 2 EA");
    assert_eq!(sheet(&counted)[1..3], ["E out: 20 10 12 7 0 | 0 0 | 24.50 |", "D out: 23 13 13 0 0 | 0 0 | 24.50 |"]);
    let tie = &counted.outcome.ties[0];
    assert_eq!((tie.purpose, &tie.picked, tie.by), (TiePurpose::Exclusion, &vec![2], TieBreak::EarlierRound(0)));
}

#[test]
fn a_tie_for_the_last_seat_elects_nobody_until_it_is_broken() {
    let (rules, mut bylaws) = rules(1);
    let ballots = ballots(3, "5 AB, 5 BA");
    bylaws.ties = vec![TieStep::Listed];
    let listed = ballots.count_under(&rules, &bylaws, &[]).unwrap();
    assert_eq!(sheet(&listed), ["first: 5 5 0 | 0 0 | 5 |", "CB out: 5 5 0 | 0 0 | 5 | A"]);
    bylaws.ties = vec![TieStep::Person];
    let waiting = ballots.count_under(&rules, &bylaws, &[]).unwrap();
    assert!(waiting.elected().is_empty());
    assert_eq!(waiting.findings.unwrap().open_tie.unwrap().among, [0, 1]);
}

#[test]
fn too_few_candidates_are_all_elected() {
    assert_eq!(sheet(&count(2, 3, "4 B")), ["first: 0 4 | 0 0 | 1 | BA"]);
}

#[test]
fn reopening_nominations_can_win_several_seats() {
    let (mut rules, bylaws) = rules(3);
    rules.thresholds = rules.thresholds.with_reopen(2);
    let seats = |cast| ballots(3, cast).count_under(&rules, &bylaws, &[]).unwrap().outcome.seats;
    assert_eq!(seats("30 A, 10 B, 60 C"), [1, 0, 2]);
    assert_eq!(seats("50 A, 40 B, 10 C"), [1, 1, 1]);
    assert_eq!(seats("50 A, 20 C"), [1, 0, 2]);
}

proptest! {
    #[test]
    fn votes_are_conserved_and_every_seat_is_filled(
        cast in vec((1..6_u64, subsequence(NAMES.to_vec(), 1..=6).prop_shuffle()), 1..12),
        seats in 1..8_u16,
        is_heavy: bool,
        has_reopen: bool,
    ) {
        let total: u64 = cast.iter().map(|(count, _)| count).sum();
        let scale = if is_heavy { u64::MAX / total } else { 1 };
        let mut ballots = BallotBox::new(NAMES);
        cast.into_iter().for_each(|(count, ranking)| ballots.add_ranking(count * scale, ranking).unwrap());
        let (mut rules, bylaws) = rules(seats);
        if has_reopen {
            rules.thresholds = rules.thresholds.with_reopen(5);
        }
        let outcome = ballots.count_under(&rules, &bylaws, &[]).unwrap().outcome;
        for round in &outcome.rounds {
            let held: u128 = round.votes.iter().map(|votes| votes.units).sum();
            prop_assert_eq!(held + round.exhausted.units + round.lost.units, u128::from(total * scale) * 100);
        }
        let mut announced: Vec<u16> = outcome.rounds.iter().flat_map(|round| round.elected.iter().copied()).collect();
        let mut elected: Vec<u16> = outcome.elected().collect();
        announced.sort_unstable();
        announced.dedup();
        elected.sort_unstable();
        prop_assert_eq!(announced, elected);
        // Once "re-open nominations" is excluded, too few may be left.
        let filled: u16 = outcome.seats.iter().sum();
        prop_assert!(filled == seats.min(6) || (has_reopen && filled <= seats));
    }
}
