//! Writes sentences in English, for programs that have no Fluent.

use super::Vocabulary;
use crate::cause::fill;
use crate::english::ENGLISH;
use crate::text::join_with_and;

pub(super) struct English;

impl Vocabulary for English {
    fn phrase(&self, id: &str, values: &[(&str, &str)]) -> Option<String> {
        fill(ENGLISH.iter().find(|(known, _)| *known == id)?.1, values)
    }

    fn number(&self, figure: &str) -> String {
        let (whole, fraction) = figure.split_at(figure.find('.').unwrap_or(figure.len()));
        let groups: Vec<_> = whole.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy).collect();
        groups.join(",") + fraction
    }

    fn percent(&self, figure: &str) -> String {
        format!("{figure}%")
    }

    fn list(&self, items: &[String]) -> String {
        join_with_and(items)
    }
}
