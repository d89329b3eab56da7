//! A meeting from its notice to next year's, with everything that is not a plain vote.

use std::fs;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use serde_json::json;
use voting_core::Timestamp;

use super::commands::{Member, spring};
use crate::support::network::Network;
use crate::support::terminal::typed;
use crate::support::{Person, eventually};

const PDF: &str = "%PDF-1.4\n%%EOF\n";

#[test]
fn a_meeting_goes_from_its_notice_through_an_adjournment_to_its_minutes_and_its_copy() {
    let network = Network::start();
    let admin = network.person("admin");
    let rules = "--by-name --quorum 1/2 --second-call-quorum any --casting-vote";
    let id = spring(&admin, &format!("{rules} --place Hall --starts 2099-05-04T12:00:00Z"));
    prepare_the_agenda(&admin);
    admin.line("meetings mail Spring --notice").exits(3).says("announce it first");
    admin.line("meetings announce Spring").exits(0).says("to mail the notice: voting voters invite");
    let [ann, ben, _, _, _, fay] = Member::all(&admin, &id);
    send_the_notice(&admin, &fay);
    for title in ["Boat", "Dues"] {
        admin.line(&format!("meetings open-vote Spring {title} --ahead")).exits(0);
        fay.line(&format!("vote LINK --vote {title} --choice For")).exits(0);
    }
    adjourn_and_resume(&admin);
    admin.line("meetings check-in Spring 1 2 cem").exits(0).says("Cem");
    amend(&admin, &ann, &ben);
    decide(&admin);
    write_the_minutes(&admin);
    copy(&admin);
    let bundle = admin.export("Spring");
    let verified = admin.line(&format!("verify {bundle}")).exits(0).says("on the motion of vote 1 as amended");
    assert!(!verified.says("Decision on an amendment to: Boat").stdout.contains("from the floor"));
    let again = admin.line("meetings create --title Spring --quorum 2/3 --second-call-quorum 3/4").exits(0);
    again.says("at least two thirds of the members").says("is stricter").says("the same title").says("voting meetings announce");
}

fn titles(admin: &Person, meeting: &str) -> Vec<String> {
    let items = admin.json(&["meetings", "agenda", "list", meeting]);
    items.as_array().unwrap().iter().map(|item| item["title"].as_str().unwrap().to_owned()).collect()
}

fn prepare_the_agenda(admin: &Person) {
    admin.run(&["meetings", "ask", "Spring", "--title", "Boat", "--motion", "--later", "--text", "Spend 900 euros."]).exits(0);
    admin.line("meetings ask Spring --title Dues --motion --later").exits(0);
    let warning = admin.line("meetings ask Spring --title Treasurer --candidate Ada --later").exits(0).stderr;
    assert!(
        warning.contains("warning: Ada") && warning.contains("--for-against") && warning.contains("--by unopposed"),
        "{warning}"
    );
    let opposable = admin.line("meetings ask Spring --title Auditor --candidate Bob --for-against --later").exits(0);
    assert!(opposable.stdout.contains("Auditor: Bob") && !opposable.stderr.contains("only candidate"), "{opposable:#?}");
    admin.line("meetings ask Spring --title Chair --candidate Ada --candidate Bob --for-against").exits(2).says("stands alone");
    let plain = admin.line("meetings show Spring").exits(0).says("Hall").says("casting vote").says("however many members attend");
    assert!(!plain.stdout.contains("waiting"), "an agenda of votes is not listed twice: {plain:#?}");

    let (draft, accounts) = (admin.write("draft.pdf", PDF), admin.write("accounts.pdf", PDF));
    admin.run(&["meetings", "agenda", "add", "Spring", "--title", "Report", "--text", "Steady.", "--attach", &draft]).exits(0);
    admin.run(&["meetings", "agenda", "edit", "Spring", "Report", "--detach", "draft.pdf", "--attach", &accounts]).exits(0);
    admin.line("meetings agenda edit Spring Boat --title Yacht").exits(2).says("--replace");
    admin.line("meetings agenda add Spring --title Spare").exits(0);
    admin.line("meetings agenda remove Spring 6").exits(0);
    admin.line("meetings agenda remove Spring Auditor").exits(0);
    admin.line("meetings agenda move Spring Report --to 5").exits(2).says("from 1 to 4");
    admin.line("meetings agenda move Spring Report --to 1").exits(0);
    assert_eq!(titles(admin, "Spring"), ["Report", "Boat", "Dues", "Treasurer"]);
    admin.line("meetings publish-vote Spring 1").exits(2).says("vote 1 is `Boat`, but item 1 of the agenda is `Report`");
}

fn send_the_notice(admin: &Person, member: &Member) {
    assert_eq!(admin.json(&["meetings", "mail", "Spring", "--notice"])["kind"], "invitation");
    admin.line("meetings mail Spring").exits(0).says("notice");
    admin.line("meetings agenda move Spring Report --to 2").exits(0).says("the earlier order");
    admin.line("meetings agenda move Spring Report --to 1").exits(0);
    member.line("meetings notice LINK").exits(0).says("at least half of the members");
    admin.line("meetings notice Spring --place Boathouse --starts 2099-05-11T12:00:00Z").exits(0).says("changed");
    let notice = member.line("meetings notice LINK").exits(0).says("Boathouse").says("Spend 900 euros.").says("- Ada");
    assert!(!notice.says("Steady.").says("attached: accounts.pdf").stdout.contains("draft.pdf"));
    let (calendar, papers) = (member.person.path("spring.ics"), member.person.path("papers"));
    member.line(&format!("meetings notice LINK --calendar {} --papers {}", calendar.display(), papers.display())).exits(0);
    assert!(fs::read_to_string(calendar).unwrap().contains("DTSTART:20990511T120000Z"));
    assert_eq!(fs::read_to_string(papers.join("1.1 accounts.pdf")).unwrap(), PDF);
}

fn adjourn_and_resume(admin: &Person) {
    typed(admin, &["meetings", "open", "Spring"], &[("[y/N] ", "n\n")]).exits(2).says("is not due to begin until");
    admin.line("meetings open Spring").exits(0).says("warning: `Spring` is not due to begin");
    admin.line("meetings check-in Spring 1").exits(0);
    let decide = "meetings decide Spring --title Thanks --by hands --carried";
    admin.line(decide).exits(3).says("inquorate").says("voting meetings adjourn");
    admin.line("meetings adjourn Spring --starts +7d --place Pier").exits(0).says("Adjourned at").says("Pier").says("to resume it");
    admin.line(decide).exits(3).says("voting meetings open MEETING");
    admin.line("meetings notice Spring --place Shed").exits(3).says("--starts TIME --place TEXT");
    admin.line("meetings open Spring").exits(3).says("is not due to go on").says("the second call was announced for");
    let soon = || {
        let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap() + Duration::from_secs(1);
        Timestamp::from_millis(u64::try_from(since_epoch.as_millis()).unwrap()).unwrap()
    };
    eventually("the sitting is moved", || admin.line(&format!("meetings adjourn Spring --no-mail --starts {}", soon())).code == 0);
    eventually("its time comes", || admin.line("meetings open Spring").code == 0);
    admin.line("meetings open Spring").exits(0).says("(second call)").says("resumed");
}

#[test]
fn a_chair_is_warned_of_reversed_sides_and_none_of_the_above() {
    let network = Network::start();
    let admin = network.person("admin");
    spring(&admin, "--by-name");
    let ask = |rest: &str| admin.line(&format!("meetings ask Spring --later {rest}"));
    ask("--title Shed --motion --candidate No --candidate Yes").exits(0).says("`Yes` now comes before `No`");
    ask("--title Board --seats 2 --candidate Ada --candidate Bob --candidate No").exits(0).says("“No” can win several seats");
    let create = "elections create --title Roof --motion --candidate No --candidate Yes --open";
    admin.line(create).exits(0).says("`Yes` now comes before `No`");
}

fn amend(admin: &Person, ann: &Member, ben: &Member) {
    let amend = |wording: &str| admin.run(&["meetings", "amendment", "move", "Spring", "Boat", "--text", wording]).exits(0);
    amend("Spend 100 euros.").says("Spend [-900-]{+100+} euros.").says("1 early ballot on `Boat` will be set aside");
    admin.line("meetings amendment withdraw Spring").exits(0);
    admin.line("meetings amendment vote Spring").exits(2).says("no amendment to `Boat` is pending");
    amend("Spend 500 euros.");
    admin.line("meetings decide Spring --by hands --carried").exits(2).says("add --amendment");
    let vote = admin.json(&["meetings", "amendment", "vote", "Spring"]);
    let results = format!("elections results {}", vote["id"].as_str().unwrap());
    ann.line("vote LINK --choice For").exits(0);
    ben.line("vote LINK --choice Against").exits(0);
    let closed = admin.line("meetings close-vote Spring").exits(0).says("casting vote can still decide the tie");
    // The early ballots by name keep the record hidden.
    let tied = admin.line(&results).exits(0).says("casting vote can still decide the tie").says("The count is final.");
    tied.says("check it once the figures of the meeting's other votes are public");
    let hint = closed.stdout.lines().find_map(|line| line.strip_prefix("  voting ")).unwrap();
    admin.line(&format!("{hint} --carried")).exits(0).says("Amendment to `Boat`");
    let decided = admin.line(&results).exits(0).says("Carried on the chair’s casting vote. Declared by the chair.");
    let decided = decided.says("Outcome: Carried on the chair’s casting vote.").says("Before the casting vote");
    assert!(!decided.stdout.contains("can still"), "{decided:#?}");

    let called = admin.line("meetings open-vote Spring Boat").exits(0).says("from the agenda, as amended");
    called.says("final wording, as amended:\n│ Spend 500 euros.").says("1 early ballot was set aside");
    ann.line("vote LINK --choice For").exits(0);
    // Two votes now have this title.
    let closed = admin.json(&["meetings", "close-vote", "Spring", "Boat"]);
    assert_eq!((&closed["final_wording"], &closed["set_aside"]), (&json!("Spend 500 euros."), &json!(1)));
}

fn decide(admin: &Person) {
    admin.line("meetings agenda take-up Spring 1").exits(0).says("Before the meeting: Report");
    admin.line("meetings decide Spring --by hands").exits(2).says("add --carried");
    admin.line("meetings decide Spring --by unopposed").exits(0).says("Report\n").says("Carried without objection.");

    let tied: Vec<_> = "meetings decide Spring --title Flag --by hands --rejected --for 1 --against 1".split(' ').collect();
    typed(admin, &tied, &[("[y/N] ", "n\n")]).exits(2).says("--by casting-vote").says("nothing was recorded");
    let dues = "meetings decide Spring --title dues --by hands --rejected --for 1 --against 2";
    admin.line(dues).exits(3).says("--set-aside-early-ballots");
    for _ in 0..2 {
        admin.line(&format!("{dues} --set-aside-early-ballots")).exits(0).says("Rejected on a show of hands: 1 for, 2 against");
    }
    admin.line("meetings decide Spring Treasurer --by unopposed").exits(0).says("Elected unopposed: Ada.");
    admin.line("meetings open-vote Spring Treasurer").exits(3).says("voting meetings retract");
    admin.line("meetings retract Spring Treasurer --reason Objection").exits(0).says("and has no effect. Reason: Objection");
    admin.line("meetings retract Spring Treasurer --reason Objection").exits(2).says("no decision stands");
    admin.line("meetings decide Spring Treasurer --by hands --elected ada").exits(0).says("Elected on a show of hands: Ada.");
    // The beginning of an item's title is not that item.
    assert_eq!(admin.json(&["meetings", "decide", "Spring", "--title", "Treasure", "--by", "hands", "--carried"])["by"], "hands");
    assert_eq!(titles(admin, "Spring"), ["Report", "Boat", "Dues", "Treasurer", "Treasure"]);

    let shown = admin.line("meetings show Spring").exits(0).says("Amendment 1: withdrawn").says("Amendment 2: carried");
    shown.says("Declared by the chair.").says(" of the record]").says("decided without a ballot").says("topic, from the floor");
}

fn write_the_minutes(admin: &Person) {
    let closed = admin.line("meetings close Spring").exits(0).says("Boat, as amended: The motion is carried.");
    closed.says("Treasurer: Elected on a show of hands: Ada.").says("put as amended");
    admin.line("meetings minutes Spring --text Lively.").exits(2).says("name the item");
    admin.line("meetings minutes Spring Boat --amendment 3 --mover Cem").exits(2).says("has 2 amendments");
    admin.line("meetings minutes Spring Boat --text Lively. --chair Ann").exits(0).says("only those who run");
    let text = admin.line("meetings minutes Spring Boat --amendment 2 --mover Cem --share").exits(0);
    text.says("Ann").says("│ Lively.").says("Boat, amendment 2\nmoved by  Cem").says("everybody");
    let file = admin.path("minutes.docx");
    admin.line(&format!("export Spring --format docx --language de -o {}", file.display())).exits(0);
    assert!(fs::read(file).unwrap().starts_with(b"PK"));
    assert_eq!(admin.json(&["meetings", "mail", "Spring", "--results"])["kind"], "result");
}

fn copy(admin: &Person) {
    let copied = admin.line("meetings copy Spring --title Autumn --place Quay --output json").exits(0);
    let copy = copied.says("earlier meeting's candidates (Ada)").says("earlier meeting's papers (accounts.pdf)").json();
    assert_eq!((&copy["phase"], &copy["place"], &copy["members"]), (&json!("draft"), &json!("Quay"), &json!(6)));
    assert_eq!(titles(admin, "Autumn"), ["Report", "Boat", "Dues", "Treasurer"]);
    admin.line("meetings agenda edit Autumn Treasurer --for-against").exits(0).says("Treasurer: Ada");
    let calendar = admin.path("autumn.ics");
    admin.line(&format!("meetings notice Autumn --calendar {}", calendar.display())).exits(3).says("--starts TIME");
}

#[test]
fn each_question_of_a_vote_gets_its_run_off_and_nobody_gets_two_offices() {
    let network = Network::start();
    let admin = network.person("admin");
    let id = spring(&admin, "--by-name");
    let tied = |title: &str, names: &[&str], rules: serde_json::Value| {
        let options: Vec<_> = names.iter().map(|name| json!({"name": name})).collect();
        json!({"title": title, "method": "plurality", "options": options, "ties": "fail", "rules": rules})
    };
    let contests =
        [tied("Chair", &["Ada", "Bob"], json!({})), tied("Treasurer", &["Ada", "Cyd", "Dan"], json!({"one_office": true}))];
    let file = admin.write("officers.json", json!({"title": "Officers", "contests": contests}).to_string());
    admin.line(&format!("meetings ask Spring --file {file} --later")).exits(0);
    let rules = admin.write("rules.toml", "one_office = true\n");
    admin.line(&format!("meetings ask Spring --title Auditor --candidate Ada --candidate Eve --rules {rules} --later")).exits(0);
    for step in ["announce Spring", "open Spring", "check-in Spring 1 2", "open-vote Spring Officers"] {
        admin.line(&format!("meetings {step}")).exits(0);
    }
    let [ann, ben] = Member::all(&admin, &id);
    ann.line("vote LINK --question 1:Ada --question 2:Ada").exits(0);
    ben.line("vote LINK --question 1:Bob --question 2:Cyd").exits(0);
    admin.line("meetings close-vote Spring").exits(0);
    for (question, winner) in [("Chair", "Ada"), ("Treasurer", "Cyd")] {
        admin.line(&format!("meetings repeat Spring --question {question}")).exits(0).says(&format!("{question} (round 2)"));
        ann.line(&format!("vote LINK --choice {winner}")).exits(0);
        admin.line("meetings close-vote Spring").exits(0);
    }
    admin.line("meetings open-vote Spring Auditor").exits(0).says("Ada: Already elected to “Chair”");
    ann.line("vote LINK --choice Eve").exits(0);
    let closed = admin.line("meetings close-vote Spring").exits(0).says("elected in an earlier vote of this meeting is left out");
    assert!(!closed.stdout.contains("earlier question on the ballot"), "{closed:#?}");
}

#[test]
fn a_chair_is_told_what_the_rules_leave_out_and_an_auditor_what_stands_in_the_end() {
    let network = Network::start();
    let admin = network.person("admin");
    let id = spring(&admin, "--by-name --casting-vote");
    let ask = |rest: &str| admin.line(&format!("meetings ask Spring {rest}")).exits(0);
    let no_casting_vote = "The chair has no casting vote on “Council”.";
    ask("--later --title Council --method dhondt --seats 3 --candidate Red --candidate Blue").says(no_casting_vote);
    ask("--later --title Statutes --by-head --motion --majority 3/4");
    admin.line("meetings announce Spring").exits(0);
    admin.line("meetings notice Spring").exits(0).says(no_casting_vote);
    let [ann, ..]: [Member; 6] = Member::all(&admin, &id);
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings check-in Spring 1 2 3").exits(0);
    admin.line("meetings open-vote Spring Statutes").exits(0);
    admin.line("meetings cancel-vote Spring --reason Network").exits(0);
    admin
        .line("meetings decide Spring --title Statutes --by hands --carried --for 2 --against 1")
        .says("fall short of the majority");
    let uncounted = admin.line("meetings decide Spring Statutes --by hands --carried").exits(0);
    uncounted.says("not checked against its rule").says("Rule: ");

    ask("--title Chair --candidate Ada --candidate Bob");
    ann.line("vote LINK --choice Ada").exits(0);
    admin.line("meetings close-vote Spring").exits(0);
    admin.line("meetings repeat Spring").exits(0).says("Before this vote is called:").says("Ada has won “Chair”");
    ann.line("vote LINK --choice Bob").exits(0);
    admin.line("meetings close-vote Spring").exits(0);
    admin.line("meetings repeat Spring").exits(0);
    admin.line("meetings cancel-vote Spring --reason Slip").exits(0).says("the earlier result of `Chair` stands. Elected: Bob.");
    admin.line("meetings decide Spring --title Chair --by hands --elected Ada").exits(0).says("have already voted on `Chair`");
    admin.line("meetings close Spring").exits(0);
    let bundle = admin.export("Spring");
    let verified = admin.line(&format!("verify {bundle}")).exits(0);
    verified.says("After all rounds, Chair goes to Bob.\nThis is not the last round: see vote 4.");
}

#[test]
fn a_chair_is_warned_before_a_tie_is_given_away_or_left_undecided() {
    let network = Network::start();
    let admin = network.person("admin");
    let id = spring(&admin, "--casting-vote");
    admin.line("meetings announce Spring").exits(0);
    let [ann, ben, ..]: [Member; 6] = Member::all(&admin, &id);
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings check-in Spring 1 2 3").exits(0);
    for question in ["--title Flag --by-name", "--title Boat"] {
        admin.line(&format!("meetings ask Spring --motion --by-head {question}")).exits(0);
        ann.line("vote LINK --choice For").exits(0);
        ben.line("vote LINK --choice Against").exits(0);
        admin.line("meetings close-vote Spring").exits(0);
    }
    admin.line("meetings announce-vote Spring").exits(0);
    let casting: Vec<_> = "meetings decide Spring Boat --by casting-vote --carried".split(' ').collect();
    typed(&admin, &casting, &[("[y/N] ", "n\n")]).exits(2).says("may show how members voted").says("nothing was recorded");

    admin.line("meetings ask Spring --title Board --seats 2 --candidate Ada --candidate Bob --candidate Cyd").exits(0);
    ann.line("vote LINK --choice Ada").exits(0);
    admin.line("meetings close-vote Spring").exits(0);
    admin.line("meetings repeat Spring").exits(0).says("To hold a run-off for open seats instead, publish the figures first.");
    admin.line("meetings cancel-vote Spring --reason Slip").exits(0);

    admin.line("meetings ask Spring --title Stewards --by-name --seats 2 --candidate Eve --candidate Fay --candidate Gus").exits(0);
    ann.line("vote LINK --choice Eve").exits(0);
    admin.line("meetings close-vote Spring").exits(0).says("The count is final.");
    admin.line("meetings decide Spring Stewards --by hands --elected Fay").exits(3).says("hold a run-off");
    let from_floor = admin.line("meetings decide Spring --title Steward --by hands --elected Fay").exits(0);
    from_floor.says("`Stewards` still has a seat to fill");
    let closed = admin.line("meetings close Spring").exits(0);
    closed.says("`Flag` is tied, and no casting vote").says("the result of `Board` is not known yet");
}
