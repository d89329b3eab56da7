//! Votes that are made from others start from the corrected state, and say how they differ.

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{NewNomination, NominationDecision, RollSource};
use voting_ballot_files::ballots::Meanings;
use voting_ballot_files::rules::RulesFile;
use voting_ballot_files::{FileCounter, ReadOptions};
use voting_client::Choice;
use voting_client::draft_file::DraftText;
use voting_client::office::{Election, MemberImport};
use voting_core::ballot::Selection;
use voting_core::election::CountMethodId;
use voting_core::entry::Act;
use voting_core::ranking::Ranking;
use voting_core::report::Rules;
use voting_gateway::Role;

use crate::minutes::pdf_text;
use crate::organisers::someone;
use crate::own_rules::{Synod, marks, open_ballots, options};
use crate::own_rules_mixed::{Session, get, path_of, post};
use crate::support::expect_status;

pub(crate) fn names(contest: &Value) -> Vec<&str> {
    contest["options"].as_array().unwrap().iter().map(|option| option["name"].as_str().unwrap()).collect()
}

fn messages(list: &Value) -> Vec<&str> {
    list.as_array().unwrap().iter().map(|one| one["message"].as_str().unwrap()).collect()
}

fn has(list: &Value, sentence: &str) -> bool {
    messages(list).contains(&sentence)
}

async fn correct(synod: &Synod, vote: &str, correction: Value) {
    post(synod, &format!("/elections/{vote}/corrections"), correction).await;
}

/// Calls for nominations, lets members 1, 2 and so on stand for these posts, and closes.
async fn nominate(synod: &Synod, roll: &Election, posts: &[u16]) {
    nominate_with(synod, roll, json!({"deadline": "2098-01-01T00:00:00Z"}), posts).await;
}

pub(crate) async fn nominate_with(synod: &Synod, roll: &Election, call: Value, posts: &[u16]) {
    roll.fill_roll(&RollSource::members([])).await.unwrap();
    let office = roll.nominations();
    office.call(&serde_json::from_value(call).unwrap()).await.unwrap();
    let invitations = roll.invitations().await.unwrap();
    for (member, post) in (1_u32..).zip(posts) {
        let link = &invitations.iter().find(|one| one.label == member.to_string()).unwrap().link;
        let own = synod.gateway.client().nominations_by_link(link).await.unwrap();
        let number = own.propose(&NewNomination::for_post(*post)).await.unwrap().number;
        office.decide(number, &NominationDecision::admit()).await.unwrap();
    }
    office.close_early().await.unwrap();
}

pub(crate) fn called(title: &str, seats: u16) -> Value {
    json!({"title": title, "method": "approval", "seats": seats, "options": [], "nominated": true})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meetings_run_off_notice_and_hands_have_the_corrected_name() {
    let synod = Synod::start().await;
    let office = |title: &str| json!({"title": title, "method": "plurality", "majority": "simple", "options": options(&["Cyd", "Ada Lark", "Bob"])});
    let new = json!({"title": "Synod", "secrecy": "open"});
    let session = Session::open(&synod, new, &[office("Chiar"), office("Clerk")], &[1, 2, 3, 4]).await;
    let (path, chair, clerk) = (&session.path, &session.votes[0], &session.votes[1]);
    for vote in [chair, clerk] {
        correct(&synod, vote, json!({"place": "option", "question": 0, "option": 1, "corrected": "Ada Clark"})).await;
    }
    correct(&synod, chair, json!({"place": "question", "question": 0, "corrected": "Chair"})).await;
    let notice = get(&synod, &format!("{path}/notice")).await;
    assert_eq!(notice["items"][0]["questions"][0]["candidates"][1]["name"], "Ada Clark");

    session.hold(&synod, chair, &[1, 1, 2, 2]).await;
    let ahead = get(&synod, &format!("{path}/votes/{chair}/differences?keep=top-two")).await;
    assert_eq!(messages(&ahead["differences"]), ["“Chair”: Cyd is not on the ballot."]);
    assert_eq!(ahead["differences"][0]["translations"]["de"], "„Chair“: Cyd steht nicht auf dem Stimmzettel.");
    assert_eq!(get(&synod, path).await["votes"].as_array().unwrap().len(), 2, "looking calls no vote");

    let repeat = async || post(&synod, &format!("{path}/votes/{chair}/repeat"), json!({"keep": "top-two"})).await;
    let run_off = repeat().await;
    assert_eq!(repeat().await["id"], run_off["id"]);
    let shown = get(&synod, &path_of(&run_off)).await;
    let corrections: Vec<_> =
        shown["corrections"].as_array().unwrap().iter().map(|made| json!([made["option"], made["corrected"]])).collect();
    assert_eq!(corrections, [json!([0, "Ada Clark"]), json!([null, "Chair"])]);
    session.hold(&synod, run_off["id"].as_str().unwrap(), &[0, 0, 0]).await;

    let hands = json!({"subject": clerk, "by": "hands", "elected": ["Ada Clark"]});
    assert_eq!(post(&synod, &format!("{path}/decisions"), hands).await["elected"], json!(["Ada Clark"]));
    post(&synod, &format!("{path}/close"), json!({})).await;
    let minutes =
        pdf_text(&synod.gateway, &format!("{}/minutes.pdf", path.replace("meetings", "elections")), Some(&synod.admin)).await;
    assert!(minutes.contains("Ada Clark") && !minutes.contains("Ada Lark is elected"), "{minutes}");
    let all = get(&synod, path).await["corrections"].take();
    let origins: Vec<_> = all.as_array().unwrap().iter().map(|made| &made["carried_from"]).collect();
    assert_eq!(json!(origins), json!([null, null, null, chair, chair]));
    assert_eq!(minutes.matches("“Ada Clark”").count(), 2, "once for each office: {minutes}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_amendment_and_the_amended_motion_start_from_the_corrected_words() {
    let synod = Synod::start().await;
    let motion = |title: &str| json!({"title": title, "motion": true, "text": "Buy a bote.", "majority": "two-thirds"});
    let session =
        Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[motion("Bote"), motion("Oars")], &[1, 2]).await;
    let (path, amended, unchanged) = (&session.path, &session.votes[0], &session.votes[1]);
    for vote in [amended, unchanged] {
        correct(&synod, vote, json!({"place": "question-text", "question": 0, "corrected": "Buy a boat."})).await;
    }
    correct(&synod, amended, json!({"place": "title", "corrected": "Boat"})).await;
    let amendment =
        post(&synod, &format!("{path}/amendments"), json!({"motion": amended, "wording": "Buy a boat. Paint it."})).await;
    assert!(!amendment["changes"].to_string().contains("bote"), "{amendment}");
    let differences =
        async |step: &str| get(&synod, &format!("{path}/votes/{amended}/differences?step={step}")).await["differences"].take();
    let of_amendment = differences("amendment").await;
    let of_amendment = messages(&of_amendment);
    assert_eq!(of_amendment.len(), 1, "{of_amendment:?}");
    assert!(
        of_amendment[0].contains("is “More than half") && of_amendment[0].contains("not “At least two thirds"),
        "{of_amendment:?}"
    );
    post(&synod, &format!("{path}/decisions"), json!({"subject": amendment["id"], "by": "unopposed"})).await;

    assert_eq!(messages(&differences("open").await), ["“Bote”: The wording is different."]);
    let successor = post(&synod, &format!("{path}/votes/{amended}/open"), json!({})).await;
    assert_eq!(successor["title"], "Boat");
    session.hold(&synod, successor["id"].as_str().unwrap(), &[0, 0]).await;
    assert_eq!(post(&synod, &format!("{path}/votes/{unchanged}/open"), json!({})).await["id"], json!(unchanged));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replacement_brings_nobody_back_and_names_a_voter_whose_group_has_changed() {
    let synod = Synod::start().await;
    let clergy = json!({"name": "Clergy", "groups": [{"column": "House", "value": "Clergy"}]});
    let contests = json!([
        {"title": "Chair", "method": "plurality", "options": options(&["Ada", "Bob", "Cyd"])},
        {"title": "Auditors", "method": "approval", "seats": 2, "options": options(&["Dan", "Eve"]), "audience": clergy},
    ]);
    let path = format!("/elections/{}", synod.open(open_ballots(&contests)).await.id());
    let second = someone(&synod.gateway, "second", Role::Admin).await;
    for (number, contest, option) in [(1, 0, 0), (2, 1, 1)] {
        post(&synod, &format!("{path}/withdrawals"), json!({"contest": contest, "option": option, "reason": "Has left"})).await;
        assert_eq!(synod.gateway.post(&format!("{path}/withdrawals/{number}/agree"), Some(&second), json!({})).await.0, 200);
    }
    let moved = "Member no;Name;House\n4;Member 4;Laity\n5;Member 5;Clergy\n6;Member 6;Clergy\n";
    synod.office.members().import(&MemberImport::new(moved.to_owned()).group_by(["House"])).await.unwrap();

    let draft = post(&synod, &format!("{path}/replacement"), json!({"reason": "A wrong date"})).await;
    let (chair, auditors) = (&draft["contests"][0], &draft["contests"][1]);
    assert_eq!((names(chair), names(auditors), &auditors["seats"]), (vec!["Bob", "Cyd"], vec!["Dan"], &json!(2)));
    let differences = &draft["differences"];
    assert!(has(differences, "“Chair”: Ada has withdrawn, and is not on the ballot."), "{differences}");
    assert!(differences.to_string().contains("Member 4 is no longer in the group “Clergy”."), "{differences}");
    let announced = post(&synod, &format!("{}/publish", path_of(&draft)), json!({})).await;
    assert_eq!((&announced["phase"], announced.get("differences")), (&json!("scheduled"), None));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn too_few_nominees_cost_neither_a_replacement_nor_next_year_any_seats() {
    let synod = Synod::start().await;
    let draft = post(&synod, "/elections", open_ballots(&json!([called("Law", 1), called("Auditors", 3)]))).await;
    let election = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap());
    nominate(&synod, &election, &[2, 2]).await;
    let path = path_of(&draft);
    let announced = post(&synod, &format!("{path}/publish"), json!({})).await;
    assert!(announced["description"].as_str().unwrap().contains("There are no candidates for"), "{announced}");

    let replacement = post(&synod, &format!("{path}/replacement"), json!({"reason": "A nominee was missing"})).await;
    assert_eq!(replacement["contests"][0]["seats"], 3);
    post(&synod, &format!("{}/publish", path_of(&replacement)), json!({})).await;
    for earlier in [path, path_of(&replacement)] {
        let template = get(&synod, &format!("{earlier}/template")).await;
        let posts = template["contests"].as_array().unwrap().iter();
        let posts: Vec<_> = posts.map(|one| json!([one["title"], one["seats"], one["options"], one["nominated"]])).collect();
        assert_eq!(posts, [json!(["Law", 1, [], true]), json!(["Auditors", 3, [], true])]);
        assert!(has(&template["differences"], "“Law” is added to the ballot.") && template["description"] == "", "{template}");
    }

    let client = synod.gateway.client().with_token(synod.admin.clone());
    let file = DraftText::of(&client, election.id()).await.unwrap();
    assert!(
        file.toml().contains("\"Law\"") && file.toml().contains("seats = 3") && !file.toml().contains("candidates"),
        "{}",
        file.toml()
    );
    assert!(file.differences().iter().any(|one| one.contains("Member 1")), "{:?}", file.differences());
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn next_years_meeting_has_its_vacant_posts_and_its_weights() {
    let synod = Synod::start().await;
    let id = post(&synod, "/meetings", json!({"title": "Synod"})).await["id"].as_str().unwrap().to_owned();
    let path = format!("/meetings/{id}");
    let by_head = json!({"title": "Hymns", "motion": true, "by_head": true});
    let mut votes = Vec::new();
    for contest in [called("Law", 2), called("Auditors", 3), json!({"title": "Sale", "motion": true}), by_head] {
        votes.push(post(&synod, &format!("{path}/votes"), json!({"contests": [contest], "when": "later"})).await["id"].take());
    }
    let dropped = post(&synod, &format!("{path}/votes"), json!({"contests": [called("Organist", 1)], "when": "later"})).await;
    synod.ok(Method::DELETE, &path_of(&dropped), Value::Null).await;
    nominate(&synod, &synod.office.meeting(id.parse().unwrap()).roll(), &[2]).await;
    post(&synod, &format!("{path}/open"), json!({})).await;
    post(&synod, &format!("{path}/votes/{}/by-head", votes[2].as_str().unwrap()), json!({})).await;
    post(&synod, &format!("{path}/close"), json!({})).await;
    let before = post(&synod, &format!("{path}/copy"), json!({"title": "Next synod"})).await;
    let agenda = get(&synod, &format!("/meetings/{}", before["id"].as_str().unwrap())).await["agenda"].take();
    let titles: Vec<_> = agenda.as_array().unwrap().iter().map(|item| item["title"].as_str().unwrap()).collect();
    assert_eq!(titles, ["Law", "Auditors", "Sale", "Hymns"], "the post that the organiser deleted stays out");
    post(&synod, &format!("/elections/{id}/erasure"), json!({})).await;

    let copy = post(&synod, &format!("{path}/copy"), json!({"title": "Next synod"})).await;
    let mut asked = Vec::new();
    for item in get(&synod, &format!("/meetings/{}", copy["id"].as_str().unwrap())).await["agenda"].as_array().unwrap() {
        let contest = get(&synod, &path_of(item)).await["contests"][0].take();
        asked.push(json!([contest["title"], contest["seats"], contest["nominated"], contest["by_head"]]));
    }
    let expected = json!([["Law", 2, true, null], ["Auditors", 3, true, null], ["Sale", 1, null, null], ["Hymns", 1, null, true]]);
    // Only the erased record could tell this post from a vacant one.
    assert_eq!(asked.pop(), Some(json!(["Organist", 1, true, null])));
    assert_eq!(json!(asked), expected);
    assert!(has(&copy["notes"], "“Sale”: Votes count by weight, not one for each voter."), "{copy}");
    synod.gateway.stop().await;
}

/// Copies a meeting, and returns the copy's first question.
async fn next_years_question(synod: &Synod, session: &Session) -> Value {
    let copy = post(synod, &format!("{}/copy", session.path), json!({"title": "Next synod"})).await;
    let meeting = get(synod, &format!("/meetings/{}", copy["id"].as_str().unwrap())).await;
    get(synod, &path_of(&meeting["agenda"][0])).await["contests"][0].take()
}

/// Withdraws an option of the first question, with a second organiser's agreement.
async fn withdraw(synod: &Synod, second: &str, vote: &str, option: u16) {
    let path = format!("/elections/{vote}/withdrawals");
    let number = post(synod, &path, json!({"contest": 0, "option": option, "reason": "Has left"})).await["number"].take();
    assert_eq!(synod.gateway.post(&format!("{path}/{number}/agree"), Some(second), json!({})).await.0, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repeat_says_whose_win_it_undoes_and_keeps_what_a_cancelled_round_has_mended() {
    let synod = Synod::start().await;
    let chair = json!({"title": "Chair", "method": "plurality", "options": options(&["Ada", "Bob", "Cid"])});
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[chair], &[1, 2]).await;
    let first = format!("{}/votes/{}", session.path, session.votes[0]);
    session.hold(&synod, &session.votes[0], &[0, 0]).await;
    let undone = get(&synod, &format!("{first}/differences")).await["differences"].take();
    assert_eq!(messages(&undone)[1..], ["Ada has won “Chair”, but that will no longer count."]);

    let second = post(&synod, &format!("{first}/repeat"), json!({"keep": "all"})).await;
    let second = second["id"].as_str().unwrap();
    withdraw(&synod, &someone(&synod.gateway, "olga", Role::Admin).await, second, 1).await;
    correct(&synod, second, json!({"place": "option", "question": 0, "option": 2, "corrected": "Cyd"})).await;
    post(&synod, &format!("/elections/{second}/cancel"), json!({"reason": "The network failed"})).await;

    let differences = get(&synod, &format!("{first}/differences")).await["differences"].take();
    assert!(has(&differences, "“Chair”: Bob is marked as withdrawn."), "{differences}");
    let third = post(&synod, &format!("{first}/repeat"), json!({"keep": "all"})).await;
    assert_eq!(get(&synod, &path_of(&third)).await["corrections"][0]["corrected"], "Cyd");
    let state = synod.gateway.network.replica().state();
    assert_eq!(state.election(third["id"].as_str().unwrap().parse().unwrap()).unwrap().rules().contests[0].withdrawn, [1]);
    assert_eq!(names(&next_years_question(&synod, &session).await), ["Ada", "Cyd"]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn somebody_who_has_lost_their_other_office_stands_in_a_repeat() {
    let synod = Synod::start().await;
    let chair = json!({"title": "Chair", "method": "plurality", "options": options(&["Ada", "Bob"])});
    let people = options(&["Ada", "Cyd", "Dan"]);
    let treasurer = json!({"title": "Treasurer", "method": "plurality", "options": people, "rules": {"one_office": true}});
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[chair, treasurer], &[1]).await;
    let step = |vote: usize, step: &str| format!("{}/votes/{}/{step}", session.path, session.votes[vote]);
    session.hold(&synod, &session.votes[0], &[0]).await;
    session.hold(&synod, &session.votes[1], &[1]).await;
    let differences = async || get(&synod, &step(1, "differences")).await["differences"].take();
    assert!(has(&differences().await, "Ada has been elected to “Chair”, and is left out of this vote."));

    let chair = post(&synod, &step(0, "repeat"), json!({"keep": "all"})).await;
    session.hold(&synod, chair["id"].as_str().unwrap(), &[1]).await;
    assert!(has(&differences().await, "Ada no longer holds another office, and stands again."));
    let treasurer = post(&synod, &step(1, "repeat"), json!({"keep": "all"})).await;
    session.hold(&synod, treasurer["id"].as_str().unwrap(), &[0]).await;
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_motions_wording_cannot_be_corrected_once_an_amendment_has_been_moved() {
    let synod = Synod::start().await;
    let motion = json!({"title": "Boat", "motion": true, "text": "Spend 100 on a baot."});
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[motion], &[1]).await;
    let vote = &session.votes[0];
    post(&synod, &format!("{}/amendments", session.path), json!({"motion": vote, "wording": "Spend 50 on a baot."})).await;
    let correction = json!({"place": "question-text", "question": 0, "corrected": "Spend 100 on a boat."});
    assert_eq!(
        synod.ask(Method::POST, &format!("/elections/{vote}/corrections"), correction).await.1["code"],
        "invalid_correction"
    );
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repeat_keeps_what_a_cancelled_round_has_mended_on_closed_lists() {
    let synod = Synod::start().await;
    let people = [("Ada", "Red"), ("Bob", "Red"), ("Cid", "Blue")].map(|(name, list)| json!({"name": name, "list": list}));
    let rules = json!({"method": "dhondt", "seats": 2, "lists": {}, "candidates": people});
    let council = json!({"title": "Council", "options": options(&["Red", "Blue"]), "rules": rules});
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[council], &[1, 2, 3, 4, 5]).await;
    let repeat = format!("{}/votes/{}/repeat", session.path, session.votes[0]);
    session.hold(&synod, &session.votes[0], &[0, 0, 0, 1, 1]).await;
    let second = post(&synod, &repeat, json!({"keep": "all"})).await;
    let second = second["id"].as_str().unwrap();
    // The people on lists are numbered after the options.
    withdraw(&synod, &someone(&synod.gateway, "olga", Role::Admin).await, second, 2).await;
    correct(&synod, second, json!({"place": "person", "question": 0, "person": 2, "corrected": "Cyd"})).await;
    post(&synod, &format!("/elections/{second}/cancel"), json!({"reason": "The network failed"})).await;

    let of_second = get(&synod, &format!("{}/votes/{second}/differences", session.path)).await["differences"].take();
    assert!(has(&of_second, "“Council”: Ada has withdrawn, and is not on the ballot."), "{of_second}");
    let third = post(&synod, &repeat, json!({"keep": "all"})).await;
    session.hold(&synod, third["id"].as_str().unwrap(), &[0, 0, 0, 1, 1]).await;
    let result = get(&synod, &format!("{}/results", path_of(&third))).await;
    let winners = result["outcomes"][0]["winners"].to_string();
    assert!(winners.contains("Bob") && winners.contains("Cyd") && !winners.contains("Ada"), "{winners}");
    let people = next_years_question(&synod, &session).await["rules"]["candidates"].take();
    assert_eq!(people, json!([{"name": "Bob", "list": "Red"}, {"name": "Cyd", "list": "Blue"}]));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replacement_names_who_has_left_a_list_although_two_questions_share_a_title() {
    let synod = Synod::start().await;
    let people = [("Ada", "Red"), ("Bob", "Red"), ("Cyd", "Blue")].map(|(name, list)| json!({"name": name, "list": list}));
    let rules = json!({"method": "dhondt", "seats": 2, "lists": {}, "candidates": people});
    let council = json!({"title": "Council", "options": options(&["Red", "Blue"]), "rules": rules});
    let election = synod.open(open_ballots(&json!([council, council]))).await;
    let path = format!("/elections/{}/withdrawals", election.id());
    // Ada leaves the second question, and still stands in the first.
    post(&synod, &path, json!({"contest": 1, "option": 2, "reason": "Has left"})).await;
    let olga = someone(&synod.gateway, "olga", Role::Admin).await;
    assert_eq!(synod.gateway.post(&format!("{path}/1/agree"), Some(&olga), json!({})).await.0, 200);

    let draft = replacement(&synod, &election).await;
    let has_ada = [0, 1].map(|at: usize| draft["contests"][at]["rules"]["candidates"][0]["name"] == "Ada");
    assert_eq!(has_ada, [true, false], "{draft}");
    assert!(has(&draft["differences"], "“Council”: Ada has withdrawn, and is not on the ballot."), "{draft}");
    synod.gateway.stop().await;
}

pub(crate) fn needing_majority(title: &str) -> Value {
    json!({"title": title, "method": "plurality", "majority": "simple", "options": options(&["Ada", "Bob", "Cid"])})
}

fn for_bishops(mut contest: Value) -> Value {
    contest["audience"] = json!({"name": "Bishops", "groups": [{"column": "House", "value": "Bishops"}]});
    contest
}

/// Holds an election in which each of three candidates gets one vote on every question.
async fn undecided(synod: &Synod, new: Value) -> Election {
    let questions = new["contests"].as_array().unwrap().len();
    let election = synod.open(new).await;
    synod.vote(&election, (0..3).map(|option| vec![marks(&[option]); questions])).await;
    synod.close(&election).await;
    election
}

async fn run_off(synod: &Synod, election: &Election, contest: u16) -> Value {
    post(synod, &format!("/elections/{}/run-off", election.id()), json!({"contest": contest, "keep": "all"})).await
}

async fn opened(synod: &Synod, draft: &Value) -> Election {
    let election = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap());
    election.open().await.unwrap();
    election
}

async fn replacement(synod: &Synod, election: &Election) -> Value {
    post(synod, &format!("/elections/{}/replacement", election.id()), json!({"reason": "A wrong date"})).await
}

async fn correct_cid(synod: &Synod, election: &Election) {
    correct(synod, &election.id().to_string(), json!({"place": "option", "question": 0, "option": 2, "corrected": "Cyd"})).await;
}

/// Adds Kim as a bishop, with a second organiser's agreement. She is not on the member list.
async fn add_kim(synod: &Synod, second: &str, roll: &Election) {
    let request = roll.request_late_voters_full("Member no;Name;House\n10;Kim;Bishops\n", "Forgotten").await.unwrap();
    let office = synod.gateway.office(second);
    office.election(roll.id()).agree_to_late_voters(request.number).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_run_off_keeps_what_was_mended_in_the_cancelled_ones() {
    let synod = Synod::start().await;
    let olga = someone(&synod.gateway, "olga", Role::Admin).await;
    let election =
        undecided(&synod, open_ballots(&json!([needing_majority("Clerk"), for_bishops(needing_majority("Chiar"))]))).await;
    let first = opened(&synod, &run_off(&synod, &election, 1).await).await;
    correct_cid(&synod, &first).await;
    correct(&synod, &first.id().to_string(), json!({"place": "question", "question": 0, "corrected": "Chair"})).await;
    add_kim(&synod, &olga, &first).await;
    first.cancel("A wrong date").await.unwrap();

    let draft = run_off(&synod, &election, 1).await;
    assert_eq!(draft["title"], "Chair (round 2)");
    assert_eq!(names(&draft["contests"][0]), ["Ada", "Bob", "Cyd"]);
    let expected = [
        "“Clerk” is left off the ballot.",
        "This correction from the cancelled run-off carries over: “Cyd”.",
        "This correction from the cancelled run-off carries over: “Chair”.",
        "The roll was copied from the cancelled run-off, so any changes made there still apply.",
    ];
    assert_eq!(messages(&draft["differences"]), expected);
    assert_eq!(run_off(&synod, &election, 1).await["id"], draft["id"]);
    let second = opened(&synod, &draft).await;
    assert_eq!(second.audiences().await.unwrap()[0].voters, 4);

    withdraw(&synod, &olga, &second.id().to_string(), 2).await;
    second.cancel("A wrong date").await.unwrap();
    post(&synod, &format!("/elections/{}/erasure", second.id()), json!({})).await;
    let third = run_off(&synod, &election, 1).await;
    assert_eq!(names(&third["contests"][0]), ["Ada", "Bob"]);
    assert_eq!(third["roll_size"], 9);
    assert!(third["differences"].to_string().contains("is no longer available"), "{third}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_run_off_has_the_proxies_of_the_cancelled_one() {
    let synod = Synod::start().await;
    let mut new = open_ballots(&json!([needing_majority("Chair")]));
    new["proxies"] = json!({"most_held": 1});
    let election = synod.open(new).await;
    election.record_proxy_full("4", Some("5")).await.unwrap();
    synod.vote(&election, (0..3).map(|option| vec![marks(&[option])])).await;
    synod.close(&election).await;
    let draft = run_off(&synod, &election, 0).await;
    assert_eq!(draft.get("differences"), None);
    let first = opened(&synod, &draft).await;
    first.record_proxy_full("4", None).await.unwrap();
    first.record_proxy_full("6", Some("7")).await.unwrap();
    first.cancel("A wrong date").await.unwrap();

    // The proxies are looked at again when it opens, by which time the cancelled one may be gone.
    let draft = run_off(&synod, &election, 0).await;
    post(&synod, &format!("{}/publish", path_of(&draft)), json!({})).await;
    post(&synod, &format!("/elections/{}/erasure", first.id()), json!({})).await;
    let second = opened(&synod, &draft).await;
    let proxies = json!(second.proxies_full().await.unwrap()).to_string();
    assert!(proxies.contains("Member 6") && !proxies.contains("Member 4"), "{proxies}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_withdrawal_outlasts_the_replacements_of_a_run_off() {
    let synod = Synod::start().await;
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair")]))).await;
    let first = opened(&synod, &run_off(&synod, &election, 0).await).await;
    let second = opened(&synod, &replacement(&synod, &first).await).await;
    withdraw(&synod, &someone(&synod.gateway, "olga", Role::Admin).await, &second.id().to_string(), 0).await;
    opened(&synod, &replacement(&synod, &second).await).await.cancel("A wrong date").await.unwrap();
    assert_eq!(names(&run_off(&synod, &election, 0).await["contests"][0]), ["Bob", "Cid"]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_corrected_name_wins_no_second_office() {
    let synod = Synod::start().await;
    let mut clerk = needing_majority("Clerk");
    clerk["rules"] = json!({"one_office": true});
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair"), clerk]))).await;
    let first = opened(&synod, &run_off(&synod, &election, 0).await).await;
    correct_cid(&synod, &first).await;
    let second = opened(&synod, &replacement(&synod, &first).await).await;
    synod.vote(&second, [vec![marks(&[2])]]).await;
    synod.close(&second).await;
    assert_eq!(names(&run_off(&synod, &election, 1).await["contests"][0]), ["Ada", "Bob"]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn run_offs_that_are_open_together_give_nobody_a_second_office() {
    for is_counted_first in [false, true] {
        let synod = Synod::start().await;
        let mut clerk = needing_majority("Clerk");
        clerk["options"] = options(&["Dee", "Eve", "Fay"]);
        clerk["rules"] = json!({"one_office": true});
        let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair"), clerk]))).await;
        let for_chair = opened(&synod, &run_off(&synod, &election, 0).await).await;
        let for_clerk = opened(&synod, &run_off(&synod, &election, 1).await).await;
        correct(&synod, &for_clerk.id().to_string(), json!({"place": "option", "question": 0, "option": 0, "corrected": "Ada"}))
            .await;
        synod.vote(&for_chair, [vec![marks(&[0])]]).await;
        synod.vote(&for_clerk, [vec![marks(&[0])]]).await;
        let path = format!("/elections/{}", for_clerk.id());
        if is_counted_first {
            post(&synod, &format!("{path}/close"), json!({"publish": false})).await;
        }
        synod.close(&for_chair).await;
        let (_, refusal) = synod.gateway.post(&format!("{path}/close"), Some(&synod.admin), json!({})).await;
        let advice = if is_counted_first { "cannot be published" } else { "withdraw them" };
        assert!(refusal["detail"].as_str().unwrap_or_default().contains(advice), "{refusal}");
        synod.gateway.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rounds_from_before_and_after_a_restore_stay_linked_to_their_election() {
    let synod = Synod::start().await;
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair"), needing_majority("Clerk")]))).await;
    let path = format!("/elections/{}", election.id());
    let record_restore = async || {
        let draft = synod.gateway.draft(&synod.admin, |_| {}).await;
        let restore = Act::Restore { copied_at: synod.gateway.network.clock().now(), waited: false, until: None };
        synod.gateway.act(draft.parse().unwrap(), restore).await;
    };
    let before = opened(&synod, &run_off(&synod, &election, 0).await).await;
    record_restore().await;
    let between = opened(&synod, &run_off(&synod, &election, 1).await).await;
    record_restore().await;
    let replaced = opened(&synod, &replacement(&synod, &between).await).await;
    record_restore().await;
    for round in [&before, &replaced] {
        synod.vote(round, [vec![marks(&[1])]]).await;
        synod.close(round).await;
    }
    let posts = posts_of(&synod, &path).await;
    assert_eq!(json!([posts[0]["holders"], posts[1]["holders"]]), json!([["Bob"], ["Bob"]]));
    let (draft, _) = fill(&synod, &path, &posts[0], &["Bob"]).await;
    record_restore().await;
    assert_eq!(posts_of(&synod, &path).await[0]["under_way"], draft["id"]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_round_that_a_restore_may_have_lost_is_not_held_again_without_a_warning() {
    let synod = Synod::start().await;
    let record_restore = async || {
        let draft = synod.gateway.draft(&synod.admin, |_| {}).await;
        let restore = Act::Restore { copied_at: synod.gateway.network.clock().now(), waited: false, until: None };
        synod.gateway.act(draft.parse().unwrap(), restore).await;
    };
    let warns = |differences: &Value| differences.to_string().contains("its result may still stand");
    record_restore().await;
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair"), needing_majority("Clerk")]))).await;
    let for_chair = run_off(&synod, &election, 0).await;
    assert!(!warns(&for_chair["differences"]), "that restore is older than the election");
    let for_chair = opened(&synod, &for_chair).await;

    record_restore().await;
    assert!(warns(&run_off(&synod, &election, 1).await["differences"]));
    let replaced = replacement(&synod, &for_chair).await;
    assert!(warns(&replaced["differences"]));
    let replaced = opened(&synod, &replaced).await;
    synod.vote(&replaced, [vec![marks(&[1])]]).await;
    synod.close(&replaced).await;
    let path = format!("/elections/{}", election.id());
    let (draft, differences) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &["Bob"]).await;
    assert!(warns(&differences) && warns(&draft["differences"]));
    synod.gateway.stop().await;
}

/// Edits a run-off's draft, so that Cid is called Cyd.
async fn rename_cid(synod: &Synod, draft: &Value) {
    let mut chair = needing_majority("Chair");
    chair["options"] = json!(options(&["Ada", "Bob", "Cyd"]));
    synod.ok(Method::PUT, &path_of(draft), open_ballots(&json!([chair]))).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_name_that_was_edited_in_a_run_offs_draft_wins_no_second_office() {
    let synod = Synod::start().await;
    let mut clerk = needing_majority("Clerk");
    clerk["rules"] = json!({"one_office": true});
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair"), clerk]))).await;
    let draft = run_off(&synod, &election, 0).await;
    rename_cid(&synod, &draft).await;
    let (_, refusal) = synod.ask(Method::POST, &format!("{}/publish", path_of(&draft)), json!({})).await;
    assert!(refusal.to_string().contains("nobody called Cyd stood for `Chair`"), "{refusal}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_run_off_names_somebody_who_withdrew_under_an_edited_name() {
    let synod = Synod::start().await;
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair")]))).await;
    let draft = run_off(&synod, &election, 0).await;
    rename_cid(&synod, &draft).await;
    let first = opened(&synod, &draft).await;
    withdraw(&synod, &someone(&synod.gateway, "olga", Role::Admin).await, &first.id().to_string(), 2).await;
    first.cancel("A wrong date").await.unwrap();
    let differences = run_off(&synod, &election, 0).await["differences"].to_string();
    assert!(differences.contains("Cyd withdrew from the cancelled run-off"), "{differences}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_correction_that_was_undone_in_a_cancelled_repeat_stays_undone() {
    let synod = Synod::start().await;
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[needing_majority("Chair")], &[1, 2]).await;
    let rename = |name: &str| json!({"place": "option", "question": 0, "option": 2, "corrected": name});
    let first = format!("{}/votes/{}", session.path, session.votes[0]);
    post(&synod, &format!("{first}/open"), json!({})).await;
    correct(&synod, &session.votes[0], rename("Cyd")).await;
    post(&synod, &format!("{first}/close"), json!({})).await;
    let repeat = post(&synod, &format!("{first}/repeat"), json!({"keep": "all"})).await;
    let id = repeat["id"].as_str().unwrap();
    correct(&synod, id, rename("Cid")).await;
    post(&synod, &format!("/elections/{id}/cancel"), json!({"reason": "The network failed"})).await;
    assert_eq!(names(&next_years_question(&synod, &session).await), ["Ada", "Bob", "Cid"]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_offs_late_voter_keeps_their_group_in_its_replacement() {
    let synod = Synod::start().await;
    let election = undecided(&synod, open_ballots(&json!([for_bishops(needing_majority("Chair"))]))).await;
    let first = opened(&synod, &run_off(&synod, &election, 0).await).await;
    let list = MemberImport::new("Member no;Name;House\n10;Kim;Bishops\n".to_owned()).group_by(["House"]);
    synod.office.members().import(&list).await.unwrap();
    add_kim(&synod, &someone(&synod.gateway, "olga", Role::Admin).await, &first).await;
    let second = opened(&synod, &replacement(&synod, &first).await).await;
    assert_eq!(second.audiences().await.unwrap()[0].voters, 4);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn next_years_meeting_names_a_late_voter_whose_group_is_not_on_the_member_list() {
    let synod = Synod::start().await;
    let mitres = for_bishops(json!({"title": "Mitres", "motion": true}));
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[mitres], &[]).await;
    let roll = synod.office.meeting(session.path.trim_start_matches("/meetings/").parse().unwrap()).roll();
    add_kim(&synod, &someone(&synod.gateway, "olga", Role::Admin).await, &roll).await;
    post(&synod, &format!("{}/close", session.path), json!({})).await;
    let copy = post(&synod, &format!("{}/copy", session.path), json!({"title": "Next synod"})).await;
    assert!(copy["notes"].to_string().contains("Kim is no longer in the group “Bishops”."), "{copy}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_that_has_lost_a_limit_is_not_announced() {
    let synod = Synod::start().await;
    let people =
        [("Ada", "North"), ("Bob", "North"), ("Cid", "South")].map(|(name, region)| json!({"name": name, "region": region}));
    let mut board = needing_majority("Board");
    board["seats"] = 2.into();
    board["method"] = "approval".into();
    let mut limited = board.clone();
    limited["rules"] = json!({"limits": [{"label": "region", "at_most": 1}], "candidates": people});
    let election = undecided(&synod, open_ballots(&json!([limited]))).await;
    let path = path_of(&run_off(&synod, &election, 0).await);
    board["rules"] = json!({});
    synod.ok(Method::PUT, &path, open_ballots(&json!([board]))).await;
    let (_, refusal) = synod.ask(Method::POST, &format!("{path}/publish"), json!({})).await;
    assert!(refusal.to_string().contains("limits its seats by `region`"), "{refusal}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeating_a_held_vote_says_how_to_get_a_run_off_and_names_no_winner() {
    let synod = Synod::start().await;
    let board = json!({"title": "Board", "method": "approval", "seats": 2, "options": options(&["Ada", "Bob", "Cid"])});
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "secret"}), &[board], &[]).await;
    let meeting = synod.office.meeting(session.path.trim_start_matches("/meetings/").parse().unwrap());
    meeting.check_in_full("1").await.unwrap();
    let path = format!("{}/votes/{}", session.path, session.votes[0]);
    post(&synod, &format!("{path}/open"), json!({})).await;
    synod.voter(&meeting.roll(), 1).await.in_vote(session.votes[0].parse().unwrap()).cast([Choice::one("Ada")]).await.unwrap();
    post(&synod, &format!("{path}/close"), json!({})).await;
    let differences = get(&synod, &format!("{path}/differences")).await.to_string();
    assert!(differences.contains("publish the figures first") && !differences.contains("Ada"), "{differences}");
    synod.gateway.stop().await;
}

async fn posts_of(synod: &Synod, path: &str) -> Vec<Value> {
    get(synod, &format!("{path}/vacancies")).await["posts"].as_array().unwrap().clone()
}

/// Returns the draft for a post's open seats, and its differences.
async fn fill(synod: &Synod, path: &str, held: &Value, resigned: &[&str]) -> (Value, Value) {
    let mut created = post(synod, &format!("{path}/vacancies"), json!({"post": held["key"], "resigned": resigned})).await;
    (get(synod, &path_of(&created)).await, created["differences"].take())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_resigned_womans_seat_stays_reserved_and_keeps_its_name() {
    let synod = Synod::start().await;
    let rules = json!({
        "limits": [{"label": "gender", "value": "woman", "at_least": 1}],
        "named_seats": [{"name": "Long term", "seats": 1}, {"name": "Short term", "seats": 1}],
        "substitutes": 1,
        "candidates": [{"name": "Ada", "gender": "woman"}],
    });
    let board =
        json!({"title": "Board", "method": "approval", "seats": 2, "options": options(&["Ada", "Bob", "Cyd"]), "rules": rules});
    let election = synod.open(open_ballots(&json!([board]))).await;
    let path = format!("/elections/{}", election.id());
    synod.vote(&election, [vec![marks(&[0, 1, 2])], vec![marks(&[0, 1])], vec![marks(&[0])]]).await;
    assert!(posts_of(&synod, &path).await.is_empty(), "nothing is known before the result");
    synod.close(&election).await;

    let held = posts_of(&synod, &path).await.remove(0);
    assert_eq!(json!([held["vacant"], held["holders"], held["substitutes"]]), json!([0, ["Ada", "Bob"], ["Cyd"]]));
    for resigned in [json!([]), json!(["Cyd"])] {
        let request = json!({"post": held["key"], "resigned": resigned});
        assert_eq!(synod.gateway.post(&format!("{path}/vacancies"), Some(&synod.admin), request).await.0, 422);
    }
    let (draft, differences) = fill(&synod, &path, &held, &["Ada"]).await;
    let contest = &draft["contests"][0];
    assert_eq!(json!([contest["seats"], contest["options"], contest["nominated"]]), json!([1, [], true]));
    assert_eq!(contest["rules"]["limits"], rules["limits"]);
    assert_eq!(contest["rules"]["named_seats"], json!([{"name": "Long term", "seats": 1}]));
    assert_eq!(draft["roll_size"], get(&synod, &path).await["roll_size"]);
    assert!(messages(&differences).iter().any(|one| one.starts_with("Still in office: Bob.")), "{differences}");
    synod.ok(Method::DELETE, &path_of(&draft), Value::Null).await;
    let (draft, _) = fill(&synod, &path, &held, &["Bob"]).await;
    assert_eq!(draft["contests"][0]["rules"]["limits"], Value::Null, "Ada still fills the reserved seat");

    let export = get(&synod, &format!("{path}/ballot-file")).await;
    assert!(export["ballots"].as_str().unwrap().starts_with("3 2"), "{export}");
    assert!(export["rules"].as_str().unwrap().contains("Long term"), "{export}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn seats_that_nobody_stood_for_are_vacant() {
    let synod = Synod::start().await;
    let draft = post(&synod, "/elections", open_ballots(&json!([called("Law", 1), called("Auditors", 3)]))).await;
    let election = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap());
    nominate(&synod, &election, &[2, 2]).await;
    election.open().await.unwrap();
    synod.vote(&election, [vec![marks(&[0, 1])]]).await;
    synod.close(&election).await;

    let path = path_of(&draft);
    let posts = posts_of(&synod, &path).await;
    let vacant: Vec<Value> = posts.iter().map(|one| json!([one["title"], one["vacant"]])).collect();
    assert_eq!(vacant, [json!(["Auditors", 1]), json!(["Law", 1])]);
    for held in &posts {
        let (draft, _) = fill(&synod, &path, held, &[]).await;
        let contests = draft["contests"].as_array().unwrap().iter();
        let contests: Vec<Value> = contests.map(|one| json!([one["title"], one["seats"], one["options"]])).collect();
        assert_eq!(contests, [json!([held["title"], 1, []])]);
        assert!(!json!([draft["description"], draft["contests"]]).to_string().contains("vacant"), "{draft}");
    }
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meetings_vacancy_follows_its_run_off_and_is_an_election_of_its_own() {
    let synod = Synod::start().await;
    let chair = json!({"title": "Chair", "method": "plurality", "majority": "simple", "options": options(&["Ada", "Bob", "Cyd"])});
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[chair], &[1, 2, 3, 4]).await;
    let first = &session.votes[0];
    session.hold(&synod, first, &[1, 1, 2, 2]).await;
    let run_off = post(&synod, &format!("{}/votes/{first}/repeat", session.path), json!({"keep": "top-two"})).await;
    session.hold(&synod, run_off["id"].as_str().unwrap(), &[1, 1, 1]).await;
    let path = session.path.replace("meetings", "elections");
    assert!(posts_of(&synod, &path).await.is_empty(), "the meeting may still vote again");
    post(&synod, &format!("{}/close", session.path), json!({})).await;

    let posts = posts_of(&synod, &path).await;
    let held: Vec<Value> = posts.iter().map(|one| json!([one["vacant"], one["holders"]])).collect();
    assert_eq!(held, [json!([0, ["Cyd"]])]);
    let (draft, differences) = fill(&synod, &path, &posts[0], &["Cyd"]).await;
    let contest = &draft["contests"][0];
    assert_eq!(json!([contest["title"], contest["seats"], contest["options"]]), json!(["Chair", 1, []]));
    assert_eq!(draft["roll_size"], 9, "the absent members vote too");
    assert!(differences.to_string().contains("outside the meeting"), "{differences}");
    assert!(draft["differences"].to_string().contains("Nobody who still holds a seat"), "{draft}");
    synod.gateway.stop().await;
}

/// Ada and Bob work for Acme, which may have one seat.
fn board_with_a_limit(method: &str) -> Value {
    let employers = [("Ada", "Acme"), ("Bob", "Acme"), ("Cyd", "Bolt"), ("Dee", "Cork")];
    let candidates = employers.map(|(name, employer)| json!({"name": name, "employer": employer}));
    let rules = json!({"limits": [{"label": "employer", "at_most": 1}], "candidates": candidates});
    json!({"title": "Board", "method": method, "seats": 2, "options": options(&["Ada", "Bob", "Cyd", "Dee"]), "rules": rules})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_winner_of_a_run_off_keeps_their_seat_and_counts_towards_a_limit() {
    let synod = Synod::start().await;
    let mut board = board_with_a_limit("approval");
    board["rules"]["conditions"] = json!([{"measure": "votes", "needs": "more than 1/2"}]);
    board["rules"]["named_seats"] = json!([{"name": "Long term", "seats": 1}, {"name": "Short term", "seats": 1}]);
    let election = synod.open(open_ballots(&json!([board]))).await;
    let path = format!("/elections/{}", election.id());
    synod.vote(&election, [&[0, 2][..], &[0, 3], &[0]].map(|cells| vec![marks(cells)])).await;
    synod.close(&election).await;
    let second = post(&synod, &format!("{path}/run-off"), json!({"contest": 0, "keep": "all"})).await;
    assert_eq!(names(&second["contests"][0]), ["Cyd", "Dee"]);
    assert!(posts_of(&synod, &path).await.is_empty(), "the draft of the run-off is for the open seat");
    let run_off = synod.office.election(second["id"].as_str().unwrap().parse().unwrap());
    run_off.open().await.unwrap();
    synod.voter(&run_off, 4).await.cast([Choice::several(["Dee"])]).await.unwrap();
    synod.close(&run_off).await;

    let held = posts_of(&synod, &path_of(&second)).await.remove(0);
    assert_eq!(json!([held["vacant"], held["holders"]]), json!([0, ["Ada", "Dee"]]));
    for (resigned, sitting, seat) in [("Ada", json!({"Cork": 1}), "Long term"), ("Dee", json!({"Acme": 1}), "Short term")] {
        let (draft, _) = fill(&synod, &path, &held, &[resigned]).await;
        let contest = &draft["contests"][0];
        assert_eq!(contest["seats"], 1);
        assert_eq!(contest["rules"]["limits"], json!([{"label": "employer", "at_most": 1, "held": sitting}]));
        assert_eq!(contest["rules"]["named_seats"], json!([{"name": seat, "seats": 1}]));
        synod.ok(Method::DELETE, &path_of(&draft), Value::Null).await;
    }

    let (first, _) = fill(&synod, &path, &held, &["Ada"]).await;
    let again = json!({"post": held["key"], "resigned": ["Ada"]});
    check_refused_for(&synod, &format!("{path}/vacancies"), again, &first).await;
    assert_eq!(posts_of(&synod, &path).await[0]["under_way"], first["id"]);
    check_refused_for(&synod, &format!("{path}/vacancies"), json!({"post": held["key"], "resigned": ["Ada", "Dee"]}), &first).await;
    synod.gateway.stop().await;
}

/// Elects Ada for the long term and Bob for the short one. Returns the election's path and the post.
async fn board_of_two(synod: &Synod) -> (String, Value) {
    let rules = json!({"named_seats": [{"name": "Long term", "seats": 1}, {"name": "Short term", "seats": 1}]});
    let board =
        json!({"title": "Board", "method": "approval", "seats": 2, "options": options(&["Ada", "Bob", "Cyd"]), "rules": rules});
    let election = synod.open(open_ballots(&json!([board]))).await;
    synod.vote(&election, [vec![marks(&[0, 1])], vec![marks(&[0])]]).await;
    synod.close(&election).await;
    let path = format!("/elections/{}", election.id());
    let held = posts_of(synod, &path).await.remove(0);
    (path, held)
}

/// Gives a vacancy's draft this question.
async fn with_question(synod: &Synod, draft: &Value, mut contest: Value) -> Election {
    if contest["rules"].is_null() {
        contest["rules"] = json!({});
    }
    synod.ok(Method::PUT, &path_of(draft), open_ballots(&json!([contest]))).await;
    synod.office.election(draft["id"].as_str().unwrap().parse().unwrap())
}

/// Gives a vacancy's draft this question, and opens it.
async fn open_with(synod: &Synod, draft: &Value, contest: Value) -> Election {
    let election = with_question(synod, draft, contest).await;
    election.open().await.unwrap();
    election
}

fn eve_or_fay() -> Value {
    json!({"title": "Board", "method": "plurality", "options": options(&["Eve", "Fay"])})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_is_not_filled_without_a_vote() {
    let synod = Synod::start().await;
    let (path, held) = board_of_two(&synod).await;
    let (draft, _) = fill(&synod, &path, &held, &["Ada"]).await;
    let call = json!({"deadline": "2098-01-01T00:00:00Z", "rules": {"too_few": "elect"}});
    let office = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap()).nominations();
    let refusal = office.call(&serde_json::from_value(call).unwrap()).await.unwrap_err();
    assert!(format!("{refusal:?}").contains("needs a published result"), "{refusal:?}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancys_election_can_be_replaced() {
    let synod = Synod::start().await;
    let (path, held) = board_of_two(&synod).await;
    let (first, _) = fill(&synod, &path, &held, &["Ada"]).await;
    open_with(&synod, &first, eve_or_fay()).await;
    let replacement = post(&synod, &format!("{}/replacement", path_of(&first)), json!({"reason": "A wrong date"})).await;
    post(&synod, &format!("{}/publish", path_of(&replacement)), json!({})).await;
    assert_eq!(posts_of(&synod, &path).await[0]["under_way"], replacement["id"]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_requests_for_different_vacancies_do_not_share_a_draft() {
    let synod = Synod::start().await;
    let (path, held) = board_of_two(&synod).await;
    let path = format!("{path}/vacancies");
    let ask =
        async |name: &str| synod.gateway.post(&path, Some(&synod.admin), json!({"post": held["key"], "resigned": [name]})).await;
    let (ada, bob) = tokio::join!(ask("Ada"), ask("Bob"));
    assert_ne!(ada.0 == 200, bob.0 == 200, "{ada:?} {bob:?}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn somebody_who_wins_a_seat_again_is_listed_for_each() {
    let synod = Synod::start().await;
    let (path, held) = board_of_two(&synod).await;
    let (draft, _) = fill(&synod, &path, &held, &["Ada"]).await;
    let mut contest = eve_or_fay();
    contest["options"] = options(&["Bob", "Fay"]);
    contest["rules"] = draft["contests"][0]["rules"].clone();
    hold_with(&synod, &draft, contest, &[0]).await;
    assert_eq!(posts_of(&synod, &path).await[0]["holders"], json!(["Ada", "Bob", "Bob (2)"]));
    for (gone, seat) in [("Bob", "Short term"), ("Bob (2)", "Long term")] {
        let (next, _) = fill(&synod, &path, &held, &["Ada", gone]).await;
        assert_eq!(next["contests"][0]["rules"]["named_seats"], json!([{"name": seat, "seats": 1}]));
        synod.ok(Method::DELETE, &path_of(&next), Value::Null).await;
    }
    synod.gateway.stop().await;
}

/// Checks that a request is refused, and names the election that is in its way.
async fn check_refused_for(synod: &Synod, path: &str, request: Value, other: &Value) {
    let refusal = expect_status(409, synod.gateway.post(path, Some(&synod.admin), request).await);
    assert!(refusal["detail"].as_str().unwrap().contains(other["id"].as_str().unwrap()), "{refusal}");
}

/// Elects Ada and Cyd under a limit. Returns the election's path, and the draft for Ada's seat.
async fn limited_board_without_ada(synod: &Synod) -> (String, Value) {
    let election = synod.open(open_ballots(&json!([board_with_a_limit("approval")]))).await;
    synod.vote(&election, [vec![marks(&[0, 2])], vec![marks(&[0])]]).await;
    synod.close(&election).await;
    let path = format!("/elections/{}", election.id());
    let (draft, _) = fill(synod, &path, &posts_of(synod, &path).await[0], &["Ada"]).await;
    (path, draft)
}

/// Holds a vacancy's election with one ballot for each of these options.
async fn hold_with(synod: &Synod, draft: &Value, contest: Value, votes: &[u16]) {
    let election = open_with(synod, draft, contest).await;
    synod.vote(&election, votes.iter().map(|option| vec![marks(&[*option])])).await;
    synod.close(&election).await;
}

/// Keeps a draft's limits, and has somebody from this employer stand against Zoe.
fn standing_for(draft: &Value, name: &str, employer: &str) -> Value {
    let mut rules = draft["contests"][0]["rules"].clone();
    rules["candidates"] = json!([{"name": name, "employer": employer}, {"name": "Zoe", "employer": "Zinc"}]);
    json!({"title": "Board", "method": "approval", "options": options(&[name, "Zoe"]), "rules": rules})
}

fn held_in(draft: &Value) -> &Value {
    &draft["contests"][0]["rules"]["limits"][0]["held"]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_counts_the_sitting_members_of_all_the_posts_elections() {
    let synod = Synod::start().await;
    let (path, first) = limited_board_without_ada(&synod).await;
    hold_with(&synod, &first, standing_for(&first, "Eve", "Echo"), &[0]).await;
    let held = posts_of(&synod, &path).await.remove(0);
    assert_eq!(json!([held["holders"], held["vacant"], held["replaced"]]), json!([["Ada", "Cyd", "Eve"], 0, 1]));
    assert_eq!(posts_of(&synod, &path_of(&first)).await, std::slice::from_ref(&held));
    let only_cyd = json!({"post": held["key"], "resigned": ["Cyd"]});
    let refusal = expect_status(422, synod.gateway.post(&format!("{path}/vacancies"), Some(&synod.admin), only_cyd).await);
    assert!(refusal["detail"].as_str().unwrap().contains("name everybody"), "{refusal}");

    let (second, _) = fill(&synod, &path, &held, &["Ada", "Cyd"]).await;
    assert_eq!(*held_in(&second), json!({"Echo": 1}));
    hold_with(&synod, &second, standing_for(&second, "Fay", "Fern"), &[0]).await;
    let (third, differences) = fill(&synod, &path_of(&first), &held, &["Ada", "Cyd", "Eve"]).await;
    assert_eq!(*held_in(&third), json!({"Fern": 1}));
    assert!(messages(&differences).iter().any(|one| one.starts_with("Still in office: Fay.")), "{differences}");
    assert!(!differences.to_string().contains("does not know"), "{differences}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_does_not_guess_the_name_of_its_seat() {
    let synod = Synod::start().await;
    let (path, held) = board_of_two(&synod).await;
    let (draft, _) = fill(&synod, &path, &held, &["Ada"]).await;
    let mut contest = eve_or_fay();
    contest["rules"] = json!({"named_seats": [{"name": "Rest of the long term", "seats": 1}]});
    hold_with(&synod, &draft, contest, &[0]).await;
    let (next, differences) = fill(&synod, &path, &held, &["Ada", "Bob"]).await;
    assert_eq!(next["contests"][0]["rules"]["named_seats"], Value::Null);
    assert!(differences.to_string().contains("cannot tell which of the named seats"), "{differences}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_by_elections_winner_gets_no_second_office_in_a_run_off() {
    let synod = Synod::start().await;
    let mut clerk = needing_majority("Clerk");
    clerk["rules"] = json!({"one_office": true});
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair"), clerk]))).await;
    let path = format!("/elections/{}", election.id());
    let (draft, differences) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &[]).await;
    assert!(differences.to_string().contains("another office"), "{differences}");
    hold_with(&synod, &draft, needing_majority("Chair"), &[0]).await;
    assert!(!names(&run_off(&synod, &election, 1).await["contests"][0]).contains(&"Ada"));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_by_election_waits_for_another_office_that_its_candidate_may_win() {
    let synod = Synod::start().await;
    let mut clerk = needing_majority("Clerk");
    clerk["rules"] = json!({"one_office": true});
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair"), clerk]))).await;
    let path = format!("/elections/{}", election.id());
    let for_clerk = opened(&synod, &run_off(&synod, &election, 1).await).await;
    let (draft, _) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &[]).await;
    let for_chair = with_question(&synod, &draft, needing_majority("Chair")).await;
    let refusal = for_chair.open().await.unwrap_err().to_string();
    assert!(refusal.contains("Ada also stands in the vote for `Clerk`"), "{refusal}");

    for_clerk.cancel("The chair comes first").await.unwrap();
    for_chair.open().await.unwrap();
    synod.vote(&for_chair, (0..3).map(|option| vec![marks(&[option])])).await;
    synod.close(&for_chair).await;
    opened(&synod, &run_off(&synod, &election, 1).await).await;
    let again = synod.office.election(run_off(&synod, &for_chair, 0).await["id"].as_str().unwrap().parse().unwrap());
    let refusal = again.open().await.unwrap_err().to_string();
    assert!(refusal.contains("Ada also stands in the vote for `Clerk`"), "its run-off waits too: {refusal}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn by_elections_for_posts_from_separate_votes_of_a_meeting_wait_for_each_other() {
    let synod = Synod::start().await;
    let question = |title: &str| json!({"title": title, "method": "plurality", "options": options(&["Ada", "Bob", "Cyd"])});
    let mut clerk = question("Clerk");
    clerk["options"] = options(&["Dee", "Eve"]);
    clerk["rules"] = json!({"one_office": true});
    let session =
        Session::open(&synod, json!({"title": "Synod", "secrecy": "open"}), &[question("Chair"), clerk], &[1, 2, 3]).await;
    session.hold(&synod, &session.votes[0], &[1, 1, 1]).await;
    session.hold(&synod, &session.votes[1], &[1, 1, 1]).await;
    post(&synod, &format!("{}/close", session.path), json!({})).await;
    let path = session.path.replace("meetings", "elections");
    let posts = posts_of(&synod, &path).await;
    let (for_chair, _) = fill(&synod, &path, &posts[0], &["Bob"]).await;
    let (for_clerk, _) = fill(&synod, &path, &posts[1], &["Eve"]).await;

    let for_chair = open_with(&synod, &for_chair, question("Chair")).await;
    let for_clerk = with_question(&synod, &for_clerk, question("Clerk")).await;
    let refusal = for_clerk.open().await.unwrap_err().to_string();
    assert!(refusal.contains("Ada also stands in the vote for `Chair`"), "{refusal}");
    for_chair.cancel("The clerk comes first").await.unwrap();
    for_clerk.open().await.unwrap();
    synod.gateway.stop().await;
}

async fn strike(synod: &Synod, second: &str, roll: &Election, member: &str) {
    let request = roll.request_strike([member], "Has left the synod").await.unwrap();
    synod.gateway.office(second).election(roll.id()).agree_to_strike(request.number).await.unwrap();
}

/// Casts these votes in an election that allows striking, and publishes its result.
async fn finish_with_final_roll(synod: &Synod, election: &Election, votes: &[u16]) {
    synod.vote(election, votes.iter().map(|option| vec![marks(&[*option])])).await;
    election.close().await.unwrap();
    election.declare_roll_final().await.unwrap();
}

async fn numbers_on_roll(election: &Election) -> Vec<u32> {
    let mut numbers: Vec<u32> = election.invitations().await.unwrap().iter().map(|one| one.label.parse().unwrap()).collect();
    numbers.sort_unstable();
    numbers
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_has_the_voters_of_the_posts_latest_round() {
    let synod = Synod::start().await;
    let olga = someone(&synod.gateway, "olga", Role::Admin).await;
    let with_striking = |contest: Value| {
        let mut new = open_ballots(&json!([contest]));
        new["striking"] = true.into();
        new
    };
    let first = synod.open(with_striking(for_bishops(needing_majority("Chair")))).await;
    finish_with_final_roll(&synod, &first, &[0, 1, 2]).await;
    let second = opened(&synod, &run_off(&synod, &first, 0).await).await;
    strike(&synod, &olga, &second, "3").await;
    add_kim(&synod, &olga, &second).await;
    finish_with_final_roll(&synod, &second, &[0, 0]).await;

    let path = format!("/elections/{}", first.id());
    let held = posts_of(&synod, &path).await.remove(0);
    let by_election = async |resigned: &[&str], bishops: u64| {
        let (draft, _) = fill(&synod, &path, &held, resigned).await;
        let election = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap());
        assert_eq!(election.audiences().await.unwrap()[0].voters, bishops);
        synod.ok(Method::PUT, &path_of(&draft), with_striking(for_bishops(eve_or_fay()))).await;
        opened(&synod, &draft).await
    };
    let third = by_election(&["Ada"], 2).await;
    assert_eq!(numbers_on_roll(&third).await, [1, 2, 4, 5, 6, 7, 8, 9, 10]);
    strike(&synod, &olga, &third, "9").await;
    finish_with_final_roll(&synod, &third, &[0, 0]).await;

    let cancelled = by_election(&["Ada", "Eve"], 2).await;
    assert_eq!(numbers_on_roll(&cancelled).await, [1, 2, 4, 5, 6, 7, 8, 10]);
    strike(&synod, &olga, &cancelled, "8").await;
    cancelled.cancel("A wrong date").await.unwrap();
    let last = by_election(&["Ada", "Eve"], 2).await;
    assert_eq!(numbers_on_roll(&last).await, [1, 2, 4, 5, 6, 7, 10]);
    finish_with_final_roll(&synod, &last, &[1, 1]).await;

    post(&synod, &format!("/elections/{}/erasure", last.id()), json!({})).await;
    let (draft, differences) = fill(&synod, &path, &held, &["Ada", "Eve", "Fay"]).await;
    assert_eq!(draft["roll_size"], 0, "an older roll may have somebody who was struck since");
    assert!(differences.to_string().contains("has no voters yet"), "{differences}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_yes_for_each_seat_stays_a_yes_for_each_seat() {
    let synod = Synod::start().await;
    let board = |title: &str, most: u16| {
        let rules = json!({"ballot": "yes-no", "marks": most, "ties": ["fail"]});
        json!({"title": title, "seats": 3, "options": options(&["Ada", "Bob", "Cyd", "Dan", "Eve"]), "rules": rules})
    };
    let election = synod.open(open_ballots(&json!([board("Board", 3), board("Council", 4)]))).await;
    for member in 1..=3 {
        let yes = Choice::yes_no(["Ada", "Bob", ["Cyd", "Dan", "Eve"][member - 1]], [""; 0]);
        synod.gateway.voter(&election, &member.to_string()).await.cast(vec![yes.clone(), yes]).await.unwrap();
    }
    synod.close(&election).await;
    let path = format!("/elections/{}", election.id());
    let (draft, _) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &["Ada"]).await;
    let limits = |draft: &Value| json!([draft["contests"][0]["seats"], draft["contests"][0]["max"]]);
    assert_eq!(limits(&draft), json!([2, 2]));
    synod.ok(Method::DELETE, &path_of(&draft), Value::Null).await;
    assert_eq!(limits(&run_off(&synod, &election, 0).await), json!([1, 1]));
    assert_eq!(limits(&run_off(&synod, &election, 1).await), json!([1, 3]), "this limit was not one for each seat");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_has_no_order_for_ties_and_says_so() {
    let synod = Synod::start().await;
    let chair = json!({"title": "Chair", "method": "plurality", "options": options(&["Ada", "Bob"]), "tie_order": ["Ada", "Bob"]});
    let election = synod.open(open_ballots(&json!([chair]))).await;
    synod.vote(&election, [vec![marks(&[0])]]).await;
    synod.close(&election).await;
    let path = format!("/elections/{}", election.id());
    let (draft, differences) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &["Ada"]).await;
    assert_eq!(draft["contests"][0]["tie_order"], Value::Null);
    assert!(differences.to_string().contains("The order for ties no longer applies"), "{differences}");
    let later = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap());
    nominate(&synod, &later, &[1, 1]).await;
    later.open().await.unwrap();
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unopposed_winners_are_those_whom_the_result_names() {
    let synod = Synod::start().await;
    let draft = post(&synod, "/elections", open_ballots(&json!([called("Auditors", 2), eve_or_fay()]))).await;
    let election = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap());
    nominate_with(&synod, &election, json!({"deadline": "2098-01-01T00:00:00Z", "rules": {"too_few": "elect"}}), &[1, 1]).await;
    let path = path_of(&draft);
    let mut edited = open_ballots(&json!([eve_or_fay()]));
    edited["description"] = json!("Elected unopposed for “Auditors”, without a vote: Dr. Kim Lee. We wish her well.");
    synod.ok(Method::PUT, &path, edited).await;
    election.open().await.unwrap();
    synod.vote(&election, [vec![marks(&[0])]]).await;
    synod.close(&election).await;
    let held = posts_of(&synod, &path).await.remove(1);
    assert_eq!(json!([held["holders"], held["vacant"]]), json!([["Dr. Kim Lee"], 1]));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn those_who_have_left_must_account_for_every_by_election() {
    let synod = Synod::start().await;
    let (path, held) = board_of_two(&synod).await;
    let (draft, _) = fill(&synod, &path, &held, &["Ada", "Bob"]).await;
    let contest = json!({"title": "Board", "method": "approval", "seats": 2, "options": options(&["Eve", "Fay", "Gus"])});
    let election = open_with(&synod, &draft, contest).await;
    synod.vote(&election, [vec![marks(&[0, 1])]]).await;
    synod.close(&election).await;
    let without_bob = json!({"post": held["key"], "resigned": ["Ada", "Eve", "Fay"]});
    expect_status(422, synod.gateway.post(&format!("{path}/vacancies"), Some(&synod.admin), without_bob).await);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_post_names_no_winner_whom_the_caller_may_not_see() {
    let synod = Synod::start().await;
    let olga = someone(&synod.gateway, "olga", Role::Organiser).await;
    let (path, held) = board_of_two(&synod).await;
    let (draft, _) = fill(&synod, &path, &held, &["Ada"]).await;
    synod.ok(Method::PUT, &format!("{path}/helpers"), json!({"helpers": ["olga@example.com"]})).await;
    synod.ok(Method::PUT, &format!("{}/visibility", path_of(&draft)), json!({"members_only": true})).await;
    let vacancies = format!("{path}/vacancies");
    expect_status(200, synod.gateway.get(&vacancies, Some(&olga)).await);
    let election = open_with(&synod, &draft, eve_or_fay()).await;
    synod.vote(&election, [vec![marks(&[0])]]).await;
    synod.close(&election).await;

    let request = json!({"post": held["key"], "resigned": ["Ada", "Bob"]});
    for answer in [synod.gateway.get(&vacancies, Some(&olga)).await, synod.gateway.post(&vacancies, Some(&olga), request).await] {
        let refusal = expect_status(403, answer).to_string();
        assert!(refusal.contains(draft["id"].as_str().unwrap()) && !refusal.contains("Eve"), "{refusal}");
    }
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_says_whose_label_it_does_not_know() {
    let synod = Synod::start().await;
    let (path, first) = limited_board_without_ada(&synod).await;
    hold_with(&synod, &first, eve_or_fay(), &[0]).await;
    let (_, differences) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &["Ada", "Cyd"]).await;
    assert!(differences.to_string().contains("does not know “employer” for Eve"), "{differences}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_limit_that_is_added_to_a_vacancy_gets_a_warning_about_the_sitting_members() {
    let synod = Synod::start().await;
    let (_, draft) = limited_board_without_ada(&synod).await;
    let mut contest = standing_for(&draft, "Eve", "Echo");
    with_question(&synod, &draft, contest.clone()).await;
    let differences = get(&synod, &path_of(&draft)).await["differences"].to_string();
    assert!(!differences.contains("was added"), "{differences}");

    contest["rules"]["limits"].as_array_mut().unwrap().push(json!({"label": "region", "value": "North", "at_most": 1}));
    contest["rules"]["candidates"][0]["region"] = json!("North");
    with_question(&synod, &draft, contest.clone()).await;
    let differences = get(&synod, &path_of(&draft)).await["differences"].to_string();
    assert!(differences.contains("A limit on “region” was added") && !differences.contains("“employer”"), "{differences}");

    let added = contest["rules"]["limits"].as_array_mut().unwrap().last_mut().unwrap();
    *added = json!({"label": "region", "value": "North", "at_most": 5, "held": {"North": 4}});
    with_question(&synod, &draft, contest).await;
    let differences = get(&synod, &path_of(&draft)).await["differences"].to_string();
    assert!(differences.contains("A limit on “region” was added"), "{differences}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_does_not_take_an_omitted_value_for_a_known_one() {
    let synod = Synod::start().await;
    let (path, first) = limited_board_without_ada(&synod).await;
    let mut contest = standing_for(&first, "Eve", "Echo");
    contest["rules"]["limits"] = json!([{"label": "employer", "value": "Zinc", "at_most": 1}]);
    hold_with(&synod, &first, contest, &[0]).await;
    let (_, differences) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &["Ada", "Cyd"]).await;
    assert!(differences.to_string().contains("does not know “employer” for Eve"), "{differences}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_waits_for_a_run_off_and_gets_no_outdated_one() {
    let synod = Synod::start().await;
    let (path, first) = limited_board_without_ada(&synod).await;
    hold_with(&synod, &first, needing_majority("Board"), &[0, 0, 1, 2]).await;
    let held = posts_of(&synod, &path).await.remove(0);
    assert_eq!(json!([held["vacant"], held["replaced"]]), json!([1, 1]));
    let run_off_path = format!("{}/run-off", path_of(&first));
    let request = json!({"contest": 0, "keep": "all"});
    let second = post(&synod, &run_off_path, request.clone()).await;
    check_refused_for(&synod, &format!("{path}/vacancies"), json!({"post": held["key"], "resigned": ["Ada"]}), &second).await;

    synod.ok(Method::DELETE, &path_of(&second), Value::Null).await;
    let (next, _) = fill(&synod, &path, &held, &["Ada", "Cyd"]).await;
    assert_eq!(next["contests"][0]["seats"], 2);
    check_refused_for(&synod, &run_off_path, request, &next).await;
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_is_filled_by_one_question_in_which_people_stand() {
    let synod = Synod::start().await;
    let (path, held) = board_of_two(&synod).await;
    let (draft, _) = fill(&synod, &path, &held, &["Ada", "Bob"]).await;
    let motion = json!({"title": "Elect Eve", "motion": true, "rules": {}});
    let mut people = eve_or_fay();
    people["rules"] = json!({});
    let answers = json!({"title": "Elect Eve?", "method": "plurality", "options": options(&["Yes", "No"]), "rules": {}});
    for questions in [json!([motion]), json!([answers]), json!([people, motion])] {
        synod.ok(Method::PUT, &path_of(&draft), open_ballots(&questions)).await;
        let (_, refusal) = synod.ask(Method::POST, &format!("{}/publish", path_of(&draft)), json!({})).await;
        assert!(refusal.to_string().contains("has one question"), "{refusal}");
    }
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancys_replacement_does_not_ignore_a_later_winner() {
    let synod = Synod::start().await;
    let (path, first) = limited_board_without_ada(&synod).await;
    open_with(&synod, &first, standing_for(&first, "Eve", "Echo")).await;
    post(&synod, &format!("{}/cancel", path_of(&first)), json!({"reason": "A wrong date"})).await;
    let (later, _) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &["Cyd"]).await;
    hold_with(&synod, &later, standing_for(&later, "Fay", "Echo"), &[0]).await;
    let replacement = post(&synod, &format!("{}/replacement", path_of(&first)), json!({"reason": "A wrong date"})).await;
    check_refused_for(&synod, &format!("{}/publish", path_of(&replacement)), json!({}), &later).await;
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_is_not_filled_by_two_replacements() {
    let synod = Synod::start().await;
    let (path, held) = board_of_two(&synod).await;
    let mut cancelled = Vec::new();
    for _ in 0..2 {
        let (draft, _) = fill(&synod, &path, &held, &["Ada"]).await;
        open_with(&synod, &draft, eve_or_fay()).await;
        post(&synod, &format!("{}/cancel", path_of(&draft)), json!({"reason": "A wrong date"})).await;
        cancelled.push(format!("{}/replacement", path_of(&draft)));
    }
    let first = post(&synod, &cancelled[0], json!({"reason": "A wrong date"})).await;
    post(&synod, &format!("{}/publish", path_of(&first)), json!({})).await;
    let second = post(&synod, &cancelled[1], json!({"reason": "A wrong date"})).await;
    check_refused_for(&synod, &format!("{}/publish", path_of(&second)), json!({}), &first).await;
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacant_seat_has_one_election_at_a_time() {
    let synod = Synod::start().await;
    let election = undecided(&synod, open_ballots(&json!([needing_majority("Chair")]))).await;
    let path = format!("/elections/{}", election.id());
    let held = posts_of(&synod, &path).await.remove(0);
    let (draft, _) = fill(&synod, &path, &held, &[]).await;
    check_refused_for(&synod, &format!("{path}/vacancies"), json!({"post": held["key"]}), &draft).await;
    check_refused_for(&synod, &format!("{path}/run-off"), json!({"contest": 0, "keep": "all"}), &draft).await;
    assert_eq!(get(&synod, &format!("{path}/run-off")).await["contests"], json!([]));
    let shown = posts_of(&synod, &path).await.remove(0);
    assert_eq!(json!([shown["vacant"], shown["elections"]]), json!([0, [draft["id"]]]));

    synod.ok(Method::DELETE, &path_of(&draft), Value::Null).await;
    run_off(&synod, &election, 0).await;
    assert!(posts_of(&synod, &path).await.is_empty());
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancys_group_has_the_members_of_today() {
    let synod = Synod::start().await;
    let election = synod.open(open_ballots(&json!([for_bishops(needing_majority("Chair"))]))).await;
    add_kim(&synod, &someone(&synod.gateway, "olga", Role::Admin).await, &election).await;
    synod.vote(&election, (0..3).map(|option| vec![marks(&[option])])).await;
    synod.close(&election).await;
    let path = format!("/elections/{}", election.id());
    let (draft, differences) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &[]).await;
    let later = synod.office.election(draft["id"].as_str().unwrap().parse().unwrap());
    assert_eq!(later.audiences().await.unwrap()[0].voters, 3, "the member list does not have Kim");
    assert!(differences.to_string().contains("The groups follow"), "{differences}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vacancy_with_a_minimum_for_each_value_needs_every_nominees_label() {
    let synod = Synod::start().await;
    let people = [("Ada", "North"), ("Bob", "South")].map(|(name, region)| json!({"name": name, "region": region}));
    let rules = json!({"limits": [{"label": "region", "at_least": 1}], "candidates": people});
    let board = json!({"title": "Board", "method": "approval", "seats": 2, "options": options(&["Ada", "Bob"]), "rules": rules});
    let election = synod.open(open_ballots(&json!([board]))).await;
    synod.vote(&election, [vec![marks(&[0, 1])]]).await;
    synod.close(&election).await;
    let path = format!("/elections/{}", election.id());
    let (draft, _) = fill(&synod, &path, &posts_of(&synod, &path).await[0], &["Bob"]).await;
    nominate(&synod, &synod.office.election(draft["id"].as_str().unwrap().parse().unwrap()), &[1, 1]).await;
    let (_, refusal) = synod.ask(Method::POST, &format!("{}/publish", path_of(&draft)), json!({})).await;
    assert!(refusal.to_string().contains("need the label `region`"), "{refusal}");
    synod.gateway.stop().await;
}

/// Counts a download with nothing but what it has, and returns the winners.
fn recounted(export: &Value) -> Vec<String> {
    let text = |field: &str| export[field].as_str().unwrap();
    let rules = RulesFile::read(text("rules").as_bytes()).unwrap();
    let mut counter = FileCounter::new(Rules::of(CountMethodId::Plurality), rules);
    counter.rules.withdrawn = serde_json::from_value(export["withdrawn"].clone()).unwrap();
    let name = format!("ballots.{}", text("format"));
    let source = counter.read(&name, text("ballots").as_bytes(), &ReadOptions::default(), &Meanings::default()).unwrap();
    counter.count(source).unwrap().elected().into_iter().map(str::to_owned).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_download_has_the_roll_and_says_what_a_recount_cannot_know() {
    let synod = Synod::start().await;
    let people = options(&["Ada", "Bob"]);
    let mut canon = crate::own_rules::by_houses(&["Laity"]);
    canon["method"] = json!("plurality");
    canon["options"] = options(&["For", "Against"]);
    let contests = json!([
        {"title": "Chair", "method": "plurality", "options": people, "by_head": true, "majority": "absolute"},
        {"title": "Treasurer", "method": "plurality", "options": people, "by_head": true, "rules": {"one_office": true}},
        canon,
    ]);
    let election = synod.open(open_ballots(&contests)).await;
    synod.vote(&election, vec![vec![marks(&[0]); 3]; 9]).await;
    synod.close(&election).await;
    let path = format!("/elections/{}/ballot-file", election.id());

    let chair = get(&synod, &path).await;
    assert!(chair["rules"].as_str().unwrap().contains(" --roll 9"), "{chair}");
    assert!(chair["rules"].as_str().unwrap().contains(" --majority absolute"), "{chair}");
    assert!(chair["caveat"].is_null(), "{chair}");
    let treasurer = get(&synod, &format!("{path}?contest=1")).await;
    assert!(treasurer["rules"].as_str().unwrap().contains(" --withdrawn Ada"), "{treasurer}");
    assert!(treasurer["caveat"].as_str().unwrap().starts_with("Ada was left out for having won “Chair”"), "{treasurer}");
    let canon = get(&synod, &format!("{path}?contest=2")).await;
    assert!(!canon["rules"].as_str().unwrap().contains("voting count"), "{canon}");
    assert!(canon["caveat"].as_str().unwrap().contains("who is in which group"), "{canon}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn downloaded_ballots_and_rules_elect_the_certified_winners() {
    let synod = Synod::start().await;
    let olga = someone(&synod.gateway, "olga", Role::Admin).await;
    let mut scored = board_with_a_limit("score");
    scored["max_score"] = json!(5);
    // Cyd leads and withdraws, and the limit keeps Bob out.
    let cases = [
        (board_with_a_limit("schulze"), Selection::Ranking(Ranking::strict([2, 0, 1, 3])), "blt", json!([])),
        (scored, Selection::Scores(vec![(0, 4), (1, 3), (2, 5), (3, 1)]), "csv", json!(["Cyd"])),
    ];
    for (board, ballot, format, unmarked) in cases {
        let election = synod.open(open_ballots(&json!([board]))).await;
        synod.vote(&election, [vec![ballot.clone()], vec![ballot]]).await;
        withdraw(&synod, &olga, &election.id().to_string(), 2).await;
        let certified = synod.close(&election).await[0].winner_names();
        assert_eq!(certified, ["Ada", "Dee"]);

        let export = get(&synod, &format!("/elections/{}/ballot-file", election.id())).await;
        assert_eq!(json!([export["format"], export["withdrawn"]]), json!([format, unmarked]));
        assert!(export["rules"].as_str().unwrap().contains("--withdrawn Cyd"), "{export}");
        assert!(export["rules"].as_str().unwrap().contains(" --seed "), "a recount must draw the election's lots: {export}");
        assert_eq!(recounted(&export), certified, "{export}");
    }
    synod.gateway.stop().await;
}
