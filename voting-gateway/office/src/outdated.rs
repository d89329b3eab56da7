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

/// Like [`survey`], for a program that has no ledger.
pub async fn survey_store(revisions: &Revisions) -> Result<Vec<Loss>, StoreError> {
    revisions.outdated(&revisions.known()).await?;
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

/// Whether only an administrator may confirm a topic. An organiser might owe their place in a team to the loss itself.
pub fn needs_administrator(topic: &str) -> bool {
    [Topic::Team, Topic::Accounts, Topic::Members].into_iter().any(|own| word_for(own) == topic)
}

/// Ends the alarm about a topic that somebody has checked and put right by hand.
pub async fn confirm(revisions: &Revisions, topic: &str, election: Option<ElectionId>) -> Result<(), Problem> {
    let mut subjects = Subject::all_of(election);
    subjects.retain(|subject| word_for(subject.topic) == topic);
    let refused = |detail: &str| Err(Problem::new(Code::InvalidRepair, detail));
    match subjects.first() {
        None if election.is_some() => return refused("name one of revoked-keys, groups, representatives, nominations and team"),
        None => return refused("name accounts or members; any other topic needs its election"),
        Some(subject) if subject.topic.is_of_roll() => return refused("a roll is repaired with its list of voters"),
        Some(_) => {}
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
        }
    }

    fn remedy(&self) -> String {
        let id = self.election.map(|id| format!(" {id}")).unwrap_or_default();
        let steps = match self.topic {
            Topic::Voters | Topic::Links => {
                return format!(
                    "Some voters may be unable to vote or to get their links. Restore a newer backup if there is one, or give the \
                     complete, correct list of voters: voting repair roll{id} FILE --reason TEXT"
                );
            }
            Topic::RevokedKeys => "Somebody who used a link before it was replaced may be able to vote. Replace those links again",
            Topic::Groups => "Check who is in each group, and correct the draft",
            Topic::Representatives => "Check who they are, and replace again any link that you replaced recently",
            Topic::Nominations => {
                "Compare them with the ballot, enter any that are missing, and close them again if they were closed"
            }
            Topic::Team => "Check who runs it and who may see it, and remove again anybody whom you removed recently",
            Topic::Accounts => "Check everybody's roles, and remove again anybody whom you removed recently",
            Topic::Members => "Import the current list, and erase again anybody whom you erased recently",
        };
        let who = if needs_administrator(word_for(self.topic)) { "an administrator confirms" } else { "confirm" };
        format!("{steps}. Then {who} it: voting repair checked {}{id}", word_for(self.topic))
    }
}
