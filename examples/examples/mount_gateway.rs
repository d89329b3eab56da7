//! Mounts the gateway under `/voting` in another poem application, and votes through that application.
#![allow(clippy::print_stdout, reason = "an example shows what it does")]

use poem::listener::TcpAcceptor;
use poem::{Route, get, handler};
use voting_client::{Choice, Client, Draft, Outcome, Question};
use voting_gateway::Server;

#[handler]
fn home() -> &'static str {
    "The Chess Club's own pages"
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}/voting", listener.local_addr()?);

    // The public URL tells the gateway its path, for its pages and its links.
    let server = Server::builder().organisation("Chess Club").public_url(&url).start().await?;
    let application = Route::new().at("/", get(home)).nest("/voting", server.endpoint());
    tokio::spawn(poem::Server::new_with_acceptor(TcpAcceptor::from_tokio(listener)?).run(application));

    let draft = Draft::new("Club evening").question(Question::choose_one("Which day?", ["Monday", "Friday"])).open_ballots();
    let election = server.office().create(draft).await?;
    election.enrol(["ann@example.org"]).await?;
    election.open().await?;

    for invitation in election.invitations().await? {
        let voter = Client::new(&url)?.pin(server.genesis()).with_link(&invitation).await?;
        match voter.vote([Choice::one("Friday")]).await? {
            Outcome::Recorded(vote) | Outcome::Replaced(vote) => println!("ballot {} is recorded through {url}", vote.code()),
            Outcome::AlreadyVoted(_) => println!("an earlier ballot counts"),
        }
    }
    Ok(server.shutdown().await?)
}
