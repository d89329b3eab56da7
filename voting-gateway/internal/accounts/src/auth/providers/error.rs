//! The ways in which a conversation with a provider fails.

use std::fmt::Display;

use thiserror::Error;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

/// Longest reason. It may quote the provider.
const MAX_REASON_CHARS: usize = 300;

/// A failure, with a reason that is fit for logs and responses.
#[derive(Debug, Clone, Error)]
#[error("{reason}")]
pub struct ProviderError {
    pub(super) code: Code,
    reason: String,
}

impl ProviderError {
    pub(super) fn new(code: Code, reason: impl Display) -> Self {
        Self { code, reason: reason.to_string().chars().filter(|letter| !letter.is_control()).take(MAX_REASON_CHARS).collect() }
    }

    pub(super) fn unavailable(reason: impl Display) -> Self {
        Self::new(Code::ProviderUnavailable, reason)
    }

    pub(super) fn invalid(reason: impl Display) -> Self {
        Self::new(Code::InvalidProviderResponse, reason)
    }

    /// Interprets an OAuth error response.
    pub(super) fn stated(error: &str, description: Option<&str>) -> Self {
        let is_outage = matches!(error, "server_error" | "temporarily_unavailable");
        let code = if is_outage { Code::ProviderUnavailable } else { Code::ProviderRefused };
        Self::new(code, description.map_or_else(|| error.to_owned(), |description| format!("{description} ({error})")))
    }

    /// Logs the failure for the operator, and returns the response.
    pub(super) fn report(self, provider: &str) -> Problem {
        tracing::warn!(
            provider,
            reason = &*voting_gateway_base::log_text::without_addresses(&self.reason),
            "{}",
            self.code.detail()
        );
        Problem::new(self.code, format!("{}: {self}", self.code.detail()))
    }
}

/// Refuses a provider's response unless the condition holds.
pub(super) fn ensure(holds: bool, reason: &str) -> Result<(), ProviderError> {
    if holds { Ok(()) } else { Err(ProviderError::invalid(reason)) }
}
