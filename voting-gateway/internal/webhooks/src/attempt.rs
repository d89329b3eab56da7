//! Attempts at a delivery, when it is due or when an administrator asks, and the notes of their outcomes.

use std::time::Duration;

use tokio::sync::SemaphorePermit;
use tracing::warn;
use voting_api::codes::Code;
use voting_api::{WebhookDelivery, WebhookPayload};
use voting_client::webhook::TEST_TYPE;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;

use crate::endpoint::{Delivery, Endpoint, Outcome};
use crate::service::Webhooks;
use crate::{events, post};

/// Why an attempt is made.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Occasion {
    /// A failure uses up one of the delivery's attempts.
    Due,
    /// A failure changes no plan. A success shows that the receiver is back.
    ByHand,
}

impl Webhooks {
    /// Sends a test event once, and returns its outcome.
    pub async fn send_test(&self, id: &str) -> Result<WebhookDelivery, Problem> {
        let _turn = self.turn_by_hand()?;
        let event = events::id_from(&[&random_bytes::<16>().map_err(Problem::internal)?]);
        let payload = WebhookPayload::new(TEST_TYPE.to_owned(), self.clock.now().to_string());
        let (endpoint, mut added) =
            self.storage.change(id, |endpoint| Ok(vec![endpoint.add(event.clone(), payload.clone())])).await?;
        let delivery = added.pop().ok_or(Code::UnknownDelivery)?;
        self.attempt(&endpoint, delivery, Occasion::ByHand).await
    }

    /// Sends a delivery once more, whatever its state and its place in the line, and returns its outcome.
    pub async fn retry(&self, id: &str, number: u64) -> Result<WebhookDelivery, Problem> {
        let _turn = self.turn_by_hand()?;
        let (endpoint, _) = self.storage.endpoint(id).await?;
        let kept = self.storage.delivery(id, number).await?.filter(|_| (endpoint.oldest()..=endpoint.newest).contains(&number));
        let delivery = kept.ok_or(Code::UnknownDelivery)?;
        self.attempt(&endpoint, delivery, Occasion::ByHand).await
    }

    /// Tries the delivery that is due, unless another gateway has claimed it.
    pub(crate) async fn attempt_due(&self, id: &str) -> Result<(), Problem> {
        let mut claimed = None;
        let claim = |endpoint: &mut Endpoint| {
            claimed = endpoint.claim(self.clock.now());
            Ok::<_, Problem>(Vec::new())
        };
        let (endpoint, _) = self.storage.change(id, claim).await?;
        let Some(number) = claimed else { return Ok(()) };
        if let Some(delivery) = self.storage.delivery(id, number).await? {
            return self.attempt(&endpoint, delivery, Occasion::Due).await.map(drop);
        }
        // A backup of a running store can have the endpoint without its newest delivery.
        let forget = |endpoint: &mut Endpoint| {
            endpoint.forget(number);
            Ok::<_, Problem>(Vec::new())
        };
        self.storage.change(id, forget).await.map(drop)
    }

    async fn attempt(&self, endpoint: &Endpoint, sent: Delivery, occasion: Occasion) -> Result<WebhookDelivery, Problem> {
        // The receiver compares the signed time with its own clock, so a date in doubt is better than a stopped one.
        let (to, signed_at) = (self.destination(endpoint), self.ledgers.machine_now());
        let Outcome { attempt, retry_after } = post::send(to, &sent, self.allows_private(), signed_at).await;
        if !attempt.delivered {
            warn!(webhook = %endpoint.id, delivery = sent.number, status = attempt.status, "a webhook was not delivered");
        }

        // Meanwhile, there may have been another attempt, or the endpoint may have been removed and added again.
        let current = self.storage.delivery(&endpoint.id, sent.number).await?.filter(|current| current.id == sent.id);
        let mut delivery = current.ok_or(Code::UnknownDelivery)?;
        delivery.attempts = delivery.attempts.saturating_add(1);
        delivery.is_delivered |= attempt.delivered;
        delivery.last_attempt = Some(attempt.clone());
        let ([jitter], now, marks) = (random_bytes::<1>().unwrap_or_default(), self.clock.now(), self.marks());
        let note = |endpoint: &mut Endpoint| {
            endpoint.note(delivery.number, &attempt);
            if occasion == Occasion::Due && !attempt.delivered {
                endpoint.postpone(delivery.number, retry_after, now, jitter);
            } else if occasion == Occasion::ByHand && attempt.delivered {
                endpoint.enable(&marks);
                endpoint.hurry(now);
            }
            Ok::<_, Problem>(vec![delivery.clone()])
        };
        let (endpoint, _) = self.storage.change(&endpoint.id, note).await?;
        Ok(self.show_delivery(&endpoint, delivery))
    }

    fn turn_by_hand(&self) -> Result<SemaphorePermit<'_>, Problem> {
        let busy = |_| Problem::too_many("other tests or retries of webhooks are still running", Duration::from_secs(5));
        self.by_hand.try_acquire().map_err(busy)
    }
}
