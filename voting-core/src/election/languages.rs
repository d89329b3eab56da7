//! An election's own texts in further languages. They are part of its charter, so nobody can show one group of voters another question.

use std::collections::HashSet;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::limits::{MAX_DESCRIPTION_BYTES, MAX_TEXT_BYTES, MAX_TITLE_BYTES, MAX_TRANSLATIONS};
use super::{Contest, ContestOption, DefinitionError};
use crate::english::message;
use crate::text::{TextError, check_line, check_paragraph, distinct_part};

/// The languages of an election.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Languages {
    /// The language of the definition, as two or three small letters (ISO 639).
    pub original: String,
    /// The other languages, in alphabetical order of their codes.
    pub translations: Vec<Translation>,
}

/// An election's texts in one language. Where a text is empty, the original applies.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Translation {
    /// The language, as two or three small letters (ISO 639).
    pub language: String,
    /// The election's title.
    pub title: String,
    /// Its description.
    pub description: String,
    /// One for each contest.
    pub contests: Vec<ContestTexts>,
}

/// A contest's texts in one language. Where a text is empty, the original applies.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ContestTexts {
    /// The question.
    pub title: String,
    /// The long text, such as the wording of a motion.
    pub text: String,
    /// One for each option.
    pub options: Vec<ContestOption>,
}

impl Languages {
    /// Returns the translation into a language such as `fr` or `fr-CA`.
    #[must_use]
    pub fn translation(&self, language: &str) -> Option<&Translation> {
        let code = language.split(['-', '_']).next()?;
        self.translations.iter().find(|translation| translation.language.eq_ignore_ascii_case(code))
    }

    pub(super) fn check(&self, contests: &[Contest]) -> Result<(), DefinitionError> {
        let wrong = |reason| Err(DefinitionError::Terms { reason });
        if !(1..=MAX_TRANSLATIONS).contains(&self.translations.len()) {
            return wrong(message!("terms-translations"));
        }
        let codes = || self.translations.iter().map(|translation| &translation.language);
        let is_code = |code: &String| (2..=3).contains(&code.len()) && code.bytes().all(|letter| letter.is_ascii_lowercase());
        if !codes().chain([&self.original]).all(is_code) {
            return wrong(message!("terms-language-code"));
        }
        if !codes().is_sorted_by(|one, next| one < next) || codes().any(|code| *code == self.original) {
            return wrong(message!("terms-language-order"));
        }
        self.translations.iter().try_for_each(|translation| translation.check(contests))
    }
}

impl Translation {
    fn check(&self, contests: &[Contest]) -> Result<(), DefinitionError> {
        let fits = |(texts, contest): (&ContestTexts, &Contest)| texts.options.len() == contest.options.len();
        if self.contests.len() != contests.len() || !self.contests.iter().zip(contests).all(fits) {
            return Err(DefinitionError::Terms { reason: message!("terms-translation-shape") });
        }
        let text = |field: &str, result: Result<(), TextError>| {
            result.map_err(|reason| DefinitionError::Text { field: format!("translations.{}.{field}", self.language), reason })
        };
        let line = |line: &str| if line.is_empty() { Ok(()) } else { check_line(line, MAX_TITLE_BYTES) };
        text("title", line(&self.title))?;
        text("description", check_paragraph(&self.description, MAX_DESCRIPTION_BYTES))?;
        for (index, (texts, contest)) in self.contests.iter().zip(contests).enumerate() {
            text(&format!("contests[{index}].title"), line(&texts.title))?;
            text(&format!("contests[{index}].text"), check_paragraph(&texts.text, MAX_TEXT_BYTES))?;
            let mut names = HashSet::new();
            for (at, (option, original)) in texts.options.iter().zip(&contest.options).enumerate() {
                let field = format!("contests[{index}].options[{at}]");
                text(&format!("{field}.name"), line(&option.name))?;
                text(&format!("{field}.description"), check_paragraph(&option.description, MAX_DESCRIPTION_BYTES))?;
                let name = if option.name.is_empty() { &original.name } else { &option.name };
                if !names.insert(distinct_part(name)) {
                    return Err(DefinitionError::DuplicateOption { contest: index, name: name.clone() });
                }
            }
        }
        Ok(())
    }

    /// Replaces the texts of a definition that this translates, for showing it to a voter.
    pub(super) fn apply(&self, definition: &mut super::ElectionDefinition) {
        let replace = |original: &mut String, translated: &String| {
            if !translated.is_empty() {
                original.clone_from(translated);
            }
        };
        replace(&mut definition.title, &self.title);
        replace(&mut definition.description, &self.description);
        for (contest, texts) in definition.contests.iter_mut().zip(&self.contests) {
            replace(&mut contest.title, &texts.title);
            for (option, translated) in contest.options.iter_mut().zip(&texts.options) {
                replace(&mut option.name, &translated.name);
                replace(&mut option.description, &translated.description);
            }
        }
    }
}
