//! Elections as a gateway shows them. Nothing here is verified.

use std::ops::Deref;

use http::Method;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use voting_api::{
    ElectionNotes, ElectionResult, InvalidField, ParsedElection, ParsedListItem, ResultNotes, RollUnits, SecrecyModel, merged,
};
use voting_core::ElectionId;
use voting_core::election::{Charter, Contest};

use crate::client::Client;
use crate::error::Result;

/// An election and its notes, which share one JSON object.
#[derive(Debug, Clone)]
pub struct ShownElection {
    /// The election.
    pub election: ParsedElection,
    /// Its restores and warnings, its rule for paper, and the further fields of its contests.
    pub notes: ElectionNotes,
}

/// A result and its notes, which share one JSON object. It dereferences to the result.
#[derive(Debug, Clone)]
pub struct ShownResult {
    /// The result.
    pub result: ElectionResult,
    /// The rule, audience and paper ballots of each contest.
    pub notes: ResultNotes,
}

impl ShownElection {
    /// Returns the contests as they are counted: their thresholds have the required majority, the motion and the option that
    /// re-opens nominations, and the options that were withdrawn after publication are marked.
    pub fn rules(&self) -> Result<Vec<Contest>, InvalidField> {
        let contests = self.election.current_contests();
        let Some(mut definition) = self.election.definition.clone() else { return Ok(contests) };
        definition.contests = contests;
        Ok(Charter { definition, terms: self.notes.terms()? }.rules().contests)
    }
}

impl Serialize for ShownElection {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        write_both(&self.election, &self.notes, self.notes.has_questions(), serializer)
    }
}

impl<'de> Deserialize<'de> for ShownElection {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        read_both(deserializer).map(|(election, notes)| Self { election, notes })
    }
}

impl Deref for ShownResult {
    type Target = ElectionResult;

    fn deref(&self) -> &ElectionResult {
        &self.result
    }
}

impl Serialize for ShownResult {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let has_notes = self.notes.contests.iter().any(|notes| *notes != Default::default());
        write_both(&self.result, &self.notes, has_notes, serializer)
    }
}

impl<'de> Deserialize<'de> for ShownResult {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        read_both(deserializer).map(|(result, notes)| Self { result, notes })
    }
}

/// Reads a model and its notes. Some fields belong to both, which `flatten` would give only to the first.
fn read_both<'de, M: DeserializeOwned, N: DeserializeOwned, D: Deserializer<'de>>(deserializer: D) -> Result<(M, N), D::Error> {
    let json = serde_json::Value::deserialize(deserializer)?;
    M::deserialize(&json).and_then(|model| Ok((model, N::deserialize(&json)?))).map_err(serde::de::Error::custom)
}

/// Writes a model and its notes. Merging sorts the fields, so it is done only if they `share_fields`.
fn write_both<M: Serialize, N: Serialize, S: Serializer>(
    model: &M,
    notes: &N,
    share_fields: bool,
    to: S,
) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    struct Both<'a, M, N> {
        #[serde(flatten)]
        model: &'a M,
        #[serde(flatten)]
        notes: &'a N,
    }
    if share_fields {
        merged(model, notes).map_err(serde::ser::Error::custom)?.serialize(to)
    } else {
        Both { model, notes }.serialize(to)
    }
}

impl Client {
    /// Lists the elections that the caller may see.
    pub async fn elections(&self) -> Result<Vec<ParsedListItem>> {
        self.get("/elections").await
    }

    /// Lists the elections that everybody may see, whoever is signed in.
    pub async fn public_elections(&self) -> Result<Vec<ParsedListItem>> {
        self.anonymous(Method::GET, "/elections").fetch().await
    }

    /// Fetches an election with all its details.
    pub async fn election(&self, id: ElectionId) -> Result<ShownElection> {
        self.get(&format!("/elections/{id}")).await
    }

    /// Fetches what the weights of an election, a meeting or a vote stand for. All other figures are in the ledger's whole units.
    pub async fn units(&self, id: ElectionId) -> Result<RollUnits> {
        self.get(&format!("/elections/{id}")).await
    }

    /// Fetches an election's level of secrecy, its terms, and whose turn it is.
    pub async fn secrecy(&self, id: ElectionId) -> Result<SecrecyModel> {
        self.get(&format!("/elections/{id}/secrecy")).await
    }

    /// Fetches the result, or the votes so far, on the gateway's word. [`Self::audit`] recounts it.
    pub async fn reported_result(&self, id: ElectionId) -> Result<ShownResult> {
        self.get(&format!("/elections/{id}/results")).await
    }

    /// Fetches which online ballots that result leaves sealed, because they were too few beside the paper ones.
    pub async fn reported_unopened(&self, id: ElectionId) -> Result<voting_api::UnopenedNotes> {
        self.get(&format!("/elections/{id}/results")).await
    }
}
