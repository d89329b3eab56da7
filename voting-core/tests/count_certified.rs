//! Pins the reports of random elections by hash, so that later versions reproduce certified results.
//!
//! A report holds the winners, the order, the final votes and the options in a lot, but not the stages. A changed hash means that
//! bundles of past elections no longer verify.

use voting_core::count::Ties;
use voting_core::election::{BallotForm, CountMethodId};
use voting_core::ids::Digest;
use voting_core::tally::{ContestReport, ContestTally, Lot, count_method};
use voting_core::testing::Numbers;

/// Contests per method.
const CONTESTS: u64 = 2_000;

/// The hash of all reports of a method, in order.
fn certified(method: CountMethodId) -> String {
    let mut reports = Vec::new();
    for number in 0..CONTESTS {
        let mut numbers = Numbers::new(number);
        let mut contest = numbers.contest(method);
        if !method.is_list_method() && number % 4 == 0 {
            contest.thresholds = contest.thresholds.with_ties(Ties::Fail);
        }
        let mut tally = ContestTally::new(&contest);
        for _ in 0..1 + numbers.below(12) {
            let selection = numbers.selection(&contest);
            tally.add(&contest, &selection, 1 + numbers.below(9)).unwrap();
        }
        let seed = Digest::of_parts("voting/test-seed/v1", &[&number.to_le_bytes()]);
        let (outcome, verdict) = count_method(method).count(&contest, &tally, Lot { seed, contest: 0 }, 200);
        reports.extend(borsh::to_vec(&ContestReport::of(&contest, &tally, &outcome, verdict)).unwrap());
    }
    Digest::of_parts("voting/test-reports/v1", &[&reports]).to_string()[..16].to_owned()
}

#[test]
fn rankings_are_counted_as_they_were_certified() {
    let expected = [
        (CountMethodId::InstantRunoff, "72f7fd114928ec6f"),
        (CountMethodId::ScottishStv, "b9fdc11899c7833f"),
        (CountMethodId::WigmStv, "7587bcab390e01db"),
        (CountMethodId::MeekStv, "fec3e35daaab8873"),
        (CountMethodId::Schulze, "b983e5b95bf8b4ee"),
        (CountMethodId::RankedPairs, "da0bba04a5ad1010"),
        (CountMethodId::Borda, "7db5c975080980d9"),
    ];
    assert!(expected.iter().all(|(method, _)| method.form() == BallotForm::Ranking));
    let counted: Vec<_> = expected.iter().map(|(method, _)| (*method, certified(*method))).collect();
    let expected: Vec<_> = expected.iter().map(|(method, hash)| (*method, (*hash).to_owned())).collect();
    assert_eq!(counted, expected);
}
