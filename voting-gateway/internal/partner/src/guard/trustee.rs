//! The partner's work as a trustee, and the conditions on which it decrypts.

use std::sync::Arc;

use tracing::info;
use voting_api::{GuardAlarmKind, GuardWait};
use voting_core::codec::Canonical as _;
use voting_core::crypto::{HashRng, SigningKey};
use voting_core::election::Timing;
use voting_core::entry::{Entry, TrusteeAct, TrusteeStep};
use voting_core::ids::{ChainId, ElectionId};
use voting_core::sealed::mix::MixStep;
use voting_core::state::{Duty, ElectionState};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_elections::elections::ballots_fixed_at;
use voting_gateway_elections::elections::partnered::partner_decrypts_first;
use voting_gateway_elections::partner::{HOME, PARTNER};

use super::alarms::Alarm;
use super::follow::Following;
use super::history::Replayed;
use super::history::{own_entries, read_page};
use super::record::{Decrypted, Guarded, history_name};
use crate::wire::Bytes;

impl Following {
    /// Puts the steps that are due into the outbox. Returns what a count waits for, and adds to `found` what keeps one from happening.
    /// The `barred` counts have an alarm about their sums that is not accepted.
    pub(super) async fn attend(
        &mut self,
        record: &Guarded,
        replayed: &Replayed,
        keeps_roll: bool,
        barred: &[ElectionId],
        found: &mut Vec<Alarm>,
    ) -> Result<Option<GuardWait>, Problem> {
        if !self.outbox.is_empty() {
            return Ok(None);
        }
        let (mut waits_for, now) = (None, self.guard.clock.now());
        let due: Vec<_> = replayed.all().filter_map(|one| Some((Arc::clone(one), turn(one)?))).collect();
        for (election, duty) in due.into_iter().filter(|(election, _)| !barred.contains(&election.id())) {
            if duty != Duty::Ceremony && election.definition().timing == Timing::Fixed && now < election.closes_at() {
                waits_for = Some(GuardWait::Deadline);
                continue;
            }
            let Some(key) = self.guard.key_of(record) else {
                let steps = self.lost_steps(record, &election, duty).await?;
                if steps.is_empty() {
                    found.push(Alarm::new(GuardAlarmKind::KeyMissing, b"", now).passing(true));
                }
                self.outbox.extend(steps);
                continue;
            };
            if duty != Duty::Ceremony && !keeps_roll {
                waits_for = Some(GuardWait::Roll);
                continue;
            }
            if duty == Duty::Decrypt {
                if self.guard.has_copy() && !self.promise(&election).await? {
                    found.push(Alarm::new(GuardAlarmKind::SecondHistory, &election.id().0, now));
                    self.outbox.clear();
                    return Ok(None);
                }
                // A partner that has lost its disk must still know what it has decrypted.
                if !(self.has_promised(&election).await? && self.guard.secure().await) {
                    waits_for = Some(GuardWait::Copy);
                    continue;
                }
                info!(election = %election.id(), "helping to decrypt a guarded count");
            }
            let steps = self.steps(election, replayed.last.chain, key).await?;
            self.outbox.extend(steps);
        }
        Ok(waits_for)
    }

    /// Records that these are the only ballots of a count that this server decrypts. Returns false if it has promised others.
    async fn promise(&self, election: &ElectionState) -> Result<bool, Problem> {
        let promised = promise_of(election).ok_or_else(|| Problem::internal("a closed election has no sums"))?;
        let promise = |record: &mut Guarded| {
            record.decrypted.entry(election.id()).or_insert_with(|| promised.clone());
        };
        self.guard.storage.change(self.id, promise).await?;
        self.has_promised(election).await
    }

    async fn has_promised(&self, election: &ElectionState) -> Result<bool, Problem> {
        let record = self.guard.storage.election(self.id).await?;
        let both = record.decrypted.get(&election.id()).zip(promise_of(election));
        Ok(both.is_some_and(|(before, now)| before.ballots_hash == now.ballots_hash))
    }

    async fn steps(&self, election: Arc<ElectionState>, chain: ChainId, key: SigningKey) -> Result<Vec<Bytes>, Problem> {
        let permit = Arc::clone(&self.guard.counts).acquire_owned().await.map_err(Problem::internal)?;
        let mut rng = HashRng::new(&random_bytes::<32>().map_err(Problem::internal)?);
        let computed = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            let act = |step| TrusteeAct { chain, election: election.id(), step, trustee: key.public() };
            let steps = election.steps_of(&key, &mut rng, &mut |_, _| {});
            steps.map(|steps| steps.into_iter().map(|step| Bytes(Entry::trustee(act(step), &key).to_canonical())).collect())
        });
        computed.await.map_err(Problem::internal)?.map_err(Problem::internal)
    }

    /// Returns the steps that this server took before it destroyed its key, and that a restore of home has lost. They are public
    /// already, and fit no other ballots.
    async fn lost_steps(&self, record: &Guarded, election: &ElectionState, duty: Duty) -> Result<Vec<Bytes>, Problem> {
        let Some(lost) = record.lost.as_ref().filter(|_| duty != Duty::Ceremony) else { return Ok(Vec::new()) };
        let stored = self.guard.storage.parts(self.id, &history_name(lost.number), Some(lost.parts)).await?;
        let (mut frames, mut steps) = (stored.as_slice(), Vec::new());
        while !frames.is_empty() {
            for bytes in read_page(&mut frames).map_err(Problem::internal)?.iter().flat_map(own_entries) {
                if let Ok(Entry::Trustee(signed)) = Entry::from_canonical(bytes.as_slice())
                    && (signed.content.election, Some(signed.content.trustee)) == (election.id(), record.key)
                    && duty_of(&signed.content.step) == duty
                    && election.entry_position(bytes.hash()).is_none()
                {
                    steps.push(Bytes(bytes.as_slice().to_vec()));
                }
            }
        }
        Ok(steps)
    }
}

/// Returns the partner's duty, once home has done the same one, or if home waits for the partner.
fn turn(election: &ElectionState) -> Option<Duty> {
    let duties = election.duties();
    let (_, duty) = duties.iter().find(|(trustee, _)| *trustee == PARTNER)?;
    (*duty == Duty::Ceremony || !duties.contains(&(HOME, *duty)) || partner_decrypts_first(election)).then_some(*duty)
}

const fn duty_of(step: &TrusteeStep) -> Duty {
    match step {
        TrusteeStep::Ceremony(_) => Duty::Ceremony,
        TrusteeStep::Decrypt(_) | TrusteeStep::Mix(MixStep::Shares(_)) => Duty::Decrypt,
        TrusteeStep::Mix(_) => Duty::Mix,
    }
}

fn promise_of(election: &ElectionState) -> Option<Decrypted> {
    Some(Decrypted { ballots_hash: election.sealed()?.ballots_hash()?.to_string(), fixed_at: ballots_fixed_at(election)? })
}
