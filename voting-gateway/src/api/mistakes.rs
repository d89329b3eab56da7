//! Routes that mend a mistake in an announced election: they correct a typo, or replace the election.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::Election;
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::Problem;

use super::elections::{ElectionsApi, refuse_in_meetings};
use super::models::{NewCorrection, NewReplacement};
use crate::state::GatewayState;

pub(crate) struct MistakesApi(pub(super) GatewayState);

#[OpenApi]
impl MistakesApi {
    /// Correct a typo
    ///
    /// For those who run an election, a meeting or one of its votes, from the announcement until voting closes. The correction is
    /// public, and stands beside the original words. Ballots stay valid, so a change of meaning needs a replacement instead. Nobody
    /// is mailed: see `POST /elections/{id}/mailings/news`. Repeating the request changes nothing.
    #[oai(path = "/elections/:id/corrections", method = "post", operation_id = "correctWording")]
    async fn correct(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewCorrection>) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        let place = body.wording().map_err(|error| Problem::new(Code::InvalidCorrection, error.to_string()))?;
        self.0.meetings.check_may_correct(&election, place, &body.corrected)?;
        self.0.elections.correct(&election, place, &body.corrected, body.note.as_deref().unwrap_or_default()).await?;
        ElectionsApi(self.0.clone()).show(election.id(), Some(&caller)).await
    }

    /// Set up a replacement
    ///
    /// For those who run the election, from its announcement until it is counted, and after its cancellation. Returns a draft with
    /// the same questions, corrected and without withdrawn candidates, and the same rules, roll, groups, team, visibility and mail
    /// settings. It gets a key of its own, for which invited trustees must send theirs again. `replaces.notes` lists what needs
    /// attention, and `differences` how the draft differs from the earlier election.
    ///
    /// Publishing the draft cancels the earlier election, whose ballots then do not count. Its links and access codes admit the
    /// same voters to the new one. An election has one replacement: repeating the request returns it, until it is deleted.
    #[oai(path = "/elections/:id/replacement", method = "post", operation_id = "createReplacement")]
    async fn replace(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewReplacement>) -> Result<Json<Election>, Problem> {
        let (caller, earlier) = self.0.access.require_confirmed_manager(headers, &id).await?;
        refuse_in_meetings(&earlier, "edit a vote, or cancel it and call another")?;
        let (id, order) = self.0.elections.choose_replacement(&earlier, &body.0)?;
        note_about(&format!("election {id}"));
        if self.0.ledgers.chains().election(id).is_none() {
            // An election must not be stopped for a replacement that cannot be set up.
            self.0.elections.next_partner(earlier.definition()).await?;
            self.0.elections.replacement_charter(&earlier, id, self.0.config.trustees.as_ref()).await?;
            self.0.rolls.check_copyable(earlier.id()).await?;
            self.0.access.copy_team(earlier.id(), id).await?;
        } else {
            // The draft's team may have changed since an earlier attempt.
            self.0.access.election_for(Some(&caller), &id.to_string()).await?;
        }
        self.0.access.order_replacement(id, &order).await?;
        if body.stop == Some(true) {
            self.0.elections.stop(earlier.id(), order.reason).await?;
        }
        self.0.elections.create_replacement(&earlier, id, self.0.config.trustees.as_ref()).await?;
        self.0.mail.copy_mail_settings(earlier.id(), id).await?;
        self.0.mail.copy_trustee_contacts(earlier.id(), id).await?;
        ElectionsApi(self.0.clone()).show(id, Some(&caller)).await
    }
}
