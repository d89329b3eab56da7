//! Takes in what a partner sends about an election: its standing, its statements, and its steps as a trustee.

use std::collections::BTreeMap;

use voting_api::codes::Code;
use voting_api::{GuardAlarm, GuardStanding, PartnerName, PartnerStatement};
use voting_core::block::EntryBytes;
use voting_core::board::Origin;
use voting_core::entry::{Entry, VerifiedEntry};
use voting_core::ids::{ChainId, ElectionId};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::partner::Guarding;

use super::Home;
use crate::text::{bound_causes, line};
use crate::wire::{Bytes, Follow};

/// A statement takes at most 700 bytes. One for each of a meeting's thousand votes must fit a record, together with the alarms.
const MAX_STATEMENT_BYTES: usize = 900;
/// The newest alarms are kept. Whether one stops the partner is said apart from them.
const MAX_ALARMS: usize = 50;
/// The newest of them, which keep their sums and reasons.
const MAX_EXPLAINED: usize = 5;
const MAX_DETAIL_BYTES: usize = 800;
const MAX_ALARM_ID_CHARS: usize = 32;

impl Home {
    /// Stores the partner's standing and statements, if they have changed.
    pub(super) async fn take_report(&self, root: &ElectionState, request: &Follow) -> Result<(), Problem> {
        let (partner, key) = PartnerName::of(root.definition()).ok_or(Code::NoPartner)?;
        let (chain, standing) = (self.chain_of(root), cleaned(request.standing.clone()));
        let mut statements = BTreeMap::new();
        for (id, note) in request.statements.iter().filter(|(id, note)| covers(root, **id) && note.len() <= MAX_STATEMENT_BYTES) {
            let origin = Origin { chain, election: *id }.to_string();
            if PartnerStatement::verify(note, &partner, key).is_ok_and(|(statement, _)| statement.origin == origin) {
                statements.insert(*id, note.clone());
            }
        }
        let done_at = request.digest.filter(|_| request.is_done);
        let note = |guarding: &mut Guarding| {
            if guarding.key == key {
                guarding.standing.clone_from(&standing);
                guarding.statements.extend(statements.clone());
                guarding.done_at = done_at.or(guarding.done_at);
            }
        };
        let stored = self.partners.change_guarding(root.id(), note).await?;
        self.summaries.note(&stored);
        Ok(())
    }

    /// Records the partner's steps in order, up to the first that is refused.
    pub(super) async fn take_steps(&self, root: &ElectionState, steps: &[Bytes]) -> Result<(), Problem> {
        let (_, key) = PartnerName::of(root.definition()).ok_or(Code::NoPartner)?;
        for step in steps {
            let verified = VerifiedEntry::verify(EntryBytes::new(step.0.as_slice()), self.chain_of(root))?;
            let id = match verified.entry() {
                Entry::Trustee(act) if act.content.trustee == key && covers(root, act.content.election) => act.content.election,
                _ => return Err(Problem::new(Code::InvalidRequest, "this is not a step of the partner in this election")),
            };
            // The answer to an earlier request may have been lost.
            if self.ledgers.chains().election(id).is_none_or(|election| election.entry_position(verified.hash()).is_none()) {
                self.elections.record(verified).await?;
            }
        }
        Ok(())
    }

    fn chain_of(&self, root: &ElectionState) -> ChainId {
        self.ledgers.chains().of(root.id()).replica.state().chain()
    }
}

/// Whether an id is that of this election or meeting, or of one of its votes.
pub(super) fn covers(root: &ElectionState, id: ElectionId) -> bool {
    id == root.id() || root.votes().contains(&id)
}

/// Bounds a partner's text, and keeps only what each field is meant to hold.
fn cleaned(mut standing: GuardStanding) -> GuardStanding {
    standing.alarms.drain(..standing.alarms.len().saturating_sub(MAX_ALARMS));
    standing.alarms.iter_mut().for_each(clean_alarm);
    standing.key_destroyed_at = standing.key_destroyed_at.as_deref().and_then(time);
    standing.erased_at = standing.erased_at.as_deref().and_then(time);
    if let Some(notices) = &mut standing.notices {
        notices.objections_until = notices.objections_until.as_deref().and_then(time);
    }
    // The causes of all alarms together would not fit a record.
    for alarm in standing.alarms.iter_mut().rev().skip(MAX_EXPLAINED) {
        alarm.sums.clear();
        alarm.strike_reasons.clear();
    }
    standing
}

fn clean_alarm(alarm: &mut GuardAlarm) {
    alarm.id = alarm.id.chars().filter(char::is_ascii_alphanumeric).take(MAX_ALARM_ID_CHARS).collect();
    alarm.detail = line(&alarm.detail, MAX_DETAIL_BYTES);
    alarm.vote = alarm.vote.as_deref().and_then(|vote| vote.parse::<ElectionId>().ok()).map(|vote| vote.to_string());
    alarm.at = time(&alarm.at).unwrap_or_default();
    alarm.accepted_at = alarm.accepted_at.as_deref().and_then(time);
    bound_causes(alarm);
    if let Some(losses) = &mut alarm.losses {
        losses.since = time(&losses.since).unwrap_or_default();
    }
}

fn time(text: &str) -> Option<String> {
    text.parse::<Timestamp>().ok().map(|at| at.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn standing(text: &str, at: &str, alarms: usize) -> GuardStanding {
        let (mut standing, mut alarm) = (GuardStanding::default(), GuardAlarm::default());
        (alarm.id, alarm.detail, alarm.at) = (text.to_owned(), text.to_owned(), at.to_owned());
        (standing.alarms, standing.erased_at) = (vec![alarm; alarms], Some(at.to_owned()));
        standing
    }

    #[test]
    fn an_honest_standing_stays_and_any_other_is_cut_to_size() {
        let honest = standing("abc123", &Timestamp::default().to_string(), 2);
        assert_eq!(cleaned(honest.clone()), honest);

        let hostile = cleaned(standing(&"\u{1b}[2J\n".repeat(500), "<b>", MAX_ALARMS + 1));
        let GuardAlarm { id, detail, at, .. } = &hostile.alarms[0];
        assert_eq!((hostile.alarms.len(), id.len(), at.as_str()), (MAX_ALARMS, MAX_ALARM_ID_CHARS, ""));
        assert!(detail.len() <= MAX_DETAIL_BYTES && !detail.contains(char::is_control) && hostile.erased_at.is_none());
    }
}
