use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use proptest::prelude::*;
use voting_api::MailTrouble;

use super::*;

const OURS: &str = "From: Club <votes@example.org>\nTo: ann@example.org\nSubject: SPF: mailbox full, user unknown\n\
                    Message-ID:\n <ours.1@example.org>\nMIME-Version: 1.0\n\nThis is only a warning. 550 relay not permitted\n";

fn with_status(kind: &str, fields: &str) -> String {
    format!(
        "From: MAILER-DAEMON@mail.example.org\nSubject: Undelivered Mail\nMIME-Version: 1.0\n\
         Content-Type: multipart/report; report-type={kind}; boundary=\"b\"\n\n\
         --b\nContent-Type: text/plain\n\nI'm sorry.\n--b\nContent-Type: message/{kind}\n\n\
         Reporting-MTA: dns; mail.example.org\n\n{fields}\n\n--b\nContent-Type: message/rfc822\n\n{OURS}\n--b--\n"
    )
}

fn standard() -> String {
    let fields = "Final-Recipient: rfc822; <Gone@example.org>\nAction: failed\nStatus: 5.1.1\n\
                  Diagnostic-Code: smtp; 550 5.1.1 no such\n    mailbox";
    with_status("delivery-status", fields)
}

fn plain(text: &str) -> String {
    format!("From: Mail Delivery System <Mailer-Daemon@mx.example.org>\nSubject: Notice\n\n{text}\n\n{OURS}")
}

#[track_caller]
fn failure(message: &str) -> Failure {
    let Report { mut failures, ids } = Report::read(message.replace('\n', "\r\n").as_bytes());
    assert!(ids.contains(&"ours.1".to_owned()), "{ids:?}");
    assert_eq!(failures.len(), 1, "{failures:?}");
    failures.remove(0)
}

#[test]
fn a_report_says_who_why_and_which_mail() {
    let expected =
        Failure { recipients: vec!["gone@example.org".into()], reason: "550 5.1.1 no such mailbox".into(), cause: Cause::Address };
    assert_eq!(failure(&standard()), expected);
}

#[test]
fn international_reports_are_read() {
    let fields = "Original-Recipient: utf-8; j\\x{F6}rg@example.org\nFinal-Recipient: utf-8; Jörg@example.org\nAction: failed\nStatus: 5.1.1";
    let found = failure(&with_status("global-delivery-status", fields));
    assert_eq!((found.recipients, found.cause), (vec!["jörg@example.org".to_owned(); 2], Cause::Address));
}

#[test]
fn reports_without_a_status_part_are_read() {
    for (text, reason, cause) in [
        (
            "This is a permanent error:\n\n  ann@example.org\n    host mx [192.0.2.9]\n    550 5.1.1 gone",
            "550 5.1.1 gone",
            Cause::Address,
        ),
        ("I could not deliver it.\n\n<ann@example.org>:\nNobody here. (#5.1.1)", "Nobody here. (#5.1.1)", Cause::Address),
        ("These failed:\n\n  ann@example.org\n    Unrouteable address", "Unrouteable address", Cause::Address),
        ("These failed:\n\n  ann@example.org\n    mailbox is full", "mailbox is full", Cause::Mailbox),
        ("It failed.\n\n<ann@example.org>:\n554 no thanks", "554 no thanks", Cause::Other),
        (
            "ann@example.org\n\n550-5.7.26 neither\n550 5.7.26 nor",
            "550-5.7.26 neither 550 5.7.26 nor",
            Cause::Sender(MailTrouble::Authentication),
        ),
        (
            "ann@example.org\nerror after MAIL FROM:<votes@example.org>:\n550 no such user",
            "error after MAIL FROM:<votes@example.org>: 550 no such user",
            Cause::Sender(MailTrouble::Sender),
        ),
    ] {
        let found = failure(&plain(text));
        assert_eq!((found.reason.as_str(), found.cause), (reason, cause));
        assert!(found.recipients.contains(&"ann@example.org".to_owned()), "{found:?}");
    }
}

#[test]
fn an_encoded_report_is_read() {
    let html = "<p>Delivery failed:</p><p>550 5.1.1 unknown</p><p>Message-ID: &lt;ours.1@example.org&gt;</p>";
    let headers = "From: postmaster@example.org\nContent-Type: text/html\nContent-Transfer-Encoding: base64";
    assert_eq!(failure(&format!("{headers}\n\n{}\n", STANDARD.encode(html))).cause, Cause::Address);
}

#[test]
fn delays_and_deliveries_are_no_failures() {
    for message in [
        standard().replace("failed", "delayed"),
        standard().replace("failed", "delivered"),
        plain("Your mail has not yet been delivered to ann@example.org: 451 error. Delivery attempts will continue."),
        plain("Your mail was delivered to ann@example.org."),
    ] {
        assert_eq!(Report::read(message.as_bytes()), Report::default(), "{message}");
    }
}

#[test]
fn replies_absence_notes_and_complaints_are_no_failures() {
    let words = format!("Delivery failed: 550 user unknown\n\n{OURS}");
    for message in [
        format!("From: ann@example.org\nSubject: Re: Board\nIn-Reply-To: <ours.1@example.org>\n\n{words}"),
        format!("From: ann@example.org\nReturn-Path: <>\nAuto-Submitted: auto-replied\nSubject: Away\n\n{words}"),
        format!("From: postmaster@example.org\nSubject: Automatic reply: Board\n\n{words}"),
        format!("From: ann@example.org\nSubject: Fwd: Undelivered Mail\nContent-Type: message/rfc822\n\n{}", standard()),
        with_status("feedback-report", "Feedback-Type: abuse"),
        with_status("disposition-notification", "Final-Recipient: rfc822; ann@example.org\nDisposition: deleted"),
    ] {
        assert_eq!(Report::read(message.as_bytes()), Report::default(), "{message}");
    }
}

#[test]
fn a_mail_that_only_refers_to_ours_is_not_ours() {
    let message = standard().replace("Message-ID:", "Message-ID: <theirs@example.org>\nReferences:");
    assert_eq!(Report::read(message.as_bytes()).ids, ["theirs"]);
}

proptest! {
    #[test]
    fn no_message_panics(noise in proptest::collection::vec(any::<u8>(), 0..400), at in 0usize..900, cut in 0usize..200) {
        let _ = Report::read(&noise);
        for message in [standard(), plain("<ann@example.org>:\n550 gone")] {
            let mut message = message.into_bytes();
            let at = at.min(message.len());
            message.splice(at..(at + cut).min(message.len()), noise.iter().copied());
            let _ = Report::read(&message);
        }
    }

    #[test]
    fn the_returned_mail_does_not_change_the_verdict(text in "(550|5\\.7\\.26|SPF|mailbox full|only a warning|relay denied|[a-zé]{1,8}| |\n){0,30}") {
        let message = plain("<ann@example.org>:\n550 5.1.1 gone");
        prop_assert_eq!(failure(&format!("{message}{text}")), failure(&message));
    }

    #[test]
    fn nothing_that_a_member_writes_is_a_failure(subject in "(Undeliverable|failure notice|[a-z]{1,8})", text in "(550 5\\.1\\.1|user unknown|Action: failed|Final-Recipient: rfc822; a@b| |\n){0,20}") {
        let message = format!("From: ann@example.org\nReturn-Path: <ann@example.org>\nSubject: {subject}\n\n{text}\n{OURS}");
        prop_assert_eq!(Report::read(message.as_bytes()), Report::default());
    }
}
