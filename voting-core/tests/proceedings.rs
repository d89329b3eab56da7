//! Format version 6: the rules for a meeting's proceedings. `proceedings_kept.rs` follows them into records, archives and bundles.

use voting_core::ballot::{Selection, proxy_sequence};
use voting_core::count::{MajorityBase, RequiredMajority};
use voting_core::election::{Attachment, Headcount, MAX_OPTIONS, MAX_TEXT_BYTES, Phase, Precedence, Quorum};
use voting_core::entry::AttendanceChange::{Arrive, Leave, Revoke};
use voting_core::entry::Manner::{CastingVote, Hands as ByHands, Unopposed};
use voting_core::entry::Proceeding::{Debate, Order, Resumption, Withdrawal};
use voting_core::entry::Ruling::{Carried, Elected, Rejected};
use voting_core::entry::{Act, Amendment, Decision, Hands, Notice, Proceeding, Topic};
use voting_core::state::{MAX_PROCEEDINGS, MAX_REPRESENTATIVE_KEYS, MAX_REPRESENTATIVES};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::meetings::{self, grant};
use voting_core::testing::proceedings::{
    self, GUEST, RULES, adjournment, amendment, carried, decision, item, representative, retraction, topic,
};
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, definition, key, statutes};
use voting_core::{Digest, PublicKey, Timestamp};

use crate::common::code;
use crate::common::elections::copy_of;
use crate::meetings::{AGAINST, FOR, cancel, outcome, replace, state};

const ACCEPTED: &str = "accepted";

pub(crate) fn draft() -> SealedChain {
    statutes::draft(TestChain::new(1), meetings::charter(1)).unwrap()
}

fn in_session() -> SealedChain {
    proceedings::in_session(TestChain::new(1)).unwrap()
}

/// A meeting in session that has no proceeding, and so no further rules.
pub(crate) fn plain_session() -> SealedChain {
    let mut meeting = draft().announced().unwrap();
    meeting.advance(Phase::Open).and_then(|()| meeting.attend(0..4, Arrive)).unwrap();
    meeting
}

/// What the ledger would say to a proceeding. The meeting stays as it is.
fn verdict(meeting: &SealedChain, proceeding: &Proceeding) -> &'static str {
    copy_of(meeting).proceed(proceeding.clone()).map_or_else(|refusal| refusal.code(), |()| ACCEPTED)
}

#[track_caller]
fn assert_all(meeting: &SealedChain, expected: &str, proceedings: &[Proceeding]) {
    for proceeding in proceedings {
        assert_eq!(verdict(meeting, proceeding), expected, "{proceeding:?}");
    }
}

pub(crate) fn hands(in_favour: u32, against: u32, abstaining: u32) -> Option<Hands> {
    Some(Hands::new(in_favour, against, Some(abstaining)))
}

/// A decision that an item is carried, with changes.
pub(crate) fn decision_with(number: u8, change: impl FnOnce(&mut Decision)) -> Proceeding {
    let mut decision = Decision::new(item(number), format!("Item {number}"), ByHands, Carried);
    change(&mut decision);
    Proceeding::Decision(decision)
}

pub(crate) fn topic_with(number: u8, change: impl FnOnce(&mut Topic)) -> Proceeding {
    let mut topic = Topic::new(item(number), format!("Item {number}"));
    change(&mut topic);
    Proceeding::Topic(topic)
}

pub(crate) fn document(name: &str) -> Attachment {
    Attachment { name: name.to_owned(), sha256: Digest([7; 32]), bytes: 12_345 }
}

pub(crate) fn notice() -> Proceeding {
    Proceeding::Notice(Notice::new(Some(TestChain::FOUNDED), "The town hall\nMarket Square 1".to_owned()))
}

fn after_the_year_9999() -> Timestamp {
    borsh::from_slice(&(Timestamp::MAX.as_millis() + 1).to_le_bytes()).unwrap()
}

/// One of each kind, in the order of the variants.
pub(crate) fn every_kind() -> [Proceeding; 12] {
    [
        Proceeding::Procedure(RULES),
        notice(),
        topic(11),
        Withdrawal(item(99)),
        Order(vec![item(2)]),
        Debate(None),
        amendment(20, 2),
        carried(30, Unopposed),
        retraction(99),
        adjournment(),
        Resumption,
        representative(GUEST, GUEST),
    ]
}

/// The Python verifier and the fuzzer get their proceedings from this list.
#[test]
fn every_kind_lacks_no_variant() {
    let next_tag = every_kind().len() as u8;
    let refusal = borsh::from_slice::<Proceeding>(&[next_tag]).err().map(|error| error.to_string()).unwrap_or_default();
    assert!(refusal.contains("variant tag"), "add the new proceeding to `every_kind`");
}

/// Proceedings that a draft refuses only for their contents.
pub(crate) fn unsound_in_a_draft() -> Vec<Proceeding> {
    let mut rules = RULES;
    rules.second_call = Some(Quorum { of_members: Some(RequiredMajority::SIMPLE.of(MajorityBase::Present)), ..Quorum::default() });
    vec![
        Proceeding::Procedure(rules),
        Proceeding::Notice(Notice::new(Some(after_the_year_9999()), String::new())),
        Proceeding::Notice(Notice::new(None, "x".repeat(1_001))),
        topic_with(11, |topic| topic.title.clear()),
        topic_with(11, |topic| topic.title = "x".repeat(301)),
        topic_with(11, |topic| topic.text = "x".repeat(MAX_TEXT_BYTES + 1)),
        topic_with(11, |topic| topic.attachments = vec![document("Accounts.pdf"); 11]),
        topic_with(11, |topic| topic.attachments = vec![document("Two\nlines")]),
        Order(vec![item(2), item(10), item(2)]),
    ]
}

/// The same for a meeting in session.
pub(crate) fn unsound_in_session() -> Vec<Proceeding> {
    let reworded = |wording: &str| Proceeding::Amendment(Amendment::new(item(20), item(2).vote(), wording.to_owned()));
    vec![
        reworded(""),
        reworded("The fee \u{202e}rises."),
        decision_with(30, |decision| decision.title.clear()),
        decision_with(30, |decision| decision.wording = "The fee rises. ".to_owned()),
        decision(30, Unopposed, None, Elected(Vec::new())),
        decision(30, Unopposed, None, Elected(vec!["A".to_owned(); MAX_OPTIONS + 1])),
        decision(30, Unopposed, None, Elected(vec!["Ada".to_owned(), String::new()])),
        decision(30, Unopposed, None, Rejected),
        decision(30, Unopposed, hands(4, 0, 0), Carried),
        decision(30, ByHands, hands(2, 2, 0), Carried),
        decision(30, ByHands, hands(1, 2, 0), Elected(vec!["Ada".to_owned()])),
        decision(30, CastingVote, hands(2, 1, 0), Carried),
        Proceeding::Retraction { decision: 1, reason: String::new() },
        Proceeding::Adjournment { until: after_the_year_9999(), place: String::new() },
        Proceeding::Adjournment { until: Timestamp::MAX, place: " The library".to_owned() },
    ]
}

#[test]
fn only_a_meeting_has_proceedings() {
    let mut meeting = in_session();
    assert_eq!(code(meeting.within(item(2).vote(), |vote| vote.proceed(topic(11)))), "no_meeting");
    meeting.chain.open_election(&definition(9, &["Ada", "Bob"]), 2).unwrap();
    assert_eq!(code(meeting.within(item(9).vote(), |election| election.proceed(topic(11)))), "no_meeting");
}

#[test]
fn each_kind_has_its_phases() {
    let (mut ready, mut closed) = (draft(), in_session());
    ready.advance(Phase::Ready).and_then(|()| closed.advance(Phase::Closed)).unwrap();
    let stages = [('d', draft()), ('r', ready), ('s', draft().announced().unwrap()), ('o', in_session()), ('c', closed)];
    let phases = every_kind().map(|kind| {
        let allowed = stages.iter().filter(|(_, meeting)| verdict(meeting, &kind) != "wrong_phase");
        allowed.map(|(letter, _)| *letter).collect::<String>()
    });
    assert_eq!(phases, ["dr", "drs", "drso", "drso", "drso", "o", "o", "o", "o", "o", "o", "so"]);
}

#[test]
fn contents_are_checked() {
    assert_all(&draft(), "invalid_proceeding", &unsound_in_a_draft());
    let meeting = in_session();
    assert_all(&meeting, "invalid_proceeding", &unsound_in_session());
    let at_the_limit = [
        topic_with(11, |topic| topic.text = "x".repeat(MAX_TEXT_BYTES)),
        topic_with(11, |topic| topic.attachments = vec![document("Accounts.pdf"); 10]),
        decision(30, ByHands, hands(3, 1, 0), Rejected),
        decision(30, CastingVote, hands(2, 2, 0), Rejected),
        Proceeding::Adjournment { until: Timestamp::MAX, place: String::new() },
    ];
    assert_all(&meeting, ACCEPTED, &at_the_limit);
}

#[test]
fn a_topic_can_be_replaced_until_it_is_withdrawn() {
    let mut meeting = in_session();
    meeting.proceed(amendment(20, 2)).unwrap();
    assert_all(&meeting, "out_of_order", &[topic(2), topic(20), Withdrawal(item(2)), Withdrawal(item(99))]);
    assert_all(&meeting, ACCEPTED, &[Order(vec![item(99), item(2)]), Debate(Some(item(99)))]);
    meeting.proceed(topic_with(10, |topic| topic.title = "Accounts".to_owned())).unwrap();
    assert_eq!(meeting.election().proceedings().topic(item(10)).unwrap().title, "Accounts");

    meeting.proceed(Withdrawal(item(10))).unwrap();
    assert_eq!(meeting.election().proceedings().topic(item(10)), None);
    assert_all(&meeting, "out_of_order", &[topic(10), Withdrawal(item(10)), carried(10, ByHands), amendment(10, 2)]);
}

#[test]
fn only_a_waiting_motion_is_amended() {
    let mut meeting = in_session();
    meeting.proceed(amendment(20, 2)).unwrap();
    let misplaced = [amendment(20, 2), amendment(10, 2), amendment(2, 2), amendment(21, 10), amendment(21, 99)];
    assert_all(&meeting, "out_of_order", &misplaced);
    meeting.proceed(carried(2, ByHands)).unwrap();
    assert_eq!(code(meeting.proceed(amendment(21, 2))), "already_decided");

    let ahead = meeting.ask(meeting.motion(3, false, MajorityBase::Cast), true).unwrap();
    meeting.proceed(amendment(21, 3)).unwrap();
    meeting.within(ahead, |vote| vote.act(Act::CallVote)).unwrap();
    meeting.put_on_agenda(4).and_then(|()| meeting.within(item(4).vote(), |vote| vote.act(cancel()))).unwrap();
    assert_all(&meeting, "out_of_order", &[amendment(22, 3), amendment(22, 4)]);
}

#[test]
fn a_decision_stands_until_it_is_retracted() {
    let mut meeting = in_session();
    meeting.proceed(carried(10, ByHands)).unwrap();
    assert_all(&meeting, "already_decided", &[carried(10, Unopposed), topic(10), Withdrawal(item(10))]);
    assert_all(&meeting, "out_of_order", &[retraction(0), retraction(2), retraction(4)]);
    meeting.proceed(retraction(3)).unwrap();
    assert_eq!(meeting.election().proceedings().decision(item(10), 0), None);

    meeting.proceed(decision(10, ByHands, None, Rejected)).unwrap();
    assert_eq!(code(meeting.proceed(retraction(3))), "out_of_order");
    let (minuted, standing) = meeting.election().proceedings().decision(item(10), 0).unwrap();
    assert_eq!((minuted.number, minuted.present, &standing.ruling), (5, Headcount { voters: 4, weight: 7 }, &Rejected));
}

#[test]
fn a_decision_needs_a_quorum_and_no_ballot_under_way() {
    let mut meeting = in_session();
    let impossible = [decision(30, ByHands, hands(5, 4, 1), Carried), decision_with(30, |decision| decision.contest = 1)];
    assert_all(&meeting, "out_of_order", &impossible);
    assert_eq!(verdict(&meeting, &decision(30, ByHands, hands(5, 4, 0), Carried)), ACCEPTED);
    meeting.attend([3], Leave).unwrap();
    assert_all(&meeting, "inquorate", &[carried(30, Unopposed), carried(30, CastingVote)]);

    meeting.attend([3], Arrive).unwrap();
    let vote = meeting.ask(meeting.motion(2, false, MajorityBase::Cast), false).unwrap();
    assert_all(&meeting, "vote_in_progress", &[carried(30, ByHands), adjournment()]);
    meeting.within(vote, |vote| vote.act(cancel())).unwrap();
    meeting.proceed(carried(2, ByHands)).unwrap();
}

#[test]
fn a_vote_that_is_decided_is_not_called() {
    let mut meeting = in_session();
    meeting.proceed(carried(2, Unopposed)).unwrap();
    let motion = meeting.motion(2, false, MajorityBase::Cast);
    assert_eq!(code(meeting.ask(motion.clone(), false)), "already_decided");
    let vote = meeting.ask(motion, true).unwrap();
    assert_eq!(code(meeting.within(vote, |vote| vote.act(Act::CallVote))), "already_decided");
    meeting.proceed(retraction(3)).unwrap();
    meeting.within(vote, |vote| vote.act(Act::CallVote)).unwrap();
}

#[test]
fn only_a_casting_vote_follows_a_ballot() {
    assert_eq!(verdict(&plain_session(), &carried(30, CastingVote)), "out_of_order");
    let mut meeting = in_session();
    let vote = meeting.ask(meeting.motion(2, false, MajorityBase::Cast), false).unwrap();
    meeting.cast_in(vote, (0, 0), AGAINST).and_then(|()| meeting.within(vote, |vote| vote.advance(Phase::Closed))).unwrap();
    assert_eq!(code(meeting.proceed(carried(2, CastingVote))), "out_of_order");
    meeting.within(vote, SealedChain::finish_with_paper).unwrap();
    let of_no_question = decision_with(2, |decision| (decision.manner, decision.contest) = (CastingVote, 1));
    assert_all(&meeting, "out_of_order", &[carried(2, ByHands), decision(2, CastingVote, hands(1, 1, 0), Carried), of_no_question]);

    // The ledger asks neither for a quorum nor for a tie, and leaves the count alone.
    meeting.attend([3], Leave).and_then(|()| meeting.proceed(carried(2, CastingVote))).unwrap();
    assert_eq!(outcome(&state(&meeting, vote)), (0, 1, false));
    assert_eq!(code(meeting.proceed(carried(2, CastingVote))), "already_decided");
}

#[test]
fn an_adjournment_checks_everybody_out_and_keeps_proxies_and_early_ballots() {
    let mut meeting = in_session();
    let vote = meeting.ask(meeting.motion(2, false, MajorityBase::Cast), true).unwrap();
    meeting.attend([4], grant(0)).and_then(|()| meeting.cast_in(vote, (8, 0), FOR)).unwrap();
    assert_eq!(code(meeting.proceed(Resumption)), "out_of_order");
    meeting.proceed(adjournment()).unwrap();
    let (attendance, minuted) = (meeting.election().attendance(), meeting.election().proceedings().get(3).unwrap());
    assert_eq!((minuted.present.voters, minuted.represented.voters, minuted.quorum.is_met()), (4, 1, true));
    assert_eq!([attendance.present(), attendance.represented()], [Headcount::default(); 2]);
    assert_eq!([0, 4].map(|member| attendance.next_sequence(&pseudonym(member))), [3, 2]);

    assert_all(&meeting, "adjourned", &[Debate(None), amendment(20, 2), carried(30, ByHands)]);
    assert_eq!(code(meeting.attend([0], Arrive)), "adjourned");
    assert_eq!(code(meeting.within(vote, |vote| vote.act(Act::CallVote))), "adjourned");
    assert_all(&meeting, ACCEPTED, &[topic(11), representative(GUEST, GUEST)]);
    meeting.attend([5], grant(0)).and_then(|()| meeting.cast_in(vote, (7, 0), FOR)).unwrap();

    meeting.proceed(Resumption).and_then(|()| meeting.attend([0, 1], Arrive)).unwrap();
    meeting.within(vote, |vote| vote.act(Act::CallVote)).and_then(|()| meeting.cast_in(vote, (0, 1), AGAINST)).unwrap();
    assert_eq!(outcome(&meeting.conclude(vote).unwrap()), (5, 2, true));
}

#[test]
fn the_second_call_follows_only_a_sitting_without_a_quorum() {
    let needed = |meeting: &SealedChain| meeting.election().quorum().unwrap().needed.voters;
    let mut meeting = in_session();
    [adjournment(), adjournment(), Resumption].into_iter().for_each(|proceeding| meeting.proceed(proceeding).unwrap());
    assert_eq!(needed(&meeting), 4, "the hall is empty when the date is moved, which does not count");

    meeting.attend(0..3, Arrive).and_then(|()| meeting.proceed(adjournment())).unwrap();
    meeting.proceed(Resumption).and_then(|()| meeting.attend([0], Arrive)).unwrap();
    let motion = meeting.motion(2, false, MajorityBase::Cast);
    assert_eq!(code(meeting.ask(motion.clone(), false)), "inquorate");
    meeting.attend([1], Arrive).and_then(|()| meeting.proceed(adjournment())).unwrap();
    meeting.proceed(Resumption).and_then(|()| meeting.attend([0, 1], Arrive)).unwrap();
    let vote = meeting.ask(motion, false).unwrap();
    assert_eq!(state(&meeting, vote).vote().unwrap().call().unwrap().quorum.needed.voters, 2);

    let mut plain = plain_session();
    plain.attend([3], Leave).and_then(|()| plain.proceed(adjournment())).unwrap();
    assert_eq!(needed(&plain), 4);
}

#[test]
fn a_representative_needs_the_rule_and_shares_nothing_with_a_member() {
    assert_eq!(verdict(&plain_session(), &representative(GUEST, GUEST)), "out_of_order");
    let mut charter = meetings::charter(1);
    charter.terms = charter.terms.with_proxies(None);
    let mut without_proxies = statutes::draft(TestChain::new(1), charter).unwrap();
    without_proxies.proceed(Proceeding::Procedure(RULES)).unwrap();
    assert_eq!(verdict(&without_proxies.announced().unwrap(), &representative(GUEST, GUEST)), "out_of_order");

    let mut meeting = in_session();
    meeting.proceed(representative(GUEST, GUEST)).unwrap();
    assert_eq!(verdict(&meeting, &representative(0, 50)), "already_certified");
    assert_all(&meeting, "key_in_use", &[representative(50, 0), representative(50, GUEST), representative(GUEST, GUEST)]);
    assert_eq!(verdict(&meeting, &Proceeding::Representative { pseudonym: pseudonym(50), key: PublicKey([0; 32]) }), "invalid_key");
    meeting.act(Act::ExtendRoll { voters: 1, weight: 1, reason: "Joined in May".to_owned() }).unwrap();
    for (person, device, expected) in [(GUEST, 9, "already_certified"), (9, GUEST, "key_in_use")] {
        let certification = meeting.chain.certification(meeting.id, [(pseudonym(person), 1, device)].into_iter());
        assert_eq!(code(meeting.chain.append(&[certification]).map(|_| ())), expected);
    }
    assert_eq!(code(replace(&mut meeting, key(GUEST).public(), 50)), "key_not_certified");
    assert_eq!(code(replace(&mut meeting, key(0).public(), GUEST)), "key_in_use");
    assert_eq!((meeting.election().certified(), meeting.election().voter_of_key(&key(GUEST).public())), (9, None));
}

#[test]
fn a_representative_votes_only_for_others() {
    let mut meeting = in_session();
    assert_eq!(code(meeting.attend([4], grant(GUEST))), "not_a_member");
    meeting.proceed(representative(GUEST, GUEST)).unwrap();
    assert_eq!([grant(0), Revoke].map(|change| code(meeting.attend([GUEST], change))), ["out_of_order"; 2]);
    assert_eq!(code(meeting.attend([4, 5, 6], grant(GUEST))), "proxy_cap");
    meeting.attend([4], grant(GUEST)).and_then(|()| meeting.attend([GUEST], Arrive)).unwrap();
    assert_eq!(meeting.election().quorum().unwrap().counted, Headcount { voters: 5, weight: 9 });

    let mut motion = meeting.motion(2, true, MajorityBase::Cast);
    motion.terms = motion.terms.with_paper(Some(Precedence::PaperWins));
    let vote = meeting.ask(motion, false).unwrap();
    let called = state(&meeting, vote);
    assert_eq!((called.roll_size(), called.vote().unwrap().is_entitled(&pseudonym(GUEST))), (5, false));
    assert_eq!(code(meeting.cast_in(vote, (GUEST, 0), FOR)), "key_not_certified");
    assert_eq!(code(meeting.within(vote, |vote| vote.act(statutes::marks([GUEST])))), "not_present");

    meeting.proceed(representative(GUEST, 50)).unwrap();
    assert_eq!(code(meeting.cast_in(vote, (GUEST, 1), FOR)), "key_replaced");
    assert_eq!(code(meeting.attend([GUEST], Leave)), "not_the_member");
    assert_eq!(code(meeting.cast_in(vote, (50, 2), FOR)), "not_the_holder");
    let challenge = meeting.within(vote, |vote| vote.challenge(50, proxy_sequence(1, 1), &[Selection::Blank]));
    meeting.chain.append(&[challenge]).unwrap();
    meeting.cast_in(vote, (50, 1), FOR).unwrap();
    let voices: Vec<_> = state(&meeting, vote).online_voices().map(|voice| (voice.member, voice.person)).collect();
    assert_eq!(voices, [(pseudonym(4), pseudonym(GUEST))]);
}

#[test]
fn a_refused_proceeding_changes_nothing() {
    let mut meeting = in_session();
    meeting.ask(meeting.motion(2, false, MajorityBase::Cast), false).unwrap();
    let before = meeting.election().digest();
    for refused in [adjournment(), representative(0, 50)] {
        let entries = meeting.proceeding_entries([refused]);
        meeting.chain.append_unchecked(&entries);
    }
    let after = meeting.election();
    assert_eq!((after.digest(), after.attendance().present().voters, after.proceedings().next_number()), (before, 4, 3));
    meeting.proceed(representative(GUEST, 50)).unwrap();
}

#[test]
fn proceedings_representatives_and_their_keys_are_limited() {
    let mut meeting = in_session();
    let devices = (0..u64::from(MAX_REPRESENTATIVE_KEYS)).map(|device| representative(GUEST, 100 + device));
    let others = (1..MAX_REPRESENTATIVES as u64).map(|person| representative(200 + person, 200 + person));
    let entries = meeting.proceeding_entries(devices.chain(others));
    meeting.chain.append(&entries).unwrap();
    assert_all(&meeting, "too_many_proceedings", &[representative(GUEST, 50), representative(50, 50)]);
    meeting.proceed(representative(201, 50)).unwrap();

    let rest = meeting.election().proceedings().next_number()..=MAX_PROCEEDINGS;
    let entries = meeting.proceeding_entries(rest.map(|_| Debate(None)));
    meeting.chain.append(&entries).unwrap();
    assert_eq!(code(meeting.proceed(Debate(None))), "too_many_proceedings");
    meeting.advance(Phase::Closed).unwrap();
}
