//! The topology and usage counters that Redis reports.

use std::collections::BTreeMap;

use serde::Serialize;

/// One server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ServerStatus {
    /// Its identity in the cluster.
    pub id: String,
    /// Where clients reach it.
    pub host: String,
    /// Its port.
    pub port: u16,
    /// `master` or `replica`.
    pub role: String,
    /// `online`, `loading`, or a version-dependent word for failed, as seen by the queried server.
    pub health: String,
    /// Its replication offset.
    pub offset: i64,
}

impl ServerStatus {
    pub(super) fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }
}

/// A master with its replicas.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShardStatus {
    /// First and last slot of each range.
    pub slots: Vec<(u16, u16)>,
    /// Its servers.
    pub servers: Vec<ServerStatus>,
}

impl ShardStatus {
    /// The master that is not known to have failed.
    #[must_use]
    pub fn master(&self) -> Option<&ServerStatus> {
        self.servers.iter().find(|server| server.role == "master" && server.health == "online")
    }

    /// Number of slots.
    #[must_use]
    pub fn slot_count(&self) -> u32 {
        self.slots.iter().map(|(first, last)| u32::from(last.saturating_sub(*first)) + 1).sum()
    }
}

/// The shards of a cluster; a single server is one shard of all slots.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Topology {
    /// The shards, by their first slot.
    pub shards: Vec<ShardStatus>,
}

/// A master's usage counters since it started.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Usage {
    /// Its `HOST:PORT`.
    pub address: String,
    /// Commands from clients and scripts, by name.
    pub commands: BTreeMap<String, u64>,
    /// Bytes received, replication not counted.
    pub bytes_in: u64,
    /// Bytes sent, replication not counted.
    pub bytes_out: u64,
}

impl Usage {
    pub(super) fn parse(address: String, info: &str) -> Self {
        let mut usage = Self { address, commands: BTreeMap::new(), bytes_in: 0, bytes_out: 0 };
        for line in info.lines() {
            let Some((name, value)) = line.trim().split_once(':') else { continue };
            if let Some(command) = name.strip_prefix("cmdstat_") {
                let calls = value.split(',').find_map(|field| field.strip_prefix("calls=")?.parse().ok());
                usage.commands.insert(command.to_owned(), calls.unwrap_or(0));
            } else if name == "total_net_input_bytes" {
                usage.bytes_in = value.parse().unwrap_or(0);
            } else if name == "total_net_output_bytes" {
                usage.bytes_out = value.parse().unwrap_or(0);
            }
        }
        usage
    }
}

impl Topology {
    /// The shard of a slot.
    #[must_use]
    pub fn shard_of(&self, slot: u16) -> Option<&ShardStatus> {
        self.shards.iter().find(|shard| shard.slots.iter().any(|(first, last)| (*first..=*last).contains(&slot)))
    }

    /// The number of slots that have an online master.
    #[must_use]
    pub fn slots_served(&self) -> u32 {
        self.shards.iter().filter(|shard| shard.master().is_some()).map(ShardStatus::slot_count).sum()
    }
}
