//! What organisers do.

use std::time::Duration;

use voting_client::api::{AmendmentBallot, NewRunOff, PaperVoters, VoteTime};
use voting_client::office::{Election, Meeting, MeetingVote};
use voting_core::ElectionId;
use voting_core::election::Phase as LedgerPhase;

use super::setting::{list_of, new_vote};
use super::{Attempt, Setback, Stage, until};
use crate::fault::{Checked, Fault, Law};
use crate::laws;
use crate::model::{Phase, Ruling};
use crate::pairs::Feature;
use crate::story::{Keep, Matter, Step, label_of};

pub(super) const REASON: &str = "As the board has decided.";

impl Stage<'_, '_> {
    pub(super) async fn act_as_organiser(&mut self, step: &Step) -> Attempt {
        match *step {
            Step::OpenMeeting => match self.meeting()?.open_now().await {
                Err(error) if error.has_code("too_early") => crate::sitting::resume_soon(&self.meeting()?, &*self.site.clock).await,
                opened => drop(opened?),
            },
            Step::CloseMeeting => drop(self.meeting()?.close_full().await?),
            Step::OpenEarly { item } => self.open_vote(item, VoteTime::Ahead).await?,
            Step::Open { item } if self.story.is_meeting() => self.open_vote(item, VoteTime::Now).await?,
            Step::Open { item } => self.open_election(self.year.id(item)?).await?,
            // A decision has cancelled that vote, and its item is waiting for another.
            Step::Close { item } | Step::Cancel { item } if self.year.model.votes[item].is_superseded => {
                return Err(Setback::Pointless);
            }
            Step::Close { item } => self.close(item).await?,
            Step::HandInPaper { item, who, .. } => {
                drop(self.round(item)?.mark_paper(&PaperVoters::with_labels([label_of(who)])).await?)
            }
            Step::Unmark { item, who } => drop(self.round(item)?.unmark_paper(&PaperVoters::with_labels([label_of(who)])).await?),
            Step::AddLate { who } => {
                let [first, second] = self.site.officers().await.clone().map(|officer| officer.election(self.year.home()));
                let request = first.request_late_voters(list_of(self.story, [who].into_iter()), REASON).await?;
                self.give_up_unless(second.agree_to_late_voters(request.number).await, second.decline_late_voters(request.number))
                    .await?;
            }
            Step::Withdraw { item, option } => {
                let (id, question) = (self.year.id(item)?, &self.year.model.votes[item].rules.questions[0]);
                let option = question.options.iter().position(|name| *name == option).ok_or(Setback::Pointless)?;
                let [first, second] = self.site.officers().await.clone().map(|officer| officer.election(id));
                let request = first.request_withdrawal(0, option as u16, REASON).await?;
                laws::told::check_unanswered(self, item, id, true).await?;
                self.give_up_unless(second.agree_to_withdrawal(request.number).await, second.decline_withdrawal(request.number))
                    .await?;
                laws::told::check_unanswered(self, item, id, false).await?;
            }
            Step::AnnounceOutcome { item } => {
                let id = self.year.id(item)?;
                self.meeting()?.vote(id).announce_verdict().await?;
                self.year.counted.iter_mut().filter(|counted| counted.id == id).for_each(|counted| counted.is_announced = true);
            }
            Step::Publish { item } => self.publish(self.year.id(item)?).await?,
            Step::Again { item, keep } => self.hold_again(item, keep).await?,
            Step::Cancel { item } => self.cancel(item).await?,
            Step::Erase => drop(self.office.election(self.year.homes[0]).erase_full().await?),
            _ => self.act_as_chair(step).await?,
        }
        Ok(())
    }

    /// A request that could not be carried out would keep the next one from being made.
    pub(super) async fn give_up_unless<T>(
        &self,
        agreed: voting_client::Result<T>,
        decline: impl Future<Output = voting_client::Result<T>>,
    ) -> Attempt {
        if agreed.is_err() {
            drop(decline.await);
        }
        Ok(agreed.map(drop)?)
    }

    pub(super) fn meeting(&self) -> Attempt<Meeting> {
        self.story.is_meeting().then(|| self.office.meeting(self.year.home())).ok_or(Setback::Pointless)
    }

    pub(super) fn round(&self, item: usize) -> Attempt<Election> {
        Ok(self.office.election(self.year.id(item)?).with_patience(Duration::ZERO))
    }

    async fn open_vote(&mut self, item: usize, when: VoteTime) -> Attempt {
        let meeting = self.meeting()?;
        match self.year.ids[item] {
            None if self.story.agenda[item].is_amendment => {
                let amendment = self.subject(Matter::Item(item))?;
                self.year.ids[item] = Some(meeting.open_amendment_vote(amendment, AmendmentBallot::default()).await?.id());
            }
            None => self.year.ids[item] = Some(meeting.ask(new_vote(self.story, &self.story.agenda[item], when)).await?.id()),
            Some(id) if when == VoteTime::Ahead => drop(meeting.vote(id).open_ahead_full().await?),
            Some(id) => self.year.ids[item] = Some(self.office.client().parse_id(&meeting.vote(id).open_full().await?.id)?),
        }
        Ok(())
    }

    pub(super) async fn open_election(&self, id: ElectionId) -> Attempt {
        let election = self.office.election(id);
        let shown = election.show().await?.election;
        if self.story.has_fixed_times() && shown.phase == LedgerPhase::Scheduled {
            self.site.clock.reach(shown.opens_at);
            return Ok(self.await_the_end_of(LedgerPhase::Scheduled, &election).await?);
        }
        Ok(election.open().await.map(drop)?)
    }

    async fn close(&self, item: usize) -> Attempt {
        let election = self.round(item)?;
        if self.year.model.votes[item].phase == Phase::Open {
            laws::told::check_hall(self, item, election.id()).await?;
        }
        if self.story.is_meeting() {
            self.meeting()?.vote(election.id()).close_full().await?;
        } else if self.story.has_fixed_times() && self.year.model.votes[item].phase == Phase::Open {
            self.site.clock.reach(election.show().await?.election.closes_at);
            self.await_the_end_of(LedgerPhase::Open, &election).await?;
        } else {
            election.close().await?;
        }
        Ok(())
    }

    async fn await_the_end_of(&self, phase: LedgerPhase, election: &Election) -> Checked {
        until(async || Ok((election.show().await?.election.phase != phase).then_some(()))).await
    }

    pub(super) async fn publish(&mut self, id: ElectionId) -> voting_client::Result<()> {
        if self.story.is_meeting() {
            self.office.meeting(self.year.home()).vote(id).publish().await?;
        } else {
            self.office.election(id).publish_result().await?;
        }
        self.year.counted.iter_mut().filter(|counted| counted.id == id).for_each(|counted| counted.is_held = false);
        Ok(())
    }

    async fn cancel(&self, item: usize) -> Attempt {
        let id = self.year.id(item)?;
        if !self.story.is_meeting() {
            self.office.election(id).cancel(REASON).await?;
            return Ok(());
        }
        let cancel = async |vote: MeetingVote| vote.cancel_full(REASON).await.map(drop);
        self.after_warning(item, self.year.model.is_first_vote(item), cancel).await
    }

    /// Takes a step on an item's latest round, and confirms it if the server warns of early ballots. It must do that if there are
    /// any, and the step `sets_them_aside`.
    async fn after_warning<T>(
        &self,
        item: usize,
        sets_them_aside: bool,
        step: impl AsyncFn(MeetingVote) -> voting_client::Result<T>,
    ) -> Attempt<T> {
        let id = self.year.id(item)?;
        let (early, _) = self.year.model.early_ballots(item);
        // The server may have ended such a vote by itself.
        let is_known = self.year.model.votes[item].phase != Phase::Closed;
        match step(self.meeting()?.vote(id)).await {
            Ok(_) if early > 0 && sets_them_aside && is_known => {
                Err(Fault::new(Law::NoBallotIsSetAsideInSilence, format!("The chair is not told of {early} early ballots.")).into())
            }
            Err(error) if error.has_code("early_ballots") && early > 0 => {
                Ok(step(self.meeting()?.vote(id).setting_aside_early_ballots()).await?)
            }
            outcome => Ok(outcome?),
        }
    }

    async fn hold_again(&mut self, item: usize, keep: Keep) -> Attempt {
        let earlier = self.round(item)?;
        let rule = laws::run_off::rule_for(keep);
        let offer = self.year.model.run_offs(item).into_iter().next();
        let ruling = self.year.model.ruling(&Step::Again { item, keep });
        let id = if self.story.is_meeting() {
            self.after_warning(item, true, async |vote: MeetingVote| vote.repeat(rule).await).await?.id()
        } else {
            let new = NewRunOff { contest: offer.as_ref().map_or(0, |offer| offer.place as u16), keep: rule, title: None };
            let id = earlier.run_off(&new).await?.election.id;
            laws::told::check_lost_round(&self.office.election(id), self.year.restored.contains(&earlier.id())).await?;
            self.year.homes.push(id);
            let opened = async { self.publish_with_ceremony(id).await.and(self.open_election(id).await) }.await;
            self.judge(Ruling::Allowed, opened)?;
            id
        };
        if ruling != Ruling::Allowed {
            return Ok(());
        }
        let contests = self.office.election(id).show().await?.election.contests;
        let next = match &offer {
            Some(offer) => laws::run_off::check(offer, keep, &contests)?,
            None => laws::run_off::check_repeat(&self.year.model, item, &contests)?,
        };
        self.year.used.note(Some(item), if offer.is_some() { Feature::RunOff } else { Feature::Repeat });
        self.year.model.hold_again(item, next.questions, next.withdrawn);
        self.year.ids[item] = Some(id);
        if self.story.is_meeting() {
            self.expect_corrections(item);
        }
        Ok(())
    }
}
