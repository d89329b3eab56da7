//! Finds the [breach](Breach) that an entry would be, and records those that blocks contain.

use std::sync::Arc;

use super::LedgerState;
use crate::entry::{Act, Entry, OfficerAct};
use crate::ids::ElectionId;
use crate::state::election::charter_breach;
use crate::state::{Breach, Position, RecordedBreach};

impl LedgerState {
    /// Returns the breach that an entry would be as the next one. It means nothing for an entry that is not valid.
    pub(super) fn breach_of(&self, entry: &Entry) -> Option<Breach> {
        match entry {
            Entry::Act(signed) => self.breach_of_act(&signed.content),
            Entry::Cast(signed) => {
                let election = self.election(signed.ballot.election)?;
                election.proxy_breach(self.meeting_of(election), &signed.ballot)
            }
            _ => None,
        }
    }

    fn breach_of_act(&self, OfficerAct { election, act, .. }: &OfficerAct) -> Option<Breach> {
        match act {
            Act::DefineWithTerms { definition, terms } => charter_breach(definition, terms),
            Act::OpenVote { definition, terms, .. } => charter_breach(definition, terms).or_else(|| {
                let earlier = self.election(terms.vote()?.follows?)?;
                (!earlier.is_repeated_by(definition, terms)).then(|| Breach::OtherQuestion { title: definition.title.clone() })
            }),
            _ => self.election(*election)?.breach_of(act),
        }
    }

    /// Lists the breach of an entry that was just applied, in its election and in that one's meeting.
    pub(super) fn record_breach(&mut self, election: ElectionId, breach: Breach, position: Position) {
        let recorded = RecordedBreach { election, breach, timestamp: self.timestamp, position };
        for id in self.election(election).and_then(|vote| vote.meeting_id()).into_iter().chain([election]) {
            if let Some(affected) = self.elections.get_mut(&id) {
                Arc::make_mut(affected).add_breach(recorded.clone());
            }
        }
        self.last_breach = Some(position.height);
    }

    /// Whether the last block applied contains a [`Breach`]. An authority does not vote for such a block, but follows it if the
    /// others make it final.
    #[must_use]
    pub fn ends_with_breach(&self) -> bool {
        self.last_breach == Some(self.height)
    }
}
