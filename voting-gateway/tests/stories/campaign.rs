//! Plays many stories, each with its twin, and makes a failing one as simple as it can.

use std::collections::BTreeSet;
use std::panic::AssertUnwindSafe;
use std::time::{Duration, Instant};

use futures_util::FutureExt as _;
use serde_json::Value;

use crate::epilogue::{self, Case};
use crate::fault::{Checked, Fault, Law};
use crate::laws::guises::{self, Guise};
use crate::laws::{desk, stored, stranger};
use crate::pairs::Feature;
use crate::rollback::Rollback;
use crate::shrink::simplest;
use crate::site::Site;
use crate::stage::{Year, play, play_with};
use crate::story::Story;

/// Starting a server costs as much as a story. A much longer ledger would slow every story down.
const STORIES_PER_SERVER: u32 = 40;
/// Shrinking usually takes under a minute, but every try of a story that stalls takes that long.
const SHRINKING_TIME: Duration = Duration::from_secs(120);

/// How a story is told a second time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Twin {
    Guise(Guise),
    Swap,
    /// Without its corrections and its practice.
    Undisturbed,
    /// With a store that goes back in time.
    RolledBack,
}

impl Twin {
    /// A twin costs almost as much as its story, so only some have one.
    pub(crate) fn of(seed: u64) -> Option<Self> {
        match seed % 6 {
            0 => Some(Self::Guise(Guise::ALL[(seed / 6) as usize % Guise::ALL.len()])),
            1 => Some(Self::Undisturbed),
            // Few stories have two voters who can swap.
            2..=4 => Some(Self::Swap),
            // It needs a server of its own.
            _ => (seed % 12 == 5).then_some(Self::RolledBack),
        }
    }
}

/// A story that has passed.
#[derive(Default)]
pub(crate) struct Passed {
    pub(crate) features: Vec<BTreeSet<Feature>>,
    pub(crate) results: Vec<Value>,
    pub(crate) has_twin: bool,
    pub(crate) cases: BTreeSet<Case>,
}

/// Plays one story after the other. Those that need no disk share a server.
#[derive(Default)]
pub(crate) struct Troupe {
    shared: Option<(Site, u32)>,
    /// The last story, in plain words.
    pub(crate) diary: Vec<String>,
}

impl Troupe {
    pub(crate) async fn perform(&mut self, story: &Story, twin: Option<Twin>) -> Checked<Passed> {
        let is_shared = !Site::needs_disk(story);
        let reused = self.shared.take_if(|_| is_shared);
        let (mut site, stories) = match reused {
            Some(shared) => shared,
            None => (Site::start(story).await, 0),
        };
        self.diary.clear();
        let performance = AssertUnwindSafe(perform_on(&mut site, story, twin, &mut self.diary)).catch_unwind().await;
        let outcome = performance.unwrap_or_else(|_| Err(Fault::new(Law::NoServerError, "Something has panicked.")));
        if is_shared && outcome.is_ok() && stories < STORIES_PER_SERVER {
            self.shared = Some((site, stories + 1));
        } else {
            site.switch_off().await;
        }
        outcome
    }

    /// Returns the simplest story that it finds with the same fault, in plain words.
    pub(crate) async fn shrink(&mut self, story: Story, twin: Option<Twin>, fault: Fault) -> (Vec<String>, Fault) {
        let (mut last, began) = ((self.diary.clone(), fault), Instant::now());
        let still_fails = async |candidate: &Story| {
            if began.elapsed() > SHRINKING_TIME {
                return false;
            }
            let found = self.perform(candidate, twin).await.err().filter(|found| found.is_like(&last.1));
            found.map(|found| last = (self.diary.clone(), found)).is_some()
        };
        simplest(story, still_fails).await;
        last
    }
}

async fn perform_on(site: &mut Site, story: &Story, twin: Option<Twin>, diary: &mut Vec<String>) -> Checked<Passed> {
    let played = play(story, site, diary).await?;
    let mut passed = Passed { features: played.features, results: played.results, ..Passed::default() };
    let Some(year) = played.year else { return Ok(passed) };
    if let Some(twin) = twin {
        passed.has_twin = Box::pin(play_twin(site, &year, twin, diary)).await?;
    }
    // It comes last, because a twin must find the first year as it was.
    passed.cases = Box::pin(epilogue::play(site, &year, diary)).await?;
    if let Some(error) = site.take_server_error() {
        return Err(Fault::new(Law::NoServerError, error));
    }
    Ok(passed)
}

/// Returns whether the story has such a twin.
async fn play_twin(site: &mut Site, year: &Year<'_>, twin: Twin, diary: &mut Vec<String>) -> Checked<bool> {
    let story = year.model.story;
    let device = site.device();
    match twin {
        Twin::Guise(guise) => {
            let Some((first, retold)) =
                year.counted.iter().rev().find_map(|counted| Some((counted, guises::retell(counted, guise)?)))
            else {
                return Ok(false);
            };
            diary.push(format!("\nThe same choices once more, in the guise {guise:?}:"));
            let second = play(&retold, site, diary).await?.year.and_then(|year| year.counted.into_iter().next());
            guises::check(guise, &first.accounts, &second.map(|counted| counted.accounts).unwrap_or_default())?;
        }
        Twin::Undisturbed => {
            let Some(plain) = desk::undisturbed(year) else { return Ok(false) };
            diary.push("\nThe same once more, without corrections or a practice:".to_owned());
            let second = play(&plain, site, diary).await?.year.unwrap();
            desk::check_undisturbed(year, &second)?;
        }
        // The law knows only the server's own alarms.
        Twin::RolledBack if story.has_partner() => return Ok(false),
        Twin::RolledBack => {
            diary.push("\nThe same once more, with a replica that lags:".to_owned());
            let mut own = Site::start(story).await;
            let outcome = Box::pin(play_with(story, &mut own, Some(Rollback::of(story)), diary)).await.map(drop);
            own.switch_off().await;
            stored::check_after_rollback(outcome)?;
        }
        Twin::Swap => {
            let Some(swapped) = stranger::swap(year) else { return Ok(false) };
            let first = stranger::view(&device, year).await?;
            diary.push("\nThe same once more, but two members swap their choices:".to_owned());
            let second = play(&swapped, site, diary).await?.year.unwrap();
            stranger::check(&first, &stranger::view(&device, &second).await?)?;
        }
    }
    Ok(true)
}
