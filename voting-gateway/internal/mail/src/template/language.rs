//! The language of a mail, as it is stored and offered. The crate `voting-wording` has the texts.

use std::ops::Deref;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use voting_api::{MailLanguage, OfferedLanguage};

/// A language that mails are written in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Language(voting_wording::Language);

impl Language {
    pub const ENGLISH: Self = Self(voting_wording::Language::ENGLISH);
    pub const GERMAN: Self = Self(voting_wording::Language::GERMAN);
    /// The languages in which the API takes an organiser's own text.
    pub const EDITABLE: [Self; 2] = [Self::ENGLISH, Self::GERMAN];

    pub fn all() -> impl Iterator<Item = Self> {
        voting_wording::Language::all().map(Self)
    }

    /// Returns the languages to choose from.
    pub fn offered() -> Vec<OfferedLanguage> {
        let describe = |language: Self| OfferedLanguage {
            tag: language.as_str().to_owned(),
            name: language.name(),
            is_model_translated: language.is_model_translated(),
        };
        Self::all().map(describe).collect()
    }

    /// Lists all tags, for an error message.
    pub fn listed() -> String {
        Self::all().map(|language| format!("`{}`", language.as_str())).collect::<Vec<_>>().join(", ")
    }

    /// Parses a tag such as `de-AT`. Returns `None` for an unsupported language.
    pub fn of(tag: &str) -> Option<Self> {
        voting_wording::Language::find(tag).map(Self)
    }

    pub const fn as_str(self) -> &'static str {
        self.0.tag()
    }
}

impl Deref for Language {
    type Target = voting_wording::Language;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl From<voting_wording::Language> for Language {
    fn from(language: voting_wording::Language) -> Self {
        Self(language)
    }
}

impl Default for Language {
    fn default() -> Self {
        Self::ENGLISH
    }
}

impl Serialize for Language {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

/// A language that this build lacks is read as English, so that a stored mailing still goes out.
impl<'de> Deserialize<'de> for Language {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::of(&String::deserialize(deserializer)?).unwrap_or_default())
    }
}

impl From<MailLanguage> for Language {
    fn from(language: MailLanguage) -> Self {
        match language {
            MailLanguage::En => Self::ENGLISH,
            MailLanguage::De => Self::GERMAN,
        }
    }
}

/// A language that the enum lacks is reported as English.
impl From<Language> for MailLanguage {
    fn from(language: Language) -> Self {
        if language == Language::GERMAN { Self::De } else { Self::En }
    }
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
