//! The authority's side of the protocol: sends final blocks to followers.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join;
use futures_util::{StreamExt as _, stream};
use tokio::sync::mpsc;
use tokio::time::Instant;
use tracing::{debug, warn};
use voting_core::block::FinalizedBlock;
use voting_core::codec::Canonical;
use voting_core::ids::Height;
use voting_core::seams::{Envelope, Ledger, LedgerError, MessageKind, NodeName, Transport};

use super::{Blocks, Follow, WINDOW_BLOCKS};
use crate::ledger::message_of_blocks;
use crate::replica::Replica;

/// A follower is dropped after this long without a request.
const FOLLOWER_TIMEOUT: Duration = Duration::from_secs(3);
/// Each follower costs a copy of every block.
const MAX_FOLLOWERS: usize = 256;
/// Followers that get a message at the same time. The transport may hold a copy for each.
const MAX_UNFINISHED_SENDS: usize = 16;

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

impl Progress {
    /// Whether the next block exists, and lies within the follower's window.
    fn is_due(&self, head: Height) -> bool {
        self.next <= head && self.next.0 < self.requested.0.saturating_add(WINDOW_BLOCKS)
    }
}

impl Server {
    /// Runs until requests end.
    ///
    /// A send may take a round trip to Redis. So each round takes the waiting requests together, and its sends overlap.
    pub(crate) async fn run(self, mut requests: mpsc::Receiver<Envelope>) {
        let mut heights = self.replica.heights();
        let mut followers: HashMap<NodeName, Progress> = HashMap::new();
        let mut arrived = Vec::new();
        loop {
            tokio::select! {
                count = requests.recv_many(&mut arrived, MAX_FOLLOWERS) => if count == 0 { return },
                changed = heights.changed() => if changed.is_err() { return },
            }
            let asked: HashSet<_> = arrived.drain(..).filter_map(|request| record_request(&mut followers, request)).collect();
            let now = Instant::now();
            followers.retain(|_, progress| now.saturating_duration_since(progress.last_request) < FOLLOWER_TIMEOUT);
            let head = *heights.borrow_and_update();
            let is_idle = |name: &NodeName| followers.get(name).is_some_and(|progress| progress.next > head);
            let idle: Vec<_> = asked.into_iter().filter(is_idle).collect();
            let answer_idle = self.send(&idle, Blocks { head, blocks: Vec::new() });
            if let ((), Err(error)) = join(answer_idle, self.advance(&mut followers, head)).await {
                warn!(%error, "blocks for a follower cannot be read");
                return;
            }
        }
    }

    /// Sends the followers their missing blocks. Those at the same height, as most are, share each message.
    async fn advance(&self, followers: &mut HashMap<NodeName, Progress>, head: Height) -> Result<(), LedgerError> {
        let mut groups: BTreeMap<Height, Vec<_>> = BTreeMap::new();
        for (name, progress) in followers.iter_mut().filter(|(_, progress)| progress.is_due(head)) {
            groups.entry(progress.next).or_default().push((name, progress));
        }
        // Voters wait for the followers near the head, so those come first.
        for (mut from, mut group) in groups.into_iter().rev() {
            while !group.is_empty() {
                let blocks = self.page(from, head).await?;
                let Some(last) = blocks.last() else { break };
                from = last.block.header.height.next();
                let names: Vec<_> = group.iter().map(|(name, _)| (*name).clone()).collect();
                self.send(&names, Blocks { head, blocks }).await;
                group.retain_mut(|(_, progress)| {
                    progress.next = from;
                    progress.is_due(head)
                });
            }
        }
        Ok(())
    }

    /// Reads as many blocks as one message holds.
    async fn page(&self, from: Height, head: Height) -> Result<Vec<FinalizedBlock>, LedgerError> {
        match self.replica.recent(from) {
            Some(only) if from == head && only.block.certificate.is_some() => Ok(vec![only.block.as_ref().clone()]),
            _ => message_of_blocks(self.ledger.as_ref(), from).await,
        }
    }

    async fn send(&self, followers: &[NodeName], blocks: Blocks) {
        let bytes = &Bytes::from(blocks.to_canonical());
        let send = |to| async move {
            if let Err(error) = self.transport.send(to, MessageKind::Blocks, bytes.clone()).await {
                debug!(%to, %error, "blocks were not sent; the follower will ask again");
            }
        };
        stream::iter(followers).for_each_concurrent(MAX_UNFINISHED_SENDS, send).await;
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
