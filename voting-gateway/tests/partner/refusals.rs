//! Home's operator uses the server's own keys and clock to get a count that the partner must not help with.

use std::time::Duration;

use serde_json::json;
use voting_api::{GuardAlarmKind, GuardWait, RulesDocument};
use voting_client::error::VoteError;
use voting_client::office::WaitsFor;
use voting_client::{Choice, Draft, Error, Question, RevoteRule};
use voting_core::crypto::HashRng;
use voting_core::entry::{Certification, CertifiedVoter, TrusteeAct};
use voting_core::ids::Pseudonym;
use voting_core::seams::{Clock as _, Condition, KeyClass, StoreKey};
use voting_core::{ElectionId, Entry, Phase};

use super::pair::{HOMES_PART, Pair, board, members, votes};
use crate::support::{assert_refused, key_of};

/// Certifies a key with a weight of 1, whatever the roll says.
async fn certify(pair: &Pair, election: ElectionId, pseudonym: Pseudonym) {
    let backend = pair.home.gateway().backend();
    let (chain, registrar) = (backend.replica.state().chain(), backend.registrar.public());
    let voters = vec![CertifiedVoter { pseudonym, key: key_of(1).public(), weight: 1 }];
    pair.home.submit(&Entry::certify(Certification { chain, election, voters, registrar }, &backend.registrar)).await;
}

/// Finds a member who has no key yet. A stored roll is its length, and then each voter's pseudonym and weight.
async fn absent_member(pair: &Pair, id: ElectionId) -> Pseudonym {
    let record = pair.guarded_record(id).await;
    let path = format!("data:{id}:roll-{}:0000000000", record["roll"]["stored"].as_str().unwrap());
    let (roll, election) = (pair.partner.record("guard", path).await, pair.home.state(id));
    let mut pseudonyms = roll[4..].chunks(40).map(|voter| Pseudonym(voter[..32].try_into().unwrap()));
    pseudonyms.find(|pseudonym| election.voter(pseudonym).is_none()).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_changed_weight_or_an_extra_key_stops_that_election_for_good() {
    let (pair, mut stopped) = (Pair::start().await, Vec::new());
    for kind in [GuardAlarmKind::ChangedWeight, GuardAlarmKind::UnknownVoter] {
        let id = pair.open(board(), members(4).map(|member| member.weighing(2))).await;
        pair.vote(id, 1..=3, "Ada").await;
        let voter = if kind == GuardAlarmKind::ChangedWeight { absent_member(&pair, id).await } else { Pseudonym([9; 32]) };
        certify(&pair, id, voter).await;
        let alarm = pair.alarm(id, kind).await;
        assert_refused(pair.partner.partners().accept_alarm(id, &alarm.id).await, "alarm_is_final", "");
        pair.close_alone(id).await;
        stopped.push(id);
    }
    // By the end of an honest election, the partner has long had its turn in the others.
    let honest = pair.open(board(), members(3)).await;
    pair.vote(honest, 1..=3, "Ada").await;
    assert_eq!(pair.finish(honest).await, votes(3, 0));
    for id in stopped {
        pair.page(id, |page| page.phase == "closed" && page.standing.is_stopped).await;
        assert_eq!(pair.parts(id), [HOMES_PART]);
    }
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_close_before_the_deadline_raises_an_alarm_and_even_if_accepted_waits_for_the_partners_clock() {
    const PERIOD: Duration = Duration::from_hours(1);
    let pair = Pair::start().await;
    let now = pair.home.clock.now();
    let id = pair.draft(board().fixed_times(now, now.saturating_add(PERIOD)), members(3)).await;
    pair.home.election(id).announce().await.unwrap();
    pair.home.reaches(id, Phase::Open).await;
    pair.vote(id, 1..=3, "Ada").await;

    pair.home.clock.advance(PERIOD);
    let alarm = pair.alarm(id, GuardAlarmKind::ClosedEarly).await;
    pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap();
    pair.heard(id, |standing| !standing.is_stopped && standing.waits_for == Some(GuardWait::Deadline)).await;
    assert_eq!(pair.parts(id), [HOMES_PART]);

    pair.partner.clock.advance(PERIOD);
    pair.home.reaches(id, Phase::Tallied).await;
    assert_eq!(pair.finish(id).await, votes(3, 0));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_ballots_from_two_people_are_not_decrypted_and_the_meeting_goes_on() {
    let pair = Pair::start().await;
    let hall = pair.convene().await;
    let vote = hall.meeting.ask(Question::motion("Buy a boat")).await.unwrap();
    assert_eq!(hall.vote(&vote, &["For", "Against"]).await.len(), 3);
    vote.close_full().await.unwrap();
    let alarm = pair.alarm(hall.meeting.id(), GuardAlarmKind::ExposingSum).await;
    assert_eq!((alarm.vote, alarm.can_accept), (Some(vote.id().to_string()), true));
    assert!(pair.parts(vote.id()).is_empty(), "an honest home does not begin either");

    let (key, chain) = (pair.homes_key(hall.meeting.id()).await.key, pair.home.gateway().backend().replica.state().chain());
    let steps = pair.home.state(vote.id()).steps_of(&key, &mut HashRng::new(&[7]), &mut |_, _| {}).unwrap();
    for step in steps {
        pair.home.submit(&Entry::trustee(TrusteeAct { chain, election: vote.id(), step, trustee: key.public() }, &key)).await;
    }
    // The partner takes all its due steps at once, so it has passed over that vote when it has counted the next.
    let next = hall.meeting.ask(Question::motion("Buy a smaller boat")).await.unwrap();
    hall.vote(&next, &["For", "For", "Against", "Against"]).await;
    next.close_full().await.unwrap();
    pair.home.reaches(next.id(), Phase::Published).await;
    assert_eq!(pair.parts(vote.id()), [HOMES_PART]);
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cancelling_after_the_partner_has_sent_its_part_leaves_an_alarm() {
    let pair = Pair::start().await;
    let id = pair.open(board(), members(3)).await;
    // An honest home records the part at once, so the partner's note of it is put in place by hand.
    let mut record = pair.guarded_record(id).await;
    record["decrypted"] = json!({ id.to_string(): { "ballots_hash": "", "fixed_at": 0 } });
    let (key, store) =
        (StoreKey::new("guard", KeyClass::Account, format!("election:{id}")), &pair.partner.gateway().backend().store);
    store.put(key.unwrap(), serde_json::to_vec(&record).unwrap(), Condition::Any, None).await.unwrap();

    pair.home.election(id).cancel("The wrong date").await.unwrap();
    assert!(!pair.alarm(id, GuardAlarmKind::CountDropped).await.can_accept);
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cancelling_a_result_that_was_decrypted_and_never_published_leaves_an_alarm() {
    let pair = Pair::start().await;
    // A count that is certified cannot be cancelled, but one that waits at a tie can.
    let rules: RulesDocument = serde_json::from_value(json!({"ties": ["person"]})).unwrap();
    let question = Question::choose_one("Chair", ["Ada", "Bob"]).rules(rules);
    let id = pair.open(Draft::new("Board").partner().question(question), members(4)).await;
    pair.vote(id, 1..=2, "Ada").await;
    pair.vote(id, 3..=4, "Bob").await;
    assert_eq!(pair.home.election(id).close().await.unwrap().waits_for, Some(WaitsFor::Tie));
    pair.home.election(id).cancel("The wrong date").await.unwrap();
    pair.alarm(id, GuardAlarmKind::CountDropped).await;
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_voter_cannot_fill_the_partners_room_by_changing_their_vote() {
    let pair = Pair::start().await;
    let id = pair.open(board().revote(RevoteRule::LastCounts), members(3)).await;
    // Each key may cast only ten ballots a minute, so the voter keeps changing devices.
    let mut voter = pair.voter(id, 1).await;
    for cast in 0..=30 {
        if cast % 8 == 7 {
            voter = pair.voter(id, 1).await;
        }
        voter.cast([Choice::one("Ada")]).await.unwrap();
    }
    // The client gives up at once: if it resent the ballot, that would take a minute.
    let outcome = tokio::time::timeout(Duration::from_secs(30), voter.cast([Choice::one("Bob")])).await.unwrap();
    let Err(Error::Vote(VoteError::NotTaken { reason, .. })) = outcome else { panic!("the ballot should not be taken") };
    assert!(reason.contains("429") && reason.contains("in an hour"), "{reason}");
    pair.stop().await;
}
