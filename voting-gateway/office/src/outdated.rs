//! Finds out what the store has lost, and says what to do about it. Today, `voting doctor` and a restore all use these words.

use std::collections::BTreeSet;

use voting_api::OutdatedData;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;

use crate::codes::Code;
use crate::ledger::Ledgers;
use crate::ledger::visibility::is_visible;
use crate::problem::Problem;
use crate::roll::Rolls;
use crate::store::revisions::{Revisions, Subject, Topic};

/// The most losses that one sentence names.
const MAX_NAMED: usize = 5;

/// Something that may be outdated, as people think of it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Loss {
    pub election: Option<ElectionId>,
    /// [`Topic::Voters`] stands for the whole roll.
    topic: Topic,
    /// How to refer to the election.
    name: String,
}

/// Compares the store with what the gateways have seen, and each announced roll with the ledger. A finished election is looked at
/// only if it was found outdated before.
pub async fn survey(rolls: &Rolls, ledgers: &Ledgers) -> Result<Vec<Loss>, Problem> {
    let revisions = rolls.revisions();
    let mut losses = BTreeSet::new();
    let mut replaced = BTreeSet::new();
    revisions.outdated(&Subject::all_of(None)).await?;
    let state = ledgers.chains().snapshot();
    let owners: Vec<_> = state.elections().filter(|one| one.meeting_id().is_none() && is_visible(one, true)).cloned().collect();
    for election in owners.iter().filter(|election| !ledgers.is_concluded(election)) {
        revisions.outdated(&Subject::all_of(Some(election.id()))).await?;
        // Their links still lead here.
        for earlier in rolls.lineage().predecessors(election.id()) {
            rolls.outdated_parts(earlier.id()).await?;
            replaced.insert(earlier.id());
        }
        if rolls.is_miscounted(election.id()).await? {
            losses.insert(Loss::in_election(Topic::Voters, election));
        }
    }
    forget_erased(revisions, ledgers).await?;
    revisions.exchange().await?;
    for subject in revisions.suspects() {
        let Some(id) = subject.election else {
            losses.insert(Loss::of(subject));
            continue;
        };
        let Some(election) = ledgers.chains().election(id) else { continue };
        let still_matters = !ledgers.is_concluded(&election) || subject.topic.is_of_roll() || subject.topic == Topic::Team;
        if still_matters && (election.phase() != Phase::Cancelled || replaced.contains(&id)) {
            losses.insert(Loss::in_election(subject.topic, &election));
        }
    }
    Ok(losses.into_iter().collect())
}

/// Like [`survey`], for a program that has no ledger. It leaves out teams, because some are stored under ids that no election has.
pub async fn survey_store(revisions: &Revisions) -> Result<Vec<Loss>, StoreError> {
    let mut subjects = revisions.known();
    subjects.retain(|subject| subject.topic != Topic::Team);
    revisions.outdated(&subjects).await?;
    revisions.exchange().await?;
    let losses: BTreeSet<Loss> = revisions.suspects().into_iter().map(Loss::of).collect();
    Ok(losses.into_iter().collect())
}

/// Another gateway may have done the erasure.
async fn forget_erased(revisions: &Revisions, ledgers: &Ledgers) -> Result<(), StoreError> {
    let known: BTreeSet<ElectionId> = revisions.known().into_iter().filter_map(|subject| subject.election).collect();
    for id in known {
        let is_deleted =
            ledgers.chains().election(id).is_some_and(|draft| draft.phase() == Phase::Cancelled && !draft.was_announced());
        if is_deleted || ledgers.erased_at(id).is_some() {
            revisions.forget(id).await?;
        }
    }
    Ok(())
}

/// Who may confirm a topic. Nobody may who could owe their rights to the loss itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Confirmer {
    Organiser,
    Administrator,
    /// Whoever has the server's own keys.
    Operator,
}

impl Confirmer {
    pub fn of(topic: &str) -> Self {
        match Topic::ALL.into_iter().find(|own| word_for(*own) == topic) {
            Some(Topic::Accounts) => Self::Operator,
            Some(Topic::Team | Topic::Members | Topic::Holds) => Self::Administrator,
            _ => Self::Organiser,
        }
    }
}

/// Ends the alarm about a topic that somebody has checked and put right by hand.
pub async fn confirm(revisions: &Revisions, topic: &str, election: Option<ElectionId>) -> Result<(), Problem> {
    let mut subjects = Subject::all_of(election);
    subjects.retain(|subject| word_for(subject.topic) == topic);
    let refused = |detail: &str| Err(Problem::new(Code::InvalidRepair, detail));
    match subjects.first() {
        None if election.is_some() => return refused("name one of revoked-keys, groups, representatives, nominations and team"),
        None => return refused("name accounts, members or holds; any other topic needs its election"),
        Some(subject) if subject.topic.is_of_roll() => return refused("a roll is repaired with its list of voters"),
        Some(_) => {}
    }
    let mut accounts = Subject::all_of(None);
    accounts.retain(|subject| subject.topic == Topic::Accounts && !subjects.contains(subject));
    if !revisions.outdated(&accounts).await?.is_empty() {
        return refused("the accounts may be outdated too, and must be checked first");
    }
    let outdated = revisions.outdated(&subjects).await?;
    if outdated.is_empty() {
        return refused("this is not outdated, so there is nothing to confirm");
    }
    for subject in outdated {
        revisions.adopt(subject).await?;
    }
    Ok(())
}

/// Sums up all losses for an administrator, if there are any.
pub fn summary(losses: &[Loss]) -> Option<String> {
    let mut names: Vec<String> = losses.iter().take(MAX_NAMED).map(Loss::what).collect();
    if losses.len() > MAX_NAMED {
        names.push(format!("{} more", losses.len() - MAX_NAMED));
    }
    let last = names.pop()?;
    let all = if names.is_empty() { last } else { format!("{} and {last}", names.join(", ")) };
    Some(format!("{} `voting repair` says what to do.", statement(&all)))
}

fn statement(what: &str) -> String {
    // Each name begins with "the".
    format!("T{} may be outdated, because the store has lost recent changes.", what.strip_prefix('t').unwrap_or(what))
}

const fn word_for(topic: Topic) -> &'static str {
    match topic {
        Topic::Voters | Topic::Links => "roll",
        Topic::RevokedKeys => "revoked-keys",
        Topic::Groups => "groups",
        Topic::Representatives => "representatives",
        Topic::Nominations => "nominations",
        Topic::Team => "team",
        Topic::Accounts => "accounts",
        Topic::Members => "members",
        Topic::Holds => "holds",
    }
}

impl Loss {
    fn of(subject: Subject) -> Self {
        let topic = if subject.topic.is_of_roll() { Topic::Voters } else { subject.topic };
        let name = subject.election.map(|id| format!("election {id}")).unwrap_or_default();
        Self { election: subject.election, topic, name }
    }

    fn in_election(topic: Topic, election: &ElectionState) -> Self {
        let subject = Subject { election: Some(election.id()), topic, bucket: None };
        Self { name: format!("“{}”", election.definition().title), ..Self::of(subject) }
    }

    pub fn describe(&self) -> OutdatedData {
        let mut described = OutdatedData::default();
        described.topic = word_for(self.topic).to_owned();
        described.election_id = self.election.map(|id| id.to_string());
        described.detail = statement(&self.what());
        described.remedy = self.remedy();
        described
    }

    fn what(&self) -> String {
        let name = &self.name;
        match self.topic {
            Topic::Voters | Topic::Links => format!("the roll of {name}"),
            Topic::RevokedKeys => format!("the list of revoked keys in {name}"),
            Topic::Groups => format!("the groups of {name}"),
            Topic::Representatives => format!("the representatives and the chair of {name}"),
            Topic::Nominations => format!("the nominations for {name}"),
            Topic::Team => format!("the team that runs {name}"),
            Topic::Accounts => "the accounts".to_owned(),
            Topic::Members => "the member list".to_owned(),
            Topic::Holds => "the holds on elections".to_owned(),
        }
    }

    fn remedy(&self) -> String {
        let id = self.election.map(|id| format!(" {id}")).unwrap_or_default();
        let steps = match self.topic {
            Topic::Voters | Topic::Links => {
                return format!(
                    "Some voters may be unable to vote or to get their links. Unless restoring a newer backup ends this warning, give \
                     the complete, correct list of voters: voting repair roll{id} FILE --reason TEXT"
                );
            }
            Topic::RevokedKeys => "Somebody who used a link before it was replaced may be able to vote. Replace those links again",
            Topic::Groups => "Check who is in each group, and correct the draft",
            Topic::Representatives => "Check who they are, and replace again any link that you replaced recently",
            Topic::Nominations => {
                "Enter any that are missing, and take off the ballot anybody whose admission is missing, so that you can admit them \
                 again. Close nominations again if they were closed"
            }
            Topic::Team => "Check who runs it and who may see it, and remove again anybody whom you removed recently",
            Topic::Accounts => "Check everybody's roles, and remove again anybody whom you removed recently",
            Topic::Members => "Import the current list, and erase again anybody whom you erased recently",
            Topic::Holds => "Meanwhile, the retention period erases nothing. Place again any hold that you placed recently",
        };
        let topic = word_for(self.topic);
        match Confirmer::of(topic) {
            Confirmer::Organiser => format!("{steps}. Then confirm it: voting repair checked {topic}{id}"),
            Confirmer::Administrator => format!("{steps}. Then an administrator confirms it: voting repair checked {topic}{id}"),
            Confirmer::Operator => format!("{steps}. Then confirm it on the server: voting repair checked {topic} --config FILE"),
        }
    }
}
