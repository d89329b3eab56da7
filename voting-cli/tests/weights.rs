//! Sealed elections whose weights give votes away, and a second choice in a sealed election.

use voting_cluster::testing::http;

use crate::support::Person;
use crate::support::network::Network;

const ROLL_WARNING: &str = "the weights on this roll may reveal how people vote";
const VOTER_WARNING: &str = "your vote may not stay secret";

fn roll(weights: impl IntoIterator<Item = u64>) -> String {
    let lines = weights.into_iter().enumerate().map(|(number, weight)| format!("holder{number:03}@example.org,{weight}\n"));
    format!("email,weight\n{}", lines.collect::<String>())
}

#[test]
fn revealing_weights_warn_everybody_and_hold_the_result_back() {
    let network = Network::start();
    let admin = network.person("admin");
    let holders = Person::at(&network.url);
    let shares = roll([48211, 20533, 9107, 7750, 3318, 1502, 977, 405, 230, 96, 41, 12]);
    let id = admin.draft("Merger", &[]);
    admin.with_stdin(&shares, &["voters", "add", &id, "-"]).exits(0).says(ROLL_WARNING);
    admin.run(&["elections", "publish", &id]).exits(0).says(ROLL_WARNING);
    admin.wait_until(&id, |election| election["sealing"]["ceremony"] == "done");
    admin.open(&id);
    for (number, link) in admin.links(&id).values().enumerate() {
        let choice = if [0, 3, 4, 8, 11].contains(&number) { "Ada" } else { "Bob" };
        holders.run(&["vote", link, "--choice", choice]).exits(0).says(VOTER_WARNING);
    }
    admin.run(&["elections", "close", &id]).exits(0);
    admin.wait_until(&id, |election| election["phase"] == "tallied");
    for hidden in ["results", "bundle"] {
        assert_eq!(http::get(&network.url, &format!("/elections/{id}/{hidden}")).unwrap().json()["code"], "results_hidden");
    }
    let published = admin.run(&["elections", "close", &id]).exits(0);
    published.says("from the totals and the weights how at least one person voted").says("is published").says("is deprecated");

    let open = admin.draft("Dividend", &["--open"]);
    let added = admin.with_stdin(&shares, &["voters", "add", &open, "-"]).exits(0);
    assert!(!added.stderr.contains("warning"), "open ballots have no secret to lose: {added:?}");
}

#[test]
fn common_weights_warn_nobody_and_a_second_choice_is_said_not_to_be_cast() {
    let network = Network::start();
    let admin = network.person("admin");
    let members = Person::at(&network.url);
    let id = admin.draft("Budget", &[]);
    let few = admin.with_stdin(&roll([1, 2, 5]), &["voters", "add", &id, "-"]).exits(0);
    few.says(ROLL_WARNING);
    let many = roll([1, 2, 5].into_iter().cycle().take(150));
    assert!(!admin.with_stdin(&many, &["voters", "add", &id, "-"]).exits(0).stderr.contains("warning"));
    admin.open(&id);
    let links = admin.links(&id);
    for (number, link) in links.values().take(12).enumerate() {
        let cast = members.run(&["vote", link, "--choice", ["Ada", "Bob"][number % 2]]).exits(0);
        assert!(!cast.stderr.contains("warning") && !cast.stdout.contains("not cast"), "{cast:?}");
    }

    let link = links.values().next().unwrap();
    let again = members.run(&["vote", link, "--choice", "Bob"]).exits(0);
    again.says("Your vote was already recorded. The choice that you gave now was not cast");
    assert_eq!(members.json(&["vote", link, "--choice", "Bob"])["choice_not_cast"], true);
    assert!(!members.run(&["vote", link]).exits(0).stdout.contains("not cast"));

    admin.run(&["elections", "close", &id, "--hold-result"]).exits(0);
    admin.wait_until(&id, |election| election["phase"] == "tallied");
    assert_eq!(admin.json(&["elections", "show", &id]).get("discloses"), None);
}
