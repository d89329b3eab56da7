//! `voting completions`: generates shell completions.

use clap::Command;
use clap_complete::{Shell, generate};

use crate::context::Context;
use crate::exit::Result;

/// Print the completions for a shell.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting completions bash > ~/.local/share/bash-completion/completions/voting
  voting completions zsh  > ~/.zfunc/_voting
  voting completions fish > ~/.config/fish/completions/voting.fish")]
pub(crate) struct Args {
    /// The shell
    shell: Shell,
}

pub(crate) fn run(args: Args, cli: Command, context: &Context) -> Result<()> {
    let mut cli = cli.mut_subcommands(without_hidden);
    let mut script = Vec::new();
    generate(args.shell, &mut cli, "voting", &mut script);
    context.out.raw(&script)
}

/// Leaves out a command's hidden subcommands. The generator would offer them, and clap cannot remove one.
fn without_hidden(command: Command) -> Command {
    if !command.get_subcommands().any(Command::is_hide_set) {
        return command;
    }
    let name: &'static str = command.get_name().to_owned().leak();
    Command::new(name)
        .about(command.get_about().cloned().unwrap_or_default())
        .display_order(command.get_display_order())
        .args(command.get_arguments().cloned())
        .subcommands(command.get_subcommands().filter(|below| !below.is_hide_set()).cloned())
}
