//! Who is still waiting for their link, or for the result.

use voting_api::{TodayItem, TodayKind};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::template::Kind;
use voting_gateway_mailings::mail::Mail;
use voting_gateway_mailings::mail::queue::{Mailing, MailingState, SkipReason};
use voting_gateway_rolls::roll::Reach;

use super::phases::{counted, item};

/// Whether a mailing is being sent, and not merely planned for later.
fn is_sending(mailing: &Mailing) -> bool {
    mailing.state == MailingState::Going && (mailing.hours_before_end.is_none() || mailing.counts.all() > 0)
}

fn invitations(mailings: &[Mailing]) -> impl Iterator<Item = &Mailing> {
    mailings.iter().filter(|mailing| mailing.kind == Kind::Invitation)
}

fn is_inviting(mailings: &[Mailing]) -> bool {
    invitations(mailings).any(|mailing| mailing.state == MailingState::Going)
}

/// Returns the mailing of invitations that has reached the most voters.
fn fullest(mailings: &[Mailing]) -> Option<&Mailing> {
    invitations(mailings).max_by_key(|mailing| mailing.counts.sent)
}

/// Counts the voters with an address who have had no invitation, in a mailing or by itself.
pub(super) async fn missed(mail: &Mail, election: ElectionId, mailings: &[Mailing], reach: Reach) -> Result<u64, Problem> {
    let served = fullest(mailings).map_or(0, |Mailing { counts, .. }| {
        let need_none = [SkipReason::Voted, SkipReason::StruckOut].into_iter().filter_map(|reason| counts.left_out.get(&reason));
        counts.sent + need_none.sum::<u64>()
    });
    let missed = reach.by_mail.saturating_sub(served);
    if missed == 0 || is_inviting(mailings) {
        return Ok(0);
    }
    // Between a call for nominations and the invitations, a single mail may have been that call.
    let since = if mailings.iter().any(|mailing| mailing.kind == Kind::Nominations) {
        invitations(mailings).next().map_or(Timestamp::MAX, |first| first.created_at)
    } else {
        Timestamp::default()
    };
    let number = fullest(mailings).map(|mailing| mailing.number);
    Ok(missed.saturating_sub(mail.mailed_singly(election, number, since).await?))
}

/// Returns what keeps the voters of an announced election from their links. `missed` of them have had no invitation.
pub(super) fn missing_links(election: &ElectionState, mailings: &[Mailing], reach: Reach, missed: u64) -> Vec<TodayItem> {
    let letters = reach.by_letter.saturating_sub(reach.letters_out);
    let refused = fullest(mailings).filter(|_| !is_inviting(mailings)).map_or(0, |mailing| mailing.counts.refused);
    // A bounce is dealt with once the voter has had another mail, or a letter.
    let bounced = refused.min(missed + letters);
    let uninvited = missed.saturating_sub(bounced);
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
