//! The election workload: ballots for the control election, and random entries for the others.

use std::collections::BTreeMap;

use voting_core::block::Block;
use voting_core::entry::Entry;
use voting_core::time::Timestamp;

use super::World;
use crate::sim::Mutation;
use crate::sim::elections::{self, Register};
use crate::sim::entries::entries_of;
use crate::sim::queue::Event;

/// An authority stops admitting entries when its work has waited this long without a commit.
const CUT_OFF_MS: u64 = 1_500;
/// An entry that was not admitted is offered again after this delay.
pub(super) const OFFER_RETRY_MS: u64 = 250;
/// After the fault phase, a valid ballot must become final within this time.
const FINAL_WITHIN_MS: u64 = 20_000;

/// The entries that people have submitted.
#[derive(Debug, Default)]
pub(super) struct Submissions {
    /// Ballots of the control election that are not final yet, and when they were cast.
    ballots: BTreeMap<u64, u64>,
    /// Everything else.
    others: Vec<u64>,
    /// The time of the first commit after the fault phase. The deadline for ballots starts then.
    calm_since: Option<u64>,
}

/// Returns an entry's label in the report.
const fn kind(entry: &Entry) -> &'static str {
    match entry {
        Entry::Act(_) => "act of an officer",
        Entry::Certify(_) => "voters certified",
        Entry::Replace(_) => "voter's key replaced",
        Entry::Cast(_) => "ballot in another election",
        Entry::Prefer(_) => "preference in the elections' ledger",
        Entry::Change(_) => "change in the elections' ledger",
        Entry::Accuse(_) => "accusation in the elections' ledger",
        Entry::Trustee(_) => "step of a trustee",
        Entry::Challenge(_) => "test of a seal",
    }
}

impl Submissions {
    pub(super) fn ballots_are_final(&self) -> bool {
        self.ballots.is_empty()
    }
}

impl World {
    /// A voter of the control election votes.
    pub(super) fn vote(&mut self, voter: u64, heard_by: u64) {
        let Some(ballot) = elections::vote(&self.register, voter) else { return };
        let ballot = Register::number(&ballot);
        self.submissions.ballots.insert(ballot, self.now);
        self.offer(ballot, heard_by);
    }

    /// Submits a random entry, based on this node's state.
    pub(super) fn submit_random_entry(&mut self, node: usize, heard_by: u64) {
        self.submit_race(node, heard_by);
        let mut rng = self.rng(&[12, node as u64]);
        let here = &self.nodes[node];
        let Some(entry) = elections::random_entry(&here.finalized.elections, here.agreed_time(self.now), &mut rng) else { return };
        self.note_fault(kind(entry.entry()));
        let entry = Register::number(&entry);
        self.submissions.others.push(entry);
        self.offer(entry, heard_by);
    }

    /// Sometimes starts a race, in the meeting or between a first ballot and its key. Each of its two entries reaches half of the nodes first.
    fn submit_race(&mut self, node: usize, heard_by: u64) {
        const EVERY_OTHER: u64 = u64::MAX / 3;
        const HEAD_START_MS: u64 = 30;
        let mut rng = self.rng(&[44, node as u64]);
        let elections = &self.nodes[node].finalized.elections;
        let race = match rng.below(8) {
            0 | 1 => elections.race(&mut rng),
            2 => elections.first_ballot(&mut rng),
            _ => None,
        };
        let Some((name, entries)) = race else { return };
        self.note_fault(name);
        for (entry, nodes) in entries.iter().zip([EVERY_OTHER, !EVERY_OTHER]) {
            let entry = Register::number(entry);
            self.submissions.others.push(entry);
            for node in (0..self.nodes.len()).filter(|node| (heard_by >> node) & 1 == 1) {
                self.schedule(if (nodes >> node) & 1 == 1 { 1 } else { HEAD_START_MS }, node, Event::Offer { entry });
            }
        }
    }

    /// Checks the meeting in a node's final state.
    pub(super) fn check_meeting(&mut self, node: usize) {
        if let Err(detail) = self.nodes[node].finalized.elections.check_meeting() {
            self.checker.violate("a meeting counts each entitled member once", detail);
        }
    }

    fn offer(&mut self, entry: u64, heard_by: u64) {
        for node in (0..self.nodes.len()).filter(|node| (heard_by >> node) & 1 == 1) {
            self.schedule(1, node, Event::Offer { entry });
        }
    }

    /// Resubmits all pending ballots and all other entries.
    pub(super) fn offer_again(&mut self, heard_by: u64) {
        let submissions: Vec<u64> = self.submissions.ballots.keys().chain(&self.submissions.others).copied().collect();
        submissions.into_iter().for_each(|entry| self.offer(entry, heard_by));
    }

    /// Admits an entry to the node's mempool, unless the node seems to be cut off.
    pub(super) fn take_entry(&mut self, node: usize, entry: u64) {
        let here = &self.nodes[node];
        if here.waiting_since.is_some_and(|since| self.now >= since + CUT_OFF_MS) {
            return self.schedule(OFFER_RETRY_MS, node, Event::Offer { entry });
        }
        let Some(entry) = self.register.get(entry) else { return };
        let time = self.time_of_pool(node);
        let here = &mut self.nodes[node];
        let (tip, now) = (here.finalized.elections.tip(here.finalized.hash), here.local_time(self.now));
        here.pool.set_time(time);
        drop(here.pool.admit(entry, &tip, now)); // no simulated client waits for refusals
    }

    /// Rechecks the entries that the mempool is holding back, or that no block has taken.
    pub(super) fn expire_pool(&mut self, node: usize) {
        let time = self.time_of_pool(node);
        let here = &mut self.nodes[node];
        let (tip, now) = (here.finalized.elections.tip(here.finalized.hash), here.local_time(self.now));
        here.next_expiry_check = None;
        here.pool.set_is_observer(here.is_observer(&self.epochs));
        here.pool.set_time(time);
        drop(here.pool.expire(&tip, now));
    }

    /// Schedules a check of the mempool for its next expiry.
    pub(super) fn schedule_expiry(&mut self, node: usize) {
        let here = &self.nodes[node];
        let Some(due) = here.pool.next_check() else { return };
        let wait = here.true_ms(due.saturating_sub(here.local_time(self.now))) + 1;
        if here.next_expiry_check.is_none_or(|at| at > self.now + wait) {
            self.nodes[node].next_expiry_check = Some(self.now + wait);
            self.schedule(wait, node, Event::ExpirePool);
        }
    }

    fn time_of_pool(&self, node: usize) -> Timestamp {
        if self.script.is_mutated(Mutation::EarlyActsWait) { Timestamp::MAX } else { self.nodes[node].agreed_time(self.now) }
    }

    /// Checks that the control ballots in a final block met their deadline.
    pub(super) fn check_ballot_deadlines(&mut self, block: &Block) {
        let now = self.now;
        if self.core.is_some() {
            self.submissions.calm_since.get_or_insert(now);
        }
        for entry in entries_of(block).unwrap_or_default() {
            let Some(cast_at) = self.submissions.ballots.remove(&entry) else { continue };
            let waited = self.submissions.calm_since.map_or(0, |calm| now - calm.max(cast_at));
            if waited > FINAL_WITHIN_MS {
                let detail = format!("the ballot cast at {cast_at} ms was final after {waited} ms");
                self.checker.violate("valid ballots become final whatever people do", detail);
            }
        }
    }
}
