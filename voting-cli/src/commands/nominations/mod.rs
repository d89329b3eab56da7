//! `voting nominations`: members propose candidates and motions, and the organiser admits them to the ballot.

mod call;
mod members;
mod office;
mod seen;
mod show;

use clap::Subcommand;
use voting_client::Nominations;

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::naming::resolve;

/// Collect candidates and motions from the members.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Call(Box<call::Args>),
    Mail(office::MailArgs),
    Letters(office::LettersArgs),
    Show(show::Args),
    Propose(Box<members::ProposeArgs>),
    Edit(members::EditArgs),
    /// Accept a nomination (nominees).
    ///
    /// You agree that your name, your statement and your photo are published.
    #[command(
        after_long_help = "Examples:\n  voting nominations accept LINK 3\n  voting nominations accept \"Board 2031\" 3 --on-paper"
    )]
    Accept(members::AcceptArgs),
    /// Decline a nomination (nominees).
    #[command(after_long_help = "Examples:\n  voting nominations decline LINK 3")]
    Decline(members::AnswerArgs),
    Support(members::SupportArgs),
    /// Take a proposal back (its proposer, organisers).
    #[command(after_long_help = "Examples:\n  voting nominations withdraw LINK 3")]
    Withdraw(One),
    /// Put a candidate or a motion on the ballot (organisers).
    ///
    /// This is refused if the nomination has changed since `voting nominations show` showed it to you.
    #[command(after_long_help = "Examples:\n  voting nominations admit \"Board 2031\" 3")]
    Admit(One),
    Refuse(office::RefuseArgs),
    /// Hand out the link of a nominee who is no member (organisers).
    #[command(after_long_help = "Examples:\n  voting nominations link \"Board 2031\" 3")]
    Link(One),
    Close(office::CloseArgs),
    CallOff(office::CallOffArgs),
    Record(office::RecordArgs),
    Check(office::CheckArgs),
}

/// The election or meeting.
#[derive(Debug, clap::Args)]
#[group(skip)]
struct Which {
    /// The election or meeting, by its title or id; or the link of a member or a nominee
    election: String,
}

/// One nomination.
#[derive(Debug, clap::Args)]
#[group(skip)]
struct One {
    #[command(flatten)]
    which: Which,
    /// The nomination's number, as `voting nominations show` lists it
    #[arg(value_parser = parse_number)]
    number: u32,
}

fn parse_number(text: &str) -> Result<u32, &'static str> {
    text.parse().ok().ok_or("give the nomination's number, which `voting nominations show` lists")
}

impl Which {
    /// A link says where its gateway is, and who is asking.
    async fn open(&self, context: &Context) -> Result<Nominations> {
        let link = voting_client::link::repair(&self.election);
        if let Some((server, _)) = link.rsplit_once("/vote/").filter(|(server, _)| server.contains("://")) {
            return Ok(Client::new(server, context.out)?.nominations_by_link(&link).await?);
        }
        let client = context.client()?;
        client.signed_in().await?;
        Ok(client.nominations(resolve(&client, &self.election).await?))
    }
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    match args.command {
        Command::Call(args) => call::run(*args, context).await,
        Command::Mail(args) => office::mail(&args, context).await,
        Command::Letters(args) => office::letters(&args, context).await,
        Command::Show(args) => show::run(&args, context).await,
        Command::Propose(args) => members::propose(*args, context).await,
        Command::Edit(args) => members::edit(args, context).await,
        Command::Accept(args) => members::accept(args, context).await,
        Command::Decline(args) => members::decline(&args, context).await,
        Command::Support(args) => members::support(args, context).await,
        Command::Withdraw(one) => members::withdraw(&one, context).await,
        Command::Admit(one) => office::admit(&one, context).await,
        Command::Refuse(args) => office::refuse(&args, context).await,
        Command::Link(one) => office::link(&one, context).await,
        Command::Close(args) => office::close(&args, context).await,
        Command::CallOff(args) => office::call_off(&args, context).await,
        Command::Record(args) => office::record(&args, context).await,
        Command::Check(args) => office::check(&args, context).await,
    }
}
