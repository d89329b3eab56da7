//! What the guides say should happen. It shares nothing with the ledger's rules; [`count`] calls only the count methods.

mod chair;
pub(crate) mod count;
mod early;
mod hands;
pub(crate) mod proceedings;
mod rulings;
pub(crate) mod standing;

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use voting_core::Digest;
use voting_core::election::Precedence;

use self::early::Early;
use self::proceedings::Proceedings;
pub(crate) use self::rulings::Ruling;
use self::standing::Tally;
use crate::story::own_rules::{OpenLists, employer_of};
use crate::story::{Answer, Audience, GUEST, Item, Mind, Name, Occasion, Question, SPOILT, Step, Story, Who, full_name};

/// One year of an organisation.
#[derive(Debug, Clone)]
pub(crate) struct Model<'a> {
    pub(crate) story: &'a Story,
    pub(crate) roll: BTreeSet<Who>,
    /// The most decimals among the weights, when the roll was announced.
    pub(crate) decimals: u8,
    pub(crate) session: Session,
    /// Who is checked in. The guest may be among them.
    pub(crate) present: BTreeSet<Who>,
    /// Whether anybody has ever checked in.
    has_check_in: bool,
    /// The proxy that each member has granted.
    pub(crate) proxies: BTreeMap<Who, Proxy>,
    grants: u32,
    /// The latest round of each item.
    pub(crate) votes: Vec<Vote>,
    /// The rounds before those, the oldest first.
    earlier: Vec<Vec<Vote>>,
    early: Vec<Early>,
    /// The titles of the questions that have been corrected, each with the name that had the typo. A motion has `For`.
    pub(crate) corrected: BTreeSet<(&'static str, Name)>,
    /// The same for those who have withdrawn. Unlike somebody who is left out for another office, they never stand again.
    pub(crate) withdrawals: BTreeSet<(&'static str, Name)>,
    pub(crate) proceedings: Proceedings,
    /// The item that has a nominee this year.
    pub(crate) nominated: Option<usize>,
    pub(crate) is_erased: bool,
}

/// How far a meeting is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Session {
    Announced,
    Open,
    Adjourned,
    Over,
}

/// A proxy that is revoked and granted again is another one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Proxy {
    pub(crate) holder: Who,
    serial: u32,
}

#[derive(Debug, Clone)]
pub(crate) struct Vote {
    pub(crate) rules: Item,
    pub(crate) round: u32,
    pub(crate) phase: Phase,
    pub(crate) was_called: bool,
    /// Who may vote. In a meeting, the call fixes this and the next two.
    pub(crate) entitled: BTreeSet<Who>,
    pub(crate) roll: BTreeSet<Who>,
    pub(crate) represented: BTreeMap<Who, Proxy>,
    /// Those of the entitled who were present or represented at the call.
    pub(crate) attending: BTreeSet<Who>,
    pub(crate) online: BTreeMap<Who, Ballot>,
    pub(crate) paper: BTreeMap<Who, Answers>,
    /// Those who cast their own ballot on a device that they no longer use.
    pub(crate) left_behind: BTreeSet<Who>,
    /// Those who were struck from its roll. They are in none of the fields above.
    pub(crate) struck: BTreeSet<Who>,
    /// The candidates who have left each question.
    pub(crate) withdrawn: Vec<Vec<Name>>,
    /// The seed of its lots, and what each question gave, once it is counted.
    lot: Digest,
    pub(crate) tallies: Vec<Tally>,
    pub(crate) offers: Offers,
    /// Whether the chair has announced its outcome while the figures were held.
    is_announced: bool,
    /// Whether a decision has ended its early voting. If that is taken back, another vote must take its place.
    pub(crate) is_superseded: bool,
}

/// What the organiser's page offers after a ranking whose course the model cannot follow. Laws check it as far as they can, and
/// exactly what is offered must work.
#[derive(Debug, Clone, Default)]
pub(crate) struct Offers {
    /// Whether the first run-off can drop the last.
    pub(crate) can_drop_last: bool,
    /// Those among whom the chair may choose, and for how many seats.
    pub(crate) tie: Option<(Vec<Name>, usize)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Phase {
    Waiting,
    Early,
    Open,
    Closed,
    /// Counted, but not published.
    Held,
    Published,
    Cancelled,
}

/// An answer to each question, or `None` where the voter has no say.
pub(crate) type Answers = Vec<Option<Answer>>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Ballot {
    pub(crate) caster: Who,
    pub(crate) answers: Answers,
}

impl<'a> Model<'a> {
    pub(crate) fn new(story: &'a Story, roll: BTreeSet<Who>) -> Self {
        Self {
            story,
            decimals: roll.iter().map(|who| decimals_of(story.members[*who].hundredths)).max().unwrap_or(0),
            roll,
            session: Session::Announced,
            present: BTreeSet::new(),
            has_check_in: false,
            proxies: BTreeMap::new(),
            grants: 0,
            votes: story.agenda.iter().map(|rules| Vote::new(rules.clone(), 1)).collect(),
            earlier: vec![Vec::new(); story.agenda.len()],
            early: vec![Early::default(); story.agenda.len()],
            corrected: BTreeSet::new(),
            withdrawals: BTreeSet::new(),
            proceedings: Proceedings::of(story),
            nominated: story.nominated_item(),
            is_erased: false,
        }
    }

    /// The first year of a story.
    pub(crate) fn of(story: &'a Story) -> Self {
        Self::new(story, (0..story.members.len()).filter(|who| !story.members[*who].is_forgotten).collect())
    }

    /// Follows a step that the server has accepted.
    pub(crate) fn apply(&mut self, step: &Step) {
        self.record(step);
        match *step {
            Step::OpenMeeting => self.session = Session::Open,
            Step::Arrive { who, .. } => {
                self.present.insert(who);
                self.has_check_in = true;
            }
            Step::Leave { who, .. } => drop(self.present.remove(&who)),
            Step::Grant { who, holder, .. } if self.holder_of(who) != Some(holder) => {
                self.grants += 1;
                self.proxies.insert(who, Proxy { holder, serial: self.grants });
            }
            Step::Revoke { who, .. } | Step::Decline { who } => drop(self.proxies.remove(&who)),
            Step::AddLate { who } => {
                self.roll.insert(who);
                if !self.story.is_meeting() {
                    (self.votes[0].entitled, self.votes[0].roll) = (self.roll.clone(), self.roll.clone());
                }
            }
            Step::Strike { who } => {
                let vote = &mut self.votes[0];
                for members in [&mut self.roll, &mut vote.roll, &mut vote.entitled, &mut vote.left_behind] {
                    members.remove(&who);
                }
                vote.online.remove(&who);
                vote.struck.insert(who);
            }
            Step::ChangeDevice { who } if self.votes[0].online.get(&who).is_some_and(|ballot| ballot.caster == who) => {
                self.votes[0].left_behind.insert(who);
            }
            Step::OpenEarly { item } if self.votes[item].phase == Phase::Waiting => self.votes[item].phase = Phase::Early,
            Step::Open { item } if matches!(self.votes[item].phase, Phase::Waiting | Phase::Early) => self.call(item),
            Step::Cast { item, who, caster, ref mind } => {
                let answers = self.answers(item, who, mind);
                self.votes[item].online.insert(who, Ballot { caster, answers });
                self.note_ballot(item, who, caster);
            }
            Step::HandInPaper { item, who, ref mind } => {
                let answers = self.answers(item, who, mind);
                self.votes[item].paper.entry(who).or_insert(answers);
            }
            Step::Unmark { item, who } => drop(self.votes[item].paper.remove(&who)),
            Step::Withdraw { item, option } => {
                self.votes[item].withdrawn[0].push(option);
                self.withdrawals.insert((self.votes[item].rules.questions[0].title, option));
            }
            Step::Correct { item, takes_back: false } => {
                let question = &self.votes[item].rules.questions[0];
                self.corrected.insert((question.title, question.options[0]));
            }
            Step::Close { item } if self.votes[item].phase == Phase::Open => self.votes[item].phase = Phase::Closed,
            Step::AnnounceOutcome { item } => self.votes[item].is_announced = true,
            Step::Publish { item } if self.votes[item].phase == Phase::Held => self.votes[item].phase = Phase::Published,
            Step::Cancel { item } => self.votes[item].phase = Phase::Cancelled,
            Step::PrepareReplacement { stops: true } => self.votes[0].phase = Phase::Cancelled,
            Step::CloseMeeting => {
                self.session = Session::Over;
                let uncalled = self.votes.iter_mut().filter(|vote| matches!(vote.phase, Phase::Waiting | Phase::Early));
                uncalled.for_each(|vote| vote.phase = Phase::Cancelled);
            }
            Step::Erase => self.is_erased = self.story.is_meeting() || self.votes[0].round == 1,
            _ => {}
        }
    }

    /// Follows the count of an item's latest round. The `tallies` are the server's. They have been compared with the model's own,
    /// wherever that knows them.
    pub(crate) fn note_count(&mut self, item: usize, lot: Digest, tallies: Vec<Tally>, is_held: bool) {
        self.settle_early_ballots(item);
        let vote = &mut self.votes[item];
        vote.phase = if is_held { Phase::Held } else { Phase::Published };
        vote.lot = lot;
        vote.tallies = tallies;
    }

    /// Publishes the figures of every round that is held.
    pub(crate) fn publish_everything(&mut self) {
        for vote in self.earlier.iter_mut().flatten().chain(&mut self.votes).filter(|vote| vote.phase == Phase::Held) {
            vote.phase = Phase::Published;
        }
    }

    /// The rounds of an item, the oldest first.
    pub(crate) fn rounds(&self, item: usize) -> impl Iterator<Item = &Vote> {
        self.earlier[item].iter().chain([&self.votes[item]])
    }

    /// Returns a name as the question with this title now spells it.
    pub(crate) fn spelling(&self, title: &'static str, name: Name) -> String {
        if self.corrected.contains(&(title, name)) { full_name(name) } else { name.to_owned() }
    }

    /// Begins a further round, with these questions. Proxies stay in force.
    pub(crate) fn hold_again(&mut self, item: usize, questions: Vec<Question>, withdrawn: Vec<Vec<Name>>) {
        let earlier = &self.votes[item];
        let next = Vote { withdrawn, ..Vote::new(Item { questions, ..earlier.rules.clone() }, earlier.round + 1) };
        self.earlier[item].push(mem::replace(&mut self.votes[item], next));
        self.call(item);
    }

    /// Opens an election's replacement, with these questions. No ballot carries over, but roll and proxies do.
    pub(crate) fn replace(&mut self, questions: Vec<Question>, withdrawn: Vec<Vec<Name>>) {
        let round = self.votes[0].round;
        self.votes[0].phase = Phase::Cancelled;
        self.hold_again(0, questions, withdrawn);
        self.votes[0].round = round;
    }

    fn call(&mut self, item: usize) {
        if self.earlier[item].is_empty() && self.needs_new_vote(item) {
            self.overtake(item);
            self.votes[item].is_superseded = false;
        }
        let (entitled, represented) = (self.entitled_at_call(&self.votes[item].online), self.represented());
        self.votes[item].attending = self.attendees(true);
        let vote = &mut self.votes[item];
        (vote.phase, vote.entitled, vote.represented, vote.roll) = (Phase::Open, entitled, represented, self.roll.clone());
        vote.was_called = true;
        self.proceedings.put.push(item);
        if self.story.is_meeting() {
            self.withdraw_office_holders(item);
        }
    }

    /// In a meeting, those who are present or represented, or have voted early.
    fn entitled_at_call(&self, early: &BTreeMap<Who, Ballot>) -> BTreeSet<Who> {
        if !self.story.is_meeting() {
            return self.roll.clone();
        }
        self.attendees(true).into_iter().chain(early.keys().copied()).collect()
    }

    /// The members who are present, with or without those who are represented.
    fn attendees(&self, with_represented: bool) -> BTreeSet<Who> {
        let represented = self.represented().into_keys().filter(|_| with_represented);
        self.present.iter().copied().filter(|who| *who != GUEST).chain(represented).collect()
    }

    pub(crate) fn has_quorum(&self) -> bool {
        let Occasion::Meeting { quorum: Some(quorum) } = self.story.occasion else { return true };
        if let Some(members) = self.second_call() {
            return self.attendees(true).len() >= members;
        }
        let size = |members: BTreeSet<Who>| if quorum.is_by_weight { self.weight_of(members) } else { members.len() as u64 };
        2 * size(self.attendees(quorum.counts_proxies)) >= size(self.roll.clone())
    }

    pub(crate) fn is_voting(&self) -> bool {
        self.votes.iter().any(|vote| vote.phase == Phase::Open)
    }

    /// The members who are absent while their holder is present.
    fn represented(&self) -> BTreeMap<Who, Proxy> {
        let applies = |(who, proxy): &(Who, Proxy)| !self.present.contains(who) && self.present.contains(&proxy.holder);
        self.proxies.clone().into_iter().filter(applies).collect()
    }

    pub(crate) fn holder_of(&self, who: Who) -> Option<Who> {
        self.proxies.get(&who).map(|proxy| proxy.holder)
    }

    pub(crate) fn may_answer(&self, question: &Question, who: Who) -> bool {
        match question.audience {
            Audience::Everyone => true,
            Audience::Youth => self.story.members[who].is_youth,
            Audience::AllBut(other) => who != other,
        }
    }

    /// Fills in the ballot of `who`.
    pub(crate) fn answers(&self, item: usize, who: Who, mind: &Mind) -> Answers {
        let vote = &self.votes[item];
        let answer = |(place, question): (usize, &Question)| {
            let stands =
                |name: &&Name| **name == SPOILT || question.options.contains(name) && !vote.withdrawn[place].contains(name);
            let mut answer: Answer = mind[place].iter().filter(stands).take(question.most_choices()).copied().collect();
            if question.own.open_lists == Some(OpenLists::StrikeOuts) {
                let list = answer.first().and_then(|name| employer_of(name));
                answer.retain(|name| employer_of(name) == list);
            }
            if !question.is_ranked() && !question.is_scored() && !question.own.is_yes_no {
                answer.sort_unstable();
            }
            self.may_answer(question, who).then_some(answer)
        };
        vote.rules.questions.iter().enumerate().map(answer).collect()
    }

    /// The weight in the roll's smallest unit. The guest has none.
    pub(crate) fn weight(&self, who: Who) -> u64 {
        self.story.members.get(who).map_or(0, |member| member.hundredths) / 10_u64.pow(2 - u32::from(self.decimals))
    }

    pub(crate) fn weight_in(&self, question: &Question, who: Who) -> u64 {
        if question.is_by_head { 1 } else { self.weight(who) }
    }

    fn weight_of(&self, members: impl IntoIterator<Item = Who>) -> u64 {
        members.into_iter().map(|who| self.weight(who)).sum()
    }

    /// Whether the count of a closed vote waits for tellers, trustees or the final roll.
    pub(crate) fn count_needs_people(&self, item: usize) -> bool {
        let rules = &self.votes[item].rules;
        rules.paper.is_some() || self.story.desk.allows_striking || (self.story.has_trustees() && self.story.is_secret(rules))
    }

    /// Fewer online ballots than this are not decrypted.
    pub(crate) fn fewest_ballots(&self, rules: &Item) -> usize {
        if self.story.is_guarded() && self.story.is_secret(rules) { 3 } else { 1 }
    }

    /// Whether a story goes back to the backup of this `earlier` state. A partner stops for good if home loses a count or a key's
    /// end, so with one it goes back only over ballots, arrivals and the like.
    pub(crate) fn may_go_back_to(&self, earlier: &Self) -> bool {
        let progress = |model: &Self| {
            let votes: Vec<_> = model.votes.iter().zip(&model.earlier).map(|(vote, before)| (vote.phase, before.len())).collect();
            (votes, model.session, model.roll.clone(), model.is_erased)
        };
        !self.story.has_partner() || progress(self) == progress(earlier)
    }
}

impl Vote {
    fn new(rules: Item, round: u32) -> Self {
        Self {
            withdrawn: vec![Vec::new(); rules.questions.len()],
            rules,
            round,
            phase: Phase::Waiting,
            was_called: false,
            entitled: BTreeSet::new(),
            roll: BTreeSet::new(),
            represented: BTreeMap::new(),
            attending: BTreeSet::new(),
            online: BTreeMap::new(),
            paper: BTreeMap::new(),
            left_behind: BTreeSet::new(),
            struck: BTreeSet::new(),
            lot: Digest::ZERO,
            tallies: Vec::new(),
            offers: Offers::default(),
            is_announced: false,
            is_superseded: false,
        }
    }

    pub(crate) fn is_counted(&self) -> bool {
        matches!(self.phase, Phase::Held | Phase::Published)
    }

    pub(crate) fn has_withdrawals(&self) -> bool {
        self.withdrawn.iter().any(|names| !names.is_empty())
    }

    /// The members whose online ballot was cast by this holder.
    fn cast_for_others(&self, holder: Who) -> BTreeSet<Who> {
        self.online.iter().filter(|(who, ballot)| ballot.caster == holder && **who != holder).map(|(who, _)| *who).collect()
    }

    /// The online ballots that count.
    pub(crate) fn counted_online(&self) -> impl Iterator<Item = (Who, &Ballot)> {
        let counts = |who: &Who| self.rules.paper != Some(Precedence::PaperWins) || !self.paper.contains_key(who);
        self.online.iter().filter(move |(who, _)| counts(who)).map(|(who, ballot)| (*who, ballot))
    }

    /// The paper ballots that are not set aside.
    pub(crate) fn counted_paper(&self) -> impl Iterator<Item = (Who, &Answers)> {
        let counts = |who: &Who| self.rules.paper == Some(Precedence::PaperWins) || !self.online.contains_key(who);
        self.paper.iter().filter(move |(who, _)| counts(who)).map(|(who, answers)| (*who, answers))
    }
}

fn decimals_of(hundredths: u64) -> u8 {
    u8::from(!hundredths.is_multiple_of(100)) + u8::from(!hundredths.is_multiple_of(10))
}
