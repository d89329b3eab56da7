//! Finds the tie for which a count waits, and records a person's decision of it.

use std::sync::Arc;

use voting_api::NewTieDecision;
use voting_api::codes::Code;
use voting_core::count::bylaws::TieDecision;
use voting_core::count::findings::OpenTie;
use voting_core::count::internal::{Choice, TieOutlook};
use voting_core::election::MAX_TITLE_BYTES;
use voting_core::entry::Determination;
use voting_core::ids::Digest;
use voting_core::state::ElectionState;
use voting_core::text::check_line;
use voting_gateway_base::problem::Problem;

use super::service::Elections;

impl Elections {
    /// Returns the tie for which a count waits, with the index of its contest. Each state is counted once, on a thread that may block.
    pub async fn open_tie(&self, election: &Arc<ElectionState>) -> Result<Option<(u16, OpenTie)>, Problem> {
        if !election.may_have_open_tie() {
            return Ok(None);
        }
        let known = self.open_ties.ties.of(election.digest());
        known.get_or_try_init(|| self.count_on_own_thread(election, ElectionState::open_tie_with)).await.cloned()
    }

    /// Like [`Self::open_tie`], with the tie's figures and what each choice leads to. That takes many counts, so it is not for polls.
    pub async fn tie_outlook(&self, election: &Arc<ElectionState>) -> Result<Option<(u16, Arc<TieOutlook>)>, Problem> {
        if self.open_tie(election).await?.is_none() {
            return Ok(None);
        }
        let known = self.open_ties.outlooks.of(election.digest());
        known.get_or_try_init(|| self.count_on_own_thread(election, shared_outlook)).await.cloned()
    }

    /// Returns the count after one decision of the tie that has this `outlook`, without recording anything.
    pub async fn choice_in_tie(
        &self,
        election: &Arc<ElectionState>,
        outlook: &TieOutlook,
        picked: Vec<u16>,
    ) -> Result<Choice, Problem> {
        if !outlook.tie.is_decided_by(&outlook.tie.decide(picked.clone(), "")) {
            return Err(misfit(Some(&outlook.tie)));
        }
        if let Some(listed) = outlook.choices.iter().find(|choice| choice.picked == picked) {
            return Ok(listed.clone());
        }
        let found = self.count_on_own_thread(election, move |election, seed| {
            let (_, counted) = election.count_after_tie(seed, &picked)?;
            Some(Choice { picked, counted })
        });
        found.await?.ok_or_else(|| misfit(None))
    }

    async fn count_on_own_thread<T: Send + 'static>(
        &self,
        election: &Arc<ElectionState>,
        count: impl FnOnce(&ElectionState, Digest) -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let seed = self.lot_seed(election).await?;
        let permit = Arc::clone(&self.counts).acquire_owned().await.map_err(Problem::internal)?;
        let election = Arc::clone(election);
        let found = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            count(&election, seed)
        });
        found.await.map_err(Problem::internal)
    }

    /// Returns what a closed election's lots are drawn from.
    pub(super) async fn lot_seed(&self, election: &ElectionState) -> Result<Digest, Problem> {
        match (election.lot_seed(), election.closed_height()) {
            (Some(seed), _) => Ok(seed),
            // The closing block is the newest one. Otherwise its child would have set the seed.
            (None, Some(height)) => {
                let block = self.ledgers.chains().of(election.id()).ledger.block(height).await.map_err(Problem::internal)?;
                Ok(Digest(block.ok_or_else(|| Problem::internal("the closing block is not in the ledger"))?.block.hash().0))
            }
            (None, None) => Err(Problem::new(Code::WrongPhase, "the election is not closed")),
        }
    }

    /// Records a decision of the open tie, unless the ledger has it already.
    pub(super) async fn record_decision(&self, election: &Arc<ElectionState>, new: NewTieDecision) -> Result<(), Problem> {
        let (contest, by) = (new.contest, new.by.trim());
        check_line(by, MAX_TITLE_BYTES).map_err(|error| {
            Problem::new(Code::InvalidReason, format!("the note on who decided {error}; everybody will read it"))
        })?;
        let is_meant = |among: &Vec<u16>| new.among.as_ref().is_none_or(|seen| seen == among);
        let open = self.open_tie(election).await?.filter(|(of, tie)| *of == contest && is_meant(&tie.among)).map(|(_, tie)| tie);
        let fitting = open.as_ref().and_then(|tie| Some(tie.decide(new.picked.clone(), by)).filter(|it| tie.is_decided_by(it)));
        let Some(decision) = fitting else {
            let is_repeated = |made: &TieDecision| made.picked == new.picked && made.by == by && is_meant(&made.among);
            let is_recorded = election.determinations().decisions_in(contest).any(is_repeated);
            return if is_recorded { Ok(()) } else { Err(misfit(open.as_ref())) };
        };
        let act = Determination::Tie { contest, decision: decision.clone() }.into_act();
        let is_recorded = |now: &ElectionState| now.determinations().decisions_in(contest).any(|made| *made == decision);
        self.ledgers.act_unless(election.id(), act, &is_recorded).await
    }
}

fn shared_outlook(election: &ElectionState, seed: Digest) -> Option<(u16, Arc<TieOutlook>)> {
    let (contest, outlook) = election.tie_outlook(seed)?;
    Some((contest, Arc::new(outlook)))
}

/// Says why a decision does not fit the tie that it is meant for, or that there is no such tie.
fn misfit(tie: Option<&OpenTie>) -> Problem {
    let Some(OpenTie { places, among, .. }) = tie else {
        return Problem::new(Code::NoSuchTie, "the count is not waiting for this tie; somebody else may have decided it");
    };
    Problem::new(Code::NoSuchTie, format!("pick exactly {places} of the {} who are tied, each only once", among.len()))
}
