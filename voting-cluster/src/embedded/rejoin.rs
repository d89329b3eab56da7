//! Waits for an authority whose ledger was rebuilt to vote again, before the network takes entries.
//!
//! Such an authority abstains in the current view and the next, which the others skip for it. If the server stopped before that,
//! a second damaged ledger would leave it without a quorum for good. Skipping also finalizes any block that was final only in the
//! lost ledger.

use std::time::Duration;

use voting_core::ids::Height;

use crate::node::Node;

/// Whether an authority in office cannot vote yet.
pub(super) fn abstains(node: &Node) -> bool {
    node.status().borrow().silenced
}

/// Returns once every authority votes, and the first has every block that can have been final; or after `timeout`, with `false`.
pub(super) async fn rejoin(nodes: &[Node], timeout: Duration) -> bool {
    let rejoined = async {
        for mut status in nodes.iter().map(Node::status) {
            if status.wait_for(|status| !status.silenced).await.is_err() {
                return false;
            }
        }
        // Whoever voted to finalize a block has its notarization.
        let mut highest = Height(0);
        for mut status in nodes.iter().map(Node::status) {
            if let Ok(settled) = status.wait_for(|status| status.depth == 0).await {
                highest = highest.max(settled.height);
            }
        }
        nodes[0].replica().reached(highest).await;
        true
    };
    tokio::time::timeout(timeout, rejoined).await.unwrap_or(false)
}
