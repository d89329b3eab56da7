//! `voting meetings groups`: the members to whom a vote can be limited.

use voting_client::Audience;
use voting_client::api::{AudienceSize, MeetingAudience, MemberGroup, NewAudience};
use voting_client::office::Meeting;

use super::MeetingArg;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::{Output, pluralize, table};
use crate::partner;

const HEADING: &str = "A group that votes can be limited to";

/// List the groups that a meeting's votes can be limited to, or add or remove one (organisers).
///
/// The groups are fixed once the meeting is announced. A vote that you put on the agenda by then adds its own. Add any that a
/// motion from the floor may need, and name it then with `voting meetings ask --group-name`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings groups \"Annual Meeting\"
  voting meetings groups \"Annual Meeting\" --group Section=Youth --group-name Youth
  voting meetings groups \"Annual Meeting\" --except 1017 --except 1042 --group-name \"All but the board\"
  voting meetings groups \"Annual Meeting\" --remove Youth")]
pub(super) struct Args {
    #[command(flatten)]
    which: MeetingArg,
    /// Remove the group with this name
    #[arg(long, value_name = "NAME")]
    remove: Option<String>,
    #[command(flatten)]
    new: GroupArgs,
}

/// Describes one audience of a meeting.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(super) struct GroupArgs {
    /// Take this group of the member list; repeat it for more. A member must be in one of the groups of each column named
    #[arg(long = "group", help_heading = HEADING, value_name = "COLUMN=VALUE")]
    groups: Vec<MemberGroup>,
    /// Leave this member out: their number, or else their email address. Repeat it for more
    #[arg(long, help_heading = HEADING, value_name = "MEMBER")]
    except: Vec<String>,
    /// Its public name [default: made from the groups]
    #[arg(long, help_heading = HEADING, value_name = "NAME")]
    group_name: Option<String>,
}

impl GroupArgs {
    pub(super) fn into_audience(self) -> Option<NewAudience> {
        let audience = NewAudience { name: self.group_name, groups: self.groups, except: self.except };
        Some(audience).filter(|audience| *audience != NewAudience::default())
    }
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let meeting = args.which.managed(&context.client()?).await?;
    let (mut audiences, new) = (meeting.audiences().await?, args.new.into_audience());
    if let Some(name) = args.remove.as_ref().filter(|name| audiences.iter().all(|known| known.name != **name)) {
        let next = format!("`voting meetings groups {}` lists them", meeting.id());
        return Err(CliError::usage(format!("the meeting has no group `{name}`"), next));
    }
    if new.is_some() || args.remove.is_some() {
        let is_removed = |audience: &MeetingAudience| Some(&audience.name) == args.remove.as_ref();
        let kept = audiences.iter().filter(|known| known.declared && !is_removed(known));
        let declared: Vec<_> = kept.map(|known| Audience::of_meeting(&known.name)).chain(new.clone().map(Into::into)).collect();
        audiences = meeting.declare_audiences(declared).await?;
        if new.is_none() && audiences.iter().any(is_removed) {
            context.out.warn("the group stays while a vote on the agenda is limited to it");
        }
    }
    context.out.result(&audiences, || describe(&audiences))?;
    warn_of_sizes(&audiences, &context.out);
    warn_of_proxy_risks(&meeting, None, &context.out).await;
    Ok(())
}

/// Warns of the groups whose votes a partner may refuse to count, or `only` of the one with this name.
pub(super) async fn warn_of_proxy_risks(meeting: &Meeting, only: Option<&str>, out: &Output) {
    let Some(shown) = out.checked("whether proxies put a group's votes at risk", meeting.roll().show().await) else { return };
    partner::warn_of_proxy_risks(&meeting.roll(), &shown.election, only, out).await;
}

fn describe(audiences: &[MeetingAudience]) -> String {
    if audiences.is_empty() {
        return "the meeting has no groups, so every vote is for all members".to_owned();
    }
    let rows = audiences.iter().map(|MeetingAudience { name, groups, except, voters, .. }| {
        let groups: Vec<_> = groups.iter().map(|group| format!("{}={}", group.column, group.value)).collect();
        [
            name.clone(),
            voters.to_string(),
            if groups.is_empty() { "everyone".to_owned() } else { groups.join(", ") },
            except.join(", "),
        ]
    });
    table(["name", "members", "from", "except"], rows)
}

fn warn_of_sizes(audiences: &[MeetingAudience], out: &Output) {
    for MeetingAudience { name, voters, size, problem, .. } in audiences {
        let has = format!("`{name}` has {} on the roll", pluralize(*voters, "member", "members"));
        match (problem, size) {
            (Some(problem), _) => out.warn(problem),
            (None, AudienceSize::TooSmall) => out.warn(format!("{has}, which is too few for a result")),
            (None, AudienceSize::Small) => out.warn(format!("{has}, so a result may reveal how they vote")),
            (None, AudienceSize::Fine) => {}
        }
    }
}
