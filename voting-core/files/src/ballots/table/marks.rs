//! Tables with a column per candidate: ranks, scores or ticks in the cells.

use std::collections::HashMap;

use voting_count::ranking::RankingWriter;
use voting_count::text::{is_same_name, tidied};
use voting_count::{CountMethodId, MAX_OPTIONS, MAX_SCORE, MAX_TITLE_BYTES};

use super::super::answers::{Side, side};
use super::super::collector::{RankingCollector, ScoreCollector};
use super::super::irregular::{REDACTED, is_redacted};
use super::cells::{Mark, mark};
use super::direction::{reverse, suggests_highest, totals_in_rows};
use super::head;
use super::people::names_a_station;
use super::plan::Column;
use super::scale::note_on_high_scores;
use super::survey::Cells;
use super::{Row, Rows};
use crate::ballots::{
    Advice, BallotFile, Ballots, Best, Doubt, Finding, Format, Note, ReadError, ReadOptions, Reason, Setting, listed,
};
use crate::blt::clip;

/// The columns accepted as candidates.
pub(super) struct CandidateColumns {
    pub(super) columns: Vec<usize>,
    pub(super) names: Vec<String>,
    pub(super) doubts: Vec<Doubt>,
    pub(super) notes: Vec<Note>,
}

/// Reads a table with one column per candidate.
pub(super) fn candidates(
    rows: &mut Rows<'_, '_, '_>,
    columns: &[Column],
    options: &ReadOptions,
    best: Option<Best>,
) -> Result<BallotFile, ReadError> {
    let line = rows.plan.head_line.max(1);
    let cells = rows.survey.cells(options, best, line).map_err(|error| {
        // A 0 among the totals of answers makes them look like scores.
        if has_answers(columns) && rows.survey.highest > columns.len() as u64 { totals_in_rows() } else { error }
    })?;
    let reading = reading(rows, columns, cells, options, best)?;
    let standing = select_candidates(rows, columns, options, matches!(cells, Cells::Ranks | Cells::RanksOrZero))?;
    let are_ticks = rows.survey.has_ticks && !rows.survey.has_numbers;
    let places = &standing.columns;
    let mut highest = vec![0; places.len()];
    let file = if cells == Cells::Scores {
        let mut scored = ScoreCollector::new(options.one_by_one);
        let mut scores = Vec::new();
        rows.each(&mut |row, count| {
            scores.clear();
            for (place, column) in (0u16..).zip(places) {
                match mark(row.cell(*column)) {
                    Mark::Number(score) if score <= u64::from(MAX_SCORE) => scores.push((place, score as u16)),
                    Mark::Tick if are_ticks => scores.push((place, 1)),
                    Mark::Number(_) | Mark::Tick | Mark::Other => {
                        return Err(wrong(
                            row,
                            *column,
                            format_args!("is not a score: a whole number from 0 to {MAX_SCORE}, or nothing"),
                        ));
                    }
                    Mark::Nothing | Mark::NoOpinion => {}
                }
            }
            for (score, place) in scores.iter().map(|(place, score)| (u64::from(*score), usize::from(*place))) {
                highest[place] = highest[place].max(score);
            }
            scored.add(count, &scores)
        })?;
        let lines = scored.lines();
        BallotFile::new(Format::CsvScores, standing.names, Ballots::Scores(scored.ballots()), lines)
    } else {
        let (mut ballots, mut ranking) = (RankingCollector::new(options.one_by_one), RankingWriter::default());
        let (mut ranks, mut has_no_opinions, mut has_gaps) = (Vec::new(), false, false);
        let mut against_all = 0_u64;
        let compares = options.method.is_some_and(CountMethodId::takes_no_opinion);
        rows.each(&mut |row, count| {
            ranks.clear();
            for (place, column) in (0u16..).zip(places) {
                match mark(row.cell(*column)) {
                    // A 0 gives no support, but in a comparison it still loses, which "no opinion" would not.
                    Mark::Number(number) if cells == Cells::Reversed && (number > 0 || compares) => ranks.push((number, place)),
                    Mark::Number(0) if cells != Cells::Ranks => {}
                    Mark::Number(rank) if (1..=MAX_OPTIONS as u64).contains(&rank) => ranks.push((rank, place)),
                    Mark::Tick if are_ticks => ranks.push((1, place)),
                    Mark::NoOpinion => has_no_opinions = true,
                    Mark::Nothing => has_gaps = true,
                    Mark::Other if are_ticks => return Err(wrong(row, *column, "is not known to mean yes or no")),
                    Mark::Number(_) | Mark::Tick | Mark::Other => {
                        let what = format_args!(
                            "is not a rank: a whole number from 1 to {MAX_OPTIONS}, or nothing; columns with names of candidates in them must be called rank1, rank2, …"
                        );
                        return Err(wrong(row, *column, what));
                    }
                }
            }
            if ranks.is_empty() && places.iter().any(|column| side(row.cell(*column)) == Some(Side::Against)) {
                against_all = against_all.saturating_add(count);
            }
            if cells == Cells::Reversed {
                for (number, place) in ranks.iter().map(|(number, place)| (*number, usize::from(*place))) {
                    highest[place] = highest[place].max(number);
                }
                reverse(&mut ranks);
            }
            ranking.clear();
            tiers(&mut ranks).for_each(|tier| ranking.rank(tier));
            ballots.add(count, &ranking)
        })?;
        let lines = ballots.lines();
        let file = BallotFile::new(Format::CsvCandidates, standing.names, Ballots::Rankings(ballots.ballots()), lines);
        let mut file = BallotFile { has_no_opinions, ..file };
        if against_all > 0 {
            file.notes.push(Note::from(Finding::AgainstAll { ballots: against_all }));
        }
        if compares && has_gaps && !has_no_opinions {
            file.notes.push(Note::with_advice("unranked candidates count as last on that ballot", &Advice::CountAsNoOpinion));
        }
        file
    };
    let high_scores = note_on_high_scores(&file.candidates, &highest);
    let notes = [Vec::from_iter(reading), standing.notes, Vec::from_iter(high_scores), file.notes].concat();
    Ok(BallotFile { notes, doubts: standing.doubts, ..file })
}

/// Says what the cells are taken to mean, or refuses them if they suggest something else.
fn reading(
    rows: &Rows<'_, '_, '_>,
    columns: &[Column],
    cells: Cells,
    options: &ReadOptions,
    best: Option<Best>,
) -> Result<Option<Note>, ReadError> {
    let survey = rows.survey;
    let is_approval = options.method.is_some_and(CountMethodId::counts_approvals);
    let may_be_totals = has_answers(columns) || (survey.rows == 1 && options.candidate_columns.is_empty());
    match (cells, best) {
        (Cells::Scores, Some(Best::Lowest)) => Err(scores_from_the_lowest()),
        (Cells::Scores | Cells::Ticks, _) if survey.has_ticks => survey.ticks.note(),
        (Cells::Scores, _) => {
            let are_like_ranks = survey.is_consecutive_with_doubtful && survey.zeros == 0 && survey.highest > 1;
            let doubt = if are_like_ranks { ", although every row looks like a ranking from 1" } else { "" };
            Ok(Some(Note(format!("the numbers are read as scores, so the highest is best{doubt}"))))
        }
        (Cells::Ticks, _) => survey.ticks.note(),
        (_, None) if may_be_totals && survey.highest > columns.len() as u64 => Err(totals_in_rows()),
        _ if is_approval => Ok(Some(Note("every number above 0 is read as an approval, however high it is".to_owned()))),
        (_, Some(best)) => Ok(Some(best_note(best))),
        (_, None) => {
            let headings =
                columns.iter().filter(|column| !column.is_doubtful).filter_map(|column| rows.plan.headings.get(column.at));
            let hint =
                headings.clone().next().filter(|_| options.method.is_some() && headings.clone().all(|text| suggests_highest(text)));
            if let Some(heading) = hint {
                let what = format!("which number is the best? Usually 1 is read as best, but a heading says `{}`", clip(heading));
                return Err(ReadError::ambiguous(Setting::Best, what, Advice::SayWhichIsBest));
            }
            let station = rows.plan.headings.iter().map(String::as_str).find(|heading| names_a_station(heading));
            survey.direction.check(survey.look_like_scores(options), station)?;
            Ok(Some(survey.direction.note()))
        }
    }
}

/// Whether the columns are those of `Yes` and `No`, rather than of candidates.
fn has_answers(columns: &[Column]) -> bool {
    columns.iter().filter(|column| side(&column.name).is_some()).count() > 1
}

pub(super) fn best_note(best: Best) -> Note {
    Note(format!("the {} number is read as best", best.name()))
}

pub(super) fn scores_from_the_lowest() -> ReadError {
    let what = "scores are added up, so the lowest number cannot be the best";
    ReadError::ambiguous(Setting::Method, what, Advice::CountBy(CountMethodId::Borda))
}

pub(super) fn wrong(row: &Row, column: usize, what: impl std::fmt::Display) -> ReadError {
    let cell = clip(row.cell(column));
    ReadError::new(Reason::Wrong, format_args!("field {}: `{cell}` {what}", column + 1), "correct the file").at(row.line)
}

/// Groups (rank, candidate) pairs into the candidates of each rank, from the first to the last that is given.
fn tiers(ranks: &mut [(u64, u16)]) -> impl Iterator<Item = impl Iterator<Item = u16>> {
    ranks.sort_unstable();
    let last = ranks.last().map_or(0, |(rank, _)| *rank);
    let mut rest: &[(u64, u16)] = ranks;
    (1..=last).map(move |rank| {
        let (tier, after) = rest.split_at(rest.iter().take_while(|(at, _)| *at == rank).count());
        rest = after;
        tier.iter().map(|(_, place)| *place)
    })
}

/// Builds a ranking from (rank, candidate) pairs, in which a candidate may occur several times.
pub(super) fn write(ranking: &mut RankingWriter, ranks: &mut [(u64, u16)]) {
    ranking.clear();
    let mut named = Vec::with_capacity(ranks.len());
    tiers(ranks).for_each(|tier| append_rank(ranking, &mut named, tier));
}

/// Appends a rank. A candidate keeps only their best rank: `named` holds those that the ballot has ranked so far.
pub(super) fn append_rank(ranking: &mut RankingWriter, named: &mut Vec<u16>, tier: impl IntoIterator<Item = u16>) {
    let (before, mut is_repeated) = (named.len(), false);
    for place in tier {
        match named.iter().position(|other| *other == place) {
            Some(at) => is_repeated |= at < before,
            None => named.push(place),
        }
    }
    if is_repeated {
        ranking.repeat();
    }
    if !is_repeated || named.len() > before {
        ranking.rank(named.iter().skip(before).copied());
    }
}

/// Selects the candidates: the user's list, or else every plausible column. Only ranks can show that a column does not belong.
pub(super) fn select_candidates(
    rows: &Rows<'_, '_, '_>,
    columns: &[Column],
    options: &ReadOptions,
    are_ranks: bool,
) -> Result<CandidateColumns, ReadError> {
    let mut standing = CandidateColumns { columns: Vec::new(), names: Vec::new(), doubts: Vec::new(), notes: Vec::new() };
    let line = rows.plan.head_line.max(1);
    if !options.candidates.is_empty() {
        return listed_only(standing, columns, &options.candidates, line);
    }
    let (survey, mut left_out) = (rows.survey, Vec::new());
    for (place, column) in columns.iter().enumerate() {
        let is_extra = are_ranks && survey.extra_column == Some(place);
        let is_known = column.is_doubtful && !(are_ranks && survey.is_consecutive_with_doubtful);
        if is_known && (is_extra || (are_ranks && survey.is_consecutive_without_doubtful)) {
            left_out.push(column.name.clone());
            continue;
        }
        let option = standing.names.len() as u16; // there are at most MAX_OPTIONS, as is checked below
        if is_known || (is_extra && !survey.is_consecutive_with_doubtful) {
            standing.doubts.push(Doubt { option, stands_usually: !column.is_doubtful });
        }
        standing.push(column, line)?;
    }
    if !left_out.is_empty() {
        let text = format!("{} is not treated as a candidate: the ranks of each line are complete without it", listed(&left_out));
        standing.notes.push(Note(text));
    }
    if standing.names.is_empty() || standing.names.len() > MAX_OPTIONS {
        let what = format_args!("{} candidates; there must be between 1 and {MAX_OPTIONS}", standing.names.len());
        return Err(ReadError::new(Reason::TooLarge, what, Advice::NameCandidateColumns).at(line));
    }
    Ok(standing)
}

impl CandidateColumns {
    fn push(&mut self, column: &Column, line: u64) -> Result<(), ReadError> {
        let name = tidied(&column.name).into_owned();
        if name.len() > MAX_TITLE_BYTES {
            return Err(ReadError::wrong(line, format_args!("a name must have between 1 and {MAX_TITLE_BYTES} bytes")));
        }
        if self.names.iter().any(|other| is_same_name(other, &name)) {
            return Err(ReadError::wrong(line, format_args!("field {}: `{}` already has a column", column.at + 1, clip(&name))));
        }
        self.columns.push(column.at);
        self.names.push(name);
        Ok(())
    }
}

fn listed_only(
    mut standing: CandidateColumns,
    columns: &[Column],
    candidates: &[String],
    line: u64,
) -> Result<CandidateColumns, ReadError> {
    let key = |name: &str| super::vocabulary::folded(&tidied(name));
    for name in candidates {
        let column = columns.iter().find(|column| key(&column.name) == key(name)).ok_or_else(|| {
            let what = format!("no column is called `{name}`, who is on the list of candidates");
            let names: Vec<String> = columns.iter().map(|column| column.name.clone()).collect();
            ReadError::ambiguous(Setting::Candidates, what, format!("the columns are {}", listed(&names))).with_choices(&names)
        })?;
        standing.push(&Column { name: name.clone(), ..column.clone() }, line)?;
    }
    let others: Vec<String> =
        columns.iter().filter(|column| !standing.columns.contains(&column.at)).map(|column| column.name.clone()).collect();
    if !others.is_empty() {
        standing.notes.push(Note(format!("not on the list of candidates, and left out: {}", listed(&others))));
    }
    Ok(standing)
}

/// Reads a table of ticks with one column per candidate and rank.
pub(super) fn grid(
    rows: &mut Rows<'_, '_, '_>,
    columns: &[(usize, head::Mark)],
    contest: &str,
    options: &ReadOptions,
) -> Result<BallotFile, ReadError> {
    let mut names: Vec<String> = Vec::new();
    let mut places = HashMap::<&str, u16>::new();
    let mut marks = Vec::with_capacity(columns.len());
    for (column, mark) in columns {
        let place = *places.entry(&mark.candidate).or_insert_with(|| {
            names.push(mark.candidate.clone());
            (names.len() - 1) as u16 // there are at most 16,000 columns
        });
        marks.push((*column, mark.rank, place));
    }
    if names.len() > MAX_OPTIONS {
        let what = format_args!("there are more than {MAX_OPTIONS} candidates");
        return Err(ReadError::new(Reason::TooLarge, what, Advice::ChooseOtherContest).at(rows.plan.head_line));
    }
    let (mut ballots, mut ranking, mut ranks, mut elsewhere) =
        (RankingCollector::new(options.one_by_one), RankingWriter::default(), Vec::new(), 0_u64);
    let mut redacted = 0_u64;
    rows.each(&mut |row, count| {
        ranks.clear();
        // A voter who is not eligible in this contest has empty cells instead of zeros.
        if marks.iter().all(|(column, ..)| row.cell(*column).is_empty()) {
            elsewhere += count;
            return Ok(());
        }
        for (column, rank, place) in &marks {
            match mark(row.cell(*column)) {
                Mark::Number(0) | Mark::Nothing | Mark::NoOpinion => {}
                Mark::Number(1) | Mark::Tick => ranks.push((*rank as u64, *place)),
                Mark::Other if is_redacted(row.cell(*column)) => {
                    redacted = redacted.saturating_add(count);
                    ranking.clear();
                    ranking.overvote();
                    return ballots.add(count, &ranking);
                }
                _ => return Err(wrong(row, *column, "is neither 0 nor 1")),
            }
        }
        write(&mut ranking, &mut ranks);
        ballots.add(count, &ranking)
    })?;
    let lines = ballots.lines();
    let mut file = BallotFile::new(Format::CsvGrid, names, Ballots::Rankings(ballots.ballots()), lines);
    contest.clone_into(&mut file.title);
    if redacted > 0 {
        file.notes.push(Note(format!("{REDACTED}: {redacted}")));
    }
    if elsewhere > 0 {
        file.notes.push(Note(format!("{elsewhere} ballots do not have this question")));
    }
    Ok(file)
}
