//! Withdraws a candidate after publication, from the request to the verified result.

use crate::support::server::Server;

#[test]
fn two_people_leave_somebody_out_of_the_count() {
    let server = Server::start("");
    let (secretary, chair) = (server.administrator("secretary@example.org"), server.administrator("chair@example.org"));
    let id = secretary.draft("Board 2031", &["--open", "--candidate", "Cyd"]);
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n", &["voters", "add", &id, "-"]).exits(0);
    let withdraw = ["elections", "withdraw", "Board 2031"];
    let died = ["--candidate", "ada", "--reason", "Ada has died & is missed"];
    secretary.run(&[&withdraw[..], &died].concat()).exits(3).on_stderr("wrong_phase");
    secretary.publish_and_open(&id);

    secretary.run(&withdraw).exits(0).on_stdout("Nobody has asked");
    let unknown = secretary.run(&[&withdraw[..], &["--candidate", "Eve", "--reason", "Has died"]].concat()).exits(2).stderr;
    assert!(unknown.contains("1 Ada, 2 Bob, 3 Cyd"), "{unknown}");
    secretary.run(&[&withdraw[..], &died].concat()).exits(0).on_stdout("Ada").on_stdout("--agree 1");
    secretary.run(&[&withdraw[..], &["--agree", "1"]].concat()).exits(3).on_stderr("second_person_needed");
    chair.run(&withdraw).exits(0).on_stdout("Ada has died & is missed").on_stdout("secretary@example.org");
    chair.run(&[&withdraw[..], &["--agree", "1"]].concat()).exits(0).on_stdout("Ada is left out of the count");

    let told = |text: &str| text.contains("Ada was left out of the count at ") && text.contains("Ada has died & is missed");
    let shown = chair.run(&["elections", "show", &id]).exits(0).stdout;
    assert!(told(&shown) && shown.contains("Ada (withdrawn)"), "{shown}");
    secretary.run(&["elections", "close", &id]).exits(0);
    let result = secretary.run(&["elections", "results", &id]).exits(0).stdout;
    assert!(told(&result), "{result}");
    let bundle = secretary.export(&id);
    let verified = secretary.run(&["verify", &bundle]).exits(0).stdout;
    assert!(told(&verified), "{verified}");
    let ballots = secretary.path("board.blt").display().to_string();
    secretary.run(&["export", &id, "--format", "blt", "-o", &ballots]).exits(0).on_stdout("--withdrawn Ada");
    assert_eq!(std::fs::read_to_string(&ballots).unwrap().lines().nth(1), Some("-1"), "Ada is left out there, too");
    let minutes = secretary.path("minutes.pdf").display().to_string();
    secretary.run(&["export", &id, "--language", "de", "-o", &minutes]).exits(2).on_stderr("--format pdf");
    secretary.run(&["export", &id, "--format", "pdf", "--language", "de", "-o", &minutes]).exits(0);
    let text =
        std::process::Command::new("pdftotext").args([&minutes, "-"]).output().expect("pdftotext, from poppler-utils").stdout;
    let text = String::from_utf8_lossy(&text).replace('\n', " ");
    assert!(text.contains("Zurückgezogen") && text.contains("Grund: Ada has died & is missed"), "{text}");
}

#[test]
fn somebody_is_withdrawn_by_their_corrected_or_their_original_name() {
    let server = Server::start("");
    let (secretary, chair) = (server.administrator("secretary@example.org"), server.administrator("chair@example.org"));
    let rules = secretary.write(
        "council.toml",
        "method = 'dhondt'\nseats = 1\nlists = { label = 'list' }\ncandidates = [{ name = 'Al', list = 'Rde' }, \
         { name = 'Anne', list = 'Blue' }, { name = 'Di', list = 'Blue' }, { name = 'Ed', list = 'Green' }]\n",
    );
    let lists = "--candidate Rde --candidate Blue --candidate Green";
    let create = format!("elections create --title Council --open {lists} --rules {rules} --output json");
    let id = secretary.line(&create).exits(0).json()["id"].as_str().unwrap().to_owned();
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n", &["voters", "add", &id, "-"]).exits(0);
    secretary.line("elections announce Council").exits(0);
    secretary.line("elections open Council").exits(0);
    secretary.line("elections correct Council --from Rde --to Red").exits(0);
    secretary.line("elections correct Council --from Anne --to Ann-Marie").exits(0);
    for (name, option) in [("Red", 0), ("Rde", 0), ("Ann-Marie", 4), ("Anne", 4)] {
        let request = secretary.json(&["elections", "withdraw", "Council", "--candidate", name, "--reason", "Resigned"]);
        assert_eq!(request["option"], option, "{name}");
        chair.line(&format!("elections withdraw Council --decline {}", request["number"])).exits(0);
    }
}

#[test]
fn a_verifier_learns_who_left_a_closed_list() {
    let server = Server::start("");
    let (secretary, chair) = (server.administrator("secretary@example.org"), server.administrator("chair@example.org"));
    let rules = secretary.write(
        "council.toml",
        "method = 'dhondt'\nseats = 1\nlists = { label = 'list' }\n\
         candidates = [{ name = 'Al', list = 'Red' }, { name = 'Bo', list = 'Red' }, { name = 'Di', list = 'Blue' }]\n",
    );
    let create = format!("elections create --title Council --open --candidate Red --candidate Blue --rules {rules} --output json");
    let id = secretary.line(&create).exits(0).json()["id"].as_str().unwrap().to_owned();
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n", &["voters", "add", &id, "-"]).exits(0);
    secretary.line("elections announce Council").exits(0);
    secretary.line("elections open Council").exits(0);
    secretary.line("elections withdraw Council --candidate Bo --reason Resigned").exits(0);
    chair.line("elections withdraw Council --agree 1").exits(0);
    secretary.line("elections close Council").exits(0);

    let bundle = secretary.export(&id);
    secretary.run(&["verify", &bundle]).exits(0).says("Bo was withdrawn from their list in question 1 at ").says(": Resigned");
    let shown = secretary.json(&["verify", &bundle]);
    let [left] = shown["list_withdrawals"].as_array().unwrap().as_slice() else { panic!("{shown}") };
    assert!(left["contest"] == 0 && left["person"] == 1 && left["name"] == "Bo" && left["reason"] == "Resigned", "{left}");
}
