//! Sealing ballots on this machine, to a key that a quorum of the authorities has certified.

use voting_core::Digest;
use voting_core::ballot::{Ballot, Selection};
use voting_core::crypto::{HashRng, PublicKey, SigningKey};
use voting_core::sealed::{BallotOpening, PreparedBallot, Sealer};
use voting_gateway::api::{ElectionProofModel, ParsedElection};
use zeroize::Zeroizing;

use crate::client::{Auth, Client};
use crate::exit::{CliError, Result};
use crate::keys::random_seed;
use crate::pinned::ProofVerifier;

fn untrustworthy(what: String) -> CliError {
    CliError::verification(what, "do not vote here; tell whoever runs the election")
}

/// Seals ballots of one election.
pub(crate) struct BallotSealer {
    sealer: Sealer,
}

impl BallotSealer {
    /// Returns the sealer for an election, or `None` if its ballots are open.
    ///
    /// A quorum must have certified both the secrecy and the key. Otherwise a server could present a sealed election as open and
    /// learn the voter's choice, even though that ballot would not count.
    pub(crate) async fn fetch(client: &Client, trusted: &ProofVerifier, election: &ParsedElection) -> Result<Option<Self>> {
        let early = || CliError::usage("the election's key is not made yet", "wait until its trustees have held their ceremony");
        let bound = election.model.sealing.as_ref().map(|_| election.sealed.as_ref().ok_or_else(early)).transpose()?;
        let context = bound.map_or(election.context, |bound| bound.hash().context());
        let response: ElectionProofModel = client.get(&format!("/elections/{}/proof", election.id), Auth::IfSignedIn).await?;
        let proof =
            response.proof().map_err(|reason| untrustworthy(format!("what should prove the election is no proof: {reason}")))?;
        let certified = trusted.verify_election(client, &proof).await;
        let (certified, _) = certified
            .map_err(|reason| untrustworthy(format!("no quorum of the authorities has certified the election: {reason}")))?;
        if certified.id != election.id || certified.context != context {
            let what = "the server shows another election, other trustees or another key than the authorities have certified";
            return Err(untrustworthy(what.to_owned()));
        }
        let Some(bound) = bound else { return Ok(None) };
        let hash = bound.hash();
        let definition =
            election.definition.as_ref().ok_or_else(|| untrustworthy("the server does not name the registrar".to_owned()))?;
        let contests = definition.sealed_contests().map_err(|error| untrustworthy(error.to_string()))?;
        let sealer = Sealer::new(election.id, hash, &bound.key, contests).map_err(|error| untrustworthy(error.to_string()))?;
        Ok(Some(Self { sealer }))
    }

    /// Recomputes an opened ballot and returns its selections.
    pub(crate) fn open(&self, ballot: &Ballot, opening: &BallotOpening) -> Result<Vec<Selection>> {
        self.sealer.open(ballot, opening).map_err(|error| {
            let next = "do not vote with this program: it seals something else than it says";
            CliError::verification(format!("the seal does not hold: {error}"), next)
        })
    }

    /// Seals deterministically, with randomness derived from the voter's secret key. An import needs this to produce the same
    /// ballots when it resumes.
    pub(crate) fn seal_deterministically(
        &self,
        voter: &SigningKey,
        sequence: u32,
        selections: &[Selection],
    ) -> Result<PreparedBallot> {
        let (secret, sequence_bytes) = (Zeroizing::new(voter.to_seed()), sequence.to_le_bytes());
        let seed = Digest::of_parts("voting/import-seal/v1", &[secret.as_slice(), &sequence_bytes]);
        self.seal_with(voter.public(), sequence, selections, &mut HashRng::new(&seed.0))
    }

    /// Seals a voter's choices with fresh randomness, which is never stored.
    pub(crate) fn seal(&self, voter: PublicKey, sequence: u32, selections: &[Selection]) -> Result<PreparedBallot> {
        let seed = random_seed()?;
        self.seal_with(voter, sequence, selections, &mut HashRng::new(seed.as_slice()))
    }

    fn seal_with(&self, voter: PublicKey, sequence: u32, selections: &[Selection], rng: &mut HashRng) -> Result<PreparedBallot> {
        self.sealer
            .seal(voter, sequence, selections, rng)
            .map_err(|error| CliError::usage(format!("this cannot be cast: {error}"), "choose as the question allows"))
    }
}
