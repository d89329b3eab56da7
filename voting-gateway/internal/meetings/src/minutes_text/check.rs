//! Checks the secretary's text, and brings it into the form that is stored.

use std::collections::BTreeSet;

use voting_api::MinutesText;
use voting_api::codes::Code;
use voting_core::election::{MAX_TEXT_BYTES, MAX_TITLE_BYTES};
use voting_core::text::tidied;
use voting_gateway_base::problem::Problem;

/// Returns the text as it is stored, without its version and its empty notes. `items` are the ids that a note may have.
///
/// What is pasted from a word processor is tidied and not refused: it loses invisible characters and repeated spaces.
pub(super) fn checked(given: &MinutesText, items: &BTreeSet<String>) -> Result<MinutesText, Problem> {
    let mut text = MinutesText::default();
    text.chair = name("chair", &given.chair)?;
    text.secretary = name("secretary", &given.secretary)?;
    text.opening = passage("opening", &given.opening)?;
    text.closing = passage("closing", &given.closing)?;
    text.shared = given.shared;
    let mut seen = BTreeSet::new();
    for (at, note) in given.items.iter().enumerate() {
        let field = |name: &str| format!("items[{at}].{name}");
        let mover = name(&field("mover"), &note.mover)?;
        let seconder = name(&field("seconder"), &note.seconder)?;
        let words = passage(&field("text"), &note.text)?;
        if mover.is_empty() && seconder.is_empty() && words.is_empty() {
            continue;
        }
        if !items.contains(&note.item) {
            return Err(Problem::worded(Code::InvalidDefinition, "refusal-note-without-item", &[]).about(&field("item")));
        }
        if !seen.insert(&note.item) {
            return Err(Problem::invalid_field(field("item"), "this item is listed twice"));
        }
        let kept = text.note_mut(&note.item);
        (kept.mover, kept.seconder, kept.text) = (mover, seconder, words);
    }
    Ok(text)
}

fn name(field: &str, given: &str) -> Result<String, Problem> {
    within(field, tidied(given).into_owned(), MAX_TITLE_BYTES)
}

fn passage(field: &str, given: &str) -> Result<String, Problem> {
    let lines: Vec<_> = given.lines().map(tidied).collect();
    within(field, lines.join("\n").trim().to_owned(), MAX_TEXT_BYTES)
}

fn within(field: &str, text: String, max: usize) -> Result<String, Problem> {
    if text.len() > max {
        let values: [(&str, &str); 2] = [("bytes", &text.len().to_string()), ("most", &max.to_string())];
        return Err(Problem::worded(Code::InvalidDefinition, "refusal-text-bytes", &values).about(field));
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(edit: impl FnOnce(&mut MinutesText)) -> Result<MinutesText, String> {
        let mut given = MinutesText::default();
        edit(&mut given);
        checked(&given, &BTreeSet::from(["report".to_owned()])).map_err(|problem| problem.detail().to_owned())
    }

    #[test]
    fn pasted_text_is_tidied_and_keeps_its_paragraphs() {
        let text = check(|text| {
            text.chair = " Ada\n\u{202e}Lovelace ".into();
            text.opening = "\r\nWelcome,\tall.\u{0}\r\n\r\nApologies: none.\r\n".into();
            text.note_mut("gone").text = " ".into();
        });
        let text = text.unwrap();
        assert_eq!((text.chair.as_str(), text.opening.as_str()), ("Ada Lovelace", "Welcome, all.\n\nApologies: none."));
        assert!(text.items.is_empty());
    }

    #[test]
    fn a_refusal_names_its_field() {
        let refusal = |edit: fn(&mut MinutesText)| check(edit).unwrap_err();
        assert!(refusal(|text| text.secretary = "x".repeat(MAX_TITLE_BYTES + 1)).starts_with("secretary: "));
        assert!(refusal(|text| text.note_mut("report").text = "x".repeat(MAX_TEXT_BYTES + 1)).starts_with("items[0].text: "));
        assert!(refusal(|text| text.note_mut("other").mover = "Ada".into()).starts_with("items[0].item: "));
        let twice = refusal(|text| {
            text.note_mut("report").mover = "Ada".into();
            text.items.extend_from_within(..);
        });
        assert!(twice.starts_with("items[1].item: "));
    }

    #[test]
    fn a_page_gets_the_reason_in_german_and_without_the_path() {
        let problem = within("opening", "abc".to_owned(), 2).unwrap_err();
        assert_eq!(problem.detail(), "opening: this is 3 bytes long; the limit is 2");
        assert_eq!(problem.field_path(), Some("opening"));
        assert_eq!(problem.sentences()["de"], "Der Text ist 3 Bytes lang, erlaubt sind 2.");
    }
}
