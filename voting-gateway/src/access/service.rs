//! The service that every handler asks before it acts.

use std::collections::BTreeSet;
use std::sync::Arc;

use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Clock, Store, StoreError};
use voting_core::state::Record;
use voting_gateway_accounts::accounts::People;
use voting_gateway_accounts::auth::Auth;
use voting_gateway_elections::elections::Elections;
use voting_gateway_ledger::keyring::KnownSecrets;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_rolls::roll::Rolls;

use super::settings::Settings;
use super::teams::Teams;
use crate::accounts::{Account, Role};

/// Identifies callers, and knows their part in each election.
pub(crate) struct Access {
    pub(super) store: Arc<dyn Store>,
    pub(super) clock: Arc<dyn Clock>,
    /// The ids that idempotency keys lead to are derived from it.
    pub(super) secret: [u8; 32],
    pub(super) people: Arc<People>,
    pub(super) auth: Arc<Auth>,
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) elections: Arc<Elections>,
    pub(super) teams: Arc<Teams>,
    pub(super) settings: Settings,
}

impl Access {
    #[expect(clippy::too_many_arguments, reason = "one for each service that it uses")]
    pub(crate) fn new(
        store: Arc<dyn Store>,
        clock: Arc<dyn Clock>,
        secret: [u8; 32],
        people: Arc<People>,
        auth: Arc<Auth>,
        ledgers: Arc<Ledgers>,
        rolls: Arc<Rolls>,
        elections: Arc<Elections>,
    ) -> Self {
        let recorded = Arc::clone(&ledgers);
        let has_record = move |election| recorded.has_record(election, &Record::MembersOnly);
        let settings = Settings::new(Arc::clone(&store), Arc::clone(ledgers.privacy()), has_record);
        let teams = Arc::new(Teams::new(Arc::clone(rolls.revisions())));
        Self { store, clock, secret, people, auth, ledgers, rolls, elections, teams, settings }
    }

    pub(crate) const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns a person's pseudonym in an election, once they are [identified](Self::identify).
    pub(crate) fn pseudonym_of(&self, account: &Account, election: ElectionId) -> Option<Pseudonym> {
        pseudonym_in(account, self.rolls.keyring().known(), election)
    }

    /// Brings the cached teams up to date, and returns the elections whose team includes an organiser.
    pub(crate) async fn refresh_teams(&self, account: &Account) -> Result<BTreeSet<ElectionId>, StoreError> {
        if account.roles.contains(&Role::Organiser) {
            self.teams.refresh(self.store.as_ref()).await?;
        }
        Ok(self.teams.of(account))
    }
}

/// Returns a person's pseudonym in an election, if they are identified and its secret is loaded.
pub(crate) fn pseudonym_in(account: &Account, secrets: &KnownSecrets, election: ElectionId) -> Option<Pseudonym> {
    account.pseudonym_in(election, |label| Some(secrets.get(election)?.pseudonym(label)))
}
