//! Measures what limits and conditions add to a count, on one thread.
//!
//! `cargo run --release -p voting-count --example rules_speed [BALLOTS]`
//!
//! The rankings are random and nearly all distinct. In each case one option misses a condition, and a limit passes winners over.

#![allow(clippy::print_stdout, reason = "it prints figures")]

use std::error::Error;
use std::time::Instant;

use voting_count::bylaws::{Bylaws, Condition, Labelled, Limit, Measure, StvLimits};
use voting_count::ranking::Ranking;
use voting_count::{BallotBox, Ballots, Count, CountMethodId, RankedBallot, Rules, RulesError};

const CANDIDATES: u16 = 20;
const SEATS: u16 = 5;
/// The fastest of so many counts is taken.
const RUNS: usize = 5;

fn main() -> Result<(), Box<dyn Error>> {
    let number = std::env::args().nth(1).map_or(Ok(1_000_000), |argument| argument.parse())?;
    let ballots = random_ballots(number);
    println!("{number} ballots, {CANDIDATES} candidates, {SEATS} seats\n");
    println!("{:<14} {:>9} {:>11} {:>6}  passed over", "method", "plain", "with rules", "ratio");
    for (method, measure, needs) in [
        (CountMethodId::Approval, Measure::Votes, "10%"),
        (CountMethodId::Schulze, Measure::AboveDefault, "more than 1/2"),
        (CountMethodId::ScottishStv, Measure::Votes, "1/1000"),
        (CountMethodId::MeekStv, Measure::Votes, "1/1000"),
    ] {
        let rules = Rules { seats: Some(SEATS), roll: Some(2 * number), ..Rules::of(method) };
        let mut bylaws = Bylaws::default();
        bylaws.conditions = vec![Condition::new(Measure::Turnout, "1/3".parse()?), Condition::new(measure, needs.parse()?)];
        bylaws.default_option = ballots.candidates.iter().nth_back(1).cloned().filter(|_| measure == Measure::AboveDefault);
        bylaws.limits = vec![Limit::at_most("employer", 2), Limit::at_least("region", 1)];
        bylaws.stv_limits = method.transfers_votes().then_some(StvLimits::MoveUp);
        bylaws.candidates = (0..).zip(&ballots.candidates).map(|(at, name)| labelled(at, name)).collect();
        let (mut plain, mut with_rules, mut passed_over) = (f64::MAX, f64::MAX, 0);
        for _ in 0..RUNS {
            plain = plain.min(timed(|| ballots.count(&rules))?.0);
            let (seconds, count) = timed(|| ballots.count_under(&rules, &bylaws, &[]))?;
            (with_rules, passed_over) = (with_rules.min(seconds), count.findings.map_or(0, |findings| findings.passed_over.len()));
        }
        println!("{:<14} {plain:>7.3} s {with_rules:>9.3} s {:>6.2}  {passed_over}", method.as_str(), with_rules / plain);
    }
    Ok(())
}

/// The favourites share an employer.
fn labelled(at: u16, name: &str) -> Labelled {
    Labelled::new(name).with("employer", (at / 5).to_string()).with("region", (at % 3).to_string())
}

fn timed(count: impl Fn() -> Result<Count, RulesError>) -> Result<(f64, Count), RulesError> {
    let started = Instant::now();
    let count = count()?;
    Ok((started.elapsed().as_secs_f64(), count))
}

/// Earlier candidates are more popular, and hardly anybody ranks the last.
fn random_ballots(number: u64) -> BallotBox {
    let mut state = 1_u64;
    let mut below = |bound: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407); // Knuth's MMIX
        (state >> 33) % bound
    };
    let ballot = |_| {
        let mut order: Vec<u16> = (0..CANDIDATES - u16::from(below(100) > 0)).collect();
        order.sort_by_cached_key(|option| below(1_000 + 100 * u64::from(*option)));
        order.truncate(1 + below(CANDIDATES.into()) as usize);
        RankedBallot { count: 1, ranking: Ranking::strict(order) }
    };
    let mut ballots = BallotBox::new((1..=CANDIDATES).map(|number| format!("Candidate {number}")));
    (ballots.ballots, ballots.lines) = (Ballots::Rankings((0..number).map(ballot).collect()), number);
    ballots
}
