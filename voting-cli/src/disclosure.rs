//! Words what a secret vote may reveal, what its result does reveal, and a verdict that is announced without figures.

use voting_client::api::full::DisclosureModel;
use voting_client::api::{AnnouncedVerdict, MissedQuorum, ParsedElection, SecrecyWarning};
use voting_core::election::Contest;
use voting_gateway_statements::counted::announced;
use voting_wording::Language;

use crate::decision::describe_misleading_sides;

/// Returns a sentence for each way in which a meeting's vote may show how members voted.
pub(crate) fn warnings(warning: &SecrecyWarning) -> Vec<String> {
    let language = Language::ENGLISH;
    let mut sentences = Vec::new();
    if let Some(people) = warning.few {
        let mut sentence = language.counted("result-may-reveal-few", &[("count", people)], &[]);
        if warning.uncountable == Some(true) {
            sentence.push_str(
                " The partner counts such a vote only if its administrator accepts an alarm: wait for more, or vote by name.",
            );
        }
        sentences.push(sentence);
    }
    if warning.weights {
        sentences.push(language.text("result-may-reveal-weights"));
    }
    if let Some(people) = warning.differs_by {
        sentences.push(language.counted("result-may-reveal-repeat", &[("count", people)], &[]));
    }
    sentences.extend(warning.groups.iter().map(ToString::to_string));
    sentences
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
    let mut sentences = Vec::new();
    if let Some(people) = *few
        && few_in.is_empty()
    {
        sentences.push(too_few(people, has_paper));
    }
    for place in few_in {
        sentences.push(format!("So few answered “{}” that each can learn a lot about how the others voted.", title(place)));
    }
    for (id, places) in
        [("result-reveals-alike", alike), ("result-reveals-weights", weights), ("result-reveals-undecided", weights_undecided)]
    {
        sentences.extend(places.iter().map(|place| Language::ENGLISH.say(id, &[("title", title(place))])));
    }
    sentences.extend(groups.iter().map(|group| format!("In `{}`, {group}.", title(&group.contest))));
    if sentences.is_empty() { " It may show how some people voted.".to_owned() } else { format!(" {}", sentences.join(" ")) }
}

/// The ledger has the paper figures apart, so either kind of voter can be too few.
fn too_few(people: u64, has_paper: bool) -> String {
    let id = if has_paper { "result-reveals-few-beside-paper" } else { "result-reveals-few" };
    Language::ENGLISH.counted(id, &[("count", people)], &[])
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
        assert!(warnings(&warning)[0].ends_with("would show how they voted."));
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
        assert!(too_few(1, false).contains("Only 1 person voted,"));
    }
}
