//! The models of [`voting_api`], and what only the gateway needs to write them.

use std::borrow::Cow;

use poem_openapi::registry::{MetaSchemaRef, Registry};
use poem_openapi::types::{ParseError, ParseFromJSON, ParseResult, ToJSON, Type};
use serde::Serialize;
use serde_json::Value;
#[doc(inline)]
pub use voting_api::*;
use voting_core::election::Phase;

/// Returns the API's name for a phase or rule, which is its serde name.
pub(crate) fn word<T: Serialize>(value: T) -> String {
    match serde_json::to_value(value) {
        Ok(Value::String(word)) => word,
        _ => String::new(),
    }
}

/// Whether results are complete in this phase.
pub(crate) const fn is_counted(phase: Phase) -> bool {
    matches!(phase, Phase::Tallied | Phase::Published)
}

/// A model with its notes, as one JSON object with the model's schema.
#[derive(Debug)]
pub(crate) struct Noted<Model, N>(pub(crate) Model, pub(crate) N);

pub(crate) type WithUnits<Model> = Noted<Model, RollUnits>;
pub(crate) type NotedElection = WithUnits<Noted<Election, ElectionNotes>>;
pub(crate) type NotedListItem = Noted<ElectionListItem, ListItemNotes>;
pub(crate) type NotedNewElection = Noted<NewElection, NewElectionNotes>;
pub(crate) type NotedNewVote = Noted<NewVote, NewVoteNotes>;
pub(crate) type NotedResult = Noted<Noted<ElectionResult, ResultNotes>, UnopenedNotes>;
pub(crate) type AccountedResult = WithUnits<Noted<NotedResult, ResultAccounts>>;
pub(crate) type NotedPaper = Noted<PaperStatus, UnopenedNotes>;
pub(crate) type NotedMeeting = Noted<Meeting, MeetingDisclosure>;
pub(crate) type NotedVote = Noted<MeetingVote, VoteDisclosure>;
pub(crate) type NotedSecrecy = Noted<SecrecyModel, SecrecyNotes>;
pub(crate) type NotedErasure = Noted<ErasureStatus, ErasureNotes>;
pub(crate) type NotedReceipt = Noted<ReceiptModel, BallotNotes>;
pub(crate) type NotedStatus = Noted<BallotStatus, BallotNotes>;
pub(crate) type NotedEvents = Noted<Events, EventNotes>;
pub(crate) type WithWait<Model> = Noted<Model, CopySetupNotes>;
pub(crate) type Warned<Model> = Noted<Model, ProxyNotes>;

/// The notes on each event of a page.
#[derive(Debug, poem_openapi::Object)]
pub(crate) struct EventNotes {
    pub(crate) events: Vec<BallotNotes>,
}

/// The units of each meeting in a list.
#[derive(Debug, poem_openapi::Object)]
pub(crate) struct MeetingListNotes {
    pub(crate) meetings: Vec<RollUnits>,
}

/// Further fields of a model.
pub(crate) trait Notes: ToJSON {
    /// Merges the schemas of notes on the objects inside the model.
    fn merge_inner(_: &mut Registry) {}
}

impl Notes for ListItemNotes {}

impl Notes for NetworkNotes {}

impl Notes for RollUnits {}

impl Notes for MeetingListNotes {
    fn merge_inner(registry: &mut Registry) {
        move_properties(registry, &RollUnits::name(), &Meeting::name());
    }
}

impl Notes for SecrecyNotes {}

impl Notes for ErasureNotes {}

impl Notes for ElectionNotes {
    fn merge_inner(registry: &mut Registry) {
        move_properties(registry, &WeightDisclosure::name(), &DisclosureModel::name());
        move_properties(registry, &QuestionModel::name(), &ContestModel::name());
    }
}

impl Notes for NewElectionNotes {
    fn merge_inner(registry: &mut Registry) {
        move_properties(registry, &NewQuestion::name(), &NewContest::name());
    }
}

impl Notes for NewVoteNotes {
    fn merge_inner(registry: &mut Registry) {
        NewElectionNotes::merge_inner(registry);
    }
}

impl Notes for VoteDisclosure {}

impl Notes for MeetingDisclosure {
    fn merge_inner(registry: &mut Registry) {
        move_properties(registry, &VoteDisclosure::name(), &MeetingVote::name());
    }
}

impl Notes for ResultNotes {
    fn merge_inner(registry: &mut Registry) {
        move_properties(registry, &ContestResultNotes::name(), &ContestResult::name());
    }
}

impl Notes for ResultAccounts {}

impl Notes for UnopenedNotes {}

impl Notes for ProxyNotes {}

impl Notes for CopySetupNotes {}

impl Notes for BallotNotes {}

impl Notes for EventNotes {
    fn merge_inner(registry: &mut Registry) {
        move_properties(registry, &BallotNotes::name(), &BallotEvent::name());
    }
}

impl ParseFromJSON for NotedNewElection {
    fn parse_from_json(value: Option<Value>) -> ParseResult<Self> {
        Self::parse_parts(NewCharter::split(value.unwrap_or_default()))
    }
}

impl ParseFromJSON for NotedNewVote {
    fn parse_from_json(value: Option<Value>) -> ParseResult<Self> {
        Self::parse_parts(NewVoteCharter::split(value.unwrap_or_default()))
    }
}

impl ParseFromJSON for WithWait<NewCopySetup> {
    fn parse_from_json(value: Option<Value>) -> ParseResult<Self> {
        let mut setup = value.unwrap_or_default();
        let wait = setup.as_object_mut().and_then(|fields| fields.remove_entry("wait"));
        Self::parse_parts((setup, Value::Object(wait.into_iter().collect())))
    }
}

impl<Model: ParseFromJSON, N: Notes + ParseFromJSON> Noted<Model, N> {
    fn parse_parts((model, notes): (Value, Value)) -> ParseResult<Self> {
        Ok(Self(
            Model::parse_from_json(Some(model)).map_err(ParseError::propagate)?,
            N::parse_from_json(Some(notes)).map_err(ParseError::propagate)?,
        ))
    }
}

impl From<NotedNewElection> for NewCharter {
    fn from(Noted(election, notes): NotedNewElection) -> Self {
        Self { election, notes }
    }
}

impl<Model: Type, N: Notes> Type for Noted<Model, N> {
    const IS_REQUIRED: bool = true;
    type RawValueType = Self;
    type RawElementValueType = Self;

    fn name() -> Cow<'static, str> {
        Model::name()
    }

    fn schema_ref() -> MetaSchemaRef {
        Model::schema_ref()
    }

    fn register(registry: &mut Registry) {
        Model::register(registry);
        N::register(registry);
        N::merge_inner(registry);
        move_properties(registry, &N::name(), &Model::name());
    }

    fn as_raw_value(&self) -> Option<&Self> {
        Some(self)
    }

    fn raw_element_iter<'a>(&'a self) -> Box<dyn Iterator<Item = &'a Self> + 'a> {
        Box::new(std::iter::once(self))
    }
}

impl<Model: ToJSON, N: Notes> ToJSON for Noted<Model, N> {
    fn to_json(&self) -> Option<Value> {
        let mut json = self.0.to_json()?;
        merge_notes(&mut json, self.1.to_json()?);
        Some(json)
    }
}

/// Removes the schema `from`, and gives `to` the properties that it lacks, as optional ones.
fn move_properties(registry: &mut Registry, from: &str, to: &str) {
    let (Some(from), Some(to)) = (registry.schemas.remove(from), registry.schemas.get_mut(to)) else { return };
    for (name, schema) in from.properties {
        if to.properties.iter().all(|(known, _)| *known != name) {
            to.properties.push((name, schema));
        }
    }
}
