//! What tables of totals have beside their votes: further columns of votes, and rows that add up others.
//!
//! Leaving out the former loses votes, and reading the latter elects "Total Red". So each is recognised, or the table is refused.

use std::collections::HashMap;

use super::account::Account;
use super::cells;
use super::sheet::Row;
use super::vocabulary::{Heading, folded, is_sum_word, is_summary_label};
use crate::ballots::answers::side;
use crate::ballots::words::non_vote;
use crate::ballots::{Advice, ReadError, Reason, Setting, listed};
use crate::blt::clip;

/// Words for votes. The German one also ends compounds.
const VOTES: [&str; 7] = ["votes", "ballots", "stimmen", "voix", "votos", "voti", "stemmen"];
/// Ways of voting, which offices report in columns of their own.
const CHANNELS: [&str; 16] = [
    "postal",
    "post",
    "absentee",
    "early",
    "advance",
    "provisional",
    "proxy",
    "online",
    "paper",
    "brief",
    "briefwahl",
    "urne",
    "urnenwahl",
    "correspondance",
    "procuration",
    "correo",
];
/// Words that show a heading to be about something else: `Total seats`, `Post code`.
const NOT_VOTES: [&str; 12] =
    ["share", "percent", "percentage", "pct", "prozent", "anteil", "seats", "sitze", "mandate", "sièges", "escaños", "code"];
/// Words that describe a whole election. A label that has only these, and words for sums and votes, is no name.
const STATISTICS: [&str; 31] = [
    "valid",
    "cast",
    "counted",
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
    "stimmzettel",
    "wahlberechtigte",
    "stimmberechtigte",
    "wähler",
    "wahlbeteiligung",
    "stimmbeteiligung",
    "suffrages",
    "exprimés",
    "inscrits",
    "votants",
    "válidos",
    "emitidos",
    "validi",
    "geldige",
];
/// Most labels whose votes are added up, and most rows that may be subtotals.
const MAX_LABELS: usize = 50_000;
/// Most doubtful rows that get a note each.
const MAX_NOTES: usize = 5;
/// Fewest votes for which a last row that equals the others is refused. Smaller numbers, such as 1, 2 and 3, often do so by chance.
const MIN_UNLIKELY_SUM: u64 = 20;

/// Whether a heading announces numbers of votes.
pub(super) fn names_votes(heading: &str) -> bool {
    let text = folded(heading);
    if heading.contains('%') || text.split(' ').any(|word| NOT_VOTES.contains(&word)) {
        return false;
    }
    let is_telling =
        |word: &str| VOTES.contains(&word) || CHANNELS.contains(&word) || word.ends_with("stimmen") || is_sum_word(word);
    match Heading::of(heading) {
        Heading::Weight | Heading::Sum => true,
        Heading::Other | Heading::Metadata => text.split(' ').any(is_telling),
        _ => false,
    }
}

/// Parses a number of votes.
pub(super) fn votes(cell: &str) -> Option<u64> {
    cells::ballots(cell).ok().flatten()
}

/// Finds the column of votes: the only one, or the total of the others. `rows` have a cell for each heading.
pub(super) fn votes_column(headings: &[&str], rows: &[Vec<&str>]) -> Result<Option<usize>, ReadError> {
    let number = |row: &[&str], column: usize| row.get(column).and_then(|cell| votes(cell));
    let has_numbers = |column: &usize| rows.iter().any(|row| row.get(*column).is_some_and(|cell| cells::ballots(cell) != Ok(None)));
    let columns: Vec<usize> = (0..headings.len()).filter(|column| names_votes(headings[*column])).filter(has_numbers).collect();
    if let [only] = columns.as_slice() {
        // The other ways of voting may have headings that are not known, such as `Hall` beside `Online`.
        let is_one_way = folded(headings[*only]).split(' ').any(|word| CHANNELS.contains(&word));
        let is_unknown = |column: &usize| column != only && Heading::of(headings[*column]) != Heading::Metadata;
        if is_one_way && (0..headings.len()).filter(is_unknown).any(|column| has_numbers(&column)) {
            return Err(unclear_column(format!("`{}` may hold only some of the votes", clip(headings[*only])), headings));
        }
    }
    if columns.len() < 2 {
        return Ok(columns.first().copied());
    }
    let mut sums: Vec<u128> = Vec::new();
    for row in rows {
        sums.push(columns.iter().filter_map(|column| number(row, *column)).map(u128::from).sum());
    }
    // A total is half of its row's sum, which includes it.
    let is_total = |total: usize| rows.iter().zip(&sums).all(|(row, sum)| 2 * u128::from(number(row, total).unwrap_or(0)) == *sum);
    // Two ways of voting can have the same numbers, so the heading has to agree.
    let may_be_total = |column: usize| columns.len() > 2 || folded(headings[column]).split(' ').any(is_sum_word);
    if let Some(total) = columns.iter().copied().find(|column| may_be_total(*column) && is_total(*column)) {
        return Ok(Some(total));
    }
    let names: Vec<String> = columns.iter().map(|column| clip(headings[*column])).collect();
    let what =
        format!("{} all seem to hold votes, but none is the sum of the others; if they all count, add a total", listed(&names));
    Err(unclear_column(what, headings))
}

fn unclear_column(what: String, headings: &[&str]) -> ReadError {
    let choices: Vec<String> = headings.iter().map(|heading| (*heading).to_owned()).collect();
    ReadError::ambiguous(Setting::WeightColumn, what, Advice::NameWeightColumn).with_choices(&choices)
}

/// Refuses a row whose further columns of votes, if it fills any, do not add up to the one that is counted.
pub(super) fn check_total(row: &Row, total: usize, parts: &[usize], headings: &[String]) -> Result<(), ReadError> {
    let sum = parts.iter().filter_map(|column| votes(row.cell(*column))).fold(0, u64::saturating_add);
    if sum == 0 || votes(row.cell(total)) == Some(sum) {
        return Ok(());
    }
    let headings: Vec<&str> = headings.iter().map(String::as_str).collect();
    let what = format!("`{}` differs from the sum of the other columns of votes, which is {sum}", clip(headings[total]));
    Err(unclear_column(what, &headings).at(row.line))
}

/// Whether a label can only belong to a summary: `Total`, `Valid votes`, `Turnout`.
pub(super) fn is_summary(label: &str) -> bool {
    let text = folded(label);
    let is_known = |word: &str| is_sum_word(word) || VOTES.contains(&word) || STATISTICS.contains(&word);
    let is_also_a_name = matches!(text.as_str(), "cast" | "of" | "number" | "papers" | "voix");
    is_summary_label(label) || (text.split(' ').all(is_known) && !is_also_a_name)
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

/// A row of a table of totals.
pub(super) struct Entry<'a> {
    pub(super) line: u64,
    /// Whom the votes are for.
    pub(super) name: &'a str,
    /// Their list, if they are on one.
    pub(super) list: &'a str,
    /// Further cells that may say `Total`, such as that of the polling station.
    pub(super) others: &'a [&'a str],
    pub(super) votes: u64,
    /// Whether the row belongs to one voter, whose weight may well equal that of all others.
    pub(super) has_voter: bool,
}

/// Finds the rows that add up other rows.
#[derive(Default)]
pub(super) struct Subtotals {
    /// The votes of the ordinary rows with each label, folded.
    by_label: HashMap<String, u64>,
    by_list: HashMap<String, List>,
    /// The votes of all ordinary rows, and of those since the last other row.
    all: u64,
    block: u64,
    suspects: Vec<Suspect>,
    /// The number of ordinary rows with votes for somebody, and their sum.
    valid_rows: u64,
    valid: u64,
    /// The last of them, if it has a new name and as many votes as the rows above it.
    last_sum: Option<LastSum>,
}

struct LastSum {
    line: u64,
    name: String,
    /// Whether it is too unlikely to be counted with a note, and the user has a way to say that it is a name.
    is_refused: bool,
}

/// The ordinary rows of one list.
#[derive(Default)]
struct List {
    /// The number of rows with votes above the last, and their sum.
    rows: u64,
    above: u64,
    last_line: u64,
    last_name: String,
    last_votes: u64,
}

/// A row such as `Total Red` or `Total Eclipse`.
struct Suspect {
    line: u64,
    label: String,
    subject: String,
    votes: u64,
    /// The votes of the ordinary rows directly above it.
    block: u64,
}

impl Subtotals {
    pub(super) fn add(&mut self, entry: &Entry<'_>, account: &mut Account) -> Result<(), ReadError> {
        let mut labels = [&[entry.name, entry.list], entry.others].concat();
        labels.retain(|label| label.contains(char::is_alphabetic));
        // Beside a name, `Valid votes` says what kind of votes it has.
        let has_name = entry.name.contains(char::is_alphabetic);
        let says_total = |label: &&str| if has_name { is_summary_label(label) } else { is_summary(label) };
        // A named voter's choice may be called anything.
        let is_a_ballot = entry.has_voter && has_name && entry.others.iter().all(|other| other.is_empty());
        if !is_a_ballot && (is_summary(entry.name) || labels.iter().any(says_total)) {
            account.skip_row(entry.line);
            self.block = 0;
            return Ok(());
        }
        if !is_a_ballot && let Some((label, subject)) = labels.iter().find_map(|label| Some((clip(label), subject(label)?))) {
            if self.suspects.len() == MAX_LABELS {
                return Err(ReadError::new(Reason::TooLarge, "too many rows look like totals", "delete them").at(entry.line));
            }
            let block = std::mem::take(&mut self.block);
            self.suspects.push(Suspect { line: entry.line, label, subject, votes: entry.votes, block });
            return Ok(());
        }
        self.watch_for_last_sum(entry);
        self.all = self.all.saturating_add(entry.votes);
        self.block = self.block.saturating_add(entry.votes);
        labels.sort_unstable();
        labels.dedup();
        for label in labels.into_iter().map(folded) {
            if self.by_label.len() < MAX_LABELS || self.by_label.contains_key(&label) {
                let sum = self.by_label.entry(label).or_default();
                *sum = sum.saturating_add(entry.votes);
            }
        }
        let list = self.by_list.entry(folded(entry.list)).or_default();
        list.rows += u64::from(list.last_votes > 0);
        list.above = list.above.saturating_add(list.last_votes);
        list.last_line = entry.line;
        list.last_votes = entry.votes;
        entry.name.clone_into(&mut list.last_name);
        Ok(())
    }

    /// Remembers an ordinary row that equals those above it, with or without blank and spoilt ballots, until another name follows.
    fn watch_for_last_sum(&mut self, entry: &Entry<'_>) {
        if entry.votes == 0 || entry.name.is_empty() || non_vote(entry.name).is_some() {
            return;
        }
        let is_sum = self.valid_rows > 1 && (entry.votes == self.valid || entry.votes == self.all);
        self.last_sum = None;
        if is_sum && !entry.has_voter && side(entry.name).is_none() && !self.by_label.contains_key(&folded(entry.name)) {
            let is_refused = entry.list.is_empty() && entry.votes >= MIN_UNLIKELY_SUM;
            self.last_sum = Some(LastSum { line: entry.line, name: clip(entry.name), is_refused });
        }
        self.valid_rows += 1;
        self.valid = self.valid.saturating_add(entry.votes);
    }

    /// Skips the subtotals that add up. A row that may or may not be one is refused with `refusal`, if its number supports the doubt.
    pub(super) fn settle(self, account: &mut Account, refusal: impl Fn(String) -> ReadError) -> Result<(), ReadError> {
        let mut doubts = Vec::new();
        for Suspect { line, label, subject, votes, block } in self.suspects {
            let is_a_sum = votes > 0 && (votes == block || votes == self.all);
            match self.by_label.get(&subject) {
                Some(sum) if *sum == votes || is_a_sum => account.skip_row(line),
                Some(sum) => {
                    return Err(
                        refusal(format!("`{label}` looks like a total, but it has {votes} votes and its rows have {sum}")).at(line)
                    );
                }
                None if is_a_sum => {
                    return Err(refusal(format!("`{label}` could be a name, or the total of other rows, which it equals")).at(line));
                }
                None => doubts.push((line, format!("`{label}` is counted as a name; if it is a total, delete the row"))),
            }
        }
        let doubt_about = |name: &str| format!("`{name}` has as many votes as the rows above it; if it is their total, delete it");
        if let Some(LastSum { line, name, is_refused }) = self.last_sum {
            if is_refused {
                return Err(
                    refusal(format!("`{name}` could be a name, or the total of the rows above it, which it equals")).at(line)
                );
            }
            doubts.push((line, doubt_about(&name)));
        }
        for list in self.by_list.into_values() {
            if list.rows > 1 && list.last_votes == list.above && self.by_label.get(&folded(&list.last_name)) == Some(&list.above) {
                doubts.push((list.last_line, doubt_about(&clip(&list.last_name))));
            }
        }
        doubts.sort_unstable();
        doubts.dedup();
        for (line, doubt) in doubts.iter().take(MAX_NOTES) {
            account.remark(format!("line {line}: {doubt}"));
        }
        if doubts.len() > MAX_NOTES {
            account.remark(format!("more rows that are counted may be totals: {}", doubts.len() - MAX_NOTES));
        }
        Ok(())
    }
}
