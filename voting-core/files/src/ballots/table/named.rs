//! Tables whose cells name candidates.

use std::collections::{HashMap, HashSet};

use voting_count::ranking::RankingWriter;
use voting_count::text::tidied;
use voting_count::{BallotForm, CountMethodId};

use super::super::answers::{listed_synonym, side, side_among};
use super::super::collector::RankingCollector;
use super::super::irregular::is_redacted;
use super::super::names::Names;
use super::super::note::GUESSED_RANKS;
use super::marks::append_rank;
use super::plan::Plan;
use super::vocabulary::{Answer, answer, folded, names_an_order, says_invalid};
use super::{Rows, Survey};
use crate::ballots::{Advice, BallotFile, Ballots, Format, Note, ReadError, ReadOptions, Setting, listed};
use crate::blt::clip;

/// Separators between names in one cell, the least ambiguous first.
const SEPARATORS: [char; 6] = ['\n', '|', ';', ',', '/', '&'];
/// Signs between the names of a ranking such as `Ada > Bob = Cyd`.
const ARROWS: [char; 2] = ['>', '='];
/// Most cells with a line break that get a note each.
const MAX_LINE_BREAK_NOTES: usize = 5;

/// Most commas within one name.
const MAX_COMMAS: usize = 3;
/// In this many ballots, it is no chance that two parts of a list only occur together.
const BALLOTS_BEYOND_CHANCE: u32 = 4;

/// The meaning of a cell.
#[derive(Debug, Clone, PartialEq, Eq)]
enum CellValue {
    One(u16),
    Several(Vec<u16>),
    /// No candidate.
    Skipped,
    /// Several unknown candidates, or redacted marks.
    Overvote,
    /// A name that is not on the list of candidates.
    Unlisted,
}

/// The meaning of every distinct cell, and the candidates that the cells name.
struct CellIndex<'a> {
    cells: HashMap<&'a str, CellValue>,
    names: Names,
    /// How the cells are read that are not simply a name.
    notes: Vec<Note>,
}

impl<'a> CellIndex<'a> {
    /// `separator` is the separator between names, if known.
    fn of(survey: &'a Survey, plan: &Plan, options: &ReadOptions, separator: Option<char>) -> Result<Self, ReadError> {
        let mut names = Names::new(&options.candidates)?;
        names.are_from_voters = plan.weight.is_none();
        let mut cells = HashMap::with_capacity(survey.texts.len());
        let mut texts: Vec<(u64, &str)> = survey.texts.iter().map(|(text, (_, line))| (*line, text.as_ref())).collect();
        texts.sort_unstable();
        let alone: HashSet<&str> = texts.iter().map(|(_, text)| *text).collect();
        let unbroken = unbroken_names(survey, options);
        let lists = ListSigns::of(&alone);
        let is_ranked = options.method.is_some_and(|method| method.form() == BallotForm::Ranking);
        let (mut blanks, mut invalid, mut notes) = (Vec::new(), Vec::new(), Vec::new());
        for (line, text) in texts {
            let (rows, _) = survey.texts[text];
            let is_listed = !options.candidates.is_empty() && names.knows(text);
            let value = match answer(text).filter(|_| !is_listed && side_among(text, alone.iter().copied()).is_none()) {
                Some(Answer::Overvote) => {
                    invalid.extend(says_invalid(text).then(|| clip(text)));
                    CellValue::Overvote
                }
                Some(_) => {
                    blanks.extend((!text.is_empty()).then(|| clip(text)));
                    CellValue::Skipped
                }
                None if !is_listed && is_redacted(text) => CellValue::Overvote,
                None => {
                    let is_whole = is_listed || is_wrapped(text, &unbroken);
                    let parts = match listed_synonym(text, &options.candidates).filter(|_| !is_listed) {
                        Some(name) => {
                            notes.push(Note(format!("line {line}: `{text}` is read as `{name}`, which means the same")));
                            vec![name]
                        }
                        None if is_whole => vec![text],
                        None => parts(text, separator, &alone, &names),
                    };
                    let is_unsplit = !is_whole && parts == [text];
                    let is_ranking = |part: &&str| lists.is_ranking(part, is_ranked) && !names.knows(part);
                    if !is_whole && parts.iter().any(is_ranking) {
                        let what = format!("`{}` looks like a whole ranking", clip(text));
                        return Err(ReadError::ambiguous(Setting::Candidates, what, Advice::SplitOrNameCandidates).at(line));
                    }
                    if is_unsplit && options.candidates.is_empty() && lists.may_be_list(text, &alone) {
                        let what = format!("`{}` could be one name or several", clip(text));
                        return Err(ReadError::ambiguous(Setting::Candidates, what, Advice::NameCandidates).at(line));
                    }
                    let is_new = |part: &&str| !unbroken.contains(&folded(part));
                    if text.contains('\n') && parts.len() > 1 && parts.iter().any(is_new) && notes.len() < MAX_LINE_BREAK_NOTES {
                        let parts: Vec<String> = parts.iter().map(|part| clip(&tidied(part))).collect();
                        let names = listed(&parts);
                        notes.push(Note(format!("line {line}: a cell has a line break, so it is read as several names: {names}")));
                    }
                    let mut named = Vec::with_capacity(parts.len());
                    for part in &parts {
                        named.extend(names.place(part, line, rows)?);
                    }
                    match named.as_slice() {
                        [] => CellValue::Unlisted,
                        [only] => CellValue::One(*only),
                        _ => CellValue::Several(named),
                    }
                }
            };
            cells.insert(text, value);
        }
        if !blanks.is_empty() {
            notes.push(Note(format!("read as a vote for nobody: {}", listed(&blanks))));
        }
        if !invalid.is_empty() {
            notes.push(Note(format!("read as an invalid vote: {}", listed(&invalid))));
        }
        Ok(Self { cells, names, notes })
    }

    fn get(&self, cell: &str) -> &CellValue {
        self.cells.get(cell).unwrap_or(&CellValue::Skipped)
    }
}

/// Returns the listed candidates and the cells without a line break, folded.
fn unbroken_names(survey: &Survey, options: &ReadOptions) -> HashSet<String> {
    let cells = survey.texts.keys().map(AsRef::as_ref).filter(|text: &&str| !text.contains('\n'));
    cells.chain(options.candidates.iter().map(String::as_str)).map(folded).collect()
}

/// What a table's cells show about lists of names. Items of lists recur; parts of a name do not.
struct ListSigns<'t> {
    between_semicolons: HashSet<&'t str>,
    between_arrows: HashSet<&'t str>,
    /// Whether commas plainly separate the names in some cell.
    has_commas: bool,
}

impl<'t> ListSigns<'t> {
    fn of(cells: &HashSet<&'t str>) -> Self {
        let has_commas = cells.iter().any(|cell| cell.contains(',') && cell.split(',').all(|part| cells.contains(part.trim())));
        Self { between_semicolons: recurring_parts(cells, &[';']), between_arrows: recurring_parts(cells, &ARROWS), has_commas }
    }

    /// Unless the method `is_ranked`, only names that recur tell a ranking from an option such as `Sport > Golf`.
    fn is_ranking(&self, text: &str, is_ranked: bool) -> bool {
        let is_name = |part: &&str| self.between_arrows.contains(part) || (is_ranked && part.starts_with(char::is_alphabetic));
        text.contains('>') && !text.contains('<') && text.split(ARROWS).map(str::trim).filter(is_name).count() > 1
    }

    fn may_be_list(&self, text: &str, cells: &HashSet<&str>) -> bool {
        (text.contains(';') && text.split(';').any(|part| self.between_semicolons.contains(part.trim())))
            || (self.has_commas && text.contains(',') && text.split(',').any(|part| cells.contains(part.trim())))
    }
}

/// Returns the texts between these separators that occur in more than one cell.
fn recurring_parts<'t>(cells: &HashSet<&'t str>, separators: &[char]) -> HashSet<&'t str> {
    let mut seen = HashSet::new();
    let mut recurring = HashSet::new();
    for part in cells.iter().flat_map(|cell| cell.split(separators)).map(str::trim) {
        if !part.is_empty() && !seen.insert(part) {
            recurring.insert(part);
        }
    }
    recurring
}

/// Whether a cell is one name with a line break in it: the whole occurs elsewhere, but not all of its lines do.
fn is_wrapped(text: &str, unbroken: &HashSet<String>) -> bool {
    text.contains('\n') && unbroken.contains(&folded(text)) && !text.lines().all(|line| unbroken.contains(&folded(line)))
}

/// Splits a cell into names.
fn parts<'t>(text: &'t str, separator: Option<char>, alone: &HashSet<&str>, names: &Names) -> Vec<&'t str> {
    let split =
        |separator: char| -> Vec<&'t str> { text.split(separator).map(str::trim).filter(|part| !part.is_empty()).collect() };
    if separator == Some(',') {
        return between_commas(text, &|name| names.knows(name));
    }
    if let Some(separator) = separator {
        return split(separator);
    }
    for separator in SEPARATORS.into_iter().filter(|separator| text.contains(*separator)) {
        let parts = split(separator);
        let is_sure = matches!(separator, '\n' | '|');
        if parts.len() > 1 && (is_sure || parts.iter().all(|part| alone.contains(part) || names.knows(part))) {
            return parts;
        }
    }
    vec![text]
}

/// Splits a cell at the commas that are not within a known name, such as `Lark, Ada`.
fn between_commas<'t>(text: &'t str, is_known: &dyn Fn(&str) -> bool) -> Vec<&'t str> {
    let mut parts = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        let mut end = rest.find(',').unwrap_or(rest.len());
        for (at, _) in rest.match_indices(',').chain([(rest.len(), "")]).take(MAX_COMMAS + 1) {
            if is_known(rest[..at].trim()) {
                end = at;
            }
        }
        parts.extend(Some(rest[..end].trim()).filter(|part| !part.is_empty()));
        rest = rest.get(end + 1..).unwrap_or_default();
    }
    parts
}

/// Finds two parts of comma-separated lists that only ever occur side by side, as the halves of `Lark, Ada` do.
fn inseparable_pair(survey: &Survey) -> Option<&str> {
    // The number of ballots with each part, and with each pair of neighbours.
    let mut ballots = HashMap::<&str, u32>::new();
    let mut are_all_pairs = true;
    for (text, (rows, _)) in survey.texts.iter().filter(|(text, _)| answer(text).is_none()) {
        are_all_pairs &= text.matches(',').count() % 2 == 1;
        let mut previous = None;
        let mut start = 0;
        for part in text.split(',') {
            let end = start + part.len();
            for key in previous.map(|previous| &text[previous..end]).into_iter().chain([part]) {
                let times = ballots.entry(key.trim()).or_default();
                *times = times.saturating_add(u32::try_from(*rows).unwrap_or(u32::MAX));
            }
            previous = Some(start);
            start = end + 1;
        }
    }
    let least = if are_all_pairs { 2 } else { BALLOTS_BEYOND_CHANCE };
    let is_inseparable = |pair: &str, times: u32| pair.split(',').all(|part| ballots.get(part.trim()) == Some(&times));
    let pairs = ballots.iter().filter(|(pair, times)| **times >= least && pair.contains(',') && is_inseparable(pair, **times));
    pairs.map(|(pair, _)| *pair).min()
}

/// Reads a table with one column per rank.
pub(super) fn ranks(rows: &mut Rows<'_, '_, '_>, columns: &[usize], options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let mut index = CellIndex::of(rows.survey, rows.plan, options, None)?;
    let headings: Vec<String> = columns.iter().map(|column| rows.plan.headings[*column].clone()).collect();
    if options.method == Some(CountMethodId::Plurality) && columns.len() > 1 && !names_an_order(&headings[0]) {
        index.notes.push(Note(format!("{}{GUESSED_RANKS}", listed(&headings))));
    }
    let (mut ballots, mut ranking) = (RankingCollector::new(options.one_by_one), RankingWriter::default());
    let mut named: Vec<u16> = Vec::new();
    rows.each(&mut |row, count| {
        ranking.clear();
        named.clear();
        for column in columns {
            match index.get(row.cell(*column)) {
                CellValue::Overvote => ranking.overvote(),
                CellValue::Unlisted => {}
                CellValue::Skipped => ranking.rank([]),
                CellValue::One(place) => append_rank(&mut ranking, &mut named, [*place]),
                CellValue::Several(places) => append_rank(&mut ranking, &mut named, places.iter().copied()),
            }
        }
        ballots.add(count, &ranking)
    })?;
    let has_totals = columns.len() == 1 && rows.plan.weight.is_some();
    finish(if has_totals { Format::CsvTotals } else { Format::CsvRanks }, index, ballots, options)
}

/// Reads a single column whose cells hold a name, a ranking or a list of ticked names.
pub(super) fn one_cell(rows: &mut Rows<'_, '_, '_>, column: usize, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let separator = separator(rows.survey, options)?;
    let index = CellIndex::of(rows.survey, rows.plan, options, separator)?;
    // Votes repeat. Text without repetition may be a letter or a list of people.
    let has_repetition = rows.survey.texts.iter().any(|(text, (rows, _))| *rows > 1 || side(text).is_some())
        || index.cells.values().any(|value| matches!(value, CellValue::Several(_)));
    if !rows.plan.has_known_heading
        && !has_repetition
        && options.candidates.is_empty()
        && options.rank_columns.is_empty()
        && rows.plan.head_line > 0
    {
        let what = "these lines do not look like votes";
        return Err(ReadError::ambiguous(Setting::RankColumns, what, Advice::ConfirmVotes));
    }
    let is_ranked = options.method.is_some_and(|method| method.form() == BallotForm::Ranking);
    if let Some(line) = is_ranked.then(|| unordered(&index, rows.survey)).flatten() {
        let what = "the cells have several names, always in the same order, so they look like ticked boxes rather than a ranking";
        return Err(ReadError::ambiguous(Setting::Method, what, Advice::CountBy(CountMethodId::Approval)).at(line));
    }
    let (mut ballots, mut ranking) = (RankingCollector::new(options.one_by_one), RankingWriter::default());
    let mut named = Vec::new();
    rows.each(&mut |row, count| {
        ranking.clear();
        named.clear();
        match index.get(row.cell(column)) {
            CellValue::Overvote => ranking.overvote(),
            CellValue::Skipped | CellValue::Unlisted => {}
            CellValue::One(place) => ranking.rank([*place]),
            CellValue::Several(places) if is_ranked => {
                places.iter().for_each(|place| append_rank(&mut ranking, &mut named, [*place]))
            }
            CellValue::Several(places) => append_rank(&mut ranking, &mut named, places.iter().copied()),
        }
        ballots.add(count, &ranking)
    })?;
    finish(Format::CsvAnswers, index, ballots, options)
}

/// Detects the separator between names in a cell, if any. A comma can also be part of a name: `Lark, Ada`.
fn separator(survey: &Survey, options: &ReadOptions) -> Result<Option<char>, ReadError> {
    let unbroken = unbroken_names(survey, options);
    let texts =
        || survey.texts.keys().map(AsRef::as_ref).filter(|text: &&str| answer(text).is_none() && !is_wrapped(text, &unbroken));
    for separator in ['\n', '|', ';'] {
        if texts().any(|text| text.trim_end_matches(separator).contains(separator) || text.ends_with(separator)) {
            return Ok(Some(separator));
        }
    }
    if !texts().any(|text| text.contains(',')) {
        return Ok(None);
    }
    let listed = |part: &str| options.candidates.iter().any(|name| name.trim() == part);
    if !options.candidates.is_empty() {
        let has_lists = texts().any(|text| !listed(text) && between_commas(text, &listed).into_iter().all(listed));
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
    let pair = inseparable_pair(survey);
    match lists.iter().filter(|is_list| **is_list).count() {
        0 if texts().all(|text| text.matches(',').count() == 1) && lists.len() > 1 => Ok(None),
        lists_found if lists_found * 2 >= lists.len() && lists_found > 0 && pair.is_none() => Ok(Some(',')),
        _ => {
            let example = pair.or_else(|| texts().find(|text| text.contains(','))).unwrap_or_default();
            let what = format!("`{example}` could be one name or several");
            Err(ReadError::ambiguous(Setting::Candidates, what, Advice::NameCandidates))
        }
    }
}

/// Detects checkbox answers: lists that all have the same order, some of them incomplete. Returns the line of the first.
fn unordered(index: &CellIndex<'_>, survey: &Survey) -> Option<u64> {
    let lists: Vec<(&Vec<u16>, u64)> = index
        .cells
        .iter()
        .filter_map(|(text, value)| match value {
            CellValue::Several(places) => Some((places, survey.texts.get(*text).map_or(0, |(_, line)| *line))),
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
    let is_any_short = lists.iter().any(|(places, _)| places.len() < index.names.len());
    (lists.len() > 1 && is_one_order && is_any_short).then(|| lists.iter().map(|(_, line)| *line).min()).flatten()
}

fn finish(format: Format, index: CellIndex<'_>, ballots: RankingCollector, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let CellIndex { names, notes, .. } = index;
    if names.len() == 0 {
        return Err(ReadError::wrong(1, "the ballots name nobody"));
    }
    if options.expects_scores() {
        let what = "the cells that are read name candidates, and give no scores; if others have scores, use `--candidate-columns`";
        return Err(ReadError::ambiguous(Setting::Method, what, Advice::ChangeMethodOrFile));
    }
    let candidates = names.finish();
    let lines = ballots.lines();
    let ballots = Ballots::Rankings(ballots.renumbered(&candidates.places));
    Ok(BallotFile { notes: [notes, candidates.notes].concat(), ..BallotFile::new(format, candidates.names, ballots, lines) })
}
