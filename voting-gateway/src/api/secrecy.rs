//! Routes that show an election's level of secrecy and set its terms.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Header, Path};
use poem_openapi::payload::Json;
use voting_api::full::{Fields, SecrecyModel};
use voting_core::election::Phase;
use voting_core::state::{ElectionState, SealedState};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::KeySource;
use voting_gateway_elections::elections::partnered::is_guarded_by_people;
use voting_gateway_elections::elections::trustees::is_person;
use voting_gateway_ledger::ledger::visibility::unknown_election;

use super::elections::expected_context;
use super::models::{DueModel, MixModel, NewTerms, TrusteeDuty};
use crate::state::GatewayState;

/// The steps that every trustee takes in a short and in a long ceremony.
const CEREMONY_STEPS: (u8, u8) = (2, 5);

pub(crate) struct SecrecyApi(pub(super) GatewayState);

#[OpenApi]
impl SecrecyApi {
    /// Get an election's secrecy
    ///
    /// Says who could read the ballots, and whose turn it is. Trustees have no accounts, so for an election that they
    /// guard, this needs only its id.
    #[oai(path = "/elections/:id/secrecy", method = "get", operation_id = "getSecrecy")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<SecrecyModel>, Problem> {
        let caller = self.0.access.caller(headers).await?;
        let election = self.0.ledgers.election(&id, true)?;
        if election.sealed().is_none() && !is_guarded_by_people(election.definition()) {
            self.0.access.election_for(caller.as_ref(), &id).await?;
        }
        let mut model = secrecy_model(&election);
        // A request is not public until it is approved.
        if self.0.access.is_from_trustee(headers, &election) {
            model.withdrawal_pending = self.0.elections.count_would_end_withdrawal(&election).await?.then_some(true);
        }
        Ok(Json(model))
    }

    /// Choose how a draft's trustees get their key
    ///
    /// For those who run the election. Both choices need format version 2, which older clients cannot read. Replacing the draft
    /// keeps the choice while it fits. `If-Match` works as when replacing a draft. An election with a partner always has the short
    /// ceremony, and shares no key.
    #[oai(path = "/elections/:id/secrecy", method = "put", operation_id = "setSecrecy")]
    async fn set(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        #[oai(name = "If-Match")] if_match: Header<Option<String>>,
        body: Json<NewTerms>,
    ) -> Result<Json<SecrecyModel>, Problem> {
        let (caller, draft) = self.0.access.require_roll_manager(headers, &id).await?;
        if expected_context(if_match.0.as_deref())?.is_some_and(|expected| expected != draft.context()) {
            return Err(Problem::draft_changed(draft.context()));
        }
        let earlier;
        let source = match (body.short_ceremony.unwrap_or(false), &body.key_of) {
            (false, None) => KeySource::LongCeremony,
            (true, None) => KeySource::ShortCeremony,
            (false, Some(other)) => {
                earlier = self.0.access.election_for(Some(&caller), other).await?;
                if !self.0.access.admits(Some(&caller), &earlier).await? {
                    return Err(unknown_election(other));
                }
                KeySource::Election(&earlier)
            }
            (true, Some(_)) => {
                let reason = "give either short_ceremony or key_of: an election that shares a key has no ceremony";
                return Err(Problem::invalid_at("key_of", reason));
            }
        };
        self.0.elections.set_terms(&draft, source).await?;
        Ok(Json(secrecy_model(self.0.ledgers.election(&id, true)?.as_ref())))
    }
}

fn secrecy_model(election: &ElectionState) -> SecrecyModel {
    let mixes = election.sealed().map_or(&[][..], SealedState::mixes);
    let published = election.tally().filter(|_| election.phase() == Phase::Published);
    let invalid = |contest: u16| Some(published?.0.get(usize::from(contest))?.overvotes);
    let model = Fields::<SecrecyModel> {
        level: election.definition().secrecy.level().into(),
        format: election.format(),
        short_ceremony: election.terms().has_short_ceremony(),
        shared_key: election.terms().key_record().is_some(),
        visits: visits(election),
        due: election
            .duties()
            .into_iter()
            .filter_map(|(trustee, duty)| Some(DueModel { trustee, duty: TrusteeDuty::of(duty)? }))
            .collect(),
        mixes: mixes
            .iter()
            .map(|mix| MixModel {
                contest: mix.contest(),
                rows: mix.rows(),
                mixers: mix.mixers().to_vec(),
                invalid: invalid(mix.contest()),
            })
            .collect(),
        weak_threshold: election.definition().secrecy.has_weak_threshold().then_some(true),
        withdrawal_pending: None,
    };
    model.build()
}

/// Returns the visits of a trustee who is always the first to come: one for their key, and one for each step.
fn visits(election: &ElectionState) -> u8 {
    let trustees = election.definition().secrecy.trustees().into_iter().flat_map(|all| &all.trustees);
    match trustees.filter(|trustee| is_person(trustee)).count() {
        _ if election.terms().key_record().is_some() => 0,
        0 => 0,
        // There is nobody to wait for, so one visit covers the whole ceremony.
        1 => 2,
        _ if election.terms().has_short_ceremony() => 1 + CEREMONY_STEPS.0,
        _ => 1 + CEREMONY_STEPS.1,
    }
}
