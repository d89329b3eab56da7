//! The parts of a copy whose original is on another ledger, as that of a practice is.

use std::sync::Arc;

use voting_api::full::Fields;
use voting_api::{CopyNoteKind, VoteDifference};
use voting_core::election::Charter;
use voting_core::entry::Procedure;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::announced::Announced;
use super::items::{Adaptation, Purpose};
use crate::meetings::service::Meetings;

impl Meetings {
    /// Gives the draft `id` these rules, and the place and the agenda of a meeting that has these votes. Returns how
    /// the copies of those differ.
    pub async fn copy_agenda(
        &self,
        original: &ElectionState,
        votes: Vec<Arc<ElectionState>>,
        id: ElectionId,
        procedure: Procedure,
        adapt: &Adaptation<'_>,
    ) -> Result<Vec<VoteDifference>, Problem> {
        let announced = Announced::of(original, votes);
        self.copy_place_and_rules(procedure, id, &announced.place).await?;
        let notes = self.copy_items(&announced.items, id, Purpose::Practice(adapt)).await?;
        let mut differences = Vec::new();
        for note in notes.into_iter().filter(|note| note.kind == CopyNoteKind::Other) {
            let difference = Fields::<VoteDifference> { message: note.message, translations: note.translations };
            differences.push(difference.build());
        }
        Ok(differences)
    }

    /// Removes the files that this gateway does not have from a charter.
    pub async fn without_missing_files(&self, Charter { definition, terms }: Charter) -> Result<Charter, Problem> {
        let (audiences, mut questions, mut notes) = (terms.audiences().to_vec(), Vec::new(), Vec::new());
        for (at, contest) in definition.contests.iter().enumerate() {
            questions.push(self.with_stored_files(contest, terms.question(at), &mut notes).await?);
        }
        Ok(Charter { definition, terms: terms.with_questions(audiences, questions) })
    }
}
