//! What is stored about an endpoint, and the rules of its queue. Nothing here does I/O, or reads a clock.
//!
//! The events of one election form a *line*, and so do those of a meeting and its votes. Only the first of a line is tried, so they
//! arrive in order, and an event that the receiver cannot handle delays no other election.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_api::{WebhookAttempt, WebhookPayload};
use voting_core::time::Timestamp;

use crate::events::Mark;

/// The deliveries that an endpoint keeps. A further one replaces the oldest, even if that still waits.
pub(crate) const MAX_DELIVERIES: u64 = 1_000;
/// The pause after each failed attempt, as the specification suggests: ten attempts in about three days.
const PAUSES: [Duration; 9] = [
    Duration::from_secs(5),
    Duration::from_mins(5),
    Duration::from_mins(30),
    Duration::from_hours(2),
    Duration::from_hours(5),
    Duration::from_hours(10),
    Duration::from_hours(14),
    Duration::from_hours(20),
    Duration::from_hours(24),
];
/// The longest pause that a receiver can ask for.
const MAX_RETRY_AFTER: Duration = Duration::from_hours(24);
/// No pause is this long. An attempt that is further ahead was planned by a clock that has since been set back.
const MAX_PAUSE: Duration = Duration::from_hours(27);
/// How long an attempt keeps other gateways from making the same one. It is longer than any attempt takes.
const CLAIM: Duration = Duration::from_secs(30);
/// After this many failures, which take about half an hour, the receiver is not merely restarting.
const FAILURES_OF_A_TROUBLE: usize = 4;
/// The status with which a receiver asks for no more webhooks.
const GONE: u16 = 410;

/// The last act that an endpoint was given, by the number of its chain.
pub(crate) type Marks = BTreeMap<u16, Mark>;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Endpoint {
    pub(crate) id: String,
    /// Its encrypted [`Destination`](crate::destination::Destination).
    pub(crate) sealed: String,
    pub(crate) created_at: Timestamp,
    pub(crate) marks: Marks,
    pub(crate) is_disabled: bool,
    /// Whether a delivery has run out of attempts, and none has succeeded since.
    has_given_up: bool,
    /// The number of the newest delivery. They are numbered from 1.
    pub(crate) newest: u64,
    /// The deliveries that will be tried, the oldest first.
    waiting: Vec<Waiting>,
    pub(crate) last_attempt: Option<WebhookAttempt>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Waiting {
    number: u64,
    line: String,
    due: Timestamp,
    failures: usize,
}

/// One event for one endpoint.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Delivery {
    pub(crate) number: u64,
    /// The `webhook-id`.
    pub(crate) id: String,
    pub(crate) payload: WebhookPayload,
    pub(crate) attempts: u32,
    pub(crate) is_delivered: bool,
    pub(crate) last_attempt: Option<WebhookAttempt>,
}

/// How an attempt has ended.
pub(crate) struct Outcome {
    pub(crate) attempt: WebhookAttempt,
    /// The pause that the receiver has asked for.
    pub(crate) retry_after: Duration,
}

impl Endpoint {
    pub(crate) fn new(id: String, sealed: String, created_at: Timestamp, marks: Marks) -> Self {
        Self { id, sealed, created_at, marks, ..Self::default() }
    }

    /// Switches it on again. It does not get the events that it has missed.
    pub(crate) fn enable(&mut self, marks: &Marks) {
        if self.is_disabled {
            self.is_disabled = false;
            self.marks.clone_from(marks);
        }
    }

    /// Numbers a delivery that is not queued.
    pub(crate) fn add(&mut self, id: String, payload: WebhookPayload) -> Delivery {
        self.newest += 1;
        let (oldest, before) = (self.oldest(), self.waiting.len());
        self.waiting.retain(|waiting| waiting.number >= oldest);
        self.has_given_up |= self.waiting.len() < before;
        Delivery { number: self.newest, id, payload, attempts: 0, is_delivered: false, last_attempt: None }
    }

    /// Numbers a delivery, and puts it at the end of its line.
    pub(crate) fn queue(&mut self, id: String, payload: WebhookPayload, now: Timestamp) -> Delivery {
        let line = payload.data.meeting.as_ref().or(payload.data.election.as_ref()).cloned().unwrap_or_default();
        let delivery = self.add(id, payload);
        self.waiting.push(Waiting { number: delivery.number, line, due: now, failures: 0 });
        delivery
    }

    /// Returns the number of the oldest delivery that is kept.
    pub(crate) const fn oldest(&self) -> u64 {
        self.newest.saturating_sub(MAX_DELIVERIES) + 1
    }

    /// Returns the delivery that should be tried now.
    pub(crate) fn due(&self, now: Timestamp) -> Option<u64> {
        self.first_of_lines().find(|first| first.due <= now || first.due.since(now) > MAX_PAUSE).map(|first| first.number)
    }

    /// Takes the due delivery for one attempt. If its outcome is never noted, it becomes due again.
    pub(crate) fn claim(&mut self, now: Timestamp) -> Option<u64> {
        let number = self.due(now)?;
        self.waiting.iter_mut().find(|waiting| waiting.number == number)?.due = now.saturating_add(CLAIM);
        Some(number)
    }

    /// Notes the outcome of any attempt.
    pub(crate) fn note(&mut self, number: u64, attempt: &WebhookAttempt) {
        self.last_attempt = Some(attempt.clone());
        if attempt.delivered {
            self.has_given_up = false;
            self.forget(number);
        } else if attempt.status == Some(GONE) {
            self.is_disabled = true;
            self.waiting.clear();
        }
    }

    /// Plans the next attempt after a failure, or gives up. The random `jitter` changes the pause by up to a tenth.
    pub(crate) fn postpone(&mut self, number: u64, retry_after: Duration, now: Timestamp, jitter: u8) {
        let Some(waiting) = self.waiting.iter_mut().find(|waiting| waiting.number == number) else { return };
        if let Some(pause) = PAUSES.get(waiting.failures) {
            let pause = *pause * (900 + u32::from(jitter) * 200 / 255) / 1_000;
            waiting.due = now.saturating_add(pause.max(retry_after.min(MAX_RETRY_AFTER)));
            waiting.failures += 1;
        } else {
            self.has_given_up = true;
            self.forget(number);
        }
    }

    /// Ends all pauses, because the receiver is known to be back.
    pub(crate) fn hurry(&mut self, now: Timestamp) {
        for waiting in self.waiting.iter_mut().filter(|waiting| waiting.failures > 0) {
            waiting.due = now;
        }
    }

    /// Ends all pauses and starts the attempts afresh, because the receiver has started again. It may not be listening yet, and a
    /// failure must not lead to an even longer pause.
    pub(crate) fn restart(&mut self, now: Timestamp) {
        self.hurry(now);
        for waiting in &mut self.waiting {
            waiting.failures = 0;
        }
    }

    pub(crate) fn forget(&mut self, number: u64) {
        self.waiting.retain(|waiting| waiting.number != number);
    }

    /// Whether an administrator should look at it.
    pub(crate) fn keeps_failing(&self) -> bool {
        !self.is_disabled && (self.has_given_up || self.waiting.iter().any(|waiting| waiting.failures >= FAILURES_OF_A_TROUBLE))
    }

    pub(crate) fn waiting_count(&self) -> usize {
        self.waiting.len()
    }

    pub(crate) fn is_waiting(&self, number: u64) -> bool {
        self.waiting.iter().any(|waiting| waiting.number == number)
    }

    /// Returns when a delivery is tried next, unless it waits for an earlier one.
    pub(crate) fn next_attempt(&self, number: u64) -> Option<Timestamp> {
        self.first_of_lines().find(|first| first.number == number).map(|first| first.due)
    }

    fn first_of_lines(&self) -> impl Iterator<Item = &Waiting> {
        let mut lines = BTreeSet::new();
        self.waiting.iter().filter(move |waiting| lines.insert(waiting.line.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn start() -> Timestamp {
        "2026-05-01T08:00:00Z".parse().unwrap()
    }

    fn with_events_of(elections: &[&str]) -> Endpoint {
        let mut endpoint = Endpoint::default();
        for election in elections {
            let mut payload = WebhookPayload::new(String::new(), String::new());
            payload.data.election = Some((*election).to_owned());
            endpoint.queue(String::new(), payload, start());
        }
        endpoint
    }

    #[test]
    fn a_failure_delays_only_the_later_events_of_its_election() {
        let (mut endpoint, now) = (with_events_of(&["a", "a", "b"]), start());
        assert_eq!([endpoint.claim(now), endpoint.claim(now), endpoint.claim(now)], [Some(1), Some(3), None]);
        assert_eq!(endpoint.due(now.saturating_add(CLAIM)), Some(1), "the gateway that claimed it may have crashed");
        endpoint.note(1, &WebhookAttempt::answered(String::new(), 204));
        assert_eq!(endpoint.due(now), Some(2));
    }

    #[test]
    fn ten_attempts_take_about_three_days_and_then_the_line_goes_on() {
        for (jitter, hours) in [(0, 68), (255, 83)] {
            let (mut endpoint, mut now, mut troubles) = (with_events_of(&["a", "a"]), start(), Vec::new());
            while let Some(due) = endpoint.next_attempt(1) {
                now = due;
                endpoint.postpone(1, Duration::ZERO, now, jitter);
                troubles.push(endpoint.keeps_failing());
            }
            assert_eq!(now.since(start()).as_secs() / 3_600, hours);
            assert_eq!(troubles, [false, false, false, true, true, true, true, true, true, true]);
            assert_eq!(endpoint.due(now), Some(2));
            endpoint.note(2, &WebhookAttempt::answered(String::new(), 200));
            assert!(!endpoint.keeps_failing());
        }
    }

    #[test]
    fn neither_a_receiver_nor_a_wrong_clock_can_pause_a_delivery_for_good() {
        let mut endpoint = with_events_of(&["a"]);
        endpoint.postpone(1, Duration::MAX, start(), 0);
        assert_eq!(endpoint.next_attempt(1), Some(start().saturating_add(MAX_RETRY_AFTER)));
        assert_eq!((endpoint.due(start()), endpoint.due(Timestamp::default())), (None, Some(1)));
    }

    #[test]
    fn the_oldest_delivery_makes_room() {
        let endpoint = with_events_of(&["a"; 1_002]);
        assert_eq!((endpoint.oldest(), endpoint.waiting_count(), endpoint.due(start())), (3, 1_000, Some(3)));
        assert!(endpoint.keeps_failing());
    }

    #[test]
    fn a_receiver_that_starts_again_gets_its_events_at_once_or_after_the_shortest_pause() {
        let (mut endpoint, now) = (with_events_of(&["a"]), start());
        for _ in 0..3 {
            endpoint.postpone(1, Duration::ZERO, now, 0);
        }
        endpoint.restart(now);
        assert_eq!(endpoint.claim(now), Some(1));
        endpoint.postpone(1, Duration::ZERO, now, 0);
        assert_eq!(endpoint.due(now.saturating_add(PAUSES[0])), Some(1));
    }
}
