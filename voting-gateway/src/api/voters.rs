//! Routes for the roll and for voters' keys.

use std::collections::HashSet;

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_core::crypto::PublicKey;
use voting_core::election::Entitlement;
use voting_core::entry::MAX_CERTIFIED_PER_ENTRY;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::ElectionState;
use voting_gateway_base::limits::{MAX_UNCONFIRMED_VOTERS, page_len};
use voting_gateway_base::problem::{LineError, Problem};
use voting_gateway_ledger::ledger::members::{own_key, roll_id};
use voting_gateway_lists::columns::{Weight, display_address};
use voting_gateway_rolls::roll::{self, ImportSummary, ListedVoter, Voter, or_too_late};

use super::models::full::{Fields, VotersAdded};
use super::models::{
    CertifiedKey, CredentialsAdded, FrozenRoll, NewCredentials, NewKey, RollPage, RollVoter, VoterItem, VoterStanding,
};
use super::upload::{VoterList, blocking, read_list};
use crate::accounts::Account;
use crate::state::GatewayState;

pub(crate) struct VotersApi(pub(super) GatewayState);

/// A key was certified.
#[derive(ApiResponse)]
enum KeyResponse {
    /// The key was already certified.
    #[oai(status = 200)]
    Existing(Json<CertifiedKey>),
    /// The key is now certified.
    #[oai(status = 201)]
    Created(Json<CertifiedKey>),
}

#[OpenApi]
impl VotersApi {
    /// Import voters
    ///
    /// For those who run the election, until it is published. If any line is invalid, nothing is imported and the response names
    /// each such line. Voters who are already on the roll are updated from the list. A program sends `members` as JSON. Send a file
    /// with its own content type or as `application/octet-stream`. Text that is not in UTF-8, UTF-16 or Windows-1252 needs a
    /// `charset`. To choose sheets, columns and rows, send `application/vnd.voting.list+json`. `ignored` names the rows and columns
    /// that were not used. Only a preview has the warnings, such as on members who seem to have left. The import is atomic, even if
    /// someone publishes the election at the same time. A list that changes nothing is also accepted later, so that a program can
    /// be run again.
    #[oai(path = "/elections/:id/voters", method = "post", operation_id = "addVoters")]
    async fn add(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The field of each column, in order, such as `number,first_name,last_name,-,email`. Detected if omitted.
        columns: Query<Option<String>>,
        body: VoterList,
    ) -> Result<Json<VotersAdded>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let refusal = |problem| or_too_late(&election, problem);
        self.0.ledgers.check_not_erased(election.id()).map_err(refusal)?;
        let (reading, _) = read_list(&self.0, body, headers, columns.0.as_deref()).await.map_err(refusal)?;
        if !reading.issues.is_empty() {
            return Err(refusal(reading.refusal()));
        }
        let (ignored, reading) = blocking(move || (reading.ignored(), reading)).await?;
        let ImportSummary { added, corrected, already, total } =
            self.0.rolls.enrol(election.id(), &reading.list).await.map_err(refusal)?;
        let done =
            Fields::<VotersAdded> { added, already, total, ignored, corrected: Some(corrected).filter(|corrected| *corrected > 0) };
        Ok(Json(done.build()))
    }

    /// List the roll
    ///
    /// For those who run the election. Sorted by name and paged. A page has at most 1,000 voters.
    #[oai(path = "/elections/:id/voters", method = "get", operation_id = "listVoters")]
    async fn list(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        after: Query<Option<String>>,
        limit: Query<Option<usize>>,
        /// Words that must all occur in the label, the name or the e-mail address.
        search: Query<Option<String>>,
    ) -> Result<Json<RollPage>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        let limit = page_len(limit.0);
        if after.is_some() || limit > MAX_UNCONFIRMED_VOTERS {
            caller.check_confirmed()?;
        }
        let page = self.0.rolls.search(roll_id(&election), search.0.as_deref(), after.0.as_deref(), limit).await?;
        let mut shown =
            Fields::<RollPage> { total: page.total, found: search.0.map(|_| page.found), next: page.next, voters: Vec::new() }
                .build();
        for voter in page.voters {
            let is_struck = self.0.rolls.is_struck(&election, &voter.label).await?;
            shown.voters.push(RollVoter::new(voter_model(&self.0, &election, voter)?, is_struck));
        }
        Ok(Json(shown))
    }

    /// Pre-register credentials
    ///
    /// For those who run the election, until the election is published: each puts a voter on the roll and certifies their
    /// key. Repeating the same list is harmless. The ledger does not show the order within a request, but it shows which keys came
    /// together. So sort a longer list by key before you split it, and never send members one by one.
    #[oai(path = "/elections/:id/credentials", method = "post", operation_id = "addCredentials")]
    async fn credentials(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NewCredentials>,
    ) -> Result<Json<CredentialsAdded>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let voters = check_credentials(body.0)?;
        let ImportSummary { added, already, total, .. } = self.0.elections.enrol_credentials(&election, voters).await?;
        Ok(Json(CredentialsAdded { added, already, roll_size: total }))
    }

    /// Freeze the roll
    ///
    /// For those who run the election, until it opens. Only voters whose keys are already certified can then vote, so no server
    /// can certify a key in the name of an absent voter.
    #[oai(path = "/elections/:id/roll/freeze", method = "post", operation_id = "freezeRoll")]
    async fn freeze(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<FrozenRoll>, Problem> {
        let (_, before) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let election = self.0.rolls.freeze(&before).await?;
        let root = election.frozen_roll().ok_or_else(|| Problem::internal("the frozen roll has no root"))?;
        Ok(Json(FrozenRoll { roll_size: election.roll_size(), root: root.to_string() }))
    }

    /// Certify a voter's key
    ///
    /// For voters on the roll. The key then signs the ballot, which needs no session. A voter who moves to another device sends a
    /// new key. It replaces the old one if no ballot is recorded yet, or if the election lets voters vote again. After 409
    /// `key_replaced`, generate a new key. A key that is certified for a meeting signs the ballots of all its votes. A meeting's
    /// representatives get their keys here too, with the weight 0. Replacing a voting link revokes the voter's key. If the ledger
    /// cannot replace that key, sending it here with the new link lets it vote again.
    #[oai(path = "/elections/:id/key", method = "post", operation_id = "certifyKey")]
    async fn key(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewKey>) -> Result<KeyResponse, Problem> {
        let caller = self.0.access.signed_in(headers).await?;
        let election = self.0.ledgers.meeting_of(&self.0.ledgers.election(&id, false)?);
        let key = parse_key(&body.key)?;
        if let Some(label) = caller.account.label_in(election.id())
            && self.0.rolls.representative(&election, label).await?.is_some()
        {
            let pseudonym = self.0.rolls.pseudonym(election.id(), label)?;
            self.0.rolls.check_key(&election, label, key).await?;
            self.0.elections.certify_representative(election.id(), pseudonym, key).await?;
            let answer = Json(CertifiedKey { pseudonym: pseudonym.to_string(), key: key.to_string(), weight: 0 });
            let is_new = own_key(&election, &pseudonym) != Some(key);
            Box::pin(self.vouch_for_key(headers, election.id(), label, key, is_new)).await?;
            return Ok(if is_new { KeyResponse::Created(answer) } else { KeyResponse::Existing(answer) });
        }
        let Enrolled { label, pseudonym, entitlement } = enrolled(&self.0, caller.account, &election, key).await?;
        let certified = self.0.elections.certify_voter_key(election.id(), pseudonym, key, entitlement).await?;
        Box::pin(self.vouch_for_key(headers, election.id(), &label, key, certified.is_new)).await?;
        let answer = Json(CertifiedKey { pseudonym: pseudonym.to_string(), key: key.to_string(), weight: certified.weight });
        if !certified.is_new {
            return Ok(KeyResponse::Existing(answer));
        }
        self.0.mail.note_certified(election.id(), &label, pseudonym).await?;
        Ok(KeyResponse::Created(answer))
    }
}

impl VotersApi {
    /// Makes a key that the caller has sent as good as their session is now.
    async fn vouch_for_key(
        &self,
        headers: &HeaderMap,
        election: ElectionId,
        label: &str,
        key: PublicKey,
        is_new: bool,
    ) -> Result<(), Problem> {
        if is_new {
            return revoke_key_if_signed_out(&self.0, headers, election, label).await;
        }
        if self.0.elections.is_key_revoked(election, &key).await? {
            // A link is replaced before its key is marked, so from here on the old one cannot pass.
            self.0.access.signed_in(headers).await?;
            self.0.rolls.check_entry(election, label).await?;
            self.0.rolls.unmark_key(election, &key).await?;
        }
        Ok(())
    }
}

/// Revokes a key that has just been certified if the caller's link was replaced meanwhile. The replacement may not have seen it.
pub(super) async fn revoke_key_if_signed_out(
    state: &GatewayState,
    headers: &HeaderMap,
    election: ElectionId,
    label: &str,
) -> Result<(), Problem> {
    match state.access.signed_in(headers).await {
        Err(problem) if problem.status() == 401 => {
            state.rolls.revoke_key(election, label).await?;
            Err(problem)
        }
        other => other.map(drop),
    }
}

/// A caller's place on a roll.
pub(super) struct Enrolled {
    pub(super) label: String,
    pub(super) pseudonym: Pseudonym,
    pub(super) entitlement: Entitlement,
}

/// Finds the voter for whom an account may have `key` certified, and binds the account to that voter.
pub(super) async fn enrolled(
    state: &GatewayState,
    mut account: Account,
    election: &ElectionState,
    key: PublicKey,
) -> Result<Enrolled, Problem> {
    state.access.identify(&mut account, election).await?;
    let label = account.label_in(election.id()).ok_or(Code::NotOnRoll)?;
    state.rolls.check_key(election, label, key).await?;
    let voter = state.rolls.voter(election.id(), label).await?.ok_or(Code::NotOnRoll)?;
    let pseudonym = state.rolls.pseudonym(election.id(), label)?;
    state.access.bind_label(&account, election.id(), label).await?;
    Ok(Enrolled { label: label.to_owned(), pseudonym, entitlement: state.rolls.entitlement(election, &voter) })
}

/// Describes a voter to those who run the election.
pub(super) fn voter_model(state: &GatewayState, election: &ElectionState, voter: Voter) -> Result<VoterItem, Problem> {
    let pseudonym = state.rolls.pseudonym(roll_id(election), &voter.label)?;
    let record = election.voter(&pseudonym);
    Ok(VoterItem {
        certified: if election.terms().have_attendance() { own_key(election, &pseudonym).is_some() } else { record.is_some() },
        has_voted: VoterStanding::has_voted(election, &pseudonym),
        label: voter.label,
        name: voter.name,
        weight: voter.weight,
        decimals: Some(voter.decimals).filter(|decimals| *decimals > 0),
        email: voter.email.map(|email| display_address(&email)),
        language: voter.language,
        postal: voter.postal,
        undeliverable: voter.undeliverable,
    })
}

fn not_acceptable(errors: usize, one: &str, many: &str) -> String {
    let (noun, verb) = if errors == 1 { (one, "is") } else { (many, "are") };
    format!("{errors} {noun} {verb} invalid; nothing was added")
}

pub(super) fn parse_key(text: &str) -> Result<PublicKey, Problem> {
    let key: PublicKey =
        text.parse().map_err(|error: voting_core::ids::ParseIdError| Problem::new(Code::InvalidKey, error.to_string()))?;
    key.check().map_err(|error| Problem::new(Code::InvalidKey, error.to_string()))?;
    Ok(key)
}

fn check_credentials(list: NewCredentials) -> Result<Vec<ListedVoter>, Problem> {
    let given = list.credentials.len();
    if given == 0 || given > MAX_CERTIFIED_PER_ENTRY {
        return Err(Problem::new(
            Code::TooManyCredentials,
            format!("give between 1 and {MAX_CERTIFIED_PER_ENTRY} credentials, not {given}"),
        ));
    }
    let (mut voters, mut errors) = (Vec::new(), Vec::new());
    let (mut seen, mut keys) = (HashSet::new(), HashSet::new());
    for (at, credential) in list.credentials.into_iter().enumerate() {
        let line = at as u64 + 1;
        let label = credential.label;
        let weight = credential.weight.unwrap_or(1);
        let key = parse_key(&credential.key);
        let problem = if label.is_empty() || label.contains('@') {
            Some("the label must not be empty nor look like an email address".to_owned())
        } else if let Err(message) = roll::check_name(&label) {
            Some(message)
        } else if !seen.insert(label.clone()) {
            Some(format!("the label `{label}` appears twice"))
        } else if !(1..=voting_core::election::MAX_WEIGHT).contains(&weight) {
            Some(format!("the weight is {weight}; it must be between 1 and {}", voting_core::election::MAX_WEIGHT))
        } else if key.as_ref().is_ok_and(|key| !keys.insert(*key)) {
            Some(format!("the key of `{label}` appears twice"))
        } else {
            key.as_ref().err().map(|_| format!("the key of `{label}` is not a usable public key of 64 hexadecimal digits"))
        };
        match (problem, key) {
            (None, Ok(key)) => {
                voters.push(ListedVoter {
                    line,
                    label,
                    weight: Some(Weight::whole(weight)),
                    key: Some(key),
                    ..ListedVoter::default()
                });
            }
            (problem, _) => errors.push(LineError { line, message: problem.unwrap_or_default() }),
        }
    }
    if errors.is_empty() {
        return Ok(voters);
    }
    Err(Problem::new(Code::InvalidCredentialList, not_acceptable(errors.len(), "credential", "credentials")).with_lines(errors))
}
