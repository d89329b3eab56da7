//! The languages in which mails are offered.

use voting_api::OfferedLanguage;
use voting_wording::Language;

/// The languages in which the API takes an organiser's own text.
pub const EDITABLE_LANGUAGES: [Language; 2] = [Language::ENGLISH, Language::GERMAN];

/// Returns the languages to choose from.
pub fn offered_languages() -> Vec<OfferedLanguage> {
    let describe = |language: Language| OfferedLanguage {
        tag: language.tag().to_owned(),
        name: language.name(),
        is_model_translated: language.is_model_translated(),
    };
    Language::all().map(describe).collect()
}

/// Lists all tags, for an error message.
pub fn listed_languages() -> String {
    Language::all().map(|language| format!("`{}`", language.tag())).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_language_that_this_build_lacks_is_english() {
        let stored: Vec<Language> = serde_json::from_str(r#"["de", "xx"]"#).unwrap();
        assert_eq!(serde_json::to_string(&stored).unwrap(), r#"["de","en"]"#);
    }
}
