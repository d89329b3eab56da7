//! Creates a backup by reading the store page by page.

use std::path::Path;

use voting_core::ids::ElectionId;
use voting_core::seams::Store;

use super::file::Writer;
use super::{About, BackupError, Summary, blocking};
use crate::auth::teams;
use crate::mail::restored as mail;
use crate::store::{BUCKETS, Walk};
use crate::{accounts, roll};

/// Values in memory at a time.
const PAGE: usize = 500;

/// Writes all accounts, teams, rolls and mailings to a file.
///
/// It covers the rolls in the store's index and those of `elections`, which it adds to the index. The file appears only when it
/// is complete and on disk, and only its owner can read it. An existing file is replaced only if `replace` is set.
///
/// # Errors
/// [`BackupError::Exists`], [`BackupError::File`], [`BackupError::Store`].
pub async fn create(
    store: &dyn Store,
    about: &About,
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
        let (to, about) = (to.to_owned(), about.clone());
        blocking(&to.clone(), move || Writer::begin(&to, &about)).await?
    };
    for digit in BUCKETS.chars() {
        writer = walk(store, writer, to, &accounts::tag(digit), accounts::PATHS).await?.0;
    }
    let (tag, prefix) = mail::OF_ALL;
    writer = walk(store, writer, to, tag, prefix).await?.0;
    for election in &all {
        for prefix in mail::OF_EACH {
            writer = walk(store, writer, to, &mail::tag_of(*election), prefix).await?.0;
        }
    }
    for election in all {
        let mut voters = 0;
        for bucket in BUCKETS.chars() {
            let tag = roll::tag(election, bucket);
            writer = walk(store, writer, to, &tag, roll::LETTERS).await?.0;
            let walked = walk(store, writer, to, &tag, roll::PATHS).await?;
            (writer, voters) = (walked.0, voters + walked.1);
        }
        if voters > 0 && !listed.contains(&election) {
            roll::register(store, election).await?;
        }
    }
    writer = walk(store, writer, to, teams::TAG, teams::PATHS).await?.0;
    blocking(to, move || writer.finish(replace)).await
}

/// Writes all values with a tag and path prefix, and returns their number.
async fn walk(store: &dyn Store, mut writer: Writer, to: &Path, tag: &str, prefix: &str) -> Result<(Writer, usize), BackupError> {
    let (mut values, mut all) = (0, Walk::new(store, tag, prefix).in_pages_of(PAGE));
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
