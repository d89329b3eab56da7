//! Completes the error about an unknown setting. Several types share a file, and each knows only its own settings.

use std::path::Path;

use config::Value;
use serde::de::DeserializeOwned;

use crate::error::ConfigError;
use crate::loader::parse;

/// Makes an error about an unknown setting list all that the file takes there, or say that the setting belongs at the top.
/// Any other error is returned as it is.
///
/// `T` reads the top of the file, and refuses unknown fields. `others` has the settings that other types read, by their section;
/// that of the top is `""`.
#[must_use]
pub fn explain_unknown<T: DeserializeOwned>(mut error: ConfigError, others: &[(&str, &[&str])]) -> ConfigError {
    if let ConfigError::Setting { reason, .. } = &mut error
        && let Some(explained) = explained::<T>(reason, others)
    {
        *reason = explained;
    }
    error
}

fn explained<T: DeserializeOwned>(reason: &str, others: &[(&str, &[&str])]) -> Option<String> {
    let (name, section, expected) = take_apart(reason)?;
    if section.is_empty() {
        return Some(format!("unknown field `{name}`, expected one of {}", listed(expected, others, "")));
    }
    // A type names its fields only when it refuses another.
    let refusal = parse::<T>(Path::new(""), std::iter::once(("?".to_owned(), Value::from(true))).collect()).err()?;
    let ConfigError::Setting { reason: refusal, .. } = refusal else { return None };
    let (_, _, top) = take_apart(&refusal)?;
    Some(if listed(top, others, "").contains(&format!("`{name}`")) {
        format!("`{name}` is not a setting of the section `{section}`: move it to the top of the file, above the first section")
    } else {
        format!("unknown field `{name}` in the section `{section}`, expected one of {}", listed(expected, others, section))
    })
}

/// Returns the unknown name, its section, and the text with the expected names.
fn take_apart(reason: &str) -> Option<(&str, &str, &str)> {
    let (name, rest) = reason.strip_prefix("unknown field `")?.split_once("`, expected ")?;
    let (expected, section) = rest.split_once(" for key `").unwrap_or((rest, ""));
    Some((name, section.split('`').next()?, expected))
}

fn listed(expected: &str, others: &[(&str, &[&str])], section: &str) -> String {
    let mut names: Vec<String> = expected.split('`').skip(1).step_by(2).map(|name| format!("`{name}`")).collect();
    for (_, more) in others.iter().filter(|(place, _)| *place == section) {
        names.extend(more.iter().map(|name| format!("`{name}`")));
    }
    names.join(", ")
}
