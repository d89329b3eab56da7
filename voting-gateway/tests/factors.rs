//! Second factors: authenticator apps, recovery codes and passkeys.

use std::time::Duration;

use futures_util::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use voting_core::seams::KeyClass;
use voting_gateway::Role;

use crate::auth::sha256_hex;
use crate::organisers::someone;
use crate::support::new_election;
use crate::support::passkey::Passkey;
use crate::support::site::{ORIGIN, Site, access, text};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_app_is_added_only_with_its_code_and_each_code_works_once() {
    let site = Site::start().await;
    let (alice, elsewhere, bob) = (site.login("alice").await, site.login("alice").await, site.login("bob").await);
    let setup = site.request("POST /account/authenticator-setup", &alice).await.unwrap();
    let wrong = json!({"ticket": setup["ticket"], "code": "12345"});
    assert_eq!(site.call("PUT /account/authenticator", &alice, wrong.clone()).await.unwrap_err(), "wrong_code");
    assert_eq!(site.call("PUT /account/authenticator", &bob, wrong).await.unwrap_err(), "invalid_ticket");
    assert!(site.first_step("alice").await["session"].is_object(), "an unfinished setup changes nothing");

    let (app, _) = site.add_app(&alice).await;
    assert_eq!(site.mail("An authenticator app was set up").await.address, "alice@example.com");
    assert_eq!(site.request("GET /auth/me", &elsewhere).await.unwrap_err(), "session_ended");
    assert_eq!(site.request("GET /account/sessions", &alice).await.unwrap().as_array().unwrap().len(), 1);

    let (first, code) = (site.first_step("alice").await, text(&site.next_code(&app)["code"]));
    assert_eq!(first["second_factor"]["methods"], json!(["authenticator", "recovery_code"]));
    site.second_step(&first, json!({"code": format!(" {} {}", &code[..3], &code[3..])})).await.unwrap();
    assert_eq!(site.second_step(&site.first_step("alice").await, json!({"code": code})).await.unwrap_err(), "wrong_code");
    assert_eq!(site.second_step(&first, site.next_code(&app)).await.unwrap_err(), "invalid_ticket", "one session per ticket");

    site.request("DELETE /account/authenticator", &alice).await.unwrap();
    site.mail("Your authenticator app was removed").await;
    let account = site.request("GET /account", &site.login("alice").await).await.unwrap();
    assert_eq!((&account["recovery_codes"], &account["confirm_with"]), (&json!(0), &json!(["password"])));
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ticket_works_on_any_gateway_for_ten_minutes_and_only_for_its_purpose() {
    let site = Site::start().await;
    let (_, codes) = site.add_app(&site.login("alice").await).await;
    let (first, late) = (site.first_step("alice").await, site.first_step("alice").await);
    let other = site.another(|_| {}).await;
    let body = json!({"ticket": first["second_factor"]["ticket"], "proof": {"code": codes[0]}});
    assert_eq!(site.ask_at(other.address, Method::POST, "/auth/second-factor", None, Some(body)).await.0, 200);
    let challenge = site.call("POST /auth/passkey-options", "", json!({})).await.unwrap();
    let ticket = text(&late["second_factor"]["ticket"]);
    for wrong in ["", "%", &ticket[4..], &format!("{ticket}="), &text(&challenge["ticket"])] {
        let first = json!({"second_factor": {"ticket": wrong}});
        assert_eq!(site.second_step(&first, json!({"code": codes[1]})).await.unwrap_err(), "invalid_ticket");
    }
    site.clock.advance(Duration::from_secs(600));
    assert_eq!(site.second_step(&late, json!({"code": codes[1]})).await.unwrap_err(), "invalid_ticket");
    other.stop().await;
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ten_recovery_codes_work_once_each_and_the_store_reveals_no_factor() {
    let site = Site::start().await;
    let alice = site.login("alice").await;
    let (app, codes) = site.add_app(&alice).await;
    assert_eq!(codes.len(), 10);
    site.mail("An authenticator app was set up").await;
    let recover = async |code: String| site.second_step(&site.first_step("alice").await, json!({"code": code})).await;
    let typed = text(&codes[0]).to_lowercase().replace('-', " ").replace('0', "o");
    let outcomes = join_all([recover(typed.clone()), recover(typed)]).await;
    assert_eq!(outcomes.iter().flatten().count(), 1, "{outcomes:?}");
    site.mail("A recovery code was used").await;
    assert_eq!(site.request("GET /account", &alice).await.unwrap()["recovery_codes"], 9);

    let hash = sha256_hex("alice@example.com");
    let (tag, path) = (format!("accounts:{}", &hash[..1]), format!("user:{hash}"));
    let stored = site.network.store().list(&tag, KeyClass::Account, &path, None, 1).await.unwrap().remove(0).1.value;
    let stored = String::from_utf8(stored).unwrap();
    let secret = app.secret();
    let base64 = data_encoding::BASE64URL_NOPAD.encode(secret);
    for clear in
        [secret.to_base32(), base64, json!(secret.as_bytes()).to_string(), text(&codes[1]), text(&codes[1]).replace('-', "")]
    {
        assert!(!stored.contains(&clear), "{clear} in {stored}");
    }

    let renewed = site.request("POST /account/recovery-codes", &alice).await.unwrap();
    site.mail("Your recovery codes were replaced").await;
    assert_eq!(recover(text(&codes[1])).await.unwrap_err(), "wrong_code");
    recover(text(&renewed["recovery_codes"][9])).await.unwrap();
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn parallel_guesses_at_a_code_all_count_and_do_not_lock_the_owner_out() {
    let site = Site::start().await;
    let (app, codes) = site.add_app(&site.login("alice").await).await;
    let first = site.first_step("alice").await;
    let guess = || site.second_step(&first, json!({"code": "1"}));
    let guesses = join_all((0..30).map(|_| guess())).await;
    let refused = |code: &str| guesses.iter().filter(|outcome| outcome.as_ref().unwrap_err() == code).count();
    assert_eq!((refused("wrong_code"), refused("too_many_requests")), (5, 25));
    site.mail("Several wrong one-time codes were entered").await;
    site.clock.advance(Duration::from_secs(30));
    assert_eq!(guess().await.unwrap_err(), "wrong_code");
    assert_eq!(site.second_step(&first, site.next_code(&app)).await.unwrap_err(), "too_many_requests", "the delay has doubled");
    site.second_step(&site.first_step("alice").await, json!({"code": codes[0]})).await.unwrap();
    site.second_step(&first, site.next_code(&app)).await.unwrap();
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn passkeys_are_added_named_and_removed_and_need_no_address() {
    let site = Site::start().await;
    let alice = site.login("alice").await;
    let (mut phone, mut laptop) = (site.add_passkey(&alice, 1).await, site.add_passkey(&alice, 2).await);
    site.mail("A passkey was added").await;
    let session = site.passkey_sign_in(&mut phone).await.unwrap();
    assert_eq!(session["user"]["email"], "alice@example.com");
    let handle = data_encoding::BASE64URL_NOPAD.decode(text(&phone.user_handle).as_bytes()).unwrap();
    assert!(!data_encoding::HEXLOWER.encode(&handle).contains(&text(&session["user"]["id"])));

    let listed = async || site.request("GET /account", &alice).await.unwrap()["passkeys"].take();
    let path = format!("/account/passkeys/{}", text(&listed().await[0]["id"]));
    site.call(&format!("PUT {path}"), &alice, json!({"name": " Téléphone "})).await.unwrap();
    assert_eq!(site.call(&format!("PUT {path}"), &alice, json!({"name": "a\nb"})).await.unwrap_err(), "invalid_request");
    let both = listed().await;
    assert_eq!((&both[0]["name"], both[0]["used_at"].is_string(), &both[1]["used_at"]), (&json!("Téléphone"), true, &Value::Null));

    assert_eq!(site.request(&format!("DELETE {path}"), &site.login("bob").await).await.unwrap_err(), "not_in_account");
    site.request(&format!("DELETE {path}"), &alice).await.unwrap();
    site.mail("A passkey was removed").await;
    assert_eq!(site.passkey_sign_in(&mut phone).await.unwrap_err(), "wrong_passkey");
    site.second_step(&site.first_step("alice").await, json!({"passkey": site.touch(&mut laptop).await})).await.unwrap();
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_passkey_is_refused_if_replayed_cloned_forged_unverified_or_anothers() {
    let site = Site::start().await;
    let alice = site.login("alice").await;
    let (mut own, mut bobs) = (site.add_passkey(&alice, 1).await, site.add_passkey(&site.login("bob").await, 2).await);
    let clone = own.clone();
    let challenge = site.call("POST /auth/passkey-options", "", json!({})).await.unwrap();
    site.call("POST /auth/passkey", "", own.get(&challenge)).await.unwrap();
    assert_eq!(site.call("POST /auth/passkey", "", own.get(&challenge)).await.unwrap_err(), "invalid_ticket");

    let (mut forged, mut unverified, mut posing) = (own.clone(), own.clone(), bobs.clone());
    forged.key = bobs.key.clone();
    unverified.verifies_user = false;
    posing.user_handle = own.user_handle.clone();
    for mut wrong in [clone, forged, unverified, posing, Passkey::new(3, ORIGIN)] {
        assert_eq!(site.passkey_sign_in(&mut wrong).await.unwrap_err(), "wrong_passkey");
    }
    let proof = json!({"passkey": site.touch(&mut bobs).await});
    assert_eq!(site.call("POST /account/confirm", &alice, proof).await.unwrap_err(), "wrong_passkey");
    site.passkey_sign_in(&mut own).await.unwrap();
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_required_factor_withholds_the_roles_until_it_is_added() {
    let site = Site::with(|settings| settings.require_second_factor = true).await;
    let (admin, olga) = (site.login("admin").await, someone(&site, "olga", Role::Organiser).await);
    for token in [&admin, &olga] {
        assert_eq!(site.call("POST /elections", token, new_election()).await.unwrap_err(), "second_factor_missing");
        let new_token = json!({"name": "a way around", "scopes": ["drafts"], "days": 1});
        assert_eq!(site.call("POST /account/tokens", token, new_token).await.unwrap_err(), "second_factor_missing");
    }
    assert_eq!(site.request("GET /auth/me", &admin).await.unwrap()["roles"], json!(["admin"]));
    assert_eq!(site.request("GET /account", &site.login("alice").await).await.unwrap()["factor_required"], false);

    site.add_passkey(&olga, 1).await;
    let read_draft = format!("GET /elections/{}", site.draft(&olga, |_| {}).await);
    assert_eq!(site.request(&read_draft, &admin).await.unwrap_err(), "unknown_election");
    site.add_app(&admin).await;
    site.request(&read_draft, &admin).await.unwrap();
    assert_eq!(site.request("DELETE /account/authenticator", &admin).await.unwrap_err(), "last_factor");
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_administrator_removes_lost_factors() {
    let site = Site::start().await;
    let mut lost = site.add_passkey(&site.login("alice").await, 1).await;
    let finder = site.passkey_sign_in(&mut lost).await.unwrap();
    let reset = format!("POST /people/{}/reset-factors", text(&finder["user"]["id"]));
    site.request(&reset, &site.login("admin").await).await.unwrap();
    assert_eq!(site.mail("An administrator removed your second factors").await.address, "alice@example.com");
    assert_eq!(site.request("GET /auth/me", &access(&finder)).await.unwrap_err(), "session_ended");
    assert_eq!(site.passkey_sign_in(&mut lost).await.unwrap_err(), "wrong_passkey");
    site.login("alice").await;
    site.stop().await;
}
