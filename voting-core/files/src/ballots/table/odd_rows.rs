//! Notices the rows of a table of totals that may be no candidate's, although no known label says so.
//!
//! No list has all the words for figures. But such rows tend to stand apart, to read like a phrase, or to equal those above them.

use std::collections::HashSet;

use voting_count::Role;

use super::entry::{Entry, MAX_LABELS, MAX_NOTES};
use super::states::OBJECTIONS;
use super::vocabulary::folded;
use crate::ballots::words::has_word;
use crate::blt::clip;

/// Words that are more likely in the label of a figure than in a name.
const FIGURE_WORDS: &str = "members membership attending attendance entitled eligible roll cast seats vacancies needed required \
                            mitglieder übertrag uebertrag";
/// The labels of a sum from another page.
const CARRIED: [&str; 3] = ["carried forward", "brought forward", "carried over"];
/// Words that are more likely in a reason to reject ballots than in a name.
const SPOILING_WORDS: &str = "unmarked unsigned uncertainty";
/// The other words of such a label. With any further one, as in `Members First` or `Peter Roll`, it is more likely a name.
const FILLERS: &str = "the of on in at to be no number total year end filled vote votes voting for win elect anzahl der";
/// The longer words that a person's name has in lower case.
const PARTICLES: &str = "della delle degli dalla bint binti vander vanden";
/// How the label of a part of another row begins.
const PARTS: [&str; 6] = ["of which ", "thereof ", "darunter ", "de los cuales ", "di cui ", "waarvan "];
/// The same, but with a capital these may also begin a name or an answer.
const PARTS_OR_NAMES: [&str; 2] = ["davon ", "dont "];
/// With fewer votes, a row too often equals some of those above it by chance.
const MIN_NOTED_VOTES: u64 = 10;

/// Whether a label says that its votes are among those of another row, as `of which postal` does.
pub(super) fn is_a_part(label: &str) -> bool {
    let text = folded(label) + " ";
    PARTS.iter().any(|start| text.starts_with(start)) || (may_be_a_part(&text) && !label.starts_with(char::is_uppercase))
}

fn may_be_a_part(text: &str) -> bool {
    PARTS_OR_NAMES.iter().any(|start| text.starts_with(start))
}

/// Whether a label has words in lower case, as `Want of a stamp` has and `Ada van der Berg` has not.
fn is_a_phrase(label: &str) -> bool {
    let is_common = |word: &str| word.chars().count() > 3 && word.chars().all(char::is_lowercase) && !has_word(word, PARTICLES);
    label.split(' ').skip(1).any(is_common)
}

/// Whether a label reads like that of a figure, whose number stands for no ballots: `Membership`, `Carried forward`.
pub(crate) fn names_a_figure(label: &str) -> bool {
    let text = folded(label);
    let has_no_other_word = text.split(' ').all(|word| has_word(word, FIGURE_WORDS) || has_word(word, FILLERS));
    (has_no_other_word && has_word(&text, FIGURE_WORDS)) || CARRIED.iter().any(|words| text.contains(words))
}

/// Whether a label is that of votes against all candidates. These are ballots, wherever they stand and however many they are.
pub(super) fn rejects_everybody(label: &str) -> bool {
    matches!(folded(label).as_str(), "ron" | "nota" | "none") || Role::of_names([label]) != [Role::Person]
}

fn is_a_full_name(label: &str) -> bool {
    label.contains(' ') && label.split(' ').all(|word| word.starts_with(char::is_uppercase))
}

/// Finds the rows that may be figures, by their words or because they stand below the names.
#[derive(Default)]
pub(super) struct OddNames {
    /// The last line of the names that follow each other from the top, without an empty line, a total or blank ballots between them.
    end_of_names: u64,
    /// The number of those names, and their votes.
    names: usize,
    votes: u64,
    /// Whether the first candidate has a phrase, as the options of a poll do.
    begins_with_phrase: Option<bool>,
    /// The line and label of the first such rows.
    pub(super) found: Vec<(u64, String)>,
    /// The labels whose own words make them odd, folded. Real names stand apart too often for that alone to stop a count.
    doubted: HashSet<String>,
    /// The labels that stand apart, and have more votes than all the names from the top.
    outweighing: HashSet<String>,
    /// Whether a name has several rows, as in a table of ballots or of stations. Then one row says little about its share.
    has_repeats: bool,
}

impl OddNames {
    /// Records that a row has a name, even one that cannot be odd.
    pub(super) fn pass(&mut self, entry: &Entry<'_>, is_new: bool) {
        self.has_repeats |= !is_new;
        if self.end_of_names == 0 || entry.line <= self.end_of_names + 1 {
            self.end_of_names = entry.line;
            self.names += 1;
            self.votes = self.votes.saturating_add(entry.votes);
        }
    }

    /// Checks the first row of a name, once it has been passed. Only among people is a phrase odd: parties and options often are one.
    pub(super) fn check(&mut self, entry: &Entry<'_>, are_people: bool) {
        let is_first = self.begins_with_phrase.is_none();
        let is_phrase = are_people && is_a_phrase(entry.name) && Role::of_names([entry.name]) == [Role::Person];
        let is_a_poll = *self.begins_with_phrase.get_or_insert(is_phrase);
        let text = folded(entry.name);
        let objects = has_word(&text, SPOILING_WORDS) || has_word(&text, OBJECTIONS) || text.contains("official mark");
        let is_lone_phrase = is_phrase && !is_a_poll;
        // Two words, as in `Bob smith`, may be a name that was typed in a hurry.
        let reads_oddly = names_a_figure(entry.name) || objects || (is_lone_phrase && text.split(' ').count() > 2);
        // Where the first cell has a party or a place, an empty line may only separate those.
        let is_apart = entry.line > self.end_of_names && entry.other.is_empty();
        let is_odd =
            is_apart || reads_oddly || is_lone_phrase || has_word(&text, FIGURE_WORDS) || (may_be_a_part(&text) && !is_first);
        if !is_odd || !entry.list.is_empty() {
            return;
        }
        if self.found.len() <= MAX_NOTES {
            self.found.push((entry.line, clip(entry.name)));
        }
        // A figure about the whole vote, such as the size of the roll, is seldom below the votes that were cast.
        if is_apart && self.names > 1 && entry.votes > self.votes && self.outweighing.len() < MAX_LABELS {
            self.outweighing.insert(text.clone());
        }
        if reads_oddly && self.doubted.len() < MAX_LABELS {
            self.doubted.insert(text);
        }
    }

    /// Whether a label stands apart, and has more votes than all the names from the top.
    pub(super) fn outweighs_names(&self, label: &str) -> bool {
        !self.has_repeats && self.outweighing.contains(&folded(label))
    }

    /// Returns the labels that must not decide who is elected, folded.
    pub(super) fn doubted(&self) -> impl Iterator<Item = &String> {
        self.doubted.iter().chain(self.outweighing.iter().filter(|label| self.outweighs_names(label)))
    }
}

/// Finds the rows that equal the sum of those directly above them, as `Carried forward` and the total of an alliance do.
#[derive(Default)]
pub(super) struct Runs {
    votes: u64,
    latest: u64,
    /// The votes above each row.
    starts: HashSet<u64>,
    /// The line and name of the first such rows.
    pub(super) sums: Vec<(u64, String)>,
}

impl Runs {
    pub(super) fn add(&mut self, entry: &Entry<'_>, may_be_sum: bool, are_people: bool) {
        let start = self.votes.checked_sub(entry.votes);
        let is_a_sum = entry.votes > self.latest && start.is_some_and(|start| self.starts.contains(&start));
        // Among many people, somebody is bound to equal a few of the others.
        let is_chance = are_people && is_a_full_name(entry.name) && entry.votes < self.votes;
        if is_a_sum && may_be_sum && !is_chance && entry.votes >= MIN_NOTED_VOTES && self.sums.len() <= MAX_NOTES {
            self.sums.push((entry.line, entry.name.to_owned()));
        }
        if self.starts.len() < MAX_LABELS {
            self.starts.insert(self.votes);
        }
        self.latest = entry.votes;
        self.votes = self.votes.saturating_add(entry.votes);
    }
}
