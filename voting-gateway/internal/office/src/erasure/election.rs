//! Erases the personal data of a finished election, or of a meeting and its votes.

use std::collections::BTreeSet;

use voting_api::codes::Code;
use voting_api::{ErasureReport, Remainder};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, Record};
use voting_gateway_base::kept_responses::forget_responses;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{Erasure, RecordKind, erase};
use voting_gateway_elections::elections::forget::{Forgotten, ServerKey};
use voting_gateway_ledger::ledger::visibility::is_deleted;

use super::service::{Erasures, on_hold};
use super::storage::{self, Stage};

impl Erasures {
    /// Erases an election's personal data. Once it has begun, the scheduler finishes it even if this call is dropped or fails.
    pub async fn erase(&self, election: &ElectionState) -> Result<ErasureReport, Problem> {
        let _one_at_a_time = self.lock.lock().await;
        self.erase_locked(election).await
    }

    pub(super) async fn erase_locked(&self, election: &ElectionState) -> Result<ErasureReport, Problem> {
        let (id, votes) = (election.id(), self.ledgers.votes_of(election));
        let mut report = self.begin(election).await?;
        let is_first = self.ledgers.erased_at(id).is_none();
        self.rolls.record_scale(election).await?;
        self.ledgers.ensure_record(id, Record::Erased).await?;
        if is_first {
            self.mail.ask_to_delete_keys(election).await?;
        }
        self.order_purge().await?;

        let (mut remains, mut mail_records) = (BTreeSet::from([Remainder::Backups]), 0);
        for vote in votes {
            mail_records += self.delete_records(vote.id()).await?;
        }
        mail_records += self.delete_records(id).await?;
        remains.extend(self.forget_secrets(election).await?);
        self.erase_deleted_drafts().await?;
        self.unbind_accounts(id).await?;
        if self.audit.identifies_voters_of(id).await? {
            remains.insert(Remainder::AuditLines);
        }
        forget_responses(self.store.as_ref()).await?;
        if !self.store.purge().await? {
            remains.insert(Remainder::StoreFiles);
        }

        report.mail_records = report.mail_records.max(mail_records);
        report.remains = remains.into_iter().collect();
        storage::advance(self.store.as_ref(), id, |_| Ok(Stage::Erased(report.clone()))).await?;
        // Nobody may read the report of an erasure by the retention period, and only the operator can delete these.
        let (former_copies, buckets) = self.places(Some(election)).await?;
        for place in former_copies {
            tracing::warn!(election = %id, place, "an old copy of the server may still hold the erased data; delete it");
        }
        for place in buckets {
            tracing::warn!(election = %id, place, "the bucket's old versions may still hold the erased data; let them expire");
        }
        Ok(report)
    }

    /// Passes the point after which no hold can be placed. Returns what earlier attempts have counted.
    async fn begin(&self, election: &ElectionState) -> Result<ErasureReport, Problem> {
        let is_recorded = self.ledgers.erased_at(election.id()).is_some();
        if !is_recorded {
            self.check_erasable(election).await?;
        }
        let first = ErasureReport { voters: self.rolls.len(election.id()).await?, ..ErasureReport::default() };
        let begin = |stage| match stage {
            Stage::Held(hold) if !is_recorded => Err(on_hold(&hold)),
            // A restore may bring back a hold that was lifted before the erasure.
            Stage::Held(_) | Stage::Kept => Ok(Stage::Erasing(first.clone())),
            Stage::Erasing(report) | Stage::Erased(report) => Ok(Stage::Erasing(report)),
        };
        match storage::advance(self.store.as_ref(), election.id(), begin).await? {
            Stage::Erasing(report) => Ok(report),
            _ => Ok(first),
        }
    }

    async fn check_erasable(&self, election: &ElectionState) -> Result<(), Problem> {
        if !self.ledgers.is_concluded(election) {
            let detail = "personal data can be erased only after the result is published, or the election is cancelled";
            return Err(Problem::new(Code::WrongPhase, detail));
        }
        self.check_holds().await?;
        if let Some(heir) = self.rolls.lineage().heir(election) {
            let title = &heir.definition().title;
            let detail =
                format!("its replacement `{title}` still needs this roll: wait until that has closed, or delete its draft");
            return Err(Problem::new(Code::WrongPhase, detail));
        }
        let all = self.ledgers.chains().snapshot();
        let drafts: Vec<_> = all.elections().filter(|other| matches!(other.phase(), Phase::Draft | Phase::Ready)).collect();
        for draft in drafts {
            if self.rolls.takes_audience_from(draft, election.id()).await? {
                let detail =
                    format!("the run-off `{}` still needs this roll: publish or delete it first", draft.definition().title);
                return Err(Problem::new(Code::WrongPhase, detail));
            }
        }
        Ok(())
    }

    /// Deletes all records that name an election's voters, trustees or officers. Returns the number of mail records among them.
    async fn delete_records(&self, election: ElectionId) -> Result<u64, Problem> {
        // Mail goes first, so that no sender writes about a voter afterwards.
        let mail_records = self.mail.erase(election).await?;
        self.rolls.erase(election).await?;
        // A nomination can be written until its call has gone, so a second pass takes any that slipped in.
        for _ in 0..2 {
            erase(self.store.as_ref(), election, Erasure::WithTexts).await?;
        }
        self.rolls.forget_labels(election).await;
        self.rolls.revisions().forget(election).await?;
        Ok(mail_records)
    }

    /// Destroys an election's secrets, and returns what cannot be destroyed.
    async fn forget_secrets(&self, election: &ElectionState) -> Result<Vec<Remainder>, Problem> {
        let Forgotten { pseudonyms, server_key, trustees } = self.elections.forget_secrets(election.id()).await?;
        let remains = [
            (!pseudonyms).then_some(Remainder::Pseudonyms),
            (server_key == ServerKey::Shared).then_some(Remainder::ServerKey),
            (!trustees.is_empty()).then_some(Remainder::TrusteeKeys),
        ];
        Ok(remains.into_iter().flatten().collect())
    }

    /// Nobody can open a deleted draft, so its roll and the text of its minutes go with the next erasure of anything.
    pub(super) async fn erase_deleted_drafts(&self) -> Result<(), Problem> {
        if self.may_lack_holds().await? {
            return Ok(());
        }
        let mut with_data = self.rolls.elections().await?;
        with_data.extend(RecordKind::MinutesText.elections(self.store.as_ref()).await?);
        with_data.extend(RecordKind::NominationCall.elections(self.store.as_ref()).await?);
        for id in with_data {
            let Some(draft) = self.ledgers.chains().election(id).filter(|draft| is_deleted(draft)) else { continue };
            if !matches!(storage::stage(self.store.as_ref(), id).await?, Stage::Held(_)) {
                self.forget_secrets(&draft).await?;
                self.delete_records(id).await?;
            }
        }
        Ok(())
    }

    /// An account from a provider remembers the label under which it has voted.
    async fn unbind_accounts(&self, election: ElectionId) -> Result<(), Problem> {
        let mut accounts = self.people.all().await?;
        accounts.retain(|account| account.bound_labels.contains_key(&election));
        for account in accounts {
            self.people.change(&account.email, |account| account.bound_labels.remove(&election).is_some()).await?;
        }
        Ok(())
    }
}
