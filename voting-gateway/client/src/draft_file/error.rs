//! What can go wrong with a draft file.

use std::fmt;
use std::path::{Path, PathBuf};

use voting_api::FileKind;
use voting_ballot_files::rules::RulesFileError;
use voting_core::ElectionId;
use voting_core::election::Phase;

use super::changes::Change;
use super::place::Place;
use crate::error::{Error, StorageError};

/// Why a draft file cannot be read, written or applied, and which of its lines that is about.
#[derive(Debug)]
pub struct DraftError(Box<(Fault, Option<Place>)>);

/// What is wrong.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Fault {
    /// The file's syntax, a key or a value is wrong.
    #[error("{0}")]
    Mistake(String),
    /// A file is too large.
    #[error("{} is larger than the limit of {} kB", .path.display(), .limit / 1_000)]
    TooLarge {
        /// The file.
        path: PathBuf,
        /// The most bytes that it may have.
        limit: usize,
    },
    /// A file is in a format such as Word's.
    #[error("{} is not plain text", .path.display())]
    NotText {
        /// The file.
        path: PathBuf,
    },
    /// A candidate has two photos, or two statements.
    #[error("{} is a second {} for the same candidate", .path.display(), .kind.as_str())]
    SecondFile {
        /// The second one.
        path: PathBuf,
        /// What it is.
        kind: FileKind,
    },
    /// A file of rules or a table of labels has a mistake.
    #[error("{}: {error}", .path.display())]
    Rules {
        /// The file.
        path: PathBuf,
        /// The mistake.
        error: RulesFileError,
    },
    /// A question names rules that are neither in a file nor saved.
    #[error("there is no file {}, and no saved rules have this name", .path.display())]
    NoRules {
        /// The file.
        path: PathBuf,
        /// The names of the saved rules.
        saved: Vec<String>,
    },
    /// The gateway has not taken a file.
    #[error("{}: {error}", .path.display())]
    Upload {
        /// The file.
        path: PathBuf,
        /// The reason.
        error: Error,
    },
    /// A request has failed, or a file cannot be read.
    #[error(transparent)]
    Client(Error),
    /// Files describe only elections.
    #[error("`{title}` is a meeting or one of its votes, and a file can describe only an election")]
    Meeting {
        /// Its title.
        title: String,
    },
    /// The election is no draft any more.
    #[error("`{title}` has been {}, so a file cannot change it", describe_end(.phase))]
    Announced {
        /// The election.
        id: ElectionId,
        /// Its title.
        title: String,
        /// Its phase.
        phase: Phase,
    },
    /// A change would make the trustees start again.
    #[error("the trustees of `{title}` have begun their key ceremony, and a change would start it again")]
    CeremonyBegun {
        /// The election's title.
        title: String,
    },
    /// The draft is not as it was when the file was written from it, or was last applied with this wallet.
    #[error("the draft `{title}` has changes that this file does not know of; applying the file would do this:{}", lines(.changes))]
    ChangedMeanwhile {
        /// The draft.
        id: ElectionId,
        /// Its title.
        title: String,
        /// What the file would change.
        changes: Vec<Change>,
    },
    /// The file has no id, and its title is not enough.
    #[error("several drafts have this title:{}", lines(.ids))]
    SeveralDrafts {
        /// Their ids.
        ids: Vec<ElectionId>,
    },
}

impl Fault {
    /// The file on this machine that it is about.
    pub(super) fn file(&self) -> Option<&Path> {
        match self {
            Self::TooLarge { path, .. }
            | Self::NotText { path }
            | Self::SecondFile { path, .. }
            | Self::Rules { path, .. }
            | Self::NoRules { path, .. }
            | Self::Upload { path, .. }
            | Self::Client(Error::Storage(StorageError::Io { path, .. })) => Some(path.as_path()),
            _ => None,
        }
    }
}

fn describe_end(phase: &Phase) -> &'static str {
    if *phase == Phase::Cancelled { "cancelled" } else { "announced" }
}

fn lines(items: &[impl fmt::Display]) -> String {
    items.iter().map(|item| format!("\n  {item}")).collect()
}

impl DraftError {
    /// What is wrong.
    #[must_use]
    pub fn fault(&self) -> &Fault {
        &self.0.0
    }

    /// Where it is, if it is in the draft file.
    #[must_use]
    pub fn place(&self) -> Option<&Place> {
        self.0.1.as_ref()
    }

    /// Takes it apart, for a front end that words its own messages.
    #[must_use]
    pub fn into_parts(self) -> (Fault, Option<Place>) {
        *self.0
    }

    pub(super) fn at(mut self, place: Option<Place>) -> Self {
        self.0.1 = place;
        self
    }
}

impl From<Fault> for DraftError {
    fn from(fault: Fault) -> Self {
        Self(Box::new((fault, None)))
    }
}

impl From<Error> for DraftError {
    fn from(error: Error) -> Self {
        Fault::Client(error).into()
    }
}

impl fmt::Display for DraftError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.place() {
            Some(place) => f.write_str(&place.frame(self.fault())),
            None => write!(f, "{}", self.fault()),
        }
    }
}

impl std::error::Error for DraftError {}
