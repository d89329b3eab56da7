//! Pairing two servers, as the administrator of either.

use std::collections::BTreeMap;

use voting_api::{GuardStanding, NewPairing, Pairing, PairingChange, PairingList, PairingRole, PartnerInvitation};
use voting_core::ElectionId;

use super::votes_in;
use crate::client::Client;
use crate::error::Result;

/// The pairings of one server, in both directions. Its client must be an administrator's.
#[derive(Debug, Clone)]
pub struct Partners(Client);

impl Client {
    /// Returns the handle for managing this server's pairings.
    #[must_use]
    pub fn partners(&self) -> Partners {
        Partners(self.clone())
    }
}

impl Partners {
    /// Fetches the pairings with their elections, and whether this server can pair and guard.
    pub async fn list(&self) -> Result<PairingList> {
        self.0.get_private("/partners").await
    }

    /// Like [`Client::alarmed_votes`], for all elections of these pairings, whichever server runs them.
    pub async fn alarmed_votes(&self, pairings: &[Pairing]) -> BTreeMap<String, String> {
        let mut titles = BTreeMap::new();
        for pairing in pairings {
            for election in &pairing.elections {
                if pairing.role != PairingRole::Home {
                    titles.extend(self.0.alarmed_votes(&election.standing).await);
                } else if !votes_in(&election.standing).is_empty()
                    && let Ok(id) = election.id.parse::<ElectionId>()
                    && let Ok(page) = self.0.guarded(id).show().await
                {
                    titles.extend(page.counts.into_iter().map(|count| (count.id, count.title)));
                }
            }
        }
        titles
    }

    /// Creates the link that invites another server to guard this one's elections. It works once, and replaces any earlier link.
    pub async fn invite(&self) -> Result<PartnerInvitation> {
        self.0.act("/partners/invitations").await
    }

    /// Accepts another server's invitation. Nothing is guarded until both administrators have [confirmed](Self::confirm).
    pub async fn accept(&self, link: impl Into<String>) -> Result<Pairing> {
        let mut new = NewPairing::default();
        new.link = link.into();
        self.0.post("/partners", &new).await
    }

    /// Confirms that the other administrator sees the same [words](Pairing::words). Only that rules out an intercepted link.
    pub async fn confirm(&self, pairing: &str) -> Result<Pairing> {
        self.0.act(format!("/partners/{pairing}/confirm")).await
    }

    /// Ends a pairing, or rejects one whose words differ. Unfinished elections stay guarded.
    pub async fn end(&self, pairing: &str) -> Result<Pairing> {
        self.0.act(format!("/partners/{pairing}/end")).await
    }

    /// Changes whether members are told what is recorded in their name, or the address of a server that this one guards.
    pub async fn change(&self, pairing: &str, change: &PairingChange) -> Result<Pairing> {
        self.0.put(&format!("/partners/{pairing}"), change).await
    }

    /// Removes a pairing that has ended. At the partner, this deletes its elections' histories and public pages.
    pub async fn remove(&self, pairing: &str) -> Result<()> {
        self.0.delete(&format!("/partners/{pairing}")).await
    }

    /// At the partner, lets an election go on despite one of its alarms. The alarm stays public.
    pub async fn accept_alarm(&self, election: ElectionId, alarm: &str) -> Result<GuardStanding> {
        self.0.act(format!("/guarded/{election}/alarms/{alarm}/accept")).await
    }
}
