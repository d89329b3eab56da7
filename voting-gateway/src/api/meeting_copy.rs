//! The route that makes a new meeting from an earlier one.

use poem::http::HeaderMap;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_core::ids::ElectionId;
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::Problem;
use voting_gateway_meetings::meetings::OfficeSettings;

use super::models::{CopiedMeeting, MeetingCopy};
use crate::access::as_meeting;
use crate::idempotency::Key;
use crate::state::GatewayState;

pub(crate) struct MeetingCopyApi(pub(super) GatewayState);

/// A meeting was copied.
#[derive(ApiResponse)]
enum CopyResponse {
    /// Set up, as a draft.
    #[oai(status = 201)]
    Created(Json<CopiedMeeting>),
}

#[OpenApi]
impl MeetingCopyApi {
    /// Copy a meeting
    ///
    /// For those who run the meeting, in any phase and after its erasure too. Creates a draft with the same description, place,
    /// rules, groups, team, visibility, mail settings and roll. It has the agenda as it stood when the meeting opened, with its
    /// documents and the candidates who have not withdrawn. Posts that took nominations wait for new ones, the vacant ones too.
    /// It gets a new key, for which invited trustees must send theirs again.
    ///
    /// After an erasure the roll is empty, and a group that left people out by name must be chosen again. `notes` lists whatever
    /// needs attention. With an `Idempotency-Key`, a repetition finishes the same draft.
    #[oai(path = "/meetings/:id/copy", method = "post", operation_id = "copyMeeting")]
    async fn copy(&self, headers: &HeaderMap, id: Path<String>, body: Json<MeetingCopy>) -> Result<CopyResponse, Problem> {
        let (caller, earlier) = self.0.access.require_confirmed_manager(headers, &id).await?;
        let (earlier, request, chain) = (as_meeting(earlier)?, body.0, self.0.monitor.least_busy_chain());
        let office = OfficeSettings { name: &self.0.config.office, trustees: self.0.config.trustees.as_ref() };
        let charter = |id: ElectionId| self.0.meetings.copied_charter(&earlier, id, &request, office);
        let id = match Key::of(headers)? {
            Some(key) => {
                let check = |id: ElectionId| charter(id).map(drop);
                self.0.access.id_for_key(&caller, &key, &(earlier.id(), request.clone()), chain, check).await?
            }
            None => self.0.rolls.keyring().new_id(chain)?,
        };
        let vacant = self.0.nominations.vacant_votes(earlier.id()).await?;
        if self.0.ledgers.chains().election(id).is_none() {
            let charter = charter(id)?;
            // Authorities that cannot record a place must refuse the copy before it leaves half a draft.
            if request.place.as_deref().is_some_and(|place| !place.trim().is_empty()) {
                self.0.elections.check_takes_proceedings(id).await?;
            }
            self.0.rolls.check_copyable(earlier.id()).await?;
            self.0.access.copy_team(earlier.id(), id).await?;
            self.0.meetings.begin_copy(&earlier, &vacant, charter).await?;
        }
        note_about(&format!("meeting {id}"));
        // The draft may have been deleted, or its team changed, since the first attempt.
        self.0.access.require_manager(headers, &id.to_string()).await?;
        self.0.mail.copy_mail_settings(earlier.id(), id).await?;
        // It only informs a note, so the copy does without a list that is missing or damaged.
        let member_list = self.0.members.voters(Vec::new()).await.unwrap_or_default();
        let may_see_roll = !caller.is_program();
        let copied =
            self.0.meetings.finish_copy(&earlier, &vacant, id, request.place.as_deref(), &member_list, may_see_roll).await?;
        Ok(CopyResponse::Created(Json(copied)))
    }
}
