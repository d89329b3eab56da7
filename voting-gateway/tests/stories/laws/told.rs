//! What members and organisers are told along the way is what the model has.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use voting_client::Voter;
use voting_client::api::full::NextVote;
use voting_client::api::{Presence, RunOffKeep, VotingStatus};
use voting_client::office::Election;
use voting_core::ElectionId;

use crate::fault::{Checked, ensure};
use crate::model::{Phase, Vote};
use crate::stage::{Counted, Stage};
use crate::story::own_rules::{OpenLists, employer_of};
use crate::story::{Name, Who, label_of};

/// A member is offered the ballot exactly if they can cast it.
pub(crate) async fn check_standing(voter: &Voter, can_vote: bool) -> Checked {
    let status = voter.election().await?.election.full.standing.map(|standing| standing.status);
    let is_offered = matches!(status, Some(VotingStatus::CanVote | VotingStatus::CanVoteAgain));
    ensure!(is_offered == can_vote, WhatPeopleAreToldIsTrue, "The member's page says {status:?}.");
    Ok(())
}

/// A member learns that their holder has declined the proxy.
pub(crate) async fn check_declined(member: &Voter, holder: &str) -> Checked {
    let standing = member.standing_full().await?;
    let is_told = standing.holder.is_none() && standing.declined.as_ref().is_some_and(|declined| declined.holder == holder);
    ensure!(is_told, WhatPeopleAreToldIsTrue, "The member's page says {standing:?}.");
    Ok(())
}

/// A request to withdraw is pending until it is answered. Until then, the chair is told that a repeat would let it lapse.
pub(crate) async fn check_unanswered(stage: &Stage<'_, '_>, item: usize, id: ElectionId, is_unanswered: bool) -> Checked {
    let requests = stage.office.election(id).withdrawals_full().await?.requests;
    let is_pending = requests.iter().any(|request| request.pending == Some(true));
    ensure!(is_pending == is_unanswered, WhatPeopleAreToldIsTrue, "The requests to withdraw are shown as {requests:?}.");
    if !stage.story.is_meeting() || stage.year.model.votes[item].phase != Phase::Open {
        return Ok(());
    }
    let vote = stage.office.meeting(stage.year.home()).vote(id);
    // A vote that cannot be repeated has no differences.
    let Ok(differences) = vote.differences(NextVote::Repeat, RunOffKeep::All, None).await else { return Ok(()) };
    let is_told = differences.iter().any(|difference| difference.message.contains("has not been answered"));
    ensure!(is_told == is_unanswered, WhatPeopleAreToldIsTrue, "Before a repeat, the chair is told {differences:?}.");
    Ok(())
}

/// The draft of a run-off says that it may have been held already, if and only if a restore has followed the earlier round.
pub(crate) async fn check_lost_round(draft: &Election, may_be_lost: bool) -> Checked {
    let differences = draft.show().await?.election.full.differences;
    let is_told = differences.iter().any(|difference| difference.message.contains("restored from a backup"));
    ensure!(is_told == may_be_lost, WhatPeopleAreToldIsTrue, "The draft of the run-off says {differences:?}.");
    Ok(())
}

/// The chair sees who is there, whose proxy is held by whom, and how many have voted.
pub(crate) async fn check_hall(stage: &Stage<'_, '_>, item: usize, id: ElectionId) -> Checked {
    let (model, home) = (&stage.year.model, stage.year.home());
    if stage.story.proxies.is_some() {
        let listed = stage.office.election(home).proxies_full().await?.members.into_iter();
        let listed: BTreeMap<_, _> = listed.filter_map(|member| Some((member.label, member.holder?.label))).collect();
        let granted: BTreeMap<_, _> =
            model.proxies.iter().map(|(who, proxy)| (label_of(*who), stage.year.label(proxy.holder))).collect();
        ensure!(listed == granted, WhatPeopleAreToldIsTrue, "The list of proxies has {listed:?}, not {granted:?}.");
    }
    let vote = &model.votes[item];
    if !stage.story.is_meeting() {
        return Ok(());
    }
    let meeting = stage.office.meeting(home);
    let presence = |who: &Who| match model.holder_of(*who) {
        _ if model.present.contains(who) => Presence::Present,
        Some(holder) if model.present.contains(&holder) => Presence::Represented,
        _ => Presence::Absent,
    };
    let listed: BTreeMap<_, _> =
        meeting.members_full(None).await?.into_iter().map(|member| (member.label, member.status)).collect();
    let expected: BTreeMap<_, _> = model.roll.iter().map(|who| (label_of(*who), presence(who))).collect();
    ensure!(listed == expected, WhatPeopleAreToldIsTrue, "The attendance is {listed:?}, not {expected:?}.");
    let (shown, voted) =
        (meeting.vote(id).show_full().await?.voted, vote.online.keys().chain(vote.paper.keys()).collect::<BTreeSet<_>>().len());
    ensure!(shown == voted as u64, WhatPeopleAreToldIsTrue, "The chair sees that {shown} have voted, not {voted}.");
    Ok(())
}

/// Lists show the turnout that the result has, and the record of a vote by name has each member's ballot.
pub(crate) async fn check_turnout(stage: &Stage<'_, '_>, counted: &Counted<'_>, total: u64) -> Checked {
    let vote = &counted.model.votes[counted.item];
    let voters = (vote.counted_online().count() + vote.counted_paper().count()) as u64;
    let listed = if stage.story.is_meeting() {
        stage.office.meeting(counted.home).vote(counted.id).show_full().await?.voted
    } else {
        stage.office.client().elections().await?.iter().find(|item| item.id == counted.id).map_or(0, |item| item.full.voted)
    };
    ensure!(
        [total, listed] == [voters; 2],
        WhatPeopleAreToldIsTrue,
        "{voters} have voted. The result says {total}, and the list {listed}."
    );
    if !stage.story.is_meeting() || stage.story.is_secret(&vote.rules) {
        return Ok(());
    }
    let names = stage.office.meeting(counted.home).vote(counted.id).names().await?;
    for (who, ballot) in vote.counted_online() {
        let named = names.iter().find(|named| named.label == label_of(who));
        let has_choices = |choices: &[String]| {
            let is_stated =
                |place: usize| states(&choices[place], ballot.answers[place].as_deref().unwrap_or_default(), vote, place);
            choices.len() == ballot.answers.len() && (0..choices.len()).all(is_stated)
        };
        let is_right = named.is_some_and(|named| named.by_proxy == (ballot.caster != who) && has_choices(&named.choices));
        ensure!(is_right, WhatPeopleAreToldIsTrue, "The vote by name has {named:?} for {ballot:?}.");
    }
    Ok(())
}

/// Whether the record of a vote by name has the options of an answer, and no others. With strike-outs, it begins with the list.
fn states(text: &str, answer: &[Name], vote: &Vote, place: usize) -> bool {
    let question = &vote.rules.questions[place];
    if question.own.open_lists == Some(OpenLists::StrikeOuts) {
        let Some(list) = answer.first().and_then(|name| employer_of(name)) else { return text.is_empty() };
        if !text.starts_with(list) {
            return false;
        }
    }
    // It may list those who have no points.
    let is_right = |name: &Name| text.contains(name) == answer.contains(name) || (question.is_scored() && text.contains(name));
    vote.standing(place).iter().all(is_right)
}

/// After an erasure, the roll names nobody.
pub(crate) async fn check_erased(election: &Election) -> Checked {
    for below in ["voters", "links", "proxies", "strikes"] {
        let page = election.client().get::<Value>(&format!("/elections/{}/{below}", election.id())).await.unwrap_or_default();
        ensure!(!page.to_string().contains("Ann Lee"), WhatPeopleAreToldIsTrue, "The erased election still has {page}.");
    }
    Ok(())
}
