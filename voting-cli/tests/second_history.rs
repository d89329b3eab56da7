//! An operator closes an election twice, from a copy of the server's disk, to learn the vote in which the two results differ.

use crate::support::network::Network;
use crate::support::rollback::Snapshot;
use crate::support::running::Running;
use crate::support::{Ended, Person, numbered_roll};

const WEAK: &str = "could obtain two results";

struct Trustee {
    person: Person,
    key: String,
    /// The value for `--trustee`.
    named: String,
}

impl Trustee {
    fn new(name: &str, network: &Network) -> Self {
        let person = Person::at(&network.url);
        let key = person.path("trustee.key").to_str().unwrap().to_owned();
        let named = format!("{name}={}", person.json(&["trustee", "keygen", &key])["public_key"].as_str().unwrap());
        Self { person, key, named }
    }

    fn decrypt(&self, id: &str) -> Ended {
        self.person.run(&["trustee", "decrypt", id, "--key", &self.key, "--yes", "--output", "json"])
    }
}

#[test]
fn with_a_weak_threshold_everyone_is_warned_and_the_second_result_raises_the_alarm() {
    let network = Network::durable();
    let admin = network.person("admin");
    let observer = Person::at(&network.url);
    let [ann, ben] = ["Ann", "Ben"].map(|name| Trustee::new(name, &network));
    let board = ["--trustee", "The voting server", "--trustee", &ann.named, "--trustee", &ben.named, "--short-ceremony"];

    // By default both people must decrypt, so neither can be passed over the second time.
    let usual = admin.draft("Usual", &board);
    let shown = admin.run(&["elections", "show", &usual]).exits(0).says("3 of 3 must decrypt");
    assert!(!shown.stdout.contains(WEAK), "{shown:?}");

    let id = admin.draft("Weak", &[&board[..], &["--threshold", "2"]].concat());
    admin.with_stdin(&numbered_roll(12), &["voters", "add", &id, "-"]).exits(0);
    admin.run(&["elections", "publish", &id, "--wait", "0"]).exits(0);
    let ceremonies = [&ann, &ben].map(|it| Running::start(&it.person, &["trustee", "ceremony", &id, "--key", &it.key, "--yes"]));
    for ceremony in ceremonies {
        ceremony.end().exits(0).says(WEAK);
    }
    admin.open(&id);
    let links: Vec<_> = admin.links(&id).into_values().collect();
    let vote = |at: usize| observer.run(&["vote", &links[at], "--choice", ["Ada", "Bob"][at % 2]]).exits(0).says(WEAK);
    (0..11).for_each(|at| drop(vote(at)));
    let count_with = |trustee: &Trustee, ballots: u64| {
        admin.run(&["elections", "close", &id, "--wait", "0"]).exits(0);
        assert_eq!(trustee.decrypt(&id).exits(0).json()["ballots"], ballots);
        admin.close(&id);
    };
    let folder = observer.path("board");
    let copy = || observer.run(&["board", "copy", &id, folder.to_str().unwrap(), "--output", "json"]);

    let (snapshot, network) = Snapshot::take(network);
    count_with(&ann, 11);
    assert_eq!(ann.decrypt(&id).exits(0).json()["comparison"], "same");
    copy().exits(0);
    copy().exits(0);

    let _network = snapshot.put_back_in_silence(network);
    ann.decrypt(&id).exits(5).says("voting has not closed");
    copy().exits(5).says("with 11 ballots, but now it is not closed");
    vote(11);
    count_with(&ben, 12);

    ann.decrypt(&id).exits(5).says("other_sums_published").says("decrypted 11 ballots").says("different set of 12");
    ann.person.run(&["trustee", "status", &id]).exits(5).says("not the one that you helped to decrypt");
    assert_eq!(ben.decrypt(&id).exits(0).json()["comparison"], "same", "he cannot tell");
    copy().exits(5).says("history_changed").says("with 11 ballots, but now it was closed at").says("with 12");

    observer.run(&["verify", &observer.export(&id)]).exits(0).says(WEAK);
    let secrecy = voting_cluster::testing::http::get(&observer.url, &format!("/elections/{id}/secrecy")).unwrap().json();
    assert_eq!(secrecy["weak_threshold"], true);
}
