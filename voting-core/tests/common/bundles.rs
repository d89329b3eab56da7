//! Honest bundles, and the means to forge them.

use std::time::Duration;

use voting_core::block::{Block, BlockHeader, FinalizedBlock, Parent, payload_root};
use voting_core::bundle::{BundleBlock, BundleWriter, Closing, Opening};
use voting_core::certificate::Statement;
use voting_core::codec::Canonical as _;
use voting_core::election::{ElectionDefinition, Phase};
use voting_core::entry::{Act, Entry};
use voting_core::epoch::change::Handover;
use voting_core::ids::{ElectionId, PartitionId};
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, ballot, definition, key};
use voting_core::verify::{Check, Options, verify};

/// The number of bytes before the first frame.
pub(crate) const MAGIC: usize = 16;

fn unclosed(chain: &TestChain, handovers: &[Handover], election: ElectionId) -> BundleWriter<Vec<u8>> {
    let mut writer = BundleWriter::begin(Vec::new(), &chain.genesis, chain.state.partition(), handovers, election).unwrap();
    for block in &chain.blocks {
        writer.block(block).unwrap();
    }
    writer
}

/// The bundle of an election up to the chain's head.
pub(crate) fn bundle(chain: &TestChain, handovers: &[Handover], election: ElectionId) -> Vec<u8> {
    unclosed(chain, handovers, election).finish(&chain.state).unwrap()
}

/// Like [`bundle`], without handovers.
pub(crate) fn export(chain: &TestChain, election: ElectionId) -> Vec<u8> {
    bundle(chain, &[], election)
}

/// The bundle of a meeting that claims to have had exactly these votes.
pub(crate) fn with_votes(meeting: &SealedChain, votes: &[ElectionId]) -> Vec<u8> {
    let chain = &meeting.chain;
    let writer =
        BundleWriter::in_format(meeting.election().format(), Vec::new(), &chain.genesis, PartitionId::MAIN, &[], meeting.id);
    let mut writer = writer.unwrap().with_votes(votes);
    chain.blocks.iter().for_each(|block| writer.block(block).unwrap());
    writer.finish(&chain.state).unwrap()
}

/// The first check that a bundle fails, if any.
pub(crate) fn failed(bundle: &[u8]) -> Option<Check> {
    verify(bundle, &Options::default()).failure.map(|failure| failure.check)
}

/// The blocks of a dishonest chain, with the closing of an `honest` bundle.
pub(crate) fn closed_like(honest: &[u8], chain: &TestChain, election: ElectionId) -> Vec<u8> {
    let mut forged = std::mem::take(unclosed(chain, &[], election).get_mut());
    forged.extend(&honest[frames(honest).1..]);
    forged
}

/// An open or just closed election, before and after a colluding quorum has certified a block that breaks the rules.
pub(crate) struct Collusion {
    pub(crate) honest: Vec<u8>,
    pub(crate) forged: Vec<u8>,
}

impl Collusion {
    /// Voter 0 of five has voted. The entry need not even be signed.
    pub(crate) fn new(closed: bool, entry: impl FnOnce(&TestChain, &ElectionDefinition) -> Entry) -> Self {
        let mut chain = TestChain::new(4);
        let election = definition(1, &["Ada", "Bob"]);
        chain.open_election(&election, 5).unwrap();
        let first = Entry::Cast(ballot(chain.chain(), &election, &key(0), &[0]));
        chain.append(&[first]).unwrap();
        if closed {
            let close = chain.act(election.id, Act::Advance { to: Phase::Closed });
            chain.append(&[close]).unwrap();
        }
        let honest = export(&chain, election.id);
        let entry = entry(&chain, &election).to_bytes();
        let head = chain.head().unwrap();
        let header = BlockHeader {
            chain: chain.chain(),
            epoch: 0,
            view: head.view.next(),
            height: head.height.next(),
            parent: Parent { view: head.view, hash: head.hash },
            payload_root: payload_root(&[entry.hash()]),
            entries: 1,
            state_root: chain.state.root(),
            timestamp: chain.state.timestamp().saturating_add(Duration::from_secs(1)),
            preference: None,
            successor: None,
        };
        let certificate = chain.certify(Statement::Finalize { view: header.view, block: header.hash() });
        chain.blocks.push(FinalizedBlock::new(Block { header, entries: vec![entry] }, Some(certificate)).unwrap());
        Self { forged: closed_like(&honest, &chain, election.id), honest }
    }
}

/// A decoded bundle that tests modify and re-encode.
#[derive(Clone)]
pub(crate) struct Parts {
    pub(crate) opening: Opening,
    pub(crate) blocks: Vec<BundleBlock>,
    pub(crate) closing: Closing,
}

/// Returns the contents of the frames and the offset of the last frame.
pub(crate) fn frames(bundle: &[u8]) -> (Vec<&[u8]>, usize) {
    let (mut at, mut last, mut contents) = (MAGIC, MAGIC, Vec::new());
    while at < bundle.len() {
        let length = u32::from_le_bytes(bundle[at + 1..at + 5].try_into().unwrap()) as usize;
        contents.push(&bundle[at + 5..at + 5 + length]);
        last = at;
        at += 5 + length;
    }
    (contents, last)
}

impl Parts {
    pub(crate) fn take(bundle: &[u8]) -> Self {
        let (frames, _) = frames(bundle);
        let [first, blocks @ .., last] = frames.as_slice() else { panic!("a bundle has an opening and a closing") };
        Self {
            opening: Opening::from_canonical(first).unwrap(),
            blocks: blocks.iter().map(|frame| BundleBlock::from_canonical(frame).unwrap()).collect(),
            closing: Closing::from_canonical(last).unwrap(),
        }
    }

    pub(crate) fn put(&self) -> Vec<u8> {
        let mut bundle = b"voting/bundle/v1".to_vec();
        let mut frame = |kind: u8, content: Vec<u8>| {
            bundle.push(kind);
            bundle.extend((content.len() as u32).to_le_bytes());
            bundle.extend(content);
        };
        frame(0, self.opening.to_canonical());
        self.blocks.iter().for_each(|block| frame(1, block.to_canonical()));
        frame(2, self.closing.to_canonical());
        bundle
    }
}
