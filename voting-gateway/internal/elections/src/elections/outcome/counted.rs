//! What the count of one round gave.

use std::sync::{Arc, LazyLock};

use voting_api::{AnnouncedOutcome, MisleadingSides, PlainVerdict, QuestionKind, ResultAccount, Scale};
use voting_core::entry::Wording;
use voting_core::state::ElectionState;

use crate::elections::disclosure::Memo;

/// The counts that were read, by the digest of their vote's state. A projector asks for the agenda four times a second.
static READ: LazyLock<Memo<Arc<[Counted]>>> = LazyLock::new(Memo::default);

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
    pub(super) poll: Option<bool>,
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
            poll: account.poll,
        }
    }
}

impl Seat {
    /// Returns where the winner is on the ballot, or on the lists.
    pub(super) const fn position(&self) -> u16 {
        match self.place {
            Wording::Option { option, .. } => option,
            Wording::Person { person, .. } => person,
            _ => 0,
        }
    }
}
