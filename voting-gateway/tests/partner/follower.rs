//! A bundle in pieces, as a partner receives it.

use voting_core::block::FinalizedBlock;
use voting_core::bundle::{BundleBlock, BundleItem, BundleReader, BundleWriter, EncodedBlock, Opening, StatePath};
use voting_core::codec::Canonical as _;
use voting_core::ids::PartitionId;
use voting_core::testing::{TestChain, ballot, definition, key};
use voting_core::verify::{Check, Follower, Options};
use voting_core::{ElectionId, Entry};

/// An open election beside another. The last block has two ballots of the first, and one of the second.
struct Fixture {
    chain: TestChain,
    id: ElectionId,
    bundle: Vec<u8>,
}

impl Fixture {
    fn new() -> Self {
        let (mut chain, own, other) = (TestChain::new(1), definition(1, &["Ada", "Bob"]), definition(2, &["Cyd", "Dan"]));
        chain.open_election(&own, 2).unwrap();
        chain.open_election(&other, 1).unwrap();
        let ballots = [(&own, 0), (&other, 0), (&own, 1)];
        let entries = ballots.map(|(rules, voter)| Entry::Cast(ballot(chain.chain(), rules, &key(voter), &[0])));
        chain.append(&entries).unwrap();
        let mut writer = BundleWriter::begin(Vec::new(), &chain.genesis, PartitionId(0), &[], own.id).unwrap();
        chain.blocks.iter().for_each(|block| writer.block(block).unwrap());
        Self { bundle: writer.finish(&chain.state).unwrap(), chain, id: own.id }
    }

    fn opening(&self) -> Opening {
        Opening { genesis: self.chain.genesis.clone(), partition: PartitionId(0), handovers: Vec::new(), election: self.id }
    }

    fn follower(&self) -> Follower {
        Follower::begin(&self.opening(), &Options { genesis: Some(self.chain.genesis.digest()), ..Options::default() }).unwrap()
    }

    fn frames(&self) -> Vec<Vec<u8>> {
        let frame = |block: &FinalizedBlock| EncodedBlock::new(block, self.id).unwrap().to_frame();
        self.chain.blocks.iter().map(frame).collect()
    }

    fn path(&self) -> StatePath {
        let mut reader = BundleReader::open(self.bundle.as_slice()).unwrap();
        while reader.next_block().unwrap().is_some() {}
        reader.closing().unwrap().path.clone()
    }
}

fn blocks_in(mut frames: &[u8]) -> Vec<BundleBlock> {
    std::iter::from_fn(|| BundleBlock::read_frame(&mut frames).unwrap()).collect()
}

fn in_turn(jobs: usize, job: &(dyn Fn(usize) + Sync)) {
    (0..jobs).for_each(job);
}

#[test]
fn the_pieces_that_a_follower_takes_one_by_one_add_up_to_the_bundle() {
    let fixture = Fixture::new();
    let (mut follower, frames) = (fixture.follower(), fixture.frames());
    for frame in &frames {
        follower = follower.extend(blocks_in(frame), &in_turn).unwrap();
    }
    let (closing, election) = (follower.close(fixture.path()).unwrap(), follower.election().unwrap());
    assert_eq!(election.ballots(), 2);
    assert_eq!([fixture.opening().to_frame(election.format()), frames.concat(), closing.to_frame()].concat(), fixture.bundle);
    assert!(BundleBlock::read_frame(&mut &frames[0][..frames[0].len() - 1]).is_err(), "a piece that is cut short is no end");
}

#[test]
fn a_ballot_that_is_passed_off_as_another_elections_is_missed_at_the_close() {
    let fixture = Fixture::new();
    let mut blocks = blocks_in(&fixture.frames().concat());
    let hidden = blocks.last_mut().unwrap().items.last_mut().unwrap();
    *hidden = BundleItem::Foreign(hidden.hash());
    let follower = fixture.follower().extend(blocks, &in_turn).unwrap();
    assert_eq!(follower.election().unwrap().ballots(), 1);
    assert_eq!(follower.close(fixture.path()).unwrap_err().check, Check::Complete);
}
