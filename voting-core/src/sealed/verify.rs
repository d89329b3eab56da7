//! Verifies the proofs of sealed ballots, individually or in batches.
//!
//! A proof holds if the challenges of its branches add up to the hash of its statement, and for every branch
//!
//! ```text
//! vG + cα − a = 0        vK + c(β − jG) − b = 0
//! ```
//!
//! A single ballot is checked equation by equation. In a batch, each equation is multiplied by an unpredictable 128-bit weight,
//! and all are summed in one multiscalar multiplication (Bellare, Garay and Rabin, *Fast Batch Verification*, 1998). The group
//! has prime order, so with any wrong equation the sum is 0 with probability only 2⁻¹²⁸. A failed batch is bisected, and the
//! remaining suspects are checked individually. Both methods therefore give the same results and errors.

use std::borrow::Borrow;
use std::ops::Range;

use curve25519_dalek::constants::RISTRETTO_BASEPOINT_POINT;
use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::traits::{IsIdentity as _, VartimeMultiscalarMul as _};
use rand_core::CryptoRng;

use super::ballot::{Branch, Ciphertext, SealedSelection, ciphertexts, sealed_selections};
use super::contest::{SealedContest, check_contests};
use super::group::{Exponent, Point, PointError};
use super::key::ElectionKey;
use super::mix::{KnownRandomness, decode_row_proof};
use super::params::proof_hash;
use super::range::{Halves, bound_statement, limit_statement, option_statement};
use super::refusal::{BallotRefusal, Part};
use super::seal::{self, BallotOpening, OpeningError, SealedElectionError};
use super::transcript::{SealedHash, Transcript};
use crate::ballot::{Ballot, Selection};
use crate::ids::Digest;

/// Up to this size, checking each ballot of a failed batch is cheaper than bisecting further.
const MAX_UNSPLIT_BATCH: usize = 4;

/// Verifies ballots of one election.
#[derive(Debug)]
pub struct SealVerifier {
    election: SealedHash,
    context: Digest,
    key: ElectionKey,
    contests: Vec<SealedContest>,
}

/// The ciphertexts of a ballot with valid proofs, ready to be summed. This type implies nothing about the voter or the signature.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VerifiedBallot {
    /// The election hash H_E.
    pub(super) election: SealedHash,
    /// α and β by contest and option. A mixed or absent contest has none.
    pub(super) contests: Vec<Vec<[RistrettoPoint; 2]>>,
}

impl SealVerifier {
    /// Creates a verifier from an election's hash H_E, key K and contests. Precomputes multiplication tables.
    ///
    /// # Errors
    /// [`SealedElectionError`] if the key or a contest is not usable.
    pub fn new(election: SealedHash, key: &Point, contests: Vec<SealedContest>) -> Result<Self, SealedElectionError> {
        check_contests(&contests)?;
        Ok(Self { election, context: election.context(), key: ElectionKey::new(*key)?, contests })
    }

    /// Verifies all proofs of one ballot. The same inputs always give the same verdict.
    ///
    /// # Errors
    /// The first [`BallotRefusal`] found.
    pub fn verify(&self, ballot: &Ballot) -> Result<VerifiedBallot, BallotRefusal> {
        if let Some(verified) = self.recompute(ballot) {
            return Ok(verified);
        }
        // The ballot is invalid. Find the first error in the order that all verifiers follow.
        let decoded = self.decode(ballot)?;
        self.check(&decoded)?;
        Ok(decoded.into())
    }

    /// The fast path: recomputes the commitments and compares their encodings, because encoding points in a batch is cheaper than
    /// decoding each. Returns `None` on any error.
    fn recompute(&self, ballot: &Ballot) -> Option<VerifiedBallot> {
        let decoded = self.decode_with(ballot, &|_| Ok(RistrettoPoint::default())).ok()?;
        let mut halves = Halves::default();
        for (proof, [alpha, beta]) in decoded.contests.iter().flat_map(DecodedContest::statements) {
            for (DecodedBranch { c, v, .. }, value) in proof.branches.iter().zip(proof.low..) {
                let (c, v) = (c.div_by_2(), v.div_by_2());
                halves.push(self.key.public_sum(v, Exponent::ZERO, c, alpha));
                halves.push(self.key.public_sum(-c * Exponent::from(value), v, c, beta));
            }
        }
        let summed =
            sealed_selections(ballot, &self.contests).ok()?.into_iter().zip(&self.contests).filter(|(_, rules)| !rules.is_mixed());
        let proofs = summed.filter_map(|(selection, _)| selection).flat_map(SealedSelection::proofs);
        let rows_hold = decoded.contests.iter().flat_map(|contest| &contest.row).all(KnownRandomness::holds);
        let commitments = proofs.flat_map(|proof| &proof.branches).flat_map(|branch| [&branch.a, &branch.b]);
        (rows_hold && halves.encode().iter().eq(commitments)).then(|| decoded.into())
    }

    /// Verifies many ballots at once, with the same results as [`SealVerifier::verify`]. `rng` must be fresh and secret: an
    /// attacker who can predict it can get invalid ballots accepted.
    pub fn verify_batch(
        &self,
        ballots: &[impl Borrow<Ballot>],
        rng: &mut impl CryptoRng,
    ) -> Vec<Result<VerifiedBallot, BallotRefusal>> {
        let decoded: Vec<_> = ballots.iter().map(|ballot| self.decode(ballot.borrow())).collect();
        let sound: Vec<&DecodedBallot> = decoded.iter().filter_map(|decoded| decoded.as_ref().ok()).collect();
        let mut sums = BatchEquation::default();
        sound.iter().for_each(|decoded| self.weigh(decoded, &mut sums, rng));
        let mut verdicts = vec![Ok(()); sound.len()];
        self.search(&sound, &sums, 0, &mut verdicts);
        let mut verdicts = verdicts.into_iter();
        decoded
            .into_iter()
            .map(|decoded| decoded.and_then(|good| verdicts.next().unwrap_or(Ok(())).map(|()| good.into())))
            .collect()
    }

    /// Bisects a part of a batch to find the invalid ballots. The part starts at `from` and has one slot in `verdicts` per
    /// ballot.
    fn search(&self, decoded: &[&DecodedBallot], sums: &BatchEquation, from: usize, verdicts: &mut [Result<(), BallotRefusal>]) {
        let to = from + verdicts.len();
        if self.vanishes(sums, from, to) {
            return;
        }
        if verdicts.len() <= MAX_UNSPLIT_BATCH {
            for (decoded, verdict) in decoded[from..to].iter().zip(verdicts) {
                *verdict = self.check(decoded);
            }
            return;
        }
        let middle = verdicts.len() / 2;
        let (left, right) = verdicts.split_at_mut(middle);
        self.search(decoded, sums, from, left);
        self.search(decoded, sums, from + middle, right);
    }

    /// Whether the weighted equations of the ballots in `from..to` sum to zero.
    fn vanishes(&self, sums: &BatchEquation, from: usize, to: usize) -> bool {
        let ballots = &sums.ballots[from..to];
        let (Some(first), Some(last)) = (ballots.first(), ballots.last()) else {
            return true;
        };
        let terms = first.terms.start..last.terms.end;
        let g = ballots.iter().map(|sum| sum.g).sum();
        let k = ballots.iter().map(|sum| sum.k).sum();
        let scalars = sums.scalars[terms.clone()].iter().chain([&g, &k]);
        let points = sums.points[terms].iter().chain([&RISTRETTO_BASEPOINT_POINT, &self.key.element]);
        RistrettoPoint::vartime_multiscalar_mul(scalars, points).is_identity()
    }

    /// Decodes the ciphertexts of a ballot that a quorum has already verified. Skips the proofs.
    ///
    /// # Errors
    /// [`BallotRefusal`] if it cannot have been verified for this election.
    pub fn read_verified(&self, ballot: &Ballot) -> Result<VerifiedBallot, BallotRefusal> {
        let sealed = self.check_frame(ballot)?;
        self.read(&mut ciphertexts(ballot), &|contest| sealed.get(contest).is_some_and(Option::is_some))
    }

    /// Decodes the ciphertexts of a verified ballot, for each contest that it answers.
    pub(crate) fn read(
        &self,
        ciphertexts: &mut dyn Iterator<Item = &Ciphertext>,
        answers: &dyn Fn(usize) -> bool,
    ) -> Result<VerifiedBallot, BallotRefusal> {
        let read = |contest: u16, option: usize, point: &Point| {
            point.decode_key().map_err(|reason| BallotRefusal::Point { contest, part: Part::Option(option as u16), reason })
        };
        let mut contests = Vec::with_capacity(self.contests.len());
        for (contest, rules) in (0..).zip(&self.contests) {
            let mut pairs = Vec::with_capacity(rules.sums());
            let width = if answers(contest.into()) { rules.ciphertexts() } else { 0 };
            for (option, ciphertext) in ciphertexts.take(width).enumerate().filter(|_| !rules.is_mixed()) {
                pairs.push([read(contest, option, &ciphertext.alpha)?, read(contest, option, &ciphertext.beta)?]);
            }
            contests.push(pairs);
        }
        Ok(VerifiedBallot { election: self.election, contests })
    }

    /// Checks the opening of a challenged ballot and returns the selections that it encrypts. The opening must reproduce every
    /// ciphertext, and the selections must be valid.
    ///
    /// # Errors
    /// The first [`OpeningError`] found.
    pub fn open(&self, ballot: &Ballot, opening: &BallotOpening) -> Result<Vec<Selection>, OpeningError> {
        seal::open((&self.election, &self.key, &self.contests), ballot, opening)
    }

    /// The election hash H_E.
    #[must_use]
    pub const fn election(&self) -> &SealedHash {
        &self.election
    }

    /// The context that this election's ballots must have.
    #[must_use]
    pub const fn context(&self) -> Digest {
        self.context
    }

    /// The contests.
    #[must_use]
    pub fn contests(&self) -> &[SealedContest] {
        &self.contests
    }

    /// Checks the ballot's context and shape, and returns its sealed selections.
    fn check_frame<'b>(&self, ballot: &'b Ballot) -> Result<Vec<Option<&'b SealedSelection>>, BallotRefusal> {
        if ballot.context != self.context {
            return Err(BallotRefusal::Election);
        }
        if ballot.selections.len() != self.contests.len() {
            return Err(BallotRefusal::Contests { actual: ballot.selections.len(), expected: self.contests.len() });
        }
        let sealed = sealed_selections(ballot, &self.contests)?;
        for (contest, (selection, rules)) in (0..).zip(sealed.iter().zip(&self.contests)) {
            selection.map_or(Ok(()), |selection| check_form(contest, selection, rules))?;
        }
        Ok(sealed)
    }

    /// Checks everything except the equations: shape, points and challenges. Decompresses each point once.
    fn decode(&self, ballot: &Ballot) -> Result<DecodedBallot, BallotRefusal> {
        self.decode_with(ballot, &Point::decode)
    }

    /// Like [`Self::decode`], with a custom decoder for the commitments.
    fn decode_with(&self, ballot: &Ballot, read: &CommitmentDecoder) -> Result<DecodedBallot, BallotRefusal> {
        let sealed = self.check_frame(ballot)?;
        let hash = proof_hash(&self.election, &ballot.voter, ballot.sequence);
        let contests = (0..).zip(sealed.into_iter().zip(&self.contests));
        let contests = contests.map(|(contest, (selection, rules))| match selection {
            Some(selection) => self.decode_contest(&hash, contest, selection, rules, read),
            None => Ok(DecodedContest { contest, ..Default::default() }),
        });
        Ok(DecodedBallot { election: self.election, contests: contests.collect::<Result<_, _>>()? })
    }

    fn decode_contest(
        &self,
        ballot: &SealedHash,
        contest: u16,
        selection: &SealedSelection,
        rules: &SealedContest,
        read: &CommitmentDecoder,
    ) -> Result<DecodedContest, BallotRefusal> {
        if rules.is_mixed() {
            return Ok(DecodedContest {
                contest,
                row: decode_row_proof(&self.key, (ballot, contest), selection)?,
                ..Default::default()
            });
        }
        let mut ciphertexts = Vec::with_capacity(selection.options.len());
        let mut proofs = Vec::with_capacity(selection.options.len() + 1);
        for (option, sealed) in (0..).zip(&selection.options) {
            let part = Part::Option(option);
            let refused = |reason| BallotRefusal::Point { contest, part, reason };
            let Ciphertext { alpha, beta } = &sealed.ciphertext;
            ciphertexts.push([alpha.decode_key().map_err(refused)?, beta.decode_key().map_err(refused)?]);
            let statement = option_statement(ballot, contest, option, rules.max_value(option.into()), &self.key.bytes);
            proofs.push(decode_proof(contest, part, statement.point(alpha).point(beta), &sealed.range.branches, 0, read)?);
        }
        // `check_form` has made sure that there are as many branches as these proofs take.
        let mut branches = selection.limit.as_ref().map_or(&[][..], |proof| &proof.branches);
        let mut next = |count: usize| branches.split_off(..count).unwrap_or_default();
        if let Some(limit) = rules.limit() {
            let (low, high) = limit.into_inner();
            let pairs = selection.options.iter().flat_map(|option| [&option.ciphertext.alpha, &option.ciphertext.beta]);
            let statement = limit_statement(ballot, contest, low, high, &self.key.bytes).points(pairs);
            let terms = (0..ciphertexts.len()).map(|option| (option, Exponent::from(rules.limit_weight(option)))).collect();
            proofs.push(DecodedProof {
                terms,
                ..decode_proof(contest, Part::Limit, statement, next((high - low) as usize + 1), low, read)?
            });
        }
        for (index, bound) in (0..).zip(rules.bounds()) {
            let statement = bound_statement((ballot, contest), (index, bound), &self.key.bytes, &selection.options);
            let signed = [(&bound.plus, Exponent::ONE), (&bound.minus, -Exponent::ONE)];
            let terms =
                signed.into_iter().flat_map(|(cells, sign)| cells.iter().map(move |cell| (usize::from(*cell), sign))).collect();
            proofs.push(DecodedProof {
                terms,
                ..decode_proof(contest, Part::Limit, statement, next(usize::from(bound.most) + 1), 0, read)?
            });
        }
        Ok(DecodedContest { contest, ciphertexts, proofs, row: Vec::new() })
    }

    /// Checks each equation individually.
    fn check(&self, decoded: &DecodedBallot) -> Result<(), BallotRefusal> {
        decoded.contests.iter().try_for_each(|contest| self.check_contest(contest))
    }

    fn check_contest(&self, decoded: &DecodedContest) -> Result<(), BallotRefusal> {
        let contest = decoded.contest;
        if let Some((option, _)) = (0..).zip(&decoded.row).find(|(_, equation)| !equation.holds()) {
            return Err(BallotRefusal::Proof { contest, part: Part::Option(option) });
        }
        for (proof, [alpha, beta]) in decoded.statements() {
            let holds = |(branch, value): (&DecodedBranch, u32)| {
                let DecodedBranch { a, b, c, v } = branch;
                self.key.public_sum(*v, Exponent::ZERO, *c, alpha) == *a
                    && self.key.public_sum(-c * Exponent::from(value), *v, *c, beta) == *b
            };
            if !proof.branches.iter().zip(proof.low..).all(holds) {
                return Err(BallotRefusal::Proof { contest, part: proof.part });
            }
        }
        Ok(())
    }

    /// Adds a ballot's weighted equations to the batch. The equations are negated so that the commitments are multiplied by the
    /// short weights themselves, which halves the work.
    fn weigh(&self, decoded: &DecodedBallot, sums: &mut BatchEquation, rng: &mut impl CryptoRng) {
        let (start, mut g, mut k) = (sums.scalars.len(), Exponent::ZERO, Exponent::ZERO);
        for contest in &decoded.contests {
            for KnownRandomness { alpha, a, c, v } in &contest.row {
                let weight = weight(rng);
                sums.push(weight, *a);
                sums.push(-(weight * c), *alpha);
                g -= weight * v;
            }
            let mut on_ciphertexts = vec![[Exponent::ZERO; 2]; contest.ciphertexts.len()];
            for (at, proof) in contest.proofs.iter().enumerate() {
                let (mut on_alpha, mut on_beta) = (Exponent::ZERO, Exponent::ZERO);
                for (DecodedBranch { a, b, c, v }, value) in proof.branches.iter().zip(proof.low..) {
                    let [first, second] = [weight(rng), weight(rng)];
                    let weighted = second * c;
                    sums.push(first, *a);
                    sums.push(second, *b);
                    on_alpha -= first * c;
                    on_beta -= weighted;
                    g += weighted * Exponent::from(value) - first * v;
                    k -= second * v;
                }
                match on_ciphertexts.get_mut(at) {
                    Some([alpha, beta]) => (*alpha, *beta) = (*alpha + on_alpha, *beta + on_beta),
                    None => {
                        for (cell, weight) in &proof.terms {
                            let [alpha, beta] = &mut on_ciphertexts[*cell];
                            (*alpha, *beta) = (*alpha + on_alpha * weight, *beta + on_beta * weight);
                        }
                    }
                }
            }
            for ([on_alpha, on_beta], [alpha, beta]) in on_ciphertexts.into_iter().zip(&contest.ciphertexts) {
                sums.push(on_alpha, *alpha);
                sums.push(on_beta, *beta);
            }
        }
        sums.ballots.push(BallotTerms { g, k, terms: start..sums.scalars.len() });
    }
}

/// 128 random bits.
fn weight(rng: &mut impl CryptoRng) -> Exponent {
    let mut bytes = [0; 16];
    rng.fill_bytes(&mut bytes);
    Exponent::from(u128::from_le_bytes(bytes))
}

/// Checks the number of options and proof branches, and that there is a limit proof exactly if the contest has a limit.
fn check_form(contest: u16, selection: &SealedSelection, rules: &SealedContest) -> Result<(), BallotRefusal> {
    let (actual, expected) = (selection.options.len(), rules.ciphertexts());
    if actual != expected {
        return Err(BallotRefusal::Options { contest, actual, expected });
    }
    for (option, sealed) in (0..).zip(&selection.options) {
        if sealed.range.branches.len() != usize::from(rules.max_value(option.into())) + 1 {
            return Err(BallotRefusal::Form { contest, part: Part::Option(option) });
        }
    }
    if selection.limit.as_ref().map(|proof| proof.branches.len()) != rules.limit_branches() {
        return Err(BallotRefusal::Form { contest, part: Part::Limit });
    }
    Ok(())
}

/// Decodes a commitment.
type CommitmentDecoder = dyn Fn(&Point) -> Result<RistrettoPoint, PointError>;

fn decode_proof(
    contest: u16,
    part: Part,
    statement: Transcript,
    branches: &[Branch],
    low: u32,
    read: &CommitmentDecoder,
) -> Result<DecodedProof, BallotRefusal> {
    let refused = |reason| BallotRefusal::Point { contest, part, reason };
    let commitments = branches.iter().flat_map(|branch| [&branch.a, &branch.b]);
    let challenges: Exponent = branches.iter().map(|branch| branch.challenge.0).sum();
    let decode = |Branch { a, b, challenge, response }: &Branch| {
        let (a, b) = (read(a).map_err(refused)?, read(b).map_err(refused)?);
        Ok(DecodedBranch { a, b, c: challenge.0, v: response.0 })
    };
    let branches = branches.iter().map(decode).collect::<Result<_, _>>()?;
    if statement.points(commitments).challenge() != challenges {
        return Err(BallotRefusal::Proof { contest, part });
    }
    Ok(DecodedProof { part, low, branches, terms: Vec::new() })
}

/// A ballot whose form, points and challenges are right.
struct DecodedBallot {
    election: SealedHash,
    contests: Vec<DecodedContest>,
}

#[derive(Default)]
struct DecodedContest {
    contest: u16,
    ciphertexts: Vec<[RistrettoPoint; 2]>,
    /// One proof per ciphertext, then those of the limit and the bounds, if any.
    proofs: Vec<DecodedProof>,
    /// The equations of a mixed contest, which has nothing else.
    row: Vec<KnownRandomness>,
}

impl DecodedContest {
    /// Every proof with the ciphertext it is about, in order.
    fn statements(&self) -> impl Iterator<Item = (&DecodedProof, [RistrettoPoint; 2])> {
        let about =
            |at: usize, proof: &DecodedProof| self.ciphertexts.get(at).copied().unwrap_or_else(|| self.weighted_sum(&proof.terms));
        self.proofs.iter().enumerate().map(move |(at, proof)| (proof, about(at, proof)))
    }

    fn weighted_sum(&self, terms: &[(usize, Exponent)]) -> [RistrettoPoint; 2] {
        let weigh = |weight: &Exponent, point: RistrettoPoint| match *weight {
            weight if weight == Exponent::ONE => point,
            weight if weight == -Exponent::ONE => -point,
            weight => weight * point,
        };
        let weighted = |part: usize| terms.iter().map(|(cell, weight)| weigh(weight, self.ciphertexts[*cell][part])).sum();
        [weighted(0), weighted(1)]
    }
}

struct DecodedProof {
    part: Part,
    low: u32,
    branches: Vec<DecodedBranch>,
    /// The ciphertexts of a limit or a bound, each with its weight in the sum.
    terms: Vec<(usize, Exponent)>,
}

struct DecodedBranch {
    a: RistrettoPoint,
    b: RistrettoPoint,
    c: Exponent,
    v: Exponent,
}

impl From<DecodedBallot> for VerifiedBallot {
    fn from(decoded: DecodedBallot) -> Self {
        let contests = decoded.contests.into_iter().map(|contest| contest.ciphertexts).collect();
        Self { election: decoded.election, contests }
    }
}

/// The weighted equations of a batch, as the terms of one multiscalar multiplication.
#[derive(Default)]
struct BatchEquation {
    ballots: Vec<BallotTerms>,
    scalars: Vec<Exponent>,
    points: Vec<RistrettoPoint>,
}

/// One ballot's contribution to a batch.
struct BallotTerms {
    /// The coefficient of G.
    g: Exponent,
    /// The coefficient of K.
    k: Exponent,
    /// The indices of its other terms.
    terms: Range<usize>,
}

impl BatchEquation {
    fn push(&mut self, scalar: Exponent, point: RistrettoPoint) {
        self.scalars.push(scalar);
        self.points.push(point);
    }
}
