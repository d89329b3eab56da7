//! Finds what a draft was like before the gateway changed it for one occasion.
//!
//! The state keeps only the last charter. The earlier ones are in the blocks, which outlive an erasure.

use voting_api::{NO_START, awaits_nominations};
use voting_core::codec::Canonical as _;
use voting_core::election::{Charter, Contest, Phase};
use voting_core::entry::{Act, Entry};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use crate::elections::by_head::by_head;
use crate::elections::service::Elections;

pub(super) const BETWEEN_PARAGRAPHS: &str = "\n\n";

/// The changes to a draft that were meant for that election alone.
#[derive(Default)]
pub struct History {
    /// The oldest first. A replacement may call for nominations again.
    pub(super) closings: Vec<Closing>,
    /// A vote's charter before its chair had it counted by head.
    pub(super) weighted: Option<Charter>,
}

/// A draft just before and just after its nominations closed.
pub(super) struct Closing {
    pub(super) before: Charter,
    pub(super) after: Charter,
}

impl Closing {
    /// Follows an edit or a correction within the description's paragraphs, so that those which closing added are still known.
    fn reword(&mut self, old: &str, new: &str) {
        let old: Vec<&str> = old.split(BETWEEN_PARAGRAPHS).collect();
        let new: Vec<&str> = new.split(BETWEEN_PARAGRAPHS).collect();
        if old.len() != new.len() {
            return;
        }
        for description in [&mut self.before.definition.description, &mut self.after.definition.description] {
            let mut paragraphs = Vec::new();
            for paragraph in description.split(BETWEEN_PARAGRAPHS) {
                let edited = old.iter().zip(&new).find(|(before, _)| **before == paragraph && !new.contains(&paragraph));
                paragraphs.push(edited.map_or(paragraph, |(_, after)| *after));
            }
            *description = paragraphs.join(BETWEEN_PARAGRAPHS);
        }
    }
}

impl History {
    /// Reads it from a draft's charters, the oldest first. Its questions get the titles that they have in the last one.
    pub(super) fn of(charters: &[Charter]) -> Self {
        let mut history = Self::default();
        for (before, after) in charters.iter().zip(charters.iter().skip(1)) {
            for (old, new) in retitled(&before.definition.contests, &after.definition.contests) {
                history.retitle(old, new);
            }
            for closing in &mut history.closings {
                closing.reword(&before.definition.description, &after.definition.description);
            }
            let has_new_record = after.terms.nominations().is_some() && after.terms.nominations() != before.terms.nominations();
            if has_new_record && before.definition.contests.iter().any(awaits_nominations) {
                history.closings.push(Closing { before: before.clone(), after: after.clone() });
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

    fn retitle(&mut self, old: &str, new: &str) {
        let of_closing = self.closings.iter_mut().flat_map(|closing| [&mut closing.before, &mut closing.after]);
        for charter in of_closing.chain(&mut self.weighted) {
            for contest in &mut charter.definition.contests {
                if contest.title == old {
                    new.clone_into(&mut contest.title);
                }
            }
        }
    }

    /// Whether a vote was set up to be counted by weight, and its chair changed that.
    pub const fn was_made_by_head(&self) -> bool {
        self.weighted.is_some()
    }
}

/// Returns the old and the new title of each question that an edit has renamed. It is recognised by its place and one of
/// its options, or else by all of its options.
fn retitled<'a>(before: &'a [Contest], after: &'a [Contest]) -> Vec<(&'a str, &'a str)> {
    let mut added: Vec<(usize, &Contest)> = after.iter().enumerate().collect();
    added.retain(|(_, new)| before.iter().all(|old| old.title != new.title));
    let mut titles = Vec::new();
    for (at, old) in before.iter().enumerate() {
        if after.iter().any(|new| new.title == old.title) {
            continue;
        }
        let had = |name: &str| old.options.iter().any(|option| option.name == name);
        let with_same_options = added.iter().position(|(_, new)| new.options.iter().all(|option| had(&option.name)));
        let in_same_place =
            added.iter().position(|(place, new)| *place == at && new.options.iter().any(|option| had(&option.name)));
        if let Some(found) = in_same_place.or(with_same_options) {
            let (_, new) = added.remove(found);
            titles.push((old.title.as_str(), new.title.as_str()));
        }
    }
    titles
}

impl Elections {
    /// Returns an election's history. That of a replacement begins with the election that it replaces.
    pub async fn history(&self, election: &ElectionState) -> Result<History, Problem> {
        let mut charters = self.drafts_of(election).await?;
        for earlier in self.rolls.lineage().predecessors(election.id()) {
            charters = [self.drafts_of(&earlier).await?, charters].concat();
        }
        Ok(History::of(&charters))
    }

    /// Returns the charters that an election had as a draft, the oldest first, unless they cannot hold anything of a [`History`].
    async fn drafts_of(&self, election: &ElectionState) -> Result<Vec<Charter>, Problem> {
        let terms = election.terms();
        let is_by_head = terms.vote().is_some() && terms.questions().iter().any(|question| question.is_by_head);
        if terms.nominations().is_none() && !is_by_head {
            return Ok(Vec::new());
        }
        self.saved_versions(election).await
    }

    /// Reads every version of a draft from the ledger, the oldest first.
    pub(crate) async fn saved_versions(&self, election: &ElectionState) -> Result<Vec<Charter>, Problem> {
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
        Ok(charters)
    }
}
