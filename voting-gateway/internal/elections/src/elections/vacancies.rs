//! Finds who holds each post after a vote, and sets up a new election for seats that are vacant.
//!
//! A resignation is not recorded: a published result stays as it is. The new election is an ordinary draft.
//! So those in office are everybody who has won in one of the post's elections, less those whom the request says have left.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::full::{Fields, PostHolders};
use voting_api::{QuestionKind, QuestionOutcome, RoundStatus};
use voting_core::election::{Charter, Phase, Trustees};
use voting_core::entry::Wording;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::derive::{CalledPost, Derived, Holder, Member, Start, Vacancy, derive, difference};
use super::outcome::Settled;
use super::preconditions::check_draft;
use super::run_off::ByElection;
use super::service::Elections;

/// A post as it stands after all its elections.
pub struct Post {
    /// The election, or the meeting's vote, that first asked it.
    vote: Arc<ElectionState>,
    /// Its index among that vote's questions.
    number: u16,
    pub key: String,
    first: Filling,
    /// The oldest first.
    by_elections: Vec<(ByElection, Filling)>,
    next_id: Option<ElectionId>,
    /// Whether some post of its election or meeting allows only one office.
    has_one_office: bool,
    /// Its cancelled rounds whose rolls are outdated.
    lost_rolls: Vec<ElectionId>,
}

/// The elections or the meeting from which a post's next election takes its voters.
pub struct VoterSources {
    pub roll: Arc<ElectionState>,
    pub groups: Arc<ElectionState>,
    /// Whether a later round than that of `roll` was passed over, because its roll is outdated.
    skips_lost_roll: bool,
}

/// What one election and its run-offs have done for a post.
struct Filling {
    called: CalledPost,
    seats: u16,
    winners: Vec<Holder>,
    substitutes: Vec<String>,
    /// The round that has no published result yet.
    unfinished: Option<ElectionId>,
}

/// Who has won a post's seats, and what follows from their number.
struct Seating<'a> {
    members: Vec<Member<'a>>,
    /// One for each election.
    departures: Vec<Departures>,
    under_way: Option<ElectionId>,
}

/// What the seats of one election imply about the members before it.
struct Departures {
    /// How many members came before it.
    among: usize,
    /// How many of those must have left to free its seats.
    at_least: u16,
}

impl Seating<'_> {
    /// Returns how many of the members must have left so far.
    fn replaced(&self) -> u16 {
        self.departures.iter().map(|gone| gone.at_least).max().unwrap_or(0)
    }

    /// Whether those who have `resigned` account for the seats of every by-election.
    fn is_explained_by(&self, resigned: &[String]) -> bool {
        self.departures.iter().all(|gone| {
            self.members[..gone.among].iter().filter(|member| resigned.contains(&member.name)).count() >= usize::from(gone.at_least)
        })
    }
}

impl Post {
    /// Returns the key of a vote's question, or of a post that left its ballot.
    pub fn key_of(vote: ElectionId, post: u16) -> String {
        format!("{vote}-{post}")
    }

    pub fn model(&self) -> PostHolders {
        let seating = self.seating(&self.by_elections);
        let replaced = seating.replaced();
        let Seating { members, under_way, .. } = seating;
        let sitting = count(&members).saturating_sub(replaced);
        let vacant = if under_way.is_some() { 0 } else { self.first.seats.saturating_sub(sitting) };
        let mut substitutes: Vec<String> = Vec::new();
        for filling in self.by_elections.iter().rev().map(|(_, filling)| filling).chain([&self.first]) {
            for name in &filling.substitutes {
                if !substitutes.contains(name) && members.iter().all(|member| member.name != *name) {
                    substitutes.push(name.clone());
                }
            }
        }
        let model = Fields::<PostHolders> {
            key: self.key.clone(),
            title: self.first.called.contest().title.clone(),
            vacant,
            replaced,
            elections: self.by_elections.iter().map(|(one, _)| one.current.id().to_string()).collect(),
            under_way: under_way.map(|id| id.to_string()),
            holders: members.into_iter().map(|member| member.name).collect(),
            substitutes,
        };
        model.build()
    }

    /// Returns the id for its next by-election. Two organisers who ask at the same time get the same, and so only one draft.
    pub fn next_id(&self) -> Result<ElectionId, Problem> {
        self.next_id.ok_or_else(|| Problem::worded(Code::InvalidDefinition, "refusal-post-exhausted", &[]).about("post"))
    }

    fn seating<'a>(&'a self, by_elections: &'a [(ByElection, Filling)]) -> Seating<'a> {
        let mut members: Vec<Member<'a>> = Vec::new();
        let mut departures = Vec::new();
        let mut under_way = None;
        for filling in [&self.first].into_iter().chain(by_elections.iter().map(|(_, filling)| filling)) {
            let kept = self.first.seats.saturating_sub(filling.seats);
            departures.push(Departures { among: members.len(), at_least: count(&members).saturating_sub(kept) });
            for holder in &filling.winners {
                let name = distinct_name(&holder.name, &members);
                members.push(Member { name, holder, elected_in: &filling.called });
            }
            under_way = under_way.or(filling.unfinished);
        }
        Seating { members, departures, under_way }
    }

    /// Returns the seats for the election with this `id`. If that exists, the request is a repeated one.
    fn vacancy(&self, resigned: &[String], id: ElectionId) -> Result<Vacancy<'_>, Problem> {
        let own = self.by_elections.iter().position(|(one, _)| one.id == id);
        let earlier = &self.by_elections[..own.unwrap_or(self.by_elections.len())];
        let seating = self.seating(earlier);
        let title = ("title", self.first.called.contest().title.as_str());
        if let Some(other) = seating.under_way {
            return Err(Problem::worded(Code::WrongPhase, "refusal-vacancy-under-way", &[title, ("election", &other.to_string())]));
        }
        let invalid = |id: &str, values: &[(&str, &str)]| Problem::worded(Code::InvalidDefinition, id, values).about("resigned");
        if let Some(stranger) = resigned.iter().find(|name| seating.members.iter().all(|member| member.name != **name)) {
            return Err(invalid("refusal-vacancy-stranger", &[title, ("name", stranger)]));
        }
        let replaced = seating.replaced();
        let is_explained = seating.is_explained_by(resigned);
        let mut sitting = seating.members;
        sitting.retain(|member| !resigned.contains(&member.name));
        let seats = self.first.seats.saturating_sub(count(&sitting));
        if !is_explained || (seats == 0 && replaced > 0) {
            return Err(invalid("refusal-vacancy-name-all", &[title, ("count", &replaced.to_string())]));
        }
        if seats == 0 {
            return Err(invalid("refusal-vacancy-none", &[title]));
        }
        let follows_by_election = !earlier.is_empty();
        Ok(Vacancy { post: &self.first.called, seats, sitting, follows_by_election, has_one_office: self.has_one_office })
    }
}

fn count<T>(people: &[T]) -> u16 {
    u16::try_from(people.len()).unwrap_or(u16::MAX)
}

/// Numbers a name that has won before, so that a request can say which of the two seats was given up.
fn distinct_name(name: &str, members: &[Member<'_>]) -> String {
    let mut distinct = name.to_owned();
    let mut number = 1;
    while members.iter().any(|member| member.name == distinct) {
        number += 1;
        distinct = format!("{name} ({number})");
    }
    distinct
}

impl Elections {
    /// Returns the posts of a first round, given what stands on each of its questions. `is_empty` says that nobody stood in it.
    pub async fn posts_in(&self, vote: &Arc<ElectionState>, outcomes: &[Settled], is_empty: bool) -> Result<Vec<Post>, Problem> {
        let history = self.history(vote).await?;
        let all = CalledPost::all_in(vote, &history);
        // A post that left the ballot took its rules with it.
        let has_one_office = self.run_offs().has_one_office(vote) || all.iter().any(CalledPost::has_one_office);
        let mut posts = Vec::new();
        for (number, called) in (0_u16..).zip(all) {
            let at = usize::from(number);
            if called.is_for_lists() {
                continue;
            }
            let (winners, substitutes) = match outcomes.get(at) {
                // It left the ballot when nominations closed.
                None => (called.unopposed(vote, at - outcomes.len()), Vec::new()),
                Some(_) if is_empty => (Vec::new(), Vec::new()),
                Some(settled) if is_decided_post(&settled.outcome) => (holders_of(settled), self.substitutes(settled)),
                Some(_) => continue,
            };
            let seats = called.contest().seats.max(outcomes.get(at).map_or(0, |settled| settled.outcome.seats));
            let first = Filling { called, seats, winners, substitutes, unfinished: None };
            let (found, next_id) = self.run_offs().by_elections(vote.id(), number);
            let mut by_elections = Vec::new();
            for one in found {
                let filling = self.filling(&one.current).await?;
                by_elections.push((one, filling));
            }
            let key = Post::key_of(vote.id(), number);
            let lost_rolls = self.lost_rolls(vote, number).await?;
            posts.push(Post { vote: Arc::clone(vote), number, key, first, by_elections, next_id, has_one_office, lost_rolls });
        }
        Ok(posts)
    }

    async fn lost_rolls(&self, first: &ElectionState, post: u16) -> Result<Vec<ElectionId>, Problem> {
        let rounds = self.run_offs().announced_rounds(first, post);
        let mut lost = Vec::new();
        for round in rounds {
            if self.has_lost_roll(&round).await? {
                lost.push(round.id());
            }
        }
        Ok(lost)
    }

    /// Returns a post's later rounds whose winners it names, although their results may be for members only.
    pub fn private_rounds(&self, post: &Post) -> Vec<ElectionId> {
        let run_offs = self.run_offs();
        let mut rounds = run_offs.later_rounds(&post.vote, post.number);
        rounds.retain(|round| round.phase() == Phase::Published && run_offs.may_be_members_only(round));
        rounds.iter().map(|round| round.id()).collect()
    }

    /// Returns the seats for which a by-election was called, and who has won them so far. It is announced with only one question.
    async fn filling(&self, by_election: &Arc<ElectionState>) -> Result<Filling, Problem> {
        let history = self.history(by_election).await?;
        let called = CalledPost::all_in(by_election, &history).into_iter().next();
        let called = called.ok_or_else(|| Problem::internal("an election has no question"))?;
        let settled = if by_election.phase() == Phase::Published { self.run_offs().settled(by_election, 0) } else { None };
        Ok(Filling {
            seats: called.contest().seats,
            called,
            winners: settled.as_ref().map(holders_of).unwrap_or_default(),
            substitutes: settled.as_ref().map(|settled| self.substitutes(settled)).unwrap_or_default(),
            unfinished: self.run_offs().unfinished_round(by_election),
        })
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
                names.push(corrected.unwrap_or(&next.who.name).to_owned());
            }
        }
        names
    }

    /// Returns the charter of the election for a post's vacant seats, and where its voters come from. `standing` are the office's trustees.
    pub fn vacancy_charter(
        &self,
        post: &Post,
        resigned: &[String],
        id: ElectionId,
        standing: Option<&Trustees>,
    ) -> Result<(Derived, VoterSources), Problem> {
        let vacancy = post.vacancy(resigned, id)?;
        let derived = derive(&post.vote, Start::Vacancy(&vacancy), |Charter { mut definition, terms }| {
            definition.id = id;
            definition.registrar = self.ledgers.registrar();
            self.invite_again(&mut definition, standing);
            Ok(Charter { definition, terms: terms.with_nominations(None) })
        })?;
        check_draft(&derived.charter)?;
        let sources = self.voter_sources(post, &derived.charter);
        if !derived.charter.terms.audiences().is_empty() && self.ledgers.erased_at(sources.groups.id()).is_some() {
            return Err(Problem::worded(Code::Erased, "refusal-vacancy-group-erased", &[]));
        }
        Ok((derived, sources))
    }

    /// Returns the rounds that last said who votes on a post. `charter` is that of its next election.
    fn voter_sources(&self, post: &Post, charter: &Charter) -> VoterSources {
        let run_offs = self.run_offs();
        let first = self.ledgers.meeting_of(&post.vote);
        let mut sources = VoterSources { roll: Arc::clone(&first), groups: first, skips_lost_roll: false };
        let needed = charter.terms.audiences();
        for round in run_offs.announced_rounds(&post.vote, post.number) {
            sources.skips_lost_roll = post.lost_rolls.contains(&round.id());
            if sources.skips_lost_roll {
                continue;
            }
            let has_groups = !needed.is_empty() && needed.iter().all(|name| round.terms().audiences().contains(name));
            // A run-off's groups are fixed to the voters of the round before, and would not follow the member list.
            if has_groups && run_offs.earlier_round(&round).is_none() && self.ledgers.erased_at(round.id()).is_none() {
                sources.groups = Arc::clone(&round);
            }
            sources.roll = round;
        }
        sources
    }

    /// Sets up that election as a draft, as far as an earlier attempt has not. Its differences gain those in the roll.
    pub async fn create_for_vacancy(
        &self,
        earlier: &ElectionState,
        sources: &VoterSources,
        derived: &mut Derived,
    ) -> Result<(), Problem> {
        let id = derived.charter.definition.id;
        if self.ledgers.chains().election(id).is_none() {
            let mut charter = derived.charter.clone();
            self.inherit_partner(&mut charter.definition).await?;
            // Unlike a run-off, it is held among those who are in a group today.
            let is_needed = |name: &str| derived.charter.terms.audiences().iter().any(|needed| needed == name);
            self.rolls.copy_audiences(&sources.groups, id, &is_needed).await?;
            let terms = earlier.terms();
            self.create_with_ceremony(charter, terms.has_short_ceremony() || terms.key_record().is_some()).await?;
        }
        self.check_same_seats(&derived.charter).await?;
        derived.differences.setting.extend(self.restored_since(earlier));
        // An older roll is no substitute: it would bring back those who have been struck since.
        if self.ledgers.erased_at(sources.roll.id()).is_some() {
            derived.differences.setting.push(difference("result-change-no-voters", &[]));
            return Ok(());
        }
        self.copy_roll_once(sources.roll.id(), id).await?;
        derived.differences.setting.push(difference("result-change-same-voters", &[]));
        if sources.skips_lost_roll {
            derived.differences.setting.push(difference("result-change-cancelled-roll-lost", &[]));
        }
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
        let title = wanted.definition.title.as_str();
        Err(Problem::worded(Code::WrongPhase, "refusal-vacancy-under-way", &[("title", title), ("election", &id.to_string())]))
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
