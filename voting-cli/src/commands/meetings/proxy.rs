//! `voting meetings proxy`: grants, records, revokes and lists proxies.

use voting_client::Voter;
use voting_client::api::Holder;
use voting_client::api::full::MeetingMember;
use voting_core::election::Phase;

use super::door::{by_link, describe_standing, holder_of, refuse_link, warn_of_proxies};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::naming::{managed, resolve};
use crate::output::table;

/// Grant or revoke a proxy, in a meeting or in an election that allows them.
///
/// Members do so with their own link, and name the holder by name. Organisers record a written proxy, and name both members by
/// number or email address. A new proxy ends the member's earlier one, and a member who turns up votes in person. Without
/// --holder or --revoke, the command shows the proxies.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings proxy 'https://vote.example.org/vote/3f9a…#…' --holder \"Ada Archer\"
  voting meetings proxy 'https://vote.example.org/vote/3f9a…#…' --revoke
  voting meetings proxy \"Annual Meeting\" 1017 --holder 1042
  voting meetings proxy \"Annual Meeting\"")]
pub(super) struct Args {
    /// Your link, in single quotes; or the meeting or election: its title, its id, or a prefix of either
    meeting: String,
    /// The member who grants the proxy (organisers) [default: yourself]
    #[arg(requires = "change")]
    member: Option<String>,
    /// The member who is to vote in their place
    #[arg(long, value_name = "MEMBER", group = "change")]
    holder: Option<String>,
    /// End the proxy
    #[arg(long, group = "change")]
    revoke: bool,
}

/// Names a member in a sentence.
fn named(name: &str, label: &str) -> String {
    if name.is_empty() { label.to_owned() } else { format!("{name} ({label})") }
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    if let Some(member) = &args.member {
        refuse_link(&args.meeting)?;
        let member = managed(&context.client()?, &args.meeting).await?.record_proxy_full(member, args.holder.as_deref()).await?;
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
        None if args.holder.is_none() && !args.revoke => {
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
    let standing = match &args.holder {
        Some(name) => member.grant_proxy_full(&find_holder(&member, name).await?).await?,
        None if args.revoke => member.revoke_proxy_full().await?,
        None => member.standing_full().await?,
    };
    context.out.result(&standing, || describe_standing(&standing, false))?;
    if args.revoke {
        context.out.note("your proxy is revoked; a ballot already cast for you still counts, unless you vote yourself");
    }
    warn_of_proxies(&standing.warnings, context);
    Ok(())
}

/// Finds the only member with this name, or with a name that contains it.
async fn find_holder(member: &Voter, name: &str) -> Result<Holder> {
    let mut found = member.find_holders(name).await?;
    let is_exact = |holder: &Holder| holder.name.to_lowercase() == name.trim().to_lowercase();
    if found.iter().any(is_exact) {
        found.retain(is_exact);
    }
    match found.as_slice() {
        [only] => Ok(only.clone()),
        [] => Err(CliError::usage(format!("no other member is called `{name}`"), "give the name as it is on the roll")),
        several => {
            let names: Vec<_> = several.iter().map(|holder| holder.name.as_str()).collect();
            let what = format!("`{name}` can mean several members: {}", names.join(", "));
            Err(CliError::usage(what, "type more of the name, or ask the office to record the proxy"))
        }
    }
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
