//! All printing. Results go to stdout, as text or JSON. Everything else goes to stderr, so `voting … --output json | jq` receives
//! only JSON.
//!
//! Text from servers and files is stripped of control characters before it reaches a terminal.
#![allow(clippy::print_stdout, reason = "every line that the command prints goes through this module")]

use std::io::{self, IsTerminal as _, Write as _};
use std::time::{Duration, Instant};

use clap::ValueEnum;
use comfy_table::{CellAlignment, ContentArrangement, LineStyle, Table, TableStyle};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle, WeakProgressBar};
use parking_lot::Mutex;
use serde::Serialize;

use crate::exit::{CliError, Exit, Result};
use crate::local_time::localize_times;

pub(crate) use voting_core::report::fields;
pub(crate) use voting_core::text::{pluralize, sanitize};
pub(crate) use voting_count::text::join_with_and;

/// A terminal that reports fewer columns has an unknown size. Tables are not wrapped for it.
const MIN_TABLE_WIDTH: u16 = 40;

/// Only a line under the headings, which suits both people and `grep`.
const TABLE_STYLE: TableStyle = TableStyle::new().header_separator(LineStyle::none().fill('─').junction('─'));

/// The latest progress bar. Like the terminal that it draws on, it belongs to the whole process.
static PROGRESS: Mutex<Option<WeakProgressBar>> = Mutex::new(None);
/// When progress was last reported in a line of its own.
static LAST_PROGRESS_LINE: Mutex<Option<Instant>> = Mutex::new(None);
/// Keeps such lines from flooding a log.
const PROGRESS_LINE_INTERVAL: Duration = Duration::from_secs(5);

/// Shows a progress bar again when dropped.
pub(crate) struct PausedProgress(ProgressBar);

impl Drop for PausedProgress {
    fn drop(&mut self) {
        self.0.set_draw_target(ProgressDrawTarget::stderr());
    }
}

/// How results are printed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum Format {
    /// For people.
    #[default]
    Table,
    /// For programs: one JSON value on stdout.
    Json,
    /// A page to print and sign: `voting count` only.
    Html,
    /// The rounds in RCTab's format, for charting programs: `voting count` only.
    Rctab,
}

/// Prints a command's results and messages.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Output {
    format: Format,
    quiet: bool,
    verbose: u8,
}

impl Output {
    pub(crate) const fn new(format: Format, quiet: bool, verbose: u8) -> Self {
        Self { format, quiet, verbose }
    }

    /// Prints the command's result: `value` as JSON, or the text from `human`.
    pub(crate) fn result(&self, value: &impl Serialize, human: impl FnOnce() -> String) -> Result<()> {
        let text = match self.format {
            Format::Table | Format::Html | Format::Rctab => sanitize(&human()),
            Format::Json => serde_json::to_string_pretty(value)
                .map_err(|error| CliError::failure(format!("the result cannot be written as JSON: {error}"), "report this"))?,
        };
        let text = text.trim_end();
        if text.is_empty() { Ok(()) } else { write_stdout(format!("{text}\n").as_bytes()) }
    }

    /// Prints one of several results. JSON takes a single line.
    pub(crate) fn line(&self, value: &impl Serialize, human: impl FnOnce() -> String) -> Result<()> {
        let text = match self.format {
            Format::Table | Format::Html | Format::Rctab => sanitize(&human()),
            Format::Json => serde_json::to_string(value)
                .map_err(|error| CliError::failure(format!("the result cannot be written as JSON: {error}"), "report this"))?,
        };
        write_stdout(format!("{text}\n").as_bytes())
    }

    pub(crate) const fn format(&self) -> Format {
        self.format
    }

    /// Whether results go to a terminal as text.
    pub(crate) fn is_for_terminal(&self) -> bool {
        self.format == Format::Table && io::stdout().is_terminal()
    }

    /// Prints raw bytes, such as completions, manual pages or generated files.
    pub(crate) fn raw(&self, bytes: &[u8]) -> Result<()> {
        write_stdout(bytes)
    }

    /// Prints a progress message, unless `--quiet` is given.
    pub(crate) fn note(&self, text: impl AsRef<str>) {
        if !self.quiet {
            write_stderr(&sanitize(text.as_ref()));
        }
    }

    /// Suggests what to do next, in order, unless `--quiet` is given.
    pub(crate) fn next(&self, steps: &[String]) {
        if !steps.is_empty() {
            self.note(format!(" next: {}", steps.join("\n then: ")));
        }
    }

    /// Prints a message only with `-v`.
    pub(crate) fn detail(&self, text: impl AsRef<str>) {
        if self.verbose > 0 {
            write_stderr(&sanitize(text.as_ref()));
        }
    }

    /// Prints what the user must know to go on, even with `--quiet`.
    pub(crate) fn instruct(&self, text: impl AsRef<str>) {
        write_stderr(&sanitize(text.as_ref()));
    }

    /// Prints a warning, even with `--quiet`.
    pub(crate) fn warn(&self, text: impl AsRef<str>) {
        write_stderr(&format!("warning: {}", sanitize(text.as_ref())));
    }

    /// Returns the answer to a request that only informs a warning. The command works without it, but says `what` it could not check.
    pub(crate) fn checked<T>(&self, what: &str, answer: std::result::Result<T, voting_client::Error>) -> Option<T> {
        answer.inspect_err(|error| self.warn(format!("could not check {what}: {error}"))).ok()
    }

    /// Prints the error that ended the command.
    pub(crate) fn error(&self, error: &CliError) {
        match self.format {
            Format::Table | Format::Html | Format::Rctab => {
                // A user at a terminal needs the times in a refusal in local time. A log keeps UTC.
                let by_wall_clock = error.exit == Exit::Refused && io::stderr().is_terminal();
                let what = if by_wall_clock { localize_times(&error.what) } else { error.what.clone() };
                write_stderr(&format!("error: {}\n next: {}", sanitize(&what), sanitize(&error.next)));
            }
            Format::Json => write_stderr(&error.to_json().to_string()),
        }
    }

    /// A progress bar on stderr; invisible with `--quiet` and where stderr is no terminal.
    pub(crate) fn progress(&self, length: u64, template: &str) -> ProgressBar {
        let target = if self.quiet { ProgressDrawTarget::hidden() } else { ProgressDrawTarget::stderr() };
        let bar = ProgressBar::with_draw_target(Some(length), target);
        if let Ok(style) = ProgressStyle::with_template(template) {
            bar.set_style(style.progress_chars("━╸ "));
        }
        bar.enable_steady_tick(Duration::from_millis(200));
        *PROGRESS.lock() = Some(bar.downgrade());
        bar
    }

    /// Shows how far the server is with a long request: on the running bar, or in a line now and then if no bar can be seen.
    pub(crate) fn server_progress(&self, done: u64, of: u64) {
        let bar = PROGRESS.lock().as_ref().and_then(WeakProgressBar::upgrade);
        if let Some(bar) = bar.filter(|bar| !bar.is_hidden() && !bar.is_finished()) {
            bar.set_length(of.max(1));
            bar.set_position(done);
            return;
        }
        let mut last = LAST_PROGRESS_LINE.lock();
        if last.is_none_or(|last| last.elapsed() >= PROGRESS_LINE_INTERVAL) {
            *last = Some(Instant::now());
            let share =
                done.saturating_mul(100).checked_div(of).map_or_else(|| " …".to_owned(), |percent| format!(": {percent} %"));
            self.note(format!("the server is still working{share}"));
        }
    }

    /// Stops a running progress bar from drawing over a prompt.
    pub(crate) fn pause_progress(&self) -> Option<PausedProgress> {
        let bar = PROGRESS.lock().as_ref()?.upgrade().filter(|bar| !bar.is_hidden() && !bar.is_finished())?;
        bar.set_draw_target(ProgressDrawTarget::hidden());
        write_stderr("");
        Some(PausedProgress(bar))
    }

    /// Whether prompting is possible: stdin and stderr are both terminals.
    pub(crate) fn can_ask(&self) -> bool {
        io::stdin().is_terminal() && io::stderr().is_terminal()
    }

    /// Asks a yes-or-no question. The default is no.
    pub(crate) fn confirm(&self, question: &str) -> bool {
        matches!(self.ask(&format!("{question} [y/N] ")).as_deref(), Some("y" | "yes"))
    }

    /// Prompts for a line and returns it in lower case.
    pub(crate) fn ask(&self, question: &str) -> Option<String> {
        let mut stderr = io::stderr();
        write!(stderr, "{}", sanitize(question)).and_then(|()| stderr.flush()).ok()?;
        let mut answer = String::new();
        io::stdin().read_line(&mut answer).ok()?;
        Some(answer.trim().to_lowercase())
    }
}

/// Formats a table. Numeric columns are right-aligned.
pub(crate) fn table<const N: usize>(headings: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    table_of(&headings, rows.into_iter().map(Vec::from))
}

/// Like [`table`], for columns that are chosen at run time.
pub(crate) fn table_of(headings: &[&str], rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let mut table = Table::new();
    table.load_style(TABLE_STYLE).set_header(headings.to_vec());
    if io::stdout().is_terminal() && table.width().is_some_and(|width| width >= MIN_TABLE_WIDTH) {
        table.set_content_arrangement(ContentArrangement::Dynamic);
    }
    let mut numbers = vec![true; headings.len()];
    for row in rows {
        for (cell, number) in row.iter().zip(&mut numbers) {
            *number &=
                cell.starts_with(|c: char| c.is_ascii_digit()) && cell.chars().all(|c| c.is_ascii_digit() || " .%".contains(c));
        }
        table.add_row(row.iter().map(|cell| sanitize(cell)).collect::<Vec<_>>());
    }
    for (column, _) in table.column_iter_mut().zip(numbers).filter(|(_, number)| *number) {
        column.set_cell_alignment(CellAlignment::Right);
    }
    table.trim_fmt()
}

/// Names the authorities that signed. No signature shows who holds its key.
pub(crate) fn describe_signers(signers: &[String]) -> String {
    format!("{} (on a single server, all are one operator's)", signers.join(", "))
}

/// Ignores a broken pipe, as with `| head`.
fn write_stdout(bytes: &[u8]) -> Result<()> {
    let mut stdout = io::stdout().lock();
    match stdout.write_all(bytes).and_then(|()| stdout.flush()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(CliError::failure(
            format!("the result cannot be printed: {error}"),
            "check where the output goes, e.g. a full disk",
        )),
        _ => Ok(()),
    }
}

/// Ignores errors: there is nowhere left to report them.
fn write_stderr(text: &str) {
    let _ = writeln!(io::stderr().lock(), "{text}");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terminals_are_not_told_what_to_do_by_servers() {
        assert_eq!(sanitize("Ada\u{1b}[2K\r\u{202e}Bob\nEve"), "Ada\u{fffd}[2K\u{fffd}\u{fffd}Bob\nEve");
        let table = table(["name"], [["\u{7}Ada".to_owned()]]);
        assert!(table.contains("\u{fffd}Ada") && !table.contains('\u{7}'));
    }

    #[test]
    fn an_error_is_cleaned_in_json_too() {
        let json = CliError::usage("a\u{1b}[2K", "b\u{202e}").to_json();
        assert_eq!(json["error"]["what"], "a\u{fffd}[2K");
        assert_eq!(json["error"]["next"], "b\u{fffd}");
    }

    #[test]
    fn numbers_stand_on_the_right() {
        let rows = [["Ada".to_owned(), "7".to_owned(), "a".to_owned()], ["Bob".to_owned(), "12".to_owned(), "1".to_owned()]];
        let table = table(["name", "votes", "x"], rows);
        let lines: Vec<_> = table.lines().collect();
        assert_eq!(lines[0], " name   votes   x");
        assert_eq!(&lines[2..], [" Ada        7   a", " Bob       12   1"]);
    }

    #[test]
    fn fields_are_aligned() {
        assert_eq!(fields(&[("id", "1".into()), ("title", "x".into())]), "id     1\ntitle  x\n");
    }
}
