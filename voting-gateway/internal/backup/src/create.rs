//! Creates a backup of a store by reading it page by page.

use std::collections::BTreeSet;
use std::path::Path;

use voting_core::ids::ElectionId;
use voting_core::seams::Store;
use voting_gateway_rolls::members::storage as members;
use voting_gateway_rolls::roll;

use super::file::Writer;
use super::item::Item;
use super::records::{Records, Scope};
use super::{BackupError, Holdings, Metadata, RecordKind, Summary, blocking, classify};

/// Attempts at a backup during which nobody imports the member list.
const MAX_ATTEMPTS: u32 = 5;

/// Writes all accounts, members, teams, rolls and mailings to a file. For a whole server, see [`Moment::write`](super::Moment::write).
///
/// It covers the rolls in the store's index and those of `elections`, which it adds to the index. The file appears only when it
/// is complete and on disk, and only its owner can read it. An existing file is replaced only if `replace` is set.
///
/// # Errors
/// [`BackupError::Exists`], [`BackupError::File`], [`BackupError::Record`], [`BackupError::Store`].
pub async fn create(
    store: &dyn Store,
    metadata: &Metadata,
    elections: impl IntoIterator<Item = ElectionId> + Send,
    to: &Path,
    replace: bool,
) -> Result<Summary, BackupError> {
    create_if(store, metadata, elections, to, replace, |_| Ok(())).await
}

/// Like [`create`], but the file appears only if `check` accepts what it holds.
pub async fn create_if(
    store: &dyn Store,
    metadata: &Metadata,
    elections: impl IntoIterator<Item = ElectionId> + Send,
    to: &Path,
    replace: bool,
    check: impl FnOnce(&Holdings) -> Result<(), BackupError> + Send,
) -> Result<Summary, BackupError> {
    if !replace && to.exists() {
        return Err(BackupError::Exists { path: to.to_owned() });
    }
    let listed = roll::registered(store).await?;
    let mut all = listed.clone();
    all.extend(elections);
    for _ in 0..MAX_ATTEMPTS {
        let before = members::version(store).await?;
        let (writer, with_voters) = write_records(store, metadata, &all, to).await?;
        // An import deletes the parts of the list that it replaces, so the file may lack some.
        if members::version(store).await? != before {
            continue;
        }
        check(writer.holdings())?;
        for election in with_voters.difference(&listed) {
            roll::register(store, *election).await?;
        }
        return blocking(to, move || writer.finish(replace)).await;
    }
    Err(BackupError::Busy { key: RecordKind::MemberSummary.key(&[])?, attempts: MAX_ATTEMPTS })
}

/// Writes all records to a temporary file. Also returns the elections that have voters.
async fn write_records(
    store: &dyn Store,
    metadata: &Metadata,
    elections: &BTreeSet<ElectionId>,
    to: &Path,
) -> Result<(Writer, BTreeSet<ElectionId>), BackupError> {
    let mut writer = {
        let (to, metadata) = (to.to_owned(), metadata.clone());
        blocking(&to.clone(), move || Writer::begin(&to, &metadata)).await?
    };
    let (mut records, mut with_voters) = (Records::of(store, elections, Scope::Store), BTreeSet::new());
    while let Some(page) = records.page().await? {
        if let Some((key, _)) = page.first()
            && classify(key.tag(), key.path()) == Some(RecordKind::Voter)
        {
            with_voters.extend(RecordKind::Voter.election_in(key.tag(), key.path()));
        }
        writer = writer.append(page.into_iter().map(|(key, found)| Item::record(&key, found)).collect()).await?;
    }
    Ok((writer, with_voters))
}
