//! The whole request that creates or replaces a draft.

use serde::de::Error as _;
use serde::ser::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Value, json};

use super::fields::{is_default, merged};
use super::full::released::{NewElection, NewVote};
use super::languages::LanguagesModel;
use super::meetings::ProxyRulesModel;
use super::questions::{NewQuestion, PaperRule, take_questions};

/// A [`NewElection`] with the fields that it and its contests lack. In JSON they are one object.
///
/// Deprecated: use [`full::NewElection`](crate::full::NewElection), which has every field.
#[derive(Debug, Clone, Default)]
pub struct NewCharter {
    /// The election.
    pub election: NewElection,
    /// Its further fields.
    pub notes: NewElectionNotes,
}

/// The fields of a new election that [`NewElection`] lacks. Most elections have none of them.
///
/// Deprecated: use [`full::NewElection`](crate::full::NewElection), which has every field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct NewElectionNotes {
    /// The further fields of each contest, in the same order. Later contests may be left out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub contests: Vec<NewQuestion>,
    /// Allows paper ballots, and says which ballot counts if somebody votes both ways.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paper: Option<PaperRule>,
    /// Allows proxies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxies: Option<ProxyRulesModel>,
    /// The texts in further languages. Older clients cannot read such an election.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub languages: Option<LanguagesModel>,
}

impl From<NewElection> for NewCharter {
    fn from(election: NewElection) -> Self {
        Self { election, notes: NewElectionNotes::default() }
    }
}

impl NewCharter {
    /// Splits a request's JSON into that of the election and that of its notes. Parsing them reports whatever is malformed.
    #[must_use]
    pub fn split(mut request: Value) -> (Value, Value) {
        let [paper, proxies, languages] =
            ["paper", "proxies", "languages"].map(|field| request.as_object_mut().and_then(|fields| fields.remove(field)));
        let questions = take_questions(&mut request);
        (request, json!({"contests": questions, "paper": paper, "proxies": proxies, "languages": languages}))
    }
}

impl Serialize for NewCharter {
    /// Without notes, these are exactly the bytes of the election. Stored idempotency keys have their digest.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let NewElectionNotes { contests, paper, proxies, languages, .. } = &self.notes;
        if paper.is_none() && proxies.is_none() && languages.is_none() && contests.iter().all(is_default) {
            return self.election.serialize(serializer);
        }
        if self.notes.contests.len() > self.election.contests.as_ref().map_or(0, Vec::len) {
            return Err(S::Error::custom("there are notes on more questions than the election has"));
        }
        merged(&self.election, &self.notes).map_err(S::Error::custom)?.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for NewCharter {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (election, notes) = Self::split(Value::deserialize(deserializer)?);
        Ok(Self {
            election: NewElection::deserialize(election).map_err(D::Error::custom)?,
            notes: NewElectionNotes::deserialize(notes).map_err(D::Error::custom)?,
        })
    }
}

/// The fields of a new vote's contests that [`NewContest`](crate::NewContest) lacks.
///
/// Deprecated: use [`full::NewVote`](crate::full::NewVote), which has every field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct NewVoteNotes {
    /// The further fields of each contest, in the same order. Later contests may be left out.
    pub contests: Vec<NewQuestion>,
}

/// The whole request for a new vote. In JSON, its two parts are one object.
///
/// Deprecated: use [`full::NewVote`](crate::full::NewVote), which has every field.
#[derive(Debug, Clone, Default)]
pub struct NewVoteCharter {
    /// The vote.
    pub vote: NewVote,
    /// The further fields of its contests.
    pub notes: NewVoteNotes,
}

impl NewVoteCharter {
    /// Splits a request's JSON into that of the vote and that of its notes. Parsing them reports whatever is malformed.
    #[must_use]
    pub fn split(mut request: Value) -> (Value, Value) {
        let questions = take_questions(&mut request);
        (request, json!({"contests": questions}))
    }
}

impl Serialize for NewVoteCharter {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.notes.contests.len() > self.vote.contests.len() {
            return Err(S::Error::custom("there are notes on more questions than the vote has"));
        }
        merged(&self.vote, &self.notes).map_err(S::Error::custom)?.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for NewVoteCharter {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (vote, notes) = Self::split(Value::deserialize(deserializer)?);
        Ok(Self {
            vote: NewVote::deserialize(vote).map_err(D::Error::custom)?,
            notes: NewVoteNotes::deserialize(notes).map_err(D::Error::custom)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_keeps_every_field_and_refuses_unknown_ones() {
        let hash = "ab".repeat(32);
        let question = json!({
            "required_majority": {"numerator": 3, "denominator": 4, "comparison": "at-least", "base": "cast"},
            "motion": true, "text": "In full", "attachments": [{"name": "Draft", "sha256": hash, "bytes": 7}], "reopen": 1,
            "presentations": [{"option": 0, "photo": hash}], "by_head": true, "audience": {"groups": [], "except": ["7"]},
        });
        let mut request = json!({"title": "Meeting", "paper": "first-wins", "contests": [question]});
        request["contests"][0]["title"] = json!("Amend?");
        let written = json!(NewCharter::deserialize(&request).unwrap());
        assert_eq!((&written["paper"], &written["contests"][0]["method"]), (&request["paper"], &json!("plurality")));
        for field in NewQuestion::FIELDS {
            assert_eq!(written["contests"][0].get(field), Some(&question[field]), "{field}");
        }
        request["contests"][0]["by_heads"] = json!(true);
        assert!(NewCharter::deserialize(&request).is_err());
    }

    #[test]
    fn a_request_without_notes_has_the_bytes_of_its_election() {
        let request = json!({"title": "Board", "contests": [{"title": "Chair", "method": "plurality", "options": []}]});
        let charter = NewCharter::deserialize(&request).unwrap();
        assert_eq!(serde_json::to_vec(&charter).unwrap(), serde_json::to_vec(&charter.election).unwrap());
    }
}
