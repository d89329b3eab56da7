//! `voting elections proxy` and `voting meetings proxy`: grants, records, revokes, declines and lists proxies.

use voting_client::Voter;
use voting_client::api::full::{Holder, MeetingMember, Standing};
use voting_client::api::{NewRepresentative, distinguished};
use voting_client::office::Election;
use voting_core::election::Phase;

use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::member::{by_link, describe_standing, holder_of, refuse_link, warn_of_proxies};
use crate::naming::{managed, resolve};
use crate::output::table;

/// Grant, revoke or decline a proxy, in a meeting or in an election that allows them.
///
/// Members do so with their own link, and name the holder by name. Organisers record a written proxy, and name both members by
/// number or email address. A new proxy ends the member's earlier one, and a member who turns up votes in person. Without
/// an option, the command shows the proxies.
///
/// If several people have the holder's name, the command lists them. Name one as it does, or by their number.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings proxy 'https://vote.example.org/vote/3f9a…#…' --holder \"Ada Archer\"
  voting meetings proxy 'https://vote.example.org/vote/3f9a…#…' --holder \"Kim Lund (17)\"
  voting meetings proxy 'https://vote.example.org/vote/3f9a…#…' --chair
  voting meetings proxy 'https://vote.example.org/vote/3f9a…#…' --outsider \"Olga Berg\" --email olga@example.org
  voting meetings proxy 'https://vote.example.org/vote/3f9a…#…' --revoke
  voting meetings proxy 'https://vote.example.org/vote/3f9a…#…' --decline \"Ben Ott\"
  voting meetings proxy \"Annual Meeting\" 1017 --holder 1042
  voting meetings proxy \"Annual Meeting\"")]
pub(crate) struct Args {
    /// Your link, in single quotes; or the meeting or election: its title, its id, or a prefix of either
    meeting: String,
    /// The member who grants the proxy (organisers) [default: yourself]
    #[arg(requires = "change")]
    member: Option<String>,
    /// The member who is to vote in their place
    #[arg(long, value_name = "MEMBER", group = "change")]
    holder: Option<String>,
    /// Give the proxy to the chair, if the chair takes proxies
    #[arg(long, group = "change")]
    chair: bool,
    /// Give your proxy to somebody who is not a member, if the meeting's rules allow that
    #[arg(long, value_name = "NAME", group = "change", conflicts_with = "member")]
    outsider: Option<String>,
    /// The address to which the outsider's link is mailed. Without one, they get their code from the office
    #[arg(long, value_name = "ADDRESS", requires = "outsider", conflicts_with_all = ["holder", "chair", "revoke", "decline"])]
    email: Option<String>,
    /// End the proxy
    #[arg(long, group = "change")]
    revoke: bool,
    /// Decline the proxy that this member has given you
    #[arg(long, value_name = "MEMBER", group = "change", conflicts_with = "member")]
    decline: Option<String>,
}

impl Args {
    const fn has_change(&self) -> bool {
        self.holder.is_some() || self.chair || self.outsider.is_some() || self.revoke || self.decline.is_some()
    }
}

/// Shows the first argument as an election in the help.
pub(crate) fn in_election(arg: clap::Arg) -> clap::Arg {
    if arg.get_id() == "meeting" { arg.value_name("ELECTION") } else { arg }
}

/// Names a member in a sentence.
fn named(name: &str, label: &str) -> String {
    if name.is_empty() { label.to_owned() } else { format!("{name} ({label})") }
}

pub(crate) async fn run(args: &Args, context: &Context) -> Result<()> {
    if let Some(member) = &args.member {
        refuse_link(&args.meeting)?;
        let election = managed(&context.client()?, &args.meeting).await?;
        let holder = if args.chair { Some(label_of_chair(&election).await?) } else { args.holder.clone() };
        let member = election.record_proxy_full(member, holder.as_deref()).await?;
        context.out.result(&member, || match &member.holder {
            Some(holder) => {
                format!("{} now holds the proxy for {}.", named(&holder.name, &holder.label), named(&member.name, &member.label))
            }
            None => format!(
                "The proxy for {} is revoked. A ballot already cast for them still counts, unless they vote themselves.",
                named(&member.name, &member.label)
            ),
        })?;
        warn_of_proxies(&member.warnings, context);
        return Ok(());
    }
    let member = match by_link(&args.meeting, context).await? {
        Some(member) => member,
        None if !args.has_change() => {
            let election = managed(&context.client()?, &args.meeting).await?;
            let list = election.proxies_full().await?;
            let is_draft = election.show().await.is_ok_and(|shown| shown.election.phase == Phase::Draft);
            context.out.result(&list.members, || proxies_table(&list.members, is_draft))?;
            warn_of_proxies(&list.warnings, context);
            return Ok(());
        }
        None => {
            let client = context.client()?;
            client.user()?;
            client.voter(resolve(&client, &args.meeting).await?)?
        }
    };
    let standing = match (chosen_holder(args, &member).await?, &args.decline) {
        (Some(holder), _) => member.grant_proxy_full(&holder.into()).await?,
        (None, Some(name)) => decline(&member, name).await?,
        (None, None) if args.revoke => member.revoke_proxy_full().await?,
        (None, None) => member.standing_full().await?,
    };
    context.out.result(&standing, || describe_standing(&standing, false))?;
    if args.revoke {
        context.out.note("your proxy is revoked; a ballot already cast for you still counts, unless you vote yourself");
    }
    if args.decline.is_some() {
        context.out.note("you have declined the proxy; a ballot that you have already cast under it still counts");
    }
    warn_of_proxies(&standing.warnings, context);
    Ok(())
}

/// Returns the holder whom a member has chosen, if they have.
async fn chosen_holder(args: &Args, member: &Voter) -> Result<Option<Holder>> {
    if let Some(name) = &args.outsider {
        return Ok(Some(member.name_representative(&NewRepresentative::new(name.as_str(), args.email.as_deref())).await?));
    }
    if args.chair {
        let chair = member.offered_holders().await?.into_iter().find(|holder| holder.chair == Some(true));
        return chair.map(Some).ok_or_else(|| no_chair("name somebody with --holder"));
    }
    let Some(name) = &args.holder else { return Ok(None) };
    match member.holders_named(name).await?.as_slice() {
        [only] => Ok(Some(only.clone())),
        [] => Err(CliError::usage(format!("no other member is called `{name}`"), "give the name as it is on the roll")),
        several => {
            let names: Vec<_> = several.iter().map(Holder::distinguished_name).collect();
            let what = format!("`{name}` can mean several members: {}", names.join(", "));
            Err(CliError::usage(what, "give one of these to --holder, in quotes"))
        }
    }
}

async fn label_of_chair(meeting: &Election) -> Result<String> {
    let holder = meeting.client().proxy_chair(meeting.id()).await?.holder;
    let next = || format!("say who the chair is: voting meetings holders chair {} MEMBER", meeting.id());
    holder.map(|chair| chair.label).ok_or_else(|| no_chair(&next()))
}

fn no_chair(next: &str) -> CliError {
    CliError::usage("no chair is on offer as a holder", next)
}

async fn decline(holder: &Voter, name: &str) -> Result<Standing> {
    if let [only] = holder.proxies_named(name).await?.as_slice() {
        return Ok(holder.decline_proxy(only.number).await?);
    }
    let held = holder.standing_full().await?.holds;
    let names: Vec<_> = held.iter().map(|proxy| distinguished(&proxy.name, proxy.distinction.as_deref())).collect();
    Err(match names.as_slice() {
        [] => CliError::usage("you hold no proxy", "nothing to do; to end a proxy that you have given, use --revoke"),
        _ => CliError::usage(
            format!("`{name}` does not name one member whose proxy you hold"),
            format!("choose one of: {}", names.join(", ")),
        ),
    })
}

fn proxies_table(members: &[MeetingMember], is_draft: bool) -> String {
    if members.is_empty() && is_draft {
        return "Proxies begin with the announcement. A run-off then takes over those of the earlier round.".to_owned();
    }
    if members.is_empty() {
        return "Nobody has granted a proxy.".to_owned();
    }
    table(
        ["member", "name", "proxy held by"],
        members.iter().map(|member| [member.label.clone(), member.name.clone(), holder_of(member)]),
    )
}
