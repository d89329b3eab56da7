//! `--election`, with which scripts for earlier releases name the election after a file.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};

/// Lets a command take `PATH --election ELECTION` as well as `ELECTION PATH`.
#[derive(Debug, clap::Args)]
pub(super) struct ElectionFlag {
    #[arg(long = "election", short = 'e', value_name = "ELECTION", hide = true)]
    election_flag: Option<String>,
}

impl ElectionFlag {
    /// Takes the command's positional arguments. With the flag, there is only the first, and that is the path.
    pub(super) fn election_and_path(&self, first: &OsStr, second: Option<&Path>) -> (String, PathBuf) {
        let election = self.election_flag.clone().unwrap_or_else(|| first.to_string_lossy().into_owned());
        (election, second.unwrap_or_else(|| Path::new(first)).to_owned())
    }
}
