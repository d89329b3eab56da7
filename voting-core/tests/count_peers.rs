//! Compares at least 10,000 random elections per method with independent counts: stv-rs (Meek), rcir (instant runoff), and the
//! definitions of Schulze's method and plurality.
//!
//! An election is skipped only if a known difference applies to it, such as a tie that the other program breaks differently.

use std::collections::BTreeSet;

use stv_rs::cli::Parallel;
use voting_core::count::{
    InstantRunoff, MeekStv, MostVotes, Outcome, RankedMethod, Schulze, SumMethod, Sums, TieBreak, TiePurpose,
};
use voting_core::testing::Numbers;

use crate::count_gregory::{LOT, count};

/// Elections compared per method.
const ELECTIONS: u64 = 10_000;

/// A random election: options, seats, and rankings with their weights.
struct Election {
    options: u16,
    seats: u16,
    ballots: Vec<(Vec<u16>, u64)>,
}

impl Election {
    fn new(number: u64, one_seat: bool) -> Self {
        let mut numbers = Numbers::new(number);
        let options = 2 + numbers.below(6);
        let seats = if one_seat { 1 } else { 1 + numbers.below(options - 1) };
        let kinds = 1 + numbers.below(14);
        let ballots = (0..kinds).map(|_| (numbers.ranking(options as u16), 1 + numbers.below(40))).collect();
        Self { options: options as u16, seats: seats as u16, ballots }
    }

    fn count(&self, method: &dyn RankedMethod) -> Outcome {
        count(method, self.options, self.seats, &self.ballots)
    }
}

fn winners(outcome: &Outcome) -> BTreeSet<u16> {
    outcome.elected().collect()
}

#[test]
fn stv_rs_elects_the_same_by_meek() {
    use stv_rs::types::{Ballot, Candidate, Election as Theirs};
    let (mut compared, mut tied) = (0, 0);
    for number in 0..ELECTIONS * 5 / 4 {
        let election = Election::new(number, false);
        let ours = election.count(&MeekStv);
        if ours.ties.iter().any(|tie| tie.purpose != TiePurpose::Order) {
            tied += 1; // stv-rs breaks ties by candidate order, we by lot
            continue;
        }
        let ballot = |(options, weight): &(Vec<u16>, u64)| Ballot::new(*weight as usize, options.iter().map(|o| [usize::from(*o)]));
        let theirs = Theirs::builder()
            .title("Random")
            .num_seats(usize::from(election.seats))
            .candidates((0..election.options).map(|option| Candidate::new(format!("c{option}"), false)).collect::<Vec<_>>())
            .ballots(election.ballots.iter().map(ballot).collect::<Vec<_>>())
            .build();
        let theirs = stv_rs::meek::stv_droop::<stv_rs::arithmetic::Integer64, stv_rs::arithmetic::FixedDecimal9>(
            &mut std::io::sink(),
            &theirs,
            "test",
            6,
            Parallel::No,
            None,
            false,
            true,
            false,
        );
        let theirs: BTreeSet<u16> = theirs.unwrap().elected.into_iter().map(|option| option as u16).collect();
        assert_eq!(winners(&ours), theirs, "election {number}: {:?} for {} seats", election.ballots, election.seats);
        compared += 1;
    }
    println!("{compared} elections agree, {tied} had a tie");
    assert!(compared >= ELECTIONS, "{compared} compared, {tied} tied");
}

#[test]
fn rcir_elects_the_same_by_instant_runoff() {
    let (mut compared, mut tied) = (0, 0);
    for number in 0..ELECTIONS * 3 {
        let mut election = Election::new(number, true);
        // rcir never excludes a candidate without first preferences; we exclude those first.
        let mut numbers = Numbers::new(!number);
        for option in 0..election.options {
            election.ballots.push((vec![option, (option + 1) % election.options], 1 + numbers.below(40)));
        }
        let ours = election.count(&InstantRunoff);
        if !ours.ties.is_empty() {
            tied += 1; // rcir excludes all candidates tied for last place at once
            continue;
        }
        let papers = election.ballots.iter().flat_map(|(options, weight)| (0..*weight).map(move |_| options.clone()));
        let papers: Vec<Vec<u16>> = papers.collect();
        let theirs = rcir::run_election(&papers, rcir::MajorityMode::RemainingMajority).unwrap();
        let rcir::ElectionResult::Winner(theirs) = theirs else { panic!("election {number}: {:?}", election.ballots) };
        assert_eq!(winners(&ours), BTreeSet::from([*theirs]), "election {number}: {:?}", election.ballots);
        compared += 1;
        if compared == ELECTIONS {
            break;
        }
    }
    println!("{compared} elections agree, {tied} had a tie");
    assert_eq!(compared, ELECTIONS, "{tied} tied");
}

/// Finds the strength of the strongest path between two options by trying every path.
fn strongest(victories: &[Vec<u64>], from: usize, to: usize, visited: &mut Vec<usize>) -> u64 {
    let direct = victories[from][to];
    visited.push(from);
    let through = (0..victories.len()).filter(|via| *via != to && !visited.contains(via)).collect::<Vec<_>>();
    let best = through.into_iter().filter(|via| victories[from][*via] > 0);
    let best = best.map(|via| victories[from][via].min(strongest(victories, via, to, visited))).max();
    visited.pop();
    direct.max(best.unwrap_or(0))
}

/// Compares with a naive implementation of Schulze's paper, because no published crate for it builds with stable Rust.
#[test]
fn trying_every_path_elects_the_same_by_schulze() {
    let mut lots = 0;
    for number in 0..ELECTIONS {
        let election = Election::new(number, true);
        let ours = election.count(&Schulze);
        let size = usize::from(election.options);
        let rank = |ranking: &[u16], option: usize| ranking.iter().position(|o| usize::from(*o) == option).unwrap_or(usize::MAX);
        let prefer = |a: usize, b: usize| -> u64 {
            election.ballots.iter().filter(|(ranking, _)| rank(ranking, a) < rank(ranking, b)).map(|(_, weight)| weight).sum()
        };
        let victory = |a: usize, b: usize| if prefer(a, b) > prefer(b, a) { prefer(a, b) } else { 0 };
        let victories: Vec<Vec<u64>> = (0..size).map(|a| (0..size).map(|b| victory(a, b)).collect()).collect();
        let paths = &ours.pairs.as_ref().unwrap().paths;
        let path = |a: usize, b: usize| strongest(&victories, a, b, &mut Vec::new());
        let mut undefeated = BTreeSet::new();
        for a in 0..size {
            let mut defeated = false;
            for b in (0..size).filter(|b| *b != a) {
                let (there, back) = (path(a, b), path(b, a));
                assert_eq!(paths[a * size + b], there, "election {number}: {a} to {b} in {:?}", election.ballots);
                defeated |= back > there;
            }
            if !defeated {
                undefeated.insert(a as u16);
            }
        }
        let winner = ours.order[0];
        assert!(undefeated.contains(&winner), "election {number}: {:?}", election.ballots);
        if undefeated.len() > 1 {
            lots += 1;
            assert_eq!(winner, LOT.order(undefeated.iter().copied())[0], "a lot decides between the undefeated");
            let tie = ours.ties.iter().find(|tie| tie.options.contains(&winner)).unwrap();
            assert_eq!((tie.options.iter().copied().collect::<BTreeSet<_>>(), tie.by), (undefeated, TieBreak::Lot));
        }
    }
    println!("{ELECTIONS} elections agree, a lot decided {lots} of them");
    assert!(lots > 100);
}

/// An option wins if it has a vote and fewer than `seats` options have more votes. If too many qualify, a lot decides.
#[test]
fn plurality_elects_by_its_definition() {
    let mut tied = 0;
    for number in 0..ELECTIONS {
        let election = Election::new(number, false);
        let votes = |option: u16| -> u64 {
            let marked = election.ballots.iter().filter(|(ranking, _)| ranking[0] == option);
            marked.map(|(_, weight)| weight).sum()
        };
        let chosen = |is_elected: &dyn Fn(u16) -> bool| -> BTreeSet<u16> {
            (0..election.options).filter(|option| votes(*option) > 0 && is_elected(*option)).collect()
        };
        let seats = usize::from(election.seats);
        let possible = chosen(&|option| (0..election.options).filter(|other| votes(*other) > votes(option)).count() < seats);
        let certain = chosen(&|option| (0..election.options).filter(|other| votes(*other) >= votes(option)).count() <= seats);
        let sums =
            Sums { options: (0..election.options).map(votes).collect(), standing: (0..election.options).collect(), attainable: 0 };
        let elected = winners(&MostVotes.count(&sums, election.seats, LOT));
        assert!(certain.is_subset(&elected) && elected.is_subset(&possible), "election {number}: {elected:?} of {sums:?}");
        assert_eq!(elected.len(), seats.min(possible.len()), "election {number}: {elected:?} of {sums:?}");
        tied += u64::from(certain != possible);
    }
    println!("{ELECTIONS} elections agree, a lot decided {tied} of them");
    assert!(tied > 100);
}
