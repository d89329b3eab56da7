//! Watches the copy, the disk and the partner, and mails the administrators about every [trouble](voting_gateway_base::troubles).

mod partner;
pub(crate) mod redis;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{sleep, timeout};
use tracing::warn;
use voting_cluster::shutdown;
use voting_gateway_base::troubles::{Diary, Moment, Space, Timetable, Trouble};
use voting_gateway_mailings::mail::{Bulletin, Readers};

use self::partner::PartnerAlarm;
use crate::state::GatewayState;

const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// How often the mails about one trouble are considered, and so how soon one that failed is tried again.
const ROUND_INTERVAL: Duration = Duration::from_secs(5 * 60);
/// How often the list of administrators is read in good times, for the day when the store no longer answers.
const READERS_INTERVAL: Duration = Duration::from_secs(3_600);
/// A copy may lag without an error for this long, as while a large one is written. After that, it hangs.
const MAX_LAG: Duration = Duration::from_secs(10 * 60);
/// The time for mails about a full disk when the server stops. It is less than a shutdown waits.
const LAST_CALL_TIMEOUT: Duration = Duration::from_secs(10);

/// Runs until `stop` becomes true. `data` is the server's data folder, if it has one.
pub(crate) async fn run(state: GatewayState, data: Option<PathBuf>, mut stop: watch::Receiver<bool>) {
    let now = || Moment { monotonic: state.clock.monotonic(), date: state.clock.now() };
    let mut alarm = Alarm::new(state.clone(), data.clone(), now()).await;
    let measure = || {
        let data = data.clone();
        async move { tokio::task::spawn_blocking(move || Space::of(data.as_deref()?)).await.ok().flatten() }
    };
    let watching = async {
        loop {
            let space = measure().await;
            alarm.look(space, now()).await;
            sleep(POLL_INTERVAL).await;
        }
    };
    tokio::select! {
        _ = watching => {}
        () = shutdown::requested(&mut stop) => {}
    }
    // A full disk may be the very reason why the server stops.
    if let Some(space) = measure().await.filter(|space| space.is_full()) {
        alarm.next_round.remove(&Trouble::Disk);
        let _ = timeout(LAST_CALL_TIMEOUT, alarm.look(Some(space), now())).await; // the next start tries again
    }
}

struct Alarm {
    state: GatewayState,
    data: Option<PathBuf>,
    diary: Diary,
    timetable: Timetable,
    readers: Readers,
    partner: PartnerAlarm,
    /// This time and the following ones are monotonic.
    readers_due: Duration,
    next_round: BTreeMap<Trouble, Duration>,
    lags_since: Option<Duration>,
}

impl Alarm {
    async fn new(state: GatewayState, data: Option<PathBuf>, now: Moment) -> Self {
        let diary = Diary::new(data.as_deref(), Arc::clone(&state.backend().store));
        let timetable = Timetable::resume(diary.read().await, now);
        let (readers, next_round) = (Readers::default(), BTreeMap::new());
        let partner = PartnerAlarm::new(state.clone(), now.monotonic).await;
        Self { state, data, diary, timetable, readers, partner, readers_due: now.monotonic, next_round, lags_since: None }
    }

    async fn look(&mut self, space: Option<Space>, now: Moment) {
        if now.monotonic >= self.readers_due {
            self.read_readers(now).await;
        }
        self.check_copy(now);
        self.check_disk(space);
        self.partner.look(now.monotonic).await;
        let reports = self.state.troubles.reports();
        for trouble in Trouble::ALL {
            let report = reports.get(&trouble);
            let lasted = self.timetable.observe(trouble, report.is_some(), now);
            self.timetable.observe_causes(trouble, report.map(|report| report.causes.clone()).unwrap_or_default(), now);
            let cannot_wait = trouble == Trouble::Disk && space.is_some_and(Space::is_full);
            let is_next = self.next_round.get(&trouble).is_none_or(|next| now.monotonic >= *next);
            if is_next && (cannot_wait || self.timetable.is_settled(trouble, now)) {
                self.next_round.insert(trouble, now.monotonic + ROUND_INTERVAL);
                // Where nothing can be noted, a server that keeps restarting would send the mail at every start.
                if self.write_diary().await || lasted >= ROUND_INTERVAL {
                    self.tell(trouble, report.map_or("", |report| report.detail.as_str()), now).await;
                }
            }
        }
    }

    fn check_copy(&mut self, now: Moment) {
        let report = self.state.ledgers.copy_report();
        let lags = report.as_ref().is_some_and(|report| !report.is_current);
        self.lags_since = lags.then_some(self.lags_since.unwrap_or(now.monotonic));
        let hangs = self.lags_since.is_some_and(|since| now.monotonic.saturating_sub(since) >= MAX_LAG);
        let detail = report.and_then(|report| {
            let hanging = hangs.then(|| format!("The copy in {} has been behind for more than ten minutes.", report.place));
            report.error.or(hanging)
        });
        self.state.troubles.set(Trouble::Copy, detail);
    }

    fn check_disk(&self, space: Option<Space>) {
        let shortage = space.zip(self.data.as_deref()).and_then(|(space, data)| space.shortage(data));
        if let Some(shortage) = shortage.as_ref().filter(|_| !self.state.troubles.current().contains_key(&Trouble::Disk)) {
            warn!("{shortage}");
        }
        self.state.troubles.set(Trouble::Disk, shortage);
    }

    /// If the store fails or has lost the accounts, the last list stays.
    async fn read_readers(&mut self, now: Moment) {
        self.readers_due = now.monotonic + READERS_INTERVAL;
        if let Ok(readers) = self.state.mail.readers().await
            && !readers.accounts.is_empty()
        {
            self.timetable.keep_only(|id| readers.accounts.iter().any(|account| account.id == id));
            self.readers = readers;
        }
    }

    /// Mails those administrators who have yet to hear the news.
    async fn tell(&mut self, trouble: Trouble, detail: &str, now: Moment) {
        self.read_readers(now).await;
        for account in &self.readers.accounts {
            let Some(news) = self.timetable.news_for(trouble, &account.id, now) else { continue };
            if self.state.mail.send_bulletin(Bulletin { trouble, news, detail }, account, &self.readers).await {
                self.timetable.note(trouble, &account.id, news, now);
                self.write_diary().await;
            }
        }
    }

    /// Returns whether that worked. If not, the timetable still prevents repeats for as long as this process lives.
    async fn write_diary(&self) -> bool {
        let written = self.diary.write(&self.timetable.entries()).await;
        written.inspect_err(|error| warn!(%error, "it cannot be noted which administrators were mailed")).is_ok()
    }
}

#[cfg(test)]
#[path = "alarm_tests.rs"]
mod tests;
