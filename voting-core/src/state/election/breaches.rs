//! The rules whose violation is a [`Breach`], and not an invalid entry.

use std::sync::Arc;

use imbl::{OrdMap, OrdSet};

use super::ElectionState;
use crate::ballot::Ballot;
use crate::election::{Contest, ElectionDefinition, Headcount, Phase, Terms};
use crate::entry::{Act, PaperStep};
use crate::ids::Pseudonym;
use crate::sealed::ceremony::{Ceremony, CeremonyRecord, RecordEvent};
use crate::state::{Attendance, Breach, ImpossibleFigures, RecordedBreach};
use crate::tally::PaperFigures;

/// What these rules remember. It is no part of the state root, and archives leave it out: a finished election takes no entries.
#[derive(Debug, Clone, Default)]
pub(super) struct Watch {
    breaches: Arc<Vec<RecordedBreach>>,
    /// The holder who cast each member's counted ballot, unless the member did.
    holders: OrdMap<Pseudonym, Pseudonym>,
    /// The same, by holder.
    voted_for: OrdMap<Pseudonym, OrdSet<Pseudonym>>,
    /// The [public weight](ElectionState::public_weight) when the audiences were last counted.
    weight_then: u64,
}

/// Returns the breach in a charter that an act defines.
pub(in crate::state) fn charter_breach(definition: &ElectionDefinition, terms: &Terms) -> Option<Breach> {
    let mut motions = definition.contests.iter().zip(terms.questions()).filter(|(_, question)| question.is_motion);
    motions
        .find_map(|(motion, _)| answer_withdrawn(motion, *motion.withdrawn.first()?))
        .or_else(|| (terms.vote().is_some() && terms.languages().is_some()).then_some(Breach::TranslatedVote))
        .or_else(|| terms.key_record().is_some_and(has_late_close).then_some(Breach::LateClose))
}

fn answer_withdrawn(contest: &Contest, option: u16) -> Option<Breach> {
    let name = contest.options.get(usize::from(option))?.name.clone();
    Some(Breach::AnswerWithdrawn { question: contest.title.clone(), name })
}

/// A finished ceremony ignores a close and refuses a message, so only the record's end can be too much.
fn has_late_close(record: &CeremonyRecord) -> bool {
    matches!(record.events.last(), Some(RecordEvent::Close))
        && Ceremony::replay(record).is_ok_and(|ceremony| ceremony.record().events.len() < record.events.len())
}

fn impossible(PaperFigures { valid, blank, votes, .. }: &PaperFigures, contest: &Contest) -> Option<ImpossibleFigures> {
    if *blank > 0 && !contest.allow_blank {
        return Some(ImpossibleFigures::Blank);
    }
    let has_votes = |option: &usize| votes.get(*option).is_some_and(|votes| *votes > 0);
    if let Some(option) = contest.withdrawn.iter().map(|option| usize::from(*option)).find(has_votes) {
        return Some(ImpossibleFigures::Withdrawn { name: contest.options.get(option)?.name.clone() });
    }
    let most = u128::from(*valid) * u128::from(contest.max) * u128::from(contest.max_score.max(1));
    (votes.iter().map(|votes| u128::from(*votes)).sum::<u128>() > most).then_some(ImpossibleFigures::Points)
}

impl ElectionState {
    /// Returns the breach in an act that defines nothing.
    pub(in crate::state) fn breach_of(&self, act: &Act) -> Option<Breach> {
        match act {
            Act::Withdraw { contest, option, .. } => self.withdrawal_breach(*contest, *option),
            Act::CountAudiences { sizes } => self.audience_breach(sizes),
            // The roll may have shrunk since the audiences were counted.
            Act::Advance { to: Phase::Open } => self.audience_breach(self.audience_sizes()),
            Act::Paper(PaperStep::Count { contest, figures, .. }) => {
                let contest = self.tallied.contests.get(usize::from(*contest))?;
                impossible(figures, contest).map(|reason| Breach::Figures { question: contest.title.clone(), reason })
            }
            _ => None,
        }
    }

    pub(super) fn withdrawal_breach(&self, contest: u16, option: u16) -> Option<Breach> {
        answer_withdrawn(self.rules.contests.get(usize::from(contest)).filter(|contest| contest.is_answer(option))?, option)
    }

    fn audience_breach(&self, sizes: &[Headcount]) -> Option<Breach> {
        let gained = if self.phase == Phase::Open { self.public_weight().saturating_sub(self.watch.weight_then) } else { u64::MAX };
        self.terms.audiences().iter().zip(self.audience_sizes()).zip(sizes).find_map(|((name, before), size)| {
            let most = before.weight.saturating_add(gained).min(self.roll_weight.unwrap_or(u64::MAX));
            (size.weight > most).then(|| Breach::AudienceWeight { name: name.clone(), weight: size.weight, most })
        })
    }

    /// The roll's weight or, if it was never weighed, that of its extensions.
    fn public_weight(&self) -> u64 {
        self.roll_weight.unwrap_or_else(|| self.extensions.iter().map(|added| added.weight).fold(0, u64::saturating_add))
    }

    pub(super) fn note_audiences_counted(&mut self) {
        self.watch.weight_then = self.public_weight();
    }

    /// Returns the breach in a ballot. An election that is no vote is its own `meeting`.
    pub(in crate::state) fn proxy_breach(&self, meeting: &Self, ballot: &Ballot) -> Option<Breach> {
        let attendance = &meeting.attendance;
        let member = attendance.grantor(self.proxy_number(ballot.sequence))?;
        let holder = meeting.keys.get(&ballot.voter)?;
        let mut members = self.watch.voted_for.get(&holder)?.clone();
        let is_new = members.insert(member).is_none();
        (is_new && meeting.exceeds_caps(attendance, holder, &members))
            .then_some(Breach::ProxyBallots { holder, members: members.len() })
    }

    /// Whether a holder could not use all their proxies here, because ballots that they cast under ended ones still count.
    pub(super) fn has_no_room_for(&self, meeting: &Self, attendance: &Attendance, holder: Pseudonym) -> bool {
        let Some(voted_for) = self.watch.voted_for.get(&holder) else { return false };
        let mut members = voted_for.clone();
        members.extend(attendance.member(&holder).into_iter().flat_map(|holder| holder.holds.iter().copied()));
        meeting.exceeds_caps(attendance, holder, &members)
    }

    /// Proxies that are all still held were judged when they were granted, and stay usable even if the roll has shrunk since.
    fn exceeds_caps(&self, attendance: &Attendance, holder: Pseudonym, members: &OrdSet<Pseudonym>) -> bool {
        let is_held = |member| attendance.proxy_of(member).is_some_and(|proxy| proxy.holder == holder);
        let attendees = members.iter().chain([&holder]).filter_map(|member| attendance.member(member));
        let weight = attendees.map(|attendee| attendee.entitlement.weight).sum();
        !members.iter().all(is_held)
            && self.terms.proxies().is_some_and(|caps| !caps.allow(members.len(), weight, self.headcount().weight))
    }

    /// Notes who cast the ballot that now counts for `member`.
    pub(super) fn note_who_cast(&mut self, member: Pseudonym, ballot: &Ballot, meeting: Option<&Self>) {
        let is_by_proxy = self.proxy_number(ballot.sequence) > 0;
        let holder = is_by_proxy.then(|| meeting.unwrap_or(self).keys.get(&ballot.voter)).flatten();
        let Watch { holders, voted_for, .. } = &mut self.watch;
        if let Some(members) = holders.remove(&member).and_then(|former| voted_for.get_mut(&former)) {
            members.remove(&member);
        }
        if let Some(holder) = holder {
            holders.insert(member, holder);
            voted_for.entry(holder).or_default().insert(member);
        }
    }

    /// Frees what only an unfinished election needs.
    pub(super) fn end_watch(&mut self) {
        self.watch = Watch { breaches: Arc::clone(&self.watch.breaches), ..Watch::default() };
    }

    pub(in crate::state) fn add_breach(&mut self, breach: RecordedBreach) {
        Arc::make_mut(&mut self.watch.breaches).push(breach);
    }

    /// The entries that no new block could contain, in order. A meeting has those of its votes too.
    ///
    /// Only a replay finds them, as a [verifier's](mod@crate::verify) does. A state that was opened from an archive has none.
    #[must_use]
    pub fn breaches(&self) -> &[RecordedBreach] {
        &self.watch.breaches
    }

    /// Whether a vote with this definition and these terms asks only questions of this one, word for word, and adds no option.
    #[must_use]
    pub fn is_repeated_by(&self, definition: &ElectionDefinition, terms: &Terms) -> bool {
        definition.contests.iter().enumerate().all(|(at, again)| {
            self.definition.contests.iter().enumerate().any(|(earlier, first)| {
                let (now, then) = (terms.question(at), self.terms.question(earlier));
                (&again.title, now.is_motion, &now.text) == (&first.title, then.is_motion, &then.text)
                    && now.attachments == then.attachments
                    && again.options.iter().all(|option| first.options.contains(option))
            })
        })
    }
}
