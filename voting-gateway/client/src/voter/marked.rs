//! Filling in a new ballot, testing its seal, and signing it.

use http::Method;
use voting_core::BallotHash;
use voting_core::ballot::{Ballot, Selection};
use voting_core::crypto::SigningKey;
use voting_core::entry::{Challenge, Entry};
use voting_core::sealed::PreparedBallot;

use super::Vote;
use super::booth::{Booth, NewBallot, Plan, Signed};
use super::cast::Key;
use super::sealing::BallotSealer;
use crate::client::Auth;
use crate::error::{Result, VoteError};

/// A ballot that is filled in, and sealed if the election is. It is not signed yet, so dropping it casts nothing.
pub struct Marked {
    new: NewBallot,
    key: SigningKey,
    seal: Option<(BallotSealer, PreparedBallot)>,
}

impl Plan {
    /// Takes the remaining steps, without asking anybody.
    pub async fn carry_out(self) -> Result<Vote> {
        match self {
            Self::Recorded(vote) => Ok(*vote),
            Self::Resend(signed) => signed.send().await,
            Self::Sign(new) => {
                let key = new.booth.key_to_send();
                Signed { key, ..new.mark_with(key).await?.sign()? }.send().await
            }
        }
    }
}

impl NewBallot {
    /// What the ballot will hold, to read back to the voter.
    #[must_use]
    pub fn selections(&self) -> &[Selection] {
        &self.selections
    }

    /// Verifies that the authorities have certified the election, has the voter's key certified, and seals the selections.
    pub async fn mark(self) -> Result<Marked> {
        self.mark_with(Key::Certified).await
    }

    async fn mark_with(self, key: Key) -> Result<Marked> {
        let sealer = BallotSealer::fetch_under(&self.booth.trusted, &self.booth.election, self.booth.terms.clone()).await?;
        let key = match key {
            Key::Certified => self.booth.keyring.certified_key().await?,
            Key::First => self.booth.keyring.key()?,
        };
        let prepared = sealer.as_ref().map(|sealer| sealer.seal(key.public(), self.sequence, &self.selections)).transpose()?;
        Ok(Marked { new: self, key, seal: sealer.zip(prepared) })
    }
}

impl Marked {
    /// The hash of the sealed ballot, or `None` if ballots are open. Show its code before the voter decides to test or to cast.
    #[must_use]
    pub fn sealed_hash(&self) -> Option<BallotHash> {
        self.seal.as_ref().map(|(_, prepared)| prepared.hash())
    }

    /// Opens the sealed ballot instead of casting it, and seals the same selections anew. Returns what the opened one held.
    ///
    /// The ledger records the opened ballot, so that anyone can recompute it. It does not count, but its contents are public.
    pub async fn test_seal(&mut self) -> Result<Vec<Selection>> {
        let NewBallot { booth, selections, sequence } = &self.new;
        let (sealer, prepared) = self.seal.as_mut().ok_or(VoteError::NoSeal)?;
        let fresh = sealer.seal(self.key.public(), *sequence, selections)?;
        let (ballot, opening) = std::mem::replace(prepared, fresh).challenge();
        let held = sealer.open(&ballot, &opening)?;
        let entry = Entry::challenge(Challenge { ballot, opening }, &self.key);
        let path = format!("/elections/{}/challenges", booth.election.id);
        booth.voter.client.request(Method::POST, path).auth(Auth::IfSignedIn).record(&entry).await?;
        Ok(held)
    }

    /// Signs the ballot and stores it. From now on it is in doubt until it has been sent.
    pub fn sign(self) -> Result<Signed> {
        let Self { new: NewBallot { booth, selections, sequence }, key, seal } = self;
        let Booth { voter, election, terms, .. } = &booth;
        let ballot = match seal {
            Some((_, prepared)) => prepared.cast(&key),
            None => {
                Ballot { election: election.id, context: election.context, voter: key.public(), sequence, selections }.sign(&key)
            }
        };
        voter.wallet.store_election(election)?;
        if let Some(vote) = terms.vote() {
            voter.wallet.store_meeting(vote.meeting)?;
        }
        voter.wallet.add(&ballot)?;
        Ok(Signed { booth, ballot, key: Key::Certified, is_earlier: false, is_earlier_seal: false })
    }
}
