//! The voters of an election or a meeting, each on a new device.

use futures_util::future::try_join_all;
use voting_client::Voter;
use voting_client::office::Election;

use super::Gateway;

impl Gateway {
    /// Returns the voter with this label.
    pub(crate) async fn voter(&self, roll: &Election, label: &str) -> Voter {
        let links = roll.invitations().await.unwrap();
        self.client().with_link(links.iter().find(|link| link.label == label).unwrap()).await.unwrap()
    }

    /// Returns the first `count` voters, in the order of their labels.
    pub(crate) async fn voters(&self, roll: &Election, count: usize) -> Vec<Voter> {
        let mut links = roll.invitations().await.unwrap();
        links.sort_by(|one, other| one.label.cmp(&other.label));
        let client = self.client();
        try_join_all(links.iter().take(count).map(|link| client.with_link(link))).await.unwrap()
    }
}
