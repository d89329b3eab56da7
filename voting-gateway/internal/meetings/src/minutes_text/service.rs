//! The service that keeps the secretary's text.

use std::collections::BTreeSet;
use std::sync::Arc;

use voting_api::MinutesText;
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Store, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{RecordKind, Stored, to_json};
use voting_gateway_elections::agenda;
use voting_gateway_ledger::ledger::Ledgers;

use super::check::checked;

/// About sixty pages, and well within what the store holds in one value.
const MAX_BYTES: usize = 250_000;
/// The hexadecimal digits of a version.
const VERSION_DIGITS: usize = 16;
const CHANGED_MEANWHILE: &str = "somebody else has changed the text of the minutes; load it again, and repeat your changes";

/// Keeps the secretary's text of each meeting. Whether the caller may read or write it is for its callers to check.
pub struct MinutesTexts {
    store: Arc<dyn Store>,
    ledgers: Arc<Ledgers>,
}

impl MinutesTexts {
    pub const fn new(store: Arc<dyn Store>, ledgers: Arc<Ledgers>) -> Self {
        Self { store, ledgers }
    }

    /// Returns a meeting's text. It is empty until somebody writes it, and after an erasure, even if a restore has brought it back.
    pub async fn get(&self, meeting: ElectionId) -> Result<MinutesText, Problem> {
        let text = if self.ledgers.erased_at(meeting).is_some() { MinutesText::default() } else { self.read(meeting).await?.0 };
        Ok(with_version(text)?)
    }

    /// Replaces the text, unless it has another version than the `expected` one. Returns it as it is stored.
    pub async fn replace(
        &self,
        meeting: &ElectionState,
        given: &MinutesText,
        expected: Option<&str>,
    ) -> Result<MinutesText, Problem> {
        let id = meeting.id();
        let erased = || Problem::new(Code::Erased, "this meeting's personal data was erased, so its minutes can have no text");
        if self.ledgers.erased_at(id).is_some() {
            return Err(erased());
        }
        let (stored, unchanged) = self.read(id).await?;
        let text = checked(given, &self.items(meeting, &stored))?;
        // This may repeat a request that has worked, so its version may be old.
        if text == stored {
            return Ok(with_version(text)?);
        }
        let current = with_version(stored)?.version;
        let changed = || Problem::with_second_status(Code::ChangedMeanwhile, CHANGED_MEANWHILE);
        if expected.is_some_and(|expected| expected != current) {
            return Err(changed());
        }
        if to_json(&text)?.len() > MAX_BYTES {
            let detail = format!("the text of the minutes can have at most {MAX_BYTES} bytes in all");
            return Err(Problem::invalid_at("items", detail).translated("reason-text-too-long", &[]));
        }
        if !self.record(id)?.write_if(unchanged, &text).await? {
            return Err(changed());
        }
        // An erasure is on the ledger before it deletes anything. So either it finds this record, or this finds the erasure.
        if self.ledgers.erased_at(id).is_some() {
            RecordKind::MinutesText.delete_all(self.store.as_ref(), &[&id]).await?;
            return Err(erased());
        }
        Ok(with_version(text)?)
    }

    /// Also returns the condition that the record is still as it was read.
    async fn read(&self, meeting: ElectionId) -> Result<(MinutesText, Condition), StoreError> {
        let (text, unchanged) = self.record(meeting)?.read().await?;
        Ok((text.unwrap_or_default(), unchanged))
    }

    fn record(&self, meeting: ElectionId) -> Result<Stored<'_, MinutesText>, StoreError> {
        Ok(Stored::at(self.store.as_ref(), RecordKind::MinutesText.key(&[&meeting])?))
    }

    /// Returns the ids that can have a note. One that has left the agenda keeps its note, so that no edit is refused because of it.
    fn items(&self, meeting: &ElectionState, stored: &MinutesText) -> BTreeSet<String> {
        let state = self.ledgers.chains().of(meeting.id()).replica.state();
        let mut ids: BTreeSet<_> = stored.items.iter().map(|note| note.item.clone()).collect();
        for item in agenda::items(&state, meeting) {
            ids.extend(item.amendments.into_iter().map(|amendment| amendment.id));
            ids.insert(item.id);
        }
        ids
    }
}

/// A hash, because the store's own version starts again after a restore.
fn with_version(mut text: MinutesText) -> Result<MinutesText, StoreError> {
    text.version = sha256_hex(&String::from_utf8_lossy(&to_json(&text)?));
    text.version.truncate(VERSION_DIGITS);
    Ok(text)
}
