//! What a workbook's formatting says: which rows are hidden, which cells are struck through, and how numbers are shown.
//!
//! `calamine` reads the values. Each module here reads the rest from one file format.

mod number;
pub(super) mod ods;
pub(super) mod xls;
pub(super) mod xlsx;
mod xml;

use std::collections::HashMap;
use std::ops::Range;
use std::rc::Rc;

pub(super) use number::{NumberFormat, rounded};

/// The formatting of one sheet. Rows and columns count from 0.
#[derive(Debug, Default)]
pub(super) struct Looks {
    /// The hidden rows, in order.
    pub(super) hidden: Vec<Range<u32>>,
    /// The cells that have a look other than the default.
    pub(super) cells: HashMap<(u32, u32), Look>,
}

/// The formatting of one cell.
#[derive(Debug, Clone, Default)]
pub(super) struct Look {
    pub(super) is_struck: bool,
    /// Whether formatting within the text strikes through any of it.
    pub(super) has_struck_run: bool,
    pub(super) format: Option<Rc<NumberFormat>>,
}

impl Looks {
    fn hide(&mut self, rows: Range<u32>) {
        match self.hidden.last_mut() {
            Some(last) if last.end >= rows.start => last.end = last.end.max(rows.end),
            _ => self.hidden.push(rows),
        }
    }
}

impl Look {
    pub(super) fn new(is_struck: bool, format_code: &str) -> Self {
        Self { is_struck, has_struck_run: false, format: NumberFormat::parse(format_code).map(Rc::new) }
    }

    const fn is_default(&self) -> bool {
        !self.is_struck && !self.has_struck_run && self.format.is_none()
    }
}

/// Follows the runs of a formatted text, to tell whether all of it is struck through.
#[derive(Debug, Default)]
struct Runs {
    has_struck: bool,
    has_plain: bool,
}

impl Runs {
    fn add(&mut self, text: &str, is_struck: bool) {
        if !text.trim().is_empty() {
            *(if is_struck { &mut self.has_struck } else { &mut self.has_plain }) = true;
        }
    }

    const fn is_struck(&self) -> bool {
        self.has_struck && !self.has_plain
    }
}
