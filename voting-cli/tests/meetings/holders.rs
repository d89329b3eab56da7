//! Who can hold a proxy: namesakes, the chair, and people who are not members.

use super::commands::Member;
use crate::support::Person;
use crate::support::network::Network;

const ROLL: &str = "Member no;Name\n1;Ann\n2;Ben\n3;Kim Lund\n4;Kim Lund\n5;Eve\n";

#[test]
fn proxies_go_to_a_namesake_the_chair_or_an_outsider_and_can_be_declined() {
    let network = Network::start();
    let admin = network.person("admin");
    let created = admin.json(&["meetings", "create", "--title", "Spring", "--by-name", "--proxies", "3", "--outside-holders"]);
    admin.with_stdin(ROLL, &["voters", "add", "Spring", "-"]).exits(0);
    admin.line("meetings open Spring").exits(0).says("need not be members");
    let [ann, ben, kim, other_kim, eve] = Member::all(&admin, created["id"].as_str().unwrap());

    let grant = |name: &str| ann.person.run(&["meetings", "proxy", &ann.link, "--holder", name]);
    grant("Kim Lund").exits(2).says("Kim Lund (3)").says("Kim Lund (4)");
    grant("Kim Lund (4)").exits(0).says("held by Kim Lund (4)");
    other_kim.line("meetings proxy LINK --decline Ben").exits(2).says("choose one of: Ann");
    other_kim.line("meetings proxy LINK --decline Ann").exits(0);
    ann.line("meetings proxy LINK").exits(0).says("Kim Lund (4) has declined it");

    kim.line("meetings proxy LINK --chair").exits(2).says("no chair is on offer");
    admin.line("meetings holders chair Spring 2").exits(0).says("Ben (2) takes proxies as the chair");
    kim.line("meetings proxy LINK --chair").exits(0).says("held by Ben");
    admin.line("meetings proxy Spring 4 --chair").exits(0).says("Ben (2) now holds");

    eve.line("meetings proxy LINK --outsider Olga").exits(0).says("held by Olga");
    admin.line("meetings holders add Spring --name Pia --email pia@example.org").exits(0);
    admin.line("meetings holders edit Spring pia --name Piet").exits(0).says("Piet").says("pia@example.org");
    admin.line("meetings holders list Spring").exits(0).says("Ben (2)").says("5 Eve").says("the office");
    let access = admin.json(&["meetings", "holders", "new-code", "Spring", "Olga"]);
    assert_eq!(admin.json(&["meetings", "code", "Spring", access["label"].as_str().unwrap()]), access);
    let olga = Member { person: Person::at(&network.url), link: access["link"].as_str().unwrap().to_owned() };
    let code = admin.json(&["meetings", "code", "Spring", "2"])["code"].as_str().unwrap().to_owned();
    assert!(ben.link.ends_with(&code), "it is the code that he has");

    admin.line(&format!("meetings check-in Spring 2 {}", access["label"].as_str().unwrap())).exits(0).says("Olga (not a member)");
    admin.line("meetings check-in Spring Kim").exits(2).says("3 (Kim Lund)").says("4 (Kim Lund)");
    admin.line("meetings show Spring --members").exits(0).says("Piet (not a member)");
    admin.line("meetings ask Spring --title Boat --motion").exits(0);
    ben.line("vote LINK --choice For --for Kim").exits(2).says("Kim Lund (3)").says("Kim Lund (4)");
    ben.line("vote LINK --choice For --for 4").exits(0).says("the ballot of Kim Lund (4)");
    olga.line("vote LINK --choice For").exits(3).says("no ballot of your own").says("--for-all");
    olga.line("vote LINK --choice For --for-all").exits(0).says("the ballot of Eve");
    admin.line("meetings close-vote Spring").exits(0).says("2 of 4");
    admin.line("meetings close Spring").exits(0);
    admin.line(&format!("elections erase {}", created["id"].as_str().unwrap())).exits(0).says("that the secretary added");
}
