//! An administrator sets up mail through the API, with a password or with OAuth.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use voting_core::seams::KeyClass;
use voting_gateway::mail::{MailAccountSettings, OAuthSettings, Post, SmtpPostman, SmtpSettings};
use voting_gateway::testing::smtp::MailServer;

use crate::support::backup::{Backup, lose};
use crate::support::dovecot::Dovecot;
use crate::support::mail_provider::{Brand, CLIENT_SECRET, MailProvider, USER};
use crate::support::mailing::{Club, PUBLIC_URL, answer, members, post, until};

const PASSWORD: &str = "a password, with blanks";

fn no_mail() -> Post {
    let mut post = Post::new(Some(PUBLIC_URL.to_owned()), None, 0);
    post.retry_after = Duration::from_millis(50);
    post
}

fn settings(server: &MailServer) -> Value {
    json!({
        "sender": "Club <votes@example.org>", "user": "club", "per_minute": 60_000, "per_day": 0, "language": "de",
        "smtp": {"server": "localhost", "port": server.settings().port, "security": "starttls"},
        "certificates": std::fs::read_to_string(server.folder().join("ca.pem")).unwrap(),
    })
}

async fn save(club: &Club, settings: &Value, secret: Option<&str>) -> (u16, Value) {
    club.gateway.ask(Method::PUT, "/mail/setup", Some(&club.admin), Some(json!({"settings": settings, "secret": secret}))).await
}

/// Tests the account at a gateway that has just started, and so knows only what is in the store.
async fn test_elsewhere(club: &Club) -> Value {
    let other = club.gateway.another_with_post(no_mail(), |_| {}).await;
    let (_, trial) = club.gateway.ask_at(other.address, Method::POST, "/mail/test", Some(&club.admin), Some(json!({}))).await;
    other.stop().await;
    trial
}

/// Sets up a preset, with the mock in place of the provider's hosts, and gives consent.
async fn connect(club: &Club, provider: &MailProvider, name: &str, imap: Option<u16>) -> Value {
    let presets = club.get("/mail/setup").await["presets"].clone();
    let preset = presets.as_array().unwrap().iter().find(|preset| preset["name"] == name).unwrap();
    let here = |key: &str| {
        format!("{}/{}", provider.url, preset[key].as_str().unwrap().splitn(4, '/').last().unwrap().replace("{tenant}", "club"))
    };
    let mut settings = settings(&provider.smtp);
    (settings["user"], settings["per_day"]) = (USER.into(), preset["per_day"].clone());
    settings["oauth"] = json!({"client_id": "voting", "authorize_url": here("authorize_url"), "token_url": here("token_url"), "scope": preset["scope"]});
    if let Some(port) = imap {
        settings["imap"] = json!({"server": "localhost", "port": port, "security": "starttls"});
    }
    assert_eq!(save(club, &settings, Some(CLIENT_SECRET)).await.1["needs_consent"], true);
    assert_eq!(club.get("/mail/status").await["can_send"], false);
    assert_eq!(consent(club, provider).await["needs_consent"], false);
    settings
}

async fn consent(club: &Club, provider: &MailProvider) -> Value {
    let asked = club.post("/mail/setup/consent", json!({})).await;
    club.ask(Method::PUT, "/mail/setup/consent", Some(provider.consent(asked["url"].as_str().unwrap()))).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mail_is_set_up_without_a_restart_and_its_password_is_never_shown() {
    let server = MailServer::start();
    let club = Club::open(no_mail(), &members(2)).await;
    let by_mail = async || club.get(&format!("{}/reach", club.election)).await["by_mail"].clone();
    assert_eq!((&club.get("/mail/setup").await["source"], by_mail().await), (&json!("nowhere"), json!(0)));
    let mut settings = settings(&server);
    save(&club, &settings, Some("wrong")).await;
    let trial = club.post("/mail/test", json!({})).await;
    assert!(trial["send_error"].as_str().unwrap().contains("does not let us sign in: 535"), "{trial}");

    let (_, saved) = save(&club, &settings, Some(PASSWORD)).await;
    assert!(saved["settings"] == settings && saved["has_secret"] == true && !saved.to_string().contains(PASSWORD), "{saved}");
    let log = crate::organisers::audit_log(&club.gateway).await;
    assert!(log.iter().any(|line| line["what"] == "PUT /mail/setup" && line["who"].is_string()), "it could divert links: {log:?}");
    assert_eq!(test_elsewhere(&club).await, json!({"to": "admin@example.com", "has_mailbox": false}));
    assert!(server.taken()[0].data.contains("Testmail"));
    assert_eq!((&club.done(&club.send("invitation").await).await["sent"], by_mail().await), (&json!(2), json!(2)));
    let records = club.gateway.state.backend().store.list("mail", KeyClass::Account, "", None, 100).await.unwrap();
    assert!(records.iter().all(|(_, found)| !String::from_utf8_lossy(&found.value).contains(PASSWORD)));

    // The password is kept for the same server, and not sent to another.
    settings["per_day"] = 100.into();
    assert_eq!(save(&club, &settings, None).await.0, 200);
    assert_eq!(club.post("/mail/test", json!({})).await.get("send_error"), None);
    settings["smtp"]["port"] = 1.into();
    assert_eq!(save(&club, &settings, None).await.1["code"], "invalid_mail_setup");

    assert_eq!(club.ask(Method::DELETE, "/mail/setup", None).await["source"], "nowhere");
    assert_eq!(club.get("/mail/status").await["can_send"], false);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unusable_settings_are_refused_and_say_why() {
    let server = MailServer::start();
    let club = Club::open(no_mail(), &members(1)).await;
    let oauth = |url: &str| json!({"client_id": "voting", "authorize_url": url, "token_url": url, "scope": ""});
    for (field, value, words) in [
        ("sender", json!("Club"), "is not a sender"),
        ("language", json!("tlh"), "choose one of"),
        ("time_zone", json!("Vienna"), "not a time zone"),
        ("smtp", json!({"server": "mail.example.org", "port": 25, "security": "none"}), "on this machine"),
        ("smtp", json!({"server": "smtp://mail.example.org", "port": 465, "security": "tls"}), "not a host name"),
        ("certificates", json!("nonsense"), "no certificate"),
        ("oauth", oauth("http://login.example.org/token"), "not an https address"),
        ("oauth", oauth("https://login.example.org/{tenant}/token"), "tenant is missing"),
    ] {
        let mut settings = settings(&server);
        settings[field] = value;
        let (status, problem) = save(&club, &settings, Some(PASSWORD)).await;
        assert!(status == 422 && problem["detail"].as_str().unwrap().contains(words), "{problem}");
    }
    let mut settings = settings(&server);
    settings["sender"] = json!("Schachverein");
    let (_, problem) = save(&club, &settings, Some(PASSWORD)).await;
    assert!(problem["translations"]["de"].as_str().unwrap().starts_with("„Schachverein“ ist kein gültiger Absender."), "{problem}");
    assert_eq!(club.get("/mail/setup").await["source"], "nowhere");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_configuration_wins() {
    let (stored, configured) = (MailServer::start(), MailServer::start());
    let club = Club::open(no_mail(), &members(1)).await;
    save(&club, &settings(&stored), Some(PASSWORD)).await;
    let other = club.gateway.another_with_post(post(&configured, &MailAccountSettings::default(), Duration::ZERO), |_| {}).await;
    let ask = async |method, path, body| club.gateway.ask_at(other.address, method, path, Some(&club.admin), body).await.1;
    assert_eq!(ask(Method::GET, "/mail/setup", None).await["source"], "configuration");
    assert_eq!(ask(Method::DELETE, "/mail/setup", None).await["code"], "mail_setup_fixed");
    ask(Method::POST, "/mail/test", Some(json!({}))).await;
    assert_eq!((stored.taken().len(), configured.taken().len()), (0, 1));
    other.stop().await;
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn microsofts_rotated_tokens_are_kept_and_come_back_with_a_restore() {
    let provider = MailProvider::start(Brand::Microsoft).await;
    let club = Club::open(no_mail(), &members(1)).await;
    connect(&club, &provider, "microsoft-365", None).await;
    for _ in 0..3 {
        assert_eq!(test_elsewhere(&club).await.get("send_error"), None);
    }
    assert!(provider.account.lock().refreshes >= 3);

    let backend = club.gateway.state.backend();
    let backup = Backup::of(backend).await;
    club.ask(Method::DELETE, "/mail/setup", None).await;
    lose(backend.store.as_ref(), "mail").await;
    backup.restore(backend.store.as_ref()).await;
    assert_eq!(test_elsewhere(&club).await.get("send_error"), None);
    assert_eq!(club.get("/mail/status").await["quota"], json!({"per_day": 10_000, "used": 4}));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn gmails_token_opens_both_smtp_and_imap() {
    let provider = MailProvider::start(Brand::Google).await;
    let dovecot = Dovecot::start(&provider.smtp, "access-1").await;
    let club = Club::open(no_mail(), &members(1)).await;
    connect(&club, &provider, "gmail", Some(dovecot.port)).await;
    assert_eq!(club.done(&club.send("invitation").await).await["sent"], 1);
    dovecot.deliver("1", &answer("standard-report", &provider.smtp.taken()[0]));
    until("the bounce is read", async || club.unreached().await.pop()).await;
    assert_eq!(club.post("/mail/test", json!({})).await, json!({"to": "admin@example.com", "has_mailbox": true}));
    assert_eq!(provider.account.lock().refreshes, 1, "an access token is used until it expires");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_withdrawn_consent_pauses_mail_until_it_is_given_again() {
    let provider = MailProvider::start(Brand::Google).await;
    let club = Club::open(no_mail(), &members(2)).await;
    connect(&club, &provider, "google-workspace", None).await;
    provider.account.lock().refresh_token = None;
    provider.account.lock().access_token = None;
    let invitation = club.send("invitation").await;
    let says_why =
        async || Some(club.paused().await).filter(|pause| pause["reason"].as_str().unwrap().contains("must be given again"));
    assert_eq!(until("it says why", says_why).await["trouble"], "unavailable");

    // An answer counts only if it is to this server's request.
    let forged = Some(json!({"state": "forged", "code": "the code"}));
    assert_eq!(
        club.gateway.ask(Method::PUT, "/mail/setup/consent", Some(&club.admin), forged).await.1["code"],
        "mail_consent_failed"
    );
    consent(&club, &provider).await;
    assert_eq!(club.done(&invitation).await["sent"], 2);
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_refresh_token_in_a_file_is_replaced_there_and_a_refused_access_token_is_dropped() {
    for (brand, kept) in [(Brand::Microsoft, "refresh-2"), (Brand::Google, "first")] {
        let provider = MailProvider::start(brand).await;
        provider.account.lock().refresh_token = Some("first".to_owned());
        let [token, secret] = ["token", "secret"].map(|name| provider.smtp.folder().join(name));
        std::fs::write(&token, "first\n").unwrap();
        std::fs::write(&secret, CLIENT_SECRET).unwrap();
        let oauth =
            json!({"client_id": "voting", "client_secret_file": secret, "refresh_token_file": token, "token_url": provider.url});
        let mut account = MailAccountSettings::default();
        account.oauth = Some(serde_json::from_value::<OAuthSettings>(oauth).unwrap());
        let smtp = SmtpSettings { user: Some(USER.to_owned()), password_file: None, ..provider.smtp.settings() };
        let postman = SmtpPostman::with_account(&smtp, &account).unwrap();
        postman.check_connection().await.unwrap();
        provider.account.lock().access_token = None;
        let refused = postman.check_connection().await.unwrap_err();
        assert!(refused.to_string().contains("does not let us sign in: 535"), "{refused}");
        postman.check_connection().await.unwrap();
        assert_eq!(std::fs::read_to_string(&token).unwrap().trim(), kept);
    }
}
