//! The gateway has an election counted by today's rules wherever they matter, and leaves every other in its older format. The same
//! format lets people on closed lists withdraw and be corrected.

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{NewCorrection, NewReplacement, ResultAccount, RollSource};
use voting_client::Choice;
use voting_cluster::clock::ClockSummary;
use voting_cluster::membership::{Health, Heartbeat, Load, Member};
use voting_core::ElectionId;
use voting_core::ballot::Selection;
use voting_core::count::Edition;
use voting_core::entry::Wording;
use voting_core::ids::{AuthorityIndex, BlockHash, ChainId, Height, View};
use voting_core::ranking::Ranking;
use voting_core::time::Timestamp;
use voting_gateway::Role;

use crate::organisers::someone;
use crate::own_rules::{Synod, marks, open_ballots, options, people};
use crate::support::{Gateway, roomy};

const NONE: &str = "None of the above";

fn first(option: u16) -> Selection {
    Selection::Ranking(Ranking::strict([option]))
}

fn stv() -> Value {
    json!({"title": "Board", "method": "scottish-stv", "seats": 2, "by_head": true, "options": people()})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn none_of_the_above_holds_no_office_and_an_idle_cap_unseats_nobody() {
    let synod = Synod::start().await;
    let firms = [("Ada", "X"), ("Bob", "Y"), ("Cyd", "Z")].map(|(name, firm)| json!({"name": name, "firm": firm}));
    let mut board = stv();
    board["rules"] =
        json!({"limits": [{"label": "firm", "at_most": 1}], "stv_limits": "move-up", "ties": ["fail"], "candidates": firms});
    let contests = json!([
        {"title": "Chair", "method": "plurality", "options": options(&["Ada", NONE])},
        {"title": "Treasurer", "method": "plurality", "options": options(&["Bob", NONE]), "rules": {"one_office": true}},
        board,
    ]);
    let election = synod.open(open_ballots(&contests)).await;
    let ballot = |choice: u16, preferred: u16| vec![marks(&[choice]), marks(&[choice]), first(preferred)];
    synod.vote(&election, [ballot(1, 0), ballot(1, 0), ballot(1, 0), ballot(1, 0), ballot(0, 1), ballot(1, 2)]).await;
    let accounts = synod.close(&election).await;

    assert!(accounts[1].findings().unwrap().seated.is_empty(), "Bob has lost 1 to 5: {:?}", accounts[1]);
    assert_eq!(accounts[2].winner_names(), ["Ada"], "Bob and Cyd are tied for the other seat");
    let verified = synod.gateway.client().with_token(synod.admin.clone()).audit(election.id()).await.unwrap();
    assert_eq!((verified.state().edition(), verified.state().format()), (Edition::Second, 9));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_withdrawal_does_not_break_a_quorum_of_valid_ballots() {
    let synod = Synod::start().await;
    let rules = json!({"conditions": [{"measure": "valid-ballots", "needs": "1/2"}]});
    let chair = json!({"title": "Chair", "method": "plurality", "by_head": true, "options": people(), "rules": rules});
    let election = synod.open(open_ballots(&json!([chair]))).await;
    synod.vote(&election, [0, 0, 0, 0, 1, 1].map(|option| vec![marks(&[option])])).await;
    let second = someone(&synod.gateway, "second", Role::Admin).await;
    let request = election.request_withdrawal(0, 1, "Stands down").await.unwrap();
    let colleague = synod.gateway.office(second);
    colleague.election(election.id()).agree_to_withdrawal(request.number).await.unwrap();
    assert_eq!(synod.close(&election).await[0].winner_names(), ["Ada"], "six of nine ballots were valid when they were cast");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn blank_ballots_elect_nobody_under_stv_and_a_plain_election_keeps_its_format() {
    let synod = Synod::start().await;
    let election = synod.open(open_ballots(&json!([stv()]))).await;
    for member in 1..=3 {
        synod.voter(&election, member).await.cast([Choice::Blank]).await.unwrap();
    }
    assert_eq!(synod.close(&election).await[0].winner_names(), Vec::<String>::new());

    let plain = synod.open(open_ballots(&json!([{"title": "Chair", "method": "plurality", "options": people()}]))).await;
    let plain = synod.gateway.election(plain.id());
    assert_eq!((plain.edition(), plain.format()), (Edition::First, 1));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_names_the_edition_before_the_first_vote_that_depends_on_it() {
    let synod = Synod::start().await;
    let meeting = synod.ok(Method::POST, "/meetings", json!({"title": "Synod", "secrecy": "open"})).await;
    let id: ElectionId = meeting["id"].as_str().unwrap().parse().unwrap();
    let post = async |route: &str, body: Value| synod.ok(Method::POST, &format!("/meetings/{id}/{route}"), body).await;
    let roll = synod.office.meeting(id).roll();
    roll.fill_roll(&RollSource::members([])).await.unwrap();
    post("open", json!({})).await;
    for member in 1..=3 {
        post("check-in", json!({"label": member.to_string()})).await;
    }
    let motion = post("votes", json!({"contests": [{"title": "Buy a boat", "motion": true}]})).await;
    post(&format!("votes/{}/close", motion["id"].as_str().unwrap()), json!({})).await;
    assert_eq!(synod.gateway.election(id).edition(), Edition::First);
    assert_eq!(synod.office.client().counting_warning(id).await.unwrap(), None);

    let vote = post("votes", json!({"contests": [stv()]})).await;
    let vote = vote["id"].as_str().unwrap();
    assert_eq!(synod.gateway.election(vote).edition(), Edition::Second);
    for member in 1..=3 {
        let link = synod.voter(&roll, member).await;
        link.in_vote(vote.parse().unwrap()).cast([Choice::Blank]).await.unwrap();
    }
    post(&format!("votes/{vote}/close"), json!({})).await;
    let mut result = synod.ok(Method::GET, &format!("/elections/{vote}/results"), Value::Null).await;
    let account: ResultAccount = serde_json::from_value(result["accounts"][0].take()).unwrap();
    assert_eq!(account.winner_names(), Vec::<String>::new());
    synod.gateway.stop().await;
}

/// An authority whose heartbeat states format version 8.
fn released_authority(name: &str) -> Member {
    let heartbeat = Heartbeat {
        chain: ChainId([0; 32]),
        epoch: 0,
        authority: AuthorityIndex(0),
        started: Timestamp::MAX,
        sequence: 7 << 40,
        at: Timestamp::MAX,
        view: View(0),
        leader: AuthorityIndex(0),
        height: Height(0),
        head: BlockHash::GENESIS,
        clock: ClockSummary::default(),
        load: Load::default(),
    };
    Member { name: name.to_owned(), health: Health::Alive, heartbeat: Some(heartbeat), heard: None, clock_offset_ms: None }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_is_warned_of_an_older_authority_before_it_has_any_vote() {
    let members = vec![released_authority("south")];
    let gateway = Gateway::with(roomy(), |backend| backend.network = backend.network.clone().with_members(members)).await;
    let admin = gateway.login("admin").await;
    let new = json!({"title": "Synod", "secrecy": "open"});
    let meeting = gateway.ok(Method::POST, "/meetings", &admin, new).await;
    let id: ElectionId = meeting["id"].as_str().unwrap().parse().unwrap();

    let client = gateway.client().with_token(admin);
    let warning = client.counting_warning(id).await.unwrap().unwrap();
    assert_eq!(warning.older, ["south"]);
    assert!(warning.message.ends_with("upgrade before you open the vote."), "{}", warning.message);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn somebody_on_a_closed_list_is_withdrawn_or_corrected_and_a_copy_has_the_list_as_it_stands() {
    let synod = Synod::start().await;
    let listed =
        [("Al", "Red"), ("Bo", "Red"), ("Cy", "Red"), ("Di", "Blue")].map(|(name, list)| json!({"name": name, "list": list}));
    let rules = json!({"method": "dhondt", "seats": 1, "lists": {}, "candidates": listed});
    let election =
        synod.open(open_ballots(&json!([{"title": "Council", "options": options(&["Red", "Blue"]), "rules": rules}]))).await;
    election.correct(&NewCorrection::new(Wording::Person { question: 0, person: 2 }, "Cyd")).await.unwrap();
    let request = election.request_withdrawal(0, 2, "Has died").await.unwrap();
    assert_eq!(request.name, "Al", "he comes after the two lists");
    assert!(election.agree_to_withdrawal(request.number).await.unwrap_err().has_code("second_person_needed"));
    let second = someone(&synod.gateway, "second", Role::Admin).await;
    let colleague = synod.gateway.office(second);
    colleague.election(election.id()).agree_to_withdrawal(request.number).await.unwrap();
    for option in [2, 6] {
        assert!(election.request_withdrawal(0, option, "Has died").await.unwrap_err().has_code("no_such_person"));
    }

    let shown = election.show().await.unwrap().election.full;
    assert!(shown.withdrawals.is_empty(), "a released client would take him for an option");
    let gone: Vec<_> = shown.contests[0].withdrawn_people.iter().map(|gone| (gone.option, gone.name.as_str())).collect();
    assert_eq!(gone, [(2, "Al")]);
    assert_eq!((shown.corrections[0].person, shown.corrections[0].option), (Some(2), None));
    let copy = synod.gateway.election(election.replace(&NewReplacement::new("A mistake")).await.unwrap().id());
    let names: Vec<_> = copy.terms().bylaws(0).candidates.iter().map(|person| person.name.as_str()).collect();
    assert_eq!(names, ["Bo", "Cyd", "Di"]);

    synod.vote(&election, [0, 0, 1].map(|list| vec![marks(&[list])])).await;
    let account = synod.close(&election).await.remove(0);
    assert_eq!(account.winner_names(), ["Bo"]);
    assert_eq!(account.withdrawals[0].name, "Al");
    synod.gateway.stop().await;
}
