//! The scheduler's part: erasures that are due, unfinished, or undone by a restore or a failover.

use std::collections::BTreeSet;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};
use voting_cluster::shutdown;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, StoreError};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::audit::Record;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{Backup, Erasure, RecordKind, to_json, was_written};
use voting_gateway_elections::elections::custody::server_in;
use voting_gateway_elections::elections::forget::shared_keys;
use voting_gateway_ledger::ledger::visibility::is_visible;

use super::service::Erasures;
use super::storage::{self, Stage};

/// The shortest and the longest pause between two looks.
const PAUSE_RANGE: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(60));
/// A pause is this many times as long as the look before it, so that thousands of old elections cannot keep the store busy.
const PAUSE_FACTOR: u32 = 100;
/// By then, the remembered responses of jobs have expired. They may name members, and the store cannot list them.
const SECOND_PURGE_DELAY: Duration = Duration::from_secs(180);
/// A replica that has missed an erasure takes over within minutes, if at all.
const FAILOVER_WINDOW: Duration = Duration::from_secs(3_600);

impl Erasures {
    /// Runs until `stop` becomes true. An erasure that this interrupts is finished by the next gateway on duty.
    pub async fn run(&self, mut stop: watch::Receiver<bool>) {
        let work = async {
            loop {
                let begun = Instant::now();
                let pause = match self.look().await {
                    Ok(()) => begun.elapsed().saturating_mul(PAUSE_FACTOR).clamp(PAUSE_RANGE.0, PAUSE_RANGE.1),
                    Err(problem) => {
                        warn!(?problem, "personal data was not erased; it will be tried again");
                        PAUSE_RANGE.1
                    }
                };
                sleep(pause).await;
            }
        };
        tokio::select! {
            _ = work => {}
            () = shutdown::requested(&mut stop) => {}
        }
    }

    /// Makes the scheduler purge the store later. Call it before deleting, so that a crash cannot leave the data in the files.
    pub(super) async fn order_purge(&self) -> Result<(), StoreError> {
        let due = self.clock.now().saturating_add(SECOND_PURGE_DELAY);
        self.store.put(RecordKind::PurgeOrder.key(&[])?, to_json(&due)?, Condition::Any, None).await
    }

    /// Carries out all that is due. One election's trouble holds up no other.
    pub async fn look(&self) -> Result<(), Problem> {
        let _one_at_a_time = self.lock.lock().await;
        let (all, now) = (self.ledgers.chains().snapshot(), self.ledgers.earliest_now());
        let (stages, period) = (storage::stages(self.store.as_ref()).await?, self.period().await?);
        let has_own_data =
            |one: &ElectionState| one.meeting_id().is_none() && is_visible(one, true) && self.ledgers.is_concluded(one);
        let has_erased = stages.values().any(|stage| matches!(stage, Stage::Erased(_)));
        let with_rolls = if has_erased { self.rolls.elections().await? } else { BTreeSet::new() };

        let finished: Vec<_> = all.elections().filter(|one| has_own_data(one)).collect();
        let may_lack_holds = self.may_lack_holds().await?;
        // A restore can tell that a key was destroyed only from the list beside its backup, which may be missing.
        let was_restored = has_erased && self.store.get(&RecordKind::LastRestore.key(&[])?).await?.is_some();
        let mut outcome = Ok(());
        for election in finished {
            let id = election.id();
            let cause = match stages.get(&id) {
                Some(Stage::Erased(_)) if with_rolls.contains(&id) => "restored",
                Some(Stage::Erased(_)) if self.is_partly_undone(election, now).await? => "restored",
                Some(Stage::Erased(_)) if was_restored && self.has_secrets(election).await? => "restored",
                Some(Stage::Erased(_)) => continue,
                Some(Stage::Erasing(_)) => "resumed",
                _ if self.ledgers.erased_at(id).is_some() => "restored",
                Some(Stage::Held(_)) => continue,
                _ if may_lack_holds => continue,
                _ if self.rolls.lineage().heir(election).is_some() => continue,
                _ if period.and_then(|period| period.due_at(election)).is_some_and(|due| due <= now) => "retention period",
                _ => continue,
            };
            match self.erase_locked(election).await {
                Ok(_) => self.log(id, cause).await,
                Err(problem) => outcome = Err(problem),
            }
        }
        self.purge_if_due().await?;
        outcome
    }

    /// Whether one shard has lost its part of a recent erasure. The other shards then show no sign of that.
    async fn is_partly_undone(&self, election: &ElectionState, now: Timestamp) -> Result<bool, StoreError> {
        let id = election.id();
        if self.ledgers.erased_at(id).is_none_or(|at| at.saturating_add(FAILOVER_WINDOW) < now) {
            return Ok(false);
        }
        let store = self.store.as_ref();
        for kind in RecordKind::ALL {
            let is_deleted = matches!(kind.erasure(), Erasure::WithMail | Erasure::WithRoll | Erasure::WithTexts);
            if !is_deleted || kind.backup() == Backup::Never {
                continue;
            }
            let pagers = kind.pagers(store, &[&id]);
            for pager in pagers {
                if pager.with_page_len(1).page().await?.is_some() {
                    return Ok(true);
                }
            }
        }
        self.has_secrets(election).await
    }

    /// Whether the store has an election's secret, or the server's key for it although no other election needs that.
    async fn has_secrets(&self, election: &ElectionState) -> Result<bool, StoreError> {
        if self.store.get(&RecordKind::ElectionSecret.key(&[&election.id()])?).await?.is_some() {
            return Ok(true);
        }
        let Some((_, key)) = server_in(election.definition()) else { return Ok(false) };
        let has_key = self.store.get(&RecordKind::TrusteeKey.key(&[&key])?).await?.is_some();
        Ok(has_key && !shared_keys(&self.ledgers.chains().snapshot(), election).contains(&key))
    }

    async fn log(&self, election: ElectionId, cause: &str) {
        info!(%election, cause, "personal data erased");
        let about = Some(format!("election {election}"));
        self.audit.record(vec![Record { about, ..Record::new(self.clock.now(), "erased", cause) }]).await;
    }

    async fn purge_if_due(&self) -> Result<(), StoreError> {
        let (due, unchanged) = storage::read::<Timestamp>(self.store.as_ref(), RecordKind::PurgeOrder).await?;
        if due.is_none_or(|due| due > self.clock.now()) {
            return Ok(());
        }
        self.store.purge().await?;
        // Another erasure may have ordered the next one.
        was_written(self.store.delete(RecordKind::PurgeOrder.key(&[])?, unchanged).await).map(drop)
    }
}
