//! Bringing the hashes of a copy up to date, and telling a damaged copy from a changed board.

use http::Method;
use serde::Deserialize;
use voting_api::RestoreModel;
use voting_core::ElectionId;
use voting_core::board::{BoardTree, CopyError, Origin, SignedCheckpoint, TileLevel};
use voting_core::epoch::change::Epochs;

use super::checkpoint::{extends, invalid_checkpoint, read_checkpoint, verify_signers};
use super::close::ShownClose;
use super::restores::Restores;
use super::{BoardCopy, fetch};
use crate::client::Client;
use crate::error::{BoardChange, BoardError, ReportedRestore, Result, StorageError};
use crate::files;

/// A copy whose hashes were brought up to date.
pub(crate) struct Updated {
    /// Its newest checkpoint.
    pub(crate) checkpoint: SignedCheckpoint,
    pub(super) origin: Origin,
    pub(super) signers: Vec<String>,
    pub(super) tree: BoardTree,
    pub(super) extends: Option<u64>,
}

/// What the gateway says of the election.
#[derive(Deserialize)]
struct Shown {
    #[serde(flatten)]
    close: ShownClose,
    #[serde(default)]
    restores: Vec<RestoreModel>,
}

impl BoardCopy {
    /// Updates the hashes, and checks that the board has only grown.
    pub(crate) async fn update_hashes(&self, client: &Client, epochs: &Epochs, election: ElectionId) -> Result<Updated> {
        let origin = Origin { chain: epochs.chain(), election };
        // This comes before the checkpoint, so that a copy never notes a restore or a close that came after its board.
        let shown: Shown = client.discreet(Method::GET, format!("/elections/{election}")).fetch().await?;
        let restores = Restores::of(&shown.restores, &self.dir)?;
        let fresh = read_checkpoint(&fetch(client, election, "checkpoint").await?, client.address())?;
        let signers = verify_signers(&fresh, origin, epochs).map_err(invalid_checkpoint(client.address()))?;
        let before = self.checkpoint()?;
        if let Some(before) = &before {
            verify_signers(before, origin, epochs).map_err(invalid_checkpoint(self.checkpoint_path().display()))?;
        }
        // This gateway may lag behind the one that the copy came from. Then the copy must extend its checkpoint.
        let newest = before.as_ref().filter(|before| before.checkpoint().size > fresh.checkpoint().size).unwrap_or(&fresh).clone();
        self.fetch_hashes(client, election, newest.checkpoint().size).await?;
        let tree = match (self.tree(&newest), &before) {
            (Ok(tree), before) if before.iter().chain([&fresh]).all(|known| extends(&tree, known)) => tree,
            (read, Some(before)) => {
                return Err(self.diagnose(client, election, [before, &fresh], read.err(), restores.unseen).await?.into());
            }
            (read, None) => return Err(self.invalid(read.err().unwrap_or(CopyError::Entry(0))).into()),
        };
        let (copied, served) = (newest.checkpoint().size, fresh.checkpoint().size);
        // A gateway that knows of a restore does not lag behind a copy from before it: the ballots are gone.
        if restores.unseen.is_some() && served < copied {
            let change = BoardChange { dir: self.dir.clone(), copied, served, conflict: None, restore: restores.unseen };
            return Err(BoardError::Changed(Box::new(change)).into());
        }
        shown.close.check(&self.dir, served, restores.unseen)?;
        files::write(&self.checkpoint_path(), newest.to_string().as_bytes())?;
        restores.mark_seen()?;
        Ok(Updated { checkpoint: newest, origin, signers, tree, extends: before.map(|before| before.checkpoint().size) })
    }

    /// Diagnoses a mismatch between the copy and the board. A second, independent copy shows whether one of them is damaged or a
    /// quorum has signed two histories.
    async fn diagnose(
        &self,
        client: &Client,
        election: ElectionId,
        [before, fresh]: [&SignedCheckpoint; 2],
        error: Option<CopyError>,
        restore: Option<ReportedRestore>,
    ) -> Result<BoardError> {
        let second = Self::new(self.dir.join("conflict"));
        second.fetch_hashes(client, election, fresh.checkpoint().size).await?;
        let damaged = match (self.tree(before), second.tree(fresh)) {
            (Err(reason), _) => self.invalid(reason),
            (Ok(_), Err(reason)) => second.invalid(reason),
            (Ok(here), Ok(there)) => {
                let (copied, served) = (here.size(), there.size());
                let shared = copied.min(served);
                if here.root_at(shared) != there.root_at(shared) {
                    files::write(&second.checkpoint_path(), fresh.to_string().as_bytes())?;
                    let change = BoardChange { dir: self.dir.clone(), copied, served, conflict: Some(second.dir), restore };
                    return Ok(BoardError::Changed(Box::new(change)));
                }
                self.invalid(error.unwrap_or(CopyError::Entry(shared)))
            }
        };
        // The second copy is no evidence of anything.
        std::fs::remove_dir_all(&second.dir).map_err(|error| StorageError::io("remove", &second.dir, error))?;
        Ok(damaged)
    }

    async fn fetch_hashes(&self, client: &Client, election: ElectionId, size: u64) -> Result<()> {
        for (id, path) in self.missing_tiles(size).filter(|(id, _)| id.level() != TileLevel::Entries) {
            files::write(&path, &fetch(client, election, id).await?)?;
        }
        Ok(())
    }
}
