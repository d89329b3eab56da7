//! The simulated voters of a practice. Each is a client with a voting link, so their ballots pass the same checks as anybody's.
//!
//! They do nothing until their first cue. From then on they check in to whatever meets, and vote in whatever opens.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::join_all;
use tokio::sync::watch;
use tracing::debug;
use voting_client::{Client, Voter};
use voting_core::election::Phase;
use voting_core::ids::{ElectionId, Height};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_rolls::roll::Rolls;

use super::choices::answer;

/// Counts how often the organiser has told the simulated voters to take part.
#[derive(Default)]
pub(crate) struct Cues {
    given: watch::Sender<u64>,
    followed: watch::Sender<u64>,
}

impl Cues {
    /// Gives a cue, and returns once the voters have done all that they can do now.
    pub(super) async fn give(&self) {
        self.given.send_modify(|given| *given += 1);
        let cue = *self.given.borrow();
        let _ = self.followed.subscribe().wait_for(|followed| *followed >= cue).await; // the sender is ours
    }

    pub(super) fn were_given(&self) -> bool {
        *self.given.borrow() > 0
    }
}

/// The simulated voters, and the practice's services that hand them their links.
pub(crate) struct Crowd {
    pub(crate) client: Client,
    pub(crate) ledgers: Arc<Ledgers>,
    pub(crate) rolls: Arc<Rolls>,
    pub(crate) labels: Vec<String>,
}

impl Crowd {
    /// Follows the cues and the ledger's heights. It sleeps while neither changes.
    pub(crate) async fn run(&self, cues: &Cues, mut heights: watch::Receiver<Height>) {
        let (mut given, mut served) = (cues.given.subscribe(), BTreeMap::new());
        loop {
            let cue = *given.borrow_and_update();
            if cue > 0 {
                for election in self.open_elections() {
                    // Another cue brings back those who have left, as after an adjournment.
                    if served.insert(election.id(), cue) != Some(cue) {
                        self.take_part(&election).await;
                    }
                }
                cues.followed.send_replace(cue);
            }
            tokio::select! {
                _ = given.changed() => {}
                changed = heights.changed() => if changed.is_err() { return },
            }
        }
    }

    /// Meetings come first, because members check in before they vote.
    fn open_elections(&self) -> Vec<Arc<ElectionState>> {
        let snapshot = self.ledgers.chains().snapshot();
        let mut open: Vec<_> = snapshot.elections().filter(|election| election.phase() == Phase::Open).cloned().collect();
        open.sort_by_key(|election| !election.is_meeting());
        open
    }

    /// A refusal is no fault: a voter may be outside a question's group, or marked as having voted on paper.
    async fn take_part(&self, election: &ElectionState) {
        let links = match self.links(roll_id(election)).await {
            Ok(links) => links,
            Err(problem) => return debug!(?problem, "the simulated voters have no links"),
        };
        let mut turns = Vec::new();
        for (number, link) in links {
            turns.push(self.act(number, link, election));
        }
        for outcome in join_all(turns).await {
            if let Err(error) = outcome {
                debug!(%error, "a simulated voter did not take part");
            }
        }
    }

    /// Returns the numbers and the current links of those who are on this roll.
    async fn links(&self, roll: ElectionId) -> Result<Vec<(u16, String)>, Problem> {
        let (secret, mut links) = (self.rolls.secret(roll).await?, Vec::new());
        for (number, label) in (1_u16..).zip(&self.labels) {
            let voter = self.rolls.voter(roll, label).await?;
            links.extend(voter.and_then(|voter| self.rolls.link_of(&secret, &voter)).map(|link| (number, link)));
        }
        Ok(links)
    }

    /// Checks one voter in, or casts the ballots that they have left.
    async fn act(&self, number: u16, link: String, election: &ElectionState) -> voting_client::Result<()> {
        let member = self.client.with_link(link).await?;
        if election.is_meeting() {
            return member.check_in_full().await.map(drop);
        }
        if !election.terms().allow_proxy_ballots() {
            let has_voted = member.election().await?.election.full.my_sequence.unwrap_or(0) > 0;
            return if has_voted { Ok(()) } else { cast(&member, number, election).await };
        }
        let voter = if election.meeting_id().is_some() { member.in_vote(election.id()) } else { member };
        for ballot in voter.ballots().await? {
            if ballot.is_due {
                cast(&ballot.voter, number, election).await?;
            }
        }
        Ok(())
    }
}

async fn cast(voter: &Voter, number: u16, election: &ElectionState) -> voting_client::Result<()> {
    let booth = voter.booth().await?;
    let seed = booth.election().context;
    let answer_to = |at: usize| Some(answer(election.rules().contests.get(at)?, election.terms().bylaws(at), seed, number));
    let answers = booth.questions()?.iter().filter_map(|(at, _)| answer_to(*at)).collect();
    let selections = booth.complete(answers)?;
    booth.plan(Some(selections)).await?.carry_out().await.map(drop)
}
