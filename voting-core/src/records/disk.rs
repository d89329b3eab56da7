//! Typed tables on a [`Scratch`] disk, and what happens when the disk fails.

use std::io;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, OnceLock};

use imbl::OrdMap;

use crate::codec::encode;
use crate::paged::Storable;
use crate::seams::Scratch;
use crate::spill::Spiller;

/// A scratch disk, and the way to use it.
#[derive(Debug, Clone)]
pub(crate) enum Disk {
    /// For a verification, which needs only its latest state. Batches are written at once and in place. The first error is
    /// stored.
    InPlace(Arc<dyn Scratch>, Arc<OnceLock<String>>),
    /// For a server, which holds several states: see [`crate::spill`].
    Background(Arc<dyn Spiller>),
}

impl Disk {
    pub(crate) fn in_place(scratch: Arc<dyn Scratch>) -> Self {
        Self::InPlace(scratch, Arc::default())
    }

    /// The stored error. After it, records appear to be missing, so every result based on them must be discarded.
    pub(crate) fn fault(&self) -> Option<&str> {
        let Self::InPlace(_, fault) = self else { return None };
        fault.get().map(String::as_str)
    }

    pub(super) fn scratch(&self) -> &dyn Scratch {
        match self {
            Self::InPlace(scratch, _) => scratch.as_ref(),
            Self::Background(spiller) => spiller.scratch(),
        }
    }

    /// Runs I/O for a caller that cannot return an error.
    pub(super) fn access<T: Default>(&self, work: impl FnOnce() -> io::Result<T>) -> T {
        match self {
            Self::InPlace(_, fault) if fault.get().is_some() => T::default(),
            Self::InPlace(_, fault) => work().unwrap_or_else(|error| {
                fault.get_or_init(|| error.to_string());
                T::default()
            }),
            Self::Background(spiller) => work().unwrap_or_else(|error| {
                spiller.read_failed(&error);
                panic!("the records of a running election cannot be read: {error}")
            }),
        }
    }
}

/// A table on a disk. Dropping it frees its space.
#[derive(Debug)]
pub(super) struct Table {
    disk: Disk,
    number: u32,
}

impl Table {
    pub(super) fn new(disk: &Disk) -> Self {
        // One count for the process, so that a restarted node can share a disk with the states of the one before it.
        static NEXT_NUMBER: AtomicU32 = AtomicU32::new(0);
        Self { disk: disk.clone(), number: NEXT_NUMBER.fetch_add(1, Ordering::Relaxed) }
    }

    pub(super) fn copy(&self) -> io::Result<Self> {
        let copy = Self::new(&self.disk);
        self.disk.scratch().copy(self.number, copy.number)?;
        Ok(copy)
    }

    pub(super) fn put<K: Storable + Ord, V: Storable>(&self, records: &OrdMap<K, V>) -> io::Result<()> {
        self.disk.scratch().put(self.number, &mut records.iter().map(|(key, value)| (encode(key), encode(value))))
    }

    pub(super) fn get<K: Storable, V: Storable>(&self, key: &K) -> Option<V> {
        self.disk.access(|| self.disk.scratch().get(self.number, &encode(key))?.map(|value| V::try_from_slice(&value)).transpose())
    }

    /// Iterates over the records at or after `from`, reading `at_once` at a time.
    pub(super) fn scan<K: Storable, V: Storable>(self: Arc<Self>, from: Vec<u8>, at_once: usize) -> impl Iterator<Item = (K, V)> {
        let mut next = Some(from);
        let reads = std::iter::from_fn(move || {
            let from = next.take()?;
            Some(self.disk.access(|| {
                let found = self.disk.scratch().scan(self.number, &from, at_once)?;
                next = found.last().filter(|_| found.len() == at_once).map(|(key, _)| [key.as_slice(), &[0]].concat());
                let decoded = found.iter().map(|(key, value)| Ok((K::try_from_slice(key)?, V::try_from_slice(value)?)));
                decoded.collect::<io::Result<Vec<_>>>()
            }))
        });
        reads.flatten()
    }
}

impl Drop for Table {
    fn drop(&mut self) {
        self.disk.scratch().discard(self.number);
    }
}
