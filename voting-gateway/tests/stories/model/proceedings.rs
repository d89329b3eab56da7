//! What a meeting has on record besides its votes: its notice, its amendments, the chair's decisions and its adjournments.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use voting_core::Digest;

use super::count::Decision;
use super::{Model, Phase, Session, Vote};
use crate::story::{CANDIDATES, Declaration, FOR, Matter, NEW_PLACE, NEW_TIME, NEXT_SITTING, Name, PLACE, Step, Story};

#[derive(Debug, Clone, Default)]
pub(crate) struct Proceedings {
    pub(crate) notice: Notice,
    /// The notice when the meeting opened.
    announced: Option<Notice>,
    pub(crate) starts_at: Option<&'static str>,
    /// The amendments, in the order in which they were moved.
    moved: Vec<usize>,
    withdrawn: BTreeSet<usize>,
    pub(crate) decisions: Vec<Decided>,
    /// The number of each item's early ballots that do not count.
    pub(crate) set_aside: BTreeMap<usize, u64>,
    /// Whether each sitting that was adjourned had its quorum.
    pub(crate) adjournments: Vec<bool>,
    /// Whether the meeting has any of this, or a further rule.
    pub(crate) is_used: bool,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Notice {
    pub(crate) place: &'static str,
    pub(crate) agenda: Vec<Matter>,
}

#[derive(Debug, Clone)]
pub(crate) struct Decided {
    matter: Matter,
    pub(crate) declaration: Declaration,
    pub(crate) elected: Vec<Name>,
    /// Whether it has not been taken back.
    pub(crate) stands: bool,
}

/// What has become of an amendment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fate {
    Pending,
    Carried,
    Rejected,
    Withdrawn,
}

impl Proceedings {
    pub(super) fn of(story: &Story) -> Self {
        Self::from_notice(story, Notice { place: if story.procedure.has_place { PLACE } else { "" }, agenda: Vec::new() })
    }

    /// The organiser adds the prepared votes that the notice lacks.
    fn from_notice(story: &Story, mut notice: Notice) -> Self {
        let prepared = (0..story.agenda.len()).filter(|item| story.agenda[*item].is_prepared()).map(Matter::Item);
        let missing: Vec<_> = prepared.filter(|matter| !notice.agenda.contains(matter)).collect();
        notice.agenda.extend(missing);
        let rules = story.procedure;
        let has_rules = rules.has_casting_vote || rules.second_call.is_some() || rules.has_representative;
        let is_used = has_rules || !notice.place.is_empty() || notice.agenda.contains(&Matter::Topic);
        Self { notice, is_used, ..Self::default() }
    }
}

impl Model<'_> {
    /// Follows the proceedings in a step that the server has accepted.
    pub(super) fn record(&mut self, step: &Step) {
        match *step {
            Step::OpenMeeting => self.proceedings.announced = Some(self.as_announced()),
            Step::OpenEarly { item } | Step::Open { item } if !self.story.agenda[item].is_amendment => {
                let agenda = &mut self.proceedings.notice.agenda;
                if !agenda.contains(&Matter::Item(item)) {
                    agenda.push(Matter::Item(item));
                }
            }
            Step::ChangeNotice => (self.proceedings.starts_at, self.proceedings.notice.place) = (Some(NEW_TIME), NEW_PLACE),
            Step::AddTopic => self.proceedings.notice.agenda.push(Matter::Topic),
            Step::Reorder => self.proceedings.notice.agenda.rotate_right(1),
            Step::MoveAmendment { item } => self.proceedings.moved.push(item),
            Step::WithdrawAmendment { item } => drop(self.proceedings.withdrawn.insert(item)),
            Step::Decide { matter, declaration } => self.declare(matter, declaration),
            Step::Retract { matter } => {
                let place = self.standing(matter).unwrap();
                self.proceedings.decisions[place].stands = false;
            }
            Step::Adjourn => {
                let end_of_sitting = (self.session == Session::Open).then(|| self.has_quorum());
                self.proceedings.adjournments.extend(end_of_sitting);
                (self.session, self.proceedings.starts_at) = (Session::Adjourned, Some(NEXT_SITTING));
                self.present.clear();
            }
            _ => {}
        }
        self.proceedings.is_used |= matches!(
            step,
            Step::ChangeNotice | Step::AddTopic | Step::Reorder | Step::MoveAmendment { .. } | Step::Decide { .. } | Step::Adjourn
        );
    }

    fn declare(&mut self, matter: Matter, declaration: Declaration) {
        let elected = self.elected(matter, declaration);
        self.proceedings.decisions.push(Decided { matter, declaration, elected, stands: true });
        match matter {
            Matter::Floor => self.proceedings.notice.agenda.push(matter),
            Matter::Item(item) if self.votes[item].phase == Phase::Early => {
                self.set_early_ballots_aside(item);
                (self.votes[item].phase, self.votes[item].is_superseded) = (Phase::Waiting, true);
            }
            _ => {}
        }
    }

    pub(super) fn set_early_ballots_aside(&mut self, item: usize) {
        let ballots = mem::take(&mut self.votes[item].online);
        *self.proceedings.set_aside.entry(item).or_default() += ballots.len() as u64;
    }

    /// Whether an item cannot be put with the vote that it was set up with.
    pub(super) fn needs_new_vote(&self, item: usize) -> bool {
        self.votes[item].is_superseded || self.amended_wording(item).is_some()
    }

    /// The number of members that the quorum needs, once the second call applies.
    pub(crate) fn second_call(&self) -> Option<usize> {
        self.story.procedure.second_call.filter(|_| self.proceedings.adjournments.contains(&false))
    }

    /// The place among the decisions of the last one that stands on a matter.
    pub(crate) fn standing(&self, matter: Matter) -> Option<usize> {
        self.proceedings.decisions.iter().rposition(|decided| decided.matter == matter && decided.stands)
    }

    pub(crate) fn is_decided(&self, item: usize) -> bool {
        self.standing(Matter::Item(item)).is_some()
    }

    /// The chair favours the first candidates on the ballot. After a count, only the last seat is theirs to give.
    pub(crate) fn elected(&self, matter: Matter, declaration: Declaration) -> Vec<Name> {
        let Matter::Item(item) = matter else { return Vec::new() };
        let vote = &self.votes[item];
        let seats = usize::from(vote.rules.questions[0].seats);
        let filled = if vote.is_counted() { seats - 1 } else { 0 };
        vote.candidates().into_iter().take(seats).skip(filled).filter(|_| declaration.is_carried).collect()
    }

    pub(crate) fn amendments_to(&self, motion: usize) -> Vec<usize> {
        self.proceedings.moved.iter().copied().filter(|item| self.story.motion_of(*item) == motion).collect()
    }

    pub(crate) fn amended_wording(&self, motion: usize) -> Option<&'static str> {
        let carried = self.amendments_to(motion).into_iter().rfind(|item| self.fate(*item) == Fate::Carried);
        carried.map(|item| self.story.agenda[item].questions[0].text)
    }

    pub(crate) fn pending_amendment(&self, motion: usize) -> Option<usize> {
        self.amendments_to(motion).into_iter().find(|item| self.fate(*item) == Fate::Pending)
    }

    /// Whether the meeting has built nothing on an amendment's outcome: no further amendment, and no vote or decision on the motion.
    pub(super) fn is_unsettled(&self, amendment: usize) -> bool {
        let motion = self.story.motion_of(amendment);
        let last = self.amendments_to(motion).into_iter().rfind(|item| !self.proceedings.withdrawn.contains(item));
        last == Some(amendment) && matches!(self.votes[motion].phase, Phase::Waiting | Phase::Early) && !self.is_decided(motion)
    }

    pub(crate) fn fate(&self, amendment: usize) -> Fate {
        let vote = &self.votes[amendment];
        let is_carried = match self.standing(Matter::Item(amendment)) {
            _ if self.proceedings.withdrawn.contains(&amendment) => return Fate::Withdrawn,
            Some(place) => self.proceedings.decisions[place].declaration.is_carried,
            None if !vote.has_public_outcome() || self.awaits_casting_vote(amendment) => return Fate::Pending,
            None => self.outcome(vote, 0, Digest::ZERO).decision == Some(Decision::Seats([(FOR, 1)].into())),
        };
        if is_carried { Fate::Carried } else { Fate::Rejected }
    }

    /// A tie gives the figures away, so it waits for the chair only once they are published.
    fn awaits_casting_vote(&self, amendment: usize) -> bool {
        let vote = &self.votes[amendment];
        let is_tied = vote.phase == Phase::Published && self.tied(vote).is_some_and(|tied| !tied.is_empty());
        is_tied && self.story.procedure.has_casting_vote && self.is_unsettled(amendment)
    }

    /// The options that are level for the last seat of a counted vote's first question. `None` where the votes alone do not say.
    pub(super) fn tied(&self, vote: &Vote) -> Option<Vec<Name>> {
        let question = &vote.rules.questions[0];
        let sums = self.outcome(vote, 0, Digest::ZERO).sums.filter(|_| !question.is_scored())?;
        let mut figures: Vec<u64> = sums.values().copied().collect();
        figures.sort_unstable_by(|one, other| other.cmp(one));
        let seats = usize::from(question.seats);
        let level = figures.get(seats).copied().filter(|votes| *votes > 0 && *votes == figures[seats - 1]);
        Some(sums.into_iter().filter(|(_, votes)| Some(*votes) == level).map(|(option, _)| option).collect())
    }

    /// The notice when the meeting opened, without what was cancelled by then.
    pub(crate) fn as_announced(&self) -> Notice {
        self.proceedings.announced.clone().unwrap_or_else(|| {
            let mut notice = self.proceedings.notice.clone();
            notice.agenda.retain(|matter| !matches!(*matter, Matter::Item(item) if self.votes[item].phase == Phase::Cancelled));
            notice
        })
    }

    /// Next year has this year's members. A copy also has what this year's were told.
    pub(crate) fn next_year(&self) -> Self {
        let mut next = Self::new(self.story, self.roll.clone());
        if self.story.procedure.is_copied {
            (next.proceedings, next.nominated) = (Proceedings::from_notice(self.story, self.as_announced()), None);
        }
        next
    }
}

impl Vote {
    pub(super) fn has_public_outcome(&self) -> bool {
        self.phase == Phase::Published || (self.phase == Phase::Held && self.is_announced)
    }

    /// The people who stand in its first question.
    pub(super) fn candidates(&self) -> Vec<Name> {
        let options = self.rules.questions[0].options.iter().copied();
        options.filter(|name| CANDIDATES.contains(name) && !self.withdrawn.contains(name)).collect()
    }
}
