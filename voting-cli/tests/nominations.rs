//! Nominations, from the call to the checked record.

use crate::support::Person;
use crate::support::server::Server;
use crate::support::terminal::typed;

#[test]
fn a_member_stands_and_the_record_can_be_checked() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let id =
        secretary.json(&["elections", "create", "--title", "Board", "--open", "--nominated"])["id"].as_str().unwrap().to_owned();
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n18;Bo Lind\n", &["voters", "add", &id, "-"]).exits(0);
    secretary.line("nominations call Board").exits(2).on_stderr("--closes");
    secretary.line("nominations call Board --closes +14d --supporters 1").exits(0);
    let letters = secretary.json(&["nominations", "letters", "Board"]);
    secretary.run(&["nominations", "propose", letters[0]["url"].as_str().unwrap(), "--text", "I will listen."]).exits(0);
    secretary.run(&["vote", letters[0]["url"].as_str().unwrap(), "--choice", "1"]).exits(3).says("voting has not begun");
    secretary.line("nominations show Board").exits(0).says("nobody admitted yet");
    secretary.line("nominations admit Board Ann").exits(2).says("the nomination's number");
    secretary.line("nominations support Board 7 --for 18").exits(3).says("once its nominee has accepted");

    secretary.line("nominations admit Board 1").on_stderr("nomination_incomplete");
    secretary.line("nominations support Board 1 --for 18").exits(0);
    secretary.line("nominations admit Board 1").exits(0);
    secretary.line("nominations show Board").exits(0).on_stdout("Ann Lee");
    secretary.run(&["elections", "publish", &id]).on_stderr("nominations_open");
    secretary.line("nominations close Board --yes").exits(3).says("--early");
    secretary.line("nominations close Board --early --yes").exits(0);
    secretary.run(&["elections", "publish", &id]).exits(0);

    let file = secretary.path("record.json").display().to_string();
    secretary.run(&["nominations", "check", &file]).on_stderr("check the name of the file");
    secretary.run(&["nominations", "record", "Board", "-o", &file]).exits(0);
    secretary.run(&["nominations", "check", &file]).exits(0).on_stdout("supported by Bo Lind (18) on paper");
    let changed = secretary.write("changed.json", std::fs::read_to_string(&file).unwrap().replace("Bo Lind", "Cy Lind"));
    secretary.run(&["nominations", "check", &changed]).on_stderr("not the election's");

    let seats = secretary.line("elections create --title Council --open --nominated --seats 2").exits(0);
    seats.says("waiting for nominations; 2 seats").says("--max 2").says("voting nominations call");
}

/// Sets up the meeting `Spring`, whose nominations for `Chair` have closed with these members.
fn nominate_for_chair(secretary: &Person, members: &[u32]) {
    secretary.line("meetings create --title Spring").exits(0);
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n18;Bo Lind\n19;Cy Lund\n", &["voters", "add", "Spring", "-"]).exits(0);
    secretary.line("meetings ask Spring --later --by-name --title Chair --nominated").exits(0);
    secretary.line("nominations call Spring --closes +14d").exits(0);
    for (number, member) in (1..).zip(members) {
        secretary.line(&format!("nominations propose Spring --voter {member}")).exits(0);
        secretary.line(&format!("nominations accept Spring {number} --on-paper")).exits(0);
        secretary.line(&format!("nominations admit Spring {number}")).exits(0);
    }
    secretary.line("nominations close Spring --early --yes").exits(0);
}

#[test]
fn a_chair_is_warned_of_a_nominee_who_has_left_the_roll_since_the_close() {
    const WARNING: &str = "Ann Lee was nominated, but is no longer on the roll";
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    nominate_for_chair(&secretary, &[17, 18]);
    secretary.line("voters remove Spring 17").exits(0);

    secretary.line("meetings announce Spring").exits(0).on_stderr(WARNING);
    secretary.line("meetings open Spring").exits(0);
    secretary.line("meetings check-in Spring 18 19").exits(0);
    let decide = ["meetings", "decide", "Spring", "Chair", "--by", "hands", "--elected", "Ann Lee"];
    typed(&secretary, &decide, &[("[y/N] ", "n\n")]).exits(2).says(WARNING).says("nothing was recorded");
    secretary.line("meetings open-vote Spring Chair").exits(0).on_stderr(WARNING);
    secretary.line("meetings cancel-vote Spring Chair --reason Wifi --yes").exits(0);
    secretary.run(&decide).exits(0).on_stderr(WARNING);
}

#[test]
fn a_sole_nominee_who_has_left_the_roll_is_not_declared_elected_without_a_warning() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    nominate_for_chair(&secretary, &[17]);
    for step in ["voters remove Spring 17", "meetings announce Spring", "meetings open Spring", "meetings check-in Spring 18 19"] {
        secretary.line(step).exits(0);
    }
    let decided = secretary.line("meetings decide Spring Chair --by unopposed").exits(0);
    decided.on_stderr("Ann Lee was nominated, but is no longer on the roll");
}

#[test]
fn a_secretary_is_warned_of_labels_that_are_not_those_which_the_nominees_agreed_to() {
    const UNSEEN: &str = "Bo Lind was not asked about the label “gender=woman”";
    const LOST: &str = "Ann Lee stands for the seat reserved for “gender=woman”, but does not have that label";
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let question = "title = 'Seats'\nnominated = true\nrules.limits = [{ label = 'gender', value = 'woman', at_least = 1 }]";
    let file = secretary.write("board.toml", format!("title = 'Board'\n[[contests]]\n{question}"));
    secretary.run(&["elections", "apply", &file]).exits(0);
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n18;Bo Lind\n", &["voters", "add", "Board", "-"]).exits(0);
    secretary.line("nominations call Board --closes +14d").exits(0);
    for (number, member, seat) in [(1, 17, "--stands-for gender=woman"), (2, 18, "--no-reserved-seat")] {
        secretary.line(&format!("nominations propose Board --voter {member}")).exits(0);
        secretary.line(&format!("nominations accept Board {number} --on-paper {seat}")).exits(0);
        secretary.line(&format!("nominations admit Board {number}")).exits(0);
    }
    secretary.line("nominations close Board --early --yes").exits(0);
    assert!(secretary.json(&["elections", "show", "Board"]).get("differences").is_none());

    let file = secretary.path("closed.toml").display().to_string();
    secretary.run(&["elections", "draft", "Board", "-o", &file]).exits(0);
    let text = std::fs::read_to_string(&file).unwrap();
    let (options, labels) = text.rsplit_once("Ann Lee").unwrap();
    secretary.write("closed.toml", format!("{options}Bo Lind{labels}"));
    secretary.run(&["elections", "apply", &file]).exits(0).on_stderr(UNSEEN).on_stderr(LOST);
    secretary.line("elections announce Board").exits(0).on_stderr(UNSEEN).on_stderr(LOST);
}

#[test]
fn an_announced_meeting_publishes_no_reserved_seat_without_the_nominees_consent() {
    const ASK: &str = "meetings ask Spring --later --by-name --title Seats --at-least gender:woman=1";
    const UNSEEN: &str = "Bo Lind was not asked about the label “gender=woman”";
    const LOST: &str = "Ann Lee stands for the seat reserved for “gender=woman”, but does not have that label";
    const REFUSED: &str = "without the consent of Bo Lind (gender=woman)";
    let server = Server::start("");
    let chair = server.administrator("chair@example.org");
    chair.line("meetings create --title Spring").exits(0);
    chair.with_stdin("Member no;Name\n17;Ann Lee\n18;Bo Lind\n19;Cy Lund\n", &["voters", "add", "Spring", "-"]).exits(0);
    chair.line(&format!("{ASK} --nominated")).exits(0);
    chair.line("nominations call Spring --closes +14d").exits(0);
    for (number, member, seat) in [(1, 17, "--stands-for gender=woman"), (2, 18, "--no-reserved-seat")] {
        chair.line(&format!("nominations propose Spring --voter {member}")).exits(0);
        chair.line(&format!("nominations accept Spring {number} --on-paper {seat}")).exits(0);
        chair.line(&format!("nominations admit Spring {number}")).exits(0);
    }
    let ask = |[ann, bo]: [&str; 2], name: &str, more: &str| {
        let labels = chair.write("labels.csv", format!("name,gender\nAnn Lee,{ann}\n{name},{bo}\n"));
        let mut args: Vec<&str> = ASK.split(' ').chain(more.split_whitespace()).collect();
        args.extend(["--candidate", "Ann Lee", "--candidate", name, "--labels", &labels]);
        chair.run(&args)
    };
    let (agreed, swapped) = (["woman", ""], ["", "woman"]);

    ask(swapped, "Bo Lind", "--replace Seats").exits(0).on_stderr(UNSEEN).on_stderr(LOST);
    assert!(!ask(agreed, "Bo Lind", "--replace Seats").exits(0).stderr.contains("gender=woman"));
    chair.line("meetings announce Spring").exits(0);
    ask(swapped, "Bo Lind", "--replace Seats").exits(3).on_stderr(REFUSED).on_stderr("--labels-agreed");
    chair.line("nominations close Spring --early --yes").exits(0);
    ask(swapped, "Bo Lind", "--replace Seats").exits(3).on_stderr(REFUSED);
    ask(swapped, "Bo Lindh", "--replace Seats").exits(3).on_stderr("Bo Lindh (gender=woman)");
    let renamed = chair.write("renamed.csv", "name,gender\nAnn Lee,\nBo Lindh,woman\n");
    let retitled = ASK.replace("--title Seats", "--title Board --replace Seats");
    let mut args: Vec<&str> = retitled.split(' ').collect();
    args.extend(["--labels", &renamed, "--candidate", "Ann Lee", "--candidate", "Bo Lindh"]);
    chair.run(&args).exits(3).on_stderr("Bo Lindh (gender=woman)");
    let labels = chair.write("both.csv", "name,gender\nAnn Lee,man\nBo Lind,woman\n");
    let other_rule = ASK.replace("--at-least gender:woman=1", "--at-most gender=1 --replace Seats --labels");
    let mut args: Vec<&str> = other_rule.split(' ').collect();
    args.extend([&labels, "--candidate", "Ann Lee", "--candidate", "Bo Lind"]);
    chair.run(&args).exits(3).on_stderr(REFUSED);
    let vote = chair.json(&["meetings", "show", "Spring"])["votes"][0]["id"].as_str().unwrap().to_owned();
    assert!(chair.json(&["elections", "show", &vote]).get("differences").is_none());

    chair.line("meetings cancel-vote Spring Seats --reason Again --yes").exits(0);
    ask(swapped, "Bo Lind", "").exits(3).on_stderr(REFUSED);
    ask(swapped, "Bo Lind", "--labels-agreed").exits(0).on_stderr(UNSEEN);
    ask(["woman", "woman"], "Bo Lind", "--replace 2").exits(0);
    chair.line("meetings open Spring").exits(0).on_stderr(UNSEEN);
}

#[test]
fn nobody_supports_or_admits_a_wording_that_has_changed_since_they_read_it() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    secretary.line("elections create --title Board --open --nominated").exits(0);
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n18;Bo Lind\n", &["voters", "add", "Board", "-"]).exits(0);
    secretary.line("nominations call Board --closes +14d --motions true --supporters 2").exits(0);
    let letters = secretary.json(&["nominations", "letters", "Board"]);
    let as_member = |place: usize| {
        let person = Person::at(&crate::support::nobody());
        let link = letters[place]["url"].as_str().unwrap().to_owned();
        move |command: &str, rest: &[&str]| person.run(&[&["nominations", command, link.as_str()][..], rest].concat())
    };
    let ann = as_member(0);
    let bo = as_member(1);
    ann("propose", &["--motion", "Dues", "--text", "They rise to 60."]).exits(0);
    bo("show", &["1"]).exits(0).says("to 60.");
    bo("support", &["1"]).exits(0);
    secretary.line("nominations show Board 1").exits(0).says("to 60.");

    ann("edit", &["1", "--text", "They rise to 600."]).exits(0).says("warning: it has lost 1 supporter");
    bo("support", &["1"]).exits(3).says("voting nominations show ELECTION 1");
    bo("show", &["1"]).exits(0).says("to 600.");
    bo("support", &["1"]).exits(0);

    // The table does not show the wording.
    secretary.line("nominations show Board").exits(0);
    secretary.line("nominations admit Board 1").exits(3).says("has changed");
    secretary.line("nominations show Board 1").exits(0).says("to 600.");
    secretary.line("nominations admit Board 1").exits(0);

    // Whoever has never looked decides on it as it is, even with a token that may not look.
    ann("propose", &["--motion", "Boat", "--text", "We buy one"]).exits(0);
    secretary.run(&["nominations", "edit", "Board", "2", "--text", "We buy one."]).exits(0);
    ann("edit", &["2", "--text", "We buy two."]).exits(0);
    secretary.line("nominations refuse Board 2 --reason Dear").exits(0).says("now reads: We buy two.");
    let token = secretary.line("tokens create Script --scope drafts").exits(0).stdout;
    let program = Person::at(&server.url).with_env("VOTING_TOKEN", token.trim());
    program.line("nominations refuse Board 2 --reason Costly").exits(0);
}
