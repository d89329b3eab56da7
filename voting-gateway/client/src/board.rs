//! A verified local copy of an election's public board, as plain files.
//!
//! ```text
//! DIR/checkpoint          size and root, signed by a quorum of the authorities
//! DIR/witnessed           the newest checkpoint that witnesses have cosigned
//! DIR/closed              when the election was closed, and with how many ballots
//! DIR/restores            the restores of the server that the copy has outlasted, if any
//! DIR/tile/0/000 …        hashes, as served at /board/{election_id}/tile/…
//! DIR/tile/entries/000 …  ballots
//! DIR/conflict/           a board that contradicts the copy, as evidence
//! ```

mod checkpoint;
mod close;
mod restores;
mod update;

use std::path::PathBuf;

use http::Method;
use serde::Serialize;
use voting_core::board::{
    BoardTree, CopyError, SignedCheckpoint, TileId, TileLevel, VerifierKey, read_entries, read_tree, tiles_of,
};
use voting_core::epoch::change::Epochs;
use voting_core::{BallotHash, Digest, ElectionId, PartitionId};

pub use self::checkpoint::{CheckpointSigners, Cosignature, WitnessedCheckpoint, partition_of, verify_checkpoint};
use self::checkpoint::{invalid_checkpoint, read_checkpoint, verify_cosignatures};
use crate::client::Client;
use crate::error::{BoardError, Result};
use crate::files;

/// A folder with a copy of one board.
#[derive(Debug, Clone)]
pub struct BoardCopy {
    dir: PathBuf,
    witnesses: Vec<VerifierKey>,
}

/// What a verified copy holds.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct CopySummary {
    /// The election.
    pub election: ElectionId,
    /// Number of ballots.
    pub size: u64,
    /// Root of their tree.
    pub root: Digest,
    /// Names of the authorities that have signed.
    pub signers: Vec<String>,
    /// The size of the checkpoint that it extends; none if there was no copy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub extends: Option<u64>,
    /// Whether the ballots are in the copy, and not their hashes alone.
    pub ballots: bool,
    /// The checkpoint that all required witnesses have cosigned.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub witnessed: Option<WitnessedCheckpoint>,
}

impl BoardCopy {
    /// Uses this folder, which is created at the first update.
    pub fn new(dir: impl Into<PathBuf>) -> Self {
        Self { dir: dir.into(), witnesses: Vec::new() }
    }

    /// Requires a cosignature by each of these witnesses.
    #[must_use]
    pub fn with_witnesses(self, witnesses: impl IntoIterator<Item = VerifierKey>) -> Self {
        Self { witnesses: witnesses.into_iter().collect(), ..self }
    }

    /// Fetches what is new, verifies all of it, and checks that the board has only grown, and not since its close.
    ///
    /// The copy includes the ballots if the client may see the result, and otherwise only their hashes.
    pub async fn update(&self, client: &Client, election: ElectionId) -> Result<CopySummary> {
        let epochs = client.epochs(PartitionId::of_election(election)).await?;
        // Fetch this first, so that the board fetched next is at least as long.
        let cosigned = if self.witnesses.is_empty() { None } else { Some(fetch(client, election, "witnessed").await?) };
        let updated = self.update_hashes(client, &epochs, election).await?;
        let (size, root) = (updated.checkpoint.checkpoint().size, updated.checkpoint.checkpoint().root);
        let ballots = self.fetch_entries(client, election, size).await?;
        if ballots {
            self.check_entries(&updated.tree, size)?;
        }
        let mut witnessed = None;
        if let Some(text) = cosigned {
            witnessed =
                Some(verify_cosignatures(&text, client.address(), updated.origin, &epochs, &updated.tree, &self.witnesses)?);
            files::write(&self.witnessed_path(), &text)?;
        }
        Ok(CopySummary { election, size, root, signers: updated.signers, extends: updated.extends, ballots, witnessed })
    }

    /// The chain whose epochs [`Self::verify`] needs, according to the copy's checkpoint.
    pub fn partition(&self) -> Result<PartitionId> {
        Ok(partition_of(&self.require_checkpoint()?))
    }

    /// Checks the copy without any server.
    pub fn verify(&self, epochs: &Epochs) -> Result<CopySummary> {
        let checkpoint = self.require_checkpoint()?;
        let CheckpointSigners { origin, signers } =
            verify_checkpoint(&checkpoint, epochs).map_err(invalid_checkpoint(self.checkpoint_path().display()))?;
        let (size, root) = (checkpoint.checkpoint().size, checkpoint.checkpoint().root);
        let tree = self.tree(&checkpoint).map_err(|reason| self.invalid(reason))?;
        let ballots = tiles_of(size).find(|id| id.level() == TileLevel::Entries).is_none_or(|id| self.tile_path(id).exists());
        if ballots {
            self.check_entries(&tree, size)?;
        }
        let mut witnessed = None;
        if !self.witnesses.is_empty() {
            let path = self.witnessed_path();
            let text = files::read(&path)?.ok_or_else(|| BoardError::NotWitnessed(path.clone()))?;
            witnessed = Some(verify_cosignatures(&text, &path.display().to_string(), origin, epochs, &tree, &self.witnesses)?);
        }
        Ok(CopySummary { election: origin.election, size, root, signers, extends: None, ballots, witnessed })
    }

    /// Fetches the ballots. Returns `false` if the client may not see them yet.
    async fn fetch_entries(&self, client: &Client, election: ElectionId, size: u64) -> Result<bool> {
        for (id, path) in self.missing_tiles(size).filter(|(id, _)| id.level() == TileLevel::Entries) {
            match client.request(Method::GET, format!("/board/{election}/{id}")).send().await {
                Err(error) if error.has_code("results_hidden") => return Ok(false),
                response => files::write(&path, &response?.bytes)?,
            }
        }
        Ok(true)
    }

    fn check_entries(&self, tree: &BoardTree, size: u64) -> Result<(), BoardError> {
        read_entries(tree, size, |id| self.tile(id), |_, _| {}).map_err(|reason| self.invalid(reason))
    }

    fn checkpoint(&self) -> Result<Option<SignedCheckpoint>> {
        let path = self.checkpoint_path();
        Ok(files::read(&path)?.map(|text| read_checkpoint(&text, path.display())).transpose()?)
    }

    fn require_checkpoint(&self) -> Result<SignedCheckpoint> {
        Ok(self.checkpoint()?.ok_or_else(|| BoardError::NoCheckpoint(self.checkpoint_path()))?)
    }

    fn tree(&self, checkpoint: &SignedCheckpoint) -> Result<BoardTree, CopyError> {
        let stated = checkpoint.checkpoint();
        read_tree(stated.size, stated.root, |id| self.tile(id))
    }

    /// A tile's content never changes, so one that is here is not fetched again.
    fn missing_tiles(&self, size: u64) -> impl Iterator<Item = (TileId, PathBuf)> {
        tiles_of(size).map(|id| (id, self.tile_path(id))).filter(|(_, path)| !path.exists())
    }

    /// Treats an unreadable tile as missing.
    fn tile(&self, id: TileId) -> Option<Vec<u8>> {
        std::fs::read(self.tile_path(id)).ok()
    }

    fn invalid(&self, reason: CopyError) -> BoardError {
        BoardError::Copy { dir: self.dir.clone(), reason }
    }

    fn tile_path(&self, id: TileId) -> PathBuf {
        self.dir.join(id.to_string())
    }

    fn checkpoint_path(&self) -> PathBuf {
        self.dir.join("checkpoint")
    }

    pub(crate) fn witnessed_path(&self) -> PathBuf {
        self.dir.join("witnessed")
    }
}

impl Client {
    /// Fetches the proof of a ballot's place on the public board, in the C2SP format tlog-proof. Nothing is verified.
    pub async fn board_proof(&self, election: ElectionId, ballot: BallotHash) -> Result<Vec<u8>> {
        fetch(self, election, format!("proof/{ballot}")).await
    }
}

/// Fetches a public resource of a board.
async fn fetch(client: &Client, election: ElectionId, name: impl std::fmt::Display) -> Result<Vec<u8>> {
    Ok(client.discreet(Method::GET, format!("/board/{election}/{name}")).send().await?.bytes)
}
