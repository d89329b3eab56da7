//! An election's result, in words and figures for a mail.

use voting_api::Scale;
use voting_core::count::{BallotForm, share};
use voting_core::election::{Contest, Phase};
use voting_core::state::ElectionState;
use voting_core::tally::{ContestReport, Decision, OptionResult, UnopenedEffect};

use super::Language;
use crate::elections::disclosure::Disclosure;
use crate::mail::one_line;

/// The most rows for one question. The sentence above them names all winners.
const MAX_ROWS: usize = 15;
/// The most rows in one mail. Gmail cuts a mail off at about 100 kB, and the button comes after them.
const MAX_ROWS_IN_ALL: usize = 100;

/// The result of one question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Figures {
    pub(super) title: String,
    pub(super) outcome: String,
    /// The headings of the names and of the numbers.
    pub(super) columns: [&'static str; 2],
    pub(super) rows: Vec<Row>,
    pub(super) note: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) name: String,
    /// The votes, and their share if one applies.
    pub(super) votes: String,
    pub(super) has_won: bool,
}

impl Figures {
    /// Returns the results of those elections that are published. Not even an organiser's preview shows any other.
    pub(crate) fn published<'a>(
        elections: impl IntoIterator<Item = &'a ElectionState>,
        scale: Scale,
        language: Language,
    ) -> Vec<Self> {
        let (mut all, mut room) = (Vec::new(), MAX_ROWS_IN_ALL);
        for election in elections {
            let is_published = election.phase() == Phase::Published && Disclosure::of(election).is_none();
            let Some(report) = election.report().filter(|_| is_published) else { continue };
            let definition = election.charter().definition_in(language.as_str());
            for (place, (report, texts)) in report.contests.iter().zip(&definition.contests).enumerate() {
                let scale = scale.in_question(election.terms().question(place).is_by_head);
                let figures = Question { election, place, report, texts, scale, language }.figures(room.min(MAX_ROWS));
                room -= figures.rows.len();
                all.push(figures);
            }
        }
        all
    }
}

struct Question<'a> {
    election: &'a ElectionState,
    place: usize,
    report: &'a ContestReport,
    /// The contest in the reader's language.
    texts: &'a Contest,
    scale: Scale,
    language: Language,
}

impl Question<'_> {
    fn figures(&self, max_rows: usize) -> Figures {
        let unit = match self.report.method.form() {
            BallotForm::Ranking => "firstPreferences",
            BallotForm::Scores => "points",
            BallotForm::Marks => "votes",
        };
        let (title, columns) = (one_line(&self.texts.title), [self.word("option"), self.word(unit)]);
        if self.election.is_withheld(self.place) {
            let note = self.unopened().unwrap_or_default();
            return Figures { title, outcome: self.word("withheld").to_owned(), columns, rows: Vec::new(), note };
        }
        let (mut rows, counts) = (self.rows(), &self.report.counts);
        let (ballots, blank) = (self.language.number(counts.ballots), self.votes(counts.blank));
        let turnout = if counts.blank == 0 || self.is_motion() { "figures.ballots" } else { "figures.ballotsAndBlank" };
        let mut note = vec![self.language.say(turnout, &[("ballots", &ballots), ("blank", &blank)])];
        note.extend(self.unopened());
        let drawn = self.report.options.iter().filter(|line| self.report.decided_by_lot.contains(&line.option));
        let lot_mattered = self.report.method.lot_mattered(drawn.map(|line| (u128::from(line.votes), line.seats)));
        note.extend(lot_mattered.then(|| self.word("lot").to_owned()));
        note.extend((rows.len() > max_rows).then(|| self.word("more").to_owned()));
        rows.truncate(max_rows);
        Figures { title, outcome: self.outcome(), columns, rows, note: note.join(" ") }
    }

    fn unopened(&self) -> Option<String> {
        let ballots = self.language.number(self.election.unopened_beside_paper(self.place)?.voters);
        let effect = match self.election.unopened_effect(self.place)? {
            UnopenedEffect::Harmless => "harmless",
            UnopenedEffect::Decisive => "decisive",
            _ => "notRuledOut",
        };
        Some(format!("{} {}", self.language.say("figures.unopened", &[("ballots", &ballots)]), self.word(effect)))
    }

    fn rows(&self) -> Vec<Row> {
        let Some(rules) = self.election.rules().contests.get(self.place) else { return Vec::new() };
        let whole = self.report.share_of(rules, self.election.roll_of(self.place)).filter(|whole| *whole > 0);
        let row = |line: &OptionResult| {
            let share = whole.map(|whole| format!(" ({})", self.language.percent(&share(line.votes.into(), whole))));
            let votes = self.votes(line.votes) + &share.unwrap_or_default();
            Row { name: self.name(line), votes, has_won: line.elected() && !self.is_motion() }
        };
        let mut lines: Vec<_> = self.report.options.iter().filter(|line| !rules.withdrawn.contains(&line.option)).collect();
        if self.is_motion() {
            lines.sort_by_key(|line| line.option);
        }
        let abstentions = self.is_motion().then(|| Row {
            name: self.word("abstentions").to_owned(),
            votes: self.votes(self.report.counts.blank),
            has_won: false,
        });
        lines.into_iter().map(row).chain(abstentions).collect()
    }

    fn outcome(&self) -> String {
        let winners = || self.report.options.iter().filter(|line| line.elected());
        let listed = |path: &str, names: Vec<String>| self.language.say(path, &[("names", &names.join(", "))]);
        let word = match self.report.decision() {
            Decision::NoQuorum => "noQuorum",
            _ if self.report.counts.ballots == 0 => "noVotes",
            _ if self.is_motion() && winners().any(|line| line.option == 0) => "carried",
            _ if self.is_motion() => "rejected",
            Decision::Elected if self.report.method.is_list_method() => {
                return listed("figures.seats", winners().map(|line| format!("{} ({})", self.name(line), line.seats)).collect());
            }
            Decision::Elected => return listed("figures.winners", winners().map(|line| self.name(line)).collect()),
            Decision::NoMajority => "noMajority",
            Decision::Tied => "tied",
            Decision::NoVotes => "noVotes",
        };
        self.word(word).to_owned()
    }

    fn name(&self, line: &OptionResult) -> String {
        match (self.is_motion(), line.option) {
            (true, 0) => self.word("for").to_owned(),
            (true, _) => self.word("against").to_owned(),
            (false, option) => one_line(self.texts.options.get(usize::from(option)).map_or(&line.name, |option| &option.name)),
        }
    }

    fn votes(&self, units: u64) -> String {
        self.language.decimal(&self.scale.format(units))
    }

    fn is_motion(&self) -> bool {
        self.election.terms().question(self.place).is_motion
    }

    fn word(&self, key: &str) -> &'static str {
        self.language.text(&format!("figures.{key}"))
    }
}
