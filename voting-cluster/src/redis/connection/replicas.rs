//! Waits until a replica has a write that cannot be rebuilt.
//!
//! ```text
//!  the write ─▶ the shared connection ───────────────────────────────────▶ master ─▶ replica
//!  its marker ─▶ one task for each master ─▶ PEXPIRE marker … WAIT 1 500 ──┘
//! ```
//!
//! `WAIT` blocks its connection, and covers only that connection's writes. The cluster driver also sends it to every master. On the
//! shared connection it would hold up ballots, so each master gets a connection for this alone. There we touch the marker that
//! the write has left. That shows that this master has the write, and a replica that has the touch has all that came before it.
//!
//! For a while after a master's replicas have failed to answer, writers do not wait for them. The task goes on asking, and so notices their return.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use ::redis::aio::MultiplexedConnection;
use ::redis::{ConnectionInfo, FromRedisValue as _, RedisResult, Value};
use parking_lot::Mutex;
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, timeout};
use tracing::warn;
use voting_core::seams::{StoreError, StoreKey};

use super::{Redis, is_transient, open_first};
use crate::redis::info::info;
use crate::redis::{ServerStatus, Topology, slot_of};

/// The timeout of `WAIT`. It must be shorter than the connection's timeout for a response.
const WAIT_MS: u64 = 500;
/// The longest that a writer waits, which includes finding the master and connecting to it.
const PATIENCE: Duration = Duration::from_secs(1);
/// How long writers skip the wait after it was in vain. Later on, the replica may be back without anybody having asked.
const SKIP_FOR: Duration = Duration::from_secs(10);
/// The most writes that share one `WAIT`.
const MAX_GROUP: usize = 1_000;

/// The last topology, until a master's task finds it outdated.
type KnownTopology = Arc<Mutex<Option<Arc<Topology>>>>;

/// Which writes wait, and the way to each master's task.
#[derive(Default)]
pub(super) struct Replicas {
    rule: OnceLock<fn(&StoreKey) -> bool>,
    topology: KnownTopology,
    masters: Mutex<HashMap<String, Master>>,
}

#[derive(Clone)]
struct Master {
    /// Unbounded, because the task drops a whole group at least every few seconds, whatever the master does.
    requests: mpsc::UnboundedSender<Request>,
    /// When the task last asked, if that was in vain.
    unanswered_at: Arc<Mutex<Option<Instant>>>,
}

struct Request {
    marker: String,
    lifetime: Duration,
    reply: oneshot::Sender<Outcome>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Outcome {
    /// A replica has the write, or the log says that none answers.
    Settled,
    /// The master lacks the write: it has taken over from the one that accepted it.
    Lost,
    /// This server no longer has the slot.
    Misdirected,
}

impl Redis {
    /// Makes the stores on this connection wait for a replica after they write a key for which `rule` holds. The first rule stays.
    #[doc(hidden)]
    pub fn await_replicas_for(&self, rule: fn(&StoreKey) -> bool) {
        self.0.replicas.rule.get_or_init(|| rule);
    }

    pub(crate) fn awaits_replicas_for(&self, key: &StoreKey) -> bool {
        self.0.replicas.rule.get().is_some_and(|rule| rule(key))
    }

    /// Waits briefly until a replica has the write that left `marker`, which then lives for `lifetime`.
    ///
    /// # Errors
    /// Only if the write is known to be lost.
    pub(crate) async fn replicate(&self, marker: &str, lifetime: Duration) -> Result<(), StoreError> {
        let asking = async {
            let mut outcome = self.ask_master(marker, lifetime).await;
            if outcome == Outcome::Misdirected {
                outcome = self.ask_master(marker, lifetime).await;
            }
            outcome
        };
        match timeout(PATIENCE, asking).await {
            Ok(Outcome::Settled) => {}
            Ok(Outcome::Lost) => {
                return Err(StoreError::Unavailable("Redis has lost the write that it had just accepted".to_owned()));
            }
            Ok(Outcome::Misdirected) | Err(_) => warn!("no Redis replica has acknowledged a write; a failover now could lose it"),
        }
        Ok(())
    }

    async fn ask_master(&self, marker: &str, lifetime: Duration) -> Outcome {
        let Some(master) = self.master_of(marker).await else {
            *self.0.replicas.topology.lock() = None;
            return Outcome::Misdirected;
        };
        let is_unanswered = master.unanswered_at.lock().is_some_and(|at| at.elapsed() < SKIP_FOR);
        let (reply, outcome) = oneshot::channel();
        let _ = master.requests.send(Request { marker: marker.to_owned(), lifetime, reply }); // a failure drops `reply`
        if is_unanswered {
            return Outcome::Settled;
        }
        outcome.await.unwrap_or(Outcome::Misdirected)
    }

    /// Returns the way to the task for a key's master, and starts that task if necessary.
    async fn master_of(&self, key: &str) -> Option<Master> {
        let known = self.0.replicas.topology.lock().clone();
        let topology = match known {
            Some(topology) => topology,
            None => {
                let topology = Arc::new(self.topology().await.ok()?);
                *self.0.replicas.topology.lock() = Some(Arc::clone(&topology));
                topology
            }
        };
        let server = topology.shard_of(slot_of(key))?.master()?;
        let mut masters = self.0.replicas.masters.lock();
        // A task ends with the runtime that started it.
        if let Some(master) = masters.get(&server.address())
            && !master.requests.is_closed()
        {
            return Some(master.clone());
        }
        let master = self.start_task(server);
        masters.insert(server.address(), master.clone());
        Some(master)
    }

    fn start_task(&self, server: &ServerStatus) -> Master {
        let (requests, incoming) = mpsc::unbounded_channel();
        let unanswered_at = Arc::new(Mutex::new(None));
        let task = Task {
            name: server.address(),
            addresses: self.addresses_of(server),
            link: None,
            unanswered_at: Arc::clone(&unanswered_at),
            topology: Arc::clone(&self.0.replicas.topology),
        };
        tokio::spawn(task.run(incoming));
        Master { requests, unanswered_at }
    }
}

/// Asks one master. It ends when the last handle on Redis is dropped.
struct Task {
    name: String,
    addresses: Vec<ConnectionInfo>,
    link: Option<MultiplexedConnection>,
    unanswered_at: Arc<Mutex<Option<Instant>>>,
    topology: KnownTopology,
}

impl Task {
    async fn run(mut self, mut incoming: mpsc::UnboundedReceiver<Request>) {
        let mut group = Vec::new();
        while incoming.recv_many(&mut group, MAX_GROUP).await > 0 {
            let was_connected = self.link.is_some();
            let mut asked = self.ask(&group).await;
            // Servers and firewalls close idle connections.
            if was_connected && asked.as_ref().is_err_and(|error| error.is_io_error() && !error.is_timeout()) {
                asked = self.ask(&group).await;
            }
            let outcomes = asked.unwrap_or_else(|error| {
                self.note(Some(error.to_string()));
                vec![if is_transient(&error) { Outcome::Misdirected } else { Outcome::Settled }; group.len()]
            });
            if outcomes.contains(&Outcome::Misdirected) {
                *self.topology.lock() = None;
                // Without a cluster, the same address may now lead to the new master.
                self.link = None;
            }
            for (request, outcome) in group.drain(..).zip(outcomes) {
                let _ = request.reply.send(outcome); // the writer may have gone on
            }
        }
    }

    /// Returns an outcome for each request. The connection is kept only if it worked.
    async fn ask(&mut self, group: &[Request]) -> RedisResult<Vec<Outcome>> {
        let mut link = match self.link.take() {
            Some(link) => link,
            None => open_first(&self.addresses, None).await?,
        };
        let has_replica = info(&mut link, "replication").await?.field("connected_slaves") != Some("0");
        let mut commands = ::redis::pipe();
        for request in group {
            commands.cmd("PEXPIRE").arg(&request.marker).arg(request.lifetime.as_millis().to_string());
        }
        if has_replica {
            commands.cmd("WAIT").arg(1).arg(WAIT_MS);
        }
        let mut answers: Vec<Value> = commands.ignore_errors().query_async(&mut link).await?;
        self.link = Some(link);
        let waited = if has_replica { answers.pop() } else { None };
        let mut outcomes = Vec::new();
        for touched in answers {
            outcomes.push(match number(touched) {
                Ok(0) => Outcome::Lost,
                Ok(_) => Outcome::Settled,
                Err(error) if is_transient(&error) => Outcome::Misdirected,
                Err(error) => return Err(error),
            });
        }
        if outcomes.contains(&Outcome::Settled) {
            self.note(match waited.map(number) {
                None => Some("it has no replica".to_owned()),
                Some(Ok(0)) => Some(format!("no replica has answered within {WAIT_MS} ms")),
                Some(Ok(_)) => None,
                Some(Err(error)) => Some(error.to_string()),
            });
        }
        Ok(outcomes)
    }

    /// Notes why writes go unacknowledged, or that they no longer do. Only a change is logged.
    fn note(&self, reason: Option<String>) {
        let before = std::mem::replace(&mut *self.unanswered_at.lock(), reason.is_some().then(Instant::now));
        if before.is_some() == reason.is_some() {
            return;
        }
        let master = &self.name;
        match reason {
            Some(reason) => {
                warn!(%master, %reason, "writes to Redis go on without a replica; if this master fails, they can be lost")
            }
            None => tracing::info!(%master, "a Redis replica acknowledges writes again"),
        }
    }
}

fn number(answer: Value) -> RedisResult<i64> {
    Ok(i64::from_redis_value(answer.extract_error()?)?)
}
