//! Votes on a gateway that somebody else runs, with the link from an invitation.
//!
//! The link comes from standard input, because other users of a machine can read arguments. The wallet's folder keeps the ballot,
//! so the program can be run again after any failure: the vote counts once.
#![allow(clippy::print_stdout, reason = "an example shows what it does")]

use voting_client::{Choice, Client, Digest, FolderWallet, Link, Outcome};

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let [_, genesis, wallet, name] = &std::env::args().collect::<Vec<_>>()[..] else {
        anyhow::bail!("usage: vote_remote GENESIS_DIGEST WALLET_FOLDER NAME < LINK");
    };
    let link = std::io::read_to_string(std::io::stdin())?;

    let client = Client::new(link.parse::<Link>()?.server)?.pin(genesis.parse::<Digest>()?).with_wallet(FolderWallet::new(wallet));
    let vote = match client.with_link(link).await?.vote([Choice::one(name)]).await? {
        Outcome::Recorded(vote) | Outcome::Replaced(vote) => vote,
        Outcome::AlreadyVoted(_) => anyhow::bail!("You have already voted. That ballot counts, and nothing was cast now."),
    };

    println!(
        "Ballot {} is recorded in block {}, signed by {}.",
        vote.code(),
        vote.recorded.height,
        vote.recorded.signers.join(", ")
    );
    Ok(())
}
