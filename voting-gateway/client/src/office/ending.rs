//! Waiting for the end of an election, and saying plainly what it has decided.

use std::time::Duration;

use tokio::time::{Instant, sleep};
use voting_api::ResultAccount;
use voting_core::election::Phase;

use super::{Election, WaitsFor};
use crate::error::{Error, Result};

/// The shortest and the longest time between two looks at the election.
const POLL_INTERVALS: (Duration, Duration) = (Duration::from_millis(25), Duration::from_secs(2));
/// How long a wait outlasts a gateway that does not answer: long enough for it to restart.
const MAX_OUTAGE: Duration = Duration::from_secs(120);

/// Where an election has come to rest. See [`Election::wait_for_result`].
///
/// This type is final, so that a `match` needs no wildcard, which could take a held result for a public one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[must_use = "the result may not be public"]
pub enum Ending {
    /// The result is public.
    Published,
    /// The result could reveal how individuals voted. An organiser must look at it, and then [publish it](Election::publish_result).
    Held,
    /// Nothing holds the result back, but nobody has [published it](Election::publish_result).
    Unpublished,
    /// The election was cancelled, and has no result.
    Cancelled,
}

impl Election {
    /// Waits until the election is counted or cancelled, and says whether its result is public. It takes no step itself. A
    /// result that nothing holds back counts as unpublished once it has rested for the handle's [patience](Self::with_patience).
    ///
    /// It waits for as long as voting, trustees, paper ballots and the organisers' decisions take, and outlasts a restart of the gateway.
    ///
    /// # Errors
    /// [`Error::Waiting`] if too few have voted for anything to be decrypted. A meeting has no result of its own: wait for
    /// [one of its votes](super::MeetingVote::election).
    pub async fn wait_for_result(&self) -> Result<Ending> {
        let (mut interval, mut heard_at, mut counted_at) = (POLL_INTERVALS.0, Instant::now(), None);
        loop {
            match self.show().await {
                Ok(shown) => {
                    heard_at = Instant::now();
                    if shown.election.full.quorum_rule.is_some() {
                        return Err(Error::InvalidRequest {
                            reason: "a meeting has no result: wait for one of its votes".to_owned(),
                        });
                    }
                    match (shown.election.phase, shown.waits_for()) {
                        (Phase::Published, _) => return Ok(Ending::Published),
                        (Phase::Cancelled, _) => return Ok(Ending::Cancelled),
                        (Phase::Tallied, _) if shown.election.full.discloses.is_some() => return Ok(Ending::Held),
                        // Every result passes through this phase on its way to publication.
                        (Phase::Tallied, _) if counted_at.get_or_insert(heard_at).elapsed() >= self.patience => {
                            return Ok(Ending::Unpublished);
                        }
                        (_, Some(awaited @ WaitsFor::TooFewBallots { .. })) => return Err(Error::Waiting(awaited)),
                        _ => {}
                    }
                }
                Err(error) if error.is_transient() && heard_at.elapsed() < MAX_OUTAGE => {}
                Err(error) => return Err(error),
            }
            sleep(interval).await;
            interval = (interval * 2).min(POLL_INTERVALS.1);
        }
    }

    /// Like [`Self::result`], but says for each question what was decided: whether a motion is
    /// [carried](ResultAccount::carried), or [who has won](ResultAccount::winners).
    ///
    /// ```no_run
    /// # async fn report(election: voting_client::office::Election) -> voting_client::Result<()> {
    /// for question in election.verdicts().await? {
    ///     match question.carried() {
    ///         Some(true) => println!("{}: carried", question.title),
    ///         Some(false) => println!("{}: not carried", question.title),
    ///         None => question.winners().for_each(|winner| println!("{}: {}", question.title, winner.name)),
    ///     }
    /// }
    /// # Ok(())
    /// # }
    /// ```
    pub async fn verdicts(&self) -> Result<Vec<ResultAccount>> {
        let scale = self.counted().await?.election.full.units.scale();
        let verified = self.client.audit(self.id()).await?;
        if verified.summary().report.is_none() {
            return Err(Error::NotCounted(verified.summary().phase));
        }
        Ok(ResultAccount::of_election(verified.state(), scale))
    }
}
