//! Outcomes with their sentences, as every surface gets them.

use std::collections::BTreeMap;

use voting_api::{AgendaStatus, OpenTie, QuestionOutcome};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState};
use voting_wording::Language;

use super::item::{Item, Moved};
use super::outline::Outline;
use crate::elections::RunOffs;
use crate::outcome_words::{Subject, worded};

/// Returns what stands on each question of an election or of a meeting's vote. There is nothing until its count is certified.
pub fn stated_outcomes(state: &LedgerState, run_offs: RunOffs<'_>, election: &ElectionState) -> Vec<QuestionOutcome> {
    if election.is_meeting() || !matches!(election.phase(), Phase::Tallied | Phase::Published) {
        return Vec::new();
    }
    if let Some(meeting) = election.meeting_id().and_then(|id| state.election(id)) {
        let outline = Outline::of(state, meeting);
        let is_amendment = outline.find(election.id().into()).is_some_and(|(_, moved)| moved.is_some());
        return worded(outline.outcomes_of_vote(election), Subject { is_amendment, translated: &[] });
    }
    let outcomes = run_offs.outcomes(election);
    let mut translated: Vec<&ElectionState> = Vec::new();
    for round in outcomes.iter().flat_map(|outcome| &outcome.rounds) {
        let id = round.vote.as_deref().and_then(|id| id.parse::<ElectionId>().ok());
        if let Some(vote) = id.and_then(|id| state.election(id)).filter(|vote| vote.terms().languages().is_some()) {
            translated.push(vote);
        }
    }
    worded(outcomes, Subject { is_amendment: false, translated: &translated })
}

impl Outline<'_> {
    pub(super) fn stated(&self, item: &Item<'_>, ties: &[OpenTie]) -> Vec<QuestionOutcome> {
        worded(self.outcomes(item, ties), Subject::default())
    }

    pub(super) fn stated_of_amendment(&self, moved: &Moved<'_>) -> Vec<QuestionOutcome> {
        worded(self.amendment_outcomes(moved), Subject { is_amendment: true, translated: &[] })
    }

    /// Says in each language what the meeting has done with an item, so that a notice does not offer it as it was announced.
    pub(super) fn progress(&self, item: &Item<'_>) -> BTreeMap<String, String> {
        let is_done = self.status(item) == AgendaStatus::Done;
        let outcomes = if is_done { self.stated(item, &self.offered_ties(item)) } else { Vec::new() };
        let mut progress = BTreeMap::new();
        for language in Language::all() {
            let mut sentences = Vec::new();
            if is_done && outcomes.iter().all(|outcome| outcome.awaits.is_none()) {
                sentences.push(language.text("result-notice-dealt-with"));
            }
            if item.wording != item.original {
                sentences.push(language.text("result-notice-amended"));
            }
            for outcome in &outcomes {
                let summary = outcome.summary_in(language.tag());
                if outcomes.len() > 1 {
                    sentences.push(language.say("format-labelled", &[("label", &outcome.title), ("value", summary)]));
                } else {
                    sentences.push(summary.to_owned());
                }
            }
            if !sentences.is_empty() {
                progress.insert(language.tag().to_owned(), sentences.join(" "));
            }
        }
        progress
    }
}
