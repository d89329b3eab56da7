//! Practising on the command line.

use crate::support::server::Server;

#[test]
fn a_practice_starts_goes_on_and_ends() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    secretary.run(&["elections", "create", "--title", "Board", "--candidate", "Ada", "--candidate", "Bob"]).exits(0);
    secretary.run(&["elections", "practise", "Board", "--voters", "3"]).exits(3).says("4 to 60");

    let told = secretary.run(&["elections", "practice", "Board", "--voters", "4"]).exits(0).stdout;
    assert!(["PRACTICE: Board", "/app/practice#", "Alex Example"].iter().all(|part| told.contains(part)), "{told}");
    let simulated = secretary.json(&["elections", "practise", "Board", "--simulate"]);
    assert!(simulated["is_simulating"] == true && told.contains(simulated["voter_link"].as_str().unwrap()), "{simulated}");
    secretary.run(&["elections", "practise", "Board", "--end"]).exits(0);

    secretary.run(&["meetings", "create", "--title", "Assembly"]).exits(0);
    assert_eq!(secretary.json(&["meetings", "practise", "Assembly", "--voters", "4"])["is_meeting"], true);
    server.stop();
}
