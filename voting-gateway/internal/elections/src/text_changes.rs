//! Marks how an amendment or a correction changes a wording, word by word, so that a hall can read it from a screen.

use std::ops::Range;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use similar::{Algorithm, DiffTag, capture_diff_slices_deadline};
use voting_api::full::Fields;
use voting_api::{TextChange, TextRun};
use voting_core::ids::Digest;

use crate::elections::disclosure::Memo;

/// After this long, what is left to compare is marked as replaced. Only long texts that have little in common come near it.
const MAX_WORK: Duration = Duration::from_millis(200);
/// Between two changes, this many kept characters are a coincidence, such as "of" or "the". They would only cut up the new text.
const MAX_ISLAND_CHARS: usize = 4;

/// The pairs of texts that were compared. A projector asks for the agenda four times a second.
static COMPARED: LazyLock<Memo<Vec<TextRun>>> = LazyLock::new(Memo::default);

/// Bytes of the old text, and those of the new text that take their place.
struct Edit {
    old: Range<usize>,
    new: Range<usize>,
}

/// Returns the pieces of both texts. The kept and the removed ones make up `old`, and the kept and the added ones `new`.
pub(crate) fn changes(old: &str, new: &str) -> Vec<TextRun> {
    let key = Digest::of_parts("voting/text-changes/v1", &[&old.len().to_be_bytes(), old.as_bytes(), new.as_bytes()]);
    COMPARED.get(key, || runs(old, new))
}

fn runs(old: &str, new: &str) -> Vec<TextRun> {
    let mut pieces = Vec::new();
    let mut kept_from = 0;
    for edit in edits(old, new) {
        let (before, behind) = shared_ends(&old[edit.old.clone()], &new[edit.new.clone()]);
        let added = edit.new.start + before..edit.new.end - behind;
        pieces.push((TextChange::Kept, &new[kept_from..added.start]));
        pieces.push((TextChange::Removed, &old[edit.old.start + before..edit.old.end - behind]));
        kept_from = added.end;
        pieces.push((TextChange::Added, &new[added]));
    }
    pieces.push((TextChange::Kept, &new[kept_from..]));
    let run = |(change, text): (TextChange, &str)| Fields::<TextRun> { change, text: text.to_owned() }.build();
    pieces.into_iter().filter(|(_, text)| !text.is_empty()).map(run).collect()
}

/// Compares the words, and joins the changes that only an island keeps apart.
fn edits(old: &str, new: &str) -> Vec<Edit> {
    let (old_words, new_words) = (words(old), words(new));
    let steps = capture_diff_slices_deadline(Algorithm::Myers, &old_words, &new_words, Some(Instant::now() + MAX_WORK));
    let (mut old_words, mut new_words) = (old_words.iter(), new_words.iter());
    let (mut edits, mut at_old, mut at_new) = (Vec::<Edit>::new(), 0, 0);
    for step in steps {
        let (tag, removed, added) = step.as_tag_tuple();
        let (from_old, from_new) = (at_old, at_new);
        at_old += old_words.by_ref().take(removed.len()).map(|word| word.len()).sum::<usize>();
        at_new += new_words.by_ref().take(added.len()).map(|word| word.len()).sum::<usize>();
        if tag != DiffTag::Equal {
            let joined = edits.pop_if(|last| is_island(&new[last.new.end..from_new]));
            let (from_old, from_new) = joined.map_or((from_old, from_new), |last| (last.old.start, last.new.start));
            edits.push(Edit { old: from_old..at_old, new: from_new..at_new });
        }
    }
    edits
}

fn is_island(kept: &str) -> bool {
    !kept.contains('\n') && kept.chars().filter(|c| !c.is_whitespace()).count() <= MAX_ISLAND_CHARS
}

/// Splits a text into words and punctuation marks. Each has the space before it, so that spaces alone never count as a match.
fn words(text: &str) -> Vec<&str> {
    let chars: Vec<(usize, char)> = text.char_indices().collect();
    let is_letter = |at: Option<usize>| at.and_then(|at| chars.get(at)).is_some_and(|(_, c)| c.is_alphanumeric());
    let stands_alone = |at: usize| {
        let is_within_word = is_letter(at.checked_sub(1)) && is_letter(Some(at + 1));
        // Chinese and Japanese have no spaces.
        matches!(chars[at].1, '\u{3001}'..='\u{9fff}') || (chars[at].1.is_ascii_punctuation() && !is_within_word)
    };
    let starts_word = |at: &usize| {
        !chars[at - 1].1.is_whitespace() && (chars[*at].1.is_whitespace() || stands_alone(*at) || stands_alone(at - 1))
    };
    let mut start = 0;
    let ends = (1..chars.len()).filter(starts_word).map(|at| chars[at].0).chain([text.len()]);
    ends.map(|end| &text[std::mem::replace(&mut start, end)..end]).collect()
}

/// Returns how many bytes both sides of a change share at the start and at the end: a space, and a word that only has another
/// space before it.
fn shared_ends(old: &str, new: &str) -> (usize, usize) {
    let spaces = old.chars().zip(new.chars()).take_while(|(one, other)| one == other && one.is_whitespace());
    let before: usize = spaces.map(|(space, _)| space.len_utf8()).sum();
    let (old_last, new_last) = (old[before..].rsplit(char::is_whitespace).next(), new[before..].rsplit(char::is_whitespace).next());
    (before, old_last.filter(|_| old_last == new_last).map_or(0, str::len))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn marked(old: &str, new: &str) -> String {
        let mark = |run: TextRun| match run.change {
            TextChange::Removed => format!("[{}]", run.text),
            TextChange::Added => format!("<{}>", run.text),
            _ => run.text,
        };
        changes(old, new).into_iter().map(mark).collect()
    }

    fn without(runs: &[TextRun], change: TextChange) -> String {
        runs.iter().filter(|run| run.change != change).map(|run| run.text.as_str()).collect()
    }

    #[test]
    fn whole_words_and_numbers_change() {
        assert_eq!(marked("Buy a boat for 1,500.", "Buy a boat for 1,200."), "Buy a boat for [1,500]<1,200>.");
        assert_eq!(marked("Buy a boat.", "Buy a boat next year."), "Buy a boat< next year>.");
        assert_eq!(marked("boats are bought", "Two boats are bought"), "<Two >boats are bought");
        assert_eq!(marked("会费为五十元", "会费为六十元"), "会费为[五]<六>十元");
    }

    #[test]
    fn a_short_word_does_not_cut_a_change_in_two() {
        assert_eq!(marked("Open from 9 to 17 daily", "Open from 8 to 20 daily"), "Open from [9 to 17]<8 to 20> daily");
        assert_eq!(marked("Pay 9 euros before May", "Pay 8 euros before June"), "Pay [9]<8> euros before [May]<June>");
    }

    #[test]
    fn the_longest_texts_are_compared_whatever_they_are() {
        let text = |step: usize| (0..5_000).map(|at| format!("{} ", at * step % 97)).collect::<String>();
        let runs = changes(&text(3), &text(5));
        assert_eq!((without(&runs, TextChange::Added), without(&runs, TextChange::Removed)), (text(3), text(5)));
    }

    proptest! {
        #[test]
        fn the_pieces_make_up_both_texts(old in "[abé五 ,.\n]{0,30}", new in "[abé五 ,.\n]{0,30}") {
            let runs = runs(&old, &new);
            prop_assert_eq!(without(&runs, TextChange::Added), old);
            prop_assert_eq!(without(&runs, TextChange::Removed), new);
        }
    }
}
