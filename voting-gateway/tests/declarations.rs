//! What the chair declares is checked against the vote's rules: by hands, unopposed, and by the casting vote.

use reqwest::Method;
use serde_json::{Value, json};

use crate::minutes::pdf_text;
use crate::own_rules::{HOUSES, Synod, by_houses, marks, options};
use crate::own_rules_mixed::Session;
use crate::support::expect_status;

/// A meeting of the synod, whose chair has a casting vote.
struct Sitting {
    synod: Synod,
    session: Session,
}

impl Sitting {
    async fn open(questions: &[Value], members: &[u64]) -> Self {
        let synod = Synod::start().await;
        let new = json!({"title": "Synod", "secrecy": "open", "rules": {"casting_vote": true}});
        let session = Session::open(&synod, new, questions, members).await;
        Self { synod, session }
    }

    async fn post(&self, route: &str, body: Value) -> (u16, Value) {
        self.synod.ask(Method::POST, &format!("{}/{route}", self.session.path), body).await
    }

    async fn decide(&self, item: usize, mut decision: Value) -> (u16, Value) {
        decision["subject"] = json!(self.session.votes[item]);
        self.post("decisions", decision).await
    }

    async fn records(&self, item: usize, decision: Value) -> Value {
        expect_status(201, self.decide(item, decision).await)
    }

    async fn refuses(&self, item: usize, decision: Value, words: &str) {
        let (status, problem) = self.decide(item, decision).await;
        assert!(status >= 400 && problem["detail"].as_str().unwrap().contains(words), "{problem}");
    }

    async fn item(&self, item: usize) -> Value {
        self.synod.ok(Method::GET, &self.session.path, Value::Null).await["agenda"][item].take()
    }

    async fn hold(&self, vote: &str, options: &[u16]) {
        self.session.hold(&self.synod, vote, options).await;
    }

    /// Returns the id of the next round, or why there is none.
    async fn repeat(&self, vote: &str) -> Result<String, String> {
        let (_, answer) = self.post(&format!("votes/{vote}/repeat"), json!({"keep": "all"})).await;
        answer["id"].as_str().map(str::to_owned).ok_or_else(|| answer["detail"].to_string())
    }

    async fn cancel(&self, vote: &str) {
        assert_eq!(self.post(&format!("votes/{vote}/cancel"), json!({"reason": "The network failed"})).await.0, 200);
    }

    async fn call(&self, vote: &str) {
        assert_eq!(self.post(&format!("votes/{vote}/open"), json!({})).await.0, 200);
    }

    async fn rename(&self, vote: &str, option: u16, name: &str) -> (u16, Value) {
        let correction = json!({"place": "option", "question": 0, "option": option, "corrected": name});
        self.synod.ask(Method::POST, &format!("/elections/{vote}/corrections"), correction).await
    }

    /// Returns what the chair is told before a step with an item's first vote.
    async fn notes(&self, item: usize, step: &str) -> String {
        let path = format!("{}/votes/{}/differences?step={step}", self.session.path, self.session.votes[item]);
        self.synod.ok(Method::GET, &path, Value::Null).await["differences"].to_string()
    }

    /// Closes the meeting, and returns its minutes.
    async fn close(self) -> String {
        assert_eq!(self.post("close", json!({})).await.0, 200);
        let path = format!("{}/minutes.pdf", self.session.path.replace("meetings", "elections"));
        let minutes = pdf_text(&self.synod.gateway, &path, Some(&self.synod.admin)).await;
        self.synod.gateway.stop().await;
        minutes
    }
}

/// A motion in which everybody has one vote, and that needs this share of the votes `of` some base.
fn motion(title: &str, needs: &str, of: &str) -> Value {
    let rules = json!({"conditions": [{"measure": "votes", "needs": needs, "of": of}]});
    json!({"title": title, "motion": true, "by_head": true, "rules": rules})
}

fn board(title: &str, rules: &Value) -> Value {
    json!({"title": title, "method": "approval", "seats": 2, "options": options(&["Ada", "Bob", "Cyd"]), "rules": rules})
}

fn one_seat(title: &str, names: &[&str], rules: &Value) -> Value {
    json!({"title": title, "method": "plurality", "options": options(names), "rules": rules})
}

fn hands(outcome: &str, in_favour: u32, against: u32) -> Value {
    json!({"by": "hands", "outcome": outcome, "hands": {"in_favour": in_favour, "against": against}})
}

fn electing(by: &str, names: &[&str]) -> Value {
    json!({"by": by, "elected": names})
}

fn reserved_for_cyd() -> Value {
    let candidates =
        [("Ada", "man"), ("Bob", "man"), ("Cyd", "woman")].map(|(name, gender)| json!({"name": name, "gender": gender}));
    json!({"limits": [{"label": "gender", "value": "woman", "at_least": 1}], "candidates": candidates})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_casting_vote_fills_a_reserved_seat_although_no_rival_could_have_it() {
    let mut question = board("Board", &reserved_for_cyd());
    question["majority"] = "simple".into();
    question["rules"]["limits"][0]["if_too_few"] = "vacant".into();
    let sitting = Sitting::open(&[question], &[1, 2]).await;
    let vote = &sitting.session.votes[0];
    sitting.call(vote).await;
    for member in [1, 2] {
        sitting.synod.cast(vote, member, vec![marks(&[0, member as u16])]).await;
    }
    sitting.post(&format!("votes/{vote}/close"), json!({})).await;
    assert_eq!(sitting.item(0).await["ties"][0]["candidates"], json!(["Cyd"]));
    sitting.records(0, electing("casting-vote", &["Cyd"])).await;
    assert_eq!(sitting.item(0).await["outcomes"][0]["open_seats"], 0);
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_declaration_that_the_count_contradicts_is_refused_whichever_way_it_errs() {
    let above =
        json!({"conditions": [{"measure": "above-default", "needs": "more than 1/2"}], "default_option": "Further discussion"});
    let questions = [
        motion("Dissolve", "at least 2/3", "entitled"),
        motion("Statutes", "at least 2/3", "cast"),
        json!({"title": "Library", "motion": true}),
        by_houses(&HOUSES),
        board("Board", &reserved_for_cyd()),
        json!({"title": "Leaders", "method": "schulze", "seats": 2, "options": options(&["Ada", "Further discussion"]), "rules": above}),
    ];
    let sitting = Sitting::open(&questions, &[1, 2, 3, 4, 5]).await;
    sitting.refuses(0, hands("carried", 4, 1), "4 of 9 possible votes were for the motion; it needed 6").await;
    sitting.refuses(0, json!({"by": "unopposed"}), "even if all of them are in favour").await;
    sitting.refuses(1, hands("carried", 3, 2), "it needed 4").await;
    let translations = sitting.decide(1, hands("carried", 3, 2)).await.1["translations"].take();
    let german = translations["de"].as_str().unwrap();
    assert!(german.starts_with("Die Handzeichen reichen") && german.contains('4') && german.ends_with("noch einmal."), "{german}");
    let mut tied = hands("carried", 2, 2);
    tied["by"] = json!("casting-vote");
    sitting.refuses(1, tied, "no tie that one more vote would decide").await;
    sitting.refuses(2, hands("rejected", 4, 1), "cannot be rejected").await;
    sitting.refuses(3, hands("carried", 5, 0), "fall short of the majority").await;
    sitting.refuses(4, electing("hands", &["Ada", "Bob"]), "the minimum of 1 seat").await;
    sitting.refuses(5, json!({"by": "unopposed"}), "say who is elected").await;

    for (item, decision) in [(1, hands("carried", 4, 1)), (2, hands("carried", 4, 1)), (4, electing("hands", &["Ada", "Cyd"]))] {
        assert_eq!(sitting.records(item, decision).await.get("unchecked"), None);
    }
    let minutes = sitting.close().await;
    assert!(minutes.contains("Rule: The motion needs at least two thirds") && !minutes.contains("not checked"), "{minutes}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_hands_cannot_tell_is_recorded_as_not_checked_by_the_attendance_of_its_time() {
    let sitting = Sitting::open(&[json!({"title": "Sale", "motion": true})], &[1, 2, 9]).await;
    let recorded = sitting.records(0, hands("carried", 2, 1)).await;
    assert_eq!(
        (&recorded["unchecked"], &recorded["unchecked_reason"]),
        (&json!("weights"), &json!("hands do not show voting weights"))
    );
    assert_eq!(recorded["unchecked_rules"]["en"], json!(["Rule: More votes for than against"]));
    assert!(recorded["unchecked_rules"]["de"][0].as_str().unwrap().starts_with("Regel"), "{recorded}");

    assert_eq!(sitting.post("check-out", json!({"label": "9"})).await.0, 200);
    let mut thanks = hands("rejected", 2, 0);
    thanks["title"] = json!("Thanks");
    assert_eq!(sitting.post("decisions", thanks).await.1["unchecked"], "rule");
    for label in ["1", "2"] {
        sitting.post("check-out", json!({"label": label})).await;
    }
    assert!(sitting.post("decisions", json!({"title": "Lights", "by": "unopposed"})).await.0 >= 400, "nobody is left");

    let minutes = sitting.close().await;
    let said = ["Rule: More votes for than against", "Hands do not show voting weights, so this was not checked"];
    assert!(said.iter().all(|words| minutes.contains(words)), "{minutes}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_casting_vote_decides_ties_under_own_rules() {
    let terms = json!({"named_seats": [{"name": "two years", "seats": 1}, {"name": "one year", "seats": 1}]});
    let questions = [motion("Statutes", "more than 1/2", "cast"), board("Board", &terms), board("Council", &reserved_for_cyd())];
    let sitting = Sitting::open(&questions, &[1, 2, 3, 4]).await;
    let Sitting { synod, session } = &sitting;
    session.hold(synod, &session.votes[0], &[0, 0, 1, 1]).await;
    sitting.records(0, json!({"by": "casting-vote", "outcome": "carried"})).await;

    for vote in &session.votes[1..] {
        sitting.post(&format!("votes/{vote}/open"), json!({})).await;
        for (member, cells) in [(1, &[0, 1][..]), (2, &[0, 1]), (3, &[2])] {
            synod.cast(vote, member, vec![marks(cells)]).await;
        }
        sitting.post(&format!("votes/{vote}/close"), json!({})).await;
    }
    let tie = sitting.item(1).await["ties"][0].take();
    assert_eq!((&tie["candidates"], &tie["seat_names"]), (&json!(["Ada", "Bob"]), &json!(["two years", "one year"])));
    sitting.refuses(1, electing("casting-vote", &["Bob"]), "in the order of the seats").await;
    sitting.records(1, electing("casting-vote", &["Bob", "Ada"])).await;
    let first = sitting.item(1).await["outcomes"][0]["winners"][0].take();
    assert_eq!((&first["name"], &first["seat"]), (&json!("Bob"), &json!("two years")));

    sitting.refuses(2, electing("casting-vote", &["Ada", "Bob"]), "no more than 1 person").await;
    sitting.records(2, electing("casting-vote", &["Bob"])).await;
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_casting_vote_gives_nobody_a_second_office() {
    let sitting = Sitting::open(&[], &[1, 2]).await;
    let office = |title: &str, rules: Value| json!({"title": title, "method": "plurality", "options": options(&["Ada", "Bob"]), "rules": rules});
    let contests = [office("Chair", json!({"ties": ["fail"]})), office("Treasurer", json!({"one_office": true, "ties": ["fail"]}))];
    let vote = sitting.post("votes", json!({"title": "Officers", "contests": contests})).await.1["id"].take();
    let id = vote.as_str().unwrap();
    for (member, option) in [(1, 0), (2, 1)] {
        sitting.synod.cast(id, member, vec![marks(&[option]), marks(&[option])]).await;
    }
    sitting.post(&format!("votes/{id}/close"), json!({})).await;
    let cast = async |contest: u16, name: &str| {
        sitting.post("decisions", json!({"subject": id, "contest": contest, "by": "casting-vote", "elected": [name]})).await
    };
    assert_eq!(cast(0, "Ada").await.0, 201);
    assert_eq!(sitting.item(0).await["ties"][0]["candidates"], json!(["Bob"]));
    assert!(cast(1, "Ada").await.1["detail"].as_str().unwrap().contains("only one office"));
    assert_eq!(cast(1, "Bob").await.0, 201);
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_order_on_the_ballot_gives_nobody_a_named_seat() {
    let terms = json!({"named_seats": [{"name": "two years", "seats": 1}, {"name": "one year", "seats": 1}]});
    let mut pair = board("Board", &terms);
    pair["options"] = options(&["Ada", "Bob"]);
    let sitting = Sitting::open(&[pair], &[1, 2]).await;
    assert_eq!(sitting.item(0).await["seat_names"], json!(["two years", "one year"]));
    sitting.refuses(0, json!({"by": "unopposed"}), "in the order of the seats: two years, one year").await;
    sitting.records(0, electing("hands", &["Bob", "Ada"])).await;
    let first = sitting.item(0).await["outcomes"][0]["winners"][0].take();
    assert_eq!((&first["name"], &first["seat"]), (&json!("Bob"), &json!("two years")));
    let minutes = sitting.close().await;
    assert!(minutes.contains("Bob (two years) and Ada (one year)"), "{minutes}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_office_hides_no_rival_of_an_unopposed_candidate() {
    let exclusive = json!({"one_office": true});
    let questions = [
        one_seat("Chair", &["Ada"], &json!({})),
        one_seat("Treasurer", &["Ada", "Bob", "Cyd"], &exclusive),
        one_seat("Clerk", &["Ada", "Bob"], &exclusive),
    ];
    let sitting = Sitting::open(&questions, &[1, 2]).await;
    sitting.records(0, electing("unopposed", &["Ada"])).await;
    sitting.refuses(1, electing("unopposed", &["Bob"]), "`Cyd` is also standing").await;
    sitting.records(1, electing("hands", &["Bob"])).await;
    sitting.refuses(2, json!({"by": "unopposed"}), "no candidate is left").await;
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_casting_vote_gives_no_second_office_to_somebody_whom_it_does_not_name() {
    let people = [("Ada", "Acme", "North"), ("Bob", "Acme", "South"), ("Cyd", "Bolt", "North")];
    let people = people.map(|(name, firm, region)| json!({"name": name, "firm": firm, "region": region}));
    let limits = ["firm", "region"].map(|label| json!({"label": label, "at_most": 1}));
    let rules = json!({"one_office": true, "limits": limits, "candidates": people});
    let sitting = Sitting::open(&[one_seat("Chair", &["Cyd"], &json!({})), board("Board", &rules)], &[1, 2, 3, 4, 5]).await;
    sitting.hold(&sitting.session.votes[1], &[0, 0, 1, 1, 2]).await;
    sitting.records(0, electing("unopposed", &["Cyd"])).await;
    sitting.refuses(1, electing("casting-vote", &["Bob"]), "would also elect `Cyd`").await;
    sitting.records(1, electing("casting-vote", &["Ada"])).await;
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_round_that_the_meeting_has_left_behind_cannot_be_repeated() {
    let sitting = Sitting::open(&[board("Board", &json!({}))], &[1, 2, 3, 4]).await;
    let first = &sitting.session.votes[0];
    sitting.hold(first, &[0, 0, 1, 2]).await;
    let broken = sitting.repeat(first).await.unwrap();
    sitting.cancel(&broken).await;
    let run_off = sitting.repeat(first).await.unwrap();
    sitting.hold(&run_off, &[0]).await;
    assert!(sitting.repeat(&broken).await.unwrap_err().contains("put again since"), "it would unseat Bob without a word");

    let again = sitting.repeat(first).await.unwrap();
    sitting.hold(&again, &[1, 1, 2]).await;
    assert!(sitting.repeat(&run_off).await.unwrap_err().contains("put again since"), "it would give Ada her seat back");
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_does_not_outlive_the_casting_vote_that_it_followed() {
    let mut council = board("Council", &json!({"one_office": true}));
    council["options"] = options(&["Ada", "Bob", "Cyd", "Dan", "Eve"]);
    let sitting = Sitting::open(&[board("Board", &json!({})), council], &[1, 2, 3]).await;
    let tied = &sitting.session.votes[1];
    sitting.hold(tied, &[0, 1, 2]).await;
    sitting.records(0, electing("hands", &["Ada", "Bob"])).await;
    let decided = sitting.records(1, electing("casting-vote", &["Cyd"])).await;
    let run_off = sitting.repeat(tied).await.unwrap();
    sitting.cancel(&run_off).await;
    sitting.post(&format!("decisions/{}/retract", decided["number"]), json!({"reason": "Too hasty"})).await;
    assert!(sitting.repeat(&run_off).await.unwrap_err().contains("has been taken back"), "it lacks Cyd, and her seat");

    let for_both_seats = sitting.repeat(tied).await.unwrap();
    sitting.cancel(&for_both_seats).await;
    sitting.hold(&sitting.repeat(&for_both_seats).await.unwrap(), &[0, 0, 1]).await;
    assert_eq!(sitting.item(1).await["outcomes"][0]["summary"]["en"], "Elected: Cyd and Dan.");
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_chair_is_told_how_to_settle_who_has_which_seat() {
    let terms = json!({"named_seats": [{"name": "two years", "seats": 1}, {"name": "one year", "seats": 1}]});
    let sitting = Sitting::open(&[board("Board", &terms)], &[1, 2, 3]).await;
    let vote = &sitting.session.votes[0];
    sitting.hold(vote, &[0, 1]).await;
    let (_, refusal) = sitting.post(&format!("votes/{vote}/repeat"), json!({"keep": "top-two"})).await;
    assert!(refusal["detail"].as_str().unwrap().ends_with("or in a new vote"), "{refusal}");
    let notes = sitting.notes(0, "repeat").await;
    assert!(notes.contains("Ada and Bob are elected, but a tie has left open who has which seat."), "{notes}");
    sitting.hold(&sitting.repeat(vote).await.unwrap(), &[0, 1, 1]).await;
    assert_eq!(sitting.item(0).await["outcomes"][0]["summary"]["en"], "Elected: Bob (two years) and Ada (one year).");
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn chair_and_members_are_told_where_there_is_no_casting_vote() {
    let question = |method: &str, rules: Value| json!({"title": "Council", "method": method, "options": options(&["Red", "Blue"]), "rules": rules});
    let none = "The chair has no casting vote on “Council”.";
    let lot = format!("{none} If nothing else breaks a tie, lots are drawn.");
    let cases = [
        (question("dhondt", json!({})), Some(lot.as_str())),
        (question("dhondt", json!({"ties": ["listed"]})), Some(none)),
        (question("dhondt", json!({"ties": ["person"]})), None),
        (question("ranked-pairs", json!({"one_office": true})), Some(lot.as_str())),
        (question("plurality", json!({})), None),
    ];
    let sitting = Sitting::open(&cases.clone().map(|(question, _)| question), &[1]).await;
    let notice = sitting.synod.ok(Method::GET, &format!("{}/notice", sitting.session.path), Value::Null).await;
    for (item, (_, sentence)) in cases.into_iter().enumerate() {
        for told in [sitting.notes(item, "open").await, notice["items"][item]["questions"][0]["rules"]["en"].to_string()] {
            match sentence {
                Some(sentence) => assert!(told.contains(&json!(sentence).to_string()), "{item}: {told}"),
                None => assert!(!told.contains("casting vote"), "{item}: {told}"),
            }
        }
    }
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_casting_vote_heeds_what_happened_in_a_cancelled_run_off() {
    let questions =
        [one_seat("Chair", &["Ada", "Bob", "Cyd"], &json!({})), one_seat("Clerk", &["Rob", "Eve"], &json!({"one_office": true}))];
    let sitting = Sitting::open(&questions, &[1, 2, 3]).await;
    sitting.hold(&sitting.session.votes[0], &[0, 1, 2]).await;
    let run_off = sitting.repeat(&sitting.session.votes[0]).await.unwrap();
    sitting.synod.withdraw_first(&format!("/elections/{run_off}")).await;
    sitting.rename(&run_off, 1, "Rob").await;
    sitting.cancel(&run_off).await;

    assert_eq!(sitting.item(0).await["ties"][0]["candidates"], json!(["Bob", "Cyd"]));
    sitting.refuses(0, electing("casting-vote", &["Ada"]), "who has withdrawn").await;
    sitting.refuses(0, electing("casting-vote", &["Rob"]), "was `Bob` on the tied ballot").await;
    let clerk = sitting.records(1, electing("hands", &["Rob"])).await;
    sitting.refuses(0, electing("casting-vote", &["Bob"]), "already elected to `Clerk`").await;
    assert!(sitting.notes(0, "repeat").await.contains("Rob has been elected to “Clerk”"));
    sitting.post(&format!("decisions/{}/retract", clerk["number"]), json!({"reason": "Too early"})).await;

    sitting.records(0, electing("casting-vote", &["Bob"])).await;
    let winner = sitting.item(0).await["outcomes"][0]["winners"][0].take();
    assert_eq!((&winner["name"], &winner["option"]), (&json!("Rob"), &json!(1)));
    sitting.refuses(1, electing("hands", &["Rob"]), "already elected to `Chair`").await;
    sitting.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hands_have_the_names_and_the_rules_of_the_last_cancelled_round() {
    let questions = [
        one_seat("Chair", &["Ada", "Bob"], &json!({})),
        one_seat("Clerk", &["Rob", "Eve"], &json!({"one_office": true})),
        json!({"title": "Sale", "motion": true}),
    ];
    let sitting = Sitting::open(&questions, &[1, 2, 9]).await;
    let chair = &sitting.session.votes[0];
    sitting.call(chair).await;
    sitting.cancel(chair).await;
    let again = sitting.repeat(chair).await.unwrap();
    sitting.rename(&again, 1, "Rob").await;
    sitting.cancel(&again).await;
    assert_eq!(sitting.records(0, electing("hands", &["Rob"])).await["subject"], json!(chair));
    sitting.refuses(1, electing("hands", &["Rob"]), "already elected to `Chair`").await;

    let sale = &sitting.session.votes[2];
    sitting.call(sale).await;
    let by_head = sitting.post(&format!("votes/{sale}/by-head"), json!({})).await.1["id"].take();
    sitting.cancel(by_head.as_str().unwrap()).await;
    assert!(sitting.repeat(sale).await.unwrap_err().contains("put again since"), "it would count by weight again");
    sitting.refuses(2, hands("rejected", 2, 1), "cannot be rejected").await;
    assert_eq!(sitting.records(2, hands("carried", 2, 1)).await.get("unchecked"), None);
    let minutes = sitting.close().await;
    assert!(minutes.contains("Elected on a show of hands: Rob") && !minutes.contains("do not support"), "{minutes}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_vote_for_the_holder_of_another_office_is_lost_in_silence() {
    let questions = [board("Board", &json!({})), one_seat("Clerk", &["Ada", "Bbo", "Eve"], &json!({"one_office": true}))];
    let sitting = Sitting::open(&questions, &[1, 2]).await;
    let clerk = &sitting.session.votes[1];
    sitting.post(&format!("votes/{clerk}/open"), json!({"ahead": true})).await;
    sitting.synod.cast(clerk, 1, vec![marks(&[0])]).await;
    sitting.records(0, electing("hands", &["Ada", "Bob"])).await;
    assert!(sitting.notes(1, "open").await.contains("Any early votes for Ada will not count"));
    sitting.call(clerk).await;
    let (_, refusal) = sitting.rename(clerk, 1, "Bob").await;
    assert!(refusal["detail"].as_str().unwrap().contains("withdraw `Bbo` from this vote"), "{refusal}");
    assert_eq!(sitting.rename(clerk, 2, "Eva").await.0, 200);
    sitting.synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_win_bars_other_offices_for_as_long_as_its_repeat_can_be_cancelled() {
    let questions = [
        one_seat("Chair", &["Ada", "Bob", "Cyd"], &json!({"ties": ["person"]})),
        one_seat("Clerk", &["Ada", "Eve"], &json!({"one_office": true})),
    ];
    let sitting = Sitting::open(&questions, &[1, 2]).await;
    sitting.hold(&sitting.session.votes[0], &[0]).await;
    let again = sitting.repeat(&sitting.session.votes[0]).await.unwrap();
    sitting.synod.withdraw_first(&format!("/elections/{again}")).await;
    // Its count stops at the tie.
    sitting.hold(&again, &[1, 2]).await;
    sitting.refuses(1, electing("hands", &["Ada"]), "finish that vote first").await;
    sitting.synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_amendment_takes_no_correction_that_its_motion_would_lose() {
    let sitting = Sitting::open(&[json!({"title": "Fee", "motion": true, "text": "It is ten."})], &[1]).await;
    let (_, moved) = sitting.post("amendments", json!({"motion": sitting.session.votes[0], "wording": "It is nien."})).await;
    let id = moved["id"].as_str().unwrap();
    sitting.post(&format!("amendments/{id}/open"), json!({})).await;
    let correction = json!({"place": "question-text", "question": 0, "corrected": "It is nine."});
    let (_, refusal) = sitting.synod.ask(Method::POST, &format!("/elections/{id}/corrections"), correction).await;
    assert!(refusal["detail"].as_str().unwrap().contains("as they were moved"), "{refusal}");
    sitting.synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_casting_vote_that_the_count_does_not_offer_is_refused_with_what_to_do() {
    let people = [("Ada", "Acme"), ("Bob", "Acme"), ("Cyd", "Bolt"), ("Dan", "Bolt")];
    let people = people.map(|(name, firm)| json!({"name": name, "firm": firm}));
    let mut capped = board("Board", &json!({"limits": [{"label": "firm", "at_most": 1}], "candidates": people}));
    capped["options"] = options(&["Ada", "Bob", "Cyd", "Dan"]);
    let sitting = Sitting::open(&[capped], &[1, 2, 3, 4]).await;
    sitting.hold(&sitting.session.votes[0], &[0, 1, 2, 3]).await;
    sitting.refuses(0, electing("casting-vote", &["Ada", "Bob"]), "the tie cannot end that way; choose 2 of").await;
    sitting.records(0, electing("casting-vote", &["Ada", "Dan"])).await;
    sitting.close().await;
}
