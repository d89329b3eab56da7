//! Reads the keys that take a share, with the spellings of the command line.

use serde_json::Value;
use voting_api::QuorumBase;
use voting_ballot_files::internal::syntax::shares::{is_bare, parse_share_or_percent, parse_whole_percent};
use voting_core::count::bylaws::{Condition, Measure, Unit};

use super::mistake::Mistake;
use super::table::Table;
use crate::draft_file::setup::below;

const QUORUM: &str = "quorum_percent";

/// Turns `proxies.most_percent` into a number, if it is a text.
pub(super) fn proxy_percent(table: &mut Table) -> Result<(), Mistake> {
    let path = below(&table.path_of("proxies"), "most_percent");
    let Some(value) = table.fields.get_mut("proxies").and_then(|proxies| proxies.get_mut("most_percent")) else { return Ok(()) };
    let Some(text) = value.as_str() else { return Ok(()) };
    let percent = parse_whole_percent(text).map_err(|advice| Mistake::new(&path, advice))?;
    *value = Value::from(percent);
    Ok(())
}

/// Turns `quorum_percent` into a whole number. Any other share is taken out and returned as a condition, as `--quorum` does.
pub(super) fn quorum(table: &mut Table) -> Result<Option<Condition>, Mistake> {
    let text = match table.fields.get(QUORUM) {
        Some(Value::String(text)) => text.clone(),
        Some(Value::Number(number)) if number.is_f64() => number.to_string(),
        _ => return Ok(None),
    };
    let share = parse_share_or_percent(&text).map_err(|advice| table.mistake(QUORUM, advice))?;
    if share.needed(100) == 0 {
        table.fields.remove(QUORUM);
        return Ok(None);
    }
    if let Ok(percent) = parse_whole_percent(&text) {
        table.fields.insert(QUORUM.to_owned(), Value::from(percent));
        return Ok(None);
    }
    if is_bare(&text) && share.needed(100) == 1 {
        return Err(
            table.mistake(QUORUM, "this would be less than one percent; write half as \"50%\", or half a percent as \"0.5%\"")
        );
    }
    table.fields.remove(QUORUM);
    let mut condition = Condition::new(Measure::Turnout, share);
    if table.take::<QuorumBase>("quorum_of")? == Some(QuorumBase::Weight) {
        condition.by = Some(Unit::Weight);
    }
    Ok(Some(condition))
}
