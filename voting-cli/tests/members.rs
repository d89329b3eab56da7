//! The member list on the command line: on the store of one server, and on Redis Cluster.

use voting_cluster::testing::Deployment;
use voting_gateway::testing::smtp::MailServer;

use crate::support::Person;
use crate::support::deployment::{person, voting};
use crate::support::server::Server;

const CLUB: &str = "Member no;Name;Section;Born\n1;Ann Lee;Rowing;1970\n2;Ben Ott;Tennis;1981\n3;Cleo Oz;Chess;1992\n";
const CLUB_LATER: &str = "Member no;Name;Section\n1;Ann Lee;Rowing\n2;Ben Ott;Rowing\n4;Dan Roe;Chess\n";

fn import_twice(first: &Person, second: &Person) {
    first.run(&["members", "show"]).exits(0).on_stdout("no member list");
    first.with_stdin(CLUB, &["members", "import", "-", "--group-by", "section"]).exits(0).says("not stored");
    let shown = second.with_stdin(CLUB_LATER, &["members", "import", "-", "--dry-run"]).exits(0).stdout;
    for part in ["joined\n  4 Dan Roe", "changed\n  2 Ben Ott: Section `Tennis` → `Rowing`", "left\n  3 Cleo Oz"] {
        assert!(shown.contains(part), "{shown}");
    }
    first.run(&["members", "show"]).exits(0).on_stdout("Section=Tennis");
    second.with_stdin("Member no;Name\n1;Ann\n1;Ben\n", &["members", "import", "-"]).exits(3).says("line 3");
    second.with_stdin(CLUB_LATER, &["members", "import", "-"]).exits(0);
}

fn fill_and_remove(admin: &Person) {
    assert_eq!(admin.json(&["members", "list", "--group", "Section=Rowing"]).as_array().unwrap().len(), 2);
    for title in ["Spring", "Autumn"] {
        admin.run(&["elections", "create", "--title", title, "--open", "--candidate", "Ada", "--candidate", "Bob"]).exits(0);
    }
    admin.run(&["voters", "fill", "Spring", "--group", "Section=Rowin"]).exits(3).says("`Rowing`");
    assert_eq!(admin.json(&["voters", "fill", "Spring", "--group", "Section=Rowing", "--group", "Section=Chess"])["total"], 3);
    assert_eq!(admin.json(&["voters", "fill", "Autumn", "--from", "Spring"])["total"], 3);
    admin.run(&["voters", "fill", "Spring", "--group", "Section=Chess"]).exits(0).says("2 other voters stay");
    assert_eq!(admin.json(&["voters", "fill", "Spring", "--group", "Section=Chess", "--replace"])["total"], 1);
    admin.run(&["voters", "remove", "Autumn", "4", "77"]).exits(0).says("not on the roll: 77");
    let by_file = ["voters", "remove", "Autumn", "--file", "-", "--keep", "Section=Tennis", "--output", "json"];
    assert_eq!(admin.with_stdin(CLUB, &by_file).exits(0).json()["total"], 1);
    one_member(admin);
    assert_eq!(admin.json(&["members", "delete"])["deleted"], 3);
}

fn one_member(admin: &Person) {
    admin.run(&["members", "add", "5", "--name", "Eve Poe", "--email", "eve@example.org", "--group", "Section=Chess"]).exits(0);
    admin.run(&["members", "add", "5", "--name", "Somebody Else"]).exits(3).says("Eve Poe");
    admin.run(&["members", "add", "05", "--name", "E. Poe"]).exits(0).says("also has the number 5 (Eve Poe)");
    admin.run(&["members", "remove", "05"]).exits(0);
    admin.run(&["members", "card", "Eve"]).exits(3).says("members list --search");
    admin.run(&["members", "enrol", "5", "--election", "Spring"]).exits(0).says("On the roll as 5 Eve Poe");
    admin
        .run(&["members", "edit", "5", "--number", "50", "--email", "poe@example.org"])
        .exits(0)
        .says("`Spring` still has the old");
    admin.run(&["members", "edit", "50", "--update-rolls"]).exits(0).says("`Spring` has the new address");
    assert_eq!(admin.json(&["members", "code", "50", "--election", "Spring"])["label"], "5");
    admin.run(&["members", "card", "poe@example.org"]).exits(0).says("Section=Chess").says("code shown");
    admin.with_stdin(CLUB_LATER, &["members", "import", "-", "--dry-run"]).exits(0).says("this file undoes that");
    admin.run(&["members", "remove", "50"]).exits(0);
}

#[test]
fn the_list_of_a_server_survives_a_crash() {
    let server = Server::start("");
    let admin = server.administrator("secretary@example.org");
    import_twice(&admin, &admin);
    let _server = server.kill_and_restart();
    fill_and_remove(&admin);
}

#[test]
fn gateways_on_redis_cluster_share_the_list() {
    let network = Deployment::start(voting(), 4, 2);
    let [first, second] = [0, 1].map(|gateway| person(&network, gateway, "admin"));
    import_twice(&first, &second);
    fill_and_remove(&first);
}

#[test]
fn the_next_holder_of_a_number_gets_neither_the_link_nor_the_data_of_the_last() {
    pass_number_to("Zoe Yu");
}

#[test]
fn a_next_holder_whose_name_is_one_letter_away_gets_neither_the_link_nor_the_data() {
    pass_number_to("Guy Poe");
}

fn pass_number_to(name: &str) {
    let mail = MailServer::start();
    let server = Server::start(&crate::mail::section(&mail));
    let admin = server.administrator("secretary@example.org");
    admin
        .with_stdin("Member no;Name;Email\n1;Gus Poe;gus@example.org\n2;Ben Ott;ben@example.org\n", &["members", "import", "-"])
        .exits(0);
    admin.line("elections create --title Board --open --candidate Ada --candidate Bob").exits(0);
    admin.line("voters fill Board --members").exits(0);
    admin.line("elections announce Board").exits(0);
    let link = || admin.json(&["members", "code", "1", "--election", "Board"])["link"].take();
    let of_gus = link();
    let export = || admin.json(&["members", "export", "1"]);
    admin.line("members send 1 --election Board").exits(0);
    crate::support::eventually("the link is mailed", || export()["rolls"][0]["mails"][0]["state"] == "sent");

    let edit = ["members", "edit", "1", "--name", name, "--email", "next@example.org"];
    admin.run(&edit).exits(0).says("still has the old name and address");
    let exported = export().to_string();
    assert!(exported.contains(name) && !exported.contains("gus@example.org"), "{exported}");
    admin.line("members card 1").exits(0).says(&format!("The member list has another name: {name}"));
    admin.line("members edit 1 --update-rolls").exits(0).says("their link was replaced");
    assert_ne!(link(), of_gus);
    let updated = export();
    assert_eq!(updated["rolls"].as_array().unwrap().len(), 1);
    assert!(!updated.to_string().contains("gus@example.org"), "{updated}");
}

#[test]
fn a_buyer_gets_neither_the_sellers_address_nor_their_attendance_unawares() {
    let server = Server::start("");
    let admin = server.administrator("secretary@example.org");
    let list = "Member no;Name;Email;Postal address\n1;Sam Fox;sam@example.org;3 Private Lane\n2;Ben Ott;ben@example.org;\n";
    admin.with_stdin(list, &["members", "import", "-"]).exits(0);
    admin.line("meetings create --title Spring").exits(0);
    admin.line("voters fill Spring --members").exits(0);
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings check-in Spring 1 2").exits(0);

    admin.line("members remove 1 --yes").exits(0);
    admin.run(&["members", "add", "1", "--name", "Di Ng", "--email", "di@example.org"]).exits(0);
    admin.line("members edit 1 --language de --update-rolls").exits(0).says("they have been checked in");
    let exported = admin.json(&["members", "export", "1"]).to_string();
    assert!(exported.contains("Spring") && !exported.contains("Private Lane"), "{exported}");
    admin.run(&["voters", "edit", "Spring", "2", "--name", "Kim Roe"]).exits(0).says("they have been checked in");

    admin.run(&["members", "edit", "2", "--name", "Al Bay", "--email", ""]).exits(0);
    admin.line("members card 2").exits(0).says("The member list does not have this address: ben@example.org");
    admin
        .line("members edit 2 --update-rolls")
        .exits(0)
        .says("their link was replaced")
        .says("ben@example.org, so it was taken off");

    admin.line("members edit 1 --email typo@example.org").exits(0);
    admin.line("members edit 1 --email ng@example.org --update-rolls").exits(0).says("address, and was left as it is");

    admin.line("meetings close Spring --yes").exits(0);
    admin.run(&["voters", "edit", "Spring", "1", "--name", "Jo Kay"]).exits(0).says("now show the new name");
}

#[test]
fn a_list_without_email_addresses_does_not_leave_a_buyer_the_sellers() {
    let server = Server::start("");
    let admin = server.administrator("secretary@example.org");
    let sellers = "Member no;Name;Email;Postal address\n1;Tim Fox;tim@example.org;Flat 3\n2;Ben Ott;ben@example.org;Flat 4\n";
    admin.with_stdin(sellers, &["members", "import", "-"]).exits(0);
    admin.line("meetings create --title Spring").exits(0);
    admin.line("voters fill Spring --members").exits(0);
    admin.line("meetings open Spring").exits(0);

    let buyers = "Member no;Name;Postal address\n1;Tom Fox;Flat 9\n2;Ben Ott;Flat 4\n";
    admin.with_stdin(buyers, &["members", "import", "-", "--yes"]).exits(0);
    let updated = admin.line("members edit 1 --update-rolls").exits(0);
    updated.says("their link was replaced").says("tim@example.org, so it was taken off");
    admin.line("members edit 2 --update-rolls").exits(0);
    assert!(admin.json(&["members", "card", "2"]).to_string().contains("ben@example.org"));
}

#[test]
fn the_office_is_told_what_stays_with_a_number() {
    let server = Server::start("");
    let admin = server.administrator("secretary@example.org");
    let list = "Member no;Name;Email\n1;Ann Lee;ann@example.org\n2;Ben Ott;ben@example.org\n3;Cy Fox;cy@example.org\n";
    admin.with_stdin(list, &["members", "import", "-"]).exits(0);
    admin.line("elections create --title Board --open --candidate Ada --candidate Bob --proxies 1 --paper paper-wins").exits(0);
    admin.line("voters fill Board --members").exits(0);
    admin.line("elections announce Board").exits(0);
    admin.line("elections open Board").exits(0);
    let pass_on = |number, name, email| admin.run(&["members", "edit", number, "--name", name, "--email", email, "--update-rolls"]);

    admin.line("elections proxy Board 3 --holder 2").exits(0);
    pass_on("2", "Ben Ott Jr", "junior@example.org").exits(3).says("Ben Ott holds proxies");
    pass_on("3", "Jo Fox", "cy@example.org").exits(0).says("keeps the name Cy Fox");
    admin.line("paper mark Board --voter 1").exits(0);
    pass_on("1", "Zoe New", "zoe@example.org").exits(0).says("marked as having voted on paper");

    admin.line("voters edit Board 3 --email jo@example.org").exits(0);
    admin.line("members remove 3 --yes").exits(0);
    admin.line("members export 3").exits(0).says("Check that both are this person's");
}

#[test]
fn a_number_that_passes_on_in_two_steps_gets_a_new_link() {
    let server = Server::start("");
    let admin = server.administrator("secretary@example.org");
    let list = "Member no;Name;Email\n1;Sam Fox;sam@example.org\n2;Ben Ott;ben@example.org\n";
    admin.with_stdin(list, &["members", "import", "-"]).exits(0);
    admin.line("elections create --title Board --open --candidate Ada --candidate Bob --proxies 1").exits(0);
    admin.line("voters fill Board --members").exits(0);
    admin.line("elections announce Board").exits(0);
    let link = || admin.json(&["members", "code", "1", "--election", "Board"])["link"].take();
    let of_sam = link();

    admin.line("members edit 1 --email sal@example.org --update-rolls").exits(0).says("their link has not changed");
    admin.run(&["members", "edit", "1", "--name", "Sal Fox"]).exits(0).says("still has the old name. To update it");
    let exported = admin.json(&["members", "export", "1"]).to_string();
    assert!(!exported.contains("Sam Fox"), "{exported}");
    admin.line("members edit 1 --update-rolls").exits(0).says("their link was replaced");
    assert_ne!(link(), of_sam);

    // A new link between the two steps does not make the entry the next holder's.
    admin.line("members edit 2 --email kim@example.org --update-rolls").exits(0);
    admin.line("elections proxy Board 1 --holder 2").exits(0);
    admin.line("members code 2 --election Board --new-link").exits(0).says("anyone with the new link can use them");
    admin.line("elections create --title Second --open --candidate Ada --candidate Bob").exits(0);
    admin.line("voters fill Second --from Board").exits(0);
    admin.run(&["members", "edit", "2", "--name", "Kim Roe"]).exits(0).says("still has the old name. To update it");
    let exported = admin.json(&["members", "export", "2"]).to_string();
    assert!(!exported.contains("Ben Ott"), "{exported}");
    admin.line("members export 2").exits(0).says("an entry is left out because it may be somebody else's");
    admin
        .line("members edit 2 --update-rolls")
        .exits(3)
        .says("Ben Ott holds proxies in `Board`")
        .says("The roll of `Second` has the new name now");
    admin.line("elections proxy Board 1 --revoke").exits(0);
    admin.line("members edit 2 --update-rolls").exits(0).says("has the new name now");
    let exported = admin.json(&["members", "export", "2"]).to_string();
    assert!(exported.contains("Board") && !exported.contains("Ben Ott"), "{exported}");
}

#[test]
fn a_changed_address_is_pointed_out_and_a_new_link_is_offered() {
    let server = Server::start("");
    let admin = server.administrator("secretary@example.org");
    let list =
        "Member no;Name;Email\n1;Ann Lee;ann@example.org\n2;Ben Ott;stranger@example.org\n3;Cy Fox;\n4;Al Poe;al@example.org\n";
    admin.with_stdin(list, &["members", "import", "-"]).exits(0);
    admin.line("elections create --title Board --open --candidate Ada --candidate Bob").exits(0);
    admin.line("voters fill Board --members").exits(0);
    let later = list.replace("stranger", "ben").replace("Al Poe;al", "Jo Ray;jo");
    admin.with_stdin(&later, &["members", "import", "-"]).exits(0).says("keep the old addresses");
    admin.line("voters fill Board --members --dry-run").exits(0).says("1 voter gets a new link");
    admin.line("elections announce Board").exits(0).says("2 Ben Ott: email `stranger@example.org` → `ben@example.org`");
    admin.line("elections open Board").exits(0);
    let astray = admin.json(&["members", "code", "2", "--election", "Board"]);
    Person::at(&server.url).run(&["vote", astray["link"].as_str().unwrap(), "--choice", "Bob"]).exits(0);

    admin.line("members edit 2 --update-rolls").exits(0).says("their link has not changed").says("--new-link");
    admin.line("members code 2 --election Board --new-link").exits(0).says("already been cast").says("voting elections replace");
    Person::at(&server.url).run(&["vote", astray["link"].as_str().unwrap(), "--choice", "Bob"]).exits(3).says("no newer link");
    admin.line("voters edit Board 3 --name Eve").exits(0).says("--new-link");
    admin.line("voters edit Board 1 --name Di --email di@example.org").exits(0).says("their link was replaced");
}

/// Announces the election `Board`. Voter 1 has an email address, and voter 2 has none.
fn announce_board(server: &Server) -> Person {
    let admin = server.administrator("secretary@example.org");
    admin.with_stdin("Member no;Name;Email\n1;Ann Lee;ann@example.org\n2;Ben Ott;\n", &["members", "import", "-"]).exits(0);
    admin.line("elections create --title Board --open --candidate Ada --candidate Bob").exits(0);
    admin.line("voters fill Board --members").exits(0);
    admin.with_stdin("Email\ncy@example.org\n", &["voters", "add", "Board", "-"]).exits(0);
    admin.line("elections announce Board").exits(0);
    admin
}

fn code_of(admin: &Person, member: &str) -> String {
    admin.json(&["members", "code", member, "--election", "Board"])["code"].as_str().unwrap().to_owned()
}

#[test]
fn sending_a_link_changes_nothing_without_a_mail_server() {
    let server = Server::start("");
    let admin = announce_board(&server);
    let before = code_of(&admin, "1");
    let refused = admin.line("members send 1 --election Board --email new@example.org --new-link --output json").exits(3);
    assert_eq!(refused.says("nothing was changed").error_code(), "no_mail_server");
    assert_eq!(code_of(&admin, "1"), before);
    let card = admin.json(&["members", "card", "1", "--election", "Board"]);
    assert_eq!(card["elections"][0]["voter"]["email"], "ann@example.org");
}

#[test]
fn sending_a_link_needs_an_address_and_says_what_it_changed_before_it_failed() {
    let mail = MailServer::start();
    let server = Server::start(&crate::mail::section(&mail));
    let admin = announce_board(&server);
    let before = code_of(&admin, "2");
    admin.line("members send 2 --election Board --new-link").exits(3).says("nothing was changed").says("--email");
    assert_eq!(code_of(&admin, "2"), before);
    let cleared = ["members", "send", "cy@example.org", "--election", "Board", "--email", "", "--new-link"];
    admin.run(&cleared).exits(3).says("nothing was changed");

    // A voter gets at most five such mails an hour, which their card does not show beforehand.
    for _ in 0..5 {
        admin.line("members send 2 --election Board --email ben@example.org").exits(0);
    }
    let failed = admin.line("members send 2 --election Board --email ott@example.org --new-link --output json");
    let failed = failed.says("address has been corrected").says("link has been replaced").says("voting members code 2");
    assert_eq!(failed.error_code(), "too_many_requests");
    assert_ne!(code_of(&admin, "2"), before);
}

#[test]
fn sending_a_link_warns_if_mail_is_paused() {
    let mail = MailServer::start();
    let server = Server::start(&format!("{}per_day = 1\n", crate::mail::section(&mail)));
    let admin = announce_board(&server);
    for member in ["1", "cy@example.org"] {
        admin.run(&["members", "send", member, "--election", "Board"]).exits(0);
    }
    crate::support::eventually("mail to pause", || admin.line("mail status").exits(0).stdout.contains("paused: the limit"));
    admin.line("members send 1 --election Board --new-link").exits(0).on_stderr("has to wait").on_stderr("voting members code 1");
}
