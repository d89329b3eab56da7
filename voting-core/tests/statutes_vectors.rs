//! Questions, audiences and paper, pinned byte for byte: `vectors/statutes.json`, and two whole elections in `vectors/bundles/`.
//!
//! To change the format deliberately, regenerate the files:
//! `VOTING_BLESS=1 cargo test -p voting-core-tests statutes_vectors::`.

use serde_json::{Value, json};
use voting_core::Ranking;
use voting_core::ballot::Selection;
use voting_core::codec::Canonical as _;
use voting_core::count::{Lot, RequiredMajority, Roll};
use voting_core::election::{Contest, CountMethodId, Phase, Precedence};
use voting_core::entry::{Act, PaperStep};
use voting_core::ids::Digest;
use voting_core::tally::{ContestTally, count_method};
use voting_core::testing::TestChain;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::statutes::{SIZES, answers, charter, entitlement, marks, open};

use crate::common::pinned::{hex, pin, to_file};

fn majorities() -> Vec<Value> {
    let cases = [("3/4", 100), ("3/4", 101), (">3/4", 100), ("1/2", 10), (">2/3", 9), ("1/1", 7), ("1/3", 0)];
    let vector = |(text, base): (&str, u64)| {
        let majority: RequiredMajority = text.parse().unwrap();
        json!({"kind": "majority", "majority": majority, "bytes": hex(&majority), "base": base, "needed": majority.needed(base.into()) as u64})
    };
    cases.map(vector).into()
}

/// Three seats, and option 3 re-opens nominations. In the second pile, it needs a transfer to reach its first quota.
fn reopened() -> Vec<Value> {
    let piles: [&[(&[u16], u64)]; 2] =
        [&[(&[3], 55), (&[0, 1], 30), (&[1], 9), (&[2], 6)], &[(&[3], 24), (&[2, 3], 23), (&[0], 28), (&[1], 25)]];
    let methods = [CountMethodId::ScottishStv, CountMethodId::WigmStv, CountMethodId::MeekStv, CountMethodId::Borda];
    let lot = Lot { seed: Digest([9; 32]), contest: 0 };
    let vector = |(method, pile): (CountMethodId, &[(&[u16], u64)])| {
        let mut contest = Contest { seats: 3, ..Contest::new("Board", method, ["Ada", "Bob", "Cyd", "Re-open nominations"]) };
        contest.thresholds = contest.thresholds.with_reopen(3);
        let mut tally = ContestTally::new(&contest);
        for (ranking, weight) in pile {
            tally.add(&contest, &Selection::Ranking(Ranking::strict(ranking.iter().copied())), *weight).unwrap();
        }
        let (outcome, _) = count_method(method).count_for(Roll::default(), &contest, &tally, lot);
        json!({"kind": "reopen", "method": method, "seats": 3, "options": 4, "reopen": 3, "seed": lot.seed, "rankings": pile,
            "won": outcome.seats, "order": outcome.order, "totals": outcome.totals})
    };
    methods.into_iter().flat_map(|method| piles.map(|pile| (method, pile))).map(vector).collect()
}

/// Voter 2 votes both ways. Only two wardens vote online, so the sealed election withholds their question.
fn election(is_sealed: bool, precedence: Precedence, vectors: &mut Vec<Value>) -> Vec<u8> {
    let charter = charter(1, is_sealed, precedence);
    let (chain, digest) = (TestChain::new(4), charter.digest());
    let context = charter.context(chain.chain());
    vectors.push(json!({"kind": "charter", "sealed": is_sealed, "bytes": hex(&charter), "digest": digest, "chain": chain.chain(), "context": context}));
    let mut election = open(chain, charter, 0..8).unwrap();
    let motion = |voter| if voter == 7 { Selection::Blank } else { Selection::Marks(vec![u16::from(voter == 0)]) };
    let ballots = [0, 1, 2, 3, 5, 6, 7].map(|voter| election.vote(voter, 1, answers(voter, motion(voter))));
    vectors.push(json!({"kind": "ballot", "sealed": is_sealed, "voter": 5, "entry": hex(&ballots[4])}));
    election.chain.append(&ballots).unwrap();
    let unmark = Act::Paper(PaperStep::Unmark { voter: pseudonym(4) });
    let mut acts = vec![marks([2, 4, 8]), unmark, Act::Advance { to: Phase::Closed }, Act::Paper(PaperStep::Settle)];
    acts.iter().for_each(|act| election.act(act.clone()).unwrap());
    if !is_sealed {
        acts.extend(election.tellers_acts().into_iter().step_by(2).chain([Act::CountAudiences { sizes: SIZES.into() }]));
        vectors.extend(acts.iter().map(|act| json!({"kind": "act", "act": act, "bytes": hex(act)})));
    }
    election.finish_with_paper().unwrap();
    let report = election.election().report().unwrap();
    vectors.push(json!({"kind": "report", "sealed": is_sealed, "report": &**report, "digest": report.digest()}));
    voting_core::verify(election.bundle()).unwrap();
    election.bundle()
}

#[test]
fn the_files_are_what_the_library_makes() {
    let mut vectors = [majorities(), reopened()].concat();
    vectors.extend([1, 5, 8].map(entitlement).map(|voter| {
        json!({"kind": "entitlement", "weight": voter.weight, "audiences": voter.audiences, "bytes": hex(&voter.to_certified())})
    }));
    pin("bundles/statutes-open.bundle", election(false, Precedence::OnlineWins, &mut vectors));
    pin("bundles/statutes-sealed.bundle", election(true, Precedence::PaperWins, &mut vectors));
    pin("statutes.json", to_file(&vectors));
}
