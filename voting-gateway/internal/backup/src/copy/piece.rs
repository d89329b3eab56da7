//! The pieces of a copy: their names, their contents and their encryption.
//!
//! ```text
//!  name:   GENERATION-NUMBER-PARENT-TERM-PARENT_TERM.part, or .end        each number has 16 digits
//!  bytes:  format 1 ‖ nonce (24) ‖ XChaCha20-Poly1305 of the changes, one after another in Borsh; the name is authenticated too
//! ```
//!
//! A number is the time in milliseconds, or one more than the last number of its term if that is higher. A generation has the number
//! of its first piece, whose parent is 0. Pieces from before there were [terms](super::fence) have the term 0, and only three numbers
//! in their names.

use std::cmp::Ordering;
use std::fmt;
use std::str::FromStr;

use borsh::{BorshDeserialize, BorshSerialize};
use chacha20poly1305::XChaCha20Poly1305;
use chacha20poly1305::aead::{Aead as _, Payload};
use voting_cluster::deploy::PortableSettings;
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::{RandomnessError, random_bytes};

use crate::item::{Extent, Item};

const FORMAT: u8 = 1;
const NONCE_BYTES: usize = 24;
/// A piece is written once it has this many bytes.
pub(super) const FULL_BYTES: usize = 1024 * 1024;
/// The longest piece that is read: a full one, with the largest block or the settings and their files on top.
pub(super) const MAX_BYTES: usize = 32 * 1024 * 1024;

/// The name of a piece. Newer ones are greater.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct PieceName {
    pub(super) term: u64,
    pub(super) generation: u64,
    pub(super) number: u64,
    pub(super) parent_term: u64,
    pub(super) parent: u64,
    pub(super) is_end: bool,
}

/// When the piece with this number was written, by the clock of its server.
pub(super) fn time_of(number: u64) -> Timestamp {
    Timestamp::from_millis(number).unwrap_or(Timestamp::MAX)
}

impl PieceName {
    /// The least name that its parent can have.
    pub(super) const fn least_parent(&self) -> Self {
        Self { term: self.parent_term, generation: self.generation, number: self.parent, parent_term: 0, parent: 0, is_end: false }
    }

    /// Parents come earlier, so following them ends.
    fn follows_parent(&self) -> bool {
        (self.parent_term, self.parent) < (self.term, self.number)
    }
}

impl Ord for PieceName {
    fn cmp(&self, other: &Self) -> Ordering {
        let key = |name: &Self| {
            // Before there were terms, a new owner outranked the old one by beginning a generation.
            let owner = (name.term, if name.term == 0 { name.generation } else { 0 });
            (owner, name.number, name.generation, name.parent_term, name.parent, name.is_end)
        };
        key(self).cmp(&key(other))
    }
}

impl PartialOrd for PieceName {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for PieceName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { term, generation, number, parent_term, parent, is_end } = self;
        write!(f, "{generation:016}-{number:016}-{parent:016}")?;
        if *term > 0 {
            write!(f, "-{term:016}-{parent_term:016}")?;
        }
        f.write_str(if *is_end { ".end" } else { ".part" })
    }
}

impl FromStr for PieceName {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (numbers, ending) = text.split_once('.').ok_or(())?;
        let mut numbers = numbers.split('-').map(|number| number.parse().ok().filter(|_| number.len() == 16));
        let mut next = || numbers.next().unwrap_or(Some(0)).ok_or(());
        let (generation, number, parent) = (next()?, next()?, next()?);
        let name = Self { generation, number, parent, term: next()?, parent_term: next()?, is_end: ending == "end" };
        if name.follows_parent() && name.to_string() == text { Ok(name) } else { Err(()) }
    }
}

/// What a piece holds. The order of the variants is part of the format.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) enum Change {
    Item(Item),
    Removed {
        tag: String,
        path: String,
    },
    /// All earlier records are void, and the whole store follows.
    StoreCleared,
    Setup(Setup),
    /// The last change of an end.
    End(End),
}

/// What a server needs besides its data. It is copied at each start.
#[derive(Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) struct Setup {
    /// The content of `identity.json`.
    pub(super) identity: Vec<u8>,
    pub(super) settings: Option<PortableSettings>,
}

impl fmt::Debug for Setup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Setup").finish_non_exhaustive()
    }
}

/// The moment that the pieces up to an end amount to.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) struct End {
    pub(super) at: Timestamp,
    pub(super) extent: Extent,
    /// Whether the server confirmed ballots only once they were in the copy.
    pub(super) waits: bool,
    /// When the server was last restored.
    pub(super) restored_at: Option<Timestamp>,
}

/// Encrypts the encoded changes of a piece.
pub(super) fn seal(cipher: &XChaCha20Poly1305, name: PieceName, changes: &[u8]) -> std::io::Result<Vec<u8>> {
    let nonce = random_bytes::<NONCE_BYTES>().map_err(|error: RandomnessError| std::io::Error::other(error))?;
    let sealed = cipher.encrypt(&nonce.into(), Payload { msg: changes, aad: name.to_string().as_bytes() });
    Ok([&[FORMAT][..], &nonce, &sealed.map_err(|_| std::io::Error::other("a piece is too long to encrypt"))?].concat())
}

/// Decrypts and decodes a piece. Returns `None` unless it is exactly what was written under this name.
pub(super) fn open(cipher: &XChaCha20Poly1305, name: PieceName, bytes: &[u8]) -> Option<Vec<Change>> {
    let (nonce, sealed) = bytes.strip_prefix(&[FORMAT])?.split_first_chunk::<NONCE_BYTES>()?;
    let plain = cipher.decrypt(&(*nonce).into(), Payload { msg: sealed, aad: name.to_string().as_bytes() }).ok()?;
    decode(&plain).filter(|changes| matches!(changes.last(), Some(Change::End(_))) == name.is_end)
}

fn decode(mut bytes: &[u8]) -> Option<Vec<Change>> {
    let mut changes = Vec::new();
    while !bytes.is_empty() {
        changes.push(Change::deserialize(&mut bytes).ok()?);
    }
    Some(changes)
}

/// Checks that whatever is accepted as a name, a recovery key or the content of a piece is written back the same.
#[cfg(feature = "testing")]
pub fn fuzz(data: &[u8]) {
    let text = String::from_utf8_lossy(data);
    assert!(text.parse::<PieceName>().ok().is_none_or(|name| name.to_string() == text && name.follows_parent()));
    assert!(text.parse::<super::marks::Mark>().ok().is_none_or(|mark| mark.to_string() == text));
    assert!(super::RecoveryKey::find_in(data).ok().is_none_or(|key| key.to_string().parse() == Ok(key)));
    assert!(text.parse::<super::RecoveryKey>().ok().is_none_or(|key| key.to_string().parse() == Ok(key)));
    assert!(decode(data).map(encode).is_none_or(|bytes| bytes == data));
}

/// Returns a name, and the content of an end with these items.
#[cfg(feature = "testing")]
pub(crate) fn samples(items: Vec<Item>, extent: Extent, at: Timestamp) -> [(&'static str, Vec<u8>); 2] {
    let end = Change::End(End { at, extent, waits: true, restored_at: Some(at) });
    let changes = [Change::Setup(Setup { identity: b"{}".to_vec(), settings: None }), Change::StoreCleared];
    let name = PieceName { term: 0, generation: 1, number: at.as_millis(), parent_term: 0, parent: 1, is_end: true };
    [
        ("piece-name", name.to_string().into_bytes()),
        ("piece", encode(changes.into_iter().chain(items.into_iter().map(Change::Item)).chain([end]))),
    ]
}

#[cfg(feature = "testing")]
fn encode(changes: impl IntoIterator<Item = Change>) -> Vec<u8> {
    changes.into_iter().flat_map(|change| borsh::to_vec(&change).expect("in memory")).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::RecoveryKey;
    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(39), ..ProptestConfig::default() })]

        #[test]
        fn a_piece_opens_only_unchanged_under_its_own_name_and_key(
            line in "[a-z]{12,40}", number in 2..1u64 << 50, term in 0..3u64, at: usize
        ) {
            let [cipher, other] = [(); 2].map(|()| RecoveryKey::generate().unwrap().cipher());
            let name = PieceName { term, generation: 1, number, parent_term: term / 2, parent: number - 1, is_end: false };
            prop_assert_eq!(name.to_string().parse(), Ok(name));
            let change = Change::Item(Item::Audit { line: line.clone() });
            let mut bytes = seal(&cipher, name, &borsh::to_vec(&change).unwrap()).unwrap();
            prop_assert!(!String::from_utf8_lossy(&bytes).contains(&line));
            prop_assert_eq!(open(&cipher, name, &bytes), Some(vec![change]));
            prop_assert_eq!(open(&other, name, &bytes), None);
            prop_assert_eq!(open(&cipher, PieceName { parent: 0, ..name }, &bytes), None);
            let at = at % bytes.len();
            prop_assert_eq!(open(&cipher, name, &bytes[..at]), None);
            bytes[at] ^= 1;
            prop_assert_eq!(open(&cipher, name, &bytes), None);
        }
    }
}
