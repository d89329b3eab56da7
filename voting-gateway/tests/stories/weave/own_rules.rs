//! Gives some organisations rules of their own, and lets a few strike a voter from the roll. It has dice of its own too.
//!
//! No step is lost. But unlike the other weavers, it changes the questions that were drawn: their seats, and the method where a rule needs it.

use voting_client::api::DecidedBy;
use voting_core::CountMethodId;
use voting_core::count::bylaws::{FurtherMethod, IfTooFew};

use crate::draw::{Dice, TITLES, sensible};
use crate::story::own_rules::{OpenLists, OwnQuorum, OwnRules, TieChain};
use crate::story::{Item, Matter, Question, Step, Story};

pub(super) fn weave(mut story: Story, seed: u64) -> Story {
    let mut dice = Dice::new("voting/test/own-rules", seed);
    let may_strike = !story.is_meeting() && story.proxies.is_none();
    let (has_rules, strikes) = (dice.chance(0.4), dice.chance(0.45) && may_strike);
    if !has_rules && !strikes {
        give_rules_to_a_tie(&mut story, &mut dice);
        return story;
    }
    for (place, item) in story.agenda.iter_mut().enumerate().filter(|(_, item)| has_rules && !item.is_amendment) {
        give_rules(item, place, &mut dice);
        // A name that two offices share cannot be changed in one of them.
        if story.steps.iter().any(|step| matches!(step, Step::Correct { .. })) {
            item.questions.iter_mut().for_each(|question| question.own.has_one_office = false);
        }
    }
    if has_rules {
        give_rarer_rules(&mut story, seed);
    }
    if strikes {
        strike(&mut story, &mut dice);
    }
    sensible(story)
}

fn give_rules(item: &mut Item, place: usize, dice: &mut Dice) {
    // A meeting's further item keeps its one question and its seats, because its tie is arranged for them.
    let titles = TITLES.get(place).filter(|[first, _]| *first == item.questions[0].title);
    // One office matters only if the same people stand twice.
    if let Some(&[_, title]) = titles
        && item.questions.len() == 1
        && !item.questions[0].is_motion()
        && dice.chance(0.3)
    {
        let second = Question { title, ..item.questions[0].clone() };
        item.questions.push(second);
    }
    for question in &mut item.questions {
        question.own = rules(dice);
        choose_method(question, dice);
        if titles.is_some() && (question.own.has_maximum || question.own.has_named_seats) {
            question.seats = 2;
        }
    }
}

/// Draws each rule by itself. [`sensible`] drops those that do not fit the question.
fn rules(dice: &mut Dice) -> OwnRules {
    OwnRules {
        has_maximum: dice.chance(0.4),
        minimum: dice.chance(0.35).then(|| dice.pick(&[IfTooFew::Lapse, IfTooFew::Vacant])),
        has_one_office: dice.chance(0.8),
        has_named_seats: dice.chance(0.4),
        substitutes: dice.pick(&[0, 0, 0, 1, 2]),
        has_spare_seat: dice.chance(0.3),
        quorum: dice.chance(0.25).then(|| dice.pick(&[OwnQuorum::Turnout, OwnQuorum::YouthTurnout, OwnQuorum::Attendance])),
        needs_youth: dice.chance(0.45),
        needs_both_units: dice.chance(0.35),
        ties: dice.chance(0.4).then(|| dice.pick(&[TieChain::Person, TieChain::EldestThenPerson])),
        is_yes_no: dice.chance(0.7),
        has_total: dice.chance(0.7),
        has_people: dice.chance(0.7),
        ..OwnRules::default()
    }
}

/// Some rules need one particular method, which chance would bring too seldom. A question gets it in place of a similar one.
fn choose_method(question: &mut Question, dice: &mut Dice) {
    if question.is_motion() || dice.chance(0.45) {
        return;
    }
    let further = match question.method {
        CountMethodId::Plurality => {
            question.method = dice.pick(&[CountMethodId::Approval, CountMethodId::Score]);
            return;
        }
        CountMethodId::ScottishStv | CountMethodId::WigmStv | CountMethodId::MeekStv => FurtherMethod::Ers97,
        CountMethodId::Dhondt | CountMethodId::SainteLague => FurtherMethod::LargestRemainder,
        _ => return,
    };
    (question.method, question.own.method) = (further.carrier(), Some(further));
}

fn give_rarer_rules(story: &mut Story, seed: u64) {
    let mut dice = Dice::new("voting/test/rarer-rules", seed);
    for question in story.agenda.iter_mut().filter(|item| !item.is_amendment).flat_map(|item| &mut item.questions) {
        question.own.has_default = dice.chance(0.25);
        question.own.recounts = dice.chance(0.6);
        let has_open_lists = dice.chance(0.35);
        let ballot = dice.pick(&[OpenLists::People, OpenLists::StrikeOuts]);
        let method = dice.pick(&[FurtherMethod::Dhondt, FurtherMethod::SainteLague, FurtherMethod::LargestRemainder]);
        // A meeting's further item is there for its tie or for hands, and lists have neither.
        let is_further = !TITLES.as_flattened().contains(&question.title);
        if has_open_lists && !is_further && !question.is_motion() && (question.takes_marks() || question.is_scored()) {
            question.own.open_lists = Some(ballot);
            question.own.method = Some(method);
            if ballot == OpenLists::StrikeOuts {
                question.method = CountMethodId::Approval;
            }
        }
    }
}

/// A casting vote seldom meets own rules by chance, because most of them end or spoil a tie. So some ties that were arranged get
/// only those that leave them open.
fn give_rules_to_a_tie(story: &mut Story, dice: &mut Dice) {
    let item = story.agenda.len() - 1;
    let question = &mut story.agenda[item].questions[0];
    let is_further = !question.is_motion() && !TITLES.as_flattened().contains(&question.title);
    let is_casting_vote = |step: &Step| matches!(step, Step::Decide { matter, declaration } if *matter == Matter::Item(item) && declaration.by == DecidedBy::CastingVote && declaration.hands.is_none());
    if !is_further || !story.steps.iter().any(is_casting_vote) || !dice.chance(0.5) {
        return;
    }
    question.own = OwnRules { has_one_office: false, quorum: None, needs_youth: false, ties: None, ..rules(dice) };
    question.own.has_default = dice.chance(0.3);
    question.own.recounts = true;
    question.method = dice.pick(&[CountMethodId::Approval, CountMethodId::Score, CountMethodId::WigmStv]);
    question.ties_fail = true;
    if question.is_ranked() {
        question.own.method = dice.pick(&[None, Some(FurtherMethod::Ers97)]);
        question.options.truncate(usize::from(question.seats) + 1);
    }
    // A minimum would decide between the rivals, unless both have a seat and only its name is open.
    if question.own.minimum.is_some() {
        question.options.truncate(3);
        question.own.has_maximum = false;
        question.own.has_spare_seat = true;
        question.own.has_named_seats = true;
    }
    *story = sensible(story.clone());
}

/// Strikes one or two members, usually after they have voted, and sometimes too early or too late.
fn strike(story: &mut Story, dice: &mut Dice) {
    story.desk.allows_striking = true;
    for _ in 0..dice.pick(&[1_usize, 1, 2]) {
        let first = |wanted: Step| story.steps.iter().position(|step| *step == wanted).unwrap();
        let (count, end) = (first(Step::Count { item: 0 }), first(Step::Finish));
        let who: usize = dice.draw(0..story.members.len());
        let voted = story.steps[..count].iter().position(|step| matches!(step, Step::Cast { who: voter, .. } if *voter == who));
        let places = if dice.chance(0.7) { voted.map_or(0, |place| place + 1)..=count } else { 0..=end };
        let place: usize = dice.draw(places);
        story.steps.insert(place, Step::Strike { who });
    }
}

#[test]
fn own_rules_leave_the_members_and_the_steps_alone() {
    let mut changed = 0_u32;
    for seed in 0..40 {
        let plain = super::without_own_rules(seed);
        let mut woven = weave(plain.clone(), seed);
        changed += u32::from(woven != plain);
        woven.steps.retain(|step| !matches!(step, Step::Strike { .. }));
        assert!(woven.members == plain.members && woven.steps == plain.steps, "seed {seed} tells another story");
        assert_eq!(sensible(woven.clone()), woven, "seed {seed} has rules that do not fit");
    }
    assert!((1..40).contains(&changed), "{changed} stories have changed");
}
