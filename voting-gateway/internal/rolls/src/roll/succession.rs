//! Hands a roll on to the election that replaces its own, and lets the old links in there.
//!
//! A replacement has its own secret, and so its own codes. An old code is checked against the roll that it was made for. Its voter is
//! then followed through every replacement since, as long as each has carried over their entry, and it is still theirs.

use futures_util::future::try_join_all;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_gateway_base::jobs;
use voting_gateway_base::problem::Problem;

use super::links::{AccessCode, CodeOwner};
use super::plan::Edit;
use super::service::Rolls;
use super::{Change, Difference, READ_BATCH_LEN, Voter, find};
use crate::teams::{self, ReplacementOrder};

impl Rolls {
    /// Returns what the organiser has asked for when setting up this replacement, unless the store has lost it.
    pub async fn replacement_order(&self, id: ElectionId) -> Result<Option<ReplacementOrder>, StoreError> {
        Ok(teams::find(self.store.as_ref(), id).await?.replacement)
    }

    /// Copies a roll to its replacement, with late voters and bounces. Pre-registered keys stay behind: certifying them would fix
    /// the draft's weights and groups, which may be the very mistake.
    pub async fn hand_on(&self, earlier: ElectionId, id: ElectionId) -> Result<(), Problem> {
        let mut voters = Vec::new();
        let mut keep = |voter: Voter| {
            if voter.key.is_none() {
                voters.push(Voter { audiences: 0, ..voter.carried_over() });
            }
        };
        self.read_whole(earlier, &mut keep).await?;
        self.edit_roll(id, &Edit::Copy(&voters), &self.imports.begin(id, voters.len())).await.map(drop)
    }

    /// Returns the writes that add those of `voters` whom a roll lacks.
    pub(super) async fn plan_additions(&self, id: ElectionId, voters: &[Voter]) -> Result<Difference, StoreError> {
        let mut changes = Vec::new();
        for some in voters.chunks(READ_BATCH_LEN) {
            let stored = try_join_all(some.iter().map(|voter| find(self.store.as_ref(), id, &voter.label))).await?;
            let new = some.iter().zip(stored).filter(|(_, stored)| stored.is_none());
            changes.extend(new.map(|(voter, _)| Change { voter: voter.clone(), replaces: None, weighed: 0, is_struck_out: false }));
            jobs::pulse();
        }
        Ok(Difference { changes, ..Difference::default() })
    }

    /// Like [`Self::owner_of`], but also takes the codes of the elections that this one replaces. It is for signing in: a ballot
    /// paper with an old code has the old wording, and must not be accepted.
    pub async fn entrant(&self, election: ElectionId, code: AccessCode) -> Result<CodeOwner, StoreError> {
        let owner = self.owner_of(election, code).await?;
        if owner != CodeOwner::Nobody {
            return Ok(owner);
        }
        let mut later = vec![election];
        for earlier in self.lineage().predecessors(election) {
            match self.owner_of(earlier.id(), code).await? {
                CodeOwner::Voter(voter) => return self.follow(*voter, &later).await,
                CodeOwner::Replaced => return Ok(CodeOwner::Replaced),
                _ => later.insert(0, earlier.id()),
            }
        }
        Ok(CodeOwner::Nobody)
    }

    /// Whether a voter of one election is on the rolls of the `later` ones, which have replaced it in this order.
    pub async fn is_handed_on(&self, earlier: ElectionId, label: &str, later: &[ElectionId]) -> Result<bool, StoreError> {
        let Some(voter) = self.voter(earlier, label).await? else { return Ok(false) };
        Ok(self.follow(voter, later).await? != CodeOwner::Nobody)
    }

    /// Returns a voter's entries in the elections that this one replaces, as far as their links admit to it.
    pub async fn earlier_entries(&self, election: ElectionId, label: &str) -> Result<Vec<(ElectionId, Voter)>, StoreError> {
        let mut entries = Vec::new();
        let mut later = vec![election];
        for earlier in self.lineage().predecessors(election) {
            let Some(voter) = self.voter(earlier.id(), label).await? else { break };
            if matches!(self.follow(voter.clone(), &later).await?, CodeOwner::Voter(_)) {
                entries.push((earlier.id(), voter));
            }
            later.insert(0, earlier.id());
        }
        Ok(entries)
    }

    /// Returns whom a voter's link admits to the last of the `later` elections. Replacing their link in any of them revokes it.
    pub(super) async fn follow(&self, mut voter: Voter, later: &[ElectionId]) -> Result<CodeOwner, StoreError> {
        let mut is_revoked = false;
        for id in later {
            let next = self.voter(*id, &voter.label).await?;
            let Some(next) =
                next.filter(|next| next.key.is_none() && next.may_stem_from(&voter) && may_be_same_person(&voter, next))
            else {
                return Ok(CodeOwner::Nobody);
            };
            is_revoked |= next.link > 0 || self.replacement_order(*id).await?.is_none_or(|order| order.has_new_links);
            voter = next;
        }
        Ok(if is_revoked { CodeOwner::Replaced } else { CodeOwner::Voter(Box::new(voter)) })
    }
}

/// A wrong list may be why an election is replaced, and the right one may give a member number to somebody else. So one of name,
/// email address and postal address must agree, as far as both rolls have any. The buyer of a flat has the seller's postal address,
/// so that does not outweigh another name and email address.
fn may_be_same_person(one: &Voter, other: &Voter) -> bool {
    if one.details().is_some_and(|details| details.is_somebody_else(other.details())) {
        return false;
    }
    fn details(voter: &Voter) -> [Option<&str>; 3] {
        [Some(voter.name.as_str()).filter(|name| !name.is_empty()), voter.mail_address(), voter.postal.as_deref()]
    }
    let both: Vec<_> = details(one).into_iter().zip(details(other)).filter_map(|(one, other)| one.zip(other)).collect();
    both.is_empty() || both.iter().any(|(one, other)| one == other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_number_that_has_gone_to_somebody_else_is_noticed() {
        let member =
            |name: &str, email: Option<&str>| Voter { name: name.into(), email: email.map(Into::into), ..Voter::new("17") };
        let ann = member("Ann Lee", Some("ann@example.org"));
        assert!(may_be_same_person(&ann, &member("Anne Lee", Some("ann@example.org"))));
        assert!(may_be_same_person(&ann, &member("Ann Lee", Some("lee@example.org"))));
        assert!(may_be_same_person(&member("", None), &ann));
        assert!(!may_be_same_person(&ann, &member("Ben Ott", Some("ben@example.org"))));
        assert!(!may_be_same_person(&ann, &member("Ben Ott", None)));
        let in_flat = |voter: Voter| Voter { postal: Some("Flat 3".to_owned()), ..voter };
        assert!(!may_be_same_person(&in_flat(ann), &in_flat(member("Ben Ott", Some("ben@example.org")))));
    }
}
