//! Works out how a list repairs an announced roll, and checks the result against the ledger. Nothing here writes.

use std::collections::BTreeMap;

use voting_api::RepairedVoter;
use voting_api::full::Fields;
use voting_core::election::Headcount;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::{Subject, Topic};
use voting_gateway_base::text::one_line;

use super::refused;
use crate::roll::assign::{bit, each_voter};
use crate::roll::plan::{Edit, Unlisted};
use crate::roll::{Change, List, Progress, Rolls, Voter, differences};

/// The most unchanged voters whose new link a request lists. Nobody would read more, and the request must fit into the store.
const MAX_LISTED_LINKS: usize = 1_000;

/// A whole roll, by label.
pub(super) type Entries = BTreeMap<String, Voter>;

/// A roll as it is stored.
pub(super) struct StoredRoll {
    pub(super) entries: Entries,
    versions: BTreeMap<String, u64>,
}

/// The parts of a roll that a repair may change.
pub(super) struct Doubt<'a> {
    pub(super) election: ElectionId,
    pub(super) parts: &'a [Subject],
}

impl Doubt<'_> {
    /// If only the ledger's total shows a loss, it may be anywhere.
    fn covers_entitlement(&self, label: &str) -> bool {
        self.parts.is_empty() || self.parts.contains(&Subject::of_voter(Topic::Voters, self.election, label))
    }

    pub(super) fn covers_link(&self, label: &str) -> bool {
        self.parts.contains(&Subject::of_voter(Topic::Links, self.election, label))
    }
}

impl StoredRoll {
    /// Returns the writes that turn it into `after`.
    pub(super) fn changes_to(&self, after: &Entries) -> Vec<Change> {
        let mut changes = Vec::new();
        for (label, voter) in &self.entries {
            let new = after.get(label);
            if new != Some(voter) {
                let replaces = self.versions.get(label).copied();
                let written = new.unwrap_or(voter).clone();
                changes.push(Change { voter: written, replaces, weighed: voter.weight, is_struck_out: new.is_none() });
            }
        }
        for (label, voter) in after {
            if !self.entries.contains_key(label) {
                changes.push(Change { voter: voter.clone(), replaces: None, weighed: 0, is_struck_out: false });
            }
        }
        changes
    }

    /// Returns the roll after `changes`, or `None` if somebody has changed one of their entries since they were planned.
    pub(super) fn after(&self, changes: &[Change]) -> Option<Entries> {
        let mut after = self.entries.clone();
        for change in changes {
            let label = &change.voter.label;
            apply(&mut after, change.clone());
            let is_done = after.get(label) == self.entries.get(label);
            if !is_done && change.replaces != self.versions.get(label).copied() {
                return None;
            }
        }
        Some(after)
    }
}

fn apply(entries: &mut Entries, change: Change) {
    if change.is_struck_out {
        entries.remove(&change.voter.label);
    } else {
        entries.insert(change.voter.label.clone(), change.voter);
    }
}

impl Rolls {
    pub(super) async fn stored_roll(&self, id: ElectionId) -> Result<StoredRoll, StoreError> {
        let mut roll = StoredRoll { entries: Entries::new(), versions: BTreeMap::new() };
        each_voter(self.store.as_ref(), id, |voter, version| {
            roll.versions.insert(voter.label.clone(), version);
            roll.entries.insert(voter.label.clone(), voter);
        })
        .await?;
        Ok(roll)
    }

    /// Returns the repaired roll, and the number of voters whose details differ from the list but are not in doubt.
    pub(super) async fn repaired_roll(
        &self,
        election: &ElectionState,
        before: &Entries,
        list: &List,
        doubt: &Doubt<'_>,
    ) -> Result<(Entries, u64), Problem> {
        let difference = self.plan(election, &Edit::Fill(list, Unlisted::Removed), &Progress::default()).await?;
        // The ledger's total also shows the loss of voters whom no gateway has seen.
        let is_short = (before.len() as u64) < election.roll_size();
        let mut after = before.clone();
        let mut kept = 0;
        for change in difference.changes {
            let label = &change.voter.label;
            let changes_entitlement = change.is_struck_out || change.replaces.is_none() || change.weighed != change.voter.weight;
            let fills_gap = is_short && change.replaces.is_none();
            if changes_entitlement && !fills_gap && !doubt.covers_entitlement(label) {
                return Err(refused(format!(
                    "the list would add, remove or reweigh `{label}`, but the store has lost nothing about that voter. Give the \
                     list that was announced, with the voters who were added later"
                )));
            }
            if changes_entitlement || doubt.covers_link(label) {
                apply(&mut after, change);
            } else {
                kept += 1;
            }
        }
        if !election.terms().audiences().is_empty() {
            self.regroup(election, before, &mut after, doubt).await?;
        }
        self.check_against_ledger(election, &after).await?;
        Ok((after, kept))
    }

    /// Takes the groups of the voters in doubt from the member list. If that list has moved on since the announcement, so that the
    /// ledger's sizes would be missed, only those who are put back get their groups from it.
    async fn regroup(
        &self,
        election: &ElectionState,
        before: &Entries,
        after: &mut Entries,
        doubt: &Doubt<'_>,
    ) -> Result<(), Problem> {
        let membership = self.membership(&self.audiences(election).await?).await?;
        let secret = self.secret(election.id()).await?;
        for keeps_stored in [false, true] {
            for voter in
                after.values_mut().filter(|voter| doubt.covers_entitlement(&voter.label) || !before.contains_key(&voter.label))
            {
                voter.audiences = match (election.entitlement_of(&secret.pseudonym(&voter.label)), before.get(&voter.label)) {
                    (Some(certified), _) if !election.phase().is_finished() => certified.audiences,
                    (_, Some(stored)) if keeps_stored => stored.audiences,
                    _ => membership.of(&voter.label),
                };
            }
            if group_sizes(election, after) == election.audience_sizes() {
                break;
            }
        }
        Ok(())
    }

    /// Checks that a roll has everybody who is certified, marked on paper or struck. Otherwise somebody else would take their place.
    pub(super) async fn check_known_voters(&self, election: &ElectionState, roll: &Entries) -> Result<(), Problem> {
        let secret = self.secret(election.id()).await?;
        let mut certified = election.certified();
        let mut marked = election.paper().map_or(0, |paper| paper.marked());
        let mut struck = election.determinations().struck().voters;
        for voter in roll.values() {
            let pseudonym = secret.pseudonym(&voter.label);
            if election.entitlement_of(&pseudonym).is_some_and(|known| known.weight != voter.weight) {
                return Err(refused(format!("`{}` is on the ledger with another weight than in the list", voter.label)));
            }
            certified = certified.saturating_sub(election.voter(&pseudonym).is_some().into());
            marked = marked.saturating_sub(election.paper().is_some_and(|paper| paper.is_marked(&pseudonym)).into());
            struck = struck.saturating_sub(election.determinations().is_struck(&pseudonym).into());
        }
        for (missing, who) in [(certified, "already been admitted"), (marked, "voted on paper"), (struck, "been struck")] {
            if missing > 0 {
                return Err(refused(format!("the list lacks {missing} of the voters who have {who}")));
            }
        }
        Ok(())
    }

    /// Returns a draft's roll as a list would leave it.
    pub(super) async fn refilled_roll(&self, draft: &ElectionState, before: &Entries, list: &List) -> Result<Entries, Problem> {
        let mut after = before.clone();
        for change in self.plan(draft, &Edit::Fill(list, Unlisted::Removed), &Progress::default()).await?.changes {
            apply(&mut after, change);
        }
        Ok(after)
    }

    /// Checks that a roll has the totals that were announced, and everybody whom the ledger knows.
    pub(super) async fn check_against_ledger(&self, election: &ElectionState, roll: &Entries) -> Result<(), Problem> {
        self.check_known_voters(election, roll).await?;
        // A frozen roll counts only the certified voters.
        if election.frozen_roll().is_some() {
            return Ok(());
        }
        let listed = roll.len() as u64;
        let announced = election.roll_size();
        if listed != announced {
            return Err(refused(format!(
                "the roll would have {listed} voters, but the ledger counts {announced}. The list must have everybody who was \
                 announced or added later, including anybody who has been struck"
            )));
        }
        let weight = roll.values().fold(0_u64, |sum, voter| sum.saturating_add(voter.weight));
        if let Some(announced) = election.roll_weight().filter(|announced| *announced != weight) {
            let scale = roll.values().next().map(Voter::scale).unwrap_or_default();
            let listed = scale.format(weight);
            let announced = scale.format(announced);
            return Err(refused(format!("the weights would add up to {listed}, but the ledger has {announced}")));
        }
        let sizes = group_sizes(election, roll);
        for ((name, listed), announced) in election.terms().audiences().iter().zip(&sizes).zip(election.audience_sizes()) {
            if listed != announced {
                return Err(refused(format!(
                    "the group `{name}` would not have the voters and votes that the ledger counts for it. Put its members back \
                     into the member list as they were at the announcement"
                )));
            }
        }
        Ok(())
    }
}

/// Leaves out the voters who are on the roll with a key of their own. They stay in any case, and a list cannot name their keys.
pub(super) fn without_own_keys(list: &List, roll: &Entries) -> List {
    let mut list = list.clone();
    list.voters.retain(|listed| roll.get(&listed.label).is_none_or(|voter| voter.key.is_none()));
    list
}

fn group_sizes(election: &ElectionState, roll: &Entries) -> Vec<Headcount> {
    let mut sizes = vec![Headcount::default(); election.terms().audiences().len()];
    for voter in roll.values() {
        for (index, size) in sizes.iter_mut().enumerate() {
            if voter.audiences & bit(index) != 0 {
                size.add_voter(voter.weight);
            }
        }
    }
    sizes
}

/// Describes each entry that differs between two states of a roll, for those who are to agree. They also see where the other new
/// links will go, because the correction of an address may be what was lost.
pub(super) fn describe(election: &ElectionState, before: &Entries, after: &Entries, doubt: &Doubt<'_>) -> Vec<RepairedVoter> {
    let mut described = Vec::new();
    let mut add = |voter: &Voter, action: &str, details: Vec<String>| {
        let entry =
            Fields::<RepairedVoter> { label: voter.label.clone(), name: voter.name.clone(), action: action.to_owned(), details };
        described.push(entry.build());
    };
    for (label, voter) in before {
        if !after.contains_key(label) {
            add(voter, "removed", Vec::new());
        }
    }
    for (label, voter) in after {
        match before.get(label) {
            None => add(voter, "added", details(election, None, voter)),
            Some(old) if old != voter => add(voter, "changed", details(election, Some(old), voter)),
            Some(_) => {}
        }
    }
    let unchanged = after.values().filter(|voter| before.get(&voter.label) == Some(*voter));
    for voter in unchanged.filter(|voter| voter.key.is_none() && doubt.covers_link(&voter.label)).take(MAX_LISTED_LINKS) {
        let address = voter.mail_address().or(voter.postal.as_deref());
        add(voter, "new-link", address.map(|address| format!("to {}", one_line(address))).into_iter().collect());
    }
    described
}

fn details(election: &ElectionState, old: Option<&Voter>, new: &Voter) -> Vec<String> {
    let is_added = old.is_none();
    let plain = Voter { name: new.name.clone(), ..Voter::new(&new.label) };
    let old = old.unwrap_or(&plain);
    let groups = |voter: &Voter| {
        let all = election.terms().audiences().iter().enumerate();
        let own: Vec<&str> = all.filter(|(index, _)| voter.audiences & bit(*index) != 0).map(|(_, name)| name.as_str()).collect();
        own.join(", ")
    };
    let mut facts = differences(old, new);
    if old.audiences != new.audiences {
        facts.push(("groups", groups(old), groups(new)));
    }
    let mut details = Vec::new();
    for (fact, old, new) in facts {
        let new = if new.is_empty() { "none" } else { new.as_str() };
        details.push(if is_added || old.is_empty() { format!("{fact}: {new}") } else { format!("{fact}: {new}, not {old}") });
    }
    details
}
