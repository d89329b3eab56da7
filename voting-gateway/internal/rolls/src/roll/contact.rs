//! Determines whether a voter gets their link by mail or by letter, and identifies that letter.

use voting_core::ids::Digest;

use super::Voter;

/// Length of a mark. Collisions are very rare, and only make an unsent letter appear as sent.
pub(super) const MARK_BYTES: usize = 8;

/// The way in which a voter receives their link or key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ContactMethod {
    /// The voter has an address that has not bounced.
    Mail,
    Letter,
    /// The voter's key was generated offline.
    OwnKey,
}

impl ContactMethod {
    pub(super) fn of(voter: &Voter) -> Self {
        if voter.key.is_some() {
            Self::OwnKey
        } else if voter.working_address().is_some() {
            Self::Mail
        } else {
            Self::Letter
        }
    }

    /// Falls back to a letter if the gateway sends no mail.
    pub(super) fn without_mail(self, sends_mail: bool) -> Self {
        if self == Self::Mail && !sends_mail { Self::Letter } else { self }
    }
}

/// A short hash of a voter's label and link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LetterMark(pub(super) [u8; MARK_BYTES]);

impl LetterMark {
    pub(super) fn of(voter: &Voter) -> Self {
        let Digest(digest) = match voter.link_id() {
            (_, Some(seed)) => Digest::of_parts("voting/letter/v2", &[&seed.to_be_bytes(), voter.label.as_bytes()]),
            (counter, None) => Digest::of_parts("voting/letter/v1", &[&counter.to_be_bytes(), voter.label.as_bytes()]),
        };
        let mut mark = [0; MARK_BYTES];
        mark.copy_from_slice(&digest[..MARK_BYTES]);
        Self(mark)
    }

    /// Returns the mark's bucket, which spreads a large roll over the store's shards.
    pub(super) fn bucket(self) -> usize {
        usize::from(self.0[0] >> 4)
    }
}
