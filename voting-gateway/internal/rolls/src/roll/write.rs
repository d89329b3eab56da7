//! Writes voters to the store, one bucket at a time.
//!
//! Two gateways may write the same change, one of them much later. The late write must not undo newer changes, so each bucket
//! stores the number of the last act written to it.

use std::collections::BTreeMap;

use futures_util::future::try_join_all;
use voting_core::ids::ElectionId;
use voting_core::seams::store::MAX_BATCH_OPS;
use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{RecordKind, from_json, revisions, to_json, was_written};

use super::progress::Progress;
use super::{Change, ImportSummary, Voter, count_key, len, register, voter_key};

/// Voters per atomic batch, leaving room for the total, the act number and the revisions.
const WRITE_BATCH_LEN: usize = MAX_BATCH_OPS - 2 - revisions::EXTRA_OPS;

/// Adds the voters who are missing. The caller needs exclusive access to the roll.
pub async fn add(store: &dyn Store, election: ElectionId, voters: &[Voter]) -> Result<ImportSummary, StoreError> {
    register(store, election).await?;
    let new = |voter: &Voter| Change { voter: voter.clone(), replaces: None, weighed: 0, is_struck_out: false };
    let changes: Vec<_> = voters.iter().map(new).collect();
    let added = write(store, election, &changes, None, &Progress::default()).await?;
    let total = len(store, election).await?;
    Ok(ImportSummary { added, corrected: 0, already: voters.len() as u64 - added, total })
}

/// Writes voters and totals in atomic batches, and returns the number of voters written.
///
/// It skips records that were written or replaced in the meantime, so it is idempotent.
pub(super) async fn write(
    store: &dyn Store,
    election: ElectionId,
    changes: &[Change],
    act: Option<u32>,
    progress: &Progress,
) -> Result<u64, StoreError> {
    let mut buckets: BTreeMap<char, Vec<&Change>> = BTreeMap::new();
    for change in changes {
        buckets.entry(sha256_hex(&change.voter.label).chars().next().unwrap_or('0')).or_default().push(change);
    }
    let mut written = 0;
    for (bucket, mut changes) in buckets {
        // In the order of their keys, the voters of a batch share a few pages of the store's tree. In any other order, the store
        // rewrites a page for each of them.
        changes.sort_by_cached_key(|change| sha256_hex(&change.voter.label));
        for some in changes.chunks(WRITE_BATCH_LEN) {
            written += write_batch(store, election, bucket, some, act).await?;
            progress.step(some.len());
        }
    }
    Ok(written)
}

fn act_key(election: ElectionId, bucket: char) -> Result<StoreKey, StoreError> {
    RecordKind::LastRollAct.key(&[&election, &bucket])
}

/// Writes voters of one bucket; returns how many.
async fn write_batch(
    store: &dyn Store,
    election: ElectionId,
    bucket: char,
    changes: &[&Change],
    act: Option<u32>,
) -> Result<u64, StoreError> {
    // Write optimistically, and reread only after a conflict: the records have rarely changed since the comparison.
    let mut rereads = false;
    loop {
        let known = store.get(&count_key(election, bucket)?).await?;
        let (total, condition) = match &known {
            Some(found) => (from_json::<u64>(&found.value)?, Condition::Version(found.version)),
            None => (0, Condition::Absent),
        };
        let mut ops = Vec::with_capacity(changes.len() + 2);
        if let Some(act) = act {
            let key = act_key(election, bucket)?;
            let last = store.get(&key).await?;
            if last.as_ref().map(|last| from_json::<u32>(&last.value)).transpose()?.is_some_and(|last| last > act) {
                return Ok(0); // this change was complete before the later one began
            }
            let condition = last.map_or(Condition::Absent, |last| Condition::Version(last.version));
            ops.push(Op::Put { key, value: to_json(&act)?, condition, expires_in: None });
        }
        let beside = ops.len();
        let keys = changes.iter().map(|change| voter_key(election, &change.voter.label)).collect::<Result<Vec<_>, _>>()?;
        let stored = try_join_all(keys.iter().filter(|_| rereads).map(|key| store.get(key))).await?;
        let stored: Vec<_> = stored.into_iter().map(|found| found.map(|found| found.version)).collect();
        let (mut added, mut struck_out) = (0, 0);
        for (at, (change, key)) in changes.iter().zip(keys).enumerate() {
            if stored.get(at).is_some_and(|version| *version != change.replaces) {
                continue;
            }
            let condition = change.condition();
            if change.is_struck_out {
                struck_out += 1;
                ops.push(Op::Delete { key, condition });
            } else {
                added += u64::from(change.replaces.is_none());
                ops.push(Op::Put { key, value: to_json(&change.voter)?, condition, expires_in: None });
            }
        }
        let written = (ops.len() - beside) as u64;
        if written == 0 {
            return Ok(0);
        }
        // Written even if it stays the same: its version tells that the bucket has changed.
        let value = to_json(&(total + added).saturating_sub(struck_out))?;
        ops.push(Op::Put { key: count_key(election, bucket)?, value, condition, expires_in: None });
        if was_written(store.batch(ops).await)? {
            return Ok(written);
        }
        rereads = true; // someone wrote voters at the same time
    }
}
