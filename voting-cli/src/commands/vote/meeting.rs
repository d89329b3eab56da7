//! Finds the ballots that `voting vote` is to cast: in which vote of a meeting, and for whom.

use voting_client::Voter;
use voting_client::api::distinguished;
use voting_client::voter::OpenBallot;
use voting_core::ElectionId;

use crate::disclosure::warnings;
use crate::exit::{CliError, Exit, Result};
use crate::meeting::{find_vote, find_vote_or_current, find_vote_or_warn};
use crate::output::Output;

/// Returns a member as a voter in the vote that they name, or else in the one that is open.
pub(super) async fn in_vote(
    member: &Voter,
    meeting: ElectionId,
    typed: Option<&str>,
    has_choice: bool,
    out: &Output,
) -> Result<Voter> {
    let shown = member.client().meeting_full(meeting).await?;
    let vote = match (typed, shown.open_votes().as_slice()) {
        (Some(typed), _) => find_vote_or_warn(&shown, typed, out)?,
        (None, [called, ..]) if !called.ahead => find_vote(&shown, &called.id)?,
        (None, [only]) => find_vote(&shown, &only.id)?,
        // The ballot of the last vote may still have to be settled.
        (None, []) if !has_choice && shown.current.is_some() => find_vote_or_current(&shown, None)?,
        (None, []) => {
            let next = format!("run the command again when the chair has called one; `voting meetings show {meeting}` lists them");
            return Err(CliError::new(Exit::Refused, format!("no vote is open in `{}`", shown.title), next));
        }
        (None, several) => {
            let titles: Vec<_> = several.iter().map(|vote| vote.title.as_str()).collect();
            let what = format!("{} votes are open for early voting", several.len());
            return Err(CliError::usage(what, format!("choose one with --vote: {}", titles.join(", "))));
        }
    };
    Ok(member.in_vote(vote))
}

/// Tells a member if the result of their vote may show how they voted, or if an amendment has overtaken their early ballot.
pub(super) async fn warn(voter: &Voter, meeting: ElectionId, out: &Output) -> Result<()> {
    let (shown, id) = (voter.client().meeting_full(meeting).await?, voter.election_id().to_string());
    if shown.agenda.iter().any(|item| item.id == id && item.final_wording.is_some()) {
        out.warn("this motion has been amended, so a ballot on this wording will not count; vote when the chair calls it");
    }
    let mut warning = shown.votes.iter().find(|vote| vote.id == id).and_then(|vote| vote.warning.clone()).unwrap_or_default();
    // The ballot warns of weights, as in any election.
    warning.weights = false;
    warnings(&warning).iter().for_each(|text| out.warn(text));
    Ok(())
}

/// Rewords a refusal for somebody who has ballots to cast, but only for others.
pub(super) async fn advise_holder(error: CliError, voter: &Voter) -> CliError {
    if !matches!(error.exit, Exit::Refused) {
        return error;
    }
    let ballots = voter.ballots().await.unwrap_or_default();
    let names: Vec<_> = ballots.iter().filter_map(member_of).collect();
    if names.is_empty() || names.len() < ballots.len() {
        return error;
    }
    let next = format!("add --for NAME or --for-all to vote for those whom you represent: {}", names.join(", "));
    CliError { what: "you have no ballot of your own in this vote".to_owned(), next, ..error }
}

/// Returns the ballot of the represented member with this name or distinction, or with the only name that begins with it.
pub(super) async fn ballot_for(voter: &Voter, name: &str) -> Result<OpenBallot> {
    if let [only] = voter.ballots_named(name).await?.as_slice() {
        if only.is_instructed {
            return Err(CliError::new(Exit::Refused, describe_instruction(only), "ask them to vote again with their own link"));
        }
        return Ok(only.clone());
    }
    let names: Vec<_> = voter.ballots().await?.iter().filter_map(member_of).collect();
    Err(match names.as_slice() {
        [] => CliError::usage("you represent nobody in this vote", "leave --for out to cast your own ballot"),
        _ => CliError::usage(
            format!("`{name}` does not name one member whom you represent"),
            format!("choose one of: {}", names.join(", ")),
        ),
    })
}

/// Returns all the ballots that a holder may still cast, after a warning for each that an instruction rules out.
pub(super) async fn ballots_left(voter: &Voter, out: &Output) -> Result<Vec<OpenBallot>> {
    let left = voter.ballots_to_cast().await?;
    for ballot in voter.ballots().await?.iter().filter(|ballot| ballot.is_instructed) {
        out.warn(describe_instruction(ballot));
    }
    Ok(left)
}

fn describe_instruction(ballot: &OpenBallot) -> String {
    format!("you cannot vote for {}, who voted early on the same question", member_of(ballot).unwrap_or_default())
}

/// Names the member for whom a ballot is cast by proxy, so that a namesake cannot be taken for them.
pub(super) fn member_of(ballot: &OpenBallot) -> Option<String> {
    ballot.for_member.as_deref().map(|name| distinguished(name, ballot.distinction.as_deref()))
}
