//! A partner's signed word that it has a ballot in its own history.
//!
//! The gateway only passes it on. The key that must have signed it comes from a charter that the authorities have certified: the
//! one that a secret ballot is bound to, or for a vote by name, that of its meeting.

use http::Method;
use serde::{Deserialize, Serialize};
use voting_api::{CeremonyModel, ParsedElection, PartnerConfirmation, PartnerName, PartnerStatement};
use voting_core::ballot::SignedBallot;
use voting_core::board::Origin;
use voting_core::entry::Entry;
use voting_core::{ElectionId, PublicKey, Timestamp};

use super::has_no_partner;
use crate::client::Client;
use crate::error::{Result, TrustError};
use crate::receipts::HeldBallot;
use crate::voter::check_certified;
use crate::wallet::{StoredBallot, VoterWallet};

/// Whether an election's partner has confirmed a ballot. It does so a moment after the ballot is recorded, unless it is away.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum Confirmation {
    /// The ballot is not recorded, or its election is not known to have a partner.
    NotExpected,
    /// This partner's confirmation has not arrived. The ballot counts all the same.
    Awaited(PartnerName),
    /// It has arrived, and the wallet keeps it.
    Confirmed(Box<ConfirmedBallot>),
}

/// A verified confirmation.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct ConfirmedBallot {
    /// The partner that the election names.
    pub partner: PartnerName,
    /// When it signed, by its own clock.
    pub signed_at: Timestamp,
    /// The history that it signed, which includes the ballot.
    pub statement: PartnerStatement,
    /// The evidence, for others to verify.
    pub proof: PartnerConfirmation,
}

/// A confirmation as the wallet keeps it.
#[derive(Serialize, Deserialize)]
struct Kept {
    partner: String,
    url: String,
    key: PublicKey,
    proof: PartnerConfirmation,
}

impl HeldBallot {
    /// Returns the partner's confirmation from the wallet. If it is not there, asks the gateway once, and keeps a valid one.
    ///
    /// # Errors
    /// [`TrustError::Confirmation`] if the gateway sends one that does not hold.
    pub async fn confirmation(&self, client: Option<&Client>) -> Result<Confirmation> {
        Confirmation::of(&self.wallet, &self.stored, client).await
    }
}

impl Confirmation {
    pub(crate) async fn of(wallet: &VoterWallet, stored: &StoredBallot, client: Option<&Client>) -> Result<Self> {
        let Some(election) = wallet.election()?.filter(|_| stored.receipt.is_some()) else { return Ok(Self::NotExpected) };
        let (ballot, origin) = (&stored.ballot, Origin { chain: election.chain, election: election.id });
        if let Some(kept) = wallet.confirmation::<Kept>(ballot)? {
            return kept.verify(origin, ballot);
        }
        let partner = match (wallet.meeting()?, client) {
            (Some(meeting), Some(client)) if election.sealed.is_none() => client.certified_partner(meeting).await?,
            _ => bound_partner(&election, ballot),
        };
        let Some((partner, key)) = partner else { return Ok(Self::NotExpected) };
        let Some(client) = client else { return Ok(Self::Awaited(partner)) };
        // A token would tell the gateway whose ballot it is.
        let request = client.discreet(Method::GET, format!("/elections/{}/partner/ballots/{}", election.id, ballot.hash()));
        let proof = match request.fetch().await {
            Err(error) if error.has_code("not_confirmed_yet") || has_no_partner(&error) => return Ok(Self::Awaited(partner)),
            fetched => fetched?,
        };
        let kept = Kept { partner: partner.name, url: partner.url, key, proof };
        let confirmed = kept.verify(origin, ballot)?;
        wallet.store_confirmation(ballot, &kept)?;
        Ok(confirmed)
    }
}

impl Kept {
    fn verify(&self, origin: Origin, ballot: &SignedBallot) -> Result<Confirmation> {
        let partner = PartnerName::new(&self.partner, &self.url);
        let verified = self.proof.verify(&partner, self.key, origin, Entry::Cast(ballot.clone()).to_bytes().as_slice());
        let (statement, signed_at) = verified.map_err(invalid)?;
        Ok(Confirmation::Confirmed(Box::new(ConfirmedBallot { partner, signed_at, statement, proof: self.proof.clone() })))
    }
}

impl Client {
    /// Returns the partner in a meeting's certified charter.
    async fn certified_partner(&self, meeting: ElectionId) -> Result<Option<(PartnerName, PublicKey)>> {
        let shown = self.election(meeting).await?.election;
        let Some(bound) = shown.sealed.as_ref().filter(|_| shown.partner().is_some()) else { return Ok(None) };
        check_certified(&self.verifier(shown.chain).await?, meeting, bound.hash().context()).await?;
        let ceremony: CeremonyModel = self.get(&format!("/elections/{meeting}/ceremony")).await?;
        let charter = ceremony.charter().map_err(|error| self.malformed(error))?;
        if charter.context(shown.chain) != bound.context {
            return Err(invalid("the meeting that the server shows is not the one that the authorities have certified").into());
        }
        Ok(PartnerName::of(&charter.definition))
    }
}

/// Returns the partner that a secret ballot is bound to. The wallet's election was verified before a ballot was sealed for it.
fn bound_partner(election: &ParsedElection, ballot: &SignedBallot) -> Option<(PartnerName, PublicKey)> {
    let is_bound = election.sealed.as_ref().is_some_and(|bound| bound.hash().context() == ballot.ballot.context);
    election.definition.as_ref().filter(|_| is_bound).and_then(PartnerName::of)
}

fn invalid(reason: impl ToString) -> TrustError {
    TrustError::Confirmation { reason: reason.to_string() }
}
