//! One's own account: passwords, sessions, devices and the limits on guessing.

use std::time::Duration;

use serde_json::{Value, json};
use voting_core::seams::{Condition, KeyClass, StoreKey};
use voting_gateway::{Config, Limits, Proxies};

use crate::auth::sha256_hex;
use crate::support::site::{Site, access, text};
use crate::support::{Gateway, answer_to, roomy};

const FIREFOX: &str = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";
const LAPTOP: &str = "the secret of a laptop";
const PHONE: &str = "the secret of a phone";
const HALL: &str = "198.51.100.7";
const HOME: &str = "203.0.113.9";

/// Signs Alice in from a device at an address.
async fn attempt(gateway: &Gateway, device: &str, address: &str, password: &str) -> (u16, Value) {
    let request = gateway.http.post(gateway.url("/auth/login")).json(&json!({"email": "alice@example.com", "password": password}));
    let request = request.header("user-agent", FIREFOX).header("x-device", device).header("x-forwarded-for", address);
    answer_to(request).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_password_is_refused_only_if_short_or_common() {
    let site = Site::start().await;
    let mut alice = site.login("alice").await;
    let change =
        async |token: &str, password: &str| site.call("POST /account/password", token, json!({"password": password})).await;
    assert_eq!(change(&alice, "четырнадцать14").await.unwrap_err(), "invalid_password");
    for common in ["passwordpassword", "QwertyUiop123456", "123456789012345"] {
        assert_eq!(change(&alice, common).await.unwrap_err(), "common_password");
    }
    let long = "春はあけぼの。やうやう白くなりゆく山際 ".repeat(15);
    for (chosen, typed) in
        [(&*long, &*long), ("only small letters", "only small letters"), ("Gru\u{308}ße aus München", "Grüße aus Mu\u{308}nchen")]
    {
        let renewed = access(&change(&alice, chosen).await.unwrap());
        site.mail("Your password was changed").await;
        assert_eq!(site.request("GET /auth/me", &alice).await.unwrap_err(), "session_ended");
        alice = renewed;
        let confirm = async |password| site.call("POST /account/confirm", &alice, json!({"password": password})).await;
        assert_eq!(confirm("alicepass").await.unwrap_err(), "wrong_password");
        confirm(typed).await.unwrap();
    }
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn passwords_and_sessions_that_older_versions_stored_go_on() {
    let site = Site::start().await;
    let (email, password, salt) = ("old@example.com", "Gru\u{308}ße, not normalised", [7; 16]);
    let mut hash = [0; 32];
    argon2::Argon2::default().hash_password_into(password.as_bytes(), &salt, &mut hash).unwrap();
    let (name, hex) = (sha256_hex(email), |bytes| data_encoding::HEXLOWER.encode(bytes));
    let account =
        json!({"id": name[..16], "email": email, "name": "Old", "roles": ["voter"], "salt": hex(&salt), "hash": hex(&hash)});
    let family = json!({"email": email, "refresh_hash": sha256_hex("secret")});
    for (tag, path, value) in [
        (format!("accounts:{}", &name[..1]), format!("user:{name}"), account),
        (format!("session:{}", &name[..32]), "family:f".to_owned(), family),
    ] {
        let key = StoreKey::new(tag, KeyClass::Account, path).unwrap();
        site.network.store().put(key, value.to_string().into_bytes(), Condition::Absent, None).await.unwrap();
    }
    let refresh_token = data_encoding::BASE64URL_NOPAD.encode(format!("{email}\nf\nsecret").as_bytes());
    let session = site.call("POST /auth/refresh", "", json!({"refresh_token": refresh_token})).await.unwrap();
    assert_eq!(site.request("GET /account/sessions", &access(&session)).await.unwrap()[0]["current"], true);
    site.call("POST /auth/login", "", json!({"email": email, "password": password})).await.unwrap();
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sessions_are_listed_and_ended_and_only_a_new_device_causes_a_mail() {
    let site = Site::start().await;
    let mut tokens = Vec::new();
    for (device, address) in [(LAPTOP, HOME), (LAPTOP, "192.0.2.1"), (PHONE, HALL)] {
        site.clock.advance(Duration::from_secs(1));
        tokens.push(access(&attempt(&site, device, address, "alicepass").await.1));
    }
    let mail = site.next_mail().await;
    assert!(mail.subject == "A new device signed in" && mail.text.contains(&format!("Firefox, Linux ({HALL})")), "{mail:?}");

    let listed = site.request("GET /account/sessions", &tokens[0]).await.unwrap();
    let (phone, own) = (&listed[0], &listed[2]);
    assert_eq!(
        json!([phone["device"], phone["address"], phone["current"], own["current"]]),
        json!(["Firefox, Linux", HALL, false, true])
    );
    assert!(text(&own["created_at"]) < text(&phone["created_at"]));
    let end = format!("DELETE /account/sessions/{}", text(&phone["id"]));
    assert_eq!(site.request(&end, &site.login("bob").await).await.unwrap_err(), "not_in_account");
    site.request(&end, &tokens[0]).await.unwrap();
    assert_eq!(site.request("GET /auth/me", &tokens[2]).await.unwrap_err(), "session_ended");
    site.request("GET /auth/me", &tokens[1]).await.unwrap();
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stranger_is_slowed_down_and_locks_nobody_out() {
    let limits = Limits { logins_per_account: 1, logins_per_address: 2, ..roomy().limits };
    let gateway = Gateway::with(Config { limits, proxies: Proxies::at(["127.0.0.1"]).unwrap(), ..roomy() }, |_| {}).await;
    let admin = gateway.login("admin").await;
    let id = gateway.open(&admin, |_| {}).await;
    let code = gateway.get(&format!("/elections/{id}/links"), Some(&admin)).await.1["links"][0]["code"].take();
    let status = async |device, address, password| attempt(&gateway, device, address, password).await.0;
    assert_eq!(status(LAPTOP, HOME, "alicepass").await, 200);

    for address in [HALL, "192.0.2.1"] {
        assert_eq!(status("the secret of a stranger", address, "wrong").await, 401);
        assert_eq!(status("another made-up secret", address, "alicepass").await, 429, "one guess a minute for each address");
    }
    assert_eq!(status(PHONE, HOME, "alicepass").await, 200, "a new device at another address");

    let enter = async |code: &Value| {
        let request = gateway.http.post(gateway.url("/auth/link")).header("x-forwarded-for", HALL);
        answer_to(request.json(&json!({"code": code}))).await.0
    };
    let guess = json!("00000-00000-00000-00000");
    assert_eq!([enter(&guess).await, enter(&guess).await, enter(&code).await], [401, 429, 200]);
    assert_eq!(status(LAPTOP, HALL, "alicepass").await, 200, "a known device at the stranger's address");
    assert_eq!([status(LAPTOP, HOME, "wrong").await, status(LAPTOP, HOME, "alicepass").await], [401, 429], "it has its own limit");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_account_fills_neither_the_store_nor_the_mail_queue() {
    let site = Site::start().await;
    let create = async |token: &str| site.call("POST /account/tokens", token, json!({"name": "x", "scopes": [], "days": 1})).await;
    let alice = site.login("alice").await;
    for _ in 0..50 {
        create(&alice).await.unwrap();
    }
    assert_eq!(create(&alice).await.unwrap_err(), "account_full");
    site.clock.advance(Duration::from_secs(1));
    create(&site.login("bob").await).await.unwrap();
    for _ in 0..20 {
        assert_eq!(site.next_mail().await.address, "alice@example.com");
    }
    assert_eq!(site.next_mail().await.address, "bob@example.com");
    site.stop().await;
}
