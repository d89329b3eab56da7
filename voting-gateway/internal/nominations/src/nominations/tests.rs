mod handover_tests;

use std::collections::BTreeSet;

use serde_json::{Value, from_value, json};
use voting_api::codes::Code;
use voting_api::{
    NO_END, NO_START, NewNomination, NominationDecision, NominationStatus, NominationSupport, PostOutcome, awaits_nominations,
    is_kept_place,
};
use voting_core::SigningKey;
use voting_core::election::{
    Charter, Contest, CountMethodId, ElectionDefinition, Question, ResultVisibility, RevoteRule, Secrecy, Timing,
};
use voting_core::ids::ElectionId;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::preconditions::{check_draft, check_labelled};
use voting_gateway_mail::template::Language;

use super::acts::{Candidate, Moment};
use super::book::{Actor, Book, Member, Nomination};
use super::call::{self, Scope};
use super::leavers::Leavers;
use super::person::DataSubject;
use super::support::Tally;

const ELECTION: ElectionId = ElectionId([1; 16]);

/// Noon on a day of January 2031.
fn day(day: u8) -> String {
    format!("2031-01-{day:02}T12:00:00Z")
}

fn on(date: u8) -> Moment {
    Moment { now: day(date).parse::<Timestamp>().unwrap(), seed: [date; 32] }
}

fn scope(members: u64) -> Scope {
    Scope { posts: vec![(None, "Board".to_owned())], takes_motions: false, supporters: members, supporters_of_motions: members }
}

/// A call of the 1st, for one post, until the 10th.
fn book(rules: &Value) -> Book {
    let asked = from_value(json!({"deadline": day(10), "rules": rules})).unwrap();
    Book {
        election: ELECTION,
        call: call::read(&asked, &scope(40), None, &on(1)).unwrap(),
        nominations: Vec::new(),
        is_over: false,
        departed: Leavers::default(),
    }
}

fn person(name: &str) -> Member {
    let employer = if matches!(name, "Ben" | "Cem") { "Acme" } else { name };
    let groups = vec![voting_api::MemberGroup::new("Employer", employer)];
    Member { label: name.to_lowercase(), name: name.to_owned(), fingerprint: None, groups }
}

fn member(name: &str) -> Actor {
    Actor { member: Some(person(name)), ..Actor::default() }
}

/// A draft with two seats on the board, for which *re-open nominations* is the only option so far.
fn draft() -> Charter {
    let mut board = Contest::new("Board", CountMethodId::Approval, ["Re-open nominations"]);
    board.seats = 2;
    let definition = ElectionDefinition {
        id: ELECTION,
        title: "Annual election".to_owned(),
        description: String::new(),
        contests: vec![board],
        opens_at: NO_START,
        closes_at: NO_END,
        timing: Timing::Officer,
        revote: RevoteRule::FirstCounts,
        secrecy: Secrecy::Open,
        results: ResultVisibility::AfterClose,
        registrar: SigningKey::from_seed([7; 32]).public(),
        created_by: String::new(),
    };
    Charter::from(definition).with_questions(Vec::new(), vec![Question { reopen: Some(0), ..Question::default() }])
}

/// Returns the options of the first question, without the places that it keeps.
fn names(charter: &Charter) -> Vec<&str> {
    charter.definition.contests[0].options.iter().map(|option| option.name.as_str()).filter(|name| !is_kept_place(name)).collect()
}

impl Book {
    fn keep(&mut self, act: impl FnOnce(&Self) -> Result<Nomination, Problem>) -> Result<u32, Problem> {
        let changed = act(self)?;
        let number = changed.number;
        self.put(changed);
        Ok(number)
    }

    fn stand(&mut self, name: &str) -> u32 {
        self.keep(|book| book.propose(&member(name), &NewNomination::for_post(1), &Candidate::Proposer, &on(2))).unwrap()
    }

    fn second(&mut self, name: &str, number: u32) -> Result<u32, Problem> {
        self.keep(|book| book.support(&member(name), number, &NominationSupport::new(true), &on(3)))
    }

    fn admit(&mut self, number: u32) -> Result<u32, Problem> {
        self.keep(|book| book.decide(number, &NominationDecision::admit(), on(4).now))
    }

    fn refuse(&mut self, number: u32) {
        self.keep(|book| book.decide(number, &NominationDecision::refuse("Too new"), on(4).now)).unwrap();
    }

    fn supporters(&self, number: u32) -> u32 {
        Tally::of(self).count(self.find(number).unwrap())
    }

    fn status_of(&self, number: u32) -> NominationStatus {
        Tally::of(self).status(self.find(number).unwrap())
    }

    fn close_on(&mut self, date: u8) -> Result<PostOutcome, Problem> {
        let slate = self.slate(&self.call.posts[0], Some(&draft()));
        let outcome = slate.outcome;
        self.call.closing = Some(self.closing(vec![slate], false, on(date).now)?);
        Ok(outcome)
    }

    /// Also checks that a repetition changes nothing.
    fn applied_to(&self, charter: &Charter) -> Charter {
        let revised = self.revise(charter, Language::default(), None).charter;
        assert_eq!(self.revise(&revised, Language::default(), None).charter, revised);
        revised
    }
}

#[test]
fn a_share_of_supporters_is_rounded_up_and_stays_between_its_floor_and_its_ceiling() {
    let share = json!({"numerator": 1, "denominator": 20, "at_least": 3, "at_most": 50});
    let asked = from_value(json!({"deadline": day(10), "rules": {"supporter_share": share}})).unwrap();
    let needed = [21, 100, 101, 5_000].map(|members| call::read(&asked, &scope(members), None, &on(1)).unwrap().needed);
    assert_eq!(needed, [3, 5, 6, 50]);
}

#[test]
fn a_call_that_cannot_work_is_refused() {
    let wrong = [
        json!({"deadline": "soon"}),
        json!({"deadline": day(1)}),
        json!({"deadline": day(10), "support_deadline": day(9)}),
        json!({"deadline": day(10), "rules": {"word_limit": 0}}),
        json!({"deadline": day(10), "rules": {"supporter_share": {"numerator": 1, "denominator": 0}}}),
        json!({"deadline": day(10), "rules": {"supporter_share": {"numerator": 1, "denominator": 2, "at_least": 5, "at_most": 4}}}),
        json!({"deadline": day(10), "rules": {"supporters": 2, "supporter_share": {"numerator": 1, "denominator": 2}}}),
    ];
    for asked in wrong {
        let refused = call::read(&from_value(asked.clone()).unwrap(), &scope(40), None, &on(2)).unwrap_err();
        assert!(refused.is(Code::InvalidNomination), "{asked}");
    }
}

#[test]
fn a_nomination_needs_consent_and_supporters_and_is_hidden_until_it_has_consent() {
    let mut book = book(&json!({"supporters": 2}));
    let ada = Candidate::Member(person("Ada"));
    book.keep(|book| book.propose(&member("Ben"), &NewNomination::for_post(1), &ada, &on(2))).unwrap();
    assert_eq!((book.status_of(1), book.supporters(1)), (NominationStatus::Proposed, 1));
    assert!(book.second("Dee", 1).unwrap_err().is(Code::UnknownNomination));
    assert!(book.admit(1).unwrap_err().is(Code::NominationIncomplete));
    assert!(book.answer(&member("Ben"), 1, true, &on(2)).unwrap_err().is(Code::NominationNotAllowed));
    assert!(book.propose(&member("Dee"), &NewNomination::for_post(1), &ada, &on(2)).unwrap_err().is(Code::AlreadyNominated));

    book.keep(|book| book.answer(&member("Ada"), 1, true, &on(2))).unwrap();
    assert!(book.second("Ada", 1).unwrap_err().is(Code::SupportRefused));
    book.second("Ben", 1).unwrap();
    assert_eq!((book.status_of(1), book.supporters(1)), (NominationStatus::Collecting, 1));
    assert!(book.admit(1).unwrap_err().is(Code::NominationIncomplete));
    book.second("Dee", 1).unwrap();
    assert!(book.close_on(11).unwrap_err().is(Code::NominationsUndecided));
    book.admit(1).unwrap();
    assert!(book.support(&member("Dee"), 1, &NominationSupport::new(false), &on(5)).unwrap_err().is(Code::NominationSettled));
}

#[test]
fn groups_limit_who_may_propose_stand_and_support() {
    let acme = json!([{"column": "employer", "value": "ACME"}]);
    let mut book = book(&json!({"supporters": 1, "may_propose": acme, "may_stand": acme, "may_support": acme}));
    let new = NewNomination::for_post(1);
    for (by, whom) in
        [("Ada", Candidate::Member(person("Ben"))), ("Ben", Candidate::Member(person("Ada"))), ("Ben", Candidate::Outsider(None))]
    {
        assert!(book.propose(&member(by), &new, &whom, &on(2)).unwrap_err().is(Code::NominationNotAllowed));
    }
    let ben = book.stand("Ben");
    assert!(book.second("Ada", ben).unwrap_err().is(Code::SupportRefused));
    book.second("Cem", ben).unwrap();
}

#[test]
fn supporters_with_one_employer_count_once() {
    let mut book = book(&json!({"supporters": 2, "supporters_differ_in": "Employer"}));
    let ada = book.stand("Ada");
    for (name, count) in [("Ben", 1), ("Cem", 1), ("Dee", 2)] {
        book.second(name, ada).unwrap();
        assert_eq!(book.supporters(ada), count, "{name}");
    }
    book.keep(|book| book.support(&member("Ben"), ada, &NominationSupport::new(false), &on(4))).unwrap();
    assert_eq!(book.supporters(ada), 2, "Cem counts now");
}

#[test]
fn a_supporter_who_becomes_a_candidate_stops_counting_until_they_stand_down() {
    let mut book = book(&json!({"supporters": 1, "candidates_may_support": false}));
    let ada = book.stand("Ada");
    book.second("Ben", ada).unwrap();
    let ben = book.stand("Ben");
    assert_eq!(book.supporters(ada), 0);
    assert!(book.second("Ada", ben).unwrap_err().is(Code::SupportRefused));
    book.keep(|book| book.answer(&member("Ben"), ben, false, &on(4))).unwrap();
    assert_eq!(book.supporters(ada), 1);
}

#[test]
fn exclusive_support_counts_once_even_if_a_refusal_is_taken_back() {
    let mut book = book(&json!({"supporters": 1, "exclusive_support": true}));
    let (ada, ben) = (book.stand("Ada"), book.stand("Ben"));
    book.second("Dee", ada).unwrap();
    assert!(book.second("Dee", ben).unwrap_err().is(Code::SupportRefused));
    book.refuse(ada);
    book.second("Dee", ben).unwrap();
    assert_eq!((book.supporters(ada), book.supporters(ben)), (0, 1));
    assert!(book.admit(ada).unwrap_err().is(Code::NominationIncomplete));
}

#[test]
fn rewording_a_motion_voids_its_support() {
    let mut book = book(&json!({"supporters": 2, "word_limit": 5}));
    book.call.takes_motions = true;
    let new = NewNomination::motion("Dues", "Raise them.");
    book.keep(|book| book.propose(&member("Ada"), &new, &Candidate::Proposer, &on(2))).unwrap();
    book.second("Ben", 1).unwrap();
    let reword = |book: &mut Book, text: &str| {
        book.keep(|book| book.reword(&member("Ada"), 1, &from_value(json!({"text": text})).unwrap(), &on(4)))
    };
    assert!(reword(&mut book, "One two three four five six").unwrap_err().is(Code::InvalidNomination));
    reword(&mut book, "Raise them.").unwrap();
    assert_eq!(book.supporters(1), 2, "nothing has changed");
    reword(&mut book, "Double them.").unwrap();
    assert_eq!(book.supporters(1), 1);
    let stale = from_value(json!({"given": true, "revision": 1})).unwrap();
    assert!(book.support(&member("Ben"), 1, &stale, &on(5)).unwrap_err().is(Code::ChangedMeanwhile));
}

#[test]
fn deadlines_bind_members_but_neither_the_office_nor_a_nominee_who_declines() {
    let mut book = book(&json!({"supporters": 1}));
    let ada = book.stand("Ada");
    let (given, late) = (NominationSupport::new(true), on(11));
    assert!(book.support(&member("Ben"), ada, &given, &on(10)).is_ok());
    assert!(book.support(&member("Ben"), ada, &given, &late).unwrap_err().is(Code::NominationsOver));
    assert!(
        book.propose(&member("Ben"), &NewNomination::for_post(1), &Candidate::Proposer, &late)
            .unwrap_err()
            .is(Code::NominationsOver)
    );
    assert!(book.support(&Actor { is_office: true, ..member("Ben") }, ada, &given, &late).unwrap().supports[0].by.on_paper);
    assert!(book.answer(&member("Ada"), ada, false, &late).is_ok());
    assert!(book.close_on(10).unwrap_err().is(Code::NominationsOpen));
    book.close_on(11).unwrap();
    assert_eq!(book.status_of(ada), NominationStatus::Lapsed);
    assert!(book.answer(&member("Ada"), ada, false, &late).unwrap_err().is(Code::NominationsOver));
}

#[test]
fn the_ballot_follows_the_decisions_and_keeps_a_place_until_nominations_close() {
    let mut book = book(&json!({}));
    for name in ["Ada", "Ben", "Cem", "Dee"] {
        let number = book.stand(name);
        book.admit(number).unwrap();
    }
    let open = book.applied_to(&draft());
    assert_eq!(names(&open), ["Ada", "Ben", "Cem", "Dee", "Re-open nominations"]);
    assert!(awaits_nominations(&open.definition.contests[0]) && open.terms.nominations().is_none());

    book.refuse(2);
    assert_eq!(book.close_on(11).unwrap(), PostOutcome::Contested);
    let closed = book.applied_to(&open);
    assert_eq!(names(&closed), ["Ada", "Cem", "Dee", "Re-open nominations"]);
    let board = &closed.definition.contests[0];
    assert_eq!((board.options.len(), board.seats, board.max, closed.terms.question(0).reopen), (4, 2, 4, Some(3)));
    assert_eq!(closed.terms.nominations(), book.call.closing.map(|closing| closing.hash));
}

#[test]
fn an_admitted_motion_becomes_a_question() {
    let mut book = book(&json!({}));
    book.call.takes_motions = true;
    let new = NewNomination::motion("Dues", "Raise them.");
    book.keep(|book| book.propose(&member("Ada"), &new, &Candidate::Proposer, &on(2))).unwrap();
    book.admit(1).unwrap();
    let open = book.applied_to(&draft());
    assert_eq!(open.definition.contests.len(), 3);

    assert_eq!(book.close_on(11).unwrap(), PostOutcome::Vacant);
    let closed = book.applied_to(&open);
    assert_eq!((closed.definition.contests.len(), names(&closed)), (1, vec!["For", "Against"]));
    assert!(closed.terms.question(0).is_motion && closed.terms.question(0).text == "Raise them.");
    assert!(closed.definition.description.contains("There are no candidates for “Board”"));
}

/// A book in which one candidate is admitted for the two seats.
fn too_few(rule: &str) -> Book {
    let mut book = book(&json!({"too_few": rule}));
    let ada = book.stand("Ada");
    book.admit(ada).unwrap();
    book
}

#[test]
fn a_vote_among_too_few_says_that_seats_stay_vacant() {
    let mut book = too_few("vote");
    assert_eq!(book.close_on(11).unwrap(), PostOutcome::Uncontested);
    let closed = book.applied_to(&draft());
    assert_eq!(closed.definition.contests[0].seats, 1);
    assert!(closed.terms.question(0).text.contains("the rest stay vacant"));
}

#[test]
fn none_of_the_above_is_no_candidate_and_stays_last() {
    let mut plain = draft();
    "None of the above".clone_into(&mut plain.definition.contests[0].options[0].name);
    let plain = plain.with_questions(Vec::new(), vec![Question::default()]);
    let book = too_few("elect");
    let slate = book.slate(&book.call.posts[0], Some(&plain));
    assert_eq!((slate.candidates, slate.outcome), (vec!["Ada".to_owned()], PostOutcome::Uncontested));
    assert_eq!(names(&book.applied_to(&plain)), ["Ada", "None of the above"]);
}

#[test]
fn nobody_is_admitted_under_the_name_of_an_answer() {
    let mut book = book(&json!({}));
    let number = book.stand("Na");
    let refusal = book.check_name_is_free(book.find(number).unwrap(), &draft()).unwrap_err();
    assert!(refusal.detail().contains("give the full name"), "{}", refusal.detail());
}

#[test]
fn a_question_keeps_its_rules_and_seats_and_is_announced_only_with_labels() {
    let with = |rules: Value| {
        let mut plain = draft();
        "Office".clone_into(&mut plain.definition.created_by);
        let question = plain.terms.question(0).clone();
        plain.with_questions(vec!["Staff".to_owned()], vec![question]).with_bylaws(vec![from_value(rules).unwrap()])
    };
    let quorum = json!({"measure": "turnout", "needs": 1, "among": "Staff"});
    let draft = with(json!({"conditions": [quorum], "limits": [{"label": "employer", "at_most": 1}]}));
    let mut book = too_few("elect");
    let slate = book.slate(&book.call.posts[0], Some(&draft));
    assert_eq!(slate.outcome, PostOutcome::Uncontested, "only a count applies a limit");
    book.call.closing = Some(book.closing(vec![slate], false, on(11).now).unwrap());
    let closed = book.applied_to(&draft);
    assert_eq!((closed.definition.contests[0].seats, closed.terms.audiences()), (2, draft.terms.audiences()));
    assert_eq!(check_draft(&closed), Ok(()));
    let refusal = check_labelled(&closed).unwrap_err().detail().to_owned();
    assert!(
        refusal.contains("need the label `employer`") && refusal.contains("add it for `Ada`. If a nominee has none"),
        "{refusal}"
    );
}

#[test]
fn too_few_demand_one_new_deadline_after_the_first_has_passed() {
    let mut book = too_few("extend");
    let move_to = |book: &mut Book, today: u8, deadline: u8| {
        let asked = from_value(json!({"deadline": day(deadline), "rules": {"too_few": "extend"}})).unwrap();
        book.call = call::read(&asked, &scope(40), Some(&*book), &on(today)).unwrap();
    };
    move_to(&mut book, 5, 11);
    assert!(book.close_on(12).unwrap_err().is(Code::TooFewCandidates));
    move_to(&mut book, 12, 20);
    assert_eq!(book.close_on(21).unwrap(), PostOutcome::Uncontested);
}

/// Ada has been put on it, and there is no other option.
fn draft_without_reopening() -> Charter {
    let mut plain = draft();
    "Ada".clone_into(&mut plain.definition.contests[0].options[0].name);
    plain.with_questions(Vec::new(), vec![Question::default()])
}

#[test]
fn nobody_is_elected_without_a_ballot_on_which_members_could_say_no() {
    let book = too_few("elect");
    let under = |rules: Value| draft_without_reopening().with_bylaws(vec![from_value(rules).unwrap()]);
    let yes_or_no =
        under(json!({"ballot": "yes-no", "conditions": [{"measure": "votes", "needs": "2/3", "of": "for-and-against"}]}));
    let unlabelled = under(json!({"limits": [{"label": "employer", "at_most": 1}]}));
    for charter in [draft(), yes_or_no, unlabelled] {
        assert_eq!(book.slate(&book.call.posts[0], Some(&charter)).outcome, PostOutcome::Uncontested);
    }
}

#[test]
fn the_description_names_those_elected_without_a_vote() {
    let mut book = too_few("elect");
    let draft = draft_without_reopening();
    let slate = book.slate(&book.call.posts[0], Some(&draft));
    assert_eq!(slate.outcome, PostOutcome::Unopposed);
    book.call.closing = Some(book.closing(vec![slate], false, on(11).now).unwrap());
    assert!(book.revise(&draft, Language::default(), None).is_empty);
    let closed = book.applied_to(&draft);
    assert!(closed.definition.description.starts_with("Elected unopposed for “Board”, without a vote: Ada."));
    assert!(awaits_nominations(&closed.definition.contests[0]), "nothing is left to vote on");
}

/// Ada is admitted with Ben's support, and Ben is refused.
fn closed_book() -> Book {
    let mut book = book(&json!({"supporters": 1}));
    let (ada, ben) = (book.stand("Ada"), book.stand("Ben"));
    book.second("Ben", ada).unwrap();
    book.admit(ada).unwrap();
    book.refuse(ben);
    book.close_on(11).unwrap();
    book
}

fn texts(book: &Book) -> Vec<String> {
    book.record(book.call.closing.as_ref().unwrap()).entries.into_iter().filter_map(|entry| entry.text).collect()
}

#[test]
fn the_words_of_the_record_never_change() {
    let expected = [
        "Nominations were called for at 2031-01-01T12:00:00Z, and closed at 2031-01-11T12:00:00Z\n\
         Deadline: 2031-01-10T12:00:00Z; for consent and support: 2031-01-10T12:00:00Z\n\
         Candidates: supporters needed: 1; rules: {\"supporters\":1}\n\
         Post 1: Board; seats: 2; candidates: [\"Ada\"]; outcome: \"uncontested\"",
        "Nomination 1, for post 1, made at 2031-01-02T12:00:00Z: Ada\nNominee: Ada (ada)\nAccepted at 2031-01-02T12:00:00Z\n\
         Supporters who count: 1\nAdmitted at 2031-01-04T12:00:00Z",
        "Nomination 1 was proposed by Ada (ada) at 2031-01-02T12:00:00Z",
        "Nomination 1 was supported by Ben (ben) at 2031-01-03T12:00:00Z",
        "Nomination 2, for post 1, made at 2031-01-02T12:00:00Z: Ben\nNominee: Ben (ben)\nAccepted at 2031-01-02T12:00:00Z\n\
         Supporters who count: 0\nRefused at 2031-01-04T12:00:00Z: Too new",
        "Nomination 2 was proposed by Ben (ben) at 2031-01-02T12:00:00Z",
    ];
    assert_eq!(texts(&closed_book()), expected);
}

#[test]
fn erasing_a_member_keeps_the_hash() {
    let mut book = closed_book();
    for changed in book.without(&DataSubject::new(BTreeSet::from(["ben".to_owned()]), None, None)).unwrap() {
        book.put(changed);
    }
    let closing = book.call.closing.as_ref().unwrap();
    assert_eq!(book.record(closing).hash().ok(), Some(closing.hash));
    assert_eq!(texts(&book).len(), 3);
    assert!(!json!(book.nominations).to_string().to_lowercase().contains("ben"));
}

#[test]
fn a_nominee_who_has_left_the_roll_stands_only_where_outsiders_may() {
    for outsiders in [false, true] {
        let mut book = book(&json!({"supporters": 0, "outsiders": outsiders}));
        let admitted = book.stand("Ada");
        let waiting = book.stand("Ben");
        book.admit(admitted).unwrap();
        book.departed = Leavers::from_roll(&book.people(), std::iter::empty());
        assert_eq!(book.admit(waiting).is_ok(), outsiders);
        book.refuse(waiting);
        assert_eq!(book.closing(Vec::new(), true, on(5).now).is_ok(), outsiders);
        book.refuse(admitted);
        book.closing(Vec::new(), true, on(5).now).unwrap();
    }
}
