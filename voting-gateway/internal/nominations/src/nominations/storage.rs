//! Keeps nominations in the store.
//!
//! A nominee's photo has a record of its own, and becomes a public file only on admission.
//!
//! Every write also replaces the call, provided that it is the version that was read. Rules span nominations, so of two gateways
//! that have checked them against the same book, only one may write.

use std::collections::BTreeSet;

use voting_api::MemberNomination;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_core::ids::ElectionId;
use voting_core::seams::store::MAX_VALUE_BYTES;
use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{RecordKind, Stored, from_json, to_json, was_written};

use super::book::{Book, Call, Nomination};
use super::leavers::Leavers;
use super::person::DataSubject;

/// Attempts at a write. Each one that fails has lost to another gateway's.
pub(super) const MAX_ATTEMPTS: usize = 100;

fn call_key(election: ElectionId) -> Result<StoreKey, StoreError> {
    RecordKind::NominationCall.key(&[&election])
}

fn numbered_key(kind: RecordKind, election: ElectionId, number: u32) -> Result<StoreKey, StoreError> {
    kind.key(&[&election, &format!("{number:06}")])
}

/// Returns the elections that have a call: all of them, or `only` this one if it has.
pub async fn called(store: &dyn Store, only: Option<ElectionId>) -> Result<BTreeSet<ElectionId>, StoreError> {
    let Some(election) = only else { return RecordKind::NominationCall.elections(store).await };
    Ok(store.get(&call_key(election)?).await?.map(|_| election).into_iter().collect())
}

/// Returns an election's book, and the condition for writing to it.
pub(super) async fn read(store: &dyn Store, election: ElectionId) -> Result<Option<(Book, Condition)>, StoreError> {
    // The call comes first, so that a write which this read has half seen has changed its version.
    let Some(call) = store.get(&call_key(election)?).await? else { return Ok(None) };
    let nominations = RecordKind::Nomination.list(store, &[&election], |_| true).await?;
    let book = Book { election, call: from_json(&call.value)?, nominations, is_over: false, departed: Leavers::default() };
    Ok(Some((book, Condition::Version(call.version))))
}

pub(super) async fn call(store: &dyn Store, election: ElectionId) -> Result<Option<Call>, StoreError> {
    Stored::at(store, call_key(election)?).get().await
}

pub(super) async fn nomination(store: &dyn Store, election: ElectionId, number: u32) -> Result<Option<Nomination>, StoreError> {
    Stored::at(store, numbered_key(RecordKind::Nomination, election, number)?).get().await
}

pub(super) async fn photo(store: &dyn Store, election: ElectionId, number: u32) -> Result<Option<Vec<u8>>, StoreError> {
    Ok(store.get(&numbered_key(RecordKind::NomineePhoto, election, number)?).await?.map(|found| found.value))
}

fn put(key: StoreKey, value: Vec<u8>, condition: Condition) -> Result<Op, Problem> {
    if value.len() > MAX_VALUE_BYTES {
        return Err(Problem::new(Code::TooManyNominations, "there is no room for more in this nomination"));
    }
    Ok(Op::Put { key, value, condition, expires_in: None })
}

/// Writes the call and the nominations that have changed, with the new photo of the only one. Returns false if another gateway has
/// written since the book was read.
pub(super) async fn write(
    store: &dyn Store,
    (election, call): (ElectionId, &Call),
    unchanged: Condition,
    changed: &[Nomination],
    photo: Option<&[u8]>,
) -> Result<bool, Problem> {
    let mut ops = vec![put(call_key(election)?, to_json(call)?, unchanged)?];
    for nomination in changed {
        ops.push(put(numbered_key(RecordKind::Nomination, election, nomination.number)?, to_json(nomination)?, Condition::Any)?);
        let key = numbered_key(RecordKind::NomineePhoto, election, nomination.number)?;
        match (nomination.photo, photo) {
            (None, _) => ops.push(Op::Delete { key, condition: Condition::Any }),
            (Some(_), Some(photo)) => ops.push(put(key, photo.to_vec(), Condition::Any)?),
            (Some(_), None) => {}
        }
    }
    Ok(was_written(store.batch(ops).await)?)
}

/// Deletes an election's call and its nominations.
pub(super) async fn erase(store: &dyn Store, election: ElectionId) -> Result<(), StoreError> {
    use RecordKind::{Nomination, NominationCall, NomineePhoto};
    // The call stays until the rest is gone, so that an interruption leaves nothing behind. Nobody can write after it has gone.
    for kind in [NomineePhoto, Nomination, NominationCall, NomineePhoto, Nomination] {
        kind.delete_all(store, &[&election]).await?;
    }
    Ok(())
}

/// Returns a member's part in an election's nominations.
pub async fn of_member(
    store: &dyn Store,
    election: &ElectionState,
    subject: &DataSubject,
) -> Result<Vec<MemberNomination>, StoreError> {
    let Some((book, _)) = read(store, election.id()).await? else { return Ok(Vec::new()) };
    let mut parts = Vec::new();
    for nomination in &book.nominations {
        let entries = book.entries_about(nomination, subject);
        if !entries.is_empty() {
            let title = election.definition().title.clone();
            let name = nomination.name.clone();
            parts.push(Fields::<MemberNomination> { entries, election: election.id().to_string(), title, name }.build());
        }
    }
    Ok(parts)
}

/// Erases a member from an election's nominations. The record keeps its hash.
pub async fn erase_member(store: &dyn Store, election: ElectionId, subject: &DataSubject) -> Result<(), Problem> {
    for _ in 0..MAX_ATTEMPTS {
        let Some((book, unchanged)) = read(store, election).await? else { return Ok(()) };
        let changed = book.without(subject)?;
        if changed.is_empty() || write(store, (election, &book.call), unchanged, &changed, None).await? {
            return Ok(());
        }
    }
    Err(Code::ChangedMeanwhile.into())
}
