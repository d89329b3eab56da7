//! Words what a secret vote may reveal, what its result does reveal, and a verdict that is announced without figures.

use voting_client::api::full::DisclosureModel;
use voting_client::api::{AnnouncedVerdict, MissedQuorum, ParsedElection, SecrecyWarning};
use voting_core::election::Contest;
use voting_gateway_statements::counted::announced;
use voting_wording::Language;

use crate::decision::describe_misleading_sides;
use crate::output::pluralize;

/// Returns a sentence for each way in which a meeting's vote may show how members voted.
pub(crate) fn warnings(warning: &SecrecyWarning) -> Vec<String> {
    let consequence = match warning.uncountable {
        Some(true) => {
            "the result would show how they voted. The partner counts such a vote only if its administrator accepts an alarm: \
             wait for more, or vote by name"
        }
        _ => "the result would show how they voted",
    };
    let few = warning.few.map(|people| format!("only {} can vote, so {consequence}", pluralize(people, "person", "people")));
    let weights = warning.weights.then(|| {
        "weights and proxies are public, and the totals may add up in only one way, which would show how members voted".to_owned()
    });
    let repeat = warning.differs_by.map(|people| {
        let people = pluralize(people, "person has", "people have");
        format!("{people} come or gone since an earlier round, so comparing the two results may show how they voted")
    });
    [few, weights, repeat].into_iter().flatten().chain(warning.groups.iter().map(ToString::to_string)).collect()
}

/// Says that a vote cannot reach the quorum in its rules. Only the ledger's units of weights are known here, so it omits those.
pub(crate) fn missed_quorum(MissedQuorum { group, by_weight, needed, attending, .. }: &MissedQuorum) -> String {
    let of_group = group.as_ref().map(|group| format!(" of `{group}`")).unwrap_or_default();
    let figures = if *by_weight { String::new() } else { format!(" ({attending} of the {needed} needed)") };
    format!("too few members{of_group} attend for this vote's quorum{figures}, so it would decide nothing")
}

/// Formats what was decided, a line for each question.
pub(crate) fn describe_verdicts(verdicts: &[AnnouncedVerdict]) -> String {
    let language = Language::ENGLISH;
    let mut lines = Vec::new();
    for verdict in verdicts {
        lines.push(format!("{}: {}", verdict.title, language.verdict(&announced(verdict))));
        if verdict.inconclusive == Some(true) {
            lines.push(language.text("result-outcome-inconclusive"));
        }
        lines.extend(verdict.misleading_sides.as_ref().map(describe_misleading_sides));
    }
    lines.push(language.text("result-outcome-only"));
    lines.join("\n") + "\n"
}

/// Returns a warning if the result would reveal how individuals voted.
pub(crate) fn revealed(election: &ParsedElection) -> String {
    let describe = |found| reasons(found, &election.contests, election.full.paper.is_some());
    election.full.discloses.as_ref().map(describe).unwrap_or_default()
}

/// Never empty, even if a newer gateway has a reason that this version cannot read: a held result must not pass for a final one.
fn reasons(found: &DisclosureModel, contests: &[Contest], has_paper: bool) -> String {
    let DisclosureModel { few, few_in, alike, weights, weights_undecided, groups, .. } = found;
    let title = |place: &u16| contests.get(usize::from(*place)).map_or("", |contest| contest.title.as_str());
    let few = few.iter().copied().filter(|_| few_in.is_empty()).map(|people| too_few(people, has_paper));
    let few = few.chain(
        few_in
            .iter()
            .map(|place| format!(" So few answered `{}` that each can learn a lot about how the others voted.", title(place))),
    );
    let alike = alike
        .iter()
        .map(|place| format!(" All ballots answer `{}` the same way, so the result shows how everyone voted.", title(place)));
    let weights = weights.iter().map(|place| (place, "show")).chain(weights_undecided.iter().map(|place| (place, "may show")));
    let weights = weights
        .map(|(place, show)| format!(" In `{}`, the totals and the public weights {show} how some people voted.", title(place)));
    let groups = groups.iter().map(|group| format!(" In `{}`, {group}.", title(&group.contest)));
    let all: String = few.chain(alike).chain(weights).chain(groups).collect();
    if all.is_empty() { " It may show how some people voted.".to_owned() } else { all }
}

/// The ledger has the paper figures apart, so either kind of voter can be too few.
fn too_few(people: u64, has_paper: bool) -> String {
    match people {
        1 if has_paper => " Only 1 person used one of the two ways to vote, online or paper: its figures show how.".to_owned(),
        _ if has_paper => {
            format!(
                " Only {people} people used one of the two ways to vote, online or paper: each can learn a lot about how the others voted."
            )
        }
        1 => " Only 1 person voted: the result shows how.".to_owned(),
        _ => format!(" Only {people} people voted: each can learn a lot about how the others voted."),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};
    use voting_client::api::AnnouncedOutcome;
    use voting_core::election::CountMethodId;

    use super::*;

    #[test]
    fn a_vote_that_a_partner_may_yet_count_warns_of_what_it_would_reveal() {
        let mut warning = SecrecyWarning::default();
        warning.few = Some(2);
        assert!(warnings(&warning)[0].ends_with("would show how they voted"));
        warning.uncountable = Some(true);
        assert!(warnings(&warning)[0].contains("would show how they voted. The partner counts such a vote only if"));
    }

    #[test]
    fn every_held_result_has_a_reason() {
        let contests = [Contest::new("Canon 12", CountMethodId::Plurality, ["For", "Against"])];
        let clergy = json!({"contest": 0, "within": ["Clergy"], "outside": [], "cause": "alike"});
        let of_group = reasons(&from_value(json!({"alike": [], "groups": [clergy]})).unwrap(), &contests, false);
        assert!(of_group.starts_with(" In `Canon 12`, everyone in `Clergy` voted the same way"), "{of_group}");
        assert!(!reasons(&from_value(json!({"alike": [], "later_reason": [0]})).unwrap(), &contests, false).is_empty());
    }

    #[test]
    fn a_ranked_verdict_keeps_its_caveat() {
        let mut verdict = AnnouncedVerdict::new("Chair".to_owned(), AnnouncedOutcome::Nobody, Vec::new());
        assert!(!describe_verdicts(std::slice::from_ref(&verdict)).contains("might have changed"));
        verdict.inconclusive = Some(true);
        assert!(describe_verdicts(&[verdict]).contains("might have changed"));
    }

    #[test]
    fn few_voters_beside_paper_are_not_called_the_only_ones() {
        assert!(too_few(1, true).contains("Only 1 person used one of the two ways to vote"));
        assert!(too_few(1, false).contains("Only 1 person voted:"));
    }
}
