//! Records a restore on the ledger, as an act of every unfinished election, and the erasures that the backup lacks.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::sync::Arc;

use voting_cluster::embedded::Identity;
use voting_cluster::ledger_set::Scribe;
use voting_core::election::Phase;
use voting_core::entry::{Act, Entry, OfficerAct};
use voting_core::ids::{ElectionId, PartitionId};
use voting_core::state::{ElectionState, Record, Recorder};
use voting_core::time::Timestamp;

use super::BackupError;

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
            let restore = Act::Restore { copied_at: self.copied_at, waited: self.waited, until };
            carry_out(scribe, identity, election, restore, self.at).await?;
        }
        if unfinished.is_empty() {
            let main = identity.genesis.chain_id(PartitionId::MAIN);
            let acts = recorder(identity, self.at).acts_for_restore(main, self.copied_at, self.waited);
            append(scribe, identity, "Restore of the server", acts, self.at).await?;
        }
        Ok(())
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
        for election in erased.iter().filter(|id| state.erased_at(**id).is_none()).filter_map(|id| state.election(*id)) {
            // A counted vote cannot be cancelled, and then neither can its meeting.
            let whole = state.votes_of(election).all(|vote| vote.phase() != Phase::Tallied).then_some(election);
            unfinished.extend(state.votes_of(election).chain(whole).filter(|it| it.phase().can_cancel()).cloned());
            let title = election.definition().title.clone();
            let acts = recorder(identity, at).acts_for(state, election.id(), &Record::Erased);
            records.push((acts.map_err(|error| not_recorded(&title, &error))?, title));
        }
    }
    for election in unfinished {
        carry_out(scribe, identity, &election, Act::Cancel { reason: ERASED_LATER.to_owned() }, at).await?;
    }
    for (acts, title) in records {
        append(scribe, identity, &title, acts, at).await?;
    }
    Ok(())
}

fn recorder(identity: &Identity, now: Timestamp) -> Recorder {
    Recorder::new(identity.officer.public(), identity.registrar.public(), now)
}

/// Carries out an election's next act.
async fn carry_out(
    scribe: &mut Scribe,
    identity: &Identity,
    election: &ElectionState,
    act: Act,
    at: Timestamp,
) -> Result<(), BackupError> {
    let (chain, sequence) = (identity.genesis.chain_id(PartitionId::of_election(election.id())), election.acts().len() as u32 + 1);
    let act = OfficerAct { chain, election: election.id(), sequence, act, officer: identity.officer.public() };
    append(scribe, identity, &election.definition().title, vec![act], at).await
}

/// Signs acts, and gives each a block. An error names the election by `title`.
async fn append(
    scribe: &mut Scribe,
    identity: &Identity,
    title: &str,
    acts: Vec<OfficerAct>,
    at: Timestamp,
) -> Result<(), BackupError> {
    for act in acts {
        let partition = PartitionId::of_election(act.election);
        let recorded = scribe.record(partition, &Entry::act(act, &identity.officer), at).await;
        recorded.map_err(|error| not_recorded(title, &error))?;
    }
    Ok(())
}

fn not_recorded(title: &str, error: &dyn Display) -> BackupError {
    BackupError::NotRecorded { election: title.to_owned(), reason: error.to_string() }
}
