//! Finds a language, and its texts. English stands in for a text that it lacks.

use crate::catalogue::{Catalogue, FOLDERS, Values};

/// A language that has a folder in `locales/`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Language(&'static str);

impl Language {
    /// Its texts stand in for those that another language lacks.
    pub const ENGLISH: Self = Self("en");
    /// German.
    pub const GERMAN: Self = Self("de");

    /// Lists the languages, in the order of their tags.
    pub fn all() -> impl Iterator<Item = Self> {
        FOLDERS.iter().map(|(tag, _)| Self(tag))
    }

    /// Finds the language of a tag such as `de`, `de-AT` or `DE_at`.
    #[must_use]
    pub fn find(tag: &str) -> Option<Self> {
        closest(tag, FOLDERS.iter().map(|(tag, _)| *tag)).map(Self)
    }

    /// Returns its tag, such as `de`.
    #[must_use]
    pub const fn tag(self) -> &'static str {
        self.0
    }

    /// Returns its own name for itself.
    #[must_use]
    pub fn name(self) -> String {
        self.own("language-name", Values::Texts(&[])).unwrap_or_else(|| self.0.to_owned())
    }

    /// Whether a model has translated its texts, and nobody has reviewed them.
    #[must_use]
    pub fn is_model_translated(self) -> bool {
        self.own("language-translated-by", Values::Texts(&[])).is_some_and(|by| by == "model")
    }

    /// Whether it has this message itself, so that English need not stand in.
    #[must_use]
    pub fn has(self, id: &str) -> bool {
        self.own(id, Values::Template(&[])).is_some()
    }

    /// Returns a message that has no variables.
    #[must_use]
    pub fn text(self, id: &str) -> String {
        self.say(id, &[])
    }

    /// Like [`Self::text`], for a message that need not exist.
    #[must_use]
    pub fn optional(self, id: &str) -> Option<String> {
        self.format(id, Values::Texts(&[]))
    }

    /// Returns its own words for a phrase of `voting_count::sentences`. English does not stand in, because a sentence would mix languages.
    #[must_use]
    pub fn phrase(self, id: &str, values: &[(&str, &str)]) -> Option<String> {
        self.own(&format!("sentence-{id}"), Values::Texts(values))
    }

    /// Returns a message with its variables filled in. The values stay text, whatever they contain.
    #[must_use]
    pub fn say(self, id: &str, values: &[(&str, &str)]) -> String {
        self.required(id, Values::Texts(values))
    }

    /// Like [`Self::say`], but writes every other variable as `{name}`, as the templates of mails do. Those are searched for
    /// placeholders later, so pass no user's text here.
    #[must_use]
    pub fn template(self, id: &str, values: &[(&str, &str)]) -> String {
        self.required(id, Values::Template(values))
    }

    /// Like [`Self::say`], for a message whose form depends on `numbers`. Fluent does not group digits, so they should be small.
    #[must_use]
    pub fn counted(self, id: &str, numbers: &[(&str, u64)], values: &[(&str, &str)]) -> String {
        self.required(id, Values::Numbers(numbers, values))
    }

    /// A message that even English lacks is a fault of the program. Tests stop at it, and a release prints its id.
    fn required(self, id: &str, values: Values<'_>) -> String {
        let text = self.format(id, values);
        debug_assert!(text.is_some(), "the message `{id}` is missing, or needs other variables");
        text.unwrap_or_else(|| id.to_owned())
    }

    fn format(self, id: &str, values: Values<'_>) -> Option<String> {
        self.own(id, values).or_else(|| Self::ENGLISH.own(id, values))
    }

    fn own(self, id: &str, values: Values<'_>) -> Option<String> {
        Catalogue::of(self.0)?.format(id, values)
    }
}

/// Prefers the same tag, and then takes the first of the same language. `known` is sorted, so `pt` comes before `pt-BR`.
fn closest<'a>(tag: &str, mut known: impl Iterator<Item = &'a str> + Clone) -> Option<&'a str> {
    let tag = tag.trim().replace('_', "-");
    let main = |tag: &str| tag.split('-').next().map(str::to_ascii_lowercase);
    known.clone().find(|known| known.eq_ignore_ascii_case(&tag)).or_else(|| known.find(|known| main(known) == main(&tag)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tag_finds_its_language_whatever_its_region() {
        let find = |tag| closest(tag, ["de", "de-CH", "pt-BR"].into_iter());
        assert_eq!(["de", " DE_at", "de-ch", "pt"].map(find), ["de", "de", "de-CH", "pt-BR"].map(Some));
        assert_eq!(["tlh", "d", ""].map(find), [None; 3]);
        assert_eq!(Language::find("de-AT"), Some(Language::GERMAN));
    }

    #[test]
    fn what_a_language_lacks_appears_in_english() {
        let empty = Language("xx");
        assert_eq!(empty.text("result-carried"), "The motion is carried.");
        assert_eq!((empty.name().as_str(), empty.is_model_translated()), ("xx", false));
        assert_eq!(empty.optional("no-such-message"), None);
    }

    #[test]
    fn a_value_stays_text_and_gains_no_marks() {
        let values = [("others", "{ $last } {last}"), ("last", "007 { result-carried }")];
        assert_eq!(Language::ENGLISH.say("format-list", &values), "{ $last } {last} and 007 { result-carried }");
    }

    #[test]
    fn a_template_has_the_placeholders_that_organisers_write() {
        let text = Language::ENGLISH.template("mail-invitation-text", &[]);
        assert!(text.starts_with("Hello {name},\n\nYou are invited") && text.contains("code:\n{access_code}\n\n"), "{text}");
        assert_eq!(Language::ENGLISH.template("mail-trustee-subject", &[("subject", "Your turn")]), "Your turn ({title})");
    }
}
