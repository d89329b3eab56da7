//! Gives every date its format. The models hold dates as text, so the framework cannot tell them.

use serde_json::{Value, json};

use super::{fields, released};

/// The last words of the names of dates.
const ENDINGS: [&str; 7] = ["at", "date", "deadline", "since", "time", "timestamp", "until"];
/// Released dates that have other names.
const OTHER_NAMES: [&str; 3] = ["lost_from", "next_try", "started"];

/// Marks each text as a date if its name has one of the [`ENDINGS`], or if its description names RFC 3339.
pub(super) fn describe(schemas: &mut Value) {
    for (model, _, field) in fields(schemas).filter(|(_, name, field)| is_date(name, field)) {
        field["format"] = "date-time".into();
        // Any date satisfies these alternatives. The generator of Python clients prefers them to the format.
        if released::has_text_dates(model) {
            field["anyOf"] = json!([{"type": "string"}]);
        } else if released::takes_text_dates(model) {
            field["anyOf"] = json!([{"type": "string", "format": "date-time"}, {"type": "string"}]);
        }
    }
}

fn is_date(name: &str, field: &Value) -> bool {
    let is_named = name.rsplit('_').next().is_some_and(|word| ENDINGS.contains(&word)) || OTHER_NAMES.contains(&name);
    field["type"] == "string" && (is_named || field["description"].as_str().is_some_and(|text| text.contains("RFC 3339")))
}
