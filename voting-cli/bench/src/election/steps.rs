//! The steps of a whole election, as an organisation takes them.

use std::fs::File;
use std::io::Write as _;
use std::path::Path;
use std::time::Instant;

use voting_client::minutes::MinutesOptions;
use voting_client::office::{Election, MemberImport, VoterList};
use voting_client::{Phase, RollSource};
use voting_core::Canonical as _;

use super::deployment::{BACKUP, BUNDLE, Deployment};
use super::figures::{ElectionFigures, Role, StepFigures};
use super::mail_sink::MailSink;
use super::page::Page;
use super::{bundle, members, voting};
use crate::bench::Bench;
use crate::error::{BenchError, Result, failed};

/// Takes steps, and keeps their figures.
struct Steps<'a> {
    bench: &'a Bench,
    deployment: &'a mut Deployment,
    page: &'a Page,
    figures: Vec<StepFigures>,
}

pub(super) async fn hold_election(
    bench: &Bench,
    deployment: &mut Deployment,
    sink: &MailSink,
    voters: usize,
) -> Result<ElectionFigures> {
    bench.step(&format!("an election of {voters} voters …"));
    let admin = deployment.admin.clone();
    let genesis = admin.genesis().await.map_err(failed)?.digest().to_string();
    let election = admin.office().create(members::draft()).await.map_err(failed)?;
    let import = MemberImport::new(VoterList::csv(members::csv(voters)));
    let bundle = deployment.folder.join(BUNDLE);
    let page = Page::open(&admin, election.id());
    let mut steps = Steps { bench, deployment, page: &page, figures: Vec::new() };

    steps.take("import", async |_| admin.office().members().import_full(&import).await.map_err(failed)).await?;
    drop(import);
    steps.take("roll", async |_| election.fill_roll_full(&RollSource::members([])).await.map_err(failed)).await?;
    steps.take("opening", async |_| election.open().await.map_err(failed)).await?;
    page.show(Phase::Open);
    let links = steps.take("invitations", async |_| invite(&election, sink).await).await?;
    let voted = steps.take("voting", async |deployment| voting::vote(bench, deployment, links).await).await?;
    bench.step(&format!("  caught up in {:.1} s; the voters' retries: {}", voted.catch_up.as_secs_f64(), voted.retries));
    page.show(Phase::Closed);
    steps.take("count", async |_| count(&election).await).await?;
    page.show(Phase::Published);
    steps.take("minutes", async |_| minutes(&election).await).await?;
    steps.take("export", async |_| export(&election, &bundle).await).await?;
    let verify = ["verify", BUNDLE, "--genesis", &genesis];
    let findings = steps.take("verification", async |deployment| deployment.command(Role::Verifier, &verify).await).await?;
    bundle::check_ballots(&bundle, voted.confirmed)?;
    bundle::check_result(&findings, voters)?;
    steps.take("backup", async |deployment| back_up(deployment).await).await?;
    steps.take("erasure", async |_| erase(&election, voters).await).await?;

    Ok(ElectionFigures { voters, steps: steps.figures, retries: voted.retries, catch_up_seconds: voted.catch_up.as_secs_f64() })
}

impl Steps<'_> {
    /// Reports the step's figures at once, so that a run which fails later has still told something.
    async fn take<T>(&mut self, step: &'static str, work: impl AsyncFnOnce(&mut Deployment) -> Result<T>) -> Result<T> {
        self.deployment.meter.begin_step()?;
        let started = Instant::now();
        let outcome = work(self.deployment).await;
        let wall_seconds = started.elapsed().as_secs_f64();
        let roles = self.deployment.figures();
        let figures = roles.map(|roles| StepFigures { step, wall_seconds, roles, page: self.page.take_figures() });
        match &figures {
            Ok(figures) => self.bench.step(&figures.to_string()),
            Err(error) => self.bench.step(&format!("{step}: {error}")),
        }
        let outcome = outcome.map_err(|error| failed(format!("the step `{step}` failed after {wall_seconds:.0} s: {error}")))?;
        self.figures.push(figures?);
        Ok(outcome)
    }
}

/// Returns the links from the mails that have arrived.
async fn invite(election: &Election, sink: &MailSink) -> Result<Vec<String>> {
    let mailing = election.invite().await.map_err(failed)?;
    let delivery = election.wait_for_mailing(mailing.number).await.map_err(failed)?;
    if !delivery.is_complete() {
        let trouble = delivery.trouble.unwrap_or_else(|| "the mailing makes no progress".to_owned());
        return Err(failed(format!("{} invitations were sent, and {} were not: {trouble}", delivery.sent, delivery.unsent)));
    }
    sink.take_links()
}

async fn count(election: &Election) -> Result<()> {
    let progress = election.close().await.map_err(failed)?;
    progress.waits_for.map_or(Ok(()), |awaited| Err(failed(awaited)))
}

async fn minutes(election: &Election) -> Result<()> {
    let file = election.client().minutes(election.id(), &MinutesOptions::default()).await.map_err(failed)?;
    if file.starts_with(b"%PDF") { Ok(()) } else { Err(failed("the minutes are not a PDF")) }
}

async fn export(election: &Election, path: &Path) -> Result<()> {
    let mut download = election.export().await.map_err(failed)?;
    let mut file = File::create(path).map_err(BenchError::Folder)?;
    while let Some(piece) = download.chunk().await.map_err(failed)? {
        file.write_all(&piece).map_err(BenchError::Folder)?;
    }
    Ok(())
}

async fn back_up(deployment: &mut Deployment) -> Result<()> {
    let config = std::path::absolute(&deployment.gateway_config).map_err(failed)?.display().to_string();
    deployment.command(Role::Backup, &["backup", "create", "--config", &config, "-o", BACKUP]).await?;
    deployment.command(Role::Backup, &["backup", "verify", BACKUP]).await.map(drop)
}

async fn erase(election: &Election, voters: usize) -> Result<()> {
    let report = election.erase_full().await.map_err(failed)?.report.ok_or_else(|| failed("the erasure is not complete"))?;
    if report.voters != voters as u64 {
        return Err(failed(format!("{} of {voters} voters were erased", report.voters)));
    }
    Ok(())
}
