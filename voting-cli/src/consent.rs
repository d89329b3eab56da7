//! Confirmation of irreversible actions. A user at a terminal is prompted; a script is not.

use crate::exit::{CliError, Result};
use crate::output::Output;

/// The `--yes` option.
#[derive(Debug, Clone, Copy, clap::Args)]
pub(crate) struct Consent {
    /// Do not ask for confirmation; there is never a prompt without a terminal
    #[arg(long, short)]
    yes: bool,
}

impl Consent {
    /// Whether to prompt: there is a terminal, and `--yes` is not given.
    pub(crate) fn needs_prompt(self, out: &Output) -> bool {
        !self.yes && out.can_ask()
    }

    /// Prompts if necessary. Any answer but yes fails with the message `refused`.
    pub(crate) fn confirm(self, out: &Output, question: &str, refused: &str) -> Result<()> {
        if self.needs_prompt(out) && !out.confirm(question) { Err(declined(refused)) } else { Ok(()) }
    }
}

/// The error for an answer other than yes.
pub(crate) fn declined(refused: &str) -> CliError {
    CliError::usage(refused, "to do it after all, run the command again and answer y")
}
