//! Asks the server whether recorded ballots still count. A receipt stays valid whatever happens later, so it cannot tell.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use voting_client::api::BallotFate;
use voting_client::receipts::HeldBallots;
use voting_core::{BallotHash, ElectionId};

use crate::advice::advice_on_fate;
use crate::context::Context;

/// How long the gateway may take for each answer. Receipts must be usable without it.
pub(super) const GATEWAY_WAIT: Duration = Duration::from_secs(5);

/// What to say where no fate is known.
const NOT_CHECKED: &str = "not checked: a receipt cannot show whether its ballot was replaced or set aside later";

/// The fates that the server has told.
#[derive(Default)]
pub(super) struct Fates(BTreeMap<BallotHash, (ElectionId, BallotFate)>);

impl Fates {
    /// Asks about each ballot, until the server fails to answer in time.
    pub(super) async fn ask(ballots: Vec<(ElectionId, BallotHash)>, context: &Context) -> Self {
        let mut fates = Self::default();
        let Ok(client) = context.client() else { return fates };
        for (election, ballot) in ballots {
            let asking = async {
                match client.fate(ballot).await.ok()? {
                    Some(fate) => Some(fate),
                    // An older gateway shows a cancellation only on the election.
                    None => client.is_cancelled(election).await.ok()?.then_some(BallotFate::Cancelled),
                }
            };
            match tokio::time::timeout(GATEWAY_WAIT, asking).await {
                Ok(fate) => fates.0.extend(fate.map(|fate| (ballot, (election, fate)))),
                Err(_) => break,
            }
        }
        fates
    }

    pub(super) fn of(&self, ballot: BallotHash) -> Option<BallotFate> {
        self.0.get(&ballot).map(|(_, fate)| *fate)
    }

    /// Warns of each ballot that does not count, unless its voter has cast another on this machine since.
    pub(super) fn warn(&self, held: &HeldBallots, context: &Context) {
        let mut warnings = BTreeSet::new();
        for (&ballot, &(election, fate)) in &self.0 {
            let Some(reason) = fate.reason() else { continue };
            let title = held.get(ballot).and_then(|held| held.title.as_deref()).unwrap_or("(title not kept)");
            let warning = match fate {
                BallotFate::Struck => format!("you were struck from the roll of `{title}`, so your ballot does not count"),
                BallotFate::Cancelled => format!("`{title}` was cancelled, so your ballot does not count"),
                _ if held.has_voted_again(ballot) => continue,
                _ => format!("your ballot {} in `{title}` does not count: {reason}", ballot.code()),
            };
            warnings.insert(format!("{warning} (election {election}){}", advice_on_fate(fate)));
        }
        for warning in warnings {
            context.out.warn(warning);
        }
    }
}

/// Answers the question whether a ballot counts.
pub(super) fn describe(fate: Option<BallotFate>) -> String {
    match fate.map(BallotFate::reason) {
        None => NOT_CHECKED.to_owned(),
        Some(None) => "yes, according to the server".to_owned(),
        Some(Some(reason)) => format!("no, because {reason}"),
    }
}
