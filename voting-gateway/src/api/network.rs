//! Routes for the network and its authorities.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::HeaderMap;
use poem_openapi::param::Query;
use poem_openapi::payload::{Binary, Json};
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_api::full::{Fields, Network};
use voting_core::codec::Canonical;
use voting_core::election::{Trustee, Trustees};
use voting_core::epoch::Authority;
use voting_core::ids::PartitionId;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::restores;

use super::models::{
    AuthorityModel, ChainList, Change, DemoAccount, EpochModel, Epochs, NetworkStatus, NewSealing, NewTrustee, RestoreList,
    RestoreModel,
};
use crate::demo::ACCOUNTS;
use crate::state::GatewayState;

pub(crate) struct NetworkApi(pub(super) GatewayState);

/// The authorities have changed.
#[derive(ApiResponse)]
enum ChangeResponse {
    /// The new authorities have taken over.
    #[oai(status = 201)]
    Changed(Json<Epochs>),
}

#[OpenApi]
impl NetworkApi {
    /// Get the authorities and the ledger's height
    #[oai(path = "/network", method = "get", operation_id = "getNetwork")]
    async fn network(&self) -> Json<Network> {
        let backend = self.0.backend();
        let state = backend.replica.state();
        let epoch = state.epoch();
        let head = backend.replica.head();
        let network = Fields::<Network> {
            network: backend.genesis.network.clone(),
            gateway: self.0.config.name.clone(),
            chain: backend.genesis.chain_id(backend.partition).to_string(),
            genesis: backend.genesis.digest().to_string(),
            epoch: epoch.number,
            authorities: epoch.authorities.iter().map(authority).collect(),
            quorum: epoch.quorum,
            byzantine_safe: epoch.byzantine_safe() as u16,
            down_tolerated: epoch.down_tolerated() as u16,
            height: head.map_or(0, |head| head.height.0),
            head: head.map(|head| head.hash.to_string()),
            view: head.map(|head| head.view.0),
            trustees: self.0.config.trustees.as_ref().map(office_trustees),
            demo: self.0.config.is_demo.then(demo_accounts),
            single_server: backend.network.is_one_process(),
        };
        Json(network.build())
    }

    /// Get the network's status
    ///
    /// Reports the authorities' health, the newest block and, if used, Redis. The data is at most a second old. It comes from
    /// signed heartbeats, but is for monitoring only.
    #[oai(path = "/network/status", method = "get", operation_id = "getNetworkStatus")]
    async fn status(&self) -> Json<NetworkStatus> {
        Json(self.0.monitor.network_status().await.as_ref().clone())
    }

    /// List the restores from a backup
    ///
    /// Each election lists its own in `restores`. This list explains a receipt whose whole election is missing, because it was
    /// published after the backup.
    #[oai(path = "/network/restores", method = "get", operation_id = "listRestores")]
    async fn restores(&self) -> Json<RestoreList> {
        let state = self.0.ledgers.chains().snapshot();
        let all = restores::all(state.states());
        Json(RestoreList { restores: all.into_iter().map(RestoreModel::of_server).collect() })
    }

    /// List the chains
    ///
    /// Each election lives on the chain that its id names. The data is for monitoring only.
    #[oai(path = "/network/chains", method = "get", operation_id = "listChains")]
    async fn chains(&self) -> Json<ChainList> {
        Json(self.0.monitor.chain_list())
    }

    /// List the epochs
    ///
    /// Returns each set of authorities with its first height and, except for the first set, its handover proof. Together with a
    /// trusted genesis, this is enough to verify receipts. `chain` is a chain's number, by default 0. For an added chain, the list
    /// begins with the main chain's epochs from before it was added; their first height is 1.
    #[oai(path = "/network/epochs", method = "get", operation_id = "listEpochs")]
    async fn epochs(&self, chain: Query<Option<u16>>) -> Result<Json<Epochs>, Problem> {
        let chain = self.0.ledgers.chains().numbered(PartitionId(chain.unwrap_or_default())).ok_or(Code::UnknownChain)?;
        let state = chain.replica.state();
        let handovers = self.0.ledgers.chains().handovers(&chain, &state).await?;
        let proved = handovers.iter().map(|handover| (&handover.epoch, Some(STANDARD.encode(handover.to_canonical()))));
        let shown = std::iter::once((&self.0.ledgers.genesis().epoch, None)).chain(proved).map(|(epoch, handover)| EpochModel {
            number: epoch.number,
            first_height: state.epochs().iter().find(|(_, own)| own.number == epoch.number).map_or(1, |(first, _)| first.0),
            authorities: epoch.authorities.iter().map(authority).collect(),
            quorum: epoch.quorum,
            leader: epoch.leader.to_string(),
            handover,
        });
        Ok(Json(Epochs { epochs: shown.collect() }))
    }

    /// Change the authorities, or add a chain
    ///
    /// For administrators. The change needs the signatures of a quorum of the current authorities. Responds once the new
    /// authorities have taken over on all chains, or the new chain exists.
    #[oai(path = "/network/epochs", method = "post", operation_id = "changeAuthorities")]
    async fn change(&self, headers: &HeaderMap, body: Json<Change>) -> Result<ChangeResponse, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        self.0.ledgers.change_authorities(&body.change).await?;
        Ok(ChangeResponse::Changed(self.epochs(Query(None)).await?))
    }

    /// Get the genesis
    ///
    /// Returns its canonical bytes. Clients pin their SHA-256 under the genesis tag.
    #[oai(path = "/genesis", method = "get", operation_id = "getGenesis")]
    async fn genesis(&self) -> Binary<Vec<u8>> {
        Binary(self.0.backend().genesis.to_canonical())
    }
}

fn office_trustees(trustees: &Trustees) -> NewSealing {
    let named = |trustee: &Trustee| NewTrustee { name: trustee.name.clone(), key: Some(trustee.key.to_string()) };
    NewSealing {
        threshold: Some(trustees.threshold),
        min_ballots: Some(trustees.min_ballots),
        trustees: trustees.trustees.iter().map(named).collect(),
    }
}

fn authority(authority: &Authority) -> AuthorityModel {
    AuthorityModel { name: authority.name.clone(), key: authority.key.to_string(), fingerprint: authority.key.fingerprint() }
}

fn demo_accounts() -> Vec<DemoAccount> {
    let shown = ACCOUNTS.iter().map(|(email, name, password, role)| DemoAccount {
        email: (*email).to_owned(),
        name: (*name).to_owned(),
        password: (*password).to_owned(),
        role: role.as_str().to_owned(),
    });
    shown.collect()
}
