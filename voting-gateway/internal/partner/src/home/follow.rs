//! Answers a partner's request about one election or meeting.

use tokio::time::Instant;
use voting_core::codec::Canonical as _;
use voting_core::ids::Height;
use voting_core::state::{ElectionState, Record};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::partner::PairingRecord;
use voting_gateway_ledger::ledger::feed::Page;
use voting_gateway_rolls::teams;

use super::Home;
use crate::wire::{Blocks, Bytes, Follow, Followed, Head, PAGE_BYTES, Update};

impl Home {
    pub(super) async fn follow(&self, pairing: &PairingRecord, request: &Follow) -> Result<Followed, Problem> {
        let began = Instant::now();
        let Some(root) = self.ledgers.chains().election(request.election) else { return Ok(None) };
        if !self.may_follow(pairing, &root).await? {
            return Ok(None);
        }
        // A hall may be waiting for the steps, so they do not wait for the store.
        let (reported, recorded) = tokio::join!(self.take_report(&root, request), self.take_steps(&root, &request.entries));
        reported?;
        let refusal = recorded.err().map(|problem| problem.detail().to_owned());

        let head = match request.head {
            Some(Head { height, hash }) => self.ledgers.is_in_bundle(&root, height, hash).await?.then_some(height),
            None => None,
        };
        if let Some(head) = head.filter(|_| request.may_hold && request.digest.is_some() && refusal.is_none()) {
            self.hold(&pairing.id, request, head, began).await?;
        }
        self.await_own_step(request).await;
        let update = self.update(&pairing.id, request, head).await?;
        Ok(update.map(|update| Update { refusal, ..update }))
    }

    /// Returns what the partner lacks. `head` is the height of its last block, if that is on this server's chain.
    async fn update(&self, pairing: &str, request: &Follow, head: Option<Height>) -> Result<Followed, Problem> {
        let id = request.election;
        let Some(present) = self.ledgers.chains().election(id) else { return Ok(None) };
        let (root, blocks) = if head.is_some() && request.digest == Some(present.digest()) {
            (present, None)
        } else {
            let Page { election, opening, frames, path } = self.ledgers.feed(id, head, PAGE_BYTES).await?;
            let (opening, frames) = (Bytes(opening.to_canonical()), Bytes(frames));
            (election, Some(Blocks { is_from_start: head.is_none(), opening, frames, path }))
        };
        // The draft may have dropped its partner while the request was held.
        let pairing = self.partners.pairing(pairing).await?;
        if !self.may_follow(&pairing, &root).await? {
            return Ok(None);
        }
        // The partner looks at a roll only once it has all the blocks.
        let is_complete = blocks.as_ref().is_none_or(|blocks| blocks.path.is_some());
        let (roll_version, roll) = if is_complete { self.roll_for(&pairing, &root, request).await? } else { (None, None) };
        let (pass, units) = (self.pass_for(&root).await?, self.rolls.units(&root).await);
        Ok(Some(Update { blocks, roll_version, roll, pass, units, is_erased: self.ledgers.erased_at(id).is_some(), refusal: None }))
    }

    /// Returns the pass for the partner's pages, if an election is for members only.
    ///
    /// A partner never gives up the pass of an announced election. So a setting that is not known yet is read, not guessed.
    pub(super) async fn pass_for(&self, root: &ElectionState) -> Result<Option<String>, Problem> {
        let id = root.id();
        let setting = match self.ledgers.privacy().final_setting(root) {
            None => teams::find(self.store.as_ref(), id).await?.is_members_only,
            known => known,
        };
        let is_members_only = setting.unwrap_or_else(|| self.ledgers.has_record(id, &Record::MembersOnly));
        Ok(is_members_only.then(|| self.partners.pass(id)))
    }
}
