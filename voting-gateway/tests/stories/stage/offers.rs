//! Reads what the organiser's page offers after a count, and compares it with the model's offer.

use super::Stage;
use crate::fault::Checked;
use crate::laws;
use crate::model::Phase;
use crate::story::{Matter, Step};

impl Stage<'_, '_> {
    /// Reads the offer that a step would take up. It can change with every later round and decision.
    pub(super) async fn read_offers(&mut self, step: &Step) -> Checked {
        match *step {
            Step::Again { item, .. } => self.read_run_offs(item).await,
            Step::Decide { matter: Matter::Item(item), .. } => self.read_tie(item).await,
            _ => Ok(()),
        }
    }

    pub(super) async fn read_run_offs(&mut self, item: usize) -> Checked {
        if self.year.model.votes[item].phase != Phase::Published {
            return Ok(());
        }
        let offers = self.office.election(self.year.latest(item)).run_offs().await?;
        self.year.model.votes[item].offers.can_drop_last = laws::run_off::check_offers(&self.year.model, item, &offers)?;
        Ok(())
    }

    pub(super) async fn read_tie(&mut self, item: usize) -> Checked {
        let vote = &self.year.model.votes[item];
        if !self.story.is_meeting() || vote.phase != Phase::Published || !vote.rules.questions[0].is_ranked() {
            return Ok(());
        }
        let id = self.year.latest(item);
        let agenda = self.office.meeting(self.year.home()).show_full().await?.agenda;
        let tie = agenda.iter().flat_map(|listed| &listed.ties).find(|tie| tie.vote == id.to_string() && tie.contest == 0);
        self.year.model.votes[item].offers.tie = laws::proceedings::check_tie(tie, &self.year.model, item)?;
        Ok(())
    }
}
