//! Encrypts ballots, and checks the openings of challenged ballots.
//!
//! ```text
//!  choices ──Sealer::seal──▶ PreparedBallot ──cast──▶ SignedBallot            r is forgotten
//!                             │  shows its code
//!                             └──challenge──▶ Ballot + BallotOpening         void; anyone recomputes it
//! ```
//!
//! The voter sees the ballot's code before deciding to cast or to challenge it. A client that encrypts the wrong choice is
//! therefore caught by every challenge that it did not predict. A challenged ballot is never signed: its opening shows the choices, so it stays on
//! the voter's devices. Older ledgers contain challenges, and refuse their ciphertexts from then on
//! ([`SeenCiphertexts`](super::SeenCiphertexts)). A cast ballot cannot be opened, because its randomness is zeroized.
//! See Benaloh, *Simple Verifiable Elections* (2006).

use std::fmt;
use std::sync::LazyLock;

use borsh::{BorshDeserialize, BorshSerialize};
use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::traits::Identity as _;
use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use subtle::{ConditionallySelectable as _, ConstantTimeEq as _};
use thiserror::Error;
use voting_count::bylaws::Bound;
use zeroize::{Zeroize as _, Zeroizing};

use super::ballot::{Ciphertext, MAX_SEALED_BALLOT_BYTES, RangeProof, SealedOption, SealedSelection, sealed_selections};
use super::contest::{SealedContest, UnsealableContest, check_contests};
use super::group::{Exponent, Point, PointError, Scalar, random_exponent};
use super::key::{ElectionKey, times_base};
use super::mix::{encode_row, open_row, seal_row};
use super::params::proof_hash;
use super::range::{Halves, PendingProof, Witness, bound_statement, limit_statement, option_statement};
use super::transcript::SealedHash;
use crate::ballot::{Ballot, BallotError, Selection, SelectionError, SignedBallot};
use crate::codec::Canonical;
use crate::crypto::{PublicKey, SigningKey};
use crate::ids::{BallotHash, ElectionId};

/// Why an election's ballots cannot be sealed or verified.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum SealedElectionError {
    /// The election's key is not usable.
    #[error("the election's key is {0}")]
    Key(#[from] PointError),
    /// A contest that cannot be sealed.
    #[error(transparent)]
    Contest(#[from] UnsealableContest),
}

/// Seals ballots of one election.
#[derive(Debug)]
pub struct Sealer {
    id: ElectionId,
    election: SealedHash,
    key: ElectionKey,
    contests: Vec<SealedContest>,
}

impl Sealer {
    /// Creates a sealer from an election's id, hash H_E, key K and contests. Precomputes multiplication tables.
    ///
    /// # Errors
    /// [`SealedElectionError`] if the key or a contest is not usable.
    pub fn new(
        id: ElectionId,
        election: SealedHash,
        key: &Point,
        contests: Vec<SealedContest>,
    ) -> Result<Self, SealedElectionError> {
        check_contests(&contests)?;
        Ok(Self { id, election, key: ElectionKey::new(*key)?, contests })
    }

    /// Seals a voter's choices.
    ///
    /// Each random scalar is 64 bytes from `rng`, reduced modulo ℓ. For each contest, they are drawn in this order: r and the
    /// range proof's scalars for each ciphertext, then those of the limit proof. A proof over n values draws s for each value,
    /// then n − 1 challenges. A mixed contest draws r and a nonce for each ciphertext.
    ///
    /// # Errors
    /// [`BallotError`] naming the contest and the rule broken.
    pub fn seal(
        &self,
        voter: PublicKey,
        sequence: u32,
        selections: &[Selection],
        rng: &mut impl CryptoRng,
    ) -> Result<PreparedBallot, BallotError> {
        if selections.len() != self.contests.len() {
            return Err(BallotError::Contests { actual: selections.len(), expected: self.contests.len() });
        }
        let hash = proof_hash(&self.election, &voter, sequence);
        let mut halves = Halves::default();
        let mut begun = Vec::with_capacity(self.contests.len());
        for (contest, (rules, selection)) in (0..).zip(self.contests.iter().zip(selections)) {
            let refused = |reason| BallotError::Selection { contest: usize::from(contest), reason };
            begun.push(match rules.ranked() {
                _ if rules.is_left_out(selection) => Begun::Absent,
                Some(ranked) => {
                    let row = encode_row(ranked, selection).map_err(refused)?;
                    let (sealed, randomness) = seal_row(&self.key, (&hash, contest), &row, rng);
                    let randomness = Zeroizing::new(randomness);
                    Begun::Mixed(sealed, randomness.iter().map(|r| OpenedOption { value: 0, randomness: *r }).collect())
                }
                None => Begun::Summed(self.commit(rules, &rules.values(selection).map_err(refused)?, &mut halves, rng)),
            });
        }
        let encodings = halves.encode();
        let finished = begun.into_iter().zip(&self.contests).zip(0..).map(|((begun, rules), contest)| match begun {
            Begun::Absent => (Selection::absent(), Vec::new()),
            Begun::Mixed(sealed, opened) => (Selection::Sealed(sealed), opened),
            Begun::Summed(parts) => (Selection::Sealed(self.respond(&hash, contest, rules, &parts, &encodings)), parts.opened),
        });
        let (selections, opened) = finished.unzip();
        let ballot = Ballot { election: self.id, context: self.election.context(), voter, sequence, selections };
        Ok(PreparedBallot { ballot, opening: BallotOpening { contests: opened } })
    }

    /// Checks the opening of a challenged ballot; see [`SealVerifier::open`](super::SealVerifier::open).
    ///
    /// # Errors
    /// The first [`OpeningError`] found.
    pub fn open(&self, ballot: &Ballot, opening: &BallotOpening) -> Result<Vec<Selection>, OpeningError> {
        open((&self.election, &self.key, &self.contests), ballot, opening)
    }

    fn commit(&self, rules: &SealedContest, values: &[u16], halves: &mut Halves, rng: &mut impl CryptoRng) -> PendingContest {
        let (mut options, mut opened) = (Vec::with_capacity(values.len()), Vec::with_capacity(values.len()));
        let (mut sum, mut randomness) = (Zeroizing::new(0), Zeroizing::new(Exponent::ZERO));
        for (option, value) in values.iter().enumerate() {
            let r = random_exponent(rng);
            let half = Zeroizing::new(r.div_by_2());
            let alpha = halves.push(times_base(&half));
            let high = rules.max_value(option);
            halves.push(self.key.times(&half) + half_message(*value, high));
            let weight = rules.limit_weight(option);
            *sum += u32::from(*value) * weight;
            *randomness += *r * Exponent::from(weight);
            opened.push(OpenedOption { value: *value, randomness: Scalar(*r) });
            let witness = Witness { value: Zeroizing::new((*value).into()), randomness: r, low: 0, high: high.into() };
            options.push((alpha, witness.commit(&self.key, halves, rng)));
        }
        let limit = rules.limit().map(|limit| {
            let witness = Witness { value: sum, randomness, low: *limit.start(), high: *limit.end() };
            witness.commit(&self.key, halves, rng)
        });
        let bounds = rules.bounds().iter().map(|bound| witness_of(bound, &opened).commit(&self.key, halves, rng)).collect();
        PendingContest { options, limit, bounds, opened }
    }

    fn respond(
        &self,
        ballot: &SealedHash,
        contest: u16,
        rules: &SealedContest,
        parts: &PendingContest,
        encodings: &[Point],
    ) -> SealedSelection {
        let point = |at: usize| encodings.get(at).copied().unwrap_or(Point([0; 32]));
        let mut options = Vec::with_capacity(parts.options.len());
        for (option, (at, committed)) in parts.options.iter().enumerate() {
            let ciphertext = Ciphertext { alpha: point(*at), beta: point(at + 1) };
            let statement = option_statement(ballot, contest, option as u16, rules.max_value(option), &self.key.bytes);
            let statement = statement.point(&ciphertext.alpha).point(&ciphertext.beta);
            options.push(SealedOption { ciphertext, range: committed.respond(statement, encodings) });
        }
        let limit = rules.limit().zip(parts.limit.as_ref()).map(|(limit, committed)| {
            let statement = limit_statement(ballot, contest, *limit.start(), *limit.end(), &self.key.bytes);
            let pairs = options.iter().flat_map(|option| [&option.ciphertext.alpha, &option.ciphertext.beta]);
            committed.respond(statement.points(pairs), encodings)
        });
        let bounds = (0..).zip(rules.bounds()).zip(&parts.bounds);
        let bounds = bounds.map(|(bound, committed)| {
            committed.respond(bound_statement((ballot, contest), bound, &self.key.bytes, &options), encodings)
        });
        let branches: Vec<_> = limit.into_iter().chain(bounds).flat_map(|proof| proof.branches).collect();
        SealedSelection { options, limit: (!branches.is_empty()).then_some(RangeProof { branches }) }
    }
}

/// Adds up the values and the randomness of a bound's cells. The values must meet it.
fn witness_of(bound: &Bound, opened: &[OpenedOption]) -> Witness {
    let (mut value, mut randomness) = (Zeroizing::new(0), Zeroizing::new(Exponent::ZERO));
    for cell in bound.plus.iter().map(|cell| &opened[usize::from(*cell)]) {
        *value += u32::from(cell.value);
        *randomness += cell.randomness.0;
    }
    for cell in bound.minus.iter().map(|cell| &opened[usize::from(*cell)]) {
        *value -= u32::from(cell.value);
        *randomness -= cell.randomness.0;
    }
    Witness { value, randomness, low: 0, high: bound.most.into() }
}

/// Checks the opening of a challenged ballot; see [`SealVerifier::open`](super::SealVerifier::open).
pub(super) fn open(
    (election, key, contests): (&SealedHash, &ElectionKey, &[SealedContest]),
    ballot: &Ballot,
    opening: &BallotOpening,
) -> Result<Vec<Selection>, OpeningError> {
    if ballot.context != election.context() {
        return Err(OpeningError::Election);
    }
    let sealed = sealed_selections(ballot, contests).map_err(|_| OpeningError::Form)?;
    if sealed.len() != opening.contests.len() || sealed.len() != contests.len() {
        return Err(OpeningError::Form);
    }
    let mut selections = Vec::with_capacity(contests.len());
    for (contest, ((rules, sealed), opened)) in contests.iter().zip(sealed).zip(&opening.contests).enumerate() {
        let sealed = match sealed {
            Some(sealed) => &sealed.options,
            None if opened.is_empty() => {
                selections.push(Selection::absent());
                continue;
            }
            None => return Err(OpeningError::Form),
        };
        if sealed.len() != opened.len() || sealed.len() != rules.ciphertexts() {
            return Err(OpeningError::Form);
        }
        if let Some(ranked) = rules.ranked() {
            let randomness = opened.iter().map(|opened| (opened.value == 0).then_some(&opened.randomness));
            let row = open_row(key, ranked, sealed.iter().map(|sealed| &sealed.ciphertext).zip(randomness));
            let invalid = OpeningError::Selection { contest, reason: SelectionError::Form { expected: ranked.method.form() } };
            selections.push(row.map_err(|option| OpeningError::Ciphertext { contest, option })?.ok_or(invalid)?);
            continue;
        }
        for (option, (sealed, opened)) in sealed.iter().zip(opened).enumerate() {
            if encrypt(key, opened) != sealed.ciphertext {
                return Err(OpeningError::Ciphertext { contest, option });
            }
        }
        let values: Vec<u16> = opened.iter().map(|opened| opened.value).collect();
        let selection = rules.selection(&values);
        let allowed = rules.values(&selection).map_err(|reason| OpeningError::Selection { contest, reason })?;
        if *allowed != values {
            return Err(OpeningError::Selection { contest, reason: SelectionError::Blank });
        }
        selections.push(selection);
    }
    Ok(selections)
}

fn encrypt(key: &ElectionKey, opened: &OpenedOption) -> Ciphertext {
    let (m, r) = (Exponent::from(opened.value), opened.randomness.0);
    let beta = times_base(&m) + key.times(&r);
    Ciphertext { alpha: Point::of(&times_base(&r)), beta: Point::of(&beta) }
}

/// (m/2)G for m ≤ high, in constant time.
fn half_message(value: u16, high: u16) -> RistrettoPoint {
    if high > 1 {
        return times_base(&Zeroizing::new(Exponent::from(value).div_by_2()));
    }
    static HALF: LazyLock<RistrettoPoint> = LazyLock::new(|| times_base(&Exponent::ONE.div_by_2()));
    RistrettoPoint::conditional_select(&RistrettoPoint::identity(), &HALF, value.ct_eq(&1))
}

/// One contest of a ballot that is being sealed. Only summed ones wait for their points to be encoded together.
enum Begun {
    Absent,
    Summed(PendingContest),
    Mixed(SealedSelection, Vec<OpenedOption>),
}

/// The prover's state for one contest, after the commitments and before the challenges.
struct PendingContest {
    /// For each option, the index of α among the encodings (β follows it) and the pending range proof.
    options: Vec<(usize, PendingProof)>,
    limit: Option<PendingProof>,
    bounds: Vec<PendingProof>,
    opened: Vec<OpenedOption>,
}

/// A sealed ballot whose voter has not yet decided to cast or to challenge it.
pub struct PreparedBallot {
    ballot: Ballot,
    opening: BallotOpening,
}

impl PreparedBallot {
    /// The ballot's hash, which covers election, voter, sequence, ciphertexts and proofs. The voter should note its
    /// [code](BallotHash::code) before deciding.
    #[must_use]
    pub fn hash(&self) -> BallotHash {
        self.ballot.hash()
    }

    /// The unsigned ballot. A client must commit to it before the voter decides.
    #[must_use]
    pub const fn ballot(&self) -> &Ballot {
        &self.ballot
    }

    /// Signs the ballot for casting and destroys its opening.
    #[must_use]
    pub fn cast(self, key: &SigningKey) -> SignedBallot {
        self.ballot.sign(key)
    }

    /// Opens the ballot, which is void from now on.
    #[must_use]
    pub fn challenge(self) -> (Ballot, BallotOpening) {
        (self.ballot, self.opening)
    }
}

impl fmt::Debug for PreparedBallot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PreparedBallot").field("hash", &self.hash()).finish_non_exhaustive()
    }
}

/// The plaintext and randomness of one ciphertext. Zeroized on drop.
#[derive(Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenedOption {
    /// The plaintext m.
    pub value: u16,
    /// The randomness r.
    pub randomness: Scalar,
}

impl Drop for OpenedOption {
    fn drop(&mut self) {
        self.value.zeroize();
        self.randomness.zeroize();
    }
}

impl fmt::Debug for OpenedOption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("OpenedOption(…)")
    }
}

/// The plaintexts and randomness of a challenged ballot.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BallotOpening {
    /// The openings, by contest and ciphertext.
    pub contests: Vec<Vec<OpenedOption>>,
}

impl Canonical for BallotOpening {
    const TAG: &'static str = "voting/sealed-opening/v1";
    const MAX_BYTES: usize = MAX_SEALED_BALLOT_BYTES;
}

/// Why an opening does not match its ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum OpeningError {
    /// The ballot belongs to another election.
    #[error("the ballot was made for another election")]
    Election,
    /// The number of contests or options is wrong.
    #[error("the opening does not match the shape of the ballot or the election")]
    Form,
    /// Encrypting the opening gives a different ciphertext.
    #[error("contest {contest}, option {option}: the ciphertext does not hold what the opening says")]
    Ciphertext {
        /// Index of the contest.
        contest: usize,
        /// Index of the option.
        option: usize,
    },
    /// The plaintexts are not a valid selection.
    #[error("contest {contest}: {reason}")]
    Selection {
        /// Index of the contest.
        contest: usize,
        /// The rule broken.
        reason: SelectionError,
    },
}

impl OpeningError {
    /// A stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Election => "sealed_election",
            Self::Form => "sealed_opening_form",
            Self::Ciphertext { .. } => "sealed_opening",
            Self::Selection { .. } => "sealed_selection",
        }
    }
}
