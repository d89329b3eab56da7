//! Finds the rows of a table of totals that add up or describe the others.
//!
//! Counting one elects "Total Red", and skipping a person called Wähler loses their seat. So a row is decided only where its label and
//! its number agree. Otherwise the table is refused until the user lists the candidates.

use std::collections::{BTreeMap, HashMap};

use indexmap::IndexSet;
use voting_count::MAX_OPTIONS;

use super::account::Account;
use super::entry::{Entry, MAX_LABELS, MAX_NOTES};
use super::odd_rows::{OddNames, Runs, is_a_part, names_a_figure, rejects_everybody};
use super::people::names_a_person;
use super::vocabulary::{
    VOTES, describes_the_vote, folded, is_figure_or_answer, is_remainder, is_sum_word, is_summary_label, may_be_a_name, says_absent,
};
use crate::ballots::answers::{Side, side};
use crate::ballots::irregular::is_pool;
use crate::ballots::words::{Answer, answer, non_vote, speaks_of_ballots, speaks_of_papers, speaks_of_spoiling, without_ballots};
use crate::ballots::{Advice, ReadError, Reason, Setting};
use crate::blt::clip;

/// Words that describe a whole election. A label that has only these, and words for sums and votes, is no name.
const STATISTICS: [&str; 40] = [
    "valid",
    "cast",
    "counted",
    "issued",
    "received",
    "returned",
    "unused",
    "number",
    "of",
    "papers",
    "turnout",
    "electorate",
    "electors",
    "eligible",
    "registered",
    "voters",
    "gültig",
    "gültige",
    "gültigen",
    "gueltige",
    "abgegebene",
    "ausgegebene",
    "eingegangene",
    "stimmzettel",
    "wahlberechtigte",
    "stimmberechtigte",
    "wähler",
    "wahlbeteiligung",
    "stimmbeteiligung",
    "suffrages",
    "bulletins",
    "exprimés",
    "inscrits",
    "votants",
    "válidos",
    "emitidos",
    "votantes",
    "censo",
    "validi",
    "geldige",
];
/// Labels for the number of people who have cast a ballot.
const TURNOUT: [&str; 6] = ["turnout", "ballots cast", "ballots returned", "votants", "votantes", "votanti"];
/// What stands in place of a list beside somebody who has none.
const NO_LIST: [&str; 13] = [
    "independent",
    "ind",
    "no party",
    "none",
    "nonpartisan",
    "unaffiliated",
    "parteilos",
    "unabhängig",
    "einzelbewerber",
    "indépendant",
    "sans étiquette",
    "independiente",
    "indipendente",
];
/// Most sums that are sought among the rows of unlisted names. Each may include those found before.
const MAX_UNLISTED_SUMS: usize = 5;
/// Fewest other names, and fewest votes, for which a name is unlikely to equal all the others by chance.
const MIN_UNLIKELY_NAMES: usize = 3;
const MIN_UNLIKELY_VOTES: u64 = 100;
/// What settles a person's row where the candidates are the lists.
const ONE_TOTAL_EACH: &str = "delete the row if it is a total, or else give one total for each list";

/// Whether a label reads like that of a summary: `Total`, `Valid votes`, `Turnout`.
pub(super) fn is_summary(label: &str) -> bool {
    let text = folded(label);
    let is_known = |word: &str| is_sum_word(word) || VOTES.contains(&word) || STATISTICS.contains(&word);
    let is_also_a_name = matches!(text.as_str(), "cast" | "of" | "number" | "papers" | "voix");
    is_summary_label(label) || describes_the_vote(label) || (text.split(' ').all(is_known) && !is_also_a_name)
}

/// Returns what a label such as `Total Red` would be the total of, folded.
fn subject(label: &str) -> Option<String> {
    let text = folded(label);
    if !text.split(' ').any(is_sum_word) {
        return None;
    }
    let is_filler = |word: &str| is_sum_word(word) || VOTES.contains(&word) || matches!(word, "for" | "of" | "sub" | "für");
    Some(text.split(' ').filter(|word| !is_filler(word)).collect::<Vec<_>>().join(" "))
}

/// Whether a label is one such as `Others` or `Other votes`.
fn stands_for_others(label: &str) -> bool {
    is_remainder(label) || is_remainder(&without_ballots(label))
}

fn name_or_figure(label: &str) -> String {
    format!("`{label}` could be a name, or a figure about the whole vote")
}

fn left_out(line: u64, label: &str) -> String {
    format!("line {line}: `{}` is left out of the turnout; if those are ballots, call it `Abstain`", clip(label))
}

fn taken_for_total(line: u64, label: &str) -> String {
    format!(
        "line {line}: `{}` equals the sum of other rows, so it is taken for a total and left out of the turnout; if it is none, \
         list it among the candidates, or call it `Abstain` to count its ballots as blank",
        clip(label)
    )
}

/// The rows seen so far.
#[derive(Default)]
pub(super) struct Subtotals {
    /// The votes of the ordinary rows with each label, folded.
    by_label: HashMap<String, u64>,
    by_list: HashMap<String, List>,
    /// All ordinary rows, as if they were one list.
    whole: List,
    /// Their votes with blank and spoilt ballots, and the votes of those since the last other row.
    all: u64,
    block: u64,
    block_rows: u64,
    suspects: Vec<Suspect>,
    /// The line and label of the first row such as `Others`. It has real votes, so it is never skipped.
    remainder: Option<(u64, String)>,
    /// Those of the first row such as `of which postal`.
    part: Option<(u64, String)>,
    runs: Runs,
    /// The label of the first row such as `Absent`.
    absent: Option<String>,
    /// The line and votes of the first two rows that say only `Total` or the like. If there are several, they are subtotals.
    grand_totals: Vec<(u64, u64)>,
    /// The names among which the user can choose the candidates.
    names: IndexSet<String>,
    /// Whether the rows are people but the candidates are their lists, so that listing the candidates decides no row.
    counts_lists: bool,
    /// Whether the user has listed the candidates, so that no other is counted anyway.
    has_listed: bool,
    /// The line and label of each ordinary row whose name is not listed, and the votes for such names.
    unlisted: Vec<(u64, String)>,
    unlisted_votes: u64,
    /// The line and label of the rows that speak of ballots, but are not known to be blank, spoilt or a total.
    figures: Vec<(u64, String)>,
    /// The line and label of the first row such as `Votants`, and the sum of the rows with that label.
    turnout: Option<(u64, String, u64)>,
    /// The lines such as `Abstentions`, and their sum.
    abstention_lines: Vec<u64>,
    abstentions: u64,
    /// The line and list of the first row that gives a second person a list such as `Independent`.
    pooled: Option<(u64, String)>,
    /// Notes on the rows that are left out, although they may be ballots.
    left_out: Vec<String>,
    /// Whether the heading says that the names are people's.
    are_people: bool,
    odd_names: OddNames,
}

/// The ordinary rows of one list.
#[derive(Default)]
struct List {
    /// The number of rows with votes for somebody, and their sum.
    rows: u64,
    votes: u64,
    /// The line and name of the last of them, if it has as many votes as the rows above it.
    last_sum: Option<(u64, String)>,
    /// The name in the latest such row, and the votes up to and including it.
    earlier_sum: Option<(String, u64)>,
    /// The votes for each name.
    by_name: HashMap<String, u64>,
    /// The row with the most votes. Only its name can be the total of all others.
    largest: Option<Largest>,
    /// The rows that name only the list, and their sum.
    unnamed_lines: Vec<u64>,
    unnamed_votes: u64,
}

struct Largest {
    line: u64,
    name: String,
    votes: u64,
    may_be_sum: bool,
}

/// A row whose label is that of a sum, but could be a name.
struct Suspect {
    line: u64,
    label: String,
    /// Whether the label stands where a candidate would, so that a list of candidates decides the row.
    is_name: bool,
    /// What a row such as `Total Red` or `Total Eclipse` would add up. One such as `Valid` has none.
    subject: Option<String>,
    /// The row's name, list and further cell, folded.
    beside: [String; 3],
    votes: u64,
    /// The votes of the ordinary rows directly above it.
    block: u64,
    /// The number of rows in that block.
    block_rows: u64,
}

impl List {
    /// Adds a row. `may_be_sum` is false if its name rules that out. `all` includes the blank and spoilt ballots above it.
    fn add(&mut self, entry: &Entry<'_>, may_be_sum: bool, is_new: bool, all: u64) {
        let is_sum = match &self.earlier_sum {
            // Each polling station may end with its own.
            Some((name, above)) if name == entry.name => entry.votes == self.votes - above,
            _ => may_be_sum && is_new && self.rows > 1 && (entry.votes == self.votes || entry.votes == all),
        };
        self.last_sum = is_sum.then(|| (entry.line, entry.name.to_owned()));
        self.rows += 1;
        self.votes = self.votes.saturating_add(entry.votes);
        if is_sum {
            self.earlier_sum = Some((entry.name.to_owned(), self.votes));
        }
        if self.by_name.len() < MAX_LABELS || self.by_name.contains_key(entry.name) {
            let sum = self.by_name.entry(entry.name.to_owned()).or_default();
            *sum = sum.saturating_add(entry.votes);
        }
        if self.largest.as_ref().is_none_or(|largest| entry.votes > largest.votes) {
            self.largest = Some(Largest { line: entry.line, name: entry.name.to_owned(), votes: entry.votes, may_be_sum });
        } else if let Some(largest) = &mut self.largest
            && largest.votes == entry.votes
            && largest.name != entry.name
        {
            largest.may_be_sum = false; // a total is more than each of its parts
        }
    }

    /// Returns the row whose name has exactly half of one of `totals` beside at least two others, and the votes for that name.
    fn half_of(&self, totals: &[u64]) -> Option<(&Largest, u64)> {
        let largest = self.largest.as_ref()?;
        let votes = *self.by_name.get(&largest.name)?;
        (largest.may_be_sum && self.by_name.len() > 2 && totals.contains(&votes.checked_mul(2)?)).then_some((largest, votes))
    }
}

impl Subtotals {
    pub(super) fn new(counts_lists: bool, has_listed: bool) -> Self {
        Self { counts_lists, has_listed, ..Self::default() }
    }

    /// Takes into account what the heading above the names says.
    pub(super) fn under(self, heading: &str) -> Self {
        let may_be_things = matches!(folded(heading).as_str(), "option" | "name" | "names" | "nom" | "nombre");
        Self { are_people: names_a_person(heading) && !may_be_things, ..self }
    }

    pub(super) fn add(&mut self, entry: &Entry<'_>, account: &mut Account) -> Result<(), ReadError> {
        let is_label = |label: &str| label.contains(char::is_alphabetic);
        let mut labels = vec![entry.name, entry.list, entry.other];
        labels.retain(|label| is_label(label));
        labels.dedup();
        // A named voter's choice may be called anything.
        let is_a_ballot = entry.has_voter && is_label(entry.name) && entry.other.is_empty();
        // A listed person vouches for their list.
        let is_listed = |label: &str| account.is_listed(label) || (label == entry.list && account.is_listed(entry.name));
        let unsure = labels.iter().copied().filter(|label| !is_a_ballot && !is_listed(label));
        // Beside a name, `Valid votes` says what kind of votes it has.
        let is_beside_name = |label: &str| is_label(entry.name) && label != entry.name;
        let summary = unsure.clone().find(|label| if is_beside_name(label) { is_summary_label(label) } else { is_summary(label) });
        let suspect =
            summary.map(|label| (label, None)).or_else(|| unsure.clone().find_map(|label| Some((label, Some(subject(label)?)))));
        let is_certain = summary.is_some_and(|label| entry.votes == 0 || entry.name.is_empty() || !may_be_a_name(label));
        if is_certain {
            let is_grand = matches!(labels.as_slice(), [label] if folded(label).split(' ').any(is_sum_word));
            if is_grand && entry.votes > 0 && self.grand_totals.len() < 2 {
                self.grand_totals.push((entry.line, entry.votes));
            }
            if let Some(label) = summary.filter(|label| entry.votes > 0 && says_absent(label)) {
                self.absent.get_or_insert_with(|| clip(label));
            }
            if let Some(label) = summary.filter(|label| TURNOUT.contains(&folded(label).as_str()))
                && entry.votes > 0
                && (label == entry.other || !is_summary_label(entry.other))
            {
                let (_, first, sum) = self.turnout.get_or_insert_with(|| (entry.line, clip(label), 0));
                *sum = sum.saturating_add(if first == label { entry.votes } else { 0 });
            }
            account.skip_row(entry.line);
            self.block = 0;
            self.block_rows = 0;
            return Ok(());
        }
        if self.names.len() <= MAX_OPTIONS && !entry.name.is_empty() && (non_vote(entry.name).is_none() || !entry.list.is_empty()) {
            self.names.insert(entry.name.to_owned());
        }
        let counted = if self.counts_lists { entry.list } else { entry.name };
        if entry.votes > 0 && !entry.has_voter && stands_for_others(counted) {
            self.remainder.get_or_insert_with(|| (entry.line, clip(counted)));
        }
        if let Some((label, subject)) = suspect {
            if self.suspects.len() == MAX_LABELS {
                return Err(ReadError::new(Reason::TooLarge, "too many rows look like totals", "delete them").at(entry.line));
            }
            let block = std::mem::take(&mut self.block);
            let block_rows = std::mem::take(&mut self.block_rows);
            let beside = [entry.name, entry.list, entry.other].map(folded);
            let is_name = label == entry.name;
            self.suspects.push(Suspect {
                line: entry.line,
                label: clip(label),
                is_name,
                subject,
                beside,
                votes: entry.votes,
                block,
                block_rows,
            });
            return Ok(());
        }
        self.add_unlike_a_sum(entry, &labels, account);
        Ok(())
    }

    /// Adds a row whose label is not that of a sum, and records what else may be doubtful about it.
    fn add_unlike_a_sum(&mut self, entry: &Entry<'_>, labels: &[&str], account: &mut Account) {
        let label = if entry.name.is_empty() { entry.list } else { entry.name };
        let is_alone = entry.name.is_empty() || entry.list.is_empty();
        if entry.votes > 0 && !entry.has_voter && is_a_part(label) && answer(label).is_none() && !account.is_listed(label) {
            self.part.get_or_insert_with(|| (entry.line, clip(label)));
        }
        if entry.votes > 0 && !entry.has_voter && answer(label) == Some(Answer::NoOpinion) && !account.is_listed(label) {
            self.abstention_lines.push(entry.line);
            self.abstentions = self.abstentions.saturating_add(entry.votes);
        }
        if entry.votes > 0
            && !entry.has_voter
            && is_alone
            && answer(label).is_none()
            && !(self.has_listed && account.may_count(label))
        {
            let is_a_figure = speaks_of_ballots(label) && !is_pool(label) && !stands_for_others(label);
            let is_spoilt = speaks_of_spoiling(label);
            if !self.has_listed {
                if (is_a_figure || is_spoilt) && self.figures.len() < MAX_LABELS {
                    self.figures.push((entry.line, clip(label)));
                }
            } else if ((is_a_figure && speaks_of_papers(label)) || names_a_figure(label)) && !is_spoilt {
                account.skip_row(entry.line);
                self.left_out.extend((self.left_out.len() <= MAX_NOTES).then(|| left_out(entry.line, label)));
                return;
            } else if !entry.name.is_empty() && self.unlisted.len() < MAX_LABELS {
                if !rejects_everybody(label) {
                    self.unlisted.push((entry.line, label.to_owned()));
                }
                self.unlisted_votes = self.unlisted_votes.saturating_add(entry.votes);
            }
        }
        // A list's votes cannot be counted with and without one of its rows.
        let counts_for_list = !entry.list.is_empty() && entry.votes > 0 && (self.counts_lists || !self.has_listed);
        if counts_for_list && names_a_figure(label) && !account.is_listed(label) && self.figures.len() < MAX_LABELS {
            self.figures.push((entry.line, clip(label)));
        }
        if !entry.has_voter && answer(label).is_none() {
            self.check_is_a_name(entry);
        }
        self.add_ordinary(entry, labels, account.is_listed(entry.name));
        let list = folded(entry.list);
        if NO_LIST.contains(&list.as_str())
            && !account.is_listed(entry.list)
            && self.by_list.get(&list).is_some_and(|list| list.by_name.len() > 1)
        {
            self.pooled.get_or_insert_with(|| (entry.line, clip(entry.list)));
        }
    }

    /// Records a row that may be no candidate's.
    fn check_is_a_name(&mut self, entry: &Entry<'_>) {
        let name = entry.name;
        let is_new = !self.by_label.contains_key(&folded(name));
        self.odd_names.pass(entry, is_new);
        if entry.votes == 0 || side(name).is_some() || is_pool(name) || stands_for_others(name) {
            return;
        }
        if is_new {
            self.odd_names.check(entry, self.are_people);
        }
    }

    fn add_ordinary(&mut self, entry: &Entry<'_>, labels: &[&str], is_listed: bool) {
        let is_on_list = !entry.list.is_empty() && non_vote(entry.list).is_none();
        if is_on_list && entry.name.is_empty() {
            let list = self.by_list.entry(folded(entry.list)).or_default();
            list.unnamed_lines.push(entry.line);
            list.unnamed_votes = list.unnamed_votes.saturating_add(entry.votes);
            return;
        }
        if entry.votes > 0 && !entry.name.is_empty() && non_vote(entry.name).is_none() {
            let is_new = !self.by_label.contains_key(&folded(entry.name));
            let may_be_sum = !is_listed && !entry.has_voter && side(entry.name).is_none();
            self.whole.add(entry, may_be_sum, is_new, self.all);
            if is_on_list {
                self.by_list.entry(folded(entry.list)).or_default().add(entry, may_be_sum, is_new, self.all);
            } else {
                self.runs.add(entry, may_be_sum && is_new, self.are_people);
            }
        }
        self.all = self.all.saturating_add(entry.votes);
        self.block = self.block.saturating_add(entry.votes);
        self.block_rows += 1;
        for label in labels.iter().map(|label| folded(label)) {
            if self.by_label.len() < MAX_LABELS || self.by_label.contains_key(&label) {
                let sum = self.by_label.entry(label).or_default();
                *sum = sum.saturating_add(entry.votes);
            }
        }
    }

    /// Returns the error for a row that listing the candidates would decide.
    pub(super) fn refusal(&self, line: u64, what: String) -> ReadError {
        if self.counts_lists {
            return ReadError::new(Reason::Wrong, what, ONE_TOTAL_EACH).at(line);
        }
        let names: Vec<String> = self.names.iter().filter(|_| self.names.len() <= MAX_OPTIONS).cloned().collect();
        ReadError::ambiguous(Setting::Candidates, what, Advice::NameCandidatesOrCorrect).with_choices(&names).at(line)
    }

    /// Skips the subtotals that add up, and refuses the rows that may or may not be one.
    pub(super) fn settle(&self, account: &mut Account) -> Result<(), ReadError> {
        let are_decided = self.has_listed && !self.counts_lists;
        if let Some((line, list)) = &self.pooled {
            let what = format!("the votes of everybody who is `{list}` would be added up");
            return Err(
                ReadError::new(Reason::Wrong, what, "give each a list of their own, or rename it if it is one list").at(*line)
            );
        }
        if let Some((line, label)) = &self.part {
            let what = format!("`{label}` seems to repeat some of the votes in another row");
            return Err(ReadError::new(Reason::Wrong, what, "delete the row, or rename it if it is a candidate").at(*line));
        }
        self.settle_unnamed(account)?;
        let mut doubts = self.left_out.clone();
        if !are_decided {
            doubts.extend(self.settle_equal_people()?);
        }
        // Left out, its votes would be blank, and would no longer count towards a majority or a threshold.
        if !self.has_listed
            && let Some((line, label)) = &self.remainder
        {
            doubts.push(format!(
                "line {line}: `{label}` is counted as one name, and can win; if it stands for several, and wins, give each a row"
            ));
        }
        if let Some(label) = &self.absent {
            doubts.push(format!("`{label}` is read as people who did not vote; if it is an answer, list it among the candidates"));
        }
        for Suspect { line, label, is_name, subject, beside, votes, block, block_rows } in &self.suspects {
            let is_a_sum = *votes > 0 && [*block, self.all, self.whole.votes].contains(votes);
            let is_decided = are_decided && *is_name;
            let adds_up = |label: &String| {
                let alone = self.by_list.get(label).map_or(0, |list| list.unnamed_votes);
                self.by_label.get(label).is_some_and(|sum| sum == votes || sum.saturating_add(alone) == *votes)
            };
            let may_be_tie = *is_name && !is_decided && *block_rows == 1 && block == votes;
            let what = match subject.as_ref().map(|subject| self.by_label.get(subject)) {
                None if is_decided && is_figure_or_answer(label) => {
                    account.skip_row(*line);
                    doubts.push(left_out(*line, label));
                    continue;
                }
                // It is no sum, so it equals one only by chance.
                None if is_figure_or_answer(label) => name_or_figure(label),
                None if may_be_tie => format!("`{label}` could be a total, or somebody with as many votes as the row above"),
                None if is_a_sum || is_decided || beside.iter().any(adds_up) => {
                    account.skip_row(*line);
                    continue;
                }
                Some(Some(_)) if is_a_sum || subject.iter().any(adds_up) => {
                    account.skip_row(*line);
                    continue;
                }
                Some(_) if is_decided => {
                    if is_a_sum || speaks_of_ballots(label) {
                        account.skip_row(*line);
                        doubts.push(if is_a_sum { taken_for_total(*line, label) } else { left_out(*line, label) });
                    }
                    continue;
                }
                None => name_or_figure(label),
                Some(Some(sum)) => format!("`{label}` looks like a total, but it has {votes} votes and its rows have {sum}"),
                Some(None) if is_a_sum => format!("`{label}` could be a name, or the total of other rows, which it equals"),
                Some(None) if speaks_of_ballots(label) || speaks_of_spoiling(label) => name_or_figure(label),
                Some(None) => {
                    doubts.push(format!("line {line}: `{label}` is counted as a name; if it is a total, delete the row"));
                    continue;
                }
            };
            let by_editing = ReadError::new(Reason::Wrong, &what, "delete the row if it is a total, or else rename it").at(*line);
            return Err(if *is_name { self.refusal(*line, what) } else { by_editing });
        }
        let mut all = self.all;
        if are_decided {
            all = self.skip_unlisted_sums(account, &mut doubts);
        } else {
            doubts.extend(self.settle_unknown_names()?);
        }
        // `Votes for` and `Rejected` are answers if the other side has a row too.
        let side_of = |label: &str| side(&without_ballots(label));
        let has_side = |wanted: Side| self.names.iter().any(|name| side_of(name) == Some(wanted));
        let is_a_motion = !self.figures.is_empty() && has_side(Side::For) && has_side(Side::Against);
        if let Some((line, label)) = self.figures.iter().find(|(_, label)| !is_a_motion || side_of(label).is_none()) {
            return Err(self.refusal(*line, name_or_figure(label)));
        }
        if !self.has_listed {
            account.doubt(self.odd_names.doubted());
            for (line, name) in &self.odd_names.found {
                doubts.push(format!(
                    "line {line}: `{name}` is counted as a name; if it is a figure about the whole vote, or somebody who no longer \
                     stands, delete the row"
                ));
            }
        }
        if doubts.len() > MAX_NOTES {
            let more = doubts.split_off(MAX_NOTES).len();
            doubts.push(format!("more rows that are counted may be totals: {more}"));
        }
        doubts.extend(self.note_on_grand_total());
        doubts.extend(self.settle_turnout(all, account)?);
        for doubt in doubts {
            account.remark(doubt);
        }
        Ok(())
    }

    /// Skips the unlisted names that have as many votes as the others, or that stand apart and have more. As blank ballots they
    /// would double the turnout. Returns the votes that remain.
    fn skip_unlisted_sums(&self, account: &mut Account, notes: &mut Vec<String>) -> u64 {
        let mut all = self.all;
        let for_listed = self.whole.votes.saturating_sub(self.unlisted_votes);
        let with_blanks = self.all.saturating_sub(self.unlisted_votes);
        let votes_of = |name: &str| self.whole.by_name.get(name).copied().unwrap_or(0);
        // A sum is more than each of its parts. A name that only equals the one candidate with votes has tied with them.
        let listed = self.whole.by_name.iter().filter(|(name, _)| account.may_count(name));
        let most_for_one = listed.map(|(_, votes)| *votes).max().unwrap_or(0);
        for _ in 0..MAX_UNLISTED_SUMS {
            let skipped = self.all - all;
            let is_a_sum = |votes: u64| {
                let others = [
                    for_listed,
                    with_blanks,
                    all.saturating_sub(votes),
                    self.whole.votes.saturating_sub(skipped.saturating_add(votes)),
                ];
                votes > most_for_one && self.whole.by_name.len() > 2 && others.contains(&votes)
            };
            let found = self.unlisted.iter().find(|(line, name)| !account.is_skipped(*line) && is_a_sum(votes_of(name)));
            let Some((line, name)) = found else { break };
            notes.push(taken_for_total(*line, name));
            all = all.saturating_sub(votes_of(name));
            for (line, _) in self.unlisted.iter().filter(|(_, other)| other == name) {
                account.skip_row(*line);
            }
        }
        for (line, name) in &self.unlisted {
            if !account.is_skipped(*line) && self.odd_names.outweighs_names(name) && votes_of(name) > for_listed {
                notes.push(left_out(*line, name));
                all = all.saturating_sub(votes_of(name));
                account.skip_row(*line);
            }
        }
        all
    }

    /// Compares a row such as `Votants` with `all` the votes. In French results, `Abstentions` are those who have stayed at home.
    fn settle_turnout(&self, all: u64, account: &mut Account) -> Result<Option<String>, ReadError> {
        let Some((line, label, turnout)) = &self.turnout else { return Ok(None) };
        let unnamed = self.by_list.values().filter(|list| list.unnamed_votes != list.votes).map(|list| list.unnamed_votes);
        let all = unnamed.fold(all, u64::saturating_add);
        let what = format!("`{label}` is {turnout}, but the rows add up to {all}");
        // A ballot may have several votes, and spoilt ones may have no row.
        if *turnout >= all || all - turnout > self.abstentions {
            return Ok((*turnout != all).then(|| format!("line {line}: {what}; their sum is taken as the turnout")));
        }
        if all - turnout != self.abstentions {
            return Err(ReadError::new(Reason::Wrong, what, "correct it, or delete the rows that are no ballots").at(*line));
        }
        for line in &self.abstention_lines {
            account.skip_row(*line);
        }
        Ok(Some(format!("line {line}: {what}, so the abstentions are read as people who did not vote")))
    }

    /// Points out a total that the rows do not give. It is no error, because it may count ballots, or include invalid ones.
    fn note_on_grand_total(&self) -> Option<String> {
        let [(line, votes)] = self.grand_totals[..] else { return None };
        let unnamed = self.by_list.values().map(|list| list.unnamed_votes).fold(0, u64::saturating_add);
        let sums = [self.all, self.whole.votes];
        let adds_up = sums.into_iter().any(|sum| sum == votes || sum.saturating_add(unnamed) == votes);
        if adds_up || !self.suspects.is_empty() {
            return None;
        }
        Some(format!("line {line}: the total is {votes}, but the rows add up to {}; check for a missing row or a typo", self.all))
    }

    /// Refuses a row that only its number shows to be a total. Returns notes on those that may well equal the others by chance.
    fn settle_unknown_names(&self) -> Result<Vec<String>, ReadError> {
        let last_sums = self.by_list.values().chain([&self.whole]).filter_map(|list| list.last_sum.as_ref());
        if let Some((line, name)) = last_sums.min() {
            let what = format!("`{}` could be a name, or the total of the rows above it, which it equals", clip(name));
            return Err(self.refusal(*line, what));
        }
        let mut doubts = BTreeMap::new();
        for (line, name) in &self.runs.sums {
            doubts.insert(*line, (name, "several rows directly above it"));
        }
        for (row, _) in self.by_list.values().filter_map(|list| list.half_of(&[list.votes])) {
            doubts.insert(row.line, (&row.name, "the rest of the list"));
        }
        if let Some((row, votes)) = self.whole.half_of(&[self.whole.votes, self.all]) {
            if self.whole.by_name.len() > MIN_UNLIKELY_NAMES && votes >= MIN_UNLIKELY_VOTES {
                let what = format!("`{}` could be a name, or the total of the other rows, which it equals", clip(&row.name));
                return Err(self.refusal(row.line, what));
            }
            doubts.insert(row.line, (&row.name, "all the others together"));
        }
        let advice = if self.counts_lists { "delete it" } else { "delete it, or list the candidates with `--candidates`" };
        let mut notes = Vec::new();
        for (line, (name, others)) in doubts {
            let name = clip(name);
            notes.push(format!(
                "line {line}: `{name}` is counted as a name, but has as many votes as {others}; if it is a total, {advice}"
            ));
        }
        Ok(notes)
    }

    /// Doubts a table in which everybody on a list has the same votes. Those may be the list's own, which adding up would multiply.
    fn settle_equal_people(&self) -> Result<Option<String>, ReadError> {
        let mut shared = Vec::new();
        let mut people = 0;
        let mut exceptions = 0;
        for list in self.by_list.values().filter(|list| list.by_name.len() > 1) {
            let mut votes: Vec<u64> = list.by_name.values().copied().collect();
            votes.sort_unstable();
            let usual = votes[votes.len() / 2];
            people += votes.len();
            exceptions += votes.iter().filter(|own| **own != usual).count();
            shared.push(usual);
        }
        let are_few = shared.iter().all(|votes| *votes < MIN_UNLIKELY_VOTES);
        let advice = "if they are the list's own votes, give one row for each list, and its people in a table of labels";
        // One exception may be a slip.
        if exceptions == 1 && people > MIN_UNLIKELY_NAMES && !are_few {
            return Ok(Some(format!("nearly everybody on a list has the same number of votes, and these are added up; {advice}")));
        }
        if exceptions > 0 || (shared.len() < 2 && are_few) {
            return Ok(None);
        }
        let what = "everybody on a list has the same number of votes, and these are added up for the list";
        // Multiplying all lists by the same number moves no seat.
        let lengths = || self.by_list.values().map(|list| list.by_name.len());
        if lengths().min() == lengths().max() {
            return Ok(Some(format!("{what}; {advice}")));
        }
        let advice = format!("{advice}; otherwise list the people with `--candidates`");
        Err(ReadError::new(Reason::Wrong, what, advice))
    }

    /// Skips the rows that name only a list, if those of every list equal its people's votes. If none does, they are votes for the
    /// list alone.
    fn settle_unnamed(&self, account: &mut Account) -> Result<(), ReadError> {
        let adds_up = |list: &List| list.unnamed_votes == list.votes;
        if self.by_list.values().all(adds_up) {
            for line in self.by_list.values().flat_map(|list| &list.unnamed_lines) {
                account.skip_row(*line);
            }
            return Ok(());
        }
        let all: u128 = self.by_list.values().map(|list| u128::from(list.votes) + u128::from(list.unnamed_votes)).sum();
        let is_doubtful = |(name, list): &(&String, &List)| match list.votes {
            // A list without people may be the total of the other lists.
            0 => self.by_list.len() > 2 && 2 * u128::from(list.unnamed_votes) == all && !account.is_listed(name),
            _ => adds_up(list),
        };
        let lines = self.by_list.iter().filter(is_doubtful).filter_map(|(_, list)| list.unnamed_lines.first());
        let Some(line) = lines.min() else { return Ok(()) };
        let what = "this row could hold votes for the list alone, or the total of other rows, which it equals";
        Err(ReadError::new(Reason::Wrong, what, ONE_TOTAL_EACH).at(*line))
    }
}
