//! Votes: casts this authority's, and collects those of its peers.
//!
//! Every own vote passes through [`Engine::cast`], which journals it. Every vote, own or not, passes through
//! [`Engine::add_vote`], which turns a quorum into a certificate.

use voting_core::certificate::{Statement, Vote};
use voting_core::ids::{AuthorityIndex, View};

use super::Engine;
use crate::output::Output;

impl Engine {
    /// Handles a peer's vote. The signature is checked last, because that is the expensive step.
    pub(super) fn on_vote(&mut self, from: AuthorityIndex, vote: Vote) {
        let view = vote.statement.view();
        if view <= self.head.view {
            if self.rules.voter_is_behind(self.routing, vote.statement, self.head) {
                self.send_head(from);
            }
            return;
        }
        if self.rules.voter_is_stranded(vote.statement, self.view, self.needs_block()) {
            self.send_last_certificate(from);
        }
        let is_new = vote.authority != self.config.me && self.views.get(&view).is_none_or(|state| state.needs(&vote));
        if is_new && self.rules.vote_is_in_window(vote.statement, self.view) && self.rules.vote_is_authentic(&self.config, &vote) {
            self.add_vote(vote);
        }
    }

    /// Votes Notarize for the current view's proposal, if the rules allow it.
    pub(super) fn try_notarize(&mut self) {
        if let Some(statement) = self.notarize_statement(self.view) {
            self.cast_and_send(statement);
        }
    }

    fn notarize_statement(&self, view: View) -> Option<Statement> {
        let state = self.views.get(&view)?;
        let (block, leader_vote) = state.proposal?;
        let proposed = self.blocks.get(&block)?;
        let leader_is_accused = state.votes.is_accused(leader_vote.authority);
        let allowed = self.may_vote(view)
            && self.rules.may_notarize(state.own, proposed.validity, leader_is_accused)
            && self.is_justified(view, proposed.block.header.parent);
        allowed.then_some(Statement::Notarize { view, block })
    }

    /// Votes Finalize for every notarized block that the rules allow.
    ///
    /// These blocks are in earlier views: a Notarize certificate also moves the engine to the next view.
    pub(super) fn try_finalize(&mut self) {
        let statements: Vec<_> = self.views.keys().filter_map(|view| self.finalize_statement(*view)).collect();
        for statement in statements {
            self.cast_and_send(statement);
        }
    }

    fn finalize_statement(&self, view: View) -> Option<Statement> {
        let state = self.views.get(&view)?;
        let block = state.notarized()?;
        let notarized = self.blocks.get(&block)?;
        let leader_is_accused = self.leader_of(&notarized.block.header).is_some_and(|leader| state.votes.is_accused(leader));
        let allowed = self.may_vote(view) && self.rules.may_finalize(state.own, notarized.validity, leader_is_accused);
        allowed.then_some(Statement::Finalize { view, block })
    }

    /// Votes Skip, if the rules allow it. The caller supplies the reason: a timeout, a failed build or a failed view.
    pub(super) fn try_skip(&mut self) {
        let view = self.rules.view_to_skip(&self.views, self.view);
        let own = self.views.entry(view).or_default().own;
        if self.may_vote(view) && self.rules.may_skip(own) {
            self.cast_and_send(Statement::Skip { view });
        }
    }

    /// Votes Skip before the timeout, if waiting cannot help.
    pub(super) fn try_skip_early(&mut self) {
        if self.should_skip_early() {
            self.try_skip();
        }
    }

    fn should_skip_early(&self) -> bool {
        let Some(state) = self.views.get(&self.view) else { return self.leader_is_silent() };
        if !self.rules.may_skip(state.own) {
            return false;
        }
        match state.proposal.and_then(|(hash, vote)| Some((vote.authority, self.blocks.get(&hash)?))) {
            Some((leader, proposed)) => self.rules.view_has_failed(&state.votes, Some(leader), Some(proposed.validity)),
            None => self.rules.view_has_failed(&state.votes, self.expected_leader(), None) || self.leader_is_silent(),
        }
    }

    fn cast_and_send(&mut self, statement: Statement) {
        let vote = self.cast(statement);
        self.send_vote(vote);
    }

    /// Signs, journals and stores a vote of this authority.
    ///
    /// The caller must have checked the rules, and must send the vote: alone, or inside a proposal.
    pub(super) fn cast(&mut self, statement: Statement) -> Vote {
        let config = &self.config;
        let vote = Vote::sign(config.chain, config.epoch.number, statement, config.me, &config.key);
        let unwritten_block = statement.block().and_then(|hash| self.blocks.get_mut(&hash)?.mark_durable());
        for record in self.rules.records_before_vote(vote, unwritten_block) {
            self.persist(&record);
        }
        let earlier = self.views.entry(statement.view()).or_default().own.slot(&statement).replace(vote);
        debug_assert!(earlier.is_none(), "an authority votes once per view and kind");
        self.add_vote(vote);
        vote
    }

    /// Stores a vote, reports any evidence, and assembles the certificate if the vote completes a quorum.
    ///
    /// The caller must have verified the signature.
    pub(super) fn add_vote(&mut self, vote: Vote) {
        self.changes += 1;
        let votes = &mut self.views.entry(vote.statement.view()).or_default().votes;
        self.out.extend(self.rules.evidence(votes, &vote).map(Output::Evidence));
        if let Some(certificate) = votes.add(vote, &self.config.epoch) {
            self.announce_certificate(&certificate);
            self.add_certificate(certificate);
        }
    }
}
