//! Parses the language column of a list.

use unicode_normalization::UnicodeNormalization as _;

/// Codes, and words for them in their own language, in English and in German; for the languages of mails also in French and Spanish.
const KNOWN: [(&str, &[&str]); 14] = [
    ("de", &["german", "deutsch", "ger", "deu", "allemand", "alemán", "aleman"]),
    ("en", &["english", "englisch", "eng", "anglais", "inglés", "ingles"]),
    ("fr", &["french", "französisch", "français", "fra", "fre", "francais", "francés", "frances"]),
    ("it", &["italian", "italienisch", "italiano", "ita"]),
    ("es", &["spanish", "spanisch", "español", "spa", "espanol", "esp", "castellano", "espagnol"]),
    ("pt", &["portuguese", "portugiesisch", "português", "por"]),
    ("nl", &["dutch", "niederländisch", "nederlands", "nld", "dut"]),
    ("pl", &["polish", "polnisch", "polski", "pol"]),
    ("tr", &["turkish", "türkisch", "türkçe", "tur"]),
    ("uk", &["ukrainian", "ukrainisch", "ukr"]),
    ("ru", &["russian", "russisch", "rus"]),
    ("da", &["danish", "dänisch", "dansk", "dan"]),
    ("sv", &["swedish", "schwedisch", "svenska", "swe"]),
    ("cs", &["czech", "tschechisch", "čeština", "ces", "cze"]),
];

/// The letters that SAP writes. Swiss lists use the first four too.
const LETTERS: [(&str, &str); 7] = [("D", "de"), ("E", "en"), ("F", "fr"), ("I", "it"), ("S", "es"), ("N", "nl"), ("P", "pt")];

/// The code of a language: `Deutsch`, `de-AT` and `DE` are `de`.
pub fn parse(text: &str) -> Option<String> {
    let text = text.trim().to_lowercase();
    if let Some((code, _)) = KNOWN.iter().find(|(_, words)| words.contains(&text.as_str())) {
        return Some((*code).to_owned());
    }
    let (code, region) = text.split_once(['-', '_']).unwrap_or((&text, "xx"));
    let is_code = |part: &str, lengths: std::ops::RangeInclusive<usize>| {
        lengths.contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
    };
    (is_code(code, 2..=2) && is_code(region, 2..=8)).then(|| code.to_owned())
}

/// Like [`parse`], and also reads SAP's single letters, `English (UK)`, `eng.` and full-width letters.
pub(super) fn of_cell(cell: &str) -> Option<String> {
    let cell: String = cell.trim_end_matches('.').nfkc().collect();
    let cell = cell.as_str();
    let by_letter = || LETTERS.iter().find(|(letter, _)| cell.eq_ignore_ascii_case(letter)).map(|(_, code)| (*code).to_owned());
    parse(cell.split(['(', ',', ';', '/']).next().unwrap_or(cell)).or_else(by_letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn languages_are_read_as_codes_and_as_words() {
        for (text, code) in
            [("de", "de"), ("DE", "de"), ("Deutsch", "de"), ("German", "de"), ("en-GB", "en"), ("de_AT", "de"), ("fr", "fr")]
        {
            assert_eq!(parse(text).as_deref(), Some(code), "{text}");
        }
        for (text, code) in [("Francais", "fr"), ("Francés", "fr"), ("Espagnol", "es"), ("Castellano", "es"), ("Anglais", "en")] {
            assert_eq!(parse(text).as_deref(), Some(code), "{text}");
        }
        for text in ["", "Klingon", "d", "de-", "dé"] {
            assert_eq!(parse(text), None, "{text}");
        }
        for cell in ["en.", "ｅｎ", "English (UK)"] {
            assert_eq!(of_cell(cell).as_deref(), Some("en"), "{cell}");
        }
    }
}
