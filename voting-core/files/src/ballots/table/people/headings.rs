//! The columns that say who a person is and where they stand, in tables of totals and of labels alike.

use std::collections::BTreeMap;

use super::super::cells::whole;
use super::super::sheet::is_fence;
use super::super::vocabulary::{OUTCOMES, folded, is_share_word, rank_in_words};
use crate::ballots::ReadError;
use crate::ballots::words::has_word;
use crate::blt::clip;
use crate::table::{Row, Table};

/// Most columns of a table of people or labels. Each is looked at in every row, however short the rows are.
pub(crate) const MAX_COLUMNS: usize = 100;
/// The rows among which the headings are looked for.
pub(crate) const MAX_TITLE_ROWS: usize = 20;
/// Headings above the names of lists, folded.
const LISTS: [&str; 16] = [
    "list",
    "lists",
    "party list",
    "party",
    "parties",
    "slate",
    "liste",
    "partei",
    "wahlvorschlag",
    "parti",
    "lista",
    "partido",
    "party name",
    "list name",
    "lijst",
    "partij",
];
/// Headings above people's names, folded, the most telling first.
const PEOPLE: [&str; 20] = [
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
    "kandidaat",
    "full name",
    "name",
    "names",
    "nom",
    "nombre",
    "option",
    "person",
];

/// These and the following are folded, and have no spaces.
const GIVEN_NAMES: [&str; 8] = ["firstname", "firstnames", "givenname", "forename", "vorname", "vornamen", "prénom", "nombre"];
const FAMILY_NAMES: [&str; 9] =
    ["lastname", "familyname", "surname", "nachname", "familienname", "name", "nom", "apellido", "apellidos"];
const POSITIONS: [&str; 12] = [
    "listposition",
    "positiononlist",
    "placeonlist",
    "listplace",
    "listrank",
    "listorder",
    "listenplatz",
    "listenposition",
    "position",
    "pos",
    "posición",
    "platz",
];
/// What tells two people of one name apart, beside their positions.
const IDENTITIES: [&str; 10] = [
    "candidateid",
    "candidatenumber",
    "candidateno",
    "kandidatennummer",
    "born",
    "dateofbirth",
    "yearofbirth",
    "jahrgang",
    "geburtsjahr",
    "suffix",
];
/// Words in the heading of a column of polling stations.
const STATIONS: [&str; 8] = ["station", "precinct", "polling", "wahllokal", "wahlbezirk", "stimmbezirk", "bureau", "mesa"];
/// Words in the heading of other places where votes are cast, and of ways of voting.
const PLACES: &str = "stations precincts ward district county constituency division box booth batch tabulator machine table place \
    location site venue centre center method channel mode source sprengel urne wahlart briefwahl tisch circonscription \
    canton kanton bundesland distrito urna casilla colegio circunscripción seggio sezione stembureau seção";
/// Words for a place that could also be where a candidate belongs.
const HOMES: &str = "branch chapter region area zone section department unit campus school faculty building room hall town city \
    village parish borough municipality state province country ort stadt gemeinde land standort abteilung sektion commune ville \
    région département municipio provincia sección comune gemeente";
/// Headings of columns that differ from row to row without saying where the votes were cast. The first is that of `#`.
const ROW_DETAILS: [&str; 18] = [
    "",
    "note",
    "notes",
    "comment",
    "comments",
    "remark",
    "remarks",
    "bemerkung",
    "status",
    "id",
    "no",
    "nr",
    "number",
    "row",
    "line",
    "index",
    "rank",
    "rang",
];

/// Whether a heading announces such a detail.
pub(in crate::ballots::table) fn is_a_row_detail(heading: &str) -> bool {
    let text = folded(heading);
    !heading.is_empty() && (ROW_DETAILS.contains(&text.as_str()) || OUTCOMES.contains(&text.as_str()) || is_share_word(&text))
}

/// Whether a heading says where or how votes were cast.
pub(in crate::ballots::table) fn names_a_place(heading: &str) -> bool {
    let text = folded(heading);
    // `PrecinctName` and `Gemeindename` are single words.
    let text = text.trim_end_matches("name").trim_end_matches("id").trim_end();
    let is_compound =
        ["bezirk", "kreis", "lokal", "vote type", "ballot type", "counting group"].iter().any(|end| text.ends_with(end));
    is_compound || has_word(text, PLACES) || names_a_station(text) || may_name_a_home(text)
}

/// Whether such a heading could also say where a candidate belongs.
pub(in crate::ballots::table) fn may_name_a_home(heading: &str) -> bool {
    has_word(&folded(heading), HOMES)
}

/// Whether a heading speaks of polling stations.
pub(in crate::ballots::table) fn names_a_station(heading: &str) -> bool {
    folded(heading).split(' ').any(|word| STATIONS.contains(&word))
}

/// Whether a heading announces a person's position, number or date of birth.
pub(in crate::ballots::table) fn describes_a_person(heading: &str) -> bool {
    is_among(heading, &POSITIONS) || is_among(heading, &IDENTITIES)
}

/// Whether a heading announces people's names.
pub(crate) fn names_a_person(heading: &str) -> bool {
    PEOPLE.contains(&folded(heading).as_str())
}

/// Whether a heading announces family names.
pub(in crate::ballots::table) fn names_a_family(heading: &str) -> bool {
    is_among(heading, &FAMILY_NAMES)
}

/// Whether a heading announces given, family or whole names.
pub(in crate::ballots::table) fn names_part_of_a_name(heading: &str) -> bool {
    names_a_person(heading) || names_a_family(heading) || is_among(heading, &GIVEN_NAMES)
}

/// Whether a column says how many candidates each list has, rather than who they are.
pub(super) fn counts_people(head: Row<'_>, table: &Table, column: usize) -> bool {
    let mut below = table.rows().filter(|row| row.line() > head.line());
    is_among(head.cell(column), &["candidates", "kandidierende"])
        && below.all(|row| !row.cell(column).contains(char::is_alphabetic))
}

/// Returns the column whose heading announces people's names.
fn person_column(head: Row<'_>) -> Option<usize> {
    let headings: Vec<String> = head.cells().map(folded).collect();
    PEOPLE.iter().find_map(|word| headings.iter().position(|heading| heading == word))
}

/// Whether a heading announces the names of lists.
pub(in crate::ballots::table) fn names_a_list(heading: &str) -> bool {
    LISTS.contains(&folded(heading).as_str())
}

/// Whether two headings announce a given name and a family name.
pub(in crate::ballots::table) fn are_parts_of_a_name(given: &str, family: &str) -> bool {
    is_among(given, &GIVEN_NAMES) && is_among(family, &FAMILY_NAMES)
}

fn is_among(heading: &str, words: &[&str]) -> bool {
    words.contains(&folded(heading).replace(' ', "").as_str())
}

/// Returns the first column under the earliest of these headings.
fn find(head: Row<'_>, words: &[&str]) -> Option<usize> {
    words.iter().find_map(|word| head.cells().position(|heading| is_among(heading, &[word])))
}

/// Returns the column with people's names, or those with their given and family names. There may be none.
pub(crate) fn name_columns(head: Row<'_>, table: &Table) -> Vec<usize> {
    let below = || table.rows().filter(|row| row.line() > head.line() && !is_fence(row.cell(0)));
    if let (Some(given), Some(family), None) = (find(head, &GIVEN_NAMES), find(head, &FAMILY_NAMES), find(head, &["candidate"])) {
        // `Name` may hold family names or whole ones, and `Nombre` is also French for a number.
        let are_whole = below().all(|row| row.cell(family).contains(row.cell(given)));
        let are_numbers = below().any(|row| whole(row.cell(given)).is_some());
        if !are_numbers {
            return if are_whole { vec![person_column(head).unwrap_or(family)] } else { vec![given, family] };
        }
    }
    Vec::from_iter(person_column(head).or_else(|| find(head, &FAMILY_NAMES)))
}

/// Returns the column of lists. `label` is a further heading for it.
pub(crate) fn list_column(head: Row<'_>, label: &str) -> Option<usize> {
    head.cells().position(|heading| folded(heading) == folded(label)).or_else(|| head.cells().position(names_a_list))
}

/// Returns the column with each person's place on their list. Without numbers, `Position` is a job.
pub(crate) fn position_column(head: Row<'_>, rows: &[Row<'_>]) -> Option<usize> {
    let column = find(head, &POSITIONS)?;
    let may_be_a_job = !folded(head.cell(column)).contains("list");
    let is_position = |cell: &str| if may_be_a_job { position_in(cell).is_some() } else { cell.contains(char::is_alphanumeric) };
    rows.iter().any(|row| is_position(row.cell(column))).then_some(column)
}

/// Parses a position: `1`, `1.` or `1st`.
pub(crate) fn position_in(cell: &str) -> Option<u64> {
    whole(cell.strip_suffix('.').unwrap_or(cell)).or_else(|| rank_in_words(cell))
}

/// Returns a column that tells namesakes apart.
pub(super) fn identity_column(head: Row<'_>, rows: &[Row<'_>]) -> Option<usize> {
    position_column(head, rows).or_else(|| find(head, &IDENTITIES))
}

/// Says so if [`by_position`] has changed the order of the rows.
pub(crate) fn note_on_order(head: Row<'_>, rows: &[Row<'_>], order: &[usize]) -> Option<String> {
    if order.is_sorted() {
        return None;
    }
    let heading = clip(head.cell(position_column(head, rows)?));
    Some(format!("`{heading}` is read as the order of each list, which differs from the order of the rows"))
}

/// Returns the indices of `rows`, which have a person each, with every list in the order of its positions. The lists stay where they
/// are, because their own order can decide a lot.
pub(crate) fn by_position(head: Row<'_>, rows: &[Row<'_>], list: Option<usize>) -> Result<Vec<usize>, ReadError> {
    let mut order: Vec<usize> = (0..rows.len()).collect();
    let Some(column) = position_column(head, rows) else { return Ok(order) };
    let heading = clip(head.cell(column));
    let mut lists = BTreeMap::<String, Vec<(u64, usize)>>::new();
    for (at, row) in rows.iter().enumerate() {
        let name = list.map(|list| folded(row.cell(list)));
        if name.as_deref() == Some("") {
            continue; // on no list
        }
        let Some(position) = position_in(row.cell(column)) else {
            return Err(ReadError::wrong(
                row.line(),
                format_args!("`{heading}` gives the order of the list, so this row needs a number there"),
            ));
        };
        let people = lists.entry(name.unwrap_or_default()).or_default();
        if let Some((_, other)) = people.iter().find(|(taken, _)| list.is_some() && *taken == position) {
            let what = format_args!("`{heading}` is {position} here and in line {}, on the same list", rows[*other].line());
            return Err(ReadError::wrong(row.line(), what));
        }
        people.push((position, at));
    }
    for people in lists.into_values() {
        let mut sorted = people.clone();
        sorted.sort_unstable();
        for ((_, slot), (_, at)) in people.into_iter().zip(sorted) {
            order[slot] = at;
        }
    }
    Ok(order)
}
