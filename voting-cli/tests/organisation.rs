//! The organisation's details on the command line.

use crate::support::server::Server;

const LOGO: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../voting-gateway/tests/photos/transparent.png");

#[test]
fn only_the_given_details_change_and_they_survive_a_crash() {
    let server = Server::start("");
    let admin = server.administrator("secretary@example.org");
    let set = |options: &[&str]| admin.run(&[&["organisation", "set"], options].concat());
    admin.run(&["organisation", "show"]).exits(0).on_stdout("Nothing is set yet");
    set(&[]).exits(2);
    set(&["--name", "Rowing Club", "--phone", "01632 960123", "--address", "1 Quay", "--address", "Thornbury"]).exits(0);
    set(&["--phone", "", "--logo", LOGO]).exits(0);
    set(&["--name", "Other", "--colour", "red"]).exits(3).says("#rrggbb");
    set(&["--name", "Other", "--logo", "missing.png"]).says("missing.png");

    let _server = server.kill_and_restart();
    let shown = admin.run(&["organisation", "show"]).exits(0).stdout;
    assert!(["Rowing Club", "1 Quay, Thornbury", "pixels"].iter().all(|part| shown.contains(part)), "{shown}");
    assert!(!shown.contains("phone"), "{shown}");
    assert!(admin.json(&["organisation", "set", "--no-logo"])["logo"].is_null());
}
