//! The service that erases personal data, and keeps the holds and the retention period.

use std::sync::Arc;
use std::time::Duration;

use voting_api::ErasureHold;
use voting_api::codes::Code;
use voting_api::full::{ErasureStatus, Fields};
use voting_core::election::Phase;
use voting_core::entry::MAX_REASON_BYTES;
use voting_core::ids::ElectionId;
use voting_core::seams::{Clock, Condition, Store, StoreError};
use voting_core::state::ElectionState;
use voting_core::text::check_line;
use voting_core::time::Timestamp;
use voting_gateway_accounts::accounts::People;
use voting_gateway_base::audit::AuditLog;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::{Subject, Topic};
use voting_gateway_base::store::{RecordKind, Stored, to_json};
use voting_gateway_elections::elections::Elections;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_mailings::mail::Mail;
use voting_gateway_rolls::members::Members;
use voting_gateway_rolls::roll::Rolls;

use super::copies;
use super::storage::{self, Period, Stage};

/// Ten years. For longer, leave the period off.
pub const MAX_RETENTION_DAYS: u32 = 3_660;
const DAY: Duration = Duration::from_secs(24 * 3_600);
/// A new period erases nothing for this long, so that a typing error can be corrected, and holds can be placed. A restore starts
/// it again, because the backup may lack the newest holds.
const GRACE: Duration = DAY;

/// Erases personal data. Whether somebody may ask for that is for its callers to check.
pub struct Erasures {
    pub store: Arc<dyn Store>,
    pub clock: Arc<dyn Clock>,
    pub audit: Arc<AuditLog>,
    pub elections: Arc<Elections>,
    pub ledgers: Arc<Ledgers>,
    pub mail: Arc<Mail>,
    pub members: Arc<Members>,
    pub people: Arc<People>,
    pub rolls: Arc<Rolls>,
    /// Keeps this gateway's scheduler from repeating an erasure that a request is carrying out.
    pub lock: tokio::sync::Mutex<()>,
}

impl Period {
    /// Returns when this period erases an election, if that has finished.
    pub(super) fn due_at(self, election: &ElectionState) -> Option<Timestamp> {
        // A meeting stays closed for as long as the figures of a vote are held.
        let has_ended = election.phase().is_finished() || (election.is_meeting() && election.phase() == Phase::Closed);
        let finished_at = election.acts().last().filter(|_| has_ended)?.timestamp;
        Some(finished_at.saturating_add(DAY.saturating_mul(self.days)).max(self.set_at.saturating_add(GRACE)))
    }
}

impl Erasures {
    /// Returns what everybody may know of an election's erasure.
    pub fn public_status(&self, election: ElectionId) -> ErasureStatus {
        let status = Fields::<ErasureStatus> {
            erased_at: self.ledgers.erased_at(election).map(|at| at.to_string()),
            due_at: None,
            hold: None,
            report: None,
            former_copies: Vec::new(),
            buckets: Vec::new(),
            awaited_partner: None,
        };
        status.build()
    }

    /// Returns what those who run an election may know.
    pub async fn status(&self, election: &Arc<ElectionState>) -> Result<ErasureStatus, Problem> {
        let (owner, mut status) = (self.ledgers.meeting_of(election), self.public_status(election.id()));
        match storage::stage(self.store.as_ref(), roll_id(election)).await? {
            Stage::Erased(report) => status.report = Some(report),
            _ if status.erased_at.is_some() => {}
            Stage::Held(hold) => status.hold = Some(hold),
            // The retention period waits for the replacement.
            Stage::Kept if self.rolls.lineage().heir(election).is_some() => {}
            Stage::Kept | Stage::Erasing(_) => {
                status.due_at = self.period().await?.and_then(|period| period.due_at(&owner)).map(|at| at.to_string());
            }
        }
        status.awaited_partner = self.awaited_partner(&owner).await?;
        Ok(status)
    }

    /// Names the partner of an erased election or meeting, until it has confirmed that it has erased its part too.
    pub async fn awaited_partner(&self, root: &ElectionState) -> Result<Option<String>, Problem> {
        if self.ledgers.erased_at(root.id()).is_none() {
            return Ok(None);
        }
        self.elections.partner_with_data(root).await
    }

    /// Names the former places of the copy, and its buckets, that may still hold an election's personal data, or anybody's.
    pub async fn places(&self, election: Option<&ElectionState>) -> Result<(Vec<String>, Vec<String>), StoreError> {
        let since = election.and_then(|election| election.acts().first()).map(|act| act.timestamp);
        Ok((copies::former(self.store.as_ref(), since).await?, copies::buckets(self.store.as_ref(), since).await?))
    }

    /// Keeps an election's data from being erased, by request or by the retention period.
    pub async fn hold(&self, election: ElectionId, reason: &str, by: &str) -> Result<(), Problem> {
        let reason = reason.trim();
        check_line(reason, MAX_REASON_BYTES).map_err(|error| Problem::new(Code::InvalidReason, format!("the reason {error}")))?;
        self.ledgers.check_not_erased(election)?;
        let hold = ErasureHold { reason: reason.to_owned(), by: by.to_owned(), since: self.clock.now().to_string() };
        let place = |stage| match stage {
            Stage::Kept => Ok(Stage::Held(hold.clone())),
            Stage::Held(first) if first.reason == hold.reason => Ok(Stage::Held(first)),
            // Nobody may overwrite what somebody else has stated.
            Stage::Held(first) => Err(on_hold(&first)),
            Stage::Erasing(_) | Stage::Erased(_) => Err(Code::Erased.into()),
        };
        storage::advance(self.store.as_ref(), election, place).await.map(drop)
    }

    /// Ends a hold, if there is one.
    pub async fn release(&self, election: ElectionId) -> Result<(), Problem> {
        let lift = |stage: Stage| Ok(if matches!(stage, Stage::Held(_)) { Stage::Kept } else { stage });
        storage::advance(self.store.as_ref(), election, lift).await.map(drop)
    }

    /// Whether the store has lost a change to the holds or to the retention period.
    pub(super) async fn may_lack_holds(&self) -> Result<bool, StoreError> {
        let holds = Subject { election: None, topic: Topic::Holds, bucket: None };
        Ok(!self.rolls.revisions().outdated(&[holds]).await?.is_empty())
    }

    /// Guards an erasure that a lost hold might have forbidden.
    pub(super) async fn check_holds(&self) -> Result<(), Problem> {
        if self.may_lack_holds().await? {
            let detail =
                "the store has lost recent changes to the holds or the retention period; an administrator must check those first";
            return Err(Problem::new(Code::StoreOutdated, detail));
        }
        Ok(())
    }

    /// Returns the retention period in days, if there is one.
    pub async fn retention(&self) -> Result<Option<u32>, StoreError> {
        Ok(self.period().await?.map(|period| period.days))
    }

    /// Sets the retention period, or turns it off.
    pub async fn set_retention(&self, days: Option<u32>) -> Result<(), Problem> {
        let key = RecordKind::RetentionPeriod.key(&[])?;
        match days {
            None => Ok(self.store.delete(key, Condition::Any).await?),
            Some(1..=MAX_RETENTION_DAYS) if days == self.retention().await? => Ok(()), // the grace does not start again
            Some(days @ 1..=MAX_RETENTION_DAYS) => {
                Ok(self.store.put(key, to_json(&Period { days, set_at: self.clock.now() })?, Condition::Any, None).await?)
            }
            Some(_) => {
                let detail = format!("the retention period must be between 1 and {MAX_RETENTION_DAYS} days");
                Err(Problem::invalid_at("days", detail)
                    .translated("reason-retention", &[("most", &MAX_RETENTION_DAYS.to_string())]))
            }
        }
    }

    /// Returns the retention period. A restore counts as setting it again.
    pub(super) async fn period(&self) -> Result<Option<Period>, StoreError> {
        let store = self.store.as_ref();
        let Some(mut period) = storage::read::<Period>(store, RecordKind::RetentionPeriod).await?.0 else { return Ok(None) };
        let last_restore = Stored::<Timestamp>::at(store, RecordKind::LastRestore.key(&[])?);
        if let Some(restored_at) = last_restore.get().await? {
            period.set_at = period.set_at.max(restored_at);
        }
        Ok(Some(period))
    }
}

/// Keeps the retention period from erasing anything for a day. Call it before restoring any record, since gateways may be running.
pub async fn note_restore(store: &dyn Store, now: Timestamp) -> Result<(), StoreError> {
    let key = RecordKind::LastRestore.key(&[])?;
    store.put(key, to_json(&now)?, Condition::Any, None).await
}

pub(super) fn on_hold(hold: &ErasureHold) -> Problem {
    Problem::new(Code::OnHold, format!("{} has put this election's data on hold: {}", hold.by, hold.reason))
}
