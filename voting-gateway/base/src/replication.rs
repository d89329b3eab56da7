//! Decides which writes wait for a replica of Redis.

use voting_core::seams::{KeyClass, StoreKey};

use crate::store::{Backup, RecordKind};

/// What needs a backup cannot be rebuilt after a failover either. Sessions and the notes about voting are not among it.
pub fn needs_replica(key: &StoreKey) -> bool {
    key.class() == KeyClass::Account && RecordKind::of(key.tag(), key.path()).is_some_and(|kind| kind.backup() != Backup::Never)
}

#[cfg(test)]
mod tests {
    use voting_core::ids::ElectionId;

    use super::*;

    #[test]
    fn rolls_and_keys_wait_and_sessions_do_not() {
        let election: ElectionId = "0".repeat(32).parse().unwrap();
        let waits = |kind: RecordKind| needs_replica(&kind.sample(election, '0').unwrap());
        assert!(
            [RecordKind::Voter, RecordKind::TrusteeKey, RecordKind::ElectionSecret, RecordKind::Account].into_iter().all(waits)
        );
        assert!(![RecordKind::Session, RecordKind::AccessToken, RecordKind::CertifiedVoter].into_iter().any(waits));
    }
}
