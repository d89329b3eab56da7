//! Explains how secret an election is, and whether and how the caller can vote in it.

pub(crate) use voting_client::api::REVEALING_ROLL;
use voting_client::api::{CannotVoteReason, ParsedElection, PartnerName};
use voting_core::count::bylaws::{BallotKind, Bylaws};
use voting_core::election::{BallotForm, Contest, ElectionDefinition, SecrecyLevel};

/// The warning for the organiser of an announced election or meeting that is in no backup of its network.
pub(crate) const NO_BACKUP: &str = "no backup has its keys and roll yet. If Redis lost its data now, nobody could vote, and secret \
ballots could not be counted. Ask whoever runs the network to check the backups with `voting doctor --config FILE`";

pub(crate) const fn is_meeting(election: &ParsedElection) -> bool {
    election.full.quorum_rule.is_some()
}

/// What a [weak threshold](voting_core::election::Secrecy::has_weak_threshold) means.
pub(crate) const WEAK_THRESHOLD: &str =
    "so few trustees are needed that whoever operates the server could obtain two results, and work out votes by comparing them";

/// Names the level of secrecy, and says who could read the ballots.
pub(crate) fn describe_secrecy(definition: &ElectionDefinition) -> String {
    if let Some((PartnerName { name, url, .. }, _)) = PartnerName::of(definition) {
        return format!("secret; the server and its partner, {name} ({url}), each hold half the key, so neither can decrypt alone");
    }
    let secrecy = &definition.secrecy;
    let Some(trustees) = secrecy.trustees() else { return "open".to_owned() };
    let names: Vec<_> = trustees.trustees.iter().map(|trustee| trustee.name.as_str()).collect();
    let (threshold, count, names) = (trustees.threshold, names.len(), names.join(", "));
    let weakness = if secrecy.has_weak_threshold() { format!("; but {WEAK_THRESHOLD}") } else { String::new() };
    match secrecy.level() {
        SecrecyLevel::Guarded => format!("secret, guarded by trustees; {threshold} of {count} must decrypt: {names}{weakness}"),
        _ if count == 1 => "secret; the server holds the key, so whoever operates it could decrypt".to_owned(),
        _ => format!("secret; whoever operates the server could decrypt, as could any one of: {names}"),
    }
}

/// Explains the server's code for why the caller cannot vote.
pub(crate) fn explain_reason(reason: &str) -> &str {
    CannotVoteReason::named(reason).map_or(reason, |known| known.explanation())
}

/// Returns the options of `voting vote` that answer an election's questions.
pub(crate) fn vote_options(election: &ParsedElection) -> &'static str {
    let first = election.full.contests.first().and_then(|contest| contest.bylaws().ok());
    options_for(&election.contests, &first.unwrap_or_default())
}

fn options_for(contests: &[Contest], first: &Bylaws) -> &'static str {
    match contests {
        [contest] => Answer::of(contest, first).options(),
        _ => "--question 1:NAME --question 2:NAME",
    }
}

/// The kind of answer that a question asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Answer {
    Usual(BallotForm),
    YesNo,
    StrikeOuts,
}

impl Answer {
    pub(crate) fn of(contest: &Contest, bylaws: &Bylaws) -> Self {
        match bylaws.ballot {
            ballot if ballot.is_yes_no() => Self::YesNo,
            BallotKind::StrikeOuts => Self::StrikeOuts,
            _ => Self::Usual(contest.method.form()),
        }
    }

    /// Returns the options of `voting vote` that give it.
    pub(crate) const fn options(self) -> &'static str {
        match self {
            Self::Usual(BallotForm::Marks) => "--choice NAME",
            Self::Usual(BallotForm::Ranking) => "--rank NAME --rank NAME, the best first",
            Self::Usual(BallotForm::Scores) => "--score NAME=SCORE",
            Self::YesNo => "--yes-to NAME --no-to NAME",
            Self::StrikeOuts => "--list NAME --strike NAME",
        }
    }

    /// Names it, as in "asks for a ranking".
    pub(crate) fn name(self) -> String {
        match self {
            Self::Usual(form) => form.to_string(),
            Self::YesNo => "yes or no to each candidate".to_owned(),
            Self::StrikeOuts => "a list".to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    use voting_core::testing::definition;

    use super::*;

    #[test]
    fn several_questions_are_answered_by_number() {
        let contest = definition(1, &["Ada", "Bob"]).contests.remove(0);
        assert_eq!(options_for(std::slice::from_ref(&contest), Bylaws::none()), "--choice NAME");
        assert!(options_for(&[contest.clone(), contest], Bylaws::none()).starts_with("--question 1:NAME"));
    }

    #[test]
    fn a_reason_of_a_newer_gateway_is_shown_by_its_name() {
        assert_eq!(explain_reason("not_on_roll"), "you are not on the roll");
        assert_eq!(explain_reason("dues_unpaid"), "dues_unpaid");
    }
}
