//! Guesses the encoding of text that has one byte per character. None of them has a mark, but the wrong one garbles words:
//! `Müller` becomes `MŸller`, `M¸ller` or `M³ller`.
//!
//! Each encoding is charged for being rare, and for the [oddity](super::spelling) of the words that it gives. The cheapest wins.
//! Where another is nearly as cheap and gives other words, as with `Bär` and `Bèr`, only the sender can decide.

use encoding_rs::{MACINTOSH, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1253, WINDOWS_1254, WINDOWS_1257};

use super::charset::{CP437, CP737, CP775, CP850, CP852, CP855, CP857, CP866, Charset};
use super::spelling::{Alphabet, BALTIC, CENTRAL, CYRILLIC, GREEK, TURKISH, WESTERN, oddity};

/// The number of words with letters beyond ASCII that are looked at, and how many different ones are judged.
const SEARCHED_WORDS: usize = 20_000;
const JUDGED_WORDS: usize = 400;
/// No name is longer.
const MAX_WORD_BYTES: usize = 40;
/// An encoding must be cheaper by this much to rule out another.
const CLEAR_LEAD: usize = 3;
/// The most encodings that the sender is asked to choose from, and the most words shown for each.
const MAX_READINGS: usize = 4;
const SHOWN_WORDS: usize = 3;

/// An encoding, with an example of the words that it gives.
pub(super) type Reading = (&'static str, String);

/// What spreadsheets write in Europe and the Americas, each with the charge for its rarity, and its languages.
fn candidates() -> [(Charset, usize, &'static [Alphabet]); 15] {
    [
        (Charset::Web(WINDOWS_1252), 0, WESTERN),
        (Charset::Web(MACINTOSH), 2, WESTERN),
        (CP850, 2, WESTERN),
        (CP437, 3, WESTERN),
        (Charset::Web(WINDOWS_1250), 5, CENTRAL),
        (CP852, 6, CENTRAL),
        (Charset::Web(WINDOWS_1257), 6, BALTIC),
        (CP775, 7, BALTIC),
        (Charset::Web(WINDOWS_1254), 6, TURKISH),
        (CP857, 7, TURKISH),
        (Charset::Web(WINDOWS_1253), 6, GREEK),
        (CP737, 7, GREEK),
        (Charset::Web(WINDOWS_1251), 6, CYRILLIC),
        (CP866, 7, CYRILLIC),
        (CP855, 9, CYRILLIC),
    ]
}

/// The words of a text in one encoding.
struct Attempt {
    charset: Charset,
    cost: usize,
    words: Vec<String>,
}

/// Returns the likeliest encoding. If others are about as likely, also returns them all, the likeliest first.
pub(super) fn guess(bytes: &[u8]) -> (Charset, Vec<Reading>) {
    let words = sample(bytes);
    let attempts = candidates().map(|(charset, rarity, alphabets)| {
        let words: Vec<String> = words.iter().map(|word| charset.decode(word).0.into_owned()).collect();
        Attempt { charset, cost: rarity + words.iter().map(|word| oddity(word, alphabets)).sum::<usize>(), words }
    });
    let mut order: Vec<(u64, usize)> = attempts.iter().enumerate().map(|(at, attempt)| (attempt.cost as u64, at)).collect();
    order.sort_unstable();
    let best = &attempts[order[0].1];
    let others = order[1..].iter().map(|(_, at)| &attempts[*at]);
    let mut close = vec![best];
    for other in others.filter(|other| other.cost < best.cost + CLEAR_LEAD) {
        if close.len() < MAX_READINGS && close.iter().all(|known| known.words != other.words) {
            close.push(other);
        }
    }
    let is_disputed = |at: usize| close.iter().any(|other| other.words.get(at) != best.words.get(at));
    let reading = |attempt: &&Attempt| {
        let disputed = attempt.words.iter().enumerate().filter(|(at, _)| is_disputed(*at)).map(|(_, word)| word.as_str());
        (attempt.charset.name(), disputed.take(SHOWN_WORDS).collect::<Vec<_>>().join(", "))
    };
    (best.charset, if close.len() > 1 { close.iter().map(reading).collect() } else { Vec::new() })
}

/// Returns the first words with bytes beyond ASCII. Each comes once, or a town would outweigh all who live in it.
fn sample(bytes: &[u8]) -> Vec<&[u8]> {
    let words = bytes.split(|byte| byte.is_ascii() && !byte.is_ascii_alphabetic()).filter(|word| !word.is_ascii());
    let mut sample = Vec::new();
    for word in words.take(SEARCHED_WORDS).map(|word| word.get(..MAX_WORD_BYTES).unwrap_or(word)) {
        if sample.len() == JUDGED_WORDS {
            break;
        }
        if !sample.contains(&word) {
            sample.push(word);
        }
    }
    sample
}

#[cfg(test)]
mod tests {
    use super::*;

    fn encoded(text: &str, name: &str) -> Vec<u8> {
        let (charset, ..) = candidates().into_iter().find(|(charset, ..)| charset.name() == name).unwrap();
        let byte_of = |c: char| (0..=u8::MAX).find(|byte| charset.decode(&[*byte]).0.starts_with(c)).unwrap();
        text.chars().map(byte_of).collect()
    }

    /// Returns the text as it is read, and the examples if the sender is asked.
    fn read(text: &str, name: &str) -> (String, Vec<String>) {
        let bytes = encoded(text, name);
        let (charset, readings) = guess(&bytes);
        (charset.decode(&bytes).0.into_owned(), readings.into_iter().map(|(_, example)| example).collect())
    }

    #[test]
    fn a_few_names_show_the_encoding() {
        let cases: [(&str, &[&str]); 9] = [
            ("Jörg Müller;Hélène Weiß;Søren Muñoz", &["windows-1252", "macintosh", "cp850"]),
            ("Jörg Müller;Hélène Weiß;Åsa Muñoz", &["cp437"]),
            ("Łukasz Wałęsa;Józef Dąbrowski", &["windows-1250", "cp852"]),
            ("Jiří Dvořák;Tomáš Černý", &["windows-1250", "cp852"]),
            ("Jānis Bērziņš;Līga Kalniņa", &["windows-1257", "cp775"]),
            ("Ayşe Yılmaz;İbrahim Çağlar;Barış Doğan;Işıl Aydın", &["windows-1254", "cp857"]),
            ("Γιώργος Παπαδόπουλος;Μαρία Νικολάου", &["windows-1253", "cp737"]),
            ("Иван Петров;Мария Смирнова", &["windows-1251", "cp866"]),
            ("Ђорђе Јовановић;Милица Петровић", &["windows-1251", "cp855"]),
        ];
        for (text, names) in cases {
            for name in names {
                assert_eq!(read(text, name), (text.to_owned(), Vec::new()), "{name}");
            }
        }
    }

    #[test]
    fn one_word_is_enough_for_windows_and_the_mac() {
        for name in ["Jörg", "Müller", "René", "Bär", "Straße", "García", "Muñoz", "François", "Søren", "Öztürk", "Åsa"]
        {
            assert_eq!(read(name, "macintosh").0, name);
            assert_eq!(read(name, "windows-1252"), (name.to_owned(), Vec::new()));
        }
        for text in ["Miloš Žižek", "O’Brien", "Mary’s", "12 €", "§ 5", "„Ann“", "Nord–Süd", "MÜLLER", "Cy Fox †"]
        {
            assert_eq!(read(text, "windows-1252"), (text.to_owned(), Vec::new()));
        }
    }

    #[test]
    fn words_that_read_well_in_two_encodings_are_left_to_the_sender() {
        assert_eq!(read("Ann Bär", "macintosh").1, ["Bär", "Bèr"]);
        assert_eq!(read("Ann Weiß", "cp850").1, ["Weiá", "Weiß"]);
    }
}
