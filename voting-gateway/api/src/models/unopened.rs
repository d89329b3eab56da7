//! Online ballots that stay sealed while the paper ballots are counted, because they are too few to be decrypted.

use std::fmt;

use serde::{Deserialize, Serialize};
use voting_core::election::Headcount;
use voting_core::state::ElectionState;
use voting_core::tally::UnopenedEffect;

/// The online ballots of one contest that are never decrypted. They count towards its turnout, but for no option.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct UnopenedBallots {
    /// Index of the contest, from 0.
    pub contest: u16,
    /// Their number.
    pub ballots: u64,
    /// Their total weight.
    pub weight: u64,
    /// What they mean for the outcome. Present once the count is certified.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub effect: Option<UnopenedEffectModel>,
}

/// What unopened ballots mean for an outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename = "UnopenedEffect", rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum UnopenedEffectModel {
    /// Whatever they say, the outcome is the same.
    Harmless,
    /// The outcome of a ranked count, or of one under a contest's own rules, stands, but it is not proved that they could not have changed it.
    NotRuledOut,
    /// They could have changed the outcome, so the contest is withheld.
    Decisive,
}

impl From<UnopenedEffect> for UnopenedEffectModel {
    fn from(effect: UnopenedEffect) -> Self {
        match effect {
            UnopenedEffect::Harmless => Self::Harmless,
            UnopenedEffect::Decisive => Self::Decisive,
            _ => Self::NotRuledOut,
        }
    }
}

impl UnopenedBallots {
    /// Describes the contests whose paper is counted without their online ballots, or would be if it were settled now.
    #[must_use]
    pub fn all(election: &ElectionState) -> Vec<Self> {
        let describe = |contest: usize, Headcount { voters, weight }| Self {
            contest: contest as u16,
            ballots: voters,
            weight,
            effect: election.unopened_effect(contest).map(Into::into),
        };
        if election.paper().is_some_and(|paper| !paper.is_settled()) {
            let stranded = election.stranded_paper().into_iter().filter(|found| found.online.voters > 0);
            stranded.map(|found| describe(found.contest, found.online)).collect()
        } else {
            (0..election.rules().contests.len()).filter_map(|at| Some(describe(at, election.unopened_beside_paper(at)?))).collect()
        }
    }
}

impl fmt::Display for UnopenedBallots {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (ballots, they) = if self.ballots == 1 { ("ballot stays", "It") } else { ("ballots stay", "They") };
        write!(f, "{} online {ballots} sealed, because too few voted online to keep their votes secret. ", self.ballots)?;
        match self.effect {
            None => f.write_str("The paper ballots decide, unless the online vote could have changed the outcome."),
            Some(UnopenedEffectModel::Harmless) => write!(f, "{they} could not have changed the outcome."),
            Some(UnopenedEffectModel::NotRuledOut) => write!(f, "{they} might have changed the outcome."),
            Some(UnopenedEffectModel::Decisive) => {
                write!(f, "{they} could have changed the outcome, so nothing is decided. Hold the vote again.")
            }
        }
    }
}
