//! Routes for the endpoints of webhooks, and for their deliveries.

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_gateway_base::audit;
use voting_gateway_base::limits::page_len;
use voting_gateway_base::problem::Problem;

use super::models::{AddedWebhook, NewWebhook, WebhookDeliveries, WebhookDelivery, WebhookList};
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct WebhooksApi(pub(super) GatewayState);

#[derive(ApiResponse)]
enum WebhookRemoved {
    /// Removed.
    #[oai(status = 204)]
    NoContent,
}

#[OpenApi]
impl WebhooksApi {
    /// List the webhooks
    ///
    /// For administrators. Neither their secrets nor their whole URLs are shown.
    #[oai(path = "/webhooks", method = "get", operation_id = "listWebhooks")]
    async fn list(&self, headers: &HeaderMap) -> Result<Json<WebhookList>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.webhooks.list().await.map(Json)
    }

    /// Add a webhook
    ///
    /// For administrators. From now on, the URL gets a `WebhookPayload` for every step of every election and meeting, signed by the
    /// Standard Webhooks specification. The same URL again is the same webhook: it keeps its deliveries, is switched on, and gets
    /// the new secret.
    #[oai(path = "/webhooks", method = "post", operation_id = "addWebhook")]
    async fn add(&self, headers: &HeaderMap, body: Json<NewWebhook>) -> Result<Json<AddedWebhook>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        let added = self.0.webhooks.add(&body.0).await?;
        audit::note_about(&added.webhook.id);
        Ok(Json(added))
    }

    /// Remove a webhook
    ///
    /// For administrators. Its deliveries are deleted too, even those that still wait.
    #[oai(path = "/webhooks/:id", method = "delete", operation_id = "removeWebhook")]
    async fn remove(&self, headers: &HeaderMap, id: Path<String>) -> Result<WebhookRemoved, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        self.0.webhooks.remove(&id).await?;
        Ok(WebhookRemoved::NoContent)
    }

    /// Replace a webhook's secret
    ///
    /// For administrators. For 24 hours, events are signed with the former secret too.
    #[oai(path = "/webhooks/:id/secret", method = "post", operation_id = "replaceWebhookSecret")]
    async fn replace_secret(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<AddedWebhook>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        self.0.webhooks.replace_secret(&id).await.map(Json)
    }

    /// Send a test event
    ///
    /// For administrators. It is sent once, and the response has the outcome. A success switches the webhook on, and has its
    /// waiting deliveries tried at once.
    #[oai(path = "/webhooks/:id/test", method = "post", operation_id = "testWebhook")]
    async fn send_test(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<WebhookDelivery>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.webhooks.send_test(&id).await.map(Json)
    }

    /// List a webhook's deliveries
    ///
    /// For administrators. The newest come first. `after` is the `next` of the page before.
    #[oai(path = "/webhooks/:id/deliveries", method = "get", operation_id = "listWebhookDeliveries")]
    async fn deliveries(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        after: Query<Option<String>>,
        limit: Query<Option<usize>>,
    ) -> Result<Json<WebhookDeliveries>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.webhooks.deliveries(&id, after.0.as_deref(), page_len(limit.0)).await.map(Json)
    }

    /// Send a delivery again
    ///
    /// For administrators. It is sent at once, whatever its state, and the response has the outcome. A success has the same effects
    /// as that of a test.
    #[oai(path = "/webhooks/:id/deliveries/:number/retry", method = "post", operation_id = "retryWebhookDelivery")]
    async fn retry(&self, headers: &HeaderMap, id: Path<String>, number: Path<u64>) -> Result<Json<WebhookDelivery>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.webhooks.retry(&id, number.0).await.map(Json)
    }
}
