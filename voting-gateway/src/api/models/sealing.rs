//! Sealed elections: trustees and their key ceremony.

use poem_openapi::Object;

/// The trustees of a new sealed election.
#[derive(Debug, Clone, Object)]
#[oai(deny_unknown_fields, skip_serializing_if_is_none)]
pub struct NewSealing {
    /// Number of trustees needed to decrypt. Default: more than half.
    pub threshold: Option<u16>,
    /// Sums are decrypted only if there are at least this many ballots. Default: 3.
    pub min_ballots: Option<u64>,
    /// The trustees. They are numbered in this order, from 1.
    pub trustees: Vec<NewTrustee>,
}

/// A trustee of a new election.
#[derive(Debug, Clone, Object)]
#[oai(deny_unknown_fields, skip_serializing_if_is_none)]
pub struct NewTrustee {
    /// The name that voters see.
    pub name: String,
    /// The trustee's public signing key, as printed by `voting trustee keygen`. Omit it to invite the trustee with a link.
    pub key: Option<String>,
}

/// The trustees, key ceremony and key of a sealed election.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct SealingModel {
    /// Number of trustees needed to decrypt.
    pub threshold: u16,
    /// Sums are decrypted only if there are at least this many ballots.
    pub min_ballots: u64,
    /// The trustees, ordered by number.
    pub trustees: Vec<TrusteeModel>,
    /// The phase of the key ceremony: commit, reveal, deal, check, open, sign or done. Present once the election is ready.
    pub ceremony: Option<String>,
    /// Numbers of the trustees that the ceremony waits for.
    pub waits_for: Vec<u16>,
    /// The key that ballots are sealed to, once it is fixed.
    pub key: Option<String>,
    /// The hash that every proof is bound to: docs/SPEC.md, section 20.
    pub election_hash: Option<String>,
    /// Hash of the ceremony's transcript.
    pub ceremony_hash: Option<String>,
    /// Merkle root of the voters certified when the key was fixed.
    pub roll_root: Option<String>,
    /// Digest of the authorities in office when the key was fixed.
    pub authorities: Option<String>,
    /// Number of ballots opened to test the encryption. They do not count.
    pub challenged: u64,
    /// Whether enough trustees have decrypted.
    pub decrypted: bool,
}

/// A trustee of a sealed election.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct TrusteeModel {
    /// Number, from 1.
    pub number: u16,
    /// Name.
    pub name: String,
    /// The trustee's public signing key.
    pub key: String,
    /// A short form of the key that people can compare.
    pub fingerprint: String,
    /// False if the trustee was excluded for not completing the ceremony.
    pub active: bool,
    /// Whether the trustee has submitted their part of the decryption.
    pub decrypted: bool,
    /// Present if the trustee is invited but has not sent a key. `key` is then a placeholder whose private key nobody has.
    pub awaited: Option<bool>,
    /// The link with which the trustee sends a key. Only organisers see it, and only in a draft. It starts with `/` if the
    /// gateway has no public URL configured.
    pub link: Option<String>,
}

/// The ways in which the result of a sealed election would reveal how individuals voted.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct DisclosureModel {
    /// The number of counted ballots. Present if it is so small that each voter learns much about the others.
    pub few: Option<u64>,
    /// Indexes of the contests in which all ballots agree, from 0.
    pub alike: Vec<u16>,
}

/// The code from a trustee's invitation link.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct TrusteeLink {
    /// The part of the link after the `#`.
    pub code: String,
}

/// A trustee's acceptance of an invitation.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct TrusteeAnswer {
    /// The part of the link after the `#`.
    pub code: String,
    /// The public key that the trustee will sign with.
    pub key: String,
}

/// An invitation to be a trustee.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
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
