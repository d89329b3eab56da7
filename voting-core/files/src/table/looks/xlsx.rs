//! Hidden rows and struck-through texts in an `.xlsx` file. The styles of its cells come from `calamine`.

use std::collections::{HashMap, HashSet};

use super::xml::{Node, attribute, number, walk};
use super::{Look, Looks, Runs};
use crate::table::TableError;
use crate::table::packed::Archive;

/// What the sheets of a workbook share.
pub(in crate::table) struct Index {
    /// The file of each sheet, by its name.
    paths: HashMap<String, String>,
    /// The shared strings that are struck through by formatting within the text.
    struck: HashSet<usize>,
    /// Those of them that also have plain text.
    mixed: HashSet<usize>,
}

impl Index {
    pub(in crate::table) fn read(archive: &mut Archive<'_>) -> Result<Self, TableError> {
        let (mut targets, mut paths) = (HashMap::new(), HashMap::new());
        walk(archive, "xl/_rels/workbook.xml.rels", |node| {
            if let Node::Open("Relationship", tag) = node
                && let (Some(id), Some(target)) = (attribute(tag, "Id"), attribute(tag, "Target"))
            {
                let target = target.trim_start_matches('/');
                targets.insert(id.into_owned(), format!("xl/{}", target.strip_prefix("xl/").unwrap_or(target)));
            }
        })?;
        walk(archive, "xl/workbook.xml", |node| {
            if let Node::Open("sheet", tag) = node
                && let (Some(name), Some(path)) = (attribute(tag, "name"), attribute(tag, "id").and_then(|id| targets.remove(&*id)))
            {
                paths.insert(name.into_owned(), path);
            }
        })?;
        let mut mixed = HashSet::new();
        let (mut struck, mut at, mut text) = (HashSet::new(), 0, RichText::default());
        walk(archive, "xl/sharedStrings.xml", |node| match node {
            Node::Close("si") => {
                let runs = std::mem::take(&mut text).runs;
                struck.extend(runs.has_struck.then_some(at));
                mixed.extend((runs.has_struck && runs.has_plain).then_some(at));
                at += 1;
            }
            node => text.follow(&node),
        })?;
        Ok(Self { paths, struck, mixed })
    }

    /// Returns `None` if the sheet's file is not where Excel puts it.
    pub(in crate::table) fn looks(&self, archive: &mut Archive<'_>, sheet: &str) -> Result<Option<Looks>, TableError> {
        let Some(path) = self.paths.get(sheet) else { return Ok(None) };
        let (mut looks, mut text) = (Looks::default(), RichText::default());
        // The row and the column, from 1.
        let (mut row, mut column, mut is_shared) = (0_u32, 0_u32, false);
        let is_found = walk(archive, path, |node| match node {
            Node::Open("row", tag) => {
                (row, column) = (number(tag, "r").unwrap_or(row.saturating_add(1)), 0);
                if attribute(tag, "hidden").is_some_and(|value| is_true(&value)) || number(tag, "ht") == Some(0.0_f64) {
                    looks.hide(row.saturating_sub(1)..row);
                }
            }
            Node::Open("c", tag) => {
                column = attribute(tag, "r").map_or(column.saturating_add(1), |place| column_of(&place));
                is_shared = !self.struck.is_empty() && attribute(tag, "t").is_some_and(|kind| kind == "s");
            }
            Node::Text(index) if is_shared => {
                let at = index.parse().unwrap_or(usize::MAX);
                text.runs.add(index, self.struck.contains(&at));
                text.runs.has_plain |= self.mixed.contains(&at);
            }
            Node::Close("c") => {
                let runs = std::mem::take(&mut text).runs;
                if runs.has_struck {
                    let look = Look { is_struck: runs.is_struck(), has_struck_run: true, format: None };
                    looks.cells.insert((row.saturating_sub(1), column.saturating_sub(1)), look);
                }
                is_shared = false;
            }
            node => text.follow(&node),
        })?;
        Ok(is_found.then_some(looks))
    }
}

/// A text whose runs have their own fonts.
#[derive(Default)]
struct RichText {
    runs: Runs,
    is_run_struck: bool,
}

impl RichText {
    fn follow(&mut self, node: &Node<'_>) {
        match node {
            Node::Open("strike", tag) => self.is_run_struck = attribute(tag, "val").is_none_or(|value| is_true(&value)),
            Node::Open("si" | "is", _) => *self = Self::default(),
            Node::Close("r") => self.is_run_struck = false,
            Node::Text(text) => self.runs.add(text, self.is_run_struck),
            _ => {}
        }
    }
}

fn is_true(value: &str) -> bool {
    matches!(value, "1" | "true")
}

/// The column of a place such as `AB12`, from 1.
fn column_of(place: &str) -> u32 {
    let letters = place.bytes().take_while(u8::is_ascii_uppercase);
    letters.fold(0_u32, |column, letter| column.saturating_mul(26).saturating_add(u32::from(letter - b'A') + 1))
}
