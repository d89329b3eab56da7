//! The service, and what administrators do with endpoints.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use data_encoding::HEXLOWER;
use tokio::sync::{Notify, Semaphore};
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{AddedWebhook, NewWebhook, WebhookDeliveries, WebhookList};
use voting_client::webhook::Secret;
use voting_core::ids::Digest;
use voting_core::seams::{Clock, Store};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::troubles::Troubles;
use voting_gateway_ledger::ledger::Ledgers;

use crate::destination::Destination;
use crate::endpoint::{Endpoint, Marks};
use crate::events::Mark;
use crate::storage::{ID_DIGITS, Storage};
use crate::{address, post};

/// Every event is sent to each of them.
const MAX_ENDPOINTS: usize = 10;
/// Tests and retries that one gateway makes at a time.
const MAX_ATTEMPTS_BY_HAND: usize = 4;

/// The endpoints of a network, and their deliveries.
pub struct Webhooks {
    pub(crate) storage: Storage,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) ledgers: Arc<Ledgers>,
    pub(crate) troubles: Arc<Troubles>,
    /// Tells this gateway's courier that there may be work.
    pub(crate) changed: Notify,
    pub(crate) by_hand: Semaphore,
    /// The gateways' secret.
    key: [u8; 32],
    allows_private: AtomicBool,
}

impl Webhooks {
    pub fn new(
        store: Arc<dyn Store>,
        clock: Arc<dyn Clock>,
        key: [u8; 32],
        ledgers: Arc<Ledgers>,
        troubles: Arc<Troubles>,
    ) -> Self {
        Self {
            storage: Storage(store),
            clock,
            ledgers,
            troubles,
            changed: Notify::new(),
            by_hand: Semaphore::new(MAX_ATTEMPTS_BY_HAND),
            key,
            allows_private: AtomicBool::new(false),
        }
    }

    /// Lets webhooks go to addresses that the internet does not reach.
    pub fn allow_private(&self) {
        self.allows_private.store(true, Ordering::Relaxed);
    }

    pub(crate) fn allows_private(&self) -> bool {
        self.allows_private.load(Ordering::Relaxed)
    }

    /// Returns the endpoints, the oldest first.
    pub async fn list(&self) -> Result<WebhookList, Problem> {
        let mut endpoints = self.storage.endpoints().await?;
        endpoints.sort_by_key(|endpoint| endpoint.created_at);
        let list = Fields::<WebhookList> {
            webhooks: endpoints.iter().map(|endpoint| self.show(endpoint)).collect(),
            allows_private: self.allows_private(),
        };
        Ok(list.build())
    }

    /// Adds an endpoint. One with the same URL keeps its deliveries, is switched on, and gets the new secret.
    pub async fn add(&self, new: &NewWebhook) -> Result<AddedWebhook, Problem> {
        let invalid = |field: &str, reason: String| Problem::about_field(Code::InvalidWebhook, field, reason);
        let url = address::parse(&new.url).map_err(|reason| invalid("url", reason).translated("reason-webhook-url", &[]))?;
        let secret = match &new.secret {
            Some(given) => given.parse::<Secret>().map_err(|error| invalid("secret", error.to_string()))?.reveal(),
            None => new_secret()?,
        };
        let located = post::locate(&url, self.allows_private()).await;
        located.map_err(|barred| invalid("url", barred.reason).translated(barred.translation, &[]))?;

        // The id follows from the URL, so that two requests at once cannot add it twice.
        let Digest(digest) = Digest::of_parts("voting/webhook-endpoint/v1", &[&self.key, url.as_str().as_bytes()]);
        let id = HEXLOWER.encode(&digest[..ID_DIGITS / 2]);
        if self.storage.endpoints().await?.iter().filter(|other| other.id != id).count() >= MAX_ENDPOINTS {
            return Err(Problem::worded(
                Code::TooManyWebhooks,
                "refusal-too-many-webhooks",
                &[("most", &MAX_ENDPOINTS.to_string())],
            ));
        }
        let sealed = Destination::new(url.to_string(), secret.clone()).seal(&self.key, &id)?;
        let endpoint = Endpoint::new(id, sealed, self.clock.now(), self.marks());
        let added = if self.storage.insert(&endpoint).await? {
            AddedWebhook::new(self.show(&endpoint), secret, true)
        } else {
            self.set_secret(&endpoint.id, secret, Some(&endpoint.marks)).await?
        };
        self.changed.notify_one();
        Ok(added)
    }

    /// Gives an endpoint a new secret. The former one goes on signing for a day.
    pub async fn replace_secret(&self, id: &str) -> Result<AddedWebhook, Problem> {
        self.set_secret(id, new_secret()?, None).await
    }

    /// With `marks`, it also switches the endpoint on, and releases its waiting events.
    async fn set_secret(&self, id: &str, secret: String, marks: Option<&Marks>) -> Result<AddedWebhook, Problem> {
        let replace = |endpoint: &mut Endpoint| {
            let unreadable = || Problem::worded(Code::InvalidWebhook, "refusal-webhook-unreadable", &[]);
            let mut destination = self.destination(endpoint).ok_or_else(unreadable)?;
            destination.replace_secret(&secret, self.ledgers.machine_now());
            endpoint.sealed = destination.seal(&self.key, id)?;
            if let Some(marks) = marks {
                endpoint.enable(marks);
                endpoint.restart(self.clock.now());
            }
            Ok::<_, Problem>(Vec::new())
        };
        let (endpoint, _) = self.storage.change(id, replace).await?;
        Ok(AddedWebhook::new(self.show(&endpoint), secret, false))
    }

    pub async fn remove(&self, id: &str) -> Result<(), Problem> {
        self.storage.remove(id).await
    }

    /// Returns a page of an endpoint's deliveries, the newest first. `after` is the `next` of the page before.
    pub async fn deliveries(&self, id: &str, after: Option<&str>, limit: usize) -> Result<WebhookDeliveries, Problem> {
        let (endpoint, _) = self.storage.endpoint(id).await?;
        let last = match after {
            Some(after) => after.parse::<u64>().map_err(|_| Code::InvalidCursor)?.saturating_sub(1).min(endpoint.newest),
            None => endpoint.newest,
        };
        let first = (last + 1).saturating_sub(limit as u64).max(endpoint.oldest());
        let deliveries = self.storage.deliveries(id, first, last).await?;
        let page = Fields::<WebhookDeliveries> {
            deliveries: deliveries.into_iter().map(|delivery| self.show_delivery(&endpoint, delivery)).collect(),
            next: (first > endpoint.oldest()).then(|| first.to_string()),
        };
        Ok(page.build())
    }

    pub(crate) fn destination(&self, endpoint: &Endpoint) -> Option<Destination> {
        Destination::open(&self.key, &endpoint.id, &endpoint.sealed)
    }

    /// Returns the end of every chain.
    pub(crate) fn marks(&self) -> Marks {
        self.ledgers.chains().all().iter().map(|chain| (chain.partition.0, Mark::end_of(&chain.replica.state()))).collect()
    }
}

fn new_secret() -> Result<String, Problem> {
    Ok(Secret::generate().map_err(Problem::internal)?.reveal())
}
