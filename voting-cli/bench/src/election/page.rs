//! An organiser's browser, with the election's overview and *Today* open. It repeats what those pages repeat.

use std::sync::Arc;
use std::time::{Duration, Instant};

use futures_util::TryStreamExt as _;
use http::Method;
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::task::JoinSet;
use voting_client::live::{Aspect, Channel};
use voting_client::{Client, ElectionId, Notice, Phase};

use super::figures::PageFigures;

/// The web application's wait before it subscribes again.
const RESUBSCRIBE_INTERVAL: Duration = Duration::from_secs(5);

/// A request that a page repeats.
struct Poll {
    route: &'static str,
    /// The seconds between an answer and the next request, if the page repeats it in this phase.
    seconds: fn(Phase) -> Option<u64>,
}

/// These follow `refetchInterval` in the web application's `OverviewTab`, `ElectionFrame`, `useTasks` and `Today`.
const POLLS: &[Poll] = &[
    Poll {
        route: "/elections/{id}",
        seconds: |phase| match phase {
            Phase::Open => Some(15),
            Phase::Closed => Some(3),
            _ => None,
        },
    },
    Poll { route: "/elections/{id}/reach", seconds: |_| Some(5) },
    Poll { route: "/elections/{id}/mailings", seconds: |_| Some(5) },
    Poll { route: "/elections/{id}/late-voters", seconds: |phase| (phase == Phase::Open).then_some(10) },
    Poll { route: "/elections/{id}/withdrawals", seconds: |phase| matches!(phase, Phase::Open | Phase::Closed).then_some(10) },
    Poll { route: "/today", seconds: |_| Some(30) },
    Poll { route: "/network/troubles", seconds: |_| Some(30) },
];

/// The pages, which stay open until this is dropped.
pub(super) struct Page {
    phase: watch::Sender<Phase>,
    figures: Arc<Mutex<PageFigures>>,
    _tasks: JoinSet<()>,
}

/// What each of the pages' tasks has.
#[derive(Clone)]
struct Tab {
    client: Client,
    election: ElectionId,
    phase: watch::Receiver<Phase>,
    figures: Arc<Mutex<PageFigures>>,
}

impl Page {
    /// Opens the pages for a draft.
    pub(super) fn open(organiser: &Client, election: ElectionId) -> Self {
        let phase = watch::Sender::new(Phase::Draft);
        let figures = Arc::new(Mutex::new(PageFigures::default()));
        let noted = Arc::clone(&figures);
        let client = organiser.clone().on_notice(move |notice| {
            if matches!(notice, Notice::Outage) {
                noted.lock().failures.note("a WebSocket broke");
            }
        });
        let tab = Tab { client, election, phase: phase.subscribe(), figures: Arc::clone(&figures) };
        let mut tasks = JoinSet::new();
        for poll in POLLS {
            tasks.spawn(tab.clone().repeat(poll));
        }
        for aspect in [Aspect::Status, Aspect::Turnout] {
            tasks.spawn(tab.clone().follow(aspect));
        }
        Self { phase, figures, _tasks: tasks }
    }

    /// Tells the pages of the organiser's act, after which they fetch everything again.
    pub(super) fn show(&self, phase: Phase) {
        self.phase.send_replace(phase);
    }

    /// Returns the figures since the last call.
    pub(super) fn take_figures(&self) -> PageFigures {
        std::mem::take(&mut *self.figures.lock())
    }
}

impl Tab {
    async fn repeat(mut self, poll: &'static Poll) {
        loop {
            let seconds = (poll.seconds)(*self.phase.borrow_and_update());
            if seconds.is_some() {
                self.fetch(poll.route).await;
            }
            let pause = seconds.map_or(Duration::MAX, Duration::from_secs);
            if let Ok(Err(_closed)) = tokio::time::timeout(pause, self.phase.changed()).await {
                return;
            }
        }
    }

    async fn fetch(&self, route: &'static str) {
        let started = Instant::now();
        let answer = self.client.request(Method::GET, route.replace("{id}", &self.election.to_string())).send_once().await;
        let took_ms = started.elapsed().as_secs_f64() * 1e3;
        let mut figures = self.figures.lock();
        figures.requests += 1;
        if took_ms > figures.slowest_ms {
            figures.slowest_ms = took_ms;
            figures.slowest_route = Some(route);
        }
        if let Err(error) = answer {
            figures.failures.note(format!("{route}: {error}"));
        }
    }

    async fn follow(mut self, aspect: Aspect) {
        // A draft has no live channel.
        while self.phase.wait_for(|phase| *phase != Phase::Draft).await.is_ok() {
            if let Err(error) = self.count_updates(aspect).await {
                self.figures.lock().failures.note(format!("WebSocket: {error}"));
            }
            tokio::time::sleep(RESUBSCRIBE_INTERVAL).await;
        }
    }

    async fn count_updates(&self, aspect: Aspect) -> voting_client::Result<()> {
        let mut updates = self.client.watch(Channel::Election(self.election, aspect)).await?;
        while updates.try_next().await?.is_some() {
            self.figures.lock().live_updates += 1;
        }
        Ok(())
    }
}
