//! `voting voters letters`: how many voters need a letter, and whether it has been sent.

use serde_json::json;
use voting_client::api::VoterReach;

use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;
use crate::output::{fields, pluralize};

/// Show how many voters need a letter, or mark the letters as sent (organisers).
///
/// `voting voters links` has what goes into the letters. A voter whose email bounces or whose link is replaced later needs a
/// new letter.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters letters \"Board 2026\"
  voting voters letters \"Board 2026\" --sent")]
pub(super) struct LettersArgs {
    /// The election or meeting: its title, its id, or a prefix of either
    election: String,
    /// Mark all letters that are needed now as sent
    #[arg(long)]
    sent: bool,
    /// Take all marks back
    #[arg(long, conflicts_with = "sent")]
    not_sent: bool,
}

pub(super) async fn run(args: LettersArgs, context: &Context) -> Result<()> {
    let election = managed(&context.client()?, &args.election).await?;
    let VoterReach { by_letter, letters_out, .. } =
        if args.sent || args.not_sent { election.mark_letters(args.sent).await? } else { election.reach().await? };
    context.out.result(&json!({ "needed": by_letter, "sent": letters_out }), || {
        let letters = |number| pluralize(number, "letter", "letters");
        fields(&[("needed", letters(by_letter)), ("sent", letters(letters_out))])
    })?;
    if letters_out < by_letter {
        let id = election.id();
        context.out.next(&[
            format!("save the links for a mail merge: voting voters links {id} --not-invited --out letters.csv"),
            format!("mark the letters as sent: voting voters letters {id} --sent"),
        ]);
    }
    Ok(())
}
