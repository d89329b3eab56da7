//! Elections under an organisation's own rules, from the request to the account of the result.

use std::fmt::Write as _;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{AnnouncedOutcome, PlainVerdict, ResultAccount, RollSource, RulesDocument, TieEnding, full};
use voting_client::office::{Election, MemberImport};
use voting_client::{Choice, Draft, Office, Voter};
use voting_core::ballot::Selection;
use voting_core::count::bylaws::{Bylaws, Labelled};
use voting_core::ranking::Ranking;
use voting_gateway::Role;

use crate::organisers::someone;
use crate::support::{Gateway, PATIENCE, expect_status, key_of};

pub(crate) const HOUSES: [&str; 3] = ["Bishops", "Clergy", "Laity"];

/// Members 1 to 9, three in each house. Member 9 has twenty votes, and the others have one.
pub(crate) struct Synod {
    pub(crate) gateway: Gateway,
    pub(crate) admin: String,
    pub(crate) office: Office,
}

impl Synod {
    pub(crate) async fn start() -> Self {
        let (gateway, admin) = Gateway::with_admin().await;
        let office = gateway.office(&admin);
        let mut list = "Member no;Name;Votes;House\n".to_owned();
        for number in 1..=9 {
            writeln!(list, "{number};Member {number};{};{}", if number == 9 { 20 } else { 1 }, HOUSES[(number - 1) / 3]).unwrap();
        }
        office.members().import(&MemberImport::new(list).group_by(["House"])).await.unwrap();
        Self { gateway, admin, office }
    }

    pub(crate) async fn ask(&self, method: Method, path: &str, body: Value) -> (u16, Value) {
        self.gateway.ask(method, path, Some(&self.admin), Some(body).filter(|body| !body.is_null())).await
    }

    pub(crate) async fn ok(&self, method: Method, path: &str, body: Value) -> Value {
        self.gateway.ok(method, path, &self.admin, body).await
    }

    /// Creates a draft whose roll has all members.
    async fn draft(&self, new: Value) -> Election {
        let election = self.office.create(draft_of(new)).await.unwrap().with_patience(PATIENCE);
        election.fill_roll(&RollSource::members([])).await.unwrap();
        election
    }

    pub(crate) async fn open(&self, new: Value) -> Election {
        let election = self.draft(new).await;
        election.open().await.unwrap();
        election
    }

    pub(crate) async fn voter(&self, roll: &Election, member: u64) -> Voter {
        self.gateway.voter(roll, &member.to_string()).await
    }

    pub(crate) async fn certify(&self, roll: &Election, member: u64) {
        let (voter, key) = (self.voter(roll, member).await, json!({"key": key_of(member).public()}));
        let _: Value = voter.client().post(&format!("/elections/{}/key", roll.id()), &key).await.unwrap();
    }

    pub(crate) async fn cast(&self, id: &str, member: u64, selections: Vec<Selection>) {
        let (status, receipt) = self.gateway.vote(id, &key_of(member), 1, selections).await;
        assert!(status < 300, "{receipt}");
    }

    /// Withdraws the first option of the election at `path`, with a second organiser's agreement.
    pub(crate) async fn withdraw_first(&self, path: &str) {
        let path = format!("{path}/withdrawals");
        self.ok(Method::POST, &path, json!({"contest": 0, "option": 0, "reason": "Has left"})).await;
        let second = someone(&self.gateway, "second", Role::Admin).await;
        assert_eq!(self.gateway.post(&format!("{path}/1/agree"), Some(&second), json!({})).await.0, 200);
    }

    /// Casts the open ballots of members 1, 2 and so on.
    pub(crate) async fn vote(&self, election: &Election, ballots: impl IntoIterator<Item = Vec<Selection>>) {
        for (member, selections) in (1..).zip(ballots) {
            self.certify(election, member).await;
            self.cast(&election.id().to_string(), member, selections).await;
        }
    }

    async fn result(&self, id: &str) -> Value {
        self.ok(Method::GET, &format!("/elections/{id}/results?votes=100"), Value::Null).await
    }

    async fn accounts(&self, id: &str) -> Vec<ResultAccount> {
        serde_json::from_value(self.result(id).await["accounts"].take()).unwrap()
    }

    pub(crate) async fn close(&self, election: &Election) -> Vec<ResultAccount> {
        let id = election.id().to_string();
        self.ok(Method::POST, &format!("/elections/{id}/close?hold_revealing=true"), json!({})).await;
        self.accounts(&id).await
    }

    /// Checks that a client rebuilds the terms that the ledger has. The ballots must be open, so that there is no term for a key.
    async fn assert_rebuilds(&self, id: &str) -> full::Election {
        let shown: full::Election =
            serde_json::from_value(self.ok(Method::GET, &format!("/elections/{id}"), Value::Null).await).unwrap();
        let state = self.gateway.network.replica().state();
        assert_eq!(&shown.terms().unwrap(), state.election(id.parse().unwrap()).unwrap().terms());
        shown
    }
}

fn draft_of(new: Value) -> Draft {
    serde_json::from_value::<full::NewElection>(new).unwrap().into()
}

pub(crate) fn open_ballots(contests: &Value) -> Value {
    json!({"title": "Synod", "timing": "officer", "secrecy": "open", "results": "public", "contests": contests})
}

pub(crate) fn options(names: &[&str]) -> Value {
    names.iter().map(|name| json!({"name": name})).collect()
}

pub(crate) fn people() -> Value {
    options(&["Ada", "Bob", "Cyd"])
}

pub(crate) fn marks(cells: &[u16]) -> Selection {
    Selection::Marks(cells.to_vec())
}

pub(crate) fn one_from_acme() -> Value {
    let candidates = ["Ada", "Bob"].map(|name| json!({"name": name, "employer": "Acme"}));
    json!({"method": "approval", "seats": 2, "limits": [{"label": "employer", "at_most": 1}], "candidates": candidates})
}

/// A motion that needs a majority in each of these houses.
pub(crate) fn by_houses(houses: &[&str]) -> Value {
    let conditions: Value =
        houses.iter().map(|house| json!({"measure": "votes", "needs": "more than 1/2", "among": house})).collect();
    let groups: Value =
        houses.iter().map(|house| json!({"name": house, "groups": [{"column": "House", "value": house}]})).collect();
    json!({"title": "Canon 7", "motion": true, "by_head": true, "rules": {"conditions": conditions}, "groups": groups})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cap_changes_a_winner_of_a_secret_election_and_is_explained_only_with_the_figures() {
    let synod = Synod::start().await;
    let board = json!({"title": "Board", "by_head": true, "options": people(), "rules": one_from_acme()});
    let election = synod.open(json!({"title": "Synod", "timing": "officer", "secrecy": "secret", "contests": [board]})).await;
    for (member, second) in [(1, "Bob"), (2, "Bob"), (3, "Cyd")] {
        synod.voter(&election, member).await.cast([Choice::several(["Ada", second])]).await.unwrap();
    }
    let account = synod.close(&election).await.remove(0);
    assert_eq!((account.verdict, account.winner_names()), (PlainVerdict::Elected, vec!["Ada".to_owned(), "Cyd".to_owned()]));
    let bob = account.options.iter().find(|option| option.name == "Bob").unwrap();
    assert_eq!((bob.votes, bob.passed_over, bob.mark), (2, Some(true), None));
    assert!(account.explanations.iter().any(|sentence| sentence.contains("Bob")), "{:?}", account.explanations);

    let stranger = synod.gateway.client();
    let held = stranger.election_rules(election.id(), None).await.unwrap().remove(0);
    assert!(!held.rules.is_empty() && held.explanations.is_empty(), "three ballots are too few to publish: {held:?}");
    synod.ok(Method::POST, &format!("/elections/{}/publish-result", election.id()), json!({})).await;
    let german = stranger.election_rules(election.id(), Some("de")).await.unwrap().remove(0);
    assert_eq!(german.explanations.len(), account.explanations.len());
    assert_ne!(german.explanations, account.explanations);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_motion_is_lost_in_one_house_or_by_heads_although_most_votes_are_for_it() {
    let synod = Synod::start().await;
    let by_heads_too = json!({"conditions": [{"measure": "votes", "needs": "more than 1/2", "by": "heads"}]});
    let merger = json!({"title": "Merger", "motion": true, "majority": "simple", "rules": by_heads_too});
    let election = synod.open(open_ballots(&json!([by_houses(&HOUSES), merger]))).await;
    let shown = synod.assert_rebuilds(&election.id().to_string()).await;
    let groups: Vec<_> = shown.contests[0].groups.iter().map(|group| (group.name.as_str(), group.voters)).collect();
    assert_eq!(groups, HOUSES.map(|house| (house, 3)));

    let ballots = (1..=9).map(|member| vec![marks(&[u16::from(matches!(member, 4 | 5))]), marks(&[u16::from(member < 9)])]);
    synod.vote(&election, ballots).await;
    let accounts = synod.close(&election).await;
    assert_eq!(accounts.len(), 2, "further sums are no questions");
    let holding = |account: &ResultAccount| -> Vec<bool> {
        account.findings().unwrap().conditions.iter().map(|result| result.checks[0].holds).collect()
    };
    assert_eq!((accounts[0].verdict, accounts[0].options[0].votes), (PlainVerdict::Rejected, 7));
    assert_eq!(holding(&accounts[0]), [true, false, true]);
    assert_eq!((accounts[1].verdict, holding(&accounts[1])), (PlainVerdict::Rejected, vec![true, false]));
    assert_eq!(accounts[1].majority.unwrap().reached, Some(true), "20 of 28 votes");
    assert_eq!(accounts[1].announced().outcome, AnnouncedOutcome::Rejected);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ranking_has_a_quorum_and_is_counted_by_the_method_of_its_rules() {
    let synod = Synod::start().await;
    let a_third = json!({"method": "ers97", "conditions": [{"measure": "turnout", "needs": "more than 1/3"}]});
    let contests = json!([
        {"title": "Council", "options": people(), "rules": a_third},
        {"title": "Chair", "method": "schulze", "quorum_percent": 30, "options": people()},
    ]);
    let election = synod.open(open_ballots(&contests)).await;
    synod.vote(&election, [0, 0, 1].map(|first| vec![Selection::Ranking(Ranking::strict([first])); 2])).await;
    let accounts = synod.close(&election).await;
    let quorum =
        |account: &ResultAccount| account.quorum.map(|quorum| (quorum.percent, quorum.needed, quorum.cast, quorum.reached));
    assert_eq!((accounts[0].verdict, quorum(&accounts[0])), (PlainVerdict::NoQuorum, Some((0, 4, 3, false))));
    assert_eq!((json!(accounts[0].figure), &*accounts[0].options[0].deciding), (json!("first-preferences"), "2"));
    assert_eq!((accounts[1].verdict, quorum(&accounts[1])), (PlainVerdict::Elected, Some((30, 3, 3, true))));
    let result = synod.result(&election.id().to_string()).await;
    assert_eq!(result["contests"][0]["counted_by"]["name"], "ers97");
    assert_eq!(result["contests"][0]["decision"], "no_quorum");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_in_a_meeting_has_its_own_quorum_and_groups() {
    let synod = Synod::start().await;
    let meeting = synod.ok(Method::POST, "/meetings", json!({"title": "Synod", "secrecy": "open"})).await;
    let id = meeting["id"].as_str().unwrap();
    let post = async |route: &str, body: Value| synod.ask(Method::POST, &format!("/meetings/{id}/{route}"), body).await;
    let roll = synod.office.meeting(id.parse().unwrap()).roll();
    roll.fill_roll(&RollSource::members([])).await.unwrap();
    let mut motion = by_houses(&HOUSES[..1]);
    motion["quorum_percent"] = json!(50);
    let vote = expect_status(201, post("votes", json!({"contests": [motion], "when": "later"})).await);
    let vote = vote["id"].as_str().unwrap();
    for route in ["announce", "open"] {
        assert_eq!(post(route, json!({})).await.0, 200, "{route}");
    }
    let (_, late) = post("votes", json!({"contests": [by_houses(&HOUSES)], "when": "later"})).await;
    assert_eq!(late["field"], "contests[0].groups", "{late}");
    for member in 1..=3 {
        synod.certify(&roll, member).await;
        assert!(post("check-in", json!({"label": member.to_string()})).await.0 < 300);
    }
    assert_eq!(post(&format!("votes/{vote}/open"), json!({})).await.0, 200);
    synod.assert_rebuilds(vote).await;
    for member in 1..=3 {
        synod.cast(vote, member, vec![marks(&[0])]).await;
    }
    assert_eq!(post(&format!("votes/{vote}/close"), json!({})).await.0, 200);
    let account = synod.accounts(vote).await.remove(0);
    let quorum = account.quorum.unwrap();
    assert_eq!((account.verdict, quorum.needed, quorum.cast), (PlainVerdict::NoQuorum, 5, 3), "the absent count too");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn yes_and_no_are_shown_while_voting_and_can_leave_nobody_elected() {
    let synod = Synod::start().await;
    let rules =
        json!({"ballot": "yes-no", "conditions": [{"measure": "votes", "needs": "more than 1/2", "of": "for-and-against"}]});
    let election =
        synod.open(open_ballots(&json!([{"title": "Fellows", "options": options(&["Ada", "Bob"]), "rules": rules}]))).await;
    let id = election.id().to_string();
    synod.vote(&election, [vec![marks(&[0, 3])], vec![marks(&[2])]]).await;
    let figures = |account: &ResultAccount| -> Vec<_> {
        account.options.iter().map(|option| (option.votes, option.against, option.share.is_some())).collect()
    };
    let expected = [(1, Some(1), false), (0, Some(1), false)];
    assert_eq!(figures(&synod.accounts(&id).await[0]), expected);
    let votes = synod.result(&id).await["votes"].take();
    let marked: Value = votes.as_array().unwrap().iter().map(|vote| vote["candidate_id"].clone()).collect();
    assert_eq!(marked, json!(["0-0", "0-no:1", "0-no:0"]));

    let account = synod.close(&election).await.remove(0);
    assert_eq!(figures(&account), expected);
    assert_eq!((account.verdict, account.announced().outcome), (PlainVerdict::NobodyQualified, AnnouncedOutcome::Nobody));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lists_name_people_and_other_rules_fill_the_account() {
    let synod = Synod::start().await;
    let listed = [("Bob", "Red"), ("Ada", "Red"), ("Cyd", "Blue")].map(|(name, list)| json!({"name": name, "list": list}));
    let closed = json!({"method": "dhondt", "seats": 2, "lists": {}, "candidates": listed});
    let open = json!({"method": "dhondt", "ballot": "people", "lists": {"order": "votes"}, "candidates": listed});
    let born = [("Ada", "1980"), ("Bob", "1970")].map(|(name, born)| json!({"name": name, "born": born}));
    let eldest = json!({"ties": [{"lowest": "born"}, "lot"], "substitutes": 1, "candidates": born});
    let contests = json!([
        {"title": "Closed", "options": options(&["Red", "Blue"]), "rules": closed},
        {"title": "Open", "options": people(), "rules": open},
        {"title": "Chair", "method": "approval", "ties": "fail", "options": people(), "rules": eldest},
        {"title": "Wardens", "method": "approval", "seats": 5, "max": 5, "options": people()},
    ]);
    let election = synod.open(open_ballots(&contests)).await;
    synod.assert_rebuilds(&election.id().to_string()).await;
    synod.vote(&election, [vec![marks(&[0]), marks(&[0]), marks(&[0, 1]), marks(&[0, 1, 2])]]).await;
    let [closed, open, chair, wardens]: [ResultAccount; 4] = synod.close(&election).await.try_into().unwrap();

    assert_eq!(closed.winner_names(), ["Bob", "Ada"]);
    assert_eq!(closed.announced().winners.len(), 2);
    assert_eq!(open.winner_names(), ["Ada"]);
    assert_eq!((open.options[0].list.as_deref(), open.share_of), (Some("Red"), None));
    assert_eq!(chair.winner_names(), ["Bob"]);
    assert_eq!((chair.ties[0].ended_by, chair.options[1].substitute), (TieEnding::Rule, Some(1)));
    assert_eq!((wardens.winners().count(), wardens.unfilled_seats), (3, 2));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rules_that_cannot_work_are_refused_before_the_announcement_with_the_reason() {
    let synod = Synod::start().await;
    let cap = json!({"method": "approval", "limits": [{"label": "employer", "at_most": 1}]});
    let mut unchosen = by_houses(&HOUSES);
    unchosen["groups"] = Value::Null;
    for (contest, field, reason) in [
        (json!({"title": "Board", "options": people(), "rules": cap}), "contests[0].rules.limits[0]", "no candidate has the label"),
        (json!({"title": "Board", "options": people(), "rules": {"method": "lottery"}}), "contests[0].rules.method", "lottery"),
        (unchosen, "contests[0].groups", "`Bishops` has no members"),
    ] {
        let (status, problem) = synod.ask(Method::POST, "/elections", open_ballots(&json!([contest]))).await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(field)), "{problem}");
        assert!(problem["detail"].as_str().unwrap().contains(reason), "{problem}");
    }
    let waiting = json!({"title": "Board", "options": [], "nominated": true, "rules": cap});
    synod.ok(Method::POST, "/elections", open_ballots(&json!([waiting]))).await;

    let publish = async |id: String| synod.ask(Method::POST, &format!("/elections/{id}/publish"), json!({})).await.1;
    let mut motion = by_houses(&HOUSES[..1]);
    motion["groups"][0] = json!({"name": "Bishops", "except": ["9"]});
    let mut secret =
        json!({"title": "Synod", "timing": "officer", "contests": [motion], "sealing": voting_api::NewSealing::server_alone()});
    secret["sealing"]["min_ballots"] = json!(3);
    let draft = synod.draft(secret).await;
    let foretold = draft.check_announcement().await.unwrap().refusal.unwrap();
    let problem = publish(draft.id().to_string()).await;
    assert_eq!(problem["detail"], foretold.detail);
    assert_eq!(problem["code"], "audience_too_small");
    assert!(problem["detail"].as_str().unwrap().contains("only 1 voter is in none of its groups"), "{problem}");

    let motion = json!({"title": "Sale", "motion": true, "rules": {"conditions": [{"measure": "votes", "needs": 25}]}});
    let election = synod.office.create(draft_of(open_ballots(&json!([motion])))).await.unwrap();
    let owners = "email,weight\nann@example.com,12.5\n";
    expect_status(200, synod.gateway.post_csv(&format!("/elections/{}/voters", election.id()), &synod.admin, owners).await);
    assert_eq!(publish(election.id().to_string()).await["field"], "contests[0].rules.conditions[0].needs");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replacing_a_draft_neither_loses_nor_changes_its_rules_unasked() {
    let synod = Synod::start().await;
    let board = json!({"title": "Board", "options": people(), "rules": one_from_acme()});
    let mut new = open_ballots(&json!([by_houses(&HOUSES), board]));
    new["striking"] = json!(true);
    let election = synod.draft(new).await;
    let (id, path) = (election.id().to_string(), format!("/elections/{}", election.id()));
    let before = synod.assert_rebuilds(&id).await;
    assert_eq!(election.groups().await.unwrap().len(), 3);

    let read_back: Vec<full::NewContest> = before.contests.iter().map(Into::into).collect();
    assert_eq!(synod.ok(Method::PUT, &path, open_ballots(&json!(read_back))).await["context"], before.context);

    let released: Vec<voting_api::NewContest> = read_back.into_iter().map(Into::into).collect();
    let mut without = open_ballots(&json!(released));
    let (status, problem) = synod.ask(Method::PUT, &path, without.clone()).await;
    assert_eq!((status, &problem["field"]), (422, &json!("contests")), "{problem}");
    (without["contests"][0]["rules"], without["striking"]) = (json!({}), json!(false));
    let plain = synod.ok(Method::PUT, &path, without).await;
    assert_eq!([plain.get("striking"), plain["contests"][0].get("groups"), plain["contests"][1].get("rules")], [None; 3]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rules_are_read_back_and_saved_without_their_candidates() {
    let (gateway, admin) = Gateway::with_admin().await;
    let read = async |body: Value| gateway.post("/rules/reading", Some(&admin), body).await;
    let text = "method = 'ers97'\nseats = 2\nstv_limits = 'move-up'\nlimits = [{ label = 'employer', at_most = 1 }]";
    let mut request = json!({"text": text, "contest": {"title": "Board", "method": "plurality", "options": people()}});
    let (status, reading) = read(request.clone()).await;
    assert_eq!((status, &reading["problem"]["field"]), (200, &json!("limits[0]")), "{reading}");
    assert_eq!(reading["contest"], json!({"method": "wigm-stv", "seats": 2}));
    request["labels"] = json!(STANDARD.encode("Name;Employer\nAda;Acme\nBob;Acme\n"));
    let (_, reading) = read(request).await;
    assert_eq!((reading.get("problem"), &reading["document"]["candidates"][1]["name"]), (None, &json!("Bob")), "{reading}");
    assert!(reading["sentences"].to_string().to_lowercase().contains("employer"), "{reading}");
    assert_eq!(read(json!({"text": reading["text"]})).await.1["document"], reading["document"]);
    let (status, problem) = read(json!({"text": "seats = 'two'"})).await;
    assert_eq!((status, &problem["code"], &problem["field"]), (422, &json!("invalid_rules"), &json!("text")));

    let client = gateway.client().with_token(admin.clone());
    let mut bylaws = Bylaws::default();
    (bylaws.substitutes, bylaws.candidates) = (2, vec![Labelled::new("Ada").with("born", "1815")]);
    let saved = client.save_rules("Board 1/2", &bylaws).await.unwrap();
    assert_eq!(saved.document.to_value(), json!({"name": "Board 1/2", "substitutes": 2}));
    assert_eq!(client.saved_rules().await.unwrap(), [saved]);
    for number in 1..50 {
        client.save_rules(&number.to_string(), RulesDocument::default()).await.unwrap();
    }
    let (_, refused) = gateway.ask(Method::PUT, "/rules/more", Some(&admin), Some(json!({"document": {}}))).await;
    assert_eq!(refused["code"], "too_many_rules");
    client.delete_rules("Board 1/2").await.unwrap();
    assert_eq!(client.saved_rules().await.unwrap().len(), 49);
    gateway.stop().await;
}
