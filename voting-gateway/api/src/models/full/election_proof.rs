//! The proof of an election's state.

use serde::Deserialize;
use voting_core::receipt::ElectionProof;

use crate::models::declare::with_views;
use crate::models::fields::{InvalidField, decode};

with_views! {
    /// Proof of an election's state, certified by a quorum of the authorities.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    pub struct ElectionProofModel {
        /// The election.
        #[serde(default)]
        pub election_id: String,
        /// Base64 of the canonical bytes of the proof: docs/SPEC.md, section 16.
        pub proof: String,
        /// With `trust_root`: base64 of the genesis. Compare its digest with the pinned one.
        added pub genesis: Option<String>,
        /// With `trust_root`: the handovers of the election's chain, as in `GET /network/epochs`.
        added pub handovers: Option<Vec<String>>,
    }
}

impl ElectionProofModel {
    /// Decodes the proof without verifying it.
    pub fn proof(&self) -> Result<ElectionProof, InvalidField> {
        decode("proof", &self.proof)
    }
}

impl released::ElectionProofModel {
    /// Decodes the proof without verifying it.
    pub fn proof(&self) -> Result<ElectionProof, InvalidField> {
        decode("proof", &self.proof)
    }
}
