//! Holders of proxies: telling them, their refusal, the chair, representatives, namesakes, and the attendance list.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::full::Holder;
use voting_api::{NewRepresentative, Presence, ProxyLapse, VotingStatus};
use voting_client::office::Meeting;
use voting_client::{Choice, Question, Voter};
use voting_cluster::store::MemoryStore;
use voting_core::codec::Canonical as _;
use voting_core::ids::ElectionId;
use voting_core::seams::{KeyClass, Store};
use voting_gateway::backup::{self, Metadata, Options};

use crate::support::mailing::PUBLIC_URL;
use crate::support::{Gateway, assert_refused, expect_status};

const NUMBERED: &str = "Member no,Name,Email\n1,Una Pell,una@example.org\n2,Ivo Marsh,ivo@example.org\n\
                        3,Kim Lund,kim@example.org\n4,Kim Lund,lund@example.org\n5,Rita Holm,rita@example.org\n";

/// An announced meeting for members only, on a gateway that has an outbox.
struct Hall {
    gateway: Gateway,
    admin: String,
    meeting: Meeting,
}

impl Hall {
    async fn announce(members: &'static str, rules: Value) -> Self {
        let gateway = Gateway::with_outbox(|_| {}).await;
        let admin = gateway.login("admin").await;
        let new = json!({"title": "Spring", "secrecy": "open", "proxies": {"most_held": 2}, "rules": rules});
        let created = expect_status(201, gateway.post("/meetings", Some(&admin), new).await);
        let id: ElectionId = created["id"].as_str().unwrap().parse().unwrap();
        let meeting = gateway.office(&admin).meeting(id);
        let hall = Self { gateway, admin, meeting };
        hall.ask(Method::PUT, &format!("/elections/{id}/visibility"), json!({"members_only": true})).await;
        hall.meeting.roll().enrol_from_file(members).await.unwrap();
        hall.meeting.announce_full().await.unwrap();
        hall
    }

    async fn ask(&self, method: Method, path: &str, body: Value) -> Value {
        self.gateway.ok(method, path, &self.admin, body).await
    }

    async fn chair(&self, route: &str, body: Value) -> Value {
        self.ask(Method::POST, &format!("/meetings/{}/{route}", self.meeting.id()), body).await
    }

    /// Opens a link on a new device.
    async fn device(&self, link: &str) -> voting_client::Result<Voter> {
        self.gateway.client().with_link(link).await
    }

    async fn link(&self, label: &str) -> String {
        self.meeting.roll().invitations().await.unwrap().into_iter().find(|sent| sent.label == label).unwrap().link
    }

    async fn member(&self, label: &str) -> Voter {
        self.gateway.voter(&self.meeting.roll(), label).await
    }

    async fn proxy(&self, member: &str, holder: Option<&str>) {
        self.meeting.roll().record_proxy_full(member, holder).await.unwrap();
    }

    /// Waits for a mail to this address whose subject has these words, and returns its text.
    async fn mail(&self, to: &str, subject: &str) -> String {
        self.gateway.mail_to(&self.admin, to, subject).await
    }

    /// Returns the row of the attendance sheet that begins with this label.
    async fn row(&self, label: &str, with_times: bool) -> String {
        let sheet = if with_times { self.meeting.attendance_list_with_times().await } else { self.meeting.attendance_list().await };
        let sheet = String::from_utf8(sheet.unwrap()).unwrap();
        sheet.lines().find(|row| row.starts_with(&format!("{label},"))).unwrap_or_else(|| panic!("{sheet}")).to_owned()
    }
}

fn names(holders: &[Holder]) -> Vec<String> {
    holders.iter().map(Holder::distinguished_name).collect()
}

async fn grant(member: &Voter, holder: &Holder) -> voting_client::Result<()> {
    member.grant_proxy_full(&holder.clone().into()).await.map(drop)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holder_is_told_and_can_decline_and_the_list_keeps_them() {
    let hall = Hall::announce(NUMBERED, json!({})).await;
    let (una, ivo, rita) = (hall.member("1").await, hall.member("2").await, hall.member("5").await);
    grant(&una, &una.holders_named("Ivo Marsh").await.unwrap()[0]).await.unwrap();
    let told = hall.mail("ivo@example.org", "appointed").await;
    assert!(told.contains("on behalf of Una Pell") && told.contains("decline"), "{told}");
    let has_page = told.contains(&format!("{PUBLIC_URL}/app/meetings/{}", hall.meeting.id())) && told.contains("sign in");
    let code = hall.meeting.roll().hand_out_link("2").await.unwrap().code;
    assert!(has_page && !told.contains(&code) && !told.contains("/vote/"), "the organiser has mailed no links: {told}");

    hall.meeting.mail_notice().await.unwrap();
    hall.proxy("3", Some("2")).await;
    hall.meeting.open_full().await.unwrap();
    hall.meeting.check_in_full("2").await.unwrap();
    let vote = hall.meeting.ask(Question::motion("Sell the shed")).await.unwrap().election().id();
    ivo.in_vote(vote).by_proxy(1).cast([Choice::one("For")]).await.unwrap();
    assert!(rita.decline_proxy(1).await.unwrap_err().has_code("not_the_holder"));
    for number in [1, 2, 1] {
        ivo.decline_proxy(number).await.unwrap();
    }
    assert_eq!(hall.gateway.tally(vote), [1, 0], "the ballot that he has cast stays");
    let (unas, kims) = (una.standing_full().await.unwrap(), hall.member("3").await.standing_full().await.unwrap());
    assert_eq!((unas.holder, unas.declined.unwrap().holder), (None, "Ivo Marsh".to_owned()));
    assert_eq!(kims.warnings[0].kind, ProxyLapse::OnlyInPerson);
    let told = hall.mail("una@example.org", "declined").await;
    assert!(told.contains("still counts") && told.contains(&hall.link("1").await) && told.contains("do not forward"), "{told}");
    assert!(!hall.mail("kim@example.org", "declined").await.contains("still counts"));
    assert!(hall.mail("ivo@example.org", "has ended").await.contains("no longer represent"));

    hall.proxy("1", Some("5")).await;
    hall.proxy("1", None).await;
    assert_eq!(una.standing_full().await.unwrap().declined, None, "she has chosen again, and the office has ended that proxy");
    assert_eq!(
        hall.row("1", false).await,
        "1,Una Pell,1,represented,,,,,0,represented,Ivo Marsh (2) declined | Rita Holm (5),member"
    );
    let timed = hall.row("1", true).await;
    assert!(timed.starts_with("1,Una Pell,1,absent,,,,,0,represented,Ivo Marsh (2) from 20"), "{timed}");
    assert!(timed.contains(" declined 20") && timed.contains("| Rita Holm (5) from 20") && timed.contains(" until 20"), "{timed}");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_chair_comes_first_and_namesakes_differ() {
    let hall = Hall::announce(NUMBERED, json!({})).await;
    let (id, una) = (hall.meeting.id(), hall.member("1").await);
    assert!(una.offered_holders().await.unwrap().is_empty() && !una.client().proxy_chair(id).await.unwrap().takes_proxies);
    assert_eq!(hall.meeting.set_proxy_chair(Some("Lund@example.org")).await.unwrap().holder.unwrap().label, "4");
    let public = una.client().proxy_chair(id).await.unwrap();
    assert_eq!((public.takes_proxies, public.holder), (true, None));
    let preview = hall.ask(Method::POST, &format!("/elections/{id}/mailings/preview"), json!({"kind": "invitation"})).await;
    assert!(preview["text"].as_str().unwrap().contains("The chair of the meeting also accepts proxies."), "{preview}");
    let chair = una.offered_holders().await.unwrap().remove(0);
    assert_eq!((chair.distinguished_name().as_str(), chair.chair), ("Kim Lund (4)", Some(true)));
    for (search, expected) in [
        ("kim", &["Kim Lund (4)", "Kim Lund (3)"][..]),
        ("Kim Lund (3)", &["Kim Lund (3)"][..]),
        ("kim@example.org", &["Kim Lund (3)"][..]),
        ("rita", &["Rita Holm"][..]),
        ("nobody", &[][..]),
    ] {
        assert_eq!(names(&una.holders_named(search).await.unwrap()), expected, "{search}");
    }

    for member in ["2", "5"] {
        hall.proxy(member, Some("4")).await;
    }
    assert_refused(grant(&una, &chair).await, "proxy_cap", "the chair");
    let outsider = una.name_representative(&NewRepresentative::new("Lex Law", None)).await;
    assert!(outsider.unwrap_err().has_code("out_of_order"), "this meeting lets only members hold proxies");

    for member in ["3", "4"] {
        hall.proxy(member, Some("1")).await;
    }
    let held = una.proxies_named("kim lund (4)").await.unwrap();
    assert_eq!((held.len(), held[0].number, una.proxies_named("Kim Lund").await.unwrap().len()), (1, 4, 2));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn namesakes_without_numbers_differ_without_giving_away_their_addresses() {
    let members = "Email,Name\nuna@example.org,Una Pell\nkim@example.org,Kim Lund\nlund@example.org,Kim Lund\n";
    let hall = Hall::announce(members, json!({})).await;
    let (una, kim) = (hall.member("una@example.org").await, hall.member("kim@example.org").await.standing_full().await.unwrap());
    let found = names(&una.find_holders_full("kim").await.unwrap());
    assert!(found[0] != found[1] && !found.concat().contains('@'), "{found:?}");
    let chosen = una.holders_named(&format!("Kim Lund ({})", kim.distinction.unwrap())).await.unwrap();
    assert_eq!((chosen.len(), &chosen[0].pseudonym), (1, &kim.pseudonym));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_representative_votes_only_for_others_and_is_never_a_voter() {
    let hall = Hall::announce(NUMBERED, json!({"outside_holders": true})).await;
    let (id, una, ivo) = (hall.meeting.id(), hall.member("1").await, hall.member("2").await);
    let named = una.name_representative(&NewRepresentative::new("Lex Law", Some("lex@example.org"))).await.unwrap();
    assert!(ivo.find_holders_full("lex").await.unwrap().is_empty());
    assert!(grant(&ivo, &named).await.unwrap_err().has_code("unknown_voter"));
    grant(&una, &named).await.unwrap();
    let porter = hall.meeting.add_representative(&NewRepresentative::new("Pia Porter", None)).await.unwrap();
    grant(&ivo, &ivo.find_holders_full("porter").await.unwrap()[0]).await.unwrap();

    let listed = hall.meeting.representatives().await.unwrap().remove(0);
    let link = hall.meeting.roll().hand_out_link(&listed.label).await.unwrap().link;
    assert_eq!(listed.named_by.unwrap().label, "1");
    assert!(hall.mail("lex@example.org", "appointed").await.contains(&link));
    hall.ask(Method::PUT, &format!("/meetings/{id}/notice"), json!({"place": "The boathouse"})).await;
    let moved = hall.mail("lex@example.org", "new place").await;
    assert!(moved.contains("The boathouse") && moved.contains(&link), "{moved}");
    hall.meeting.open_full().await.unwrap();
    let phone = hall.device(&link).await.unwrap();
    assert_eq!(phone.check_in_full().await.unwrap().representative, Some(true));
    assert!(phone.find_holders_full("rita").await.unwrap_err().has_code("not_on_roll"));
    let code = hall.meeting.roll().hand_out_link(&porter.label).await.unwrap().code;
    assert_eq!(hall.chair("check-in", json!({"code": code})).await["holds"], 1);
    let shown = hall.meeting.show_full().await.unwrap();
    assert_eq!((shown.roll.voters, shown.present.voters, shown.represented.voters), (5, 0, 2));
    assert_eq!(hall.meeting.roll().invitations().await.unwrap().len(), 5);

    let vote = hall.meeting.ask(Question::motion("Sell the shed")).await.unwrap();
    let (vote_id, tablet) = (vote.election().id(), hall.device(&link).await.unwrap());
    assert!(tablet.in_vote(vote_id).cast([Choice::one("For")]).await.is_err(), "he has no vote of his own");
    assert_eq!(tablet.in_vote(vote_id).cast_for_all([Choice::one("For")]).await.unwrap().len(), 1);
    assert_eq!(hall.gateway.tally(vote_id), [1, 0]);
    vote.close_full().await.unwrap();
    let list = hall.meeting.attendance(None).await.unwrap();
    assert_eq!((list.members.len(), list.representatives.len()), (5, 2));
    assert_eq!(hall.row(&porter.label, false).await, format!("{},Pia Porter,,,,,,,1,present,,representative", porter.label));
    hall.meeting.replace_representative_link(&listed.label).await.unwrap();
    assert!(hall.device(&link).await.unwrap_err().has_code("access_code_replaced"));

    let (backend, folder) = (hall.gateway.state.backend(), tempfile::tempdir().unwrap());
    let (file, genesis) = (folder.path().join("store.backup"), hall.gateway.network.identity().genesis.digest());
    let metadata = Metadata { network: "test".to_owned(), genesis, created_at: backend.clock.now(), height: None };
    backup::create(backend.store.as_ref(), &metadata, [id], &file, false).await.unwrap();
    let restored = MemoryStore::new(Arc::clone(&backend.clock));
    backup::restore(&restored, &file, genesis, Options::default()).await.unwrap();
    assert_eq!(records(&restored, id).await, 2, "the appointments, and their revision");
    hall.meeting.close_full().await.unwrap();
    hall.ask(Method::POST, &format!("/elections/{id}/erasure"), json!({})).await;
    assert_eq!(records(backend.store.as_ref(), id).await, 0);
    assert!(!hall.ask(Method::GET, "/outbox", Value::Null).await.to_string().contains("lex@example.org"));
    hall.gateway.stop().await;
}

/// Counts what a store has about a meeting's holders.
async fn records(store: &dyn Store, meeting: ElectionId) -> usize {
    store.list(&format!("proxies:{meeting}"), KeyClass::Account, "", None, 10).await.unwrap().len()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn instructions_and_proxies_outlast_an_adjournment() {
    let hall = Hall::announce(NUMBERED, json!({})).await;
    let (una, ivo) = (hall.member("1").await, hall.member("2").await);
    hall.proxy("1", Some("2")).await;
    let motion = json!({"title": "Sell the shed", "motion": true});
    let vote = hall.chair("votes", json!({"contests": [motion], "when": "ahead"})).await;
    let vote: ElectionId = vote["id"].as_str().unwrap().parse().unwrap();
    let can_instruct = async |member: &Voter| member.standing_full().await.unwrap().votes[0].can_instruct;
    assert_eq!((can_instruct(&una).await, can_instruct(&ivo).await), (Some(true), None));
    una.in_vote(vote).cast([Choice::one("Against")]).await.unwrap();
    assert_eq!(can_instruct(&una).await, None);

    hall.meeting.open_full().await.unwrap();
    hall.meeting.check_in_full("2").await.unwrap();
    hall.chair("adjourn", json!({"to": "2099-01-01T18:00:00Z"})).await;
    assert!(hall.meeting.check_in_full("2").await.unwrap_err().has_code("adjourned"));
    let warnings = async || hall.meeting.roll().proxies_full().await.unwrap().warnings.len();
    assert_eq!(warnings().await, 0);
    let listed = hall.meeting.members_full(Some("ivo")).await.unwrap().remove(0);
    assert_eq!((listed.status, listed.attended), (Presence::Absent, Some(Presence::Present)));
    assert!(hall.row("2", true).await.ends_with(",1,present,,member"));
    hall.meeting.open_full().await.unwrap();
    assert_eq!(warnings().await, 0, "he has not left this sitting");
    assert!(hall.row("2", false).await.ends_with(",member,1: present | 2: absent"));

    hall.meeting.check_in_full("2").await.unwrap();
    hall.meeting.vote(vote).open_full().await.unwrap();
    let for_una = ivo.standing_full().await.unwrap().votes.remove(0).ballots.remove(1);
    assert_eq!((for_una.in_person, for_una.standing.unwrap().status), (true, VotingStatus::AlreadyVoted));
    assert_eq!(ivo.in_vote(vote).cast_for_all([Choice::one("For")]).await.unwrap().len(), 1);
    assert_eq!(hall.gateway.tally(vote), [1, 1]);
    assert_eq!(hall.meeting.check_out_full("2").await.unwrap().warnings[0].kind, ProxyLapse::HolderLeft);
    hall.gateway.stop().await;
}
