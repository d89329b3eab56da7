//! The words with which people say yes and no.

/// What an answer says about a motion or a candidate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Side {
    For,
    Against,
}

/// Words for and against, in lower case. A word's first pair gives its usual opposite.
const PAIRS: &[(&str, &str)] = &[
    // English
    ("yes", "no"),
    ("y", "n"),
    ("aye", "nay"),
    ("yea", "nay"),
    ("aye", "noe"),
    ("for", "against"),
    ("in favour", "against"),
    ("in favor", "opposed"),
    ("support", "oppose"),
    ("approve", "reject"),
    ("approve", "disapprove"),
    ("approve", "do not approve"),
    ("approved", "rejected"),
    ("approved", "not approved"),
    ("accept", "reject"),
    ("accept", "decline"),
    ("agree", "disagree"),
    ("i agree", "i disagree"),
    ("i agree", "i do not agree"),
    ("i approve", "i do not approve"),
    ("pro", "contra"),
    ("pro", "con"),
    ("true", "false"),
    ("yes vote", "no vote"),
    ("👍", "👎"),
    // German
    ("ja", "nein"),
    ("dafür", "dagegen"),
    ("für", "gegen"),
    ("zustimmung", "ablehnung"),
    ("ich stimme zu", "ich lehne ab"),
    ("ich stimme zu", "ich stimme nicht zu"),
    ("stimme zu", "stimme nicht zu"),
    ("annehmen", "ablehnen"),
    ("wahr", "falsch"),
    // French
    ("oui", "non"),
    ("pour", "contre"),
    ("d'accord", "pas d'accord"),
    ("vrai", "faux"),
    // Spanish, Italian and Portuguese
    ("sí", "no"),
    ("sì", "no"),
    ("si", "no"),
    ("a favor", "en contra"),
    ("de acuerdo", "en desacuerdo"),
    ("a favore", "contro"),
    ("favorevole", "contrario"),
    ("sim", "não"),
    // Dutch, Scandinavian and Polish
    ("voor", "tegen"),
    ("ja", "nee"),
    ("ja", "nej"),
    ("ja", "nei"),
    ("tak", "nie"),
    ("za", "przeciw"),
    // Welsh
    ("o blaid", "yn erbyn"),
    ("ie", "na"),
    ("ie", "nage"),
    ("ydw", "nac ydw"),
    ("cytuno", "anghytuno"),
];
/// These usually stand for a missing answer. They mean "against" only beside their opposite.
const TWO_MEANINGS: [&str; 2] = ["na", "no vote"];
/// No word above is longer, which spares most names the search.
const MAX_WORD_BYTES: usize = 24;

fn normalized(text: &str) -> String {
    text.trim().trim_end_matches(['.', '!', ' ']).replace('’', "'").to_lowercase()
}

/// Returns the side that a word takes, if it is a known answer.
pub(crate) fn side(text: &str) -> Option<Side> {
    let word = (text.len() <= MAX_WORD_BYTES).then(|| normalized(text)).filter(|word| !TWO_MEANINGS.contains(&word.as_str()))?;
    PAIRS.iter().find_map(|(yes, no)| if *yes == word { Some(Side::For) } else { (*no == word).then_some(Side::Against) })
}

/// Whether a word can mean "against" as well as a missing answer.
pub(super) fn has_two_meanings(text: &str) -> bool {
    TWO_MEANINGS.contains(&normalized(text).as_str())
}

/// Like [`side`], for one of the answers that a question received.
pub(crate) fn side_among<'a>(text: &str, answers: impl IntoIterator<Item = &'a str>) -> Option<Side> {
    if has_two_meanings(text) {
        answers.into_iter().any(|other| are_opposites(text, other)).then_some(Side::Against)
    } else {
        side(text)
    }
}

/// Whether the options are two answers, one for and one against.
#[cfg(feature = "reports")]
pub(crate) fn are_two_sides(options: &[String]) -> bool {
    let side = |name: &str| side_among(name, options.iter().map(String::as_str));
    matches!(options, [one, other] if side(one).zip(side(other)).is_some_and(|(one, other)| one != other))
}

/// Returns the listed answer that means the same as `text`, if the list has exactly one for each side.
pub(super) fn listed_synonym<'a>(text: &str, listed: &'a [String]) -> Option<&'a str> {
    let only = |wanted: Side| {
        let mut found = listed.iter().filter(|name| side_among(name, listed.iter().map(String::as_str)) == Some(wanted));
        found.next().filter(|_| found.next().is_none())
    };
    let wanted = side(text)?;
    let (aye, no) = (only(Side::For)?, only(Side::Against)?);
    Some(if wanted == Side::For { aye } else { no })
}

/// Whether two words form a pair, such as `No` and `Yes`.
pub(super) fn are_opposites(one: &str, other: &str) -> bool {
    let (one, other) = (normalized(one), normalized(other));
    PAIRS.iter().any(|pair| *pair == (one.as_str(), other.as_str()) || *pair == (other.as_str(), one.as_str()))
}

/// Returns the usual opposite of a known answer, with a capital.
#[cfg(feature = "reports")]
pub(super) fn opposite(text: &str) -> Option<String> {
    let word = normalized(text);
    let opposite = PAIRS.iter().find_map(|(yes, no)| if *yes == word { Some(no) } else { (*no == word).then_some(yes) })?;
    let mut letters = opposite.chars();
    Some(letters.next()?.to_uppercase().chain(letters).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_word_is_on_both_sides() {
        for (yes, no) in PAIRS {
            assert_eq!((side(yes), side_among(no, [*yes])), (Some(Side::For), Some(Side::Against)), "{yes}, {no}");
        }
    }

    #[test]
    fn a_missing_answer_is_no_vote_against() {
        assert_eq!(side_among("NA", ["Yes", "No"]), None);
        assert_eq!(side_among("No vote", ["Yes", "No"]), None);
        assert_eq!((side("D’accord !"), side("YES!"), side("Sell")), (Some(Side::For), Some(Side::For), None));
    }
}
