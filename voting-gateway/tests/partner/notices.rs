//! The partner tells members what is recorded in their name, takes their objections for a time, and then forgets them if home has.

use std::time::Duration;

use voting_api::{
    GuardNotices, GuardStanding, PairingChange, PairingList, PairingState, Scrutineer, ScrutinyList, ScrutinyMember, VoterFacts,
};
use voting_client::minutes::MinutesOptions;
use voting_client::{Choice, Question};
use voting_core::seams::Clock as _;
use voting_core::{ElectionId, Phase, Timestamp};

use super::pair::{Hall, MEMBERS, PARTNER, Pair, board, member, members, votes};
use super::site::seen;
use crate::minutes::{assert_has, text_of_pdf};
use crate::support::assert_refused;

const DAY: Duration = Duration::from_hours(24);
const SCRUTINEER: &str = "sue@example.org";
const NEW_ADDRESS: &str = "zebedee.w@example.net";

/// Has both administrators agree that members are told.
async fn tell_members(pair: &Pair) {
    let (mut scrutineer, mut tells, mut shares) = (Scrutineer::default(), PairingChange::default(), PairingChange::default());
    (scrutineer.name, scrutineer.email) = ("Sue".to_owned(), SCRUTINEER.to_owned());
    (tells.scrutineer, shares.shares_addresses) = (Some(scrutineer), Some(true));
    pair.partner.partners().change(&pair.id, &tells).await.unwrap();
    pair.home.partners().change(&pair.id, &shares).await.unwrap();
    seen(async || pair.home.partners().list().await.unwrap(), |list: &PairingList| list.pairings[0].scrutineer.is_some()).await;
}

/// Waits for the partner's mail with these words and a link to this page, and returns the link's code.
async fn code_in_mail(pair: &Pair, to: &str, id: ElectionId, page: &str, words: &str) -> String {
    let link = format!("{}/app/guarded/{id}/{page}#", pair.partner.url);
    let text = pair.partner.mail(to, &[&link, words]).await;
    text.split_once(&link).unwrap().1.split_whitespace().next().unwrap().to_owned()
}

/// Has the scrutineer approve the first list.
async fn approve(pair: &Pair, id: ElectionId) {
    let code = code_in_mail(pair, SCRUTINEER, id, "list", "until you approve").await;
    let public = pair.partner.client().guarded(id);
    public.approve(&code, &public.scrutiny(&code).await.unwrap().version).await.unwrap();
}

/// Carries a motion in a meeting whose members are told. Member 4 has no ballot.
async fn carry_motion(pair: &Pair) -> Hall {
    tell_members(pair).await;
    let hall = pair.convene().await;
    approve(pair, hall.meeting.id()).await;
    let vote = hall.meeting.ask(Question::motion("Sell the boathouse")).await.unwrap();
    hall.vote(&vote, &["For", "For", "Against"]).await;
    vote.close_full().await.unwrap();
    // The figures show how the holder of the proxy voted, so they are held.
    pair.home.reaches(vote.id(), Phase::Tallied).await;
    vote.publish().await.unwrap();
    hall
}

/// Waits until home has heard that voting has ended, and that so many members were told.
async fn told(pair: &Pair, id: ElectionId, members: u64) -> GuardNotices {
    let holds =
        |standing: &GuardStanding| standing.notices.as_ref().is_some_and(|it| it.told == members && it.objections_until.is_some());
    pair.heard(id, holds).await.notices.unwrap()
}

async fn minutes(pair: &Pair, id: ElectionId) -> String {
    text_of_pdf(&pair.home.office().client().minutes(id, &MinutesOptions::default()).await.unwrap())
}

fn names(members: &[ScrutinyMember]) -> Vec<&str> {
    members.iter().map(|member| member.name.as_str()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_in_whose_name_the_office_has_voted_is_told_and_objects_and_an_erasure_leaves_no_name() {
    let pair = Pair::start().await;
    tell_members(&pair).await;
    let id = pair.open(board(), members(5)).await;
    let public = pair.partner.client().guarded(id);
    let [(_, first), (moved, _), _, (absent, absents_address), (silent, silents_address)] = MEMBERS;
    let mut keys = vec![pair.homes_key(id).await.sealed, pair.partners_key(id).await.sealed];

    let scrutineers = code_in_mail(&pair, SCRUTINEER, id, "list", "until you approve").await;
    let list = public.scrutiny(&scrutineers).await.unwrap();
    assert_eq!((list.is_first, list.added.len(), list.roll_size), (true, 5, 5));
    pair.vote(id, 1..=3, "Ada").await;
    pair.page(id, |page| page.counts[0].voted == 3).await;
    assert!(pair.partner.mails_to(first).is_empty(), "nobody is told before the approval");
    pair.heard(id, |standing| standing.awaits_scrutineer).await;
    let telling = public.show().await.unwrap().telling.unwrap();
    assert_eq!((telling.with_address, telling.unapproved, telling.without_address, telling.unlisted), (0, 5, 0, 0));
    public.approve(&scrutineers, &list.version).await.unwrap();
    code_in_mail(&pair, first, id, "notice", "A ballot was cast in your name").await;

    let link = pair.home.election(id).hand_out_link("4").await.unwrap();
    let forged = pair.home.voter(&link).await.unwrap().cast([Choice::one("Bob")]).await.unwrap();
    let code = code_in_mail(&pair, absents_address, id, "notice", "A ballot was cast in your name").await;
    assert!(!pair.partner.mails_to(absents_address).concat().contains(&forged.code()), "the mail does not lead to the ballot");
    let notice = public.notice(&code).await.unwrap();
    assert_eq!((notice.name.as_str(), notice.ballots, notice.has_objected), (absent, 1, false));
    assert_refused(public.scrutiny(&code).await, "unknown_notice", "");
    let objected = public.set_objection(&code, true).await.unwrap();
    assert!(objected.has_objected);
    assert_eq!((notice.scrutineer_email.as_deref(), objected.scrutineer_email.as_deref()), (None, Some(SCRUTINEER)));
    code_in_mail(&pair, SCRUTINEER, id, "list", "Objections so far: 1").await;
    let objections = public.scrutiny(&scrutineers).await.unwrap().objections;
    assert_eq!((names(&objections), objections[0].recorded.as_ref().unwrap().ballots), (vec![absent], 1));

    assert!(pair.partner.mails_to(silents_address).is_empty());
    assert_eq!(pair.finish(id).await, votes(3, 1), "an objection removes no ballot");
    assert_eq!(public.show().await.unwrap().standing.objections, Some(1));
    pair.heard(id, |standing| standing.objections == Some(1) && !standing.awaits_scrutineer).await;
    code_in_mail(&pair, silents_address, id, "notice", "No ballot is recorded in your name").await;

    let next = pair.open(board(), [member(1), member(2).with_email(NEW_ADDRESS), member(3), member(4)]).await;
    keys.extend([pair.homes_key(next).await.sealed, pair.partners_key(next).await.sealed]);
    let scrutineers = code_in_mail(&pair, SCRUTINEER, next, "list", "only the changes").await;
    let list = pair.partner.client().guarded(next).scrutiny(&scrutineers).await.unwrap();
    assert_eq!((list.is_first, list.added.len(), list.unchanged), (false, 0, 3));
    assert_eq!((names(&list.changed), names(&list.removed)), (vec![moved], vec![silent]));
    pair.home.election(next).cancel("Postponed").await.unwrap();

    let mut traces: Vec<&str> = MEMBERS.iter().flat_map(|(name, address)| [*name, *address]).chain([NEW_ADDRESS]).collect();
    for site in [&pair.home, &pair.partner] {
        assert_eq!(site.files_contain(&traces), traces, "the search can read the files");
    }
    told(&pair, id, 5).await;
    for id in [id, next] {
        pair.home.election(id).erase_full().await.unwrap();
    }
    pair.heard(next, |standing| standing.erased_at.is_some()).await;
    assert!(public.notice(&code).await.unwrap().has_objected, "only an election in which nobody has voted is erased at once");
    // The period for objections, and the scrutineer's week.
    pair.partner.clock.advance(DAY * 22);
    pair.heard(id, |standing| standing.erased_at.is_some()).await;
    traces.extend(keys.iter().map(String::as_str));
    for site in [&pair.home, &pair.partner] {
        let left = site.files_contain(&traces);
        assert!(left.is_empty(), "{} still has {left:?}", site.url);
    }
    assert_refused(public.notice(&code).await, "unknown_notice", "");
    let page = public.show().await.unwrap();
    assert_eq!((page.counts[0].result.is_some(), page.standing.objections), (true, Some(1)), "the figures stay");
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cancelling_a_meeting_erasing_it_and_ending_the_pairing_leave_the_members_the_agreed_time_to_object() {
    let mut pair = Pair::start().await;
    let mut period = PairingChange::default();
    period.objection_days = Some(2);
    assert_refused(pair.partner.partners().change(&pair.id, &period).await, "invalid_pairing", "between 3 and 90 days");
    period.objection_days = Some(30);
    assert_refused(pair.home.partners().change(&pair.id, &period).await, "invalid_pairing", "partner's administrator");
    pair.partner.partners().change(&pair.id, &period).await.unwrap();
    let id = carry_motion(&pair).await.meeting.id();
    assert_eq!(pair.home.partners().list().await.unwrap().pairings[0].objection_days, Some(30));

    let cancelled_at = pair.partner.clock.now();
    pair.home.election(id).cancel("The rest of the agenda is dropped").await.unwrap();
    pair.home.election(id).erase_full().await.unwrap();
    pair.home.partners().end(&pair.id).await.unwrap();
    let voter = code_in_mail(&pair, MEMBERS[1].1, id, "notice", "Sell the boathouse").await;
    let silent = code_in_mail(&pair, MEMBERS[3].1, id, "notice", "at least 30 days to object").await;
    let until: Timestamp = told(&pair, id, 5).await.objections_until.unwrap().parse().unwrap();
    assert!(until.since(cancelled_at) >= DAY * 30);
    assert_has(&minutes(&pair, id).await, &["had told 5 of 5 members", "Members can object until", "no objections"]);

    pair.stop_partner().await;
    assert_refused(pair.home.partners().remove(&pair.id).await, "invalid_pairing", "");
    pair.partner.start().await;

    let public = pair.partner.client().guarded(id);
    pair.partner.clock.advance(DAY * 29);
    assert!(public.set_objection(&voter, true).await.unwrap().has_objected);
    pair.heard(id, |standing| standing.objections == Some(1) && standing.erased_at.is_none()).await;
    pair.partner.clock.advance(DAY * 2);
    assert_refused(public.set_objection(&silent, true).await, "objections_closed", "");
    assert_eq!(public.notice(&silent).await.unwrap().is_too_late, Some(true));

    pair.partner.clock.advance(DAY * 7);
    pair.heard(id, |standing| standing.erased_at.is_some()).await;
    seen(async || pair.home.partners().list().await.unwrap(), |list: &PairingList| list.pairings[0].state == PairingState::Ended)
        .await;
    assert_refused(public.notice(&voter).await, "unknown_notice", "");
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_that_is_left_open_is_told_by_the_partners_clock() {
    let pair = Pair::start().await;
    let hall = carry_motion(&pair).await;
    let id = hall.meeting.id();
    let address = MEMBERS[1].1;
    pair.page(id, |page| page.counts.iter().any(|count| count.phase == "published")).await;
    assert!(pair.partner.mails_to(address).is_empty());
    // The hours count from when the teller first sees the vote closed, which nothing shows.
    let a_minute_later = async || {
        pair.partner.clock.advance(Duration::from_mins(1));
        pair.partner.mails_to(address)
    };
    pair.partner.clock.advance(Duration::from_hours(4));
    seen(a_minute_later, |mails: &Vec<String>| !mails.is_empty()).await;
    let code = code_in_mail(&pair, address, id, "notice", "Sell the boathouse").await;
    code_in_mail(&pair, MEMBERS[3].1, id, "notice", "So far, no ballot is recorded").await;
    assert!(pair.partner.client().guarded(id).set_objection(&code, true).await.unwrap().has_objected);
    let standing = pair.heard(id, |standing| standing.notices.as_ref().is_some_and(|notices| notices.told == 5)).await;
    assert_eq!(standing.notices.unwrap().objections_until, None);

    // Only the member who stays out of the next vote still knows all that is recorded in their name.
    let next = hall.meeting.ask(Question::motion("Sell the boats")).await.unwrap();
    hall.vote(&next, &["For", "For", "Against"]).await;
    pair.heard(id, |standing| standing.notices.as_ref().is_some_and(|notices| notices.told == 1)).await;
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_whose_notice_the_mail_server_refuses_does_not_count_as_told() {
    let pair = Pair::start().await;
    tell_members(&pair).await;
    for (_, address) in &MEMBERS[..3] {
        pair.partner.refuse_mail_to(address);
    }
    let id = pair.open(board(), members(3)).await;
    approve(&pair, id).await;
    pair.vote(id, 1..=3, "Ada").await;
    pair.finish(id).await;
    assert_eq!(told(&pair, id, 0).await.members, 3);
    let text = minutes(&pair, id).await;
    assert_has(&text, &[&format!("{PARTNER} had told 0 of 3 members")]);
    assert!(!text.contains("no objections"), "{text}");
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_notice_to_an_address_that_was_then_replaced_does_not_count_as_told() {
    let pair = Pair::start().await;
    tell_members(&pair).await;
    pair.partner.refuse_mail_to(NEW_ADDRESS);
    let id = pair.open(board(), members(3)).await;
    approve(&pair, id).await;
    pair.vote(id, 1..=3, "Ada").await;
    let former = code_in_mail(&pair, MEMBERS[1].1, id, "notice", "A ballot was cast in your name").await;
    let moved = VoterFacts { email: Some(NEW_ADDRESS.to_owned()), ..VoterFacts::default() };
    pair.home.election(id).correct_voter("2", &moved).await.unwrap();
    let public = pair.partner.client().guarded(id);
    let scrutineers = code_in_mail(&pair, SCRUTINEER, id, "list", "until you approve").await;
    let list = seen(async || public.scrutiny(&scrutineers).await.unwrap(), |list: &ScrutinyList| !list.changed.is_empty()).await;
    pair.finish(id).await;
    told(&pair, id, 3).await;

    public.approve(&scrutineers, &list.version).await.unwrap();
    assert_refused(public.notice(&former).await, "unknown_notice", "");
    assert_eq!(told(&pair, id, 2).await.members, 3);
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replaced_address_is_told_and_so_is_the_public_once_home_shares_none() {
    let pair = Pair::start().await;
    tell_members(&pair).await;
    let first = pair.open(board(), members(3)).await;
    approve(&pair, first).await;

    let second = pair.open(board(), [member(1), member(2).with_email(NEW_ADDRESS), member(3)]).await;
    let code = code_in_mail(&pair, SCRUTINEER, second, "list", "only the changes").await;
    let public = pair.partner.client().guarded(second);
    public.approve(&code, &public.scrutiny(&code).await.unwrap().version).await.unwrap();
    pair.partner.mail(MEMBERS[1].1, &["has replaced or removed this address"]).await;

    let mut stops = PairingChange::default();
    stops.shares_addresses = Some(false);
    pair.home.partners().change(&pair.id, &stops).await.unwrap();
    pair.vote(first, 1..=1, "Ada").await;
    code_in_mail(&pair, MEMBERS[0].1, first, "notice", "A ballot was cast in your name").await;
    let third = pair.open(board(), members(3)).await;
    assert!(pair.page(third, |page| page.roll_pinned_at.is_some()).await.telling.is_none());
    pair.stop().await;
}
