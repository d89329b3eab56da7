//! Accepts another server's invitation.

use tracing::{info, warn};
use voting_api::codes::Code;
use voting_api::{Pairing, PartnerName};
use voting_core::codec::Canonical as _;
use voting_core::crypto::SigningKey;
use voting_core::epoch::Genesis;
use voting_core::ids::Digest;
use voting_gateway_base::problem::Problem;

use super::Guard;
use super::record::{HomeRecord, USUAL_OBJECTION_DAYS};
use super::remote::{Remote, RemoteError};
use crate::invitation::Link;
use crate::text::{can_be_trustee, line, own_name};
use crate::wire::{self, Join, Joined};
use crate::words;

/// The servers that this one guards at a time. Each has its share of disk and processor.
const MAX_HOMES: usize = 10;

impl Guard {
    /// Becomes the partner of the server that has made a link. The link is used up only if nothing here stands in the way.
    ///
    /// `administrator` is the address that home writes to when this server is away.
    pub async fn accept_link(&self, link: &str, administrator: Option<String>) -> Result<Pairing, Problem> {
        let link = Link::parse(link).ok_or_else(|| bad_link("refusal-invitation-incomplete", &[]))?;
        let (key, own_genesis) = (self.pairing_key(&link), self.ledgers.genesis().digest());
        let id = wire::pairing_id(link.genesis, &key.public());
        self.check_room(&link, &id).await?;
        let own = self.introduction().await?;
        let (genesis, sealed_key) = (self.genesis_of(&link).await?, self.seal_key(&id, &key)?);
        let words = words::of_pairing(link.genesis, &key.public(), own_genesis, &own);

        let Link { url, token, .. } = link;
        let request = Join { token, genesis: own_genesis, name: own.name.clone(), url: own.url.clone(), contact: administrator };
        let remote = Remote::new(&url, genesis.clone(), key, self.allows_private());
        let joined: Joined = remote.ask(wire::JOIN, &request).await.map_err(|error| not_joined(&url, &error))?;
        let name = line(&joined.name, PartnerName::MAX_BYTES);
        let home = HomeRecord {
            id,
            name: if name.is_empty() { url.clone() } else { name },
            url,
            genesis,
            sealed_key,
            words,
            own_name: own.name,
            own_url: own.url,
            created_at: self.clock.now(),
            is_confirmed: false,
            is_confirmed_there: false,
            is_ending: false,
            ended_at: None,
            shares_addresses: false,
            scrutineer: None,
            objection_days: USUAL_OBJECTION_DAYS,
            decrypts_second: false,
        };
        self.storage.insert_home(&home).await?;
        self.changed.send_replace(());
        info!(pairing = home.id, "accepted an invitation to be another server's partner");
        if !self.secure().await {
            warn!(pairing = home.id, "the continuous copy does not have the new pairing yet");
        }
        self.show_pairing(home).await
    }

    /// The same link always gives the same key. So if home's answer is lost, pasting the link again completes the pairing.
    fn pairing_key(&self, link: &Link) -> SigningKey {
        SigningKey::from_seed(Digest::of_parts("voting/pairing-key/v1", &[&self.secret, &link.genesis.0, link.token.as_bytes()]).0)
    }

    async fn check_room(&self, link: &Link, id: &str) -> Result<(), Problem> {
        if link.genesis == self.ledgers.genesis().digest() {
            return Err(cannot_pair("refusal-invitation-own", &[]));
        }
        let homes = self.storage.homes().await?;
        if homes.iter().any(|home| home.id == id) {
            return Err(bad_link("refusal-invitation-used", &[]));
        }
        if let Some(home) = homes.iter().find(|home| !home.is_ending && home.genesis.digest() == link.genesis) {
            return Err(cannot_pair("refusal-partner-already", &[("name", &home.name)]));
        }
        if homes.iter().filter(|home| home.ended_at.is_none()).count() >= MAX_HOMES {
            return Err(cannot_pair("refusal-partner-of-too-many", &[("most", &MAX_HOMES.to_string())]));
        }
        if !self.has_copy() {
            return Err(cannot_pair("refusal-partner-needs-copy", &[]));
        }
        Ok(())
    }

    /// Returns the name and the address by which home's elections will name this server.
    async fn introduction(&self) -> Result<PartnerName, Problem> {
        let url = self.public_url.as_deref().filter(|url| url.starts_with("https://") || self.allows_private());
        let url = url.ok_or_else(|| cannot_pair("refusal-partner-needs-https", &[]))?;
        let own = PartnerName::new(own_name(&self.organisation, &self.office).await?, url.trim_end_matches('/'));
        if can_be_trustee(&own) {
            return Ok(own);
        }
        Err(cannot_pair("refusal-partner-needs-name", &[("most", &PartnerName::MAX_BYTES.to_string())]))
    }

    async fn genesis_of(&self, link: &Link) -> Result<Genesis, Problem> {
        let found = Remote::genesis_at(&link.url, self.allows_private()).await;
        let genesis =
            found.map_err(|error| bad_link("refusal-invitation-fails", &[("url", &link.url), ("cause", &error.to_string())]))?;
        if genesis.digest() == link.genesis {
            return Ok(genesis);
        }
        Err(bad_link("refusal-invitation-of-other", &[("url", &link.url)]))
    }
}

fn not_joined(url: &str, error: &RemoteError) -> Problem {
    let id = match error {
        RemoteError::Refused { code: Some(Code::InvalidPartnerLink), .. } => "refusal-invitation-spent",
        RemoteError::Unreachable(_) => "refusal-invitation-unreachable",
        _ => "refusal-invitation-fails",
    };
    bad_link(id, &[("url", url), ("cause", &error.to_string())])
}

fn bad_link(id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::InvalidPartnerLink, id, values)
}

fn cannot_pair(id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::CannotPair, id, values)
}
