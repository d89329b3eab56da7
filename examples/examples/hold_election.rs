//! Holds a secret election in one process, from the draft to the verified result. The server holds the key.
#![allow(clippy::print_stdout, reason = "an example shows what it does")]

use voting_client::{Choice, Draft, Outcome, Question};
use voting_gateway::Server;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let server = Server::builder().start().await?;

    let draft = Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"]));
    let election = server.office().create(draft).await?;

    election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await?;
    election.open().await?;
    for (invitation, name) in election.invitations().await?.iter().zip(["Ada", "Bob", "Ada"]) {
        let who = &invitation.label;
        match server.voter(invitation).await?.vote([Choice::one(name)]).await? {
            Outcome::Recorded(vote) | Outcome::Replaced(vote) => println!("{who} has voted: receipt {}", vote.code()),
            Outcome::AlreadyVoted(_) => println!("{who} had already voted"),
        }
    }

    election.close().await?;
    for option in &election.result().await?.contests[0].options {
        println!("{}: {}", option.name, option.votes);
    }
    Ok(server.shutdown().await?)
}
