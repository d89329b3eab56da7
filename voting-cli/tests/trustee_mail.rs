//! Sets trustees' addresses on the command line.

use crate::support::server::Server;

#[test]
fn an_organiser_gives_and_removes_addresses() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let create = ["elections", "create", "--title", "Board", "--candidate", "Ada", "--candidate", "Bob"];
    secretary.run(&[&create[..], &["--trustee", "Ann Lee", "--trustee", "Ben Ott"]].concat()).exits(0);
    let run = |options: &[&str]| secretary.run(&[&["mail", "trustees", "Board"], options].concat());

    let set =
        run(&["--address", "Ann Lee=ann@example.org", "--address", "Ben Ott=ben@example.org", "--language", "es"]).exits(0).stdout;
    for told in ["ann@example.org", "create their key", "/app/trustee/", "No mail server is set up"] {
        assert!(set.contains(told), "{told} in {set}");
    }
    let shown = run(&["--address", "Ben Ott=", "--output", "json"]).exits(0).json();
    assert_eq!((shown["trustees"][0]["language"].as_str(), shown["trustees"][1].get("email")), (Some("es"), None));
    run(&["--address", "ann@example.org"]).exits(2).on_stderr("Ann Lee=ann@example.org");
    run(&["--again", "Ann"]).exits(3).on_stderr("they are Ann Lee, Ben Ott");
}
