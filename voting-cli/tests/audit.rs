//! An auditor copies the audit log and detects changes to it.

use crate::support::network::Network;

#[test]
fn a_log_is_copied_goes_on_after_a_kill_and_a_change_is_found_out() {
    let network = Network::durable();
    let admin = network.person("admin");
    let file = admin.path("log.jsonl");
    let copy = file.display().to_string();
    let create = ["elections", "create", "--title", "Audited", "--open", "--candidate", "Ada", "--candidate", "Bob"];
    admin.run(&create).exits(0);
    let first = admin.json(&["audit", "save", &copy]);
    assert_eq!(first["lines"], first["signed"]);
    let older = admin.path("older.head");
    std::fs::copy(admin.path("log.jsonl.head"), &older).unwrap();
    admin.run(&["audit", "show"]).exits(0).on_stdout("POST /elections").on_stdout("done");

    let network = network.kill_and_restart();
    admin.run(&["login", "--email", "admin@example.com"]).exits(2); // no password on standard input
    let admin_again = network.person("admin");
    let second = admin_again.json(&["audit", "save", &copy]);
    assert!(second["lines"].as_u64() > first["lines"].as_u64(), "{second}");
    let head = older.display().to_string();
    let verified = admin_again.run(&["audit", "verify", &copy, "--head", &head]).exits(0).stdout;
    assert!(verified.contains("every line follows the one before it"), "{verified}");

    assert!(verified.contains("only this gateway, and only the period below"), "{verified}");

    // Change one word in the copy, then in the gateway's own log.
    let whole = std::fs::read_to_string(&file).unwrap();
    std::fs::write(&file, whole.replacen("done", "gone", 1)).unwrap();
    admin_again.run(&["audit", "verify", &copy, "--output", "json"]).exits(5).on_stderr("audit_broken");
    std::fs::write(&file, whole.lines().take(2).map(|line| format!("{line}\n")).collect::<String>()).unwrap();
    admin_again.run(&["audit", "verify", &copy]).exits(5).on_stderr("its end was cut off");

    let data = network.data();
    let stopped = network.stopped();
    let log = data.join("audit.jsonl");
    let text = std::fs::read_to_string(&log).unwrap();
    std::fs::write(&log, text.replacen("done", "gone", 1)).unwrap();
    let data = data.display().to_string();
    let ended = admin_again.run(&["dev", "--port", "0", "--data", &data]).exits(1);
    assert!(ended.stderr.contains("cannot append to the audit log") && ended.stderr.contains("audit.jsonl"), "{ended:?}");
    std::fs::write(&log, text).unwrap();
    drop(stopped.start());
}
