//! Motions, any majority, groups, photos and paper on the command line, from the draft to the verified bundle.

use serde_json::json;

use crate::support::network::Network;
use crate::support::server::Server;
use crate::support::{Ended, Person};

/// Ann has ten votes, and everyone else has one.
const CLUB: &str = "Member no;Name;Section;Weight\n1;Ann;Youth;10\n2;Ben;Youth;1\n3;Cem;Youth;1\n4;Dan;Adults;1\n5;Eve;Adults;1\n";
const PDF: &[u8] = b"%PDF-1.4\n%%EOF\n";
pub(crate) const PHOTO: &[u8] = include_bytes!("../../voting-gateway/tests/photos/palette.png");
const THREE_QUARTERS: &str = "Majority needed: At least three quarters of the votes cast";

/// Starts a network whose administrator has imported the club's members.
pub(crate) fn club() -> (Network, Person) {
    let network = Network::start();
    let admin = network.person("admin");
    admin.with_stdin(CLUB, &["members", "import", "-", "--group-by", "Section"]).exits(0);
    (network, admin)
}

/// Creates an election with all members on its roll, and returns its id.
pub(crate) fn draft(admin: &Person, options: &str) -> String {
    let created = admin.line(&format!("elections create --output json {options}")).exits(0).json();
    let id = created["id"].as_str().unwrap().to_owned();
    admin.run(&["voters", "fill", &id, "--members"]).exits(0);
    id
}

/// Returns a function by which a member, given by their number, votes from a machine of their own.
pub(crate) fn booth(admin: &Person, id: &str) -> impl Fn(u8, &str) -> Ended + use<> {
    let (links, url) = (admin.links(id), admin.url.clone());
    move |member, choices| Person::at(&url).line(format!("vote {} {choices}", links[&member.to_string()]).trim_end())
}

#[test]
fn a_motion_states_its_rule_and_is_carried_at_exactly_three_quarters_by_head() {
    let (_network, admin) = club();
    // As Notepad saves it in Windows-1252.
    let (wording, pdf) = (admin.write("wording.txt", b"\xa7 5 is deleted.\r\n\tDues stay.\r\n"), admin.write("draft.pdf", PDF));
    let id = draft(&admin, &format!("--title Amend --motion --majority 3/4 --by-head --text-file {wording} --attach {pdf}"));
    admin.open(&id);
    let shown = admin.run(&["elections", "show", &id]).exits(0).says("(a motion)").says("3  Abstain").says(THREE_QUARTERS);
    shown.says("│ § 5 is deleted.\n   │ Dues stay.\n").says("attached: draft.pdf").says("One vote per person");
    let vote = booth(&admin, &id);
    vote(1, "").exits(2).says("§ 5 is deleted.").says(THREE_QUARTERS).says("For, Against, Abstain");
    let told = vote(1, "--choice against").exits(0).says("Amend: Against").says("§ 5 is deleted.").says(THREE_QUARTERS);
    assert!(!told.stderr.contains("your votes:"), "{told:?}");
    vote(5, "--choice Abstain").exits(0).says("Amend: Abstain");
    for member in 2..=4 {
        vote(member, "--choice For").exits(0);
    }
    admin.close(&id);

    let bundle = admin.export(&id);
    for command in [&["elections", "results", id.as_str()][..], &["verify", bundle.as_str()]] {
        let result = admin.run(command).exits(0).says("Ballots: 5\n").says("The motion is carried.");
        assert!(result.stdout.lines().any(|line| line.split_whitespace().eq(["Abstentions", "1"])), "{result:?}");
        let result = result.says("Rule: At least three quarters of the votes cast").says("Majority needed: 3");
        assert!(!result.stdout.to_lowercase().contains("elected") && !result.stdout.contains("plurality"), "{result:?}");
    }
    assert_eq!(admin.json(&["elections", "results", &id])["contests"][0]["required_majority"]["denominator"], 4);
    let saved = admin.json(&["elections", "files", &id, "-o", &admin.path("papers").display().to_string()]);
    assert_eq!(std::fs::read(saved[0]["file"].as_str().unwrap()).unwrap(), PDF);
}

#[test]
fn voters_answer_only_their_own_questions_and_an_export_counts_like_the_election() {
    let (_network, admin) = club();
    admin.write("ada.png", PHOTO);
    admin.write("ada.txt", "I row.");
    let ada = json!({ "name": "Ada", "photo_file": "ada.png", "statement_file": "ada.txt" });
    let youth = json!({ "groups": [{ "column": "Section", "value": "Youth" }] });
    let meeting = json!({ "title": "Meeting", "secrecy": "open", "contests": [
        { "title": "Youth seat", "method": "plurality", "options": [ada, { "name": "Nobody" }], "reopen": 1, "audience": youth, "by_head": true },
        { "title": "Discharge", "motion": true, "majority": "simple", "audience": { "except": ["2"] } },
    ]});
    let id = draft(&admin, &format!("--file {}", admin.write("meeting.json", meeting.to_string())));
    let shown = admin
        .run(&["elections", "show", &id])
        .exits(0)
        .says("Ada [photo, statement]")
        .says("Only for “Section: Youth” (entitled to vote: 3)");
    shown.says("A seat that “Nobody” wins stays vacant");
    admin.run(&["elections", "publish", &id]).exits(0).says("only 3 voters may answer `Youth seat`, so its result may reveal");
    admin.run(&["elections", "open", &id]).exits(0);

    let vote = booth(&admin, &id);
    let listed = vote(4, "").exits(2).says("2. Discharge");
    assert!(!listed.stderr.contains("Youth seat"), "{listed:?}");
    vote(4, "--contest 1:Ada --contest 2:For").exits(2).says("not among those who may answer question 1");
    vote(1, "--contest 1:Ada --contest 2:Against").exits(0);
    vote(2, "--choice Nobody").exits(0);
    vote(3, "--contest 1:Nobody --contest 2:For").exits(0);
    vote(4, "--choice For").exits(0);
    admin.close(&id);
    admin.run(&["elections", "results", &id]).exits(0).says("1 seat stays vacant").says("The motion is rejected.");

    for (question, ballots, field, expected) in [("1", 3, "vacant_seats", json!(1)), ("2", 3, "carried", json!(false))] {
        let file = admin.path(&format!("{question}.csv")).display().to_string();
        let exported = admin.json(&["export", &id, "--format", "csv", "--question", question, "-o", &file]);
        assert_eq!(exported["ballots"], ballots);
        let count = exported["command"].as_str().unwrap().strip_prefix("voting ").unwrap();
        assert_eq!(admin.line(&format!("{count} --output json")).exits(0).json()[field], expected, "{count}");
    }
    let folder = admin.path("papers");
    admin.run(&["elections", "files", &id, "-o", &folder.display().to_string()]).exits(0).says("1.1 Ada.jpg");
    assert_eq!(std::fs::read_to_string(folder.join("1.1 Ada.txt")).unwrap(), "I row.");
}

#[test]
fn a_question_that_too_few_answered_is_withheld() {
    let (_network, admin) = club();
    let question = |title: &str| json!({ "title": title, "method": "plurality", "options": [{ "name": "Ada" }, { "name": "Bob" }], "by_head": true });
    let mut youth = question("Youth seat");
    youth["audience"] = json!({ "groups": [{ "column": "Section", "value": "Youth" }] });
    let sealing = json!({ "min_ballots": 2, "trustees": [{ "name": "The voting server" }] });
    let meeting = json!({ "title": "Meeting", "sealing": sealing, "contests": [question("Chair"), youth] });
    let id = draft(&admin, &format!("--file {}", admin.write("meeting.json", meeting.to_string())));
    admin.open(&id);
    let vote = booth(&admin, &id);
    vote(1, "--contest 1:Ada --contest 2:Bob").exits(0);
    vote(4, "--choice Ada").exits(0);
    admin.close(&id);
    let bundle = admin.export(&id);
    for command in [&["elections", "results", id.as_str()][..], &["verify", bundle.as_str()]] {
        admin.run(command).exits(0).says("Ballots: 1\nThere is no result. So few voted");
    }
    assert_eq!(admin.json(&["verify", &bundle])["withheld"], json!([1]));
    admin.line(&format!("export {id} --format csv --question 2 -o {bundle}.csv")).exits(2).says("never decrypted");
}

#[test]
fn wrong_files_and_groups_are_named_and_leave_no_draft() {
    let (_network, admin) = club();
    let (notes, long) = (admin.write("notes.txt", "No PDF"), admin.write("long.txt", "x".repeat(20_001)));
    let create = |options: &str| admin.line(&format!("elections create --title Wrong --candidate Ada --candidate Bob {options}"));
    create(&format!("--attach {notes}")).exits(3).says("notes.txt").says("not a PDF");
    create(&format!("--photo Eve={notes}")).exits(2).says("1 Ada, 2 Bob");
    create(&format!("--statement Ada={notes} --statement ada={notes}")).exits(2).says("a second statement");
    create(&format!("--text-file {long}")).exits(3).says("contests[0].text").says("20000");
    create("--text-file missing.txt").exits(1).says("missing.txt");
    create("--group Section=Yuth").exits(3).says("voting members show");
    create("--motion --seats 2").exits(2).says("cannot be used with");
    admin.line(&format!("elections create --file {notes} --by-head")).exits(2).says("cannot be used with");
    assert!(!admin.line("elections list").exits(0).stdout.contains("Wrong"));
}

#[test]
fn the_paper_part_is_told_apart_and_its_tellers_are_named() {
    let server = Server::start("");
    let (secretary, chair) = (server.administrator("secretary@example.org"), server.administrator("chair@example.org"));
    let create = "elections create --title Board --open --method instant-runoff --candidate Ada --candidate Bob --paper paper-wins";
    secretary.line(create).exits(0).says("the paper ballot counts");
    let [keys, bundle, blt] = ["keys", "board.bundle", "board.blt"].map(|name| secretary.path(name).display().to_string());
    secretary.line(&format!("voters credentials --count 3 --out {keys}")).exits(0);
    secretary.line(&format!("voters register Board {keys}/public.json")).exits(0);
    secretary.publish_and_open("Board");
    let vote = |voter: u8| Person::at(&server.url).line(&format!("vote Board --rank Ada --credential {keys}/{voter:04}.key"));
    vote(1).exits(0);
    vote(2).exits(0).says("if you also vote on paper");
    secretary.line("paper mark Board --voter 0002 --voter 0003").exits(0);
    vote(3).exits(3).says("a ballot already counts for you");
    secretary.line("elections close Board --hold-result").exits(0);
    secretary.line("paper settle Board").exits(0);
    for teller in [&secretary, &chair] {
        teller.line(&format!("paper count Board --file {}", teller.write("paper.txt", "2: Bob > Ada\n"))).exits(0);
    }
    secretary.line("elections close Board").exits(0).says("is published");

    secretary.line("elections results Board").exits(0).says("Ballots: 3\nPaper ballots included: 2, counted by ");
    secretary.line(&format!("export Board -o {bundle}")).exits(0);
    let paper = secretary.json(&["verify", &bundle])["paper"].clone();
    assert_eq!((&paper["ballots"], &paper["replaced"]), (&json!(2), &json!(1)), "{paper}");
    let tellers: Vec<_> = paper["tellers"].as_array().unwrap().iter().map(|name| name.as_str().unwrap()).collect();
    assert_eq!(tellers.len(), 2);
    let verified =
        secretary.run(&["verify", &bundle]).exits(0).says("2 paper ballots rest on the word of the office and its tellers");
    verified.says(&format!("Tellers: {}", tellers.join(", "))).says("1 voter voted both ways; only the paper ballot counts.");
    secretary.line(&format!("export Board --format blt -o {blt}")).exits(0).says("3 ballots");
    assert_eq!(secretary.json(&["count", &blt, "--method", "instant-runoff"])["elected"], json!(["Bob"]));
}
