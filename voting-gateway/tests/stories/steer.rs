//! Tells which features a seed's story would bring together, by letting the model alone go through it.
//!
//! That takes far less time than playing it. So a campaign can look through many seeds for the pairs that chance has left out.

use std::collections::BTreeSet;

use voting_core::Digest;

use crate::model::count::Decision;
use crate::model::standing::Tally;
use crate::model::{Model, Phase, Ruling};
use crate::pairs::{Feature, Used};
use crate::story::{Step, Story};

/// One year of a story, without a server.
struct Rehearsal<'a> {
    model: Model<'a>,
    used: Used,
    /// The model at each count, and the item.
    counted: Vec<(Model<'a>, usize)>,
}

/// Returns the features of each question that the story is likely to decide. Lots, restores and run-offs are only guessed at.
pub(crate) fn promised_by(story: &Story) -> Vec<BTreeSet<Feature>> {
    let mut year = Rehearsal { model: Model::of(story), used: Used::default(), counted: Vec::new() };
    let mut features = Vec::new();
    if year.model.ruling_on_announcing() != Ruling::Allowed {
        return features;
    }
    for step in &story.steps {
        match step {
            Step::Finish => year.finish(),
            Step::NextYear => {
                year.finish();
                year.used.note_copy(story);
                features.extend(year.features());
                year = Rehearsal { model: year.model.next_year(), used: year.used.next_year(), counted: Vec::new() };
            }
            step => year.take(step),
        }
    }
    year.finish();
    features.extend(year.features());
    features
}

impl Rehearsal<'_> {
    fn take(&mut self, step: &Step) {
        if self.model.ruling(step) != Ruling::Allowed {
            return;
        }
        self.used.note_step(&self.model, step);
        self.model.apply(step);
        match *step {
            Step::Count { item } => self.count(item),
            Step::Close { item } if !self.model.count_needs_people(item) => self.count(item),
            Step::Again { item, .. } => self.hold_again(item),
            Step::AnnounceReplacement => {
                let vote = self.model.votes[0].clone();
                self.model.replace(vote.rules.questions, vote.withdrawn);
            }
            _ => {}
        }
    }

    fn count(&mut self, item: usize) {
        let vote = &self.model.votes[item];
        if vote.phase != Phase::Closed {
            return;
        }
        if !self.model.has_result(vote) {
            self.model.votes[item].phase = Phase::Cancelled;
            return;
        }
        let mut tallies = Vec::new();
        let mut run_off = None;
        for (place, question) in vote.rules.questions.iter().enumerate() {
            let outcome = self.model.outcome(vote, place, Digest::ZERO);
            let decision = outcome.decision.unwrap_or(Decision::Withheld);
            let has_open_seat = matches!(&decision, Decision::Seats(seats) if seats.values().sum::<u16>() < question.seats);
            if has_open_seat && outcome.ballots > 0 && !question.is_motion() && !question.apportions() && !question.own.has_default
            {
                run_off = run_off.or(Some((place, true)));
            }
            tallies.push(Tally { decision, people: Vec::new(), has_ballots: outcome.ballots > 0 });
        }
        let question = &vote.rules.questions[0];
        let is_tied = question.ties_fail && run_off.is_some_and(|(place, _)| place == 0);
        let tie = is_tied.then(|| (vote.people(0), usize::from(question.seats)));
        self.counted.push((self.model.clone(), item));
        self.model.note_count(item, Digest::ZERO, tallies, false);
        self.model.votes[item].offers.run_off = run_off;
        self.model.votes[item].offers.tie = tie;
    }

    fn hold_again(&mut self, item: usize) {
        let vote = self.model.votes[item].clone();
        self.used.note(Some(item), if vote.offers.run_off.is_some() { Feature::RunOff } else { Feature::Repeat });
        self.model.hold_again(item, vote.rules.questions, vote.withdrawn);
    }

    fn finish(&mut self) {
        for item in 0..self.model.votes.len() {
            self.take(&Step::Close { item });
            self.count(item);
        }
        if self.model.story.is_meeting() {
            self.take(&Step::CloseMeeting);
        }
    }

    fn features(&self) -> Vec<BTreeSet<Feature>> {
        self.used.in_questions(&self.model, self.counted.iter().map(|(model, item)| (model, *item, Digest::ZERO)))
    }
}

#[test]
fn the_usual_seeds_promise_every_feature() {
    let mut meetings = crate::pairs::Meetings::default();
    for seed in crate::USUAL_SEEDS {
        meetings.add_story(&promised_by(&crate::weave::story_of(seed)));
    }
    assert_eq!(meetings.unused(), []);
}
