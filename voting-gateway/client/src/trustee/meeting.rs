//! The trustee of a meeting, who decrypts its secret votes one after the other.

use voting_api::VoteObstacle;
use voting_api::full::Meeting;
use voting_core::ElectionId;

use super::{Awaited, Step, Trustee, VerifiedCeremony};
use crate::error::Result;
use crate::meeting::is_over;

impl Trustee {
    /// Returns the first vote of this trustee's meeting that waits for their part, on the gateway's word.
    pub async fn due_vote(&self) -> Result<Option<ElectionId>> {
        self.due_vote_of(&self.client.meeting_full(self.election).await?, &self.ceremony().await?).await
    }

    /// Returns this trustee in one of the meeting's votes.
    #[must_use]
    pub fn in_vote(&self, vote: ElectionId) -> Self {
        Self { election: vote, ..self.clone() }
    }

    /// Takes the step that is due in one of the votes. After a decryption, the trustee waits for the next vote to close.
    pub(super) async fn step_in_meeting(&self, ceremony: &VerifiedCeremony) -> Result<Step> {
        let meeting = self.client.meeting_full(self.election).await?;
        let step = match self.due_vote_of(&meeting, ceremony).await? {
            Some(vote) => self.in_vote(vote).step_after_close().await?,
            None if is_over(&meeting) && meeting.votes.iter().all(|vote| vote.waiting_for.is_none()) => {
                return if meeting.phase == "cancelled" { Ok(Step::Done) } else { self.last_step().await };
            }
            None => Step::Done,
        };
        Ok(if matches!(step, Step::Done | Step::Decrypted) { Step::Waiting(Awaited::Close) } else { step })
    }

    async fn due_vote_of(&self, meeting: &Meeting, ceremony: &VerifiedCeremony) -> Result<Option<ElectionId>> {
        let number = self.number_in(ceremony)?;
        for vote in meeting.votes.iter().filter(|vote| vote.waiting_for == Some(VoteObstacle::Trustees)) {
            let id = self.client.parse_id(&vote.id)?;
            let sealing = self.client.election(id).await?.election.full.sealing;
            if sealing.is_some_and(|it| it.trustees.iter().any(|trustee| trustee.number == number && !trustee.decrypted)) {
                return Ok(Some(id));
            }
        }
        Ok(None)
    }
}
