//! Turns the actions of nodes into trace events.

use voting_core::certificate::{Certificate, Statement};
use voting_core::ids::BlockHash;

use super::World;
use super::links::vote_kind;
use crate::journal::Record;
use crate::sim::disk::Batch;
use crate::sim::trace::EventKind;
use crate::{Input, Message, Output, TimerId};

impl World {
    /// Traces an own vote or proposal, the first time that it is sent.
    pub(super) fn trace_sent(&mut self, node: usize, message: &Message) {
        let (statement, authority) = match message {
            Message::Vote(vote) => (vote.statement, vote.authority),
            Message::Proposal(proposal) => (proposal.vote.statement, proposal.vote.authority),
            _ => return,
        };
        let epoch = self.nodes[node].finalized.epoch;
        if !self.is_traced() || authority != self.nodes[node].seat || !self.traced_votes.insert((node, epoch, statement)) {
            return;
        }
        let view = statement.view().0;
        self.trace(|world| {
            let node = world.name(node);
            let Message::Proposal(proposal) = message else {
                return EventKind::Vote { node, vote: vote_kind(&statement), view, block: block_of(&statement) };
            };
            let header = &proposal.block.header;
            let (height, block, parent_view) = (header.height.0, short_hash(&header.hash()), header.parent.view.0);
            EventKind::Proposal { node, view, height, block, parent_view, entries: header.entries }
        });
    }

    /// Notes the certificates that an input brings, to tell them from those that the node assembles.
    pub(super) fn note_received(&mut self, node: usize, input: &Input) {
        let Input::Message { message, .. } = input else { return };
        if !self.is_traced() {
            return;
        }
        let epoch = self.nodes[node].finalized.epoch;
        let certificates: Vec<_> = match message {
            Message::Certificate(certificate) => vec![certificate],
            Message::Proposal(proposal) => proposal.parent.iter().chain(&proposal.skips).collect(),
            _ => Vec::new(),
        };
        self.received.extend(certificates.into_iter().map(|certificate| (node, epoch, certificate.statement)));
    }

    /// Traces the certificates that the node assembled: those that it writes, and either broadcasts or has never received.
    pub(super) fn trace_certificates(&mut self, node: usize, batch: &Batch) {
        if !self.is_traced() {
            return;
        }
        for (epoch, record) in batch.decoded() {
            let Record::Certificate(Certificate { statement, .. }) = record else { continue };
            let announces =
                |output: &Output| matches!(output, Output::Broadcast(Message::Certificate(sent)) if sent.statement == statement);
            if batch.rest.iter().any(announces) || !self.received.contains(&(node, epoch, statement)) {
                let (vote, view, block) = (vote_kind(&statement), statement.view().0, block_of(&statement));
                self.trace(|world| EventKind::Certificate { node: world.name(node), vote, view, block });
            }
        }
    }

    /// Traces an expired timer, unless the node's votes have made it irrelevant.
    pub(super) fn trace_timer(&mut self, node: usize, timer: TimerId) {
        let (view, epoch) = (self.nodes[node].view, self.nodes[node].finalized.epoch);
        let said = |is: &dyn Fn(&Statement) -> bool| {
            self.traced_votes.iter().any(|(other, at, said)| (*other, *at) == (node, epoch) && is(said))
        };
        let has_skipped = || said(&|said| *said == Statement::Skip { view });
        let has_voted = || said(&|said| matches!(said, Statement::Notarize { view: voted, .. } if *voted == view));
        let is_idle = match timer {
            TimerId::Leader => has_skipped() || has_voted(),
            TimerId::View => has_skipped(),
            TimerId::CatchUp | TimerId::Standstill => false,
        };
        if self.is_traced() && !is_idle {
            self.trace(|world| EventKind::Timer { node: world.name(node), timer: name_of(timer), view: view.0 });
        }
    }

    /// Traces a change of view.
    pub(super) fn trace_view(&mut self, node: usize) {
        let Some(engine) = &self.nodes[node].engine else { return };
        let (view, leader) = (engine.view(), engine.current_leader());
        let leader_name = self.epochs.at(self.nodes[node].finalized.epoch).name(leader);
        if std::mem::replace(&mut self.nodes[node].view, view) != view {
            self.trace(|world| EventKind::View { node: world.name(node), view: view.0, leader: leader_name });
        }
    }
}

const fn name_of(timer: TimerId) -> &'static str {
    match timer {
        TimerId::Leader => "leader",
        TimerId::View => "view",
        TimerId::CatchUp => "catch_up",
        TimerId::Standstill => "standstill",
    }
}

/// The first digits of a block's hash.
pub(super) fn short_hash(hash: &BlockHash) -> String {
    hash.to_string().chars().take(8).collect()
}

fn block_of(statement: &Statement) -> Option<String> {
    statement.block().map(|block| short_hash(&block))
}
