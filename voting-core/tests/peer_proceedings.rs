//! Compares the library with the Python verifier on a meeting's proceedings, in the manner of `peer_meetings.rs`.

use voting_core::PublicKey;
use voting_core::ballot::{Selection, proxy_sequence};
use voting_core::count::MajorityBase;
use voting_core::election::{Phase, Precedence};
use voting_core::entry::AttendanceChange::{Arrive, Leave, Revoke};
use voting_core::entry::Manner::{CastingVote, Hands as ByHands, Unopposed};
use voting_core::entry::Proceeding::{Debate, Order, Resumption, Withdrawal};
use voting_core::entry::Ruling::{Carried, Rejected};
use voting_core::entry::{Act, AttendanceStep, Procedure, Proceeding};
use voting_core::state::MAX_REPRESENTATIVE_KEYS;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::meetings::grant;
use voting_core::testing::proceedings::{
    GUEST, RULES, adjournment, amendment, carried, decision, item, representative, retraction, topic,
};
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::statutes;

use crate::common::elections::do_duties;
use crate::meetings::cancel;
use crate::peer_sealed::Trial;
use crate::proceedings::{decision_with, draft, every_kind, hands, notice, unsound_in_a_draft, unsound_in_session};

/// The key of the representative's second phone.
const NEW_PHONE: u64 = 50;

impl Trial {
    fn fork_each(&mut self, proceedings: impl IntoIterator<Item = Proceeding>) {
        proceedings.into_iter().for_each(|proceeding| self.fork_act(proceeding.into_act()));
    }

    fn proceed(&mut self, proceedings: impl IntoIterator<Item = Proceeding>) {
        proceedings.into_iter().for_each(|proceeding| self.sealed.proceed(proceeding).unwrap());
    }
}

/// Announces a meeting with the topic 10 and the motions 2 and 3. Its last statement of the rules holds.
fn announce(trial: &mut Trial) {
    trial.sealed.put_on_agenda(2).and_then(|()| trial.sealed.put_on_agenda(3)).unwrap();
    trial.fork_in(item(2).vote(), topic(10).into_act());
    trial.fork_each(every_kind());
    trial.fork_each(unsound_in_a_draft());
    trial.proceed([Proceeding::Procedure(Procedure::default()), notice(), topic(10), topic(11), Withdrawal(item(11))]);
    trial.fork_each([topic(2), topic(10), topic(11), Withdrawal(item(2)), Withdrawal(item(11))]);
    trial.sealed.advance(Phase::Ready).unwrap();
    trial.proceed([Proceeding::Procedure(RULES)]);
    do_duties(&mut trial.sealed);
    trial.sealed.advance(Phase::Scheduled).unwrap();
    trial.record(trial.sealed.entitle(0..statutes::VOTERS));
    trial.fork_each([Proceeding::Procedure(RULES), notice(), Debate(None)]);
}

/// The representative gets proxy 1, for member 4.
fn admit_a_representative(trial: &mut Trial) {
    let id = trial.sealed.id;
    trial.fork_attendance(&[4], grant(GUEST));
    trial.proceed([representative(GUEST, GUEST)]);
    let unusable = Proceeding::Representative { pseudonym: pseudonym(60), key: PublicKey([0; 32]) };
    trial.fork_each([representative(0, 60), representative(60, 0), representative(60, GUEST), unusable]);
    let devices = (0..u64::from(MAX_REPRESENTATIVE_KEYS)).map(|device| representative(GUEST, 100 + device));
    trial.fork(&trial.sealed.proceeding_entries(devices));
    trial.sealed.act(Act::ExtendRoll { voters: 1, weight: 1, reason: "Joined in May".to_owned() }).unwrap();
    for (person, device) in [(GUEST, 9), (9, GUEST)] {
        trial.fork(&[trial.sealed.chain.certification(id, [(pseudonym(person), 1, device)].into_iter())]);
    }
    trial.fork(&[trial.replacement(id, GUEST, 60)]);
    trial.fork(&[trial.replacement(id, 0, GUEST)]);
    [grant(99), Revoke].into_iter().for_each(|change| trial.fork_attendance(&[GUEST], change));
    trial.fork_attendance(&[4, 5, 6], grant(GUEST));
    trial.sealed.attend([4], grant(GUEST)).unwrap();
}

/// The first sitting has its quorum, and the second does not. In the third, the members 0 and 3 and the representative attend.
fn adjourn_twice(trial: &mut Trial) {
    let motion = trial.sealed.motion(2, false, MajorityBase::Cast);
    trial.sealed.advance(Phase::Open).and_then(|()| trial.sealed.attend(0..4, Arrive)).unwrap();
    trial.fork_each([notice(), Resumption]);
    trial.proceed([adjournment(), adjournment()]);
    trial.fork_each([Debate(None), amendment(20, 2), carried(30, ByHands), topic(12), Order(vec![item(3)])]);
    trial.fork_attendance(&[0], Arrive);
    trial.fork_attendance(&[5], grant(0));
    trial.fork_opening(motion.clone(), false);
    trial.fork_opening(motion.clone(), true);

    trial.proceed([Resumption]);
    trial.fork_act(Act::Attendance(vec![AttendanceStep::new(pseudonym(1), 2, Arrive)]));
    trial.sealed.attend([0, 3, GUEST], Arrive).unwrap();
    trial.fork_each([carried(30, ByHands)]);
    trial.fork_opening(motion.clone(), false);
    trial.proceed([adjournment(), Resumption]);
    trial.sealed.attend([GUEST], Arrive).unwrap();
    trial.fork_opening(motion.clone(), false);
    trial.sealed.attend([0, 3], Arrive).unwrap();
    trial.fork_opening(motion, false);
}

fn amend_and_decide(trial: &mut Trial) {
    trial.fork_each(unsound_in_session());
    trial.proceed([Debate(Some(item(2))), amendment(20, 2), amendment(21, 2), Withdrawal(item(21))]);
    trial.fork_each([amendment(20, 2), amendment(11, 2), amendment(3, 2), amendment(22, 10), topic(20), carried(21, ByHands)]);
    trial.fork_each([
        decision(20, ByHands, hands(6, 4, 1), Carried),
        decision(20, ByHands, hands(6, 4, 0), Rejected),
        decision(20, CastingVote, hands(1, 1, 1), Carried),
        decision_with(20, |decision| decision.contest = 1),
    ]);
    let first = trial.sealed.election().proceedings().next_number();
    trial.proceed([carried(10, Unopposed), carried(2, ByHands)]);
    trial.fork_each([carried(10, ByHands), topic(10), Withdrawal(item(10)), amendment(22, 2)]);
    trial.fork_opening(trial.sealed.motion(2, false, MajorityBase::Cast), false);
    trial.proceed([retraction(first), carried(10, ByHands)]);
    trial.fork_each([0, 1, first, first + 1, first + 2, first + 4].map(retraction));
}

/// A secret vote with paper, in which the representative changes phones.
fn tie_and_break_it(trial: &mut Trial) {
    let mut motion = trial.sealed.motion(3, true, MajorityBase::Cast);
    motion.terms = motion.terms.with_paper(Some(Precedence::PaperWins));
    let vote = trial.sealed.ask(motion, false).unwrap();
    trial.fork_each([carried(30, ByHands), adjournment(), amendment(22, 3)]);
    trial.fork_in(vote, statutes::marks([GUEST]));
    trial.proceed([representative(GUEST, NEW_PHONE)]);
    trial.fork_casts(vote, &[(GUEST, 0, 1), (GUEST, 1, 1), (NEW_PHONE, 0, 1), (NEW_PHONE, 2, 1)]);
    trial.fork_attendance(&[GUEST], Leave);
    for phone in [GUEST, NEW_PHONE] {
        let challenge = trial.sealed.within(vote, |vote| vote.challenge(phone, proxy_sequence(1, 1), &[Selection::Blank]));
        trial.fork(&[challenge]);
    }
    for (by, option) in [((0, 0), 0), ((3, 0), 0), ((NEW_PHONE, 1), 1)] {
        trial.sealed.cast_in(vote, by, option).unwrap();
    }
    trial.act_in(vote, Act::Advance { to: Phase::Closed });
    trial.fork_each([carried(3, CastingVote)]);
    trial.sealed.within(vote, SealedChain::finish_with_paper).and_then(|()| trial.sealed.attend([0, 3], Leave)).unwrap();
    let of_no_question = decision_with(3, |decision| (decision.manner, decision.contest) = (CastingVote, 1));
    trial.fork_each([carried(3, ByHands), decision(3, CastingVote, hands(1, 1, 0), Carried), of_no_question]);
    trial.proceed([carried(3, CastingVote)]);
    trial.fork_each([carried(3, CastingVote), carried(30, CastingVote)]);
}

#[test]
fn proceedings_are_judged_alike() {
    let mut trial = Trial::of(draft());
    announce(&mut trial);
    admit_a_representative(&mut trial);
    adjourn_twice(&mut trial);
    amend_and_decide(&mut trial);
    tie_and_break_it(&mut trial);
    trial.act(Act::Advance { to: Phase::Closed });
    trial.fork_each([topic(12), carried(30, ByHands), representative(60, 60)]);
    trial.act_in(item(2).vote(), cancel());
    trial.act(Act::Advance { to: Phase::Published });
    let codes = "no_meeting wrong_phase invalid_proceeding out_of_order already_decided adjourned too_many_proceedings inquorate \
                 vote_in_progress already_certified key_in_use invalid_key key_not_certified key_replaced not_a_member \
                 not_the_member not_the_holder not_present proxy_cap step_sequence";
    trial.pin_and_compare("proceedings", codes);
}

#[test]
fn without_the_rules_there_is_no_casting_vote_second_call_or_representative() {
    let mut trial = Trial::of(crate::proceedings::plain_session());
    trial.fork_each([carried(30, CastingVote), representative(GUEST, GUEST), carried(30, ByHands)]);
    trial.sealed.attend([3], Leave).unwrap();
    trial.proceed([adjournment(), Resumption]);
    trial.sealed.attend(0..3, Arrive).unwrap();
    trial.fork_each([carried(30, ByHands)]);
    trial.compare("proceedings-without-rules", "out_of_order inquorate");
}
