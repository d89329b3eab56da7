//! The state directory: the user's private files that persist between runs.
//!
//! ```text
//!  $VOTING_STATE_DIR, else $XDG_STATE_HOME/voting, else ~/.local/state/voting
//!  ├── server                                    address of the last login
//!  ├── nominations/<election>.json               the revisions that `voting nominations show` has shown
//!  ├── decrypted/  servers/                      the wallet: see `voting_client::wallet`
//!  └── servers/<server>/imports/<hash of the file>/       seed, progress, receipts of an import
//! ```

use std::io;
use std::path::{Path, PathBuf};

use voting_client::error::StorageError;
pub(crate) use voting_client::files::parent;
use voting_client::{FolderWallet, files};

use crate::exit::{CliError, Result};

/// Returns the path of the state directory.
pub(crate) fn root() -> Result<PathBuf> {
    let set = |name| std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    set("VOTING_STATE_DIR")
        .or_else(|| set("XDG_STATE_HOME").map(|path| path.join("voting")))
        .or_else(|| set("HOME").map(|path| path.join(".local/state/voting")))
        .ok_or_else(|| {
            CliError::failure(
                "there is no place for the state directory: neither VOTING_STATE_DIR, XDG_STATE_HOME nor HOME is set",
                "set VOTING_STATE_DIR to a directory that only you can read",
            )
        })
}

/// Returns the state directory as a wallet.
pub(crate) fn wallet() -> Result<FolderWallet> {
    root().map(FolderWallet::new)
}

/// Reads a file; `None` if there is none.
pub(crate) fn read(path: &Path) -> Result<Option<Vec<u8>>> {
    Ok(files::read(path)?)
}

/// Replaces a private file atomically and durably.
pub(crate) fn write(path: &Path, bytes: &[u8]) -> Result<()> {
    Ok(files::write(path, bytes)?)
}

/// Creates a private file durably. Returns `false` and changes nothing if it exists.
pub(crate) fn write_new(path: &Path, bytes: &[u8]) -> Result<bool> {
    Ok(files::write_new(path, bytes)?)
}

/// Writes a private file that the user has named. Replaces an existing one only with `force`.
pub(crate) fn write_unless_exists(path: &Path, bytes: &[u8], force: bool) -> Result<()> {
    if force {
        return write(path, bytes);
    }
    if write_new(path, bytes)? { Ok(()) } else { Err(exists_error(path)) }
}

/// The error for a file that cannot be used.
pub(crate) fn io_error(what: &'static str, path: &Path, error: &io::Error) -> CliError {
    StorageError::io(what, path, io::Error::new(error.kind(), error.to_string())).into()
}

/// The error for a file that would be replaced.
pub(crate) fn exists_error(path: &Path) -> CliError {
    CliError::usage(format!("{} exists already", path.display()), "choose another name, or replace it with --force")
}
