//! Making and ending a pairing, and whom each server refuses to deal with.

use std::collections::BTreeMap;
use std::fs;

use reqwest::Method;
use serde_json::Value;
use voting_api::{GuardStanding, GuardWait, PairingList, PairingState};
use voting_client::{Draft, Question};
use voting_core::codec::Canonical as _;
use voting_core::{Digest, ElectionId, SigningKey};
use voting_gateway_partner::wire::{self, Follow};

use super::pair::{HOME, PARTNER, Pair, board, members, votes};
use super::site::{Site, seen};
use crate::support::{assert_refused, key_of};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_link_pairs_its_own_server_once_with_another_that_can_guard_it() {
    let (mut home, mut partner, mut third) = (Site::guardian(HOME), Site::guardian(PARTNER), Site::guardian("Lakeside Choir"));
    third.has_copy = false;
    tokio::join!(home.start(), partner.start(), third.start());
    let link = home.partners().invite().await.unwrap().link;

    assert_refused(home.partners().accept(&link).await, "cannot_pair", "this very server");
    assert_refused(third.partners().accept(&link).await, "cannot_pair", "continuous copy");
    let of_another = link.replace(&home.genesis().digest().to_string(), &third.genesis().digest().to_string());
    assert_refused(partner.partners().accept(of_another).await, "invalid_partner_link", "not the one that made this link");
    (third.has_copy, third.allows_private, third.url) = (true, false, third.url.replace("http:", "https:"));
    third.restart().await;
    assert_refused(third.partners().accept(&link).await, "invalid_partner_link", "private_partners");

    // None of that has used the link up.
    let accepted = partner.partners().accept(&link).await.unwrap();
    let invited = home.partners().list().await.unwrap().pairings.remove(0);
    assert_eq!((&invited.id, &invited.words, accepted.words.len()), (&accepted.id, &accepted.words, 6));
    assert_eq!((invited.name.as_str(), accepted.name.as_str()), (PARTNER, HOME));
    assert_refused(partner.partners().accept(&link).await, "invalid_partner_link", "already used");
    third.allows_private = true;
    third.restart().await;
    assert_refused(third.partners().accept(&link).await, "invalid_partner_link", "has been used");
    third.stop().await;

    let mut pair = Pair { home, partner, id: accepted.id };
    assert_refused(pair.home.office().create(board()).await, "no_partner", "");
    pair.confirm().await;

    // A new server takes over home's address.
    pair.home.stop().await;
    fs::remove_dir_all(pair.home.path("data")).unwrap();
    pair.home.has_copy = false;
    pair.home.start().await;
    let has_noticed =
        |list: &PairingList| list.pairings[0].problem.as_ref().is_some_and(|problem| problem.contains("another server"));
    assert!(!seen(async || pair.partner.partners().list().await.unwrap(), has_noticed).await.pairings[0].is_present);
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn home_answers_only_its_partners_signature_and_only_about_guarded_elections() {
    let pair = Pair::start().await;
    let guarded = pair.open(board(), members(3)).await;
    let unguarded = pair.draft(Draft::new("Fee").question(Question::motion("Raise it")), members(3)).await;
    pair.home.election(unguarded).open().await.unwrap();
    let record: Value = serde_json::from_slice(&pair.partner.record("guard", format!("home:{}", pair.id)).await).unwrap();
    let key = pair.partner.unseal(&format!("partner key {}", pair.id), record["sealed_key"].as_str().unwrap().to_owned()).key;

    let (client, genesis) = (pair.home.client(), pair.home.genesis().digest());
    let sign = |key: &SigningKey, home, path, id| wire::sign_request(key, Digest::ZERO, home, path, &follow(id));
    let request =
        |id| client.request(Method::POST, wire::FOLLOW).auth(voting_client::Auth::None).bytes("application/json", follow(id));
    let ask = async |id, signature: String| request(id).header(wire::SIGNATURE_HEADER, signature).fetch::<Value>().await;

    assert!(ask(guarded, sign(&key, genesis, wire::FOLLOW, guarded)).await.unwrap()["blocks"].is_object());
    assert_eq!(ask(unguarded, sign(&key, genesis, wire::FOLLOW, unguarded)).await.unwrap(), Value::Null);
    assert_refused(request(guarded).fetch::<Value>().await, "unknown_pairing", "");
    for signature in [
        "not a signature".to_owned(),
        sign(&key_of(1), genesis, wire::FOLLOW, guarded),
        sign(&key, Digest::ZERO, wire::FOLLOW, guarded),
        sign(&key, genesis, wire::WATCH, guarded),
        sign(&key, genesis, wire::FOLLOW, unguarded),
    ] {
        assert_refused(ask(guarded, signature).await, "unknown_pairing", "");
    }
    pair.stop().await;
}

/// Returns the body of a first request about an election.
fn follow(election: ElectionId) -> Vec<u8> {
    let request = Follow {
        election,
        head: None,
        digest: None,
        roll_version: None,
        entries: Vec::new(),
        statements: BTreeMap::new(),
        standing: GuardStanding::default(),
        is_done: false,
        may_hold: false,
    };
    serde_json::to_vec(&request).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_partner_without_a_copy_makes_no_key_and_helps_with_no_count() {
    let mut pair = Pair::start().await;
    let (running, draft) = (pair.open(board(), members(3)).await, pair.draft(board(), members(3)).await);
    pair.vote(running, 1..=3, "Ada").await;
    pair.stop_partner().await;
    pair.close_alone(running).await;
    pair.partner.has_copy = false;
    pair.partner.start().await;

    pair.heard(running, |standing| standing.waits_for == Some(GuardWait::Copy)).await;
    assert!(pair.home.state(running).tally().is_none());
    assert_refused(pair.home.election(draft).announce().await, "partner_refuses", "continuous copy");
    assert!(pair.partner.files_contain(&[&draft.to_string()]).is_empty());
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_ending_pairing_finishes_the_running_election_and_takes_no_new_one() {
    let pair = Pair::start().await;
    let (running, draft) = (pair.open(board(), members(3)).await, pair.draft(board(), members(3)).await);
    pair.partner.partners().end(&pair.id).await.unwrap();
    pair.are_both(PairingState::Ending).await;
    assert_eq!(pair.home.election(draft).check_announcement().await.unwrap().refusal.unwrap().code, "no_partner");
    assert_refused(pair.home.election(draft).announce().await, "no_partner", "");
    assert_refused(pair.home.office().create(board()).await, "no_partner", "");
    assert_refused(pair.partner.partners().remove(&pair.id).await, "invalid_pairing", "");

    pair.vote(running, 1..=3, "Ada").await;
    assert_eq!(pair.finish(running).await, votes(3, 0));
    pair.are_both(PairingState::Ended).await;
    pair.heard(running, |standing| standing.erased_at.is_some()).await;
    let public = pair.partner.client().guarded(running);
    assert!(public.show().await.unwrap().counts[0].result.is_some(), "the recount outlasts the pairing");
    pair.partner.partners().remove(&pair.id).await.unwrap();
    assert_refused(public.show().await, "unknown_election", "");
    pair.stop().await;
}
