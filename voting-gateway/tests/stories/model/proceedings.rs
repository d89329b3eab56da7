//! What a meeting has on record besides its votes: its notice, its amendments, the chair's decisions and its adjournments.

use std::collections::BTreeSet;

use voting_client::api::DecidedBy;

use super::count::{Choice, Decision};
use super::{Model, Phase, Session, Vote};
use crate::story::{Declaration, FOR, Matter, NEW_PLACE, NEW_TIME, NEXT_SITTING, Name, PLACE, Step, Story};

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
    /// The item of each call and each decision, in their order.
    pub(super) put: Vec<usize>,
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
    /// The title of the question.
    title: &'static str,
    /// The round whose tie it decides. Without one, it takes the place of a ballot.
    round: Option<u32>,
    pub(crate) declaration: Declaration,
    /// Those whom the chair has named, as they were spelt by then.
    pub(crate) elected: Vec<String>,
    /// The name of each one's seat, if the seats have names and the decision takes the place of a ballot.
    pub(crate) seats: Vec<Name>,
    /// Those, with the winners of the tied ballot.
    pub(super) seated: Vec<Name>,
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
        let Choice { named, seated } = self.choice(matter, declaration);
        let mut title = self.story.title_of(matter);
        let mut round = None;
        let mut seats = Vec::new();
        match matter {
            Matter::Floor => self.proceedings.notice.agenda.push(matter),
            Matter::Topic => {}
            Matter::Item(item) => {
                let vote = &self.votes[item];
                title = vote.rules.questions[0].title;
                round = vote.is_counted().then_some(vote.round);
                let own = &vote.rules.questions[0].own;
                if own.has_named_seats && round.is_none() {
                    seats = (0..named.len()).map(|place| own.seat_name(place)).collect();
                }
                if vote.phase == Phase::Early {
                    self.overtake(item);
                    (self.votes[item].phase, self.votes[item].is_superseded) = (Phase::Waiting, true);
                }
                self.proceedings.put.push(item);
            }
        }
        let elected = named.into_iter().map(|name| self.spelling(title, name)).collect();
        self.proceedings.decisions.push(Decided { matter, title, round, declaration, elected, seats, seated, stands: true });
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

    /// Whether a decision stands on the first question of an item's latest round.
    pub(crate) fn is_decided(&self, item: usize) -> bool {
        let vote = &self.votes[item];
        [None, Some(vote.round)].into_iter().any(|round| self.decision_on(item, vote.rules.questions[0].title, round).is_some())
    }

    /// Returns the decision that stands on the tie of a round, or else in place of a ballot.
    pub(super) fn decision_on(&self, item: usize, title: &str, round: Option<u32>) -> Option<&Decided> {
        let mut standing = self.proceedings.decisions.iter().filter(|decided| decided.stands);
        standing.find(|decided| decided.matter == Matter::Item(item) && decided.title == title && decided.round == round)
    }

    /// Whether the last decision that stands on a matter is a casting vote, and a later round fills the seats that it left open.
    pub(super) fn has_run_off_after_decision(&self, matter: Matter) -> bool {
        let (Matter::Item(item), Some(place)) = (matter, self.standing(matter)) else { return false };
        let decided = &self.proceedings.decisions[place];
        let Some(round) = decided.round else { return false };
        self.rounds(item).any(|vote| vote.round > round && vote.phase != Phase::Cancelled && vote.place_of(decided.title).is_some())
    }

    pub(super) fn was_ever_decided(&self, item: usize) -> bool {
        self.proceedings.decisions.iter().any(|decided| decided.matter == Matter::Item(item))
    }

    /// Returns whom the chair declares elected. They favour the first on the ballot, and try that even where there is no tie.
    pub(crate) fn choice(&self, matter: Matter, declaration: Declaration) -> Choice {
        let Matter::Item(item) = matter else { return Choice::default() };
        if !declaration.is_carried {
            return Choice::default();
        }
        let vote = &self.votes[item];
        let seats = if vote.is_counted() { 1 } else { usize::from(vote.rules.questions[0].seats) };
        let mut named = vote.candidates();
        // The chair names nobody then, and the server leaves out those who hold another office.
        if declaration.by == DecidedBy::Unopposed {
            let holders = self.offices_against(item, vote.rules.questions[0].title, &[]).holders;
            named.retain(|name| !holders.contains(name));
        }
        named.truncate(seats);
        self.casting_choice(item).unwrap_or(Choice { seated: named.clone(), named })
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
            None => vote.tallies[0].decision == Decision::Seats([(FOR, 1)].into()),
        };
        if is_carried { Fate::Carried } else { Fate::Rejected }
    }

    /// A tie gives the figures away, so it waits for the chair only once they are published.
    fn awaits_casting_vote(&self, amendment: usize) -> bool {
        let vote = &self.votes[amendment];
        let is_tied = vote.phase == Phase::Published && self.casting_choice(amendment).is_some();
        is_tied && self.story.procedure.has_casting_vote && self.is_unsettled(amendment)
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
}
