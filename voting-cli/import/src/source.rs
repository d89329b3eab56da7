//! Converts a ballot file into individual selections and their tally.

use std::path::Path;

use voting_ballot_files::ballots::{Ballots, Best, Setting};
use voting_ballot_files::blt::BltBallot;
use voting_ballot_files::{BallotFile, Source};
use voting_client::error::StorageError;
use voting_core::Digest;
use voting_core::ballot::Selection;
use voting_core::election::{BallotForm, Contest};
use voting_core::ranking::{Ranking, Tier};
use voting_core::tally::{ContestTally, Method, count_method};
use voting_count::{Profile, Rules, Settings};

use crate::error::{MAX_BALLOTS, PaperError};
use crate::pools::Pools;

type Result<T> = std::result::Result<T, PaperError>;

/// The ballots of a file, ready to be cast.
#[derive(Debug)]
pub struct PaperBallots {
    /// The file's title, or else its name.
    pub(crate) title: String,
    /// The one question.
    pub(crate) contest: Contest,
    /// How marks on paper are read.
    settings: Settings,
    /// One selection per ballot. Repeated ballots are expanded.
    pub(crate) selections: Vec<Selection>,
    /// The tally, computed directly from the file.
    pub(crate) count: ContestTally,
    pub(crate) overvotes: u64,
    /// Ballots that count only for pooled write-ins, and so are cast blank.
    only_write_ins: u64,
    /// Whether pooled write-ins are excluded.
    excludes_pools: bool,
    /// Whether ballots end where they rank a candidate twice.
    ends_at_repeats: bool,
    /// Whether higher numbers are better ranks.
    is_reversed: bool,
    /// Candidates that have withdrawn, by name.
    withdrawn: Vec<String>,
    /// Hash of the file.
    digest: Digest,
    limit: Option<u64>,
}

impl PaperBallots {
    /// Takes the ballots of a file that was read from `path`, or its first `limit` ones, to be counted by `rules`.
    ///
    /// Pooled write-ins are excluded, unless the file [keeps them](BallotFile::with_write_ins): the election lists them as withdrawn,
    /// and their votes pass to the next preference.
    pub fn new(source: Source, path: &Path, rules: &Rules, limit: Option<u64>) -> Result<Self> {
        if let Some(name) = source.file.doubts.first().and_then(|doubt| source.file.candidates.get(usize::from(doubt.option))) {
            return Err(PaperError::DoubtfulCandidate(name.clone()));
        }
        let digest = digest(&source, path)?;
        let (settings, _) = source.effective_settings(rules)?;
        let file = limited(source.file, limit);
        let on_paper = contest(&file, rules)?;
        let pools = Pools::of(&file);
        let contest = pools.withdrawn_from(on_paper.clone()).with_settings(&settings)?;
        let places = IndexMap::of(&settings.tie_order, file.candidates.len());
        let mut count = ContestTally::new(&contest);
        let (mut selections, mut total, mut only_write_ins) = (Vec::new(), 0_u64, 0);
        let mut cast = |number: u64, selection: Option<Selection>, paper: Option<&Ranking>| {
            total = total.saturating_add(number);
            if total > MAX_BALLOTS {
                return Err(PaperError::TooMany);
            }
            let Some(marked) = selection else { return Ok(()) };
            let was_blank = marked == Selection::Blank;
            let selection = places.moved(pools.removed_from(marked, &on_paper, paper));
            if selection == Selection::Blank && !was_blank {
                only_write_ins += number;
            }
            count.add(&contest, &selection, number)?;
            selections.extend((0..number).map(|_| selection.clone()));
            Ok(())
        };
        match &file.ballots {
            Ballots::Rankings(ballots) => {
                ballots
                    .iter()
                    .try_for_each(|ballot| cast(ballot.count, selection(&on_paper, &settings, ballot), Some(&ballot.ranking)))?;
            }
            Ballots::Scores(ballots) => ballots.iter().try_for_each(|ballot| {
                let scores = ballot.scores.to_vec();
                cast(ballot.count, Some(if scores.is_empty() { Selection::Blank } else { Selection::Scores(scores) }), None)
            })?,
        }
        count.ballots = selections.len() as u64; // one line may represent many ballots
        if selections.is_empty() {
            return Err(PaperError::Empty);
        }
        let named = |place: &u16| file.candidates.get(usize::from(*place)).cloned();
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        Ok(Self {
            title: if file.title.is_empty() { name.into_owned() } else { file.title.clone() },
            overvotes: total - selections.len() as u64,
            only_write_ins,
            excludes_pools: !pools.is_empty(),
            ends_at_repeats: file.said.iter().any(|(setting, _)| *setting == Setting::Repeated),
            is_reversed: file.said.iter().any(|(setting, value)| *setting == Setting::Best && value == Best::Highest.name()),
            withdrawn: file.withdrawn.iter().filter_map(named).collect(),
            contest,
            settings,
            selections,
            count,
            digest,
            limit,
        })
    }

    /// Returns the number of ballots to cast.
    #[must_use]
    pub const fn count(&self) -> u64 {
        self.selections.len() as u64
    }

    /// Returns the one question.
    #[must_use]
    pub const fn contest(&self) -> &Contest {
        &self.contest
    }

    /// Returns the number of ballots without a clear first preference. No voter can cast them, so they are left out.
    #[must_use]
    pub const fn left_out(&self) -> u64 {
        self.overvotes
    }

    /// Returns the number of ballots that count only for pooled write-ins. No voter can cast them, so they are cast blank. In a count
    /// of the file they are valid, which raises quotas and majorities.
    #[must_use]
    pub const fn only_write_ins(&self) -> u64 {
        self.only_write_ins
    }

    /// Returns the candidates who have withdrawn according to the file, but whose votes the method counts as they stand.
    #[must_use]
    pub fn ignored_withdrawals(&self) -> &[String] {
        if self.contest.method.form() == BallotForm::Ranking { &[] } else { &self.withdrawn }
    }

    /// Returns the digest that identifies this import across runs.
    pub(crate) fn identity(&self, title: &str) -> Digest {
        let title = Digest::of_parts("voting/import-title/v1", &[title.as_bytes()]);
        let mut rules = self.contest.method.as_str().to_owned();
        // Default settings are omitted, so that imports from older versions can resume.
        let Settings { overvote, skipped_ranks, unranked, earlier_stages, tie_order } = &self.settings;
        rules.extend(overvote.map(|value| format!(" overvote {value}")));
        rules.extend(skipped_ranks.map(|value| format!(" skipped-ranks {value}")));
        rules.extend(unranked.map(|value| format!(" unranked {value}")));
        rules.extend(earlier_stages.map(|value| format!(" earlier-stages {value}")));
        rules.extend(tie_order.iter().map(|place| format!(" tie {place}")));
        rules.extend(self.excludes_pools.then_some(" write-ins exclude"));
        rules.extend(self.ends_at_repeats.then_some(" repeated exhaust"));
        rules.extend(self.is_reversed.then_some(" best highest"));
        let rules = Digest::of_parts("voting/import-rules/v1", &[rules.as_bytes()]);
        let (limit, seats) = (self.limit.unwrap_or(u64::MAX).to_le_bytes(), self.contest.seats.to_le_bytes());
        Digest::of_parts("voting/import/v1", &[&self.digest.0, &title.0, &rules.0, &limit, &seats])
    }
}

/// Keeps this digest instead of the plain SHA-256, so that imports from older versions can resume. A pipe cannot be read twice, so
/// it uses the plain one.
fn digest(source: &Source, path: &Path) -> Result<Digest> {
    if !path.is_file() {
        return Ok(source.digest);
    }
    let bytes = std::fs::read(path).map_err(|error| StorageError::io("read", path, error))?;
    Ok(Digest::of_parts("voting/import-file/v1", &[&bytes]))
}

/// Builds the contest from the file.
fn contest(file: &BallotFile, rules: &Rules) -> Result<Contest> {
    let method = rules.method;
    let title = if file.title.is_empty() { "First preferences" } else { &file.title };
    let withdrawn = if method.form() == BallotForm::Ranking { file.withdrawn.clone() } else { Vec::new() };
    let seats = rules.seats.unwrap_or(if method.fills_one_seat() { 1 } else { file.seats.unwrap_or(1) });
    let contest = Contest { seats, withdrawn, ..Contest::new(title, method, &file.candidates) };
    match &file.ballots {
        Ballots::Scores(ballots) => {
            let highest = ballots.iter().flat_map(|ballot| &ballot.scores).map(|(_, score)| *score).max().unwrap_or(0);
            Ok(Contest { max_score: highest.max(1), ..contest })
        }
        Ballots::Rankings(_) if method.form() == BallotForm::Scores => {
            Err(PaperError::NoScores { format: file.describe_format().to_string(), method })
        }
        Ballots::Rankings(_) => Ok(contest),
    }
}

/// Maps the file's candidate indexes to the election's. They differ if a tie order reorders the options.
struct IndexMap(Vec<Option<u16>>);

impl IndexMap {
    fn of(tie_order: &[u16], candidates: usize) -> Self {
        let mut listed: Vec<u16> = (0..).take(candidates).collect();
        listed.sort_by_key(|candidate| tie_order.iter().position(|other| other == candidate).unwrap_or(usize::MAX));
        let mut places = vec![None; candidates];
        (0..).zip(listed).for_each(|(place, candidate)| places[usize::from(candidate)] = Some(place));
        Self(places)
    }

    fn place(&self, candidate: u16) -> Option<u16> {
        self.0.get(usize::from(candidate)).copied().flatten()
    }

    fn moved(&self, selection: Selection) -> Selection {
        match selection {
            Selection::Marks(marks) => {
                let mut marks: Vec<u16> = marks.into_iter().filter_map(|candidate| self.place(candidate)).collect();
                marks.sort_unstable();
                Selection::Marks(marks)
            }
            Selection::Scores(scores) => {
                let moved = |(candidate, score)| Some((self.place(candidate)?, score));
                let mut scores: Vec<_> = scores.into_iter().filter_map(moved).collect();
                scores.sort_unstable();
                Selection::Scores(scores)
            }
            Selection::Ranking(ranking) => Selection::Ranking(ranking.renumbered(&self.0)),
            Selection::Blank | Selection::Sealed(_) => selection,
        }
    }
}

/// Converts a paper ballot to the equivalent selection under the count method. Returns `None` for an overvote.
fn selection(contest: &Contest, settings: &Settings, ballot: &BltBallot) -> Option<Selection> {
    let first = ballot.first_preference();
    let is_unclear = ballot.ranking.tiers().find(|tier| !tier.is_skipped()).is_some_and(Tier::is_overvoted);
    match count_method(contest.method) {
        Method::Sums(_) if contest.max > 1 => {
            let mut named: Vec<u16> = ballot.ranking.options().collect();
            named.sort_unstable();
            Some(if named.is_empty() { Selection::Blank } else { Selection::Marks(named) })
        }
        Method::Sums(_) if is_unclear => None,
        Method::Sums(_) => (!matches!(&first, Selection::Marks(marks) if marks.len() > 1)).then_some(first),
        Method::Ranked(method) => {
            let options = contest.options.len() as u16;
            // The rule for unranked options applies in the count, not here.
            let marks = Settings { unranked: None, ..settings.clone() };
            let read = Profile::read(&marks, method, options, &contest.withdrawn, [(&ballot.ranking, 1)])?;
            if read.overvotes > 0 {
                return None;
            }
            let tiers = read.tiers().next().map(|(tiers, _)| Ranking::from_tiers(tiers.map(Tier::options)));
            Some(tiers.map_or(Selection::Blank, Selection::Ranking))
        }
    }
}

/// Truncates a file to its first `limit` ballots.
fn limited(mut file: BallotFile, limit: Option<u64>) -> BallotFile {
    let Some(mut left) = limit else { return file };
    let mut take = |count: &mut u64| {
        *count = (*count).min(left);
        left -= *count;
        *count > 0
    };
    match &mut file.ballots {
        Ballots::Rankings(ballots) => ballots.retain_mut(|ballot| take(&mut ballot.count)),
        Ballots::Scores(ballots) => ballots.retain_mut(|ballot| take(&mut ballot.count)),
    }
    file
}

#[cfg(test)]
mod tests {
    use voting_ballot_files::ReadOptions;
    use voting_core::election::CountMethodId;
    use voting_count::{Overvote, SkippedRanks};

    use super::*;

    const FILE: &str = "3 2\n-3\n2 1 2 0\n1 2=3 0\n3 3 1 0\n1 0\n0\n\"Ada\"\n\"Bob\"\n\"Cyd\"\n\"Board\"\n";

    fn read(text: &str, limit: Option<u64>) -> Result<PaperBallots> {
        read_by(text, limit, CountMethodId::Plurality, Settings::default())
    }

    fn read_by(text: &str, limit: Option<u64>, method: CountMethodId, settings: Settings) -> Result<PaperBallots> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), text).unwrap();
        let source = Source::open(file.path(), &ReadOptions { one_by_one: true, ..ReadOptions::default() }).unwrap();
        PaperBallots::new(source, file.path(), &Rules { settings, ..Rules::of(method) }, limit)
    }

    #[test]
    fn ballots_are_cast_one_by_one_and_counted_as_the_file_says() {
        let source = read(FILE, None).unwrap();
        let ada = Selection::Marks(vec![0]);
        let cyd = Selection::Marks(vec![2]);
        assert_eq!(source.selections, [ada.clone(), ada, cyd.clone(), cyd.clone(), cyd, Selection::Blank]);
        assert_eq!((source.count.options.as_slice(), source.count.blank, source.overvotes), ([2, 0, 3].as_slice(), 1, 1));
        assert_eq!(
            (source.title.as_str(), source.contest.seats, source.withdrawn.as_slice()),
            ("Board", 2, ["Cyd".to_owned()].as_slice())
        );
    }

    #[test]
    fn a_limit_takes_the_first_ballots() {
        let source = read(FILE, Some(4)).unwrap();
        assert_eq!((source.selections.len(), source.overvotes), (3, 1));
        assert_eq!(source.count.options, [2, 0, 1]);
        let all = read(FILE, None).unwrap();
        assert_ne!(all.identity("a"), source.identity("a"));
        assert_ne!(all.identity("a"), all.identity("b"));
        assert_eq!(all.identity("a"), read(FILE, None).unwrap().identity("a"));
    }

    #[test]
    fn marks_that_only_paper_has_become_what_a_voter_would_cast() {
        let paper = "3 1\n2 1=2 3 0\n1 1 - - 2 0\n0\n\"Ada\"\n\"Bob\"\n\"Cyd\"\n";
        let by = |settings| read_by(paper, None, CountMethodId::InstantRunoff, settings).unwrap();
        let ranking = |options: &[u16]| Selection::Ranking(Ranking::strict(options.iter().copied()));
        let usual = by(Settings::default());
        assert_eq!((usual.overvotes, usual.selections.as_slice()), (2, [ranking(&[0, 1])].as_slice()));
        let (overvote, skipped_ranks) = (Some(Overvote::NextRank), Some(SkippedRanks::AtMost(1)));
        let other = by(Settings { overvote, skipped_ranks, ..Settings::default() });
        assert_eq!((other.overvotes, other.selections.as_slice()), (0, [ranking(&[2]), ranking(&[2]), ranking(&[0])].as_slice()));
        assert_ne!(usual.identity("a"), other.identity("a"));
        let error = read_by(paper, None, CountMethodId::Schulze, Settings { overvote, ..Settings::default() }).err().unwrap();
        assert!(matches!(error, PaperError::Rules(_)), "{error:?}");
    }

    #[test]
    fn marks_are_read_before_pooled_write_ins_are_excluded() {
        let paper = "3 1\n1 1=2 3 0\n1 2 1=3 0\n1 2 3 1 0\n0\n\"Ada\"\n\"Write-in\"\n\"Cyd\"\n";
        for (method, passed_on) in [
            (CountMethodId::Plurality, Selection::Marks(vec![2])),
            (CountMethodId::InstantRunoff, Selection::Ranking(Ranking::strict([2, 0]))),
        ] {
            let read = read_by(paper, None, method, Settings::default()).unwrap();
            assert_eq!((read.left_out(), read.only_write_ins(), read.contest.withdrawn.as_slice()), (1, 1, [1].as_slice()));
            assert_eq!(read.selections, [Selection::Blank, passed_on]);
        }
    }

    #[test]
    fn a_file_without_ballots_is_refused() {
        assert!(matches!(read("1 1\n0\nAda\n", None), Err(PaperError::Empty)));
    }
}
