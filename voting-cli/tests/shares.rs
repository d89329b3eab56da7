//! Shares with decimals, which are shown and entered as the roll has them.

use std::time::{Duration, Instant};

use crate::support::network::Network;
use crate::support::office::Office;
use crate::support::server::Server;
use crate::support::{PATIENCE, Person};

fn roll(weights: &[&str]) -> String {
    let rows = (1..).zip(weights).map(|(number, weight)| format!("{number};Owner {number};{weight}\n"));
    format!("Member no;Name;Weight\n{}", rows.collect::<String>())
}

/// Returns the text of the minutes, with single spaces.
fn minutes(person: &Person, id: &str, language: &str) -> String {
    let file = person.path("minutes.pdf").display().to_string();
    person.run(&["export", id, "--format", "pdf", "--language", language, "--force", "-o", &file]).exits(0);
    let read = std::process::Command::new("pdftotext").args(["-layout", &file, "-"]).output();
    String::from_utf8_lossy(&read.expect("pdftotext, from poppler-utils").stdout).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_meeting_has_the_shares_of_its_roll_everywhere_and_after_erasure() {
    let network = Network::start();
    let (office, owners) = (Office::of(&network), Person::at(&network.url));
    let chair = &office.admin;
    let created = chair.json(&["meetings", "create", "--title", "Owners", "--quorum-weight", "more-than-1/2"]);
    let id = created["id"].as_str().unwrap();
    chair.with_stdin(&roll(&["312.5", "187.5", "120.25", "79.75", "200", "100"]), &["voters", "add", id, "-"]).exits(0);
    chair.line("meetings open Owners").exits(0).says("6 members with 1000 votes");
    chair.line("meetings check-in Owners 1 2").exits(0);
    chair.line("meetings ask Owners --title Early --motion --by-name").exits(3).says("it needs 500.01 votes, and has 500");
    chair.line("meetings check-in Owners 3 4 5 6").exits(0);
    let links = office.links(id);

    chair.line("meetings ask Owners --title Roof --motion --by-name").exits(0).says("1000 votes, 500.01 needed");
    for (owner, choice, votes) in
        [("1", "For", "312.5"), ("2", "Against", "187.5"), ("3", "For", "120.25"), ("4", "Against", "79.75")]
    {
        owners.run(&["vote", &links[owner], "--choice", choice]).exits(0).says(&format!("your votes: {votes}\n"));
    }
    chair.line("meetings close-vote Owners").exits(0).says("432.75").says("4 ballots with 700 votes");
    chair.line("meetings ask Owners --title Heads --motion --by-name --by-head").exits(0);
    owners.run(&["vote", &links["1"], "--choice", "For"]).exits(0);
    assert!(!chair.line("meetings close-vote Owners").exits(0).stdout.contains(" 0.01"), "a head is a whole vote");
    chair.line("meetings close Owners").exits(0);

    let bundle = chair.path("owners.bundle").display().to_string();
    chair.run(&["export", id, "-o", &bundle]).exits(0).says("--decimals 2");
    chair.run(&["verify", &bundle]).exits(0).says("43275").says("the ledger's whole units");
    chair.run(&["verify", &bundle, "--decimals", "2"]).exits(0).says("432.75").says("6 members with 1000 votes");

    let before = minutes(chair, id, "en");
    for part in ["6 (votes: 1,000)", "For 432.75", "Against 267.25", "needed: 500.01", "For 1 ", "--decimals 2"] {
        assert!(before.contains(part), "no `{part}` in {before}");
    }
    chair.run(&["elections", "erase", id, "--yes"]).exits(0);
    assert_eq!(minutes(chair, id, "en"), before);
    assert!(minutes(chair, id, "de").contains("432,75"));
}

#[test]
fn tellers_enter_shares_and_cannot_leave_most_of_them_out() {
    let server = Server::start("");
    let (ann, ben) = (server.administrator("ann@example.org"), server.administrator("ben@example.org"));
    ann.line("elections create --title Roof --motion --open --paper paper-wins").exits(0);
    ann.with_stdin(&roll(&["187.5", "120.25", "200", "100"]), &["voters", "add", "Roof", "-"]).exits(0);
    for step in ["elections publish", "elections open", "paper mark --voter 1 --voter 2 --voter 3 --voter 4", "elections close"] {
        ann.line(&format!("{step} Roof")).exits(0);
    }
    ann.line("paper settle Roof").exits(0).says("4 (607.75 votes)");

    ann.line("paper count Roof --votes For=3 --votes Against=1").exits(3).says("enter the other 603.75 as invalid");
    ann.line("paper count Roof --votes For=42025").exits(3).says("only 607.75 votes");
    ann.line("paper count Roof --votes For=420.2501").exits(2).says("too many decimals");
    ann.line("paper count Roof --votes For=3 --invalid 604.75").exits(0);
    ann.line("paper count Roof --votes For=420.25 --votes Against=187.5").exits(0);
    ben.line("paper count Roof --votes For=420,25 --votes Against=187,50").exits(0).says("agree");

    let since = Instant::now();
    while ann.json(&["elections", "show", "Roof"])["phase"] != "published" {
        assert!(since.elapsed() < PATIENCE, "the election goes on by itself");
        std::thread::sleep(Duration::from_millis(100)); // poll interval
    }
    ann.line("elections results Roof").exits(0).says("420.25").says("187.5").says("The motion is carried");
    let result = ann.json(&["elections", "results", "Roof"]);
    assert!(result["contests"][0]["options"][0]["votes"] == 42_025 && result["weight_decimals"] == 2, "{result}");
}
