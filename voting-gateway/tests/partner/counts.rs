//! Elections and meetings that two honest servers count, with no step by any trustee.

use std::time::Duration;

use serde_json::Value;
use voting_api::{DecidedBy, NewDecision, NewRunOff, PartnerName, RollSource, RunOffKeep};
use voting_client::minutes::MinutesOptions;
use voting_client::office::{Mailing, WaitsFor};
use voting_client::partner::{Confirmation, GuardedLink};
use voting_client::{Audience, Choice, Draft, Majority, Question, VoteDraft};
use voting_core::count::Edition;
use voting_core::crypto::HashRng;
use voting_core::{CountMethodId, Phase};

use super::pair::{HOMES_PART, MEMBERS, PARTNER, PARTNERS_PART, Pair, assert_confirmed, board, member, members, votes};
use super::site::seen;
use crate::minutes::{assert_has, text_of_pdf};
use crate::support::assert_refused;

const UNGUARDED: &str = "Expulsion of the treasurer";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_with_weights_a_group_and_a_late_voter_is_recounted_and_no_other_is_seen() {
    let pair = Pair::start().await;
    let (home, office) = (&pair.home, pair.home.office());
    let listed = [(1, 3, "Youth"), (2, 1, "Youth"), (3, 1, "Youth"), (4, 1, "Seniors")];
    let listed = listed.map(|(number, weight, section)| member(number).weighing(weight).in_group("Section", section));
    office.members().sync(listed).await.unwrap();
    let youth = Question::choose_one("Youth seat", ["Cyd", "Dan"]).audience(Audience::group("Section", "Youth"));
    let id = office.create(board().question(youth)).await.unwrap().id();
    let election = home.election(id);
    election.fill_roll(&RollSource::members([])).await.unwrap();
    election.open().await.unwrap();
    pair.page(id, |page| page.roll_pinned_at.is_some()).await;

    let unguarded = Draft::new(UNGUARDED).open_ballots().question(Question::motion("Expel"));
    let other = pair.draft(unguarded, members(1)).await;
    home.election(other).open().await.unwrap();
    pair.vote(other, 1..=1, "For").await;

    let (name, email) = MEMBERS[4];
    let late = format!("Member no;Name;Email;Section\n5;{name};{email};Seniors\n");
    let asked = election.request_late_voters_full(late, "Joined in May").await.unwrap();
    home.administrator("Olga").await.election(id).agree_to_late_voters(asked.number).await.unwrap();

    let ballots: [&[&str]; 5] = [&["Ada", "Cyd"], &["Bob", "Cyd"], &["Bob", "Dan"], &["Bob"], &["Ada"]];
    let mut cast = Vec::new();
    for (number, options) in (1..).zip(ballots) {
        let voter = pair.voter(id, number).await;
        cast.push((voter.cast(options.iter().copied().map(Choice::one)).await.unwrap().code(), voter));
    }
    let public = pair.partner.client().guarded(id);
    for (code, voter) in &cast {
        assert_confirmed(voter).await;
        assert!(public.ballot(code).await.unwrap().counts);
    }

    // The result of so few ballots is held until the organiser publishes it.
    assert_eq!(election.close().await.unwrap().waits_for, Some(WaitsFor::Review));
    pair.page(id, |page| page.phase == "tallied").await;
    let held = public.show().await.unwrap();
    assert!(held.counts[0].result.is_none() && !held.has_bundle, "{held:#?}");
    assert_refused(public.export().await, "results_hidden", "");

    assert_eq!(pair.finish(id).await, votes(4, 3));
    let page = public.show().await.unwrap();
    assert_eq!((page.roll_size, page.roll_extensions.len(), page.is_roll_late, page.standing.alarms.len()), (5, 1, false, 0));

    let address = format!("{}/app/guarded/{id}", pair.partner.url);
    let minutes = text_of_pdf(&office.client().minutes(id, &MinutesOptions::default()).await.unwrap());
    assert_has(&minutes, &[&format!("its partner, {PARTNER}, each held half the key"), &pair.partner.url]);
    election.send(Mailing::result()).await.unwrap();
    home.mail(MEMBERS[0].1, &[PARTNER, &address]).await;

    assert_refused(pair.partner.office().client().guarded(other).show().await, "unknown_election", "");
    let (other, (name, email)) = (other.to_string(), MEMBERS[0]);
    assert_eq!(pair.partner.files_contain(&["Youth seat", UNGUARDED, &other, name, email]), ["Youth seat"]);
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ranking_for_members_only_is_mixed_by_both_and_its_run_off_gets_a_new_key() {
    const CANDIDATES: [&str; 3] = ["Ada", "Bob", "Cyd"];
    let pair = Pair::start().await;
    let draft = Draft::new("Council").partner().members_only().question(Question::new("Chair", CountMethodId::Schulze, CANDIDATES));
    let id = pair.open(draft.question(Question::choose_one("Treasurer", CANDIDATES).majority(Majority::Simple)), members(3)).await;
    for (number, (first, treasurer)) in (1..).zip(["Cyd", "Cyd", "Bob"].into_iter().zip(CANDIDATES)) {
        pair.voter(id, number).await.cast([Choice::ranked([first, "Ada"]), Choice::one(treasurer)]).await.unwrap();
    }
    assert_eq!(pair.finish(id).await[0].0, "Cyd");
    let election = pair.home.election(id);
    assert_eq!(election.client().secrecy_full(id).await.unwrap().mixes[0].mixers, [HOMES_PART, PARTNERS_PART]);

    let pass = GuardedLink::parse(&election.partner().await.unwrap().unwrap().page).unwrap().pass.unwrap();
    for stranger in [pair.partner.client(), pair.partner.client().with_pass("0".repeat(pass.len()))] {
        assert_refused(stranger.guarded(id).show().await, "unknown_election", "");
        assert_refused(stranger.guarded(id).export().await, "unknown_election", "");
    }
    assert!(pair.partner.client().with_pass(&pass).guarded(id).show().await.unwrap().counts[0].result.is_some());

    let run_off = election.run_off(&NewRunOff { contest: 1, keep: RunOffKeep::All, title: None }).await.unwrap().election.id;
    pair.home.election(run_off).open().await.unwrap();
    let [(first, first_key), (second, second_key)] =
        [id, run_off].map(|id| PartnerName::of(pair.home.state(id).definition()).unwrap());
    assert!(first == second && first_key != second_key);
    pair.vote(run_off, 1..=3, "Bob").await;
    assert_eq!(pair.finish(run_off).await[0], ("Bob".to_owned(), 3));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_counts_a_secret_motion_and_a_vote_by_name_with_a_proxy() {
    let pair = Pair::start().await;
    let hall = pair.convene().await;
    for draft in [VoteDraft::new(Question::motion("Buy a boat")), VoteDraft::new(Question::motion("Raise the fee")).by_name()] {
        let vote = hall.meeting.ask(draft).await.unwrap();
        let voters = hall.vote(&vote, &["For", "For", "Against", "Against"]).await;
        assert_eq!(voters.len(), 5);
        vote.close_full().await.unwrap();
        pair.home.reaches(vote.id(), Phase::Published).await;
        for voter in &voters {
            assert_confirmed(voter).await;
        }
    }
    hall.meeting.close_full().await.unwrap();
    pair.check_recount(hall.meeting.id()).await;
    let page = pair.partner.client().guarded(hall.meeting.id()).show().await.unwrap();
    let counts: Vec<_> = page.counts.iter().map(|count| (count.title.as_str(), count.voted, count.result.is_some())).collect();
    assert_eq!((counts, page.standing.alarms.len()), (vec![("Buy a boat", 5, true), ("Raise the fee", 5, true)], 0));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_partner_works_out_the_same_outcomes_as_home() {
    let pair = Pair::start().await;
    let hall = pair.convene().await;
    let first = hall.meeting.ask(VoteDraft::new(Question::motion("Buy a boat")).by_name()).await.unwrap();
    hall.vote(&first, &["For", "For", "Against", "Against"]).await;
    first.close_full().await.unwrap();
    pair.home.reaches(first.id(), Phase::Published).await;
    let repeat = first.repeat(RunOffKeep::All).await.unwrap();
    hall.vote(&repeat, &["For", "Against", "Against", "Against"]).await;
    repeat.close_full().await.unwrap();
    pair.home.reaches(repeat.id(), Phase::Published).await;
    hall.meeting.decide(&NewDecision::from_floor("Thank the cook", DecidedBy::Unopposed).carried()).await.unwrap();

    let items = pair.page(hall.meeting.id(), |page| page.items.len() == 2).await.items;
    assert_eq!(items[0].votes, [first.id().to_string(), repeat.id().to_string()]);
    assert_eq!(items[0].outcomes[0].summary_in("en"), "The motion is rejected.");
    let at_home = hall.meeting.show_full().await.unwrap();
    for (theirs, ours) in items.iter().zip(&at_home.agenda) {
        assert_eq!(theirs.outcomes, ours.outcomes);
    }
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_the_partner_voting_goes_on_but_nothing_can_be_decrypted_until_it_is_back() {
    let mut pair = Pair::start().await;
    let (id, next) = (pair.open(board(), members(3)).await, pair.draft(board(), members(3)).await);
    let (homes, partners) = (pair.homes_key(id).await, pair.partners_key(id).await);
    assert_eq!(PartnerName::of(pair.home.state(id).definition()).unwrap().1, partners.key.public());
    let sealed = [homes.sealed.as_str(), partners.sealed.as_str()];
    assert_eq!((pair.home.files_contain(&sealed), pair.partner.files_contain(&sealed)), (vec![sealed[0]], vec![sealed[1]]));

    pair.stop_partner().await;
    pair.vote(id, 1..=2, "Ada").await;
    let voter = pair.voter(id, 3).await;
    voter.cast([Choice::one("Bob")]).await.unwrap();
    assert!(matches!(voter.confirmation().await.unwrap(), Confirmation::Awaited(_)));
    pair.close_alone(id).await;
    let closed = pair.home.state(id);
    assert!(closed.tally().is_none());
    let steps = [&homes, &partners].map(|half| closed.steps_of(&half.key, &mut HashRng::new(&[7]), &mut |_, _| {}).unwrap().len());
    assert_eq!(steps, [0, 1], "home's key has done all that it can");
    assert!(matches!(pair.home.election(id).show().await.unwrap().waits_for(), Some(WaitsFor::Partner(_))));

    let troubles = async || {
        // A short absence is no trouble.
        pair.home.clock.advance(Duration::from_secs(5));
        pair.home.office().client().get::<Value>("/network/troubles").await.unwrap().to_string()
    };
    seen(troubles, |listed: &String| listed.contains(&format!("{PARTNER}, is not responding"))).await;
    assert_eq!(pair.home.election(next).check_announcement().await.unwrap().refusal.unwrap().code, "partner_away");
    assert_refused(pair.home.election(next).announce().await, "partner_away", PARTNER);

    pair.partner.start().await;
    pair.home.reaches(id, Phase::Tallied).await;
    assert_confirmed(&voter).await;
    assert_eq!(pair.finish(id).await, votes(2, 1));
    assert_eq!(pair.home.election(next).announce().await.unwrap().shown.election.phase, Phase::Scheduled);
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_partner_keeps_only_the_last_two_finished_elections_in_memory() {
    let pair = Pair::start().await;
    let mut ids = Vec::new();
    for _ in 0..4 {
        let id = pair.open(board(), members(3)).await;
        pair.home.election(id).cancel("The wrong date").await.unwrap();
        ids.push(id);
    }
    for id in ids {
        pair.page(id, |page| page.phase == "cancelled").await;
    }
    seen(async || pair.partner.gateway().guarded_in_memory(), |held: &usize| *held == 2).await;
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_partner_states_its_format_and_counts_by_todays_rules() {
    let pair = Pair::start().await;
    let question = Question::choose_one("Chair", ["Ada", "Bob"]).rules(one_substitute());
    let id = pair.open(Draft::new("Board").partner().question(question), members(5)).await;
    assert_eq!(pair.home.state(id).edition(), Edition::Second);
    pair.vote(id, 1..=3, "Ada").await;
    pair.vote(id, 4..=5, "Bob").await;
    assert_eq!(pair.finish(id).await, votes(3, 2));
    pair.stop().await;
}

fn one_substitute() -> voting_api::RulesDocument {
    serde_json::from_str(r#"{"substitutes": 1}"#).unwrap()
}
