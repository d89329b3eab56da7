//! `voting meetings agenda`: lists, adds, changes, removes, moves and takes up the items of an agenda.

use std::path::PathBuf;

use clap::Subcommand;
use voting_client::api::full::Meeting;
use voting_client::api::{AgendaKind, ForAgainst, NewTopic};
use voting_client::draft_file::attach;
use voting_core::election::Phase;

use super::{ItemArg, MeetingArg, outline};
use crate::agenda::{find_item, numbered_items, own_vote};
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::documents::TextArgs;
use crate::exit::{CliError, Result};
use crate::meeting::resolve_meeting;
use crate::proceedings::{describe_amendment, quote};

/// List or change a meeting's agenda, or take up an item.
///
/// An item is a vote, which `voting meetings ask --later` adds, or a topic, such as a report.
#[derive(Debug, clap::Args)]
pub(super) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// List the items, with their amendments and decisions
    #[command(after_long_help = "Examples:\n  voting meetings agenda list \"Annual Meeting\"")]
    List(MeetingArg),
    Add(AddArgs),
    Edit(EditArgs),
    Remove(RemoveArgs),
    Move(MoveArgs),
    TakeUp(TakeUpArgs),
}

/// Add a topic to the end of the agenda (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings agenda add \"Annual Meeting\" --title \"The treasurer's report\" --attach accounts.pdf")]
struct AddArgs {
    #[command(flatten)]
    which: MeetingArg,
    /// Title
    #[arg(long)]
    title: String,
    #[command(flatten)]
    text: TextArgs,
    /// Attach a PDF; repeat it for more
    #[arg(long, value_name = "PDF")]
    attach: Vec<PathBuf>,
}

/// Change a topic, or let members vote against a sole candidate (organisers).
///
/// What you leave out stays. For any other change to a vote, use `voting meetings ask --replace`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings agenda edit \"Annual Meeting\" 2 --text-file report.txt --detach draft.pdf --attach accounts.pdf
  voting meetings agenda edit \"Annual Meeting\" Treasurer --for-against")]
struct EditArgs {
    #[command(flatten)]
    which: ItemArg,
    /// The new title
    #[arg(long)]
    title: Option<String>,
    #[command(flatten)]
    text: TextArgs,
    /// Attach a PDF, in place of any with the same name; repeat it for more
    #[arg(long, value_name = "PDF")]
    attach: Vec<PathBuf>,
    /// Remove the PDF with this name; repeat it for more
    #[arg(long, value_name = "NAME")]
    detach: Vec<String>,
    /// Put a candidate who stands alone as a motion
    #[arg(long, conflicts_with_all = ["title", "text", "text_file", "attach", "detach"])]
    for_against: bool,
}

/// Take a topic, or a vote that was never opened, off the agenda (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings agenda remove \"Annual Meeting\" \"Any other business\"")]
struct RemoveArgs {
    #[command(flatten)]
    which: ItemArg,
    #[command(flatten)]
    consent: Consent,
}

/// Move an item to another place on the agenda (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings agenda move \"Annual Meeting\" \"The treasurer's report\" --to 1")]
struct MoveArgs {
    #[command(flatten)]
    which: ItemArg,
    /// The number that it is to have
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u16).range(1..))]
    to: u16,
}

/// Put an item before the meeting, so that phones and the projector show it (organisers).
///
/// Calling a vote or moving an amendment does this too.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings agenda take-up \"Annual Meeting\" 2
  voting meetings agenda take-up \"Annual Meeting\" --none")]
struct TakeUpArgs {
    #[command(flatten)]
    which: MeetingArg,
    /// The item: its number on the agenda, its title, its id, or a prefix of either
    #[arg(required_unless_present = "none")]
    item: Option<String>,
    /// End the debate, so that no item is before the meeting
    #[arg(long, conflicts_with = "item")]
    none: bool,
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    let meeting = match args.command {
        Command::List(which) => client.meeting_full(resolve_meeting(&client, &which.meeting).await?).await?,
        Command::Add(args) => return add(args, &client, context).await,
        Command::Edit(args) => edit(args, &client, context).await?,
        Command::Remove(args) => remove(&args, &client, context).await?,
        Command::Move(args) => move_item(&args, &client, context).await?,
        Command::TakeUp(args) => return take_up(&args, &client, context).await,
    };
    context.out.result(&meeting.agenda, || outline::describe(&meeting))
}

async fn add(args: AddArgs, client: &Client, context: &Context) -> Result<()> {
    let meeting = args.which.managed(client).await?;
    let mut topic = NewTopic::new(args.title);
    topic.text = args.text.read()?;
    attach_all(&mut topic, &args.attach, client).await?;
    let item = meeting.add_topic(&topic).await?;
    let shown = meeting.show_full().await?;
    context.out.result(&item, || outline::describe(&shown))
}

async fn edit(args: EditArgs, client: &Client, context: &Context) -> Result<Meeting> {
    let (meeting, shown) = args.which.meeting.shown(client).await?;
    let item = find_item(&shown, &args.which.item, &context.out)?;
    let is_topic = item.kind == AgendaKind::Topic;
    if args.for_against && is_topic {
        return Err(CliError::usage(format!("`{}` is a topic, and has no candidate", item.title), "leave --for-against out"));
    }
    if args.for_against {
        meeting.vote(client.parse_id(&item.id)?).for_against(&ForAgainst::default()).await?;
        return Ok(meeting.show_full().await?);
    }
    let Some(old) = meeting.notice().await?.items.into_iter().find(|old| is_topic && old.id == item.id) else {
        let next = format!("give the whole question again: voting meetings ask {} --replace {} …", shown.id, item.id);
        return Err(CliError::usage(format!("`{}` is a vote", item.title), next));
    };
    if let Some(name) = args.detach.iter().find(|name| old.attachments.iter().all(|paper| paper.name != **name)) {
        let next = format!("`voting meetings notice {}` lists the papers", shown.id);
        return Err(CliError::usage(format!("`{}` has no paper `{name}`", item.title), next));
    }
    let mut topic = NewTopic::new(args.title.unwrap_or(old.title));
    topic.text = Some(args.text.read()?.unwrap_or(old.text));
    topic.attachments = Some(old.attachments.into_iter().filter(|paper| !args.detach.contains(&paper.name)).collect());
    attach_all(&mut topic, &args.attach, client).await?;
    Ok(meeting.replace_topic(&item.id, &topic).await?)
}

/// A new paper takes the place of an earlier one with its name, so that the command is safe to repeat.
async fn attach_all(topic: &mut NewTopic, paths: &[PathBuf], client: &Client) -> Result<()> {
    let mut new = Vec::new();
    for path in paths {
        new.push(attach(client, path).await?);
    }
    let papers = topic.attachments.get_or_insert_default();
    papers.retain(|paper| new.iter().all(|other| other.name != paper.name));
    papers.extend(new);
    Ok(())
}

async fn remove(args: &RemoveArgs, client: &Client, context: &Context) -> Result<Meeting> {
    let (meeting, shown) = args.which.meeting.shown(client).await?;
    let item = find_item(&shown, &args.which.item, &context.out)?;
    let vote = own_vote(&shown, item);
    if vote.is_some_and(|vote| vote.phase() != Ok(Phase::Draft)) {
        let next = format!("if it is still open, cancel it: voting meetings cancel-vote {} {} --reason TEXT", shown.id, item.id);
        return Err(CliError::usage(format!("the vote on `{}` has been opened, so it stays in the record", item.title), next));
    }
    args.consent.confirm(&context.out, &format!("Take `{}` off the agenda?", item.title), "the agenda stays as it is")?;
    if vote.is_none() {
        return Ok(meeting.remove_topic(&item.id).await?);
    }
    client.office().election(client.parse_id(&item.id)?).delete().await?;
    Ok(meeting.show_full().await?)
}

async fn move_item(args: &MoveArgs, client: &Client, context: &Context) -> Result<Meeting> {
    let (meeting, shown) = args.which.meeting.shown(client).await?;
    let moved = find_item(&shown, &args.which.item, &context.out)?.id.as_str();
    let mut order: Vec<&str> = numbered_items(&shown).into_iter().map(|item| item.id.as_str()).filter(|id| *id != moved).collect();
    let place = usize::from(args.to).saturating_sub(1);
    if place > order.len() {
        let next = format!("give --to a number from 1 to {}", order.len() + 1);
        return Err(CliError::usage(format!("the agenda has no place {}", args.to), next));
    }
    order.insert(place, moved);
    let now = meeting.order_agenda(order).await?;
    if now.phase() == Ok(Phase::Scheduled) && now.agenda != shown.agenda {
        let again = format!("to send it again: voting meetings mail {} --notice", now.id);
        context.out.warn(format!("members who already have the notice have the earlier order; {again}"));
    }
    Ok(now)
}

async fn take_up(args: &TakeUpArgs, client: &Client, context: &Context) -> Result<()> {
    let (meeting, shown) = args.which.shown(client).await?;
    let now = match args.item.as_deref().filter(|_| !args.none) {
        Some(typed) => meeting.take_up(&find_item(&shown, typed, &context.out)?.id).await?,
        None => meeting.end_debate().await?,
    };
    context.out.result(&now.floor, || match &now.floor {
        Some(floor) => {
            let amendment = floor.amendment.as_ref().map(|it| describe_amendment("Amendment", it)).unwrap_or_default();
            format!("Before the meeting: {}\n{}{amendment}", floor.title, quote(&floor.wording))
        }
        None => "No item is before the meeting.".to_owned(),
    })
}
