//! The results of the benchmark's parts, their medians and their table.

use std::time::Duration;

use serde::Serialize;

use crate::output::table;

/// One part of the benchmark.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(super) struct Measurement {
    pub(super) name: &'static str,
    pub(super) votes: usize,
    pub(super) in_flight: usize,
    pub(super) votes_per_second: f64,
    pub(super) finality_ms_p50: f64,
    pub(super) finality_ms_p99: f64,
    pub(super) blocks: u64,
}

impl Measurement {
    /// Summarises the votes that were cast within the time `took`.
    pub(super) fn of(name: &'static str, in_flight: usize, took: Duration, mut latencies: Vec<Duration>, blocks: u64) -> Self {
        latencies.sort_unstable();
        let at = |share: f64| {
            let index = (latencies.len().saturating_sub(1) as f64 * share) as usize;
            latencies.get(index).map_or(0.0, |latency| latency.as_secs_f64() * 1e3)
        };
        Self {
            name,
            votes: latencies.len(),
            in_flight,
            votes_per_second: latencies.len() as f64 / took.as_secs_f64(),
            finality_ms_p50: at(0.5),
            finality_ms_p99: at(0.99),
            blocks,
        }
    }
}

/// Returns the median of every figure. All runs have the same parts in the same order.
pub(super) fn medians(runs: &[Vec<Measurement>]) -> Vec<Measurement> {
    let parts = runs.first().into_iter().flatten().enumerate().map(|(index, first)| {
        let median = |figure: fn(&Measurement) -> f64| {
            let mut figures: Vec<_> = runs.iter().map(|run| figure(&run[index])).collect();
            figures.sort_by(f64::total_cmp);
            f64::midpoint(figures[(figures.len() - 1) / 2], figures[figures.len() / 2])
        };
        Measurement {
            votes_per_second: median(|part| part.votes_per_second),
            finality_ms_p50: median(|part| part.finality_ms_p50),
            finality_ms_p99: median(|part| part.finality_ms_p99),
            blocks: median(|part| part.blocks as f64) as u64,
            ..first.clone()
        }
    });
    parts.collect()
}

/// Shows the parts. If one has the name `peer`, the others get their ratio to it.
pub(super) fn parts_table(parts: &[Measurement], peer: &str) -> String {
    let rows = parts.iter().map(|part| {
        [
            part.name.to_owned(),
            part.votes.to_string(),
            part.in_flight.to_string(),
            format!("{:.0}", part.votes_per_second),
            format!("{:.1} ms", part.finality_ms_p50),
            format!("{:.1} ms", part.finality_ms_p99),
            if part.blocks == 0 { String::new() } else { format!("{:.1}", part.votes as f64 / part.blocks as f64) },
        ]
    });
    let mut text = table(["part", "votes", "in flight", "votes/s", "finality p50", "p99", "votes/block"], rows);
    if let Some(peer) = parts.iter().find(|part| part.name == peer) {
        for part in parts.iter().filter(|part| part.name.ends_with("full load")) {
            text +=
                &format!("\n{}: {:.2} times the rate of {}", part.name, part.votes_per_second / peer.votes_per_second, peer.name);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn part(name: &'static str, seconds: u64, latency_ms: u64) -> Measurement {
        Measurement::of(name, 1, Duration::from_secs(seconds), vec![Duration::from_millis(latency_ms); 100], 10)
    }

    #[test]
    fn each_figure_has_its_own_median() {
        let runs = [(1, 20), (4, 90), (2, 10)].map(|(seconds, latency_ms)| vec![part("one", seconds, latency_ms)]);
        assert_eq!(medians(&runs), [part("one", 2, 20)]);
        assert_eq!(medians(&runs[..2])[0].finality_ms_p50, 55.0);
    }

    #[test]
    fn full_loads_are_compared_with_the_peer() {
        let text = parts_table(&[part("light load", 1, 1), part("full load", 2, 1), part("peer", 5, 1)], "peer");
        assert_eq!(
            text.lines().filter(|line| line.contains("times")).collect::<Vec<_>>(),
            ["full load: 2.50 times the rate of peer"]
        );
    }
}
