//! Tellers' names on the ledger.
//!
//! The ledger tells tellers apart by name alone, but people can share a name, and change it. So a name ends with a tag that belongs
//! to one account in one election: `Ann Lee (7K3Q)`. Only the gateways can derive it.

use voting_core::ids::{CROCKFORD, Digest, ElectionId};
use voting_core::state::PaperState;
use voting_gateway_accounts::accounts::Account;

use super::service::Paper;

/// Two accounts share a tag once in a million. They would then count as one teller.
const TAG_DIGITS: usize = 4;
/// Stands in for a name that is an e-mail address, which must not become public.
const NAMELESS: &str = "Teller";

/// A person's name as a teller in one election.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Teller(String);

impl Teller {
    pub fn name(&self) -> &str {
        &self.0
    }
}

impl Paper {
    /// Returns the name under which an account has entered figures, or would.
    pub fn teller(&self, election: ElectionId, paper: &PaperState, account: &Account) -> Teller {
        let tag = tag(&self.secret, election, &account.id);
        let mut known = paper.contests().iter().flat_map(|contest| contest.tellers()).map(|(name, _)| name);
        Teller(known.find(|name| name.ends_with(&tag)).cloned().unwrap_or_else(|| public_name(&account.name).to_owned() + &tag))
    }
}

fn tag(secret: &[u8; 32], election: ElectionId, account: &str) -> String {
    let digest = Digest::of_parts("voting/teller/v1", &[secret, &election.0, account.as_bytes()]);
    let digits: String = digest.0.iter().take(TAG_DIGITS).map(|byte| char::from(CROCKFORD[usize::from(byte & 31)])).collect();
    format!(" ({digits})")
}

fn public_name(name: &str) -> &str {
    Some(name.trim()).filter(|name| !name.is_empty() && !name.contains('@')).unwrap_or(NAMELESS)
}
