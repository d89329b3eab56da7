//! Counts what went wrong for a while, without failing the benchmark.

use std::collections::BTreeMap;
use std::fmt;

use serde::Serialize;

/// Enough to tell the causes apart. A message with an id in it would otherwise be kept once for each voter.
const MAX_REASONS: usize = 8;

/// Requests that did not succeed at once.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct Setbacks {
    /// Their number.
    pub count: u64,
    /// The first few distinct reasons, and how often each was given.
    pub reasons: BTreeMap<String, u64>,
}

impl Setbacks {
    pub(super) fn note(&mut self, reason: impl fmt::Display) {
        self.count += 1;
        let reason = reason.to_string();
        if self.reasons.len() < MAX_REASONS || self.reasons.contains_key(&reason) {
            *self.reasons.entry(reason).or_default() += 1;
        }
    }
}

impl fmt::Display for Setbacks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.count)?;
        for (reason, count) in &self.reasons {
            write!(f, " [{count} × {reason}]")?;
        }
        Ok(())
    }
}
