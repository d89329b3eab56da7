//! Tells a corrected name from another person's.

use crate::search::plain_spelling;

/// Words that tell a parent from a child of the same name.
const GENERATIONS: [&str; 8] = ["jr", "jnr", "junior", "sr", "snr", "senior", "ii", "iii"];

/// Whether one name may be a correction of the other: it adds or reorders words, spells out initials, or changes one letter a word.
#[must_use]
pub fn may_be_corrected(one: &str, other: &str) -> bool {
    agree(one, other, 1)
}

/// Like [`may_be_corrected`], but no letter may differ, so Tim is not Tom. Nor is Tim Jr.
#[must_use]
pub fn may_be_rewritten(one: &str, other: &str) -> bool {
    agree(one, other, 0) && !differ_in_generation(one, other)
}

/// Whether a word such as `Jr` tells two names apart.
#[must_use]
pub fn differ_in_generation(one: &str, other: &str) -> bool {
    generation(one) != generation(other)
}

fn generation(name: &str) -> Option<&'static str> {
    let name = plain_spelling(name);
    // In front of a name, `Sr.` is a form of address.
    let mut rest = words(&name).skip_while(|word| *word == "sr");
    rest.find_map(|word| GENERATIONS.into_iter().find(|known| *known == word))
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
