//! The route that lists what needs an organiser.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;
use voting_core::ids::ElectionId;
use voting_gateway_base::problem::Problem;
use voting_gateway_office::today::Desk;

use super::models::{Today, TodayItem, TodayKind, word};
use crate::accounts::Role;
use crate::scheduler::losses;
use crate::state::GatewayState;

pub(crate) struct TodayApi(pub(super) GatewayState);

#[OpenApi]
impl TodayApi {
    /// List what needs the caller
    ///
    /// For organisers and administrators. Covers the elections and meetings that the caller runs: requests to approve, mail that
    /// has not arrived, and steps that wait for a person. Administrators also get the server's troubles.
    #[oai(path = "/today", method = "get", operation_id = "getToday")]
    async fn get(&self, headers: &HeaderMap) -> Result<Json<Today>, Problem> {
        let state = &self.0;
        let caller = state.access.require_even_if_outdated(headers, &[Role::Admin, Role::Organiser]).await?;
        let run = state.access.run_by_even_if_outdated(Some(&caller)).await?;
        let desk = Desk {
            elections: &state.elections,
            erasures: &state.erasures,
            ledgers: &state.ledgers,
            mail: &state.mail,
            nominations: &state.nominations,
            rolls: &state.rolls,
            strikes: &state.strikes,
        };
        let runs = |id: ElectionId| run.has(id);
        let mut today = desk.today(&caller.account, &runs, state.clock.now()).await?;
        if !caller.is(Role::Admin) {
            for (election, duty) in Box::pin(state.access.duties(&caller.account)).await? {
                today.needs.extend(desk.on_duty(&election, duty, state.clock.now()));
            }
            today.needs.sort_by_key(|item| item.kind);
        }
        today.needs.splice(0..0, outdated(state, &runs).await?);
        if caller.is(Role::Admin) {
            let troubles = super::troubles::current(state).await.into_iter().map(|(trouble, detail)| {
                let mut item = TodayItem::new(TodayKind::ServerTrouble);
                item.trouble = Some(word(trouble));
                item.detail = Some(detail);
                item
            });
            today.needs = troubles.chain(today.needs).collect();
        }
        Ok(Json(today))
    }
}

/// Returns one item for each of the caller's elections of which the store has lost changes.
async fn outdated(state: &GatewayState, runs: &(dyn Fn(ElectionId) -> bool + Sync)) -> Result<Vec<TodayItem>, Problem> {
    let losses = losses::survey(state).await?;
    let mut items = Vec::new();
    for losses in losses.chunk_by(|one, other| one.election == other.election) {
        let id = losses.first().and_then(|loss| loss.election).filter(|id| runs(*id));
        let Some(election) = id.and_then(|id| state.ledgers.chains().election(id)) else { continue };
        let mut item = TodayItem::new(TodayKind::Outdated);
        item.election_id = Some(election.id().to_string());
        item.title = Some(election.definition().title.clone());
        item.meeting = election.is_meeting();
        item.detail = voting_gateway_office::outdated::summary(losses);
        items.push(item);
    }
    Ok(items)
}
