//! Follows the guide to the command line against `voting serve`, and plays the voters between its commands.

use std::collections::BTreeMap;
use std::slice;

use voting_gateway::mail::Security;
use voting_gateway::testing::smtp::{MailServer, ReceivedMail, Treatment};

use super::{Machine, compare, parse, read, run};
use crate::credentials::link_in;
use crate::mail::section;
use crate::support::Person;
use crate::support::server::{SECRETARY, Server};
use crate::support::terminal::typed;

const GUIDE: &str = "docs/start/command-line.md";
/// Types the password.
const PRELUDE: &str = "voting() { command voting \"$@\" <<<'correct horse battery staple'; }\n";

/// Returns the mails that each voter has had, oldest first, by the first part of their address.
fn mailboxes(post: &MailServer) -> BTreeMap<String, Vec<ReceivedMail>> {
    let mut all = BTreeMap::<String, Vec<ReceivedMail>>::new();
    for mail in post.taken().into_iter().filter(|mail| mail.to != SECRETARY) {
        all.entry(mail.to.replace("@example.org", "")).or_default().push(mail);
    }
    all
}

/// Says how many mails each voter has had.
fn counts(post: &MailServer) -> String {
    mailboxes(post).iter().map(|(voter, mails)| format!("{voter} {}", mails.len())).collect::<Vec<_>>().join(", ")
}

#[test]
fn a_mailed_election_from_the_shell_alone() {
    let post =
        MailServer::with(Security::Starttls, |to, _| if to.starts_with("dorra@") { Treatment::Refuse } else { Treatment::Take });
    let server = Server::start(&section(&post));
    let secretary = server.administrator(SECRETARY);
    let machine =
        Machine { url: server.url.clone(), words: vec![("https://vote.example.org", server.url.clone())], prelude: PRELUDE };
    let vote = |voter: &str, choice: &str| {
        let link = link_in(mailboxes(&post)[voter].last().unwrap());
        Person::at(&server.url).run(&["vote", &link, "--choice", choice]).exits(0).says("Your vote is recorded");
    };

    let (examples, home, mut outputs) = (parse(&read(GUIDE)), tempfile::tempdir().unwrap(), Vec::new());
    for example in &examples {
        if let Some(file) = example.command.strip_prefix("cat ") {
            std::fs::write(home.path().join(file), example.output.join("\n") + "\n").unwrap();
        }
        let output = run(slice::from_ref(example), &machine, home.path()).remove(0);
        assert!(!output.iter().any(|line| line.starts_with("[exit ")), "`{}` prints {output:#?}", example.command);
        outputs.push(output);
        match example.command.as_str() {
            "voting voters add Chair members.csv" => {
                secretary.line("voters invite Chair").exits(3).says("has not been announced yet").says("voting elections announce");
            }
            "voting elections announce Chair" => {
                secretary.line("voters remind Chair").exits(3).says("is not open for voting yet");
                secretary.line("voters remind Chair --dry-run").exits(0).says("cannot be sent now").says("not been emailed yet");
            }
            "voting elections close Chair" => {
                secretary.line("voters remind Chair").exits(3).says("once the result is published");
            }
            "voting voters invite Chair --text-file invitation.txt --test" => assert_eq!(counts(&post), ""),
            "voting voters invite Chair --text-file invitation.txt" => {
                secretary.line("voters list Chair --bounced").exits(0).says("Dora Ek").says("no such mailbox").says("1 voter");
            }
            "voting elections open Chair" => {
                assert_eq!(counts(&post), "ann 1, ben 1, cem 1, dora 1", "the second run writes to nobody twice");
                assert!(mailboxes(&post)["dora"][0].data.contains("Subject: Please choose our next chair"));
                vote("ann", "Ada");
                vote("ben", "Bob");
                let declined = typed(&secretary, &["voters", "remind", "Chair"], &[("[y/N] ", "n\n")]);
                declined.exits(2).says("Email the reminder to 2 voters").says("nothing was sent");
            }
            "voting voters remind Chair" => {
                assert_eq!(counts(&post), "ann 1, ben 1, cem 2, dora 2", "only those who have not voted are reminded");
                vote("cem", "Ada");
            }
            _ => {}
        }
    }
    compare(GUIDE, &examples, &outputs);
    assert_eq!(counts(&post), "ann 2, ben 2, cem 3, dora 3", "everybody gets the result");
    assert!(std::fs::read_to_string(home.path().join("letters.csv")).unwrap().contains("5,Emil Roth,"));
    secretary.line("voters remind Chair").exits(3).says("is over");
    let minutes = home.path().join("minutes.pdf").display().to_string();
    secretary.run(&["verify", &minutes]).exits(5).says("is a PDF, not a bundle");
    secretary.run(&["export", "Chair", "-o", &minutes, "--force"]).exits(0).says("will hold the bundle").says("--format pdf");
}
