//! Majorities, turnout quorums and ties, on a ledger that stores the roll's weight.

use voting_core::ballot::Selection;
use voting_core::codec::Canonical;
use voting_core::count::{Majority, QuorumOf, Roll, Thresholds, Ties, Verdict, share};
use voting_core::election::{Contest, CountMethodId, DefinitionError, ElectionDefinition, Phase};
use voting_core::entry::Act;
use voting_core::ids::Digest;
use voting_core::state::Refusal;
use voting_core::tally::{ContestReport, Decision, ElectionReport, ElectionTally};
use voting_core::testing::{Numbers, definition};

use crate::common::{Ledger, marks};

const YES: &[u16] = &[0];
const NO: &[u16] = &[1];
const BLANK: &[u16] = &[];

fn motion(thresholds: Thresholds) -> ElectionDefinition {
    let contests = vec![Contest { thresholds, ..Contest::new("Shall we move?", CountMethodId::Plurality, ["Yes", "No"]) }];
    ElectionDefinition { contests, ..definition(1, &["unused"]) }
}

fn demanding(majority: Majority, quorum_percent: u8) -> Thresholds {
    Thresholds { majority, quorum_percent }.with_ties(Ties::Fail)
}

fn drafted(definition: &ElectionDefinition, roll: Act) -> Ledger {
    let mut ledger = Ledger::new();
    for act in [Act::Define(definition.clone()), roll] {
        ledger.apply(ledger.act(definition.id, act)).expect("a draft");
    }
    ledger
}

/// Opens an election with this roll and these voter weights.
fn opened(definition: &ElectionDefinition, roll: Act, weights: &[u64]) -> Ledger {
    let mut ledger = drafted(definition, roll);
    let id = definition.id;
    ledger.apply(ledger.certify(id, (0..).zip(weights.iter().copied()))).expect("as many as the roll has");
    ledger.advance(id, &[Phase::Ready, Phase::Scheduled, Phase::Open]).expect("an election by the rules");
    ledger
}

/// Casts these ballots and returns the certified report.
fn result(definition: &ElectionDefinition, roll: Act, voters: &[(u64, &[u16])]) -> (ContestReport, Roll) {
    let weights: Vec<u64> = voters.iter().map(|(weight, _)| *weight).collect();
    let (mut ledger, id) = (opened(definition, roll, &weights), definition.id);
    for (voter, (_, said)) in (0..).zip(voters) {
        ledger.apply(ledger.cast(definition, voter, 1, &[marks(said)])).expect("a ballot by the rules");
    }
    ledger.advance(id, &[Phase::Closed]).expect("open");
    ledger.apply(ledger.act(id, Act::Tally { report: ledger.report(id).digest() })).expect("what the ledger itself counts");
    let election = ledger.election(id);
    let ElectionReport { contests, .. } = ElectionReport::clone(election.report().expect("it is tallied"));
    (contests.into_iter().next().expect("one contest"), election.roll())
}

const fn weighed(size: u64, weight: u64) -> Act {
    Act::WeighRoll { size, weight }
}

#[test]
fn an_absolute_majority_goes_by_what_the_roll_weighs() {
    let motion = motion(demanding(Majority::Absolute, 0));
    let (all, roll) = result(&motion, weighed(3, 100), &[(70, YES), (20, YES), (10, YES)]);
    assert_eq!((all.decision(), roll.weight), (Decision::Elected, Some(100)));
    assert_eq!(all.verdict, Some(Verdict { needed: Some(51), quorum: 0, ballots: 3 }));
    // Absent voters still add to the roll's weight.
    for (said, decision) in [((50, 20), Decision::NoMajority), ((51, 20), Decision::Elected)] {
        let (report, roll) = result(&motion, weighed(4, 100), &[(said.0, YES), (said.1, BLANK)]);
        assert_eq!(report.decision(), decision);
        let base = report.share_of(&motion.contests[0], roll).expect("votes have shares");
        assert_eq!((share(said.0.into(), base), base), (format!("{}.0", said.0), 100), "the share that the rule goes by");
    }
    // A roll that states only its size has no known weight.
    let (old, roll) = result(&motion, Act::SetRoll { size: 3 }, &[(70, YES), (20, YES), (10, YES)]);
    assert_eq!((old.decision(), old.verdict.and_then(|verdict| verdict.needed)), (Decision::NoMajority, None));
    assert_eq!((old.share_of(&motion.contests[0], roll), roll.weight), (None, None));
}

#[test]
fn a_quorum_is_of_heads_or_of_the_weight() {
    let of_heads = motion(demanding(Majority::MostVotes, 50));
    let of_weight = motion(demanding(Majority::MostVotes, 50).with_quorum_of(QuorumOf::Weight));
    let decision = |motion, voters| result(motion, weighed(4, 100), voters).0.decision();
    let heavy: &[(u64, &[u16])] = &[(60, YES)];
    assert_eq!((decision(&of_heads, heavy), decision(&of_weight, heavy)), (Decision::NoQuorum, Decision::Elected));
    let light: &[(u64, &[u16])] = &[(1, YES), (1, BLANK)];
    assert_eq!((decision(&of_heads, light), decision(&of_weight, light)), (Decision::Elected, Decision::NoQuorum));
    let (report, _) = result(&of_weight, weighed(4, 99), &[(30, YES), (20, BLANK)]);
    assert_eq!(report.verdict, Some(Verdict { needed: Some(0), quorum: 50, ballots: 50 }), "what is compared stands side by side");
    // The weight must be known before anybody votes.
    let mut ledger = drafted(&of_weight, Act::SetRoll { size: 4 });
    assert_eq!(ledger.advance(of_weight.id, &[Phase::Ready]), Err(Refusal::RollNotWeighed));
}

#[test]
fn a_tied_motion_fails_and_people_draw_lots() {
    let voters: &[(u64, &[u16])] = &[(2, YES), (1, NO), (1, NO)];
    for (ties, decision, drawn) in [(Ties::Fail, Decision::Tied, 0), (Ties::Lot, Decision::Elected, 2)] {
        let motion = motion(Thresholds::default().with_ties(ties));
        let (report, _) = result(&motion, weighed(3, 4), voters);
        assert_eq!((report.decision(), report.decided_by_lot.len(), report.verdict), (decision, drawn, None));
        let order: Vec<u16> = report.options.iter().map(|line| line.option).collect();
        assert!(ties == Ties::Lot || order == [0, 1], "no lot is left in the order");
    }
    // Seats that do not depend on the tie are still filled.
    let three = Contest { seats: 2, max: 2, ..Contest::new("Which rules?", CountMethodId::Approval, ["A", "B", "C"]) };
    let three = Contest { thresholds: Thresholds::default().with_ties(Ties::Fail), ..three };
    let rules = ElectionDefinition { contests: vec![three], ..definition(1, &["unused"]) };
    let (report, _) = result(&rules, weighed(2, 2), &[(1, &[1, 2]), (1, &[0, 1])]);
    let elected: Vec<u16> = report.options.iter().filter(|line| line.elected()).map(|line| line.option).collect();
    assert_eq!((elected, report.options[1].option), (vec![1], 0));
}

#[test]
fn a_ranked_question_fails_when_a_lot_would_have_to_decide() {
    let ranked = |method, ties| {
        let contest = Contest { thresholds: Thresholds::default().with_ties(ties), ..Contest::new("Move?", method, ["Yes", "No"]) };
        ElectionDefinition { contests: vec![contest], ..definition(1, &["unused"]) }
    };
    let of = |said: u16| Selection::Ranking(voting_core::ranking::Ranking::from_tiers([[said], [1 - said]]));
    for method in CountMethodId::ALL.into_iter().filter(|method| method.form() == voting_core::election::BallotForm::Ranking) {
        for (ties, third, expected) in
            [(Ties::Fail, None, Decision::Tied), (Ties::Lot, None, Decision::Elected), (Ties::Fail, Some(1), Decision::Elected)]
        {
            let definition = ranked(method, ties);
            let mut ledger = opened(&definition, weighed(3, 3), &[1, 1, 1]);
            for (voter, said) in (0..).zip([Some(0), Some(1), third].into_iter().flatten()) {
                ledger.apply(ledger.cast(&definition, voter, 1, &[of(said)])).expect("a ranking of both");
            }
            ledger.advance(definition.id, &[Phase::Closed]).expect("open");
            let report = ledger.report(definition.id).contests.remove(0);
            assert_eq!(report.decision(), expected, "{method}, {ties:?}");
            assert!(ties == Ties::Lot || report.decided_by_lot.is_empty(), "{method}");
        }
    }
}

/// The result is the same for every seed, because no lot is drawn.
#[test]
fn where_ties_fail_no_seat_depends_on_a_lot() {
    let mut failed = 0;
    for number in 0..150 {
        let mut numbers = Numbers::new(number);
        let fails = |contest: Contest| Contest { thresholds: contest.thresholds.with_ties(Ties::Fail), ..contest };
        let methods = CountMethodId::ALL.into_iter().filter(|method| !method.is_list_method());
        let contests: Vec<Contest> = methods.map(|method| fails(numbers.contest(method))).collect();
        let definition = ElectionDefinition { contests, ..definition(1, &["unused"]) };
        let mut tally = ElectionTally::new(&definition);
        for _ in 0..2 + numbers.below(7) {
            let selections: Vec<Selection> = definition.contests.iter().map(|contest| numbers.selection(contest)).collect();
            tally.add(&definition, &selections, 1).expect("small sums");
        }
        let mut elected = |seed: u8| -> Vec<Vec<u16>> {
            let report = tally.report(&definition, Digest([seed; 32]), 9);
            assert!(report.contests.iter().all(|contest| contest.decided_by_lot.is_empty()));
            let elected =
                |contest: &ContestReport| contest.options.iter().filter(|line| line.elected()).map(|line| line.option).collect();
            failed += report.contests.iter().filter(|contest| contest.decision() == Decision::Tied).count();
            report
                .contests
                .iter()
                .map(elected)
                .map(|mut options: Vec<u16>| {
                    options.sort_unstable();
                    options
                })
                .collect()
        };
        let first = elected(0);
        assert!((1..6).all(|seed| elected(seed) == first), "profile {number}");
    }
    assert!(failed > 1_000, "{failed}");
}

#[test]
fn nobody_is_elected_for_the_first_reason_that_there_is() {
    let strict = motion(demanding(Majority::TwoThirds, 50));
    let decision = |voters| result(&strict, weighed(4, 4), voters).0.decision();
    assert_eq!(decision(&[(1, YES)]), Decision::NoQuorum, "and not that the majority was missed");
    assert_eq!(decision(&[(1, BLANK), (1, BLANK)]), Decision::NoVotes);
    assert_eq!(decision(&[(1, YES), (1, NO)]), Decision::NoMajority);
    assert_eq!(decision(&[(1, YES), (1, YES), (1, NO)]), Decision::Elected);
}

#[test]
fn the_weight_stated_holds_for_all_who_are_certified() {
    let motion = motion(demanding(Majority::Absolute, 0));
    let mut ledger = opened(&motion, weighed(4, 10), &[4, 3]);
    let id = motion.id;
    assert_eq!(ledger.apply(ledger.certify(id, [(2, 3)])), Err(Refusal::RollOutweighed { weight: 10, least: 11 }));
    ledger.apply(ledger.certify(id, [(2, 2)])).expect("and one is left for the last");
    let mut ledger = drafted(&motion, weighed(4, 10));
    ledger.apply(ledger.certify(id, [(0, 4), (1, 3)])).expect("two of four");
    assert_eq!(ledger.apply(ledger.act(id, weighed(4, 8))), Err(Refusal::RollBelowWeight { weight: 8, least: 9 }));
    ledger.apply(ledger.act(id, Act::FreezeRoll)).expect("some are certified");
    assert_eq!(ledger.election(id).roll(), Roll { voters: 2, weight: Some(7) }, "those certified are all there are");
}

/// New definitions are refused, but existing elections stay in the ledger.
#[test]
fn a_majority_that_ballots_cannot_reach_is_refused_before_anybody_votes() {
    let contest = |method, seats, max, majority| {
        let thresholds = Thresholds { majority, quorum_percent: 0 };
        let contest = Contest { seats, max, thresholds, ..Contest::new("Who?", method, ["Ada", "Bob", "Cyd", "Dee"]) };
        ElectionDefinition { contests: vec![contest], ..definition(1, &["unused"]) }
    };
    use CountMethodId::{Approval, Plurality, Score};
    use Majority::{Absolute, MostVotes, Simple, TwoThirds};
    let good = [
        (Plurality, 1, 1, Absolute),
        (Plurality, 3, 2, Absolute),
        (Approval, 4, 4, Absolute),
        (Plurality, 3, 2, TwoThirds),
        (Score, 1, 4, Simple),
        (Plurality, 4, 1, MostVotes),
    ];
    let bad = [(Plurality, 2, 1, Absolute), (Plurality, 4, 2, Simple), (Plurality, 2, 1, TwoThirds), (Score, 1, 4, Absolute)];
    for (method, seats, max, majority) in good {
        assert_eq!(contest(method, seats, max, majority).check(), Ok(()), "{method}, {seats} seats, {max} marks, {majority:?}");
    }
    for (method, seats, max, majority) in bad {
        let definition = contest(method, seats, max, majority);
        assert!(matches!(definition.check(), Err(DefinitionError::Unreachable { .. })), "{method}, {seats}, {max}, {majority:?}");
        // An existing election still replays, but cannot continue with a weighed roll.
        for (roll, refused) in [(Act::SetRoll { size: 3 }, false), (weighed(3, 3), true)] {
            let mut ledger = drafted(&definition, roll);
            let ready = ledger.advance(definition.id, &[Phase::Ready]);
            assert_eq!(matches!(ready, Err(Refusal::Definition(DefinitionError::Unreachable { .. }))), refused, "{ready:?}");
        }
    }
    let lists = contest(CountMethodId::Dhondt, 4, 1, MostVotes);
    let mut failing = lists.clone();
    failing.contests[0].thresholds = Thresholds::default().with_ties(Ties::Fail);
    assert!(lists.check().is_ok() && matches!(failing.check(), Err(DefinitionError::Method { .. })), "lists share all seats out");
}
