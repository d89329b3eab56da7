//! Reports the state of the clocks in the API, the readiness check and the metrics.

use voting_cluster::NetworkView;
use voting_cluster::clock::{ClockState, ClockSummary};
use voting_cluster::membership::Health;
use voting_core::epoch::Epoch;
use voting_core::ids::AuthorityIndex;

use voting_api::ClockModel;

const STATES: [ClockState; 4] = [ClockState::Unsynced, ClockState::Synced, ClockState::Holdover, ClockState::Faulty];

/// Converts the clock summary from an authority's heartbeat.
pub(super) fn summary_model(summary: &ClockSummary, epoch: &Epoch) -> ClockModel {
    let name = |index: AuthorityIndex| epoch.name_of(index).map(str::to_owned);
    let master = summary.master.and_then(name);
    let outlier = master.as_ref().filter(|_| summary.is_master_outlier());
    ClockModel {
        state: summary.state.into(),
        offset_us: summary.offset_us,
        bound_us: summary.bound_us,
        delay_us: summary.delay_us,
        ppm: f64::from(summary.rate_ppb) / 1_000.0,
        machine_us: summary.machine_us,
        outliers: summary.outliers.iter().filter_map(|index| name(*index)).collect(),
        alarms: outlier.map(|name| format!("{name} is not followed: its clock is wrong")).into_iter().collect(),
        master,
    }
}

/// Checks that the gateway's clock is usable, and describes its state.
pub fn readiness(network: &NetworkView) -> Result<String, String> {
    let report = network.clock();
    let within = format!("{}, within {:.0} ms", report.state, report.bound_us as f64 / 1_000.0);
    let alarms: String = report.alarms.iter().map(|alarm| format!("; {alarm}")).collect();
    if report.state.is_usable() { Ok(within + &alarms) } else { Err(format!("{}{alarms}", report.state)) }
}

/// Updates the clock gauges of this gateway and of every authority.
pub fn measure(gateway: &str, network: &NetworkView) {
    let report = network.clock();
    set(gateway, &ClockSummary::from(&report));
    for member in network.members() {
        match &member.heartbeat {
            Some(heartbeat) if member.health == Health::Alive => set(&member.name, &heartbeat.clock),
            _ => forget(&member.name),
        }
    }
}

/// Clears the gauges of a silent authority, which would otherwise keep their last values for ever.
fn forget(node: &str) {
    for state in STATES {
        metrics::gauge!("clock_state", "node" => node.to_owned(), "state" => state.name()).set(0.0);
    }
    for name in ["clock_offset_seconds", "clock_bound_seconds", "clock_machine_offset_seconds", "clock_rate_ppm", "clock_outliers"]
    {
        metrics::gauge!(name, "node" => node.to_owned()).set(f64::NAN);
    }
}

fn set(node: &str, clock: &ClockSummary) {
    let seconds = |us: i64| us as f64 / 1_000_000.0;
    let node = || node.to_owned();
    for state in STATES {
        metrics::gauge!("clock_state", "node" => node(), "state" => state.name()).set(f64::from(u8::from(clock.state == state)));
    }
    metrics::gauge!("clock_offset_seconds", "node" => node()).set(clock.offset_us.map_or(f64::NAN, seconds));
    metrics::gauge!("clock_bound_seconds", "node" => node()).set(seconds(clock.bound_us));
    metrics::gauge!("clock_machine_offset_seconds", "node" => node()).set(clock.machine_us.map_or(f64::NAN, seconds));
    metrics::gauge!("clock_rate_ppm", "node" => node()).set(f64::from(clock.rate_ppb) / 1_000.0);
    metrics::gauge!("clock_outliers", "node" => node()).set(clock.outliers.len() as f64);
}
