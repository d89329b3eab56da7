//! What people decide between the opening and the result: who is struck, that the roll is final, and ties.

use voting_client::api::TiedOption;
use voting_client::office::Election;

use super::organiser::REASON;
use super::{Attempt, Setback, Stage};
use crate::fault::Checked;
use crate::laws;
use crate::model::Ruling;
use crate::story::{Step, Who, label_of};

/// It has no word by which the laws find their way through a record.
const DECIDED_BY: &str = "The returning officer";

impl Stage<'_, '_> {
    pub(super) async fn strike(&self, who: Who) -> Attempt {
        let is_allowed = self.year.model.ruling(&Step::Strike { who }) == Ruling::Allowed;
        // The model knows one roll, so it cannot follow a replacement that was drafted before the strike.
        if is_allowed && (self.year.draft.is_some() || !self.year.model.can_do_without(who)) {
            return Err(Setback::Pointless);
        }
        let [first, second] = self.site.officers().await.clone().map(|officer| officer.election(self.year.home()));
        let request = first.request_strike([label_of(who)], REASON).await?;
        self.give_up_unless(second.agree_to_strike(request.number).await, second.decline_strike(request.number)).await
    }

    /// Before that, the organiser presses *Close* again and the trustees try to do their part.
    pub(super) async fn declare_roll_final(&mut self, election: &Election) -> Checked {
        election.close().await?;
        for trustee in self.trustees_of(election.id()) {
            drop(trustee.step().await);
        }
        laws::own_rules::check_awaits_final_roll(election, self.site).await?;
        self.diary.push("The organiser declares the roll final.".to_owned());
        election.declare_roll_final().await?;
        Ok(())
    }

    /// Decides the tie for which a count waits. Returns whether there was one.
    pub(super) async fn decide_tie(&self, item: usize, election: &Election) -> Checked<bool> {
        let questions = &self.year.model.votes[item].rules.questions;
        if questions.iter().all(|question| question.own.ties.is_none()) {
            return Ok(false);
        }
        let Some(tie) = election.tie().await? else { return Ok(false) };
        let last = tie.among.iter().rev().take(tie.places.into()).map(|tied: &TiedOption| tied.index);
        let picked = if questions[usize::from(tie.contest)].is_motion() { vec![0] } else { last.collect() };
        election.decide_tie(&tie.decide(picked, DECIDED_BY)).await?;
        Ok(true)
    }
}
