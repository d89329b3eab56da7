//! Explains how secret an election is, and whether and how the caller can vote in it.

use voting_client::api::{CannotVoteReason, PartnerName};
use voting_core::election::{BallotForm, Contest, ElectionDefinition, SecrecyLevel};

use crate::output::sanitize;

/// The warning for the organiser of a sealed election whose weights may reveal votes.
pub(crate) const REVEALING_ROLL: &str = "the weights on this roll may reveal how people vote, although the ballots are sealed. \
Every ballot's weight is public, and the totals may add up in only one way. Voters will be told before they cast, and a result \
that reveals a vote will wait for you to publish it. To avoid this, use a few weights that many voters share";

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
    let names: Vec<_> = trustees.trustees.iter().map(|trustee| sanitize(&trustee.name)).collect();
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

/// Returns the options of `voting vote` that answer these contests.
pub(crate) fn vote_options(contests: &[Contest]) -> &'static str {
    match contests {
        [contest] => vote_option(contest.method.form()),
        _ => "--question 1:NAME --question 2:NAME",
    }
}

/// Returns the option of `voting vote` for a ballot form.
pub(crate) const fn vote_option(form: BallotForm) -> &'static str {
    match form {
        BallotForm::Marks => "--choice NAME",
        BallotForm::Ranking => "--rank NAME --rank NAME, the best first",
        BallotForm::Scores => "--score NAME=SCORE",
    }
}

#[cfg(test)]
mod tests {
    use voting_core::testing::definition;

    use super::*;

    #[test]
    fn several_questions_are_answered_by_number() {
        let contest = definition(1, &["Ada", "Bob"]).contests.remove(0);
        assert_eq!(vote_options(std::slice::from_ref(&contest)), "--choice NAME");
        assert!(vote_options(&[contest.clone(), contest]).starts_with("--question 1:NAME"));
    }

    #[test]
    fn a_reason_of_a_newer_gateway_is_shown_by_its_name() {
        assert_eq!(explain_reason("not_on_roll"), "you are not on the roll");
        assert_eq!(explain_reason("dues_unpaid"), "dues_unpaid");
    }
}
