//! Who may see a nomination, and do what to it, and until when. The acts enforce these checks, and the view reports them.

use voting_api::NominationStatus;
use voting_api::codes::Code;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::book::{Actor, Book, Nomination};
use super::support::Tally;

fn not_allowed(detail: &str) -> Problem {
    Problem::new(Code::NominationNotAllowed, detail)
}

pub(super) fn settled(detail: &str) -> Problem {
    Problem::new(Code::NominationSettled, detail)
}

pub(super) fn check_not_withdrawn(nomination: &Nomination) -> Result<(), Problem> {
    if nomination.is_withdrawn { Err(settled("this nomination has been withdrawn")) } else { Ok(()) }
}

impl<'a> Tally<'a> {
    /// Nobody is shown to the members as a candidate before they have agreed to that.
    pub(super) fn shows(&self, actor: &Actor, nomination: &Nomination) -> bool {
        let is_public = || {
            matches!(self.status(nomination), NominationStatus::Collecting | NominationStatus::Ready | NominationStatus::Admitted)
        };
        let has_part = actor.is_nominee(nomination) || actor.is_proposer(nomination) || actor.supports(nomination);
        nomination.erased.is_none() && (actor.is_office || has_part || (actor.member.is_some() && is_public()))
    }

    pub(super) fn seen_by(&self, actor: &Actor, number: u32) -> Result<&'a Nomination, Problem> {
        self.book.find(number).filter(|nomination| self.shows(actor, nomination)).ok_or_else(|| Code::UnknownNomination.into())
    }
}

impl Book {
    pub(super) fn check_open(&self) -> Result<(), Problem> {
        if self.is_closed() { Err(Problem::new(Code::NominationsOver, "nominations are closed")) } else { Ok(()) }
    }

    /// Deadlines do not bind the office, which may record late what came on paper in time.
    fn check_in_time(&self, actor: &Actor, deadline: Timestamp, now: Timestamp) -> Result<(), Problem> {
        self.check_open()?;
        if now > deadline && !actor.is_office {
            return Err(Problem::new(Code::NominationsOver, format!("the deadline for this was {deadline}")));
        }
        Ok(())
    }

    /// The office may also propose in nobody's name, as a nominating committee does.
    pub(super) fn check_may_propose(&self, actor: &Actor, post: Option<u16>, now: Timestamp) -> Result<(), Problem> {
        self.check_in_time(actor, self.call.deadline, now)?;
        match &actor.member {
            Some(member) if member.is_in(self.call.rules_for(post).may_propose.as_deref()) => Ok(()),
            Some(_) => Err(not_allowed("the proposer is not in a group that may propose")),
            None if actor.is_office => Ok(()),
            None => Err(not_allowed("only members may propose")),
        }
    }

    pub(super) fn check_may_edit(&self, actor: &Actor, nomination: &Nomination, now: Timestamp) -> Result<(), Problem> {
        let is_motion = nomination.post.is_none();
        let is_own = if is_motion { actor.is_proposer(nomination) } else { actor.is_nominee(nomination) };
        if !is_own && !actor.is_office {
            return Err(not_allowed("only the nominee, or the proposer of a motion, may change it"));
        }
        // A reworded motion is a new proposal.
        self.check_in_time(actor, if is_motion { self.call.deadline } else { self.call.support_deadline }, now)?;
        check_not_withdrawn(nomination)?;
        match (nomination.is_admitted(), is_motion) {
            (true, true) => Err(settled("this motion has been admitted, so its wording is final")),
            (true, false) if !actor.is_office => Err(settled("this nomination has been admitted: ask the organiser to change it")),
            _ => Ok(()),
        }
    }

    /// Nobody can be kept on a ballot against their will, so declining has no deadline.
    pub(super) fn check_may_answer(
        &self,
        actor: &Actor,
        nomination: &Nomination,
        accepts: bool,
        now: Timestamp,
    ) -> Result<(), Problem> {
        if nomination.nominee.is_none() || !(actor.is_office || actor.is_nominee(nomination)) {
            return Err(not_allowed("only a nominee can accept or decline"));
        }
        self.check_in_time(actor, if accepts { self.call.support_deadline } else { Timestamp::MAX }, now)?;
        check_not_withdrawn(nomination)
    }

    /// Checks what giving support and taking it back have in common.
    pub(super) fn check_may_support(&self, actor: &Actor, nomination: &Nomination, now: Timestamp) -> Result<(), Problem> {
        self.check_in_time(actor, self.call.support_deadline, now)?;
        if actor.member.is_none() {
            return Err(not_allowed("only members may support a nomination"));
        }
        if nomination.is_admitted() {
            Err(settled("this nomination has been admitted, so its supporters are final"))
        } else {
            Ok(())
        }
    }

    /// Once a nominee has accepted, the nomination is theirs.
    pub(super) fn check_may_withdraw(&self, actor: &Actor, nomination: &Nomination) -> Result<(), Problem> {
        self.check_open()?;
        if actor.is_office {
            return Ok(());
        }
        if !actor.is_proposer(nomination) {
            return Err(not_allowed("only its proposer may withdraw a nomination"));
        }
        if nomination.answer().is_some() {
            Err(settled("the nominee has answered, so only they can end this nomination"))
        } else {
            Ok(())
        }
    }
}
