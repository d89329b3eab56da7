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
        said: "2 ballots with 90 votes, 20 of them blank\n\
               Percentages are of the total weight of the roll, cast or not: 100\n\
               quorum reached: 80 % of all votes on the roll (100 in total) are 80, and 90 were cast\n\
               absolute majority reached: 51 votes needed\n",
    },
    Case {
        title: "Budget",
        rules: &[],
        weights: [1, 1, 1],
        votes: [Some("Yes"), Some("No"), None],
        said: "2 ballots\nA tie between Yes and No: the motion has failed.\n",
    },
    Case {
        title: "Statutes",
        rules: &["--majority", "two-thirds", "--quorum", "50"],
        weights: [1, 1, 1],
        votes: [Some("Yes"), None, None],
        said: "1 ballot\nquorum missed: 50 % of 3 voters are 2, and 1 has voted\nThe quorum was not reached: nothing is decided.\n",
    },
    Case {
        title: "Shed",
        rules: &["--ties", "lot"],
        weights: [5, 5, 1],
        votes: [Some("Yes"), Some("No"), None],
        said: "2 ballots with 10 votes\nPercentages are of the total weight of the ballots that are not blank: 10\n",
    },
];

#[test]
fn a_server_and_a_bundle_say_alike_what_decided() {
    let network = Network::start();
    let person = |name: &str| network.person(&format!("{name}@example.com"), &format!("{name}pass"));
    let (admin, voters) = (person("admin"), ["alice", "bob", "carol"].map(person));
    for case in &CASES {
        hold(case, &admin, &voters);
        let result = admin.run(&["elections", "results", case.title]).exits(0).stdout;
        let bundle = admin.path(case.title).display().to_string();
        admin.run(&["export", case.title, "-o", &bundle]).exits(0);
        let verified = admin.run(&["verify", &bundle]).exits(0).stdout;
        for told in [&result, &verified] {
            assert!(told.contains(&format!("\n{}", case.said)), "{}:\n{told}", case.title);
        }
        assert_eq!(result.contains("by lot between"), case.title == "Shed", "{result}");
        assert_eq!(verified.contains("by lot between"), case.title == "Shed", "{verified}");
    }
}

fn hold(case: &Case, admin: &Person, voters: &[Person; 3]) {
    let create = ["elections", "create", "--open", "--title", case.title, "--candidate", "Yes", "--candidate", "No"];
    admin.run(&[&create[..], case.rules].concat()).exits(0);
    let [alice, bob, carol] = case.weights;
    let roll = format!("email,weight\nalice@example.com,{alice}\nbob@example.com,{bob}\ncarol@example.com,{carol}\n");
    admin.with_stdin(&roll, &["voters", "import", "-", "--election", case.title]).exits(0);
    admin.run(&["elections", "publish", case.title]).exits(0);
    admin.run(&["elections", "open", case.title]).exits(0);
    for (voter, vote) in voters.iter().zip(case.votes) {
        match vote {
            Some("blank") => voter.run(&["vote", case.title, "--blank"]).exits(0),
            Some(choice) => voter.run(&["vote", case.title, "--choice", choice]).exits(0),
            None => continue,
        };
    }
    admin.run(&["elections", "close", case.title]).exits(0);
}
