//! Certifies voters' signing keys, and replaces a key when its voter moves to another device.

use voting_api::codes::Code;
use voting_core::crypto::{PublicKey, SigningKey};
use voting_core::election::Entitlement;
use voting_core::entry::CertifiedVoter;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::{ElectionState, Refusal};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_ledger::ledger::Plan;
use voting_gateway_ledger::ledger::members::signer_of;
use voting_gateway_rolls::roll::{ImportSummary, List, ListedVoter, Voter};

use super::service::Elections;

/// The result of certifying a voter's key.
pub struct VoterKey {
    /// The voter's weight.
    pub weight: u64,
    /// Whether it was not certified before.
    pub is_new: bool,
}

impl Elections {
    /// Certifies a voter's key, replacing their previous key if they have one.
    pub async fn certify_voter_key(
        &self,
        election: ElectionId,
        voter: Pseudonym,
        key: PublicKey,
        entitlement: Entitlement,
    ) -> Result<VoterKey, Problem> {
        self.ledgers.election(&election.to_string(), false)?;
        let certified = CertifiedVoter { pseudonym: voter, key, weight: entitlement.to_certified() };
        let (mut weight, mut is_new, mut is_mended) = (entitlement.weight, false, false);
        loop {
            let mut must_mend = false;
            let outcome = self
                .ledgers
                .ensure(election, &mut |now| {
                    let roll = now.election()?;
                    if roll.determinations().is_struck(&voter) {
                        return Err(Problem::new(Code::VoterStruck, "you have been struck from the roll, so you cannot vote"));
                    }
                    let record = roll.voter(&voter);
                    weight = record.as_ref().map_or(entitlement.weight, |record| record.weight);
                    let entry = match &record {
                        Some(record) if record.key == key => return Ok(Plan::Done),
                        _ if let Some(holder) = signer_of(roll, &key) => return Err(key_conflict(&voter, &holder)),
                        Some(record) => now.replacement(record.key, key),
                        None => now.certification(vec![certified]),
                    };
                    // A gateway may have crashed between adding late voters and counting them. Mend that first: the authorities
                    // would hold the entry for a second, and then refuse it.
                    must_mend = !is_mended
                        && record.is_none()
                        && !roll.terms().audiences().is_empty()
                        && matches!(now.refusal_of(&entry)?, Some(Refusal::Audience(_)));
                    is_new = true;
                    Ok(if must_mend { Plan::Done } else { Plan::submit(entry) })
                })
                .await;
            outcome.map_err(|problem| if problem.is(Code::KeyStays) { Code::KeyAlreadyCertified.into() } else { problem })?;
            if !must_mend {
                return Ok(VoterKey { weight, is_new });
            }
            self.rolls.assign_audiences(election).await?;
            is_mended = true;
        }
    }

    /// Whether a key of this election or meeting came with a link that was replaced, although the ledger still takes it. It fails
    /// if the store has lost the answer.
    pub async fn is_key_revoked(&self, election: ElectionId, key: &PublicKey) -> Result<bool, Problem> {
        self.revoked_keys.contains(&self.rolls, election, key).await
    }

    /// Puts voters who have made their keys offline on the roll, and certifies those keys.
    pub async fn enrol_credentials(&self, election: &ElectionState, voters: Vec<ListedVoter>) -> Result<ImportSummary, Problem> {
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

/// Returns a key for somebody who has not brought one. Nobody can sign with it.
pub fn vacant_key(election: &ElectionState, pseudonym: &Pseudonym) -> Result<PublicKey, Problem> {
    let key = PublicKey::vacant(election.id(), pseudonym);
    if signer_of(election, &key).is_none() {
        return Ok(key);
    }
    // Anyone can derive a vacant key. Somebody who has claimed this one must not keep its owner out.
    Ok(SigningKey::from_seed(random_bytes().map_err(Problem::internal)?).public())
}

/// Returns the problem for a key that is, or was, certified for `holder`.
pub(super) fn key_conflict(voter: &Pseudonym, holder: &Pseudonym) -> Problem {
    if voter == holder {
        Problem::new(
            Code::KeyReplaced,
            "you have switched to another device, or been given a new link; to continue here, make another key",
        )
    } else {
        Problem::new(Code::KeyInUse, "the key is certified for another voter")
    }
}
