//! The fuzz target for lists. It takes any bytes, and panics only if an invariant fails.

use std::collections::HashSet;

use crate::columns::ParseOptions;
use crate::list::parse;

/// Checks that a parsed voter list has distinct labels, positive weights and a message for each issue. Also checks that every row is
/// accounted for, that a row's key names that row alone, and that every remedy can be applied.
pub fn roll_file(data: &[u8]) {
    let Ok(reading) = parse(data, &ParseOptions::default()) else { return };
    let labels: HashSet<&str> = reading.list.voters.iter().map(|voter| voter.label.as_str()).collect();
    assert_eq!(labels.len(), reading.list.voters.len(), "nobody twice");
    assert!(reading.list.voters.iter().all(|voter| !voter.label.is_empty() && voter.weight.is_none_or(|weight| weight.units > 0)));
    assert!(reading.issues.iter().all(|issue| issue.line > 0 && !issue.to_string().is_empty()), "{:?}", reading.issues);
    let window = voting_api::RowWindow::default();
    let view = reading.reading(Some(&window)).expect("a valid window");
    if view.total > 0 && view.problems == 0 {
        assert_eq!(view.total, view.left_out + labels.len() as u64, "a row is a voter, or is left out");
        assert_eq!(reading.cells(0).count(), if labels.is_empty() { 0 } else { reading.columns().len() });
    }
    let again = |choices| {
        let options = ParseOptions::new(None, choices, None).expect("valid choices");
        parse(data, &options).ok().and_then(|list| list.reading(Some(&window)).ok())
    };
    if let Some(last) = view.rows.last() {
        let skipped = again(voting_api::ListChoices { skip: vec![last.key.clone()], ..Default::default() }).expect("the same file");
        let lines: Vec<u64> =
            skipped.rows.iter().filter(|row| row.left_out.as_deref() == Some("skipped")).map(|row| row.line).collect();
        assert_eq!(lines, [last.line]);
    }
    for view in view.findings.into_iter().filter_map(|finding| finding.remedy).filter_map(again) {
        assert!(view.errors.iter().all(|error| !error.code.starts_with("unknown_")), "{:?}", view.errors);
    }
}
