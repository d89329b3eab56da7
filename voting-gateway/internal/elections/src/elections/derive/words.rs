//! Words a difference in every language, so that each reader gets their own.

use voting_api::VoteDifference;
use voting_api::full::Fields;
use voting_wording::Language;

/// The most names that one sentence lists.
const MAX_NAMED: usize = 10;

pub fn in_every_language(word: impl Fn(Language) -> String) -> VoteDifference {
    let mut worded = Fields::<VoteDifference> { message: String::new(), translations: Default::default() }.build();
    for language in Language::all() {
        if language == Language::ENGLISH {
            worded.message = word(language);
        } else {
            worded.translations.insert(language.tag().to_owned(), word(language));
        }
    }
    worded
}

/// Words a message whose values are the same in every language.
pub fn difference(id: &str, values: &[(&str, &str)]) -> VoteDifference {
    in_every_language(|language| language.say(id, values))
}

/// Returns the `$number` with which a message chooses between singular and plural.
pub const fn number_of(count: usize) -> &'static str {
    if count == 1 { "one" } else { "other" }
}

/// Joins names for a sentence, and only counts those that would make it too long.
pub fn listed(names: &[impl AsRef<str>], language: Language) -> String {
    if names.len() <= MAX_NAMED + 1 {
        return language.list(names);
    }
    let first: Vec<&str> = names.iter().take(MAX_NAMED).map(AsRef::as_ref).collect();
    let others = language.number((names.len() - MAX_NAMED) as u64);
    language.say("result-change-and-others", &[("names", &first.join(", ")), ("count", &others)])
}
