//! Errors from verifying a sealed ballot.

use std::fmt;

use thiserror::Error;

use super::group::PointError;

/// A part of a ballot's contest that has a proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Part {
    /// The option at this zero-based index. Blank follows the last option.
    Option(u16),
    /// The limit on the contest's total.
    Limit,
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Option(option) => write!(f, "option {option}"),
            Self::Limit => f.write_str("the limit"),
        }
    }
}

/// The first error found in a sealed ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum BallotRefusal {
    /// The election hash H_E differs: the definition, chain, key, trustees, roll or authorities do not match.
    #[error("the ballot was made for another election or another version of it")]
    Election,
    /// The number of contests is wrong.
    #[error("the ballot answers {actual} questions, but the election has {expected}")]
    Contests {
        /// Contests on the ballot.
        actual: usize,
        /// Contests in the election.
        expected: usize,
    },
    /// A contest is not encrypted.
    #[error("contest {contest} is not sealed")]
    Open {
        /// Index of the contest.
        contest: u16,
    },
    /// The number of ciphertexts is wrong.
    #[error("contest {contest} has {actual} ciphertexts, not {expected}")]
    Options {
        /// Index of the contest.
        contest: u16,
        /// Ciphertexts on the ballot.
        actual: usize,
        /// Options of the contest, blank included.
        expected: usize,
    },
    /// A proof has the wrong number of branches, or a limit proof is missing or unexpected.
    #[error("contest {contest}, {part}: the proof has the wrong form for this contest")]
    Form {
        /// Index of the contest.
        contest: u16,
        /// The option or limit concerned.
        part: Part,
    },
    /// A point is invalid, or a ciphertext contains the identity.
    #[error("contest {contest}, {part}: {reason}")]
    Point {
        /// Index of the contest.
        contest: u16,
        /// The option or limit concerned.
        part: Part,
        /// The cause.
        reason: PointError,
    },
    /// A proof is invalid: the value is out of range, the limit is exceeded, or the proof was made for another statement.
    #[error("contest {contest}, {part}: the proof does not hold")]
    Proof {
        /// Index of the contest.
        contest: u16,
        /// The option or limit concerned.
        part: Part,
    },
}

impl BallotRefusal {
    /// A stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Election => "sealed_election",
            Self::Contests { .. } => "sealed_contests",
            Self::Open { .. } => "sealed_open",
            Self::Options { .. } => "sealed_options",
            Self::Form { .. } => "sealed_form",
            Self::Point { reason, .. } => reason.code(),
            Self::Proof { part: Part::Option(_), .. } => "sealed_range",
            Self::Proof { part: Part::Limit, .. } => "sealed_limit",
        }
    }
}
