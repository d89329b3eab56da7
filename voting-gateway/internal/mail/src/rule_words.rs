//! Joins `voting-count`, which chooses the sentences about an organisation's own rules, to `voting-wording`, which has their words.

use voting_core::count::sentences::{Sentence, Vocabulary};
use voting_wording::Language;

/// A sentence that the language cannot word entirely appears in English.
pub fn in_language(sentences: &[Sentence], language: Language) -> Vec<String> {
    let word = |sentence: &Sentence| {
        let worded = [language, Language::ENGLISH].into_iter().find_map(|language| sentence.worded(&Phrases(language)));
        worded.unwrap_or_else(|| sentence.id().to_owned())
    };
    sentences.iter().map(word).collect()
}

struct Phrases(Language);

impl Vocabulary for Phrases {
    fn phrase(&self, id: &str, values: &[(&str, &str)]) -> Option<String> {
        self.0.phrase(id, values)
    }

    fn number(&self, figure: &str) -> String {
        self.0.decimal(figure)
    }

    fn percent(&self, figure: &str) -> String {
        self.0.percent(figure)
    }

    fn list(&self, items: &[String]) -> String {
        self.0.list(items)
    }
}

#[cfg(test)]
mod tests {
    use voting_core::count::bylaws::{Bylaws, FurtherMethod};
    use voting_core::election::{Contest, CountMethodId};

    use super::*;

    #[test]
    fn every_further_method_has_a_name() {
        for method in FurtherMethod::ALL {
            assert!(Language::ENGLISH.optional(&format!("result-method-{}", method.as_str())).is_some(), "{method:?}");
        }
    }

    #[test]
    fn a_sentence_has_the_numbers_and_the_order_of_words_of_its_language() {
        let bylaws: Bylaws =
            serde_json::from_str(r#"{"conditions": [{"measure": "turnout", "needs": "12.5%", "among": "Laity"}]}"#).unwrap();
        let sentences = bylaws.sentences(&Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]), false);
        assert_eq!(in_language(&sentences, Language::ENGLISH), ["Among Laity, at least 12.5% of those entitled must vote."]);
        assert_eq!(
            in_language(&sentences, Language::GERMAN),
            ["Nötige Beteiligung in der Gruppe „Laity“: mindestens 12,5\u{a0}% der Stimmberechtigten."]
        );
    }
}
