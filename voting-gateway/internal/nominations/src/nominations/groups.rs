//! Tells the office which groups nominees and their supporters are in, and who is outside the group that votes on a post.
//!
//! This is no rule. It is looked up for each reading and never stored, so it cannot reach the record or its hash.

use std::collections::BTreeSet;

use voting_api::{Nomination, NominationList, NominationParty};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::{Audience, ListedGroups};

use super::book::{Book, Member};
use super::service::Nominations;

impl Nominations {
    /// Fills in the groups of everybody whom the list names. Only the office may see them.
    pub(super) async fn add_groups(&self, list: &mut NominationList, election: &ElectionState, book: &Book) -> Result<(), Problem> {
        let mut labels = BTreeSet::new();
        for nomination in &mut list.nominations {
            for party in parties(nomination) {
                labels.extend(party.label.clone());
            }
        }
        let listed = self.members.groups_as_listed(labels.into_iter().collect()).await?;
        let audiences = self.rolls.drafted_audiences(election).await?;
        // The member list has the groups of whoever has a leaver's number now.
        let mut leavers = BTreeSet::new();
        for person in book.people() {
            if book.departed.has_left_roll(person) {
                leavers.insert((person.label, person.name));
            }
        }
        for nomination in &mut list.nominations {
            let name = nomination.post.and_then(|post| self.audience_of(book, post));
            let audience = audiences.iter().find(|audience| name.as_ref() == Some(&audience.name));
            for party in parties(nomination) {
                let has_left = leavers.contains(&(party.label.as_deref().unwrap_or_default(), party.name.as_str()));
                if !has_left {
                    describe(party, &listed, audience);
                }
            }
        }
        Ok(())
    }

    /// Returns the name of the group that votes on a post, unless everybody does.
    fn audience_of(&self, book: &Book, post: u16) -> Option<String> {
        let post = book.call.post(post)?;
        let ballot = self.ledgers.chains().election(post.vote.unwrap_or(book.election))?;
        let contest = ballot.definition().contests.iter().position(|contest| contest.title == post.title)?;
        ballot.terms().audience_name(contest).map(str::to_owned)
    }
}

fn parties(nomination: &mut Nomination) -> impl Iterator<Item = &mut NominationParty> {
    nomination.nominee.iter_mut().chain(nomination.proposer.iter_mut()).chain(nomination.supporters.iter_mut().flatten())
}

/// People whom an audience leaves out by name still belong to its groups: candidates are often left out of their own question.
fn describe(party: &mut NominationParty, listed: &ListedGroups, audience: Option<&Audience>) {
    // An outsider has no label, and an erased supporter an empty one.
    let Some(label) = party.label.clone().filter(|label| !label.is_empty()) else { return };
    let groups = listed.members.get(&label).cloned().unwrap_or_default();
    let mut member = Member { label, name: party.name.clone(), fingerprint: None, groups };
    if let Some(audience) = audience
        && !member.is_in(Some(audience.groups.as_slice()))
    {
        party.outside = Some(audience.name.clone());
    }
    member.groups.retain(|group| !group.value.is_empty());
    if !member.groups.is_empty() {
        party.groups = Some(member.groups);
    }
}
