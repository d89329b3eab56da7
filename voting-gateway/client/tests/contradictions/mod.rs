//! What a verifier says of ledgers that no gateway would write. The members 0 to 3 are present, and weigh 1, 2, 3 and 1.

use voting_client::audit::ContradictionKind::{CastingVote, ChangedRules, Declaration, EarlyBallot, OneOffice, Seats, Wording};
use voting_client::audit::{self, Contradiction, ContradictionKind};
use voting_core::count::bylaws::{Bar, Bylaws, Condition, Labelled, Limit, Measure};
use voting_core::count::{Comparison, RequiredMajority, Thresholds, Ties};
use voting_core::election::{Charter, Contest, CountMethodId, ElectionDefinition, Question, VoteOf};
use voting_core::entry::{self, Act, Correction, Decision, Hands, Manner, Proceeding, Ruling};
use voting_core::ids::ElectionId;
use voting_core::testing::meetings::grant;
use voting_core::testing::proceedings::{amendment, carried, decision, in_session, item, retraction};
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, definition};
use voting_core::verify::Options;

const FOR: [u16; 4] = [0; 4];
const AGAINST: [u16; 4] = [1; 4];
/// The wording of the amendment 20.
const AMENDED: &str = "The fee rises to 20 euros.";

/// A meeting in session, whose motion 2 is on the agenda.
struct Meeting(SealedChain);

/// A vote with one question.
#[derive(Clone)]
struct Vote {
    id: ElectionId,
    follows: Option<ElectionId>,
    contest: Contest,
    question: Question,
    bylaws: Bylaws,
}

impl Vote {
    /// The one with the number 2 is the motion on the agenda.
    fn motion(number: u8) -> Self {
        let question = Question { is_motion: true, majority: Some(RequiredMajority::SIMPLE), ..Question::default() };
        let contest = Contest::motion(format!("Motion {number}"), ["For", "Against"]);
        Self { id: item(number).vote(), follows: None, contest, question, bylaws: Bylaws::default() }
    }

    fn election(number: u8, title: &str, names: &[&str]) -> Self {
        let thresholds = Thresholds::default().with_ties(Ties::Fail);
        let contest = Contest { thresholds, ..Contest::new(title, CountMethodId::Plurality, names.iter().copied()) };
        Self { contest, question: Question::default(), ..Self::motion(number) }.by_head()
    }

    fn as_amended() -> Self {
        Self { id: item(2).vote().successor(), ..Self::motion(2) }.worded(AMENDED)
    }

    fn worded(mut self, text: &str) -> Self {
        text.clone_into(&mut self.question.text);
        self
    }

    fn by_head(mut self) -> Self {
        self.question.is_by_head = true;
        self
    }

    fn needing(mut self, majority: &str) -> Self {
        self.question.majority = Some(majority.parse().unwrap());
        self
    }

    fn again(&self, number: u8) -> Self {
        Self { id: item(number).vote(), follows: Some(self.id), ..self.clone() }
    }

    /// A run-off for one seat.
    fn among(&self, number: u8, names: &[&str]) -> Self {
        let mut next = self.again(number);
        next.contest.seats = 1;
        next.contest.options.retain(|option| names.contains(&option.name.as_str()));
        next.bylaws.candidates.retain(|candidate| names.contains(&candidate.name.as_str()));
        next
    }
}

impl Meeting {
    fn new() -> Self {
        Self(in_session(TestChain::new(4)).unwrap())
    }

    fn charter(&self, vote: &Vote) -> Charter {
        let meeting = self.0.election();
        let groups = if vote.question.audience.is_some() { meeting.terms().audiences().to_vec() } else { Vec::new() };
        let defined = ElectionDefinition { id: vote.id, contests: vec![vote.contest.clone()], ..definition(2, &[]) };
        let mut charter = Charter::from(defined).with_questions(groups, vec![vote.question.clone()]);
        charter.terms = charter.terms.with_vote(VoteOf { meeting: meeting.id(), follows: vote.follows });
        meeting.vote_charter(charter.with_bylaws(vec![vote.bylaws.clone()]))
    }

    fn act_on(&mut self, vote: &Vote, act: Act) {
        self.0.within(vote.id, |vote| vote.act(act)).unwrap();
    }

    fn prepare(&mut self, vote: &Vote) {
        self.act_on(vote, self.charter(vote).into_act());
    }

    fn call(&mut self, vote: &Vote) {
        self.0.ask(self.charter(vote), false).unwrap();
    }

    fn cancel(&mut self, vote: &Vote) {
        self.act_on(vote, Act::Cancel { reason: "The network failed".to_owned() });
    }

    /// Holds a vote in which the members, from 0 on, choose these options.
    fn hold(&mut self, vote: &Vote, options: &[u16]) {
        self.call(vote);
        self.vote_and_close(vote, options);
    }

    fn correct_first_name(&mut self, vote: &Vote, name: &str) {
        let place = entry::Wording::Option { question: 0, option: 0 };
        self.act_on(vote, Correction::new(place, name.to_owned(), String::new()).into_act());
    }

    fn vote_and_close(&mut self, vote: &Vote, options: &[u16]) {
        for (member, option) in (0..).zip(options) {
            self.0.cast_in(vote.id, (member, 0), *option).unwrap();
        }
        self.0.conclude(vote.id).unwrap();
    }

    fn proceed(&mut self, proceeding: Proceeding) {
        self.0.proceed(proceeding).unwrap();
    }

    fn retract_last(&mut self) {
        self.proceed(retraction(self.0.election().proceedings().next_number() - 1));
    }

    fn vote_on_amendment(&mut self, options: &[u16]) {
        self.proceed(amendment(20, 2));
        self.hold(&Vote::motion(20).worded(AMENDED), options);
    }

    fn contradictions(&self) -> Vec<Contradiction> {
        let replay = audit::replay(self.0.bundle().as_slice(), Options::default(), |_| ()).unwrap();
        assert_eq!(replay.report.failure, None, "a contradiction fails no check");
        replay.contradictions()
    }

    #[track_caller]
    fn has(&self, kinds: &[ContradictionKind]) {
        let found = self.contradictions();
        assert_eq!(found.iter().map(|found| found.kind).collect::<Vec<_>>(), kinds, "{found:#?}");
    }

    /// Asserts what a decision contradicts, and retracts it.
    #[track_caller]
    fn would_have(&mut self, decision: Proceeding, kinds: &[ContradictionKind]) {
        self.proceed(decision);
        self.has(kinds);
        self.retract_last();
    }

    #[track_caller]
    fn has_only(&self, kind: ContradictionKind, words: &str) {
        let found = self.contradictions();
        assert!(matches!(found.as_slice(), [only] if only.kind == kind && only.message.contains(words)), "{found:#?}");
    }
}

fn by_hands(number: u8, in_favour: u32, against: u32, ruling: Ruling) -> Proceeding {
    decision(number, Manner::Hands, Some(Hands::new(in_favour, against, Some(0))), ruling)
}

fn elects(number: u8, manner: Manner, names: &[&str]) -> Proceeding {
    decision(number, manner, None, Ruling::Elected(names.iter().map(|name| (*name).to_owned()).collect()))
}

/// Two seats, each of which needs three votes. Ada and Bob have the same employer, who may have only one.
fn board() -> Vote {
    let mut board = Vote::election(3, "Board", &["Ada", "Bob", "Cyd", "Dan"]);
    board.contest.seats = 2;
    board.bylaws.conditions = vec![Condition::new(Measure::Votes, Bar::number(Comparison::AtLeast, 3))];
    board.bylaws.limits = vec![Limit::at_most("employer", 1)];
    let employers = [("Ada", "Acme"), ("Bob", "Acme"), ("Cyd", "Cole"), ("Dan", "Dent")];
    board.bylaws.candidates = employers.map(|(name, employer)| Labelled::new(name).with("employer", employer)).into();
    board
}

#[test]
fn a_casting_vote_needs_a_tie() {
    let mut meeting = Meeting::new();
    meeting.hold(&Vote::motion(3).by_head(), &[0, 0, 1, 1]);
    meeting.proceed(carried(3, Manner::CastingVote));
    meeting.has(&[]);
    meeting.hold(&Vote::motion(4).by_head(), &[0, 1, 1, 1]);
    meeting.proceed(carried(4, Manner::CastingVote));
    meeting.has_only(CastingVote, "no tie");
    meeting.retract_last();
    meeting.has(&[]);
}

#[test]
fn a_casting_vote_elects_only_those_who_were_tied() {
    let mut meeting = Meeting::new();
    meeting.hold(&Vote::election(3, "Chair", &["Ada", "Bob", "Cyd"]), &[0, 0, 1, 1]);
    meeting.would_have(elects(3, Manner::CastingVote, &["Bob"]), &[]);
    meeting.would_have(elects(3, Manner::CastingVote, &["Cyd"]), &[CastingVote]);
    meeting.would_have(elects(3, Manner::CastingVote, &["Ada", "Bob"]), &[CastingVote]);
}

#[test]
fn hands_must_fit_the_attendance_and_the_rules_either_way() {
    let mut meeting = Meeting::new();
    let mut motion = Vote::motion(3).by_head();
    motion.question.majority = None;
    motion.bylaws.conditions = vec![Condition::new(Measure::Votes, Bar::share(Comparison::AtLeast, 3, 4))];
    meeting.prepare(&motion);
    meeting.would_have(by_hands(3, 3, 1, Ruling::Carried), &[]);
    meeting.would_have(by_hands(3, 2, 1, Ruling::Rejected), &[]);
    meeting.would_have(by_hands(3, 2, 1, Ruling::Carried), &[Declaration]);
    meeting.would_have(by_hands(3, 3, 1, Ruling::Rejected), &[Declaration]);
    meeting.would_have(by_hands(3, 9, 0, Ruling::Carried), &[Declaration]);
    meeting.would_have(by_hands(30, 9, 0, Ruling::Carried), &[Declaration]);
}

#[test]
fn what_is_unopposed_must_still_meet_the_rules() {
    let mut meeting = Meeting::new();
    let mut motion = Vote::motion(4).by_head();
    motion.question.majority = Some(RequiredMajority::ABSOLUTE);
    meeting.prepare(&motion);
    meeting.prepare(&board());
    meeting.would_have(carried(4, Manner::Unopposed), &[Declaration]);
    meeting.would_have(elects(3, Manner::Hands, &["Ada", "Cyd"]), &[]);
    meeting.would_have(elects(3, Manner::Hands, &["Ada", "Bob"]), &[Declaration]);
    meeting.would_have(elects(3, Manner::Hands, &["Ada", "Cyd", "Dan"]), &[Declaration]);
}

#[test]
fn a_motion_is_put_as_amended_only_if_the_amendment_was_carried() {
    let after = |options: &[u16], put: &Vote| {
        let mut meeting = Meeting::new();
        meeting.vote_on_amendment(options);
        meeting.hold(put, &FOR);
        meeting
    };
    after(&FOR, &Vote::as_amended()).has(&[]);
    after(&AGAINST, &Vote::motion(2)).has(&[]);
    after(&AGAINST, &Vote::as_amended()).has_only(Wording, "as amended, although that amendment had not been carried");
    after(&FOR, &Vote::motion(2)).has_only(Wording, "in its original wording");
    after(&FOR, &Vote::as_amended().worded("The fee doubles.")).has_only(Wording, "with wording that differs");
}

#[test]
fn a_decision_has_the_wording_that_the_amendments_had_left_by_then() {
    let worded = |wording: &str| {
        let mut decision = Decision::new(item(2), "Fees".to_owned(), Manner::Unopposed, Ruling::Carried);
        wording.clone_into(&mut decision.wording);
        Proceeding::Decision(decision)
    };
    let mut meeting = Meeting::new();
    meeting.proceed(amendment(20, 2));
    meeting.proceed(carried(20, Manner::Unopposed));
    meeting.would_have(worded(AMENDED), &[]);
    meeting.would_have(worded("Motion 2"), &[Wording]);
    meeting.would_have(worded(""), &[Wording]);
    let mut meeting = Meeting::new();
    meeting.proceed(amendment(20, 2));
    meeting.proceed(carried(20, Manner::Unopposed));
    meeting.retract_last();
    meeting.proceed(worded(AMENDED));
    meeting.has_only(Wording, "had not been carried");
    meeting.retract_last();
    let correction = Correction::new(entry::Wording::Question { question: 0 }, "Motion two".to_owned(), String::new());
    meeting.act_on(&Vote::motion(2), correction.into_act());
    meeting.proceed(worded("Motion two"));
    meeting.has(&[]);
}

#[test]
fn an_amended_motion_keeps_its_majority() {
    let mut meeting = Meeting::new();
    meeting.prepare(&Vote::motion(2).needing("3/4"));
    meeting.vote_on_amendment(&FOR);
    meeting.hold(&Vote::as_amended(), &FOR);
    meeting.has_only(ChangedRules, "a different majority");
}

#[test]
fn a_repeat_keeps_the_rules_and_the_voters() {
    let mut first = Vote::motion(3).needing("3/4");
    first.bylaws.conditions = vec![Condition::new(Measure::Turnout, Bar::number(Comparison::AtLeast, 2))];
    let repeated = |again: &Vote| {
        let mut meeting = Meeting::new();
        meeting.hold(&first, &AGAINST);
        meeting.hold(again, &FOR);
        meeting
    };
    let again = first.again(4);
    let mut for_youth = again.clone();
    for_youth.question.audience = Some(0);
    repeated(&again).has(&[]);
    repeated(&again.clone().needing("2/3")).has_only(ChangedRules, "a different majority");
    repeated(&Vote { bylaws: Bylaws::default(), ..again.clone() }).has_only(ChangedRules, "different conditions");
    repeated(&for_youth).has_only(ChangedRules, "different voters");
    repeated(&again.by_head()).has_only(ChangedRules, "different weights");
}

#[test]
fn a_cancelled_vote_may_be_called_again_by_head() {
    let mut meeting = Meeting::new();
    let first = Vote::motion(3);
    meeting.call(&first);
    meeting.cancel(&first);
    meeting.hold(&first.again(4).by_head(), &FOR);
    meeting.has(&[]);
}

#[test]
fn limits_hold_across_rounds() {
    let after_ada = |run_off: &Vote| {
        let mut meeting = Meeting::new();
        meeting.hold(&board(), &[0; 4]);
        meeting.hold(run_off, &[0; 4]);
        meeting
    };
    let mut honest = board().among(4, &["Cyd", "Dan"]);
    honest.bylaws.limits[0].held.insert("Acme".to_owned(), 1);
    after_ada(&honest).has(&[]);
    after_ada(&board().among(4, &["Bob", "Cyd"])).has_only(Seats, "Ada and Bob, but its rules do not allow so many");

    let mut unlimited = board().again(4);
    unlimited.bylaws.limits.clear();
    after_ada(&unlimited).has_only(ChangedRules, "different limits");
}

#[test]
fn a_repeat_supersedes_the_winners_but_a_run_off_adds_to_them() {
    let mut meeting = Meeting::new();
    let chair = Vote::election(3, "Chair", &["Ada", "Bob", "Cyd"]);
    let repeat = chair.again(4);
    meeting.hold(&chair, &[0; 4]);
    meeting.hold(&repeat, &[1; 4]);
    meeting.has(&[]);
    meeting.hold(&repeat.among(5, &["Ada", "Cyd"]), &[1; 4]);
    meeting.has_only(Seats, "Bob and Cyd, but it has only 1 seat");
}

#[test]
fn a_round_leads_to_the_later_ones_and_to_the_winners_of_them_all() {
    let mut meeting = Meeting::new();
    let mut run_off = board().among(4, &["Cyd", "Dan"]);
    run_off.bylaws.limits[0].held.insert("Acme".to_owned(), 1);
    meeting.hold(&board(), &[0; 4]);
    meeting.call(&run_off);
    meeting.correct_first_name(&run_off, "Cydney");
    meeting.vote_and_close(&run_off, &[0; 4]);
    let replay = audit::replay(meeting.0.bundle().as_slice(), Options::default(), |_| ()).unwrap();
    let record = audit::MeetingRecord::new(replay.election.as_deref().unwrap(), replay.votes.iter().map(|vote| &**vote));
    let first = record.vote(board().id).unwrap();
    assert_eq!(record.later_rounds(first), [run_off.id]);
    assert_eq!(record.winners_of_all_rounds(first), [("Board", vec!["Ada", "Cydney"])]);
    assert!(record.later_rounds(record.vote(run_off.id).unwrap()).is_empty());
}

#[test]
fn nobody_is_elected_who_has_withdrawn_in_an_earlier_round() {
    let chair = Vote::election(3, "Chair", &["Ada", "Bob", "Cyd"]);
    let after = |reason: &str, winner: u16| {
        let mut meeting = Meeting::new();
        meeting.call(&chair);
        meeting.act_on(&chair, Act::Withdraw { contest: 0, option: 0, reason: reason.to_owned() });
        meeting.cancel(&chair);
        meeting.hold(&chair.again(4), &[winner; 4]);
        meeting
    };
    after("Has left", 0).has_only(ContradictionKind::Withdrawn, "Ada is elected");
    after("Has left", 1).has(&[]);
    after("Already elected to “Clerk”", 0).has(&[]);
}

#[test]
fn one_office_holds_across_votes_for_as_long_as_both_results_stand() {
    let mut meeting = Meeting::new();
    let chair = Vote::election(3, "Chair", &["Ada", "Bob"]);
    let mut treasurer = Vote::election(4, "Treasurer", &["Ada", "Cyd"]);
    treasurer.bylaws.one_office = true;
    meeting.hold(&chair, &[0, 0, 1, 1]);
    meeting.proceed(elects(3, Manner::CastingVote, &["Ada"]));
    meeting.hold(&treasurer, &[0; 4]);
    meeting.has_only(OneOffice, "Ada is elected in both “Chair” and “Treasurer”");
    meeting.hold(&treasurer.again(5), &[1; 4]);
    meeting.has(&[]);
}

#[test]
fn a_holder_does_not_overrule_an_early_ballot_that_was_set_aside() {
    let repeated = |is_by_proxy: bool| {
        let mut meeting = Meeting::new();
        let first = Vote::motion(3);
        let again = first.again(4);
        meeting.0.attend([4], grant(0)).unwrap();
        meeting.0.ask(meeting.charter(&first), true).unwrap();
        meeting.0.cast_in(first.id, (4, 0), 1).unwrap();
        meeting.act_on(&first, Act::CallVote);
        meeting.cancel(&first);
        meeting.call(&again);
        meeting.0.cast_in(again.id, if is_by_proxy { (0, 1) } else { (4, 0) }, 0).unwrap();
        meeting.0.conclude(again.id).unwrap();
        meeting
    };
    repeated(false).has(&[]);
    repeated(true).has_only(EarlyBallot, "by proxy for 1 member who had voted early");
}

#[test]
fn the_rounds_of_two_questions_are_kept_apart_even_under_one_title() {
    let mut meeting = Meeting::new();
    let first = Vote::election(3, "Auditor", &["Ada", "Bob", "Cyd"]);
    let second = Vote::election(3, "Auditor", &["Ada", "Dan"]);
    let mut both = meeting.charter(&first);
    both.definition.contests.push(second.contest.clone());
    meeting.0.ask(both.with_questions(Vec::new(), vec![first.question.clone(); 2]), false).unwrap();
    meeting.act_on(&first, Act::Withdraw { contest: 0, option: 0, reason: "Prefers the other post".to_owned() });
    meeting.vote_and_close(&first, &[]);
    meeting.hold(&first.among(4, &["Bob", "Cyd"]), &[0; 4]);
    meeting.hold(&second.again(5), &[0; 4]);
    meeting.has(&[]);
    let replay = audit::replay(meeting.0.bundle().as_slice(), Options::default(), |_| ()).unwrap();
    let record = audit::MeetingRecord::new(replay.election.as_deref().unwrap(), replay.votes.iter().map(|vote| &**vote));
    let later_rounds = |number: u8| record.later_rounds(record.vote(item(number).vote()).unwrap()).len();
    assert_eq!([3, 4, 5].map(later_rounds), [2, 0, 0]);
}

#[test]
fn a_decision_outlasts_a_further_correction_of_its_winners_name() {
    let mut meeting = Meeting::new();
    let chair = Vote::election(3, "Chair", &["Ada Lark"]);
    meeting.prepare(&chair);
    meeting.correct_first_name(&chair, "Ada Clark");
    meeting.proceed(elects(3, Manner::Unopposed, &["Ada Clark"]));
    meeting.correct_first_name(&chair, "Ada Clarke");
    meeting.has(&[]);
}

#[test]
fn a_casting_vote_gives_an_office_also_to_somebody_whom_it_does_not_name() {
    let mut council = Vote::election(3, "Council", &["Ada", "Bob", "Cyd"]);
    council.contest.seats = 2;
    council.question.is_by_head = false;
    council.bylaws.limits = vec![Limit::at_most("employer", 1), Limit::at_most("region", 1)];
    for (name, employer, region) in [("Ada", "Acme", "North"), ("Bob", "Acme", "South"), ("Cyd", "Bolt", "North")] {
        council.bylaws.candidates.push(Labelled::new(name).with("employer", employer).with("region", region));
    }
    let mut clerk = Vote::election(4, "Clerk", &["Cyd", "Dan"]);
    clerk.bylaws.one_office = true;
    let mut meeting = Meeting::new();
    meeting.hold(&council, &[0, 0, 1, 2]);
    meeting.proceed(elects(3, Manner::CastingVote, &["Bob"]));
    meeting.hold(&clerk, &[0; 4]);
    meeting.has_only(OneOffice, "Cyd is elected in both");
}

#[test]
fn a_casting_vote_is_held_against_what_happened_in_a_cancelled_run_off() {
    let chair = Vote::election(3, "Chair", &["Bob", "Ada", "Cyd"]);
    let run_off = chair.again(4);
    let mut meeting = Meeting::new();
    meeting.hold(&chair, &[0, 1, 2]);
    meeting.call(&run_off);
    meeting.correct_first_name(&run_off, "Rob");
    meeting.act_on(&run_off, Act::Withdraw { contest: 0, option: 1, reason: "Has left".to_owned() });
    meeting.cancel(&run_off);
    meeting.proceed(elects(3, Manner::CastingVote, &["Ada"]));
    meeting.has_only(ContradictionKind::Withdrawn, "Ada is elected");
    meeting.retract_last();

    meeting.proceed(elects(3, Manner::CastingVote, &["Bob"]));
    let mut clerk = Vote::election(5, "Clerk", &["Rob", "Eve"]);
    clerk.bylaws.one_office = true;
    meeting.hold(&clerk, &[0; 4]);
    meeting.has_only(OneOffice, "Rob is elected in both");
}

#[test]
fn a_withdrawal_frees_only_the_holders_of_those_who_voted_before_it() {
    let first = Vote::election(3, "Chair", &["Ada", "Bob", "Cyd"]);
    let again = first.among(4, &["Bob", "Cyd"]);
    let mut meeting = Meeting::new();
    meeting.0.attend([4], grant(0)).unwrap();
    meeting.0.attend([5], grant(1)).unwrap();
    meeting.0.ask(meeting.charter(&first), true).unwrap();
    meeting.0.cast_in(first.id, (4, 0), 1).unwrap();
    meeting.act_on(&first, Act::Withdraw { contest: 0, option: 0, reason: "Has left".to_owned() });
    meeting.0.cast_in(first.id, (5, 0), 1).unwrap();
    meeting.act_on(&first, Act::CallVote);
    meeting.cancel(&first);
    meeting.call(&again);
    meeting.0.cast_in(again.id, (0, 1), 1).unwrap();
    meeting.has(&[]);
    meeting.0.cast_in(again.id, (1, 2), 1).unwrap();
    meeting.has_only(EarlyBallot, "for 1 member");
}

#[test]
fn hands_count_by_head_if_the_last_cancelled_round_did() {
    let mut meeting = Meeting::new();
    for round in [Vote::motion(3), Vote::motion(3).again(4).by_head()] {
        meeting.call(&round);
        meeting.cancel(&round);
    }
    meeting.proceed(by_hands(3, 2, 1, Ruling::Rejected));
    meeting.has_only(Declaration, "cannot be rejected");
}
