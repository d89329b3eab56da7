//! `voting partner`: pairs two servers, so that one guards the other's elections.

mod alarm;
mod show;
mod which;

use clap::Subcommand;
use serde_json::json;
use voting_client::api::{Pairing, PairingChange, PairingRole, PairingState, Scrutineer};
use voting_client::partner::Partners;

use self::show::{print, words};
use self::which::PairingArg;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::local_time::format_reported;
use crate::output::Output;

/// Have another organisation's server guard your elections, or guard theirs
///
/// For administrators. A partner holds half the key of each election that it guards, verifies all of it, and publishes its own
/// recount. Pairing takes four steps:
///
/// 1. On the server that runs the elections: voting partner invite
///
/// 2. On the partner's server: voting partner accept LINK
///
/// 3. The two administrators compare six words, by telephone or in person.
///
/// 4. On both servers: voting partner confirm
///
/// Then create elections and meetings with --partner. To guard each other, pair a second time the other way round.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Print a link that invites another server to guard this one's elections
    ///
    /// The link works once, for seven days, and replaces any earlier one.
    #[command(after_long_help = "Examples:\n  voting partner invite")]
    Invite,
    /// Accept an invitation, so that this server guards another organisation's elections
    ///
    /// In a terminal, the command shows the six words and asks whether the other administrator has the same. This server guards
    /// nothing unless its continuous copy works.
    #[command(after_long_help = "Examples:\n  voting partner accept 'https://vote.example.org/app/partner#…'")]
    Accept {
        /// The link from the other administrator, in single quotes
        link: String,
    },
    /// Confirm that the other administrator has the same six words
    ///
    /// Compare them by telephone or in person, not in the way that the link was sent. Only the words show that nobody else has
    /// used the link. If they differ, end the pairing.
    #[command(after_long_help = "Examples:\n  voting partner confirm\n  voting partner confirm Riverside --yes")]
    Confirm(StepArgs),
    /// List the pairings, with their running elections and alarms
    #[command(after_long_help = "\
Examples:
  voting partner list
  voting partner list --output json | jq '.pairings[] | select(.is_present | not) | .name'")]
    List,
    /// Show a pairing with its six words and all its elections
    #[command(after_long_help = "Examples:\n  voting partner show\n  voting partner show Riverside")]
    Show(PairingArg),
    TellMembers(TellArgs),
    AcceptAlarm(alarm::Args),
    /// Follow a server that this one guards to its new address
    #[command(after_long_help = "Examples:\n  voting partner move Riverside --to https://vote.riverside.example")]
    Move {
        #[command(flatten)]
        which: PairingArg,
        /// Its new address
        #[arg(long, value_name = "ADDRESS")]
        to: String,
    },
    /// End a pairing, or reject one whose words differ
    ///
    /// No new election is guarded. Those that are under way stay guarded until they are over, and their members have had their time
    /// to object.
    #[command(after_long_help = "Examples:\n  voting partner end Riverside")]
    End(StepArgs),
    /// Remove a pairing that has ended
    ///
    /// On the partner's server, this also deletes its copies of the elections and its public pages about them.
    #[command(after_long_help = "Examples:\n  voting partner remove Riverside")]
    Remove(StepArgs),
}

#[derive(Debug, clap::Args)]
struct StepArgs {
    #[command(flatten)]
    which: PairingArg,
    #[command(flatten)]
    consent: Consent,
}

/// Have the partner tell members what is recorded in their name
///
/// Both administrators must agree. On the server that runs the elections, this gives the partner the voters' names and addresses.
/// On the partner's server, it names a scrutineer, who approves those addresses and gets the members' objections.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting partner tell-members                                                    on the server that runs the elections
  voting partner tell-members --scrutineer \"Ann Lee\" --email ann@example.org     on the partner's server
  voting partner tell-members --objection-days 30                                on the partner's server
  voting partner tell-members --off")]
struct TellArgs {
    #[command(flatten)]
    step: StepArgs,
    /// On the partner's server: the scrutineer's name
    #[arg(long, value_name = "NAME", requires = "email")]
    scrutineer: Option<String>,
    /// The scrutineer's address
    #[arg(long, value_name = "ADDRESS", requires = "scrutineer")]
    email: Option<String>,
    /// On the partner's server: how many days members have to object, from 3 to 90. It is 14 until you set it
    #[arg(long, value_name = "DAYS")]
    objection_days: Option<u16>,
    /// Stop telling members
    #[arg(long, conflicts_with_all = ["scrutineer", "email", "objection_days"])]
    off: bool,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    client.signed_in().await?;
    let (partners, out) = (client.partners(), &context.out);
    match args.command {
        Command::Invite => invite(&partners, out).await,
        Command::Accept { link } => accept(&partners, &link, out).await,
        Command::Confirm(args) => confirm(&partners, &args, out).await,
        Command::List => show::list(&partners, out).await,
        Command::Show(which) => print(&partners, &which.find(&partners, "", |_| true).await?, out).await,
        Command::TellMembers(args) => tell_members(&partners, args, out).await,
        Command::AcceptAlarm(args) => alarm::run(&partners, &args, out).await,
        Command::Move { which, to } => {
            let is_guarded = |one: &Pairing| one.role == PairingRole::Home && one.state != PairingState::Ended;
            let pairing = which.find(&partners, " with a server that this one guards", is_guarded).await?;
            let mut change = PairingChange::default();
            change.url = Some(to);
            // It has had no time to connect, so its presence would say nothing.
            let moved = partners.change(&pairing.id, &change).await?;
            out.result(&moved, || format!("this server now looks for {} at {}", moved.name, moved.url))?;
            out.next(&[format!("it connects by itself; to check in a moment: voting partner show {}", moved.id)]);
            Ok(())
        }
        Command::End(args) => end(&partners, &args, out).await,
        Command::Remove(args) => remove(&partners, &args, out).await,
    }
}

async fn invite(partners: &Partners, out: &Output) -> Result<()> {
    let invitation = partners.invite().await?;
    out.result(&invitation, || invitation.link.clone())?;
    out.note("Choose an independent organisation: a partner protects nothing if its operator works together with yours.");
    out.note(format!("the link works once, until {}, and is shown only now", format_reported(&invitation.expires_at)));
    out.next(&[
        "send it to the other organisation's administrator, who runs this on their server: voting partner accept 'LINK'".to_owned(),
        "compare the six words with them, and confirm on this server: voting partner confirm".to_owned(),
    ]);
    Ok(())
}

async fn accept(partners: &Partners, link: &str, out: &Output) -> Result<()> {
    let mut pairing = partners.accept(link.trim()).await?;
    // Any other answer leaves the pairing unconfirmed: it may only mean that the two have not spoken yet.
    if pairing.state == PairingState::Unconfirmed && out.can_ask() && out.confirm(&question(&pairing)) {
        pairing = partners.confirm(&pairing.id).await?;
    }
    print(partners, &pairing, out).await?;
    // Only a hint: the pairing stands without it.
    if partners.list().await.is_ok_and(|list| !list.has_copy) {
        out.warn(show::NO_COPY);
    }
    Ok(())
}

async fn confirm(partners: &Partners, args: &StepArgs, out: &Output) -> Result<()> {
    let is_due = |one: &Pairing| one.state == PairingState::Unconfirmed;
    let pairing = args.which.find(partners, " to confirm", is_due).await?;
    if is_due(&pairing) && args.consent.needs_prompt(out) && !out.confirm(&question(&pairing)) {
        let next = format!("confirm it once you have compared the words; if they differ: voting partner end {}", pairing.id);
        return Err(CliError::usage("the pairing is not confirmed", next));
    }
    print(partners, &partners.confirm(&pairing.id).await?, out).await
}

fn question(pairing: &Pairing) -> String {
    format!(
        "Call the administrator of {} ({}). `voting partner show` gives them their six words. Yours are:\n\n    {}\n\nAre theirs the same?",
        pairing.name,
        pairing.url,
        words(pairing)
    )
}

async fn tell_members(partners: &Partners, args: TellArgs, out: &Output) -> Result<()> {
    let TellArgs { step, scrutineer, email, objection_days, off } = args;
    let names_scrutineer = scrutineer.is_some();
    let is_for_partner = names_scrutineer || objection_days.is_some();
    let fits = |one: &Pairing| one.state != PairingState::Ended && (off || is_for_partner == (one.role == PairingRole::Home));
    let pairing = step.which.find_or_any(partners, fits).await?;
    let (name, mut change) = (&pairing.name, PairingChange::default());
    change.objection_days = objection_days;
    match (pairing.role == PairingRole::Home, names_scrutineer) {
        // At home, the server refuses this, and says who can do it.
        (_, false) if objection_days.is_some() => {}
        (true, false) if !off => {
            let what = format!("to tell the members of {name}, this server needs a scrutineer");
            return Err(CliError::usage(what, "add --scrutineer NAME --email ADDRESS"));
        }
        (true, _) => {
            let mut named = Scrutineer::default();
            (named.name, named.email) = (scrutineer.unwrap_or_default(), email.unwrap_or_default());
            change.scrutineer = Some(named);
        }
        (false, true) => {
            let what = format!("the administrator of {name} names the scrutineer, on their server");
            return Err(CliError::usage(what, "leave --scrutineer and --email out"));
        }
        (false, false) => {
            if !off {
                let question = format!(
                    "{name} will get the voters' names and addresses, and can then see who voted when. You need a data-processing \
                     agreement with them.\nShare the names and addresses?"
                );
                step.consent.confirm(out, &question, "nothing is shared")?;
            }
            change.shares_addresses = Some(!off);
        }
    }
    let changed = partners.change(&pairing.id, &change).await?;
    print(partners, &changed, out).await?;
    if !off {
        out.next(show::step_to_tell(&changed).as_slice());
    }
    Ok(())
}

async fn end(partners: &Partners, args: &StepArgs, out: &Output) -> Result<()> {
    let is_going = |one: &Pairing| !matches!(one.state, PairingState::Ending | PairingState::Ended);
    let pairing = args.which.find(partners, " to end", is_going).await?;
    let question = format!(
        "{} No new election will be guarded, but those under way still are, so keep the partner running until they are over. \
         To go back, you must pair again.\nEnd the pairing?",
        show::relation(&pairing)
    );
    args.consent.confirm(out, &question, "the pairing stays as it is")?;
    print(partners, &partners.end(&pairing.id).await?, out).await
}

async fn remove(partners: &Partners, args: &StepArgs, out: &Output) -> Result<()> {
    let Pairing { id, name, role, .. } =
        args.which.find(partners, " that has ended", |one| one.state == PairingState::Ended).await?;
    let warning = if role == PairingRole::Home {
        "This deletes this server's copies of their elections, and the public pages that their minutes refer to.\n"
    } else {
        ""
    };
    args.consent.confirm(out, &format!("{warning}Remove the pairing with {name}?"), "the pairing was not removed")?;
    partners.remove(&id).await?;
    out.result(&json!({ "removed": id }), || format!("the pairing with {name} is removed from this server"))
}
