//! Tables with one row per ballot and candidate, as databases export them.

use std::collections::BTreeSet;

use indexmap::IndexMap;
use voting_count::ranking::RankingWriter;
use voting_count::{BallotForm, MAX_OPTIONS, MAX_SCORE};

use super::super::collector::{RankingCollector, ScoreCollector};
use super::super::names::Names;
use super::super::words::{Answer, NonVote, answer, non_vote};
use super::cells::{Mark, identity, mark};
use super::direction::reverse;
use super::{Row, Rows};
use crate::ballots::{Advice, BallotFile, Ballots, Best, Format, Note, ReadError, ReadOptions, Reason};
use crate::blt::clip;

/// Most lines of one ballot.
const MAX_LINES: usize = 4 * MAX_OPTIONS;

/// The ballots completed so far.
struct Collectors {
    ranked: RankingCollector,
    scored: ScoreCollector,
    ranking: RankingWriter,
    has_scores: bool,
    /// Whether higher numbers are better ranks.
    is_reversed: bool,
}

/// A ballot's multiplicity, and its marks as (rank or score, candidate).
type Ballot = (u64, Vec<(u64, u16)>);

impl Collectors {
    fn add(&mut self, (count, mut marks): Ballot) -> Result<(), ReadError> {
        if self.has_scores {
            let mut scores: Vec<(u16, u16)> = marks.into_iter().map(|(score, place)| (place, score as u16)).collect(); // range checked
            scores.sort_unstable();
            scores.dedup_by_key(|(place, _)| *place);
            return self.scored.add(count, &scores);
        }
        if self.is_reversed {
            reverse(&mut marks);
        }
        super::marks::write(&mut self.ranking, &mut marks);
        self.ranked.add(count, &self.ranking)
    }
}

/// Reads the table, given the columns of the voter, the rank, the candidate and the score.
pub(super) fn lines(
    rows: &mut Rows<'_, '_, '_>,
    (voter, rank, candidate, score): (Option<usize>, Option<usize>, usize, Option<usize>),
    options: &ReadOptions,
    best: Option<Best>,
) -> Result<BallotFile, ReadError> {
    let mut names = Names::new(&options.candidates)?;
    let (ranked, scored) = (RankingCollector::new(options.one_by_one), ScoreCollector::new(options.one_by_one));
    let is_ranked = options.method.is_some_and(|method| method.form() == BallotForm::Ranking);
    let is_reversed = best == Some(Best::Highest);
    let has_scores = score.is_some() && !(is_ranked && is_reversed);
    if has_scores && best == Some(Best::Lowest) {
        return Err(super::marks::scores_from_the_lowest());
    }
    let mut ballots = Collectors { ranked, scored, ranking: RankingWriter::default(), has_scores, is_reversed };
    // A ballot's rows may be scattered. If they are adjacent, only one ballot needs to stay open.
    let is_scattered = rows.survey.is_scattered;
    let mut open: IndexMap<String, Ballot> = IndexMap::new();
    let number = rank.or(score);
    let mut blanks = BTreeSet::new();
    rows.each(&mut |row, count| {
        let name = row.cell(candidate);
        let is_blank = matches!(answer(name), Some(Answer::Skipped | Answer::NoOpinion)) && !names.knows(name);
        if is_blank && non_vote(name).is_some() {
            blanks.insert(clip(name));
        }
        let place = if is_blank { None } else { names.place(name, row.line, count)? };
        let value = number.map_or(Ok(Some(1)), |column| mark_of(row, column, rank.is_some()))?;
        let voter: &str = &identity(voter.map_or("", |column| row.cell(column)));
        if !is_scattered && !open.contains_key(voter) {
            open.drain(..).try_for_each(|(_, ballot)| ballots.add(ballot))?;
        }
        let ballot = match open.get_mut(voter) {
            Some(ballot) => ballot,
            None => open.entry(voter.to_owned()).or_insert((count, Vec::new())),
        };
        if ballot.1.len() >= MAX_LINES {
            let what = format_args!("the ballot has more than {MAX_LINES} lines");
            return Err(ReadError::new(Reason::TooLarge, what, "give every ballot a number of its own").at(row.line));
        }
        ballot.1.extend(value.zip(place));
        Ok(())
    })?;
    open.into_values().try_for_each(|ballot| ballots.add(ballot))?;
    let candidates = names.finish();
    let file = if ballots.has_scores {
        let lines = ballots.scored.lines();
        BallotFile::new(Format::CsvLines, candidates.names, Ballots::Scores(ballots.scored.renumbered(&candidates.places)), lines)
    } else {
        let lines = ballots.ranked.lines();
        BallotFile::new(Format::CsvLines, candidates.names, Ballots::Rankings(ballots.ranked.renumbered(&candidates.places)), lines)
    };
    let reading = match best {
        _ if has_scores => None,
        None => Some(Note::with_advice("1 is read as best", &Advice::ReverseRanks)),
        Some(best) => Some(super::marks::best_note(best)),
    };
    let blanks = blanks.iter().map(|word| NonVote::Blank.note(word));
    Ok(BallotFile { notes: reading.into_iter().chain(blanks).chain(candidates.notes).collect(), ..file })
}

/// The rank or score of a line.
fn mark_of(row: &Row, column: usize, is_rank: bool) -> Result<Option<u64>, ReadError> {
    let (least, most, what) = if is_rank { (1, MAX_OPTIONS as u64, "rank") } else { (0, u64::from(MAX_SCORE), "score") };
    match mark(row.cell(column)) {
        Mark::Number(number) if (least..=most).contains(&number) => Ok(Some(number)),
        Mark::Nothing | Mark::NoOpinion => Ok(None),
        _ => {
            let cell = clip(row.cell(column));
            let what = format_args!("field {}: `{cell}` is not a {what}: a whole number from {least} to {most}", column + 1);
            Err(ReadError::wrong(row.line, what))
        }
    }
}
