//! An endpoint's URL and secrets. Like the mail account, they are stored encrypted with a key that only gateways can derive.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_client::webhook::Secret;
use voting_core::seams::StoreError;
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::{decrypt, encrypt};
use voting_gateway_base::store::{from_json, to_json};
use zeroize::Zeroizing;

/// How long a replaced secret goes on signing, so that the receiver can change over without losing an event.
const OVERLAP: Duration = Duration::from_hours(24);
/// Replaced secrets that still sign. Each makes the header longer.
const MAX_FORMER_SECRETS: usize = 4;

#[derive(Serialize, Deserialize)]
pub(crate) struct Destination {
    pub(crate) url: String,
    secret: String,
    /// Replaced secrets and the end of their overlap, the newest first.
    former: Vec<(String, Timestamp)>,
}

impl Destination {
    pub(crate) const fn new(url: String, secret: String) -> Self {
        Self { url, secret, former: Vec::new() }
    }

    /// Returns `None` if other keys have sealed it.
    pub(crate) fn open(key: &[u8; 32], id: &str, sealed: &str) -> Option<Self> {
        from_json(&Zeroizing::new(decrypt(key, &purpose(id), sealed)?)).ok()
    }

    pub(crate) fn seal(&self, key: &[u8; 32], id: &str) -> Result<String, StoreError> {
        encrypt(key, &purpose(id), &Zeroizing::new(to_json(self)?)).map_err(StoreError::Unavailable)
    }

    pub(crate) fn replace_secret(&mut self, secret: &str, now: Timestamp) {
        if self.secret != secret {
            let former = std::mem::replace(&mut self.secret, secret.to_owned());
            self.former.insert(0, (former, now.saturating_add(OVERLAP)));
            self.former.truncate(MAX_FORMER_SECRETS);
        }
    }

    /// Returns the secrets that sign at this time.
    pub(crate) fn secrets(&self, now: Timestamp) -> Vec<Secret> {
        let former = self.former.iter().filter(|(_, until)| now < *until).map(|(secret, _)| secret);
        std::iter::once(&self.secret).chain(former).filter_map(|secret| secret.parse().ok()).collect()
    }
}

fn purpose(id: &str) -> String {
    format!("webhook:{id}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_few_replaced_secrets_sign_for_a_day() {
        let (now, fresh) = (Timestamp::default(), || Secret::generate().unwrap().reveal());
        let first = fresh();
        let mut destination = Destination::new(String::new(), first.clone());
        destination.replace_secret(&first, now);
        assert_eq!(destination.secrets(now).len(), 1);
        for _ in 0..10 {
            destination.replace_secret(&fresh(), now);
        }
        assert_eq!(destination.secrets(now).len(), 1 + MAX_FORMER_SECRETS);
        assert_eq!(destination.secrets(now.saturating_add(OVERLAP)).len(), 1);
    }
}
