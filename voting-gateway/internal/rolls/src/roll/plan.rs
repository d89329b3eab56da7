//! Works out the writes that an edit of a roll needs. Nothing here writes.

use std::collections::HashSet;

use futures_util::future::try_join_all;
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::compare::rescale_weights;
use super::contact::ContactMethod;
use super::correction::Correction;
use super::directory::Directory;
use super::issue::refused_list;
use super::progress::Progress;
use super::service::Rolls;
use super::{Change, Difference, List, READ_BATCH_LEN, Voter, compare, find_version, len, typed_label, unknown_voter};

/// A requested change to a roll.
pub(super) enum Edit<'a> {
    /// Imports a list.
    Enrol(&'a List),
    /// Imports a list, and accounts for the voters who are not on it.
    Fill(&'a List, Unlisted),
    /// Corrects the voter with this label.
    Correct(&'a str, &'a Correction),
    /// Removes the voters with these labels.
    Remove(&'a [&'a str]),
    /// Adds the voters of an election that this draft replaces.
    Copy(&'a [Voter]),
    /// Adds voters after publication.
    Extend {
        voters: &'a [Voter],
        /// The public reason.
        reason: &'a str,
    },
}

/// What happens to the voters who are on a roll, but not on the list that fills it. Pre-registered keys always stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unlisted {
    Kept,
    Removed,
}

impl Rolls {
    /// Returns the writes that an edit needs.
    pub(super) async fn plan(&self, election: &ElectionState, edit: &Edit<'_>, progress: &Progress) -> Result<Difference, Problem> {
        let id = election.id();
        let difference = match edit {
            Edit::Enrol(list) => self.preview_import(id, list, progress).await?,
            Edit::Fill(list, unlisted) => self.plan_fill(election, list, *unlisted, progress).await?,
            Edit::Correct(label, correction) => self.plan_correction(election, label, correction).await?,
            Edit::Remove(labels) => self.plan_removal(election, labels, progress).await?,
            Edit::Copy(voters) => self.plan_additions(id, voters).await?,
            Edit::Extend { voters, .. } => {
                // The links are not the request's, because a restore may bring it back after one of them was replaced.
                let voters: Vec<_> = voters.iter().cloned().map(Voter::with_new_link).collect();
                self.plan_additions(id, &voters).await?
            }
        };
        if difference.issues.is_empty() { Ok(difference) } else { Err(refused_list(&difference.issues)) }
    }

    /// Returns the changes that importing a list would make.
    pub async fn preview_import(&self, id: ElectionId, list: &List, progress: &Progress) -> Result<Difference, Problem> {
        let store = self.store.as_ref();
        let known = if len(store, id).await? > 0 { Some(self.directories.get(store, id).await?) } else { None };
        self.compare_list(id, list, known.as_deref(), progress).await
    }

    async fn compare_list(
        &self,
        id: ElectionId,
        list: &List,
        known: Option<&Directory>,
        progress: &Progress,
    ) -> Result<Difference, Problem> {
        let difference = compare(self.store.as_ref(), id, list, known, progress).await?;
        match &difference.other_key {
            Some(label) => Err(Problem::new(Code::LabelInUse, format!("the label `{label}` belongs to another key"))),
            None => Ok(difference),
        }
    }

    pub(super) async fn plan_fill(
        &self,
        election: &ElectionState,
        list: &List,
        unlisted: Unlisted,
        progress: &Progress,
    ) -> Result<Difference, Problem> {
        let (id, directory) = (election.id(), self.directory(election.id()).await?);
        let listed: HashSet<&str> = list.voters.iter().map(|voter| voter.label.as_str()).collect();
        let people = directory.people().iter().filter(|person| person.contact != ContactMethod::OwnKey);
        let others: Vec<&str> = people.map(|person| &*person.label).filter(|label| !listed.contains(label)).collect();
        // Somebody who is on the roll under another label is no duplicate if that label is about to be removed.
        let nobody = Directory::default();
        let staying = if unlisted == Unlisted::Removed { &nobody } else { &*directory };
        let staying = if directory.people().is_empty() { None } else { Some(staying) };
        let mut difference = self.compare_list(id, list, staying, progress).await?;
        difference.unlisted = others.len() as u64;
        if unlisted == Unlisted::Removed {
            let removal = self.plan_removal(election, &others, &Progress::default()).await?;
            difference.changes.retain(|change| listed.contains(change.voter.label.as_str()));
            difference.changes.extend(removal.changes);
            difference.removed = removal.removed;
        }
        Ok(difference)
    }

    async fn plan_correction(&self, election: &ElectionState, label: &str, correction: &Correction) -> Result<Difference, Problem> {
        let (stored, version) =
            find_version(self.store.as_ref(), election.id(), label).await?.ok_or_else(|| unknown_voter(label))?;
        let voter = correction.applied(&stored)?;
        if (voter.weight, voter.decimals) != (stored.weight, stored.decimals) {
            self.check_uncertified(election, &stored)?;
        }
        let mut difference = Difference { decimals: voter.decimals, ..Difference::default() };
        if voter.decimals > stored.decimals {
            let mut list = List::default();
            voter.clone().copy_into(&mut list);
            rescale_weights(self.store.as_ref(), election.id(), &list, &mut difference).await?;
        }
        if voter != stored {
            difference.changes.push(Change { weighed: stored.weight, voter, replaces: Some(version), is_struck_out: false });
        }
        Ok(difference)
    }

    async fn plan_removal(&self, election: &ElectionState, labels: &[&str], progress: &Progress) -> Result<Difference, Problem> {
        let (mut difference, mut seen) = (Difference::default(), HashSet::new());
        for some in labels.chunks(READ_BATCH_LEN) {
            let found = try_join_all(some.iter().map(|label| self.find_as_typed(election.id(), label))).await?;
            for (label, found) in some.iter().zip(found) {
                match found {
                    None => difference.absent.push((*label).to_owned()),
                    Some((voter, version)) if seen.insert(voter.label.clone()) => {
                        self.check_uncertified(election, &voter)?;
                        difference.changes.push(Change {
                            weighed: voter.weight,
                            voter,
                            replaces: Some(version),
                            is_struck_out: true,
                        });
                    }
                    Some(_) => {} // named twice
                }
            }
            progress.step(some.len());
        }
        difference.removed = difference.changes.len() as u64;
        Ok(difference)
    }

    /// Finds a voter by their label, which may be an address in any spelling.
    async fn find_as_typed(&self, id: ElectionId, label: &str) -> Result<Option<(Voter, u64)>, Problem> {
        Ok(find_version(self.store.as_ref(), id, &typed_label(label)).await?)
    }

    fn check_uncertified(&self, election: &ElectionState, Voter { label, key, .. }: &Voter) -> Result<(), Problem> {
        if key.is_some() || (election.certified() > 0 && election.voter(&self.pseudonym(election.id(), label)?).is_some()) {
            let detail = format!("the key of `{label}` is certified with their weight: neither can be taken back");
            return Err(Problem::new(Code::AlreadyCertified, detail));
        }
        Ok(())
    }
}
