//! The input of a count.

use crate::Digest;
use crate::formats::ballots::BallotFile;

/// A parsed ballot file with its name and hash.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Source {
    /// Its name, without the directory.
    pub name: String,
    /// SHA-256 of its bytes, as `sha256sum` prints it.
    pub digest: Digest,
    /// Its parsed content.
    pub file: BallotFile,
}
