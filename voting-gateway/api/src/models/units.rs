//! What the weights in a response stand for.

use serde::{Deserialize, Serialize};

use crate::scale::Scale;

/// What the weights of an election, a meeting or a result stand for. The default is whole votes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
#[non_exhaustive]
pub struct RollUnits {
    /// Decimal places of the roll's weights, from 1 to 4: with 2, a figure of 43275 means 432.75 votes. It applies to every weight
    /// and sum of weights in the election, except in a contest that is counted by head. Omitted if weights are whole votes, and in
    /// live frames.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weight_decimals: Option<u8>,
    /// Present if the roll is weighted and the gateway cannot tell whether its weights had decimals, usually because an earlier
    /// release has erased it. Say so beside the figures.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weight_decimals_unknown: Option<bool>,
}

impl RollUnits {
    /// The units of a roll that is gone.
    pub const UNKNOWN: Self = Self { weight_decimals: None, weight_decimals_unknown: Some(true) };

    /// Returns the scale in which to show figures. If it is not [known](Self::is_known), they stay as the ledger has them.
    #[must_use]
    pub fn scale(self) -> Scale {
        self.weight_decimals.and_then(Scale::new).unwrap_or_default()
    }

    /// Whether [`Self::scale`] is certain to be that of the roll.
    #[must_use]
    pub fn is_known(self) -> bool {
        self.weight_decimals_unknown != Some(true) && self.weight_decimals.is_none_or(|decimals| Scale::new(decimals).is_some())
    }
}

impl From<Scale> for RollUnits {
    fn from(scale: Scale) -> Self {
        Self { weight_decimals: (scale != Scale::WHOLE).then_some(scale.decimals()), weight_decimals_unknown: None }
    }
}
