//! Reads and counts a file of ballots under an organisation's own rules.

mod decisions;
mod reading;

use voting_count::bylaws::{BallotKind, Base, Bylaws, Flaw, Measure};
use voting_count::{BallotBox, Ballots, Contest, CountMethodId, Edition, Rules, RulesError, Ties};

pub use self::decisions::WaitingTie;
use super::explained::Explained;
use super::file_count::roles;
use super::{FileCount, FileCountError, Result, by_lists};
use crate::ballots::{Format, Note};
use crate::english::message;
use crate::rules::{RulesFile, check_labels};
use crate::source::Source;

/// Counts a file under a [`RulesFile`]. If that is empty, the count is that of [`Source::count`], except that seats may stay vacant and
/// that a table of totals names the people on its lists.
///
/// ```
/// use voting_ballot_files::ballots::Meanings;
/// use voting_ballot_files::rules::RulesFile;
/// use voting_ballot_files::{FileCounter, ReadOptions};
/// use voting_count::{CountMethodId, Rules};
///
/// let file = RulesFile::read(b"seats = 2\nconditions = [{ measure = 'votes', needs = '35%' }]")?;
/// let mut counter = FileCounter::new(Rules::of(CountMethodId::Dhondt), file);
/// let table = "list;candidate;votes\nRed;Ada;30\nRed;Bob;36\nBlue;Cyd;34\n";
/// let source = counter.read("council.csv", table.as_bytes(), &ReadOptions::default(), &Meanings::default())?;
/// assert_eq!(counter.count(source)?.elected(), ["Bob", "Ada"]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct FileCounter {
    /// The instructions, completed from the file of rules.
    pub rules: Rules,
    /// The names that a person has picked in ties, in the order of the count. In a tie for exclusion, it is who leaves.
    pub decided: Vec<String>,
    /// Who picked them and how, in words for the report.
    pub decided_by: Option<String>,
    /// The options of `voting count` that give these rules, without their dashes, each with its value. The report's command ends with
    /// them. By default it names a file `rules.toml`.
    pub arguments: Vec<(String, String)>,
    /// See [`BallotBox::edition`].
    pub edition: Edition,
    /// See [`BallotBox::lot_contest`].
    pub lot_contest: u16,
    file: RulesFile,
}

impl FileCounter {
    /// The file's method replaces that of `rules`. In everything else, the file only fills in what `rules` leave open.
    #[must_use]
    pub fn new(mut rules: Rules, mut file: RulesFile) -> Self {
        let arguments = Vec::from_iter((file != RulesFile::default()).then(|| ("rules".to_owned(), "rules.toml".to_owned())));
        file.method = file.method.or_else(|| {
            let needs_one = file.bylaws.ballot.is_for_people_on_lists() || file.contest_method(None).is_none();
            needs_one.then_some(rules.method.into())
        });
        rules.method = file.contest_method(None).unwrap_or(rules.method);
        (rules.seats, rules.max_score) = (rules.seats.or(file.seats), rules.max_score.or(file.points));
        rules.settings.unranked = rules.settings.unranked.or(file.unranked);
        if file.motion {
            (rules.thresholds, rules.ties) = (rules.thresholds.as_motion(), Some(Ties::Fail));
        }
        Self { rules, decided: Vec::new(), decided_by: None, arguments, edition: Edition::LATEST, lot_contest: 0, file }
    }

    /// See [`Source::settle_doubts`]. It also adds [notes](crate::BallotFile::notes) on rules that may do less than the user expects.
    ///
    /// # Errors
    /// [`FileCountError`].
    pub fn settle_doubts(&self, source: Source) -> Result<Source> {
        let mut source = self.settle_doubts_without_notes(source)?;
        self.add_notes(&mut source);
        Ok(source)
    }

    /// The first half of [`Self::settle_doubts`], for a caller that needs the final options to complete the rules.
    ///
    /// # Errors
    /// [`FileCountError`].
    #[doc(hidden)]
    pub fn settle_doubts_without_notes(&self, source: Source) -> Result<Source> {
        source.settle_doubts_by(&self.rules, &|source| self.count_on_trial(self.settle_doubts_without_notes(source)?))
    }

    /// Counts one reading of a doubtful file. A decision may be meant for a tie that only the other reading has.
    fn count_on_trial(&self, source: Source) -> Result<FileCount> {
        match self.count_settled(source.clone(), None) {
            Err(FileCountError::NotTied { .. }) => Self { decided: Vec::new(), ..self.clone() }.count_settled(source, None),
            counted => counted,
        }
    }

    /// The second half of [`Self::settle_doubts`].
    #[doc(hidden)]
    pub fn add_notes(&self, source: &mut Source) {
        if self.file.marks.is_none_or(|marks| marks == 1) {
            source.file.notes.extend(source.file.note_on_later_choices(self.rules.method));
        }
        let Ok(bylaws) = self.bylaws(source) else { return };
        let mut contest = Contest::new("", self.rules.method, &source.file.candidates);
        contest.seats = self.seats(source).unwrap_or(1);
        contest.thresholds = self.rules.thresholds;
        contest.withdrawn = source.withdrawn_options(&self.rules);
        source.file.notes.extend(self.file.note_on_unused_list(&source.file.candidates).map(Note));
        source.file.notes.extend(notes(&bylaws, &contest, self.edition));
    }

    /// Settles the file's doubts and counts it.
    ///
    /// # Errors
    /// [`FileCountError`] if the rules do not fit the file, or if a tie waits for a decision.
    pub fn count(&self, source: Source) -> Result<FileCount> {
        self.count_noting_tie(source, None)
    }

    /// Like [`Self::count`]. If that fails for want of a decision, it also returns the tie, with each choice counted.
    #[doc(hidden)]
    pub fn count_with_outlook(&self, source: Source) -> (Result<FileCount>, Option<WaitingTie>) {
        let mut waiting = None;
        let counted = self.count_noting_tie(source, Some(&mut waiting));
        (counted, waiting)
    }

    fn count_noting_tie(&self, source: Source, waiting: Option<&mut Option<WaitingTie>>) -> Result<FileCount> {
        let source = self.settle_doubts_without_notes(source)?;
        // Only now is it known which columns have marks. A voter chooses one list, however many seats there are.
        let single_marks = if self.file.apportions() { Ok(()) } else { source.check_single_marks(&self.rules) };
        let needs_rule_on_marks = single_marks.is_err();
        if self.file.marks.is_none() {
            single_marks?;
        }
        let mut counted = self.count_settled(source, waiting)?;
        if needs_rule_on_marks && counted.findings.is_none() {
            // The report's command would be refused without the file of rules.
            counted.explained.arguments.clone_from(&self.arguments);
        }
        Ok(counted)
    }

    /// Counts a file that has no doubts left.
    fn count_settled(&self, source: Source, waiting: Option<&mut Option<WaitingTie>>) -> Result<FileCount> {
        if self.file.motion && self.rules.method != CountMethodId::Plurality {
            return Err(RulesError::Motion.into());
        }
        let bylaws = self.bylaws(&source).map_err(RulesError::from)?;
        self.check(&source, &bylaws)?;
        let rules = Rules { withdrawn: self.withdrawn(&bylaws), ..self.rules.clone() };
        // One mark is what these methods count anyway, and they take it from a ranking too.
        let marks = self.file.marks.filter(|marks| *marks > 1 || !rules.method.is_single_choice());
        let has_usual_ties = bylaws.ties.is_empty() && !bylaws.ballot.is_for_people_on_lists();
        let mut counted = source.count_by(&rules, has_usual_ties, |mut ballots: BallotBox, rules| {
            ballots.most_marks = marks;
            ballots.edition = self.edition;
            ballots.lot_contest = self.lot_contest;
            self.count_with_decisions(&ballots, rules, &bylaws, waiting)
        })?;
        counted.lot_contest = self.lot_contest;
        if counted.findings.is_some() {
            let arguments = self.arguments.iter().cloned().chain(self.arguments_for_decisions()).collect();
            let gone = bylaws.candidates.iter().filter(|person| !counted.bylaws.candidates.contains(person));
            let left_their_lists = gone.map(|person| person.name.clone()).collect();
            let name = self.file.name.clone();
            counted.explained = Explained { name, marks, arguments, left_their_lists, ..Explained::of(&counted) };
            by_lists::restate(&mut counted.count);
            counted.roles = roles(&counted.count);
            counted.count.draws_list_ties = counted.method.is_list_method() && rules.ties == Some(Ties::Lot);
            counted.explained.findings = serde_json::to_value(&counted.findings).ok();
        }
        if bylaws.ballot == BallotKind::YesNoByShare {
            counted.count.share_base = None; // a second share would only mislead
        }
        Ok(counted)
    }

    /// Returns the number of seats, if it is given and the count can fill several.
    fn seats(&self, source: &Source) -> Option<u16> {
        let fills_several = !self.rules.method.fills_one_seat() && !self.rules.thresholds.is_motion();
        self.rules.seats.or(source.file.seats).filter(|_| fills_several)
    }

    fn bylaws(&self, source: &Source) -> Result<Bylaws, Flaw> {
        let mut bylaws = self.file.bylaws_for(&source.file.candidates)?;
        let seats = self.seats(source);
        bylaws.allows_vacancies =
            !self.file.apportions() && seats.is_some_and(|seats| usize::from(seats) > source.file.candidates.len());
        Ok(bylaws)
    }

    /// Refuses the rules that this file would seem to follow, but cannot.
    fn check(&self, source: &Source, bylaws: &Bylaws) -> Result<()> {
        // An election that was announced before these checks existed must still be counted again.
        if self.edition != Edition::First {
            check_labels(bylaws, &source.file.candidates).map_err(RulesError::from)?;
        }
        let refuse_unless = |holds, field, reason| Flaw::require(holds, field, reason).map_err(RulesError::from);
        let reason = message!("flaw-file-weights");
        refuse_unless(!(self.file.by_head && self.rules.is_weighted), "by_head", reason)?;
        let has_answers = matches!(&source.file.ballots, Ballots::Scores(ballots)
            if ballots.iter().flat_map(|ballot| &ballot.scores).all(|(_, score)| *score <= 1));
        let reason = message!("flaw-file-noes");
        refuse_unless(has_answers || !bylaws.ballot.is_yes_no(), "ballot", reason)?;
        let counts_voters = bylaws.conditions.iter().any(|condition| !condition.measure.is_per_option());
        let reason = message!("flaw-file-turnout");
        refuse_unless(!counts_voters || source.file.format != Format::CsvListTotals, "conditions", reason)?;
        if let Some(method) = bylaws.method.filter(|_| bylaws.ballot.is_for_people_on_lists()).map(|method| method.carrier()) {
            match (self.rules.ties, self.rules.thresholds.demands()) {
                (Some(Ties::Fail), _) => return Err(RulesError::TiesCannotFail(method).into()),
                (_, true) => return Err(RulesError::NoThresholds(method).into()),
                _ => {}
            }
        }
        let mut conditions = bylaws.conditions.iter().filter(|condition| condition.measure.needs_ballots());
        let ignores_blanks =
            conditions.any(|condition| condition.measure == Measure::ValidBallots || condition.base() == Some(Base::Cast));
        if ignores_blanks && !self.rules.thresholds.is_motion() && source.has_ballots_against_all() {
            return Err(FileCountError::AgainstAll);
        }
        Ok(())
    }

    /// Where the options are people, a list withdraws with all of them.
    fn withdrawn(&self, bylaws: &Bylaws) -> Vec<String> {
        let people_of = |name: &String| {
            let is_list = |list: &str| bylaws.ballot.is_for_people_on_lists() && list.to_lowercase() == name.to_lowercase();
            let people = bylaws.candidates.iter().filter(|person| bylaws.list_of(person).is_some_and(is_list));
            let people: Vec<String> = people.map(|person| person.name.clone()).collect();
            if people.is_empty() || bylaws.labels_of(name).is_some() { vec![name.clone()] } else { people }
        };
        self.rules.withdrawn.iter().flat_map(people_of).collect()
    }
}

fn notes(bylaws: &Bylaws, contest: &Contest, edition: Edition) -> Vec<Note> {
    let one_office = "a file has one question, so nobody is known to hold another office; count those who do as withdrawn";
    let mut cautions = bylaws.cautions(contest);
    // The first edition counts *None of the above* like a candidate.
    cautions.retain(|caution| edition != Edition::First || caution.id() != "caution-none-of-these");
    // In a file, "Abstain" is an option only for those who have asked for that.
    cautions.retain(|caution| caution.id() != "caution-abstention");
    cautions.iter().map(ToString::to_string).chain(bylaws.one_office.then(|| one_office.to_owned())).map(Note).collect()
}
