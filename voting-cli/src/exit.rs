//! Exit codes, and the error type of all commands.

use std::fmt;
use std::process::ExitCode;

/// Exit codes, documented in `docs/cli.md` and in `voting --help`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Exit {
    /// Something on this machine went wrong: a file, a disk, a damaged state directory.
    Failure = 1,
    /// The command line or a file given on it makes no sense.
    Usage = 2,
    /// The server answered, and the answer is no.
    Refused = 3,
    /// No server answers; nothing was changed.
    Unreachable = 4,
    /// A proof does not hold. Never ignore this one.
    Verification = 5,
    /// A ballot or a request was sent, but its outcome is not known yet. Run the same command again.
    Unknown = 6,
}

impl Exit {
    /// A stable word for programs.
    const fn word(self) -> &'static str {
        match self {
            Self::Failure => "failure",
            Self::Usage => "usage",
            Self::Refused => "refused",
            Self::Unreachable => "unreachable",
            Self::Verification => "verification_failed",
            Self::Unknown => "outcome_unknown",
        }
    }
}

/// An error for the user, with advice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CliError {
    /// The exit code.
    pub(crate) exit: Exit,
    /// A stable error code, usually the server's.
    pub(crate) code: Option<String>,
    /// The problem.
    pub(crate) what: String,
    /// The suggested next step.
    pub(crate) next: String,
}

/// A result whose error ends the command.
pub(crate) type Result<T, E = CliError> = std::result::Result<T, E>;

impl CliError {
    pub(crate) fn new(exit: Exit, what: impl fmt::Display, next: impl fmt::Display) -> Self {
        Self { exit, code: None, what: what.to_string(), next: next.to_string() }
    }

    /// The command line, or a file named on it, is wrong.
    pub(crate) fn usage(what: impl fmt::Display, next: impl fmt::Display) -> Self {
        Self::new(Exit::Usage, what, next)
    }

    /// An operation on this machine failed.
    pub(crate) fn failure(what: impl fmt::Display, next: impl fmt::Display) -> Self {
        Self::new(Exit::Failure, what, next)
    }

    /// A proof is invalid.
    pub(crate) fn verification(what: impl fmt::Display, next: impl fmt::Display) -> Self {
        Self::new(Exit::Verification, what, next)
    }

    /// Returns the error in the form for `--output json`.
    pub(crate) fn to_json(&self) -> serde_json::Value {
        serde_json::json!({ "error": {
            "exit_code": self.exit as u8,
            "kind": self.exit.word(),
            "code": self.code,
            "what": self.what,
            "next": self.next,
        }})
    }
}

impl From<&CliError> for ExitCode {
    fn from(error: &CliError) -> Self {
        Self::from(error.exit as u8)
    }
}
