//! What two paired servers say to each other: JSON in a POST from the partner, and JSON in home's answer.
//!
//! The two may run different releases. So unknown fields are ignored, and every later field needs a default. The partner signs
//! each request with the key of its pairing, and home signs each answer as the office of its genesis.

use std::collections::BTreeMap;
use std::time::Duration;

use data_encoding::{BASE64, HEXLOWER};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use voting_api::{GuardStanding, RollUnits};
use voting_core::bundle::StatePath;
use voting_core::crypto::{PublicKey, Signature, SigningKey};
use voting_core::ids::{BlockHash, Digest, ElectionId, Height, Pseudonym};

pub const JOIN: &str = "/pairing/join";
pub const WATCH: &str = "/pairing/watch";
pub const FOLLOW: &str = "/pairing/follow";

/// In a request, the key, a nonce and the signature. In an answer, the signature.
pub const SIGNATURE_HEADER: &str = "voting-signature";

/// How long home holds a request without news. It is below the idle timeout of any proxy.
pub const HOLD: Duration = Duration::from_secs(10);
/// The size of a request. The steps of a large mix take several.
pub const MAX_REQUEST_BYTES: usize = 1024 * 1024;
/// The size of an answer, which has room for the largest roll with its addresses.
pub const MAX_ANSWER_BYTES: usize = 48 * 1024 * 1024;
/// An answer ends with the block that reaches this size.
pub const PAGE_BYTES: usize = 4 * 1024 * 1024;
/// The largest roll for which a partner makes a key.
pub const MAX_VOTERS: u64 = 50_000;

/// Accepts an invitation. Repeating it with the same key succeeds.
#[derive(Serialize, Deserialize)]
pub struct Join {
    pub token: String,
    /// The partner's own genesis.
    pub genesis: Digest,
    pub name: String,
    pub url: String,
    /// The address of the partner's administrator. Home writes to it when the partner is away, and so cannot do that itself.
    pub contact: Option<String>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Joined {
    pub name: String,
}

/// Says how the pairing stands at the partner, and waits for work.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Watch {
    pub is_confirmed: bool,
    pub is_ending: bool,
    /// The partner's last request.
    pub has_ended: bool,
    pub has_copy: bool,
    /// The newest format of elections that the partner understands. Releases up to 0.1.3 do not say.
    pub format: Option<u8>,
    /// Whether the partner tests every sum, and lets its administrator accept those that fail. Release 0.1.3 does not.
    pub tests_sums: bool,
    /// How many days it gives members to object. Release 0.1.3 has no such period.
    pub objection_days: Option<u16>,
    /// The scrutineer's name, if the partner tells members.
    pub scrutineer: Option<String>,
    /// The answers to [`Work::keys_wanted`].
    pub keys: BTreeMap<ElectionId, KeyAnswer>,
    /// The [`Work::version`] of the last answer. Home holds the request while its answer would be the same.
    pub seen: Option<Digest>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum KeyAnswer {
    Key(PublicKey),
    /// The reason, as an English clause about the partner.
    Refused(String),
}

/// How the pairing stands at home.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Work {
    pub is_confirmed: bool,
    pub is_ending: bool,
    pub shares_addresses: bool,
    /// Whether home counts the ballots of too few people once the partner has done its part. Release 0.1.3 does not.
    pub decrypts_second: bool,
    /// The drafts that somebody is announcing now, each with the size of its roll.
    pub keys_wanted: BTreeMap<ElectionId, u64>,
    /// The elections and meetings that name the partner and are past their draft, unless it is [done](Follow::is_done) with
    /// their present state and with their erasure.
    pub elections: Vec<ElectionId>,
    /// Changes with any other field.
    pub version: Option<Digest>,
}

/// A block, by which the partner says how far it has got.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Head {
    pub height: Height,
    pub hash: BlockHash,
}

/// Reports on one election or meeting, and waits for its next blocks.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Follow {
    pub election: ElectionId,
    /// The last block that the partner has.
    pub head: Option<Head>,
    /// The election's digest at that block, if the partner knows that it has every entry.
    pub digest: Option<Digest>,
    /// The [`Update::roll_version`] that the partner has seen.
    pub roll_version: Option<Digest>,
    /// The partner's steps as a trustee. Home records them in order before it answers.
    pub entries: Vec<Bytes>,
    /// New signed statements, by election or vote.
    pub statements: BTreeMap<ElectionId, String>,
    pub standing: GuardStanding,
    /// Whether the election is over, and this is the partner's last request about it.
    pub is_done: bool,
    /// Whether home may hold the request while it has no news.
    pub may_hold: bool,
}

/// Home's answer. It is `None` if home has no such election, or the election does not name this partner.
pub type Followed = Option<Update>;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Update {
    /// Present unless the partner has the present state, on home's chain.
    pub blocks: Option<Blocks>,
    /// Changes whenever [`Self::roll`] would. It is `None` while home has no roll to give.
    pub roll_version: Option<Digest>,
    /// Present if the partner has seen another version. It is read after the blocks, so it is no older.
    pub roll: Option<Roll>,
    /// What the partner's pages ask for, if the election is for members only.
    pub pass: Option<String>,
    pub units: RollUnits,
    pub is_erased: bool,
    /// Why one of [`Follow::entries`] was not recorded. Those after it were not tried.
    pub refusal: Option<String>,
}

/// A piece of the election's bundle.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Blocks {
    /// Whether it begins with the election's first block, because home does not have [`Follow::head`].
    pub is_from_start: bool,
    /// The canonical bytes of the bundle's opening.
    pub opening: Bytes,
    pub frames: Bytes,
    /// Leads from the election to the state root of the last block. It is `None` if more blocks must follow.
    pub path: Option<StatePath>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Roll {
    /// Each voter's weight and groups, as a certification or a paper mark states them.
    pub voters: BTreeMap<Pseudonym, u64>,
    /// Present if both administrators have agreed that members are told.
    pub contacts: Option<Vec<Contact>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contact {
    pub pseudonym: Pseudonym,
    /// Stays the same from one election to the next, and says nothing about the member.
    pub member: Digest,
    pub name: String,
    pub email: Option<String>,
    pub language: Option<String>,
}

/// Bytes that travel as base64.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Bytes(pub Vec<u8>);

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&BASE64.encode(&self.0))
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        BASE64.decode(String::deserialize(deserializer)?.as_bytes()).map(Self).map_err(serde::de::Error::custom)
    }
}

/// Returns a digest that changes with a value's JSON.
pub fn digest_of(value: &impl Serialize) -> Digest {
    Digest::of_parts("voting/partner-value/v1", &[&serde_json::to_vec(value).unwrap_or_default()])
}

/// Returns the id of a pairing, which both servers compute.
pub fn pairing_id(home: Digest, key: &PublicKey) -> String {
    HEXLOWER.encode(&Digest::of_parts("voting/pairing/v1", &[&home.0, &key.0]).0[..8])
}

/// Returns the value of [`SIGNATURE_HEADER`] for a request to the home with this genesis.
pub fn sign_request(key: &SigningKey, nonce: Digest, home: Digest, path: &str, body: &[u8]) -> String {
    format!("{} {nonce} {}", key.public(), key.sign(&request_digest(nonce, home, path, body).0))
}

/// Returns the key that has signed a request, if the signature is valid.
pub fn signer_of_request(header: &str, home: Digest, path: &str, body: &[u8]) -> Option<PublicKey> {
    let mut parts = header.splitn(3, ' ');
    let key: PublicKey = parts.next()?.parse().ok()?;
    let nonce: Digest = parts.next()?.parse().ok()?;
    let signature = parse_signature(parts.next()?)?;
    key.verify(&request_digest(nonce, home, path, body).0, &signature).then_some(key)
}

/// Returns what home signs. It covers the request's nonce, so that no earlier answer can be sent again.
pub fn answer_digest(request_header: &str, body: &[u8]) -> Digest {
    Digest::of_parts("voting/partner-answer/v1", &[request_header.as_bytes(), body])
}

pub fn parse_signature(hex: &str) -> Option<Signature> {
    HEXLOWER.decode(hex.as_bytes()).ok()?.try_into().ok().map(Signature)
}

fn request_digest(nonce: Digest, home: Digest, path: &str, body: &[u8]) -> Digest {
    Digest::of_parts("voting/partner-request/v1", &[&nonce.0, &home.0, path.as_bytes(), body])
}
