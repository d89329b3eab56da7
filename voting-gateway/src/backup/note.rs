//! Records a restore on the ledger, as an act of every unfinished election, and the erasures that the backup lacks.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use voting_cluster::embedded::Identity;
use voting_cluster::ledger_set::Scribe;
use voting_core::election::{Contest, CountMethodId, ElectionDefinition, Phase, ResultVisibility, RevoteRule, Secrecy, Timing};
use voting_core::entry::{Act, Entry, OfficerAct};
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;

use super::BackupError;
use crate::ledger::markers::{Marker, erased_at};

/// The title of the draft that holds a restore if no election can.
const HOLDER_TITLE: &str = "Restore of the server";
/// The public reason for cancelling an election that was erased after the backup.
const ERASED_LATER: &str = voting_api::ServerReason::ErasedLater.as_str();

/// What the ledger is told about a restore.
pub(super) struct Note {
    pub(super) at: Timestamp,
    pub(super) copied_at: Timestamp,
    pub(super) waited: bool,
    pub(super) vote_until: Option<Timestamp>,
}

impl Note {
    /// Appends the restore to each of the `unfinished` elections.
    pub(super) async fn record(
        &self,
        scribe: &mut Scribe,
        identity: &Identity,
        unfinished: &[Arc<ElectionState>],
    ) -> Result<(), BackupError> {
        for election in unfinished {
            let takes_ballots = matches!(election.phase(), Phase::Scheduled | Phase::Open);
            let until = self.vote_until.filter(|until| takes_ballots && *until > election.closes_at());
            carry_out(scribe, identity, election.definition(), election.acts().len(), self.act(until), self.at).await?;
        }
        if unfinished.is_empty() {
            // Whole elections may be lost, and their voters must be able to tell that from fraud. Every act needs an election.
            let holder = holder(identity, self.at);
            let cancel = Act::Cancel { reason: "This is not an election. It only records the restore on the ledger.".to_owned() };
            for (earlier, step) in [Act::Define(holder.clone()), self.act(None), cancel].into_iter().enumerate() {
                carry_out(scribe, identity, &holder, earlier, step, self.at).await?;
            }
        }
        Ok(())
    }

    const fn act(&self, until: Option<Timestamp>) -> Act {
        Act::Restore { copied_at: self.copied_at, waited: self.waited, until }
    }
}

/// Records the erasures that came after the backup. An election that was still under way in it is cancelled: it has no roll.
pub(super) async fn erase_again(
    scribe: &mut Scribe,
    identity: &Identity,
    erased: &BTreeSet<ElectionId>,
    at: Timestamp,
) -> Result<(), BackupError> {
    let (mut unfinished, mut records) = (Vec::new(), Vec::new());
    for state in scribe.states() {
        for election in erased.iter().filter(|id| erased_at(state, **id).is_none()).filter_map(|id| state.election(*id)) {
            // A counted vote cannot be cancelled, and then neither can its meeting.
            let whole = Some(election).filter(|_| state.votes_of(election).all(|vote| vote.phase() != Phase::Tallied));
            unfinished.extend(state.votes_of(election).chain(whole).filter(|it| it.phase().can_cancel()).cloned());
            records.push(Marker::ERASED.draft(election.id(), identity.registrar.public(), at));
        }
    }
    for election in unfinished {
        let cancel = Act::Cancel { reason: ERASED_LATER.to_owned() };
        carry_out(scribe, identity, election.definition(), election.acts().len(), cancel, at).await?;
    }
    for record in records {
        let cancel = Act::Cancel { reason: Marker::ERASED.reason.to_owned() };
        for (earlier, step) in [Act::Define(record.clone()), cancel].into_iter().enumerate() {
            carry_out(scribe, identity, &record, earlier, step, at).await?;
        }
    }
    Ok(())
}

/// Carries out an act on an election that has had `earlier` acts.
async fn carry_out(
    scribe: &mut Scribe,
    identity: &Identity,
    election: &ElectionDefinition,
    earlier: usize,
    act: Act,
    at: Timestamp,
) -> Result<(), BackupError> {
    let (Identity { genesis, officer, .. }, partition) = (identity, PartitionId::of_election(election.id));
    let (chain, sequence) = (genesis.chain_id(partition), earlier as u32 + 1);
    let entry = Entry::act(OfficerAct { chain, election: election.id, sequence, act, officer: officer.public() }, officer);
    let recorded = scribe.record(partition, &entry, at).await;
    recorded.map_err(|error| BackupError::NotRecorded { election: election.title.clone(), reason: error.to_string() })
}

/// Returns the smallest draft that the ledger accepts. It is cancelled at once, so voters never see it.
fn holder(identity: &Identity, now: Timestamp) -> ElectionDefinition {
    let Digest(hash) = Digest::of_parts("voting/restore-holder/v1", &[&now.as_millis().to_le_bytes()]);
    ElectionDefinition {
        id: ElectionId::on_chain(PartitionId::MAIN, std::array::from_fn(|at| hash[at])),
        title: HOLDER_TITLE.to_owned(),
        description: "The server was restored while no election was under way.".to_owned(),
        contests: vec![Contest::new(HOLDER_TITLE, CountMethodId::Plurality, ["Yes", "No"])],
        opens_at: now,
        closes_at: now.saturating_add(Duration::from_secs(1)),
        timing: Timing::Officer,
        revote: RevoteRule::FirstCounts,
        secrecy: Secrecy::Open,
        results: ResultVisibility::Public,
        registrar: identity.registrar.public(),
        created_by: HOLDER_TITLE.to_owned(),
    }
}
