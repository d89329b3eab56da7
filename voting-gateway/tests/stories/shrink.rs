//! Makes a story simpler. Its steps depend on the roll and on each other, so they are removed here, not by proptest's value trees.

use crate::draw::sensible;
use crate::story::own_rules::OwnRules;
use crate::story::{Audience, GUEST, Occasion, Procedure, Secrecy, Step, Story, Who};

/// Each of these drops some of a question's own rules.
const WITHOUT_A_RULE: [fn(&mut OwnRules); 18] = [
    |own| *own = OwnRules::default(),
    |own| own.has_maximum = false,
    |own| own.minimum = None,
    |own| own.has_one_office = false,
    |own| own.has_named_seats = false,
    |own| own.substitutes = 0,
    |own| own.has_spare_seat = false,
    |own| own.quorum = None,
    |own| own.needs_youth = false,
    |own| own.needs_both_units = false,
    |own| own.ties = None,
    |own| own.is_yes_no = false,
    |own| own.has_total = false,
    |own| own.has_people = false,
    |own| own.open_lists = None,
    |own| own.has_default = false,
    |own| own.recounts = false,
    |own| own.method = None,
];

/// Makes one change after the other, until the story would pass with any further one.
pub(crate) async fn simplest(mut story: Story, mut still_fails: impl AsyncFnMut(&Story) -> bool) -> Story {
    loop {
        let (before, mut tried) = (story.clone(), 0);
        while let Some(candidate) = simpler(&story).into_iter().nth(tried) {
            if still_fails(&candidate).await {
                story = candidate;
            } else {
                tried += 1;
            }
        }
        if story == before {
            return story;
        }
    }
}

/// Lists the stories that are one change simpler, those with the largest changes first.
fn simpler(story: &Story) -> Vec<Story> {
    let mut all = Vec::new();
    let mut change = |edit: &dyn Fn(&mut Story)| {
        let mut changed = story.clone();
        edit(&mut changed);
        all.push(sensible(changed));
    };
    let steps = story.steps.len();
    for length in [16, 4, 1] {
        for end in (1..=steps).rev().step_by(length) {
            change(&|story| drop(story.steps.drain(end.saturating_sub(length)..end)));
        }
    }
    if story.members.len() > 3 {
        (0..story.members.len()).rev().for_each(|who| change(&|story| remove_member(story, who)));
    }
    if story.agenda.len() > 1 {
        // A motion can go only after its amendments.
        let is_amended = |item: usize| (item + 1..story.agenda.len()).any(|other| story.motion_of(other) == item);
        (0..story.agenda.len()).filter(|item| !is_amended(*item)).for_each(|item| change(&|story| remove_item(story, item)));
    }
    change(&|story| story.secrecy = Secrecy::Open);
    if story.is_guarded() {
        change(&|story| story.secrecy = Secrecy::Server);
    }
    change(&|story| story.is_members_only = false);
    change(&|story| story.procedure = Procedure::default());
    change(&|story| story.procedure.has_place = false);
    change(&|story| story.procedure.has_casting_vote = false);
    change(&|story| story.procedure.second_call = None);
    change(&|story| story.procedure.has_representative = false);
    change(&|story| story.procedure.is_copied = false);
    change(&|story| story.desk.has_nominations = false);
    change(&|story| story.desk.adds_singly = false);
    change(&|story| story.desk.allows_striking = false);
    change(&|story| story.desk.has_short_links = false);
    change(&|story| story.desk.drops_labels = false);
    change(&|story| story.desk.fills_vacancies = false);
    change(&|story| story.proxies = None);
    change(&|story| story.proxies.iter_mut().for_each(|caps| caps.most_percent = None));
    change(&|story| match &mut story.occasion {
        Occasion::Election { has_fixed_times } => *has_fixed_times = false,
        Occasion::Meeting { quorum } => *quorum = None,
    });
    change(&|story| story.members.iter_mut().for_each(|member| member.hundredths = 100));
    change(&|story| story.members.iter_mut().for_each(|member| member.is_youth = false));
    change(&|story| story.members.iter_mut().for_each(|member| member.is_namesake = false));
    change(&|story| story.members.iter_mut().for_each(|member| member.has_address = true));
    change(&|story| story.members.iter_mut().for_each(|member| member.is_forgotten = false));
    for (at, item) in story.agenda.iter().enumerate().filter(|(_, item)| !item.is_amendment) {
        change(&|story| story.agenda[at].questions.truncate(1));
        change(&|story| story.agenda[at].paper = None);
        change(&|story| story.agenda[at].allows_revoting = false);
        change(&|story| story.agenda[at].is_by_name = false);
        change(&|story| story.agenda[at].is_from_the_floor = false);
        for place in 0..item.questions.len() {
            for drop_rule in WITHOUT_A_RULE {
                change(&|story| drop_rule(&mut story.agenda[at].questions[place].own));
            }
            change(&|story| story.agenda[at].questions[place].text = "");
            change(&|story| story.agenda[at].questions[place].majority = None);
            change(&|story| story.agenda[at].questions[place].quorum = 0);
            change(&|story| story.agenda[at].questions[place].seats = 1);
            change(&|story| story.agenda[at].questions[place].ties_fail = false);
            change(&|story| story.agenda[at].questions[place].is_by_head = false);
            change(&|story| story.agenda[at].questions[place].audience = Audience::Everyone);
            change(&|story| story.agenda[at].questions[place].options.truncate(2));
        }
    }
    all.retain(|changed| changed != story);
    all
}

fn remove_member(story: &mut Story, gone: Who) {
    story.members.remove(gone);
    story.steps.retain_mut(|step: &mut Step| {
        let mut stays = true;
        step.visit_members(|who| {
            stays &= *who != gone;
            *who -= usize::from(*who > gone && *who != GUEST);
        });
        stays
    });
}

fn remove_item(story: &mut Story, gone: usize) {
    story.agenda.remove(gone);
    story.steps.retain_mut(|step| {
        let Some(item) = step.item_mut() else { return true };
        let stays = *item != gone;
        *item -= usize::from(*item > gone);
        stays
    });
}

#[tokio::test]
async fn a_story_shrinks_to_what_makes_it_fail() {
    let fails = |story: &Story| {
        let granted = story.steps.iter().position(|step| matches!(step, Step::Grant { .. }));
        granted.is_some_and(|at| story.steps[at..].iter().any(|step| matches!(step, Step::Again { .. })))
    };
    let long = (0..).map(crate::draw::story_of).find(|story| fails(story) && story.members.len() > 5).unwrap();
    let short = simplest(long, async |story| fails(story)).await;
    assert!(matches!(short.steps[..], [Step::Grant { .. }, Step::Again { .. }]), "{short:?}");
    assert_eq!((short.members.len(), short.agenda.len(), short.secrecy), (3, 1, Secrecy::Open));
}

#[tokio::test]
async fn a_story_keeps_only_the_own_rule_that_makes_it_fail() {
    let fails = |story: &Story| story.questions().any(|question| question.own.is_yes_no);
    let has_more = |story: &Story| story.questions().any(|question| question.own.is_yes_no && question.own.has_maximum);
    let long = (0..).map(crate::weave::story_of).find(has_more).unwrap();
    let short = simplest(long, async |story| fails(story)).await;
    let left: Vec<_> = short.questions().map(|question| question.own.clone()).filter(|own| !own.are_none()).collect();
    assert_eq!(left, [OwnRules { is_yes_no: true, ..OwnRules::default() }]);
}

#[tokio::test]
async fn an_amendment_keeps_its_motion() {
    let fails = |story: &Story| story.steps.iter().any(|step| matches!(step, Step::MoveAmendment { .. }));
    let long = (0..).map(crate::weave::story_of).find(fails).unwrap();
    let short = simplest(long, async |story| fails(story)).await;
    assert_eq!(short.steps, [Step::MoveAmendment { item: 1 }]);
    assert_eq!((short.agenda.len(), short.title_of(crate::story::Matter::Item(0))), (2, crate::story::MOTION));
    assert_eq!(short.procedure, Procedure::default());
}
