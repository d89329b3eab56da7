//! A secret result that reveals nobody's vote, between its decryption and its publication.

use std::time::Duration;

use futures_util::future::try_join_all;
use reqwest::Method;
use voting_api::proofs::proof;
use voting_client::office::Member;
use voting_client::trustee::Comparison;
use voting_client::{Choice, Draft, MeetingDraft, Question, Voter};
use voting_core::Phase;
use voting_core::count::bylaws::{Bylaws, TieStep};

use crate::support::{Gateway, PATIENCE, key_of};

fn chair() -> Question {
    let mut rules = Bylaws::default();
    rules.ties = vec![TieStep::Person];
    Question::choose_one("Chair", ["Ada", "Bob"]).rules(&rules)
}

async fn vote_to_a_tie(voters: &[Voter]) {
    let choices = ["Ada", "Bob"].into_iter().cycle();
    try_join_all(voters.iter().zip(choices).map(|(voter, name)| voter.cast([Choice::one(name)]))).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_organisers_get_the_bundle_from_the_decryption_until_the_publication() {
    let gateway = Gateway::start().await;
    let stranger = gateway.client();
    let office = gateway.office(gateway.login("admin").await);
    let draft = Draft::new("Board").question(chair()).trustee("Cyd", key_of(1).public());
    let election = office.create(draft).await.unwrap().with_patience(PATIENCE);
    let id = election.id();
    let device = gateway.client().with_pass(proof(id, &key_of(1)));
    let trustee = device.trustee(id, key_of(1));
    election.enrol((1..=10).map(Member::numbered)).await.unwrap();
    election.publish_now().await.unwrap();
    trustee.make_key().await.unwrap();
    election.open().await.unwrap();
    vote_to_a_tie(&gateway.voters(&election, 10).await).await;
    election.clone().with_patience(Duration::ZERO).close_unpublished().await.unwrap();
    stranger.audit(id).await.unwrap();
    assert!(trustee.decrypt().await.unwrap());

    for phase in [Phase::Closed, Phase::Tallied] {
        if phase == Phase::Tallied {
            let tie = election.tie().await.unwrap().unwrap();
            election.decide_tie(&tie.decide(vec![0], "The chair")).await.unwrap();
        }
        let shown = election.show().await.unwrap().election;
        assert_eq!((shown.phase, shown.full.discloses.is_some()), (phase, false));
        for reader in [&stranger, &device] {
            assert!(reader.audit(id).await.unwrap_err().has_code("results_hidden"), "{phase}");
            assert!(reader.audit_roll(id).await.unwrap_err().has_code("results_hidden"), "{phase}");
        }
        election.client().audit(id).await.unwrap();
        assert!(!trustee.decrypt().await.unwrap(), "a trustee who comes late has nothing to do");
        assert_eq!(device.compare_decrypted(id).await.unwrap(), Comparison::Pending);
        // Witnesses and copies go on with the hashes, and a verifier knows that it will get no bundle.
        for (part, status) in [("checkpoint", 200), ("tile/0/000.p/10", 200), ("tile/entries/000.p/10", 403)] {
            assert_eq!(gateway.send(Method::GET, &format!("/board/{id}/{part}"), None, None).await.status(), status, "{part}");
        }
    }

    election.publish_result().await.unwrap();
    stranger.audit(id).await.unwrap();
    assert_eq!(device.compare_decrypted(id).await.unwrap(), Comparison::Same);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meetings_bundle_waits_while_a_secret_vote_waits_at_a_tie() {
    let gateway = Gateway::start().await;
    let stranger = gateway.client();
    let office = gateway.office(gateway.login("admin").await);
    let meeting = office.convene(MeetingDraft::new("Autumn")).await.unwrap();
    meeting.roll().enrol((1..=4).map(Member::numbered)).await.unwrap();
    meeting.open_full().await.unwrap();
    let members = gateway.voters(&meeting.roll(), 4).await;
    try_join_all(members.iter().map(Voter::check_in_full)).await.unwrap();
    let vote = meeting.ask(chair()).await.unwrap();
    vote_to_a_tie(&members.iter().map(|member| member.in_vote(vote.id())).collect::<Vec<_>>()).await;
    assert_eq!(vote.close_full().await.unwrap().phase, "closed");
    assert!(stranger.audit(meeting.id()).await.unwrap_err().has_code("results_hidden"));
    office.client().audit(meeting.id()).await.unwrap();

    let tie = vote.election().tie().await.unwrap().unwrap();
    vote.election().decide_tie(&tie.decide(vec![0], "The chair")).await.unwrap();
    stranger.audit(meeting.id()).await.unwrap();
    gateway.stop().await;
}
