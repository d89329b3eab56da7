//! Routes for a meeting's special holders of proxies: its chair, and representatives who are not members.

use poem::http::HeaderMap;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::{Participant, Representative};

use super::models::full::Fields;
use super::models::{NewProxyChair, NewRepresentative, ProxyChair, RepresentativeModel, Representatives, VotingLink};
use crate::state::GatewayState;

pub(crate) struct RepresentativesApi(pub(super) GatewayState);

/// A representative was added.
#[derive(ApiResponse)]
enum AddResponse {
    /// The representative, who may have been added before.
    #[oai(status = 201)]
    Added(Json<RepresentativeModel>),
}

#[OpenApi]
impl RepresentativesApi {
    /// List a meeting's representatives
    ///
    /// For those who run the meeting. Representatives hold proxies without being members. They are not on the roll, and count
    /// towards nothing.
    #[oai(path = "/meetings/:id/representatives", method = "get", operation_id = "listRepresentatives")]
    async fn list(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Representatives>, Problem> {
        let (_, meeting) = self.0.access.require_roll_manager(headers, &id).await?;
        let mut list = Fields::<Representatives> { representatives: Vec::new() }.build();
        for representative in self.0.rolls.representatives(&meeting).await? {
            list.representatives.push(self.model(&meeting, representative).await?);
        }
        Ok(Json(list))
    }

    /// Add a representative
    ///
    /// For those who run a meeting whose rules have `outside_holders`, until it closes. Any member can then find this person by
    /// name, and give them a proxy. The same name and address again add nobody. A meeting can have 100 representatives.
    #[oai(path = "/meetings/:id/representatives", method = "post", operation_id = "addRepresentative")]
    async fn add(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewRepresentative>) -> Result<AddResponse, Problem> {
        let (_, meeting) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let added = self.0.rolls.add_representative(&meeting, &body.0, None).await?;
        Ok(AddResponse::Added(Json(self.model(&meeting, added).await?)))
    }

    /// Correct a representative
    ///
    /// For those who run the meeting, until it closes. Replaces the name, the address and the language. If the address changes,
    /// the link that went to the old one stops working, and somebody who holds a proxy is mailed at the new one.
    #[oai(path = "/meetings/:id/representatives/:label", method = "put", operation_id = "correctRepresentative")]
    async fn correct(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        label: Path<String>,
        body: Json<NewRepresentative>,
    ) -> Result<Json<RepresentativeModel>, Problem> {
        let (_, meeting) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let (corrected, has_moved) = self.0.rolls.correct_representative(&meeting, &label, &body.0).await?;
        if has_moved {
            self.0.door.tell_again(&meeting, &corrected).await?;
        }
        Ok(Json(self.model(&meeting, corrected).await?))
    }

    /// Replace a representative's link
    ///
    /// For those who run the meeting, until it closes. Earlier links stop working. Somebody who holds a proxy is mailed the new one.
    #[oai(path = "/meetings/:id/representatives/:label/link", method = "post", operation_id = "replaceRepresentativeLink")]
    async fn replace_link(&self, headers: &HeaderMap, id: Path<String>, label: Path<String>) -> Result<Json<VotingLink>, Problem> {
        let (_, meeting) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let representative = self.0.rolls.replace_link_of_representative(&meeting, &label).await?;
        self.0.door.tell_again(&meeting, &representative).await?;
        Ok(Json(link_of_representative(&self.0, meeting.id(), representative)?))
    }

    /// Find out whether the chair takes proxies
    ///
    /// For anyone who may see the meeting. Only those who run it or work its door are told who that is.
    #[oai(path = "/meetings/:id/chair", method = "get", operation_id = "getProxyChair")]
    async fn chair(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<ProxyChair>, Problem> {
        let (caller, election) = self.0.access.reader(headers, &id).await?;
        let meeting = self.0.ledgers.meeting_of(&election);
        let runs_it = match &caller {
            Some(caller) => self.0.access.runs_or_is_on_duty(caller, &meeting).await?,
            None => false,
        };
        self.chair_of(&meeting, runs_it).await
    }

    /// Say who takes proxies as the chair
    ///
    /// For those who run a meeting with proxies, until it closes. Members are then offered this person first. The limits on one
    /// holder's proxies apply to the chair too. A proxy goes to the person, so it stays with them if the chair changes.
    #[oai(path = "/meetings/:id/chair", method = "put", operation_id = "setProxyChair")]
    async fn set_chair(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NewProxyChair>,
    ) -> Result<Json<ProxyChair>, Problem> {
        let (_, meeting) = self.0.access.require_roll_manager(headers, &id).await?;
        self.0.rolls.set_chair(&meeting, body.holder.as_deref()).await?;
        self.chair_of(&meeting, true).await
    }
}

impl RepresentativesApi {
    async fn model(&self, meeting: &ElectionState, representative: Representative) -> Result<RepresentativeModel, Problem> {
        let Representative { id, name, email, language, named_by, .. } = representative;
        let mut model = Fields::<RepresentativeModel> { label: id, name, email, language, named_by: None }.build();
        if let Some(member) = named_by {
            model.named_by = self.0.rolls.participant(meeting, &member).await?.as_ref().map(Participant::listed);
        }
        Ok(model)
    }

    async fn chair_of(&self, meeting: &ElectionState, is_named: bool) -> Result<Json<ProxyChair>, Problem> {
        let chair = self.0.rolls.chair(meeting).await?;
        let model = Fields::<ProxyChair> {
            takes_proxies: chair.is_some(),
            holder: if is_named { chair.as_ref().map(Participant::listed) } else { None },
        };
        Ok(Json(model.build()))
    }
}

/// Describes a representative's link.
pub(super) fn link_of_representative(
    state: &GatewayState,
    meeting: ElectionId,
    representative: Representative,
) -> Result<VotingLink, Problem> {
    let code = representative.code(&state.rolls.keyring().loaded(meeting)?);
    let Representative { id: label, name, email, .. } = representative;
    let url = state.rolls.link_with(meeting, code);
    Ok(VotingLink { label, name, email, undeliverable: None, postal: None, code: code.to_string(), url })
}
