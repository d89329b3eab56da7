//! Writes the attendance sheet.

use std::collections::BTreeMap;

use voting_api::full::MeetingMember;
use voting_api::{ListedHolder, Presence, Scale, StepChange};
use voting_gateway_base::table::table;

/// The columns that every sheet has. Programs know them by their position.
const USUAL_COLUMNS: usize = 9;
/// The columns of a longer sheet, if there was one sitting.
const LONG_COLUMNS: usize = 12;
const HEADINGS: [&str; 13] = [
    "label",
    "name",
    "weight",
    "status",
    "arrived",
    "left",
    "holder",
    "holder_name",
    "proxies_held",
    "attended",
    "all_holders",
    "role",
    "by_sitting",
];

/// Formats the attendance sheet as CSV. It has the last four columns only if they say more than the others.
pub fn sheet(people: Vec<MeetingMember>, by_sitting: &BTreeMap<String, Vec<Presence>>, scale: Scale) -> String {
    let is_long = people.iter().any(needs_more_columns);
    let rows = people.into_iter().map(|person| row(person, by_sitting, scale));
    let text = match (by_sitting.is_empty(), is_long) {
        (false, _) => table(HEADINGS, rows),
        (true, true) => table::<LONG_COLUMNS>(first(HEADINGS), rows.map(first::<String, LONG_COLUMNS>)),
        (true, false) => table::<USUAL_COLUMNS>(first(HEADINGS), rows.map(first::<String, USUAL_COLUMNS>)),
    };
    // Without the byte order mark, Excel garbles names that are not ASCII.
    format!("\u{feff}{text}")
}

fn first<T: Default, const N: usize>(mut cells: [T; HEADINGS.len()]) -> [T; N] {
    std::array::from_fn(|at| std::mem::take(&mut cells[at]))
}

fn needs_more_columns(person: &MeetingMember) -> bool {
    let is_current = |holder: &ListedHolder| person.holder.as_ref().is_some_and(|current| current.label == holder.label);
    person.representative.is_some()
        || person.attended.is_some_and(|attended| attended != person.status)
        || person.holders.iter().any(|holder| holder.granted_at.is_some() || !is_current(holder))
}

fn row(person: MeetingMember, by_sitting: &BTreeMap<String, Vec<Presence>>, scale: Scale) -> [String; HEADINGS.len()] {
    let sittings = (1_usize..).zip(by_sitting.get(&person.label).into_iter().flatten());
    let sittings = sittings.map(|(number, presence)| format!("{number}: {}", word(*presence))).collect::<Vec<_>>().join(" | ");
    let times = |change: StepChange| {
        let times = person.steps.iter().filter(|step| step.change == change).map(|step| step.at.as_str());
        times.collect::<Vec<_>>().join(" ")
    };
    let (arrived, left) = (times(StepChange::Arrive), times(StepChange::Leave));
    let (attended, holds) = (word(person.attended.unwrap_or(person.status)), person.holds.to_string());
    // Whoever counts the rows by their status, or adds up the weights, must get only members.
    let (weight, status, role) = match person.representative {
        Some(_) => (String::new(), String::new(), "representative"),
        None => (scale.format(person.weight), word(person.status), "member"),
    };
    let all_holders = person.holders.iter().map(holder_text).collect::<Vec<_>>().join(" | ");
    let (holder, holder_name) = person.holder.map(|holder| (holder.label, holder.name)).unwrap_or_default();
    [
        person.label,
        person.name,
        weight,
        status,
        arrived,
        left,
        holder,
        holder_name,
        holds,
        attended,
        all_holders,
        role.to_owned(),
        sittings,
    ]
}

fn word(presence: Presence) -> String {
    let word = match presence {
        Presence::Present => "present",
        Presence::Represented => "represented",
        Presence::Absent => "absent",
    };
    word.to_owned()
}

/// `Ivo Marsh (2) from … until …`
fn holder_text(holder: &ListedHolder) -> String {
    let mut text = if holder.name.is_empty() { holder.label.clone() } else { format!("{} ({})", holder.name, holder.label) };
    let end = if holder.declined.is_some() { "declined" } else { "until" };
    for (word, at) in [("from", &holder.granted_at), (end, &holder.ended_at)] {
        if let Some(at) = at {
            text = format!("{text} {word} {at}");
        }
    }
    if holder.declined.is_some() && holder.ended_at.is_none() { format!("{text} declined") } else { text }
}
