//! Markers: facts about an election that must outlive the store, and that no verifier needs.
//!
//! A marker stands beside its election, as a small draft on the same chain that is cancelled at once. So it needs no new rule, and
//! leaves a finished election unchanged. Its id derives from the election's. No request can choose an id, and no route sees a marker.

use std::time::Duration;

use voting_api::Scale;
use voting_core::crypto::PublicKey;
use voting_core::election::{Contest, CountMethodId, ElectionDefinition, ResultVisibility, RevoteRule, Secrecy, Timing};
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::state::{ActRecord, ElectionState, LedgerState};
use voting_core::time::Timestamp;

/// A kind of marker.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Marker {
    tag: &'static str,
    /// The title and the author of its drafts.
    title: &'static str,
    /// The reason with which they are cancelled.
    pub(crate) reason: &'static str,
}

impl Marker {
    pub(crate) const ERASED: Self = Self {
        tag: "voting/erasure-record/v1",
        title: "Erasure of personal data",
        reason: "This is not an election. It records that the personal data of the election it names was erased.",
    };
    pub(crate) const MEMBERS_ONLY: Self = Self {
        tag: "voting/members-only-record/v1",
        title: "For members only",
        reason: "This is not an election. It records that the election it names was hidden from outsiders.",
    };
    pub(crate) const VERDICT_ONLY: Self = Self {
        tag: "voting/verdict-record/v1",
        title: "Outcome without figures",
        reason: "This is not an election. It records that the outcome of the vote it names was announced without its figures.",
    };

    /// Returns the marker which records that an election's weights have this scale.
    pub(crate) const fn of_scale(scale: Scale) -> Self {
        let (tag, title) = match scale.decimals() {
            0 => ("voting/weight-decimals-0/v1", "Weights without decimals"),
            1 => ("voting/weight-decimals-1/v1", "Weights with 1 decimal"),
            2 => ("voting/weight-decimals-2/v1", "Weights with 2 decimals"),
            3 => ("voting/weight-decimals-3/v1", "Weights with 3 decimals"),
            _ => ("voting/weight-decimals-4/v1", "Weights with 4 decimals"),
        };
        Self { tag, title, reason: "This is not an election. It records the decimals of the weights in the election it names." }
    }

    /// Returns the id of an election's marker.
    pub(crate) fn id(self, election: ElectionId) -> ElectionId {
        let Digest(hash) = Digest::of_parts(self.tag, &[&election.0]);
        ElectionId::on_chain(PartitionId::of_election(election), std::array::from_fn(|at| hash[at]))
    }

    /// Returns when an election got this marker. A vote has those of its meeting.
    pub(crate) fn set_at(self, state: &LedgerState, election: ElectionId) -> Option<Timestamp> {
        let election = state.election(election).and_then(|known| known.meeting_id()).unwrap_or(election);
        self.first_act(state, election).map(|act| act.timestamp)
    }

    /// Returns the act that gave this very election or vote the marker. The first decides, so that a crash before the second
    /// leaves no doubt.
    pub(crate) fn first_act(self, state: &LedgerState, election: ElectionId) -> Option<&ActRecord> {
        state.election(self.id(election)).filter(|draft| self.subject_of(draft) == Some(election))?.acts().first()
    }

    /// Returns the election that a draft marks, if it is a marker of this kind.
    pub(crate) fn subject_of(self, draft: &ElectionState) -> Option<ElectionId> {
        let definition =
            Some(draft.definition()).filter(|definition| definition.created_by == self.title && !draft.was_announced())?;
        definition.description.parse().ok().filter(|election| self.id(*election) == draft.id())
    }

    /// Returns the smallest draft that the ledger accepts. Its description is the election's id.
    pub(crate) fn draft(self, election: ElectionId, registrar: PublicKey, now: Timestamp) -> ElectionDefinition {
        ElectionDefinition {
            id: self.id(election),
            title: self.title.to_owned(),
            description: election.to_string(),
            contests: vec![Contest::new(self.title, CountMethodId::Plurality, ["Yes", "No"])],
            opens_at: now,
            closes_at: now.saturating_add(Duration::from_secs(1)),
            timing: Timing::Officer,
            revote: RevoteRule::FirstCounts,
            secrecy: Secrecy::Open,
            results: ResultVisibility::Public,
            registrar,
            created_by: self.title.to_owned(),
        }
    }
}

pub(crate) fn is_marker(draft: &ElectionState) -> bool {
    let mut markers =
        [Marker::ERASED, Marker::MEMBERS_ONLY, Marker::VERDICT_ONLY].into_iter().chain(scales().map(Marker::of_scale));
    markers.any(|marker| marker.subject_of(draft).is_some())
}

/// Returns the scale of an election's weights, if it was recorded.
pub(super) fn marked_scale(state: &LedgerState, election: ElectionId) -> Option<Scale> {
    scales().find(|scale| Marker::of_scale(*scale).set_at(state, election).is_some())
}

fn scales() -> impl Iterator<Item = Scale> {
    (0..=Scale::FINEST.decimals()).filter_map(Scale::new)
}

/// Returns when the erasure of an election's personal data was recorded.
pub(crate) fn erased_at(state: &LedgerState, election: ElectionId) -> Option<Timestamp> {
    Marker::ERASED.set_at(state, election)
}
