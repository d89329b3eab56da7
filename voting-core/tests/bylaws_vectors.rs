//! Counts under bylaws, pinned in `vectors/bylaws.json`, and compared with the Python verifier on many more random elections.
//!
//! `VOTING_BLESS=1` chooses the pinned elections anew. `VOTING_CASES` sets how many are compared.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;
use voting_core::count::bylaws::FurtherMethod;

use crate::common::pinned::{is_blessing, to_file, vector_path};
use crate::peer::python;
use crate::random_bylaws::case;

/// The elections from which the vectors are chosen.
const CANDIDATES: u64 = 3_000;
/// The elections that an ordinary run compares: a few seconds' worth.
const COMPARED: u64 = 400;

/// The keys whose values name a rule or a reason. Of any other key, it only matters that it is there.
const NAMING: &str = "ballot method quota measure of by order if_exhausted if_too_few stv_limits ties kind ended_by purpose \
                      caused_recount leaves_vacant holds average";

/// Some of what the vectors must show, as the ends of paths.
const REQUIRED: &str = "ballot=yes-no ballot=yes-no-by-share ballot=people ballot=strike-outs \
    quota=droop quota=hagenbach-bischoff measure=above-default of=root-of-entitled of=for-and-against among \
    only except order=promote order=demote stv_limits=move-up caused_recount=true leaves_vacant=true leaves_vacant=false held.f \
    kind=minimum kind=maximum kind=condition kind=other-office ended_by=earlier-stages ended_by=first-stages ended_by=more-votes \
    ended_by=beats-more ended_by.lowest ended_by=listed ended_by=lot ended_by=fail ended_by=person ended_by=drawn-order \
    purpose=exclusion purpose=surplus seated.seat substitutes.who total_points allows_vacancies struck withdrawn_later";

/// Collects the paths of everything in a document that is not empty.
fn note_paths(path: &str, value: &Value, paths: &mut BTreeSet<String>) {
    let is_naming = NAMING.split_whitespace().any(|key| path.rsplit('.').next() == Some(key));
    match value {
        Value::Null => return,
        Value::Array(items) => return items.iter().for_each(|item| note_paths(path, item, paths)),
        Value::Object(fields) => fields.iter().for_each(|(key, field)| note_paths(&format!("{path}.{key}"), field, paths)),
        Value::String(text) if is_naming && !text.starts_with(|first: char| first.is_ascii_digit()) => {
            paths.insert(format!("{path}={text}"));
        }
        Value::Bool(truth) if is_naming => _ = paths.insert(format!("{path}={truth}")),
        _ => {}
    }
    paths.insert(path.to_owned());
}

/// What a case shows. The findings of lists are apart from the others, because other rules lead to them.
pub(crate) fn shown(case: &Value) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    note_paths("", case, &mut paths);
    for contest in case["contests"].as_array().into_iter().flatten().filter(|contest| contest["rules"].get("lists").is_some()) {
        ["passed_over", "shortfalls", "ties"].into_iter().for_each(|key| note_paths(key, &contest["findings"][key], &mut paths));
    }
    paths
}

/// Takes the case that shows the most news for its length, until none has any. Ten unacceptable charters follow.
fn choose() -> Vec<Value> {
    let (fit, unfit): (Vec<_>, Vec<_>) = (0..CANDIDATES).filter_map(case).partition(|case| case["acceptable"] == true);
    let mut left: Vec<_> = fit.into_iter().map(|case| (shown(&case), case.to_string().len(), case)).collect();
    let mut chosen = Vec::new();
    while let Some((paths, _, case)) = left.iter().max_by_key(|(paths, length, _)| paths.len() * 1_000_000 / length).cloned() {
        left.iter_mut().for_each(|(news, ..)| news.retain(|path| !paths.contains(path)));
        left.retain(|(news, ..)| !news.is_empty());
        chosen.push(case);
    }
    chosen.into_iter().chain(unfit.into_iter().take(10)).collect()
}

#[test]
fn the_pinned_counts_are_what_the_library_makes_and_show_every_rule() {
    let path = vector_path("bylaws.json");
    let read = || serde_json::from_slice::<Vec<Value>>(&std::fs::read(&path).unwrap()).unwrap();
    if is_blessing() {
        // Those beyond the candidates were added by hand, because a verifier with a known mistake passes all others.
        let added = read().into_iter().filter_map(|vector| vector["number"].as_u64()).filter(|number| *number >= CANDIDATES);
        let mut chosen = choose();
        chosen.extend(added.filter_map(case));
        std::fs::write(&path, to_file(&chosen)).unwrap();
    }
    let pinned = read();
    for vector in &pinned {
        assert_eq!(case(vector["number"].as_u64().unwrap()).as_ref(), Some(vector));
    }
    let paths: BTreeSet<_> = pinned.iter().flat_map(shown).collect();
    let missed: Vec<_> = REQUIRED.split_whitespace().filter(|end| !paths.iter().any(|path| path.ends_with(end))).collect();
    assert!(missed.is_empty(), "no vector shows {missed:?}");
    for method in FurtherMethod::ALL {
        let end = format!("method={}", method.as_str());
        assert!(paths.iter().any(|path| path.ends_with(&end)), "no vector shows {end}; let random_bylaws.rs choose it");
    }
}

#[test]
fn random_bylaws_are_judged_and_counted_alike() {
    compare("bylaws", case);
}

/// Has the Python verifier hold the elections that `case` makes.
pub(crate) fn compare(name: &str, case: fn(u64) -> Option<Value>) {
    let compared = std::env::var("VOTING_CASES").map_or(COMPARED, |cases| cases.parse().unwrap());
    let cases: Vec<_> = (CANDIDATES..CANDIDATES + compared).filter_map(case).collect();
    let counted = cases.iter().filter(|case| case["acceptable"] == true).count();
    println!("{counted} elections were counted, and {} refused", cases.len() - counted);
    assert!((cases.len() / 2..cases.len()).contains(&counted));
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("peer-{name}.json"));
    std::fs::write(&file, to_file(&cases)).unwrap();
    let checked = python("bylaws_vectors.py", &[file.to_str().unwrap()]);
    assert!(checked.status.success(), "{}", String::from_utf8_lossy(&checked.stderr));
}
