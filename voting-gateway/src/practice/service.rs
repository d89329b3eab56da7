//! The service that knows a gateway's running practices.
//!
//! Starting one means starting a server, which only the real server can do. So handlers send it an [`Order`].

use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use poem::endpoint::BoxEndpoint;
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::template::Language;

use super::inside::Practice;

/// The path below the real gateway at which practices are, each under its id.
pub(crate) const MOUNT: &str = "/practice/";
/// Practices that a gateway holds at a time. Each has its files and ballots in memory.
const MAX_PRACTICES: usize = 4;
/// A practice that has had no request for this long gives way to a new one, if there is no other room.
const ABANDONED_AFTER: Duration = Duration::from_mins(30);

/// What an organiser asks for.
pub(crate) struct Order {
    /// The organiser's account id.
    pub(crate) owner: String,
    pub(crate) original: Arc<ElectionState>,
    pub(crate) voters: u32,
    pub(crate) language: Option<Language>,
    /// The URL of the real gateway.
    pub(crate) home: String,
}

type Awaited = (Order, oneshot::Sender<Result<Arc<Practice>, Problem>>);

/// The orders that wait for the server, each with the way to its caller.
pub(crate) type Orders = mpsc::Receiver<Awaited>;

/// The practices that this gateway holds. Other gateways of its network do not know them.
#[derive(Default)]
pub(crate) struct Practices {
    orders: Mutex<Option<mpsc::Sender<Awaited>>>,
    running: Mutex<Vec<Running>>,
}

struct Running {
    owner: String,
    original: ElectionId,
    practice: Arc<Practice>,
    endpoint: Arc<BoxEndpoint<'static>>,
    used_at: Instant,
}

impl Practices {
    /// Makes the caller the one who starts practices.
    pub(crate) fn take_orders(&self) -> Orders {
        let (sender, orders) = mpsc::channel(MAX_PRACTICES);
        *self.orders.lock() = Some(sender);
        orders
    }

    /// Has a practice started. It goes on starting if the caller gives up.
    pub(crate) async fn start(&self, order: Order) -> Result<Arc<Practice>, Problem> {
        let orders = self.orders.lock().clone().ok_or(Code::PracticesUnavailable)?;
        let (reply, started) = oneshot::channel();
        orders.try_send((order, reply)).map_err(|refused| match refused {
            TrySendError::Full(_) => Code::TooManyPractices,
            TrySendError::Closed(_) => Code::PracticesUnavailable,
        })?;
        started.await.map_err(|_| Code::PracticesUnavailable)?
    }

    /// Makes room for a new practice. It replaces its owner's earlier one of the same election.
    pub(crate) fn make_room(&self, owner: &str, original: ElectionId) -> Result<(), Problem> {
        if let Some(earlier) = self.find(owner, original) {
            earlier.end();
        }
        self.forget_ended();
        let running = self.running.lock();
        match running.iter().min_by_key(|one| one.used_at).filter(|_| running.len() >= MAX_PRACTICES) {
            Some(quietest) if quietest.used_at.elapsed() < ABANDONED_AFTER => return Err(Code::TooManyPractices.into()),
            Some(abandoned) => abandoned.practice.end(),
            None => {}
        }
        Ok(())
    }

    /// Passes requests to a practice from now on.
    pub(crate) fn mount(&self, owner: String, original: ElectionId, practice: Arc<Practice>, endpoint: BoxEndpoint<'static>) {
        self.running.lock().push(Running { owner, original, practice, endpoint: Arc::new(endpoint), used_at: Instant::now() });
    }

    /// Returns an organiser's practice of an election.
    pub(crate) fn find(&self, owner: &str, original: ElectionId) -> Option<Arc<Practice>> {
        let running = self.running.lock();
        let own = running.iter().find(|one| one.owner == owner && one.original == original && !one.practice.is_over())?;
        Some(Arc::clone(&own.practice))
    }

    /// Returns the gateway of a practice, for a request to it.
    pub(crate) fn endpoint(&self, id: &str) -> Option<Arc<BoxEndpoint<'static>>> {
        let mut running = self.running.lock();
        let found = running.iter_mut().find(|one| one.practice.id == id && !one.practice.is_over())?;
        found.used_at = Instant::now();
        Some(Arc::clone(&found.endpoint))
    }

    /// Lets go of the practices that are over, which frees their memory.
    pub(crate) fn forget_ended(&self) {
        self.running.lock().retain(|one| !one.practice.is_over());
    }
}

#[cfg(test)]
mod tests {
    use poem::EndpointExt as _;

    use super::*;

    const BOARD: ElectionId = ElectionId([1; 16]);

    fn start(practices: &Practices, owner: &str) -> Result<Arc<Practice>, Problem> {
        practices.make_room(owner, BOARD)?;
        let practice = Arc::new(Practice::new()?);
        let endpoint = poem::endpoint::make_sync(|_| poem::Response::default()).boxed();
        practices.mount(owner.to_owned(), BOARD, Arc::clone(&practice), endpoint);
        Ok(practice)
    }

    #[tokio::test(start_paused = true)]
    async fn a_full_gateway_replaces_only_ones_own_practice_or_an_abandoned_one() {
        let practices = Practices::default();
        let [ann, ben, cyd, dan] = ["ann", "ben", "cyd", "dan"].map(|owner| start(&practices, owner).unwrap());
        assert!(start(&practices, "eve").is_err_and(|problem| problem.is(Code::TooManyPractices)));
        let again = start(&practices, "ann").unwrap();
        assert!(ann.is_over() && practices.endpoint(&ann.id).is_none());

        tokio::time::advance(ABANDONED_AFTER).await;
        assert!([&again, &ben, &dan].iter().all(|used| practices.endpoint(&used.id).is_some()));
        start(&practices, "eve").unwrap();
        assert_eq!([&again, &ben, &cyd, &dan].map(|practice| practice.is_over()), [false, false, true, false]);
        assert!(start(&practices, "fay").is_err());
    }
}
