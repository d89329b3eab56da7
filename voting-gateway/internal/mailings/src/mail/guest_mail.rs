//! A mail for another organisation, as it waits in the queue.

use serde::{Deserialize, Serialize};
use voting_core::seams::{Condition, Op, StoreError};
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::decrypt;
use voting_gateway_base::store::{RecordKind, declared_key, from_json, to_json};

use super::Letter;
use super::service::Mail;

/// The ids of these mails begin with this.
pub(super) const ID_PREFIX: &str = "g.";
pub(super) const PURPOSE: &str = "mail for a guarded election";

/// It is encrypted, because its link is a secret.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct GuestMail {
    pub(super) sealed: String,
    /// The path at which the guard wants to read when the mail server accepted it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) receipt: Option<String>,
}

impl GuestMail {
    pub(super) fn open(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        decrypt(&mail.secret, PURPOSE, &self.sealed).map(|json| from_json(&json)).transpose()
    }

    /// Returns the write that notes that the mail server has accepted it, if that was asked for.
    pub(super) fn accepted(&self, at: Timestamp) -> Result<Option<Op>, StoreError> {
        let Some(path) = &self.receipt else { return Ok(None) };
        let key = declared_key(RecordKind::GuardedData.tag(), path)?;
        Ok(Some(Op::Put { key, value: to_json(&at)?, condition: Condition::Any, expires_in: None }))
    }
}

pub(super) fn is_guest(letter: &Letter) -> bool {
    letter.id.starts_with(ID_PREFIX)
}
