//! Bounces as servers write them, and from a mailbox at Dovecot.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::json;
use voting_gateway::mail::{MailAccountSettings, Security};
use voting_gateway::testing::smtp::{MailServer, ReceivedMail, Step};

use crate::support::dovecot::Dovecot;
use crate::support::mailing::{Club, answer, eventually, members, post, until};

const PASSWORD: &str = "a password, with blanks";

/// Invites these voters, and returns their mails.
async fn invited(server: &MailServer, account: &MailAccountSettings, addresses: &[String]) -> (Club, Vec<ReceivedMail>) {
    let club = Club::open(post(server, account, Duration::from_millis(50)), addresses).await;
    club.done(&club.send("invitation").await).await;
    (club, server.taken())
}

/// Answers one invitation with each file. Returns how many voters are then unreachable, how many invitations count as sent, and
/// how many reminders go out.
async fn outcome(files: &[&str], addresses: &[String]) -> [u64; 3] {
    let server = MailServer::with_smtputf8();
    let (club, mails) = invited(&server, &MailAccountSettings::default(), addresses).await;
    for (file, mail) in files.iter().zip(&mails) {
        club.bounce(&answer(file, mail)).await;
    }
    let sent = club.done(&format!("{}/mailings/1", club.election)).await["sent"].as_u64().unwrap();
    let reminded = club.done(&club.send("reminder").await).await["sent"].as_u64().unwrap();
    let unreached = club.unreached().await.len() as u64;
    club.gateway.stop().await;
    [unreached, sent, reminded]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reports_with_and_without_a_status_part_name_a_bad_address() {
    assert_eq!(outcome(&["standard-report", "plain-exim", "plain-qmail"], &members(3)).await, [3, 0, 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_report_may_spell_the_recipient_differently() {
    assert_eq!(outcome(&["forwarded-address", "angle-brackets"], &members(2)).await, [2, 0, 0]);
    assert_eq!(outcome(&["international-report"], &["jörg@müller.example".to_owned()]).await, [1, 0, 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_full_mailbox_costs_no_reminder() {
    assert_eq!(outcome(&["mailbox-full"], &members(1)).await, [0, 0, 1]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn delays_replies_and_reports_on_other_mail_change_nothing() {
    assert_eq!(outcome(&["delay-warning", "out-of-office", "member-replies", "other-mail"], &members(4)).await, [0, 4, 4]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_late_report_says_nothing_about_a_corrected_address() {
    let server = MailServer::start();
    let (club, mails) = invited(&server, &MailAccountSettings::default(), &members(1)).await;
    let (voter, invitation) = (format!("{}/voters/{}", club.election, mails[0].to), format!("{}/mailings/1", club.election));
    club.ask(reqwest::Method::PUT, &voter, Some(json!({"email": "new@example.org"}))).await;
    club.post(&format!("{invitation}/again"), json!({})).await;
    club.done(&invitation).await;
    for file in ["address-corrected-since", "forwarded-address"] {
        assert_eq!(club.bounce(&answer(file, &mails[0])).await, 0, "{file}");
    }
    assert_eq!(club.bounce(&answer("forwarded-address", &server.taken()[1])).await, 1);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_relay_may_replace_the_message_id() {
    let relay_id = |to: &str| format!("0107aa11bb22cc33-1a2b3c4d-0000-4000-{}", to.split('@').next().unwrap());
    let server = MailServer::start();
    server.answer(move |step, to| (step == Step::End).then(|| format!("250 Ok {}", relay_id(to))));
    let (club, mails) = invited(&server, &MailAccountSettings::default(), &members(2)).await;
    // One report has our own header and an unknown id. The other has only the id that the relay named.
    let kept = ReceivedMail {
        data: mails[0].data.replace("Message-ID:", "Message-ID: <new@relay.example.org>\r\nX-Was:"),
        ..mails[0].clone()
    };
    let bare =
        ReceivedMail { data: format!("Message-ID: <{}@relay.example.org>\r\n\r\n", relay_id(&mails[1].to)), ..mails[1].clone() };
    for mail in [kept, bare] {
        assert_eq!(club.bounce(&answer("replaced-id", &mail)).await, 1, "{}", mail.data);
    }
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_persons_mailbox_is_read_once_and_left_as_it_is() {
    let server = MailServer::start();
    let dovecot = Dovecot::start(&server, PASSWORD).await;
    let mut account = MailAccountSettings::default();
    account.imap = Some(dovecot.settings(Security::Starttls));
    let (club, mails) = invited(&server, &account, &members(4)).await;
    let unreached = async |count| eventually("the mailbox is read", async || club.unreached().await.len() == count).await;
    let two_more_looks = async || {
        let (_, sessions) = dovecot.fetched();
        until("it looks again", async || Some(dovecot.fetched()).filter(|(_, now)| *now >= sessions + 2)).await.0
    };

    dovecot.deliver("1", "From: ann@example.org\r\nSubject: Lunch\r\n\r\nThis is private.\r\n");
    dovecot.deliver("2", &answer("member-replies", &mails[0]));
    dovecot.deliver("3", &answer("plain-exim", &mails[1]));
    unreached(1).await;
    assert_eq!(two_more_looks().await, 1, "only the report is fetched, and only once");
    // A gateway that starts now goes on where the first one is.
    let second = club.gateway.another_with_post(post(&server, &account, Duration::from_secs(3_600)), |_| {}).await;
    assert_eq!(two_more_looks().await, 1);
    second.stop().await;
    dovecot.deliver("4", &answer("standard-report", &mails[2]));
    unreached(2).await;
    assert_eq!(dovecot.untouched(), BTreeSet::from(["1", "2", "3", "4"].map(str::to_owned)));

    // The next message has the number 1, which has been read before.
    dovecot.renumber();
    dovecot.deliver("5", &answer("plain-qmail", &mails[3]));
    unreached(3).await;
    assert!(!club.unreached().await.contains(&mails[0].to));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_mailbox_that_cannot_be_read_says_why() {
    let server = MailServer::start();
    let dovecot = Dovecot::start(&server, PASSWORD).await;
    let mut account = MailAccountSettings::default();
    account.imap = Some(dovecot.settings(Security::Tls));
    assert_eq!(post(&server, &account, Duration::ZERO).check_mailbox().await, Some(Ok(())));
    let strange = MailServer::start();
    let refused = post(&strange, &account, Duration::ZERO).check_mailbox().await.unwrap().unwrap_err();
    assert!(refused.to_string().contains("no secure connection"), "{refused}");

    account.imap.as_mut().unwrap().folder = Some("Rückläufer".to_owned());
    let (club, _) = invited(&server, &account, &members(1)).await;
    let error = until("an error", async || club.get("/mail/status").await.get("mailbox_error").cloned()).await;
    assert!(error.as_str().unwrap().contains("cannot open the folder `Rückläufer`: Mailbox doesn't exist"), "{error}");
    club.gateway.stop().await;
}
