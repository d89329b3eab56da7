//! Exports ballots as BLT or CSV.

use csv::WriterBuilder;

use super::collector::{RankingCollector, ScoreCollector};
use super::{BallotFile, BallotFileError, Ballots, Format, Reason};
use crate::ballot::Selection;
use crate::election::{BallotForm, Contest};
use crate::formats::blt::Blt;
use crate::ranking::RankingWriter;
use crate::text::cell_of;

impl BallotFile {
    /// Builds a file from a contest's selections and their weights. Identical ballots are merged unless `is_weighted` is set:
    /// merging would then lose their number.
    ///
    /// # Errors
    /// [`BallotFileError`] if there are too many ballots, or if they are sealed.
    pub fn of_contest<'a>(
        contest: &Contest,
        ballots: impl IntoIterator<Item = (&'a Selection, u64)>,
        is_weighted: bool,
    ) -> Result<Self, BallotFileError> {
        let (mut rankings, mut scored) = (RankingCollector::new(is_weighted), ScoreCollector::new(is_weighted));
        let mut ranking = RankingWriter::default();
        for (selection, weight) in ballots {
            ranking.clear();
            match selection {
                Selection::Blank => {}
                Selection::Marks(marks) => ranking.rank(marks.iter().copied()),
                Selection::Ranking(given) => given.tiers().for_each(|tier| ranking.rank(tier.options())),
                Selection::Scores(scores) => {
                    scored.add(weight, scores)?;
                    continue;
                }
                Selection::Sealed(_) => {
                    return Err(BallotFileError::new(
                        Reason::Wrong,
                        "the ballots are sealed: nobody can read a single one",
                        "use the result",
                    ));
                }
            }
            if contest.method.form() == BallotForm::Scores {
                scored.add(weight, &[])?;
            } else {
                rankings.add(weight, &ranking)?;
            }
        }
        let names = contest.options.iter().map(|option| option.name.clone()).collect();
        let mut file = if contest.method.form() == BallotForm::Scores {
            let lines = scored.lines();
            Self::new(Format::CsvScores, names, Ballots::Scores(scored.ballots()), lines)
        } else {
            let lines = rankings.lines();
            Self::new(Format::Blt, names, Ballots::Rankings(rankings.ballots()), lines)
        };
        file.title.clone_from(&contest.title);
        (file.seats, file.withdrawn) = (Some(contest.seats), contest.withdrawn.clone());
        // Sorting hides the order in which people voted.
        match &mut file.ballots {
            Ballots::Rankings(ballots) => ballots.sort_unstable_by(|a, b| (b.count, &a.ranking).cmp(&(a.count, &b.ranking))),
            Ballots::Scores(ballots) => ballots.sort_unstable_by(|a, b| (b.count, &a.scores).cmp(&(a.count, &b.scores))),
        }
        Ok(file)
    }

    /// Formats the ballots as BLT.
    ///
    /// # Errors
    /// [`BallotFileError`] for scores, which BLT cannot represent.
    pub fn to_blt(&self) -> Result<String, BallotFileError> {
        let Ballots::Rankings(ballots) = &self.ballots else {
            return Err(BallotFileError::new(
                Reason::Wrong,
                "a BLT file holds rankings, and these are scores",
                "write them as CSV",
            ));
        };
        let blt = Blt {
            title: self.title.clone(),
            candidates: self.candidates.clone(),
            seats: self.seats.unwrap_or(1),
            withdrawn: self.withdrawn.clone(),
            ballots: ballots.clone(),
        };
        Ok(blt.to_text())
    }

    /// Formats the ballots as CSV: one column per candidate, then the number of identical ballots.
    ///
    /// # Errors
    /// None in practice, since it writes to memory.
    pub fn to_csv(&self) -> Result<String, BallotFileError> {
        let mut writer = WriterBuilder::new().from_writer(Vec::new());
        let wrong = |error: csv::Error| BallotFileError::new(Reason::Io, error, "report this");
        let headings = self.candidates.iter().map(|name| cell_of(name));
        writer.write_record(headings.chain(["count".to_owned()])).map_err(wrong)?;
        let mut cells = vec![String::new(); self.candidates.len()];
        let mut write = |count: u64, marks: &mut dyn Iterator<Item = (u16, usize)>| {
            cells.iter_mut().for_each(String::clear);
            for (option, mark) in marks {
                if let Some(cell) = cells.get_mut(usize::from(option)) {
                    *cell = mark.to_string();
                }
            }
            writer.write_record(cells.iter().cloned().chain([count.to_string()])).map_err(wrong)
        };
        match &self.ballots {
            Ballots::Rankings(ballots) => ballots.iter().try_for_each(|ballot| {
                let ranks = (1..).zip(ballot.ranking.tiers());
                write(ballot.count, &mut ranks.flat_map(|(rank, tier)| tier.options().map(move |option| (option, rank))))
            })?,
            Ballots::Scores(ballots) => ballots.iter().try_for_each(|ballot| {
                write(ballot.count, &mut ballot.scores.iter().map(|(option, score)| (*option, usize::from(*score))))
            })?,
        }
        let bytes = writer.into_inner().map_err(|error| BallotFileError::new(Reason::Io, error, "report this"))?;
        String::from_utf8(bytes).map_err(|error| BallotFileError::new(Reason::Io, error, "report this"))
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;
    use crate::election::CountMethodId;
    use crate::formats::ballots::{ReadOptions, read};
    use crate::ranking::Ranking;

    fn again(text: &str, method: CountMethodId) -> BallotFile {
        let options = ReadOptions { method: Some(method), ..ReadOptions::default() };
        read(&mut Cursor::new(text.as_bytes()), &options).unwrap()
    }

    #[test]
    fn what_voters_chose_is_read_again() {
        let names = ["Ada", "=1+1", "-Cyd, \"C\""];
        let ranked = Contest::new("Chair", CountMethodId::Schulze, names);
        let given = |tiers: &[&[u16]]| Selection::Ranking(Ranking::from_tiers(tiers.iter().map(|tier| tier.iter().copied())));
        let cast = [given(&[&[1], &[0, 2]]), Selection::Blank, given(&[&[2]]), given(&[&[1], &[0, 2]])];
        let file = BallotFile::of_contest(&ranked, cast.iter().map(|selection| (selection, 1)), false).unwrap();
        assert_eq!((file.lines, file.candidates.as_slice()), (4, names.map(str::to_owned).as_slice()));
        let blt = again(&file.to_blt().unwrap(), CountMethodId::Schulze);
        assert_eq!((&blt.ballots, &blt.candidates, &blt.title, blt.seats), (&file.ballots, &file.candidates, &file.title, Some(1)));
        let csv = file.to_csv().unwrap();
        assert!(csv.starts_with("Ada,'=1+1,\"'-Cyd, \"\"C\"\"\",count\n2,1,2,2\n"), "{csv}");
        let csv = again(&csv, CountMethodId::Schulze);
        assert_eq!((csv.ballots, csv.candidates), (file.ballots, file.candidates));

        let scored = Contest::new("Scores", CountMethodId::Score, ["Ada", "Bob"]);
        let cast = [(Selection::Scores(vec![(0, 5), (1, 0)]), 3), (Selection::Blank, 1)];
        let file = BallotFile::of_contest(&scored, cast.iter().map(|(selection, weight)| (selection, *weight)), true).unwrap();
        assert!(file.to_blt().is_err());
        assert_eq!(again(&file.to_csv().unwrap(), CountMethodId::Score).ballots, file.ballots);
    }
}
