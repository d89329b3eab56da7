//! A partner raises no alarm without a cause, shows no result that is held, and publishes the same counts as home.

use serde_json::json;
use voting_client::api::{GuardAlarmKind, GuardedElection};
use voting_core::ElectionId;

use crate::fault::{Checked, ensure};
use crate::stage::{Stage, until};
use crate::story::Step;

/// Waits until the partner has each result of a year, all of which are published.
pub(crate) async fn check_recounts(stage: &Stage<'_, '_>) -> Checked {
    if !stage.story.has_partner() {
        return Ok(());
    }
    for counted in &stage.year.counted {
        let id = counted.id.to_string();
        let recount = until(async || {
            let counts = look_after(stage, counted.home).await?.map(|page| page.counts).unwrap_or_default();
            Ok(counts.into_iter().find(|count| count.id == id).and_then(|count| count.result))
        });
        let theirs = json!(recount.await?);
        let ours = json!(stage.office.client().reported_result_full(counted.id).await?);
        let agree = ours["contests"].is_array() && theirs["contests"] == ours["contests"];
        ensure!(agree, ThePartnerAgrees, "The partner has\n  {theirs}, and home\n  {ours}.");
    }
    Ok(())
}

/// Reads the partner's page as its administrator, who accepts the alarms that the story has given cause for.
pub(crate) async fn look_after(stage: &Stage<'_, '_>, home: ElectionId) -> Checked<Option<GuardedElection>> {
    if !stage.story.has_partner() {
        return Ok(None);
    }
    let partner = stage.site.partner();
    let page = partner.guarded(home).show().await?;
    for alarm in page.standing.alarms.iter().filter(|alarm| alarm.accepted_at.is_none()) {
        let has_cause = match alarm.kind {
            GuardAlarmKind::Restored => stage.story.steps.contains(&Step::Restore),
            GuardAlarmKind::MostStruck => stage.story.desk.allows_striking,
            GuardAlarmKind::ExposingSum => alarm.sums.iter().all(|sum| {
                // The ledger leaves out a question with fewer than three ballots, but not such a group.
                let is_small_group = sum.ballots < 3 && !(sum.within.is_empty() && sum.outside.is_empty());
                let has_few_people = sum.people.is_some() && (is_small_group || stage.story.proxies.is_some());
                has_few_people || sum.struck + sum.replaced + 2 * sum.replaced_elsewhere > sum.ballots
            }),
            GuardAlarmKind::CountDropped => page.counts.iter().any(|count| count.phase == "cancelled"),
            _ => false,
        };
        ensure!(has_cause, ThePartnerAgrees, "The partner raises {alarm:?}.");
        if alarm.can_accept {
            partner.partners().accept_alarm(home, &alarm.id).await?;
        }
    }
    for counted in stage.year.counted.iter().filter(|counted| counted.is_held) {
        let is_shown = page.counts.iter().any(|count| count.id == counted.id.to_string() && count.result.is_some());
        ensure!(!is_shown, StrangersLearnNothing, "The partner shows a result that is held.");
    }
    Ok(Some(page))
}
