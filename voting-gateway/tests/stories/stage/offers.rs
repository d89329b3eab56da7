//! Reads what the organiser's page offers after a count, checks it, and tells the model.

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
        let id = self.year.latest(item);
        let counted = self.year.counted.iter().find(|counted| counted.id == id).unwrap();
        let offers = self.office.election(id).run_offs().await?;
        self.year.model.votes[item].offers.run_off = laws::run_off::check_offers(counted, &offers, &self.year)?;
        Ok(())
    }

    async fn read_tie(&mut self, item: usize) -> Checked {
        let vote = &self.year.model.votes[item];
        if vote.phase != Phase::Published || !vote.rules.questions[0].is_ranked() {
            return Ok(());
        }
        let id = self.year.latest(item);
        let counted = self.year.counted.iter().find(|counted| counted.id == id).unwrap();
        let agenda = self.office.meeting(self.year.home()).show_full().await?.agenda;
        let tie = agenda.iter().flat_map(|listed| &listed.ties).find(|tie| tie.vote == id.to_string() && tie.contest == 0);
        self.year.model.votes[item].offers.tie = laws::proceedings::check_tie(tie, counted, &self.year.model)?;
        Ok(())
    }
}
