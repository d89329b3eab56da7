//! The simulated host: writes, sends, builds and validates for its engine.

use std::sync::Arc;

use voting_core::block::{Block, Parent};
use voting_core::ids::View;

use super::World;
use super::links::PartialBroadcast;
use super::tracing::short_hash;
use crate::sim::Mutation;
use crate::sim::actors::{Outgoing, Recipients};
use crate::sim::disk::Batch;
use crate::sim::elections::Register;
use crate::sim::entries::{Change, LeadRequest};
use crate::sim::node::Node;
use crate::sim::queue::Event;
use crate::sim::trace::EventKind;
use crate::{Engine, Input, Message, Output, message::MAX_CATCH_UP_BLOCKS, trim_to_message};

/// Entries per block.
const BLOCK_ENTRIES: usize = 8;
/// A leader without work retries building at this interval.
const BUILD_RETRY_MS: u64 = 100;
/// The share of flushes that take effect under [`Mutation::FsyncDropped`].
const FLUSHED_PER_MILLE: u64 = 30;

impl World {
    pub(super) fn input_of(&mut self, node: usize, event: Event) -> Option<Input> {
        match event {
            Event::Deliver { from, message } => {
                self.nodes[node].keep_early(from, &message);
                if let Some(behaviour) = &mut self.behaviours[node] {
                    behaviour.on_receive(&message);
                }
                Some(self.message_input(node, from, &message))
            }
            Event::Timer { timer, set } => {
                let timers = &mut self.nodes[node].timers;
                if timers.get(&timer) != Some(&set) {
                    return None;
                }
                timers.remove(&timer);
                self.trace_timer(node, timer);
                Some(Input::Timer(timer))
            }
            Event::Build { view } => self.build(node, view),
            Event::Offer { entry } => {
                self.take_entry(node, entry);
                None
            }
            Event::ExpirePool => {
                self.expire_pool(node);
                None
            }
            Event::Validated { block, valid, timely } => {
                if !timely {
                    self.note_fault("time of a proposal found wrong");
                }
                Some(Input::Validated { block, valid, timely })
            }
            Event::Written | Event::Awake | Event::Restart => None,
        }
    }

    /// Wraps a message as an input, translating the sender's machine to its index in the node's epoch.
    fn message_input(&self, node: usize, from: usize, message: &Message) -> Input {
        let from = self.epochs.at(self.nodes[node].finalized.epoch).index_of(from);
        Input::Message { from, message: message.clone() }
    }

    /// Runs one round of a node: handles the inputs, writes once, then carries out the other outputs.
    pub(super) fn step(&mut self, node: usize, inputs: Vec<Input>) {
        let now = self.nodes[node].local_time(self.now);
        let mut outputs = Vec::new();
        for input in inputs {
            self.note_received(node, &input);
            let Some(engine) = self.nodes[node].engine.as_mut() else { return };
            let was_learning = engine.is_learning();
            let new = engine.handle(now, input);
            let (held, has_learnt) = (engine.held(), was_learning && !engine.is_learning());
            if has_learnt {
                self.note_fault("past learnt after a lost disk");
            }
            if !self.nodes[node].lies {
                self.checker.check_bounds(node, self.nodes[node].finalized.epoch, held, new.len());
            }
            outputs.extend(new);
        }
        if outputs.is_empty() {
            return;
        }
        let batch = Batch::of(outputs);
        self.trust_own_votes(node, &batch);
        if let Some(planned) = self.due_crash(node, &batch) {
            return self.crash_within(node, batch, planned);
        }
        let faults = self.nodes[node].faults;
        if batch.writes() && faults.disk_full_until > self.now {
            return self.disk_full(node, &batch);
        }
        if batch.writes() && faults.disk_slow_until > self.now {
            self.note_fault("slow write");
            self.nodes[node].writing = Some(batch);
            return self.schedule(faults.write_ms, node, Event::Written);
        }
        self.write(node, &batch);
        self.finish(node, batch);
    }

    /// Completes a slow write.
    pub(super) fn written(&mut self, node: usize) {
        let Some(batch) = self.nodes[node].writing.take() else { return };
        self.write(node, &batch);
        self.finish(node, batch);
        self.wake(node);
    }

    /// Carries out the outputs that waited for the write.
    fn finish(&mut self, node: usize, batch: Batch) {
        self.carry_out(node, batch.rest, &mut { u64::MAX });
        if self.nodes[node].engine.as_ref().is_some_and(Engine::has_ended) {
            return self.enter_next_epoch(node);
        }
        self.trace_view(node);
        self.report_work(node);
    }

    /// Starts the node's engine for the next epoch, and replays the messages that arrived early.
    fn enter_next_epoch(&mut self, node: usize) {
        let early = self.nodes[node].enter_next_epoch();
        if !self.start_engine(node) {
            return;
        }
        self.note_fault("epoch entered");
        let change = self.script.network.plan(self.nodes[node].finalized.epoch).map(|plan| plan.change);
        change.into_iter().for_each(|change| self.note_fault(change));
        let sim_epoch = self.epochs.at(self.nodes[node].finalized.epoch);
        let (number, quorum, leader) = (sim_epoch.epoch.number, sim_epoch.epoch.quorum, sim_epoch.epoch.leader.to_string());
        let authorities = sim_epoch.members.iter().map(|member| format!("a{}", member.machine)).collect();
        self.trace(|world| EventKind::Epoch { node: world.name(node), epoch: number, authorities, quorum, leader });
        let mut inputs = vec![Input::Start];
        inputs.extend(early.iter().map(|(from, message)| self.message_input(node, *from, message)));
        self.step(node, inputs);
        self.report_work(node);
    }

    /// Marks the node's own votes as valid in the signature cache: its engine has just signed them.
    fn trust_own_votes(&self, node: usize, batch: &Batch) {
        let Node { seat: me, ref finalized, .. } = self.nodes[node];
        for output in &batch.rest {
            let vote = match output {
                Output::Broadcast(Message::Vote(vote)) | Output::Send { message: Message::Vote(vote), .. } => vote,
                Output::Broadcast(Message::Proposal(proposal)) => &proposal.vote,
                _ => continue,
            };
            if vote.authority == me {
                self.verifier.trust(vote, finalized.epoch);
            }
        }
    }

    pub(super) fn write(&mut self, node: usize, batch: &Batch) {
        if self.script.is_mutated(Mutation::FsyncDropped) && !self.nodes[node].lies {
            let id = self.next_id();
            let is_flushed = self.rng(&[4, node as u64, id]).chance(FLUSHED_PER_MILLE);
            let here = &mut self.nodes[node];
            if is_flushed || here.flushed.is_none() {
                here.flushed = Some(here.disk.clone());
            }
        }
        self.nodes[node].disk.write(batch);
        self.trace_certificates(node, batch);
        let lies = self.nodes[node].lies;
        if !lies {
            batch.decoded().for_each(|(epoch, record)| self.checker.on_write(epoch, &record));
        }
        for finalized in &batch.commits {
            let header = &finalized.block.header;
            if !lies {
                self.checker.on_commit(node, self.now, finalized);
                self.check_ballot_deadlines(&finalized.block);
            }
            if !self.nodes[node].finalize(&finalized.block, self.now) && !lies {
                self.checker.violate("what is final is valid", format!("node {node}, height {}", header.height));
            }
            if !lies {
                self.check_meeting(node);
            }
            self.fold_trace(&header.hash().0);
            self.trace(|world| EventKind::Final {
                node: world.name(node),
                height: header.height.0,
                view: header.view.0,
                block: short_hash(&header.hash()),
                entries: header.entries,
            });
        }
    }

    /// Carries out outputs until `budget` actions are used up. Returns the broadcast that this interrupts, if any.
    pub(super) fn carry_out(&mut self, node: usize, outputs: Vec<Output>, budget: &mut u64) -> Option<PartialBroadcast> {
        for output in outputs {
            if *budget == 0 {
                return None;
            }
            match output {
                Output::Send { to, message } => {
                    let interrupted = self.send_from_engine(node, Recipients::One(to), &message, budget);
                    if interrupted.is_some() {
                        return interrupted;
                    }
                }
                Output::Broadcast(message) => {
                    let interrupted = self.send_from_engine(node, Recipients::All, &message, budget);
                    if interrupted.is_some() {
                        return interrupted;
                    }
                }
                other => {
                    *budget -= 1;
                    self.perform(node, other);
                }
            }
        }
        None
    }

    /// Returns the number of actions in `outputs`. Each recipient of a message is one action.
    pub(super) fn actions(&self, node: usize, outputs: &[Output]) -> u64 {
        let count = |output: &Output| match output {
            Output::Send { to, .. } => self.recipients(node, Recipients::One(*to)).len(),
            Output::Broadcast(_) => self.recipients(node, Recipients::All).len(),
            _ => 1,
        };
        outputs.iter().map(count).sum::<usize>() as u64
    }

    fn perform(&mut self, node: usize, output: Output) {
        match output {
            Output::Persist(_) | Output::Prune { .. } | Output::Commit(_) | Output::Send { .. } | Output::Broadcast(_) => {}
            Output::Build { view, parent, empty } => {
                self.nodes[node].wanted = Some((view, parent, empty));
                self.nodes[node].wanted_at = self.now;
                let wait = self.rng(&[5, node as u64]).within(1, 20);
                self.schedule(wait, node, Event::Build { view });
            }
            Output::Validate { block } => self.validate(node, &block),
            Output::SetTimer { timer, after } => {
                let set = self.next_id();
                self.nodes[node].timers.insert(timer, set);
                let wait = self.nodes[node].true_ms(after);
                self.schedule(wait, node, Event::Timer { timer, set });
            }
            Output::CancelTimer { timer } => drop(self.nodes[node].timers.remove(&timer)),
            Output::ReadBlocks { to, from } => {
                let blocks = &self.nodes[node].disk.blocks;
                let from = (from.0 as usize).saturating_sub(1).min(blocks.len());
                let mut blocks: Vec<_> = blocks[from..].iter().take(MAX_CATCH_UP_BLOCKS).cloned().collect();
                trim_to_message(&mut blocks);
                self.send_from_engine(node, Recipients::One(to), &Message::Blocks(blocks), &mut { u64::MAX });
            }
            Output::Evidence(evidence) => {
                self.note_fault("evidence found");
                let epoch = self.nodes[node].finalized.epoch;
                let accused = self.epochs.at(epoch).machine_of(evidence.authority());
                let guilty = self.script.network.actor(accused).is_some_and(crate::sim::Actor::contradicts_itself);
                if !self.nodes[node].lies {
                    self.checker.on_evidence(node, epoch, &evidence, guilty);
                }
                let view = evidence.view().0;
                self.trace(|world| EventKind::Evidence { node: world.name(node), accused: format!("a{accused}"), view });
            }
            Output::Conflict(certificate) if !self.nodes[node].lies => {
                self.checker.violate("finalized prefixes agree", format!("node {node}: {:?} conflicts", certificate.statement));
            }
            Output::Conflict(_) => {}
        }
    }

    /// Sends an engine's message. On a lying node, the actor may replace it.
    fn send_from_engine(&mut self, node: usize, to: Recipients, message: &Message, budget: &mut u64) -> Option<PartialBroadcast> {
        if let Some(mut behaviour) = self.behaviours[node].take() {
            let outgoing = behaviour.on_send(&mut self.context(node), to, message);
            self.behaviours[node] = Some(behaviour);
            match outgoing {
                Some(outgoing) => self.send_lies(node, outgoing),
                None => {
                    self.trace_sent(node, message);
                    drop(self.send(node, to, message, 0, budget));
                }
            }
            return None;
        }
        self.check_sent(node, message);
        self.trace_sent(node, message);
        self.send(node, to, message, 0, budget)
    }

    /// Sends the messages that an actor produced.
    pub(super) fn send_lies(&mut self, node: usize, outgoing: Vec<Outgoing>) {
        if let Some(actor) = self.script.network.actor(self.nodes[node].machine) {
            self.note_fault(actor.fault_label());
            if actor.is_traced() && !outgoing.is_empty() {
                self.trace(|world| EventKind::Lie { node: world.name(node), what: actor.fault_label() });
            }
        }
        for Outgoing { to, message, after_ms } in outgoing {
            self.trace_sent(node, &message);
            self.send(node, to, &message, after_ms, &mut { u64::MAX });
        }
    }

    /// Reports an honest node's own vote or proposal to the checker, together with whether it is durable.
    fn check_sent(&mut self, node: usize, message: &Message) {
        if let Message::Proposal(proposal) = message {
            let epoch = self.nodes[node].finalized.epoch;
            self.checker.on_message(message, Some(epoch));
            if self.checker.on_proposal(epoch, proposal) {
                self.note_fault("view led by preference");
            }
        }
        let vote = match message {
            Message::Vote(vote) => *vote,
            Message::Proposal(proposal) => proposal.vote,
            _ => return,
        };
        let here = &self.nodes[node];
        if vote.authority == here.seat {
            let durable = here.disk.remembers(here.finalized.epoch, &vote.statement);
            self.checker.on_own_vote(here.finalized.epoch, &vote, durable);
        }
    }

    fn validate(&mut self, node: usize, block: &Block) {
        let (hash, valid) = (block.hash(), self.nodes[node].validate(block));
        let timely = self.nodes[node].finds_timely(block.header.timestamp, self.now);
        if !valid {
            self.note_fault("proposal found invalid");
        }
        let wait = self.rng(&[6, node as u64]).within(1, 20);
        self.schedule(wait, node, Event::Validated { block: hash, valid, timely });
    }

    /// Builds the requested block. Without work, builds an empty one if the parent awaits finality, and otherwise retries later.
    fn build(&mut self, node: usize, view: View) -> Option<Input> {
        let (_, parent, empty) = self.nodes[node].wanted.filter(|(wanted, ..)| *wanted == view)?;
        let Some(block) = self.build_block(node, view, parent, empty) else {
            self.schedule(BUILD_RETRY_MS, node, Event::Build { view });
            return None;
        };
        self.nodes[node].wanted = None;
        Some(Input::Built { view, block: Arc::new(block) })
    }

    /// Whether a leader without work should still wait for its parent's finality, as the real host does for half a leader timeout.
    ///
    /// With collectors, finality takes longer than building. Each empty block would need another, and the network would never rest.
    fn awaits_collector(&self, node: usize) -> bool {
        let here = &self.nodes[node];
        let epoch = &self.epochs.at(here.finalized.epoch).epoch;
        self.script.network.routings.has_collectors(epoch.len())
            && self.now < here.wanted_at + here.true_ms(epoch.leader_timeout() / 2)
    }

    fn build_block(&mut self, node: usize, view: View, parent: Parent, empty: bool) -> Option<Block> {
        let here = &self.nodes[node];
        let state = here.state(&parent.hash)?;
        let mut fresh: Vec<u64> = here.mempool.iter().copied().filter(|entry| state.accepts(*entry)).collect();
        let mut lead_requests = 0;
        // A block takes only one lead request for the next term.
        fresh.retain(|entry| {
            lead_requests += usize::from(LeadRequest::of_entry(*entry).is_some());
            LeadRequest::of_entry(*entry).is_none() || lead_requests == 1
        });
        fresh.truncate(BLOCK_ENTRIES);
        let (elections, time) = (&state.elections, state.time_of_next(here.clock(self.now)));
        if let Some(mut draft) = elections.draft(parent.hash, time, view).filter(|_| !state.is_last()) {
            let (chosen, _) = here.pool.fill(&mut draft, BLOCK_ENTRIES, usize::MAX);
            fresh.extend(chosen.iter().map(|entry| Register::number(entry)));
        }
        // An epoch change must be the block's last entry.
        fresh.sort_by_key(|entry| Change::of_entry(*entry).is_some());
        let entries = if empty { Vec::new() } else { fresh };
        if entries.is_empty() && !empty && (here.finalized.hash == parent.hash || self.awaits_collector(node)) {
            return None;
        }
        let block = state.build(self.chain, view, here.clock(self.now), &entries);
        let after = state.apply(&block)?;
        self.nodes[node].keep(after);
        Some(block)
    }

    pub(super) fn report_work(&mut self, node: usize) {
        let here = &mut self.nodes[node];
        if here.engine.is_none() || !here.is_awake(self.now) {
            return;
        }
        if here.is_observer(&self.epochs) {
            here.give_up_wishes(self.now);
        }
        let has_work = here.has_work();
        here.waiting_since = has_work.then(|| here.waiting_since.unwrap_or(self.now));
        self.schedule_expiry(node);
        let here = &mut self.nodes[node];
        if here.had_work != has_work {
            here.had_work = has_work;
            self.step(node, vec![Input::WorkAvailable(has_work)]);
        }
    }
}
