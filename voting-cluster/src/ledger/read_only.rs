//! A disk that changes no file. Opening a database writes to it, so those writes stay in memory.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::fs::File;
use std::io::{self, ErrorKind, Read as _, Seek as _, SeekFrom};
use std::ops::Range;
use std::path::Path;

use parking_lot::Mutex;
use redb::{BackendError, Builder, Database, DatabaseError, StorageBackend};

use super::disk::{Disk, LockedFile, PAGE_BYTES};

const PAGE: u64 = PAGE_BYTES as u64;

/// The machine's file system, for reading. It respects the locks of others, and keeps none.
#[derive(Debug)]
pub(super) struct ReadOnlyDisk;

impl Disk for ReadOnlyDisk {
    fn exists(&self, path: &Path) -> io::Result<bool> {
        path.try_exists()
    }

    fn create_database(&self, _: &Path) -> Result<Database, DatabaseError> {
        Err(refusal().into())
    }

    fn open_database(&self, builder: &Builder, path: &Path) -> Result<Database, DatabaseError> {
        let file = File::open(path)?;
        let len = file.metadata()?.len();
        if len == 0 {
            return Err(io::Error::new(ErrorKind::InvalidData, "the file is empty").into());
        }
        builder.create_with_backend(Overlay(Mutex::new(Pages { file, file_len: len, len, written: BTreeMap::new() })))
    }

    fn lock(&self, path: &Path) -> io::Result<Box<dyn LockedFile>> {
        let file = match File::open(path) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Box::new(SmallFile(None))),
            opened => opened?,
        };
        file.try_lock_shared()?;
        file.unlock()?;
        Ok(Box::new(SmallFile(Some(file))))
    }

    fn rename(&self, _: &Path, _: &Path) -> io::Result<()> {
        Err(refusal())
    }

    fn remove(&self, _: &Path) -> io::Result<()> {
        Err(refusal())
    }

    fn flush_name(&self, _: &Path) -> io::Result<()> {
        Ok(())
    }
}

fn refusal() -> io::Error {
    ErrorKind::ReadOnlyFilesystem.into()
}

/// An identity file or a log. A missing one is empty, and writes are dropped.
#[derive(Debug)]
struct SmallFile(Option<File>);

impl LockedFile for SmallFile {
    fn read_start(&mut self, limit: u64) -> io::Result<Vec<u8>> {
        self.0.as_mut().map_or_else(|| Ok(Vec::new()), |file| file.read_start(limit))
    }

    fn write_at(&mut self, _: u64, _: &[u8]) -> io::Result<()> {
        Ok(())
    }

    fn write_zeros(&mut self, _: Range<u64>) -> io::Result<()> {
        Ok(())
    }

    fn flush_to_disk(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// A database file as it would be after the writes.
#[derive(Debug)]
struct Overlay(Mutex<Pages>);

#[derive(Debug)]
struct Pages {
    file: File,
    /// How much of the file still counts. Zeros follow.
    file_len: u64,
    len: u64,
    /// By their number.
    written: BTreeMap<u64, Vec<u8>>,
}

impl Pages {
    /// Returns a page that can be changed.
    fn page(&mut self, number: u64) -> io::Result<&mut Vec<u8>> {
        match self.written.entry(number) {
            Entry::Occupied(page) => Ok(page.into_mut()),
            Entry::Vacant(place) => {
                let mut page = vec![0; PAGE_BYTES];
                read_file(&self.file, self.file_len, number * PAGE, &mut page)?;
                Ok(place.insert(page))
            }
        }
    }
}

fn read_file(mut file: &File, file_len: u64, start: u64, out: &mut [u8]) -> io::Result<()> {
    let stored = file_len.saturating_sub(start).min(out.len() as u64);
    let (stored, beyond) = out.split_at_mut(stored as usize);
    beyond.fill(0);
    file.seek(SeekFrom::Start(start))?;
    file.read_exact(stored)
}

/// Splits `len` bytes from `start` by page. Returns each page's number, the range within it, and the range within those bytes.
fn by_page(start: u64, len: usize) -> impl Iterator<Item = (u64, Range<usize>, Range<usize>)> {
    let end = start + len as u64;
    (start / PAGE..end.div_ceil(PAGE)).map(move |number| {
        let page = number * PAGE;
        let within = |base: u64| (start.max(page) - base) as usize..(end.min(page + PAGE) - base) as usize;
        (number, within(page), within(start))
    })
}

impl StorageBackend for Overlay {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.0.lock().len)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        let pages = self.0.lock();
        if offset.saturating_add(out.len() as u64) > pages.len {
            return Err(BackendError::Io(ErrorKind::UnexpectedEof.into()));
        }
        read_file(&pages.file, pages.file_len, offset, out)?;
        for (number, in_page, in_out) in by_page(offset, out.len()) {
            if let Some(page) = pages.written.get(&number) {
                out[in_out].copy_from_slice(&page[in_page]);
            }
        }
        Ok(())
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        let mut pages = self.0.lock();
        pages.len = len;
        pages.file_len = pages.file_len.min(len);
        pages.written.retain(|number, _| number * PAGE < len);
        if let Some(last) = pages.written.get_mut(&(len / PAGE)) {
            last[(len % PAGE) as usize..].fill(0);
        }
        Ok(())
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        Ok(())
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        let mut pages = self.0.lock();
        for (number, in_page, in_data) in by_page(offset, data.len()) {
            pages.page(number)?[in_page].copy_from_slice(&data[in_data]);
        }
        pages.len = pages.len.max(offset + data.len() as u64);
        Ok(())
    }
}
