//! `voting verify` on a meeting with proceedings: the one that `voting-core/tests/proceedings_kept.rs` pins.

use serde_json::{Value, json};
use voting_core::count::bylaws::{Bar, Bylaws, Condition, Measure};
use voting_core::count::{Comparison, MajorityBase};
use voting_core::election::{Question, VoteOf};
use voting_core::entry::{Hands, Manner, Ruling};
use voting_core::testing::TestChain;
use voting_core::testing::proceedings::{amendment, decision, in_session, item};
use voting_core::testing::sealed::SealedChain;

use crate::former_results::{vector, verify};
use crate::support::{Person, nobody};

#[test]
fn decisions_are_listed_as_the_chairs_word_beside_amendments_and_adjournments() {
    let text = verify("proceedings");
    for said in [
        "NOT met: 2 members, 4 needed",
        "the second-call quorum applies",
        "Amendment to: Test election 2",
        "Decision on an amendment to: Test election 2 (the chair's word)",
        "Vote 3: Test election 22 (by name, on an amendment to the motion of vote 1)",
        "> The fee rises to 21 euros.",
        "RETRACTED decision on an amendment to: Test election 2 (the chair's word)",
        "The hands were miscounted",
        "2 for, 1 against, no abstentions",
        "Elected unopposed: Ada and Bob",
        "The chair's word on Motion 3: Carried on the chair’s casting vote.",
        "Representatives: 1 person who is not a member was admitted to hold proxies.",
        "Original wording:\n> Motion 2\nProposed wording:\n> The fee rises to 20 euros.",
        "Original wording:\n> Motion 2\nWording decided on:\n> The fee rises to 20 euros.",
    ] {
        assert!(text.contains(said), "{said}: {text}");
    }

    let casting_vote = text.find("The chair's word on Motion 3").unwrap();
    assert!(casting_vote < text.find("Motion 3, recounted here").unwrap(), "the outcome leads: {text}");

    let shown = Person::at(&nobody()).json(&["verify", &vector("proceedings")]);
    let part = &shown["proceedings"];
    let decisions = part["decisions"].as_array().unwrap();
    assert!(decisions.iter().all(|decision| decision["on_chairs_word"] == true));
    let retracted: Vec<_> = decisions.iter().map(|decision| decision.get("retracted").is_some()).collect();
    assert_eq!(retracted, [false, true, false, false, false, false]);
    assert_eq!((&decisions[4]["subject"], &decisions[4]["manner"]), (&shown["votes"][1]["id"], &json!("casting-vote")));
    assert_eq!((&part["amendments"][1]["withdrawn"], &part["representatives"]), (&json!(true), &json!(1)));
    let adjournment = &part["adjournments"][0];
    assert_eq!((&adjournment["present"]["voters"], &adjournment["quorum"]["met"]), (&json!(1), &json!(false)));
}

/// Verifies a meeting's bundle, which must pass, as text and as JSON.
fn verified(meeting: &SealedChain) -> (String, Value) {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), meeting.bundle()).unwrap();
    let arguments = ["verify", file.path().to_str().unwrap()];
    let auditor = Person::at(&nobody());
    (auditor.run(&arguments).exits(0).stdout, auditor.json(&arguments))
}

#[test]
fn a_decision_has_the_rule_of_its_vote_and_says_if_hands_cannot_be_checked_against_it() {
    let mut meeting = in_session(TestChain::new(4)).unwrap();
    let mut bylaws = Bylaws::default();
    bylaws.conditions.push(Condition::new(Measure::Votes, Bar::share(Comparison::AtLeast, 3, 4)));
    let mut charter = meeting.motion(2, false, MajorityBase::Cast);
    charter.definition.contests[0] = voting_core::Contest::motion("Statutes", ["For", "Against"]);
    let charter = charter.with_questions(Vec::new(), vec![Question { is_motion: true, ..Question::default() }]);
    meeting.within(item(2).vote(), |vote| vote.act(charter.with_bylaws(vec![bylaws]).into_act())).unwrap();
    // The four members weigh 1, 2, 3 and 1, so it matters whose hand was against.
    meeting.proceed(decision(2, Manner::Hands, Some(Hands::new(3, 1, Some(0))), Ruling::Carried)).unwrap();

    let (text, shown) = verified(&meeting);
    let decision = &shown["proceedings"]["decisions"][0];
    let rule = decision["rules"][0].as_str().unwrap();
    assert!(rule.contains("three quarters") || rule.contains("3/4"), "{rule}");
    assert!(text.contains(rule) && !text.contains("More votes for than against"), "{text}");
    assert!(decision["not_checked"].as_str().unwrap().contains("weight") && text.contains("not checked"), "{text}");
    assert!(text.ends_with("Every check holds.\n") && shown.get("contradictions").is_none(), "{text}");
}

#[test]
fn a_contradiction_fails_no_check_but_has_the_last_word() {
    let mut meeting = in_session(TestChain::new(4)).unwrap();
    meeting.proceed(amendment(20, 2)).unwrap();
    meeting.proceed(decision(20, Manner::Hands, Some(Hands::new(0, 4, Some(0))), Ruling::Rejected)).unwrap();
    let mut charter = meeting.motion(2, false, MajorityBase::Cast);
    charter.definition.id = item(2).vote().successor();
    charter.definition.contests[0].title = "The fee rises to 20 euros.".to_owned();
    meeting.ask(charter, false).unwrap();

    let (text, shown) = verified(&meeting);
    assert!(text.contains("WARNING: the meeting's record contradicts itself in 1 place."), "{text}");
    assert!(text.ends_with("as amended, although that amendment had not been carried.\n"), "{text}");
    assert!(!text.contains("Every check holds") && !text.contains("of vote 1 as amended"), "{text}");
    assert!(text.contains("Original wording:\n> Motion 2\nWording put to the vote:\n> The fee rises to 20 euros."), "{text}");
    let vote = &shown["votes"][1];
    assert_eq!(shown["contradictions"][0]["kind"], "wording");
    assert_eq!(shown["contradictions"][0]["subject"], vote["id"]);
    assert_eq!(vote["original_wording"], "Motion 2");
    assert_eq!(vote["amended_wording"], "The fee rises to 20 euros.");
}

#[test]
fn nothing_is_said_of_proceedings_if_there_are_none() {
    let text = verify("meeting");
    assert!(["chair's word", "Amendment", "Adjourned", "Representatives"].iter().all(|word| !text.contains(word)), "{text}");
    assert_eq!(Person::at(&nobody()).json(&["verify", &vector("meeting")]).get("proceedings"), None);
}

#[test]
fn an_amendment_is_listed_with_all_its_rounds_and_the_decision_on_the_last() {
    let mut meeting = in_session(TestChain::new(4)).unwrap();
    meeting.proceed(amendment(20, 2)).unwrap();
    let first = meeting.motion(20, false, MajorityBase::Cast);
    let mut again = first.clone();
    again.definition.id = item(21).vote();
    again.terms = again.terms.with_vote(VoteOf { meeting: meeting.election().id(), follows: Some(first.definition.id) });
    for charter in [first, again] {
        let id = charter.definition.id;
        meeting.ask(charter, false).unwrap();
        meeting.conclude(id).unwrap();
    }
    meeting.proceed(decision(21, Manner::CastingVote, None, Ruling::Rejected)).unwrap();

    let (text, _) = verified(&meeting);
    assert!(text.contains("vote 2, then vote 3") && text.contains("casting vote (the chair's word)"), "{text}");
}
