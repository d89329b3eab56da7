//! Tells a member or a representative where they stand: whether they attend, whose proxies they hold, and which ballots they may cast.

use voting_api::codes::Code;
use voting_api::full::{Fields, HeldProxy, Standing, StandingBallot, StandingVote};
use voting_api::{DeclinedProxy, RollPlace, VoterStanding, VotingStatus};
use voting_core::ballot::split_sequence;
use voting_core::election::Phase;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{self, Instructions};
use voting_gateway_ledger::ledger::members::own_key;
use voting_gateway_rolls::roll::{Company, Participant, ShownName};

use super::history::{held_by, mandates, proxy_of, steps_of};
use super::service::Door;

/// A member for whom somebody may cast a ballot.
enum Seat {
    Own(Pseudonym, RollPlace),
    Held(Pseudonym, HeldProxy),
}

impl Door {
    /// Returns the member or the representative behind a caller. One who has signed in with a key has no `label`.
    pub async fn caller(
        &self,
        election: &ElectionState,
        pseudonym: &Pseudonym,
        label: Option<&str>,
    ) -> Result<Participant, Problem> {
        let found = match label {
            Some(label) => self.rolls.participant(election, label).await?,
            None => self.rolls.voter_behind(election.id(), pseudonym).await?.map(Participant::Member),
        };
        Ok(found.ok_or(Code::NotOnRoll)?)
    }

    /// Returns somebody's standing in the newest state of a meeting, or of an election with proxies.
    pub async fn standing(&self, id: ElectionId, person: &Participant) -> Result<Standing, Problem> {
        let state = self.ledgers.chains().of(id).replica.state();
        let election = state.election(id).ok_or_else(|| Problem::no_election(id))?;
        let company = self.company(election).await?;
        let (attendance, pseudonym) = (election.attendance(), company.pseudonym(person));
        let seats = self.seats(election, &company, person).await?;
        let own = company.shown(person);
        let mut holder = None;
        let mut holder_distinction = None;
        if let Some(proxy) = proxy_of(election, &pseudonym) {
            let shown = self.name_of(&company, &proxy.holder).await?;
            holder = Some(shown.name);
            holder_distinction = shown.distinction;
        }
        let declined = self.declined(election, &company, &pseudonym).await?;
        let warnings = self.warnings_for(election, &company, person).await?;
        let open = state.votes_of(election).chain([election]).filter(|vote| !vote.is_meeting() && vote.phase() == Phase::Open);
        let votes = open.map(|vote| self.ballots_in(&state, vote, election, &seats)).collect();
        let holds = seats.into_iter().filter_map(|seat| if let Seat::Held(_, proxy) = seat { Some(proxy) } else { None }).collect();
        let standing = Fields::<Standing> {
            name: own.name,
            distinction: own.distinction,
            representative: person.is_representative().then_some(true),
            pseudonym: pseudonym.to_string(),
            key: own_key(election, &pseudonym).map(|key| key.to_string()),
            next_sequence: attendance.next_sequence(&pseudonym),
            present: attendance.is_present(&pseudonym),
            holder,
            holder_distinction,
            declined,
            holds,
            votes,
            warnings,
        };
        Ok(standing.build())
    }

    async fn seats(&self, election: &ElectionState, company: &Company, person: &Participant) -> Result<Vec<Seat>, Problem> {
        let (pseudonym, mut seats) = (company.pseudonym(person), Vec::new());
        if let Participant::Member(voter) = person {
            seats.push(Seat::Own(pseudonym, RollPlace::Listed(Some(self.rolls.entitlement(election, voter)))));
        }
        for member in held_by(election, &pseudonym) {
            let Some(granted) = proxy_of(election, member) else { continue };
            let ShownName { name, distinction } = self.name_of(company, member).await?;
            seats.push(Seat::Held(*member, Fields::<HeldProxy> { name, distinction, number: granted.number }.build()));
        }
        Ok(seats)
    }

    /// Returns a member's last proxy, if its holder has declined it.
    async fn declined(
        &self,
        election: &ElectionState,
        company: &Company,
        member: &Pseudonym,
    ) -> Result<Option<DeclinedProxy>, Problem> {
        let Some(last) = mandates(steps_of(election, member)).pop() else { return Ok(None) };
        if !self.was_declined(company, member, &last).await? {
            return Ok(None);
        }
        let ShownName { name, distinction } = self.name_of(company, &last.holder).await?;
        let declined =
            Fields::<DeclinedProxy> { holder: name, distinction, at: last.span.until.unwrap_or(last.span.from).to_string() };
        Ok(Some(declined.build()))
    }

    fn ballots_in(&self, state: &LedgerState, vote: &ElectionState, meeting: &ElectionState, seats: &[Seat]) -> StandingVote {
        let seats: &[Seat] = if agenda::is_outdated(state, vote) { &[] } else { seats };
        let has_proxies = seats.iter().any(|seat| match seat {
            Seat::Own(member, _) => proxy_of(meeting, member).is_some(),
            Seat::Held(..) => true,
        });
        let instructions = if has_proxies { Instructions::in_vote(state, vote) } else { None };
        let ballots: Vec<_> = seats.iter().filter_map(|seat| self.ballot(vote, meeting, seat, instructions.as_ref())).collect();
        let own = ballots.iter().find(|ballot| ballot.proxy == 0).and_then(|ballot| ballot.standing.as_ref());
        let can_instruct =
            own.is_some_and(|own| own.represented && matches!(own.status, VotingStatus::CanVote | VotingStatus::CanVoteAgain));
        let model = Fields::<StandingVote> {
            id: vote.id().to_string(),
            ballots,
            can_instruct: (can_instruct && !vote.is_called()).then_some(true),
        };
        model.build()
    }

    /// Returns the ballot for a seat in an open vote or election, unless the call has left the seat out.
    fn ballot(
        &self,
        vote: &ElectionState,
        meeting: &ElectionState,
        seat: &Seat,
        instructions: Option<&Instructions<'_>>,
    ) -> Option<StandingBallot> {
        let is_safe = |height| self.ledgers.is_safe(vote.id(), height);
        let (member, proxy, mut standing) = match seat {
            Seat::Own(member, place) => (member, None, VoterStanding::of_voter(vote, meeting, Some(member), *place, &is_safe)),
            Seat::Held(member, proxy) => (member, Some(proxy), VoterStanding::for_holder(vote, meeting, member, &is_safe)?),
        };
        let number = proxy.map_or(0, |proxy| proxy.number);
        let last = vote.voter(member).and_then(|record| record.counted).map(|ballot| split_sequence(ballot.sequence));
        let last_sequence = last.filter(|(through, _)| *through == number).map_or(0, |(_, sequence)| sequence);
        if standing.status == VotingStatus::Absent {
            return None;
        }
        let is_instructed = standing.voted.is_none() && instructions.is_some_and(|instructions| instructions.bind(member));
        match (instructions, proxy) {
            (Some(instructions), None) => instructions.restrict(&mut standing, vote, meeting, member),
            // With this status, clients that know nothing of instructions do not offer the ballot either.
            (_, Some(_)) if is_instructed => standing.status = VotingStatus::AlreadyVoted,
            _ => {}
        }
        let mut ballot = StandingBallot::new(proxy, last_sequence, standing);
        ballot.instructed = is_instructed.then_some(true);
        Some(ballot)
    }
}
