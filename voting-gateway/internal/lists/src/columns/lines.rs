//! Reads a list as people type it: one name or email address on each line.
//!
//! A table identifies its voters by number or address. Here a bare name is its voter's label, so nobody may be listed twice.

use voting_api::MemberDetails;

use super::headings::Field;
use super::parsed::ParsedList;
use super::rows::{Collector, one_line};
use super::typed::read_member;

/// A text with one of these is a table, or no text at all.
const TABLE_MARKS: [char; 5] = [',', ';', '\t', '"', '\0'];

/// A list with one person on each line.
pub struct PlainList {
    pub people: ParsedList,
    /// The line and the text of a heading such as `Name`, which is left out.
    pub heading: Option<(u64, String)>,
    /// The same people as a table.
    pub table: String,
}

/// Returns `None` for what [`read`](super::read()) should have: a table, or a column that is headed as numbers or addresses.
pub fn read_lines(bytes: &[u8]) -> Option<PlainList> {
    let text = std::str::from_utf8(bytes).ok()?;
    if text.contains(TABLE_MARKS) {
        return None;
    }
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let mut lines = (1_u64..).zip(text.split(['\n', '\r']).map(one_line)).filter(|(_, person)| !person.is_empty()).peekable();
    let first = lines.peek().filter(|(_, first)| !first.contains('@')).and_then(|(_, first)| Field::of_heading(first));
    let heading = match first.map(Field::name) {
        Some("number" | "email") => return None,
        Some(_) => lines.next(),
        None => None,
    };
    let mut collector = Collector::default();
    let mut rows = vec!["Member number\tName\tEmail".to_owned()];
    for (line, person) in lines {
        let details = if person.contains('@') {
            rows.push(format!("\t\t{person}"));
            MemberDetails::default().with_email(person)
        } else {
            rows.push(format!("{person}\t{person}\t"));
            MemberDetails::named(person.clone()).with_number(person)
        };
        collector.take(read_member(line, &details), false);
    }
    Some(PlainList { people: ParsedList::of(collector), heading, table: rows.join("\n") })
}

/// Returns the first line of a text that keeps it from being read as one person on each line.
pub fn first_table_line(bytes: &[u8]) -> Option<u64> {
    let text = std::str::from_utf8(bytes).ok().filter(|text| !text.contains('\0'))?.replace("\r\n", "\n");
    (1..).zip(text.split(['\n', '\r'])).find(|(_, line)| line.contains(TABLE_MARKS)).map(|(number, _)| number)
}

/// Returns a line that makes a table of what is mostly one person on each line, as `Cem Oz, Jr.` does.
pub fn stray_table_line(bytes: &[u8]) -> Option<u64> {
    let text = std::str::from_utf8(bytes).ok().filter(|text| !text.contains('\0'))?.replace("\r\n", "\n");
    let mut stray = None;
    let mut marked = 0_usize;
    let mut plain = 0_usize;
    for (number, line) in (1..).zip(text.trim_start_matches('\u{feff}').split(['\n', '\r'])) {
        let mut headings = line.split(TABLE_MARKS).filter(|cell| !cell.contains('@')).filter_map(Field::of_heading);
        if headings.any(|field| matches!(field.name(), "number" | "email")) {
            return None;
        }
        if !line.contains(TABLE_MARKS) {
            plain += usize::from(!line.trim().is_empty());
            continue;
        }
        marked += 1;
        // Beside an address, the table's reader knows what a comma means.
        if stray.is_none() && !line.contains('@') && line.contains(char::is_alphabetic) {
            stray = Some(number);
        }
    }
    if plain > marked { stray } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(list: &PlainList) -> Vec<&str> {
        list.people.list.voters.iter().map(|voter| voter.label.as_str()).collect()
    }

    #[test]
    fn every_line_is_a_person_or_an_issue() {
        let list = read_lines("\u{feff}Ann  Lee\r\n\r\nben@example.org\nCem <cem@example.org>\nAnn Lee\ndan@".as_bytes()).unwrap();
        assert_eq!(labels(&list), ["Ann Lee", "ben@example.org", "cem@example.org"]);
        assert_eq!(list.people.issues.iter().map(|issue| issue.line).collect::<Vec<_>>(), [5, 6]);
    }

    #[test]
    fn a_comma_among_plain_names_is_told_from_a_table() {
        assert_eq!(stray_table_line(b"Oz, Jr.\nAnn\nben@example.org"), Some(1));
        assert_eq!(stray_table_line(b"Ann\nOz, Jr.\nLee, Ann\nben@example.org\ncem@example.org"), Some(2));
        for table in ["Member number\n1\n2\n\"x4\"\n5", "Club\nMay\nBy post\nName,Email\nAnn,ann@example.org", "1,Ann\n2,Ben"] {
            assert_eq!(stray_table_line(table.as_bytes()), None, "{table}");
        }
    }

    #[test]
    fn headings_and_tables_are_not_taken_for_people() {
        let list = read_lines(b"Name\nAnn").unwrap();
        assert_eq!(labels(&list), ["Ann"]);
        assert_eq!(list.heading, Some((1, "Name".to_owned())));
        assert_eq!(labels(&read_lines(b"First name\nAnn").unwrap()), ["Ann"]);
        assert!(read_lines(b"Email\nann@example.org").is_none());
        assert!(read_lines(b"Ann, Ben, Cem").is_none());
    }
}
