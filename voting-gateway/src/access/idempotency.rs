//! Derives the id of a new election, meeting or vote from the request's [idempotency key](crate::idempotency).
//!
//! The election's id derives from the caller and the key. But an id also names a chain, and two attempts may find different chains
//! the least busy. So the first attempt records its choice, and the digest of its body, before it defines the election. The record
//! is part of the team of the id that the key has on the main chain. It is thus shared by all gateways, backed up, and never expires.

use serde::Serialize;
use voting_api::codes::Code;
use voting_core::ids::{Digest, ElectionId, ItemId, PartitionId};
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_ledger::keyring::ids::marked;

use super::service::Access;
use super::teams::{Creation, Team};
use crate::idempotency::Key;

impl Access {
    /// Returns the id of the election that the caller creates with this key and body. The first attempt chooses one on `chain`.
    ///
    /// If `check` refuses that id, nothing is recorded, so that an invalid request does not use up its key.
    pub(crate) async fn id_for_key(
        &self,
        caller: &Caller,
        key: &Key,
        body: &(impl Serialize + Sync),
        chain: PartitionId,
        check: impl FnOnce(ElectionId) -> Result<(), Problem>,
    ) -> Result<ElectionId, Problem> {
        let own = marked(&self.secret, chain, self.seed(caller, key));
        self.first_id_for_key(caller, key, body, move || check(own).map(|()| own)).await
    }

    /// Like [`Self::id_for_key`], for an id that does not follow from the key. Only the first request is asked to `choose` it.
    pub(crate) async fn first_id_for_key(
        &self,
        caller: &Caller,
        key: &Key,
        body: &(impl Serialize + Sync),
        choose: impl FnOnce() -> Result<ElectionId, Problem>,
    ) -> Result<ElectionId, Problem> {
        let seed = self.seed(caller, key);
        let request = Digest::of_parts("voting/new-election/v1", &[&serde_json::to_vec(body).map_err(Problem::internal)?]);
        let record = ElectionId::on_chain(PartitionId::MAIN, seed);
        let mut first = self.team(record).await?.creation;
        if first.is_none() {
            let own = Creation { election: choose()?, request };
            let keep_first = |team: &mut Team| {
                team.creation.get_or_insert(own);
                true
            };
            first = self.teams.change(self.store.as_ref(), record, keep_first).await?.and_then(|team| team.creation);
        }
        first.filter(|first| first.request == request).map(|first| first.election).ok_or_else(|| Code::IdempotencyKeyReused.into())
    }

    /// Returns the id of what a request adds to a meeting's proceedings. With the same key and body it is the same, so a resumed
    /// request finds its own work. It names the meeting's chain, because a vote may get it.
    pub(crate) fn new_item_id(
        &self,
        caller: &Caller,
        key: Option<&Key>,
        meeting: ElectionId,
        body: &impl Serialize,
    ) -> Result<ItemId, Problem> {
        let seed: [u8; 16] = match key {
            Some(key) => self.seed(caller, key),
            None => random_bytes().map_err(Problem::internal)?,
        };
        let body = serde_json::to_vec(body).map_err(Problem::internal)?;
        Ok(ItemId::derived(meeting, Digest::of_parts("voting/new-item/v1", &[&seed, &meeting.0, &body])))
    }

    /// Returns what takes the place of the random bytes in the id. The secret keeps others from testing guesses at the key.
    fn seed(&self, caller: &Caller, key: &Key) -> [u8; 16] {
        let Digest(hash) =
            Digest::of_parts("voting/idempotency-key/v1", &[&self.secret, caller.account.id.as_bytes(), key.as_bytes()]);
        std::array::from_fn(|at| hash[at])
    }
}
