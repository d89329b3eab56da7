//! An append-only list whose older items can move to a disk.

use std::sync::Arc;

use super::{Disk, Records};
use crate::paged::Storable;

/// Items per record. A page of hashes is then one tile of a board.
const PAGE_ITEMS: usize = 256;

#[derive(Debug, Clone)]
pub(crate) struct Sequence<T> {
    /// The full pages, by their big-endian number.
    pages: Records<[u8; 8], Arc<[T]>>,
    /// The first item of each full page, so that a search reads one page.
    firsts: Vec<T>,
    /// The items after the full pages.
    rest: Vec<T>,
}

impl<T> Default for Sequence<T> {
    fn default() -> Self {
        Self { pages: Records::default(), firsts: Vec::new(), rest: Vec::new() }
    }
}

impl<T: Storable + Copy> Sequence<T> {
    pub(crate) const fn len(&self) -> usize {
        self.firsts.len() * PAGE_ITEMS + self.rest.len()
    }

    pub(crate) fn push(&mut self, item: T) {
        self.rest.push(item);
        if self.rest.len() == PAGE_ITEMS {
            self.firsts.push(self.rest[0]);
            self.pages.add_new(self.pages.len().to_be_bytes(), self.rest.drain(..).collect());
        }
    }

    /// Iterates over the items, starting at index `first`.
    pub(crate) fn starting_at(&self, first: usize) -> impl Iterator<Item = T> {
        let full = (first / PAGE_ITEMS..self.firsts.len()).map_while(|number| self.pages.get(&(number as u64).to_be_bytes()));
        let full = full.flat_map(|page| (0..page.len()).map(move |index| page[index])).skip(first % PAGE_ITEMS);
        full.chain(self.rest.iter().copied().skip(first.saturating_sub(self.firsts.len() * PAGE_ITEMS)))
    }

    /// Returns the index of an item. The items must ascend.
    pub(crate) fn index_of(&self, item: T) -> Option<usize>
    where
        T: Ord,
    {
        let is_in_rest = self.rest.first().is_some_and(|first| *first <= item);
        let page =
            if is_in_rest { self.firsts.len() } else { self.firsts.partition_point(|first| *first <= item).checked_sub(1)? };
        let first = page * PAGE_ITEMS;
        Some(first + self.starting_at(first).take(PAGE_ITEMS).position(|other| other == item)?)
    }

    /// Moves the full pages to the disk once their items fill a batch.
    pub(crate) fn settle(&mut self, disk: &Disk) {
        self.pages.settle_at(disk.scratch().batch() / PAGE_ITEMS, disk);
    }
}

impl<T: Storable + Copy> FromIterator<T> for Sequence<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut sequence = Self::default();
        items.into_iter().for_each(|item| sequence.push(item));
        sequence
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{ManualSpiller, MemoryScratch};

    #[test]
    fn a_sequence_answers_as_a_list_does_wherever_its_pages_are() {
        for (len, batches) in [(0, 0), (255, 0), (256, 0), (512, 1), (1_300, 2)] {
            let spiller = ManualSpiller::new(MemoryScratch::new(2 * PAGE_ITEMS));
            let (model, mut sequence, mut written): (Vec<usize>, _, _) =
                ((0..len).map(|index| 2 * index + 1).collect(), Sequence::default(), 0);
            for item in &model {
                sequence.push(*item);
                sequence.settle(&Disk::Background(spiller.clone()));
                written += spiller.write_all().unwrap();
            }
            assert_eq!((sequence.len(), written), (len, batches));
            for first in [0, 1, 255, 256, 257, 512, 1_279, 1_280, 1_299, 1_300, usize::MAX] {
                assert!(sequence.starting_at(first).eq(model.iter().copied().skip(first)), "{first} of {len}");
            }
            for item in 0..2 * len + 3 {
                assert_eq!(sequence.index_of(item), model.binary_search(&item).ok(), "{item} of {len}");
            }
        }
    }
}
