//! This program's version.

use voting_cluster::membership::Build;

/// The commit that this program was built from, if known.
pub(crate) const COMMIT: Option<&str> = if env!("VOTING_COMMIT").is_empty() { None } else { Some(env!("VOTING_COMMIT")) };

/// Returns this program's version and commit.
pub(crate) fn build() -> Build {
    Build { version: env!("CARGO_PKG_VERSION").to_owned(), commit: COMMIT.map(str::to_owned) }
}
