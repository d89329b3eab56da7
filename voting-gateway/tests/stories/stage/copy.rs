//! Copies last year's meeting, and does what the copy leaves to its organiser.

use voting_client::api::{CopyNoteKind, MeetingCopy, VoteTime};
use voting_client::office::Election;
use voting_client::trustee::Invitation;
use voting_core::ElectionId;

use super::setting::{TITLE, new_vote};
use super::{Attempt, Stage, Year};
use crate::laws;
use crate::model::Vote;
use crate::story::Matter;

impl Stage<'_, '_> {
    pub(super) async fn copy_meeting(&mut self, earlier: &Year<'_>) -> Attempt<ElectionId> {
        let (story, mut request) = (self.story, MeetingCopy::default());
        request.title = TITLE.to_owned();
        let next = self.office.meeting(earlier.home()).copy(&request).await?;
        let (roll, agenda) = (next.meeting.roll(), next.meeting.show_full().await?.agenda);
        laws::proceedings::check_copy(&next, &agenda, &earlier.model)?;
        if earlier.model.is_erased {
            self.fill(&roll, None).await?;
        }
        for (copied, matter) in agenda.into_iter().zip(earlier.model.as_announced().agenda) {
            let Matter::Item(item) = matter else {
                self.year.subjects.insert(matter, copied.id);
                continue;
            };
            let id: ElectionId = copied.id.parse().unwrap();
            self.year.ids[item] = Some(id);
            let lacks_group =
                next.notes.iter().any(|note| note.kind == CopyNoteKind::ChooseGroup && note.item.as_ref() == Some(&copied.id));
            // The copy leaves out last year's nominees and those who withdrew, but in a story they stand again.
            let lacks_candidates = earlier.model.nominated == Some(item) || earlier.model.rounds(item).any(Vote::has_withdrawals);
            if lacks_group || lacks_candidates {
                next.meeting.vote(id).replace_full(new_vote(story, &story.agenda[item], VoteTime::Later)).await?;
            }
        }
        if story.has_trustees() {
            self.send_trustees_keys(&roll).await?;
        }
        Ok(roll.id())
    }

    /// A copy or a replacement invites its trustees again.
    pub(super) async fn send_trustees_keys(&self, draft: &Election) -> Attempt {
        for (trustee, key) in draft.trustee_mail().await?.trustees.iter().zip(&self.trustees) {
            let invitation: Invitation = trustee.link.parse().unwrap();
            self.site.device().accept_invitation(&invitation, key.public()).await?;
        }
        Ok(())
    }
}
