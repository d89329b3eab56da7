//! Splits headings and cells into words that can be looked up.

use std::collections::HashSet;
use std::sync::OnceLock;

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;
pub(super) use voting_gateway_base::text::composed;

pub(super) static YES: Words = Words::new("yes y x true 1 ja j wahr oui o vrai si sim vero verdadero waar tak ok");
pub(super) static NO: Words = Words::new("no n false 0 nein falsch non faux falso nao nee onwaar nej nei nie none kein keine");
/// Articles and prepositions, which do not change what a heading means.
pub(super) static PARTICLES: Words = Words::new("of the to is has s der des von de d du la le del di do da van");

/// A vocabulary, written as [`words`] returns it.
pub(super) struct Words {
    list: &'static str,
    set: OnceLock<HashSet<&'static str>>,
}

impl Words {
    pub(super) const fn new(list: &'static str) -> Self {
        Self { list, set: OnceLock::new() }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &'static str> {
        self.list.split_ascii_whitespace()
    }

    pub(super) fn has(&self, word: &str) -> bool {
        self.set.get_or_init(|| self.iter().collect()).contains(word)
    }

    pub(super) fn has_any(&self, words: &[String]) -> bool {
        words.iter().any(|word| self.has(word))
    }

    /// Whether `text` is one of the words, however it is spelled or spaced.
    pub(super) fn is(&self, text: &str) -> bool {
        self.has(&plain(text))
    }

    /// Whether one of the words is part of `text`, as in a German compound.
    pub(super) fn is_part_of(&self, text: &str) -> bool {
        self.iter().any(|word| text.contains(word))
    }
}

/// Returns the words and numbers of a text, each as [`plain`] writes it: `MemberID (2)` has `member`, `id` and `2`.
pub(super) fn words(text: &str) -> Vec<String> {
    let (mut words, mut begins, mut before) = (Vec::new(), 0, ' ');
    for (at, c) in text.char_indices().filter(|(_, c)| c.is_ascii() || !is_combining_mark(*c)).chain([(text.len(), ' ')]) {
        if !c.is_alphanumeric() || before.is_lowercase() && c.is_uppercase() || before.is_numeric() != c.is_numeric() {
            words.extend(text.get(begins..at).map(plain).filter(|word| !word.is_empty()));
            begins = at;
        }
        before = c;
    }
    words
}

/// Returns the letters and digits of a text, in lower case and without umlauts: `Wähler-Nr.` is `waehlernr`.
pub(super) fn plain(text: &str) -> String {
    if text.is_ascii() {
        return text.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect();
    }
    let lower = composed(text).to_lowercase();
    let spelled = lower.replace('ä', "ae").replace('ö', "oe").replace('ü', "ue").replace('ß', "ss");
    if spelled.is_ascii() {
        return plain(&spelled);
    }
    spelled.nfkd().filter(|c| !is_combining_mark(*c) && c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Folds text for comparing headings and cells: `Ångström` becomes `angstrom`. People are found with [`crate::search`].
pub fn folded(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let is_left_out = |c: &char| is_combining_mark(*c) || matches!(c, '\u{200C}' | '\u{200D}');
    text.nfkd().filter(|c| !is_left_out(c)).flat_map(char::to_lowercase).collect::<String>().replace('ß', "ss")
}

/// Reads a yes or a no, in words or as a tick or cross.
pub(super) fn answer(cell: &str) -> Option<bool> {
    match cell {
        "✓" | "✔" | "☑" | "✅" | "+" => Some(true),
        "✗" | "✘" | "☐" | "❌" | "-" | "–" => Some(false),
        _ if YES.is(cell) => Some(true),
        _ => NO.is(cell).then_some(false),
    }
}

/// Joins the parts that are not empty.
pub(super) fn joined(parts: &[&str], between: &str) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(between)
}

pub(super) fn has_letter(text: &str) -> bool {
    text.contains(char::is_alphabetic)
}

pub(super) fn has_digit(text: &str) -> bool {
    text.contains(|c: char| c.is_ascii_digit())
}

pub(super) fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_found_as_people_type_them() {
        for (name, typed) in [("Ångström", "angstrom"), ("Groß", "gross"), ("علی\u{200c}رضا", "علیرضا")] {
            assert_eq!(folded(name), folded(typed), "{name}");
        }
    }

    #[test]
    fn words_end_where_a_reader_sees_an_end() {
        assert_eq!(words("MemberID (2nd) Wa\u{308}hler_Nr."), ["member", "id", "2", "nd", "waehler", "nr"]);
        assert_eq!(words(" - "), [""; 0]);
    }
}
