//! Verifies signatures and the proofs of sealed ballots on all cores.
//!
//! Results are cached, because most entries arrive twice: shared by an authority, and in a proposal.

use std::collections::HashMap;
use std::sync::Arc;

use lru::LruCache;
use parking_lot::Mutex;
use rayon::prelude::*;
use voting_core::ChainId;
use voting_core::block::EntryBytes;
use voting_core::crypto::HashRng;
use voting_core::entry::{EntryError, VerifiedEntry};
use voting_core::ids::{ElectionId, EntryHash};
use voting_core::state::{LedgerState, Seal};

use crate::task::blocking;

/// Up to this many signatures are verified on the calling thread: a hand-off would cost more.
const MAX_INLINE_ENTRIES: usize = 2;

/// The smallest batch worth waking a thread for, about half a millisecond of work. Smaller ones cost more than they gain when
/// processes share few cores.
const MIN_ENTRIES_PER_THREAD: usize = 16;

/// The cache's entry limit: a few seconds at full load.
const CACHE_ENTRIES: usize = 32_768;
/// The cache's limit on encoded bytes. A sealed ballot has a few kilobytes, and up to three times that when decoded.
const CACHE_BYTES: usize = 24 * 1024 * 1024;

/// The largest batch of sealed ballots for one thread. Larger batches are hardly cheaper per ballot.
const MAX_SEALED_BATCH: usize = 64;

/// Verifies entries and caches the valid ones.
#[derive(Debug)]
pub(super) struct Verifier {
    chain: ChainId,
    cache: Mutex<EntryCache>,
}

/// Recently verified entries, limited in number and in bytes. The oldest is evicted first.
#[derive(Debug)]
struct EntryCache {
    entries: LruCache<EntryHash, Arc<VerifiedEntry>>,
    bytes: usize,
}

impl Verifier {
    pub(super) fn new(chain: ChainId) -> Self {
        Self { chain, cache: Mutex::new(EntryCache { entries: LruCache::unbounded(), bytes: 0 }) }
    }

    /// Verifies entries in parallel and returns the results in order.
    ///
    /// Proofs of sealed ballots are checked against the elections in `state`. That verdict is stored in the entry and takes
    /// effect when the entry is applied.
    pub(super) async fn verify_all(
        &self,
        entries: Vec<EntryBytes>,
        state: &LedgerState,
    ) -> Vec<Result<Arc<VerifiedEntry>, EntryError>> {
        let mut results: Vec<_> = {
            let cache = self.cache.lock();
            entries.iter().map(|entry| cache.entries.peek(&entry.hash()).cloned().map(Ok)).collect()
        };
        let (places, unknown): (Vec<usize>, Vec<EntryBytes>) =
            entries.into_iter().enumerate().filter(|(place, _)| results[*place].is_none()).unzip();
        let chain = self.chain;
        let verify = move |bytes: EntryBytes| VerifiedEntry::verify(bytes, chain).map(Arc::new);
        let verified: Vec<_> = if unknown.len() <= MAX_INLINE_ENTRIES {
            unknown.into_iter().map(verify).collect()
        } else {
            blocking(move || unknown.into_par_iter().with_min_len(MIN_ENTRIES_PER_THREAD).map(verify).collect()).await
        };
        let batches = sealed_batches(verified.iter().flatten(), state);
        if !batches.is_empty() {
            blocking(move || batches.into_par_iter().for_each(verify_proofs)).await;
        }
        let mut cache = self.cache.lock();
        for (place, result) in places.into_iter().zip(verified) {
            if let Ok(entry) = &result {
                cache.insert(entry);
            }
            results[place] = Some(result);
        }
        results.into_iter().flatten().collect()
    }
}

/// Sealed ballots of one election, with the verifier for their proofs.
type SealedBatch = (Arc<Seal>, Vec<Arc<VerifiedEntry>>);

/// Groups the sealed ballots into batches for one thread each.
fn sealed_batches<'e>(entries: impl Iterator<Item = &'e Arc<VerifiedEntry>>, state: &LedgerState) -> Vec<SealedBatch> {
    let mut by_election: HashMap<ElectionId, SealedBatch> = HashMap::new();
    for entry in entries {
        if entry.ballot_hash().is_some()
            && let Some(id) = entry.entry().election()
            && let Some(seal) = state.election(id).and_then(|election| election.sealed()?.seal())
        {
            by_election.entry(id).or_insert_with(|| (Arc::clone(seal), Vec::new())).1.push(Arc::clone(entry));
        }
    }
    let threads = rayon::current_num_threads();
    let batches = by_election.into_values().flat_map(|(seal, entries)| {
        let size = entries.len().div_ceil(threads).clamp(1, MAX_SEALED_BATCH);
        entries.chunks(size).map(|batch| (Arc::clone(&seal), batch.to_vec())).collect::<Vec<_>>()
    });
    batches.collect()
}

/// Verifies a batch. Without randomness for the batch weights, it verifies each proof separately.
fn verify_proofs((seal, entries): SealedBatch) {
    let mut seed = [0; 32];
    if getrandom::fill(&mut seed).is_ok() {
        VerifiedEntry::check_seals(&entries, seal.verifier(), &mut HashRng::new(&seed));
    }
    entries.iter().for_each(|entry| entry.check_seal(seal.verifier()));
}

impl EntryCache {
    fn insert(&mut self, entry: &Arc<VerifiedEntry>) {
        if let Some(cached) = self.entries.peek_mut(&entry.hash()) {
            *cached = Arc::clone(entry);
            return;
        }
        self.entries.put(entry.hash(), Arc::clone(entry));
        self.bytes += entry.bytes().as_slice().len();
        while (self.entries.len() > CACHE_ENTRIES || self.bytes > CACHE_BYTES)
            && let Some((_, oldest)) = self.entries.pop_lru()
        {
            self.bytes -= oldest.bytes().as_slice().len();
        }
    }
}

#[cfg(test)]
mod tests {
    use voting_core::entry::Entry;
    use voting_core::testing::{ballot, definition, key};

    use super::*;

    /// Returns distinct entries of equal size.
    fn entries() -> [Arc<VerifiedEntry>; 3] {
        let (chain, election) = (ChainId([1; 32]), definition(1, &["Ada", "Bob"]));
        let cast = |voter| Entry::Cast(ballot(chain, &election, &key(voter), &[0])).to_bytes();
        [0, 1, 2].map(|voter| Arc::new(VerifiedEntry::verify(cast(voter), chain).unwrap()))
    }

    #[test]
    fn the_byte_limit_evicts_the_oldest_entry_and_a_repeat_is_free() {
        let entries = entries();
        let room_for_two = 2 * entries[0].bytes().as_slice().len();
        let mut cache = EntryCache { entries: LruCache::unbounded(), bytes: CACHE_BYTES - room_for_two };
        for index in [0, 1, 0, 2] {
            cache.insert(&entries[index]);
        }
        assert_eq!(entries.map(|entry| cache.entries.contains(&entry.hash())), [false, true, true]);
        assert_eq!(cache.bytes, CACHE_BYTES);
    }

    #[test]
    fn the_entry_limit_evicts_the_oldest_entry() {
        let [oldest, filler, newest] = entries();
        let mut cache = EntryCache { entries: LruCache::unbounded(), bytes: 0 };
        cache.insert(&oldest);
        for number in 1..CACHE_ENTRIES {
            cache.entries.put(EntryBytes::new(number.to_le_bytes().to_vec()).hash(), Arc::clone(&filler));
        }
        cache.insert(&newest);
        assert_eq!([oldest, newest].map(|entry| cache.entries.contains(&entry.hash())), [false, true]);
        assert_eq!(cache.entries.len(), CACHE_ENTRIES);
    }
}
