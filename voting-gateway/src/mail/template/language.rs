//! The languages of mails. Each is a catalogue `locales/mail/TAG.json`, and a new file there is a new language.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use rust_embed::RustEmbed;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use voting_api::OfferedLanguage;

use super::placeholders::substitute;

#[derive(RustEmbed)]
#[folder = "locales/mail"]
struct Files;

/// Texts by their path, such as `invitation.subject`.
type Catalogue = BTreeMap<String, String>;

static CATALOGUES: LazyLock<BTreeMap<String, Catalogue>> = LazyLock::new(|| {
    let read = |name: &str| {
        let texts: Value = serde_json::from_slice(&Files::get(name)?.data).ok()?;
        Some((name.strip_suffix(".json")?.to_ascii_lowercase().replace('_', "-"), flattened("", &texts).into_iter().collect()))
    };
    Files::iter().filter_map(|name| read(&name)).collect()
});

/// Lists the texts with their paths. Translators' tools leave an untranslated text empty, so that counts as missing.
fn flattened(path: &str, value: &Value) -> Vec<(String, String)> {
    match value {
        Value::Object(inner) => inner.iter().flat_map(|(key, value)| flattened(&format!("{path}{key}."), value)).collect(),
        Value::String(text) if !text.is_empty() => vec![(path.trim_end_matches('.').to_owned(), text.clone())],
        _ => Vec::new(),
    }
}

/// A language that mails are written in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Language(&'static str);

impl Language {
    pub(crate) const ENGLISH: Self = Self("en");
    pub(crate) const GERMAN: Self = Self("de");
    /// The languages in which the API takes an organiser's own text.
    pub(crate) const EDITABLE: [Self; 2] = [Self::ENGLISH, Self::GERMAN];

    pub(crate) fn all() -> impl Iterator<Item = Self> {
        CATALOGUES.keys().map(|tag| Self(tag.as_str()))
    }

    /// Returns the languages to choose from.
    pub(crate) fn offered() -> Vec<OfferedLanguage> {
        let describe = |language: Self| OfferedLanguage {
            tag: language.as_str().to_owned(),
            name: language.text("language.name").to_owned(),
            is_model_translated: language.text("language.translatedBy") == "model",
        };
        Self::all().map(describe).collect()
    }

    /// Lists all tags, for an error message.
    pub(crate) fn listed() -> String {
        Self::all().map(|Self(tag)| format!("`{tag}`")).collect::<Vec<_>>().join(", ")
    }

    /// Parses a tag such as `de-AT`. Returns `None` for an unsupported language.
    pub(crate) fn of(tag: &str) -> Option<Self> {
        let tag = tag.trim().to_ascii_lowercase().replace('_', "-");
        let find = |tag: &str| CATALOGUES.get_key_value(tag).map(|(tag, _)| Self(tag.as_str()));
        find(&tag).or_else(|| find(tag.split('-').next()?))
    }

    pub(crate) const fn as_str(self) -> &'static str {
        self.0
    }

    /// Returns a text, in English if it is not translated, and empty if there is none.
    pub(crate) fn text(self, path: &str) -> &'static str {
        let of = |Self(tag): Self| CATALOGUES.get(tag)?.get(path);
        of(self).or_else(|| of(Self::ENGLISH)).map_or("", String::as_str)
    }

    /// Returns a text with these placeholders filled in. Others stay as they are.
    pub(crate) fn say(self, path: &str, values: &[(&str, &str)]) -> String {
        substitute(self.text(path), values)
    }

    /// Writes a whole number, with its digits in groups.
    pub(crate) fn number(self, number: u64) -> String {
        self.decimal(&number.to_string())
    }

    /// Writes a number that is given like `1234.5`.
    pub(crate) fn decimal(self, number: &str) -> String {
        let (digits, fraction) = number.split_at(number.find('.').unwrap_or(number.len()));
        let groups: Vec<_> = digits.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy).collect();
        groups.join(self.text("number.thousands")) + &fraction.replace('.', self.text("number.decimal"))
    }

    /// Writes a percentage that is given like `12.5`.
    pub(crate) fn percent(self, share: &str) -> String {
        self.say("number.percent", &[("share", &share.replace('.', self.text("number.decimal")))])
    }
}

impl Default for Language {
    fn default() -> Self {
        Self::ENGLISH
    }
}

impl Serialize for Language {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.0)
    }
}

/// A language that this build lacks is read as English, so that a stored mailing still goes out.
impl<'de> Deserialize<'de> for Language {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::of(&String::deserialize(deserializer)?).unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::super::placeholders::placeholders;
    use super::*;

    #[test]
    fn languages_are_told_by_their_tags() {
        for (tag, language) in [("de", Some("de")), ("de-AT", Some("de")), ("EN_gb", Some("en")), ("fr", Some("fr")), ("xx", None)]
        {
            assert_eq!(Language::of(tag).map(Language::as_str), language, "{tag}");
        }
        let stored: Vec<Language> = serde_json::from_str(r#"["de", "xx"]"#).unwrap();
        assert_eq!(serde_json::to_string(&stored).unwrap(), r#"["de","en"]"#);
    }

    #[test]
    fn every_catalogue_can_be_read_and_has_the_english_placeholders() {
        assert_eq!(Language::all().count(), Files::iter().count(), "a catalogue is not JSON");
        let names = |text: &'static str| placeholders(text).collect::<BTreeSet<_>>();
        for (tag, catalogue) in CATALOGUES.iter() {
            for (path, text) in catalogue.iter().filter(|(path, _)| !path.starts_with("language.")) {
                let english = Language::ENGLISH.text(path);
                assert!(!english.is_empty() && names(text) == names(english), "{tag}: {path}");
            }
        }
        assert!(CATALOGUES["de"].keys().eq(CATALOGUES["en"].keys()));
    }

    #[test]
    fn numbers_are_written_as_the_language_does() {
        assert_eq!([0, 999, 1_234_567].map(|number| Language::ENGLISH.number(number)), ["0", "999", "1,234,567"]);
        assert_eq!(Language::GERMAN.decimal("1432.75"), "1.432,75");
        assert_eq!(Language::GERMAN.percent("12.5"), "12,5\u{a0}%");
    }
}
