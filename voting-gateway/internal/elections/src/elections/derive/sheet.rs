//! One question with everything that a charter says about it, so that it can be compared, changed or moved as a whole.

use std::collections::BTreeMap;

use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Charter, Contest, ContestTexts, Presentation, Question};

use crate::elections::own_rules::{default_option, narrowed};
use crate::elections::translations::UNTRANSLATED;

#[derive(Clone)]
pub(super) struct Sheet {
    pub(super) contest: Contest,
    /// Without its audience, whose index only has a meaning in a charter.
    pub(super) question: Question,
    pub(super) audience: Option<String>,
    pub(super) bylaws: Bylaws,
    /// By language.
    pub(super) texts: BTreeMap<String, ContestTexts>,
}

impl Sheet {
    pub(super) fn all(Charter { definition, terms }: &Charter) -> Vec<Self> {
        let mut sheets = Vec::new();
        for (at, contest) in definition.contests.iter().enumerate() {
            let question = Question { audience: None, ..terms.question(at).clone() };
            let audience = terms.audience_name(at).map(str::to_owned);
            let mut texts = BTreeMap::new();
            for translation in terms.languages().into_iter().flat_map(|languages| &languages.translations) {
                texts.insert(translation.language.clone(), translation.contests.get(at).cloned().unwrap_or_default());
            }
            sheets.push(Self { contest: contest.clone(), question, audience, bylaws: terms.bylaws(at).clone(), texts });
        }
        sheets
    }

    /// The contest as the count sees it.
    pub(super) fn counted(&self) -> Contest {
        Contest { thresholds: self.question.complete(self.contest.thresholds), ..self.contest.clone() }
    }

    /// Returns the options that are no candidates, such as *Re-open nominations*.
    pub(super) fn answers(&self) -> Vec<u16> {
        let counted = self.counted();
        let default = default_option(&self.bylaws, &counted);
        (0_u16..).take(counted.options.len()).filter(|option| counted.is_answer(*option) || default == Some(*option)).collect()
    }

    /// Returns it with only these options, none of which is withdrawn. The seats stay, even if there are then too few to fill them.
    pub(super) fn with_only(&self, options: &[u16]) -> Self {
        let renumbered = |option: u16| (0_u16..).zip(options).find(|(_, kept)| **kept == option).map(|(place, _)| place);
        let mut fewer = self.clone();
        fewer.contest.options = chosen(&self.contest.options, options);
        fewer.contest.withdrawn.clear();
        fewer.contest.max = self.contest.max.min(u16::try_from(options.len()).unwrap_or(u16::MAX));
        fewer.contest.min = self.contest.min.min(fewer.contest.max);
        fewer.question.reopen = self.question.reopen.and_then(renumbered);
        let presentations = self.question.presentations.iter();
        fewer.question.presentations =
            presentations.filter_map(|shown| Some(Presentation { option: renumbered(shown.option)?, ..*shown })).collect();
        for texts in fewer.texts.values_mut() {
            texts.options = chosen(&texts.options, options);
        }
        fewer.bylaws = narrowed(&self.bylaws, &fewer.contest);
        fewer
    }
}

fn chosen<T: Clone>(all: &[T], indexes: &[u16]) -> Vec<T> {
    indexes.iter().filter_map(|index| all.get(usize::from(*index))).cloned().collect()
}

/// Returns a charter with these questions. It keeps its audiences, and gains those that it lacks.
pub(super) fn with_sheets(Charter { mut definition, terms }: Charter, sheets: &[Sheet]) -> Charter {
    let mut audiences = terms.audiences().to_vec();
    let mut questions = Vec::new();
    for sheet in sheets {
        for name in sheet.audience.as_deref().into_iter().chain(sheet.bylaws.groups()) {
            if !audiences.iter().any(|known| known == name) {
                audiences.push(name.to_owned());
            }
        }
        let index = audiences.iter().position(|known| sheet.audience.as_ref() == Some(known));
        questions.push(Question { audience: index.and_then(|index| u8::try_from(index).ok()), ..sheet.question.clone() });
    }
    let mut languages = terms.languages().cloned();
    for translation in languages.iter_mut().flat_map(|languages| &mut languages.translations) {
        translation.contests.clear();
        for sheet in sheets {
            let mut texts = sheet.texts.get(&translation.language).cloned().unwrap_or_default();
            texts.options.resize(sheet.contest.options.len(), UNTRANSLATED);
            translation.contests.push(texts);
        }
    }
    definition.contests = sheets.iter().map(|sheet| sheet.contest.clone()).collect();
    let terms = terms.with_questions(audiences, questions).with_languages(languages);
    Charter { definition, terms }.with_bylaws(sheets.iter().map(|sheet| sheet.bylaws.clone()).collect())
}
