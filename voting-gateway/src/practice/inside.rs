//! What the gateway of a practice knows about itself.

use std::sync::OnceLock;
use std::time::Duration;

use data_encoding::HEXLOWER;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, sleep_until};
use voting_api::PracticeModel;
use voting_api::codes::Code;
use voting_cluster::shutdown;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{constant_time_eq, random_bytes};

use super::allowance::Allowance;
use super::crowd::Cues;

/// The addresses and names of a practice's two accounts. The second one is for the steps that take two people.
pub(crate) const ORGANISERS: [(&str, &str); 2] =
    [("organiser@practice.example", "Practice organiser"), ("second.organiser@practice.example", "Second organiser")];

/// Long enough to rehearse a whole meeting.
const LIFETIME: Duration = Duration::from_hours(4);
/// How long a request waits for the simulated voters. It is less than proxies wait, and the voters go on afterwards.
const CROWD_WAIT: Duration = Duration::from_secs(25);

/// One practice.
pub(crate) struct Practice {
    /// It cannot be guessed, so a practice shows a draft to nobody else.
    pub(crate) id: String,
    pub(crate) key: String,
    pub(crate) allowance: Allowance,
    pub(crate) cues: Cues,
    /// Set once the copy is open, and before the practice gets a request.
    pub(crate) description: OnceLock<PracticeModel>,
    deadline: Instant,
    ended: watch::Sender<bool>,
}

impl Practice {
    pub(crate) fn new() -> Result<Self, Problem> {
        let random = || random_bytes::<16>().map(|bytes| HEXLOWER.encode(&bytes)).map_err(Problem::internal);
        Ok(Self {
            id: random()?,
            key: random()?,
            allowance: Allowance::default(),
            cues: Cues::default(),
            description: OnceLock::new(),
            deadline: Instant::now() + LIFETIME,
            ended: watch::Sender::new(false),
        })
    }

    pub(crate) fn describe(&self) -> PracticeModel {
        let mut description = self.description.get().cloned().unwrap_or_default();
        description.is_simulating = self.cues.were_given();
        description
    }

    /// Returns the address of the account that a key signs in to.
    pub(crate) fn organiser(&self, key: &str, is_second: bool) -> Result<&'static str, Problem> {
        if !constant_time_eq(self.key.as_bytes(), key.as_bytes()) {
            return Err(Problem::new(Code::UnknownAccessCode, "this is not the key of this practice"));
        }
        let [(first, _), (second, _)] = ORGANISERS;
        Ok(if is_second { second } else { first })
    }

    /// Tells the simulated voters to take part, and waits a while for them.
    pub(crate) async fn simulate(&self) {
        tokio::select! {
            biased;
            () = self.cues.give() => {}
            () = sleep(CROWD_WAIT) => {}
            () = self.over() => {}
        }
    }

    pub(crate) fn time_left(&self) -> Duration {
        self.deadline.saturating_duration_since(Instant::now())
    }

    pub(crate) fn end(&self) {
        self.ended.send_replace(true);
    }

    pub(crate) fn is_over(&self) -> bool {
        *self.ended.borrow() || self.time_left().is_zero()
    }

    /// Returns once the practice was ended, or its time is up.
    pub(crate) async fn over(&self) {
        let mut ended = self.ended.subscribe();
        tokio::select! {
            () = shutdown::requested(&mut ended) => {}
            () = sleep_until(self.deadline) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_practice_ends_by_itself() {
        let (practice, started) = (Practice::new().unwrap(), Instant::now());
        assert!(!practice.is_over());
        practice.over().await;
        assert!(practice.is_over());
        assert_eq!(started.elapsed().as_secs(), 4 * 3_600);
    }
}
