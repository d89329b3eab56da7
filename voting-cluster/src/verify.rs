//! Verifies signatures and the proofs of sealed ballots on all cores.
//!
//! Most entries arrive twice: shared by an authority, and in a proposal. So results are cached, and the second arrival waits if the
//! first is still being verified. Within one process, the gateway and all authorities of a chain use the same verifier.

mod batcher;
mod cache;

use std::collections::{HashMap, HashSet};
use std::fmt;
use std::sync::Arc;

use parking_lot::Mutex;
use rayon::prelude::*;
use tokio::sync::watch;
use voting_core::ChainId;
use voting_core::block::EntryBytes;
use voting_core::crypto::HashRng;
use voting_core::crypto::batch::MIN_BATCH;
use voting_core::entry::{EntryError, VerifiedEntry};
use voting_core::ids::EntryHash;
use voting_core::state::{ElectionState, LedgerState, Refusal, Seal};

use self::batcher::{Batcher, Sizes};
pub(crate) use self::cache::EntryCache;
use crate::task::blocking;

/// Up to this many signatures are verified on the calling thread: a hand-off would cost more.
const MAX_INLINE_ENTRIES: usize = 2;

/// So are the proofs in a ballot of this size, which take about a millisecond.
const MAX_INLINE_SEALED_BYTES: usize = 4 * 1024;

/// The fewest single checks worth waking a thread for, about half a millisecond of work. Fewer cost more than they gain when
/// processes share few cores.
const MIN_ENTRIES_PER_THREAD: usize = 16;

/// A batch of signatures is split among threads only into parts of this size. Smaller parts cost more per signature.
const MIN_SIGNATURES_PER_THREAD: usize = 512;

/// Sealed ballots are split among threads only into parts of this size, which already have most of a batch's saving.
const MIN_SEALED_BATCH: usize = 8;
/// The largest batch of sealed ballots for one thread. Larger batches are hardly cheaper per ballot.
const MAX_SEALED_BATCH: usize = 64;

/// A gateway's batches start at these sizes. Waiting for larger ones would leave the later stages without work.
const ENOUGH_SIGNATURES: usize = 256;
const ENOUGH_SEALED: usize = 32;

type Verdict = Result<Arc<VerifiedEntry>, EntryError>;

/// A sealed ballot, with the verifier for its proofs.
type Sealed = (Arc<Seal>, Arc<VerifiedEntry>);

/// Verifies the entries of one chain, and caches the valid ones. [`Replica::verifier`](crate::Replica::verifier) returns it.
pub struct Verifier {
    chain: ChainId,
    known: Mutex<Known>,
    signatures: Arc<Batcher<EntryBytes, Verdict>>,
    proofs: Arc<Batcher<Sealed, ()>>,
}

impl fmt::Debug for Verifier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Verifier").field("chain", &self.chain).finish_non_exhaustive()
    }
}

#[derive(Debug, Default)]
struct Known {
    valid: EntryCache<Arc<VerifiedEntry>>,
    /// Entries that are being verified. The channel closes when their caller is done or cancelled.
    under_way: Vec<(HashSet<EntryHash>, watch::Receiver<()>)>,
}

impl Known {
    fn insert(&mut self, entry: &Arc<VerifiedEntry>) {
        self.valid.insert(entry.hash(), Arc::clone(entry), entry.bytes().as_slice().len());
    }
}

impl Verifier {
    pub(crate) fn new(chain: ChainId) -> Self {
        let threads = std::thread::available_parallelism().map_or(1, usize::from);
        let sizes = Sizes { is_quick: are_few, enough: ENOUGH_SIGNATURES, max: threads * MIN_SIGNATURES_PER_THREAD };
        let signatures = Batcher::new(sizes, move |entries| verify_signatures(entries, chain));
        let sizes = Sizes { is_quick: are_small, enough: ENOUGH_SEALED, max: threads * MAX_SEALED_BATCH };
        let proofs = Batcher::new(sizes, |ballots: Vec<Sealed>| {
            let done = vec![(); ballots.len()];
            verify_proofs(ballots);
            done
        });
        Self { chain, known: Mutex::default(), signatures, proofs }
    }

    /// Verifies an entry's signature, in one batch with those of concurrent callers. A lone caller does not wait.
    ///
    /// # Errors
    /// [`EntryError`].
    pub async fn check_signature(&self, entry: EntryBytes) -> Result<Arc<VerifiedEntry>, EntryError> {
        self.signatures.run(entry).await
    }

    /// Verifies the proofs of a ballot of `election` in the same way, if it is sealed. The authorities in this process will not
    /// verify it again.
    ///
    /// # Errors
    /// [`Refusal::Sealed`].
    pub async fn check_proofs(&self, ballot: &Arc<VerifiedEntry>, election: &ElectionState) -> Result<(), Refusal> {
        if let Some(seal) = seal_of(election) {
            self.proofs.run((seal, Arc::clone(ballot))).await;
        }
        election.check_entry_seal(ballot)?;
        self.known.lock().insert(ballot);
        Ok(())
    }

    /// Verifies entries in parallel and returns the results in order.
    ///
    /// Proofs of sealed ballots are checked against the elections in `state`. That verdict is stored in the entry and takes
    /// effect when the entry is applied.
    pub async fn verify_all(&self, entries: Vec<EntryBytes>, state: &LedgerState) -> Vec<Result<Arc<VerifiedEntry>, EntryError>> {
        let hashes: Vec<_> = entries.iter().map(EntryBytes::hash).collect();
        if let Some(known) = self.all_known(&hashes) {
            return known;
        }
        let mut verdicts: Vec<Option<Verdict>> = vec![None; entries.len()];
        // The second pass verifies what others have not: they found it invalid, or were cancelled.
        for defers_to_others in [true, false] {
            let (places, working, others) = self.claim(&hashes, &mut verdicts, defers_to_others);
            let verified = self.verify_unknown(places.iter().map(|place| entries[*place].clone()).collect(), state).await;
            for (place, verdict) in places.into_iter().zip(verified) {
                verdicts[place] = Some(verdict);
            }
            drop(working);
            if others.is_empty() {
                break;
            }
            for mut other in others {
                let _ = other.changed().await; // nothing is ever sent
            }
        }
        verdicts.into_iter().flatten().collect()
    }

    /// Frees the memory of entries that are not expected again.
    pub(crate) fn forget(&self, entries: &[Arc<VerifiedEntry>]) {
        let mut known = self.known.lock();
        entries.iter().for_each(|entry| known.valid.remove(&entry.hash()));
    }

    /// Spares the usual case within one process, in which the gateway has verified every entry, the bookkeeping of a claim.
    fn all_known(&self, hashes: &[EntryHash]) -> Option<Vec<Verdict>> {
        let known = self.known.lock();
        hashes.iter().map(|hash| known.valid.get(hash).cloned().map(Ok)).collect()
    }

    /// Fills in the cached verdicts. Returns the places that the caller must verify, a guard to hold meanwhile, and the callers
    /// that verify the rest.
    fn claim(
        &self,
        hashes: &[EntryHash],
        verdicts: &mut [Option<Verdict>],
        defers_to_others: bool,
    ) -> (Vec<usize>, watch::Sender<()>, Vec<watch::Receiver<()>>) {
        let mut known = self.known.lock();
        known.under_way.retain(|(_, done)| done.has_changed().is_ok());
        let (mut places, mut others) = (Vec::new(), HashMap::new());
        for (place, verdict) in verdicts.iter_mut().enumerate().filter(|(_, verdict)| verdict.is_none()) {
            let hash = &hashes[place];
            if let Some(entry) = known.valid.get(hash) {
                *verdict = Some(Ok(Arc::clone(entry)));
            } else if defers_to_others && let Some(other) = known.under_way.iter().position(|(theirs, _)| theirs.contains(hash)) {
                others.entry(other).or_insert_with(|| known.under_way[other].1.clone());
            } else {
                places.push(place);
            }
        }
        let (working, done) = watch::channel(());
        known.under_way.push((places.iter().map(|place| hashes[*place]).collect(), done));
        (places, working, others.into_values().collect())
    }

    async fn verify_unknown(&self, entries: Vec<EntryBytes>, state: &LedgerState) -> Vec<Verdict> {
        let chain = self.chain;
        let verified = if are_few(&entries) {
            verify_signatures(entries, chain)
        } else {
            blocking(move || verify_signatures(entries, chain)).await
        };
        let ballots = verified.iter().flatten().filter(|entry| entry.ballot_hash().is_some());
        let sealed = ballots.filter_map(|entry| Some((seal_of(state.election(entry.entry().election()?)?)?, Arc::clone(entry))));
        let sealed: Vec<_> = sealed.collect();
        if are_small(&sealed) {
            verify_proofs(sealed);
        } else {
            blocking(move || verify_proofs(sealed)).await;
        }
        let mut known = self.known.lock();
        verified.iter().flatten().for_each(|entry| known.insert(entry));
        verified
    }
}

const fn are_few(entries: &[EntryBytes]) -> bool {
    entries.len() <= MAX_INLINE_ENTRIES
}

/// Only a lone ballot counts, because several could be spread over the thread pool, and wait there.
fn are_small(ballots: &[Sealed]) -> bool {
    ballots.len() <= 1 && ballots.iter().all(|(_, entry)| entry.bytes().as_slice().len() <= MAX_INLINE_SEALED_BYTES)
}

/// Verifies many signatures in batches, and few one by one.
fn verify_signatures(entries: Vec<EntryBytes>, chain: ChainId) -> Vec<Verdict> {
    let singly = |bytes: &EntryBytes| VerifiedEntry::verify_across_chains(bytes.clone(), chain).map(Arc::new);
    if entries.len() < MIN_BATCH {
        return entries.par_iter().with_min_len(MIN_ENTRIES_PER_THREAD).map(singly).collect();
    }
    let batches = (entries.len() / MIN_SIGNATURES_PER_THREAD).clamp(1, rayon::current_num_threads());
    let verified = entries.par_chunks(entries.len().div_ceil(batches)).flat_map_iter(|batch| match fresh_rng() {
        Some(mut rng) => {
            let verdicts = VerifiedEntry::verify_batch(batch, chain, &mut rng).into_iter().zip(batch);
            // A change may name another chain.
            verdicts
                .map(|(verdict, bytes)| if let Err(EntryError::Chain(_)) = verdict { singly(bytes) } else { verdict.map(Arc::new) })
                .collect()
        }
        None => batch.iter().map(singly).collect::<Vec<_>>(),
    });
    verified.collect()
}

/// Returns a generator for the secret weights of one batch, or `None` if the system gives no randomness.
fn fresh_rng() -> Option<HashRng> {
    let mut seed = [0; 32];
    getrandom::fill(&mut seed).ok().map(|()| HashRng::new(&seed))
}

fn seal_of(election: &ElectionState) -> Option<Arc<Seal>> {
    election.sealed()?.seal().cloned()
}

/// Verifies the proofs in batches of one election each. Each entry keeps its verdict.
fn verify_proofs(ballots: Vec<Sealed>) {
    let mut by_election = HashMap::new();
    for (seal, entry) in ballots {
        by_election.entry(*seal.verifier().election()).or_insert_with(|| (seal, Vec::new())).1.push(entry);
    }
    let threads = rayon::current_num_threads();
    let batches = by_election.values().flat_map(|(seal, entries)| {
        let size = entries.len().div_ceil(threads).clamp(MIN_SEALED_BATCH, MAX_SEALED_BATCH);
        entries.chunks(size).map(move |batch| (seal.verifier(), batch))
    });
    batches.collect::<Vec<_>>().into_par_iter().for_each(|(verifier, batch)| {
        // Without randomness for the batch weights, each proof is verified separately.
        if let Some(mut rng) = fresh_rng() {
            VerifiedEntry::check_seals(batch, verifier, &mut rng);
        }
        batch.iter().for_each(|entry| entry.check_seal(verifier));
    });
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use voting_core::entry::{Act, Entry};
    use voting_core::testing::{TestChain, ballot, definition, key};

    use super::*;

    #[test]
    fn a_batch_refuses_only_its_bad_entries() {
        let (chain, election) = (TestChain::new(4), definition(1, &["Ada", "Bob"]));
        let signed = |voter| ballot(chain.chain(), &election, &key(voter), &[0]);
        let mut entries: Vec<_> =
            (0..2 * MIN_SIGNATURES_PER_THREAD as u64).map(|voter| Entry::Cast(signed(voter)).to_bytes()).collect();
        let mut forged = signed(7);
        forged.ballot.sequence += 1;
        entries[3] = EntryBytes::new(vec![0xff]);
        entries[5] = chain.act(election.id, Act::Define(election.clone())).to_bytes();
        entries[7] = Entry::Cast(forged).to_bytes();
        let singly: Vec<_> =
            entries.iter().map(|bytes| VerifiedEntry::verify(bytes.clone(), chain.chain()).map(Arc::new)).collect();
        assert_eq!(singly.iter().filter(|entry| entry.is_err()).count(), 2);
        assert_eq!(verify_signatures(entries, chain.chain()), singly);
    }

    #[tokio::test]
    async fn an_entry_that_is_being_verified_is_not_verified_again() {
        let (chain, election) = (TestChain::new(4), definition(1, &["Ada", "Bob"]));
        let cast = |voter| Entry::Cast(ballot(chain.chain(), &election, &key(voter), &[0])).to_bytes();
        let entries = vec![cast(0), cast(1), cast(2), EntryBytes::new(vec![0xff])];
        let verifier = Verifier::new(chain.chain());
        // Another caller has claimed all but the first, and is cancelled after it has verified one.
        let hashes: Vec<_> = entries[1..].iter().map(EntryBytes::hash).collect();
        let (_, working, _) = verifier.claim(&hashes, &mut [None, None, None], true);
        let mut second = Box::pin(verifier.verify_all(entries.clone(), &chain.state));
        assert!(second.as_mut().now_or_never().is_none(), "it waits");
        let theirs = verifier.verify_unknown(vec![entries[1].clone()], &chain.state).await.remove(0).unwrap();
        drop(working);

        let verdicts = second.await;
        assert_eq!(verdicts.iter().map(Result::is_ok).collect::<Vec<_>>(), [true, true, true, false]);
        assert!(Arc::ptr_eq(verdicts[1].as_ref().unwrap(), &theirs));
    }

    #[tokio::test]
    async fn a_ballot_that_the_gateway_has_checked_is_not_verified_again() {
        let (mut chain, election) = (TestChain::new(4), definition(1, &["Ada", "Bob"]));
        chain.open_election(&election, 1).unwrap();
        let (verifier, mut signed) = (Verifier::new(chain.chain()), ballot(chain.chain(), &election, &key(0), &[0]));
        let bytes = Entry::Cast(signed.clone()).to_bytes();
        let checked = verifier.check_signature(bytes.clone()).await.unwrap();
        verifier.check_proofs(&checked, chain.state.election(election.id).unwrap()).await.unwrap();
        assert!(Arc::ptr_eq(verifier.verify_all(vec![bytes], &chain.state).await[0].as_ref().unwrap(), &checked));

        signed.ballot.sequence += 1;
        assert_eq!(verifier.check_signature(Entry::Cast(signed).to_bytes()).await, Err(EntryError::Signature("ballot")));
    }
}
