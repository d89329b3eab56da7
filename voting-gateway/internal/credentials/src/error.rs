//! Why keys cannot be made or sent.

use std::path::PathBuf;

use thiserror::Error;
use voting_client::error::StorageError;
use voting_cluster::deploy::KeyFileError;
use voting_core::election::Phase;
use voting_gateway_base::problem::LineError;

/// Why a list of voters cannot be used.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum ListError {
    /// These lines are invalid.
    #[error("the list has invalid lines")]
    Lines(Vec<LineError>),
    /// Only some voters have a member number.
    #[error("line {line} has no member number, and others have one")]
    NoNumber {
        /// The first line without one.
        line: u64,
    },
    /// A voter's label is not in the folder.
    #[error("line {line}: there is no key with the label `{label}`")]
    UnknownLabel {
        /// The voter's line.
        line: u64,
        /// The label.
        label: String,
    },
}

/// Why keys were not made, or a mailing ended early.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum CredentialError {
    /// A file of the folder cannot be used.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// A key file cannot be used.
    #[error(transparent)]
    Key(#[from] KeyFileError),
    /// A request to the gateway failed.
    #[error(transparent)]
    Client(#[from] voting_client::Error),
    /// A label is repeated or is an e-mail address. It is empty if there are no voters.
    #[error("`{0}` cannot be a label: there must be some, each once, and none an email address")]
    Label(String),
    /// The folder has no list of keys.
    #[error("{} has no public.json", .0.display())]
    NoKeys(PathBuf),
    /// Another mailing holds the folder's lock.
    #[error("another mailing is using this folder")]
    Busy,
    /// The election is not announced yet, or is over.
    #[error("nobody can vote in `{title}`: it is {phase}")]
    NotVoting {
        /// The election's title.
        title: String,
        /// Its phase.
        phase: Phase,
    },
    /// A voter's key is not on the roll.
    #[error("`{title}` does not know the key of `{label}`, so its link would not work")]
    NotRegistered {
        /// The election's title.
        title: String,
        /// The voter's label.
        label: String,
    },
    /// The roll on the ledger has voters whose keys are not in the folder.
    #[error("the roll of `{title}` has {roll} voters, but only {own} of them have a key from this folder")]
    OtherVoters {
        /// The election's title.
        title: String,
        /// The number of voters on the roll.
        roll: u64,
        /// The number of keys in the folder.
        own: u64,
    },
    /// The gateway hides the ledger, so the roll cannot be checked. This is the election's title.
    #[error("the roll of `{0}` cannot be checked: the server says that voting has begun, and hides the ledger until the result")]
    RollHidden(String),
    /// The mail settings have no transport.
    #[error("there is no mail server")]
    NoMailServer,
    /// The mail server is unreachable, or rejects this sender.
    #[error("no mail goes out: {0}")]
    MailClosed(String),
    /// A vote has no links of its own. This is its title.
    #[error("`{0}` is one vote of a meeting, and members get one link for the whole meeting")]
    VoteOfMeeting(String),
}
