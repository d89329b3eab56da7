//! The recovery key of a server, and advice on the errors of its continuous copy.

use std::io::{self, IsTerminal as _, Read as _};
use std::path::{Path, PathBuf};

use voting_gateway::backup::copy::{CopyError, RecoveryKey};
use zeroize::Zeroizing;

use crate::exit::{CliError, Exit, Result};
use crate::local_time::localize_times;
use crate::state;

/// Far more than a page with a key on it takes.
const MAX_KEY_BYTES: u64 = 16_384;

/// The option that says where a recovery key comes from.
#[derive(Debug, clap::Args)]
pub(crate) struct KeySource {
    /// Read the recovery key from this file, such as the one that the browser downloaded
    #[arg(long, value_name = "FILE")]
    key_file: Option<PathBuf>,
}

impl KeySource {
    /// Reads the key from the file, else from the terminal, else from standard input.
    pub(crate) fn read(&self) -> Result<RecoveryKey> {
        let (file, mut bytes) = (self.key_file.as_deref(), Zeroizing::new(Vec::new()));
        let read = match file {
            Some(path) => std::fs::File::open(path).and_then(|file| file.take(MAX_KEY_BYTES).read_to_end(&mut bytes)).map(drop),
            None if io::stdin().is_terminal() => {
                rpassword::prompt_password("Recovery key: ").map(|typed| *bytes = typed.into_bytes())
            }
            None => io::stdin().take(MAX_KEY_BYTES).read_to_end(&mut bytes).map(drop),
        };
        read.map_err(|error| state::io_error("read", file.unwrap_or(Path::new("standard input")), &error))?;
        let next = "give the key that the browser or `voting backup key` showed: nine groups of four letters and digits";
        RecoveryKey::find_in(&bytes).map_err(|error| CliError::usage(error, next))
    }
}

/// Creates the folder for a server if it is missing, and returns its absolute path.
pub(crate) fn make_folder(folder: &Path) -> Result<PathBuf> {
    std::fs::create_dir_all(folder).and_then(|()| folder.canonicalize()).map_err(|error| state::io_error("create", folder, &error))
}

/// Returns the program that a server's service will run.
pub(crate) fn this_program() -> Result<PathBuf> {
    std::env::current_exe().map_err(|error| CliError::failure(error, "start `voting` with its full path"))
}

/// Returns the recovery key in a data folder, and whether it had to be created.
pub(crate) fn key_of(data: &Path) -> Result<(RecoveryKey, bool)> {
    RecoveryKey::load_or_generate(data).map_err(unreadable_key)
}

pub(crate) fn unreadable_key(error: impl std::fmt::Display) -> CliError {
    CliError::failure(error, "run this as root or as the server's user; if the file is damaged, write your recovery key into it")
}

/// Adds advice to an error of the copy.
pub(crate) fn explain(error: CopyError) -> CliError {
    let (exit, next) = match &error {
        CopyError::Place(_) => (Exit::Unreachable, "check the address and the access key, then run the command again"),
        CopyError::NoCopy { .. } => (
            Exit::Usage,
            "give the place exactly as it was set up, not the folder voting-… inside it. Check that it is mounted, and that the key is that server's",
        ),
        CopyError::Damaged(_) => (
            Exit::Verification,
            "put the piece back from your provider's earlier versions, or restore a backup file with `voting backup restore`",
        ),
        CopyError::Replaced { .. } => {
            (Exit::Failure, "leave this server off, and keep its data folder: it may have ballots that the new one lacks")
        }
        CopyError::TakenOver { .. } => (
            Exit::Failure,
            "keep the one that your members use, and stop the other for good. If this is the one to keep, run `voting backup claim` here, and start it again",
        ),
        CopyError::Cloned => (
            Exit::Failure,
            "to take a server to another machine, use `voting move`. If the original is off for good, run `voting backup claim` here",
        ),
        CopyError::Twin => (Exit::Failure, "make sure that only one machine runs this server, then start it again"),
        CopyError::Stale { .. } => (
            Exit::Failure,
            "if the old server still works, delete this one's folder, and use `voting move`. Otherwise stop the old one, and \
             recover into a new folder",
        ),
        CopyError::Unchecked { .. } => {
            (Exit::Unreachable, "check the place of the copy in the settings, then start the server again")
        }
        CopyError::TooEarly { .. } => {
            (Exit::Usage, "give a later time with --at, or restore a backup file with `voting backup restore`")
        }
        CopyError::Behind { .. } => (
            Exit::Failure,
            "if the right server runs elsewhere, leave this one off. Otherwise move the data folder away, keep it, and rebuild the server from its copy: voting backup recover --help",
        ),
        CopyError::Occupied { .. } => (Exit::Usage, "give another folder with --into, or move that one away and keep it"),
        _ => (Exit::Failure, "check the folder, its permissions and the free disk space, then run the command again"),
    };
    CliError::new(exit, localize_times(&error.to_string()), next)
}
