//! How the log refers to voters. Lines cannot be changed, so they must never identify one for good.

use voting_api::codes::Code;
use voting_core::ids::ElectionId;

use super::chain::Record;
use super::notes::note_about;
use super::service::AuditLog;
use crate::problem::Problem;

/// Sets a voter's id apart from the plain hash of their label, which older versions wrote.
const PREFIX: &str = "voter ";
/// Lines in memory at a time.
const PAGE_LEN: usize = 4_096;

/// Notes the voter whom the request is about, by an id that means nothing once the election is erased.
pub fn note_voter(audit_id: &str) {
    note_about(&format!("{PREFIX}{audit_id}"));
}

impl AuditLog {
    /// Whether an older version has written lines that identify voters of this election.
    pub async fn identifies_voters_of(&self, election: ElectionId) -> Result<bool, Problem> {
        let path = format!("/elections/{election}/voters/");
        let identifies = |line: &String| {
            line.contains(&path)
                && Record::of_line(line).is_ok_and(|record| record.about.is_some_and(|about| !about.starts_with(PREFIX)))
        };
        let mut after = 0;
        loop {
            let lines = match self.page(after, PAGE_LEN).await {
                // Such a log is in memory, so this version wrote all of it.
                Err(problem) if problem.is(Code::LinesGone) => return Ok(false),
                page => page?.lines,
            };
            if lines.is_empty() || lines.iter().any(identifies) {
                return Ok(!lines.is_empty());
            }
            after += lines.len() as u64;
        }
    }
}
