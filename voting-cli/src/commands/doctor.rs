//! `voting doctor`: diagnoses problems and suggests fixes.

use std::path::{Path, PathBuf};

use voting_client::Client;
use voting_doctor::{Cause, Doctor, Fault, Frontend, Log};

use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::office::Office;
use crate::output::table;
use crate::server::{Settings, invalid_config, start_error};
use crate::version::build;
use crate::{copy, state};

/// Check this machine and the server, and suggest a fix for each problem
///
/// The command checks the state directory, the server, the genesis, the session and the clocks. A server's clock fails if it is
/// faulty, or more than a second from the agreed time. This machine's clock fails if it is more than five seconds from the server's.
///
/// With --config, it also checks settings, keys and their permissions, Redis, the authorities, the public address, the mail login
/// and sign-in providers. It reports a disk with less than 2 GB and less than 10 % free, a certificate that is overdue for renewal, a newest
/// backup older than twice `backup.every_hours`, backups that fail or still hold erased data,
/// a continuous copy that fails or lags, and machines that differ in version or commit, or report none. It reports a Redis that evicts
/// keys, has no append-only file, is short of memory or has a slot stuck in migration. If the server is stopped, it reads its ledgers
/// for damage, without changing them.
///
/// --report works even when the server is down, and sends nothing. Its file includes the last 2,000 lines of each log. Passwords
/// and sensitive settings are removed. Keys, tokens, codes, and mail and IP addresses become placeholders such as `[hex 1]`; equal
/// numbers mean equal values. Logs are redacted by pattern, so names and unrecognised passwords remain: read the file before you
/// send it.
///
/// The exit code is 1 if there is a problem, and 4 if no server responds.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting doctor
  voting doctor --url https://vote.example.com --output json
  voting doctor --config /srv/voting/voting.toml          on the machine of a server, gateway or authority
  voting doctor --config voting.toml --report report.json   one file to send with a bug report")]
pub(crate) struct Args {
    /// The configuration of a server, gateway or authority on this machine
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Also write a new file for a bug report: findings, versions, settings, status, metrics, sizes of files and logs, without secrets
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,
    /// A log for the report, instead of the journal of systemd; may be given several times
    #[arg(long, value_name = "FILE", requires = "report")]
    log: Vec<PathBuf>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    if let Some(path) = args.report.as_deref().filter(|path| path.exists()) {
        return Err(report_exists(path));
    }
    let config = args.config.as_deref();
    let frontend = &CommandLine { context, config };
    let diagnosis = Doctor { wallet: &state::root()?, url: &context.url, config, build: build(), frontend }.examine().await;
    let findings = &diagnosis.findings;
    context.out.result(findings, || {
        let rows = findings.iter().map(|finding| {
            let ok = if finding.ok { "ok" } else { "WRONG" };
            let fix = finding.fix.as_ref().map_or_else(String::new, |fix| format!("\nfix: {fix}"));
            [finding.check.to_owned(), ok.to_owned(), format!("{}{fix}", finding.detail)]
        });
        table(["check", "", "found"], rows)
    })?;
    if let Some(path) = &args.report {
        let (logs, lacking) = logs(&args)?;
        let report = format!("{:#}\n", diagnosis.report(&logs).await);
        if !state::write_new(path, report.as_bytes())? {
            return Err(report_exists(path));
        }
        context.out.note(format!("the report is in {}; secrets are taken out, but read it before you send it", path.display()));
        lacking.into_iter().for_each(|what| context.out.warn(what));
    }
    let wrong = findings.iter().filter(|finding| !finding.ok).count();
    match (wrong, &diagnosis.unreachable) {
        (0, _) => Ok(()),
        (_, None) => {
            Err(CliError::failure(format!("{wrong} of {} checks found something wrong", findings.len()), "apply the fixes above"))
        }
        (_, Some(url)) => Err(CliError::new(Exit::Unreachable, format!("no server answers at {url}"), "apply the fixes above")),
    }
}

fn report_exists(path: &Path) -> CliError {
    CliError::usage(format!("{} is there already", path.display()), "give --report the name of a new file")
}

/// Reads the given files, or else the journal on a server's machine. Also returns a warning about missing data.
fn logs(args: &Args) -> Result<(Vec<Log>, Option<&'static str>)> {
    let lacking = match (args.log.as_slice(), &args.config) {
        ([], None) => "it has no settings and no log: on the machine of the server, add --config FILE",
        ([], Some(_)) => match Log::of_journal() {
            Some(log) => return Ok((vec![log], None)),
            None => "it has no log, as journalctl shows you none of the service: run this as root, or add --log FILE",
        },
        (files, _) => {
            let unread = |path: &Path, error| CliError::usage(format!("the log {}: {error}", path.display()), "check --log");
            let logs = files.iter().map(|path| Log::of_file(path).map_err(|error| unread(path, error)));
            return Ok((logs.collect::<Result<_>>()?, None));
        }
    };
    Ok((Vec::new(), Some(lacking)))
}

/// Gives the checks this program's clients and advice.
struct CommandLine<'a> {
    context: &'a Context,
    config: Option<&'a Path>,
}

impl Frontend for CommandLine<'_> {
    fn client(&self, url: &str, _: &Path) -> Result<Client, Fault> {
        self.context.client_at(url).map(|client| Client::clone(&client)).map_err(fault)
    }

    fn administrator(&self, config: &Path) -> Result<Option<Client>, Fault> {
        match Office::load(config, &[]).and_then(|office| office.client(self.context.out)) {
            Err(error) if error.exit == Exit::Unreachable => Ok(None), // the server has never run
            client => client.map(|client| Some(Client::clone(&client))).map_err(fault),
        }
    }

    fn explain(&self, cause: Cause) -> Fault {
        fault(match cause {
            Cause::Client(error) => error.into(),
            Cause::Survey(error) => error.into(),
            Cause::Start(error) => start_error(error, self.config.map_or(Settings::Options, Settings::File)),
            Cause::Copy(error) => copy::explain(error),
            Cause::NotAGateway => CliError::usage(cause, "check the address: --url or VOTING_URL"),
            _ => invalid_config(cause),
        })
    }

    fn token_name(&self) -> &str {
        "VOTING_TOKEN"
    }
}

fn fault(error: CliError) -> Fault {
    Fault { what: error.what, fix: error.next }
}
