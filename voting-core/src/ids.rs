//! Identifiers: small copyable newtypes, so that a height is never passed for a view.

use std::fmt;
use std::str::FromStr;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use thiserror::Error;
pub(crate) use voting_count::byte_id;
pub use voting_count::{Digest, ParseIdError};

byte_id!(
    /// Hash of a block header: the identity of a block, its entries and the state after it.
    BlockHash,
    32,
    "a block hash"
);
byte_id!(
    /// Hash of an entry's canonical bytes: its identity in queues and mempools.
    EntryHash,
    32,
    "an entry hash"
);
byte_id!(
    /// Hash of a ballot's signed content, without the signature: the identity of a ballot.
    BallotHash,
    32,
    "a ballot hash"
);
byte_id!(
    /// Identifies one chain: the hash of genesis and partition. Every signature covers it.
    ChainId,
    32,
    "a chain id"
);
byte_id!(
    /// Identifies a voter within one election. Only the registrar can link it to a person.
    Pseudonym,
    32,
    "a pseudonym"
);
byte_id!(
    /// Identifies an election, and [names its chain](crate::chains). At least 80 bits are random, and none is a timestamp.
    ElectionId,
    16,
    "an election id"
);
byte_id!(
    /// Identifies an item of a meeting's agenda, an amendment or a decision's subject. That of a vote has the bytes of its [`ElectionId`].
    ///
    /// This type is final: its bytes are signed and stored.
    ItemId,
    16,
    "the id of an item"
);

impl From<ElectionId> for ItemId {
    fn from(vote: ElectionId) -> Self {
        Self(vote.0)
    }
}

impl ItemId {
    /// The id that a vote on this item has.
    #[must_use]
    pub const fn vote(self) -> ElectionId {
        ElectionId(self.0)
    }
}

impl BlockHash {
    /// The parent of a chain's first block.
    pub const GENESIS: Self = Self([0; 32]);
}

impl BallotHash {
    /// Returns the [`BallotCode`] as text.
    ///
    /// ```
    /// # use voting_core::BallotHash;
    /// assert_eq!(BallotHash([0; 32]).code(), "0000-0000-0000-0000-0000-0000-0000-0000");
    /// ```
    #[must_use]
    pub fn code(&self) -> String {
        self.ballot_code().to_string()
    }

    /// The first 160 bits.
    #[must_use]
    pub fn ballot_code(&self) -> BallotCode {
        let mut code = BallotCode([0; BALLOT_CODE_BYTES]);
        code.0.copy_from_slice(&self.0[..BALLOT_CODE_BYTES]);
        code
    }
}

/// Bytes of a [`BallotCode`].
const BALLOT_CODE_BYTES: usize = 20;
/// Digits of a [`BallotCode`], five bits each.
const BALLOT_CODE_DIGITS: usize = BALLOT_CODE_BYTES * 8 / 5;
/// The alphabet of Crockford's base 32, used for codes that people copy by hand.
pub const CROCKFORD: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// Returns the value of a [`CROCKFORD`] digit. Ignores case, and reads `O` as 0, and `I` and `L` as 1.
///
/// ```
/// # use voting_core::ids::crockford_value;
/// assert_eq!([crockford_value('a'), crockford_value('O'), crockford_value('u')], [Some(10), Some(0), None]);
/// ```
#[must_use]
pub fn crockford_value(digit: char) -> Option<u8> {
    let read = match digit.to_ascii_uppercase() {
        'O' => '0',
        'I' | 'L' => '1',
        other => other,
    };
    (0u8..).zip(CROCKFORD).find_map(|(value, digit)| (char::from(*digit) == read).then_some(value))
}

/// The code by which a voter finds a ballot: the first 160 bits of its hash in Crockford's base 32, in eight groups of four.
///
/// Parsing ignores case, hyphens and white space, and accepts letters that look like digits.
///
/// ```
/// # use voting_core::BallotHash;
/// # use voting_core::ids::BallotCode;
/// let code = BallotHash([7; 32]).ballot_code();
/// assert_eq!(code.to_string(), "0W3G-E1R7-0W3G-E1R7-0W3G-E1R7-0W3G-E1R7");
/// assert_eq!("ow3ge1r7 ow3ge1r7 ow3ge1r7 ow3ge1r7".parse(), Ok(code));
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BallotCode(pub [u8; BALLOT_CODE_BYTES]);

impl BallotCode {
    /// The lowest and the highest hash with this code.
    #[must_use]
    pub fn hashes(&self) -> std::ops::RangeInclusive<BallotHash> {
        let ending = |with: u8| {
            let mut hash = BallotHash([with; 32]);
            hash.0[..BALLOT_CODE_BYTES].copy_from_slice(&self.0);
            hash
        };
        ending(0)..=ending(u8::MAX)
    }
}

impl fmt::Display for BallotCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (group, bytes) in self.0.as_chunks::<5>().0.iter().enumerate() {
            let bits = bytes.iter().fold(0u64, |bits, byte| (bits << 8) | u64::from(*byte));
            for digit in 0..8 {
                if digit % 4 == 0 && (group, digit) != (0, 0) {
                    f.write_str("-")?;
                }
                let digit = CROCKFORD[(bits >> (35 - 5 * digit)) as usize & 31];
                write!(f, "{}", char::from(digit))?;
            }
        }
        Ok(())
    }
}

/// Why a ballot code is malformed.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum ParseCodeError {
    /// A character is not in the alphabet.
    #[error("`{0}` does not occur in ballot codes")]
    Character(char),
    /// Too short or too long.
    #[error("a ballot code has {BALLOT_CODE_DIGITS} letters and digits, not {0}")]
    Length(usize),
}

impl FromStr for BallotCode {
    type Err = ParseCodeError;

    fn from_str(text: &str) -> Result<Self, ParseCodeError> {
        let mut digits = Vec::with_capacity(BALLOT_CODE_DIGITS);
        for character in text.chars().filter(|c| *c != '-' && !c.is_whitespace()) {
            digits.push(u64::from(crockford_value(character).ok_or(ParseCodeError::Character(character))?));
            if digits.len() > BALLOT_CODE_DIGITS {
                break;
            }
        }
        if digits.len() != BALLOT_CODE_DIGITS {
            return Err(ParseCodeError::Length(text.chars().filter(|c| *c != '-' && !c.is_whitespace()).count()));
        }
        let mut code = Self([0; BALLOT_CODE_BYTES]);
        for (bytes, digits) in code.0.as_chunks_mut::<5>().0.iter_mut().zip(digits.as_chunks::<8>().0) {
            let bits = digits.iter().fold(0, |bits, digit| (bits << 5) | digit);
            bytes.copy_from_slice(&bits.to_be_bytes()[3..]);
        }
        Ok(code)
    }
}

macro_rules! number_id {
    ($(#[$doc:meta])* $name:ident, $int:ty) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
        #[serde(transparent)]
        pub struct $name(pub $int);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }
    };
}

number_id!(
    /// Position of a block in its chain; the first block has height 1, 0 stands for genesis.
    Height,
    u64
);
number_id!(
    /// A consensus view, counted from 1; 0 stands for genesis. A view finalizes at most one block.
    View,
    u64
);
number_id!(
    /// Zero-based index of an authority in its epoch.
    AuthorityIndex,
    u16
);
number_id!(
    /// The number of one of a network's [chains](crate::chains), from 0.
    PartitionId,
    u16
);

impl Height {
    /// Returns the next height. Saturates, because peers can send any value.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

impl View {
    /// Returns the next view. Saturates, so that no value from a peer can wrap around to an earlier view.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

impl PartitionId {
    /// The partition that holds a voter's ballots if the genesis has several: the first eight bytes of the pseudonym's hash,
    /// modulo the number of partitions.
    #[must_use]
    pub fn of_voter(pseudonym: &Pseudonym, partitions: u16) -> Self {
        let digest = Digest::of_parts("voting/partition/v1", &[&pseudonym.0]);
        let first = digest.0.iter().take(8).fold(0u64, |n, byte| (n << 8) | u64::from(*byte));
        Self((first % u64::from(partitions.max(1))) as u16)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_parse_what_they_print_and_refuse_the_rest() {
        let id = ElectionId([0xab; 16]);
        assert_eq!(id.to_string().parse::<ElectionId>().unwrap(), id);
        assert!("AB".repeat(16).parse::<ElectionId>().is_err(), "upper case is a second spelling");
        assert!("ab".repeat(15).parse::<ElectionId>().is_err());
        assert!("zz".repeat(16).parse::<ElectionId>().is_err());
    }

    #[test]
    fn ballot_code_is_crockford_in_groups_of_four() {
        let mut bytes = [0u8; 32];
        bytes[..5].copy_from_slice(&[0xff, 0xff, 0xff, 0xff, 0xff]);
        assert_eq!(BallotHash(bytes).code(), "ZZZZ-ZZZZ-0000-0000-0000-0000-0000-0000");
    }

    #[test]
    fn ballot_codes_are_read_as_people_type_them() {
        let mut bytes = [0u8; 32];
        for (at, byte) in bytes.iter_mut().enumerate() {
            *byte = (at * 37 + 11) as u8;
        }
        let hash = BallotHash(bytes);
        let code = hash.ballot_code();
        let printed = code.to_string();
        assert_eq!(printed.parse(), Ok(code));
        assert_eq!(printed.to_lowercase().replace('-', " ").parse(), Ok(code));
        assert_eq!(printed.replace('0', "o").replace('1', "l").parse(), Ok(code));
        assert!(code.hashes().contains(&hash));
        assert_eq!("".parse::<BallotCode>(), Err(ParseCodeError::Length(0)));
        assert_eq!(printed[1..].parse::<BallotCode>(), Err(ParseCodeError::Length(31)));
        assert_eq!(format!("{printed}0").parse::<BallotCode>(), Err(ParseCodeError::Length(33)));
        assert_eq!(
            printed.replacen(|c: char| c.is_ascii_digit(), "U", 1).parse::<BallotCode>(),
            Err(ParseCodeError::Character('U'))
        );
    }

    #[test]
    fn voters_spread_over_partitions() {
        let mut seen = [0u32; 4];
        for n in 0..1000u32 {
            let mut bytes = [0; 32];
            bytes[..4].copy_from_slice(&n.to_le_bytes());
            seen[usize::from(PartitionId::of_voter(&Pseudonym(bytes), 4).0)] += 1;
        }
        assert!(seen.iter().all(|count| (200..300).contains(count)), "{seen:?}");
    }
}
