//! The offline verifier finds every forgery and every flipped byte, and names the check that failed.

use std::sync::{Arc, OnceLock};

use proptest::prelude::*;
use voting_core::ballot::{Ballot, Selection};
use voting_core::bundle::{BundleBlock, BundleItem};
use voting_core::certificate::Statement;
use voting_core::codec::Canonical;
use voting_core::crypto::{Signature, SigningKey};
use voting_core::election::{ElectionDefinition, Phase, RevoteRule};
use voting_core::entry::{Act, Entry, OfficerAct, VerifiedEntry};
use voting_core::ids::{Digest, EntryHash};
use voting_core::state::Position;
use voting_core::state::Refusal;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::{MemoryScratch, TestChain, ballot, definition, key};
use voting_core::verify::{Options, Outcome, Runner, one_by_one, verify, verify_with};

use crate::common::bundles::{Collusion, MAGIC, Parts, export};
use crate::common::elections::{record_acts, vote};
use crate::common::marks;

const VOTERS: u64 = 40;

/// Two elections on one chain: the first with weights, blanks and replaced ballots, counted and published.
struct World {
    chain: TestChain,
    election: ElectionDefinition,
    bundle: Vec<u8>,
}

fn cast(chain: &TestChain, election: &ElectionDefinition, voter: u64, sequence: u32, options: &[u16]) -> Entry {
    Entry::Cast(vote(chain, election, voter, sequence, vec![marks(options)]).sign(&key(voter)))
}

fn build() -> Result<World, Refusal> {
    let mut chain = TestChain::new(4);
    let election = ElectionDefinition { revote: RevoteRule::LastCounts, ..definition(1, &["Ada", "Bob", "Cyd"]) };
    let other = definition(2, &["Yes", "No"]);
    record_acts(&mut chain, other.id, [Act::Define(other.clone())]); // the bundle does not start at the first block

    record_acts(&mut chain, election.id, [Act::Define(election.clone()), Act::SetRoll { size: VOTERS }]);
    record_acts(&mut chain, election.id, [Phase::Ready, Phase::Scheduled].map(|to| Act::Advance { to }));
    let certify = chain.certification(election.id, (0..VOTERS).map(|n| (pseudonym(n), 1 + n % 3, n)));
    chain.append(&[certify])?;
    record_acts(&mut chain, election.id, [Act::Advance { to: Phase::Open }]);
    let foreign = chain.act(other.id, Act::SetRoll { size: 5 });
    for (block, voters) in (0..VOTERS).collect::<Vec<_>>().chunks(10).enumerate() {
        let mut entries: Vec<Entry> = voters.iter().map(|n| cast(&chain, &election, *n, 1, &marks_of(*n))).collect();
        if block == 1 {
            entries.insert(3, foreign.clone());
            entries.extend((0..5).map(|n| cast(&chain, &election, n, 2, &[2]))); // five vote again
        }
        chain.append(&entries)?;
    }
    record_acts(&mut chain, other.id, [Act::SetRoll { size: 6 }]); // a block without any entry of the election
    chain.finish_election(election.id)?;
    let bundle = export(&chain, election.id);
    Ok(World { chain, election, bundle })
}

fn marks_of(voter: u64) -> Vec<u16> {
    match voter % 4 {
        0 => vec![],
        rest => vec![rest as u16 - 1],
    }
}

fn world() -> &'static World {
    static WORLD: OnceLock<World> = OnceLock::new();
    WORLD.get_or_init(|| build().expect("an election by the rules"))
}

/// Returns the failed check, and asserts that verifying with a scratch disk, or in batches, gives the same result.
fn failed_check(bundle: &[u8], options: &Options) -> Option<&'static str> {
    let report = verify(bundle, options);
    let scratch = Arc::new(MemoryScratch::new(2));
    let on_disk = Options { scratch: Some(Arc::<MemoryScratch>::clone(&scratch)), ..options.clone() };
    assert_eq!(verify(bundle, &on_disk), report);
    assert_eq!(verify(bundle, &Options { randomness: Some([1; 32]), ..options.clone() }), report);
    assert!(!report.holds() || !scratch.is_empty(), "voters went to the disk");
    report.failure.as_ref().map(|failure| failure.check.code())
}

impl Parts {
    /// The block with the first ballots.
    fn ballots(&mut self) -> &mut BundleBlock {
        let is_ballot = |item: &BundleItem| match item {
            BundleItem::Own(bytes) => matches!(Entry::from_canonical(bytes.as_slice()), Ok(Entry::Cast(_))),
            BundleItem::Foreign(_) => false,
        };
        self.blocks.iter_mut().find(|block| block.items.first().is_some_and(is_ballot)).unwrap()
    }
}

/// Changes a bundle and asserts which check fails.
#[track_caller]
fn forgery(expected: &str, change: impl FnOnce(&mut Parts)) {
    let mut parts = Parts::take(&world().bundle);
    change(&mut parts);
    assert_eq!(failed_check(&parts.put(), &Options::default()), Some(expected));
}

fn change_ballot(item: &mut BundleItem, change: impl FnOnce(&mut Ballot)) {
    let BundleItem::Own(bytes) = item else { panic!("an entry of the election") };
    let Entry::Cast(mut signed) = Entry::from_canonical(bytes.as_slice()).unwrap() else { panic!("a ballot") };
    change(&mut signed.ballot);
    *bytes = Entry::Cast(signed).to_bytes();
}

#[test]
fn the_bundle_holds_as_it_is_and_under_its_pinned_genesis() {
    let World { chain, election, bundle } = world();
    let report = verify(bundle.as_slice(), &Options { genesis: Some(chain.genesis.digest()), ..Options::default() });
    assert!(report.holds(), "{:?}", report.failure);
    let summary = report.summary.unwrap();
    let counted = summary.report.unwrap();
    assert_eq!(&counted, chain.state.election(election.id).unwrap().report().unwrap().as_ref());
    assert_eq!(counted.contests[0].counts.ballots, VOTERS, "replaced ballots do not count");
    assert_eq!(Parts::take(&world().bundle).put(), *bundle, "the parts are all there is");
}

#[test]
fn nothing_is_said_of_a_bundle_when_the_verifiers_own_disk_is_full() {
    let bundle = &world().bundle;
    for room in [0, 10, 100] {
        let scratch = Arc::new(MemoryScratch::with_room(2, room));
        let report = verify(bundle.as_slice(), &Options { scratch: Some(scratch), ..Options::default() });
        assert_eq!(report.summary, None);
        let failure = report.failure.unwrap();
        assert!(failure.of_machine && failure.to_string().contains("the scratch disk failed"), "{failure}");
        assert!(report.checks.iter().all(|check| check.outcome != Outcome::Failed), "{:?}", report.checks);
    }
}

#[test]
fn changed_contents_are_found() {
    forgery("entries", |parts| {
        change_ballot(&mut parts.ballots().items[1], |ballot| ballot.selections = vec![Selection::Marks(vec![2])])
    });
    forgery("entries", |parts| parts.ballots().items.swap(1, 2));
    forgery("entries", |parts| drop(parts.ballots().items.remove(4)));
    forgery("entries", |parts| {
        let item = parts.ballots().items[0].clone();
        parts.ballots().items.push(item);
    });
    forgery("entries", |parts| {
        let foreign =
            parts.blocks.iter_mut().flat_map(|block| &mut block.items).find(|item| matches!(item, BundleItem::Foreign(_)));
        *foreign.unwrap() = BundleItem::Foreign(EntryHash([7; 32]));
    });
}

#[test]
fn what_is_hidden_is_missed() {
    forgery("complete", |parts| {
        let item = &mut parts.ballots().items[2];
        *item = BundleItem::Foreign(item.hash());
        parts.closing.manifest.ballots -= 1;
        parts.closing.manifest.voted -= 1;
        parts.closing.manifest.foreign += 1;
        parts.closing.report = None;
    });
    forgery("parents", |parts| drop(parts.blocks.remove(7)));
    forgery("parents", |parts| parts.blocks.swap(6, 7));
}

#[test]
fn certificates_need_a_quorum_of_distinct_authorities() {
    let last = Parts::take(&world().bundle).blocks.len() - 1;
    forgery("certificates", |parts| {
        parts.blocks[last].certificate.as_mut().unwrap().signatures.pop();
    });
    forgery("certificates", |parts| {
        let signatures = &mut parts.blocks[last].certificate.as_mut().unwrap().signatures;
        signatures[2] = signatures[1];
    });
    forgery("certificates", |parts| {
        parts.blocks[last].certificate.as_mut().unwrap().signatures[0].1 = Signature([9; 64]);
    });
    forgery("certificates", |parts| {
        parts.blocks[last].certificate = None;
        parts.closing.manifest.certificates -= 1;
    });
    forgery("certificates", |parts| {
        let (view, block) = (parts.blocks[last].header.view, parts.blocks[last].header.hash());
        parts.blocks[last].certificate = Some(world().chain.certify(Statement::Notarize { view, block }));
    });
}

#[test]
fn the_claimed_result_is_compared_with_the_count() {
    let votes = |parts: &mut Parts, change: i64| {
        let contest = &mut parts.closing.report.as_mut().unwrap().contests[0];
        contest.options[0].votes = contest.options[0].votes.checked_add_signed(change).unwrap();
    };
    forgery("recount", |parts| votes(parts, 1));
    forgery("recount", |parts| votes(parts, -1));
    forgery("recount", |parts| {
        let options = &mut parts.closing.report.as_mut().unwrap().contests[0].options;
        options[0].seats = 1 - options[0].seats;
    });
    forgery("labels", |parts| parts.closing.report.as_mut().unwrap().contests[0].options[0].name = "Eve".to_owned());
    forgery("totals", |parts| votes(parts, 1_000_000));
    forgery("counts", |parts| parts.closing.manifest.voted += 1);
    forgery("counts", |parts| parts.closing.manifest.roll_size -= 1);
    let mut uncounted = Parts::take(&world().bundle);
    uncounted.closing.report = None;
    assert!(failed_check(&uncounted.put(), &Options::default()).is_some(), "a counted election has a report");
}

#[test]
fn another_network_is_not_this_one() {
    let eve = SigningKey::from_seed([66; 32]).public();
    let mut parts = Parts::take(&world().bundle);
    parts.opening.genesis.epoch.authorities[0].key = eve;
    assert!(failed_check(&parts.put(), &Options::default()).is_some());
    let pinned = Options { genesis: Some(Digest([1; 32])), ..Options::default() };
    assert_eq!(failed_check(&world().bundle, &pinned), Some("genesis"));
}

#[test]
fn the_file_is_whole_and_nothing_else() {
    let bundle = &world().bundle;
    for cut in [0, 1, MAGIC, MAGIC + 3, bundle.len() / 2, bundle.len() - 1] {
        assert!(failed_check(&bundle[..cut], &Options::default()).is_some(), "cut to {cut}");
    }
    let longer = [bundle.as_slice(), &[0]].concat();
    assert_eq!(failed_check(&longer, &Options::default()), Some("format"));
}

/// Asserts which check fails for a [`Collusion`].
#[track_caller]
fn collusion(expected: &str, entry: impl FnOnce(&TestChain, &ElectionDefinition) -> Entry, closed: bool) {
    let Collusion { honest, forged } = Collusion::new(closed, entry);
    assert_eq!(failed_check(&honest, &Options::default()), None);
    assert_eq!(failed_check(&forged, &Options::default()), Some(expected));
}

#[test]
fn not_even_a_quorum_can_break_the_rules() {
    collusion("window", |chain, election| cast(chain, election, 1, 1, &[0]), true);
    collusion("sequence", |chain, election| cast(chain, election, 0, 2, &[1]), false);
    collusion("unique_ballots", |chain, election| cast(chain, election, 0, 1, &[0]), false);
    collusion("voter_keys", |chain, election| cast(chain, election, 99, 1, &[0]), false);
    collusion("selections", |chain, election| cast(chain, election, 1, 1, &[0, 1]), false);
    collusion("selections", |chain, election| cast(chain, election, 1, 1, &[7]), false);
    let unsigned = |chain: &TestChain, election: &ElectionDefinition| {
        let Entry::Cast(mut signed) = cast(chain, election, 1, 1, &[0]) else { unreachable!() };
        signed.ballot.selections = vec![Selection::Marks(vec![1])];
        Entry::Cast(signed)
    };
    collusion("signatures", unsigned, false);
    let usurper = |chain: &TestChain, election: &ElectionDefinition| {
        let eve = SigningKey::from_seed([66; 32]);
        let sequence = chain.state.election(election.id).unwrap().acts().len() as u32 + 1;
        let act = Act::Advance { to: Phase::Closed };
        Entry::act(OfficerAct { chain: chain.chain(), election: election.id, sequence, act, officer: eve.public() }, &eve)
    };
    collusion("life_cycle", usurper, false);
    let wrong_count =
        |chain: &TestChain, election: &ElectionDefinition| chain.act(election.id, Act::Tally { report: Digest([1; 32]) });
    collusion("recount", wrong_count, true);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(400))]

    #[test]
    fn any_flipped_bit_is_found(place in any::<prop::sample::Index>(), bit in 0u8..8) {
        let mut bundle = world().bundle.clone();
        let at = place.index(bundle.len());
        bundle[at] ^= 1 << bit;
        let found = failed_check(&bundle, &Options::default());
        prop_assert!(found.is_some(), "bit {bit} of byte {at}");
    }
}

/// Positions refer to the whole block, including entries of other elections.
#[test]
fn ballots_are_found_at_their_places_in_blocks_of_several_elections() {
    let world = world();
    let cast = world.chain.blocks.iter().flat_map(|block| &block.block.entries).filter_map(|bytes| {
        match Entry::from_canonical(bytes.as_slice()).expect("the chain's own entries") {
            Entry::Cast(signed) => Some(signed.hash()),
            Entry::Act(_) | Entry::Certify(_) | Entry::Prefer(_) | Entry::Change(_) | Entry::Accuse(_) => None,
            Entry::Trustee(_) | Entry::Challenge(_) | Entry::Replace(_) => None,
        }
    });
    let ballots: Vec<_> = cast.collect();
    let options = Options { ballots: ballots.clone(), ..Options::default() };
    let summary = verify(world.bundle.as_slice(), &options).summary.expect("the bundle holds");
    let election = world.chain.state.election(world.election.id).expect("the election");
    let expected: Vec<_> = ballots.iter().map(|ballot| election.ballot_position(*ballot)).collect();
    assert_eq!(summary.ballots.iter().map(|found| found.position).collect::<Vec<_>>(), expected);
    let behind_foreign = |place: &Option<Position>| {
        place.is_some_and(|place| {
            let block = world.chain.blocks.iter().find(|block| block.block.header.height == place.height).expect("its block");
            let before = &block.block.entries[..place.index as usize];
            before
                .iter()
                .any(|bytes| Entry::from_canonical(bytes.as_slice()).is_ok_and(|entry| entry.election() != Some(world.election.id)))
        })
    };
    assert!(expected.iter().any(behind_foreign), "some ballot stands behind an entry of another election");
}

/// The verifier replays one batch of blocks while it verifies the signatures of the next.
#[test]
fn a_long_bundle_gives_the_same_report_in_any_order_of_jobs() {
    const BALLOTS: u64 = 100;
    /// With the acts, enough to fill a batch.
    const EMPTY_BLOCKS: usize = 4_096;
    let (mut chain, election) = (TestChain::new(1), definition(1, &["Ada", "Bob"]));
    chain.open_election(&election, 3 * BALLOTS).unwrap();
    let mut forged_at = None;
    let mut bundles = Vec::new();
    for batch in 0..3 {
        let mut ballots: Vec<_> =
            (batch * BALLOTS..(batch + 1) * BALLOTS).map(|n| ballot(chain.chain(), &election, &key(n), &[0])).collect();
        if batch == 1 {
            bundles.push(export(&chain, election.id));
            ballots[70].signature = ballots[71].signature;
            forged_at = Some((Some(chain.state.height().next()), Some(70)));
        }
        let entries = ballots.into_iter().map(|ballot| VerifiedEntry::from_certified(Entry::Cast(ballot).to_bytes()).unwrap());
        chain.append_verified(&entries.collect::<Vec<_>>()).unwrap();
        for _ in 0..if batch < 2 { EMPTY_BLOCKS } else { 0 } {
            chain.append(&[]).unwrap();
        }
    }
    bundles.push(export(&chain, election.id));

    let backwards = |jobs: usize, job: &(dyn Fn(usize) + Sync)| (0..jobs).rev().for_each(job);
    let options = Options { randomness: Some([1; 32]), ..Options::default() };
    for runner in [&one_by_one as &Runner<'_>, &backwards] {
        let honest = verify_with(bundles[0].as_slice(), &options, runner, &mut |_| {});
        assert_eq!(honest.summary.map(|summary| summary.counts.voted), Some(BALLOTS), "{:?}", honest.failure);
        let failure = verify_with(bundles[1].as_slice(), &options, runner, &mut |_| {}).failure.unwrap();
        assert_eq!((failure.check.code(), Some((failure.location.height, failure.location.entry))), ("signatures", forged_at));
    }
}

#[test]
fn one_call_gives_the_result_and_the_restores_or_the_failure() {
    let mut bundle = include_bytes!("vectors/election.bundle").to_vec();
    let verified = voting_core::verify(&bundle).unwrap();
    assert_eq!(Some(&verified.summary), verify(bundle.as_slice(), &Options::default()).summary.as_ref());
    assert!(verified.summary.report.is_some() && verified.restores.is_empty());
    assert!(!voting_core::verify(include_bytes!("vectors/bundles/restored.bundle")).unwrap().restores.is_empty());
    let middle = bundle.len() / 2;
    bundle[middle] ^= 1;
    assert_eq!(voting_core::verify(&bundle).unwrap_err(), verify(bundle.as_slice(), &Options::default()).failure.unwrap());
}
