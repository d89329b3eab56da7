//! Results for assemblies: majorities and turnout quorums, by voters or by weight.

use crate::support::Person;
use crate::support::network::Network;

struct Case {
    title: &'static str,
    rules: &'static [&'static str],
    /// The weights of Alice, Bob and Carol.
    weights: [u64; 3],
    /// Their choices; `None` for an absent voter.
    votes: [Option<&'static str>; 3],
    /// The text expected below the options' totals.
    said: &'static str,
}

const CASES: [Case; 4] = [
    Case {
        title: "Merger",
        rules: &["--majority", "absolute", "--quorum", "80", "--quorum-of", "weight"],
        weights: [70, 20, 10],
        votes: [Some("Yes"), Some("blank"), None],
        said: "Rule: More than half of the votes of everyone entitled to vote\nBallots: 2 (votes: 90)\nBlank: 20\n\
               Base for percentages: 100\nQuorum: met (votes: 90, needed: 80) · at least 80% of the votes of those entitled\n\
               Majority needed: 51\n",
    },
    Case {
        title: "Budget",
        rules: &[],
        weights: [1, 1, 1],
        votes: [Some("Yes"), Some("No"), None],
        said: "Ballots: 2\nYes and No were tied. The rules allow no lot, so the count ended there.\n\
               The motion fails, because the vote is tied.\n",
    },
    Case {
        title: "Statutes",
        rules: &["--majority", "two-thirds", "--quorum", "50"],
        weights: [1, 1, 1],
        votes: [Some("Yes"), None, None],
        said: "Ballots: 1\nQuorum: not met (members: 1, needed: 2) · at least 50% of those entitled\n\
               Nothing is decided, because the quorum was not met.\n",
    },
    Case {
        title: "Shed",
        rules: &["--ties", "lot"],
        weights: [5, 5, 1],
        votes: [Some("Yes"), Some("No"), None],
        said: "Ballots: 2 (votes: 10)\nBase for percentages: 10\n",
    },
];

#[test]
fn a_server_and_a_bundle_say_alike_what_decided() {
    let network = Network::start();
    let admin = network.person("admin");
    let voters = ["alice", "bob", "carol"].map(|name| network.person(name));
    for case in &CASES {
        hold(case, &admin, &voters);
        let result = admin.run(&["elections", "results", case.title]).exits(0).stdout;
        let bundle = admin.export(case.title);
        let verified = admin.run(&["verify", &bundle]).exits(0).stdout;
        for told in [&result, &verified] {
            assert!(told.contains(&format!("\n{}", case.said)), "{}:\n{told}", case.title);
        }
        assert_eq!(result.contains("Placed first by lot"), case.title == "Shed", "{result}");
        assert_eq!(verified.contains("Placed first by lot"), case.title == "Shed", "{verified}");
    }
}

fn hold(case: &Case, admin: &Person, voters: &[Person; 3]) {
    let create = ["elections", "create", "--open", "--title", case.title, "--candidate", "Yes", "--candidate", "No"];
    admin.run(&[&create[..], case.rules].concat()).exits(0);
    let [alice, bob, carol] = case.weights;
    let roll = format!("email,weight\nalice@example.com,{alice}\nbob@example.com,{bob}\ncarol@example.com,{carol}\n");
    admin.with_stdin(&roll, &["voters", "import", "-", "--election", case.title]).exits(0);
    admin.publish_and_open(case.title);
    for (voter, vote) in voters.iter().zip(case.votes) {
        match vote {
            Some("blank") => voter.run(&["vote", case.title, "--blank"]).exits(0),
            Some(choice) => voter.run(&["vote", case.title, "--choice", choice]).exits(0),
            None => continue,
        };
    }
    admin.run(&["elections", "close", case.title]).exits(0);
}
