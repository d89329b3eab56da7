//! An organisation's own rules on the command line, from a file of rules to the verified bundle.

use std::fs;

use serde_json::{Value, json};

use crate::shares::minutes;
use crate::statutes::{booth, club, draft};
use crate::support::{Person, nobody};

const BOARD: &str = "method = 'approval'\nseats = 2\nsubstitutes = 1\nlimits = [{ label = 'employer', at_most = 1 }]\n";
const PEOPLE: &str = "Name,Employer,List,Phone\nAda,Acme,Red,101\nBob,Acme,Red,102\nCyd,Bolt,Blue,103\nDan,Cork,Blue,104\n";
const CAP: &str = "No two winners may have the same employer.";

#[test]
fn a_file_is_read_back_and_checked_without_a_server() {
    let person = Person::at(&nobody());
    let (rules, labels) = (person.write("board.toml", BOARD), person.write("people.csv", PEOPLE));
    person.run(&["rules", "check", &rules]).exits(0).says(CAP).says("give its candidates");
    assert_eq!(person.json(&["rules", "check", &rules, "--labels", &labels])["checked"], true);
    person.run(&["rules", "check", &rules, "--labels", &labels, "--method", "meek-stv"]).exits(2).says("`stv_limits`");
    person.run(&["rules", "check", &person.write("wrong.toml", "seats = 2\nlimit = 1")]).exits(2).says("line 2");
    let six = person.write("six.toml", "seats = 5\nlimits = [{ label = 'gender', value = 'woman', at_least = 6 }]");
    person.run(&["rules", "check", &six]).exits(2).says("add up to 6 seats");
    person.run(&["rules", "save", "Six", &six]).exits(2).says("add up to 6 seats");
    person
        .run(&["rules", "check", &six, "--seats", "9", "--at-most", "gender:woman=1"])
        .exits(2)
        .says("at most 1")
        .says("--at-most");
    person
        .run(&["rules", "check", &rules, "--labels", &labels, "--at-most", "employer:Acne=1"])
        .exits(2)
        .says("did you mean `Acme`?");
    person.run(&["rules", "check", &rules, "--labels", &labels, "--at-least", "gender:woman=1"]).exits(0).says("gender: woman");
    person.line("elections create --title Board --candidate Ada --threshold 5").exits(2).says("--vote-threshold 5%");
    // A share is the earlier spelling of the same option.
    person.line("elections create --title Board --candidate Ada --threshold 5% --vote-threshold 4%").exits(2).says("too often");
}

#[test]
fn saved_rules_cap_an_employer_in_a_secret_election() {
    let (_network, admin) = club();
    let (rules, labels) = (admin.write("board.toml", BOARD), admin.write("people.csv", PEOPLE));
    admin.run(&["rules", "save", "Board", &rules]).exits(0).says(CAP);
    admin.line("rules list").exits(0).says("approval");
    admin.line("rules show board").exits(0).says(&format!("# {CAP}")).says("substitutes = 1");
    admin.line("elections create --title Board --candidate Ada --rules Bored").exits(2).says("the saved rules are: Board");
    let id = draft(&admin, &format!("--title Board --by-head --rules board --labels {labels} --quorum 1/3"));
    let file =
        |rules: &str| admin.write("next.toml", format!("title = 'Next'\n[[contests]]\nrules = '{rules}'\nlabels = 'people.csv'\n"));
    admin.run(&["elections", "apply", &file("Bored")]).exits(2).says("next.toml:3:9").says("the saved rules are: Board");
    admin.run(&["elections", "apply", &file("board")]).exits(0).says(CAP);
    admin.line("rules delete Board").exits(0);
    let shown = admin.run(&["elections", "show", &id]).exits(0).says(CAP).says("Ada (employer: Acme");
    assert!(!shown.stdout.contains("phone"), "labels that no rule uses stay private: {shown:?}");

    admin.open(&id);
    let vote = booth(&admin, &id);
    for (member, names) in [(1, "Ada Bob"), (2, "Ada Bob Cyd"), (3, "Ada Bob"), (4, "Ada Cyd"), (5, "Dan")] {
        vote(member, &format!("--choice {}", names.replace(' ', " --choice "))).exits(0).says(CAP);
    }
    admin.close(&id);

    let bundle = admin.export(&id);
    for command in [&["elections", "results", id.as_str()][..], &["verify", bundle.as_str()]] {
        admin.run(command).exits(0).says(CAP).says("Bob was passed over").says("substitute 1").says("meets the quorum");
    }
    assert_eq!(admin.json(&["verify", &bundle])["own_rules"][0]["elected"], json!(["Ada", "Cyd"]));
}

#[test]
fn yes_and_no_and_strike_outs_are_cast_by_name_and_an_export_counts_alike() {
    let (_network, admin) = club();
    let labels = admin.write("people.csv", PEOPLE);
    let create = |title: &str, rules: &str, secrecy: &str| {
        let rules = admin.write(&format!("{title}.toml"), rules);
        let id = draft(&admin, &format!("--title {title} --by-head {secrecy} --rules {rules} --labels {labels}"));
        admin.open(&id);
        id
    };

    let committee = create("Committee", "ballot = 'yes-no-by-share'", "--secret");
    let vote = booth(&admin, &committee);
    vote(1, "").exits(2).says("--yes-to NAME --no-to NAME");
    vote(1, "--yes-to Ada --no-to ada").exits(2).says("both a yes and a no");
    vote(1, "--yes-to Ada --no-to Bob --no-to Dan --test-seal 1").exits(0).says("  Committee: yes to Ada; no to Bob and Dan");
    vote(2, "--yes-to Ada --yes-to Cyd").exits(0);
    vote(3, "--no-to Ada").exits(0);
    admin.close(&committee);
    admin.run(&["elections", "results", &committee]).exits(0).says("share of yes").says("66.7 %");
    assert_eq!(admin.json(&["elections", "results", &committee])["accounts"][0]["findings"]["seated"][0]["who"]["name"], "Cyd");

    let senate = create("Senate", "ballot = 'strike-outs'\nmethod = 'dhondt'\nlists.order = 'votes'", "--open");
    let vote = booth(&admin, &senate);
    vote(1, "--list Red --strike Cyd").exits(2).says("is not on the list `Red`");
    vote(1, "--list Green").exits(2).says("Red, Blue");
    vote(1, "--list Red --strike Ada").exits(0).says("Senate: Red, without Ada");
    vote(2, "--list Red").exits(0);
    vote(3, "--list Blue").exits(0);
    admin.close(&senate);
    admin.run(&["elections", "results", &senate]).exits(0).says("Red won 1 seat with 2 votes: Bob.");
    let exported = admin.json(&["export", &senate, "--format", "csv", "-o", &admin.path("senate.csv").display().to_string()]);
    let count = exported["command"].as_str().unwrap().strip_prefix("voting ").unwrap();
    assert_eq!(admin.line(&format!("{count} --output json")).exits(0).json()["elected"], json!(["Bob"]), "{count}");

    let export = |name: &str| admin.run(&["export", &senate, "--format", "csv", "-o", &admin.path(name).display().to_string()]);
    export("senate.txt").exits(0).says("Count them with");
    admin.write("other.rules.toml", "seats = 9");
    export("other.csv").exits(2).says("other.rules.toml exists");
    assert!(!admin.path("other.csv").exists());
}

#[test]
fn a_draft_keeps_its_rules_groups_and_striking_through_a_file() {
    let (_network, admin) = club();
    let houses = "motion = true\nconditions = [{ measure = 'turnout', needs = '1/2', among = 'youth' }]";
    let id = draft(&admin, &format!("--title Fee --striking --rules {}", admin.write("houses.toml", houses)));
    let written = admin.run(&["elections", "draft", &id]).exits(0).stdout;
    assert!(written.contains("groups.youth = [\"Section=Youth\"]") && written.contains("striking = true"), "{written}");
    let file = admin.write("fee.toml", &written);
    assert_eq!(admin.json(&["elections", "apply", &file])["effect"], "unchanged");
    let plain = written.lines().take_while(|line| *line != "[[contests]]").filter(|line| !line.starts_with("striking"));
    fs::write(&file, plain.collect::<Vec<_>>().join("\n") + "\n[[contests]]\nmotion = true\n").unwrap();
    let changed = admin.json(&["elections", "apply", &file]);
    assert!(changed["election"]["striking"].is_null() && changed["election"]["contests"][0]["rules"].is_null(), "{changed}");

    admin.write("board.toml", BOARD);
    admin.write("people.csv", PEOPLE);
    let file = admin
        .write("election.toml", "title = 'Board'\nsecrecy = 'secret'\n[[contests]]\nrules = 'board.toml'\nlabels = 'people.csv'\n");
    let created = admin.json(&["elections", "apply", &file]);
    assert_eq!(created["election"]["contests"][0]["options"][3]["name"], "Dan");
    // With another `version`, this machine remembers nothing of the file, so it is compared with the draft itself.
    fs::write(&file, format!("version = 'other'\n{}", fs::read_to_string(&file).unwrap())).unwrap();
    assert_eq!(admin.json(&["elections", "apply", &file])["effect"], "unchanged");
    admin.write("board.toml", BOARD.replace("seats", "sets"));
    admin.run(&["elections", "apply", &file]).exits(2).says("election.toml:5:9").says("board.toml: line 2");
}

#[test]
fn announcing_warns_of_a_label_that_only_an_earlier_version_has() {
    let (_network, admin) = club();
    admin.write("board.toml", BOARD);
    admin.write("people.csv", PEOPLE);
    let file = admin
        .write("election.toml", "title = 'Board'\nsecrecy = 'open'\n[[contests]]\nrules = 'board.toml'\nlabels = 'people.csv'\n");
    let created = admin.json(&["elections", "apply", &file]);
    let id = created["election"]["id"].as_str().unwrap();
    admin.write("people.csv", PEOPLE.replace("Cork", "Dell"));
    admin.run(&["elections", "apply", &file]).exits(0);
    admin.run(&["voters", "fill", id, "--members"]).exits(0);
    admin.run(&["elections", "announce", id]).exits(0).says("an earlier version of this draft has the label `employer` for Dan.");
}

#[test]
fn an_export_has_no_command_if_its_file_cannot_give_the_result() {
    let (_network, admin) = club();
    let houses = "motion = true\nconditions = [{ measure = 'turnout', needs = '1/2', among = 'youth' }]";
    let id = draft(&admin, &format!("--title Fee --open --by-head --rules {}", admin.write("houses.toml", houses)));
    admin.open(&id);
    booth(&admin, &id)(1, "--choice For").exits(0);
    admin.close(&id);
    let exported = admin.json(&["export", &id, "--format", "csv", "-o", &admin.path("fee.csv").display().to_string()]);
    assert!(exported["command"].is_null() && exported["no_command"].as_str().unwrap().contains("which group"), "{exported}");
}

#[test]
fn an_export_says_why_another_office_leaves_it_without_a_command() {
    let (_network, admin) = club();
    let options = ["Ada", "Bob"].map(|name| json!({ "name": name }));
    let election = json!({ "title": "Club", "secrecy": "open", "contests": [
        { "title": "Chair", "options": options, "by_head": true },
        { "title": "Treasurer", "options": options, "by_head": true, "majority": "simple", "rules": { "one_office": true } },
    ]});
    let id = draft(&admin, &format!("--file {}", admin.write("club.json", election.to_string())));
    admin.open(&id);
    let vote = booth(&admin, &id);
    // Bob has no majority, but would have one if Ada had withdrawn.
    for (member, treasurer) in [(1, "Ada"), (2, "Ada"), (3, "Bob")] {
        vote(member, &format!("--contest 1:Ada --contest 2:{treasurer}")).exits(0);
    }
    admin.close(&id);
    let file = admin.path("treasurer.blt").display().to_string();
    assert_eq!(
        admin.json(&["export", &id, "--format", "blt", "--question", "2", "-o", &file])["no_command"],
        "counting the file does not give the certified result. Ada was left out for having won “Chair”, but a count of a file can \
         only treat them as withdrawn"
    );
}

#[test]
fn an_export_with_options_named_like_headings_suggests_blt() {
    let (_network, admin) = club();
    let id =
        draft(&admin, "--title Words --open --by-head --method approval --candidate Weight --candidate Votes --candidate Name");
    admin.open(&id);
    booth(&admin, &id)(1, "--choice Weight").exits(0);
    admin.close(&id);
    let table = admin.path("words.csv").display().to_string();
    admin.run(&["export", &id, "--format", "csv", "-o", &table]).exits(0).on_stdout("export them with --format blt");
    let file = admin.path("words.blt").display().to_string();
    admin.run(&["export", &id, "--format", "blt", "-o", &file]).exits(0).on_stdout("Count them with");
}

#[test]
fn a_list_gives_way_to_somebody_whose_name_was_corrected() {
    let (_network, admin) = club();
    let rules = admin.write(
        "council.toml",
        "method = 'dhondt'\nseats = 2\nties = ['person']\nlists = { label = 'list' }\n\
         limits = [{ label = 'sex', value = 'f', at_least = 1 }]\n\
         candidates = [{ name = 'Al', list = 'Red', sex = 'm' }, { name = 'Anne', list = 'Red', sex = 'f' }, \
         { name = 'Bob', list = 'Blue', sex = 'm' }, { name = 'Bea', list = 'Blue', sex = 'f' }]",
    );
    let id = draft(&admin, &format!("--title Council --open --by-head --candidate Red --candidate Blue --rules {rules}"));
    admin.open(&id);
    admin.line(&format!("elections correct {id} --from Anne --to Ann")).exits(0);
    let vote = booth(&admin, &id);
    vote(1, "--choice Red").exits(0);
    vote(2, "--choice Blue").exits(0);
    admin.run(&["elections", "close", &id]).exits(0);
    let giving_way = "Red to give way, so that a minimum is met";
    admin.line(&format!("elections decide-tie {id} --decide Red --decided-by coin")).exits(0).says(giving_way);

    let result = admin.run(&["elections", "results", &id]).exits(0).says("Red won 1 seat with 1 vote: Ann (corrected from Anne).");
    assert!(!result.stdout.contains("was corrected to"), "{result:?}");
    let bundle = admin.export(&id);
    admin
        .run(&["verify", &bundle])
        .exits(0)
        .says(&format!("who picked {giving_way}: coin"))
        .says("1 vote: Ann (corrected from Anne).");
    admin
        .run(&["export", &id, "--format", "csv", "-o", &admin.path("council.csv").display().to_string()])
        .exits(0)
        .says("`Anne` was corrected to `Ann`; the export has the names as the ballots did")
        .says("--decide Red --decided-by coin");
}

#[test]
fn a_tie_on_an_open_list_is_decided_by_the_original_name_too() {
    let (_network, admin) = club();
    let rules = admin.write("senate.toml", "ballot = 'strike-outs'\nmethod = 'dhondt'\nlists.order = 'votes'\nties = ['person']");
    let labels = admin.write("people.csv", PEOPLE);
    let id = draft(&admin, &format!("--title Senate --by-head --open --rules {rules} --labels {labels}"));
    admin.open(&id);
    booth(&admin, &id)(1, "--list Red").exits(0);
    admin.line(&format!("elections correct {id} --from Bob --to Rob")).exits(0);
    admin.run(&["elections", "close", &id]).exits(0);
    admin
        .line(&format!("elections decide-tie {id} --decide Bob --decided-by coin"))
        .exits(0)
        .says("You pick Rob (corrected from Bob)");
}

#[test]
fn the_rules_and_the_recount_have_a_corrected_name() {
    let (_network, admin) = club();
    let labels = admin.write("people.csv", "name,employer\nAda,Acme\nBbo,Acme\nCyd,Bolt\n");
    let id = draft(&admin, &format!("--title Board --by-head --open --seats 2 --max 2 --labels {labels} --at-most employer=1"));
    admin.open(&id);
    let vote = booth(&admin, &id);
    vote(1, "--choice Ada --choice Bbo").exits(0);
    vote(2, "--choice Ada --choice Bbo").exits(0);
    vote(3, "--choice Ada --choice Cyd").exits(0);
    admin.line(&format!("elections correct {id} --from Bbo --to Bob")).exits(0);
    admin.close(&id);

    let bundle = admin.export(&id);
    for command in [&["elections", "results", id.as_str()][..], &["verify", bundle.as_str()]] {
        let shown = admin.run(command).exits(0);
        shown.says("Acme (Ada and Bob (corrected from Bbo))").says("Bob (corrected from Bbo) was passed over");
    }
    let rules = admin.json(&["verify", &bundle])["own_rules"].to_string();
    assert!(rules.contains("Bbo") && !rules.contains("Bob"), "programs get the names that were certified: {rules}");
}

#[test]
fn an_export_repeats_the_lot_of_a_later_question() {
    let (_network, admin) = club();
    // Eight of these ten have no vote, so the lot excludes them one by one. Any other lot would give another order.
    let names = ["Ada", "Bob", "Cyd", "Dan", "Eve", "Fay", "Gus", "Hal", "Ida", "Jon"];
    let options = names.map(|name| json!({ "name": name }));
    let election = json!({ "title": "Club", "secrecy": "open", "contests": [
        { "title": "Fee", "motion": true, "majority": "simple", "by_head": true },
        { "title": "Chair", "method": "scottish-stv", "options": options, "by_head": true },
    ]});
    let id = draft(&admin, &format!("--file {}", admin.write("club.json", election.to_string())));
    admin.open(&id);
    let vote = booth(&admin, &id);
    vote(1, "--contest 1:For --contest 2:Ada").exits(0);
    vote(2, "--contest 1:For --contest 2:Bob").exits(0);
    admin.close(&id);
    let result = admin.json(&["elections", "results", &id]);
    let picks = |ties: &Value| -> Vec<Value> { ties.as_array().unwrap().iter().map(|tie| tie["picked"].clone()).collect() };
    let certified = picks(&result["contests"][1]["ties"]);
    assert!(certified.len() >= 8, "{result}");

    for format in ["blt", "csv"] {
        let file = admin.path(&format!("chair.{format}")).display().to_string();
        let exported = admin.json(&["export", &id, "--format", format, "--question", "2", "-o", &file]);
        let count = exported["command"].as_str().unwrap().strip_prefix("voting ").unwrap();
        let counted = admin.line(&format!("{count} --output json")).exits(0).json();
        assert_eq!(picks(&counted["outcome"]["ties"]), certified, "{count}");
        assert_eq!(counted["elected"][0], result["accounts"][1]["options"][0]["name"], "{count}");
    }
}

#[test]
fn the_minutes_of_a_recount_have_each_count_with_its_quota_and_transfers() {
    let (_network, admin) = club();
    let recount = "method = 'scottish-stv'\nseats = 2\nstv_limits = 'recount'\nlimits = [{ label = 'employer', at_most = 1 }]";
    let rules = admin.write("board.toml", recount);
    let labels = admin.write("people.csv", PEOPLE);
    let id = draft(&admin, &format!("--title Board --open --rules {rules} --labels {labels}"));
    admin.open(&id);
    let vote = booth(&admin, &id);
    // The first member has ten votes, so Ada's surplus elects Bob, who works for Acme too.
    for (member, names) in [(1, "Ada Bob"), (2, "Bob Dan"), (3, "Bob Dan"), (4, "Cyd")] {
        vote(member, &format!("--rank {}", names.replace(' ', " --rank "))).exits(0);
    }
    admin.close(&id);
    let text = minutes(&admin, &id, "en");
    let (first, second) = text.split_once("Count 2 of 2 · Left out: Bob · Quota: 5").unwrap_or_else(|| panic!("{text}"));
    assert!(first.contains("Elected: Ada and Dan") && first.contains("Count 1 of 2 · Quota: 5"), "{text}");
    assert!(first.contains("Bob 2 7 (+5)") && first.contains("Bob 2 – Passed over"), "{text}");
    assert!(second.contains("Dan 2 2") && !second.contains("Bob"), "{text}");
}
