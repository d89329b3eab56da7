//! Helpers for the store: JSON values, buckets and paging.

use serde::{Deserialize, Serialize};
use voting_core::seams::{KeyClass, Store, StoreError, StoreKey, Versioned};

/// The first digit of a record's hash selects its bucket, so that accounts and large rolls spread over the store's shards.
pub(crate) const BUCKETS: &str = "0123456789abcdef";
/// The default number of records per page.
const PAGE_LEN: usize = 1_000;

/// Pages through the records with a given tag and path prefix, in ascending order.
pub(crate) struct Pager<'a> {
    store: &'a dyn Store,
    tag: String,
    prefix: String,
    size: usize,
    after: Option<String>,
}

impl<'a> Pager<'a> {
    pub(crate) fn new(store: &'a dyn Store, tag: impl Into<String>, prefix: impl Into<String>) -> Self {
        Self { store, tag: tag.into(), prefix: prefix.into(), size: PAGE_LEN, after: None }
    }

    /// Sets the page size.
    pub(crate) fn with_page_len(self, size: usize) -> Self {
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

pub(crate) fn to_json<T: Serialize>(value: &T) -> Result<Vec<u8>, StoreError> {
    serde_json::to_vec(value).map_err(|error| StoreError::Damaged(error.to_string()))
}

pub(crate) fn from_json<T: for<'de> Deserialize<'de>>(bytes: &[u8]) -> Result<T, StoreError> {
    serde_json::from_slice(bytes).map_err(|error| StoreError::Damaged(error.to_string()))
}
