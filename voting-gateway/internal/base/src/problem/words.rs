//! Words a refusal from the catalogue, `locales/TAG/refusals.ftl`.
//!
//! The English message is the `detail`. The response has the other languages as `translations`, and a page picks its own. So the
//! server need not know who asks, and a page loads no texts for it.

use voting_api::codes::Code;
use voting_wording::Language;

use super::Problem;

impl Problem {
    /// Returns the problem whose explanation is the message `id`.
    pub fn worded(code: Code, id: &str, values: &[(&str, &str)]) -> Self {
        Self::said(code, id, |words| words.say(id, values))
    }

    /// Like [`Self::worded`], with values that each language writes in its own way, such as lists.
    pub fn worded_by<const N: usize>(code: Code, id: &str, values: impl Fn(Language) -> [(&'static str, String); N]) -> Self {
        Self::said(code, id, |words| {
            let values = values(words);
            words.say(id, &values.each_ref().map(|(name, value)| (*name, value.as_str())))
        })
    }

    fn said(code: Code, id: &str, say: impl Fn(Language) -> String) -> Self {
        let others = Language::all().filter(|words| *words != Language::ENGLISH && words.has(id));
        let translations = others.map(|words| (words.tag().to_owned(), say(words))).collect();
        Self::new(code, say(Language::ENGLISH)).with_translations(translations)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refusal_is_english_in_its_detail_and_has_only_real_translations() {
        let names = |words: Language| [("names", words.list(&["Ada", "Bob"]))];
        let problem = Problem::worded_by(Code::InvalidProceeding, "refusal-choose-from", names).about("elected");
        assert_eq!(problem.detail(), "elected: choose from Ada and Bob");
        assert_eq!(problem.0.translations["de"], "Zur Wahl stehen Ada und Bob. Geben Sie an, wer gewählt ist.");
        assert!(problem.0.translations.values().all(|text| !text.contains("choose from")));
        assert!(problem.reworded("say who is elected".to_owned()).0.translations.is_empty());
    }
}
