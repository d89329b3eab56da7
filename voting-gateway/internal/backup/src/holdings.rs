//! What a backup holds of the things that no ledger can bring back.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::ids::ElectionId;

use super::RecordKind;

/// The accounts, secrets, keys and rolls in a backup.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Holdings {
    pub(crate) accounts: u64,
    pub(crate) secrets: BTreeSet<ElectionId>,
    /// The public halves of the server's keys as a trustee.
    pub(crate) keys: BTreeSet<String>,
    pub(crate) voters: BTreeMap<ElectionId, u64>,
}

impl Holdings {
    pub(crate) fn add(&mut self, kind: RecordKind, tag: &str, path: &str) {
        match kind {
            RecordKind::Account => self.accounts += 1,
            RecordKind::ElectionSecret => self.secrets.extend(kind.election_in(tag, path)),
            RecordKind::TrusteeKey => self.keys.extend(path.strip_prefix(kind.prefix()).map(str::to_owned)),
            RecordKind::Voter => {
                if let Some(election) = kind.election_in(tag, path) {
                    *self.voters.entry(election).or_default() += 1;
                }
            }
            _ => {}
        }
    }

    pub fn has_secrets(&self) -> bool {
        !self.secrets.is_empty()
    }

    pub(crate) fn voters_of(&self, election: ElectionId) -> u64 {
        self.voters.get(&election).copied().unwrap_or_default()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.accounts == 0 && !self.has_elections()
    }

    pub(crate) fn has_elections(&self) -> bool {
        self.has_secrets() || !self.voters.is_empty()
    }
}
