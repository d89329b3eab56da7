//! Finds people by their names, as somebody types them on any keyboard.
//!
//! A text and a search are both brought into a *plain* spelling: lower case, without accents or apostrophes, and with `a` to `z` for
//! the other Latin letters. Where custom writes two letters for one, they have a *long* spelling too, so that Müller is found as
//! Muller and as Mueller. Other scripts are not transliterated: that would make different names alike.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// Words of a search that count. Each is looked for in every person.
const MAX_WORDS: usize = 10;

/// The words that somebody has typed, each in its spellings.
#[derive(Debug, Clone)]
pub struct Search(Vec<(String, Option<String>)>);

/// The texts by which one person is found, in their spellings. Each has a line, so that no word matches across two.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Searchable(Box<str>);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Spelling {
    Plain,
    Long,
}

impl Search {
    pub fn of(typed: &str) -> Self {
        let words = typed.split_whitespace().take(MAX_WORDS).map(spellings);
        Self(words.filter(|(plain, _)| !plain.is_empty()).collect())
    }

    /// Whether it has no word, and so finds everybody.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The number of characters that a match must have.
    pub fn letters(&self) -> usize {
        self.0.iter().map(|(plain, _)| plain.chars().count()).sum()
    }

    /// Whether every word occurs in one of these texts.
    pub fn finds(&self, texts: &[&Searchable]) -> bool {
        let occurs = |word: &str| texts.iter().any(|text| text.0.contains(word));
        self.0.iter().all(|(plain, long)| occurs(plain) || long.as_deref().is_some_and(occurs))
    }
}

impl Searchable {
    pub fn of(texts: &[&str]) -> Self {
        let mut lines = String::with_capacity(texts.iter().map(|text| text.len() + 1).sum());
        for text in texts.iter().filter(|text| !text.is_empty()) {
            spell(text, Spelling::Plain, &mut lines);
            lines.push('\n');
            if !text.is_ascii() {
                spell(text, Spelling::Long, &mut lines);
                lines.push('\n');
            }
        }
        Self(lines.into_boxed_str())
    }
}

/// Returns a name in its plain spelling. Lists are sorted by it, so that Łucja stands under L.
pub fn plain_spelling(name: &str) -> String {
    let mut plain = String::with_capacity(name.len());
    spell(name, Spelling::Plain, &mut plain);
    plain
}

/// Returns a word's plain spelling, and its long one if that differs.
fn spellings(word: &str) -> (String, Option<String>) {
    let (plain, mut long) = (plain_spelling(word), String::new());
    spell(word, Spelling::Long, &mut long);
    let long = (long != plain).then_some(long);
    (plain, long)
}

/// Appends a text in one spelling.
fn spell(text: &str, spelling: Spelling, spelled: &mut String) {
    if text.is_ascii() {
        spelled.extend(text.chars().filter(|c| !is_left_out(*c)).map(|c| c.to_ascii_lowercase()));
        return;
    }
    let is_long = spelling == Spelling::Long;
    // An acute accent that stands for an apostrophe would decompose into a space.
    for c in text.chars().filter(|c| *c != '´').nfkd().flat_map(char::to_lowercase) {
        match (c, replacement(c)) {
            (_, Some((plain, long))) => spelled.push_str(if is_long { long } else { plain }),
            ('\u{308}', _) if is_long && spelled.ends_with(['a', 'o', 'u']) => spelled.push('e'),
            ('\u{30a}', _) if is_long && spelled.ends_with('a') => spelled.push('a'),
            _ if is_left_out(c) || is_combining_mark(c) => {}
            _ => spelled.push(c),
        }
    }
}

/// Returns the plain and the long spelling of a character that Unicode does not decompose.
const fn replacement(c: char) -> Option<(&'static str, &'static str)> {
    Some(match c {
        'ø' => ("o", "oe"),
        'đ' => ("d", "dj"),
        'ð' => ("d", "dh"),
        'ŋ' => ("n", "ng"),
        'ə' | 'ǝ' => ("e", "a"),
        'ß' => ("ss", "ss"),
        'æ' => ("ae", "ae"),
        'œ' => ("oe", "oe"),
        'þ' => ("th", "th"),
        'ł' => ("l", "l"),
        'ı' | 'ɨ' => ("i", "i"),
        'ħ' => ("h", "h"),
        'ŧ' => ("t", "t"),
        'ɓ' => ("b", "b"),
        'ɗ' | 'ɖ' => ("d", "d"),
        'ƙ' => ("k", "k"),
        'ɛ' => ("e", "e"),
        'ɔ' => ("o", "o"),
        // A capital sigma does not show which of the two small ones it stands for.
        'ς' => ("σ", "σ"),
        '\u{2010}'..='\u{2015}' => ("-", "-"),
        _ => return None,
    })
}

/// Apostrophes come in many shapes, and few people type joiners.
const fn is_left_out(c: char) -> bool {
    matches!(c, '\'' | '`' | '\u{2018}' | '\u{2019}' | '\u{2bb}' | '\u{2bc}' | '\u{200c}' | '\u{200d}')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finds(typed: &str, name: &str) -> bool {
        Search::of(typed).finds(&[&Searchable::of(&[name])])
    }

    #[test]
    fn names_are_found_from_any_keyboard() {
        let cases: [(&str, &[&str]); 17] = [
            ("Søren Bjørk", &["Bjork", "bjoerk soren", "BJØRK", "Björk"]),
            ("Łucja Wałek", &["lucja walek"]),
            ("Işıl Yıldız", &["isil yildiz", "YILDIZ"]),
            ("İpek Müller", &["ipek", "Muller", "Mueller", "Mu\u{308}ller"]),
            ("Jan Mueller", &["Müller"]),
            ("Niamh O’Dea", &["o'dea", "ODea", "O´Dea", "dea"]),
            ("Sean O'Dea", &["O’Dea", "odea"]),
            ("GROẞ", &["gross", "Groß"]),
            ("Åse Sæther", &["ase saether", "Aase"]),
            ("Lecœur", &["lecoeur"]),
            ("Đoković", &["dokovic", "Djokovic"]),
            ("Þórður", &["thordur"]),
            ("Anne\u{2011}Marie", &["anne-marie", "marie anne"]),
            ("Οδυσσέας", &["ΟΔΥΣΣΕΑΣ", "οδυσσεας"]),
            ("Алёна Йорданова", &["алёна", "ЙОРДАНОВА"]),
            ("山田 김민준", &["山田", "민준"]),
            ("علی\u{200c}رضا", &["علیرضا"]),
        ];
        for (name, searches) in cases {
            for typed in searches.iter().chain([&name]) {
                assert!(finds(typed, name), "{typed} finds {name}");
            }
        }
    }

    #[test]
    fn other_names_are_not_found() {
        for (typed, name) in [("Mueller", "Muller"), ("bjork ann", "Søren Bjørk"), ("李", "黎"), ("noeel", "Noël")] {
            assert!(!finds(typed, name), "{typed} does not find {name}");
        }
        assert!(!Search::of("lee17").finds(&[&Searchable::of(&["Ann Lee", "17"])]));
        assert!(Search::of("' ’").is_empty());
        assert_eq!(Search::of("'a’").letters(), 1);
    }
}
