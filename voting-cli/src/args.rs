//! The command line: global options, the list of commands, and dispatch. Each command declares its own arguments.

use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

#[cfg(feature = "bench")]
use crate::commands::bench;
use crate::commands::{
    account, audit, backup, board, check_seal, clock, cluster, completions, count, dev, doctor, elections, export, gateway,
    generate, import, keys, login, logout, mail, man, meetings, members, moving, node, nominations, organisation, paper, partner,
    people, poll, receipt, repair, rules, serve, simulate, today, tokens, trust, trustee, verify, vote, voters, webhooks, whoami,
    witness,
};
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::help;
use crate::output::Format;

/// Shown under `voting --help`.
const EXAMPLES: &str = "\
Examples:
  voting dev                                        a whole network here, with a demo election
  voting login                                      sign in through the browser
  voting elections list                             what there is to vote on
  voting vote \"Board 2026\" --choice Ada             vote, and keep a receipt that proves it
  voting receipt verify                             check that receipt, offline
  voting export \"Board 2026\" -o board.bundle && voting verify board.bundle

A quick vote, which prints a link for each voter:
  voting poll \"Where do we eat?\" Pizza Sushi --voters friends.txt

Holding an election, step by step; each command names the next:
  voting elections create --title Board --candidate Ada --candidate Bob
  voting voters add Board members.xlsx
  voting elections announce Board
  voting voters invite Board
  voting elections open Board
  voting voters remind Board
  voting elections close Board
  voting elections results Board";

/// The rules that all commands follow. Shown under `voting --help`.
const CONVENTIONS: &str = "\
In every command:
  You may shorten an election's title or id to a unique prefix (at least four characters for an id).
  Case is ignored.

  Results go to stdout, everything else to stderr. With --output json, a result is one JSON value
  and an error is one line: {\"error\": {\"exit_code\", \"kind\", \"code\", \"what\", \"next\"}}. The kinds
  follow the exit codes below. After a refusal, `code` is the server's error code.

  Irreversible steps ask for confirmation if stdin and stderr are terminals. --yes skips the
  question, and declining exits with 2. Passwords are never arguments, and never stored.";

/// Run elections, vote, and verify them offline.
#[derive(Debug, Parser)]
#[command(name = "voting", version = env!("VOTING_VERSION"), after_help = "`voting COMMAND --help` shows a command's options and examples.")]
#[command(after_long_help = format!("{EXAMPLES}\n\n{CONVENTIONS}\n\n{}", Exit::help()))]
#[command(arg_required_else_help = true, max_term_width = help::WIDTH_MAX)]
pub(crate) struct Cli {
    #[command(flatten)]
    pub(crate) global: Global,
    #[command(subcommand)]
    pub(crate) command: Command,
}

impl Cli {
    /// Parses the program's arguments. On a usage error, clap prints it and exits with 2.
    pub(crate) fn read() -> Self {
        let mut matches = Self::grouped().get_matches();
        Self::from_arg_matches_mut(&mut matches).unwrap_or_else(|error| error.format(&mut Self::grouped()).exit())
    }

    /// Returns the description of all commands, sorted by their readers.
    fn grouped() -> clap::Command {
        help::grouped(Self::command())
    }
}

/// Options that every command takes.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Global options")]
pub(crate) struct Global {
    /// Address of the gateway [default: that of the last login, or else http://localhost:8000]
    #[arg(long, global = true, env = "VOTING_URL", value_name = "URL")]
    pub(crate) url: Option<String>,
    /// Output format: text, JSON, or (`count` only) a page to print and sign
    #[arg(long, global = true, value_enum, default_value_t, value_name = "FORMAT")]
    pub(crate) output: Format,
    /// Print results and errors only
    #[arg(long, short, global = true)]
    pub(crate) quiet: bool,
    /// Print every request as well
    #[arg(long, short, global = true, action = clap::ArgAction::Count)]
    pub(crate) verbose: u8,
}

/// The commands. Each also needs its place in the table of [`help`], which lists them by reader.
#[derive(Debug, Subcommand)]
#[allow(clippy::large_enum_variant, reason = "a process has only one")]
pub(crate) enum Command {
    Dev(dev::Args),
    Serve(serve::Args),
    Cluster(cluster::Args),
    Node(node::Args),
    Gateway(gateway::Args),
    Audit(audit::Args),
    Backup(backup::Args),
    Move(moving::Args),
    Clock(clock::Args),
    Keys(keys::Args),
    #[cfg(feature = "bench")]
    Bench(bench::Args),
    Login(login::Args),
    Logout(logout::Args),
    Whoami(whoami::Args),
    Account(account::Args),
    Tokens(tokens::Args),
    Organisation(organisation::Args),
    People(people::Args),
    Mail(mail::Args),
    Webhooks(webhooks::Args),
    Partner(partner::Args),
    Today(today::Args),
    Repair(repair::Args),
    Members(members::Args),
    Poll(poll::Args),
    Elections(elections::Args),
    Meetings(meetings::Args),
    Voters(voters::Args),
    Nominations(nominations::Args),
    Paper(paper::Args),
    Rules(rules::Args),
    Vote(vote::Args),
    CheckSeal(check_seal::Args),
    Receipt(receipt::Args),
    Generate(generate::Args),
    Import(import::Args),
    Count(count::Args),
    Export(export::Args),
    Board(board::Args),
    Witness(witness::Args),
    Trustee(trustee::Args),
    Verify(verify::Args),
    Trust(trust::Args),
    Simulate(simulate::Args),
    Doctor(doctor::Args),
    Completions(completions::Args),
    Man(man::Args),
}

impl Command {
    /// Runs the command.
    pub(crate) async fn run(self, context: &Context) -> Result<()> {
        if matches!(context.out.format(), Format::Html | Format::Rctab) && !matches!(self, Self::Count(_)) {
            return Err(CliError::usage(
                "only `voting count` makes a page or rounds for other programs",
                "choose --output table or --output json",
            ));
        }
        match self {
            Self::Audit(args) => audit::run(args, context).await,
            Self::Backup(args) => backup::run(args, context).await,
            Self::Move(args) => moving::run(args, context).await,
            #[cfg(feature = "bench")]
            Self::Bench(args) => bench::run(args, context).await,
            Self::Dev(args) => dev::run(args, context).await,
            Self::Serve(args) => serve::run(args, context).await,
            Self::Node(args) => node::run(args, context).await,
            Self::Gateway(args) => gateway::run(args, context).await,
            Self::Cluster(args) => cluster::run(args, context).await,
            Self::Clock(args) => clock::run(args, context).await,
            Self::Keys(args) => keys::run(args, context),
            Self::Login(args) => login::run(args, context).await,
            Self::Logout(args) => logout::run(args, context).await,
            Self::Today(args) => today::run(args, context).await,
            Self::Repair(args) => repair::run(args, context).await,
            Self::Whoami(args) => whoami::run(args, context).await,
            Self::Account(args) => account::run(args, context).await,
            Self::Tokens(args) => tokens::run(args, context).await,
            Self::People(args) => people::run(args, context).await,
            Self::Mail(args) => mail::run(args, context).await,
            Self::Webhooks(args) => webhooks::run(args, context).await,
            Self::Partner(args) => partner::run(args, context).await,
            Self::Poll(args) => poll::run(args, context).await,
            Self::Elections(args) => elections::run(args, context).await,
            Self::Meetings(args) => meetings::run(args, context).await,
            Self::Organisation(args) => organisation::run(args, context).await,
            Self::Members(args) => members::run(args, context).await,
            Self::Voters(args) => voters::run(args, context).await,
            Self::Nominations(args) => nominations::run(args, context).await,
            Self::Paper(args) => paper::run(args, context).await,
            Self::Rules(args) => rules::run(args, context).await,
            Self::Vote(args) => vote::run(args, context).await,
            Self::CheckSeal(args) => check_seal::run(args, context).await,
            Self::Receipt(args) => receipt::run(args, context).await,
            Self::Generate(args) => generate::run(args, context),
            Self::Import(args) => import::run(args, context).await,
            Self::Count(args) => count::run(args, context),
            Self::Board(args) => board::run(args, context).await,
            Self::Witness(args) => witness::run(args, context).await,
            Self::Trustee(args) => trustee::run(args, context).await,
            Self::Export(args) => export::run(args, context).await,
            Self::Verify(args) => verify::run(args, context),
            Self::Simulate(args) => simulate::run(args, context).await,
            Self::Trust(args) => trust::run(args, context).await,
            Self::Doctor(args) => doctor::run(args, context).await,
            Self::Completions(args) => completions::run(args, Cli::grouped(), context),
            Self::Man(args) => man::run(args, Cli::grouped(), context),
        }
    }

    /// Returns the log filter that applies without RUST_LOG. Servers log more, because the log is their only output. `serve`
    /// omits the membership messages of its in-process authorities, which are noise.
    pub(crate) const fn default_log_filter(&self) -> &'static str {
        match self {
            Self::Node(_) | Self::Gateway(_) => "info",
            Self::Serve(_) => "warn,voting_gateway=info",
            _ => "warn",
        }
    }
}

#[cfg(test)]
mod names;

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn the_command_line_is_consistent() {
        Cli::grouped().debug_assert();
    }

    #[test]
    fn every_command_is_in_one_group() {
        let cli = Cli::command();
        let listed: Vec<_> = help::groups(&cli).flat_map(|(_, commands)| commands).map(clap::Command::get_name).collect();
        for name in cli.get_subcommands().map(clap::Command::get_name) {
            let places = listed.iter().filter(|listed| **listed == name).count();
            assert_eq!(places, 1, "give `{name}` one place in READERS, in help.rs");
        }
    }

    #[test]
    fn help_lists_each_command_under_its_readers() {
        let text = Cli::grouped().render_help().to_string();
        for (heading, commands) in help::groups(&Cli::command()) {
            let section = text.split("\n\n").find_map(|section| section.strip_prefix(heading)?.strip_prefix(":\n")).unwrap();
            let entries = section.lines().filter(|line| !line.starts_with("   "));
            let names: Vec<_> = entries.filter_map(|line| line.split_whitespace().next()).collect();
            assert_eq!(names, commands.iter().map(|command| command.get_name()).collect::<Vec<_>>(), "{text}");
        }
        let headings: Vec<_> = text.lines().filter(|line| line.starts_with("For ")).take(2).collect();
        assert_eq!(headings, ["For voters:", "For organisers:"]);
    }

    #[test]
    fn help_has_one_word_for_one_thing() {
        fn look(command: &clap::Command, path: &str) {
            let about = [command.get_about(), command.get_long_about(), command.get_after_long_help()];
            let mut text: String = about.into_iter().flatten().map(|text| format!("{text} ")).collect();
            for arg in command.get_arguments().filter(|arg| !arg.is_hide_set()) {
                let help = arg.get_help().map(ToString::to_string).unwrap_or_default();
                text += &format!("--{} {help} ", arg.get_long().unwrap_or_default());
            }
            for old in ["--contest", "--audience", "--ahead", "elections publish ", "elections publish`", "voters import"] {
                assert!(!text.contains(old), "{path} says {old}; see the glossary");
            }
            for sub in command.get_subcommands().filter(|sub| !sub.is_hide_set()) {
                look(sub, &format!("{path} {}", sub.get_name()));
            }
        }
        look(&Cli::command(), "voting");
    }

    #[test]
    fn every_command_explains_itself() {
        fn look(command: &clap::Command, path: &str) {
            for sub in command.get_subcommands().filter(|sub| sub.get_name() != "help") {
                let path = format!("{path} {}", sub.get_name());
                assert!(sub.get_about().is_some(), "{path} has no description");
                for arg in sub.get_arguments().filter(|arg| !arg.is_hide_set()) {
                    assert!(arg.get_help().is_some(), "{path} does not explain {}", arg.get_id());
                }
                let leaf = sub.get_subcommands().next().is_none();
                assert!(!leaf || sub.get_after_long_help().is_some(), "{path} has no example");
                look(sub, &path);
            }
        }
        look(&Cli::command(), "voting");
    }
}
