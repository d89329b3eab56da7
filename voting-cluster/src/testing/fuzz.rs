//! Fuzz targets for network and store input. Each accepts any bytes and panics only if an invariant is broken; see
//! [`voting_core::testing::fuzz`].

use bytes::{Bytes, BytesMut};
use futures_util::FutureExt as _;
use voting_consensus::Proposal;
use voting_core::block::{Block, EntryBytes};
use voting_core::certificate::{Statement, Vote};
use voting_core::codec::Canonical;
use voting_core::crypto::Signature;
use voting_core::ids::{AuthorityIndex, BlockHash, ElectionId, EntryHash, Height, View};
use voting_core::seams::MessageKind;
use voting_core::testing::chain::authority_key;
use voting_core::testing::fuzz::{Seed, Target, check_canonical, fixture};

use crate::clock::{ClockAnswer, ClockMessage, ClockState, ClockSummary, SignedClockAnswer};
use crate::follow::{Blocks, Follow, RefusedEntries, RefusedEntry};
use crate::inquiry::{Answer, Inquiry, Question, Response};
use crate::ledger::log;
use crate::membership::{Heartbeat, Load, SignedHeartbeat};
use crate::node::{SharedEntries, ShortMessage};
use crate::transport::Frame;

/// The first targets of this crate. Their number is part of a released type, so later ones are in [`MORE_TARGETS`].
pub const TARGETS: [Target; 2] = [
    Target { name: "cluster_frames", run: frames, variants: 2_000 },
    Target { name: "cluster_messages", run: messages, variants: 1_000 },
];

/// The targets that follow [`TARGETS`].
pub const MORE_TARGETS: &[Target] = &[Target { name: "cluster_log", run: ledger_log, variants: 500 }];

const LOG_OWNER: &str = "authority a0";

/// Reads a ledger's log, and checks that it holds no record beyond the seed's.
pub fn ledger_log(data: &[u8]) {
    for record in log::records_in(data, LOG_OWNER) {
        assert_eq!(record.payload, log_payload(record.commit), "a record is forged");
    }
}

/// The second one takes two pages.
fn log_payload(commit: u64) -> Vec<u8> {
    vec![commit as u8; if commit == 2 { 5_000 } else { 40 }]
}

/// Reads link frames up to the first invalid one, and checks that each encodes back to the same bytes.
pub fn frames(data: &[u8]) {
    let mut rest = data;
    loop {
        let before = rest;
        match Frame::read(&mut rest).now_or_never().expect("bytes in memory are there at once") {
            Ok(frame) => {
                let read = &before[..before.len() - rest.len()];
                let mut written = BytesMut::new();
                frame.write(&mut written);
                assert_eq!(written, read, "another way to write {frame:?}");
                assert!(frame.len() <= read.len());
            }
            Err(error) => {
                let kinds = [std::io::ErrorKind::UnexpectedEof, std::io::ErrorKind::InvalidData];
                assert!(kinds.contains(&error.kind()), "{error}");
                return;
            }
        }
    }
}

/// Decodes a non-consensus message. The first byte selects its type.
pub fn messages(data: &[u8]) {
    let Some((kind, bytes)) = data.split_first() else { return };
    match kind {
        0 => drop(check_canonical::<Follow>(bytes)),
        1 => drop(check_canonical::<Blocks>(bytes)),
        2 => drop(check_canonical::<RefusedEntries>(bytes)),
        3 => drop(check_canonical::<Inquiry>(bytes)),
        4 => drop(check_canonical::<Response>(bytes)),
        5 => {
            let Some(signed) = check_canonical::<SignedHeartbeat>(bytes) else { return };
            let chain = &fixture().chain;
            if let Some(verified) = signed.verify(chain.chain(), &chain.genesis.epoch) {
                assert_eq!(verified, heartbeat(), "a heartbeat is forged");
            }
        }
        6 => drop(check_canonical::<SharedEntries>(bytes)),
        7 => {
            let Some(ClockMessage::Answer(signed)) = check_canonical::<ClockMessage>(bytes) else { return };
            let chain = &fixture().chain;
            if let Some(verified) = signed.verify(chain.chain(), &chain.genesis.epoch) {
                assert_eq!(verified, clock_answer(), "what time it is is forged");
            }
        }
        8 => drop(check_canonical::<ShortMessage>(bytes)),
        _ => {}
    }
}

/// The only heartbeat that has a valid signature in the corpus.
fn heartbeat() -> Heartbeat {
    Heartbeat {
        chain: fixture().chain.chain(),
        epoch: 0,
        authority: AuthorityIndex(2),
        started: voting_core::testing::TestChain::FOUNDED,
        sequence: 7,
        at: voting_core::testing::TestChain::FOUNDED,
        view: View(9),
        leader: AuthorityIndex(1),
        height: Height(8),
        head: BlockHash([3; 32]),
        clock: ClockSummary {
            state: ClockState::Synced,
            master: Some(AuthorityIndex(1)),
            offset_us: Some(-12),
            bound_us: 400_000,
            delay_us: Some(900),
            rate_ppb: -7_000,
            machine_us: Some(60_000_000),
            outliers: vec![AuthorityIndex(2)],
        },
        load: Load { cpu_permille: 15, memory_bytes: 1 << 24, write_p99_us: 900, waiting: 3, taken: 4 },
    }
}

/// The only clock answer that has a valid signature in the corpus.
fn clock_answer() -> ClockAnswer {
    ClockAnswer {
        chain: fixture().chain.chain(),
        epoch: 0,
        authority: AuthorityIndex(2),
        number: 11,
        received_us: 1_800_000_000_000_000,
        answered_us: 1_800_000_000_000_040,
        corrected: Some((-60_000_000, 400_000)),
    }
}

/// The short form of the known network's first block.
fn short_proposal() -> ShortMessage {
    let chain = &fixture().chain;
    let block = &chain.blocks[0].block;
    let statement = Statement::Notarize { view: block.header.view, block: block.hash() };
    let vote = Vote::sign(chain.chain(), 0, statement, AuthorityIndex(2), &authority_key(2));
    let bare = Block { header: block.header.clone(), entries: Vec::new() };
    let proposal = Proposal { block: bare, vote, parent: None, skips: Vec::new(), parent_header: None };
    ShortMessage::Proposal(Box::new(proposal), block.entry_hashes())
}

/// The seeds of this crate's targets.
///
/// # Panics
/// If the known network has no blocks.
#[must_use]
pub fn seeds() -> Vec<Seed> {
    let chain = &fixture().chain;
    let entries = chain.blocks.iter().flat_map(|finalized| &finalized.block.entries);
    let entries: Vec<EntryBytes> = entries.rev().take(3).cloned().collect();
    let with_tail = chain.blocks.iter().filter(|finalized| !finalized.tail.is_empty());
    let blocks: Vec<_> = chain.blocks.iter().take(2).chain(with_tail).cloned().collect();
    let head = blocks.last().expect("a chain with blocks").block.header.height;
    let refused =
        |code: &str, reason: &str| RefusedEntry { entry: EntryHash([4; 32]), code: code.to_owned(), reason: reason.to_owned() };
    let checkpoint = Question::Checkpoint { election: ElectionId([3; ElectionId::LEN]), size: 7 };
    let hashes = vec![EntryHash([1; 32]), EntryHash([2; 32])];
    let signed = SignedHeartbeat::sign(heartbeat(), &authority_key(2));
    let foreign = SignedHeartbeat::sign(Heartbeat { epoch: 1, ..heartbeat() }, &authority_key(2));
    let messages = [
        ("follow", 0, Follow { from: Height(7) }.to_canonical()),
        ("blocks", 1, Blocks { head, blocks }.to_canonical()),
        ("no-blocks", 1, Blocks { head: Height(0), blocks: Vec::new() }.to_canonical()),
        ("refused", 2, RefusedEntries(vec![refused("already_voted", "the voter has voted"), refused("", "ü")]).to_canonical()),
        ("inquiry", 3, Inquiry { number: 5, question: Question::Holding(hashes) }.to_canonical()),
        ("inquiry-checkpoint", 3, Inquiry { number: 6, question: checkpoint }.to_canonical()),
        ("response", 4, Response { number: 5, answer: Answer::Holding(vec![true, false]) }.to_canonical()),
        ("response-checkpoint", 4, Response { number: 6, answer: Answer::Checkpoint(Some(Signature([7; 64]))) }.to_canonical()),
        ("heartbeat", 5, signed.to_canonical()),
        ("heartbeat-of-another-epoch", 5, foreign.to_canonical()),
        ("entries", 6, SharedEntries(entries).to_canonical()),
        ("clock-question", 7, ClockMessage::Question(11).to_canonical()),
        ("clock-answer", 7, ClockMessage::Answer(SignedClockAnswer::sign(clock_answer(), &authority_key(2))).to_canonical()),
    ];
    let records: Vec<u8> = (1..=2).flat_map(|commit| log::pages_of(commit, &log_payload(commit), LOG_OWNER)).collect();
    let mut seeds = vec![Seed::new("cluster_log", "records", records)];
    let mut all = BytesMut::new();
    for (at, (name, kind, bytes)) in messages.iter().enumerate() {
        seeds.push(Seed::new("cluster_messages", *name, [&[*kind], bytes.as_slice()].concat()));
        if bytes.len() < 300 {
            let kind = MessageKind::from_number(at as u8 % 8 + 1).expect("there are eight kinds of messages");
            let ack_id = if at % 2 == 0 { at as u64 } else { u64::MAX };
            Frame::Message { kind, ack_id, bytes: Bytes::from(bytes.clone()) }.write(&mut all);
        }
    }
    let short = [("short-proposal", short_proposal()), ("wanted", ShortMessage::Wanted(BlockHash([5; 32]), [0, 7].into()))];
    seeds.extend(
        short.map(|(name, message)| Seed::new("cluster_messages", name, [&[8], message.to_canonical().as_slice()].concat())),
    );
    [Frame::Ack(7), Frame::Ping(8), Frame::Pong(u64::MAX)].iter().for_each(|frame| frame.write(&mut all));
    let mut empty = BytesMut::new();
    let kind = MessageKind::from_number(1).expect("there are eight kinds of messages");
    Frame::Message { kind, ack_id: 0, bytes: Bytes::new() }.write(&mut empty);
    seeds.push(Seed::new("cluster_frames", "all", all.to_vec()));
    seeds.push(Seed::new("cluster_frames", "empty", empty.to_vec()));
    seeds.push(Seed::new("cluster_frames", "none", [0; 4]));
    seeds
}
