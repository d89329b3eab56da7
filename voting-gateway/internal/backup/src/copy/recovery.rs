//! Turns a copy back into a server, with nothing but the place and the recovery key.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use futures_util::{StreamExt as _, stream};
use tempfile::TempDir;
use voting_cluster::deploy::PortableSettings;
use voting_cluster::embedded::Identity;
use voting_cluster::private;
use voting_core::time::Timestamp;

use super::listing::{Damage, Listing, Pieces};
use super::piece::{Change, End, PieceName, Setup, time_of};
use super::sorter::Sorter;
use super::{CopyError, Place, RecoveryKey};
use crate::file::Writer;
use crate::item::Item;
use crate::rebuild::{Origin, Seen};
use crate::{BackupError, IDENTITY_FILE, Metadata, Rebuild, ServerSummary, blocking, verify_server};

/// Pieces that are fetched at a time. Most are small, so the time goes into round trips.
const FETCHES_AT_ONCE: usize = 16;
const BACKUP_FILE: &str = "copy.backup";

/// A copy, fetched and verified. Its files are deleted when it is dropped.
#[derive(Debug)]
pub struct Download {
    folder: TempDir,
    key: RecoveryKey,
    setup: Setup,
    summary: ServerSummary,
    seen: Seen,
    /// Whether the server confirmed ballots only once they were in the copy.
    waits: bool,
    /// Whether the server is known to have gone on after this moment, or may have.
    is_outrun: bool,
    is_abandoned: bool,
    damage: Option<Damage>,
}

impl Download {
    /// Fetches the newest moment of a copy into a temporary folder within `scratch`.
    ///
    /// If a piece is damaged or missing, it fetches the newest moment before that piece instead, and [`Download::damage`] says so.
    ///
    /// # Errors
    /// [`CopyError::NoCopy`], [`CopyError::Damaged`] if no moment at all is whole, or the error of the place or the disk.
    pub async fn fetch(place: Arc<dyn Place>, key: &RecoveryKey, scratch: &Path) -> Result<Self, CopyError> {
        Self::fetch_as_of(place, key, scratch, Timestamp::MAX).await
    }

    /// Like [`Download::fetch`], for the newest moment that was in the copy at `time`, by its server's clock.
    ///
    /// # Errors
    /// Also [`CopyError::TooEarly`].
    pub async fn fetch_as_of(place: Arc<dyn Place>, key: &RecoveryKey, scratch: &Path, time: Timestamp) -> Result<Self, CopyError> {
        let pieces = Pieces::new(place, key);
        let (noted, listing) = (pieces.last_noted().await?, pieces.list().await?);
        let (newest, is_wanted) = (listing.ends().next(), |end: &PieceName| time_of(end.number) <= time);
        let mut damage = noted.filter(|noted| Some(*noted) > newest && is_wanted(noted)).map(Damage::missing);
        let mut bad: Option<Damage> = None;
        for last in listing.ends().filter(is_wanted) {
            if bad.as_ref().is_some_and(|bad| bad.blocks(last)) {
                continue;
            }
            match Self::up_to(last, &pieces, &listing, key, scratch).await {
                Ok(download) => {
                    let is_outrun = Some(last) != newest || noted.is_some_and(|noted| !listing.includes(last, noted));
                    return Ok(Self { damage, is_outrun, ..download });
                }
                Err(CopyError::Damaged(found)) => {
                    damage.get_or_insert_with(|| found.clone());
                    bad = Some(found);
                }
                Err(error) => return Err(error),
            }
        }
        Err(match (damage, listing.ends().map(|end| time_of(end.number)).min()) {
            (Some(damage), _) => damage.into(),
            (None, Some(oldest)) => CopyError::TooEarly { oldest },
            (None, None) => CopyError::NoCopy { place: pieces.place.name().to_owned() },
        })
    }

    async fn up_to(
        last: PieceName,
        pieces: &Pieces,
        listing: &Listing,
        key: &RecoveryKey,
        scratch: &Path,
    ) -> Result<Self, CopyError> {
        let (path, end) = (listing.path_to(last)?, pieces.read_end(last).await??);
        let folder =
            tempfile::Builder::new().prefix(".voting-recovery-").tempdir_in(scratch).map_err(BackupError::file(scratch))?;
        let mut assembly = Assembly::new(folder.path(), &end)?;
        let mut fetched = stream::iter(path).map(|name| pieces.read(name)).buffered(FETCHES_AT_ONCE);
        while let Some(changes) = fetched.next().await {
            for change in changes?? {
                assembly.apply(change).await?;
            }
        }
        let (setup, file) = (assembly.finish().await?, folder.path().join(BACKUP_FILE));
        let summary = blocking(scratch, move || verify_server(&file)).await?;
        let (seen, is_abandoned) =
            (Seen { term: listing.term(), end: listing.ends().next().unwrap_or(last).to_string() }, listing.is_abandoned());
        Ok(Self { folder, key: key.clone(), setup, summary, seen, waits: end.waits, is_outrun: false, is_abandoned, damage: None })
    }

    /// What the copy holds.
    #[must_use]
    pub const fn summary(&self) -> &ServerSummary {
        &self.summary
    }

    /// The fault because of which this is not the copy's newest moment.
    #[must_use]
    pub const fn damage(&self) -> Option<&Damage> {
        self.damage.as_ref()
    }

    /// Whether every ballot that the server confirmed is here.
    #[must_use]
    pub const fn has_all_confirmed(&self) -> bool {
        self.waits && !self.is_outrun && !self.is_abandoned && self.damage.is_none()
    }

    /// Whether the server confirmed ballots only once they were in the copy.
    #[must_use]
    pub const fn waits(&self) -> bool {
        self.waits
    }

    /// Whether the server has gone on with another copy, or with none.
    #[must_use]
    pub const fn is_abandoned(&self) -> bool {
        self.is_abandoned
    }

    pub(super) fn scratch(&self) -> &Path {
        self.folder.path()
    }

    /// Treats confirmed ballots as possibly missing. The copy cannot know whether its server went on without it, as when `wait`
    /// was turned off during an outage.
    pub const fn assume_loss(&mut self) {
        self.is_outrun = true;
    }

    /// The server's settings, if it had a file of them.
    #[must_use]
    pub const fn settings(&self) -> Option<&PortableSettings> {
        self.setup.settings.as_ref()
    }

    /// Writes the server's keys into the data folder `data`, and replays its ledger. The download must outlive the result.
    ///
    /// # Errors
    /// [`CopyError::Occupied`] if the folder has the keys of another server or all of this ledger, or as [`Rebuild::prepare`].
    pub async fn rebuild(&self, data: &Path) -> Result<Rebuild, CopyError> {
        let (occupied, identity) = (|| CopyError::Occupied { path: data.to_owned() }, data.join(IDENTITY_FILE));
        if fs::read(&identity).is_ok_and(|present| present != self.setup.identity) {
            return Err(occupied());
        }
        let written = private::create_folder(data).and_then(|()| private::write(&identity, &self.setup.identity));
        written.map_err(BackupError::file(&identity))?;
        let origin = Origin::Copy { waited: self.has_all_confirmed() };
        let rebuild = Rebuild::prepare_from(origin, &self.folder.path().join(BACKUP_FILE), data).await?.ok_or_else(occupied)?;
        self.key.save(data)?;
        Ok(rebuild.having_seen(self.seen.clone()))
    }
}

/// Turns a stream of changes into a backup file.
struct Assembly<'a> {
    folder: &'a Path,
    end: &'a End,
    /// Both are there from the first change on.
    begun: Option<(Setup, Writer)>,
    records: Sorter,
}

impl<'a> Assembly<'a> {
    fn new(folder: &'a Path, end: &'a End) -> Result<Self, BackupError> {
        Ok(Self { folder, end, begun: None, records: Sorter::open(&folder.join("records.redb"))? })
    }

    async fn apply(&mut self, change: Change) -> Result<(), BackupError> {
        match (change, &mut self.begun) {
            (Change::Setup(newer), Some((setup, _))) => *setup = newer,
            (Change::Setup(setup), None) => self.begun = Some((setup.clone(), self.begin(&setup)?)),
            (_, None) => return Err(self.lacks_setup()),
            (Change::Item(Item::Record { tag, path, value, .. }), _) => self.records.set(&tag, &path, Some(value)).await?,
            (Change::Removed { tag, path }, _) => self.records.set(&tag, &path, None).await?,
            (Change::StoreCleared, _) => self.records.clear(),
            (Change::Item(item), Some((_, writer))) => writer.item(item)?,
            (Change::End(_), _) => {}
        }
        Ok(())
    }

    fn begin(&self, setup: &Setup) -> Result<Writer, BackupError> {
        let (identity, file) = (self.folder.join(IDENTITY_FILE), self.folder.join(BACKUP_FILE));
        private::write(&identity, &setup.identity).map_err(BackupError::file(&identity))?;
        let (genesis, End { at, extent, .. }) = (Identity::load(self.folder)?.genesis, self.end);
        Writer::of_server(Writer::new_file(&file)?, &file, &Metadata::of_server(&genesis, *at, extent), &genesis, extent)
    }

    async fn finish(mut self) -> Result<Setup, BackupError> {
        let (setup, mut writer) = self.begun.take().ok_or_else(|| self.lacks_setup())?;
        let mut sorted = self.records.sorted().await?;
        while let Some(page) = sorted.page().await? {
            writer = writer.append(page.into_iter().filter_map(Sorter::record).collect()).await?;
        }
        blocking(self.folder, move || writer.finish(true)).await?;
        Ok(setup)
    }

    fn lacks_setup(&self) -> BackupError {
        BackupError::NotABackup { path: self.folder.join(BACKUP_FILE) }
    }
}
