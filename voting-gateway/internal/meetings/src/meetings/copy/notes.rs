//! Tells the organiser of a copy what to do about its members, its groups and its trustees.

use std::collections::HashSet;

use voting_api::{CopyNote, CopyNoteKind, VoteDifference};
use voting_core::election::Phase;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::{CountedAudience, List};

use super::announced::{Announced, is_limited_to};
use crate::meetings::service::Meetings;

impl Meetings {
    /// Returns a note for each vote whose group needs attention, and for each such group without a vote.
    pub(super) async fn notes_on_groups(
        &self,
        earlier: &ElectionState,
        announced: &Announced,
        copy: &ElectionState,
    ) -> Result<Vec<CopyNote>, Problem> {
        let (votes, mut notes) = (self.ledgers.votes_of(copy), Vec::new());
        for counted in self.rolls.counted_audiences(copy).await? {
            let Some((kind, advice)) = advice_on(&counted) else { continue };
            let (name, before) = (counted.audience.name.as_str(), notes.len());
            for vote in votes.iter().filter(|vote| vote.phase() == Phase::Draft && is_limited_to(vote, name)) {
                let title = &vote.definition().title;
                let message = format!("“{title}” is for the group “{name}”. {advice}");
                notes.push(CopyNote::new(kind, message).naming(name).on(vote.id().to_string(), title));
            }
            if notes.len() == before {
                notes.push(CopyNote::new(kind, format!("The meeting has the group “{name}”. {advice}")).naming(name));
            }
        }
        let known = self.rolls.drafted_audiences(earlier).await?;
        let is_left_out = |name: &&String| !announced.needs(name) && known.iter().all(|audience| audience.name != **name);
        for name in earlier.terms().audiences().iter().filter(is_left_out) {
            let message = format!("The server no longer knows who was in the group “{name}”. Add it again if you need it.");
            notes.push(CopyNote::new(CopyNoteKind::GroupLeftOut, message).naming(name));
        }
        Ok(notes)
    }

    pub(super) fn notes_on_trustees(&self, copy: &ElectionState) -> Vec<CopyNote> {
        let (invitations, mut notes) = (self.elections.invitations(copy.id()), Vec::new());
        let trustees = copy.definition().secrecy.trustees().into_iter().flat_map(|trustees| &trustees.trustees);
        for trustee in trustees.filter(|trustee| invitations.is_awaited(trustee)) {
            let message = format!("{} needs a new key as a trustee. Send them their link.", trustee.name);
            notes.push(CopyNote::new(CopyNoteKind::TrusteeAwaited, message).naming(&trustee.name));
        }
        notes
    }
}

pub(super) fn on_difference(difference: VoteDifference) -> CopyNote {
    let mut note = CopyNote::new(CopyNoteKind::Other, difference.message);
    note.translations = difference.translations;
    note
}

pub(super) fn no_members(reason: &str) -> CopyNote {
    CopyNote::new(
        CopyNoteKind::NoMembers,
        format!("{reason}, so the copy has no members yet. Take them from the member list, or import them."),
    )
}

/// Describes a copied roll. `with_keys` members of the earlier one were left out.
pub(super) fn on_roll(roll: &List, with_keys: u64, member_list: &List) -> Vec<CopyNote> {
    let mut notes = Vec::new();
    let on_roll: HashSet<&str> = roll.voters.iter().map(|voter| voter.label.as_str()).collect();
    let on_both = member_list.voters.iter().filter(|member| on_roll.contains(member.label.as_str())).count();
    let (only_listed, only_on_roll) = (member_list.voters.len() - on_both, on_roll.len().saturating_sub(on_both));
    if on_roll.is_empty() && with_keys == 0 {
        notes.push(no_members("The earlier meeting's roll is empty"));
    } else if !member_list.voters.is_empty() && only_listed + only_on_roll > 0 {
        let message = format!(
            "The roll is that of the earlier meeting, and differs from the member list (only in the list: {only_listed}; \
             only on the roll: {only_on_roll}). If the meeting is for all members, replace the roll with the member list."
        );
        notes.push(CopyNote::new(CopyNoteKind::MembersDiffer, message));
    }
    if with_keys > 0 {
        let message = format!("Members with keys of their own were not copied ({with_keys}). Register new keys for them.");
        notes.push(CopyNote::new(CopyNoteKind::MembersLeftOut, message));
    }
    notes
}

fn advice_on(CountedAudience { audience, problem, .. }: &CountedAudience) -> Option<(CopyNoteKind, &'static str)> {
    if audience.is_unchosen() {
        Some((CopyNoteKind::ChooseGroup, "The server no longer knows who was in it. Choose its members again."))
    } else if !audience.except.is_empty() {
        Some((CopyNoteKind::CheckGroup, "It leaves out the same people as last time. Check that this is still right."))
    } else {
        problem
            .as_ref()
            .map(|_| (CopyNoteKind::CheckGroup, "The member list does not have it. Import the list, or change the group."))
    }
}
