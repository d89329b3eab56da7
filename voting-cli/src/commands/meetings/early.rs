//! What the chair confirms and is told about early ballots that are set aside.

use voting_client::api::full;
use voting_client::office::{Meeting, MeetingVote};
use voting_core::text::pluralize;

use crate::output::Output;

/// The `--set-aside-early-ballots` option.
#[derive(Debug, Clone, Copy, clap::Args)]
pub(super) struct EarlyBallots {
    /// Confirm that the early ballots are set aside. They count in no other vote, and the members who cast them are told
    #[arg(long)]
    set_aside_early_ballots: bool,
}

impl EarlyBallots {
    /// Returns the handle with which to take the step.
    pub(super) fn confirmed(self, vote: MeetingVote) -> MeetingVote {
        if self.set_aside_early_ballots { vote.setting_aside_early_ballots() } else { vote }
    }
}

/// Reminds the chair that a vote is held without the early ballots on its item. It has been called, so a failure only loses this note.
pub(super) async fn note_set_aside(meeting: &Meeting, vote: &str, out: &Output) {
    let Ok(shown) = meeting.show_full().await else { return };
    if let Some(item) = shown.agenda.iter().find(|item| item.set_aside > 0 && item.votes.iter().any(|id| id == vote)) {
        let ballots = pluralize(item.set_aside, "early ballot does", "early ballots do");
        out.note(format!("{ballots} not count in this vote; those members can vote again if they are present or represented"));
    }
}

/// Warns of the early ballots that closing a meeting sets aside.
pub(super) fn warn_of_unused(meeting: &full::Meeting, out: &Output) {
    let is_called = |id: &str| meeting.votes.iter().any(|vote| vote.id == id && vote.called_at.is_some());
    for item in meeting.agenda.iter().filter(|item| item.early_ballots > 0 && !is_called(&item.id)) {
        let ballots = pluralize(item.early_ballots, "early ballot", "early ballots");
        out.warn(format!("`{}` has not been put to the vote, so closing the meeting sets its {ballots} aside", item.title));
    }
}
