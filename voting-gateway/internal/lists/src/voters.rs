//! The voters of a list that has been read.

use std::sync::Arc;

use voting_core::crypto::PublicKey;

use crate::columns::Weight;
use crate::issue::Place;

/// Longest postal address, in bytes.
pub const MAX_POSTAL_BYTES: usize = 500;

/// A voter in an imported list. Fields that are `None` leave the roll unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ListedVoter {
    /// The line number in the list.
    pub line: u64,
    /// The line's sheet, if several were read.
    pub sheet: Option<Arc<str>>,
    pub label: String,
    pub name: Option<String>,
    pub weight: Option<Weight>,
    /// The key of a credential to be registered.
    pub key: Option<PublicKey>,
    /// The e-mail address, if it is not the label.
    pub email: Option<String>,
    pub language: Option<String>,
    pub postal: Option<String>,
    /// In a copy of a roll: whether the entry has had this name at another address, and so may be passing to somebody else.
    pub name_is_older: bool,
    /// The same for an entry that has had this address under another name.
    pub address_is_older: bool,
}

impl ListedVoter {
    /// Where the voter is in the list.
    pub fn place(&self) -> Place {
        Place { sheet: self.sheet.clone(), line: self.line }
    }
}

/// Voters to be put on a roll.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct List {
    pub voters: Vec<ListedVoter>,
    /// The largest number of decimals in any weight.
    pub decimals: u8,
}
