//! The epochs of a run, with their members and keys.

use std::sync::Arc;

use voting_core::crypto::SigningKey;
use voting_core::epoch::{Authority, Epoch, LeaderPolicy, QuorumRule, Timers};
use voting_core::ids::{AuthorityIndex, Digest};

use super::rng::Rng;
use crate::OBSERVER;

/// Number of the first epoch; liars pretend that there was one before it.
pub(super) const FIRST_EPOCH: u32 = 1;
/// The share of runs in which the authorities change.
const EPOCH_CHANGE_PER_MILLE: u64 = 500;
/// The maximum number of epoch changes in a run.
const CHANGES_MAX: u64 = 3;
/// The number of attempts to draw an epoch that tolerates the run's liars.
const DRAW_ATTEMPTS_MAX: usize = 5;
/// Bounds the growth of an epoch, so that runs with changes are no slower than others.
const AUTHORITIES_MAX: usize = 10;

/// An authority of an epoch: a machine and the generation of its key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Member {
    pub(super) machine: usize,
    key: u64,
}

impl Member {
    fn key(self) -> SigningKey {
        let machine = (self.machine as u64).to_le_bytes();
        let seed = match self.key {
            0 => Digest::of_parts("voting/sim-key/v1", &[&machine]),
            later => Digest::of_parts("voting/sim-key/v1", &[&machine, &later.to_le_bytes()]),
        };
        SigningKey::from_seed(seed.0)
    }
}

/// The randomly drawn parameters of an epoch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Plan {
    pub(super) members: Vec<Member>,
    pub(super) quorum: u16,
    pub(super) leader: LeaderPolicy,
    /// How it differs from the one before.
    pub(super) change: &'static str,
}

impl Plan {
    pub(super) fn first(authorities: usize, quorum: u16, leader: LeaderPolicy) -> Self {
        let members = (0..authorities).map(|machine| Member { machine, key: 0 }).collect();
        Self { members, quorum, leader, change: "founded" }
    }

    pub(super) fn has(&self, machine: usize) -> bool {
        self.members.iter().any(|member| member.machine == machine)
    }

    /// Draws the next epoch by adding, removing, re-keying or reordering authorities. Returns `None` if it would not tolerate its
    /// liars.
    fn next(&self, rng: &mut Rng, machines: usize, liars: &[usize]) -> Option<Self> {
        let mut next = self.clone();
        let n = self.members.len() as u64;
        let at = rng.below(n) as usize;
        next.change = match rng.below(4) {
            0 if self.members.len() < AUTHORITIES_MAX => {
                next.members.insert(at, Member { machine: machines, key: 0 });
                "authority added"
            }
            1 if n > 4 => {
                next.members.remove(at);
                "authority removed"
            }
            2 => {
                next.members[at].key += 1;
                "authority re-keyed"
            }
            _ => {
                next.members.rotate_left(at);
                "authorities reordered"
            }
        };
        let n = next.members.len();
        let rule = if rng.chance(500) { QuorumRule::Byzantine } else { QuorumRule::Majority };
        next.quorum = rule.threshold(n).ok()?;
        next.leader = rng.pick(&[LeaderPolicy::Fixed, LeaderPolicy::Elected, LeaderPolicy::RoundRobin { term: 2 }]);
        let lying = next.members.iter().filter(|member| liars.contains(&member.machine)).count();
        let quorum = usize::from(next.quorum);
        (2 * quorum > n + lying && quorum + lying <= n).then_some(next)
    }
}

/// Returns the number of machines. Authority n of the first epoch is machine n; later machines get the following numbers.
pub(super) fn num_machines(plans: &[Plan]) -> usize {
    plans.iter().flat_map(|plan| &plan.members).map(|member| member.machine + 1).max().unwrap_or(0)
}

/// Draws all epochs of a run.
pub(super) fn draw(seed: u64, first: Plan, liars: &[usize]) -> Vec<Plan> {
    let mut rng = Rng::at(seed, &[10]);
    let mut plans = vec![first];
    if !rng.chance(EPOCH_CHANGE_PER_MILLE) {
        return plans;
    }
    for _ in 0..rng.within(1, CHANGES_MAX) {
        let machines = num_machines(&plans);
        let next = plans.last().and_then(|last| (0..DRAW_ATTEMPTS_MAX).find_map(|_| last.next(&mut rng, machines, liars)));
        plans.extend(next);
    }
    plans
}

/// An epoch with its members' secret keys.
#[derive(Debug)]
pub(super) struct SimEpoch {
    pub(super) epoch: Arc<Epoch>,
    /// The machine of each authority.
    pub(super) members: Vec<Member>,
    pub(super) keys: Vec<SigningKey>,
}

impl SimEpoch {
    /// Returns a machine's authority index, if it is a member.
    pub(super) fn seat(&self, machine: usize) -> Option<AuthorityIndex> {
        self.members.iter().position(|member| member.machine == machine).map(|at| AuthorityIndex(at as u16))
    }

    /// Returns a machine's address in this epoch. Non-members are numbered after the members.
    pub(super) fn index_of(&self, machine: usize) -> AuthorityIndex {
        self.seat(machine).unwrap_or(AuthorityIndex((self.members.len() + machine) as u16))
    }

    /// The inverse of [`Self::index_of`].
    pub(super) fn machine_of(&self, index: AuthorityIndex) -> usize {
        let index = usize::from(index.0);
        self.members.get(index).map_or_else(|| index.saturating_sub(self.members.len()), |member| member.machine)
    }

    /// The name of an authority.
    pub(super) fn name(&self, index: AuthorityIndex) -> String {
        format!("a{}", self.machine_of(index))
    }
}

/// All epochs of a run, in order.
#[derive(Debug)]
pub(super) struct SimEpochs(Vec<SimEpoch>);

impl SimEpochs {
    pub(super) fn of(plans: &[Plan]) -> Self {
        let sim_epoch = |(number, plan): (u32, &Plan)| {
            let keys: Vec<SigningKey> = plan.members.iter().map(|member| member.key()).collect();
            let named =
                |(member, key): (&Member, &SigningKey)| Authority { name: format!("a{}", member.machine), key: key.public() };
            let authorities = plan.members.iter().zip(&keys).map(named).collect();
            let epoch = Epoch { number, authorities, quorum: plan.quorum, leader: plan.leader, timers: Timers::default() };
            SimEpoch { epoch: Arc::new(epoch), members: plan.members.clone(), keys }
        };
        Self((FIRST_EPOCH..).zip(plans).map(sim_epoch).collect())
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &SimEpoch> {
        self.0.iter()
    }

    pub(super) fn get(&self, number: u32) -> Option<&SimEpoch> {
        self.0.get(number.checked_sub(FIRST_EPOCH)? as usize)
    }

    /// Like [`Self::get`], for an epoch that is known to exist.
    pub(super) fn at(&self, number: u32) -> &SimEpoch {
        &self.0[(number - FIRST_EPOCH) as usize]
    }

    /// Returns a machine's index and key in an epoch. An observer uses its most recent key, or else its first.
    pub(super) fn seat(&self, number: u32, machine: usize) -> (AuthorityIndex, SigningKey) {
        let upto = self.0.iter().take((number + 1 - FIRST_EPOCH) as usize).rev();
        let key = upto.chain(&self.0).find_map(|sim_epoch| Some(sim_epoch.keys[usize::from(sim_epoch.seat(machine)?.0)].clone()));
        let me = self.at(number).seat(machine).unwrap_or(OBSERVER);
        (me, key.unwrap_or_else(|| Member { machine, key: 0 }.key()))
    }
}
