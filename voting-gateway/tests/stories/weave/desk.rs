//! Weaves the work of the organiser's desk into a few stories: nominations, a replacement, single members, a practice, corrections,
//! short links, a partner.
//!
//! It has dice of its own too. What takes long is rare, but not so rare that a long campaign would miss a pair.

use std::ops::Range;

use crate::campaign::Twin;
use crate::draw::{self, Dice};
use crate::story::{Desk, Matter, Secrecy, Step, Story};

pub(super) fn weave(story: Story, seed: u64) -> Story {
    let mut clerk = Clerk { story, dice: Dice::new("voting/test/desk", seed) };
    let has_late_voter = clerk.story.steps.iter().any(|step| matches!(step, Step::AddLate { .. }));
    let (has_nominations, adds_singly) = (clerk.dice.chance(0.12), clerk.dice.chance(0.3) && has_late_voter);
    clerk.story.desk = Desk { has_nominations, adds_singly, ..Desk::default() };
    let mut is_corrected = false;
    if clerk.dice.chance(0.1) && !clerk.story.is_meeting() {
        is_corrected = clerk.dice.chance(0.4);
        clerk.replace(is_corrected);
    }
    if clerk.dice.chance(0.08) {
        let (who, time) = (clerk.dice.draw(0..clerk.story.members.len()), clerk.some_time(0));
        clerk.story.steps.insert(time.end, Step::EditMember { who });
    }
    // The rarest features are among the proceedings.
    if clerk.dice.chance(if clerk.story.procedure.is_copied { 0.06 } else { 0.02 }) {
        let time = clerk.some_time(0);
        clerk.story.steps.insert(time.end, Step::Practise);
    }
    if clerk.dice.chance(if Twin::of(seed) == Some(Twin::Undisturbed) { 0.3 } else { 0.12 }) && !is_corrected {
        clerk.correct();
    }
    clerk.story.desk.has_short_links = clerk.dice.chance(0.12);
    // It takes a second server.
    if clerk.dice.chance(0.06) && clerk.story.secrecy == Secrecy::Server {
        clerk.story.secrecy = Secrecy::Partner;
    }
    clerk.story
}

struct Clerk {
    story: Story,
    dice: Dice,
}

impl Clerk {
    /// Returns the steps from the beginning of a year to some time in it, usually before an item closes.
    fn some_time(&mut self, item: usize) -> Range<usize> {
        let (steps, prefers_later_year, is_in_time) = (&self.story.steps, self.dice.chance(0.7), self.dice.chance(0.8));
        let later_year = steps.iter().rposition(|step| *step == Step::NextYear).map(|place| place + 1);
        let start = later_year.filter(|start| prefers_later_year && *start < steps.len()).unwrap_or(0);
        let is_end = |step: &Step| matches!(step, Step::Finish | Step::NextYear) || (is_in_time && *step == Step::Close { item });
        let end = steps[start..].iter().position(is_end).map_or(steps.len(), |length| start + length);
        start..self.dice.draw(start..=end)
    }

    /// One member votes while the replacement is a draft. Most of those who have voted then do so again, with a new mind.
    fn replace(&mut self, follows_correction: bool) {
        let (time, stops, mind) = (self.some_time(0), self.dice.chance(0.5), self.dice.draw(draw::mind()));
        let mut steps =
            vec![Step::PrepareReplacement { stops }, Step::Cast { item: 0, who: 0, caster: 0, mind }, Step::AnnounceReplacement];
        if follows_correction {
            let is_motion = self.story.agenda[0].questions[0].is_motion();
            steps.insert(0, if is_motion { Step::Correct { item: 0, takes_back: false } } else { Step::CorrectTitle });
        }
        for step in &self.story.steps[time.clone()] {
            if let Step::Cast { item, who, caster, .. } = *step
                && self.dice.chance(0.75)
            {
                steps.push(Step::Cast { item, who, caster, mind: self.dice.draw(draw::mind()) });
            }
        }
        self.story.steps.splice(time.end..time.end, steps);
    }

    /// Corrects the title, an item, or both.
    fn correct(&mut self) {
        let item: usize = self.dice.draw(0..self.story.agenda.len());
        let time = self.some_time(item);
        let (story, later) = (&self.story, &self.story.steps[time.end..]);
        let is_copied = story.procedure.is_copied && later.contains(&Step::NextYear);
        let is_redone = later.iter().any(|step| matches!(step, Step::Again { .. } | Step::PrepareReplacement { .. }));
        let is_motion = story.agenda[item].questions[0].is_motion();
        let has_amendments = story.agenda[item..].iter().take(2).any(|rules| rules.is_amendment);
        // A later ballot inherits a correction, and the model knows only one name for a candidate and one text for a meeting's motion.
        let is_declared =
            story.steps.iter().any(|step| matches!(step, Step::Decide { matter, .. } if *matter == Matter::Item(item)));
        let may_need_new_vote = is_declared && story.steps.contains(&Step::OpenEarly { item });
        let takes_back = !is_motion && (is_copied || may_need_new_vote || (is_redone && !story.is_meeting()));
        let is_possible = !(has_amendments || (is_motion && is_copied));
        let corrects_item = self.dice.chance(0.75) && is_possible;
        if corrects_item {
            self.story.steps.insert(time.end, Step::Correct { item, takes_back });
        }
        if !corrects_item || self.dice.chance(0.2) {
            let time = self.some_time(item);
            self.story.steps.insert(time.end, Step::CorrectTitle);
        }
    }
}
