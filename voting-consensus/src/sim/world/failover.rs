//! Measures how long a healthy network takes to replace a dead leader.

use std::time::Duration;

use voting_core::epoch::{LeaderPolicy, QuorumRule};

use super::World;
use crate::Routing;
use crate::leader::leader;
use crate::sim::epochs::{FIRST_EPOCH, Plan};
use crate::sim::faults::{CrashPoint, CrashTrigger, PlannedCrash};
use crate::sim::network::{Network, Routings};
use crate::sim::node::Node;
use crate::sim::rng::Rng;
use crate::sim::script::{Act, END_MS, Fault, Rates, Script};
use crate::sim::time::Clocks;

/// Messages take up to this long, in milliseconds. None is lost.
pub const FAILOVER_DELAY_MS: u64 = 20;
/// The range of times at which the leader dies.
const DEATH_MS: (u64, u64) = (500, 1_500);
/// Entries come in at most this far apart, in milliseconds, so that there is always work.
const PAUSE_MS: u64 = 60;

/// Kills the leader of a healthy network at a random moment, and returns the time until a block of a later leader is final.
/// Returns `None` if that never happens.
///
/// The network uses the `fixed` leader policy and the default timeouts. Each node's timers run up to 5 % fast or slow.
#[must_use]
pub fn failover(seed: u64, authorities: usize) -> Option<Duration> {
    failover_with(seed, authorities, Routing::for_size(authorities))
}

/// Like [`failover`], with the given routing instead of the default.
#[must_use]
pub fn failover_with(seed: u64, authorities: usize, routing: Routing) -> Option<Duration> {
    let mut rng = Rng::new(seed);
    let mut world = World::new(&healthy(seed, authorities, routing, &mut rng), false);
    let death = rng.within(DEATH_MS.0, DEATH_MS.1);
    world.begin();
    while world.now < death {
        if !world.advance() {
            return None;
        }
    }
    let died_ms = world.now;
    let furthest = world.nodes.iter().filter_map(|node| node.engine.as_ref()).max_by_key(|engine| engine.view())?;
    let (view, dead) = (furthest.view(), furthest.current_leader());
    let at = world.nodes.iter().position(|node| node.seat == dead)?;
    world.plan_crash(at, PlannedCrash { moment: CrashTrigger::Now, point: CrashPoint::BeforeWrite, down_ms: END_MS });
    loop {
        let epoch = &world.epochs.at(FIRST_EPOCH).epoch;
        let is_next = |node: &Node| {
            let last = node.disk.blocks.last().map(|last| &last.block.header);
            last.is_some_and(|last| last.view >= view && leader(epoch, last.view, last.height, None) != dead)
        };
        if world.nodes.iter().any(is_next) {
            return Some(Duration::from_millis(world.now - died_ms));
        }
        if world.now >= END_MS || !world.advance() {
            return None;
        }
    }
}

/// Returns a script with constant work and no faults.
fn healthy(seed: u64, authorities: usize, routing: Routing, rng: &mut Rng) -> Script {
    let quorum = QuorumRule::Byzantine.threshold(authorities).unwrap_or(authorities as u16);
    let clocks = (0..authorities).map(|_| Clocks { rate: rng.within(950, 1_050), offset_ms: 0 }).collect();
    let plans = vec![Plan::first(authorities, quorum, LeaderPolicy::Fixed)];
    let network = Network { plans, liars: Vec::new(), clocks, routings: Routings::All(routing) };
    let mut acts = Vec::new();
    let mut at_ms = 0;
    while at_ms < DEATH_MS.1 + 10_000 {
        acts.push(Act { at_ms, fault: Fault::Submit { entry: acts.len() as u64, heard_by: u64::MAX } });
        at_ms += rng.within(1, PAUSE_MS);
    }
    let rates = Rates { loss: 0, doubling: 0, delay_ms: FAILOVER_DELAY_MS };
    Script { seed, network, rates, acts, mutation: None }
}
