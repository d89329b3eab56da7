//! Every feature with every other: random organisations against a plain model.
//!
//! ```text
//!  seed ─▶ draw ─▶ weave ─▶ story ─▶ stage ─▶ voting-client ─▶ site: an embedded server
//!                             │        │ what was accepted                │ results, bundles, mails, minutes
//!                             └──────▶ model ───────────────▶ laws ◀──────┘
//! ```
//!
//! A seed fixes the story, but not keys or lots. `docs/reference/testing.md` says how to run more stories, and how to add a feature.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a test may panic, and tells what it saw")]

mod by_hand;
mod campaign;
mod draw;
mod epilogue;
mod fault;
mod laws;
mod model;
mod noted_store;
mod pairs;
mod partner;
mod rollback;
mod shrink;
mod site;
#[path = "../support/sitting.rs"]
mod sitting;
mod stage;
mod steer;
mod story;
mod weave;
mod words;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::ops::Range;
use std::path::Path;
use std::sync::Mutex;
use std::time::Instant;
use std::{env, fs, thread};

use crate::campaign::{Troupe, Twin};
use crate::epilogue::Case;
use crate::fault::Law;
use crate::laws::guises::Guise;
use crate::pairs::Meetings;
use crate::steer::Wanted;
use crate::story::Story;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The seeds that CI runs. They use every feature.
const USUAL_SEEDS: Range<u64> = 0..200;
/// In a campaign of this many stories, every possible pair of features must meet.
const STORIES_FOR_ALL_PAIRS: usize = 5_000;
/// Chance misses some, so such a campaign then looks through this many further seeds for stories that have them.
const SEEDS_TO_STEER_BY: u64 = 300_000;
/// A story often waits for its server, so there are more of them at once than cores.
const STORIES_PER_CORE: usize = 2;
/// A campaign says how far it is after every so many stories.
const STORIES_PER_REPORT: usize = 100;
const STACK_BYTES: usize = 64 << 20;

#[derive(Default)]
struct Findings {
    meetings: Meetings,
    twins: BTreeMap<Twin, usize>,
    /// The number of stories that have come to each case.
    cases: BTreeMap<Case, usize>,
    /// A line of JSON for each result. `make stories` has the web application turn them into spreadsheets.
    results: String,
    failures: Vec<(u64, Law)>,
    wanted: Wanted,
    /// The number of stories that were played, and of those that were chosen for the sake of a pair.
    played: usize,
    steered: usize,
}

/// What all threads of a campaign share.
struct Campaign<Seeds> {
    waiting: Mutex<Seeds>,
    /// One of these seeds is played only if it promises a pair that has not met.
    further: Range<u64>,
    findings: Mutex<Findings>,
    is_only_story: bool,
    began: Instant,
}

#[test]
fn random_organisations_get_what_the_guides_promise() {
    let mut seeds: Vec<_> =
        env::var("VOTING_STORY_SEEDS").map_or(USUAL_SEEDS.collect(), |list| list.split(',').flat_map(seeds_in).collect());
    let features = env::var("VOTING_STORY_FEATURES").ok();
    if let Some(features) = &features {
        seeds.retain(|seed| promises(*seed, features));
    }
    let stories = seeds.len();
    let further = further_seeds(stories, seeds.iter().max().map_or(0, |last| last + 1));
    let campaign = Campaign {
        waiting: Mutex::new(seeds.into_iter().chain(further.clone())),
        further,
        findings: Mutex::default(),
        is_only_story: stories == 1,
        began: Instant::now(),
    };
    thread::scope(|scope| {
        for _ in 0..stories.min(STORIES_PER_CORE * thread::available_parallelism().map_or(1, usize::from)) {
            let work = || tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(campaign.work());
            thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work).unwrap();
        }
    });
    let Findings { meetings, twins, cases, results, failures, steered, .. } = campaign.findings.into_inner().unwrap();
    let (pairs, report) = (meetings.possible(), Path::new(env!("CARGO_TARGET_TMPDIR")).join("story-pairs.csv"));
    fs::write(&report, meetings.table()).unwrap();
    fs::write(report.with_file_name("story-results.jsonl"), results).unwrap();
    let unmet = meetings.unmet();
    println!("{stories} stories, and {steered} for pairs that had not met. Their twins: {twins:?}");
    println!("The stories that came to each rare case: {cases:?}");
    println!("{} of {} possible pairs have met: {}", pairs.len() - unmet.len(), pairs.len(), report.display());
    assert!(failures.is_empty(), "these seeds failed: {failures:?}");
    if features.is_some() {
        return;
    }
    if stories >= USUAL_SEEDS.count() {
        assert!(meetings.unused().is_empty(), "no story has used {:?}", meetings.unused());
        assert_eq!(twins.len(), Guise::ALL.len() + 3, "some kind of twin was never played");
        assert!(Case::USUAL.iter().all(|case| cases.contains_key(case)), "some rare case never came up");
    }
    check_all_have_met(stories, &unmet);
}

/// Whether one question of a seed's story is likely to have all these features. Commas separate their names.
fn promises(seed: u64, features: &str) -> bool {
    let questions = steer::promised_by(&weave::story_of(seed));
    questions.iter().any(|promised| features.split(',').all(|name| promised.iter().any(|feature| feature.to_string() == name)))
}

/// Returns the seeds among which a campaign looks for the pairs that have not met. `VOTING_STORY_STEERING` gives their number.
fn further_seeds(stories: usize, first: u64) -> Range<u64> {
    let usual = if stories >= STORIES_FOR_ALL_PAIRS { SEEDS_TO_STEER_BY } else { 0 };
    first..first + env::var("VOTING_STORY_STEERING").map_or(usual, |number| number.parse().expect("a number of seeds"))
}

fn check_all_have_met(stories: usize, unmet: &[String]) {
    assert!(stories < STORIES_FOR_ALL_PAIRS || unmet.is_empty(), "these have never met: {unmet:?}");
}

#[test]
#[should_panic = "these have never met"]
fn a_long_campaign_fails_if_one_possible_pair_has_never_met() {
    check_all_have_met(STORIES_FOR_ALL_PAIRS, &Meetings::default().unmet()[..1]);
}

fn seeds_in(text: &str) -> Range<u64> {
    let number = |text: &str| text.trim().parse::<u64>().expect("VOTING_STORY_SEEDS has seeds and ranges, such as 7,200..400");
    text.split_once("..").map_or_else(|| number(text)..number(text) + 1, |(first, end)| number(first)..number(end))
}

impl<Seeds: Iterator<Item = u64>> Campaign<Seeds> {
    /// Plays stories until none is left.
    async fn work(&self) {
        let mut troupe = Troupe::default();
        while let Some(seed) = { self.waiting.lock().unwrap().next() } {
            let story = weave::story_of(seed);
            if self.further.contains(&seed) {
                // The server that waits for the next story runs on this thread.
                tokio::task::yield_now().await;
                let promised = steer::promised_by(&story);
                let mut findings = self.findings.lock().unwrap();
                if findings.wanted.pairs() == 0 {
                    return;
                }
                if !findings.wanted.try_for(&promised) {
                    continue;
                }
                findings.steered += 1;
            }
            self.play(&mut troupe, seed, story).await;
            self.report_progress(seed);
        }
    }

    /// The only story is always told. Of many, only the first that fails is made simpler.
    async fn play(&self, troupe: &mut Troupe, seed: u64, story: Story) {
        let twin = Twin::of(seed);
        match troupe.perform(&story, twin).await {
            Ok(passed) => {
                let mut findings = self.findings.lock().unwrap();
                findings.meetings.add_story(&passed.features);
                findings.wanted.note(&passed.features);
                twin.into_iter().filter(|_| passed.has_twin).for_each(|twin| *findings.twins.entry(twin).or_default() += 1);
                for case in passed.cases {
                    *findings.cases.entry(case).or_default() += 1;
                }
                for mut result in passed.results {
                    result["seed"] = seed.into();
                    writeln!(findings.results, "{result}").unwrap();
                }
                if self.is_only_story {
                    println!("{}\n", troupe.diary.join("\n"));
                }
            }
            Err(fault) => {
                let is_first = {
                    let mut findings = self.findings.lock().unwrap();
                    findings.failures.push((seed, fault.law));
                    findings.failures.len() == 1
                };
                let shrinks = is_first && env::var_os("VOTING_STORIES_WHOLE").is_none();
                println!("Seed {seed} fails. To play it again: make stories STORY_SEEDS={seed}");
                let (diary, fault) = if shrinks { troupe.shrink(story, twin, fault).await } else { (troupe.diary.clone(), fault) };
                println!("Seed {seed} breaks the law {:?}.\n{}\n{}\n", fault.law, diary.join("\n"), fault.words);
            }
        }
    }

    fn report_progress(&self, seed: u64) {
        let mut findings = self.findings.lock().unwrap();
        findings.played += 1;
        if findings.played.is_multiple_of(STORIES_PER_REPORT) || self.further.contains(&seed) {
            let Findings { played, failures, wanted, .. } = &*findings;
            let seconds = self.began.elapsed().as_secs();
            println!("{seconds} s, seed {seed}: {played} played, {} failed, {} pairs wanted", failures.len(), wanted.pairs());
        }
    }
}
