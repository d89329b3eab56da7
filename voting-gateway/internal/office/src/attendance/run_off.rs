//! Carries the proxies of an election over to its run-off.
//!
//! A run-off has pseudonyms of its own, and takes no step before it is announced. So the office grants each proxy again then, for
//! the members with the same labels, unless one of them has passed to somebody else. A member who has taken any step in the run-off is
//! left alone, which makes this safe to repeat.

use futures_util::future::join_all;
use tracing::warn;
use voting_api::{ProxyLapse, ProxyWarning};
use voting_core::entry::AttendanceChange;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::Voter;

use super::batch::Step;
use super::lapses::takes_proxies;
use super::service::Door;

/// A proxy of the earlier round that a run-off lacks.
struct LeftBehind {
    /// The entries on the earlier roll.
    member: Voter,
    holder: Voter,
    /// The entry that the run-off has under the member's label.
    successor: Voter,
}

impl LeftBehind {
    fn has_same_member(&self) -> bool {
        !self.member.may_change_hands(&self.successor)
    }
}

impl Door {
    /// Grants the proxies of the earlier round, if this is an announced run-off. Those that it refuses are warned of from then on.
    pub async fn carry_proxies_over(&self, id: ElectionId) -> Result<(), Problem> {
        let run_off = self.ledgers.current(id)?;
        let left_behind = self.left_behind(&run_off, None).await?;
        if left_behind.is_empty() {
            return Ok(());
        }
        let (company, mut grants) = (self.company(&run_off).await?, Vec::new());
        let on_ledger = |voter: &Voter| (company.secret().pseudonym(&voter.label), self.rolls.entitlement(&run_off, voter));
        for proxy in left_behind {
            if let Some(holder) = self.rolls.voter(id, &proxy.holder.label).await?
                && proxy.has_same_member()
                && !proxy.holder.may_change_hands(&holder)
            {
                grants.push((on_ledger(&proxy.successor), on_ledger(&holder)));
            }
        }
        // The order of the earlier round would link the members' two pseudonyms.
        grants.sort_unstable_by_key(|(member, _)| member.0);
        let taken = grants.into_iter().map(|(member, holder)| {
            let step = Step::Unsigned { member: member.0, change: AttendanceChange::Grant { holder: holder.0 } };
            self.queues.take(id, step, vec![member, holder])
        });
        for outcome in join_all(taken).await {
            match outcome {
                Ok(Some(handover)) => self.tell_holders(&company, handover).await,
                Ok(None) => {}
                Err(problem) => warn!(election = %id, ?problem, "a proxy was not carried over to the run-off"),
            }
        }
        Ok(())
    }

    /// Returns a warning for each proxy of the earlier round that a run-off lacks, or only for that of one member.
    pub(super) async fn not_carried_over(&self, run_off: &ElectionState, only: Option<&str>) -> Result<Vec<ProxyWarning>, Problem> {
        let mut warnings = Vec::new();
        for proxy in self.left_behind(run_off, only).await? {
            // A number's next holder is not told whom the last one chose. A member who has only changed their name must be.
            if only.is_none() || proxy.has_same_member() || !proxy.member.is_stranger_to(&proxy.successor) {
                warnings.push(ProxyWarning::new(ProxyLapse::NotCarriedOver, shown_name(proxy.member), shown_name(proxy.holder)));
            }
        }
        Ok(warnings)
    }

    /// Returns the proxies with which the earlier round ended, of those members of a run-off who have taken no step since.
    async fn left_behind(&self, run_off: &ElectionState, only: Option<&str>) -> Result<Vec<LeftBehind>, Problem> {
        let earlier = takes_proxies(run_off).then(|| self.elections.earlier_round_with_proxies(run_off)).flatten();
        let Some(earlier) = earlier else { return Ok(Vec::new()) };
        let Some(old_secret) = self.rolls.keyring().load(earlier.id()).await? else { return Ok(Vec::new()) };
        let (secret, before) = (self.rolls.secret(run_off.id()).await?, earlier.attendance());
        let members: Vec<Pseudonym> = match only {
            Some(label) => vec![old_secret.pseudonym(label)],
            None => before.members().map(|(member, _)| member).collect(),
        };
        let mut found = Vec::new();
        for member in members {
            let Some(proxy) = before.member(&member).and_then(|attendee| attendee.proxy) else { continue };
            let Some(member) = self.rolls.voter_behind(earlier.id(), &member).await? else { continue };
            if run_off.attendance().member(&secret.pseudonym(&member.label)).is_none_or(|attendee| attendee.steps.is_empty())
                && let Some(successor) = self.rolls.voter(run_off.id(), &member.label).await?
                && let Some(holder) = self.rolls.voter_behind(earlier.id(), &proxy.holder).await?
            {
                found.push(LeftBehind { member, holder, successor });
            }
        }
        Ok(found)
    }
}

/// A roll need not have names.
fn shown_name(voter: Voter) -> String {
    if voter.name.is_empty() { voter.label } else { voter.name }
}
