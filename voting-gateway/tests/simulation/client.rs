//! A client on a bad line. It sends each attempt to either gateway, and repeats a request until it has an answer.

use std::cell::Cell;
use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;
use std::time::Duration;

use poem::Endpoint as _;
use serde_json::Value;
use tokio::time::sleep;

use super::fate::{Dice, Situation};
use super::oracle::{Answer, Exchange, Violation};
use super::requests::Request;
use super::world::{GATEWAYS, World};

/// The pause after a gateway has said to ask again.
const RETRY_AFTER: Duration = Duration::from_millis(200);
/// The pauses before a repetition. What the first attempt has submitted may or may not be recorded by then.
const PAUSES: [Duration; 2] = [Duration::ZERO, Duration::from_millis(15)];

/// What happens to an attempt.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Line {
    Sound,
    LosesAnswer,
    /// The gateway drops the request when it has waited this many times, as in a crash. What it has submitted stays under way.
    CutsOff(usize),
}

pub(super) struct Client<'a> {
    world: &'a World,
    dice: Dice,
    /// The greatest height that a gateway had when it answered.
    told: Cell<u64>,
}

impl<'a> Client<'a> {
    pub(super) fn new(world: &'a World, seed: u64) -> Self {
        Self { world, dice: Dice::new(seed, "client"), told: Cell::new(0) }
    }

    /// Sends a request at least twice: after a mishap, after an answer, or both times at once.
    pub(super) async fn send_repeatedly(&self, request: &Request) -> Result<Exchange, Violation> {
        let first = match self.dice.below(4) {
            0 => Line::Sound,
            1 => Line::LosesAnswer,
            2 => Line::CutsOff(1 + self.dice.below(4)),
            _ => {
                self.world.journal.note(Situation::RepeatedAtOnce, true);
                let (mut one, other) = tokio::try_join!(self.send(request), self.send_soon(request))?;
                one.answers.extend(other.answers);
                return Ok(one);
            }
        };
        let first = self.attempt(request, first).await?;
        sleep(*self.dice.pick(&PAUSES).unwrap()).await;
        let mut exchange = self.send(request).await?;
        exchange.answers.insert(0, first);
        Ok(exchange)
    }

    /// Like [`Self::send`], after about as long as a block takes, or less.
    pub(super) async fn send_soon(&self, request: &Request) -> Result<Exchange, Violation> {
        sleep(Duration::from_millis(self.dice.below(6) as u64)).await;
        self.send(request).await
    }

    /// Sends a request until it is done or refused.
    pub(super) async fn send(&self, request: &Request) -> Result<Exchange, Violation> {
        let mut answers = vec![self.attempt(request, Line::Sound).await?];
        while answers.last() == Some(&Answer::Unknown) {
            sleep(RETRY_AFTER).await;
            answers.push(self.attempt(request, Line::Sound).await?);
        }
        Ok(Exchange { step: request.step, is_one_request: request.is_identified(), answers })
    }

    async fn attempt(&self, request: &Request, line: Line) -> Result<Answer, Violation> {
        let (index, journal) = (self.dice.below(GATEWAYS), &self.world.journal);
        let gateway = &self.world.gateways[index];
        let behind = self.told.get().saturating_sub(gateway.height().0);
        journal.note(Situation::LaggingGatewayWasAsked, behind > 0);
        let lag = if behind > 0 { format!(", {behind} blocks behind an earlier answer") } else { String::new() };
        let write = |outcome: &str| journal.write(&format!("  {:?} at gateway-{index}{lag}: {outcome}", request.step));

        let waits = if let Line::CutsOff(waits) = line { waits } else { usize::MAX };
        let Some(mut response) = cut_off_after(waits, gateway.endpoint.get_response(self.encode(request))).await else {
            journal.note(Situation::RequestWasCutOff, true);
            write("cut off");
            self.world.expire_leases();
            return Ok(Answer::Unknown);
        };
        let (status, is_replayed) = (response.status().as_u16(), response.headers().contains_key("idempotent-replayed"));
        let body: Value = response.take_body().into_json().await.unwrap_or_default();
        let (code, detail) = (body["code"].as_str().filter(|_| status >= 400), body["detail"].as_str());
        let problem = code.zip(detail).map(|(code, detail)| format!(" {code}: {detail}")).unwrap_or_default();
        let (replayed, lost) = (if is_replayed { ", replayed" } else { "" }, if line == Line::LosesAnswer { ", lost" } else { "" });
        write(&format!("{status}{problem}{replayed}{lost}"));
        journal.note(Situation::ResponseWasReplayed, is_replayed);
        journal.note(Situation::AnswerWasLost, line == Line::LosesAnswer);
        self.told.set(self.told.get().max(gateway.height().0));
        match (status, code) {
            (500, _) => Err(Violation::InternalError),
            _ if line == Line::LosesAnswer => Ok(Answer::Unknown),
            (202 | 501.., _) => Ok(Answer::Unknown),
            (200..300, _) | (_, Some("already_done")) => Ok(Answer::Done),
            _ => Ok(Answer::Refused),
        }
    }

    fn encode(&self, Request { method, path, body, key, .. }: &Request) -> poem::Request {
        let mut request = poem::Request::builder().method(method.clone()).uri_str(path).content_type("application/json");
        if let Some(key) = key {
            request = request.header("idempotency-key", key);
        }
        request.header("authorization", format!("Bearer {}", self.world.token())).body(body.to_string())
    }
}

/// Drops a future when it has to wait for the `waits`-th time.
async fn cut_off_after<T>(mut waits: usize, future: impl Future<Output = T>) -> Option<T> {
    let mut future = pin!(future);
    poll_fn(|context| {
        let polled = future.as_mut().poll(context);
        waits -= 1;
        if polled.is_pending() && waits == 0 { Poll::Ready(None) } else { polled.map(Some) }
    })
    .await
}
