//! Certifies voters' signing keys, and replaces a key when its voter moves to another device.

use tokio::time::timeout;
use voting_core::crypto::PublicKey;
use voting_core::election::Entitlement;
use voting_core::entry::CertifiedVoter;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::{ElectionState, Refusal};

use super::service::Elections;
use crate::codes::Code;
use crate::ledger::submit::REPLICA_LAG;
use crate::problem::Problem;
use crate::roll::{ImportSummary, List, ListedVoter, Voter};

/// Attempts when another request certifies a key for the same voter at the same time.
const MAX_ATTEMPTS: usize = 3;

/// The result of certifying a voter's key.
pub(crate) struct VoterKey {
    /// The voter's weight.
    pub(crate) weight: u64,
    /// Whether it was not certified before.
    pub(crate) is_new: bool,
}

impl Elections {
    /// Certifies a voter's key, replacing their previous key if they have one.
    pub(crate) async fn certify_voter_key(
        &self,
        election: ElectionId,
        voter: Pseudonym,
        key: PublicKey,
        entitlement: Entitlement,
    ) -> Result<VoterKey, Problem> {
        let certified = CertifiedVoter { pseudonym: voter, key, weight: entitlement.to_certified() };
        let mut heights = self.ledgers.chains().of(election).replica.heights();
        for attempt in 1.. {
            heights.mark_unchanged();
            let now = self.ledgers.election(&election.to_string(), false)?;
            let record = now.voter(&voter);
            let asked = match &record {
                Some(record) if record.key == key => return Ok(VoterKey { weight: record.weight, is_new: attempt > 1 }),
                _ if let Some((holder, _)) = now.voter_of_key(&key) => return Err(key_conflict(&voter, &holder)),
                Some(record) => self.ledgers.replace_key(election, record.key, key).await,
                None => self.certify_first_key(&now, &certified).await,
            };
            let Err(problem) = asked else {
                return Ok(VoterKey { weight: record.map_or(entitlement.weight, |record| record.weight), is_new: true });
            };
            match Code::parse(problem.code()) {
                // A concurrent request came first. Wait for its block, then check again.
                Some(Code::AlreadyCertified | Code::RollFull | Code::AudienceFull | Code::KeyReplaced | Code::KeyInUse)
                    if attempt < MAX_ATTEMPTS =>
                {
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

    async fn certify_first_key(&self, election: &ElectionState, voter: &CertifiedVoter) -> Result<(), Problem> {
        let (id, voters) = (election.id(), std::slice::from_ref(voter));
        // A gateway may have crashed between adding late voters and counting them. Mend that first: an entry that has been refused
        // is not judged again while the queue lists it.
        if !election.terms().audiences().is_empty()
            && matches!(self.ledgers.rehearse_certification(id, voters)?, Some(Refusal::Audience(_)))
        {
            self.rolls.assign_audiences(id).await?;
        }
        self.ledgers.certify(id, voters).await
    }

    /// Puts voters who have made their keys offline on the roll, and certifies those keys.
    pub(crate) async fn enrol_credentials(
        &self,
        election: &ElectionState,
        voters: Vec<ListedVoter>,
    ) -> Result<ImportSummary, Problem> {
        let secret = self.rolls.secret(election.id()).await?;
        for voter in &voters {
            let pseudonym = secret.pseudonym(&voter.label);
            if voter.key.and_then(|key| election.voter_of_key(&key)).is_some_and(|(holder, _)| holder != pseudonym) {
                return Err(Problem::new(Code::KeyInUse, format!("the key of `{}` is certified for another voter", voter.label)));
            }
        }
        let list = List { voters, decimals: 0 };
        let summary = self.rolls.enrol(election.id(), &list).await?;
        self.certify_credentials(election.id(), &list.voters).await?;
        Ok(summary)
    }

    /// Certifies the keys of credentials that are on the roll.
    async fn certify_credentials(&self, id: ElectionId, listed: &[ListedVoter]) -> Result<(), Problem> {
        let election = self.rolls.assign_audiences(id).await?;
        let mut voters = Vec::new();
        for ListedVoter { label, .. } in listed {
            let pseudonym = self.rolls.pseudonym(id, label)?;
            if election.voter(&pseudonym).is_none()
                && let Some(voter @ Voter { key: Some(key), .. }) = self.rolls.voter(id, label).await?
            {
                voters.push(CertifiedVoter { pseudonym, key, weight: self.rolls.entitlement(&election, &voter).to_certified() });
            }
        }
        self.ledgers.certify_missing(id, voters).await.map_err(|problem| match Code::parse(problem.code()) {
            Some(Code::RollFrozen) => Problem::new(
                Code::RollFrozen,
                "the roll was frozen meanwhile: these credentials stand on the list, and none of those that are new can vote",
            ),
            _ => problem,
        })
    }
}

/// Returns the problem for a key that is, or was, certified for `holder`.
fn key_conflict(voter: &Pseudonym, holder: &Pseudonym) -> Problem {
    if voter == holder {
        Problem::new(Code::KeyReplaced, "you have switched to another device; to continue here, make another key")
    } else {
        Problem::new(Code::KeyInUse, "the key is certified for another voter")
    }
}
