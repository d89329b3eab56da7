//! Changes what voters think, and nothing else. It has dice of its own too.
//!
//! Voters who choose at random seldom come close to a tie or to a majority, and that is where a slip decides the result.

use crate::draw::Dice;
use crate::story::own_rules::DEFAULT;
use crate::story::{AGAINST, Answer, FOR, Mind, Question, SPOILT, Step, Story};

/// The share of the stories in which the members fall into two camps of about the same weight.
const CLOSE_STORIES: f64 = 0.35;

pub(super) fn weave(mut story: Story, seed: u64) -> Story {
    let mut dice = Dice::new("voting/test/minds", seed);
    if story.questions().any(|question| question.own.has_default) {
        for answer in story.steps.iter_mut().filter_map(mind_in).flatten().filter(|answer| is_drawn(answer)) {
            let place: usize = dice.draw(0..=answer.len());
            answer.insert(place, DEFAULT);
        }
    }
    if dice.chance(CLOSE_STORIES) {
        for item in 0..story.agenda.len() {
            divide(&mut story, item);
        }
    }
    story
}

fn mind_in(step: &mut Step) -> Option<&mut Mind> {
    match step {
        Step::Cast { mind, .. } | Step::HandInPaper { mind, .. } => Some(mind),
        _ => None,
    }
}

/// Blank and spoilt ballots stay as they are, and so do those of an arranged tie, which take no side on a motion besides.
fn is_drawn(answer: &Answer) -> bool {
    answer.len() > 2 && !answer.contains(&SPOILT)
}

/// Gives each ballot of a round to the camp that is behind. One camp thinks as the round's first voter does.
fn divide(story: &mut Story, item: usize) {
    let questions = story.agenda[item].questions.clone();
    let mut first: Option<Mind> = None;
    let mut lead = 0_i64;
    for step in &mut story.steps {
        match step {
            Step::Count { item: counted } if *counted == item => {
                first = None;
                lead = 0;
            }
            Step::Cast { item: on, who, mind, .. } | Step::HandInPaper { item: on, who, mind }
                if *on == item && mind.iter().all(is_drawn) =>
            {
                let camp = first.get_or_insert_with(|| mind.clone());
                let weight = if questions[0].is_by_head { 1 } else { story.members[*who].hundredths as i64 };
                mind.clone_from(camp);
                if lead > 0 {
                    for (answer, question) in mind.iter_mut().zip(&questions) {
                        oppose(answer, question);
                    }
                }
                lead += if lead > 0 { -weight } else { weight };
            }
            _ => {}
        }
    }
}

/// Takes the other side of a motion, or prefers the runner-up for the last seat.
fn oppose(answer: &mut Answer, question: &Question) {
    for side in answer.iter_mut().filter(|name| [FOR, AGAINST].contains(name)) {
        *side = if *side == FOR { AGAINST } else { FOR };
    }
    let places: Vec<usize> = (0..answer.len()).filter(|place| question.options.contains(&answer[*place])).collect();
    if let Some(&[last, next, ..]) = places.get(usize::from(question.seats) - 1..) {
        answer.swap(last, next);
    }
}

#[test]
fn camps_of_equal_members_tie_or_differ_by_one() {
    let mut story = crate::draw::story_of(0);
    story.agenda[0].questions = vec![Question { is_by_head: true, ..Question::plain_motion("Dues") }];
    let cast = |who| Step::Cast { item: 0, who, caster: who, mind: vec![vec!["Ada", "Bob", FOR]] };
    story.steps = (0..3).map(cast).collect();
    divide(&mut story, 0);
    let sides: Vec<_> = story.steps.iter_mut().filter_map(mind_in).map(|mind| mind[0][2]).collect();
    assert_eq!(sides, [FOR, AGAINST, FOR]);
}
