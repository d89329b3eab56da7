//! What the sums of a count could show: a warning while people vote, and an alarm before the decryption.

use std::collections::BTreeSet;

use voting_api::{ExposingSum, GuardAlarmKind, SecrecyWarning};
use voting_core::election::{Entitlement, Phase};
use voting_core::entry::Determination;
use voting_core::ids::{Digest, Pseudonym};
use voting_core::state::{ElectionState, Fate};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::exposing_sums::exposing_sums;
use voting_gateway_elections::elections::partnered::too_few_voters;
use voting_gateway_elections::elections::small_sums::small_sums;
use voting_gateway_rolls::roll::are_weights_telling;
use voting_gateway_rolls::weights::Entitlements;

use super::alarms::Alarm;
use super::history::Replayed;
use super::record::HomeRecord;
use super::roll::Voters;
use crate::wire::digest_of;

/// Returns the alarm that must be accepted before this server helps with a count.
pub(super) fn alarm_about(count: &ElectionState, replayed: &Replayed, home: &HomeRecord, now: Timestamp) -> Option<Alarm> {
    if count.phase() != Phase::Closed {
        return None;
    }
    let vote = count.meeting_id().map(|_| count.id());
    // Accepting would not help, because such a home never does its part.
    if !home.decrypts_second && too_few_voters(count) {
        return Some(Alarm::new(GuardAlarmKind::TooFewVoters, &count.id().0, now).in_vote(vote).passing(true));
    }
    let (struck, mut reasons) = struck_ballots(count, replayed);
    let sums = exposing_sums(count, &struck, &replaced_elsewhere(count, replayed));
    if sums.is_empty() {
        return None;
    }
    if sums.iter().all(|sum| sum.struck == 0) {
        reasons.clear();
    }
    let is_by_strikes_alone = |sum: &ExposingSum| sum.people.is_none() && sum.replaced == 0;
    let are_most_struck = count.determinations().struck_ballots() > count.voted() && sums.iter().all(is_by_strikes_alone);
    // Release 0.1.3 has stored the first kind without a subject, and an upgrade must not raise it again.
    let alarm = if are_most_struck {
        Alarm::new(GuardAlarmKind::MostStruck, b"", now)
    } else {
        Alarm::new(GuardAlarmKind::ExposingSum, &digest_of(&(count.id(), &sums)).0, now)
    };
    // A vote that is cancelled instead leaves the administrator nothing to decide, in a meeting that goes on.
    Some(alarm.with_sums(sums, reasons).in_vote(vote).passing(vote.is_some()))
}

/// Returns the entitlement of each ballot that a strike has taken out, and the reasons for those strikes.
fn struck_ballots(count: &ElectionState, replayed: &Replayed) -> (Vec<Entitlement>, Vec<String>) {
    let mut ballots = Vec::new();
    let mut reasons = Vec::new();
    for determined in count.determinations().iter() {
        let Determination::Strike { voters, reason } = &determined.determination else { continue };
        for voter in voters.iter().filter(|voter| replayed.deeds.has_online_ballot(&voter.pseudonym)) {
            ballots.push(count.terms().entitlement(voter.entitlement));
        }
        if determined.ballots > 0 && !reasons.contains(reason) {
            reasons.push(reason.clone());
        }
    }
    (ballots, reasons)
}

/// Returns the voters whose ballot another key has replaced. A ballot of unknown fate counts against the sum.
fn replaced_elsewhere(count: &ElectionState, replayed: &Replayed) -> BTreeSet<Pseudonym> {
    let mut voters = BTreeSet::new();
    for position in count.uncounted_ballots() {
        if matches!(count.fate_of(&replayed.election, position, &replayed.origins), Ok(Fate::ReplacedElsewhere) | Err(_)) {
            voters.extend(replayed.casts.get(&position).copied());
        }
    }
    voters
}

/// What a pinned roll may give away. It is kept, because the search through its weights is slow.
pub(super) struct Forecast {
    /// Names the roll.
    of: Digest,
    roll: Entitlements,
    are_weights_telling: bool,
}

impl Forecast {
    /// Examines the roll that is stored as `name`, unless the `known` forecast is about that.
    pub(super) async fn of(known: Option<Self>, name: Digest, voters: &Voters, election: &ElectionState) -> Result<Self, Problem> {
        if let Some(known) = known.filter(|known| known.of == name) {
            return Ok(known);
        }
        let mut roll = Entitlements::new();
        for certified in voters.0.values() {
            let Entitlement { weight, audiences } = election.terms().entitlement(*certified);
            *roll.entry((weight, audiences)).or_default() += 1;
        }
        let charter = election.charter();
        let examine = move || {
            let is_weighted = roll.keys().any(|(weight, _)| *weight != 1);
            Self { of: name, are_weights_telling: is_weighted && are_weights_telling(&roll, &charter), roll }
        };
        tokio::task::spawn_blocking(examine).await.map_err(Problem::internal)
    }

    /// Whether an election can be examined. A meeting's votes have their own warnings, and a finished election forgets its groups.
    pub(super) fn applies_to(election: &ElectionState) -> bool {
        !election.is_meeting() && matches!(election.phase(), Phase::Scheduled | Phase::Open | Phase::Closed)
    }

    /// Returns what home should be warning the voters of.
    pub(super) fn warning(&self, election: &ElectionState) -> Option<SecrecyWarning> {
        let mut warning = small_sums(election, election, &self.roll, None);
        warning.weights = self.are_weights_telling;
        Some(warning).filter(|warning| !warning.is_empty())
    }
}
