//! Words a refusal from the catalogue, `locales/TAG/refusals*.ftl`.
//!
//! The English message is the `detail`. The response has the other languages as `translations`, and a page picks its own. So the
//! server need not know who asks, and a page loads no texts for it.
//!
//! A `reason-` message has no English, because an error of the core or the table of codes has that already.
//! The core also brings the English of `flaws.ftl`, with the id of the message.

use std::collections::BTreeMap;

use voting_api::codes::Code;
use voting_core::count::internal::{Cause, Message};
use voting_core::text::sanitize;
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

    /// Adds the message `id` in the other languages that have it. The `detail` stays as it is.
    pub fn translated(mut self, id: &str, values: &[(&str, &str)]) -> Self {
        self.0.translations.extend(translations(id, |words| words.say(id, values)));
        self
    }

    /// Like [`Self::translated`], for what is wrong with rules.
    pub fn caused_by(mut self, cause: Option<&Cause>) -> Self {
        if let Some(cause) = cause {
            self.0.translations.extend(translations(cause.id(), |words| cause_in(words, cause)));
        }
        self
    }

    /// Returns the explanation in whole sentences, in English and in each language into which it has been translated.
    pub fn sentences(&self) -> BTreeMap<String, String> {
        let reason = self.0.reason.as_deref().unwrap_or(self.detail());
        let mut sentences = self.0.translations.clone();
        sentences.entry(Language::ENGLISH.tag().to_owned()).or_insert_with(|| sentence(reason));
        sentences
    }

    fn said(code: Code, id: &str, say: impl Fn(Language) -> String) -> Self {
        Self::new(code, say(Language::ENGLISH)).with_translations(translations(id, say))
    }
}

/// Writes what is wrong with rules in a language. It may quote anything that was in a file.
pub fn cause_in(words: Language, cause: &Cause) -> String {
    let say = |message: &Message, values: &[(&str, &str)]| words.say(message.id, values);
    let join = |items: &[String]| words.list(items);
    sanitize(&cause.worded(&say, &join))
}

/// Returns what each language but English says, if it has the message `id`.
fn translations(id: &str, say: impl Fn(Language) -> String) -> BTreeMap<String, String> {
    let others = Language::all().filter(|words| *words != Language::ENGLISH && words.has(id));
    others.map(|words| (words.tag().to_owned(), say(words))).collect()
}

/// Gives a reason that is written for a terminal its capital, quotation marks and full stop.
fn sentence(reason: &str) -> String {
    let mut sentence = String::new();
    let mut is_quoted = false;
    for letter in reason.chars() {
        if letter == '`' {
            is_quoted = !is_quoted;
            sentence.push(if is_quoted { '“' } else { '”' });
        } else if sentence.is_empty() {
            sentence.extend(letter.to_uppercase());
        } else {
            sentence.push(letter);
        }
    }
    if !sentence.ends_with(['.', '?']) {
        sentence.push('.');
    }
    sentence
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

    #[test]
    fn a_code_has_a_general_translation_until_a_message_says_more() {
        let general = Problem::from(Code::NoRunOff).sentences();
        assert_eq!(
            general["de"],
            "Diese Abstimmung lässt sich nicht, oder nicht mehr, wiederholen oder mit einer Stichwahl fortsetzen."
        );
        assert_ne!(Problem::worded(Code::NoRunOff, "refusal-run-off-overtaken", &[]).sentences()["de"], general["de"]);
    }
}
