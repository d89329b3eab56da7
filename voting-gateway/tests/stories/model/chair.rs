//! Which proceedings are in order, and which steps of a vote they rule out.

use std::collections::BTreeSet;

use voting_client::api::DecidedBy;

use super::count::can_all_sit;
use super::hands::Hall;
use super::proceedings::Fate;
use super::rulings::{Check, harmless_if, refuse_if};
use super::{Model, Phase, Session};
use crate::story::{Declaration, Matter, NEW_TIME, Question, REOPEN, Step};

impl Model<'_> {
    pub(super) fn check_proceedings(&self, step: &Step) -> Check {
        let is_amendment = |item: usize| self.story.agenda[item].is_amendment;
        match *step {
            Step::ChangeNotice => {
                harmless_if(self.proceedings.starts_at == Some(NEW_TIME))?;
                refuse_if(self.session != Session::Announced, "the meeting has begun")
            }
            Step::AddTopic => {
                harmless_if(self.proceedings.notice.agenda.contains(&Matter::Topic))?;
                refuse_if(self.session == Session::Over, "the meeting is over")
            }
            Step::Reorder => {
                harmless_if(self.proceedings.notice.agenda.len() < 2)?;
                refuse_if(self.session == Session::Over, "the meeting is over")
            }
            Step::Adjourn => {
                refuse_if(matches!(self.session, Session::Announced | Session::Over), "the meeting is not open")?;
                refuse_if(self.is_voting(), "a vote is open")
            }
            Step::MoveAmendment { item } => {
                let motion = self.story.motion_of(item);
                refuse_if(self.session != Session::Open, "the meeting is not in session")?;
                refuse_if(
                    !matches!(self.votes[motion].phase, Phase::Waiting | Phase::Early),
                    "the motion has been put or cancelled",
                )?;
                self.check_is_free(motion)?;
                refuse_if(self.votes[motion].is_superseded, "a decision has set its early ballots aside")
            }
            Step::WithdrawAmendment { item } => {
                refuse_if(!self.amendments_to(self.story.motion_of(item)).contains(&item), "it has not been moved")?;
                harmless_if(self.fate(item) == Fate::Withdrawn)?;
                refuse_if(self.session == Session::Over, "the meeting is over")?;
                refuse_if(self.is_decided(item), "it has been decided")?;
                refuse_if(!matches!(self.votes[item].phase, Phase::Waiting | Phase::Cancelled), "it has been put to the vote")
            }
            Step::Decide { matter, declaration } => self.check_decision(matter, declaration),
            Step::Retract { matter } => {
                harmless_if(self.standing(matter).is_none())?;
                refuse_if(self.session == Session::Over, "the meeting is over")?;
                let is_built_on = matches!(matter, Matter::Item(item) if is_amendment(item) && !self.is_unsettled(item));
                refuse_if(is_built_on, "the meeting has built on this amendment")?;
                refuse_if(self.has_run_off_after_decision(matter), "a run-off rests on this casting vote")
            }
            Step::OpenEarly { item } => {
                refuse_if(self.is_decided(item), "it has been decided")?;
                let is_uncalled = !self.votes[item].was_called;
                refuse_if(is_uncalled && self.needs_new_vote(item), "the meeting has dealt with it")?;
                refuse_if(
                    self.votes[item].phase == Phase::Waiting && self.pending_amendment(item).is_some(),
                    "an amendment is pending",
                )
            }
            Step::Open { item } => {
                self.check_is_free(item)?;
                refuse_if(is_amendment(item) && !self.is_unsettled(item), "the amendment is not before the meeting")
            }
            Step::Cancel { item } if self.votes[item].phase != Phase::Cancelled => {
                refuse_if(self.is_decided(item), "it has been decided")?;
                let is_voting = self.pending_amendment(item).is_some_and(|amendment| self.votes[amendment].phase == Phase::Open);
                refuse_if(is_voting, "members are voting on its amendment")
            }
            _ => Ok(()),
        }
    }

    fn check_is_free(&self, item: usize) -> Check {
        refuse_if(self.is_decided(item), "it has been decided")?;
        refuse_if(self.pending_amendment(item).is_some(), "an amendment is pending")
    }

    fn check_decision(&self, matter: Matter, declaration: Declaration) -> Check {
        refuse_if(self.session != Session::Open, "the meeting is not in session")?;
        refuse_if(self.is_voting(), "a vote is open")?;
        refuse_if(
            declaration.by == DecidedBy::CastingVote && !self.story.procedure.has_casting_vote,
            "the chair has no casting vote",
        )?;
        let Matter::Item(item) = matter else {
            refuse_if(matter == Matter::Topic && self.standing(matter).is_some(), "it has been decided")?;
            let question = Question::plain_motion(self.story.title_of(matter));
            return Hall::new(self, &question, &BTreeSet::new()).check(declaration, false);
        };
        let vote = &self.votes[item];
        self.check_is_free(item)?;
        refuse_if(vote.rules.is_amendment && !self.is_unsettled(item), "the amendment is not before the meeting")?;
        refuse_if(vote.phase == Phase::Cancelled && !vote.was_called, "it was cancelled before it was put")?;
        if self.rounds(item).any(|round| round.was_called && round.phase != Phase::Cancelled) {
            self.check_casting_vote(item, declaration)
        } else {
            self.check_in_place_of_ballot(item, declaration)
        }
    }

    fn check_in_place_of_ballot(&self, item: usize, declaration: Declaration) -> Check {
        let vote = &self.votes[item];
        let question = &vote.rules.questions[0];
        refuse_if(vote.rules.questions.len() > 1, "several questions need ballots")?;
        refuse_if(question.apportions(), "lists need ballots")?;
        refuse_if(self.would_leave_out_early_voters(item) && !declaration.sets_aside, "it has early ballots")?;
        let offices = self.offices_against(item, question.title, &[]);
        let mut eligible = vote.candidates();
        eligible.retain(|name| !offices.holders.contains(name));
        if declaration.is_carried && !question.is_motion() {
            let named = self.choice(Matter::Item(item), declaration).named;
            refuse_if(named.is_empty(), "nobody stands")?;
            if declaration.by == DecidedBy::Unopposed {
                let rivals = vote.standing(0).into_iter().filter(|name| *name != REOPEN && !offices.holders.contains(name));
                refuse_if(rivals.count() > named.len(), "the ballot has other choices")?;
                refuse_if(question.own.has_named_seats && named.len() > 1, "the chair has not said who gets which seat")?;
            }
            self.check_offices_are_known(&offices, &vote.people(0))?;
            refuse_if(named.iter().any(|name| offices.holders.contains(name)), "one of them holds another office")?;
            refuse_if(!can_all_sit(question, &eligible, &named), "the limits do not let them all have a seat")?;
        }
        Hall::new(self, question, &self.instructors(item, self.first_round(item)))
            .check(declaration, question.is_motion() || !eligible.is_empty())
    }

    /// The ballot had its quorum, so this needs none.
    fn check_casting_vote(&self, item: usize, declaration: Declaration) -> Check {
        let vote = &self.votes[item];
        let question = &vote.rules.questions[0];
        refuse_if(declaration.by != DecidedBy::CastingVote || declaration.hands.is_some(), "members have voted by ballot")?;
        refuse_if(!vote.has_public_outcome(), "this round has no public outcome")?;
        refuse_if(self.casting_choice(item).is_none(), "there is no tie that one more vote would decide")?;
        refuse_if(!question.is_motion() && !declaration.is_carried, "the chair must choose among the tied")?;
        self.check_offices_are_known(&self.offices_against(item, question.title, &[]), &vote.people(0))
    }
}
