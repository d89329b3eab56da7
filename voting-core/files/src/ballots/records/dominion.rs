//! Dominion's export of cast vote records: a folder of JSON, with names in files of their own.
//!
//! ```text
//!  ContestManifest.json     contests: id, name, votes and ranks that a voter has
//!  CandidateManifest.json   candidates: id, name, contest
//!  CvrExport….json          Sessions ─ Original or Modified ─ Cards ─ Contests ─ Marks: candidate, rank, is it ambiguous?
//! ```

use std::collections::{HashMap, HashSet};

use super::super::irregular::{REDACTED, is_redacted};
use super::super::{BallotFile, Format, ReadError, ReadOptions, Reason};
use super::Texts;
use super::contest::{Contests, MarkCollector, WRITE_IN, make_unique, name_key};
use super::stream::records;
use super::tree::Part;

const FORMAT: Format = Format::DominionExport;
/// The condition code for a contest in which the voter was not eligible.
const INVALID_CONTEST: &str = "7";

/// Whether the text starts like the ballot file of an export.
pub(super) fn detect(head: &str) -> bool {
    head.trim_start().starts_with('{') && head.contains("\"Sessions\"") && head.contains("\"TabulatorId\"")
}

/// The error for ballots without their manifests.
fn missing_manifests() -> ReadError {
    let what = "the names of questions and candidates are in ContestManifest.json and CandidateManifest.json, which are missing";
    ReadError::new(Reason::Wrong, what, "give the whole folder of the export, or a zip archive of it")
}

/// Whether a file with this name has ballots.
pub(super) fn has_ballots(name: &str) -> bool {
    let name = base_name(name);
    name.starts_with("cvrexport") && name.ends_with(".json")
}

fn base_name(name: &str) -> String {
    name.rsplit('/').next().unwrap_or_default().to_lowercase()
}

struct Contest {
    id: String,
    name: String,
    allowed: Option<u64>,
    is_ranked: bool,
}

/// Reads the files of an export.
pub(super) fn read(texts: &mut dyn Texts, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let mut listed = Vec::new();
    each(texts, "contestmanifest.json", "List", &mut |part| {
        if !part.is_true("Disabled") {
            listed.push(Contest {
                id: part.text("Id").to_owned(),
                name: part.text("Description").to_owned(),
                allowed: part.number("VoteFor")?,
                is_ranked: part.number("NumOfRanks")?.is_some_and(|ranks| ranks > 0),
            });
        }
        Ok(())
    })?;
    if listed.is_empty() {
        return Err(missing_manifests());
    }
    make_unique(listed.iter_mut().map(|contest| &mut contest.name));
    let mut contests = Contests::default();
    listed.iter().for_each(|contest| contests.add(&contest.name, &contest.id));
    let key = contests.choose(options, || contests_on_ballots(texts, &listed))?;
    let Some(contest) = listed.iter().find(|contest| name_key(&contest.name) == key) else { return Err(missing_manifests()) };

    let candidates = candidates(texts, contest)?;
    // A write-in line becomes a candidate only when a voter uses it.
    let named = candidates.iter().filter(|candidate| !candidate.is_write_in).map(|candidate| candidate.name.as_str());
    let mut collector = MarkCollector::new(options, named)?;
    let names: HashMap<&str, &str> = candidates.iter().map(|candidate| (candidate.id.as_str(), candidate.name.as_str())).collect();
    each_ballot(texts, &mut |card| {
        if is_redacted(card.value()) || is_redacted(card.text("Contests")) {
            if listed.len() == 1 {
                return cast_redacted(&mut collector);
            }
            collector.note("redacted ballots that do not say which questions they have, left out");
        }
        for part in card.all("Contests").filter(|part| part.text("Id") == contest.id) {
            if part.all("OutstackConditionIds").any(|condition| condition.value() == INVALID_CONTEST) {
                collector.note("ballots on which the question is invalid, left out");
                continue;
            }
            cast(part, contest, &names, &mut collector)?;
        }
        Ok(())
    })?;
    let seats = contest.allowed.and_then(|allowed| u16::try_from(allowed).ok()).filter(|seats| *seats > 0);
    Ok(collector.finish(FORMAT, contests.title(&key), seats))
}

fn cast(part: Part<'_>, contest: &Contest, names: &HashMap<&str, &str>, collector: &mut MarkCollector) -> Result<(), ReadError> {
    if part.all("Marks").any(|mark| [mark.value(), mark.text("CandidateId"), mark.text("Rank")].into_iter().any(is_redacted)) {
        return cast_redacted(collector);
    }
    let line = part.line();
    let (mut votes, mut others) = (0, 0);
    for mark in part.all("Marks") {
        if mark.is_true("IsAmbiguous") {
            collector.note("ambiguous marks that nobody has reviewed; they count for nobody");
            continue;
        }
        // In ranked contests, older machines set `IsVote` only for the first rank.
        if !contest.is_ranked && mark.text("IsVote") == "false" {
            others += 1;
            continue;
        }
        votes += 1;
        let id = mark.text("CandidateId");
        let unknown = || ReadError::wrong(line, format_args!("a ballot has candidate {id} marked, whom no manifest lists"));
        let name = names.get(id).ok_or_else(unknown)?;
        collector.mark(mark.number("Rank")?.unwrap_or(1), name, line)?;
    }
    if contest.is_ranked {
        collector.cast_ranks()
    } else if votes == 0 && others > contest.allowed.unwrap_or(1) {
        collector.cast_invalid()
    } else {
        collector.cast_marks(contest.allowed)
    }
}

/// Adds a ballot whose marks were removed because they could identify its voter.
fn cast_redacted(collector: &mut MarkCollector) -> Result<(), ReadError> {
    collector.note(REDACTED);
    collector.cast_invalid()
}

struct Candidate {
    id: String,
    name: String,
    /// Whether this is a write-in line.
    is_write_in: bool,
}

/// The candidates of a contest in the order of the export.
fn candidates(texts: &mut dyn Texts, contest: &Contest) -> Result<Vec<Candidate>, ReadError> {
    let mut candidates = Vec::new();
    each(texts, "candidatemanifest.json", "List", &mut |part| {
        if part.text("ContestId") == contest.id {
            let name = part.text("Description");
            candidates.push(Candidate {
                id: part.text("Id").to_owned(),
                name: if name.is_empty() { WRITE_IN } else { name }.to_owned(),
                is_write_in: part.text("Type").eq_ignore_ascii_case("WriteIn"),
            });
        }
        Ok(())
    })?;
    if candidates.is_empty() {
        let what = format_args!("CandidateManifest.json lists no candidates for `{}`", contest.name);
        return Err(ReadError::new(Reason::Wrong, what, "give the whole folder of the export, or a zip archive of it"));
    }
    make_unique(candidates.iter_mut().filter(|candidate| !candidate.is_write_in).map(|candidate| &mut candidate.name));
    Ok(candidates)
}

/// Calls `take` with each record of `list` in the files with this name.
fn each(
    texts: &mut dyn Texts,
    file: &str,
    list: &str,
    take: &mut dyn FnMut(Part<'_>) -> Result<(), ReadError>,
) -> Result<(), ReadError> {
    texts.each(&|name| base_name(name) == file, &mut |_, text| records(text, &[list], take))
}

/// Calls `take` with each card of each ballot's current version, or with the version itself if it has no cards.
fn each_ballot(texts: &mut dyn Texts, take: &mut dyn FnMut(Part<'_>) -> Result<(), ReadError>) -> Result<(), ReadError> {
    texts.each(&has_ballots, &mut |_, text| {
        records(text, &["Sessions"], &mut |session| {
            let states = ["Modified", "Original"].into_iter().filter_map(|name| session.one(name));
            // Without `IsCurrent`, the modified version counts.
            let Some(state) = states.into_iter().find(|state| state.text("IsCurrent") != "false") else { return Ok(()) };
            match state.one("Cards") {
                Some(_) => state.all("Cards").try_for_each(&mut *take),
                None => take(state),
            }
        })
    })
}

/// The contests that are on any ballot.
fn contests_on_ballots(texts: &mut dyn Texts, listed: &[Contest]) -> Result<HashSet<String>, ReadError> {
    let mut ids = HashSet::<String>::new();
    each_ballot(texts, &mut |card| {
        for contest in card.all("Contests") {
            if !ids.contains(contest.text("Id")) {
                ids.insert(contest.text("Id").to_owned());
            }
        }
        Ok(())
    })?;
    Ok(listed.iter().filter(|contest| ids.contains(&contest.id)).map(|contest| name_key(&contest.name)).collect())
}
