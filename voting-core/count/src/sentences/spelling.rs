//! Decides whether two values of a label may be spellings of the same thing.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use crate::question::{Meaning, meaning};
use crate::text::{is_garbled, without_entities};

/// Shorter words are codes, such as `F` and `M`, which differ by one letter on purpose.
const MIN_LETTERS: usize = 3;

/// Whether one value of a label may be another spelling of the other, so that the two get a caution.
#[must_use]
pub fn may_be_same_value(one: &str, other: &str) -> bool {
    Spelling::of(one).is_like(&Spelling::of(other))
}

/// A value, prepared for comparisons.
pub(super) struct Spelling {
    words: Vec<Vec<char>>,
    is_garbled: bool,
    /// The letters and digits that a wrong encoding leaves alone.
    ascii: String,
}

impl Spelling {
    pub(super) fn of(value: &str) -> Self {
        let ascii = without_entities(value).chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect();
        // A garbled `Š` looks like the Norwegian word once its no-break space is tidied.
        Self { words: words(value), is_garbled: is_garbled(value) || value.contains("Å "), ascii }
    }

    pub(super) fn is_like(&self, other: &Self) -> bool {
        look_alike(&self.words, &other.words) || ((self.is_garbled || other.is_garbled) && self.ascii == other.ascii)
    }
}

/// Splits a value into words, without capitals, accents and punctuation.
fn words(value: &str) -> Vec<Vec<char>> {
    let plain: Vec<char> = value.nfd().filter(|letter| !is_combining_mark(*letter)).flat_map(char::to_lowercase).collect();
    plain.split(|letter| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).map(<[char]>::to_vec).collect()
}

fn look_alike(one: &[Vec<char>], other: &[Vec<char>]) -> bool {
    let mut different = one.iter().zip(other).filter(|(one, other)| one != other);
    let is_near =
        |(one, other): (&Vec<char>, &Vec<char>)| is_slip(one, other) || is_short_for(one, other) || is_short_for(other, one);
    let has_one_slip = different.next().is_some_and(is_near) && different.next().is_none();
    (has_one_slip && one.len() == other.len())
        || (!one.is_empty() && one.iter().flatten().eq(other.iter().flatten()))
        || is_longer_form(one, other)
        || (says_yes(one) && says_yes(other))
}

fn says_yes(value: &[Vec<char>]) -> bool {
    let text: String = value.iter().flatten().collect();
    text == "x" || meaning(&text) == Some(Meaning::Yes)
}

/// Whether a word is an initial or a contraction of another, as "F" and "St" are, or only lacks its leading zeros.
fn is_short_for(short: &[char], long: &[char]) -> bool {
    if short.iter().all(char::is_ascii_digit) {
        return long.strip_suffix(short).is_some_and(|zeros| zeros.iter().all(|digit| *digit == '0'));
    }
    let is_a_word = long.len() >= MIN_LETTERS && long.iter().all(|letter| letter.is_alphabetic());
    match short {
        [initial] => is_a_word && long.first() == Some(initial),
        [first, last] => is_a_word && long.first() == Some(first) && long.last() == Some(last),
        _ => false,
    }
}

/// Whether one value only adds words to the other, as "Red Hat, Inc." does. Those in "Ward 2" and "North East" are meant.
fn is_longer_form(one: &[Vec<char>], other: &[Vec<char>]) -> bool {
    let (short, long) = if one.len() <= other.len() { (one, other) } else { (other, one) };
    let Some([added, ..]) = long.strip_prefix(short) else { return false };
    let added: String = added.iter().collect();
    let is_meant = added.contains(char::is_numeric) || matches!(added.as_str(), "east" | "west");
    short.iter().flatten().count() >= MIN_LETTERS && !is_meant
}

/// Whether two words differ by one letter, by two that changed places, or by a plural's ending. Numbers differ on purpose.
fn is_slip(one: &[char], other: &[char]) -> bool {
    let (short, long) = if one.len() <= other.len() { (one, other) } else { (other, one) };
    let start = short.iter().zip(long).take_while(|(one, other)| one == other).count();
    let (rest, longer_rest) = (&short[start..], &long[start..]);
    let end = rest.iter().rev().zip(longer_rest.iter().rev()).take_while(|(one, other)| one == other).count();
    short.len() >= MIN_LETTERS
        && match (&rest[..rest.len() - end], &longer_rest[..longer_rest.len() - end]) {
            ([], [added]) => added.is_alphabetic(),
            ([old], [new]) => old.is_alphabetic() || new.is_alphabetic(),
            ([first, second], [third, fourth]) => first.is_alphabetic() && (first, second) == (fourth, third),
            ([], ['e', 's' | 'n']) | (['y'], ['i', 'e', 's']) => end == 0,
            _ => false,
        }
}
