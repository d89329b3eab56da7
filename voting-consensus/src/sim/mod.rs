//! A deterministic simulator: the real engine, and everything around it under the control of one seed.
//!
//! ```text
//!  seed ──draw──▶ Script ──▶ World ──▶ Report, trace
//!                (network,    │  ▲
//!                 rates,      ▼  │ Input / Output
//!                 acts)     Engine × n   ──what is sent, written, committed──▶ Checker
//! ```
//!
//! The network, disks, clocks and processes fail as the [`Script`] dictates, and some authorities lie ([`Actor`]). After the
//! *fault phase*, a quorum called the *core* is healed, and must make new entries final. The other nodes may stay faulty.
//!
//! A message's fate depends only on the seed, its link and its sequence number. So acts can be removed from a script one by
//! one: [`shrink()`] finds the fewest that still violate the same invariant.
//!
//! ```
//! let report = voting_consensus::sim::run(7, &Default::default());
//! assert_eq!(report.violation, None);
//! ```

mod actors;
mod app;
mod blocks;
mod disk;
mod elections;
mod entries;
mod epochs;
mod faults;
mod generate;
mod invariants;
mod limits;
mod meeting;
mod network;
mod node;
mod page;
mod queue;
mod rng;
mod script;
mod shrink;
mod time;
mod totals;
mod trace;
mod verifier;
mod world;

use std::collections::BTreeMap;
use std::time::Duration;

use voting_core::epoch::{LeaderPolicy, QuorumRule};

pub use crate::mutation::Mutation;
pub use actors::Actor;
pub use invariants::Violation;
pub use limits::{AUTHORITIES, OptionsError};
pub use page::page;
pub use script::Script;
pub use shrink::shrink;
pub use totals::{Totals, try_run};
pub use trace::{EventKind, TraceEvent};
pub use world::failover::{FAILOVER_DELAY_MS, failover, failover_with};

#[allow(deprecated, reason = "released path")]
pub use crate::deprecated::Happening;

/// The parameters of a run. The seed determines each one that is `None`.
#[derive(Debug, Clone, Copy, Default)]
pub struct Options {
    /// The initial number of authorities. The seed picks 4 to 10, and their routing. Setting this keeps the default routing.
    pub authorities: Option<usize>,
    /// The initial quorum rule.
    pub quorum: Option<QuorumRule>,
    /// The initial leader policy.
    pub leader: Option<LeaderPolicy>,
    /// The kind and number of liars, which may exceed what the quorum tolerates. Setting this disables epoch changes.
    pub liars: Option<(Actor, usize)>,
    /// A deliberate defect.
    #[cfg(feature = "mutations")]
    pub mutation: Option<Mutation>,
}

impl Options {
    #[cfg(feature = "mutations")]
    const fn mutation(&self) -> Option<Mutation> {
        self.mutation
    }

    #[cfg(not(feature = "mutations"))]
    const fn mutation(&self) -> Option<Mutation> {
        None
    }

    fn is_mutated(&self, mutation: Mutation) -> bool {
        self.mutation() == Some(mutation)
    }
}

/// The outcome of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Report {
    /// Its seed.
    pub seed: u64,
    /// The initial number of authorities.
    pub authorities: usize,
    /// The initial quorum.
    pub quorum: u16,
    /// The lying authorities and their behaviours.
    pub liars: Vec<(usize, Actor)>,
    /// Time that passed in the simulation.
    pub virtual_time: Duration,
    /// The number of blocks that are final at any node.
    pub blocks: usize,
    /// The number of entries in those blocks.
    pub entries: usize,
    /// Faults that took place, by kind.
    pub faults: BTreeMap<&'static str, u64>,
    /// A hash of all messages, commits and crashes. Equal seeds and options give equal hashes.
    pub trace_hash: u64,
    /// The first violated invariant, if any.
    pub violation: Option<Violation>,
}

/// Runs one seed.
#[must_use]
pub fn run(seed: u64, options: &Options) -> Report {
    run_script(&Script::draw(seed, options))
}

/// Runs a script.
#[must_use]
pub fn run_script(script: &Script) -> Report {
    world::World::new(script, false).run().0
}

/// Runs a script, and also returns its events in order.
#[must_use]
pub fn trace(script: &Script) -> (Report, Vec<TraceEvent>) {
    world::World::new(script, true).run()
}

/// Returns a node's name, such as `a0`. The second twin is `a0'`.
fn node_name(node: usize, nodes: &[usize]) -> String {
    let machine = nodes.get(node).copied().unwrap_or_default();
    let is_second = node > 0 && nodes.get(node - 1) == Some(&machine);
    format!("a{machine}{}", if is_second { "'" } else { "" })
}
