//! `voting import`: runs a file of paper ballots as a real election, cast over HTTP.

use std::path::{Path, PathBuf};
use std::time::Duration;

use indicatif::ProgressBar;
use parking_lot::Mutex;
use voting_ballot_files::ballots::listed;
use voting_ballot_files::{BallotFile, ReadOptions, Source};
use voting_client::api::NewSealing;
use voting_client::error::CastError;
use voting_core::election::CountMethodId;
use voting_count::Rules;
use voting_import::{Comparison, Import, ImportError, PaperBallots, PaperError, Progress, Summary};

use crate::ballots::{self, Columns};
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::output::{Output, fields, pluralize, sanitize, table};
use crate::rules::{MarkArgs, PaperArgs, SealingArgs, SettingArgs, methods, only_statutes};

/// Import a file of ballots as an election, and compare the result (organisers).
///
/// Each ballot in the file becomes a voter with their own key, who casts it over HTTP: its first preference, or with --method its
/// whole ranking. Repeated ballots are cast once for each occurrence. The command then closes the election and compares the
/// server's result with its own count of the file. It waits for a server that goes down. To resume an interrupted import, run the
/// same command again. That needs the file `seed` in the state directory, the secret behind the import's keys.
///
/// Every receipt is verified and listed in a file, whose name is printed at the end. The exit code is 5 if the server's result
/// differs. Without --method, ballots that have no clear first preference are skipped.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting import glasgow-2012-ward1.blt
  voting import ward1.blt --title \"Linn, 2012\" --concurrency 128
  voting import ward1.blt --limit 500                the first 500 ballots only
  voting import ward1.blt --method scottish-stv      as the single transferable vote it was
  voting import mayor.csv --rules maine              as a statute says
  voting import ward1.blt --method scottish-stv --sealed           sealed and mixed by the server
  voting import ward1.blt --trustee Ann=KEY --trustee Ben=KEY      sealed; waits for the trustees
  voting import ward1.blt --new                      once more, as another election")]
#[command(mut_arg("rules", only_statutes))]
pub(crate) struct Args {
    /// The file, in any format that `voting count` reads
    file: PathBuf,
    /// Title of the election, if not the file's own
    #[arg(long)]
    title: Option<String>,
    /// The count method [default: plurality]
    #[arg(long, value_name = "METHOD", value_parser = methods())]
    method: Option<CountMethodId>,
    /// Number of seats [default: from the file]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    seats: Option<u16>,
    #[command(flatten)]
    paper: PaperArgs,
    #[command(flatten)]
    marks: MarkArgs,
    #[command(flatten)]
    settings: SettingArgs,
    /// Number of ballots sent concurrently
    #[arg(long, value_name = "N", default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..=1000))]
    concurrency: u16,
    /// Import the first N ballots only
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    limit: Option<u64>,
    /// Seal the ballots, and mix them if they are rankings. The server holds the key, unless you name trustees
    #[arg(long)]
    sealed: bool,
    #[command(flatten)]
    sealing: SealingArgs,
    /// Start a new election, even if this file was imported before
    #[arg(long)]
    new: bool,
    /// How many seconds a ballot or a step may take, e.g. while the server restarts
    #[arg(long, value_name = "SECONDS", default_value_t = 600, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    wait: u64,
    #[command(flatten)]
    columns: Columns,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let out = context.out;
    let method = args.settings.method(args.method).unwrap_or(CountMethodId::Plurality);
    let rules = Rules { seats: args.seats, ..args.settings.on_paper(method, args.paper) };
    let reading = ReadOptions { one_by_one: true, ..args.columns.reading(method) };
    let mut source = ballots::read(&args.file, &reading, &args.columns.meanings(), &out)?;
    source.file = args.marks.apply_to(source.file);
    source.file.notes_for_count().iter().for_each(|note| out.note(ballots::note_text(note)));
    if let Some(warning) = not_a_motion(&source.file) {
        out.warn(warning);
    }
    let ballots = to_cast(source, &args.file, args.limit, &rules)?;
    let client = context.client()?;
    client.signed_in().await?;
    warn_about(&ballots, &out);
    let bar = Mutex::new(ProgressBar::hidden());
    let usual = Import::new(&client, &ballots);
    let import = Import {
        title: args.title.unwrap_or(usual.title),
        sealing: args.sealing.to_model().or_else(|| args.sealed.then(NewSealing::server_alone)),
        start_new: args.new,
        timeout: Duration::from_secs(args.wait),
        concurrency: usize::from(args.concurrency),
        on_progress: &|progress| show(progress, &ballots, &mut bar.lock(), &out),
        ..usual
    };
    let summary = import.run(&client.wallet().locate("imports")).await?;
    out.result(&summary, || describe(&summary))?;
    if let Some((one, other)) = summary.collision {
        return Err(CliError::verification(
            format!("ballots {one} and {other} have receipts for the same place in the ledger"),
            "keep the list of receipts and tell whoever runs the server",
        ));
    }
    if summary.agrees {
        return Ok(());
    }
    Err(CliError::verification(
        "the server's result differs from the count of the file",
        format!("export the election, verify the bundle, and compare it with {}", summary.receipts.display()),
    ))
}

fn to_cast(source: Source, path: &Path, limit: Option<u64>, rules: &Rules) -> Result<PaperBallots> {
    PaperBallots::new(source, path, rules, limit).map_err(|error| {
        let error = match error {
            PaperError::Unreadable(error) => return error.into(),
            PaperError::Rules(error) => error.into(),
            PaperError::DoubtfulCandidate(_) => CliError::usage(error, "list the candidates with --candidates"),
            PaperError::TooMany => CliError::usage(error, "import a part of it with --limit"),
            PaperError::Tally(_) => CliError::usage(error, "correct the numbers of ballots in the file"),
            PaperError::Empty => CliError::usage(error, "check that it is the right file"),
            _ => CliError::usage(error, "choose another --method"),
        };
        CliError { what: format!("{}: {}", path.display(), error.what), ..error }
    })
}

/// Returns a warning if the options are answers. An import gives them no meaning, so it cannot say whether a motion is carried.
fn not_a_motion(file: &BallotFile) -> Option<String> {
    file.looks_like_a_motion().then(|| {
        format!(
            "the answers ({}) are imported as ordinary options, so the result names the one with the most votes; \
             to learn whether a motion is carried, use `voting count --motion`",
            listed(&file.candidates)
        )
    })
}

/// Warns about contents of the file that an election cannot represent.
fn warn_about(ballots: &PaperBallots, out: &Output) {
    if ballots.left_out() > 0 {
        let number = pluralize(ballots.left_out(), "ballot", "ballots");
        out.warn(format!("{number} without a clear first preference: left out, no voter can cast such a ballot"));
    }
    if ballots.only_write_ins() > 0 {
        let number = pluralize(ballots.only_write_ins(), "ballot", "ballots");
        out.warn(format!("{number} only for pooled write-ins: cast blank, so a quota can be lower than in `voting count`"));
    }
    if let names @ [_, ..] = ballots.ignored_withdrawals() {
        out.warn(format!("{} withdrew; first preferences for them are cast and counted as they stand", names.join(", ")));
    }
}

fn show(progress: Progress<'_>, ballots: &PaperBallots, bar: &mut ProgressBar, out: &Output) {
    let (options, count) = (ballots.contest().options.len(), ballots.count());
    match progress {
        Progress::Created(id) => out.note(format!("election {id} has {options} options, {count} ballots are to be cast")),
        Progress::Resumed(id) => out.note(format!("resuming election {id}")),
        Progress::Step(id, step) => out.note(format!("{step} {id}")),
        Progress::CountingWarning(message) => out.warn(message),
        Progress::Retrying(error) => out.detail(error.to_string()),
        Progress::Registering => *bar = out.progress(count, "registering keys {bar:40} {pos} of {len}"),
        Progress::Casting { recorded } => {
            *bar = out.progress(count, "casting {bar:40} {pos} of {len}  {per_sec}  {msg}");
            bar.set_position(recorded);
            bar.reset_eta();
        }
        Progress::Advanced(more) => bar.inc(more),
        Progress::Resending { times, reason } => bar.set_message(sanitize(&format!("sent again {times} times: {reason}"))),
        Progress::Finished { resent } => {
            bar.finish_and_clear();
            if resent > 0 {
                out.note(format!("{resent} requests had to be repeated; the same bytes count once"));
            }
        }
        _ => {}
    }
}

impl From<ImportError> for CliError {
    fn from(error: ImportError) -> Self {
        let (exit, next) = match error {
            ImportError::Client(error) => return error.into(),
            ImportError::Ballot { ballot, error: CastError::Refused(problem) } => {
                let error = Self::from(voting_client::Error::Refused(problem));
                return Self { what: format!("ballot {ballot}: {}", error.what), ..error };
            }
            ImportError::Ballot { ballot, error } => {
                let what = format!("ballot {ballot}: its outcome is not known yet: {error}");
                return Self::new(Exit::Unknown, what, "run the same command again: it resumes where it stopped");
            }
            ImportError::BadReceipt { ref evidence, .. } => {
                let kept = evidence.as_ref().map_or_else(ToString::to_string, |path| path.display().to_string());
                return Self::verification(error, format!("tell whoever runs the server; evidence: {kept}"));
            }
            ImportError::Running => (Exit::Failure, "wait for it, or start a separate one with --new"),
            ImportError::Trustees => (Exit::Unknown, "run the same command again when they have done their part"),
            ImportError::Cancelled(_) => (Exit::Failure, "start another with --new"),
            ImportError::OtherOptions(_) => (Exit::Verification, "someone changed the election; start another with --new"),
            ImportError::ForeignResult(_) => (Exit::Verification, "compare it with the exported bundle"),
            _ => (Exit::Failure, "look at the server's log, then run the same command again"),
        };
        Self::new(exit, error, next)
    }
}

fn describe(answer: &Summary) -> String {
    let row = |compared: &Comparison| {
        let word = match (compared.agrees(), compared.elected) {
            (false, _) => "DIFFERS",
            (true, true) => "elected",
            (true, false) => "",
        };
        let total = compared.total.server.clone();
        [compared.name.clone(), compared.file.to_string(), compared.server.to_string(), total, word.to_owned()]
    };
    let rows = answer.options.iter().chain([&answer.blank]).map(row);
    let rate = format!("{} ballots in {:.1} s, {:.0} per second", answer.cast, answer.seconds, answer.ballots_per_second);
    let verdict = if answer.agrees {
        "The server's result matches the count of the file."
    } else {
        "The server's result DIFFERS from the file."
    };
    format!(
        "{}\n{}\n{}\n{verdict}\n",
        answer.title,
        table(["option", "file", "server", "decided by", ""], rows),
        fields(&[
            ("election", answer.election.to_string()),
            ("ballots", answer.ballots.to_string()),
            ("cast now", rate),
            ("receipts", answer.receipts.display().to_string()),
        ])
    )
}

#[cfg(test)]
mod tests {
    use voting_count::{Overvote, Settings};

    use super::*;
    use crate::output::Format;

    fn error_of(text: &str, rules: &Rules) -> String {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), text).unwrap();
        let (columns, out) = (Columns::default(), Output::new(Format::Table, true, 0));
        let source = ballots::read(file.path(), &columns.reading(rules.method), &columns.meanings(), &out);
        source.and_then(|source| to_cast(source, file.path(), None, rules)).unwrap_err().what
    }

    #[test]
    fn answers_are_not_taken_for_a_motion_in_silence() {
        let warning =
            |text: &str| not_a_motion(&Source::from_reader("ballots", text.as_bytes(), &ReadOptions::default()).unwrap().file);
        assert!(warning("1: Support\n2: Oppose\n").unwrap().contains("(`Oppose`, `Support`) are imported as ordinary options"));
        assert_eq!(warning("1: Ada\n2: Bob\n"), None);
    }

    #[test]
    fn errors_name_the_line_or_the_option() {
        let error = error_of("3 2\nx\n", &Rules::of(CountMethodId::Plurality));
        assert!(error.contains("line 2: `x`") && error.contains("column 1"), "{error}");
        let settings = Settings { overvote: Some(Overvote::NextRank), ..Settings::default() };
        let error = error_of("2 1\n1 1 0\n0\nAda\nBob\n", &Rules { settings, ..Rules::of(CountMethodId::Schulze) });
        assert!(error.ends_with("--overvote does not apply to schulze"), "{error}");
    }
}
