//! The verbs that elections and meetings share.

use super::commands::spring;
use crate::support::network::Network;

#[test]
fn meetings_take_the_verbs_of_elections_and_elections_those_of_meetings() {
    let network = Network::start();
    let admin = network.person("admin");

    admin.line("elections create --title Roof --candidate Ada --candidate Bob --seats 1 --timing fixed --members-only").exits(0);
    admin.line("meetings delete Roof").exits(2).says("no meeting `Roof`");
    let copy = admin.json(&["elections", "copy", "Roof", "--title", "Cellar"]);
    assert_eq!(copy["title"], "Cellar");
    let id = copy["id"].as_str().unwrap();
    for verb in ["delete", "cancel --reason Storm", "visibility", "helpers", "hold --reason Disputed", "erase", "results"] {
        admin.line(&format!("meetings {verb} {id}")).says("not a meeting");
    }
    admin.line("elections show Cellar").exits(0).says("Ada").says("Bob");
    admin.line("elections visibility Cellar").exits(0).says("members only");
    admin.line("elections show Roof").exits(0);

    admin.line("meetings create --title Winter").exits(0);
    admin.line("meetings delete Winter").exits(0).says("is deleted");

    spring(&admin, "--proxies 1");
    admin.line("meetings visibility Spring --members-only").exits(0).says("members only");
    admin.line("meetings ask Spring --title Keeper --candidate Ada --candidate Bbo --candidate Cem --later").exits(0);
    admin.line("meetings open Spring").exits(0);
    admin.line("elections proxy Spring 5 --holder 1").exits(0).says("now holds the proxy");
    admin.line("meetings correct Spring Keeper --from Bbo --to Bob").exits(0).says("should read “Bob”");
    admin.line("meetings correct Spring --from Spring --to Springtime").exits(0).says("Correction to the title");
    admin.line("meetings check-in Spring 1 2 3").exits(0);
    admin.line("meetings open-vote Spring Keeper").exits(0);
    admin.line("meetings withdraw Spring Keeper --candidate Ada --reason Resigned").exits(0).says("Asked to leave Ada out");
    admin.line("meetings decide-tie Spring").exits(0).says("not waiting for a tie");
    admin.line("meetings cancel Spring --reason Storm").exits(0).says("is cancelled");
    admin.line("meetings hold Spring --reason Disputed").exits(0).says("on hold");
}

#[test]
fn a_vote_is_found_by_its_corrected_title_and_a_sole_candidate_is_withdrawn_by_cancelling_it() {
    let network = Network::start();
    let admin = network.person("admin");
    spring(&admin, "--by-name");
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings check-in Spring 1 2 3").exits(0);
    admin.line("meetings ask Spring --title Tresurer --candidate Ada --for-against --by-name").exits(0);
    admin.line("meetings correct Spring Tresurer --from Tresurer --to Treasurer --all").exits(0);
    for title in ["Treasurer", "Tresurer", "Tre"] {
        let refused = admin.line(&format!("meetings withdraw Spring {title} --candidate Ada --reason Ill")).exits(2);
        refused.says("voting meetings cancel-vote");
    }
    admin.line("meetings cancel-vote Spring Treasurer --reason Ill").exits(0);
}
