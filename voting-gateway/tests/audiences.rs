//! Questions that only some voters may answer.

use std::fmt::Write as _;
use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{AudienceSize, RollSource};
use voting_client::office::{Election, MemberImport, WaitsFor};
use voting_client::{Audience, Choice, Draft, Office, Question, Voter};
use voting_core::Canonical as _;
use voting_core::ballot::Selection;
use voting_core::election::{CountMethodId, Headcount, Phase};
use voting_core::entry::{Act, Entry};
use voting_core::seams::{Condition, KeyClass};
use voting_core::state::ElectionState;
use voting_gateway::Role;
use voting_gateway::backup::{self, Metadata, Options};

use crate::organisers::someone;
use crate::support::intercepted::never_settle;
use crate::support::{Gateway, PATIENCE, assert_refused, expect_status, key_of, roomy};

/// Members 1 to 12. The first four are in the youth section. Member 12 has twelve votes, and the others have one.
pub(crate) struct Club {
    pub(crate) gateway: Gateway,
    admin: String,
    office: Office,
}

impl Club {
    pub(crate) async fn start() -> Self {
        Self::at(Gateway::start().await).await
    }

    async fn at(gateway: Gateway) -> Self {
        let admin = gateway.login("admin").await;
        let office = gateway.office(&admin);
        let club = Self { gateway, admin, office };
        club.import(12, &[1, 2, 3, 4]).await;
        club
    }

    async fn import(&self, members: u64, youth: &[u64]) {
        let mut list = "Member no;Name;Votes;Section\n".to_owned();
        for number in 1..=members {
            let section = if youth.contains(&number) { "Youth" } else { "Seniors" };
            writeln!(list, "{number};Member {number};{};{section}", if number == 12 { 12 } else { 1 }).unwrap();
        }
        self.office.members().import(&MemberImport::new(list).group_by(["Section"])).await.unwrap();
    }

    /// Creates a draft whose roll has all members.
    pub(crate) async fn filled(&self, draft: Draft) -> Election {
        let election = self.office.create(draft).await.unwrap().with_patience(PATIENCE);
        election.fill_roll(&RollSource::members([])).await.unwrap();
        election
    }

    pub(crate) async fn voter(&self, election: &Election, number: u64) -> Voter {
        self.gateway.voter(election, &number.to_string()).await
    }

    /// Returns the indexes of the questions that a member is shown.
    async fn questions_of(&self, election: &Election, number: u64) -> Vec<usize> {
        let booth = self.voter(election, number).await.booth().await.unwrap();
        booth.questions().unwrap().into_iter().map(|(at, _)| at).collect()
    }

    pub(crate) fn state(&self, election: &Election) -> Arc<ElectionState> {
        self.gateway.election(election.id())
    }

    /// Returns the voters and the weight that the ledger states for each audience.
    fn sizes(&self, election: &Election) -> Vec<(u64, u64)> {
        self.state(election).audience_sizes().iter().map(|size| (size.voters, size.weight)).collect()
    }

    pub(crate) async fn result(&self, election: &Election) -> Value {
        expect_status(200, self.gateway.get(&format!("/elections/{}/results", election.id()), Some(&self.admin)).await)
    }
}

fn youth() -> Audience {
    Audience::group("Section", "Youth")
}

fn seat(title: &str) -> Question {
    Question::choose_one(title, ["Ada", "Bob"])
}

/// A question for everyone, one for the youth, and one for everyone except member 12.
fn meeting() -> Draft {
    let discharge = Question::motion("Discharge").audience(Audience::everyone().except(["12"]));
    Draft::new("Meeting")
        .open_ballots()
        .question(seat("Chair"))
        .question(seat("Youth seat").audience(youth()).quorum(50))
        .question(discharge)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn voters_answer_only_their_questions_and_each_has_its_own_turnout() {
    let club = Club::start().await;
    let election = club.filled(meeting()).await;
    let listed = election.audiences().await.unwrap();
    let sizes: Vec<_> =
        listed.iter().map(|audience| (audience.contest, audience.voters, audience.size, audience.exposes_others)).collect();
    assert_eq!(sizes, [(1, 4, AudienceSize::Small, Some(true)), (2, 11, AudienceSize::Fine, Some(true))]);
    election.open().await.unwrap();
    club.import(12, &[5, 6, 7, 8, 9]).await;

    for (member, questions) in [(1, vec![0, 1, 2]), (5, vec![0, 2]), (12, vec![0])] {
        assert_eq!(club.questions_of(&election, member).await, questions, "member {member}");
    }
    let (ada, carried) = (|| Choice::one("Ada"), || Choice::one("For"));
    assert!(club.voter(&election, 5).await.cast([ada(), ada(), carried()]).await.is_err());
    for (member, choices) in [(1, vec![ada(), ada(), carried()]), (2, vec![ada(), ada(), carried()]), (5, vec![ada(), carried()])] {
        club.voter(&election, member).await.cast(choices).await.unwrap();
    }
    club.voter(&election, 12).await.cast([Choice::one("Bob")]).await.unwrap();
    election.close().await.unwrap();

    let result = club.result(&election).await;
    let figures = |contest: usize| {
        let contest = &result["contests"][contest];
        json!([contest["audience"], contest["ballots"], contest["weight"], contest["roll"]["voters"], contest["decision"]])
    };
    assert_eq!(figures(0), json!([null, 4, 15, 12, "elected"]));
    assert_eq!(figures(1), json!(["Section: Youth", 2, 2, 4, "elected"]), "two of four meet the quorum");
    assert_eq!(figures(2), json!(["All voters, with exceptions", 3, 3, 11, "elected"]));
    election.result().await.unwrap();
    assert_eq!(club.questions_of(&election, 1).await, [0, 1, 2], "the roll still knows");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_voter_without_any_question_gets_no_receipt() {
    let club = Club::start().await;
    let election = club.filled(Draft::new("Youth").question(seat("Youth seat").audience(youth()))).await;
    election.open().await.unwrap();
    for choices in [vec![], vec![Choice::one("Ada")]] {
        let refusal = club.voter(&election, 12).await.cast(choices).await.unwrap_err();
        assert!(refusal.to_string().ends_with("each question is for a group that you are not in"), "{refusal}");
    }
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_authorities_refuse_a_hand_made_ballot_for_another_groups_question() {
    let club = Club::start().await;
    let election = club.filled(meeting()).await;
    election.open().await.unwrap();
    let (id, key) = (election.id().to_string(), key_of(5));
    let senior = club.voter(&election, 5).await;
    let _: Value = senior.client().post(&format!("/elections/{id}/key"), &json!({"key": key.public()})).await.unwrap();
    let path = format!("/elections/{id}/entitlement");
    assert_eq!(club.gateway.get(&path, None).await.0, 401);
    assert_eq!(club.gateway.get(&path, Some(&club.admin)).await.1["code"], "not_on_roll");
    let (_, entitlement) = club.gateway.get(&format!("{path}?key={}", key.public()), None).await;
    assert_eq!(entitlement, json!({"weight": 1, "contests": [true, false, true], "on_paper": false}));

    let (mark, absent) = (|| Selection::Marks(vec![0]), Selection::absent);
    for (selections, code) in [(vec![mark(), mark(), mark()], "not_entitled"), (vec![mark(), absent(), absent()], "unanswered")] {
        let ballot = club.gateway.ballot(&id, &key, 1, selections).await;
        assert_eq!(club.gateway.cast(&id, &ballot).await.1["code"], code);
        assert_eq!(club.gateway.refusal_by_authorities(&Entry::Cast(ballot)).await.as_deref(), Some(code));
    }
    assert_eq!(club.gateway.counts(&id), (0, 0, 1));
    let own = club.gateway.ballot(&id, &key, 1, vec![mark(), absent(), mark()]).await;
    assert_eq!(club.gateway.refusal_by_authorities(&Entry::Cast(own)).await, None);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sealed_and_mixed_questions_have_their_own_audiences_weights_and_warnings() {
    let club = Club::start().await;
    let ranked = Question::new("Youth chair", CountMethodId::InstantRunoff, ["Ada", "Bob"]).audience(youth()).by_head();
    let three = seat("Boat").audience(youth().except(["1"]));
    let mut new = json!({"title": "Meeting", "timing": "officer", "sealing": voting_api::NewSealing::server_alone()});
    new["sealing"]["min_ballots"] = json!(3);
    let draft = Draft::from(serde_json::from_value::<voting_api::NewElection>(new).unwrap());
    let election =
        club.filled(draft.question(seat("By head").by_head()).question(ranked).question(three).question(seat("By shares"))).await;
    assert_eq!(election.open().await.unwrap().notes.weights_may_reveal, Some(true));
    for member in (1..=12).filter(|member| *member != 4) {
        let name = if member % 2 == 0 { "Bob" } else { "Ada" };
        let own =
            [(true, Choice::one(name)), (member <= 4, Choice::ranked([name])), ((2..=4).contains(&member), Choice::one(name))];
        let choices = own.into_iter().filter(|(is_own, _)| *is_own).map(|(_, choice)| choice);
        club.voter(&election, member).await.cast(choices.chain([Choice::one(name)])).await.unwrap();
    }

    let progress = election.close().await.unwrap();
    assert_eq!((progress.shown.election.phase, progress.waits_for), (Phase::Tallied, Some(WaitsFor::Review)));
    let (_, shown) = club.gateway.get(&format!("/elections/{}", election.id()), Some(&club.admin)).await;
    assert_eq!(shown["discloses"], json!({"few": 3, "few_in": [1], "alike": [], "weights": [3]}));
    let result = club.result(&election).await;
    let figures = |contest: usize| {
        let contest = &result["contests"][contest];
        json!([contest["ballots"], contest["withheld"], contest["options"][0]["votes"], contest["options"][0]["elected"]])
    };
    assert_eq!(
        json!([0, 1, 2, 3].map(figures)),
        json!([[11, null, 6, true], [3, null, 2, true], [2, true, 0, false], [11, null, 16, true]])
    );
    election.result().await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn weights_that_count_nowhere_cause_no_warning() {
    let club = Club::start().await;
    let election =
        club.filled(Draft::new("Meeting").question(seat("Chair").by_head()).question(seat("Boat").audience(youth()))).await;
    assert_eq!(election.open().await.unwrap().notes.weights_may_reveal, None);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unknown_groups_and_people_and_empty_audiences_are_errors() {
    let club = Club::start().await;
    let only = |audience: Audience| Draft::new("Meeting").open_ballots().question(seat("Seat").audience(audience));
    assert_refused(club.office.create(only(Audience::group("Section", "Yuoth"))).await, "unknown_group", "`Youth`");

    let election = club.filled(only(youth().except(["99"]))).await;
    assert!(election.audiences().await.unwrap()[0].problem.as_ref().unwrap().contains("`99`"));
    assert!(crate::support::foretold_refusal(&election).await.has_code("exception_not_on_roll"));
    let except = async |labels: &[&str]| {
        let audience = json!({"groups": [{"column": "Section", "value": "Youth"}], "except": labels});
        let new =
            json!({"title": "Meeting", "secrecy": "open", "contests": [{"title": "Amend", "motion": true, "audience": audience}]});
        club.gateway.ask(Method::PUT, &format!("/elections/{}", election.id()), Some(&club.admin), Some(new)).await.1
    };
    assert_eq!(except(&["98"]).await["code"], "exception_not_on_roll");
    assert_eq!(except(&["1", "2", "3", "4"]).await["contests"][0]["audience"]["voters"], 0);
    assert_eq!(election.audiences().await.unwrap()[0].size, AudienceSize::TooSmall);
    assert!(crate::support::foretold_refusal(&election).await.has_code("audience_too_small"));
    assert_eq!(except(&["1"]).await["contests"][0]["audience"]["voters"], 3);

    club.import(12, &[]).await;
    assert!(election.audiences().await.unwrap()[0].problem.is_some());
    assert!(crate::support::foretold_refusal(&election).await.has_code("unknown_group"));
    club.import(12, &[1, 2, 12]).await;
    election.publish().await.unwrap();
    assert_eq!(club.sizes(&election), [(2, 13)], "publication takes the list as it is then");
    assert_eq!(except(&["2"]).await["code"], "wrong_phase");
    assert_eq!(election.audiences().await.unwrap()[0].except, ["1"]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_ledgers_sizes_follow_every_change_of_the_roll() {
    let club = Club::start().await;
    let olga = club.gateway.office(someone(&club.gateway, "olga", Role::Organiser).await);
    let election = olga.create(meeting().question(seat("Deputy").audience(Audience::group("section", "YOUTH")))).await.unwrap();
    election.fill_roll(&RollSource::members([])).await.unwrap();
    assert_eq!(club.sizes(&election), [(4, 4), (11, 11)], "the same selection is one audience");
    election.remove_voters(["4", "5"]).await.unwrap();
    assert_eq!(club.sizes(&election), [(3, 3), (9, 9)]);
    let path = format!("/elections/{}/voters/1", election.id());
    let (status, answer) = club.gateway.ask(Method::PUT, &path, Some(&club.admin), Some(json!({"weight": 7}))).await;
    assert_eq!((status, club.sizes(&election)), (200, vec![(3, 9), (9, 15)]), "{answer}");

    election.open().await.unwrap();
    club.import(14, &[5, 6, 13]).await;
    election.request_late_voters("Member no;Name\n13;Member 13\n14;Member 14\n", "Joined in May").await.unwrap();
    club.office.election(election.id()).agree_to_late_voters(1).await.unwrap();
    assert_eq!(club.sizes(&election), [(4, 10), (11, 17)]);
    assert_eq!((club.questions_of(&election, 6).await, club.questions_of(&election, 14).await), (vec![0, 2], vec![0, 2]));
    club.voter(&election, 13).await.cast(["Ada", "Ada", "For", "Ada"].map(Choice::one)).await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_voter_gets_a_key_even_if_a_crash_has_left_the_sizes_behind() {
    let club = Club::at(Gateway::with(roomy(), never_settle).await).await;
    let election = club.filled(meeting()).await;
    election.publish().await.unwrap();
    club.gateway.act(election.id(), Act::CountAudiences { sizes: vec![Headcount { voters: 1, weight: 1 }; 2] }).await;
    election.open().await.unwrap();
    club.gateway.act(election.id(), Act::ExtendRoll { voters: 10, weight: 10, reason: "Forgotten".to_owned() }).await;
    for member in [1, 2] {
        club.voter(&election, member).await.cast(["Ada", "Ada", "For"].map(Choice::one)).await.unwrap();
    }
    assert_eq!(club.sizes(&election), [(4, 4), (11, 11)]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_registered_key_keeps_its_questions() {
    let club = Club::start().await;
    let election = club.office.create(meeting()).await.unwrap();
    let keys = [1, 5, 12].map(|number| (number.to_string(), key_of(number).public()));
    election.register_keys(&keys, |_| {}).await.unwrap();
    club.import(12, &[5, 12]).await;
    election.enrol(["guest@example.org"]).await.unwrap();
    assert_eq!(club.sizes(&election), [(1, 1), (3, 3)]);
    let new = json!({"title": "Meeting", "secrecy": "open", "candidates": ["Ada", "Bob"]});
    let (_, refused) = club.gateway.ask(Method::PUT, &format!("/elections/{}", election.id()), Some(&club.admin), Some(new)).await;
    assert_eq!(refused["code"], "wrong_phase");

    election.freeze_roll().await.unwrap();
    election.open().await.unwrap();
    assert_eq!(club.sizes(&election), [(1, 1), (2, 2)]);
    for (number, names) in [(1, &["Ada", "Ada", "For"][..]), (5, &["Ada", "For"]), (12, &["Ada"])] {
        let voter = club.gateway.client().with_key(election.id(), key_of(number)).await;
        voter.cast(names.iter().copied().map(Choice::one)).await.unwrap();
    }
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_has_the_audiences() {
    let club = Club::start().await;
    let election = club.filled(meeting()).await;
    let (backend, folder) = (club.gateway.state.backend(), tempfile::tempdir().unwrap());
    let (store, file, genesis) = (backend.store.as_ref(), folder.path().join("backup"), backend.genesis.digest());
    let metadata = Metadata { network: backend.genesis.network.clone(), genesis, created_at: backend.clock.now(), height: None };
    backup::create(store, &metadata, [], &file, false).await.unwrap();

    for (key, _) in store.list("audiences", KeyClass::Account, "", None, 10).await.unwrap() {
        store.delete(key, Condition::Any).await.unwrap();
    }
    assert!(election.publish().await.unwrap_err().has_code("invalid_definition"), "nobody must get a question by default");
    backup::restore(store, &file, genesis, Options { overwrite: false, dry_run: false }).await.unwrap();
    election.publish().await.unwrap();
    assert_eq!(election.audiences().await.unwrap()[1].except, ["12"]);
    club.gateway.stop().await;
}
