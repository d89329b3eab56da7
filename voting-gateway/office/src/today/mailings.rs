//! Who is still waiting for their link, or for the result.

use voting_api::{TodayItem, TodayKind};
use voting_core::state::ElectionState;

use super::phases::{counted, item};
use crate::mail::queue::{Mailing, MailingState, SkipReason};
use crate::mail::template::Kind;
use crate::roll::Reach;

/// Whether a mailing is being sent, and not merely planned for later.
fn is_sending(mailing: &Mailing) -> bool {
    mailing.state == MailingState::Going && (mailing.hours_before_end.is_none() || mailing.counts.all() > 0)
}

fn invitations(mailings: &[Mailing]) -> impl Iterator<Item = &Mailing> {
    mailings.iter().filter(|mailing| mailing.kind == Kind::Invitation)
}

/// Returns what keeps the voters of an announced election from their links.
pub(super) fn missing_links(election: &ElectionState, mailings: &[Mailing], reach: Reach) -> Vec<TodayItem> {
    let letters = reach.by_letter.saturating_sub(reach.letters_out);
    let (uninvited, bounced) = match invitations(mailings).max_by_key(|mailing| mailing.counts.sent) {
        _ if invitations(mailings).any(|mailing| mailing.state == MailingState::Going) => (0, 0),
        None => (reach.by_mail, 0),
        Some(Mailing { counts, .. }) => {
            let have_voted = counts.left_out.get(&SkipReason::Voted).copied().unwrap_or_default();
            let missed = reach.by_mail.saturating_sub(counts.sent + have_voted);
            // A bounce is dealt with once the voter has had another mail, or a letter.
            let bounced = counts.refused.min(missed + letters);
            (missed.saturating_sub(bounced), bounced)
        }
    };
    let counts = [(TodayKind::Invite, uninvited), (TodayKind::MailBounced, bounced), (TodayKind::PrintLetters, letters)];
    counts.into_iter().filter_map(|(kind, count)| counted(kind, election, count)).collect()
}

/// Reports a mailing that cannot go on. `is_paused` says that no mail at all is being sent.
pub(super) fn stuck(election: &ElectionState, mailings: &[Mailing], is_paused: bool) -> Option<TodayItem> {
    let is_stuck = mailings.iter().any(|mailing| is_sending(mailing) && (is_paused || mailing.trouble.is_some()));
    is_stuck.then(|| item(TodayKind::MailStuck, election))
}

/// Whether the voters were invited by mail, but not told the result. That needs no look at the roll.
pub(super) fn lacks_result(mailings: &[Mailing]) -> bool {
    invitations(mailings).any(|mailing| mailing.counts.sent > 0) && mailings.iter().all(|mailing| mailing.kind != Kind::Result)
}
