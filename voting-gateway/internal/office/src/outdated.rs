//! Finds out what the store has lost, and says what to do about it. Today, `voting doctor` and a restore all use these words.

use std::collections::BTreeSet;
use std::sync::Arc;

use tracing::warn;
use voting_api::OutdatedData;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::{Revisions, Subject, Topic};
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::visibility::is_visible;
use voting_gateway_nominations::nominations;
use voting_gateway_rolls::roll::Rolls;

/// The most losses that one sentence names.
const MAX_NAMED: usize = 5;
/// Revisions of finished elections that are read at a time, so that voters' requests do not queue behind thousands.
const READ_BATCH_LEN: usize = 64;

/// Something that may be outdated, as people think of it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Loss {
    pub election: Option<ElectionId>,
    /// [`Topic::Voters`] stands for the whole roll.
    topic: Topic,
    /// How to refer to the election.
    name: String,
    /// Whether the election has moved on, so that the usual remedy no longer applies.
    is_past: bool,
}

/// Compares the store with what the gateways have seen, and each announced roll with the ledger. It reads nothing about a finished
/// election, unless [`survey_finished`] or a use of its roll has found it outdated.
pub async fn survey(rolls: &Rolls, ledgers: &Ledgers) -> Result<Vec<Loss>, Problem> {
    let revisions = rolls.revisions();
    let mut losses = BTreeSet::new();
    let mut replaced = BTreeSet::new();
    revisions.outdated(&Subject::all_of(None)).await?;
    let owners = roll_owners(ledgers);
    for election in owners.iter().filter(|election| !ledgers.is_concluded(election)) {
        revisions.outdated(&Subject::all_of(Some(election.id()))).await?;
        for vote in ledgers.votes_of(election) {
            if matches!(vote.phase(), Phase::Open | Phase::Closed) {
                revisions.outdated(&[Subject::of_requests(vote.id())]).await?;
            }
        }
        // Their links still lead here.
        for earlier in rolls.lineage().predecessors(election.id()) {
            rolls.outdated_parts(earlier.id()).await?;
            replaced.insert(earlier.id());
        }
        if rolls.is_miscounted(election.id()).await? {
            losses.insert(Loss::in_election(Topic::Voters, election));
        }
    }
    for election in owners.iter().filter(|election| ledgers.is_concluded(election) && rolls.seems_miscounted(election.id())) {
        if still_matters(Topic::Voters, election, ledgers) && rolls.is_miscounted(election.id()).await? {
            losses.insert(Loss::in_election(Topic::Voters, election));
        }
    }
    forget_erased(revisions, ledgers).await?;
    revisions.exchange().await?;
    renew_lost_marks(rolls).await;
    for subject in revisions.suspects() {
        let Some(id) = subject.election else {
            losses.insert(Loss::of(subject));
            continue;
        };
        let Some(election) = ledgers.chains().election(id) else { continue };
        let has_links_in_use = subject.topic.is_of_roll() && replaced.contains(&id);
        if has_links_in_use || still_matters(subject.topic, &election, ledgers) {
            losses.insert(Loss::in_election(subject.topic, &election));
        }
    }
    Ok(losses.into_iter().collect())
}

/// Checks the finished elections, whose losses the next [`survey`] then reports. Its cost grows with their number.
pub async fn survey_finished(rolls: &Rolls, ledgers: &Ledgers) -> Result<(), Problem> {
    let revisions = rolls.revisions();
    let mut subjects = revisions.known();
    subjects.retain(|subject| {
        let election = subject.election.and_then(|id| ledgers.chains().election(id));
        election.is_some_and(|election| ledgers.is_concluded(&election) && still_matters(subject.topic, &election, ledgers))
    });
    for some in subjects.chunks(READ_BATCH_LEN) {
        revisions.outdated(some).await?;
    }
    // A run-off or a by-election may yet take its voters from such a roll.
    for election in roll_owners(ledgers) {
        if ledgers.is_concluded(&election) && still_matters(Topic::Voters, &election, ledgers) {
            rolls.is_miscounted(election.id()).await?;
        }
    }
    Ok(())
}

/// Returns the elections and meetings. A meeting's votes have no roll of their own.
fn roll_owners(ledgers: &Ledgers) -> Vec<Arc<ElectionState>> {
    let state = ledgers.chains().snapshot();
    state.elections().filter(|one| one.meeting_id().is_none() && is_visible(one, true)).cloned().collect()
}

fn still_matters(topic: Topic, election: &ElectionState, ledgers: &Ledgers) -> bool {
    if ledgers.erased_at(election.id()).is_some() {
        return false;
    }
    !ledgers.is_concluded(election) || outlasts_election(topic, election.phase())
}

/// A team can read its election's roll until that is erased, so a removed helper must never be back unnoticed.
fn outlasts_election(topic: Topic, last_phase: Phase) -> bool {
    topic == Topic::Team || (topic.is_of_roll() && last_phase != Phase::Cancelled)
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

/// This is the one loss that needs nobody's help. If that fails, it is reported like the others.
async fn renew_lost_marks(rolls: &Rolls) {
    for subject in rolls.revisions().suspects() {
        if let Subject { topic: Topic::RevokedKeys, election: Some(id), .. } = subject
            && let Err(problem) = Box::pin(rolls.renew_lost_marks(id)).await
        {
            warn!(election = %id, code = problem.code(), "cannot revoke the keys of replaced links again");
        }
    }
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
        None if election.is_some() => return refused("name one of groups, representatives, nominations, requests and team"),
        None => return refused("name accounts, members or holds; any other topic needs its election"),
        Some(subject) if subject.topic.is_of_roll() => return refused("a roll is repaired with its list of voters"),
        Some(subject) if subject.topic == Topic::RevokedKeys => return refused("the gateways repair this by themselves"),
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
    Some(format!("{} To see what to do, run: voting repair", statement(&all)))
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
        Topic::Requests => "requests",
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
        Self { election: subject.election, topic, name, is_past: false }
    }

    fn in_election(topic: Topic, election: &ElectionState) -> Self {
        let subject = Subject { election: Some(election.id()), topic, bucket: None };
        let is_past = match topic {
            Topic::Voters | Topic::Links => election.phase() > Phase::Open,
            Topic::Groups => election.was_announced(),
            Topic::Nominations => nominations::is_over(election),
            _ => false,
        };
        Self { name: format!("“{}”", election.definition().title), is_past, ..Self::of(subject) }
    }

    /// Whether it still matters once its election has ended in this phase.
    pub fn outlasts_election(&self, last_phase: Phase) -> bool {
        outlasts_election(self.topic, last_phase)
    }

    pub fn describe(&self) -> OutdatedData {
        let described = Fields::<OutdatedData> {
            topic: word_for(self.topic).to_owned(),
            election_id: self.election.map(|id| id.to_string()),
            detail: statement(&self.what()),
            remedy: self.remedy(),
        };
        described.build()
    }

    fn what(&self) -> String {
        let name = &self.name;
        match self.topic {
            Topic::Voters | Topic::Links => format!("the roll of {name}"),
            Topic::RevokedKeys => format!("the list of revoked keys in {name}"),
            Topic::Groups => format!("the groups of {name}"),
            Topic::Representatives => format!("the representatives and the chair of {name}"),
            Topic::Nominations => format!("the nominations for {name}"),
            Topic::Requests => format!("the answers to requests in {name}"),
            Topic::Team => format!("the team that runs {name}"),
            Topic::Accounts => "the accounts".to_owned(),
            Topic::Members => "the member list".to_owned(),
            Topic::Holds => "the holds on elections or the retention period".to_owned(),
        }
    }

    fn remedy(&self) -> String {
        let id = self.election.map(|id| format!(" {id}")).unwrap_or_default();
        let steps = match self.topic {
            Topic::Voters | Topic::Links => {
                let effect = if self.is_past {
                    "Voting is over, but no further round can take its voters from this roll. If none is needed, erasing the \
                     election's personal data will end this warning. Otherwise"
                } else {
                    "Some voters may be unable to vote or to get their links. To put that right"
                };
                return format!(
                    "{effect}, restore a backup that has the lost changes; after a failover, that is the last one made before \
                     it. If that is not enough, give the complete, correct list of voters: voting repair roll{id} FILE --reason TEXT"
                );
            }
            Topic::RevokedKeys => {
                return "Some devices cannot vote in the meantime. The gateways repair this by themselves, as soon as the roll and \
                        any representatives are up to date."
                    .to_owned();
            }
            Topic::Groups if self.is_past => {
                "Voters keep their groups, but late voters could be put in the wrong ones. Restore a newer backup if you can, and \
                 check how each group is chosen"
            }
            Topic::Groups => "Check who is in each group, and correct the draft",
            Topic::Representatives => "Check who they are. If you replaced one of their links recently, replace it again",
            Topic::Nominations if self.is_past => {
                "The ballot is fixed, so it is not affected. Make a note of anything that is missing from the list of nominations"
            }
            Topic::Nominations => {
                "Enter any missing nominations, and repeat recent withdrawals and refusals. A nominee whose admission was lost is \
                 still on the ballot: remove them from it, and admit them again. If nominations were closed, close them again"
            }
            Topic::Requests => {
                "Nobody can agree to a request in the meantime. Check the open requests for late voters, withdrawals, strikes and \
                 repairs. If one was declined recently, decline it again"
            }
            Topic::Team => {
                "Only administrators can run it in the meantime. Check who runs it and who may see it. If you removed somebody \
                 recently, remove them again"
            }
            Topic::Accounts => {
                "Some people cannot use their roles in the meantime. Check everybody's roles. \
                 If somebody was removed recently, remove them again. If a program's token was revoked, revoke it again. \
                 Ask anybody who has changed their password recently to change it again"
            }
            Topic::Members => "Import the current list. If you erased somebody recently, erase them again",
            Topic::Holds => {
                "Nothing can be erased in the meantime. Check the retention period, and put back any holds that are missing"
            }
        };
        let topic = word_for(self.topic);
        match Confirmer::of(topic) {
            Confirmer::Organiser => format!("{steps}. Then confirm it: voting repair checked {topic}{id}"),
            Confirmer::Administrator => format!("{steps}. Then an administrator confirms it: voting repair checked {topic}{id}"),
            Confirmer::Operator => format!("{steps}. Then confirm it on the server: voting repair checked {topic} --config FILE"),
        }
    }
}
