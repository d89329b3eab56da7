//! When and where a meeting is held, and how it was adjourned.

use voting_api::full::Fields;
use voting_api::{Adjournment, NO_START};
use voting_core::election::Phase;
use voting_core::entry::{Notice, Proceeding};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;

use super::rules::quorum_status;

/// The time and place of a meeting's latest sitting, or of its next one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Venue {
    pub starts_at: Option<Timestamp>,
    pub place: Option<String>,
    /// When either was last changed, if that was after the announcement.
    pub changed_at: Option<Timestamp>,
    /// The number of changes since the announcement. An adjournment is one.
    pub revision: u32,
    /// The last revision that changed the time, or 0 if none has.
    pub time_revision: u32,
    /// The last revision that changed the place, or 0 if none has.
    pub place_revision: u32,
}

/// Returns when and where a meeting is held. The time in its definition is only the one that was first announced.
pub fn venue(meeting: &ElectionState) -> Venue {
    let defined = Some(meeting.definition().opens_at).filter(|start| *start != NO_START);
    let announcement = meeting.entered(Phase::Scheduled).map(|act| act.position);
    let mut venue = Venue { starts_at: defined, ..Venue::default() };
    for minuted in meeting.proceedings().iter() {
        let (starts_at, place) = match &minuted.proceeding {
            Proceeding::Notice(notice) => (notice.starts_at.or(defined), non_empty(&notice.place)),
            Proceeding::Adjournment { until, place } => (Some(*until), non_empty(place).or_else(|| venue.place.clone())),
            _ => continue,
        };
        if announcement.is_some_and(|announced| announced < minuted.position) {
            venue.changed_at = Some(minuted.timestamp);
            venue.revision += 1;
            if starts_at != venue.starts_at {
                venue.time_revision = venue.revision;
            }
            if place != venue.place {
                venue.place_revision = venue.revision;
            }
        }
        (venue.starts_at, venue.place) = (starts_at, place);
    }
    venue
}

/// Returns the time and the place that were last stated for a meeting's first sitting.
pub fn last_notice(meeting: &ElectionState) -> Option<&Notice> {
    meeting.proceedings().iter().rev().find_map(|minuted| match &minuted.proceeding {
        Proceeding::Notice(notice) => Some(notice),
        _ => None,
    })
}

/// Returns a meeting's adjournments, the oldest first. Moving the date of an adjourned meeting makes no further one.
pub fn adjournments(meeting: &ElectionState) -> Vec<Adjournment> {
    let mut all: Vec<Adjournment> = Vec::new();
    for minuted in meeting.proceedings().iter() {
        match &minuted.proceeding {
            Proceeding::Adjournment { until, place } => {
                let mut adjournment = all.pop_if(|last| last.resumed_at.is_none()).unwrap_or_else(|| {
                    let new = Fields::<Adjournment> {
                        at: minuted.timestamp.to_string(),
                        present: minuted.present.into(),
                        represented: minuted.represented.into(),
                        quorum: quorum_status(minuted.quorum),
                        until: String::new(),
                        place: None,
                        resumed_at: None,
                    };
                    new.build()
                });
                adjournment.until = until.to_string();
                adjournment.place = non_empty(place).or(adjournment.place.take());
                all.push(adjournment);
            }
            Proceeding::Resumption => {
                if let Some(last) = all.last_mut() {
                    last.resumed_at = Some(minuted.timestamp.to_string());
                }
            }
            _ => {}
        }
    }
    all
}

fn non_empty(place: &str) -> Option<String> {
    (!place.is_empty()).then(|| place.to_owned())
}
