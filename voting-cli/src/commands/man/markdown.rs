//! The reference of all commands as Markdown, as the manual has it.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use clap::builder::{PossibleValue, StyledStr};
use clap::{Arg, Command};

use crate::help::groups;

/// An argument or option that this many commands have, with the same meaning, is explained only once.
const SHARED_BY: usize = 3;

/// What is explained only once, each with the mark that tells it from others of its name, such as ` (2)`.
type Shared = BTreeMap<Entry, String>;

/// An argument or option, as a table explains it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Entry {
    name: String,
    spelling: String,
    meaning: String,
}

impl Entry {
    fn of(arg: &Arg) -> Self {
        let name = arg.get_long().map_or_else(|| arg.to_string(), |long| format!("--{long}"));
        Self { name, spelling: spelling(arg), meaning: meaning(arg) }
    }

    fn row(&self, mark: &str) -> String {
        format!("| `{}`{mark} | {} |\n", self.spelling, self.meaning)
    }
}

/// Returns the global options and conventions, an index by reader, and a section for each command.
pub(super) fn reference(mut cli: Command) -> String {
    cli.build();
    let globals = cli.get_arguments().filter(|arg| is_shown(arg)).map(|arg| Entry::of(arg).row(""));
    let mut page = format!("## Options and conventions\n\n{}", table(globals));
    page += &help_text(cli.get_after_long_help());
    let shared = shared_entries(&cli);
    page += "## Shared arguments and options\n\n";
    page += "A command's section says which of these it takes. If a name has several meanings here, a number tells them apart.\n\n";
    page += &table(shared.iter().map(|(entry, mark)| entry.row(mark)));
    page += "## Commands\n\n";
    for (heading, commands) in groups(&cli) {
        let _ = writeln!(page, "### {heading}\n\n| command | purpose |\n|---|---|");
        for command in commands {
            let _ = writeln!(page, "| [`{0}`](#voting-{0}) | {1} |", command.get_name(), cell(command.get_about()));
        }
        page.push('\n');
    }
    for command in subcommands(&cli) {
        section(&mut page, &cli, &shared, command, "##");
    }
    format!("{}\n", page.trim_end())
}

fn subcommands(command: &Command) -> impl Iterator<Item = &Command> {
    command.get_subcommands().filter(|sub| sub.get_name() != "help" && !sub.is_hide_set())
}

/// Returns the arguments that a command has beside the global ones.
fn own_arguments<'a>(cli: &Command, command: &'a Command) -> Vec<&'a Arg> {
    let is_inherited = |arg: &Arg| cli.get_arguments().any(|own| own.is_global_set() && own.get_long() == arg.get_long());
    command.get_arguments().filter(|arg| is_shown(arg) && !is_inherited(arg)).collect()
}

/// Finds the arguments and options that several commands have, and numbers those of the same name.
fn shared_entries(cli: &Command) -> Shared {
    let mut uses: BTreeMap<Entry, usize> = BTreeMap::new();
    let mut commands: Vec<&Command> = subcommands(cli).collect();
    while let Some(command) = commands.pop() {
        commands.extend(subcommands(command));
        for arg in own_arguments(cli, command) {
            *uses.entry(Entry::of(arg)).or_default() += 1;
        }
    }
    let mut by_name: BTreeMap<String, Vec<Entry>> = BTreeMap::new();
    for (entry, count) in uses {
        if count >= SHARED_BY {
            by_name.entry(entry.name.clone()).or_default().push(entry);
        }
    }
    let mut shared = Shared::new();
    for entries in by_name.into_values() {
        let is_ambiguous = entries.len() > 1;
        for (index, entry) in entries.into_iter().enumerate() {
            let mark = if is_ambiguous { format!(" ({})", index + 1) } else { String::new() };
            shared.insert(entry, mark);
        }
    }
    shared
}

fn section(page: &mut String, cli: &Command, shared: &Shared, command: &Command, level: &str) {
    let _ = write!(page, "{level} {}\n\n", command.get_bin_name().unwrap_or_default());
    *page += &help_text(command.get_long_about().or(command.get_about()));
    if !command.is_subcommand_required_set() {
        let usage = command.clone().render_usage().to_string();
        let _ = write!(page, "```text\n{}\n```\n\n", usage.trim_start_matches("Usage: "));
        let mut rows = Vec::new();
        let mut names = Vec::new();
        for arg in own_arguments(cli, command) {
            let entry = Entry::of(arg);
            match shared.get(&entry) {
                Some(mark) => names.push(format!("`{}`{mark}", entry.name)),
                None => rows.push(entry.row("")),
            }
        }
        *page += &table(rows.into_iter());
        if !names.is_empty() {
            let _ = write!(page, "[Shared arguments and options](#shared-arguments-and-options): {}\n\n", names.join(", "));
        }
    }
    *page += &help_text(command.get_after_long_help());
    for sub in subcommands(command) {
        section(page, cli, shared, sub, "###");
    }
}

/// Returns a table of arguments, or nothing if there are none.
fn table(rows: impl Iterator<Item = String>) -> String {
    let rows: String = rows.collect();
    if rows.is_empty() { String::new() } else { format!("| argument | meaning |\n|---|---|\n{rows}\n") }
}

fn is_shown(arg: &Arg) -> bool {
    !arg.is_hide_set() && arg.get_id() != "help"
}

fn spelling(arg: &Arg) -> String {
    let short = arg.get_short().map(|letter| format!("-{letter}, ")).unwrap_or_default();
    format!("{short}{arg}").replace('|', "\\|")
}

fn meaning(arg: &Arg) -> String {
    let mut lines = vec![cell(arg.get_long_help().or(arg.get_help()))];
    if arg.get_action().takes_values() {
        let value = |value: &PossibleValue| match value.get_help() {
            Some(help) => format!("`{}`: {}", value.get_name(), cell(Some(help))),
            None => format!("`{}`", value.get_name()),
        };
        lines.extend(arg.get_possible_values().iter().filter(|value| !value.is_hide_set()).map(value));
        let defaults = arg.get_default_values().iter().filter(|default| !default.is_empty());
        lines.extend(defaults.map(|default| format!("Default: `{}`", default.display())));
    }
    lines.extend(arg.get_env().map(|name| format!("Environment: `{}`", name.display())));
    lines.join("<br>")
}

fn cell(help: Option<&StyledStr>) -> String {
    let text = help.map(StyledStr::to_string).unwrap_or_default();
    prose(&text.split_whitespace().collect::<Vec<_>>().join(" ")).replace('|', "\\|")
}

/// Returns help as paragraphs. Indented lines are examples or aligned lists, so they become code blocks.
fn help_text(help: Option<&StyledStr>) -> String {
    let text = help.map(StyledStr::to_string).unwrap_or_default();
    let mut blocks: Vec<(bool, String)> = Vec::new();
    for line in text.lines() {
        let (is_code, content) = line.strip_prefix("  ").map_or((false, line), |content| (true, content));
        match blocks.last_mut() {
            Some((was_code, block)) if *was_code == is_code || line.is_empty() => *block += &format!("\n{content}"),
            _ => blocks.push((is_code, content.to_owned())),
        }
    }
    let markdown = |(is_code, block): &(bool, String)| match is_code {
        true => format!("```text\n{}\n```\n\n", block.trim_end()),
        false => format!("{}\n\n", prose(block.trim())),
    };
    blocks.iter().map(markdown).collect()
}

/// Escapes what Markdown would take for HTML or emphasis. Help already uses backticks for code.
fn prose(text: &str) -> String {
    let escape =
        |(at, part): (usize, &str)| if at % 2 == 0 { part.replace('<', "\\<").replace('*', "\\*") } else { part.to_owned() };
    text.split('`').enumerate().map(escape).collect::<Vec<_>>().join("`")
}
