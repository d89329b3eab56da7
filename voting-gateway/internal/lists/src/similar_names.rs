//! Tells a corrected name from another person's.

use crate::search::plain_spelling;

/// Whether one name may be a correction of the other: it adds or reorders words, spells out initials, or changes one letter a word.
#[must_use]
pub fn may_be_corrected(one: &str, other: &str) -> bool {
    agree(one, other, 1)
}

/// Like [`may_be_corrected`], but no letter may differ, so Tim is not Tom.
#[must_use]
pub fn may_be_rewritten(one: &str, other: &str) -> bool {
    agree(one, other, 0)
}

/// `typos` is the number of letters that may differ in each word.
fn agree(one: &str, other: &str, typos: usize) -> bool {
    if one == other {
        return true;
    }
    let one = plain_spelling(one);
    let other = plain_spelling(other);
    has_words_of(&one, &other, typos) || has_words_of(&other, &one, typos)
}

fn has_words_of(name: &str, other: &str, typos: usize) -> bool {
    words(other).all(|wanted| words(name).any(|word| may_stand_for(wanted, word, typos)))
}

fn may_stand_for(written: &str, word: &str, typos: usize) -> bool {
    let is_initial = written.chars().count() == 1 && word.starts_with(written);
    is_initial || strsim::osa_distance(written, word) <= typos
}

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}
