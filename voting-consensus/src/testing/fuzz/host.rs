//! An honest host for one engine, which checks every output.
//!
//! These invariants hold even if all three peers lie:
//! * Own votes are journalled before they are sent, and never contradict each other, even across restarts.
//! * No Notarize follows a Skip in the same view.
//! * After losing its journal, the engine abstains in every view in which it may have voted.
//! * The certificates and evidence that it outputs are valid.
//! * Commits have no gaps, and the last commit of each step has a proof.
//! * The number of certified views bounds its memory.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use voting_core::ChainId;
use voting_core::block::{Block, FinalizedBlock, Parent};
use voting_core::certificate::{Certificate, CertificateError, Statement, Vote};
use voting_core::crypto::{Signature, SigningKey};
use voting_core::epoch::{Authority, Epoch, LeaderPolicy, QuorumRule, Timers};
use voting_core::ids::{AuthorityIndex, BlockHash, Digest, Height, View};
use voting_core::seams::JournalRecord;

use crate::config::{EngineConfig, VerifyVote};
use crate::engine::Engine;
use crate::evidence::Evidence;
use crate::input::Input;
use crate::journal::{Record, first_record};
use crate::message::{Message, ViewReport};
use crate::output::Output;
use crate::routing::Routing;

/// The chain under test.
pub(super) const CHAIN: ChainId = ChainId([5; 32]);
/// The authority under test.
pub(super) const ME: AuthorityIndex = AuthorityIndex(1);
/// The number of authorities.
pub(super) const AUTHORITIES: u16 = 4;
/// The number of views that the engine may hold beyond those with a certificate or vote. It covers the previous, current and next
/// view.
const EXTRA_VIEWS_MAX: usize = 4;
/// The number of outputs that one step may have beyond two per known certificate.
const EXTRA_OUTPUTS_MAX: usize = 256;

/// The key and the epoch of an authority.
pub(super) fn authority(index: AuthorityIndex) -> (SigningKey, Arc<Epoch>) {
    let keys: Vec<_> = (0..AUTHORITIES).map(key).collect();
    let named = |(at, key): (usize, &SigningKey)| Authority { name: format!("a{at}"), key: key.public() };
    let authorities = keys.iter().enumerate().map(named).collect();
    let quorum = QuorumRule::Byzantine.threshold(usize::from(AUTHORITIES)).expect("a possible number of authorities");
    let leader = LeaderPolicy::RoundRobin { term: 1 };
    (key(index.0), Arc::new(Epoch { number: 0, authorities, quorum, leader, timers: Timers::default() }))
}

pub(super) fn key(index: u16) -> SigningKey {
    SigningKey::from_seed([(index as u8).wrapping_add(1); 32])
}

/// Accepts hashes as the peers' signatures, because a script needs thousands. The engine's own signatures are real.
#[derive(Debug)]
struct HashVerifier;

impl VerifyVote for HashVerifier {
    fn verify(&self, vote: &Vote, chain: ChainId, epoch: &Epoch) -> Result<(), CertificateError> {
        match vote.authority {
            ME => vote.verify(chain, epoch),
            AuthorityIndex(0..AUTHORITIES) if vote.signature == hash_signature(vote.statement, vote.authority) => Ok(()),
            AuthorityIndex(0..AUTHORITIES) => Err(CertificateError::BadSignature { authority: vote.authority }),
            _ => Err(CertificateError::UnknownAuthority { authority: vote.authority }),
        }
    }
}

fn hash_signature(statement: Statement, authority: AuthorityIndex) -> Signature {
    let mut bytes = [authority.0 as u8; 64];
    let encoded = borsh::to_vec(&statement).unwrap_or_default();
    bytes[..32].copy_from_slice(&Digest::of_parts("cheap", &[&encoded]).0);
    Signature(bytes)
}

/// Returns a peer's vote. With the engine's own index, the result is a forgery.
pub(super) fn vote(authority: u16, statement: Statement) -> Vote {
    let authority = AuthorityIndex(authority);
    Vote { statement, authority, signature: hash_signature(statement, authority) }
}

/// A certificate of the three other authorities.
pub(super) fn certificate(statement: Statement) -> Certificate {
    let signatures = [0, 2, 3].map(|who| (AuthorityIndex(who), vote(who, statement).signature));
    Certificate { statement, signatures: signatures.into() }
}

/// An engine, its disk, and the history needed to check it.
pub(super) struct Host {
    pub(super) epoch: Arc<Epoch>,
    pub(super) engine: Engine,
    routing: Routing,
    nonce: [u8; 32],
    pub(super) now: Duration,
    journal: Vec<JournalRecord>,
    pub(super) blocks: Vec<FinalizedBlock>,
    /// Every own vote that was journalled.
    own_votes: BTreeMap<View, Vec<Statement>>,
    /// The valid view reports since the journal was lost.
    answers: BTreeMap<AuthorityIndex, View>,
    silent_through: Option<View>,
    lost: bool,
    /// The views that the engine has a reason to hold.
    known_views: BTreeSet<View>,
    certificates: usize,
    /// The engine's pending requests.
    pub(super) builds: Vec<(View, Parent)>,
    pub(super) validations: Vec<Arc<Block>>,
    /// The messages that the engine sent.
    pub(super) sent: Vec<Message>,
    /// The next step crashes after writing this many records.
    pub(super) crash_after: Option<usize>,
    has_stopped: bool,
}

impl Host {
    pub(super) fn new(leader: LeaderPolicy) -> Self {
        let (_, epoch) = authority(ME);
        let epoch = Arc::new(Epoch { leader, ..epoch.as_ref().clone() });
        let journal = vec![first_record()];
        let engine = Engine::recover(config(&epoch, [0; 32]), None, &journal).expect("a new journal");
        let mut host = Self {
            epoch,
            engine,
            routing: Routing::AllToAll,
            nonce: [0; 32],
            now: Duration::ZERO,
            journal,
            blocks: Vec::new(),
            own_votes: BTreeMap::new(),
            answers: BTreeMap::new(),
            silent_through: None,
            lost: false,
            known_views: BTreeSet::new(),
            certificates: 0,
            builds: Vec::new(),
            validations: Vec::new(),
            sent: Vec::new(),
            crash_after: None,
            has_stopped: false,
        };
        host.handle(Input::Start);
        host
    }

    /// Whether the epoch has ended, or a conflict has stopped the host.
    pub(super) const fn is_over(&self) -> bool {
        self.engine.has_ended() || self.has_stopped
    }

    pub(super) const fn nonce(&self) -> [u8; 32] {
        self.nonce
    }

    /// Restarts the engine from its disk, with the other routing.
    pub(super) fn restart(&mut self) {
        let head = self.blocks.last().map(|last| {
            let certificate = last.certificate.clone().expect("the last block committed can be proved");
            (last.block.header.clone(), certificate)
        });
        self.nonce = Digest::of_parts("nonce", &[&self.nonce]).0;
        self.routing = if self.routing == Routing::AllToAll { Routing::Collector } else { Routing::AllToAll };
        let engine = Engine::recover(config(&self.epoch, self.nonce), head, &self.journal).expect("its own journal");
        self.engine = engine.with_routing(self.routing);
        self.answers.clear();
        self.builds.clear();
        self.validations.clear();
        self.crash_after = None;
        assert!(self.engine.is_learning() == self.lost, "whether the journal is complete is known across restarts");
        self.handle(Input::Start);
    }

    /// Restarts with an empty journal. The ledger remains, since peers would supply it.
    pub(super) fn lose_journal(&mut self) {
        self.journal.clear();
        self.own_votes.clear();
        self.silent_through = None;
        self.lost = true;
        self.restart();
    }

    /// The journal as it is on the disk.
    pub(super) fn journal(&self) -> &[JournalRecord] {
        &self.journal
    }

    /// Passes one input to the engine, then checks and carries out its outputs.
    pub(super) fn handle(&mut self, input: Input) {
        if let Input::Message { from, message } = &input {
            self.receive(*from, message);
        }
        let outputs = self.engine.handle(self.now, input);
        let bound = EXTRA_OUTPUTS_MAX + 2 * self.certificates;
        assert!(outputs.len() <= bound, "{} outputs at once, {} certificates are known", outputs.len(), self.certificates);
        let crash_after = self.crash_after.take();
        let mut written = 0;
        let mut has_sent = false;
        for output in outputs {
            match output {
                Output::Persist(record) => {
                    assert!(!has_sent, "everything durable comes before anything sent");
                    if crash_after == Some(written) {
                        return self.restart();
                    }
                    written += 1;
                    self.write(record);
                }
                Output::Prune { below } => self.journal.retain(|record| record.view >= below),
                Output::Send { to, message } => {
                    assert_ne!(to, ME, "nobody talks to itself");
                    has_sent = true;
                    self.send(message);
                }
                Output::Broadcast(message) => {
                    has_sent = true;
                    self.send(message);
                }
                Output::Build { view, parent, .. } => {
                    let repeats = usize::from(self.routing == Routing::Collector); // after a needless block
                    let not_earlier = self.builds.iter().filter(|(before, _)| *before >= view).count();
                    let is_in_order = self.builds.last().is_none_or(|(before, _)| *before <= view);
                    assert!(is_in_order && not_earlier <= repeats, "a view is built for once");
                    self.builds.push((view, parent));
                }
                Output::Validate { block } => self.validations.push(block),
                Output::Commit(finalized) => self.commit(finalized),
                Output::Evidence(evidence) => {
                    assert_ne!(evidence.authority(), ME, "an honest authority gives no evidence against itself");
                    let (first, second) = evidence.votes();
                    assert_eq!(Evidence::new(*first, *second), Some(evidence));
                    assert!([first, second].iter().all(|vote| HashVerifier.verify(vote, CHAIN, &self.epoch).is_ok()));
                }
                Output::Conflict(certificate) => {
                    self.check(&certificate);
                    self.has_stopped = true;
                }
                Output::SetTimer { .. } | Output::CancelTimer { .. } | Output::ReadBlocks { .. } => {}
            }
        }
        if crash_after.is_some() {
            return self.restart(); // everything was written, and nothing is known to have been sent
        }
        let last = self.blocks.last();
        assert!(last.is_none_or(|last| last.certificate.is_some()), "the last block of a step can be proved");
        assert_eq!(self.engine.head().height, last.map_or(Height(0), |last| last.block.header.height));
        self.check_memory();
    }

    /// Tracks which views a message lets the engine hold, and which view reports it must accept.
    fn receive(&mut self, from: AuthorityIndex, message: &Message) {
        match message {
            Message::Vote(vote) if matches!(vote.statement, Statement::Finalize { .. }) => {
                self.known_views.insert(vote.statement.view());
            }
            Message::InView { stated, entered } if from != ME && from.0 < AUTHORITIES && self.engine.is_learning() => {
                let report = stated.verify(CHAIN, &self.epoch).filter(|report| report.nonce == self.nonce);
                let enters = |report: &ViewReport| {
                    let is_true = |certificate: &&Certificate| self.verdict(certificate).is_ok();
                    let last = entered.as_ref().filter(is_true).map_or(self.engine.head().view, |known| known.statement.view());
                    report.view <= self.engine.head().view.next() || report.view == last.next()
                };
                if let Some(report) = report.filter(|report| report.authority != ME && enters(report)) {
                    self.answers.entry(report.authority).or_insert(report.view);
                }
                if self.answers.len() >= usize::from(self.epoch.quorum) {
                    self.silent_through = self.answers.values().max().copied();
                }
            }
            _ => {}
        }
    }

    fn write(&mut self, record: JournalRecord) {
        let (epoch, content) = Record::from_journal(&record).expect("a record that can be read again");
        assert_eq!(epoch, self.epoch.number);
        match content {
            Record::Vote(vote) => {
                assert_eq!(vote.verify(CHAIN, &self.epoch), Ok(()));
                self.check_own_vote(vote);
            }
            Record::Certificate(certificate) => {
                self.check(&certificate);
                self.known_views.insert(certificate.statement.view());
                self.certificates += 1;
            }
            Record::Block(block) => {
                self.known_views.insert(block.header.view);
            }
            Record::Complete { .. } => {
                assert!(self.answers.len() >= usize::from(self.epoch.quorum), "it has heard of a quorum");
                self.lost = false;
            }
            Record::Silent { .. } => {}
        }
        self.journal.push(record);
    }

    fn check_own_vote(&mut self, vote: Vote) {
        let (statement, view) = (vote.statement, vote.statement.view());
        assert!(!self.lost, "who has lost its journal keeps silent: {statement:?}");
        assert!(self.silent_through.is_none_or(|through| view > through), "it may have voted in view {view} before");
        let own_votes = self.own_votes.entry(view).or_default();
        for before in own_votes.iter() {
            let other = Vote { statement: *before, ..vote };
            assert!(*before != statement, "{statement:?} is said twice");
            assert_eq!(Evidence::new(other, vote), None, "it contradicts itself");
            let gave_up = matches!(before, Statement::Skip { .. }) && matches!(statement, Statement::Notarize { .. });
            assert!(!gave_up, "it votes for a block of a view that it has skipped");
        }
        own_votes.push(statement);
        self.known_views.insert(view);
    }

    fn send(&mut self, message: Message) {
        match &message {
            Message::Vote(vote) => self.check_sent(vote),
            Message::Proposal(proposal) => {
                self.check_sent(&proposal.vote);
                assert_eq!(proposal.vote.statement.block(), Some(proposal.block.hash()));
                proposal.parent.iter().chain(&proposal.skips).for_each(|certificate| self.check(certificate));
            }
            Message::Certificate(certificate) => self.check(certificate),
            Message::InView { entered, .. } => {
                assert!(!self.lost, "who is learning does not answer");
                entered.iter().for_each(|certificate| self.check(certificate));
            }
            _ => {}
        }
        if self.sent.len() < 64 {
            self.sent.push(message);
        }
    }

    fn check_sent(&self, vote: &Vote) {
        if vote.authority == ME {
            let is_written =
                self.own_votes.get(&vote.statement.view()).is_some_and(|own_votes| own_votes.contains(&vote.statement));
            assert!(is_written, "{:?} is sent, and was never written", vote.statement);
        }
        assert_eq!(HashVerifier.verify(vote, CHAIN, &self.epoch), Ok(()), "it passes on what is true");
    }

    fn check(&self, certificate: &Certificate) {
        assert_eq!(self.verdict(certificate), Ok(()), "certificates that it holds are true");
    }

    fn verdict(&self, certificate: &Certificate) -> Result<(), CertificateError> {
        certificate.verify_with(&self.epoch, |vote| HashVerifier.verify(&vote, CHAIN, &self.epoch))
    }

    fn commit(&mut self, finalized: FinalizedBlock) {
        let header = &finalized.block.header;
        let (height, hash) =
            self.blocks.last().map_or((Height(0), BlockHash::GENESIS), |last| (last.block.header.height, last.block.hash()));
        assert_eq!((header.height.0, header.parent.hash), (height.0 + 1, hash), "blocks stand one on top of the other");
        if finalized.certificate.is_some() {
            self.check(finalized.proof().expect("its certificate is its own"));
        }
        self.blocks.push(finalized);
    }

    fn check_memory(&self) {
        let (views, blocks) = self.engine.held();
        let known_views = self.known_views.range(self.engine.head().view.next()..).count();
        assert!(views <= known_views + EXTRA_VIEWS_MAX, "{views} views are held, of {known_views} something is known");
        assert!(
            blocks <= 2 * (known_views + EXTRA_VIEWS_MAX),
            "{blocks} blocks are held, of {known_views} views something is known"
        );
    }
}

fn config(epoch: &Arc<Epoch>, nonce: [u8; 32]) -> EngineConfig {
    let config = EngineConfig::new(CHAIN, Arc::clone(epoch), ME, key(ME.0));
    EngineConfig { nonce, verifier: Arc::new(HashVerifier), ..config }
}
