//! `voting voters list`: who is on the roll, who was invited, and who has voted.

use std::path::PathBuf;

use serde_json::json;
use voting_client::office::{MailState, RollEntry};
use voting_gateway::credentials::roll_csv;

use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::naming::managed;
use crate::output::{pluralize, table_of};
use crate::state;

/// List the voters: their addresses, whether their invitation has reached them, and whether they have voted (organisers).
///
/// It never shows how anybody voted. The column `invitation` is about `voting voters invite`; a link that was mailed to one voter
/// alone is on their card, `voting members card`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters list \"Board 2026\"
  voting voters list \"Board 2026\" --search \"ann lee\"
  voting voters list \"Board 2026\" --bounced
  voting voters list \"Board 2026\" --not-voted --out to-call.csv
  voting voters list \"Board 2026\" --not-invited --output json | jq -r '.voters[].label'")]
pub(super) struct ListArgs {
    /// The election or meeting: its title, its id, or a prefix of either
    election: String,
    /// Only the voters whose number, name or email address has all these words
    #[arg(long, value_name = "WORDS")]
    search: Option<String>,
    #[command(flatten)]
    filter: Filter,
    /// Write the list, with postal addresses, to a CSV file that only you can read
    #[arg(short = 'o', long = "out", alias = "csv", value_name = "FILE")]
    csv: Option<PathBuf>,
    /// Replace the file if it exists
    #[arg(long, requires = "csv")]
    force: bool,
}

#[derive(Debug, clap::Args)]
struct Filter {
    /// Only those whom no invitation has reached, for whatever reason
    #[arg(long)]
    not_invited: bool,
    /// Only those whose address does not work, with the mail server's reason
    #[arg(long)]
    bounced: bool,
    /// Only those who have no email address
    #[arg(long, conflicts_with = "bounced")]
    no_address: bool,
    /// Only those who have voted
    #[arg(long)]
    voted: bool,
    /// Only those who have not voted, and were not struck from the roll
    #[arg(long, conflicts_with = "voted")]
    not_voted: bool,
}

impl Filter {
    /// Refuses a filter that asks for something that this roll does not tell.
    fn check(&self, voter: &RollEntry) -> Result<()> {
        if (self.voted || self.not_voted) && voter.has_voted.is_none() {
            let what = "the roll of a draft, a cancelled election or a meeting does not say who has voted";
            return Err(CliError::usage(what, "leave out --voted and --not-voted, or name one of the meeting's votes"));
        }
        if self.not_invited && voter.invitation.is_none() {
            return Err(invitations_unknown());
        }
        Ok(())
    }

    fn admits(&self, voter: &RollEntry) -> bool {
        let has_bounced = voter.undeliverable.is_some() || voter.invitation == Some(MailState::Bounced);
        let conditions = [
            (self.not_invited, voter.invitation.is_some_and(MailState::is_missing)),
            (self.bounced, has_bounced),
            (self.no_address, voter.email.is_none()),
            (self.voted, voter.has_voted == Some(true)),
            (self.not_voted, voter.has_voted == Some(false) && !voter.struck),
        ];
        conditions.into_iter().all(|(is_asked, holds)| !is_asked || holds)
    }
}

pub(super) async fn run(args: ListArgs, context: &Context) -> Result<()> {
    let election = managed(&context.client()?, &args.election).await?;
    let mut voters = election.voters(args.search.as_deref()).await?;
    voters.iter().try_for_each(|voter| args.filter.check(voter))?;
    let is_roll_empty = voters.is_empty() && args.search.is_none();
    voters.retain(|voter| args.filter.admits(voter));
    let count = voters.len() as u64;
    if let Some(path) = &args.csv {
        state::write_unless_exists(path, roll_csv(&voters).as_bytes(), args.force)?;
        let file = path.display().to_string();
        let wrote = || format!("wrote {} to {file}", pluralize(count, "voter", "voters"));
        return context.out.result(&json!({ "file": file, "count": count }), wrote);
    }
    context.out.result(&json!({ "voters": voters }), || describe(&voters, args.filter.bounced))?;
    context.out.note(if is_roll_empty { "nobody is on the roll".to_owned() } else { pluralize(count, "voter", "voters") });
    Ok(())
}

/// The error for `--not-invited` if the mailings cannot be read.
pub(super) fn invitations_unknown() -> CliError {
    let next = "name the meeting instead of one of its votes; a token needs the scope `mail`";
    CliError::new(Exit::Refused, "the server does not say who was invited", next)
}

/// A column's heading, and its cell for a voter.
type Column = (&'static str, fn(&RollEntry) -> Option<String>);

/// Leaves out the columns that say nothing.
fn describe(voters: &[RollEntry], with_reasons: bool) -> String {
    if voters.is_empty() {
        return String::new();
    }
    let is_weighted = voters.iter().any(|voter| voter.weight != "1");
    let all: [Column; 7] = [
        ("voter", |voter| Some(voter.label.clone())),
        ("name", |voter| Some(voter.name.clone()).filter(|name| !name.is_empty())),
        ("email", |voter| voter.email.clone().filter(|email| *email != voter.label)),
        ("votes", |voter| Some(voter.weight.clone())),
        ("invitation", |voter| voter.invitation.map(|state| state.as_str().replace('-', " "))),
        ("voted", |voter| voter.turnout().map(str::to_owned)),
        ("why", |voter| voter.undeliverable.clone()),
    ];
    let is_shown = |(heading, cell): &Column| match *heading {
        "votes" => is_weighted,
        "why" => with_reasons,
        _ => voters.iter().any(|voter| cell(voter).is_some()),
    };
    let columns: Vec<Column> = all.into_iter().filter(is_shown).collect();
    let headings: Vec<&str> = columns.iter().map(|(heading, _)| *heading).collect();
    // A line break in a cell would look like another voter.
    let row = |voter: &RollEntry| -> Vec<String> {
        columns.iter().map(|(_, cell)| cell(voter).unwrap_or_default().replace('\n', " ")).collect()
    };
    table_of(&headings, voters.iter().map(row))
}
