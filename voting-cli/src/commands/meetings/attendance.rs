//! `voting meetings attendance`: the attendance list for the files.

use super::MeetingArg;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::output::Format;

/// Print a meeting's attendance list as CSV (organisers).
///
/// It says who attended in person or by proxy. It has no times, so you can keep it after the meeting's personal data is erased.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings attendance \"Annual Meeting\" > attendance.csv")]
pub(super) struct Args {
    #[command(flatten)]
    which: MeetingArg,
    /// Include each arrival and departure. The times give each member's pseudonym, even after an erasure
    #[arg(long)]
    with_times: bool,
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let meeting = args.which.managed(&context.client()?).await?;
    // An older gateway erases nothing, and cannot say so.
    if meeting.roll().erasure_full().await.is_ok_and(|status| status.erased_at.is_some()) {
        let what = "the attendance list was erased with the meeting's personal data";
        return Err(CliError::new(Exit::Refused, what, "the minutes still say how many members were entitled in each vote"));
    }
    let list = if args.with_times {
        context.out.warn("these times link names to pseudonyms for good: delete this list when you erase the meeting");
        meeting.attendance_list_with_times().await?
    } else {
        meeting.attendance_list().await?
    };
    if context.out.format() != Format::Json && !context.out.is_for_terminal() {
        return context.out.raw(&list);
    }
    let csv = String::from_utf8_lossy(&list);
    context.out.result(&serde_json::json!({ "meeting": meeting.id(), "csv": csv }), || {
        csv.trim_start_matches('\u{feff}').replace("\r\n", "\n")
    })
}
