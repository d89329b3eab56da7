//! What a partner shows the public about an election, from its own history. It holds back whatever home would.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use futures_util::stream::BoxStream;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{
    BallotFate, GuardedBallot, GuardedCount, GuardedElection, GuardedItem, RollExtensionModel, RollUnits, SecrecyWarning,
    StruckModel,
};
use voting_core::codec::Canonical as _;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::buckets::{Buckets, per_minute};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::constant_time_eq;
use voting_gateway_elections::agenda;
use voting_gateway_ledger::ledger::BallotName;
use voting_gateway_ledger::ledger::visibility::{Turnout, is_visible, unknown_election};
use voting_gateway_meetings::meetings::check_bundle_is_public;
use voting_gateway_meetings::meetings::secrecy_warning;

use super::Guard;
use super::history::Replayed;
use super::record::Guarded;

/// Replays of finished elections, per address and minute. One may keep all cores busy, and a page asks for several things at once.
const REPLAYS_PER_ADDRESS: u32 = 20;
/// Requests with the code of a member or a scrutineer, per address and minute. A hall may read its notices at the same time.
const CODES_PER_ADDRESS: u32 = 600;
/// By then, either limit allows another request.
const RETRY_AFTER: Duration = Duration::from_secs(5);

/// Somebody who asks about a guarded election.
pub struct Visitor {
    /// The client address that rate limits apply to.
    pub address: String,
    pub pass: Option<String>,
    /// Whether they administer this server. They need no pass, since they can read its store.
    pub is_administrator: bool,
}

impl Visitor {
    fn may_see(&self, record: &Guarded) -> bool {
        let has = |needed: &String| self.pass.as_ref().is_some_and(|pass| constant_time_eq(pass.as_bytes(), needed.as_bytes()));
        record.is_announced && (self.is_administrator || record.pass.as_ref().is_none_or(has))
    }
}

/// The rate limits on visitors, by address.
pub(super) struct Visits {
    replays: Buckets<String>,
    codes: Buckets<String>,
}

impl Default for Visits {
    fn default() -> Self {
        Self { replays: Buckets::new(per_minute(REPLAYS_PER_ADDRESS)), codes: Buckets::new(per_minute(CODES_PER_ADDRESS)) }
    }
}

fn take_turn(buckets: &Buckets<String>, address: &str) -> Result<(), Problem> {
    if buckets.take_one(&address.to_owned()) {
        return Ok(());
    }
    Err(Problem::too_many("too many requests about guarded elections from this address", RETRY_AFTER))
}

/// An election or a meeting that a visitor may see.
pub struct PublicElection {
    record: Guarded,
    replayed: Arc<Replayed>,
}

impl PublicElection {
    pub fn replayed(&self) -> &Replayed {
        &self.replayed
    }

    pub const fn units(&self) -> RollUnits {
        self.record.units
    }

    /// The election itself, or the votes on the meeting's agenda.
    pub fn counts(&self) -> impl Iterator<Item = &Arc<ElectionState>> {
        self.all().filter(|one| !one.is_meeting())
    }

    /// Works out what stands on each item of a meeting, in the same way as home does.
    async fn items(&self) -> Result<Vec<GuardedItem>, Problem> {
        let replayed = Arc::clone(&self.replayed);
        // Finding a tie may count a vote again.
        tokio::task::spawn_blocking(move || item_models(&replayed)).await.map_err(Problem::internal)
    }

    /// Returns what the sums of each of the [counts](Self::counts) may show, in the same way as home does.
    pub async fn warnings(&self) -> Result<Vec<Option<SecrecyWarning>>, Problem> {
        if !self.replayed.election.is_meeting() {
            return Ok(vec![self.record.warning.clone()]);
        }
        let replayed = Arc::clone(&self.replayed);
        let votes: Vec<_> = self.counts().cloned().collect();
        let examine = move || votes.iter().map(|vote| secrecy_warning(&replayed.state, vote)).collect::<Vec<_>>();
        tokio::task::spawn_blocking(examine).await.map_err(Problem::internal)
    }

    /// Finds the election or meeting, or one of its votes.
    pub fn find(&self, id: &str) -> Result<&Arc<ElectionState>, Problem> {
        let wanted = id.parse::<ElectionId>().ok();
        self.all().find(|one| Some(one.id()) == wanted).ok_or_else(|| unknown_election(id))
    }

    /// Looks a ballot up by its hash or its code.
    pub async fn ballot(&self, name: &str) -> Result<GuardedBallot, Problem> {
        let name: BallotName = name.parse()?;
        let found = self.counts().find_map(|one| name.find_in(one).map(|found| (Arc::clone(one), found)));
        let unknown = || Problem::new(Code::UnknownBallot, "this server has not seen such a ballot in this election");
        let (election, (hash, position)) = found.ok_or_else(unknown)?;
        let recorded_at = self.replayed.times.get(&position.height).ok_or_else(|| Problem::internal("a ballot has no block"))?;
        let fate =
            agenda::ballot_fate(&self.replayed.state, &election, position, &self.replayed.origins).map_err(Problem::internal)?;
        let ballot = Fields::<GuardedBallot> {
            code: hash.code(),
            election: election.id().to_string(),
            title: election.definition().title.clone(),
            recorded_at: recorded_at.to_string(),
            counts: fate == BallotFate::Counts,
            fate: Some(fate),
        };
        Ok(ballot.build())
    }

    /// Counts the voters of one of its [counts](Self::counts) who had a ballot replaced by one from another key.
    pub async fn replaced_elsewhere(&self, election: &Arc<ElectionState>) -> Result<u64, Problem> {
        let election = Arc::clone(election);
        let replayed = Arc::clone(&self.replayed);
        let count = move || election.replaced_elsewhere(&replayed.election, &election.uncounted_ballots(), &replayed.origins);
        tokio::task::spawn_blocking(count).await.map_err(Problem::internal)?.map_err(Problem::internal)
    }

    fn all(&self) -> impl Iterator<Item = &Arc<ElectionState>> {
        std::iter::once(&self.replayed.election).chain(self.replayed.votes.iter().filter(|vote| is_visible(vote, true)))
    }

    fn check_bundle(&self) -> Result<(), Problem> {
        check_bundle_is_public(&self.replayed.election, &self.replayed.votes)
    }
}

impl Guard {
    /// Returns an election or a meeting. One that the visitor may not see gets the problem of one that does not exist.
    pub async fn public(&self, id: &str, visitor: &Visitor) -> Result<PublicElection, Problem> {
        let known = id.parse::<ElectionId>().map_err(|_| unknown_election(id))?;
        let record =
            self.storage.find(known).await?.filter(|record| visitor.may_see(record)).ok_or_else(|| unknown_election(id))?;
        self.admit_replay(&record, &visitor.address)?;
        let replayed = self.replayed(&record).await?;
        Ok(PublicElection { record, replayed })
    }

    /// Describes an election or a meeting, without any result.
    pub async fn describe(&self, public: &PublicElection) -> Result<GuardedElection, Problem> {
        let (record, election) = (&public.record, &public.replayed.election);
        let home = self.storage.home(&record.home).await?;
        let telling = self.telling(record).await?;
        let items = public.items().await?;
        let shown = Fields::<GuardedElection> {
            id: record.id.to_string(),
            title: election.definition().title.clone(),
            phase: election.phase().to_string(),
            is_meeting: election.is_meeting(),
            genesis: public.replayed.opening.genesis.digest().to_string(),
            home_name: home.name,
            home_url: home.url,
            partner_name: home.own_name,
            key: record.key.map(|key| key.to_string()).unwrap_or_default(),
            followed_until: public.replayed.last.timestamp.to_string(),
            roll_size: election.roll().voters,
            struck: StruckModel::of(election),
            roll_pinned_at: record.roll.pinned_at.map(|at| at.to_string()),
            is_roll_late: record.roll.is_late,
            roll_extensions: election.roll_extensions().iter().map(RollExtensionModel::from).collect(),
            standing: record.standing(),
            counts: public.counts().map(|one| count_model(one)).collect(),
            has_bundle: public.check_bundle().is_ok(),
            statement: record.statements.get(&record.id).map(|statement| statement.note.clone()),
            erase_by: record.erase_by().to_string(),
            telling,
            items,
        };
        Ok(shown.build())
    }

    /// Streams the bundle, unless it is held back.
    pub fn bundle(&self, public: &PublicElection) -> Result<BoxStream<'static, io::Result<Vec<u8>>>, Problem> {
        public.check_bundle()?;
        Ok(self.bundle_of(&public.replayed))
    }

    /// Counts a request that has the code of a member or a scrutineer, and returns the id that it names.
    pub async fn admit_code(&self, id: &str, address: &str) -> Result<ElectionId, Problem> {
        take_turn(&self.visits.codes, address)?;
        let id = id.parse::<ElectionId>().map_err(|_| Code::UnknownNotice)?;
        let record = self.storage.find(id).await?.ok_or(Code::UnknownNotice)?;
        self.admit_replay(&record, address).map(|()| id)
    }

    fn admit_replay(&self, record: &Guarded, address: &str) -> Result<(), Problem> {
        if self.at_hand(record).is_some() { Ok(()) } else { take_turn(&self.visits.replays, address) }
    }
}

fn item_models(replayed: &Replayed) -> Vec<GuardedItem> {
    let mut models = Vec::new();
    for item in agenda::items(&replayed.state, &replayed.election) {
        for amendment in item.amendments {
            let model = Fields::<GuardedItem> {
                id: amendment.id,
                title: item.title.clone(),
                amendment: Some(amendment.wording),
                votes: amendment.votes,
                outcomes: amendment.outcomes,
            };
            models.push(model.build());
        }
        let model =
            Fields::<GuardedItem> { id: item.id, title: item.title, votes: item.votes, outcomes: item.outcomes, amendment: None };
        models.push(model.build());
    }
    // A topic that was only debated has nothing to show.
    models.retain(|model| !model.votes.is_empty() || model.outcomes.iter().any(|outcome| !outcome.rounds.is_empty()));
    models
}

fn count_model(election: &ElectionState) -> GuardedCount {
    let count = Fields::<GuardedCount> {
        id: election.id().to_string(),
        title: election.definition().title.clone(),
        phase: election.phase().to_string(),
        voted: Turnout::of(election).voted,
        warning: None,
        result: None,
    };
    count.build()
}

#[cfg(test)]
mod tests {
    use voting_core::time::Timestamp;

    use super::*;

    #[test]
    fn a_visitor_needs_the_announcement_and_any_pass() {
        let may_see = |is_announced, needed: Option<&str>, pass: Option<&str>, is_administrator| {
            let new = Guarded::new(ElectionId([1; 16]), "home", Timestamp::default(), None);
            let record = Guarded { is_announced, pass: needed.map(str::to_owned), ..new };
            Visitor { address: String::new(), pass: pass.map(str::to_owned), is_administrator }.may_see(&record)
        };
        assert!(may_see(true, None, None, false) && !may_see(false, None, None, true));
        assert!(may_see(true, Some("a"), Some("a"), false) && may_see(true, Some("a"), None, true));
        assert!(!may_see(true, Some("a"), Some("b"), false) && !may_see(true, Some("a"), None, false));
    }
}
