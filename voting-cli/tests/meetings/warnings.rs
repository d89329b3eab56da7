//! What a chair is told before a step that cannot be undone.

use super::commands::spring;
use crate::support::network::Network;
use crate::support::terminal::typed;

#[test]
fn announcing_warns_of_the_labels_of_a_removed_vote() {
    let network = Network::start();
    let admin = network.person("admin");
    admin.line("meetings create --title Autumn").exits(0);
    let voters = admin.write("voters.csv", "email\nann@example.org\nben@example.org\ncem@example.org\n");
    admin.line(&format!("voters add Autumn {voters}")).exits(0);
    let labels = admin.write("labels.csv", "name,religion\nAda,Quaker\nBob,Sikh\nCyd,Sikh\n");
    admin
        .line(&format!("meetings ask Autumn --later --title Board --seats 2 --max 2 --labels {labels} --at-most religion=1"))
        .exits(0);
    admin.line("meetings cancel-vote Autumn Board --reason Labels --yes").exits(0);
    admin.line("meetings announce Autumn --yes").exits(0).says("has the label `religion` for Ada, Bob and Cyd");
}

#[test]
fn closing_a_vote_warns_of_an_unanswered_withdrawal() {
    let network = Network::start();
    let admin = network.person("admin");
    spring(&admin, "--by-name");
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings check-in Spring 1 2 3 4").exits(0);
    let vote = admin.json(&[
        "meetings",
        "ask",
        "Spring",
        "--title",
        "Chair",
        "--candidate",
        "Ada",
        "--candidate",
        "Bob",
        "--candidate",
        "Cyd",
    ]);
    admin.line(&format!("elections withdraw {} --candidate Bob --reason Ineligible", vote["id"].as_str().unwrap())).exits(0);
    admin.line("meetings close-vote Spring --yes").exits(0).says("a request to withdraw a candidate is unanswered");
}

#[test]
fn a_repeat_and_a_decision_warn_of_an_unanswered_withdrawal() {
    let network = Network::start();
    let admin = network.person("admin");
    admin.line("meetings create --title Autumn").exits(0);
    admin.with_stdin("Member no;Name\n1;Ann\n2;Ben\n3;Cem\n", &["voters", "add", "Autumn", "-"]).exits(0);
    let ask = |options: &str| {
        let line = format!("meetings ask Autumn --output json --by-name --candidate Ada --candidate Bob --candidate Cyd {options}");
        admin.line(&line).exits(0).json()["id"].as_str().unwrap().to_owned()
    };
    let early = ask("--title Chair --later");
    admin.line("meetings announce Autumn --yes").exits(0);
    admin.line("meetings open-vote Autumn Chair --early").exits(0);
    admin.line(&format!("elections withdraw {early} --candidate Ada --reason Died")).exits(0);
    admin.line("meetings open Autumn").exits(0);
    admin.line("meetings check-in Autumn 1 2 3").exits(0);
    let decided = admin.line("meetings decide Autumn Chair --by hands --elected Ada").exits(0);
    decided.on_stderr("a request to withdraw a candidate is unanswered");

    let called = ask("--title Auditor");
    admin.line(&format!("elections withdraw {called} --candidate Bob --reason Ineligible")).exits(0);
    admin.line("meetings close-vote Autumn --wait 60 --yes").exits(0);
    admin.line("meetings repeat Autumn").exits(0).on_stderr("A request to withdraw Bob has not been answered");
}

#[test]
fn a_cancellation_and_a_count_by_head_warn_of_an_unanswered_withdrawal() {
    const NOT_CARRIED_OVER: &str = "A request to withdraw Bob has not been answered";
    let network = Network::start();
    let admin = network.person("admin");
    admin.line("meetings create --title Autumn").exits(0);
    admin.with_stdin("Member no;Name;Weight\n1;Ann;1\n2;Ben;2\n3;Cem;4\n", &["voters", "add", "Autumn", "-"]).exits(0);
    admin.line("meetings open Autumn").exits(0);
    admin.line("meetings check-in Autumn 1 2 3").exits(0);
    admin.line("meetings ask Autumn --title Chair --by-name --candidate Ada --candidate Bob --candidate Cyd").exits(0);
    let withdraw = "meetings withdraw Autumn --candidate Bob --reason Ill";

    admin.line(withdraw).exits(0);
    let cancel = ["meetings", "cancel-vote", "Autumn", "--reason", "Wifi"];
    typed(&admin, &cancel, &[("[y/N] ", "n\n")]).exits(2).says("the vote stays as it is");
    admin.run(&cancel).exits(0).on_stderr("is unanswered, so that candidate can still be elected");
    admin.line("meetings repeat Autumn").exits(0).on_stderr(NOT_CARRIED_OVER);

    admin.line(withdraw).exits(0);
    admin.line("meetings by-head Autumn").exits(0).on_stderr(NOT_CARRIED_OVER);
}

#[test]
fn counting_by_head_warns_of_a_roll_without_weights_and_the_cancelled_vote_shows_no_turnout() {
    let network = Network::start();
    let admin = network.person("admin");
    admin.line("meetings create --title Autumn").exits(0);
    admin.with_stdin("Member no;Name\n1;Ann\n2;Ben\n3;Cem\n", &["voters", "add", "Autumn", "-"]).exits(0);
    admin.line("meetings open Autumn").exits(0);
    admin.line("meetings check-in Autumn 1 2 3").exits(0);
    admin.line("meetings ask Autumn --title Dues --motion --by-name").exits(0).on_stdout("0 of 3");
    admin.line("meetings by-head Autumn").exits(0).on_stderr("every member already has one vote");

    let cancelled = admin.line("meetings cancel-vote Autumn --reason Slip").exits(0).stdout;
    assert!(!cancelled.contains("voted"), "{cancelled}");
    let shown = admin.line("meetings show Autumn").exits(0).stdout;
    assert!(shown.contains("cancelled") && !shown.contains("0 of 3"), "{shown}");
}

#[test]
fn a_motion_that_a_tie_would_carry_gets_a_warning() {
    let network = Network::start();
    let admin = network.person("admin");
    let warning = "even if as many vote against it as for it";
    admin.line("elections create --title Dues --motion --majority 50%").exits(0).on_stderr(warning);
    admin.line("meetings create --title Autumn").exits(0);
    admin.line("meetings ask Autumn --title Dues --motion --majority 50% --later").exits(0).on_stderr(warning);
}
