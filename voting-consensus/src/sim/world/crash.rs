//! Node crashes: at a planned step, during a write, or on a full disk.

use super::World;
use crate::journal::Record;
use crate::sim::disk::{Batch, Disk};
use crate::sim::faults::{CrashPoint, CrashTrigger, PlannedCrash};
use crate::sim::queue::Event;
use crate::sim::trace::EventKind;
use crate::{Message, Output};

/// The longest downtime after a full disk.
const RETRY_MS: u64 = 1_000;

impl World {
    /// Crashes the node now, or arms the crash for a later step.
    pub(super) fn plan_crash(&mut self, node: usize, planned: PlannedCrash) {
        if planned.moment != CrashTrigger::Now {
            self.nodes[node].faults.crash = Some(planned);
            return;
        }
        if self.nodes[node].engine.is_none() {
            return;
        }
        let Some(batch) = self.nodes[node].writing.take() else {
            self.note_fault("crash between two steps");
            return self.crash(node, "between two steps".to_owned(), planned.down_ms);
        };
        let share = match planned.point {
            CrashPoint::BeforeWrite => 0,
            CrashPoint::WithinWrite(share) | CrashPoint::After(share) => share,
        };
        self.tear(node, &batch, share, planned.down_ms);
    }

    /// Takes the planned crash if this batch triggers it.
    pub(super) fn due_crash(&mut self, node: usize, batch: &Batch) -> Option<PlannedCrash> {
        let planned = self.nodes[node].faults.crash?;
        let me = self.nodes[node].seat;
        let votes = |message: &Message| matches!(message, Message::Vote(vote) if vote.authority == me);
        let sends = |is: &dyn Fn(&Message) -> bool| {
            batch
                .rest
                .iter()
                .any(|output| matches!(output, Output::Broadcast(message) | Output::Send { message, .. } if is(message)))
        };
        let is_due = match planned.moment {
            CrashTrigger::Now => true,
            CrashTrigger::Write => batch.writes(),
            CrashTrigger::Vote => sends(&votes),
            CrashTrigger::Proposal => sends(&|message| matches!(message, Message::Proposal(_))),
            CrashTrigger::Commit => !batch.commits.is_empty(),
        };
        if is_due {
            self.nodes[node].faults.crash = None;
        }
        is_due.then_some(planned)
    }

    pub(super) fn crash_within(&mut self, node: usize, batch: Batch, planned: PlannedCrash) {
        match planned.point {
            CrashPoint::BeforeWrite => {
                self.note_fault("crash before the journal is durable");
                self.crash(node, "before it has written anything down".to_owned(), planned.down_ms);
            }
            CrashPoint::WithinWrite(share) => self.tear(node, &batch, share, planned.down_ms),
            CrashPoint::After(share) => {
                self.write(node, &batch);
                let actions = self.actions(node, &batch.rest);
                let mut budget = actions * share / 1_000;
                let interrupted = self.carry_out(node, batch.rest, &mut budget);
                self.note_fault("crash between two outputs");
                let how = match interrupted {
                    Some(interrupted) => self.describe_partial(&interrupted),
                    None if share == 1_000 => "when everything is sent".to_owned(),
                    None => "when all is written and not all is sent".to_owned(),
                };
                self.crash(node, how, planned.down_ms);
            }
        }
    }

    /// Crashes the node during a write, leaving part of the batch on disk.
    fn tear(&mut self, node: usize, batch: &Batch, share: u64, down_ms: u64) {
        self.note_fault("crash within a write");
        let kept = self.nodes[node].disk.tear(batch, share);
        let records: Vec<(u32, Record)> = batch.decoded().take(kept).collect();
        records.iter().for_each(|(epoch, record)| self.checker.on_write(*epoch, record));
        let how = format!("while it writes: {kept} of {} records are on its disk", batch.records.len());
        self.crash(node, how, down_ms);
    }

    /// Crashes the node, and erases its journal and ledger.
    pub(super) fn lose_disk(&mut self, node: usize, down_ms: u64) {
        self.note_fault("disk lost");
        self.crash(node, "and loses its disk".to_owned(), down_ms);
        self.nodes[node].disk = Disk::lost();
        self.nodes[node].flushed = None;
        self.checker.on_disk_loss(node, self.nodes[node].machine);
    }

    pub(super) fn disk_full(&mut self, node: usize, batch: &Batch) {
        self.note_fault("disk full");
        let share = self.rng(&[7, node as u64]).below(1_000);
        let down_ms = self.rng(&[8, node as u64]).within(50, RETRY_MS);
        let kept = self.nodes[node].disk.tear(batch, share);
        let records: Vec<(u32, Record)> = batch.decoded().take(kept).collect();
        records.iter().for_each(|(epoch, record)| self.checker.on_write(*epoch, record));
        self.crash(node, "by its full disk".to_owned(), down_ms);
    }

    pub(super) fn crash(&mut self, node: usize, how: String, down_ms: u64) {
        let Some(engine) = &self.nodes[node].engine else { return };
        let leads = (engine.current_leader() == self.nodes[node].seat).then(|| engine.view().0);
        self.fold_trace(how.as_bytes());
        self.trace(|world| EventKind::Crash { node: world.name(node), leads, how });
        self.nodes[node].stop();
        self.schedule(down_ms, node, Event::Restart);
    }
}
