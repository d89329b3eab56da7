//! The steps of one election.
//!
//! ```text
//!  draft ─ publish ─▶ ready ┄ ceremony ┄▶ scheduled ─ open ─▶ open ─ close ─▶ closed ┄ decryption ┄▶ tallied ─▶ published
//! ```
//!
//! Only a sealed election has the dotted steps. They are its trustees', so `publish` and `close` wait for them for a while. If the
//! server holds the key, alone or with a partner, no person is needed for them.

use std::time::Duration;

use http::Method;
use serde::Serialize;
use tokio::time::{Instant, sleep};
use voting_api::full::SecrecyModel;
use voting_api::{AnnouncementCheck, Cancel, Close, ElectionPartner, NewTerms, Prolong};
use voting_core::election::{Phase, SecrecyLevel};
use voting_core::tally::ElectionReport;
use voting_core::{ElectionId, Timestamp};

use super::waiting::WaitsFor;
use crate::audit::Extent;
use crate::client::{Client, Download};
use crate::election::ShownElection;
use crate::error::{Error, Result};

/// Enough for trustees that are programs. People take much longer, so waiting for them is pointless.
pub const DEFAULT_PATIENCE: Duration = Duration::from_secs(3);
/// Far more than a server needs to mix and decrypt the largest election.
const SERVER_PATIENCE: Duration = Duration::from_secs(1_800);
/// The shortest and the longest time between two looks at the trustees' progress.
const POLL_INTERVALS: (Duration, Duration) = (Duration::from_millis(25), Duration::from_secs(1));

/// The body of a step that has no parameters.
#[derive(Serialize)]
struct Nothing {}

/// An election after a step that took it as far as it could go.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Progress {
    /// The election as it is now.
    pub shown: ShownElection,
    /// What kept the step from being completed. Repeat the step when that has happened.
    pub waits_for: Option<WaitsFor>,
}

/// A handle on one election, for those who run it.
#[derive(Debug, Clone)]
pub struct Election {
    pub(super) client: Client,
    id: ElectionId,
    pub(super) patience: Duration,
}

impl Election {
    pub(super) const fn new(client: Client, id: ElectionId) -> Self {
        Self { client, id, patience: DEFAULT_PATIENCE }
    }

    /// Sets how long a step waits for the next move of a trustee. The default is [`DEFAULT_PATIENCE`]. Unless it is zero,
    /// `close` waits much longer for a server that holds the key, and for a partner that is at work.
    #[must_use]
    pub fn with_patience(self, patience: Duration) -> Self {
        Self { patience, ..self }
    }

    /// The election's id.
    #[must_use]
    pub const fn id(&self) -> ElectionId {
        self.id
    }

    /// The client, for the routes that have no method here.
    #[must_use]
    pub const fn client(&self) -> &Client {
        &self.client
    }

    /// Fetches the election's text, phase and turnout.
    pub async fn show(&self) -> Result<ShownElection> {
        self.client.election(self.id).await
    }

    /// Chooses how the trustees of a draft get their key.
    pub async fn set_terms_full(&self, terms: &NewTerms) -> Result<SecrecyModel> {
        self.client.put(&self.path("/secrecy"), terms).await
    }

    /// Announces the election, which fixes its text and its roll. A sealed one holds its key ceremony first.
    ///
    /// A partner makes its half of the key during the call, so the election's context changes. If it is not there, the call fails
    /// with `partner_away`, and can be repeated.
    ///
    /// It also succeeds if the election is already open or over, unless it was cancelled.
    pub async fn announce(&self) -> Result<Progress> {
        let shown = self.show().await?;
        if has_opened(shown.election.phase) { Ok(done(shown)) } else { self.publish_from(shown).await }
    }

    /// Asks what announcing this draft would do now. It changes nothing.
    pub async fn check_announcement(&self) -> Result<AnnouncementCheck> {
        self.client().get_private(self.path("/announcement")).await
    }

    /// Like [`Self::announce`], but it is refused once the election has opened.
    pub async fn publish(&self) -> Result<Progress> {
        self.publish_from(self.show().await?).await
    }

    /// Like [`Self::publish`], for a caller that has just fetched the election.
    pub async fn publish_from(&self, mut shown: ShownElection) -> Result<Progress> {
        let was_unannounced = matches!(shown.election.phase, Phase::Draft | Phase::Ready);
        if was_unannounced && shown.election.partner().is_some() {
            // The gateway holds the whole ceremony within this request, and resumes one that was interrupted.
            shown = self.step_to(&[Phase::Scheduled, Phase::Open], "/publish", &Nothing {}).await?;
            return Ok(Progress { waits_for: shown.waits_for(), shown });
        }
        if shown.election.phase == Phase::Draft {
            shown = self.step_to(&[Phase::Ready, Phase::Scheduled, Phase::Open], "/publish", &Nothing {}).await?;
        }
        let progress = self.wait_for_trustees(shown, |awaited| matches!(awaited, WaitsFor::Ceremony { .. })).await?;
        if progress.waits_for.is_some() || progress.shown.election.phase == Phase::Scheduled {
            return Ok(progress);
        }
        // If its time has come, the scheduler opens it as soon as it is announced, perhaps before the gateway has answered.
        let goal: &[Phase] = if was_unannounced { &[Phase::Scheduled, Phase::Open] } else { &[Phase::Scheduled] };
        // This fixes the key. In a later phase, the gateway says why it is too late.
        self.step_to(goal, "/publish", &Nothing {}).await.map(done)
    }

    /// Takes one step towards publication, and waits for nobody. The gateway refuses while a key ceremony is under way.
    pub async fn publish_now(&self) -> Result<ShownElection> {
        self.step("/publish", &Nothing {}).await
    }

    /// Opens the election for voting, and announces it first if necessary.
    ///
    /// # Errors
    /// [`Error::Waiting`] if the key ceremony is not finished. An election that has been closed is refused; a program that may
    /// be run again after the close calls [`Self::ensure_opened`].
    pub async fn open(&self) -> Result<ShownElection> {
        self.open_from(self.show().await?).await
    }

    /// Like [`Self::open`], but an election that has been closed since is returned as it is, and stays closed.
    pub async fn ensure_opened(&self) -> Result<ShownElection> {
        let shown = self.show().await?;
        if has_opened(shown.election.phase) { Ok(shown) } else { self.open_from(shown).await }
    }

    async fn open_from(&self, shown: ShownElection) -> Result<ShownElection> {
        match shown.election.phase {
            Phase::Open => return Ok(shown),
            Phase::Draft | Phase::Ready => {
                self.publish_from(shown).await?.waits_for.map_or(Ok(()), |awaited| Err(Error::Waiting(awaited)))?
            }
            _ => {}
        }
        self.step_to(&[Phase::Open], "/open", &Nothing {}).await
    }

    /// Opens an election that is published. Unlike [`Self::open`], it leaves it to the gateway to refuse any other.
    pub async fn open_now(&self) -> Result<ShownElection> {
        self.step_once(Phase::Open, "/open", &Nothing {}).await
    }

    /// Ends the voting, has the count certified, and publishes the result, unless that would reveal how individuals voted.
    ///
    /// Repeating it never publishes such a result: only [`Self::publish_result`] does.
    ///
    /// An election with paper ballots waits for them, and the server goes on when they are counted. It also goes on by
    /// itself when a [partner](WaitsFor::Partner) is back.
    pub async fn close(&self) -> Result<Progress> {
        self.close_from(self.show().await?).await
    }

    /// Like [`Self::close`], for a caller that has just fetched the election.
    pub async fn close_from(&self, shown: ShownElection) -> Result<Progress> {
        if shown.election.full.sealing.is_none() && shown.election.phase != Phase::Published {
            let shown = self.step_to(&[Phase::Published], "/close", &Close::default()).await?;
            return Ok(Progress { waits_for: shown.waits_for(), shown });
        }
        // The server then publishes even if this program ends first. It holds back a revealing result that nobody has seen yet.
        let is_undecrypted = shown.election.full.sealing.as_ref().is_some_and(|sealing| !sealing.decrypted);
        let publishes = is_undecrypted && (is_secret(&shown) || shown.election.partner().is_some());
        let progress = self.count(shown, publishes).await?;
        if progress.shown.election.phase != Phase::Tallied {
            return Ok(progress);
        }
        if progress.shown.election.full.discloses.is_some() {
            return Ok(Progress { waits_for: Some(WaitsFor::Review), ..progress });
        }
        self.publish_result().await.map(done)
    }

    /// Like [`Self::close`], but leaves it to you to [publish the result](Self::publish_result).
    pub async fn close_unpublished(&self) -> Result<Progress> {
        self.count(self.show().await?, false).await
    }

    async fn count(&self, mut shown: ShownElection, publishes: bool) -> Result<Progress> {
        if !matches!(shown.election.phase, Phase::Tallied | Phase::Published) {
            // Without the parameter, the gateway would take a retry as consent to publish a revealing result.
            shown = self.step_to(&[Phase::Published], "/close?hold_revealing=true", &Close { publish: Some(publishes) }).await?;
        }
        let waits_for_server = is_secret(&shown) && !self.patience.is_zero();
        let patient = self.clone().with_patience(if waits_for_server { self.patience.max(SERVER_PATIENCE) } else { self.patience });
        let began = Instant::now();
        let mut progress = patient.wait_for_trustees(shown, is_count).await?;
        // A large mix takes two servers longer than anybody would wait for a person.
        while progress.waits_for.as_ref().is_some_and(is_count)
            && !self.patience.is_zero()
            && began.elapsed() < SERVER_PATIENCE
            && self.is_partner_at_work(&progress.shown).await
        {
            progress = self.wait_for_trustees(progress.shown, is_count).await?;
        }
        if progress.waits_for.is_some() || progress.shown.election.phase != Phase::Closed {
            return Ok(progress);
        }
        self.step_to(&[Phase::Published], "/close", &Close { publish: Some(false) }).await.map(done)
    }

    /// Whether the election has a partner that is there, and that nothing keeps from decrypting.
    async fn is_partner_at_work(&self, shown: &ShownElection) -> bool {
        if shown.election.partner().is_none() {
            return false;
        }
        let Ok(Some(ElectionPartner { partner, standing, .. })) = self.partner().await else { return false };
        let id = self.id.to_string();
        let is_refused = standing.alarms.iter().any(|alarm| alarm.accepted_at.is_none() && alarm.vote.as_ref() == Some(&id));
        partner.is_present && partner.has_copy && !standing.is_stopped && standing.waits_for.is_none() && !is_refused
    }

    /// Publishes a certified result, whatever it reveals.
    pub async fn publish_result(&self) -> Result<ShownElection> {
        self.step_to(&[Phase::Published], "/publish-result", &Nothing {}).await
    }

    /// Downloads the election, verifies it and returns the recounted result. The options of each contest are in the order in
    /// which they finished. [`Client::reported_result_full`] is quicker, but takes the gateway's word.
    ///
    /// It counts a motion's `Against` as elected if that has won. [`Self::verdicts`] says whether the motion is carried.
    ///
    /// # Errors
    /// [`Error::Waiting`] if the trustees have not decrypted yet, and [`Error::NotCounted`] if there is no count for another reason.
    pub async fn result(&self) -> Result<ElectionReport> {
        self.counted().await?;
        let verified = self.client.audit(self.id).await?;
        verified.summary().report.clone().ok_or(Error::NotCounted(verified.summary().phase))
    }

    /// Fetches the election, or says why it has no result.
    pub(super) async fn counted(&self) -> Result<ShownElection> {
        let shown = self.show().await?;
        if !matches!(shown.election.phase, Phase::Tallied | Phase::Published) {
            return Err(shown.waits_for().map_or(Error::NotCounted(shown.election.phase), Error::Waiting));
        }
        Ok(shown)
    }

    /// Starts downloading the bundle with which anybody can verify the election.
    pub async fn export(&self) -> Result<Download> {
        self.client.export(self.id, Extent::Election).await
    }

    /// Moves the end of voting to a later time.
    pub async fn prolong(&self, until: Timestamp) -> Result<ShownElection> {
        self.step("/prolong", &Prolong { end_date: until.to_string() }).await
    }

    /// Ends the election without a result. The reason is public.
    pub async fn cancel(&self, reason: impl Into<String>) -> Result<ShownElection> {
        self.step_once(Phase::Cancelled, "/cancel", &Cancel { reason: reason.into() }).await
    }

    /// Deletes an election that was never published.
    pub async fn delete(&self) -> Result<()> {
        let attempts = self.client.request(Method::DELETE, self.path("")).attempts().await;
        if attempts.is_refused_retry("unknown_election") { Ok(()) } else { attempts.last.map(drop) }
    }

    /// Goes on with the key ceremony without the trustees that it waits for. They take no further part in this election.
    ///
    /// After an error, look at the election before you call this again: the ceremony may by then be waiting for other trustees.
    pub async fn leave_out_missing_trustees(&self) -> Result<ShownElection> {
        self.client.request(Method::POST, self.path("/ceremony/close")).json(&Nothing {}).at_most_once().send().await?;
        self.show().await
    }

    pub(super) fn path(&self, below: &str) -> String {
        format!("/elections/{}{below}", self.id)
    }

    async fn step(&self, route: &str, body: &impl Serialize) -> Result<ShownElection> {
        self.client.post(&self.path(route), body).await
    }

    /// Like [`Self::step`], but also succeeds if the scheduler, or an attempt that seemed to fail, has already reached the goal.
    async fn step_to(&self, goal: &[Phase], route: &str, body: &impl Serialize) -> Result<ShownElection> {
        match self.step(route, body).await {
            Err(error) if error.has_code("wrong_phase") || error.has_code("ceremony_unfinished") => {
                self.show_if_in(goal).await?.ok_or(error)
            }
            stepped => stepped,
        }
    }

    /// Like [`Self::step_to`], but an election that had reached the goal before this call is still refused.
    async fn step_once(&self, goal: Phase, route: &str, body: &impl Serialize) -> Result<ShownElection> {
        let attempts = self.client.request(Method::POST, self.path(route)).json(body).attempts().await;
        if attempts.is_refused_retry("wrong_phase")
            && let Some(shown) = self.show_if_in(&[goal]).await?
        {
            return Ok(shown);
        }
        attempts.last?.json()
    }

    async fn show_if_in(&self, phases: &[Phase]) -> Result<Option<ShownElection>> {
        Ok(Some(self.show().await?).filter(|shown| phases.contains(&shown.election.phase)))
    }

    /// Watches the election while it waits for something that `may_come`, until nothing has moved for too long.
    async fn wait_for_trustees(&self, mut shown: ShownElection, may_come: fn(&WaitsFor) -> bool) -> Result<Progress> {
        let (mut before, mut moved_at, mut interval) = (None, Instant::now(), POLL_INTERVALS.0);
        loop {
            let waits_for = shown.waits_for();
            if waits_for != before {
                (before, moved_at, interval) = (waits_for.clone(), Instant::now(), POLL_INTERVALS.0);
            }
            let left = self.patience.saturating_sub(moved_at.elapsed());
            if left.is_zero() || !waits_for.as_ref().is_some_and(may_come) {
                return Ok(Progress { shown, waits_for });
            }
            sleep(interval.min(left)).await;
            interval = (interval * 2).min(POLL_INTERVALS.1);
            shown = self.show().await?;
        }
    }
}

impl ShownElection {
    /// Returns what the election waits for: a decision first, then its paper ballots, and then its trustees.
    #[must_use]
    pub fn waits_for(&self) -> Option<WaitsFor> {
        let paper = self.notes.awaits_paper.map(WaitsFor::Paper);
        WaitsFor::decision(&self.election).or(paper).or_else(|| WaitsFor::of(&self.election))
    }
}

const fn has_opened(phase: Phase) -> bool {
    matches!(phase, Phase::Open | Phase::Closed | Phase::Tallied | Phase::Published)
}

const fn is_count(awaited: &WaitsFor) -> bool {
    matches!(awaited, WaitsFor::Decryption { .. } | WaitsFor::Partner(_))
}

fn is_secret(shown: &ShownElection) -> bool {
    shown.election.secrecy().is_some_and(|secrecy| secrecy.level() == SecrecyLevel::Secret)
}

const fn done(shown: ShownElection) -> Progress {
    Progress { shown, waits_for: None }
}
