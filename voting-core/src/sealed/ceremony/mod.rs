//! The key ceremony: n trustees generate a key that none of them knows and that any t of them can use.
//!
//! ```text
//!  commit ──▶ reveal ──▶ deal ──▶ check ──▶ (open) ──▶ sign ──▶ done
//!    │          │          │         │          │         │
//!    │          │          │         │          │         └ every trustee signs the transcript
//!    │          │          │         │          └ a dealer shows the shares complained about
//!    │          │          │         └ a recipient complains of shares that do not fit the commitments
//!    │          │          └ f_i(l) for every l, encrypted to κ_l
//!    │          └ C_ij = a_ij G and κ_i, each with a proof of knowledge
//!    └ H(C_i*, κ_i)
//! ```
//!
//! Trustee i has a secret polynomial f_i(x) = Σ a_ij xʲ of degree t − 1. The key is K = Σ C_i0; trustee l's share of its secret is
//! z_l = Σ f_i(l), and everyone computes Z_l = z_l G from the C_ij. (Pedersen, *A Threshold Cryptosystem without a Trusted
//! Party*, 1991.)
//!
//! * **No rushing, no rogue keys**: nobody reveals a point before all have committed, and every point has a proof of knowledge
//!   bound to this ceremony and its trustee.
//! * **Unresponsive trustees are excluded**, with their polynomials, when the phase is closed. The ceremony fails if fewer than t
//!   remain. By dropping out after the reveals, a trustee can choose between two keys, which does not weaken the encryption
//!   (Gennaro, Jarecki, Krawczyk and Rabin, *Secure Distributed Key Generation for Discrete-Log Based Cryptosystems*, 2007,
//!   section 5).
//! * **Complaints cannot expose an honest dealer**: fewer than t trustees are dishonest, and they can force it to open only the
//!   shares that they already have. Among t or more complaints at least one is honest, so that dealer is excluded at once.
//! * **A refused message changes nothing**: the trustee may send a corrected one until the phase is closed.
//!
//! [`Ceremony`] is the public state, which authorities, trustees and verifiers replay. [`Dealer`] holds one trustee's secrets.
//!
//! All messages and proofs are bound to H_C, which extends H_P with the election and the trustees' keys. They cannot be reused in
//! another ceremony.

mod dealer;
mod error;
mod message;
mod proof;
mod share;
mod state;

pub use dealer::Dealer;
pub use error::{CeremonyRefusal, DealerError, SetupError};
pub use message::{CeremonyMessage, CeremonyRecord, EncryptedShare, OpenedShare, RecordEvent, SignedMessage, Step};
pub use proof::ProvenPoint;
pub use state::{Ceremony, CeremonyOutcome, CeremonyPhase, ReplayError};

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::params::Parameters;
use super::transcript::{SealedHash, Transcript};
use crate::crypto::PublicKey;
use crate::ids::Digest;

/// The election and the participants of a ceremony.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CeremonySetup {
    /// The threshold t and the number of trustees n.
    pub parameters: Parameters,
    /// [`ElectionDefinition::context`](crate::election::ElectionDefinition::context): the definition in its chain.
    pub context: Digest,
    /// Distinguishes ceremonies for the same definition, so that messages of an abandoned one cannot be reused.
    pub attempt: u32,
    /// The trustees' signing keys. Trustee l is at index l − 1.
    pub trustees: Vec<PublicKey>,
}

impl CeremonySetup {
    /// Checks the parameters, and that each trustee has a distinct, valid key.
    ///
    /// # Errors
    /// The first [`SetupError`] found.
    pub fn check(&self) -> Result<(), SetupError> {
        self.parameters.check()?;
        if self.trustees.len() != usize::from(self.parameters.trustees) {
            return Err(SetupError::Trustees { actual: self.trustees.len(), expected: self.parameters.trustees });
        }
        for (index, key) in (1..).zip(&self.trustees) {
            key.check().map_err(|reason| SetupError::Key { index, reason })?;
            if self.trustees.iter().filter(|other| *other == key).count() > 1 {
                return Err(SetupError::SameKey { index });
            }
        }
        Ok(())
    }

    /// Computes the ceremony hash H_C, to which all messages and proofs are bound.
    #[must_use]
    pub fn hash(&self) -> SealedHash {
        let start = Transcript::new("voting/sealed-ceremony-setup/v1").hash_of(&self.parameters.hash());
        let start = start.bytes(&self.context.0).u32(self.attempt);
        self.trustees.iter().fold(start, |hash, key| hash.bytes(&key.0)).hash()
    }
}
