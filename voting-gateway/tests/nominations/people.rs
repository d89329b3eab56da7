//! A member number passes to somebody else while nominations are open. Number 2 is Ben Lee's, and Ken Lee's name is one letter away.

use std::sync::Arc;

use serde_json::{from_value, json};
use voting_api::{NewNomination, NominationDecision, NominationSupport, NomineeConsent, VoterFacts};
use voting_client::Draft;
use voting_client::office::{Election, MemberImport};
use voting_gateway_base::store::faulty::{Fault, FaultyStore};

use super::{Club, named};

/// Gives number 2 on the roll to somebody with an address of their own.
async fn pass_on(election: &Election, first_name: &str) {
    let email = Some(format!("{}@example.org", first_name.to_lowercase()));
    election.correct_voter("2", &VoterFacts { email, ..named(&format!("{first_name} Lee")) }).await.unwrap();
}

impl Club {
    /// Replaces the member list with one in which number 2 has this name and address. No roll changes.
    async fn list_as(&self, name: &str, email: &str) {
        let list = format!("Member no;Name;Email;Employer\n1;Ada Lee;ada@example.org;Ada\n2;{name};{email};Acme\n");
        self.office.members().import(&MemberImport::new(list).group_by(["Employer"])).await.unwrap();
    }

    async fn second(&self, election: &Election, name: &str, number: u32) {
        self.member(election, name).await.support(number, &NominationSupport::new(true)).await.unwrap();
    }

    async fn exported_nominations(&self, member: &str) -> String {
        json!(self.office.members().export_full(member).await.unwrap().nominations).to_string()
    }
}

async fn supporters(election: &Election) -> Vec<u32> {
    election.nominations().show().await.unwrap().nominations.iter().map(|nomination| nomination.support).collect()
}

#[tokio::test]
async fn a_similar_name_at_another_address_inherits_nothing() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 1})).await;
    let of_ada = club.stand(&election, "Ada").await;
    let of_ben = club.stand(&election, "Ben").await;
    club.second(&election, "Ben", of_ada).await;
    let proposal = from_value(json!({"post": 1, "label": "3", "proposer": "2"})).unwrap();
    let of_cem = election.nominations().propose(&proposal).await.unwrap().number;
    pass_on(&election, "Ken").await;

    let ken = club.member(&election, "Ken").await;
    let seen = ken.show().await.unwrap().nominations;
    assert!(seen.iter().all(|one| !one.mine.nominee && !one.mine.proposer && !one.mine.supports), "{seen:?}");
    assert_eq!(seen.len(), 2, "Cem has not agreed");
    assert_eq!(supporters(&election).await, [0, 0, 0]);
    assert!(ken.answer(of_ben, &NomineeConsent::new(false)).await.unwrap_err().has_code("nomination_not_allowed"));
    assert!(ken.withdraw(of_cem).await.unwrap_err().has_code("unknown_nomination"));
    assert_ne!(club.stand(&election, "Ken").await, of_ben);
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_nominee_who_adds_a_surname_or_changes_their_address_stays_the_nominee() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 1})).await;
    let number = club.stand(&election, "Ada").await;
    club.second(&election, "Ben", number).await;
    election.correct_voter("1", &named("Ada Smith (Lee)")).await.unwrap();
    let moved = VoterFacts { email: Some("lee@example.net".to_owned()), ..VoterFacts::default() };
    election.correct_voter("2", &moved).await.unwrap();

    assert!(club.member(&election, "Ada").await.show().await.unwrap().nominations[0].mine.nominee);
    election.nominations().decide(number, &NominationDecision::admit()).await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test]
async fn exclusive_support_binds_the_person_and_not_their_number() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 1, "exclusive_support": true})).await;
    let of_ada = club.stand(&election, "Ada").await;
    let of_cem = club.stand(&election, "Cem").await;
    club.second(&election, "Ben", of_ada).await;
    election.nominations().decide(of_ada, &NominationDecision::admit()).await.unwrap();
    pass_on(&election, "Tom").await;

    club.second(&election, "Tom", of_cem).await;
    assert_eq!(supporters(&election).await, [1, 1], "Ada was admitted with Ben's support");
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_new_surname_frees_nobody_from_an_admitted_nomination() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 1, "exclusive_support": true})).await;
    let of_ada = club.stand(&election, "Ada").await;
    let of_cem = club.stand(&election, "Cem").await;
    let ben = club.member(&election, "Ben").await;
    ben.support(of_ada, &NominationSupport::new(true)).await.unwrap();
    election.nominations().decide(of_ada, &NominationDecision::admit()).await.unwrap();
    election.correct_voter("2", &named("Ben Smith")).await.unwrap();

    assert!(ben.support(of_cem, &NominationSupport::new(true)).await.is_err());
    assert_eq!(supporters(&election).await, [1, 0]);
    club.gateway.stop().await;
}

#[tokio::test]
async fn nobody_stands_twice_after_a_correction_of_the_roll() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    let nominations = election.nominations();
    let of_ben = club.stand(&election, "Ben").await;
    nominations.decide(of_ben, &NominationDecision::admit()).await.unwrap();
    pass_on(&election, "Ken").await;
    let of_ken = club.stand(&election, "Ken").await;
    nominations.decide(of_ken, &NominationDecision::admit()).await.unwrap();
    election.correct_voter("2", &named("Ben Lee")).await.unwrap();

    let refusal = nominations.close_early().await.unwrap_err().to_string();
    assert!(refusal.contains("Ben Lee and Ken Lee are the same member"), "{refusal}");
    nominations.decide(of_ken, &NominationDecision::refuse("Entered twice")).await.unwrap();
    nominations.close_early().await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_predecessors_candidacy_bars_nobody_from_supporting() {
    let club = Club::start().await;
    let rules = json!({"supporters": 1, "candidates_may_support": false, "outsiders": true});
    let election = club.call(Draft::new("Board"), rules).await;
    let of_ada = club.stand(&election, "Ada").await;
    let of_ben = club.stand(&election, "Ben").await;
    pass_on(&election, "Tom").await;

    club.second(&election, "Tom", of_ada).await;
    club.second(&election, "Tom", of_ben).await;
    assert_eq!(supporters(&election).await, [1, 1]);
    club.gateway.stop().await;
}

#[tokio::test]
async fn nobody_withdraws_their_predecessors_support() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 1})).await;
    let number = club.stand(&election, "Ada").await;
    club.second(&election, "Ben", number).await;
    pass_on(&election, "Tom").await;
    club.member(&election, "Tom").await.support(number, &NominationSupport::new(false)).await.unwrap();

    pass_on(&election, "Ben").await;
    assert_eq!(supporters(&election).await, [1], "Ben counts again");
    club.gateway.stop().await;
}

#[tokio::test]
async fn an_admission_does_not_bring_back_the_support_of_those_who_had_left() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 1})).await;
    let number = club.stand(&election, "Ada").await;
    club.second(&election, "Ben", number).await;
    club.second(&election, "Cem", number).await;
    election.remove_voters(["3"]).await.unwrap();
    pass_on(&election, "Tom").await;
    club.second(&election, "Tom", number).await;

    assert_eq!(election.nominations().decide(number, &NominationDecision::admit()).await.unwrap().support, 1);
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_predecessors_motion_is_no_repetition_and_does_not_count_towards_the_limit() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    election.nominations().call(&from_value(json!({"deadline": super::DEADLINE, "motions": true})).unwrap()).await.unwrap();
    let motion = |number: u32| NewNomination::motion(format!("Motion {number}"), "Raise the dues.");
    let ben = club.member(&election, "Ben").await;
    for number in 1..=20 {
        ben.propose(&motion(number)).await.unwrap();
    }
    assert!(ben.propose(&motion(21)).await.unwrap_err().has_code("too_many_nominations"));
    pass_on(&election, "Ken").await;

    let ken = club.member(&election, "Ken").await;
    ken.propose(&motion(21)).await.unwrap();
    assert!(ken.propose(&motion(1)).await.unwrap_err().has_code("already_nominated"));
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_mail_that_still_waits_does_not_go_to_the_next_holder() {
    let mut store = None;
    let club = Club::start_with(|backend| backend.store = store.insert(FaultyStore::new(Arc::clone(&backend.store))).clone()).await;
    let store = store.unwrap();
    let election = club.call(Draft::new("Board"), json!({})).await;
    let propose = async |label: &str| {
        let proposal = from_value(json!({"post": 1, "label": label, "proposer": "1"})).unwrap();
        election.nominations().propose(&proposal).await.unwrap();
    };
    store.plan(Fault::ListingHeld, "nomination-mails", 0);
    propose("2").await;
    store.reached.notified().await;
    pass_on(&election, "Ken").await;
    propose("3").await;
    store.released.notify_one();

    club.mail("cem@example.org", "will you stand?").await;
    let outbox = club.get("/outbox").await.to_string();
    assert!(!outbox.contains("ken@example.org"), "{outbox}");
    club.gateway.stop().await;
}

/// Ben stands and supports Ada. Then Tom gets his number on the roll, and supports Cem.
async fn both_have_taken_part(club: &Club) -> Election {
    let election = club.call(Draft::new("Board"), json!({"supporters": 1})).await;
    let of_ada = club.stand(&election, "Ada").await;
    let of_cem = club.stand(&election, "Cem").await;
    club.stand(&election, "Ben").await;
    club.second(&election, "Ben", of_ada).await;
    pass_on(&election, "Tom").await;
    club.second(&election, "Tom", of_cem).await;
    election
}

#[tokio::test]
async fn an_export_has_only_the_nominations_of_the_person_in_the_member_list() {
    let club = Club::start().await;
    both_have_taken_part(&club).await;
    let of_ben = club.exported_nominations("2").await;
    assert!(of_ben.contains("supported by Ben Lee") && !of_ben.contains("Tom"), "the list still has Ben: {of_ben}");

    club.list_as("Tom Lee", "tom@example.org").await;
    let of_tom = club.exported_nominations("2").await;
    assert!(of_tom.contains("supported by Tom Lee") && !of_tom.contains("Ben"), "{of_tom}");

    club.office.members().import(&MemberImport::new("Member no;Name;Employer\n1;Ada Lee;Ada\n".to_owned())).await.unwrap();
    assert_eq!(club.exported_nominations("2").await, of_tom, "only the roll says whose number it is");
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_roll_that_has_only_the_next_holders_address_shows_them_nothing_and_asks_for_their_name() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    club.stand(&election, "Ben").await;
    let moved = VoterFacts { email: Some("ken@example.org".to_owned()), ..VoterFacts::default() };
    election.correct_voter("2", &moved).await.unwrap();
    club.list_as("Ken Lee", "ken@example.org").await;

    let of_ken = club.exported_nominations("2").await;
    assert!(!of_ken.contains("Ben"), "{of_ken}");
    let findings = club.get(&format!("/elections/{}/addresses", election.id())).await;
    assert_eq!(findings["outdated"]["first"][0]["facts"], json!([{"fact": "name", "old": "Ben Lee", "new": "Ken Lee"}]));
    club.gateway.stop().await;
}

#[tokio::test]
async fn the_office_sees_no_successors_groups_beside_a_predecessor() {
    let club = Club::start().await;
    let election = both_have_taken_part(&club).await;
    club.list_as("Tom Lee", "tom@example.org").await;
    let shown = election.nominations().show().await.unwrap().nominations;
    let has_groups = |place: usize| shown[place].supporters.iter().flatten().any(|supporter| supporter.groups.is_some());
    assert_eq!([has_groups(0), has_groups(1)], [false, true], "Ben has supported Ada, and Tom Cem");
    club.gateway.stop().await;
}

#[tokio::test]
async fn erasing_one_holder_of_a_number_leaves_the_others_nominations() {
    for (name, email, erased, kept) in [
        ("Tom Lee", "tom@example.org", "Tom", "Ben"),
        ("Ben Ott", "ben@example.org", "Ben", "Tom"),
        ("Ben M. Lee", "home@example.net", "Ben", "Tom"),
    ] {
        let club = Club::start().await;
        let election = both_have_taken_part(&club).await;
        club.list_as(name, email).await;
        club.office.members().erase_full("2").await.unwrap();

        let left = json!(election.nominations().show().await.unwrap().nominations).to_string();
        assert!(left.contains(&format!("{kept} Lee")) && !left.contains(&format!("{erased} Lee")), "{name}: {left}");
        club.gateway.stop().await;
    }
}
