//! The scale of a table of scores, which no file states. A column far beyond it may have weights, or a mistyped score.

use crate::ballots::{Note, listed};

/// Most ballots have scores up to 5 or 10.
pub(super) const SHORT_SCALE: u64 = 10;

/// Names the candidates with a number above the short scale, if at least as many keep to it, and to less than half of that number.
pub(super) fn note_on_high_scores(names: &[String], highest: &[u64]) -> Option<Note> {
    let low: Vec<u64> = highest.iter().copied().filter(|score| (1..=SHORT_SCALE).contains(score)).collect();
    let others = low.iter().copied().max()?;
    let mut high = Vec::new();
    for (name, score) in names.iter().zip(highest) {
        if *score > SHORT_SCALE {
            high.push(name.clone());
        }
    }
    let most = highest.iter().copied().max()?;
    if high.is_empty() || high.len() > low.len() || most <= 2 * others {
        return None;
    }
    Some(Note(format!(
        "the numbers for {} go up to {most}, but all others only to {others}; check that they are neither mistyped nor the voters' weights",
        listed(&high)
    )))
}
