//! Says how the vote that a step is about to call differs from the one that it is made from, and lets the chair stop.

use voting_client::api::full::NextVote;
use voting_client::api::{RunOffKeep, VoteDifference};
use voting_client::office::MeetingVote;

use crate::consent::Consent;
use crate::exit::Result;
use crate::output::Output;

/// For a step that chooses no run-off.
pub(super) async fn confirm(vote: &MeetingVote, step: NextVote, consent: Consent, out: &Output) -> Result<()> {
    ask(vote.differences(step, RunOffKeep::All, None).await, consent, out)
}

pub(super) async fn confirm_repeat(
    vote: &MeetingVote,
    keep: RunOffKeep,
    contest: Option<u16>,
    consent: Consent,
    out: &Output,
) -> Result<()> {
    ask(vote.differences(NextVote::Repeat, keep, contest).await, consent, out)
}

/// For a vote that has just been set up, so there is nothing to stop.
pub(super) async fn warn(vote: &MeetingVote, out: &Output) {
    match vote.differences(NextVote::Open, RunOffKeep::All, None).await {
        Ok(notes) => {
            for note in notes {
                out.warn(note.message);
            }
        }
        Err(error) if error.problem().is_some_and(|problem| problem.is_unknown_route()) => {}
        Err(error) => out.warn(format!("the vote is set up, but the server's notes on it could not be read: {error}")),
    }
}

fn ask(fetched: voting_client::Result<Vec<VoteDifference>>, consent: Consent, out: &Output) -> Result<()> {
    let text = match fetched {
        Ok(differences) if differences.is_empty() => return Ok(()),
        Ok(differences) => {
            let lines: Vec<String> = differences.into_iter().map(|difference| difference.message).collect();
            format!("Before this vote is called:\n  {}", lines.join("\n  "))
        }
        // An older gateway cannot tell. One that will refuse the step says why in a moment.
        Err(error) if error.problem().is_some_and(|problem| problem.is_unknown_route() || matches!(problem.status, 409 | 422)) => {
            return Ok(());
        }
        Err(error) => {
            out.warn(format!("the server did not say how the new vote differs: {error}"));
            return consent.confirm(out, "Go on anyway?", "no vote was called");
        }
    };
    if consent.needs_prompt(out) {
        return consent.confirm(out, &format!("{text}\nGo on?"), "no vote was called");
    }
    out.note(text);
    Ok(())
}
