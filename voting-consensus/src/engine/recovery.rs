//! Recovery: rebuilds the engine's state from the journal, so that a restart never makes it contradict itself.

use std::collections::BTreeMap;
use std::sync::Arc;

use thiserror::Error;
use voting_core::block::BlockHeader;
use voting_core::certificate::{Certificate, Statement, Vote};
use voting_core::codec::DecodeError;
use voting_core::ids::AuthorityIndex;
use voting_core::seams::JournalRecord;

use super::Engine;
use crate::config::{EngineConfig, OBSERVER};
use crate::journal::Record;
use crate::view::{BlockState, Validity};

/// The journal cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum RecoverError {
    /// A record is damaged.
    #[error("journal record {index}: {reason}")]
    Record {
        /// The record's position in the journal, from 0.
        index: usize,
        /// The decoding error.
        reason: DecodeError,
    },
    /// The journal belongs to another authority.
    #[error("journal record {index} is a vote of authority {authority}, not of this one")]
    Foreign {
        /// The record's position in the journal, from 0.
        index: usize,
        /// The vote's author.
        authority: AuthorityIndex,
    },
}

impl Engine {
    /// Creates an engine that continues where the ledger and the journal end.
    ///
    /// `head` is the header of the last final block, with its Finalize certificate. `journal` holds every record that has not
    /// been pruned, in order. A new authority starts with no head and with [`crate::first_record`].
    ///
    /// # Errors
    /// [`RecoverError`] if a record is damaged or belongs to another authority.
    pub fn recover(
        config: EngineConfig,
        head: Option<(BlockHeader, Certificate)>,
        journal: &[JournalRecord],
    ) -> Result<Self, RecoverError> {
        let mut engine = Self::at_head(config, head);
        let epoch = engine.config.epoch.number;
        let mut complete_mark = None;
        for (index, record) in journal.iter().enumerate() {
            if record.view <= engine.head.view {
                continue;
            }
            let (written_in, record) = Record::from_journal(record).map_err(|reason| RecoverError::Record { index, reason })?;
            if matches!(record, Record::Complete { .. }) {
                complete_mark = Some(record);
            } else if let Some(record) = engine.rules.record_to_replay(record, written_in, epoch) {
                engine.replay(index, record)?;
            }
        }
        if !engine.rules.journal_is_complete(complete_mark.as_ref(), epoch) {
            engine.learning.reports = Some(BTreeMap::new());
        }
        Ok(engine)
    }

    fn replay(&mut self, index: usize, record: Record) -> Result<(), RecoverError> {
        match record {
            Record::Vote(vote) if vote.authority == self.config.me => self.replay_vote(vote),
            // An authority that has lost its key observes until it gets a new one. It signs nothing, so its old votes do not matter.
            Record::Vote(_) if self.config.me == OBSERVER => {}
            Record::Vote(vote) => return Err(RecoverError::Foreign { index, authority: vote.authority }),
            Record::Block(block) => {
                let state = BlockState { block: Arc::new(block), validity: Validity::AwaitingParent, durable: true };
                self.blocks.insert(state.block.hash(), state);
            }
            Record::Certificate(certificate) => {
                self.view = self.view.max(certificate.statement.view().next());
                self.store_certificate(certificate);
            }
            Record::Silent { through } => self.learning.silent_through = self.learning.silent_through.max(through),
            Record::Complete { .. } => {}
        }
        Ok(())
    }

    fn replay_vote(&mut self, vote: Vote) {
        let view = vote.statement.view();
        self.view = self.view.max(view);
        let state = self.views.entry(view).or_default();
        state.votes.add(vote, &self.config.epoch);
        state.own = self.rules.restored_votes(state.own, vote);
        // Restore an own proposal, so that it can be resent. Other leaders resend theirs.
        if let Statement::Notarize { block, .. } = vote.statement
            && let Some(known) = self.blocks.get(&block)
            && self.leader_of(&known.block.header) == Some(self.config.me)
        {
            self.views.entry(view).or_default().proposal = Some((block, vote));
        }
    }
}
