//! Elections, and the requests that create and run them.

use serde::{Deserialize, Serialize};
use voting_core::crypto::PublicKey;
use voting_core::election::{ElectionDefinition, Secrecy};
use voting_core::receipt::ElectionProof;
use voting_core::{Digest, Timestamp};

use super::contests::{ContestModel, NewContest};
use super::fields::{InvalidField, decode, has_no_items, null_as_default, parse, valid, valid_option, valid_or_empty};
use super::roll::RollExtensionModel;
use super::rules::{Revote, SecrecyRule, TimingRule, Visibility};
use super::sealing::{DisclosureModel, NewSealing, SealingModel};
use super::withdrawals::WithdrawalModel;

/// A new election, or the new contents of a draft.
///
/// Deprecated: use [`full::NewElection`](crate::full::NewElection), which has every field.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
pub struct NewElection {
    /// Title.
    pub title: String,
    /// Description.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(default, deserialize_with = "null_as_default")]
    pub description: String,
    /// When voting opens, RFC 3339. Only fixed timing needs it.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(default, skip_serializing_if = "String::is_empty", deserialize_with = "valid_or_empty::<Timestamp, _>")]
    pub start_date: String,
    /// When voting closes, RFC 3339. Only fixed timing needs it.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(default, skip_serializing_if = "String::is_empty", deserialize_with = "valid_or_empty::<Timestamp, _>")]
    pub end_date: String,
    /// The contests. Give either this or `candidates`.
    #[serde(skip_serializing_if = "has_no_items")]
    pub contests: Option<Vec<NewContest>>,
    /// Shorthand for one plurality contest with these options and the election's title.
    #[serde(skip_serializing_if = "has_no_items")]
    pub candidates: Option<Vec<String>>,
    /// Whether the times are binding. Default: `fixed` if a time is given, and otherwise `officer`, who opens and closes by hand.
    pub timing: Option<TimingRule>,
    /// The rule for voters who cast more than one ballot. Default: `first-counts`.
    pub revote: Option<Revote>,
    /// The people who may see results before they are published: `public`, `voters` (those who have voted), or the default
    /// `after-close` (only those who run the election, after the count).
    pub results: Option<Visibility>,
    /// Who holds the key: the server (`secret`), trustees (`sealed`), or nobody (`open`). Default: `sealed` if the request or the
    /// gateway's configuration names trustees, and otherwise `secret`.
    pub secrecy: Option<SecrecyRule>,
    /// The trustees of a sealed election. Default: the gateway's configured trustees, if it has any.
    pub sealing: Option<NewSealing>,
}

/// An election with all its details.
///
/// Deprecated: use [`full::Election`](crate::full::Election), which has every field.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct Election {
    /// Id.
    pub id: String,
    /// Title.
    pub title: String,
    /// Description.
    #[serde(default)]
    pub description: String,
    /// When voting opens, if `timing` is fixed. Otherwise it binds nobody, and is 1970-01-01 if none was given.
    pub start_date: String,
    /// The closing time in the definition, or the end of the year 9999 if none was given. A client needs it to compute `context`.
    pub end_date: String,
    /// The closing time in force: `end_date`, or a later time if voting was prolonged. It binds only if `timing` is fixed.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub closes_at: String,
    /// When it was opened.
    #[serde(skip_serializing)]
    pub opened_at: Option<String>,
    /// When it was closed.
    #[serde(skip_serializing)]
    pub closed_at: Option<String>,
    /// Name of the office that created the election.
    #[serde(default)]
    pub created_by: String,
    /// Addresses of eligible voters. Empty unless the caller runs the election, is no program token, and owes no confirmation.
    #[serde(default, skip_serializing)]
    pub eligible_voters: Vec<String>,
    /// The questions.
    pub contests: Vec<ContestModel>,
    /// draft, ready, scheduled, open, closed, tallied, published or cancelled.
    pub phase: String,
    /// fixed or officer.
    pub timing: String,
    /// first-counts or last-counts.
    pub revote: String,
    /// The people who may see results before they are published: voters, public or after-close.
    pub results: String,
    /// sealed (choices are encrypted) or open (the ledger stores them unencrypted, under a pseudonym).
    pub secrecy: String,
    /// Trustees, ceremony and key of a sealed election.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sealing: Option<SealingModel>,
    /// Present if the result would reveal how individuals voted. Such a result is not published automatically. Only organisers
    /// see this field, between count and publication.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub discloses: Option<DisclosureModel>,
    /// Number of voters on the roll.
    #[serde(default)]
    pub roll_size: u64,
    /// Total weight of the roll. Omitted if the ledger does not record it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub roll_weight: Option<u64>,
    /// Voters who were added after the election was published.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub roll_extensions: Vec<RollExtensionModel>,
    /// Options withdrawn after the election was published, in addition to `withdrawn` in `contests`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub withdrawals: Vec<WithdrawalModel>,
    /// Number of voters with a certified key.
    #[serde(default)]
    pub certified: u64,
    /// Number of voters whose ballot counts.
    #[serde(default)]
    pub voted: u64,
    /// Number of recorded ballots, including replaced ones.
    #[serde(default)]
    pub ballots: u64,
    /// The reason for the cancellation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cancel_reason: Option<String>,
    /// Merkle root of the roll. Present once the roll is frozen and no more keys are certified.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "valid_option::<Digest, _>")]
    pub frozen_roll: Option<String>,
    /// Digest of the chain and the definition. Open ballots are bound to it.
    pub context: String,
    /// Id of the chain that records the election.
    pub chain: String,
    /// The digest that sealed ballots are bound to, once the key is fixed. Otherwise equal to `context`.
    #[serde(default, skip_serializing)]
    pub ballot_context: String,
    /// The key that certifies voters' keys. A client needs it to compute `context`.
    #[serde(default, skip_serializing_if = "String::is_empty", deserialize_with = "valid::<PublicKey, _>")]
    pub registrar: String,
    /// Whether the caller has voted.
    #[cfg_attr(feature = "openapi", oai(rename = "hasVoted"))]
    #[serde(rename = "hasVoted", default)]
    pub has_voted: bool,
    /// Whether the caller is on the roll.
    #[serde(default)]
    pub eligible: bool,
    /// Whether the caller runs the election.
    #[serde(default, skip_serializing)]
    pub managed: bool,
    /// The caller's certified key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub my_key: Option<String>,
    /// The weight of the caller's vote, if they are on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub my_weight: Option<u64>,
    /// Sequence number of the caller's ballot that counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub my_sequence: Option<u32>,
    /// Why the caller cannot vote now: not_signed_in, not_on_roll, not_open_yet, closed, already_voted or cancelled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// The reason why the caller cannot vote now. [`Election::reason`] has its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CannotVoteReason {
    /// The caller has no session.
    NotSignedIn,
    /// The caller is not a voter of this election.
    NotOnRoll,
    /// Voting has not begun.
    NotOpenYet,
    /// Voting has ended.
    Closed,
    /// The caller has voted, and only the first ballot counts.
    AlreadyVoted,
    /// The election was cancelled.
    Cancelled,
}

impl CannotVoteReason {
    /// Returns the reason with this name. A newer gateway may send names that this version does not know.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        parse("reason", &name).ok()
    }

    /// Explains the reason to the caller, in English.
    #[must_use]
    pub const fn explanation(self) -> &'static str {
        match self {
            Self::NotSignedIn => "you are not signed in",
            Self::NotOnRoll => "you are not on the roll",
            Self::NotOpenYet => "it is not open yet",
            Self::Closed => "it is closed",
            Self::AlreadyVoted => "you have voted already",
            Self::Cancelled => "it was cancelled",
        }
    }
}

impl Election {
    /// Rebuilds the definition that the authorities and the ballots refer to.
    pub fn definition(&self) -> Result<ElectionDefinition, InvalidField> {
        Ok(ElectionDefinition {
            id: parse("id", &self.id)?,
            title: self.title.clone(),
            description: self.description.clone(),
            contests: parse("contests", &self.contests)?,
            opens_at: parse("start_date", &self.start_date)?,
            closes_at: parse("end_date", &self.end_date)?,
            timing: parse("timing", &self.timing)?,
            revote: parse("revote", &self.revote)?,
            secrecy: match &self.sealing {
                Some(sealing) => Secrecy::Sealed(sealing.trustees()?),
                None => Secrecy::Open,
            },
            results: parse("results", &self.results)?,
            registrar: parse("registrar", &self.registrar)?,
            created_by: self.created_by.clone(),
        })
    }
}

/// An election in a list.
///
/// Deprecated: use [`full::ElectionListItem`](crate::full::ElectionListItem), which has every field.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ElectionListItem {
    /// Id.
    pub id: String,
    /// Title.
    pub title: String,
    /// Description.
    #[serde(default)]
    pub description: String,
    /// When voting opens.
    #[serde(deserialize_with = "valid::<Timestamp, _>")]
    pub start_date: String,
    /// When voting closes.
    pub end_date: String,
    /// Whether the caller has voted.
    #[cfg_attr(feature = "openapi", oai(rename = "hasVoted"))]
    #[serde(rename = "hasVoted", default)]
    pub has_voted: bool,
    /// The election's phase.
    pub phase: String,
    /// Whether the caller is on the roll.
    #[serde(default)]
    pub eligible: bool,
    /// Whether the caller runs the election.
    #[serde(default, skip_serializing)]
    pub managed: bool,
    /// Number of voters on the roll.
    #[serde(default)]
    pub roll_size: u64,
    /// Number of voters whose ballot counts.
    #[serde(default)]
    pub voted: u64,
    /// open or sealed.
    #[serde(default, skip_serializing)]
    pub secrecy: String,
}

/// Proof of an election's state, certified by a quorum of the authorities.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ElectionProofModel {
    /// The election.
    #[serde(default)]
    pub election_id: String,
    /// Base64 of the canonical bytes of the proof: docs/SPEC.md, section 16.
    pub proof: String,
}

impl ElectionProofModel {
    /// Decodes the proof without verifying it.
    pub fn proof(&self) -> Result<ElectionProof, InvalidField> {
        decode("proof", &self.proof)
    }
}

/// A request to cancel an election.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Cancel {
    /// The reason. It is public.
    pub reason: String,
}

/// A request to close an election later.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Prolong {
    /// The new closing time.
    pub end_date: String,
}

/// A request to close an election.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Close {
    /// Whether to publish the result immediately. Default: true.
    pub publish: Option<bool>,
}
