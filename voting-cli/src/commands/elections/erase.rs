//! `voting elections erase`, `hold` and `retention`.

use voting_client::api::full::Election;
use voting_core::election::Phase;

use super::ElectionArg;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::election::is_meeting;
use crate::erasure;
use crate::exit::Result;
use crate::naming::managed;
use crate::output::pluralize;

/// What the erasure of a meeting takes out of its minutes.
const SECRETARYS_TEXT: &str =
    "any text that the secretary added to the minutes, with the names of the chair, the secretary, movers and seconders";

/// Erase the personal data of a finished election or meeting (organisers).
///
/// This erases the roll, the mail records, the link from people to their ballots and the server's decryption key. From a
/// meeting's minutes it also erases the secretary's text, with the names of the chair, the secretary, movers and seconders.
///
/// It cannot be undone. The result stays, and can still be verified. First save the minutes, and a meeting's attendance list
/// without its times: voting meetings attendance.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections erase \"Board 2026\"
  voting elections erase 3f9a --yes --output json > erasure.json")]
pub(super) struct EraseArgs {
    #[command(flatten)]
    pub(super) which: ElectionArg,
    #[command(flatten)]
    consent: Consent,
}

/// Keep an election's personal data during a dispute (organisers).
///
/// Nobody can erase it, and the retention period does not apply, until an administrator lifts the hold.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections hold \"Board 2026\" --reason \"The result is being challenged.\"
  voting elections hold \"Board 2026\" --lift")]
pub(super) struct HoldArgs {
    #[command(flatten)]
    pub(super) which: ElectionArg,
    /// Why the data must be kept; only those who run the election see it
    #[arg(long, required_unless_present = "lift", conflicts_with = "lift")]
    reason: Option<String>,
    /// Lift the hold (administrators); if the retention period has ended, the data is erased at once
    #[arg(long)]
    lift: bool,
}

/// Show or set how long finished elections keep their personal data (administrators).
///
/// The period also applies to elections that have already finished, but erases none in the first 24 hours.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections retention
  voting elections retention --days 90
  voting elections retention --off")]
pub(super) struct RetentionArgs {
    /// Erase each election this many days after it has finished
    #[arg(long, conflicts_with = "off")]
    days: Option<u32>,
    /// Erase nothing automatically
    #[arg(long)]
    off: bool,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn erase(client: &Client, context: &Context, args: &EraseArgs) -> Result<()> {
    let (out, election) = (&context.out, managed(client, &args.which.election).await?);
    let asks = args.consent.needs_prompt(out);
    let before = match election.show().await {
        Ok(shown) => Some(shown.election),
        Err(error) if asks => return Err(error.into()),
        // A token may erase an election without reading it.
        Err(_) => None,
    };
    let is_meeting = before.as_ref().is_some_and(is_meeting);
    if asks && let Some(before) = &before {
        let also = if is_meeting { format!("\nSo will {SECRETARYS_TEXT}.\n") } else { " ".to_owned() };
        let title = &before.full.title;
        let question = format!(
            "The roll and the mail records of `{title}` will be gone for good.{also}The result stays.\n\
             First save the minutes, and any list of who took part.\nErase them?"
        );
        args.consent.confirm(out, &question, "nothing was erased")?;
    }
    let erased = election.erase_full().await?;
    let is_cancelled = before.as_ref().is_some_and(|before| before.phase == Phase::Cancelled);
    let result = if is_cancelled { "" } else { "The result can still be verified." };
    if let Some(before) = &before {
        warn_of_relatives(client, context, &before.full).await;
    }
    out.result(&erased, || {
        let report = erased.report.clone().unwrap_or_default();
        let (voters, mails) =
            (pluralize(report.voters, "voter", "voters"), pluralize(report.mail_records, "mail record", "mail records"));
        let also = if is_meeting { format!("\nAlso erased: {SECRETARYS_TEXT}.\n") } else { " ".to_owned() };
        let done = format!("Erased {voters} and {mails}.{also}{result}");
        let remains = erasure::list(&report.remains, &erased.former_copies, &erased.buckets);
        let partner = erasure::describe_partner(&erased).map(|line| format!("  - {line}\n")).unwrap_or_default();
        format!("{}\nWhat remains:\n{partner}{remains}", done.trim_end())
    })
}

/// A replacement and the election that it replaces each have their own roll, with much the same people.
async fn warn_of_relatives(client: &Client, context: &Context, erased: &Election) {
    let earlier = erased.replaces.as_ref().and_then(|earlier| earlier.id.as_deref());
    for (other, relation) in [(earlier, "which this one replaced"), (erased.replaced_by.as_deref(), "which replaced this one")] {
        let Some(id) = other.and_then(|id| client.parse_id(id).ok()) else { continue };
        if client.office().election(id).erasure_full().await.is_ok_and(|status| status.erased_at.is_none()) {
            context.out.warn(format!(
                "the election {id}, {relation}, still has its own roll and mail records. To erase them: voting elections erase {id}"
            ));
        }
    }
}

pub(super) async fn hold(client: &Client, context: &Context, args: HoldArgs) -> Result<()> {
    let election = managed(client, &args.which.election).await?;
    let status = match args.reason {
        Some(reason) => election.hold_full(reason).await?,
        None => election.lift_hold_full().await?,
    };
    context.out.result(&status, || {
        let lifted = args.lift.then(|| "The election is not on hold.".to_owned());
        lifted.into_iter().chain(erasure::describe(&status)).collect::<Vec<_>>().join("\n")
    })
}

pub(super) async fn retention(client: &Client, context: &Context, args: &RetentionArgs) -> Result<()> {
    let (out, office) = (&context.out, client.office());
    let period = |days: u32| pluralize(u64::from(days), "day", "days");
    if let Some(days) = args.days {
        let question = format!("From tomorrow, elections that finished over {} ago will be erased for good.\nGo on?", period(days));
        args.consent.confirm(out, &question, "the retention period stays as it is")?;
    }
    let retention =
        if args.off || args.days.is_some() { office.set_retention(args.days).await? } else { office.retention().await? };
    out.result(&retention, || match retention.days {
        Some(days) => {
            format!("An election's personal data is erased {} after it has finished, unless it is on hold.", period(days))
        }
        None => "Nothing is erased automatically. Set a period with: voting elections retention --days 90".to_owned(),
    })
}
