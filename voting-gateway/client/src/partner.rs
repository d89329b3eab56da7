//! Elections that two servers guard together. One runs the election. Its *partner* holds half the key, and verifies all of it.
//!
//! ```no_run
//! use voting_client::{Client, Draft, Question};
//!
//! # async fn pair(ours: Client, theirs: Client) -> voting_client::Result<()> {
//! let invitation = ours.partners().invite().await?;
//! let pairing = theirs.partners().accept(&invitation.link).await?;
//! // The two administrators compare `pairing.words` by telephone.
//! theirs.partners().confirm(&pairing.id).await?;
//! ours.partners().confirm(&pairing.id).await?;
//!
//! let draft = Draft::new("Board").partner().question(Question::choose_one("Chair", ["Ada", "Bob"]));
//! let election = ours.office().create(draft).await?;
//! // Once it is announced, the partner has its own page about it.
//! let alarms = theirs.guarded(election.id()).show().await?.standing.alarms;
//! # Ok(())
//! # }
//! ```

mod confirmation;
mod guarded;
mod pairings;

use std::collections::BTreeMap;

use http::Method;
use voting_api::{ElectionPartner, GuardStanding, PartnerContact, PartnerOffer};
use voting_core::ElectionId;

pub use self::confirmation::{Confirmation, ConfirmedBallot};
pub use self::guarded::{Guarded, GuardedLink};
pub use self::pairings::Partners;
use crate::client::Client;
use crate::error::{Error, Result};
use crate::office::{Election, Office};

/// The most votes whose titles are fetched. Each takes a request, and the other server chooses how many alarms there are.
const MAX_TITLES: usize = 20;

impl Client {
    /// Fetches the partner of an election, a meeting or a vote: whether it is there, and what it last reported. This is the
    /// gateway's word. The partner's own is at [`Self::guarded`].
    pub async fn election_partner(&self, id: ElectionId) -> Result<Option<ElectionPartner>> {
        match self.get(&format!("/elections/{id}/partner")).await {
            Err(error) if has_no_partner(&error) => Ok(None),
            fetched => fetched.map(Some),
        }
    }

    /// Like [`Self::election_partner`], for a voter. It does not say who is asking, unless the election is for members only.
    pub async fn election_partner_discreetly(&self, id: ElectionId) -> Result<Option<ElectionPartner>> {
        match self.discreet(Method::GET, format!("/elections/{id}/partner")).fetch().await {
            Err(error) if has_no_partner(&error) => Ok(None),
            fetched => fetched.map(Some),
        }
    }

    /// Fetches the titles of this gateway's votes that a partner's alarms name, by id. Those that cannot be fetched are left out.
    pub async fn alarmed_votes(&self, standing: &GuardStanding) -> BTreeMap<String, String> {
        let (mut titles, votes) = (BTreeMap::new(), votes_in(standing));
        for vote in votes {
            if let Ok(shown) = self.election(vote).await {
                titles.insert(vote.to_string(), shown.election.full.title);
            }
        }
        titles
    }
}

impl Office {
    /// Fetches the partner that would guard a [new election](crate::Draft::partner), if the gateway has one.
    pub async fn partner(&self) -> Result<Option<PartnerContact>> {
        match self.client().get_private::<PartnerOffer>("/partner").await {
            Err(error) if has_no_partner(&error) => Ok(None),
            fetched => fetched.map(|offer| offer.partner),
        }
    }
}

impl Election {
    /// Fetches the election's partner, as [`Client::election_partner`] does.
    pub async fn partner(&self) -> Result<Option<ElectionPartner>> {
        self.client().election_partner(self.id()).await
    }
}

fn votes_in(standing: &GuardStanding) -> Vec<ElectionId> {
    standing.alarms.iter().filter_map(|alarm| alarm.vote.as_ref()?.parse().ok()).take(MAX_TITLES).collect()
}

/// An older gateway lacks the routes.
fn has_no_partner(error: &Error) -> bool {
    error.has_code("no_partner") || error.has_code("no_such_route")
}
