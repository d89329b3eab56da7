//! `voting meetings create`: a draft meeting.

use voting_client::api::{NewMeeting, QuorumRule, Scale, SecrecyRule};
use voting_core::Timestamp;
use voting_core::count::RequiredMajority;
use voting_core::election::Secrecy;

use super::groups::GroupArgs;
use super::show::{describe, next_steps};
use crate::context::Context;
use crate::election::WEAK_THRESHOLD;
use crate::exit::Result;
use crate::local_time::parse_time;
use crate::rules::{ProxyArgs, SealingArgs};

/// Create a draft meeting (organisers).
///
/// A vote can be called only while the quorum is met. Shares are written as 1/3 or 25% for at least that much, and as
/// more-than-1/2 for more than that. If you give several conditions, all must be met.
///
/// One key serves all secret votes. The server holds it, so whoever operates the server could decrypt. To have trustees guard
/// it instead, name them with --trustee: they then decrypt each secret vote when it closes.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings create --title \"Annual Meeting\"
  voting meetings create --title \"Annual Meeting\" --starts 2040-05-01T17:00:00Z --quorum 1/4 --proxies 2
  voting meetings create --title Owners --quorum-weight more-than-1/2 --proxies 3 --proxy-percent 10 --proxy-either")]
pub(super) struct Args {
    /// Title
    #[arg(long)]
    title: String,
    /// Description
    #[arg(long)]
    description: Option<String>,
    /// When the meeting is to begin; you still open it yourself
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    starts: Option<Timestamp>,
    /// The share of the members who must attend
    #[arg(long, value_name = "SHARE")]
    quorum: Option<RequiredMajority>,
    /// The number of members who must attend
    #[arg(long, value_name = "N")]
    quorum_members: Option<u32>,
    /// The share of all votes that those who attend must have
    #[arg(long, value_name = "SHARE")]
    quorum_weight: Option<RequiredMajority>,
    /// Do not count members towards the quorum who are represented by a proxy
    #[arg(long, requires = "proxies")]
    quorum_in_person: bool,
    #[command(flatten)]
    proxies: ProxyArgs,
    /// Hide the meeting from everybody but its members and those who run it
    #[arg(long)]
    members_only: bool,
    /// Make no key, so that every vote is by name
    #[arg(long, conflicts_with = "trustees")]
    by_name: bool,
    #[command(flatten)]
    sealing: SealingArgs,
    #[command(flatten)]
    group: GroupArgs,
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    client.signed_in().await?;
    let quorum = QuorumRule {
        members: args.quorum_members,
        of_members: args.quorum.map(Into::into),
        of_weight: args.quorum_weight.map(Into::into),
        counts_proxies: args.quorum_in_person.then_some(false),
    };
    let new = NewMeeting {
        title: args.title,
        description: args.description.unwrap_or_default(),
        starts_at: args.starts.map(|time| time.to_string()),
        quorum: Some(quorum),
        proxies: args.proxies.to_model(),
        trustees: args.sealing.to_model(),
        secrecy: args.by_name.then_some(SecrecyRule::Open),
        audiences: args.group.into_audience().map(|audience| vec![audience]),
    };
    let created = client.office().create_meeting(&new).await?;
    if args.members_only {
        created.roll().set_members_only(true).await?;
    }
    if new.trustees.is_some() && created.roll().show().await?.election.secrecy().is_some_and(Secrecy::has_weak_threshold) {
        context.out.warn(WEAK_THRESHOLD);
    }
    let meeting = created.show_full().await?;
    context.out.result(&meeting, || describe(&meeting, Scale::WHOLE) + &next_steps(&meeting))
}
