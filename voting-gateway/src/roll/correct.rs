//! Corrects and removes individual voters.
//!
//! Until the roll is fixed, these changes go through the ledger like any other. Afterwards, fields that the ledger does not hold
//! can still be corrected, because a wrong address often shows only when mail bounces.

use voting_core::election::MAX_WEIGHT;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_core::text::check_paragraph;

use super::change::{Wish, check_changeable};
use super::columns::{normalized_address, one_line, parse_language};
use super::issue::check_text;
use super::progress::Progress;
use super::write::write;
use super::{Change, Entitled, MAX_POSTAL_BYTES, find, voter_key};
use crate::accounts::from_json;
use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

/// Attempts to update a voter during concurrent writes.
const TRIES: usize = 20;

/// New values for a voter's fields. `None` leaves a field unchanged, and an empty string clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Correction {
    pub(crate) name: Option<String>,
    pub(crate) weight: Option<u64>,
    pub(crate) email: Option<String>,
    pub(crate) language: Option<String>,
    pub(crate) postal: Option<String>,
    /// Why mail does not arrive.
    pub(crate) undeliverable: Option<String>,
    /// Whether the voter gets another link.
    pub(crate) has_new_link: bool,
}

impl Correction {
    pub(super) fn applied(&self, there: &Entitled) -> Result<Entitled, Problem> {
        let wrong = |what: &str, reason: String| Problem::new(Code::InvalidVoter, format!("the {what} {reason}"));
        let mut voter = there.clone();
        if let Some(name) = &self.name {
            voter.name = one_line(name);
            if !voter.name.is_empty() {
                check_text(&voter.name).map_err(|reason| wrong("name", reason))?;
            }
        }
        if let Some(weight) = self.weight {
            if !(1..=MAX_WEIGHT).contains(&weight) {
                let detail = format!("the weight is {weight}; it must be between 1 and {MAX_WEIGHT}");
                return Err(Problem::new(Code::InvalidWeight, detail));
            }
            voter.weight = weight;
        }
        if let Some(undeliverable) = &self.undeliverable {
            voter.undeliverable = kept(one_line(undeliverable).chars().take(MAX_POSTAL_BYTES / 4).collect());
        }
        if let Some(email) = &self.email {
            let address = match email.trim() {
                "" => None,
                email => {
                    let reason = || format!("address `{}` is not an e-mail address", email.chars().take(80).collect::<String>());
                    Some(normalized_address(email).ok_or_else(|| wrong("mail", reason()))?)
                }
            };
            if address.as_deref() != there.mail_address() {
                voter.undeliverable = None;
            }
            voter.email = match address {
                Some(address) if address == there.label => None,
                None if !there.label.contains('@') => None,
                address => Some(address.unwrap_or_default()),
            };
        }
        if let Some(language) = &self.language {
            let reason = || format!("`{}` is not a code such as `en` or `de`", language.chars().take(40).collect::<String>());
            voter.language = match language.trim() {
                "" => None,
                language => Some(parse_language(language).ok_or_else(|| wrong("language", reason()))?),
            };
        }
        if let Some(postal) = &self.postal {
            let lines: Vec<String> = postal.lines().map(one_line).filter(|line| !line.is_empty()).collect();
            voter.postal = kept(lines.join("\n"));
            check_paragraph(&lines.join("\n"), MAX_POSTAL_BYTES).map_err(|error| wrong("postal address", error.to_string()))?;
        }
        voter.link += u32::from(self.has_new_link);
        Ok(voter)
    }
}

fn kept(text: String) -> Option<String> {
    Some(text).filter(|text| !text.is_empty())
}

/// Returns a voter and the version of their record.
pub(super) async fn find_version(
    store: &dyn Store,
    election: ElectionId,
    label: &str,
) -> Result<Option<(Entitled, u64)>, StoreError> {
    let found = store.get(&voter_key(election, label)?).await?;
    found.map(|found| Ok((from_json(&found.value)?, found.version))).transpose()
}

/// Replaces a voter's record if it still has this version. Returns whether it did.
async fn replace(
    store: &dyn Store,
    election: ElectionId,
    (there, version): (&Entitled, u64),
    voter: Entitled,
) -> Result<bool, StoreError> {
    let change = Change { voter, replaces: Some(version), weighed: there.weight, is_struck_out: false };
    Ok(write(store, election, &[change], None, &Progress::default()).await? > 0)
}

/// Sets or clears the reason why `address` is undeliverable. Returns false if the voter no longer has that address.
pub(crate) async fn note_reach(
    store: &dyn Store,
    election: ElectionId,
    label: &str,
    address: &str,
    undeliverable: Option<&str>,
) -> Result<bool, StoreError> {
    while let Some((there, version)) = find_version(store, election, label).await? {
        if there.mail_address() != Some(address) {
            return Ok(false);
        }
        let voter = Entitled { undeliverable: undeliverable.map(str::to_owned), ..there.clone() };
        if voter == there || replace(store, election, (&there, version), voter).await? {
            return Ok(true);
        }
    }
    Ok(false)
}

pub(crate) fn unknown_voter(label: &str) -> Problem {
    Problem::new(Code::UnknownVoter, format!("`{}` is not on the roll", label.chars().take(80).collect::<String>()))
}

impl GatewayState {
    /// Corrects a voter. The weight can change only until the roll is fixed.
    pub(crate) async fn correct_voter(&self, id: ElectionId, label: &str, correction: &Correction) -> Result<Entitled, Problem> {
        let store = self.backend.store.as_ref();
        let may_change = || check_changeable(self.election(&id.to_string(), true)?.as_ref());
        if may_change().is_ok() {
            self.revise(id, &Wish::Correct(label, correction), &Progress::default()).await?;
            return find(store, id, label).await?.ok_or_else(|| unknown_voter(label));
        }
        for _ in 0..TRIES {
            let (there, version) = find_version(store, id, label).await?.ok_or_else(|| unknown_voter(label))?;
            let voter = correction.applied(&there)?;
            if voter.weight != there.weight {
                may_change()?;
            }
            if voter == there || replace(store, id, (&there, version), voter.clone()).await? {
                return Ok(voter);
            }
        }
        Err(Problem::new(Code::ChangedMeanwhile, "somebody else changes this voter at the same time; look again"))
    }

    /// Removes a voter before the roll is fixed. Returns the number of remaining voters.
    pub(crate) async fn strike_out(&self, id: ElectionId, label: &str) -> Result<u64, Problem> {
        let (_, size) = self.revise(id, &Wish::StrikeOut(label), &Progress::default()).await?;
        Ok(size.voters)
    }
}
