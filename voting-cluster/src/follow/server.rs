//! The authority's side of the protocol: sends final blocks to followers.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use tokio::sync::mpsc;
use tokio::time::Instant;
use tracing::{debug, warn};
use voting_core::codec::Canonical;
use voting_core::ids::Height;
use voting_core::seams::{Envelope, Ledger, LedgerError, MessageKind, NodeName, Transport};

use super::{Blocks, Follow, WINDOW_BLOCKS};
use crate::replica::Replica;

/// A follower is dropped after this long without a request.
const FOLLOWER_TIMEOUT: Duration = Duration::from_secs(3);
/// Each follower costs a copy of every block.
const MAX_FOLLOWERS: usize = 256;
/// Blocks read at a time.
const PAGE_BLOCKS: usize = voting_consensus::MAX_CATCH_UP_BLOCKS;

/// Sends finalized blocks to followers.
pub(crate) struct Server {
    pub(crate) ledger: Arc<dyn Ledger>,
    pub(crate) transport: Arc<dyn Transport>,
    pub(crate) replica: Arc<Replica>,
}

struct Progress {
    /// The next height to send.
    next: Height,
    /// The height in the follower's last request.
    requested: Height,
    last_request: Instant,
}

/// The last encoded message. It is cached because followers mostly need the same blocks.
struct EncodedBlocks {
    from: Height,
    next: Height,
    bytes: Bytes,
}

impl Server {
    /// Runs until requests end.
    pub(crate) async fn run(self, mut requests: mpsc::Receiver<Envelope>) {
        let mut heights = self.replica.heights();
        let mut followers: HashMap<NodeName, Progress> = HashMap::new();
        let mut cached = None;
        loop {
            let mut answer_at_once = None;
            tokio::select! {
                request = requests.recv() => match request {
                    Some(envelope) => answer_at_once = record_request(&mut followers, envelope),
                    None => return,
                },
                changed = heights.changed() => if changed.is_err() { return },
            }
            let now = Instant::now();
            followers.retain(|_, progress| now.saturating_duration_since(progress.last_request) < FOLLOWER_TIMEOUT);
            let head = *heights.borrow_and_update();
            if let Some(name) = answer_at_once
                && followers.get(&name).is_some_and(|progress| progress.next > head)
            {
                self.send(&name, Bytes::from(Blocks { head, blocks: Vec::new() }.to_canonical())).await;
            }
            for (name, progress) in &mut followers {
                if let Err(error) = self.advance(name, progress, head, &mut cached).await {
                    warn!(%error, "blocks for a follower cannot be read");
                    return;
                }
            }
        }
    }

    /// Sends a follower its missing blocks, within its window.
    async fn advance(
        &self,
        name: &NodeName,
        progress: &mut Progress,
        head: Height,
        cached: &mut Option<EncodedBlocks>,
    ) -> Result<(), LedgerError> {
        while progress.next <= head && progress.next.0 < progress.requested.0.saturating_add(WINDOW_BLOCKS) {
            let (next, bytes) = match cached {
                Some(cached) if cached.from == progress.next => (cached.next, cached.bytes.clone()),
                _ => match self.encode(progress.next, head).await? {
                    Some(fresh) => {
                        let result = (fresh.next, fresh.bytes.clone());
                        *cached = Some(fresh);
                        result
                    }
                    None => return Ok(()),
                },
            };
            self.send(name, bytes).await;
            progress.next = next;
        }
        Ok(())
    }

    async fn encode(&self, from: Height, head: Height) -> Result<Option<EncodedBlocks>, LedgerError> {
        let mut blocks = match self.replica.recent(from) {
            Some(first) if from == head => vec![first.block.as_ref().clone()],
            _ => self.ledger.blocks(from, PAGE_BLOCKS).await?,
        };
        voting_consensus::trim_to_message(&mut blocks);
        let Some(last) = blocks.last() else { return Ok(None) };
        let next = last.block.header.height.next();
        Ok(Some(EncodedBlocks { from, next, bytes: Bytes::from(Blocks { head, blocks }.to_canonical()) }))
    }

    async fn send(&self, to: &NodeName, bytes: Bytes) {
        if let Err(error) = self.transport.send(to, MessageKind::Blocks, bytes).await {
            debug!(%to, %error, "blocks were not sent; the follower will ask again");
        }
    }
}

/// Records a request. A repeated height means that the blocks sent since were lost, so they are sent again.
fn record_request(followers: &mut HashMap<NodeName, Progress>, envelope: Envelope) -> Option<NodeName> {
    let Follow { from } = match Follow::from_canonical(&envelope.bytes) {
        Ok(follow) => follow,
        Err(error) => {
            debug!(from = %envelope.from, %error, "not a follower's request");
            return None;
        }
    };
    let last_request = Instant::now();
    if let Some(progress) = followers.get_mut(&envelope.from) {
        let is_stuck = from == progress.requested;
        if is_stuck || from > progress.next {
            progress.next = from;
        }
        progress.requested = from;
        progress.last_request = last_request;
    } else if followers.len() < MAX_FOLLOWERS {
        followers.insert(envelope.from.clone(), Progress { next: from, requested: from, last_request });
    } else {
        return None;
    }
    Some(envelope.from)
}
