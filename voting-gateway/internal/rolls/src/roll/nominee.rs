//! Links to an election's nominations. Members use their access code, and a nominee who is no member gets a pass.

use serde::{Deserialize, Serialize};
use voting_api::NOMINEE_PREFIX;
use voting_core::ids::{Digest, ElectionId};
use voting_gateway_ledger::keyring::ElectionSecret;

use super::service::Rolls;

/// What the pass of a nominee derives from. Like an access code, the pass itself is never stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct NomineePass {
    pub number: u32,
    /// The nomination's salt. Numbers begin again if nominations are called off.
    pub salt: Digest,
}

impl NomineePass {
    /// Returns the number of the nomination that a bearer token claims.
    pub fn number_in(token: &str) -> Option<u32> {
        token.strip_prefix(NOMINEE_PREFIX)?.split_once('.')?.0.parse().ok()
    }

    /// Returns the bearer token, which has 128 bits that only the gateways can derive.
    pub fn token(self, secret: &ElectionSecret) -> String {
        let digest = Digest::of_parts("voting/nominee-pass/v1", &[secret.bytes(), &self.salt.0, &self.number.to_le_bytes()]);
        format!("{NOMINEE_PREFIX}{}.{:.32}", self.number, digest.to_string())
    }
}

impl Rolls {
    /// Returns the link that carries an access code or a pass, or `None` if no public URL is configured.
    pub fn nominations_link(&self, election: ElectionId, secret: &str) -> Option<String> {
        self.public_url.as_ref().map(|url| format!("{url}/vote/{election}/nominations#{secret}"))
    }
}
