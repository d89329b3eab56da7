//! Strikes a voter, and decides the tie that this leaves, from the announcement to the verified result. Also decides the
//! last tie of a ranked count.

use crate::support::Person;
use crate::support::server::Server;

#[test]
fn two_people_strike_a_voter_and_the_chair_decides_the_tie_that_is_left() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let chair = server.administrator("chair@example.org");
    let rules = secretary.write("rules.toml", "ties = [\"person\"]\n");
    let create = "elections create --title Board --open --candidate Ada --candidate Bob --striking --output json";
    let id = secretary.line(&format!("{create} --rules {rules}")).exits(0).json()["id"].as_str().unwrap().to_owned();
    secretary.with_stdin("Member no;Name\n1;Ann Lee\n2;Ben Ott\n3;Cy Young\n", &["voters", "add", &id, "-"]).exits(0);
    secretary.line("elections announce Board").exits(0).says("If you run this election alone, add a helper");
    secretary.line("elections open Board").exits(0);
    let links = secretary.links(&id);
    let vote = |member: &str, choice: &str| {
        let phone = Person::at(&secretary.url);
        phone.run(&["vote", &links[member], "--choice", choice]).exits(0);
        phone
    };
    let phones = [vote("1", "Ada"), vote("2", "Bob"), vote("3", "Ada")];

    secretary.line("voters remove Board 3").exits(3).says(&format!("voting voters strike {id}"));
    secretary.run(&["voters", "strike", "Board", "3", "--reason", "Left in May"]).exits(0).says("Cy Young").says("--agree 1");
    secretary.line("voters strike Board --agree 1").exits(3).says("second_person_needed");
    chair.line("voters strike Board").exits(0).says("Left in May");
    chair.line("voters strike Board --agree 1").exits(0).says("Struck from the roll: Cy Young").says("tell them yourself");
    secretary.line("voters list Board").exits(0).says("struck");
    phones[2].line("receipt show").exits(0).says("you were struck from the roll of `Board`");

    secretary.line("elections close Board").exits(0).says(&format!("voting elections final-roll {id}"));
    let closed = secretary.line("elections close Board --output json").exits(0).json();
    assert!(closed["awaits"] == "final-roll" && closed["struck"]["voters"] == 1, "{closed}");
    secretary.line("elections final-roll Board").exits(0).says(&format!("voting elections decide-tie {id}"));
    assert_eq!(secretary.line("elections final-roll Board --output json").exits(0).json()["awaits"], "tie");
    let shown = secretary.line("elections decide-tie Board").exits(0).says("  Ada (1 vote)\n  Bob (1 vote)\n");
    shown.says("Who wins?\n  Ada: This elects Ada.\n  Bob: This elects Bob.\n");
    chair.line("elections decide-tie Board --decide Eve --decided-by Lot").exits(2).says("pick from Ada, Bob");
    chair
        .run(&["elections", "decide-tie", "Board", "--decide", "bob", "--decided-by", "The chair"])
        .exits(0)
        .says("You pick Bob to win. This elects Bob.")
        .says("is recorded")
        .says("is published");
    secretary.line("elections results Board").exits(0).says("1 ballot was taken out of the count: “Left in May”");
    assert_eq!(secretary.line("elections results Board --output json").exits(0).json()["struck"]["voters"], 1);

    let bundle = secretary.export(&id);
    let verified = secretary.run(&["verify", &bundle]).exits(0).says("2 on the roll, 1 struck from it");
    verified.says("1 ballot was taken out of the count: “Left in May”").says("who picked Bob to win: The chair");
}

#[test]
fn the_last_tie_of_a_ranked_count_asks_who_wins() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let rules = secretary.write("rules.toml", "ties = [\"person\"]\n");
    let create = "elections create --title Board --open --method instant-runoff --candidate Ada --candidate Bob --output json";
    let id = secretary.line(&format!("{create} --rules {rules}")).exits(0).json()["id"].as_str().unwrap().to_owned();
    secretary.with_stdin("Member no;Name\n1;Ann Lee\n2;Ben Ott\n", &["voters", "add", &id, "-"]).exits(0);
    secretary.line("elections announce Board").exits(0);
    secretary.line("elections open Board").exits(0);
    let links = secretary.links(&id);
    for (member, first) in [("1", "Ada"), ("2", "Bob")] {
        Person::at(&secretary.url).run(&["vote", &links[member], "--rank", first]).exits(0);
    }
    secretary.line("elections close Board").exits(0).says(&format!("voting elections decide-tie {id}"));

    let shown = secretary.line("elections decide-tie Board").exits(0).says("--winner NAME");
    shown.says("  Bob (1 vote)\nWho wins?\n  Bob: This elects Bob.\n  Ada: This elects Ada.\n");
    secretary.line("elections decide-tie Board --winner Ada --decide Bob --decided-by Toss").exits(2);
    secretary
        .line("elections decide-tie Board --winner Ada --decided-by Toss")
        .exits(0)
        .says("Ada wins, and Bob is excluded. This elects Ada.");
    let bundle = secretary.export(&id);
    secretary.run(&["verify", &bundle]).exits(0).says("who picked Bob to be excluded from the count: Toss");
}
