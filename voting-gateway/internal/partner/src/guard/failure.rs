//! Why a round with home fails, and how soon it is tried again.

use std::time::Duration;

use voting_gateway_base::problem::Problem;

use super::remote::RemoteError;

/// The first and the longest pause after a failure. A hall may be waiting for the next attempt.
pub(super) const RETRY_MIN: Duration = Duration::from_millis(100);

pub(super) const RETRY_MAX: Duration = Duration::from_secs(2);

/// Why a round with home failed.
pub(super) enum Failure {
    Home(RemoteError),
    Here(Problem),
}

impl From<RemoteError> for Failure {
    fn from(error: RemoteError) -> Self {
        Self::Home(error)
    }
}

impl From<Problem> for Failure {
    fn from(problem: Problem) -> Self {
        Self::Here(problem)
    }
}

impl From<voting_core::seams::StoreError> for Failure {
    fn from(error: voting_core::seams::StoreError) -> Self {
        Self::Here(error.into())
    }
}
