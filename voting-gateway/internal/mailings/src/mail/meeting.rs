//! What a meeting's mails take from the ledger: its time, what has changed, its notice and its calendar entry.

use std::sync::Arc;

use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_elections::agenda::{self, Venue};
use voting_gateway_mail::calendar::Event;
use voting_gateway_mail::template::{Extent, Kind, Language, NoticeStyle, NoticeText, Sitting};

use super::CalendarEntry;
use super::service::Mail;

pub(super) fn sitting(meeting: &ElectionState) -> Sitting {
    let is_open = meeting.phase() == Phase::Open;
    Sitting { start: agenda::venue(meeting).starts_at, is_open, is_adjourned: is_open && meeting.proceedings().is_adjourned() }
}

/// Returns the values of `{news}` and `{change}`, which say whether the latest revision has changed the time or the place. An earlier
/// change of the other is mentioned too, because its mail may never have been sent.
pub(super) fn what_changed(venue: &Venue, title: &str, language: Language) -> [(&'static str, String); 2] {
    let (news, change, earlier) = match (venue.time_revision == venue.revision, venue.place_revision == venue.revision) {
        (true, true) => ("mail-moved-news-both", "mail-moved-change-both", None),
        (true, false) => {
            ("mail-moved-news-time", "mail-moved-change-time", (venue.place_revision > 0).then_some("mail-moved-earlier-place"))
        }
        (false, true) => {
            ("mail-moved-news-place", "mail-moved-change-place", (venue.time_revision > 0).then_some("mail-moved-earlier-time"))
        }
        // A meeting that has opened early can be adjourned to the time that was announced.
        (false, false) => ("mail-moved-news-either", "mail-moved-change-either", None),
    };
    let mut sentences = vec![language.say(change, &[("title", title)])];
    sentences.extend(earlier.map(|id| language.text(id)));
    [("news", language.text(news)), ("change", sentences.join(" "))]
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

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use voting_api::OrganisationProfile;
    use voting_gateway_mail::template::{Draft, Values};

    use super::*;

    #[test]
    fn a_mail_says_in_every_language_whether_the_time_or_the_place_has_changed() {
        for language in Language::all() {
            for section in ["mail-moved", "mail-proxy-moved"] {
                let (mut subjects, mut texts) = (BTreeSet::new(), BTreeSet::new());
                for (time_revision, place_revision) in [(2, 0), (2, 1), (0, 2), (1, 2), (2, 2), (0, 0)] {
                    let venue = Venue { revision: 2, time_revision, place_revision, ..Venue::default() };
                    let values = Values::from(what_changed(&venue, "Otters", language));
                    let letter = Draft::new(section, language, values).letter(&OrganisationProfile::default(), ("", ""));
                    assert!(letter.text.contains("Otters"), "{}", letter.text);
                    subjects.insert(letter.subject);
                    texts.insert(letter.text);
                }
                assert_eq!((subjects.len(), texts.len()), (4, 6), "{section} {language:?}");
            }
        }
    }
}
