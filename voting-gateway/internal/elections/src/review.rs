//! A result is shown with its working, for which an old one has to be counted again. That must not hold up other requests.

use std::sync::Arc;

use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_ledger::ledger::Ledgers;

/// Does any such count of an election, or of a meeting's votes, off the async threads.
pub async fn prepare(ledgers: &Ledgers, id: ElectionId) {
    let state = ledgers.chains().of(id).replica.state();
    let Some(election) = state.election(id) else { return };
    let elections = state.votes_of(election).chain([election]).cloned().collect();
    prepare_each(elections).await;
}

/// Does any such count of these elections off the async threads. Each remembers what it finds.
pub async fn prepare_each(mut elections: Vec<Arc<ElectionState>>) {
    elections.retain(|election| election.report().is_some());
    if elections.is_empty() {
        return;
    }
    let review = move || {
        for election in elections {
            // Each of these is worked out for all questions at once.
            let _ = election.working(0);
            let _ = election.other_result(0);
        }
    };
    if let Err(error) = tokio::task::spawn_blocking(review).await {
        tracing::error!(%error, "the working of a result could not be prepared");
    }
}
