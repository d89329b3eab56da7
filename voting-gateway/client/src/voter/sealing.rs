//! Sealing ballots on this machine, to a key that a quorum of the authorities has certified.

use voting_api::{ElectionProofModel, InvalidField, ParsedElection};
use voting_core::ballot::{Ballot, Selection};
use voting_core::crypto::{HashRng, PublicKey, SigningKey};
use voting_core::election::{Charter, Terms};
use voting_core::receipt::ElectionProof;
use voting_core::sealed::{BallotOpening, PreparedBallot, Sealer};
use voting_core::{Digest, ElectionId};
use zeroize::Zeroizing;

use crate::error::{Error, Result, TrustError, VoteError};
use crate::system::random_seed;
use crate::trust::ProofVerifier;

/// Seals ballots of one election.
#[derive(Debug)]
pub struct BallotSealer {
    sealer: Sealer,
}

impl BallotSealer {
    /// Returns the sealer for an election, or `None` if its ballots are open.
    ///
    /// A quorum must have certified both the secrecy and the key. Otherwise a server could present a sealed election as open and
    /// learn the voter's choice, even though that ballot would not count.
    pub async fn fetch(trusted: &ProofVerifier, election: &ParsedElection) -> Result<Option<Self>> {
        Self::fetch_under(trusted, election, election.full.terms().map_err(untrustworthy)?).await
    }

    /// Like [`Self::fetch`], with terms that the caller has checked. They say which contests a ballot may leave absent, and which
    /// bounds it must prove.
    pub async fn fetch_under(trusted: &ProofVerifier, election: &ParsedElection, terms: Terms) -> Result<Option<Self>> {
        check_certified(trusted, election.id, ballot_context(election)?).await?;
        let Some(bound) = election.full.sealing.as_ref().and(election.sealed.as_ref()) else { return Ok(None) };
        let definition = election.definition.clone().ok_or_else(|| untrustworthy("the server does not name the registrar"))?;
        let contests = Charter { definition, terms }.sealed_contests().map_err(untrustworthy)?;
        Ok(Some(Self { sealer: Sealer::new(election.id, bound.hash(), &bound.key, contests).map_err(untrustworthy)? }))
    }

    /// Seals a voter's choices with fresh randomness, which is never stored.
    pub fn seal(&self, voter: PublicKey, sequence: u32, selections: &[Selection]) -> Result<PreparedBallot> {
        self.seal_from(&*random_seed()?, voter, sequence, selections)
    }

    /// Seals with randomness derived from the voter's secret key, so whoever has that key can read the ballot. An import needs
    /// this to produce the same ballots when it resumes.
    pub fn seal_deterministically(&self, voter: &SigningKey, sequence: u32, selections: &[Selection]) -> Result<PreparedBallot> {
        let (secret, sequence_bytes) = (Zeroizing::new(voter.to_seed()), sequence.to_le_bytes());
        let seed = Digest::of_parts("voting/import-seal/v1", &[secret.as_slice(), &sequence_bytes]);
        self.seal_from(&seed.0, voter.public(), sequence, selections)
    }

    /// Recomputes an opened ballot and returns its selections.
    pub fn open(&self, ballot: &Ballot, opening: &BallotOpening) -> Result<Vec<Selection>> {
        Ok(self.sealer.open(ballot, opening).map_err(VoteError::BrokenSeal)?)
    }

    /// The same seed gives the same ballot, so whoever has the seed can read it.
    pub(super) fn seal_from(
        &self,
        seed: &[u8; 32],
        voter: PublicKey,
        sequence: u32,
        selections: &[Selection],
    ) -> Result<PreparedBallot> {
        Ok(self.sealer.seal(voter, sequence, selections, &mut HashRng::new(seed)).map_err(VoteError::Unsealable)?)
    }
}

/// Returns the context that ballots are bound to. That of a sealed election covers its key.
pub(super) fn ballot_context(election: &ParsedElection) -> Result<Digest> {
    let bound = election.full.sealing.as_ref().map(|_| election.sealed.as_ref().ok_or(VoteError::NoKeyYet)).transpose()?;
    Ok(bound.map_or(election.context, |bound| bound.hash().context()))
}

/// Checks that a quorum has certified the context that an election's ballots are bound to.
pub(crate) async fn check_certified(trusted: &ProofVerifier, election: ElectionId, context: Digest) -> Result<()> {
    let response: ElectionProofModel = trusted.client().get(&format!("/elections/{election}/proof")).await?;
    check_proof(trusted, response.proof(), election, context).await
}

/// Like [`check_certified`], with a proof that is at hand.
pub(super) async fn check_proof(
    trusted: &ProofVerifier,
    decoded: Result<ElectionProof, InvalidField>,
    election: ElectionId,
    context: Digest,
) -> Result<()> {
    let proof = decoded.map_err(|reason| untrustworthy(format!("the election's proof is malformed: {reason}")))?;
    let certified = trusted.verify_election(&proof).await;
    let certified =
        certified.map_err(|reason| untrustworthy(format!("no quorum of the authorities has certified the election: {reason}")))?;
    if certified.id != election || certified.context != context {
        let reason = "the election, trustees or key shown by the server are not the ones the authorities certified";
        return Err(untrustworthy(reason));
    }
    Ok(())
}

fn untrustworthy(reason: impl ToString) -> Error {
    TrustError::Election { reason: reason.to_string() }.into()
}
