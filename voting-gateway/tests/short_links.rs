//! An application sends its signed-in member to vote, and gets them back.

use std::sync::Arc;
use std::time::Duration;

use poem::Endpoint as _;
use serde_json::{Value, from_value, json};
use voting_api::{CardEventKind, NewReplacement, Session};
use voting_client::office::Election;
use voting_client::{Choice, Client, Draft, Question};
use voting_cluster::deploy::Overrides;
use voting_core::testing::key;
use voting_gateway::{Config, GatewayState, Notice, Server, ServerBuilder};

use crate::support::PATIENCE;
use crate::support::hand_clock::HandClock;

const ANN: &str = "ann@example.org";
const BEN: &str = "ben@example.org";
const THANKS: &str = "https://club.example/members/thanks?from=vote";

fn builder() -> ServerBuilder {
    let builder = Server::builder().public_url("https://vote.example.org").return_urls(["https://club.example/members"]);
    builder.configure_network(|network| network.authorities = Some(1))
}

fn board() -> Draft {
    Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"])).open_ballots()
}

async fn enrolled(server: &Server, draft: Draft) -> Election {
    let election = server.office().create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol([ANN, BEN]).await.unwrap();
    election
}

/// Returns the part of a new short link after the `#`.
async fn short_code(election: &Election, label: &str) -> String {
    election.short_link(label, Some(THANKS)).await.unwrap().link.split_once('#').unwrap().1.to_owned()
}

/// Returns the session, or the code of the refusal.
async fn enter(client: &Client, election: &Election, code: &str) -> Result<Session, String> {
    let body = json!({"code": code, "election_id": election.id().to_string()});
    let request = client.request(reqwest::Method::POST, "/auth/link").auth(voting_client::Auth::None).json(&body);
    request.fetch().await.map_err(|error| error.code().unwrap().to_owned())
}

async fn way_back(client: &Client, code: &str) -> Value {
    let request = client.request(reqwest::Method::POST, "/auth/link/return").auth(voting_client::Auth::None);
    request.json(&json!({"code": code})).fetch::<Value>().await.unwrap()["return_to"].take()
}

async fn is_bearer(server: &Server, token: &str) -> bool {
    server.client().with_token(token).get::<Value>("/auth/me").await.is_ok()
}

/// Returns the lines of the audit log about short links that name their caller.
async fn logged(election: &Election) -> Vec<Value> {
    let page: Value = election.client().get("/audit").await.unwrap();
    let lines = page["lines"].as_array().unwrap().iter().map(|line| serde_json::from_str::<Value>(line.as_str().unwrap()).unwrap());
    lines.filter(|line| line["who"].is_string() && line["what"].as_str().unwrap().ends_with("/short-link")).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_is_one_voter_whichever_link_they_come_by() {
    let server = builder().start().await.unwrap();
    let election = enrolled(&server, board()).await;
    election.open().await.unwrap();
    let lasting = election.invitations().await.unwrap().into_iter().find(|invitation| invitation.label == ANN).unwrap();
    let short = election.short_link(ANN, None).await.unwrap();
    assert!(short.link.starts_with(&format!("https://vote.example.org/vote/{}#short.", election.id())), "{}", short.link);
    assert!(!format!("{short:?}").contains("short."));

    // A scanner's visit uses nothing up, and any gateway takes the link.
    let other = Server::run(GatewayState::new(server.gateway().backend().clone(), Config::default()), None);
    other.voter(&short).await.unwrap();
    other.shutdown().await.unwrap();
    let phone = server.client();
    let vote = phone.with_link(&short).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
    for link in [lasting.link, election.short_link(ANN, None).await.unwrap().link] {
        assert_eq!(phone.with_link(&link).await.unwrap().settle().await.unwrap().hash(), vote.hash());
        let elsewhere = server.voter(&link).await.unwrap().cast([Choice::one("Bob")]).await;
        assert!(elsewhere.unwrap_err().has_code("already_voted"));
    }

    let refused = election.short_link(ANN, Some("https://other.example/members")).await.unwrap_err();
    assert!(refused.has_code("return_url_not_allowed") && refused.problem().unwrap().detail.contains("`return_urls`"));
    assert!(election.short_link("nobody", None).await.unwrap_err().has_code("unknown_voter"));
    let ann = election.card(ANN).await.unwrap().elections.remove(0).voter.unwrap();
    assert_eq!(ann.history.iter().map(|event| event.kind).collect::<Vec<_>>(), [CardEventKind::ShortLinkMade]);
    let about: Vec<_> = logged(&election).await.into_iter().map(|mut line| line["about"].take()).collect();
    assert_eq!(about, [json!(format!("voter {}", ann.audit_id.unwrap()))], "repetitions and refusals have no line of their own");
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_link_lasts_minutes_its_session_hours_and_the_way_back_longer() {
    let clock = Arc::new(HandClock::new());
    let server = builder().clock(clock.clone()).start().await.unwrap();
    let (client, election) = (server.client(), enrolled(&server, board().members_only()).await);
    election.open().await.unwrap();
    let (anns, bens) = (short_code(&election, ANN).await, short_code(&election, BEN).await);
    let session = enter(&client, &election, &anns).await.unwrap();
    let token = session.access_token.as_str();
    assert!(!is_bearer(&server, &anns).await);
    let relabelled = token.replacen("visit.", "short.", 1);
    assert_eq!(enter(&client, &election, &relabelled).await.unwrap_err(), "unknown_election");
    assert_eq!(way_back(&client, &relabelled).await, Value::Null);

    let bens_session = enter(&client, &election, &bens).await.unwrap();
    election.replace_link(BEN).await.unwrap();
    assert_eq!(enter(&client, &election, &bens).await.unwrap_err(), "short_link_expired");
    assert!(!is_bearer(&server, &bens_session.access_token).await);
    enter(&client, &election, &short_code(&election, BEN).await).await.unwrap();

    clock.advance(Duration::from_hours(11));
    assert_eq!(enter(&client, &election, &anns).await.unwrap_err(), "short_link_expired");
    let reloaded = enter(&client, &election, token).await.unwrap();
    assert_eq!((&reloaded.expires_at, &reloaded.user), (&session.expires_at, &session.user));
    assert_eq!(server.client().with_token(token).election(election.id()).await.unwrap().election.id, election.id());
    let later = short_code(&election, ANN).await;
    assert_eq!(logged(&election).await.len(), 3, "one for Ben, and for Ann another after an hour");
    clock.advance(Duration::from_mins(11));
    assert_eq!(enter(&client, &election, &later).await.unwrap_err(), "short_link_expired");

    clock.advance(Duration::from_mins(50)); // twelve hours and a minute in all
    assert!(!is_bearer(&server, &reloaded.access_token).await);
    assert_eq!(enter(&client, &election, token).await.unwrap_err(), "short_link_expired");
    for code in [anns.as_str(), token] {
        assert_eq!(way_back(&client, code).await, THANKS);
    }
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_short_link_goes_where_the_lasting_one_goes() {
    let server = builder().start().await.unwrap();
    let client = server.client();
    let draft = enrolled(&server, board().question(Question::choose_one("Clerk", Vec::<String>::new()).nominated())).await;
    assert!(draft.short_link(ANN, None).await.unwrap_err().has_code("wrong_phase"));
    draft.nominations().call(&from_value(json!({"deadline": "2098-01-01T00:00:00Z", "rules": {}})).unwrap()).await.unwrap();
    let link = draft.short_link(ANN, None).await.unwrap().link;
    assert!(link.contains("/nominations#short."));
    assert_eq!(client.nominations_by_link(&link).await.unwrap().show().await.unwrap().title, "Board");

    let meeting = server
        .office()
        .create_meeting_full(&from_value(json!({"title": "Annual Meeting", "secrecy": "open"})).unwrap())
        .await
        .unwrap();
    meeting.roll().enrol([ANN, BEN]).await.unwrap();
    meeting.roll().register_keys(&[("K1".to_owned(), key(1).public())], |_| {}).await.unwrap();
    meeting.open().await.unwrap();
    let member = server.voter(meeting.roll().short_link(ANN, None).await.unwrap()).await.unwrap();
    assert!(member.check_in_full().await.unwrap().present);
    assert!(meeting.roll().short_link("K1", None).await.unwrap_err().has_code("own_key"));

    let first = enrolled(&server, board()).await;
    first.open().await.unwrap();
    let code = short_code(&first, ANN).await;
    assert_eq!(enter(&client, &meeting.roll(), &code).await.unwrap_err(), "unknown_access_code");
    let token = enter(&client, &first, &code).await.unwrap().access_token;
    let second = first.replace(&NewReplacement::new("A candidate was missing.")).await.unwrap().with_patience(PATIENCE);
    second.open().await.unwrap();
    let forwarded = enter(&client, &second, &token).await.unwrap();
    assert_eq!(forwarded.user.election_id, Some(second.id().to_string()));
    assert_eq!(way_back(&client, &forwarded.access_token).await, THANKS);

    second.cancel("Called off").await.unwrap();
    second.erase_full().await.unwrap();
    assert!(second.short_link(ANN, None).await.unwrap_err().has_code("erased"));
    assert!(!is_bearer(&server, &forwarded.access_token).await);
    assert_eq!(way_back(&client, &forwarded.access_token).await, Value::Null);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_servers_file_names_the_other_sites() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("voting.toml");
    let settings = "organisation = 'Club'\npublic_url = 'http://localhost'\nlisten = '127.0.0.1:0'\ndata = 'data'\n\
                    allowed_origins = ['https://club.example']\nreturn_urls = ['https://club.example/members']\n";
    std::fs::write(&file, settings).unwrap();
    let with = |overrides: &[&str]| ServerBuilder::from_server_file(&file, &Overrides::parse(overrides).unwrap()).unwrap();
    for (setting, value) in [("allowed_origins", "https://a.example,https://b.example/"), ("return_urls", "https://a.example,*")] {
        let error = with(&[&format!("{setting}={value}")]).start().await.err().unwrap().to_string();
        assert!(error.starts_with(setting) && !error.contains("a.example"), "{error}");
    }

    let builder = with(&[]).configure(|config| config.allowed_origins.push("*".to_owned()));
    let server = builder.configure_network(|network| network.authorities = Some(1)).start().await.unwrap();
    assert_eq!(server.config().allowed_origins, ["*", "https://club.example"]);
    assert!(matches!(server.notices().first(), Some(Notice::UnusableOrigin(_))), "a released way to set it only warns");
    let request = poem::Request::builder().uri_str("/version").header("origin", "https://club.example").finish();
    let response = server.endpoint().get_response(request).await;
    assert_eq!(response.header("access-control-allow-origin"), Some("https://club.example"));
    assert_eq!(response.header("access-control-allow-credentials"), None, "its pages must not get an organiser's session");
    let election = enrolled(&server, board()).await;
    election.open().await.unwrap();
    assert_eq!(way_back(&server.client(), &short_code(&election, ANN).await).await, THANKS);
    server.shutdown().await.unwrap();
}
