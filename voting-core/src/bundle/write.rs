//! Writes a bundle, block by block.

use std::io;

use thiserror::Error;

use super::{BundleBlock, BundleItem, Closing, FrameKind, MAGIC, Manifest, Opening, StatePath, frames, version};
use crate::archive::Anchor;
use crate::block::{BlockHeader, FinalizedBlock};
use crate::codec::{Canonical as _, DecodeError};
use crate::entry::Entry;
use crate::epoch::Genesis;
use crate::epoch::change::Handover;
use crate::ids::{ElectionId, Height, PartitionId};
use crate::state::{ElectionState, LedgerState};

/// Why a bundle could not be written.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum WriteBundleError {
    /// An I/O error occurred.
    #[error("the bundle cannot be written: {0}")]
    Io(String),
    /// A block that does not follow the one before.
    #[error("block {0} does not follow the block written before it")]
    NotNext(Height),
    /// A block of this ledger does not decode.
    #[error("block {height} is damaged: {reason}")]
    Damaged {
        /// Its height.
        height: Height,
        /// The cause.
        reason: DecodeError,
    },
    /// None of the blocks has an entry of the election.
    #[error("none of the blocks has an entry of this election")]
    NoEntries,
    /// The last block has no certificate, so the bundle could not be verified. Continue to a descendant that has one.
    #[error("the last block written has no certificate of its own")]
    NotCertified,
    /// The state is not the one after the last block.
    #[error("the state given is not the one after the last block written")]
    OtherState,
    /// An [`EncodedBlock`] belongs in another election's bundle.
    #[error("block {0} was encoded for another election")]
    OtherElection(Height),
    /// The bundle was not begun in the election's format version.
    #[error("the election has format version {0}, and its bundle must be begun in that version")]
    Format(u8),
}

impl From<io::Error> for WriteBundleError {
    fn from(error: io::Error) -> Self {
        Self::Io(error.to_string())
    }
}

/// A streaming writer for one election's bundle that holds one block in memory.
///
/// Pass every finalized block in order, and end with one that has a certificate. Blocks before the election's definition are
/// skipped, so the caller may start at the height of its first act.
#[derive(Debug)]
pub struct BundleWriter<W> {
    out: W,
    format: u8,
    election: ElectionId,
    votes: Vec<ElectionId>,
    counts: Counters,
    last: Option<(BlockHeader, bool)>,
}

#[derive(Debug, Default)]
struct Counters {
    blocks: u64,
    certificates: u64,
    foreign: u64,
    certifications: u64,
}

/// A block in the form that one election's bundle has. Making it is most of a writer's work, and can be done on any thread.
#[derive(Debug)]
pub struct EncodedBlock {
    election: ElectionId,
    header: BlockHeader,
    has_own_entries: bool,
    counts: Counters,
    bytes: Vec<u8>,
}

impl EncodedBlock {
    /// Encodes a block. Entries of other elections become hashes.
    ///
    /// # Errors
    /// [`WriteBundleError::Damaged`].
    pub fn new(finalized: &FinalizedBlock, election: ElectionId) -> Result<Self, WriteBundleError> {
        Self::with_votes(finalized, election, &[])
    }

    /// Like [`EncodedBlock::new`], but keeps the entries of a meeting's [votes](ElectionState::votes) too.
    ///
    /// # Errors
    /// [`WriteBundleError::Damaged`].
    pub fn with_votes(finalized: &FinalizedBlock, election: ElectionId, votes: &[ElectionId]) -> Result<Self, WriteBundleError> {
        let header = finalized.block.header.clone();
        let damaged = |reason| WriteBundleError::Damaged { height: header.height, reason };
        let (mut own, mut certifications) = (0, 0);
        let mut items = Vec::with_capacity(finalized.block.entries.len());
        for bytes in &finalized.block.entries {
            let entry = Entry::from_canonical(bytes.as_slice()).map_err(damaged)?;
            if entry.election().is_some_and(|named| named == election || votes.contains(&named)) {
                own += 1;
                certifications += u64::from(matches!(entry, Entry::Certify(_)));
                items.push(BundleItem::Own(bytes.clone()));
            } else {
                items.push(BundleItem::Foreign(bytes.hash()));
            }
        }
        if own == 0 {
            items.clear();
        }
        let certificates = u64::from(finalized.certificate.is_some());
        let counts = Counters { blocks: 1, certificates, foreign: items.len() as u64 - own, certifications };
        let block =
            BundleBlock { header: header.clone(), certificate: finalized.certificate.clone(), tail: finalized.tail.clone(), items };
        Ok(Self { election, header, has_own_entries: own > 0, counts, bytes: block.to_canonical() })
    }

    /// Returns the block as it stands in a bundle.
    #[must_use]
    pub fn to_frame(&self) -> Vec<u8> {
        frames::frame(FrameKind::Block, &self.bytes)
    }
}

impl<W: io::Write> BundleWriter<W> {
    /// Starts the bundle of an election of format version 1; see [`BundleWriter::in_format`].
    ///
    /// # Errors
    /// [`WriteBundleError::Io`].
    pub fn begin(
        out: W,
        genesis: &Genesis,
        partition: PartitionId,
        handovers: &[Handover],
        election: ElectionId,
    ) -> Result<Self, WriteBundleError> {
        Self::in_format(1, out, genesis, partition, handovers, election)
    }

    /// Starts a bundle. `format` is [`ElectionState::format`], and `handovers` are all changes of the authorities up to the last
    /// block that will be written.
    ///
    /// # Errors
    /// [`WriteBundleError::Io`].
    pub fn in_format(
        format: u8,
        mut out: W,
        genesis: &Genesis,
        partition: PartitionId,
        handovers: &[Handover],
        election: ElectionId,
    ) -> Result<Self, WriteBundleError> {
        out.write_all(MAGIC)?;
        out.write_all(&version(format))?;
        let mut writer = Self { out, format, election, votes: Vec::new(), counts: Counters::default(), last: None };
        let opening = Opening { genesis: genesis.clone(), partition, handovers: handovers.to_vec(), election };
        writer.frame(FrameKind::Opening, &opening.to_canonical())?;
        Ok(writer)
    }

    /// Includes a meeting's [votes](ElectionState::votes), without which its bundle does not verify.
    #[must_use]
    pub fn with_votes(self, votes: &[ElectionId]) -> Self {
        Self { votes: votes.to_vec(), ..self }
    }

    /// Adds the next block.
    ///
    /// # Errors
    /// [`WriteBundleError`] if it does not follow the one before, is damaged, or cannot be written.
    pub fn block(&mut self, finalized: &FinalizedBlock) -> Result<(), WriteBundleError> {
        self.encoded_block(EncodedBlock::with_votes(finalized, self.election, &self.votes)?)
    }

    /// Like [`BundleWriter::block`], for a block that is already encoded.
    ///
    /// # Errors
    /// [`WriteBundleError`] if it does not follow the one before, was encoded for another election, or cannot be written.
    pub fn encoded_block(&mut self, block: EncodedBlock) -> Result<(), WriteBundleError> {
        let EncodedBlock { election, header, has_own_entries, counts, bytes } = block;
        if election != self.election {
            return Err(WriteBundleError::OtherElection(header.height));
        }
        if self.last.as_ref().is_some_and(|(last, _)| !header.follows(last)) {
            return Err(WriteBundleError::NotNext(header.height));
        }
        if self.last.is_none() && !has_own_entries {
            return Ok(());
        }
        self.counts.blocks += counts.blocks;
        self.counts.certificates += counts.certificates;
        self.counts.foreign += counts.foreign;
        self.counts.certifications += counts.certifications;
        self.last = Some((header, counts.certificates > 0));
        self.frame(FrameKind::Block, &bytes)
    }

    /// Ends the bundle with the state after the last block, and returns the output, flushed.
    ///
    /// # Errors
    /// [`WriteBundleError`] if the bundle would not verify: the last block has no certificate, the state does not match, or the
    /// election has no entries.
    pub fn finish(self, state: &LedgerState) -> Result<W, WriteBundleError> {
        match state.election(self.election).zip(Anchor::at(state, self.election)) {
            Some((election, anchor)) => self.finish_at(election, &anchor),
            None if self.last.is_none() => Err(WriteBundleError::NoEntries),
            None => Err(WriteBundleError::OtherState),
        }
    }

    /// Like [`BundleWriter::finish`], for a bundle that ends at the election's anchor.
    ///
    /// # Errors
    /// As [`BundleWriter::finish`].
    pub fn finish_at(mut self, election: &ElectionState, anchor: &Anchor) -> Result<W, WriteBundleError> {
        let (last, certified) = self.last.take().ok_or(WriteBundleError::NoEntries)?;
        if (election.id(), anchor.height, anchor.state_root(election)) != (self.election, last.height, Some(last.state_root)) {
            return Err(WriteBundleError::OtherState);
        }
        if election.format() != self.format {
            return Err(WriteBundleError::Format(election.format()));
        }
        if !certified {
            return Err(WriteBundleError::NotCertified);
        }
        let closing = Closing {
            manifest: self.counts.manifest(election),
            path: StatePath::of(&anchor.proof),
            report: election.report().map(|report| report.as_ref().clone()),
        };
        self.frame(FrameKind::Closing, &closing.to_canonical())?;
        self.out.flush()?;
        Ok(self.out)
    }

    /// Returns the output, so that the caller can drain the bytes written so far.
    pub const fn get_mut(&mut self) -> &mut W {
        &mut self.out
    }

    fn frame(&mut self, kind: FrameKind, bytes: &[u8]) -> Result<(), WriteBundleError> {
        self.out.write_all(&frames::head(kind, bytes))?;
        self.out.write_all(bytes)?;
        Ok(())
    }
}

impl Counters {
    fn manifest(&self, election: &ElectionState) -> Manifest {
        Manifest {
            blocks: self.blocks,
            certificates: self.certificates,
            foreign: self.foreign,
            acts: election.acts().len() as u64,
            certifications: self.certifications,
            ballots: election.ballots(),
            roll_size: election.roll_size(),
            certified: election.certified(),
            voted: election.voted(),
            phase: election.phase(),
        }
    }
}
