//! What a restore does to mailings.
//!
//! A restore brings back the delivery records, but sends nothing. Queued mails and pending confirmations are left out, because
//! they could be sent twice.

use voting_core::seams::StoreError;
use voting_core::time::Timestamp;
use voting_gateway_base::store::{from_json, to_json};

use super::queue::{Mailing, MailingState};

/// Prepares a mailing for restore. An unfinished one is stopped, because it is unknown who got it after the backup.
pub fn mailing(value: &[u8], made: Timestamp) -> Result<Vec<u8>, StoreError> {
    let mailing: Mailing = from_json(value)?;
    if mailing.state == MailingState::Done {
        return Ok(value.to_vec());
    }
    let trouble = format!("this comes from a backup made at {made}: whoever got the mail after that would get it a second time");
    to_json(&Mailing { state: MailingState::Stopped, turn: None, trouble: Some(trouble), ..mailing })
}
