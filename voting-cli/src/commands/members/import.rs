//! `voting members import`: replaces the member list with a file.

use std::path::PathBuf;

use voting_client::office::{MemberImport, Members};
use voting_gateway::api::full::MemberChanges;
use voting_gateway::api::{ChangedMember, FactCorrection, ListReading};

use super::groups;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::lists::{ListArgs, describe_ignored, print_findings, quoted, read_file};
use crate::member::describe_changes;
use crate::output::{Output, fields, pluralize};

/// Maximum number of problems to print, and of people for each kind of change.
const LISTED_MAX: usize = 20;

/// Replace the member list with a file, and show who joined, changed and left (administrators).
///
/// The file is read as by `voting voters add`. Only the columns that have a meaning or make groups are stored. At a terminal, the
/// command shows the changes and asks before it replaces a list. It warns if the file undoes `voting members add` or `edit`. No
/// election's roll changes.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members import members.xlsx --group-by Section --group-by Status
  voting members import members.xlsx --dry-run
  voting members import members.xlsx --sheet Adults --sheet Youth
  voting members import members.xlsx --keep Status=active --skip Status=resigned")]
pub(super) struct ImportArgs {
    /// The list, or `-` for standard input
    file: PathBuf,
    /// Make a group of each value in this column; repeat it for more [default: the columns of the last import]
    #[arg(long, value_name = "COLUMN")]
    group_by: Vec<String>,
    /// Make no groups
    #[arg(long, conflicts_with = "group_by")]
    no_groups: bool,
    /// Show who would join, change and leave, and change nothing
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    consent: Consent,
    #[command(flatten)]
    reading: ListArgs,
}

impl ImportArgs {
    /// Returns the command that imports the list as this one reads it.
    fn without_dry_run(&self) -> String {
        let mut words = vec!["voting members import".to_owned(), self.reading.typed_with(&self.file)];
        words.extend(self.group_by.iter().map(|column| format!("--group-by {}", quoted(column))));
        words.extend(self.no_groups.then(|| "--no-groups".to_owned()));
        words.join(" ")
    }
}

pub(super) async fn run(args: ImportArgs, members: &Members, Context { out, .. }: &Context) -> Result<()> {
    let mut import = MemberImport::new(args.reading.list(read_file(&args.file)?));
    if args.no_groups || !args.group_by.is_empty() {
        import = import.group_by(&args.group_by);
    }
    let bar = out.progress(1, "reading the list {spinner} {elapsed}");
    let review = members.review_full(&import).await?;
    bar.finish_and_clear();
    print_findings(&review.reading, out);
    let Some(changes) = &review.changes else { return Err(refusal(&review.reading)) };
    print_columns(&review.reading, changes, out);
    if let Some(undone) = &changes.undone {
        let (who, first) = (pluralize(undone.count, "member was", "members were"), undone.first.iter().take(LISTED_MAX));
        let lines: String = first.map(line).collect();
        out.warn(format!("{who} added or edited since the last import, and this file undoes that:\n{}", lines.trim_end()));
    }
    if args.dry_run {
        let ignored = describe_ignored(review.ignored.as_ref());
        out.result(&review, || format!("{}{ignored}\nThis was a dry run; nothing has changed.", describe(changes)))?;
        out.note(format!(" next: {}", args.without_dry_run()));
        return Ok(());
    }
    let replaces_a_list = changes.left.count > 0 || changes.total > changes.joined.count;
    let asks = replaces_a_list && args.consent.needs_prompt(out);
    if asks {
        out.instruct(describe(changes) + &describe_ignored(review.ignored.as_ref()));
        args.consent.confirm(out, "Replace the member list?", "the list stays as it is")?;
    }
    let bar = out.progress(1, "importing the list {bar:40} {percent} %");
    let done = members.import_full(&import.as_reviewed_full(changes)).await.map_err(|error| match CliError::from(error) {
        stale if stale.has_code("changed_meanwhile") => {
            CliError { next: "run the command again to see what would change now".to_owned(), ..stale }
        }
        error => error,
    })?;
    bar.finish_and_clear();
    let is_address = |fact: &FactCorrection| matches!(fact.fact.as_str(), "email" | "postal");
    if done.changed.first.iter().any(|member| member.facts.iter().any(is_address)) {
        out.note(
            "current elections keep the old addresses. To update them, and see whether a link needs replacing: \
             voting members edit MEMBER --update-rolls",
        );
    }
    out.result(&done, || {
        if asks {
            format!("The list now has {}.", pluralize(done.total, "member", "members"))
        } else {
            describe(&done) + &describe_ignored(done.ignored.as_ref())
        }
    })
}

/// Returns the error for a file that cannot be imported.
fn refusal(reading: &ListReading) -> CliError {
    let lines = reading.errors.iter().take(LISTED_MAX).map(|problem| format!("\n  line {}: {}", problem.line, problem.message));
    let what = match reading.problems {
        0 => "the file has no members".to_owned(),
        problems => format!("{} invalid{}", pluralize(problems, "line is", "lines are"), lines.collect::<String>()),
    };
    CliError::new(Exit::Refused, what, "correct the list, or say how to read it with --column, --skip or --correct")
        .with_code("invalid_voters")
}

/// Names the columns that are not stored.
fn print_columns(reading: &ListReading, changes: &MemberChanges, out: &Output) {
    let unread = reading.columns.iter().filter(|column| column.field == "-").map(|column| column.name.as_str());
    let unused: Vec<_> = unread.filter(|name| changes.columns.iter().all(|column| column.name != *name)).collect();
    if !unused.is_empty() {
        out.instruct(format!("note: these columns are not stored, unless you name them with --group-by: {}", unused.join(", ")));
    }
    if !changes.dropped_columns.is_empty() {
        out.warn(format!("these columns no longer make groups: {}", changes.dropped_columns.join(", ")));
    }
}

fn describe(changes: &MemberChanges) -> String {
    let kinds = [("joined", &changes.joined), ("changed", &changes.changed), ("left", &changes.left)];
    let mut rows = kinds.map(|(name, kind)| (name, kind.count.to_string())).to_vec();
    rows.push(("members", changes.total.to_string()));
    let mut text = fields(&rows);
    for (name, kind) in kinds.into_iter().filter(|(_, kind)| kind.count > 0) {
        text += &format!("\n{name}\n{}", kind.first.iter().take(LISTED_MAX).map(line).collect::<String>());
        if kind.count > LISTED_MAX as u64 {
            text += &format!("  and {} more\n", kind.count - LISTED_MAX as u64);
        }
    }
    text + &groups(&changes.columns)
}

fn line(member: &ChangedMember) -> String {
    format!("  {}\n", describe_changes(&member.label, &member.name, member.facts.iter().chain(&member.groups)))
}
