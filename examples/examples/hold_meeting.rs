//! Holds a meeting with one secret motion in one process, and saves its bundle: `hold_meeting FILE`.
#![allow(clippy::print_stdout, reason = "an example shows what it does")]

use std::fs::File;
use std::io::Write as _;

use anyhow::Context as _;
use voting_client::protocol::Canonical as _;
use voting_client::{Choice, MeetingDraft, Question};
use voting_gateway::Server;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let path = std::env::args().nth(1).context("usage: hold_meeting FILE")?;
    let server = Server::builder().start().await?;

    let draft = MeetingDraft::new("Annual Meeting").vote(Question::motion("Raise the fee"));
    let meeting = server.office().convene(draft).await?;
    meeting.roll().enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await?;
    meeting.open_full().await?;

    let invitations = meeting.roll().invitations().await?;
    for invitation in &invitations {
        meeting.check_in(&invitation.label).await?;
    }

    let on_agenda = meeting.vote_on("Raise the fee").await?.context("it is not on the agenda")?;
    let vote = on_agenda.call().await?;
    for (invitation, choice) in invitations.iter().zip([Choice::one("For"), Choice::one("For"), Choice::Blank]) {
        let member = server.voter(invitation).await?;
        let voter = member.next_question().await?.context("the meeting is over")?;
        let _outcome = voter.vote([choice]).await?;
    }
    vote.close_full().await?;
    // So few ballots could reveal how members voted, so the figures wait for the chair.
    vote.publish().await?;
    meeting.close_full().await?;

    for question in server.office().election(vote.id()).verdicts().await? {
        println!("{}: {}", question.title, if question.carried() == Some(true) { "carried" } else { "not carried" });
    }

    let (mut download, mut file) = (meeting.roll().export().await?, File::create(&path)?);
    while let Some(chunk) = download.chunk().await? {
        file.write_all(&chunk)?;
    }
    println!("Check it with: voting verify {path} --genesis {}", server.genesis().digest());
    Ok(server.shutdown().await?)
}
