//! Warns of labels that a draft no longer has, and that announcing it would publish all the same.

use voting_client::office::Election;
use voting_core::election::Phase;
use voting_core::text::join_with_and;

use crate::output::Output;

pub(crate) async fn warn(draft: &Election, phase: Phase, out: &Output) {
    if !matches!(phase, Phase::Draft | Phase::Ready) {
        return;
    }
    let Some(check) = out.checked("the draft's earlier versions for labels", draft.check_announcement().await) else { return };
    for earlier in check.earlier_labels {
        out.warn(format!(
            "an earlier version of this draft has the label `{}` for {}. Once it is announced, anyone who exports it can read that. \
             To avoid it, create the draft afresh and announce that one instead",
            earlier.label,
            join_with_and(&earlier.names)
        ));
    }
}
