//! The one grammar for shares: `1/2`, `50%`, `66,7 %` or `two-thirds`, after an optional `more than` or `at least`.
//!
//! The editor has a twin in TypeScript. Both are tested against `voting-core/files/tests/shares.json`.

use crate::Comparison;

const PREFIXES: [(&str, Comparison); 7] = [
    (">=", Comparison::AtLeast),
    ("≥", Comparison::AtLeast),
    ("at-least-", Comparison::AtLeast),
    ("atleast", Comparison::AtLeast),
    (">", Comparison::MoreThan),
    ("more-than-", Comparison::MoreThan),
    ("morethan", Comparison::MoreThan),
];

/// Splits a text into its comparison, which is *at least* unless stated, and the rest without white space.
pub(crate) fn comparison(text: &str) -> (Comparison, String) {
    let plain: String = text.to_lowercase().split_whitespace().collect();
    if plain == "simple" {
        return (Comparison::MoreThan, "1/2".to_owned());
    }
    for (prefix, comparison) in PREFIXES {
        if let Some(rest) = plain.strip_prefix(prefix) {
            return (comparison, rest.to_owned());
        }
    }
    (Comparison::AtLeast, plain)
}

/// Reads what [`comparison`] leaves, as a numerator and a denominator.
pub(crate) fn fraction(text: &str) -> Option<(u64, u64)> {
    if matches!(text, "two-thirds" | "twothirds") {
        return Some((2, 3));
    }
    let number = |digits: &str| digits.bytes().all(|digit| digit.is_ascii_digit()).then(|| digits.parse::<u64>().ok())?;
    let Some(percent) = text.strip_suffix('%') else {
        let (numerator, denominator) = text.split_once('/')?;
        return number(numerator).zip(number(denominator));
    };
    let (whole, decimals) = percent.split_once(['.', ',']).unwrap_or((percent, ""));
    let scale = 10u64.checked_pow(u32::try_from(decimals.len()).ok()?.checked_add(2)?)?;
    Some((number(&format!("{whole}{decimals}"))?, scale))
}
