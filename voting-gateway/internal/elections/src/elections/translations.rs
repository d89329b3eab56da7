//! Keeps an election's translations in step with its contests, when a request leaves some out or a run-off drops options.

use std::collections::BTreeMap;

use voting_api::is_kept_place;
use voting_core::election::{Contest, ContestOption, ContestTexts, Languages, Translation};

/// Keeps the place of an option that has no translation.
pub const UNTRANSLATED: ContestOption = ContestOption { name: String::new(), description: String::new() };

/// Fits the translations of a request to the definition's contests. `requested` has the names of each contest's options in the order
/// of the request, which a tie order may have changed since. What cannot fit stays as it is, for the charter's check to refuse.
pub fn fitted(mut languages: Languages, requested: &[Vec<String>], contests: &[Contest]) -> Languages {
    for translation in &mut languages.translations {
        translation.contests.resize_with(translation.contests.len().max(contests.len()), ContestTexts::default);
        for ((texts, contest), names) in translation.contests.iter_mut().zip(contests).zip(requested) {
            if texts.options.is_empty() {
                texts.options = vec![UNTRANSLATED; contest.options.len()];
            } else if texts.options.len() == names.len() {
                texts.options = options_of(contest, names, texts);
            }
        }
    }
    languages
}

/// Returns the translations for a run-off in the contest with this index. Its title is new, so the question's stands in for it.
pub(super) fn narrowed(languages: &Languages, (index, earlier): (usize, &Contest), run_off: &Contest) -> Languages {
    let names: Vec<_> = earlier.options.iter().map(|option| option.name.clone()).collect();
    let narrow = |translation: &Translation| {
        let texts = translation.contests.get(index)?;
        let contests = vec![ContestTexts { options: options_of(run_off, &names, texts), ..texts.clone() }];
        Some(Translation { title: texts.title.clone(), contests, ..translation.clone() })
    };
    Languages { original: languages.original.clone(), translations: languages.translations.iter().filter_map(narrow).collect() }
}

/// Returns the translations as the API shows them: without the places that are kept for nominees.
pub fn shown(languages: &Languages, contests: &[Contest]) -> Languages {
    let mut shown = languages.clone();
    for translation in &mut shown.translations {
        for (texts, contest) in translation.contests.iter_mut().zip(contests) {
            texts.options.truncate(contest.options.iter().filter(|option| !is_kept_place(&option.name)).count());
        }
    }
    shown
}

/// Returns the election's translated titles, by language.
pub fn titles(languages: &Languages) -> BTreeMap<String, String> {
    let titled = languages.translations.iter().filter(|translation| !translation.title.is_empty());
    titled.map(|translation| (translation.language.clone(), translation.title.clone())).collect()
}

/// Returns the translation of each of a contest's options. `texts` has them in the order of `names`.
fn options_of(contest: &Contest, names: &[String], texts: &ContestTexts) -> Vec<ContestOption> {
    let translated = |option: &ContestOption| names.iter().zip(&texts.options).find(|(name, _)| **name == option.name);
    contest.options.iter().map(|option| translated(option).map_or(UNTRANSLATED, |(_, found)| found.clone())).collect()
}
