//! Exit codes, and the error type of all commands.

use std::fmt;
use std::process::ExitCode;

use voting_core::text::sanitize;

/// Declares [`Exit`] from one table: the code, its name in JSON errors, and its meaning in `voting --help`.
macro_rules! exit_codes {
    ($($variant:ident = $code:literal, $kind:literal, $meaning:literal;)+) => {
        /// The exit code of a failed command. Scripts rely on these codes.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(crate) enum Exit { $(#[doc = $meaning] $variant = $code),+ }

        impl Exit {
            /// Returns the list of exit codes for `voting --help`.
            pub(crate) const fn help() -> &'static str {
                concat!("Exit codes:\n  0  done", $("\n  ", $code, "  ", $meaning, " (", $kind, ")"),+)
            }

            const fn kind(self) -> &'static str {
                match self { $(Self::$variant => $kind),+ }
            }
        }
    };
}

exit_codes! {
    Failure      = 1, "failure",             "something on this machine failed: a file, a disk";
    Usage        = 2, "usage",               "the command line, or a file given on it, is wrong";
    Refused      = 3, "refused",             "the server refuses";
    Unreachable  = 4, "unreachable",         "no server answers; nothing was changed";
    Verification = 5, "verification_failed", "a proof or a backup is not valid, or the genesis is unexpected";
    Unknown      = 6, "outcome_unknown",     "sent, but the outcome is not known yet: run the same command again";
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

    /// Adds a stable error code.
    pub(crate) fn with_code(self, code: &str) -> Self {
        Self { code: Some(code.to_owned()), ..self }
    }

    pub(crate) fn has_code(&self, code: &str) -> bool {
        self.code.as_deref() == Some(code)
    }

    /// Returns the error in the form for `--output json`.
    pub(crate) fn to_json(&self) -> serde_json::Value {
        serde_json::json!({ "error": {
            "exit_code": self.exit as u8,
            "kind": self.exit.kind(),
            "code": self.code.as_deref().map(sanitize),
            "what": sanitize(&self.what),
            "next": sanitize(&self.next),
        }})
    }
}

impl fmt::Display for CliError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.what)
    }
}

impl std::error::Error for CliError {}

impl From<&CliError> for ExitCode {
    fn from(error: &CliError) -> Self {
        Self::from(error.exit as u8)
    }
}
