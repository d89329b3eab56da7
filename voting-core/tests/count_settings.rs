//! Count settings: paper ballots interpreted round by round as the statutes prescribe, and tie orders.

use voting_core::ballot::Selection;
use voting_core::count::{
    Borda, EarlierStages, InstantRunoff, Lot, MeekStv, MostVotes, Outcome, Overvote, Profile, RankedMethod, RankedPairs, Schulze,
    ScottishStv, Setting, Settings, SkippedRanks, Step, SumMethod, Sums, TieBreak, TiePurpose, Unranked, WigmStv,
};
use voting_core::election::{Contest, CountMethodId};
use voting_core::ids::Digest;
use voting_core::ranking::{Ranking, RankingWriter};
use voting_core::tally::{ContestTally, Method};
use voting_core::testing::Numbers;

const LOT: Lot = Lot { seed: Digest::ZERO, contest: 0 };

fn count(method: &dyn RankedMethod, settings: &Settings, (options, seats): (u16, u16), ballots: &[(Ranking, u64)]) -> Outcome {
    let rankings = ballots.iter().map(|(ranking, weight)| (ranking, *weight));
    let profile = Profile::read(settings, method, options, &[], rankings).unwrap();
    method.count_with(settings, &profile, seats, LOT)
}

fn strict<const N: usize>(ballots: [(&[u16], u64); N]) -> Vec<(Ranking, u64)> {
    ballots.map(|(options, weight)| (Ranking::strict(options.iter().copied()), weight)).into()
}

/// One rank on a paper ballot.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Rank {
    Blank,
    One(u16),
    Two(u16, u16),
    /// Several unknown candidates.
    Several,
}

fn paper(numbers: &mut Numbers, options: u16) -> Vec<Rank> {
    let one = |numbers: &mut Numbers| numbers.below(u64::from(options)) as u16;
    let rank = |numbers: &mut Numbers| match numbers.below(12) {
        0..4 => Rank::Blank,
        4 => Rank::Several,
        5 => {
            let (a, b) = (one(numbers), one(numbers));
            if a == b { Rank::One(a) } else { Rank::Two(a, b) }
        }
        _ => Rank::One(one(numbers)),
    };
    (0..6).map(|_| rank(numbers)).collect()
}

/// Encodes a paper as the file readers do.
fn written(paper: &[Rank]) -> Ranking {
    let mut written = RankingWriter::default();
    for (at, rank) in paper.iter().enumerate() {
        match rank {
            Rank::Blank => written.rank([]),
            Rank::Several => written.overvote(),
            Rank::Two(a, b) => written.rank([*a, *b]),
            Rank::One(_) if paper[..at].contains(rank) => written.repeat(),
            Rank::One(option) => written.rank([*option]),
        }
    }
    written.ranking()
}

/// Returns the ballot's highest-ranked continuing candidate, unless too many consecutive skipped ranks or an overvote exhaust the
/// ballot first (21-A M.R.S. §723-A, 1.D; Minneapolis §167.70(c)(2)).
fn counts_for(paper: &[Rank], continuing: &[u16], settings: &Settings) -> Option<u16> {
    let mut blanks = 0;
    for rank in paper {
        blanks = if *rank == Rank::Blank { blanks + 1 } else { 0 };
        match rank {
            Rank::Blank => match settings.skipped_ranks {
                Some(SkippedRanks::AtMost(most)) if blanks > most => return None,
                _ => {}
            },
            Rank::One(option) if continuing.contains(option) => return Some(*option),
            Rank::One(_) => {}
            Rank::Two(..) | Rank::Several if settings.overvote == Some(Overvote::NextRank) => {}
            Rank::Two(..) | Rank::Several => return None,
        }
    }
    None
}

#[test]
fn ten_thousand_elections_on_paper_agree_with_reading_every_ballot_anew_in_every_round() {
    let (mut rounds, mut ended) = (0, 0);
    for number in 0..10_000 {
        let mut numbers = Numbers::new(number);
        let options = 3 + numbers.below(3) as u16;
        let papers: Vec<_> = (0..2 + numbers.below(12)).map(|_| (paper(&mut numbers, options), 1 + numbers.below(30))).collect();
        let settings = Settings {
            overvote: Some(if numbers.below(2) == 0 { Overvote::Exhaust } else { Overvote::NextRank }),
            skipped_ranks: Some(match numbers.below(4) {
                3 => SkippedRanks::Any,
                most => SkippedRanks::AtMost(most as u16),
            }),
            ..Settings::default()
        };
        let ballots: Vec<_> = papers.iter().map(|(paper, weight)| (written(paper), *weight)).collect();
        let ours = count(&InstantRunoff, &settings, (options, 1), &ballots);
        let mut continuing: Vec<u16> = (0..options).collect();
        for round in &ours.rounds {
            if let Step::Exclude { options } = &round.step {
                continuing.retain(|option| !options.contains(option));
            }
            let mut votes = vec![0; usize::from(options)];
            for (paper, weight) in &papers {
                match counts_for(paper, &continuing, &settings) {
                    Some(option) => votes[usize::from(option)] += u128::from(*weight),
                    None => ended += 1,
                }
            }
            let counted: Vec<u128> = round.votes.iter().map(|amount| amount.units).collect();
            assert_eq!(counted, votes, "election {number}, {settings:?}: {papers:?}");
            rounds += 1;
        }
    }
    println!("{rounds} rounds agree; ballots counted for nobody {ended} times");
    assert!(rounds > 15_000 && ended > 10_000, "{rounds} rounds, {ended} times nobody");
}

#[test]
fn a_ballot_without_opinion_of_somebody_compares_them_with_nobody() {
    let settings = Settings { unranked: Some(Unranked::NoOpinion), ..Settings::default() };
    let mut differ = 0;
    for number in 0..3_000 {
        let mut numbers = Numbers::new(number);
        let options = 3 + numbers.below(3) as u16;
        let papers: Vec<_> = (0..1 + numbers.below(8)).map(|_| (numbers.ranking(options), 1 + numbers.below(20))).collect();
        let ballots: Vec<_> = papers.iter().map(|(options, weight)| (Ranking::strict(options.iter().copied()), *weight)).collect();
        let mut expected = Vec::new();
        for a in 0..options {
            for b in 0..options {
                let place = |ranking: &[u16], option: u16| ranking.iter().position(|other| *other == option);
                let prefers = |(ranking, _): &&(Vec<u16>, u64)| {
                    place(ranking, a).zip(place(ranking, b)).is_some_and(|(above, below)| above < below)
                };
                expected.push(papers.iter().filter(prefers).map(|(_, weight)| weight).sum::<u64>());
            }
        }
        for method in [&Schulze as &dyn RankedMethod, &RankedPairs] {
            let ours = count(method, &settings, (options, 1), &ballots);
            assert_eq!(ours.pairs.as_ref().unwrap().preferences, expected, "election {number}: {papers:?}");
            differ += u64::from(ours.order != count(method, &Settings::default(), (options, 1), &ballots).order);
        }
    }
    assert!(differ > 300, "it matters in {differ} counts");
}

/// Two ballots leave the first option unranked, and rank the second above the third.
#[test]
fn no_opinion_is_not_the_last_place() {
    let ballots = strict([(&[0, 1, 2], 1), (&[0, 2, 1], 1), (&[1, 2], 2), (&[2, 1], 1)]);
    for method in [&Schulze as &dyn RankedMethod, &RankedPairs] {
        let by = |unranked| count(method, &Settings { unranked, ..Settings::default() }, (3, 1), &ballots).order[0];
        assert_eq!((by(None), by(Some(Unranked::Last)), by(Some(Unranked::NoOpinion))), (1, 1, 0));
    }
}

fn ordered(order: &[u16]) -> Settings {
    Settings { tie_order: order.to_vec(), ..Settings::default() }
}

/// B and C are tied for exclusion after D's ballot has gone to C; one stage before, B was ahead.
#[test]
fn the_first_in_an_order_is_taken_for_whatever_there_is() {
    let ballots = strict([(&[0], 5), (&[1, 2], 4), (&[2, 1], 3), (&[3, 2], 1)]);
    let by = |method: &dyn RankedMethod, settings: &Settings| {
        let outcome = count(method, settings, (4, 1), &ballots);
        let tie = outcome.ties.iter().find(|tie| tie.options == [1, 2]).unwrap();
        assert_eq!((tie.purpose, outcome.elected().count()), (TiePurpose::Exclusion, 1));
        (tie.picked[0], tie.by, outcome.order[0])
    };
    for method in [&WigmStv as &dyn RankedMethod, &InstantRunoff] {
        assert_eq!(by(method, &Settings::default()), (2, TieBreak::EarlierRound(0), 1));
        assert_eq!(by(method, &ordered(&[1, 2, 0, 3])), (1, TieBreak::Order, 2), "the reference rule, D.1");
        assert_eq!(by(method, &ordered(&[3, 2, 1, 0])), (2, TieBreak::Order, 1));
        let earlier = Settings { earlier_stages: Some(EarlierStages::Decide), ..ordered(&[1, 2, 0, 3]) };
        assert_eq!(by(method, &earlier), (2, TieBreak::EarlierRound(0), 1));
        let ignored = Settings { earlier_stages: Some(EarlierStages::Ignore), ..Settings::default() };
        assert_eq!(by(method, &ignored).1, TieBreak::Lot);
    }
    assert_eq!(by(&MeekStv, &ordered(&[1, 2, 0, 3])), (1, TieBreak::Order, 2));
    // Under Scottish law, earlier stages take precedence over a lot or a tie order.
    assert_eq!(by(&ScottishStv, &ordered(&[1, 2, 0, 3])), (2, TieBreak::EarlierRound(0), 1));
}

#[test]
fn an_order_decides_wherever_a_lot_would() {
    let circle = strict([(&[0, 1, 2], 5), (&[1, 2, 0], 5), (&[2, 0, 1], 5)]);
    for first in 0..3 {
        let order = ordered(&[first, (first + 1) % 3, (first + 2) % 3]);
        for method in [&Schulze as &dyn RankedMethod, &RankedPairs, &Borda] {
            let outcome = count(method, &order, (3, 1), &circle);
            assert_eq!(outcome.elected().collect::<Vec<_>>(), [first]);
            assert!(!outcome.ties.is_empty() && outcome.ties.iter().all(|tie| tie.by == TieBreak::Order), "{:?}", outcome.ties);
        }
        let sums = Sums { options: vec![4; 3], standing: vec![0, 1, 2], attainable: 12 };
        for method in [&MostVotes as &dyn SumMethod, &voting_core::count::DHondt, &voting_core::count::SainteLague] {
            let outcome = method.count_with(&order, &sums, 1, LOT);
            assert_eq!((outcome.order[0], outcome.ties[0].by), (first, TieBreak::Order));
        }
        // The order also decides between equal surpluses, and which winner is listed first.
        let equal = strict([(&[0, 3], 9), (&[1, 3], 9), (&[2, 3], 9), (&[3], 1), (&[4], 1)]);
        for method in [&ScottishStv as &dyn RankedMethod, &WigmStv] {
            let outcome = count(method, &order, (5, 4), &equal);
            assert!(matches!(outcome.rounds[1].step, Step::Surplus { option, .. } if option == first), "{:?}", outcome.rounds[1]);
            assert_eq!(outcome.order[0], first);
        }
    }
}

#[test]
fn a_contest_held_here_is_counted_by_its_settings_as_a_file_is() {
    const NAMES: [&str; 5] = ["Ada", "Bob", "Cyd", "Dan", "Eve"];
    let numbers = &mut Numbers::new(23);
    let mut ties = 0;
    for method in CountMethodId::ALL {
        let Method::Ranked(ranked) = method.implementation() else { continue };
        for _ in 0..200 {
            let mut places = [0, 1, 2, 3, 4];
            let drawn = |numbers: &mut Numbers, places: &mut [u16; 5]| {
                (1..5).rev().for_each(|at| places.swap(at, numbers.below(at as u64 + 1) as usize))
            };
            let ballots: Vec<(Ranking, u64)> = (0..6)
                .map(|_| {
                    drawn(numbers, &mut places);
                    (Ranking::strict(places.into_iter().take(1 + numbers.below(5) as usize)), 1)
                })
                .collect();
            drawn(numbers, &mut places);
            let mut settings = Settings { tie_order: places.to_vec(), ..Settings::default() };
            if Setting::Unranked.fits(method) && method.takes_no_opinion() && numbers.below(2) == 0 {
                settings.unranked = Some(Unranked::NoOpinion);
            }
            if Setting::EarlierStages.fits(method) && numbers.below(2) == 0 {
                settings.earlier_stages = Some(EarlierStages::Decide);
            }
            let seats = if method.fills_one_seat() { 1 } else { 2 };
            let file = count(ranked, &settings, (5, seats), &ballots);
            let contest = Contest { seats, ..Contest::new("Board", method, NAMES) }.with_settings(&settings).unwrap();
            let mut tally = ContestTally::new(&contest);
            for (ranking, weight) in &ballots {
                let listed = ranking.options().map(|option| places.iter().position(|place| *place == option).unwrap() as u16);
                tally.add(&contest, &Selection::Ranking(Ranking::strict(listed)), *weight).unwrap();
            }
            let (held, _) = method.implementation().count(&contest, &tally, LOT, 6);
            let names = |outcome: &Outcome, name: &dyn Fn(u16) -> String| outcome.elected().map(name).collect::<Vec<_>>();
            let of_file = names(&file, &|option| NAMES[usize::from(option)].to_owned());
            let mut of_contest = names(&held, &|option| contest.options[usize::from(option)].name.clone());
            ties += held.ties.iter().filter(|tie| tie.by == TieBreak::Order).count();
            of_contest.sort_by_key(|name| of_file.iter().position(|other| other == name));
            assert_eq!(of_contest, of_file, "{method} by {settings:?}");
            assert!(held.ties.iter().all(|tie| tie.by != TieBreak::Lot), "{method}: {:?}", held.ties);
        }
    }
    assert!(ties > 200, "{ties} ties were decided by the order");
}
