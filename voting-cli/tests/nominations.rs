//! Nominations, from the call to the checked record.

use crate::support::server::Server;

#[test]
fn a_member_stands_and_the_record_can_be_checked() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let id =
        secretary.json(&["elections", "create", "--title", "Board", "--open", "--nominated"])["id"].as_str().unwrap().to_owned();
    secretary.with_stdin("Member no;Name\n17;Ann Lee\n18;Bo Lind\n", &["voters", "add", &id, "-"]).exits(0);
    assert!(secretary.line("nominations call Board").exits(2).stderr.contains("--deadline"));
    secretary.line("nominations call Board --deadline +14d --supporters 1").exits(0);
    let letters = secretary.json(&["nominations", "letters", "Board"]);
    secretary.run(&["nominations", "propose", letters[0]["url"].as_str().unwrap(), "--text", "I will listen."]).exits(0);
    secretary.run(&["vote", letters[0]["url"].as_str().unwrap(), "--choice", "1"]).exits(3).says("voting has not begun");
    secretary.line("nominations show Board").exits(0).says("nobody admitted yet");
    secretary.line("nominations admit Board Ann").exits(2).says("the nomination's number");
    secretary.line("nominations support Board 7 --for 18").exits(3).says("once its nominee has accepted");

    assert!(secretary.line("nominations admit Board 1").stderr.contains("nomination_incomplete"));
    secretary.line("nominations support Board 1 --for 18").exits(0);
    secretary.line("nominations admit Board 1").exits(0);
    assert!(secretary.line("nominations show Board").exits(0).stdout.contains("Ann Lee"));
    assert!(secretary.run(&["elections", "publish", &id]).stderr.contains("nominations_open"));
    secretary.line("nominations close Board --yes").exits(3).says("--early");
    secretary.line("nominations close Board --early --yes").exits(0);
    secretary.run(&["elections", "publish", &id]).exits(0);

    let file = secretary.path("record.json").display().to_string();
    assert!(secretary.run(&["nominations", "check", &file]).stderr.contains("check the name of the file"));
    secretary.run(&["nominations", "record", "Board", "-o", &file]).exits(0);
    assert!(secretary.run(&["nominations", "check", &file]).exits(0).stdout.contains("supported by Bo Lind (18) on paper"));
    let changed = secretary.write("changed.json", std::fs::read_to_string(&file).unwrap().replace("Bo Lind", "Cy Lind"));
    assert!(secretary.run(&["nominations", "check", &changed]).stderr.contains("not the election's"));

    let seats = secretary.line("elections create --title Council --open --nominated --seats 2").exits(0);
    seats.says("waiting for nominations; 2 seats").says("--max 2").says("voting nominations call");
}
