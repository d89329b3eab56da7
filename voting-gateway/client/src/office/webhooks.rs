//! Managing the endpoints of [webhooks](crate::webhook), as an administrator.

use voting_api::{AddedWebhook, NewWebhook, Webhook, WebhookDeliveries, WebhookDelivery, WebhookList};

use super::Office;
use crate::client::Client;
use crate::error::Result;
use crate::webhook::Secret;

/// The endpoints to which a gateway posts events. A program needs an administrator's token with the scope `webhooks`.
#[derive(Debug, Clone)]
pub struct Webhooks(Client);

impl Office {
    /// Returns the handle for managing webhooks.
    #[must_use]
    pub fn webhooks(&self) -> Webhooks {
        Webhooks(self.client.clone())
    }
}

impl Webhooks {
    /// Has all events from now on posted to `url`. The response has the secret, which is shown only this once.
    ///
    /// Safe to repeat: the same URL is the same endpoint, and keeps its deliveries. It gets a new secret, and the former one goes on
    /// signing for 24 hours. So use the secret of the newest call, or else [`Self::add_with_secret`].
    pub async fn add(&self, url: impl Into<String>) -> Result<AddedWebhook> {
        self.0.post("/webhooks", &NewWebhook::new(url)).await
    }

    /// Like [`Self::add`], with a secret of your own. A repetition keeps it, so every instance of a program can do this at its start.
    pub async fn add_with_secret(&self, url: impl Into<String>, secret: &Secret) -> Result<AddedWebhook> {
        let mut new = NewWebhook::new(url);
        new.secret = Some(secret.reveal());
        self.0.post("/webhooks", &new).await
    }

    /// Fetches the endpoints, the oldest first.
    pub async fn list(&self) -> Result<Vec<Webhook>> {
        let list: WebhookList = self.0.get_private("/webhooks").await?;
        Ok(list.webhooks)
    }

    /// Gives an endpoint a new secret. The former one goes on signing for 24 hours.
    pub async fn replace_secret(&self, id: &str) -> Result<AddedWebhook> {
        self.0.act(format!("/webhooks/{id}/secret")).await
    }

    /// Removes an endpoint with its deliveries.
    pub async fn remove(&self, id: &str) -> Result<()> {
        self.0.delete(&format!("/webhooks/{id}")).await
    }

    /// Fetches the deliveries that an endpoint keeps, the newest first.
    pub async fn deliveries(&self, id: &str) -> Result<Vec<WebhookDelivery>> {
        let path = format!("/webhooks/{id}/deliveries");
        self.0.get_pages(&path, &[], |page: WebhookDeliveries| (page.deliveries, page.next)).await
    }

    /// Has a test event sent once. A receiver that fails is no error here: look at the delivery's `last_attempt`.
    pub async fn send_test(&self, id: &str) -> Result<WebhookDelivery> {
        self.0.act(format!("/webhooks/{id}/test")).await
    }

    /// Has a delivery sent once more, at once. As with [`Self::send_test`], the outcome is in its `last_attempt`.
    pub async fn retry(&self, id: &str, number: u64) -> Result<WebhookDelivery> {
        self.0.act(format!("/webhooks/{id}/deliveries/{number}/retry")).await
    }
}
