//! Sending an application's signed-in member to vote.

use voting_api::{NewShortLink, ShortLink};

use super::Election;
use crate::error::Result;

impl Election {
    /// Returns a link that lets the voter with this number or address in, if they open it within ten minutes. Their lasting link
    /// stays valid. For a meeting, call it on its [roll](super::Meeting::roll).
    ///
    /// Ask for a new one at every click, and redirect the member's browser to it. Their pages offer `return_to` as the way back.
    /// It must be at or below one of the server's `return_urls`. A program token needs the scope `links`.
    ///
    /// Somebody who is not on the roll is refused with the code `unknown_voter`.
    pub async fn short_link(&self, label: &str, return_to: Option<&str>) -> Result<ShortLink> {
        let mut new = NewShortLink::default();
        new.return_to = return_to.map(str::to_owned);
        let mut made: ShortLink = self.client().post(&self.voter_path(label, "/short-link"), &new).await?;
        self.client().complete_link(&mut made.link);
        Ok(made)
    }
}
