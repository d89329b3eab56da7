//! Demonstration data: accounts with public passwords, four elections and a meeting. Never use it for a real election.
//!
//! Two elections are open. One is secret, and one is guarded by five trustees. They are simulated: this process holds all their
//! keys, which defeats their purpose.
//!
//! Seeding is idempotent, and resumes after an interruption.

mod meeting;
pub(crate) mod partner;
#[cfg(feature = "openid")]
mod provider;

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::future::try_join_all;
use tokio::sync::watch;
use tracing::debug;
use voting_cluster::shutdown;
use voting_core::crypto::SigningKey;
use voting_core::election::{
    Contest, ContestOption, CountMethodId, ElectionDefinition, Phase, ResultVisibility, RevoteRule, Secrecy, Timing, Trustee,
    Trustees,
};
use voting_core::entry::Act;
use voting_core::ids::{Digest, ElectionId};
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::Voter;

use crate::accounts::{PasswordRule, Role};
use crate::released_problem;
use crate::state::GatewayState;

pub use self::partner::partnered_id;
#[cfg(feature = "openid")]
pub use self::provider::DemoProvider;

/// Accounts of the demonstration: address, name, password, role.
pub const ACCOUNTS: [(&str, &str, &str, Role); 4] = [
    ("alice@example.com", "Alice Adams", "alicepass", Role::Voter),
    ("bob@example.com", "Bob Brown", "bobpass", Role::Voter),
    ("carol@example.com", "Carol Clark", "carolpass", Role::Voter),
    ("admin@example.com", "Demo Administrator", "adminpass", Role::Admin),
];

/// How long the demonstration's elections stay open.
const VOTING_PERIOD: Duration = Duration::from_secs(30 * 86_400);

/// Creates the accounts and elections that do not exist yet.
///
/// # Errors
/// The [`Problem`](crate::Problem) of the first step that failed. Calling again resumes there.
pub async fn seed(state: &GatewayState) -> Result<(), released_problem::Problem> {
    seed_all(state).await.map_err(released_problem::Problem::from)
}

pub(crate) async fn seed_all(state: &GatewayState) -> Result<(), Problem> {
    seed_accounts_and_elections(state, ELECTIONS).await?;
    meeting::seed(state, meeting_id(state), &voters()).await
}

/// Like [`seed`], for one gateway of several. An earlier release's demonstration ends with the guarded election, and gets no more:
/// gateways that still run that release would stop at the newer samples, whose formats they cannot read.
pub(crate) async fn seed_shared(state: &GatewayState) -> Result<(), Problem> {
    let phase = |number| state.ledgers.chains().election(id_of(state, number)).map(|election| election.phase());
    let is_of_earlier_release = phase(GUARDED) >= Some(Phase::Open) && phase(SECRET).is_none();
    if is_of_earlier_release { seed_accounts_and_elections(state, GUARDED + 1).await } else { seed_all(state).await }
}

pub(crate) async fn seed_accounts(state: &GatewayState) -> Result<(), Problem> {
    for (email, name, password, role) in ACCOUNTS {
        state.create_account(email, name, password, &[role], PasswordRule::Demo).await.map_err(Problem::internal)?;
    }
    Ok(())
}

async fn seed_accounts_and_elections(state: &GatewayState, elections: u8) -> Result<(), Problem> {
    seed_accounts(state).await?;
    for number in 0..elections {
        seed_election(state, number).await?;
    }
    Ok(())
}

/// Returns the id of the demonstration's meeting, once it is [seeded](seed).
#[must_use]
pub fn meeting_id(state: &GatewayState) -> ElectionId {
    id_of(state, ELECTIONS)
}

/// Elections of the demonstration.
const ELECTIONS: u8 = 4;
/// The numbers of the one that is guarded by trustees, and of the secret one.
const GUARDED: u8 = 2;
const SECRET: u8 = 3;
/// Simulated trustees, and how many of them decrypt.
const TRUSTEES: u16 = 5;
const THRESHOLD: u16 = 3;
/// How often the simulated trustees check for work.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// The key of a simulated trustee, numbered from 1.
fn trustee_key(secret: &[u8; 32], number: u16) -> SigningKey {
    SigningKey::from_seed(Digest::of_parts("voting/demo-trustee/v1", &[secret.as_slice(), &number.to_le_bytes()]).0)
}

/// Returns the simulated trustees, whose keys derive from `secret`. In a demonstration, they guard the elections that ask for
/// trustees and name none.
#[must_use]
pub fn trustees(secret: &[u8; 32]) -> Trustees {
    let trustee = |number| Trustee { name: format!("Simulated trustee {number}"), key: trustee_key(secret, number).public() };
    Trustees { threshold: THRESHOLD, min_ballots: 1, trustees: (1..=TRUSTEES).map(trustee).collect() }
}

/// Whether these are the simulated trustees.
pub(crate) fn are_simulated(state: &GatewayState, named: &Trustees) -> bool {
    *named == trustees(&state.backend().pseudonym_secret)
}

/// Runs the simulated trustees for every election that names them, until `stop` becomes true.
pub async fn run_trustees(state: GatewayState, mut stop: watch::Receiver<bool>) {
    loop {
        let waiting: Vec<_> = state.ledgers.chains().snapshot().elections().map(|election| election.id()).collect();
        for id in waiting {
            if let Err(problem) = trustees_act(&state, id).await {
                debug!(election = %id, ?problem, "a simulated trustee could not act; it tries again");
            }
        }
        tokio::select! {
            () = tokio::time::sleep(POLL_INTERVAL) => {}
            () = shutdown::requested(&mut stop) => return,
        }
    }
}

/// Submits the simulated trustees' next steps in one election. After the close they take turns, so only as many act as are needed.
async fn trustees_act(state: &GatewayState, id: ElectionId) -> Result<(), Problem> {
    while let Some(election) = state.ledgers.chains().election(id) {
        let Some(trustees) = election.definition().secrecy.trustees() else { break };
        let duties = election.duties();
        if duties.is_empty() {
            break;
        }
        let is_due = |key: &SigningKey| duties.iter().any(|(number, _)| trustees.number(&key.public()) == Some(*number));
        let due = (1..=TRUSTEES).map(|number| trustee_key(&state.backend().pseudonym_secret, number)).filter(is_due);
        let at_once = if election.phase() == Phase::Ready { TRUSTEES } else { 1 };
        let turns: Vec<_> =
            due.take(at_once.into()).map(|key| state.elections.act_as_trustee(Arc::clone(&election), key)).collect();
        if !try_join_all(turns).await?.contains(&true) {
            break;
        }
    }
    Ok(())
}

/// Returns the id of the election with this number. The meeting comes after the last.
fn id_of(state: &GatewayState, number: u8) -> ElectionId {
    let chain = state.backend().replica.state().chain();
    let digest = Digest::of_parts("voting/demo-election/v1", &[&chain.0, &[number]]);
    let id_on = |partition| ElectionId::on_chain(partition, std::array::from_fn(|at| digest.0[at]));
    let existing = state
        .ledgers
        .chains()
        .all()
        .iter()
        .map(|chain| id_on(chain.partition))
        .find(|id| state.ledgers.chains().election(*id).is_some());
    existing.unwrap_or_else(|| id_on(state.monitor.least_busy_chain()))
}

fn voters() -> Vec<Voter> {
    ACCOUNTS
        .iter()
        .filter(|(.., role)| *role == Role::Voter)
        .map(|(email, name, ..)| Voter { name: (*name).to_owned(), ..Voter::new(*email) })
        .collect()
}

fn seed_election(state: &GatewayState, number: u8) -> BoxFuture<'_, Result<(), Problem>> {
    Box::pin(async move {
        let id = id_of(state, number);
        let total = state.rolls.seed(id, &voters()).await?;
        loop {
            let snapshot = state.ledgers.chains().of(id).replica.state();
            let act = match snapshot.election(id) {
                None => {
                    state.elections.create(definition(state, id, number).into(), &[]).await?;
                    continue;
                }
                Some(election) => match election.phase() {
                    Phase::Draft if election.roll_weight() != Some(total) => Act::WeighRoll { size: total, weight: total },
                    Phase::Draft => Act::Advance { to: Phase::Ready },
                    Phase::Ready if election.sealed().is_some_and(|sealed| sealed.ceremony_phase() != CeremonyPhase::Done) => {
                        if number == SECRET {
                            state.elections.hold_ceremony(id).await?
                        } else {
                            trustees_act(state, id).await?
                        }
                        continue;
                    }
                    Phase::Ready => Act::Advance { to: Phase::Scheduled },
                    Phase::Scheduled => Act::Advance { to: Phase::Open },
                    _ => return Ok(()),
                },
            };
            state.ledgers.act(id, act).await?;
        }
    })
}

fn definition(state: &GatewayState, id: ElectionId, number: u8) -> ElectionDefinition {
    let now = state.backend().clock.now();
    let option = |name: &str, description: &str| ContestOption { name: name.to_owned(), description: description.to_owned() };
    let (title, description, contest, results) = if number == 0 {
        let options = vec![
            option("Ada Lovelace", "For clear rules, written down"),
            option("Grace Hopper", "For trying things out"),
            option("Alan Turing", "For asking whether it halts"),
        ];
        let contest = Contest { options, ..Contest::new("Who shall chair the board?", CountMethodId::Plurality, [""; 0]) };
        ("Board election", "A demonstration: one vote each, the most votes win.", contest, ResultVisibility::Voters)
    } else if number == SECRET {
        let contest = Contest::new("Where shall we go?", CountMethodId::Plurality, ["The coast", "The mountains", "The zoo"]);
        let description = "A demonstration: secret ballots. The server holds the key, and decrypts only the totals.";
        ("Summer outing (secret)", description, contest, ResultVisibility::AfterClose)
    } else if number == GUARDED {
        let options =
            vec![option("Yes", "Build it this year"), option("No", "Keep the money"), option("Later", "Ask again next year")];
        let contest = Contest { options, ..Contest::new("Shall we build the bicycle shed?", CountMethodId::Plurality, [""; 0]) };
        let description = "A demonstration: sealed ballots. Nobody reads them; three of five trustees decrypt the sums. The \
                           trustees are simulated by this very server, which a real election must never do.";
        ("Bicycle shed (sealed)", description, contest, ResultVisibility::Public)
    } else {
        let days = ["Monday", "Tuesday", "Wednesday", "Thursday"];
        let contest = Contest::new("Which evenings suit you?", CountMethodId::Approval, days);
        ("Evening for the weekly meeting", "A demonstration: mark every evening that suits you.", contest, ResultVisibility::Public)
    };
    ElectionDefinition {
        id,
        title: title.to_owned(),
        description: description.to_owned(),
        contests: vec![contest],
        opens_at: now,
        closes_at: now.saturating_add(VOTING_PERIOD),
        timing: Timing::Officer,
        revote: RevoteRule::FirstCounts,
        secrecy: match number {
            GUARDED => Secrecy::Sealed(trustees(&state.backend().pseudonym_secret)),
            SECRET => state.elections.invitations(id).server_alone(),
            _ => Secrecy::Open,
        },
        results,
        registrar: state.backend().registrar.public(),
        created_by: "Demo Administrator".to_owned(),
    }
}
