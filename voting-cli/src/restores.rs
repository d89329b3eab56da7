//! What to tell people about restores of the server from a backup.

use voting_client::api::RestoreModel;
use voting_client::api::full::Meeting;
use voting_core::Timestamp;
use voting_core::election::Phase;

/// Describes an election's restores, in one paragraph each.
pub(crate) fn describe(restores: &[RestoreModel]) -> String {
    let paragraph = |RestoreModel { copied_at, restored_at, lost_from, until, .. }: &RestoreModel| {
        let effect = match lost_from {
            Some(_) => "Ballots cast between those times were lost, and count only if they were cast again.",
            None => "No confirmed ballot should be missing.",
        };
        let extended = until.as_ref().map(|until| format!(" Voting was extended until {until}.")).unwrap_or_default();
        format!("The server was restored at {restored_at} from a backup made at {copied_at}. {effect}{extended}\n")
    };
    restores.iter().map(paragraph).collect()
}

/// Describes a meeting's restores after an empty line, and says what to do until the next vote is called.
pub(crate) fn describe_for_chair(restores: &[RestoreModel], meeting: &Meeting) -> String {
    let Some(last) = restores.last() else { return String::new() };
    let time = |text: &str| text.parse::<Timestamp>().ok();
    let has_moved_on = meeting.votes.iter().any(|vote| vote.called_at.as_deref().and_then(time) > time(&last.restored_at));
    let advice = if has_moved_on || meeting.phase() != Ok(Phase::Open) {
        ""
    } else if last.lost_from.is_some() {
        "Check the attendance, and give members time to vote again. If a vote that you had closed is open again, cancel it. Hold \
         it again, like any vote that was called after the backup.\n"
    } else {
        "Check the attendance. If a vote that you had closed is open again, close it now.\n"
    };
    format!("\n{}{advice}", describe(restores))
}
