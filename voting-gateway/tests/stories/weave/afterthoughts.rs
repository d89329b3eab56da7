//! Adds what chance would seldom bring together, and what comes before the announcement and after the result. It has dice of its own too.

use voting_core::CountMethodId;

use crate::draw::{self, Dice, TITLES, sensible};
use crate::story::own_rules::OwnQuorum;
use crate::story::{CANDIDATES, Caps, Hand, Question, Step, Story, Who};

const HOLDER: Who = 0;
const GRANTOR: Who = 2;
/// With fewer, a holder leaves so few people that every result is held.
const FEWEST_MEMBERS: usize = 4;

pub(super) fn weave(mut story: Story, seed: u64) -> Story {
    let mut dice = Dice::new("voting/test/afterthoughts", seed);
    let has_one_office = story.questions().any(|question| question.own.has_one_office);
    story.desk.fills_vacancies = dice.chance(0.25) || has_one_office;
    story.desk.drops_labels = dice.chance(0.1);
    if dice.chance(0.7) {
        weigh_a_quorum(&mut story);
    }
    seat_a_holder(&mut story, &mut dice);
    if dice.chance(0.5) {
        correct_a_name_on_paper(&mut story);
    }
    story
}

/// The tellers of a ranking get a name with two spellings. It is corrected back, so that no later round inherits the correction.
fn correct_a_name_on_paper(story: &mut Story) {
    if story.steps.iter().any(|step| matches!(step, Step::Correct { .. })) {
        return;
    }
    // A name that may hold only one office cannot be corrected in just one of its questions.
    if story.agenda.iter().flat_map(|rules| &rules.questions).any(|question| question.own.has_one_office) {
        return;
    }
    let Some(item) = story.agenda.iter().position(|rules| rules.paper.is_some() && rules.questions[0].is_ranked()) else { return };
    if let Some(call) = story.steps.iter().position(|step| *step == Step::Open { item }) {
        story.steps.insert(call + 1, Step::Correct { item, takes_back: true });
    }
}

/// Where members have weights, the first question counts heads, and its quorum weighs them.
fn weigh_a_quorum(story: &mut Story) {
    let has_weights = story.members.iter().any(|member| member.hundredths != story.members[0].hundredths);
    let question = &mut story.agenda[0].questions[0];
    if has_weights && (question.quorum > 0 || question.is_by_head) {
        question.is_by_head = true;
        question.own.quorum = Some(OwnQuorum::Weight);
        *story = sensible(story.clone());
    }
}

/// In a meeting's secret ranking, one member casts two alike ballots. A small election is held back whatever its ballots say.
fn seat_a_holder(story: &mut Story, dice: &mut Dice) {
    if !story.is_meeting() || story.members.len() < FEWEST_MEMBERS {
        return;
    }
    let first = &story.agenda[0];
    if dice.chance(0.3) && story.is_secret(first) && first.questions.len() == 1 && !first.questions[0].is_ranked() {
        let motion = Question::plain_motion(TITLES[0][1]);
        let ranking = Question { method: CountMethodId::InstantRunoff, options: CANDIDATES.to_vec(), ties_fail: false, ..motion };
        story.agenda[0].questions.push(ranking);
        *story = sensible(story.clone());
    }
    // A meeting's further item has its own arrangements.
    let is_ranking = |question: &Question| question.is_ranked() && TITLES.as_flattened().contains(&question.title);
    let found = story.agenda.iter().position(|rules| story.is_secret(rules) && rules.questions.iter().any(is_ranking));
    let Some(item) = found else { return };
    let Some(call) = story.steps.iter().position(|step| *step == Step::Open { item }) else { return };
    story.proxies.get_or_insert(Caps { most_held: 1, most_percent: None, either: false });
    let shared = dice.draw(draw::mind());
    for step in &mut story.steps {
        if let Step::Cast { item: on, caster: HOLDER, mind, .. } = step
            && *on == item
        {
            mind.clone_from(&shared);
        }
    }
    let hand = Hand::Office;
    let steps = [
        Step::Arrive { who: HOLDER, hand },
        Step::Leave { who: GRANTOR, hand },
        Step::Grant { who: GRANTOR, holder: HOLDER, hand },
        Step::Open { item },
        Step::Cast { item, who: HOLDER, caster: HOLDER, mind: shared.clone() },
        Step::Cast { item, who: GRANTOR, caster: HOLDER, mind: shared },
    ];
    story.steps.splice(call..=call, steps);
}
