//! A cache of recent entries, limited in number and in bytes.

use lru::LruCache;
use voting_core::ids::EntryHash;

/// The entry limit: a few seconds at full load.
const MAX_ENTRIES: usize = 32_768;
/// The limit on encoded bytes. A sealed ballot has a few kilobytes, and up to three times that when decoded.
const MAX_BYTES: usize = 24 * 1024 * 1024;

/// Recent entries in some form `E`. The oldest is evicted first.
#[derive(Debug)]
pub(crate) struct EntryCache<E> {
    /// Each entry with its encoded length.
    entries: LruCache<EntryHash, (E, usize)>,
    bytes: usize,
}

impl<E> Default for EntryCache<E> {
    fn default() -> Self {
        Self { entries: LruCache::unbounded(), bytes: 0 }
    }
}

impl<E> EntryCache<E> {
    pub(crate) fn get(&self, hash: &EntryHash) -> Option<&E> {
        self.entries.peek(hash).map(|(entry, _)| entry)
    }

    pub(crate) fn remove(&mut self, hash: &EntryHash) {
        self.bytes -= self.entries.pop(hash).map_or(0, |(_, bytes)| bytes);
    }

    /// Adds an entry whose encoding has `bytes` bytes. A repeat does not postpone its eviction.
    pub(crate) fn insert(&mut self, hash: EntryHash, entry: E, bytes: usize) {
        if let Some((cached, _)) = self.entries.peek_mut(&hash) {
            *cached = entry;
            return;
        }
        self.entries.put(hash, (entry, bytes));
        self.bytes += bytes;
        while (self.entries.len() > MAX_ENTRIES || self.bytes > MAX_BYTES)
            && let Some((_, (_, oldest))) = self.entries.pop_lru()
        {
            self.bytes -= oldest;
        }
    }
}

#[cfg(test)]
mod tests {
    use voting_core::block::EntryBytes;

    use super::*;

    fn hash(number: usize) -> EntryHash {
        EntryBytes::new(number.to_le_bytes().to_vec()).hash()
    }

    #[test]
    fn the_byte_limit_evicts_the_oldest_entry_and_a_repeat_is_free() {
        let mut cache = EntryCache::default();
        for number in [0, 1, 0, 2] {
            cache.insert(hash(number), number, MAX_BYTES / 2);
        }
        assert_eq!([0, 1, 2].map(|number| cache.get(&hash(number))), [None, Some(&1), Some(&2)]);
        assert_eq!(cache.bytes, MAX_BYTES);
    }

    #[test]
    fn the_entry_limit_evicts_the_oldest_entry() {
        let mut cache = EntryCache::default();
        (0..=MAX_ENTRIES).for_each(|number| cache.insert(hash(number), number, 1));
        assert_eq!([0, 1, MAX_ENTRIES].map(|number| cache.get(&hash(number))), [None, Some(&1), Some(&MAX_ENTRIES)]);
        assert_eq!(cache.entries.len(), MAX_ENTRIES);
    }
}
