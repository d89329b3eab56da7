//! `voting meetings holders`: the chair as a holder of proxies, and representatives who are not members.

use clap::Subcommand;
use serde_json::json;
use voting_client::api::{NewRepresentative, ProxyChair, RepresentativeModel};
use voting_client::naming::is_same_title;
use voting_client::office::Meeting;

use super::MeetingArg;
use super::code::Access;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::table;

/// Let the chair, or people who are not members, hold proxies (organisers).
///
/// People who are not members are called representatives. They have no vote of their own, and need a meeting that was created with
/// --outside-holders. At the door and in written proxies, their label takes the place of a member's number.
#[derive(Debug, clap::Args)]
pub(super) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Show who takes proxies as the chair, and list the representatives
    #[command(after_long_help = "Examples:\n  voting meetings holders list \"Annual Meeting\"")]
    List(MeetingArg),
    Chair(ChairArgs),
    Add(AddArgs),
    Edit(EditArgs),
    NewCode(NewCodeArgs),
}

/// Say who takes proxies as the chair.
///
/// Members are offered this person first. The limits on one holder's proxies apply to the chair too.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings holders chair \"Annual Meeting\" 1042
  voting meetings holders chair \"Annual Meeting\" --none")]
struct ChairArgs {
    #[command(flatten)]
    which: MeetingArg,
    /// A member's number or email address, or a representative's label
    #[arg(required_unless_present = "none")]
    member: Option<String>,
    /// Stop offering the chair. Proxies that were granted stay
    #[arg(long, conflicts_with = "member")]
    none: bool,
}

/// Add a representative, whom any member can then give a proxy.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings holders add \"Annual Meeting\" --name \"Olga Berg\" --email olga@example.org")]
struct AddArgs {
    #[command(flatten)]
    which: MeetingArg,
    /// Their name
    #[arg(long)]
    name: String,
    /// The address to which their link is mailed once they hold a proxy
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,
    /// The language of their mails, such as de [default: the meeting's]
    #[arg(long)]
    language: Option<String>,
}

/// Correct a representative's name, address or language.
///
/// What you leave out stays. If the address changes, the link that went to the old one stops working.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings holders edit \"Annual Meeting\" \"Olga Berg\" --email o.berg@example.org")]
struct EditArgs {
    #[command(flatten)]
    which: RepresentativeArg,
    /// Their name
    #[arg(long)]
    name: Option<String>,
    /// Their address; an empty text removes it
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,
    /// The language of their mails, such as de
    #[arg(long)]
    language: Option<String>,
}

/// Give a representative a new access code and link, so that their earlier ones stop working.
///
/// `voting meetings code` hands out the present one.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings holders new-code \"Annual Meeting\" \"Olga Berg\"")]
struct NewCodeArgs {
    #[command(flatten)]
    which: RepresentativeArg,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Debug, clap::Args)]
struct RepresentativeArg {
    #[command(flatten)]
    meeting: MeetingArg,
    /// The representative: their label or their whole name
    representative: String,
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    let representative = match args.command {
        Command::List(which) => return list(&which, &client, context).await,
        Command::NewCode(args) => return new_code(&args, &client, context).await,
        Command::Chair(args) => {
            let holder = args.member.as_deref().filter(|_| !args.none);
            let chair = args.which.managed(&client).await?.set_proxy_chair(holder).await?;
            return context.out.result(&chair, || describe_chair(&chair));
        }
        Command::Add(args) => {
            let mut new = NewRepresentative::new(args.name, args.email.as_deref());
            new.language = args.language;
            args.which.managed(&client).await?.add_representative(&new).await?
        }
        Command::Edit(args) => {
            let (meeting, old) = args.which.find(&client).await?;
            let email = args.email.or(old.email).filter(|address| !address.is_empty());
            let mut new = NewRepresentative::new(args.name.unwrap_or(old.name), email.as_deref());
            new.language = args.language.or(old.language);
            meeting.correct_representative(&old.label, &new).await?
        }
    };
    context.out.result(&representative, || describe(std::slice::from_ref(&representative)))
}

async fn list(which: &MeetingArg, client: &Client, context: &Context) -> Result<()> {
    let meeting = which.managed(client).await?;
    let (chair, all) = (client.proxy_chair(meeting.id()).await?, meeting.representatives().await?);
    let text = || format!("{}\n{}", describe_chair(&chair), describe(&all));
    context.out.result(&json!({ "chair": chair, "representatives": all }), text)
}

async fn new_code(args: &NewCodeArgs, client: &Client, context: &Context) -> Result<()> {
    let (meeting, RepresentativeModel { label, name, .. }) = args.which.find(client).await?;
    args.consent.confirm(
        &context.out,
        &format!("Give {name} a new code? The old one stops working."),
        "the code stays as it is",
    )?;
    let to = meeting.replace_representative_link(&label).await?;
    context.out.note(
        "Any ballots cast with the old code still count. While a vote is open, members can replace them by voting themselves.",
    );
    let link = to.url.unwrap_or_else(|| format!("/vote/{}#{}", meeting.id(), to.code));
    Access { label, name, code: to.code, link }.print(client, &context.out)
}

impl RepresentativeArg {
    async fn find(&self, client: &Client) -> Result<(Meeting, RepresentativeModel)> {
        let (meeting, typed) = (self.meeting.managed(client).await?, self.representative.as_str());
        let mut found = meeting.representatives().await?;
        found.retain(|one| is_same_title(typed, &one.label) || is_same_title(typed, &one.name));
        let what = match found.as_slice() {
            [only] => return Ok((meeting, only.clone())),
            [] => format!("the meeting has no representative `{typed}`"),
            several => format!("{} representatives are called `{typed}`", several.len()),
        };
        Err(CliError::usage(what, format!("give a label from `voting meetings holders list {}`", meeting.id())))
    }
}

fn describe_chair(chair: &ProxyChair) -> String {
    match &chair.holder {
        Some(holder) if holder.name.is_empty() => format!("{} takes proxies as the chair.", holder.label),
        Some(holder) => format!("{} ({}) takes proxies as the chair.", holder.name, holder.label),
        None => "Nobody takes proxies as the chair.".to_owned(),
    }
}

fn describe(representatives: &[RepresentativeModel]) -> String {
    if representatives.is_empty() {
        return "The meeting has no representatives.".to_owned();
    }
    let rows = representatives.iter().map(|one| {
        let named_by = one.named_by.as_ref().map_or_else(|| "the office".to_owned(), |by| format!("{} {}", by.label, by.name));
        [one.label.clone(), one.name.clone(), one.email.clone().unwrap_or_default(), named_by]
    });
    table(["label", "representative", "email", "named by"], rows)
}
