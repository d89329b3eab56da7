//! Collects the status of a network's processes, from Redis and from a gateway.

use std::collections::BTreeMap;
use std::path::Path;

use voting_client::Client;
use voting_client::api::{HealthModel, NetworkStatus};
use voting_cluster::deploy::survey::{Survey, SurveyError};
use voting_cluster::deploy::{ClusterSettings, Overrides};
use voting_cluster::membership::{Build, Heartbeat};

use crate::clocks::{self, Clock};
use crate::configured::Settings;
use crate::finding::Finding;
use crate::server::anonymous;
use crate::versions::Versions;

/// The status of each process, by name.
pub(crate) struct Processes {
    pub(crate) versions: Versions,
    pub(crate) heartbeats: BTreeMap<String, Heartbeat>,
    clocks: BTreeMap<String, Clock>,
}

impl Processes {
    pub(crate) fn new(ours: Build) -> Self {
        Self { versions: Versions::new(ours), heartbeats: BTreeMap::new(), clocks: BTreeMap::new() }
    }

    /// Reads heartbeats and versions from Redis, and checks that all authorities are present.
    pub(crate) async fn ask_redis(&mut self, config: &Path, may_refuse_writes: bool) -> Result<Finding, SurveyError> {
        let network = Survey::read(&ClusterSettings::load(config, &Overrides::default())?).await?;
        for announcement in network.announcements().await? {
            self.versions.note(&announcement.name, Some(announcement.build));
        }
        let mut absent = Vec::new();
        for listed in network.heartbeats {
            let Some(heartbeat) = listed.heartbeat else {
                absent.push(listed.name);
                continue;
            };
            self.versions.note(&listed.name, None);
            self.clocks.insert(listed.name.clone(), Clock::from(&heartbeat.clock));
            self.heartbeats.insert(listed.name, heartbeat);
        }
        let found =
            format!("{} of {} are heard of, a quorum is {}", self.heartbeats.len(), network.epoch.len(), network.epoch.quorum);
        if absent.is_empty() {
            return Ok(Finding::good("authorities", found));
        }
        if may_refuse_writes {
            let fix = "fix Redis first, and then look again: it may be refusing the heartbeats of authorities that are running";
            return Ok(Finding::bad("authorities", found, fix));
        }
        Ok(Finding::bad("authorities", found, format!("start {}, or run `voting doctor --config FILE` there", absent.join(", "))))
    }

    /// Adds a gateway's view. Ignores errors, which other checks report.
    pub(crate) async fn ask_gateway(&mut self, client: &Client, settings: Option<&Settings>) {
        let Ok(status) = anonymous(client, "/network/status").fetch::<NetworkStatus>().await else { return };
        if status.gateway.is_empty() {
            return;
        }
        if matches!(settings, Some(Settings::Serve(_))) {
            if let Ok(build) = anonymous(client, "/version").fetch::<Build>().await {
                self.versions.note("the server", Some(build));
            }
        } else if !self.heartbeats.is_empty() {
            // The gateway and Redis both run, so Redis already has its version unless it is too old to announce one.
            self.versions.note(&status.gateway, None);
        }
        self.clocks.insert(status.gateway, status.clock.into());
        let alive = status.authorities.into_iter().filter(|authority| authority.health == HealthModel::Alive);
        self.clocks.extend(alive.filter_map(|authority| Some((authority.name, authority.clock?.into()))));
    }

    pub(crate) fn findings(&self) -> impl Iterator<Item = Finding> {
        self.versions.finding().into_iter().chain(clocks::finding(&self.clocks))
    }
}
