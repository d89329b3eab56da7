//! `voting verify` on results that an earlier version certified wrongly.

use serde_json::json;

use crate::support::{Person, nobody};

pub(crate) fn vector(name: &str) -> String {
    format!("{}/../voting-core/tests/vectors/bundles/{name}.bundle", env!("CARGO_MANIFEST_DIR"))
}

pub(crate) fn verify(name: &str) -> String {
    Person::at(&nobody()).run(&["verify", &vector(name)]).exits(0).stdout
}

#[test]
fn a_missed_quorum_of_nothing_is_pointed_out_and_stands() {
    assert!(verify("zero-quorum-by-weight-as-formerly-certified").contains("as earlier versions did by mistake"));
    assert!(!verify("zero-quorum-by-weight").contains("by mistake"));
}

#[test]
fn breaches_are_pointed_out_and_the_result_stands() {
    let text = verify("breaches");
    for said in [
        "The motion is carried.",
        "WARNING: the ledger has 7 entries",
        "the answer “Against” was withdrawn from “Motion 2”",
        "had voted for 3 members",
        "Vote 2: Chair (by name, from the floor)",
    ] {
        assert!(text.contains(said), "{said}: {text}");
    }
    assert!(!verify("proxies").contains("WARNING"));
    let breaches = &Person::at(&nobody()).json(&["verify", &vector("breaches")])["summary"]["breaches"];
    assert_eq!((&breaches[1]["rule"], breaches.as_array().unwrap().len()), (&json!("answer_withdrawn"), 7));
}

#[test]
fn each_vote_has_its_withdrawals_restores_lots_and_fingerprint() {
    let (text, shown) = (verify("breaches"), Person::at(&nobody()).json(&["verify", &vector("breaches")]));
    let (motion, chair) = (&shown["votes"][0], &shown["votes"][1]);
    assert_eq!((&motion["withdrawals"][0]["reason"], &chair["restores"][0]["waited"]), (&json!("A mistake"), &json!(false)));
    let fingerprint = format!("Result fingerprint: {}", chair["report_digest"].as_str().unwrap());
    for said in
        ["Against was left out of the count", "The server was restored", "were tied. Placed first by lot: Bob.", &fingerprint]
    {
        assert!(text.contains(said), "{said}: {text}");
    }
}

#[test]
fn a_groups_weight_is_shown_with_the_rolls_decimals() {
    Person::at(&nobody()).run(&["verify", &vector("breaches"), "--decimals", "1"]).exits(0).says("was said to have 0.8 votes");
}

#[test]
fn a_result_of_the_earlier_counting_rules_stands_beside_todays() {
    let bundle = format!("{}/../tests/released/ffadef18/quirks.bundle", env!("CARGO_MANIFEST_DIR"));
    let auditor = Person::at(&nobody());
    let text = auditor.run(&["verify", &bundle]).exits(0).stdout;
    for said in [
        "1 (the earlier counting rules)",
        "WARNING: today’s counting rules would change these results. They stand as certified.",
        "- An answer holds an office: This result was certified under the earlier counting rules. Today’s counting rules would elect nobody.",
        "- The second of two equal lists gives way: This result was certified under the earlier counting rules. \
         Under today’s counting rules, a person would have to decide a tie.",
    ] {
        assert!(text.contains(said), "{said}: {text}");
    }
    assert!(!text.contains("- Chair:"), "{text}");
    let shown = auditor.json(&["verify", &bundle]);
    assert_eq!(shown["edition"], 1);
    assert_eq!(shown["other_results"][0]["contest"], 1);
    assert_eq!(shown["other_results"][0]["winners"], json!([]));
}
