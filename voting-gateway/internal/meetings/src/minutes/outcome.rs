//! Copies what stands on each question into the minutes' model.

use voting_api::{PostWithoutVote, QuestionOutcome};
use voting_minutes::proceedings::{Entry, Outcome};

use super::Reader;

/// Returns the outcomes that no single count or decision states. They need names unless the heading above has their question.
pub(super) fn entries(outcomes: &[QuestionOutcome], are_named: bool, reader: Reader) -> Vec<Entry> {
    let mut entries = Vec::new();
    for outcome in outcomes.iter().filter(|outcome| outcome.has_history) {
        let mut entry = Outcome::default();
        if are_named {
            entry.title.clone_from(&outcome.title);
        }
        outcome.summary_in(reader.language.tag()).clone_into(&mut entry.summary);
        entries.push(Entry::Outcome(entry));
    }
    entries
}

/// Returns the outcomes of the posts that needed no vote.
pub(super) fn posts(posts: &[PostWithoutVote], reader: Reader) -> Vec<Entry> {
    let mut entries = Vec::new();
    for post in posts {
        let mut entry = Outcome::default();
        entry.title.clone_from(&post.title);
        post.summary_in(reader.language.tag()).clone_into(&mut entry.summary);
        entries.push(Entry::Outcome(entry));
    }
    entries
}

/// Returns what to say of a vote's questions, where their own verdicts would mislead.
pub(super) fn summaries<'a>(
    outcomes: impl IntoIterator<Item = &'a QuestionOutcome>,
    vote: &str,
    reader: Reader,
) -> Vec<(usize, String)> {
    let mut summaries = Vec::new();
    for round in outcomes.into_iter().filter_map(|outcome| outcome.round_of(vote)) {
        if let Some(summary) = round.summary_in(reader.language.tag()) {
            summaries.push((usize::from(round.contest), summary.to_owned()));
        }
    }
    summaries
}
