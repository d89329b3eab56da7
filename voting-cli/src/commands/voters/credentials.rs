//! `voting voters credentials`: generates voters' keys offline.

use std::path::{Path, PathBuf};

use serde_json::json;
use voting_gateway::credentials::{self, CredentialError, CredentialFolder, ListError, PUBLIC_FILE};

use super::read_file;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::keys::key_file_error;
use crate::lists::describe_ignored;
use crate::output::{Output, fields, pluralize};
use crate::server::invalid_config;

/// Maximum number of invalid lines to print.
const LISTED_MAX: usize = 20;

/// Generate voters' keys offline: one file per voter, and a list of the public keys (credential authority).
///
/// Run this on a machine without a gateway. Give the list of public keys to the organiser and to nobody else, because it tells
/// whose each ballot is. Give each voter their key, by email with `voting voters send` or as a file over a private channel. These voters need no account, and once the roll is frozen
/// nobody else can vote in their place.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters credentials --file members.xlsx -o ./credentials    a membership list, to send keys by mail
  voting voters credentials --count 200 -o ./credentials            labels 0001 to 0200
  voting voters credentials --file members.txt -o ./credentials     a label on each line, such as a member's number")]
pub(super) struct CredentialsArgs {
    /// Number of keys to generate, labelled by number
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000_000), required_unless_present = "labels", conflicts_with = "labels")]
    count: Option<u32>,
    /// A file with one label per line, or a membership list with email addresses, which stay on this machine. Member numbers
    /// become the labels; without them, voters are numbered
    #[arg(long = "file", alias = "labels", value_name = "FILE")]
    labels: Option<PathBuf>,
    /// The folder, which must not exist yet
    #[arg(long, short, value_name = "DIR")]
    out: PathBuf,
}

pub(super) fn run(args: &CredentialsArgs, context: &Context) -> Result<()> {
    let voters = match (&args.labels, args.count) {
        (Some(path), _) => {
            let list = read_file(path)?;
            credentials::notes_on_voters(&list).into_iter().for_each(|note| context.out.warn(note));
            let voters = credentials::read_voters(&list).map_err(|error| list_error(path, &error))?;
            print_ignored(&list, &context.out);
            voters
        }
        (None, count) => credentials::numbered_voters(count.unwrap_or_default()),
    };
    CredentialFolder::create(&args.out, &voters)?;
    let (made, path) = (voters.len() as u64, args.out.join(PUBLIC_FILE));
    context.out.result(&json!({ "credentials": made, "list": path, "keys": args.out }), || {
        let next = if voters.iter().any(|voter| voter.address.is_some()) {
            "Give the list to whoever sets up the election. Once it is announced, send the keys: voting voters send"
        } else {
            "Hand out the key files, each to its voter alone, and keep none. Give the list to whoever sets up the election."
        };
        let rows = fields(&[("made", pluralize(made, "key", "keys")), ("list", path.display().to_string())]);
        format!("{rows}{next}\nDo not publish the list: it tells whose each ballot is.\n")
    })
}

/// Prints the parts of a list that are not read to standard error, even with `--quiet`.
pub(super) fn print_ignored(list: &[u8], out: &Output) {
    if let Some(ignored) = credentials::ignored_in_list(list) {
        out.instruct(describe_ignored(Some(&ignored)).trim());
    }
}

/// Adds advice to an error in the list at `path`.
pub(super) fn list_error(path: &Path, error: &ListError) -> CliError {
    let path = path.display();
    match error {
        ListError::Lines(errors) => {
            let lines = errors.iter().take(LISTED_MAX).map(|error| format!("\n  line {}: {}", error.line, error.message));
            let what = format!("{path} is invalid:{}", lines.collect::<String>());
            CliError::usage(what, "correct that in the list, and run the command again")
        }
        ListError::NoNumber { .. } => {
            CliError::usage(format!("{path}: {error}"), "fill it in, or leave out the column: then voters are numbered")
        }
        _ => CliError::usage(format!("{path}: {error}"), format!("give voters the labels that they have in {PUBLIC_FILE}")),
    }
}

impl From<CredentialError> for CliError {
    fn from(error: CredentialError) -> Self {
        let (exit, next) = match error {
            CredentialError::Storage(error) => return error.into(),
            CredentialError::Client(error) => return error.into(),
            CredentialError::Key(error) => return key_file_error(error),
            CredentialError::NoMailServer => return invalid_config(format!("mail: {error}")),
            CredentialError::Busy => {
                return Self::failure("another `voting voters send` is using this folder", "wait until it is done, or stop it");
            }
            CredentialError::Label(_) => (Exit::Usage, "number the voters, and keep a separate record of who has which number"),
            CredentialError::NoKeys(_) => (Exit::Usage, "give the folder that `voting voters credentials` made"),
            CredentialError::NotVoting { .. } => {
                (Exit::Refused, "send the keys once the election is announced, and before it closes")
            }
            CredentialError::VoteOfMeeting(_) => (Exit::Usage, "name the meeting instead of its vote"),
            CredentialError::NotRegistered { .. } => (Exit::Refused, "use the folder whose keys were registered for this election"),
            CredentialError::OtherVoters { .. } => {
                (Exit::Verification, "nothing was sent; ask the office who the others are, and add --accept-roll if they may vote")
            }
            CredentialError::RollHidden(_) => (
                Exit::Refused,
                "nothing was sent; ask the office who has voted before the invitations, and add --accept-roll if that is in order",
            ),
            CredentialError::MailClosed(_) => {
                (Exit::Unreachable, "fix that, and run the same command again: nobody gets a second mail")
            }
            _ => (Exit::Failure, "report this"),
        };
        Self::new(exit, error, next)
    }
}
