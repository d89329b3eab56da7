//! Ledger entries and the verification of their signatures.
//!
//! | entry | signed by | effect |
//! |---|---|---|
//! | [`Entry::Act`] | an officer of the genesis | defines an election, sets its roll, changes its phase, or adds paper ballots or attendance |
//! | [`Entry::Certify`] | the election's registrar | binds voters' keys to pseudonyms, once each |
//! | [`Entry::Replace`] | the election's registrar | replaces the key of a voter who changes devices |
//! | [`Entry::Cast`] | the voter's certified key | casts a ballot |
//! | [`Entry::Challenge`] | the voter's certified key | opens a sealed ballot instead of casting it, which voids it |
//! | [`Entry::Trustee`] | a trustee of the election | takes a step of the key ceremony, mixes, or decrypts |
//! | [`Entry::Prefer`] | an authority | requests leadership, under the elected leader policy |
//! | [`Entry::Change`] | a quorum of the authorities | hands over to another set of authorities, or adds a chain |
//! | [`Entry::Accuse`] | the accused, twice | proves that an authority signed conflicting votes |
//!
//! [`VerifiedEntry::verify`] checks signatures and needs no state. [`crate::state::LedgerState`] then decides whether the signer
//! may make this entry now.

mod attendance;
mod correction;
mod determination;
mod paper;
mod proceeding;
mod verified;

use std::sync::{Arc, OnceLock};
use std::{fmt, io};

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

pub use self::attendance::{AttendanceChange, AttendanceStep, MAX_ATTENDANCE_STEPS};
pub use self::correction::{Correction, Wording};
pub use self::determination::{Determination, StruckVoter};
pub use self::paper::{PaperMark, PaperStep};
pub use self::proceeding::{Amendment, Decision, Hands, Manner, Notice, Procedure, Proceeding, Ruling, Topic};
pub use self::verified::{EntryError, VerifiedEntry};
use crate::ballot::{Ballot, MAX_BALLOT_BYTES, SignedBallot};
use crate::codec::Canonical;
use crate::crypto::{PublicKey, Signature, SigningKey};
use crate::election::{Charter, ElectionDefinition, Headcount, Phase, Terms};
use crate::epoch::change::ApprovedChange;
use crate::evidence::Accusation;
use crate::ids::{ChainId, Digest, ElectionId, EntryHash, Pseudonym};
use crate::preference::PreferLeader;
use crate::sealed::ceremony::SignedMessage;
use crate::sealed::mix::MixStep;
use crate::sealed::{BallotOpening, PartialDecryption};
use crate::time::Timestamp;

/// Largest entry in canonical bytes; entries of the public board are limited to 65,535.
pub const MAX_ENTRY_BYTES: usize = 65_535;
/// Maximum number of voters in one certification. At 72 bytes each, they fit one entry.
pub const MAX_CERTIFIED_PER_ENTRY: usize = 800;
/// Longest reason for a cancellation, an extension of the roll or a withdrawal, in bytes of UTF-8.
pub const MAX_REASON_BYTES: usize = 1_000;

const _: () = assert!(MAX_BALLOT_BYTES + 64 < MAX_ENTRY_BYTES, "every ballot fits an entry");
const _: () = assert!(MAX_CERTIFIED_PER_ENTRY * 72 + 256 < MAX_ENTRY_BYTES, "every certification fits an entry");

/// An operation that an officer performs on an election.
///
/// The order of the variants is part of the canonical encoding. There will be no more of them: anything new is a
/// [`Record`](crate::state::Record).
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Act {
    /// Creates the election, or replaces its definition in the draft or ready phase. The election is then a draft.
    Define(ElectionDefinition),
    /// Sets the size of the roll, which limits how many voters the registrar can certify. Only before voting opens.
    /// [`Act::WeighRoll`] also sets the total weight.
    SetRoll {
        /// Number of entitled voters.
        size: u64,
    },
    /// Moves to the phase that follows: ready, scheduled, open, closed or published.
    Advance {
        /// The phase to enter.
        to: Phase,
    },
    /// Certifies the report. Authorities accept this act only if their own count gives the same digest.
    Tally {
        /// Digest of the [`crate::tally::ElectionReport`].
        report: Digest,
    },
    /// Ends the election without a result.
    Cancel {
        /// The public reason.
        reason: String,
    },
    /// Ends the current phase of the key ceremony and excludes the trustees who have not completed it.
    CloseCeremonyPhase,
    /// Permanently limits the roll to the voters certified so far. Only before voting opens.
    FreezeRoll,
    /// Sets the size and the total weight of the roll. Only before voting opens.
    WeighRoll {
        /// Number of entitled voters.
        size: u64,
        /// Their total weight: the base for absolute majorities and weighted turnout quorums.
        weight: u64,
    },
    /// Publicly adds forgotten voters to the roll of a scheduled or open election. Never removes any.
    ExtendRoll {
        /// Number of voters to add. Zero changes nothing but uses up the sequence number, which cancels a pending act.
        voters: u64,
        /// Their total weight.
        weight: u64,
        /// The public reason why they were missing. It must not identify them.
        reason: String,
    },
    /// Postpones the close of a scheduled or open election.
    Prolong {
        /// The new closing time.
        until: Timestamp,
    },
    /// Publicly and permanently excludes an option from the count, such as a candidate who withdrew or died. Allowed from the
    /// scheduled phase until the report is certified.
    Withdraw {
        /// Zero-based index of the contest.
        contest: u16,
        /// Zero-based index of the option.
        option: u16,
        /// The public reason.
        reason: String,
    },
    /// Records that the ledger was restored from a backup or copy, so that later entries may be lost. Allowed until the election
    /// is published or cancelled. It changes no count.
    Restore {
        /// When the backup, or the last piece of the copy, was made.
        copied_at: Timestamp,
        /// Whether the server confirmed ballots only once they were in the copy, and the copy was whole.
        waited: bool,
        /// A later closing time, so that people can vote again. Only for a scheduled or open election, but unlike
        /// [`Act::Prolong`] even after a fixed deadline has passed.
        until: Option<Timestamp>,
    },
    /// Like [`Act::Define`], for an election that needs format version 2. [`Charter::into_act`] chooses between the two.
    #[serde(rename = "define-with-terms")]
    DefineWithTerms {
        /// The definition.
        definition: ElectionDefinition,
        /// The terms, which may be empty.
        terms: Terms,
    },
    /// States how many voters each audience has, and what they weigh. While voting is open, they can only grow with the roll.
    #[serde(rename = "count-audiences")]
    CountAudiences {
        /// One for each of [`Terms::audiences`].
        sizes: Vec<Headcount>,
    },
    /// Takes a step with the election's paper ballots.
    Paper(PaperStep),
    /// Records that members arrive, leave, or grant or revoke proxies: 1 to [`MAX_ATTENDANCE_STEPS`] steps, all or none.
    Attendance(Vec<AttendanceStep>),
    /// Defines a meeting's vote and opens it, in one block.
    #[serde(rename = "open-vote")]
    OpenVote {
        /// The definition.
        definition: ElectionDefinition,
        /// The terms, which name the meeting.
        terms: Terms,
        /// Whether every member may vote until [`Act::CallVote`]. Otherwise this act calls the vote too.
        is_ahead: bool,
    },
    /// Puts a vote that is open ahead to the meeting. From then on, only the attendees of this moment can join it.
    #[serde(rename = "call-vote")]
    CallVote,
}

impl Act {
    /// The definition, if this act defines an election.
    #[must_use]
    pub const fn definition(&self) -> Option<&ElectionDefinition> {
        match self {
            Self::Define(definition) | Self::DefineWithTerms { definition, .. } | Self::OpenVote { definition, .. } => {
                Some(definition)
            }
            _ => None,
        }
    }

    /// The terms, if this act defines an election with terms.
    #[must_use]
    pub const fn terms(&self) -> Option<&Terms> {
        match self {
            Self::DefineWithTerms { terms, .. } | Self::OpenVote { terms, .. } => Some(terms),
            _ => None,
        }
    }

    /// The meeting, if this act defines one of its votes.
    #[must_use]
    pub fn meeting(&self) -> Option<ElectionId> {
        Some(self.terms()?.vote()?.meeting)
    }
}

impl Charter {
    /// Returns the act that defines this election, in the lowest format version that can hold it.
    #[must_use]
    pub fn into_act(self) -> Act {
        match self.format() {
            1 => Act::Define(self.definition),
            _ => Act::DefineWithTerms { definition: self.definition, terms: self.terms },
        }
    }
}

/// An officer's act on one election.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct OfficerAct {
    /// The target chain.
    pub chain: ChainId,
    /// The election.
    pub election: ElectionId,
    /// The number of earlier acts on this election, plus one. Prevents lost updates and replays.
    pub sequence: u32,
    /// The operation.
    pub act: Act,
    /// The signer's key.
    pub officer: PublicKey,
}

impl OfficerAct {
    /// Whether the signatures of members within the act are valid.
    fn verify_steps(&self) -> bool {
        let Act::Attendance(steps) = &self.act else { return true };
        steps.iter().all(|step| step.verify(self.chain, self.election))
    }
}

impl Canonical for OfficerAct {
    const TAG: &'static str = "voting/officer-act/v1";
    const MAX_BYTES: usize = MAX_ENTRY_BYTES - 65;
}

/// One voter's key, tied to a pseudonym.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct CertifiedVoter {
    /// The voter in this election.
    pub pseudonym: Pseudonym,
    /// The key that signs this voter's ballots.
    pub key: PublicKey,
    /// How much this voter's ballot weighs; 1 unless the election is weighted. In an election with audiences, it also says which
    /// the voter is in: read it with [`Terms::entitlement`].
    pub weight: u64,
}

/// A registrar's certification of voters' keys.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Certification {
    /// The target chain.
    pub chain: ChainId,
    /// The election.
    pub election: ElectionId,
    /// Voters, between 1 and [`MAX_CERTIFIED_PER_ENTRY`].
    pub voters: Vec<CertifiedVoter>,
    /// The registrar's key.
    pub registrar: PublicKey,
}

impl Canonical for Certification {
    const TAG: &'static str = "voting/certification/v1";
    const MAX_BYTES: usize = MAX_ENTRY_BYTES - 65;
}

/// Replaces the key of a voter who has changed devices or lost one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyReplacement {
    /// The target chain.
    pub chain: ChainId,
    /// The election.
    pub election: ElectionId,
    /// The old key. It becomes invalid and can never be certified again.
    pub from: PublicKey,
    /// The new key.
    pub to: PublicKey,
    /// The registrar's key.
    pub registrar: PublicKey,
}

impl Canonical for KeyReplacement {
    const TAG: &'static str = "voting/key-replacement/v1";
    const MAX_BYTES: usize = 144;
}

/// An operation that a trustee performs.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum TrusteeStep {
    /// Takes a step of the key ceremony.
    Ceremony(Box<SignedMessage>),
    /// Publishes a partial decryption of the sums.
    Decrypt(PartialDecryption),
    /// Mixes or decrypts some secret rankings.
    Mix(MixStep),
}

/// A trustee's act on the election it is named in.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrusteeAct {
    /// The target chain.
    pub chain: ChainId,
    /// The election.
    pub election: ElectionId,
    /// The operation.
    pub step: TrusteeStep,
    /// The trustee's key, as listed in the definition.
    pub trustee: PublicKey,
}

impl Canonical for TrusteeAct {
    const TAG: &'static str = "voting/trustee-act/v1";
    const MAX_BYTES: usize = MAX_ENTRY_BYTES - 65;
}

/// A sealed ballot that its voter opens instead of casting it, to check that it was encrypted correctly.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Challenge {
    /// The ballot, void from now on.
    pub ballot: Ballot,
    /// Its plaintext and randomness.
    pub opening: BallotOpening,
}

impl Canonical for Challenge {
    const TAG: &'static str = "voting/challenge/v1";
    const MAX_BYTES: usize = MAX_ENTRY_BYTES - 65;
}

/// A value with the signature of the key it names.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Signed<T> {
    /// The signed value.
    pub content: T,
    /// Signature over the tagged content.
    pub signature: Signature,
}

impl<T: Canonical> Signed<T> {
    fn sign(content: T, key: &SigningKey) -> Self {
        let signature = key.sign(&content.to_tagged());
        Self { content, signature }
    }

    fn verify(&self, key: &PublicKey) -> bool {
        key.verify(&self.content.to_tagged(), &self.signature)
    }
}

/// One signed item in a block.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Entry {
    /// An officer acts on an election.
    Act(Signed<OfficerAct>),
    /// A registrar certifies voters.
    Certify(Signed<Certification>),
    /// A voter casts a ballot.
    Cast(SignedBallot),
    /// An authority asks to lead.
    Prefer(Signed<PreferLeader>),
    /// The authorities change, or add a chain.
    Change(ApprovedChange),
    /// An authority contradicted itself.
    Accuse(Accusation),
    /// A trustee takes a step.
    Trustee(Signed<TrusteeAct>),
    /// A voter opens a sealed ballot to check its encryption.
    Challenge(Signed<Challenge>),
    /// A registrar replaces a voter's key.
    Replace(Signed<KeyReplacement>),
}

impl Canonical for Entry {
    const TAG: &'static str = "voting/entry/v1";
    const MAX_BYTES: usize = MAX_ENTRY_BYTES;
}

impl Entry {
    /// Signs an officer's act. `key` must be that of the officer named in it.
    #[must_use]
    pub fn act(act: OfficerAct, key: &SigningKey) -> Self {
        Self::Act(Signed::sign(act, key))
    }

    /// Signs a certification. `key` must be that of the registrar named in it.
    #[must_use]
    pub fn certify(certification: Certification, key: &SigningKey) -> Self {
        Self::Certify(Signed::sign(certification, key))
    }

    /// Signs a key replacement. `key` must be that of the registrar named in it.
    #[must_use]
    pub fn replace(replacement: KeyReplacement, key: &SigningKey) -> Self {
        Self::Replace(Signed::sign(replacement, key))
    }

    /// Signs a trustee's act. `key` must be that of the trustee named in it.
    #[must_use]
    pub fn trustee(act: TrusteeAct, key: &SigningKey) -> Self {
        Self::Trustee(Signed::sign(act, key))
    }

    /// Signs a challenge with the voter's key that the ballot names.
    #[must_use]
    pub fn challenge(challenge: Challenge, key: &SigningKey) -> Self {
        Self::Challenge(Signed::sign(challenge, key))
    }

    /// Signs a leadership request. `key` must be that of the authority named in it.
    #[must_use]
    pub fn prefer(request: PreferLeader, key: &SigningKey) -> Self {
        Self::Prefer(Signed::sign(request, key))
    }

    /// Returns the entry's election, or `None` if the entry concerns the network itself.
    #[must_use]
    pub const fn election(&self) -> Option<ElectionId> {
        match self {
            Self::Act(act) => Some(act.content.election),
            Self::Certify(certification) => Some(certification.content.election),
            Self::Replace(replacement) => Some(replacement.content.election),
            Self::Cast(ballot) => Some(ballot.ballot.election),
            Self::Trustee(act) => Some(act.content.election),
            Self::Challenge(challenge) => Some(challenge.content.ballot.election),
            Self::Prefer(_) | Self::Change(_) | Self::Accuse(_) => None,
        }
    }

    /// Returns the canonical bytes.
    #[must_use]
    pub fn to_bytes(&self) -> EntryBytes {
        EntryBytes::new(self.to_canonical())
    }
}

/// The undecoded canonical bytes of an [`Entry`]. Cheap to clone.
#[derive(Clone)]
pub struct EntryBytes(Arc<HashedBytes>);

/// Queue, mempool, verifier and block all need the hash, so clones share it.
struct HashedBytes {
    bytes: Arc<[u8]>,
    hash: OnceLock<EntryHash>,
}

impl EntryBytes {
    /// Wraps bytes without validating them.
    #[must_use]
    pub fn new(bytes: impl Into<Arc<[u8]>>) -> Self {
        Self(Arc::new(HashedBytes { bytes: bytes.into(), hash: OnceLock::new() }))
    }

    /// The bytes.
    #[must_use]
    pub fn as_slice(&self) -> &[u8] {
        &self.0.bytes
    }

    /// The entry's identity: SHA-256 over the entry tag and the bytes. It is computed once.
    #[must_use]
    pub fn hash(&self) -> EntryHash {
        *self.0.hash.get_or_init(|| EntryHash(Digest::of_parts(Entry::TAG, &[self.as_slice()]).0))
    }
}

impl PartialEq for EntryBytes {
    fn eq(&self, other: &Self) -> bool {
        self.0.bytes == other.0.bytes
    }
}

impl Eq for EntryBytes {}

impl std::hash::Hash for EntryBytes {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        std::hash::Hash::hash(self.as_slice(), state);
    }
}

impl fmt::Debug for EntryBytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "EntryBytes({} bytes)", self.as_slice().len())
    }
}

impl BorshSerialize for EntryBytes {
    fn serialize<W: io::Write>(&self, writer: &mut W) -> io::Result<()> {
        BorshSerialize::serialize(self.as_slice(), writer)
    }
}

impl BorshDeserialize for EntryBytes {
    fn deserialize_reader<R: io::Read>(reader: &mut R) -> io::Result<Self> {
        let len = u32::deserialize_reader(reader)? as usize;
        if len > MAX_ENTRY_BYTES {
            return Err(io::Error::new(
                io::ErrorKind::InvalidData,
                format!("an entry of {len} bytes, at most {MAX_ENTRY_BYTES} are allowed"),
            ));
        }
        let mut bytes = vec![0; len];
        reader.read_exact(&mut bytes)?;
        Ok(Self::new(bytes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clones_share_the_hash_and_compare_by_their_bytes() {
        let (bytes, same) = (EntryBytes::new([1, 2, 3]), EntryBytes::new([1, 2, 3]));
        let hash = bytes.clone().hash();
        assert_eq!((bytes.0.hash.get(), same.0.hash.get()), (Some(&hash), None));
        assert_eq!(bytes, same);
        assert_eq!(same.hash(), hash);
    }
}
