//! Collectors: what they save, and what a faulty one costs. Every message takes 10 ms.
//!
//! The routing rules have no mutations: a defect in them costs time or bytes, but violates no invariant. So these tests count both.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use voting_consensus::Routing::{self, AllToAll, Collector};
use voting_consensus::{Engine, Input, Message, Output, TimerId, VerifyVote, first_record};
use voting_core::block::FinalizedBlock;
use voting_core::certificate::{CertificateError, Statement, Vote};
use voting_core::epoch::{Epoch, LeaderPolicy, Timers};
use voting_core::ids::{AuthorityIndex, BlockHash, Height};
use voting_core::{Canonical, ChainId};

use crate::peer::{self, Peer};

const DELAY_MS: u64 = 10;
const IN_TURN: LeaderPolicy = LeaderPolicy::RoundRobin { term: 1 };

/// Returns the time for a leader timeout and a few messages. It ends before a view timeout or a standstill tick.
fn one_timeout_ms() -> u64 {
    u64::from(Timers::default().leader_timeout_ms) + 12 * DELAY_MS
}

/// Nobody forges here, and all-to-all routing would verify a million signatures.
#[derive(Debug)]
struct Trusting;

impl VerifyVote for Trusting {
    fn verify(&self, _: &Vote, _: ChainId, _: &Epoch) -> Result<(), CertificateError> {
        Ok(())
    }
}

/// Engines on links that lose only the messages that a test names.
struct Network {
    engines: Vec<Engine>,
    ledgers: Vec<Vec<FinalizedBlock>>,
    heights: BTreeMap<BlockHash, Height>,
    /// Inputs by time and order of creation.
    queue: BTreeMap<(u64, usize), (usize, Input)>,
    timers: BTreeMap<(usize, TimerId), (u64, usize)>,
    scheduled: usize,
    now_ms: u64,
    /// The time that a leader takes for a block.
    build_ms: u64,
    /// Leaders of later views build nothing.
    last_view: u64,
    /// Takes the sender, the recipient and the message.
    is_lost: fn(usize, usize, &Message) -> bool,
    messages: u64,
    bytes: u64,
    /// The Skip votes that arrive.
    skips: u64,
}

impl Network {
    fn new(n: usize, leader: LeaderPolicy, routing: impl Fn(usize) -> Option<Routing>) -> Self {
        let (keys, epoch) = peer::authorities(n, leader);
        let engine = |node: usize| {
            let mut config = peer::config(&epoch, &keys, node as u16);
            config.verifier = Arc::new(Trusting);
            let engine = Engine::recover(config, None, &[first_record()]).unwrap();
            routing(node).into_iter().fold(engine, Engine::with_routing)
        };
        let mut network = Self {
            engines: (0..n).map(engine).collect(),
            ledgers: vec![Vec::new(); n],
            heights: BTreeMap::from([(BlockHash::GENESIS, Height(0))]),
            queue: BTreeMap::new(),
            timers: BTreeMap::new(),
            scheduled: 0,
            now_ms: 0,
            build_ms: 1,
            last_view: u64::MAX,
            is_lost: |_, _, _| false,
            messages: 0,
            bytes: 0,
            skips: 0,
        };
        for node in 0..n {
            network.schedule(0, node, Input::Start);
        }
        network
    }

    /// Returns ten authorities with the default routing. Authority 0 leads first, and a quorum is seven.
    fn faulty(leader: LeaderPolicy, last_view: u64, is_lost: fn(usize, usize, &Message) -> bool) -> Self {
        Self { last_view, is_lost, ..Self::new(10, leader, |_| None) }
    }

    fn schedule(&mut self, after_ms: u64, node: usize, input: Input) -> (u64, usize) {
        self.scheduled += 1;
        let key = (self.now_ms + after_ms, self.scheduled);
        self.queue.insert(key, (node, input));
        key
    }

    fn run_until(&mut self, end_ms: u64) {
        while let Some(next) = self.queue.first_entry().filter(|next| next.key().0 <= end_ms) {
            let ((at_ms, _), (node, input)) = next.remove_entry();
            self.now_ms = at_ms;
            for output in self.engines[node].handle(Duration::from_millis(at_ms), input) {
                self.perform(node, output);
            }
        }
    }

    fn perform(&mut self, node: usize, output: Output) {
        match output {
            Output::Send { to, message } => self.send(node, usize::from(to.0), &message),
            Output::Broadcast(message) => {
                (0..self.engines.len()).filter(|to| *to != node).for_each(|to| self.send(node, to, &message));
            }
            Output::Build { view, parent, .. } if view.0 <= self.last_view => {
                let block = Arc::new(peer::block(view, parent, self.heights[&parent.hash].next(), 1));
                self.heights.insert(block.hash(), block.header.height);
                self.schedule(self.build_ms, node, Input::Built { view, block });
            }
            Output::Validate { block } => {
                self.schedule(0, node, Input::Validated { block: block.hash(), valid: true, timely: true });
            }
            Output::SetTimer { timer, after } => {
                self.perform(node, Output::CancelTimer { timer });
                let key = self.schedule(after.as_millis() as u64, node, Input::Timer(timer));
                self.timers.insert((node, timer), key);
            }
            Output::CancelTimer { timer } => drop(self.timers.remove(&(node, timer)).map(|key| self.queue.remove(&key))),
            Output::Commit(finalized) => self.ledgers[node].push(finalized),
            Output::ReadBlocks { to, from } => {
                self.send(node, usize::from(to.0), &Message::Blocks(self.ledgers[node][from.0 as usize - 1..].to_vec()));
            }
            _ => {}
        }
    }

    fn send(&mut self, from: usize, to: usize, message: &Message) {
        self.messages += 1;
        self.bytes += message.to_canonical().len() as u64;
        if !(self.is_lost)(from, to, message) {
            self.skips += u64::from(is_skip(message));
            self.schedule(DELAY_MS, to, Input::Message { from: AuthorityIndex(from as u16), message: message.clone() });
        }
    }

    /// Returns the lowest height of all authorities but the first, which the tests make faulty.
    fn height(&self) -> u64 {
        self.ledgers[1..].iter().map(Vec::len).min().unwrap() as u64
    }
}

/// Returns the messages and bytes for each of ten blocks, once the network is under way.
fn cost(n: usize, leader: LeaderPolicy, routing: Option<Routing>) -> (u64, u64) {
    let mut network = Network::new(n, leader, |_| routing);
    let mut sent_until = |height: u64| {
        let is_reached = (0..1_000).any(|ms| {
            network.run_until(ms);
            network.height() >= height
        });
        assert!(is_reached, "nobody waits for a timeout");
        (network.messages, network.bytes)
    };
    let (before, after) = (sent_until(2), sent_until(12));
    ((after.0 - before.0) / 10, (after.1 - before.1) / 10)
}

fn is_proposal(message: &Message) -> bool {
    matches!(message, Message::Proposal(_))
}

fn is_skip(message: &Message) -> bool {
    matches!(message, Message::Vote(Vote { statement: Statement::Skip { .. }, .. }))
}

fn is_about_finality(message: &Message) -> bool {
    match message {
        Message::Certificate(certificate) => matches!(certificate.statement, Statement::Finalize { .. }),
        message => matches!(message, Message::Hello { .. } | Message::Blocks(_)),
    }
}

#[test]
fn networks_of_more_than_seven_use_collectors() {
    assert_eq!(cost(7, IN_TURN, None), cost(7, IN_TURN, Some(AllToAll)));
    assert_eq!(cost(8, IN_TURN, None), cost(8, IN_TURN, Some(Collector)));
    assert_ne!(cost(8, IN_TURN, None), cost(8, IN_TURN, Some(AllToAll)));
}

#[test]
fn messages_grow_linearly_and_31_authorities_send_a_tenth_of_the_bytes() {
    for (n, saving) in [(16, 6), (31, 10)] {
        let (_, all_bytes) = cost(n, IN_TURN, Some(AllToAll));
        for (leader, per_peer) in [(IN_TURN, 7), (LeaderPolicy::Fixed, 6), (LeaderPolicy::Elected, 6)] {
            let (messages, bytes) = cost(n, leader, None);
            println!("{n} authorities, {leader}: {messages} messages and {bytes} bytes, instead of {all_bytes}");
            assert!(messages <= per_peer * (n as u64 - 1), "{n}, {leader}: {messages} messages");
            assert!(bytes * saving <= all_bytes, "{n}, {leader}: {bytes} of {all_bytes} bytes");
        }
    }
}

#[test]
fn any_mix_of_routings_needs_no_timeout() {
    for leader in [IN_TURN, LeaderPolicy::Fixed] {
        for collectors in 0..=10 {
            for (low, high) in [(Collector, AllToAll), (AllToAll, Collector)] {
                let mut network = Network::new(10, leader, |node| Some(if node < collectors { low } else { high }));
                network.run_until(500);
                assert!(network.height() >= 10 && network.skips == 0, "{leader}: {collectors} of {low:?}");
            }
        }
    }
}

#[test]
fn a_leader_drops_an_empty_block_whose_parent_has_become_final() {
    let mut peer = Peer::new();
    peer.engine = peer.engine.with_routing(Collector);
    let first = peer.notarize_first();
    let asks = |outputs: &[Output]| outputs.iter().any(|output| matches!(output, Output::Build { .. }));
    assert!(asks(&peer.hear(0, Message::Certificate(peer.certificate(peer::notarize(&first), &peer::QUORUM)))));
    peer.hear(0, Message::Certificate(peer.certificate(peer::finalize(&first), &peer::QUORUM)));

    let empty = Arc::new(peer::child(&first, 2));
    let built = Input::Built { view: empty.header.view, block: Arc::clone(&empty) };
    let outputs = peer.give(built.clone());
    assert!(asks(&outputs) && peer::own_votes(&outputs, 1).is_empty(), "{outputs:?}");
    assert_eq!(peer::own_statements(&peer.give(built), 1), [peer::notarize(&empty)], "a host may insist");
}

#[test]
fn a_collector_that_dies_before_its_first_certificate_costs_one_timeout() {
    let mut network = Network::faulty(LeaderPolicy::Fixed, 1, |from, _, message| from == 0 && !is_proposal(message));
    network.run_until(one_timeout_ms());
    assert_eq!((network.height(), network.skips), (1, 0));
}

#[test]
fn a_collector_that_dies_between_its_certificates_costs_one_timeout() {
    let mut network = Network::faulty(LeaderPolicy::Fixed, 1, |from, _, message| from == 0 && is_about_finality(message));
    network.run_until(one_timeout_ms() / 2);
    assert_eq!((network.height(), network.engines[1].depth()), (0, 1));
    network.run_until(one_timeout_ms());
    assert_eq!(network.height(), 1, "no later block has helped");
}

#[test]
fn a_slow_timer_does_not_delay_finality_or_the_next_leader() {
    // Six authorities time out first. With the collector's vote, they complete one certificate; the next needs a slower authority.
    let start_late = |network: &mut Network| {
        network.run_until(100);
        for node in 7..10 {
            network.perform(node, Output::SetTimer { timer: TimerId::Leader, after: Duration::from_millis(one_timeout_ms() - 50) });
        }
    };
    let mut network = Network::faulty(LeaderPolicy::Fixed, 1, |from, _, message| from == 0 && !is_proposal(message));
    start_late(&mut network);
    network.run_until(one_timeout_ms());
    assert_eq!(network.height(), 1, "who assembles the Notarize certificate sends its Finalize vote to all");

    let mut network =
        Network::faulty(LeaderPolicy::Fixed, 1, |from, _, message| from == 0 && (is_about_finality(message) || is_skip(message)));
    start_late(&mut network);
    network.run_until(one_timeout_ms());
    assert_eq!((network.height(), network.engines[1].view().0), (1, 2));
    network.run_until(one_timeout_ms() + 100);
    assert_eq!(network.engines[1].view().0, 3, "finality has not restarted the slow timers");
}

#[test]
fn an_authority_whose_own_vote_completes_a_certificate_shares_that_vote() {
    let mut peer = Peer::new();
    peer.engine = peer.engine.with_routing(Collector);
    let statement = peer::notarize(&peer.notarize_first());
    let outputs = peer.hear(2, Message::Vote(peer.vote(2, statement)));
    assert!(outputs.contains(&Output::Broadcast(Message::Vote(peer.vote(1, statement)))), "{outputs:?}");
}

#[test]
fn collectors_take_over_again_after_a_timeout() {
    let mut network = Network::faulty(LeaderPolicy::Fixed, u64::MAX, |from, _, message| from == 0 && !is_proposal(message));
    network.run_until(500);
    network.is_lost = |_, _, _| false;
    network.run_until(1_500);
    let (height, messages) = (network.height(), network.messages);
    network.run_until(2_500);
    let per_block = (network.messages - messages) / (network.height() - height);
    assert!(per_block <= 7 * 9, "{per_block} messages");
}

#[test]
fn a_last_certificate_that_reaches_only_some_costs_the_others_one_timeout() {
    let mut network =
        Network::faulty(LeaderPolicy::Fixed, 1, |from, to, message| from == 0 && to > 5 && is_about_finality(message));
    network.run_until(one_timeout_ms() / 2);
    assert_eq!((network.ledgers[5].len(), network.ledgers[6].len()), (1, 0));
    network.run_until(one_timeout_ms());
    assert_eq!(network.height(), 1);
}

#[test]
fn a_collector_cannot_leave_out_the_next_leader() {
    let mut network = Network::faulty(IN_TURN, 2, |from, to, message| from == 0 && to != 5 && !is_proposal(message));
    network.run_until(12 * DELAY_MS);
    assert_eq!((network.height(), network.skips), (2, 0), "one authority with the certificate is enough");
}

#[test]
fn authorities_in_two_views_meet_after_one_timeout() {
    // Only six get the block, so they cannot assemble its certificate without the vote that authority 1 gives to the collector.
    let mut network = Network::faulty(LeaderPolicy::Fixed, 1, |from, to, message| match from {
        0 => to > if is_proposal(message) { 6 } else { 3 },
        1 => to != 0,
        _ => false,
    });
    let views = |network: &Network| [3, 4, 9].map(|node| network.engines[node].view().0);
    network.run_until(one_timeout_ms() / 2);
    assert_eq!(views(&network), [2, 1, 1]);
    network.run_until(one_timeout_ms());
    assert_eq!(views(&network), [2, 2, 2]);
}

#[test]
fn a_leader_that_withholds_finality_delays_it_by_a_few_blocks() {
    let from_all = |from, _, message: &Message| from == 0 && is_about_finality(message);
    let from_half = |from, to, message: &Message| from == 0 && to > 5 && is_about_finality(message);
    for is_lost in [from_all, from_half] {
        let mut network = Network::faulty(LeaderPolicy::Fixed, u64::MAX, is_lost);
        network.run_until(900);
        let view = network.engines[9].view().0;
        assert!(view > 30 && network.height() + 6 >= view, "height {} in view {view}", network.height());
    }
}

#[test]
fn a_leader_that_only_voted_to_collectors_is_not_taken_for_silent() {
    // A round of leaders lasts a little longer than the silence that makes peers skip one.
    for others in [Collector, AllToAll] {
        let mut network = Network::new(16, IN_TURN, |node| Some(if node < 3 { Collector } else { others }));
        network.build_ms = 450;
        (0..16).for_each(|node| _ = network.schedule(0, node, Input::WorkAvailable(true)));
        network.run_until(20_000);
        assert!(network.height() > 32 && network.skips == 0, "{others:?}: {} Skip votes", network.skips);
    }
}

#[test]
fn a_silent_leader_is_still_skipped_without_a_timeout() {
    let mut network = Network::faulty(IN_TURN, u64::MAX, |from, to, _| from == 0 || to == 0);
    (0..10).for_each(|node| _ = network.schedule(0, node, Input::WorkAvailable(true)));
    network.run_until(8_000);
    let before = network.height();
    network.run_until(9_000);
    assert!(network.height() > before + 18, "two rounds of leaders in a second: {before} to {}", network.height());
}

#[test]
fn an_authority_with_collectors_reports_a_leader_that_proposes_twice() {
    let mut peer = Peer::new();
    peer.engine = peer.engine.with_routing(Collector);
    peer.notarize_first();
    let outputs = peer.hear(0, peer.proposal(0, peer::first(2), &[]));
    assert!(outputs.iter().any(|output| matches!(output, Output::Evidence(evidence) if evidence.authority().0 == 0)));
    assert!(outputs.contains(&Output::Broadcast(Message::Vote(peer.vote(1, peer::skip(1))))), "Skip votes go to all");
}
