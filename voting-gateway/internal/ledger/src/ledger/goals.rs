//! The plans that several services share.

use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::entry::{Act, CertifiedVoter, MAX_CERTIFIED_PER_ENTRY};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::ensure::Plan;
use super::service::Ledgers;

/// Decides whether an act still suits an election's state.
pub type ActCheck<'a> = dyn Fn(Option<&ElectionState>) -> Result<(), Problem> + Sync + 'a;

impl Ledgers {
    /// Carries out an officer's act, whatever came before it.
    pub async fn act(&self, id: ElectionId, act: Act) -> Result<(), Problem> {
        self.act_if(id, act, &|_| Ok(())).await
    }

    /// Carries out an officer's act if `check` accepts the election's state.
    pub async fn act_if(&self, id: ElectionId, act: Act, check: &ActCheck<'_>) -> Result<(), Problem> {
        self.ensure(id, &mut |now| check(now.find()).map(|()| Plan::submit(now.act(act.clone())))).await
    }

    /// Carries out an officer's act, unless `is_done` finds its effect in the election.
    pub async fn act_unless(
        &self,
        id: ElectionId,
        act: Act,
        is_done: &(dyn Fn(&ElectionState) -> bool + Sync),
    ) -> Result<(), Problem> {
        self.ensure(id, &mut |now| {
            Ok(if now.find().is_some_and(is_done) { Plan::Done } else { Plan::submit(now.act(act.clone())) })
        })
        .await
    }

    /// Brings an election into its next phase. Also succeeds if the scheduler or another gateway gets it there first.
    ///
    /// `seen` is the state on which the caller chose the step. A newer one could not tell a lost race from a repeated request.
    pub async fn advance(&self, seen: &ElectionState, to: Phase) -> Result<(), Problem> {
        // A meeting has no count of its own.
        let next = if seen.is_meeting() && seen.phase() == Phase::Closed { Some(Phase::Published) } else { seen.phase().next() };
        let act = Act::Advance { to };
        // The authorities judge any other step, and word its refusal.
        if next == Some(to) { self.reach(seen.id(), to, act).await } else { self.act(seen.id(), act).await }
    }

    /// Carries out the act that leads into `phase`, unless the election is there or beyond.
    pub async fn reach(&self, id: ElectionId, phase: Phase, act: Act) -> Result<(), Problem> {
        self.ensure(id, &mut |now| {
            Ok(if has_reached(now.election()?, phase)? { Plan::Done } else { Plan::submit(now.act(act.clone())) })
        })
        .await
    }

    /// Certifies those of `voters` who have no key yet, in the order of their pseudonyms. A list's order would name them.
    ///
    /// The ledger takes all voters of an entry, or none. So if a concurrent request certifies some first, the plan drops them.
    pub async fn certify_missing(&self, id: ElectionId, mut voters: Vec<CertifiedVoter>) -> Result<(), Problem> {
        voters.sort_by_key(|voter| voter.pseudonym);
        for some in voters.chunks(MAX_CERTIFIED_PER_ENTRY) {
            self.ensure(id, &mut |now| {
                let has_key =
                    |voter: &CertifiedVoter| now.find().is_some_and(|election| election.voter(&voter.pseudonym).is_some());
                let missing: Vec<_> = some.iter().copied().filter(|voter| !has_key(voter)).collect();
                Ok(if missing.is_empty() { Plan::Done } else { Plan::submit(now.certification(missing)) })
            })
            .await?;
        }
        Ok(())
    }
}

/// Whether an election is in `phase` or beyond. One that is cancelled will never get there.
pub fn has_reached(election: &ElectionState, phase: Phase) -> Result<bool, Problem> {
    match election.phase() {
        Phase::Cancelled => Err(Problem::new(Code::WrongPhase, "the election was cancelled meanwhile")),
        now => Ok(now >= phase),
    }
}
