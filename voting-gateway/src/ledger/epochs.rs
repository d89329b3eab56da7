//! Changes of the authorities, and the handovers that prove them.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use voting_cluster::EntryStatus;
use voting_core::codec::Canonical as _;
use voting_core::entry::{Entry, VerifiedEntry};
use voting_core::epoch::change::Handover;
use voting_core::state::LedgerState;

use super::submit::undecided;
use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

impl GatewayState {
    /// Returns the handovers from the genesis up to `state`.
    pub(crate) async fn handovers(&self, state: &LedgerState) -> Result<Vec<Handover>, Problem> {
        voting_cluster::handovers(self.backend.ledger.as_ref(), state).await.map_err(Problem::internal)
    }

    /// Submits an approved change of the authorities, and waits until it is final.
    pub(crate) async fn change_authorities(&self, encoded: &str) -> Result<(), Problem> {
        let wrong = |reason: String| Problem::new(Code::MalformedEntry, format!("change: {reason}"));
        let bytes = STANDARD.decode(encoded).map_err(|error| wrong(format!("not base64: {error}")))?;
        let entry = Entry::from_canonical(&bytes).map_err(|error| wrong(error.to_string()))?;
        if !matches!(entry, Entry::Change(_)) {
            return Err(wrong("an entry of another kind".to_owned()));
        }
        let chain = self.backend.replica.state().chain();
        VerifiedEntry::verify(entry.to_bytes(), chain)?;
        match self.submit(&entry, self.config.act_wait).await? {
            EntryStatus::Final(_) => Ok(()),
            status => Err(undecided(status)),
        }
    }
}
