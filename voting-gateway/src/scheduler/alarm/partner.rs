//! Watches this server's partners. It also mails the administrator of one that is away, because a server that is down cannot.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use tracing::warn;
use voting_api::codes::Code;
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{RecordKind, from_json, to_json};
use voting_gateway_base::troubles::Trouble;
use voting_gateway_elections::partner::{PairingRecord, Patience};

use super::ROUND_INTERVAL;
use crate::state::GatewayState;

/// After the mail that a partner is back, the next one waits for this long. So one that comes and goes causes no flood.
const QUIET: Duration = Duration::from_secs(3_600);

/// Its times are monotonic.
pub(super) struct PartnerAlarm {
    state: GatewayState,
    patience: Patience,
    /// The pairings whose administrator has heard that their server is away. It is stored, so that a restart repeats no mail.
    told: BTreeSet<String>,
    next_mail: BTreeMap<String, Duration>,
}

impl PartnerAlarm {
    pub(super) async fn new(state: GatewayState, now: Duration) -> Self {
        // Losing the list costs only a repeated mail.
        let told = read_told(&state).await.unwrap_or_default();
        Self { state, patience: Patience::new(now), told, next_mail: BTreeMap::new() }
    }

    /// If the store fails, the trouble stays as it was.
    pub(super) async fn look(&mut self, now: Duration) {
        let Ok(reliances) = self.state.partners.reliances().await else { return };
        let trouble = self.patience.judge(&reliances, now);
        self.state.troubles.set(Trouble::Partner, trouble.detail);
        if let Err(problem) = self.tell(&trouble.away, now).await {
            warn!(?problem, "a partner's administrator could not be mailed, or that could not be noted");
        }
    }

    /// Sends one mail for each partner that is `away`, and one when it is back.
    pub(super) async fn tell(&mut self, away: &BTreeMap<String, PairingRecord>, now: Duration) -> Result<(), Problem> {
        for id in self.due(away, now) {
            self.next_mail.insert(id.clone(), now + ROUND_INTERVAL);
            let is_back = self.told.contains(&id);
            let pairing = match self.state.partners.pairing(&id).await {
                Err(problem) if problem.is(Code::UnknownPairing) => continue,
                found => found?,
            };
            if !self.state.mail.tell_partner(&pairing, is_back).await? {
                continue;
            }
            if is_back {
                self.told.remove(&id);
                self.next_mail.insert(id, now + QUIET);
            } else {
                self.next_mail.remove(&id);
                self.told.insert(id);
            }
            let (key, told) = (told_key()?, to_json(&self.told)?);
            self.state.backend().store.put(key, told, Condition::Any, None).await?;
        }
        Ok(())
    }

    /// Returns the pairings whose administrator has news coming now.
    fn due(&self, away: &BTreeMap<String, PairingRecord>, now: Duration) -> Vec<String> {
        let gone = away.keys().filter(|id| !self.told.contains(*id));
        let back = self.told.iter().filter(|id| self.state.partners.presence(id).0);
        let is_due = |id: &&String| self.next_mail.get(*id).is_none_or(|next| now >= *next);
        gone.chain(back).filter(is_due).cloned().collect()
    }
}

async fn read_told(state: &GatewayState) -> Result<BTreeSet<String>, StoreError> {
    let key = told_key()?;
    let found = state.backend().store.get(&key).await?;
    found.map_or_else(|| Ok(BTreeSet::new()), |found| from_json(&found.value))
}

/// Like the [diary](voting_gateway_base::troubles::Diary), it is no part of a backup.
fn told_key() -> Result<StoreKey, StoreError> {
    RecordKind::TroubleNote.key(&[&"partners-told"])
}
