//! Replaces `folders.rs` in the tests' build, so that a change to the pages or the manual does not recompile the gateway.
//!
//! `rust-embed` can do this too, but only for every debug build. Those of other programs must work without our sources.

use std::fs;
use std::path::Path;

use rust_embed as _; // other builds embed the folders with it
use tracing::error;
use walkdir::WalkDir;

const ADVICE: &str =
    "this build reads its pages from the folder it was built in; `make release` builds a program that carries them";

#[derive(Clone, Copy)]
pub(super) enum Folder {
    Application,
    Manual,
}

impl Folder {
    /// Returns the paths of all files, relative to the folder.
    pub(super) fn paths(self) -> Vec<String> {
        let mut paths = Vec::new();
        for entry in WalkDir::new(self.root()).follow_links(true) {
            match entry {
                Ok(entry) => {
                    if entry.file_type().is_file()
                        && let Ok(path) = entry.path().strip_prefix(self.root())
                    {
                        paths.push(path.to_string_lossy().replace('\\', "/"));
                    }
                }
                Err(error) => error!(%error, "{ADVICE}"),
            }
        }
        paths
    }

    /// `path` must never come from a request, because it could lead out of the folder.
    pub(super) fn read(self, path: &str) -> Option<Vec<u8>> {
        fs::read(self.root().join(path)).inspect_err(|error| error!(%error, path, "{ADVICE}")).ok()
    }

    fn root(self) -> &'static Path {
        Path::new(match self {
            Self::Application => concat!(env!("CARGO_MANIFEST_DIR"), "/web/dist"),
            Self::Manual => concat!(env!("CARGO_MANIFEST_DIR"), "/manual"),
        })
    }
}
