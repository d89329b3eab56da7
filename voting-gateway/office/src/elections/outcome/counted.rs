//! What the count of one round gave, alone and after a casting vote.

use std::sync::{Arc, LazyLock};

use voting_api::{AnnouncedOutcome, MisleadingSides, PlainVerdict, QuestionKind, ResultAccount, Scale};
use voting_core::declared::seated_after_casting_vote;
use voting_core::entry::{Decision, Wording};
use voting_core::ids::Digest;
use voting_core::state::ElectionState;

use crate::elections::disclosure::Memo;

/// The counts that were read, by the digest of their vote's state. A projector asks for the agenda four times a second.
static READ: LazyLock<Memo<Arc<[Counted]>>> = LazyLock::new(Memo::new);

/// The seats after each casting vote. Finding them takes several counts.
static AFTER_CASTING_VOTE: LazyLock<Memo<Option<Vec<Seat>>>> = LazyLock::new(Memo::new);

/// The certified result of one contest.
#[derive(Clone)]
pub(super) struct Counted {
    /// It can give figures away.
    pub(super) verdict: PlainVerdict,
    /// What may be said while the figures are held.
    pub(super) announced: AnnouncedOutcome,
    pub(super) seats: Vec<Seat>,
    pub(super) inconclusive: Option<bool>,
    pub(super) misleading_sides: Option<MisleadingSides>,
}

/// What one person, list or answer has won.
#[derive(Clone)]
pub(super) struct Seat {
    /// The place of the winner's name.
    pub(super) place: Wording,
    pub(super) seats: u16,
    /// The name of the seat.
    pub(super) name: Option<String>,
}

impl Counted {
    /// The caller decides who may know it.
    pub(super) fn of(vote: &ElectionState, contest: u16) -> Option<Self> {
        let read = || ResultAccount::without_review(vote, Scale::WHOLE).iter().map(|account| Self::read(vote, account)).collect();
        READ.get(vote.digest(), read).get(usize::from(contest)).cloned()
    }

    fn read(vote: &ElectionState, account: &ResultAccount) -> Self {
        let question = account.contest;
        let mut seats = Vec::new();
        if account.kind == QuestionKind::Lists {
            let people = &vote.terms().bylaws(question.into()).candidates;
            for seated in vote.findings(question.into()).into_iter().flat_map(|findings| &findings.seated) {
                if let Some((person, _)) = (0..=u16::MAX).zip(people).find(|(_, listed)| listed.name == seated.who.name) {
                    seats.push(Seat { place: Wording::Person { question, person }, seats: 1, name: seated.seat.clone() });
                }
            }
        }
        if seats.is_empty() {
            for won in account.winners() {
                seats.push(Seat {
                    place: Wording::Option { question, option: won.option },
                    seats: won.seats,
                    name: won.seat.clone(),
                });
            }
        }
        let public = account.announced();
        Self {
            verdict: account.verdict,
            announced: public.outcome,
            seats,
            inconclusive: public.inconclusive,
            misleading_sides: public.misleading_sides,
        }
    }
}

impl Seat {
    /// Returns all seats of a question once the chair has chosen `names`, unless the count does not bear that choice out.
    pub(super) fn after_casting_vote(vote: &ElectionState, decision: &Decision, names: &[String]) -> Option<Vec<Self>> {
        let question = decision.contest;
        let key = Digest::of_parts("casting vote", &[&vote.digest().0, &question.to_be_bytes(), names.join("\n").as_bytes()]);
        AFTER_CASTING_VOTE.get(key, || {
            let mut seats = Vec::new();
            for holder in seated_after_casting_vote(vote, decision)? {
                seats.push(Self { place: Wording::Option { question, option: holder.option }, seats: 1, name: holder.seat });
            }
            Some(seats)
        })
    }

    /// Returns where the winner is on the ballot, or on the lists.
    pub(super) const fn position(&self) -> u16 {
        match self.place {
            Wording::Option { option, .. } => option,
            Wording::Person { person, .. } => person,
            _ => 0,
        }
    }
}
