//! Looks up candidates by the names that a user gives.

use super::{CountError, Result, Source};
use crate::text::{distinct_part, tidied};

/// Most candidates listed in the error for an unknown name.
const MAX_NAMES_IN_ERROR: usize = 20;

/// Returns the indices of the candidates that the file or `names` withdraws.
pub(super) fn withdrawn(source: &Source, names: &[String]) -> Result<Vec<u16>> {
    let mut withdrawn = source.file.withdrawn.clone();
    for name in names {
        let (of, candidates) = (&source.name, &source.file.candidates);
        withdrawn.push(place(candidates, name)?.ok_or_else(|| unknown(of, candidates, &[name]))?);
    }
    withdrawn.sort_unstable();
    withdrawn.dedup();
    if withdrawn.len() >= source.file.candidates.len() {
        return Err(CountError::new("every candidate has withdrawn", "somebody must stand: look at the file and at --withdrawn"));
    }
    Ok(withdrawn)
}

/// Parses a tie order, which must name every standing candidate. Each text is a name or a comma-separated list. `of` names the
/// file or contest in errors.
pub(super) fn order(of: &str, candidates: &[String], texts: &[String], withdrawn: &[u16]) -> Result<Vec<u16>> {
    let (mut order, mut unknown_names) = (Vec::new(), Vec::new());
    for text in texts {
        if let Some(place) = place(candidates, text)? {
            order.push(place);
            continue;
        }
        for name in text.split(',').map(str::trim).filter(|name| !name.is_empty()) {
            match place(candidates, name)? {
                Some(place) => order.push(place),
                None => unknown_names.push(name),
            }
        }
    }
    if !unknown_names.is_empty() {
        return Err(unknown(of, candidates, &unknown_names));
    }
    let name = |place: u16| candidates.get(usize::from(place)).map_or("?", String::as_str);
    if let Some((_, twice)) = order.iter().enumerate().find(|(at, place)| order[..*at].contains(place)) {
        return Err(CountError::new(format!("the order for ties has `{}` twice", name(*twice)), "name everybody once"));
    }
    let places = 0u16..candidates.len() as u16; // there are at most MAX_OPTIONS
    let missing: Vec<_> = places.filter(|place| !order.contains(place) && !withdrawn.contains(place)).map(name).collect();
    if !texts.is_empty() && !missing.is_empty() {
        let next = "name everybody who stands; where a name has a comma, give --tie-order once for each";
        return Err(CountError::new(format!("the order for ties leaves out {}", quoted(&missing)), next));
    }
    Ok(order)
}

/// Finds a candidate by exact name, or else ignoring case.
fn place(candidates: &[String], name: &str) -> Result<Option<u16>> {
    let alike = |name: &str| distinct_part(&tidied(name)).to_lowercase();
    let called = |is: &dyn Fn(&String) -> bool| {
        let mut found = (0u16..).zip(candidates).filter(|(_, candidate)| is(candidate)).map(|(place, _)| place);
        (found.next(), found.next())
    };
    let wanted = alike(name);
    let found = match called(&|candidate| candidate == name) {
        (None, _) => called(&|candidate| alike(candidate) == wanted),
        exactly => exactly,
    };
    match found {
        (_, Some(_)) => Err(CountError::new(
            format!("several candidates are called `{name}`"),
            "give them different names in the file, or mark who withdrew there, e.g. `-2` in a BLT file",
        )),
        (place, None) => Ok(place),
    }
}

fn unknown(of: &str, candidates: &[String], names: &[impl AsRef<str>]) -> CountError {
    let known: Vec<_> = candidates.iter().take(MAX_NAMES_IN_ERROR).map(String::as_str).collect();
    let more = if candidates.len() > known.len() { ", …" } else { "" };
    let names: Vec<_> = names.iter().map(AsRef::as_ref).collect();
    CountError::new(
        format!("{of} has no candidate called {}", quoted(&names)),
        format!("give a name as it stands there: {}{more}", known.join(", ")),
    )
}

fn quoted(names: &[&str]) -> String {
    names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}
