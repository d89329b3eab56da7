//! Every count method excludes options that are withdrawn after the election is scheduled.

use voting_core::ballot::Selection;
use voting_core::count::{Majority, Thresholds};
use voting_core::election::{BallotForm, Contest, CountMethodId, ElectionDefinition, Phase, RevoteRule, Secrecy};
use voting_core::entry::{Act, Entry};
use voting_core::ranking::Ranking;
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_core::state::Refusal;
use voting_core::tally::{ContestReport, Decision};
use voting_core::testing::definition;
use voting_core::testing::sealed::SealedChain;
use voting_core::verify::{Options, verify};

use crate::common::bundles::export;
use crate::common::elections::cast_all;
use crate::common::{Ledger, marks};

const ADA: u16 = 0;

fn asked(contest: Contest) -> ElectionDefinition {
    ElectionDefinition { contests: vec![contest], ..definition(1, &["unused"]) }
}

fn leave_out(ledger: &Ledger, definition: &ElectionDefinition, option: u16) -> Entry {
    ledger.act(definition.id, Act::Withdraw { contest: 0, option, reason: "Has died".to_owned() })
}

/// The selection for these preferences; blank if there are none.
fn selection_for(form: BallotForm, preferences: &[u16]) -> Selection {
    match (form, preferences) {
        (_, []) => Selection::Blank,
        (BallotForm::Marks, [first, ..]) => Selection::Marks(vec![*first]),
        (BallotForm::Scores, [first, ..]) => Selection::Scores(vec![(*first, 2)]),
        (BallotForm::Ranking, all) => Selection::Ranking(Ranking::strict(all.iter().copied())),
    }
}

/// Runs an election with these preferences, withdrawing an option in the given phase.
fn counted(definition: &ElectionDefinition, voters: &[&[u16]], gone: Option<(u16, Phase)>) -> ContestReport {
    let mut ledger = Ledger::in_phase(definition, Phase::Scheduled, 20, voters.len() as u64);
    let form = definition.contests[0].method.form();
    let withdraw = |ledger: &mut Ledger, now: Phase| {
        if let Some((option, _)) = gone.filter(|(_, phase)| *phase == now) {
            ledger.apply(leave_out(ledger, definition, option)).expect("others stand");
        }
    };
    ledger.advance(definition.id, &[Phase::Open]).expect("scheduled");
    for (voter, preferences) in (0..).zip(voters) {
        ledger.apply(ledger.cast(definition, voter, 1, &[selection_for(form, preferences)])).expect("a ballot by the rules");
    }
    withdraw(&mut ledger, Phase::Open);
    ledger.advance(definition.id, &[Phase::Closed]).expect("open");
    withdraw(&mut ledger, Phase::Closed);
    ledger.report(definition.id).contests.remove(0)
}

fn elected(report: &ContestReport) -> Vec<u16> {
    report.options.iter().filter(|line| line.elected()).map(|line| line.option).collect()
}

#[test]
fn every_method_counts_as_if_the_name_had_been_struck_out_of_the_ballots() {
    let voters: [&[u16]; 9] = [&[0, 1, 2], &[0, 1, 2], &[0, 2, 1], &[0, 1, 2], &[0], &[1, 0, 2], &[1, 2, 0], &[1, 0], &[2, 0, 1]];
    let struck: Vec<Vec<u16>> = voters.map(|voter| voter.iter().copied().filter(|option| *option != ADA).collect()).to_vec();
    for method in CountMethodId::ALL {
        let contest = Contest::new("Who?", method, ["Ada", "Bob", "Cyd"]);
        let contest = Contest { max_score: if method.form() == BallotForm::Scores { 5 } else { 0 }, ..contest };
        let plain = asked(contest.clone());
        assert_eq!(elected(&counted(&plain, &voters, None)), [ADA], "{method}");
        let open = counted(&plain, &voters, Some((ADA, Phase::Open)));
        assert_eq!(open, counted(&plain, &voters, Some((ADA, Phase::Closed))), "{method}: it does not matter when");
        assert_eq!((elected(&open), open.options[2].option), (vec![1], ADA), "{method}: who is left out comes last");
        let said = if method.form() == BallotForm::Scores { 10 } else { 5 };
        assert_eq!(open.options[2].votes, said, "{method}: what ballots say is told all the same");

        // A ballot whose only mark or score is for Ada is equivalent to a blank.
        let ranked = method.form() == BallotForm::Ranking;
        let voters: Vec<&[u16]> =
            voters.iter().zip(&struck).map(|(all, left)| if ranked || all[0] != ADA { left.as_slice() } else { &[] }).collect();
        let before = counted(&asked(Contest { withdrawn: vec![ADA], ..contest }), &voters, None);
        let standing = |report: &ContestReport| {
            report.options[..2].iter().map(|line| (line.option, line.total, line.seats)).collect::<Vec<_>>()
        };
        assert_eq!(standing(&open), standing(&before), "{method}");
        assert_eq!((open.options[2].total, open.verdict), (before.options[2].total, before.verdict), "{method}");
    }
}

#[test]
fn a_majority_is_of_the_ballots_that_name_somebody_who_stands() {
    let thresholds = Thresholds { majority: Majority::Simple, quorum_percent: 40 };
    let one = asked(Contest { thresholds, ..Contest::new("Who?", CountMethodId::Plurality, ["Ada", "Bob", "Cyd"]) });
    let voters: [&[u16]; 9] = [&[0], &[0], &[0], &[0], &[1], &[1], &[1], &[2], &[]];
    let (with, without) = (counted(&one, &voters, None), counted(&one, &voters, Some((ADA, Phase::Open))));
    assert_eq!((with.decision(), with.verdict.and_then(|verdict| verdict.needed)), (Decision::NoMajority, Some(5)));
    assert_eq!((without.decision(), without.verdict.and_then(|verdict| verdict.needed)), (Decision::Elected, Some(3)));
    assert_eq!(without.verdict.map(|verdict| verdict.ballots), Some(9), "the quorum goes by everybody who took part");
    let mut rules = one.contests[0].clone();
    rules.withdrawn = vec![ADA];
    let roll = voting_core::count::Roll { voters: 20, weight: None };
    assert_eq!((with.share_of(&one.contests[0], roll), without.share_of(&rules, roll)), (Some(8), Some(4)));
    let nobody = counted(&one, &voters[..4], Some((ADA, Phase::Closed)));
    assert_eq!((elected(&nobody).len(), nobody.decision()), (0, Decision::NoQuorum));
    let nobody = counted(&asked(Contest { thresholds: Thresholds::default(), ..rules.clone() }), &[&[]], None);
    assert_eq!(nobody.decision(), Decision::NoVotes);

    // With several marks per ballot, the sums do not show which ballots marked only Ada.
    let several = asked(Contest { thresholds, ..Contest::new("Who?", CountMethodId::Approval, ["Ada", "Bob", "Cyd"]) });
    let without = counted(&several, &voters, Some((ADA, Phase::Open)));
    assert_eq!((without.decision(), without.verdict.and_then(|verdict| verdict.needed)), (Decision::NoMajority, Some(5)));
}

#[test]
fn who_votes_later_chooses_among_the_others() {
    let definition = ElectionDefinition { revote: RevoteRule::LastCounts, ..definition(1, &["Ada", "Bob", "Cyd"]) };
    let mut ledger = Ledger::in_phase(&definition, Phase::Scheduled, 3, 3);
    ledger.apply(leave_out(&ledger, &definition, 2)).expect("people die before it opens, too");
    ledger.advance(definition.id, &[Phase::Open]).expect("scheduled");
    ledger.apply(ledger.cast(&definition, 0, 1, &[marks(&[ADA])])).expect("she stands");
    ledger.apply(leave_out(&ledger, &definition, ADA)).expect("Bob is left");
    let late = ledger.apply(ledger.cast(&definition, 1, 1, &[marks(&[ADA])])).expect_err("the voter can still choose");
    assert_eq!(late.code(), "option_withdrawn");
    ledger.apply(ledger.cast(&definition, 1, 1, &[marks(&[1])])).expect("another choice");
    let stays = ledger.election(definition.id);
    assert_eq!((stays.voted(), stays.tally().map(|tally| tally.0[0].options.clone())), (2, Some(vec![1, 1, 0])));
    ledger.apply(ledger.cast(&definition, 0, 2, &[marks(&[1])])).expect("the ballot that names her is replaced");
    assert_eq!(ledger.apply(leave_out(&ledger, &definition, 1)).expect_err("nobody would stand").code(), "too_few_stand");
    let election = ledger.election(definition.id);
    assert_eq!(election.definition().as_ref(), &definition, "what ballots are bound to stays");
    let told: Vec<_> = election.withdrawals().iter().map(|gone| (gone.option, gone.reason.as_str())).collect();
    assert_eq!(told, [(2, "Has died"), (ADA, "Has died")]);
}

#[test]
fn sealed_votes_for_them_are_decrypted_and_elect_nobody() {
    let mut sealed = SealedChain::open(&definition(7, &["Ada", "Bob", "Cyd"]), 2, 3, 5).expect("an election by the rules");
    assert_eq!(sealed.sealed().ceremony_phase(), CeremonyPhase::Done);
    cast_all(&mut sealed, [ADA, ADA, ADA, 1].map(|mark| vec![marks(&[mark])]));
    sealed.advance(Phase::Closed).expect("open");
    sealed.act(Act::Withdraw { contest: 0, option: ADA, reason: "Has died".to_owned() }).expect("nobody has counted yet");
    (1..=2).for_each(|trustee| sealed.decrypt(trustee).expect("the sums are the same"));
    sealed.chain.certify_and_publish(sealed.id).expect("decrypted");
    let report = sealed.election().report().expect("counted").contests[0].clone();
    assert_eq!((elected(&report), report.options[2].votes), (vec![1], 3));
    assert!(matches!(sealed.election().definition().secrecy, Secrecy::Sealed(_)));
    let late = sealed.act(Act::Withdraw { contest: 0, option: 1, reason: "Has died".to_owned() });
    assert!(matches!(late, Err(Refusal::Phase { phase: Phase::Published, .. })));
    let verified = verify(export(&sealed.chain, sealed.id).as_slice(), &Options::default());
    assert!(verified.holds(), "{:?}", verified.failure);
    assert_eq!(verified.summary.map(|summary| summary.withdrawals.len()), Some(1));
}
