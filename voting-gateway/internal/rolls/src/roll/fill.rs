//! Fills a roll with voters that the gateway already knows: members, or the voters of another election.

use std::collections::HashMap;

use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::jobs;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::Weight;

use super::directory::Person;
use super::plan::{Edit, Unlisted};
use super::progress::Progress;
use super::service::Rolls;
use super::{Difference, List, ListedVoter, Voter};

impl Rolls {
    /// Copies voters onto a roll. Returns the changes, and the number of voters afterwards.
    pub async fn fill(&self, id: ElectionId, list: &List, unlisted: Unlisted) -> Result<(Difference, u64), Problem> {
        let progress = self.imports.begin(id, list.voters.len());
        let (difference, size) = self.edit_roll(id, &Edit::Fill(list, unlisted), &progress).await?;
        Ok((difference, size.voters))
    }

    /// Like [`Self::fill`], but changes nothing.
    pub async fn preview_fill(
        &self,
        election: &ElectionState,
        list: &List,
        unlisted: Unlisted,
    ) -> Result<(Difference, u64), Problem> {
        let difference = self.plan_fill(election, list, unlisted, &Progress::default()).await?;
        let total = (self.len(election.id()).await? + difference.added).saturating_sub(difference.removed);
        Ok((difference, total))
    }

    /// Returns the voters of a roll as a list, and the number of those who are left out. A pre-registered key is not copied,
    /// because it would link its voter's ballots in both elections.
    pub async fn as_list(&self, id: ElectionId) -> Result<(List, u64), Problem> {
        let (mut list, mut skipped) = (List::default(), 0);
        self.read_whole(id, &mut |voter: Voter| if voter.key.is_some() { skipped += 1 } else { voter.copy_into(&mut list) })
            .await?;
        Ok((list, skipped))
    }

    /// Returns the label by which a roll knows each voter of a list. That is their address if the roll was imported without the
    /// list's numbers. The name must agree then, because a relative may have the same address.
    pub async fn labels_on_roll(&self, id: ElectionId, list: List) -> Result<Vec<String>, Problem> {
        let directory = self.directory(id).await?;
        let people: HashMap<&str, &Person> = directory.people().iter().map(|person| (&*person.label, person)).collect();
        let known_as = |ListedVoter { label, name, email, .. }: ListedVoter| {
            let is_theirs = |address: &String| {
                people.get(address.as_str()).is_some_and(|person| name.as_deref().is_none_or(|name| person.is_called(name)))
            };
            email.filter(|address| !people.contains_key(label.as_str()) && is_theirs(address)).unwrap_or(label)
        };
        Ok(list.voters.into_iter().map(known_as).collect())
    }

    /// Visits every voter of a roll that is to be copied, except those who have been struck from it.
    pub(super) async fn read_whole(&self, id: ElectionId, visit: &mut (dyn FnMut(Voter) + Send)) -> Result<(), Problem> {
        // Half of a pending change must not be copied.
        let _one_at_a_time = self.lock.lock().await;
        self.end_pending(id).await?;
        Box::pin(self.check_copyable(id)).await?;
        let election = self.ledgers.chains().election(id);
        let mut reader = self.reader(id);
        while let Some(voters) = reader.batch().await? {
            for voter in voters {
                match &election {
                    Some(election) if self.is_struck(election, &voter.label).await? => {}
                    _ => visit(voter),
                }
            }
            jobs::pulse();
        }
        Ok(())
    }
}

impl Voter {
    /// Appends the voter's details to a list. Their link and their bounces stay behind.
    pub fn copy_into(self, list: &mut List) {
        let name_is_older = self.had_name_elsewhere();
        let address_is_older = self.origin.address_is_older;
        let Self { label, name, weight: units, decimals, email, language, postal, .. } = self;
        let (line, name) = (list.voters.len() as u64 + 1, Some(name).filter(|name| !name.is_empty()));
        list.decimals = list.decimals.max(decimals);
        let weight = Some(Weight { units, decimals });
        list.voters.push(ListedVoter {
            line,
            label,
            name,
            weight,
            email,
            language,
            postal,
            name_is_older,
            address_is_older,
            ..ListedVoter::default()
        });
    }
}
