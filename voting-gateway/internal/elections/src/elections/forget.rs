//! Destroys the secrets of an election that is erased, and says which ones the server cannot destroy.

use voting_api::codes::Code;
use voting_core::crypto::PublicKey;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::chains::Snapshot;
use voting_gateway_ledger::ledger::members::roll_id;

use super::custody::server_in;
use super::service::Elections;
use super::trustees::is_person;

/// What erasing an election's secrets achieves.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Forgotten {
    /// Whether the link from people to pseudonyms is destroyed. An older election's pseudonyms derive from the lasting secret, so
    /// whoever has that and the voters' labels can compute them again.
    pub pseudonyms: bool,
    pub server_key: ServerKey,
    /// The people who hold keys as trustees. Only they can delete those.
    pub trustees: Vec<String>,
}

/// What becomes of the server's key as a trustee.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServerKey {
    /// The server is no trustee of this election.
    None,
    Destroyed,
    /// Another election shares it. It is destroyed with the last of them.
    Shared,
}

impl Elections {
    /// Destroys the secret of an election or a meeting, and the server's key as its trustee. Repeating it does no harm.
    ///
    /// The store's files keep deleted values until they are purged.
    pub async fn forget_secrets(&self, id: ElectionId) -> Result<Forgotten, Problem> {
        let election = self.ledgers.current(id)?;
        if election.meeting_id().is_some() || !self.ledgers.is_concluded(&election) {
            return Err(Problem::new(Code::WrongPhase, "only a finished election, or a whole meeting, can lose its secrets"));
        }
        let keyring = self.rolls.keyring();
        keyring.destroy(id).await?;
        let server_key = match server_in(election.definition()) {
            None => ServerKey::None,
            Some((_, key)) if shared_keys(&self.ledgers.chains().snapshot(), &election).contains(&key) => ServerKey::Shared,
            Some((_, key)) => self.custody.destroy_key(&key).await.map(|()| ServerKey::Destroyed)?,
        };
        let trustees = election.definition().secrecy.trustees().into_iter().flat_map(|all| &all.trustees);
        Ok(Forgotten {
            pseudonyms: keyring.is_own(id),
            server_key,
            trustees: trustees.filter(|trustee| is_person(trustee)).map(|trustee| trustee.name.clone()).collect(),
        })
    }
}

/// Returns the keys of an election's trustees that another election still needs.
pub fn shared_keys(chains: &Snapshot, election: &ElectionState) -> Vec<PublicKey> {
    let keys = election.definition().secrecy.trustees().into_iter().flat_map(|all| &all.trustees).map(|trustee| trustee.key);
    keys.filter(|key| chains.states().flat_map(|state| users_of(state, *key)).any(|user| user != roll_id(election))).collect()
}

/// Returns the elections and meetings of a chain that are not erased, and have a trustee with this key. Drafts that were given up
/// never had a ballot, so they do not count.
pub fn users_of(state: &LedgerState, key: PublicKey) -> impl Iterator<Item = ElectionId> + '_ {
    let has_key = move |election: &ElectionState| {
        election.definition().secrecy.trustees().is_some_and(|all| all.trustees.iter().any(|trustee| trustee.key == key))
    };
    state
        .elections()
        .filter(|election| election.meeting_id().is_none() && (election.was_announced() || election.phase() != Phase::Cancelled))
        .filter(move |election| has_key(election) && state.erased_at(election.id()).is_none())
        .map(|election| election.id())
}
