//! Reads and deletes records page by page.

use voting_core::seams::{Condition, KeyClass, Op, Store, StoreError, StoreKey, Versioned};

/// The default number of records per page.
const PAGE_LEN: usize = 1_000;

/// Records that are deleted at a time. Listing them reads them, and some take a quarter of a megabyte.
const DELETION_LEN: usize = 250;

/// Pages through the records with a given tag and path prefix, in ascending order.
pub struct Pager<'a> {
    store: &'a dyn Store,
    tag: String,
    prefix: String,
    size: usize,
    after: Option<String>,
}

impl<'a> Pager<'a> {
    pub fn new(store: &'a dyn Store, tag: impl Into<String>, prefix: impl Into<String>) -> Self {
        Self { store, tag: tag.into(), prefix: prefix.into(), size: PAGE_LEN, after: None }
    }

    pub(super) fn tag(&self) -> &str {
        &self.tag
    }

    /// Sets the page size.
    pub fn with_page_len(self, size: usize) -> Self {
        Self { size, ..self }
    }

    /// Leaves out the records up to and including this path.
    pub fn starting_after(self, path: String) -> Self {
        Self { after: Some(path), ..self }
    }

    /// Returns the next page, or `None` after the last.
    pub async fn page(&mut self) -> Result<Option<Vec<(StoreKey, Versioned)>>, StoreError> {
        let page = self.store.list(&self.tag, KeyClass::Account, &self.prefix, self.after.as_deref(), self.size).await?;
        let Some((last, _)) = page.last() else { return Ok(None) };
        self.after = Some(last.path().to_owned());
        Ok(Some(page))
    }
}

/// Deletes the records with a given tag and path prefix, and returns their number.
pub async fn delete_all(store: &dyn Store, tag: &str, prefix: &str) -> Result<u64, StoreError> {
    delete_where(store, tag, prefix, |_, _| true).await
}

/// Like [`delete_all`], for the records whose key and value `is_chosen` accepts.
pub async fn delete_where(
    store: &dyn Store,
    tag: &str,
    prefix: &str,
    is_chosen: impl Fn(&StoreKey, &[u8]) -> bool,
) -> Result<u64, StoreError> {
    let (mut deleted, mut pager) = (0, Pager::new(store, tag, prefix).with_page_len(DELETION_LEN));
    while let Some(page) = pager.page().await? {
        let chosen = page.into_iter().filter(|(key, found)| is_chosen(key, &found.value));
        let deletions: Vec<_> = chosen.map(|(key, _)| Op::Delete { key, condition: Condition::Any }).collect();
        if !deletions.is_empty() {
            deleted += deletions.len() as u64;
            store.batch(deletions).await?;
        }
    }
    Ok(deleted)
}
