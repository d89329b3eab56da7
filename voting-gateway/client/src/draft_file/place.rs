//! A place in a file, and how a message shows it.

use std::fmt::Display;
use std::ops::Range;
use std::path::{Path, PathBuf};

/// How many characters are shown on each side of a place. A program may have written the whole file in one line.
const CONTEXT: usize = 60;

/// Where in a file something stands.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Place {
    file: PathBuf,
    line: usize,
    column: usize,
    /// The line, in two parts that meet at the place.
    shown: (String, String),
    /// The number of characters to underline.
    width: usize,
}

impl Place {
    /// Finds a range of bytes in a file's text.
    pub(super) fn new(file: &Path, text: &str, span: Range<usize>) -> Self {
        // What is missing at the end of the file is missing after its last word.
        let (before, after) = text.split_at(text.floor_char_boundary(span.start.min(text.trim_end().len())));
        let left = before.rsplit('\n').next().unwrap_or_default();
        let right = after.split('\n').next().unwrap_or_default();
        let visible = |letter: char| if letter.is_control() { ' ' } else { letter };
        let column = left.chars().count();
        let shown_left = left.chars().skip(column.saturating_sub(CONTEXT)).map(visible).collect();
        let shown_right = right.chars().take(CONTEXT).map(visible).collect();
        let width = right.char_indices().take_while(|(at, _)| *at < span.len()).count();
        Self {
            file: file.to_owned(),
            line: before.matches('\n').count() + 1,
            column: column + 1,
            shown: (shown_left, shown_right),
            width: width.clamp(1, CONTEXT),
        }
    }

    /// The file.
    #[must_use]
    pub fn file(&self) -> &Path {
        &self.file
    }

    /// The line, from 1.
    #[must_use]
    pub const fn line(&self) -> usize {
        self.line
    }

    /// The column, in characters from 1.
    #[must_use]
    pub const fn column(&self) -> usize {
        self.column
    }

    /// Returns a message with the file, line and column before it, and the line itself below it.
    #[must_use]
    pub fn frame(&self, message: impl Display) -> String {
        let Self { file, line, column, shown: (left, right), width } = self;
        let (margin, indent, marks) = (" ".repeat(line.to_string().len()), " ".repeat(left.chars().count()), "^".repeat(*width));
        format!("{}:{line}:{column}: {message}\n  {line} | {left}{right}\n  {margin} | {indent}{marks}", file.display())
    }
}
