//! The doctor's bug report contains the useful data and no secrets.

use std::fs;

use serde_json::Value;
use voting_cluster::local::free_ports;
use voting_cluster::testing::http::request;
use voting_cluster::testing::{Deployment, Part};

use crate::support::deployment::{person, voting};
use crate::support::{Person, assert_owner_only, nobody};

/// Generates the report, and asserts that it contains none of these secrets.
fn report(person: &Person, args: &[&str], secrets: &[&str]) -> Value {
    let file = person.path("report.json");
    let mut doctor = person.command();
    let ended = doctor.env("PATH", person.path("")).args(["doctor", "--report"]).arg(&file).args(args).output().unwrap();
    let text = fs::read_to_string(&file).unwrap_or_else(|error| panic!("{error}: {ended:?}"));
    for secret in secrets {
        assert_eq!(text.lines().find(|line| line.contains(secret)), None, "{secret}");
    }
    assert_owner_only(&file);
    fs::remove_file(file).unwrap();
    serde_json::from_str(&text).unwrap()
}

/// Returns keys, tokens and an access code that are valid in this network.
fn real_secrets(network: &Deployment, admin: &Person) -> Vec<String> {
    let (url, text) = (&network.urls()[0], |value: &Value| value.as_str().unwrap().to_owned());
    let login = r#"{"email":"admin@example.com","password":"adminpass","client":"cli"}"#;
    let session = request(url, "POST /auth/login", &[], login).unwrap().json();
    let election = text(&admin.json(&["elections", "show", "Board election"])["id"]);
    let bearer = format!("Bearer {}", text(&session["access_token"]));
    let links = request(url, &format!("GET /elections/{election}/links"), &[("authorization", &bearer)], "").unwrap().json();
    let keys = fs::read_dir(network.folder().join("keys")).unwrap().map(|key| fs::read_to_string(key.unwrap().path()).unwrap());
    let drawn = [&session["access_token"], &session["refresh_token"], &links["links"][0]["code"]].map(text);
    keys.map(|key| key.trim().lines().last().unwrap().to_owned()).chain(drawn).collect()
}

#[test]
fn a_report_of_a_network_has_what_helps_and_no_secret() {
    let network = Deployment::start(voting(), 4, 1);
    let admin = person(&network, 0, "admin");
    let real = real_secrets(&network, &admin);
    let chosen = ["purple walrus", "green#heron", "green%23heron", "alice@example.com", "203.0.113.77", "2001:db8:85a3::7334"];
    let mut secrets: Vec<_> = real.iter().map(String::as_str).chain(chosen).collect();
    let mut planted: String = secrets.iter().map(|secret| format!("WARN saw {secret} here\nvalue=\"{secret}\"\n")).collect();
    planted.push_str("smtp://club:blue-otter@localhost\nhttps://vote.example.org/vote/1#short\n{\"password\":\"adminpass\"}\n");
    secrets.extend(["blue-otter", "#short", "adminpass", "admin@example.com", "mail-login"]);
    secrets.extend(real.iter().flat_map(|token| token.split('.')).filter(|part| part.len() > 10));
    let log = admin.path("gateway.log");
    fs::write(&log, network.log(Part::Gateway(0)) + &planted).unwrap();

    // These Redis servers accept any password for the default user.
    let settings =
        fs::read_to_string(network.config(Part::Gateway(0))).unwrap().replace("redis://", "redis://default:green%23heron@");
    let mail = "server = \"127.0.0.1\"\nuser = \"mail-login\"\npassword_file = \"mail\"\nsender = \"votes@example.org\"";
    let (config, url, dead) = (network.folder().join("planted.toml"), &network.urls()[0], free_ports(1));
    fs::write(&config, format!("public_url = \"{url}\"\n{settings}\n[mail]\nport = {dead}\n{mail}\n")).unwrap();
    fs::write(network.folder().join("mail"), "purple walrus\n").unwrap();
    let args = ["--config", config.to_str().unwrap(), "--log", log.to_str().unwrap()];
    network.until("all to tell their version", |_| {
        let all = "authority-0, authority-1, authority-2, authority-3, gateway-0, this command";
        admin.finding("versions", &args[..2])["detail"] == format!("{}: {all}", env!("CARGO_PKG_VERSION"))
    });

    assert!(report(&admin, &[], &secrets)["findings"].to_string().contains("signed in as [mail "));
    let report = report(&admin, &args, &secrets);
    for (part, has) in [
        ("/findings", "4 of 4 are heard of"),
        ("/versions/authority-3", env!("CARGO_PKG_VERSION")),
        ("/settings/connections", "2000"),
        ("/settings/redis/servers", "127.0.0.1:"),
        ("/settings/mail/user", "[left out]"),
        ("/status/authorities", "authority-2"),
        ("/metrics", "ledger_height"),
        ("/files", "blocks.redb"),
        ("/logs", "membership"),
        ("/logs", "WARN saw [address "),
    ] {
        assert!(report.pointer(part).is_some_and(|part| part.to_string().contains(has)), "{part} lacks {has}: {report:#}");
    }
}

#[test]
fn a_server_that_does_not_start_is_reported_with_its_journal() {
    let operator = Person::at(&nobody());
    let (config, journalctl) = (operator.path("voting.toml").display().to_string(), operator.path("journalctl"));
    fs::write(&config, "organisation = \"Club\"\nlogin = \"purple walrus\n").unwrap();
    let args = ["--config", &config];
    assert_eq!(report(&operator, &args, &["walrus"])["logs"], Value::Array(Vec::new()), "a machine without systemd");

    // This fake `journalctl` prints its arguments.
    std::os::unix::fs::symlink("/bin/echo", journalctl).unwrap();
    let report = report(&operator, &args, &["walrus"]);
    assert!(report["logs"][0]["lines"][0].as_str().unwrap().contains("--unit=voting.service"), "{report:#}");
    assert!(report["findings"].to_string().contains("line 2"), "{report:#}");

    operator.run(&["doctor", "--report", &config]).exits(2).on_stderr("is there already");
    let new = operator.path("new.json").display().to_string();
    operator.run(&["doctor", "--report", &new, "--log", "missing.log"]).exits(2).on_stderr("missing.log");
}
