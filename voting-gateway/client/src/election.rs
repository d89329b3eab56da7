//! Elections as a gateway shows them. Nothing here is verified.

use std::ops::Deref;

use http::Method;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use voting_api::full::{self, SecrecyModel};
use voting_api::{ElectionNotes, ElectionResult, InvalidField, ParsedElection, ParsedListItem, ResultNotes, RollUnits, merged};
use voting_core::ElectionId;
use voting_core::election::{Charter, Contest};

use crate::client::Client;
use crate::error::Result;

/// An election as a gateway shows it. `election.full` has every field.
#[derive(Debug, Clone)]
pub struct ShownElection {
    /// The election.
    pub election: ParsedElection,
    /// Deprecated: use [`ParsedElection::full`], of which this is a view.
    pub notes: ElectionNotes,
}

/// The views of a result. It dereferences to the result.
///
/// Deprecated: use [`full::ElectionResult`], which has every field.
#[derive(Debug, Clone)]
pub struct ShownResult {
    /// The result.
    pub result: ElectionResult,
    /// The rule, audience and paper ballots of each contest.
    pub notes: ResultNotes,
}

impl ShownElection {
    /// Like [`ParsedElection::rules`], from the view.
    pub fn rules(&self) -> Result<Vec<Contest>, InvalidField> {
        let contests = self.election.current_contests();
        let Some(mut definition) = self.election.definition.clone() else { return Ok(contests) };
        definition.contests = contests;
        Ok(Charter { definition, terms: self.notes.terms()? }.rules().contests)
    }
}

impl Serialize for ShownElection {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let full = &self.election.full;
        // The views have no place for these, and the election cannot be understood without them.
        if full.striking.is_some() || full.contests.iter().any(|contest| contest.rules.is_some()) {
            return full.serialize(serializer);
        }
        write_both(&self.election, &self.notes, self.notes.has_questions(), serializer)
    }
}

impl<'de> Deserialize<'de> for ShownElection {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        ParsedElection::deserialize(deserializer).map(Self::from)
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
        full::ElectionResult::deserialize(deserializer).map(Self::from)
    }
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
    pub async fn secrecy_full(&self, id: ElectionId) -> Result<SecrecyModel> {
        self.get(&format!("/elections/{id}/secrecy")).await
    }

    /// Fetches the result, or the votes so far, on the gateway's word. [`Self::audit`] recounts it.
    pub async fn reported_result_full(&self, id: ElectionId) -> Result<full::ElectionResult> {
        self.get(&format!("/elections/{id}/results")).await
    }
}
