//! The count of a ballot file.

use std::ops::Deref;

use serde::Serialize;
use voting_count::{Amount, BallotBox, Ballots, Count, CountMethodId, Digest, MajorityBase, Role, Rules, RulesError, Ties};

use super::contest::contest_of;
use super::explained::Explained;
use super::{FileCountError, Result};
use crate::ballots::{Finding, Format, Note, Setting, Side, are_two_sides, side_among};
use crate::sheet::final_tie;
use crate::source::Source;

/// A [`Count`] together with the file that it comes from: everything needed to report it and to repeat it.
#[derive(Debug)]
pub struct FileCount {
    pub(super) title: String,
    pub(super) file: File,
    /// The options that the user gave for reading the file, and for its irregular marks.
    pub(super) read_options: Vec<(Setting, String)>,
    pub(super) count: Count,
    pub(super) explained: Explained,
    /// What each option stands for.
    pub(super) roles: Vec<Role>,
    /// See [`BallotBox::lot_contest`].
    pub(super) lot_contest: u16,
    /// The votes before a tie for the last seat was broken, if the count ended with one.
    tied_votes: Option<Vec<Amount>>,
}

/// The file that was counted.
#[derive(Debug, Clone, Serialize)]
pub(super) struct File {
    pub(super) name: String,
    pub(super) sha256: Digest,
    pub(super) format: Format,
    #[serde(skip)]
    pub(super) taken_for: String,
}

impl Source {
    /// Settles the file's doubts and counts it.
    ///
    /// # Errors
    /// [`FileCountError`] if the rules do not fit the file.
    pub fn count(self, rules: &Rules) -> Result<FileCount> {
        let source = self.settle_doubts(rules)?;
        source.check_single_marks(rules)?;
        source.count_plainly(rules)
    }

    /// Counts a file that has no doubts left, without bylaws.
    pub(super) fn count_plainly(self, rules: &Rules) -> Result<FileCount> {
        self.count_by(rules, true, |ballots, rules| Ok(ballots.count(rules)?))
    }

    /// Refuses to discard ballots, or their later columns, that would count if a voter had a vote for each seat.
    pub(super) fn check_single_marks(&self, rules: &Rules) -> Result<()> {
        let seats = rules.seats.or(self.file.seats).unwrap_or(1);
        let Ballots::Rankings(ballots) = &self.file.ballots else { return Ok(()) };
        if rules.method != CountMethodId::Plurality || rules.thresholds.is_motion() || seats < 2 {
            return Ok(());
        }
        let withdrawn = self.withdrawn_options(rules);
        let may_be_marks = self.file.notes.iter().any(Note::has_guessed_ranks);
        for ballot in ballots {
            if may_be_marks && ballot.ranking.options().filter(|option| !withdrawn.contains(option)).count() > 1 {
                return Err(FileCountError::SeveralMarks { seats });
            }
            // Plurality reads the first rank that has anybody who stands.
            for tier in ballot.ranking.tiers().take_while(|tier| !tier.is_overvoted()) {
                let marks = tier.options().filter(|option| !withdrawn.contains(option)).count();
                if (2..=usize::from(seats)).contains(&marks) {
                    return Err(FileCountError::SeveralMarks { seats });
                }
                if marks > 0 {
                    break;
                }
            }
        }
        Ok(())
    }

    /// Returns the options that the file or the rules withdraw.
    pub(super) fn withdrawn_options(&self, rules: &Rules) -> Vec<u16> {
        let mut options = Vec::new();
        for (option, name) in (0u16..).zip(&self.file.candidates) {
            let is_named = rules.withdrawn.iter().any(|withdrawn| withdrawn.to_lowercase() == name.to_lowercase());
            if is_named || self.file.withdrawn.contains(&option) {
                options.push(option);
            }
        }
        options
    }

    /// Counts a file that has no doubts left. `has_usual_ties` says whether the names of the options may choose the rule for ties.
    pub(super) fn count_by(
        self,
        rules: &Rules,
        has_usual_ties: bool,
        count: impl FnOnce(BallotBox, &Rules) -> Result<Count>,
    ) -> Result<FileCount> {
        let has_blanks = |base| matches!(base, MajorityBase::WithAbstentions | MajorityBase::Entitled | MajorityBase::Present);
        let ignores_blanks = rules.thresholds.required().is_some_and(|required| !has_blanks(required.base()));
        if ignores_blanks && !rules.thresholds.is_motion() && self.has_ballots_against_all() {
            return Err(FileCountError::AgainstAll);
        }
        let title = rules.title.clone().filter(|title| !title.trim().is_empty()).unwrap_or_else(|| title(&self));
        let (format, read_options) = (self.file.format, self.file.said.clone());
        let file = File { name: self.name.clone(), sha256: self.digest, format, taken_for: self.file.describe_format() };
        let has_order = !rules.tie_order.is_empty() || !rules.settings.tie_order.is_empty();
        // Lists need no default, and an explicit lot would override their votes.
        let needs_default = has_usual_ties && !has_order && !rules.method.is_list_method();
        let usual = needs_default.then(|| default_ties(rules.method, &self.file.candidates));
        match count(self.into(), &Rules { ties: rules.ties.or(usual), ..rules.clone() }) {
            Ok(count) => Ok(FileCount {
                title,
                file,
                read_options,
                explained: Explained::of_working(&count),
                roles: roles(&count),
                lot_contest: 0,
                tied_votes: final_tie(&count.outcome.rounds).map(|round| round.votes.clone()),
                count,
            }),
            Err(FileCountError::Rules(RulesError::NeedsScores(method))) => Err(FileCountError::NoScores { format, method }),
            Err(error) => Err(error),
        }
    }

    /// Whether some ballots that are listed as blank say no to everybody.
    pub(super) fn has_ballots_against_all(&self) -> bool {
        self.file.notes.iter().map(Note::finding).any(|finding| matches!(finding, Finding::AgainstAll { .. }))
    }
}

impl Deref for FileCount {
    type Target = Count;

    fn deref(&self) -> &Count {
        &self.count
    }
}

impl FileCount {
    /// Whether the rounds transfer votes between options.
    pub(super) fn has_transfers(&self) -> bool {
        !self.outcome.rounds.is_empty() && !self.method.is_list_method()
    }

    /// Returns the candidates who have withdrawn, without the pooled write-ins.
    pub(super) fn withdrawals(&self) -> Vec<&str> {
        let options = self.withdrawn.iter().filter(|option| !self.excluded.contains(option)).map(|option| self.name(*option));
        let people = self.explained.people.iter().filter(|person| person.withdrawn).map(|person| person.name.as_str());
        if self.bylaws.ballot.is_for_people_on_lists() {
            return people.collect();
        }
        options.chain(self.explained.left_their_lists.iter().map(String::as_str)).collect()
    }

    /// Returns the winners in order of election. *None of the above* is not one, nor is *Re-open nominations*.
    pub(super) fn winners(&self) -> impl Iterator<Item = u16> + '_ {
        self.outcome.elected().filter(|option| !self.leaves_vacant(*option))
    }

    /// Whether the seats that an option wins stay vacant. Among answers, *None of these* is one more.
    pub(super) fn leaves_vacant(&self, option: u16) -> bool {
        let role = |option: u16| self.roles.get(usize::from(option)).copied();
        let is_nobody = match role(option) {
            Some(Role::NoneOfThese) => true,
            // Answers that win alone are what was decided.
            Some(Role::Answer) => self.outcome.elected().any(|winner| role(winner) != Some(Role::Answer)),
            _ => false,
        };
        (is_nobody && self.roles.contains(&Role::Person)) || self.thresholds.reopen() == Some(option)
    }

    /// The number of seats that such options have won.
    pub(super) fn vacant_seats(&self) -> u16 {
        self.outcome.elected().filter(|option| self.leaves_vacant(*option)).map(|option| self.won(option)).sum()
    }

    /// Whether the options are the answers to a question.
    pub(super) fn is_question(&self) -> bool {
        self.roles.iter().any(|role| matches!(role, Role::For | Role::Against))
    }

    /// Whether what has won is an answer, such as *Yes*, which nobody elects.
    pub(super) fn has_answer(&self) -> bool {
        let is_elected = |option: u16| matches!(self.roles.get(usize::from(option)), Some(Role::Person | Role::List));
        !self.winners().any(is_elected)
    }

    /// Returns the figure that decided an option's fate.
    pub(super) fn final_votes(&self, option: u16) -> Option<Amount> {
        self.tied_votes.as_ref().unwrap_or(&self.outcome.totals).get(usize::from(option)).copied()
    }

    /// Whether the motion is carried, if the count is of a motion.
    pub(super) fn is_carried(&self) -> Option<bool> {
        let is_for = |option: u16| self.roles.get(usize::from(option)) == Some(&Role::For);
        self.thresholds.is_motion().then(|| self.outcome.elected().any(is_for))
    }
}

/// Returns the role of each option. Files have more words for *Yes* and *No* than ballots do, such as `Y` and `N`.
pub(super) fn roles(count: &Count) -> Vec<Role> {
    let names = &count.candidates;
    let are_stated = count.thresholds.is_motion() || count.thresholds.reopen().is_some() || count.method.is_list_method();
    if are_stated || !are_two_sides(names) {
        return contest_of(count).roles(&count.bylaws);
    }
    let is_for = |name: &str| side_among(name, names.iter().map(String::as_str)) == Some(Side::For);
    names.iter().map(|name| if is_for(name) { Role::For } else { Role::Against }).collect()
}

/// Returns the rule for ties if the user gives none. No lot decides between any two answers whose sides are known.
pub(super) fn default_ties(method: CountMethodId, options: &[String]) -> Ties {
    if are_two_sides(options) && !method.is_list_method() { Ties::Fail } else { method.default_ties(options) }
}

fn title(source: &Source) -> String {
    if source.file.title.is_empty() {
        let stem = std::path::Path::new(&source.name).file_stem();
        return stem.map(|stem| stem.to_string_lossy().into_owned()).unwrap_or_default();
    }
    source.file.title.clone()
}
