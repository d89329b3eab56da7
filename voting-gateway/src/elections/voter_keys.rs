//! Certifies a voter's signing key, and replaces it when the voter moves to another device.

use tokio::time::timeout;
use voting_core::crypto::PublicKey;
use voting_core::entry::CertifiedVoter;
use voting_core::ids::{ElectionId, Pseudonym};

use crate::codes::Code;
use crate::ledger::submit::REPLICA_LAG;
use crate::problem::Problem;
use crate::state::GatewayState;

/// Attempts when another request certifies a key for the same voter at the same time.
const MAX_ATTEMPTS: usize = 3;

/// The result of certifying a voter's key.
pub(crate) struct VoterKey {
    /// The voter's weight.
    pub(crate) weight: u64,
    /// Whether it was not certified before.
    pub(crate) is_new: bool,
}

impl GatewayState {
    /// Certifies a voter's key, replacing their previous key if they have one.
    pub(crate) async fn certify_voter_key(
        &self,
        election: ElectionId,
        voter: Pseudonym,
        key: PublicKey,
        weight: u64,
    ) -> Result<VoterKey, Problem> {
        let mut heights = self.chains.of(election).replica.heights();
        for attempt in 1.. {
            heights.mark_unchanged();
            let now = self.election(&election.to_string(), false)?;
            let record = now.voter(&voter);
            let asked = match &record {
                Some(record) if record.key == key => return Ok(VoterKey { weight: record.weight, is_new: attempt > 1 }),
                _ if let Some((holder, _)) = now.voter_of_key(&key) => return Err(key_conflict(&voter, &holder)),
                Some(record) => self.replace_key(election, record.key, key).await,
                None => self.certify(election, &[CertifiedVoter { pseudonym: voter, key, weight }]).await,
            };
            let Err(problem) = asked else {
                return Ok(VoterKey { weight: record.map_or(weight, |record| record.weight), is_new: true });
            };
            match Code::parse(problem.code()) {
                // A concurrent request came first. Wait for its block, then check again.
                Some(Code::AlreadyCertified | Code::KeyReplaced | Code::KeyInUse) if attempt < MAX_ATTEMPTS => {
                    let _ = timeout(REPLICA_LAG, heights.changed()).await;
                }
                Some(Code::KeyStays) => {
                    return Err(Code::KeyAlreadyCertified.into());
                }
                _ => return Err(problem),
            }
        }
        unreachable!("the last attempt returns")
    }
}

/// Returns the problem for a key that is, or was, certified for `holder`.
fn key_conflict(voter: &Pseudonym, holder: &Pseudonym) -> Problem {
    if voter == holder {
        Problem::new(Code::KeyReplaced, "you went on on another device; to go on here, make another key")
    } else {
        Problem::new(Code::KeyInUse, "the key is certified for another voter")
    }
}
