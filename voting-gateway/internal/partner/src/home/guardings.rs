//! Which elections a pairing guards, and whether its partner is done with them.
//!
//! The ledger says which elections name a partner's key, and the store says whose key that is. A held request looks again after
//! each block, so the little that it needs of each stored record is kept in memory.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::watch;
use voting_api::PartnerName;
use voting_core::crypto::PublicKey;
use voting_core::election::Phase;
use voting_core::ids::{Digest, ElectionId};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::partner::{Guarding, PairingRecord};

use super::Home;

/// What matters of a [`Guarding`] while a request is held.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Summary {
    pairing: String,
    done_at: Option<Digest>,
    is_erased: bool,
}

/// By election and key. `None` stands for a key that no partner has made, such as the placeholder of a deleted draft.
pub(super) struct Summaries {
    known: Mutex<BTreeMap<(ElectionId, PublicKey), Option<Summary>>>,
    changed: watch::Sender<()>,
}

impl Summary {
    fn of(guarding: &Guarding) -> Self {
        Self { pairing: guarding.pairing.clone(), done_at: guarding.done_at, is_erased: guarding.standing.erased_at.is_some() }
    }
}

impl Summaries {
    pub(super) fn new() -> Self {
        Self { known: Mutex::default(), changed: watch::Sender::new(()) }
    }

    /// Takes note of a record that has just been stored.
    pub(super) fn note(&self, guarding: &Guarding) {
        let summary = Some(Summary::of(guarding));
        let before = self.known.lock().insert((guarding.election, guarding.key), summary.clone());
        if before != Some(summary) {
            self.changed.send_replace(());
        }
    }

    pub(super) fn changes(&self) -> watch::Receiver<()> {
        self.changed.subscribe()
    }
}

impl Home {
    /// Whether a partner may follow an election or a meeting in this state.
    pub(super) async fn may_follow(&self, pairing: &PairingRecord, election: &ElectionState) -> Result<bool, Problem> {
        // Once the partner hears that it is not named, it destroys its key, and so can end the pairing.
        let is_released = (pairing.is_ending && election.phase() == Phase::Draft)
            || (pairing.ended_at.is_some() && !self.ledgers.is_concluded(election));
        Ok(!is_released && self.summary(&pairing.id, election).await?.is_some())
    }

    /// Returns the elections and meetings that a partner must follow now. The unfinished ones come first.
    pub(super) async fn due_for(&self, pairing: &PairingRecord) -> Result<Vec<ElectionId>, Problem> {
        let mut due = Vec::new();
        for (election, summary) in self.guarded_by(&pairing.id).await? {
            let is_done = summary.done_at == Some(election.digest())
                && (summary.is_erased || self.ledgers.erased_at(election.id()).is_none());
            if !is_done && self.may_follow(pairing, &election).await? {
                due.push((self.ledgers.is_concluded(&election), election.id()));
            }
        }
        due.sort_unstable();
        Ok(due.into_iter().map(|(_, id)| id).collect())
    }

    /// Whether an election or a meeting cannot finish without this partner.
    pub(super) async fn is_needed(&self, pairing: &str) -> Result<bool, Problem> {
        Ok(self.guarded_by(pairing).await?.iter().any(|(election, _)| !self.ledgers.is_concluded(election)))
    }

    /// Returns the elections and meetings that name a pairing's key, and are past their draft.
    async fn guarded_by(&self, pairing: &str) -> Result<Vec<(Arc<ElectionState>, Summary)>, Problem> {
        let snapshot = self.ledgers.chains().snapshot();
        let (candidates, mut guarded): (Vec<_>, _) = (snapshot.elections().collect(), Vec::new());
        for election in candidates {
            if election.phase() != Phase::Draft
                && let Some(summary) = self.summary(pairing, election).await?
            {
                guarded.push((Arc::clone(election), summary));
            }
        }
        Ok(guarded)
    }

    /// Returns `None` unless this is an election or a meeting whose definition has the pairing's key.
    async fn summary(&self, pairing: &str, election: &ElectionState) -> Result<Option<Summary>, Problem> {
        if election.meeting_id().is_some() {
            return Ok(None);
        }
        let Some((_, key)) = PartnerName::of(election.definition()) else { return Ok(None) };
        let known = self.summaries.known.lock().get(&(election.id(), key)).cloned();
        let summary = match known {
            Some(known) => known,
            None => self.load_summary(election, key).await?,
        };
        Ok(summary.filter(|summary| summary.pairing == pairing))
    }

    async fn load_summary(&self, election: &ElectionState, key: PublicKey) -> Result<Option<Summary>, Problem> {
        let stored = self.partners.guarding(election.id()).await?.filter(|guarding| guarding.key == key);
        if stored.is_none() && !election.phase().is_finished() {
            return Ok(None); // a restore of the store may yet bring it back
        }
        // What a report has noted in the meantime is newer.
        Ok(self.summaries.known.lock().entry((election.id(), key)).or_insert_with(|| stored.as_ref().map(Summary::of)).clone())
    }
}
