//! Receiving webhooks. They follow the [Standard Webhooks](https://www.standardwebhooks.com) specification.
//!
//! ```
//! use voting_client::webhook::{EventKind, Secret, Subject};
//!
//! # fn receive(secret: &str, headers: &http::HeaderMap, body: &[u8]) -> Result<(), voting_client::webhook::WebhookError> {
//! let event = secret.parse::<Secret>()?.verify(headers, body)?;
//! if (event.subject, event.kind) == (Subject::Election, EventKind::ResultPublished) {
//!     println!("{} has a result", event.election);
//! }
//! # Ok(())
//! # }
//! ```
//!
//! [`Office::webhooks`](crate::Office::webhooks) adds an endpoint, and returns its secret.

use std::fmt;
use std::str::FromStr;

use data_encoding::BASE64;
use hmac::{Hmac, KeyInit as _, Mac as _};
use http::HeaderMap;
use sha2::Sha256;
use voting_api::WebhookPayload;
use voting_core::{ElectionId, Timestamp};
use zeroize::Zeroizing;

use crate::system::{now, random_seed};

/// The type of a test event.
pub const TEST_TYPE: &str = "webhook.test";
const SECRET_PREFIX: &str = "whsec_";
/// The lengths that the specification allows.
const SECRET_BYTES: std::ops::RangeInclusive<usize> = 24..=64;
/// How far the signed time may be from the receiver's, as in the specification's own libraries.
const TOLERANCE_SECONDS: u64 = 5 * 60;

/// The secret of one endpoint. Parse it from the text that begins with `whsec_`.
#[derive(Clone)]
pub struct Secret(Zeroizing<Vec<u8>>);

impl Secret {
    /// Makes a random secret.
    pub fn generate() -> crate::Result<Self> {
        Ok(Self(Zeroizing::new(random_seed()?.to_vec())))
    }

    /// Returns the secret as text, for storing it.
    #[must_use]
    pub fn reveal(&self) -> String {
        format!("{SECRET_PREFIX}{}", BASE64.encode(&self.0))
    }

    /// Checks that the gateway has sent this request within the last five minutes, and returns its event. `body` must be the bytes
    /// as they arrived.
    ///
    /// An event can arrive more than once. [`Event::id`] is then the same.
    pub fn verify(&self, headers: &HeaderMap, body: &[u8]) -> Result<Event, WebhookError> {
        self.verify_at(headers, body, now())
    }

    /// Like [`Self::verify`], at another time than this machine's.
    pub fn verify_at(&self, headers: &HeaderMap, body: &[u8], now: Timestamp) -> Result<Event, WebhookError> {
        let header = |name: &'static str| headers.get(name).and_then(|value| value.to_str().ok()).ok_or(WebhookError::Header(name));
        let (id, signatures) = (header("webhook-id")?, header("webhook-signature")?);
        let seconds: u64 = header("webhook-timestamp")?.parse().map_err(|_| WebhookError::Header("webhook-timestamp"))?;
        let mac = self.mac(id, seconds, body);
        let mut decoded = signatures.split(' ').filter_map(|one| BASE64.decode(one.strip_prefix("v1,")?.as_bytes()).ok());
        // `verify_slice` compares in constant time.
        if !decoded.any(|signature| mac.clone().verify_slice(&signature).is_ok()) {
            return Err(WebhookError::Signature);
        }
        if seconds.abs_diff(now.as_millis() / 1_000) > TOLERANCE_SECONDS {
            return Err(WebhookError::Expired);
        }
        Event::parse(id, body).ok_or(WebhookError::Payload)
    }

    /// Returns the header `webhook-signature` for a `webhook-id`, a `webhook-timestamp` and a body. Use it to test your receiver.
    #[must_use]
    pub fn sign(&self, id: &str, seconds: u64, body: &[u8]) -> String {
        format!("v1,{}", BASE64.encode(&self.mac(id, seconds, body).finalize().into_bytes()))
    }

    fn mac(&self, id: &str, seconds: u64, body: &[u8]) -> Hmac<Sha256> {
        let mac = Hmac::<Sha256>::new_from_slice(&self.0).expect("HMAC takes a key of any length");
        mac.chain_update(format!("{id}.{seconds}.")).chain_update(body)
    }
}

impl FromStr for Secret {
    type Err = WebhookError;

    fn from_str(text: &str) -> Result<Self, WebhookError> {
        let bytes = text.trim().strip_prefix(SECRET_PREFIX).and_then(|encoded| BASE64.decode(encoded.as_bytes()).ok());
        bytes.map(Zeroizing::new).filter(|bytes| SECRET_BYTES.contains(&bytes.len())).map(Self).ok_or(WebhookError::Secret)
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(…)")
    }
}

/// What a webhook tells. It never says who voted, how many did, or how.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Event {
    /// The same in every attempt to deliver this event.
    pub id: String,
    /// What happened.
    pub kind: EventKind,
    /// What it happened to.
    pub subject: Subject,
    /// The id of the election, the meeting or the vote. All zeros if the event is about none, as a test is.
    pub election: ElectionId,
    /// The id of the meeting, for a meeting and for its votes.
    pub meeting: Option<ElectionId>,
    /// When it happened.
    pub at: Timestamp,
    /// Its type as the gateway wrote it, such as `election.opened`.
    pub name: String,
}

impl Event {
    fn parse(id: &str, body: &[u8]) -> Option<Self> {
        let WebhookPayload { kind: name, timestamp, data, .. } = serde_json::from_slice::<WebhookPayload>(body).ok()?;
        let (first, last) = name.split_once('.').unwrap_or_default();
        let subject = Subject::KNOWN.into_iter().find(|subject| subject.as_str() == first);
        let step = subject.and_then(|_| EventKind::STEPS.into_iter().find(|kind| kind.as_str() == last));
        let election = data.election.and_then(|id| id.parse::<ElectionId>().ok());
        Some(Self {
            id: id.to_owned(),
            kind: step.unwrap_or(if name == TEST_TYPE { EventKind::Test } else { EventKind::Unknown }),
            subject: subject.unwrap_or(Subject::Other),
            election: if step.is_some() { election? } else { election.unwrap_or(ElectionId([0; 16])) },
            meeting: data.meeting.and_then(|id| id.parse().ok()),
            at: timestamp.parse().ok()?,
            name,
        })
    }
}

/// What happened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum EventKind {
    /// It is fixed, and voters can see it.
    Announced,
    /// Voting has begun, or the meeting has.
    Opened,
    /// Voting has ended, or the meeting has.
    Closed,
    /// The result waits for an organiser, because it might show how people voted.
    ResultHeld,
    /// The result is published. For a meeting, those of all its votes are.
    ResultPublished,
    /// It has ended without a result.
    Cancelled,
    /// An administrator has sent a test.
    Test,
    /// A later version of the gateway has sent something that this one does not know. See [`Event::name`].
    Unknown,
}

impl EventKind {
    const STEPS: [Self; 6] =
        [Self::Announced, Self::Opened, Self::Closed, Self::ResultHeld, Self::ResultPublished, Self::Cancelled];

    /// Returns the part of an event's type after the full stop.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Announced => "announced",
            Self::Opened => "opened",
            Self::Closed => "closed",
            Self::ResultHeld => "result_held",
            Self::ResultPublished => "result_published",
            Self::Cancelled => "cancelled",
            Self::Test => "test",
            Self::Unknown => "unknown",
        }
    }
}

/// What an event is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Subject {
    /// An election.
    Election,
    /// A meeting. It has no result of its own.
    Meeting,
    /// One vote of a meeting.
    Vote,
    /// Nothing, as in a test, or something that this version does not know.
    Other,
}

impl Subject {
    const KNOWN: [Self; 3] = [Self::Election, Self::Meeting, Self::Vote];

    /// Returns the part of an event's type before the full stop.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Meeting => "meeting",
            Self::Vote => "vote",
            Self::Other => "other",
        }
    }
}

/// Why a secret or a webhook is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum WebhookError {
    /// The text is no secret.
    #[error("a webhook's secret is `whsec_`, followed by 24 to 64 bytes in base64")]
    Secret,
    /// This header is missing or malformed.
    #[error("the header `{0}` is missing or malformed")]
    Header(&'static str),
    /// Another secret has signed the request, or it was changed on the way.
    #[error("the webhook's signature does not match this secret")]
    Signature,
    /// The request is replayed, or a clock is wrong.
    #[error("the webhook's time differs from this machine's by more than five minutes")]
    Expired,
    /// The signature is valid, but the body is no event.
    #[error("the webhook's body is no event of a voting server")]
    Payload,
}

#[cfg(test)]
mod tests {
    use super::*;

    const ID: &str = "msg_p5jXN8AQM9LWM0D4loKWxJek";
    const SECONDS: u64 = 1_614_265_330;

    fn secret() -> Secret {
        "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw".parse().unwrap()
    }

    fn body(name: &str) -> Vec<u8> {
        let data = serde_json::json!({"election": "ab".repeat(16), "later": 1});
        serde_json::json!({"type": name, "timestamp": "2021-02-25T15:02:10Z", "data": data}).to_string().into_bytes()
    }

    fn verify(signature: &str, body: &[u8], now: u64) -> Result<Event, WebhookError> {
        let mut headers = HeaderMap::new();
        headers.insert("webhook-id", ID.parse().unwrap());
        headers.insert("webhook-timestamp", SECONDS.into());
        headers.insert("webhook-signature", signature.parse().unwrap());
        secret().verify_at(&headers, body, Timestamp::from_millis(now * 1_000).unwrap())
    }

    /// The vector is that of the specification's own libraries.
    #[test]
    fn the_signature_is_that_of_the_specification() {
        assert_eq!(secret().sign(ID, SECONDS, br#"{"test": 2432232314}"#), "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
        assert_eq!(secret().reveal(), "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
        for wrong in ["", "whsec_", "whsec_c2hvcnQ=", "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"] {
            assert_eq!(wrong.parse::<Secret>().unwrap_err(), WebhookError::Secret);
        }
    }

    #[test]
    fn only_a_fresh_request_with_one_right_signature_is_taken() {
        let opened = body("election.opened");
        let (right, other) = (secret().sign(ID, SECONDS, &opened), Secret::generate().unwrap().sign(ID, SECONDS, &opened));
        let event = verify(&format!("{other} v1a,AAAA {right}"), &opened, SECONDS + 300).unwrap();
        assert_eq!((event.id.as_str(), event.kind, event.election), (ID, EventKind::Opened, ElectionId([0xab; 16])));
        for wrong in [other.as_str(), "", "v1,", &right[..11]] {
            assert_eq!(verify(wrong, &opened, SECONDS), Err(WebhookError::Signature));
        }
        assert_eq!(verify(&right, &body("election.closed"), SECONDS), Err(WebhookError::Signature));
        for now in [SECONDS - 301, SECONDS + 301] {
            assert_eq!(verify(&right, &opened, now), Err(WebhookError::Expired));
        }
        assert_eq!(secret().verify(&HeaderMap::new(), &opened), Err(WebhookError::Header("webhook-id")));
    }

    #[test]
    fn an_unknown_type_is_no_error_and_is_not_taken_for_a_known_one() {
        for name in ["election.prolonged", "nomination.closed", "other"] {
            let event = verify(&secret().sign(ID, SECONDS, &body(name)), &body(name), SECONDS).unwrap();
            assert_eq!((event.kind, event.name.as_str()), (EventKind::Unknown, name));
        }
    }
}
