//! Small elections, written briefly.

use serde_json::{Value, json};
use voting_count::bylaws::Bylaws;
use voting_count::findings::Findings;
use voting_count::internal::{Figures, Question};
use voting_count::sentences::Sentence;
use voting_count::{BallotBox, Contest, Count, CountMethodId, Digest, Edition, Lot, Rules};

pub(crate) const NONE: &str = "None";
pub(crate) const PEOPLE: [&str; 4] = ["Ada", "Bob", "Cyd", "Dee"];

/// The names are separated by spaces, and so are those on each ballot. `None` is "None of the above".
pub(crate) fn ballots(names: &str, cast: &[(u64, &str)]) -> BallotBox {
    let full = |name| if name == NONE { "None of the above" } else { name };
    let mut ballots = BallotBox::new(names.split(' ').map(full));
    for (times, ranking) in cast {
        ballots.add_ranking(*times, ranking.split_whitespace().map(full)).unwrap();
    }
    ballots
}

pub(crate) fn rules(method: CountMethodId, seats: u16) -> Rules {
    Rules { seats: Some(seats), ..Rules::of(method) }
}

pub(crate) fn bylaws(document: Value) -> Bylaws {
    serde_json::from_value(document).unwrap()
}

pub(crate) fn count(ballots: &BallotBox, rules: &Rules, document: &Value) -> Count {
    ballots.count_under(rules, &bylaws(document.clone()), &[]).unwrap()
}

pub(crate) fn labelled(label: &str, people: &str) -> Value {
    let person = |person: &str| {
        let (name, value) = person.split_once(':').unwrap();
        json!({"name": name, label: value})
    };
    people.split(' ').map(person).collect()
}

pub(crate) fn findings(count: &Count) -> &Findings {
    count.findings.as_ref().unwrap()
}

pub(crate) fn english(sentences: &[Sentence]) -> Vec<String> {
    sentences.iter().map(ToString::to_string).collect()
}

pub(crate) fn explanation(count: &Count) -> String {
    english(&count.sentences().1).join(" ")
}

pub(crate) fn a_woman(women: &str) -> Value {
    json!({"limits": [{"label": "sex", "value": "f", "at_least": 1}], "candidates": labelled("sex", women)})
}

/// Asks a question as a ledger does. Its voters have weights.
pub(crate) fn ask<T>(contest: &Contest, bylaws: &Bylaws, figures: &Figures, ask: impl FnOnce(&Question<'_>) -> T) -> T {
    ask(&Question {
        edition: Edition::LATEST,
        contest,
        settings: &contest.settings(),
        bylaws,
        is_by_head: false,
        draws_list_ties: false,
        figures,
        views: &[],
        office_holders: &[],
        decisions: &[],
        lot: Lot { seed: Digest::ZERO, contest: 0 },
    })
}
