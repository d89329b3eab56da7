//! Leaves out the rows of a roll call whose members did not vote. As blank ballots, they would count towards a quorum.

use super::account::Account;
use super::cells::{Mark, mark};
use super::plan::{Layout, Plan};
use super::sheet::{Row, Sheet};
use super::vocabulary::{folded, says_absent};
use crate::ballots::answers::side;
use crate::ballots::words::has_word;
use crate::ballots::{ReadError, ReadOptions};
use crate::blt::clip;

/// The headings of a column in which those who took part are ticked.
const PRESENT: [&str; 7] = ["present", "attended", "attending", "attendance", "anwesend", "présent", "presente"];
/// Words in the heading of a column that says who voted for an absent member.
const PROXY: &str = "proxy proxies represented vollmacht vertreten vertretung bevollmächtigter pouvoir procuration mandataire";
/// The other words of such a heading. With any further one, as in `Allow proxy voting`, it may be a question.
const FILLERS: &str = "by for given held holder form vote per durch par";
/// The headings of a column in which those who took part from afar are ticked.
const REMOTE: &str = "online remote zoom virtual";
/// Why somebody stayed away, as a register says it.
const EXCUSES: &str = "ill sick away holiday krank urlaub malade";
/// What people write into a cell that does not apply, folded.
const NOBODY: [&str; 7] = ["none", "nobody", "n a", "na", "keine", "niemand", "aucun"];

/// A column that has neither votes nor voters, and so may say who was absent.
struct OtherColumn<'a> {
    at: usize,
    heading: &'a str,
    kind: Kind,
    /// Whether voters have `P`. Only then is `A` known to mean absent, rather than "attended" or "anwesend".
    has_letters: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    TicksAbsent,
    TicksPresent,
    /// A column such as `Present` that notes only the exceptions.
    Exceptions,
    /// It shows that somebody took part without being in the room: by proxy, or online.
    Proxy,
    Unknown,
}

/// Skips the rows that another column shows to be absent members'. With a list of candidates, it also skips those that vote for
/// `Absent`; without one, that may be an answer, and is left to the count.
pub(super) fn skip(sheet: &mut Sheet<'_, '_>, plan: &Plan, options: &ReadOptions, account: &mut Account) -> Result<(), ReadError> {
    let votes = columns_of_votes(plan, options, account);
    let others = other_columns(sheet, plan, &votes)?;
    let checks_choices = !options.candidates.is_empty() && may_choose_absent(&plan.layout);
    if others.is_empty() && !checks_choices {
        return Ok(());
    }
    let mut first = None;
    let mut doubt = None;
    sheet.rows(&mut |row| {
        if row.line <= plan.head_line {
            return Ok(true);
        }
        let choice = if checks_choices { only_choice(row, &plan.layout) } else { "" };
        let sign = if says_absent(choice) && !account.is_listed(choice) {
            Some(format!("says `{}`", clip(choice)))
        } else {
            sign_beside_votes(row, &votes, &others)
        };
        if let Some(sign) = sign {
            account.skip_row(row.line);
            first.get_or_insert(sign);
        } else if doubt.is_none() {
            doubt = doubt_on(row, &votes, &others);
        }
        Ok(true)
    })?;
    if let Some(sign) = first {
        account.remark(format!("a row that {sign} is no ballot, and does not count towards the turnout"));
        account.use_columns(|at, _| others.iter().any(|column| column.at == at && column.kind != Kind::Unknown));
    }
    if let Some(doubt) = doubt {
        account.remark(doubt);
    }
    Ok(())
}

/// Marks under `Present` or `Paid` look like a candidate's. They are no votes if the user's list or the rest of the table says so.
fn columns_of_votes(plan: &Plan, options: &ReadOptions, account: &Account) -> Layout {
    let mut layout = plan.layout.clone();
    if let Layout::Candidates(columns) = &mut layout {
        columns.retain(|column| if options.candidates.is_empty() { !column.is_doubtful } else { account.is_listed(&column.name) });
    }
    layout
}

/// Whether a heading says nothing but who took part, as `Present`, `Absent` and `Proxy` do.
pub(super) fn names_a_roll_call(heading: &str) -> bool {
    let kind = kind_of(heading);
    let has_no_other_word =
        folded(heading).split(' ').all(|word| [PROXY, REMOTE, FILLERS].iter().any(|words| has_word(word, words)));
    kind != Kind::Unknown && (kind != Kind::Proxy || has_no_other_word)
}

pub(super) fn names_attendance(heading: &str) -> bool {
    kind_of(heading) == Kind::TicksPresent
}

pub(super) fn names_remote_attendance(heading: &str) -> bool {
    is_one_of(&folded(heading), REMOTE)
}

fn is_one_of(text: &str, words: &str) -> bool {
    words.split(' ').any(|word| word == text)
}

fn kind_of(heading: &str) -> Kind {
    let text = folded(heading);
    if says_absent(heading) {
        Kind::TicksAbsent
    } else if has_word(&text, PROXY) || names_remote_attendance(heading) {
        Kind::Proxy
    } else if PRESENT.contains(&text.as_str()) {
        Kind::TicksPresent
    } else {
        Kind::Unknown
    }
}

fn other_columns<'a>(sheet: &mut Sheet<'_, '_>, plan: &'a Plan, votes: &Layout) -> Result<Vec<OtherColumn<'a>>, ReadError> {
    let mut others = Vec::new();
    let mut has_present = false;
    let has_proxies = plan.headings.iter().any(|heading| has_word(&folded(heading), PROXY));
    for (at, heading) in plan.headings.iter().enumerate() {
        if votes.uses(at) || plan.weight == Some(at) || plan.voters.contains(&at) {
            continue;
        }
        let mut column = OtherColumn { at, heading, kind: kind_of(heading), has_letters: false };
        // On its own, `In person` may be the option of a poll.
        if has_proxies && folded(heading) == "in person" {
            column.kind = Kind::TicksPresent;
        }
        if column.kind == Kind::TicksPresent {
            if has_present {
                column.kind = Kind::Unknown;
            } else {
                examine_register(sheet, plan.head_line, votes, &mut column)?;
            }
            has_present = true;
        }
        others.push(column);
    }
    Ok(others)
}

/// Finds out how a column such as `Present` is filled in. Other text serves as a tick only if most voters have some; a lone `Late`
/// does not.
fn examine_register(
    sheet: &mut Sheet<'_, '_>,
    head_line: u64,
    votes: &Layout,
    column: &mut OtherColumn<'_>,
) -> Result<(), ReadError> {
    let mut has_tick = false;
    let mut voters = 0_u64;
    let mut with_text = 0_u64;
    sheet.rows(&mut |row| {
        if row.line > head_line && has_vote(row, votes, false) {
            let cell = row.cell(column.at);
            has_tick |= column.says_present(cell);
            column.has_letters |= cell.eq_ignore_ascii_case("p");
            voters += 1;
            with_text += u64::from(says_yes(cell));
        }
        Ok(true)
    })?;
    if !has_tick && with_text <= voters / 2 {
        column.kind = Kind::Exceptions;
    }
    Ok(())
}

impl OtherColumn<'_> {
    const fn is_register(&self) -> bool {
        matches!(self.kind, Kind::TicksPresent | Kind::Exceptions)
    }

    fn says_present(&self, cell: &str) -> bool {
        is_ticked(cell) || PRESENT.contains(&folded(cell).as_str()) || (self.has_letters && cell.eq_ignore_ascii_case("p"))
    }

    fn says_absent(&self, cell: &str) -> bool {
        let is_excuse = self.is_register() && is_one_of(&folded(cell), EXCUSES);
        says_absent(cell) || is_excuse || (self.has_letters && cell.eq_ignore_ascii_case("a"))
    }
}

/// Returns a note on a row without a vote that is kept only because of a text, which could just as well be an excuse.
fn doubt_on(row: &Row, votes: &Layout, others: &[OtherColumn<'_>]) -> Option<String> {
    let column = others.iter().find(|column| column.is_register())?;
    let cell = row.cell(column.at);
    if !says_yes(cell) || column.says_absent(cell) || column.says_present(cell) || has_vote(row, votes, false) {
        return None;
    }
    Some(format!(
        "line {}: a row that says `{}` under `{}` and has no vote is counted as a blank ballot; delete such rows if those members \
         were absent",
        row.line,
        clip(cell),
        clip(column.heading)
    ))
}

fn may_choose_absent(layout: &Layout) -> bool {
    match layout {
        Layout::Candidates(columns) => columns.iter().any(|column| says_absent(&column.name)),
        Layout::Ranks(_) => true,
        _ => layout.only_column().is_some(),
    }
}

/// Says what shows that a row without a vote is an absent member's. One with a vote stays, because a proxy may have cast it.
fn sign_beside_votes(row: &Row, layout: &Layout, others: &[OtherColumn<'_>]) -> Option<String> {
    let has_tick = |column: &&OtherColumn<'_>| column.kind == Kind::TicksAbsent && is_ticked(row.cell(column.at));
    let ticked = others.iter().find(has_tick);
    if has_vote(row, layout, ticked.is_some()) || row.width() == 0 {
        return None;
    }
    if others.iter().any(|column| column.kind == Kind::Proxy && says_yes(row.cell(column.at))) {
        return None;
    }
    if let Some(column) = ticked {
        return Some(format!("has a tick under `{}` and no vote", clip(column.heading)));
    }
    // Any other column may be another question, on which a member who was present did not vote.
    if others.iter().any(|column| column.kind == Kind::TicksPresent && column.says_present(row.cell(column.at))) {
        return None;
    }
    for column in others {
        let cell = row.cell(column.at);
        if column.says_absent(cell) {
            return Some(format!("says `{}` and has no vote", clip(cell)));
        }
        let says_no = column.kind == Kind::Exceptions && side(cell).is_some() && !is_marked(cell);
        if says_no || (column.kind == Kind::TicksPresent && is_as_if_empty(cell)) {
            return Some(format!("has neither a vote nor a tick under `{}`", clip(column.heading)));
        }
    }
    None
}

/// A `No` may be a vote against. If `Absent` is one of the boxes, though, it only stands for an empty one, as `FALSE` always does.
fn has_vote(row: &Row, layout: &Layout, has_box_for_absent: bool) -> bool {
    let Layout::Candidates(columns) = layout else {
        return row.cells().enumerate().any(|(at, cell)| !matches!(cell, "" | "-" | "–" | "—") && layout.uses(at));
    };
    let is_against = |cell: &str| !has_box_for_absent && side(cell).is_some() && cell != "0" && !cell.eq_ignore_ascii_case("false");
    columns.iter().map(|column| row.cell(column.at)).any(|cell| is_marked(cell) || is_against(cell))
}

/// Whether a cell has a tick, or a text that serves as one: a name, initials, a time.
fn says_yes(cell: &str) -> bool {
    !is_as_if_empty(cell) && mark(cell) != Mark::NoOpinion && !says_absent(cell)
}

fn is_as_if_empty(cell: &str) -> bool {
    !is_marked(cell) || NOBODY.contains(&folded(cell).as_str())
}

fn is_ticked(cell: &str) -> bool {
    matches!(mark(cell), Mark::Tick | Mark::Number(1))
}

fn is_marked(cell: &str) -> bool {
    !matches!(mark(cell), Mark::Nothing | Mark::Number(0))
}

/// Returns the one name that a row has or marks. It is empty if there is none.
fn only_choice<'a>(row: &'a Row, layout: &'a Layout) -> &'a str {
    if let Layout::Ranks(columns) = layout {
        let mut names = columns.iter().map(|column| row.cell(*column)).filter(|name| !name.is_empty());
        let first = names.next().unwrap_or_default();
        return if names.all(|name| name == first) { first } else { "" };
    }
    let Layout::Candidates(columns) = layout else { return layout.only_column().map_or("", |column| row.cell(column)) };
    let mut marked = columns.iter().filter(|column| is_marked(row.cell(column.at)));
    match (marked.next(), marked.next()) {
        (Some(column), None) => &column.name,
        _ => "",
    }
}
