//! What a partner signs about an election that it has verified.
//!
//! A statement is a [checkpoint](https://c2sp.org/tlog-checkpoint) of the election's board, which the partner
//! [cosigns](https://c2sp.org/tlog-cosignature) like a witness, with its key as a trustee. The board lists only ballots, so four
//! extension lines bind the rest of the history:
//!
//! ```text
//! voting/CHAIN/ELECTION
//! SIZE
//! ROOT
//! genesis DIGEST
//! block HEIGHT HASH
//! log DIGEST
//! phase PHASE
//! ```
//!
//! If voters have been struck from the roll, the line `struck VOTERS` follows, because their ballots stay on the board.

use std::fmt;

use thiserror::Error;
use voting_core::block::BlockHeader;
use voting_core::board::{
    BoardTree, Checkpoint, CheckpointError, Note, NoteError, NoteSignature, Origin, SignatureKind, VerifierKey,
};
use voting_core::crypto::{InclusionProof, PublicKey, SigningKey, leaf_hash};
use voting_core::election::Phase;
use voting_core::ids::{BlockHash, Digest, Height};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;

use super::{PartnerConfirmation, PartnerName};

/// The lines of a checkpoint before its extensions: origin, size and root.
const CHECKPOINT_LINES: usize = 3;

/// The history of an election, a meeting or a vote, as far as its partner has verified it. As text, it is what the partner signs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PartnerStatement {
    /// The name of the election's board.
    pub origin: String,
    /// The number of ballots on the board, including replaced ones.
    pub size: u64,
    /// The root of the tree over them.
    pub root: Digest,
    /// The digest of the genesis that the partner has pinned.
    pub genesis: Digest,
    /// The height of the last block that it has verified.
    pub height: Height,
    /// The hash of that block.
    pub block: BlockHash,
    /// The running hash of all the election's entries.
    pub log: Digest,
    /// The election's phase after that block.
    pub phase: Phase,
    /// The number of voters who have been struck from the roll. Their ballots are on the board, but do not count.
    pub struck: u64,
}

/// Why a partner's statement cannot be signed, or proves nothing.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum StatementError {
    /// The note or its checkpoint is malformed, it is about another board, or its signature is invalid.
    #[error(transparent)]
    Checkpoint(#[from] CheckpointError),
    /// It is a checkpoint, but not a statement.
    #[error("not a partner's statement: {0}")]
    Text(&'static str),
    /// The partner's key has not signed it.
    #[error("the election's partner has not signed the statement")]
    NotSigned,
    /// The proof does not lead from the ballot to the statement's root.
    #[error("the proof does not show that the partner's statement covers this ballot")]
    NotIncluded,
}

impl From<NoteError> for StatementError {
    fn from(error: NoteError) -> Self {
        Self::Checkpoint(error.into())
    }
}

impl PartnerStatement {
    /// Describes an election and its board after the block `last`.
    #[must_use]
    pub fn of(genesis: Digest, last: &BlockHeader, election: &ElectionState, board: &BoardTree) -> Self {
        Self {
            origin: Origin { chain: last.chain, election: election.id() }.to_string(),
            size: board.size(),
            root: board.root(),
            genesis,
            height: last.height,
            block: last.hash(),
            log: election.summary().log,
            phase: election.phase(),
            struck: election.determinations().struck().voters,
        }
    }

    /// Returns the statement as a signed note.
    ///
    /// # Errors
    /// [`StatementError::Checkpoint`] if the partner's address cannot name a key.
    pub fn sign(&self, partner: &PartnerName, now: Timestamp, key: &SigningKey) -> Result<String, StatementError> {
        let text = self.to_string();
        let signature = NoteSignature::cosign(key_name(partner), &text, now.as_millis() / 1_000, key)?;
        Ok(format!("{text}\n{signature}\n"))
    }

    /// Checks that a partner has signed a note. Returns the statement, and the time of the signature by the partner's clock.
    ///
    /// Take `partner` and `key` from a verified definition, with [`PartnerName::of`]. A meeting and its votes share that key, so
    /// compare `origin` too.
    ///
    /// # Errors
    /// [`StatementError`].
    pub fn verify(note: &str, partner: &PartnerName, key: PublicKey) -> Result<(Self, Timestamp), StatementError> {
        let note: Note = note.parse()?;
        let key = VerifierKey::new(key_name(partner), SignatureKind::Cosignature, key)?;
        let seconds = note.signed_at(&key)?.ok_or(StatementError::NotSigned)?;
        let at = Timestamp::from_millis(seconds.saturating_mul(1_000)).ok_or(StatementError::Text("its time is out of range"))?;
        Ok((Self::parse(note.text())?, at))
    }

    /// Accepts only the spelling that [`Self::sign`] writes. A later version may add lines at the end, which are skipped.
    fn parse(text: &str) -> Result<Self, StatementError> {
        let checkpoint: Checkpoint = text.parse()?;
        let statement = Self::extend(checkpoint, text.lines().skip(CHECKPOINT_LINES));
        statement
            .filter(|statement| text.starts_with(&statement.to_string()))
            .ok_or(StatementError::Text("the lines `genesis`, `block`, `log` and `phase` are missing or malformed"))
    }

    fn extend<'a>(Checkpoint { origin, size, root }: Checkpoint, mut lines: impl Iterator<Item = &'a str>) -> Option<Self> {
        let mut value = |label: &str| lines.next()?.strip_prefix(label);
        let genesis = value("genesis ")?.parse().ok()?;
        let (height, block) = value("block ")?.split_once(' ')?;
        let log = value("log ")?.parse().ok()?;
        let phase = serde_json::from_value(value("phase ")?.into()).ok()?;
        let struck = value("struck ").map_or(Some(0), |voters| voters.parse().ok())?;
        let (height, block) = (Height(height.parse().ok()?), block.parse().ok()?);
        Some(Self { origin, size, root, genesis, height, block, log, phase, struck })
    }
}

impl fmt::Display for PartnerStatement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { origin, size, root, genesis, height: Height(height), block, log, phase, struck } = self;
        let checkpoint = Checkpoint { origin: origin.clone(), size: *size, root: *root };
        writeln!(f, "{checkpoint}genesis {genesis}\nblock {height} {block}\nlog {log}\nphase {phase}")?;
        if *struck > 0 { writeln!(f, "struck {struck}") } else { Ok(()) }
    }
}

impl PartnerConfirmation {
    /// Combines a signed statement with a ballot's inclusion proof in the board that it covers.
    #[must_use]
    pub fn new(note: impl Into<String>, inclusion: &InclusionProof) -> Self {
        let hashes = inclusion.hashes.iter().map(Digest::to_string).collect();
        Self { note: note.into(), index: inclusion.index, hashes, entry: None }
    }

    /// Checks that the partner has signed the board `origin` with a ballot on it. `entry` is the canonical bytes of the ballot's
    /// entry. The rest is as in [`PartnerStatement::verify`].
    ///
    /// # Errors
    /// [`StatementError`].
    pub fn verify(
        &self,
        partner: &PartnerName,
        key: PublicKey,
        origin: Origin,
        entry: &[u8],
    ) -> Result<(PartnerStatement, Timestamp), StatementError> {
        let (statement, at) = PartnerStatement::verify(&self.note, partner, key)?;
        let expected = origin.to_string();
        if statement.origin != expected {
            return Err(CheckpointError::Origin { actual: statement.origin, expected }.into());
        }
        let hashes: Option<Vec<Digest>> = self.hashes.iter().map(|hash| hash.parse().ok()).collect();
        let proof = InclusionProof { index: self.index, size: statement.size, hashes: hashes.ok_or(StatementError::NotIncluded)? };
        if proof.root(&leaf_hash(entry)) == Some(statement.root) { Ok((statement, at)) } else { Err(StatementError::NotIncluded) }
    }
}

/// C2SP asks for an address without its scheme.
fn key_name(partner: &PartnerName) -> &str {
    partner.url.split_once("://").map_or(partner.url.as_str(), |(_, rest)| rest)
}

#[cfg(test)]
#[path = "statement_tests.rs"]
mod tests;
