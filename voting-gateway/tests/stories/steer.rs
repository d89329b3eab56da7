//! Tells which features a seed's story would bring together, by letting the model alone go through it.
//!
//! That takes far less time than playing it. So a campaign can look through many seeds for the pairs that chance has left out.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::Digest;

use crate::model::count::Decision;
use crate::model::standing::Tally;
use crate::model::{Model, Phase, Ruling};
use crate::pairs::{Feature, Meetings, Used};
use crate::story::{Keep, Step, Story};

/// A lot can break a story's promise. A pair that has not met after so many is given up, so that it cannot make a campaign endless.
const TRIES_PER_PAIR: u32 = 12;

/// The possible pairs that have not met, each with the number of stories that may still be played for it.
pub(crate) struct Wanted(BTreeMap<(Feature, Feature), u32>);

/// One year of a story, without a server.
#[derive(Clone)]
struct Rehearsal<'a> {
    model: Model<'a>,
    used: Used,
    /// The model at each count, and the item.
    counted: Vec<(Model<'a>, usize)>,
}

impl Default for Wanted {
    fn default() -> Self {
        Self(Meetings::default().possible().into_iter().map(|(_, one, other)| ((one, other), TRIES_PER_PAIR)).collect())
    }
}

impl Wanted {
    pub(crate) fn pairs(&self) -> usize {
        self.0.len()
    }

    /// Takes out the pairs that have met in these questions.
    pub(crate) fn note(&mut self, questions: &[BTreeSet<Feature>]) {
        self.0.retain(|pair, _| !have(questions, *pair));
    }

    /// Whether a story that promises these questions is worth playing. That uses up one try of each pair that it promises.
    pub(crate) fn try_for(&mut self, questions: &[BTreeSet<Feature>]) -> bool {
        let mut is_worth_it = false;
        self.0.retain(|pair, tries| {
            if have(questions, *pair) {
                is_worth_it = true;
                *tries -= 1;
            }
            *tries > 0
        });
        is_worth_it
    }
}

fn have(questions: &[BTreeSet<Feature>], (one, other): (Feature, Feature)) -> bool {
    questions.iter().any(|features| features.contains(&one) && features.contains(&other))
}

/// Returns the features of each question that the story is likely to decide. Lots and held figures are only guessed at.
pub(crate) fn promised_by(story: &Story) -> Vec<BTreeSet<Feature>> {
    let mut year = Rehearsal { model: Model::of(story), used: Used::default(), counted: Vec::new() };
    let mut features = Vec::new();
    if year.model.ruling_on_announcing() != Ruling::Allowed {
        return features;
    }
    let mut backup = None;
    for step in &story.steps {
        match step {
            Step::BackUp => backup = Some(year.clone()),
            Step::Restore => {
                if let Some(earlier) = backup.take_if(|earlier| year.model.may_go_back_to(&earlier.model)) {
                    year = earlier;
                    year.take(step);
                }
            }
            Step::Finish => year.finish(),
            Step::NextYear => {
                year.finish();
                backup = None;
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
            Step::Again { item, keep } => self.hold_again(item, keep),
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
        for place in 0..vote.rules.questions.len() {
            let outcome = self.model.outcome(vote, place, Digest::ZERO);
            let decision = outcome.decision.unwrap_or(Decision::Withheld);
            tallies.push(Tally { decision, people: Vec::new(), has_ballots: outcome.ballots > 0 });
        }
        let is_held = self.model.must_be_held(vote).unwrap_or(true);
        self.counted.push((self.model.clone(), item));
        self.model.note_count(item, Digest::ZERO, tallies, is_held);
    }

    fn hold_again(&mut self, item: usize, keep: Keep) {
        if let Some(run_off) = self.model.run_offs(item).first() {
            self.used.note(Some(item), Feature::RunOff);
            self.model.hold_again(item, vec![run_off.among(run_off.options(keep).unwrap())], vec![Vec::new()]);
        } else {
            let vote = self.model.votes[item].clone();
            self.used.note(Some(item), Feature::Repeat);
            self.model.hold_again(item, vote.rules.questions, vote.withdrawn);
        }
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

/// `VOTING_STORY_REHEARSALS` gives a number of seeds, to see without a server which pairs are rare.
#[test]
fn the_usual_seeds_promise_every_feature() {
    let seeds = std::env::var("VOTING_STORY_REHEARSALS").map_or(crate::USUAL_SEEDS, |number| 0..number.parse().unwrap());
    let mut meetings = Meetings::default();
    for seed in seeds {
        meetings.add_story(&promised_by(&crate::weave::story_of(seed)));
    }
    for (stories, one, other) in meetings.possible().into_iter().take(50) {
        println!("{stories} promise {one} with {other}");
    }
    assert_eq!(meetings.unused(), []);
}

#[test]
fn a_pair_is_wanted_until_it_meets_or_its_tries_are_used_up() {
    let mut wanted = Wanted::default();
    let met = [[Feature::Paper, Feature::Proxies].into()];
    wanted.note(&met);
    assert!(!wanted.try_for(&met));
    assert!(!wanted.try_for(&[[Feature::Election, Feature::Meeting].into()]));
    assert!(!wanted.try_for(&[[Feature::Motion].into(), [Feature::Paper].into()]));
    let promised = [[Feature::Motion, Feature::Paper].into()];
    assert_eq!((0..100).filter(|_| wanted.try_for(&promised)).count(), TRIES_PER_PAIR as usize);
}
