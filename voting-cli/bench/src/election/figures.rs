//! What a whole election has cost, by step and role.

use std::fmt;

use serde::Serialize;

use super::setbacks::Setbacks;

/// A kind of process.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Role {
    /// The six Redis servers.
    Redis,
    /// The authorities.
    Authority,
    /// The two gateways.
    Gateway,
    /// `voting verify`. Its disk is the bundle and its scratch files.
    Verifier,
    /// `voting backup`. Its disk is all backups, including those that the gateways make.
    Backup,
    /// The benchmark itself: the voters, the organiser and the mail server. It is not part of the product.
    Client,
}

/// What the processes of one role have used in one step.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct RoleFigures {
    /// The role.
    pub role: Role,
    /// The processor time of all of them, including those that have ended.
    pub processor_seconds: f64,
    /// The highest resident memory of any one of them.
    pub peak_memory_mb: f64,
    /// What the files of all of them occupy at the end of the step.
    pub disk_mb: f64,
}

/// How the organiser's open page has fared in one step.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct PageFigures {
    /// The requests that ended in this step. A short step may have none.
    pub requests: u64,
    /// The time that the slowest of them took.
    pub slowest_ms: f64,
    /// Its route.
    pub slowest_route: Option<&'static str>,
    /// The updates that arrived over WebSockets.
    pub live_updates: u64,
    /// Requests that failed, and WebSockets that broke.
    pub failures: Setbacks,
}

/// One step of the election.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct StepFigures {
    /// Its name.
    pub step: &'static str,
    /// How long it took.
    pub wall_seconds: f64,
    /// The roles that had a process or a file.
    pub roles: Vec<RoleFigures>,
    /// The organiser's page.
    pub page: PageFigures,
}

/// The figures of one whole election.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct ElectionFigures {
    /// Number of voters. Each has a confirmed ballot in the verified bundle.
    pub voters: usize,
    /// The steps, in order.
    pub steps: Vec<StepFigures>,
    /// How often voters had to send something again.
    pub retries: Setbacks,
    /// The time from the restart of the killed authority until it had the blocks that it had missed.
    pub catch_up_seconds: f64,
}

/// The time for each voter in one step of a larger election, as a multiple of that in a smaller one.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Growth {
    /// The step's name.
    pub step: &'static str,
    /// The ratio of the product's processor time, unless the smaller election took too little to measure.
    pub processor: Option<f64>,
    /// The ratio of the wall time.
    pub wall: Option<f64>,
}

impl Role {
    pub(super) const ALL: [Self; 6] = [Self::Redis, Self::Authority, Self::Gateway, Self::Verifier, Self::Backup, Self::Client];

    /// Its name in a table.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Redis => "Redis",
            Self::Authority => "authority",
            Self::Gateway => "gateway",
            Self::Verifier => "verifier",
            Self::Backup => "backup",
            Self::Client => "client",
        }
    }
}

impl StepFigures {
    /// Returns the roles without the benchmark's own client.
    pub fn product(&self) -> impl Iterator<Item = &RoleFigures> {
        self.roles.iter().filter(|figures| figures.role != Role::Client)
    }

    fn processor_seconds(&self) -> f64 {
        self.product().map(|figures| figures.processor_seconds).sum()
    }
}

impl ElectionFigures {
    /// Compares each step's time for a voter with that in a smaller election.
    #[must_use]
    pub fn growth_from(&self, smaller: &Self) -> Vec<Growth> {
        let scale = self.voters as f64 / smaller.voters as f64;
        let ratio = |more: f64, less: f64| (less > 0.0).then(|| more / less / scale);
        let growth = self.steps.iter().zip(&smaller.steps).map(|(more, less)| Growth {
            step: more.step,
            processor: ratio(more.processor_seconds(), less.processor_seconds()),
            wall: ratio(more.wall_seconds, less.wall_seconds),
        });
        growth.collect()
    }
}

impl fmt::Display for StepFigures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {:.1} s", self.step, self.wall_seconds)?;
        for RoleFigures { role, processor_seconds, peak_memory_mb, disk_mb } in &self.roles {
            write!(f, "; {} {processor_seconds:.2} s, {peak_memory_mb:.0} MB, {disk_mb:.0} MB on disk", role.name())?;
        }
        if let Some(route) = self.page.slowest_route {
            write!(f, "; the page waited up to {:.0} ms, for {route}", self.page.slowest_ms)?;
        }
        if self.page.failures.count > 0 {
            write!(f, "; its failures: {}", self.page.failures)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn election(voters: usize, wall_seconds: f64, gateway_seconds: f64, client_seconds: f64) -> ElectionFigures {
        let role = |role, processor_seconds| RoleFigures { role, processor_seconds, peak_memory_mb: 1.0, disk_mb: 1.0 };
        let roles = vec![role(Role::Gateway, gateway_seconds), role(Role::Client, client_seconds)];
        let step = StepFigures { step: "voting", wall_seconds, roles, page: PageFigures::default() };
        ElectionFigures { voters, steps: vec![step], retries: Setbacks::default(), catch_up_seconds: 0.0 }
    }

    #[test]
    fn growth_is_per_voter_and_leaves_the_client_out() {
        let growth = election(1_000, 40.0, 30.0, 500.0).growth_from(&election(100, 2.0, 2.0, 1.0));
        assert_eq!(growth[0].processor, Some(1.5));
        assert_eq!(growth[0].wall, Some(2.0));
    }
}
