//! Weaves proceedings into half of the stories. It has dice of its own and only adds, so all that a seed has drawn stays.
//!
//! ```text
//!  notice, early voting ─▶ a first call that fails ─▶ the items that were drawn ─▶ one more item ─▶ a copy for next year
//! ```
//!
//! Chance would seldom bring a tie, a sitting without its quorum, or a holder who tries to overrule an early ballot in a repeat. So
//! these are arranged. The further item is made for that: it may be amended, tied, repeated or unopposed. [`desk`] then adds to any
//! kind of story, and so does [`own_rules`]. Then [`minds`] makes some votes close, and [`afterthoughts`] comes last.

mod afterthoughts;
mod desk;
mod minds;
mod own_rules;

use std::mem;

use proptest::strategy::Strategy as _;
use voting_client::api::DecidedBy;
use voting_core::CountMethodId;
use voting_core::count::RequiredMajority;

use crate::draw::{self, Cast, Dice, sensible};
use crate::story::{Audience, Declaration, GUEST, Hand, Item, Keep, MOTION, Matter, Occasion, Procedure, Step, Story, Who};

const WORDING: &str = "Dues rise by ten euros";
const AMENDMENTS: [&str; 2] = ["Dues rise by five euros", "Dues rise by two euros from May"];
/// The members whose ballots make a tie. Like the next one, they are always on the roll.
const RIVALS: [Who; 2] = [0, 1];
/// The member whom the guest represents.
const ABSENTEE: Who = 2;
/// The most things that happen while members vote on the further item. More would make these stories much longer than the others.
const MOST_DEEDS: usize = 1;

/// Returns the story of a seed.
pub(crate) fn story_of(seed: u64) -> Story {
    let story = own_rules::weave(without_own_rules(seed), seed);
    afterthoughts::weave(minds::weave(story, seed), seed)
}

fn without_own_rules(seed: u64) -> Story {
    desk::weave(with_proceedings(seed), seed)
}

fn with_proceedings(seed: u64) -> Story {
    let (mut story, mut dice) = (draw::story_of(seed), Dice::new("voting/test/proceedings", seed));
    if dice.chance(0.5) {
        return story;
    }
    if story.is_meeting() {
        return Loom::new(story, dice).weave();
    }
    decline_a_proxy(&mut story.steps, &mut dice);
    story
}

/// A meeting that is getting its proceedings.
struct Loom {
    story: Story,
    dice: Dice,
    /// The further item. Its amendments follow it.
    last: usize,
    is_tied: bool,
    /// Whether the absentee votes early on it, and that vote is then cancelled and put again.
    is_instructed: bool,
    /// The year so far, and the proxies with which it began.
    steps: Vec<Step>,
    grants: Vec<(Who, Who)>,
}

impl Loom {
    fn new(mut story: Story, mut dice: Dice) -> Self {
        let (last, is_amended, is_tied) = (story.agenda.len(), dice.chance(0.42), dice.chance(0.55));
        story.procedure = Procedure {
            has_place: dice.chance(0.5),
            has_casting_vote: dice.chance(if is_tied { 0.95 } else { 0.4 }),
            second_call: dice.chance(0.85).then(|| dice.pick(&[0, 2])),
            has_representative: dice.chance(0.7),
            is_copied: true,
        };
        let mut item =
            dice.draw(draw::item(0).prop_filter("only motions are amended", |item| item.questions[0].is_motion() == is_amended));
        item.questions.truncate(1);
        let question = &mut item.questions[0];
        question.title = if is_amended { MOTION } else { "Auditor" };
        if is_amended {
            question.text = dice.pick(&[WORDING, ""]);
        } else if !is_tied && dice.chance(0.3) {
            question.method = CountMethodId::Plurality;
            question.options.truncate(1);
        }
        story.agenda.push(Item { is_from_the_floor: false, ..item });
        story = sensible(story);
        if is_tied {
            allow_a_tie(&mut story, last);
        }
        let amendments = if is_amended { dice.pick(&[1_usize, 2, 2]) } else { 0 };
        for &text in &AMENDMENTS[..amendments] {
            let amendment = story.agenda[last].amendment(text);
            story.agenda.push(amendment);
        }
        let is_instructed = story.procedure.has_representative && !is_tied && dice.chance(0.6);
        Self { story: sensible(story), dice, last, is_tied, is_instructed, steps: Vec::new(), grants: Vec::new() }
    }

    fn weave(mut self) -> Story {
        let drawn = self.story.steps.clone();
        let mut years: Vec<Vec<Step>> = Vec::new();
        for year in drawn.split(|step| *step == Step::NextYear) {
            years.push(self.year(year));
        }
        if years.len() == 1 && self.dice.chance(0.25) {
            years[0].extend(self.dice.chance(0.3).then_some(Step::Erase));
            // Most copies are only announced, because a year costs as much as a story.
            let arrivals = (0..self.story.members.len()).map(|who| Step::Arrive { who, hand: Hand::Office });
            let opening: Vec<_> = [Step::OpenMeeting].into_iter().chain(arrivals).collect();
            years.push(if self.dice.chance(0.35) { self.year(&opening) } else { Vec::new() });
        }
        Story { steps: years.join(&Step::NextYear), ..self.story }
    }

    fn year(&mut self, drawn: &[Step]) -> Vec<Step> {
        let opening = drawn.iter().position(|step| *step == Step::OpenMeeting).unwrap();
        let is_at_the_door =
            |step: &&Step| matches!(step, Step::OpenMeeting | Step::Arrive { .. } | Step::Restart | Step::BackUp | Step::Restore);
        let seated = opening + drawn[opening..].iter().take_while(is_at_the_door).count();
        let end = drawn.iter().position(|step| *step == Step::Finish).unwrap_or(drawn.len());
        let grant = |step: &Step| if let Step::Grant { who, holder, .. } = *step { Some((who, holder)) } else { None };
        (self.steps, self.grants) = (drawn[..opening].to_vec(), drawn.iter().map_while(grant).collect());
        self.prepare();
        self.steps.extend_from_slice(&drawn[opening..seated]);
        self.seat_the_guest();
        self.decide_something_else();
        drawn[seated..end].iter().for_each(|step| self.surround(step));
        let start = self.steps.len();
        self.further_item();
        self.disturb(start, drawn);
        decline_a_proxy(&mut self.steps, &mut self.dice);
        self.perhaps(0.1, Step::Adjourn);
        self.steps.extend_from_slice(&drawn[end..]);
        mem::take(&mut self.steps)
    }

    fn prepare(&mut self) {
        self.perhaps(0.5, Step::AddTopic);
        self.perhaps(0.35, Step::Reorder);
        self.perhaps(0.35, Step::ChangeNotice);
        if self.story.procedure.has_representative {
            let hand = self.hand();
            self.steps.push(Step::Grant { who: ABSENTEE, holder: GUEST, hand });
            self.grants.push((ABSENTEE, GUEST));
        }
        if self.dice.chance(0.4) {
            let early = self.dice.draw(Cast::of(&self.story, MOST_DEEDS).early_voting(self.last, &self.grants));
            self.steps.extend(if self.is_tied { abstaining(early) } else { early });
        }
        if self.is_instructed {
            let item = self.last;
            let mind = self.dice.draw(draw::mind());
            self.steps.extend([Step::OpenEarly { item }, Step::Cast { item, who: ABSENTEE, caster: ABSENTEE, mind }]);
        }
        // Hardly anybody comes to the first call. The opening that was drawn then resumes the meeting.
        let has_quorum = matches!(self.story.occasion, Occasion::Meeting { quorum: Some(_) });
        if self.dice.chance(if has_quorum { 0.75 } else { 0.1 }) {
            self.steps.push(Step::OpenMeeting);
            self.perhaps(0.5, Step::Arrive { who: 0, hand: Hand::Office });
            self.perhaps(0.3, Step::Decide { matter: Matter::Floor, declaration: Declaration::carried(DecidedBy::Hands) });
            self.steps.push(Step::Adjourn);
        }
    }

    fn seat_the_guest(&mut self) {
        if self.story.procedure.has_representative {
            let hand = self.hand();
            self.steps.extend([Step::Arrive { who: GUEST, hand }, Step::Leave { who: ABSENTEE, hand: Hand::Office }]);
        }
    }

    /// Takes a step that was drawn. A decision in its place is usually taken back, so that the ballots that were drawn still count.
    fn surround(&mut self, step: &Step) {
        if let Step::Open { item } = *step
            && self.dice.chance(0.2)
        {
            self.decide(Matter::Item(item), 0.8);
        }
        if let Step::Close { item } = *step
            && self.dice.chance(0.1)
        {
            self.abandon(item);
        }
        self.steps.push(step.clone());
        match *step {
            Step::Open { item } if self.story.procedure.has_representative => {
                let mind = self.dice.draw(draw::mind());
                self.steps.push(Step::Cast { item, who: ABSENTEE, caster: GUEST, mind });
            }
            Step::Count { item } if self.dice.chance(0.1) => self.give_casting_vote(item, 0.8),
            _ => {}
        }
    }

    fn further_item(&mut self) {
        let (item, matter) = (self.last, Matter::Item(self.last));
        for amendment in item + 1..self.story.agenda.len() {
            self.amend(amendment);
            self.perhaps(0.85, Step::ClearTheWay);
        }
        self.decide_something_else();
        if self.dice.chance(0.15) {
            self.adjourn_and_resume();
        }
        if self.story.agenda[item].questions[0].options.len() == 1 {
            self.declare(matter, Declaration::carried(DecidedBy::Unopposed), 0.3);
        } else if self.dice.chance(0.35) {
            self.decide(matter, 0.55);
        }
        if matches!(self.steps.last(), Some(Step::Decide { matter: decided, .. }) if *decided == matter) {
            self.steps.push(Step::Open { item });
            return;
        }
        if self.is_instructed || self.dice.chance(0.15) {
            self.steps.push(Step::Open { item });
            self.abandon(item);
        }
        self.hold_ballot(Step::Open { item }, item, self.is_tied);
        if self.dice.chance(0.2) {
            if self.is_tied && self.dice.chance(0.4) {
                self.give_casting_vote(item, 0.7);
            }
            self.hold_ballot(Step::Again { item, keep: Keep::All }, item, self.is_tied);
        }
        if self.is_tied {
            self.give_casting_vote(item, 0.2);
        }
    }

    /// Cancels a vote that is under way, perhaps after a withdrawal. The chair may try hands, and then puts it again. The holders
    /// vote first.
    fn abandon(&mut self, item: usize) {
        if let Some(&option) = self.story.agenda[item].questions[0].options.get(2) {
            self.perhaps(0.3, Step::Withdraw { item, option });
        }
        self.steps.push(Step::Cancel { item });
        if self.dice.chance(0.5) {
            self.decide(Matter::Item(item), 0.5);
        }
        self.steps.push(Step::Again { item, keep: Keep::All });
        if item == self.last && self.is_tied {
            return;
        }
        let members = (0..self.story.members.len()).map(|who| (who, who));
        for (who, caster) in self.grants.clone().into_iter().chain(members) {
            let mind = self.dice.draw(draw::mind());
            self.steps.push(Step::Cast { item, who, caster, mind });
        }
    }

    fn amend(&mut self, item: usize) {
        self.steps.push(Step::MoveAmendment { item });
        if self.dice.chance(0.2) {
            self.steps.push(Step::WithdrawAmendment { item });
        } else if self.dice.chance(0.55) {
            self.decide(Matter::Item(item), 0.15);
        } else if self.is_tied && self.dice.chance(0.5) {
            self.hold_ballot(Step::Open { item }, item, true);
            self.give_casting_vote(item, 0.2);
        } else {
            self.hold_ballot(Step::Open { item }, item, false);
        }
    }

    fn hold_ballot(&mut self, opening: Step, item: usize, is_tied: bool) {
        let mut round = self.dice.draw(Cast::of(&self.story, MOST_DEEDS).round(item, &self.grants));
        if self.story.agenda[item].is_amendment {
            round.retain(|step| !matches!(step, Step::Open { .. } | Step::OpenEarly { .. } | Step::Again { .. }));
        }
        if !is_tied {
            self.steps.extend([opening].into_iter().chain(round));
            return;
        }
        let question = self.story.agenda[item].questions[0].clone();
        let (agreed, others) = question.options.split_at(usize::from(question.seats) - 1);
        self.steps.extend(RIVALS.map(|who| Step::Arrive { who, hand: Hand::Office }));
        self.steps.push(opening);
        // The rivals agree on all seats but the last.
        for (who, &favourite) in RIVALS.into_iter().zip(others) {
            let answer = agreed.iter().copied().chain([favourite]).collect();
            self.steps.push(Step::Cast { item, who, caster: who, mind: vec![answer] });
        }
        if let Some(&option) = others.get(2) {
            self.perhaps(0.4, Step::Withdraw { item, option });
        }
        self.steps.extend(abstaining(round));
        self.perhaps(0.7, Step::Publish { item });
    }

    fn give_casting_vote(&mut self, item: usize, retraction: f64) {
        let is_carried = !self.story.agenda[item].questions[0].is_motion() || self.dice.chance(0.6);
        self.declare(Matter::Item(item), Declaration { is_carried, ..Declaration::carried(DecidedBy::CastingVote) }, retraction);
    }

    fn decide_something_else(&mut self) {
        if self.dice.chance(0.55) {
            let matter = self.dice.pick(&[Matter::Floor, Matter::Floor, Matter::Topic]);
            self.decide(matter, 0.35);
        }
    }

    /// Declares a decision without ballots. Its figures are close to the usual majorities, and a few cannot be true.
    fn decide(&mut self, matter: Matter, retraction: f64) {
        let (by, is_carried, hands) = match self.dice.draw(0..16_u8) {
            0..=4 => (DecidedBy::Unopposed, true, None),
            5 | 6 => (DecidedBy::Hands, true, None),
            7 => (DecidedBy::Hands, false, None),
            8..=10 => (DecidedBy::Hands, true, Some(self.dice.pick(&[(1, 0), (2, 0), (2, 1), (3, 1), (3, 2)]))),
            11 | 12 => (DecidedBy::Hands, false, Some(self.dice.pick(&[(1, 1), (1, 2), (2, 0), (2, 1), (3, 2)]))),
            13 | 14 => (DecidedBy::CastingVote, self.dice.chance(0.7), Some((1, 1))),
            _ => (DecidedBy::Hands, true, Some(self.dice.pick(&[(1, 1), (14, 0)]))),
        };
        let sets_aside = self.dice.chance(0.85);
        self.declare(matter, Declaration { by, is_carried, hands, sets_aside }, retraction);
    }

    fn declare(&mut self, matter: Matter, declaration: Declaration, retraction: f64) {
        self.steps.push(Step::Decide { matter, declaration });
        self.perhaps(retraction, Step::Retract { matter });
    }

    /// Fewer members come back, so the second call can make a difference.
    fn adjourn_and_resume(&mut self) {
        self.steps.push(Step::Adjourn);
        self.perhaps(0.3, Step::Open { item: self.last });
        self.steps.push(Step::OpenMeeting);
        for who in 0..self.story.members.len() {
            let hand = self.hand();
            self.perhaps(0.7, Step::Arrive { who, hand });
        }
        self.seat_the_guest();
    }

    /// Strews something out of turn among the steps from `start` on. If the story needs a disk anyway, a mishap joins it.
    fn disturb(&mut self, start: usize, drawn: &[Step]) {
        let (item, amendment) = (self.last, self.story.agenda.len() - 1);
        let mut out_of_turn = vec![Step::Reorder, Step::AddTopic, Step::ChangeNotice, Step::Adjourn, Step::Open { item }];
        out_of_turn.push(Step::Decide { matter: Matter::Item(item), declaration: Declaration::carried(DecidedBy::Hands) });
        if amendment > item {
            out_of_turn.extend([Step::Retract { matter: Matter::Item(item + 1) }, Step::WithdrawAmendment { item: amendment }]);
        }
        if self.dice.chance(0.4) {
            let (place, which): (usize, usize) = self.dice.draw((start..=self.steps.len(), 0..out_of_turn.len()));
            self.steps.insert(place, out_of_turn.swap_remove(which));
        }
        let (place, later): (usize, usize) = self.dice.draw((start..=self.steps.len(), 1..6_usize));
        if drawn.contains(&Step::BackUp) {
            self.steps.insert(place, Step::Restart);
        } else if drawn.contains(&Step::Restart) {
            let restore = self.steps.len().min(place + later);
            self.steps.insert(restore, Step::Restore);
            self.steps.insert(place, Step::BackUp);
        }
    }

    fn hand(&mut self) -> Hand {
        self.dice.pick(&[Hand::Own, Hand::Office])
    }

    fn perhaps(&mut self, probability: f64, step: Step) {
        if self.dice.chance(probability) {
            self.steps.push(step);
        }
    }
}

/// Gives an item rules under which the rivals' ballots are level, and one more vote would decide.
fn allow_a_tie(story: &mut Story, item: usize) {
    let [one, other] = RIVALS.map(|who| story.members[who]);
    let question = &mut story.agenda[item].questions[0];
    (question.ties_fail, question.majority) = (true, question.majority.map(|_| RequiredMajority::SIMPLE));
    question.is_by_head |= one.hundredths != other.hundredths;
    let has_both = match question.audience {
        Audience::Everyone => true,
        Audience::Youth => one.is_youth && other.is_youth,
        Audience::AllBut(who) => !RIVALS.contains(&who),
    };
    if !has_both {
        question.audience = Audience::Everyone;
    }
    // A ranked count would stop earlier, at the tie of those who have no votes.
    if question.is_ranked() {
        question.options.truncate(usize::from(question.seats) + 1);
    }
}

/// Leaves out what would spoil a tie: the rivals' ballots, everybody else's choices, and withdrawals.
fn abstaining(mut steps: Vec<Step>) -> Vec<Step> {
    steps.retain_mut(|step| match step {
        Step::Cast { who, mind, .. } | Step::HandInPaper { who, mind, .. } => {
            mind.iter_mut().for_each(Vec::clear);
            !RIVALS.contains(&*who)
        }
        Step::Withdraw { .. } => false,
        _ => true,
    });
    steps
}

/// Lets a holder decline, at some time between a grant and the end of the first year.
fn decline_a_proxy(steps: &mut Vec<Step>, dice: &mut Dice) {
    let end = steps.iter().position(|step| *step == Step::Finish).unwrap_or(steps.len());
    let grant = |place: usize| if let Step::Grant { who, .. } = steps[place] { Some((place, who)) } else { None };
    let grants: Vec<_> = (0..end).filter_map(grant).collect();
    if !grants.is_empty() {
        let (granted, who) = dice.pick(&grants);
        let place: usize = dice.draw(granted + 1..=end);
        steps.insert(place, Step::Decline { who });
    }
}

#[test]
fn a_seed_fixes_its_story_and_weaving_only_adds_to_it() {
    assert_ne!(story_of(7), story_of(8));
    let (mut plain, mut eventful) = (0_u32, 0_u32);
    for seed in 0..40 {
        let (drawn, woven) = (draw::story_of(seed), without_own_rules(seed));
        let with_minds = minds::weave(own_rules::weave(woven.clone(), seed), seed);
        assert_eq!(afterthoughts::weave(with_minds, seed), story_of(seed));
        let mut steps = woven.steps.iter();
        assert!(drawn.steps.iter().all(|step| steps.any(|other| other == step)), "seed {seed} has lost a step");
        assert!(woven.members == drawn.members && woven.agenda.starts_with(&drawn.agenda), "seed {seed} has other rules");
        plain += u32::from(drawn.is_meeting() && woven == drawn);
        eventful += u32::from(woven.agenda != drawn.agenda);
    }
    assert!(plain > 0 && eventful > 0, "{plain} meetings are plain, and {eventful} have proceedings");
}
