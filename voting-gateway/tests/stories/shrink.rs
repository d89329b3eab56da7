//! Makes a story simpler. Its steps depend on the roll and on each other, so they are removed here, not by proptest's value trees.

use crate::draw::sensible;
use crate::story::{Audience, GUEST, Occasion, Procedure, Secrecy, Step, Story, Who};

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
    if story.has_trustees() {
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
async fn an_amendment_keeps_its_motion() {
    let fails = |story: &Story| story.steps.iter().any(|step| matches!(step, Step::MoveAmendment { .. }));
    let long = (0..).map(crate::weave::story_of).find(fails).unwrap();
    let short = simplest(long, async |story| fails(story)).await;
    assert_eq!(short.steps, [Step::MoveAmendment { item: 1 }]);
    assert_eq!((short.agenda.len(), short.title_of(crate::story::Matter::Item(0))), (2, crate::story::MOTION));
    assert_eq!(short.procedure, Procedure::default());
}
