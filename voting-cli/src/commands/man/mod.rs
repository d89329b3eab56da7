//! `voting man`: manual pages, made from the same descriptions as `--help`.

mod front_page;
mod markdown;

use std::path::{Path, PathBuf};

use serde_json::json;

use crate::context::Context;
use crate::exit::Result;
use crate::state;

/// Print the manual page, or write one page per command.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting man | man -l -
  voting man --out ~/.local/share/man/man1
  voting man --markdown > commands.md")]
pub(crate) struct Args {
    /// Write voting.1, voting-vote.1, … to this directory
    #[arg(short = 'o', long = "out", alias = "dir", value_name = "DIR")]
    dir: Option<PathBuf>,
    /// Print the reference of all commands as Markdown
    #[arg(long, conflicts_with = "dir")]
    markdown: bool,
}

pub(crate) fn run(args: Args, cli: clap::Command, context: &Context) -> Result<()> {
    if args.markdown {
        return context.out.raw(markdown::reference(cli).as_bytes());
    }
    let front_page = front_page::render(&cli).map_err(|error| state::io_error("write", Path::new("voting.1"), &error))?;
    let Some(dir) = args.dir else { return context.out.raw(&front_page) };
    std::fs::create_dir_all(&dir).map_err(|error| state::io_error("create", &dir, &error))?;
    let written = clap_mangen::generate_to(cli, &dir).and_then(|()| std::fs::write(dir.join("voting.1"), front_page));
    written.map_err(|error| state::io_error("write to", &dir, &error))?;
    context.out.result(&json!({ "dir": dir }), || {
        format!("the pages are in {}; read them with: man -l {}/voting.1", dir.display(), dir.display())
    })
}
