//! The script: the faults and submissions of a run, generated before it starts.
//!
//! The fate of single messages is not in the script, so [`super::shrink()`] can remove acts without changing other random draws.

use std::fmt;

use super::Mutation;
use super::faults::{CrashPoint, CrashTrigger, PermanentFault};
use super::network::{Network, Routings};
use crate::Routing;

/// The end of the fault phase.
pub(super) const FAULT_PHASE_MS: u64 = 20_000;
/// The end of submissions.
pub(super) const SUBMISSIONS_END_MS: u64 = 30_000;
/// The end of the run: several maximum timeouts after the fault phase.
pub(super) const END_MS: u64 = 140_000;

/// The rates of message faults, per thousand.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Rates {
    pub(super) loss: u64,
    pub(super) doubling: u64,
    /// Longest delay of a message, in milliseconds.
    pub(super) delay_ms: u64,
}

/// An external event. `heard_by`, `side` and `core` are bit masks of node indices.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Submit {
        entry: u64,
        heard_by: u64,
    },
    LeadRequest {
        asks: usize,
        leader: u16,
        views: u16,
    },
    /// The change to epoch `to` is submitted.
    Change {
        to: u32,
    },
    /// A voter of the control election votes.
    Vote {
        voter: u64,
        heard_by: u64,
    },
    /// A random election entry is submitted, based on one node's state.
    RandomEntry {
        asks: usize,
        heard_by: u64,
    },
    Crash {
        node: usize,
        moment: CrashTrigger,
        point: CrashPoint,
        down_ms: u64,
    },
    Partition {
        side: u64,
        one_way: bool,
        for_ms: u64,
    },
    DiskFull {
        node: usize,
        for_ms: u64,
    },
    /// The node crashes, and restarts with an empty disk.
    DiskLost {
        node: usize,
        down_ms: u64,
    },
    DiskSlow {
        node: usize,
        write_ms: u64,
        for_ms: u64,
    },
    Pause {
        node: usize,
        for_ms: u64,
    },
    ClockStep {
        node: usize,
        by_ms: i64,
        for_ms: u64,
    },
    /// A liar gets a turn to send messages unprompted.
    Lie {
        node: usize,
    },
    /// The fault phase ends. The nodes in `core` must now make progress.
    Heal {
        core: u64,
    },
    Permanent {
        node: usize,
        fault: PermanentFault,
    },
}

impl Fault {
    /// Returns the fault's name, the mask of affected nodes, and its duration if it has one.
    pub(super) const fn outline(&self) -> (&'static str, u64, Option<u64>) {
        match *self {
            Self::Submit { .. } => ("submit", 0, None),
            Self::LeadRequest { .. } => ("wish", 0, None),
            Self::Change { .. } => ("change", 0, None),
            Self::Vote { .. } => ("vote", 0, None),
            Self::RandomEntry { .. } => ("whim", 0, None),
            Self::Heal { .. } => ("heal", 0, None),
            Self::Lie { node } => ("lie", 1 << node, None),
            Self::Crash { node, down_ms, .. } => ("crash", 1 << node, Some(down_ms)),
            Self::Partition { side, for_ms, .. } => ("partition", side, Some(for_ms)),
            Self::DiskFull { node, for_ms } => ("disk_full", 1 << node, Some(for_ms)),
            Self::DiskLost { node, down_ms } => ("disk_lost", 1 << node, Some(down_ms)),
            Self::DiskSlow { node, for_ms, .. } => ("disk_slow", 1 << node, Some(for_ms)),
            Self::Pause { node, for_ms } => ("pause", 1 << node, Some(for_ms)),
            Self::ClockStep { node, for_ms, .. } => ("clock", 1 << node, Some(for_ms)),
            Self::Permanent { node, .. } => ("lasting", 1 << node, None),
        }
    }
}

/// A fault and its moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Act {
    pub(super) at_ms: u64,
    pub(super) fault: Fault,
}

/// The complete input of a run: the network, and a list of timed faults and submissions, called *acts*.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Script {
    pub(super) seed: u64,
    pub(super) network: Network,
    pub(super) rates: Rates,
    pub(super) acts: Vec<Act>,
    pub(super) mutation: Option<Mutation>,
}

impl Script {
    /// Returns the number of acts.
    #[must_use]
    pub fn len(&self) -> usize {
        self.acts.len()
    }

    /// Whether the script has no acts.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.acts.is_empty()
    }

    /// Gives every engine this routing.
    #[must_use]
    pub const fn with_routing(mut self, routing: Routing) -> Self {
        self.network.routings = Routings::All(routing);
        self
    }

    /// Gives each engine a random routing, anew after each crash.
    #[must_use]
    pub const fn with_mixed_routing(mut self) -> Self {
        self.network.routings = Routings::Mixed;
        self
    }

    pub(super) fn is_mutated(&self, mutation: Mutation) -> bool {
        self.mutation == Some(mutation)
    }

    /// Returns the number of machines whose clock is wrong at some time.
    pub(super) fn wrong_clocks(&self) -> usize {
        let nodes = self.network.nodes();
        let stepped = |act: &Act| match act.fault {
            Fault::ClockStep { node, .. } | Fault::Permanent { node, fault: PermanentFault::ClockWrong(_) } => {
                nodes.get(node).copied()
            }
            _ => None,
        };
        let mut stepped: Vec<usize> = self.acts.iter().filter_map(stepped).collect();
        stepped.sort_unstable();
        stepped.dedup();
        stepped.len()
    }
}

/// Names of the nodes in a mask.
fn named(mask: u64, nodes: &[usize]) -> String {
    let names: Vec<_> = (0..nodes.len()).filter(|node| (mask >> node) & 1 == 1).map(|node| super::node_name(node, nodes)).collect();
    if names.is_empty() { "nobody".to_owned() } else { names.join(", ") }
}

/// Describes an act in one line. `nodes` holds the machine of each node.
pub(super) fn describe(act: &Act, network: &Network, nodes: &[usize]) -> String {
    let name = |node: usize| super::node_name(node, nodes);
    match act.fault {
        Fault::Submit { entry, heard_by } => format!("entry {entry} is submitted; heard by {}", named(heard_by, nodes)),
        Fault::LeadRequest { asks, leader, views } => {
            format!("{} hears the wish that a{leader} lead for {views} views", name(asks))
        }
        Fault::Change { to } => {
            let what = network.plan(to).map_or("nothing", |plan| plan.change);
            format!("the change to epoch {to} is submitted: {what}")
        }
        Fault::Vote { voter, heard_by } => format!("voter {voter} votes; heard by {}", named(heard_by, nodes)),
        Fault::RandomEntry { asks, heard_by } => {
            format!("somebody acts on what {} shows; heard by {}", name(asks), named(heard_by, nodes))
        }
        Fault::Crash { node, moment, point, down_ms } => {
            format!("{} will be killed {point} of {moment}, and be down for {down_ms} ms", name(node))
        }
        Fault::Partition { side, one_way, for_ms } => {
            let which = if one_way { "nothing gets out of" } else { "nothing gets into or out of" };
            format!("{which} {{{}}} for {for_ms} ms", named(side, nodes))
        }
        Fault::DiskFull { node, for_ms } => format!("the disk of {} is full for {for_ms} ms", name(node)),
        Fault::DiskLost { node, down_ms } => format!("{} loses its disk, and is down for {down_ms} ms", name(node)),
        Fault::DiskSlow { node, write_ms, for_ms } => {
            format!("the disk of {} takes {write_ms} ms a write for {for_ms} ms", name(node))
        }
        Fault::Pause { node, for_ms } => format!("{} hangs for {for_ms} ms", name(node)),
        Fault::ClockStep { node, by_ms, for_ms } => format!("the clock of {} is off by {by_ms} ms for {for_ms} ms", name(node)),
        Fault::Lie { node } => format!("{} thinks of a lie", name(node)),
        Fault::Heal { core } => format!("the trouble ends; {} must finish", named(core, nodes)),
        Fault::Permanent { node, fault } => format!("{} {fault} for good", name(node)),
    }
}

impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Rates { loss, doubling, delay_ms } = self.rates;
        let nodes = self.network.nodes();
        writeln!(f, "           of 1,000 messages {loss} are lost, {doubling} doubled; the longest delay is {delay_ms} ms")?;
        for act in &self.acts {
            writeln!(f, "{:>8.3} s  {}", act.at_ms as f64 / 1_000.0, describe(act, &self.network, &nodes))?;
        }
        Ok(())
    }
}
