//! Sorted records in an archive. Memory holds the first key of each page, so that a search reads one page.

use std::fmt::Debug;
use std::io;
use std::marker::PhantomData;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::file::{Extent, Reader, Writer};
use crate::codec::encode;

/// Records in every page but the last: 6 to 17 kB to read, and half a byte of memory for each record.
const PAGE_RECORDS: usize = 128;

/// Bounds for stored keys and values.
pub(crate) trait Storable: Clone + Debug + BorshSerialize + BorshDeserialize + Send + Sync + 'static {}

impl<T: Clone + Debug + BorshSerialize + BorshDeserialize + Send + Sync + 'static> Storable for T {}

/// The in-memory index of a table.
#[derive(Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct Index<K> {
    len: u64,
    pages: Vec<(K, Extent)>,
    /// The first bytes of every key, sorted.
    prefixes: Option<Vec<Prefix>>,
}

type Prefix = [u8; 4];

fn prefix(key: &impl BorshSerialize) -> Prefix {
    encode(key).first_chunk().copied().unwrap_or_default()
}

impl<K: Storable> Index<K> {
    /// Writes records, which must be sorted by key.
    pub(crate) fn write<V: Storable>(out: &mut Writer<'_>, mut records: impl Iterator<Item = (K, V)>) -> io::Result<Self> {
        let mut index = Self { len: 0, pages: Vec::new(), prefixes: None };
        loop {
            let page: Vec<_> = records.by_ref().take(PAGE_RECORDS).collect();
            let Some((first, _)) = page.first() else { return Ok(index) };
            index.pages.push((first.clone(), out.piece(&page)?));
            index.len += page.len() as u64;
        }
    }

    /// Like [`Index::write`], but also indexes key prefixes, so that most misses need no read. For hashes that are looked up in
    /// every election.
    pub(crate) fn write_filtered<V: Storable>(out: &mut Writer<'_>, records: impl Iterator<Item = (K, V)>) -> io::Result<Self> {
        let mut prefixes = Vec::new();
        let index = Self::write(out, records.inspect(|(key, _)| prefixes.push(prefix(key))))?;
        prefixes.sort_unstable();
        Ok(Self { prefixes: Some(prefixes), ..index })
    }
}

/// A table in an archive. Cloning is O(1). The records of a page that cannot be read are missing, and the fault is reported.
#[derive(Debug, Clone)]
pub(crate) struct Pages<K, V> {
    index: Arc<Index<K>>,
    reader: Reader,
    values: PhantomData<fn() -> V>,
}

impl<K: Storable + Ord, V: Storable> Pages<K, V> {
    pub(crate) fn new(index: Index<K>, reader: &Reader) -> Self {
        Self { index: Arc::new(index), reader: reader.clone(), values: PhantomData }
    }

    pub(crate) fn len(&self) -> u64 {
        self.index.len
    }

    /// False if no key begins with the same four bytes. Reads nothing.
    pub(crate) fn may_contain(&self, key: &K) -> bool {
        self.index.prefixes.as_ref().is_none_or(|prefixes| prefixes.binary_search(&prefix(key)).is_ok())
    }

    /// Returns the zero-based index and the value of the record with this key.
    pub(crate) fn find(&self, key: &K) -> Option<(u64, V)> {
        let number = self.may_contain(key).then(|| self.page_of(key))?;
        let mut page = self.page(number)?;
        let at = page.binary_search_by(|(other, _)| other.cmp(key)).ok()?;
        Some(((number * PAGE_RECORDS + at) as u64, page.swap_remove(at).1))
    }

    /// Returns the first record at or after `key`.
    pub(crate) fn first_from(&self, key: &K) -> Option<(K, V)> {
        self.starting_at(self.page_of(key) * PAGE_RECORDS).find(|(other, _)| other >= key)
    }

    /// Iterates over the records, starting at index `first`.
    pub(crate) fn starting_at(&self, first: usize) -> impl Iterator<Item = (K, V)> + use<K, V> {
        let pages = self.clone();
        (first / PAGE_RECORDS..).map_while(move |number| pages.page(number)).flatten().skip(first % PAGE_RECORDS)
    }

    fn page_of(&self, key: &K) -> usize {
        self.index.pages.partition_point(|(first, _)| first <= key).saturating_sub(1)
    }

    fn page(&self, number: usize) -> Option<Vec<(K, V)>> {
        self.reader.page(&self.index.pages.get(number)?.1)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;
    use crate::ids::ElectionId;
    use crate::seams::Archives as _;
    use crate::testing::MemoryArchives;

    proptest! {
        #![proptest_config(ProptestConfig { cases: 32, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn pages_answer_as_a_map_does(
            model in prop::collection::btree_map(1u32..600, any::<u8>(), 0..3 * PAGE_RECORDS),
            is_filtered: bool,
            first in 0..3 * PAGE_RECORDS,
        ) {
            let (archives, id) = (Arc::new(MemoryArchives::default()), ElectionId([1; 16]));
            archives.write(id, &mut |out| {
                let (mut out, records) = (Writer::begin(out)?, model.clone().into_iter());
                let index = if is_filtered { Index::write_filtered(&mut out, records) } else { Index::write(&mut out, records) };
                out.finish(&index?)
            })?;
            let reader = Reader::open(archives, id, Arc::new(|_, error| panic!("{error}")))?;
            let pages = Pages::<u32, u8>::new(reader.head()?, &reader);
            prop_assert_eq!(pages.len(), model.len() as u64);
            prop_assert!(pages.starting_at(first).eq(model.clone().into_iter().skip(first)));
            for key in 0..=600 {
                prop_assert_eq!(pages.find(&key), model.get(&key).map(|value| (model.range(..key).count() as u64, *value)));
                prop_assert_eq!(pages.first_from(&key), model.range(key..).next().map(|(key, value)| (*key, *value)));
                prop_assert_eq!(pages.may_contain(&key), !is_filtered || model.contains_key(&key));
            }
        }
    }
}
