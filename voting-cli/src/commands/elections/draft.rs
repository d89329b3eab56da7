//! `voting elections draft`: writes an election to a file.

use std::path::PathBuf;

use serde_json::json;
use voting_client::draft_file::DraftText;

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::files;
use crate::naming::resolve;
use crate::output::Format;

/// Write an election to a file that you can edit and apply.
///
/// The file of a draft changes that draft. The file of any other election is a template for a new one: without withdrawn
/// candidates, and with each post that took nominations waiting for new ones. Without an election, you get a short example to start
/// from. The file has the questions and all rules, but not the voters.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections draft -o board.toml                    an example to start from
  voting elections draft \"Board 2026\" -o board.toml
  voting elections apply board.toml")]
pub(super) struct Args {
    /// The election: its title, its id, or a prefix of either
    election: Option<String>,
    /// The file to write: JSON if its name ends in .json, and otherwise TOML [default: stdout]
    #[arg(long, short = 'o', value_name = "FILE")]
    out: Option<PathBuf>,
    /// Overwrite an existing file
    #[arg(long, requires = "out")]
    force: bool,
}

pub(super) async fn run(client: &Client, context: &Context, args: &Args) -> Result<()> {
    let text = match &args.election {
        Some(typed) => DraftText::of(client, resolve(client, typed).await?).await?,
        None => DraftText::starter(),
    };
    for note in text.notes() {
        context.out.note(note);
    }
    for difference in text.differences() {
        context.out.warn(difference);
    }
    let Some(path) = &args.out else {
        return match context.out.format() {
            Format::Json => context.out.result(text.json(), String::new),
            _ => context.out.raw(text.toml().as_bytes()),
        };
    };
    let is_json = path.extension().is_some_and(|end| end.eq_ignore_ascii_case("json"));
    files::write(path, if is_json { format!("{:#}\n", text.json()) } else { text.toml().to_owned() }, args.force)?;
    let file = path.display().to_string();
    context
        .out
        .result(&json!({ "file": file }), || format!("Wrote {file}. Edit it, and then run:\n  voting elections apply {file}"))
}
