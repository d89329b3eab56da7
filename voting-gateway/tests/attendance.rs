//! Attendance and proxies, in meetings and in ordinary elections.

use data_encoding::HEXLOWER;
use futures_util::{StreamExt as _, stream};
use serde_json::{Value, json};
use voting_core::ballot::proxy_sequence;
use voting_core::crypto::SigningKey;
use voting_core::entry::{AttendanceChange, AttendanceStep};
use voting_gateway::{Config, Limits};

use crate::support::{Gateway, key_of, marks, new_election, roomy};

/// The first members' names. The rest are numbered.
const NAMES: [&str; 4] = ["Ann Lee", "Ben Cole", "Zoë Dahl", "=Dan"];

/// An announced meeting, or an announced election with proxies. Member `n` has the weight `n + 1` and the key `n`.
struct Hall {
    gateway: Gateway,
    admin: String,
    id: String,
}

/// A member who has followed their link and has a key.
struct Member {
    token: String,
    key: SigningKey,
}

fn label(member: usize) -> String {
    format!("m{member}@example.com")
}

fn ok((status, body): (u16, Value)) -> Value {
    assert!(matches!(status, 200 | 201), "{status}: {body}");
    body
}

fn code((status, body): (u16, Value)) -> String {
    body["code"].as_str().filter(|_| status >= 400).unwrap_or_else(|| panic!("{status}: {body}")).to_owned()
}

impl Hall {
    async fn meeting(members: usize, terms: Value) -> Self {
        Self::meeting_on(Gateway::start().await, members, terms).await
    }

    async fn meeting_on(gateway: Gateway, members: usize, mut terms: Value) -> Self {
        (terms["title"], terms["secrecy"]) = ("Annual meeting".into(), "open".into());
        let hall = Self::draft(gateway, "/meetings", terms, members).await;
        ok(hall.chair("announce", json!({})).await);
        hall
    }

    async fn election(members: usize, proxies: Value) -> Self {
        let mut new = new_election();
        (new["proxies"], new["results"]) = (proxies, "public".into());
        let hall = Self::draft(Gateway::start().await, "/elections", new, members).await;
        ok(hall.office("publish", json!({})).await);
        hall
    }

    async fn draft(gateway: Gateway, path: &str, new: Value, members: usize) -> Self {
        let admin = gateway.login("admin").await;
        let id = ok(gateway.post(path, Some(&admin), new).await)["id"].as_str().unwrap().to_owned();
        let hall = Self { gateway, admin, id };
        let name = |member: usize| NAMES.get(member).map_or_else(|| format!("Member {member}"), ToString::to_string);
        let voters: Vec<_> = (0..members).map(|at| json!({"email": label(at), "name": name(at), "weight": at + 1})).collect();
        ok(hall.office("voters", json!({"voters": voters})).await);
        hall
    }

    async fn chair(&self, route: &str, body: Value) -> (u16, Value) {
        self.gateway.post(&format!("/meetings/{}/{route}", self.id), Some(&self.admin), body).await
    }

    async fn office(&self, route: &str, body: Value) -> (u16, Value) {
        self.gateway.post(&format!("/elections/{}/{route}", self.id), Some(&self.admin), body).await
    }

    async fn read(&self, route: &str, token: &str) -> (u16, Value) {
        self.gateway.get(&format!("/elections/{}{route}", self.id), Some(token)).await
    }

    async fn check_in(&self, member: usize) -> Value {
        ok(self.chair("check-in", json!({"label": label(member)})).await)
    }

    async fn proxy(&self, member: usize, holder: Option<usize>) -> (u16, Value) {
        self.office("proxies", json!({"member": label(member), "holder": holder.map(label)})).await
    }

    async fn ask(&self, mut vote: Value) -> (u16, Value) {
        vote["contests"] = json!([{"title": "Who chairs?", "method": "plurality", "options": [{"name": "Ada"}, {"name": "Grace"}, {"name": "Alan"}]}]);
        self.chair("votes", vote).await
    }

    async fn call(&self, vote: Value) -> String {
        ok(self.ask(vote).await)["id"].as_str().unwrap().to_owned()
    }

    async fn code_of(&self, member: usize) -> String {
        let links = ok(self.read("/links", &self.admin).await);
        let link = links["links"].as_array().unwrap().iter().find(|link| link["label"] == label(member)).unwrap();
        link["code"].as_str().unwrap().to_owned()
    }

    async fn enter(&self, member: usize) -> String {
        let session = ok(self.gateway.post("/auth/link", None, json!({"code": self.code_of(member).await})).await);
        session["access_token"].as_str().unwrap().to_owned()
    }

    async fn member(&self, member: usize) -> Member {
        let (token, key) = (self.enter(member).await, key_of(member as u64));
        self.gateway.certify(&self.id, &token, &key).await;
        Member { token, key }
    }

    async fn me(&self, member: &Member) -> Value {
        ok(self.read("/me", &member.token).await)
    }

    /// Returns the request for a member's next step.
    async fn signed(&self, member: &Member, change: AttendanceChange) -> Value {
        let me = self.me(member).await;
        let (pseudonym, sequence) = (me["pseudonym"].as_str().unwrap().parse().unwrap(), me["next_sequence"].as_u64().unwrap());
        let chain = self.gateway.network.replica().state().chain();
        let step = AttendanceStep::new(pseudonym, sequence as u32, change).sign(chain, self.id.parse().unwrap(), &member.key);
        let (key, signature) = step.signed.unwrap();
        let (change, holder) = match change {
            AttendanceChange::Arrive => ("arrive", None),
            AttendanceChange::Leave => ("leave", None),
            AttendanceChange::Grant { holder } => ("grant", Some(holder.to_string())),
            AttendanceChange::Revoke => ("revoke", None),
            other => unreachable!("{other:?}"),
        };
        let signature = HEXLOWER.encode(&signature.0);
        json!({"sequence": sequence, "change": change, "holder": holder, "key": key.to_string(), "signature": signature})
    }

    async fn send(&self, member: &Member, step: Value) -> (u16, Value) {
        self.gateway.post(&format!("/elections/{}/attendance", self.id), Some(&member.token), step).await
    }

    async fn step(&self, member: &Member, change: AttendanceChange) -> (u16, Value) {
        self.send(member, self.signed(member, change).await).await
    }

    async fn cast(&self, vote: &str, member: &Member, proxy: u32, option: u16) -> (u16, Value) {
        self.gateway.vote(vote, &member.key, proxy_sequence(proxy, 1), marks(&[option])).await
    }

    fn acts(&self) -> usize {
        self.gateway.election(&self.id).acts().len()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_door_checks_members_in_and_out_and_the_quorum_follows() {
    let hall = Hall::meeting(4, json!({"quorum": {"members": 2}})).await;
    assert_eq!(code(hall.chair("check-in", json!({"label": label(0)})).await), "wrong_phase");
    assert_eq!(hall.gateway.counts(&hall.id).2, 0, "a refused step certifies nobody");
    ok(hall.chair("open", json!({})).await);

    assert_eq!(hall.check_in(0).await["status"], "present");
    assert_eq!(hall.check_in(0).await["steps"].as_array().unwrap().len(), 1, "a second scan records nothing");
    assert_eq!(code(hall.ask(json!({})).await), "inquorate");
    let link = format!("https://vote.example.com/vote/{}#{}", hall.id, hall.code_of(3).await);
    assert_eq!(ok(hall.chair("check-in", json!({"code": link})).await)["name"], "=Dan");
    let meeting = ok(hall.gateway.get(&format!("/meetings/{}", hall.id), None).await);
    assert_eq!((&meeting["present"], &meeting["quorum"]["met"]), (&json!({"voters": 2, "weight": 5}), &json!(true)));
    assert_eq!(ok(hall.chair("check-out", json!({"label": "M3@example.com"})).await)["status"], "absent");
    assert_eq!(code(hall.ask(json!({})).await), "inquorate");

    assert_eq!(code(hall.chair("check-in", json!({"label": "nobody"})).await), "unknown_voter");
    assert_eq!(code(hall.chair("check-in", json!({"code": "smudged"})).await), "paper_code_mistyped");
    assert_eq!(code(hall.chair("check-in", json!({})).await), "invalid_request");
    assert_eq!(code(hall.proxy(1, Some(0)).await), "no_proxies");

    let found = ok(hall.gateway.get(&format!("/meetings/{}/members?q=ann", hall.id), Some(&hall.admin)).await);
    assert_eq!((found["members"].as_array().unwrap().len(), &found["members"][0]["steps"][0]["signed"]), (1, &json!(false)));
    ok(hall.chair("close", json!({})).await);
    let path = format!("/meetings/{}/members?format=csv", hall.id);
    let sheet = hall.gateway.send(reqwest::Method::GET, &path, Some(&hall.admin), None).await.text().await.unwrap();
    assert_eq!(sheet.lines().count(), 5, "{sheet}");
    let path = format!("/meetings/{}/attendance.csv", hall.id);
    assert_eq!(hall.gateway.send(reqwest::Method::GET, &path, Some(&hall.admin), None).await.text().await.unwrap(), sheet);
    assert!(sheet.contains("m3@example.com,'=Dan,4,absent,20") && sheet.contains("m2@example.com,Zoë Dahl,3,absent,,"), "{sheet}");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_checked_in_at_the_door_brings_a_key_later_and_votes_if_present_at_the_call() {
    let hall = Hall::meeting(3, json!({})).await;
    ok(hall.chair("open", json!({})).await);
    hall.check_in(0).await;
    let token = hall.enter(0).await;
    let me = ok(hall.read("/me", &token).await);
    assert_eq!((&me["present"], &me["key"], &me["next_sequence"]), (&json!(true), &Value::Null, &json!(2)));
    assert_eq!(ok(hall.read("", &token).await)["my_key"], Value::Null, "a vacant key is nobody's");
    assert_eq!(ok(hall.read("/voters?search=ann", &hall.admin).await)["voters"][0]["certified"], false);

    let (ann, ben) = (hall.member(0).await, hall.member(1).await);
    let vote = hall.call(json!({})).await;
    let arrival = hall.signed(&ben, AttendanceChange::Arrive).await;
    assert_eq!(code(hall.send(&ann, arrival.clone()).await), "invalid_signature");
    assert_eq!(ok(hall.send(&ben, arrival.clone()).await)["votes"], json!([{"id": vote, "ballots": []}]));
    assert_eq!(ok(hall.send(&ben, arrival.clone()).await)["next_sequence"], 2, "a retry records nothing");
    assert_eq!(code(hall.cast(&vote, &ben, 0, 0).await), "not_present");
    assert_eq!(ok(hall.step(&ben, AttendanceChange::Leave).await)["present"], false);
    assert_eq!(code(hall.send(&ben, arrival).await), "step_sequence");

    ok(hall.cast(&vote, &ann, 0, 1).await);
    let standing = json!({
        "status": "already-voted", "contests": [true], "voted": "voter", "online": true, "represented": false, "proxies_left": 0,
        "may_be_lost": false,
    });
    let own = json!({"proxy": 0, "contests": [true], "last_sequence": 1, "voted": true, "in_person": true, "standing": standing});
    assert_eq!(hall.me(&ann).await["votes"][0]["ballots"], json!([own]));
    let by_key = voting_api::proofs::proof(vote.parse().unwrap(), &ann.key);
    for token in [&ann.token, &by_key] {
        let seen = ok(hall.gateway.get(&format!("/elections/{vote}"), Some(token)).await);
        assert_eq!((&seen["hasVoted"], &seen["my_key"]), (&json!(true), &json!(ann.key.public().to_string())));
        assert_eq!(seen["standing"], standing);
        assert_eq!(ok(hall.gateway.get(&format!("/elections/{vote}/entitlement"), Some(token)).await)["weight"], 1);
        assert_eq!(ok(hall.read("/me", token).await)["name"], "Ann Lee");
    }
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holder_votes_for_each_member_until_one_turns_up() {
    // Every ballot of the holder needs a limit of its own.
    let config = Config { limits: Limits { ballots_per_voter: 1, ..roomy().limits }, ..roomy() };
    let hall = Hall::meeting_on(Gateway::with(config, |_| {}).await, 4, json!({"proxies": {"most_held": 2}})).await;
    let ben = hall.member(1).await;
    for (search, expected) in [("LEE", 1), ("example", 0), ("m0@example.com", 1), ("cole", 0)] {
        let found = ok(hall.read(&format!("/holders?q={search}"), &ben.token).await);
        assert_eq!(found["members"].as_array().unwrap().len(), expected, "{search}");
    }
    assert_eq!(code(hall.read("/holders?q=a", &ben.token).await), "invalid_request");
    let found = ok(hall.read("/holders?q=ann", &ben.token).await);
    let holder = found["members"][0]["pseudonym"].as_str().unwrap().parse().unwrap();
    assert_eq!(ok(hall.step(&ben, AttendanceChange::Grant { holder }).await)["holder"], "Ann Lee");
    assert_eq!(ok(hall.proxy(2, Some(0)).await)["holder"], json!({"label": label(0), "name": "Ann Lee"}));
    assert_eq!(code(hall.proxy(3, Some(0)).await), "proxy_cap");
    assert_eq!(code(hall.proxy(3, Some(3)).await), "proxy_self");

    let ann = hall.member(0).await;
    ok(hall.chair("open", json!({})).await);
    ok(hall.step(&ann, AttendanceChange::Arrive).await);
    let listed = ok(hall.read("/proxies", &hall.admin).await);
    let statuses: Vec<_> = listed["members"].as_array().unwrap().iter().map(|member| &member["status"]).collect();
    assert_eq!(statuses, ["represented", "represented"]);
    let vote = hall.call(json!({})).await;
    assert_eq!(hall.me(&ann).await["holds"], json!([{"name": "Ben Cole", "number": 1}, {"name": "Zoë Dahl", "number": 2}]));
    for proxy in 0..3 {
        ok(hall.cast(&vote, &ann, proxy, 0).await);
    }
    assert_eq!(hall.gateway.tally(&vote), [6, 0, 0]);

    let standing = json!({
        "status": "can-vote", "contests": [true], "voted": "proxy", "online": false, "represented": true, "proxies_left": 0,
        "may_be_lost": false,
    });
    let own = json!({"proxy": 0, "contests": [true], "last_sequence": 0, "voted": true, "in_person": false, "standing": standing});
    assert_eq!(hall.me(&ben).await["votes"][0]["ballots"], json!([own]));
    ok(hall.cast(&vote, &ben, 0, 1).await);
    assert_eq!((hall.gateway.tally(&vote), hall.gateway.counts(&vote).0), (vec![4, 2, 0], 3));
    let for_ben = &hall.me(&ann).await["votes"][0]["ballots"][1];
    assert_eq!((&for_ben["for"], &for_ben["in_person"]), (&json!("Ben Cole"), &json!(true)));

    ok(hall.chair(&format!("votes/{vote}/close"), json!({})).await);
    let result = ok(hall.gateway.get(&format!("/elections/{vote}/results?votes=10"), None).await);
    assert_eq!(result["votes"].as_array().unwrap().len(), 3, "{result}");
    ok(hall.proxy(2, None).await);
    let next = hall.call(json!({})).await;
    assert_eq!(code(hall.cast(&next, &ann, 2, 0).await), "not_the_holder");
    ok(hall.cast(&next, &ann, 1, 0).await);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_standing_tells_only_its_voter_what_is_left_to_do() {
    let hall = Hall::election(3, json!({"most_held": 1})).await;
    ok(hall.proxy(1, Some(0)).await);
    let (ann, path) = (hall.member(0).await, format!("/elections/{}", hall.id));
    let brief = |shown: &Value| json!([shown["standing"]["status"], shown["standing"]["voted"], shown["standing"]["proxies_left"]]);
    assert_eq!(brief(&ok(hall.read("", &ann.token).await)), json!(["not-open-yet", null, 0]));

    ok(hall.office("open", json!({})).await);
    ok(hall.cast(&hall.id, &ann, 0, 0).await);
    assert_eq!(brief(&ok(hall.read("", &ann.token).await)), json!(["already-voted", "voter", 1]));
    let listed = ok(hall.gateway.get("/elections", Some(&ann.token)).await);
    let item = listed.as_array().unwrap().iter().find(|item| item["id"] == hall.id.as_str()).unwrap();
    assert_eq!(brief(item), json!(["already-voted", "voter", 1]));
    assert_eq!(brief(&ok(hall.read("", &hall.admin).await)), json!(["not-on-roll", null, 0]));
    assert_eq!(brief(&ok(hall.gateway.get(&path, None).await)), json!(["not-signed-in", null, 0]));

    ok(hall.office("cancel", json!({"reason": "A name was wrong"})).await);
    let seen = ok(hall.read("", &ann.token).await);
    assert_eq!(brief(&seen), json!(["cancelled", "voter", 0]));
    assert_eq!((&seen["hasVoted"], &seen["reason"]), (&json!(true), &json!("cancelled")));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn proxies_work_in_an_ordinary_election() {
    let hall = Hall::election(4, json!({"most_held": 2})).await;
    ok(hall.proxy(1, Some(0)).await);
    ok(hall.proxy(2, Some(0)).await);
    let ann = hall.member(0).await;
    assert_eq!(hall.me(&ann).await["votes"], json!([]));
    ok(hall.office("open", json!({})).await);
    assert_eq!(code(hall.step(&ann, AttendanceChange::Arrive).await), "no_meeting");
    assert_eq!(hall.me(&ann).await["votes"][0]["ballots"].as_array().unwrap().len(), 3);
    ok(hall.cast(&hall.id, &ann, 1, 0).await);
    assert_eq!(ok(hall.read("/voters?search=ben", &hall.admin).await)["voters"][0]["has_voted"], true);

    let ben = hall.member(1).await;
    let seen = ok(hall.read("", &ben.token).await);
    assert_eq!((&seen["hasVoted"], &seen["my_sequence"], &seen["reason"]), (&json!(false), &Value::Null, &Value::Null));
    ok(hall.cast(&hall.id, &ben, 0, 1).await);
    assert_eq!(code(hall.cast(&hall.id, &ann, 1, 2).await), "voted_in_person");
    ok(hall.step(&hall.member(2).await, AttendanceChange::Revoke).await);
    assert_eq!(code(hall.cast(&hall.id, &ann, 2, 0).await), "not_the_holder");
    assert_eq!((hall.gateway.tally(&hall.id), hall.gateway.counts(&hall.id).0), (vec![0, 2, 0], 1));
    hall.gateway.stop().await;
}

/// The warnings of a response, each as `kind: member > holder`.
fn warnings(body: &Value) -> Vec<String> {
    let line = |warning: &Value| ["kind", "member", "holder"].map(|field| warning[field].as_str().unwrap().to_owned());
    let lines = body["warnings"].as_array().into_iter().flatten().map(line);
    lines.map(|[kind, member, holder]| format!("{kind}: {member} > {holder}")).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn chains_circles_and_a_holder_who_leaves_are_warned_of() {
    const ANNS: &str = "not-passed-on: Ann Lee > Ben Cole";
    let hall = Hall::meeting(3, json!({"proxies": {"most_held": 2}})).await;
    assert!(warnings(&ok(hall.proxy(0, Some(1)).await)).is_empty());
    assert_eq!(warnings(&ok(hall.proxy(1, Some(2)).await)), [ANNS], "the holder appoints somebody later");
    let ann = hall.member(0).await;
    let holder = hall.me(&hall.member(1).await).await["pseudonym"].as_str().unwrap().parse().unwrap();
    assert!(warnings(&ok(hall.step(&ann, AttendanceChange::Revoke).await)).is_empty());
    assert_eq!(warnings(&ok(hall.step(&ann, AttendanceChange::Grant { holder }).await)), [ANNS], "or has done so before");
    ok(hall.proxy(1, Some(0)).await);
    assert_eq!(warnings(&ok(hall.read("/proxies", &hall.admin).await)), [ANNS, "not-passed-on: Ben Cole > Ann Lee"]);

    ok(hall.proxy(1, None).await);
    ok(hall.chair("open", json!({})).await);
    assert!(warnings(&hall.check_in(1).await).is_empty());
    let left = ok(hall.chair("check-out", json!({"label": label(1)})).await);
    assert_eq!([warnings(&left), warnings(&hall.me(&ann).await)], [["holder-left: Ann Lee > Ben Cole"]; 2]);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_stays_castable_when_its_proxy_changes_during_a_vote() {
    let hall = Hall::meeting(5, json!({"proxies": {"most_held": 3}})).await;
    let (ann, ben, dan) = (hall.member(0).await, hall.member(1).await, hall.member(3).await);
    ok(hall.chair("open", json!({})).await);
    for (member, holder) in [(0, 1), (3, 2)] {
        hall.check_in(holder).await;
        ok(hall.proxy(member, Some(holder)).await);
    }
    let vote = hall.call(json!({})).await;
    assert_eq!(code(hall.proxy(0, Some(2)).await), "proxy_in_use");
    let holder = hall.me(&dan).await["pseudonym"].as_str().unwrap().parse().unwrap();
    assert_eq!(code(hall.step(&ann, AttendanceChange::Grant { holder }).await), "proxy_in_use");
    ok(hall.cast(&vote, &ben, 1, 0).await);
    assert!(warnings(&ok(hall.proxy(0, Some(2)).await)).is_empty(), "her ballot is cast");

    assert_eq!(warnings(&ok(hall.proxy(3, None).await)), ["only-in-person: =Dan > Zoë Dahl"]);
    ok(hall.cast(&vote, &dan, 0, 0).await);
    assert_eq!(warnings(&ok(hall.proxy(4, Some(1)).await)), ["from-next-vote: Member 4 > Ben Cole"]);
    ok(hall.chair(&format!("votes/{vote}/close"), json!({})).await);
    assert!(warnings(&ok(hall.read("/proxies", &hall.admin).await)).is_empty());
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_keeps_the_rule_on_proxies_and_the_proxies() {
    let mut new = new_election();
    new.as_object_mut().unwrap().remove("candidates");
    let options = json!([{"name": "Ada"}, {"name": "Grace"}, {"name": "Alan"}]);
    new["contests"] = json!([{"title": "Chair", "method": "plurality", "majority": "absolute", "options": options}]);
    (new["proxies"], new["results"]) = (json!({"most_held": 2}), "public".into());
    let mut hall = Hall::draft(Gateway::start().await, "/elections", new, 6).await;
    ok(hall.office("publish", json!({})).await);
    ok(hall.office("open", json!({})).await);
    for (member, holder) in [(1, 0), (2, 0), (4, 5)] {
        ok(hall.proxy(member, Some(holder)).await);
    }
    let ann = hall.member(0).await;
    ok(hall.cast(&hall.id, &ann, 0, 0).await);
    ok(hall.cast(&hall.id, &ann, 1, 1).await);
    ok(hall.office("close", json!({})).await);

    let run_off = ok(hall.office("run-off", json!({"contest": 0, "keep": "top-two"})).await);
    assert_eq!(run_off["proxies"]["most_held"], 2);
    hall.id = run_off["id"].as_str().unwrap().to_owned();
    ok(hall.office("roll/remove", json!({"labels": [label(5)]})).await);
    ok(hall.office("publish", json!({})).await);
    let listed = ok(hall.read("/proxies", &hall.admin).await);
    assert_eq!(listed["members"].as_array().unwrap().len(), 2);
    assert_eq!(warnings(&listed), ["not-carried-over: Member 4 > Member 5"]);

    // Opening carries over what is missing, but must not undo a revocation.
    ok(hall.proxy(1, None).await);
    ok(hall.office("open", json!({})).await);
    let ann = hall.member(0).await;
    let holds = hall.me(&ann).await["holds"].clone();
    assert_eq!((holds.as_array().unwrap().len(), &holds[0]["name"]), (1, &json!("Zoë Dahl")));
    ok(hall.cast(&hall.id, &ann, holds[0]["number"].as_u64().unwrap() as u32, 0).await);
    assert_eq!(hall.gateway.tally(&hall.id), [3, 0]);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_who_grant_and_revoke_in_turn_do_not_get_round_the_cap() {
    let election = Hall::election(4, json!({"most_held": 1})).await;
    ok(election.office("open", json!({})).await);
    let meeting = Hall::meeting(4, json!({"proxies": {"most_held": 1}})).await;
    let (id, ahead) = (election.id.clone(), meeting.call(json!({"when": "ahead"})).await);
    for (hall, vote) in [(election, id), (meeting, ahead)] {
        let ann = hall.member(0).await;
        ok(hall.proxy(1, Some(0)).await);
        ok(hall.cast(&vote, &ann, 1, 0).await);
        ok(hall.proxy(1, None).await);
        assert_eq!(code(hall.proxy(2, Some(0)).await), "proxy_cap");
        ok(hall.cast(&vote, &hall.member(1).await, 0, 1).await);
        ok(hall.proxy(2, Some(0)).await);
        ok(hall.cast(&vote, &ann, 2, 0).await);
        hall.gateway.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_proxies_a_high_sequence_is_the_voters_own() {
    let hall = Hall::election(2, Value::Null).await;
    ok(hall.office("open", json!({})).await);
    let ann = hall.member(0).await;
    assert_eq!(code(hall.proxy(1, Some(0)).await), "no_proxies");
    assert_eq!(code(hall.read("/me", &ann.token).await), "no_proxies");
    ok(hall.cast(&hall.id, &ann, 1, 0).await);
    assert_eq!(ok(hall.read("", &ann.token).await)["my_sequence"], proxy_sequence(1, 1));
    assert_eq!(hall.gateway.tally(&hall.id), [1, 0, 0]);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_marks_paper_by_the_meetings_roll() {
    let hall = Hall::meeting(3, json!({"proxies": {"most_held": 1}})).await;
    ok(hall.chair("open", json!({})).await);
    hall.check_in(0).await;
    ok(hall.proxy(1, Some(0)).await);
    let vote = hall.call(json!({"paper": "paper-wins"})).await;
    let receipt = ok(hall.cast(&vote, &hall.member(0).await, 1, 0).await);
    let paper =
        async |route: &str, body| hall.gateway.post(&format!("/elections/{vote}/paper/{route}"), Some(&hall.admin), body).await;
    assert_eq!(code(paper("mark", json!({"labels": [label(2)]})).await), "not_present");
    let marked = ok(paper("mark", json!({"labels": [label(0)], "codes": [hall.code_of(1).await]})).await);
    assert_eq!((&marked["marked"], &marked["voters"][0]["voted_online"]), (&json!(2), &json!(true)));
    ok(hall.chair(&format!("votes/{vote}/close"), json!({})).await);
    ok(paper("settle", json!({})).await);
    let status = ok(hall.gateway.get(&format!("/ballots/{}", receipt["ballot_hash"].as_str().unwrap()), None).await);
    assert_eq!(status["replaced_by_paper"], true);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_crowd_at_two_gateways_shares_acts_and_a_refused_step_fails_alone() {
    const MEMBERS: usize = 400;
    let hall = Hall::meeting(MEMBERS, json!({"proxies": {"most_held": 3}})).await;
    ok(hall.chair("open", json!({})).await);
    let (other, before) = (hall.gateway.another(|_| {}).await, hall.acts());
    let (gateways, path) = ([hall.gateway.address, other.address], format!("/meetings/{}/check-in", hall.id));
    // Every tenth member is scanned at both gateways.
    let scans = (0..MEMBERS).flat_map(|member| (0..=usize::from(member % 10 == 0)).map(move |scan| (member, (member + scan) % 2)));
    let scan = |(member, at): (usize, usize)| {
        hall.gateway.ask_at(gateways[at], reqwest::Method::POST, &path, Some(&hall.admin), Some(json!({"label": label(member)})))
    };
    let arrivals = stream::iter(scans).map(scan).buffer_unordered(200).map(ok).collect::<Vec<_>>();
    let grants = futures_util::future::join_all((1..=10).map(|member| hall.proxy(member, Some(0))));
    let (arrivals, grants) = tokio::join!(arrivals, grants);

    assert!(arrivals.iter().all(|member| member["status"] == "present"));
    let refused: Vec<_> = grants.into_iter().filter(|(status, _)| *status != 200).map(code).collect();
    assert_eq!(refused, ["proxy_cap"; 7]);
    assert!(hall.acts() - before < MEMBERS, "{} acts", hall.acts());
    other.stop().await;
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn claiming_a_vacant_key_does_not_keep_its_member_out() {
    let hall = Hall::meeting(2, json!({})).await;
    ok(hall.chair("open", json!({})).await);
    let ann = ok(hall.read("/me", &hall.enter(0).await).await)["pseudonym"].as_str().unwrap().parse().unwrap();
    let vacant = voting_core::crypto::PublicKey::vacant(hall.id.parse().unwrap(), &ann).to_string();
    ok(hall.gateway.post(&format!("/elections/{}/key", hall.id), Some(&hall.enter(1).await), json!({"key": vacant})).await);
    assert_eq!(hall.check_in(0).await["status"], "present");
    hall.member(0).await;
    hall.gateway.stop().await;
}
