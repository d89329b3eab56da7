//! The event loop: advances time, applies the script, and checks progress at the end.
//!
//! Each submodule implements one part of [`World`].

mod crash;
pub(super) mod failover;
mod host;
mod links;
mod tracing;
mod workload;

use std::collections::{BTreeMap, BTreeSet, BinaryHeap};
use std::sync::Arc;
use std::time::Duration;

use voting_core::ids::{AuthorityIndex, ChainId, Digest, Height};

use self::links::Partition;
use self::workload::{OFFER_RETRY_MS, Submissions};
use super::actors::{ActorContext, Behaviour};
use super::elections::Register;
use super::entries::{Change, LeadRequest};
use super::epochs::SimEpochs;
use super::faults::{ActiveFaults, PermanentFault, PlannedCrash};
use super::invariants::Checker;
use super::node::Node;
use super::queue::{Event, Scheduled};
use super::rng::Rng;
use super::script::{Act, END_MS, FAULT_PHASE_MS, Fault, SUBMISSIONS_END_MS, Script, describe};
use super::time::Clocks;
use super::trace::{EventKind, TraceEvent};
use super::verifier::SignatureCache;
use super::{Mutation, Report, node_name};
use crate::{EngineConfig, Input, VerifyVote};

/// The maximum number of events queued for a busy node. Further ones are dropped.
const HELD_MAX: usize = 4_096;
/// The duration of a write on a permanently slow disk.
const SLOW_DISK_WRITE_MS: u64 = 700;

pub(super) struct World {
    script: Script,
    /// The machine that each node runs on.
    machines: Vec<usize>,
    now: u64,
    next_act: usize,
    next_id: u64,
    queue: BinaryHeap<Scheduled>,
    nodes: Vec<Node>,
    behaviours: Vec<Option<Box<dyn Behaviour>>>,
    epochs: Arc<SimEpochs>,
    chain: ChainId,
    partitions: Vec<Partition>,
    /// The number of messages sent on each link.
    links: Vec<u64>,
    /// The mask of nodes that must make progress. `None` during the fault phase.
    core: Option<u64>,
    counts: BTreeMap<&'static str, u64>,
    checker: Checker,
    register: Arc<Register>,
    submissions: Submissions,
    verifier: Arc<SignatureCache>,
    trace_hash: u64,
    trace: Option<Vec<TraceEvent>>,
    /// The votes already traced, by node and epoch.
    traced_votes: BTreeSet<(usize, u32, voting_core::certificate::Statement)>,
    /// The certificates that came in messages, by node and epoch. Only traced runs fill it.
    received: BTreeSet<(usize, u32, voting_core::certificate::Statement)>,
}

impl World {
    pub(super) fn new(script: &Script, traced: bool) -> Self {
        let network = &script.network;
        let (epochs, machines, chain) = (Arc::new(SimEpochs::of(&network.plans)), network.nodes(), ChainId([7; 32]));
        let register = Arc::<Register>::default();
        let node = |(machine, clocks): (&usize, &Clocks)| {
            let mut node = Node::new(&epochs, &register, *machine, *clocks, network.actor(*machine).is_some());
            node.forgets_ancestors = script.is_mutated(Mutation::AncestorsForgotten);
            node
        };
        let nodes: Vec<Node> = machines.iter().zip(&network.clocks).map(node).collect();
        let behaviours = machines.iter().map(|machine| Some(network.actor(*machine)?.behaviour())).collect();
        let verifier = Arc::<SignatureCache>::default();
        let checks_time = network.liars.len() + script.wrong_clocks() < network.quorum();
        Self {
            checker: Checker::new(
                chain,
                Arc::clone(&epochs),
                Arc::clone(&register),
                Arc::clone(&verifier) as Arc<dyn VerifyVote>,
                checks_time,
            ),
            register,
            submissions: Submissions::default(),
            now: 0,
            next_act: 0,
            next_id: 0,
            queue: BinaryHeap::new(),
            links: vec![0; nodes.len() * nodes.len()],
            nodes,
            behaviours,
            machines,
            epochs,
            chain,
            partitions: Vec::new(),
            core: None,
            counts: BTreeMap::new(),
            verifier,
            trace_hash: script.seed,
            trace: traced.then(Vec::new),
            traced_votes: BTreeSet::new(),
            received: BTreeSet::new(),
            script: script.clone(),
        }
    }

    pub(super) fn run(mut self) -> (Report, Vec<TraceEvent>) {
        self.begin();
        while self.checker.violation.is_none() && self.now < END_MS && !self.is_over() && self.advance() {}
        self.check_end();
        self.report()
    }

    /// Starts all nodes.
    fn begin(&mut self) {
        self.trace(Self::introduction);
        for node in 0..self.nodes.len() {
            self.start(node);
        }
    }

    /// Processes the next act or event. Returns false if none is left.
    fn advance(&mut self) -> bool {
        let act = self.script.acts.get(self.next_act).map_or(u64::MAX, |act| act.at_ms);
        match self.queue.peek() {
            Some(next) if next.at < act => {
                let Some(next) = self.queue.pop() else { return false };
                self.now = self.now.max(next.at);
                self.dispatch(next.node, next.incarnation, next.event);
            }
            None if act == u64::MAX => return false,
            _ => {
                self.now = self.now.max(act);
                let act = self.script.acts[self.next_act];
                self.next_act += 1;
                self.act(&act);
            }
        }
        true
    }

    fn report(mut self) -> (Report, Vec<TraceEvent>) {
        if let Some(violation) = self.checker.violation.clone() {
            self.trace(|_| EventKind::Violation { rule: violation.invariant, detail: violation.detail });
        }
        self.trace(|world| EventKind::End { blocks: world.checker.blocks(), entries: world.checker.acknowledged().count() });
        let report = Report {
            seed: self.script.seed,
            authorities: self.script.network.first().members.len(),
            quorum: self.script.network.first().quorum,
            liars: self.script.network.liars,
            virtual_time: Duration::from_millis(self.now),
            blocks: self.checker.blocks(),
            entries: self.checker.acknowledged().count(),
            faults: self.counts,
            trace_hash: self.trace_hash,
            violation: self.checker.violation,
        };
        (report, self.trace.unwrap_or_default())
    }

    fn introduction(&self) -> EventKind {
        let network = &self.script.network;
        let first = network.first();
        EventKind::Run {
            seed: self.script.seed,
            nodes: (0..self.nodes.len()).map(|node| self.name(node)).collect(),
            authorities: (0..self.nodes.len()).filter(|node| first.has(self.machines[*node])).map(|node| self.name(node)).collect(),
            quorum: first.quorum,
            leader: first.leader.to_string(),
            liars: network.liars.iter().map(|(authority, actor)| (format!("a{authority}"), actor.word())).collect(),
        }
    }

    fn note_fault(&mut self, fault: &'static str) {
        *self.counts.entry(fault).or_default() += 1;
    }

    /// Returns the random stream for the current time and the given key.
    fn rng(&self, stream: &[u64]) -> Rng {
        Rng::at(self.script.seed ^ self.now.rotate_left(32), stream)
    }

    fn name(&self, node: usize) -> String {
        node_name(node, &self.machines)
    }

    const fn is_traced(&self) -> bool {
        self.trace.is_some()
    }

    /// Appends an event to the trace, if tracing is on.
    fn trace(&mut self, what: impl FnOnce(&Self) -> EventKind) {
        if self.trace.is_some() {
            let event = TraceEvent { at_ms: self.now, what: what(self) };
            self.trace.iter_mut().for_each(|trace| trace.push(event.clone()));
        }
    }

    /// Mixes something into the trace hash, with the time.
    fn fold_trace(&mut self, bytes: &[u8]) {
        let mix = |hash: u64, word: u64| (hash ^ word).wrapping_mul(0x9E37_79B9_7F4A_7C15).rotate_left(29);
        let word = |chunk: &[u8]| chunk.iter().fold(0, |word, byte| word << 8 | u64::from(*byte));
        self.trace_hash = bytes.chunks(8).map(word).fold(mix(self.trace_hash, self.now), mix);
    }

    fn schedule(&mut self, after: u64, node: usize, event: Event) {
        let (id, incarnation) = (self.next_id(), self.nodes[node].incarnation);
        self.queue.push(Scheduled { at: self.now + after, id, node, incarnation, event });
    }

    fn next_id(&mut self) -> u64 {
        self.next_id += 1;
        self.next_id
    }

    fn start(&mut self, node: usize) {
        if let Err(reason) = self.nodes[node].replay(&self.epochs, &self.register) {
            self.checker.violate("a node recovers from its disk", format!("node {node}: {reason}"));
            return;
        }
        if !self.start_engine(node) {
            return;
        }
        let here = &self.nodes[node];
        let (height, journal) = (here.height(), here.disk.journal.len());
        if !here.lies {
            self.checker.on_restart(node, height);
        }
        self.trace(|world| EventKind::Start { node: world.name(node), height: height.0, journal });
        self.step(node, vec![Input::Start]);
        self.report_work(node);
    }

    /// Starts a node's engine in the epoch of its next block. Returns false if recovery fails.
    fn start_engine(&mut self, node: usize) -> bool {
        let Node { machine, ref finalized, .. } = self.nodes[node];
        let (me, key) = self.epochs.seat(finalized.epoch, machine);
        let mut config = EngineConfig::new(self.chain, Arc::clone(&self.epochs.at(finalized.epoch).epoch), me, key);
        config.first = finalized.first;
        config.verifier = Arc::clone(&self.verifier) as Arc<dyn VerifyVote>;
        let here = &self.nodes[node];
        let start =
            [self.script.seed, node as u64, u64::from(here.incarnation), u64::from(here.finalized.epoch)].map(u64::to_le_bytes);
        config.nonce = Digest::of_parts("voting/sim-nonce/v1", &start.each_ref().map(<[u8; 8]>::as_slice)).0;
        #[cfg(feature = "mutations")]
        {
            config.mutation = self.script.mutation;
        }
        let routing = self.script.network.routings.of(self.script.seed, node, here.incarnation);
        let taken = self.nodes[node].start_engine(config, routing);
        if let Err(reason) = &taken {
            self.checker.violate("a node recovers from its disk", format!("node {node}: {reason}"));
        }
        taken.is_ok()
    }

    fn dispatch(&mut self, node: usize, incarnation: u32, event: Event) {
        let here = &mut self.nodes[node];
        if let Event::Restart = event {
            if here.incarnation == incarnation && here.engine.is_none() && !here.faults.permanently_down {
                self.start(node);
            }
            return;
        }
        if let Event::Offer { .. } = event
            && here.engine.is_none()
        {
            let comes_back = !here.faults.permanently_down;
            return if comes_back {
                self.schedule(OFFER_RETRY_MS, node, event)
            };
        }
        if here.engine.is_none()
            || (here.incarnation != incarnation && !matches!(event, Event::Deliver { .. } | Event::Offer { .. }))
        {
            return;
        }
        match event {
            Event::Written => self.written(node),
            Event::Awake => self.wake(node),
            event if here.is_awake(self.now) => {
                let fills_pool = matches!(event, Event::Offer { .. } | Event::ExpirePool);
                self.handle_events(node, vec![event]);
                if fills_pool {
                    self.report_work(node);
                }
            }
            event if here.held.len() < HELD_MAX => here.held.push(event),
            _ => {}
        }
    }

    /// Handles several events in one step, as a real host handles its backlog.
    fn handle_events(&mut self, node: usize, events: Vec<Event>) {
        let inputs: Vec<Input> = events.into_iter().filter_map(|event| self.input_of(node, event)).collect();
        if !inputs.is_empty() {
            self.step(node, inputs);
        }
    }

    /// Handles the node's backlog, unless the node is still busy.
    fn wake(&mut self, node: usize) {
        if self.nodes[node].is_awake(self.now) {
            let held = std::mem::take(&mut self.nodes[node].held);
            self.handle_events(node, held);
            self.report_work(node);
        }
    }

    fn act(&mut self, act: &Act) {
        if !matches!(act.fault, Fault::Lie { .. } | Fault::Crash { .. }) {
            self.trace(|world| {
                let (kind, affected, for_ms) = act.fault.outline();
                let nodes =
                    (0..world.nodes.len()).filter(|node| (affected >> node) & 1 == 1).map(|node| world.name(node)).collect();
                EventKind::Fault { what: describe(act, &world.script.network, &world.machines), kind, nodes, for_ms }
            });
        }
        let now = self.now;
        match act.fault {
            Fault::Submit { entry, heard_by } => self.submit(entry, heard_by),
            Fault::LeadRequest { asks, leader, views } => self.request_lead(asks, leader, views),
            Fault::Change { to } => self.submit(Change { to }.to_entry(), u64::MAX),
            Fault::Vote { voter, heard_by } => self.vote(voter, heard_by),
            Fault::RandomEntry { asks, heard_by } => self.submit_random_entry(asks, heard_by),
            Fault::Crash { node, moment, point, down_ms } => self.plan_crash(node, PlannedCrash { moment, point, down_ms }),
            Fault::Partition { side, one_way, for_ms } => {
                self.note_fault(if one_way { "partition, one way" } else { "partition" });
                self.partitions.push(Partition { side, one_way, until: now + for_ms });
            }
            Fault::DiskLost { node, down_ms } => self.lose_disk(node, down_ms),
            Fault::DiskFull { node, for_ms } => self.nodes[node].faults.disk_full_until = now + for_ms,
            Fault::DiskSlow { node, write_ms, for_ms } => {
                self.nodes[node].faults.disk_slow_until = now + for_ms;
                self.nodes[node].faults.write_ms = write_ms;
            }
            Fault::Pause { node, for_ms } => self.pause(node, for_ms),
            Fault::ClockStep { node, by_ms, for_ms } => {
                self.note_fault("clock stepped");
                self.nodes[node].faults.clock_off_until = now + for_ms;
                self.nodes[node].faults.clock_off_ms = by_ms;
            }
            Fault::Lie { node } => self.lie(node),
            Fault::Heal { core } => self.heal(core),
            Fault::Permanent { node, fault } => self.apply_permanent_fault(node, fault),
        }
    }

    fn pause(&mut self, node: usize, for_ms: u64) {
        self.note_fault("process hung");
        let until = &mut self.nodes[node].faults.paused_until;
        *until = (*until).max(self.now + for_ms);
        let wait = *until - self.now;
        self.schedule(wait, node, Event::Awake);
    }

    fn lie(&mut self, node: usize) {
        if self.nodes[node].engine.is_none() {
            return;
        }
        let Some(mut behaviour) = self.behaviours[node].take() else { return };
        let outgoing = behaviour.on_tick(&mut self.context(node));
        self.behaviours[node] = Some(behaviour);
        self.send_lies(node, outgoing);
    }

    fn context(&self, node: usize) -> ActorContext<'_> {
        ActorContext {
            now_ms: self.now,
            rng: self.rng(&[3, node as u64, self.next_id]),
            number: node,
            nodes: self.nodes.len(),
            here: &self.nodes[node],
            chain: self.chain,
            sim_epoch: self.epochs.at(self.nodes[node].finalized.epoch),
        }
    }

    /// Ends the fault phase, and shares the core's pending entries among its nodes.
    fn heal(&mut self, core: u64) {
        self.core = Some(core);
        self.partitions.clear();
        let is_core = |node: &usize| (core >> node) & 1 == 1;
        let nodes: Vec<usize> = (0..self.nodes.len()).collect();
        let shared: BTreeSet<u64> =
            nodes.iter().filter(|node| is_core(node)).flat_map(|node| self.nodes[*node].mempool.iter().copied()).collect();
        for node in nodes {
            let here = &mut self.nodes[node];
            here.faults = ActiveFaults { write_ms: here.faults.write_ms, ..Default::default() };
            if is_core(&node) {
                let finalized = &here.finalized;
                here.mempool.extend(shared.iter().filter(|entry| finalized.wants(**entry)));
            }
            self.wake(node);
        }
        self.offer_again(core);
    }

    fn apply_permanent_fault(&mut self, node: usize, fault: PermanentFault) {
        self.note_fault("fault for good");
        let faults = &mut self.nodes[node].faults;
        match fault {
            PermanentFault::Down => faults.permanently_down = true,
            PermanentFault::CutOff => (faults.deaf, faults.mute) = (true, true),
            PermanentFault::Deaf => faults.deaf = true,
            PermanentFault::Mute => faults.mute = true,
            PermanentFault::DiskFull => faults.disk_full_until = END_MS,
            PermanentFault::DiskSlow => (faults.disk_slow_until, faults.write_ms) = (END_MS, SLOW_DISK_WRITE_MS),
            PermanentFault::Hung => faults.paused_until = END_MS,
            PermanentFault::ClockWrong(by) => (faults.clock_off_until, faults.clock_off_ms) = (END_MS, by),
        }
        if fault == PermanentFault::Down {
            self.crash(node, "for good".to_owned(), END_MS);
        }
    }

    /// Submits a request that an authority should lead. It may be dead, or compete with another request.
    fn request_lead(&mut self, asks: usize, leader: u16, views: u16) {
        self.note_fault("wish to lead");
        let term = self.nodes[asks].finalized.preference.map_or(0, |preference| preference.term) + 1;
        self.submit(LeadRequest { term, leader: AuthorityIndex(leader), views }.to_entry(), u64::MAX);
    }

    fn submit(&mut self, entry: u64, heard_by: u64) {
        for node in 0..self.nodes.len() {
            if (heard_by >> node) & 1 == 1 && self.nodes[node].finalized.wants(entry) {
                self.nodes[node].mempool.insert(entry);
                self.report_work(node);
            }
        }
    }

    /// Returns the nodes that must make progress.
    fn core_nodes(&self) -> impl Iterator<Item = &Node> {
        let core = self.core.unwrap_or(0);
        self.nodes.iter().enumerate().filter(move |(node, _)| (core >> node) & 1 == 1).map(|(_, node)| node)
    }

    /// Whether submissions have ended, and all core nodes are up, idle and at the same height.
    fn is_over(&self) -> bool {
        let Some(core) = self.core.filter(|_| self.now >= SUBMISSIONS_END_MS) else { return false };
        let submitted = |act: &Act| match act.fault {
            Fault::Submit { entry, heard_by } if heard_by & core == core => Some(entry),
            Fault::Change { to } => Some(Change { to }.to_entry()),
            _ => None,
        };
        let last = self.script.acts.iter().rev().find_map(submitted);
        let height = self.core_nodes().map(Node::height).max().unwrap_or(Height(0));
        self.core_nodes().all(|node| {
            let has_last = last.is_none_or(|entry| node.finalized.included.contains(&entry));
            let is_done = node.mempool.is_empty() && !node.pool.has_work();
            node.engine.is_some() && is_done && node.height() == height && has_last
        }) && self.submissions.ballots_are_final()
    }

    /// Whether the core is a quorum in every epoch.
    fn can_finish(&self) -> bool {
        let machines: Vec<usize> = self.core_nodes().map(|node| node.machine).collect();
        self.script.network.has_quorum(&machines)
    }

    fn check_end(&mut self) {
        if self.checker.violation.is_none() && self.now >= FAULT_PHASE_MS && self.can_finish() && !self.is_over() {
            let stand = |node: &Node| {
                let view = node.engine.as_ref().map(|engine| engine.view().0);
                (node.machine, node.finalized.epoch, node.height().0, view, node.mempool.len() + node.pool.len())
            };
            let stand: Vec<_> = self.core_nodes().map(stand).collect();
            self.checker.violate(
                "after the trouble, a healthy quorum agrees and makes new entries final",
                format!("(machine, epoch, height, view, waiting): {stand:?}"),
            );
        }
        let honest = || self.nodes.iter().filter(|node| !node.lies);
        let lost = self
            .checker
            .acknowledged()
            .find(|(entry, height)| honest().any(|node| node.height() >= *height && !node.finalized.included.contains(entry)));
        if let Some((entry, height)) = lost {
            self.checker.violate("an acknowledged entry is never lost", format!("entry {entry} of height {height}"));
        }
    }
}
