//! Certificates: verifies and stores them, and commits the blocks that they make final.

use voting_core::block::FinalizedBlock;
use voting_core::certificate::{Certificate, Statement};
use voting_core::ids::AuthorityIndex;
use voting_core::seams::LedgerHead;

use super::Engine;
use crate::input::TimerId;
use crate::journal::Record;
use crate::output::Output;

impl Engine {
    /// Handles a peer's certificate, which may be for a view any distance ahead.
    pub(super) fn on_certificate(&mut self, from: AuthorityIndex, certificate: Certificate) {
        let view = certificate.statement.view();
        if view <= self.head.view {
            if view < self.head.view {
                self.send_head(from);
            }
            return;
        }
        if !self.has_certificate(&certificate.statement) && self.rules.certificate_is_valid(&self.config, &certificate) {
            self.add_certificate(certificate);
            self.catch_up.prefer(from);
        }
    }

    /// Journals and stores a verified certificate, unless its view already has one of that kind.
    pub(super) fn add_certificate(&mut self, certificate: Certificate) {
        if !self.has_certificate(&certificate.statement) {
            self.changes += 1;
            self.persist(&Record::Certificate(certificate.clone()));
            self.store_certificate(certificate);
        }
    }

    fn has_certificate(&self, statement: &Statement) -> bool {
        self.views.get(&statement.view()).is_some_and(|state| match statement {
            Statement::Notarize { .. } => state.notarization.is_some(),
            Statement::Skip { .. } => state.skip.is_some(),
            Statement::Finalize { .. } => state.finalization.is_some(),
        })
    }

    /// Stores a certificate in memory. The highest Finalize certificate becomes the target of [`Self::try_commit`].
    pub(super) fn store_certificate(&mut self, certificate: Certificate) {
        let statement = certificate.statement;
        if let Statement::Finalize { view, .. } = statement
            && self.target.as_ref().is_none_or(|target| target.statement.view() < view)
        {
            self.target = Some(certificate.clone());
        }
        *self.views.entry(statement.view()).or_default().slot(&statement) = Some(certificate);
    }

    /// Commits the block of the highest Finalize certificate with all its ancestors, if they are known.
    pub(super) fn try_commit(&mut self) {
        let Some(target) = &self.target else { return };
        let Some(mut hash) = target.statement.block() else { return };
        let mut chain = Vec::new();
        while hash != self.head.hash {
            let Some(known) = self.blocks.get(&hash) else { return };
            let header = &known.block.header;
            let certificate = self.views.get(&header.view).and_then(|state| state.finalization.clone());
            let own = certificate.filter(|certificate| certificate.statement.block() == Some(hash));
            chain.push(FinalizedBlock { block: known.block.as_ref().clone(), certificate: own, tail: Vec::new() });
            if self.rules.conflicts_with_head(self.head, header.parent) {
                let conflicting = self.target.take();
                self.out.extend(conflicting.map(Output::Conflict));
                return;
            }
            hash = header.parent.hash;
        }
        chain.reverse();
        self.commit(self.rules.blocks_to_commit(chain));
    }

    /// Commits consecutive blocks, lowest first, and drops the state that they make obsolete.
    pub(super) fn commit(&mut self, blocks: Vec<FinalizedBlock>) {
        for finalized in blocks {
            let header = &finalized.block.header;
            debug_assert_eq!(header.parent.hash, self.head.hash, "blocks are committed without gaps");
            self.head = LedgerHead::of(header);
            self.head_header = Some(header.clone());
            if finalized.certificate.is_some() {
                self.head_certificate.clone_from(&finalized.certificate);
            }
            self.out.push(Output::Commit(finalized));
            self.changes += 1;
        }
        let head = self.head;
        self.views.retain(|view, _| *view > head.view);
        self.blocks.retain(|_, known| known.block.header.view > head.view && known.block.header.height > head.height);
        if self.target.as_ref().is_some_and(|target| target.statement.view() <= head.view) {
            self.target = None;
        }
        if self.head_header.as_ref().is_some_and(|header| self.rules.ends_epoch(header)) {
            self.end_epoch();
        }
        self.out.push(Output::Prune { below: self.rules.prune_below(head) });
        if self.rules.commit_restarts_timers(self.routing, self.view_has_skip()) {
            self.reset_view_timers();
        }
    }

    /// Stops the engine after the epoch's last block.
    fn end_epoch(&mut self) {
        self.reset_view_timers();
        self.out.extend([TimerId::CatchUp, TimerId::Standstill].map(|timer| Output::CancelTimer { timer }));
        self.views.clear();
        self.blocks.clear();
        self.target = None;
        self.ended = true;
    }
}
