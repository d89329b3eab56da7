//! Brings the replica up to date before a request whose client may have seen newer blocks at another gateway.
//!
//! A handler that writes decides on the replica's state, whether it refuses, finds nothing to do, or signs an act. So it always waits.
//! A read waits only if it might be answered with a 404. A ballot's handler catches up by itself, before it refuses.

use poem::http::Method;
use voting_core::ids::ElectionId;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::visibility::is_visible;

use super::members_only::id_in;

/// The paths whose ids name elections, meetings or their votes.
const PREFIXES: [&str; 3] = ["/elections/", "/meetings/", "/votes/"];

/// Waits for the newest blocks, if this request needs them. Returns whether it does.
pub(super) async fn before(ledgers: &Ledgers, (method, path): (&Method, &str), operation: Option<&str>) -> Result<bool, Problem> {
    if operation.is_none_or(|operation| operation == "castBallot") || !PREFIXES.iter().any(|prefix| path.starts_with(prefix)) {
        return Ok(false);
    }
    let is_write = !method.is_safe();
    let is_announced = |id: ElectionId| ledgers.chains().election(id).is_some_and(|election| is_visible(&election, false));
    let due = path.split('/').filter_map(id_in).find(|id| is_write || !is_announced(*id));
    match due {
        Some(id) => Box::pin(ledgers.catch_up(id)).await.map(|()| true),
        None => Ok(false),
    }
}
