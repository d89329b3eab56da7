//! Every member votes, while a Redis primary and an authority are killed and started again.

use std::sync::Arc;
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use tokio::task::JoinSet;
use tokio::time::sleep;
use voting_client::api::NetworkStatus;
use voting_client::{BallotHash, Client, Error, Notice, Vote};
use voting_core::state::Position;

use super::bundle::Confirmed;
use super::deployment::{Deployment, FAILING_AUTHORITY};
use super::members::choices;
use super::setbacks::Setbacks;
use crate::bench::Bench;
use crate::error::{Result, failed};

/// At most this share of the voters is in flight, so that some finish between two faults even in a small election.
const MAX_IN_FLIGHT_PERCENT: usize = 10;
/// A voter's pause before trying again.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// A voter gives up after this long. It is as long as the client waits for a ballot's outcome.
const VOTER_TIMEOUT: Duration = Duration::from_secs(120);
const STATUS_INTERVAL: Duration = Duration::from_millis(500);
/// An authority whose height stays the same for this long does not catch up.
const STALL_TIMEOUT: Duration = Duration::from_secs(300);

/// What the voting has brought.
pub(super) struct Voted {
    pub(super) confirmed: Confirmed,
    pub(super) retries: Setbacks,
    pub(super) catch_up: Duration,
}

/// The voters who are under way, and the ballots of those who have finished.
struct Voters {
    in_flight: JoinSet<Result<(BallotHash, Position)>>,
    max_in_flight: usize,
    links: std::iter::Enumerate<std::vec::IntoIter<String>>,
    all: usize,
    gateways: Vec<String>,
    confirmed: Confirmed,
    retries: Arc<Mutex<Setbacks>>,
}

/// Returns once each link has a confirmed ballot, and the network is whole again.
pub(super) async fn vote(bench: &Bench, deployment: &mut Deployment, links: Vec<String>) -> Result<Voted> {
    let all = links.len();
    let mut voters = Voters {
        in_flight: JoinSet::new(),
        max_in_flight: bench.http_in_flight.min(all * MAX_IN_FLIGHT_PERCENT / 100),
        links: links.into_iter().enumerate(),
        all,
        gateways: deployment.gateways.clone(),
        confirmed: Confirmed::with_capacity(all),
        retries: Arc::default(),
    };
    let started = Instant::now();
    let report = |voters: &Voters, event: &str| {
        let seconds = started.elapsed().as_secs_f64();
        let retries = voters.retries.lock().count;
        bench.step(&format!("  {event} after {seconds:.1} s, {} ballots and {retries} retries", voters.confirmed.len()));
    };

    voters.admit_up_to(30).await?;
    let server = deployment.kill_redis_primary()?;
    report(&voters, "killed a Redis primary");

    voters.admit_up_to(45).await?;
    deployment.restart_redis(server)?;
    report(&voters, "started it again");

    voters.admit_up_to(60).await?;
    deployment.kill_authority()?;
    report(&voters, "killed an authority");

    voters.admit_up_to(75).await?;
    deployment.restart_authority();
    report(&voters, "started it again");

    let last_voters = async {
        voters.admit_up_to(100).await?;
        voters.wait_until_fewer_than(1).await
    };
    let catch_up = tokio::try_join!(wait_for_authority(&deployment.admin), last_voters)?.0;
    deployment.settle_redis();
    if voters.confirmed.len() != all {
        return Err(failed(format!("{all} voters have only {} distinct ballots", voters.confirmed.len())));
    }
    let retries = voters.retries.lock().clone();
    Ok(Voted { confirmed: voters.confirmed, retries, catch_up })
}

impl Voters {
    /// Lets voters begin, until this percentage of them has.
    async fn admit_up_to(&mut self, percent: usize) -> Result<()> {
        while self.all - self.links.len() < self.all * percent / 100 {
            self.wait_until_fewer_than(self.max_in_flight).await?;
            let Some((member, link)) = self.links.next() else { break };
            let gateway = self.gateways[member % self.gateways.len()].clone();
            self.in_flight.spawn(whole_voter(gateway, member, link, Arc::clone(&self.retries)));
        }
        Ok(())
    }

    async fn wait_until_fewer_than(&mut self, limit: usize) -> Result<()> {
        while self.in_flight.len() >= limit {
            let Some(finished) = self.in_flight.join_next().await else { break };
            let (hash, position) = finished.map_err(failed)??;
            self.confirmed.insert(hash, position);
        }
        Ok(())
    }
}

/// Opens a link on a new connection, casts the ballot and verifies the receipt.
async fn whole_voter(
    gateway: String,
    member: usize,
    link: String,
    retries: Arc<Mutex<Setbacks>>,
) -> Result<(BallotHash, Position)> {
    let noted = Arc::clone(&retries);
    let client = Client::new(gateway).map_err(failed)?.on_notice(move |notice| match notice {
        Notice::Resending(reason) => noted.lock().note(reason),
        Notice::Busy(_) => noted.lock().note("the gateway is busy"),
        _ => {}
    });
    let started = Instant::now();
    loop {
        // The client's wallet outlasts an attempt, so the next one sends the same ballot.
        match cast(&client, member, &link).await {
            Ok(vote) => return Ok((vote.hash(), Position { height: vote.recorded.height, index: vote.recorded.index })),
            Err(error) if may_pass(&error) && started.elapsed() < VOTER_TIMEOUT => retries.lock().note(error),
            Err(error) => {
                return Err(failed(format!("member {member} gave up after {} s: {error}", started.elapsed().as_secs())));
            }
        }
        sleep(RETRY_INTERVAL).await;
    }
}

async fn cast(client: &Client, member: usize, link: &str) -> voting_client::Result<Vote> {
    client.with_link(link).await?.cast(choices(member)).await
}

/// Whether opening the link again may help. A failover of Redis can lose the newest sessions.
fn may_pass(error: &Error) -> bool {
    error.is_transient() || error.problem().is_some_and(|problem| problem.status == 401)
}

/// Returns how long the authority takes from now to reach the height that the network has now.
async fn wait_for_authority(admin: &Client) -> Result<Duration> {
    let started = Instant::now();
    let mut goal = None;
    let mut reached = None;
    let mut moved_at = started;
    while moved_at.elapsed() < STALL_TIMEOUT {
        match admin.get::<NetworkStatus>("/network/status").await {
            Ok(status) => {
                let height = status.authorities.get(FAILING_AUTHORITY).and_then(|authority| authority.height);
                if height >= Some(*goal.get_or_insert(status.height)) {
                    return Ok(started.elapsed());
                }
                if height > reached {
                    reached = height;
                    moved_at = Instant::now();
                }
            }
            Err(error) if error.is_transient() => {}
            Err(error) => return Err(failed(error)),
        }
        sleep(STATUS_INTERVAL).await;
    }
    Err(failed(format!("the authority that was started again has not advanced for {} s", STALL_TIMEOUT.as_secs())))
}
