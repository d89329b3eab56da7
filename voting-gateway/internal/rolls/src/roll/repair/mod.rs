//! Repairs a roll of which the store has lost changes. The ledger cannot rebuild it, so the organisers give the right list.
//!
//! After the announcement that takes two of them, it must keep the ledger's totals, and it is public. It extends the roll by nobody,
//! so nobody is counted twice. Links that may have been replaced are replaced again.

mod plan;

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{RepairedVoter, RollRepair};
use voting_core::entry::{Act, MAX_REASON_BYTES};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::seams::store::MAX_VALUE_BYTES;
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::Subject;
use voting_gateway_base::store::{BUCKETS, RecordKind, Stored, to_json};
use voting_gateway_base::text::check_reason;

use self::plan::{Doubt, Entries, describe, without_own_keys};
use super::change::{MAX_ATTEMPTS, check_changeable, check_extendable};
use super::plan::Edit;
use super::service::Rolls;
use super::write::write;
use super::{Change, List, Progress, Unlisted, recount, register, renew_stamp};
use crate::proposals::{Proposal, Request, Resolution};

/// Begins the reason on the ledger, whose act would otherwise not say what it is for.
const ACT_PREFIX: &str = "The roll was repaired: ";
/// A request is one value in the store, together with who asked and who answered.
const MAX_REPAIR_BYTES: usize = MAX_VALUE_BYTES - 4 * 1024;

/// A proposal to repair a roll.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Repair {
    /// The public reason.
    pub reason: String,
    pub voters: Vec<RepairedVoter>,
    pub new_links: u64,
    /// The number of voters whose details differ from the list, but are not in doubt.
    pub kept: u64,
    /// What was outdated when it was planned.
    parts: Vec<Subject>,
    changes: Vec<Change>,
}

impl Proposal for Repair {
    const PATH_PREFIX: &'static str = "repair:";
}

/// What became of a list that was given for a repair.
pub enum Repairing {
    /// The roll was a draft's, and is repaired.
    Done(Repair),
    Requested(Request<Repair>),
}

impl Rolls {
    /// Repairs a draft's roll, or asks a second person to agree to the repair of an announced one. `list` is the whole roll.
    pub async fn request_repair(&self, id: ElectionId, account: &Account, list: &List, reason: &str) -> Result<Repairing, Problem> {
        let reason = reason.trim();
        let parts = self.outdated_parts(id).await?;
        if parts.is_empty() && !self.is_miscounted(id).await? {
            return Err(nothing_to_repair());
        }
        let election = self.ledgers.current(id)?;
        if check_changeable(&election).is_ok() {
            return self.repair_draft(&election, list, parts).await.map(Repairing::Done);
        }
        check_reason(reason, MAX_REASON_BYTES - ACT_PREFIX.len())?;
        let repair = self.plan_repair(&election, list, parts, reason).await?;
        if to_json(&repair)?.len() > MAX_REPAIR_BYTES {
            return Err(refused(format!(
                "the list differs from the roll in {} voters, which is too many for one request. Restore a newer backup first",
                repair.changes.len()
            )));
        }
        Ok(Repairing::Requested(self.proposals.propose(id, account, repair).await?))
    }

    /// Answers a request. An approval repairs the roll; if that fails, approving again resumes it.
    pub async fn answer_repair(
        &self,
        id: ElectionId,
        account: &Account,
        number: u32,
        agrees: bool,
    ) -> Result<Request<Repair>, Problem> {
        let _one_at_a_time = self.lock.lock().await;
        self.end_pending(id).await?;
        if agrees {
            self.check_organisers(id).await?;
        }
        let requests = self.repair_requests(id).await?;
        if agrees
            && let Some(request) = requests.iter().find(|request| request.number == number && request.answer.is_none())
            && self.remaining_changes(id, &request.proposal).await?.is_none()
        {
            return Err(nothing_to_repair());
        }
        match self.proposals.answer::<Repair>(id, account, number, agrees, |_| Ok(())).await? {
            Resolution::Settled(request) => Ok(request),
            Resolution::Agreed(request, version) => {
                if let Some(changes) = self.remaining_changes(id, &request.proposal).await? {
                    self.publish_repair(id, &request).await?;
                    self.write_repair(id, &changes).await?;
                }
                self.proposals.settle(id, request, version).await
            }
        }
    }

    /// Returns an election's requests for a repair, oldest first.
    pub async fn repair_requests(&self, id: ElectionId) -> Result<Vec<Request<Repair>>, Problem> {
        Ok(self.proposals.requests(id).await?)
    }

    /// Returns the public record of a roll's repairs, oldest first.
    pub async fn repairs(&self, id: ElectionId) -> Result<Vec<RollRepair>, StoreError> {
        Ok(self.stored_repairs(id)?.get().await?.unwrap_or_default())
    }

    fn stored_repairs(&self, id: ElectionId) -> Result<Stored<'_, Vec<RollRepair>>, StoreError> {
        Ok(Stored::at(self.store.as_ref(), RecordKind::RollRepairs.key(&[&id])?))
    }

    async fn repair_draft(&self, draft: &ElectionState, list: &List, parts: Vec<Subject>) -> Result<Repair, Problem> {
        let id = draft.id();
        let before = self.stored_roll(id).await?.entries;
        let list = without_own_keys(list, &before);
        self.check_known_voters(draft, &self.refilled_roll(draft, &before, &list).await?).await?;
        self.edit_roll(id, &Edit::Fill(&list, Unlisted::Removed), &Progress::default()).await?;
        let _one_at_a_time = self.lock.lock().await;
        let after = self.stored_roll(id).await?.entries;
        self.write_repair(id, &[]).await?;
        let doubt = Doubt { election: id, parts: &parts };
        let new_links = count_new_links(&before, &after, &doubt);
        Ok(Repair {
            reason: String::new(),
            voters: describe(draft, &before, &after, &doubt),
            new_links,
            kept: 0,
            parts,
            changes: Vec::new(),
        })
    }

    async fn plan_repair(
        &self,
        election: &ElectionState,
        list: &List,
        parts: Vec<Subject>,
        reason: &str,
    ) -> Result<Repair, Problem> {
        let id = election.id();
        let _one_at_a_time = self.lock.lock().await;
        self.end_pending(id).await?;
        let doubt = Doubt { election: id, parts: &parts };
        let stored = self.stored_roll(id).await?;
        let list = without_own_keys(list, &stored.entries);
        let (after, kept) = self.repaired_roll(election, &stored.entries, &list, &doubt).await?;
        let new_links = count_new_links(&stored.entries, &after, &doubt);
        let voters = describe(election, &stored.entries, &after, &doubt);
        Ok(Repair { reason: reason.to_owned(), voters, new_links, kept, changes: stored.changes_to(&after), parts })
    }

    /// Returns the writes of a repair that are still to be made, or `None` if the roll needs no repair any more. It fails if the
    /// repair would no longer do what its request says.
    async fn remaining_changes(&self, id: ElectionId, repair: &Repair) -> Result<Option<Vec<Change>>, Problem> {
        let parts = self.outdated_parts(id).await?;
        if parts.is_empty() && !self.is_miscounted(id).await? {
            return Ok(None);
        }
        let stored = self.stored_roll(id).await?;
        let has_lost_more = parts.iter().any(|part| !repair.parts.contains(part));
        let after = match stored.after(&repair.changes) {
            Some(after) if !has_lost_more => after,
            _ => return Err(refused("the roll has changed since this request was made; make a new one".to_owned())),
        };
        self.check_against_ledger(self.ledgers.current(id)?.as_ref(), &after).await?;
        Ok(Some(stored.changes_to(&after)))
    }

    /// It comes before the writes, so that no crash leaves a repair that nobody can see.
    async fn publish_repair(&self, id: ElectionId, request: &Request<Repair>) -> Result<(), Problem> {
        let reason = &request.proposal.reason;
        let note = Fields::<RollRepair> {
            // The time of the approval is the same in every attempt.
            repaired_at: request.answer.as_ref().map_or(request.asked.at, |answer| answer.said.at).to_string(),
            reason: reason.clone(),
        }
        .build();
        if self.repairs(id).await?.contains(&note) {
            return Ok(());
        }
        // The ledger takes no such act once nobody can be added.
        if check_extendable(self.ledgers.current(id)?.as_ref()).is_ok() {
            self.ledgers.act(id, Act::ExtendRoll { voters: 0, weight: 0, reason: format!("{ACT_PREFIX}{reason}") }).await?;
        }
        let add = |notes: &mut Vec<RollRepair>| {
            notes.push(note.clone());
            Ok::<_, Problem>(())
        };
        self.stored_repairs(id)?.update_or_default(add).await
    }

    /// Makes the writes, replaces the links that are in doubt, and ends the alarm.
    async fn write_repair(&self, id: ElectionId, changes: &[Change]) -> Result<(), Problem> {
        let store = self.store.as_ref();
        let parts = self.outdated_parts(id).await?;
        // The store may have lost the roll's place in its index too.
        register(store, id).await?;
        if write(store, id, changes, None, &Progress::default()).await? != changes.len() as u64 {
            return Err(Code::ChangedMeanwhile.into());
        }
        self.replace_links(&Doubt { election: id, parts: &parts }).await?;
        for bucket in BUCKETS.chars() {
            recount(store, id, bucket).await?;
        }
        renew_stamp(store, id).await?;
        for part in parts {
            self.revisions.adopt(part).await?;
        }
        Ok(())
    }

    async fn replace_links(&self, doubt: &Doubt<'_>) -> Result<(), Problem> {
        for _ in 0..MAX_ATTEMPTS {
            let stored = self.stored_roll(doubt.election).await?;
            let mut after = stored.entries.clone();
            for voter in after.values_mut().filter(|voter| voter.key.is_none() && doubt.covers_link(&voter.label)) {
                voter.renew_link();
            }
            let changes = stored.changes_to(&after);
            // A bounce may have changed an entry meanwhile, which then keeps its link.
            if write(self.store.as_ref(), doubt.election, &changes, None, &Progress::default()).await? == changes.len() as u64 {
                return Ok(());
            }
        }
        Err(Code::ChangedMeanwhile.into())
    }
}

fn count_new_links(before: &Entries, after: &Entries, doubt: &Doubt<'_>) -> u64 {
    let mut count = 0;
    for (label, voter) in after {
        let keeps_link = before.get(label).is_some_and(|old| old.has_link_of(voter)) && !doubt.covers_link(label);
        count += u64::from(voter.key.is_none() && !keeps_link);
    }
    count
}

fn refused(detail: String) -> Problem {
    Problem::new(Code::InvalidRepair, detail)
}

fn nothing_to_repair() -> Problem {
    refused("this roll is not outdated, so there is nothing to repair".to_owned())
}
