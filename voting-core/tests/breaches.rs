//! Entries that no new block may contain, but that final blocks keep and verifiers point out.

use std::sync::Arc;
use std::time::Duration;

use voting_core::count::MajorityBase;
use voting_core::election::{
    Charter, Contest, ContestOption, ContestTexts, CountMethodId, ElectionDefinition, Headcount, Languages, Phase, Precedence,
    ProxyRules, Terms, Translation, VoteOf,
};
use voting_core::entry::AttendanceChange::{Arrive, Revoke};
use voting_core::entry::{Act, Entry, PaperMark, PaperStep, VerifiedEntry};
use voting_core::ids::BlockHash;
use voting_core::mempool::{Admission, Mempool, Tip};
use voting_core::sealed::ceremony::RecordEvent;
use voting_core::state::{BlockContext, Refusal};
use voting_core::tally::PaperFigures;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::meetings::{self, grant, opening};
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::statutes::{self, SIZES, entitlement};
use voting_core::testing::{TestChain, definition};
use voting_core::{ElectionId, View};

use crate::common::pinned::{pin, vector_path};
use crate::peer::python;

const FOR: u16 = 0;
const AGAINST: u16 = 1;

fn verified(election: &SealedChain, entry: &Entry) -> Arc<VerifiedEntry> {
    Arc::new(VerifiedEntry::verify(entry.to_bytes(), election.chain.chain()).unwrap())
}

fn tip(election: &SealedChain) -> Tip {
    Tip { hash: BlockHash::GENESIS, state: election.chain.state.clone() }
}

/// The rule for which an authority refuses a valid entry, if any.
#[track_caller]
fn breach(election: &SealedChain, entry: &Entry) -> Option<&'static str> {
    match Mempool::default().admit(verified(election, entry), &tip(election), Duration::ZERO) {
        Admission::Ready => None,
        Admission::Refused(Refusal::Breach(breach)) => Some(breach.rule()),
        other => panic!("{other:?}"),
    }
}

#[track_caller]
fn breach_in(election: &SealedChain, act: Act) -> Option<&'static str> {
    breach(election, &election.chain.act(election.id, act))
}

/// Records an entry that authorities refuse, as an older program would.
#[track_caller]
fn commit(election: &mut SealedChain, entry: Entry, rule: &str) {
    assert_eq!(breach(election, &entry), Some(rule));
    election.chain.append(&[entry]).unwrap();
    assert!(election.chain.state.ends_with_breach());
}

#[track_caller]
fn commit_act(election: &mut SealedChain, id: ElectionId, act: Act, rule: &str) {
    let entry = election.chain.act(id, act);
    commit(election, entry, rule);
}

fn withdraw(contest: u16, option: u16) -> Act {
    Act::Withdraw { contest, option, reason: "A mistake".to_owned() }
}

fn youth(voters: u64, weight: u64) -> Act {
    Act::CountAudiences { sizes: vec![Headcount { voters, weight }, SIZES[1]] }
}

fn count(figures: PaperFigures) -> Act {
    Act::Paper(PaperStep::Count { contest: 0, teller: "First teller".to_owned(), figures })
}

/// An open election with six certified voters, who weigh 1 each.
fn open(contest: Contest, terms: Terms) -> SealedChain {
    let charter = Charter { definition: ElectionDefinition { contests: vec![contest], ..definition(1, &[]) }, terms };
    let mut election = SealedChain { chain: TestChain::new(1), id: charter.definition.id, dealers: Vec::new() };
    let advances = [Phase::Ready, Phase::Scheduled, Phase::Open].map(|to| Act::Advance { to });
    for act in [charter.into_act(), Act::WeighRoll { size: 6, weight: 6 }].into_iter().chain(advances) {
        election.act(act).unwrap();
    }
    let keys = election.chain.certification(election.id, (0..6).map(|voter| (pseudonym(voter), 1, voter)));
    election.chain.append(&[keys]).unwrap();
    election
}

fn plurality(options: [&str; 2]) -> Contest {
    Contest::new("Chair", CountMethodId::Plurality, options)
}

fn with_statutes() -> SealedChain {
    statutes::open(TestChain::new(1), statutes::charter(1, false, Precedence::PaperWins), 0..4).unwrap()
}

#[test]
fn a_proxy_counts_against_its_holder_while_its_ballot_does() {
    let by_number = ProxyRules { most_held: 1, most_percent: None, is_either: false };
    for caps in [by_number, ProxyRules { most_held: 5, most_percent: Some(34), ..by_number }] {
        let mut election = open(plurality(["Ada", "Bob"]), Terms::default().with_proxies(Some(caps)));
        let id = election.id;
        let may_grant =
            |election: &SealedChain, member| election.election().sift_attendance(&[election.step(member, grant(0))])[0].is_ok();
        election.attend([1], grant(0)).unwrap();
        election.cast_in(id, (0, 1), 0).unwrap();
        election.attend([1], Revoke).unwrap();
        assert!(may_grant(&election, 1) && !may_grant(&election, 2));

        election.attend([2], grant(0)).unwrap();
        let second = election.ballot_in(id, (0, 2), 0);
        assert_eq!(breach(&election, &second), Some("proxy_ballots"));
        election.cast_in(id, (1, 0), 1).unwrap();
        assert_eq!(breach(&election, &second), None, "the member's own ballot has made room");
    }
}

#[test]
fn a_block_leaves_out_what_has_become_a_breach() {
    let caps = ProxyRules { most_held: 1, most_percent: None, is_either: false };
    let mut election = open(plurality(["Ada", "Bob"]), Terms::default().with_proxies(Some(caps)));
    let id = election.id;
    election.attend([1], grant(0)).unwrap();
    let mut other = SealedChain { chain: election.chain.clone(), id, dealers: Vec::new() };
    let first = election.ballot_in(id, (0, 1), 0);
    election.chain.append(&[first]).unwrap();
    for chain in [&mut election, &mut other] {
        chain.attend([1], Revoke).and_then(|()| chain.attend([2], grant(0))).unwrap();
    }
    // The pool has judged the ballot on a state that lacks the first one.
    let (second, mut pool) = (other.ballot_in(id, (0, 2), 0), Mempool::default());
    assert!(matches!(pool.admit(verified(&other, &second), &tip(&other), Duration::ZERO), Admission::Ready));
    let state = &election.chain.state;
    let timestamp = state.timestamp().saturating_add(Duration::from_secs(1));
    let next = BlockContext { height: state.height().next(), parent: BlockHash::GENESIS, timestamp, view: View(99) };
    assert!(pool.fill(&mut state.begin(next).unwrap(), 10, 1 << 20).0.is_empty());
}

#[test]
fn only_a_candidate_can_be_withdrawn() {
    let election = with_statutes();
    for (contest, option) in [(0, FOR), (0, AGAINST), (2, 2)] {
        assert_eq!(breach_in(&election, withdraw(contest, option)), Some("answer_withdrawn"));
        assert_eq!(election.election().check_withdrawal(contest, option).unwrap_err().code(), "not_a_candidate");
    }
    assert_eq!(breach_in(&election, withdraw(2, 0)), None);
    for name in ["No", "NEIN!", "None of the above"] {
        let election = open(plurality(["Nora", name]), Terms::default());
        assert_eq!([0, 1].map(|option| breach_in(&election, withdraw(0, option))), [None, Some("answer_withdrawn")]);
    }

    let mut one_sided = statutes::charter(2, false, Precedence::PaperWins);
    one_sided.definition.contests[0].withdrawn = vec![AGAINST];
    assert_eq!(breach(&election, &election.chain.act(one_sided.definition.id, one_sided.into_act())), Some("answer_withdrawn"));
}

#[test]
fn the_published_names_are_answers() {
    let names: serde_json::Value = serde_json::from_slice(&std::fs::read(vector_path("answers.json")).unwrap()).unwrap();
    for name in ["words", "beginnings"].into_iter().flat_map(|list| names[list].as_array().unwrap()) {
        assert!(plurality(["Ada", name.as_str().unwrap()]).is_answer(1), "{name}");
    }
}

#[test]
fn an_audience_gains_no_more_weight_than_the_roll() {
    let mut election = with_statutes();
    assert_eq!([8, 1_000].map(|weight| breach_in(&election, youth(4, weight))), [Some("audience_weight"); 2]);
    election.act(Act::ExtendRoll { voters: 1, weight: 3, reason: "Forgotten".to_owned() }).unwrap();
    assert_eq!([10, 11].map(|weight| breach_in(&election, youth(5, weight))), [None, Some("audience_weight")]);
    election.act(youth(5, 9)).unwrap();
    assert_eq!(breach_in(&election, youth(5, 10)), Some("audience_weight"), "an extension counts once");
}

#[test]
fn an_audience_weighs_no_more_than_the_roll() {
    let mut election = statutes::draft(TestChain::new(1), statutes::charter(1, false, Precedence::PaperWins)).unwrap();
    assert_eq!([18, 19].map(|weight| breach_in(&election, youth(4, weight))), [None, Some("audience_weight")]);
    let advances = [Phase::Ready, Phase::Scheduled].map(|to| Act::Advance { to });
    for act in [youth(4, 18), Act::WeighRoll { size: 9, weight: 17 }].into_iter().chain(advances) {
        election.act(act).unwrap();
    }
    assert_eq!(breach_in(&election, Act::Advance { to: Phase::Open }), Some("audience_weight"));
}

#[test]
fn paper_figures_keep_to_the_ballot() {
    let judged = |contest: Contest, blank, votes: [u64; 2]| {
        let mut election = open(contest, Terms::default().with_paper(Some(Precedence::PaperWins)));
        let voters = (0..3).map(|voter| PaperMark { pseudonym: pseudonym(voter), entitlement: 1 }).collect();
        for act in [Act::Paper(PaperStep::Mark { voters }), Act::Advance { to: Phase::Closed }, Act::Paper(PaperStep::Settle)] {
            election.act(act).unwrap();
        }
        breach_in(&election, count(PaperFigures { valid: 2, blank, votes: votes.into(), ..PaperFigures::default() })).is_some()
    };
    let strict = Contest { allow_blank: false, withdrawn: vec![1], ..plurality(["Ada", "Bob"]) };
    assert_eq!(
        [(0, [2, 0]), (1, [2, 0]), (0, [1, 1])].map(|(blank, votes)| judged(strict.clone(), blank, votes)),
        [false, true, true]
    );
    let scored = Contest { max: 1, max_score: 5, ..Contest::new("Chair", CountMethodId::Score, ["Ada", "Bob"]) };
    assert_eq!([[5, 5], [6, 5]].map(|votes| judged(scored.clone(), 1, votes)), [false, true]);
}

fn following(meeting: &SealedChain, earlier: ElectionId, mut charter: Charter) -> Charter {
    charter.terms = charter.terms.with_vote(VoteOf { meeting: meeting.id, follows: Some(earlier) });
    meeting.election().vote_charter(charter)
}

#[test]
fn a_repeat_asks_the_same_question() {
    let mut meeting = meetings::announce(TestChain::new(1), meetings::charter(1)).unwrap();
    meeting.advance(Phase::Open).and_then(|()| meeting.attend(0..4, Arrive)).unwrap();
    let first = meeting.ask(meeting.election().vote_charter(definition(2, &["Ada", "Bob", "Cyd"]).into()), false).unwrap();
    let title = meeting.conclude(first).unwrap().definition().contests[0].title.clone();
    let judged = |title: &str, options| {
        let contests = vec![Contest::new(title, CountMethodId::Plurality, options)];
        let charter = following(&meeting, first, ElectionDefinition { contests, ..definition(3, &[]) }.into());
        breach(&meeting, &meeting.chain.act(charter.definition.id, opening(charter, false)))
    };
    assert_eq!(judged(&title, ["Ada", "Cyd"]), None);
    assert_eq!([judged(&title, ["Ada", "Dan"]), judged("Treasurer", ["Ada", "Cyd"])], [Some("other_question"); 2]);
}

/// Member 0 votes ahead for three others, under a cap of two. *Against* leads, and is then withdrawn.
fn carry_a_lost_motion(meeting: &mut SealedChain) -> ElectionId {
    let vote = meeting.ask(meeting.motion(2, false, MajorityBase::Cast), true).unwrap();
    meeting.attend([1, 2], grant(0)).unwrap();
    for (by, option) in [((0, 0), FOR), ((0, 1), AGAINST), ((0, 2), AGAINST)] {
        meeting.cast_in(vote, by, option).unwrap();
    }
    meeting.attend([1], Revoke).unwrap();
    let (third, ahead) = ([meeting.step(3, grant(0))], meeting.chain.state.election(vote).unwrap().as_ref());
    assert_eq!(meeting.election().sift_attendance_beside(&third, &[ahead])[0].as_ref().unwrap_err().code(), "proxy_cap");
    meeting.attend([3], grant(0)).unwrap();
    let ballot = meeting.ballot_in(vote, (0, 3), AGAINST);
    commit(meeting, ballot, "proxy_ballots");
    commit_act(meeting, vote, withdraw(0, AGAINST), "answer_withdrawn");
    meeting.advance(Phase::Open).and_then(|()| meeting.attend(0..4, Arrive)).unwrap();
    assert!(!meeting.chain.state.ends_with_breach());
    meeting.within(vote, |vote| vote.act(Act::CallVote)).unwrap();
    let result = meeting.conclude(vote).unwrap();
    assert!(result.report().unwrap().contests[0].options.iter().any(|line| line.option == FOR && line.elected()));
    vote
}

/// An election that claims to repeat the motion. It has a blank paper ballot although none is allowed, a restore and a lot.
fn elect_as_a_repeat(meeting: &mut SealedChain, motion: ElectionId) {
    let contests = vec![Contest { allow_blank: false, ..plurality(["Ada", "Bob"]) }];
    let definition = ElectionDefinition { title: "Chair".to_owned(), contests, ..definition(3, &[]) };
    let (id, terms) = (definition.id, Terms::default().with_paper(Some(Precedence::PaperWins)));
    let act = opening(following(meeting, motion, Charter { definition, terms }), false);
    commit_act(meeting, id, act, "other_question");
    meeting.cast_in(id, (0, 0), 0).unwrap();
    let mark = PaperStep::Mark { voters: vec![PaperMark { pseudonym: pseudonym(3), entitlement: entitlement(3).weight }] };
    let restore = Act::Restore { copied_at: meeting.chain.state.timestamp(), waited: false, until: None };
    for act in [Act::Paper(mark), restore, Act::Advance { to: Phase::Closed }, Act::Paper(PaperStep::Settle)] {
        meeting.within(id, |vote| vote.act(act)).unwrap();
    }
    commit_act(meeting, id, count(PaperFigures { blank: 1, votes: vec![0, 0], ..PaperFigures::default() }), "impossible_figures");
    meeting.within(id, SealedChain::finish_with_paper).unwrap();
}

fn draft_odd_votes(meeting: &mut SealedChain) {
    let mut translated = meeting.motion(4, false, MajorityBase::Cast);
    let options = ["Pour", "Contre"].map(|name| ContestOption { name: name.to_owned(), description: String::new() }).into();
    let contests = vec![ContestTexts { options, ..ContestTexts::default() }];
    let translations = vec![Translation { language: "fr".to_owned(), contests, ..Translation::default() }];
    translated.terms = translated.terms.with_languages(Some(Languages { original: "en".to_owned(), translations }));
    commit_act(meeting, translated.definition.id, translated.into_act(), "translated_vote");

    let mut secret = meeting.motion(5, true, MajorityBase::Cast);
    assert_eq!(breach(meeting, &meeting.chain.act(secret.definition.id, secret.clone().into_act())), None);
    let mut record = secret.terms.key_record().unwrap().clone();
    record.events.push(RecordEvent::Close);
    secret.terms = secret.terms.with_key_terms_of(&Terms::shared_key(record));
    commit_act(meeting, secret.definition.id, secret.into_act(), "late_close");
}

/// The TypeScript verifier and `voting verify` are tested on the same vector.
#[test]
fn a_bundle_with_every_breach_holds_and_both_verifiers_list_them() {
    let mut meeting = meetings::announce(TestChain::new(1), meetings::charter(1)).unwrap();
    let (id, motion) = (meeting.id, carry_a_lost_motion(&mut meeting));
    commit_act(&mut meeting, id, youth(4, 8), "audience_weight");
    elect_as_a_repeat(&mut meeting, motion);
    draft_odd_votes(&mut meeting);

    let bundle = meeting.bundle();
    pin("bundles/breaches.bundle", &bundle);
    let breaches = voting_core::verify(&bundle).unwrap().breaches;
    let rules: Vec<_> = breaches.iter().map(|found| found.breach.rule()).collect();
    assert_eq!(
        rules.join(" "),
        "proxy_ballots answer_withdrawn audience_weight other_question impossible_figures translated_vote late_close"
    );
    let peer = python("verify_bundle.py", &[vector_path("bundles/breaches.bundle").to_str().unwrap()]);
    let said = String::from_utf8_lossy(&peer.stdout);
    let listed: Vec<_> = said.lines().filter_map(|line| line.strip_prefix("Breach: ")).collect();
    let expected: Vec<_> =
        breaches.iter().map(|found| format!("{} in block {}.", found.breach.rule(), found.position.height)).collect();
    assert_eq!(listed, expected, "{peer:?}");
}
