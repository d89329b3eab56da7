//! What can go wrong. Errors are data: each front end words its own advice.
//!
//! A failed request says whether the gateway may have acted:
//!
//! ```text
//!  connection refused ── Unreachable   the gateway has seen nothing
//!  cut, timed out     ── Lost          it may have acted
//!  a proxy's 502, 504 ── Lost
//!  4xx, 5xx           ── Refused       it returned an error response
//!  anything else      ── Malformed     the response does not match the API
//! ```

mod board;
mod storage;
mod trust;
mod trustee;
mod vote;

use std::convert::Infallible;

use voting_api::InvalidField;
use voting_core::election::Phase;

pub use self::board::{BoardChange, BoardError, ReportedRestore, SecondHistory};
pub use self::storage::StorageError;
pub use self::trust::TrustError;
pub use self::trustee::TrusteeError;
pub use self::vote::{CastError, ChoiceError, VoteError};
use crate::office::WaitsFor;
use crate::problem::Problem;

/// The result of a call of the client.
pub type Result<T, E = Error> = std::result::Result<T, E>;

/// Why a call of the client failed.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// There is no connection, or a request that only reads got no answer. Nothing has changed.
    #[error("no server answers at {server}: {reason}")]
    Unreachable {
        /// The gateway's address.
        server: String,
        /// The innermost cause.
        reason: String,
    },
    /// The request was at least partly sent, but no complete response arrived. The gateway may have acted.
    #[error("the connection to {server} was lost before the answer came: {reason}")]
    Lost {
        /// The gateway's address.
        server: String,
        /// The innermost cause.
        reason: String,
    },
    /// The gateway, or a proxy before it, returned an error response.
    #[error("{0}")]
    Refused(Box<Problem>),
    /// The response does not match the API.
    #[error("the response from {server} is not valid: {reason}")]
    Malformed {
        /// The gateway's address.
        server: String,
        /// What is wrong with the response.
        reason: String,
    },
    /// A download ended early.
    #[error("the download was interrupted after {received} bytes: {reason}")]
    Interrupted {
        /// Number of bytes that arrived.
        received: u64,
        /// The innermost cause.
        reason: String,
    },
    /// The request needs a session or a token, and the client has neither.
    #[error("nobody is signed in at {server}")]
    NotSignedIn {
        /// The gateway's address.
        server: String,
    },
    /// The session cannot be renewed. It has been removed from the wallet.
    #[error("the session at {server} has ended")]
    SessionEnded {
        /// The gateway's address.
        server: String,
    },
    /// A path, header or body cannot be sent as given.
    #[error("the request cannot be written: {reason}")]
    InvalidRequest {
        /// What is wrong with it.
        reason: String,
    },
    /// The HTTP client cannot start, usually because the machine has no root certificates.
    #[error("the HTTP client cannot start: {reason}")]
    Setup {
        /// The innermost cause.
        reason: String,
    },
    /// The system's source of randomness failed.
    #[error("the system cannot provide random bytes: {reason}")]
    Randomness {
        /// The system's error.
        reason: String,
    },
    /// The gateway's address is not usable.
    #[error(transparent)]
    Address(#[from] AddressError),
    /// A link is not usable.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The wallet or a file failed.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The gateway has not proved what it claims.
    #[error(transparent)]
    Trust(#[from] TrustError),
    /// The choices do not fit the election's questions.
    #[error(transparent)]
    Choice(#[from] ChoiceError),
    /// A ballot was not cast, or is not known to be recorded.
    #[error(transparent)]
    Vote(#[from] VoteError),
    /// A trustee cannot take its step, or must not.
    #[error(transparent)]
    Trustee(#[from] TrusteeError),
    /// A public board, or a copy of it, does not hold.
    #[error(transparent)]
    Board(#[from] BoardError),
    /// A sealed election cannot go on until somebody else has acted.
    #[error("{0}")]
    Waiting(WaitsFor),
    /// The election has no result in this phase.
    #[error("the election has no result: it is {0}")]
    NotCounted(Phase),
    /// The error of a callback that you gave the client.
    #[error(transparent)]
    Callback(Box<dyn std::error::Error + Send + Sync>),
}

impl Error {
    /// The error response, if the gateway refused.
    #[must_use]
    pub fn problem(&self) -> Option<&Problem> {
        match self {
            Self::Refused(problem) => Some(problem),
            _ => None,
        }
    }

    /// A stable code for programs: the gateway's, or one of the same kind for what the client finds itself.
    #[must_use]
    pub fn code(&self) -> Option<&str> {
        match self {
            Self::Refused(problem) => Some(problem.code.as_str()).filter(|code| !code.is_empty()),
            Self::Vote(error) => error.code(),
            Self::Trustee(error) => error.code(),
            Self::Board(error) => error.code(),
            _ => None,
        }
    }

    /// Whether [`Self::code`] is `code`.
    #[must_use]
    pub fn has_code(&self, code: &str) -> bool {
        self.code() == Some(code)
    }

    /// Whether the gateway is away or overloaded, so that the same request may succeed later.
    #[must_use]
    pub fn is_transient(&self) -> bool {
        match self {
            Self::Unreachable { .. } | Self::Lost { .. } | Self::Interrupted { .. } => true,
            Self::Refused(problem) => problem.is_busy() || problem.status >= 500,
            _ => false,
        }
    }

    /// For a request that changes nothing, a lost answer is as good as no connection.
    pub(crate) fn of_reading(self) -> Self {
        match self {
            Self::Lost { server, reason } => Self::Unreachable { server, reason },
            error => error,
        }
    }
}

impl From<Problem> for Error {
    fn from(problem: Problem) -> Self {
        Self::Refused(Box::new(problem))
    }
}

impl From<InvalidField> for Error {
    fn from(error: InvalidField) -> Self {
        Self::Malformed { server: "the server".to_owned(), reason: error.to_string() }
    }
}

impl From<Infallible> for Error {
    fn from(never: Infallible) -> Self {
        match never {}
    }
}

/// Why a text is not the address of a gateway.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum AddressError {
    /// It is no URL.
    #[error("`{text}` is not an address: {reason}")]
    Syntax {
        /// The text.
        text: String,
        /// The parser's error.
        reason: url::ParseError,
    },
    /// It has no host, or a scheme other than `http` and `https`.
    #[error("`{0}` is not an http address")]
    Scheme(String),
    /// It needs the feature `tls`.
    #[error("https needs the feature `tls`")]
    NoTls,
    /// It contains a user name or password.
    #[error("the address contains a user name or password, which other users of this machine can see")]
    Credentials,
}

/// Why a link is not usable. No variant quotes the link, because it holds a secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum LinkError {
    /// It does not look like a voting link.
    #[error("this is not a voting link")]
    NotForVoting,
    /// It does not look like a trustee's invitation.
    #[error("this is not a trustee's link")]
    NotForTrustee,
    /// It is not the whole link of a test of the seal.
    #[error("this is not a test of the seal, or a part of it is missing")]
    NotForSealTest,
    /// The part after the `#` is missing.
    #[error("the link is cut off: the secret after its `#` is missing")]
    NoSecret,
    /// The election's id is malformed.
    #[error("the link names no election")]
    NoElection,
    /// The key's checksum is wrong.
    #[error("the link is mistyped, or a part of it is missing")]
    Mistyped,
    /// A voter's key was given where an access code would be sent.
    #[error("this link contains a voter's own key, which is never sent to a server")]
    HoldsKey,
}
