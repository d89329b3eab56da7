//! The homomorphic tally: the sum of ciphertexts is a ciphertext of the sum.
//!
//! ```text
//! A = Σ wα      B = Σ wβ      over the ballots that count, with their voters' weights w
//! ```
//!
//! Each partition adds up its own ballots. The sums can be merged in any order.

use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::traits::Identity as _;
use thiserror::Error;

use super::ballot::Ciphertext;
use super::contest::SealedContest;
use super::group::{Exponent, Point, PointError};
use super::transcript::{SealedHash, Transcript};
use super::verify::VerifiedBallot;

/// Why a sum was refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum SumError {
    /// The operands belong to different elections or contests.
    #[error("the ballots or sums are not of the same election")]
    Election,
    /// The number of ballots or their total weight overflows.
    #[error("the weights add up to more than can be counted")]
    Overflow,
    /// The removal would make the number of ballots or their weight negative.
    #[error("the ballot to remove was never added")]
    NotAdded,
}

fn weigh(weight: u64, point: RistrettoPoint) -> RistrettoPoint {
    match weight {
        0 => RistrettoPoint::identity(),
        1 => point,
        _ => Exponent::from(weight) * point,
    }
}

/// The encrypted sums of an election, or of a part of its ballots.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Aggregate {
    pub(super) election: SealedHash,
    ballots: u64,
    weight: u64,
    /// A and B by contest and option. The [further sums](crate::election::Terms::further_sums) follow the last contest.
    pub(super) sums: Vec<Vec<[RistrettoPoint; 2]>>,
    /// The contest of each further sum.
    further: Vec<usize>,
}

impl Aggregate {
    /// Creates empty sums.
    #[must_use]
    pub fn new(election: SealedHash, contests: &[SealedContest]) -> Self {
        let further = || contests.iter().enumerate().flat_map(|(at, contest)| contest.further_sums().map(move |sums| (at, sums)));
        let lengths = contests.iter().map(SealedContest::sums).chain(further().map(|(_, sums)| sums));
        let sums = lengths.map(|length| vec![[RistrettoPoint::identity(); 2]; length]).collect();
        Self { election, ballots: 0, weight: 0, sums, further: further().map(|(contest, _)| contest).collect() }
    }

    /// The inverse of [`Aggregate::ciphertexts`].
    pub(crate) fn with_ciphertexts(self, ballots: u64, weight: u64, sums: &[Vec<Ciphertext>]) -> Result<Self, PointError> {
        let decode = |sum: &Ciphertext| Ok([sum.alpha.decode()?, sum.beta.decode()?]);
        let sums = sums.iter().map(|contest| contest.iter().map(decode).collect()).collect::<Result<_, PointError>>()?;
        Ok(Self { ballots, weight, sums, ..self })
    }

    /// Adds a ballot with its voter's weight. The caller must ensure that only one ballot per voter is included.
    ///
    /// # Errors
    /// [`SumError`]; the sums are then unchanged.
    pub fn add(&mut self, ballot: &VerifiedBallot, weight: u64) -> Result<(), SumError> {
        self.add_answers(ballot, weight, &|_| weight)
    }

    /// Like [`Aggregate::add`], where the voter's answer to each contest has its own weight.
    pub(crate) fn add_answers(
        &mut self,
        ballot: &VerifiedBallot,
        weight: u64,
        weight_in: &dyn Fn(usize) -> u64,
    ) -> Result<(), SumError> {
        self.plus(&ballot.election, &ballot.contests, 1, weight, |contest, point| weigh(weight_in(contest), point))
    }

    /// Subtracts a ballot. The caller must ensure that it was added with the same weight.
    ///
    /// # Errors
    /// [`SumError`]; the sums are then unchanged.
    pub fn remove(&mut self, ballot: &VerifiedBallot, weight: u64) -> Result<(), SumError> {
        self.remove_answers(ballot, weight, &|_| weight)
    }

    /// The inverse of [`Aggregate::add_answers`].
    pub(crate) fn remove_answers(
        &mut self,
        ballot: &VerifiedBallot,
        weight: u64,
        weight_in: &dyn Fn(usize) -> u64,
    ) -> Result<(), SumError> {
        let (Some(ballots), Some(rest)) = (self.ballots.checked_sub(1), self.weight.checked_sub(weight)) else {
            return Err(SumError::NotAdded);
        };
        self.accumulate(&ballot.election, &ballot.contests, |contest, point| -weigh(weight_in(contest), point))?;
        (self.ballots, self.weight) = (ballots, rest);
        Ok(())
    }

    /// Adds the sums of other ballots.
    ///
    /// # Errors
    /// [`SumError`]; the sums are then unchanged.
    pub fn merge(&mut self, other: &Self) -> Result<(), SumError> {
        self.plus(&other.election, &other.sums, other.ballots, other.weight, |_, point| point)
    }

    /// Drops the sums of these contests, so that nobody decrypts them.
    pub(crate) fn skip(&mut self, contests: &[usize]) {
        self.sums.iter_mut().enumerate().filter(|(contest, _)| contests.contains(contest)).for_each(|(_, sums)| sums.clear());
    }

    fn plus(
        &mut self,
        election: &SealedHash,
        terms: &[Vec<[RistrettoPoint; 2]>],
        ballots: u64,
        weight: u64,
        weighted: impl Fn(usize, RistrettoPoint) -> RistrettoPoint,
    ) -> Result<(), SumError> {
        let ballots = self.ballots.checked_add(ballots).ok_or(SumError::Overflow)?;
        let weight = self.weight.checked_add(weight).ok_or(SumError::Overflow)?;
        self.accumulate(election, terms, weighted)?;
        (self.ballots, self.weight) = (ballots, weight);
        Ok(())
    }

    fn accumulate(
        &mut self,
        election: &SealedHash,
        terms: &[Vec<[RistrettoPoint; 2]>],
        weighted: impl Fn(usize, RistrettoPoint) -> RistrettoPoint,
    ) -> Result<(), SumError> {
        // One ballot has terms only for the contests, and lends them to their further sums. It has none for a contest that it leaves out.
        let contests = self.sums.len() - self.further.len();
        let source = |at: usize| if at < terms.len() { at } else { self.further[at - contests] };
        let fits = |(sums, terms): (&Vec<_>, &Vec<_>)| sums.len() == terms.len() || terms.is_empty();
        let same = [contests, self.sums.len()].contains(&terms.len()) && self.sums.iter().zip(terms).all(fits);
        if self.election != *election || !same {
            return Err(SumError::Election);
        }
        for (contest, sums) in self.sums.iter_mut().enumerate() {
            for ([a, b], [alpha, beta]) in sums.iter_mut().zip(&terms[source(contest)]) {
                *a += weighted(contest, *alpha);
                *b += weighted(contest, *beta);
            }
        }
        Ok(())
    }

    /// The election hash H_E.
    #[must_use]
    pub const fn election(&self) -> &SealedHash {
        &self.election
    }

    /// Number of ballots in the sums.
    #[must_use]
    pub const fn ballots(&self) -> u64 {
        self.ballots
    }

    /// Sum of their voters' weights.
    #[must_use]
    pub const fn weight(&self) -> u64 {
        self.weight
    }

    /// The sums as they are published, by contest and option.
    #[must_use]
    pub fn ciphertexts(&self) -> Vec<Vec<Ciphertext>> {
        let encode = |[a, b]: &[RistrettoPoint; 2]| Ciphertext { alpha: Point::of(a), beta: Point::of(b) };
        self.sums.iter().map(|contest| contest.iter().map(encode).collect()).collect()
    }

    /// The hash by which trustees identify the sums. It covers the election, the number and weight of the ballots, and all sums.
    #[must_use]
    pub fn hash(&self) -> SealedHash {
        let start = Transcript::new("voting/sealed-aggregate/v1").hash_of(&self.election);
        let start = start.bytes(&self.ballots.to_le_bytes()).bytes(&self.weight.to_le_bytes());
        let points = |contest: Vec<Ciphertext>| contest.into_iter().flat_map(|pair| [pair.alpha, pair.beta]).collect::<Vec<_>>();
        self.ciphertexts().into_iter().fold(start, |hash, contest| hash.joined(points(contest).iter())).hash()
    }
}
