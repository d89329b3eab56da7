//! A disk in memory whose power fails at a seeded moment, beneath the real ledger and the real store.
//!
//! ```text
//!  write, resize, create, rename, remove ─▶ pending ──flush──▶ safe
//!                                              └──power cut──▶ kept, dropped or torn, each by itself
//! ```
//!
//! It assumes what redb assumes: a flush is honest, and a torn write changes no byte outside its range. It also assumes that a
//! rename is atomic, and that a file's changes of length reach the disk in order.

use std::collections::BTreeMap;
use std::fmt;
use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use parking_lot::{Mutex, MutexGuard};
use redb::{BackendError, Builder, Database, DatabaseError, StorageBackend};
use voting_core::ids::ChainId;
use voting_core::seams::{Clock, LedgerError, StoreError};
use voting_core::testing::Draws;

use crate::ledger::RedbLedger;
use crate::ledger::disk::{Disk, LockedFile};
use crate::store::RedbStore;

/// The parts of a write in different sectors reach the disk independently.
const SECTOR_BYTES: usize = 512;

/// A kind of flush that a disk can be told to ignore, to show that a test would miss it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Flush {
    /// Of a ledger's or store's database.
    Database,
    /// Of the identity file beside it.
    Identity,
    /// Of the names in the folder.
    Folder,
    /// Of a ledger's log.
    Log,
}

/// A disk with one folder. Clones are the same disk.
#[derive(Clone)]
pub struct SimulatedDisk(Arc<Mutex<State>>);

struct State {
    dice: Dice,
    names: Cached<Names>,
    files: Vec<Cached<Vec<u8>>>,
    /// The changes and flushes that still succeed, or `None` if no cut is planned.
    steps_left: Option<u64>,
    is_off: bool,
    ignored: Option<Flush>,
}

impl SimulatedDisk {
    /// Creates an empty disk. The seed decides what its power cuts leave.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self::with(Dice(Draws::new(&format!("disk {seed}"))), Names::new(), Vec::new(), None)
    }

    fn with(dice: Dice, names: Names, files: Vec<Vec<u8>>, ignored: Option<Flush>) -> Self {
        let (names, files) = (Cached::new(names), files.into_iter().map(Cached::new).collect());
        Self(Arc::new(Mutex::new(State { dice, names, files, steps_left: None, is_off: false, ignored })))
    }

    /// Makes one kind of flush do nothing.
    #[must_use]
    pub fn ignoring(self, flush: Flush) -> Self {
        self.0.lock().ignored = Some(flush);
        self
    }

    /// Plans a power cut at a seeded one of the next `steps` changes and flushes. From then on, everything fails.
    pub fn cut_within(&self, steps: u64) {
        let mut state = self.0.lock();
        state.steps_left = Some(state.dice.below(steps));
    }

    /// Whether the power has failed.
    #[must_use]
    pub fn is_off(&self) -> bool {
        self.0.lock().is_off
    }

    /// Cuts the power if it is still on, and returns the disk as the next boot finds it. Files that are open stay dead.
    #[must_use]
    pub fn reboot(&self) -> Self {
        let state = &mut *self.0.lock();
        state.is_off = true;
        let dice = &mut state.dice;
        // Out of 8. By chance alone, a cut would hardly ever keep nothing, or nearly everything.
        let luck = [0, 4, 4, 7, 8][dice.below(5) as usize];
        let mut names = state.names.safe.clone();
        state.names.pending.iter().filter(|_| dice.keeps(luck)).for_each(|change| names.apply(change));
        let files = state.files.iter().map(|file| file.after_cut(dice, luck)).collect();
        Self::with(dice.clone(), names, files, state.ignored)
    }

    /// Like [`RedbLedger::open`], without archives and scratch files.
    ///
    /// # Errors
    /// As that function.
    pub fn open_ledger(&self, chain: ChainId, authority: &str) -> Result<RedbLedger, LedgerError> {
        RedbLedger::open_on(Arc::new(self.clone()), Path::new(&format!("{authority}.redb")), chain, authority)
    }

    /// Like [`RedbStore::open`].
    ///
    /// # Errors
    /// As that function.
    pub fn open_store(&self, clock: Arc<dyn Clock>) -> Result<RedbStore, StoreError> {
        RedbStore::open_on(Arc::new(self.clone()), Path::new("store.redb"), clock)
    }

    fn powered(&self) -> io::Result<MutexGuard<'_, State>> {
        Some(self.0.lock()).filter(|state| !state.is_off).ok_or_else(|| io::Error::other("the power is cut"))
    }

    /// Counts a change or a flush, which the planned cut may prevent.
    fn step(&self) -> io::Result<MutexGuard<'_, State>> {
        {
            let mut state = self.0.lock();
            state.is_off |= state.steps_left == Some(0);
            state.steps_left = state.steps_left.map(|left| left.saturating_sub(1));
        }
        self.powered()
    }

    /// Opens or creates a file.
    fn file(&self, path: &Path, kind: Flush) -> io::Result<OpenFile> {
        let mut state = self.step()?;
        let number = state.names.seen.get(path).copied().unwrap_or(state.files.len());
        if number == state.files.len() {
            state.files.push(Cached::new(Vec::new()));
            state.names.change(Naming { from: None, to: Some(path.to_owned()), file: number });
        }
        Ok(OpenFile { disk: self.clone(), number, kind })
    }
}

impl fmt::Debug for SimulatedDisk {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SimulatedDisk").finish_non_exhaustive()
    }
}

impl Disk for SimulatedDisk {
    fn exists(&self, path: &Path) -> io::Result<bool> {
        Ok(self.powered()?.names.seen.contains_key(path))
    }

    fn create_database(&self, path: &Path) -> Result<Database, DatabaseError> {
        let file = self.file(path, Flush::Database)?;
        file.set_len(0)?;
        Builder::new().create_with_backend(file)
    }

    fn open_database(&self, builder: &Builder, path: &Path) -> Result<Database, DatabaseError> {
        let file = self.file(path, Flush::Database)?;
        if file.len()? == 0 {
            return Err(io::Error::new(io::ErrorKind::InvalidData, "the file is empty").into());
        }
        builder.create_with_backend(file)
    }

    fn lock(&self, path: &Path) -> io::Result<Box<dyn LockedFile>> {
        let is_log = path.extension().is_some_and(|extension| extension == "wal");
        Ok(Box::new(self.file(path, if is_log { Flush::Log } else { Flush::Identity })?))
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        let mut state = self.step()?;
        let file = *state.names.seen.get(from).ok_or(io::ErrorKind::NotFound)?;
        state.names.change(Naming { from: Some(from.to_owned()), to: Some(to.to_owned()), file });
        Ok(())
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        let mut state = self.step()?;
        let file = *state.names.seen.get(path).ok_or(io::ErrorKind::NotFound)?;
        state.names.change(Naming { from: Some(path.to_owned()), to: None, file });
        Ok(())
    }

    fn flush_name(&self, _path: &Path) -> io::Result<()> {
        let mut state = self.step()?;
        if state.ignored != Some(Flush::Folder) {
            state.names.flush();
        }
        Ok(())
    }
}

#[derive(Debug)]
struct OpenFile {
    disk: SimulatedDisk,
    number: usize,
    kind: Flush,
}

impl StorageBackend for OpenFile {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.disk.powered()?.files[self.number].seen.len() as u64)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        let (state, start) = (self.disk.powered()?, offset as usize);
        let stored = state.files[self.number].seen.get(start..start + out.len());
        out.copy_from_slice(stored.ok_or(io::Error::from(io::ErrorKind::UnexpectedEof))?);
        Ok(())
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        self.disk.step()?.files[self.number].change(Change::Resize(len as usize));
        Ok(())
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        let mut state = self.disk.step()?;
        if state.ignored != Some(self.kind) {
            state.files[self.number].flush();
        }
        Ok(())
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        let (mut state, start) = (self.disk.step()?, offset as usize);
        let file = &mut state.files[self.number];
        if start + data.len() > file.seen.len() {
            file.change(Change::Resize(start + data.len()));
        }
        file.change(Change::Write { start, bytes: data.to_vec() });
        Ok(())
    }
}

impl LockedFile for OpenFile {
    fn read_start(&mut self, limit: u64) -> io::Result<Vec<u8>> {
        let mut bytes = vec![0; self.len()?.min(limit) as usize];
        self.read(0, &mut bytes)?;
        Ok(bytes)
    }

    fn write_at(&mut self, start: u64, bytes: &[u8]) -> io::Result<()> {
        Ok(self.write(start, bytes)?)
    }

    fn write_zeros(&mut self, range: Range<u64>) -> io::Result<()> {
        Ok(self.write(range.start, &vec![0; (range.end - range.start) as usize])?)
    }

    fn flush_to_disk(&mut self) -> io::Result<()> {
        Ok(self.sync_data()?)
    }
}

/// Something on a disk: a file's bytes, or the folder's names.
trait Content: Clone {
    type Change;

    fn apply(&mut self, change: &Self::Change);
}

/// Invariant: `seen` is `safe` with all of `pending` applied.
struct Cached<T: Content> {
    seen: T,
    safe: T,
    pending: Vec<T::Change>,
}

impl<T: Content> Cached<T> {
    fn new(safe: T) -> Self {
        Self { seen: safe.clone(), safe, pending: Vec::new() }
    }

    fn change(&mut self, change: T::Change) {
        self.seen.apply(&change);
        self.pending.push(change);
    }

    fn flush(&mut self) {
        self.pending.drain(..).for_each(|change| self.safe.apply(&change));
    }
}

/// The number of each name's file.
type Names = BTreeMap<PathBuf, usize>;

/// A file's creation, renaming or removal.
struct Naming {
    from: Option<PathBuf>,
    to: Option<PathBuf>,
    file: usize,
}

impl Content for Names {
    type Change = Naming;

    fn apply(&mut self, Naming { from, to, file }: &Naming) {
        self.retain(|name, _| Some(name) != from.as_ref());
        self.extend(to.clone().map(|name| (name, *file)));
    }
}

enum Change {
    Resize(usize),
    Write { start: usize, bytes: Vec<u8> },
}

impl Content for Vec<u8> {
    type Change = Change;

    fn apply(&mut self, change: &Change) {
        match change {
            Change::Resize(length) if *length <= self.len() => self.truncate(*length),
            // Without optimisation, `resize` fills megabytes byte by byte.
            Change::Resize(length) => self.append(&mut vec![0; length - self.len()]),
            Change::Write { start, bytes } => overwrite(self, *start, bytes),
        }
    }
}

/// Writes the part of `bytes` that lies within the file.
fn overwrite(file: &mut [u8], start: usize, bytes: &[u8]) {
    let place = file.get_mut(start..).unwrap_or_default();
    let length = place.len().min(bytes.len());
    place[..length].copy_from_slice(&bytes[..length]);
}

impl Cached<Vec<u8>> {
    /// Returns what a power cut leaves of the file.
    fn after_cut(&self, dice: &mut Dice, luck: u64) -> Vec<u8> {
        let (mut file, mut keeps_resizes) = (self.safe.clone(), true);
        for change in &self.pending {
            match change {
                Change::Resize(_) => {
                    keeps_resizes &= dice.keeps(luck);
                    if keeps_resizes {
                        file.apply(change);
                    }
                }
                Change::Write { .. } if dice.keeps(luck) => file.apply(change),
                Change::Write { start, bytes } if dice.keeps(luck) => tear(&mut file, *start, bytes, dice),
                Change::Write { .. } => {}
            }
        }
        file
    }
}

/// Writes some sectors of `bytes` whole, some in part, and some not at all.
fn tear(file: &mut [u8], start: usize, bytes: &[u8], dice: &mut Dice) {
    for (number, sector) in bytes.chunks(SECTOR_BYTES).enumerate() {
        let (end, within) = (sector.len(), dice.below(sector.len() as u64) as usize);
        let (from, to) = [(0, 0), (0, end), (0, within), (within, end)][dice.below(4) as usize];
        overwrite(file, start + number * SECTOR_BYTES + from, &sector[from..to]);
    }
}

#[derive(Clone)]
struct Dice(Draws);

impl Dice {
    fn below(&mut self, end: u64) -> u64 {
        u64::from_le_bytes(self.0.bytes()) % end.max(1)
    }

    /// True in `luck` of 8 cases.
    fn keeps(&mut self, luck: u64) -> bool {
        self.below(8) < luck
    }
}
