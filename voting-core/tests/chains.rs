//! Chains side by side: which election lives where, how chains are added, and their verification from the genesis alone.

use proptest::prelude::*;
use voting_core::ballot::SignedBallot;
use voting_core::bundle::BundleWriter;
use voting_core::chains::MAX_CHAINS;
use voting_core::codec::Canonical;
use voting_core::election::ElectionDefinition;
use voting_core::entry::{Act, Entry, EntryError, VerifiedEntry};
use voting_core::epoch::change::{ApprovedChange, EpochChange, Epochs, Handover, HandoverError, MAX_CHANGES};
use voting_core::epoch::{Epoch, Genesis};
use voting_core::ids::{ChainId, Digest, ElectionId, Height, PartitionId};
use voting_core::receipt::{ElectionProof, Receipt, ReceiptError};
use voting_core::state::{LedgerState, Refusal};
use voting_core::testing::chain::{authority_key, pseudonym};
use voting_core::testing::{TestChain, ballot, definition, key};
use voting_core::verify::{Check, Options, verify};

use crate::common::bundles::{bundle, failed};

/// The authorities change twice, and then two chains are added. The second holds an election, with a ballot before and after a
/// third change, which all chains repeat.
pub(crate) struct World {
    pub(crate) main: TestChain,
    pub(crate) sibling: TestChain,
    pub(crate) home: TestChain,
    pub(crate) election: ElectionId,
    pub(crate) ballots: Vec<SignedBallot>,
}

impl World {
    pub(crate) const HOME: PartitionId = PartitionId(2);
    /// The number of handovers that the added chains inherit.
    pub(crate) const INHERITED: usize = 2;

    pub(crate) fn new() -> Self {
        let mut main = TestChain::new(4);
        for next in [[0, 1, 2, 3, 4].as_slice(), &[1, 2, 3, 4]] {
            main.append(&[main.change(main.next_epoch(next))]).unwrap();
        }
        let (mut sibling, mut home) = (main.add_chain(), main.add_chain());
        let election = election_on(Self::HOME.0);
        home.open_election(&election, 3).unwrap();
        let ballots: Vec<_> = (0..2).map(|voter| ballot(home.chain(), &election, &key(voter), &[1])).collect();
        home.append(&[Entry::Cast(ballots[0].clone())]).unwrap();
        let change = main.change(main.next_epoch(&[2, 3, 4, 5]));
        for chain in [&mut main, &mut sibling, &mut home] {
            chain.append(std::slice::from_ref(&change)).unwrap();
        }
        home.append(&[Entry::Cast(ballots[1].clone())]).unwrap();
        home.finish_election(election.id).unwrap();
        Self { main, sibling, home, election: election.id, ballots }
    }

    /// The handovers of the election's chain: the inherited ones, then its own.
    pub(crate) fn handovers(&self) -> Vec<Handover> {
        [&self.main.handovers()[..Self::INHERITED], &self.home.handovers()].concat()
    }

    /// Wrong lists of handovers, each with a name and the check of a bundle that it fails.
    pub(crate) fn wrong_handovers(&self) -> Vec<(&'static str, Vec<Handover>, Check)> {
        let [first, second, own] = &self.handovers()[..] else { panic!("two are inherited, one is its own") };
        let (of_main, of_sibling) = (&self.main.handovers()[Self::INHERITED], &self.sibling.handovers()[0]);
        let mut unsigned = second.clone();
        unsigned.certificate.signatures.pop();
        let mut stranger = founded(|genesis| genesis.network = "another".to_owned(), 0);
        stranger.append(&[stranger.change(first.epoch.clone())]).unwrap();
        let lists: [(_, &[&Handover], _); 13] = [
            ("none", &[], Check::Parents),
            ("first-alone", &[first], Check::Parents),
            ("own-missing", &[first, second], Check::Parents),
            ("inherited-too-many", &[first, second, of_main], Check::Parents),
            ("own-alone", &[own], Check::Genesis),
            ("first-missing", &[second, own], Check::Genesis),
            ("second-missing", &[first, own], Check::Genesis),
            ("inherited-swapped", &[second, first, own], Check::Genesis),
            ("own-first", &[own, first, second], Check::Genesis),
            ("inherited-after-own", &[first, second, own, of_main], Check::Genesis),
            ("inherited-unsigned", &[first, &unsigned, own], Check::Genesis),
            ("other-chain", &[first, second, of_sibling], Check::Genesis),
            ("other-network", &[&stranger.handovers()[0], second, own], Check::Genesis),
        ];
        lists.into_iter().map(|(name, list, check)| (name, list.iter().copied().cloned().collect(), check)).collect()
    }

    pub(crate) fn receipt(&self, voter: usize) -> Receipt {
        let position = self.home.state.election(self.election).unwrap().ballot_position(self.ballots[voter].hash()).unwrap();
        Receipt::build(&self.home.blocks, position).unwrap()
    }

    pub(crate) fn election_proof(&self) -> ElectionProof {
        ElectionProof::build(self.home.blocks.last().unwrap(), &self.home.state, self.election).unwrap()
    }

    pub(crate) fn bundle(&self, handovers: &[Handover]) -> Vec<u8> {
        bundle(&self.home, handovers, self.election)
    }
}

pub(crate) fn election_on(chain: u16) -> ElectionDefinition {
    ElectionDefinition { id: ElectionId::on_chain(PartitionId(chain), [7; 16]), ..definition(7, &["Ada", "Bob"]) }
}

/// Builds an id whose last six bytes hide any number, as the specification describes it.
pub(crate) fn id_hiding(random: [u8; 10], number: u64) -> ElectionId {
    let mask = Digest::of_parts("voting/election-chain/v1", &[&random]).0;
    let masked = number.to_be_bytes().into_iter().skip(2).zip(mask).map(|(byte, mask)| byte ^ mask);
    ElectionId(random.into_iter().chain(masked).collect::<Vec<_>>().try_into().unwrap())
}

/// Returns the bundle of a dishonest quorum of chain `on`, which has defined an election of chain `of`.
pub(crate) fn misplaced_bundle(of: u16, on: u16) -> Vec<u8> {
    let (mut chains, election) = (three_chains(), election_on(of));
    let mut begin = |number: u16| {
        let chain = &mut chains[usize::from(number)];
        chain.append_unchecked(&[define(chain, &election)]);
        let mut writer = BundleWriter::begin(Vec::new(), &chain.genesis, PartitionId(number), &[], election.id).unwrap();
        writer.block(chain.blocks.last().unwrap()).unwrap();
        (std::mem::take(writer.get_mut()), writer)
    };
    let ((forged, _), (_, honest)) = (begin(on), begin(of));
    // Only the right chain has a state to close the bundle with.
    [forged, honest.finish(&chains[usize::from(of)].state).unwrap()].concat()
}

/// Returns a chain of a modified genesis.
pub(crate) fn founded(change: impl FnOnce(&mut Genesis), partition: u16) -> TestChain {
    let mut chain = TestChain::new(4);
    change(&mut chain.genesis);
    chain.state = LedgerState::genesis(&chain.genesis, PartitionId(partition));
    chain
}

fn three_chains() -> [TestChain; 3] {
    let mut main = TestChain::new(4);
    let (first, second) = (main.add_chain(), main.add_chain());
    [main, first, second]
}

fn define(chain: &TestChain, election: &ElectionDefinition) -> Entry {
    chain.act(election.id, Act::Define(election.clone()))
}

/// Proposes to add a chain with the current authorities.
fn addition(chain: &TestChain, number: u16) -> EpochChange {
    EpochChange { chain: chain.genesis.chain_id(PartitionId(number)), epoch: chain.state.epoch().as_ref().clone() }
}

fn refusal(chain: &TestChain, entry: Entry) -> Option<Refusal> {
    chain.clone().append(&[entry]).err()
}

proptest! {
    #[test]
    fn an_id_names_the_chain_that_it_was_made_for(number in 0..MAX_CHAINS, other in 0..MAX_CHAINS, random in any::<[u8; 16]>()) {
        let id = ElectionId::on_chain(PartitionId(number), random);
        prop_assert_eq!(PartitionId::of_election(id), PartitionId(number));
        prop_assert_eq!(&id.0[..10], &random[..10]);
        prop_assert_eq!(ElectionId::on_chain(PartitionId(number), id.0), id);
        for other in [0, other].map(PartitionId) {
            prop_assert_eq!(PartitionId::of_election(ElectionId::on_chain(other, id.0)), other);
        }
    }

    #[test]
    fn a_random_id_stays_on_the_main_chain(random in any::<[u8; 16]>()) {
        prop_assert_eq!(PartitionId::of_election(ElectionId(random)), PartitionId::MAIN);
        prop_assert_eq!(ElectionId::on_chain(PartitionId::MAIN, random), ElectionId(random));
    }

    #[test]
    fn only_a_number_below_the_limit_names_a_chain(random in any::<[u8; 10]>(), number in 0..MAX_CHAINS, bit in 8..48u32) {
        prop_assert_eq!(PartitionId::of_election(id_hiding(random, number.into())), PartitionId(number));
        prop_assert_eq!(PartitionId::of_election(id_hiding(random, u64::from(number) | (1u64 << bit))), PartitionId::MAIN);
    }
}

#[test]
fn ids_that_people_choose_stay_on_the_main_chain() {
    let repeated = (0..=u8::MAX).map(|byte| [byte; 16]);
    let counters = (0..1_000u128).flat_map(|number| [number.to_be_bytes(), number.to_le_bytes()]);
    for id in repeated.chain(counters).map(ElectionId) {
        assert_eq!(PartitionId::of_election(id), PartitionId::MAIN, "{id}");
    }
}

#[test]
fn a_chain_id_leads_back_to_its_number() {
    let (single, divided) = (TestChain::new(4).genesis, founded(|genesis| genesis.partitions = 3, 0).genesis);
    for (genesis, limit) in [(&single, MAX_CHAINS), (&divided, 3)] {
        let found = |number| PartitionId::of_chain(genesis, genesis.chain_id(PartitionId(number))).map(|found| found.0);
        assert_eq!([0, 1, limit - 1, limit].map(found), [Some(0), Some(1), Some(limit - 1), None]);
    }
    assert_eq!(PartitionId::of_chain(&single, divided.chain_id(PartitionId(1))), None);
}

#[test]
fn an_election_is_refused_on_every_chain_but_its_own() {
    for (on, chain) in (0..).zip(three_chains()) {
        for of in [0, 1, 2, 3, MAX_CHAINS - 1] {
            let election = election_on(of);
            assert_eq!(refusal(&chain, define(&chain, &election)), (of != on).then_some(Refusal::OtherChain), "{of} on {on}");
            assert_eq!(chain.genesis.allows_election_on(PartitionId(on), election.id), of == on);
        }
    }
}

#[test]
fn an_added_chain_takes_every_voter_and_only_its_own_ballots() {
    let [main, mut home, _] = three_chains();
    let election = election_on(1);
    home.open_election(&election, 20).unwrap();
    let cast = |chain: &TestChain| Entry::Cast(ballot(chain.chain(), &election, &key(0), &[0]));
    assert_eq!(refusal(&home, cast(&home)), None);
    assert_eq!(refusal(&home, cast(&main)), Some(Refusal::Context));
    assert_eq!(refusal(&main, cast(&home)), Some(Refusal::UnknownElection { election: election.id }));
}

#[test]
fn only_a_quorum_in_force_adds_a_chain() {
    let chain = TestChain::new(4);
    let approved = |keys: &[u64]| {
        let mut change = ApprovedChange::new(addition(&chain, 1));
        keys.iter().for_each(|number| change.approve(&authority_key(*number)));
        change
    };
    let refused = |keys: &[u64]| refusal(&chain, Entry::Change(approved(keys)));
    assert_eq!(refused(&[1, 2, 3]), None);
    assert_eq!(refused(&[0, 3]), Some(Refusal::Approvals { actual: 2, quorum: 3 }));
    assert_eq!(refused(&[0, 1, 4]), Some(Refusal::NotAnAuthority { key: authority_key(4).public() }));

    // The approvals cover the chain's id, and no other entry may name another chain.
    let verified = |entry: Entry| VerifiedEntry::verify_across_chains(entry.to_bytes(), chain.chain()).err();
    let mut moved = approved(&[1, 2, 3]);
    moved.content.chain = chain.genesis.chain_id(PartitionId(2));
    assert!(matches!(verified(Entry::Change(moved)), Some(EntryError::Signature(_))));
    assert!(matches!(verified(define(&chain.clone().add_chain(), &election_on(1))), Some(EntryError::Chain(_))));
}

#[test]
fn a_new_chain_has_the_next_number_and_the_current_epoch() {
    let mut main = TestChain::new(4);
    let refused = |main: &TestChain, change| refusal(main, main.approve(change));
    let number = |actual, expected| Some(Refusal::ChainNumber { actual: PartitionId(actual), expected: PartitionId(expected) });
    assert_eq!(refused(&main, addition(&main, 2)), number(2, 1));
    assert_eq!(refused(&main, EpochChange { chain: ChainId([9; 32]), ..addition(&main, 1) }), Some(Refusal::OtherChain));
    main.add_chain();
    assert_eq!(refused(&main, addition(&main, 1)), number(1, 2));

    let (proposed, next) = (addition(&main, 2), main.next_epoch(&[0, 1, 2, 3, 4]));
    for epoch in [next.clone(), Epoch { number: 0, ..next.clone() }, Epoch { quorum: 4, ..proposed.epoch.clone() }] {
        assert_eq!(refused(&main, EpochChange { epoch, ..proposed.clone() }), Some(Refusal::ChainAuthorities { epoch: 0 }));
    }
    assert_eq!(refused(&main, proposed.clone()), None);
    main.append(&[main.change(next)]).unwrap();
    assert_eq!(refused(&main, proposed), Some(Refusal::ChainAuthorities { epoch: 1 }));
    assert_eq!(refused(&main, addition(&main, 2)), None);
}

#[test]
fn additions_share_a_block_and_end_no_epoch() {
    let mut main = TestChain::new(4);
    assert_eq!(main.state.chain_additions(3), [addition(&main, 1), addition(&main, 2)]);
    let mut entries: Vec<_> = main.state.chain_additions(3).into_iter().map(|change| main.approve(change)).collect();
    entries.push(define(&main, &election_on(0)));
    let header = main.append(&entries).unwrap().block.header.clone();
    assert_eq!((header.successor, main.state.epoch().number), (None, 0));
    assert!(main.state.chain_additions(3).is_empty() && main.state.chain_additions(0).is_empty());
    assert_eq!(main.state.chain_additions(4), [addition(&main, 3)]);

    assert_eq!(main.state.added_chains().len(), 2);
    for ((index, added), entry) in (0..).zip(main.state.added_chains()).zip(&entries) {
        let entry = VerifiedEntry::verify_across_chains(entry.to_bytes(), main.chain()).unwrap();
        assert_eq!((added.partition, added.epoch, added.at), (PartitionId(index + 1), 0, header.timestamp));
        assert_eq!((added.entry, added.position.height, added.position.index), (entry.hash(), Height(1), index.into()));
        assert_eq!(main.state.position_of(&entry), Some(added.position));
        let origin = main.state.origin_of(added.partition).unwrap();
        assert_eq!((origin.chain(), origin.partition()), (main.genesis.chain_id(added.partition), added.partition));
        assert_eq!((origin.height(), origin.timestamp(), origin.elections().count()), (Height(0), header.timestamp, 0));
    }
    assert!([0, 3].into_iter().all(|number| main.state.origin_of(PartitionId(number)).is_none()));
}

#[test]
fn a_network_has_so_many_chains_and_no_more() {
    let mut main = TestChain::new(1);
    let entries: Vec<_> = main.state.chain_additions(MAX_CHAINS).into_iter().map(|change| main.approve(change)).collect();
    main.append(&entries).unwrap();
    assert_eq!(main.state.added_chains().len(), usize::from(MAX_CHAINS) - 1);
    assert_eq!(refusal(&main, main.approve(addition(&main, MAX_CHAINS))), Some(Refusal::OtherChain));
    let last = TestChain { state: main.state.origin_of(PartitionId(MAX_CHAINS - 1)).unwrap(), blocks: Vec::new(), ..main };
    assert_eq!(refusal(&last, define(&last, &election_on(MAX_CHAINS - 1))), None);
}

#[test]
fn an_added_chain_adds_none_and_takes_only_the_changes_of_the_main_chain() {
    let [main, mut added, _] = three_chains();
    let next = main.next_epoch(&[0, 1, 2, 3, 4]);
    for number in 1..=3 {
        let change = addition(&added, number);
        assert_eq!(refusal(&added, added.approve(change.clone())), Some(Refusal::OtherChain));
        assert_eq!(refusal(&added, added.approve(EpochChange { epoch: next.clone(), ..change })), Some(Refusal::OtherChain));
    }
    let mut few = ApprovedChange::new(EpochChange { chain: main.chain(), epoch: next.clone() });
    few.approve(&authority_key(0));
    assert_eq!(refusal(&added, Entry::Change(few)), Some(Refusal::Approvals { actual: 1, quorum: 3 }));
    let skipping = main.change(Epoch { number: 2, ..next.clone() });
    assert_eq!(refusal(&added, skipping), Some(Refusal::EpochNumber { actual: 2, expected: 1 }));
    let header = &added.append(&[main.change(next.clone())]).unwrap().block.header;
    assert_eq!(header.successor, Some(next.digest()));
    assert_eq!(**added.state.epoch(), next);
}

#[test]
fn a_genesis_with_several_partitions_holds_no_meeting() {
    let (mut divided, meeting) = (founded(|genesis| genesis.partitions = 2, 0), voting_core::testing::meetings::charter(1));
    let define = divided.act(meeting.definition.id, meeting.into_act());
    assert_eq!(divided.append(&[define]).unwrap_err().code(), "meeting_mismatch");
}

#[test]
fn a_genesis_with_several_partitions_divides_the_voters_and_adds_no_chains() {
    let [mut first, mut second] = [0, 1].map(|partition| founded(|genesis| genesis.partitions = 2, partition));
    let next = first.next_epoch(&[0, 1, 2, 3, 4]);
    assert_eq!(refusal(&second, first.change(next.clone())), Some(Refusal::OtherChain));
    for (number, chain) in [(0, &mut first), (1, &mut second)] {
        for other in [1 - number, 2] {
            assert_eq!(refusal(chain, chain.approve(addition(chain, other))), Some(Refusal::OtherChain));
        }
        chain.append(&[chain.change(next.clone())]).unwrap();
        // An id says nothing here.
        for election in [0, 1, 2].map(election_on) {
            chain.append(&[define(chain, &election)]).unwrap();
            chain.append(&[chain.act(election.id, Act::SetRoll { size: 8 })]).unwrap();
            for voter in 0..8 {
                let certification = chain.certification(election.id, [(pseudonym(voter), 1, voter)].into_iter());
                let is_foreign = PartitionId::of_voter(&pseudonym(voter), 2) != PartitionId(number);
                let expected = is_foreign.then_some(Refusal::OtherPartition { voter: pseudonym(voter) });
                assert_eq!(refusal(chain, certification), expected);
            }
            assert_eq!(failed(&bundle(chain, &chain.handovers(), election.id)), None);
            assert!(!chain.genesis.allows_election_on(PartitionId(2), election.id));
        }
    }
    let inheriting = Epochs::proved(&second.genesis, PartitionId(1), &first.handovers());
    assert_eq!(inheriting, Err(HandoverError::Headers(0)));
}

#[test]
fn a_chain_begins_with_the_authorities_of_its_addition() {
    let World { main, home, .. } = World::new();
    assert_eq!(main.state.epoch().number, 3);
    let origin = main.state.origin_of(World::HOME).unwrap();
    assert_eq!(origin.epochs(), [(Height(1), main.state.epoch_numbered(2).unwrap().clone())]);
    assert_eq!(home.blocks[0].block.header.epoch, 2);

    // A latecomer starts from the origin, even after further changes.
    let replayed = home.blocks.iter().fold(origin, |state, finalized| {
        let verified = |bytes: &_| VerifiedEntry::verify_across_chains(Clone::clone(bytes), home.chain()).unwrap();
        let entries: Vec<_> = finalized.block.entries.iter().map(verified).collect();
        state.apply(&finalized.block.header, &entries).unwrap().1
    });
    assert_eq!((replayed.root(), replayed.epoch()), (home.state.root(), main.state.epoch()));
}

#[test]
fn receipts_and_bundles_hold_with_inherited_and_own_handovers() {
    let world = World::new();
    let epochs = Epochs::proved(&world.main.genesis, World::HOME, &world.handovers()).unwrap();
    assert_eq!(epochs.iter().cloned().collect::<Vec<_>>(), world.home.state.epochs());
    for (voter, signers) in [["a1", "a2", "a3"], ["a2", "a3", "a4"]].into_iter().enumerate() {
        let receipt = world.receipt(voter);
        assert_eq!(receipt.verify(&epochs, Some(&world.ballots[voter])).unwrap().signers, signers);
        assert_eq!(receipt.verify(&world.main.epochs(), None), Err(ReceiptError::Chain(receipt.position.height)));
    }
    assert_eq!(world.election_proof().verify(&epochs).unwrap().0.id, world.election);

    let report = verify(world.bundle(&world.handovers()).as_slice(), &Options::default());
    assert_eq!(report.failure, None);
    let summary = report.summary.unwrap();
    assert_eq!((summary.epoch, summary.counts.voted), (3, 2));
    let listed: Vec<_> = summary.authorities.iter().map(|authority| authority.name.as_str()).collect();
    assert_eq!(listed, ["a1", "a2", "a3", "a4", "a5"], "a0 left before the chain began");
}

#[test]
fn receipts_and_bundles_fail_with_missing_reordered_or_foreign_handovers() {
    let world = World::new();
    for (name, handovers, check) in world.wrong_handovers() {
        assert_eq!(failed(&world.bundle(&handovers)), Some(check), "{name}");
        let epochs = Epochs::proved(&world.main.genesis, World::HOME, &handovers);
        assert_eq!(epochs.is_err(), check == Check::Genesis, "{name}");
        let holds = [0, 1].map(|voter| epochs.as_ref().is_ok_and(|epochs| world.receipt(voter).verify(epochs, None).is_ok()));
        // A list that ends at the epoch of a receipt still proves that receipt.
        assert_eq!(holds, [name == "own-missing", name == "inherited-too-many"], "{name}");
    }
}

#[test]
fn inherited_changes_count_towards_the_limit() {
    let mut main = TestChain::new(1);
    for _ in 0..MAX_CHANGES {
        main.append(&[main.change(main.next_epoch(&[0]))]).unwrap();
    }
    let (added, next) = (main.add_chain(), main.next_epoch(&[0]));
    assert_eq!(refusal(&added, main.change(next.clone())), Some(Refusal::TooManyChanges));
    let handovers = main.handovers();
    let mut epochs = Epochs::proved(&main.genesis, PartitionId(1), &handovers).unwrap();
    assert_eq!(epochs.extend(&Handover { epoch: next, ..handovers[0].clone() }), Err(HandoverError::TooMany));
}

#[test]
fn a_dishonest_quorum_cannot_certify_an_election_on_another_chain() {
    for (of, on) in [(0, 1), (1, 0), (1, 2)] {
        assert_eq!(failed(&misplaced_bundle(of, on)), Some(Check::Genesis), "{of} on {on}");
    }
}
