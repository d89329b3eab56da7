//! The letters for voters whom no e-mail reaches.

use voting_api::{LettersOut, VoterReach};

use super::Election;
use crate::error::Result;

impl Election {
    /// Counts the voters who get their link by e-mail, and those who need a letter.
    pub async fn reach(&self) -> Result<VoterReach> {
        self.client().get_private(self.path("/reach")).await
    }

    /// Marks all letters that are needed now as sent, or clears all marks.
    pub async fn mark_letters(&self, are_sent: bool) -> Result<VoterReach> {
        self.client().put(&self.path("/letters"), &LettersOut { out: are_sent }).await
    }
}
