//! Benchmarks authorities in this process: on their queue, and through a gateway.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures_util::{StreamExt as _, stream};
use serde::Serialize;
use tokio::net::TcpListener;
use voting_cluster::embedded::{Embedded, EmbeddedConfig};
use voting_core::entry::Entry;
use voting_gateway::{Backend, GatewayState, Server};

use crate::bench::Bench;
use crate::error::{BenchError, Result, failed};
use crate::etcd;
use crate::figures::Measurement;
use crate::gateways::{cast_over_http, local_config};
use crate::machine::Machine;
use crate::testbed::{BallotKind, LIGHT_VOTES, Testbed, prepare, summarize};

/// The name of the part that signatures limit most.
const IN_PROCESS: &str = "in process, full load";
const OVER_HTTP: &str = "over HTTP, full load";
/// Limits the sealed votes, because sealing them takes longer than casting them.
const SEALED_VOTES: usize = 5_000;

/// The figures of a network in this process.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct EmbeddedFigures {
    /// The machine's own limits.
    pub machine: Machine,
    /// Number of authorities.
    pub authorities: usize,
    /// The medians of each part.
    pub parts: Vec<Measurement>,
    /// Share of all cores spent on verifying each signature once, in batches, at the measured rate.
    pub verification_share_in_process: f64,
}

impl Bench {
    /// Measures authorities in this process, with their ledgers on disk: open and sealed votes, directly and over HTTP.
    pub async fn embedded(&self) -> Result<EmbeddedFigures> {
        let machine = self.begin()?;
        let parts = self.repeat(async |folder| measure(self, folder).await).await?;
        let votes_per_second = parts.iter().find(|part| part.name == IN_PROCESS).map_or(0.0, |full| full.votes_per_second);
        let capacity = machine.batched_verifications_per_second_and_core * machine.cores as f64;
        let verification_share_in_process = votes_per_second / capacity;
        Ok(EmbeddedFigures { machine, authorities: self.authorities, parts, verification_share_in_process })
    }

    /// Like [`Self::embedded`], but measures only the full load over HTTP, on a network that has done nothing else.
    pub async fn http(&self) -> Result<Vec<Measurement>> {
        if self.etcd {
            etcd::require()?;
        }
        self.repeat(async |folder| {
            let network = start_network(self, folder).await?;
            let (server, gateways) = start_gateway(&network).await?;
            self.step(&format!("over HTTP: {} votes …", self.votes));
            let full =
                cast_over_http(&Testbed::of(&network), OVER_HTTP, &gateways, 3, self.votes, self.http_in_flight, None).await?;
            server.shutdown().await.map_err(failed)?;
            network.shutdown().await.map_err(failed)?;
            Ok(vec![full])
        })
        .await
    }
}

async fn start_network(bench: &Bench, folder: &Path) -> Result<Embedded> {
    let config = EmbeddedConfig {
        data: Some(folder.join("network")),
        authorities: Some(bench.authorities),
        leader: bench.leader,
        ..EmbeddedConfig::default()
    };
    Embedded::start(config).await.map_err(|error| BenchError::Authorities(Box::new(error)))
}

/// Returns a gateway of the network, and its address.
async fn start_gateway(network: &Embedded) -> Result<(Server, [String; 1])> {
    let listener = TcpListener::bind(("127.0.0.1", 0)).await.map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    let server = Server::run(GatewayState::new(Backend::of(network), local_config()), Some(listener));
    Ok((server, [format!("http://{address}")]))
}

async fn measure(bench: &Bench, folder: &Path) -> Result<Vec<Measurement>> {
    let network = start_network(bench, folder).await?;
    let votes = bench.votes;
    bench.step(&format!("light load: {LIGHT_VOTES} votes, one after the other …"));
    let light = in_process(&network, "in process, light load", 1, LIGHT_VOTES, 1, BallotKind::Open).await?;
    bench.step(&format!("full load: {votes} votes …"));
    let full = in_process(&network, IN_PROCESS, 2, votes, bench.in_flight, BallotKind::Open).await?;
    let sealed = votes.min(SEALED_VOTES);
    bench.step(&format!("full load: {sealed} sealed votes …"));
    let sealed = in_process(&network, "in process, sealed", 4, sealed, bench.in_flight, BallotKind::Sealed).await?;
    bench.step(&format!("over HTTP: {votes} votes …"));
    let [http, half] = over_http(&network, votes, bench.http_in_flight).await?;

    network.shutdown().await.map_err(failed)?;
    Ok(vec![light, full, http, sealed, half])
}

async fn in_process(
    network: &Embedded,
    name: &'static str,
    number: u8,
    votes: usize,
    in_flight: usize,
    ballots: BallotKind,
) -> Result<Measurement> {
    let testbed = Arc::new(Testbed::of(network));
    let (id, ballots) = prepare(&testbed, number, votes, ballots).await?;
    let first_block = testbed.replica.state().height().0;
    let started = Instant::now();
    let latencies: Vec<Result<Duration>> = stream::iter(ballots)
        .map(|ballot| {
            let testbed = Arc::clone(&testbed);
            async move {
                let submitted = Instant::now();
                testbed.finalize(&Entry::Cast(ballot)).await?;
                Ok(submitted.elapsed())
            }
        })
        .buffer_unordered(in_flight)
        .collect()
        .await;
    let took = started.elapsed();
    let latencies = latencies.into_iter().collect::<Result<Vec<_>>>()?;
    summarize(&testbed.replica, name, id, in_flight, took, first_block, latencies).await
}

/// Measures full load, and then half that rate.
async fn over_http(network: &Embedded, votes: usize, in_flight: usize) -> Result<[Measurement; 2]> {
    let testbed = Testbed::of(network);
    let (server, gateways) = start_gateway(network).await?;
    let full = cast_over_http(&testbed, OVER_HTTP, &gateways, 3, votes, in_flight, None).await?;
    let pace = Duration::from_secs_f64(2.0 / full.votes_per_second);
    let half = cast_over_http(&testbed, "over HTTP, half load", &gateways, 5, votes / 2, in_flight, Some(pace)).await?;
    server.shutdown().await.map_err(failed)?;
    Ok([full, half])
}
