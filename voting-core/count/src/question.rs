//! The names that are answers, not candidates. The [roles](crate::Role) of options follow from them, and certified results from the
//! roles. So another word needs another [edition](crate::Edition).

/// The names of a yes in English, German, French, Spanish, Italian and Welsh, in lower case.
#[rustfmt::skip]
pub const YES: &[&str] = &[
    "yes", "aye", "for", "in favour", "in favor", "approve", "accept", "agree",
    "ja", "dafür", "zustimmung", "ich stimme zu", "annehmen",
    "oui", "pour", "d'accord",
    "sí", "si", "a favor", "de acuerdo",
    "sì", "a favore", "favorevole",
    "ie", "ydw", "o blaid", "cytuno",
];
/// The names of a no.
#[rustfmt::skip]
pub const NO: &[&str] = &[
    "no", "nay", "against", "opposed", "reject", "disagree",
    "nein", "dagegen", "ablehnung", "ich lehne ab", "ablehnen",
    "non", "contre", "pas d'accord",
    "en contra", "en desacuerdo",
    "contro", "contrario",
    "na", "nage", "nac ydw", "yn erbyn", "anghytuno",
];
/// The names of an abstention.
#[rustfmt::skip]
pub const ABSTENTIONS: &[&str] = &[
    "abstain", "abstention", "i abstain",
    "enthaltung", "ich enthalte mich",
    "je m'abstiens",
    "abstención", "me abstengo",
    "astensione", "astenuto", "mi astengo",
    "ymatal",
];
/// How the names begin that reject all candidates.
#[rustfmt::skip]
pub const NONE_OF_THESE: &[&str] = &[
    "none of ", "neither of ", "re-open nominations", "reopen nominations",
    "keine der ", "keiner der ", "keine von ", "keiner von ",
    "aucun de ", "aucun des ", "aucune de ", "aucune des ", "aucun d'entre ", "aucune d'entre ",
    "ninguno de ", "ninguna de ",
    "nessuno dei ", "nessuno degli ", "nessuna delle ", "nessuno di ", "nessuna di ",
];
/// How longer names of an abstention begin.
pub const ABSTAINING: &[&str] = &["abstain", "abstention", "enthaltung", "ich enthalte mich"];

/// What the name of an answer says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Meaning {
    Yes,
    No,
    Abstention,
    NoneOfThese,
}

/// Returns what a name says, or `None` if it is that of a candidate.
pub(crate) fn meaning(name: &str) -> Option<Meaning> {
    meaning_of_word(name).or_else(|| meaning_of_beginning(name))
}

fn meaning_of_word(name: &str) -> Option<Meaning> {
    let word = name.trim().trim_end_matches(['.', '!']).replace('’', "'").to_lowercase();
    let lists = [(YES, Meaning::Yes), (NO, Meaning::No), (ABSTENTIONS, Meaning::Abstention)];
    lists.into_iter().find(|(words, _)| words.contains(&word.as_str())).map(|(_, meaning)| meaning)
}

fn meaning_of_beginning(name: &str) -> Option<Meaning> {
    let name = name.replace('’', "'").to_lowercase();
    let lists = [(NONE_OF_THESE, Meaning::NoneOfThese), (ABSTAINING, Meaning::Abstention)];
    lists.into_iter().find(|(list, _)| list.iter().any(|beginning| name.starts_with(beginning))).map(|(_, meaning)| meaning)
}

/// Whether a name begins like *None of these* or *Abstain*.
pub(crate) fn stands_for_nobody(name: &str) -> bool {
    meaning_of_beginning(name).is_some()
}

/// Whether there are options and all are answers, such as *Yes*, *Against* or *Enthaltung*, ignoring case. Such a contest should
/// use [`Ties::Fail`](super::Ties::Fail).
pub fn asks_a_question(names: impl IntoIterator<Item = impl AsRef<str>>) -> bool {
    let mut names = names.into_iter().peekable();
    names.peek().is_some() && names.all(|name| meaning_of_word(name.as_ref()).is_some())
}

#[cfg(test)]
mod tests {
    use super::asks_a_question;

    #[test]
    fn answers_in_six_languages_ask_a_question_and_people_do_not() {
        let questions: [&[&str]; 9] = [
            &["Yes", "No"],
            &["FOR", "Against", "Abstain"],
            &["Ja", "Nein", "Enthaltung"],
            &["Dafür", "DAGEGEN"],
            &["Oui", "Non", "Je m’abstiens"],
            &["Sí", "No", "Abstención"],
            &["Sì", "No", "Astenuto"],
            &["O blaid", "Yn erbyn", "Ymatal"],
            &["In favour."],
        ];
        assert!(questions.into_iter().all(asks_a_question));
        let others: [&[&str]; 4] = [&["Ada", "Bob"], &["Yes", "No", "Ada"], &["Nora", "Jan"], &[]];
        assert!(!others.into_iter().any(asks_a_question));
    }
}
