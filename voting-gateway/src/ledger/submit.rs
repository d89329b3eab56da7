//! Submits entries to the queue and waits for the authorities' decision.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use tokio::time::{Instant, timeout, timeout_at};
use voting_cluster::replica::Submitted;
use voting_cluster::{Chain, EntryStatus};
use voting_core::crypto::PublicKey;
use voting_core::election::Phase;
use voting_core::entry::{
    Act, Certification, CertifiedVoter, Entry, EntryBytes, KeyReplacement, MAX_CERTIFIED_PER_ENTRY, OfficerAct, VerifiedEntry,
};
use voting_core::ids::{BlockHash, ElectionId, EntryHash};
use voting_core::sealed::ceremony::CeremonyRefusal;
use voting_core::state::{ElectionState, LedgerState, Refusal};

use super::service::Ledgers;
use crate::codes::Code;
use crate::problem::Problem;

/// Attempts to submit an act when other acts take its sequence number.
const MAX_ACT_ATTEMPTS: usize = 5;

/// How far this replica may lag behind another gateway's: a few blocks on a busy machine.
pub(crate) const REPLICA_LAG: Duration = Duration::from_millis(500);

/// Decides whether an act still suits an election's state.
pub(crate) type ActCheck<'a> = dyn Fn(Option<&ElectionState>) -> Result<(), Problem> + Sync + 'a;

impl Ledgers {
    /// Checks that the next block could contain `entry`, so that strangers cannot fill the queue.
    ///
    /// This replica may not have the previous step yet. So a ceremony step in the wrong phase passes, and a mix step out of order is
    /// judged again after the next block.
    pub(crate) async fn check_entry(&self, entry: &Arc<VerifiedEntry>) -> Result<(), Problem> {
        let replica = &self.chain_for(entry.entry()).replica;
        let (mut heights, until) = (replica.heights(), Instant::now() + REPLICA_LAG);
        loop {
            let (state, now, entry) = (replica.state(), self.clock.now(), Arc::clone(entry));
            // The last part of a mix takes seconds to verify. The parent's hash only seeds lots, which these entries do not use.
            let judged = tokio::task::spawn_blocking(move || state.could_follow_at(BlockHash::GENESIS, now, &entry));
            let refusal = match judged.await.map_err(Problem::internal)? {
                Ok(()) | Err(Refusal::Ceremony(CeremonyRefusal::Phase { .. })) => return Ok(()),
                Err(refusal) => refusal,
            };
            let may_be_early = matches!(Code::parse(refusal.code()), Some(Code::MixOrder | Code::MixStale | Code::MixUnfinished));
            if !may_be_early || !matches!(timeout_at(until, heights.changed()).await, Ok(Ok(()))) {
                return Err(refusal.into());
            }
        }
    }

    fn chain_for(&self, entry: &Entry) -> Arc<Chain> {
        entry.election().map_or_else(|| Arc::clone(self.chains.main()), |election| self.chains.of(election))
    }

    /// Submits an entry to its chain, and waits until it is final or refused. Returns `Pending` after `wait`.
    pub(crate) async fn submit(&self, entry: &Entry, wait: Duration) -> Result<EntryStatus, Problem> {
        let (chain, bytes) = (self.chain_for(entry), entry.to_bytes());
        let submitted = enqueue(&chain, bytes.clone()).await?;
        Ok(outcome(&chain, bytes.hash(), submitted, wait).await)
    }

    /// Carries out an officer's act and returns once it is final.
    pub(crate) async fn act(&self, election: ElectionId, act: Act) -> Result<(), Problem> {
        self.act_if(election, act, &|_| Ok(())).await
    }

    /// Carries out an officer's act if `check` accepts the election's state. No other act can come between the check and this act.
    pub(crate) fn act_if<'a>(
        &'a self,
        election: ElectionId,
        act: Act,
        check: &'a ActCheck<'a>,
    ) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(async move {
            self.check_date_for(&act)?;
            let chain = self.chains.of(election);
            let lock = Arc::clone(self.act_locks.lock().entry(chain.partition).or_default());
            let _one_at_a_time = lock.lock().await;
            let officer = &self.signers.officer;
            let mut heights = chain.replica.heights();
            for _ in 0..MAX_ACT_ATTEMPTS {
                heights.mark_unchanged();
                let state = chain.replica.state();
                let before = state.election(election);
                check(before.map(AsRef::as_ref))?;
                let sequence = before.map_or(0, |election| election.acts().len()) as u32 + 1;
                let signed = OfficerAct { chain: state.chain(), election, sequence, act: act.clone(), officer: officer.public() };
                match self.submit(&Entry::act(signed, officer), self.waits.act).await? {
                    EntryStatus::Final(_) => return Ok(()),
                    // Another gateway's act came first, and its block may still be on its way to this one.
                    EntryStatus::Refused { code, .. } if code == Code::ActSequence.as_str() => {
                        drop(timeout(REPLICA_LAG, heights.changed()).await)
                    }
                    status => return Err(undecided(status)),
                }
            }
            Err(Problem::new(Code::ActSequence, "somebody else is changing this election; check it and try again"))
        })
    }

    /// Returns the refusal that an officer's act would meet in this replica's state. Nothing is submitted.
    pub(crate) fn rehearse(&self, election: ElectionId, act: Act) -> Result<Option<Refusal>, Problem> {
        let (state, officer) = (self.chains.of(election).replica.state(), &self.signers.officer);
        let sequence = state.election(election).map_or(0, |election| election.acts().len()) as u32 + 1;
        let entry = Entry::act(OfficerAct { chain: state.chain(), election, sequence, act, officer: officer.public() }, officer);
        self.refusal_in(&state, &entry)
    }

    /// Like [`Self::rehearse`], for the certification of voters' keys.
    pub(crate) fn rehearse_certification(
        &self,
        election: ElectionId,
        voters: &[CertifiedVoter],
    ) -> Result<Option<Refusal>, Problem> {
        self.refusal_in(&self.chains.of(election).replica.state(), &self.certification(election, voters))
    }

    fn refusal_in(&self, state: &LedgerState, entry: &Entry) -> Result<Option<Refusal>, Problem> {
        let entry = VerifiedEntry::verify(entry.to_bytes(), state.chain())?;
        Ok(state.could_follow_at(BlockHash::GENESIS, self.clock.now(), &entry).err())
    }

    /// Brings an election into a phase by an officer's act; see [`Self::step_to`].
    pub(crate) async fn advance(&self, seen: &ElectionState, to: Phase) -> Result<(), Problem> {
        self.step_to(seen, to, self.act(seen.id(), Act::Advance { to })).await
    }

    /// Runs `step` to bring an election into `phase`. Also succeeds if the scheduler or another gateway gets it there first.
    ///
    /// `seen` is the state on which the caller chose the step. A newer one could not tell a lost race from a repeated request.
    pub(crate) async fn step_to(
        &self,
        seen: &ElectionState,
        phase: Phase,
        step: impl Future<Output = Result<(), Problem>>,
    ) -> Result<(), Problem> {
        // A meeting has no count of its own.
        let next = if seen.is_meeting() && seen.phase() == Phase::Closed { Some(Phase::Published) } else { seen.phase().next() };
        if next != Some(phase) {
            return step.await;
        }
        let mut heights = self.chains.of(seen.id()).replica.heights();
        let now = || self.chains.election(seen.id()).map(|election| election.phase());
        let arrived = async { while now().is_some_and(|now| now < phase) && heights.changed().await.is_ok() {} };
        tokio::pin!(arrived);
        let result = tokio::select! {
            biased;
            () = &mut arrived => Ok(()),
            result = step => result,
        };
        if result.as_ref().is_err_and(|problem| problem.is(Code::WrongPhase)) {
            // The refusal can arrive before the block that caused it.
            let _ = timeout(self.waits.act, arrived).await;
        }
        match (now(), result) {
            (Some(Phase::Cancelled), Ok(())) => Err(Problem::new(Code::WrongPhase, "the election was cancelled meanwhile")),
            (Some(now), Err(_)) if now >= phase && now != Phase::Cancelled => Ok(()),
            (_, result) => result,
        }
    }

    /// Certifies voters' keys and returns once that is final.
    pub(crate) async fn certify(&self, election: ElectionId, voters: &[CertifiedVoter]) -> Result<(), Problem> {
        for some in voters.chunks(MAX_CERTIFIED_PER_ENTRY) {
            match self.submit(&self.certification(election, some), self.waits.act).await? {
                EntryStatus::Final(_) => {}
                status => return Err(undecided(status)),
            }
        }
        Ok(())
    }

    pub(super) fn certification(&self, election: ElectionId, voters: &[CertifiedVoter]) -> Entry {
        let (chain, registrar) = (self.chains.of(election).replica.state().chain(), &self.signers.registrar);
        Entry::certify(Certification { chain, election, voters: voters.to_vec(), registrar: registrar.public() }, registrar)
    }

    /// Certifies those of `voters` who have no key yet, in the order of their pseudonyms. A list's order would name them.
    ///
    /// The ledger takes all voters of an entry, or none. So if a concurrent request certifies some first, the rest are submitted
    /// again. Each round has fewer voters.
    pub(crate) async fn certify_missing(&self, election: ElectionId, mut voters: Vec<CertifiedVoter>) -> Result<(), Problem> {
        voters.sort_by_key(|voter| voter.pseudonym);
        let mut heights = self.chains.of(election).replica.heights();
        let is_missing =
            |voter: &CertifiedVoter| self.chains.election(election).is_none_or(|now| now.voter(&voter.pseudonym).is_none());
        loop {
            voters.retain(is_missing);
            let Err(problem) = self.certify(election, &voters).await else { return Ok(()) };
            // The ledger counts an entry's voters before it looks for duplicates.
            if !problem.is(Code::AlreadyCertified) && !problem.is(Code::RollFull) {
                return Err(problem);
            }
            // The refusal can arrive before the block that caused it.
            let overtaken = heights.wait_for(|_| !voters.iter().all(is_missing));
            if !matches!(timeout(self.waits.act, overtaken).await, Ok(Ok(_))) {
                return Err(problem);
            }
        }
    }

    /// Gives a voter another key and returns once that is final.
    pub(crate) async fn replace_key(&self, election: ElectionId, from: PublicKey, to: PublicKey) -> Result<(), Problem> {
        let registrar = &self.signers.registrar;
        let chain = self.chains.of(election).replica.state().chain();
        let content = KeyReplacement { chain, election, from, to, registrar: registrar.public() };
        match self.submit(&Entry::replace(content, registrar), self.waits.act).await? {
            EntryStatus::Final(_) => Ok(()),
            status => Err(undecided(status)),
        }
    }

    /// Signs an act that is valid only as the next act of this election state.
    pub(crate) fn next_act(&self, election: &ElectionState, act: Act) -> Entry {
        let officer = &self.signers.officer;
        let sequence = election.acts().len() as u32 + 1;
        let chain = self.chains.of(election.id()).replica.state().chain();
        Entry::act(OfficerAct { chain, election: election.id(), sequence, act, officer: officer.public() }, officer)
    }
}

pub(super) async fn enqueue(chain: &Chain, entry: EntryBytes) -> Result<Submitted, Problem> {
    let hash = entry.hash();
    let submitted = chain.replica.submit(chain.queue.as_ref(), entry).await?;
    if matches!(submitted, Submitted::Waiting(_)) {
        chain.replica.note_pending(hash);
    }
    Ok(submitted)
}

/// Waits for the decision on an entry that [`enqueue`] has submitted.
pub(super) async fn outcome(chain: &Chain, entry: EntryHash, submitted: Submitted, wait: Duration) -> EntryStatus {
    let status = match submitted {
        Submitted::Decided(status) => return status,
        Submitted::Waiting(waiter) => waiter.wait(wait).await,
    };
    // `note_pending` may have overwritten a refusal that arrived just before it.
    if let EntryStatus::Refused { code, reason } = &status {
        chain.replica.note_refused(entry, code.clone(), reason.clone());
    }
    status
}

/// Returns the problem for an entry that did not become final.
pub(crate) fn undecided(status: EntryStatus) -> Problem {
    match status {
        EntryStatus::Refused { code, reason } => Problem::refused(&code, reason),
        _ => Code::NoQuorum.into(),
    }
}
