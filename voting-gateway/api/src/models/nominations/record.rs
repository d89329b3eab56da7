//! The record of closed nominations, whose hash is in the charter.

use serde::{Deserialize, Serialize};
use voting_core::ids::{Digest, ElectionId};

use crate::models::declare::complete;
use crate::models::fields::{InvalidField, parse};

complete! {
    /// Who proposed, accepted and supported what, and what the office decided. It names people, so only the office gets it.
    ///
    /// Each entry has a salt and a hash of its own. Erasing a member thus removes their entries, and the rest can still be checked.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NominationRecord {
        /// The id of the election or the meeting.
        pub election: String,
        /// The salt of the whole record: 32 bytes in hexadecimal.
        pub salt: String,
        /// The entries: the call, and then each nomination with its proposer and its supporters.
        pub entries: Vec<NominationEntry>,
    }

    /// One fact in the record of nominations. It has either a `salt` and a `text`, or is `erased`.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NominationEntry {
        /// Its salt: 32 bytes in hexadecimal.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub salt: Option<String>,
        /// The fact, in English.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub text: Option<String>,
        /// The hash that it had before it was erased.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub erased: Option<String>,
    }

    /// One member's part in a nomination, for the export of their data.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct MemberNomination {
        /// The id of the election or the meeting.
        pub election: String,
        /// Its title.
        pub title: String,
        /// The candidate's name, or the motion's title.
        pub name: String,
        /// What the record says about the member, in English: that they stood, proposed it or supported it.
        pub entries: Vec<String>,
    }
}

impl NominationRecord {
    /// Computes the hash that the charter must have: of the bytes of the election's id, the salt, and each entry's hash.
    pub fn hash(&self) -> Result<Digest, InvalidField> {
        let entries = self.entries.iter().map(NominationEntry::hash).collect::<Result<Vec<_>, _>>()?;
        let (election, salt): (ElectionId, Digest) = (parse("election", &self.election)?, parse("salt", &self.salt)?);
        let mut parts = vec![election.0.as_slice(), salt.0.as_slice()];
        parts.extend(entries.iter().map(|entry| entry.0.as_slice()));
        Ok(Digest::of_parts("voting/nominations/v1", &parts))
    }
}

impl NominationEntry {
    /// Computes its hash: of the bytes of the salt, and the text in UTF-8.
    pub fn hash(&self) -> Result<Digest, InvalidField> {
        match (&self.salt, &self.text, &self.erased) {
            (Some(salt), Some(text), None) => {
                let salt: Digest = parse("salt", salt)?;
                Ok(Digest::of_parts("voting/nomination-entry/v1", &[salt.0.as_slice(), text.as_bytes()]))
            }
            (None, None, Some(hash)) => parse("erased", hash),
            // A text beside a ready-made hash would not be covered by it.
            _ => Err(InvalidField::new("entries", "an entry has either a salt and a text, or is erased")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_erased_entry_keeps_the_hash_and_a_changed_one_does_not() {
        let entry = |text: &str| NominationEntry { salt: Some("07".repeat(32)), text: Some(text.into()), erased: None };
        let hash = |second| {
            NominationRecord { election: "01".repeat(16), salt: "02".repeat(32), entries: vec![entry("Call"), second] }.hash().ok()
        };
        let erased = entry("Ada supports").hash().ok().map(|hash| hash.to_string());
        assert!(hash(entry("Ada supports")).is_some());
        assert_eq!(hash(NominationEntry { erased: erased.clone(), ..NominationEntry::default() }), hash(entry("Ada supports")));
        assert_ne!(hash(entry("Bob supports")), hash(entry("Ada supports")));
        assert_eq!(hash(NominationEntry { erased, ..entry("Bob supports") }), None);
    }
}
