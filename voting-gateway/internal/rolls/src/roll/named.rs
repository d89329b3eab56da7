//! Finds the voter whom somebody names, by a scanned code, a typed label or a part of the name.

use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::search::Search;

use super::participant::Participant;
use super::service::Rolls;
use super::{AccessCode, CodeOwner, Voter, unknown_voter};

/// A voter, or the reason why a code belongs to none.
pub(super) type Found<T = Voter> = Result<T, Problem>;

impl Rolls {
    /// Finds a voter by their access code, or by the link that ends with it.
    pub async fn by_code(&self, id: ElectionId, scanned: &str) -> Result<Found, StoreError> {
        Ok(self.participant_by_code(id, scanned).await?.and_then(|found| match found {
            Participant::Member(voter) => Ok(voter),
            Participant::Representative(_) => Err(Problem::worded(Code::UnknownVoter, "refusal-code-of-representative", &[])),
        }))
    }

    /// Like [`Self::by_code`], for the door, which also admits representatives.
    pub async fn participant_by_code(&self, id: ElectionId, scanned: &str) -> Result<Found<Participant>, StoreError> {
        let mut reason = Code::PaperCodeMistyped;
        for code in AccessCode::readings(scanned) {
            let owner = self.owner_of(id, code).await?;
            let label = match &owner {
                CodeOwner::Voter(voter) => Some(voter.label.clone()),
                CodeOwner::Representative(representative) => Some(representative.label()),
                _ => None,
            };
            if let Some(label) = label
                && self.is_entry_outdated(id, &label).await?
            {
                let detail = "the server has lost recent changes, so this code may have been replaced";
                return Ok(Err(Problem::new(Code::StoreOutdated, detail)));
            }
            match owner {
                CodeOwner::Voter(voter) => return Ok(Ok(Participant::Member(*voter))),
                CodeOwner::Representative(representative) => return Ok(Ok(Participant::Representative(*representative))),
                CodeOwner::Replaced => return Ok(Err(Code::PaperCodeReplaced.into())),
                CodeOwner::Unknowable => reason = Code::ElectionSecretMissing,
                CodeOwner::Nobody => reason = Code::PaperCodeUnknown,
            }
        }
        Ok(Err(reason.into()))
    }

    /// Returns the first `limit` voters whose name has all of these words.
    pub async fn search_names(&self, id: ElectionId, words: &Search, limit: usize) -> Result<Vec<Voter>, StoreError> {
        let directory = self.directory(id).await?;
        let labels: Vec<_> = directory.named(words).take(limit).collect();
        let mut voters = Vec::new();
        for label in labels {
            voters.extend(self.voter(id, label).await?);
        }
        Ok(voters)
    }

    /// Finds a voter by their label, if a link would let them vote.
    pub async fn voter_with_link(&self, election: &ElectionState, label: &str) -> Result<Voter, Problem> {
        self.ledgers.check_not_erased(election.id())?;
        let voter = self.by_label(election.id(), label).await?.ok_or_else(|| unknown_voter(label))?;
        if self.is_struck(election, &voter.label).await? {
            return Err(Code::VoterStruck.into());
        }
        if voter.key.is_some() {
            return Err(Code::OwnKey.into());
        }
        if election.frozen_roll().is_some() {
            return Err(Problem::new(Code::RollFrozen, "the roll is frozen, so an access code cannot admit another device"));
        }
        Ok(voter)
    }

    /// Finds a voter by their label.
    pub async fn by_label(&self, id: ElectionId, label: &str) -> Result<Option<Voter>, StoreError> {
        // Addresses are on the roll in lower case.
        for spelling in [label.trim().to_owned(), label.trim().to_lowercase()] {
            if let Some(voter) = self.voter(id, &spelling).await? {
                return Ok(Some(voter));
            }
        }
        Ok(None)
    }
}
