//! Columns and subheadings that say who has left, has died or may not vote.

use std::collections::{BTreeSet, HashMap};

use voting_api::{ListChoices, RowFilter, ValueCount};

use super::dates::{Day, When, today, when};
use super::facts::{Facts, caption};
use super::finding::{Finding, Kind, examples};
use crate::columns::Field;
use crate::columns::grid::{Column, Record, clipped};
use crate::columns::leftovers::is_nothing;
use crate::columns::rows::LeftOut;
use crate::columns::words::{PARTICLES, Words, answer, has_letter, is_digits, plain, words};

/// Longer cells are prose, in which any word may occur.
const MAX_CELL_BYTES: usize = 80;
/// The most values that a remedy lists.
const MAX_FILTER_VALUES: usize = 2_000;

/// Words that say on their own that somebody is gone.
static GONE: Words = Words::new(
    "resigned deceased died dead expelled lapsed exmember ausgetreten verstorben gestorben ausgeschieden ausgeschlossen gekuendigt \
     decede decedee demissionnaire radie radiee fallecido fallecida falecido deceduto deceduta dimesso dimessa overleden \
     uitgeschreven opgezegd avliden udmeldt utmeldt",
);
/// Words that say so in a column about standing.
static ENDED: Words = Words::new(
    "moved verzogen weggezogen left former ex past cancelled canceled terminated expired ended inactive archived deleted removed withdrawn suspended leaver \
     leavers disabled ehemalig ehemalige ehemaliges ehemaliger inaktiv inaktive austritt austritte ausgetretene verstorbene beendet \
     abgemeldet geloescht gesperrt tot ancien anciens inactif sorti baja bajas inactivo inattivo cessato inactief oud",
);
/// Standings that seldom come with a vote.
static LIMITED: Words = Words::new(
    "nonvoting novote nonmember notamember notactive noteligible ineligible applicant pending prospect guest nichtmitglied \
     keinmitglied nichtaktiv nichtstimmberechtigt ohnestimmrecht keinstimmrecht ruhend anwaerter interessent gast foerdermitglied",
);
static STATUS: Words =
    Words::new("status standing statut estado stato situation category kategorie mitgliedschaft membership mitgliedsart");
/// Parts of headings that can mean nothing but a status. A category or a type is often just a section.
static PLAIN_STATUS: Words = Words::new("status statut");
/// Words that make it a date.
static SINCE: Words = Words::new("date since changed datum seit depuis");
/// Standings that come with a vote, and so show what their column is about.
static CURRENT: Words = Words::new("active current aktiv aktives actif activo attivo actief");
static KIND: Words = Words::new("type state art typ class level group gruppe");
/// What a column can be about, other than membership.
static OTHER_TOPIC: Words = Words::new(
    "mail newsletter marketing sms payment invoice order ticket card licen lizenz insurance passport sepa mandat zahlung marital \
     familienstand spouse partner father mother gift dbs frist notice",
);
/// Parts of headings over a date or mark of leaving.
static LEAVING: Words = Words::new(
    "austritt ausgetreten ausgeschieden ausscheid kuendigung gekuendigt sterbe verstorben todes gestorben ausschluss abgang resign \
     terminat cancel deceased death leaving leaver expelled suspended inactive inaktiv lapsed archived ehemalig gesperrt deces \
     demission radiation fallec defunc decesso cessazione overle uitgeschreven uitschrijf opzeg avliden uttraede udmeld",
);
/// Whole headings of that kind, without the words in [`AROUND`].
static LEFT: Words = Words::new("left leave died dead exit former deleted disabled dod tod sortie depart baja");
/// Whole headings over the last day of a membership.
static UNTIL: Words = Words::new(
    "end ends ended until to expires expiry expiration expired validuntil validto paiduntil paidthrough ende bis gueltigbis ablauf \
     ablaufdatum enddatum endedatum mitgliedschaftsende fin einddatum",
);
static AROUND: Words = Words::new(
    "date on at year member membership club account flag datum am jahr mitglied mitgliedschaft fecha data adhesion y n yes ja nein",
);
/// Parts of headings over the right to vote.
static RIGHT: Words = Words::new(
    "stimmberecht wahlberecht stimmrecht wahlrecht votingright righttovote mayvote canvote droitdevote derechoavoto derechodevoto \
     dirittodivoto stemgerecht stemrecht roestraett stemmeret goodstanding",
);
/// Whole headings of that kind, without the words in [`AROUND`].
static ENTITLED: Words = Words::new(
    "eligible eligibility eligiblevote eligiblevoter eligibleforvoting votingeligible votingeligibility voteeligible votereligible \
     entitled entitledvote voting votingstatus vote votes voter stimme electeur votant active aktiv aktives actif activo attivo \
     actief enabled current",
);
static NEGATIONS: Words = Words::new("not non no nicht kein keine ohne sans");

/// How a column tells who should not vote.
#[derive(Debug, Clone, Copy)]
enum Reading {
    /// By a date or a mark.
    Leaving,
    /// By a date that has passed.
    Expiry,
    /// By this answer. With `is_ticked`, only those who may vote have any.
    Right { barring: bool, is_ticked: bool },
    /// By a word such as `lapsed`.
    Status,
    /// By a word that can mean nothing else.
    Remark,
}

pub(super) fn find(facts: &Facts<'_>) -> Vec<Finding> {
    let today = facts.now.and_then(today);
    let has_remarks = |field: Option<Field>| field.is_none_or(|field| !field.is_postal() && field != Field::Email);
    let columns = facts.grid.columns.iter().enumerate().filter(|(_, column)| has_remarks(column.field));
    columns.filter_map(|(at, column)| of_column(facts, at, column, today)).chain(sections(facts)).collect()
}

/// Whether the name of a sheet or a subheading says that those listed under it are gone.
pub(in crate::columns) fn is_about_former_members(title: &str) -> bool {
    let words = words(title);
    GONE.has_any(&words) || ENDED.has_any(&words) || LIMITED.has(&words.concat().replace("members", ""))
}

/// Whether a column's values may decide who votes. `values` counts them, unless they are too many to ask about. `named` are those in
/// the uploader's filters on it, which an earlier file may have had.
pub(super) fn is_status(column: &Column, values: impl FnOnce() -> Option<Vec<ValueCount>>, named: &[&str]) -> bool {
    // Most columns are ruled out by their heading, which saves counting. The answer stands for cells that say yes or no.
    if !matches!(reading(column, ["yes"].into_iter()), Some(Reading::Right { .. } | Reading::Status)) {
        return false;
    }
    let Some(values) = values() else { return false };
    let cells = values.iter().map(|count| count.value.as_str()).filter(|cell| !cell.is_empty());
    let (words, whole) = (words(&column.heading), plain(&column.heading));
    let is_plain = PLAIN_STATUS.is_part_of(&whole) || RIGHT.is_part_of(&whole) || words.iter().any(|word| word == "standing");
    let is_standing = |cell: &str| CURRENT.is(cell) || Reading::Status.judge(cell, None).is_some();
    match reading(column, cells.clone()) {
        // A 1 beside other numbers is no yes.
        Some(Reading::Right { .. }) => cells.clone().all(|cell| !is_digits(cell) || answer(cell).is_some()),
        Some(Reading::Status) if is_plain => !SINCE.has_any(&words),
        Some(Reading::Status) => cells.clone().any(is_standing) || named.iter().copied().any(is_standing),
        _ => false,
    }
}

fn of_column(facts: &Facts<'_>, at: usize, column: &Column, today: Option<Day>) -> Option<Finding> {
    let reading = reading(column, facts.cells(at))?;
    let status = facts.statuses.iter().find(|status| status.column == at);
    let mut verdicts = HashMap::new();
    let mut judge = |cell| match column.field {
        // In a name, only a mark counts: Dead and Ex are names somewhere.
        Some(_) => is_marked(cell).then_some(Kind::FormerMembers),
        None => *verdicts
            .entry(cell)
            .or_insert_with(|| reading.judge(cell, today).filter(|_| status.is_none_or(|status| !status.allows(cell)))),
    };
    let (rows, kinds): (Vec<Record<'_>>, Vec<Kind>) =
        facts.taken().filter(|row| row.has(at)).filter_map(|row| Some((row, judge(row.cell(at))?))).unzip();
    let kind = if kinds.contains(&Kind::NotEntitled) { Kind::NotEntitled } else { Kind::FormerMembers };
    let example = |row: &Record<'_>| match row.cell(at) {
        cell if cell.is_empty() || column.field.is_some() => caption(*row),
        cell => format!("{} ({})", caption(*row), clipped(cell)),
    };
    let found = Finding::about(kind, &column.name, &rows)?.with(examples(rows.iter().map(example)));
    let values: BTreeSet<&str> = rows.iter().map(|row| row.cell(at)).collect();
    // "Only where it is empty" also catches those who leave before the next import.
    let keep = matches!(reading, Reading::Leaving) && facts.cells(at).count() == rows.len();
    let values: Vec<String> = if keep { vec![String::new()] } else { values.into_iter().map(str::to_owned).collect() };
    let is_useful = rows.len() < facts.taken().count() && values.len() <= MAX_FILTER_VALUES;
    let filters = vec![RowFilter { column: column.name.clone(), values, keep }];
    Some(found.remedy(is_useful.then(|| ListChoices { filters, ..ListChoices::default() })))
}

/// `cells` are those that are not empty.
fn reading<'a>(column: &Column, cells: impl Iterator<Item = &'a str> + Clone) -> Option<Reading> {
    let (words, whole) = (words(&column.heading), plain(&column.heading));
    if column.field.is_some() {
        return Some(Reading::Remark);
    }
    if OTHER_TOPIC.is_part_of(&whole) {
        return None;
    }
    let core =
        |drops: &dyn Fn(&str) -> bool| words.iter().filter(|word| !drops(word) && !AROUND.has(word)).cloned().collect::<String>();
    let bare = core(&|word| PARTICLES.has(word));
    let is_negated =
        words.first().is_some_and(|word| NEGATIONS.has(word)) || ["nicht", "ineligible"].iter().any(|not| whole.starts_with(not));
    let is_right = RIGHT.is_part_of(&whole)
        || ENTITLED.has(&core(&|word| PARTICLES.has(word) || NEGATIONS.has(word)))
        || ["member", "ismember", "mitglied", "ineligible"].contains(&whole.as_str());
    let answers = || cells.clone().map(answer);
    Some(if is_right && answers().any(|answer| answer.is_some()) {
        Reading::Right { barring: is_negated, is_ticked: !is_negated && answers().all(|answer| answer == Some(true)) }
    } else if LEAVING.is_part_of(&whole) || LEFT.has(&bare) {
        Reading::Leaving
    } else if UNTIL.has(&core(&|word| word != "to" && PARTICLES.has(word))) {
        Reading::Expiry
    } else if is_right || STATUS.is_part_of(&whole) || KIND.has(&bare) || whole.is_empty() {
        Reading::Status
    } else {
        Reading::Remark
    })
}

impl Reading {
    fn judge(self, cell: &str, today: Option<Day>) -> Option<Kind> {
        if cell.len() > MAX_CELL_BYTES {
            return None;
        }
        let cell = if is_nothing(cell) { "" } else { cell };
        let is_gone = match self {
            Self::Leaving => match when(cell) {
                Some(When::Never) => false,
                Some(When::Between(earliest, _)) => today.is_none_or(|today| earliest <= today),
                None => answer(cell) == Some(true) || is_marked(cell) || has_letter(cell) && says_gone(cell, true),
            },
            Self::Expiry => match when(cell) {
                Some(When::Between(_, latest)) => today.is_some_and(|today| latest < today),
                _ => answer(cell) == Some(true),
            },
            Self::Right { barring, is_ticked } => {
                let is_barred = answer(cell) == Some(barring) || is_ticked && cell.is_empty() || LIMITED.is(cell);
                return is_barred.then_some(Kind::NotEntitled);
            }
            Self::Status if LIMITED.is(cell) || LIMITED.is(cell.to_lowercase().trim_end_matches("member")) => {
                return Some(Kind::NotEntitled);
            }
            Self::Status => is_marked(cell) || says_gone(cell, true),
            Self::Remark if has_letter(cell) && ["nichtstimmberechtigt", "nonvoting", "novote"].contains(&plain(cell).as_str()) => {
                return Some(Kind::NotEntitled);
            }
            Self::Remark => is_marked(cell) || has_letter(cell) && !cell.contains('@') && says_gone(cell, false),
        };
        is_gone.then_some(Kind::FormerMembers)
    }
}

/// Whether a cell says that the person is gone. In a remark it must be the first word: `wife died` is about somebody else.
fn says_gone(cell: &str, is_status: bool) -> bool {
    let words = words(cell);
    let mut letters = words.iter().filter(|word| has_letter(word));
    match is_status {
        true => {
            (GONE.has_any(&words) || ENDED.has_any(&words))
                && !NEGATIONS.has_any(&words)
                && !words.iter().any(|word| word == "president")
        }
        false => letters.next().is_some_and(|word| {
            GONE.has(word) || letters.next().is_none() && ["left", "inactive", "inaktiv"].contains(&word.as_str())
        }),
    }
}

/// Whether a name has a dagger, or a remark such as `(deceased)`.
fn is_marked(cell: &str) -> bool {
    cell.contains(['†', '✝']) || cell.split_once(['(', '[']).is_some_and(|(_, remark)| says_gone(remark, false))
}

/// The voters under a subheading such as `Former members`, or on a sheet of that name.
fn sections(facts: &Facts<'_>) -> Vec<Finding> {
    let (mut titles, mut rows) = (Vec::new(), Vec::new());
    for (part, sheet) in facts.grid.parts.iter().zip(facts.grid.read_sheets()) {
        let of_sheet = Some(sheet.sheet.name.clone()).filter(|name| is_about_former_members(name));
        let mut title = of_sheet.clone();
        for row in facts.grid.rows_of(part) {
            match facts.left_out[row.at] {
                Some(LeftOut::Subheading) => {
                    title = Some(caption(row)).filter(|text| is_about_former_members(text)).or(of_sheet.clone())
                }
                None if title.is_some() => {
                    titles.extend(title.clone().filter(|title| titles.last() != Some(title)));
                    rows.push(row);
                }
                _ => {}
            }
        }
    }
    Finding::about(Kind::FormerSection, &examples(titles), &rows)
        .map(|found| found.remedy(facts.skipping(&rows)))
        .into_iter()
        .collect()
}
