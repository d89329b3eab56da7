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
mod fault;
mod laws;
mod model;
mod noted_store;
mod pairs;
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
use std::{env, fs, thread};

use crate::campaign::{Troupe, Twin};
use crate::fault::Law;
use crate::laws::guises::Guise;
use crate::pairs::Meetings;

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
const STACK_BYTES: usize = 64 << 20;

#[derive(Default)]
struct Findings {
    meetings: Meetings,
    twins: BTreeMap<Twin, usize>,
    /// A line of JSON for each result. `make stories` has the web application turn them into spreadsheets.
    results: String,
    failures: Vec<(u64, Law)>,
    /// The number of stories that were played for the sake of a pair, and whether no pair is left.
    steered: usize,
    have_all_met: bool,
}

#[test]
fn random_organisations_get_what_the_guides_promise() {
    let seeds: Vec<_> =
        env::var("VOTING_STORY_SEEDS").map_or(USUAL_SEEDS.collect(), |list| list.split(',').flat_map(seeds_in).collect());
    let stories = seeds.len();
    let further = further_seeds(stories, seeds.iter().max().map_or(0, |last| last + 1));
    let waiting = Mutex::new(seeds.into_iter().chain(further.clone()));
    let findings = Mutex::default();
    thread::scope(|scope| {
        for _ in 0..stories.min(STORIES_PER_CORE * thread::available_parallelism().map_or(1, usize::from)) {
            let work = || {
                tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(work(
                    &waiting,
                    &further,
                    &findings,
                    stories == 1,
                ))
            };
            thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work).unwrap();
        }
    });
    let Findings { meetings, twins, results, failures, steered, .. } = findings.into_inner().unwrap();
    let (pairs, report) = (meetings.possible(), Path::new(env!("CARGO_TARGET_TMPDIR")).join("story-pairs.csv"));
    fs::write(&report, meetings.table()).unwrap();
    fs::write(report.with_file_name("story-results.jsonl"), results).unwrap();
    let unmet = meetings.unmet();
    println!("{stories} stories, and {steered} for pairs that had not met. Their twins: {twins:?}");
    println!("{} of {} possible pairs have met: {}", pairs.len() - unmet.len(), pairs.len(), report.display());
    assert!(failures.is_empty(), "these seeds failed: {failures:?}");
    if stories >= USUAL_SEEDS.count() {
        assert!(meetings.unused().is_empty(), "no story has used {:?}", meetings.unused());
        assert_eq!(twins.len(), Guise::ALL.len() + 3, "some kind of twin was never played");
    }
    check_all_have_met(stories, &unmet);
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

/// Plays stories until none is left. The only story is always told. Of many, only the first that fails is made simpler.
///
/// One of the `further` seeds is played only if it promises a pair that has not met.
async fn work(waiting: &Mutex<impl Iterator<Item = u64>>, further: &Range<u64>, findings: &Mutex<Findings>, is_only_story: bool) {
    let mut troupe = Troupe::default();
    while let Some(seed) = { waiting.lock().unwrap().next() } {
        let is_steered = further.contains(&seed);
        if is_steered && findings.lock().unwrap().have_all_met {
            return;
        }
        let story = weave::story_of(seed);
        if is_steered {
            let promised = steer::promised_by(&story);
            let mut findings = findings.lock().unwrap();
            if !findings.meetings.lack_a_pair_of(&promised) {
                continue;
            }
            findings.steered += 1;
        }
        let twin = Twin::of(seed);
        match troupe.perform(&story, twin).await {
            Ok(passed) => {
                let mut findings = findings.lock().unwrap();
                findings.meetings.add_story(&passed.features);
                findings.have_all_met = is_steered && findings.meetings.unmet().is_empty();
                twin.into_iter().filter(|_| passed.has_twin).for_each(|twin| *findings.twins.entry(twin).or_default() += 1);
                for mut result in passed.results {
                    result["seed"] = seed.into();
                    writeln!(findings.results, "{result}").unwrap();
                }
                if is_only_story {
                    println!("{}\n", troupe.diary.join("\n"));
                }
            }
            Err(fault) => {
                let is_first = {
                    let mut findings = findings.lock().unwrap();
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
}
