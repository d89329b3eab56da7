//! Members nominate candidates and motions, and the office admits them.

mod people;

use std::fmt::Write as _;
use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, from_value, json};
use voting_api::{
    NewNomination, NewPractice, NominationDecision, NominationStatus, NominationSupport, NominationWords, NomineeConsent,
    RollSource, VoterFacts,
};
use voting_client::office::{Election, MemberImport};
use voting_client::{Choice, Client, Draft, Nominations, Office, Question};
use voting_core::count::bylaws::{Bylaws, Limit};
use voting_core::seams::{Clock as _, KeyClass, ManualClock};
use voting_core::testing::key;
use voting_gateway::Backend;

use crate::derived::names;
use crate::support::backup::{Backup, lose};
use crate::support::mailing::until;
use crate::support::{Gateway, PATIENCE};

const DEADLINE: &str = "2098-01-01T00:00:00Z";
const PAST_THE_DEADLINE: Duration = Duration::from_secs(2);
/// Members 1 to 8. Ben and Cem have one employer, and Hal has no email address.
const NAMES: [&str; 8] = ["Ada", "Ben", "Cem", "Dee", "Eli", "Fay", "Gus", "Hal"];

struct Club {
    gateway: Gateway,
    admin: String,
    office: Office,
}

impl Club {
    async fn start() -> Self {
        Self::start_with(|_| {}).await
    }

    async fn start_with(change: impl FnOnce(&mut Backend)) -> Self {
        let gateway = Gateway::with_outbox(change).await;
        let admin = gateway.login("admin").await;
        let office = gateway.office(&admin);
        let mut list = "Member no;Name;Email;Employer\n".to_owned();
        for (number, name) in (1..).zip(NAMES) {
            let email = if name == "Hal" { String::new() } else { format!("{}@example.org", name.to_lowercase()) };
            writeln!(list, "{number};{name} Lee;{email};{}", if name == "Cem" { "Ben" } else { name }).unwrap();
        }
        office.members().import(&MemberImport::new(list).group_by(["Employer"])).await.unwrap();
        Self { gateway, admin, office }
    }

    /// Creates a draft that waits for a chair, with all members on its roll, and calls for nominations.
    async fn call(&self, draft: Draft, rules: Value) -> Election {
        let chair = Question::choose_one("Chair", Vec::<String>::new()).nominated();
        let election = self.office.create(draft.question(chair).open_ballots()).await.unwrap().with_patience(PATIENCE);
        election.fill_roll(&RollSource::members([])).await.unwrap();
        election.nominations().call(&from_value(json!({"deadline": DEADLINE, "rules": rules})).unwrap()).await.unwrap();
        election
    }

    async fn member(&self, election: &Election, name: &str) -> Nominations {
        self.gateway.client().nominations_by_link(&link_of(election, name).await).await.unwrap()
    }

    async fn stand(&self, election: &Election, name: &str) -> u32 {
        self.member(election, name).await.propose(&NewNomination::for_post(1)).await.unwrap().number
    }

    async fn ask(&self, method: Method, path: &str, body: Option<Value>) -> Value {
        self.gateway.ok(method, path, &self.admin, body.unwrap_or_default()).await
    }

    async fn get(&self, path: &str) -> Value {
        self.ask(Method::GET, path, None).await
    }

    /// Waits until somebody has had the call this many times.
    async fn calls_to(&self, to: &str, times: usize) {
        let calls = async || {
            let outbox = self.get("/outbox").await;
            let is_call = |mail: &&Value| mail["to"] == to && mail["subject"].as_str().unwrap().contains("nominations");
            (outbox["mails"].as_array().unwrap().iter().filter(is_call).count() == times).then_some(())
        };
        until("the call comes again", calls).await;
    }

    /// Waits for a mail, and returns its text.
    async fn mail(&self, to: &str, subject: &str) -> String {
        self.gateway.mail_to(&self.admin, to, subject).await
    }
}

async fn link_of(election: &Election, name: &str) -> String {
    election.invitations().await.unwrap().into_iter().find(|invitation| invitation.name.starts_with(name)).unwrap().link
}

fn named(name: &str) -> VoterFacts {
    VoterFacts { name: Some(name.to_owned()), ..VoterFacts::default() }
}

fn link_in(mail: &str) -> &str {
    mail.split_whitespace().find(|word| word.contains("/nominations#")).unwrap_or_else(|| panic!("{mail}"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_nominate_with_the_link_that_they_then_vote_with() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 2, "supporters_differ_in": "Employer"})).await;
    let (office, path) = (election.nominations(), format!("/elections/{}", election.id()));
    office.mail().await.unwrap();
    let mailing = office.show().await.unwrap().mailing.unwrap();
    let counts = club.get(&format!("{path}/mailings/{mailing}")).await["mailing"]["counts"].clone();
    assert_eq!(counts["sent"].as_u64().unwrap() + counts["waiting"].as_u64().unwrap(), 7, "Hal has no address: {counts}");
    let call = club.mail("ben@example.org", "call for nominations").await;
    assert!(call.contains("Chair (1 seat)") && call.contains("or stand yourself"), "{call}");
    let letters = office.letters().await.unwrap();
    assert!(letters.len() == 1 && letters[0].name == "Hal Lee" && letters[0].text.contains(&letters[0].code), "{letters:?}");
    let log = crate::organisers::audit_log(&club.gateway).await;
    assert!(log.iter().any(|line| line["what"] == format!("GET {path}/nominations/letters")), "the letters have links: {log:?}");
    assert!(log.iter().any(|line| line["what"].as_str().unwrap().starts_with("GET /outbox/")), "so has the call: {log:?}");

    let ben = club.gateway.client().nominations_by_link(link_in(&call)).await.unwrap();
    let session = json!({"code": link_in(&call).rsplit('#').next(), "election_id": election.id().to_string()});
    let session = club.gateway.post("/auth/link", None, session).await.1;
    assert_eq!(club.gateway.get(&path, Some(session["access_token"].as_str().unwrap())).await.0, 404, "the draft stays hidden");
    assert!(ben.find_members("example.org").await.unwrap().members.is_empty(), "it searches names only");
    let found = ben.find_members("ada").await.unwrap().members;
    let new = from_value(json!({"post": 1, "member": found[0].id})).unwrap();
    assert_eq!(ben.propose(&new).await.unwrap().status, NominationStatus::Proposed);
    let cem = club.member(&election, "Cem").await;
    assert!(cem.show().await.unwrap().nominations.is_empty(), "Ada has not agreed");

    let request = club.mail("ada@example.org", "will you stand?").await;
    let ada = club.gateway.client().nominations_by_link(link_in(&request)).await.unwrap();
    ada.answer(1, &NomineeConsent::new(true)).await.unwrap();
    ada.reword(1, &from_value(json!({"text": "I will listen."})).unwrap()).await.unwrap();
    assert!(ada.set_photo(1, b"no picture".to_vec()).await.is_err());
    let picture = include_bytes!("photos/grey.jpg").to_vec();
    assert!(cem.set_photo(1, picture.clone()).await.unwrap_err().has_code("nomination_not_allowed"));
    let photo = ada.set_photo(1, picture).await.unwrap().photo.unwrap();
    let seen = cem.support(1, &NominationSupport::new(true)).await.unwrap();
    assert_eq!((seen.support, seen.supporters, seen.proposer), (1, None, None), "Ben has the same employer");
    assert!(cem.decide(1, &NominationDecision::admit()).await.is_err());
    assert!(office.decide(1, &NominationDecision::admit()).await.unwrap_err().has_code("nomination_incomplete"));
    let on_paper = from_value(json!({"given": true, "label": letters[0].label})).unwrap();
    assert_eq!(office.support(1, &on_paper).await.unwrap().status, NominationStatus::Ready);
    office.decide(1, &NominationDecision::admit()).await.unwrap();
    assert!(club.mail("ada@example.org", "you are on the ballot").await.contains("Chair"));
    assert!(club.mail("ben@example.org", "has been admitted").await.contains("Ada Lee"));
    let dee = club.stand(&election, "Dee").await;
    office.decide(dee, &NominationDecision::refuse("A member for less than a year")).await.unwrap();
    assert!(club.mail("dee@example.org", "not been admitted").await.contains("A member for less than a year"));

    let draft = club.get(&path).await;
    assert_eq!(names(&draft["contests"][0]), ["Ada Lee"]);
    assert!(draft.to_string().contains(&photo) && !draft.to_string().contains("place kept"), "{draft}");
    assert!(crate::support::foretold_refusal(&election).await.has_code("nominations_open"));
    assert!(office.close().await.unwrap_err().has_code("nominations_open"));
    let hash = office.close_early().await.unwrap().record_hash.unwrap();
    assert!(cem.support(1, &NominationSupport::new(false)).await.unwrap_err().has_code("nominations_over"));
    assert!(cem.record().await.is_err());

    election.publish_now().await.unwrap();
    assert_eq!(club.get(&path).await["nominations_hash"], hash);
    let mut record = office.record().await.unwrap();
    assert!(office.is_record(&record).await.unwrap());
    record.entries.pop();
    assert!(!office.is_record(&record).await.unwrap());
    club.ask(Method::POST, &format!("{path}/open"), Some(json!({}))).await;
    club.gateway.client().with_link(link_in(&call)).await.unwrap().cast([Choice::one("Ada Lee")]).await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_who_has_lost_the_call_gets_it_again() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    assert!(election.mail_link("2").await.unwrap_err().has_code("wrong_phase"), "nobody has been mailed yet");
    election.nominations().mail().await.unwrap();
    election.mail_link("2").await.unwrap();
    club.gateway.client().request_links("ben@example.org").await.unwrap();
    let resend = format!("/elections/{}/links/resend", election.id());
    assert_eq!(club.gateway.post(&resend, None, json!({"email": "ben@example.org"})).await.0, 404, "a draft stays hidden");
    club.calls_to("ben@example.org", 4).await;

    let mailing = election.nominations().show().await.unwrap().mailing.unwrap();
    let progress = format!("/elections/{}/mailings/{mailing}", election.id());
    until("the end of the mailing", async || club.get(&progress).await.to_string().contains(r#""state":"done""#).then_some(()))
        .await;
    election.nominations().call_off().await.unwrap();
    assert!(club.get(&progress).await.to_string().contains(r#""state":"done""#), "everybody has had it");
    assert!(election.mail_link("2").await.unwrap_err().has_code("wrong_phase"), "the call is untrue now, and its link is dead");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_supporter_who_has_left_the_roll_does_not_count() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 1})).await;
    let (office, number) = (election.nominations(), club.stand(&election, "Ada").await);
    let supported = club.member(&election, "Ben").await.support(number, &NominationSupport::new(true)).await.unwrap();
    assert_eq!(supported.status, NominationStatus::Ready);
    election.remove_voters(["2"]).await.unwrap();
    assert_eq!(office.show().await.unwrap().nominations[0].support, 0);
    assert!(office.decide(number, &NominationDecision::admit()).await.unwrap_err().has_code("nomination_incomplete"));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_office_is_warned_of_a_nominee_who_leaves_the_roll_after_the_close() {
    let club = Club::start().await;
    for (rules, nominees, warnings) in [
        (json!({}), &["Ada", "Ben"][..], 1),
        (json!({"too_few": "elect"}), &["Ada"][..], 1),
        (json!({"outsiders": true}), &["Ada", "Ben"][..], 0),
    ] {
        let election = club.call(Draft::new("Board").question(Question::motion("Dues")), rules.clone()).await;
        for name in nominees {
            let number = club.stand(&election, name).await;
            election.nominations().decide(number, &NominationDecision::admit()).await.unwrap();
        }
        election.nominations().close_early().await.unwrap();
        election.remove_voters(["3"]).await.unwrap();
        assert!(election.show().await.unwrap().election.full.differences.is_empty(), "Cem does not stand");

        election.remove_voters(["1"]).await.unwrap();
        let told = election.show().await.unwrap().election.full.differences;
        assert_eq!(told.len(), warnings, "{rules}: {told:?}");
        assert!(told.iter().all(|one| one.message.starts_with("“Chair”: Ada Lee was nominated, but is no longer on the roll")));
    }
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_nomination_does_not_pass_on_with_a_member_number() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    let proposal = from_value(json!({"post": 1, "label": "2", "proposer": "1"})).unwrap();
    let number = election.nominations().propose(&proposal).await.unwrap().number;
    let rename = async |name: &str| election.correct_voter("2", &named(name)).await.unwrap();
    let consent = NomineeConsent::new(true);

    rename("Tom Lee").await;
    assert!(club.member(&election, "Tom").await.answer(number, &consent).await.is_err());
    let refusal = election.nominations().decide(number, &NominationDecision::admit()).await.unwrap_err();
    assert!(refusal.to_string().contains("Ben Lee is no longer on the roll"), "{refusal}");
    club.stand(&election, "Tom").await;

    rename("Benn Lee").await;
    club.member(&election, "Benn").await.answer(number, &consent).await.unwrap();
    election.nominations().decide(number, &NominationDecision::admit()).await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test]
async fn somebody_who_takes_over_a_member_number_can_give_their_own_support() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 2})).await;
    let number = club.stand(&election, "Ada").await;
    club.member(&election, "Ben").await.support(number, &NominationSupport::new(true)).await.unwrap();
    election.correct_voter("2", &named("Tom Lee")).await.unwrap();

    let tom = club.member(&election, "Tom").await;
    let seen = tom.show().await.unwrap().nominations.remove(0);
    assert_eq!(seen.support, 0);
    assert!(seen.mine.may_support, "{seen:?}");
    assert_eq!(tom.support(number, &NominationSupport::new(true)).await.unwrap().support, 1);
    club.gateway.stop().await;
}

#[tokio::test]
async fn a_nominee_who_has_left_the_group_that_may_stand_is_not_admitted() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"may_stand": [{"column": "Employer", "value": "Ben"}]})).await;
    let number = club.stand(&election, "Cem").await;
    let list = "Member no;Name;Email;Employer\n2;Ben Lee;ben@example.org;Ben\n3;Cem Lee;cem@example.org;Acme\n";
    club.office.members().import(&MemberImport::new(list).group_by(["Employer"])).await.unwrap();
    let refusal = election.nominations().decide(number, &NominationDecision::admit()).await.unwrap_err();
    assert!(refusal.to_string().contains("Cem Lee is no longer in a group that may stand"), "{refusal}");
    club.gateway.stop().await;
}

/// Calls for motions that need a seconder, until a moment that the returned clock passes with [`PAST_THE_DEADLINE`].
async fn motions_with_a_clock() -> (Club, Election, Arc<ManualClock>) {
    let mut clock = Arc::<ManualClock>::default();
    let club = Club::start_with(|backend| {
        clock = Arc::new(ManualClock::new(backend.clock.now()));
        backend.clock = Arc::clone(&clock) as _;
    })
    .await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    let deadline = clock.now().saturating_add(Duration::from_secs(1)).to_string();
    let call = json!({"deadline": deadline, "motions": true, "rules": {"supporters": 2}});
    election.nominations().call(&from_value(call).unwrap()).await.unwrap();
    (club, election, clock)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rewording_is_told_to_the_supporters_and_refused_once_they_cannot_return() {
    let (club, election, clock) = motions_with_a_clock().await;
    let office = election.nominations();
    let ada = club.member(&election, "Ada").await;
    let ben = club.member(&election, "Ben").await;
    let words = |text: &str| from_value::<NominationWords>(json!({"text": text})).unwrap();
    ada.propose(&NewNomination::motion("Dues", "They rise to 60")).await.unwrap();
    ben.support(1, &NominationSupport::new(true)).await.unwrap();
    assert_eq!(ada.reword(1, &words("They rise to 70")).await.unwrap().support, 1);
    let mail = club.mail("ben@example.org", "your support no longer counts").await;
    assert!(mail.contains("The motion “Dues”") && mail.contains("support it again by"), "{mail}");
    assert!(!club.get("/outbox").await.to_string().contains("ada@example.org"), "her own support still counts");
    ben.support(1, &NominationSupport::new(true)).await.unwrap();
    let refused = club.member(&election, "Cem").await.propose(&NewNomination::motion("Flag", "We fly one")).await.unwrap().number;
    office.decide(refused, &NominationDecision::refuse("Out of order")).await.unwrap();
    office.reword(refused, &words("We fly one.")).await.unwrap();

    clock.advance(PAST_THE_DEADLINE);
    assert!(office.reword(1, &words("They rise to 70.")).await.unwrap_err().has_code("support_would_be_lost"));
    assert_eq!(office.show().await.unwrap().nominations[0].support, 2);
    let on_paper = json!({"name": "Boat", "text": "We buy one", "proposer": "4"});
    let on_paper = office.propose(&from_value(on_paper).unwrap()).await.unwrap().number;
    assert_eq!(office.reword(on_paper, &words("We buy one.")).await.unwrap().support, 0, "paper can be recorded again");

    let mut call = office.show().await.unwrap().call;
    call.support_deadline = Some(DEADLINE.to_owned());
    office.call(&call).await.unwrap();
    assert_eq!(office.reword(1, &words("They rise to 70.")).await.unwrap().support, 0);
    club.mail("ada@example.org", "your support no longer counts").await;
    // Mails leave in order, so one about the refused motion would be there by now.
    let outbox = club.get("/outbox").await;
    let asks_cem = |mail: &Value| mail["to"] == "cem@example.org" && mail["subject"].as_str().unwrap().contains("your support");
    assert!(!outbox["mails"].as_array().unwrap().iter().any(asks_cem), "nobody can support a refused motion again");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_request_whose_answer_was_lost_can_be_repeated_even_after_the_deadline() {
    let (club, election, clock) = motions_with_a_clock().await;
    let ada = club.member(&election, "Ada").await;
    let ben = club.member(&election, "Ben").await;
    let motion = NewNomination::motion("Dues", "They rise.");
    let cem = ada.find_members("cem").await.unwrap().members.remove(0);
    let candidate: NewNomination = from_value(json!({"post": 1, "member": cem.id})).unwrap();
    let given = NominationSupport::new(true);
    let send_all = async || {
        assert_eq!(ada.propose(&motion).await.unwrap().number, 1);
        assert_eq!(ada.propose(&candidate).await.unwrap().number, 2);
        assert_eq!(ben.support(1, &given).await.unwrap().support, 2);
    };
    send_all().await;
    send_all().await;
    assert!(ben.propose(&motion).await.unwrap_err().has_code("already_nominated"));
    assert!(ada.propose(&NewNomination::motion("Dues", "They fall.")).await.unwrap_err().has_code("already_nominated"));

    clock.advance(PAST_THE_DEADLINE);
    send_all().await;
    assert!(ada.propose(&NewNomination::motion("Boat", "We buy one.")).await.unwrap_err().has_code("nominations_over"));
    assert!(ben.support(1, &NominationSupport::new(false)).await.unwrap_err().has_code("nominations_over"));

    // Mails leave in order, so a second request to Cem would be there before this one.
    clock.advance(Duration::from_secs(1));
    election.nominations().decide(1, &NominationDecision::refuse("Out of order")).await.unwrap();
    club.mail("ada@example.org", "not been admitted").await;
    let outbox = club.get("/outbox").await;
    assert_eq!(outbox["mails"].as_array().unwrap().iter().filter(|mail| mail["to"] == "cem@example.org").count(), 1);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_question_without_candidates_cannot_be_announced() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    election.nominations().call_off().await.unwrap();
    assert!(election.nominations().show().await.unwrap_err().has_code("no_nominations"));
    assert!(crate::support::foretold_refusal(&election).await.has_code("nominations_open"));
    let draft = club.get(&format!("/elections/{}", election.id())).await;
    assert!(names(&draft["contests"][0]).is_empty() && draft["contests"][0]["nominated"] == true, "{draft}");

    // A key ceremony would fix the ballot just the same.
    let guarded = Draft::new("Board").question(Question::choose_one("Chair", ["Zoe"]).nominated());
    let guarded = club.office.create(guarded.trustee("Tess", key(1).public()).trustee("Theo", key(2).public())).await.unwrap();
    guarded.fill_roll(&RollSource::members([])).await.unwrap();
    let path = format!("/elections/{}", guarded.id());
    let begin = async || club.gateway.post(&format!("{path}/publish"), Some(&club.admin), json!({})).await.1;
    assert_eq!(begin().await["code"], "nominations_open", "before the call");
    guarded.nominations().call(&from_value(json!({"deadline": DEADLINE})).unwrap()).await.unwrap();
    assert_eq!(begin().await["code"], "nominations_open");
    assert_eq!(club.get(&path).await["phase"], "draft");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn translations_stay_with_their_options_while_the_ballot_fills() {
    let club = Club::start().await;
    let chair = json!({"title": "Chair", "method": "plurality", "options": [{"name": "Zoe"}], "nominated": true});
    let french = json!({"language": "fr", "title": "Bureau", "contests": [{"title": "Présidence", "options": [{"name": "Zoé"}]}]});
    let new = json!({"title": "Board", "contests": [chair], "languages": {"original": "en", "translations": [french]}});
    let id = club.ask(Method::POST, "/elections", Some(new)).await["id"].as_str().unwrap().to_owned();
    let (election, path) = (club.office.election(id.parse().unwrap()), format!("/elections/{id}"));
    let office = election.nominations();
    election.fill_roll(&RollSource::members([])).await.unwrap();
    office.call(&from_value(json!({"deadline": DEADLINE, "motions": true})).unwrap()).await.unwrap();
    let ada = club.member(&election, "Ada").await;
    for new in [NewNomination::for_post(1), NewNomination::motion("Dues", "Raise them.")] {
        office.decide(ada.propose(&new).await.unwrap().number, &NominationDecision::admit()).await.unwrap();
    }
    let translated = async || {
        let shown = club.get(&path).await;
        let contests = shown["languages"]["translations"][0]["contests"].as_array().unwrap();
        json!(contests.iter().map(names).collect::<Vec<_>>())
    };
    assert_eq!(translated().await, json!([["Zoé", ""], ["Pour", "Contre"], []]));
    office.close_early().await.unwrap();
    club.ask(Method::POST, &format!("{path}/publish"), Some(json!({}))).await;
    assert_eq!(translated().await, json!([["Zoé", ""], ["Pour", "Contre"]]));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_practice_has_the_admitted_and_nobody_else_from_the_nominations() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    let office = election.nominations();
    office.call(&from_value(json!({"deadline": DEADLINE, "motions": true})).unwrap()).await.unwrap();
    office.decide(club.stand(&election, "Ada").await, &NominationDecision::admit()).await.unwrap();
    club.stand(&election, "Ben").await;
    let today = club.get("/today").await;
    let is_due = |item: &Value| item["kind"] == "decide-nominations" && item["count"] == 1;
    assert!(today["needs"].as_array().unwrap().iter().any(is_due), "{today}");

    let practice = election.practise(&NewPractice::default()).await.unwrap();
    let path = format!("/practice/{}/elections/{}", practice.details().id, practice.details().election);
    let (_, copy) = club.gateway.get(&path, None).await;
    assert_eq!(names(&copy["contests"][0]), ["Ada Lee", "Invented nominee 1"]);
    assert_eq!(names(&copy["contests"][1]), ["For", "Against"]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_edit_keeps_the_admitted_and_then_the_hash() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({})).await;
    let (office, path) = (election.nominations(), format!("/elections/{}", election.id()));
    office.decide(club.stand(&election, "Ada").await, &NominationDecision::admit()).await.unwrap();
    let edit = async |title: &str, name: &str| {
        let mut new = crate::support::new_election();
        (new["candidates"], new["contests"]) =
            (Value::Null, json!([{"title": title, "method": "plurality", "options": [{"name": name}]}]));
        club.gateway.ask(Method::PUT, &path, Some(&club.admin), Some(new)).await.1
    };
    assert_eq!(edit("President", "Ada Lee").await["code"], "nominations_open");
    assert_eq!(edit("Chair", "Zoe").await["code"], "nominations_open");
    assert_eq!(edit("Chair", "Ada Lee").await["contests"][0]["nominated"], true);
    let hash = office.close_early().await.unwrap().record_hash.unwrap();
    assert_eq!(edit("President", "Ada Lee").await["nominations_hash"], hash);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_outsider_has_a_link_that_opens_only_their_nomination() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board").members_only(), json!({"outsiders": true})).await;
    club.stand(&election, "Ada").await;
    let new = from_value(json!({"post": 1, "email": "zoe@example.net", "name": "Zoe Park"})).unwrap();
    let number = club.member(&election, "Ben").await.propose(&new).await.unwrap().number;
    let request = club.mail("zoe@example.net", "will you stand?").await;
    let zoe = club.gateway.client().nominations_by_link(link_in(&request)).await.unwrap();
    assert_eq!(zoe.answer(number, &NomineeConsent::new(true)).await.unwrap().status, NominationStatus::Ready);
    assert_eq!(zoe.show().await.unwrap().nominations.len(), 1);
    assert!(zoe.find_members("ada").await.is_err() && zoe.propose(&NewNomination::for_post(1)).await.is_err());

    let token = election.nominations().nominee_link(number).await.unwrap().token;
    let path = format!("/elections/{}", election.id());
    assert!(club.gateway.get(&path, Some(&token)).await.0 >= 400);
    let mistyped = format!("{}{}", &token[..token.len() - 1], if token.ends_with('0') { '1' } else { '0' });
    assert!(club.gateway.get(&format!("{path}/nominations"), Some(&mistyped)).await.0 >= 400);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn support_at_two_gateways_at_once_is_neither_lost_nor_counted_twice() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 6, "exclusive_support": true})).await;
    let numbers = [club.stand(&election, "Ada").await, club.stand(&election, "Ben").await];
    let another = club.gateway.another(|_| {}).await;
    let mut attempts = Vec::new();
    for name in &NAMES[2..] {
        let link = link_of(&election, name).await;
        for (address, number) in [club.gateway.address, another.address].into_iter().zip(numbers) {
            attempts.push((Client::new(format!("http://{address}")).unwrap().nominations_by_link(&link).await.unwrap(), number));
        }
    }
    let mut running = tokio::task::JoinSet::new();
    for (member, number) in attempts {
        running.spawn(async move { member.support(number, &NominationSupport::new(true)).await });
    }
    let refusals: Vec<_> = running.join_all().await.into_iter().filter_map(Result::err).collect();
    assert!(refusals.len() == 6 && refusals.iter().all(|refusal| refusal.has_code("support_refused")), "{refusals:?}");
    let shown = election.nominations().show().await.unwrap().nominations;
    assert_eq!(shown.iter().map(|nomination| nomination.support).sum::<u32>(), 6);
    another.stop().await;
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_admitted_motion_joins_the_agenda_and_the_chair_declares_the_unopposed() {
    let club = Club::start().await;
    let id = club.ask(Method::POST, "/meetings", Some(json!({"title": "Annual meeting"}))).await["id"].as_str().unwrap().to_owned();
    let (meeting, path) = (club.office.meeting(id.parse().unwrap()), format!("/meetings/{id}"));
    let (roll, office) = (meeting.roll(), meeting.nominations());
    roll.fill_roll(&RollSource::members([])).await.unwrap();
    let post = async |route: &str, body: Value| club.gateway.post(&format!("{path}/{route}"), Some(&club.admin), body).await;
    let chair = json!({"contests": [{"title": "Chair", "method": "plurality", "options": [], "nominated": true}], "secret": false, "when": "later"});
    let chair = post("votes", chair).await.1["id"].as_str().unwrap().to_owned();
    office.call(&from_value(json!({"deadline": DEADLINE, "motions": true, "rules": {"too_few": "elect"}})).unwrap()).await.unwrap();
    office.mail().await.unwrap();
    assert_eq!(post("announce", json!({})).await.0, 200);
    club.gateway.client().request_links("ben@example.org").await.unwrap();
    club.calls_to("ben@example.org", 2).await;

    let (typo, corrections) = (json!({"place": "title", "corrected": "President"}), format!("/elections/{chair}/corrections"));
    assert_eq!(club.gateway.post(&corrections, Some(&club.admin), typo).await.1["code"], "nominations_open");

    let motion = NewNomination::motion("Dues", "The dues rise by ten pounds.");
    let number = club.member(&roll, "Ben").await.propose(&motion).await.unwrap().number;
    for admitted in [number, number, club.stand(&roll, "Ada").await] {
        office.decide(admitted, &NominationDecision::admit()).await.unwrap();
    }
    let shown = club.get(&path).await;
    assert!(shown["votes"].as_array().unwrap().len() == 2 && shown["votes"][1]["title"] == "Dues", "{shown}");
    assert!(!shown.to_string().contains("place kept"), "{shown}");

    assert_eq!(post("open", json!({})).await.0, 200);
    let unopposed = json!({"subject": chair, "by": "unopposed", "elected": ["Ada Lee"]});
    assert_eq!(post("decisions", unopposed.clone()).await.1["code"], "nominations_open");
    office.close_early().await.unwrap();
    assert!(office.is_record(&office.record().await.unwrap()).await.unwrap());
    let (status, decision) = post("decisions", unopposed).await;
    assert!(status < 300, "{decision}");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_restores_the_record_and_erasures_remove_it() {
    let club = Club::start().await;
    let election = club.call(Draft::new("Board"), json!({"supporters": 1})).await;
    let (office, number) = (election.nominations(), club.stand(&election, "Ada").await);
    club.member(&election, "Ben").await.support(number, &NominationSupport::new(true)).await.unwrap();
    office.decide(number, &NominationDecision::admit()).await.unwrap();
    office.close_early().await.unwrap();
    let record = office.record().await.unwrap();

    let backend = club.gateway.state.backend();
    let store = backend.store.as_ref();
    let stored = async || store.list("nominations", KeyClass::Account, "", None, 10).await.unwrap();
    let backup = Backup::of(backend).await;
    lose(store, "nominations").await;
    backup.restore(store).await;
    assert_eq!(office.record().await.unwrap(), record);

    let exported = async |member: &str| club.office.members().export_full(member).await.unwrap().nominations;
    let (of_ada, of_ben) = (exported("1").await, exported("ben@example.org").await);
    assert!(of_ada[0].entries[0].contains("Admitted at") && !json!(of_ada).to_string().contains("Ben Lee"), "{of_ada:?}");
    assert!(of_ben[0].name == "Ada Lee" && of_ben[0].entries.len() == 1 && of_ben[0].entries[0].contains("supported by Ben Lee"));
    assert!(exported("3").await.is_empty());

    club.office.members().erase_full("ben@example.org").await.unwrap();
    let without = office.record().await.unwrap();
    assert!(json!(record).to_string().contains("Ben Lee") && !json!(without).to_string().contains("Ben Lee"));
    assert!(office.is_record(&without).await.unwrap());

    election.publish_now().await.unwrap();
    for step in ["open", "close"] {
        club.ask(Method::POST, &format!("/elections/{}/{step}", election.id()), Some(json!({}))).await;
    }
    election.erase_full().await.unwrap();
    assert!(stored().await.is_empty() && office.record().await.is_err());
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_a_nominee_who_stands_for_the_reserved_seat_gets_its_label() {
    let club = Club::start().await;
    let mut rules = Bylaws::default();
    rules.limits.push(Limit::at_least("gender", 1).only_for("woman"));
    let board = Question::choose_any("Board", Vec::<String>::new()).seats(2).nominated().rules(&rules);
    let election = club.office.create(Draft::new("Board").question(board).open_ballots()).await.unwrap().with_patience(PATIENCE);
    election.fill_roll(&RollSource::members([])).await.unwrap();
    let office = election.nominations();
    let list = office.call(&from_value(json!({"deadline": DEADLINE})).unwrap()).await.unwrap();
    assert_eq!(json!(list.posts[0].reserved_for), json!(["gender=woman"]));

    let ada = club.member(&election, "Ada").await;
    let proposal = |new: Value| from_value::<NewNomination>(new).unwrap();
    let for_dee =
        json!({"post": 1, "member": ada.find_members("Dee").await.unwrap().members[0].id, "stands_for": ["gender=woman"]});
    for wrong in [for_dee, json!({"post": 1, "stands_for": ["gender=man"]})] {
        assert!(ada.propose(&proposal(wrong)).await.is_err_and(|error| error.has_code("invalid_nomination")));
    }
    let proposed = ada.propose(&NewNomination::for_post(1)).await.unwrap();
    let mut consent = NomineeConsent::new(true);
    consent.stands_for = Some(vec!["gender=woman".to_owned()]);
    assert_eq!(ada.answer(proposed.number, &consent).await.unwrap().revision, proposed.revision + 1);
    for number in [proposed.number, club.stand(&election, "Ben").await, club.stand(&election, "Cem").await] {
        office.decide(number, &NominationDecision::admit()).await.unwrap();
    }
    consent.stands_for = Some(Vec::new());
    assert!(ada.answer(proposed.number, &consent).await.is_err_and(|error| error.has_code("nomination_settled")));

    office.close_early().await.unwrap();
    assert!(json!(office.record().await.unwrap()).to_string().contains("Stands for the seats reserved for: gender=woman"));
    election.open().await.unwrap();
    let shown = club.get(&format!("/elections/{}", election.id())).await;
    assert_eq!(shown["contests"][0]["rules"]["candidates"], json!([{"name": "Ada Lee", "gender": "woman"}]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_the_office_sees_groups_and_who_is_outside_the_one_that_votes() {
    let club = Club::start().await;
    let audience = json!({"name": "Ben's staff", "groups": [{"column": "Employer", "value": "Ben"}]});
    let contest = json!({"title": "Steward", "method": "plurality", "options": [], "nominated": true, "audience": audience});
    let new = json!({"title": "Stewards", "timing": "officer", "secrecy": "open", "contests": [contest]});
    let created = club.ask(Method::POST, "/elections", Some(new)).await;
    let election = club.office.election(created["id"].as_str().unwrap().parse().unwrap()).with_patience(PATIENCE);
    election.fill_roll(&RollSource::members([])).await.unwrap();
    let office = election.nominations();
    office.call(&from_value(json!({"deadline": DEADLINE})).unwrap()).await.unwrap();
    let numbers = [club.stand(&election, "Ada").await, club.stand(&election, "Cem").await];

    let path = format!("/elections/{}/nominations", election.id());
    let list = club.get(&path).await;
    let ada = &list["nominations"][0]["nominee"];
    assert_eq!(ada["groups"], json!([{"column": "Employer", "value": "Ada"}]));
    assert_eq!(ada["outside"], "Ben's staff");
    assert_eq!(list["nominations"][1]["nominee"]["outside"], Value::Null);
    let own = json!(club.member(&election, "Ada").await.show().await.unwrap()).to_string();
    assert!(!own.contains("Employer") && !own.contains("staff"), "{own}");

    // It is only a warning.
    for number in numbers {
        club.ask(Method::POST, &format!("{path}/{number}/decision"), Some(json!({"admitted": true}))).await;
    }
    club.ask(Method::POST, &format!("{path}/close"), Some(json!({"early": true}))).await;
    let record = club.get(&format!("{path}/record")).await.to_string();
    assert!(!record.contains("Employer") && !record.contains("staff"), "{record}");
    club.gateway.stop().await;
}
