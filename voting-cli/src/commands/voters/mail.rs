//! `voting voters invite`, `remind` and `mail-result`: has the server email the voters, and waits for the outcome.

use std::collections::HashSet;
use std::convert::Infallible;
use std::path::{Path, PathBuf};
use std::time::Duration;

use indicatif::ProgressBar;
use serde_json::json;
use voting_client::api::full::MailingModel;
use voting_client::api::{MailKind, MailLanguage, ParsedElection};
use voting_client::office::{Delivery, Election, Mailing};
use voting_core::election::Phase;

use super::outcome::Outcome;
use crate::consent::Consent;
use crate::context::Context;
use crate::election::is_meeting;
use crate::exit::{CliError, Exit, Result};
use crate::local_time::format_field;
use crate::naming::managed;
use crate::output::{Output, pluralize};
use crate::{files, journey};

/// How often the progress bar moves.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(1);

/// Email each voter their voting link, once the election or meeting is announced (organisers).
///
/// The command waits until the emails are out, and lists whom they did not reach. You can repeat it: it then writes only to
/// those who were not invited yet, or whose address or link has changed. A meeting's invitation is its notice.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters invite \"Board 2026\" --dry-run
  voting voters invite \"Board 2026\" --text-file invitation.txt --test
  voting voters invite \"Board 2026\" --text-file invitation.txt

A text of your own has its subject on the first line, and {link} somewhere below it. {name}, {title}, {access_code}, {code_page}, \
{period}, {opens}, {closes}, {contact} and {organiser} are filled in as well.")]
pub(super) struct InviteArgs {
    #[command(flatten)]
    pub(super) mail: MailArgs,
}

/// Email the link again to those who have not voted (organisers).
///
/// An election must be open. Within twelve hours of the last reminder, it writes only to those whom that one missed. Later, it sends a new one.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters remind \"Board 2026\"
  voting voters remind \"Board 2026\" --text-file last-call.txt --again

A text of your own is written as for `voting voters invite`.")]
pub(super) struct RemindArgs {
    #[command(flatten)]
    pub(super) mail: MailArgs,
}

/// Email the published result to all voters (organisers).
///
/// You can repeat it: it then writes only to those whom the result has not reached.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters mail-result \"Board 2026\" --dry-run
  voting voters mail-result \"Board 2026\"

A text of your own has its subject on the first line. {result}, {link}, {name}, {title}, {contact} and {organiser} are filled in.")]
pub(super) struct ResultArgs {
    #[command(flatten)]
    pub(super) mail: MailArgs,
}

#[derive(Debug, clap::Args)]
pub(super) struct MailArgs {
    /// The election or meeting: its title, its id, or a prefix of either
    election: String,
    /// A file with your own subject and text [default: the standard text, in each voter's language]
    #[arg(long = "text-file", alias = "text", value_name = "FILE")]
    text: Option<PathBuf>,
    /// The same for voters who read German [default: that of --text-file]
    #[arg(long = "text-file-de", alias = "text-de", value_name = "FILE", requires = "text")]
    text_de: Option<PathBuf>,
    /// Show how many would get the email and what it says, and send nothing
    #[arg(long)]
    dry_run: bool,
    /// Send the email only to yourself, with a link that does not work
    #[arg(long, conflicts_with = "dry_run")]
    test: bool,
    /// Also write to those who have had this email already
    #[arg(long)]
    again: bool,
    /// Return at once, while the server goes on sending
    #[arg(long, conflicts_with_all = ["dry_run", "test"])]
    no_wait: bool,
    #[command(flatten)]
    consent: Consent,
}

/// What the voters are sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Invitation,
    Reminder,
    Result,
}

impl Purpose {
    const fn noun(self) -> &'static str {
        match self {
            Self::Invitation => "the invitation",
            Self::Reminder => "the reminder",
            Self::Result => "the result",
        }
    }

    /// Returns the subcommand of `voting voters` that sends it.
    const fn command(self) -> &'static str {
        match self {
            Self::Invitation => "invite",
            Self::Reminder => "remind",
            Self::Result => "mail-result",
        }
    }

    /// Refuses a phase that does not suit the email, so that nobody is asked to confirm what cannot be done.
    fn check(self, election: &ParsedElection) -> Result<()> {
        let is_meeting = is_meeting(election);
        let (first, last, too_early) = match self {
            Self::Result if is_meeting => (Phase::Closed, Phase::Published, "is not over yet"),
            Self::Result => (Phase::Published, Phase::Published, "has no published result yet"),
            Self::Reminder if !is_meeting => (Phase::Open, Phase::Open, "is not open for voting yet"),
            Self::Invitation | Self::Reminder => (Phase::Scheduled, Phase::Open, "has not been announced yet"),
        };
        let (what, next) = match election.phase {
            phase if phase < first && is_meeting && self == Self::Result => {
                (too_early, "email the result after the meeting".to_owned())
            }
            Phase::Tallied if self == Self::Result && !is_meeting => {
                ("is counted, but its result is still held back", journey::missing_step(election))
            }
            phase if phase < first => (too_early, journey::missing_step(election)),
            Phase::Cancelled => ("was cancelled", format!("see why: voting elections show {}", election.id)),
            Phase::Closed | Phase::Tallied if !is_meeting => {
                ("is over", format!("once the result is published, you can email it: voting voters mail-result {}", election.id))
            }
            phase if phase > last => {
                ("is over", format!("you can still email the result: voting voters mail-result {}", election.id))
            }
            _ => return Ok(()),
        };
        Err(CliError::new(Exit::Refused, format!("`{}` {what}", election.full.title), next).with_code("wrong_phase"))
    }
}

impl MailArgs {
    /// `usual` is the language of voters who have none on the roll.
    fn mailing(&self, purpose: Purpose, usual: MailLanguage) -> Result<Mailing> {
        let mut mailing = match purpose {
            Purpose::Invitation => Mailing::invitation(),
            Purpose::Reminder => Mailing::reminder(),
            Purpose::Result => Mailing::result(),
        };
        if let Some(text) = &self.text {
            let mut texts = [(MailLanguage::En, text), (MailLanguage::De, self.text_de.as_ref().unwrap_or(text))];
            // The first text is the one for those voters.
            texts.sort_by_key(|(language, _)| *language != usual);
            for (language, path) in texts {
                let (subject, message) = read_text(path)?;
                mailing = mailing.text(language, subject, message);
            }
        }
        Ok(if self.again { mailing.again_after(Duration::ZERO) } else { mailing })
    }
}

pub(super) async fn run(args: &MailArgs, purpose: Purpose, context: &Context) -> Result<()> {
    let (handle, out) = (managed(&context.client()?, &args.election).await?, &context.out);
    let (election, all) = (handle.show().await?.election, handle.mailings().await?);
    if !all.can_send {
        // The advice to pass on the minutes would give a held result away.
        if purpose == Purpose::Result && election.phase == Phase::Tallied {
            purpose.check(&election)?;
        }
        return Err(no_mail_server(&handle, purpose));
    }
    let mailing = args.mailing(purpose, all.settings.language)?;
    if args.test {
        let to = handle.send_test_mail(&mailing).await?.to;
        return out.result(&json!({ "test_sent_to": to }), || format!("sent a test to {to}, and nothing to the voters"));
    }
    match purpose.check(&election) {
        Err(error) if args.dry_run => out.warn(format!("{error}, so this cannot be sent now")),
        Err(error) => return Err(error),
        Ok(()) if purpose == Purpose::Result => journey::warn_of_held_results(&handle, is_meeting(&election), out).await,
        Ok(()) => {}
    }
    if purpose == Purpose::Reminder && !all.mailings.iter().any(|earlier| earlier.kind == MailKind::Invitation) {
        out.warn(format!("the invitation has not been emailed yet: voting voters invite {}", handle.id()));
    }
    let earlier = mailing.continues(&all);
    if let Some(earlier) = earlier {
        note_repetition(earlier, purpose, args.text.is_some(), out);
    }
    if args.dry_run {
        return preview(&handle, &mailing, &election, purpose, out).await;
    }
    if args.consent.needs_prompt(out) {
        let count = handle.recipients(&mailing).await?.len() as u64;
        let (title, voters) = (&election.full.title, describe_count(count, &election, purpose));
        let question = format!("Email {} to {voters} of `{title}` at {}?", purpose.noun(), handle.client().address());
        if count > 0 || earlier.is_none() {
            args.consent.confirm(out, &question, "nothing was sent")?;
        }
    }
    if all.keeps_mail {
        out.note("this server is a demonstration: the emails stay in its outbox");
    }
    if args.no_wait {
        let number = handle.send(mailing).await?.mailing.number;
        let sending =
            || format!("the server is sending {}; to see the outcome, repeat this without --no-wait and --again", purpose.noun());
        return out.result(&json!({ "mailing": number }), sending);
    }
    send(&handle, mailing, earlier, purpose, out).await?;
    match purpose {
        Purpose::Result => journey::wind_up(&handle, out).await,
        Purpose::Invitation | Purpose::Reminder => journey::lead_on(&handle, &election, out).await,
    }
    Ok(())
}

/// Starts the mailing or continues the `earlier` one, waits for it, and prints its outcome.
async fn send(handle: &Election, mailing: Mailing, earlier: Option<&MailingModel>, purpose: Purpose, out: &Output) -> Result<()> {
    // The totals cannot tell who is written to now: a voter whose address was corrected counts once.
    let mut known = HashSet::new();
    if let Some(earlier) = earlier {
        known.extend(handle.mailed_voters(earlier.number).await?.into_iter().map(|record| (record.label, record.at)));
    }
    let queued = handle.send(mailing).await?.mailing;
    let bar = out.progress(queued.counts.voters, "sending {bar:40} {pos} of {len}; after Ctrl-C, the server goes on");
    let delivery = tokio::select! {
        delivery = handle.wait_for_mailing(queued.number) => delivery,
        never = follow(handle, queued.number, &bar) => match never {},
    };
    bar.finish_and_clear();
    let delivery = delivery?;
    let outcome = Outcome::of(queued.number, handle.mailed_voters(queued.number).await?, &known, &delivery);
    out.result(&outcome, || outcome.describe())?;
    if outcome.has_unreached() {
        note_remedies(handle, purpose, out);
    }
    if delivery.is_complete() {
        return Ok(());
    }
    let why = delivery.trouble.map(|trouble| format!(": {trouble}")).unwrap_or_default();
    let what = format!("{} not gone out yet{why}", pluralize(delivery.unsent, "email has", "emails have"));
    let next = "unless the mailing was stopped, the server keeps trying. Run the command again later, without --again: it emails \
                nobody twice. An administrator sees more with `voting mail status`";
    Err(CliError::new(Exit::Unknown, what, next))
}

/// Says how to reach those whom an email has missed.
fn note_remedies(handle: &Election, purpose: Purpose, out: &Output) {
    let id = handle.id();
    out.note(format!("to add or correct an address: voting voters edit {id} VOTER --email ADDRESS"));
    out.note(format!("to email them afterwards: voting voters {} {id}", purpose.command()));
    if purpose != Purpose::Result {
        out.note(format!("to hand out their links instead: voting voters links {id} --not-invited"));
    }
}

/// Keeps the progress bar up to date.
async fn follow(handle: &Election, number: u32, bar: &ProgressBar) -> Infallible {
    if bar.is_hidden() {
        std::future::pending::<()>().await;
    }
    loop {
        tokio::time::sleep(PROGRESS_INTERVAL).await;
        let Ok(all) = handle.mailings().await else { continue };
        if let Some(mailing) = all.mailings.iter().find(|mailing| mailing.number == number) {
            bar.set_position(mailing.counts.voters.saturating_sub(Delivery::from(mailing).unsent));
        }
    }
}

async fn preview(handle: &Election, mailing: &Mailing, election: &ParsedElection, purpose: Purpose, out: &Output) -> Result<()> {
    let recipients = handle.recipients(mailing).await?;
    let mail = handle.preview_mail(mailing, recipients.first().map(|voter| voter.label.as_str())).await?;
    let count = recipients.len() as u64;
    let shown = json!({ "would_send": count, "mail": { "to": mail.to, "subject": mail.subject, "text": mail.text } });
    out.result(&shown, || {
        let voters = describe_count(count, election, purpose);
        format!("would be sent to {voters}; nothing was sent\n\nTo: {}\nSubject: {}\n\n{}", mail.to, mail.subject, mail.text)
    })
}

/// Only the server knows who has proxies left to cast, and who may answer no question.
fn describe_count(count: u64, election: &ParsedElection, purpose: Purpose) -> String {
    let has_groups = election.full.contests.iter().any(|contest| contest.audience.is_some());
    let is_estimate = purpose == Purpose::Reminder && (has_groups || election.full.proxies.is_some());
    format!("{}{}", if is_estimate { "about " } else { "" }, pluralize(count, "voter", "voters"))
}

fn note_repetition(earlier: &MailingModel, purpose: Purpose, has_text: bool, out: &Output) {
    let (noun, time) = (purpose.noun(), format_field(Some(earlier.created_at.as_str())));
    out.note(format!("{noun} was first sent on {time}, so this run skips those who have had it"));
    if has_text {
        out.warn(format!("{noun} keeps the text that it was first sent with; --again sends this text to everybody"));
    }
}

fn no_mail_server(handle: &Election, purpose: Purpose) -> CliError {
    let (id, address) = (handle.id(), handle.client().address());
    let instead = match purpose {
        Purpose::Result => format!("pass on the minutes yourself: voting export {id} --format pdf -o minutes.pdf"),
        Purpose::Invitation | Purpose::Reminder => format!("hand out the links yourself: voting voters links {id} --out links.csv"),
    };
    let next = format!("ask an administrator to set one up at {address}/app/mail-server, or {instead}");
    CliError::new(Exit::Refused, "no mail server is set up, so nothing was sent", next).with_code("no_mail_server")
}

/// Reads a subject and a message. The server checks their placeholders.
fn read_text(path: &Path) -> Result<(String, String)> {
    let text = files::read_text(path)?;
    let (subject, message) = text.trim_start_matches('\u{feff}').trim().split_once('\n').ok_or_else(|| {
        CliError::usage(
            format!("{} needs a subject and a text", path.display()),
            "write the subject on the first line, and the text below it",
        )
    })?;
    Ok((subject.trim().to_owned(), message.trim().to_owned()))
}
