//! Puts options and other items in order.
//!
//! The standard sort is compiled anew for each comparison, and each copy adds to what browsers download. These share two.

use std::cmp::Ordering;
use std::collections::BTreeSet;

/// Stable sorts for indexes of options.
pub(crate) trait SortOptions {
    fn sort_options(&mut self, compare: &dyn Fn(&u16, &u16) -> Ordering);

    fn sort_options_by_key<K: Ord>(&mut self, key: impl Fn(&u16) -> K) {
        self.sort_options(&|one, other| key(one).cmp(&key(other)));
    }

    /// Works out each key only once.
    fn sort_options_by_cached_key<K: Ord>(&mut self, key: impl Fn(&u16) -> K);
}

impl SortOptions for [u16] {
    fn sort_options(&mut self, compare: &dyn Fn(&u16, &u16) -> Ordering) {
        self.sort_by(compare);
    }

    fn sort_options_by_cached_key<K: Ord>(&mut self, key: impl Fn(&u16) -> K) {
        let options = self.to_vec();
        let keys: Vec<K> = options.iter().map(key).collect();
        for (slot, place) in self.iter_mut().zip(0..=u16::MAX) {
            *slot = place;
        }
        self.sort_options_by_key(|place| &keys[usize::from(*place)]);
        for slot in self {
            *slot = options[usize::from(*slot)];
        }
    }
}

/// Stable sorts for items of any type. They sort the items' indexes, and then move each item to its place.
pub trait SharedSort<T> {
    /// Gives the same order as [`slice::sort_by`].
    fn shared_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Gives the same order as [`slice::sort_by_key`].
    fn shared_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.shared_sort_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> SharedSort<T> for [T] {
    fn shared_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let sources = sorted_indexes(self.len(), &|one, other| compare(&self[one], &self[other]));
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }
}

fn sorted_indexes(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..length).collect();
    indexes.sort_by(|one, other| compare(*one, *other));
    indexes
}

/// Brings the item at `sources[place]` to each `place`, one cycle after another. A place that is done becomes its own source.
fn rearrange(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut place = start;
        while sources[place] != start {
            let source = sources[place];
            swap(place, source);
            sources[place] = place;
            place = source;
        }
        sources[place] = place;
    }
}

/// Collects items into a set. `collect` would sort them first, with a sort of its own.
pub(crate) fn set_of<T: Ord>(items: impl Iterator<Item = T>) -> BTreeSet<T> {
    let mut set = BTreeSet::new();
    set.extend(items);
    set
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Tries every list of up to six keys, which covers every permutation and every pattern of equal keys.
    #[test]
    fn the_shared_sort_agrees_with_the_standard_one() {
        for length in 0..=6_u32 {
            for number in 0..length.pow(length) {
                let mut shared: Vec<(u32, u32)> = (0..length).map(|at| (number / length.pow(at) % length, at)).collect();
                let mut standard = shared.clone();
                shared.shared_sort_by_key(|(key, _)| *key);
                standard.sort_by_key(|(key, _)| *key);
                assert_eq!(shared, standard);
            }
        }
    }
}
