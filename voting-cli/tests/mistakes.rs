//! Corrects a typo, and then replaces the election.

use crate::support::server::Server;

#[test]
fn a_typo_is_corrected_and_an_old_link_votes_in_the_replacement() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let create =
        ["elections", "create", "--title", "Borad", "--open", "--candidate", "Ada", "--candidate", "Bbo", "--output", "json"];
    let old = secretary.run(&create).exits(0).json()["id"].as_str().unwrap().to_owned();
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n", &["voters", "add", &old, "-"]).exits(0);
    secretary.publish_and_open(&old);
    let links = secretary.json(&["voters", "links", &old]);
    let link = links["links"][0]["link"].as_str().unwrap();

    let correct = |rest: &[&str]| secretary.run(&[&["elections", "correct", old.as_str()][..], rest].concat());
    correct(&["--from", "Borad", "--to", "Board"]).exits(2).on_stderr("occurs 2 times, in the title and question 1");
    correct(&["--from", "Borad", "--to", "Board", "--all"]).exits(0);
    correct(&["--from", "Bbo", "--to", "Bob"]).exits(0).on_stderr("must not change the meaning");
    let shown = secretary.run(&["elections", "show", &old]).exits(0).stdout;
    assert!(shown.contains("“Borad” should read “Board”") && shown.contains("Correction to question 1"), "{shown}");
    let voted = secretary.run(&["vote", link, "--choice", "Bob"]).exits(0).stderr;
    assert!(voted.contains("“Bbo” should read “Bob”. Voting had already begun,"), "{voted}");
    assert!(voted.contains(": Bob (corrected from Bbo)"), "{voted}");
    let template = secretary.run(&["elections", "draft", &old]).exits(0).stdout;
    assert!(template.contains("title = \"Board\"") && template.contains("[\"Ada\", \"Bob\"]"), "{template}");
    let mended = secretary.write("board.toml", format!("id = \"{old}\"\n{template}"));
    secretary.run(&["elections", "apply", &mended]).exits(0).says("Nothing to change");

    let replace = ["elections", "replace", old.as_str(), "--reason", "Cyd was missing.", "--output", "json"];
    let draft = secretary.run(&replace).exits(0).on_stderr("goes on until you announce");
    let new = draft.json()["id"].as_str().unwrap().to_owned();
    secretary.run(&["elections", "publish", &new]).exits(0).says("cancels the earlier one");
    secretary.run(&["elections", "open", &new]).exits(0);
    secretary.run(&["vote", link, "--choice", "2"]).exits(3).says("2  Bob").says(&link.replace(&old, &new));
    let again = secretary.run(&["vote", link, "--choice", "Bob"]).exits(0).stderr;
    assert!(again.contains("has been replaced") && again.contains("Ballots cast there do not count"), "{again}");
    assert!(again.contains("Cyd was missing."), "{again}");
    let (address, _) = link.split_once("/vote/").unwrap();
    secretary.run(&["receipt", "verify", "--url", address]).exits(0).says("was cancelled, so your ballot does not count");

    secretary.run(&["elections", "correct", &new, "--from", "Ada", "--to", "Adah"]).exits(0);
    secretary.run(&["elections", "close", &new]).exits(0);
    secretary.run(&["elections", "results", &new]).exits(0).says("Adah (corrected from Ada)");
}
