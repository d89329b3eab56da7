//! The two ways in which people name a ballot.

use std::str::FromStr;

use voting_api::codes::Code;
use voting_core::ids::{BallotCode, BallotHash, ParseIdError};
use voting_core::state::{ElectionState, Position};
use voting_gateway_base::problem::Problem;

/// A ballot's hash, or its code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BallotName {
    Hash(BallotHash),
    Code(BallotCode),
}

impl BallotName {
    /// Looks the ballot up in one election or vote.
    pub fn find_in(self, election: &ElectionState) -> Option<(BallotHash, Position)> {
        match self {
            Self::Hash(hash) => election.ballot_position(hash).map(|position| (hash, position)),
            Self::Code(code) => election.ballot_of_code(code),
        }
    }
}

impl FromStr for BallotName {
    type Err = Problem;

    fn from_str(text: &str) -> Result<Self, Problem> {
        if text.len() == 2 * BallotHash::LEN {
            return text
                .parse()
                .map(Self::Hash)
                .map_err(|error: ParseIdError| Problem::new(Code::InvalidBallotHash, error.to_string()));
        }
        text.parse::<BallotCode>().map(Self::Code).map_err(|error| {
            Problem::new(Code::InvalidBallotHash, format!("neither 64 hexadecimal digits nor a ballot code: {error}"))
        })
    }
}
