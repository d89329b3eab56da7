//! This server as the one whose elections a partner guards.
//!
//! ```text
//!  administrator ─▶ pairings
//!  partner ───────▶ answer ─┬─ join:    an invitation becomes a pairing
//!                           ├─ watch:   its state and its keys ─▶ hold ─▶ the elections that it must follow
//!                           └─ follow:  its report and its steps ─▶ hold ─▶ blocks and roll
//! ```
//!
//! Home never connects to a partner. It trusts none of the partner's text, and shows it no election that does not name its key.

mod follow;
mod guardings;
mod hold;
mod join;
mod pairings;
mod report;
mod roll;
mod watch;

use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;
use voting_api::codes::Code;
use voting_core::codec::Canonical as _;
use voting_core::crypto::PublicKey;
use voting_core::ids::Digest;
use voting_core::seams::{Clock, Store};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::Elections;
use voting_gateway_elections::partner::{PairingRecord, Partners};
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_rolls::organisation::Organisation;
use voting_gateway_rolls::roll::Rolls;

use self::guardings::Summaries;
use self::roll::Versions;
use crate::text::line;
use crate::wire;

/// A parser's error may quote the request.
const MAX_ERROR_BYTES: usize = 200;

/// What a [`Home`] is made of.
pub struct HomeParts {
    pub store: Arc<dyn Store>,
    pub clock: Arc<dyn Clock>,
    /// The gateways' secret.
    pub secret: [u8; 32],
    pub ledgers: Arc<Ledgers>,
    pub partners: Arc<Partners>,
    pub rolls: Arc<Rolls>,
    pub elections: Arc<Elections>,
    pub organisation: Arc<Organisation>,
    /// This server's name, unless its organisation's profile has one.
    pub office: String,
    pub public_url: Option<String>,
}

/// This server as the one whose elections a partner guards.
pub struct Home {
    store: Arc<dyn Store>,
    clock: Arc<dyn Clock>,
    secret: [u8; 32],
    ledgers: Arc<Ledgers>,
    partners: Arc<Partners>,
    rolls: Arc<Rolls>,
    elections: Arc<Elections>,
    organisation: Arc<Organisation>,
    office: String,
    public_url: Option<String>,
    /// The digest of this server's genesis.
    genesis: Digest,
    summaries: Summaries,
    roll_versions: Versions,
    /// Serialises invitations and their acceptance, so that there is only one partner at a time.
    inviting: tokio::sync::Mutex<()>,
}

/// What a partner gets for a request that succeeds.
pub struct Answer {
    /// JSON.
    pub body: Vec<u8>,
    /// The value of [`wire::SIGNATURE_HEADER`].
    pub signature: String,
}

impl Home {
    pub fn new(parts: HomeParts) -> Self {
        let HomeParts { store, clock, secret, ledgers, partners, rolls, elections, organisation, office, public_url } = parts;
        Self {
            genesis: ledgers.genesis().digest(),
            store,
            clock,
            secret,
            ledgers,
            partners,
            rolls,
            elections,
            organisation,
            office,
            public_url,
            summaries: Summaries::new(),
            roll_versions: Versions::default(),
            inviting: tokio::sync::Mutex::new(()),
        }
    }

    /// Answers a request to one of the paths in [`wire`]. It may take [`wire::HOLD`], and can be dropped at any time.
    pub async fn answer(&self, path: &str, signature: &str, body: &[u8]) -> Result<Answer, Problem> {
        let key = wire::signer_of_request(signature, self.genesis, path, body).ok_or(Code::UnknownPairing)?;
        let body = if path == wire::JOIN {
            let request: wire::Join = decode(body)?;
            encode(&self.join(key, request).await?)?
        } else {
            let pairing = self.pairing_of(key).await?;
            self.answer_partner(&pairing, path, body).await?
        };
        let signature = self.ledgers.sign_as_office(wire::answer_digest(signature, &body)).to_string();
        Ok(Answer { body, signature })
    }

    async fn answer_partner(&self, pairing: &PairingRecord, path: &str, body: &[u8]) -> Result<Vec<u8>, Problem> {
        match path {
            wire::WATCH => {
                let request: wire::Watch = decode(body)?;
                encode(&self.watch(&pairing.id, &request).await?)
            }
            wire::FOLLOW => {
                let request: wire::Follow = decode(body)?;
                encode(&self.follow(pairing, &request).await?)
            }
            _ => Err(Problem::new(Code::InvalidRequest, "a partner cannot make this request")),
        }
    }

    async fn pairing_of(&self, key: PublicKey) -> Result<PairingRecord, Problem> {
        let pairing = self.partners.pairing(&wire::pairing_id(self.genesis, &key)).await?;
        if pairing.key == key { Ok(pairing) } else { Err(Code::UnknownPairing.into()) }
    }
}

fn decode<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    serde_json::from_slice(body).map_err(|error| Problem::new(Code::InvalidRequest, line(&error.to_string(), MAX_ERROR_BYTES)))
}

fn encode(answer: &impl Serialize) -> Result<Vec<u8>, Problem> {
    serde_json::to_vec(answer).map_err(Problem::internal)
}
