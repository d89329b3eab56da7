//! Filling in a new ballot, testing its seal, and signing it.

use voting_core::BallotHash;
use voting_core::ballot::{Ballot, Selection};
use voting_core::crypto::SigningKey;
use voting_core::sealed::PreparedBallot;
use zeroize::Zeroizing;

use super::Vote;
use super::booth::{Booth, NewBallot, Plan, Signed};
use super::cast::Key;
use super::seal_test::SealTest;
use super::sealing::BallotSealer;
use crate::error::{Result, VoteError};
use crate::system::random_seed;

/// A ballot that is filled in, and sealed if the election is. It is not signed yet, so dropping it casts nothing.
pub struct Marked {
    new: NewBallot,
    key: SigningKey,
    seal: Option<(BallotSealer, Seal)>,
}

/// A sealed ballot, and the seed of its randomness.
struct Seal {
    prepared: PreparedBallot,
    seed: Zeroizing<[u8; 32]>,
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
        let seal = sealer.as_ref().map(|sealer| self.seal(sealer, &key)).transpose()?;
        Ok(Marked { new: self, key, seal: sealer.zip(seal) })
    }

    fn seal(&self, sealer: &BallotSealer, key: &SigningKey) -> Result<Seal> {
        let seed = random_seed()?;
        Ok(Seal { prepared: sealer.seal_from(&seed, key.public(), self.sequence, &self.selections)?, seed })
    }
}

impl Marked {
    /// The hash of the sealed ballot, or `None` if ballots are open. Show its code before the voter decides to test or to cast.
    #[must_use]
    pub fn sealed_hash(&self) -> Option<BallotHash> {
        self.seal.as_ref().map(|(_, seal)| seal.prepared.hash())
    }

    /// Opens the sealed ballot instead of casting it, and seals the same selections anew. Returns the test, for a second device.
    ///
    /// Nothing is sent or stored. The opened ballot is never signed, so it cannot be cast.
    pub fn open_seal(&mut self) -> Result<SealTest> {
        let (sealer, seal) = self.seal.as_mut().ok_or(VoteError::NoSeal)?;
        let Seal { prepared, seed } = std::mem::replace(seal, self.new.seal(sealer, &self.key)?);
        let (ballot, opening) = prepared.challenge();
        let (code, selections) = (ballot.hash().ballot_code(), sealer.open(&ballot, &opening)?);
        let server = self.new.booth.voter.client.address().to_owned();
        Ok(SealTest { server, code, seed, plain: Ballot { selections, ..ballot } })
    }

    /// Like [`Self::open_seal`], but returns only what the opened ballot held.
    #[allow(clippy::unused_async, reason = "programs await it")]
    pub async fn test_seal(&mut self) -> Result<Vec<Selection>> {
        Ok(self.open_seal()?.plain.selections)
    }

    /// Signs the ballot and stores it. From now on it is in doubt until it has been sent.
    pub fn sign(self) -> Result<Signed> {
        let Self { new: NewBallot { booth, selections, sequence }, key, seal } = self;
        let Booth { voter, election, terms, .. } = &booth;
        let ballot = match seal {
            Some((_, seal)) => seal.prepared.cast(&key),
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
