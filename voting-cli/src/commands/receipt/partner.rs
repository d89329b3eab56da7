//! The partner's confirmations of the ballots on this machine.

use std::collections::HashMap;

use serde::Serialize;
use voting_client::Error;
use voting_client::partner::Confirmation;
use voting_client::receipts::HeldBallot;
use voting_core::{BallotHash, Timestamp};

use super::GATEWAY_WAIT;
use crate::context::Context;
use crate::exit::Result;

/// What an election's partner has said about a ballot.
#[derive(Debug, Clone, Serialize)]
pub(super) struct PartnerPart {
    name: String,
    /// When it signed a history that has the ballot. Absent until that has arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    confirmed_at: Option<Timestamp>,
}

impl PartnerPart {
    fn of(confirmation: Confirmation) -> Option<Self> {
        match confirmation {
            Confirmation::Awaited(partner) => Some(Self { name: partner.name, confirmed_at: None }),
            Confirmation::Confirmed(ballot) => Some(Self { confirmed_at: Some(ballot.signed_at), name: ballot.partner.name }),
            _ => None,
        }
    }

    pub(super) fn describe(&self) -> String {
        match self.confirmed_at {
            Some(at) => format!("confirmed by the partner, {}, at {at}", self.name),
            None => format!("no confirmation from the partner, {}, has reached this machine yet", self.name),
        }
    }
}

/// Reads the confirmations in the wallet, and asks the server for those that are missing, unless it `is_offline`.
pub(super) async fn confirmations<'a>(
    ballots: impl IntoIterator<Item = &'a HeldBallot>,
    is_offline: bool,
    context: &Context,
) -> Result<HashMap<BallotHash, PartnerPart>> {
    let (mut client, mut found) = (context.client().ok().filter(|_| !is_offline), HashMap::new());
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
        found.extend(PartnerPart::of(confirmation).map(|part| (ballot.hash(), part)));
    }
    Ok(found)
}
