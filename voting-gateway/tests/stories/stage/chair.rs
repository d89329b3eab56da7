//! What a chair does besides taking votes: the notice, the agenda, amendments, decisions and adjournments.

use voting_client::api::{DecidedBy, HandCount, NewAdjournment, NewDecision, NewTopic, NoticeChange};

use super::organiser::REASON;
use super::{Attempt, Setback, Stage};
use crate::fault::{Checked, ensure};
use crate::model::count::RankedTie;
use crate::model::{Phase, Session};
use crate::story::{Declaration, Matter, NEW_PLACE, NEW_TIME, NEXT_SITTING, Step};
use crate::words;

impl Stage<'_, '_> {
    pub(super) async fn act_as_chair(&mut self, step: &Step) -> Attempt {
        let meeting = self.meeting()?;
        match *step {
            Step::ChangeNotice => {
                let mut change = NoticeChange::default();
                (change.starts_at, change.place) = (Some(NEW_TIME.to_owned()), Some(NEW_PLACE.to_owned()));
                meeting.change_notice(&change).await?;
            }
            Step::AddTopic if self.year.subjects.contains_key(&Matter::Topic) => return Err(Setback::Pointless),
            Step::AddTopic => {
                let topic = meeting.add_topic(&NewTopic::new(self.story.title_of(Matter::Topic))).await?;
                self.year.subjects.insert(Matter::Topic, topic.id);
            }
            Step::Reorder => {
                let agenda = meeting.show_full().await?.agenda;
                let [_, .., last] = agenda.as_slice() else { return Err(Setback::Pointless) };
                meeting.order_agenda([last.id.as_str()]).await?;
            }
            Step::MoveAmendment { item } => {
                let motion = self.year.id(self.story.motion_of(item))?;
                let moved = meeting.move_amendment(motion, self.story.agenda[item].questions[0].text).await?;
                self.year.subjects.insert(Matter::Item(item), moved.id);
            }
            Step::WithdrawAmendment { item } => drop(meeting.withdraw_amendment(self.subject(Matter::Item(item))?).await?),
            Step::Decide { matter, declaration } => {
                let answer = meeting.decide(&self.new_decision(matter, declaration)?).await?;
                // The server takes the same decision for a repeated request.
                if self.year.declared.iter().any(|earlier| earlier.number == answer.number) {
                    return Err(Setback::Pointless);
                }
                self.year.declared.push(answer);
            }
            Step::Retract { matter } => {
                let place = self.year.model.standing(matter).ok_or(Setback::Pointless)?;
                meeting.retract(self.year.declared[place].number, REASON).await?;
            }
            Step::Adjourn => drop(meeting.adjourn(&NewAdjournment::new(NEXT_SITTING.parse().unwrap())).await?),
            _ => unreachable!("{step:?} is not a chair's step"),
        }
        Ok(())
    }

    /// The id of an item's latest round, or else that of the topic or the amendment.
    pub(super) fn subject(&self, matter: Matter) -> Attempt<String> {
        let vote = if let Matter::Item(item) = matter { self.year.ids[item] } else { None };
        vote.map(|id| id.to_string()).or_else(|| self.year.subjects.get(&matter).cloned()).ok_or(Setback::Pointless)
    }

    fn new_decision(&self, matter: Matter, declaration: Declaration) -> Attempt<NewDecision> {
        let Declaration { by, is_carried, hands, sets_aside } = declaration;
        let mut new = match matter {
            Matter::Floor => NewDecision::from_floor(self.story.title_of(matter), by),
            _ => NewDecision::on(self.subject(matter)?, by),
        };
        (new.contest, new.set_aside_early_ballots) = (Some(0), Some(sets_aside));
        new.hands = hands.map(|(in_favour, against)| HandCount::new(in_favour, against, None));
        // The page shows no tie while the figures are held, and only the page tells the chair who is in a tangled one.
        if let Matter::Item(item) = matter
            && self.year.model.votes[item].phase == Phase::Held
            && self.year.model.votes[item].rules.questions[0].is_ranked()
            && matches!(self.year.model.ranked_tie(item), RankedTie::Tangled(_))
        {
            return Err(Setback::Pointless);
        }
        let elected = self.year.model.choice(matter, declaration).named;
        Ok(match (is_carried, elected.is_empty()) {
            // The server knows who is unopposed.
            _ if by == DecidedBy::Unopposed => new,
            (true, false) => new.electing(elected),
            (true, true) => new.carried(),
            (false, _) => new.rejected(),
        })
    }

    /// While the meeting sits, no amendment can block its motion for good.
    pub(super) async fn clear_the_way(&mut self) -> Checked {
        for motion in 0..self.story.agenda.len() {
            let Some(item) = self.year.model.pending_amendment(motion) else { continue };
            self.diary.push(words::step(&self.year.model, &Step::ClearTheWay));
            self.close_and_count(item).await?;
            let casting_vote =
                Step::Decide { matter: Matter::Item(item), declaration: Declaration::carried(DecidedBy::CastingVote) };
            for remedy in [Step::Publish { item }, Step::WithdrawAmendment { item }, casting_vote] {
                if self.year.model.pending_amendment(motion) == Some(item) {
                    self.take(&remedy).await?;
                }
            }
            let model = &self.year.model;
            let is_stuck = model.session == Session::Open && !model.is_voting() && model.pending_amendment(motion) == Some(item);
            ensure!(!is_stuck, NoDeadEnd, "Nothing settles the amendment, so its motion cannot be put.");
        }
        Ok(())
    }
}
