//! Routes that say who may answer which question.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::{AudienceList, Fields};
use voting_core::election::{Entitlement, Secrecy};
use voting_core::ids::Pseudonym;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::disclosure::MIN_ANONYMOUS_BALLOTS;
use voting_gateway_elections::elections::few_people::is_group_at_risk;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_rolls::roll::{CountedAudience, min_audience};

use super::models::{AudienceSize, ContestAudience, DeclaredAudiences, EntitlementModel, MeetingAudience, MeetingAudiences};
use super::voters::parse_key;
use crate::state::GatewayState;

pub(crate) struct AudiencesApi(pub(super) GatewayState);

#[OpenApi]
impl AudiencesApi {
    /// List an election's audiences
    ///
    /// For those who run the election. Shows the groups and the exceptions of each question that not everyone may answer, and
    /// of each group that a condition names. It warns of small ones. Until the election is published, the sizes follow the roll and the member list. For a vote, they
    /// are those on its meeting's roll.
    #[oai(path = "/elections/:id/audiences", method = "get", operation_id = "listAudiences")]
    async fn list(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<AudienceList>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        let home = self.0.ledgers.meeting_of(&election);
        let audiences = self.0.rolls.counted_audiences(&home).await?;
        let describe = |contest: u16, name: &str| {
            Some(contest_audience(&home, contest, audiences.iter().find(|counted| counted.audience.name == name)?))
        };
        let mut contests: Vec<ContestAudience> = Vec::new();
        let mut groups = Vec::new();
        for (contest, asked) in (0_u16..).zip(&election.rules().contests) {
            let rules = election.terms().rules_for(contest.into(), asked);
            contests.extend(election.terms().audience_name(contest.into()).and_then(|name| describe(contest, name)));
            let named = rules.bylaws.groups().into_iter().filter_map(|name| describe(contest, name));
            let views = rules.views();
            groups.extend(named.map(|group| {
                // A quorum only counts who voted, which is public anyway.
                let has_sums = views.iter().any(|view| view.has_sums && view.among.as_ref() == Some(&group.name));
                let size = if group.size == AudienceSize::Small && !has_sums { AudienceSize::Fine } else { group.size };
                // Everybody answers such a question, so nobody's ballot stands out.
                ContestAudience { exposes_others: None, size, ..group }
            }));
        }
        let mut proxy_risks = Vec::new();
        for counted in &audiences {
            let name = &counted.audience.name;
            let limits_a_question = election.is_meeting() || contests.iter().any(|limited| limited.name == *name);
            if limits_a_question && is_group_at_risk(&election, &home, counted.size.voters) {
                proxy_risks.push(name.clone());
            }
        }
        let at_risk = self.0.rolls.small_classes(&home, &election, MIN_ANONYMOUS_BALLOTS).await?;
        Ok(Json(Fields::<AudienceList> { contests, groups, at_risk, proxy_risks }.build()))
    }

    /// List a meeting's audiences
    ///
    /// For those who run the meeting. These are the audiences that its votes can be limited to, with their sizes on the roll.
    #[oai(path = "/meetings/:id/audiences", method = "get", operation_id = "listMeetingAudiences")]
    async fn of_meeting(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<MeetingAudiences>, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        self.show(&meeting).await
    }

    /// Declare a meeting's audiences
    ///
    /// For those who run the meeting, until it is announced. Replaces the declared audiences; those that the agenda needs stay. Like
    /// any change of the draft, it restarts a key ceremony.
    #[oai(path = "/meetings/:id/audiences", method = "put", operation_id = "declareMeetingAudiences")]
    async fn declare(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<DeclaredAudiences>,
    ) -> Result<Json<MeetingAudiences>, Problem> {
        let (_, meeting) = self.0.access.require_meeting_manager(headers, &id).await?;
        let meetings = &self.0.meetings;
        meetings.set_audiences(&meeting, &meetings.declaring(&meeting, &body.audiences).await?).await?;
        self.show(&*meetings.current(meeting.id())?).await
    }

    /// Get a voter's entitlement
    ///
    /// For voters on the roll, or for anyone who names a certified `key`. Says which questions the voter may answer, and whether
    /// they have voted on paper. Clients need this only if a contest has an `audience`, or the election has `paper`.
    #[oai(path = "/elections/:id/entitlement", method = "get", operation_id = "getEntitlement")]
    async fn entitlement(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// A certified key. The ledger makes its entitlement public.
        key: Query<Option<String>>,
    ) -> Result<Json<EntitlementModel>, Problem> {
        let (election, voter, label) = match key.0 {
            Some(key) => {
                let election = self.0.ledgers.election(&id, false)?;
                let found = self.0.ledgers.meeting_of(&election).voter_of_key(&parse_key(&key)?);
                let (voter, _) = found.ok_or_else(|| Problem::new(Code::NotOnRoll, "no voter has this key"))?;
                (election, voter, None)
            }
            None => {
                let mut account = self.0.access.signed_in(headers).await?.account;
                let election = self.0.ledgers.election(&id, false)?;
                self.0.access.identify(&mut account, &election).await?;
                let voter = self.0.access.pseudonym_of(&account, roll_id(&election)).ok_or(Code::NotOnRoll)?;
                let label = account.label_in(roll_id(&election)).map(str::to_owned);
                (election, voter, label)
            }
        };
        let meeting = self.0.ledgers.meeting_of(&election);
        let entitlement = match label {
            Some(label) => self.0.rolls.voter(meeting.id(), &label).await?.map(|found| self.0.rolls.entitlement(&election, &found)),
            None if meeting.phase().is_finished() && !election.terms().audiences().is_empty() => {
                return Err(Problem::new(Code::WrongPhase, "the election is over: only its bundle has the entitlement of a key"));
            }
            None => meeting.entitlement_of(&voter),
        };
        Ok(Json(entitlement_model(&election, &voter, entitlement.ok_or(Code::NotOnRoll)?)))
    }
}

impl AudiencesApi {
    async fn show(&self, meeting: &ElectionState) -> Result<Json<MeetingAudiences>, Problem> {
        let needed = self.0.meetings.audiences_beside(meeting, &[], None).await?;
        let counted = self.0.rolls.counted_audiences(meeting).await?.into_iter();
        let audiences = counted.filter(|counted| needed.contains(&counted.audience)).map(|counted| {
            let CountedAudience { audience, size, problem } = counted;
            MeetingAudience {
                name: audience.name,
                groups: audience.groups,
                except: audience.except,
                declared: audience.is_declared,
                voters: size.voters,
                weight: size.weight,
                size: size_of_audience(meeting, size.voters),
                problem: problem.map(|problem| problem.detail().to_owned()),
            }
        });
        Ok(Json(MeetingAudiences { audiences: audiences.collect() }))
    }
}

fn size_of_audience(election: &ElectionState, voters: u64) -> AudienceSize {
    match voters {
        voters if voters < min_audience(election) => AudienceSize::TooSmall,
        ..MIN_ANONYMOUS_BALLOTS => AudienceSize::Small,
        _ => AudienceSize::Fine,
    }
}

fn entitlement_model(election: &ElectionState, voter: &Pseudonym, entitlement: Entitlement) -> EntitlementModel {
    let contests = 0..election.definition().contests.len();
    EntitlementModel {
        weight: entitlement.weight,
        contests: contests.map(|contest| election.terms().may_answer(contest, entitlement)).collect(),
        on_paper: election.paper().is_some_and(|paper| paper.is_marked(voter)),
    }
}

fn contest_audience(election: &ElectionState, contest: u16, counted: &CountedAudience) -> ContestAudience {
    let CountedAudience { audience, size, problem } = counted;
    let index = election.terms().audiences().iter().position(|name| *name == audience.name);
    let size = index.map_or(*size, |index| election.determinations().left_in(index, *size));
    let others = election.roll().voters.saturating_sub(size.voters);
    let is_open = election.definition().secrecy == Secrecy::Open;
    ContestAudience {
        contest,
        name: audience.name.clone(),
        groups: audience.groups.clone(),
        except: audience.except.clone(),
        voters: size.voters,
        weight: size.weight,
        size: size_of_audience(election, size.voters),
        exposes_others: (is_open && (1..MIN_ANONYMOUS_BALLOTS).contains(&others)).then_some(true),
        problem: problem.as_ref().map(|problem| problem.detail().to_owned()),
    }
}
