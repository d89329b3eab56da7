//! `voting elections copy`: `draft` and `create --file` in one step.

use std::path::Path;

use serde_json::Value;
use voting_client::draft_file::{DraftFile, DraftText};
use voting_core::Timestamp;

use super::ElectionArg;
use super::create::describe_new;
use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::local_time::parse_time;
use crate::naming::managed;

/// The keys of an election's file that a copy does not take over.
const NOT_COPIED: [&str; 5] = ["id", "version", "start_date", "end_date", "timing"];

/// Create a draft with another election's questions and rules (organisers).
///
/// The copy has no voters, and none of the earlier times. With --starts or --closes it opens and closes by itself; otherwise you
/// do that. To edit it first, write it to a file with `voting elections draft`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections copy \"Board 2026\" --title \"Board 2027\"
  voting elections copy \"Board 2026\" --title \"Board 2027\" --starts +1d --closes +8d")]
pub(super) struct Args {
    #[command(flatten)]
    which: ElectionArg,
    /// The title of the new election
    #[arg(long, value_name = "TEXT")]
    title: String,
    /// When voting opens [default with --closes: now]
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    starts: Option<Timestamp>,
    /// When voting closes [default with --starts: +7d]
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    closes: Option<Timestamp>,
}

pub(super) async fn run(client: &Client, context: &Context, args: &Args) -> Result<()> {
    let earlier = managed(client, &args.which.election).await?.id();
    let template = DraftText::of(client, earlier).await?;
    let mut fields = template.json().as_object().cloned().unwrap_or_default();
    for key in NOT_COPIED {
        fields.remove(key);
    }
    fields.insert("title".to_owned(), Value::String(args.title.clone()));
    for (key, time) in [("start_date", args.starts), ("end_date", args.closes)] {
        if let Some(time) = time {
            fields.insert(key.to_owned(), Value::String(time.to_string()));
        }
    }
    let file = DraftFile::parse(Path::new("the copy"), format!("{:#}", Value::Object(fields)).as_bytes())?;
    let copy = file.create(client, None).await?.election;
    let text = describe_new(&copy, &context.out)?;
    context.out.result(&copy.full, || text)?;
    for warning in template.differences().iter().chain(&file.warnings()) {
        context.out.warn(warning);
    }
    for note in template.notes() {
        context.out.note(format!("the copy was made from the election's file, which notes: {note}"));
    }
    context.out.note(format!("to take over the voters too: voting voters fill {} --from {earlier}", copy.id));
    Ok(())
}
