//! The report of `voting bench --election`.

use serde::Serialize;
use voting_bench::{ElectionFigures, Growth};

use crate::output::table;

/// The aim for each step's time for a voter in the largest election, as a multiple of that in the smallest.
const GROWTH_AIM: f64 = 1.2;
/// The aim for the peak memory of any process.
const MEMORY_AIM_MB: u32 = 512;

#[derive(Serialize)]
pub(super) struct Report {
    /// From the smallest to the largest.
    elections: Vec<ElectionFigures>,
    /// The largest against the smallest. Empty unless they differ in size.
    growth: Vec<Growth>,
}

impl Report {
    pub(super) fn of(mut elections: Vec<ElectionFigures>) -> Self {
        elections.sort_by_key(|election| election.voters);
        let growth = match elections.as_slice() {
            [smallest, .., largest] if smallest.voters < largest.voters => largest.growth_from(smallest),
            _ => Vec::new(),
        };
        Self { elections, growth }
    }

    pub(super) fn describe(&self) -> String {
        let mut parts: Vec<_> = self.elections.iter().map(describe_election).collect();
        parts.push(
            "Processor time and disk are those of all processes of a role, and memory is that of its largest one.\n\
             The backups' disk includes those that the gateways make. The client is the benchmark itself, and in no ratio."
                .to_owned(),
        );
        if !self.growth.is_empty() {
            parts.push(describe_growth(&self.growth));
        }
        parts.join("\n\n")
    }
}

fn describe_election(election: &ElectionFigures) -> String {
    format!(
        "{} voters\n{}\n\n{}\n\nEvery confirmed ballot is in the verified bundle, and the result is right.\n\
         The killed authority caught up in {:.1} s. The voters' retries: {}{}",
        election.voters,
        roles_table(election),
        page_table(election),
        election.catch_up_seconds,
        election.retries,
        describe_peak(election).unwrap_or_default()
    )
}

fn roles_table(election: &ElectionFigures) -> String {
    let mut rows = Vec::new();
    for step in &election.steps {
        for role in &step.roles {
            rows.push([
                step.step.to_owned(),
                format!("{:.1}", step.wall_seconds),
                role.role.name().to_owned(),
                format!("{:.2}", role.processor_seconds),
                format!("{:.0}", role.peak_memory_mb),
                format!("{:.1}", role.disk_mb),
            ]);
        }
    }
    table(["step", "wall, s", "role", "processor, s", "peak memory, MB", "disk, MB"], rows)
}

fn page_table(election: &ElectionFigures) -> String {
    let rows = election.steps.iter().map(|step| {
        let page = &step.page;
        [
            step.step.to_owned(),
            page.requests.to_string(),
            page.slowest_route.map(|route| format!("{:.0} ms, {route}", page.slowest_ms)).unwrap_or_default(),
            page.live_updates.to_string(),
            page.failures.count.to_string(),
        ]
    });
    table(["the organiser's page", "requests", "slowest answer", "live updates", "failures"], rows)
}

fn describe_peak(election: &ElectionFigures) -> Option<String> {
    let all = election.steps.iter().flat_map(|step| step.product().map(|role| (step.step, role)));
    let (step, role) = all.max_by(|a, b| a.1.peak_memory_mb.total_cmp(&b.1.peak_memory_mb))?;
    Some(format!(
        "\nThe peak of any process is {:.0} MB ({}, {step}); the aim is {MEMORY_AIM_MB} MB.",
        role.peak_memory_mb,
        role.role.name()
    ))
}

fn describe_growth(growth: &[Growth]) -> String {
    let show = |ratio: Option<f64>| ratio.map_or_else(|| "too short".to_owned(), |ratio| format!("{ratio:.2}"));
    let rows = growth.iter().map(|step| [step.step.to_owned(), show(step.processor), show(step.wall), GROWTH_AIM.to_string()]);
    format!(
        "The time for each voter in the largest election, against the smallest\n{}",
        table(["step", "processor", "wall", "aim"], rows)
    )
}
