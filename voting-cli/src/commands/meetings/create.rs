//! `voting meetings create`: a draft meeting.

use voting_ballot_files::internal::syntax::shares::parse_attendance;
use voting_client::api::full::NewMeeting;
use voting_client::api::{Fraction, MajorityComparison, MeetingRules, QuorumRule, Scale, SecrecyRule};
use voting_client::naming::is_same_title;
use voting_core::Timestamp;
use voting_core::count::RequiredMajority;
use voting_core::election::{Phase, Secrecy};

use super::groups::GroupArgs;
use super::show::{describe, next_steps};
use crate::context::Context;
use crate::election::WEAK_THRESHOLD;
use crate::exit::Result;
use crate::local_time::parse_time;
use crate::partner;
use crate::rules::{ProxyArgs, SealingArgs};

const HEADING: &str = "Further rules";

/// Create a draft meeting (organisers).
///
/// A vote can be called only while the quorum is met. Shares are written as 1/3 or 25% for at least that much, and as
/// more-than-1/2 for more than that. If you give several conditions, all must be met.
///
/// One key serves all secret votes. The server holds it, so whoever operates the server could decrypt. To have trustees guard
/// it instead, name them with --trustee: they then decrypt each secret vote when it closes. With --partner, the server's partner
/// holds half the key, and does that by itself.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings create --title \"Annual Meeting\"
  voting meetings create --title \"Annual Meeting\" --starts 2040-05-01T17:00:00Z --quorum 1/4 --proxies 2
  voting meetings create --title \"Annual Meeting\" --partner
  voting meetings create --title Owners --quorum-weight more-than-1/2 --proxies 3 --proxy-percent 10 --proxy-either
  voting meetings create --title Spring --place \"Town Hall\" --quorum 1/2 --second-call-quorum any --casting-vote")]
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
    /// Where it is held
    #[arg(long, value_name = "TEXT")]
    place: Option<String>,
    /// The share of the members who must attend
    #[arg(long, value_name = "SHARE", value_parser = parse_attendance)]
    quorum: Option<RequiredMajority>,
    /// The number of members who must attend
    #[arg(long, value_name = "N")]
    quorum_members: Option<u32>,
    /// The share of all votes that those who attend must have
    #[arg(long, value_name = "SHARE", value_parser = parse_attendance)]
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
    /// Give half the key to this server's partner, so that neither can decrypt alone; see `voting partner --help`
    #[arg(long, conflicts_with = "by_name")]
    partner: bool,
    #[command(flatten)]
    sealing: SealingArgs,
    #[command(flatten)]
    rules: RuleArgs,
    #[command(flatten)]
    group: GroupArgs,
}

#[derive(Debug, clap::Args)]
#[group(skip)]
struct RuleArgs {
    /// Let the chair decide a tie
    #[arg(long, help_heading = HEADING)]
    casting_vote: bool,
    /// The share of the members who must attend once the meeting has been adjourned without a quorum, or `any`
    #[arg(long, help_heading = HEADING, value_name = "SHARE", value_parser = parse_second_call)]
    second_call_quorum: Option<QuorumRule>,
    /// The number of members who must attend then
    #[arg(long, help_heading = HEADING, value_name = "N")]
    second_call_members: Option<u32>,
    /// The share of all votes that those who attend must have then
    #[arg(long, help_heading = HEADING, value_name = "SHARE", value_parser = parse_attendance)]
    second_call_weight: Option<RequiredMajority>,
    /// Let people who are not members hold proxies
    #[arg(long, help_heading = HEADING, requires = "proxies")]
    outside_holders: bool,
}

impl RuleArgs {
    /// Returns `None` if there are no such rules, because older gateways refuse the field. `first` is the meeting's own quorum.
    fn to_model(&self, first: QuorumRule) -> Option<MeetingRules> {
        let (members, of_weight) = (self.second_call_members, self.second_call_weight.map(Into::into));
        let has_second_call = self.second_call_quorum.is_some() || members.is_some() || of_weight.is_some();
        let of_members = self.second_call_quorum.and_then(|rule| rule.of_members);
        let mut rules = MeetingRules::default();
        rules.casting_vote = self.casting_vote.then_some(true);
        rules.second_call_quorum = has_second_call.then_some(QuorumRule { members, of_members, of_weight, ..first });
        rules.outside_holders = self.outside_holders.then_some(true);
        Some(rules).filter(|rules| *rules != MeetingRules::default())
    }
}

fn parse_second_call(text: &str) -> Result<QuorumRule, String> {
    if text.eq_ignore_ascii_case("any") {
        return Ok(QuorumRule::default());
    }
    let share = parse_attendance(text).map_err(|error| format!("{error}; write `any` if any attendance is enough"))?;
    Ok(QuorumRule { of_members: Some(share.into()), ..QuorumRule::default() })
}

/// Whether a second call asks for more than the first. A number and a share cannot be compared until the roll is known.
fn is_stricter(second: QuorumRule, first: QuorumRule) -> bool {
    let rank = |share: Fraction, other: Fraction| {
        (u32::from(share.numerator) * u32::from(other.denominator), share.comparison == MajorityComparison::MoreThan)
    };
    let shares = [second.of_members.zip(first.of_members), second.of_weight.zip(first.of_weight)];
    shares.into_iter().flatten().any(|(second, first)| rank(second, first) > rank(first, second))
        || second.members.zip(first.members).is_some_and(|(second, first)| second > first)
        || (has_condition(second) && !has_condition(first))
}

fn has_condition(rule: QuorumRule) -> bool {
    rule.members.is_some_and(|members| members > 0) || rule.of_members.is_some() || rule.of_weight.is_some()
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    args.sealing.check_beside(args.partner)?;
    let client = context.client()?;
    client.signed_in().await?;
    let quorum = QuorumRule {
        members: args.quorum_members,
        of_members: args.quorum.map(Into::into),
        of_weight: args.quorum_weight.map(Into::into),
        counts_proxies: args.quorum_in_person.then_some(false),
    };
    let mut new = NewMeeting::default();
    new.title = args.title;
    new.description = args.description.unwrap_or_default();
    new.starts_at = args.starts.map(|time| time.to_string());
    new.place = args.place;
    new.quorum = Some(quorum);
    new.rules = args.rules.to_model(quorum);
    new.proxies = args.proxies.to_model();
    new.trustees = args.sealing.to_model();
    new.partner = args.partner.then_some(true);
    new.secrecy = args.by_name.then_some(SecrecyRule::Open);
    new.audiences = args.group.into_audience().map(|audience| vec![audience]);
    let has_namesake =
        client.meetings_full().await.is_ok_and(|all| all.iter().any(|other| is_same_title(&new.title, &other.title)));
    let created = client.office().create_meeting_full(&new).await?;
    if has_namesake {
        context.out.warn("another meeting has the same title, so name this one by its id");
    }
    if new.rules.and_then(|rules| rules.second_call_quorum).is_some_and(|second| is_stricter(second, quorum)) {
        context.out.warn("the quorum of the second call is stricter than the ordinary one; check that your statutes say so");
    }
    if args.members_only {
        created.roll().set_members_only(true).await?;
    }
    if new.trustees.is_some() && created.roll().show().await?.election.secrecy().is_some_and(Secrecy::has_weak_threshold) {
        context.out.warn(WEAK_THRESHOLD);
    }
    let meeting = created.show_full().await?;
    let status = if args.partner { partner::fetch_by_id(&client, created.id(), &context.out).await } else { None };
    let guard = status.map(|status| partner::describe(&status, Phase::Draft)).unwrap_or_default();
    context.out.result(&meeting, || describe(&meeting, Scale::WHOLE) + &guard + &next_steps(&meeting))
}
