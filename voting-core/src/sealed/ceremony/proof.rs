//! Proofs that a trustee knows the discrete logarithms of its points (Schnorr, 1991).

use borsh::{BorshDeserialize, BorshSerialize};
use curve25519_dalek::ristretto::RistrettoPoint;
use serde::{Deserialize, Serialize};

use super::error::CeremonyRefusal;
use crate::sealed::group::{Exponent, Point, Scalar};
use crate::sealed::key::times_base;
use crate::sealed::transcript::{SealedHash, Transcript};

/// A point X = xG with a proof of knowledge of x. The proof is valid if R = vG + cX, where c is the hash of the ceremony, the
/// trustee, the point's role, X and R.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProvenPoint {
    /// The point X.
    pub point: Point,
    /// R: the commitment.
    pub commitment: Point,
    /// v: the response.
    pub response: Scalar,
}

/// Identifies one of a trustee's points: coefficient j, or the transport key if `coefficient` is `None`.
#[derive(Clone, Copy)]
pub(super) struct PointRole {
    pub(super) trustee: u16,
    pub(super) coefficient: Option<u16>,
}

fn challenge(ceremony: &SealedHash, role: PointRole, point: &Point, commitment: &Point) -> Exponent {
    let hash = match role.coefficient {
        Some(j) => Transcript::new("voting/sealed-coefficient/v1").hash_of(ceremony).u16(role.trustee).u16(j),
        None => Transcript::new("voting/sealed-transport/v1").hash_of(ceremony).u16(role.trustee),
    };
    hash.point(point).point(commitment).challenge()
}

impl ProvenPoint {
    /// Proves knowledge of x with the randomness u.
    pub(super) fn prove(ceremony: &SealedHash, role: PointRole, x: &Exponent, u: &Exponent) -> Self {
        let [point, commitment] = [x, u].map(|scalar| Point::of(&times_base(scalar)));
        let c = challenge(ceremony, role, &point, &commitment);
        Self { point, commitment, response: Scalar(u - c * x) }
    }

    /// Verifies the proof and returns the point.
    pub(super) fn verify(&self, ceremony: &SealedHash, role: PointRole) -> Result<RistrettoPoint, CeremonyRefusal> {
        let trustee = role.trustee;
        let refused = |reason| CeremonyRefusal::Point { trustee, reason };
        let point = self.point.decode_key().map_err(refused)?;
        let commitment = self.commitment.decode().map_err(refused)?;
        let c = challenge(ceremony, role, &self.point, &self.commitment);
        if RistrettoPoint::vartime_double_scalar_mul_basepoint(&c, &point, &self.response.0) != commitment {
            return Err(CeremonyRefusal::Proof { trustee, coefficient: role.coefficient });
        }
        Ok(point)
    }
}
