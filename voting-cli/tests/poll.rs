//! A quick vote in one command.

use crate::support::Person;
use crate::support::server::Server;

#[test]
fn a_poll_prints_links_that_vote() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let friends = secretary.write("friends.txt", "Ann\nBen\ncem@example.org\n");
    let poll = ["poll", "Where do we eat?", "Pizza", "Sushi", "--voters", friends.as_str()];

    let refused = secretary.run(&[&poll[..], &["--invite"]].concat());
    assert_eq!(refused.stdout, "", "the server cannot send mail");
    secretary.run(&poll[..4]).exits(2).says("--voters");

    let printed = secretary.run(&poll).exits(0).says("is open, with 3 voters").stdout;
    assert_eq!(printed.lines().count(), 3, "{printed}");
    let link = printed.lines().find_map(|line| line.strip_suffix("  Ann")).unwrap();
    Person::at(&server.url).run(&["vote", link, "--choice", "Pizza"]).exits(0).says("Your vote is recorded");
    // The refused attempt has left no namesake.
    secretary.run(&["elections", "close", "Where do we eat?"]).exits(0);
    secretary.run(&["elections", "publish-result", "Where do we eat?"]).exits(0);
    secretary.run(&["elections", "results", "Where do we eat?"]).exits(0).says("Most votes: Pizza");

    let printed = secretary.run(&["poll", "When?", "Noon", "Evening", "--voters", &friends]).exits(0).stdout;
    for (voter, answer) in [("  Ann", "Noon"), ("  Ben", "Evening")] {
        let link = printed.lines().find_map(|line| line.strip_suffix(voter)).unwrap();
        Person::at(&server.url).run(&["vote", link, "--choice", answer]).exits(0);
    }
    secretary.run(&["elections", "close", "When?"]).exits(0);
    secretary.run(&["elections", "publish-result", "When?"]).exits(0);
    secretary.run(&["elections", "results", "When?"]).exits(0).says("a run-off can settle what is still undecided");

    let pair = secretary.write("pair.txt", "Ann\nBen\n");
    secretary.run(&["poll", "Tea?", "Yes", "No", "--voters", &pair]).exits(0).says("gives away how they voted");

    let shares = secretary.write("shares.csv", "Email,Weight\na@example.org,10\nb@example.org,1\nc@example.org,1\n");
    let said = secretary.run(&["poll", "Sell?", "Yes", "No", "--voters", &shares]).exits(0).stderr;
    assert_eq!(said.matches("may reveal").count(), 1, "{said}");
    assert!(said.find("may reveal") < said.find("is open"), "{said}");
    server.stop();
}
