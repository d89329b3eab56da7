//! Selects the rules that an engine runs.
//!
//! Without the feature `mutations`, [`Protocol`] is the only implementation of the private trait [`Rules`], so nothing
//! can replace a rule.

use crate::config::EngineConfig;
use crate::engine::rules::{Protocol, Rules};

/// Returns the configuration and the rules for a new engine.
pub(crate) fn select(config: EngineConfig) -> (EngineConfig, &'static dyn Rules) {
    #[cfg(feature = "mutations")]
    if let Some(mutation) = config.mutation {
        return (crate::mutants::config(mutation, config), crate::mutants::rules(mutation));
    }
    (config, &Protocol)
}
