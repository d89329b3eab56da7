//! `voting meetings code`: one member's access code, for somebody who has come without it.

use serde::Serialize;

use super::MeetingArg;
use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::output::{Output, fields};

/// Hand out a member's access code and link (organisers).
///
/// Check first who is asking: anyone who has the code can vote in that member's place. It is the code that they were sent, and
/// the audit log records that it was handed out.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings code \"Annual Meeting\" 1017")]
pub(super) struct Args {
    #[command(flatten)]
    which: MeetingArg,
    /// The member, by number or email address, or a representative by their label
    member: String,
}

/// Somebody's way into a meeting.
#[derive(Serialize)]
pub(super) struct Access {
    pub(super) label: String,
    pub(super) name: String,
    pub(super) code: String,
    pub(super) link: String,
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    let to = args.which.managed(&client).await?.roll().hand_out_link(&args.member).await?;
    Access { label: to.label, name: to.name, code: to.code, link: to.link }.print(&client, &context.out)
}

impl Access {
    pub(super) fn print(mut self, client: &Client, out: &Output) -> Result<()> {
        client.complete_link(&mut self.link);
        out.note("Give this to nobody else: anyone who has it can vote in this person's place.");
        out.result(&self, || {
            let who = format!("{} {}", self.label, self.name).trim_end().to_owned();
            fields(&[("for", who), ("code", self.code.clone()), ("link", self.link.clone())])
        })
    }
}
