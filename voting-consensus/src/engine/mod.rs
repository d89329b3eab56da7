//! The consensus state machine.
//!
//! ```text
//!  Input ──▶ on_…: verify and store ──▶ settle: try_… until nothing changes ──▶ Outputs
//!                     │                          │
//!                     └───────▶ rules.rs ◀───────┘
//! ```
//!
//! Messages arrive in any order, so storing is separate from acting: after every input, [`Engine::settle`] tries each action
//! again. No action depends on which message came last.
//!
//! [`rules`] decides what is allowed. The other modules gather the facts for a rule, and carry out its decision.

mod catch_up;
mod certificates;
mod chain;
mod collecting;
mod learning;
mod proposals;
mod recovery;
pub(crate) mod rules;
#[cfg(feature = "testing")]
pub(crate) mod snapshot;
mod timing;
mod voting;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use voting_core::block::{Block, BlockHeader};
use voting_core::certificate::Certificate;
use voting_core::ids::{AuthorityIndex, BlockHash, Height, View};
use voting_core::seams::LedgerHead;

use crate::config::EngineConfig;
use crate::input::{Input, TimerId};
use crate::journal::Record;
use crate::message::Message;
use crate::output::Output;
use crate::routing::Routing;
use crate::rule_set;
use crate::view::{BlockState, Validity, Views};

pub use recovery::RecoverError;

/// One authority's consensus state machine.
#[derive(Debug, Clone)]
pub struct Engine {
    config: EngineConfig,
    rules: &'static dyn rules::Rules,
    routing: Routing,
    now: Duration,
    /// The current view: one above the highest view with a certificate.
    view: View,
    head: LedgerHead,
    /// Header of the head; `None` for genesis.
    head_header: Option<BlockHeader>,
    /// Finalize certificate of the head; `None` for genesis.
    head_certificate: Option<Certificate>,
    /// Views above the head's.
    views: Views,
    /// Blocks above the head.
    blocks: BTreeMap<BlockHash, BlockState>,
    /// Highest Finalize certificate above the head whose block cannot be committed yet.
    target: Option<Certificate>,
    /// Whether the host has entries for a block.
    work: bool,
    /// Whether the epoch's last block is final. The engine then ignores all inputs.
    ended: bool,
    learning: learning::Learning,
    abstainers: learning::Abstainers,
    timing: timing::Timing,
    catch_up: catch_up::CatchUp,
    collecting: collecting::Collecting,
    /// Increases with every state change, so that [`Engine::settle`] knows when to stop.
    changes: u64,
    out: Vec<Output>,
}

impl Engine {
    /// Returns an engine at `head`, before any journal record is replayed.
    fn at_head(config: EngineConfig, head: Option<(BlockHeader, Certificate)>) -> Self {
        let (config, rules) = rule_set::select(config);
        let genesis = LedgerHead { height: Height(0), view: View(0), hash: BlockHash::GENESIS };
        let (head_header, head_certificate) = head.unzip();
        let head = head_header.as_ref().map_or(genesis, LedgerHead::of);
        // The previous epoch's certificate is not valid in this one.
        let head_certificate = head_certificate.filter(|_| head.height >= config.first);
        Self {
            routing: Routing::for_size(config.epoch.len()),
            now: Duration::ZERO,
            view: head.view.next(),
            head,
            head_header,
            head_certificate,
            views: BTreeMap::new(),
            blocks: BTreeMap::new(),
            target: None,
            work: false,
            ended: false,
            learning: learning::Learning::default(),
            abstainers: learning::Abstainers::default(),
            timing: timing::Timing::new(config.epoch.len()),
            catch_up: catch_up::CatchUp::default(),
            collecting: collecting::Collecting::default(),
            changes: 0,
            out: Vec::new(),
            config,
            rules,
        }
    }

    /// Handles one input, and returns the host's actions in the order in which it must perform them: see [`Output`].
    ///
    /// `now` is monotonic time. A value below the previous one counts as the previous one.
    pub fn handle(&mut self, now: Duration, input: Input) -> Vec<Output> {
        self.now = self.now.max(now);
        if self.ended {
            return Vec::new();
        }
        match input {
            Input::Start => self.on_start(),
            Input::Message { from, message } => self.on_message(from, message),
            Input::Built { view, block } => self.on_built(view, block),
            Input::BuildFailed { view } => {
                if view == self.view {
                    self.try_skip();
                }
            }
            Input::Validated { block, valid, timely } => self.on_validated(block, valid, timely),
            Input::Timer(timer) => self.on_timer(timer),
            Input::WorkAvailable(work) => self.work = work,
        }
        if !self.ended {
            self.settle();
        }
        let mut out = std::mem::take(&mut self.out);
        out.sort_by_key(Output::rank);
        out
    }

    /// Takes every action that the rules allow, until the state stops changing.
    fn settle(&mut self) {
        loop {
            let before = self.changes;
            self.try_commit();
            if self.ended {
                return;
            }
            self.try_enter_view();
            self.request_validations();
            self.try_notarize();
            self.try_finalize();
            self.try_build();
            self.try_skip_early();
            if self.changes == before {
                break;
            }
        }
        self.brief_leader();
        self.request_missing();
        self.update_view_timers(self.needs_block());
    }

    fn on_message(&mut self, from: AuthorityIndex, message: Message) {
        // A node outside this epoch may belong to another one. It may only exchange final blocks.
        let is_catch_up = matches!(message, Message::Hello { .. } | Message::RequestBlocks { .. } | Message::Blocks(_));
        if from == self.config.me || (!self.is_authority(from) && !is_catch_up) {
            return;
        }
        self.mark_seen(from);
        match message {
            Message::Proposal(proposal) => self.on_proposal(from, *proposal),
            Message::Vote(vote) => self.on_vote(from, vote),
            Message::Certificate(certificate) => self.on_certificate(from, certificate),
            Message::Hello { height } => self.on_hello(from, height),
            Message::RequestBlocks { from: height } => self.on_request_blocks(from, height),
            Message::Blocks(blocks) => self.on_blocks(from, blocks),
            Message::RequestBlock { hash } => self.on_request_block(from, hash),
            Message::Block(block) => self.on_block(*block),
            Message::AskView { nonce } => self.on_ask_view(from, nonce),
            Message::InView { stated, entered } => self.on_in_view(&stated, entered.as_ref()),
        }
    }

    pub(super) fn is_authority(&self, index: AuthorityIndex) -> bool {
        usize::from(index.0) < self.config.epoch.len()
    }

    /// Enters a later view if a certificate allows it.
    fn try_enter_view(&mut self) {
        let view = self.rules.view_to_enter(self.head, &self.views);
        if view > self.view {
            self.view = view;
            self.changes += 1;
            self.reset_view_timers();
            if !self.is_learning() {
                self.ask_for_views();
            }
        }
    }

    fn insert_block(&mut self, hash: BlockHash, block: Block) {
        self.blocks.entry(hash).or_insert_with(|| BlockState {
            block: Arc::new(block),
            validity: Validity::AwaitingParent,
            durable: false,
        });
        self.changes += 1;
    }

    fn persist(&mut self, record: &Record) {
        self.out.push(Output::Persist(record.to_journal(self.config.epoch.number)));
    }

    fn set_timer(&mut self, timer: TimerId, after: Duration) {
        self.out.push(Output::SetTimer { timer, after });
    }

    /// Returns the current view.
    #[must_use]
    pub const fn view(&self) -> View {
        self.view
    }

    /// Returns the leader of the current view, as far as this authority knows.
    #[must_use]
    pub fn current_leader(&self) -> AuthorityIndex {
        let from_head = || self.leader_on(&self.head.hash, self.view, self.head.height.next());
        self.expected_leader().or_else(from_head).unwrap_or(AuthorityIndex(0))
    }

    /// Whether the epoch's last block is final. The host must then create an engine for the next epoch.
    #[must_use]
    pub const fn has_ended(&self) -> bool {
        self.ended
    }

    /// Whether the engine holds a block that would end the epoch. Messages that arrive now may belong to the next epoch.
    #[must_use]
    pub fn is_ending(&self) -> bool {
        self.blocks.values().any(|known| known.block.header.successor.is_some())
    }

    /// Returns the last final block. Its height is 0 before the first block.
    #[must_use]
    pub const fn head(&self) -> LedgerHead {
        self.head
    }

    /// Returns the number of notarized blocks above the head.
    #[must_use]
    pub fn depth(&self) -> usize {
        self.views.values().filter(|state| state.notarization.is_some()).count()
    }

    /// Returns the numbers of views and of blocks in memory.
    #[must_use]
    pub fn held(&self) -> (usize, usize) {
        (self.views.len(), self.blocks.len())
    }
}
