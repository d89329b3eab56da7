//! Finds who holds each post after a vote, and sets up a new election for seats that are vacant.
//!
//! A resignation is not recorded: a published result stays as it is. The new election is an ordinary draft.
//! Its seats belong to it until it is deleted or cancelled, so a vacancy that it leaves is filled from its own result.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::full::{Fields, PostHolders};
use voting_api::{PlainVerdict, QuestionKind, QuestionOutcome, RoundStatus};
use voting_core::election::{Charter, Phase, Trustees};
use voting_core::entry::Wording;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_core::text::{join_with_and, pluralize};
use voting_gateway_base::problem::Problem;

use super::derive::{CalledPost, Derived, HandedOver, Holder, Start, Vacancy, derive, difference};
use super::outcome::Settled;
use super::preconditions::check_draft;
use super::run_off::{BY_HAND, ByElection};
use super::service::Elections;

/// A post as it stands after all its rounds.
pub struct Post {
    /// The election, or the meeting's vote, that first asked it.
    vote: Arc<ElectionState>,
    /// Its index among that vote's questions.
    number: u16,
    pub key: String,
    called: CalledPost,
    seats: u16,
    holders: Vec<Holder>,
    substitutes: Vec<String>,
    /// The oldest first.
    by_elections: Vec<(ByElection, HandedOver)>,
    next_id: Option<ElectionId>,
}

impl Post {
    pub fn model(&self) -> PostHolders {
        let unwon = self.seats_beside(self.holders.len());
        let handed_over = seats_of(&self.by_elections);
        let model = Fields::<PostHolders> {
            key: self.key.clone(),
            title: self.called.contest().title.clone(),
            vacant: unwon.saturating_sub(handed_over),
            replaced: handed_over.saturating_sub(unwon),
            elections: self.by_elections.iter().map(|(one, _)| one.current.id().to_string()).collect(),
            holders: self.holders.iter().map(|holder| holder.name.clone()).collect(),
            substitutes: self.substitutes.clone(),
        };
        model.build()
    }

    /// Returns the id for its next by-election. Two organisers who ask at the same time get the same, and so only one draft.
    pub fn next_id(&self) -> Result<ElectionId, Problem> {
        self.next_id.ok_or_else(|| Problem::invalid_field("post", "this post has had too many elections"))
    }

    fn seats_beside(&self, holders: usize) -> u16 {
        self.seats.saturating_sub(u16::try_from(holders).unwrap_or(u16::MAX))
    }

    /// Returns the seats for the election with this `id`. If that exists, the request is a repeated one.
    fn vacancy(&self, resigned: &[String], id: ElectionId, has_limits: bool) -> Result<Vacancy<'_>, Problem> {
        let title = &self.called.contest().title;
        if let Some(stranger) = resigned.iter().find(|name| self.holders.iter().all(|holder| holder.name != **name)) {
            return Err(Problem::invalid_field("resigned", format!("`{stranger}` has no seat in `{title}`")));
        }
        let sitting: Vec<&Holder> = self.holders.iter().filter(|holder| !resigned.contains(&holder.name)).collect();
        let seats = self.seats_beside(sitting.len());
        if seats == 0 {
            return Err(Problem::invalid_field("resigned", format!("every seat of `{title}` is filled: say who has resigned")));
        }
        let own = self.by_elections.iter().position(|(one, _)| one.id == id);
        let earlier = &self.by_elections[..own.unwrap_or(self.by_elections.len())];
        let taken = seats_of(earlier);
        if seats <= taken {
            let ids: Vec<String> = earlier.iter().map(|(one, _)| one.current.id().to_string()).collect();
            let way_out = if earlier.iter().any(|(one, _)| one.current.phase() != Phase::Published) {
                "Finish the one that is under way, or delete or cancel it"
            } else if earlier.iter().any(|(_, seats)| seats.post.is_motion()) {
                "If somebody who was elected by a motion has resigned, create a new election by hand. For any other seat, \
                 go on from the result that it went to"
            } else {
                "If a seat is vacant there, go on from that result"
            };
            let detail = format!(
                "a new election has already been set up for {} of `{title}`: {}. {way_out}. If somebody else has resigned since, \
                 name everybody who has resigned so far",
                pluralize(taken, "seat", "seats"),
                join_with_and(&ids)
            );
            return Err(Problem::new(Code::WrongPhase, detail));
        }
        if has_limits && let Some((pending, _)) = earlier.iter().find(|(_, seats)| seats.is_pending) {
            let way_out = if pending.current.phase() == Phase::Published {
                format!("set up and finish its run-off first, or {BY_HAND}")
            } else {
                "publish its result first, or delete or cancel it and fill all the seats in one election".to_owned()
            };
            let detail = format!("the limits of `{title}` depend on who wins the election {}: {way_out}", pending.current.id());
            return Err(Problem::new(Code::WrongPhase, detail));
        }
        if has_limits && let Some((motion, _)) = earlier.iter().find(|(_, seats)| seats.post.is_motion()) {
            let detail = format!(
                "the election {} was a motion, so its winner cannot be counted towards the limits of `{title}`: {BY_HAND}",
                motion.current.id()
            );
            return Err(Problem::new(Code::WrongPhase, detail));
        }
        let handed_over = earlier.iter().map(|(_, seats)| seats).collect();
        Ok(Vacancy { post: &self.called, seats: seats - taken, sitting, handed_over })
    }
}

fn seats_of(by_elections: &[(ByElection, HandedOver)]) -> u16 {
    by_elections.iter().map(|(_, seats)| seats.post.contest().seats).fold(0, u16::saturating_add)
}

impl Elections {
    /// Returns the posts of a first round, given what stands on each of its questions. `is_empty` says that nobody stood in it.
    pub async fn posts_in(&self, vote: &Arc<ElectionState>, outcomes: &[Settled], is_empty: bool) -> Result<Vec<Post>, Problem> {
        let history = self.history(vote).await?;
        let mut posts = Vec::new();
        for (number, called) in (0_u16..).zip(CalledPost::all_in(vote, &history)) {
            let at = usize::from(number);
            if called.is_for_lists() {
                continue;
            }
            let (holders, substitutes) = match outcomes.get(at) {
                // It left the ballot when nominations closed.
                None => (called.unopposed(), Vec::new()),
                Some(_) if is_empty => (Vec::new(), Vec::new()),
                Some(settled) if is_decided_post(&settled.outcome) => (holders_of(settled), self.substitutes(settled)),
                Some(_) => continue,
            };
            let seats = called.contest().seats.max(outcomes.get(at).map_or(0, |settled| settled.outcome.seats));
            let (found, next_id) = self.run_offs().by_elections(vote.id(), number);
            let mut by_elections = Vec::new();
            for one in found {
                let handed_over = self.handed_over(&one.current, &called.contest().title).await?;
                by_elections.push((one, handed_over));
            }
            let key = format!("{}-{at}", vote.id());
            posts.push(Post { vote: Arc::clone(vote), number, key, called, seats, holders, substitutes, by_elections, next_id });
        }
        Ok(posts)
    }

    /// Returns the seats for which a by-election was called, and who has won them so far.
    async fn handed_over(&self, by_election: &Arc<ElectionState>, title: &str) -> Result<HandedOver, Problem> {
        let history = self.history(by_election).await?;
        let all = CalledPost::all_in(by_election, &history);
        // Its organiser may have added questions, or renamed this one.
        let at = all.iter().position(|post| post.contest().title == title).unwrap_or(0);
        let (number, post) = (0_u16..).zip(all).nth(at).ok_or_else(|| Problem::internal("an election has no question"))?;
        if by_election.phase() != Phase::Published {
            return Ok(HandedOver { post, winners: Vec::new(), is_pending: true });
        }
        if at >= by_election.definition().contests.len() {
            let winners = post.unopposed();
            return Ok(HandedOver { post, winners, is_pending: false });
        }
        let settled = self.run_offs().settled(by_election, number);
        let is_open = settled.as_ref().is_some_and(|settled| settled.outcome.awaits.is_some() || is_tied(&settled.outcome));
        let is_pending = is_open || self.run_offs().has_draft(by_election, number);
        let winners = settled.as_ref().map(holders_of).unwrap_or_default();
        Ok(HandedOver { post, winners, is_pending })
    }

    /// Returns the substitutes of the rounds that stand, those of the last round first.
    fn substitutes(&self, settled: &Settled) -> Vec<String> {
        let mut names: Vec<String> = Vec::new();
        for round in settled.outcome.rounds.iter().rev().filter(|round| round.is_ballot() && round.status == RoundStatus::Stands) {
            let id = round.vote.as_deref().and_then(|id| id.parse::<ElectionId>().ok());
            // Until then, the order of finishing is held back.
            let vote = id.and_then(|id| self.ledgers.chains().election(id)).filter(|vote| vote.phase() == Phase::Published);
            let Some(vote) = vote else { continue };
            for next in vote.findings(round.contest.into()).into_iter().flat_map(|findings| &findings.substitutes) {
                let corrected =
                    next.who.option.and_then(|option| vote.wording(&Wording::Option { question: round.contest, option }));
                let name = corrected.unwrap_or(&next.who.name).to_owned();
                if !names.contains(&name) && settled.holders.iter().all(|holder| holder.name != name) {
                    names.push(name);
                }
            }
        }
        names
    }

    /// Returns the charter of the election for a post's vacant seats. `standing` are the office's trustees.
    pub fn vacancy_charter(
        &self,
        post: &Post,
        resigned: &[String],
        id: ElectionId,
        standing: Option<&Trustees>,
    ) -> Result<Derived, Problem> {
        let has_limits = post.called.has_limits() || self.run_offs().has_had_limits(&post.vote, post.number);
        if has_limits {
            self.run_offs().check_held_is_current(&post.vote, post.number, Code::WrongPhase)?;
        }
        let vacancy = post.vacancy(resigned, id, has_limits)?;
        let derived = derive(&post.vote, Start::Vacancy(&vacancy), |Charter { mut definition, terms }| {
            definition.id = id;
            definition.registrar = self.ledgers.registrar();
            self.invite_again(&mut definition, standing);
            Ok(Charter { definition, terms: terms.with_nominations(None) })
        })?;
        check_draft(&derived.charter)?;
        if !derived.charter.terms.audiences().is_empty() {
            // Whom a group leaves out has gone with the roll.
            self.ledgers.check_not_erased(post.vote.meeting_id().unwrap_or_else(|| post.vote.id()))?;
        }
        Ok(derived)
    }

    /// Sets up that election as a draft, as far as an earlier attempt has not. Its differences gain those in the roll.
    pub async fn create_for_vacancy(&self, earlier: &ElectionState, derived: &mut Derived) -> Result<(), Problem> {
        let id = derived.charter.definition.id;
        if self.ledgers.chains().election(id).is_none() {
            let mut charter = derived.charter.clone();
            self.inherit_partner(&mut charter.definition).await?;
            // Unlike a run-off, it is held among those who are in a group today.
            let is_needed = |name: &str| derived.charter.terms.audiences().iter().any(|needed| needed == name);
            self.rolls.copy_audiences(earlier, id, &is_needed).await?;
            let terms = earlier.terms();
            self.create_with_ceremony(charter, terms.has_short_ceremony() || terms.key_record().is_some()).await?;
        }
        self.check_same_seats(&derived.charter).await?;
        if self.ledgers.erased_at(earlier.id()).is_some() {
            derived.differences.setting.push(difference("result-change-no-voters", &[]));
            return Ok(());
        }
        self.copy_roll_once(earlier.id(), id).await?;
        derived.differences.setting.push(difference("result-change-same-voters", &[]));
        if !derived.charter.terms.audiences().is_empty() {
            derived.differences.setting.push(difference("result-change-groups-follow-list", &[]));
        }
        Ok(())
    }

    /// Refuses a request whose id has gone to a draft for other seats. Requests get the same id until its draft exists.
    async fn check_same_seats(&self, wanted: &Charter) -> Result<(), Problem> {
        let id = wanted.definition.id;
        let Some(draft) = self.ledgers.chains().election(id) else { return Ok(()) };
        let versions = self.saved_versions(&draft).await?;
        if versions.first().is_none_or(|first| has_same_seats(first, wanted)) {
            return Ok(());
        }
        let detail = format!(
            "the election {id} has been set up for other seats of this post: make a new request that names everybody who has \
             resigned so far"
        );
        Err(Problem::new(Code::WrongPhase, detail))
    }
}

/// Compares all that depends on who has resigned.
fn has_same_seats(one: &Charter, other: &Charter) -> bool {
    let seats = |charter: &Charter| charter.definition.contests.first().map(|contest| contest.seats);
    let rules = one.terms.bylaws(0);
    let other_rules = other.terms.bylaws(0);
    seats(one) == seats(other) && rules.limits == other_rules.limits && rules.named_seats == other_rules.named_seats
}

/// Whether people stood in a question that was put, and no further round is under way.
fn is_decided_post(outcome: &QuestionOutcome) -> bool {
    let was_put = outcome.rounds.iter().any(|round| round.status == RoundStatus::Stands);
    outcome.kind == QuestionKind::Candidates && outcome.awaits.is_none() && was_put
}

/// Whether the last round has left seats open because of a tie.
fn is_tied(outcome: &QuestionOutcome) -> bool {
    outcome.open_seats > 0 && outcome.rounds.last().is_some_and(|round| round.counted == Some(PlainVerdict::Tied))
}

/// Returns the winners without answers such as *Re-open nominations*, which hold no seat.
fn holders_of(settled: &Settled) -> Vec<Holder> {
    let mut holders = Vec::new();
    for winner in &settled.outcome.winners {
        let person = settled.holders.iter().find(|holder| holder.name == winner.name);
        // A chair may have declared somebody elected who was on no ballot.
        if person.is_some() || winner.option.is_none() {
            let original = person.map_or(&winner.name, |person| &person.original).clone();
            holders.push(Holder { name: winner.name.clone(), original, seat: winner.seat.clone() });
        }
    }
    holders
}
