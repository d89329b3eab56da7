//! Writes, opens and repairs the archives of one ledger.

use std::io;
use std::sync::Arc;

use tracing::{info, warn};
use voting_core::archive::{Anchor, Archive};
use voting_core::ids::{ElectionId, Height};
use voting_core::seams::{Archives, Ledger};
use voting_core::state::{ElectionState, LedgerState};

use super::faults::{DamagedArchives, fault_reporter};
use super::rebuild::replay_election;
use crate::boards::{Boards, GrowingBoard};
use crate::replica::Replica;
use crate::spill::Spill;
use crate::task::{DiskRetry, blocking};

/// Maintains the archives of one ledger. A failure is not fatal: the election stays in memory.
pub(crate) struct Archiver {
    ledger: Arc<dyn Ledger>,
    archives: Arc<dyn Archives>,
    /// The state before the first block.
    origin: LedgerState,
    spill: Spill,
    damaged: DamagedArchives,
}

impl Archiver {
    /// Returns `None` if the ledger does not support archives.
    pub(crate) fn of(ledger: &Arc<dyn Ledger>, origin: &LedgerState, spill: &Spill) -> Option<Self> {
        Some(Self {
            archives: ledger.archives()?,
            ledger: Arc::clone(ledger),
            origin: origin.clone(),
            spill: spill.clone(),
            damaged: DamagedArchives::default(),
        })
    }

    /// Opens the archives that match a certified block of the ledger. The others are rewritten when their elections finish.
    pub(crate) async fn open_all(&self) -> Vec<Arc<Archive>> {
        let listed =
            self.archives.list().inspect_err(|error| warn!(archives = ?self.archives, %error, "archives cannot be listed"));
        let mut usable = Vec::new();
        for election in listed.unwrap_or_default() {
            match self.open(election).await {
                Ok(archive) => usable.push(archive),
                Err(error) => warn!(%election, %error, "an archive is not used; it is written anew from the ledger"),
            }
        }
        usable
    }

    /// Archives the finished elections during start-up. The last block of `state` must have a certificate.
    pub(crate) async fn archive_replayed(&self, state: &LedgerState, boards: &mut Boards) -> io::Result<()> {
        for (election, anchor) in due(state, state.height()) {
            let board = boards.copy(election.id());
            let archive = self.write(election, board, anchor).await?;
            archive.take_over(state);
            boards.read_from(archive);
        }
        Ok(())
    }

    /// Archives elections as they finish, as long as it is polled.
    pub(crate) async fn run(self, replica: Arc<Replica>) {
        let (mut heights, mut damaged, mut retry) = (replica.heights(), self.damaged.subscribe(), DiskRetry::default());
        loop {
            let height = *heights.borrow_and_update();
            if let Err(error) = self.repair(&replica).await.and(self.archive_finished(&replica, height).await) {
                warn!(archives = ?self.archives, %error, retry = ?retry.delay(), "an archive cannot be written");
                retry.wait().await;
                continue;
            }
            retry = DiskRetry::default();
            tokio::select! {
                _ = heights.changed() => {}
                _ = damaged.changed() => {}
            }
        }
    }

    /// `height` is the height of the replica's boards; its state may be one block ahead.
    async fn archive_finished(&self, replica: &Arc<Replica>, height: Height) -> io::Result<()> {
        let due = due(&replica.state(), height);
        for (election, anchor) in due {
            // A bundle ends with a certificate. If this block has none, a certified block follows soon.
            if self.ledger.block(anchor.height).await.map_err(io::Error::other)?.is_some_and(|block| block.certificate.is_some()) {
                let board = replica.boards().copy(election.id());
                switch_to_archive(self.write(election, board, anchor).await?, replica).await;
            }
        }
        Ok(())
    }

    async fn repair(&self, replica: &Arc<Replica>) -> io::Result<()> {
        let damaged: Vec<_> = self.damaged.borrow().iter().copied().collect();
        for old in damaged.into_iter().filter_map(|election| replica.archive(election)) {
            let state = replica.state();
            let meeting = state.meeting_of(old.election());
            let family = Arc::new(meeting.votes().iter().copied().chain([meeting.id()]).collect());
            let replayed = replay_election(self.ledger.as_ref(), self.origin.clone(), &self.spill, &old, family).await;
            let (election, board) = replayed.map_err(io::Error::other)?;
            switch_to_archive(self.write(election, board, old.anchor().clone()).await?, replica).await;
            self.damaged.send_if_modified(|damaged| damaged.remove(&old.election().id()));
        }
        Ok(())
    }

    async fn write(&self, election: Arc<ElectionState>, board: GrowingBoard, anchor: Anchor) -> io::Result<Arc<Archive>> {
        let (archives, id, ballots) = (Arc::clone(&self.archives), election.id(), election.ballots());
        blocking(move || Archive::write_streaming(archives.as_ref(), &election, &board.log, &board.positions, &anchor)).await?;
        info!(election = %id, ballots, archives = ?self.archives, "a finished election is archived");
        self.open(id).await
    }

    async fn open(&self, election: ElectionId) -> io::Result<Arc<Archive>> {
        let (archives, chain, on_fault) = (Arc::clone(&self.archives), self.origin.chain(), fault_reporter(self.damaged.clone()));
        let archive = blocking(move || Archive::open(archives, chain, election, on_fault)).await?;
        let (height, root) = (archive.anchor().height, archive.anchor().state_root(archive.election()));
        let block = self.ledger.block(height).await.map_err(io::Error::other)?;
        if block.is_some_and(|block| block.certificate.is_some() && Some(block.block.header.state_root) == root) {
            return Ok(Arc::new(archive));
        }
        Err(io::Error::other(format!("the ledger has no block {height} that vouches for it")))
    }
}

/// Returns the elections that finished at or below `height` and are still in memory.
fn due(state: &LedgerState, height: Height) -> Vec<(Arc<ElectionState>, Anchor)> {
    let waiting = state.elections().filter(|election| election.phase().is_finished() && !election.is_archived());
    // A start cannot skip a vote's entries without its meeting's, so a vote waits for the meeting to finish.
    let waiting = waiting.filter(|election| state.meeting_of(election).phase().is_finished());
    let due = waiting.filter(|election| election.acts().last().is_some_and(|act| act.position.height <= height));
    due.filter_map(|election| Some((Arc::clone(election), Anchor::at(state, election.id())?))).collect()
}

/// Switches the replica to the archive. This runs on a blocking thread, because freeing a large election is slow.
async fn switch_to_archive(archive: Arc<Archive>, replica: &Arc<Replica>) {
    let replica = Arc::clone(replica);
    blocking(move || replica.read_from(&archive)).await;
}
