//! The built web application and the manual, compiled into the program.

use std::borrow::Cow;

use rust_embed::RustEmbed;

#[derive(RustEmbed)]
#[folder = "web/dist"]
struct Application;

#[derive(RustEmbed)]
#[folder = "manual"]
struct Manual;

#[derive(Clone, Copy)]
pub(super) enum Folder {
    Application,
    Manual,
}

impl Folder {
    /// Returns the paths of all files, relative to the folder.
    pub(super) fn paths(self) -> Vec<String> {
        match self {
            Self::Application => Application::iter().map(Cow::into_owned).collect(),
            Self::Manual => Manual::iter().map(Cow::into_owned).collect(),
        }
    }

    pub(super) fn read(self, path: &str) -> Option<Vec<u8>> {
        let file = match self {
            Self::Application => Application::get(path),
            Self::Manual => Manual::get(path),
        };
        Some(file?.data.into_owned())
    }
}
