//! Corrects a typo, and then replaces the election.

use crate::support::Person;
use crate::support::running::Running;
use crate::support::server::{PASSWORD, Server};
use crate::support::terminal::typed;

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

#[test]
fn each_step_of_a_count_warns_of_an_unanswered_withdrawal_and_takes_any_former_name() {
    const UNANSWERED: &str = "a request to withdraw a candidate is unanswered, so that candidate can still be elected";
    let server = Server::start("");
    let ann = server.administrator("ann@example.org");
    let ben = server.administrator("ben@example.org");
    let create = "elections create --output json --title Chair --open --candidate Ada --candidate Bob --candidate Cyd";
    let created = ann.line(&format!("{create} --ties person --paper paper-wins")).exits(0).json();
    let id = created["id"].as_str().unwrap();
    ann.with_stdin("Member no;Name\n1;Member One\n2;Member Two\n", &["voters", "add", id, "-"]).exits(0);
    ann.publish_and_open(id);
    ann.line("elections correct Chair --from Bob --to Rob").exits(0);
    ann.line("elections correct Chair --from Rob --to Robin").exits(0);
    ann.line("paper mark Chair --voter 1 --voter 2").exits(0);
    ann.line("elections close Chair").exits(0);

    ann.line("elections withdraw Chair --candidate Rob --reason Ill").exits(0).on_stderr("lapses as soon as the count finishes");
    ann.line("paper settle Chair").exits(0).on_stderr(UNANSWERED);
    for teller in [&ann, &ben] {
        teller.line("paper count Chair --votes Ada=1 --votes Rob=1").exits(0).on_stderr(UNANSWERED);
    }
    ann.wait_until(id, |election| election["awaits"] == "tie");
    ann.line("elections decide-tie Chair --winner Rob --decided-by Coin").exits(0).on_stderr(UNANSWERED);
}

#[test]
fn a_teller_and_a_trustee_learn_only_that_a_withdrawal_is_unanswered() {
    const UNANSWERED: &str = "a request to withdraw a candidate is unanswered, so that candidate can still be elected";
    let server = Server::start("");
    let ann = server.administrator("ann@example.org");
    let teller = Person::at(&server.url);
    teller.with_stdin(PASSWORD, &["login", "--link", &server.invite("tom@example.org", "organiser")]).exits(0);
    let trustee = Person::at(&server.url);
    let key = trustee.path("trustee.key").display().to_string();
    let named = format!("Gus={}", trustee.json(&["trustee", "keygen", &key])["public_key"].as_str().unwrap());
    let id = ann.draft("Chair", &["--candidate", "Cyd", "--trustee", &named, "--threshold", "1", "--paper", "paper-wins"]);
    ann.with_stdin("Member no;Name\n1;One\n2;Two\n3;Three\n4;Four\n5;Five\n", &["voters", "add", &id, "-"]).exits(0);
    ann.line("elections helpers Chair --add tom@example.org --duty teller").exits(0);
    ann.run(&["elections", "publish", &id, "--wait", "0"]).exits(0);
    Running::start(&trustee, &["trustee", "ceremony", &id, "--key", &key, "--yes"]).end().exits(0);
    ann.open(&id);
    let links = ann.links(&id);
    for voter in ["1", "2", "3"] {
        ann.run(&["vote", &links[voter], "--choice", "Bob"]).exits(0);
    }
    ann.line("paper mark Chair --voter 4 --voter 5").exits(0);
    ann.line("elections close Chair --wait 0").exits(0);
    ann.line("paper settle Chair").exits(0);
    let count = "paper count Chair --votes Ada=2";
    let unwarned = teller.line(count).exits(0).stderr;
    assert!(!unwarned.contains(UNANSWERED), "{unwarned}");

    ann.line("elections withdraw Chair --candidate Bob --reason Illness").exits(0);
    let counted = teller.line(count).exits(0).on_stderr(UNANSWERED).stderr;
    assert!(!counted.contains("Illness") && !counted.contains("elections withdraw"), "{counted}");
    assert_eq!(ann.line(count).exits(0).stderr.matches(UNANSWERED).count(), 1);
    let decrypt = ["trustee", "decrypt", &id, "--key", &key];
    typed(&trustee, &decrypt, &[("as trustee 1?", "n\n")]).exits(2).says(UNANSWERED).says("nothing was decrypted");

    ann.line("elections withdraw Chair --decline 1").exits(0);
    let decrypted = trustee.run(&decrypt).exits(0).says("decryption is recorded").stderr;
    assert!(!decrypted.contains(UNANSWERED), "{decrypted}");
}

#[test]
fn publishing_and_cancelling_warn_of_an_unanswered_withdrawal_unless_another_was_granted() {
    const UNANSWERED: &str = "a request to withdraw a candidate is unanswered";
    let server = Server::start("");
    let ann = server.administrator("ann@example.org");
    let ben = server.administrator("ben@example.org");
    let open_with_request = |title: &str| {
        let create = "elections create --output json --open --candidate Ada --candidate Bob --candidate Cyd";
        let created = ann.line(&format!("{create} --title {title}")).exits(0).json();
        let id = created["id"].as_str().unwrap();
        ann.with_stdin("Member no;Name\n1;Member One\n", &["voters", "add", id, "-"]).exits(0);
        ann.publish_and_open(id);
        ann.run(&["vote", &ann.links(id)["1"], "--choice", "Bob"]).exits(0);
        ann.line(&format!("elections withdraw {id} --candidate Bob --reason Ill")).exits(0);
    };

    open_with_request("Chair");
    ann.line("elections close Chair --hold-result").exits(0).on_stderr(UNANSWERED);
    ann.line("elections publish-result Chair").exits(0).on_stderr(UNANSWERED).on_stderr("has lapsed");

    open_with_request("Keeper");
    ann.line("elections cancel Keeper --reason Storm").exits(0).on_stderr(UNANSWERED);

    open_with_request("Auditor");
    ben.line("elections withdraw Auditor --candidate Bob --reason Abroad").exits(0);
    ben.line("elections withdraw Auditor --agree 1").exits(0);
    let closed = ann.line("elections close Auditor").exits(0).stderr;
    assert!(!closed.contains(UNANSWERED), "{closed}");
}
