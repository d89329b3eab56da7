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

    assert!(secretary.line("nominations admit Board 1").stderr.contains("nomination_incomplete"));
    secretary.line("nominations support Board 1 --for 18").exits(0);
    secretary.line("nominations admit Board 1").exits(0);
    assert!(secretary.line("nominations show Board").exits(0).stdout.contains("Ann Lee"));
    assert!(secretary.run(&["elections", "publish", &id]).stderr.contains("nominations_open"));
    secretary.line("nominations close Board --early --yes").exits(0);
    secretary.run(&["elections", "publish", &id]).exits(0);

    let file = secretary.path("record.json").display().to_string();
    secretary.run(&["nominations", "record", "Board", "-o", &file]).exits(0);
    assert!(secretary.run(&["nominations", "check", &file]).exits(0).stdout.contains("supported by Bo Lind (18) on paper"));
    let changed = secretary.write("changed.json", std::fs::read_to_string(&file).unwrap().replace("Bo Lind", "Cy Lind"));
    assert!(secretary.run(&["nominations", "check", &changed]).stderr.contains("not the election's"));
}
