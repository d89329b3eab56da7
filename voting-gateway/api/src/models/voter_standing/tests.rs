use serde_json::{Value, json};
use voting_core::ballot::Selection;
use voting_core::count::MajorityBase;
use voting_core::election::{Phase, Precedence};
use voting_core::entry::AttendanceChange;
use voting_core::state::ElectionState;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::{TestChain, meetings, statutes};

use super::judge::{Asker, Facts};
use super::*;
use crate::CannotVoteReason;

const OWN: Option<VotedBy> = Some(VotedBy::Voter);
const BY_PROXY: Option<VotedBy> = Some(VotedBy::Proxy);

/// A voter who has not voted, in an open election in which the first ballot counts.
fn voter() -> Facts {
    Facts { contests: vec![true, false], ..Facts::new(Phase::Open, false, Asker::Voter) }
}

fn holder() -> Facts {
    Facts { asker: Asker::Holder, ..voter() }
}

fn marked(rule: Precedence) -> Facts {
    Facts { mark: Some(rule), ..voter() }
}

fn standing_in(election: &ElectionState, meeting: &ElectionState, voter: u64) -> VoterStanding {
    let place = RollPlace::Listed(Some(statutes::entitlement(voter)));
    VoterStanding::of_voter(election, meeting, Some(&pseudonym(voter)), place, &|_| true)
}

#[test]
fn each_situation_has_its_status_and_keeps_its_reason() {
    let cases = [
        (voter(), "can-vote", None),
        (Facts { contests: Vec::new(), ..voter() }, "can-vote", None),
        (Facts { online: OWN, ..voter() }, "already-voted", Some("already_voted")),
        (Facts { online: OWN, last_counts: true, ..voter() }, "can-vote-again", None),
        (Facts { online: BY_PROXY, ..voter() }, "can-vote", None),
        (Facts { online: OWN, phase: Phase::Cancelled, ..voter() }, "cancelled", Some("cancelled")),
        (Facts { asker: Asker::SignedOut, phase: Phase::Tallied, ..voter() }, "closed", Some("closed")),
        (Facts { asker: Asker::SignedOut, phase: Phase::Scheduled, ..voter() }, "not-signed-in", Some("not_signed_in")),
        (Facts { asker: Asker::NotOnRoll, ..voter() }, "not-on-roll", Some("not_on_roll")),
        (Facts { phase: Phase::Scheduled, ..voter() }, "not-open-yet", Some("not_open_yet")),
        (Facts { contests: vec![false], ..voter() }, "no-question", None),
        (Facts { contests: vec![false], phase: Phase::Scheduled, ..voter() }, "no-question", Some("not_open_yet")),
        (Facts { is_left_out: true, ..voter() }, "absent", None),
        (Facts { is_struck: true, ..voter() }, "struck", Some("not_on_roll")),
        (Facts { is_struck: true, phase: Phase::Published, ..voter() }, "struck", Some("closed")),
        (marked(Precedence::FirstWins), "voted-on-paper", None),
        (Facts { online: OWN, last_counts: true, ..marked(Precedence::PaperWins) }, "voted-on-paper", None),
        (marked(Precedence::OnlineWins), "can-vote-again", None),
        (Facts { online: OWN, ..marked(Precedence::OnlineWins) }, "already-voted", Some("already_voted")),
    ];
    for (facts, status, reason) in cases {
        let (standing, reason) = (facts.clone().judge(), reason.map(|name| CannotVoteReason::named(name).unwrap()));
        assert_eq!((json!(standing.status), standing.reason(facts.phase)), (json!(status), reason), "{facts:?}");
    }
}

#[test]
fn a_holder_replaces_only_their_own_ballot_and_cannot_tell_paper_from_online() {
    let status = |online, last_counts| Facts { online, last_counts, ..holder() }.judge().status;
    assert_eq!(status(None, false), VotingStatus::CanVote);
    assert_eq!(status(BY_PROXY, false), VotingStatus::AlreadyVoted);
    assert_eq!(status(BY_PROXY, true), VotingStatus::CanVoteAgain);
    assert_eq!(status(OWN, true), VotingStatus::AlreadyVoted);
    for rule in [Precedence::PaperWins, Precedence::OnlineWins, Precedence::FirstWins] {
        assert_eq!(Facts { mark: Some(rule), ..holder() }.judge(), Facts { online: OWN, ..holder() }.judge(), "{rule:?}");
    }
}

#[test]
fn a_paper_ballot_counts_as_the_rule_says() {
    let cases = [
        (marked(Precedence::PaperWins), json!("counts")),
        (Facts { online: OWN, ..marked(Precedence::PaperWins) }, json!("replaces-online")),
        (Facts { online: OWN, ..marked(Precedence::FirstWins) }, json!("set-aside")),
        (Facts { online: BY_PROXY, ..marked(Precedence::PaperWins) }, json!("replaces-online")),
        (marked(Precedence::OnlineWins), json!("counts-so-far")),
        (Facts { phase: Phase::Closed, ..marked(Precedence::OnlineWins) }, json!("counts")),
        (Facts { phase: Phase::Cancelled, ..marked(Precedence::PaperWins) }, Value::Null),
    ];
    for (facts, paper) in cases {
        let standing = facts.clone().judge();
        assert_eq!((json!(standing.paper), standing.voted), (paper, OWN), "{facts:?}");
    }
}

#[test]
fn a_member_whose_paper_is_set_aside_is_told_that_their_proxy_has_voted() {
    for (rule, status) in
        [(Precedence::FirstWins, VotingStatus::VotedOnPaper), (Precedence::OnlineWins, VotingStatus::CanVoteAgain)]
    {
        let both = Facts { online: BY_PROXY, ..marked(rule) };
        let own = both.clone().judge();
        assert_eq!((own.status, own.voted, own.paper), (status, BY_PROXY, Some(PaperStanding::SetAside)), "{rule:?}");
        assert!(crate::full::StandingBallot::new(None, 0, own).in_person, "released clients offer no ballot then");
        assert_eq!(Facts { asker: Asker::Holder, ..both }.judge(), Facts { online: OWN, ..holder() }.judge(), "{rule:?}");
    }
}

#[test]
fn only_a_voter_without_a_ballot_may_have_lost_one() {
    let may_be_lost = |facts: Facts| Facts { may_have_lost_ballots: true, ..facts }.judge().may_be_lost;
    assert!(may_be_lost(voter()) && !voter().judge().may_be_lost);
    assert!(!may_be_lost(Facts { online: OWN, ..voter() }));
    assert!(!may_be_lost(Facts { asker: Asker::SignedOut, ..voter() }));
    assert!(!may_be_lost(Facts { phase: Phase::Cancelled, ..voter() }));
}

#[test]
fn the_ledger_tells_of_an_online_ballot_after_paper_has_replaced_it() {
    let mut chain = statutes::open(TestChain::new(1), statutes::charter(1, false, Precedence::PaperWins), 0..9).unwrap();
    let ballot = chain.vote(0, 1, statutes::answers(0, Selection::Marks(vec![0])));
    chain.chain.append(&[ballot]).unwrap();
    let voted = standing_in(chain.election(), chain.election(), 0);
    assert_eq!((voted.online, voted.contests), (true, vec![true, true, true, false]));
    let uncopied =
        VoterStanding::of_voter(chain.election(), chain.election(), Some(&pseudonym(0)), RollPlace::Listed(None), &|_| false);
    assert_eq!((uncopied.voted, uncopied.status), (None, VotingStatus::CanVote));

    chain.act(statutes::marks([0])).unwrap();
    chain.advance(Phase::Closed).unwrap();
    chain.finish_with_paper().unwrap();
    let replaced = standing_in(chain.election(), chain.election(), 0);
    assert_eq!((replaced.online, replaced.paper), (false, Some(PaperStanding::ReplacesOnline)));
}

#[test]
fn a_holder_has_proxies_left_until_each_member_has_a_ballot() {
    let mut meeting = meetings::announce(TestChain::new(1), meetings::charter(1)).unwrap();
    meeting.advance(Phase::Open).unwrap();
    meeting.attend(0..4, AttendanceChange::Arrive).unwrap();
    meeting.attend([4], meetings::grant(0)).unwrap();
    let id = meeting.ask(meeting.motion(2, false, MajorityBase::Cast), false).unwrap();
    let home = meeting.election().clone();
    meeting.cast_in(id, (0, 0), 0).unwrap();
    let vote = meeting.within(id, |vote| vote.election().clone());
    let own = standing_in(&vote, &home, 0);
    assert_eq!((own.voted, own.proxies_left), (OWN, 1));
    assert_eq!(standing_in(&vote, &home, 5).status, VotingStatus::Absent);

    meeting.cast_in(id, (0, 1), 0).unwrap();
    let vote = meeting.within(id, |vote| vote.election().clone());
    assert_eq!(standing_in(&vote, &home, 0).proxies_left, 0);
    let member = standing_in(&vote, &home, 4);
    assert_eq!((member.status, member.voted, member.represented), (VotingStatus::CanVote, BY_PROXY, true));
}

#[test]
fn an_older_gateway_says_enough_for_a_status() {
    let status = |reason, eligible, has_voted| VoterStanding::of_older_gateway(Phase::Open, reason, eligible, has_voted).status;
    assert_eq!(status(None, true, false), VotingStatus::CanVote);
    assert_eq!(status(None, true, true), VotingStatus::CanVoteAgain);
    assert_eq!(status(Some("already_voted"), true, true), VotingStatus::AlreadyVoted);
    assert_eq!(status(Some("not_signed_in"), false, false), VotingStatus::NotSignedIn);
    assert_eq!(status(Some("not_on_roll"), false, false), VotingStatus::NotOnRoll);
}
