//! A member's card, what an organiser does from it, and how a member gets all their links again.

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{CardEventKind, CardLink, CardVoter, MemberDetails, RollAddition, RollSource};
use voting_client::office::{Election, MemberImport};
use voting_gateway::Role;
use voting_gateway::testing::smtp::MailServer;

use crate::members_only::announce_hidden;
use crate::organisers::{audit_log, someone};
use crate::support::mailing::{Club, answer, prompt_post, received, until};
use crate::support::{Gateway, expect_status, key_of};

const MEMBERS: &str = "Member no;Name;E-mail\n1;Ann Lee;alice@example.com\n2;Ben Ott;\n";

/// Starts a club with an open election, whose only voter is known by Ann's address and has had her invitation.
async fn invited(server: &MailServer) -> (Club, Election) {
    let club = Club::open(prompt_post(server), &["alice@example.com".to_owned()]).await;
    club.done(&club.send("invitation").await).await;
    let election = club.gateway.office(&club.admin).election(club.election.trim_start_matches("/elections/").parse().unwrap());
    (club, election)
}

async fn voter(election: &Election, member: &str) -> CardVoter {
    election.card(member).await.unwrap().elections.remove(0).voter.unwrap()
}

/// Waits until the newest mail to a member has this state.
async fn mailed(election: &Election, member: &str, state: &str) -> CardVoter {
    let has_state = |voter: &CardVoter| voter.history.first().is_some_and(|event| event.state.as_deref() == Some(state));
    until(state, async || Some(voter(election, member).await).filter(has_state)).await
}

fn kinds(voter: &CardVoter) -> Vec<CardEventKind> {
    voter.history.iter().map(|event| event.kind).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_card_says_what_was_sent_and_who_has_seen_the_code() {
    use CardEventKind::{CodeShown, Invitation, LetterPrinted, LinkReplaced, LinkSent};
    let server = MailServer::start();
    let (club, election) = invited(&server).await;
    let members = club.gateway.office(&club.admin).members();
    assert!(members.card("alice@example.com").await.unwrap().member.is_none(), "a voter needs no member list");
    members.import(&MemberImport::new(MEMBERS)).await.unwrap();
    let ann = voter(&election, "1").await;
    assert_eq!((ann.label.as_str(), ann.link, ann.has_voted), ("alice@example.com", CardLink::Mailable, Some(false)));

    election.mail_link(&ann.label).await.unwrap();
    assert_eq!(kinds(&mailed(&election, "1", "sent").await), [LinkSent, Invitation]);
    assert_eq!(club.bounce(&answer("standard-report", &received(&server, 2).await[1])).await, 1);
    let bounced = mailed(&election, "1", "refused").await;
    assert!(bounced.undeliverable.is_some() && bounced.history[0].reason == bounced.undeliverable);
    election.mail_link(&ann.label).await.unwrap();
    assert_eq!(mailed(&election, "1", "sent").await.undeliverable, None, "her mailbox works again");

    let code = election.hand_out_link(&ann.label).await.unwrap().code;
    club.post(&format!("{}/links/hand-out", club.election), json!({"label": ann.label, "for_letter": true})).await;
    assert_ne!(election.replace_link(&ann.label).await.unwrap().code, code);
    let ann = voter(&election, "1").await;
    assert_eq!(kinds(&ann)[..3], [LinkReplaced, LetterPrinted, CodeShown]);
    assert_eq!(ann.history[2].by.as_deref(), Some("Someone"));
    let (log, id) = (audit_log(&club.gateway).await, ann.audit_id.unwrap());
    let handed = log.iter().filter(|line| line["what"].as_str().unwrap().ends_with("/hand-out"));
    let handed: Vec<_> = handed.map(|line| line["about"].as_str().unwrap()).collect();
    assert_eq!(handed, [format!("voter {id}"), format!("voter {id}, for a letter")]);
    let exported = members.export("1").await.unwrap();
    assert_eq!(exported.rolls[0].mails.len(), 3);

    let moved = members.put("1", &MemberDetails::named("Ann Lee").with_email("lee@example.org")).await.unwrap();
    assert_eq!(moved.outdated_rolls[0].label, "alice@example.com");
    assert_eq!(voter(&election, "1").await.outdated[0].new, "lee@example.org", "the roll still has her, by her old address");

    let olga = club.gateway.office(someone(&club.gateway, "olga", Role::Organiser).await);
    assert!(olga.members().card("1").await.unwrap().elections.is_empty(), "she does not run it");
    assert!(olga.election(election.id()).card("1").await.unwrap_err().has_code("unknown_election"));

    election.cancel("Called off").await.unwrap();
    assert!(members.card("1").await.unwrap().elections.is_empty());
    assert_eq!(voter(&election, "1").await.link, CardLink::Over);
    election.erase_full().await.unwrap();
    let (store, tag) = (&club.gateway.state.backend().store, format!("mail:{}", election.id()));
    assert!(store.list(&tag, voting_core::seams::KeyClass::Account, "help:", None, 1).await.unwrap().is_empty());
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_missing_member_is_invited_as_soon_as_a_second_person_agrees() {
    let server = MailServer::start();
    let (club, election) = invited(&server).await;
    let members = club.gateway.office(&club.admin).members();
    members.add("3", &MemberDetails::named("Cleo Oz").with_email("cleo@example.org")).await.unwrap();
    let missing = members.card("3").await.unwrap().elections.remove(0).missing.unwrap();
    assert_eq!((missing.can_be_added, missing.needs_approval, missing.request), (true, true, None));
    assert!(election.add_member(&RollAddition::new("3")).await.unwrap_err().has_code("invalid_reason"));
    for _ in 0..2 {
        let asked = election.add_member(&RollAddition::new("3").because("Joined in May")).await.unwrap();
        assert_eq!(asked.missing.unwrap().request, Some(1));
    }

    let second = club.gateway.office(someone(&club.gateway, "second", Role::Admin).await).election(election.id());
    for _ in 0..2 {
        second.agree_to_late_voters(1).await.unwrap();
    }
    assert_eq!(kinds(&mailed(&election, "3", "sent").await), [CardEventKind::LinkSent]);
    assert_eq!(received(&server, 2).await[1].to, "cleo@example.org");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_late_voter_from_a_list_is_invited_if_the_request_says_so() {
    let server = MailServer::start();
    let (club, election) = invited(&server).await;
    let second = club.gateway.office(someone(&club.gateway, "second", Role::Admin).await).election(election.id());
    for (number, email, query) in [(1, "cleo@example.org", ""), (2, "dora@example.org", "&invite=true")] {
        let path = format!("{}/late-voters?reason=Forgotten{query}", club.election);
        expect_status(200, club.gateway.post(&path, Some(&club.admin), json!({"voters": [{"email": email}]})).await);
        second.agree_to_late_voters(number).await.unwrap();
    }
    assert_eq!(kinds(&mailed(&election, "dora@example.org", "sent").await), [CardEventKind::LinkSent]);
    assert!(voter(&election, "cleo@example.org").await.history.is_empty());
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_address_gets_all_its_links_and_nobody_learns_of_them() {
    let server = MailServer::start();
    let (club, election) = invited(&server).await;
    let hidden = announce_hidden(&club.gateway, &club.admin, |_| {}).await;
    let not_mailed = club.gateway.open(&club.admin, |_| {}).await;
    let mailings = format!("/elections/{hidden}/mailings");
    club.post(&mailings, json!({"kind": "invitation"})).await;
    club.done(&format!("{mailings}/1")).await;
    let before = server.taken().len();

    let ask = async |email: &str| club.gateway.post("/auth/lost-code", None, json!({"email": email})).await;
    assert_eq!(ask("stranger@example.org").await, (204, Value::Null));
    assert_eq!(ask("Alice@example.com").await, (204, Value::Null));
    let again = received(&server, before + 2).await.split_off(before);
    assert!(again.iter().all(|mail| mail.to == "alice@example.com"));
    let office = club.gateway.office(&club.admin);
    for (election, last) in [
        (election, Some(CardEventKind::LinkRequested)),
        (office.election(hidden.parse().unwrap()), Some(CardEventKind::LinkRequested)),
        (office.election(not_mailed.parse().unwrap()), None),
    ] {
        assert_eq!(kinds(&voter(&election, "alice@example.com").await).first().copied(), last);
    }
    for email in ["stranger@example.org", "alice@example.com"] {
        assert_eq!((ask(email).await.0, ask(email).await.0), (204, 204));
        assert_eq!(ask(email).await.1["code"], "too_many_requests", "whether on a roll or not");
    }
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_card_says_why_a_link_cannot_be_sent() {
    let (gateway, admin) = Gateway::with_admin().await;
    let office = gateway.office(&admin);
    let election = office.election(gateway.draft(&admin, |_| {}).await.parse().unwrap());
    office.members().import(&MemberImport::new(MEMBERS)).await.unwrap();
    assert_eq!(election.add_member(&RollAddition::new("2")).await.unwrap().voter.unwrap().link, CardLink::NotAnnounced);
    election.fill_roll(&RollSource::members([])).await.unwrap();
    election.register_keys(&[("offline".to_owned(), key_of(1).public())], drop).await.unwrap();
    election.publish().await.unwrap();
    assert_eq!(
        (voter(&election, "offline").await.link, voter(&election, "1").await.link),
        (CardLink::OwnKey, CardLink::NoMailServer)
    );
    assert!(election.mail_link("offline").await.unwrap_err().has_code("own_key"));
    assert!(election.mail_link("1").await.unwrap_err().has_code("no_mail_server"));
    assert!(office.client().request_links("alice@example.com").await.unwrap_err().has_code("no_mail_server"));

    assert!(!voter(&election, "2").await.is_letter_out);
    let letters = format!("/elections/{}/letters", election.id());
    assert_eq!(gateway.ask(Method::PUT, &letters, Some(&admin), Some(json!({"out": true}))).await.0, 200);
    assert!(voter(&election, "2").await.is_letter_out);
    assert!(office.members().card("99").await.unwrap_err().has_code("unknown_member"));
    gateway.stop().await;
}
