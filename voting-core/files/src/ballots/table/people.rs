//! Tables with a row for each person on a list, and their total of votes: `list;candidate;votes`.

use super::vocabulary::folded;
use crate::table::Row;

/// Headings above people's names, folded, the most telling first.
const PEOPLE: [&str; 19] = [
    "candidate",
    "candidate name",
    "candidates",
    "nominee",
    "kandidat",
    "kandidatin",
    "kandidat in",
    "kandidierende",
    "bewerber",
    "candidat",
    "candidato",
    "candidata",
    "full name",
    "name",
    "names",
    "nom",
    "nombre",
    "option",
    "person",
];

/// Whether a heading announces people's names.
pub(crate) fn names_a_person(heading: &str) -> bool {
    PEOPLE.contains(&folded(heading).as_str())
}

/// Returns the column whose heading announces people's names.
pub(crate) fn person_column(head: Row<'_>) -> Option<usize> {
    let headings: Vec<String> = head.cells().map(folded).collect();
    PEOPLE.iter().find_map(|word| headings.iter().position(|heading| heading == word))
}
