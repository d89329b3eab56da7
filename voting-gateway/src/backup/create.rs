//! Creates a backup by reading the store page by page.

use std::path::Path;

use voting_core::ids::ElectionId;
use voting_core::seams::Store;

use super::file::Writer;
use super::{BackupError, Metadata, Summary, blocking};
use crate::auth::teams;
use crate::mail::backup as mail;
use crate::store::{BUCKETS, Pager};
use crate::{accounts, roll};

/// Values in memory at a time.
const PAGE_LEN: usize = 500;

/// Writes all accounts, teams, rolls and mailings to a file.
///
/// It covers the rolls in the store's index and those of `elections`, which it adds to the index. The file appears only when it
/// is complete and on disk, and only its owner can read it. An existing file is replaced only if `replace` is set.
///
/// # Errors
/// [`BackupError::Exists`], [`BackupError::File`], [`BackupError::Store`].
pub async fn create(
    store: &dyn Store,
    metadata: &Metadata,
    elections: impl IntoIterator<Item = ElectionId> + Send,
    to: &Path,
    replace: bool,
) -> Result<Summary, BackupError> {
    if !replace && to.exists() {
        return Err(BackupError::Exists { path: to.to_owned() });
    }
    let listed = roll::registered(store).await?;
    let mut all = listed.clone();
    all.extend(elections);
    let mut writer = {
        let (to, metadata) = (to.to_owned(), metadata.clone());
        blocking(&to.clone(), move || Writer::begin(&to, &metadata)).await?
    };
    for digit in BUCKETS.chars() {
        writer = write_records(store, writer, to, &accounts::tag(digit), accounts::PATH_PREFIX).await?.0;
    }
    let (tag, prefix) = mail::GLOBAL_RECORDS;
    writer = write_records(store, writer, to, tag, prefix).await?.0;
    for election in &all {
        for prefix in mail::ELECTION_PREFIXES {
            writer = write_records(store, writer, to, &mail::tag_of(*election), prefix).await?.0;
        }
    }
    for election in all {
        let mut voters = 0;
        for bucket in BUCKETS.chars() {
            let tag = roll::tag(election, bucket);
            writer = write_records(store, writer, to, &tag, roll::LETTERS_PATH).await?.0;
            let written = write_records(store, writer, to, &tag, roll::PATH_PREFIX).await?;
            (writer, voters) = (written.0, voters + written.1);
        }
        if voters > 0 && !listed.contains(&election) {
            roll::register(store, election).await?;
        }
    }
    writer = write_records(store, writer, to, teams::TAG, teams::PATH_PREFIX).await?.0;
    blocking(to, move || writer.finish(replace)).await
}

/// Writes all values with a tag and path prefix, and returns their number.
async fn write_records(
    store: &dyn Store,
    mut writer: Writer,
    to: &Path,
    tag: &str,
    prefix: &str,
) -> Result<(Writer, usize), BackupError> {
    let (mut values, mut all) = (0, Pager::new(store, tag, prefix).with_page_len(PAGE_LEN));
    while let Some(page) = all.page().await? {
        values += page.len();
        writer = blocking(to, move || {
            page.iter().try_for_each(|(key, found)| writer.record(key, found))?;
            Ok(writer)
        })
        .await?;
    }
    Ok((writer, values))
}
