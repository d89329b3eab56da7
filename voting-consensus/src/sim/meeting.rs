//! A meeting inside the simulation. Its people do things at the same moment, and reach different authorities.

use voting_core::ballot::{Ballot, Selection, proxy_sequence};
use voting_core::count::MajorityBase;
use voting_core::election::{Charter, Headcount, Phase};
use voting_core::entry::{Act, AttendanceChange, AttendanceStep, Entry, OfficerAct};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState, Refusal};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::meetings::{self, grant, opening};
use voting_core::testing::statutes::VOTERS;
use voting_core::testing::{TestChain, key};

use super::rng::Rng;

/// The meeting's number. Its votes have the following ones.
const NUMBER: u8 = 100;
const ID: ElectionId = ElectionId([NUMBER; 16]);
/// The member who holds the proxies.
const HOLDER: u64 = 0;

/// Adds a meeting in session, with a vote that is open. Returns that vote's charter too.
pub(super) fn add(chain: TestChain) -> Result<(TestChain, Charter), Refusal> {
    let mut meeting = meetings::announce(chain, meetings::charter(NUMBER))?;
    meeting.advance(Phase::Open)?;
    meeting.attend(0..4, AttendanceChange::Arrive)?;
    meeting.attend([7, 8], grant(HOLDER))?;
    let motion = meeting.motion(NUMBER + 1, false, MajorityBase::Present);
    meeting.ask(motion.clone(), false)?;
    Ok((meeting.chain, motion))
}

/// Whether an election is the meeting or one of its votes.
pub(super) fn includes(election: &ElectionState) -> bool {
    election.meeting_id().unwrap_or(election.id()) == ID
}

/// Returns the name of a race that is possible in this state, and its two entries.
pub(super) fn race(
    state: &LedgerState,
    (chain, motion): (&TestChain, &Charter),
    rng: &mut Rng,
) -> Option<(&'static str, [Entry; 2])> {
    let meeting = state.election(ID)?;
    let act = |election, act| {
        let sequence = state.election(election).map_or(0, |election| election.acts().len()) as u32 + 1;
        Entry::act(OfficerAct { chain: chain.chain(), election, sequence, act, officer: chain.officer.public() }, &chain.officer)
    };
    let step = |member, change| {
        let sequence = meeting.attendance().next_sequence(&pseudonym(member));
        act(ID, Act::Attendance(vec![AttendanceStep::new(pseudonym(member), sequence, change)]))
    };
    let ask = |later: u8| {
        let mut charter = motion.clone();
        charter.definition.id = ElectionId([NUMBER.saturating_add(meeting.votes().len() as u8).saturating_add(later); 16]);
        act(charter.definition.id, opening(charter, false))
    };
    let Some(vote) = state.votes_of(meeting).find(|vote| vote.phase() == Phase::Open) else {
        return Some(match rng.chance(500) {
            true => ("check-in against opening", [step(4 + rng.below(3), AttendanceChange::Arrive), ask(1)]),
            false => ("two chairs at once", [ask(1), ask(2)]),
        });
    };
    let cast = |signer, proxy, option| {
        let (selections, sequence) = (vec![Selection::Marks(vec![option])], proxy_sequence(proxy, 1));
        let ballot = Ballot { election: vote.id(), context: vote.context(), voter: key(signer).public(), sequence, selections };
        Entry::Cast(ballot.sign(&key(signer)))
    };
    let member = 7 + rng.below(2);
    let proxy = meeting.attendance().member(&pseudonym(member)).and_then(|attendee| attendee.proxy);
    Some(match proxy.filter(|_| rng.chance(600)) {
        Some(proxy) if rng.chance(500) => ("holder against member", [cast(HOLDER, proxy.number, 0), cast(member, 0, 1)]),
        Some(proxy) => ("revoking against casting", [step(member, AttendanceChange::Revoke), cast(HOLDER, proxy.number, 0)]),
        None => ("closing against casting", [act(vote.id(), Act::Advance { to: Phase::Closed }), cast(rng.below(VOTERS), 0, 0)]),
    })
}

/// Checks what must hold however the races end.
pub(super) fn check(state: &LedgerState) -> Result<(), String> {
    let Some(meeting) = state.election(ID) else { return Ok(()) };
    if state.votes_of(meeting).filter(|vote| vote.phase() == Phase::Open).count() > 1 {
        return Err("two votes are open".to_owned());
    }
    state.votes_of(meeting).try_for_each(|vote| {
        let (mut entitled, mut voted) = (Headcount::default(), Headcount::default());
        for member in (0..VOTERS).map(pseudonym) {
            let weight = meeting.voter(&member).map_or(0, |record| record.weight);
            let is_entitled = vote.vote().is_some_and(|vote| vote.is_entitled(&member));
            entitled.add_voter(if is_entitled { weight } else { 0 });
            voted.add_voter(if is_entitled && vote.voter(&member).is_some() { weight } else { 0 });
        }
        let counted = vote.tally().and_then(|tally| tally.0.first()).map(|contest| (contest.ballots, contest.options.iter().sum()));
        match counted == Some((voted.voters, voted.weight)) && entitled.voters == vote.roll_size() {
            true => Ok(()),
            false => Err(format!("vote {} counts {counted:?}, but {voted:?} of {entitled:?} have voted", vote.id())),
        }
    })
}
