//! Declares, parses and builds the frames that docs/websocket.md describes.
//!
//! The frames appear in `openapi.json`, from which the web client's types are generated.

use std::collections::BTreeMap;

use poem_openapi::registry::{MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::{ToJSON, Type as _};
use poem_openapi::{Object, Union};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use voting_core::state::Position;

use crate::api::models::User;
use crate::ledger::cursor;
use crate::limits::MAX_FRAME_ID_BYTES;

/// Version of the protocol.
const VERSION: u64 = 1;

/// A WebSocket frame from a client.
#[derive(Debug, PartialEq, Eq, Union, Deserialize)]
#[oai(discriminator_name = "t", one_of, rename_all = "snake_case")]
#[serde(tag = "t", rename_all = "snake_case")]
pub(super) enum ClientFrame {
    Hello(HelloFrame),
    Subscribe(SubscribeFrame),
    Unsubscribe(UnsubscribeFrame),
    Auth(AuthFrame),
    Ping(PingFrame),
}

/// The first frame.
#[derive(Debug, PartialEq, Eq, Object, Deserialize)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct HelloFrame {
    /// An access token. Without one, only public data is visible.
    pub token: Option<String>,
    /// The channels to resume, each with the last position received.
    #[serde(default, deserialize_with = "not_null")]
    pub resume: Option<BTreeMap<String, String>>,
}

/// Subscribes to a channel.
#[derive(Debug, PartialEq, Eq, Object, Deserialize)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct SubscribeFrame {
    /// An id of at most 64 bytes, which an error frame echoes.
    pub id: String,
    /// The channel.
    pub ch: String,
    /// The last position received. Only a `board` channel then skips the snapshot: it replays up to 1,000 ballots, possibly
    /// ending with an empty event. A longer gap causes `reset`.
    pub after: Option<String>,
}

/// Ends a subscription.
#[derive(Debug, PartialEq, Eq, Object, Deserialize)]
pub(super) struct UnsubscribeFrame {
    /// The channel.
    pub ch: String,
}

/// A fresh token of the same account.
#[derive(Debug, PartialEq, Eq, Object, Deserialize)]
pub(super) struct AuthFrame {
    /// The token.
    pub token: String,
}

/// Asks for a pong.
#[derive(Debug, PartialEq, Eq, Object, Deserialize)]
pub(super) struct PingFrame {}

/// A WebSocket frame from the gateway.
#[derive(Debug, Union)]
#[oai(discriminator_name = "t", one_of, rename_all = "snake_case")]
enum ServerFrame {
    Welcome(WelcomeFrame),
    Snapshot(SnapshotFrame),
    Event(EventFrame),
    Reset(ResetFrame),
    Error(ErrorFrame),
    TokenExpiring(TokenExpiringFrame),
    Pong(PongFrame),
}

/// The answer to `hello`.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
struct WelcomeFrame {
    /// Name of this gateway.
    gateway: String,
    /// Height of the last final block.
    height: u64,
    /// The signed-in user.
    user: Option<User>,
    /// When the access token expires.
    expires_at: Option<String>,
}

/// Replaces a channel's state.
#[derive(Debug, Object)]
struct SnapshotFrame {
    /// The channel.
    ch: String,
    /// Position in the ledger: `height.index`.
    pos: String,
    /// The state. Its model depends on the channel.
    data: Value,
}

/// A change in a channel.
#[derive(Debug, Object)]
struct EventFrame {
    /// The channel.
    ch: String,
    /// The position after which the change begins.
    prev: String,
    /// The last position that the change includes.
    pos: String,
    /// The kind of event.
    #[oai(rename = "type")]
    kind: String,
    /// The change. Its model depends on the kind.
    data: Value,
}

/// A channel cannot resume. A snapshot follows.
///
/// On a `board` channel, more than 1,000 ballots were missed. Read them with `GET /elections/{id}/events`.
#[derive(Debug, Object)]
struct ResetFrame {
    /// The channel.
    ch: String,
}

/// Refuses one frame. The connection stays open.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
struct ErrorFrame {
    /// The id of the refused frame.
    id: Option<String>,
    /// The channel.
    ch: Option<String>,
    /// Stable code for programs: `unknown_channel`, `unknown_election`, `results_hidden`, `cancelled`, `not_signed_in`,
    /// `too_many_subscriptions` (over 32), `invalid_cursor` or `unavailable`.
    code: String,
    /// An explanation for people.
    detail: String,
    /// Whether a retry may succeed.
    retry: bool,
}

/// Asks for an `auth` frame.
#[derive(Debug, Object)]
struct TokenExpiringFrame {
    /// Seconds until the access token expires.
    expires_in: u64,
}

/// The answer to `ping`.
#[derive(Debug, Object)]
struct PongFrame {}

/// Returns the schemas of all frames, including the field `v` that [`write()`] adds.
pub(super) fn schemas() -> Registry {
    let mut registry = Registry::new();
    ClientFrame::register(&mut registry);
    ServerFrame::register(&mut registry);
    let version = MetaSchema {
        description: Some("Version of the protocol."),
        enum_items: vec![VERSION.into()],
        ..MetaSchema::new("integer")
    };
    // The framework names the schema of a variant `Union_Struct`.
    let frames: Vec<String> = registry.schemas.keys().filter_map(|name| Some(name.split_once('_')?.1.to_owned())).collect();
    for (_, schema) in registry.schemas.iter_mut().filter(|(name, _)| frames.contains(name)) {
        schema.required.push("v");
        schema.properties.push(("v", MetaSchemaRef::Inline(Box::new(version.clone()))));
    }
    registry
}

/// Deserializes a field that may be missing, but not `null`.
fn not_null<'de, T: Deserialize<'de>, D: Deserializer<'de>>(deserializer: D) -> Result<Option<T>, D::Error> {
    T::deserialize(deserializer).map(Some)
}

impl ClientFrame {
    /// Parses a frame.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let value: Value = serde_json::from_str(text).map_err(|error| format!("not JSON: {error}"))?;
        if value.get("v").and_then(Value::as_u64) != Some(VERSION) {
            return Err("`v` must be 1".to_owned());
        }
        let frame = Self::deserialize(value).map_err(|error| error.to_string())?;
        if let Self::Subscribe(SubscribeFrame { id, .. }) = &frame
            && id.len() > MAX_FRAME_ID_BYTES
        {
            return Err(format!("`id` takes at most {MAX_FRAME_ID_BYTES} bytes"));
        }
        Ok(frame)
    }
}

/// An error that refuses one frame and leaves the connection open.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LiveError {
    pub(super) code: &'static str,
    pub(super) detail: String,
    /// Whether a retry may succeed.
    pub(super) retry: bool,
}

impl LiveError {
    pub(super) fn new(code: &'static str, detail: impl Into<String>) -> Self {
        Self { code, detail: detail.into(), retry: false }
    }

    pub(super) fn temporary(code: &'static str, detail: impl Into<String>) -> Self {
        Self { code, detail: detail.into(), retry: true }
    }
}

/// Returns the text of a frame, with the protocol's version.
fn write(frame: &impl ToJSON) -> String {
    let mut fields = frame.to_json().unwrap_or_default();
    fields["v"] = VERSION.into();
    fields.to_string()
}

/// Returns the first frame that a client sends to `/ws`. `resume` maps channels to the last position received.
#[must_use]
pub fn hello_frame(token: Option<String>, resume: BTreeMap<String, String>) -> String {
    write(&ClientFrame::Hello(HelloFrame { token, resume: Some(resume) }))
}

pub(super) fn welcome(gateway: &str, height: u64, user: Option<User>, expires_at: Option<String>) -> String {
    write(&ServerFrame::Welcome(WelcomeFrame { gateway: gateway.to_owned(), height, user, expires_at }))
}

pub(super) fn snapshot(channel: &str, position: Position, data: Value) -> String {
    write(&ServerFrame::Snapshot(SnapshotFrame { ch: channel.to_owned(), pos: cursor::format(position), data }))
}

/// Builds an event frame that covers the range from `after` (exclusive) to `position`.
pub(super) fn event(channel: &str, after: Position, position: Position, kind: &str, data: &Value) -> String {
    let (prev, pos) = (cursor::format(after), cursor::format(position));
    write(&ServerFrame::Event(EventFrame { ch: channel.to_owned(), prev, pos, kind: kind.to_owned(), data: data.clone() }))
}

pub(super) fn reset(channel: &str) -> String {
    write(&ServerFrame::Reset(ResetFrame { ch: channel.to_owned() }))
}

pub(super) fn error(id: Option<&str>, channel: Option<&str>, error: &LiveError) -> String {
    let (id, ch) = (id.map(str::to_owned), channel.map(str::to_owned));
    write(&ServerFrame::Error(ErrorFrame { id, ch, code: error.code.to_owned(), detail: error.detail.clone(), retry: error.retry }))
}

pub(super) fn token_expiring(seconds: u64) -> String {
    write(&ServerFrame::TokenExpiring(TokenExpiringFrame { expires_in: seconds }))
}

pub(super) fn pong() -> String {
    write(&ServerFrame::Pong(PongFrame {}))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_have_a_version_and_omit_absent_fields() {
        assert_eq!(hello_frame(None, [("me".into(), "3.1".into())].into()), r#"{"resume":{"me":"3.1"},"t":"hello","v":1}"#);
        assert_eq!(welcome("west", 7, None, None), r#"{"gateway":"west","height":7,"t":"welcome","v":1}"#);
        assert_eq!(error(None, None, &LiveError::new("c", "d")), r#"{"code":"c","detail":"d","retry":false,"t":"error","v":1}"#);
        assert_eq!(token_expiring(9), r#"{"expires_in":9,"t":"token_expiring","v":1}"#);
        assert_eq!(pong(), r#"{"t":"pong","v":1}"#);
    }

    #[test]
    fn frames_of_clients_are_read_strictly_where_it_matters() {
        let hello = ClientFrame::parse(r#"{"v":1,"t":"hello","token":"x","resume":{"me":"3.1"},"later":true}"#).unwrap();
        let resume = BTreeMap::from([("me".to_owned(), "3.1".to_owned())]);
        assert_eq!(hello, ClientFrame::Hello(HelloFrame { token: Some("x".to_owned()), resume: Some(resume) }));
        assert_eq!(ClientFrame::parse(r#"{"v":1,"t":"ping"}"#), Ok(ClientFrame::Ping(PingFrame {})));
        for wrong in [
            "",
            "[]",
            r#"{"v":1,"t":"hello","resume":null}"#,
            r#"{"t":"ping"}"#,
            r#"{"v":2,"t":"ping"}"#,
            r#"{"v":1,"t":"shout"}"#,
            r#"{"v":1,"t":"subscribe","ch":"me"}"#,
            r#"{"v":1,"t":"auth","token":7}"#,
        ] {
            assert!(ClientFrame::parse(wrong).is_err(), "{wrong}");
        }
        let long = format!(r#"{{"v":1,"t":"subscribe","ch":"me","id":"{}"}}"#, "x".repeat(MAX_FRAME_ID_BYTES + 1));
        assert!(ClientFrame::parse(&long).is_err());
    }
}
