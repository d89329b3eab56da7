//! Sealed elections: trustees and their key ceremony.

use serde::{Deserialize, Serialize};
use voting_core::Digest;
use voting_core::crypto::PublicKey;
use voting_core::election::{Charter, ElectionDefinition, SERVER_TRUSTEE, Trustee, Trustees};
use voting_core::sealed::SealedElection;
use voting_core::sealed::ceremony::CeremonyRecord;

use super::fields::{InvalidField, decode, parse, valid_option};

/// The trustees of a new sealed election.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[serde(deny_unknown_fields)]
pub struct NewSealing {
    /// Number of trustees needed to decrypt. Default: more than half of the people, plus the server if it is a trustee. With
    /// fewer, the server's operator could obtain two results and compare them, and voters are told so.
    pub threshold: Option<u16>,
    /// Sums are decrypted only if there are at least this many ballots. Default: 3, or 1 if the server can decrypt alone.
    pub min_ballots: Option<u64>,
    /// The trustees. They are numbered in this order, from 1.
    pub trustees: Vec<NewTrustee>,
}

impl NewSealing {
    /// Makes the server the only trustee, like the secrecy `secret`.
    #[must_use]
    pub fn server_alone() -> Self {
        Self { threshold: None, min_ballots: None, trustees: vec![NewTrustee { name: SERVER_TRUSTEE.to_owned(), key: None }] }
    }
}

/// A trustee of a new election.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[serde(deny_unknown_fields)]
pub struct NewTrustee {
    /// The name that voters see. `The voting server`, without a key, makes the server one of the trustees.
    pub name: String,
    /// The trustee's public signing key, as printed by `voting trustee keygen`. Omit it to invite the trustee with a link.
    #[serde(default, deserialize_with = "valid_option::<PublicKey, _>")]
    pub key: Option<String>,
}

/// The trustees, key ceremony and key of a sealed election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct SealingModel {
    /// Number of trustees needed to decrypt.
    pub threshold: u16,
    /// Sums are decrypted only if there are at least this many ballots.
    pub min_ballots: u64,
    /// The trustees, ordered by number.
    pub trustees: Vec<TrusteeModel>,
    /// The phase of the key ceremony: commit, reveal, deal, check, open, sign or done. Present once the election is ready.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ceremony: Option<String>,
    /// Numbers of the trustees that the ceremony waits for.
    #[serde(default)]
    pub waits_for: Vec<u16>,
    /// The key that ballots are sealed to, once it is fixed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// The hash that every proof is bound to: docs/SPEC.md, section 20.
    #[serde(skip_serializing)]
    pub election_hash: Option<String>,
    /// Hash of the ceremony's transcript.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ceremony_hash: Option<String>,
    /// Merkle root of the voters certified when the key was fixed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub roll_root: Option<String>,
    /// Digest of the authorities in office when the key was fixed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub authorities: Option<String>,
    /// Number of ballots opened to test the encryption. They do not count.
    #[serde(default)]
    pub challenged: u64,
    /// Whether enough trustees have decrypted, or none has to because the paper ballots are counted alone.
    #[serde(default)]
    pub decrypted: bool,
}

impl SealingModel {
    /// Returns the trustees as they appear in the election's definition.
    pub fn trustees(&self) -> Result<Trustees, InvalidField> {
        let trustee = |model: &TrusteeModel| Ok(Trustee { name: model.name.clone(), key: parse("trustees.key", &model.key)? });
        let trustees = self.trustees.iter().map(trustee).collect::<Result<_, _>>()?;
        Ok(Trustees { threshold: self.threshold, min_ballots: self.min_ballots, trustees })
    }

    /// Returns the parameters that sealed ballots are bound to, or `None` before the key is fixed.
    pub fn sealed_election(&self, context: Digest) -> Result<Option<SealedElection>, InvalidField> {
        let (Some(key), Some(ceremony), Some(roll_root), Some(authorities)) = (
            parse("key", &self.key)?,
            parse("ceremony_hash", &self.ceremony_hash)?,
            parse("roll_root", &self.roll_root)?,
            parse("authorities", &self.authorities)?,
        ) else {
            return Ok(None);
        };
        Ok(Some(SealedElection { parameters: self.trustees()?.parameters(), context, key, ceremony, roll_root, authorities }))
    }
}

/// A trustee of a sealed election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct TrusteeModel {
    /// Number, from 1.
    pub number: u16,
    /// Name.
    pub name: String,
    /// The trustee's public signing key.
    pub key: String,
    /// A short form of the key that people can compare.
    #[serde(default, skip_serializing)]
    pub fingerprint: String,
    /// False if the trustee was excluded for not completing the ceremony.
    #[serde(default)]
    pub active: bool,
    /// Whether the trustee has submitted their part of the decryption.
    #[serde(default)]
    pub decrypted: bool,
    /// Present if the trustee is invited but has not sent a key. `key` is then a placeholder whose private key nobody has.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub awaited: Option<bool>,
    /// The link with which the trustee sends a key. Only organisers see it, and only in a draft. It starts with `/` if the
    /// gateway has no public URL configured.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
}

/// The code from a trustee's invitation link.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct TrusteeLink {
    /// The part of the link after the `#`.
    pub code: String,
}

/// A trustee's acceptance of an invitation.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct TrusteeAnswer {
    /// The part of the link after the `#`.
    pub code: String,
    /// The public key that the trustee will sign with.
    pub key: String,
}

/// An invitation to be a trustee.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct TrusteeInvitation {
    /// Name of the invited person.
    pub name: String,
    /// Title of the election.
    pub title: String,
    /// Name of the office that created the election.
    pub created_by: String,
    /// All trustees, by name.
    pub trustees: Vec<String>,
    /// Number of trustees needed to decrypt.
    pub threshold: u16,
    /// The key that was sent with this link, if any.
    pub key: Option<String>,
}

/// Whether an election's trustees should delete their keys.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct TrusteeKeyUse {
    /// When the election's personal data was erased. From then on, trustees should delete every key that is not shared.
    pub erased_at: Option<String>,
    /// The trustees' public keys that another election names too, and that must stay until it is erased.
    pub shared_keys: Vec<String>,
}

/// The record of a key ceremony. Anyone can replay it.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct CeremonyModel {
    /// Base64 of the canonical bytes of the election's charter: its definition, and then its terms if it has any.
    pub definition: String,
    /// Base64 of the canonical bytes of the record: the setup and all messages so far.
    pub record: String,
    /// commit, reveal, deal, check, open, sign or done.
    #[serde(default)]
    pub phase: String,
    /// Numbers of the trustees that the ceremony waits for.
    #[serde(default)]
    pub waits_for: Vec<u16>,
}

impl CeremonyModel {
    /// Decodes the definition without checking it.
    pub fn definition(&self) -> Result<ElectionDefinition, InvalidField> {
        Ok(self.charter()?.definition)
    }

    /// Decodes the charter without checking it.
    pub fn charter(&self) -> Result<Charter, InvalidField> {
        decode("definition", &self.definition)
    }

    /// Decodes the record without replaying it.
    pub fn record(&self) -> Result<CeremonyRecord, InvalidField> {
        decode("record", &self.record)
    }
}
