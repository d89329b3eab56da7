//! Every count method from the ballot to a verified bundle, through four authorities.

use serde_json::Value;
use voting_core::election::{BallotForm, CountMethodId};

use crate::support::network::Network;
use crate::support::{Person, nobody};

/// Opens an election of four candidates that alice, bob and carol may vote in; carol's ballot weighs three.
fn open(admin: &Person, method: CountMethodId, seats: &str, more: &[&str]) -> String {
    let title = format!("By {method}");
    let mut create = vec!["elections", "create", "--title", &title, "--open", "--method", method.as_str(), "--seats", seats];
    create.extend(["--candidate", "Ada", "--candidate", "Bob", "--candidate", "Cyd", "--candidate", "Dot"]);
    let id = admin.json(&[&create, more].concat())["id"].as_str().unwrap().to_owned();
    let roll = "email,weight\nalice@example.com,1\nbob@example.com,1\ncarol@example.com,3\n";
    admin.with_stdin(roll, &["voters", "import", "-", "--election", &id]).exits(0);
    admin.publish_and_open(&id);
    id
}

fn voters(network: &Network) -> [Person; 3] {
    ["alice", "bob", "carol"].map(|name| network.person(name))
}

/// Casts three ballots in the given form: Ada over Bob, Bob over Ada, and Cyd over Bob with weight three.
fn cast(voters: &[Person; 3], id: &str, form: BallotForm) {
    let said: [&[&str]; 3] = match form {
        BallotForm::Marks => [&["--choice", "Ada"], &["--choice", "Bob"], &["--choice", "Cyd"]],
        BallotForm::Ranking => {
            [&["--rank", "Ada", "--rank", "Bob"], &["--rank", "Bob", "--rank", "Ada"], &["--rank", "Cyd", "--rank", "Bob"]]
        }
        BallotForm::Scores => {
            [&["--score", "Ada=5", "--score", "Bob=4"], &["--score", "Bob=5"], &["--score", "Cyd=3", "--score", "Bob=2"]]
        }
    };
    for (voter, said) in voters.iter().zip(said) {
        voter.json(&[&["vote", id], said].concat());
    }
}

fn elected(result: &Value) -> Vec<(&str, u64)> {
    let options = result["contests"][0]["options"].as_array().unwrap().iter();
    let line = |option: &'_ Value| option["elected"].as_bool().unwrap();
    options
        .filter(|option| line(option))
        .map(|option| (option["name"].as_str().unwrap(), option["seats"].as_u64().unwrap()))
        .collect()
}

#[test]
fn every_method_counts_from_the_ballot_to_a_verified_bundle() {
    let network = Network::start();
    let admin = network.person("admin");
    let voters = voters(&network);
    let offline = Person::at(&nobody());
    for method in CountMethodId::ALL {
        let lists = method.is_list_method();
        let id = open(&admin, method, if lists { "4" } else { "1" }, &[]);
        cast(&voters, &id, method.form());
        assert_eq!(admin.json(&["elections", "close", &id])["phase"], "published");
        let result = Person::at(&network.url).json(&["elections", "results", &id]);
        assert_eq!((&result["final"], &result["contests"][0]["weight"]), (&Value::Bool(true), &5.into()), "{method}");
        let expected: &[(&str, u64)] = match method {
            CountMethodId::Score => &[("Bob", 1)], // 4 + 5 + 3 · 2 against 3 · 3
            CountMethodId::SainteLague => &[("Cyd", 2), ("Ada", 1), ("Bob", 1)],
            CountMethodId::Borda => &[("Bob", 1)], // 2 + 3 + 3 · 2 = 11 against 3 · 3 + 1
            _ => &[("Cyd", 1)],                    // three of five
        };
        if method == CountMethodId::Dhondt {
            // The quotients are 3, 3/2 and three times 1. Cyd wins that tie by the larger total; Ada and Bob draw lots for the
            // last seat.
            assert_eq!((elected(&result)[0], elected(&result)[1].1), (("Cyd", 3), 1));
            assert_eq!(result["contests"][0]["ties"][0]["options"], serde_json::json!([0, 1]));
            assert_eq!(result["contests"][0]["ties"][1]["by"], "more-votes");
        } else {
            // Lists with equal numbers of seats are ordered by lot.
            let elected = elected(&result);
            assert!(elected.len() == expected.len() && expected.iter().all(|line| elected.contains(line)), "{method}: {elected:?}");
        }
        let text = admin.run(&["elections", "results", &id]).exits(0).stdout;
        assert!(text.contains(if lists { "seats" } else { "elected" }), "{text}");

        let bundle = admin.export(&id);
        let report = offline.json(&["verify", &bundle, "--genesis", &network.genesis]);
        assert_eq!(report["summary"]["report"]["contests"][0]["method"], method.as_str());

        // Exported ballots give the same result, except that a different lot draws D'Hondt's last seat.
        for format in ["blt", "csv"].into_iter().skip(usize::from(method == CountMethodId::Score)) {
            let ballots = admin.path(&format!("{method}.{format}")).display().to_string();
            assert_eq!(admin.json(&["export", &id, "--format", format, "-o", &ballots])["ballots"], 3);
            let counted = offline.json(&["count", &ballots, "--method", method.as_str(), "--seats", if lists { "4" } else { "1" }]);
            let elected: Vec<&str> = counted["elected"].as_array().unwrap().iter().map(|name| name.as_str().unwrap()).collect();
            let same = elected.len() == expected.len() && expected.iter().all(|(name, _)| elected.contains(name));
            assert!(same || method == CountMethodId::Dhondt, "{method} as {format}: {elected:?}");
        }
    }

    // Ballots can also be imported from a pipe.
    let chair = admin.with_stdin("2:Ada>Bob\n1:Bob\n", &["import", "-", "--title", "Chair", "--output", "json"]).exits(0).json();
    assert_eq!((&chair["ballots"], &chair["title"]), (&3.into(), &"Chair".into()), "{chair:#}");
}

#[test]
fn the_command_that_an_export_prints_elects_the_certified_winners() {
    let network = Network::start();
    let admin = network.person("admin");
    let voters = voters(&network);
    let offline = Person::at(&nobody());
    let recount = |id: &str, said: [&[&str]; 3], winners: &[&str]| {
        for (voter, said) in voters.iter().zip(said) {
            voter.json(&[&["vote", id], said].concat());
        }
        admin.json(&["elections", "close", id]);
        for format in ["csv", "blt"] {
            let ballots = admin.path(&format!("{id}.{format}")).display().to_string();
            let exported = admin.json(&["export", id, "--format", format, "-o", &ballots]);
            let again = exported["command"].as_str().unwrap();
            let words: Vec<&str> = again.split(' ').skip(1).map(|word| word.trim_matches('\'')).collect();
            assert_eq!(offline.json(&words)["elected"], serde_json::json!(winners), "{again}");
        }
    };
    let two_marks = open(&admin, CountMethodId::Plurality, "2", &["--max", "2"]);
    recount(&two_marks, [&["--choice", "Cyd"], &["--choice", "Ada"], &["--choice", "Ada", "--choice", "Bob"]], &["Ada", "Bob"]);
    let write_in = open(&admin, CountMethodId::InstantRunoff, "1", &["--candidate", "Write-in"]);
    recount(&write_in, [&["--rank", "Ada"], &["--rank", "Ada"], &["--rank", "Write-in"]], &["Write-in"]);
    let odd_names = open(&admin, CountMethodId::Plurality, "1", &["--candidate", "Absent", "--candidate", "Other"]);
    recount(&odd_names, [&["--choice", "Ada"], &["--choice", "Other"], &["--choice", "Absent"]], &["Absent"]);
}

#[test]
fn an_election_goes_by_its_settings_and_its_ballots_are_counted_by_them_elsewhere() {
    let network = Network::start();
    let (admin, [alice, bob, _]) = (network.person("admin"), voters(&network));
    let offline = Person::at(&nobody());
    let held = |more: &[&str], method, said: [&[&str]; 2]| {
        let id = open(&admin, method, "1", more);
        let rules = alice.run(&["elections", "show", &id]).exits(0).stdout;
        [&alice, &bob].into_iter().zip(said).for_each(|(voter, said)| drop(voter.json(&[&["vote", &id], said].concat())));
        admin.json(&["elections", "close", &id]);
        let result = admin.json(&["elections", "results", &id]);
        let bundle = admin.export(&id);
        offline.json(&["verify", &bundle, "--genesis", &network.genesis]);
        let ballots = admin.path(&format!("{id}.csv")).display().to_string();
        let again = admin.json(&["export", &id, "--format", "csv", "-o", &ballots])["command"].as_str().unwrap().to_owned();
        let words: Vec<&str> = again.split(' ').skip(1).map(|word| word.trim_matches('\'')).collect();
        let counted = offline.json(&words);
        assert_eq!(
            counted["elected"],
            serde_json::json!(elected(&result).iter().map(|(name, _)| name).collect::<Vec<_>>()),
            "{again}"
        );
        (elected(&result)[0].0.to_owned(), result["contests"][0]["ties"].clone(), rules, again)
    };
    let order: &[&str] = &["--tie-order", "Dot,Bob,Ada,Cyd"];
    for method in CountMethodId::ALL {
        let said: [&[&str]; 2] = match method.form() {
            BallotForm::Marks => [&["--choice", "Ada"], &["--choice", "Bob"]],
            BallotForm::Scores => [&["--score", "Ada=5"], &["--score", "Bob=5"]],
            BallotForm::Ranking => [&["--rank", "Ada"], &["--rank", "Bob"]],
        };
        let (winner, ties, rules, _) = held(order, method, said);
        let by: Vec<&str> = ties.as_array().unwrap().iter().map(|tie| tie["by"].as_str().unwrap()).collect();
        // In a tie for exclusion, the first candidate in the order is excluded.
        let excluded = [CountMethodId::InstantRunoff, CountMethodId::ScottishStv, CountMethodId::WigmStv, CountMethodId::MeekStv];
        assert_eq!(winner, if excluded.contains(&method) { "Ada" } else { "Bob" }, "{method}: {ties}");
        assert_eq!(rules.contains("Whoever is listed first wins a tie:"), winner == "Bob", "{rules}");
        assert_eq!(rules.contains("drops out in a tie for last place"), winner == "Ada", "{rules}");
        assert!(!by.is_empty() && by.iter().all(|by| *by == "order"), "{method}: {ties}");
    }

    // One ballot ranks only Ada. It puts Cyd last, unless unranked means "no opinion".
    let said: [&[&str]; 2] = [&["--rank", "Bob", "--rank", "Cyd"], &["--rank", "Ada"]];
    let order = ["--tie-order", "Cyd,Dot,Ada,Bob", "--unranked", "no-opinion"];
    let (_, _, rules, again) = held(&order, CountMethodId::Schulze, said);
    assert!(
        rules.contains("says nothing about anyone you leave unranked") && again.contains("--unranked no-opinion"),
        "{rules}{again}"
    );
    let mayor =
        admin.line("elections create --title x --candidate A --candidate B --open --rules maine --output json").exits(0).json();
    assert_eq!(
        (&mayor["contests"][0]["method"], &mayor["contests"][0]["earlier_stages"]),
        (&"instant-runoff".into(), &"ignore".into())
    );

    let refused = |more: &[&str], what: &str| {
        let create = ["elections", "create", "--title", "x", "--candidate", "Ada", "--candidate", "Bob", "--open"];
        let error = admin.run(&[&create, more].concat()).exits(2).stderr;
        assert!(error.contains(what), "{more:?}: {error}");
    };
    refused(&["--unranked", "last"], "--unranked does not apply to plurality");
    refused(&["--tie-order", "Ada"], "the tie-break order leaves out `Bob`");
    refused(&["--tie-order", "Ada,Bob,Eve"], "no candidate called `Eve`");
    refused(&["--method", "borda", "--unranked", "no-opinion"], "--unranked last");

    // Importing paper ballots applies the same settings as counting them.
    let paper = "2:Ada>Bob\n2:Bob\n";
    let import = ["import", "-", "--title", "Mayor", "--rules", "maine", "--tie-order", "Bob,Ada", "--output", "json"];
    let imported = admin.with_stdin(paper, &import).exits(0).json();
    assert_eq!((&imported["agrees"], &imported["options"][0]["name"]), (&true.into(), &"Ada".into()), "{imported:#}");
}

#[test]
fn an_import_excludes_pooled_write_ins_as_a_count_does() {
    let network = Network::start();
    let admin = network.person("admin");
    let paper = "rank1,rank2,rank3,count\nUWI,,,12\nUWI,Bob,,3\nAda,UWI,,6\nBob,,,4\nCyd,Cyd,Ada,2\n";
    let import = |options: &[&str]| admin.with_stdin(paper, &[&["import", "-", "--title", "Mayor"], options].concat()).exits(0);
    for (options, winner) in [
        (&["--method", "plurality"][..], "Bob"),
        (&["--method", "approval"], "Ada"),
        (&["--method", "instant-runoff", "--tie-order", "Cyd,Bob,Ada"], "Ada"),
        (&["--method", "instant-runoff"], "Ada"),
        (&["--method", "instant-runoff", "--repeated", "exhaust"], "Bob"),
        (&["--method", "instant-runoff", "--write-ins", "keep"], "UWI"),
    ] {
        let options = [options, &["--output", "json"]].concat();
        let counted = admin.with_stdin(paper, &[&["count", "-"], options.as_slice()].concat()).exits(0).json();
        let imported = import(&options).json();
        assert_eq!((&imported["agrees"], &imported["cast"]), (&true.into(), &27.into()), "{options:?}: {imported:#}");
        assert_eq!([&imported["options"][0]["name"], &counted["elected"][0]], [winner; 2], "{options:?}: {imported:#}");
    }
    import(&[]).says("`UWI` pools the write-ins, so it is excluded first").says("12 ballots only for pooled write-ins");
}

#[test]
fn a_ballot_says_what_the_contest_asks_for() {
    let network = Network::start();
    let (admin, [alice, bob, _]) = (network.person("admin"), voters(&network));
    let ranked = open(&admin, CountMethodId::ScottishStv, "2", &[]);
    let wrong = |person: &Person, args: &[&str], hint: &str| {
        person.run(&[&["vote", &ranked], args].concat()).exits(2).on_stderr(hint);
    };
    wrong(&alice, &["--choice", "Ada"], "--rank NAME");
    wrong(&alice, &["--score", "Ada=3"], "--rank NAME");
    wrong(&alice, &["--rank", "Ada", "--rank", "Ada"], "`Ada` is ranked twice");
    wrong(&alice, &["--rank", "Ada=Bob"], "share a rank");
    wrong(&alice, &["--rank", "Eve"], "`Eve` is not an option");
    alice.run(&["elections", "show", &ranked]).exits(0).on_stdout("rank 1 to 4, the best first");
    alice.run(&["vote", &ranked, "--rank", "2", "--rank", "Dot"]).exits(0).on_stderr("1. Bob, 2. Dot");

    let scored = open(&admin, CountMethodId::Score, "1", &["--max-score", "10"]);
    bob.run(&["vote", &scored, "--score", "Ada=11"]).exits(2).on_stderr("the score 11, the highest is 10");
    bob.run(&["vote", &scored, "--score", "Ada"]).exits(2).on_stderr("is not in the form NAME=3");
    bob.json(&["vote", &scored, "--score", "Ada=10"]);

    let tied = open(&admin, CountMethodId::Schulze, "1", &[]);
    bob.run(&["vote", &tied, "--rank", "Ada=Bob", "--rank", "Dot"]).exits(0).on_stderr("1. Ada = Bob, 2. Dot");

    let motion = open(&admin, CountMethodId::Plurality, "1", &["--majority", "two-thirds", "--quorum", "70"]);
    alice.json(&["vote", &motion, "--choice", "Ada"]);
    bob.json(&["vote", &motion, "--choice", "Ada"]);
    let result = admin.json(&["elections", "close", &motion]);
    assert_eq!(result["phase"], "published");
    let result = Person::at(&network.url).json(&["elections", "results", &motion]);
    assert_eq!(elected(&result), [], "two of three are no quorum of 70 %");
    let refused = admin
        .run(&["elections", "create", "--title", "x", "--open", "--candidate", "a", "--method", "borda", "--majority", "simple"])
        .exits(3);
    assert!(refused.stderr.contains("borda cannot require a majority or a quorum"), "{refused:?}");
    let too_many: Vec<_> = (0..=100).map(|number| format!("--candidate=c{number}")).collect();
    let create = ["elections", "create", "--title", "x", "--method", "borda"].into_iter();
    let refused = admin.run(&create.chain(too_many.iter().map(String::as_str)).collect::<Vec<_>>()).exits(3);
    assert!(refused.stderr.contains("borda cannot be sealed") && refused.stderr.contains("with --open"), "{refused:?}");
}

#[test]
fn a_file_of_rankings_is_counted_alike_here_and_by_the_authorities() {
    let network = Network::start();
    let admin = network.person("admin");
    let file = admin.generate("--seed 7 --ballots 300 --candidates 7 --seats 3");
    for method in ["scottish-stv", "meek-stv", "schulze", "approval"] {
        let result = admin.json(&["import", &file, "--method", method, "--title", method]);
        assert_eq!((&result["agrees"], &result["ballots"]), (&Value::Bool(true), &300.into()), "{method}: {result}");
        let winners = result["options"].as_array().unwrap().iter().filter(|option| option["elected"] == true).count();
        assert_eq!(winners, 3, "{method}");
        let bundle = admin.export(result["election"].as_str().unwrap());
        admin.json(&["verify", &bundle]);
    }
    // A tied motion fails both on the server and in the local count.
    let motion = admin.write("motion.blt", "2 1\n1 1 0\n1 2 0\n0\n\"Yes\"\n\"No\"\n\"Shall we?\"\n");
    let tied = admin.json(&["import", &motion, "--method", "plurality"]);
    let elected = tied["options"].as_array().unwrap().iter().any(|option| option["elected"] == true);
    assert_eq!((&tied["agrees"], elected), (&Value::Bool(true), false), "{tied}");
    admin.run(&["import", &file, "--method", "score"]).exits(2).on_stderr("cannot be counted by score");
    admin.run(&["import", &file, "--method", "coin"]).exits(2).on_stderr("instant-runoff");
}
