//! `voting meetings notice`: shows the notice, saves its calendar entry and its papers, and changes its time and place.

use std::path::{Path, PathBuf};

use serde::Serialize;
use voting_client::api::{AttachmentModel, MeetingNotice, NoticeChange, NoticeItem, NoticeQuestion};
use voting_client::{Link, ViewingLink};
use voting_core::{Digest, ElectionId, Timestamp};
use voting_gateway_statements::quorum::first_call;
use voting_wording::Language;

use super::show::{describe_rules, in_one_line};
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::documents::Saved;
use crate::exit::{CliError, Exit, Result};
use crate::files;
use crate::local_time::{format_relative, format_reported, parse_time};
use crate::meeting::resolve_meeting;
use crate::naming::readable;
use crate::output::fields;
use crate::proceedings::quote;
use crate::question::{describe_proxies, indented};

const CHANGE: &str = "Changes (organisers)";

/// Show a meeting's notice, save its calendar entry or its papers, or change its time or place.
///
/// The notice has the agenda with all wordings, candidates and papers. Time and place can change until the meeting opens. Members
/// who were invited by mail are then told, and their links, proxies and early ballots stay valid.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings notice \"Annual Meeting\"
  voting meetings notice 'https://vote.example.org/vote/3f9a…#…' --calendar meeting.ics --papers papers
  voting meetings notice \"Annual Meeting\" --starts 2040-05-08T17:00:00Z --place \"Boathouse\"")]
pub(super) struct Args {
    /// The meeting: its title, its id, or a prefix of either. If it is for members only, sign in or give your link
    meeting: String,
    /// Save the calendar entry in this file
    #[arg(long, value_name = "FILE")]
    calendar: Option<PathBuf>,
    /// Save the PDFs, and the candidates' photos and statements, in this folder
    #[arg(long, value_name = "DIR")]
    papers: Option<PathBuf>,
    /// Overwrite existing files
    #[arg(long)]
    force: bool,
    /// The new time
    #[arg(long, help_heading = CHANGE, value_name = "TIME", value_parser = parse_time)]
    starts: Option<Timestamp>,
    /// The new place; an empty text removes it
    #[arg(long, help_heading = CHANGE, value_name = "TEXT")]
    place: Option<String>,
    /// Do not mail the members
    #[arg(long, help_heading = CHANGE)]
    no_mail: bool,
    #[command(flatten)]
    consent: Consent,
}

/// The files that were written.
#[derive(Serialize)]
struct Written<'a> {
    calendar: Option<&'a Path>,
    papers: &'a [Saved],
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let (client, id) = find(&args.meeting, context).await?;
    if args.starts.is_some() || args.place.is_some() {
        change(&args, &client, id, context).await?;
    }
    let notice = client.meeting_notice(id).await?;
    if args.calendar.is_none() && args.papers.is_none() {
        let quorum = first_call(Language::ENGLISH, client.meeting_full(id).await?.quorum_rule);
        return context.out.result(&notice, || describe(&notice, quorum));
    }
    if let Some(path) = &args.calendar {
        files::write(path, client.meeting_calendar(id).await?, args.force)?;
    }
    let papers = args.papers.as_deref().map(|folder| papers_of(&notice, folder)).transpose()?.unwrap_or_default();
    for paper in &papers {
        paper.fetch(&client, args.force).await?;
    }
    context.out.result(&Written { calendar: args.calendar.as_deref(), papers: &papers }, || {
        let calendar = args.calendar.iter().map(|path| format!("{}\n", path.display()));
        let none = (args.papers.is_some() && papers.is_empty()).then(|| "The meeting has no papers.\n".to_owned());
        calendar.chain(papers.iter().map(Saved::describe)).chain(none).collect()
    })
}

/// Returns a client that may read the meeting, and its id. A title never means an election.
async fn find(typed: &str, context: &Context) -> Result<(Client, ElectionId)> {
    if ViewingLink::parse(typed).is_some() || Link::parse(typed)?.is_some() {
        return readable(context, typed).await;
    }
    let client = context.client()?;
    let id = resolve_meeting(&client, typed).await?;
    Ok((client, id))
}

async fn change(args: &Args, client: &Client, id: ElectionId, context: &Context) -> Result<()> {
    client.signed_in().await?;
    let meeting = client.office().meeting(id);
    let shown = meeting.show_full().await?;
    if shown.is_adjourned() {
        let next = format!("give the next sitting's time and place with: voting meetings adjourn {id} --starts TIME --place TEXT");
        return Err(CliError::new(Exit::Refused, format!("`{}` is adjourned, so its notice stays as it is", shown.title), next));
    }
    if !args.no_mail && args.consent.needs_prompt(&context.out) {
        let time = args.starts.map(|time| format!(" at {}", format_relative(time))).unwrap_or_default();
        let place = args.place.as_deref().filter(|place| !place.is_empty()).map(|place| format!(" at `{}`", in_one_line(place)));
        let title = &shown.title;
        let question = match format!("{time}{}", place.unwrap_or_default()).as_str() {
            "" => format!("Remove the place of `{title}`? Invited members get a mail."),
            venue => format!("Hold `{title}`{venue}? Invited members get a mail."),
        };
        args.consent.confirm(&context.out, &question, "the notice stays as it is")?;
    }
    let mut change = NoticeChange::default();
    change.starts_at = args.starts.map(|time| time.to_string());
    change.place.clone_from(&args.place);
    change.tell_members = args.no_mail.then_some(false);
    meeting.change_notice(&change).await?;
    Ok(())
}

/// Lists the files of all items. Each is numbered within its item, so that no two have the same name.
fn papers_of(notice: &MeetingNotice, folder: &Path) -> Result<Vec<Saved>> {
    let mut all = Vec::new();
    for (number, item) in (1u32..).zip(&notice.items) {
        let documents = item.attachments.iter().chain(item.questions.iter().flat_map(|question| &question.attachments));
        let mut named: Vec<(&String, &str, &String)> = documents.map(|paper| (&paper.name, "pdf", &paper.sha256)).collect();
        for candidate in item.questions.iter().flat_map(|question| &question.candidates) {
            named.extend(candidate.photo.as_ref().map(|hash| (&candidate.name, "jpg", hash)));
            named.extend(candidate.statement.as_ref().map(|hash| (&candidate.name, "txt", hash)));
        }
        for (place, (name, extension, hash)) in (1u32..).zip(named) {
            let wrong = || CliError::failure(format!("the notice has no valid hash for `{name}`"), "tell the operator");
            let hash = hash.parse::<Digest>().map_err(|_| wrong())?;
            all.push(Saved::new(folder, &format!("{number}.{place}"), name, extension, hash));
        }
    }
    Ok(all)
}

fn describe(notice: &MeetingNotice, quorum: Option<String>) -> String {
    let mut rows = vec![("meeting", notice.title.clone())];
    rows.extend(
        notice.starts_at.as_deref().map(|time| (if notice.adjourned { "adjourned to" } else { "when" }, format_reported(time))),
    );
    rows.extend(notice.place.as_deref().map(|place| ("where", in_one_line(place))));
    rows.extend(notice.changed_at.as_deref().map(|time| ("changed", format_reported(time))));
    rows.extend(notice.proxies.map(|rules| ("proxies", describe_proxies(rules.into()))));
    rows.extend(quorum.map(|rule| ("quorum", rule)));
    rows.extend(describe_rules(notice.rules));
    let mut text = fields(&rows);
    if !notice.description.is_empty() {
        text.push_str(&format!("\n{}", quote(&notice.description)));
    }
    for (number, item) in (1u32..).zip(&notice.items) {
        text.push_str(&format!("\n{number}. {}\n{}", item.title, indented(describe_item(item).lines().map(str::to_owned))));
    }
    if notice.proxies.is_some() {
        text.push_str("\nIf you cannot come, appoint a proxy: voting meetings proxy LINK --holder NAME\n");
    }
    text
}

fn describe_item(item: &NoticeItem) -> String {
    let mut text = item.progress.get("en").map(|progress| format!("{progress}\n")).unwrap_or_default();
    text.push_str(&describe_text(&item.text, &item.attachments));
    for question in &item.questions {
        if question.title != item.title {
            text.push_str(&format!("{}\n", question.title));
        }
        text.push_str(&describe_question(question));
    }
    if item.early_voting {
        text.push_str("You can vote on this now, before the meeting.\n");
    }
    text
}

fn describe_question(question: &NoticeQuestion) -> String {
    let language = Language::ENGLISH;
    let mut text = match question.seats {
        _ if question.motion => "A motion.\n".to_owned(),
        0 | 1 => String::new(),
        seats => language.labelled("result-rule-seats", &language.number(seats)) + "\n",
    };
    text.push_str(&describe_text(&question.text, &question.attachments));
    for candidate in &question.candidates {
        let about = if candidate.description.is_empty() { String::new() } else { format!(" — {}", candidate.description) };
        let files = match (&candidate.photo, &candidate.statement) {
            (Some(_), Some(_)) => " [photo, statement]",
            (Some(_), None) => " [photo]",
            (None, Some(_)) => " [statement]",
            (None, None) => "",
        };
        text.push_str(&format!("- {}{about}{files}\n", candidate.name));
    }
    text.extend(question.rules.get("en").into_iter().flatten().map(|rule| format!("{rule}\n")));
    text.extend(question.audience.as_ref().map(|name| language.only_for(name) + "\n"));
    text
}

fn describe_text(wording: &str, papers: &[AttachmentModel]) -> String {
    let mut text = quote(wording);
    text.extend(papers.iter().map(|paper| format!("attached: {} (PDF, {} kB)\n", paper.name, paper.bytes.div_ceil(1_000))));
    text
}
