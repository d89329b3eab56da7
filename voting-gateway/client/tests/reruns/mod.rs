//! A whole program is cut off after each of its steps, and run again from the top. The programs name only `voting_client`.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use parking_lot::Mutex;
use voting_client::office::{Election, Mailing, MemberImport};
use voting_client::{
    Choice, Client, Draft, Ending, MailLanguage, MeetingDraft, Office, Outcome, Phase, Question, Quorum, Result, RollSource,
    Timestamp, VoteDraft,
};
use voting_gateway::Server;
use voting_gateway::mail::{Letter, Post, PostError, Postman};

use super::{board, enrolled};

const MEMBERS: [&str; 3] = ["ann@example.org", "ben@example.org", "cem@example.org"];

#[derive(Default)]
struct Mailbox(Mutex<Vec<Letter>>);

#[async_trait]
impl Postman for Mailbox {
    async fn send(&self, letter: &Letter) -> Result<(), PostError> {
        self.0.lock().push(letter.clone());
        Ok(())
    }
}

impl Mailbox {
    fn recipients(&self) -> Vec<String> {
        let mut all: Vec<_> = self.0.lock().iter().map(|letter| letter.address.clone()).collect();
        all.sort();
        all
    }
}

async fn mailing_server() -> (Server, Arc<Mailbox>) {
    let mailbox = Arc::new(Mailbox::default());
    let postman: Arc<dyn Postman> = mailbox.clone();
    let post = Post::new(Some("https://vote.example.org".to_owned()), Some(postman), 60_000);
    let server = Server::builder().post(post).start().await.unwrap();
    (server, mailbox)
}

/// Ends a program that has `$left` steps to go. It then returns `None`.
macro_rules! step {
    ($left:ident, $step:expr) => {{
        if $left == 0 {
            return Ok(None);
        }
        $left -= 1;
        $step
    }};
}

/// Returns the winners, and whether the motion is carried. `voters` is a client with an empty wallet.
async fn hold_election(office: &Office, voters: &Client, mut left: usize) -> Result<Option<(Vec<String>, Option<bool>)>> {
    let draft = Draft::new("Board").key("board-2030").secret_ballots().members_only();
    let draft = draft.question(Question::ranking_for_seats("Board", 2, ["Ada", "Bob", "Cyd"])).question(Question::motion("A boat"));
    let election = step!(left, office.create(draft).await?);
    step!(left, {
        office.members().import_full(&MemberImport::new("email\nann@example.org\n")).await?;
        election.fill_roll(&RollSource::members([])).await?;
        election.enrol_from_file("email\nben@example.org\n").await?;
        election.enrol([MEMBERS[2]]).await?
    });
    step!(left, election.announce().await?);
    step!(left, election.ensure_opened().await?);
    let mailing = step!(left, election.invite().await?);
    if left == 1 {
        // Those who have voted get no invitation.
        assert_eq!(election.wait_for_mailing(mailing.number).await?.sent, 3);
    }
    for link in election.invitations().await? {
        let choices = [Choice::ranked(["Ada", "Bob"]), Choice::one("Against")];
        let outcome = step!(left, voters.with_link(link).await?.vote(choices).await?);
        assert_eq!(matches!(outcome, Outcome::Recorded(_)), left == 0, "{outcome:?}");
    }
    step!(left, election.close().await?);
    assert_eq!(election.wait_for_result().await?, if left > 1 { Ending::Published } else { Ending::Held });
    step!(left, election.publish_result().await?);
    if left == 0 {
        return Ok(None);
    }
    let verdicts = election.verdicts().await?;
    Ok(Some((verdicts[0].winners().map(|winner| winner.name.clone()).collect(), verdicts[1].carried())))
}

#[tokio::test(flavor = "multi_thread")]
async fn an_election_that_is_cut_off_after_each_step_is_held_once() {
    let (server, mailbox) = mailing_server().await;
    let mut steps = 1;
    let result = loop {
        match hold_election(&server.office(), &server.client(), steps).await.unwrap() {
            Some(result) => break result,
            None => steps += 1,
        }
    };
    assert_eq!(result, (vec!["Ada".to_owned(), "Bob".to_owned()], Some(false)));
    assert_eq!(mailbox.recipients(), MEMBERS);
    let all = server.office().client().elections().await.unwrap();
    assert_eq!(all.len(), 1);

    let election = server.office().election(all[0].id);
    assert_eq!(election.show().await.unwrap().election.full.voted, 3);
    for late in [election.enrol(["di@example.org"]).await, election.enrol_from_file("email\nno address\n").await] {
        assert!(late.is_err_and(|error| error.has_code("wrong_phase")));
    }
    assert!(election.open().await.is_err_and(|error| error.has_code("wrong_phase")));
    server.shutdown().await.unwrap();
}

/// Returns whether each of the two motions is carried.
async fn hold_meeting(office: &Office, members: &Client, mut left: usize) -> Result<Option<Vec<Option<bool>>>> {
    let draft = MeetingDraft::new("Annual Meeting").key("annual-2030").open_ballots().place("The boathouse");
    let draft =
        draft.starts_at("2099-05-01T18:00:00Z".parse::<Timestamp>().unwrap()).quorum(Quorum { members: 2, ..Quorum::default() });
    let meeting = step!(left, office.convene(draft.topic("Report").vote(Question::motion("A boat"))).await?);
    step!(left, meeting.roll().enrol(MEMBERS).await?);
    step!(left, meeting.announce_full().await?);
    let mailing = step!(left, meeting.invite().await?);
    if left == 1 {
        assert_eq!(meeting.roll().wait_for_mailing(mailing.number).await?.sent, 3);
    }
    step!(left, meeting.open_full().await?);
    let ann = members.with_link(meeting.roll().hand_out_link(MEMBERS[0]).await?).await?;
    step!(left, (ann.check_in_full().await?, meeting.check_in_full(MEMBERS[1]).await?));
    let boat = step!(left, meeting.vote_on("A boat").await?.unwrap().call().await?);
    assert!(matches!(step!(left, ann.in_vote(boat.id()).vote([Choice::one("For")]).await?), Outcome::Recorded(_)));
    step!(left, boat.close_full().await?);
    let oars = step!(left, meeting.ask(VoteDraft::new(Question::motion("Oars")).key("annual-2030-oars")).await?);
    assert!(matches!(step!(left, ann.in_vote(oars.id()).vote([Choice::one("Against")]).await?), Outcome::Recorded(_)));
    step!(left, oars.close_full().await?);
    step!(left, meeting.close_full().await?);
    if left == 0 {
        return Ok(None);
    }
    Ok(Some(vec![boat.election().verdicts().await?[0].carried(), oars.election().verdicts().await?[0].carried()]))
}

#[tokio::test(flavor = "multi_thread")]
async fn a_meeting_that_is_cut_off_after_each_step_is_held_once() {
    let (server, mailbox) = mailing_server().await;
    // Its wallet outlasts the interruptions, as one in a folder would.
    let (members, mut steps) = (server.client(), 1);
    let carried = loop {
        match hold_meeting(&server.office(), &members, steps).await.unwrap() {
            Some(carried) => break carried,
            None => steps += 1,
        }
    };
    assert_eq!(carried, [Some(true), Some(false)]);
    assert_eq!(mailbox.recipients(), MEMBERS);
    let all = server.office().client().meetings_full().await.unwrap();
    let agenda: Vec<_> = all.iter().flat_map(|meeting| &meeting.agenda).map(|item| item.title.as_str()).collect();
    assert_eq!((all.len(), agenda), (1, vec!["Report", "A boat", "Oars"]));
    assert_eq!(all[0].phase().unwrap(), Phase::Published);
    let meeting = server.office().meeting(all[0].id.parse().unwrap());
    for refused in [meeting.announce().await, meeting.open().await] {
        assert!(refused.is_err_and(|error| error.has_code("wrong_phase")));
    }
    server.shutdown().await.unwrap();
}

/// Sends a mailing, and returns whether it is new and how many mails this call has sent.
async fn sent(election: &Election, mailbox: &Mailbox, mailing: Mailing) -> (bool, usize) {
    let before = mailbox.0.lock().len();
    let queued = election.send(mailing).await.unwrap();
    let delivery = election.wait_for_mailing(queued.mailing.number).await.unwrap();
    assert!(delivery.is_complete() && delivery.without_address == 1, "{delivery:?}");
    (queued.is_new, mailbox.0.lock().len() - before)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_repeated_mailing_goes_only_to_those_whom_it_has_missed() {
    let (server, mailbox) = mailing_server().await;
    let election = enrolled(&server, board().open_ballots()).await;
    election.enrol_from_file("Member no;Name\n17;Di Ott\n").await.unwrap();
    election.open().await.unwrap();
    let invitation = Mailing::invitation().text(MailLanguage::En, "Choose our chair", "Please vote: {link}");
    assert_eq!(sent(&election, &mailbox, invitation.clone()).await, (true, 3));
    election.replace_link(MEMBERS[0]).await.unwrap();
    assert_eq!(sent(&election, &mailbox, invitation).await, (false, 1));
    assert_eq!(mailbox.0.lock()[0].subject, "Choose our chair");

    let ben = server.voter(election.hand_out_link(MEMBERS[1]).await.unwrap()).await.unwrap();
    assert!(matches!(ben.vote([Choice::one("Ada")]).await, Ok(Outcome::Recorded(_))));
    let (one, other) = tokio::join!(election.remind(), election.remind());
    let number = one.unwrap().number;
    assert_eq!(other.unwrap().number, number, "two calls at once start one mailing");
    assert_eq!(election.wait_for_mailing(number).await.unwrap().sent, 2);
    assert_eq!(sent(&election, &mailbox, Mailing::reminder()).await, (false, 0));
    assert_eq!(sent(&election, &mailbox, Mailing::reminder().again_after(Duration::ZERO)).await, (true, 2));

    election.close_unpublished().await.unwrap();
    assert_eq!(election.with_patience(Duration::ZERO).wait_for_result().await.unwrap(), Ending::Unpublished);
    server.shutdown().await.unwrap();
}
