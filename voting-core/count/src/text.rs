//! Validation of human-readable text: names, titles and descriptions.
//!
//! Two labels that look the same must have the same bytes, and a label must not affect the text around it. Text must therefore be
//! NFC, trimmed, and free of control, bidirectional-override and zero-width characters.
//!
//! The zero-width joiner and non-joiner are exceptions. They control how letters connect in Persian, Sinhala or Malayalam, and
//! they combine emoji. They are allowed only where they can have such an effect, and are ignored when names are compared.

use std::borrow::Cow;

use thiserror::Error;
use unicode_normalization::char::is_combining_mark;
use unicode_normalization::{UnicodeNormalization as _, is_nfc};

/// Why a text was refused.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum TextError {
    /// The text is empty or only white space.
    #[error("must not be empty")]
    Empty,
    /// More bytes of UTF-8 than allowed.
    #[error("is {actual} bytes long; the limit is {max}")]
    TooLong {
        /// Length in bytes of UTF-8.
        actual: usize,
        /// Largest accepted length.
        max: usize,
    },
    /// White space at the beginning or the end.
    #[error("begins or ends with white space")]
    Untrimmed,
    /// A character that is invisible or changes the direction of its surroundings.
    #[error("contains the character U+{code:04X}, which is invisible or changes how text is read")]
    Hidden {
        /// The code point.
        code: u32,
    },
    /// Not in Unicode normalization form C.
    #[error("is not in Unicode normalization form C (NFC)")]
    NotNormalized,
}

/// Checks one line: a name, a title, a label.
///
/// # Errors
/// [`TextError`] with the first rule broken.
pub fn check_line(text: &str, max_bytes: usize) -> Result<(), TextError> {
    if text.trim().is_empty() {
        return Err(TextError::Empty);
    }
    check(text, max_bytes, false)
}

/// Checks a paragraph: may be empty and may contain line feeds.
///
/// # Errors
/// [`TextError`] with the first rule broken.
pub fn check_paragraph(text: &str, max_bytes: usize) -> Result<(), TextError> {
    check(text, max_bytes, true)
}

fn check(text: &str, max_bytes: usize, line_feeds: bool) -> Result<(), TextError> {
    if text.len() > max_bytes {
        return Err(TextError::TooLong { actual: text.len(), max: max_bytes });
    }
    if text.trim() != text {
        return Err(TextError::Untrimmed);
    }
    let has_use = |at: usize, c: char| (line_feeds && c == '\n') || (is_joiner(c) && takes_joiner(&text[..at]));
    if let Some((_, c)) = text.char_indices().find(|(at, c)| is_hidden(*c) && !has_use(*at, *c)) {
        return Err(TextError::Hidden { code: u32::from(c) });
    }
    if !is_nfc(text) {
        return Err(TextError::NotNormalized);
    }
    Ok(())
}

/// Makes untrusted text safe to display. Replaces bidirectional overrides, and control characters other than line feeds, with
/// U+FFFD.
#[must_use]
pub fn sanitize(text: &str) -> String {
    let harmful = |c: char| (c.is_control() && c != '\n') || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.chars().map(|c| if harmful(c) { char::REPLACEMENT_CHARACTER } else { c }).collect()
}

/// Escapes text for HTML and SVG, in an element or in a quoted attribute. Older mail programs do not know `&apos;`.
#[doc(hidden)]
#[must_use]
pub fn escape_html(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;").replace('\'', "&#39;")
}

/// Formats a number with a singular or plural noun: `1 vote`, `2 votes`.
#[must_use]
pub fn pluralize(number: impl Into<u64>, one: &str, many: &str) -> String {
    let number = number.into();
    format!("{number} {}", if number == 1 { one } else { many })
}

/// Lists names as a sentence does: `Ada`, `Ada and Bob`, `Ada, Bob and Cyd`.
#[must_use]
pub fn join_with_and(names: &[impl AsRef<str>]) -> String {
    let names: Vec<&str> = names.iter().map(|name| name.as_ref()).collect();
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}

/// Normalizes an imported line for use in an election: converts to NFC, collapses white space and removes invisible characters.
#[must_use]
pub fn tidied(text: &str) -> Cow<'_, str> {
    let is_plain =
        |text: &str| text.bytes().all(|byte| (b' '..0x7f).contains(&byte)) && !text.contains("  ") && text.trim() == text;
    if is_plain(text) {
        return text.into();
    }
    let mut tidy = String::with_capacity(text.len());
    for c in text.nfc() {
        if c.is_whitespace() {
            if !tidy.is_empty() && !tidy.ends_with(' ') {
                tidy.push(' ');
            }
        } else if !is_hidden(c) || (is_joiner(c) && takes_joiner(&tidy)) {
            tidy.push(c);
        }
    }
    tidy.truncate(tidy.trim_end().len());
    tidy.into()
}

/// Whether two names are equal, ignoring joiners.
#[must_use]
pub fn is_same_name(one: &str, other: &str) -> bool {
    distinct_part(one) == distinct_part(other)
}

/// Whether a cell shows that a formula failed, in any language: `#N/A`, `#REF!`, `#NV`, `#¡VALOR!`, `Err:502`, `####`.
#[doc(hidden)]
#[must_use]
pub fn is_formula_error(cell: &str) -> bool {
    if let Some(code) = cell.strip_prefix("Err:").or_else(|| cell.strip_prefix("Fehler:")) {
        return !code.is_empty() && code.bytes().all(|byte| byte.is_ascii_digit());
    }
    let Some(word) = cell.strip_prefix('#') else { return false };
    let is_marked = word.ends_with(['!', '?']) || word.contains('/') || ["NV", "SAKNAS", "YOK", "ERROR"].contains(&word);
    let is_in_capitals =
        word.starts_with(|c: char| c.is_uppercase() || matches!(c, '¡' | '¿')) && !word.contains(char::is_lowercase);
    word.starts_with("##") || (is_marked && is_in_capitals)
}

/// Returns a text without what HTML writes for a letter or a sign: `&#39;`, `&amp;`, `&eacute;`. The last semicolon may be missing,
/// because a cell is split there.
pub(crate) fn without_entities(text: &str) -> String {
    const SIGNS: [&str; 8] = ["amp", "apos", "quot", "lsquo", "rsquo", "ndash", "szlig", "aelig"];
    const ACCENTS: [&str; 9] = ["acute", "grave", "uml", "circ", "tilde", "cedil", "ring", "slash", "caron"];
    let is_code = |code: &str| !code.is_empty() && code.chars().all(|c| c.is_ascii_hexdigit() || c == 'x');
    let mut parts = text.split('&');
    let mut bare = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_once(';').unwrap_or((part, ""));
        let is_accented = name.get(1..).is_some_and(|accent| ACCENTS.contains(&accent));
        if is_accented || SIGNS.contains(&name) || name.strip_prefix('#').is_some_and(is_code) {
            bare.push_str(rest);
        } else {
            bare.push('&');
            bare.push_str(part);
        }
    }
    bare
}

/// Whether a name has what a wrong encoding leaves: `MÃ¼ller`, `Oâ€™Neil`, `Ren√©`, `M?ller`, `?ukasz`, `Wa³êsa`, `O&#39;Neil`.
#[doc(hidden)]
#[must_use]
pub fn is_garbled(name: &str) -> bool {
    let is_symbol = |c: char| matches!(c, '?' | '¡'..='±' | '³' | 'µ' | '¶' | '¸' | '¹' | '¼'..='¿' | '‰' | '„' | '√');
    // What Windows shows for any but the first byte of a letter. Closing quotation marks follow real words too.
    let is_later_byte = |c: char| matches!(c, '\u{80}'..='¿') || "€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘“•–—˜™š›œžŸ".contains(c);
    let padded: Vec<char> = [' '].into_iter().chain(name.chars()).chain([' ']).collect();
    for window in padded.windows(3) {
        let &[before, c, after] = window else { continue };
        // UTF-8 has several bytes for a letter, and Windows or an old Mac shows each of them.
        let is_split = match c {
            'Ã' | '√' | 'ƒ' => !after.is_ascii(),
            '≈' => !after.is_ascii() && !after.is_numeric() && !matches!(after, '€' | '£' | '¥'),
            'Ä' | 'Å' | 'Ð' | 'Ñ' => is_later_byte(after),
            '’' | '”' => matches!(before, 'Ä' | 'Å' | 'Ð' | 'Ñ') && after.is_alphabetic(),
            'â' => after == '€',
            '‚' => after == 'Ä' && before.is_alphabetic(),
            _ => false,
        };
        let replaces_letter = after.is_alphabetic() && ((before.is_alphabetic() && is_symbol(c)) || (before == ' ' && c == '?'));
        if is_split || replaces_letter || c == char::REPLACEMENT_CHARACTER {
            return true;
        }
    }
    name.contains('&') && without_entities(name) != name
}

/// Returns a name without its joiners, for comparison.
#[must_use]
pub fn distinct_part(name: &str) -> Cow<'_, str> {
    if name.contains(is_joiner) { name.replace(is_joiner, "").into() } else { name.into() }
}

/// Zero-width joiner and non-joiner.
const fn is_joiner(c: char) -> bool {
    matches!(c, '\u{200C}' | '\u{200D}')
}

/// Whether a joiner after this text can have an effect. The text must end with a letter or mark of a joining script, or with an
/// emoji, optionally followed by the emoji variation selector U+FE0F.
fn takes_joiner(text: &str) -> bool {
    let text = text.strip_suffix('\u{FE0F}').unwrap_or(text);
    text.chars().next_back().is_some_and(|c| match u32::from(c) {
        // Arabic, Syriac and the scripts of India; Burmese; Khmer and Mongolian.
        0x0600..=0x0DFF | 0x1000..=0x109F | 0x1780..=0x18AF => c.is_alphabetic() || is_combining_mark(c),
        0x2600..=0x27BF | 0x1F000..=0x1FAFF => true,
        _ => false,
    })
}

/// Control, format, bidirectional and zero-width characters, line and paragraph separators,
/// variation-free blanks that render as nothing, and non-characters.
fn is_hidden(c: char) -> bool {
    c.is_control()
        || matches!(u32::from(c),
            0x00AD | 0x034F | 0x061C | 0x115F..=0x1160 | 0x17B4..=0x17B5 | 0x180B..=0x180F
            | 0x200B..=0x200F | 0x2028..=0x202E | 0x2060..=0x206F | 0x3164 | 0xFEFF | 0xFFA0
            | 0xFFF0..=0xFFFB | 0xFFFE..=0xFFFF | 0xE0000..=0xE0FFF)
}

/// Whether a spreadsheet runs the text as a formula.
#[must_use]
pub fn is_formula(text: &str) -> bool {
    text.starts_with(['=', '+', '-', '@'])
}

/// Escapes text for a spreadsheet cell: prefixes an apostrophe if it would run as a formula.
#[must_use]
pub fn cell_of(text: &str) -> String {
    if is_formula(text) { format!("'{text}") } else { text.to_owned() }
}

/// Reverses [`cell_of`].
#[must_use]
pub fn text_of_cell(cell: &str) -> &str {
    cell.strip_prefix('\'').filter(|text| is_formula(text)).unwrap_or(cell)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::sample::{Index, select};

    use super::*;

    const JOINERS: [char; 2] = ['\u{200C}', '\u{200D}'];

    #[test]
    fn accepts_ordinary_names() {
        for text in ["Ada Lovelace", "Škoda", "Überlingen – Süd", "山田 太郎", "O’Brien"] {
            assert_eq!(check_line(text, 200), Ok(()), "{text}");
        }
    }

    /// Ali-Reza, Shri and Srinagar, a Malayalam and a Persian word that end with a joiner, Urdu and Bengali; a scientist, a heart on
    /// fire and a family.
    const JOINED: [&str; 9] = [
        "علی\u{200C}رضا",
        "ශ්\u{200D}රී ලංකා",
        "श्\u{200D}रीनगर",
        "അവന്\u{200D}",
        "خانه\u{200C}",
        "র\u{200D}্যাব",
        "👩\u{200D}🔬",
        "❤\u{FE0F}\u{200D}🔥",
        "👨\u{200D}👩🏽\u{200D}👧",
    ];

    #[test]
    fn accepts_joiners_where_they_can_have_an_effect() {
        for text in JOINED {
            assert_eq!((check_line(text, 200), check_paragraph(text, 200)), (Ok(()), Ok(())), "{text}");
        }
        for (text, code) in [
            ("A\u{200D}da", 0x200D),
            ("Ada\u{200C}", 0x200C),
            ("\u{200D}علی", 0x200D),
            ("علی \u{200C}رضا", 0x200C),
            ("علی\u{200C}\u{200C}رضا", 0x200C),
            ("👩\u{200D}\u{200C}🔬", 0x200C),
            ("۱۲\u{200C}", 0x200C),
            ("؟\u{200C}", 0x200C),
            ("A\u{FE0F}\u{200D}da", 0x200D),
            ("山\u{200D}田", 0x200D),
        ] {
            assert_eq!(check_line(text, 200), Err(TextError::Hidden { code }), "{text:?}");
        }
    }

    #[test]
    fn a_name_is_the_same_with_and_without_joiners() {
        for text in JOINED {
            let bare = text.replace(JOINERS, "");
            assert!(text != bare && is_same_name(text, &bare) && is_same_name(&bare, text), "{text}");
        }
        assert!(!is_same_name("علی", "علی رضا") && !is_same_name("Ada", "ada"));
    }

    proptest! {
        /// Inserting a joiner never creates a different name. It is accepted only after a character that can use it, and never
        /// twice.
        #[test]
        fn a_joiner_makes_no_other_name(text in "[ -~ا-ي۰-۹අ-ෆ👩❤]{1,8}|\\PC{1,8}", at in any::<Index>(), joiner in select(&JOINERS)) {
            prop_assume!(check_line(&text, 200).is_ok());
            let places: Vec<usize> = text.char_indices().map(|(at, _)| at).chain([text.len()]).collect();
            let (before, behind) = text.split_at(*at.get(&places));
            let joined = |joiners: &str| format!("{before}{joiners}{behind}");
            let refused = Err(TextError::Hidden { code: u32::from(joiner) });
            let once = joined(&joiner.to_string());
            prop_assert!(is_same_name(&text, &once));
            prop_assert_eq!(check_line(&once, 200), if takes_joiner(before) { Ok(()) } else { refused.clone() });
            prop_assert_eq!(check_line(&joined(&joiner.to_string().repeat(2)), 200), refused);
            prop_assert!(!before.is_ascii() || check_line(&once, 200).is_err());
        }
    }

    proptest! {
        #[test]
        fn what_is_tidied_may_stand_in_an_election(text in "(\\PC|[ \t\r\n\u{200b}\u{200d}\u{a0}\u{ad}\u{301}a-z]){0,30}") {
            let tidy = tidied(&text);
            prop_assert!(tidy.is_empty() || check_line(&tidy, 1_000) == Ok(()), "{tidy:?}");
            prop_assert_eq!(tidied(&tidy), tidy.clone());
        }
    }

    #[test]
    fn refuses_what_misleads() {
        assert_eq!(check_line("  ", 200), Err(TextError::Empty));
        assert_eq!(check_line("Ada ", 200), Err(TextError::Untrimmed));
        assert_eq!(check_line("A\u{202E}da", 200), Err(TextError::Hidden { code: 0x202E }));
        assert_eq!(check_line("A\u{200B}da", 200), Err(TextError::Hidden { code: 0x200B }));
        assert_eq!(check_line("A\nda", 200), Err(TextError::Hidden { code: 0x0A }));
        assert_eq!(check_line("e\u{0301}", 200), Err(TextError::NotNormalized));
        assert_eq!(check_line("abc", 2), Err(TextError::TooLong { actual: 3, max: 2 }));
        assert_eq!(check_paragraph("one\ntwo", 200), Ok(()));
    }

    #[test]
    fn only_the_last_name_follows_an_and() {
        let names = ["Ada", "Bob", "Cyd"];
        assert_eq!([0, 1, 2, 3].map(|count| join_with_and(&names[..count])), ["", "Ada", "Ada and Bob", "Ada, Bob and Cyd"]);
    }
}
