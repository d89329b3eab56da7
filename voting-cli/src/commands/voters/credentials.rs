//! `voting voters credentials`: generates voters' keys offline.
//!
//! ```text
//!   DIR/0001.key      one voter's key
//!   DIR/public.json   labels and public keys, for the organiser
//!   DIR/voters.csv    each label's name and e-mail address; never leaves this machine
//!   DIR/sent-E.jsonl  the e-mails sent for election E
//! ```

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use serde_json::json;
use voting_cluster::deploy::{generate_key, write_key};
use voting_core::crypto::PublicKey;
use voting_core::text::cell_of;
use voting_gateway::mail::Recipient;

use super::read_file;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::keys::key_file_error;
use crate::output::{fields, pluralize};
use crate::state;

/// The contents of `public.json`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PublicList {
    pub(super) credentials: Vec<Credential>,
}

/// One voter in `public.json`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Credential {
    pub(super) label: String,
    pub(super) key: PublicKey,
}

/// The file with the public keys.
pub(super) const PUBLIC_FILE: &str = "public.json";
/// The file that maps labels to people.
pub(super) const VOTERS_FILE: &str = "voters.csv";
/// Maximum number of invalid lines to print.
const LISTED_MAX: usize = 20;

/// Generate voters' keys offline: one file per voter, and a list of the public keys (credential authority).
///
/// Run this on a machine without a gateway. Give the list of public keys to the organiser. Give each voter their key, by e-mail
/// with `voting voters send` or as a file over a private channel. These voters need no account, and once the roll is frozen
/// nobody else can vote in their place.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters credentials --labels members.xlsx -o ./credentials    a membership list, to send keys by mail
  voting voters credentials --count 200 -o ./credentials          labels 0001 to 0200
  voting voters credentials --labels members.txt -o ./credentials     a label on each line, such as a member's number")]
pub(super) struct CredentialsArgs {
    /// Number of keys to generate, labelled by number
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000_000), required_unless_present = "labels", conflicts_with = "labels")]
    count: Option<u32>,
    /// A file with one label per line, or a membership list with e-mail addresses, which stay on this machine. Member numbers
    /// become the labels; without them, voters are numbered
    #[arg(long, value_name = "FILE")]
    labels: Option<PathBuf>,
    /// The folder, which must not exist yet
    #[arg(long, short, value_name = "DIR")]
    out: PathBuf,
}

/// Returns the key file of the voter with this position in the list, from 1.
pub(super) fn key_file(folder: &Path, number: usize) -> PathBuf {
    folder.join(format!("{number:04}.key"))
}

pub(super) fn run(args: &CredentialsArgs, context: &Context) -> Result<()> {
    let voters = match (&args.labels, args.count) {
        (Some(path), _) => read_voters(path)?,
        (None, count) => (1..=count.unwrap_or_default()).map(numbered).collect(),
    };
    let mut seen = HashSet::new();
    let wrong = voters.iter().map(|voter| &voter.label).find(|label| label.contains('@') || !seen.insert(label.as_str()));
    if let Some(label) = wrong.or(voters.is_empty().then_some(&String::new())) {
        let what = format!("`{label}` cannot be a label: there must be some, each once, and none an e-mail address");
        return Err(CliError::usage(what, "number the voters, and keep who has which number elsewhere"));
    }
    std::fs::create_dir(&args.out).map_err(|error| state::io_error("make", &args.out, &error))?;
    let has_addresses = voters.iter().any(|voter| voter.address.is_some());
    if has_addresses {
        state::write(&args.out.join(VOTERS_FILE), list_of(&voters).as_bytes())?;
    }
    let mut list = PublicList { credentials: Vec::with_capacity(voters.len()) };
    for (number, voter) in (1..).zip(voters) {
        let key = generate_key().map_err(key_file_error)?;
        write_key(&key_file(&args.out, number), &key).map_err(key_file_error)?;
        list.credentials.push(Credential { label: voter.label, key: key.public() });
    }
    let path = args.out.join(PUBLIC_FILE);
    let text = serde_json::to_vec_pretty(&list).map_err(|error| state::damaged(&path, error.to_string()))?;
    state::write(&path, &text)?;
    let made = list.credentials.len() as u64;
    context.out.result(&json!({ "credentials": made, "list": path, "keys": args.out }), || {
        let next = if has_addresses {
            "Give the list to whoever sets up the election. Once it is announced, send the keys: voting voters send"
        } else {
            "Hand out the key files, each to its voter alone, and keep none. Give the list to whoever sets up the election."
        };
        format!("{}{next}\n", fields(&[("made", pluralize(made, "key", "keys")), ("list", path.display().to_string())]))
    })
}

fn numbered(number: u32) -> Recipient {
    Recipient { label: format!("{number:04}"), ..Recipient::default() }
}

/// Voters from a file: labels alone, one on each line, or a list with mail addresses.
fn read_voters(path: &Path) -> Result<Vec<Recipient>> {
    let bytes = read_file(path)?;
    if let Some(text) = std::str::from_utf8(&bytes).ok().filter(|text| !text.contains('@')) {
        let labels = text.lines().map(str::trim).filter(|line| !line.is_empty());
        return Ok(labels.map(|label| Recipient { label: label.to_owned(), ..Recipient::default() }).collect());
    }
    let mut voters = read_list(path, &bytes)?;
    // Servers see the labels, so labels must not identify people.
    if voters.iter().all(|voter| voter.label.contains('@')) {
        for (number, voter) in (1..).zip(&mut voters) {
            voter.label = numbered(number).label;
        }
    }
    if let Some(voter) = voters.iter().find(|voter| voter.label.contains('@')) {
        let what = format!("{}: line {} has no member number, and others have one", path.display(), voter.line);
        return Err(CliError::usage(what, "fill it in, or leave out the column: then voters are numbered"));
    }
    Ok(voters)
}

/// Reads a list with mail addresses.
pub(super) fn read_list(path: &Path, bytes: &[u8]) -> Result<Vec<Recipient>> {
    Recipient::read_list(bytes).map_err(|errors| {
        let lines = errors.iter().take(LISTED_MAX).map(|error| format!("\n  line {}: {}", error.line, error.message));
        let what = format!("{} is not acceptable:{}", path.display(), lines.collect::<String>());
        CliError::usage(what, "correct that in the list, and run the command again")
    })
}

/// Formats the voters as CSV that [`read_list`] can read back.
fn list_of(voters: &[Recipient]) -> String {
    let row = |(number, voter): (usize, &Recipient)| {
        let Recipient { label, name, address, language, postal, .. } = voter.clone();
        let [address, language, postal] = [address, language, postal].map(Option::unwrap_or_default);
        [label, name, address, language, postal, format!("{number:04}.key")]
    };
    table(["label", "name", "email", "language", "postal_address", "file"], (1..).zip(voters).map(row))
}

/// Formats a CSV table.
pub(super) fn table<const N: usize>(headings: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    let rows = rows.into_iter().map(|row| row.map(|text| cell(&text)));
    std::iter::once(headings.map(str::to_owned)).chain(rows).map(|row| row.join(",") + "\r\n").collect()
}

/// Escapes a cell, so that a spreadsheet sees neither a formula nor a separator in it.
fn cell(text: &str) -> String {
    let text = cell_of(text);
    if text.contains([',', ';', '\t', '"', '\n', '\r']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_kept_of_voters_is_read_again() {
        let ann = Recipient {
            line: 2,
            label: "17".to_owned(),
            name: "=Lee, \"Ann\"".to_owned(),
            address: Some("ann@example.org".to_owned()),
            language: Some("de".to_owned()),
            postal: Some("1 High Street\nExample".to_owned()),
        };
        let ben = Recipient { line: 4, label: "0018".to_owned(), name: "Ben".to_owned(), ..Recipient::default() };
        let voters = vec![ann, ben];
        assert_eq!(read_list(Path::new("voters.csv"), list_of(&voters).as_bytes()).unwrap(), voters);
    }
}
