//! Helpers with one duty, and a result that is still held when it is mailed.

use super::commands::{Member, spring};
use crate::support::Person;
use crate::support::network::Network;
use crate::support::server::{PASSWORD, Server};

#[test]
fn the_door_checks_in_and_gets_no_links_and_a_teller_only_counts() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let dora = Person::at(&server.url);
    dora.with_stdin(PASSWORD, &["login", "--link", &server.invite("dora@example.org", "organiser")]).exits(0);
    spring(&secretary, "");
    secretary.line("meetings helpers Spring --add dora@example.org --duty door").exits(0).says("door only");
    secretary.line("meetings open Spring").exits(0);
    dora.line("meetings check-in Spring Ann 2 3").exits(0).says("present");
    dora.line("voters links Spring").exits(3).says("you are working the door").says("ask an organiser");
    dora.line("meetings code Spring 4").exits(3).says("outside_duty");
    secretary.line("voters links Spring").exits(0);
    secretary.line("audit show").exits(0).says("links shown: 6");

    let team = secretary.json(&["elections", "helpers", "Spring", "--add", "dora@example.org", "--duty", "teller"]);
    assert_eq!((team["tellers"][0]["email"].as_str(), team["door"][0].is_null()), (Some("dora@example.org"), true), "{team}");
    dora.line("meetings check-out Spring 2").exits(3).says("you are a teller");
    secretary.line("meetings ask Spring --title Boat --motion --paper online-wins").exits(0);
    secretary.line("paper mark Boat --voter 1 --voter 2 --voter 3").exits(0);
    dora.line("paper status Boat").exits(0).says("You can start counting once");
    dora.line("paper unmark Boat --voter 1").exits(3).says("outside_duty");
}

#[test]
fn mailing_the_results_warns_of_a_vote_that_is_still_held() {
    let network = Network::start();
    let admin = network.person("admin");
    let id = spring(&admin, "");
    admin.line("meetings open Spring").exits(0);
    let [ann] = Member::all(&admin, &id);
    ann.line("meetings check-in LINK").exits(0);
    admin.line("meetings ask Spring --title Boat --motion").exits(0);
    ann.line("vote LINK --choice For").exits(0);
    admin.line("meetings close-vote Spring --wait 60").exits(0);
    admin.line("meetings close Spring").exits(0);
    for mail in ["voters mail-result Spring --dry-run", "meetings mail Spring --results"] {
        admin.line(mail).says("the latest result of `Boat` is still held back");
    }
}
