//! The indexes from pseudonyms to labels that are kept in memory.

use std::collections::HashMap;

use tokio::sync::Mutex;
use voting_core::ids::{ElectionId, Pseudonym};

pub(super) struct Index {
    pub(super) labels: HashMap<Pseudonym, String>,
    /// Shows whether the roll has changed. Its size would not, because a repair can exchange voters.
    pub(super) stamp: Vec<Option<u64>>,
}

/// The labels of announced elections, by pseudonym. A pseudonym never changes, so an index is never wrong, only incomplete.
#[derive(Default)]
pub(super) struct Labels {
    /// Locked while a roll is read, so that a burst of requests reads it once.
    pub(super) indexes: Mutex<HashMap<ElectionId, Index>>,
}
