//! `voting bench --voters` gets every voter to a receipt, and finds the server's cost. No speed is asserted.

use crate::support::{Person, nobody};

#[test]
fn whole_voters_are_measured_in_both_forms_and_at_three_loads() {
    let ended = Person::at(&nobody()).line("bench --voters 3 --output json").exits(0);
    assert_eq!(ended.stderr.contains("not fully optimised"), cfg!(debug_assertions), "{ended:?}");
    let figures = ended.json();
    let parts = figures.as_array().unwrap();
    let measured = parts.iter().map(|part| {
        for figure in ["verification_ms", "ballot_bytes", "server_memory_mb"] {
            assert!(part[figure].as_f64().unwrap() > 0.0, "{part}");
        }
        (part["form"].as_str().unwrap(), part["arrivals_per_second"].as_u64(), part["voting"]["votes"].as_u64().unwrap())
    });
    let loads = |form| [(form, Some(5), 1), (form, Some(50), 3), (form, None, 3)];
    assert_eq!(measured.collect::<Vec<_>>(), [&loads("summed")[..], &loads("ranked"), &[("summed", None, 30)]].concat());
    for figure in ["server_ms", "check_ms", "client_ms", "disk_bytes"] {
        assert!(parts[6][figure].as_f64().unwrap() > 0.0, "{}", parts[6]);
    }
}

#[test]
fn chosen_rows_are_repeated_and_their_memory_is_compared() {
    let ended = Person::at(&nobody()).line("bench --voters 1 --rows burst,large-burst --runs 2").exits(0);
    assert_eq!(ended.stderr.matches("voters in a burst").count(), 4, "{ended:?}");
    assert_eq!(ended.stdout.matches(", burst").count(), 2, "{ended:?}");
    assert!(!ended.stdout.contains("ranked"), "{ended:?}");
    assert!(ended.stdout.contains("MB for 10 voters, "), "{ended:?}");
    assert!(ended.stdout.contains("Checking that the roll is up to date takes "), "{ended:?}");
}

#[test]
fn votes_over_http_are_measured_alone() {
    let figures = Person::at(&nobody()).line("bench --http --votes 1000 --http-in-flight 64 --output json").exits(0).json();
    let names: Vec<_> = figures.as_array().unwrap().iter().map(|part| part["name"].as_str().unwrap()).collect();
    assert_eq!(names, ["over HTTP, full load"]);
}

#[test]
#[cfg(target_os = "linux")]
fn a_whole_election_outlasts_the_loss_of_a_redis_primary_and_an_authority() {
    let operator = Person::at(&nobody()).with_env("PATH", &std::env::var("PATH").unwrap());
    for ignored in ["--authorities 1", "--chains 2", "--rows steady", "--pace 5"] {
        operator.line(&format!("bench --election 30 {ignored}")).exits(2);
    }
    let ended = operator.line("bench --election 30 --output json").exits(0);
    for fault in ["killed a Redis primary", "killed an authority"] {
        assert!(ended.stderr.contains(fault), "{ended:?}");
    }
    let report = ended.json();
    let steps = report["elections"][0]["steps"].as_array().unwrap();
    let names: Vec<_> = steps.iter().map(|step| step["step"].as_str().unwrap()).collect();
    assert_eq!(names.join(" "), "import roll opening invitations voting count minutes export verification backup erasure");

    let step = |name: &str| steps.iter().find(|step| step["step"] == name).unwrap();
    for (name, role) in [("voting", "redis"), ("voting", "authority"), ("voting", "gateway"), ("verification", "verifier")] {
        let figures = step(name)["roles"].as_array().unwrap().iter().find(|figures| figures["role"] == role).unwrap();
        for figure in ["processor_seconds", "peak_memory_mb", "disk_mb"] {
            assert!(figures[figure].as_f64().unwrap() > 0.0, "{figures}");
        }
    }
    // The page repeats its requests every few seconds, so any one step may have none.
    assert!(steps.iter().any(|step| step["page"]["requests"].as_u64().unwrap() > 0), "{report}");
    assert!(step("voting")["page"]["live_updates"].as_u64().unwrap() > 0, "{}", step("voting"));
}

#[test]
fn the_benchmarks_servers_take_no_settings_from_the_environment() {
    let operator = Person::at(&nobody()).with_env("VOTING__OFFICE", "City of Example");
    for command in ["bench --election 30", "bench --voters 10", "bench --deployed", "bench --live 10"] {
        operator.line(command).exits(2).on_stderr("VOTING__OFFICE");
    }
}
