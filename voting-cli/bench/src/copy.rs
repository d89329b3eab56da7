//! Benchmarks what the continuous copy costs voters, with and without waiting for it.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use voting_cluster::deploy::CopySettings;
use voting_gateway::Server;
use voting_gateway::backup::copy::{CopyPlan, Creation, Place, PlaceError, RecoveryKey, open_place};

use crate::bench::Bench;
use crate::error::{Result, failed};
use crate::figures::Measurement;
use crate::gateways::{cast_over_http, local_config};
use crate::testbed::{LIGHT_VOTES, Testbed};

/// The name of the part that measures a server without a copy at full load.
pub const NO_COPY_PART: &str = "no copy";
/// The time of one request to a bucket in a nearby data centre.
const DISTANCE: Duration = Duration::from_millis(50);

/// One way of running a server, and the names of its two parts.
struct Variant {
    names: [&'static str; 2],
    /// Whether voters wait for the copy, and how long a write to it takes on top of the disk's time.
    copy: Option<(bool, Duration)>,
    /// How long a read takes. Only the fence reads, so without this time it costs nothing.
    read: Duration,
}

impl Variant {
    const fn new(names: [&'static str; 2], copy: Option<(bool, Duration)>, read: Duration) -> Self {
        Self { names, copy, read }
    }
}

const NEAR: Duration = Duration::ZERO;
const VARIANTS: [Variant; 5] = [
    Variant::new(["no copy, one at a time", NO_COPY_PART], None, NEAR),
    Variant::new(["copy 50 ms away, one at a time", "copy 50 ms away, full load"], Some((false, DISTANCE)), DISTANCE),
    Variant::new(["wait for a folder, one at a time", "wait for a folder, full load"], Some((true, NEAR)), NEAR),
    Variant::new(["wait for 50 ms away, one at a time", "wait for 50 ms away, full load"], Some((true, DISTANCE)), DISTANCE),
    Variant::new(["the same, fence free, one at a time", "the same, fence free, full load"], Some((true, DISTANCE)), NEAR),
];

impl Bench {
    /// Measures a server with and without a continuous copy, in a folder that also stands in for a distant bucket.
    pub async fn copy(&self) -> Result<Vec<Measurement>> {
        self.repeat(async |folder| {
            let mut parts = Vec::new();
            for (number, variant) in VARIANTS.iter().enumerate() {
                self.step(&format!("{} …", variant.names[1]));
                parts.extend(measure(variant, self, &folder.join(number.to_string())).await?);
            }
            Ok(parts)
        })
        .await
    }
}

async fn measure(variant: &Variant, bench: &Bench, folder: &Path) -> Result<[Measurement; 2]> {
    let data = folder.join("data");
    let mut builder = Server::builder().data(&data).listen(([127, 0, 0, 1], 0));
    builder = builder.configure(|config| config.limits = local_config().limits);
    if let Some((wait, distance)) = variant.copy {
        let key = RecoveryKey::generate().map_err(failed)?;
        let place = open_place(&CopySettings::to(folder.display().to_string()), &key).map_err(failed)?;
        let mut plan = CopyPlan::new(&data, Arc::new(Distant { place, distance, read: variant.read }), key);
        plan.wait = wait;
        builder = builder.copy(plan);
    }
    let server = builder.start().await.map_err(failed)?;
    let (network, address) = server.network().zip(server.address()).ok_or_else(|| failed("the server does not listen"))?;
    let (testbed, urls, [light, full]) = (Testbed::of(network), [format!("http://{address}")], variant.names);
    let light = cast_over_http(&testbed, light, &urls, 1, LIGHT_VOTES, 1, None).await?;
    let full = cast_over_http(&testbed, full, &urls, 2, bench.votes, bench.http_in_flight, None).await?;
    let (ended, monitor) = (network.clock().now(), server.copy_monitor().cloned());
    server.shutdown().await.map_err(failed)?;
    if monitor.is_some_and(|monitor| monitor.report(ended).complete_at.is_none_or(|at| at < ended)) {
        return Err(failed("the copy lacks some of the votes"));
    }
    Ok([light, full])
}

/// A place whose writes and reads take longer.
struct Distant {
    place: Arc<dyn Place>,
    distance: Duration,
    read: Duration,
}

#[async_trait]
impl Place for Distant {
    fn name(&self) -> &str {
        self.place.name()
    }

    async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<(), PlaceError> {
        if !self.distance.is_zero() {
            tokio::time::sleep(self.distance).await;
        }
        self.place.put(name, bytes).await
    }

    async fn get(&self, name: &str, limit: usize) -> Result<Option<Vec<u8>>, PlaceError> {
        if !self.read.is_zero() {
            tokio::time::sleep(self.read).await;
        }
        self.place.get(name, limit).await
    }

    async fn create(&self, name: &str, bytes: Vec<u8>) -> Result<Creation, PlaceError> {
        self.place.create(name, bytes).await
    }

    async fn list(&self) -> Result<Vec<String>, PlaceError> {
        self.place.list().await
    }

    async fn delete(&self, name: &str) -> Result<(), PlaceError> {
        self.place.delete(name).await
    }
}
