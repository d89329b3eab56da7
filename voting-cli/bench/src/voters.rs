//! Benchmarks whole voters: each opens a link on a connection of its own, has a key certified, casts a sealed ballot and verifies
//! the receipt.

use std::hint::black_box;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use serde::Serialize;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};
use voting_client::office::Invitation;
use voting_client::{Client, Draft};
use voting_core::Canonical as _;
use voting_core::ballot::SignedBallot;
use voting_core::election::Charter;
use voting_core::ids::Digest;
use voting_core::sealed::SealVerifier;

use crate::bench::{Bench, temporary_folder};
use crate::check::time_check;
use crate::error::{Result, failed};
use crate::figures::{Measurement, median, medians};
use crate::gateways::wait_until_open;
use crate::site::{Layout, Site};
use crate::usage::Usage;
use crate::voter_part::{Form, VoterPart};

/// The yardstick is the fastest of this many verifications.
const VERIFICATIONS: usize = 50;

/// The cost of one voter in one part of the benchmark.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct VoterFigures {
    /// How the server was run.
    pub layout: Layout,
    /// What the ballots held.
    pub form: Form,
    /// The average number of voters who arrived in a second, or `None` for a burst.
    pub arrivals_per_second: Option<u32>,
    /// The rate, and the time from opening the link to the verified receipt.
    pub voting: Measurement,
    /// The processor time of all the server's processes, with what they use when idle.
    pub server_ms: f64,
    /// The part of that which goes to checking that the store has lost no change to the voter's entry.
    pub check_ms: f64,
    /// The processor time of the client.
    pub client_ms: f64,
    /// The yardstick for those: verifying the ballot's proofs once, alone.
    pub verification_ms: f64,
    /// The growth of the server's files.
    pub disk_bytes: f64,
    /// The yardstick for that: the size of the signed ballot.
    pub ballot_bytes: usize,
    /// The resident memory of all the server's processes at the end.
    pub server_memory_mb: f64,
    /// The sum of their peaks since they started, if the system reports those.
    pub server_peak_memory_mb: Option<f64>,
}

impl Bench {
    /// Measures whole voters against processes of `program`, the command `voting`. Each part has a new server.
    ///
    /// `voters` arrive at 50 a second and in a burst, and a tenth as many in a trickle. A last burst has ten times as many. The
    /// server's time is that of all processes which this one has started, so start no others meanwhile.
    pub async fn voters(&self, program: &Path, layout: Layout, voters: usize) -> Result<Vec<VoterFigures>> {
        self.voter_parts(program, layout, voters, VoterPart::ALL).await
    }

    /// Like [`Self::voters`], for these parts only. The runs alternate between them, so that a busy spell affects them all.
    pub async fn voter_parts(
        &self,
        program: &Path,
        layout: Layout,
        voters: usize,
        parts: &[VoterPart],
    ) -> Result<Vec<VoterFigures>> {
        let mut measured = vec![Vec::new(); parts.len()];
        for _ in 0..self.runs.max(1) {
            for (part, runs) in parts.iter().zip(&mut measured) {
                let (form, rate, voters) = part.load(voters);
                let folder = temporary_folder()?;
                let site = Site::start(self, program, layout, folder.path()).await?;
                let load = rate.map_or_else(|| "in a burst".to_owned(), |rate| format!("at {rate} a second"));
                self.step(&format!("{voters} voters {load} …"));
                runs.push(self.measure_voters(site, folder.path(), (layout, form), rate, voters).await?);
            }
        }
        let mut figures: Vec<_> = measured.iter().filter_map(|runs| VoterFigures::median_of(runs)).collect();
        share_fastest_verification(&mut figures);
        self.step("checks of the roll …");
        let check = time_check(layout).await?;
        for part in &mut figures {
            part.check_ms = check.as_secs_f64() * 1e3;
        }
        Ok(figures)
    }

    async fn measure_voters(
        &self,
        site: Site,
        folder: &Path,
        (layout, form): (Layout, Form),
        rate: Option<u32>,
        voters: usize,
    ) -> Result<VoterFigures> {
        let draft = Draft::new("Benchmark").question(form.question()).secret_ballots().members_only();
        let election = site.admin.office().create(draft).await.map_err(failed)?;
        election.enrol((0..voters).map(|voter| format!("member-{voter}@example.org"))).await.map_err(failed)?;
        election.open().await.map_err(failed)?;
        let invitations = election.invitations().await.map_err(failed)?;
        let first = invitations.first().ok_or_else(|| failed("there are no voters"))?;
        for gateway in &site.gateways {
            let member = Client::new(gateway).map_err(failed)?.with_link(first).await.map_err(failed)?;
            wait_until_open(member.client(), election.id(), 0).await?;
        }
        let verifier = verifier_for(&site.gateways[0], first).await?;

        let (before, started) = (Usage::now(folder)?, Instant::now());
        let (room, mut voting, mut due) = (Arc::new(Semaphore::new(self.http_in_flight)), JoinSet::new(), started);
        for (number, (invitation, gateway)) in invitations.into_iter().zip(site.gateways.iter().cycle()).enumerate() {
            due += rate.map_or(Duration::ZERO, |rate| gap_before(number, rate));
            sleep_until(due).await;
            let (place, gateway) = (Arc::clone(&room).acquire_owned().await.map_err(failed)?, gateway.clone());
            voting.spawn(async move {
                let (_place, arrived) = (place, Instant::now());
                let voter = Client::new(gateway)?.with_link(invitation).await?;
                voter.cast([form.choice(number)]).await.map(|vote| (arrived.elapsed(), vote))
            });
        }
        let votes = voting.join_all().await.into_iter().collect::<Result<Vec<_>, _>>().map_err(failed)?;
        let (took, after) = (started.elapsed(), Usage::now(folder)?);
        drop(site); // a server that is still busy would slow the yardstick down, and so flatter its own ratio

        let mut heights: Vec<_> = votes.iter().map(|(_, vote)| vote.recorded.height).collect();
        heights.sort_unstable();
        heights.dedup();
        let (ballot, latencies) = (&votes[0].1.ballot, votes.iter().map(|(latency, _)| *latency).collect());
        let ms_per_voter = |time: Duration| time.as_secs_f64() * 1e3 / voters as f64;
        Ok(VoterFigures {
            layout,
            form,
            arrivals_per_second: rate,
            voting: Measurement::of("whole voters", self.http_in_flight, took, latencies, heights.len() as u64),
            server_ms: ms_per_voter(after.server_time.saturating_sub(before.server_time)),
            check_ms: 0.0, // measured once, for all parts
            client_ms: ms_per_voter(after.own_time.saturating_sub(before.own_time)),
            verification_ms: time_verification(&verifier, ballot)?.as_secs_f64() * 1e3,
            disk_bytes: after.disk.saturating_sub(before.disk) as f64 / voters as f64,
            ballot_bytes: ballot.to_canonical().len(),
            server_memory_mb: after.server_memory as f64 / 1e6,
            server_peak_memory_mb: after.server_peak_memory.map(|bytes| bytes as f64 / 1e6),
        })
    }
}

impl VoterFigures {
    /// Returns the median of every figure, beside the fastest yardstick.
    fn median_of(runs: &[Self]) -> Option<Self> {
        let first = runs.first()?;
        let of = |figure: fn(&Self) -> f64| median(runs.iter().map(figure).collect());
        let voting: Vec<_> = runs.iter().map(|run| vec![run.voting.clone()]).collect();
        let peaks: Option<Vec<_>> = runs.iter().map(|run| run.server_peak_memory_mb).collect();
        Some(Self {
            voting: medians(&voting).pop()?,
            server_ms: of(|run| run.server_ms),
            client_ms: of(|run| run.client_ms),
            verification_ms: runs.iter().map(|run| run.verification_ms).fold(f64::INFINITY, f64::min),
            disk_bytes: of(|run| run.disk_bytes),
            server_memory_mb: of(|run| run.server_memory_mb),
            server_peak_memory_mb: peaks.map(median),
            ..first.clone()
        })
    }
}

/// Returns the time between two voters who arrive independently of each other. It is the same in every run.
fn gap_before(voter: usize, rate: u32) -> Duration {
    let [a, b, c, d, ..] = Digest::of_parts("voting/bench-arrival/v1", &[&(voter as u64).to_le_bytes()]).0;
    let uniform = (f64::from(u32::from_le_bytes([a, b, c, d])) + 0.5) / 2f64.powi(32);
    Duration::from_secs_f64(-uniform.ln() / f64::from(rate))
}

async fn verifier_for(gateway: &str, invitation: &Invitation) -> Result<SealVerifier> {
    let voter = Client::new(gateway).map_err(failed)?.with_link(invitation).await.map_err(failed)?;
    let booth = voter.booth().await.map_err(failed)?;
    let election = booth.election();
    let (definition, sealed) =
        election.definition.clone().zip(election.sealed.as_ref()).ok_or_else(|| failed("there is no key"))?;
    let contests = Charter { definition, terms: booth.terms().clone() }.sealed_contests().map_err(failed)?;
    SealVerifier::new(sealed.hash(), &sealed.key, contests).map_err(failed)
}

fn time_verification(verifier: &SealVerifier, signed: &SignedBallot) -> Result<Duration> {
    (0..VERIFICATIONS).try_fold(Duration::MAX, |best, _| {
        let started = Instant::now();
        verifier.verify(black_box(&signed.ballot)).map_err(failed)?;
        Ok(best.min(started.elapsed()))
    })
}

/// Gives all parts with the same form one yardstick. A busy spell of the machine slows the verification down, which would
/// flatter that part's ratio.
fn share_fastest_verification(figures: &mut [VoterFigures]) {
    for form in [Form::Summed, Form::Ranked] {
        let parts: Vec<_> = figures.iter_mut().filter(|part| part.form == form).collect();
        let fastest = parts.iter().map(|part| part.verification_ms).fold(f64::INFINITY, f64::min);
        for part in parts {
            part.verification_ms = fastest;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn voters_arrive_at_the_rate_and_irregularly() {
        let gaps: Vec<_> = (0..5_000).map(|voter| gap_before(voter, 50)).collect();
        assert!((95..105).contains(&gaps.iter().sum::<Duration>().as_secs()));
        let short = gaps.iter().filter(|gap| **gap < Duration::from_millis(2)).count();
        assert!((400..560).contains(&short), "{short}");
    }
}
