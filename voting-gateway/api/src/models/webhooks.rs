//! Webhooks: their endpoints, their deliveries, and what a receiver gets.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::declare::complete;

/// The body of a webhook. It never says who voted, how many did, or how.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct WebhookPayload {
    /// `election`, `meeting` or `vote`, a full stop, and `announced`, `opened`, `closed`, `result_held`, `result_published` or
    /// `cancelled`. A test is `webhook.test`. Later versions may add types.
    #[serde(rename = "type")]
    #[cfg_attr(feature = "openapi", oai(rename = "type"))]
    pub kind: String,
    /// When it happened.
    pub timestamp: String,
    /// What it happened to.
    #[serde(default)]
    pub data: WebhookData,
}

impl WebhookPayload {
    /// Creates a payload without data.
    #[must_use]
    pub fn new(kind: String, timestamp: String) -> Self {
        Self { kind, timestamp, data: WebhookData::default() }
    }
}

/// The ids in a webhook. A test has none.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct WebhookData {
    /// The id of the election, the meeting or the vote.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub election: Option<String>,
    /// The id of the meeting. Present for a meeting and for its votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub meeting: Option<String>,
}

/// A request to add an endpoint.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NewWebhook {
    /// Where events are posted. Only a private address may have `http`, and it needs the server's setting `private_webhooks`.
    pub url: String,
    /// The secret that signs them: `whsec_`, and 24 to 64 random bytes in base64. By default, the server makes one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret: Option<String>,
}

impl NewWebhook {
    /// Asks for an endpoint whose secret the server makes.
    pub fn new(url: impl Into<String>) -> Self {
        Self { url: url.into(), secret: None }
    }
}

impl fmt::Debug for NewWebhook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("NewWebhook").finish_non_exhaustive() // the URL may hold a secret too
    }
}

/// An endpoint with its secret, which is shown only this once.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct AddedWebhook {
    /// The endpoint.
    pub webhook: Webhook,
    /// The secret with which the receiver verifies events. It begins with `whsec_`.
    pub secret: String,
    /// False if the endpoint existed. A secret that this one replaces goes on signing for 24 hours.
    pub is_new: bool,
}

impl AddedWebhook {
    /// Puts the response together.
    #[must_use]
    pub const fn new(webhook: Webhook, secret: String, is_new: bool) -> Self {
        Self { webhook, secret, is_new }
    }
}

impl fmt::Debug for AddedWebhook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AddedWebhook").field("webhook", &self.webhook).field("is_new", &self.is_new).finish_non_exhaustive()
    }
}

complete! {
    /// An endpoint to which the server posts events.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct Webhook {
        /// Its id.
        pub id: String,
        /// The beginning of its URL, such as `https://club.example/…`. The rest may hold a secret, and is never shown.
        pub address: String,
        /// When it was added.
        pub created_at: String,
        /// Whether it works.
        pub state: WebhookState,
        /// The number of deliveries that will still be tried.
        pub waiting: u64,
        /// The newest attempt at any of its deliveries.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub last_attempt: Option<WebhookAttempt>,
    }
}

/// Whether an endpoint works.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "lowercase"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum WebhookState {
    /// It gets events.
    #[default]
    Active,
    /// A delivery has failed for half an hour or more. Events are still queued and tried.
    Failing,
    /// The receiver has answered 410, and gets no events. Adding it again or a successful test switches it on.
    Disabled,
}

complete! {
    /// All endpoints.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct WebhookList {
        /// The oldest first. There are at most ten.
        pub webhooks: Vec<Webhook>,
        /// Whether the server has the setting `private_webhooks`.
        pub allows_private: bool,
    }
}

/// The outcome of one request to a receiver.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct WebhookAttempt {
    /// When it began.
    pub sent_at: String,
    /// Whether the receiver answered with a status from 200 to 299.
    pub delivered: bool,
    /// The status of the receiver's response, if there was one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<u16>,
    /// Why there was no response, in English.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
}

impl WebhookAttempt {
    /// Describes an attempt that got a response.
    #[must_use]
    pub const fn answered(sent_at: String, status: u16) -> Self {
        Self { sent_at, delivered: matches!(status, 200..=299), status: Some(status), error: None }
    }

    /// Describes an attempt that got none.
    #[must_use]
    pub const fn unanswered(sent_at: String, error: String) -> Self {
        Self { sent_at, delivered: false, status: None, error: Some(error) }
    }
}

complete! {
    /// One event for one endpoint.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct WebhookDelivery {
        /// Its number among the endpoint's deliveries, from 1.
        pub number: u64,
        /// The header `webhook-id`, which is the same in every attempt.
        pub id: String,
        /// What is sent.
        pub payload: WebhookPayload,
        /// The title of the election, the meeting or the vote. It is not sent.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub title: Option<String>,
        /// How far it has come.
        pub state: WebhookDeliveryState,
        /// The number of attempts so far.
        pub attempts: u32,
        /// The newest of them.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub last_attempt: Option<WebhookAttempt>,
        /// When it is tried next. Absent while it waits for an earlier event of the same election or meeting.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub next_attempt_at: Option<String>,
    }
}

/// How far a delivery has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "lowercase"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum WebhookDeliveryState {
    /// It will be tried.
    #[default]
    Waiting,
    /// The receiver has taken it.
    Delivered,
    /// Only an administrator can have it tried again.
    Failed,
}

complete! {
    /// A page of an endpoint's deliveries.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct WebhookDeliveries {
        /// The newest first. The last 1,000 are kept.
        pub deliveries: Vec<WebhookDelivery>,
        /// The `after` of the next page, if there is one.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub next: Option<String>,
    }
}
