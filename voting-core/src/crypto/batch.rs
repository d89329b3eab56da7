//! Verifies many signatures at once, with the verdicts of [`PublicKey::verify`].
//!
//! A signature is valid if `D = R + [k]A − [S]B` is the neutral element. Every point is the sum of a part of prime order and a
//! part of small order, so a batch tests the two separately:
//!
//! 1. **Prime order.** `[8] Σ [z]D = 0` for random 128-bit weights `z`. This is the usual batch equation.
//! 2. **Small order.** `D` has the same part of small order as `T = R + [k mod 8]A`. If one `T` has such a part, so has the sum of
//!    a random subset of all `T`, with a probability of at least one half. The batch tests 64 subsets.
//!
//! Without the second test, a signer could craft a signature that a batch accepts and a single check refuses.

use curve25519_dalek::constants::ED25519_BASEPOINT_POINT;
use curve25519_dalek::traits::{Identity as _, IsIdentity as _, VartimeMultiscalarMul as _};
use curve25519_dalek::{EdwardsPoint, Scalar};
use rand_core::CryptoRng;
use sha2::{Digest as _, Sha512};

use super::keys::{PublicKey, Signature};

/// Fewer signatures are verified one by one, because testing the subsets costs as much as about 55 single checks.
pub const MIN_BATCH: usize = 96;

/// A crafted signature passes with a probability of 2⁻⁶⁴. The subsets are secret, so every attempt needs a batch of its own.
const SUBSETS: usize = 64;

/// A signature to verify.
#[derive(Debug, Clone, Copy)]
pub struct Claim<'a> {
    /// The key of the claimed signer.
    pub key: PublicKey,
    /// The signed bytes, with their tag.
    pub tagged: &'a [u8],
    /// The signature.
    pub signature: Signature,
}

/// Returns the verdict of [`PublicKey::verify`] for each claim. `rng` must be fresh and secret.
///
/// If a batch fails, its signatures are verified one by one. So forgeries cost less than twice as much as without batches.
#[must_use]
pub fn verify_batch(claims: &[Claim<'_>], rng: &mut impl CryptoRng) -> Vec<bool> {
    if claims.len() >= MIN_BATCH && all_are_valid(claims, rng) {
        return vec![true; claims.len()];
    }
    claims.iter().map(|claim| claim.key.verify(claim.tagged, &claim.signature)).collect()
}

fn all_are_valid(claims: &[Claim<'_>], rng: &mut impl CryptoRng) -> bool {
    let equations: Option<Vec<_>> = claims.iter().map(Equation::of).collect();
    equations.is_some_and(|equations| prime_parts_vanish(&equations, rng) && small_parts_vanish(&equations, rng))
}

/// The terms of `R + [k]A − [S]B = 0`.
struct Equation {
    r: EdwardsPoint,
    k: Scalar,
    a: EdwardsPoint,
    s: Scalar,
}

impl Equation {
    /// Returns `None` if an encoding is not canonical or a point has small order.
    fn of(Claim { key, tagged, signature }: &Claim<'_>) -> Option<Self> {
        let (r, s) = (signature.0.first_chunk()?, signature.0.last_chunk()?);
        let hash = Sha512::new().chain_update(r).chain_update(key.0).chain_update(tagged).finalize();
        Some(Self {
            // The same rules hold for R as for keys.
            r: PublicKey(*r).usable_point().ok()?,
            k: Scalar::from_bytes_mod_order_wide(&hash.into()),
            a: key.usable_point().ok()?,
            s: Scalar::from_canonical_bytes(*s).into_option()?,
        })
    }

    /// Returns `R + [k mod 8]A`, or that minus `[8]A`, which has the same part of small order.
    fn small_part(&self) -> EdwardsPoint {
        match self.k.as_bytes()[0] % 8 {
            added @ ..=4 => (0..added).fold(self.r, |sum, _| sum + self.a),
            added => (added..8).fold(self.r, |sum, _| sum - self.a),
        }
    }
}

fn prime_parts_vanish(equations: &[Equation], rng: &mut impl CryptoRng) -> bool {
    let (mut scalars, mut points) = (Vec::with_capacity(2 * equations.len() + 1), Vec::with_capacity(2 * equations.len() + 1));
    let mut base = Scalar::ZERO;
    for Equation { r, k, a, s } in equations {
        let mut random = [0; 16];
        rng.fill_bytes(&mut random);
        let weight = Scalar::from(u128::from_le_bytes(random));
        scalars.extend([weight, weight * k]);
        points.extend([r, a]);
        base -= weight * s;
    }
    scalars.push(base);
    points.push(&ED25519_BASEPOINT_POINT);
    EdwardsPoint::vartime_multiscalar_mul(scalars, points).is_small_order()
}

fn small_parts_vanish(equations: &[Equation], rng: &mut impl CryptoRng) -> bool {
    let points: Vec<_> = equations.iter().map(Equation::small_part).collect();
    // A pass adds each point once, and then each of its 2^per_pass buckets twice.
    let per_pass = points.len().max(1).ilog2().saturating_sub(3).clamp(4, 8);
    let sums = std::iter::repeat_with(|| random_subset_sums(&points, per_pass, rng)).flatten();
    sums.take(SUBSETS).all(|sum| has_prime_order(&sum))
}

/// Returns the sums of up to eight independent random subsets.
///
/// Each point goes into a random bucket, and subset `i` consists of the buckets whose number has bit `i` set.
fn random_subset_sums(points: &[EdwardsPoint], subsets: u32, rng: &mut impl CryptoRng) -> Vec<EdwardsPoint> {
    let mut buckets = vec![EdwardsPoint::identity(); 1 << subsets];
    let mut random = vec![0; points.len()];
    rng.fill_bytes(&mut random);
    for (point, random) in points.iter().zip(random) {
        buckets[usize::from(random) % (1 << subsets)] += point;
    }
    let sums = (0..subsets).map(|_| {
        let upper = buckets.split_off(buckets.len() / 2);
        buckets.iter_mut().zip(&upper).for_each(|(lower, upper)| *lower += upper);
        upper.iter().sum()
    });
    sums.collect()
}

/// Whether `[L]point` is neutral. [`EdwardsPoint::is_torsion_free`] runs in constant time, which public points do not need.
fn has_prime_order(point: &EdwardsPoint) -> bool {
    // The scalar −1 is the integer L − 1.
    (EdwardsPoint::vartime_double_scalar_mul_basepoint(&-Scalar::ONE, point, &Scalar::ZERO) + point).is_identity()
}

#[cfg(test)]
mod tests {
    use curve25519_dalek::constants::EIGHT_TORSION;

    use super::*;
    use crate::crypto::HashRng;

    const MESSAGE: &[u8] = b"message";

    /// Signs as usual, but adds points of small order to the key and to R.
    fn signed(signer: u64, in_key: usize, in_r: usize) -> Claim<'static> {
        let scalar = |purpose: u8| {
            Scalar::from_bytes_mod_order_wide(&Sha512::digest([&signer.to_le_bytes()[..], &[purpose]].concat()).into())
        };
        let (secret, nonce) = (scalar(0), scalar(1));
        let key = (EdwardsPoint::mul_base(&secret) + EIGHT_TORSION[in_key]).compress().0;
        let r = (EdwardsPoint::mul_base(&nonce) + EIGHT_TORSION[in_r]).compress().0;
        let k = Scalar::from_bytes_mod_order_wide(&Sha512::digest([&r[..], &key, MESSAGE].concat()).into());
        let signature = [r, (nonce + k * secret).to_bytes()].concat().try_into().unwrap();
        Claim { key: PublicKey(key), tagged: MESSAGE, signature: Signature(signature) }
    }

    fn honest(count: usize) -> Vec<Claim<'static>> {
        (0..count as u64).map(|signer| signed(signer, 0, 0)).collect()
    }

    #[test]
    fn valid_signatures_pass_without_single_checks() {
        for count in [0, 1, MIN_BATCH, 300, 2_100] {
            assert!(all_are_valid(&honest(count), &mut HashRng::new(b"seed")), "{count}");
        }
    }

    #[test]
    fn every_part_of_small_order_gets_the_verdict_of_a_single_check() {
        let mut accepted = 0;
        for case in 0..256 {
            let claim = signed(case as u64, case % 8, case / 8 % 8);
            let (single, rng) = (claim.key.verify(MESSAGE, &claim.signature), &mut HashRng::new(&case.to_le_bytes()));
            assert!(prime_parts_vanish(&[Equation::of(&claim).unwrap()], rng), "the usual batch equation accepts them all");
            assert_eq!(all_are_valid(&[signed(999, 0, 0), claim], rng), single, "{case}");
            accepted += usize::from(single && case % 64 != 0);
        }
        assert!((10..60).contains(&accepted), "an eighth of the crafted signatures is valid, not {accepted} of 252");
    }

    #[test]
    fn parts_of_small_order_cannot_cancel_each_other() {
        let mut claims = honest(MIN_BATCH);
        // Twice the point of order two is neutral.
        (claims[3], claims[40]) = (signed(3, 0, 4), signed(40, 0, 4));
        let expected: Vec<_> = (0..MIN_BATCH).map(|index| index != 3 && index != 40).collect();
        for seed in 0..40 {
            assert_eq!(verify_batch(&claims, &mut HashRng::new(&[seed])), expected, "{seed}");
        }
    }

    #[test]
    fn errors_of_prime_order_cannot_cancel_each_other() {
        let mut claims = honest(MIN_BATCH);
        for (claim, error) in claims.iter_mut().zip([Scalar::ONE, -Scalar::ONE]) {
            let s = claim.signature.0.last_chunk_mut().unwrap();
            *s = (Scalar::from_bytes_mod_order(*s) + error).to_bytes();
        }
        let expected: Vec<_> = (0..MIN_BATCH).map(|index| index > 1).collect();
        assert_eq!(verify_batch(&claims, &mut HashRng::new(b"seed")), expected);
    }

    /// The probability of 2⁻⁶⁴ needs subsets that are independent of each other.
    #[test]
    fn a_point_is_in_every_combination_of_subsets() {
        let mut rng = HashRng::new(b"seed");
        let mut seen = [0; 16];
        for _ in 0..1_600 {
            let sums = random_subset_sums(&[ED25519_BASEPOINT_POINT], 4, &mut rng);
            seen[sums.iter().fold(0, |bits, sum| 2 * bits + usize::from(*sum == ED25519_BASEPOINT_POINT))] += 1;
        }
        assert!(seen.iter().all(|times| (60..140).contains(times)), "{seen:?}");
    }
}
