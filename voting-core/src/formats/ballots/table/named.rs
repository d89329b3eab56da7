//! Tables whose cells name candidates.

use std::collections::{HashMap, HashSet};

use super::super::collected::Collected;
use super::super::names::Names;
use super::words::{Answer, answer};
use super::{Rows, Survey};
use crate::election::BallotForm;
use crate::formats::ballots::{BallotFile, BallotFileError, Ballots, Format, Reading, Setting};
use crate::ranking::RankingWriter;

/// Separators between names in one cell, the least ambiguous first.
const BETWEEN: [char; 6] = ['\n', '|', ';', ',', '/', '&'];

/// The meaning of a cell.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Said {
    One(u16),
    Several(Vec<u16>),
    /// No candidate.
    Skipped,
    /// Several unknown candidates.
    Overvote,
    /// A name that is not on the list of candidates.
    Stranger,
}

/// The meaning of every distinct cell, and the candidates that the cells name.
struct Known<'a> {
    cells: HashMap<&'a str, Said>,
    names: Names,
}

impl<'a> Known<'a> {
    /// `between` is the separator between names, if known.
    fn of(survey: &'a Survey, reading: &Reading, between: Option<char>) -> Result<Self, BallotFileError> {
        let mut names = Names::new(&reading.candidates)?;
        let mut cells = HashMap::with_capacity(survey.texts.len());
        let mut texts: Vec<(&str, u64, u64)> =
            survey.texts.iter().map(|(text, (rows, line))| (text.as_ref(), *rows, *line)).collect();
        texts.sort_unstable_by_key(|(text, _, line)| (*line, *text));
        let alone: HashSet<&str> = texts.iter().map(|(text, ..)| *text).collect();
        for (text, rows, line) in texts {
            let is_listed = !reading.candidates.is_empty() && names.knows(text);
            let said = match answer(text).filter(|_| !is_listed) {
                Some(Answer::Overvote) => Said::Overvote,
                Some(_) => Said::Skipped,
                None => {
                    let parts = if is_listed { vec![text] } else { parts(text, between, &alone, &names) };
                    let mut named = Vec::with_capacity(parts.len());
                    for part in &parts {
                        named.extend(names.place(part, line, rows)?);
                    }
                    match named.as_slice() {
                        [] => Said::Stranger,
                        [only] => Said::One(*only),
                        _ => Said::Several(named),
                    }
                }
            };
            cells.insert(text, said);
        }
        Ok(Self { cells, names })
    }

    fn get(&self, cell: &str) -> &Said {
        self.cells.get(cell).unwrap_or(&Said::Skipped)
    }
}

/// Splits a cell into names.
fn parts<'t>(text: &'t str, between: Option<char>, alone: &HashSet<&str>, names: &Names) -> Vec<&'t str> {
    let split = |between: char| -> Vec<&'t str> { text.split(between).map(str::trim).filter(|part| !part.is_empty()).collect() };
    if let Some(between) = between {
        return split(between);
    }
    for between in BETWEEN.into_iter().filter(|between| text.contains(*between)) {
        let parts = split(between);
        let is_sure = matches!(between, '\n' | '|');
        if parts.len() > 1 && (is_sure || parts.iter().all(|part| alone.contains(part) || names.knows(part))) {
            return parts;
        }
    }
    vec![text]
}

/// Reads a table with one column per rank.
pub(super) fn ranks(rows: &mut Rows<'_, '_, '_>, columns: &[usize], reading: &Reading) -> Result<BallotFile, BallotFileError> {
    let known = Known::of(rows.survey, reading, None)?;
    let (mut ballots, mut ranking) = (Collected::new(reading.one_by_one), RankingWriter::default());
    let mut named: Vec<u16> = Vec::new();
    rows.each(&mut |row, count| {
        ranking.clear();
        named.clear();
        for column in columns {
            let before = named.len();
            match known.get(row.cell(*column)) {
                Said::Overvote => {
                    ranking.overvote();
                    continue;
                }
                Said::Stranger => continue,
                Said::Skipped => {}
                Said::One(place) if !named.contains(place) => named.push(*place),
                // A candidate keeps only their best rank.
                Said::One(_) => {
                    ranking.repeat();
                    continue;
                }
                Said::Several(places) => {
                    for place in places {
                        if !named.contains(place) {
                            named.push(*place);
                        }
                    }
                }
            }
            ranking.rank(named.iter().skip(before).copied());
        }
        ballots.add(count, &ranking)
    })?;
    finished(Format::CsvRanks, known.names, ballots, reading)
}

/// Reads a single column whose cells hold a name, a ranking or a list of ticked names.
pub(super) fn one_cell(rows: &mut Rows<'_, '_, '_>, column: usize, reading: &Reading) -> Result<BallotFile, BallotFileError> {
    let between = between(rows.survey, reading)?;
    let known = Known::of(rows.survey, reading, between)?;
    // Votes repeat. Text without repetition may be a letter or a list of people.
    let is_any_again =
        rows.survey.texts.values().any(|(rows, _)| *rows > 1) || known.cells.values().any(|said| matches!(said, Said::Several(_)));
    if !rows.plan.has_known_heading
        && !is_any_again
        && reading.candidates.is_empty()
        && reading.rank_columns.is_empty()
        && rows.plan.head_line > 0
    {
        let what = "nothing says that these lines are votes";
        return Err(BallotFileError::ambiguous(Setting::RankColumns, what, "if they are, say so with --rank-columns 1"));
    }
    let is_ranked = reading.method.is_some_and(|method| method.form() == BallotForm::Ranking);
    if let Some(line) = is_ranked.then(|| unordered(&known, rows.survey)).flatten() {
        let what = "the cells have several names, always in the same order: boxes that were ticked, and no ranking";
        return Err(BallotFileError::ambiguous(Setting::Method, what, "count them with --method approval").at(line));
    }
    let (mut ballots, mut ranking) = (Collected::new(reading.one_by_one), RankingWriter::default());
    rows.each(&mut |row, count| {
        ranking.clear();
        match known.get(row.cell(column)) {
            Said::Overvote => ranking.overvote(),
            Said::Skipped | Said::Stranger => {}
            Said::One(place) => ranking.rank([*place]),
            Said::Several(places) if is_ranked => places.iter().for_each(|place| ranking.rank([*place])),
            Said::Several(places) => ranking.rank(places.iter().copied()),
        }
        ballots.add(count, &ranking)
    })?;
    finished(Format::CsvAnswers, known.names, ballots, reading)
}

/// Detects the separator between names in a cell, if any. A comma can also be part of a name: `Lark, Ada`.
fn between(survey: &Survey, reading: &Reading) -> Result<Option<char>, BallotFileError> {
    let texts = || survey.texts.keys().map(AsRef::as_ref).filter(|text: &&str| answer(text).is_none());
    for between in ['\n', '|', ';'] {
        if texts().any(|text| text.trim_end_matches(between).contains(between) || text.ends_with(between)) {
            return Ok(Some(between));
        }
    }
    if !texts().any(|text| text.contains(',')) {
        return Ok(None);
    }
    let listed = |part: &str| reading.candidates.iter().any(|name| name.trim() == part);
    if !reading.candidates.is_empty() {
        let has_lists = texts().any(|text| !listed(text) && text.split(',').all(|part| listed(part.trim())));
        return Ok(has_lists.then_some(','));
    }
    // Items of lists recur in different cells; parts of a name do not.
    let mut within = HashMap::<&str, u32>::new();
    for text in texts() {
        let parts: HashSet<&str> = text.split(',').map(str::trim).collect();
        parts.into_iter().for_each(|part| *within.entry(part).or_default() += 1);
    }
    let parts_of = |text: &str| text.split(',').map(|part| within.get(part.trim()).copied().unwrap_or(0)).collect::<Vec<_>>();
    let lists: Vec<bool> =
        texts().filter(|text| text.contains(',')).map(|text| parts_of(text).iter().all(|times| *times > 1)).collect();
    match lists.iter().filter(|is_list| **is_list).count() {
        0 if texts().all(|text| text.matches(',').count() == 1) && lists.len() > 1 => Ok(None),
        lists_found if lists_found * 2 >= lists.len() && lists_found > 0 => Ok(Some(',')),
        _ => {
            let example = texts().find(|text| text.contains(',')).unwrap_or_default();
            let what = format!("`{example}` can be one name or several");
            Err(BallotFileError::ambiguous(Setting::Candidates, what, "say who stands with --candidates"))
        }
    }
}

/// Detects checkbox answers: lists that all have the same order, some of them incomplete. Returns the line of the first.
fn unordered(known: &Known<'_>, survey: &Survey) -> Option<u64> {
    let lists: Vec<(&Vec<u16>, u64)> = known
        .cells
        .iter()
        .filter_map(|(text, said)| match said {
            Said::Several(places) => Some((places, survey.texts.get(*text).map_or(0, |(_, line)| *line))),
            _ => None,
        })
        .collect();
    let mut before = HashSet::new();
    for (places, _) in &lists {
        for (at, place) in places.iter().enumerate() {
            before.extend(places.iter().skip(at + 1).map(|behind| (*place, *behind)));
        }
    }
    let is_one_order = before.iter().all(|(one, other)| !before.contains(&(*other, *one)));
    let is_any_short = lists.iter().any(|(places, _)| places.len() < known.names.len());
    (lists.len() > 1 && is_one_order && is_any_short).then(|| lists.iter().map(|(_, line)| *line).min()).flatten()
}

fn finished(format: Format, names: Names, ballots: Collected, reading: &Reading) -> Result<BallotFile, BallotFileError> {
    if names.len() == 0 {
        return Err(BallotFileError::wrong(1, "the ballots name nobody"));
    }
    if reading.expects_scores() {
        let what = "the cells name candidates, and give no scores";
        return Err(BallotFileError::ambiguous(
            Setting::Method,
            what,
            "choose another --method, or give a file with a column per candidate",
        ));
    }
    let candidates = names.finish();
    let lines = ballots.lines();
    let ballots = Ballots::Rankings(ballots.renumbered(&candidates.places));
    Ok(BallotFile { notes: candidates.notes, ..BallotFile::new(format, candidates.names, ballots, lines) })
}
