//! Pairs two demonstrations, and opens an election that both guard. Each step is what an administrator's request would do.

use std::sync::Arc;
use std::time::Duration;

use voting_api::{PairingChange, PairingState, PartnerName, Scrutineer};
use voting_client::{Draft, Office, Question};
use voting_core::codec::Canonical as _;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::partner::PairingRecord;

use super::{ACCOUNTS, voters};
use crate::accounts::Role;
use crate::state::GatewayState;

/// The invented organisations.
const HOME_NAME: &str = "Hillside Chess Club";
pub(crate) const PARTNER_NAME: &str = "Riverside Rowing Club";
/// The scrutineer's name and address. Their mail is in the partner's outbox.
const SCRUTINEER: (&str, &str) = ("Sam Stone", "scrutineer@example.com");
const TITLE: &str = "New clubhouse (with a partner)";
/// How long the partner may take to get in touch, and how often to look.
const CONTACT_TIMEOUT: Duration = Duration::from_secs(30);
const CONTACT_POLL: Duration = Duration::from_millis(20);

/// Returns the id of the demonstration's election that a partner guards, if it has one.
#[must_use]
pub fn partnered_id(state: &GatewayState) -> Option<ElectionId> {
    find(state).map(|election| election.id())
}

fn find(state: &GatewayState) -> Option<Arc<ElectionState>> {
    let is_sample = |election: &&Arc<ElectionState>| {
        let definition = election.definition();
        definition.title == TITLE && PartnerName::of(definition).is_some() && election.phase() != Phase::Cancelled
    };
    let snapshot = state.ledgers.chains().snapshot();
    snapshot.elections().find(is_sample).cloned()
}

/// Does whatever an earlier start has not done. Both servers must be listening, and `office` is that of `home`.
pub(crate) async fn seed(home: &GatewayState, office: Office, partner: &GatewayState) -> Result<(), Problem> {
    name(home, HOME_NAME).await?;
    name(partner, PARTNER_NAME).await?;
    Box::pin(pair(home, partner)).await?;
    if find(home).is_some_and(|election| election.phase() >= Phase::Open) {
        return Ok(());
    }
    tokio::time::timeout(CONTACT_TIMEOUT, contact(home)).await.map_err(|_| Problem::internal("the partner is not in touch"))??;
    Box::pin(open_election(home, office)).await
}

/// Gives an organisation a name, unless somebody has chosen one.
async fn name(state: &GatewayState, name: &str) -> Result<(), Problem> {
    let mut profile = state.organisation.profile().await?;
    if profile.name.is_empty() {
        name.clone_into(&mut profile.name);
        state.organisation.replace_profile(&profile).await?;
    }
    Ok(())
}

async fn pair(home: &GatewayState, partner: &GatewayState) -> Result<(), Problem> {
    let genesis = partner.backend().genesis.digest();
    let is_ours = |pairing: &PairingRecord| pairing.genesis == genesis && pairing.ended_at.is_none() && !pairing.is_ending;
    let known = home.partners.pairings().await?.into_iter().find(is_ours);
    follow_move(home, partner).await?;
    let id = match known {
        Some(pairing) if pairing.is_confirmed => return Ok(()),
        Some(pairing) => pairing.id,
        None => {
            let link = home.home.invite().await?.link;
            let administrator = ACCOUNTS.iter().find(|(.., role)| *role == Role::Admin).map(|(email, ..)| (*email).to_owned());
            partner.guard.accept_link(&link, administrator).await?.id
        }
    };
    let (mut scrutineer, mut tells, mut shares) = (Scrutineer::default(), PairingChange::default(), PairingChange::default());
    (scrutineer.name, scrutineer.email) = (SCRUTINEER.0.to_owned(), SCRUTINEER.1.to_owned());
    (tells.scrutineer, shares.shares_addresses) = (Some(scrutineer), Some(true));
    partner.guard.confirm(&id).await?;
    partner.guard.change(&id, &tells).await?;
    home.home.change(&id, &shares).await?;
    // This comes last, so that an interrupted start resumes above.
    home.home.confirm(&id).await.map(drop)
}

/// Tells the partner home's address, which changes with its port.
async fn follow_move(home: &GatewayState, partner: &GatewayState) -> Result<(), Problem> {
    let mut moved = PairingChange::default();
    moved.url.clone_from(&home.public_url);
    let at_home = home.partners.pairings().await?;
    for pairing in partner.guard.list().await? {
        let is_ours = at_home.iter().any(|known| known.id == pairing.id);
        if is_ours && pairing.state != PairingState::Ended && moved.url.as_ref() != Some(&pairing.url) {
            partner.guard.change(&pairing.id, &moved).await?;
        }
    }
    Ok(())
}

/// Waits until the partner can guard a new election.
async fn contact(home: &GatewayState) -> Result<(), Problem> {
    while !home.partners.offer().await?.partner.is_some_and(|partner| partner.is_present && partner.has_copy) {
        tokio::time::sleep(CONTACT_POLL).await;
    }
    Ok(())
}

async fn open_election(home: &GatewayState, office: Office) -> Result<(), Problem> {
    let id = match partnered_id(home) {
        Some(id) => id,
        None => office.create(draft()).await.map_err(Problem::internal)?.id(),
    };
    let now = || home.ledgers.current(id);
    if now()?.phase() == Phase::Draft {
        home.rolls.seed(id, &voters()).await?;
    }
    let draft = now()?;
    if !draft.was_announced() {
        home.elections.publish(&draft, None).await?;
    }
    let announced = now()?;
    home.elections.open(&announced).await
}

fn draft() -> Draft {
    let description = "A demonstration: this server and its partner each hold half the key, and the count needs all three voters. \
                       Here both run in one process, which a real election must never do.";
    let question = Question::choose_one("Where shall we build it?", ["By the river", "On the hill", "In the town centre"]);
    Draft::new(TITLE).description(description).question(question).partner()
}
