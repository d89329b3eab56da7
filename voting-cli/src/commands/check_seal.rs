//! `voting check-seal`: checks on a second device what a tested ballot held.

use std::path::Path;

use serde_json::json;
use voting_client::partner::GuardedLink;
use voting_client::voter::{CheckedSeal, SealTest};

use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::lists::read_file;
use crate::naming::readable;
use crate::output::fields;
use crate::selection::read_back;

/// Check a test of the seal that was made on another device.
///
/// A voter who tests the seal of a ballot, in the browser or with `voting vote --test-seal`, gets a link or a file. This command
/// seals that ballot again, to the election's key on the ledger, and shows what it held. The test is not sent anywhere. The exit
/// code is 5 if the ballot held something other than the test says.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting check-seal 'https://vote.example.org/app/check-seal#AQ…'
  voting check-seal seal-test.txt --url https://vote.example.org    do not rely on the address in the test
  voting check-seal seal-test.txt --election 'https://vote.example.org/vote/3f9a…#…'    for members only")]
pub(crate) struct Args {
    /// The link, in single quotes; or a file that holds it, or - for stdin
    test: String,
    /// If the election is for members only and you are not signed in: your voting link, or a viewing link
    #[arg(long, short, value_name = "LINK")]
    election: Option<String>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    // A partner does not serve the authorities' certificates, against which this command checks the key.
    if GuardedLink::parse(&args.test).is_some() {
        let next =
            "open the link in a browser, or save the test as a file on the device that made it, and give that file to this command";
        return Err(CliError::usage("this link is for the partner's page, which checks the test in a browser", next));
    }
    let test: SealTest = match args.test.contains("://") {
        true => args.test.parse()?,
        false => String::from_utf8_lossy(&read_file(Path::new(&args.test))?).parse()?,
    };
    let client = match &args.election {
        Some(link) => readable(context, link).await?.0,
        None if context.is_url_given => context.client()?,
        None => Client::new(test.server(), context.out)?,
    };
    let CheckedSeal { title, code, contests, terms, selections, .. } = client.check_seal(&test).await.map_err(advise)?;
    let is_answered = |at: &usize| selections.get(*at).is_some_and(|selection| !selection.is_absent());
    let questions: Vec<_> = contests.into_iter().enumerate().filter(|(at, _)| is_answered(at)).collect();
    let held = read_back(&questions, &terms, &selections);
    let server = client.address();
    let answer = json!({ "election": test.election(), "title": title, "server": server, "code": code, "held": held });
    context.out.result(&answer, || {
        let mut rows = vec![("election", title.clone()), ("server", server.to_owned()), ("code", code.clone())];
        rows.extend(held.iter().map(|answer| ("contained", answer.clone())));
        format!(
            "{}Compare this with what you chose, and with the code that you saw before the test.\n\
             If anything is different, do not vote with that device, and tell whoever runs the election.\n",
            fields(&rows)
        )
    })
}

fn advise(error: voting_client::Error) -> CliError {
    let error = CliError::from(error);
    match error.has_code("unknown_election") {
        true => CliError { next: "if it is for members only, add your voting link: --election 'LINK'".to_owned(), ..error },
        false => error,
    }
}
