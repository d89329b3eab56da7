//! Recognises formats that are not read. Taken for a table, their lines would become candidates.

use super::{ReadError, Reason};

const AS_TABLE: &str = "save the ballots as CSV or BLT, or as cast vote records in the Common Data Format";

/// Returns an error that names the format of a text, if it is one of these.
pub(super) fn refusal(head: &str) -> Option<ReadError> {
    let (what, advice) = match head.trim_start() {
        text if text.starts_with(['{', '[']) => ("this is JSON, but not in a known ballot format", AS_TABLE),
        text if text.starts_with("<?xml") => ("this is XML, but not in a known ballot format", AS_TABLE),
        text if is_json_after_comments(text) => ("this is JSON with other text before it", "delete the lines around the JSON"),
        text if is_pabulib(text) => (
            "this is a participatory budget in the Pabulib format, which is not supported",
            "use a program that takes the projects' costs into account; to count only approvals, save the section VOTES as CSV",
        ),
        _ => return None,
    };
    Some(ReadError::new(Reason::Unknown, what, advice))
}

/// Detects JSON after comments or a code fence.
fn is_json_after_comments(head: &str) -> bool {
    let is_remark = |line: &&str| line.is_empty() || ["//", "/*", "*", "#", "```"].iter().any(|mark| line.starts_with(mark));
    let mut signs = head.lines().map(str::trim).skip_while(is_remark).flat_map(str::chars).filter(|sign| !sign.is_whitespace());
    matches!((signs.next(), signs.next()), (Some('{'), Some('"')) | (Some('['), Some('{' | '[')))
}

/// Detects the section `META` with its heading `key;value`.
fn is_pabulib(head: &str) -> bool {
    let mut lines = head.lines().map(|line| line.trim().trim_end_matches(';')).filter(|line| !line.is_empty());
    let mut is_next = |wanted: &str| lines.next().is_some_and(|line| line.eq_ignore_ascii_case(wanted));
    is_next("META") && is_next("key;value")
}
