//! The partner tells members what is recorded in their name, and forgets them when home does.

use voting_api::{PairingChange, PairingList, Scrutineer, ScrutinyMember};
use voting_client::Choice;
use voting_core::ElectionId;

use super::pair::{MEMBERS, Pair, assert_refused, board, member, members, votes};
use super::site::seen;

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
    for id in [id, next] {
        pair.home.election(id).erase_full().await.unwrap();
        pair.heard(id, |standing| standing.erased_at.is_some()).await;
    }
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
