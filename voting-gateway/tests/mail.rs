//! Mail to the voters of an election, through a real server.
//!
//! We rely on lettre's source for two things: a missing `STARTTLS` is an error, and `ca_file` adds to the system's roots.

use std::collections::BTreeMap;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use voting_core::ballot::proxy_sequence;
use voting_core::codec::Canonical as _;
use voting_core::entry::{Act, PaperMark, PaperStep};
use voting_core::seams::{Condition, KeyClass, Op, StoreKey};
use voting_gateway::backup::{self, Metadata};
use voting_gateway::mail::{Letter, PostError, Postman as _, Security, SmtpPostman, SmtpSettings};
use voting_gateway::testing::smtp::{MailServer, ReceivedMail, Step, Treatment};
use voting_gateway_base::store::RecordKind;

use crate::support::mailing::{members, posting, prompt_post, received, until};
use crate::support::{Gateway, asking, expect_status, key_of, marks, roomy};

fn letter(address: &str) -> Letter {
    Letter {
        name: "Ann \"Ace\" Lee\r\nBcc: all@example.org".to_owned(),
        address: address.to_owned(),
        reply_to: Some("secretary@example.org".to_owned()),
        subject: "Vorstand: Grüße\r\nBcc: all@example.org".to_owned(),
        text: "Guten Tag,\n\n.\n\nhttps://vote.example.org/vote/1#ABCDE".to_owned(),
        html: "<p>Guten Tag</p>".to_owned(),
        id: "1.2".to_owned(),
    }
}

fn rule(address: &str, before: usize) -> Treatment {
    match address {
        "gone@example.org" => Treatment::Refuse,
        "busy@example.org" if before == 0 => Treatment::Defer,
        _ => Treatment::Take,
    }
}

#[tokio::test]
async fn mails_go_out_encrypted_on_one_connection() {
    for security in [Security::Starttls, Security::Tls, Security::None] {
        let server = MailServer::with(security, rule);
        let postman = SmtpPostman::new(&server.settings()).unwrap();
        postman.send(&letter("ann@example.org")).await.unwrap();
        let refused = postman.send(&letter("gone@example.org")).await.unwrap_err();
        assert_eq!(refused, PostError::Undeliverable("550 5.1.1 there is no such mailbox".to_owned()));
        let later = postman.send(&letter("busy@example.org")).await.unwrap_err();
        assert_eq!(later, PostError::Later("451 4.7.1 come again later".to_owned()));
        postman.send(&letter("busy@example.org")).await.unwrap();
        let taken = server.taken();
        let came: Vec<_> = taken.iter().map(|mail| (mail.to.as_str(), mail.connection)).collect();
        assert_eq!(came, [("ann@example.org", 0), ("busy@example.org", 0)]);
        let (headers, _) = taken[0].data.split_once("\r\n\r\n").unwrap();
        assert!(!headers.lines().any(|line| line.starts_with("Bcc:")), "{headers}");
        for header in ["Auto-Submitted: auto-generated", "Message-ID: <1.2@example.org>", "Reply-To: secretary@example.org"] {
            assert!(headers.contains(header), "{header} in {headers}");
        }
    }
}

#[tokio::test]
async fn a_server_that_is_out_of_step_has_not_taken_the_mail() {
    for (step, code) in [(Step::Data, 250), (Step::End, 354)] {
        let server = MailServer::start();
        let postman = SmtpPostman::new(&server.settings()).unwrap();
        server.answer(move |at, _| (at == step).then(|| format!("{code} fine")));
        let later = postman.send(&letter("ann@example.org")).await.unwrap_err();
        assert_eq!(later, PostError::Later(format!("the mail server gave the unexpected reply {code}")));

        server.answer(|_, _| None);
        postman.send(&letter("ann@example.org")).await.unwrap();
        let connections: Vec<_> = server.taken().iter().map(|mail| mail.connection).collect();
        assert_eq!(connections, [1]);
    }
}

/// Prints how many mails a second go out: `cargo test -p voting-gateway --all-features --test it how_fast -- --ignored --nocapture`.
#[tokio::test]
#[ignore = "measures"]
async fn how_fast_mails_go_out() {
    const MAILS: u32 = 500;
    for security in [Security::Tls, Security::Starttls] {
        let server = MailServer::with(security, rule);
        let postman = SmtpPostman::new(&server.settings()).unwrap();
        postman.send(&letter("ann@example.org")).await.unwrap();
        let begun = std::time::Instant::now();
        for _ in 0..MAILS {
            postman.send(&letter("ann@example.org")).await.unwrap();
        }
        println!("{security:?}: {:.0} mails a second", f64::from(MAILS) / begun.elapsed().as_secs_f64());
    }
}

#[tokio::test]
async fn letters_beyond_ascii_reach_whom_the_server_can_reach() {
    let (plain, wide) = (MailServer::start(), MailServer::with_smtputf8());
    for server in [&plain, &wide] {
        let postman = SmtpPostman::new(&server.settings()).unwrap();
        postman.send(&letter("post@müller.example")).await.unwrap();
        let sent = postman.send(&letter("müller@example.org")).await;
        match sent {
            Err(PostError::Undeliverable(reason)) => assert!(reason.contains("SMTPUTF8") && reason.contains("müller@"), "{reason}"),
            sent => sent.unwrap(),
        }
        postman.send(&letter("ann@example.org")).await.unwrap();
    }
    let to = |server: &MailServer| -> Vec<String> { server.taken().into_iter().map(|mail| mail.to).collect() };
    assert_eq!(to(&plain), ["post@xn--mller-kva.example", "ann@example.org"]);
    assert_eq!(to(&wide), ["post@xn--mller-kva.example", "müller@example.org", "ann@example.org"]);
    assert!(wide.taken()[1].data.contains("<müller@example.org>"), "{}", wide.taken()[1].data);
}

#[tokio::test]
async fn nothing_is_sent_where_it_is_not_secret_or_not_welcome() {
    let server = MailServer::start();
    let closed = async |settings: SmtpSettings| match SmtpPostman::new(&settings).unwrap().send(&letter("ann@example.org")).await {
        Err(PostError::Closed(reason)) => reason,
        other => panic!("{other:?}"),
    };
    let unknown = closed(SmtpSettings { ca_file: None, ..server.settings() }).await;
    assert!(unknown.contains("no secure connection"), "{unknown}");
    let wrong = server.folder().join("wrong");
    std::fs::write(&wrong, "wrong").unwrap();
    let turned_away = closed(SmtpSettings { password_file: Some(wrong), ..server.settings() }).await;
    assert!(turned_away.contains("does not let us sign in: 535"), "{turned_away}");

    // This server lacks STARTTLS. The sender must not fall back to plaintext.
    let clear = MailServer::with(Security::None, |_, _| Treatment::Take);
    let settings = SmtpSettings { security: Security::Starttls, ..clear.settings() };
    assert!(closed(settings).await.contains("no secure connection"));
    assert!(server.taken().is_empty() && clear.taken().is_empty());
}

/// An open election with these voters, besides alice and bob.
async fn open(gateway: &Gateway, admin: &str, voters: &[&str]) -> String {
    let id = gateway.draft(admin, |new| new["title"] = "Board <2027>".into()).await;
    let voters: Vec<_> =
        ["alice@example.com", "bob@example.com"].iter().chain(voters).map(|email| json!({"email": email})).collect();
    for (path, body) in [("voters", json!({"voters": voters})), ("publish", json!({})), ("open", json!({}))] {
        expect_status(200, gateway.post(&format!("/elections/{id}/{path}"), Some(admin), body).await);
    }
    id
}

/// Polls a mailing until it is done.
async fn done(gateway: &Gateway, admin: &str, path: &str) -> Value {
    let look = async || {
        let page = expect_status(200, gateway.get(path, Some(admin)).await);
        (page["mailing"]["state"] != "going").then_some(page)
    };
    until("the mailing ends", look).await
}

/// Sends an election's first mailing, and returns its counts when it is done.
async fn send(gateway: &Gateway, admin: &str, id: &str, kind: &str) -> Value {
    let mailings = format!("/elections/{id}/mailings");
    expect_status(201, gateway.post(&mailings, Some(admin), json!({"kind": kind})).await);
    done(gateway, admin, &format!("{mailings}/1")).await["mailing"]["counts"].take()
}

fn recipients(taken: &[ReceivedMail]) -> BTreeMap<&str, usize> {
    taken.iter().fold(BTreeMap::new(), |mut all, mail| {
        *all.entry(mail.to.as_str()).or_default() += 1;
        all
    })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everybody_gets_their_link_once_and_the_page_says_who_did_not() {
    let server = MailServer::with(Security::Starttls, rule);
    let (gateway, admin) = posting(&server).await;
    let id = open(&gateway, &admin, &["gone@example.org", "busy@example.org"]).await;
    let mailings = format!("/elections/{id}/mailings");
    let (status, mailing) = gateway.post(&mailings, Some(&admin), json!({"kind": "invitation"})).await;
    assert_eq!((status, &mailing["number"]), (201, &json!(1)), "{mailing}");

    let page = done(&gateway, &admin, &format!("{mailings}/1")).await;
    let counts = &page["mailing"]["counts"];
    assert_eq!((&counts["sent"], &counts["refused"], &counts["waiting"]), (&json!(3), &json!(1), &json!(0)), "{page}");
    let refused = page["voters"].as_array().unwrap().iter().find(|voter| voter["state"] == "refused").unwrap();
    assert_eq!((&refused["email"], &refused["reason"]), (&json!("gone@example.org"), &json!("550 5.1.1 there is no such mailbox")));
    let taken = server.taken();
    let once = BTreeMap::from([("alice@example.com", 1), ("bob@example.com", 1), ("busy@example.org", 1)]);
    assert_eq!(recipients(&taken), once);

    // The link in the mail opens the ballot.
    let mail = taken.iter().find(|mail| mail.to == "alice@example.com").unwrap();
    let text = mail.data.replace("=\r\n", "").replace("=23", "#");
    let (_, link) = text.split_once(&format!("https://vote.example.org/vote/{id}#")).unwrap();
    let (status, session) = gateway.post("/auth/link", None, json!({"code": &link[..23]})).await;
    assert_eq!((status, &session["user"]["email"]), (200, &json!("alice@example.com")), "{session}");

    // Repeating the mailing reaches only the voters whom it missed.
    let again = async |body: Value| {
        assert_eq!(gateway.post(&format!("{mailings}/1/again"), Some(&admin), body).await.0, 200);
        done(&gateway, &admin, &format!("{mailings}/1")).await["mailing"]["counts"].clone()
    };
    let counts = again(json!({})).await;
    assert_eq!((&counts["sent"], &counts["refused"]), (&json!(3), &json!(1)), "{counts}");
    assert_eq!(recipients(&server.taken()), once);

    // Voters are listed as unreachable until they have a working address.
    let unreached = async || gateway.get(&mailings, Some(&admin)).await.1["unreached_voters"].clone();
    let missing = unreached().await;
    assert_eq!(
        (&missing[0]["email"], &missing[0]["reason"]),
        (&json!("gone@example.org"), &json!("550 5.1.1 there is no such mailbox"))
    );
    let voter = format!("/elections/{id}/voters/gone@example.org");
    let corrected = gateway.ask(reqwest::Method::PUT, &voter, Some(&admin), Some(json!({"email": "found@example.org"}))).await;
    assert_eq!(corrected.0, 200, "{}", corrected.1);
    assert_eq!(unreached().await, json!([]));
    let counts = again(json!({})).await;
    assert_eq!((&counts["sent"], &counts["refused"]), (&json!(4), &json!(0)), "{counts}");
    assert_eq!(server.taken().last().unwrap().to, "found@example.org");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refused_address_that_works_after_all_is_in_reach_again() {
    let server = MailServer::with(Security::Starttls, |address, before| match address {
        "new@example.org" if before == 0 => Treatment::Refuse,
        _ => Treatment::Take,
    });
    let (gateway, admin) = posting(&server).await;
    let id = open(&gateway, &admin, &["new@example.org"]).await;
    let mailings = format!("/elections/{id}/mailings");
    send(&gateway, &admin, &id, "invitation").await;
    assert_eq!(gateway.get(&mailings, Some(&admin)).await.1["unreached"], 1);
    gateway.post(&format!("{mailings}/1/again"), Some(&admin), json!({"refused": true})).await;
    let counts = done(&gateway, &admin, &format!("{mailings}/1")).await["mailing"]["counts"].clone();
    assert_eq!((&counts["sent"], &counts["refused"]), (&json!(3), &json!(0)), "{counts}");
    assert_eq!(gateway.get(&mailings, Some(&admin)).await.1["unreached"], 0);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reminders_reach_those_who_have_not_voted_and_a_vote_is_confirmed_without_its_choice() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let id = open(&gateway, &admin, &[]).await;
    let mailings = format!("/elections/{id}/mailings");
    let settings = json!({"recorded": true, "language": "de"});
    expect_status(200, gateway.ask(reqwest::Method::PUT, &mailings, Some(&admin), Some(settings)).await);

    let receipt = gateway.vote_as(&id, "alice", &key_of(1), marks(&[0])).await;
    let taken = received(&server, 1).await;
    let text = taken[0].data.replace("=\r\n", "");
    assert_eq!(taken[0].to, "alice@example.com");
    assert!(text.contains("Ihre Stimme ist eingegangen") && text.contains(receipt["code"].as_str().unwrap()), "{text}");
    assert!(!text.contains("Ada"), "{text}");

    let counts = send(&gateway, &admin, &id, "reminder").await;
    assert_eq!((&counts["sent"], &counts["voted"]), (&json!(1), &json!(1)), "{counts}");
    assert_eq!(recipients(&server.taken()), BTreeMap::from([("alice@example.com", 1), ("bob@example.com", 1)]));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_further_ballot_is_confirmed_without_reading_the_other_voters() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let id = gateway.open(&admin, |new| new["revote"] = json!("last-counts")).await;
    let settings = json!({"recorded": true, "language": "en"});
    expect_status(200, gateway.ask(reqwest::Method::PUT, &format!("/elections/{id}/mailings"), Some(&admin), Some(settings)).await);
    gateway.vote_as(&id, "alice", &key_of(1), marks(&[0])).await;
    received(&server, 1).await;

    // It comes before all others, and a sender that reads it gets no further.
    let unreadable = StoreKey::new(format!("mail:{id}"), KeyClass::Account, "certified:0").unwrap();
    gateway.network.store().put(unreadable, b"?".to_vec(), Condition::Any, None).await.unwrap();
    gateway.vote_as(&id, "bob", &key_of(2), marks(&[0])).await;
    assert_eq!(received(&server, 2).await[1].to, "bob@example.com");
    let receipt = expect_status(201, gateway.vote(&id, &key_of(1), 2, marks(&[1])).await);
    let mail = received(&server, 3).await.remove(2);
    assert!(mail.data.replace("=\r\n", "").contains(receipt["code"].as_str().unwrap()), "{}", mail.data);
    gateway.stop().await;
}

async fn confirm_ballots(gateway: &Gateway, admin: &str, id: &str, recorded: bool) {
    let settings = Some(json!({"recorded": recorded, "language": "en"}));
    expect_status(200, gateway.ask(reqwest::Method::PUT, &format!("/elections/{id}/mailings"), Some(admin), settings).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_ballot_is_confirmed_once_that_is_switched_off() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let id = gateway.open(&admin, |new| new["revote"] = json!("last-counts")).await;
    confirm_ballots(&gateway, &admin, &id, true).await;
    gateway.vote_as(&id, "alice", &key_of(1), marks(&[0])).await;
    received(&server, 1).await;
    confirm_ballots(&gateway, &admin, &id, false).await;
    expect_status(201, gateway.vote(&id, &key_of(1), 2, marks(&[1])).await);

    // Between two mailings, the sender also looks for ballots to confirm.
    send(&gateway, &admin, &id, "reminder").await;
    send(&gateway, &admin, &id, "invitation").await;
    let confirmations = server.taken().into_iter().filter(|mail| mail.data.contains("your vote is recorded"));
    assert_eq!(confirmations.count(), 1);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_waiting_confirmation_is_dropped_once_that_is_switched_off() {
    let (arrive, mut arrivals) = tokio::sync::mpsc::unbounded_channel();
    let (release, released) = std::sync::mpsc::channel::<()>();
    let released = std::sync::Mutex::new(released);
    // The first attempt lasts until the setting has changed, and then sends the mail back to the queue.
    let server = MailServer::with(Security::None, move |_, attempts| {
        if attempts > 0 {
            return Treatment::Take;
        }
        arrive.send(()).unwrap();
        released.lock().unwrap().recv().ok();
        Treatment::Defer
    });
    let (gateway, admin) = posting(&server).await;
    let id = gateway.open(&admin, |_| {}).await;
    confirm_ballots(&gateway, &admin, &id, true).await;
    gateway.vote_as(&id, "alice", &key_of(1), marks(&[0])).await;
    arrivals.recv().await.unwrap();
    confirm_ballots(&gateway, &admin, &id, false).await;
    drop(release);

    let store = gateway.network.store();
    let waiting =
        async || store.list(&format!("mail:{id}"), KeyClass::Account, RecordKind::Notice.prefix(), None, 1).await.unwrap();
    until("the queue is empty", async || waiting().await.is_empty().then_some(())).await;
    assert_eq!(server.taken().len(), 0);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_reminder_goes_to_somebody_who_has_voted_on_paper() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let id = gateway.open(&admin, |new| new["paper"] = json!("paper-wins")).await;
    let (alice, key) = (gateway.login("alice").await, json!({"key": key_of(1).public()}));
    let (_, certified) = gateway.post(&format!("/elections/{id}/key"), Some(&alice), key).await;
    let mark = PaperMark { pseudonym: certified["pseudonym"].as_str().unwrap().parse().unwrap(), entitlement: 1 };
    gateway.act(id.parse().unwrap(), Act::Paper(PaperStep::Mark { voters: vec![mark] })).await;

    assert_eq!(send(&gateway, &admin, &id, "reminder").await["voted"], 1);
    assert_eq!(recipients(&server.taken()), BTreeMap::from([("bob@example.com", 1)]));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_reminder_goes_to_somebody_who_may_answer_no_question() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let without_alice = json!([{"title": "Amend", "motion": true, "audience": {"except": ["alice@example.com"]}}]);
    let id = gateway.open(&admin, asking(without_alice)).await;
    assert_eq!(send(&gateway, &admin, &id, "reminder").await["others"], 1);
    assert_eq!(recipients(&server.taken()), BTreeMap::from([("bob@example.com", 1)]));
    gateway.stop().await;
}

/// Whether it tells a holder of a new proxy.
fn is_appointment(mail: &ReceivedMail) -> bool {
    mail.data.replace("=\r\n", "").contains("You have been appointed")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holder_who_has_voted_is_reminded_of_their_proxies() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let id = gateway.open(&admin, |new| new["proxies"] = json!({"most_held": 1})).await;
    let proxy = json!({"member": "bob@example.com", "holder": "alice@example.com"});
    assert_eq!(gateway.post(&format!("/elections/{id}/proxies"), Some(&admin), proxy).await.0, 200);
    gateway.vote_as(&id, "alice", &key_of(1), marks(&[0])).await;

    assert_eq!(send(&gateway, &admin, &id, "reminder").await["sent"], 2);
    for mail in server.taken().into_iter().filter(|mail| !is_appointment(mail)) {
        let is_for_holder = mail.to == "alice@example.com";
        let text = mail.data.replace("=\r\n", "");
        assert_eq!(text.contains("You hold a proxy"), is_for_holder, "{text}");
        assert_eq!(text.contains("We have not received your vote"), !is_for_holder, "{text}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_by_proxy_stops_reminders_but_only_ones_own_is_confirmed() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let id = gateway.open(&admin, |new| new["proxies"] = json!({"most_held": 1})).await;
    let (mailings, settings) = (format!("/elections/{id}/mailings"), json!({"recorded": true, "language": "en"}));
    assert_eq!(gateway.ask(reqwest::Method::PUT, &mailings, Some(&admin), Some(settings)).await.0, 200);
    let proxy = json!({"member": "bob@example.com", "holder": "alice@example.com"});
    assert_eq!(gateway.post(&format!("/elections/{id}/proxies"), Some(&admin), proxy).await.0, 200);
    for (name, key) in [("alice", 1), ("bob", 2)] {
        gateway.certify(&id, &gateway.login(name).await, &key_of(key)).await;
    }
    let cast = async |key, sequence| gateway.vote(&id, &key_of(key), sequence, marks(&[0])).await.1;
    assert!(is_appointment(&received(&server, 1).await[0]), "holders are told in an ordinary election too");
    cast(1, proxy_sequence(1, 1)).await;
    cast(1, 1).await;
    received(&server, 2).await;
    assert_eq!(send(&gateway, &admin, &id, "reminder").await["voted"], 2);
    assert_eq!(recipients(&server.taken()), BTreeMap::from([("alice@example.com", 2)]));

    let receipt = cast(2, 1).await;
    let mail = received(&server, 3).await.remove(2);
    assert_eq!(mail.to, "bob@example.com");
    assert!(mail.data.replace("=\r\n", "").contains(receipt["code"].as_str().unwrap()), "{}", mail.data);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn organisers_see_their_words_before_anybody_else_does() {
    let gateway = Gateway::with_outbox(|_| {}).await;
    let admin = gateway.login("admin").await;
    let id = open(&gateway, &admin, &[]).await;
    let mailings = format!("/elections/{id}/mailings");
    let words = |text: &str| json!({"kind": "invitation", "words": [{"language": "en", "subject": "{title}", "text": text}]});
    let refused = gateway.post(&mailings, Some(&admin), words("Dear {nmae}, {link}")).await.1;
    assert_eq!(refused["code"], "invalid_words");
    assert!(refused["detail"].as_str().unwrap().contains("`{nmae}`"), "{refused}");
    assert_eq!(gateway.post(&mailings, Some(&admin), words("Dear {name}")).await.1["code"], "invalid_words");

    let good = words("Dear {name},\n\n{link}\n\n<b>");
    let (status, preview) = gateway.post(&format!("{mailings}/preview"), Some(&admin), good.clone()).await;
    assert_eq!((status, &preview["subject"]), (200, &json!("Board <2027>")), "{preview}");
    assert!(preview["html"].as_str().unwrap().contains("&lt;b&gt;"), "{preview}");
    let (status, tested) = gateway.post(&format!("{mailings}/test"), Some(&admin), good).await;
    assert_eq!((status, &tested["to"]), (200, &json!("admin@example.com")), "{tested}");

    let (_, outbox) = gateway.get("/outbox", Some(&admin)).await;
    assert_eq!((&outbox["total"], &outbox["mails"][0]["subject"]), (&json!(1), &json!("Board <2027>")), "{outbox}");
    let (status, mail) = gateway.get(&format!("/outbox/{}", outbox["mails"][0]["id"].as_str().unwrap()), Some(&admin)).await;
    assert_eq!(status, 200, "{mail}");
    let text = mail["text"].as_str().unwrap();
    let code = text.split_once('#').unwrap().1;
    assert_eq!(gateway.post("/auth/link", None, json!({"code": &code[..23]})).await.1["code"], "unknown_access_code");
    let alice = gateway.login("alice").await;
    for path in ["/outbox".to_owned(), mailings] {
        assert_eq!(gateway.get(&path, Some(&alice)).await.1["code"], "role_required", "{path}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_a_restore_it_is_known_who_had_which_mail() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let id = open(&gateway, &admin, &[]).await;
    let mailings = format!("/elections/{id}/mailings");
    send(&gateway, &admin, &id, "invitation").await;
    let later = gateway.post(&mailings, Some(&admin), json!({"kind": "reminder", "hours_before_end": 1})).await;
    assert_eq!((later.0, &later.1["state"]), (201, &json!("planned")), "{}", later.1);

    let (store, genesis) = (&gateway.state.backend().store, &gateway.state.backend().genesis);
    let (folder, about) = (
        tempfile::tempdir().unwrap(),
        Metadata {
            network: genesis.network.clone(),
            genesis: genesis.digest(),
            created_at: "2026-05-01T08:00:00Z".parse().unwrap(),
            height: None,
        },
    );
    let file = folder.path().join("a.backup");
    let made = backup::create(store.as_ref(), &about, [], &file, false).await.unwrap();
    assert_eq!(made.mailings, 2);
    for tag in ["mail".to_owned(), format!("mail:{id}")] {
        let all = store.list(&tag, KeyClass::Account, "", None, 1_000).await.unwrap();
        store.batch(all.into_iter().map(|(key, _)| Op::Delete { key, condition: Condition::Any }).collect()).await.unwrap();
    }
    assert_eq!(gateway.get(&mailings, Some(&admin)).await.1["mailings"], json!([]));
    backup::restore(store.as_ref(), &file, genesis.digest(), backup::Options::default()).await.unwrap();

    let (_, shown) = gateway.get(&mailings, Some(&admin)).await;
    let [reminder, invitation] = [&shown["mailings"][0], &shown["mailings"][1]];
    assert_eq!((&invitation["state"], &invitation["counts"]["sent"]), (&json!("done"), &json!(2)), "{shown}");
    // The reminder may have been sent after the backup was made.
    assert_eq!(reminder["state"], "stopped", "{shown}");
    assert!(reminder["trouble"].as_str().unwrap().contains("made at 2026-05-01T08:00:00Z"), "{shown}");
    gateway.post(&format!("{mailings}/1/again"), Some(&admin), json!({})).await;
    let page = done(&gateway, &admin, &format!("{mailings}/1")).await;
    assert_eq!(page["mailing"]["counts"]["sent"], 2, "{page}");
    assert_eq!(recipients(&server.taken()), BTreeMap::from([("alice@example.com", 1), ("bob@example.com", 1)]));
    gateway.stop().await;
}

/// Returns a bounce for `mail`.
fn bounce(mail: &ReceivedMail) -> String {
    let id = mail.data.lines().find(|line| line.starts_with("Message-ID:")).unwrap();
    format!(
        "Content-Type: multipart/report; report-type=delivery-status; boundary=\"b\"\r\n\r\n--b\r\n\
         Content-Type: message/delivery-status\r\n\r\nReporting-MTA: dns; mail.example.org\r\n\r\n\
         Final-Recipient: rfc822; {}\r\nAction: failed\r\nDiagnostic-Code: smtp; 550 moved away\r\n\r\n--b\r\n\
         Content-Type: text/rfc822-headers\r\n\r\n{id}\r\n\r\n--b--\r\n",
        mail.to
    )
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whose_mail_comes_back_is_out_of_reach() {
    let server = MailServer::start();
    let folder = server.folder().join("bounces");
    for part in ["new", "cur"] {
        std::fs::create_dir_all(folder.join(part)).unwrap();
    }
    let mut post = prompt_post(&server);
    post.bounces = Some(folder.clone());
    let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
    let admin = gateway.login("admin").await;
    let id = open(&gateway, &admin, &[]).await;
    let mailings = format!("/elections/{id}/mailings");
    send(&gateway, &admin, &id, "invitation").await;

    let taken = server.taken();
    let forged = bounce(&taken[0]).replace(&format!("{id}.1."), &format!("{id}.2."));
    let hand_in =
        async |message: &str| gateway.post("/bounces", Some(&admin), json!({"message": STANDARD.encode(message)})).await.1;
    assert_eq!(hand_in(&forged).await, json!({"voters": 0}), "whoever has no mail of ours can say nothing of it");
    assert_eq!(hand_in(&bounce(&taken[0])).await, json!({"voters": 1}));
    let (_, mails) = gateway.get(&mailings, Some(&admin)).await;
    let unreached = &mails["unreached_voters"][0];
    assert_eq!((&mails["unreached"], &unreached["email"]), (&json!(1), &json!(taken[0].to)), "{mails}");
    assert_eq!(unreached["reason"], "550 moved away");
    assert_eq!(mails["mailings"][0]["counts"]["refused"], 1);

    // The other mail bounces into the bounce folder.
    std::fs::write(folder.join("new/1.mail"), bounce(&taken[1])).unwrap();
    let both = async || (gateway.get(&mailings, Some(&admin)).await.1["unreached"] == 2).then_some(());
    until("the folder is read", both).await;
    // It is noted first, so that a crash loses no bounce.
    until("the mail leaves the folder", async || (!folder.join("new/1.mail").exists()).then_some(())).await;
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn of_several_senders_one_sends() {
    let server = Arc::new(MailServer::start());
    let (gateway, admin) = posting(&server).await;
    let second = gateway.another_with_post(prompt_post(&server), |_| {}).await;
    let voters = members(200);
    let id = open(&gateway, &admin, &voters.iter().map(String::as_str).collect::<Vec<_>>()).await;
    let mailings = format!("/elections/{id}/mailings");
    gateway.post(&mailings, Some(&admin), json!({"kind": "invitation"})).await;
    let waiting = Arc::clone(&server);
    tokio::task::spawn_blocking(move || waiting.wait_for(50)).await.unwrap();
    // A third sender starts, as if the first one's lease had ended. It takes over, and the first backs off.
    let third = gateway.another_with_post(prompt_post(&server), |_| {}).await;
    let page = done(&gateway, &admin, &format!("{mailings}/1")).await;
    assert_eq!(page["mailing"]["counts"]["sent"], 202, "{page}");
    let taken = server.taken();
    let times = recipients(&taken);
    assert_eq!(times.len(), 202);
    assert!(taken.len() <= 203, "{} mails: only the one under way may come twice", taken.len());
    second.stop().await;
    third.stop().await;
    gateway.stop().await;
}
