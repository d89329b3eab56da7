//! Compares a folder's keys with the roll on the ledger.
//!
//! Keys made apart keep the office from voting for absent members only if nobody else has a key, or can get one. The gateway
//! belongs to the office, so its word on that is worth nothing.

use voting_core::state::ElectionState;

use super::error::CredentialError;
use super::folder::CredentialFolder;

/// What the verified ledger says about a roll, if it does not contradict the folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RollCheck {
    /// The roll is frozen, and its keys are exactly the folder's.
    Frozen,
    /// Its keys are exactly the folder's so far, but the office can still add or replace some.
    NotFrozen,
    /// The keys are out already, and the ledger is hidden because it would show how an open vote stands.
    Hidden,
}

pub(super) fn compare(folder: &CredentialFolder, election: &ElectionState) -> Result<RollCheck, CredentialError> {
    let (title, keys) = (election.definition().title.clone(), folder.public_keys());
    let mut is_frozen = election.frozen_roll().is_some();
    for (label, key) in &keys {
        match election.voter_of_key(key) {
            // Freezing does not fix a key that was certified after a meeting was announced.
            Some((_, record)) if record.key == *key => is_frozen &= record.replaceable == 0,
            _ => return Err(CredentialError::NotRegistered { title, label: (*label).to_owned() }),
        }
    }
    let (roll, own) = (election.roll_size(), keys.len() as u64);
    if roll != own {
        return Err(CredentialError::OtherVoters { title, roll, own });
    }
    Ok(if is_frozen { RollCheck::Frozen } else { RollCheck::NotFrozen })
}
