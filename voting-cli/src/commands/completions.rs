//! `voting completions`: generates shell completions.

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

pub(crate) fn run(args: Args, mut cli: clap::Command, context: &Context) -> Result<()> {
    let mut script = Vec::new();
    generate(args.shell, &mut cli, "voting", &mut script);
    context.out.raw(&script)
}
