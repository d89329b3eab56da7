//! The background task that logs start and stop, the authorities' health, standstills, new epochs and each minute's refusals.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, MissedTickBehavior};
use voting_cluster::membership::Health;
use voting_cluster::shutdown;
use voting_gateway_base::audit::{AuditLog, Record};

use super::service::Monitor;

/// How often to check the network.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The period over which refusals are added up.
const REFUSAL_WINDOW: Duration = Duration::from_secs(60);

/// Runs until `stop` becomes true.
pub async fn watch(monitor: Arc<Monitor>, log: Arc<AuditLog>, mut stop: watch::Receiver<bool>) {
    let version = format!("version {}", env!("CARGO_PKG_VERSION"));
    log.record(vec![Record::new(monitor.clock.now(), "started", version)]).await;
    let (mut ticks, mut minute) = (tokio::time::interval(POLL_INTERVAL), Instant::now());
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut snapshot = NetworkSnapshot::default();
    let mut is_running = true;
    while is_running {
        is_running = tokio::select! {
            _ = ticks.tick() => true,
            () = shutdown::requested(&mut stop) => false,
        };
        monitor.check_standstill().await;
        let mut records = snapshot.changes(&monitor);
        if !is_running || minute.elapsed() >= REFUSAL_WINDOW {
            minute = Instant::now();
            records.extend(log.take_refusals());
        }
        if !is_running {
            records.push(Record::new(monitor.clock.now(), "stopped", "done"));
        }
        if !records.is_empty() {
            log.record(records).await;
        }
    }
}

/// The network's state at the previous check.
#[derive(Default)]
struct NetworkSnapshot {
    authorities: BTreeMap<String, Health>,
    epoch: Option<u32>,
    stands_still: bool,
}

impl NetworkSnapshot {
    fn changes(&mut self, monitor: &Monitor) -> Vec<Record> {
        let main = monitor.ledgers.chains().main();
        let (now, epoch) = (monitor.clock.now(), main.replica.state().epoch().number);
        // Several epochs may have begun since the previous check.
        let before = self.epoch.replace(epoch).unwrap_or(epoch);
        let mut records: Vec<_> = (before + 1..=epoch).map(|begun| Record::new(now, "epoch", format!("epoch {begun}"))).collect();
        let stands_still = monitor.undecided_since().is_some();
        if std::mem::replace(&mut self.stands_still, stands_still) != stands_still {
            records.push(Record::new(now, "deciding", if stands_still { "stopped" } else { "again" }));
        }
        for member in main.network.members() {
            if member.health == Health::Unknown {
                continue; // no heartbeat yet
            }
            if self.authorities.insert(member.name.clone(), member.health) != Some(member.health) {
                records.push(Record { about: Some(member.name), ..Record::new(now, "authority", member.health.to_string()) });
            }
        }
        records
    }
}
