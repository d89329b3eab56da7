//! `voting voters send`: emails each voter a link with their key, from the machine that generated the keys.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use serde_json::json;
use voting_cluster::deploy::{MailingSettings, Overrides};
use voting_gateway::credentials::{
    CredentialError, CredentialFolder, Mailing, MailingEvent, Message, Outcome, RollCheck, Unreached, VOTERS_FILE,
};
use voting_gateway::mail::{CustomTemplate, MailAccountSettings, Post, Recipient};

use super::credentials::{list_error, print_ignored};
use super::election_flag::ElectionFlag;
use super::read_file;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::files;
use crate::naming::resolve;
use crate::output::{Output, fields, pluralize, table};
use crate::server::invalid_config;
use crate::signals::stop_requested;

/// Email each voter a link that contains their key (credential authority).
///
/// Run this where the keys were generated, after they are registered and the election is announced. The link opens the ballot
/// without an account and signs it with the voter's key, which no gateway learns. Each voter gets one email. After an
/// interruption or after correcting addresses, run the command again to reach the rest.
///
/// The command first verifies the election's ledger. It sends nothing unless the roll has exactly the folder's keys, and warns if
/// the roll is not frozen.
#[derive(Debug, clap::Args)]
#[command(
    override_usage = "voting voters send [OPTIONS] --config <FILE> <ELECTION> <FOLDER>",
    after_long_help = "\
Examples:
  voting voters send \"Board 2026\" credentials --config mail.toml --dry-run
  voting voters send \"Board 2026\" credentials --config mail.toml --letters letters.csv
  voting voters send \"Board 2026\" credentials --config mail.toml --reminder

mail.toml has what the configuration of `voting serve` has as well:
  public_url = \"https://vote.example.org\"        where the links lead
  [mail]
  server = \"mail.example.org\"
  sender = \"Board 2026 <votes@example.org>\"
  user = \"votes\"
  password_file = \"mail.password\"

A text of your own has its subject on the first line, and {link} somewhere; {name}, {title}, {organiser}, {opens} and {closes} are filled in as
well."
)]
pub(super) struct SendArgs {
    /// The election or meeting: its title, its id, or a prefix of either
    election: OsString,
    /// The folder that `voting voters credentials` made
    #[arg(required_unless_present = "election_flag", conflicts_with = "election_flag")]
    folder: Option<PathBuf>,
    #[command(flatten)]
    flag: ElectionFlag,
    /// The settings: `public_url`, and the section `[mail]`
    #[arg(long = "config", alias = "mail", value_name = "FILE")]
    mail: PathBuf,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE")]
    set: Vec<String>,
    /// A list with labels and mail addresses [default: voters.csv in the folder]
    #[arg(long, value_name = "LIST")]
    to: Option<PathBuf>,
    /// Remind voters who have not voted; each completed run sends them one more email. If a restore of the server may have
    /// lost ballots, the text says so
    #[arg(long)]
    reminder: bool,
    /// A template to use instead of the default text
    #[arg(long = "text-file", alias = "text", value_name = "FILE")]
    text: Option<PathBuf>,
    /// Write names, postal addresses and links of voters without an email address to a CSV file, for printing letters
    #[arg(long, value_name = "FILE")]
    letters: Option<PathBuf>,
    /// Send even if the roll differs from the folder's keys, or cannot be checked. The office may then hold keys of its own
    #[arg(long)]
    accept_roll: bool,
    /// Preview the mailing and its first email, and send nothing
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn run(args: SendArgs, context: &Context) -> Result<()> {
    let overrides = Overrides::parse(&args.set).map_err(invalid_config)?;
    let MailingSettings { public_url, mail } = MailingSettings::load(&args.mail, &overrides).map_err(invalid_config)?;
    let account = MailAccountSettings::load(&args.mail, &overrides).map_err(invalid_config)?;
    let post = Post::by_account(&mail, &account, public_url.clone()).map_err(|error| invalid_config(format!("mail: {error}")))?;
    let (election, dir) = args.flag.election_and_path(&args.election, args.folder.as_deref());
    let folder = CredentialFolder::open(&dir)?;
    let recipients = read_recipients(&args, &dir, &folder, &context.out)?;
    let message = Message { is_reminder: args.reminder, text: args.text.as_deref().map(read_words).transpose()? };

    // Check the election at the server that the links point to.
    let client = context.client_at(&public_url)?;
    let shown = client.election(resolve(&client, &election).await?).await?;
    let mut mailing = Mailing::prepare(&folder, recipients, &client, &shown, post, message)?;
    mailing.fetch_organisation().await;
    mailing.fetch_notice().await?;
    let title = &shown.election.full.title;
    check_roll(&mailing, title, &args, &context.out).await?;
    let by_hand: Vec<_> = mailing.without_address().iter().map(|to| without_address(to, &args, &folder)).collect();
    if args.dry_run {
        return preview(&mailing, &by_hand, context);
    }
    if let Some(path) = args.letters.as_ref().filter(|_| !by_hand.is_empty()) {
        mailing.write_letters(path)?;
    }
    if !mailing.waiting().is_empty() && args.consent.needs_prompt(&context.out) {
        let who = if args.reminder { "those who have not voted of " } else { "" };
        let voters = pluralize(mailing.waiting().len() as u64, "voter", "voters");
        let question = format!("Send a mail about `{title}`, as {}, to {who}{voters}?", mail.sender);
        args.consent.confirm(&context.out, &question, "nothing was sent")?;
    }
    let sent = send(&mut mailing, context).await;
    let mut outcome = mailing.outcome().clone();
    outcome.unreached.splice(..0, by_hand);
    if sent.is_ok() || outcome.sent > 0 {
        context.out.result(&outcome, || describe(&outcome))?;
    }
    sent
}

async fn check_roll(mailing: &Mailing<'_>, title: &str, args: &SendArgs, out: &Output) -> Result<()> {
    use CredentialError::{NotRegistered, OtherVoters, RollHidden};
    match mailing.check_roll().await {
        Ok(RollCheck::Frozen) => out.note("the ledger shows that the roll is frozen, with exactly the keys of this folder"),
        Ok(RollCheck::Hidden) => out.note("the roll was not checked: the server hides the ledger until the result"),
        Ok(_) => out.warn(format!("the roll of `{title}` is not frozen, so its office could still certify keys for others")),
        Err(error @ (NotRegistered { .. } | OtherVoters { .. } | RollHidden(_))) if args.accept_roll => out.warn(error.to_string()),
        Err(error) => return Err(error.into()),
    }
    Ok(())
}

async fn send(mailing: &mut Mailing<'_>, context: &Context) -> Result<()> {
    let bar = context.out.progress(mailing.waiting().len() as u64, "sending mails {bar:40} {pos} of {len}");
    let tell = |event: MailingEvent<'_>| match event {
        MailingEvent::Settled => bar.inc(1),
        MailingEvent::Deferred { label, reason } => context.out.detail(format!("{label} is put off: {reason}")),
        MailingEvent::Pausing { mails, wait } => context.out.note(format!(
            "the mail server has deferred {}, to be tried again in {} s; Ctrl-C stops this, and the same command resumes it",
            pluralize(mails as u64, "mail", "mails"),
            wait.as_secs()
        )),
        MailingEvent::Held { trouble, reason, wait } => context.out.warn(format!(
            "paused for {}, because {}: {reason}; Ctrl-C stops this, and the same command resumes it",
            pluralize(wait.as_secs().div_ceil(60), "minute", "minutes"),
            trouble.describe()
        )),
        _ => {}
    };
    mailing.send(stop_requested(), tell).await?;
    bar.finish_and_clear();
    Ok(())
}

fn preview(mailing: &Mailing<'_>, by_hand: &[Unreached], context: &Context) -> Result<()> {
    let (first, waiting) = (mailing.preview(), mailing.waiting().len() as u64);
    let mail = first.as_ref().map(|mail| json!({ "to": mail.address, "subject": mail.subject, "text": mail.text }));
    let answer = json!({ "would_send": waiting, "before": mailing.outcome().before, "unreached": by_hand, "mail": mail });
    context.out.result(&answer, || {
        let mut text = format!("would be sent to {}; nothing was sent\n", pluralize(waiting, "voter", "voters"));
        text.push_str(&unreached(by_hand));
        if let Some(mail) = &first {
            text.push_str(&format!("\nTo: {}\nSubject: {}\n\n{}\n", mail.address, mail.subject, mail.text));
        }
        text
    })
}

fn without_address(to: &Recipient, args: &SendArgs, folder: &CredentialFolder) -> Unreached {
    let instead = match &args.letters {
        Some(letters) => format!("their link is in {}", letters.display()),
        None => format!("hand over {}, or see --letters", folder.key_file(&to.label).unwrap_or_default().display()),
    };
    Unreached::new(to, format!("has no mail address: {instead}"))
}

fn read_recipients(args: &SendArgs, dir: &Path, folder: &CredentialFolder, out: &Output) -> Result<Vec<Recipient>> {
    let path = args.to.clone().unwrap_or_else(|| dir.join(VOTERS_FILE));
    if args.to.is_none() && !path.exists() {
        let what = format!("{} has no {VOTERS_FILE}, because these keys were made without mail addresses", dir.display());
        return Err(CliError::usage(what, "give a list with the columns `label` and `email`: --to LIST"));
    }
    let list = read_file(&path)?;
    let recipients = folder.recipients(&list).map_err(|error| list_error(&path, &error))?;
    // The folder's own list also names the key files, which is nothing to report.
    if args.to.is_some() {
        print_ignored(&list, out);
    }
    Ok(recipients)
}

fn read_words(path: &Path) -> Result<CustomTemplate> {
    let text = files::read_text(path)?;
    CustomTemplate::read(&text).map_err(|reason| {
        let next = "write the subject on the first line, and the text with {link} below it";
        CliError::usage(format!("{}: {reason}", path.display()), next)
    })
}

fn unreached(all: &[Unreached]) -> String {
    if all.is_empty() {
        return String::new();
    }
    let row = |to: &Unreached| [to.label.clone(), to.name.clone(), to.email.clone().unwrap_or_default(), to.reason.clone()];
    format!("{}\n", table(["label", "name", "email", "why"], all.iter().map(row)))
}

fn describe(outcome: &Outcome) -> String {
    let voters = |number| pluralize(number, "voter", "voters");
    let mut rows = vec![("sent to", voters(outcome.sent))];
    rows.extend((outcome.before > 0).then(|| ("had it before", voters(outcome.before))));
    rows.extend((outcome.voted > 0).then(|| ("have voted", voters(outcome.voted))));
    rows.extend((outcome.no_question > 0).then(|| ("no question", voters(outcome.no_question))));
    rows.extend((!outcome.unreached.is_empty()).then(|| ("not reached", voters(outcome.unreached.len() as u64))));
    let mut text = fields(&rows);
    if !outcome.unreached.is_empty() {
        text.push_str(&unreached(&outcome.unreached));
        text.push_str("Correct addresses in the list, and run the same command again: it goes to those who have had no mail.\n");
    }
    if outcome.stopped {
        text.push_str("Sending was stopped. Run the same command again to resume.\n");
    }
    text
}
