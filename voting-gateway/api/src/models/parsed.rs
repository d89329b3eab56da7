//! Elections from a gateway, with their fields parsed into the types of `voting_core`.
//!
//! A client parses once, when it reads the response. Parsing checks only the form: nothing here is verified.
//! These types are read as the complete models that they wrap, and written as their views.

use serde::{Deserialize, Serialize};
use voting_core::crypto::PublicKey;
use voting_core::election::{Charter, Contest, ElectionDefinition, Phase, RevoteRule, Secrecy};
use voting_core::sealed::SealedElection;
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_core::{ChainId, Digest, ElectionId, Timestamp};

use super::fields::{InvalidField, parse};
use super::full;
use super::full::released::{Election, ElectionListItem};
use super::rules::SecrecyRule;
use super::voter_standing::VoterStanding;

/// An [`Election`] whose ids, times, keys and rules are well formed.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(try_from = "full::Election", into = "Election")]
#[non_exhaustive]
pub struct ParsedElection {
    /// The response, for all fields that need no parsing.
    pub full: full::Election,
    /// Deprecated: use [`Self::full`], of which this is a view.
    pub model: Election,
    /// The election's id.
    pub id: ElectionId,
    /// The current phase.
    pub phase: Phase,
    /// The contests as they were published.
    pub contests: Vec<Contest>,
    /// When voting opens.
    pub opens_at: Timestamp,
    /// When voting closes, including any prolongation.
    pub closes_at: Timestamp,
    /// The rule for voters who cast more than one ballot.
    pub revote: RevoteRule,
    /// The chain that records the election.
    pub chain: ChainId,
    /// The context that the gateway claims. Compare it with [`ElectionDefinition::context`], or that of its charter.
    pub context: Digest,
    /// The definition, rebuilt from the response. `None` if the gateway omits the registrar.
    pub definition: Option<ElectionDefinition>,
    /// The phase of the key ceremony, once it has started.
    pub ceremony: Option<CeremonyPhase>,
    /// The parameters that sealed ballots are bound to, once the key is fixed.
    pub sealed: Option<SealedElection>,
    /// The caller's certified key.
    pub my_key: Option<PublicKey>,
}

impl ParsedElection {
    /// Returns the caller's standing. It is worked out from the other fields if the gateway sends none that this version can read.
    #[must_use]
    pub fn standing(&self) -> VoterStanding {
        let full::Election { standing, reason, eligible, has_voted, .. } = &self.full;
        standing.clone().unwrap_or_else(|| VoterStanding::of_older_gateway(self.phase, reason.as_deref(), *eligible, *has_voted))
    }

    /// Returns the trustees, from which the [level](Secrecy::level) follows. `None` if the gateway's response is incomplete.
    #[must_use]
    pub fn secrecy(&self) -> Option<&Secrecy> {
        self.definition.as_ref().map(|definition| &definition.secrecy)
    }

    /// Returns the partner that holds half the key. A vote by name has no key, so only its meeting names the partner.
    #[must_use]
    pub fn partner(&self) -> Option<super::PartnerName> {
        super::PartnerName::of(self.definition.as_ref()?).map(|(partner, _)| partner)
    }

    /// Returns the contests, with the options that were withdrawn after publication marked as withdrawn.
    #[must_use]
    pub fn current_contests(&self) -> Vec<Contest> {
        let mut contests = self.contests.clone();
        for withdrawal in &self.model.withdrawals {
            if let Some(contest) = contests.get_mut(usize::from(withdrawal.contest)) {
                contest.withdrawn.push(withdrawal.option);
            }
        }
        contests
    }

    /// Returns the contests as they are counted: their thresholds have the required majority, the motion and the option that
    /// re-opens nominations, and the options that were withdrawn after publication are marked.
    pub fn rules(&self) -> Result<Vec<Contest>, InvalidField> {
        let contests = self.current_contests();
        let Some(mut definition) = self.definition.clone() else { return Ok(contests) };
        definition.contests = contests;
        Ok(Charter { definition, terms: self.full.terms()? }.rules().contests)
    }
}

impl TryFrom<Election> for ParsedElection {
    type Error = InvalidField;

    fn try_from(model: Election) -> Result<Self, InvalidField> {
        Self::try_from(full::Election::from(model))
    }
}

impl TryFrom<full::Election> for ParsedElection {
    type Error = InvalidField;

    fn try_from(full: full::Election) -> Result<Self, InvalidField> {
        let model = Election::from(full.clone());
        let context = parse("context", &model.context)?;
        let end_date = parse("end_date", &model.end_date)?;
        let _: SecrecyRule = parse("secrecy", &model.secrecy)?; // an unknown kind of secrecy must not pass as open
        let (ceremony, sealed) = match &model.sealing {
            Some(sealing) => (parse("ceremony", &sealing.ceremony)?, sealing.sealed_election(context)?),
            None => (None, None),
        };
        Ok(Self {
            id: parse("id", &model.id)?,
            phase: parse("phase", &model.phase)?,
            contests: parse("contests", &model.contests)?,
            opens_at: parse("start_date", &model.start_date)?,
            closes_at: if model.closes_at.is_empty() { end_date } else { parse("closes_at", &model.closes_at)? },
            revote: parse("revote", &model.revote)?,
            chain: parse("chain", &model.chain)?,
            context,
            definition: if model.registrar.is_empty() { None } else { Some(model.definition()?) },
            ceremony,
            sealed,
            my_key: parse("my_key", &model.my_key)?,
            full,
            model,
        })
    }
}

impl From<ParsedElection> for Election {
    fn from(parsed: ParsedElection) -> Self {
        parsed.model
    }
}

/// An [`ElectionListItem`] whose id, phase and closing time are well formed.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(try_from = "full::ElectionListItem", into = "ElectionListItem")]
#[non_exhaustive]
pub struct ParsedListItem {
    /// The response, for all fields that need no parsing.
    pub full: full::ElectionListItem,
    /// Deprecated: use [`Self::full`], of which this is a view.
    pub model: ElectionListItem,
    /// The election's id.
    pub id: ElectionId,
    /// The current phase.
    pub phase: Phase,
    /// When voting closes.
    pub closes_at: Timestamp,
}

impl ParsedListItem {
    /// Like [`ParsedElection::standing`]. An older gateway's list does not say whether a ballot can be replaced.
    #[must_use]
    pub fn standing(&self) -> VoterStanding {
        let full::ElectionListItem { standing, eligible, has_voted, .. } = &self.full;
        standing.clone().unwrap_or_else(|| VoterStanding::of_older_gateway(self.phase, None, *eligible, *has_voted))
    }
}

impl TryFrom<ElectionListItem> for ParsedListItem {
    type Error = InvalidField;

    fn try_from(model: ElectionListItem) -> Result<Self, InvalidField> {
        Self::try_from(full::ElectionListItem::from(model))
    }
}

impl TryFrom<full::ElectionListItem> for ParsedListItem {
    type Error = InvalidField;

    fn try_from(full: full::ElectionListItem) -> Result<Self, InvalidField> {
        let model = ElectionListItem::from(full.clone());
        Ok(Self {
            id: parse("id", &model.id)?,
            phase: parse("phase", &model.phase)?,
            closes_at: parse("end_date", &model.end_date)?,
            full,
            model,
        })
    }
}

impl From<ParsedListItem> for ElectionListItem {
    fn from(parsed: ParsedListItem) -> Self {
        parsed.model
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};
    use voting_core::testing::{TestChain, definition};

    use super::*;

    /// A response with little more than the definition.
    fn minimal_response(definition: &ElectionDefinition) -> Value {
        let chain = TestChain::new(4).chain();
        json!({
            "id": definition.id, "title": definition.title, "contests": definition.contests, "phase": "open",
            "start_date": definition.opens_at, "end_date": definition.closes_at, "timing": definition.timing,
            "revote": definition.revote, "secrecy": "open", "results": definition.results,
            "created_by": definition.created_by, "registrar": definition.registrar,
            "chain": chain, "context": definition.context(chain),
        })
    }

    #[test]
    fn responses_of_older_and_newer_gateways_are_read() {
        let definition = definition(1, &["Ada", "Bob"]);
        let mut response = minimal_response(&definition);
        for object in ["", "/contests/0", "/contests/0/thresholds", "/contests/0/options/0"] {
            response.pointer_mut(object).unwrap()["added_later"] = json!(1);
        }
        let parsed: ParsedElection = serde_json::from_value(response).unwrap();
        assert_eq!(parsed.closes_at, definition.closes_at);
        assert_eq!(json!(parsed)["contests"], json!(definition.contests));
        assert_eq!(parsed.definition, Some(definition));
    }

    #[test]
    fn a_standing_with_an_unknown_word_is_worked_out_again() {
        let mut response = minimal_response(&definition(1, &["Ada", "Bob"]));
        response["eligible"] = json!(true);
        for (sent, read) in [("no-question", "no-question"), ("added-later", "can-vote")] {
            response["standing"] = json!({
                "status": sent, "contests": [], "online": false, "represented": false, "proxies_left": 0, "may_be_lost": false,
                "added_later": 1,
            });
            let parsed: ParsedElection = serde_json::from_value(response.clone()).unwrap();
            assert_eq!(json!(parsed.standing().status), read);
        }
    }

    #[test]
    fn malformed_fields_are_errors() {
        let valid = minimal_response(&definition(1, &["Ada", "Bob"]));
        for field in "id phase start_date end_date closes_at timing secrecy context chain registrar my_key frozen_roll".split(' ') {
            let mut response = valid.clone();
            response[field] = json!("é?");
            assert!(serde_json::from_value::<ParsedElection>(response).is_err(), "{field}");
        }
    }
}
