//! Compares the library with the Python verifier on meetings and proxies, in the manner of `peer_sealed.rs`. The forks are pinned
//! in `vectors/forks`, where the TypeScript verifier judges them too.

use voting_core::ballot::{Selection, proxy_sequence};
use voting_core::count::{Comparison, MajorityBase, RequiredMajority};
use voting_core::election::{
    Charter, Contest, CountMethodId, Phase, Precedence, ProxyRules, Question, Quorum, RevoteRule, Secrecy, Terms, Timing, VoteOf,
};
use voting_core::entry::AttendanceChange::{Arrive, Leave, Revoke};
use voting_core::entry::{Act, AttendanceChange, AttendanceStep, Entry, PaperStep};
use voting_core::ids::Digest;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::meetings::{self, PROXIES, grant, opening};
use voting_core::testing::sealed::{SealedChain, trustees};
use voting_core::testing::statutes::{self, SIZES, entitlement};
use voting_core::testing::{TestChain, definition, key};
use voting_core::{ElectionId, PartitionId};

use crate::common::elections::{paper_mark, replacement};
use crate::common::pinned::{pin, vector_path};
use crate::meetings::cancel;
use crate::peer::{agree, python};
use crate::peer_sealed::Trial;
use crate::peer_statutes::flipped;

const CLOSE: Act = Act::Advance { to: Phase::Closed };
const PUBLISH: Act = Act::Advance { to: Phase::Published };

fn extension(voters: u64) -> Act {
    Act::ExtendRoll { voters, weight: voters, reason: "Joined in May".to_owned() }
}

fn mark(member: u64) -> Act {
    paper_mark(member, entitlement(member).weight)
}

fn changed(mut charter: Charter, change: impl FnOnce(&mut Charter)) -> Charter {
    change(&mut charter);
    charter
}

fn with_terms(charter: &Charter, change: impl FnOnce(Terms) -> Terms) -> Charter {
    Charter { definition: charter.definition.clone(), terms: change(charter.terms.clone()) }
}

impl Trial {
    pub(crate) fn fork_in(&mut self, election: ElectionId, act: Act) {
        self.fork(&[self.sealed.chain.act(election, act)]);
    }

    pub(crate) fn act_in(&mut self, election: ElectionId, act: Act) {
        self.sealed.within(election, |election| election.act(act)).unwrap();
    }

    fn fork_define(&mut self, Charter { definition, terms }: Charter) {
        self.fork_in(definition.id, Act::DefineWithTerms { definition, terms });
    }

    pub(crate) fn fork_opening(&mut self, charter: Charter, is_ahead: bool) {
        self.fork_in(charter.definition.id, opening(charter, is_ahead));
    }

    pub(crate) fn fork_attendance(&mut self, members: &[u64], change: AttendanceChange) {
        self.fork_act(Act::Attendance(members.iter().map(|member| self.sealed.step(*member, change)).collect()));
    }

    /// Forks a ballot for each signer, proxy and number within the proxy.
    pub(crate) fn fork_casts(&mut self, election: ElectionId, casts: &[(u64, u32, u32)]) {
        for &(signer, proxy, number) in casts {
            let (sequence, against) = (proxy_sequence(proxy, number), vec![Selection::Marks(vec![1])]);
            let ballot = self.sealed.within(election, |election| election.vote(signer, sequence, against));
            self.fork(&[ballot]);
        }
    }

    fn cast_in(&mut self, election: ElectionId, casts: &[(u64, u32)]) {
        let ballots: Vec<_> = casts.iter().map(|by| self.sealed.ballot_in(election, *by, 0)).collect();
        self.sealed.chain.append(&ballots).unwrap();
    }

    pub(crate) fn replacement(&self, election: ElectionId, from: u64, to: u64) -> Entry {
        replacement(&self.sealed.chain, election, key(from).public(), to)
    }

    #[track_caller]
    pub(crate) fn pin_and_compare(self, name: &str, codes: &str) {
        pin(&format!("forks/{name}.json"), self.to_vector());
        self.compare(name, codes);
    }
}

#[test]
fn the_terms_are_judged_alike() {
    let third = RequiredMajority::new(1, 3, Comparison::AtLeast, MajorityBase::Entitled).unwrap();
    let quorum = Quorum { members: 2, of_members: Some(RequiredMajority::ABSOLUTE), of_weight: Some(third), counts_proxies: true };
    let terms = Terms::default().with_proxies(Some(ProxyRules { most_held: 1, most_percent: Some(100), is_either: true }));
    let plain = Charter { definition: definition(1, &[]), terms }.into_meeting(quorum);
    let honest = plain.clone().with_questions(vec!["Youth".to_owned(), "Wardens".to_owned()], vec![Question::default()]);
    let mut trial = Trial::of(statutes::draft(TestChain::new(1), honest.clone()).unwrap());
    let id = trial.sealed.id;
    flipped(&plain.terms).into_iter().for_each(|terms| trial.fork_define(with_terms(&plain, |_| terms)));
    let of_those_present = Question { majority: Some(RequiredMajority::SIMPLE.of(MajorityBase::Present)), ..Question::default() };
    for charter in [
        changed(honest.clone(), |charter| charter.definition.timing = Timing::Fixed),
        with_terms(&honest, |terms| terms.with_paper(Some(Precedence::PaperWins))),
        with_terms(&honest, |terms| terms.with_proxies(Some(ProxyRules { is_either: true, ..PROXIES }))),
        with_terms(&honest, |terms| terms.with_proxies(Some(ProxyRules { most_held: 1_001, ..PROXIES }))),
        with_terms(&honest, |terms| terms.with_questions(Vec::new(), vec![of_those_present.clone()])),
        with_terms(&honest, |_| Terms::default().with_proxies(Some(PROXIES))),
        with_terms(&honest, |_| Terms::default().with_vote(VoteOf { meeting: id, follows: None })),
    ] {
        trial.fork_define(charter);
    }
    trial.fork_opening(honest, false);
    trial.fork_act(Act::CallVote);

    let item = trial.sealed.motion(2, false, MajorityBase::Present);
    trial.fork_opening(item.clone(), true);
    trial.fork_define(changed(item.clone(), |item| {
        item.definition.id = ElectionId::on_chain(PartitionId(1), [3; 16]);
    }));
    trial.act_in(item.definition.id, item.clone().into_act());
    let scores = vec![Contest::new("Who?", CountMethodId::Score, ["Ada", "Bob"])];
    for charter in [
        changed(item.clone(), |item| item.definition.timing = Timing::Fixed),
        changed(item.clone(), |item| item.definition.contests[0].thresholds.quorum_percent = 50),
        changed(item.clone(), |item| item.definition.contests = scores).with_questions(Vec::new(), vec![of_those_present]),
        with_terms(&item, |terms| terms.with_proxies(Some(PROXIES))),
        with_terms(&item, |terms| terms.with_meeting(quorum)),
        with_terms(&item, |terms| terms.with_vote(VoteOf { meeting: definition(9, &[]).id, follows: None })),
        with_terms(&item, |terms| terms.with_questions(vec!["Others".to_owned()], vec![Question::default()])),
    ] {
        trial.fork_define(charter);
    }
    trial.fork_in(item.definition.id, Act::Advance { to: Phase::Ready });
    trial.fork_act(cancel());
    for roll in [Act::SetRoll { size: 9 }, Act::WeighRoll { size: 100_001, weight: 100_001 }] {
        trial.act(roll);
        trial.fork_act(Act::Advance { to: Phase::Ready });
    }
    let codes = "invalid_definition meeting_mismatch no_meeting wrong_chain wrong_phase not_in_a_meeting votes_unfinished \
                 roll_not_weighed meeting_roll";
    trial.pin_and_compare("meeting-terms", codes);
}

/// Member 0 holds proxy 1 for member 4, and member 6 holds proxy 2 for member 5.
fn fork_and_grant_proxies(trial: &mut Trial) {
    let (chain, id) = (trial.sealed.chain.chain(), trial.sealed.id);
    for (member, change) in [(0, Arrive), (1, Revoke), (1, grant(1)), (1, grant(99)), (99, grant(1))] {
        trial.fork_attendance(&[member], change);
    }
    trial.fork_attendance(&[], Revoke);
    trial.fork_attendance(&[1, 2, 3], grant(0));
    trial.fork_attendance(&[1, 1], grant(0));
    trial.fork_act(Act::Attendance(vec![trial.sealed.step(1, grant(0)).sign(chain, id, &key(2))]));
    trial.sealed.attend([4], grant(0)).and_then(|()| trial.sealed.attend([5], grant(6))).unwrap();
    trial.fork_attendance(&[4], grant(0));
}

/// A vote by name that opens before the meeting does, has paper, and lets members vote again.
fn vote_ahead(trial: &mut Trial) -> ElectionId {
    let mut charter = trial.sealed.motion(2, false, MajorityBase::Present);
    charter.definition.revote = RevoteRule::LastCounts;
    charter.terms = charter.terms.with_paper(Some(Precedence::PaperWins));
    trial.fork_opening(charter.clone(), false);
    let (id, vote) = (trial.sealed.id, trial.sealed.ask(charter, true).unwrap());
    trial.fork_casts(vote, &[(0, 1, 1), (0, 2, 1), (0, 3, 1), (0, 1, 0), (0, 0, 0), (99, 0, 1)]);
    trial.cast_in(vote, &[(8, 0), (6, 2)]);
    for act in [CLOSE, Act::CallVote, mark(1), Act::FreezeRoll, extension(1), Act::CountAudiences { sizes: SIZES.into() }] {
        trial.fork_in(vote, act);
    }
    trial.fork_in(vote, Act::Attendance(vec![trial.sealed.step(1, grant(0))]));
    trial.fork(&[trial.replacement(vote, 0, 20)]);
    trial.fork(&[trial.sealed.chain.certification(vote, [(pseudonym(20), 1, 20)].into_iter())]);
    trial.fork_act(extension(100_000));
    trial.act(extension(1));
    trial.record(trial.replacement(id, 7, 27));
    trial.fork_casts(vote, &[(7, 0, 1)]);
    trial.cast_in(vote, &[(27, 0)]);

    trial.act(Act::Advance { to: Phase::Open });
    trial.sealed.attend([1, 2, 3], Arrive).unwrap();
    trial.fork_in(vote, Act::CallVote);
    trial.fork_attendance(&[1], Arrive);
    trial.fork_attendance(&[0], Leave);
    trial.sealed.attend([0], Arrive).unwrap();
    trial.act_in(vote, Act::CallVote);
    trial.fork_in(vote, Act::CallVote);
    trial.fork_opening(trial.sealed.motion(3, false, MajorityBase::Cast), false);
    trial.fork_opening(trial.sealed.motion(3, false, MajorityBase::Cast), true);
    [CLOSE, cancel(), Act::Tally { report: Digest([1; 32]) }].into_iter().for_each(|act| trial.fork_act(act));
    let of_the_meeting = trial.sealed.cast(0, 1, &[Selection::Marks(vec![0])]);
    trial.fork(&[of_the_meeting]);
    trial.fork(&[trial.sealed.challenge(0, 1, &[Selection::Marks(vec![0])])]);

    trial.sealed.attend([6], Arrive).unwrap();
    trial.cast_in(vote, &[(0, 1), (1, 0), (2, 0)]);
    trial.fork_casts(vote, &[(6, 0, 1), (6, 2, 2), (5, 0, 1), (8, 0, 2), (8, 0, 1), (0, 1, 1), (0, 1, 2)]);
    trial.cast_in(vote, &[(4, 0)]);
    trial.fork_casts(vote, &[(0, 1, 2), (4, 0, 2)]);
    [mark(6), mark(99), mark(8)].into_iter().for_each(|act| trial.fork_in(vote, act));
    [mark(2), mark(3)].into_iter().for_each(|act| trial.act_in(vote, act));
    trial.fork_casts(vote, &[(3, 0, 1)]);
    trial.act_in(vote, CLOSE);
    trial.act_in(vote, Act::Paper(PaperStep::Settle));
    trial.fork_in(vote, mark(6));
    trial.sealed.within(vote, SealedChain::finish_with_paper).unwrap();
    vote
}

/// A secret vote of the youth that follows an earlier one, and needs more than half of all of them.
fn vote_in_secret(trial: &mut Trial, follows: ElectionId) {
    let (meeting, audiences) = (trial.sealed.id, trial.sealed.election().terms().audiences().to_vec());
    let mut charter = trial.sealed.motion(3, true, MajorityBase::Entitled);
    charter.terms = charter.terms.with_vote(VoteOf { meeting, follows: Some(follows) });
    let of = |audience| vec![Question { audience: Some(audience), is_by_head: true, ..charter.terms.question(0).clone() }];
    let honest = charter.clone().with_questions(audiences.clone(), of(0));
    for forged in [
        charter.clone().with_questions(audiences, of(1)),
        charter.clone().with_questions(vec!["Youth".to_owned()], of(0)),
        with_terms(&honest, |terms| terms.with_key_terms_of(&Terms::short_ceremony())),
        with_terms(&honest, |terms| terms.with_vote(VoteOf { meeting, follows: Some(meeting) })),
        changed(honest.clone(), |charter| charter.definition.secrecy = Secrecy::Sealed(trustees(1, 1, 1))),
    ] {
        trial.fork_opening(forged, false);
    }
    trial.sealed.attend([3], Leave).unwrap();
    let vote = trial.sealed.ask(honest, false).unwrap();
    trial.fork_casts(vote, &[(3, 0, 1), (6, 0, 1)]);
    for member in [99, 0] {
        let challenge = trial.sealed.within(vote, |vote| vote.challenge(member, 1, &[Selection::Blank]));
        trial.fork(&[challenge]);
    }
    trial.cast_in(vote, &[(0, 0), (1, 0)]);
    trial.sealed.cast_in(vote, (2, 0), 1).unwrap();
    trial.sealed.conclude(vote).unwrap();
}

/// Two seats, of which the second is drawn by lot. One ballot uses only one of its two votes, and one option is withdrawn.
fn elect(trial: &mut Trial) {
    let contest = Contest { seats: 2, max: 2, ..Contest::new("Board", CountMethodId::Approval, ["A", "B", "C", "D", "E"]) };
    let charter = changed(definition(4, &[]).into(), |charter| charter.definition.contests = vec![contest]);
    let vote = trial.sealed.ask(trial.sealed.election().vote_charter(charter), false).unwrap();
    trial.sealed.attend([4], Revoke).and_then(|()| trial.sealed.attend([4], grant(0))).unwrap();
    trial.fork_casts(vote, &[(0, 1, 1), (0, 3, 1)]);
    for (member, marks) in [(0, vec![2, 4]), (6, vec![3, 4]), (2, vec![0]), (1, vec![0, 4])] {
        let ballot = trial.sealed.within(vote, |vote| vote.vote(member, 1, vec![Selection::Marks(marks)]));
        trial.sealed.chain.append(&[ballot]).unwrap();
    }
    trial.act_in(vote, Act::Withdraw { contest: 0, option: 0, reason: "Declined".to_owned() });
    trial.sealed.conclude(vote).unwrap();
}

#[test]
fn a_meeting_is_judged_alike() {
    let mut trial = Trial::of(meetings::announce(TestChain::new(1), meetings::charter(1)).unwrap());
    let unused = trial.sealed.motion(5, false, MajorityBase::Cast);
    trial.act_in(unused.definition.id, unused.clone().into_act());
    fork_and_grant_proxies(&mut trial);
    let first = vote_ahead(&mut trial);
    vote_in_secret(&mut trial, first);
    elect(&mut trial);

    let to_and_fro = (1..=201).map(|step| AttendanceStep::new(pseudonym(7), step, if step % 2 == 1 { Arrive } else { Leave }));
    trial.fork_act(Act::Attendance(to_and_fro.collect()));
    trial.act(CLOSE);
    trial.fork_attendance(&[0], Leave);
    trial.fork_define(trial.sealed.motion(6, false, MajorityBase::Cast));
    trial.fork_opening(unused.clone(), true);
    trial.fork_act(PUBLISH);
    trial.act_in(unused.definition.id, cancel());
    trial.act(PUBLISH);
    let codes = "attendance_size not_a_member not_the_member step_sequence too_many_steps no_change proxy_self proxy_cap \
                 no_meeting not_in_a_meeting meeting_mismatch meeting_roll inquorate vote_in_progress votes_unfinished not_called \
                 not_present not_the_holder voted_in_person stale_sequence key_replaced key_not_certified voted_on_paper \
                 paper_settled not_entitled audience_too_small";
    trial.pin_and_compare("meeting", codes);
}

/// Proxies are not allowed, and those present must be a third of the members and have more than half of the weight.
#[test]
fn a_quorum_is_judged_alike() {
    let of_members = RequiredMajority::new(1, 3, Comparison::AtLeast, MajorityBase::Entitled).ok();
    let quorum = Quorum { of_members, of_weight: Some(RequiredMajority::ABSOLUTE), ..Quorum::default() };
    let charter = with_terms(&meetings::charter(1).into_meeting(quorum), |terms| terms.with_proxies(None));
    let mut trial = Trial::of(meetings::announce(TestChain::new(1), charter).unwrap());
    trial.fork_attendance(&[1], grant(0));
    trial.act(Act::Advance { to: Phase::Open });
    for member in [2, 5, 8, 0] {
        trial.sealed.attend([member], Arrive).unwrap();
        trial.fork_opening(trial.sealed.motion(2, false, MajorityBase::Cast), false);
    }
    trial.pin_and_compare("quorum", "no_proxies inquorate");
}

#[test]
fn proxies_in_an_election_are_judged_alike() {
    let rules = ProxyRules { most_held: 1, most_percent: Some(50), is_either: true };
    let mut charter = Charter { definition: definition(1, &["Ada", "Bob"]), terms: Terms::default().with_proxies(Some(rules)) };
    charter.definition.revote = RevoteRule::FirstCounts;
    let id = charter.definition.id;
    let mut election = SealedChain { chain: TestChain::new(1), id, dealers: Vec::new() };
    let advances = [Phase::Ready, Phase::Scheduled].map(|to| Act::Advance { to });
    for act in [charter.into_act(), Act::WeighRoll { size: 6, weight: 6 }].into_iter().chain(advances) {
        election.act(act).unwrap();
    }
    let mut trial = Trial::of(election);
    trial.record(trial.certification(0..6, 1));
    trial.fork_define(trial.sealed.motion(2, false, MajorityBase::Cast));
    trial.sealed.attend([1, 2], grant(0)).unwrap();
    trial.fork_attendance(&[3], grant(0));
    trial.act(Act::Advance { to: Phase::Open });
    trial.fork_attendance(&[0], Arrive);
    trial.cast_in(id, &[(0, 0), (0, 1), (0, 2)]);
    trial.sealed.attend([1], grant(3)).unwrap();
    trial.fork_casts(id, &[(0, 1, 2), (3, 3, 1), (0, 2, 2), (0, 2, 0), (1, 0, 1)]);
    trial.record(trial.replacement(id, 2, 22));
    trial.sealed.cast_in(id, (22, 0), 1).unwrap();
    trial.fork_casts(id, &[(0, 2, 2)]);
    trial.fork(&[trial.replacement(id, 22, 23)]);
    trial.sealed.conclude(id).unwrap();
    trial.pin_and_compare("proxies", "no_meeting proxy_cap not_the_holder already_voted stale_sequence voted_in_person");
}

#[test]
fn the_peer_accepts_the_vectors_and_lists_the_votes() {
    let path = |name| vector_path(&format!("bundles/{name}.bundle"));
    for name in ["meeting", "proxies", "languages"] {
        let bundle = std::fs::read(path(name)).unwrap();
        agree(&format!("vector-{name}"), &bundle, None);
        agree(&format!("vector-{name}-v2"), &[b"voting/bundle/v2", &bundle[16..]].concat(), Some("format"));
    }
    let said = String::from_utf8(python("verify_bundle.py", &[path("meeting").to_str().unwrap()]).stdout).unwrap();
    assert!(said.contains("(prepared): 5 of 8 voted, the vote is published.\n"), "{said}");
}

/// It builds the pinned meeting anew, because another test may be writing that file.
#[test]
fn the_peer_accepts_proceedings_only_in_version_6() {
    let bundle = crate::proceedings_kept::whole_meeting().bundle();
    agree("vector-proceedings", &bundle, None);
    agree("vector-proceedings-v3", &[b"voting/bundle/v3", &bundle[16..]].concat(), Some("format"));
}
