//! `voting members`: the organisation's standing list of members.

mod card;
mod edit;
mod import;
mod one;

use clap::Subcommand;
use serde_json::json;
use voting_gateway::api::{GroupColumn, MemberGroup, MemberItem};

use crate::consent::Consent;
use crate::context::Context;
use crate::exit::Result;
use crate::output::{fields, pluralize, table};

/// Keep a list of members, from which elections take their voters.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Import(Box<import::ImportArgs>),
    Show(ShowArgs),
    List(ListArgs),
    Add(Box<edit::AddArgs>),
    Edit(Box<edit::EditArgs>),
    Remove(edit::RemoveArgs),
    Card(card::CardArgs),
    Send(card::SendArgs),
    Code(card::CodeArgs),
    Enrol(card::EnrolArgs),
    Export(one::ExportArgs),
    Erase(one::EraseArgs),
    Delete(DeleteArgs),
}

/// Show the size of the member list, and its groups (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members show")]
struct ShowArgs {}

/// List members (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members list --group Section=Rowing
  voting members list --search lovelace --output json")]
struct ListArgs {
    /// Only the members in this group; repeat it for more. A member must be in one of the groups of each column named
    #[arg(long = "group", value_name = "COLUMN=VALUE")]
    groups: Vec<MemberGroup>,
    /// Only the members with all these words in their name, number or address
    #[arg(long, value_name = "WORDS")]
    search: Option<String>,
}

/// Delete the member list (administrators).
///
/// Elections keep their rolls, and earlier backups keep their copy of the list.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members delete")]
struct DeleteArgs {
    #[command(flatten)]
    consent: Consent,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let (out, members) = (&context.out, context.client()?.office().members());
    match args.command {
        Command::Import(args) => import::run(*args, &members, context).await,
        Command::Add(args) => edit::add(*args, &members, out).await,
        Command::Edit(args) => edit::edit(*args, &members, context).await,
        Command::Remove(args) => edit::remove(args, &members, out).await,
        Command::Card(args) => card::card(args, &members, context).await,
        Command::Send(args) => card::send(args, context).await,
        Command::Code(args) => card::code(args, context).await,
        Command::Enrol(args) => card::enrol(args, context).await,
        Command::Export(args) => one::export(args, &members, out).await,
        Command::Erase(args) => one::erase(args, &members, out).await,
        Command::Show(ShowArgs {}) => {
            let summary = members.summary().await?;
            out.result(&summary, || match &summary.imported_at {
                Some(at) => fields(&[("members", summary.total.to_string()), ("imported", at.clone())]) + &groups(&summary.columns),
                None => "There is no member list. `voting members import FILE` or `voting members add` creates one.".to_owned(),
            })
        }
        Command::List(args) => {
            let found = members.list(&args.groups, args.search.as_deref().unwrap_or_default()).await?;
            out.result(&found, || {
                if found.is_empty() {
                    return "No members match.".to_owned();
                }
                table(["member", "name", "email", "votes", "groups"], found.iter().map(row))
            })
        }
        Command::Delete(DeleteArgs { consent }) => {
            let total = members.summary().await?.total;
            let size = pluralize(total, "member", "members");
            consent.confirm(out, &format!("Delete the list of {size}? This cannot be undone."), "the list stays as it is")?;
            members.delete().await?;
            out.result(&json!({ "deleted": total }), || format!("Deleted the list of {size}."))
        }
    }
}

fn row(member: &MemberItem) -> [String; 5] {
    let groups: Vec<_> = member.groups.iter().map(|group| group.value.as_str()).filter(|value| !value.is_empty()).collect();
    [member.label.clone(), member.name.clone(), member.email.clone().unwrap_or_default(), member.weight.clone(), groups.join("; ")]
}

/// Formats a table of the groups, as `--group` takes them.
fn groups(columns: &[GroupColumn]) -> String {
    if columns.is_empty() {
        return String::new();
    }
    let rows = columns.iter().flat_map(|column| {
        column.groups.iter().map(|group| [MemberGroup::new(&column.name, &group.value).to_string(), group.members.to_string()])
    });
    format!("\n{}\n", table(["group", "members"], rows))
}
