//! Translations. A request lists them by position, which an edit would shift, so a file has each beside its original.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use voting_api::{LanguagesModel, OptionModel, TranslatedContest, TranslationModel};
use voting_core::election::MAX_TRANSLATIONS;

use super::mistake::Mistake;
use super::table::Table;
use crate::draft_file::setup::below;

const KEY: &str = "translations";
const NO_CODE: &str = "a language is written as two or three small letters, such as \"fr\"";

#[derive(Default, Deserialize)]
#[serde(default)]
struct ElectionTexts {
    title: String,
    description: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ContestTexts {
    title: String,
    text: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct OptionTexts {
    name: String,
    description: String,
}

/// The translations that a file has had so far.
#[derive(Default)]
pub(super) struct Translations {
    by_language: BTreeMap<String, TranslationModel>,
    /// Where each language first appears.
    paths: Vec<Vec<String>>,
}

impl Translations {
    pub(super) fn take_from_election(&mut self, table: &mut Table) -> Result<(), Mistake> {
        self.take(table, |translation, texts: ElectionTexts| {
            (translation.title, translation.description) = (texts.title, texts.description);
        })
    }

    pub(super) fn take_from_contest(&mut self, table: &mut Table, contest: usize) -> Result<(), Mistake> {
        self.take(table, |translation, texts: ContestTexts| {
            let translated = contest_of(translation, contest);
            (translated.title, translated.text) = (texts.title, texts.text);
        })
    }

    /// Takes the translations of one of a contest's `count` options.
    pub(super) fn take_from_option(&mut self, table: &mut Table, contest: usize, option: u16, count: usize) -> Result<(), Mistake> {
        self.take(table, |translation, OptionTexts { name, description }: OptionTexts| {
            let options = &mut contest_of(translation, contest).options;
            options.resize(count, OptionModel { name: String::new(), description: String::new() });
            if let Some(translated) = options.get_mut(usize::from(option)) {
                *translated = OptionModel { name, description };
            }
        })
    }

    /// Returns them all, with the language of the originals. `has_others` says whether the file also has the request's own form.
    pub(super) fn finish(self, original: Option<String>, has_others: bool) -> Result<Option<LanguagesModel>, Mistake> {
        let Some(first) = self.paths.first() else { return Ok(None) };
        if has_others {
            return Err(Mistake::new(first, "give either `translations` or `languages`"));
        }
        let missing = || Mistake::new(first, "say at the top which language the other texts are in, such as language = \"en\"");
        let original = original.ok_or_else(missing)?;
        if !is_code(&original) {
            return Err(Mistake::new(&["language".to_owned()], NO_CODE));
        }
        if let Some(path) = self.paths.iter().find(|path| path.last() == Some(&original)) {
            return Err(Mistake::new(path, "this is the election's own `language`, which needs no translation"));
        }
        Ok(Some(LanguagesModel { original, translations: self.by_language.into_values().collect() }))
    }

    fn take<T: DeserializeOwned>(&mut self, table: &mut Table, add: impl Fn(&mut TranslationModel, T)) -> Result<(), Mistake> {
        for (language, texts) in table.take::<BTreeMap<String, T>>(KEY)?.unwrap_or_default() {
            let path = below(&table.path_of(KEY), &language);
            if !is_code(&language) {
                return Err(Mistake::new(&path, NO_CODE));
            }
            if !self.by_language.contains_key(&language) {
                if self.by_language.len() == MAX_TRANSLATIONS {
                    return Err(Mistake::new(&path, format!("an election can have at most {MAX_TRANSLATIONS} translations")));
                }
                self.paths.push(path);
            }
            let translation = self.by_language.entry(language.clone()).or_default();
            translation.language = language;
            add(translation, texts);
        }
        Ok(())
    }
}

fn contest_of(translation: &mut TranslationModel, contest: usize) -> &mut TranslatedContest {
    let count = translation.contests.len().max(contest + 1);
    translation.contests.resize_with(count, TranslatedContest::default);
    &mut translation.contests[contest]
}

fn is_code(language: &str) -> bool {
    (2..=3).contains(&language.len()) && language.bytes().all(|letter| letter.is_ascii_lowercase())
}
