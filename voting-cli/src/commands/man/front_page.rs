//! The manual page voting(1). Unlike the one that `clap_mangen` makes, it lists the commands in groups.

use std::io;

use clap::Command;
use clap_mangen::Man;
use clap_mangen::roff::{Roff, roman};

use crate::help::groups;

pub(super) fn render(cli: &Command) -> io::Result<Vec<u8>> {
    let (man, mut page) = (Man::new(cli.clone()), Vec::new());
    man.render_title(&mut page)?;
    man.render_name_section(&mut page)?;
    man.render_synopsis_section(&mut page)?;
    man.render_description_section(&mut page)?;
    commands(cli).to_writer(&mut page)?;
    man.render_options_section(&mut page)?;
    man.render_extra_section(&mut page)?;
    man.render_version_section(&mut page)?;
    Ok(page)
}

fn commands(cli: &Command) -> Roff {
    let mut roff = Roff::new();
    roff.control("SH", ["COMMANDS"]);
    for (heading, commands) in groups(cli) {
        roff.control("SS", [heading]);
        for command in commands {
            roff.control("TP", []);
            roff.text([roman(format!("voting-{}(1)", command.get_name()))]);
            roff.text([roman(command.get_about().map(ToString::to_string).unwrap_or_default())]);
        }
    }
    roff
}
