//! Compares the library's verifier with `peer/verify_bundle.py`, which was written from `docs/SPEC.md` and shares no code with
//! it. Both must report the same first failure for damaged and forged bundles and for those of a dishonest quorum, and none for
//! valid ones.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::time::Duration;

use voting_core::ballot::{Ballot, Selection};
use voting_core::bundle::{BundleBlock, BundleItem, Closing};
use voting_core::certificate::Statement;
use voting_core::codec::Canonical as _;
use voting_core::count::{EarlierStages, Majority, QuorumOf, Settings, Thresholds, Ties, Unranked};
use voting_core::crypto::{Signature, SigningKey};
use voting_core::election::{Contest, CountMethodId, ElectionDefinition, Phase, RevoteRule};
use voting_core::entry::{Act, Challenge, Entry, OfficerAct, TrusteeAct, TrusteeStep};
use voting_core::ids::{BlockHash, ChainId, Digest, EntryHash, Height, PartitionId};
use voting_core::sealed::{BallotOpening, SealedSelection};
use voting_core::tally::ElectionReport;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::{SealedChain, dealers, trustee_key};
use voting_core::testing::{Numbers, TestChain, ballot, definition, key};
use voting_core::verify::{KnownBlock, Options, verify};

use crate::chains;
use crate::common::bundles::{self, Collusion, MAGIC, Parts, closed_like, export, frames};
use crate::common::elections::{record_acts, replacement, vote};
use crate::common::pinned::vector_path;
use crate::vectors::world;
use crate::vectors::world::World;

pub(crate) fn python(script: &str, arguments: &[&str]) -> Output {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("peer").join(script);
    // Byte code saves compiling the verifier for each of hundreds of runs. It stays out of the source tree.
    let byte_code = Path::new(env!("CARGO_TARGET_TMPDIR")).join("python");
    let mut python = Command::new("python3");
    python.env("PYTHONPYCACHEPREFIX", byte_code).env_remove("PYTHONDONTWRITEBYTECODE");
    let output = python.arg(script).args(arguments).output();
    output.expect("python3 cannot be run; install it with: apt-get install -y python3")
}

/// The check that failed first, if any, according to the Python verifier.
#[track_caller]
fn peer_verdict(bundle: &Path, options: &[&str]) -> Option<String> {
    let output = python("verify_bundle.py", &[&[bundle.to_str().unwrap()], options].concat());
    let (stdout, stderr) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    let failed = stdout.lines().find(|line| line.contains(" failed: "));
    match output.status.code() {
        Some(0) if failed.is_none() => None,
        Some(1) if failed.is_some() && stderr.is_empty() => {
            failed.and_then(|line| line.split_whitespace().nth(1)).map(str::to_owned)
        }
        _ => panic!("the peer broke down: {:?}\n{stdout}\n{stderr}", output.status),
    }
}

pub(crate) fn library_verdict(bundle: &[u8], options: &Options) -> Option<String> {
    verify(bundle, options).failure.map(|failure| failure.check.code().to_owned())
}

/// Asserts that both verifiers report `expected`.
#[track_caller]
pub(crate) fn agree(name: &str, bundle: &[u8], expected: Option<&str>) {
    let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("peer-{name}.bundle"));
    std::fs::write(&file, bundle).unwrap();
    assert_eq!(library_verdict(bundle, &Options::default()).as_deref(), expected, "{name}: the library");
    assert_eq!(peer_verdict(&file, &[]).as_deref(), expected, "{name}: the peer");
}

impl Parts {
    /// The block at a height.
    fn at(&mut self, height: u64) -> &mut BundleBlock {
        self.blocks.iter_mut().find(|block| block.header.height == Height(height)).unwrap()
    }
}

#[test]
fn whole_bundles_hold() {
    let World { chain, election, others, bundle, .. } = world();
    agree("whole", bundle, None);
    let (unfinished, cancelled) = (export(chain, others[0].id), export(chain, others[1].id));
    agree("unfinished", &unfinished, None);
    agree("cancelled", &cancelled, None);
    let committed = vector_path("election.bundle");
    assert_eq!(peer_verdict(&committed, &[]), None);

    let pins = [(chain.genesis.digest(), None), (Digest([1; 32]), Some("genesis"))];
    for (genesis, expected) in pins {
        let options = Options { genesis: Some(genesis), ..Options::default() };
        assert_eq!(library_verdict(bundle, &options).as_deref(), expected);
        assert_eq!(peer_verdict(&committed, &["--genesis", &genesis.to_string()]).as_deref(), expected);
    }
    let hash_of = |height: usize| chain.blocks[height - 1].block.hash();
    let (wrong, extends) = (BlockHash([1; 32]), Some("extends"));
    let first = chain.state.election(election.id).unwrap().acts()[0].position.height;
    assert_eq!(first, Height(2), "block 1 is the parent of the first");
    let cases = [
        (1, hash_of(1), None),
        (1, wrong, extends),
        (5, hash_of(5), None),
        (5, wrong, extends),
        (13, hash_of(13), None),
        (14, wrong, extends),
        (0, wrong, None),
    ];
    for (height, hash, expected) in cases {
        let options = Options { known: vec![KnownBlock { height: Height(height), hash }], ..Options::default() };
        assert_eq!(library_verdict(bundle, &options).as_deref(), expected, "known block {height}");
        assert_eq!(
            peer_verdict(&committed, &["--known", &format!("{height}:{hash}")]).as_deref(),
            expected,
            "known block {height}"
        );
    }
}

#[test]
fn damaged_files_fail_alike() {
    let bundle = &world().bundle;
    let (contents, closing) = frames(bundle);
    let opening = MAGIC + 5 + contents[0].len();
    agree("empty", &[], Some("format"));
    agree("cut", &bundle[..bundle.len() - 1], Some("format"));
    agree("no-closing", &bundle[..closing], Some("format"));
    agree("padded", &[bundle.as_slice(), &[0]].concat(), Some("format"));
    agree("other-version", &[b"voting/bundle/v2", &bundle[16..]].concat(), Some("format"));
    agree("no-blocks", &[&bundle[..opening], &bundle[closing..]].concat(), Some("format"));
    agree("two-openings", &[&bundle[..opening], &bundle[MAGIC..]].concat(), Some("format"));
    let claim = [&bundle[..opening + 1], &u32::MAX.to_le_bytes(), &bundle[opening + 5..]].concat();
    agree("giant-frame", &claim, Some("format"));
    // Flip bits throughout the file. The verifiers only have to agree.
    for n in 0..24 {
        let at = MAGIC + (bundle.len() - MAGIC) * n / 24 + n % 7;
        let mut flipped = bundle.clone();
        flipped[at] ^= 1 << (n % 8);
        let expected = library_verdict(&flipped, &Options::default());
        assert!(expected.is_some(), "bit {} of byte {at}", n % 8);
        agree(&format!("flipped-{at}"), &flipped, expected.as_deref());
    }
}

#[test]
fn forged_blocks_fail_alike() {
    let forge = |name: &str, expected: &str, change: &dyn Fn(&mut Parts)| {
        let mut parts = Parts::take(&world().bundle);
        change(&mut parts);
        agree(name, &parts.put(), Some(expected));
    };
    let eve = SigningKey::from_seed([66; 32]);
    forge("other-authority", "parents", &|parts| parts.opening.genesis.epoch.authorities[0].key = eve.public());
    forge("low-quorum", "genesis", &|parts| parts.opening.genesis.epoch.quorum = 2);
    forge("no-partition", "genesis", &|parts| parts.opening.partition = PartitionId(1));
    forge("missing-block", "parents", &|parts| drop(parts.blocks.remove(5)));
    forge("later-time", "parents", &|parts| {
        parts.at(10).header.timestamp = parts.at(10).header.timestamp.saturating_add(Duration::from_secs(1));
    });
    forge("changed-ballot", "entries", &|parts| {
        let BundleItem::Own(bytes) = &mut parts.at(8).items[0] else { panic!("a ballot stands here") };
        let Entry::Cast(mut signed) = Entry::from_canonical(bytes.as_slice()).unwrap() else { panic!("a ballot stands here") };
        signed.ballot.selections[0] = Selection::Marks(vec![2]);
        *bytes = Entry::Cast(signed).to_bytes();
    });
    forge("swapped", "entries", &|parts| parts.at(10).items.swap(0, 1));
    forge("all-foreign", "entries", &|parts| {
        let items = &mut parts.at(10).items;
        *items = items.iter().map(|item| BundleItem::Foreign(item.hash())).collect();
    });
    forge("other-foreign", "entries", &|parts| parts.at(8).items[1] = BundleItem::Foreign(EntryHash([7; 32])));
    forge("hidden-ballot", "complete", &|parts| {
        let item = &mut parts.at(8).items[0];
        *item = BundleItem::Foreign(item.hash());
        parts.closing.manifest.ballots -= 1;
        parts.blocks.truncate(parts.blocks.len() - 2); // the recount would expose the forgery
        parts.closing.report = None;
    });
    forge("hidden-before-the-count", "recount", &|parts| {
        let item = &mut parts.at(8).items[0];
        *item = BundleItem::Foreign(item.hash());
    });
    forge("too-few-signatures", "certificates", &|parts| {
        parts.at(13).certificate.as_mut().unwrap().signatures.truncate(2);
    });
    forge("one-signature-twice", "certificates", &|parts| {
        let signatures = &mut parts.at(13).certificate.as_mut().unwrap().signatures;
        signatures[2] = signatures[1];
    });
    forge("bad-signature", "certificates", &|parts| {
        parts.at(8).certificate.as_mut().unwrap().signatures[0].1 = Signature([9; 64]);
    });
    forge("notarized-only", "certificates", &|parts| {
        let (view, block) = (parts.at(13).header.view, parts.at(13).header.hash());
        parts.at(13).certificate = Some(world().chain.certify(Statement::Notarize { view, block }));
    });
    forge("uncertified-end", "certificates", &|parts| parts.at(13).certificate = None);
}

#[test]
fn false_claims_fail_alike() {
    let forge = |name: &str, expected: &str, change: &dyn Fn(&mut Closing)| {
        let mut parts = Parts::take(&world().bundle);
        change(&mut parts.closing);
        agree(name, &parts.put(), Some(expected));
    };
    forge("one-vote-more", "recount", &|closing| closing.report.as_mut().unwrap().contests[0].options[0].votes += 1);
    forge("another-winner", "recount", &|closing| {
        let options = &mut closing.report.as_mut().unwrap().contests[1].options;
        options.iter_mut().for_each(|option| option.seats = 1 - option.seats);
    });
    forge("no-lot", "recount", &|closing| closing.report.as_mut().unwrap().contests[1].decided_by_lot.clear());
    forge("another-seed", "recount", &|closing| closing.report.as_mut().unwrap().seed = Digest([1; 32]));
    forge("no-report", "recount", &|closing| closing.report = None);
    forge("renamed", "labels", &|closing| closing.report.as_mut().unwrap().contests[0].options[0].name = "Eve".to_owned());
    forge("more-than-all", "totals", &|closing| closing.report.as_mut().unwrap().contests[0].counts.blank = 1_000);
    forge("turnout", "counts", &|closing| closing.manifest.voted += 1);
    forge("phase", "counts", &|closing| closing.manifest.phase = Phase::Tallied);
    forge("no-path", "complete", &|closing| closing.path = serde_json::from_str("[]").unwrap());
}

/// Counts motions and a contest of every method in Rust, and in Python from docs/reference/counting.md. Every decimal, the order and the
/// lots must agree.
#[test]
fn every_method_is_counted_alike() {
    const VOTERS: u64 = 15;
    let mut lots = 0;
    for number in 0..12u8 {
        let mut numbers = Numbers::new(u64::from(number));
        let mut contests: Vec<Contest> = CountMethodId::ALL.map(|method| numbers.contest(method)).to_vec();
        for majority in [Majority::Simple, Majority::TwoThirds, Majority::Absolute] {
            let thresholds = Thresholds { majority, quorum_percent: numbers.below(101) as u8 };
            contests.push(Contest { thresholds, ..Contest::new(format!("{majority:?}"), CountMethodId::Plurality, ["yes", "no"]) });
        }
        let election = ElectionDefinition { contests, ..definition(number, &["unused"]) };
        let mut chain = TestChain::new(4);
        chain.open_election(&election, VOTERS).unwrap();
        let report = counted_alike(&format!("methods-{number}"), &mut chain, &election, VOTERS, &mut numbers);
        lots += report.contests.iter().filter(|contest| !contest.decided_by_lot.is_empty()).count();
    }
    assert!(lots > 12, "lots are compared too: {lots}");
}

/// Casts random ballots and checks that both verifiers get the same count.
#[track_caller]
fn counted_alike(
    name: &str,
    chain: &mut TestChain,
    election: &ElectionDefinition,
    voters: u64,
    numbers: &mut Numbers,
) -> ElectionReport {
    let ballots: Vec<Entry> = (0..voters)
        .map(|voter| {
            let selections = election.contests.iter().map(|contest| numbers.selection(contest)).collect();
            Entry::Cast(vote(chain, election, voter, 1, selections).sign(&key(voter)))
        })
        .collect();
    chain.append(&ballots).unwrap();
    chain.finish_election(election.id).unwrap();
    agree(name, &export(chain, election.id), None);
    ElectionReport::clone(chain.state.election(election.id).unwrap().report().unwrap())
}

/// An election with these contests, weighted voters and a declared roll weight.
fn weighed(number: u8, contests: Vec<Contest>, weights: &[u64]) -> (TestChain, ElectionDefinition) {
    let election = ElectionDefinition { contests, ..definition(number, &["unused"]) };
    let mut chain = TestChain::new(4);
    let certified = (0..).zip(weights).map(|(voter, weight)| (pseudonym(voter), *weight, voter));
    let certify = chain.certification(election.id, certified);
    let roll = Act::WeighRoll { size: weights.len() as u64 + 1, weight: weights.iter().sum::<u64>() + 2 };
    let to = |to| Act::Advance { to };
    record_acts(&mut chain, election.id, [Act::Define(election.clone()), roll, to(Phase::Ready), to(Phase::Scheduled)]);
    chain.append(&[certify]).unwrap();
    record_acts(&mut chain, election.id, [to(Phase::Open)]);
    (chain, election)
}

/// Covers thresholds by weight and by number of voters, and the rule that ties fail.
#[test]
fn motions_are_decided_alike() {
    let mut decisions = BTreeMap::<String, u32>::new();
    for number in 0..4u8 {
        let mut numbers = Numbers::new(100 + u64::from(number));
        let majorities = [Majority::MostVotes, Majority::Simple, Majority::TwoThirds, Majority::Absolute];
        let motions = (0..24).map(|at| {
            let ties = if numbers.below(3) == 0 { Ties::Lot } else { Ties::Fail };
            let of = if numbers.below(2) == 0 { QuorumOf::Voters } else { QuorumOf::Weight };
            let demanded = Thresholds { majority: majorities[at % 4], quorum_percent: 25 * numbers.below(5) as u8 };
            let thresholds = demanded.with_ties(ties).with_quorum_of(of);
            Contest { thresholds, ..Contest::new(format!("Motion {at}"), CountMethodId::Plurality, ["yes", "no"]) }
        });
        let mut contests: Vec<Contest> = motions.collect();
        contests.extend(CountMethodId::ALL.into_iter().filter(|method| !method.is_list_method()).map(|method| {
            let contest = numbers.contest(method);
            Contest { thresholds: Thresholds::default().with_ties(Ties::Fail), ..contest }
        }));
        let (mut chain, election) = weighed(number, contests, &[1, 1, 2, 2]);
        let report = counted_alike(&format!("motions-{number}"), &mut chain, &election, 4, &mut numbers);
        report.contests.iter().for_each(|contest| *decisions.entry(format!("{:?}", contest.decision())).or_default() += 1);
    }
    assert!(
        ["Elected", "NoQuorum", "NoMajority", "Tied"].iter().all(|decision| decisions.get(*decision) > Some(&3)),
        "{decisions:?}"
    );
}

/// Every method with every setting that it accepts. Few voters make many ties.
#[test]
fn settings_are_applied_alike() {
    for number in 0..6u8 {
        let mut numbers = Numbers::new(300 + u64::from(number));
        let mut contests = Vec::new();
        for (method, flags) in CountMethodId::ALL.into_iter().flat_map(|method| (1..8).map(move |flags| (method, flags))) {
            let contest = Contest { title: format!("{}", contests.len()), ..numbers.contest(method) };
            let settings = Settings {
                unranked: (flags & 1 != 0).then_some(Unranked::NoOpinion),
                earlier_stages: (flags & 2 != 0).then_some(EarlierStages::Ignore),
                tie_order: if flags & 4 != 0 { numbers.order((0..5).collect()) } else { Vec::new() },
                ..Settings::default()
            };
            contests.extend(contest.with_settings(&settings));
        }
        assert_eq!(contests.len(), 22, "twelve methods take a tie order, and five one more setting");
        let voters = 3 + u64::from(number);
        let (mut chain, election) = weighed(number, contests, &vec![1; voters as usize]);
        counted_alike(&format!("settings-{number}"), &mut chain, &election, voters, &mut numbers);
    }
}

/// With few voters, most victories are equal. This tests the locking order and the use of lots.
#[test]
fn equal_victories_are_locked_alike() {
    let mut lots = 0;
    for number in 0..4u8 {
        let mut numbers = Numbers::new(200 + u64::from(number));
        let contests =
            (0..40).map(|at| Contest { title: format!("{at}"), ..numbers.contest(CountMethodId::RankedPairs) }).collect();
        let voters = 3 + u64::from(number);
        let (mut chain, election) = weighed(number, contests, &vec![1; voters as usize]);
        let report = counted_alike(&format!("pairs-{number}"), &mut chain, &election, voters, &mut numbers);
        lots += report.contests.iter().filter(|contest| !contest.decided_by_lot.is_empty()).count();
    }
    assert!((40..120).contains(&lots), "with and without lots: {lots}");
}

/// Asserts that both verifiers report `expected` for a [`Collusion`].
#[track_caller]
fn collude(name: &str, expected: &str, closed: bool, entry: impl FnOnce(&TestChain, &ElectionDefinition) -> Entry) {
    agree(name, &Collusion::new(closed, entry).forged, Some(expected));
}

#[test]
fn a_lying_quorum_fails_alike() {
    let marks = |options: &[u16]| vec![Selection::Marks(options.to_vec())];
    let cast = |voter: u64, sequence: u32, selections: Vec<Selection>| {
        move |chain: &TestChain, election: &ElectionDefinition| {
            Entry::Cast(vote(chain, election, voter, sequence, selections).sign(&key(voter)))
        }
    };
    collude("late", "window", true, cast(1, 1, marks(&[0])));
    collude("again", "sequence", false, cast(0, 2, marks(&[1])));
    collude("zero-sequence", "sequence", false, cast(1, 0, marks(&[1])));
    collude("twice", "unique_ballots", false, cast(0, 1, marks(&[0])));
    collude("stranger", "voter_keys", false, cast(99, 1, marks(&[0])));
    collude("overvote", "selections", false, cast(1, 1, marks(&[0, 1])));
    collude("disorder", "selections", false, cast(1, 1, marks(&[1, 0])));
    collude("unknown-option", "selections", false, cast(1, 1, marks(&[7])));
    collude("undervote", "selections", false, cast(1, 1, marks(&[])));
    collude("no-selection", "selections", false, cast(1, 1, vec![]));
    collude("other-context", "selections", false, |chain, election| {
        let context = Digest([3; 32]);
        Entry::Cast(Ballot { context, ..vote(chain, election, 1, 1, vec![Selection::Blank]) }.sign(&key(1)))
    });
    collude("forged-signature", "signatures", false, |chain, election| {
        Entry::Cast(vote(chain, election, 1, 1, vec![Selection::Blank]).sign(&key(2)))
    });
    collude("roll-exceeded", "voter_keys", false, |chain, election| {
        chain.certification(election.id, std::iter::once((voting_core::testing::chain::pseudonym(77), 1, 77)))
    });
    collude("usurper", "life_cycle", false, |chain, election| {
        let eve = SigningKey::from_seed([66; 32]);
        let (act, sequence) =
            (Act::Advance { to: Phase::Closed }, chain.state.election(election.id).unwrap().acts().len() as u32 + 1);
        Entry::act(OfficerAct { chain: chain.chain(), election: election.id, sequence, act, officer: eve.public() }, &eve)
    });
    collude("reopened", "life_cycle", true, |chain, election| chain.act(election.id, Act::Advance { to: Phase::Open }));
    collude("wrong-count", "recount", true, |chain, election| chain.act(election.id, Act::Tally { report: Digest([1; 32]) }));
    collude("unreadable-reason", "life_cycle", false, |chain, election| {
        chain.act(election.id, Act::Cancel { reason: "hidden\u{200b}".to_owned() })
    });
}

#[test]
fn what_belongs_to_sealed_elections_fails_alike_in_open_ones() {
    collude("sealed-selection", "selections", false, |chain, election| {
        let sealed = Selection::Sealed(SealedSelection { options: Vec::new(), limit: None });
        Entry::Cast(vote(chain, election, 1, 1, vec![sealed]).sign(&key(1)))
    });
    collude("challenge", "challenges", false, |chain, election| {
        let ballot = vote(chain, election, 1, 1, vec![Selection::Blank]);
        Entry::challenge(Challenge { ballot, opening: BallotOpening { contests: Vec::new() } }, &key(1))
    });
    collude("late-challenge", "challenges", true, |chain, election| {
        let ballot = vote(chain, election, 1, 1, vec![Selection::Blank]);
        Entry::challenge(Challenge { ballot, opening: BallotOpening { contests: vec![vec![]] } }, &key(1))
    });
    collude("forged-challenge", "signatures", false, |chain, election| {
        let ballot = vote(chain, election, 1, 1, vec![Selection::Blank]);
        Entry::challenge(Challenge { ballot, opening: BallotOpening { contests: Vec::new() } }, &key(2))
    });
    let step = || TrusteeStep::Ceremony(Box::new(dealers(1, 1, 1).1[0].commit()));
    collude("trustee", "life_cycle", false, |chain, election| {
        let trustee = trustee_key(1);
        let act = TrusteeAct { chain: chain.chain(), election: election.id, step: step(), trustee: trustee.public() };
        Entry::trustee(act, &trustee)
    });
    collude("trustee-elsewhere", "signatures", false, |_, election| {
        let trustee = trustee_key(1);
        let act = TrusteeAct { chain: ChainId([1; 32]), election: election.id, step: step(), trustee: trustee.public() };
        Entry::trustee(act, &trustee)
    });
    collude("no-ceremony", "life_cycle", false, |chain, election| chain.act(election.id, Act::CloseCeremonyPhase));
    collude("late-freeze", "life_cycle", false, |chain, election| chain.act(election.id, Act::FreezeRoll));
}

/// Both verifiers enforce that a frozen roll contains exactly the voters certified so far.
#[test]
fn frozen_rolls_are_judged_alike() {
    let mut chain = TestChain::new(4);
    let election = definition(1, &["Ada", "Bob"]);
    let certify = |chain: &TestChain, voters: std::ops::Range<u64>| {
        chain.certification(election.id, voters.map(|voter| (pseudonym(voter), 1, voter)))
    };
    record_acts(&mut chain, election.id, [Act::Define(election.clone()), Act::SetRoll { size: 5 }]);
    let entries = [certify(&chain, 0..2), chain.act(election.id, Act::FreezeRoll)];
    chain.append(&entries).unwrap();
    assert_eq!(chain.state.election(election.id).unwrap().roll_size(), 2);
    record_acts(&mut chain, election.id, [Phase::Ready, Phase::Scheduled, Phase::Open].map(|to| Act::Advance { to }));
    let vote = Entry::Cast(ballot(chain.chain(), &election, &key(1), &[1]));
    chain.append(&[vote]).unwrap();
    agree("frozen", &export(&chain, election.id), None);
    // A colluding quorum adds another voter.
    let honest = export(&chain, election.id);
    let late = certify(&chain, 2..3);
    chain.append_unchecked(&[late]);
    agree("frozen-and-certified", &closed_like(&honest, &chain, election.id), Some("voter_keys"));
}

/// Both verifiers agree on which ballots count after roll extensions and key replacements.
#[test]
fn changed_rolls_and_keys_are_judged_alike() {
    for revote in [RevoteRule::FirstCounts, RevoteRule::LastCounts] {
        let mut chain = TestChain::new(4);
        let election = ElectionDefinition { revote, ..definition(1, &["Ada", "Bob"]) };
        chain.open_election(&election, 2).unwrap();
        let replace = |chain: &TestChain, from: u64, to: u64| replacement(chain, election.id, key(from).public(), to);
        let cast = |chain: &TestChain, voter: u64, sequence: u32, mark: u16| {
            Entry::Cast(vote(chain, &election, voter, sequence, vec![Selection::Marks(vec![mark])]).sign(&key(voter)))
        };
        let forgotten = Act::ExtendRoll { voters: 2, weight: 2, reason: "Joined in May".to_owned() };
        let entries = [
            chain.act(election.id, forgotten),
            chain.certification(election.id, (2..4).map(|voter| (pseudonym(voter), 1, voter))),
            replace(&chain, 2, 50),
            cast(&chain, 50, 1, 0),
            cast(&chain, 0, 1, 0),
        ];
        chain.append(&entries).unwrap();
        if revote == RevoteRule::LastCounts {
            let entries = [replace(&chain, 50, 51), cast(&chain, 51, 2, 1)];
            chain.append(&entries).unwrap();
        }
        agree("moved", &export(&chain, election.id), None);
        let at_fault = export(&chain, election.id);
        for (name, entry) in [("left", cast(&chain, 2, 9, 1)), ("stays", replace(&chain, 0, 60)), ("taken", replace(&chain, 3, 2))]
        {
            let mut chain = chain.clone();
            chain.append_unchecked(&[entry]);
            agree(&format!("moved-{name}"), &closed_like(&at_fault, &chain, election.id), Some("voter_keys"));
        }
        chain.finish_election(election.id).unwrap();
        agree("moved-counted", &export(&chain, election.id), None);
    }
}

/// Both verifiers apply late withdrawals, and detect hidden or invalid ones.
#[test]
fn late_withdrawals_are_judged_alike() {
    let gone = |option, reason: &str| Act::Withdraw { contest: 0, option, reason: reason.to_owned() };
    let mut numbers = Numbers::new(23);
    let contests = CountMethodId::ALL.into_iter().map(|method| Contest { withdrawn: Vec::new(), ..numbers.contest(method) });
    let election = ElectionDefinition { contests: contests.collect(), ..definition(1, &["unused"]) };
    let mut chain = TestChain::new(4);
    chain.open_election(&election, 12).unwrap();
    for voter in 0..12 {
        let selections: Vec<Selection> = election.contests.iter().map(|contest| numbers.selection(contest)).collect();
        let vote = Entry::Cast(vote(&chain, &election, voter, 1, selections).sign(&key(voter)));
        if chain.append(&[vote]).is_err() {
            continue; // the random selection was refused, for example as an overvote
        }
    }
    assert!(chain.state.election(election.id).unwrap().voted() > 3);
    let (officer, acts) = (chain.officer.public(), chain.state.election(election.id).unwrap().acts().len() as u32);
    let decisions = (0..election.contests.len() as u16).map(|contest| {
        let act = Act::Withdraw { contest, option: contest % 4, reason: "Has died".to_owned() };
        let sequence = acts + 1 + u32::from(contest);
        Entry::act(OfficerAct { chain: chain.chain(), election: election.id, sequence, act, officer }, &chain.officer)
    });
    let decisions: Vec<Entry> = decisions.collect();
    chain.append(&decisions).unwrap();
    agree("withdrawn", &export(&chain, election.id), None);
    chain.finish_election(election.id).unwrap();
    let whole = export(&chain, election.id);
    agree("withdrawn-counted", &whole, None);

    let is_decision = |item: &BundleItem| match item {
        BundleItem::Own(bytes) => {
            let entry = Entry::from_canonical(bytes.as_slice());
            matches!(entry, Ok(Entry::Act(act)) if matches!(act.content.act, Act::Withdraw { .. }))
        }
        BundleItem::Foreign(_) => false,
    };
    let changed = |change: &dyn Fn(&mut BundleItem)| {
        let mut parts = Parts::take(&whole);
        let decision = parts.blocks.iter_mut().flat_map(|block| &mut block.items).find(|item| is_decision(item));
        change(decision.unwrap());
        parts.put()
    };
    let hidden = changed(&|item| {
        if let BundleItem::Own(bytes) = item {
            *item = BundleItem::Foreign(bytes.hash());
        }
    });
    agree("withdrawn-hidden", &hidden, Some("life_cycle"));
    let forged = changed(&|item| {
        if let BundleItem::Own(bytes) = item {
            let Ok(Entry::Act(mut act)) = Entry::from_canonical(bytes.as_slice()) else { unreachable!("it is the decision") };
            act.content.act = gone(2, "Nobody likes them");
            *bytes = Entry::Act(act).to_bytes();
        }
    });
    agree("withdrawn-forged", &forged, Some("entries"));

    collude("withdrawn-nobody", "life_cycle", false, |chain, election| chain.act(election.id, gone(2, "Has died")));
    collude("withdrawn-untold", "life_cycle", true, |chain, election| chain.act(election.id, gone(0, "")));
}

#[test]
fn sealed_elections_hold() {
    let sealed = SealedChain::open(&definition(7, &["Ada", "Bob"]), 1, 1, 2).unwrap();
    agree("sealed", &export(&sealed.chain, sealed.id), None);
    for release in ["1", "ef10e48b", "2bb13a85", "ffadef18"] {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/released").join(release).join("sealed.bundle");
        assert_eq!(peer_verdict(&file, &[]), None, "release {release}");
    }
}

#[test]
fn results_that_a_release_certified_under_own_rules_hold() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/released/ffadef18");
    for name in ["board", "quirks", "paper", "meeting"] {
        agree(&format!("released-{name}"), &std::fs::read(folder.join(format!("{name}.bundle"))).unwrap(), None);
    }
}

#[test]
fn the_peer_reads_every_vector() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("vectors");
    let checked = python("check_vectors.py", &[directory.to_str().unwrap()]);
    assert!(checked.status.success(), "{}", String::from_utf8_lossy(&checked.stderr));
}

#[test]
fn the_peer_judges_signatures_the_same() {
    let made = python("make_ed25519_cases.py", &[]);
    assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    let committed = std::fs::read(vector_path("ed25519.json")).unwrap();
    assert!(made.stdout == committed, "tests/vectors/ed25519.json is not what tests/peer/make_ed25519_cases.py prints");
}

/// A test case: its name, the check that should fail, and the change to the bundle.
type Case<'a> = (&'a str, Option<&'a str>, &'a dyn Fn(&mut Parts));

fn shorten<T>(list: &mut Vec<T>) {
    list.truncate(list.len() - 1);
}

#[test]
fn changes_of_the_authorities_are_judged_alike() {
    let mut chain = TestChain::new(4);
    let election = definition(7, &["Ada", "Bob"]);
    chain.open_election(&election, 3).unwrap();
    for (voter, next) in [(0, Some([0, 1, 2, 3, 4].as_slice())), (1, Some(&[1, 2, 3, 4])), (2, None)] {
        let mut entries = vec![Entry::Cast(ballot(chain.chain(), &election, &key(voter), &[1]))];
        entries.extend(next.map(|next| chain.change(chain.next_epoch(next))));
        chain.append(&entries).unwrap();
        if voter == 0 {
            chain.add_tail(2);
        }
    }
    chain.finish_election(election.id).unwrap();
    let bundle = bundles::bundle(&chain, &chain.handovers(), election.id);
    agree("epochs", &bundle, None);

    let whole = Parts::take(&bundle);
    let ends = whole.blocks.iter().find(|block| !block.tail.is_empty()).unwrap().header.height.0;
    let cases: [Case<'_>; 9] = [
        ("no-handovers", Some("parents"), &|parts| parts.opening.handovers.clear()),
        ("one-handover", Some("parents"), &|parts| drop(parts.opening.handovers.pop())),
        ("second-handover", Some("genesis"), &|parts| drop(parts.opening.handovers.remove(0))),
        ("other-quorum", Some("genesis"), &|parts| parts.opening.handovers[0].epoch.quorum = 5),
        ("handover-unsigned", Some("genesis"), &|parts| parts.opening.handovers[0].certificate.signatures.truncate(2)),
        ("handover-without-tail", Some("genesis"), &|parts| shorten(&mut parts.opening.handovers[0].headers)),
        ("without-tail", Some("certificates"), &|parts| shorten(&mut parts.at(ends).tail)),
        ("without-certificate", Some("certificates"), &|parts| {
            parts.at(ends).certificate = None;
            parts.at(ends).tail.clear();
        }),
        ("tail-elsewhere", Some("certificates"), &|parts| {
            let tail = parts.at(ends).tail.clone();
            parts.at(ends - 1).tail = tail;
        }),
    ];
    for (name, expected, change) in cases {
        let mut parts = whole.clone();
        change(&mut parts);
        agree(name, &parts.put(), expected);
    }
}

#[test]
fn added_chains_are_judged_alike() {
    let world = chains::World::new();
    let bundle = world.bundle(&world.handovers());
    agree("added-chain", &bundle, None);
    for (name, handovers, check) in world.wrong_handovers() {
        agree(&format!("added-chain-{name}"), &world.bundle(&handovers), Some(check.code()));
    }
    for number in [0, 1, 258] {
        let mut parts = Parts::take(&bundle);
        parts.opening.partition = PartitionId(number);
        parts.opening.handovers.truncate(chains::World::INHERITED);
        agree(&format!("added-chain-as-{number}"), &parts.put(), Some("genesis"));
    }
    for (of, on) in [(0, 1), (1, 0), (1, 2)] {
        agree(&format!("election-of-{of}-on-{on}"), &chains::misplaced_bundle(of, on), Some("genesis"));
    }
}

#[test]
fn several_partitions_are_judged_alike() {
    let [mut first, mut second] = [0, 1].map(|partition| chains::founded(|genesis| genesis.partitions = 2, partition));
    for chain in [&mut first, &mut second] {
        chain.append(&[chain.change(chain.next_epoch(&[0, 1, 2, 3, 4]))]).unwrap();
    }
    let election = chains::election_on(2);
    record_acts(&mut second, election.id, [Act::Define(election.clone()), Act::SetRoll { size: 4 }]);
    let bundle = bundles::bundle(&second, &second.handovers(), election.id);
    agree("second-partition", &bundle, None);
    agree("partition-inherits", &bundles::bundle(&second, &first.handovers(), election.id), Some("genesis"));
    let mut parts = Parts::take(&bundle);
    (parts.opening.partition, parts.opening.handovers) = (PartitionId(2), Vec::new());
    agree("third-partition", &parts.put(), Some("genesis"));

    let stranger = (0..).find(|voter| PartitionId::of_voter(&pseudonym(*voter), 2) == PartitionId(0)).unwrap();
    second.append_unchecked(&[second.certification(election.id, [(pseudonym(stranger), 1, stranger)].into_iter())]);
    agree("voter-of-another-partition", &bundles::bundle(&second, &second.handovers(), election.id), Some("voter_keys"));
}
