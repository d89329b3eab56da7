//! The act that records a restore: where it is allowed, what it changes, and what verifiers say of it.

use std::time::Duration;

use serde_json::json;
use voting_core::election::{ElectionDefinition, Phase, Timing};
use voting_core::entry::{Act, Entry};
use voting_core::state::{ElectionState, Restore};
use voting_core::testing::{TestChain, ballot, definition, key};
use voting_core::verify::{Findings, Options, one_by_one, verify_election};
use voting_core::{Canonical as _, Digest, ElectionId, Timestamp};

use crate::common::bundles::export;
use crate::peer::agree;

pub(crate) const ELECTION: ElectionId = ElectionId([1; 16]);

/// Each block of a test chain takes one second.
fn second(number: u64) -> Timestamp {
    TestChain::FOUNDED.saturating_add(Duration::from_secs(number))
}

fn rules(timing: Timing) -> ElectionDefinition {
    ElectionDefinition { timing, closes_at: second(5), ..definition(1, &["Ada", "Bob"]) }
}

/// An election that is open after six blocks, when its closing time has passed.
pub(crate) fn open(timing: Timing) -> TestChain {
    let mut chain = TestChain::new(4);
    chain.open_election(&rules(timing), 2).unwrap();
    chain
}

fn restore(waited: bool, until: Option<Timestamp>) -> Act {
    Act::Restore { copied_at: second(6), waited, until }
}

fn act(chain: &mut TestChain, act: Act) -> Result<(), &'static str> {
    chain.append(&[chain.act(ELECTION, act)]).map(|_| ()).map_err(|refusal| refusal.code())
}

fn election(chain: &TestChain) -> &ElectionState {
    chain.state.election(ELECTION).unwrap()
}

/// A published election that was restored while open, with a later close, and again after the close.
pub(crate) fn restored_twice() -> TestChain {
    let mut chain = open(Timing::Fixed);
    act(&mut chain, restore(false, Some(second(9)))).unwrap();
    chain.append(&[Entry::Cast(ballot(chain.chain(), &rules(Timing::Fixed), &key(0), &[1]))]).unwrap();
    act(&mut chain, Act::Advance { to: Phase::Closed }).unwrap();
    act(&mut chain, Act::Restore { copied_at: second(9), waited: false, until: None }).unwrap();
    chain.certify_and_publish(ELECTION).unwrap();
    chain
}

/// Calls `visit` with a copy of the chain in each phase.
fn in_every_phase(mut visit: impl FnMut(Phase, TestChain)) {
    let mut chain = TestChain::new(4);
    act(&mut chain, Act::Define(rules(Timing::Officer))).unwrap();
    act(&mut chain, Act::SetRoll { size: 1 }).unwrap();
    let mut cancelled = chain.clone();
    act(&mut cancelled, Act::Cancel { reason: "By mistake".to_owned() }).unwrap();
    visit(Phase::Cancelled, cancelled);
    loop {
        let phase = election(&chain).phase();
        visit(phase, chain.clone());
        let next = match phase.next() {
            None => return,
            Some(Phase::Tallied) => {
                Act::Tally { report: election(&chain).result(Digest(chain.head().unwrap().hash.0)).unwrap().digest() }
            }
            Some(to) => Act::Advance { to },
        };
        act(&mut chain, next).unwrap();
    }
}

#[test]
fn every_unfinished_phase_takes_a_restore_and_only_voting_can_be_given_more_time() {
    in_every_phase(|phase, chain| {
        for (waited, until) in [(false, None), (true, None), (false, Some(second(99)))] {
            let mut chain = chain.clone();
            let allowed = if until.is_some() { matches!(phase, Phase::Scheduled | Phase::Open) } else { !phase.is_finished() };
            assert_eq!(act(&mut chain, restore(waited, until)), if allowed { Ok(()) } else { Err("wrong_phase") }, "{phase}");
            let election = election(&chain);
            assert_eq!((election.phase(), election.closes_at()), (phase, until.filter(|_| allowed).unwrap_or(second(5))));
            let facts = |restore: &Restore| (restore.phase, restore.timestamp, restore.may_have_lost_ballots());
            let expected = allowed.then_some((phase, chain.state.timestamp(), !waited && phase <= Phase::Open));
            assert_eq!(election.restores().iter().map(facts).collect::<Vec<_>>(), Vec::from_iter(expected));
        }
    });
}

#[test]
fn a_restore_moves_a_deadline_that_has_passed_but_never_back() {
    let mut chain = open(Timing::Fixed);
    assert_eq!(act(&mut chain, Act::Prolong { until: second(99) }), Err("close_passed"));
    assert_eq!(act(&mut chain, restore(false, Some(second(5)))), Err("close_not_later"));
    assert!(election(&chain).restores().is_empty());
    act(&mut chain, restore(false, Some(second(99)))).unwrap();
    assert_eq!(act(&mut chain, Act::Advance { to: Phase::Closed }), Err("too_early"));
}

#[test]
fn a_restore_changes_no_report_and_outlasts_a_new_definition() {
    let mut chain = open(Timing::Officer);
    let before = election(&chain).result(Digest::ZERO);
    act(&mut chain, restore(false, Some(second(99)))).unwrap();
    assert_eq!(election(&chain).result(Digest::ZERO), before);

    let mut chain = TestChain::new(4);
    for step in [Act::Define(rules(Timing::Fixed)), restore(false, None), Act::Define(rules(Timing::Officer))] {
        act(&mut chain, step).unwrap();
    }
    assert_eq!(election(&chain).restores().len(), 1);
}

#[test]
fn both_verifiers_refuse_the_restores_that_the_ledger_refuses() {
    let mut closed = open(Timing::Officer);
    act(&mut closed, Act::Advance { to: Phase::Closed }).unwrap();
    for (name, mut chain, until) in [
        ("restore-back", open(Timing::Fixed), Some(second(5))),
        ("restore-reopens", closed, Some(second(99))),
        ("restore-published", restored_twice(), None),
    ] {
        chain.append_unchecked(&[chain.act(ELECTION, restore(false, until))]);
        agree(name, &export(&chain, ELECTION), Some("life_cycle"));
    }
}

fn findings(chain: &TestChain) -> Findings {
    let (report, election) = verify_election(export(chain, ELECTION).as_slice(), &Options::default(), &one_by_one, &mut |_| {});
    Findings::new(report, election.as_deref())
}

#[test]
fn the_verifier_tells_of_each_restore_in_plain_words() {
    let told = serde_json::to_value(findings(&restored_twice())).unwrap();
    let first = json!({
        "copied_at": "2026-05-28T20:26:46Z", "waited": false, "until": "2026-05-28T20:26:49Z", "phase": "open",
        "timestamp": "2026-05-28T20:26:47Z", "position": { "height": 7, "index": 0 }, "may_have_lost_ballots": true,
        "notice": "The server was restored at 2026-05-28T20:26:47Z, from a copy made at 2026-05-28T20:26:46Z. Ballots recorded \
                   between these two times may be missing. The end of voting was moved to 2026-05-28T20:26:49Z.",
    });
    assert_eq!(told["summary"]["restores"][0], first);
    let second = told["summary"]["restores"][1]["notice"].as_str().unwrap();
    assert!(second.ends_with("Voting had closed before the copy was made, so no ballot should be missing."), "{second}");

    let mut chain = open(Timing::Officer);
    let unrestored = findings(&chain);
    assert_eq!(serde_json::to_string(&unrestored).unwrap(), serde_json::to_string(&unrestored.report).unwrap());
    act(&mut chain, restore(true, None)).unwrap();
    assert!(findings(&chain).restores[0].to_string().ends_with("so no confirmed ballot should be missing."));
}
