//! Either server goes back in time: in silence, from a backup, or from its continuous copy.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use voting_api::{GuardAlarmKind, GuardedElection};
use voting_cluster::clock::SystemClock;
use voting_cluster::store::RedbStore;
use voting_core::codec::Canonical as _;
use voting_core::{Phase, Timestamp};
use voting_gateway::backup::copy::Download;
use voting_gateway::backup::{Options, Rebuild, restore, socket};

use super::pair::{HOMES_PART, Pair, board, members, votes};
use super::site::{Site, seen};
use crate::support::assert_refused;

async fn finish(rebuild: Rebuild, data: &Path) {
    let store = RedbStore::open(data.join("store.redb"), Arc::new(SystemClock::new())).unwrap();
    rebuild.finish(&store, Options::default(), None).await.unwrap();
}

async fn back_up(site: &Site) -> PathBuf {
    let (from, to) = (site.path("data"), site.path("backup"));
    tokio::task::spawn_blocking(move || socket::fetch(&from, &to, false)).await.unwrap().unwrap().unwrap();
    site.path("backup")
}

async fn rebuild(site: &mut Site, backup: &Path) {
    let (data, lost) = (site.path("data"), site.path("lost"));
    site.stop().await;
    fs::rename(&data, &lost).unwrap();
    fs::create_dir(&data).unwrap();
    fs::copy(lost.join("identity.json"), data.join("identity.json")).unwrap();
    finish(Rebuild::prepare(backup, &data).await.unwrap().unwrap(), &data).await;
    site.start().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_home_that_goes_back_after_a_count_gets_no_second_share_and_a_public_alarm() {
    let mut pair = Pair::start().await;
    let id = pair.open(board(), members(4)).await;
    pair.vote(id, 1..=3, "Ada").await;
    let (data, image) = (pair.home.path("data"), pair.home.path("image"));
    pair.home.stop().await;
    assert!(Command::new("cp").arg("-a").args([&data, &image]).status().unwrap().success());
    pair.home.start().await;

    // The operator reads the result without publishing it, so the partner still has its key.
    assert_eq!(pair.home.election(id).close_unpublished().await.unwrap().shown.election.phase, Phase::Tallied);
    pair.page(id, |page| page.phase == "tallied").await;
    pair.partner.stop().await;
    pair.home.stop().await;
    fs::remove_dir_all(&data).unwrap();
    fs::rename(&image, &data).unwrap();
    pair.home.start().await;
    pair.vote(id, 4..=4, "Bob").await;
    pair.close_alone(id).await;

    pair.partner.start().await;
    let alarm = pair.alarm(id, GuardAlarmKind::SecondHistory).await;
    assert!(!alarm.can_accept);
    assert_refused(pair.partner.partners().accept_alarm(id, &alarm.id).await, "alarm_is_final", "");
    let page = pair.page(id, |page| page.standing.is_stopped).await;
    assert_eq!((page.counts[0].voted, page.standing.key_destroyed_at), (3, None), "it stands by the first history");

    pair.partner.restart().await;
    pair.alarm(id, GuardAlarmKind::SecondHistory).await;
    assert_eq!(pair.parts(id), [HOMES_PART]);
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_home_that_is_restored_before_the_count_goes_on_once_its_losses_are_accepted() {
    let mut pair = Pair::start().await;
    let id = pair.open(board(), members(3)).await;
    pair.vote(id, 1..=2, "Ada").await;
    let backup = back_up(&pair.home).await;
    pair.vote(id, 3..=3, "Ada").await;
    pair.page(id, |page| page.counts[0].voted == 3).await;

    rebuild(&mut pair.home, &backup).await;

    let alarm = pair.alarm(id, GuardAlarmKind::Restored).await;
    assert_eq!(alarm.losses.map(|losses| (losses.ballots, losses.keys, losses.trustee_steps)), Some((1, 1, 0)));
    pair.vote(id, 3..=3, "Bob").await;
    pair.close_alone(id).await;
    assert_eq!(pair.parts(id), [HOMES_PART]);

    assert!(!pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap().is_stopped);
    assert_eq!(pair.finish(id).await, votes(2, 1));
    assert!(pair.alarm(id, GuardAlarmKind::Restored).await.accepted_at.is_some(), "it stays beside the result");
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_partner_that_is_recovered_from_its_copy_has_its_key_but_decrypts_nothing_unasked() {
    let mut pair = Pair::start().await;
    let id = pair.open(board(), members(3)).await;
    pair.vote(id, 1..=3, "Ada").await;
    pair.stop_partner().await;
    pair.close_alone(id).await;

    let (data, scratch) = (pair.partner.path("data"), tempfile::tempdir().unwrap());
    fs::remove_dir_all(&data).unwrap();
    let copy = Download::fetch(pair.partner.place_of_copy(), &pair.partner.recovery_key, scratch.path()).await.unwrap();
    finish(copy.rebuild(&data).await.unwrap(), &data).await;
    pair.partner.start().await;

    let alarm = pair.alarm(id, GuardAlarmKind::PartnerRestored).await;
    assert_eq!(pair.parts(id), [HOMES_PART]);
    pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap();
    assert_eq!(pair.finish(id).await, votes(3, 0));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_home_that_loses_only_the_count_gets_the_same_part_again_after_the_key_is_destroyed() {
    let mut pair = Pair::start().await;
    let id = pair.open(board(), members(3)).await;
    pair.vote(id, 1..=3, "Ada").await;
    pair.stop_partner().await;
    pair.close_alone(id).await;
    let backup = back_up(&pair.home).await;
    pair.partner.start().await;
    pair.home.reaches(id, Phase::Tallied).await;
    assert_eq!(pair.finish(id).await, votes(3, 0));

    rebuild(&mut pair.home, &backup).await;
    let alarm = pair.alarm(id, GuardAlarmKind::Restored).await;
    assert_eq!(alarm.losses.map(|losses| (losses.ballots, losses.trustee_steps)), Some((0, 1)));
    pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap();
    pair.home.reaches(id, Phase::Tallied).await;
    assert_eq!(pair.finish(id).await, votes(3, 0));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_partner_whose_store_alone_is_put_back_stops_too() {
    let pair = Pair::start().await;
    let id = pair.open(board(), members(3)).await;
    let (backup, store) = (back_up(&pair.partner).await, &pair.partner.gateway().backend().store);
    restore(store.as_ref(), &backup, pair.partner.genesis().digest(), Options::default()).await.unwrap();
    pair.vote(id, 1..=1, "Ada").await;
    pair.alarm(id, GuardAlarmKind::PartnerRestored).await;
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_partner_that_has_lost_a_key_raises_an_alarm_only_where_it_is_still_needed() {
    let mut pair = Pair::start().await;
    let backup = back_up(&pair.partner).await;
    let (counted, running) = (pair.open(board(), members(3)).await, pair.open(board(), members(3)).await);
    pair.vote(counted, 1..=3, "Ada").await;
    pair.home.election(counted).close_unpublished().await.unwrap();
    pair.page(counted, |page| page.phase == "tallied").await;

    rebuild(&mut pair.partner, &backup).await;
    pair.alarm(running, GuardAlarmKind::KeyMissing).await;
    pair.home.election(counted).publish_result().await.unwrap();
    assert_eq!(pair.page(counted, |page| page.phase == "published").await.standing.alarms, []);
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_loss_of_a_whole_election_can_be_accepted_and_stays_public() {
    let mut pair = Pair::start().await;
    let backup = back_up(&pair.home).await;
    let id = pair.open(board(), members(3)).await;
    pair.vote(id, 1..=2, "Ada").await;
    pair.page(id, |page| page.counts[0].voted == 2).await;
    rebuild(&mut pair.home, &backup).await;

    let alarm = pair.page(id, |page| page.standing.is_stopped).await.standing.alarms.remove(0);
    assert_eq!((alarm.kind, alarm.can_accept), (GuardAlarmKind::Vanished, true));
    let is_troubled = async || {
        let needs = pair.partner.office().today().await.unwrap().needs;
        needs.iter().any(|need| need.detail.as_ref().is_some_and(|detail| detail.contains("no longer knows")))
    };
    seen(&is_troubled, |is_troubled| *is_troubled).await;
    pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap();
    seen(&is_troubled, |is_troubled| !is_troubled).await;

    let standing = pair.partner.client().guarded(id).show().await.unwrap().standing;
    assert_eq!(Vec::from_iter(standing.alarms.iter().map(|shown| (&shown.id, shown.accepted_at.is_some()))), [(&alarm.id, true)]);
    assert_eq!(standing.key_destroyed_at, None, "a newer backup can still be counted");
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_that_brings_a_lost_election_back_is_news_although_nobody_votes() {
    let mut pair = Pair::start().await;
    let older = pair.home.path("older");
    fs::rename(back_up(&pair.home).await, &older).unwrap();
    let id = pair.open(board(), members(3)).await;
    pair.vote(id, 1..=3, "Ada").await;
    pair.page(id, |page| page.counts[0].voted == 3).await;
    let newer = back_up(&pair.home).await;

    rebuild(&mut pair.home, &older).await;
    let alarm = pair.page(id, |page| page.standing.is_stopped).await.standing.alarms.remove(0);
    let accepted = pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap().alarms.remove(0);
    let accepted_at: Timestamp = accepted.accepted_at.unwrap().parse().unwrap();
    // The partner's page calls an election lost while this is false.
    let has_news = |page: &GuardedElection| page.followed_until.parse::<Timestamp>().unwrap() > accepted_at;
    assert!(!has_news(&pair.page(id, |_| true).await));

    fs::remove_dir_all(pair.home.path("lost")).unwrap();
    rebuild(&mut pair.home, &newer).await;
    assert!(!pair.page(id, has_news).await.standing.is_stopped);
    assert_eq!(pair.finish(id).await, votes(3, 0));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_that_was_held_before_a_restore_is_to_be_set_up_again_and_not_copied() {
    let mut pair = Pair::start().await;
    let id = pair.draft(board(), members(3)).await;
    let backup = back_up(&pair.home).await;
    pair.home.election(id).open().await.unwrap();
    pair.vote(id, 1..=3, "Ada").await;
    pair.finish(id).await;
    pair.page(id, |page| page.standing.key_destroyed_at.is_some()).await;
    rebuild(&mut pair.home, &backup).await;

    let announce = async || pair.home.election(id).announce().await.map(drop);
    let refused = seen(announce, |outcome| !outcome.as_ref().is_err_and(|error| error.code() == Some("partner_away"))).await;
    assert_refused(refused, "partner_refuses", "delete the draft, and set it up again");
    pair.stop().await;
}
