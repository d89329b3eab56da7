//! Has a question counted by the latest edition, where that matters and everybody who follows the ledger can read the record of it.
//!
//! With an older partner or authority, the question keeps the first edition, and its organisers are warned beforehand. An authority
//! that has not been heard may be either, so nothing is fixed until it has.

use std::sync::Arc;

use voting_api::CountingWarning;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_core::count::Edition;
use voting_core::election::{Charter, Phase};
use voting_core::entry::Determination;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::charters::Lagging;
use super::service::Elections;

const FORMAT: u8 = Determination::EDITIONS_FORMAT_VERSION;

impl Elections {
    /// Fixes the edition of an election that is about to be announced.
    pub(super) async fn choose_edition(&self, id: ElectionId) -> Result<(), Problem> {
        let election = self.ledgers.current(id)?;
        if election.depends_on_edition() { self.name_latest_edition(&election).await } else { Ok(()) }
    }

    /// Fixes the edition of a vote that is about to open. It takes that of its meeting.
    pub async fn choose_edition_of_vote(&self, meeting: ElectionId, vote: &Charter) -> Result<(), Problem> {
        let meeting = self.ledgers.current(meeting)?;
        let rules = vote.rules();
        let matters = rules.contests.iter().enumerate().any(|(at, contest)| Edition::matters_for(contest, vote.terms.bylaws(at)));
        // In any other phase, the ledger refuses the vote.
        let can_open = matches!(meeting.phase(), Phase::Scheduled | Phase::Open);
        if matters && can_open { self.name_latest_edition(&meeting).await } else { Ok(()) }
    }

    /// Says what keeps the latest edition from a draft, from a vote that has yet to close, or from any such vote of a meeting.
    /// A meeting is warned of an older server even before it has such a vote, because the chair may put and open one in one step.
    pub async fn counting_warning(&self, election: &Arc<ElectionState>) -> Result<Option<CountingWarning>, Problem> {
        let root = self.ledgers.meeting_of(election);
        let is_affected = if election.is_meeting() {
            self.ledgers.votes_of(election).iter().any(|vote| lacks_edition(vote))
        } else {
            lacks_edition(election)
        };
        if root.edition() == Edition::LATEST {
            return Ok(None);
        }
        if is_affected {
            return self.obstacle(&root).await;
        }
        if election.is_meeting() && matches!(election.phase(), Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open) {
            let partner = self.partner_below(&root, FORMAT).await?;
            let mut authorities = self.lagging_authorities(root.id(), FORMAT).await;
            // These decide nothing in silence: a vote that depends on them is refused, and any other can open.
            authorities.unheard.clear();
            return Ok(warning_of(partner, authorities, true));
        }
        Ok(None)
    }

    /// Checks that everybody who follows an election or a vote can read a change to the people on its closed lists.
    pub(super) async fn check_may_change_lists(&self, election: &ElectionState) -> Result<(), Problem> {
        let meeting = election.meeting_id().and_then(|id| self.ledgers.chains().election(id));
        if let Some(partner) = self.partner_below(meeting.as_deref().unwrap_or(election), FORMAT).await? {
            let detail = format!(
                "the partner, {partner}, runs an older version, and could no longer count if somebody on a closed list were withdrawn or \
                 corrected: ask its administrator to upgrade, or replace the election"
            );
            return Err(Problem::new(Code::PartnerOutdated, detail));
        }
        self.check_format(election.id(), FORMAT).await
    }

    async fn name_latest_edition(&self, root: &ElectionState) -> Result<(), Problem> {
        if root.edition() == Edition::LATEST {
            return Ok(());
        }
        if !self.can_take_latest_edition(root).await? {
            tracing::warn!(election = %root.id(), "the earlier counting rules apply, because a partner or an authority is older");
            return Ok(());
        }
        let act = Determination::Edition(Edition::LATEST.number()).into_act();
        self.ledgers.act_unless(root.id(), act, &|now| now.edition() == Edition::LATEST).await
    }

    /// Refuses a draft for which [`Self::choose_edition`] would fail.
    pub(super) async fn check_edition(&self, draft: &ElectionState) -> Result<(), Problem> {
        if lacks_edition(draft) {
            self.can_take_latest_edition(draft).await?;
        }
        Ok(())
    }

    /// Fails while the version of an authority is unknown.
    async fn can_take_latest_edition(&self, root: &ElectionState) -> Result<bool, Problem> {
        match self.obstacle(root).await? {
            None => Ok(true),
            Some(warning) if warning.unheard.is_empty() => Ok(false),
            Some(warning) => Err(Problem::new(Code::AuthoritiesOutdated, warning.message)),
        }
    }

    async fn obstacle(&self, root: &ElectionState) -> Result<Option<CountingWarning>, Problem> {
        let partner = self.partner_below(root, FORMAT).await?;
        let authorities = self.lagging_authorities(root.id(), FORMAT).await;
        Ok(warning_of(partner, authorities, root.is_meeting()))
    }
}

/// An open vote is included, because a chair may put it and open it in one step.
fn lacks_edition(election: &ElectionState) -> bool {
    let is_open_vote = election.meeting_id().is_some() && election.phase() == Phase::Open;
    let is_pending = matches!(election.phase(), Phase::Draft | Phase::Ready) || is_open_vote;
    is_pending && election.edition() < Edition::LATEST && election.depends_on_edition()
}

fn warning_of(partner: Option<String>, authorities: Lagging, is_meeting: bool) -> Option<CountingWarning> {
    let step = if is_meeting { "open the vote" } else { "announce the election" };
    let affected =
        if is_meeting { "Some kinds of vote, such as STV and questions with their own rules, will" } else { "This election will" };
    let mut warning = Fields::<CountingWarning> { older: Vec::new(), unheard: Vec::new(), message: String::new() }.build();
    warning.older.extend(partner);
    warning.older.extend(authorities.older);
    if !warning.older.is_empty() {
        warning.message = format!(
            "These servers run an older version: {}. {affected} be counted by the earlier counting rules, which sometimes elect \
             the wrong people. To get today's counting rules, ask their operators to upgrade before you {step}.",
            warning.older.join(", ")
        );
        return Some(warning);
    }
    if authorities.unheard.is_empty() {
        return None;
    }
    warning.message = format!(
        "These authorities are not responding: {}. They may not support today's counting rules, so you cannot {step} yet. \
         Ask the operator to bring them back, or to remove them from the network.",
        authorities.unheard.join(", ")
    );
    warning.unheard = authorities.unheard;
    Some(warning)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn lagging(older: &[&str], unheard: &[&str]) -> Lagging {
        let names = |all: &[&str]| all.iter().map(ToString::to_string).collect();
        Lagging { older: names(older), unheard: names(unheard) }
    }

    #[test]
    fn only_a_server_that_is_known_to_be_older_brings_the_earlier_rules() {
        assert_eq!(warning_of(None, lagging(&[], &[]), false), None);

        let older = warning_of(Some("Riverside".to_owned()), lagging(&["south"], &["west"]), false).unwrap();
        assert_eq!(older.older, ["Riverside", "south"]);
        assert!(older.unheard.is_empty(), "nothing is refused: whatever west runs, the earlier rules apply");
        assert!(older.message.ends_with("upgrade before you announce the election."), "{}", older.message);

        let away = warning_of(None, lagging(&[], &["west"]), true).unwrap();
        assert!(away.older.is_empty());
        assert_eq!(away.unheard, ["west"]);
        assert!(away.message.contains("you cannot open the vote yet"), "{}", away.message);
    }
}
