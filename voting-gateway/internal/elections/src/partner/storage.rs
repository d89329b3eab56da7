//! The records about partners in the store.

use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{RecordKind, to_json};

/// The tag of what this server keeps as a partner, and of the mails that it queues as one, so that one write can change both.
pub const GUARD_TAG: &str = RecordKind::GuestMail.tag();

/// Whether the server with this store is, or has been, the partner of another.
pub async fn guards_others(store: &dyn Store) -> Result<bool, StoreError> {
    Ok(!store.list(GUARD_TAG, KeyClass::Account, RecordKind::GuardedHome.prefix(), None, 1).await?.is_empty())
}

/// Notes that older records of a partner are about to be put back. It then decrypts nothing until its administrator agrees.
pub async fn note_guards_restore(store: &dyn Store, at: Timestamp) -> Result<(), StoreError> {
    store.put(RecordKind::GuardRestore.key(&[])?, to_json(&at)?, Condition::Any, None).await
}

/// The id may come from a request, and so be anything.
pub(super) fn pairing_key(id: &str) -> Result<StoreKey, Problem> {
    RecordKind::Pairing.key(&[&id]).map_err(|_| Code::UnknownPairing.into())
}

pub(super) fn guarding_key(root: ElectionId) -> Result<StoreKey, StoreError> {
    RecordKind::Guarding.key(&[&root])
}
