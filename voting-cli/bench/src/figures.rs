//! The results of the benchmark's parts and their medians.

use std::time::Duration;

use serde::Serialize;

/// One part of the benchmark.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Measurement {
    /// What was measured.
    pub name: &'static str,
    /// Number of votes.
    pub votes: usize,
    /// Number of concurrent votes.
    pub in_flight: usize,
    /// The rate at which they became final.
    pub votes_per_second: f64,
    /// The median time from submission to finality.
    pub finality_ms_p50: f64,
    /// Its 99th percentile.
    pub finality_ms_p99: f64,
    /// Number of blocks that hold the votes.
    pub blocks: u64,
}

impl Measurement {
    /// Summarises the votes that were cast within the time `took`.
    #[must_use]
    pub fn of(name: &'static str, in_flight: usize, took: Duration, mut latencies: Vec<Duration>, blocks: u64) -> Self {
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
pub(crate) fn medians(runs: &[Vec<Measurement>]) -> Vec<Measurement> {
    let parts = runs.first().into_iter().flatten().enumerate().map(|(index, first)| {
        let of = |figure: fn(&Measurement) -> f64| median(runs.iter().map(|run| figure(&run[index])).collect());
        Measurement {
            votes_per_second: of(|part| part.votes_per_second),
            finality_ms_p50: of(|part| part.finality_ms_p50),
            finality_ms_p99: of(|part| part.finality_ms_p99),
            blocks: of(|part| part.blocks as f64) as u64,
            ..first.clone()
        }
    });
    parts.collect()
}

/// Returns the median of at least one figure.
pub(crate) fn median(mut figures: Vec<f64>) -> f64 {
    figures.sort_by(f64::total_cmp);
    f64::midpoint(figures[(figures.len() - 1) / 2], figures[figures.len() / 2])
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
}
