//! The background work: it queues each endpoint's new events, and starts the attempts that are due.
//!
//! Each attempt is a task of its own, and an endpoint has one at a time. So a slow receiver delays only itself.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tracing::warn;
use voting_api::codes::Code;
use voting_cluster::{Chain, shutdown};
use voting_core::ids::{Height, PartitionId};
use voting_gateway_base::panics::caught;
use voting_gateway_base::problem::Problem;

use crate::endpoint::Endpoint;
use crate::events;
use crate::service::Webhooks;

/// How often to look for new events and due attempts.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// The pause while there is no endpoint, or after the store has failed. Another gateway may add one at any time.
const IDLE_INTERVAL: Duration = Duration::from_secs(5);
/// The time that running attempts get at shutdown. One that is cut off is made again later.
const LAST_CALL_TIMEOUT: Duration = Duration::from_secs(2);
/// Events in one write. Each may also delete a delivery, and a batch has at most 1,000 operations.
const MAX_EVENTS_PER_WRITE: usize = 200;

impl Webhooks {
    /// Delivers until `stop` becomes true.
    pub fn run(self: Arc<Self>, mut stop: watch::Receiver<bool>) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let mut courier =
                Courier { webhooks: Arc::clone(&self), seen: BTreeMap::new(), busy: Vec::new(), attempts: JoinSet::new() };
            loop {
                let pause = courier.look().await.unwrap_or_else(|problem| {
                    warn!(?problem, "webhooks cannot be queued; it will be tried again");
                    IDLE_INTERVAL
                });
                tokio::select! {
                    () = sleep(pause) => {}
                    () = self.changed.notified() => {}
                    Some(Ok(id)) = courier.attempts.join_next() => courier.busy.retain(|busy| *busy != id),
                    () = shutdown::requested(&mut stop) => break,
                }
            }
            let _ = timeout(LAST_CALL_TIMEOUT, async { while courier.attempts.join_next().await.is_some() {} }).await;
            courier.attempts.shutdown().await;
        })
    }

    /// Queues an endpoint's events from the blocks after `seen`, or without that from all elections. Returns the height up to
    /// which nothing is left to queue.
    async fn collect(&self, endpoint: &Endpoint, chain: &Chain, seen: Option<Height>) -> Result<Option<Height>, Problem> {
        let state = chain.replica.state();
        let (height, number) = (state.height(), chain.partition.0);
        let touched = seen.and_then(|seen| events::touched(&chain.replica, seen, height));
        if touched.as_ref().is_some_and(|touched| touched.is_empty()) {
            return Ok(Some(height));
        }
        let mark = endpoint.marks.get(&number).copied();
        let deriving = tokio::task::spawn_blocking(move || events::after(&state, touched.as_ref(), mark));
        let mut found = deriving.await.map_err(Problem::internal)?;
        // A server that waits for its copy tells nobody of a step that a restore could take back, nor hands out its bundle.
        let is_safe = |event: &&events::Event| self.ledgers.is_safe(event.election, event.mark.position.height);
        let ready = found.iter().take(MAX_EVENTS_PER_WRITE).take_while(is_safe).count();
        let reached = if ready == found.len() { Some(height) } else { seen };
        found.truncate(ready);
        if found.is_empty() {
            return Ok(reached);
        }
        let queue = |endpoint: &mut Endpoint| {
            let mut deliveries = Vec::new();
            for event in &found {
                // Another gateway may have queued it since the endpoint was read.
                if !endpoint.is_disabled && event.mark.follows(endpoint.marks.get(&number).copied()) {
                    endpoint.marks.insert(number, event.mark);
                    deliveries.push(endpoint.queue(event.id.clone(), event.payload.clone(), self.clock.now()));
                }
            }
            Ok::<_, Problem>(deliveries)
        };
        match self.storage.change(&endpoint.id, queue).await {
            Ok(_) => self.changed.notify_one(),
            Err(problem) if problem.is(Code::UnknownWebhook) => {} // removed meanwhile
            Err(problem) => return Err(problem),
        }
        Ok(reached)
    }
}

struct Courier {
    webhooks: Arc<Webhooks>,
    /// How far each endpoint's events are queued on each chain. With it, a look costs only the new blocks.
    seen: BTreeMap<(String, PartitionId), Height>,
    /// The endpoints that have an attempt running.
    busy: Vec<String>,
    /// Each returns its endpoint's id.
    attempts: JoinSet<String>,
}

impl Courier {
    /// Does what is due, and returns the pause until the next look.
    async fn look(&mut self) -> Result<Duration, Problem> {
        let mut endpoints = self.webhooks.storage.endpoints().await?;
        let pause = if endpoints.is_empty() { IDLE_INTERVAL } else { POLL_INTERVAL };
        self.webhooks.report_trouble(&endpoints);
        endpoints.retain(|endpoint| !endpoint.is_disabled);
        self.seen.retain(|(id, _), _| endpoints.iter().any(|endpoint| endpoint.id == *id));
        for endpoint in &endpoints {
            if !self.busy.contains(&endpoint.id) && endpoint.due(self.webhooks.clock.now()).is_some() {
                self.start_attempt(endpoint.id.clone());
            }
            for chain in self.webhooks.ledgers.chains().all() {
                let key = (endpoint.id.clone(), chain.partition);
                let seen = self.seen.get(&key).copied();
                if let Some(height) = self.webhooks.collect(endpoint, &chain, seen).await? {
                    self.seen.insert(key, height);
                }
            }
        }
        Ok(pause)
    }

    fn start_attempt(&mut self, id: String) {
        let webhooks = Arc::clone(&self.webhooks);
        self.busy.push(id.clone());
        self.attempts.spawn(async move {
            match caught(webhooks.attempt_due(&id)).await {
                Some(Ok(())) => {}
                Some(Err(problem)) if problem.status() == 404 => {} // removed meanwhile
                failed => {
                    warn!(webhook = %id, ?failed, "an attempt at a webhook cannot be noted; it will be tried again");
                    sleep(IDLE_INTERVAL).await;
                }
            }
            id
        });
    }
}
