//! Members-only elections on the command line.

use crate::support::Person;
use crate::support::server::Server;

#[test]
fn a_trustee_follows_the_ceremony_with_their_key_or_the_viewing_link() {
    let server = Server::start("");
    let (secretary, ann) = (server.administrator("secretary@example.org"), Person::at(&server.url));
    let [own, other, strangers] = ["ann.key", "ben.key", "stranger.key"].map(|name| ann.path(name).display().to_string());
    let public = |file: &str| ann.json(&["trustee", "keygen", file])["public_key"].as_str().unwrap().to_owned();
    let (first, second) = (format!("Ann={}", public(&own)), format!("Ben={}", public(&other)));
    public(&strangers);
    let create = ["elections", "create", "--title", "Board", "--candidate", "Ada", "--candidate", "Bob", "--members-only"];
    secretary.run(&[&create[..], &["--trustee", &first, "--trustee", &second]].concat()).exits(0);
    let voters = "email\nalice@example.org\nbob@example.org\ncarol@example.org\n";
    secretary.with_stdin(voters, &["voters", "import", "-", "--election", "Board"]).exits(0);
    secretary.run(&["elections", "publish", "Board", "--wait", "0"]).exits(0);
    secretary.run(&["elections", "visibility", "Board"]).exits(0).on_stderr("you cannot take it back");
    let hidden = secretary.json(&["elections", "visibility", "Board"]);
    let (id, link) = (hidden["election"].as_str().unwrap(), hidden["link"].as_str().unwrap());

    assert_eq!(ann.json(&["trustee", "status", id, "--key", &own])["title"], "Board");
    assert_eq!(ann.json(&["trustee", "status", link])["title"], "Board");
    ann.run(&["trustee", "status", id]).exits(3);
    ann.run(&["trustee", "status", id, "--key", &strangers]).exits(3);
}
