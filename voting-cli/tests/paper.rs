//! Paper ballots on the command line, with a server that is killed on the way.

use serde_json::json;

use crate::support::eventually;
use crate::support::server::{PASSWORD, Server};
use crate::support::session::Session;

#[test]
fn two_tellers_count_the_paper_across_restarts() {
    let server = Server::start("");
    let (ann, ben) = (server.administrator("ann@example.org"), server.administrator("ben@example.org"));
    let contests = json!([
        {"title": "Treasurer", "method": "plurality", "options": [{"name": "Ada"}, {"name": "Bob"}]},
        {"title": "Chair", "method": "instant-runoff", "options": [{"name": "Cyd"}, {"name": "Dee"}]},
    ]);
    let new = json!({"title": "Meeting", "secrecy": "open", "paper": "paper-wins", "contests": contests}).to_string();
    let created = Session::of(&server.url, "ann@example.org", PASSWORD).send("POST /elections", &new);
    let id = created["id"].as_str().unwrap().to_owned();
    ann.with_stdin("Member no;Name\n1;Member One\n2;Member Two\n3;Member Three\n4;Member Four\n", &["voters", "add", &id, "-"])
        .exits(0);
    ann.publish_and_open(&id);

    let marked =
        ann.run(&["paper", "mark", "Meeting", "--voter", "1", "--voter", "2", "--voter", "3", "--voter", "4"]).exits(0).stdout;
    assert!(marked.contains("Member Two") && marked.contains("Marked 4 voters"), "{marked}");
    ann.with_stdin("\r\nnot a code\r\n", &["paper", "mark", &id, "--file", "-"]).exits(3).on_stderr("paper_code_mistyped");
    assert_eq!(ben.json(&["paper", "unmark", &id, "--voter", "4"])["marked"], 3);
    assert_eq!(ann.json(&["paper", "status", &id, "--search", "four"])[0]["marked"], false);
    ann.run(&["elections", "close", &id]).exits(0).on_stderr("settle who voted on paper").on_stderr("voting paper settle");
    ann.run(&["elections", "show", &id]).exits(0).says("0 of 4 voters online");

    let server = server.kill_and_restart();
    ann.run(&["paper", "settle", &id]).exits(0).on_stdout("voting paper count");
    let count = ["paper", "count", &id, "--question", "treasurer", "--votes"];
    let entered = ann.run(&[&count[..], &["Ada=2", "--blank", "1"]].concat()).exits(0);
    assert!(
        entered.stdout.contains("A second teller") && entered.stderr.contains("can show how people voted"),
        "{}",
        entered.stderr
    );
    ben.run(&[&count[..], &["Ada=4"]].concat()).exits(3).on_stderr("paper_exceeds");
    ben.run(&[&count[..], &["Eve=1"]].concat()).exits(2).on_stderr("1 Ada, 2 Bob");
    ben.run(&[&count[..], &["Abstain=1"]].concat()).exits(2).says("with --blank");
    ben.run(&[&count[..], &["Ada=3"]].concat()).exits(0).on_stdout("differ").on_stderr("even if you correct them");

    let _server = server.kill_and_restart();
    let agreed = ben.json(&[&count[..], &["ada=2", "--blank", "1"]].concat());
    assert_eq!(agreed["contests"][0]["state"], "agreed");
    assert!(!agreed.to_string().contains('@'), "these accounts are named by their addresses: {agreed}");
    let rankings = ["paper", "count", &id, "--question", "2", "--file", "-"];
    ann.with_stdin("Rank 1,Rank 2\nDee,Cyd\nCyd,\nDee,Cyd\n", &rankings).exits(0);
    ben.with_stdin("2: Dee > Cyd\n1: Cyd\n", &rankings).exits(0).on_stdout("agree").on_stdout("The paper ballots are counted");

    eventually("the election goes on by itself", || ann.json(&["elections", "show", &id])["phase"] == "published");
    let result = ann.json(&["elections", "results", &id]);
    let winners = [0, 1].map(|contest| result["contests"][contest]["options"][0]["name"].clone());
    assert_eq!(winners, ["Ada", "Dee"], "{result}");
}

#[test]
fn an_export_says_that_its_recount_lacks_the_invalid_papers() {
    let server = Server::start("");
    let ann = server.administrator("ann@example.org");
    let ben = server.administrator("ben@example.org");
    let id = ann.draft("Chair", &["--open", "--method", "instant-runoff", "--quorum", "80", "--paper", "first-wins"]);
    ann.with_stdin("Member no;Name\n1;Member One\n2;Member Two\n3;Member Three\n", &["voters", "add", &id, "-"]).exits(0);
    ann.publish_and_open(&id);
    ann.run(&["paper", "mark", &id, "--voter", "1", "--voter", "2", "--voter", "3"]).exits(0);
    ann.run(&["elections", "close", &id]).exits(0);
    ann.run(&["paper", "settle", &id]).exits(0);
    for teller in [&ann, &ben] {
        teller.with_stdin("2: Ada\n", &["paper", "count", &id, "--file", "-", "--invalid", "1"]).exits(0);
    }
    eventually("the election goes on by itself", || ann.json(&["elections", "show", &id])["phase"] == "published");
    let file = ann.path("chair.blt").display().to_string();
    ann.run(&["export", &id, "--format", "blt", "-o", &file]).exits(0).on_stdout("The file leaves out the invalid ballots");
}
