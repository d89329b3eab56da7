//! The journal: records that must be durable before the engine sends a message.

use borsh::{BorshDeserialize, BorshSerialize};
use voting_core::block::Block;
use voting_core::certificate::{Certificate, Vote};
use voting_core::codec::{Canonical, DecodeError};
use voting_core::ids::View;
use voting_core::seams::JournalRecord;
use voting_core::seams::transport::MAX_MESSAGE_BYTES;

/// The stored form of a record. It names the epoch, because two epochs can use the same view number.
#[derive(Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct StoredRecord {
    pub(crate) epoch: u32,
    pub(crate) record: Record,
}

impl Canonical for StoredRecord {
    const TAG: &'static str = "voting/journal-record/v1";
    const MAX_BYTES: usize = MAX_MESSAGE_BYTES;
}

/// Returns the record that starts the journal of a key that has never voted.
///
/// The record marks the journal as complete. Without it, the engine assumes that the journal was lost, and asks its peers when it
/// may vote again. So an empty journal is never mistaken for a new one.
#[must_use]
pub fn first_record() -> JournalRecord {
    Record::Complete { learnt_in: None }.to_journal(0)
}

/// One record of the journal.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) enum Record {
    /// A vote of this authority.
    Vote(Vote),
    /// A block that this authority voted for.
    Block(Block),
    /// A certificate.
    Certificate(Certificate),
    /// The journal holds every vote of this authority, except in the views that [`Record::Silent`] covers.
    Complete {
        /// The epoch in which the authority recovered from a lost journal, if it ever did.
        learnt_in: Option<u32>,
    },
    /// The authority may have cast votes that it has lost, so it must not vote in those views again.
    Silent {
        /// The last of those views.
        through: View,
    },
}

impl Record {
    pub(crate) fn to_journal(&self, epoch: u32) -> JournalRecord {
        let bytes = StoredRecord { epoch, record: self.clone() }.to_canonical();
        JournalRecord { view: self.view(), bytes }
    }

    /// Decodes a record and its epoch number.
    pub(crate) fn from_journal(record: &JournalRecord) -> Result<(u32, Self), DecodeError> {
        let StoredRecord { epoch, record } = StoredRecord::from_canonical(&record.bytes)?;
        Ok((epoch, record))
    }

    const fn view(&self) -> View {
        match self {
            Self::Vote(vote) => vote.statement.view(),
            Self::Block(block) => block.header.view,
            Self::Certificate(certificate) => certificate.statement.view(),
            Self::Complete { .. } => View(u64::MAX), // never pruned
            Self::Silent { through } => *through,
        }
    }
}
