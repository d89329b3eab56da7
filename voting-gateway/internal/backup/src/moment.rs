//! A whole server at one moment: its store, its chains and its audit log.
//!
//! The store's snapshot and the ends of the chains are read while no backed-up value is being written. A moment is therefore a
//! state that the server really had, the same that a power cut would have left, and the server recovers from it in the same way.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::Write;
use std::path::Path;
use std::sync::Arc;

use voting_cluster::embedded::Identity;
use voting_cluster::ledger_set;
use voting_core::codec::Canonical as _;
use voting_core::epoch::Genesis;
use voting_core::ids::{ElectionId, Height, PartitionId};
use voting_core::seams::{Ledger, LedgerError, Store};
use voting_core::time::Timestamp;
use voting_gateway_base::audit::{Page, Trail};
use voting_gateway_ledger::backend::Backend;
use voting_gateway_rolls::roll;

use super::file::Writer;
use super::item::{ChainEnd, Extent, Item};
use super::records::{Records, Scope};
use super::watched::{Changed, WatchedStore, Watcher};
use super::{AUDIT_FILE, AUDIT_NAME, BackupError, Holdings, Metadata, ServerSummary, blocking};

/// Blocks in memory at a time. A block has at most 4 MB.
const PAGE_BLOCKS: usize = 16;
/// Lines of the audit log in memory at a time.
const PAGE_LINES: usize = 1_024;

/// A running server in one process, from which backups and the continuous copy read. Cheap to clone.
#[derive(Clone)]
pub struct Source {
    pub(super) backend: Arc<Backend>,
    store: Arc<WatchedStore>,
}

impl fmt::Debug for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Source").field(&self.backend).finish()
    }
}

impl Source {
    /// Makes a source of a backend, before a gateway is created from it. From now on, write to the store only through
    /// [`Backend::store`].
    pub fn attach(backend: &mut Backend) -> Self {
        let store = Arc::new(WatchedStore::new(Arc::clone(&backend.store)));
        backend.store = Arc::clone(&store) as _;
        Self { backend: Arc::new(backend.clone()), store }
    }

    /// Fixes the present moment. Voting goes on, and changes to accounts and rolls wait for a few milliseconds at most.
    ///
    /// # Errors
    /// [`BackupError::NoSnapshots`] if the store has none, or the error of the store, the ledger or the audit log.
    pub async fn moment(&self) -> Result<Moment, BackupError> {
        Ok(self.moment_for(&Watcher::default()).await?.0)
    }

    pub(super) fn watch(&self) -> Arc<Watcher> {
        self.store.watch()
    }

    /// Fixes the present moment, and takes the changes that lead up to it from `watcher`.
    pub(super) async fn moment_for(&self, watcher: &Watcher) -> Result<(Moment, Changed), BackupError> {
        let Backend { genesis, replica, ledger, network, audit, clock, .. } = self.backend.as_ref();
        let audit_end = audit_page(audit, u64::MAX, 0).await?;
        let _paused = self.store.pause().await;
        let store = self.store.snapshot().await?.ok_or(BackupError::NoSnapshots)?;
        let (at, main) = (clock.now(), replica.state());
        let mut elections: BTreeSet<_> = main.elections().map(|election| election.id()).collect();
        let (mut ledgers, mut chains) = (BTreeMap::from([(PartitionId::MAIN, Arc::clone(ledger))]), Vec::new());
        for partition in main.added_chains().iter().map(|added| added.partition) {
            let chain = network.added_chain(partition);
            let head = if let Some(chain) = &chain { chain.ledger.head().await? } else { None };
            chains.push(ChainEnd::of(partition, head));
            if let Some(chain) = chain {
                elections.extend(chain.replica.state().elections().map(|election| election.id()));
                ledgers.insert(partition, Arc::clone(&chain.ledger));
            }
        }
        // The main chain is read last, so that it has every change of the authorities that another chain has repeated.
        chains.insert(0, ChainEnd::of(PartitionId::MAIN, ledger.head().await?));
        let extent = Extent { chains, audit_lines: audit_end.size, audit_head: audit_end.head };
        let moment = Moment { genesis: Arc::clone(genesis), at, extent, store, elections, ledgers, audit: audit.clone() };
        Ok((moment, watcher.take()))
    }
}

/// A whole server at one moment, ready to be read.
pub struct Moment {
    genesis: Arc<Genesis>,
    pub(super) at: Timestamp,
    pub(super) extent: Extent,
    pub(super) store: Arc<dyn Store>,
    /// Elections that may have a roll although the store's index does not list them.
    elections: BTreeSet<ElectionId>,
    ledgers: BTreeMap<PartitionId, Arc<dyn Ledger>>,
    audit: Trail,
}

impl fmt::Debug for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Moment").field("at", &self.at).field("chains", &self.extent.chains).finish_non_exhaustive()
    }
}

impl Moment {
    /// Opens the data folder of a server that is not running, whose `store` the caller has opened. Returns `None` if the folder
    /// has no ledger.
    ///
    /// # Errors
    /// The error of the keys, the ledgers or the audit log.
    pub async fn of_folder(data: &Path, store: Arc<dyn Store>, at: Timestamp) -> Result<Option<Self>, BackupError> {
        let Identity { genesis, officer, .. } = Identity::load(data)?;
        let ledgers = ledger_set::open_longest(data, &genesis).await?;
        if !ledgers.contains_key(&PartitionId::MAIN) {
            return Ok(None);
        }
        let audit = Trail::open(&data.join(AUDIT_FILE), genesis.digest(), AUDIT_NAME, officer)?;
        let Page { size: audit_lines, head: audit_head, .. } = audit_page(&audit, u64::MAX, 0).await?;
        let extent = Extent { chains: ends_of(&ledgers).await?, audit_lines, audit_head };
        Ok(Some(Self { genesis: Arc::new(genesis), at, extent, store, elections: BTreeSet::new(), ledgers, audit }))
    }

    /// Writes a backup of the whole server. The file appears only when it is complete and on disk, and only its owner can read
    /// it. An existing file is replaced only if `replace` is set.
    ///
    /// # Errors
    /// [`BackupError::Exists`], [`BackupError::File`], or the error of the store, the ledger or the audit log.
    pub async fn write(&self, to: &Path, replace: bool) -> Result<ServerSummary, BackupError> {
        self.write_if(to, replace, |_| Ok(())).await
    }

    /// Like [`Self::write`], but the file appears only if `check` accepts what it holds.
    #[doc(hidden)]
    pub async fn write_if(
        &self,
        to: &Path,
        replace: bool,
        check: impl FnOnce(&Holdings) -> Result<(), BackupError> + Send,
    ) -> Result<ServerSummary, BackupError> {
        if !replace && to.exists() {
            return Err(BackupError::Exists { path: to.to_owned() });
        }
        let writer = self.write_to(Writer::new_file(to)?, to).await?;
        check(writer.holdings())?;
        let store = blocking(to, move || writer.finish(replace)).await?;
        Ok(ServerSummary::new(store, Some(&self.extent)))
    }

    /// Writes all of a backup but its last line. `name` stands for `output` in errors.
    pub(super) async fn write_to<W: Write + Send + 'static>(&self, output: W, name: &Path) -> Result<Writer<W>, BackupError> {
        let metadata = Metadata::of_server(&self.genesis, self.at, &self.extent);
        let mut writer = Writer::of_server(output, name, &metadata, &self.genesis, &self.extent)?;
        let mut records = self.records().await?;
        while let Some(page) = records.page().await? {
            writer = writer.append(page.into_iter().map(|(key, found)| Item::record(&key, found)).collect()).await?;
        }
        let mut growth = self.growth_since(&Extent::default());
        while let Some(page) = growth.page().await? {
            writer = writer.append(page).await?;
        }
        Ok(writer)
    }

    /// Walks through the whole store.
    pub(super) async fn records(&self) -> Result<Records<'_>, BackupError> {
        let mut elections = roll::registered(self.store.as_ref()).await?;
        elections.extend(&self.elections);
        Ok(Records::of(self.store.as_ref(), &elections, Scope::Server))
    }

    /// Walks through the blocks and the lines of the audit log that came after `earlier`.
    pub(super) fn growth_since(&self, earlier: &Extent) -> Growth<'_> {
        let read = self.extent.chains.iter().map(|end| (end.chain, earlier.height(end.chain))).collect();
        Growth { moment: self, read, audit_lines: earlier.audit_lines }
    }

    /// Whether this server has every block of `earlier`.
    pub(super) async fn has_blocks_of(&self, earlier: &Extent) -> Result<bool, LedgerError> {
        for end in earlier.chains.iter().filter(|end| end.height > Height(0)) {
            let Some(ledger) = self.ledgers.get(&end.chain) else { return Ok(false) };
            if ledger.block(end.height).await?.is_none_or(|own| own.block.hash() != end.hash) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Whether this server's audit log begins with that of `earlier`. An operator may have begun a new one.
    pub(super) async fn has_audit_log_of(&self, earlier: &Extent) -> Result<bool, BackupError> {
        let Some(before_last) = earlier.audit_lines.checked_sub(1) else { return Ok(true) };
        let Page { lines, .. } = audit_page(&self.audit, before_last, 1).await?;
        Ok(lines
            .first()
            .zip(earlier.audit_head.parse().ok())
            .is_some_and(|(line, head)| voting_gateway_base::audit::is_last_line(line, &head)))
    }
}

/// Returns the last block of each ledger.
pub(super) async fn ends_of(ledgers: &BTreeMap<PartitionId, Arc<dyn Ledger>>) -> Result<Vec<ChainEnd>, LedgerError> {
    let mut ends = Vec::new();
    for (partition, ledger) in ledgers {
        ends.push(ChainEnd::of(*partition, ledger.head().await?));
    }
    Ok(ends)
}

async fn audit_page(audit: &Trail, after: u64, limit: usize) -> Result<Page, BackupError> {
    let audit = audit.clone();
    blocking(Path::new(AUDIT_FILE), move || Ok(audit.page(after, limit)?)).await
}

/// A walk through blocks, the main chain's first, and then through lines of the audit log.
pub(super) struct Growth<'a> {
    moment: &'a Moment,
    /// The last block read of each chain.
    read: BTreeMap<PartitionId, Height>,
    audit_lines: u64,
}

impl Growth<'_> {
    /// Returns the next items, or `None` after the last.
    pub(super) async fn page(&mut self) -> Result<Option<Vec<Item>>, BackupError> {
        let Moment { extent, ledgers, audit, .. } = self.moment;
        let limit = |left: u64, most: usize| usize::try_from(left).map_or(most, |left| left.min(most));
        for (chain, read) in &mut self.read {
            let left = extent.height(*chain).0.saturating_sub(read.0);
            let Some(ledger) = ledgers.get(chain).filter(|_| left > 0) else { continue };
            let blocks = ledger.blocks(read.next(), limit(left, PAGE_BLOCKS)).await?;
            let missing = || LedgerError::Damaged(format!("block {} is missing", read.next()));
            *read = blocks.last().ok_or_else(missing)?.block.header.height;
            return Ok(Some(blocks.iter().map(|block| Item::Block { chain: *chain, block: block.to_canonical() }).collect()));
        }
        let left = extent.audit_lines.saturating_sub(self.audit_lines);
        if left == 0 {
            return Ok(None);
        }
        let Page { lines, .. } = audit_page(audit, self.audit_lines, limit(left, PAGE_LINES)).await?;
        if lines.is_empty() {
            return Err(BackupError::file(Path::new(AUDIT_FILE))(std::io::ErrorKind::UnexpectedEof.into()));
        }
        self.audit_lines += lines.len() as u64;
        Ok(Some(lines.into_iter().map(|line| Item::Audit { line }).collect()))
    }
}
