//! Casts votes through gateways.

use std::time::{Duration, Instant};

use rayon::prelude::*;
use voting_client::api::{CastBallot, ParsedElection};
use voting_client::{Client, json_body};
use voting_core::ElectionId;
use voting_core::ballot::SignedBallot;
use voting_core::election::Phase;
use voting_gateway::{Config, Limits};

use crate::error::{BenchError, Result, failed};
use crate::figures::Measurement;
use crate::load::{Endpoint, put_all};
use crate::testbed::{BallotKind, TIMEOUT, Testbed, prepare, summarize};

/// Returns the configuration of a gateway whose clients all have one address.
pub(crate) fn local_config() -> Config {
    let connections = voting_cluster::deploy::defaults::SERVER_CONNECTIONS;
    Config { limits: Limits { connections, connections_per_address: connections, ..Limits::default() }, ..Config::default() }
}

/// Casts votes over HTTP, at several gateways in turn. With `pace`, they are due at that interval.
pub(crate) async fn cast_over_http(
    testbed: &Testbed,
    name: &'static str,
    gateways: &[String],
    number: u8,
    votes: usize,
    in_flight: usize,
    pace: Option<Duration>,
) -> Result<Measurement> {
    let (id, ballots) = prepare(testbed, number, votes, BallotKind::Open).await?;
    let bodies = request_bodies(&ballots)?;
    wait_for_gateways(gateways, id, votes).await?;
    let servers = endpoints(gateways, id);

    let first_block = testbed.replica.state().height().0;
    let started = Instant::now();
    let latencies = put_all(&servers, bodies, in_flight, pace).await.map_err(BenchError::Http)?;
    let took = started.elapsed();
    summarize(&testbed.replica, name, id, in_flight, took, first_block, latencies).await
}

pub(crate) fn endpoints(gateways: &[String], election: ElectionId) -> Vec<Endpoint> {
    let address = |url: &String| url.strip_prefix("http://").unwrap_or(url).trim_end_matches('/').to_owned();
    gateways.iter().map(|url| Endpoint { address: address(url), path: format!("/votes/{election}") }).collect()
}

pub(crate) fn request_bodies(ballots: &[SignedBallot]) -> Result<Vec<String>> {
    ballots.par_iter().map(|ballot| Ok(json_body(&CastBallot::from(ballot)).map_err(failed)?.to_string())).collect()
}

/// Waits until every gateway sees the election open and all voters certified. Gateways lag slightly behind.
pub(crate) async fn wait_for_gateways(gateways: &[String], id: ElectionId, voters: usize) -> Result<()> {
    for gateway in gateways {
        wait_until_open(&Client::new(gateway).map_err(failed)?, id, voters).await?;
    }
    Ok(())
}

/// Like [`wait_for_gateways`], for the gateway of one client.
pub(crate) async fn wait_until_open(client: &Client, id: ElectionId, certified: usize) -> Result<()> {
    let is_ready = |election: &ParsedElection| election.phase == Phase::Open && election.full.certified == certified as u64;
    let started = Instant::now();
    loop {
        match client.election(id).await {
            Ok(shown) if is_ready(&shown.election) => return Ok(()),
            seen if started.elapsed() > TIMEOUT => {
                return Err(failed(format!("{} does not know the election: {seen:?}", client.address())));
            }
            _ => tokio::time::sleep(Duration::from_millis(20)).await,
        }
    }
}
