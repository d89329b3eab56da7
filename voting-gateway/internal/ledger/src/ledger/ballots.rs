//! Checks ballots against the ledger's state, submits them, and follows them until they are recorded.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_cluster::EntryStatus;
use voting_core::ballot::{Ballot, SignedBallot};
use voting_core::entry::{CertifiedVoter, Entry, EntryBytes, VerifiedEntry};
use voting_core::ids::{BallotHash, ElectionId};
use voting_core::state::{ElectionState, Refusal};
use voting_gateway_base::problem::Problem;

use super::caches::{SubmittedBallot, Unrecorded};
use super::confirm::{Submission, Verdict, enqueue, outcome, review};
use super::service::Ledgers;

impl Ledgers {
    /// Checks that a ballot may be submitted, and returns the election state that accepted it.
    pub fn check_ballot(&self, ballot: &Ballot) -> Result<Arc<ElectionState>, Refusal> {
        let state = self.chains.of(ballot.election).replica.state();
        let election = state.election(ballot.election).ok_or(Refusal::UnknownElection { election: ballot.election })?;
        state.check_ballot(ballot)?;
        Ok(Arc::clone(election))
    }

    /// Signs the certification of a voter's first key, and returns it if the next block could hold both it and the ballot.
    pub async fn certification_for(&self, voter: &CertifiedVoter, ballot: &Ballot) -> Option<EntryBytes> {
        let chain = self.chains.of(ballot.election);
        let (state, entry) = (chain.replica.state(), self.basis(ballot.election).certification(vec![*voter]));
        let verified = chain.replica.verifier().verify_all(vec![entry.to_bytes()], &state).await.pop()?.ok()?;
        state.check_ballot_after(&verified, ballot).is_ok().then(|| verified.bytes().clone())
    }

    /// Verifies a ballot's signature, together with those of other requests.
    pub async fn check_signature(&self, signed: &SignedBallot) -> Result<Arc<VerifiedEntry>, Problem> {
        let (chain, entry) = (self.chains.of(signed.ballot.election), Entry::Cast(signed.clone()).to_bytes());
        let verified = chain.replica.verifier().check_signature(entry).await;
        verified.map_err(|_| Problem::new(Code::InvalidSignature, "the signature does not match the ballot's key"))
    }

    /// Verifies the proofs of a ballot if it is sealed, together with those of other requests.
    pub async fn check_proofs(&self, ballot: &Arc<VerifiedEntry>, election: &ElectionState) -> Result<(), Refusal> {
        self.chains.of(election.id()).replica.verifier().check_proofs(ballot, election).await
    }

    /// Like [`Self::submit`], for a ballot, which [`Self::ballot_status`] can then follow. `certification` is that of its key.
    pub async fn submit_ballot(
        &self,
        (election, ballot): (ElectionId, BallotHash),
        entry: &EntryBytes,
        certification: Option<EntryBytes>,
    ) -> Result<EntryStatus, Problem> {
        let chain = self.chains.of(election);
        self.submitted_ballots.lock().put(ballot, SubmittedBallot { election, entry: entry.hash() });
        let submission = Submission::ballot(entry.clone(), certification);
        let submitted = enqueue(&chain, &submission).await?;
        self.unrecorded_ballots.insert(ballot, submission.clone());
        let status = outcome(&chain, &submission, submitted, self.waits.ballot).await;
        self.unrecorded_ballots.note(ballot, &status);
        Ok(status)
    }

    /// Like [`Self::ballot_status`], but first reviews a refusal that came after the ballot's request had ended. A ballot that may
    /// still be recorded is submitted again.
    pub async fn review_ballot(&self, ballot: BallotHash) -> EntryStatus {
        if let Some(Unrecorded::Undecided(submission)) = self.unrecorded_ballots.get(&ballot)
            && let Some(submitted) = self.submitted_ballot(&ballot)
        {
            let chain = self.chains.of(submitted.election);
            if let EntryStatus::Refused { code, reason } = chain.replica.status(&submitted.entry) {
                let verdict = review(&chain, &submission, &code, &reason).await;
                match verdict {
                    Verdict::Decided(status) => self.unrecorded_ballots.note(ballot, &status),
                    // If the queue does not take it, the next question tries again.
                    Verdict::Overruled => drop(enqueue(&chain, &submission).await),
                    Verdict::Behind => {}
                }
            }
        }
        self.ballot_status(ballot)
    }

    /// Returns the status of a ballot, as far as this gateway knows. It is pending until a refusal is confirmed.
    pub fn ballot_status(&self, ballot: BallotHash) -> EntryStatus {
        if let Some((election, position)) = self.chains.find_ballot(ballot) {
            return if self.is_safe(election, position.height) { EntryStatus::Final(position) } else { EntryStatus::Pending };
        }
        let Some(submitted) = self.submitted_ballot(&ballot) else { return EntryStatus::Unknown };
        match (self.chains.of(submitted.election).replica.status(&submitted.entry), self.unrecorded_ballots.get(&ballot)) {
            (EntryStatus::Final(_), _) => EntryStatus::Pending, // the state is about to show it
            (_, Some(Unrecorded::Refused(status))) => status,
            (EntryStatus::Refused { .. }, Some(Unrecorded::Undecided(_))) => EntryStatus::Pending,
            (EntryStatus::Refused { .. }, None) => EntryStatus::Unknown, // its bytes are forgotten, so its sender must repeat it
            (status, _) => status,
        }
    }

    /// Returns where to look for a ballot that this gateway has submitted.
    pub fn submitted_ballot(&self, ballot: &BallotHash) -> Option<SubmittedBallot> {
        self.submitted_ballots.lock().peek(ballot).copied()
    }
}
