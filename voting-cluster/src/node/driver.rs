//! Third stage: drives the consensus engine.
//!
//! Queued inputs are handled as one step. Their journal records and final blocks go to disk in one write, before anything is sent
//! or published. This preserves the engine's output order (persist, send, commit) with one flush per step.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt as _;
use tokio::sync::{mpsc, watch};
use tokio::task::{AbortHandle, JoinSet};
use tokio::time::Instant;
use tracing::{debug, info, warn};
use voting_consensus::{Engine, Input, Message, Output, TimerId};
use voting_core::Canonical;
use voting_core::block::{Block, BlockHeader, FinalizedBlock, Parent};
use voting_core::certificate::Certificate;
use voting_core::entry::Entry;
use voting_core::epoch::Epoch;
use voting_core::evidence::{Accusation, Evidence};
use voting_core::ids::{AuthorityIndex, BlockHash, View};
use voting_core::seams::{JournalRecord, LedgerHead, MessageKind, NodeName, TransportError};

use super::seat::Seat;
use super::{NodeError, NodeStatus, Routes, Shared, finalize, intake, propose, publish, receive};
use crate::ledger::message_of_blocks;
use crate::shutdown;

/// The capacity of the event queue. Further consensus messages are dropped, which the protocol tolerates.
const MAX_QUEUED_EVENTS: usize = 4_096;
/// Messages buffered at the end of an epoch, because their senders may already be in the next.
const MAX_EARLY_MESSAGES: usize = 256;
/// Senders outside the epoch that still get responses, such as authorities of the previous or next epoch.
const MAX_OUTSIDERS: usize = 64;
/// Limits the inputs per step, so that its write stays small.
const MAX_INPUTS_PER_STEP: usize = 256;

enum Event {
    Message { from: NodeName, message: Message },
    Built { view: View, block: Option<Arc<Block>> },
    Validated { block: BlockHash, valid: bool, timely: bool },
}

pub(super) struct Driver {
    shared: Arc<Shared>,
    engine: Engine,
    events: mpsc::Receiver<Event>,
    sender: mpsc::Sender<Event>,
    timers: BTreeMap<TimerId, Instant>,
    /// Node names by engine index: first the authorities, then other senders.
    names: Vec<NodeName>,
    /// Messages received at the end of the epoch, to be replayed in the next.
    early: VecDeque<(NodeName, Message)>,
    building: Option<AbortHandle>,
    tasks: JoinSet<()>,
    status: watch::Sender<NodeStatus>,
}

impl Driver {
    /// Restores the engine from the ledger's head and journal.
    pub(super) async fn recover(
        shared: Arc<Shared>,
        head: Option<LedgerHead>,
        routes: Routes,
    ) -> Result<(Self, watch::Receiver<NodeStatus>), NodeError> {
        let journal = shared.ledger.journal().await?;
        let head = match head {
            None => None,
            Some(head) => Some(head_block(&shared, head).await?),
        };
        let seat = shared.seat();
        let recovered = Engine::recover(seat.engine(shared.chain, Arc::clone(&shared.shared_work.votes) as _), head, &journal);
        let engine = recovered.map_err(|error| NodeError::Journal(error.to_string()))?;
        shared.is_catching_up.store(engine.is_silenced(), Ordering::Relaxed);
        let (sender, events) = mpsc::channel(MAX_QUEUED_EVENTS);
        let mut driver = Self {
            status: watch::Sender::new(status_of(&shared, &engine)),
            shared,
            engine,
            events,
            sender,
            timers: BTreeMap::new(),
            names: names_of(&seat.epoch),
            early: VecDeque::new(),
            building: None,
            tasks: JoinSet::new(),
        };
        let status = driver.status.subscribe();
        let events = driver.sender.clone();
        let deliver = move |from, message| drop(events.try_send(Event::Message { from, message }));
        driver.tasks.spawn(receive::run(Arc::clone(&driver.shared), routes, deliver).boxed());
        Ok((driver, status))
    }

    /// Runs until shutdown. It finishes the current step and stops all its tasks.
    pub(super) async fn run(mut self, stopping: watch::Receiver<bool>) -> Result<(), NodeError> {
        let result = self.run_steps(stopping).await;
        self.tasks.shutdown().await;
        result
    }

    async fn run_steps(&mut self, mut stopping: watch::Receiver<bool>) -> Result<(), NodeError> {
        let mut has_work = self.shared.has_work.subscribe();
        let mut inputs = self.first_inputs();
        loop {
            self.step(inputs).await?;
            inputs = if self.engine.has_ended() { self.enter_next_epoch().await? } else { Vec::new() };
            if !inputs.is_empty() {
                continue;
            }
            let timer = self.timers.values().min().copied();
            let expiry = self.next_expiry();
            tokio::select! {
                biased;
                () = shutdown::requested(&mut stopping) => return Ok(()),
                event = self.events.recv() => match event {
                    Some(event) => inputs.extend(self.input_of(event)),
                    None => return Err(NodeError::Transport),
                },
                _ = has_work.changed() => inputs.push(Input::WorkAvailable(*has_work.borrow_and_update())),
                () = sleep_until(timer) => {}
                () = sleep_until(expiry) => intake::recheck_held(&self.shared).await,
                Some(ended) = self.tasks.join_next() => {
                    if let Err(error) = ended && error.is_panic() {
                        std::panic::resume_unwind(error.into_panic());
                    }
                }
            }
            while inputs.len() < MAX_INPUTS_PER_STEP
                && let Ok(event) = self.events.try_recv()
            {
                inputs.extend(self.input_of(event));
            }
            let now = Instant::now();
            let due: Vec<_> = self.timers.iter().filter(|(_, at)| **at <= now).map(|(timer, _)| *timer).collect();
            for timer in due {
                self.timers.remove(&timer);
                inputs.push(Input::Timer(timer));
            }
        }
    }

    /// Returns the inputs that start an engine. Entries may wait already, and a subscription reports only later changes.
    fn first_inputs(&self) -> Vec<Input> {
        vec![Input::Start, Input::WorkAvailable(*self.shared.has_work.borrow())]
    }

    /// Starts the engine of the next epoch, as an authority or as an observer.
    async fn enter_next_epoch(&mut self) -> Result<Vec<Input>, NodeError> {
        let seat = Arc::new(Seat::take(&self.shared.tree.lock().finalized().state, &self.shared.config)?);
        let head = match self.shared.ledger.head().await? {
            None => None,
            Some(head) => Some(head_block(&self.shared, head).await?),
        };
        let journal = self.shared.ledger.journal().await?;
        let config = seat.engine(self.shared.chain, Arc::clone(&self.shared.shared_work.votes) as _);
        let recovered = Engine::recover(config, head, &journal);
        self.engine = recovered.map_err(|error| NodeError::Journal(error.to_string()))?;
        self.timers.clear();
        if let Some(building) = self.building.take() {
            building.abort();
        }
        self.names = names_of(&seat.epoch);
        let as_what = seat.me.map_or_else(|| "an observer".to_owned(), |me| format!("authority {me}"));
        info!(
            epoch = seat.epoch.number,
            authorities = seat.epoch.len(),
            quorum = seat.epoch.quorum,
            as_what,
            "the authorities changed"
        );
        self.shared.seat.send_replace(seat);
        let mut inputs = self.first_inputs();
        let early = std::mem::take(&mut self.early);
        inputs.extend(early.into_iter().filter_map(|(from, message)| self.message(&from, message)));
        Ok(inputs)
    }

    fn input_of(&mut self, event: Event) -> Option<Input> {
        Some(match event {
            Event::Message { from, message } => {
                if self.engine.is_ending() {
                    if self.early.len() >= MAX_EARLY_MESSAGES {
                        self.early.pop_front();
                    }
                    self.early.push_back((from.clone(), message.clone()));
                }
                return self.message(&from, message);
            }
            Event::Built { view, block: Some(block) } => Input::Built { view, block },
            Event::Built { view, block: None } => Input::BuildFailed { view },
            Event::Validated { block, valid, timely } => Input::Validated { block, valid, timely },
        })
    }

    /// Turns a message into an engine input. A new sender gets the next index, up to [`MAX_OUTSIDERS`].
    fn message(&mut self, from: &NodeName, message: Message) -> Option<Input> {
        let known = self.names.iter().position(|name| name == from);
        let index = match known {
            Some(index) => index,
            None if self.names.len() < self.shared.seat().epoch.len() + MAX_OUTSIDERS => {
                self.names.push(from.clone());
                self.names.len() - 1
            }
            None => return None,
        };
        Some(Input::Message { from: AuthorityIndex(index as u16), message })
    }

    /// Feeds inputs to the engine and executes its outputs, disk writes first.
    async fn step(&mut self, inputs: Vec<Input>) -> Result<(), NodeError> {
        let now = self.shared.clock.monotonic();
        let mut outputs: Vec<Output> = Vec::new();
        for input in inputs {
            outputs.extend(self.engine.handle(now, input));
        }
        let (mut journal, mut commits, mut prune_below, mut rest) = (Vec::new(), Vec::new(), None, Vec::new());
        for output in outputs {
            self.note_own_vote(&output);
            match output {
                Output::Persist(record) => journal.push(record),
                Output::Commit(finalized) => commits.push(finalized),
                Output::Prune { below } => prune_below = Some(below),
                other => rest.push(other),
            }
        }
        let candidates = self.write(journal, &commits, prune_below).await?;
        for output in rest {
            self.execute(output).await?;
        }
        publish::publish(&self.shared, commits, &candidates).await;
        self.shared.is_catching_up.store(self.engine.is_silenced() || self.engine.is_behind(), Ordering::Relaxed);
        let status = status_of(&self.shared, &self.engine);
        self.status.send_if_modified(|known| {
            let before = std::mem::replace(known, status);
            if before.silenced && !status.silenced && status.authority.is_some() {
                info!(
                    view = status.view.0,
                    "this authority votes again: from here on it can contradict nothing that it may have said"
                );
            }
            before != status
        });
        Ok(())
    }

    /// Spares this process the verification of a vote that it has signed itself.
    fn note_own_vote(&self, output: &Output) {
        let vote = match output {
            Output::Broadcast(Message::Vote(vote)) | Output::Send { message: Message::Vote(vote), .. } => vote,
            Output::Broadcast(Message::Proposal(proposal)) => &proposal.vote,
            _ => return,
        };
        let seat = self.shared.seat();
        if seat.me == Some(vote.authority) {
            self.shared.shared_work.votes.note_valid(vote, self.shared.chain, &seat.epoch);
        }
    }

    async fn write(
        &self,
        journal: Vec<JournalRecord>,
        commits: &[FinalizedBlock],
        prune_below: Option<View>,
    ) -> Result<Vec<Arc<super::tree::Candidate>>, NodeError> {
        let mut candidates = Vec::with_capacity(commits.len());
        for finalized in commits {
            candidates.push(finalize::applied(&self.shared, finalized).await?);
        }
        finalize::write(&self.shared, journal, commits.to_vec(), prune_below).await?;
        Ok(candidates)
    }

    async fn execute(&mut self, output: Output) -> Result<(), NodeError> {
        match output {
            Output::Persist(_) | Output::Commit(_) | Output::Prune { .. } => {} // carried out before everything else
            Output::Send { to, message } => self.send(to, &message).await?,
            Output::Broadcast(message) => self.broadcast(&message).await?,
            Output::Build { view, parent, empty } => self.build(view, parent, empty),
            Output::Validate { block } => self.validate(block),
            Output::SetTimer { timer, after } => drop(self.timers.insert(timer, Instant::now() + after)),
            Output::CancelTimer { timer } => drop(self.timers.remove(&timer)),
            Output::ReadBlocks { to, from } => self.answer_request(to, from).await?,
            Output::Evidence(evidence) => {
                warn!(authority = %evidence.authority(), "an authority contradicted itself");
                self.shared.hooks.evidence(&evidence);
                self.accuse(evidence).await;
            }
            Output::Conflict(certificate) => return Err(NodeError::Conflict(Box::new(certificate))),
        }
        Ok(())
    }

    /// Submits the evidence to the ledger, where everyone can see it.
    async fn accuse(&self, evidence: Evidence) {
        let epoch = Arc::clone(&self.shared.seat().epoch);
        let Some(accused) = epoch.authority(evidence.authority()) else { return };
        let accusation = Accusation { chain: self.shared.chain, epoch: epoch.number, key: accused.key, evidence };
        intake::offer(&self.shared, Entry::Accuse(accusation).to_bytes()).await;
    }

    async fn send(&self, to: AuthorityIndex, message: &Message) -> Result<(), NodeError> {
        let Some(name) = self.names.get(usize::from(to.0)) else { return Ok(()) };
        let bytes = Bytes::from(message.to_canonical());
        fail_if_closed(self.shared.transport.send(name, MessageKind::Consensus, bytes).await)
    }

    /// Sends a message to all. A proposal goes in its short form, and whole to the authorities that may not read that.
    async fn broadcast(&self, message: &Message) -> Result<(), NodeError> {
        let transport = &self.shared.transport;
        let short = if let Message::Proposal(proposal) = message { self.shared.short.lock().shorten(proposal) } else { None };
        let Some((short, readers)) = short else {
            return fail_if_closed(transport.broadcast(MessageKind::Consensus, Bytes::from(message.to_canonical())).await);
        };
        let (authorities, mut whole) = (names_of(&self.shared.seat().epoch), None);
        for name in authorities.iter().filter(|name| **name != self.shared.name && !readers.contains(name)) {
            let whole = whole.get_or_insert_with(|| Bytes::from(message.to_canonical()));
            fail_if_closed(transport.send(name, MessageKind::Consensus, whole.clone()).await)?;
        }
        fail_if_closed(transport.broadcast(MessageKind::Consensus, Bytes::from(short.to_canonical())).await)
    }

    /// Starts building a block, and cancels the build for any earlier view.
    fn build(&mut self, view: View, parent: Parent, empty: bool) {
        if let Some(building) = self.building.take() {
            building.abort();
        }
        let (shared, sender) = (Arc::clone(&self.shared), self.sender.clone());
        self.building = Some(self.tasks.spawn(async move {
            let block = propose::build(shared, view, parent, empty).await;
            let _ = sender.send(Event::Built { view, block }).await; // the driver has stopped
        }));
    }

    fn validate(&mut self, block: Arc<Block>) {
        let (shared, sender) = (Arc::clone(&self.shared), self.sender.clone());
        self.tasks.spawn(async move {
            let hash = block.hash();
            let timely = propose::looks_timely(&shared, &block.header) && shared.follows_main_chain(&block.header);
            let result = propose::validate(&shared, block).await;
            if let Err(reason) = &result {
                info!(%hash, %reason, "a proposed block is not valid");
            }
            let timely = timely && !propose::has_breach(&shared, &hash);
            let _ = sender.send(Event::Validated { block: hash, valid: result.is_ok(), timely }).await; // the driver has stopped
        });
    }

    /// Answers a peer that lacks finalized blocks, with as many as fit one message.
    async fn answer_request(&self, to: AuthorityIndex, from: voting_core::Height) -> Result<(), NodeError> {
        let blocks = message_of_blocks(self.shared.ledger.as_ref(), from).await?;
        if blocks.is_empty() {
            return Ok(());
        }
        self.send(to, &Message::Blocks(blocks)).await
    }

    fn next_expiry(&self) -> Option<Instant> {
        let at = self.shared.mempool().next_check()?;
        Some(Instant::now() + at.saturating_sub(self.shared.clock.monotonic()).max(Duration::from_millis(1)))
    }
}

/// Returns the head's header and Finalize certificate. A ledger always ends with a certified block.
async fn head_block(shared: &Shared, head: LedgerHead) -> Result<(BlockHeader, Certificate), NodeError> {
    let block = shared.ledger.block(head.height).await?;
    block
        .and_then(|finalized| Some((finalized.block.header, finalized.certificate?)))
        .ok_or_else(|| NodeError::Journal(format!("the last block of the ledger, at height {}, has no certificate", head.height)))
}

/// The authorities' names, in their order.
pub(crate) fn names_of(epoch: &Epoch) -> Vec<NodeName> {
    epoch.authorities.iter().map(|authority| NodeName(authority.name.clone())).collect()
}

fn status_of(shared: &Shared, engine: &Engine) -> NodeStatus {
    let seat = shared.seat();
    NodeStatus {
        authority: seat.me,
        epoch: seat.epoch.number,
        view: engine.view(),
        leader: engine.current_leader(),
        height: shared.tree.lock().finalized().state.height(),
        ready: shared.mempool().ready(),
        depth: engine.depth(),
        learning: engine.is_learning(),
        silenced: engine.is_silenced(),
    }
}

async fn sleep_until(at: Option<Instant>) {
    match at {
        Some(at) => tokio::time::sleep_until(at).await,
        None => std::future::pending().await,
    }
}

/// Ignores send errors, which the protocol tolerates, unless the transport is closed.
fn fail_if_closed(result: Result<(), TransportError>) -> Result<(), NodeError> {
    match result {
        Err(TransportError::Closed) => Err(NodeError::Transport),
        Err(error) => {
            debug!(%error, "a message was not sent");
            Ok(())
        }
        Ok(()) => Ok(()),
    }
}
