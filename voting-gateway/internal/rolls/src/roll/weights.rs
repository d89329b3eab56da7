//! Whether a roll's weights are likely to reveal sealed votes. The answer is cached, because every voter asks for it.

use std::collections::BTreeMap;
use std::num::NonZeroUsize;
use std::sync::Arc;

use lru::LruCache;
use parking_lot::Mutex;
use voting_core::count::Roll;
use voting_core::election::{Charter, Entitlement, Phase};
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Store, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_ledger::ledger::members::roll_id;

use super::RollReader;
use super::stamp::stamp;
use crate::weights::{Classes, Entitlements, Exposure, Part, Weights};

/// Far more weighted, sealed elections than are ever prepared or open at one time.
const MAX_ROLLS: NonZeroUsize = NonZeroUsize::new(256).expect("not zero");

/// The weights of a roll, as they were read.
struct Reading {
    /// The size that the ledger declared.
    declared: Roll,
    /// The versions of the stored roll, unless `declared` alone shows every change.
    stamp: Option<Vec<Option<u64>>>,
    voters: Arc<Entitlements>,
    /// The answer, and the context of the definition that it is for.
    exposure: Option<(Digest, Exposure)>,
}

impl Reading {
    /// Keeps the complete reading of a fixed roll, so that a corrected address or a bounce causes no other. Returns whether it has.
    fn keep_if_final(&mut self, election: &ElectionState) -> bool {
        let is_final = is_fixed(election) && self.voters.values().sum::<u64>() >= election.roll_size();
        if is_final {
            self.declared = election.roll();
            self.stamp = None;
        }
        is_final
    }
}

/// Its lock lets concurrent requests share one reading.
type Slot = Arc<tokio::sync::Mutex<Option<Reading>>>;

/// The cache of examined rolls.
pub(crate) struct RollWeights(Mutex<LruCache<ElectionId, Slot>>);

impl Default for RollWeights {
    fn default() -> Self {
        Self(Mutex::new(LruCache::sparse(MAX_ROLLS)))
    }
}

impl RollWeights {
    pub(super) fn forget(&self, election: ElectionId) {
        self.0.lock().pop(&election);
    }

    /// Whether to warn of the weights in an election that is sealed and not closed yet. In doubt, it warns.
    pub(crate) async fn may_reveal(&self, store: &dyn Store, election: &ElectionState) -> bool {
        let is_unweighted = is_fixed(election) && election.roll_weight() == Some(election.roll_size());
        if election.definition().secrecy.trustees().is_none() || election.phase() > Phase::Open || is_unweighted {
            return false;
        }
        !matches!(self.exposure(store, election).await, Ok(Exposure::Hidden))
    }

    /// Returns the weights and audiences on an election's roll.
    pub(super) async fn entitlements(&self, store: &dyn Store, election: &ElectionState) -> Result<Arc<Entitlements>, StoreError> {
        let slot = Arc::clone(self.0.lock().get_or_insert(election.id(), Slot::default));
        let mut known = slot.lock().await;
        let reading = refreshed(&mut known, store, election).await?;
        reading.keep_if_final(election);
        Ok(Arc::clone(&reading.voters))
    }

    async fn exposure(&self, store: &dyn Store, election: &ElectionState) -> Result<Exposure, StoreError> {
        let slot = Arc::clone(self.0.lock().get_or_insert(election.id(), Slot::default));
        let mut known = slot.lock().await;
        let reading = refreshed(&mut known, store, election).await?;
        if is_fixed(election) && !reading.keep_if_final(election) {
            return Ok(Exposure::Undecided);
        }
        if let Some((_, exposure)) = reading.exposure.filter(|(context, _)| *context == election.context()) {
            return Ok(exposure);
        }
        let (voters, charter) = (Arc::clone(&reading.voters), election.charter());
        let examined = tokio::task::spawn_blocking(move || examine(&voters, &charter)).await;
        let exposure = examined.unwrap_or(Exposure::Undecided);
        reading.exposure = Some((election.context(), exposure));
        Ok(exposure)
    }
}

/// Whether these weights are likely to reveal a vote. In doubt, they are. It may take a fraction of a second.
pub fn are_weights_telling(voters: &Entitlements, charter: &Charter) -> bool {
    examine(voters, charter) != Exposure::Hidden
}

/// Examines each audience with the contests in which its weights count, and then each contest's further sums.
pub(super) fn examine(voters: &Entitlements, Charter { definition, terms }: &Charter) -> Exposure {
    let (cells, mut by_audience) = (terms.cells(definition), BTreeMap::new());
    for (at, contest) in cells.contests.iter().enumerate().filter(|(at, _)| terms.weighing(*at).is_weighted()) {
        by_audience.entry(terms.weighing(at)).or_insert((at, Vec::new())).1.push(contest.clone());
    }
    let entitlements = || voters.iter().map(|(&(weight, audiences), &voters)| (Entitlement { weight, audiences }, voters));
    let weights = |weigh: &dyn Fn(Entitlement) -> u64| -> Weights {
        entitlements().flat_map(|(voter, voters)| std::iter::repeat_n(weigh(voter), voters as usize)).collect()
    };
    let own = by_audience.values().map(|(first, contests)| weights(&|voter| terms.weight_in(*first, voter)).on_roll(contests));
    let further = cells.contests.iter().enumerate().filter_map(|(at, contest)| {
        let classes = Classes::of(terms, at, entitlements())?;
        let on_roll = |part: &Part<'_>| weights(&|voter| part.weight_of(voter)).on_roll(std::slice::from_ref(contest));
        classes.parts(contest.max_score).iter().map(on_roll).find(|exposure| *exposure != Exposure::Hidden)
    });
    own.chain(further).find(|exposure| *exposure != Exposure::Hidden).unwrap_or(Exposure::Hidden)
}

/// Whether the weights can change only together with the size that the ledger declares.
fn is_fixed(election: &ElectionState) -> bool {
    !matches!(election.phase(), Phase::Draft | Phase::Ready)
}

async fn read(store: &dyn Store, election: ElectionId) -> Result<Entitlements, StoreError> {
    let mut all = Entitlements::new();
    let mut reader = RollReader::new(store, election);
    while let Some(voters) = reader.batch().await? {
        for voter in voters {
            *all.entry((voter.weight, voter.audiences)).or_default() += 1;
        }
    }
    Ok(all)
}

/// Returns the reading of a roll, and reads that again if it has changed.
async fn refreshed<'a>(
    known: &'a mut Option<Reading>,
    store: &dyn Store,
    election: &ElectionState,
) -> Result<&'a mut Reading, StoreError> {
    let now = match known.as_ref() {
        Some(Reading { stamp: None, declared, .. }) if *declared == election.roll() && is_fixed(election) => None,
        _ => Some(stamp(store, roll_id(election)).await?),
    };
    Ok(match known.take_if(|known| known.stamp == now) {
        Some(current) => known.insert(current),
        None => {
            let voters = Arc::new(read(store, roll_id(election)).await?);
            known.insert(Reading { declared: election.roll(), stamp: now, voters, exposure: None })
        }
    })
}
