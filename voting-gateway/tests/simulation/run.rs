//! Plays the story of one seed, and asks the oracle after every step.

use std::time::Duration;

use tokio::time::{Instant, sleep};
use voting_core::election::Phase;

use super::client::Client;
use super::fate::{Dice, Situation};
use super::model::{Facts, Kind, Model, Step, Validity};
use super::oracle::{self, Answer, Violation};
use super::requests::{Request, Translator};
use super::story;
use super::world::World;

/// How long the gateway on duty may take to count a secret election after its close.
const COUNT_WAIT: Duration = Duration::from_secs(10);

pub(super) struct Run<'a> {
    world: &'a World,
    client: Client<'a>,
    dice: Dice,
    model: Model,
    translator: Translator,
    /// The requests that have taken a step.
    taken: Vec<Request>,
}

impl<'a> Run<'a> {
    pub(super) fn new(world: &'a World, seed: u64) -> Self {
        world.reseed(seed);
        world.journal.begin_story();
        let kind = story::kind_of(seed);
        let (model, translator) = (Model::new(kind), Translator::new(seed, kind, &world.ledger()));
        Self { world, client: Client::new(world, seed), dice: Dice::new(seed, "story"), model, translator, taken: Vec::new() }
    }

    pub(super) async fn play(&mut self) -> Result<(), Violation> {
        loop {
            let steps = story::next_steps(&self.model, &self.dice);
            if steps.is_empty() {
                break;
            }
            self.world.stir();
            self.take(&steps).await?;
            if self.dice.one_in(3) {
                self.repeat_earlier().await?;
            }
        }
        self.world.settle().await;
        oracle::judge_end(&self.model, &self.facts())
    }

    /// Describes the model and the ledger, for the report of a violation.
    pub(super) fn describe(&self) -> String {
        format!("model, before the last step: {:?}\nledger: {:?}", self.model.facts, self.facts())
    }

    async fn take(&mut self, steps: &[Step]) -> Result<(), Violation> {
        let (journal, ledger) = (&self.world.journal, self.world.ledger());
        let mut requests = Vec::new();
        for step in steps {
            let request = self.translator.request(*step, &ledger);
            let request = request.without_key().filter(|_| self.dice.one_in(4)).unwrap_or(request);
            let (validity, key) = (self.model.validity(*step), if request.is_identified() { "" } else { ", without a key" });
            journal.write(&format!("{step:?} is {validity:?}{key}"));
            journal.note(Situation::RepeatedWithoutKey, !request.is_identified() && steps.len() == 1);
            requests.push(request);
        }
        let exchanges = if let [one, other] = requests.as_slice() {
            journal.note(Situation::StepsRaced, true);
            // Not repeated yet: a refused request runs anew, and the other step may have made it valid.
            let (one, other) = tokio::try_join!(self.client.send_soon(one), self.client.send_soon(other))?;
            vec![one, other]
        } else {
            vec![self.client.send_repeatedly(&requests[0]).await?]
        };
        self.await_count().await;
        let after = oracle::judge(&self.model, &exchanges, &self.facts())?;

        let done = requests.into_iter().zip(&exchanges).filter(|(_, exchange)| exchange.answers.contains(&Answer::Done));
        self.taken.extend(done.map(|(request, _)| request));
        let is_valid = self.model.validity(steps[0]) == Validity::Valid;
        journal.note(Situation::InvalidStepWasRefused, !is_valid);
        journal.note(Situation::VoteWasRepeated, is_valid && matches!(steps[0], Step::RepeatVote(_)));
        journal.note(Situation::ResultWasHeld, after.kind == Kind::Secret && after.phase() == Some(Phase::Tallied));
        self.model = after;
        Ok(())
    }

    /// Sends a request again that has succeeded some steps ago.
    async fn repeat_earlier(&self) -> Result<(), Violation> {
        let Some(earlier) = self.dice.pick(&self.taken) else { return Ok(()) };
        let request = earlier.without_key().filter(|_| self.dice.one_in(3)).unwrap_or_else(|| earlier.clone());
        // A member who has left may well be checked in again.
        if !request.is_identified() && self.model.validity(request.step) == Validity::Valid {
            return Ok(());
        }
        let key = if request.is_identified() { "" } else { ", without a key" };
        self.world.journal.write(&format!("{:?} once more{key}", request.step));
        self.world.journal.note(Situation::RepeatedLater, true);
        let repetition = self.client.send(&request).await?;
        oracle::judge_repetition(&self.model, &repetition, &self.facts())
    }

    /// The close of a secret election may leave the count to the gateway on duty.
    async fn await_count(&self) {
        let until = Instant::now() + COUNT_WAIT;
        while self.model.kind == Kind::Secret && self.facts().phases == [Phase::Closed] && Instant::now() < until {
            sleep(COUNT_WAIT / 100).await;
        }
    }

    fn facts(&self) -> Facts {
        self.translator.facts(&self.world.ledger())
    }
}
