//! Holds one whole election on a deployed network, from the member list to the erasure, and measures every step.

mod bundle;
mod command;
mod deployment;
mod figures;
mod mail_sink;
mod members;
mod meter;
mod page;
mod process;
mod setbacks;
mod steps;
mod voting;

use std::path::Path;

use self::deployment::Deployment;
pub use self::figures::{ElectionFigures, Growth, PageFigures, Role, RoleFigures, StepFigures};
use self::mail_sink::MailSink;
pub use self::setbacks::Setbacks;
use crate::bench::{Bench, temporary_folder};
use crate::error::{Result, failed};

/// The fewest voters of a whole election. With fewer, no voter would arrive between two faults.
pub const MIN_ELECTION_VOTERS: usize = 20;

impl Bench {
    /// Holds a secret election of `voters` on a new deployed network of processes of `program`, the command `voting`. A Redis
    /// primary and an authority are killed while people vote, and started again.
    ///
    /// It fails if a step does, if a confirmed ballot is not in the verified bundle, or if the result is wrong. It needs Linux and
    /// a runtime with several threads. A command's time is that of all children which end meanwhile, so start no others.
    pub async fn election(&self, program: &Path, voters: usize) -> Result<ElectionFigures> {
        if voters < MIN_ELECTION_VOTERS {
            return Err(failed(format!("a whole election needs at least {MIN_ELECTION_VOTERS} voters")));
        }
        let folder = temporary_folder()?;
        let sink = MailSink::start(voters).await?;
        let mut deployment = Deployment::start(self, program, sink.port(), folder.path()).await?;
        let figures = steps::hold_election(self, &mut deployment, &sink, voters).await;
        if figures.is_err() {
            self.step(&deployment.log_tails()); // the logs go with the folder
        }
        figures
    }
}
