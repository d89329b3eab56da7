//! A mail for another organisation, as it waits in the queue.

use serde::{Deserialize, Serialize};
use voting_core::seams::StoreError;

use super::Letter;
use super::service::Mail;
use crate::secrets::decrypt;
use crate::store::from_json;

/// The ids of these mails begin with this.
pub(super) const ID_PREFIX: &str = "g.";
pub(super) const PURPOSE: &str = "mail for a guarded election";

/// It is encrypted, because its link is a secret.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct GuestMail {
    pub(super) sealed: String,
}

impl GuestMail {
    pub(super) fn open(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        decrypt(&mail.secret, PURPOSE, &self.sealed).map(|json| from_json(&json)).transpose()
    }
}

pub(super) fn is_guest(letter: &Letter) -> bool {
    letter.id.starts_with(ID_PREFIX)
}
