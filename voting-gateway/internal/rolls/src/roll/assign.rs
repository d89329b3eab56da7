//! Assigns the voters of a roll to the election's audiences, and keeps the sizes on the ledger in step.
//!
//! Each voter's record says which audiences they are in. That follows the member list until the roll is fixed, or until the voter's
//! key is certified. After that, no import of members changes it. A late voter is assigned when somebody asks to add them.
//!
//! An assignment is a [change](super::change) of the roll, whose act states the sizes. Publication repeats it until it changes
//! nothing, and then takes the next act number. So a published election has the audiences of its last draft.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use voting_api::MemberGroup;
use voting_api::codes::Code;
use voting_core::election::{Entitlement, Headcount, Phase};
use voting_core::entry::Act;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Store, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_base::jobs;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{BUCKETS, Pager, from_json};
use voting_gateway_ledger::ledger::members::roll_id;

use super::audience::{Audience, ListedGroups, Record, Strictness, check_size};
use super::change::{MAX_ATTEMPTS, check_changeable};
use super::progress::Progress;
use super::selection::{Selection, group_key};
use super::service::Rolls;
use super::{Change, PATH_PREFIX, Voter, find, len, tag};

/// Labels that an error lists.
const MAX_NAMED: usize = 5;

/// An audience and its voters.
pub struct CountedAudience {
    pub audience: Audience,
    pub size: Headcount,
    /// Why it cannot be used.
    pub problem: Option<Problem>,
}

/// Who would be in each audience, as bit masks.
#[derive(Default)]
pub(super) struct Membership {
    /// The audiences without groups.
    everyone: u32,
    in_groups: HashMap<String, u32>,
    excepted: HashMap<String, u32>,
    /// The audiences whose groups cannot be found, by index. They have nobody.
    problems: Vec<(usize, Problem)>,
}

/// What assigning a roll would do.
#[derive(Default)]
struct Survey {
    changes: Vec<Change>,
    sizes: Vec<Headcount>,
    /// The audiences whose groups cannot be found, by index.
    unknown_groups: Vec<(usize, Problem)>,
    /// The audiences that leave out people who are not on the roll, by index.
    unknown_people: Vec<(usize, Problem)>,
    /// One for each voter, once the changes are made.
    entitlements: Vec<Entitlement>,
}

impl Survey {
    fn check(&self, election: &ElectionState, strictness: Strictness) -> Result<(), Problem> {
        if let Some((_, problem)) = self.unknown_groups.first() {
            return Err(problem.clone());
        }
        if strictness != Strictness::Publication {
            return Ok(());
        }
        if let Some((_, problem)) = self.unknown_people.first() {
            return Err(problem.clone());
        }
        check_sizes(election, if election.frozen_roll().is_some() { election.audience_sizes() } else { &self.sizes })
    }

    /// Whether there is nothing to write.
    fn is_applied(&self, election: &ElectionState) -> bool {
        election.frozen_roll().is_some() || (self.changes.is_empty() && self.sizes == election.audience_sizes())
    }
}

impl Membership {
    /// Whether it is known who is in the audience with this index.
    pub(super) fn knows(&self, index: usize) -> bool {
        self.problems.iter().all(|(unknown, _)| *unknown != index)
    }

    pub(super) fn of(&self, label: &str) -> u32 {
        let bits = |labels: &HashMap<String, u32>| labels.get(label).copied().unwrap_or_default();
        (self.everyone | bits(&self.in_groups)) & !bits(&self.excepted)
    }
}

impl Rolls {
    /// Returns what a voter on the roll is certified or marked with, or else would be.
    pub fn entitlement(&self, election: &ElectionState, voter: &Voter) -> Entitlement {
        // A draft may have had more audiences when the voter was last assigned.
        let existing = (0..election.terms().audiences().len()).map(bit).sum::<u32>();
        let on_roll = Entitlement { weight: voter.weight, audiences: voter.audiences & existing };
        if election.phase().is_finished() {
            return on_roll; // the ledger no longer knows the audiences
        }
        self.pseudonym(roll_id(election), &voter.label).ok().and_then(|voter| election.entitlement_of(&voter)).unwrap_or(on_roll)
    }

    /// Returns the audiences of a draft that is about to be replaced, as far as the store has them.
    pub async fn drafted_audiences(&self, election: &ElectionState) -> Result<Vec<Audience>, Problem> {
        Ok(self.stored_audiences(election).await?.into_iter().flatten().collect())
    }

    /// Returns the audience with this name for a later election with the same voters, such as a run-off.
    pub async fn inherited_audience(&self, election: &ElectionState, name: &str) -> Result<Option<Audience>, Problem> {
        let found = (0_u8..).zip(self.audiences(election).await?).find(|(_, audience)| audience.name == name);
        Ok(found.map(|(index, audience)| audience.inherited(election.id(), index)))
    }

    /// Stores and returns the audiences for the copy of a meeting: the declared ones, and those that `is_needed` names. A needed
    /// one that the store has lost is [unchosen](Audience::unchosen).
    pub async fn copy_audiences(
        &self,
        earlier: &ElectionState,
        copy: ElectionId,
        is_needed: &(dyn Fn(&str) -> bool + Sync),
    ) -> Result<Vec<Audience>, Problem> {
        let mut audiences = Vec::new();
        for (stored, name) in self.stored_audiences(earlier).await?.into_iter().zip(earlier.terms().audiences()) {
            let audience = stored.unwrap_or_else(|| Audience::unchosen(name.clone(), copy));
            if audience.is_declared || is_needed(name) {
                audiences.push(audience);
            }
        }
        if !audiences.is_empty() {
            // If a record is there, another attempt of the same request has written the same.
            let record = Record { drafted: audiences.clone(), applied: Vec::new() };
            record.write(self.store.as_ref(), copy, Condition::Absent).await?;
        }
        Ok(audiences)
    }

    /// Checks and stores the audiences of a draft. Call it before the draft is defined. `before` is the one that it replaces.
    pub async fn draft_audiences(
        &self,
        id: ElectionId,
        audiences: &[Audience],
        before: Option<&ElectionState>,
    ) -> Result<(), Problem> {
        let earlier = match before {
            Some(before) => self.drafted_audiences(before).await?,
            None => Vec::new(),
        };
        if audiences == earlier {
            return Ok(());
        }
        if before.is_some_and(|before| before.certified() > 0) {
            let is_same = |(new, old): (&Audience, &Audience)| new.name == old.name && new.selects_like(old);
            if audiences.len() != earlier.len() || !audiences.iter().zip(&earlier).all(is_same) {
                let detail = "voters' keys are certified with the questions that they may answer, so the groups cannot change";
                return Err(Problem::new(Code::WrongPhase, detail));
            }
        }
        check_size(audiences)?;
        for audience in audiences {
            self.check_new_audience(id, audience, &earlier).await?;
        }
        let replaced = earlier.into_iter().filter(|old| audiences.iter().all(|new| new.name != old.name));
        let (store, drafted) = (self.store.as_ref(), audiences.iter().cloned().chain(replaced).collect::<Vec<_>>());
        for _ in 0..MAX_ATTEMPTS {
            let (record, condition) = Record::read(store, id).await?;
            if (Record { drafted: drafted.clone(), ..record }).write(store, id, condition).await? {
                return Ok(());
            }
        }
        Err(busy())
    }

    /// Checks that the groups exist, and that newly named people are on the roll, unless that is still empty.
    async fn check_new_audience(&self, id: ElectionId, audience: &Audience, earlier: &[Audience]) -> Result<(), Problem> {
        if audience.earlier.is_some() || earlier.iter().any(|old| old.selects_like(audience)) {
            return Ok(());
        }
        if !audience.groups.is_empty() {
            self.groups.labels(audience.groups.clone()).await?;
        }
        if len(self.store.as_ref(), id).await? == 0 {
            return Ok(());
        }
        let (known, mut absent): (HashSet<_>, _) = (earlier.iter().flat_map(|old| &old.except).collect(), Vec::new());
        for label in &audience.except {
            if !known.contains(label) && find(self.store.as_ref(), id, label).await?.is_none() {
                absent.push(label.as_str());
            }
        }
        not_on_roll(audience, &absent).map_or(Ok(()), Err)
    }

    /// Returns an election's audiences with the sizes that they have, or would have if it were published now.
    pub async fn counted_audiences(&self, election: &ElectionState) -> Result<Vec<CountedAudience>, Problem> {
        let stored = self.stored_audiences(election).await?;
        if self.keyring.is_erased(election.id()) {
            return Ok(after_erasure(election, stored));
        }
        let audiences = all_known(election, stored)?;
        let survey = if follows_members(election) && !audiences.is_empty() {
            self.survey(election, &audiences).await?
        } else {
            Survey { sizes: election.audience_sizes().to_vec(), ..Survey::default() }
        };
        let counted = |(index, audience)| {
            let problem = survey.unknown_groups.iter().chain(&survey.unknown_people).find(|(of, _)| *of == index);
            let size = survey.sizes.get(index).copied().unwrap_or_default();
            CountedAudience { audience, size, problem: problem.map(|(_, problem)| problem.clone()) }
        };
        Ok(audiences.into_iter().enumerate().map(counted).collect())
    }

    /// Assigns every voter, and brings the sizes on the ledger up to date. It does nothing in an election without audiences.
    pub async fn assign_audiences(&self, id: ElectionId) -> Result<Arc<ElectionState>, Problem> {
        let election = self.ledgers.current(id)?;
        if election.terms().audiences().is_empty() {
            return Ok(election);
        }
        let _one_at_a_time = self.lock.lock().await;
        for _ in 0..MAX_ATTEMPTS {
            let election = self.ledgers.current(id)?;
            let free = self.end_pending(id).await?;
            if self.assignment_step(&election, free, Strictness::Draft).await? {
                return Ok(election);
            }
        }
        Err(busy())
    }

    /// Like [`Self::assign_audiences`], after a change of a draft that stands even if this fails. Publication does it again, and
    /// reports what is wrong.
    pub async fn try_assign_audiences(&self, id: ElectionId) {
        if let Err(problem) = self.assign_audiences(id).await {
            tracing::debug!(election = %id, code = problem.code(), "the audiences are not up to date");
        }
    }

    /// Returns true if the voters' audiences and their sizes are those of this state of the election. Otherwise it submits an act,
    /// and the caller must read the election again. The caller holds the lock, and has ended any pending change.
    pub(super) async fn assignment_step(
        &self,
        election: &ElectionState,
        free: Condition,
        strictness: Strictness,
    ) -> Result<bool, Problem> {
        let (store, id) = (self.store.as_ref(), election.id());
        if election.terms().audiences().is_empty() || election.phase() > Phase::Open {
            return Ok(true);
        }
        let (record, condition) = Record::read(store, id).await?;
        let is_drafted = matches!(election.phase(), Phase::Draft | Phase::Ready);
        let audiences = if is_drafted { all_known(election, record.of(election))? } else { Vec::new() };
        let survey = self.survey(election, &audiences).await?;
        survey.check(election, strictness)?;
        if is_drafted
            && record.applied != audiences
            && !(Record { applied: audiences, ..record }).write(store, id, condition).await?
        {
            return Ok(false);
        }
        if survey.is_applied(election) {
            return Ok(true);
        }
        // The sizes of an outdated roll must not replace those that were announced.
        if !is_drafted {
            Box::pin(self.check_parts(id)).await?;
        }
        self.commit(election, free, Act::CountAudiences { sizes: survey.sizes }, &survey.changes, &Progress::default()).await?;
        Ok(false)
    }

    /// Makes the checks of a draft's last assignment without writing anything. Returns what each voter would then be entitled to, or
    /// nothing if the roll says so already.
    pub(super) async fn try_assignment(&self, draft: &ElectionState) -> Result<Option<Vec<Entitlement>>, Problem> {
        if draft.terms().audiences().is_empty() {
            return Ok(None);
        }
        let audiences = self.audiences(draft).await?;
        let survey = self.survey(draft, &audiences).await?;
        survey.check(draft, Strictness::Publication)?;
        if survey.is_applied(draft) { Ok(None) } else { Ok(Some(survey.entitlements)) }
    }

    /// Checks that the member list still has the groups of these audiences. If one was renamed, a late voter would be missed.
    pub(super) async fn check_listed(&self, audiences: Vec<Audience>) -> Result<(), Problem> {
        // An earlier election knows nothing of late voters.
        let audiences: Vec<_> = audiences.into_iter().map(|audience| Audience { earlier: None, ..audience }).collect();
        self.membership(&audiences).await?.problems.into_iter().next().map_or(Ok(()), |(_, problem)| Err(problem))
    }

    /// Returns the audiences that the ledger names, in its order.
    pub async fn audiences(&self, election: &ElectionState) -> Result<Vec<Audience>, Problem> {
        all_known(election, self.stored_audiences(election).await?)
    }

    pub(super) async fn stored_audiences(&self, election: &ElectionState) -> Result<Vec<Option<Audience>>, StoreError> {
        if election.terms().audiences().is_empty() {
            return Ok(Vec::new());
        }
        Ok(Record::read(self.store.as_ref(), election.id()).await?.0.of(election))
    }

    /// Reads the whole roll. `audiences` matters only until the election is published.
    async fn survey(&self, election: &ElectionState, audiences: &[Audience]) -> Result<Survey, Problem> {
        let (id, follows) = (election.id(), follows_members(election));
        let membership = if follows { self.membership_in(election, audiences).await? } else { Membership::default() };
        let secret = if follows && election.certified() > 0 { Some(self.secret(id).await?) } else { None };
        let mut absent: HashSet<&str> = audiences.iter().flat_map(|audience| &audience.except).map(String::as_str).collect();
        let (mut changes, mut sizes) = (Vec::new(), vec![Headcount::default(); election.terms().audiences().len()]);
        let mut entitlements = Vec::new();
        each_voter(self.store.as_ref(), id, |stored, version| {
            absent.remove(stored.label.as_str());
            let certified = secret.as_ref().map(|secret| election.entitlement_of(&secret.pseudonym(&stored.label)));
            let bits = match certified.flatten() {
                Some(certified) => certified.audiences,
                None if follows => membership.of(&stored.label),
                None => stored.audiences,
            };
            for (_, size) in sizes.iter_mut().enumerate().filter(|(index, _)| bits & bit(*index) != 0) {
                size.add_voter(stored.weight);
            }
            entitlements.push(Entitlement { weight: stored.weight, audiences: bits });
            if bits != stored.audiences {
                let (weighed, voter) = (stored.weight, Voter { audiences: bits, ..stored });
                changes.push(Change { voter, replaces: Some(version), weighed, is_struck_out: false });
            }
        })
        .await?;
        let unknown_people = audiences.iter().enumerate().filter(|(_, audience)| audience.earlier.is_none());
        let unknown_people = unknown_people.filter_map(|(index, audience)| {
            let labels: Vec<_> = audience.except.iter().map(String::as_str).filter(|label| absent.contains(label)).collect();
            Some((index, not_on_roll(audience, &labels)?))
        });
        Ok(Survey { changes, sizes, unknown_people: unknown_people.collect(), unknown_groups: membership.problems, entitlements })
    }

    /// Like [`Self::membership`]. In a replacement, late voters keep the groups that only their rows had given them.
    pub(super) async fn membership_in(&self, draft: &ElectionState, audiences: &[Audience]) -> Result<Membership, Problem> {
        let mut membership = self.membership(audiences).await?;
        for earlier in self.lineage().predecessors(draft.id()) {
            for (label, bits) in Box::pin(self.groups_from_rows(&earlier, audiences)).await? {
                *membership.in_groups.entry(label).or_default() |= bits;
            }
        }
        Ok(membership)
    }

    /// Returns the bits in `audiences` of the groups that an election's late voters were in, unless the member list says otherwise.
    async fn groups_from_rows(&self, earlier: &ElectionState, audiences: &[Audience]) -> Result<Vec<(String, u32)>, Problem> {
        if earlier.roll_extensions().is_empty() || audiences.is_empty() {
            return Ok(Vec::new());
        }
        let mut voters = Vec::new();
        for request in self.late_requests(earlier.id()).await? {
            if request.answer.as_ref().is_some_and(|answer| answer.agrees) {
                voters.extend(request.proposal.voters);
            }
        }
        let listed = self.listed_groups(audiences, &voters).await?;
        let before = self.stored_audiences(earlier).await?;
        let mut found = Vec::new();
        for voter in voters {
            let own = listed.members.get(&voter.label).map(Vec::as_slice).unwrap_or_default();
            let mut bits = 0;
            for (index, audience) in audiences.iter().enumerate() {
                let earlier_index = before.iter().position(|old| old.as_ref().is_some_and(|old| old.selects_like(audience)));
                let was_in = earlier_index.is_some_and(|at| voter.audiences & bit(at) != 0);
                // A run-off's groups are those of the round before it, which knows nothing of its late voters.
                if was_in && (audience.earlier.is_some() || list_allows(audience, own)) {
                    bits |= bit(index);
                }
            }
            found.push((voter.label, bits));
        }
        Ok(found)
    }

    /// Returns what the member list says about these voters, if any of the audiences goes by it.
    pub(super) async fn listed_groups(&self, audiences: &[Audience], voters: &[Voter]) -> Result<ListedGroups, Problem> {
        if audiences.iter().all(|audience| audience.groups.is_empty()) {
            return Ok(ListedGroups::default());
        }
        self.groups.groups_of(voters.iter().map(|voter| voter.label.clone()).collect()).await
    }

    pub(super) async fn membership(&self, audiences: &[Audience]) -> Result<Membership, Problem> {
        let mut membership = Membership::default();
        for (index, audience) in audiences.iter().enumerate() {
            let labels = match audience.earlier {
                _ if audience.is_unchosen() => {
                    membership.problems.push((index, to_be_chosen(audience)));
                    Vec::new()
                }
                Some((earlier, index)) => {
                    Box::pin(self.check_copyable(earlier)).await?;
                    labels_in(self.store.as_ref(), earlier, index).await?
                }
                None if audience.groups.is_empty() => {
                    membership.everyone |= bit(index);
                    Vec::new()
                }
                None => match self.groups.labels(audience.groups.clone()).await {
                    Err(problem) if problem.is(Code::UnknownGroup) || problem.is(Code::NoMembers) => {
                        let detail =
                            format!("the group `{}` is chosen from the member list, but {}", audience.name, problem.detail());
                        membership.problems.push((index, Problem::new(Code::UnknownGroup, detail)));
                        Vec::new()
                    }
                    labels => labels?,
                },
            };
            for label in labels {
                *membership.in_groups.entry(label).or_default() |= bit(index);
            }
            for label in &audience.except {
                *membership.excepted.entry(label.clone()).or_default() |= bit(index);
            }
        }
        Ok(membership)
    }
}

/// Returns the fewest voters that an audience of this election needs.
pub fn min_audience(election: &ElectionState) -> u64 {
    election.definition().secrecy.trustees().map_or(1, |trustees| trustees.min_ballots.max(1))
}

/// Whether a member's `own` groups fit an audience in every column in which they have one.
fn list_allows(audience: &Audience, own: &[MemberGroup]) -> bool {
    let key = |group: &MemberGroup| (group_key(&group.column), group_key(&group.value));
    let own: Vec<_> = own.iter().filter(|group| !group.value.is_empty()).map(key).collect();
    let mut selection = Selection::everybody();
    for (column, value) in audience.groups.iter().map(key) {
        if own.iter().any(|(listed, _)| *listed == column) {
            selection.choose(column.clone(), (column, value));
        }
    }
    selection.has(&own)
}

/// Whether the member list still decides who is in the audiences.
fn follows_members(election: &ElectionState) -> bool {
    check_changeable(election).is_ok()
}

pub(super) fn bit(index: usize) -> u32 {
    u32::try_from(index).ok().and_then(|index| 1_u32.checked_shl(index)).unwrap_or_default()
}

fn all_known(election: &ElectionState, stored: Vec<Option<Audience>>) -> Result<Vec<Audience>, Problem> {
    let lost = |name: &String| Problem::worded(Code::InvalidDefinition, "refusal-group-lost", &[("name", name)]);
    stored.into_iter().zip(election.terms().audiences()).map(|(audience, name)| audience.ok_or_else(|| lost(name))).collect()
}

/// An erasure removes the audiences that named people. Only their names are left for whoever uses the election as a template.
fn after_erasure(election: &ElectionState, stored: Vec<Option<Audience>>) -> Vec<CountedAudience> {
    let counted = |(index, (stored, name)): (usize, (Option<Audience>, &String))| {
        let audience = stored.unwrap_or_else(|| Audience::unchosen(name.clone(), election.id()));
        let problem = audience.is_unchosen().then(|| to_be_chosen(&audience));
        CountedAudience { audience, size: election.audience_sizes().get(index).copied().unwrap_or_default(), problem }
    };
    stored.into_iter().zip(election.terms().audiences()).enumerate().map(counted).collect()
}

fn to_be_chosen(audience: &Audience) -> Problem {
    Problem::new(Code::UnknownGroup, format!("choose who is in the group `{}`", audience.name))
}

fn check_sizes(election: &ElectionState, sizes: &[Headcount]) -> Result<(), Problem> {
    let min = min_audience(election);
    let Some((name, size)) = election.terms().audiences().iter().zip(sizes).find(|(_, size)| size.voters < min) else {
        return Ok(());
    };
    let id = if size.voters == 0 { "refusal-audience-empty" } else { "refusal-audience-small" };
    let values: [(&str, &str); 3] = [("name", name), ("voters", &size.voters.to_string()), ("least", &min.to_string())];
    Err(Problem::worded(Code::AudienceTooSmall, id, &values))
}

fn not_on_roll(audience: &Audience, labels: &[&str]) -> Option<Problem> {
    let id = match labels.len() {
        0 => return None,
        1 => "refusal-exception-unknown",
        2..=MAX_NAMED => "refusal-exceptions-unknown",
        _ => "refusal-many-exceptions-unknown",
    };
    Some(Problem::worded_by(Code::ExceptionNotOnRoll, id, |words| {
        let quoted = |label: &&str| words.say("refusal-quoted-label", &[("label", &format!("{label:.80}"))]);
        let named: Vec<_> = labels.iter().take(MAX_NAMED).map(quoted).collect();
        let more = labels.len() - named.len();
        [("name", audience.name.clone()), ("labels", named.join(", ")), ("more", more.to_string())]
    }))
}

fn busy() -> Problem {
    Problem::new(Code::ActSequence, "others keep changing this election; check it and try again")
}

/// Returns the labels of the voters in one audience of an election.
async fn labels_in(store: &dyn Store, election: ElectionId, index: u8) -> Result<Vec<String>, StoreError> {
    let mut labels = Vec::new();
    each_voter(store, election, |voter, _| labels.extend((voter.audiences & bit(index.into()) != 0).then_some(voter.label)))
        .await?;
    Ok(labels)
}

/// Visits every voter, with the version of their record.
pub(super) async fn each_voter(
    store: &dyn Store,
    election: ElectionId,
    mut visit: impl FnMut(Voter, u64),
) -> Result<(), StoreError> {
    for bucket in BUCKETS.chars() {
        let mut all = Pager::new(store, tag(election, bucket), PATH_PREFIX);
        while let Some(page) = all.page().await? {
            for (_, found) in page {
                visit(from_json(&found.value)?, found.version);
            }
            jobs::pulse();
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_member_list_overrules_a_row_only_in_the_columns_that_it_fills() {
        let groups = vec![MemberGroup::new("Section", "Youth"), MemberGroup::new("Status", "Active")];
        let audience = Audience { groups, ..Audience::unchosen("Active youth".to_owned(), ElectionId(Default::default())) };
        assert!(list_allows(&audience, &[]));
        assert!(list_allows(&audience, &[MemberGroup::new("section", "youth"), MemberGroup::new("Status", "")]));
        assert!(!list_allows(&audience, &[MemberGroup::new("Section", "Seniors")]));
    }
}
