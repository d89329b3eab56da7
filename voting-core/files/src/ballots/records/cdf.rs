//! The Common Data Format for cast vote records of NIST (SP 1500-103), in JSON and XML: version 1.0 and the drafts before it.
//!
//! ```text
//!  Election ─┬─ Candidate: id, name                          CVR ─ the current CVRSnapshot ─ CVRContest: which contest
//!            └─ Contest: id, name                                                             └─ CVRContestSelection: whom
//!                └─ ContestSelection: id, candidates                                              └─ SelectionPosition: rank, is it a vote?
//! ```

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use voting_count::{BallotForm, CountMethodId};

use super::super::{Advice, BallotFile, Format, ReadError, ReadOptions, Setting};
use super::contest::{Contests, MarkCollector, WRITE_IN, make_unique, name_key, written_in};
use super::stream::records;
use super::tree::Part;
use super::{Texts, head};

const FORMAT: Format = Format::CommonData;

/// Whether the text starts like this format.
pub(super) fn detect(head: &str) -> bool {
    let head = head.trim_start();
    let has = |marks: &[&str]| marks.iter().all(|mark| head.contains(mark));
    match head.as_bytes().first() {
        Some(b'<') => has(&["CastVoteRecordReport"]),
        Some(b'{') => {
            has(&["CVR.CastVoteRecordReport"])
                || has(&["\"CVRSnapshot\""])
                || has(&["\"CVRContest\""])
                || has(&["\"Election\"", "\"ContestSelection\""])
        }
        _ => false,
    }
}

/// Reads all files of this format.
pub(super) fn read(texts: &mut dyn Texts, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let mut reports = Vec::<Rc<Report>>::new();
    each_report(texts, &mut |_, text| {
        let mut read = ReportBuilder::default();
        records(text, &["Election", "Party", "ReportType"], &mut |part| {
            read.take(part);
            Ok(())
        })?;
        // There may be a file for every ballot, each with the whole election in it.
        let report = Rc::new(read.report()?);
        let known = reports.last().filter(|last| **last == report).cloned();
        reports.push(known.unwrap_or(report));
        Ok(())
    })?;

    let mut contests = Contests::default();
    reports.iter().flat_map(|report| &report.contests).for_each(|contest| contests.add(&contest.name, &contest.id));
    let key = contests.choose(options, || contests_on_ballots(texts, &reports))?;
    let chosen: Vec<Option<&Contest>> =
        reports.iter().map(|report| report.contests.iter().find(|contest| name_key(&contest.name) == key)).collect();

    let mut listed = Vec::<&str>::new();
    for selection in chosen.iter().flatten().flat_map(|contest| &contest.listed) {
        if !listed.contains(&selection.as_str()) {
            listed.push(selection);
        }
    }
    let mut collector = MarkCollector::new(options, listed)?;
    let mut is_ranked = false;
    each_report(texts, &mut |at, text| {
        let (Some(report), Some(Some(contest))) = (reports.get(at), chosen.get(at)) else { return Ok(()) };
        records(text, &["CVR"], &mut |record| {
            let snapshot = current(record, report.is_of_rounds);
            snapshot.all("CVRContest").filter(|part| part.text("ContestId") == contest.id).try_for_each(|part| {
                let ballot = Ballot::read(part, contest, options, &mut collector)?;
                is_ranked |= ballot.is_ranked;
                ballot.cast(contest, options, &mut collector)
            })
        })
    })?;
    let seats = chosen.iter().flatten().find_map(|contest| match (contest.elected, contest.kind) {
        (Some(elected), _) => Some(elected),
        // In a ranked contest, `VotesAllowed` may be the number of ranks.
        (None, Kind::Marks | Kind::Unknown) if !is_ranked => contest.allowed,
        _ => None,
    });
    Ok(collector.finish(FORMAT, contests.title(&key), seats.and_then(|seats| u16::try_from(seats).ok())))
}

/// Calls `take` with each text in this format and its index.
fn each_report(
    texts: &mut dyn Texts,
    take: &mut dyn FnMut(usize, &mut dyn std::io::BufRead) -> Result<(), ReadError>,
) -> Result<(), ReadError> {
    let mut at = 0;
    texts.each(&|_| true, &mut |_, text| {
        if !detect(&head(text)?) {
            return Ok(());
        }
        at += 1;
        take(at - 1, text)
    })
}

/// The contests that are on any ballot.
fn contests_on_ballots(texts: &mut dyn Texts, reports: &[Rc<Report>]) -> Result<HashSet<String>, ReadError> {
    let mut voted = HashSet::new();
    each_report(texts, &mut |at, text| {
        let mut ids = HashSet::<String>::new();
        records(text, &["CVR"], &mut |record| {
            for contest in current(record, false).all("CVRContest") {
                if !ids.contains(contest.text("ContestId")) {
                    ids.insert(contest.text("ContestId").to_owned());
                }
            }
            Ok(())
        })?;
        let contests = reports.get(at).into_iter().flat_map(|report| &report.contests);
        voted.extend(contests.filter(|contest| ids.contains(&contest.id)).map(|contest| name_key(&contest.name)));
        Ok(())
    })?;
    Ok(voted)
}

/// Returns the snapshot of a ballot that counts.
fn current(record: Part<'_>, is_of_rounds: bool) -> Part<'_> {
    let with_type = |wanted: &str| record.all("CVRSnapshot").filter(|part| part.text("Type") == wanted).last();
    let id = record.text("CurrentSnapshotId");
    // RCTab adds a snapshot with a single vote for every round of its count. Only the original has the voter's marks.
    let is_round =
        is_of_rounds || id.rsplit_once("-round-").is_some_and(|(_, round)| round.bytes().all(|byte| byte.is_ascii_digit()));
    if let Some(original) = with_type("original").filter(|_| is_round) {
        return original;
    }
    let named = record.all("CVRSnapshot").find(|part| !id.is_empty() && id_of(*part) == id);
    let latest = || ["modified", "interpreted", "original"].into_iter().find_map(with_type);
    // Early drafts have the contests within the record itself.
    named.or_else(latest).or_else(|| record.all("CVRSnapshot").last()).unwrap_or(record)
}

fn id_of(part: Part<'_>) -> &str {
    match part.text("ObjectId") {
        "" => part.text("id"),
        id => id,
    }
}

/// The contests that one file defines.
#[derive(PartialEq, Eq)]
struct Report {
    contests: Vec<Contest>,
    /// Whether the file also holds the rounds of a count.
    is_of_rounds: bool,
}

#[derive(PartialEq, Eq)]
struct Contest {
    id: String,
    name: String,
    /// Names by selection id; `None` for an unnamed write-in.
    selections: HashMap<String, Option<String>>,
    /// Names in the order of the file.
    listed: Vec<String>,
    kind: Kind,
    elected: Option<u64>,
    /// Most marks per voter.
    allowed: Option<u64>,
}

/// The ballot form that a contest declares.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Unknown,
    Marks,
    Approval,
    Ranks,
    /// Several votes for one candidate, or a score.
    Scores,
}

/// Collects a file's contests until all names can be resolved.
#[derive(Default)]
struct ReportBuilder {
    /// Names of candidates and parties by their ids.
    names: HashMap<String, String>,
    contests: Vec<(Contest, Vec<Selection>)>,
    is_of_rounds: bool,
    wrong: Option<ReadError>,
}

struct Selection {
    id: String,
    /// Ids of candidates or parties.
    ids: Vec<String>,
    /// The answer to a question.
    answer: String,
    is_write_in: bool,
}

impl ReportBuilder {
    fn take(&mut self, part: Part<'_>) {
        match part.name() {
            "ReportType" => self.is_of_rounds |= part.value() == "rcv-round",
            "Party" => self.name(part),
            _ => {
                part.all("Candidate").for_each(|candidate| self.name(candidate));
                for contest in part.all("Contest") {
                    match read_contest(contest) {
                        Ok(contest) => self.contests.push(contest),
                        Err(error) => self.wrong = self.wrong.take().or(Some(error)),
                    }
                }
            }
        }
    }

    fn name(&mut self, part: Part<'_>) {
        let code = || part.one("Code").map_or("", |code| code.text("Value"));
        let names = [part.text("Name"), part.text("Abbreviation"), code()];
        if let Some(name) = names.into_iter().find(|name| !name.is_empty()) {
            self.names.insert(id_of(part).to_owned(), name.to_owned());
        }
    }

    fn report(self) -> Result<Report, ReadError> {
        if let Some(wrong) = self.wrong {
            return Err(wrong);
        }
        let names = self.names;
        let mut contests: Vec<Contest> = self
            .contests
            .into_iter()
            .map(|(contest, selections)| {
                let mut shown: Vec<(Selection, String)> = selections
                    .into_iter()
                    .map(|selection| {
                        // In XML, one element holds several ids.
                        let by_id = |ids: &str| match names.get(ids) {
                            Some(name) => vec![name.as_str()],
                            None => ids.split_whitespace().filter_map(|id| names.get(id)).map(String::as_str).collect(),
                        };
                        let known: Vec<&str> = selection.ids.iter().flat_map(|ids| by_id(ids)).collect();
                        let answer = names.get(&selection.answer).unwrap_or(&selection.answer);
                        let shown = match (known.is_empty(), answer.is_empty(), selection.is_write_in) {
                            (false, ..) => known.join(" / "),
                            (true, false, _) => answer.clone(),
                            (true, true, true) => String::new(),
                            (true, true, false) => selection.ids.first().unwrap_or(&selection.id).clone(),
                        };
                        (selection, shown)
                    })
                    .collect();
                make_unique(
                    shown.iter_mut().filter(|(selection, name)| !name.is_empty() && !selection.is_write_in).map(|(_, name)| name),
                );
                let listed = shown.iter().filter(|(selection, _)| !selection.is_write_in).map(|(_, name)| name.clone()).collect();
                let selections =
                    shown.into_iter().map(|(selection, name)| (selection.id, (!name.is_empty()).then_some(name))).collect();
                Contest { selections, listed, ..contest }
            })
            .collect();
        make_unique(contests.iter_mut().map(|contest| &mut contest.name));
        Ok(Report { contests, is_of_rounds: self.is_of_rounds })
    }
}

fn read_contest(part: Part<'_>) -> Result<(Contest, Vec<Selection>), ReadError> {
    let selections = part.all("ContestSelection").map(|selection| {
        let ids = ["CandidateIds", "PartyIds"].into_iter().flat_map(|name| selection.all(name));
        Selection {
            id: id_of(selection).to_owned(),
            ids: ids.map(|ids| ids.value().to_owned()).collect(),
            answer: selection.text("Selection").to_owned(),
            is_write_in: selection.is_true("IsWriteIn"),
        }
    });
    let kind = match part.text("VoteVariation") {
        "rcv" | "borda" => Kind::Ranks,
        "range" | "cumulative" => Kind::Scores,
        "approval" => Kind::Approval,
        "" | "other" => Kind::Unknown,
        _ => Kind::Marks,
    };
    let id = id_of(part);
    let names = [part.text("Name"), part.text("Abbreviation"), id, "contest"];
    let contest = Contest {
        id: id.to_owned(),
        name: names.into_iter().find(|name| !name.is_empty()).unwrap_or_default().to_owned(),
        selections: HashMap::new(),
        listed: Vec::new(),
        kind,
        elected: part.number("NumberElected")?,
        allowed: part.number("VotesAllowed")?,
    };
    Ok((contest, selections.collect()))
}

/// A voter's marks in one contest.
struct Ballot<'a> {
    marks: Vec<Mark<'a>>,
    /// Whether the marks have ranks.
    is_ranked: bool,
    line: u64,
}

struct Mark<'a> {
    name: &'a str,
    votes: u64,
    rank: Option<u64>,
    /// The mark's column on the ballot paper.
    position: Option<u64>,
    is_void: bool,
}

impl<'a> Ballot<'a> {
    fn read(part: Part<'a>, contest: &'a Contest, options: &ReadOptions, collector: &mut MarkCollector) -> Result<Self, ReadError> {
        let mut ballot = Self { marks: Vec::new(), is_ranked: false, line: part.line() };
        for selection in part.all("CVRContestSelection") {
            let id = selection.text("ContestSelectionId");
            let listed = match contest.selections.get(id) {
                Some(name) => name.as_deref(),
                None if id.is_empty() => None,
                None => {
                    let what = format_args!("a ballot has `{id}` marked, and the question has no such choice");
                    return Err(ReadError::wrong(part.line(), what));
                }
            };
            let is_undecided = selection.all("Status").any(|status| status.value() == "needs-adjudication");
            let rank = selection.number("Rank")?;
            let mut positions = selection.all("SelectionPosition").peekable();
            if positions.peek().is_none() {
                let votes = selection.number("TotalNumberVotes")?.unwrap_or(1);
                ballot.marks.push(Mark { name: listed.unwrap_or(WRITE_IN), votes, rank, position: None, is_void: false });
            }
            for position in positions {
                let is_allocable = position.text("IsAllocable");
                match (position.text("HasIndication"), is_allocable) {
                    ("no", _) => continue,
                    ("unknown", allocable) if allocable != "yes" => {
                        collector.note("ambiguous marks that nobody has reviewed; they count for nobody");
                        continue;
                    }
                    _ if is_undecided && is_allocable != "yes" => {
                        collector.note("marks that still await a decision; they count for nobody");
                        continue;
                    }
                    _ => {}
                }
                let written = position.one("CVRWriteIn").map_or("", |written| written.text("Text"));
                ballot.marks.push(Mark {
                    name: listed.or_else(|| written_in(written)).unwrap_or(WRITE_IN),
                    votes: position.number("NumberVotes")?.unwrap_or(1),
                    rank: position.number("Rank")?.or(rank),
                    position: position.number("Position")?,
                    is_void: is_allocable == "no",
                });
            }
        }
        let form = options.method.map(CountMethodId::form);
        ballot.is_ranked = ballot.marks.iter().any(|mark| mark.rank.is_some())
            || contest.kind == Kind::Ranks
            || contest.kind == Kind::Unknown && form == Some(BallotForm::Ranking);
        Ok(ballot)
    }

    fn cast(self, contest: &Contest, options: &ReadOptions, collector: &mut MarkCollector) -> Result<(), ReadError> {
        let line = self.line;
        let form = options.method.map(CountMethodId::form);
        if contest.kind == Kind::Scores || form == Some(BallotForm::Scores) && !self.is_ranked {
            let votes: Vec<_> = self.marks.iter().filter(|mark| !mark.is_void).map(|mark| (mark.name, mark.votes)).collect();
            return collector.cast_scores(&votes, line);
        }
        for mark in self.marks.iter().filter(|mark| mark.votes > 0) {
            if mark.votes > 1 {
                let what = format_args!("a ballot gives `{}` {} votes", mark.name, mark.votes);
                return Err(ReadError::ambiguous(Setting::Method, what, Advice::AddUpAsScores).at(line));
            }
            // The column is the rank, unless the file says otherwise.
            let rank = mark.rank.or(mark.position.filter(|_| self.is_ranked)).unwrap_or(1);
            if mark.is_void { collector.void(rank, line)? } else { collector.mark(rank, mark.name, line)? }
        }
        if self.is_ranked {
            collector.cast_ranks()
        } else {
            collector.cast_marks(contest.allowed.filter(|_| contest.kind != Kind::Approval))
        }
    }
}
