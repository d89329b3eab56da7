//! Finds who holds each post after a vote, and sets up a new election for seats that are vacant.
//!
//! A resignation is not recorded: a published result stays as it is. The new election is an ordinary draft.

use std::sync::Arc;

use voting_api::full::PostHolders;
use voting_api::{QuestionKind, QuestionOutcome, RoundStatus};
use voting_core::election::{Charter, Phase, Trustees};
use voting_core::entry::Wording;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;

use super::derive::{CalledPost, Derived, Holder, Start, Vacancy, derive, difference};
use super::outcome::Settled;
use super::preconditions::check_draft;
use super::service::Elections;
use crate::problem::Problem;
use crate::roll::Unlisted;

/// A post as it stands after all its rounds.
pub struct Post {
    /// The election, or the meeting's vote, that first asked it.
    vote: Arc<ElectionState>,
    pub(crate) key: String,
    called: CalledPost,
    seats: u16,
    holders: Vec<Holder>,
    substitutes: Vec<String>,
}

impl Post {
    pub fn model(&self) -> PostHolders {
        let mut model = PostHolders::default();
        model.key.clone_from(&self.key);
        model.title.clone_from(&self.called.contest().title);
        model.vacant = self.seats_beside(self.holders.len());
        model.holders = self.holders.iter().map(|holder| holder.name.clone()).collect();
        model.substitutes.clone_from(&self.substitutes);
        model
    }

    fn seats_beside(&self, holders: usize) -> u16 {
        self.seats.saturating_sub(u16::try_from(holders).unwrap_or(u16::MAX))
    }

    fn vacancy(&self, resigned: &[String]) -> Result<Vacancy<'_>, Problem> {
        let title = &self.called.contest().title;
        if let Some(stranger) = resigned.iter().find(|name| self.holders.iter().all(|holder| holder.name != **name)) {
            return Err(Problem::invalid_field("resigned", format!("`{stranger}` has no seat in `{title}`")));
        }
        let sitting: Vec<&Holder> = self.holders.iter().filter(|holder| !resigned.contains(&holder.name)).collect();
        let seats = self.seats_beside(sitting.len());
        if seats == 0 {
            return Err(Problem::invalid_field("resigned", format!("every seat of `{title}` is filled: say who has resigned")));
        }
        Ok(Vacancy { post: &self.called, seats, sitting })
    }
}

impl Elections {
    /// Returns the posts of a first round, given what stands on each of its questions. `is_empty` says that nobody stood in it.
    pub(crate) async fn posts_in(
        &self,
        vote: &Arc<ElectionState>,
        outcomes: &[Settled],
        is_empty: bool,
    ) -> Result<Vec<Post>, Problem> {
        let history = self.history(vote).await?;
        let mut posts = Vec::new();
        for (at, called) in CalledPost::all_in(vote, &history).into_iter().enumerate() {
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
            posts.push(Post { vote: Arc::clone(vote), key: format!("{}-{at}", vote.id()), called, seats, holders, substitutes });
        }
        Ok(posts)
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
        let vacancy = post.vacancy(resigned)?;
        let derived = derive(&post.vote, Start::Vacancy(&vacancy), |Charter { mut definition, terms }| {
            definition.id = id;
            definition.registrar = self.ledgers.registrar();
            self.invite_again(&mut definition, standing);
            Ok(Charter { definition, terms: terms.with_nominations(None) })
        })?;
        check_draft(&derived.charter)?;
        if !derived.charter.terms.audiences().is_empty() {
            // Who was in a group has gone with the roll.
            self.ledgers.check_not_erased(post.vote.meeting_id().unwrap_or_else(|| post.vote.id()))?;
        }
        Ok(derived)
    }

    /// Sets up that election as a draft, as far as an earlier attempt has not. Its differences gain those in the roll.
    pub async fn create_for_vacancy(&self, earlier: &ElectionState, derived: &mut Derived) -> Result<(), Problem> {
        let id = derived.charter.definition.id;
        if self.ledgers.chains().election(id).is_none() {
            let mut charter = derived.charter.clone();
            let mut audiences = Vec::new();
            for name in charter.terms.audiences() {
                let audience = self.rolls.inherited_audience(earlier, name).await?;
                audiences.push(audience.ok_or_else(|| Problem::internal("a question names a group that its roll lacks"))?);
            }
            self.inherit_partner(&mut charter.definition).await?;
            self.rolls.draft_audiences(id, &audiences, None).await?;
            let terms = earlier.terms();
            self.create_with_ceremony(charter, terms.has_short_ceremony() || terms.key_record().is_some()).await?;
        }
        if self.ledgers.erased_at(earlier.id()).is_some() {
            derived.differences.setting.push(difference("result-change-no-voters", &[]));
            return Ok(());
        }
        let (list, _) = self.rolls.as_list(earlier.id()).await?;
        // A roll that has voters may have been edited since.
        let is_empty =
            self.ledgers.chains().election(id).is_some_and(|draft| draft.phase() == Phase::Draft && draft.roll_size() == 0);
        if is_empty && !list.voters.is_empty() {
            self.rolls.fill(id, &list, Unlisted::Kept).await?;
        }
        derived.differences.setting.push(difference("result-change-same-voters", &[]));
        Ok(())
    }
}

/// Whether people stood in a question that was put, and no further round is under way.
fn is_decided_post(outcome: &QuestionOutcome) -> bool {
    let was_put = outcome.rounds.iter().any(|round| round.status == RoundStatus::Stands);
    outcome.kind == QuestionKind::Candidates && outcome.awaits.is_none() && was_put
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
