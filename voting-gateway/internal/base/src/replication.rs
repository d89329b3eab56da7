//! Decides which writes wait for a replica of Redis.

use voting_core::seams::{KeyClass, StoreKey};

use crate::store::{Backup, RecordKind};

/// No backup holds these, but nothing writes them again after a failover either.
const NOT_REBUILT: [RecordKind; 5] = [
    // Only a restore rebuilds these two indexes. Without its entry, a roll is missed by backups.
    RecordKind::RollIndex,
    RecordKind::Identity,
    // A revoked token would work again.
    RecordKind::ProgramToken,
    // An erasure would come too early, or leave its data in Redis's files.
    RecordKind::LastRestore,
    RecordKind::PurgeOrder,
];

/// What needs a backup cannot be rebuilt after a failover either. Sessions and the notes about voting are not among it.
pub fn needs_replica(key: &StoreKey) -> bool {
    if key.class() != KeyClass::Account {
        return false;
    }
    RecordKind::of(key.tag(), key.path()).is_some_and(|kind| kind.backup() != Backup::Never || NOT_REBUILT.contains(&kind))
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
        assert!([RecordKind::RollIndex, RecordKind::ProgramToken, RecordKind::LastRestore].into_iter().all(waits));
        assert!(![RecordKind::Session, RecordKind::AccessToken, RecordKind::CertifiedVoter].into_iter().any(waits));
    }
}
