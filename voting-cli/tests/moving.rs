//! A server moves to another machine in the middle of an election.

use std::path::Path;

use serde_json::json;
use voting_cluster::testing::http::get;

use crate::support::club::Club;
use crate::support::server::Server;
use crate::support::{Person, text};

/// Runs the `voting move` command of a block in the manual, with this machine's folder in place of `/srv/voting`.
fn follow(block: &str, machine: &Person, folder: &Path, parcel: &Path, typed: &str) -> crate::support::Ended {
    let line = block.lines().find_map(|line| line.strip_prefix("voting ")).unwrap();
    let line = line.replace("/srv/voting", text(folder)).replace("club.move", text(parcel));
    machine.with_stdin(typed, &line.split_whitespace().collect::<Vec<_>>())
}

#[test]
fn the_commands_of_the_manual_move_a_running_server_and_nothing_is_lost() {
    let page = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/operating/moving.md")).unwrap();
    let blocks = page.split("```sh\n").skip(1).map(|rest| rest.split("```").next().unwrap());
    let [out, arrive, cancel] = blocks.filter(|block| block.contains("voting move")).collect::<Vec<_>>().try_into().unwrap();
    let place = tempfile::tempdir().unwrap();
    let club = Club::with_copy_in(place.path());
    let election = club.open("Board");
    let first = election.vote(0);
    let Club { server, secretary, key } = club;
    let (old_config, parcel) = (server.config.clone(), secretary.path("club.move"));
    let (old_folder, machine) = (old_config.parent().unwrap(), Person::at(&server.url));

    follow(out, &server.home, old_folder, &secretary.path("missing/club.move"), "").exits(1);
    election.vote(1);
    follow(out, &server.home, old_folder, &parcel, "").exits(0).says(&key);
    let (old_machine, ended) = server.end();
    ended.exits(0).says("being moved");
    let start_old = || old_machine.run(&["serve", "--config", text(&old_config), "--listen", "127.0.0.1:0"]);
    start_old().exits(1).says("has been moved to another machine");
    assert!(old_machine.finding("copy", &["--config", text(&old_config)]).to_string().contains("has been moved"));
    let packed = std::fs::read(&parcel).unwrap();
    assert!(!String::from_utf8_lossy(&packed).contains("example.org"), "it is encrypted");

    let (folder, cut) = (machine.path("voting"), machine.path("cut.move"));
    std::fs::write(&cut, &packed[..packed.len() - 1]).unwrap();
    follow(arrive, &machine, &folder, &cut, &key).exits(5).says("damaged or incomplete");
    let other = voting_gateway::backup::copy::RecoveryKey::generate().unwrap().to_string();
    follow(arrive, &machine, &folder, &parcel, &other).exits(2).says("does not open");
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);
    follow(arrive, &machine, &folder, &parcel, &key).exits(0).says(text(place.path()));
    follow(arrive, &machine, &folder, &parcel, &key).exits(2).says("holds a server already");

    let settings = std::fs::read_to_string(folder.join("voting.toml")).unwrap();
    assert!(settings.contains("\ndata = \"data\"") && !settings.contains(text(old_folder)), "{settings}");

    let club = Club { server: Server::of(machine, folder.join("voting.toml")), secretary, key };
    assert_eq!(election.vote(0)["code"], first["code"]);
    election.vote(2);
    club.secretary.json(&["elections", "close", &election.id]); // with the session from before the move
    assert_eq!((club.voted(&election), &club.copy_finding()["ok"]), (json!(3), &json!(true)));
    assert_eq!(get(&club.server.url, "/network/restores").unwrap().json(), json!({"restores": []}));

    // It is too late to cancel, and the copy knows that.
    follow(cancel, &old_machine, old_folder, &parcel, "").exits(0).says("can be started");
    start_old().exits(1).says("the copy has blocks");
}
