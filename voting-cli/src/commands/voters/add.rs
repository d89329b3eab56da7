//! `voting voters add`: uploads a membership list.

use std::path::{Path, PathBuf};

use voting_gateway::api::full::ListReview;
use voting_gateway::api::{ImportProgress, VoterCorrection};

use super::{COLUMNS_IGNORED, follow_up, print_added, print_notes, read_file};
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::lists::{ListArgs, describe_finding, describe_ignored};
use crate::member::describe_changes;
use crate::naming::managed;
use crate::output::{fields, pluralize, table};

/// Maximum number of problems, and of corrections, to print.
const LISTED_MAX: usize = 20;

/// Add a membership list to an election's roll (organisers).
///
/// The list is an Excel or LibreOffice workbook, or text separated by commas, semicolons or tabs. Columns are recognised by their
/// headings; --dry-run shows how. Notes name what was left out or may be wrong, such as hidden rows, other sheets and members who
/// have left. Either all lines are accepted or none. Voters who are already on the roll are updated from the list, and
/// those who are missing from it stay on the roll.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Files:
  Hidden and struck-through rows, totals and subheadings are left out. Text in Unicode and in
  the European encodings of Windows, MS-DOS and the Mac is recognised. A file may have up
  to 128 MiB, 256 MiB unpacked, and 8 million cells. The import removes the apostrophe that
  spreadsheets put before names that start with =, +, - or @.

Examples:
  voting voters add \"Board 2026\" members.xlsx --dry-run
  voting voters add \"Board 2026\" members.xlsx
  voting voters add 3f9a members.xlsx --sheet Adults --sheet Youth
  voting voters add 3f9a members.xlsx --keep Status=active --skip Status=resigned
  voting voters add 3f9a members.csv --columns number,name,-,email")]
pub(super) struct AddArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// The list, or `-` for standard input
    file: PathBuf,
    /// Show how the list is understood and what it would change, and change nothing
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    reading: ListArgs,
}

pub(super) async fn run(args: AddArgs, context: &Context) -> Result<()> {
    let bytes = read_file(&args.file).map_err(|error| {
        let is_swapped = !args.file.exists() && Path::new(&args.election).is_file();
        if is_swapped {
            CliError { next: "name the election first: voting voters add ELECTION FILE".to_owned(), ..error }
        } else {
            error
        }
    })?;
    let list = args.reading.list(bytes);
    let election = managed(&context.client()?, &args.election).await?;
    let arguments = format!("{} {}", election.id(), args.reading.typed_with(&args.file));
    if args.dry_run {
        let review = election.review_list_full(list).await?;
        context.out.result(&review, || describe(&review))?;
        return match review.preview.problems {
            0 => {
                context.out.note(format!("nothing has changed\n next: voting voters add {arguments}"));
                Ok(())
            }
            problems => {
                let what = format!("{} invalid", pluralize(problems, "line is", "lines are"));
                Err(CliError::new(
                    Exit::Refused,
                    what,
                    "correct the list, or say how to read it with --columns, --skip or --correct",
                ))
            }
        };
    }
    let corrections = print_notes(&election, &list, context).await?;
    let bar = context.out.progress(1, "importing the list {bar:40} {percent} %");
    let show = move |ImportProgress { done, of }| {
        bar.set_length(of.max(1));
        bar.set_position(done);
    };
    let added = election.enrol_with_progress_full(list, show).await.map_err(|error| match CliError::from(error) {
        late if late.has_code("wrong_phase") => {
            let next = format!("two organisers can still add forgotten voters: voting voters late {arguments} --reason REASON");
            CliError { next, ..late }
        }
        error => error,
    })?;
    print_added(&added, &corrections, context)?;
    follow_up(&election, context).await;
    Ok(())
}

fn describe(ListReview { preview, reading, ignored, .. }: &ListReview) -> String {
    let mut text = String::new();
    if !preview.columns.is_empty() {
        let rows = (1..).zip(&preview.columns).map(|(number, column)| {
            let heading = if column.heading.is_empty() { number.to_string() } else { column.heading.clone() };
            let taken_for = if column.field == "-" { "not read".to_owned() } else { column.field.clone() };
            [heading, taken_for, column.samples.join(" · ")]
        });
        text = table(["column", "taken for", "for example"], rows) + "\n\n";
    }
    let voters = |number| pluralize(number, "voter", "voters");
    text += &fields(&[
        ("new", voters(preview.added)),
        ("corrected", voters(preview.corrected)),
        ("as on the roll", voters(preview.already)),
    ]);
    for (title, is_warning) in [("warnings", true), ("notes", false)] {
        let findings = reading.findings.iter().filter(|finding| finding.is_warning == is_warning);
        let findings = findings.filter(|finding| ignored.is_none() || finding.code != COLUMNS_IGNORED);
        text += &paragraph(title, findings.map(|finding| describe_finding(finding, reading)), 0);
    }
    // An older gateway sends notes, but no findings.
    text += &paragraph("notes", preview.notes.iter().skip(reading.findings.len()).map(|note| note.message.clone()), 0);
    text += &describe_corrections(&preview.corrections, preview.corrected);
    let problems = preview.errors.iter().take(LISTED_MAX).map(|problem| format!("line {}: {}", problem.line, problem.message));
    text + &paragraph("invalid", problems, preview.problems) + &describe_ignored(ignored.as_ref())
}

/// Returns a paragraph on the details that a list replaces on the roll, for the first of `all` voters.
pub(super) fn describe_corrections(corrections: &[VoterCorrection], all: u64) -> String {
    let lines = corrections.iter().take(LISTED_MAX).map(|voter| describe_changes(&voter.label, &voter.name, &voter.facts));
    paragraph("corrected", lines, all)
}

/// Returns the lines under their title, and how many of `all` are left out. It is empty if there are no lines.
fn paragraph(title: &str, lines: impl Iterator<Item = String>, all: u64) -> String {
    let mut lines: Vec<String> = lines.collect();
    if lines.is_empty() {
        return String::new();
    }
    let rest = all.saturating_sub(lines.len() as u64);
    lines.extend((rest > 0).then(|| format!("and {rest} more")));
    format!("\n{title}\n  {}\n", lines.join("\n  "))
}
