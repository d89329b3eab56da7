//! The ledgers of one chain at start-up: which are usable, whether those suffice, and how the others are replaced.
//!
//! | ledgers with a journal | what happens |
//! |---|---|
//! | a quorum | The others are set aside, and rebuilt from the blocks of these. |
//! | fewer, and some ledger has blocks | [`EmbeddedError::TooFewLedgers`] |
//! | fewer, and none has blocks | [`EmbeddedError::NoLedger`], unless the chain [may begin](super::beginnings) |
//!
//! A rebuilt ledger gets blocks, but no journal, so its authority learns from a quorum when it may vote again
//! (`docs/adr/0012-a-lost-journal-is-learnt-not-assumed.md`). Sharing a process does not make a smaller remainder safe: a block
//! may have been final, with receipts handed out, in the lost ledgers alone, and authorities without their journals could vote
//! for another. Going on from such a remainder is a restore, which is recorded publicly.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tracing::warn;
use voting_core::chains::MAX_CHAINS;
use voting_core::epoch::Genesis;
use voting_core::ids::{Height, PartitionId};
use voting_core::seams::{Ledger, LedgerError};

use super::EmbeddedError;
use crate::durable::flush_folder;
use crate::ledger::{MemoryLedger, RedbLedger, copy_missing_blocks, file_name};
use crate::node::begin_journal;
use crate::private;

/// What belongs to a ledger, in the order of moving. Its archives go too, because a bad one can make a replay fail.
const SUFFIXES: [&str; 4] = ["", ".wal", ".archives", ".identity"];

/// One authority's ledger, as it was found.
enum Found {
    Open {
        ledger: Arc<dyn Ledger>,
        height: Height,
        /// Whether it remembers its votes. If not, its rebuilding was interrupted.
        has_journal: bool,
    },
    /// It is missing or damaged, as the text says.
    Unusable(String),
}

/// The ledgers of one chain, in the order of the genesis.
pub(super) struct ChainLedgers {
    folder: Option<PathBuf>,
    genesis: Arc<Genesis>,
    partition: PartitionId,
    found: Vec<Found>,
}

impl ChainLedgers {
    /// Opens the ledgers. If they do not suffice, it creates and moves nothing. Without a folder, they are in memory.
    pub(super) async fn open(
        folder: Option<&Path>,
        genesis: &Arc<Genesis>,
        partition: PartitionId,
        may_begin: bool,
    ) -> Result<Self, EmbeddedError> {
        let mut ledgers = Self { folder: folder.map(Path::to_owned), genesis: Arc::clone(genesis), partition, found: Vec::new() };
        for index in 0..genesis.epoch.len() {
            let found = ledgers.examine(index).await.map_err(ledgers.failure(index))?;
            ledgers.found.push(found);
        }
        if may_begin && !ledgers.have_blocks() {
            ledgers.begin().await?;
        }
        if ledgers.suffice() { Ok(ledgers) } else { Err(ledgers.refusal()) }
    }

    pub(super) const fn partition(&self) -> PartitionId {
        self.partition
    }

    pub(super) fn have_blocks(&self) -> bool {
        (0..self.found.len()).any(|index| self.height(index) > Some(Height(0)))
    }

    /// Whether a quorum of the authorities remembers its votes.
    pub(super) fn suffice(&self) -> bool {
        self.with_journal() >= usize::from(self.genesis.epoch.quorum)
    }

    /// Returns the authorities in the order in which they start: the longest ledger first, and unusable ones last.
    pub(super) fn by_length(&self) -> Vec<usize> {
        let mut order: Vec<_> = (0..self.found.len()).collect();
        order.sort_by_key(|index| std::cmp::Reverse(self.height(*index)));
        order
    }

    /// Returns an authority's ledger with all blocks of `longest`. An unusable one is set aside and replaced.
    pub(super) async fn bring_up(&mut self, index: usize, longest: Option<&dyn Ledger>) -> Result<Arc<dyn Ledger>, EmbeddedError> {
        let ledger = match &self.found[index] {
            Found::Open { ledger, .. } => Arc::clone(ledger),
            Found::Unusable(fault) => {
                let kept = self.set_aside(index, self.partition)?;
                let kept = kept.map(|folder| format!(". Its old files are in {}; delete them when all is well", folder.display()));
                warn!("{fault}. That ledger is being rebuilt from the others. Check the disk{}", kept.unwrap_or_default());
                let ledger = self.open_file(index).map_err(self.failure(index))?;
                self.found[index] = Found::Open { ledger: Arc::clone(&ledger), height: Height(0), has_journal: false };
                ledger
            }
        };
        if let Some(longest) = longest {
            copy_missing_blocks(longest, ledger.as_ref()).await.map_err(self.failure(index))?;
        }
        Ok(ledger)
    }

    /// Closes a ledger that its authority cannot replay, so that it can be replaced. Returns `false` if it was a replacement
    /// itself, or if the others do not suffice.
    pub(super) async fn give_up(&mut self, index: usize, fault: &impl std::fmt::Display) -> bool {
        let fault = format!("{} cannot be replayed: {fault}", self.path(index, self.partition).display());
        let Found::Open { ledger, height, .. } = std::mem::replace(&mut self.found[index], Found::Unusable(fault)) else {
            return false;
        };
        ledger.close().await.is_ok() && height > Height(0) && self.suffice()
    }

    fn refusal(&self) -> EmbeddedError {
        let faults = self.found.iter().enumerate().filter_map(|(index, found)| match found {
            Found::Open { has_journal: true, .. } => None,
            Found::Open { .. } => Some(format!("{} has no journal", self.path(index, self.partition).display())),
            Found::Unusable(fault) => Some(fault.clone()),
        });
        self.refusal_for(faults.collect())
    }

    /// Returns the error for a chain that cannot run because of these faults, one for each authority that cannot vote.
    pub(super) fn refusal_for(&self, faults: Vec<String>) -> EmbeddedError {
        let (path, partition) = (self.folder.clone().unwrap_or_default(), self.partition);
        if self.have_blocks() {
            EmbeddedError::TooFewLedgers { path, partition, faults }
        } else {
            EmbeddedError::NoLedger { path, partition, faults }
        }
    }

    async fn examine(&self, index: usize) -> Result<Found, LedgerError> {
        let path = self.path(index, self.partition);
        // Opening would create it.
        if self.folder.is_none() || !path.try_exists().map_err(|error| LedgerError::Io(format!("{}: {error}", path.display())))? {
            return Ok(Found::Unusable(format!("{} is missing", path.display())));
        }
        // Other errors heal nothing: the file is in use, or holds what somebody else needs.
        let ledger = match self.open_file(index) {
            Err(error @ LedgerError::Damaged(_)) => return Ok(Found::Unusable(error.to_string())),
            opened => opened?,
        };
        let height = ledger.head().await?.map_or(Height(0), |head| head.height);
        // Only the record that marks a journal as complete has this view.
        let complete = voting_consensus::first_record().view;
        let has_journal = ledger.journal().await?.iter().any(|record| record.view == complete);
        Ok(Found::Open { ledger, height, has_journal })
    }

    /// Gives every authority a journal that says it has never voted. No ledger has a block.
    async fn begin(&mut self) -> Result<(), EmbeddedError> {
        for index in 0..self.found.len() {
            if self.partition == PartitionId::MAIN && self.folder.is_some() {
                // An empty main chain has added no chain. One that it adds later must not find another's blocks.
                for added in (1..MAX_CHAINS).map(PartitionId) {
                    self.set_aside(index, added)?;
                }
            }
            let ledger = match &self.found[index] {
                Found::Open { ledger, .. } => Arc::clone(ledger),
                Found::Unusable(_) => {
                    self.set_aside(index, self.partition)?;
                    self.open_file(index).map_err(self.failure(index))?
                }
            };
            begin_journal(ledger.as_ref()).await.map_err(self.failure(index))?;
            self.found[index] = Found::Open { ledger, height: Height(0), has_journal: true };
        }
        Ok(())
    }

    /// Moves what is left of a ledger into a folder `damaged-N`, and returns that folder. Nothing is overwritten.
    fn set_aside(&self, index: usize, partition: PartitionId) -> Result<Option<PathBuf>, EmbeddedError> {
        let Some(folder) = &self.folder else { return Ok(None) };
        let names = SUFFIXES.map(|suffix| file_name(self.name(index), partition) + suffix);
        let [database, log, archives, identity] = names.each_ref().map(|name| fs::metadata(folder.join(name)).ok());
        // An interrupted creation leaves an empty identity file.
        if database.is_none() && log.is_none() && archives.is_none() && identity.is_none_or(|file| file.len() == 0) {
            return Ok(None);
        }
        let is_free = |aside: &PathBuf| !names.iter().any(|name| aside.join(name).exists());
        let aside = (1..u32::MAX).map(|number| folder.join(format!("damaged-{number}"))).find(is_free).unwrap_or_default();
        private::create_folder(&aside).map_err(EmbeddedError::file(&aside))?;
        for (from, to) in names.iter().map(|name| (folder.join(name), aside.join(name))).filter(|(from, _)| from.exists()) {
            private::tighten(&from);
            fs::rename(&from, to).map_err(EmbeddedError::file(&from))?;
        }
        flush_folder(&aside).and_then(|()| flush_folder(folder)).map_err(EmbeddedError::file(&aside))?;
        Ok(Some(aside))
    }

    fn open_file(&self, index: usize) -> Result<Arc<dyn Ledger>, LedgerError> {
        if self.folder.is_none() {
            return Ok(Arc::new(MemoryLedger::new()));
        }
        Ok(Arc::new(RedbLedger::open(self.path(index, self.partition), self.genesis.chain_id(self.partition), self.name(index))?))
    }

    fn with_journal(&self) -> usize {
        self.found.iter().filter(|found| matches!(found, Found::Open { has_journal: true, .. })).count()
    }

    fn height(&self, index: usize) -> Option<Height> {
        match self.found[index] {
            Found::Open { height, .. } => Some(height),
            Found::Unusable(_) => None,
        }
    }

    fn name(&self, index: usize) -> &str {
        &self.genesis.epoch.authorities[index].name
    }

    fn path(&self, index: usize, partition: PartitionId) -> PathBuf {
        self.folder.clone().unwrap_or_default().join(file_name(self.name(index), partition))
    }

    fn failure(&self, index: usize) -> impl FnOnce(LedgerError) -> EmbeddedError + use<> {
        let name = self.name(index).to_owned();
        move |source| EmbeddedError::Ledger { name, source }
    }
}
