//! Starts and stops the servers of a server's [practices](crate::practice).

use std::collections::BTreeSet;
use std::sync::Arc;

use futures_util::FutureExt as _;
use futures_util::future::BoxFuture;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tracing::{info, warn};
use voting_api::PracticeModel;
use voting_api::full::Fields;
use voting_cluster::{Embedded, EmbeddedConfig, shutdown};
use voting_core::codec::Canonical as _;
use voting_gateway_base::limits::Limits;
use voting_gateway_base::panics::caught;
use voting_gateway_base::problem::Problem;
use voting_gateway_office::practice_copy::{Copied, Services};

use super::Server;
use crate::accounts::{AccountError, Role};
use crate::assembly::authorities::Authorities;
use crate::config::Config;
use crate::practice::{Crowd, MOUNT, ORGANISERS, Order, Orders, Practice};
use crate::sign_in::SignIn;
use crate::state::{Backend, GatewayState};

/// The name of a practice's network, which its bundles and receipts carry.
const NETWORK: &str = "Practice";
/// The WebSockets of one practice: enough for a committee with its phones.
const MAX_SOCKETS: usize = 100;

/// A practice whose copy is open.
struct Started {
    server: Server,
    practice: Arc<Practice>,
    /// The labels of the simulated voters.
    labels: Vec<String>,
}

/// Starts practices one at a time until `stop` becomes true, and returns once all of them have stopped.
pub(super) fn host(real: GatewayState, mut orders: Orders, mut stop: watch::Receiver<bool>) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut running = JoinSet::new();
        loop {
            let (order, reply) = tokio::select! {
                Some(awaited) = orders.recv() => awaited,
                Some(_) = running.join_next() => continue,
                () = shutdown::requested(&mut stop) => break,
            };
            let started = tokio::select! {
                started = caught(start(&real, &order)) => started,
                () = shutdown::requested(&mut stop) => break,
            };
            let outcome = started.unwrap_or_else(|| Err(Problem::internal("a practice panicked at its start"))).map(|started| {
                let practice = Arc::clone(&started.practice);
                real.practices.mount(order.owner, order.original.id(), Arc::clone(&practice), started.server.endpoint());
                running.spawn(run(real.clone(), started, stop.clone()).boxed());
                practice
            });
            let _ = reply.send(outcome); // a caller who has given up can still ask for it
        }
        drop(orders);
        while running.join_next().await.is_some() {}
    })
}

async fn start(real: &GatewayState, order: &Order) -> Result<Started, Problem> {
    real.practices.make_room(&order.owner, order.original.id())?;
    let practice = Arc::new(Practice::new()?);
    let url = format!("{}{MOUNT}{}", order.home, practice.id);
    let server = empty_server(real, &url, &practice).await?;
    let state = server.state.clone();
    match fill(real, &state, order, &practice, url).await {
        Ok(labels) => {
            info!(election = %order.original.id(), "a practice has begun");
            Ok(Started { server, practice, labels })
        }
        Err(problem) => {
            let _ = server.shutdown().await; // the first error matters
            Err(problem)
        }
    }
}

/// Starts one authority and a gateway in memory. They get none of the real gateway's keys, backends, providers or witnesses.
async fn empty_server(real: &GatewayState, url: &str, practice: &Arc<Practice>) -> Result<Server, Problem> {
    let real_post = real.mail.current().await?;
    let network = EmbeddedConfig { network: NETWORK.to_owned(), authorities: Some(1), ..EmbeddedConfig::default() };
    let network = Embedded::start(network).await.map_err(Problem::internal)?;
    let backend = Backend::of(&network);
    let post = real_post.for_practice(url.to_owned(), Arc::clone(&backend.store), Arc::clone(&backend.clock));
    let config = Config {
        commit: real.config.commit,
        limits: Limits { sockets: MAX_SOCKETS, sockets_per_address: MAX_SOCKETS, ..real.config.limits },
        secure_cookies: real.config.secure_cookies,
        allowed_origins: real.config.allowed_origins.clone(),
        office: real.config.office.clone(),
        ..Config::default()
    };
    let state = GatewayState::compose(backend, config, post, SignIn::default(), Some(Arc::clone(practice)));
    state.sites.get_or_init(|| real.sites.get().cloned().unwrap_or_default());
    Ok(Server::run(state, None).owning(Authorities::Embedded(Box::new(network))))
}

/// Gives a practice its accounts and its open copy, and describes it. Returns the labels of the simulated voters.
async fn fill(
    real: &GatewayState,
    state: &GatewayState,
    order: &Order,
    practice: &Practice,
    url: String,
) -> Result<Vec<String>, Problem> {
    for (email, name) in ORGANISERS {
        state.people.invite(email, name, BTreeSet::from([Role::Admin])).await.map_err(AccountError::into_problem)?;
    }
    let (from, to) = (services(real), services(state));
    let Copied { id, voters, differences, ballot_differences } =
        to.copy_from(from, &order.original, order.voters, order.language).await?;
    let draft = state.meetings.current(id)?;
    if real.access.settings().is_members_only(&order.original).await? {
        state.access.set_members_only(&draft, true).await?;
    }
    to.open(id).await?;

    let secret = state.rolls.secret(id).await?;
    let (own, simulated) = voters.split_first().ok_or_else(|| Problem::internal("a practice has no voters"))?;
    // An entry gets its link when it is put on the roll.
    let own = state.rolls.voter(id, &own.label).await?.ok_or_else(|| Problem::internal("a practice has lost its first voter"))?;
    let model = Fields::<PracticeModel> {
        id: practice.id.clone(),
        genesis: state.backend().genesis.digest().to_string(),
        ends_at: state.clock.now().saturating_add(practice.time_left()).to_string(),
        original: order.original.id().to_string(),
        election: id.to_string(),
        is_meeting: draft.is_meeting(),
        title: draft.definition().title.clone(),
        voters: order.voters,
        voter_name: own.name.clone(),
        voter_link: state.rolls.link_of(&secret, &own).unwrap_or_default(),
        key: practice.key.clone(),
        organiser_link: format!("{url}/app/practice#{}", practice.key),
        url,
        differences,
        ballot_differences,
        is_simulating: false,
    }
    .build();
    practice.description.get_or_init(|| model);
    Ok(simulated.iter().map(|voter| voter.label.clone()).collect())
}

fn services(state: &GatewayState) -> Services<'_> {
    Services {
        office: &state.config.office,
        ledgers: &state.ledgers,
        files: &state.files,
        organisation: &state.organisation,
        rolls: &state.rolls,
        elections: &state.elections,
        meetings: &state.meetings,
        mail: &state.mail,
    }
}

/// Plays the simulated voters until the practice is over or the real server stops.
async fn run(real: GatewayState, Started { server, practice, labels }: Started, mut stop: watch::Receiver<bool>) {
    let heights = server.state.backend().replica.heights();
    let (ledgers, rolls) = (Arc::clone(&server.state.ledgers), Arc::clone(&server.state.rolls));
    let crowd = Crowd { client: server.client(), ledgers, rolls, labels };
    tokio::select! {
        _ = caught(crowd.run(&practice.cues, heights)) => {}
        () = practice.over() => {}
        () = shutdown::requested(&mut stop) => {}
    }
    practice.end();
    real.practices.forget_ended();
    match server.shutdown().await {
        Ok(()) => info!("a practice has ended"),
        Err(error) => warn!(%error, "a practice has ended with a fault"),
    }
}
