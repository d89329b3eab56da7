//! Each command of a meeting, as a secretary and the members type it.

use std::fs;

use serde_json::{Value, json};
use voting_gateway::mail::Security;
use voting_gateway::testing::smtp::{MailServer, Treatment};

use crate::credentials::{Authority, link_in};
use crate::statutes::{club, draft};
use crate::support::network::Network;
use crate::support::running::Running;
use crate::support::terminal::typed;
use crate::support::{Ended, Person};

const ROLL: &str = "Member no;Name\n1;Ann\n2;Ben\n3;Cem\n4;Dan\n5;Eve\n6;Fay\n";

/// A member with their link, on a machine of their own.
pub(super) struct Member {
    pub(super) person: Person,
    pub(super) link: String,
}

impl Member {
    pub(super) fn all<const N: usize>(admin: &Person, id: &str) -> [Self; N] {
        let links = admin.links(id);
        std::array::from_fn(|at| Self { person: Person::at(&admin.url), link: links[&(at + 1).to_string()].clone() })
    }

    /// Runs a command in which LINK stands for the link.
    pub(super) fn line(&self, line: &str) -> Ended {
        self.person.line(&line.replace("LINK", &self.link))
    }
}

/// Creates the meeting `Spring` with six members, and returns its id.
pub(super) fn spring(admin: &Person, options: &str) -> String {
    let created = admin.line(format!("meetings create --output json --title Spring {options}").trim_end()).exits(0).json();
    admin.with_stdin(ROLL, &["voters", "add", "Spring", "-"]).exits(0);
    created["id"].as_str().unwrap().to_owned()
}

fn votes_for(result: &Value, name: &str) -> Value {
    result["contests"][0]["options"].as_array().unwrap().iter().find(|option| option["name"] == name).unwrap()["votes"].clone()
}

#[test]
fn a_meeting_goes_from_its_draft_to_a_verified_bundle() {
    let network = Network::start();
    let admin = network.person("admin");
    let id = spring(&admin, "--quorum 1/2 --proxies 2");
    admin
        .line("meetings ask Spring --title Chair --candidate Ada --candidate Bob --candidate Cyd --majority simple --later")
        .exits(0);
    admin.line("meetings ask Spring --title Unused --motion --later").exits(0).says("not open yet");
    let translated = admin.path("translated.json");
    let languages = json!({"original": "en", "translations": [{"language": "fr", "title": "Bateau"}]});
    let file = json!({"title": "Boat", "contests": [{"title": "Boat", "motion": true}], "languages": languages});
    fs::write(&translated, file.to_string()).unwrap();
    admin.line(&format!("meetings ask Spring --later --file {}", translated.display())).exits(2).says("cannot have translations");
    admin.line("meetings announce Spring").exits(0).says("scheduled");
    admin.line("meetings list").exits(0).says("Spring");
    admin.line("paper mark Spring --voter 1").exits(3).says("paper belongs to each of its votes");
    admin.line("elections show Spring").exits(2).says("voting meetings show");
    let [ann, ben, cem, dan, _, fay] = Member::all(&admin, &id);

    admin.line("meetings ask Spring --title Dues --motion --by-name --ahead").exits(0).says("open for early voting");
    fay.line("vote LINK --choice Against").exits(0).says("vote by name");
    dan.line("meetings proxy LINK --holder Nobody").exits(2).says("no other member");
    dan.line("meetings proxy LINK --holder ben").exits(0).says("held by Ben");
    dan.line("meetings proxy LINK --revoke").exits(0).says("none").says("still counts");
    dan.line("meetings proxy LINK --holder Ann").exits(0);
    admin.line("meetings proxy Spring 5 --holder 1").exits(0).says("(1) now holds the proxy for");
    admin.line("meetings proxy Spring 6 --holder 1").exits(3).says("proxy_cap");
    admin.line("meetings proxy Spring 6 --holder 2").exits(0);
    admin.line("meetings proxy Spring 6 --revoke").exits(0).says("(6) is revoked");
    assert_eq!(admin.json(&["meetings", "proxy", "Spring"]).as_array().unwrap().len(), 2);

    admin.line("meetings open Spring").exits(0).says("NOT met: 0 members, 3 needed");
    admin.line("meetings open-vote Spring Dues").exits(3).says("inquorate");
    for _ in 0..2 {
        ann.line("meetings check-in LINK").exits(0).says("checked in").says("you represent");
    }
    admin.line("meetings check-in Spring 2 3").exits(0).says("Cem");
    admin.line("meetings check-in Spring 99").exits(3).says("99");
    cem.line("meetings check-out LINK").exits(0).says("checked out");
    admin.line("meetings show Spring --members").exits(0).says("represented");
    admin.line("meetings open-vote Spring Dues").exits(0).says("5 members");
    cem.line("vote LINK --choice For").exits(3).says("not entitled");
    ann.line("vote LINK --choice For --for-all").exits(0).says("cast for");
    admin.line("meetings close-vote Spring").exits(0).says("4 of 5").says("The motion is carried.");
    ann.line("vote LINK --choice For").exits(3).says("no vote is open");
    ann.line("vote LINK").exits(0).says("already recorded").says("on a single server, all are one operator's");

    admin.line("meetings check-in Spring 3").exits(0);
    // Dues was set up third and called first.
    let ambiguous = "vote 1 is `Chair` in `voting meetings show`, but `Dues` in the minutes";
    admin.line("meetings show Spring").exits(0).says("  1. Dues\n");
    for step in ["publish-vote", "announce-vote", "by-head"] {
        admin.line(&format!("meetings {step} Spring 1")).exits(2).says(ambiguous);
    }
    let cancel = ["meetings", "cancel-vote", "Spring", "1", "--reason", "Withdrawn"];
    typed(&admin, &cancel, &[("[y/N] ", "n\n")]).exits(2).says("the vote stays as it is");
    admin.line("meetings open-vote Spring 1").exits(0).says(ambiguous).says("secret, from the agenda");
    admin.line("meetings ask Spring --title Boat --motion").exits(3).says("vote_in_progress");
    ann.line("vote LINK --choice Ada --for Fay").exits(2).says("choose one of");
    for (member, choice) in [(&ann, "Ada"), (&ann, "Ada --for dan"), (&ann, "Bob --for Eve"), (&ben, "Bob"), (&cem, "Cyd")] {
        member.line(&format!("vote LINK --choice {choice}")).exits(0).says("Your vote is recorded.");
    }
    admin.line("meetings close-vote Spring --wait 60").exits(0).says("Nobody is elected").says("voting meetings repeat");
    admin.line("meetings repeat Spring --keep top-two").exits(0);
    ann.line("vote LINK --choice Ada --for-all").exits(0);
    ben.line("vote LINK --choice Cyd").exits(2).says("not an option");
    let held = admin
        .line("meetings close-vote Spring --wait 60")
        .exits(0)
        .says("Only 1 person voted")
        .says("voting meetings announce-vote");
    assert!(!held.stdout.contains("Ada"), "{held:#?}");
    let look = held.stdout.lines().find_map(|line| line.strip_prefix("To look at the figures privately: voting ")).unwrap();
    admin.line(look).exits(0).says("Ada");
    ben.line("meetings show Spring").exits(0).says("Its result has not been published");
    admin.line("meetings announce-vote Spring").exits(0).says("Elected: Ada\n");
    ben.line("meetings show Spring").exits(0).says("Elected: Ada\n").says("Only the outcome was announced.");
    assert_eq!(votes_for(&admin.json(&["meetings", "publish-vote", "Spring"])["result"], "Ada"), 3);

    // Three of five are less than two thirds of those present, although nobody is against.
    admin.line("meetings ask Spring --title Boat --motion --majority 2/3 --majority-of present --by-name").exits(0);
    ann.line("vote LINK --choice For --for-all").exits(0);
    admin.line("meetings close-vote Spring").exits(0).says("Majority needed: 4").says("The motion is rejected.");
    assert_eq!(votes_for(&admin.json(&["elections", "results", "Boat"]), "For"), 3);
    assert_eq!(votes_for(&admin.json(&["meetings", "results", "Spring"]), "For"), 3, "the vote that was called last");
    admin.line("elections results Spring").exits(3).says("is a meeting").says("voting meetings show");
    admin.line("meetings ask Spring --title Oars --motion").exits(0).says("from the floor");
    admin.line("meetings cancel-vote Spring --reason Withdrawn").exits(0).says("cancelled");
    admin.line("meetings check-out Spring 2").exits(0).says("absent");
    admin.line("meetings close Spring").exits(0).says("published");

    let bundle = ann.person.export("Spring");
    let verified = ann.line(&format!("verify {bundle}")).exits(0).says("Every check holds.").says("follows").says("in the minutes");
    let verified = verified.says("Vote 5: Boat (by name, from the floor)").says("met: 5 members, 3 needed").says("voted early");
    let verified = verified.says("Withdrawn");
    let verified = verified.says("12 steps recorded, 5 signed by members. 7 steps rest on the officer's word");
    assert_eq!(verified.stderr.matches("is in the bundle").count(), 12, "{verified:#?}");
    let shown = ann.person.json(&["verify", &bundle]);
    assert_eq!((&shown["votes"][0]["prepared"], &shown["votes"][0]["represented"]["voters"]), (&json!(true), &json!(2)));
    ann.line("receipt verify").exits(0);
}

#[test]
fn trustees_make_one_key_and_decrypt_each_vote_from_the_meetings_bundle() {
    let network = Network::start();
    let admin = network.person("admin");
    let trustees = [Person::at(&network.url), Person::at(&network.url)];
    let file = |trustee: &Person| trustee.path("key").display().to_string();
    let keys = trustees.each_ref().map(|it| it.json(&["trustee", "keygen", &file(it)])["public_key"].as_str().unwrap().to_owned());
    // The group is part of what the trustees' key is bound to.
    let id = spring(&admin, &format!("--proxies 1 --except 6 --trustee Gus={} --trustee Hal={} --threshold 2", keys[0], keys[1]));
    admin.line("meetings announce Spring").exits(0).says("voting trustee ceremony");
    for ceremony in trustees.each_ref().map(|it| Running::start(it, &["trustee", "ceremony", &id, "--key", &file(it)])) {
        ceremony.end().exits(0);
    }
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings check-in Spring 1 2 3").exits(0);
    admin.line("meetings proxy Spring 3 --holder 1").exits(0);
    let members: [Member; 3] = Member::all(&admin, &id);
    // The first vote is held, because two people cast its three ballots. The trustees still get the bundle for the second.
    for (title, in_favour) in [("Boat", 2), ("Oars", 1)] {
        let is_held = title == "Boat";
        admin.line(if is_held { "meetings check-out Spring 3" } else { "meetings check-in Spring 3" }).exits(0);
        admin.line(&format!("meetings ask Spring --title {title} --motion")).exits(0);
        for (at, member) in members.iter().enumerate() {
            let choice = if at < in_favour { "For" } else { "Against" };
            match at {
                2 if is_held => members[0].line(&format!("vote LINK --choice {choice} --for Cem")).says("Only 2 people can vote"),
                _ => member.line(&format!("vote LINK --choice {choice}")),
            }
            .exits(0);
        }
        admin.line("meetings close-vote Spring --wait 0").exits(0).says("voting trustee decrypt");
        for trustee in &trustees {
            trustee.line(&format!("trustee decrypt Spring --key {}", file(trustee))).exits(0).says("decryption is recorded");
        }
        assert_eq!(votes_for(&admin.json(&["meetings", "close-vote", "Spring", "--wait", "60"])["result"], "For"), in_favour);
    }
    trustees[0].line(&format!("trustee decrypt Spring --key {}", file(&trustees[0]))).exits(0).says("No vote is waiting");
    members[0].line(&format!("export Spring -o {}", members[0].person.path("bundle").display())).exits(3).says("held back");
}

#[test]
fn a_vote_is_limited_to_a_group_or_leaves_out_a_member_and_their_proxy_and_is_exported() {
    let (_network, admin) = club();
    let created = admin.line("meetings create --output json --title Spring --proxies 2 --group Section=Youth --group-name Youth");
    let id = created.exits(0).json()["id"].as_str().unwrap().to_owned();
    admin.line("voters fill Spring --members").exits(0);
    admin.line("meetings ask Spring --title Discharge --motion --except 4 --later").exits(0).says("limited to");
    admin.line("meetings ask Spring --title Discharge --motion --except 5 --by-name --replace 1").exits(0).says("not open yet");
    admin.line("meetings groups Spring --group Section=Adults").exits(0).says("Section: Adults").says("Youth");
    admin.line("meetings groups Spring --remove Juniors").exits(2).says("has no group");
    assert_eq!(admin.json(&["meetings", "groups", "Spring", "--remove", "Section: Adults"]).as_array().unwrap().len(), 2);
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings proxy Spring 5 --holder 4").exits(0);
    admin.line("meetings check-in Spring 1 2 4").exits(0);
    let [ann, ben, _, dan] = Member::all(&admin, &id);

    admin.line("meetings open-vote Spring Discharge").exits(0).says("0 of 3");
    dan.line("vote LINK --choice For --for Eve").exits(2);
    assert_eq!(dan.line("vote LINK --choice For --for-all --output json").exits(0).json().as_array().unwrap().len(), 1);
    ann.line("vote LINK --choice Against").exits(0);
    admin.line("meetings close-vote Spring").exits(0).says("2 of 3").says("The motion is rejected.");

    admin.line("meetings ask Spring --title Boat --motion --except 1").exits(3).says("fixed once it is announced");
    admin.line("meetings ask Spring --title Coach --method instant-runoff --candidate Ada --candidate Bob --group-name Youth --by-head").exits(0);
    dan.line("vote LINK --rank Ada").exits(3).says("not entitled to answer any");
    ann.line("vote LINK --rank Bob --rank Ada").exits(0);
    ben.line("vote LINK --rank Bob").exits(0);
    admin.line("meetings close-vote Spring --wait 60").exits(0).says("2 of 2");
    admin.line("meetings publish-vote Spring").exits(0);
    admin.line("meetings ask Spring --title Fees --motion").exits(0).says("add up in only one way");
    let by_head = admin.line("meetings by-head Spring").exits(0).says("repeat or run-off").stderr;
    assert!(!by_head.contains("already has one vote"), "{by_head}");
    admin.line("meetings cancel-vote Spring --reason Withdrawn").exits(0);
    admin.line("meetings close Spring").exits(0);

    let [csv, blt] = ["votes.csv", "votes.blt"].map(|name| ben.person.path(name).display().to_string());
    ben.line(&format!("export Spring --format csv -o {csv}")).exits(2).says("--vote");
    ben.line(&format!("export Spring --vote 1 -o {csv}")).exits(2).says("whole meeting");
    ben.line(&format!("export Spring --vote 1 --format csv -o {csv}")).exits(0).says("2 ballots");
    assert!(fs::read_to_string(&csv).unwrap().contains("10"), "Ann has ten votes");
    ben.line(&format!("export Coach --format blt -o {blt}")).exits(0).says("2 ballots");
    assert!(fs::read_to_string(&blt).unwrap().contains("1 2 1 0"), "Ann's secret ranking counts once");
}

#[test]
fn keys_that_were_made_offline_are_sent_as_links_for_the_whole_meeting() {
    let network = Network::start();
    let admin = network.person("admin");
    let server = MailServer::with(Security::Starttls, |_, _| Treatment::Take);
    let authority = Authority::new(&network, &server, "Member no;Name;E-Mail\n17;Ann;ann@example.org\n18;Ben;\n");
    admin.line("meetings create --title Spring --starts 2099-05-04T12:00:00Z").exits(0);
    admin.line(&format!("voters register {}/public.json --election Spring", authority.keys)).exits(0);
    admin.line("meetings ask Spring --title Boat --motion --later").exits(0);
    admin.line("voters freeze Spring").exits(0);
    admin.line("meetings announce Spring").exits(0);
    authority.send("Boat", &[]).exits(2).says("name the meeting");
    let mail = authority.send("Spring", &["--dry-run"]).exits(0).json()["mail"].clone();
    assert_eq!(mail["subject"], "Spring: your link for the meeting");
    let text = mail["text"].as_str().unwrap();
    assert!(text.contains("The meeting begins on Monday, 4 May 2099") && !text.contains("access code"), "{text}");
    assert!(text.contains("Agenda\n------\n\n1. Boat\n"), "{text}");
    assert!(!text.contains("reply"), "a reply would quote the key, and not reach the office: {text}");
    let letters = admin.path("letters.csv");
    assert_eq!(authority.send("Spring", &["--letters", letters.to_str().unwrap()]).exits(0).json()["sent"], 1);
    assert!(server.taken()[0].data.contains("DTSTART:20990504T120000Z"), "the mail has the calendar entry");
    let by_letter = fs::read_to_string(letters).unwrap().trim_end().rsplit_once(',').unwrap().1.to_owned();

    admin.line("meetings open Spring").exits(0);
    let members = [link_in(&server.taken()[0]), by_letter].map(|link| Member { person: Person::at(&network.url), link });
    for member in &members {
        member.line("meetings check-in LINK").exits(0);
    }
    admin.line("meetings open-vote Spring Boat").exits(0);
    for member in &members {
        let told = member.line("vote LINK --choice For --test-seal 1").exits(0).stderr;
        let test = told.split_whitespace().find(|word| word.contains("/app/check-seal#")).unwrap();
        admin.run(&["check-seal", test]).exits(0).says("Boat: For");
    }
    admin.line("meetings close-vote Spring --wait 60").exits(0).says("2 of 2");
}

#[test]
fn in_an_ordinary_election_a_member_who_votes_in_person_overrules_their_proxy() {
    let (_network, admin) = club();
    let id = draft(&admin, "--title Treasurer --candidate Ada --candidate Bob --by-head --proxies");
    admin.open(&id);
    admin.line("elections show Treasurer").exits(0).says("a member may hold 2");
    let [ann, ben, _, dan] = Member::all(&admin, &id);
    ben.line("meetings proxy LINK --holder Ann").exits(0);
    admin.line("meetings proxy Treasurer 3 --holder 1").exits(0);
    dan.line("vote LINK --choice Bob --for Ben").exits(2).says("you represent nobody");
    assert_eq!(ann.line("vote LINK --choice Ada --for-all --output json").exits(0).json().as_array().unwrap().len(), 3);
    ben.line("vote LINK --choice Bob").exits(0).says("Your vote is recorded.");
    admin.close(&id);
    let result = admin.json(&["elections", "results", &id]);
    assert_eq!((votes_for(&result, "Ada"), votes_for(&result, "Bob")), (json!(2), json!(1)));
    let bundle = admin.export(&id);
    admin.line(&format!("verify {bundle}")).exits(0).says("2 steps recorded, 1 signed by members. 1 step rests");
}
