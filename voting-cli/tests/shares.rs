//! Shares with decimals, which are shown and entered as the roll has them.

use serde_json::json;

use crate::support::network::Network;
use crate::support::server::Server;
use crate::support::{Person, eventually};

fn roll(weights: &[&str]) -> String {
    let rows = (1..).zip(weights).map(|(number, weight)| format!("{number};Owner {number};{weight}\n"));
    format!("Member no;Name;Weight\n{}", rows.collect::<String>())
}

/// Returns the text of the minutes, with single spaces.
pub(crate) fn minutes(person: &Person, id: &str, language: &str) -> String {
    let file = person.path("minutes.pdf").display().to_string();
    person.run(&["export", id, "--format", "pdf", "--language", language, "--force", "-o", &file]).exits(0);
    let read = std::process::Command::new("pdftotext").args(["-layout", &file, "-"]).output();
    String::from_utf8_lossy(&read.expect("pdftotext, from poppler-utils").stdout).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_meeting_has_the_shares_of_its_roll_everywhere_and_after_erasure() {
    let network = Network::start();
    let chair = network.person("admin");
    let owners = Person::at(&network.url);
    let created = chair.json(&["meetings", "create", "--title", "Owners", "--quorum-weight", "more-than-1/2"]);
    let id = created["id"].as_str().unwrap();
    chair.with_stdin(&roll(&["312.5", "187.5", "120.25", "79.75", "200", "100"]), &["voters", "add", id, "-"]).exits(0);
    chair.line("meetings open Owners").exits(0).says("6 members with 1000 votes");
    chair.line("meetings check-in Owners 1 2").exits(0);
    chair.line("meetings ask Owners --title Early --motion --by-name").exits(3).says("it needs 500.01 votes, and has 500");
    chair.line("meetings check-in Owners 3 4 5 6").exits(0);
    let links = chair.links(id);

    chair.line("meetings ask Owners --title Roof --motion --by-name").exits(0).says("1000 votes, 500.01 needed");
    owners.run(&["vote", &links["1"], "--choice", "Maybe"]).exits(2).says("1 For, 2 Against, 3 Abstain");
    for (owner, choice, votes) in
        [("1", "For", "312.5"), ("2", "Against", "187.5"), ("3", "For", "120.25"), ("4", "Against", "79.75")]
    {
        owners.run(&["vote", &links[owner], "--choice", choice]).exits(0).says(&format!("your votes: {votes}\n"));
    }
    chair.line("meetings close-vote Owners").exits(0).says("432.75").says("Ballots: 4 (votes: 700)");
    chair.line("meetings ask Owners --title Heads --motion --by-name --by-head").exits(0);
    owners.run(&["vote", &links["1"], "--choice", "For"]).exits(0);
    assert!(!chair.line("meetings close-vote Owners").exits(0).stdout.contains(" 0.01"), "a head is a whole vote");
    chair.line("meetings close Owners").exits(0);

    let bundle = chair.path("owners.bundle").display().to_string();
    chair.run(&["export", id, "-o", &bundle]).exits(0).says("--decimals 2");
    let whole = chair.run(&["verify", &bundle]).exits(0).says("43275").says("the ledger's whole units").stdout;
    assert!(whole.find("add --decimals").unwrap() < whole.find("Vote 1:").unwrap(), "{whole}");
    chair.run(&["verify", &bundle, "--decimals", "2"]).exits(0).says("432.75").says("6 members with 1000 votes");

    let before = minutes(&chair, id, "en");
    for part in ["6 (votes: 1,000)", "For 432.75", "Against 267.25", "needed: 500.01", "For 1 ", "--decimals 2"] {
        assert!(before.contains(part), "no `{part}` in {before}");
    }
    chair.run(&["elections", "erase", id, "--yes"]).exits(0);
    assert_eq!(minutes(&chair, id, "en"), before);
    assert!(minutes(&chair, id, "de").contains("432,75"));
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
    ann.line("paper count Roof --votes For=420.25 --invalid 1").exits(0).says("invalid votes").says("187.5, including 186.5 that");
    ann.line("paper count Roof --votes For=420.25 --votes Against=187.5").exits(0);
    ben.line("paper count Roof --votes For=420,25 --votes Against=187,50").exits(0).says("agree");

    eventually("the election goes on by itself", || ann.json(&["elections", "show", "Roof"])["phase"] == "published");
    ann.line("elections results Roof").exits(0).says("420.25").says("187.5").says("The motion is carried");
    let result = ann.json(&["elections", "results", "Roof"]);
    assert!(result["contests"][0]["options"][0]["votes"] == 42_025 && result["weight_decimals"] == 2, "{result}");
}

#[test]
fn a_secret_vote_that_is_too_heavy_is_refused_in_shares() {
    let network = Network::start();
    let chair = network.person("admin");
    chair.line("meetings create --title Owners").exits(0);
    chair.with_stdin(&roll(&["5000.0001", "100"]), &["voters", "add", "Owners", "-"]).exits(0);
    chair.line("meetings open Owners").exits(0);
    chair.line("meetings check-in Owners 1 2").exits(0);
    let contest = json!({"title": "Paint", "method": "score", "max_score": 10, "options": [{"name": "Red"}, {"name": "Blue"}]});
    let file = chair.write("paint.json", json!({"title": "Paint", "contests": [contest]}).to_string());
    let refused = chair.line(&format!("meetings ask Owners --file {file}")).exits(3);
    refused.says("have 5100.0001 votes, but this secret vote allows at most 1000:");
}

#[test]
fn late_voters_run_offs_and_copied_rolls_keep_the_shares() {
    let server = Server::start("");
    let ann = server.administrator("ann@example.org");
    let ben = server.administrator("ben@example.org");
    let create =
        "elections create --output json --open --proxies --candidate Ada --candidate Bob --candidate Cyd --majority simple";
    let created = |title: &str| ann.line(&format!("{create} --title {title}")).exits(0).json()["id"].as_str().unwrap().to_owned();
    let units = |id: &str| {
        let shown = ann.json(&["elections", "show", id]);
        (shown["roll_weight"].clone(), shown["weight_decimals"].clone())
    };
    let id = created("Chair");
    ann.with_stdin(&roll(&["40.25", "35.5"]), &["voters", "add", &id, "-"]).exits(0);
    ann.open(&id);

    let late = |weight: &str| {
        ann.with_stdin(
            &format!("Member no;Name;Weight\n3;Owner 3;{weight}\n"),
            &["voters", "late", &id, "-", "--reason", "Forgotten"],
        )
    };
    late("30.0625").exits(3).says("more decimals than the roll has");
    late("30").exits(0);
    ben.run(&["voters", "late", &id, "--agree", "1"]).exits(0);
    let shares = (json!(10_575), json!(2));
    assert_eq!(units(&id), shares);

    let links = ann.links(&id);
    for (owner, choice, votes) in [("1", "Ada", "40.25"), ("2", "Bob", "35.5"), ("3", "Cyd", "30")] {
        Person::at(&server.url).run(&["vote", &links[owner], "--choice", choice]).exits(0).says(&format!("your votes: {votes}\n"));
    }
    ann.close(&id);
    let run_off = ann.json(&["elections", "run-off", &id, "--keep", "top-two"])["id"].as_str().unwrap().to_owned();
    assert_eq!(units(&run_off), shares);
    ann.run(&["meetings", "proxy", &run_off]).exits(0).says("A run-off then takes over those of the earlier round.");

    let copy = created("Treasurer");
    ann.run(&["voters", "fill", &copy, "--from", &id]).exits(0);
    assert_eq!(units(&copy), shares);
}
