//! The participants of a run: authorities, quorum, leader policy, clocks and liars.

use voting_core::epoch::{LeaderPolicy, QuorumRule};

use super::actors::Actor;
use super::epochs::{FIRST_EPOCH, Plan, draw, num_machines};
use super::rng::Rng;
use super::time::{CLOCK_ERROR_MS, Clocks};
use super::{Mutation, Options};
use crate::Routing;

/// The random stream of routings.
const ROUTING_STREAM: u64 = 25;

/// How the engines of a run choose their routing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Routings {
    /// By the size of each epoch, as in production.
    BySize,
    All(Routing),
    /// At random whenever an engine starts, as during upgrades and rollbacks.
    Mixed,
}

impl Routings {
    /// Draws from a stream of its own. A network of a given size runs as it would in production.
    fn draw(seed: u64, options: &Options) -> Self {
        let choices = [Self::BySize, Self::All(Routing::AllToAll), Self::All(Routing::Collector), Self::Mixed];
        if options.authorities.is_some() { Self::BySize } else { Rng::at(seed, &[ROUTING_STREAM]).pick(&choices) }
    }

    /// Whether any engine of an epoch with this many authorities may use collectors.
    pub(super) fn has_collectors(self, authorities: usize) -> bool {
        match self {
            Self::BySize => Routing::for_size(authorities) == Routing::Collector,
            Self::All(routing) => routing == Routing::Collector,
            Self::Mixed => true,
        }
    }

    /// Returns the routing of an engine, unless it keeps its default.
    pub(super) fn of(self, seed: u64, node: usize, incarnation: u32) -> Option<Routing> {
        let mut rng = Rng::at(seed, &[ROUTING_STREAM, node as u64, u64::from(incarnation)]);
        match self {
            Self::BySize => None,
            Self::All(routing) => Some(routing),
            Self::Mixed => Some(rng.pick(&[Routing::AllToAll, Routing::Collector])),
        }
    }
}

/// The network of one run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Network {
    /// Its epochs, in order; there is at least one.
    pub(super) plans: Vec<Plan>,
    pub(super) liars: Vec<(usize, Actor)>,
    /// One per node. Twins are two nodes.
    pub(super) clocks: Vec<Clocks>,
    pub(super) routings: Routings,
}

impl Network {
    pub(super) fn draw(seed: u64, rng: &mut Rng, options: &Options) -> Self {
        let options = &options.with_mutation();
        let n = options.authorities.unwrap_or(rng.within(4, 10) as usize);
        let rule = options.quorum.unwrap_or(match rng.below(3) {
            0 => QuorumRule::Byzantine,
            1 => QuorumRule::Majority,
            _ => QuorumRule::Number(rng.within(n as u64 / 2 + 1, n as u64 - 1) as u16),
        });
        let leader = options.leader.unwrap_or(match rng.below(3) {
            0 => LeaderPolicy::Fixed,
            1 => LeaderPolicy::Elected,
            _ => LeaderPolicy::RoundRobin { term: rng.within(1, 3) as u32 },
        });
        let quorum = rule.threshold(n).unwrap_or(n as u16);
        let tolerated = (2 * usize::from(quorum)).saturating_sub(n + 1).min(n - usize::from(quorum));
        let drawn = if rng.chance(600) { tolerated } else { rng.within(0, tolerated as u64) as usize };
        let (kind, lying) = options.liars.map_or((None, drawn), |(kind, k)| (Some(kind), k));
        // Pick liars at random, because an authority's index determines the views that it leads.
        let mut honest: Vec<usize> = (0..n).collect();
        let mut liars: Vec<(usize, Actor)> = Vec::new();
        for _ in 0..lying.min(n) {
            let machine = honest.remove(rng.below(honest.len() as u64) as usize);
            liars.push((machine, kind.unwrap_or_else(|| rng.pick(&Actor::ALL))));
        }
        liars.sort_unstable();
        let first = Plan::first(n, quorum, leader);
        let lying: Vec<usize> = liars.iter().map(|(machine, _)| *machine).collect();
        // Explicit liars may exceed the tolerance, so the run has only one epoch.
        let plans = if options.liars.is_some() { vec![first] } else { draw(seed, first, &lying) };
        let mut network = Self { plans, liars, clocks: Vec::new(), routings: Routings::draw(seed, options) };
        for _ in network.nodes() {
            let offset_ms = rng.within(0, 2 * CLOCK_ERROR_MS as u64) as i64 - CLOCK_ERROR_MS;
            network.clocks.push(Clocks { rate: rng.within(950, 1_050), offset_ms });
        }
        network
    }

    /// Returns the first epoch's plan.
    pub(super) fn first(&self) -> &Plan {
        &self.plans[0]
    }

    /// The plan of an epoch.
    pub(super) fn plan(&self, epoch: u32) -> Option<&Plan> {
        self.plans.get(epoch.checked_sub(FIRST_EPOCH)? as usize)
    }

    /// Returns the machine of each node. Twins are two nodes on one machine.
    pub(super) fn nodes(&self) -> Vec<usize> {
        (0..num_machines(&self.plans)).flat_map(|i| vec![i; if self.actor(i) == Some(Actor::Twins) { 2 } else { 1 }]).collect()
    }

    /// Returns the smallest quorum of any epoch.
    pub(super) fn quorum(&self) -> usize {
        self.plans.iter().map(|plan| usize::from(plan.quorum)).min().unwrap_or(1)
    }

    /// Whether these machines have a quorum in each epoch.
    pub(super) fn has_quorum(&self, machines: &[usize]) -> bool {
        let members = |plan: &Plan| machines.iter().filter(|machine| plan.has(**machine)).count();
        self.plans.iter().all(|plan| members(plan) >= usize::from(plan.quorum))
    }

    /// How an authority lies, if it does.
    pub(super) fn actor(&self, authority: usize) -> Option<Actor> {
        self.liars.iter().find(|(liar, _)| *liar == authority).map(|(_, actor)| *actor)
    }
}

impl Options {
    /// Applies [`Mutation::QuorumTooSmall`], which changes the network instead of a rule.
    fn with_mutation(self) -> Self {
        if !self.is_mutated(Mutation::QuorumTooSmall) {
            return self;
        }
        Self { authorities: Some(5), quorum: Some(QuorumRule::Number(3)), liars: Some((Actor::Twins, 1)), ..self }
    }
}
