//! The words for blank and spoilt ballots, in several languages.

use super::Note;

/// What a word in place of a candidate says about the ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NonVote {
    /// It counts as a skipped rank does.
    Blank,
    /// It counts as an overvote does.
    Invalid,
}

impl NonVote {
    /// Tells the user how a word was read, since it could also be somebody's name.
    pub(super) fn note(self, word: &str) -> Note {
        let meaning = if self == Self::Blank { "a vote for nobody" } else { "an invalid vote" };
        Note(format!("`{word}` is read as {meaning}; if it is a candidate, give a list of candidates that includes it"))
    }
}

/// The meaning of a cell that is neither a name nor a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Answer {
    /// The voter skipped this rank or candidate.
    Skipped,
    /// The voter has no opinion.
    NoOpinion,
    /// Several unknown candidates have this rank.
    Overvote,
}

const SKIPPED: &[&str] = &[
    "",
    "skipped",
    "undervote",
    "undervotes",
    "blank",
    "empty",
    "nan",
    "null",
    "unranked",
    "not ranked",
    "no selection",
    "leer",
    "none selected",
    "blanks",
    "leere stimmzettel",
    "leere stimmen",
    "blanc",
    "blancs",
    "en blanco",
    "voto en blanco",
    "votos en blanco",
    "em branco",
    "voto em branco",
    "votos em branco",
    "scheda bianca",
    "schede bianche",
    "blankt",
    "blanka",
    "blanke",
];
const NO_OPINION: &[&str] = &[
    "no opinion",
    "abstain",
    "abstained",
    "abstention",
    "abstentions",
    "n a",
    "na",
    "no answer",
    "no preference",
    "i abstain",
    "je m abstiens",
    "me abstengo",
    "blanco",
    "ymatal",
    "no vote",
    "don t know",
    "dont know",
    "not sure",
    "unsure",
    "prefer not to say",
    "enthaltung",
    "ich enthalte mich",
    "keine angabe",
    "keine meinung",
    "k a",
    "keine antwort",
    "weiß nicht",
    "sans opinion",
    "ne se prononce pas",
    "abstención",
    "sin opinión",
    "abstenção",
    "astensione",
    "astenuto",
    "onthouding",
    "geen mening",
    "enthaltungen",
    "stimmenthaltung",
    "abstencion",
    "abstenciones",
    "abstenções",
    "astenuti",
    "mi astengo",
    "onthoudingen",
    "avstår",
    "avstå",
    "avholdende",
    "undlader",
    "wstrzymuję się",
    "wstrzymuje się",
    "wstrzymało się",
];
const OVERVOTE: &[&str] = &["overvote", "overvoted", "over vote", "multiple marks", "multiple votes"];
/// Words for a spoilt ballot. It counts as an overvote does.
const INVALID: &[&str] = &[
    "invalid",
    "spoilt",
    "spoiled",
    "void",
    "overvotes",
    "ungültig",
    "ungueltig",
    "ungültige",
    "nul",
    "nuls",
    "nulo",
    "nulos",
    "nulle",
    "scheda nulla",
    "ongeldig",
    "ogiltig",
    "ogiltiga",
    "ugyldig",
    "ugyldige",
    "nieważny",
    "nieważne",
    "głosy nieważne",
];

/// Words for a ballot. Beside one of them, a word for blank or spoilt keeps its meaning.
const BALLOTS: &str =
    "vote votes ballot ballots paper papers stimme stimmen stimmzettel bulletin bulletins voto votos schede stemmen";
const CONJUNCTIONS: &str = "and or und oder et ou y";
/// Words that mean spoilt only beside a word for a ballot.
const REJECTED: &str = "rejected informal";
/// Words that suggest a figure, rather than a name. Papers and voters may never have reached the ballot box, but votes have.
const PAPERS: &str = "ballot ballots papers voters stimmzettel bulletins papeletas schede";
const VOTES: &str = "votes stimmen suffrages votos voti stemmen";
/// Words that suggest spoilt ballots.
const SPOILT: &str = "rejected informal spoilt spoiled invalid ungültig ungültige nuls nulos overvotes undervotes";

/// Whether a folded text has one of these words, which spaces separate.
pub(super) fn has_word(text: &str, words: &str) -> bool {
    text.split(' ').any(|word| words.split(' ').any(|known| known == word))
}

/// Whether a label speaks of ballots or voters, as `Ballot papers not returned` does.
pub(super) fn speaks_of_papers(label: &str) -> bool {
    has_word(&folded(label), PAPERS)
}

/// Whether it speaks of those or of votes, as `Votes withheld` does.
pub(super) fn speaks_of_ballots(label: &str) -> bool {
    speaks_of_papers(label) || has_word(&folded(label), VOTES)
}

/// Whether a label has a word for spoilt ballots, as `Rejected: unsigned` does.
pub(super) fn speaks_of_spoiling(label: &str) -> bool {
    has_word(&folded(label), SPOILT)
}

/// Returns a label without its words for ballots, folded: `for` of `Votes for`.
pub(super) fn without_ballots(label: &str) -> String {
    folded(label).split(' ').filter(|word| !has_word(word, BALLOTS)).collect::<Vec<_>>().join(" ")
}

/// Recognizes a folded phrase such as `rejected ballot papers` or `blank spoilt`.
fn phrase(text: &str) -> Option<Answer> {
    let mut meaning = None;
    let mut has_ballots = false;
    let mut says_spoilt = false;
    for word in text.split(' ') {
        if has_word(word, BALLOTS) {
            has_ballots = true;
        } else if INVALID.contains(&word) || has_word(word, REJECTED) || word == "over" {
            says_spoilt |= INVALID.contains(&word);
            meaning = Some(Answer::Overvote);
        } else if SKIPPED.contains(&word) || word == "under" {
            meaning = meaning.or(Some(Answer::Skipped));
        } else if NO_OPINION.contains(&word) {
            meaning = meaning.or(Some(Answer::NoOpinion));
        } else if !has_word(word, CONJUNCTIONS) {
            return None;
        }
    }
    if has_ballots || says_spoilt { meaning } else { None }
}

/// Normalizes text to lower-case letters and digits, with one space between words.
pub(super) fn folded(text: &str) -> String {
    let mut folded = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_alphanumeric() || matches!(c, 'ª' | 'º' | '°') {
            folded.extend(c.to_lowercase());
        } else if !folded.is_empty() && !folded.ends_with(' ') && !is_invisible(c) {
            folded.push(' ');
        }
    }
    folded.truncate(folded.trim_end().len());
    folded
}

/// Recognizes a cell that names no candidate.
pub(super) fn answer(cell: &str) -> Option<Answer> {
    let whole = folded(cell);
    let is = |words: &[&str]| words.contains(&whole.as_str());
    if is(SKIPPED) {
        Some(Answer::Skipped)
    } else if is(NO_OPINION) {
        Some(Answer::NoOpinion)
    } else if is(OVERVOTE) || is(INVALID) {
        Some(Answer::Overvote)
    } else if whole.contains(' ') {
        phrase(&whole)
    } else {
        None
    }
}

/// Recognizes a word for a blank or spoilt ballot. A name that has only symbols is none.
pub(super) fn non_vote(name: &str) -> Option<NonVote> {
    let meaning = if answer(name)? == Answer::Overvote { NonVote::Invalid } else { NonVote::Blank };
    name.contains(char::is_alphanumeric).then_some(meaning)
}

/// Whether a cell says that the ballot is spoilt.
pub(super) fn says_invalid(cell: &str) -> bool {
    answer(cell) == Some(Answer::Overvote) && !OVERVOTE.contains(&folded(cell).as_str())
}

/// Whether an option's name says that the voter chose nothing, as `Abstain` does.
#[cfg(feature = "reports")]
pub(super) fn names_nobody(name: &str) -> bool {
    matches!(answer(name), Some(Answer::Skipped | Answer::NoOpinion))
}

/// Whether this is an invisible character, as often found in pasted text.
pub(super) const fn is_invisible(c: char) -> bool {
    matches!(c, '\u{200b}'..='\u{200f}' | '\u{feff}' | '\u{2060}' | '\u{ad}')
}
