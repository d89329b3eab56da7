//! Why no certificate was obtained, in words for a volunteer.

use std::io;

use instant_acme::Problem;
use thiserror::Error;

/// The most characters that are quoted from the authority.
const MAX_DETAIL_CHARS: usize = 300;

/// Why an order failed. Each text follows a colon.
#[derive(Debug, Error)]
pub(super) enum Failure {
    #[error("the certificate authority cannot be reached ({0}); check that this machine can reach the internet")]
    Unreachable(String),
    #[error("the certificate authority cannot find the name in DNS ({0}); point its A or AAAA record to this machine")]
    Dns(String),
    #[error(
        "the certificate authority cannot connect to port 80 ({0}); open that port in the firewall, and check that the name's A \
         and AAAA records in DNS point to this machine"
    )]
    Port(String),
    #[error("something else answers on port 80 ({0}); check that the name's A and AAAA records in DNS point to this machine")]
    OtherServer(String),
    #[error("the certificate authority has had too many requests ({0})")]
    RateLimited(String),
    #[error("the certificate authority no longer knows this server's account, so the next attempt opens a new one")]
    NoAccount,
    #[error("the certificate authority no longer accepts this server's account ({0}), so the next attempt opens a new one")]
    AccountClosed(String),
    #[error("the certificate authority refuses ({0})")]
    Refused(String),
    #[error("the certificate authority's answer cannot be used ({0})")]
    Answer(String),
    #[error("by this machine's clock, a new certificate is already near its end; correct the date")]
    Clock,
    #[error("the data folder cannot be written ({0})")]
    Disk(#[from] io::Error),
}

impl Failure {
    /// Interprets a problem by its type (RFC 8555, section 6.7).
    pub(super) fn of(problem: &Problem) -> Self {
        let detail = problem.detail.as_deref().unwrap_or("no details").chars().filter(|letter| !letter.is_control());
        let detail = detail.take(MAX_DETAIL_CHARS).collect();
        match problem.r#type.as_deref().and_then(|kind| kind.strip_prefix("urn:ietf:params:acme:error:")) {
            Some("dns") => Self::Dns(detail),
            Some("connection") => Self::Port(detail),
            Some("rateLimited") => Self::RateLimited(detail),
            Some("accountDoesNotExist") => Self::NoAccount,
            _ => Self::Refused(detail),
        }
    }

    /// Interprets the refusal of a new order. There, `unauthorized` means a deactivated account (RFC 8555, section 7.3.6).
    pub(super) fn of_new_order(error: instant_acme::Error) -> Self {
        let instant_acme::Error::Api(problem) = error else { return error.into() };
        let is_unauthorized = problem.r#type.as_deref().is_some_and(|kind| kind.ends_with(":unauthorized"));
        match Self::of(&problem) {
            Self::Refused(detail) if is_unauthorized => Self::AccountClosed(detail),
            other => other,
        }
    }

    /// Interprets the problem of a challenge. There, `unauthorized` means a wrong answer, and says nothing about the account.
    pub(super) fn of_challenge(problem: &Problem) -> Self {
        let is_wrong_answer = problem
            .r#type
            .as_deref()
            .is_some_and(|kind| [":unauthorized", ":incorrectResponse", ":tls"].iter().any(|ending| kind.ends_with(ending)));
        match Self::of(problem) {
            Self::Refused(detail) if is_wrong_answer => Self::OtherServer(detail),
            other => other,
        }
    }
}

impl From<instant_acme::Error> for Failure {
    fn from(error: instant_acme::Error) -> Self {
        match error {
            instant_acme::Error::Api(problem) => Self::of(&problem),
            // The transport passes its own failures through the library.
            instant_acme::Error::Other(other) => match other.downcast::<Self>() {
                Ok(own) => *own,
                Err(other) => Self::Answer(other.to_string()),
            },
            other => Self::Answer(other.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_problem_of_a_challenge_says_where_to_look() {
        for (kind, advice) in [
            ("dns", "cannot find the name in DNS (why)"),
            ("connection", "open that port in the firewall"),
            ("unauthorized", "something else answers on port 80"),
            ("rateLimited", "too many requests"),
            ("caa", "refuses (why)"),
        ] {
            let problem = serde_json::json!({"type": format!("urn:ietf:params:acme:error:{kind}"), "detail": "why\n"});
            let said = Failure::of_challenge(&serde_json::from_value(problem).unwrap()).to_string();
            assert!(said.contains(advice), "{said}");
        }
    }
}
