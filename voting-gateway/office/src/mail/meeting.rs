//! What a meeting's mails take from the ledger: its time, its notice and its calendar entry.

use std::sync::Arc;

use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_mail::calendar::Event;

use super::CalendarEntry;
use super::service::Mail;
use super::template::{Extent, Kind, Language, NoticeStyle, NoticeText, Sitting};
use crate::agenda;

pub(super) fn sitting(meeting: &ElectionState) -> Sitting {
    let is_open = meeting.phase() == Phase::Open;
    Sitting { start: agenda::venue(meeting).starts_at, is_open, is_adjourned: is_open && meeting.proceedings().is_adjourned() }
}

impl Mail {
    /// Returns the calendar entry of a meeting that has a time. It is the same for everybody.
    pub async fn calendar_entry(&self, meeting: &ElectionState) -> Result<Option<CalendarEntry>, StoreError> {
        let venue = agenda::venue(meeting);
        let Some(starts_at) = venue.starts_at.filter(|_| meeting.is_meeting()) else { return Ok(None) };
        let event = Event {
            meeting: meeting.id(),
            title: &meeting.definition().title,
            description: &meeting.definition().description,
            place: venue.place.as_deref().unwrap_or_default(),
            starts_at,
            revision: venue.revision,
            is_cancelled: meeting.phase() == Phase::Cancelled,
        };
        Ok(Some(event.entry(&self.organisation.profile().await?, self.clock.now())))
    }

    /// Returns the calendar entry that goes with this kind of mail, if there is one.
    pub async fn calendar_for(&self, election: ElectionId, kind: Kind) -> Result<Option<CalendarEntry>, StoreError> {
        let has_entry = kind.notice().is_some() || kind == Kind::Cancelled;
        match self.ledgers.chains().election(election).filter(|election| election.is_meeting() && has_entry) {
            Some(meeting) => self.calendar_entry(&meeting).await,
            None => Ok(None),
        }
    }

    /// Words a meeting's notice as it stands now.
    pub(super) fn notice_text(
        &self,
        meeting: ElectionId,
        extent: Extent,
        language: Language,
        has_chair: bool,
    ) -> Option<Arc<NoticeText>> {
        let state = self.ledgers.chains().of(meeting).replica.state();
        let meeting = state.election(meeting).filter(|meeting| meeting.is_meeting())?;
        let style = NoticeStyle {
            language,
            extent,
            public_server: self.post().public_url.clone().filter(|_| !self.ledgers.privacy().needs_pass(meeting)),
            is_second_call: meeting.proceedings().second_call().is_some(),
            has_chair,
        };
        let key = (meeting.id(), state.height(), style.clone());
        let quorum = meeting.terms().quorum().map(Into::into);
        Some(self.notice_texts.get(key, || NoticeText::new(&agenda::notice(&state, meeting), quorum, &style)))
    }
}
