//! Finds the meeting or the vote that a user names, and words attendance and quorum.

use voting_client::api::full::{Meeting, MeetingVote};
use voting_client::api::{HeadcountModel, QuorumStatus, Scale};
use voting_core::ElectionId;
use voting_core::state::QuorumCount;

use crate::agenda::numbered_items;
use crate::client::Client;
use crate::exit::{CliError, Result};
use crate::naming::{Listed, pick_a};
use crate::output::{Output, pluralize};
use crate::units::count_votes;
use crate::vote_numbers::ambiguity;

/// Resolves the name that the user typed to a meeting's id.
pub(crate) async fn resolve_meeting(client: &Client, typed: &str) -> Result<ElectionId> {
    if let Ok(id) = typed.trim().parse() {
        return Ok(id);
    }
    let listed: Vec<_> = client.meetings_full().await?.iter().filter_map(Listed::of_meeting).collect();
    pick_a("meeting", &listed, typed, "`voting meetings list` shows them; drafts are shown to those who run them, signed in")
}

/// Finds a vote by its number in the meeting, its title, its id, or a prefix of either. A number that no vote has is
/// that of an item of the agenda.
pub(crate) fn find_vote(meeting: &Meeting, typed: &str) -> Result<ElectionId> {
    let listed = Listed::of_votes(meeting);
    let place = typed.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    let of_item = |place: usize| numbered_items(meeting).into_iter().nth(place).and_then(|item| item.votes.last());
    let numbered = place.and_then(|place| meeting.votes.get(place).map(|vote| &vote.id).or_else(|| of_item(place)));
    pick_a("vote", &listed, numbered.map_or(typed, String::as_str), &format!("`voting meetings show {}` lists them", meeting.id))
}

/// Like [`find_vote`], with a warning if the minutes or the agenda give that number to something else.
pub(crate) fn find_vote_or_warn(meeting: &Meeting, typed: &str, out: &Output) -> Result<ElectionId> {
    if let Some(ambiguity) = ambiguity(meeting, typed) {
        out.warn(format!("{ambiguity}; this command uses the numbers of the votes in `voting meetings show`"));
    }
    find_vote(meeting, typed)
}

/// Like [`find_vote`], but without a name it returns the vote that was called last.
pub(crate) fn find_vote_or_current(meeting: &Meeting, typed: Option<&str>) -> Result<ElectionId> {
    let none = || CliError::usage(format!("no vote has been called in `{}`", meeting.title), "name the vote that you mean");
    find_vote(meeting, typed.or(meeting.current.as_deref()).ok_or_else(none)?)
}

/// Formats a number of members, with their weight if it says more.
pub(crate) fn describe_members(HeadcountModel { voters, weight }: HeadcountModel, scale: Scale) -> String {
    let members = pluralize(voters, "member", "members");
    if scale.is_weighted(voters, weight) { format!("{members} with {}", count_votes(weight, scale)) } else { members }
}

/// Converts the ledger's count of a quorum to the API's model.
pub(crate) fn quorum_status(count: QuorumCount) -> QuorumStatus {
    QuorumStatus { counted: count.counted.into(), needed: count.needed.into(), met: count.is_met() }
}

/// Says whether the quorum is met, and what it takes.
pub(crate) fn describe_quorum(QuorumStatus { counted, needed, met }: QuorumStatus, scale: Scale) -> String {
    let members =
        (needed.voters > 0).then(|| format!("{}, {} needed", pluralize(counted.voters, "member", "members"), needed.voters));
    let votes =
        (needed.weight > 0).then(|| format!("{}, {} needed", count_votes(counted.weight, scale), scale.format(needed.weight)));
    let conditions: Vec<_> = members.into_iter().chain(votes).collect();
    match (conditions.is_empty(), met) {
        (true, _) => "none required".to_owned(),
        (false, true) => format!("met: {}", conditions.join("; ")),
        (false, false) => format!("NOT met: {}", conditions.join("; ")),
    }
}

/// Says how a vote is held, and where it comes from.
pub(crate) fn describe_kind(is_secret: bool, is_prepared: bool, follows_another: bool) -> String {
    let origin = match (follows_another, is_prepared) {
        (true, _) => "repeat or run-off",
        (false, true) => "from the agenda",
        (false, false) => "from the floor",
    };
    format!("{}, {origin}", describe_secrecy(is_secret))
}

/// Says how a vote is held.
pub(crate) const fn describe_secrecy(is_secret: bool) -> &'static str {
    if is_secret { "secret" } else { "by name" }
}

/// Says where a vote stands.
pub(crate) fn describe_stage(vote: &MeetingVote) -> &str {
    match vote.phase.as_str() {
        "open" if vote.ahead => "open for early voting",
        "draft" => "not open yet",
        phase => phase,
    }
}
