//! The id of a mail to a voter or a trustee.
//!
//! Anyone can forge a bounce. So the id names the voter and carries a MAC that only the gateways can compute. It is the mail's
//! Message-ID, and is repeated in a header that relays leave alone. If a relay names an id of its own, that is remembered too.

use std::time::Duration;

use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_gateway_base::secrets::{constant_time_eq, sha256_hex};
use voting_gateway_base::store::RecordKind;

use crate::mail::service::Mail;

const VOTER_DIGITS: usize = 24;
const ADDRESS_DIGITS: usize = 8;
const MAC_DIGITS: usize = 20;
/// Servers give up on a mail after five days or so (RFC 5321, 4.5.4.1).
const RELAY_ID_LIFETIME: Duration = Duration::from_secs(14 * 24 * 3_600);

/// `ELECTION.NUMBER.VOTER.PASS.ADDRESS.MAC`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::mail) struct MailId {
    pub(super) election: ElectionId,
    /// The number of the mailing.
    pub(super) number: u32,
    /// The beginning of the hash of the voter's label.
    pub(super) voter: String,
    /// The beginning of the hash of the address. Older versions left it out.
    address: Option<String>,
}

fn mac(secret: &[u8; 32], content: &str) -> String {
    let mac = Digest::of_parts("voting/mail-id/v1", &[secret, content.as_bytes()]).to_string();
    mac.get(..MAC_DIGITS).unwrap_or_default().to_owned()
}

fn hash(text: &str, digits: usize) -> String {
    sha256_hex(text).get(..digits).unwrap_or_default().to_owned()
}

impl MailId {
    pub(in crate::mail) fn of(secret: &[u8; 32], mailing: (ElectionId, u32), pass: u32, label: &str, address: &str) -> String {
        let (election, number) = mailing;
        let content = format!("{election}.{number}.{}.{pass}.{}", hash(label, VOTER_DIGITS), hash(address, ADDRESS_DIGITS));
        format!("{content}.{}", mac(secret, &content))
    }

    /// Parses an id and verifies its MAC.
    fn read(secret: &[u8; 32], text: &str) -> Option<Self> {
        let (content, claimed) = text.rsplit_once('.')?;
        let mut parts = content.split('.');
        let (election, number, voter) = (parts.next()?.parse().ok()?, parts.next()?.parse().ok()?, parts.next()?.to_owned());
        let is_ours = voter.len() == VOTER_DIGITS && constant_time_eq(mac(secret, content).as_bytes(), claimed.as_bytes());
        is_ours.then(|| Self { election, number, voter, address: parts.nth(1).map(str::to_owned) })
    }

    /// Whether the mail was sent to the person with this label, at this address.
    pub(in crate::mail) fn names(&self, label: &str, address: &str) -> bool {
        self.voter == hash(label, VOTER_DIGITS) && self.was_sent_to(address) == Some(true)
    }

    /// Whether the mail was sent to this address, if the id says so.
    pub(super) fn was_sent_to(&self, address: &str) -> Option<bool> {
        self.address.as_ref().map(|known| *known == hash(address, ADDRESS_DIGITS))
    }
}

fn relay_key(id: &str) -> Result<StoreKey, StoreError> {
    RecordKind::RelayedId.key(&[&sha256_hex(&id.to_ascii_lowercase())])
}

impl Mail {
    /// Remembers the id that a relay has given to the mail with our id, if that is a mail to a voter or a trustee.
    pub(in crate::mail) async fn note_relay_id(&self, ours: &str, theirs: &str) -> Result<(), StoreError> {
        if MailId::read(&self.secret, ours).is_none() {
            return Ok(());
        }
        self.store.put(relay_key(theirs)?, ours.as_bytes().to_vec(), Condition::Any, Some(RELAY_ID_LIFETIME)).await
    }

    /// Returns the mail that one of these ids belongs to.
    pub(super) async fn identify(&self, ids: &[String]) -> Result<Option<MailId>, StoreError> {
        if let Some(id) = ids.iter().find_map(|id| MailId::read(&self.secret, id)) {
            return Ok(Some(id));
        }
        for id in ids {
            if let Some(found) = self.store.get(&relay_key(id)?).await? {
                return Ok(MailId::read(&self.secret, &String::from_utf8_lossy(&found.value)));
            }
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const ELECTION: ElectionId = ElectionId([3; 16]);

    #[test]
    fn an_id_names_the_voter_and_the_address_and_nobody_else_can_make_one() {
        let id = MailId::of(&[7; 32], (ELECTION, 2), 0, "1001", "ann@example.org");
        let read = MailId::read(&[7; 32], &id).unwrap();
        assert_eq!((read.election, read.number, sha256_hex("1001").starts_with(&read.voter)), (ELECTION, 2, true));
        assert_eq!((read.was_sent_to("ann@example.org"), read.was_sent_to("new@example.org")), (Some(true), Some(false)));
        assert_eq!(MailId::read(&[8; 32], &id), None);
    }

    #[test]
    fn the_id_of_a_mail_from_before_an_upgrade_is_still_read() {
        let content = format!("{ELECTION}.2.{}.0", hash("1001", VOTER_DIGITS));
        let read = MailId::read(&[7; 32], &format!("{content}.{}", mac(&[7; 32], &content))).unwrap();
        assert_eq!((read.number, read.was_sent_to("ann@example.org")), (2, None));
    }

    proptest! {
        #[test]
        fn no_id_panics(id in "[0-9a-f.é]{0,80}") {
            prop_assert_eq!(MailId::read(&[7; 32], &id), None);
        }
    }
}
