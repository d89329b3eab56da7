//! A random order of options for each voter, and names that contain joiners.

use crate::support::network::Network;

const TITLE: &str = "Who leads?";
const NAMES: [&str; 8] = ["علی\u{200c}رضا", "Ben", "Cyd", "Dan", "Eva", "Finn", "Gerd", "Hana"];

#[test]
fn each_voter_is_told_the_names_in_an_order_drawn_for_them() {
    let network = Network::start();
    let admin = network.person("admin");
    let candidates = NAMES.iter().flat_map(|name| ["--candidate", name]);
    let create = ["elections", "create", "--title", TITLE, "--open", "--order", "drawn"];
    admin.run(&create.into_iter().chain(candidates).collect::<Vec<_>>()).exits(0).on_stdout("in random order");
    admin.with_stdin("email\nalice@example.com\nbob@example.com\n", &["voters", "import", "-", "--election", TITLE]).exits(0);
    admin.publish_and_open(TITLE);

    let orders = ["alice", "bob"].map(|name| {
        let voter = network.person(name);
        let told = || voter.run(&["vote", TITLE]).exits(2).stderr.lines().last().map(str::to_owned);
        let order = told().unwrap();
        assert!(NAMES.iter().all(|candidate| order.contains(candidate)), "{order}");
        assert_eq!(told().as_ref(), Some(&order), "asked again, in the same order");
        // A number refers to the listed order. A name matches without its joiners, which few keyboards have.
        let choice = if name == "alice" { "1" } else { "علیرضا" };
        voter.run(&["vote", TITLE, "--choice", choice]).exits(0);
        order
    });
    assert_ne!(orders[0], orders[1]);
    admin.run(&["elections", "close", TITLE]).exits(0);
    let result = admin.json(&["elections", "results", TITLE]);
    let first = &result["contests"][0]["options"][0];
    assert_eq!((&first["name"], &first["votes"]), (&NAMES[0].into(), &2.into()), "{result}");
}
