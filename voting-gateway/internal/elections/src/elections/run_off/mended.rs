//! Carries the corrections and withdrawals of a contest's cancelled run-offs over to its next one.

use std::sync::Arc;

use voting_core::election::Charter;
use voting_core::entry::{Correction, Wording};
use voting_core::state::ElectionState;
use voting_gateway_rolls::current_charter::{reworded, standing};

/// What was put right in the cancelled run-offs of a contest. Places and options are those of the earlier election.
#[derive(Default)]
pub(in crate::elections) struct Mended {
    /// The newest one for each text.
    pub(in crate::elections) corrections: Vec<Correction>,
    pub(super) withdrawn: Vec<u16>,
    /// Those who withdrew under a name that the earlier election does not have, because a draft was edited.
    pub(in crate::elections) withdrawn_strangers: Vec<String>,
}

impl Mended {
    /// Reads it from the `cancelled` run-offs, the oldest first.
    pub(super) fn of(earlier: &ElectionState, contest: u16, cancelled: &[Arc<ElectionState>]) -> Self {
        let mut mended = Self::default();
        // A run-off numbers its options anew, and has the names as they read when it was set up.
        let mut spellings: Vec<(u16, &str)> = (0..=u16::MAX)
            .map_while(|option| Some((option, earlier.wording(&Wording::Option { question: contest, option })?)))
            .collect();
        for run_off in cancelled {
            let Some(asked) = run_off.rules().contests.first() else { continue };
            let mut origins = Vec::new();
            for option in &asked.options {
                origins.push(spellings.iter().rfind(|(_, name)| *name == option.name).map(|(origin, _)| *origin));
            }
            let origin_of = |option: u16| origins.get(usize::from(option)).copied().flatten();
            for &option in &asked.withdrawn {
                match origin_of(option) {
                    Some(origin) => mended.withdrawn.push(origin),
                    None => mended.withdrawn_strangers.extend(run_off.definition().option_name(0, option).map(str::to_owned)),
                }
            }
            for made in run_off.corrections() {
                let corrected = made.correction.corrected();
                let Some(place) = earlier_place(*made.correction.place(), contest, origin_of) else { continue };
                if let Wording::Option { option, .. } = place {
                    spellings.push((option, corrected));
                }
                mended.corrections.retain(|older| *older.place() != place);
                if earlier.wording(&place) != Some(corrected) {
                    mended.corrections.push(Correction::new(place, corrected.to_owned(), String::new()));
                }
            }
        }
        mended
    }

    /// Returns the corrected text at a place, if there is one.
    pub(super) fn wording(&self, place: Wording) -> Option<&str> {
        self.corrections.iter().find(|correction| *correction.place() == place).map(Correction::corrected)
    }

    /// Corrects a charter with the earlier election's questions.
    pub(super) fn applied_to(&self, mut charter: Charter) -> Charter {
        if let Some(description) = self.wording(Wording::Description) {
            description.clone_into(&mut charter.definition.description);
        }
        reworded(charter, &self.corrections)
    }

    /// Returns the earlier election's charter in the words that its next run-off starts from.
    pub(in crate::elections) fn charter_of(&self, earlier: &ElectionState) -> Charter {
        self.applied_to(standing(earlier))
    }
}

/// Returns where the earlier election has a text of its run-off for `question`. Each run-off has a title of its own.
fn earlier_place(place: Wording, question: u16, origin_of: impl Fn(u16) -> Option<u16>) -> Option<Wording> {
    Some(match place {
        Wording::Description => place,
        Wording::Question { question: 0 } => Wording::Question { question },
        Wording::QuestionText { question: 0 } => Wording::QuestionText { question },
        Wording::Option { question: 0, option } => Wording::Option { question, option: origin_of(option)? },
        Wording::OptionDescription { question: 0, option } => Wording::OptionDescription { question, option: origin_of(option)? },
        _ => return None,
    })
}
