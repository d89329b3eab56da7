//! Routing: sends votes and certificates to all, or through a collector.
//!
//! The collector of a block is its leader. It cannot forge a certificate, but it can keep one from some peers or from all.
//!
//! | if the collector | then | cost |
//! |---|---|---|
//! | lets a view stall | [`Engine::fall_back`] sends everything to all; slower peers join in | one leader timeout |
//! | leaves out the next leader | [`Engine::brief_leader`] hands it the certificate; its proposal brings the others | one delay |
//! | keeps leading, but withholds finality | [`Engine::send_vote`] bypasses it | finality lags by about four blocks |
//!
//! A dead leader that also leads the next view may cost two timeouts: one completes its last block, and one skips that view.

use voting_core::block::Block;
use voting_core::certificate::{Certificate, Vote};
use voting_core::ids::{Height, View};

use super::Engine;
use super::timing::RESENT_VIEWS;
use crate::message::Message;
use crate::output::Output;
use crate::routing::Routing;

/// The state of [`Routing::Collector`]. A restart loses it, which costs a few messages.
#[derive(Debug, Clone, Default)]
pub(super) struct Collecting {
    /// The last view that timed out.
    timed_out: View,
    /// Votes of views up to this one go to all, because this authority or its peers have timed out.
    bypassed: View,
    /// The last view whose leader got, or did not need, the certificates that justify it.
    briefed: View,
    /// The last view in which this authority dropped a needless block.
    dropped: View,
}

impl Engine {
    /// Replaces the default routing, [`Routing::for_size`].
    #[must_use]
    pub const fn with_routing(mut self, routing: Routing) -> Self {
        self.routing = routing;
        self
    }

    /// Whether this node is an authority that routes through collectors.
    pub(super) fn uses_collectors(&self) -> bool {
        self.routing == Routing::Collector && self.is_authority(self.config.me)
    }

    /// Sends an own vote to its collector, or to all.
    pub(super) fn send_vote(&mut self, vote: Vote) {
        let statement = vote.statement;
        let leader = statement.block().and_then(|hash| self.leader_of(self.header_of(&hash)?));
        let mut collector = self.rules.vote_collector(self.routing, statement, leader, self.collecting.bypassed);
        if self.uses_collectors() && self.rules.finality_is_overdue(statement, self.depth()) {
            // The collector may have served other peers. They respond with their certificate.
            self.announce_height();
            collector = None;
        }
        // The collector's own vote goes to all, so that it counts even if the collector dies.
        self.out.push(match collector.filter(|collector| *collector != self.config.me) {
            Some(to) => Output::Send { to, message: Message::Vote(vote) },
            None => Output::Broadcast(Message::Vote(vote)),
        });
    }

    /// Broadcasts a certificate that this node has assembled, if that is its task. Otherwise the peers assemble it too.
    pub(super) fn announce_certificate(&mut self, certificate: &Certificate) {
        let statement = certificate.statement;
        let proposal = self.views.get(&statement.view()).and_then(|state| state.proposal);
        let is_own_block = proposal.is_some_and(|(hash, vote)| vote.authority == self.config.me && statement.block() == Some(hash));
        if self.rules.announces_certificate(self.routing, is_own_block) {
            self.out.push(Output::Broadcast(Message::Certificate(certificate.clone())));
        } else if statement.block().is_some() && statement.view() > self.collecting.bypassed {
            self.join_bypass(statement.view());
        }
    }

    /// Sends to all the votes that only collectors have, because the peers' votes of `view` have bypassed theirs.
    ///
    /// This authority's vote may have completed the quorum. It moves on without a timeout, so the peers would never get that vote.
    fn join_bypass(&mut self, view: View) {
        let first = std::mem::replace(&mut self.collecting.bypassed, view.max(self.view)).next();
        let votes = self.views.range(first..).flat_map(|(_, state)| [state.own.notarize, state.own.finalize]).flatten();
        self.out.extend(votes.map(|vote| Output::Broadcast(Message::Vote(vote))));
    }

    /// Sends the current view's leader the certificates that it needs to propose, once per view.
    pub(super) fn brief_leader(&mut self) {
        let view = self.view;
        if !self.uses_collectors() || self.collecting.briefed >= view {
            return;
        }
        let Some(parent) = self.rules.parent_to_build_on(self.head, &self.views, view) else { return };
        let Some(leader) = self.expected_leader() else { return };
        self.collecting.briefed = view;
        let has_proposed = self.views.get(&view).is_some_and(|state| state.proposal.is_some());
        let previous = self.header_of(&parent.hash).filter(|_| parent.view.next() == view);
        let collector = previous.and_then(|header| self.leader_of(header));
        if leader != self.config.me && self.rules.leader_needs_certificates(leader, collector, has_proposed) {
            let (parent, skips) = self.justification(parent.view, view);
            let older = skips.len().saturating_sub(RESENT_VIEWS);
            let certificates = parent.into_iter().chain(skips.into_iter().skip(older));
            self.out
                .extend(certificates.map(|certificate| Output::Send { to: leader, message: Message::Certificate(certificate) }));
        }
    }

    /// Drops a needless block of the host, so that the host is asked again. Returns whether it did, at most once per view.
    pub(super) fn drop_if_needless(&mut self, block: &Block) -> bool {
        let view = block.header.view;
        let drops = self.collecting.dropped < view && self.rules.block_is_needless(self.routing, block, self.needs_block());
        if drops {
            self.collecting.dropped = view;
            self.views.entry(view).or_default().asked_to_build = false;
        }
        drops
    }

    /// After a timeout, sends to all what has gone through collectors since the previous one.
    pub(super) fn fall_back(&mut self) {
        if self.uses_collectors() {
            let since = std::mem::replace(&mut self.collecting.timed_out, self.view);
            self.collecting.bypassed = self.collecting.bypassed.max(self.view);
            self.announce_height();
            self.resend_views(since);
        }
    }

    /// Tells all peers that this authority is alive. They see few of its votes, and would skip its views as those of a silent leader.
    ///
    /// No block has height 0, so the request gets no response. A `Hello` would start a catch-up wherever a block is in flight.
    pub(super) fn send_heartbeat(&mut self) {
        if self.uses_collectors() {
            self.out.push(Output::Broadcast(Message::RequestBlocks { from: Height(0) }));
        }
    }
}
