//! Tickets: the state of an unfinished sign-in, encrypted and handed to the client.
//!
//! Any gateway of the network can finish what another began, and a stranger who begins sign-ins fills no store.

use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;
use voting_api::codes::Code;
use voting_core::seams::Condition;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{decrypt, encrypt, sha256_hex};
use voting_gateway_base::store::{RecordKind, from_json, to_json, was_written};

use super::service::Auth;

/// Lifetime of a ticket.
const TICKET_TTL: Duration = Duration::from_secs(600);

/// The contents of a ticket.
pub(crate) trait Ticket: Serialize + DeserializeOwned {
    /// Selects the key, so that a ticket of one kind never passes as another.
    const PURPOSE: &str;
}

impl Auth {
    pub(crate) fn issue_ticket<T: Ticket>(&self, contents: &T) -> Result<String, Problem> {
        let expires_at = self.clock.now().saturating_add(TICKET_TTL);
        self.encrypt(T::PURPOSE, &to_json(&(expires_at, contents))?)
    }

    /// Returns a ticket's contents. Call [`Self::spend_ticket`] before acting on them.
    pub(crate) fn read_ticket<T: Ticket>(&self, ticket: &str) -> Result<T, Problem> {
        match self.decrypt(T::PURPOSE, ticket).and_then(|json| from_json::<(Timestamp, T)>(&json).ok()) {
            Some((expires_at, contents)) if self.clock.now() < expires_at => Ok(contents),
            _ => Err(Code::InvalidTicket.into()),
        }
    }

    /// Marks a ticket as used. Fails if it was used before.
    pub async fn spend_ticket(&self, ticket: &str) -> Result<(), Problem> {
        // The decoder accepts only one spelling of a ticket, so its hash identifies it.
        let hash = sha256_hex(ticket);
        let key = RecordKind::SpentTicket.key(&[&hash])?;
        // The mark outlives the ticket, because the store has its own clock.
        let is_first = was_written(self.store.put(key, Vec::new(), Condition::Absent, Some(2 * TICKET_TTL)).await)?;
        if is_first { Ok(()) } else { Err(Code::InvalidTicket.into()) }
    }

    /// Encrypts with a key that only gateways can derive.
    pub fn encrypt(&self, purpose: &str, plaintext: &[u8]) -> Result<String, Problem> {
        encrypt(&self.secret, purpose, plaintext).map_err(Problem::internal)
    }

    pub fn decrypt(&self, purpose: &str, text: &str) -> Option<Vec<u8>> {
        decrypt(&self.secret, purpose, text)
    }
}
