//! Organisers run their own elections, and see no draft of anybody else.

use reqwest::Method;
use serde_json::{Value, json};
use voting_core::seams::KeyClass;
use voting_gateway::{PasswordRule, Role};

use crate::support::live::Client;
use crate::support::{Gateway, expect_status, new_election, problem_of};

/// Creates an account with this role, and returns its access token.
pub(crate) async fn someone(gateway: &Gateway, name: &str, role: Role) -> String {
    let email = format!("{name}@example.com");
    gateway.state.create_account(&email, name, "a password", &[role], PasswordRule::Demo).await.unwrap();
    let session = expect_status(200, gateway.post("/auth/login", None, json!({"email": email, "password": "a password"})).await);
    session["access_token"].as_str().unwrap().to_owned()
}

/// The lines of the audit log.
pub(crate) async fn audit_log(gateway: &Gateway) -> Vec<Value> {
    let (_, page) = gateway.get("/audit", Some(&gateway.login("admin").await)).await;
    page["lines"].as_array().unwrap().iter().map(|line| serde_json::from_str(line.as_str().unwrap()).unwrap()).collect()
}

fn titles(elections: &Value) -> Vec<&str> {
    elections.as_array().unwrap().iter().map(|election| election["title"].as_str().unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_organiser_runs_an_election_from_draft_to_result() {
    let gateway = Gateway::start().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    let id = gateway.open(&olga, |new| new["title"] = "Olga's".into()).await;
    let admin = gateway.login("admin").await;
    for (token, expected) in [(&olga, true), (&admin, true), (&someone(&gateway, "oskar", Role::Organiser).await, false)] {
        assert_eq!(gateway.get(&format!("/elections/{id}"), Some(token)).await.1["managed"], expected);
    }
    let (status, closed) = gateway.post(&format!("/elections/{id}/close"), Some(&olga), json!({})).await;
    assert_eq!((status, &closed["phase"]), (200, &json!("published")), "{closed}");
    let audit = audit_log(&gateway).await;
    let done = audit.iter().filter(|line| line["what"] == format!("POST /elections/{id}/close"));
    assert_eq!(done.map(|line| line["who"].is_string()).collect::<Vec<_>>(), [true], "organising is an office: {audit:?}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_is_seen_by_those_who_run_it() {
    let (gateway, admin) = Gateway::with_admin().await;
    let (olga, oskar) = (someone(&gateway, "olga", Role::Organiser).await, someone(&gateway, "oskar", Role::Organiser).await);
    gateway.draft(&admin, |new| new["title"] = "The office's".into()).await;
    let id = gateway.draft(&olga, |new| new["title"] = "Olga's".into()).await;
    let path = format!("/elections/{id}");
    let list = async |token: &str| gateway.get("/elections", Some(token)).await.1;
    assert_eq!(titles(&list(&olga).await), ["Olga's"]);
    assert_eq!(titles(&list(&oskar).await), [""; 0]);
    assert_eq!(titles(&list(&admin).await), ["Olga's", "The office's"]);
    for (method, path, body) in [
        (Method::GET, path.clone(), None),
        (Method::PUT, path.clone(), Some(new_election())),
        (Method::POST, format!("{path}/cancel"), Some(json!({"reason": "no"}))),
        (Method::GET, format!("{path}/helpers"), None),
    ] {
        let (status, problem) = gateway.ask(method, &path, Some(&oskar), body).await;
        assert_eq!((status, &problem["code"]), (404, &json!("unknown_election")), "{path}");
    }

    // Oskar has access from his next request, at every gateway.
    let another = gateway.another(|_| {}).await;
    let mut live = Client::hello(another.address, Some(&oskar), json!({})).await;
    assert_eq!(live.follow("elections").await["data"], json!({"elections": []}));
    let helpers = async |names: &[&str]| {
        gateway.ask(Method::PUT, &format!("{path}/helpers"), Some(&olga), Some(json!({"helpers": names}))).await
    };
    assert_eq!(helpers(&["alice@example.com"]).await.1["code"], "not_an_organiser");
    assert_eq!(helpers(&["nobody@example.com"]).await.1["code"], "not_an_organiser");
    let (status, team) = helpers(&["Oskar@example.com"]).await;
    let (one, other) =
        (json!({"email": "olga@example.com", "name": "olga"}), json!({"email": "oskar@example.com", "name": "oskar"}));
    assert_eq!((status, &team["organiser"], &team["helpers"]), (200, &one, &json!([other])));
    assert_eq!(titles(&list(&oskar).await), ["Olga's"]);
    assert_eq!(live.next().await["t"], "reset");
    assert_eq!(live.next().await["data"]["elections"][0]["title"], "Olga's");
    expect_status(200, gateway.ask(Method::PUT, &path, Some(&oskar), Some(new_election())).await);
    assert_eq!(live.next().await["data"]["title"], "Board");
    assert_eq!(helpers(&[]).await.0, 200);
    assert_eq!(gateway.get(&path, Some(&oskar)).await.0, 404);
    assert_eq!(live.next().await["t"], "reset");
    assert_eq!(live.next().await["data"], json!({"elections": []}));
    another.stop().await;
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn of_two_who_choose_helpers_at_once_one_is_told() {
    let (gateway, admin) = Gateway::with_admin().await;
    for name in ["hanna", "ina"] {
        someone(&gateway, name, Role::Organiser).await;
    }
    let path = format!("/elections/{}/helpers", gateway.draft(&admin, |_| {}).await);
    let (_, seen) = gateway.get(&path, Some(&admin)).await;
    let choose = async |name: &str| {
        let request = gateway.http.put(gateway.url(&path)).bearer_auth(&admin);
        let version = format!("\"{}\"", seen["version"].as_str().unwrap());
        request.header("if-match", version).json(&json!({"helpers": [format!("{name}@example.com")]})).send().await.unwrap()
    };
    assert_eq!(choose("hanna").await.status(), 200);
    assert_eq!(problem_of(choose("ina").await).await["code"], "changed_meanwhile");
    assert_eq!(gateway.get(&path, Some(&admin)).await.1["helpers"][0]["name"], "hanna");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_election_is_without_somebody_who_sees_it() {
    let gateway = Gateway::start().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    let id = gateway.draft(&olga, |_| {}).await;
    let known = gateway.network.store().list("teams", KeyClass::Account, "election:", None, 10).await.unwrap();
    assert_eq!(known.iter().map(|(key, _)| key.path().to_owned()).collect::<Vec<_>>(), [format!("election:{id}")]);
    gateway.stop().await;
}
