//! Sorts the commands by their readers, for `--help`, the manual page, the completions and the reference.

use std::fmt::Write as _;

use clap::Command;

/// Every command, under those who use it. A command that is missing here is in no list, and a test fails. A build may lack
/// one that is here.
const READERS: [(&str, &[&str]); 6] = [
    ("For voters", &["vote", "receipt", "check-seal", "login", "logout", "whoami", "account"]),
    (
        "For organisers",
        &[
            "today",
            "poll",
            "elections",
            "voters",
            "members",
            "meetings",
            "nominations",
            "paper",
            "rules",
            "count",
            "import",
            "repair",
        ],
    ),
    ("For auditors and trustees", &["export", "verify", "trust", "board", "witness", "audit", "trustee"]),
    ("For administrators", &["organisation", "people", "mail", "tokens", "webhooks", "partner"]),
    ("For operators", &["serve", "doctor", "backup", "move", "clock", "cluster", "node", "gateway", "keys"]),
    ("For developers", &["dev", "generate", "simulate", "bench", "completions", "man"]),
];

/// Help is wrapped at this width, or at that of a narrower terminal.
pub(crate) const WIDTH_MAX: usize = 110;

/// Returns each heading with its commands.
pub(crate) fn groups(cli: &Command) -> impl Iterator<Item = (&'static str, Vec<&Command>)> {
    READERS
        .into_iter()
        .map(move |(heading, names)| (heading, names.iter().filter_map(|name| cli.find_subcommand(name)).collect::<Vec<_>>()))
}

/// Puts the commands in the order of their groups, and lists them under their headings in `--help`.
pub(crate) fn grouped(mut cli: Command) -> Command {
    // Clap has one heading for all commands. It aligns and wraps them in one list, which then gets the headings.
    let mut list = Command::new("commands").help_template("{subcommands}").disable_help_subcommand(true).max_term_width(WIDTH_MAX);
    for (place, &name) in READERS.iter().flat_map(|(_, names)| names.iter()).enumerate() {
        let Some(command) = cli.find_subcommand(name) else { continue };
        list = list.subcommand(Command::new(name).about(command.get_about().cloned().unwrap_or_default()));
        cli = cli.mut_subcommand(name, |command| command.display_order(place));
    }
    let commands = with_headings(&list.render_help().ansi().to_string(), &cli);
    let style = *cli.get_styles().get_header();
    cli.help_template(format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n{commands}\n{style}Options:{style:#}\n{{options}}{{after-help}}"
    ))
}

/// Inserts the headings into clap's list of the commands.
fn with_headings(list: &str, cli: &Command) -> String {
    let style = cli.get_styles().get_header();
    let mut headings = groups(cli).flat_map(|(heading, commands)| (0..commands.len()).map(move |at| (at == 0).then_some(heading)));
    let mut text = String::new();
    for line in list.lines() {
        let is_continuation = line.starts_with("   ");
        if !is_continuation && let Some(heading) = headings.next().flatten() {
            let _ = writeln!(text, "\n{style}{heading}:{style:#}");
        }
        let _ = writeln!(text, "{line}");
    }
    text
}
