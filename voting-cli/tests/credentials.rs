//! Generates voters' keys offline and sends them through a real mail server.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};
use voting_gateway::testing::smtp::{MailServer, ReceivedMail, Step, Treatment};

use crate::mail::section;
use crate::support::network::Network;
use crate::support::running::Running;
use crate::support::{Ended, Person, nobody, numbered_roll};

/// The user who generates the keys, on a machine without a gateway.
pub(crate) struct Authority {
    person: Person,
    pub(crate) keys: String,
    config: PathBuf,
}

impl Authority {
    /// Makes keys for a list, to be sent through a mail server.
    pub(crate) fn new(network: &Network, server: &MailServer, list: &str) -> Self {
        let person = Person::at(&nobody());
        let [members, keys, config] = ["members.csv", "keys", "mail.toml"].map(|name| person.path(name));
        fs::write(&members, list).unwrap();
        let text = format!("organisation = \"Club\"\npublic_url = \"{}\"\n{}retry_seconds = 1\n", network.url, section(server));
        fs::write(&config, text).unwrap();
        let keys = keys.display().to_string();
        person.run(&["voters", "credentials", "--file", members.to_str().unwrap(), "-o", &keys]).exits(0);
        Self { person, keys, config }
    }

    /// Registers the keys, opens the election and returns its id.
    pub(crate) fn open(&self, admin: &Person) -> String {
        let id = admin.draft("Board", &["--open"]);
        admin.run(&["voters", "register", &format!("{}/public.json", self.keys), "--election", &id]).exits(0);
        admin.run(&["voters", "freeze", &id]).exits(0);
        admin.publish_and_open(&id);
        id
    }

    fn args<'a>(&'a self, id: &'a str, more: &[&'a str]) -> Vec<&'a str> {
        let config = self.config.to_str().unwrap();
        let args = ["voters", "send", &self.keys, "--election", id, "--config", config, "--output", "json"];
        args.iter().chain(more).copied().collect()
    }

    pub(crate) fn send(&self, id: &str, more: &[&str]) -> Ended {
        self.person.run(&self.args(id, more))
    }
}

/// The link in a mail.
pub(crate) fn link_in(mail: &ReceivedMail) -> String {
    let text = mail.data.replace("=\r\n", "").replace("=23", "#").replace("=3D", "=");
    let at = text.find("http://").unwrap();
    text[at..].split_whitespace().next().unwrap().to_owned()
}

fn recipients(taken: &[ReceivedMail]) -> BTreeMap<&str, usize> {
    taken.iter().fold(BTreeMap::new(), |mut all, mail| {
        *all.entry(mail.to.as_str()).or_default() += 1;
        all
    })
}

#[test]
fn everybody_gets_the_link_with_their_key_once_and_votes_with_it() {
    let network = Network::start();
    let admin = network.person("admin");
    let server = MailServer::with(voting_gateway::mail::Security::Starttls, |address, before| match address {
        "gone@example.org" => Treatment::Refuse,
        "busy@example.org" if before == 0 => Treatment::Defer,
        _ => Treatment::Take,
    });
    let list = "Mitgliedsnummer;Name;E-Mail;Sprache\n17;Ann Lee;ann@example.org;de\n18;Ben;busy@example.org;\n19;Cem;gone@example.org;\n20;Dora;;\n";
    let authority = Authority::new(&network, &server, list);
    let public = fs::read_to_string(format!("{}/public.json", authority.keys)).unwrap();
    assert!(public.contains("\"17\"") && !public.contains("Ann") && !public.contains('@'), "{public}");

    let id = authority.open(&admin);
    let words = authority.person.write("words.txt", "{title}: Ihr Schlüssel\n\nGuten Tag {name}, hier ist er: {link}\n");
    let own = ["--text-file", words.as_str()];
    let looked = authority.send(&id, &[own.as_slice(), &["--dry-run"]].concat()).exits(0).json();
    assert_eq!((&looked["would_send"], &looked["mail"]["subject"]), (&json!(3), &json!("Board: Ihr Schlüssel")), "{looked}");
    assert!(looked["mail"]["text"].as_str().unwrap().ends_with("#…") && server.taken().is_empty(), "{looked}");
    let sent = authority.send(&id, &[]).exits(0).json();
    assert_eq!((&sent["sent"], &sent["before"]), (&json!(2), &json!(0)), "{sent}");
    let unreached = |sent: &Value| -> Vec<String> {
        sent["unreached"].as_array().unwrap().iter().map(|to| to["label"].as_str().unwrap().to_owned()).collect()
    };
    assert_eq!(unreached(&sent), ["20", "19"], "{sent}");
    assert!(sent["unreached"][0]["reason"].as_str().unwrap().contains("0004.key"), "{sent}");
    let taken = server.taken();
    assert_eq!(recipients(&taken), BTreeMap::from([("ann@example.org", 1), ("busy@example.org", 1)]));
    assert!(taken[0].data.contains("Guten Tag Ann Lee"), "{}", taken[0].data);

    // An address is corrected, and only that voter gets a mail.
    let voters = format!("{}/voters.csv", authority.keys);
    let corrected = fs::read_to_string(&voters).unwrap().replace("gone@example.org", "cem@example.org");
    fs::write(&voters, corrected).unwrap();
    let again = authority.send(&id, &[]).exits(0).json();
    assert_eq!((&again["sent"], &again["before"], unreached(&again)), (&json!(1), &json!(2), vec!["20".to_owned()]), "{again}");
    let taken = server.taken();
    assert_eq!(taken.last().unwrap().to, "cem@example.org");

    // Voters without an email address get a letter.
    let letters = authority.person.path("letters.csv");
    authority.send(&id, &["--letters", letters.to_str().unwrap()]).exits(0);
    let letters = fs::read_to_string(&letters).unwrap();
    let (_, link) = letters.lines().nth(1).unwrap().rsplit_once(',').unwrap();
    assert!(letters.lines().nth(1).unwrap().starts_with("20,Dora,"), "{letters}");
    let mangled = format!("<{}>.", link.replace('#', "%23"));
    Person::at(&nobody()).run(&["vote", &mangled, "--choice", "Bob", "--output", "json"]).exits(0);

    // The link alone is enough to vote from any machine, and the first ballot counts.
    let (link, voter) = (link_in(&taken[0]), Person::at(&nobody()));
    let voted = voter.json(&["vote", &link, "--choice", "Ada"]);
    assert_eq!((&voted["election"], &voted["new"]), (&json!(id), &json!(true)));
    Person::at(&nobody()).run(&["vote", &link, "--choice", "Bob", "--output", "json"]).exits(3).on_stderr("already_voted");
    voter.run(&["vote", &link[..link.len() - 1], "--choice", "Ada"]).exits(2).on_stderr("a part of it is missing");
    voter.run(&["login", "--link", &link]).exits(2).on_stderr("voting vote");

    // Each reminder reaches every voter who has not voted exactly once.
    for reminder in 1..=2 {
        let reminded = authority.send(&id, &["--reminder"]).exits(0).json();
        assert_eq!((&reminded["sent"], &reminded["voted"]), (&json!(2), &json!(1)), "{reminder}: {reminded}");
    }
    assert_eq!(
        recipients(&server.taken()),
        BTreeMap::from([("ann@example.org", 1), ("busy@example.org", 3), ("cem@example.org", 3)])
    );

    // No links are sent for an election in which the keys are not registered.
    let other = Authority::new(&network, &server, "17;Eve;eve@example.org\n");
    let stranger = other.open(&admin);
    authority.send(&stranger, &[]).exits(3).on_stderr("does not know the key of `17`");
    let foreign = link.replace(&id, &stranger);
    voter.run(&["vote", &foreign, "--choice", "Ada", "--output", "json"]).exits(3).on_stderr("unknown_voter_key");
}

#[test]
fn no_key_goes_out_unless_the_ledger_shows_that_the_roll_has_no_others() {
    let (network, server) = (Network::start(), MailServer::start());
    let admin = network.person("admin");
    let authority = Authority::new(&network, &server, "17;Eve;eve@example.org\n18;Fay;fay@example.org\n");
    let extra = admin.path("extra").display().to_string();
    admin.run(&["voters", "credentials", "--file", &admin.write("extra.txt", "office\n"), "-o", &extra]).exits(0);
    let announce = |title: &str, lists: &[&String], is_frozen: bool| {
        admin.line(&format!("elections create --title {title} --open --motion")).exits(0);
        for (at, keys) in lists.iter().enumerate() {
            let registered = admin.line(&format!("voters register {keys}/public.json --election {title}")).exits(0);
            assert_eq!(registered.stderr.contains("1 key was registered later"), at > 0, "{registered:?}");
        }
        if is_frozen {
            admin.run(&["voters", "freeze", title]).exits(0);
        }
        admin.run(&["elections", "publish", title]).exits(0);
    };

    announce("Padded", &[&authority.keys, &extra], true);
    authority.send("Padded", &[]).exits(5).says("has 3 voters, but only 2");
    // The office must not escape the check by voting first.
    admin.line("elections open Padded").exits(0);
    admin.line(&format!("vote Padded --credential {extra}/0001.key --choice For")).exits(0);
    authority.send("Padded", &[]).exits(3).says("cannot be checked");
    assert!(server.taken().is_empty());
    assert_eq!(authority.send("Padded", &["--accept-roll"]).exits(0).json()["sent"], 2);

    announce("Unfrozen", &[&authority.keys], false);
    authority.send("Unfrozen", &["--dry-run"]).exits(0).says("is not frozen");
    let by_position = ["voters", "send", "Unfrozen", &authority.keys, "--config", authority.config.to_str().unwrap(), "--dry-run"];
    authority.person.run(&by_position).exits(0).says("is not frozen");
    announce("Exact", &[&authority.keys], true);
    authority.send("Exact", &["--dry-run"]).exits(0).says("the roll is frozen, with exactly the keys");

    admin.line("elections close Padded").exits(0);
    let bundle = admin.export("Padded");
    admin.run(&["verify", &bundle]).exits(0).says("frozen: no further voter");
    assert_eq!(admin.json(&["verify", &bundle])["roll_frozen"], true);
}

#[test]
fn a_program_registers_and_sends_keys_with_a_token() {
    let (network, server) = (Network::start(), MailServer::start());
    let created = network.person("admin").json(&["tokens", "create", "Keys", "--scope", "drafts,rolls,run"]);
    let program = Person::at(&network.url).with_env("VOTING_TOKEN", created["token"].as_str().unwrap());
    let authority = Authority::new(&network, &server, "17;Eve;eve@example.org\n");
    let id = authority.open(&program);
    assert_eq!(program.run(&authority.args(&id, &[])).exits(0).json()["sent"], 1);

    // The server would refuse this token, but the addresses in a file and in a link never get it.
    let elsewhere = Person::at(&nobody()).with_env("VOTING_TOKEN", "voting_a_b");
    elsewhere.run(&authority.args(&id, &[])).exits(0);
    elsewhere.run(&["vote", &link_in(&server.taken()[0]), "--choice", "Ada"]).exits(0);
}

#[test]
fn killed_at_any_moment_only_the_mail_under_way_comes_twice() {
    const VOTERS: usize = 120;
    const KILLS: usize = 3;
    let network = Network::start();
    let admin = network.person("admin");
    let server = MailServer::start();
    let authority = Authority::new(&network, &server, &numbered_roll(VOTERS));
    let id = authority.open(&admin);
    for kill in 1..=KILLS {
        let running = Running::start(&authority.person, &authority.args(&id, &[]));
        let taken = server.wait_for(kill * VOTERS / (KILLS + 1)).len();
        drop(running);
        assert!(taken < VOTERS, "it was over before it was killed");
    }
    let last = authority.send(&id, &[]).exits(0).json();
    assert_eq!(last["sent"].as_u64().unwrap() + last["before"].as_u64().unwrap(), VOTERS as u64, "{last}");
    let taken = server.taken();
    let times = recipients(&taken);
    let twice = times.values().filter(|times| **times == 2).count();
    assert_eq!(times.len(), VOTERS);
    let in_place = taken.iter().enumerate().filter(|(at, mail)| mail.to == format!("member-{at}@example.org"));
    assert!(in_place.count() < VOTERS / 8, "the mails follow the list");
    assert!(times.values().all(|times| *times <= 2) && twice <= KILLS, "{twice} came twice");
}

#[test]
fn sending_waits_out_a_providers_limit_and_keeps_its_own_across_runs() {
    let (network, server) = (Network::start(), MailServer::start());
    let refusals = std::sync::atomic::AtomicUsize::new(0);
    server.answer(move |step, _| {
        let is_refused = step == Step::Data && refusals.fetch_add(1, std::sync::atomic::Ordering::Relaxed) == 1;
        is_refused.then(|| "550 5.4.5 Daily user sending limit exceeded.".to_owned())
    });
    let authority = Authority::new(&network, &server, "email\nann@example.org\nben@example.org\ncy@example.org\n");
    let id = authority.open(&network.person("admin"));
    let ended = authority.send(&id, &[]).exits(0).on_stderr("sending limit is reached: 550 5.4.5");
    assert_eq!((ended.json()["sent"].as_u64(), server.taken().len()), (Some(3), 3));

    let mut reminder = Running::start(&authority.person, &authority.args(&id, &["--reminder", "--set", "mail.per_day=4"]));
    reminder.wait_for("at most 4 in 24 hours");
    assert_eq!(server.taken().len(), 4);
}
