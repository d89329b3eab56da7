//! Generates a script from a seed.

use voting_core::epoch::LeaderPolicy;

use super::Options;
use super::actors::Actor;
use super::elections::VOTERS;
use super::epochs::FIRST_EPOCH;
use super::faults::{CrashPoint, CrashTrigger, PermanentFault};
use super::network::Network;
use super::rng::Rng;
use super::script::{Act, END_MS, FAULT_PHASE_MS, Fault, Rates, SUBMISSIONS_END_MS, Script};

/// The share of runs in which an authority loses its disk.
const DISK_LOSS_PER_MILLE: u64 = 400;
/// An hour: a clock that far off is wrong for the whole run.
const FAR_OFF_MS: i64 = 3_600_000;

impl Script {
    /// Generates the script for `seed`.
    #[must_use]
    pub fn draw(seed: u64, options: &Options) -> Self {
        let mut rng = Rng::new(seed);
        let network = Network::draw(seed, &mut rng, options);
        let rates = Rates { loss: rng.below(200), doubling: rng.below(100), delay_ms: rng.within(5, 400) };
        let mut generator = Generator { nodes: network.nodes(), network: &network, rng, acts: Vec::new() };
        generator.submissions();
        generator.crashes();
        generator.partitions();
        generator.machines();
        generator.lies();
        generator.healing();
        generator.lost_disks(seed);
        generator.changes(seed);
        generator.people(seed);
        let mut acts = generator.acts;
        acts.sort_by_key(|act| act.at_ms); // stable, so simultaneous acts keep their order
        Self { seed, network, rates, acts, mutation: options.mutation() }
    }
}

/// A script under construction.
struct Generator<'a> {
    nodes: Vec<usize>,
    network: &'a Network,
    rng: Rng,
    acts: Vec<Act>,
}

impl Generator<'_> {
    fn push(&mut self, at_ms: u64, fault: Fault) {
        self.acts.push(Act { at_ms, fault });
    }

    /// Nodes of honest authorities.
    fn honest(&self) -> Vec<usize> {
        (0..self.nodes.len()).filter(|node| self.network.actor(self.nodes[*node]).is_none()).collect()
    }

    fn moment(&mut self) -> u64 {
        self.rng.below(FAULT_PHASE_MS)
    }

    fn submissions(&mut self) {
        let share = self.rng.within(300, 1_000);
        let (mut at, mut entry) = (0, 0);
        while at < SUBMISSIONS_END_MS {
            let hears = |rng: &mut Rng, node: usize| u64::from(at >= FAULT_PHASE_MS || rng.chance(share)) << node;
            let heard_by = (0..self.nodes.len()).fold(0, |mask, node| mask | hears(&mut self.rng, node));
            self.push(at, Fault::Submit { entry, heard_by });
            entry += 1;
            at += self.rng.within(50, 1_500);
        }
        at = 0;
        let elects = self.network.plans.iter().any(|plan| plan.leader == LeaderPolicy::Elected);
        while elects && at < SUBMISSIONS_END_MS {
            for _ in 0..self.rng.within(1, 2) {
                let asks = self.rng.below(self.nodes.len() as u64) as usize;
                let leader = self.rng.below(self.network.first().members.len() as u64) as u16;
                let views = self.rng.within(1, 60) as u16;
                self.push(at, Fault::LeadRequest { asks, leader, views });
            }
            at += self.rng.within(100, 4_000);
        }
    }

    fn crashes(&mut self) {
        use CrashTrigger::{Commit, Now, Proposal, Vote, Write};
        let honest = self.honest();
        let most = if self.rng.chance(200) { 60 } else { 12 };
        for _ in 0..self.rng.below(most) {
            if honest.is_empty() {
                break;
            }
            let node = self.rng.pick(&honest);
            let moment = self.rng.pick(&[Now, Write, Vote, Vote, Proposal, Proposal, Commit]);
            let point = match self.rng.below(5) {
                0 => CrashPoint::BeforeWrite,
                1 => CrashPoint::WithinWrite(self.rng.below(1_000)),
                _ => CrashPoint::After(self.rng.within(0, 1_000)),
            };
            let down_ms = if self.rng.chance(500) { self.rng.within(10, 200) } else { self.rng.within(10, 5_000) };
            let at = self.moment();
            self.push(at, Fault::Crash { node, moment, point, down_ms });
        }
    }

    fn partitions(&mut self) {
        for _ in 0..self.rng.below(8) {
            let (side, one_way) = (self.rng.next(), self.rng.chance(500));
            let (at, for_ms) = (self.moment(), self.rng.within(200, 5_000));
            self.push(at, Fault::Partition { side, one_way, for_ms });
        }
    }

    /// Adds faults of disks, processes and clocks.
    fn machines(&mut self) {
        let honest = self.honest();
        if honest.is_empty() {
            return;
        }
        for _ in 0..self.rng.below(4) {
            let (node, at) = (self.rng.pick(&honest), self.moment());
            let for_ms = self.rng.within(100, 3_000);
            self.push(at, Fault::DiskFull { node, for_ms });
        }
        for _ in 0..self.rng.below(6) {
            let (node, at) = (self.rng.pick(&honest), self.moment());
            let (write_ms, for_ms) = (self.rng.within(2, 600), self.rng.within(500, 8_000));
            self.push(at, Fault::DiskSlow { node, write_ms, for_ms });
        }
        for _ in 0..self.rng.below(4) {
            let (node, at) = (self.rng.pick(&honest), self.moment());
            let for_ms = self.rng.within(100, 6_000);
            self.push(at, Fault::Pause { node, for_ms });
        }
        // Fewer than a quorum, liars included, or the chain itself could run ahead of true time.
        let may_step = self.network.quorum().saturating_sub(1 + self.network.liars.len()).min(2);
        let stepping: Vec<usize> = (0..may_step).map(|_| self.rng.pick(&honest)).collect();
        for node in stepping {
            let at = self.moment();
            let by_ms = self.rng.pick(&[-FAR_OFF_MS, -40_000, -400, 400, 2_000, FAR_OFF_MS]);
            let for_ms = self.rng.within(100, 8_000);
            self.push(at, Fault::ClockStep { node, by_ms, for_ms });
        }
    }

    fn lies(&mut self) {
        for node in 0..self.nodes.len() {
            if !self.network.actor(self.nodes[node]).is_some_and(Actor::needs_ticks) {
                continue;
            }
            let most = self.rng.within(300, 2_000);
            let mut at = self.rng.below(most);
            while at < END_MS {
                self.push(at, Fault::Lie { node });
                // Lies continue after the fault phase, but less often.
                at += if at < FAULT_PHASE_MS { self.rng.within(50, most) } else { self.rng.within(most, 4 * most) };
            }
        }
    }

    /// Makes one authority lose its disk, once or twice. It can only recover with a quorum of healthy peers; two such authorities
    /// could wait for each other.
    fn lost_disks(&mut self, seed: u64) {
        let mut rng = Rng::at(seed, &[9]);
        let core = self.acts.iter().find_map(|act| if let Fault::Heal { core } = act.fault { Some(core) } else { None });
        let core = core.unwrap_or(0);
        let without = |out: usize| -> Vec<usize> {
            let stays = |node: &usize| *node != out && (core >> node) & 1 == 1;
            (0..self.nodes.len()).filter(stays).map(|node| self.nodes[node]).collect()
        };
        let mut able = self.honest();
        able.retain(|node| self.network.has_quorum(&without(*node)));
        if able.is_empty() || !rng.chance(DISK_LOSS_PER_MILLE) {
            return;
        }
        let node = rng.pick(&able);
        for _ in 0..rng.within(1, 2) {
            let (at, down_ms) = (rng.below(FAULT_PHASE_MS), rng.within(10, 2_000));
            self.push(at, Fault::DiskLost { node, down_ms });
        }
    }

    /// Adds epoch changes, during or after the fault phase. Every node receives them.
    fn changes(&mut self, seed: u64) {
        let mut rng = Rng::at(seed, &[11]);
        let mut at: Vec<u64> = self.network.plans.iter().skip(1).map(|_| rng.below(SUBMISSIONS_END_MS)).collect();
        at.sort_unstable();
        for (to, at) in (FIRST_EPOCH + 1..).zip(at) {
            self.push(at, Fault::Change { to });
        }
    }

    /// Adds ballots for the control election, and random entries for the others. After the fault phase, every node receives them.
    fn people(&mut self, seed: u64) {
        let mut rng = Rng::at(seed, &[13]);
        let (nodes, share) = (self.nodes.len(), rng.within(300, 1_000));
        let heard_by = |rng: &mut Rng, at: u64| {
            (0..nodes).fold(0, |mask, node| mask | u64::from(at >= FAULT_PHASE_MS || rng.chance(share)) << node)
        };
        for voter in 0..VOTERS {
            let at = rng.below(SUBMISSIONS_END_MS);
            let heard_by = heard_by(&mut rng, at);
            self.push(at, Fault::Vote { voter, heard_by });
        }
        let (mut at, most) = (0, rng.within(500, 3_000));
        while at < SUBMISSIONS_END_MS {
            let (asks, heard_by) = (rng.below(nodes as u64) as usize, heard_by(&mut rng, at));
            self.push(at, Fault::RandomEntry { asks, heard_by });
            at += rng.within(20, most);
        }
    }

    /// Chooses the core, and permanent faults for the other honest nodes.
    fn healing(&mut self) {
        let mut rest = self.honest();
        let quorum = usize::from(self.network.first().quorum);
        let core_size =
            if self.rng.chance(600) { quorum } else { self.rng.within(quorum as u64, self.nodes.len() as u64) as usize };
        let mut core = 0_u64;
        for _ in 0..core_size.min(rest.len()) {
            core |= 1 << rest.remove(self.rng.below(rest.len() as u64) as usize);
        }
        // The core must be a quorum in later epochs too.
        let machines = |core: u64| -> Vec<usize> {
            (0..self.nodes.len()).filter(|node| (core >> node) & 1 == 1).map(|node| self.nodes[node]).collect()
        };
        while !rest.is_empty() && !self.network.has_quorum(&machines(core)) {
            core |= 1 << rest.remove(0);
        }
        self.push(FAULT_PHASE_MS, Fault::Heal { core });
        for node in rest {
            let wrong = self.rng.pick(&[-FAR_OFF_MS, 5_000, FAR_OFF_MS]);
            let fault = match self.rng.below(9) {
                0 => continue, // as healthy as the core
                1 => PermanentFault::Down,
                2 => PermanentFault::CutOff,
                3 => PermanentFault::Deaf,
                4 => PermanentFault::Mute,
                5 => PermanentFault::DiskFull,
                6 => PermanentFault::DiskSlow,
                7 => PermanentFault::Hung,
                _ => PermanentFault::ClockWrong(wrong),
            };
            self.push(FAULT_PHASE_MS, Fault::Permanent { node, fault });
        }
    }
}
