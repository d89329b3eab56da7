//! Holds back what must not be done with a roll of which the store has lost changes.
//!
//! It holds as little as it can: only voters in the affected buckets, and of those only the ones whom the ledger does not know yet.

use std::collections::BTreeSet;
use std::sync::Arc;

use voting_api::codes::Code;
use voting_core::crypto::PublicKey;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::{Revisions, Subject, Topic};
use voting_gateway_ledger::ledger::members::{own_key, roll_id};
use voting_gateway_ledger::ledger::visibility::is_visible;

use super::holders::is_label_of_representative;
use super::links::{AccessCode, CodeOwner};
use super::service::Rolls;
use super::{len, pending};

impl Rolls {
    pub const fn revisions(&self) -> &Arc<Revisions> {
        &self.revisions
    }

    /// Whether a part of a roll was outdated when it was last checked. It does not ask the store.
    pub fn seems_outdated(&self, id: ElectionId) -> bool {
        self.revisions.suspects_any(|subject| subject.election == Some(id) && subject.topic.is_of_roll())
    }

    /// Whether a part of a roll is outdated.
    pub async fn is_outdated(&self, id: ElectionId) -> Result<bool, StoreError> {
        Ok(!self.outdated_parts(id).await?.is_empty())
    }

    /// Returns the outdated parts of a roll.
    pub async fn outdated_parts(&self, id: ElectionId) -> Result<Vec<Subject>, StoreError> {
        let mut subjects = Subject::all_of(Some(id));
        subjects.retain(|subject| subject.topic.is_of_roll());
        self.outdated_among(id, &subjects).await
    }

    /// Whether a voter's or a representative's entry may be outdated, or may be missing or present by mistake.
    pub async fn is_entry_outdated(&self, id: ElectionId, label: &str) -> Result<bool, StoreError> {
        let subjects = if is_label_of_representative(label) { vec![representatives_of(id)] } else { Subject::of_entry(id, label) };
        Ok(!self.outdated_among(id, &subjects).await?.is_empty())
    }

    /// Whether a single mail must be dropped, because its reader or their address is in doubt. It cannot wait without holding up
    /// the mails of every other election.
    pub async fn withholds_mail(&self, id: ElectionId, label: &str) -> Result<bool, StoreError> {
        let is_outdated = self.is_entry_outdated(id, label).await?;
        if is_outdated {
            tracing::warn!(election = %id, "a mail was not sent, because the store has lost recent changes to the roll");
        }
        Ok(is_outdated)
    }

    /// Whether a mailing must wait for a repair. The news of a cancellation carries no link, and nobody would repair that roll.
    pub async fn holds_mailings(&self, id: ElectionId) -> Result<bool, StoreError> {
        let is_cancelled = self.ledgers.chains().election(id).is_some_and(|election| election.phase() == Phase::Cancelled);
        Ok(!is_cancelled && self.is_outdated(id).await?)
    }

    /// Guards what relies on a voter's or a representative's link. The links of the elections that this one replaces lead here too.
    pub async fn check_entry(&self, id: ElectionId, label: &str) -> Result<(), Problem> {
        let earlier = self.lineage().predecessors(id);
        for roll in earlier.iter().map(|earlier| earlier.id()).chain([id]) {
            if self.is_entry_outdated(roll, label).await? {
                return Err(Code::StoreOutdated.into());
            }
        }
        Ok(())
    }

    /// Guards the refusal of a code that a replaced election knows. Its voter may be among those whom a later roll has lost.
    pub async fn check_earlier_code(&self, id: ElectionId, code: AccessCode) -> Result<(), Problem> {
        for earlier in self.lineage().predecessors(id) {
            if let CodeOwner::Voter(voter) = self.owner_of(earlier.id(), code).await? {
                return self.check_entry(id, &voter.label).await;
            }
        }
        Ok(())
    }

    /// Guards the certification of a key. One that is certified already goes on voting.
    pub async fn check_key(&self, election: &ElectionState, label: &str, key: PublicKey) -> Result<(), Problem> {
        let id = election.id();
        if own_key(election, &self.secret(id).await?.pseudonym(label)) == Some(key) {
            return Ok(());
        }
        self.check_entry(id, label).await
    }

    /// Guards a voter's session. Each of their requests comes here, so it asks the store only after a loss has been found.
    pub async fn check_sign_in(&self, id: ElectionId, label: &str) -> Result<(), Problem> {
        if !self.seems_outdated(id) {
            return Ok(());
        }
        let election = self.ledgers.current(id)?;
        if own_key(&election, &self.secret(id).await?.pseudonym(label)).is_some() {
            return Ok(());
        }
        self.check_entry(id, label).await
    }

    /// Guards what an organiser records for a voter, such as an arrival or a paper ballot. Naming them needs no link.
    pub async fn check_entitled(&self, election: &ElectionState, label: &str) -> Result<(), Problem> {
        let id = roll_id(election);
        let subject = Subject::of_voter(Topic::Voters, id, label);
        if self.outdated_among(id, &[subject]).await?.is_empty() {
            return Ok(());
        }
        if election.entitlement_of(&self.secret(id).await?.pseudonym(label)).is_some() {
            return Ok(());
        }
        Err(Problem::new(Code::StoreOutdated, format!("the entry of `{label}` on the roll may be outdated; repair the roll first")))
    }

    /// Guards a reading of the whole roll whose totals are compared with the ledger's anyway.
    pub async fn check_parts(&self, id: ElectionId) -> Result<(), Problem> {
        if self.is_outdated(id).await? { Err(repair_first(id)) } else { Ok(()) }
    }

    /// Guards a copy of the roll, in which nothing would show the loss any more.
    pub async fn check_copyable(&self, id: ElectionId) -> Result<(), Problem> {
        self.check_parts(id).await?;
        if self.is_miscounted(id).await? { Err(repair_first(id)) } else { Ok(()) }
    }

    /// Guards a change of the totals on the ledger.
    pub(super) async fn check_whole(&self, id: ElectionId) -> Result<(), Problem> {
        self.check_copyable(id).await?;
        // Late voters would be put into groups by rules that may have changed.
        let groups = Subject { election: Some(id), topic: Topic::Groups, bucket: None };
        self.check_among(id, &[groups], "the store has lost recent changes to the groups; check those first").await
    }

    /// Guards an approval by a second person, who might have been removed.
    pub(super) async fn check_organisers(&self, id: ElectionId) -> Result<(), Problem> {
        let mut subjects = [Subject::all_of(None), Subject::all_of(Some(id))].concat();
        subjects.retain(|subject| matches!(subject.topic, Topic::Accounts | Topic::Team));
        let detail = "the store has also lost changes to the accounts or the team; an administrator must check those first";
        self.check_among(id, &subjects, detail).await
    }

    /// Guards what somebody does as a member of an election's team, from which they might have been removed.
    pub async fn check_team(&self, id: ElectionId) -> Result<(), Problem> {
        let detail = "the store has lost recent changes to the team that runs this; an administrator must check it first";
        self.check_among(id, &[Subject::of_team(id)], detail).await
    }

    /// Whether the store has lost a change to an election's team.
    pub async fn is_team_outdated(&self, id: ElectionId) -> Result<bool, StoreError> {
        Ok(!self.outdated_among(id, &[Subject::of_team(id)]).await?.is_empty())
    }

    /// Returns those of the elections whose team is outdated.
    pub async fn with_outdated_teams(&self, ids: &BTreeSet<ElectionId>) -> Result<BTreeSet<ElectionId>, StoreError> {
        let mut teams = Vec::new();
        for id in ids {
            // Nobody could end an alarm about a team that has no election.
            let exists = self.ledgers.chains().election(*id).is_some_and(|election| is_visible(&election, true));
            if exists && self.ledgers.erased_at(*id).is_none() {
                teams.push(Subject::of_team(*id));
            }
        }
        let outdated = self.revisions.outdated(&teams).await?;
        Ok(outdated.into_iter().filter_map(|team| team.election).collect())
    }

    /// Guards an announcement, which fixes all that the draft has.
    pub(super) async fn check_draft(&self, id: ElectionId) -> Result<(), Problem> {
        let detail = "the store has lost recent changes to this draft; repair that before announcing it";
        self.check_among(id, &Subject::all_of(Some(id)), detail).await
    }

    /// Whether an announced roll has another number of voters than the ledger says. This needs no notebook, so it also works for
    /// older elections, and after every gateway's disk is lost.
    pub async fn is_miscounted(&self, id: ElectionId) -> Result<bool, Problem> {
        let mut differs = self.differs_from_replica(id).await?;
        if differs {
            // Another gateway may just have added late voters.
            self.ledgers.catch_up(id).await?;
            differs = self.differs_from_replica(id).await?;
        }
        if differs {
            self.miscounted.lock().insert(id);
        } else {
            self.miscounted.lock().remove(&id);
        }
        Ok(differs)
    }

    /// Whether a roll was miscounted when it was last checked. It does not ask the store.
    pub fn seems_miscounted(&self, id: ElectionId) -> bool {
        self.miscounted.lock().contains(&id)
    }

    async fn differs_from_replica(&self, id: ElectionId) -> Result<bool, StoreError> {
        let store = self.store.as_ref();
        let Some(election) = self.ledgers.chains().election(id) else { return Ok(false) };
        // A frozen roll counts only the certified voters.
        if !election.was_announced() || election.frozen_roll().is_some() || self.ledgers.erased_at(id).is_some() {
            return Ok(false);
        }
        // A vote has no roll of its own.
        if election.meeting_id().is_some() {
            return Ok(false);
        }
        // In this order, late voters whom the ledger counts are either still pending or on the roll.
        if pending::read(store, id).await?.pending.is_some() {
            return Ok(false);
        }
        let stored = len(store, id).await?;
        // A program that signs its own acts keeps no roll here.
        let is_kept_here = stored > 0 || self.keyring.is_own(id);
        Ok(is_kept_here && stored != election.roll_size())
    }

    async fn check_among(&self, id: ElectionId, subjects: &[Subject], detail: &str) -> Result<(), Problem> {
        if self.outdated_among(id, subjects).await?.is_empty() {
            return Ok(());
        }
        Err(Problem::new(Code::StoreOutdated, detail))
    }

    pub(super) async fn outdated_among(&self, id: ElectionId, subjects: &[Subject]) -> Result<Vec<Subject>, StoreError> {
        if self.ledgers.erased_at(id).is_some() {
            return Ok(Vec::new());
        }
        self.revisions.outdated(subjects).await
    }
}

pub(super) const fn representatives_of(id: ElectionId) -> Subject {
    Subject { election: Some(id), topic: Topic::Representatives, bucket: None }
}

fn repair_first(id: ElectionId) -> Problem {
    let detail =
        format!("the store has lost recent changes to the roll; repair it first: voting repair roll {id} FILE --reason TEXT");
    Problem::new(Code::StoreOutdated, detail)
}
