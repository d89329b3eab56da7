//! Reads the values of a store that belong in a backup, in ascending order of their keys.

use std::collections::BTreeSet;

use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError, StoreKey, Versioned};
use voting_gateway_base::store::{Backup, Pager, RecordKind, backed_up};

/// What a backup covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    /// Accounts, files, members, rolls, teams, keys and mail records.
    Store,
    /// Also the ledger, the audit log, and the values that only make sense beside the ledger of the same moment.
    Server,
}

/// A walk through the store.
pub(super) struct Records<'a> {
    /// The sections that are left, last first.
    sections: Vec<Pager<'a>>,
}

impl<'a> Records<'a> {
    pub(super) fn of(store: &'a dyn Store, elections: &BTreeSet<ElectionId>, scope: Scope) -> Self {
        let included: &[Backup] = match scope {
            Scope::Store => &[Backup::Always],
            Scope::Server => &[Backup::Always, Backup::WithLedger],
        };
        Self { sections: backed_up(store, elections, included).into_iter().rev().collect() }
    }

    /// Returns the next values, or `None` after the last.
    pub(super) async fn page(&mut self) -> Result<Option<Vec<(StoreKey, Versioned)>>, StoreError> {
        while let Some(section) = self.sections.last_mut() {
            if let Some(page) = section.page().await? {
                return Ok(Some(page));
            }
            self.sections.pop();
        }
        Ok(None)
    }
}

/// Returns the kind of a key, if any backup holds it.
pub(crate) fn classify(tag: &str, path: &str) -> Option<RecordKind> {
    RecordKind::of(tag, path).filter(|kind| kind.backup() != Backup::Never)
}

#[cfg(test)]
#[path = "records_tests.rs"]
mod tests;
