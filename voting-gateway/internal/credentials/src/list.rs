//! Reading and writing the lists of those who get a key.

use voting_api::{Ignored, ListFinding};
use voting_gateway_base::table::table;
use voting_gateway_mailings::mail::Recipient;

use super::error::ListError;
use voting_gateway_rolls::roll;

/// Returns voters who have nothing but a label: `0001`, `0002` and so on.
#[must_use]
pub fn numbered_voters(count: u32) -> Vec<Recipient> {
    (1..=count).map(|number| labelled(format!("{number:04}"))).collect()
}

/// Reads labels, one on each line, or a membership list with e-mail addresses. Member numbers become the labels; a list without
/// any is numbered.
///
/// # Errors
/// [`ListError`] naming the line.
pub fn read_voters(bytes: &[u8]) -> Result<Vec<Recipient>, ListError> {
    if let Some(text) = labels_of(bytes) {
        return Ok(text.lines().map(str::trim).filter(|line| !line.is_empty()).map(|label| labelled(label.to_owned())).collect());
    }
    let mut voters = Recipient::read_list(bytes).map_err(ListError::Lines)?;
    // Servers see the labels, so labels must not identify people.
    if voters.iter().all(|voter| voter.label.contains('@')) {
        for (number, voter) in (1u64..).zip(&mut voters) {
            voter.label = format!("{number:04}");
        }
    }
    match voters.iter().find(|voter| voter.label.contains('@')) {
        Some(voter) => Err(ListError::NoNumber { line: voter.line }),
        None => Ok(voters),
    }
}

/// Returns a sentence for each thing that [`read_voters`] leaves out of a membership list, or that may be wrong with it.
#[must_use]
pub fn notes_on_voters(bytes: &[u8]) -> Vec<String> {
    let list = roll::parse(bytes, &roll::ParseOptions::default()).ok().filter(|_| labels_of(bytes).is_none());
    let matters = |finding: &ListFinding| {
        finding.is_warning && !finding.code.starts_with("weights_") || finding.count > 0 && !finding.is_warning
    };
    list.iter().flat_map(|list| list.findings()).filter(matters).map(|finding| finding.message).collect()
}

/// Names the rows, columns and sheets of a membership list that are not read, if there are any.
#[must_use]
pub fn ignored_in_list(bytes: &[u8]) -> Option<Ignored> {
    roll::parse(bytes, &roll::ParseOptions::default()).ok().filter(|_| labels_of(bytes).is_none())?.ignored()
}

/// The text of a file that has only labels.
fn labels_of(bytes: &[u8]) -> Option<&str> {
    std::str::from_utf8(bytes).ok().filter(|text| !text.contains('@'))
}

fn labelled(label: String) -> Recipient {
    Recipient { label, ..Recipient::default() }
}

/// Formats the voters as CSV that [`Recipient::read_list`] can read back.
pub(super) fn list_of(voters: &[Recipient]) -> String {
    let row = |(number, voter): (usize, &Recipient)| {
        let Recipient { label, name, address, language, postal, .. } = voter.clone();
        let [address, language, postal] = [address, language, postal].map(Option::unwrap_or_default);
        [label, name, address, language, postal, format!("{number:04}.key")]
    };
    table(["label", "name", "email", "language", "postal_address", "file"], (1..).zip(voters).map(row))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_column_that_is_not_read_is_named() {
        let ignored = ignored_in_list(b"email,name,Boat\nann@example.org,Ann Lee,Swift\n").unwrap();
        assert_eq!(ignored.columns.iter().map(|column| column.name.as_str()).collect::<Vec<_>>(), ["Boat"]);
        assert_eq!(ignored_in_list(b"17\n18\n"), None);
    }

    #[test]
    fn what_is_kept_of_voters_is_read_again() {
        let ann = Recipient {
            line: 2,
            label: "17".to_owned(),
            name: "=Lee, \"Ann\"".to_owned(),
            address: Some("ann@example.org".to_owned()),
            language: Some("de".to_owned()),
            postal: Some("1 High Street\nExample".to_owned()),
        };
        let ben = Recipient { line: 4, label: "0018".to_owned(), name: "Ben".to_owned(), ..Recipient::default() };
        let voters = vec![ann, ben];
        assert_eq!(Recipient::read_list(list_of(&voters).as_bytes()).unwrap(), voters);
    }
}
