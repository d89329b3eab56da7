//! The model's transitions: three honest authorities, one liar, and an adversarial network.
//!
//! * **The network** has no state. A sent message can be delivered to anyone, any number of times, in any order, or never.
//! * **The liar** has no state either. Any vote that it could sign can arrive at any time. Where it may lead, it proposes several
//!   blocks on every block of an earlier view. This covers every actor of the simulator. A certificate can arrive as soon as the
//!   honest votes and the liar's make a quorum.
//! * **Time** does not pass. There is always work, so timers always run, and can expire at any moment. Resending adds nothing.
//!   Every block is valid at once: rejecting a block has the same effect as a timeout.
//! * **Crashes** happen between steps. A crash between writing and sending equals message loss, and a crash before writing equals
//!   one before the step.
//! * **Votes for one statement arrive together**, unless `one_by_one` is set, and only if they have a visible effect. No
//!   behaviour is lost: accepting a vote depends only on the current view, so a quorum can arrive all at once. A vote that
//!   matters alone, such as a leader's Skip or a contradiction, also arrives alone. A test compares both modes.

use std::collections::BTreeSet;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, OnceLock};

use parking_lot::Mutex;
use stateright::{Model, Property};

use super::compact::{BlockName, CompactStatement, Step};
use super::node::Node;
use super::rules::{self, Verdict};
use super::setup::{QUORUM, Setup};
use super::table::Table;

/// A global state.
#[derive(Clone)]
pub(crate) struct State {
    pub(crate) nodes: [Arc<Node>; 3],
    pub(crate) crashes: u8,
    /// The fingerprint of the state or of its mirror image, whichever is less.
    fingerprint: [u64; 4],
    /// The properties, evaluated on first use.
    verdict: OnceLock<Verdict>,
}

/// A step of one honest authority.
#[derive(Clone)]
pub(crate) struct Action {
    slot: usize,
    step: Step,
    next: Arc<Node>,
}

/// The model.
#[derive(Debug)]
pub(crate) struct System {
    pub(crate) table: Arc<Table>,
    /// The positions of two symmetric authorities.
    alike: Option<(usize, usize)>,
    /// The reachable combinations of votes and commits.
    pub(crate) outcomes: Arc<Mutex<BTreeSet<Outcome>>>,
}

/// The fingerprint of each honest authority's votes and commits. Those of symmetric authorities are sorted.
pub(crate) type Outcome = [u64; 3];

impl System {
    pub(crate) fn new(setup: Setup) -> Self {
        let table = Table::new(setup);
        let honest = setup.honest();
        let place = |authority: u16| honest.iter().position(|honest| *honest == authority);
        let alike = table.alike().and_then(|(one, other)| Some((place(one.0)?, place(other.0)?)));
        Self { table: Arc::new(table), alike, outcomes: Arc::default() }
    }

    fn setup(&self) -> &Setup {
        &self.table.setup
    }

    fn state(&self, nodes: [Arc<Node>; 3], crashes: u8) -> State {
        let plain = [nodes[0].fingerprints.0, nodes[1].fingerprints.0, nodes[2].fingerprints.0, u64::from(crashes)];
        let mut mirrored = [nodes[0].fingerprints.1, nodes[1].fingerprints.1, nodes[2].fingerprints.1, u64::from(crashes)];
        if let Some((one, other)) = self.alike {
            mirrored.swap(one, other);
        }
        let fingerprint = if self.alike.is_some() { plain.min(mirrored) } else { plain };
        State { fingerprint, nodes, crashes, verdict: OnceLock::new() }
    }

    fn note(&self, state: &State) {
        let mut outcome = state.nodes.each_ref().map(|node| node.outcome);
        if let Some((one, other)) = self.alike.filter(|(one, other)| outcome[*one] > outcome[*other]) {
            outcome.swap(one, other);
        }
        self.outcomes.lock().insert(outcome);
    }

    /// Returns all proposals that can exist in this state.
    fn proposals(&self, state: &State) -> Vec<(u16, BlockName)> {
        let mut proposals: Vec<(u16, BlockName)> = state.nodes.iter().flat_map(|node| node.proposals.iter().copied()).collect();
        for view in
            (1..=self.setup().views).filter(|view| self.setup().leaders(&self.table.epoch, *view).contains(&self.setup().liar))
        {
            let below = proposals.iter().map(|(_, name)| *name).filter(|name| u64::from(name.view) < view);
            let mut parents: Vec<BlockName> = below.chain([BlockName::GENESIS]).collect();
            parents.sort_unstable();
            parents.dedup();
            let salts = 0..self.setup().payloads;
            proposals.extend(parents.iter().flat_map(|parent| salts.clone().map(|salt| self.table.lie(view as u8, parent, salt))));
        }
        proposals
    }

    /// Returns all statements that can exist in this state, each with a mask of its signers.
    fn statements(&self, state: &State, proposals: &[(u16, BlockName)]) -> Vec<(CompactStatement, u8)> {
        let mut made: Vec<(CompactStatement, u8)> = rules::tally(state);
        let liar = 1 << self.setup().liar;
        let blocks = proposals.iter().flat_map(|(_, name)| [CompactStatement::Notarize(*name), CompactStatement::Finalize(*name)]);
        made.extend(blocks.chain((1..=self.setup().views as u8).map(CompactStatement::Skip)).map(|word| (word, liar)));
        rules::merge(made)
    }
}

impl Model for System {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![self.state(self.setup().honest().map(|authority| self.table.first(authority)), self.setup().crashes)]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        if self.setup().noted {
            self.note(state);
        }
        let proposals = self.proposals(state);
        let statements = self.statements(state, &proposals);
        for (slot, node) in state.nodes.iter().enumerate() {
            let mut steps = Vec::new();
            let mut push = |step| steps.push(step);
            let (me, head) = (1 << node.machine.me.0, node.commits.last().map_or(0, |block| block.view));
            if node.view <= self.setup().views && node.may_skip {
                push(Step::Timeout);
            }
            if node.machine.wanted.is_some() {
                push(Step::Build);
            }
            if state.crashes > 0 && !node.said.is_empty() {
                push(Step::Restart);
            }
            for (number, block) in &proposals {
                if block.view > head && node.proposals.iter().all(|(own, _)| own != number) {
                    push(Step::Proposal(*number));
                }
            }
            for (word, by) in statements.iter().filter(|(word, _)| word.view() > head) {
                let others = by & !me;
                if self.setup().one_by_one {
                    (0..8)
                        .filter(|author| others & (1 << author) != 0)
                        .for_each(|author| push(Step::Votes { word: *word, by: 1 << author }));
                } else {
                    push(Step::Votes { word: *word, by: others });
                }
                if by.count_ones() >= QUORUM {
                    push(Step::Certificate(*word));
                }
            }
            let lied = |view: &u64| self.setup().leaders(&self.table.epoch, *view).contains(&self.setup().liar);
            (u64::from(head) + 1..=self.setup().views).filter(lied).for_each(|view| push(Step::Exposure(view as u8)));
            node.missing.iter().for_each(|block| push(Step::Block(*block)));
            let further = state.nodes.iter().filter(|other| other.commits.len() > node.commits.len());
            further.filter_map(|other| other.commits.last()).for_each(|tip| push(Step::Chain(tip.number)));
            let followed = self.table.follow(node, &steps);
            actions.extend(followed.into_iter().map(|(step, next)| Action { slot, step, next }));
        }
    }

    fn next_state(&self, state: &State, Action { slot, step, next }: Action) -> Option<State> {
        let mut nodes = state.nodes.clone();
        *nodes.get_mut(slot)? = next;
        Some(self.state(nodes, state.crashes - u8::from(step == Step::Restart)))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        rules::all()
    }
}

impl State {
    /// Returns the value of each property.
    pub(crate) fn verdict(&self) -> &Verdict {
        self.verdict.get_or_init(|| rules::judge(self))
    }
}

impl fmt::Debug for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a{}: {:?}", self.next.machine.me.0, self.step)
    }
}

impl PartialEq for Action {
    fn eq(&self, other: &Self) -> bool {
        (self.slot, self.step) == (other.slot, other.step)
    }
}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.fingerprint.hash(hasher);
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.fingerprint == other.fingerprint
    }
}

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for node in &self.nodes {
            writeln!(f, "a{} in view {} said {:?}, final {:?}", node.machine.me.0, node.view, node.said, node.commits)?;
        }
        Ok(())
    }
}
