//! Sets when, where and under which further rules a meeting is held, and adjourns it.

use voting_api::codes::Code;
use voting_api::{MeetingNotice, MeetingRules, NewAdjournment, NoticeChange};
use voting_core::election::Phase;
use voting_core::entry::{MAX_REASON_BYTES, Notice, Procedure, Proceeding};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{self, Venue, last_notice};

use super::order::{check_nobody_is_voting, check_not_over, check_open, invalid, malformed, passage};
use super::service::Meetings;

impl Meetings {
    /// Returns a meeting's notice as it stands now.
    pub fn notice(&self, id: ElectionId) -> Result<MeetingNotice, Problem> {
        let now = self.ledgers.basis(id);
        Ok(agenda::notice(now.state(), now.election()?))
    }

    /// Refuses what [`Self::set_place_and_rules`] would. Call it before the draft is written, so that a refusal leaves nothing behind.
    pub async fn check_place_and_rules(
        &self,
        id: ElectionId,
        place: Option<&str>,
        rules: Option<MeetingRules>,
    ) -> Result<(), Problem> {
        if needs_proceedings(place, rules)? { self.elections.check_takes_proceedings(id).await } else { Ok(()) }
    }

    /// Gives a draft this place and these rules, and writes only what differs. What is `None` stays. The time in the draft's
    /// definition holds again, even if its notice had another.
    pub async fn set_place_and_rules(
        &self,
        meeting: ElectionId,
        place: Option<&str>,
        rules: Option<MeetingRules>,
    ) -> Result<(), Problem> {
        let (place, procedure) = (place.map(tidy_place).transpose()?, rules.map(agenda::procedure).transpose()?);
        let change = |now: &ElectionState, proceeding: Option<Proceeding>| match proceeding {
            Some(_) if now.phase() > Phase::Ready => {
                Err(Problem::new(Code::WrongPhase, "the meeting is no longer a draft: only its time and place can still change"))
            }
            proceeding => Ok(proceeding),
        };
        self.elections
            .proceed(meeting, &|_, now| {
                change(now, procedure.filter(|new| *new != now.proceedings().procedure()).map(Proceeding::Procedure))
            })
            .await?;
        self.elections
            .proceed(meeting, &|_, now| {
                let last = last_notice(now).cloned().unwrap_or_default();
                let new = Notice::new(None, place.clone().unwrap_or_else(|| last.place.clone()));
                change(now, (new != last).then_some(Proceeding::Notice(new)))
            })
            .await
    }

    /// Like [`Self::set_place_and_rules`], for a request that creates a draft. If that is repeated, it adds what an interruption
    /// has left out, and undoes no later edit.
    pub async fn complete_draft(&self, id: ElectionId, place: Option<&str>, rules: Option<MeetingRules>) -> Result<(), Problem> {
        let draft = self.current(id)?;
        if draft.phase() > Phase::Ready || last_notice(&draft).is_some() {
            return Ok(());
        }
        let has_rules = draft.proceedings().iter().any(|minuted| matches!(minuted.proceeding, Proceeding::Procedure(_)));
        self.set_place_and_rules(id, place, rules.filter(|_| !has_rules)).await
    }

    /// Changes the time or the place of a meeting that has not opened.
    pub async fn change_notice(&self, id: ElectionId, change: &NoticeChange) -> Result<(), Problem> {
        let starts_at = change.starts_at.as_deref().map(|time| parse_time("starts_at", time)).transpose()?;
        let place = change.place.as_deref().map(tidy_place).transpose()?;
        self.elections
            .proceed(id, &|_, meeting| {
                let Venue { starts_at: old_time, place: old_place, .. } = agenda::venue(meeting);
                let old_place = old_place.unwrap_or_default();
                let time = starts_at.filter(|time| Some(*time) != old_time);
                let place = place.clone().filter(|place| *place != old_place);
                if time.is_none() && place.is_none() {
                    return Ok(None);
                }
                check_not_over(meeting)?;
                if meeting.phase() == Phase::Open {
                    let detail = if meeting.proceedings().is_adjourned() {
                        "the meeting is adjourned: to change the time or place of its next sitting, adjourn it again with the new one"
                    } else {
                        "the meeting has begun: adjourn it to go on at another time or place"
                    };
                    return Err(Problem::new(Code::WrongPhase, detail));
                }
                time.map_or(Ok(()), |time| self.check_is_ahead("starts_at", time))?;
                let time = time.or_else(|| last_notice(meeting)?.starts_at);
                Ok(Some(Proceeding::Notice(Notice::new(time, place.unwrap_or(old_place)))))
            })
            .await
    }

    /// Ends the sitting, or moves the date of an adjourned meeting. [`Self::open`] resumes it.
    pub async fn adjourn(&self, id: ElectionId, new: &NewAdjournment) -> Result<(), Problem> {
        let (until, place) = (parse_time("to", &new.to)?, tidy_place(new.place.as_deref().unwrap_or_default())?);
        self.elections
            .proceed(id, &|state, meeting| {
                check_open(meeting)?;
                let venue = agenda::venue(meeting);
                let place = if venue.place.as_ref() == Some(&place) { String::new() } else { place.clone() };
                if meeting.proceedings().is_adjourned() && venue.starts_at == Some(until) && place.is_empty() {
                    return Ok(None);
                }
                self.check_is_ahead("to", until)?;
                check_nobody_is_voting(state, meeting)?;
                Ok(Some(Proceeding::Adjournment { until, place }))
            })
            .await
    }

    /// Members are told of a new time at once, so a wrong year must not get through.
    fn check_is_ahead(&self, field: &str, time: Timestamp) -> Result<(), Problem> {
        if time <= self.ledgers.earliest_now() {
            return Err(invalid(field, "refusal-time-passed", &[("time", &time.to_string())]));
        }
        Ok(())
    }
}

/// Checks a draft's place and rules, and returns whether they say anything.
pub fn needs_proceedings(place: Option<&str>, rules: Option<MeetingRules>) -> Result<bool, Problem> {
    let has_place = place.map(tidy_place).transpose()?.is_some_and(|place| !place.is_empty());
    let has_rules = rules.map(agenda::procedure).transpose()?.is_some_and(|procedure| procedure != Procedure::default());
    Ok(has_place || has_rules)
}

fn tidy_place(place: &str) -> Result<String, Problem> {
    passage("place", place, MAX_REASON_BYTES)
}

fn parse_time(field: &str, time: &str) -> Result<Timestamp, Problem> {
    time.parse::<Timestamp>().map_err(|error| malformed(field, error))
}
