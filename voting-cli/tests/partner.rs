//! Two servers in processes of their own: pairing them at the command line, and killing either at each step of an election.

use std::path::Path;

use serde_json::{Value, json};
use tempfile::TempDir;
use voting_cluster::testing::http::get;

use crate::support::club::Club;
use crate::support::relay::{Relay, Rule};
use crate::support::running::Running;
use crate::support::server::{PASSWORD, SECRETARY, Server};
use crate::support::terminal::typed;
use crate::support::{Person, eventually, nobody, text};

/// In the partner's request that hands over a new key, and in one that has steps of a trustee.
const KEY: &str = r#"{"key":""#;
const STEPS: &str = r#""entries":[""#;

struct Pair {
    home: Club,
    partner: Club,
    /// The partner reaches home through it.
    relay: Relay,
    /// Holds the partner's continuous copy.
    _disk: TempDir,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Victim {
    Home,
    Partner,
}

impl Pair {
    fn start() -> Self {
        let disk = tempfile::tempdir().unwrap();
        let (home, mut partner) = (Club::start(""), Club::start(&format!("to = '{}'\n", text(disk.path()))));
        partner = restarted(partner, |server| server.while_stopped(allow_private_partners));
        eventually("the partner's copy works", || partner.secretary.json(&["partner", "list"])["has_copy"] == true);

        let (relay, invitation) = (Relay::to(&home.server.url), home.secretary.json(&["partner", "invite"]));
        let (_, secret) = invitation["link"].as_str().unwrap().split_once("/app/partner#").unwrap();
        let link = format!("{}/app/partner#{secret}", relay.url);
        let accepted = partner.secretary.json(&["partner", "accept", &link]);
        let words: Vec<_> = accepted["words"].as_array().unwrap().iter().map(|word| word.as_str().unwrap()).collect();
        home.secretary.line("partner show").exits(0).says(&words.join(" "));
        partner.secretary.run(&["partner", "accept", &link]).exits(3).says("already used this link");

        let pair = Self { home, partner, relay, _disk: disk };
        for club in [&pair.home, &pair.partner] {
            club.secretary.line("partner confirm --yes").exits(0);
        }
        for club in [&pair.home, &pair.partner] {
            eventually("the pairing is active", || {
                let pairing = club.secretary.json(&["partner", "list"])["pairings"][0].take();
                pairing["state"] == "active" && pairing["is_present"] == true
            });
        }
        pair
    }

    /// Kills a server. When it comes back, the relay follows the `next` rule.
    fn kill(mut self, victim: Victim, next: Rule) -> Self {
        let relay = &self.relay;
        let kill = |server: Server| server.while_down(|_| relay.follow(next));
        match victim {
            Victim::Home => self.home = restarted(self.home, kill),
            Victim::Partner => self.partner = restarted(self.partner, kill),
        }
        self
    }

    /// Runs a command of home's secretary until something holds, and again whenever it ends before that.
    fn insist(&self, args: &[&str], mut holds: impl FnMut() -> bool) {
        let mut running = Running::start(&self.home.secretary, args);
        eventually(&args.join(" "), || {
            let is_done = holds();
            if !is_done && running.has_ended() {
                running = Running::start(&self.home.secretary, args);
            }
            is_done
        });
    }

    /// Returns what the public sees at home, below an election's path.
    fn public(&self, id: &str, below: &str) -> Value {
        get(&self.home.server.url, &format!("/elections/{id}{below}")).unwrap().json()
    }

    /// Publishes a held result, and checks that both servers' bundles prove it. Returns the words of `voting verify`.
    fn check_one_result(&self, id: &str, ballots: u64) -> String {
        eventually("the count finishes by itself", || self.public(id, "")["phase"] == "tallied");
        self.home.secretary.json(&["elections", "publish-result", id]);
        let shown = || get(&self.partner.server.url, &format!("/guarded/{id}")).unwrap().json();
        eventually("the partner destroys its key", || shown()["standing"]["key_destroyed_at"].is_string());
        assert_eq!(shown()["standing"]["alarms"], json!([]));

        let (observer, page) = (Person::at(&self.home.server.url), self.public(id, "/partner")["page"].take());
        let genesis = get(&self.home.server.url, "/network").unwrap().json()["genesis"].take();
        let file = observer.path("bundle");
        let verify = ["verify", text(&file), "--genesis", genesis.as_str().unwrap()];
        let [at_home, at_partner] = [id, page.as_str().unwrap()].map(|source| {
            observer.run(&["export", source, "-o", text(&file), "--force"]).exits(0);
            observer.json(&verify)["summary"].take()
        });
        assert!(at_home["report_digest"].is_string() && at_home["report_digest"] == at_partner["report_digest"], "{at_partner}");
        assert_eq!(at_partner["counts"]["ballots"], ballots);
        observer.run(&verify).exits(0).says(page.as_str().unwrap()).stdout
    }
}

/// The setting belongs at the top of the file, before any section.
fn allow_private_partners(data: &Path) {
    let config = data.with_file_name("voting.toml");
    let settings = std::fs::read_to_string(&config).unwrap();
    std::fs::write(config, format!("private_partners = true\n{settings}")).unwrap();
}

fn restarted(club: Club, restart: impl FnOnce(Server) -> Server) -> Club {
    let club = Club { server: restart(club.server), ..club };
    club.secretary.sign_in(SECRETARY, PASSWORD);
    club
}

#[test]
fn two_administrators_pair_their_servers_and_the_verifier_names_the_partner() {
    let pair = Pair::start();
    let id = pair.home.draft("Board", &["--partner"]);
    pair.home.secretary.json(&["elections", "open", &id]);
    let election = pair.home.with_members(id.clone());
    (0..3).for_each(|member| drop(election.vote(member)));
    eventually("the partner lists it", || pair.partner.secretary.line("partner list").exits(0).stdout.contains("Board"));
    pair.home.secretary.run(&["elections", "close", &id]).exits(0);

    let name = pair.public(&id, "/partner")["partner"]["name"].take();
    let verified = pair.check_one_result(&id, 3);
    assert!(
        verified.contains(&format!("{} is named as the partner that holds half the key", name.as_str().unwrap())),
        "{verified}"
    );

    typed(&pair.home.secretary, &["partner", "end"], &[("[y/N]", "n\n")]).exits(2).says("keep the partner running");
    pair.home.secretary.line("partner end --yes").exits(0);
    let refused = pair.home.secretary.line("elections create --title Shed --candidate Yes --candidate No --partner");
    refused.exits(3).says("has no partner");
    pair.home.secretary.line("partner invite").exits(0).on_stderr("Choose an independent organisation");
}

#[test]
fn the_organiser_is_told_what_the_partner_would_not_count_and_what_could_not_be_checked() {
    let pair = Pair::start();
    let secretary = &pair.home.secretary;
    secretary.line("meetings create --title Spring --partner --proxies 1").exits(0);
    secretary
        .with_stdin("Member no;Name\n1;Ann\n2;Ben\n3;Cyd\n4;Dan\n", &["voters", "import", "-", "--election", "Spring"])
        .exits(0);
    secretary.line("meetings groups Spring --except 4 --group-name Few").exits(0).says("`Few` is a small group");
    let token = secretary.line("tokens create Script --scope run --scope read").exits(0).stdout;
    let program = Person::at(&pair.home.server.url).with_env("VOTING_TOKEN", token.trim());
    program.line("meetings announce Spring").exits(0).says("could not check whether proxies could keep the partner from counting");

    let id = pair.home.draft("Board", &["--partner"]);
    secretary.json(&["elections", "open", &id]);
    pair.home.with_members(id).vote(0);
    secretary.line("elections close Board --hold-result").says("the partner will not count their ballots");

    let id = pair.home.draft("Shed", &["--partner", "--proxies", "1", "--paper", "paper-wins"]);
    secretary.json(&["elections", "open", &id]);
    let links = pair.home.ask(&format!("GET /elections/{id}/links"));
    let label = |member: usize| links["links"][member]["label"].as_str().unwrap();
    secretary.run(&["meetings", "proxy", &id, label(1), "--holder", label(0)]).exits(0);
    let election = pair.home.with_members(id);
    let (holder, link) = &election.members[0];
    holder.run(&["vote", link, "--for-all", "--choice", "Ada", "--yes"]).exits(0);
    election.vote(2);
    secretary.line("today").exits(0).says("needs a third person");
    election.vote(3);
    secretary.line("elections close Shed").exits(0);
    secretary.run(&["paper", "mark", "Shed", "--voter", label(3)]).exits(0).says("check them before you settle");
}

#[test]
fn voters_and_the_organiser_are_warned_of_a_count_of_two_people_and_the_partner_can_accept_it() {
    let pair = Pair::start();
    let secretary = &pair.home.secretary;
    secretary.line("elections create --title Shed --candidate Ada --candidate Bob --partner --proxies 1").exits(0);
    secretary.with_stdin("Member no;Name\n1;Ann\n2;Ben\n3;Cyd\n", &["voters", "import", "-", "--election", "Shed"]).exits(0);
    let id = secretary.json(&["elections", "show", "Shed"])["id"].as_str().unwrap().to_owned();
    secretary.json(&["elections", "announce", &id]);
    secretary.json(&["elections", "open", &id]);
    secretary.run(&["meetings", "proxy", &id, "2", "--holder", "1"]).exits(0);
    let links = pair.home.ask(&format!("GET /elections/{id}/links"));
    for link in links["links"].as_array().unwrap().iter().filter(|link| link["label"] != "2") {
        let vote = ["vote", link["url"].as_str().unwrap(), "--for-all", "--choice", "Ada", "--yes"];
        Person::at(&pair.home.server.url).run(&vote).exits(0).says("your vote may not stay secret: Only 2 people can vote");
    }
    secretary.line("elections close Shed --hold-result").says("counts nothing unless its administrator accepts it");
    let guardian = &pair.partner.secretary;
    eventually("the partner says why it waits", || {
        guardian.line("partner show").exits(0).stdout.contains("All online ballots: 3 ballots to count, cast by 2 people.")
    });
    guardian.line("partner accept-alarm --yes").exits(0);
    eventually("the count finishes", || pair.public(&id, "")["phase"] == "tallied");
}

#[test]
fn home_is_killed_at_each_step_and_there_is_one_result() {
    kill_at_each_step(Victim::Home);
}

#[test]
fn the_partner_is_killed_at_each_step_and_there_is_one_result() {
    kill_at_each_step(Victim::Partner);
}

/// Each kill comes when one server has done something that the other has not heard of, or may not have.
fn kill_at_each_step(victim: Victim) {
    let mut pair = Pair::start();
    let create = "elections create --title Board --method schulze --candidate Ada --candidate Bob --partner --output json";
    let id = pair.home.secretary.line(create).exits(0).json()["id"].as_str().unwrap().to_owned();
    let roll = "email\nann@example.org\nben@example.org\ncem@example.org\n";
    pair.home.secretary.with_stdin(roll, &["voters", "import", "-", "--election", &id]).exits(0);
    let announce = ["elections", "announce", id.as_str()];
    let phase = |pair: &Pair| pair.home.secretary.json(&["elections", "show", &id])["phase"].take();

    // The partner has made its key.
    pair.relay.follow(Rule::CutAt { text: KEY, after: 0 });
    pair.insist(&announce, || pair.relay.is_cut());
    assert_eq!(phase(&pair), "draft");
    pair = pair.kill(victim, Rule::CutAt { text: STEPS, after: 0 });

    // It has taken a step of the ceremony.
    pair.insist(&announce, || pair.relay.is_cut());
    assert_eq!(phase(&pair), "ready");
    pair = pair.kill(victim, Rule::Pass);
    pair.insist(&announce, || pair.public(&id, "")["phase"] == "scheduled");

    pair.home.secretary.json(&["elections", "open", &id]);
    pair = pair.kill(victim, Rule::Pass);

    let election = pair.home.with_members(id.clone());
    for (at, (member, link)) in election.members.iter().enumerate() {
        member.json(&["vote", link, "--rank", if at == 0 { "Bob" } else { "Ada" }, "--yes"]);
        if at == 1 {
            pair = pair.kill(victim, Rule::Pass);
        }
    }

    pair.relay.follow(Rule::Cut);
    pair.insist(&["elections", "close", &id], || pair.public(&id, "")["phase"] == "closed");
    pair = pair.kill(victim, Rule::CutAt { text: STEPS, after: 0 });

    // It has mixed the ballots. Its next steps are that mix again, and then its part of the decryption.
    let mixers = |pair: &Pair| pair.public(&id, "/secrecy")["mixes"][0]["mixers"].take();
    eventually("the partner mixes", || pair.relay.is_cut());
    assert_eq!(mixers(&pair), json!([1]));
    pair = pair.kill(victim, Rule::CutAt { text: STEPS, after: 1 });

    eventually("the partner decrypts", || pair.relay.is_cut());
    assert_eq!((mixers(&pair), phase(&pair)), (json!([1, 2]), json!("closed")));
    pair = pair.kill(victim, Rule::Pass);

    pair.check_one_result(&id, 3);
    assert_eq!(pair.home.secretary.json(&["elections", "results", &id])["contests"][0]["options"][0]["name"], "Ada");
}

#[test]
fn the_demonstration_has_an_open_election_that_its_partner_follows() {
    let person = Person::at(&nobody());
    let mut running = Running::start(&person, &["dev", "--partner", "--ephemeral", "--port", "0", "--output", "json"]);
    let partner = running.started()["partner"].take();
    let (url, path) = (partner["url"].as_str().unwrap(), format!("/guarded/{}", partner["election"].as_str().unwrap()));
    assert_eq!(partner["page"], format!("{url}/app{path}"));
    eventually("the partner follows it", || get(url, &path).unwrap().json()["phase"] == "open");
    running.stop();
}
