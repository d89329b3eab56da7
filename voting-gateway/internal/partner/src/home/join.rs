//! Invites a partner, and lets it accept. There is one invitation at a time, and the store has only its hash.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use tracing::info;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{PartnerInvitation, PartnerName};
use voting_core::crypto::PublicKey;
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::address;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{constant_time_eq, sha256_hex};
use voting_gateway_base::store::{RecordKind, from_json, to_json};
use voting_gateway_elections::partner::PairingRecord;

use super::Home;
use crate::invitation::Link;
use crate::text::{can_be_trustee, own_name};
use crate::wire::{self, Join, Joined};
use crate::words;

/// Long enough for a volunteer who reads mail once a week.
const VALID_FOR: Duration = Duration::from_hours(7 * 24);

#[derive(Serialize, Deserialize)]
struct Invitation {
    token_hash: String,
    expires_at: Timestamp,
}

impl Home {
    /// Makes an invitation. An earlier one stops working.
    pub async fn invite(&self) -> Result<PartnerInvitation, Problem> {
        let url =
            self.public_url.as_deref().ok_or_else(|| Problem::worded(Code::CannotPair, "refusal-invitation-needs-url", &[]))?;
        let _one_at_a_time = self.inviting.lock().await;
        if let Some(other) = self.partners.pairings().await?.into_iter().find(|it| !it.is_ending && it.ended_at.is_none()) {
            return Err(Problem::worded(Code::CannotPair, "refusal-paired-already", &[("name", &other.name)]));
        }
        let (link, expires_at) = (Link::new(url, self.genesis)?, self.clock.now().saturating_add(VALID_FOR));
        let (place, stored) = (invitation_key()?, to_json(&Invitation { token_hash: sha256_hex(&link.token), expires_at })?);
        self.store.put(place, stored, Condition::Any, None).await?;
        Ok(Fields::<PartnerInvitation> { link: link.to_string(), expires_at: expires_at.to_string() }.build())
    }

    /// Returns when the invitation expires, if there is one that can still be accepted.
    pub async fn invitation_expires_at(&self) -> Result<Option<String>, Problem> {
        Ok(self.invitation().await?.map(|invitation| invitation.expires_at.to_string()))
    }

    pub(super) async fn join(&self, key: PublicKey, request: Join) -> Result<Joined, Problem> {
        let (new, name) = (self.new_pairing(key, &request)?, own_name(&self.organisation, &self.office).await?);
        let _one_at_a_time = self.inviting.lock().await;
        match self.pairing_of(key).await {
            // The first answer was lost. A partner that has confirmed the words must have had it.
            Ok(known) if known.words == new.words && !known.is_confirmed_there && !known.is_ending => return Ok(Joined { name }),
            Ok(_) => return Err(spent()),
            Err(problem) if problem.is(Code::UnknownPairing) => {}
            Err(problem) => return Err(problem),
        }
        let (hash, place) = (sha256_hex(&request.token), invitation_key()?);
        let invitation = self.invitation().await?.ok_or_else(spent)?;
        if !constant_time_eq(invitation.token_hash.as_bytes(), hash.as_bytes()) {
            return Err(spent());
        }
        // In this order, a crash costs a link, but never lets one be used twice.
        self.store.delete(place, Condition::Any).await?;
        self.partners.insert(&new).await?;
        info!(pairing = new.id, "another server has accepted the invitation to be this one's partner");
        Ok(Joined { name })
    }

    fn new_pairing(&self, key: PublicKey, request: &Join) -> Result<PairingRecord, Problem> {
        if request.genesis == self.genesis {
            return Err(Problem::new(Code::CannotPair, "a server cannot be its own partner"));
        }
        let partner = PartnerName::new(request.name.as_str(), request.url.as_str());
        if !can_be_trustee(&partner) {
            return Err(Problem::new(Code::CannotPair, "the partner's name or address is too long, or has unusable characters"));
        }
        Ok(PairingRecord {
            words: words::of_pairing(self.genesis, &key, request.genesis, &partner),
            contact: request.contact.as_deref().and_then(address::normalized),
            ..PairingRecord::new(wire::pairing_id(self.genesis, &key), key, request.genesis, partner, self.clock.now())
        })
    }

    /// Returns the invitation, unless it has expired.
    async fn invitation(&self) -> Result<Option<Invitation>, StoreError> {
        let place = invitation_key()?;
        let stored: Option<Invitation> = self.store.get(&place).await?.map(|found| from_json(&found.value)).transpose()?;
        Ok(stored.filter(|invitation| self.clock.now() < invitation.expires_at))
    }
}

fn invitation_key() -> Result<StoreKey, StoreError> {
    RecordKind::Invitation.key(&[])
}

fn spent() -> Problem {
    Problem::new(Code::InvalidPartnerLink, "the link has been used, has expired, or was replaced by a newer one")
}
