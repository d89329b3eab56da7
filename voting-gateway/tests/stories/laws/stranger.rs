//! If two like voters swap their choices in a secret vote, a stranger reads the same as before.

use serde_json::Value;
use voting_client::Client;
use voting_core::bundle::{BundleItem, BundleReader};

use super::records::{bundle, minutes};
use crate::fault::{Checked, ensure};
use crate::stage::{Confirmed, Year};
use crate::story::{Secrecy, Step, Story};

/// The fields that depend on when something was done, on what else the server holds, or on a lot that orders equal victories.
const INCIDENTAL: [&str; 9] = ["locked", "height", "next", "votes_next", "cursor", "position", "id", "closing_height", "index"];

/// Returns the story in which two members with the same weight, questions and sums have swapped their secret choices.
pub(crate) fn swap(year: &Year<'_>) -> Option<Story> {
    let story = year.model.story;
    // The server and a trustee or partner act in either order, and the proxies that a replacement takes over may or may not share an entry.
    let shares_key = matches!(story.secrecy, Secrecy::Trustees { with_server: true } | Secrecy::Partner);
    let has_race = shares_key || (year.replacement.is_some() && story.proxies.is_some());
    if story.is_members_only || has_race || !story.is_repeatable() || year.counted.iter().any(|counted| counted.has_lot) {
        return None;
    }
    year.counted.iter().find_map(|counted| {
        let (model, vote) = (&counted.model, &counted.model.votes[counted.item]);
        let last_step = |who| {
            year.confirmed.iter().rfind(|confirmed: &&Confirmed| (confirmed.who, confirmed.ballot.election) == (who, counted.id))
        };
        let mut pairs = vote.counted_online().flat_map(|one| vote.counted_online().map(move |other| (one, other)));
        let (one, other) = pairs.find(|((one, first), (other, second))| {
            let has_same_questions = first.answers.iter().map(Option::is_some).eq(second.answers.iter().map(Option::is_some));
            let has_same_sums = story.members[*one].is_youth == story.members[*other].is_youth
                || vote.rules.questions.iter().all(|question| !question.own.needs_youth);
            model.weight(*one) == model.weight(*other) && has_same_questions && has_same_sums && first.answers != second.answers
        })?;
        let mut twin = story.clone();
        for ((who, _), (_, ballot)) in [(one, other), (other, one)] {
            let Step::Cast { mind, .. } = &mut twin.steps[last_step(who)?.place] else {
                unreachable!("only casting confirms a ballot")
            };
            *mind = ballot.answers.iter().map(|answer| answer.clone().unwrap_or_default()).collect();
        }
        // A later ballot cannot name somebody who has withdrawn.
        (story.is_secret(&vote.rules) && !vote.has_withdrawals()).then_some(twin)
    })
}

/// Reads all that is public about a year, and blots out what is random.
pub(crate) async fn view(stranger: &Client, year: &Year<'_>) -> Checked<Vec<String>> {
    let mut pages = Vec::new();
    let below = ["", "/results?votes=1000", "/events", "/secrecy", "/candidates"];
    let paths = year.counted.iter().flat_map(|counted| below.map(|below| format!("/elections/{}{below}", counted.id)));
    let with_rules = year.counted.iter().filter(|counted| counted.accounts.iter().any(|account| account.rules.is_some()));
    let paths = paths.chain(with_rules.map(|counted| format!("/elections/{}/rules", counted.id)));
    for path in paths.chain(year.model.story.is_meeting().then(|| format!("/meetings/{}", year.home()))) {
        pages.push(blot_json(stranger.get(&path).await?).to_string());
    }
    for &home in year.homes.iter().filter(|home| year.counted.iter().any(|counted| counted.home == **home)) {
        pages.push(blot(&minutes(stranger, home).await?));
        // Everything in an entry that depends on a choice is encrypted, so only its size could tell.
        let (bytes, mut sizes) = (bundle(stranger, home).await?, Vec::new());
        let mut reader = BundleReader::open(&bytes[..]).unwrap();
        while let Some(block) = reader.next_block().unwrap() {
            sizes.extend(
                block
                    .items
                    .iter()
                    .filter_map(|item| if let BundleItem::Own(entry) = item { Some(entry.as_slice().len()) } else { None }),
            );
        }
        pages.push(format!("a bundle with entries of {sizes:?} bytes"));
    }
    Ok(pages)
}

pub(crate) fn check(first: &[String], second: &[String]) -> Checked {
    let differing = first.iter().zip(second).find(|(first, second)| first != second);
    ensure!(first == second, StrangersLearnNothing, "After the swap, a stranger reads something else: {differing:#?}");
    Ok(())
}

fn blot_json(value: Value) -> Value {
    match value {
        Value::String(text) => blot(&text).into(),
        Value::Array(items) => items.into_iter().map(blot_json).collect(),
        Value::Object(fields) => fields
            .into_iter()
            .filter(|(name, _)| !INCIDENTAL.contains(&name.as_str()))
            .map(|(name, value)| (name, blot_json(value)))
            .collect(),
        other => other,
    }
}

/// Replaces hashes, keys, codes and times.
fn blot(text: &str) -> String {
    let is_tellers_tag = |word: &str| word.starts_with('(') && word.find(')') == Some(5);
    let is_random = |word: &str| {
        word.len() > 15 || is_tellers_tag(word) || (word.contains(':') && word.contains(|letter: char| letter.is_ascii_digit()))
    };
    // A voting period that happens to cross midnight names a second day.
    let period = text.find("Voting period").and_then(|start| Some(start..start + text[start..].find("Entitled to vote")?));
    let text = period.map_or_else(|| text.to_owned(), |period| [&text[..period.start], &text[period.end..]].concat());
    let mut words: Vec<&str> = text.split(' ').map(|word| if is_random(word) { "…" } else { word }).collect();
    // Twins may also pass midnight at different steps, so the date goes with its time: `1 January 2027, …`.
    for at in 3..words.len() {
        if words[at] == "…" && words[at - 1].strip_suffix(',').is_some_and(|year| year.len() == 4 && year.parse::<u16>().is_ok())
        {
            words[at - 3..at].fill("…");
        }
    }
    words.join(" ")
}
