//! Corrections and replacements are in every record. Nominations and practices leave nothing where it does not belong.

use voting_client::Client;
use voting_client::api::ResultAccount;
use voting_client::office::Invitation;
use voting_core::ElectionId;
use voting_core::election::Phase;
use voting_core::entry::Wording;
use voting_core::state::ElectionState;

use crate::fault::{Checked, ensure};
use crate::site::Traces;
use crate::stage::{Corrected, Stage, Year};
use crate::story::{FOR, MISSING_TEXT, MISSING_YEAR, NOMINATORS, Question, REFUSED_NOMINEE, Step, Story, address_of};

const REPLACES: &str = "This election replaces an earlier one";

/// Returns the story without its corrections and its practice. There is none if its results could differ by themselves.
pub(crate) fn undisturbed(year: &Year<'_>) -> Option<Story> {
    let (story, mut twin) = (year.model.story, year.model.story.clone());
    twin.steps.retain(|step| !matches!(step, Step::CorrectTitle | Step::Correct { .. } | Step::Practise));
    let is_certain = !year.counted.is_empty() && year.counted.iter().all(|counted| !counted.has_lot);
    (twin != *story && story.is_repeatable() && is_certain).then_some(twin)
}

pub(crate) fn check_undisturbed(first: &Year<'_>, second: &Year<'_>) -> Checked {
    let figures = |account: &ResultAccount| {
        let mut options: Vec<_> = account.options.iter().map(|option| (option.name.clone(), option.votes, option.seats)).collect();
        options.sort();
        (account.verdict, account.ballots, account.blank, account.invalid, options)
    };
    let first: Vec<_> = first.counted.iter().flat_map(|counted| &counted.accounts).map(figures).collect();
    let second: Vec<_> = second.counted.iter().flat_map(|counted| &counted.accounts).map(figures).collect();
    ensure!(first == second, TheDeskChangesNoResult, "The results were\n  {first:?}, and are now\n  {second:?}.");
    Ok(())
}

/// API and verifier have the corrections of an election, a meeting or a vote.
pub(crate) async fn check_corrections(stage: &Stage<'_, '_>, verified: &ElectionState) -> Checked {
    let (id, all) = (verified.id(), &stage.year.corrections);
    let expected: Vec<&str> = all.iter().filter(|made| made.id == id).map(|made| made.new.as_str()).collect();
    let found: Vec<&str> = verified.corrections().iter().map(|made| made.correction.corrected()).collect();
    ensure!(found == expected, AllRecordsAgree, "The verifier has the corrections {found:?}, not {expected:?}.");
    if all.is_empty() {
        return Ok(());
    }
    let shown = stage.office.election(id).show().await?.election.full;
    let own = shown.corrections.iter().filter(|made| made.election_id == id.to_string());
    let found: Vec<&str> = own.map(|made| made.corrected.as_str()).collect();
    ensure!(found == expected, AllRecordsAgree, "The API has the corrections {found:?}, not {expected:?}.");
    Ok(())
}

/// The round that has just opened has every correction so far, and nobody stands in it who has withdrawn or holds another office.
pub(crate) fn check_up_to_date(stage: &Stage<'_, '_>, item: usize) -> Checked {
    let (model, state) = (&stage.year.model, stage.site.backend().replica.state());
    let (vote, recorded) = (&model.votes[item], state.election(stage.year.latest(item)).unwrap());
    for (question, asked) in (0..).zip(&vote.rules.questions) {
        let (title, place) = (asked.title, usize::from(question));
        if asked.is_motion() {
            let text = recorded.wording(&Wording::QuestionText { question });
            let is_right = (text == Some(MISSING_TEXT)) == model.corrected.contains(&(title, FOR));
            ensure!(is_right, ADerivedVoteIsUpToDate, "“{title}” has the text {text:?}.");
            continue;
        }
        let contest = &recorded.rules().contests[place];
        let standing = (0..contest.options.len() as u16).filter(|option| !contest.withdrawn.contains(option));
        let found: Vec<&str> = standing.filter_map(|option| recorded.wording(&Wording::Option { question, option })).collect();
        let expected: Vec<String> = vote.standing(place).into_iter().map(|name| model.spelling(title, name)).collect();
        ensure!(found == expected, ADerivedVoteIsUpToDate, "{found:?} stand for “{title}”, not {expected:?}.");
    }
    Ok(())
}

/// A replacement has the corrected title of the `earlier` election.
pub(crate) fn check_title(title: &str, earlier: ElectionId, year: &Year<'_>) -> Checked {
    let is_corrected = year.corrections.iter().any(|made| made.id == earlier && made.new.ends_with(MISSING_YEAR));
    ensure!(title.contains(MISSING_YEAR) == is_corrected, ADerivedVoteIsUpToDate, "The replacement is called “{title}”.");
    Ok(())
}

/// Minutes and mail say whether the election is a replacement, and state its corrections and those of its counted votes.
pub(crate) fn check_remarks(record: &str, text: &str, home: ElectionId, year: &Year<'_>) -> Checked {
    let is_due =
        |made: &&Corrected| made.home == home && (made.id == home || year.counted.iter().any(|counted| counted.id == made.id));
    for Corrected { old, new, .. } in year.corrections.iter().filter(is_due) {
        let sentence =
            if old.is_empty() { format!("“{new}” has been added.") } else { format!("“{old}” should read “{new}”.") };
        ensure!(text.contains(&sentence), AllRecordsAgree, "The {record} should say: {sentence}\n  {text}");
    }
    let is_replacement = year.replacement == Some(home);
    ensure!(text.contains(REPLACES) == is_replacement, AllRecordsAgree, "The {record} is wrong about a replacement:\n  {text}");
    Ok(())
}

/// A bundle has format version 7, 8 or 9 only if it needs it, and names nobody who nominated, supported or was refused.
pub(crate) fn check_bundle(bundle: &[u8], home: ElectionId, year: &Year<'_>) -> Checked {
    let story = year.model.story;
    let needs_it = year.nominated_in == Some(home) || year.corrections.iter().any(|made| made.home == home);
    // A run-off, a replacement or a copy inherits the nominations if it has the same candidates.
    let has_nominations = story.nominated_item().is_some();
    // A further round needs rules if too few are left for its seats.
    let rounds = (0..story.agenda.len()).flat_map(|item| year.model.rounds(item));
    let questions: Vec<&Question> = rounds.flat_map(|vote| &vote.rules.questions).chain(story.questions()).collect();
    let has_rules = story.desk.allows_striking || questions.iter().any(|question| !question.own.are_none());
    let is_right = match &bundle[..16] {
        // An earlier version of the draft has had rules.
        b"voting/bundle/v8" | b"voting/bundle/v9" if story.desk.drops_labels => true,
        b"voting/bundle/v9" => questions.into_iter().any(Question::depends_on_edition),
        b"voting/bundle/v8" => has_rules,
        b"voting/bundle/v7" => needs_it || has_nominations,
        _ => !needs_it,
    };
    ensure!(is_right, APlainElectionKeepsItsFormat, "The bundle is a {}.", bundle[..16].escape_ascii());
    if has_nominations {
        let members = NOMINATORS.into_iter().flat_map(|who| [story.name_of(who).to_owned(), address_of(who)]);
        for private in members.chain([REFUSED_NOMINEE.to_owned()]) {
            let is_public = bundle.windows(private.len()).any(|bytes| bytes == private.as_bytes());
            ensure!(!is_public, StrangersLearnNothing, "The bundle has “{private}”.");
        }
    }
    Ok(())
}

/// An old link shows that its election is cancelled, and which one has taken its place.
pub(crate) async fn check_old_link(device: &Client, link: &str, replacement: ElectionId) -> Checked {
    let shown = device.with_link(link).await?.election().await?.election;
    let found = (shown.phase, shown.full.replaced_by.clone());
    ensure!(found == (Phase::Cancelled, Some(replacement.to_string())), WhatPeopleAreToldIsTrue, "An old link shows {found:?}.");
    Ok(())
}

/// A member who has moved keeps their link.
pub(crate) fn check_moved(before: &Invitation, after: &Invitation, address: &str) -> Checked {
    let has_address = after.postal.as_ref().is_some_and(|postal| postal.contains(address));
    ensure!(has_address, WhatPeopleAreToldIsTrue, "The roll has the address {:?}.", after.postal);
    ensure!(before.link == after.link, WhatIsAllowedWorks, "A new address has changed the member's link.");
    Ok(())
}

pub(crate) fn check_practice(took_part: bool, before: &Traces, after: &Traces) -> Checked {
    ensure!(took_part, WhatIsAllowedWorks, "No simulated voter has taken part.");
    ensure!(before == after, APracticeLeavesNoTrace, "The real server had\n  {before:?}, and has\n  {after:?}.");
    Ok(())
}
