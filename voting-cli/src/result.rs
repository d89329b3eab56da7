//! Formats a result as a gateway reports it.

use std::ops::Deref;

use serde::Serialize;
use voting_client::ShownResult;
use voting_core::election::{BallotForm, Contest, CountMethodId, Phase};
use voting_gateway::api::{
    CandidateResult, ContestResult, ContestResultNotes, Decision, MixModel, RollUnits, Scale, UnopenedNotes, WithdrawalModel,
};

use crate::client::Client;
use crate::decision::{ABSTAIN, ContestSummary, Electorate};
use crate::election::Noted;
use crate::exit::Result;
use crate::output::{join_with_and, sanitize, table};
use crate::{restores, units};

/// A result with its units and the online ballots that it leaves sealed, as one JSON object. It dereferences to the result.
#[derive(Serialize)]
pub(crate) struct Reported {
    #[serde(flatten)]
    result: ShownResult,
    #[serde(flatten)]
    unopened: UnopenedNotes,
    #[serde(flatten)]
    pub(crate) units: RollUnits,
}

impl Deref for Reported {
    type Target = ShownResult;

    fn deref(&self) -> &ShownResult {
        &self.result
    }
}

/// Fetches an election's result. Also returns it as text, with the restores that its reader should know of.
pub(crate) async fn fetch(client: &Client, shown: &Noted) -> Result<(Reported, String)> {
    let id = shown.election.id;
    let result = client.reported_result(id).await?;
    let is_mixed = shown.election.definition.as_ref().is_some_and(|definition| definition.is_mixed());
    let mixes = if is_mixed { client.secrecy(id).await?.mixes } else { Vec::new() };
    let may_have_unopened = shown.notes.paper.is_some() && shown.election.model.sealing.is_some();
    let unopened = if may_have_unopened { client.reported_unopened(id).await? } else { UnopenedNotes::default() };
    let units = client.units(id).await?;
    let text = result_text(&result, &shown.rules()?, &mixes, &unopened, units.scale())
        + units::doubt(units)
        + &restores::describe(&shown.notes.restores);
    Ok((Reported { result, unopened, units }, text))
}

/// Formats a result as text.
fn result_text(result: &ShownResult, rules: &[Contest], mixes: &[MixModel], unopened: &UnopenedNotes, scale: Scale) -> String {
    if result.phase() == Ok(Phase::Cancelled) {
        return "The election was cancelled: there is no result.\n".to_owned();
    }
    let mut text = String::new();
    for (place, (contest, rules)) in (0u16..).zip(result.contests.iter().zip(rules)) {
        let invalid = mixes.iter().find(|mix| mix.contest == place).and_then(|mix| mix.invalid).unwrap_or(0);
        let electorate = result.notes.contests.get(usize::from(place)).map(electorate).unwrap_or_default();
        let scale = scale.in_question(electorate.is_by_head);
        let electorate = Electorate { unopened: unopened.in_contest(place.into()), scale, ..electorate };
        let summary = ContestSummary { invalid, electorate, ..summarize(contest, rules, result.is_final) };
        text.push_str(&format!("{}\n", contest.title));
        if summary.electorate.has_figures() {
            text.push_str(&format!("{}\n", options_table(contest, &summary)));
        }
        if contest.rounds.len() > 1 {
            text.push_str(&format!("{}\n", rounds_table(contest, summary.electorate.scale)));
        }
        text.push_str(&summary.lines());
        let drawn = contest.options.iter().filter(|option| option.index().is_some_and(|at| contest.decided_by_lot.contains(&at)));
        let drawn = drawn.map(|option| (u128::from(option.votes), option.seats.max(u16::from(option.elected))));
        if rules.method.lot_mattered(drawn) && matches!(contest.decision, None | Some(Decision::Elected)) {
            text.push_str(&format!(
                "a tie was decided by lot between {}\n",
                join_with_and(&names(contest, &contest.decided_by_lot))
            ));
        }
        for tie in contest.ties.iter().filter(|tie| tie.by == "more-votes" && tie.purpose == "election") {
            let (tied, picked) = (join_with_and(&names(contest, &tie.options)), join_with_and(&names(contest, &tie.picked)));
            text.push_str(&format!("{tied} were tied for the last seat; more votes come first; placed ahead: {picked}\n"));
        }
        text.push('\n');
    }
    for WithdrawalModel { name, reason, at, .. } in &result.withdrawals {
        text.push_str(&format!("{} was left out of the count at {at}: {}\n", sanitize(name), sanitize(reason)));
    }
    text.push_str(if result.phase() == Ok(Phase::Tallied) {
        "This is the final result. Anyone can check it once it is published: voting export, voting verify.\n"
    } else if result.is_final {
        "This is the final result. Anyone can check it: voting export, voting verify.\n"
    } else {
        "Voting is still open: these are the votes so far.\n"
    });
    text
}

/// A contest's figures together with its rules.
fn summarize<'a>(contest: &'a ContestResult, rules: &'a Contest, is_final: bool) -> ContestSummary<'a> {
    let winners = contest.options.iter().filter(|option| is_final && option.elected);
    ContestSummary {
        rules,
        roll: contest.roll.into(),
        ballots: contest.ballots,
        weight: contest.weight,
        blank: contest.blank,
        invalid: 0,
        share_of: contest.share_of.map(u128::from),
        verdict: contest.verdict(),
        decision: contest.decision.map(Into::into),
        tied: tied(contest),
        won: winners.filter_map(|option| Some((option.index()?, option.seats.max(1)))).collect(),
        electorate: Electorate::default(),
    }
}

fn electorate(notes: &ContestResultNotes) -> Electorate<'_> {
    Electorate {
        audience: notes.audience.as_deref(),
        is_by_head: notes.by_head == Some(true),
        scale: Scale::WHOLE,
        is_withheld: notes.withheld == Some(true),
        paper: notes.paper.as_ref().map(|paper| (paper.ballots, paper.tellers.iter().map(String::as_str).collect())),
        unopened: None,
    }
}

/// Returns the names of the options in an unresolved tie.
fn tied(contest: &ContestResult) -> Vec<&str> {
    let is_ranked = CountMethodId::from(contest.method).form() == BallotForm::Ranking;
    let failed = contest.ties.iter().find(|tie| tie.by == "fails");
    if let Some(tie) = failed.or_else(|| contest.ties.last().filter(|_| is_ranked)) {
        return names(contest, &tie.options);
    }
    let most = contest.options.iter().map(|option| option.votes).max();
    contest.options.iter().filter(|option| Some(option.votes) == most).map(|option| option.name.as_str()).collect()
}

/// Returns the names of the options with these indexes.
fn names<'a>(contest: &'a ContestResult, places: &[u16]) -> Vec<&'a str> {
    let name = |place: &u16| contest.options.iter().find(|option| option.index() == Some(*place)).map_or("?", |o| o.name.as_str());
    places.iter().map(name).collect()
}

/// Formats the options with their votes. Rankings also show the final totals.
fn options_table(contest: &ContestResult, summary: &ContestSummary<'_>) -> String {
    let outcome = |option: &CandidateResult| match option.index() {
        Some(place) if summary.rules.withdrawn.contains(&place) => "withdrawn".to_owned(),
        place => place.map(|place| summary.label(place)).unwrap_or_default(),
    };
    let is_motion = summary.rules.thresholds.is_motion();
    let mut options: Vec<_> = contest.options.iter().collect();
    if is_motion {
        options.sort_by_key(|option| option.index());
    }
    let form = CountMethodId::from(contest.method).form();
    let scale = summary.electorate.scale;
    let decided = |option: &CandidateResult| amount(option.total.as_deref(), scale.of_totals(contest.method.into()));
    let line = |option: &CandidateResult| [option.name.clone(), scale.format(option.votes)];
    match form {
        BallotForm::Marks | BallotForm::Scores => {
            let abstentions = is_motion.then(|| [ABSTAIN.to_owned(), scale.format(contest.blank), String::new(), String::new()]);
            let rows = options.into_iter().map(|option| {
                let [name, votes] = line(option);
                [name, votes, option.share.as_ref().map_or_else(String::new, |share| format!("{share} %")), outcome(option)]
            });
            table(["option", if form == BallotForm::Scores { "points" } else { "votes" }, "share", ""], rows.chain(abstentions))
        }
        BallotForm::Ranking => {
            let rows = contest.options.iter().map(|option| {
                let [name, votes] = line(option);
                [name, votes, decided(option), outcome(option)]
            });
            table(["option", "first preferences", "at the end", ""], rows)
        }
    }
}

/// Formats the rounds of the count.
fn rounds_table(contest: &ContestResult, scale: Scale) -> String {
    let names = |places: &[u16]| names(contest, places).join(", ");
    let rows = (1u32..).zip(&contest.rounds).map(|(number, round)| {
        let step = match (round.step.as_str(), &round.value, round.divisor) {
            ("first", ..) => "first preferences".to_owned(),
            ("surplus", Some(value), _) => format!("surplus of {} at {value}", names(&round.options)),
            ("exclude", ..) => format!("{} excluded", names(&round.options)),
            ("adjust", ..) => "shares adjusted".to_owned(),
            ("fill", ..) => "seats left are filled".to_owned(),
            ("seat", _, Some(divisor)) => format!("a seat for {}, votes divided by {divisor}", names(&round.options)),
            (other, ..) => other.to_owned(),
        };
        let quota = amount(round.quota.as_deref(), scale);
        [number.to_string(), step, quota, amount(Some(&round.exhausted), scale), names(&round.elected)]
    });
    table(["round", "step", "quota", "exhausted", "elected"], rows)
}

/// Formats a figure of a count, if there is one.
fn amount(figure: Option<&str>, scale: Scale) -> String {
    figure.and_then(|figure| figure.parse().ok()).map(|amount| scale.format_amount(amount)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use voting_core::ElectionId;
    use voting_core::count::Verdict;
    use voting_core::testing::definition;

    use super::*;

    #[test]
    fn a_result_is_shown_as_the_rule_has_it_and_says_whether_it_is_final() {
        let mut result: ShownResult = serde_json::from_value(json!({
            "election_id": ElectionId([1; 16]), "phase": "open", "final": false, "total_votes": 3,
            "contests": [{
                "title": "Who?", "method": "plurality", "seats": 1,
                "options": [
                    {"id": "0-1", "contest": 0, "name": "Bob", "votes": 2, "share": "66.7", "elected": true},
                    {"id": "0-0", "contest": 0, "name": "Ada", "votes": 1, "share": "33.3", "elected": false},
                ],
                "ballots": 4, "weight": 4, "blank": 1, "undervotes": 0, "decided_by_lot": [0, 1], "share_of": 3,
            }],
        }))
        .unwrap();
        let rules = definition(1, &["Ada", "Bob"]).contests;
        let text = result_text(&result, &rules, &[], &UnopenedNotes::default(), Scale::WHOLE);
        assert!(text.contains("66.7 %") && text.contains("4 ballots, 1 of them blank"), "{text}");
        assert!(text.contains("still open") && !text.contains("elected"), "nobody is elected before the close");
        assert!(!text.contains("by lot"), "no seat depends on it: {text}");
        result.result.is_final = true;
        result.result.contests[0].options[1].votes = 2;
        let text = result_text(&result, &rules, &[], &UnopenedNotes::default(), Scale::WHOLE);
        assert!(text.contains("elected") && text.contains("by lot between Ada and Bob"), "{text}");
        let tie = json!({ "purpose": "election", "options": [0, 1], "picked": [1], "by": "more-votes" });
        result.result.contests[0].ties = vec![serde_json::from_value(tie).unwrap()];
        assert!(
            result_text(&result, &rules, &[], &UnopenedNotes::default(), Scale::WHOLE)
                .contains("Ada and Bob were tied for the last seat; more votes come first; placed ahead: Bob")
        );
        result.result.contests[0].decision = Some(Decision::NoQuorum);
        let missed = result_text(&result, &rules, &[], &UnopenedNotes::default(), Scale::WHOLE);
        assert!(missed.contains("nobody is elected") && !missed.contains("by lot"), "{missed}");
        result.result.phase = Phase::Cancelled.to_string();
        assert_eq!(
            result_text(&result, &rules, &[], &UnopenedNotes::default(), Scale::WHOLE),
            "The election was cancelled: there is no result.\n"
        );
    }

    #[test]
    fn who_was_level_is_named_where_a_tie_failed() {
        let contest = |method: &str, ties: serde_json::Value| -> ContestResult {
            serde_json::from_value(json!({
                "title": "Who?", "method": method, "seats": 1, "ballots": 4, "weight": 4, "blank": 0, "ties": ties, "decision": "tied",
                "verdict": {"needed": 1, "quorum": 2, "cast": 4},
                "options": [
                    {"id": "0-2", "name": "Cem", "votes": 2}, {"id": "0-0", "name": "Ada", "votes": 2}, {"id": "0-1", "name": "Bob", "votes": 0},
                ],
            }))
            .unwrap()
        };
        assert_eq!(tied(&contest("plurality", json!([]))), ["Cem", "Ada"]);
        let failed = json!([{"by": "lot", "options": [0, 2]}, {"by": "fails", "options": [0, 1]}]);
        assert_eq!(tied(&contest("schulze", failed)), ["Ada", "Bob"]);
        assert_eq!(tied(&contest("schulze", json!([{"by": "lot", "options": [1, 2]}]))), ["Bob", "Cem"]);
        let (contest, rules) = (contest("plurality", json!([])), definition(1, &["Ada", "Bob", "Cem"]).contests);
        assert_eq!(summarize(&contest, &rules[0], true).verdict, Some(Verdict { needed: Some(1), quorum: 2, ballots: 4 }));
    }
}
