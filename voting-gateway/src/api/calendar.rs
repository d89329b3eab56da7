//! The route for a meeting's calendar entry.

use poem::http::HeaderMap;
use poem_openapi::param::Path;
use poem_openapi::payload::Binary;
use poem_openapi::{ApiResponse, OpenApi, ResponseContent};
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use crate::access::as_meeting;
use crate::mail::CalendarEntry;
use crate::state::GatewayState;

pub(crate) struct CalendarApi(pub(super) GatewayState);

#[derive(ResponseContent)]
enum Contents {
    #[oai(content_type = "text/calendar; charset=utf-8")]
    Calendar(Binary<Vec<u8>>),
}

#[derive(ApiResponse)]
enum CalendarResponse {
    /// The calendar entry.
    #[oai(status = 200)]
    Found(Contents, #[oai(header = "Content-Disposition")] String),
}

#[OpenApi]
impl CalendarApi {
    /// Download a meeting's calendar entry
    ///
    /// For everybody who may see the meeting. Returns the iCalendar file that its invitations carry. The entry lasts two hours and
    /// has no link. After a change of time or place it has the same `UID` and a higher `SEQUENCE`. A meeting without a time has none.
    #[oai(path = "/meetings/:id/calendar.ics", method = "get", operation_id = "getMeetingCalendar")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<CalendarResponse, Problem> {
        let caller = self.0.access.caller(headers).await?;
        let meeting = as_meeting(self.0.access.election_for(caller.as_ref(), &id).await?)?;
        let entry = self.0.mail.calendar_entry(&meeting).await?.ok_or(Code::NoMeetingTime)?;
        let disposition = format!("attachment; filename=\"{}\"", CalendarEntry::FILE_NAME);
        Ok(CalendarResponse::Found(Contents::Calendar(Binary(entry.as_str().as_bytes().to_vec())), disposition))
    }
}
