//! The partner's confirmations of the ballots on this machine.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use serde::Serialize;
use voting_client::Error;
use voting_client::partner::Confirmation;
use voting_client::receipts::{HeldBallot, Losses};
use voting_core::{BallotHash, Timestamp};

use super::fates::GATEWAY_WAIT;
use crate::context::Context;
use crate::exit::Result;
use crate::partner::stop_for_voter;

/// What an election's partner has said about a ballot.
#[derive(Debug, Clone, Serialize)]
pub(super) struct PartnerPart {
    name: String,
    /// When it signed a history that has the ballot. Absent until that has arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    confirmed_at: Option<Timestamp>,
    /// Whether an alarm keeps it from confirming the ballot.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_stopped: bool,
}

impl PartnerPart {
    fn of(confirmation: Confirmation, is_lost: bool, is_stopped: bool) -> Option<Self> {
        let (confirmed_at, name) = match confirmation {
            // None will come for a ballot that the server no longer has.
            Confirmation::Awaited(partner) if !is_lost => (None, partner.name),
            Confirmation::Confirmed(ballot) => (Some(ballot.signed_at), ballot.partner.name),
            _ => return None,
        };
        Some(Self { name, confirmed_at, is_stopped: is_stopped && confirmed_at.is_none() })
    }

    pub(super) fn describe(&self) -> String {
        match self.confirmed_at {
            Some(at) => format!("confirmed by the partner, {}, at {at}", self.name),
            None if self.is_stopped => {
                format!("not confirmed by the partner, {}, which has raised an alarm and stopped", self.name)
            }
            None => format!("no confirmation from the partner, {}, has reached this machine yet", self.name),
        }
    }
}

/// Reads the confirmations in the wallet, and asks the server for those that are missing, unless it `is_offline`.
pub(super) async fn confirmations<'a>(
    ballots: impl IntoIterator<Item = &'a HeldBallot>,
    losses: &Losses,
    is_offline: bool,
    context: &Context,
) -> Result<HashMap<BallotHash, PartnerPart>> {
    let (mut client, mut found) = (context.client().ok().filter(|_| !is_offline && !losses.is_unanswered), HashMap::new());
    let mut stopped = HashMap::new();
    for ballot in ballots {
        let answer = tokio::time::timeout(GATEWAY_WAIT, ballot.confirmation(client.as_deref())).await;
        let confirmation = match answer {
            Ok(Ok(confirmation)) => confirmation,
            failed => {
                match failed {
                    Ok(Err(Error::Trust(error))) => {
                        context.out.warn(format!("ballot {}: {error}; tell whoever runs the election", ballot.hash().code()));
                    }
                    // The election may be for members only.
                    Ok(Err(error)) if !error.is_transient() => {}
                    _ => client = None,
                }
                ballot.confirmation(None).await?
            }
        };
        let election = ballot.stored.ballot.ballot.election;
        if let Some(client) = client.as_ref().filter(|_| matches!(confirmation, Confirmation::Awaited(_)))
            && let Entry::Vacant(unasked) = stopped.entry(election)
        {
            unasked.insert(stop_for_voter(client, election).await.is_some());
        }
        let (is_lost, is_stopped) = (losses.missing.contains_key(&ballot.hash()), stopped.get(&election) == Some(&true));
        found.extend(PartnerPart::of(confirmation, is_lost, is_stopped).map(|part| (ballot.hash(), part)));
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use voting_client::api::PartnerName;

    use super::*;

    #[test]
    fn no_confirmation_is_promised_for_a_lost_ballot_or_by_a_partner_that_has_stopped() {
        let said = |is_lost, is_stopped| {
            let awaited = Confirmation::Awaited(PartnerName::new("Riverside", "https://r.example"));
            PartnerPart::of(awaited, is_lost, is_stopped).map(|part| part.describe())
        };
        assert!(said(false, false).unwrap().ends_with("yet") && said(false, true).unwrap().ends_with("stopped"));
        assert_eq!(said(true, false), None);
    }
}
