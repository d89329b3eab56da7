//! Helpers for the store: JSON values, buckets and paging.

use voting_core::seams::{KeyClass, Store, StoreError, StoreKey, Versioned};

/// The default number of records per page.
const PAGE: usize = 1_000;

/// Pages through the records with a given tag and path prefix, in ascending order.
pub(crate) struct Walk<'a> {
    store: &'a dyn Store,
    tag: String,
    prefix: String,
    size: usize,
    after: Option<String>,
}

impl<'a> Walk<'a> {
    pub(crate) fn new(store: &'a dyn Store, tag: impl Into<String>, prefix: impl Into<String>) -> Self {
        Self { store, tag: tag.into(), prefix: prefix.into(), size: PAGE, after: None }
    }

    /// Sets the page size.
    pub(crate) fn in_pages_of(self, size: usize) -> Self {
        Self { size, ..self }
    }

    /// Returns the next page, or `None` after the last.
    pub(crate) async fn page(&mut self) -> Result<Option<Vec<(StoreKey, Versioned)>>, StoreError> {
        let page = self.store.list(&self.tag, KeyClass::Account, &self.prefix, self.after.as_deref(), self.size).await?;
        let Some((last, _)) = page.last() else { return Ok(None) };
        self.after = Some(last.path().to_owned());
        Ok(Some(page))
    }
}
