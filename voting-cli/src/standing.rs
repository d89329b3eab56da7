//! Puts a voter's standing into words.

use voting_client::api::{PaperStanding, VotedBy, VoterStanding, VotingStatus};

use crate::election::explain_reason;

/// Returns a sentence for each statement. `reason` is the election's, which a newer gateway may have more words for.
pub(crate) fn describe(standing: &VoterStanding, reason: Option<&str>) -> Vec<String> {
    let cannot = || format!("You cannot vote: {}.", reason.map_or(standing.status.explanation(), explain_reason));
    let first = match (standing.status, standing.voted) {
        (VotingStatus::Cancelled, Some(_)) => Some("The election was cancelled, so your ballot does not count.".to_owned()),
        (VotingStatus::Struck, _) => {
            Some("You have been struck from the roll. You cannot vote, and no ballot of yours counts.".to_owned())
        }
        (_, Some(by)) => Some(ballot(by, standing.paper).to_owned()),
        (VotingStatus::CanVote, _) if reason.is_none() => {
            standing.represented.then(|| "Another member holds your proxy.".to_owned())
        }
        _ => Some(cannot()),
    };
    let again = (standing.status == VotingStatus::CanVoteAgain).then_some("If you vote again, the new ballot counts instead.");
    let lost = standing.may_be_lost.then_some("If you voted before the server was restored, that ballot was lost.");
    first.into_iter().chain(again.into_iter().chain(lost).map(str::to_owned)).chain(proxies_left(standing)).collect()
}

/// Returns the words for a list of elections.
pub(crate) fn in_brief(standing: &VoterStanding) -> &'static str {
    match (standing.status, standing.voted) {
        (VotingStatus::Cancelled, _) => "",
        (VotingStatus::Struck, _) => "struck",
        _ if standing.proxies_left > 0 => "proxies to cast",
        (_, Some(VotedBy::Voter)) => "voted",
        (VotingStatus::CanVote | VotingStatus::NotOpenYet, _) => "may vote",
        (_, Some(_)) => "voted by proxy",
        _ => "",
    }
}

/// Reminds a holder of the ballots that they have yet to cast for others.
pub(crate) fn proxies_left(standing: &VoterStanding) -> Option<String> {
    let whom = match standing.proxies_left {
        0 => return None,
        1 => "one member".to_owned(),
        count => format!("{count} members"),
    };
    Some(format!("You have yet to vote for {whom} whom you represent: use `voting vote` with --for NAME or --for-all."))
}

const fn ballot(by: VotedBy, paper: Option<PaperStanding>) -> &'static str {
    match (paper, by) {
        (Some(PaperStanding::ReplacesOnline), _) => "Your paper ballot replaces the online ballot cast in your name.",
        (Some(PaperStanding::SetAside), _) => "The online ballot cast in your name counts, and your paper ballot is set aside.",
        (Some(_), _) => "You have voted on paper.",
        (None, VotedBy::Proxy) => "Your proxy has voted for you.",
        (None, _) => "You have voted.",
    }
}

#[cfg(test)]
mod tests {
    use voting_core::election::Phase;

    use super::*;

    #[test]
    fn a_voter_is_told_of_a_cancellation_and_of_proxies_left() {
        let cancelled = VoterStanding::of_older_gateway(Phase::Cancelled, Some("cancelled"), true, true);
        assert_eq!(describe(&cancelled, Some("cancelled")), ["The election was cancelled, so your ballot does not count."]);

        let mut holder = VoterStanding::of_older_gateway(Phase::Open, Some("already_voted"), true, true);
        assert_eq!((describe(&holder, Some("already_voted")).join(" ").as_str(), in_brief(&holder)), ("You have voted.", "voted"));
        holder.proxies_left = 2;
        assert!(describe(&holder, Some("already_voted")).join(" ").contains("yet to vote for 2 members"));
        assert_eq!(in_brief(&holder), "proxies to cast");
    }

    #[test]
    fn a_proxys_online_ballot_is_not_called_the_members_own() {
        let mut standing = VoterStanding::of_older_gateway(Phase::Closed, Some("closed"), true, false);
        (standing.voted, standing.paper) = (Some(VotedBy::Voter), Some(PaperStanding::ReplacesOnline));
        assert_eq!(describe(&standing, None), ["Your paper ballot replaces the online ballot cast in your name."]);
        (standing.voted, standing.paper) = (Some(VotedBy::Proxy), Some(PaperStanding::SetAside));
        assert_eq!(describe(&standing, None), ["The online ballot cast in your name counts, and your paper ballot is set aside."]);
        assert_eq!(in_brief(&standing), "voted by proxy");
    }

    #[test]
    fn a_reason_of_a_newer_gateway_is_passed_on() {
        let standing = VoterStanding::of_older_gateway(Phase::Open, Some("dues_unpaid"), true, false);
        assert_eq!(describe(&standing, Some("dues_unpaid")), ["You cannot vote: dues_unpaid."]);
    }
}
