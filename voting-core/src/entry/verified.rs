//! Entries whose signatures have been verified, one by one or in batches.

use std::sync::OnceLock;

use rand_core::CryptoRng;
use thiserror::Error;

use super::{Entry, EntryBytes};
use crate::ballot::Ballot;
use crate::codec::{Canonical as _, DecodeError};
use crate::crypto::batch::{Claim, verify_batch};
use crate::ids::{BallotHash, ChainId, EntryHash};
use crate::sealed::mix::{MixRefusal, PartSum};
use crate::sealed::{BallotRefusal, SealVerifier, SealedHash, VerifiedBallot};

/// Why an entry is invalid, regardless of the ledger's state.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum EntryError {
    /// The bytes are not an entry.
    #[error(transparent)]
    Decode(#[from] DecodeError),
    /// The signature does not verify under the key the entry names.
    #[error("the signature of the {0} is not valid")]
    Signature(&'static str),
    /// Meant for another network or partition.
    #[error("the {0} is meant for another chain")]
    Chain(&'static str),
}

impl EntryError {
    /// A stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Decode(_) => "malformed_entry",
            Self::Signature(_) => "invalid_signature",
            Self::Chain(_) => "wrong_chain",
        }
    }
}

/// An entry whose signature has been verified, by this process or by a quorum.
#[derive(Debug, Clone)]
pub struct VerifiedEntry {
    entry: Entry,
    bytes: EntryBytes,
    hash: EntryHash,
    ballot: Option<BallotHash>,
    /// The entry comes from a certified block, so a quorum has verified its signatures and proofs.
    certified: bool,
    seal: OnceLock<SealVerdict>,
    usable_keys: OnceLock<bool>,
    mix: OnceLock<MixVerdict>,
}

/// The cached result of the arithmetic on a step of a mix. An authority applies each entry several times.
#[derive(Debug, Clone)]
enum MixVerdict {
    Part(Box<Result<PartSum, MixRefusal>>),
    /// The election's hash, and the verdict under it.
    Shares(Box<(SealedHash, Result<(), MixRefusal>)>),
}

/// The cached result of verifying a sealed ballot's proofs.
#[derive(Debug, Clone, PartialEq, Eq)]
struct SealVerdict {
    election: SealedHash,
    verdict: Result<VerifiedBallot, BallotRefusal>,
}

impl VerifiedEntry {
    /// Decodes an entry strictly, and checks its chain and signature.
    ///
    /// # Errors
    /// [`EntryError`].
    pub fn verify(bytes: EntryBytes, chain: ChainId) -> Result<Self, EntryError> {
        Self::verify_decoded(Entry::from_canonical(bytes.as_slice())?, bytes, chain)
    }

    /// Like [`VerifiedEntry::verify`], but lets a change name any chain. Changes cross [chains](crate::chains), and the state
    /// machine decides which ones a chain takes.
    ///
    /// # Errors
    /// [`EntryError`].
    pub fn verify_across_chains(bytes: EntryBytes, chain: ChainId) -> Result<Self, EntryError> {
        let entry = Entry::from_canonical(bytes.as_slice())?;
        let named = if let Entry::Change(change) = &entry { change.content.chain } else { chain };
        Self::verify_decoded(entry, bytes, named)
    }

    /// The batch form of [`VerifiedEntry::verify`], with the same results. It is about twice as fast for several hundred ballots.
    /// `rng` must be fresh and secret.
    #[must_use]
    pub fn verify_batch(entries: &[EntryBytes], chain: ChainId, rng: &mut impl CryptoRng) -> Vec<Result<Self, EntryError>> {
        let decoded: Vec<_> = entries.iter().map(|bytes| Entry::from_canonical(bytes.as_slice())).collect();
        let ballots = decoded.iter().filter_map(|entry| match entry {
            Ok(Entry::Cast(signed)) => Some((signed, signed.ballot.to_tagged())),
            _ => None,
        });
        let ballots: Vec<_> = ballots.collect();
        let claims: Vec<_> = ballots
            .iter()
            .map(|(signed, tagged)| Claim { key: signed.ballot.voter, tagged, signature: signed.signature })
            .collect();
        let mut verdicts = verify_batch(&claims, rng).into_iter();
        let verified = decoded.into_iter().zip(entries.iter().cloned()).map(|(entry, bytes)| match entry? {
            entry @ Entry::Cast(_) => match verdicts.next() {
                Some(true) => Ok(Self::assemble(entry, bytes, false)),
                _ => Err(EntryError::Signature("ballot")),
            },
            entry => Self::verify_decoded(entry, bytes, chain),
        });
        verified.collect()
    }

    fn verify_decoded(entry: Entry, bytes: EntryBytes, chain: ChainId) -> Result<Self, EntryError> {
        let (valid, named, what) = match &entry {
            Entry::Act(act) => (act.verify(&act.content.officer) && act.content.verify_steps(), act.content.chain, "officer's act"),
            Entry::Certify(certification) => {
                (certification.verify(&certification.content.registrar), certification.content.chain, "certification")
            }
            Entry::Replace(replacement) => {
                (replacement.verify(&replacement.content.registrar), replacement.content.chain, "replacement of a key")
            }
            // A ballot names its chain through its context, which the state machine compares.
            Entry::Cast(ballot) => (ballot.verify(), chain, "ballot"),
            Entry::Prefer(request) => (request.verify(&request.content.authority), request.content.chain, "wish to lead"),
            Entry::Change(change) => (change.verify(), change.content.chain, "change of the authorities"),
            Entry::Accuse(accusation) => (accusation.verify(), accusation.chain, "accusation"),
            Entry::Trustee(act) => (act.verify(&act.content.trustee), act.content.chain, "trustee's act"),
            Entry::Challenge(challenge) => (challenge.verify(&challenge.content.ballot.voter), chain, "challenge"),
        };
        if named != chain {
            return Err(EntryError::Chain(what));
        }
        if !valid {
            return Err(EntryError::Signature(what));
        }
        Ok(Self::assemble(entry, bytes, false))
    }

    /// Decodes an entry without checking its signature.
    ///
    /// Use this only for blocks whose Finalize certificate has been verified, or that this process verified and stored earlier.
    /// Never use it for other bytes from a peer.
    ///
    /// # Errors
    /// [`DecodeError`] if the bytes are damaged.
    pub fn from_certified(bytes: EntryBytes) -> Result<Self, DecodeError> {
        Ok(Self::assemble(Entry::from_canonical(bytes.as_slice())?, bytes, true))
    }

    fn assemble(entry: Entry, bytes: EntryBytes, certified: bool) -> Self {
        let ballot = match &entry {
            Entry::Cast(ballot) => Some(ballot.hash()),
            _ => None,
        };
        let (seal, usable_keys, mix) = Default::default();
        Self { hash: bytes.hash(), entry, bytes, ballot, certified, seal, usable_keys, mix }
    }

    /// Verifies the proofs of a sealed ballot in advance, on any thread, and caches the result. The state machine reuses it if
    /// the election matches. Does nothing for other entries or for entries from certified blocks.
    pub fn check_seal(&self, verifier: &SealVerifier) {
        if let Entry::Cast(signed) = &self.entry
            && !self.certified
        {
            self.seal.get_or_init(|| SealVerdict { election: *verifier.election(), verdict: verifier.verify(&signed.ballot) });
        }
    }

    /// The batch form of [`VerifiedEntry::check_seal`], more than twice as fast. `rng` must be fresh and secret.
    pub fn check_seals<E: AsRef<Self>>(entries: &[E], verifier: &SealVerifier, rng: &mut impl CryptoRng) {
        let open = entries.iter().map(AsRef::as_ref).filter(|entry| !entry.certified && entry.seal.get().is_none());
        let (entries, ballots): (Vec<&Self>, Vec<&Ballot>) = open
            .filter_map(|entry| match &entry.entry {
                Entry::Cast(signed) => Some((entry, &signed.ballot)),
                _ => None,
            })
            .unzip();
        for (entry, verdict) in entries.into_iter().zip(verifier.verify_batch(&ballots, rng)) {
            entry.seal.get_or_init(|| SealVerdict { election: *verifier.election(), verdict });
        }
    }

    /// Whether every key that the entry certifies is usable. The result is cached, because a key takes microseconds.
    pub(crate) fn certifies_usable_keys(&self) -> bool {
        let Entry::Certify(signed) = &self.entry else { return true };
        self.certified || *self.usable_keys.get_or_init(|| signed.content.voters.iter().all(|voter| voter.key.check().is_ok()))
    }

    /// Returns the verified ciphertexts of a sealed ballot, from the cache if possible.
    pub(crate) fn verified_ciphertexts(&self, ballot: &Ballot, verifier: &SealVerifier) -> Result<VerifiedBallot, BallotRefusal> {
        if self.certified {
            return verifier.read_verified(ballot);
        }
        self.check_seal(verifier);
        match self.seal.get() {
            Some(known) if known.election == *verifier.election() => known.verdict.clone(),
            _ => verifier.verify(ballot),
        }
    }

    /// Returns what a part adds to its mix. Even a certified part needs this, because the next one may not be certified.
    pub(crate) fn mix_part_sum(&self, compute: &dyn Fn() -> Result<PartSum, MixRefusal>) -> Result<PartSum, MixRefusal> {
        match self.mix.get_or_init(|| MixVerdict::Part(Box::new(compute()))) {
            MixVerdict::Part(sum) => **sum,
            MixVerdict::Shares(_) => compute(),
        }
    }

    /// Verifies decryption shares in the election with this hash, unless that has been done.
    pub(crate) fn check_mix_shares(
        &self,
        election: SealedHash,
        verify: impl Fn() -> Result<(), MixRefusal>,
    ) -> Result<(), MixRefusal> {
        if self.certified {
            return Ok(());
        }
        match self.mix.get_or_init(|| MixVerdict::Shares(Box::new((election, verify())))) {
            MixVerdict::Shares(known) if known.0 == election => known.1,
            _ => verify(),
        }
    }

    /// The entry.
    #[must_use]
    pub const fn entry(&self) -> &Entry {
        &self.entry
    }

    /// Its canonical bytes.
    #[must_use]
    pub const fn bytes(&self) -> &EntryBytes {
        &self.bytes
    }

    /// Its hash.
    #[must_use]
    pub const fn hash(&self) -> EntryHash {
        self.hash
    }

    /// The identity of the ballot, if it casts one.
    #[must_use]
    pub const fn ballot_hash(&self) -> Option<BallotHash> {
        self.ballot
    }
}

/// Compares only the bytes, not the cached verification results.
impl PartialEq for VerifiedEntry {
    fn eq(&self, other: &Self) -> bool {
        self.bytes == other.bytes
    }
}

impl Eq for VerifiedEntry {}

impl AsRef<Self> for VerifiedEntry {
    fn as_ref(&self) -> &Self {
        self
    }
}
