//! A verifier's report together with the restores and the breaches in the election's ledger.

use serde::{Serialize, Serializer};

use super::{CheckResult, Failure, Report, Summary};
use crate::state::{ElectionState, RecordedBreach, Restore};

/// Everything to tell about a bundle. A restore or a breach fails no check, but whoever relies on the result should know of it.
///
/// In JSON this is the [`Report`], whose summary also has `restores` and `breaches` if there are any.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Findings {
    /// The checks, and what they prove.
    pub report: Report,
    /// The restores of the ledger during the election, in order. Empty if a check failed.
    pub restores: Vec<Restore>,
    /// The entries that no new block could contain, in order. Empty if a check failed.
    pub breaches: Vec<RecordedBreach>,
}

impl Findings {
    /// Combines the two results of [`verify_election`](super::verify_election).
    #[must_use]
    pub fn new(report: Report, election: Option<&ElectionState>) -> Self {
        let (restores, breaches) = election.map(|election| (election.restores(), election.breaches())).unwrap_or_default();
        Self { report, restores: restores.to_vec(), breaches: breaches.to_vec() }
    }
}

#[derive(Serialize)]
struct ReportJson<'a> {
    checks: &'a [CheckResult],
    summary: Option<SummaryJson<'a>>,
    failure: Option<&'a Failure>,
}

#[derive(Serialize)]
struct SummaryJson<'a> {
    #[serde(flatten)]
    summary: &'a Summary,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    restores: Vec<RestoreJson>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    breaches: &'a [RecordedBreach],
}

#[derive(Serialize)]
struct RestoreJson {
    #[serde(flatten)]
    restore: Restore,
    may_have_lost_ballots: bool,
    notice: String,
}

impl Serialize for Findings {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Report { checks, summary, failure } = &self.report;
        let restores = self.restores.iter().map(|&restore| RestoreJson {
            restore,
            may_have_lost_ballots: restore.may_have_lost_ballots(),
            notice: restore.to_string(),
        });
        let summary =
            summary.as_ref().map(|summary| SummaryJson { summary, restores: restores.collect(), breaches: &self.breaches });
        ReportJson { checks, summary, failure: failure.as_ref() }.serialize(serializer)
    }
}
