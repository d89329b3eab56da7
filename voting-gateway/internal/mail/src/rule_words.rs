//! Writes the sentences about an organisation's own rules in a reader's language. `voting-count` chooses them, and has their English.

use voting_core::count::sentences::{Sentence, Vocabulary};
use voting_wording::Language;

/// A sentence that the language cannot word entirely appears in English.
pub fn in_language(sentences: &[Sentence], language: Language) -> Vec<String> {
    sentences.iter().map(|sentence| sentence.worded(&Translation(language)).unwrap_or_else(|| sentence.to_string())).collect()
}

struct Translation(Language);

impl Vocabulary for Translation {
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
    use voting_core::count::sentences::ENGLISH;
    use voting_core::election::{Contest, CountMethodId};

    use super::*;

    #[test]
    fn every_phrase_exists_in_every_complete_language_with_the_same_gaps() {
        for language in ["de", "es", "fr"].map(|tag| Language::find(tag).unwrap()) {
            for (id, english) in ENGLISH {
                let gaps = english.split('{').filter_map(|piece| Some(piece.split_once('}')?.0));
                let marks: Vec<_> = gaps.map(|gap| (gap, format!("<{gap}>"))).collect();
                let values: Vec<_> = marks.iter().map(|(gap, mark)| (*gap, mark.as_str())).collect();
                let phrase = language.phrase(id, &values).unwrap_or_else(|| panic!("{language:?} lacks {id}, or has other gaps"));
                assert!(values.iter().all(|(_, mark)| phrase.contains(*mark)), "{language:?}, {id}: {phrase}");
            }
        }
    }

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
