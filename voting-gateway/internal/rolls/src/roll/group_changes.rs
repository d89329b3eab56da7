//! What a later election's groups have in common with those of an earlier one.

use voting_api::NewAudience;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::assign::{bit, each_voter};
use super::audience::Record;
use super::service::Rolls;

/// The voters of an earlier roll for whom one of its groups is different in a draft, by name.
pub struct GroupChange {
    pub group: String,
    pub left: Vec<String>,
    pub joined: Vec<String>,
}

impl Rolls {
    /// Compares the groups that a draft shares with an earlier election, as the member list would fill them now.
    pub async fn group_changes(&self, earlier: &ElectionState, draft: &ElectionState) -> Result<Vec<GroupChange>, Problem> {
        let audiences = self.audiences(draft).await?;
        let membership = self.membership_in(draft, &audiences).await?;
        let mut shared = Vec::new();
        for (now, audience) in audiences.iter().enumerate() {
            // Nobody has left a group that cannot be found. The draft is refused until that is mended.
            if !membership.knows(now) {
                continue;
            }
            if let Some(before) = earlier.terms().audiences().iter().position(|name| *name == audience.name) {
                shared.push((
                    bit(before),
                    bit(now),
                    GroupChange { group: audience.name.clone(), left: Vec::new(), joined: Vec::new() },
                ));
            }
        }
        if shared.is_empty() {
            return Ok(Vec::new());
        }
        let mut moved = Vec::new();
        each_voter(self.store.as_ref(), earlier.id(), |voter, _| {
            let groups = membership.of(&voter.label);
            if shared.iter().any(|(before, now, _)| (voter.audiences & before != 0) != (groups & now != 0)) {
                moved.push((voter, groups));
            }
        })
        .await?;
        for (voter, groups) in moved {
            // The new roll does not have them.
            if self.is_struck(earlier, &voter.label).await? {
                continue;
            }
            let name = if voter.name.is_empty() { &voter.label } else { &voter.name };
            for (before, now, change) in &mut shared {
                match (voter.audiences & *before != 0, groups & *now != 0) {
                    (true, false) => change.left.push(name.clone()),
                    (false, true) => change.joined.push(name.clone()),
                    _ => {}
                }
            }
        }
        let mut changes: Vec<GroupChange> = shared.into_iter().map(|(_, _, change)| change).collect();
        for change in &mut changes {
            change.left.sort();
            change.joined.sort();
        }
        Ok(changes)
    }

    /// Returns who is in the audiences with these names, as far as the store still knows. An earlier draft may have had them.
    pub async fn rules_of_audiences(&self, election: &ElectionState, names: &[String]) -> Result<Vec<NewAudience>, Problem> {
        let (record, _) = Record::read(self.store.as_ref(), election.id()).await?;
        let mut known: Vec<_> = record.of(election).into_iter().flatten().collect();
        known.extend(record.drafted);
        let mut rules = Vec::new();
        for name in names {
            if let Some(audience) = known.iter().find(|audience| audience.name == *name && !audience.is_unchosen()) {
                rules.push(NewAudience {
                    name: Some(name.clone()),
                    groups: audience.groups.clone(),
                    except: audience.except.clone(),
                });
            }
        }
        Ok(rules)
    }
}
