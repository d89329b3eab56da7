//! A voter's ballot: signed selections, bound to one election, one key and one sequence number.

mod proxy;
mod selection;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use thiserror::Error;

pub use self::proxy::{MAX_PROXY_NUMBER, proxy_sequence, split_sequence};
pub use self::selection::{Selection, SelectionError};
use crate::codec::Canonical;
use crate::crypto::{PublicKey, Signature, SigningKey};
use crate::election::{ElectionDefinition, MAX_CONTESTS, Terms};
use crate::ids::{BallotHash, Digest, ElectionId};

/// Largest signed ballot in canonical bytes: 50 contests with some 600 marks each.
pub const MAX_BALLOT_BYTES: usize = 60 * 1024;

/// The content of a ballot, which the voter signs.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Ballot {
    /// The election.
    pub election: ElectionId,
    /// [`ElectionDefinition::context`]: makes the ballot invalid under any other definition or chain.
    pub context: Digest,
    /// The key certified for this voter in this election.
    pub voter: PublicKey,
    /// 1 for the first ballot; higher for each that replaces an earlier one.
    pub sequence: u32,
    /// One selection per contest, in the order of the definition.
    pub selections: Vec<Selection>,
}

impl Canonical for Ballot {
    const TAG: &'static str = "voting/ballot/v1";
    const MAX_BYTES: usize = MAX_BALLOT_BYTES;
}

impl Ballot {
    /// The ballot's identity: the hash of what is signed. Two signatures on the same content are
    /// the same ballot.
    #[must_use]
    pub fn hash(&self) -> BallotHash {
        BallotHash(self.digest().0)
    }

    /// Signs the ballot with the voter's key.
    #[must_use]
    pub fn sign(self, key: &SigningKey) -> SignedBallot {
        let signature = key.sign(&self.to_tagged());
        SignedBallot { ballot: self, signature }
    }

    /// Checks every selection against its contest.
    ///
    /// # Errors
    /// [`BallotError`] naming the contest and the rule broken.
    pub fn check_selections(&self, definition: &ElectionDefinition) -> Result<(), BallotError> {
        self.check_under(definition, &Terms::default())
    }

    /// Like [`Ballot::check_selections`], but a contest with an audience may be [absent](Selection::absent). Only the ledger knows
    /// whether it must be.
    ///
    /// # Errors
    /// [`BallotError`] naming the contest and the rule broken.
    pub fn check_under(&self, definition: &ElectionDefinition, terms: &Terms) -> Result<(), BallotError> {
        if self.selections.len() != definition.contests.len() || self.selections.len() > MAX_CONTESTS {
            return Err(BallotError::Contests { actual: self.selections.len(), expected: definition.contests.len() });
        }
        for (contest, (selection, rules)) in self.selections.iter().zip(&definition.contests).enumerate() {
            if !selection.is_absent() || terms.question(contest).audience.is_none() {
                selection.check_under(rules, terms.bylaws(contest)).map_err(|reason| BallotError::Selection { contest, reason })?;
            }
        }
        Ok(())
    }
}

/// Why a ballot's content is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum BallotError {
    /// The number of selections differs from the number of contests.
    #[error("the ballot answers {actual} questions, but the election has {expected}")]
    Contests {
        /// Selections on the ballot.
        actual: usize,
        /// Contests in the election.
        expected: usize,
    },
    /// A selection breaks its contest's rules.
    #[error("question {}: {reason}", .contest + 1)]
    Selection {
        /// Which contest, from 0.
        contest: usize,
        /// The rule.
        reason: SelectionError,
    },
}

/// A ballot with the voter's signature.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct SignedBallot {
    /// The content.
    pub ballot: Ballot,
    /// The voter's signature over the tagged content.
    pub signature: Signature,
}

impl Canonical for SignedBallot {
    const TAG: &'static str = "voting/signed-ballot/v1";
    const MAX_BYTES: usize = MAX_BALLOT_BYTES + 64;
}

impl SignedBallot {
    /// The ballot's identity.
    #[must_use]
    pub fn hash(&self) -> BallotHash {
        self.ballot.hash()
    }

    /// Whether the signature is valid for the voter's key, under strict verification.
    #[must_use]
    pub fn verify(&self) -> bool {
        self.ballot.voter.verify(&self.ballot.to_tagged(), &self.signature)
    }
}
