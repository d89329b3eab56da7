//! Collects the inputs for the checks of a sealed election while its blocks are replayed.

use std::sync::Arc;

use super::recount::Voter;
use crate::crypto::PublicKey;
use crate::election::Phase;
use crate::entry::{Act, CertifiedVoter, Entry, TrusteeStep};
use crate::epoch::Epoch;
use crate::ids::Digest;
use crate::records::{Disk, Records};
use crate::sealed::PartialDecryption;
use crate::sealed::ceremony::RecordEvent;
use crate::state::{ElectionState, roll_root};

/// The data of a sealed election, collected during the replay.
#[derive(Default)]
pub(super) struct SealedHistory {
    pub(super) attempt: u32,
    acts: u32,
    pub(super) events: Vec<RecordEvent>,
    pub(super) roll_root: Option<Digest>,
    pub(super) authorities: Option<Digest>,
    pub(super) parts: Vec<PartialDecryption>,
}

impl SealedHistory {
    pub(super) fn track(
        &mut self,
        entry: &Entry,
        election: &ElectionState,
        voters: &Records<PublicKey, Voter>,
        disk: Option<&Disk>,
        epoch: &Arc<Epoch>,
    ) {
        match entry {
            Entry::Act(signed) => {
                self.acts += 1;
                match &signed.content.act {
                    Act::Advance { to: Phase::Ready } => {
                        self.attempt = self.acts;
                        self.events.clear();
                    }
                    Act::CloseCeremonyPhase => self.events.push(RecordEvent::Close),
                    Act::Advance { to: Phase::Scheduled } | Act::OpenVote { .. }
                        if election.definition().secrecy.trustees().is_some() =>
                    {
                        self.roll_root = Some(roll_root(by_pseudonym(voters, disk)));
                        self.authorities = Some(crate::codec::Canonical::digest(epoch.as_ref()));
                    }
                    _ => {}
                }
            }
            Entry::Trustee(signed) => match &signed.content.step {
                TrusteeStep::Ceremony(message) => self.events.push(RecordEvent::Message(message.clone())),
                TrusteeStep::Decrypt(part) => self.parts.push(part.clone()),
                TrusteeStep::Mix(_) => {}
            },
            _ => {}
        }
    }
}

/// Voters in the order of their pseudonyms.
fn by_pseudonym(voters: &Records<PublicKey, Voter>, disk: Option<&Disk>) -> impl Iterator<Item = CertifiedVoter> {
    let mut sorted = Records::default();
    for (key, Voter { pseudonym, weight, .. }) in voters.iter() {
        sorted.add_new(pseudonym, (key, weight));
        if let Some(disk) = disk {
            sorted.settle(disk);
        }
    }
    sorted.iter().map(|(pseudonym, (key, weight))| CertifiedVoter { pseudonym, key, weight })
}
