//! `Voter::vote` says truly whether the given choices count.

use std::time::Duration;

use voting_client::voter::EarlierBallot;
use voting_client::{
    Choice, Client, Draft, Ending, FolderWallet, MeetingDraft, Outcome, ProxyRules, Question, RevoteRule, TransportError, Voter,
};
use voting_gateway::Server;

use super::{board, listening, meddled, opened, url};

/// Votes, and names the outcome.
async fn said(voter: &Voter, name: &str) -> &'static str {
    match voter.vote([Choice::one(name)]).await.unwrap() {
        Outcome::Recorded(vote) if vote.is_new => "recorded",
        Outcome::Recorded(_) => "recorded before",
        Outcome::Replaced(_) => "replaced",
        Outcome::AlreadyVoted(earlier) => match *earlier {
            EarlierBallot { vote: None, .. } => "cast elsewhere",
            EarlierBallot { is_known_to_differ: true, .. } => "another counts",
            EarlierBallot { .. } => "a sealed one counts",
        },
    }
}

/// Open and secret ballots, where the first counts and where the last does.
fn drafts() -> [Draft; 4] {
    let last = || board().revote(RevoteRule::LastCounts);
    [board().open_ballots(), board().secret_ballots(), last().open_ballots(), last().secret_ballots()]
}

#[tokio::test(flavor = "multi_thread")]
async fn a_second_vote_is_never_taken_for_cast_unless_it_counts() {
    let server = Server::builder().start().await.unwrap();
    let expected = [
        (["recorded before", "another counts", "cast elsewhere", "another counts", "another counts"], "Ada"),
        (["a sealed one counts", "a sealed one counts", "cast elsewhere", "a sealed one counts", "a sealed one counts"], "Ada"),
        (["recorded before", "replaced", "replaced", "replaced", "recorded before"], "Bob"),
        (["replaced", "replaced", "replaced", "replaced", "a sealed one counts"], "Bob"),
    ];
    for (draft, (outcomes, winner)) in drafts().into_iter().zip(expected) {
        let (election, links) = opened(&server, draft).await;
        let (phone, laptop) = (server.voter(&links[0]).await.unwrap(), server.voter(&links[0]).await.unwrap());
        assert_eq!(said(&phone, "Ada").await, "recorded");
        let mut heard = Vec::new();
        for (device, name) in [(&phone, "Ada"), (&phone, "Bob"), (&laptop, "Ada"), (&phone, "Bob")] {
            heard.push(said(device, name).await);
        }
        for link in &links[1..] {
            assert!(matches!(server.voter(link).await.unwrap().vote([Choice::Blank]).await, Ok(Outcome::Recorded(_))));
        }
        election.close().await.unwrap();
        heard.push(said(&phone, "Bob").await);
        assert_eq!(heard, outcomes);
        assert_eq!(said(&laptop, "Ada").await, "cast elsewhere");
        let first = election.result().await.unwrap().contests.remove(0).options.remove(0);
        assert_eq!((first.name.as_str(), first.votes), (winner, 1));
    }
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_ballot_that_an_interruption_has_left_in_doubt_is_settled_first() {
    let (server, folder) = (listening().await, tempfile::tempdir().unwrap());
    for (draft, outcome) in drafts().into_iter().zip(["another counts", "a sealed one counts", "replaced", "replaced"]) {
        let (_, links) = opened(&server, draft).await;
        let enter = async |client: Client| client.with_wallet(FolderWallet::new(folder.path())).with_link(&links[0]).await.unwrap();
        let deaf = enter(meddled(&server, |_, _| Err(TransportError::Lost("cut".to_owned())))).await.with_timeout(Duration::ZERO);
        assert!(deaf.vote([Choice::one("Ada")]).await.is_err());
        let voter = enter(meddled(&server, |_, answer| Ok(answer))).await;
        assert_eq!(said(&voter, "Bob").await, outcome);
        assert!(voter.wallet().ballots().unwrap().iter().all(|stored| stored.receipt.is_some()));
    }
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn an_earlier_receipt_is_no_success_once_it_is_replaced_or_the_election_is_cancelled() {
    let server = listening().await;
    let (election, links) = opened(&server, board().open_ballots().revote(RevoteRule::LastCounts)).await;
    let phone = Client::new(url(&server)).unwrap().with_link(&links[0]).await.unwrap();
    assert_eq!(said(&phone, "Ada").await, "recorded");
    assert_eq!(said(&server.voter(&links[0]).await.unwrap(), "Bob").await, "replaced");
    // The command line plans as `cast` does.
    assert!(phone.cast([Choice::one("Ada")]).await.unwrap().is_new);

    election.cancel("Called in error").await.unwrap();
    assert!(phone.vote([Choice::one("Ada")]).await.is_err_and(|error| error.has_code("cancelled")));
    assert_eq!(election.wait_for_result().await.unwrap(), Ending::Cancelled);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_member_overrules_their_proxy_and_both_are_told() {
    let server = Server::builder().start().await.unwrap();
    let draft = MeetingDraft::new("Annual Meeting").open_ballots();
    let proxies = ProxyRules { most_held: 1, most_percent: None, is_either: false };
    let meeting = server.office().convene(draft.proxies(proxies)).await.unwrap();
    let roll = meeting.roll();
    roll.enrol(["ann@example.org", "ben@example.org"]).await.unwrap();
    meeting.open_full().await.unwrap();
    roll.record_proxy_full("ben@example.org", Some("ann@example.org")).await.unwrap();
    meeting.check_in_full("ann@example.org").await.unwrap();
    let vote = meeting.ask(Question::motion("Buy a boat")).await.unwrap();
    let member = async |label: &str| server.voter(roll.hand_out_link(label).await.unwrap()).await.unwrap().in_vote(vote.id());
    let (ann, ben) = (member("ann@example.org").await, member("ben@example.org").await);
    let for_ben = ann.ballots().await.unwrap().into_iter().find(|ballot| ballot.for_member.is_some()).unwrap().voter;

    assert_eq!(said(&ann, "For").await, "recorded");
    assert_eq!(said(&for_ben, "For").await, "recorded");
    assert_eq!(said(&for_ben, "Against").await, "another counts");
    assert_eq!(said(&ben, "Against").await, "replaced");
    assert_eq!(said(&for_ben, "For").await, "cast elsewhere");
    assert_eq!(ann.cast_for_all([Choice::one("For")]).await.unwrap().len(), 1);
    assert!(for_ben.cast([Choice::one("For")]).await.is_err(), "the proxy's receipt no longer counts");

    vote.close_full().await.unwrap();
    meeting.close_full().await.unwrap();
    assert_eq!(vote.election().verdicts().await.unwrap()[0].carried(), Some(false), "a tie fails");
    server.shutdown().await.unwrap();
}
