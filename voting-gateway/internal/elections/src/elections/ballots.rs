//! Checks ballots, cheap checks first, and submits them.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;
use voting_api::codes::Code;
use voting_cluster::EntryStatus;
use voting_core::ballot::{Ballot, SignedBallot};
use voting_core::election::{Entitlement, RevoteRule};
use voting_core::entry::{CertifiedVoter, EntryBytes, VerifiedEntry};
use voting_core::ids::{BallotHash, ElectionId, Pseudonym};
use voting_core::state::{ElectionState, Position, Refusal};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::own_key;

use super::partnered::has_partner;
use super::service::Elections;

/// What became of a ballot that was not refused.
pub enum Cast {
    Recorded(Position),
    /// The same ballot was cast before.
    AlreadyRecorded(Position),
    /// The voter cannot be told yet that it is recorded.
    Pending,
}

/// A verdict on a ballot that needs no second look.
enum Checked {
    Recorded(Position),
    /// It is valid in `election`, behind the certification if there is one.
    New {
        election: Arc<ElectionState>,
        certification: Option<EntryBytes>,
    },
    /// Its key is revoked, or could not be certified. Another attempt would only submit the same certification again.
    KeyRefused(Problem),
}

impl Elections {
    /// Casts a ballot of `election`, and waits a while for it to be recorded. `hash` is the ballot's.
    ///
    /// If `voter` has no key yet, the ballot's key is certified for them, in the same block if possible.
    pub async fn cast(
        &self,
        election: &Arc<ElectionState>,
        (hash, signed): (BallotHash, &SignedBallot),
        voter: Option<(Pseudonym, Entitlement)>,
    ) -> Result<Cast, Problem> {
        let (id, deadline) = (election.id(), Instant::now() + self.ledgers.ballot_wait());
        // A limit by key would not hold, because a voter who has none can make any number of keys.
        if let Some((pseudonym, _)) = voter
            && own_key(&self.ledgers.meeting_of(election), &pseudonym).is_none()
            && !self.first_ballot_rates.take_one(&pseudonym)
        {
            return Err(Problem::too_many("too many ballots from this voter; wait a minute", Duration::from_secs(60)));
        }
        let checked = match self.check(election, (hash, &signed.ballot), voter).await {
            // Another gateway may already have told the voter that the vote is open, or that the key is certified.
            Err(problem) if depends_on_state(&problem) => Box::pin(self.check_again(id, (hash, &signed.ballot), voter)).await?,
            checked => checked?,
        };
        let (cast, position) = match checked {
            Checked::Recorded(position) => (Cast::AlreadyRecorded(position), position),
            Checked::KeyRefused(problem) => return Err(problem),
            Checked::New { election, certification } => {
                let entry = self.verified(&election, signed).await?;
                match self.ledgers.submit_ballot((id, hash), entry.bytes(), certification).await? {
                    EntryStatus::Final(position) => (Cast::Recorded(position), position),
                    EntryStatus::Refused { code, reason } => return Err(self.refusal(&signed.ballot, &code, reason)),
                    EntryStatus::Pending | EntryStatus::Unknown => return Ok(Cast::Pending),
                }
            }
        };
        let is_safe = self.ledgers.becomes_safe(id, position.height, deadline.saturating_duration_since(Instant::now())).await;
        Ok(if is_safe { cast } else { Cast::Pending })
    }

    /// Checks a ballot against the ledger's state, without its signature and proofs.
    async fn check(
        &self,
        election: &Arc<ElectionState>,
        (hash, ballot): (BallotHash, &Ballot),
        voter: Option<(Pseudonym, Entitlement)>,
    ) -> Result<Checked, Problem> {
        if let Some(position) = election.ballot_position(hash) {
            return Ok(Checked::Recorded(position));
        }
        if self.opened_ballots.contains(hash) {
            return Err(Code::BallotVoided.into());
        }
        self.ledgers.check_deadline(election)?;
        let roll = self.ledgers.meeting_of(election);
        if let Some((pseudonym, entitlement)) = voter.filter(|(voter, _)| own_key(&roll, voter).is_none()) {
            ballot.voter.check().map_err(|error| Problem::new(Code::InvalidKey, error.to_string()))?;
            let certified = CertifiedVoter { pseudonym, key: ballot.voter, weight: entitlement.to_certified() };
            let certification = Box::pin(self.ledgers.certification_for(&certified, ballot)).await;
            if certification.is_some() {
                return Ok(Checked::New { election: Arc::clone(election), certification });
            }
            // The two do not fit one block as things stand. Certifying the key now mends the cause or reports it.
            if let Err(problem) = Box::pin(self.certify_voter_key(roll.id(), pseudonym, ballot.voter, entitlement)).await {
                return Ok(Checked::KeyRefused(problem));
            }
        }
        let election = self.ledgers.check_ballot(ballot)?;
        if Box::pin(self.is_key_revoked(roll.id(), &ballot.voter)).await? {
            let detail = "this key came with a voting link that has been replaced: open the new link to vote";
            return Ok(Checked::KeyRefused(Problem::new(Code::KeyReplaced, detail)));
        }
        Ok(Checked::New { election, certification: None })
    }

    /// Like [`Self::check`], once the replica has caught up with the authorities.
    async fn check_again(
        &self,
        id: ElectionId,
        ballot: (BallotHash, &Ballot),
        voter: Option<(Pseudonym, Entitlement)>,
    ) -> Result<Checked, Problem> {
        self.ledgers.catch_up(id).await?;
        let election = self.ledgers.current(id)?;
        self.check(&election, ballot, voter).await
    }

    /// Checks the challenge of `ballot`, which is how earlier clients test the seal, and drops it.
    ///
    /// It holds the voter's choices and signature, so it must not reach the ledger. But after a refusal those clients would not vote.
    pub async fn drop_challenge(&self, ballot: &Ballot, challenge: &Arc<VerifiedEntry>) -> Result<(), Problem> {
        self.check_rate(ballot, 0)?; // nothing checks the proxy that a challenged ballot names
        self.ledgers.check_entry(challenge).await?;
        self.opened_ballots.add(ballot.hash());
        Ok(())
    }

    async fn verified(&self, election: &Arc<ElectionState>, signed: &SignedBallot) -> Result<Arc<VerifiedEntry>, Problem> {
        let entry = self.ledgers.check_signature(signed).await?;
        // Voters' keys are public. If forged ballots were charged too, anyone could use up a voter's limit.
        self.check_rate(&signed.ballot, election.proxy_number(signed.ballot.sequence))?;
        self.check_replacements(election, &signed.ballot)?;
        // The proofs take milliseconds to verify. Check them after the signature, so that only the voter can cause that work.
        self.ledgers.check_proofs(&entry, election).await?;
        Ok(entry)
    }

    /// Checks the rate of ballots and challenges under a ballot's key. One key signs for all votes of a meeting and for all
    /// proxies that its voter holds, so each of those has its own limit.
    fn check_rate(&self, ballot: &Ballot, proxy: u32) -> Result<(), Problem> {
        if self.ballot_rates.take_one(&(ballot.election, ballot.voter, proxy)) {
            return Ok(());
        }
        Err(Problem::too_many("too many ballots under this key; wait a minute", Duration::from_secs(60)))
    }

    fn check_replacements(&self, election: &Arc<ElectionState>, ballot: &Ballot) -> Result<(), Problem> {
        if election.definition().revote != RevoteRule::LastCounts {
            return Ok(());
        }
        let root = self.ledgers.meeting_of(election);
        let voter = has_partner(root.definition()).then(|| election.voter_of_ballot(&root, ballot)).flatten();
        if voter
            .is_some_and(|(voter, record)| record.counted.is_some() && !self.replacement_rates.take_one(&(ballot.election, voter)))
        {
            let detail = "you have changed your vote very often; your last ballot counts, and you can change it again in an hour";
            return Err(Problem::too_many(detail, Duration::from_hours(1)));
        }
        Ok(())
    }

    /// Converts the authorities' refusal. For `already_voted`, adds the earlier ballot and its time from the replica.
    fn refusal(&self, ballot: &Ballot, code: &str, reason: String) -> Problem {
        match self.ledgers.chains().of(ballot.election).replica.state().check_ballot(ballot) {
            Err(refusal @ Refusal::AlreadyVoted { .. }) => refusal.into(),
            _ => Problem::refused(code, reason),
        }
    }
}

/// Whether a newer state could do away with a problem. It does not with a rate limit, or a fault of the server.
fn depends_on_state(problem: &Problem) -> bool {
    Code::parse(problem.code()).is_some_and(|code| code != Code::TooManyRequests && code.status() < 500)
}
