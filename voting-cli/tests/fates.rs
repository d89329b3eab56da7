//! A member whose ballot is replaced with their own link is told so by every check.

use serde_json::json;

use crate::support::Person;
use crate::support::server::Server;

#[test]
fn every_check_tells_a_member_that_another_device_has_replaced_their_ballot() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let create = "elections create --title Board --open --candidate Ada --candidate Bob --revote last-counts --output json";
    let id = secretary.line(create).exits(0).json()["id"].as_str().unwrap().to_owned();
    secretary.with_stdin("Member no;Name\n1;Ann Lee\n2;Ben Ott\n", &["voters", "add", &id, "-"]).exits(0);
    secretary.line("elections announce Board").exits(0);
    secretary.line("elections open Board").exits(0);
    let links = secretary.links(&id);
    let [ann, ben, intruder] = [(); 3].map(|()| Person::at(&secretary.url));
    ann.run(&["vote", &links["1"], "--choice", "Ada"]).exits(0);
    ann.line("receipt verify").exits(0).says("the ballot is recorded").says("yes, according to the server");
    ben.run(&["vote", &links["2"], "--choice", "Ada"]).exits(0);
    ben.run(&["vote", &links["2"], "--choice", "Bob"]).exits(0);
    intruder.run(&["vote", &links["1"], "--choice", "Bob"]).exits(0);

    let replaced = "a later ballot from another device has replaced it";
    ann.line("receipt verify").exits(0).says("was recorded, but does not count").says(replaced).says("if that was not you");
    ann.line("receipt show").exits(0).says(replaced);
    ann.run(&["vote", &links["1"]]).exits(0).says("already recorded, but it does not count").says(replaced);
    ann.line("receipt verify --offline").exits(0).says("The receipt is valid").says("not checked: a receipt cannot show");
    let own = ben.line("receipt show --output json").exits(0);
    assert!(!own.stderr.contains("warning"), "{own:?}");
    let own = own.json();
    assert_eq!(json!([own[0]["fate"], own[1]["fate"]]), json!(["replaced", "counts"]));

    secretary.line("elections close Board").exits(0);
    let count = "Number of voters whose ballot was replaced from another device: 1.";
    secretary.line("elections results Board").exits(0).says(count);
    let bundle = secretary.export(&id);
    ann.run(&["verify", &bundle]).exits(0).says(count).says(&format!("is in the bundle, but does not count: {replaced}"));
    let verified = ben.run(&["verify", &bundle]).exits(0).says("a later ballot from the same device has replaced it");
    assert!(!verified.stderr.contains("warning"), "{verified:?}");
}
