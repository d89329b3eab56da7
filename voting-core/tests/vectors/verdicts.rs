//! `verdicts.json` and `bundles/`: bundles on which verifiers could disagree, each with the first check that it fails.

use serde_json::{Value, json};
use voting_core::codec::Canonical as _;
use voting_core::count::{Majority, QuorumOf, Thresholds};
use voting_core::election::{Phase, Timing};
use voting_core::entry::{Act, Entry};
use voting_core::ids::Digest;
use voting_core::state::Refusal;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::{TestChain, ballot, definition, key};
use voting_core::verify::{Options, Summary, verify};

use super::pinned;
use crate::common::bundles::export;
use crate::common::elections::record_acts;
use crate::common::pinned::{pin, vector_path};
use crate::restores;

/// Files that an independent writer has made.
const GIVEN: [(&str, Option<&str>); 4] = [
    ("handover-begins-in-tail", Some("genesis")),
    ("tail-of-another-chain", Some("genesis")),
    ("handover-above-last-block", None),
    ("zero-quorum-by-weight", None),
];

fn file(name: &str) -> String {
    format!("bundles/{name}.bundle")
}

fn read(name: &str) -> Vec<u8> {
    std::fs::read(vector_path(&file(name))).unwrap()
}

/// An honest bundle in which a block that ends no epoch has its child as a tail, with the child's certificate.
fn tail_on_an_ordinary_block() -> Vec<u8> {
    let mut chain = restores::open(Timing::Officer);
    chain.append(&[]).unwrap();
    let [.., block, child] = chain.blocks.as_mut_slice() else { panic!("it has blocks") };
    (block.tail, block.certificate) = (vec![child.block.header.clone()], child.certificate.clone());
    export(&chain, restores::ELECTION)
}

/// A motion with a quorum of 0 percent by weight on a roll that was not weighed. Six of seven votes are for it.
fn closed_motion(quorum_of: QuorumOf) -> TestChain {
    let (mut chain, mut motion) = (TestChain::new(4), definition(1, &["Yes", "No"]));
    motion.contests[0].thresholds = Thresholds { majority: Majority::Simple, quorum_percent: 0 }.with_quorum_of(quorum_of);
    record_acts(&mut chain, motion.id, [Act::Define(motion.clone()), Act::SetRoll { size: 3 }]);
    record_acts(&mut chain, motion.id, [Phase::Ready, Phase::Scheduled, Phase::Open].map(|to| Act::Advance { to }));
    let voters = chain.certification(motion.id, [(pseudonym(0), 6, 0), (pseudonym(1), 1, 1)].into_iter());
    let [yes, no] = [0, 1].map(|voter| Entry::Cast(ballot(chain.chain(), &motion, &key(voter), &[voter as u16])));
    chain.append(&[voters, yes, no, chain.act(motion.id, Act::Advance { to: Phase::Closed })]).unwrap();
    chain
}

/// Certifies that the motion has missed a quorum of 2⁶⁴ − 1.
fn certify_unreachable_quorum(chain: &mut TestChain) -> Result<(), Refusal> {
    let election = chain.state.election(restores::ELECTION).unwrap();
    let mut report = election.result(Digest(chain.head().unwrap().hash.0)).unwrap();
    assert!(report.contests[0].options[0].elected(), "servers sign the right report");
    report.contests[0].options[0].seats = 0;
    report.contests[0].verdict.as_mut().unwrap().quorum = u64::MAX;
    chain.append(&[chain.act(restores::ELECTION, Act::Tally { report: report.digest() })]).map(|_| ())
}

fn formerly_certified() -> Vec<u8> {
    let mut chain = closed_motion(QuorumOf::Weight);
    certify_unreachable_quorum(&mut chain).unwrap();
    assert_eq!(chain.state.election(restores::ELECTION).unwrap().outcomes()[0].elected().count(), 0);
    export(&chain, restores::ELECTION)
}

#[test]
fn a_former_report_names_todays_winner() {
    let mut chain = closed_motion(QuorumOf::Weight);
    certify_unreachable_quorum(&mut chain).unwrap();
    assert_eq!(chain.state.election(restores::ELECTION).unwrap().other_result(0).unwrap().winners[0].name, "Yes");
}

#[test]
fn no_other_contest_can_be_certified_as_formerly() {
    assert_eq!(certify_unreachable_quorum(&mut closed_motion(QuorumOf::Voters)).unwrap_err().code(), "wrong_report");
}

#[test]
fn each_bundle_fails_the_check_that_the_specification_names() {
    let made = [
        ("tail-on-an-ordinary-block", Some("certificates"), tail_on_an_ordinary_block()),
        ("zero-quorum-by-weight-as-formerly-certified", None, formerly_certified()),
        ("restored", None, export(&restores::restored_twice(), restores::ELECTION)),
    ];
    for (name, _, bundle) in &made {
        pin(&file(name), bundle);
    }
    let vectors = GIVEN.into_iter().chain(made.iter().map(|(name, fails, _)| (*name, *fails))).map(|(name, fails)| {
        let failure = verify(read(name).as_slice(), &Options::default()).failure;
        assert_eq!(failure.as_ref().map(|failure| failure.check.code()), fails, "{name}: {failure:?}");
        json!({ "file": file(name), "fails": fails })
    });
    pinned("verdicts.json", &Value::Array(vectors.collect()));
}

#[test]
fn a_quorum_of_nothing_is_reached_and_an_election_certified_otherwise_keeps_its_result() {
    let result = |bundle: Vec<u8>| {
        let Summary { report, report_digest, .. } = verify(bundle.as_slice(), &Options::default()).summary.unwrap();
        let report = report.unwrap();
        assert_eq!(report_digest, Some(report.digest()));
        (report.contests[0].verdict.unwrap().quorum, report.contests[0].options[0].elected())
    };
    assert_eq!(result(read("zero-quorum-by-weight")), (0, true));
    assert_eq!(result(formerly_certified()), (u64::MAX, false));
}
