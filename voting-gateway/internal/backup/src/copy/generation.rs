//! Writes one generation of the copy: the whole server at first, and then what changes.

use std::sync::Arc;

use borsh::BorshSerialize as _;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use voting_core::seams::{Store, StoreKey};
use voting_core::time::Timestamp;

use super::CopyError;
use super::listing::Pieces;
use super::piece::{Change, End, FULL_BYTES, PieceName, Setup};
use crate::item::{Extent, Item};
use crate::watched::{Changed, Watcher};
use crate::{BackupError, Moment, Source};

/// Changed values that are read from the store at a time.
const READS_AT_ONCE: usize = 16;

/// What all generations of a running server share.
pub(super) struct Sender {
    pub(super) source: Source,
    pub(super) pieces: Arc<Pieces>,
    pub(super) setup: Setup,
    pub(super) waits: bool,
    pub(super) restored_at: Option<Timestamp>,
}

/// How far a generation has got.
pub(super) struct Generation {
    /// The piece on which the next one builds.
    pub(super) last: Option<PieceName>,
    /// What the pieces up to it hold.
    pub(super) extent: Extent,
    watcher: Arc<Watcher>,
    /// Whether this process has yet to write its settings. They may have changed since the last start.
    needs_setup: bool,
}

impl Generation {
    /// Goes on after an end, or begins a new generation. Nothing says which values changed while no process watched the store, so
    /// the whole store is written either way.
    pub(super) fn after(end: Option<(PieceName, Extent)>, source: &Source) -> Self {
        let (last, extent) = end.unzip();
        Self { last, extent: extent.unwrap_or_default(), watcher: source.watch(), needs_setup: true }
    }

    /// Writes what is new, and returns the moment up to which the generation is now complete. After an error, nothing counts as
    /// written.
    ///
    /// Without `as_end`, a recovery ignores the pieces until a later call. So a generation can be prepared in the background, while
    /// the one in use moves ahead.
    pub(super) async fn extend(&mut self, sender: &Sender, as_end: bool) -> Result<Timestamp, CopyError> {
        let (moment, changed) = sender.source.moment_for(&self.watcher).await?;
        let is_complete = !self.needs_setup && self.last.is_some_and(|last| last.is_end);
        if is_complete && changed == Changed::NOTHING && moment.extent == self.extent {
            return Ok(moment.at);
        }
        match self.write(sender, &moment, &changed, as_end).await {
            Ok(last) => (self.last, self.extent, self.needs_setup) = (last, moment.extent, false),
            Err(error) => {
                self.watcher.put_back(changed);
                return Err(error);
            }
        }
        Ok(moment.at)
    }

    async fn write(
        &self,
        sender: &Sender,
        moment: &Moment,
        changed: &Changed,
        as_end: bool,
    ) -> Result<Option<PieceName>, CopyError> {
        let mut out = Output { sender, last: self.last, bytes: Vec::new() };
        if self.needs_setup {
            out.push(Change::Setup(sender.setup.clone())).await?;
        }
        match changed {
            Changed::Everything => {
                out.push(Change::StoreCleared).await?;
                let mut records = moment.records().await?;
                while let Some(page) = records.page().await.map_err(BackupError::Store)? {
                    for (key, found) in page {
                        out.push(Change::Item(Item::record(&key, found))).await?;
                    }
                }
            }
            Changed::Keys(keys) => {
                let reads = keys.iter().cloned().map(|key| read(Arc::clone(&moment.store), key));
                let mut changes = stream::iter(reads).buffered(READS_AT_ONCE).boxed();
                while let Some(change) = changes.try_next().await? {
                    out.push(change).await?;
                }
            }
        }
        let mut growth = moment.growth_since(&self.extent);
        while let Some(page) = growth.page().await? {
            for item in page {
                out.push(Change::Item(item)).await?;
            }
        }
        if as_end {
            let Sender { waits, restored_at, .. } = *sender;
            out.push(Change::End(End { at: moment.at, extent: moment.extent.clone(), waits, restored_at })).await?;
        }
        out.flush(as_end).await?;
        Ok(out.last)
    }
}

async fn read(store: Arc<dyn Store>, key: StoreKey) -> Result<Change, BackupError> {
    Ok(match store.get(&key).await? {
        Some(found) => Change::Item(Item::record(&key, found)),
        None => Change::Removed { tag: key.tag().to_owned(), path: key.path().to_owned() },
    })
}

/// Cuts a stream of changes into pieces.
struct Output<'a> {
    sender: &'a Sender,
    last: Option<PieceName>,
    bytes: Vec<u8>,
}

impl Output<'_> {
    async fn push(&mut self, change: Change) -> Result<(), CopyError> {
        if self.bytes.len() >= FULL_BYTES {
            self.flush(false).await?;
        }
        Ok(change.serialize(&mut self.bytes).map_err(BackupError::file("the next piece".as_ref()))?)
    }

    async fn flush(&mut self, is_end: bool) -> Result<(), CopyError> {
        let Sender { pieces, source, .. } = self.sender;
        self.last = Some(pieces.write(self.last, &self.bytes, is_end, source.backend.clock.now()).await?);
        self.bytes.clear();
        Ok(())
    }
}
