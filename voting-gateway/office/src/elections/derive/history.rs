//! Finds what a draft was like before the gateway changed it for one occasion.
//!
//! The state keeps only the last charter. The earlier ones are in the blocks, which outlive an erasure.

use voting_api::{NO_START, awaits_nominations};
use voting_core::codec::Canonical as _;
use voting_core::election::{Charter, Phase};
use voting_core::entry::{Act, Entry};
use voting_core::state::ElectionState;

use crate::elections::by_head::by_head;
use crate::elections::service::Elections;
use crate::problem::Problem;

/// The changes to a draft that were meant for that election alone.
#[derive(Default)]
pub(crate) struct History {
    pub(super) closing: Option<Closing>,
    /// A vote's charter before its chair had it counted by head.
    pub(super) weighted: Option<Charter>,
}

/// A draft just before and just after its nominations closed.
pub(super) struct Closing {
    pub(super) before: Charter,
    pub(super) after: Charter,
}

impl History {
    /// Reads it from a draft's charters, the oldest first.
    pub(super) fn of(charters: &[Charter]) -> Self {
        let mut history = Self::default();
        for (before, after) in charters.iter().zip(charters.iter().skip(1)) {
            let has_new_record = after.terms.nominations().is_some() && after.terms.nominations() != before.terms.nominations();
            if has_new_record && before.definition.contests.iter().any(awaits_nominations) {
                history.closing = Some(Closing { before: before.clone(), after: after.clone() });
            }
            // The chair's step marks the vote with a start, which an edit never does.
            let is_marked = after.terms.vote().is_some() && after.definition.opens_at != NO_START;
            // Its other terms may differ too, since a vote gets its meeting's key whenever it is defined.
            let questions = after.terms.questions();
            if is_marked && before.terms.questions() != questions && by_head(before.clone()).terms.questions() == questions {
                history.weighted = Some(before.clone());
            }
        }
        history
    }

    /// Whether a vote was set up to be counted by weight, and its chair changed that.
    pub(crate) const fn was_made_by_head(&self) -> bool {
        self.weighted.is_some()
    }
}

impl Elections {
    /// Returns an election's history. That of a replacement begins with the election that it replaces.
    pub(crate) async fn history(&self, election: &ElectionState) -> Result<History, Problem> {
        let mut history = self.own_history(election).await?;
        for earlier in self.rolls.lineage().predecessors(election.id()) {
            if history.closing.is_none() {
                history.closing = self.own_history(&earlier).await?.closing;
            }
        }
        Ok(history)
    }

    async fn own_history(&self, election: &ElectionState) -> Result<History, Problem> {
        let terms = election.terms();
        let is_by_head = terms.vote().is_some() && terms.questions().iter().any(|question| question.is_by_head);
        if terms.nominations().is_none() && !is_by_head {
            return Ok(History::default());
        }
        let chain = self.ledgers.chains().of(election.id());
        let mut charters = Vec::new();
        for act in election.acts() {
            if act.phase != Phase::Draft {
                continue;
            }
            let block = chain.ledger.block(act.position.height).await.map_err(Problem::internal)?;
            let bytes = block.as_ref().and_then(|found| found.block.entries.get(act.position.index as usize));
            let bytes = bytes.ok_or_else(|| Problem::internal("the ledger lacks one of an election's acts"))?;
            let Entry::Act(signed) = Entry::from_canonical(bytes.as_slice()).map_err(Problem::internal)? else { continue };
            match &signed.content.act {
                Act::Define(definition) => charters.push(Charter::from(definition.clone())),
                Act::DefineWithTerms { definition, terms } => {
                    charters.push(Charter { definition: definition.clone(), terms: terms.clone() });
                }
                _ => {}
            }
        }
        Ok(History::of(&charters))
    }
}
